#include "logs/tell/fault_schedule.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/check.h"
#include "base/text.h"
#include "logs/why/wording.h"

namespace raftarium::logs {

namespace {

using Act = sim::Command::Kind;

constexpr TimeUs kMaxPlayedUs = 90'000'000;  // in virtual time
constexpr TimeUs kLeadInUs = 1'000'000;      // before the first leader
constexpr TimeUs kLoadEveryUs = 100'000;     // between a client's writes, if the disk matters
constexpr std::size_t kMaxFaultsTold = 6;

enum class Harm : std::uint8_t { Crash, Pause, Cut, Link, SlowDisk, Wipe, Removal };

// A fault, by the laboratory's clock.
struct Fault {
  Harm kind = Harm::Cut;
  MemberList members;
  TimeUs from_us = 0;
  TimeUs until_us = 0;
  bool ends = true;    // otherwise it lasts to the end of the scenario
  TimeUs sync_us = 0;  // for SlowDisk
};

// The words that follow one member and several, in the order of Harm.
constexpr const char* kFaultWords[][2] = {
    {" is down", " are down"},       {" is paused", " are paused"},
    {" is cut off", " are cut off"}, {"", " cannot reach each other"},
    {" needs ", " need "},           {" loses its disk", " lose their disks"},
    {" is removed", " are removed"},
};

// The fault behind a cause of the diagnosis, and the state of the deposed leader "@" that shows it.
struct Staging {
  std::string_view cause;
  Harm kind;
  bool hits_leader;  // otherwise it hits a follower, whose higher term deposes the leader afterwards
  const char* shown_by;
};
constexpr std::array<Staging, 6> kStagings{
    {{"leader_died", Harm::Crash, true, "@.process == crashed"},
     {"leader_stalled", Harm::Pause, true,
      "@.role == leader and @.process == paused and max_term > @.term"},
     {"leader_cut_off", Harm::Cut, true, "@.role == leader and @.minority"},
     {"slow_disk", Harm::SlowDisk, true, "@.role == leader and @.durable < @.last and max_term > @.term"},
     {"returner", Harm::Cut, false, "@.role == leader and max_term > @.term"},
     {"broken_link", Harm::Link, false, "@.role == leader and max_term > @.term"}}};

// Converts the logs' times to the laboratory's, which start at 0 and have no long silences.
class Clock {
 public:
  Clock(const Account& account, TimeUs quiet_us) : quiet_us_(quiet_us) {
    std::vector<TimeUs> moments = mapped(account.story, &Sentence::time_us);
    for (const LeaderTerm& leader_term : account.chronicle.leader_terms)
      moments.push_back(leader_term.from_us);
    std::ranges::sort(moments);
    TimeUs at = 0;
    for (std::size_t i = 0; i < moments.size(); ++i) {
      if (i > 0) at += std::min(moments[i] - moments[i - 1], quiet_us_);
      knots_.emplace_back(moments[i], at);
    }
  }
  // Makes this time kLeadInUs.
  void begin_at(TimeUs time_us) { zero_us_ += (*this)(time_us)-kLeadInUs; }
  TimeUs operator()(TimeUs time_us) const {
    const auto next =
        std::ranges::partition_point(knots_, [&](const auto& knot) { return knot.first <= time_us; });
    if (next == knots_.begin()) return -zero_us_ - std::min(knots_.front().first - time_us, quiet_us_);
    const auto& before = *std::prev(next);
    const TimeUs at = before.second + std::min(time_us - before.first, quiet_us_);
    return (next == knots_.end() ? at : std::min(at, next->second)) - zero_us_;
  }

 private:
  TimeUs quiet_us_;  // the longest silence
  TimeUs zero_us_ = 0;
  std::vector<std::pair<TimeUs, TimeUs>> knots_;
};

class ScheduleBuilder {
 public:
  explicit ScheduleBuilder(const Account& account)
      : account_(account),
        history_(account.history),
        timeout_us_(std::clamp<TimeUs>(account.history.timeout_us(), 10'000, 50 * kSecondUs)),
        clock_(account, std::max(4 * kSecondUs, 4 * timeout_us_)) {}

  base::Result<FaultSchedule> make() {
    const std::vector<const LeaderTerm*> leader_terms = leader_terms_that_count(account_);
    if (leader_terms.empty()) return refuse("they show no leader");
    if (history_.members().size() > sim::kMaxMembers) {
      return refuse(base::text("they have ", history_.members().size(),
                               " members, and a laboratory has at most ", sim::kMaxMembers));
    }
    const std::size_t first = first_played(leader_terms);
    begin_us_ = leader_terms[first]->from_us;
    clock_.begin_at(begin_us_);
    set_cluster();
    for (const Outage& outage : account_.chronicle.outages) add(outage);
    for (const Change& change : account_.chronicle.changes) add(change);
    for (const Event& event : history_.events()) {
      if (event.is(Kind::RemovedSelf) && !has(Harm::Removal, event.self))
        add(Change{Change::Kind::Removed, event.self, event.time_us});
      if (event.reason == Reason::AlreadyBootstrapped || event.reason == Reason::LostLog) add_wipe(event);
    }
    for (std::size_t i = first; i < leader_terms.size() && clock_(leader_terms[i]->from_us) < kMaxPlayedUs;
         ++i) {
      const LeaderTerm& leader_term = *leader_terms[i];
      const bool handed = i > first && leader_terms[i - 1]->ending == Ending::HandedOver &&
                          leader_terms[i - 1]->other == leader_term.member;
      schedule_.leads.push_back(
          {leader_term.member, clock_(leader_term.from_us), clock_(leader_term.until_us), handed});
      const TimeUs next_us =
          i + 1 < leader_terms.size() ? leader_terms[i + 1]->from_us : leader_term.until_us;
      add_cause(leader_term, std::min(leader_term.until_us, next_us));
      schedule_.open_end = i + 1 == leader_terms.size() && leader_term.ending != Ending::GoesOn;
    }
    finish();
    return std::move(schedule_);
  }

 private:
  static base::Error refuse(const std::string& why) {
    return {"these logs cannot be played in the laboratory: " + why};
  }

  // Returns the first leader term to reproduce. If there are too many, it is the one before the most serious problem.
  std::size_t first_played(const std::vector<const LeaderTerm*>& leader_terms) const {
    const TimeUs all_us = clock_(leader_terms.back()->from_us) - clock_(leader_terms.front()->from_us);
    if (all_us + kLeadInUs < kMaxPlayedUs || account_.diagnosis.findings.empty()) return 0;
    const TimeUs trouble_us = account_.diagnosis.findings.front().from_us;
    std::size_t first = 0;
    while (first + 1 < leader_terms.size() && leader_terms[first + 1]->from_us < trouble_us) ++first;
    return first;
  }

  void set_cluster() {
    sim::WorldConfig& cluster = schedule_.scenario.cluster;
    cluster.ordered_links = true;
    cluster.members = history_.members().size();
    // A fragment that names two members most likely misses the third, without which no election could be won.
    if (cluster.members == 2 && !account_.chronicle.size.is_exact) cluster.members = 3;
    TimeUs heartbeat_us = 0;
    cluster.pre_vote = any_of(history_.events(), Like{Kind::PreCandidate});
    for (const Process& process : history_.processes()) {
      heartbeat_us = std::max(heartbeat_us, process.heartbeat_us);
      if (process.pre_vote) cluster.pre_vote = *process.pre_vote;
    }
    if (heartbeat_us == 0) heartbeat_us = timeout_us_ / 10;
    cluster.tick_us = std::clamp<TimeUs>(heartbeat_us, 1000, kSecondUs);
    cluster.heartbeat_ticks = 1;
    cluster.election_ticks = static_cast<int>(std::clamp<TimeUs>(timeout_us_ / cluster.tick_us, 2, 1000));
    TimeUs trip_us = 2000;  // unless the logs show a slower network
    for (const Finding& finding : account_.diagnosis.findings) {
      if (finding.cause == "eager") trip_us = std::max(trip_us, finding.measured_us);
    }
    cluster.latency_min_us = cluster.latency_mean_us = trip_us / 4;
    // Members that join later exist from the start, but are not yet part of the cluster.
    for (MemberId member = 0; member < cluster.members; ++member) {
      const Membership::As as = membership_before(account_.chronicle, member, begin_us_).as;
      if (as == Membership::As::Learner) cluster.learners.push_back(node_of(member));
      if (as == Membership::As::Nothing) cluster.spares.push_back(node_of(member));
    }
  }

  bool has(Harm kind, MemberId member) const {
    return any_of(faults_,
                  [&](const Fault& fault) { return fault.kind == kind && fault.members[0] == member; });
  }

  void add(const Outage& outage) {
    if (outage.came_back && outage.until_us <= begin_us_) return;
    // In the order of Outage::Kind.
    static constexpr Harm kFaults[] = {Harm::Crash, Harm::Pause, Harm::Cut, Harm::Link, Harm::Cut};
    Fault fault{kFaults[static_cast<std::size_t>(outage.kind)], outage.members,
                std::max<TimeUs>(0, clock_(outage.from_us))};
    fault.until_us = std::max(clock_(outage.until_us), fault.from_us + 1000);
    fault.ends = outage.came_back;
    faults_.push_back(std::move(fault));
  }

  void add(const Change& change) {
    const TimeUs at_us = clock_(change.time_us);
    if (change.time_us < begin_us_ || at_us > kMaxPlayedUs) return;
    using Its = sim::Change::Kind;
    static constexpr Its kKinds[] = {Its::Add, Its::AddLearner, Its::Promote, Its::AddLearner, Its::Remove};
    add_action(schedule_.scenario, at_us, Act::Reconfigure).changes = {
        {kKinds[static_cast<std::size_t>(change.kind)], node_of(change.member)}};
    if (change.kind == Change::Kind::Removed)
      faults_.push_back({Harm::Removal, {change.member}, at_us, at_us, false});
  }

  // A member that has lost its data never joins again, so its attempts to start are left out.
  void add_wipe(const Event& event) {
    const MemberId member = event.self;
    const auto is_crash = [&](const Fault& fault) {
      return fault.kind == Harm::Crash && fault.members[0] == member;
    };
    const Fault* last = last_of(faults_, is_crash);
    if (has(Harm::Wipe, member) || last == nullptr || last->ends) return;
    const TimeUs found_us = clock_(event.time_us);
    const auto is_failing = [&](const Fault& fault) {
      return is_crash(fault) && (!fault.ends || fault.until_us + timeout_us_ >= found_us);
    };
    const TimeUs down_us = first_of(faults_, is_failing)->from_us;
    std::erase_if(faults_, is_failing);
    for (const Harm kind : {Harm::Crash, Harm::Wipe})
      faults_.push_back({kind, {member}, down_us, down_us, false});
  }

  // Stages the finding that explains why the newest lead fell at `fell_us`, if there is one.
  void add_cause(const LeaderTerm& leader_term, TimeUs fell_us) {
    if (leader_term.ending == Ending::HandedOver ||
        (leader_term.ending == Ending::GoesOn && fell_us == leader_term.until_us))
      return;
    for (const Finding& finding : account_.diagnosis.findings) {
      if (!finding.moved_leader || finding.members.empty() ||
          finding.from_us > leader_term.until_us + timeout_us_ || finding.until_us + kBecauseUs < fell_us)
        continue;
      for (const Staging& staging : kStagings) {
        const bool is_leader = finding.members[0] == leader_term.member;
        const bool fits =
            staging.kind == Harm::Link ? finding.members.size() > 1 : is_leader == staging.hits_leader;
        const bool crashed = leader_term.ending == Ending::Died || leader_term.ending == Ending::Stopped;
        if (finding.cause != staging.cause || !fits || (crashed && staging.kind != Harm::Crash)) continue;
        return stage(staging, finding, clock_(fell_us));
      }
    }
  }

  // Logs show only part of a fault, and timeouts are random. So the fault is extended until it outlasts any timeout.
  void stage(const Staging& staging, const Finding& finding, TimeUs fell_us) {
    Lead& lead = schedule_.leads.back();
    const auto is_it = [&](const Fault& fault) {
      return fault.kind == staging.kind && fault.from_us <= lead.until_us + timeout_us_ &&
             (!fault.ends ||
              fault.until_us + (staging.hits_leader ? 0 : kBecauseUs) >= fell_us - timeout_us_) &&
             contains(fault.members, finding.members[0]);
    };
    auto fault = std::ranges::find_if(faults_, is_it);
    if (fault == faults_.end()) {
      fault = faults_.insert(fault, {staging.kind, finding.members, fell_us, lead.until_us, true,
                                     std::min(finding.measured_us, sim::kMaxSyncUs)});
      fault->members.resize(staging.kind == Harm::Link ? 2 : 1);
    }
    const TimeUs long_us = 2 * (timeout_us_ + schedule_.scenario.cluster.tick_us);
    const TimeUs latest_us = staging.hits_leader ? fell_us - timeout_us_ : fault->until_us - long_us;
    if (staging.kind != Harm::Crash) {
      fault->from_us = std::min(fault->from_us, std::max(latest_us, lead.from_us + 2 * kMomentUs));
      fault->until_us = std::max(fault->until_us, fault->from_us + long_us);
    }
    lead.cause =
        expectation(staging.shown_by, lead.member, fault->from_us, std::max(fault->until_us, fell_us));
  }

  // A removal is played with the other changes.
  void play(const Fault& fault) {
    const bool ends = fault.ends && fault.until_us <= kMaxPlayedUs;
    const auto act = [&](TimeUs at_us, Act kind) -> sim::Command& {
      return add_action(schedule_.scenario, at_us, kind, fault.members[0]);
    };
    if (fault.kind == Harm::Cut || fault.kind == Harm::Link) cut(fault, ends);
    if (fault.kind == Harm::Crash) act(fault.from_us, Act::Crash).unsynced = member::Unsynced::Kept;
    if (fault.kind == Harm::Crash && ends) act(fault.until_us, Act::Restart);
    if (fault.kind == Harm::Pause) act(fault.from_us, Act::Pause);
    if (fault.kind == Harm::Pause && ends) act(fault.until_us, Act::Resume);
    if (fault.kind == Harm::Wipe) act(fault.from_us, Act::Wipe);
    if (fault.kind != Harm::SlowDisk) return;
    act(fault.from_us, Act::SetDisk).disk.sync_min_us = fault.sync_us;
    act(std::min(fault.until_us, fault.from_us + 2 * timeout_us_), Act::SetDisk);
    schedule_.scenario.cluster.blocking_storage = true;
  }

  // Uses one partition if no other links are cut at the same time, and otherwise cuts each link.
  void cut(const Fault& fault, bool ends) {
    lab::Scenario& scenario = schedule_.scenario;
    const bool is_link = fault.kind == Harm::Link;
    const bool alone = !any_of(faults_, [&](const Fault& other) {
      return &other != &fault && (other.kind == Harm::Cut || other.kind == Harm::Link) &&
             (!ends || other.from_us <= fault.until_us) && (!other.ends || other.until_us >= fault.from_us);
    });
    if (alone && !is_link) {
      add_action(scenario, fault.from_us, Act::Partition).groups = {mapped(fault.members, node_of),
                                                                    {sim::kTheOthers}};
      if (ends) add_action(scenario, fault.until_us, Act::HealAll);
      return;
    }
    for (MemberId from = 0; from < scenario.cluster.members; ++from) {
      for (MemberId to = 0; to < scenario.cluster.members; ++to) {
        const bool one = contains(fault.members, from);
        const bool other = contains(fault.members, to);
        if (from == to || (is_link ? !one || !other : one == other)) continue;
        add_action(scenario, fault.from_us, Act::Cut, from).peer = node_of(to);
        if (ends) add_action(scenario, fault.until_us, Act::Heal, from).peer = node_of(to);
      }
    }
  }

  // Lists the faults, with the members' real names or with the laboratory's.
  std::string faults_in_words(bool real) const {
    std::string all;
    for (std::size_t i = 0; i < faults_.size() && i < kMaxFaultsTold; ++i) {
      const Fault& fault = faults_[i];
      const auto hit = mapped(fault.members, [&](MemberId one) {
        return real ? name(history_, one) : sim::name(node_of(one));
      });
      all += (i == 0 ? "" : "; ") + base::listed(hit) +
             kFaultWords[static_cast<std::size_t>(fault.kind)][hit.size() > 1 ? 1 : 0];
      if (fault.kind == Harm::SlowDisk) {
        all += duration(fault.sync_us) + " to sync its disk";
      } else if (fault.ends) {
        all += " for " + duration(fault.until_us - fault.from_us);
      }
    }
    if (faults_.size() > kMaxFaultsTold)
      all += base::text("; and ", faults_.size() - kMaxFaultsTold, " more");
    return all;
  }

  void finish() {
    lab::Scenario& scenario = schedule_.scenario;
    std::erase_if(faults_, [](const Fault& fault) { return fault.from_us > kMaxPlayedUs; });
    std::ranges::stable_sort(faults_, {}, &Fault::from_us);
    for (const Fault& fault : faults_) play(fault);
    TimeUs last_us =
        std::max(std::min(clock_(history_.end_us()), kMaxPlayedUs), schedule_.leads.back().from_us);
    for (const lab::Action& action : scenario.actions) last_us = std::max(last_us, action.at_us);
    scenario.duration_us = (last_us + 4 * timeout_us_ + kSecondUs) / 1000 * 1000;
    if (scenario.cluster.blocking_storage) {  // a leader without writes never waits for its disk
      sim::Command& writes = add_action(scenario, kLeadInUs, Act::Load);
      writes.key = "k";
      writes.load.every_us = kLoadEveryUs;
      writes.load.keys = 3;
      writes.load.count = static_cast<std::uint32_t>(last_us / kLoadEveryUs + 1);
    }
    schedule_.faults = faults_in_words(true);
    scenario.name = "incident";
    scenario.title = "An incident, reproduced";
    scenario.description = base::text(
        "Made from the logs of a real cluster, with its ", account_.chronicle.size.is_exact ? "size, " : "",
        "settings and faults. Long silences are shortened, and timers are set so that the same members win the "
        "elections.",
        account_.chronicle.size.is_exact ? "" : " The logs do not give the cluster's size.");
    if (!faults_.empty()) scenario.description += " Faults: " + faults_in_words(false) + '.';
  }

  const Account& account_;
  const History& history_;
  TimeUs timeout_us_;
  Clock clock_;
  TimeUs begin_us_ = 0;
  std::vector<Fault> faults_;
  FaultSchedule schedule_;
};

}  // namespace

base::Result<FaultSchedule> make_fault_schedule(const Account& account) {
  return ScheduleBuilder(account).make();
}

sim::Command& add_action(lab::Scenario& scenario, TimeUs at_us, Act kind, MemberId member) {
  lab::Action& action = scenario.actions.emplace_back();
  action.at_us = std::max<TimeUs>(0, at_us);
  action.command.kind = kind;
  if (member != kNobody) action.command.node = node_of(member);
  return action.command;
}

lab::Expectation expectation(std::string_view predicate, MemberId member, TimeUs from_us, TimeUs until_us) {
  std::string text;
  for (const char c : predicate) text += c == '@' ? sim::name(node_of(member)) : std::string(1, c);
  auto parsed = lab::Predicate::parse(text);
  CHECK(parsed.ok(), text);
  using Form = lab::Expectation::Kind;
  return {from_us == until_us ? Form::At : Form::Eventually, std::move(*parsed), from_us, until_us};
}

std::vector<const LeaderTerm*> leader_terms_that_count(const Account& account) {
  std::vector<const LeaderTerm*> leader_terms;
  for (const LeaderTerm& leader_term : account.chronicle.leader_terms) {
    const bool moment =
        leader_term.ending != Ending::GoesOn && leader_term.until_us - leader_term.from_us < kMomentUs;
    if (!moment) leader_terms.push_back(&leader_term);
  }
  return leader_terms;
}

}  // namespace raftarium::logs
