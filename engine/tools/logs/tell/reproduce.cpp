#include "logs/tell/reproduce.h"

#include <algorithm>
#include <memory>
#include <tuple>
#include <utility>

#include "base/text.h"
#include "lab/timeline/play.h"
#include "lab/timeline/run.h"
#include "logs/tell/fault_schedule.h"
#include "logs/why/wording.h"

namespace raftarium::logs {

namespace {

using Act = sim::Command::Kind;

constexpr std::uint64_t kSeeds = 24;
constexpr int kMaxTrials = 240;           // for all seeds together
constexpr int kTrialsForCauses = 40;      // further ones for the causes, after the leaders are right
constexpr int kAttempts = 4;              // to get one leader
constexpr std::size_t kMaxCleanings = 4;  // passes that remove actions without effect

// Returns the leaders of a scenario, except for very short leader terms. Stops when they differ from `wanted`.
std::vector<Lead> leads_of(const lab::Scenario& scenario, const std::vector<Lead>* wanted = nullptr) {
  lab::Run run(std::make_shared<const lab::Scenario>(scenario));
  std::vector<Lead> leads;
  const auto astray = [&] {
    for (std::size_t i = 0; wanted != nullptr && i < leads.size(); ++i) {
      if (run.world().now_us() - leads[i].from_us < kMomentUs) return false;  // it may yet be left out
      if (i >= wanted->size() || (*wanted)[i].member != leads[i].member) return true;
    }
    return false;
  };
  const lab::Journal journal;
  while (run.has_due(scenario.end_us(), journal) && !astray()) {
    run.step(journal);
    for (const sim::Event& event : run.world().events()) {
      const auto member = static_cast<std::uint32_t>(event.node.value()) - 1;
      const bool crashed = event.kind == sim::Event::Kind::Acted && event.command->kind == Act::Crash;
      const bool raft = event.kind == sim::Event::Kind::Raft;
      if (raft && event.raft.kind == raft::Event::Kind::BecameLeader)
        leads.push_back({member, event.time_us, scenario.end_us()});
      if (!crashed && (!raft || event.raft.kind != raft::Event::Kind::BecameFollower)) continue;
      const auto lead = std::ranges::find_if(leads, [&](const Lead& one) {
        return one.member == member && one.until_us == scenario.end_us();
      });
      if (lead == leads.end()) continue;
      lead->until_us = event.time_us;
      if (lead->until_us - lead->from_us < kMomentUs) leads.erase(lead);
    }
  }
  return leads;
}

MemberList course_in(const std::vector<Lead>& leads) { return mapped(leads, &Lead::member); }

// One run of the search. The scenario's expectations are the causes that it shows.
struct Trial {
  lab::Scenario scenario;
  std::vector<std::size_t> unexplained;  // positions of the leads whose fall is forced or has another cause
  std::vector<Lead> leads;
  std::size_t same = 0;  // how many of the wanted leaders come first, in order
  bool fell = false;     // another leader followed them
  bool whole = false;    // it has all wanted leaders and no others

  auto rank() const { return std::tuple(whole, scenario.expectations.size(), same); }
};

// Elections are random, but here the winners are known. One after the other, each next leader is made a candidate just
// before another member would be one. This does not change anything earlier.
class Search {
 public:
  explicit Search(const FaultSchedule& schedule) : schedule_(schedule) {}

  // Returns the trial that comes closest to the leaders, and then to the causes.
  Trial find() {
    const std::size_t causes =
        count_of(schedule_.leads, [](const Lead& lead) { return lead.cause.has_value(); });
    Trial best;
    for (std::uint64_t seed = 1; seed <= kSeeds && trials_left_ > 0; ++seed) {
      Trial trial = try_seed(seed);
      if (trial.whole) check_causes(trial);
      if (seed == 1 || trial.rank() > best.rank()) best = std::move(trial);
      if (best.whole && best.scenario.expectations.size() == causes) break;
      if (best.whole) trials_left_ = std::min(trials_left_, kTrialsForCauses);
    }
    return best;
  }

 private:
  void play(Trial& trial) {
    --trials_left_;
    trial.leads = leads_of(trial.scenario, &schedule_.leads);
    trial.same = 0;
    while (trial.same < std::min(trial.leads.size(), schedule_.leads.size()) &&
           trial.leads[trial.same].member == schedule_.leads[trial.same].member)
      ++trial.same;
    trial.fell =
        trial.leads.size() > trial.same && !(schedule_.open_end && trial.same == schedule_.leads.size());
    trial.whole = trial.same == schedule_.leads.size() && !trial.fell;
  }

  Trial try_seed(std::uint64_t seed) {
    Trial now;
    now.scenario = schedule_.scenario;
    now.scenario.cluster.seed = seed;
    add_action(now.scenario, schedule_.leads[0].from_us / 2, Act::Timeout, schedule_.leads[0].member);
    play(now);
    for (int attempt = 0; now.same < schedule_.leads.size() && attempt < kAttempts && trials_left_ > 0;
         ++attempt) {
      Trial next = now;
      if (!push(next, attempt)) break;
      play(next);
      if (std::pair(next.same, next.fell) <= std::pair(now.same, now.fell)) continue;
      now = std::move(next);
      attempt = -1;
    }
    return now;
  }

  // Adds an action to get the next leader. `attempt` selects the way. Returns false if there is none left.
  bool push(Trial& trial, int attempt) const {
    const Lead& wanted = schedule_.leads[trial.same];
    lab::Scenario& scenario = trial.scenario;
    const sim::WorldConfig& cluster = scenario.cluster;
    const bool hands_over = wanted.handed && attempt == 0;
    if (trial.fell && !hands_over) {  // another member has won
      const TimeUs trips_us = 4 * (cluster.latency_min_us + cluster.latency_mean_us);
      const TimeUs at_us = trial.leads[trial.same].from_us - trips_us - attempt * cluster.tick_us;
      add_action(scenario, at_us, Act::Timeout, wanted.member);
      return true;
    }
    if (trial.same == 0 || attempt > 1) return false;
    const Lead& before = schedule_.leads[trial.same - 1];
    const TimeUs earliest_us = trial.leads[trial.same - 1].from_us + kMomentUs;
    if (hands_over) {
      add_action(scenario, std::max(wanted.from_us, earliest_us), Act::Transfer, before.member).peer =
          node_of(wanted.member);
      return true;
    }
    // The faults in the logs have not deposed the previous leader.
    trial.unexplained.push_back(trial.same - 1);
    const TimeUs from_us = std::max(before.until_us, earliest_us);
    if (attempt == 0 && before.member != wanted.member) {
      add_action(scenario, std::max(from_us, wanted.from_us), Act::Timeout, wanted.member);
    } else {
      add_action(scenario, from_us, Act::Pause, before.member);
      add_action(scenario, from_us + 3 * cluster.tick_us * cluster.election_ticks, Act::Resume,
                 before.member);
    }
    return true;
  }

  // Keeps the causes that the trial shows as its expectations. A forced fall shows none.
  void check_causes(Trial& trial) const {
    std::vector<lab::Expectation>& shown = trial.scenario.expectations;
    std::vector<std::size_t> asked;
    for (std::size_t i = 0; i < schedule_.leads.size(); ++i) {
      const std::optional<lab::Expectation>& cause = schedule_.leads[i].cause;
      if (!cause || contains(trial.unexplained, i)) continue;
      shown.push_back(*cause);
      shown.back().until_us = std::min(cause->until_us, trial.scenario.end_us());
      asked.push_back(i);
    }
    if (asked.empty()) return;
    const std::vector<lab::Verdict> verdicts = lab::play(trial.scenario, nullptr).verdicts;
    for (std::size_t i = asked.size(); i-- > 0;) {
      if (verdicts[i].met) continue;
      shown.erase(shown.begin() + static_cast<std::ptrdiff_t>(i));
      trial.unexplained.push_back(asked[i]);
    }
  }

  const FaultSchedule& schedule_;
  int trials_left_ = kMaxTrials;
};

// Removes actions that do not take place, and adds expectations about the leaders. Returns the leaders.
MemberList finish(lab::Scenario& scenario) {
  std::ranges::stable_sort(scenario.actions, {}, &lab::Action::at_us);
  for (std::size_t i = 0; i < kMaxCleanings; ++i) {
    const std::vector<lab::ActionOutcome> undone = lab::play(scenario, nullptr).undone;
    if (undone.empty()) break;
    for (auto outcome = undone.rbegin(); outcome != undone.rend(); ++outcome)
      scenario.actions.erase(scenario.actions.begin() + static_cast<std::ptrdiff_t>(outcome->action) - 1);
  }
  const std::vector<Lead> leads = leads_of(scenario);
  for (const Lead& lead : leads) {
    const TimeUs at_us = (lead.from_us + lead.until_us) / 2;
    scenario.expectations.push_back(expectation("@.role == leader", lead.member, at_us, at_us));
  }
  if (scenario.expectations.size() > lab::kMaxExpectations)
    scenario.expectations.resize(lab::kMaxExpectations);
  return course_in(leads);
}

// Creates the twin with the same faults and the setting that the diagnosis suggests, if that saves a leader. It keeps
// the chosen candidates, unless there are fewer leaders without them.
void mend(const Account& account, Reproduction& made) {
  const auto causes = mapped(account.diagnosis.findings, &Finding::cause);
  const auto found = [&](const char* cause) { return contains(causes, cause); };
  lab::Scenario twin = made.scenario;
  if (!twin.cluster.pre_vote && (found("returner") || found("broken_link"))) {
    twin.cluster.pre_vote = true;
    made.remedy = "PreVote";
  } else if (found("eager") || found("slow_disk") || found("leader_stalled")) {
    twin.cluster.election_ticks = std::min(twin.cluster.election_ticks * 5, 1000);
    made.remedy = "an election timeout that is five times as long";
  } else {
    return;
  }
  twin.name = "incident_mended";
  twin.title = "The same incident, with the remedy";
  twin.description = "The same faults at the same times, with " + made.remedy + ".";
  twin.expectations.clear();
  lab::Scenario by_chance = twin;
  std::vector<lab::Action>& actions = by_chance.actions;
  const auto forced = [](const lab::Action& action) { return action.command.kind == Act::Timeout; };
  const auto first = std::ranges::find_if(actions, forced);
  if (first != actions.end())
    actions.erase(std::remove_if(first + 1, actions.end(), forced), actions.end());
  for (lab::Scenario* scenario : {&twin, &by_chance}) {
    MemberList course = finish(*scenario);
    if (course.size() >= (made.mended ? made.mended_course : made.course).size()) continue;
    made.mended = std::move(*scenario);
    made.mended_course = std::move(course);
  }
}

}  // namespace

MemberList course_of(const Account& account) {
  return mapped(leader_terms_that_count(account), &LeaderTerm::member);
}

MemberList course_of(const lab::Scenario& scenario) { return course_in(leads_of(scenario)); }

base::Result<Reproduction> reproduce(const Account& account) {
  const auto schedule = make_fault_schedule(account);
  if (!schedule) return schedule.error();
  if (const base::Status status = sim::check(schedule->scenario.cluster); !status) return status.error();
  Trial best = Search(*schedule).find();
  Reproduction made;
  made.scenario = std::move(best.scenario);
  made.course = finish(made.scenario);
  made.wanted = course_in(schedule->leads);
  made.open_end = schedule->open_end;
  made.same_course = made.course.size() >= made.wanted.size() &&
                     std::equal(made.wanted.begin(), made.wanted.end(), made.course.begin()) &&
                     (made.open_end || made.course.size() == made.wanted.size());
  if (best.whole && made.open_end && best.leads.back().until_us == made.scenario.end_us() &&
      best.leads.size() == made.wanted.size() && !schedule->leads.back().cause)
    best.unexplained.push_back(made.wanted.size() - 1);
  made.faults = schedule->faults;
  for (const std::size_t lead : best.unexplained) {
    if (!contains(made.unexplained, made.wanted[lead])) made.unexplained.push_back(made.wanted[lead]);
  }
  mend(account, made);
  return made;
}

std::vector<std::string> in_words(const Account& account, const Reproduction& made) {
  const auto who = [&](MemberId member) {
    return member < account.history.members().size() ? name(account.history, member)
                                                     : "a member without a log";
  };
  const auto course = [&](const MemberList& members, bool falls = false) -> std::string {
    constexpr std::size_t kMaxNamed = 12;
    if (members.empty()) return "there is no leader";
    std::string all = who(members[0]) + (members.size() == 1 && !falls ? " leads all the time" : " leads");
    for (std::size_t i = 1; i < members.size() && i < kMaxNamed; ++i)
      all += ", then " + who(members[i]) + (members[i] == members[i - 1] ? " again" : "");
    if (members.size() > kMaxNamed) all += base::text(", then ", members.size() - kMaxNamed, " more");
    return all;
  };
  const bool whole = made.wanted.size() == course_of(account).size();
  const std::string logs = whole ? "in the logs" : "in that part of the logs";
  std::vector<std::string> lines;
  const bool as_logs = made.same_course && !made.open_end;
  lines.push_back("In the laboratory " + course(made.course) +
                  (as_logs ? ", as " + logs : "; " + logs + ' ' + course(made.wanted, made.open_end)) +
                  (made.open_end ? " and loses leadership, and they show no successor." : "."));
  if (made.faults.empty() && made.unexplained.empty() && account.diagnosis.trouble)
    lines.emplace_back("The scenario does not show the trouble in these logs: it has no faults.");
  if (!made.faults.empty()) lines.push_back("Faults, with long silences shortened: " + made.faults + '.');
  if (!made.unexplained.empty()) {
    lines.push_back("The scenario does not show the real cause of the loss of leadership by " +
                    names(account.history, made.unexplained) + '.');
  }
  if (made.mended) lines.push_back("With " + made.remedy + ", " + course(made.mended_course) + ".");
  const auto is_guessed = [&](const Outage& outage) {
    return outage.kind == Outage::Kind::Unknown || is_only_witness(account.history, outage);
  };
  if (!made.faults.empty() && any_of(account.chronicle.outages, is_guessed))
    lines.emplace_back(
        "The logs do not show which side failed, or how. The scenario assumes a broken network.");
  if (!account.chronicle.size.is_exact) {
    lines.push_back(base::text("The logs do not give the cluster's size. The scenario assumes ",
                               made.scenario.cluster.members,
                               "; with another size, it may play differently."));
  }
  std::string servers;
  for (std::uint32_t i = 0; i < made.scenario.cluster.members; ++i)
    servers += (i == 0 ? "" : ", ") + sim::name(node_of(i)) + " is " + who(i);
  lines.push_back(servers + '.');
  return lines;
}

}  // namespace raftarium::logs
