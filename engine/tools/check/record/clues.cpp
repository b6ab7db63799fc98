#include "check/record/clues.h"

#include <algorithm>
#include <optional>
#include <ranges>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"
#include "check/record/causes.h"
#include "check/record/hidden_logs.h"
#include "check/record/outcome.h"
#include "check/record/reported_event.h"
#include "json/json_view.h"

namespace raftarium::check {

namespace {

// A server that has rejected this many candidates without hearing of a leader should have timed out itself.
constexpr std::size_t kManyRejectedCandidates = 10;

std::string entries_in_words(const IndexRange& range) {
  return range.first == range.last ? base::text("entry ", range.first)
                                   : base::text("entries ", range.first, " to ", range.last);
}

// 0 if it is unknown.
std::uint64_t term_of_entry(const ObservedState& state, std::uint64_t index) {
  const auto entry = state.log.find(index);
  return entry == state.log.end() ? 0 : entry->second.term;
}

EntryPosition end_of_log(const ObservedState& state) {
  return state.log.empty() ? EntryPosition()
                           : EntryPosition(state.log.rbegin()->second.term, state.log.rbegin()->first);
}

// The fields of an AppendEntries that say where its entries go. Empty if their names are unusual.
std::string previous_entry_of(const Line& append) {
  std::string fields;
  for (const auto& [name, value] : json::view_of(append.text).fields()) {
    if (name.starts_with("prev") || name.starts_with("Prev")) fields += base::text(value.raw(), " ");
  }
  return fields;
}

bool is_read_result(const json::JsonView& reply) {
  const auto outcome = outcome_of("read", reply);
  return outcome && *outcome == Outcome::Done;
}

// Plays the recording's events again, and compares each step with what the servers have reported before.
class ClueFinder {
 public:
  ClueFinder(const Recording& recording, const Steps& steps)
      : recording_(recording), steps_(steps), servers_(recording.servers()) {}

  Clues find() {
    for (at_ = 0; at_ < recording_.finding->line; ++at_) {
      const Line& line = recording_.lines[at_];
      if (line.kind == Line::Kind::Act) take_act(recording_.command(line));
      const NodeId server = steps_.server_of(at_);
      if (server == raft::kNone) continue;
      if (steps_.input_of(at_) == at_) take_input(server);
      if (line.kind == Line::Kind::Reported) take_event(server, read_reported_event(line, servers_.size()));
      if (line.kind == Line::Kind::Sent) take_sent(server, line);
    }
    if (!clues_.knows_logs) add_clues_of_hidden_logs(recording_, steps_, clues_);
    // Conclusions from events that are missing or misnumbered would blame correct steps.
    const Rule rule = recording_.finding->rule;
    if (rule == Rule::Reports || rule == Rule::IndexesFromOne) clues_.by_line.clear();
    return std::move(clues_);
  }

 private:
  struct Asked {
    std::uint64_t id = 0;
    EntryPosition entry{};
    bool finds_deposed = false;  // a later term had a leader when the request arrived
  };
  // A server's record of one peer's messages.
  struct Peer {
    std::uint64_t newest_message = 0;
    std::vector<std::size_t> stale_replies{};  // successes of older terms that have arrived in this one
    std::optional<std::size_t> rejection{};    // not followed by a success
  };
  struct Tracked {
    ObservedState state{};
    std::map<NodeId, Peer> peers{};
    std::map<std::string, Asked> requests{};               // by client
    std::map<std::uint64_t, EntryPosition> candidacies{};  // the end of its log, by term
    std::uint64_t voted_term = 0;
    NodeId voted_for{};
    bool has_restarted = false;  // since that vote
    std::size_t rejected_candidates = 0;
    std::vector<Delivery> stale{};  // since it last reported its term
    // These describe the current step.
    std::optional<Delivery> delivery{};
    std::string client{};
    std::vector<std::size_t> early_replies{};
  };

  Tracked& tracked(NodeId server) { return servers_[server.value() - 1]; }

  void note(std::size_t line, const std::string& text, const char* mistake = nullptr) {
    clues_.by_line[line].add(text, mistake);
  }

  // The log stays until `started` says what is left of it.
  void take_act(const sim::Command& command) {
    if (command.node == raft::kNone) return;
    Tracked& self = tracked(command.node);
    if (command.kind == sim::Command::Kind::Wipe) self = {};  // no program is to blame for what that loses
    if (command.kind != sim::Command::Kind::Crash) return;
    ObservedState fresh;
    fresh.log = std::move(self.state.log);
    fresh.snapshot = self.state.snapshot;
    self.state = std::move(fresh);
    self.peers.clear();
    self.requests.clear();
    self.has_restarted = true;
    self.rejected_candidates = 0;
  }

  void take_input(NodeId server) {
    Tracked& self = tracked(server);
    self.delivery.reset();
    self.client.clear();
    self.early_replies.clear();
    const Line* const message = steps_.message_at(at_);
    if (message == nullptr) return;
    const std::string& author = message->src.empty() ? message->from : message->src;
    if (client_named(author) != 0) {
      self.client = author;
      self.requests[self.client] = {
          json::view_of(message->text)["msg_id"].count(), {}, led_term_ > self.state.term};
    }
    const NodeId from = server_named(message->from, servers_.size());
    if (from != raft::kNone && from != server) take_delivery(from, server, *message);
  }

  void take_delivery(NodeId from, NodeId to, const Line& message) {
    Tracked& self = tracked(to);
    Peer& peer = self.peers[from];
    const Likeness likeness = likeness_of(message);
    const bool is_stale = likeness.term != 0 && likeness.term < self.state.term;
    self.delivery = clues_.deliveries.emplace_back(Delivery{at_, from, to, likeness, is_stale});
    if (is_stale) {
      self.stale.push_back(*self.delivery);
      note(at_, base::text("stale: ", message.to, " is in term ", self.state.term));
    } else if (message.number < peer.newest_message) {
      note(at_, "late: sent at " + base::seconds(message.time_us) + ", and overtaken");
    }
    peer.newest_message = std::max(peer.newest_message, message.number);
    if (likeness.is_append() && !is_stale) self.rejected_candidates = 0;
    if (!likeness.is_append_reply() || !self.state.leads()) return;
    if (is_stale && !likeness.refuses) peer.stale_replies.push_back(at_);
    if (!is_stale) peer.rejection = likeness.refuses ? std::optional(at_) : std::nullopt;
  }

  void take_event(NodeId server, const ReportedEvent& reported) {
    if (reported.pre_vote || reported.refused) return;
    Tracked& self = tracked(server);
    Change change{at_, server, reported.event, 0, reported.index, reported.peer};
    const std::uint64_t commit = self.state.commit;
    if (reported.event == "appended" || reported.is_start()) take_log(reported, change);
    if (reported.has_term && reported.term < self.state.term) take_lower_term(self, reported.term);
    if (reported.has_term) self.stale.clear();
    if (reported.term > self.state.term) self.peers.clear();
    self.state.take(server, reported);
    change.term = self.state.term;
    change.leads = self.state.leads();
    if (reported.event == "candidate") {
      self.candidacies[change.term] = end_of_log(self.state);
      self.rejected_candidates = 0;
      take_vote(change, server);
    }
    if (reported.event == "cast_vote" && change.peer != raft::kNone) take_vote(change, change.peer);
    if (reported.event == "got_vote" && self.delivery && self.delivery->is_stale)
      note(at_, base::text("the vote is of term ", self.delivery->likeness.term), cause::kStaleVoteCounted);
    if (reported.event == "leader") led_term_ = std::max(led_term_, change.term);
    if (reported.event == "committed" && reported.index > commit) {
      change.committed = {commit + 1, reported.index};
      // A program may reply first and report the commit afterwards.
      for (const std::size_t reply : std::exchange(self.early_replies, {})) clues_.by_line.erase(reply);
      change.leads ? take_leader_commit(change) : take_follower_commit(change);
    }
    clues_.changes.push_back(std::move(change));
  }

  // A program may report a lower term only in a later step, so any stale message since its last report may be to blame.
  void take_lower_term(const Tracked& self, std::uint64_t term) {
    constexpr std::size_t kMaxSuspects = 3;
    if (recording_.finding->rule != Rule::MonotonicTerm || at_ + 1 != recording_.finding->line) return;
    std::vector<std::size_t> suspects;
    for (auto one = self.stale.rbegin(); one != self.stale.rend() && suspects.size() < kMaxSuspects;
         ++one) {
      if (one->likeness.term <= term) suspects.push_back(one->line);
    }
    if (suspects.empty()) return;
    note(at_, base::text("down from term ", self.state.term), cause::kOlderTermAdopted);
    clues_.by_line[at_].grounds = std::move(suspects);
  }

  // Call it before the server's state takes the event.
  void take_log(const ReportedEvent& reported, Change& change) {
    Tracked& self = tracked(change.server);
    const auto& log = self.state.log;
    clues_.knows_logs = clues_.knows_logs || (!reported.is_start() && !self.state.leads());
    ObservedState after;
    after.take(change.server, reported);
    for (const auto& [index, entry] : after.log) {
      const auto old = log.find(index);
      if (old != log.end() && old->second.term == entry.term && old->second.text == entry.text) continue;
      change.written.include(index);
      if (old != log.end()) change.removed.include(index);
    }
    for (auto old = log.upper_bound(reported.index); old != log.end(); ++old)
      change.removed.include(old->first);
    if (!self.client.empty() && change.written.first != 0)
      self.requests[self.client].entry = {term_of_entry(after, change.written.last), change.written.last};
    if (change.removed.first == 0) return;
    const std::string entries = entries_in_words(change.removed);
    if (reported.is_start()) {
      const bool ends_majority =
          change.removed.has(last_committed_.second) &&
          term_of_entry(self.state, last_committed_.second) == last_committed_.first &&
          2 * (servers_without(last_committed_).size() + 1) >= servers_.size();
      return note(at_, "has lost " + entries, ends_majority ? cause::kEntryNotPersisted : nullptr);
    }
    const std::uint64_t term = term_of_entry(self.state, change.removed.first);
    const bool is_needless =
        self.delivery && term != 0 &&
        term_of_entry(tracked(self.delivery->from).state, change.removed.first) == term;
    if (!is_needless) return note(at_, "removes " + entries);
    note(at_,
         base::text("removes ", entries, ", although the log of ", server_name(self.delivery->from),
                    " agrees there"),
         cause::kNeedlessTruncation);
  }

  void take_vote(const Change& change, NodeId candidate) {
    Tracked& self = tracked(change.server);
    if (self.voted_term == change.term && self.voted_for != candidate) {
      note(at_,
           "has voted for " + (self.voted_for == change.server ? "itself" : server_name(self.voted_for)) +
               " in this term",
           self.has_restarted ? cause::kVoteNotPersisted : cause::kVoteCleared);
    }
    self.voted_term = change.term;
    self.voted_for = candidate;
    self.has_restarted = false;
    self.rejected_candidates = 0;
    const auto& candidacies = tracked(candidate).candidacies;
    const auto theirs = candidacies.find(change.term);
    if (!clues_.knows_logs || theirs == candidacies.end() || theirs->second >= end_of_log(self.state))
      return;
    note(at_,
         base::text("its own log ", position_in_words(end_of_log(self.state)), ", but that of ",
                    server_name(candidate), " ", position_in_words(theirs->second)),
         end_of_log(self.state).second == self.state.snapshot ? cause::kSnapshotNotCompared
                                                              : cause::kLogsNotCompared);
  }

  std::vector<NodeId> servers_without(const EntryPosition& entry) {
    std::vector<NodeId> lacking;
    for (NodeId server(1); server.value() <= servers_.size(); ++server) {
      const ObservedState& state = tracked(server).state;
      if (term_of_entry(state, entry.second) != entry.first && state.snapshot < entry.second)
        lacking.push_back(server);
    }
    return lacking;
  }

  void take_leader_commit(Change& change) {
    Tracked& self = tracked(change.server);
    const std::uint64_t term = term_of_entry(self.state, change.index);
    if (term == 0) return;
    last_committed_ = std::max(last_committed_, EntryPosition(term, change.index));
    std::vector<NodeId> lacking = servers_without({term, change.index});
    if (clues_.knows_logs && 2 * lacking.size() >= servers_.size()) {
      std::vector<std::string> names(lacking.size());
      std::ranges::transform(lacking, names.begin(), server_name);
      note(at_, base::listed(names) + (names.size() == 1 ? " does" : " do") + " not have this entry");
      for (const NodeId server : lacking) blame_stale_reply(self.peers[server], change.index);
      change.lacking = std::move(lacking);
    }
    // A leader may report its commits one by one, so only the last of a step shows what it has counted.
    if (term < change.term && is_last_commit_of_step()) {
      note(at_,
           base::text("the entry is of term ", term, ", but ", server_name(change.server), " leads term ",
                      change.term),
           cause::kOldEntryCounted);
    }
  }

  // A stale reply explains a commit if the commit follows at once, or if the reply names an index that far.
  void blame_stale_reply(Peer& peer, std::uint64_t index) {
    const auto reaches = [&](std::size_t reply) {
      const auto fields = json::view_of(steps_.message_at(reply)->text).fields();
      return steps_.input_of(at_) == reply ||
             std::ranges::any_of(fields, [&](const json::JsonView::Field& field) {
               return field.name.contains("ndex") && field.value.count() >= index;
             });
    };
    const std::vector<std::size_t> replies = std::exchange(peer.stale_replies, {});
    const auto reply = std::ranges::find_if(replies | std::views::reverse, reaches);
    if (reply != replies.rend()) note(*reply, "", cause::kStaleReplyCounted);
  }

  bool is_last_commit_of_step() const {
    const NodeId server = steps_.server_of(at_);
    for (std::size_t at = at_ + 1; at < recording_.lines.size(); ++at) {
      if (steps_.server_of(at) != server) continue;
      if (steps_.input_of(at) == at) break;
      const Line& line = recording_.lines[at];
      if (line.kind == Line::Kind::Reported &&
          read_reported_event(line, servers_.size()).event == "committed")
        return false;
    }
    return true;
  }

  void take_follower_commit(const Change& change) {
    const Tracked& self = tracked(change.server);
    if (!self.delivery) return;
    const ObservedState& leader = tracked(self.delivery->from).state;
    const std::uint64_t ours = term_of_entry(self.state, change.index);
    const std::uint64_t theirs = term_of_entry(leader, change.index);
    if (ours == 0 || theirs == 0 || ours == theirs || !leader.leads() || leader.term != change.term) return;
    note(at_,
         base::text("its entry is of term ", ours, ", but that of ", server_name(self.delivery->from),
                    " is of term ", theirs),
         cause::kCommitTooFar);
  }

  void take_sent(NodeId server, const Line& sent) {
    if (client_named(sent.to) != 0) return take_reply(tracked(server), sent);
    // The remaining clues explain why a cluster is stuck. While faults last, correct servers leave them too.
    const Rule rule = recording_.finding->rule;
    const bool is_recovering = recording_.ending_us && sent.time_us > *recording_.ending_us;
    if (row_of(rule).kind != RuleRow::Kind::Ending || !(is_recovering || rule == Rule::Exchange)) return;
    const NodeId to = server_named(sent.to, servers_.size());
    if (to == raft::kNone) return;
    Tracked& self = tracked(server);
    const Likeness likeness = likeness_of(sent);
    if (likeness.is_append()) return take_append(self, to, sent);
    if (likeness.type != raft::MessageType::MsgVoteResp || !likeness.refuses ||
        self.state.role != raft::Role::Follower || ++self.rejected_candidates < kManyRejectedCandidates)
      return;
    note(at_,
         base::text(sent.from, " has rejected ", self.rejected_candidates,
                    " candidates in a row, and has not started an election"),
         cause::kTimerReset);
  }

  void take_append(Tracked& self, NodeId to, const Line& sent) {
    const auto rejection = std::exchange(self.peers[to].rejection, std::nullopt);
    const auto request = rejection ? steps_.cause_of(*rejection) : std::nullopt;
    const Line* const rejected = request ? steps_.message_at(*request) : nullptr;
    if (rejected == nullptr) return;
    const std::string previous = previous_entry_of(sent);
    if (previous.empty() || previous != previous_entry_of(*rejected)) return;
    if (clues_.knows_logs && end_of_log(tracked(to).state).second < self.state.snapshot)
      return note(at_, sent.to + " needs entries that only the snapshot of " + sent.from + " has",
                  cause::kSnapshotNotSent);
    note(at_, "begins at the same index as the one that " + sent.to + " has rejected",
         cause::kNextIndexStays);
  }

  void take_reply(Tracked& self, const Line& sent) {
    const json::JsonView body = json::view_of(sent.text);
    const auto request = self.requests.find(sent.to);
    if (request == self.requests.end() || request->second.id != body["in_reply_to"].count()) return;
    const ObservedState& state = self.state;
    const auto [term, index] = request->second.entry;
    const std::string type = body["type"].text();
    if (index != 0) clues_.entry_of_reply[at_] = index;
    if (recording_.real_time) return;  // its threads may report late
    const auto outcome = outcome_of("cas", body);
    if (outcome && *outcome == Outcome::Refused) {
      if (index != 0 && term_of_entry(state, index) == term)
        note(at_, base::text("but the request is entry ", index, " of its log"), cause::kFalseError);
    } else if (type == "write_ok" || type == "cas_ok") {
      if (index <= state.commit) return;
      note(at_, base::text("before it has committed the request, entry ", index), cause::kEarlyReply);
      self.early_replies.push_back(at_);
    } else if (is_read_result(body) && index == 0 && state.leads()) {
      take_read(self, request->second);
    }
  }

  void take_read(Tracked& self, const Asked& request) {
    if (request.finds_deposed) {
      note(at_,
           base::text("it still leads term ", self.state.term, ", but term ", led_term_, " has a leader"),
           cause::kUnconfirmedRead);
    } else if (clues_.knows_logs && term_of_entry(self.state, self.state.commit) < self.state.term) {
      note(at_, base::text("it has committed no entry of term ", self.state.term, " yet"),
           cause::kEarlyRead);
      self.early_replies.push_back(at_);
    }
  }

  const Recording& recording_;
  const Steps& steps_;
  std::vector<Tracked> servers_;
  Clues clues_;
  EntryPosition last_committed_;
  std::size_t at_ = 0;          // the current line
  std::uint64_t led_term_ = 0;  // the highest term that has had a leader
};

}  // namespace

void IndexRange::include(std::uint64_t index) {
  first = first == 0 ? index : std::min(first, index);
  last = std::max(last, index);
}

std::string position_in_words(const EntryPosition& end) {
  return end.second == 0 ? "is empty" : base::text("ends at entry ", end.second, " of term ", end.first);
}

void Clue::add(const std::string& text, const char* mistake) {
  if (!text.empty()) note += (note.empty() ? "" : "; ") + text;
  if (mistake != nullptr) cause = mistake;
}

Clues clues_of(const Recording& recording, const Steps& steps) {
  return ClueFinder(recording, steps).find();
}

}  // namespace raftarium::check
