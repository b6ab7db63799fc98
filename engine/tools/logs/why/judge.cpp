// Finds rules of Raft that a cluster has broken, as proved by two contradicting lines. The rules and their names are
// those of sim/checkers.h. disk_epochs.h explains when lines are not compared.

#include <map>

#include "base/text.h"
#include "logs/why/disk_epochs.h"
#include "logs/why/wording.h"
#include "sim/checkers.h"

namespace raftarium::logs {

namespace {

using base::text;
using sim::Property;

constexpr std::size_t kMaxCandidates = 4;  // how many candidates of a server in one term are kept

class Judge {
 public:
  explicit Judge(const History& history)
      : history_(history), epochs_(history), members_(history.members().size()) {}

  std::vector<Fact> judge() {
    for (const Event& event : history_.events()) {
      if (epochs_.is_sure(event)) look_at(event, members_[event.self]);
    }
    LogEnd highest;
    for (const auto& [entry, commit] : furthest_) {
      if (!highest_.empty() && highest_.rbegin()->first.first != entry.first) highest = {};
      highest = {std::max(highest.term, commit->log.term), std::max(highest.index, commit->log.index)};
      highest_.emplace(entry, highest);
    }
    for (const auto& [term, leaders] : leaders_) {
      for (const Event* leader : leaders) check_complete(*leader);
    }
    return mapped(violations_.all(),
                  [this](const sim::Violation& violation) { return fact_of(violation); });
  }

 private:
  // The reports of one server about itself.
  struct Said {
    std::uint32_t process = kNobody;
    const Event* term = nullptr;     // the highest in this process
    const Event* commit = nullptr;   // the highest in this process
    const Event* promise = nullptr;  // the highest term in a message to others, in any process
    const Event* vote = nullptr;     // the last vote it gave; others may never have received it
  };
  struct Vote {
    MemberId candidate = kNobody;
    const Event* event = nullptr;
    bool received = false;  // the candidate confirms it
  };
  using Ballot = std::pair<MemberId, std::uint64_t>;      // a voter and a term
  using Entry = std::pair<std::uint32_t, std::uint64_t>;  // a cluster and an index

  std::string name(MemberId member) const { return logs::name(history_, member); }

  // In a violation, members and events are numbered from 1.
  void violate(Property property, MemberList members, std::uint64_t about, const Event& a, const Event& b,
               std::string why) {
    std::ranges::sort(members);
    sim::Violation violation;
    violation.property = property;
    violation.time_us = std::max(a.time_us, b.time_us);
    violation.nodes = mapped(members, [](MemberId member) { return raft::NodeId(member + 1U); });
    violation.why = std::move(why);
    violation.earlier.event = static_cast<std::uint64_t>(std::min(&a, &b) - history_.events().data()) + 1;
    violation.later.event = static_cast<std::uint64_t>(std::max(&a, &b) - history_.events().data()) + 1;
    violation.about = about;
    violations_.add(std::move(violation));
  }

  Fact fact_of(const sim::Violation& violation) const {
    const Event* first = history_.events().data();
    Fact fact{
        mapped(violation.nodes, [](raft::NodeId node) { return static_cast<MemberId>(node.value() - 1); })};
    fact.lines = {first + violation.earlier.event - 1, first + violation.later.event - 1};
    fact.from_us = fact.lines.front()->time_us;
    fact.until_us = violation.last_us;
    fact.count = violation.times;
    fact.detail = sim::describe(violation.property);
    fact.other_detail = violation.why;
    return fact;
  }

  void look_at(const Event& event, Said& said) {
    if (std::exchange(said.process, event.process) != event.process || is_start(event)) {
      said.term = said.commit = nullptr;
      check_found(event, said);
    }
    if (event.is(Kind::Committed) && event.log.index != 0) look_at_commit(event, said);
    if (event.pre_vote || event.term == 0 ||
        (event.is(Kind::CastVote, Kind::GotVote) && event.peer == kNobody))
      return;
    if (event.is(Kind::Leader)) check_leader(event);
    if (event.is(Kind::Leader) ? !epochs_.is_alone(event.self) : event.is(Kind::GotVote) && has_peer(event))
      promise(event, said);
    if (event.is(Kind::AskedVote))
      vote(event.self, {event.self, &event});  // a candidate also votes for itself
    if (event.is(Kind::CastVote)) vote(event.self, {event.peer, said.vote = &event});
    if (event.is(Kind::GotVote)) vote(event.peer, {event.self, &event, has_peer(event)});
    if (event.is(Kind::Leader, Kind::CastVote, Kind::Follower, Kind::Candidate)) check_term(event, said);
  }

  static void promise(const Event& event, Said& said) {
    if (said.promise == nullptr || event.term > said.promise->term) said.promise = &event;
  }

  // Whether the second line was written after the first one, by its time and its position.
  bool is_later(const Event& second, const Event& first) const {
    const Collection& found = history_.collection();
    return second.time_us > first.time_us && found.written(second.place) > found.written(first.place);
  }

  // Within a process, the term never decreases. For common programs, a missing line is more likely than such a mistake.
  void check_term(const Event& event, Said& said) {
    if (said.term == nullptr || event.term > said.term->term) said.term = &event;
    const Event& before = *said.term;
    if (event.term == before.term || !is_generic(event.dialect) || !is_later(event, before)) return;
    violate(Property::MonotonicTerm, {event.self}, before.term, before, event,
            text(name(event.self), " was in term ", before.term, " and is in term ", event.term));
  }

  // After a restart, the disk must contain the term and vote that were promised before.
  void check_found(const Event& event, Said& said) {
    const std::uint64_t found = epochs_.term_found(event.process);
    if (found == 0) said.promise = said.vote = nullptr;
    if (said.vote != nullptr && any_of(votes_[{event.self, said.vote->term}], &Vote::received))
      promise(*said.vote, said);
    if (said.promise == nullptr || said.promise->term <= found ||
        !epochs_.can_compare(*said.promise, event))
      return;
    const Event& before = *std::exchange(said.promise, nullptr);
    violate(Property::MonotonicTerm, {event.self}, before.term, before, event,
            text(name(event.self), " replied in term ", before.term, " but restarts in term ", found));
  }

  void check_leader(const Event& event) {
    Lines& leaders = leaders_[event.term];
    for (const Event*& leader : leaders) {
      if (leader->self == event.self) {
        leader = &event;
      } else if (epochs_.can_compare(*leader, event)) {
        violate(Property::ElectionSafety, {leader->self, event.self}, event.term, *leader, event,
                text(name(leader->self), " and ", name(event.self), " both lead term ", event.term));
      }
    }
    if (!contains(leaders, &event)) leaders.push_back(&event);
  }

  // Two names in the log of one process are two servers. Different processes may have different names for the same one.
  bool are_different(const Vote& a, const Vote& b) const {
    const bool have_logs = history_.member(a.candidate).has_log() && history_.member(b.candidate).has_log();
    return a.candidate != b.candidate && (a.event->process == b.event->process || have_logs);
  }

  void vote(MemberId voter, const Vote& given) {
    const Event& event = *given.event;
    std::vector<Vote>& votes = votes_[{voter, event.term}];
    const auto is_same = [&](const Vote& one) { return one.candidate == given.candidate; };
    const auto whom = [&](const Vote& one) {
      return one.candidate == voter ? "itself" : name(one.candidate);
    };
    for (Vote& before : votes) {
      if (is_same(before) && given.received && !before.received) before = given;
      if (!are_different(before, given) || !epochs_.can_compare(*before.event, event)) continue;
      // If the candidate did not receive a vote, the process may have crashed before it was sent.
      if (!(before.received && given.received) && epochs_.was_started(voter, *before.event, event))
        continue;
      violate(Property::OneVote, {voter}, event.term, *before.event, event,
              text(name(voter), " votes in term ", event.term, " for ", whom(before), " and for ",
                   whom(given)));
    }
    if (!any_of(votes, is_same) && votes.size() < kMaxCandidates) votes.push_back(given);
  }

  void look_at_commit(const Event& event, Said& said) {
    const auto advance = [&](const Event*& furthest) {
      if (furthest == nullptr || event.log.index > furthest->log.index) furthest = &event;
    };
    advance(said.commit);
    if (const Event& before = *said.commit; event.log.index < before.log.index && is_later(event, before)) {
      violate(
          Property::MonotonicCommit, {event.self}, before.log.index, before, event,
          text(name(event.self), " had committed ", before.log.index, " and now has ", event.log.index));
    }
    if (event.term != 0) advance(furthest_[{epochs_.cluster(event.self), event.term}]);
    if (event.log.term == 0 && event.content == 0) return;
    const Event*& known = entries_[{epochs_.cluster(event.self), event.log.index}];
    if (known == nullptr || !epochs_.can_compare(*known, event)) known = &event;
    const auto differ = [](std::uint64_t a, std::uint64_t b) { return a != b && a != 0 && b != 0; };
    const bool other_term = differ(event.log.term, known->log.term);
    if (!other_term && !differ(event.content, known->content)) return;
    violate(
        Property::StateMachineSafety, {event.self, known->self}, 0, *known, event,
        text(name(event.self), " commits a different entry at index ", event.log.index, " than ",
             known->self == event.self ? "it did before" : name(known->self),
             other_term ? text(": one of term ", event.log.term, ", the other of term ", known->log.term)
                        : ""));
  }

  // Checks that a leader's log contains the entries committed in earlier terms.
  void check_complete(const Event& event) {
    // Only with a term is the index certainly the end of the log. Programs may use the word for other things.
    if (event.log.index == 0 || (event.log.term == 0 && event.dialect != Dialect::Trace)) return;
    const std::uint32_t cluster = epochs_.cluster(event.self);
    const auto from = furthest_.lower_bound({cluster, 0});
    for (auto at = furthest_.lower_bound({cluster, event.term}); at != from;) {
      const Event& commit = *(--at)->second;
      const LogEnd& highest = highest_.at(at->first);
      if (event.log.index >= highest.index && (event.log.term == 0 || event.log.term >= highest.term))
        return;
      const bool older = event.log.term != 0 && event.log.term < commit.log.term;
      if ((!older && event.log.index >= commit.log.index) || !epochs_.can_compare(commit, event)) continue;
      return violate(Property::LeaderCompleteness, {event.self, commit.self}, event.term, commit, event,
                     text(name(event.self), " leads term ", event.term, " without entry ", commit.log.index,
                          ", which ", name(commit.self), " had committed in term ", commit.term));
    }
  }

  const History& history_;
  DiskEpochs epochs_;
  std::vector<Said> members_;
  std::map<std::uint64_t, Lines> leaders_;  // by term; the last line of each leader
  std::map<Ballot, std::vector<Vote>> votes_;
  std::map<Entry, const Event*> entries_;   // and which line committed it
  std::map<Entry, const Event*> furthest_;  // the highest commit, by cluster and term
  std::map<Entry, LogEnd> highest_;         // of those commits and all of earlier terms
  sim::Violations violations_;
};

}  // namespace

std::vector<Fact> find_broken_rules(const History& history) { return Judge(history).judge(); }

}  // namespace raftarium::logs
