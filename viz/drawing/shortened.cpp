#include "viz/drawing/shortened.h"

#include <string>

#include "viz/drawing/ui.h"

namespace raftarium::viz::shortened {
namespace {

// The buffers are reused, so that a picture allocates nothing.
struct Texts {
  Names shown;
  Names whole;
  std::string pointed;
  std::string pointed_before;
};

Texts& texts() {
  static Texts all;
  return all;
}

}  // namespace

void begin_picture() {
  Texts& all = texts();
  all.shown.clear();
  all.whole.clear();
  all.pointed_before = all.pointed;
  all.pointed.clear();
}

Words note(Words shown, std::string_view whole) {
  texts().shown.add(shown);
  texts().whole.add(whole);
  return shown;
}

// Two texts may be shortened alike. A panel draws a text soon after shortening it, so the later one counts.
Words in_full(std::string_view drawn) {
  const Texts& all = texts();
  if (all.shown.size() == 0 || !drawn.contains("…")) return {};
  for (std::size_t i = all.shown.size(); i-- > 0;) {
    const std::size_t at = drawn.find(all.shown[i]);
    // An ellipsis alone would be found in any text that has one.
    if (at == std::string_view::npos || (all.shown[i] == "…" && drawn != "…")) continue;
    return Words(drawn.substr(0, at)) + all.whole[i] + drawn.substr(at + all.shown[i].size());
  }
  return {};
}

void set_pointed(std::string_view whole) { texts().pointed = whole; }

std::string_view pointed() { return texts().pointed_before; }

}  // namespace raftarium::viz::shortened
