#include "lab/timeline/play.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <optional>
#include <utility>

#include "base/encoding.h"
#include "lab/telling/action_words.h"
#include "lab/timeline/run.h"
#include "sim/client_histories.h"

namespace raftarium::lab {

namespace {

// Most items that a message lists.
constexpr std::size_t kMostTold = 5;

std::string and_more(std::size_t all, std::size_t told) {
  return all > told ? "; and " + std::to_string(all - told) + " more" : "";
}

// Checks one expectation at every moment.
class Watch {
 public:
  explicit Watch(const Expectation& expectation) : expectation_(expectation) {}

  // Call this after all events of a moment, and again just before the next one.
  void look(const sim::World& world) {
    const sim::TimeUs now = world.now_us();
    if (decided_ || now < expectation_.from_us || now > expectation_.until_us) return;
    const bool holds = expectation_.predicate.holds(world);
    switch (expectation_.kind) {
      case Expectation::Kind::Eventually:
        if (holds) decide(true, "since " + base::seconds(now));
        break;
      case Expectation::Kind::Always:
        if (!holds) decide(false, "not at " + base::seconds(now));
        break;
      case Expectation::Kind::Never:
        if (holds) decide(false, "but it does at " + base::seconds(now));
        break;
      case Expectation::Kind::At:
        last_ = holds;
        break;
    }
  }

  Verdict verdict() const {
    if (decided_) return {describe(expectation_), met_, why_};
    switch (expectation_.kind) {
      case Expectation::Kind::Eventually:
        return {describe(expectation_), false, "it never does"};
      case Expectation::Kind::At:
        return {describe(expectation_), last_, last_ ? "it does" : "it does not"};
      default:
        return {describe(expectation_), true, "throughout"};
    }
  }

 private:
  void decide(bool met, std::string why) {
    decided_ = true;
    met_ = met;
    why_ = std::move(why);
  }
  const Expectation& expectation_;
  bool decided_ = false;
  bool met_ = false;
  bool last_ = false;
  std::string why_;
};

// Checks whether a recorded session happens in the same way again.
class RecordingComparison {
 public:
  explicit RecordingComparison(const std::optional<Recording>& recording) : recording_(recording) {}

  void look(const sim::World& world) {
    if (!recording_ || !difference_.empty()) return;
    for (const std::string& here : trail_of(world)) {
      if (at_ >= recording_->trail.size()) return;
      const std::string& there = recording_->trail[at_++];
      if (here == there) continue;
      return note(world, there, here);
    }
  }

  // Whether the trail continues and has matched so far.
  bool follows() const { return recording_ && difference_.empty() && at_ < recording_->trail.size(); }
  const std::string& difference() const { return difference_; }

  std::optional<Verdict> verdict(const sim::World& world) const {
    if (!recording_) return std::nullopt;
    const std::string what = "the recorded digest " + base::hex(recording_->digest);
    const bool as_many = world.moments() == recording_->events.value_or(world.moments());
    if (world.digest() == recording_->digest && as_many) return Verdict{what, true, "it is the same"};
    if (!difference_.empty()) return Verdict{what, false, difference_};
    std::string why = "here it is " + base::hex(world.digest()) + " after " +
                      std::to_string(world.moments()) + " events, recorded after " +
                      (recording_->events ? std::to_string(*recording_->events) : "some number of them");
    if (recording_->trail.empty())
      return Verdict{what, false, why + "; the recording has no trail to say where"};
    return Verdict{what, false, why + "; the trail agrees for its " + std::to_string(at_) + " events"};
  }

 private:
  void note(const sim::World& world, const std::string& there, const std::string& here) {
    difference_ = "it diverges at event " + std::to_string(world.moments()) + ": recorded \"" + there +
                  "\", here \"" + here + "\"";
  }

  const std::optional<Recording>& recording_;
  std::size_t at_ = 0;
  std::string difference_;
};

// Watches for members that stop because of their disks, and for snapshots that cannot be stored. These are expected if
// the scenario breaks disks. Otherwise they are errors, because data was not stored.
class DiskWatch {
 public:
  DiskWatch(const Scenario& scenario, bool on_real_disks) {
    const auto breaks = [](const Action& action) { return breaks_disks(action.command); };
    asked_for_ = !on_real_disks && std::any_of(scenario.actions.begin(), scenario.actions.end(), breaks);
  }

  void look(const sim::World& world) {
    if (asked_for_) return;
    for (const sim::Event& event : world.events()) {
      const bool stopped = event.kind == sim::Event::Kind::StorageFailed;
      if (!stopped && event.kind != sim::Event::Kind::SnapshotRefused) continue;
      if (++times_ > kMostTold) continue;
      why_ += (times_ > 1 ? "; " : "") + world.name(event.node) +
              (stopped ? " stopped" : " made no snapshot") + " at " + base::seconds(event.time_us) + ": " +
              event.text;
    }
  }

  std::optional<Verdict> verdict() const {
    if (times_ == 0) return std::nullopt;
    return Verdict{"every disk accepts its server's writes", false, why_ + and_more(times_, kMostTold)};
  }

 private:
  static bool breaks_disks(const sim::Command& command) {
    using Kind = sim::Command::Kind;
    const sim::DiskSettings& disk = command.disk;
    const bool by_chance =
        std::any_of(sim::kDiskChances.begin(), sim::kDiskChances.end(),
                    [&](const sim::DiskChance& chance) { return disk.*chance.per_million > 0; });
    return command.kind == Kind::FailDisk || command.kind == Kind::Damage ||
           (command.kind == Kind::SetDisk && (by_chance || disk.full || disk.syncs_lie));
  }

  bool asked_for_ = false;
  std::size_t times_ = 0;
  std::string why_;
};

std::optional<Verdict> verdict_on(const std::vector<ActionOutcome>& undone, std::size_t actions) {
  if (undone.empty()) return std::nullopt;
  std::string why = std::to_string(undone.size()) + (undone.size() == 1 ? " does not: " : " do not: ");
  for (std::size_t i = 0; i < undone.size() && i < kMostTold; ++i) {
    why += (i == 0 ? "" : "; ") + ("action " + std::to_string(undone[i].action)) + " (" + undone[i].what +
           "): " + undone[i].why;
  }
  const std::string all =
      actions == 1 ? "the action takes" : "all " + std::to_string(actions) + " actions take";
  return Verdict{all + " place", false, why + and_more(undone.size(), kMostTold)};
}

std::vector<MomentOutcome> outcomes_of(const std::vector<NamedMoment>& moments, const Run& run) {
  std::vector<MomentOutcome> outcomes;
  for (std::size_t i = 0; i < moments.size(); ++i) {
    outcomes.push_back({heading_of(moments[i])});
    const std::uint32_t left = run.moments().left(i);
    outcomes.back().why = left > 0 ? moments[i].when->why_not(left)
                                   : "it is due after the end at " + base::seconds(run.instant().time_us);
  }
  for (const MomentPlace& place : run.moments().places()) {
    if (!place.has_come(run.instant())) continue;
    outcomes[place.number].came = {place.time_us, place.event};
    outcomes[place.number].why.clear();
  }
  return outcomes;
}

std::optional<Verdict> verdict_on(const std::vector<MomentOutcome>& moments) {
  std::string why;
  for (const MomentOutcome& moment : moments) {
    if (!moment.came) why += (why.empty() ? "" : "; ") + ('"' + moment.name + "\": " + moment.why);
  }
  if (why.empty()) return std::nullopt;
  return Verdict{"every named moment is reached", false, why};
}

// Tests the checkers, and explains a violation in the clients' terms.
void cross_check(const sim::World& world, bool violations_expected, Played& played) {
  const char* const what = "the clients' histories are linearizable";
  const auto verdict = sim::check_client_histories(world);
  if (verdict.kind == sim::LinearizabilityVerdict::Kind::Unknown)
    played.unjudged.push_back({what, verdict.why});
  if (verdict.kind != sim::LinearizabilityVerdict::Kind::Broken) return;
  // If the checkers saw nothing, "violations == 0" must not hide their gap.
  if (!violations_expected || world.violations().empty())
    played.verdicts.push_back({what, false, verdict.why});
}

Played play_to_the_end(Run run, const Scenario& scenario, const OnDisks* on_disks,
                       const std::function<void(const StoryLine&)>& tell) {
  const sim::World& world = run.world();
  const Journal journal = journal_of(scenario);
  const bool resumed = on_disks != nullptr && on_disks->resumed;
  std::vector<Watch> watches;
  for (const Expectation& e : scenario.expectations) {
    if (!resumed) watches.emplace_back(e);
  }
  RecordingComparison comparison(scenario.recording);
  DiskWatch disks(scenario, on_disks != nullptr);
  MomentTeller moments;
  const auto look = [&] {
    for (Watch& w : watches) w.look(world);
    if (on_disks != nullptr && on_disks->watch) on_disks->watch(world);
  };
  // Expectations may begin or end when nothing happens. The world is checked at these times too.
  std::vector<sim::TimeUs> borders{scenario.end_us()};
  for (const Expectation& e : scenario.expectations) {
    borders.push_back(e.from_us);
    borders.push_back(e.until_us);
  }
  std::sort(borders.begin(), borders.end());
  std::optional<Verdict> recorded;
  look();
  for (const sim::TimeUs border : borders) {
    while (run.has_due(border, journal)) {
      run.step(journal);
      if (world.events().empty()) continue;
      look();
      comparison.look(world);
      disks.look(world);
      if (tell) run.tell_step(moments, tell);
    }
    run.advance_to(border);
    look();
    if (border == scenario.end_us()) recorded = comparison.verdict(world);
  }
  if (tell) run.tell_end(moments, tell);
  Played played{
      world.digest(), world.moments(), world.now_us(), {}, world.violations(), {}, world.faults(), true};
  played.known_bugs = world.known_bugs();
  played.unlisted_violations = world.checkers().unlisted_violations();
  const bool violations_expected =
      std::any_of(scenario.expectations.begin(), scenario.expectations.end(),
                  [](const Expectation& e) { return e.predicate.speaks_of_violations(); });
  for (const Watch& w : watches) played.verdicts.push_back(w.verdict());
  played.refused = run.refused();
  for (const std::uint32_t number : world.displaced_actions()) {
    const Action& action = scenario.actions[number - 1];
    const sim::Names& names = world.config().names;
    played.displaced.push_back(
        {number, action_in_words(action.command, names), displacement_of(action, names)});
  }
  // Actions that did not take place while recording do not take place again. The digest covers them.
  if (!scenario.recording) played.undone = run.undone();
  if (const auto verdict = verdict_on(played.undone, scenario.actions.size()))
    played.verdicts.push_back(*verdict);
  played.moments = outcomes_of(scenario.moments, run);
  const bool is_as_written = !scenario.recording && !resumed;
  if (const auto verdict = verdict_on(played.moments); verdict && is_as_written)
    played.verdicts.push_back(*verdict);
  if (const auto verdict = disks.verdict()) played.verdicts.push_back(*verdict);
  if (resumed) {
    for (const Expectation& e : scenario.expectations) {
      played.unjudged.push_back(
          {describe(e), "it applies to a new cluster, and this one continues an earlier run"});
    }
    if (recorded)
      played.unjudged.push_back(
          {recorded->expectation, "this cluster continues from the end of another run"});
  } else {
    if (recorded) played.verdicts.push_back(*recorded);
    played.differs_from_recording = recorded && !recorded->met;
    played.violations = sim::all_violations(world);
    cross_check(world, violations_expected, played);
  }
  played.violations = sim::gravest_first(std::move(played.violations));
  for (const Verdict& verdict : played.verdicts) played.ok = played.ok && verdict.met;
  if (!played.violations.empty() && !violations_expected) played.ok = false;
  return played;
}

}  // namespace

Played play(const Scenario& scenario, const std::function<void(const StoryLine&)>& tell) {
  const Run start(std::make_shared<const Scenario>(scenario));
  Played played = play_to_the_end(start, scenario, nullptr, tell);
  std::vector<sim::Violation> first = played.violations;
  first.resize(std::min(first.size(), kMostExplained));
  played.causes = causes_of(first, start, journal_of(scenario));
  return played;
}

base::Result<Played> play(const Scenario& scenario, const OnDisks& on_disks,
                          const std::function<void(const StoryLine&)>& tell) {
  auto run = Run::on_disks(std::make_shared<const Scenario>(scenario), on_disks.disks);
  if (!run) return run.error();
  return play_to_the_end(std::move(*run), scenario, &on_disks, tell);
}

std::string how_it_diverges(const Scenario& scenario) {
  constexpr std::size_t kMostSteps = 1'000'000;
  Run run(std::make_shared<const Scenario>(scenario));
  const Journal journal = journal_of(scenario);
  RecordingComparison comparison(scenario.recording);
  for (std::size_t step = 0;
       step < kMostSteps && comparison.follows() && run.has_due(scenario.end_us(), journal); ++step) {
    run.step(journal);
    comparison.look(run.world());
  }
  return comparison.difference();
}

std::vector<std::string> trail_of(const sim::World& world) {
  std::vector<std::string> trail;
  for (const sim::Event& event : world.events()) {
    trail.push_back(std::to_string(event.time_us) + " " + sim::describe(event, world.config().names));
  }
  return trail;
}

}  // namespace raftarium::lab
