#include "classroom/catalog/library.h"

#include <algorithm>

#include "base/encoding.h"
#include "embedded/scenarios.h"
#include "lab/scenario/link.h"
#include "lab/scenario/settings.h"

namespace raftarium::classroom {

std::string stem(std::string_view file) {
  const std::size_t slash = file.find_last_of("/\\");
  if (slash != std::string_view::npos) file.remove_prefix(slash + 1);
  return std::string(file.substr(0, file.find_last_of('.')));
}

std::string name_from_title(std::string_view title) {
  constexpr std::size_t kMaxCharacters = 60;
  constexpr std::size_t kMaxBytes = 180;  // file systems allow 255, with the ending
  title = base::beginning(title, kMaxBytes);
  std::string name;
  for (std::size_t count = 0; count < kMaxCharacters && !title.empty(); ++count) {
    const base::Character next = base::character_at(title, 0);
    title.remove_prefix(std::max<std::size_t>(next.bytes, 1));
    const auto is_in = [&](char32_t first, char32_t last) {
      return next.code >= first && next.code <= last;
    };
    // Beyond ASCII, only spaces, punctuation and changes of the writing direction are left out.
    const bool is_sign = next.code < 0xc0 || is_in(0x2000, 0x206f) || is_in(0x3000, 0x3003);
    if (is_in('A', 'Z')) {
      base::append_utf8(name, next.code - U'A' + U'a');
    } else if (is_in('a', 'z') || is_in('0', '9') || !is_sign) {
      base::append_utf8(name, next.code);
    } else if (!name.empty() && name.back() != '_') {
      name += '_';
    }
  }
  if (name.ends_with('_')) name.pop_back();
  return name.empty() ? "untitled" : name;
}

lab::Scenario new_cluster() {
  return {.name = kNewClusterName,
          .title = "New cluster",
          .cluster = lab::paper_cluster(),
          .duration_us = 10'000'000};
}

base::Result<lab::Scenario> built_in_scenario(const std::string& name) {
  std::string known;
  for (const embedded::File& file : embedded::scenarios::files()) {
    if (stem(file.name) == name) return lab::open_given(std::string(file.name), std::string(file.text()));
    known += (known.empty() ? "" : ", ") + stem(file.name);
  }
  return base::Error{"unknown scenario \"" + name + "\"; known: " + known};
}

}  // namespace raftarium::classroom
