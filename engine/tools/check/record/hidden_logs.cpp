#include "check/record/hidden_logs.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "base/text.h"
#include "check/record/causes.h"
#include "check/record/reported_event.h"
#include "json/json_view.h"

namespace raftarium::check {

namespace {

// assets/kit/6.5840/host/persister.go prints this.
constexpr std::string_view kErasureWarning = "Save is called without the snapshot";

// The position in two fields such as prevLogTerm and prevLogIndex, if `which` is "prev".
std::optional<EntryPosition> position_in(const Line& message, std::string_view which) {
  std::optional<std::uint64_t> term;
  std::optional<std::uint64_t> index;
  for (const auto& [written, value] : json::view_of(message.text).fields()) {
    const std::string name = letters_of(written);
    if (!name.contains(which) || !value.number()) continue;
    if (name.ends_with("term")) term = value.count();
    if (name.ends_with("index") || name.ends_with("idx")) index = value.count();
  }
  return term && index ? std::optional(EntryPosition(*term, *index)) : std::nullopt;
}

struct CarriedEntry {
  EntryPosition position{};
  std::string_view json{};
};

// An AppendEntries.
struct Offer {
  std::size_t line = 0;
  std::uint64_t term = 0;
  EntryPosition previous{};
  std::vector<CarriedEntry> entries{};

  EntryPosition end() const { return entries.empty() ? previous : entries.back().position; }
  const CarriedEntry* entry_at(std::uint64_t index) const {
    if (index <= previous.second || index > end().second) return nullptr;
    return &entries[static_cast<std::size_t>(index - previous.second - 1)];
  }
};

// Returns nullopt for another message, and if the names of the fields are unusual.
std::optional<Offer> offer_in(const Line& message, std::size_t line) {
  const Likeness likeness = likeness_of(message);
  const auto previous = likeness.is_append() ? position_in(message, "prev") : std::nullopt;
  if (!previous) return std::nullopt;
  Offer offer{line, likeness.term, *previous};
  for (const auto& [name, value] : json::view_of(message.text).fields()) {
    if (!value.raw().starts_with('[')) continue;
    for (const json::JsonView::Field& entry : value.fields()) {
      std::uint64_t term = 0;
      for (const json::JsonView::Field& field : entry.value.fields()) {
        if (letters_of(field.name).ends_with("term")) term = field.value.count();
      }
      if (term == 0) return std::nullopt;
      offer.entries.push_back({{term, offer.end().second + 1}, entry.value.raw()});
    }
    break;
  }
  return offer;
}

class LogInferrer {
 public:
  LogInferrer(const Recording& recording, const Steps& steps, Clues& clues)
      : recording_(recording), steps_(steps), clues_(clues), servers_(recording.servers()) {}

  void infer() {
    for (at_ = 0; at_ < recording_.finding->line; ++at_) {
      const Line& line = recording_.lines[at_];
      if (line.kind == Line::Kind::Act) take_act(recording_.command(line));
      const NodeId server = steps_.server_of(at_);
      if (server == raft::kNone) continue;
      if (const Line* const message = steps_.message_at(at_)) take_arrival(of(server), *message);
      if (line.kind == Line::Kind::Sent) take_sent(of(server), line);
      if (line.kind == Line::Kind::Reported) take_event(server, read_reported_event(line, servers_.size()));
      if (line.kind == Line::Kind::Said && line.text.starts_with(kErasureWarning)) take_erasure();
    }
  }

 private:
  // The log reaches at least this far, until a later leader changes it.
  struct Held {
    EntryPosition end{};
    std::uint64_t leader_term = 0;
    std::size_t line = 0;  // the server's acknowledgement, or its own AppendEntries
    bool is_own = false;
    std::optional<Offer> shorter{};  // of the same leader, and accepted since
  };
  struct Inferred {
    Held held{};
    std::vector<Offer> offers{};  // that it has got and not rejected
    std::uint64_t term = 0;
    std::uint64_t snapshot = 0;
    // Lines, or 0.
    std::size_t crash = 0;
    std::size_t save = 0;
    std::size_t election = 0;
    bool has_lost_held = false;  // it has crashed without a save since the entry first arrived
  };
  struct Commit {
    NodeId server{};
    std::string text{};
  };

  Inferred& of(NodeId server) { return servers_[server.value() - 1]; }

  void take_act(const sim::Command& command) {
    if (command.node == raft::kNone) return;
    Inferred& self = of(command.node);
    if (command.kind == sim::Command::Kind::Wipe) self = {};
    if (command.kind != sim::Command::Kind::Crash) return;
    if (self.held.is_own) self.held = {};  // a leader may send entries before it has persisted them
    const EntryPosition end = self.held.end;
    const auto first = std::ranges::find_if(self.offers, [&](const Offer& offer) {
      const CarriedEntry* const entry = offer.entry_at(end.second);
      return entry != nullptr && entry->position == end;
    });
    // A program that never saves may keep its state in files.
    if (self.crash < self.held.line) {
      self.has_lost_held = first != self.offers.end() && self.save != 0 && self.save < first->line &&
                           end.second > self.snapshot && !leaders_[end.first].contains(command.node);
    }
    self.crash = at_;
  }

  void take_arrival(Inferred& self, const Line& message) {
    const Likeness likeness = likeness_of(message);
    if (!likeness.is_append() && likeness.type != raft::MessageType::MsgSnap) return;
    if (likeness.term < self.term) return;
    if (likeness.term > self.held.leader_term) self.held = {};
    if (auto offer = offer_in(message, at_)) self.offers.push_back(std::move(*offer));
  }

  void take_sent(Inferred& self, const Line& sent) {
    if (sent.to == "disk") self.save = at_;
    if (server_named(sent.to, servers_.size()) == raft::kNone) return;
    const Likeness likeness = likeness_of(sent);
    if (const auto offer = offer_in(sent, at_); offer && offer->end() > self.held.end)
      self.held = {offer->end(), offer->term, at_, true};
    if (likeness.type == raft::MessageType::MsgVote) return take_candidacy(self, sent);
    const auto request = likeness.is_reply ? steps_.cause_of(at_) : std::nullopt;
    const Line* const asked = request ? steps_.message_at(*request) : nullptr;
    if (asked == nullptr) return;
    if (likeness.is_append_reply()) take_acknowledgement(self, *request, likeness.refuses);
    if (likeness.type == raft::MessageType::MsgVoteResp && !likeness.refuses) take_vote(self, *asked);
  }

  void take_acknowledgement(Inferred& self, std::size_t request, bool refuses) const {
    const auto offer =
        std::ranges::partition_point(self.offers, [&](const Offer& one) { return one.line < request; });
    if (offer == self.offers.end() || offer->line != request) return;
    if (refuses) {
      self.offers.erase(offer);
      return;
    }
    if (offer->term < self.offers.back().term)
      return;  // the reply has waited, and the log may have changed
    if (offer->end() < self.held.end) {
      self.held.shorter = *offer;
    } else if (offer->end() > self.held.end || self.crash > self.held.line) {
      self.held = {offer->end(), offer->term, at_};
    } else {
      self.held.shorter.reset();
    }
  }

  // The mistake that explains why a server acts as if its log ended at `end`, or null.
  static const char* loss_behind(const Inferred& self, const EntryPosition& end) {
    if (self.crash > self.held.line && self.has_lost_held) return cause::kEntryNotPersisted;
    if (self.held.shorter && self.held.shorter->end() <= end) return cause::kNeedlessTruncation;
    return self.held.end.second <= self.snapshot ? cause::kSnapshotNotCompared : nullptr;
  }

  void take_candidacy(const Inferred& self, const Line& sent) {
    const auto end = position_in(sent, "last");
    if (!end || *end >= self.held.end) return;
    const char* const loss = loss_behind(self, *end);
    blame(self, "its log " + position_in_words(*end),
          loss == nullptr && self.crash > self.held.line ? cause::kLogNotRestored : loss);
  }

  void take_vote(const Inferred& self, const Line& request) {
    const auto end = position_in(request, "last");
    if (!end || *end >= self.held.end) return;
    const char* const loss = loss_behind(self, *end);
    const char* const otherwise =
        self.crash > self.held.line ? cause::kLostOrNotCompared : cause::kLogsNotCompared;
    blame(self, "a vote for a log that " + position_in_words(*end), loss == nullptr ? otherwise : loss);
  }

  void blame(const Inferred& self, const std::string& what, const char* mistake) {
    const Held& held = self.held;
    Clue& clue = clues_.by_line[at_];
    clue.add(base::text(what, ", but ", recording_.lines[at_].from,
                        held.is_own ? " has sent" : " has acknowledged", " entry ", held.end.second,
                        " of term ", held.end.first),
             mistake);
    clue.grounds = {held.line};
    if (held.shorter && mistake == cause::kNeedlessTruncation) clue.grounds.push_back(held.shorter->line);
    if (mistake == cause::kEntryNotPersisted)
      clues_.by_line[held.line].note =
          base::text("entry ", held.end.second, " is not saved before the crash");
  }

  void take_event(NodeId server, const ReportedEvent& reported) {
    Inferred& self = of(server);
    if (reported.has_term && !reported.pre_vote) self.term = reported.term;
    if (reported.is_snapshot()) self.snapshot = std::max(self.snapshot, reported.index);
    if (reported.event == "leader") {
      self.election = at_;
      leaders_[reported.term].insert(server);
    }
    if (reported.event != "committed" || reported.entry.text.empty()) return;
    const Commit& first =
        commits_.try_emplace(reported.index, Commit{server, reported.entry.text}).first->second;
    if (first.text != reported.entry.text) take_disagreement(server, reported.index, first);
  }

  // A follower commits another entry than the first server that has committed this index.
  void take_disagreement(NodeId server, std::uint64_t index, const Commit& first) {
    const Inferred& self = of(server);
    const std::size_t since = std::max(self.crash, self.election);
    const auto last_offer = [&](const auto& is_wanted) -> const Offer* {
      const auto found = std::find_if(self.offers.rbegin(), self.offers.rend(), is_wanted);
      return found == self.offers.rend() || found->line < since ? nullptr : &*found;
    };
    if (const Offer* const carrier =
            last_offer([&](const Offer& one) { return one.entry_at(index) != nullptr; })) {
      const CarriedEntry& entry = *carrier->entry_at(index);
      if (entry.json.contains(first.text)) {
        clues_.by_line[carrier->line].add(base::text("has entry ", index, " of term ", entry.position.first,
                                                     ", but ", server_name(server), " keeps its own"),
                                          cause::kConflictKept);
        return;
      }
    }
    // Unless the leader has committed the other entry, its own log may be the wrong one.
    if (!leaders_[self.term].contains(first.server)) return;
    const Offer* const newest = last_offer([&](const Offer& one) { return one.term == self.term; });
    const auto reaching = std::ranges::find_if(self.offers, [&](const Offer& one) {
      return one.line > since && one.term == self.term && one.end().second >= index;
    });
    if (reaching != self.offers.end() && reaching->previous.second >= index) {
      clues_.by_line[reaching->line].add(base::text("accepted, although the logs differ at entry ", index),
                                         cause::kPreviousNotCompared);
    } else if (reaching == self.offers.end() && newest != nullptr) {
      clues_.by_line[at_].add(base::text("the AppendEntries reaches only to entry ", newest->end().second),
                              cause::kCommitTooFar);
    }
  }

  // It is always a mistake, but explains only these findings.
  void take_erasure() {
    const Rule rule = recording_.finding->rule;
    if (rule == Rule::AppliedInOrder || rule == Rule::Death)
      clues_.by_line[at_].add("", cause::kSnapshotErased);
  }

  const Recording& recording_;
  const Steps& steps_;
  Clues& clues_;
  std::vector<Inferred> servers_;
  std::map<std::uint64_t, std::set<NodeId>> leaders_;  // by term
  std::map<std::uint64_t, Commit> commits_;            // the first of each index
  std::size_t at_ = 0;                                 // the current line
};

}  // namespace

void add_clues_of_hidden_logs(const Recording& recording, const Steps& steps, Clues& clues) {
  LogInferrer(recording, steps, clues).infer();
}

}  // namespace raftarium::check
