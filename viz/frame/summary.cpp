#include "viz/frame/summary.h"

#include <algorithm>

#include "viz/frame/find.h"
#include "viz/frame/quorum.h"

namespace raftarium::viz {

Words summary_of(const Frame& frame) {
  Words words;
  bool is_led = false;
  for (const MemberView& member : frame.members) {
    const bool crashed = member.process == Process::Crashed;
    const bool paused = member.process == Process::Paused;
    if (!crashed && !paused && !is_leader(member)) continue;
    is_led = is_led || (!crashed && !paused);
    const char* const leads = crashed || paused || !is_deposed(frame, member)
                                  ? " leads. "
                                  : " still acts as the leader of an old term. ";
    words += server_name(frame, member.id);
    words += crashed ? " has crashed. " : paused ? " is paused. " : leads;
  }
  if (!is_led) words += "There is no leader. ";
  if (std::any_of(frame.links.begin(), frame.links.end(), [](const LinkView& link) { return link.cut; }))
    words += "The network is cut. ";
  const auto waiting = std::count_if(frame.requests.begin(), frame.requests.end(),
                                     [](const RequestView& request) { return request.open; });
  if (waiting > 0) words += waiting == 1 ? "A client is waiting. " : "Clients are waiting. ";
  words.pop_back();
  return words;
}

Words values_in_words(const MemberView& member) {
  constexpr std::size_t kMost = 3;
  Words words;
  for (std::size_t i = 0; i < std::min(member.store.size(), kMost); ++i)
    words += Words(i == 0 ? "" : ", ") + member.store[i].key + " = " + member.store[i].value;
  return member.store.size() > kMost ? words + " …" : words;
}

}  // namespace raftarium::viz
