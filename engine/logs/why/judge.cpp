#include "logs/why/judge.h"

#include <map>
#include <utility>

#include "base/text.h"
#include "logs/why/memories.h"
#include "logs/why/wording.h"
#include "sim/checkers.h"

namespace raftarium::logs {

namespace {

using base::text;
using sim::Property;

constexpr std::size_t kMostCandidates = 4;  // how many candidates of a server in one term are kept

class Judge {
 public:
  explicit Judge(const History& history)
      : history_(history), memories_(history), members_(history.members().size()) {}

  std::vector<Fact> judge() {
    for (EventIndex i = 0; i < events().size(); ++i) {
      if (memories_.is_sure(events()[i])) look_at(i);
    }
    for (const auto& [term, leaders] : leaders_) {
      for (const EventIndex leader : leaders) check_complete(leader);
    }
    std::vector<Fact> facts;
    for (const sim::Violation& violation : violations_.all()) facts.push_back(fact_of(violation));
    return facts;
  }

 private:
  // The reports of one server about itself.
  struct Said {
    std::uint32_t process = kNobody;
    EventIndex term = kNoEvent;     // the highest in this process
    EventIndex commit = kNoEvent;   // the highest in this process
    EventIndex promise = kNoEvent;  // the highest term in a message to others, in any process
    EventIndex vote = kNoEvent;     // the last vote it gave; others may never have received it
  };
  struct Vote {
    std::uint32_t candidate = kNobody;
    EventIndex event = kNoEvent;
    bool received = false;  // the candidate confirms it
  };
  using Ballot = std::pair<std::uint32_t, std::uint64_t>;  // a voter and a term
  using Entry = std::pair<std::uint32_t, std::uint64_t>;   // a cluster and an index

  const std::vector<Event>& events() const { return history_.events(); }
  std::string name(std::uint32_t member) const { return logs::name(history_, member); }
  std::uint32_t self(EventIndex event) const { return history_.self(events()[event]); }

  // In a violation, members and events are numbered from 1.
  void violate(Property property, std::vector<std::uint32_t> members, std::uint64_t about, std::string why,
               EventIndex a, EventIndex b) {
    std::sort(members.begin(), members.end());
    sim::Violation violation;
    violation.property = property;
    violation.time_us = events()[std::max(a, b)].time_us;
    for (const std::uint32_t member : members) violation.nodes.emplace_back(member + 1U);
    violation.why = std::move(why);
    violation.earlier.event = std::min(a, b) + 1;
    violation.later.event = std::max(a, b) + 1;
    violation.about = about;
    violations_.add(std::move(violation));
  }

  Fact fact_of(const sim::Violation& violation) const {
    Fact fact;
    for (const raft::NodeId node : violation.nodes)
      fact.members.push_back(static_cast<std::uint32_t>(node.value() - 1));
    fact.lines = {static_cast<EventIndex>(violation.earlier.event - 1),
                  static_cast<EventIndex>(violation.later.event - 1)};
    fact.from_us = events()[fact.lines.front()].time_us;
    fact.until_us = violation.last_us;
    fact.count = violation.times;
    fact.detail = sim::describe(violation.property);
    fact.other_detail = violation.why;
    return fact;
  }

  void look_at(EventIndex at) {
    const Event& event = events()[at];
    const std::uint32_t who = history_.self(event);
    const std::uint32_t peer = history_.peer(event);
    Said& said = members_[who];
    if (said.process != event.process || is_start(event)) {
      said.process = event.process;
      said.term = said.commit = kNoEvent;
      check_found(at, said);
    }
    if (event.kind == Kind::Committed) return look_at_commit(at, said);
    if (event.pre_vote || event.term == 0) return;
    switch (event.kind) {
      case Kind::Leader:
        check_leader(at);
        if (!memories_.is_alone(who)) promise(at, said);
        break;
      case Kind::AskedVote:  // a candidate also votes for itself
        return vote({who, event.term}, {who, at, false});
      case Kind::CastVote:
        if (peer == kNobody) return;
        vote({who, event.term}, {peer, at, false});
        said.vote = at;
        break;
      case Kind::GotVote:
        if (peer == kNobody) return;
        if (peer != who) promise(at, said);
        return vote({peer, event.term}, {who, at, peer != who});
      case Kind::Follower:
      case Kind::Candidate:
        break;
      default:
        return;
    }
    check_term(at, said);
  }

  void promise(EventIndex at, Said& said) const {
    if (said.promise == kNoEvent || events()[at].term > events()[said.promise].term) said.promise = at;
  }

  // Whether the second line was written after the first one, by its time and its position.
  bool is_later(const Event& second, const Event& first) const {
    const Collection& found = history_.collection();
    return second.time_us > first.time_us && found.written(second.place) > found.written(first.place);
  }

  // Within a process, the term never decreases. For common programs, a missing line is more likely than such a mistake.
  void check_term(EventIndex at, Said& said) {
    const Event& event = events()[at];
    if (said.term == kNoEvent || event.term > events()[said.term].term) {
      said.term = at;
      return;
    }
    const Event& before = events()[said.term];
    if (event.term == before.term || !is_generic(history_.process(event).dialect) ||
        !is_later(event, before))
      return;
    const std::string who = name(history_.self(event));
    violate(Property::MonotonicTerm, {history_.self(event)}, before.term,
            text(who, " was in term ", before.term, " and is in term ", event.term), said.term, at);
  }

  // After a restart, the disk must contain the term and vote that were promised before.
  void check_found(EventIndex at, Said& said) {
    const std::uint32_t who = self(at);
    const std::uint64_t found = memories_.term_found(events()[at].process);
    if (found == 0) {
      said.promise = said.vote = kNoEvent;
      return;
    }
    if (said.vote != kNoEvent) {
      const auto votes = votes_.find({who, events()[said.vote].term});
      const bool received =
          votes != votes_.end() && any_of(votes->second, [](const Vote& given) { return given.received; });
      if (received) promise(said.vote, said);
    }
    if (said.promise == kNoEvent || events()[said.promise].term <= found) return;
    const Event& before = events()[said.promise];
    if (!memories_.can_compare(before, events()[at])) return;
    violate(Property::MonotonicTerm, {who}, before.term,
            text(name(who), " has answered in term ", before.term, " and starts again in term ", found),
            said.promise, at);
    said.promise = kNoEvent;
  }

  void check_leader(EventIndex at) {
    const std::uint32_t who = self(at);
    std::vector<EventIndex>& leaders = leaders_[events()[at].term];
    bool known = false;
    for (EventIndex& leader : leaders) {
      if (self(leader) == who) {
        known = true;
        leader = at;
      } else if (memories_.can_compare(events()[leader], events()[at])) {
        violate(Property::ElectionSafety, {self(leader), who}, events()[at].term,
                text(name(self(leader)), " and ", name(who), " both lead term ", events()[at].term), leader,
                at);
      }
    }
    if (!known) leaders.push_back(at);
  }

  // Two names in the log of one process are two servers. Different processes may have different names for the same one.
  bool are_different(const Vote& a, const Vote& b) const {
    if (a.candidate == b.candidate) return false;
    return events()[a.event].process == events()[b.event].process ||
           (history_.member(a.candidate).has_log() && history_.member(b.candidate).has_log());
  }

  void vote(const Ballot& ballot, const Vote& given) {
    std::vector<Vote>& votes = votes_[ballot];
    const std::uint32_t voter = ballot.first;
    const std::uint64_t term = ballot.second;
    bool known = false;
    for (Vote& before : votes) {
      if (before.candidate == given.candidate) {
        known = true;
        if (given.received && !before.received) before = given;
        continue;
      }
      const Event& first = events()[before.event];
      const Event& second = events()[given.event];
      if (!are_different(before, given) || !memories_.can_compare(first, second)) continue;
      // If the candidate did not receive a vote, the process may have crashed before it was sent.
      const bool lost = !(before.received && given.received) &&
                        memories_.was_started(voter, std::min(first.time_us, second.time_us),
                                              std::max(first.time_us, second.time_us));
      if (lost) continue;
      const auto whom = [&](const Vote& one) {
        return one.candidate == voter ? std::string("itself") : name(one.candidate);
      };
      violate(Property::OneVote, {voter}, term,
              text(name(voter), " votes in term ", term, " for ", whom(before), " and for ", whom(given)),
              before.event, given.event);
    }
    if (!known && votes.size() < kMostCandidates) votes.push_back(given);
  }

  void look_at_commit(EventIndex at, Said& said) {
    const Event& event = events()[at];
    if (event.log.index == 0) return;
    const std::uint32_t who = history_.self(event);
    const std::uint32_t cluster = memories_.cluster(who);
    if (said.commit == kNoEvent || event.log.index > events()[said.commit].log.index) {
      said.commit = at;
    } else if (const Event& before = events()[said.commit];
               event.log.index < before.log.index && is_later(event, before)) {
      violate(Property::MonotonicCommit, {who}, before.log.index,
              text(name(who), " had committed ", before.log.index, " and now has ", event.log.index),
              said.commit, at);
    }
    if (event.term != 0) {
      EventIndex& furthest = furthest_.try_emplace({cluster, event.term}, at).first->second;
      if (event.log.index > events()[furthest].log.index) furthest = at;
    }
    if (event.log.term == 0 && event.content == 0) return;
    const auto [known, first] = entries_.try_emplace({cluster, event.log.index}, at);
    if (first) return;
    const Event& before = events()[known->second];
    if (!memories_.can_compare(before, event)) {
      known->second = at;
      return;
    }
    const bool other_term =
        event.log.term != before.log.term && event.log.term != 0 && before.log.term != 0;
    const bool other_content = event.content != before.content && event.content != 0 && before.content != 0;
    if (!other_term && !other_content) return;
    const std::uint32_t by = history_.self(before);
    const std::string terms =
        other_term ? text(": one of term ", event.log.term, ", the other of term ", before.log.term)
                   : std::string();
    violate(Property::StateMachineSafety, {who, by}, 0,
            text(name(who), " commits another entry ", event.log.index, " than ",
                 by == who ? std::string("it did before") : name(by), terms),
            known->second, at);
  }

  // Checks that a leader's log contains the entries committed in earlier terms.
  void check_complete(EventIndex leader) {
    const Event& event = events()[leader];
    // Only with a term is the index certainly the end of the log. Programs may use the word for other things.
    const bool told =
        event.log.index != 0 && (event.log.term != 0 || history_.process(event).dialect == Dialect::Trace);
    if (!told) return;
    const std::uint32_t who = history_.self(event);
    const std::uint32_t cluster = memories_.cluster(who);
    const auto from = furthest_.lower_bound({cluster, 0});
    for (auto at = furthest_.lower_bound({cluster, event.term}); at != from;) {
      --at;
      const Event& commit = events()[at->second];
      const bool older = event.log.term != 0 && event.log.term < commit.log.term;
      if (!older && event.log.index >= commit.log.index) continue;
      if (!memories_.can_compare(commit, event)) continue;
      const std::uint32_t by = history_.self(commit);
      violate(Property::LeaderCompleteness, {who, by}, event.term,
              text(name(who), " leads term ", event.term, " without entry ", commit.log.index, ", which ",
                   name(by), " had committed in term ", commit.term),
              at->second, leader);
      return;
    }
  }

  const History& history_;
  Memories memories_;
  std::vector<Said> members_;
  std::map<std::uint64_t, std::vector<EventIndex>> leaders_;  // by term; the last line of each leader
  std::map<Ballot, std::vector<Vote>> votes_;
  std::map<Entry, EventIndex> entries_;   // and which line committed it
  std::map<Entry, EventIndex> furthest_;  // the highest commit, by cluster and term
  sim::Violations violations_;
};

}  // namespace

std::vector<Fact> find_broken_rules(const History& history) { return Judge(history).judge(); }

}  // namespace raftarium::logs
