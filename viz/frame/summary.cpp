#include "viz/frame/summary.h"

#include <algorithm>
#include <string>
#include <vector>

#include "base/text.h"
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
  if (std::ranges::any_of(frame.links, &LinkView::cut)) words += "The network is cut. ";
  return words;
}

bool is_copy_of(const RequestView& write, const EntryView& entry) {
  return sim::are_attempts_of_one_request(entry.client, write.client);
}

// Empty unless the frame has every log from its start to its end.
Words copies_of(const Frame& frame, const RequestView& write) {
  const auto is_its = [&](const EntryView& entry) { return is_copy_of(write, entry); };
  std::size_t copies = 0;
  std::vector<std::string> overwritten;
  for (const MemberView& member : frame.members) {
    bool has_copy = false;
    for (const EntryView& entry : member.entries) {
      if (is_its(entry) && entry.is_committed()) return ", but it is committed";
      has_copy = has_copy || is_its(entry);
    }
    if (frame.first_index + member.entries.size() <= member.status.last_index) return {};
    copies += has_copy ? 1 : 0;
    const LogPast& past = member.past;
    if (!has_copy && past.loss == lab::LogChange::Kind::Overwritten &&
        std::ranges::any_of(past.ghosts, is_its))
      overwritten.push_back(kept(server_name(frame, member.id)));
  }
  Words words = copies == 0 ? ", and no log has it"
                            : ". It is in " + digits(copies) + (copies == 1 ? " log" : " logs") +
                                  ", and not committed";
  if (!overwritten.empty()) words += ". It was overwritten on " + Words(base::listed(overwritten));
  return words;
}

// Empty unless a retry is committed beside an earlier attempt.
Words repeats_of(const Frame& frame, const RequestView& write) {
  std::ptrdiff_t most = 0;
  for (const MemberView& member : frame.members) {
    most = std::max(most, std::ranges::count_if(member.entries, [&](const EntryView& entry) {
                      return is_copy_of(write, entry) && entry.is_committed();
                    }));
  }
  if (most < 2) return {};
  return Words("It is committed more than once, ") +
         (write.session ? "but applied only once. " : "and without a session each copy is applied. ");
}

Words fate_of(const Frame& frame, const RequestView& request) {
  const Words what =
      "The client's " + (request.read ? "read of " + Words(request.key) : Words(request.text));
  if (request.status == sim::RequestState::Refused) return what + " was rejected. ";
  if (request.status != sim::RequestState::Committed)
    return what + (request.read ? " has no result" : " is not acknowledged") +
           (request.written ? copies_of(frame, request) : Words()) + ". ";
  if (request.read)
    return what + " returned " + request.value + (request.stale ? ", which is stale. " : ". ");
  return what + (request.has_failed ? " was rejected by the store. " : " is acknowledged. ");
}

// The first few, because a large cluster may be full of them.
Words candidates_of(const Frame& frame) {
  constexpr int kMaxCandidates = 3;
  Words words;
  int count = 0;
  for (const MemberView& member : frame.members) {
    const raft::Status& status = member.status;
    if (member.process != Process::Running || status.soft_state.role != raft::Role::Candidate ||
        ++count > kMaxCandidates)
      continue;
    const std::size_t votes = status.votes_granted.size();
    words += server_name(frame, member.id) + " is a candidate in term " +
             digits(status.hard_state.term.value()) + ", with " + digits(votes) +
             (votes == 1 ? " vote. " : " votes. ");
  }
  return words;
}

}  // namespace

Words outcome_of(const Frame& frame) {
  constexpr std::size_t kMaxRequests = 3;
  Words words = state_of_cluster(frame) + candidates_of(frame);
  if (const MemberView* leader = current_leader(frame);
      leader != nullptr && leader->status.lead_transferee != raft::kNone)
    words += server_name(frame, leader->id) + " is still transferring leadership to " +
             server_name(frame, leader->status.lead_transferee) + ". ";
  const std::size_t count = frame.requests.size();
  for (std::size_t i = count - std::min(count, kMaxRequests); i < count; ++i) {
    const RequestView& request = frame.requests[i];
    words += fate_of(frame, request);
    if (request.written) words += repeats_of(frame, request);
  }
  if (!frame.broken.empty())
    words += Words("This run has violated ") + frame.broken.front().property + ". ";
  words.pop_back();
  return words;
}

Words summary_of(const Frame& frame) {
  Words words = state_of_cluster(frame);
  const auto waiting = std::ranges::count_if(frame.requests, &RequestView::open);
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
