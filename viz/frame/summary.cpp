#include "viz/frame/summary.h"

#include <algorithm>

#include "sim/attempts.h"
#include "viz/frame/find.h"
#include "viz/frame/quorum.h"

namespace raftarium::viz {
namespace {

Words state_of_cluster(const Frame& frame) {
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
  return words;
}

// Empty unless the frame has every log from its start to its end.
Words copies_of(const Frame& frame, const RequestView& write) {
  std::size_t copies = 0;
  for (const MemberView& member : frame.members) {
    const auto is_its = [&](const EntryView& entry) {
      return entry.client == write.client || sim::are_attempts_of_one_request(entry.client, write.client);
    };
    bool has_copy = false;
    for (const EntryView& entry : member.entries) {
      if (is_its(entry) && entry.is_committed()) return ", but it is committed";
      has_copy = has_copy || is_its(entry);
    }
    if (frame.first_index + member.entries.size() <= member.status.last_index) return {};
    copies += has_copy ? 1 : 0;
  }
  if (copies == 0) return ", and no log has it";
  return ". It is in " + digits(copies) + (copies == 1 ? " log" : " logs") + ", and not committed";
}

Words fate_of(const Frame& frame, const RequestView& request) {
  const Words what =
      "The client's " + (request.read ? "read of " + Words(request.key) : Words(request.text));
  if (request.status == sim::RequestState::Refused) return what + " was rejected. ";
  if (request.status != sim::RequestState::Committed)
    return what + " has no reply" + (request.written ? copies_of(frame, request) : Words()) + ". ";
  if (request.read)
    return what + " returned " + request.value + (request.stale ? ", which is stale. " : ". ");
  return what + (request.has_failed ? " was rejected by the store. " : " is acknowledged. ");
}

}  // namespace

Words outcome_of(const Frame& frame) {
  constexpr std::size_t kMaxRequests = 3;
  Words words = state_of_cluster(frame);
  const std::size_t count = frame.requests.size();
  for (std::size_t i = count - std::min(count, kMaxRequests); i < count; ++i)
    words += fate_of(frame, frame.requests[i]);
  if (!frame.broken.empty())
    words += Words("This run has violated ") + frame.broken.front().property + ". ";
  words.pop_back();
  return words;
}

Words summary_of(const Frame& frame) {
  Words words = state_of_cluster(frame);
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
