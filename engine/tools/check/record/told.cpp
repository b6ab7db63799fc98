#include "check/record/told.h"

#include <algorithm>
#include <utility>

#include "check/record/json_view.h"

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

void take_entries(const Told& told, std::map<std::uint64_t, ToldEntry>& log) {
  log.erase(log.upper_bound(told.index), log.end());
  if (told.entries.empty() && told.index > 0 && told.entry.term > 0) log[told.index] = told.entry;
  std::uint64_t index = told.index;
  for (auto entry = told.entries.rbegin(); entry != told.entries.rend() && index > 0; ++entry)
    log[index--] = *entry;
}

}  // namespace

Told read_told(const Line& line, std::size_t servers) {
  Told told;
  for (const auto& [name, value] : view_of(line.text).fields()) {
    if (name == "event" || (name == "type" && told.event.empty())) told.event = value.text();
    if (name == "term") {
      told.term = value.count();
      told.has_term = value.number().has_value();
    }
    if (name == "pre_vote") told.pre_vote = value.is_true();
    if (name == "granted") told.refused = !value.is_true();
    if (name == "index") told.index = value.count();
    if (name == "log_term") told.entry.term = value.count();
    if (name == "entry") told.entry.text = value.text();
    if (std::find(std::begin(kPeerFields), std::end(kPeerFields), name) != std::end(kPeerFields))
      told.peer = server_named(value.text(), servers);
    if (name != "entries") continue;
    for (const JsonView::Field& item : value.fields())
      told.entries.push_back({item.value["term"].count(), item.value["entry"].text()});
  }
  return told;
}

void Portrait::take(NodeId self, const Told& told) {
  if (told.term > term && !told.pre_vote) {
    term = told.term;
    vote = leader = raft::kNone;
    if (role) role = raft::Role::Follower;
  }
  for (const auto& [event, new_role] : kRoleEvents) {
    if (told.event == event) role = new_role;
  }
  const bool counts = !told.pre_vote && !told.refused && told.peer != raft::kNone;
  if (told.event == "candidate") {
    vote = self;
    voters = {self};
  }
  if (told.event == "got_vote" && counts && !contains(voters, told.peer)) voters.push_back(told.peer);
  if (told.event == "cast_vote" && counts) vote = told.peer;
  if (told.event == "leader") leader = self;
  if (told.event == "follows" || told.event == "follower") leader = told.peer;
  if (told.event == "lost_leader") leader = raft::kNone;
  if (told.event == "snapshot_restored") log.clear();
  if (told.event == "appended" || told.is_start()) take_entries(told, log);
  if (told.event == "committed" || told.event == "snapshot_restored") commit = std::max(commit, told.index);
}

}  // namespace raftarium::check
