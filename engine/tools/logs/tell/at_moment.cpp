#include "logs/tell/at_moment.h"

#include <algorithm>

namespace raftarium::logs {

namespace {

constexpr TimeUs kLongestUs = 10 * kSecondUs;  // how long a vote is shown in transit

raft::Role role_of(Kind kind) {
  return kind == Kind::Leader         ? raft::Role::Leader
         : kind == Kind::Candidate    ? raft::Role::Candidate
         : kind == Kind::PreCandidate ? raft::Role::PreCandidate
                                      : raft::Role::Follower;
}

bool lasts(const Outage& outage, TimeUs time_us) {
  return outage.from_us <= time_us && (time_us < outage.until_us || !outage.came_back);
}

bool parts(const Outage& outage) {
  return outage.kind != Outage::Kind::Down && outage.kind != Outage::Kind::StoodStill;
}

Partition partition_of(const History& history, const Outage& outage) {
  const MemberList witnesses = history.witnesses(outage.from_us, outage.until_us);
  const std::size_t inside =
      filtered(witnesses, [&](MemberId member) { return outage.has(member); }).size();
  Partition partition{&outage, outage.kind == Outage::Kind::Link ? inside == outage.members.size()
                                                                 : inside > 0 && inside < witnesses.size()};
  for (const Event& event :
       history.between(outage.from_us, outage.came_back ? outage.until_us - 1 : history.end_us())) {
    const bool one = outage.has(event.self);
    const bool other = outage.has(event.peer);
    const bool is_across =
        event.peer != kNobody && (outage.kind == Outage::Kind::Link ? one && other : one != other);
    const auto is_same = [&](const Event* known) {
      return known->self == event.self && known->peer == event.peer;
    };
    if (event.is(Kind::PeerDown) && is_across && !any_of(partition.complaints, is_same))
      partition.complaints.push_back(&event);
  }
  return partition;
}

bool is_replaced(const History& history, MemberId member, TimeUs time_us) {
  const Member& its = history.member(member);
  return !its.address.empty() && any_of(history.everyone(), [&](MemberId other) {
    if (other == member || history.member(other).address != its.address || !history.member(other).has_log())
      return false;
    const TimeUs first_us = history.first_run(other).first_us;
    return first_us <= time_us && (!its.has_log() || history.first_run(member).first_us < first_us);
  });
}

}  // namespace

Moments::Moments(const Account& account)
    : account_(account), history_(account.history), steps_(history_.members().size()) {
  MemberList tell_entries;  // these report every appended entry
  Ways open;
  for (const Event& event : history_.events()) {
    if (event.is(Kind::Appended)) add_member(tell_entries, event.self);
    hear(event, contains(tell_entries, event.self));
    hear_vote(event, open);
    if (has_peer(event) && !history_.tells_of(event.peer, event.time_us)) hear_of_peer(event);
  }
  for (const Outage& outage : account.chronicle.outages) {
    if (parts(outage)) partitions_.push_back(partition_of(history_, outage));
  }
  find_turns();
}

void Moments::hear(const Event& event, bool tells_entries) {
  const Event* at = &event;
  std::vector<Step>& steps = steps_[event.self];
  MemberThen then = steps.empty() || is_start(event) ? MemberThen() : steps.back().then;
  const bool ends = event.is(Kind::Stopping) || is_fatal(event);
  if (ends && then.state == MemberState::Runs) {
    then.state = MemberState::Down;
    then.state_says = at;
  }
  const bool follows =
      event.is(Kind::Follows) && event.peer != event.self && then.role.value != raft::Role::Follower;
  if (is_role(event) || follows || event.is(Kind::Restored, Kind::NoQuorum))
    then.role = {role_of(event.kind), at};
  // In this line, hashicorp/raft reports the next term.
  if (!event.is(Kind::TimedOut) && event.term > then.term.value.value_or(0)) then.term = {event.term, at};
  const bool grows = knows_leader(event) && !tells_entries && then.last.value.has_value();
  if (grows) then.last = {};
  if (event.is(Kind::Committed)) {
    if (event.log.index > then.commit.value.value_or(0)) then.commit = {event.log.index, at};
  } else if (event.log.index > 0 && !knows_leader(event) && then.last.value != event.log.index) {
    then.last = {event.log.index, at};
  }
  const bool tells = is_one_of(at, then.role.says, then.term.says, then.commit.says, then.last.says);
  if (tells || is_start(event) || ends || grows) steps.push_back({at, then});
}

// Updates a member from another member's line, because its own log is missing or does not cover this time.
void Moments::hear_of_peer(const Event& event) {
  std::vector<Step>& steps = steps_[event.peer];
  const auto is = [&](raft::Role role, std::uint64_t term) {
    MemberThen then = steps.empty() ? MemberThen() : steps.back().then;
    if (then.role.value == role && then.term.value == term) return;
    then.role = {role, &event};
    then.term = {term == 0 ? std::nullopt : std::optional(term), &event};
    steps.push_back({&event, then});
  };
  if (event.is(Kind::Follows)) is(raft::Role::Leader, event.term);
  if (event.is(Kind::GotVote) && !event.pre_vote) is(raft::Role::Follower, event.term);
  if (event.is(Kind::CastVote, Kind::RefusedVote))
    is(event.pre_vote ? raft::Role::PreCandidate : raft::Role::Candidate,
       std::max(event.term, event.other_term));
}

void Moments::hear_vote(const Event& event, Ways& open) {
  const auto end = [&](Ways::iterator way, bool arrives) {
    Ballot& ballot = ballots_[way->second];
    ballot.arrives = arrives;
    ballot.arrived_us = std::clamp(event.time_us, ballot.sent_us + 1,
                                   arrives ? ballot.sent_us + kLongestUs : ballot.arrived_us);
    return open.erase(way);
  };
  // A candidate gives up its votes when it changes its role or sends new requests.
  auto given_up = is_role(event) ? open.lower_bound({event.self, 0, false, false}) : open.end();
  while (given_up != open.end() && std::get<0>(given_up->first) == event.self)
    given_up = end(given_up, false);
  if (!has_peer(event)) return;
  const bool answers = event.is(Kind::CastVote, Kind::RefusedVote);
  const auto way = [&](bool back) {
    return std::tuple(answers ? event.peer : event.self, answers ? event.self : event.peer, event.pre_vote,
                      back);
  };
  if (answers || event.is(Kind::GotVote, Kind::GotRefusal)) {
    const auto arrived = open.find(way(!answers && open.contains(way(true))));
    if (arrived != open.end()) end(arrived, true);
  }
  // Members that have a leader do not answer such requests.
  if (answers ? event.reason == Reason::HasLeader : !event.is(Kind::AskedVote)) return;
  open[way(answers)] = ballots_.size();
  ballots_.push_back({event.self, event.peer, event.term, event.pre_vote, answers, event.is(Kind::CastVote),
                      false, event.time_us, event.time_us + std::min(history_.timeout_us(), kLongestUs),
                      &event});
}

void Moments::find_turns() {
  for (const std::vector<Step>& steps : steps_) {
    for (const Step& step : steps) turns_.push_back({step.says->time_us, step.says});
  }
  for (const Ballot& ballot : ballots_) turns_.push_back({ballot.sent_us, ballot.says});
  for (const Outage& outage : account_.chronicle.outages) {
    turns_.push_back({outage.from_us, outage.first_sign()});
    if (outage.came_back) turns_.push_back({outage.until_us, nullptr});
  }
  for (const Change& change : account_.chronicle.changes) turns_.push_back({change.time_us, change.event});
  // If several things change at once, show the most important: a leader, a candidate, another role, any other line, and
  // no line last.
  const auto weight = [&](const Turn& turn) {
    if (turn.says == nullptr) return 0;
    return turn.says->is(Kind::Leader)      ? 4
           : turn.says->is(Kind::Candidate) ? 3
           : is_role(*turn.says)            ? 2
                                            : 1;
  };
  std::ranges::stable_sort(turns_, {},
                           [&](const Turn& one) { return std::pair(one.time_us, -weight(one)); });
  turns_.erase(
      std::ranges::unique(turns_, [](const Turn& a, const Turn& b) { return a.time_us == b.time_us; })
          .begin(),
      turns_.end());
}

Moment Moments::at(TimeUs time_us) const {
  Moment moment;
  moment.time_us = time_us;
  moment.members = mapped(history_.everyone(), [&](MemberId member) { return member_at(member, time_us); });
  moment.sides.assign(steps_.size(), 0);
  for (const Partition& partition : partitions_) {
    if (!lasts(*partition.outage, time_us)) continue;
    const auto is_past = [&](const Event* complaint) { return complaint->time_us <= time_us; };
    moment.partitions.push_back(
        {partition.outage, partition.has_both_logs, filtered(partition.complaints, is_past)});
    if (partition.outage->kind == Outage::Kind::Link || !partition.has_both_logs) continue;
    // Separate the members of this outage from the others on their previous side.
    const std::vector<int> before = moment.sides;
    const int next = 1 + *std::ranges::max_element(before);
    for (const MemberId member : partition.outage->members) moment.sides[member] = next + before[member];
  }
  const auto first = std::ranges::partition_point(
      ballots_, [&](const Ballot& one) { return one.sent_us < time_us - kLongestUs; });
  for (auto ballot = first; ballot != ballots_.end() && ballot->sent_us <= time_us; ++ballot) {
    if (time_us < ballot->arrived_us) moment.ballots.push_back(*ballot);
  }
  return moment;
}

MemberThen Moments::member_at(MemberId member, TimeUs time_us) const {
  const auto next = std::ranges::partition_point(
      steps_[member], [&](const Step& one) { return one.says->time_us <= time_us; });
  const Step* step = next == steps_[member].begin() ? nullptr : &*std::prev(next);
  MemberThen then = step == nullptr ? MemberThen() : step->then;
  const auto leads = [&](const LeaderTerm& leader_term) {
    return leader_term.member == member && leader_term.from_us <= time_us &&
           (time_us < leader_term.until_us || leader_term.ending == Ending::GoesOn);
  };
  if (const LeaderTerm* leader_term = last_of(account_.chronicle.leader_terms, leads)) {
    then.role = {raft::Role::Leader, leader_term->begun};
    if (leader_term->term > 0) then.term = {leader_term->term, leader_term->begun};
  } else if (then.role.value == raft::Role::Leader) {
    then.role = {};
  }
  // The last known state of a member is valid until a new leader appears without a line of that member.
  const Member& its = history_.member(member);
  const bool speaks = its.has_log() && time_us <= history_.process(its.processes.back()).last_us;
  const LeaderTerm* leader = speaks ? nullptr : leader_at(account_.chronicle, time_us);
  if (leader != nullptr && leader->member != member && leader->term > then.term.value.value_or(0)) {
    then.role = {};
    then.term = {};
    then.last = {};
  }
  set_state(member, time_us, step, then);
  return then;
}

void Moments::set_state(MemberId member, TimeUs time_us, const Step* step, MemberThen& then) const {
  const auto is = [&](MemberState state, const Event* says) {
    then.state = state;
    then.state_says = says;
  };
  const Member& its = history_.member(member);
  if (its.has_log() && history_.first_run(member).begins && time_us < history_.first_run(member).first_us)
    is(MemberState::NotYet, nullptr);
  for (const Outage& outage : account_.chronicle.outages) {
    if (parts(outage) || !outage.has(member) || !lasts(outage, time_us)) continue;
    // Only the member's own line may show that it came back.
    const bool by_itself = !outage.came_back && step != nullptr && step->says->self == member;
    if (by_itself && step->says->time_us > outage.from_us && step->then.state == MemberState::Runs)
      continue;
    is(!outage.is_beginning_seen()         ? MemberState::Unseen
       : outage.kind == Outage::Kind::Down ? MemberState::Down
                                           : MemberState::StandsStill,
       outage.first_sign());
  }
  const Membership belongs = membership_before(account_.chronicle, member, time_us + 1);
  then.learner = belongs.as == Membership::As::Learner;
  const bool removed = belongs.since != nullptr && belongs.as == Membership::As::Nothing;
  if (belongs.as == Membership::As::Nothing)
    is(removed ? MemberState::Removed : MemberState::NotAdded, removed ? belongs.since->event : nullptr);
  if ((removed || its.has_log()) && is_replaced(history_, member, time_us))
    is(MemberState::Replaced, then.state_says);
}

}  // namespace raftarium::logs
