#include "check/record/reported_event.h"

#include <algorithm>
#include <utility>

#include "json/json_view.h"

namespace raftarium::check {

namespace {

constexpr std::pair<std::string_view, raft::Role> kRoleEvents[] = {
    {"started", raft::Role::Follower},
    {"follower", raft::Role::Follower},
    {"follows", raft::Role::Follower},
    {"no_quorum", raft::Role::Follower},
    {"pre_candidate", raft::Role::PreCandidate},
    {"candidate", raft::Role::Candidate},
    {"leader", raft::Role::Leader}};
constexpr std::string_view kPeerFields[] = {"peer", "to", "from", "for", "leader"};

void take_entries(const ReportedEvent& reported, std::map<std::uint64_t, ReportedEntry>& log) {
  log.erase(log.upper_bound(reported.index), log.end());
  if (reported.entries.empty() && reported.index > 0 && reported.entry.term > 0)
    log[reported.index] = reported.entry;
  std::uint64_t index = reported.index;
  for (auto entry = reported.entries.rbegin(); entry != reported.entries.rend() && index > 0; ++entry)
    log[index--] = *entry;
}

// The entries after a snapshot stay unless the log contradicts it (Raft paper, Figure 13). A log that was read from
// the disk begins after its snapshot.
void take_snapshot(const ReportedEvent& reported, std::map<std::uint64_t, ReportedEntry>& log) {
  const auto last = log.find(reported.index);
  const bool conflicts = last != log.end() && last->second.term != reported.entry.term;
  log.erase(log.begin(), conflicts ? log.end() : log.lower_bound(reported.index));
  if (reported.index > 0 && reported.entry.term > 0) log.emplace(reported.index, reported.entry);
}

}  // namespace

ReportedEvent read_reported_event(const Line& line, std::size_t servers) {
  ReportedEvent reported;
  for (const auto& [name, value] : json::view_of(line.text).fields()) {
    if (name == "event" || (name == "type" && reported.event.empty())) reported.event = value.text();
    if (name == "term") {
      reported.term = value.count();
      reported.has_term = value.number().has_value();
    }
    if (name == "pre_vote") reported.pre_vote = value.is_true();
    if (name == "granted") reported.refused = !value.is_true();
    if (name == "index") reported.index = value.count();
    if (name == "log_term") reported.entry.term = value.count();
    if (name == "state") reported.state = value.text();
    if (name == "entry") reported.entry.text = value.text();
    if (std::ranges::contains(kPeerFields, name)) reported.peer = server_named(value.text(), servers);
    if (name != "entries") continue;
    for (const json::JsonView::Field& item : value.fields())
      reported.entries.push_back({item.value["term"].count(), item.value["entry"].text()});
  }
  return reported;
}

void ObservedState::take(NodeId self, const ReportedEvent& reported) {
  if (reported.term > term && !reported.pre_vote) {
    term = reported.term;
    vote = leader = raft::kNone;
    if (role) role = raft::Role::Follower;
  }
  for (const auto& [event, new_role] : kRoleEvents) {
    if (reported.event == event) role = new_role;
  }
  const bool counts = !reported.pre_vote && !reported.refused && reported.peer != raft::kNone;
  if (reported.event == "candidate") {
    vote = self;
    voters = {self};
  }
  if (reported.event == "got_vote" && counts && !contains(voters, reported.peer))
    voters.push_back(reported.peer);
  if (reported.event == "cast_vote" && counts) vote = reported.peer;
  if (reported.event == "leader") leader = self;
  if (reported.event == "follows" || reported.event == "follower") leader = reported.peer;
  if (reported.event == "lost_leader") leader = raft::kNone;
  if (reported.event == "snapshot_restored") take_snapshot(reported, log);
  if (reported.is_snapshot()) snapshot = std::max(snapshot, reported.index);
  if (reported.event == "appended" || reported.is_start()) take_entries(reported, log);
  if (reported.event == "committed" || reported.event == "snapshot_restored")
    commit = std::max(commit, reported.index);
}

}  // namespace raftarium::check
