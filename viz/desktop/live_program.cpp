// A foreign program that runs while it is watched.

#include <algorithm>
#include <utility>

#include "check/run/fit.h"
#include "check/run/recording_file.h"
#include "check/run/run.h"
#include "classroom/catalog/content_runs.h"
#include "viz/desktop/processes.h"

namespace raftarium::viz {
namespace {

// Whether both have the same lines before this time, apart from standard error.
bool agree_before(const check::Recording& a, const check::Recording& b, std::int64_t time_us) {
  const auto judged = [&](const check::Recording& recording) {
    std::vector<const check::Line*> lines;
    for (const check::Line& line : recording.lines) {
      if (line.time_us < time_us && line.kind != check::Line::Kind::Said) lines.push_back(&line);
    }
    return lines;
  };
  const std::vector<const check::Line*> ours = judged(a);
  const std::vector<const check::Line*> theirs = judged(b);
  return std::ranges::equal(
      ours, theirs, [](const check::Line* one, const check::Line* other) { return *one == *other; });
}

class LiveProgram : public RunSource {
 public:
  LiveProgram(const std::vector<std::string>& words, lab::Scenario scenario)
      : setup_{{.words = words, .run_seconds = 0}},
        scenario_(std::move(scenario)),
        run_(std::make_unique<check::Run>(setup_, scenario_)),
        began_us_(check::real_now_us()) {}

  const std::string& error() const { return run_->error(); }
  const check::Recording& recording() const override { return run_->recording(); }
  bool takes_acts() const override { return true; }
  bool is_live() const override { return !run_->is_over() && run_->now_us() < check::kMaxRunUs; }

  void advance(std::int64_t time_us) override {
    constexpr std::int64_t kJudgedEveryUs = 100'000;
    const std::int64_t before_us = run_->now_us();
    time_us =
        std::min(recording().real_time ? check::real_now_us() - began_us_ : time_us, check::kMaxRunUs);
    if (time_us <= before_us || !is_live()) return;
    run_->run_before(time_us);
    if (before_us / kJudgedEveryUs != run_->now_us() / kJudgedEveryUs) run_->judge();
  }

  base::Status act(const sim::Command& command, std::int64_t time_us) override {
    constexpr std::int64_t kPresentUs = 500'000;  // the screen is a picture behind a run in real time
    if (recording().real_time) {
      if (time_us + kPresentUs >= run_->now_us()) return run_->act(command);
      return base::Error{
          "A program that runs in real time cannot be rewound. Play to the end to act on it."};
    }
    if (auto fit = check::check_fit(command, false); !fit) return fit;
    // Several acts of one gesture take place at the same time.
    const bool is_at_end = time_us >= run_->now_us();
    const std::int64_t at_us = is_at_end ? run_->now_us() : time_us + 1;
    std::vector<lab::Action> acts = acts_;
    std::erase_if(acts, [&](const lab::Action& act) { return act.at_us > time_us; });
    std::unique_ptr<check::Run> anew;
    if (!is_at_end) {
      auto replayed = replay(acts, at_us);
      if (!replayed) return replayed.error();
      anew = std::move(*replayed);
    }
    if (auto done = (anew ? anew : run_)->act(command); !done) return done;
    if (anew) run_ = std::move(anew);
    acts.push_back({command, at_us, std::nullopt, std::nullopt});
    acts_ = std::move(acts);
    return {};
  }

  base::Status undo() override {
    if (acts_.empty()) return base::Error{"There is nothing to undo."};
    const std::int64_t at_us = acts_.back().at_us;
    std::vector<lab::Action> acts = acts_;
    std::erase_if(acts, [&](const lab::Action& act) { return act.at_us == at_us; });
    auto replayed = replay(acts, at_us);
    if (!replayed) return replayed.error();
    run_ = std::move(*replayed);
    acts_ = std::move(acts);
    return {};
  }

 private:
  // The user's acts come before the scenario's actions of the same time, as they did at first.
  base::Result<std::unique_ptr<check::Run>> replay(const std::vector<lab::Action>& acts,
                                                   std::int64_t time_us) const {
    lab::Scenario scenario = scenario_;
    scenario.actions.insert(scenario.actions.begin(), acts.begin(), acts.end());
    auto run = std::make_unique<check::Run>(setup_, scenario);
    run->run_before(time_us);
    if (!run->error().empty()) return base::Error{run->error()};
    if (agree_before(run->recording(), recording(), time_us)) return run;
    return base::Error{
        "The program is not deterministic. `raftarium check --seed 1` says where it differs."};
  }

  check::Setup setup_;
  lab::Scenario scenario_;
  std::unique_ptr<check::Run> run_;
  std::int64_t began_us_;          // by the real clock
  std::vector<lab::Action> acts_;  // of the user, in virtual time
};

base::Result<lab::Scenario> scenario_to_watch(const std::string& file) {
  if (file.empty()) {
    lab::Scenario scenario;
    scenario.title = "Live";
    scenario.cluster.ordered_links = true;
    return scenario;
  }
  if (check::is_recording_file(file)) {
    const auto recording = check::read_recording_file(file);
    if (!recording) return recording.error();
    return recording->scenario;
  }
  return classroom::open_scenario(file);
}

}  // namespace

std::string processes_note() { return {}; }

base::Result<std::unique_ptr<RunSource>> start_live_program(const std::vector<std::string>& words,
                                                            const std::string& file) {
  if (words.empty())
    return base::Error{"--check: expected a program after --, as in: --check -- python3 raft.py"};
  auto scenario = scenario_to_watch(file);
  if (!scenario) return scenario.error();
  auto live = std::make_unique<LiveProgram>(words, std::move(*scenario));
  if (!live->error().empty()) return base::Error{live->error()};
  return std::unique_ptr<RunSource>(std::move(live));
}

}  // namespace raftarium::viz
