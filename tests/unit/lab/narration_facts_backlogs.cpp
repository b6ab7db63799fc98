// Sentences about a member that lags while the cluster commits.

#include <algorithm>
#include <cstdlib>
#include <string>

#include "narration_facts.h"

namespace raftarium::lab::facts {

namespace {

raft::Status leader_status(const Said& s) { return status(s.after, s.after.leader()); }

// The last request whose result the line's member holds back, or null.
const sim::Request* held_request(const Said& s) {
  const sim::ApplyQueue* queue = s.after.apply_queue(s.line.node);
  if (queue == nullptr || queue->replies.empty() || queue->replies.back().first <= s.after.now_us())
    return nullptr;
  return &s.after.requests()[queue->replies.back().second];
}

bool must_apply(const Said& s) {
  if (s.who() != s.line.node || held_request(s) == nullptr) return false;
  const sim::ApplyQueue& queue = *s.after.apply_queue(s.who());
  const sim::TimeUs leaves_us = queue.replies.back().first;
  const auto writes = std::ranges::count_if(

      queue.writes_us,
      [&](sim::TimeUs time_us) { return time_us > s.after.now_us() && time_us <= leaves_us; });
  return s.n() > 0 && s.n() == static_cast<std::uint64_t>(writes) &&
         s.n() <= status(s.after, s.who()).hard_state.commit.value() &&
         s.words.text.front() == (s.n() == 1 ? "write" : "writes") &&
         std::abs(leaves_us - s.after.now_us() - s.words.time.front()) <= 500;
}

// True if the leader's matchIndex of the follower has been `index` for that long, and is below its commitIndex.
bool has_stood_at(const Said& s, std::uint64_t index) {
  const auto [match, since_us] = s.past.matches.at(s.who(1));
  return s.who() == s.after.leader() && leader_status(s).hard_state.commit.value() == s.n(0) &&
         match.value() == index && index < s.n(0) && s.after.now_us() - since_us > s.words.time.front();
}

constexpr Sentence kBacklogSentences[] = {
    {"{S}'s reply to {*} has to wait for its store.",
     [](const Said& s) {
       const sim::Request* request = held_request(s);
       return request != nullptr && request->answered_by == s.who() &&
              request->state == sim::RequestState::Waiting &&
              request_words(*request).substr(0, 30) == s.words.text.front().substr(0, 30);
     }},
    {"{S} must first apply {n} committed {*}, which takes {t}.", must_apply},
    {"The store applies nothing while it syncs.",
     [](const Said& s) { return s.after.config().of(s.line.node).blocking_storage; }},
    {"{S} falls behind the leader.",
     [](const Said& s) {
       const std::uint64_t commit = leader_status(s).hard_state.commit.value();
       return !has_saved(s.after, s.who(), commit, term_at(s.after, s.after.leader(), commit));
     }},
    {"{S} has committed through index {n}, but for more than {t} {S} has acknowledged nothing beyond index {n}.",
     [](const Said& s) { return s.n(1) > 0 && has_stood_at(s, s.n(1)); }},
    {"{S} has committed through index {n}, but for more than {t} {S} has acknowledged no entry.",
     [](const Said& s) { return has_stood_at(s, 0); }},
    {"{S} has stopped sending it entries, because the window of unacknowledged AppendEntries is full.",
     [](const Said& s) {
       const raft::Status leader = status(s.after, s.who());
       const auto* peer = progress(leader, s.line.node);
       return peer != nullptr && peer->inflight_full && peer->next <= leader.last_index;
     }},
    {"{S} has caught up.",
     [](const Said& s) {
       // After an absence, the line comes before the leader has the acknowledgement.
       if (s.line.why.starts_with("It has every ")) return has_fetched_missing_entries(s);
       return s.past.matches.at(s.who()).first >= leader_status(s).hard_state.commit;
     }},
    {"It has acknowledged every committed entry, through index {n}.",
     [](const Said& s) {
       return leader_status(s).hard_state.commit.value() == s.n() &&
              s.past.matches.at(s.line.node).first.value() >= s.n();
     }},
};

}  // namespace

std::span<const Sentence> of_backlogs() { return kBacklogSentences; }

}  // namespace raftarium::lab::facts
