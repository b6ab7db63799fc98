#include "logs/tell/at_moment.h"

namespace raftarium::logs {

namespace {

constexpr TimeUs kLongestUs = 10 * kSecondUs;  // how long a vote is shown in transit

bool is_role(Kind kind) {
  return is_one_of(kind, Kind::Follower, Kind::PreCandidate, Kind::Candidate, Kind::Leader);
}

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

// Whether the outage separates two members.
bool is_between(const Outage& outage, std::uint32_t a, std::uint32_t b) {
  const bool one = outage.has(a);
  const bool other = outage.has(b);
  return outage.kind == Outage::Kind::Link ? one && other : one != other;
}

}  // namespace

Moments::Moments(const Account& account)
    : account_(account),
      history_(account.history),
      patience_us_(std::min(election_timeout_us(account.history), kLongestUs)),
      steps_(history_.members().size()),
      tells_entries_(history_.members().size(), false) {
  for (EventIndex i = 0; i < history_.events().size(); ++i) hear(i);
  questions_.clear();
  answers_.clear();
  find_partings();
  find_turns();
}

void Moments::hear(EventIndex at) {
  const Event& event = history_.events()[at];
  const std::uint32_t self = history_.self(event);
  const std::uint32_t peer = history_.peer(event);
  std::vector<Step>& steps = steps_[self];
  MemberThen then = steps.empty() ? MemberThen() : steps.back().then;
  const bool begins = is_start(event);
  const bool ends = event.kind == Kind::Stopping || is_fatal(event);
  if (begins) then = {};
  if (ends && then.being == Being::Runs) {
    then.being = Being::Down;
    then.being_says = at;
  }
  const bool follows =
      event.kind == Kind::Follows && peer != self && then.role.value != raft::Role::Follower;
  if (is_role(event.kind) || follows || event.kind == Kind::Restored || event.kind == Kind::NoQuorum)
    then.role = {role_of(event.kind), at};
  bool changes = begins || ends || then.role.says == at;
  // In this line, hashicorp/raft reports the next term.
  const bool tells_term = event.kind != Kind::TimedOut && event.term > then.term.value.value_or(0);
  if (tells_term) then.term = {event.term, at};
  const bool has_leader = knows_leader(event);
  if (event.kind == Kind::Appended) tells_entries_[self] = true;
  const bool grows = has_leader && !tells_entries_[self] && then.last.value.has_value();
  if (grows) then.last = {};
  if (event.kind == Kind::Committed) {
    if (event.log.index > then.commit.value.value_or(0)) then.commit = {event.log.index, at};
  } else if (event.log.index > 0 && !has_leader && then.last.value != event.log.index) {
    then.last = {event.log.index, at};
  }
  changes = changes || tells_term || grows || then.commit.says == at || then.last.says == at;
  if (changes) steps.push_back({event.time_us, at, then});
  if (is_role(event.kind)) give_up_votes(self, event.time_us);
  if (peer == kNobody || peer == self) return;
  hear_vote(at);
  if (!history_.tells_of(peer, event.time_us)) hear_of(peer, at);
}

// Updates a member from another member's line, because its own log is missing or does not cover this time.
void Moments::hear_of(std::uint32_t member, EventIndex at) {
  const Event& event = history_.events()[at];
  std::vector<Step>& steps = steps_[member];
  MemberThen then = steps.empty() ? MemberThen() : steps.back().then;
  const auto is = [&](raft::Role role, std::uint64_t term) {
    if (then.role.value == role && then.term.value == term) return;
    then.role = {role, at};
    then.term = {term == 0 ? std::nullopt : std::optional(term), at};
    steps.push_back({event.time_us, at, then});
  };
  switch (event.kind) {
    case Kind::Follows:
      return is(raft::Role::Leader, event.term);
    case Kind::CastVote:
    case Kind::RefusedVote:
      return is(event.pre_vote ? raft::Role::PreCandidate : raft::Role::Candidate,
                std::max(event.term, event.other_term));
    case Kind::GotVote:
      if (!event.pre_vote) is(raft::Role::Follower, event.term);
      return;
    default:
      return;
  }
}

void Moments::hear_vote(EventIndex at) {
  const Event& event = history_.events()[at];
  const std::uint32_t self = history_.self(event);
  const std::uint32_t peer = history_.peer(event);
  const auto send = [&](std::map<Way, std::size_t>& which, const Way& way, bool answers) {
    which[way] = ballots_.size();
    ballots_.push_back({self, peer, event.term, event.pre_vote, answers, event.kind == Kind::CastVote,
                        false, event.time_us, event.time_us + patience_us_, at});
  };
  const auto receive = [&](std::map<Way, std::size_t>& which, const Way& way) {
    const auto found = which.find(way);
    if (found == which.end()) return false;
    Ballot& ballot = ballots_[found->second];
    which.erase(found);
    ballot.arrives = true;
    ballot.arrived_us = std::clamp(event.time_us, ballot.sent_us + 1, ballot.sent_us + kLongestUs);
    return true;
  };
  switch (event.kind) {
    case Kind::AskedVote:
      return send(questions_, {self, peer, event.pre_vote}, false);
    case Kind::CastVote:
    case Kind::RefusedVote: {
      const Way way{peer, self, event.pre_vote};
      receive(questions_, way);
      // Members that have a leader do not answer such requests.
      if (event.reason != Reason::HasLeader) send(answers_, way, true);
      return;
    }
    case Kind::GotVote:
    case Kind::GotRefusal: {
      const Way way{self, peer, event.pre_vote};
      if (!receive(answers_, way)) receive(questions_, way);
      return;
    }
    default:
      return;
  }
}

// Ends the votes in transit when the candidate changes its role or sends new requests.
void Moments::give_up_votes(std::uint32_t candidate, TimeUs time_us) {
  for (std::map<Way, std::size_t>* which : {&questions_, &answers_}) {
    auto way = which->lower_bound({candidate, 0, false});
    while (way != which->end() && std::get<0>(way->first) == candidate) {
      Ballot& ballot = ballots_[way->second];
      ballot.arrived_us = std::clamp(time_us, ballot.sent_us + 1, ballot.arrived_us);
      way = which->erase(way);
    }
  }
}

void Moments::find_partings() {
  for (const Outage& outage : account_.chronicle.outages) {
    if (!parts(outage)) continue;
    Parting parting;
    parting.outage = &outage;
    for (EventIndex i = history_.first_at(outage.from_us); i < history_.events().size(); ++i) {
      const Event& event = history_.events()[i];
      if (!lasts(outage, event.time_us)) break;
      const std::uint32_t self = history_.self(event);
      const std::uint32_t peer = history_.peer(event);
      if (event.kind != Kind::PeerDown || peer == kNobody || !is_between(outage, self, peer)) continue;
      const bool known = any_of(parting.complaints, [&](const Complaint& complaint) {
        return complaint.self == self && complaint.peer == peer;
      });
      if (!known) parting.complaints.push_back({self, peer, i});
    }
    partings_.push_back(std::move(parting));
  }
}

void Moments::find_turns() {
  for (const std::vector<Step>& steps : steps_) {
    for (const Step& step : steps) turns_.push_back({step.from_us, step.says});
  }
  for (const Ballot& ballot : ballots_) turns_.push_back({ballot.sent_us, ballot.says});
  for (const Outage& outage : account_.chronicle.outages) {
    turns_.push_back({outage.from_us, outage.first_sign()});
    if (outage.came_back) turns_.push_back({outage.until_us, kNoEvent});
  }
  for (const Change& change : account_.chronicle.changes) turns_.push_back({change.time_us, change.event});
  // If several things change at once, show the most important: a leader, a candidate, another role, any other line, and
  // no line last.
  const auto weight = [&](const Turn& turn) {
    if (turn.says == kNoEvent) return 0;
    const Kind kind = history_.events()[turn.says].kind;
    return kind == Kind::Leader ? 4 : kind == Kind::Candidate ? 3 : is_role(kind) ? 2 : 1;
  };
  sort_by(turns_, [&](const Turn& one) { return std::pair(one.time_us, -weight(one)); });
  turns_.erase(std::unique(turns_.begin(), turns_.end(),
                           [](const Turn& a, const Turn& b) { return a.time_us == b.time_us; }),
               turns_.end());
}

Moment Moments::at(TimeUs time_us) const {
  Moment moment;
  moment.time_us = time_us;
  const std::size_t count = steps_.size();
  for (std::uint32_t member = 0; member < count; ++member)
    moment.members.push_back(member_at(member, time_us));
  moment.sides.assign(count, 0);
  for (const Parting& parting : partings_) {
    if (!lasts(*parting.outage, time_us)) continue;
    moment.partings.push_back(parting);
    std::vector<Complaint>& complaints = moment.partings.back().complaints;
    const auto later = [&](const Complaint& one) { return history_.events()[one.says].time_us > time_us; };
    std::erase_if(complaints, later);
    if (parting.outage->kind == Outage::Kind::Link) continue;
    // Separate the members of this outage from the others on their previous side.
    const std::vector<int> before = moment.sides;
    const int next = 1 + *std::max_element(before.begin(), before.end());
    for (const std::uint32_t member : parting.outage->members) moment.sides[member] = next + before[member];
  }
  const auto first =
      std::lower_bound(ballots_.begin(), ballots_.end(), time_us - kLongestUs,
                       [](const Ballot& ballot, TimeUs time) { return ballot.sent_us < time; });
  for (auto ballot = first; ballot != ballots_.end() && ballot->sent_us <= time_us; ++ballot) {
    if (time_us < ballot->arrived_us) moment.ballots.push_back(*ballot);
  }
  return moment;
}

const Moments::Step* Moments::step_at(std::uint32_t member, TimeUs time_us) const {
  const std::vector<Step>& steps = steps_[member];
  const auto next = std::upper_bound(steps.begin(), steps.end(), time_us,
                                     [](TimeUs time, const Step& step) { return time < step.from_us; });
  return next == steps.begin() ? nullptr : &*std::prev(next);
}

MemberThen Moments::member_at(std::uint32_t member, TimeUs time_us) const {
  const Step* step = step_at(member, time_us);
  MemberThen then = step == nullptr ? MemberThen() : step->then;
  const std::vector<Reign>& reigns = account_.chronicle.reigns;
  const auto leads = [&](const Reign& reign) {
    return reign.member == member && reign.from_us <= time_us &&
           (time_us < reign.until_us || reign.ending == Ending::GoesOn);
  };
  const auto reign = std::find_if(reigns.rbegin(), reigns.rend(), leads);
  if (reign != reigns.rend()) {
    then.role = {raft::Role::Leader, reign->begun};
    if (reign->term > 0) then.term = {reign->term, reign->begun};
  } else if (then.role.value == raft::Role::Leader) {
    then.role = {};
  }
  // The last known state of a member is valid until a new leader appears without a line of that member.
  const Member& its = history_.member(member);
  const bool speaks = its.has_log() && time_us <= history_.process(its.processes.back()).last_us;
  const Reign* leader = speaks ? nullptr : leader_at(account_.chronicle, time_us);
  if (leader != nullptr && leader->member != member && leader->term > then.term.value.value_or(0)) {
    then.role = {};
    then.term = {};
    then.last = {};
  }
  set_being(member, time_us, then);
  return then;
}

void Moments::set_being(std::uint32_t member, TimeUs time_us, MemberThen& then) const {
  const auto is = [&](Being being, EventIndex says) {
    then.being = being;
    then.being_says = says;
  };
  const Member& its = history_.member(member);
  if (its.has_log()) {
    const Process& first = history_.process(its.processes.front());
    if (time_us < first.first_us && first.begins) is(Being::NotYet, kNoEvent);
  }
  for (const Outage& outage : account_.chronicle.outages) {
    if (parts(outage) || !outage.has(member) || !lasts(outage, time_us)) continue;
    // Only the member's own line may show that it came back.
    const Step* step = outage.came_back ? nullptr : step_at(member, time_us);
    const bool by_itself = step != nullptr && history_.self(history_.events()[step->says]) == member;
    if (by_itself && step->from_us > outage.from_us && step->then.being == Being::Runs) continue;
    is(!outage.is_beginning_seen()         ? Being::Unseen
       : outage.kind == Outage::Kind::Down ? Being::Down
                                           : Being::StandsStill,
       outage.first_sign());
  }
  const Membership belongs = membership_before(account_.chronicle, member, time_us + 1);
  then.learner = belongs.as == Membership::As::Learner;
  const bool removed = belongs.since != nullptr && belongs.as == Membership::As::Nothing;
  if (belongs.as == Membership::As::Nothing)
    is(removed ? Being::Removed : Being::NotAdded, removed ? belongs.since->event : kNoEvent);
  if ((removed || its.has_log()) && is_replaced(member, time_us)) is(Being::Replaced, then.being_says);
}

bool Moments::is_replaced(std::uint32_t member, TimeUs time_us) const {
  const auto& processes = history_.processes();
  const Member& its = history_.member(member);
  if (its.address.empty()) return false;
  return any_of(history_.members(), [&](const Member& other) {
    if (&other == &its || other.address != its.address || !other.has_log()) return false;
    const TimeUs first_us = processes[other.processes.front()].first_us;
    return first_us <= time_us && (!its.has_log() || processes[its.processes.front()].first_us < first_us);
  });
}

}  // namespace raftarium::logs
