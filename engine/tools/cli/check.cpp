// `raftarium check`: plays scenarios and random runs with a foreign program, and prints the verdict.

#include <algorithm>
#include <filesystem>
#include <memory>
#include <ostream>
#include <utility>

#include "base/encoding.h"
#include "base/escape.h"
#include "base/strings.h"
#include "base/text.h"
#include "check/course/lab_solution.h"
#include "check/record/exports.h"
#include "check/record/verdict.h"
#include "check/run/recording_file.h"
#include "check/search/search.h"
#include "check/search/stages.h"
#include "cli/check_scope.h"
#include "cli/hunting.h"
#include "cli/programs.h"
#include "cli/stopwatch.h"
#include "json/json_writer.h"
#include "logs/why/wording.h"
#include "output/backups.h"
#include "output/files.h"

namespace raftarium::cli {

namespace {

constexpr std::uint64_t kUsualRandomRuns = 20;

class Checking {
 public:
  Checking(const CheckRequest& request, std::ostream& out, std::ostream& err)
      : request_(request), out_(out), err_(err), setup_{request.program, false, Interruption::has_come} {}

  int run() {
    if (const base::Status status = prepare(); !status) return refuse(status.error().message);
    if (const base::Status status = request_.has_lab() ? build_lab() : base::Status(); !status)
      return Interruption::has_come() ? 3 : refuse(status.error().message);
    if (!request_.file.empty()) return play_file();
    check::Played greeted = check::greet(setup_);
    if (!greeted.error.empty() || greeted.recording.finding) return conclude(greeted);
    plan_.real_time = greeted.recording.real_time;
    if (stage_ && plan_.real_time)
      return refuse("--stage needs a program in virtual time, which says \"tick\": true in its init_ok");
    // Maelstrom does not restart nodes unless asked to, so most of its programs save nothing.
    if (plan_.profile.name == nullptr)
      plan_.profile = *check::profile_named(plan_.real_time ? "network" : "storm");
    scope_ = scope_of(request_, stage_, plan_);
    skipped_.append_range(scope_.skipped);
    return conclude(play_scope());
  }

 private:
  int refuse(const std::string& why) {
    err_ << why << '\n';
    return 2;
  }
  void say(const std::string& text) {
    if (!request_.options.json) out_ << text << std::flush;
  }

  base::Status build_lab() {
    const auto& [course, folder] = request_.lab;
    if (course != "6.5840" && course != "6.824")
      return base::Error{"--lab: expected 6.5840, got \"" + base::printable(course) + "\""};
    if (!request_.program.words.empty())
      return base::Error{"--lab: expected no program after --, because the solution is the program"};
    const auto announce = [&](const std::string& sentence) { say(sentence + "\n"); };
    auto built =
        check::build_lab_solution(folder, request_.program, {!stage_, announce, Interruption::has_come});
    if (!built) return built.error();
    warning_ = built->warning;
    if (!warning_.empty()) err_ << "warning: " << warning_ << ".\n";
    if (!built->replaced.empty()) {
      skipped_.push_back(
          {"files", built->replaced,
           "your " + base::listed(built->replaced) + ": Raftarium uses its own, so edits have no effect"});
    }
    solution_folder_ = std::move(built->folder);
    setup_.program = std::move(built->program);
    setup_.program.title = base::text("--lab ", course, " ", base::shell_path(folder));
    if (plan_.profile.name == nullptr) plan_.profile = *check::profile_named(check::kLabProfile);
    // Another profile or a scenario file asks for its faults.
    setup_.program.has_lab_faults_only =
        stage_ || (request_.file.empty() && plan_.profile.name == std::string_view(check::kLabProfile));
    if (built->note.empty()) return {};
    if (stage_) return base::Error{"--stage needs virtual time, but " + built->note};
    err_ << "note: " << built->note
         << ".\nThe solution is judged in real time, so runs are slow and not shrunk.\n";
    return {};
  }

  base::Status prepare() {
    plan_.servers = request_.servers;
    plan_.election_ms = request_.election_ms;
    if (request_.seed) seeds_.emplace(*request_.seed, *request_.seed);
    if (!request_.seeds.empty()) {
      const auto seeds = read_seed_range(request_.seeds);
      if (!seeds) return seeds.error();
      seeds_ = *seeds;
    }
    if (!request_.profile.empty()) {
      const auto profile = check::profile_named(request_.profile);
      if (!profile) return profile.error();
      plan_.profile = *profile;
    }
    if (!request_.stage.empty()) {
      const auto stage = check::stage_named(request_.stage);
      if (!stage) return stage.error();
      stage_ = *stage;
      plan_.profile = stage->profile;
      setup_ = check::setup_for(setup_, *stage);
    }
    if (!request_.record.empty() && !request_.file.empty() && is_same_file(request_.file, request_.record))
      return base::Error{"--record: " + base::printable(request_.record) +
                         " is the input and would be overwritten"};
    if (request_.program.words.empty() && !request_.has_lab() && !check::is_recording_file(request_.file))
      return base::Error{"check: expected a program after --, as in: raftarium check -- python3 raft.py"};
    return {};
  }

  int play_file() {
    lab::Scenario scenario;
    if (check::is_recording_file(request_.file)) {
      auto recording = check::read_recording_file(request_.file);
      if (!recording) return refuse(recording.error().message);
      if (setup_.program.words.empty()) return conclude({std::move(*recording)});
      scenario = recording->replayable();
    } else {
      auto opened = open_scenario(request_.file, err_);
      if (!opened) return refuse(opened.error().message);
      scenario = std::move(*opened);
    }
    scenario.name = request_.file;
    name_ = std::filesystem::path(request_.file).stem().string();
    if (request_.election_ms != 0) scenario = check::stretched(std::move(scenario), request_.election_ms);
    if (!scenario.expectations.empty())
      remarks_.emplace_back("\"expect\" is about Raftarium's engine, so it is not judged");
    const std::uint64_t first = seeds_ ? seeds_->first : scenario.cluster.seed;
    say(base::printable(scenario.title) + "\n");
    return conclude(search(seeds_ ? seeds_->second - first + 1 : 1, [&](std::uint64_t number) {
      lab::Scenario seeded = scenario;
      seeded.cluster.seed = first + number;
      for (sim::WorldConfig& own : seeded.cluster.own) own.seed = seeded.cluster.seed;
      return check::play(setup_, seeded);
    }));
  }

  // Returns the first run that fails, or else the run to show.
  check::Played play_scope() {
    for (const check::Stage& stage : scope_.directed) {
      if (auto failed = play_directed(stage)) return std::move(*failed);
    }
    if (!partly_played_.empty()) {
      skipped_.push_back(
          {"actions", partly_played_,
           "some actions of " + base::listed(partly_played_) + ": their conditions were never met"});
    }
    if (scope_.random.empty()) return play_random_runs();
    check::Played played;
    for (const check::Stage& stage : scope_.random) {
      stage_ = stage;
      plan_.profile = stage.profile;
      setup_ = check::setup_for(setup_, stage);
      played = play_random_runs();
      if (!played.error.empty() || played.recording.finding) break;
    }
    return played;
  }

  // Returns the first run that fails.
  std::optional<check::Played> play_directed(const check::Stage& stage) {
    check::Setup setup = scope_.has_stage_rules ? check::setup_for(setup_, stage) : setup_;
    if (request_.has_lab()) setup.program = check::solution_for_stages(setup.program);
    const std::vector<lab::Scenario> scenarios = check::scenarios_of(stage);
    std::vector<check::Played> all =
        check::play_scenarios(setup, stage, request_.election_ms, jobs_of(request_.options));
    std::vector<std::size_t> failed;
    for (std::size_t i = 0; i < all.size(); ++i) {
      if (!all[i].error.empty()) return std::move(all[i]);
      if (const auto& finding = all[i].recording.finding) {
        say(base::text("FAIL ", scenarios[i].title, ": ", check::row_of(finding->rule).name, "\n"));
        failed.push_back(i);
        continue;
      }
      ++scenarios_passed_;
      if (request_.stage == stage.profile.name) say("ok   " + scenarios[i].title + "\n");
      if (all[i].effective.size() < scenarios[i].actions.size())
        partly_played_.push_back(scenarios[i].name);
    }
    say(base::text("Stage ", stage.profile.name, ": ", all.size() - failed.size(), " of ", all.size(),
                   " directed scenarios pass.\n"));
    if (failed.empty()) return std::nullopt;
    const lab::Scenario& scenario = scenarios[failed.front()];
    check::Played& first = all[failed.front()];
    name_ = scenario.name;
    if (scope_.has_stage_rules) stage_ = stage;
    if (check::can_be_compared(first))
      note_difference(first, check::play_directed(setup, scenario, request_.election_ms));
    skipped_.push_back({"rest", {}, "the random runs and any later stages: a directed scenario fails"});
    say("Skipped " + skipped_.back().text + ".\n\n" + scenario.title + ". " + scenario.description + "\n");
    return std::move(first);
  }

  void note_difference(const check::Played& first, const check::Played& second) {
    if (second.error.empty())
      searched_.difference = check::difference_between(first.recording, second.recording);
  }

  check::Played play_random_runs() {
    const std::uint64_t usual = plan_.real_time ? 1 : stage_ ? check::kStageRandomRuns : kUsualRandomRuns;
    const std::pair<std::uint64_t, std::uint64_t> seeds = seeds_.value_or(std::pair(1, usual));
    say(base::text("Profile ", plan_.profile.name, seeds.first == seeds.second ? ", seed " : ", seeds ",
                   seeds.first, seeds.first == seeds.second ? "" : base::text("..", seeds.second), ", in ",
                   plan_.real_time ? "real" : "virtual", " time.\n"));
    check::Played played = search(seeds.second - seeds.first + 1, [&](std::uint64_t number) {
      return check::play_random_run(setup_, plan_, seeds.first + number);
    });
    if (!played.error.empty() || !played.recording.finding) return played;
    failed_seed_ = played.recording.scenario.cluster.seed;
    name_ = base::text(plan_.profile.name, "_", *failed_seed_);
    say(base::text("Seed ", *failed_seed_, " fails.\n"));
    skipped_.push_back({"rest", {}, "any later random runs: a seed fails"});
    if (!request_.seed) played = shortened(std::move(played));
    return played;
  }

  check::Played search(std::uint64_t count, base::FunctionRef<check::Played(std::uint64_t)> play) {
    ProgressLine progress(err_);
    check::Searched searched =
        check::search(count, jobs_of(request_.options), play, [&](std::uint64_t passed) {
          if (progress.is_due())
            progress.show(base::text(grouped(passed), " of ", grouped(count), " runs have passed"));
        });
    for (const std::string& remark : searched.remarks) {
      if (!std::ranges::contains(remarks_, remark)) remarks_.push_back(remark);
    }
    searched_.passed += searched.passed;
    searched_.played_us += searched.played_us;
    searched_.outcomes += searched.outcomes;
    if (searched_.difference.empty()) searched_.difference = searched.difference;
    return std::move(*searched.shown);
  }

  check::Played shortened(check::Played played) {
    const check::Rule rule = played.recording.finding->rule;
    const bool takes_long = rule == check::Rule::Silence || rule == check::Rule::Flood;
    if (plan_.real_time || request_.shorten_seconds == 0 || takes_long) return played;
    // The first seed may repeat although this one does not. Shrinking would then follow chance.
    if (searched_.difference.empty() && searched_.passed > 0)
      note_difference(played, check::play_random_run(setup_, plan_, *failed_seed_));
    if (!searched_.difference.empty()) return played;
    const std::size_t before = check::scenario_of(played).actions.size();
    if (before == 0) return played;
    const Stopwatch stopwatch(request_.shorten_seconds);
    ProgressLine progress(err_);
    played = check::shorten(setup_, std::move(played), [&](std::size_t actions) {
      if (progress.is_due())
        progress.show(base::text("shrinking: ", actions, " of ", base::counted(before, "action")));
      return !stopwatch.is_over();
    });
    progress.clear();
    const std::size_t after = check::scenario_of(played).actions.size();
    say(after < before ? base::text("Shrunk from ", before, " to ", base::counted(after, "action"), ".\n")
                       : base::text("The run stays at ", base::counted(after, "action"), ".\n"));
    return played;
  }

  // The command that plays `what` again.
  std::string again(const std::string& what, bool is_random_run) const {
    std::string line = "raftarium check " + what;
    if (stage_) line += base::text(" --stage ", stage_->profile.name);
    if (is_random_run && !request_.profile.empty()) line += " --profile " + request_.profile;
    if (is_random_run && request_.servers != 0) line += base::text(" --servers ", request_.servers);
    if (is_random_run && request_.election_ms != 0)
      line += base::text(" --election-timeout ", request_.election_ms, "ms");
    return line + (request_.has_lab() ? " " : " -- ") + setup_.program.command_line();
  }

  base::Status save(const check::Played& played) {
    const bool keeps = played.recording.finding && !name_.empty();
    const std::string stem = (std::filesystem::path(request_.out) / ("check_" + name_)).string();
    if (keeps && (request_.file.empty() || seeds_)) {
      // A seed that is played again must not replace its shortened scenario.
      if (!request_.seed || !request_.file.empty()) scenario_file_ = name_for_finding(stem + ".json");
    } else if (keeps && request_.election_ms == 0) {
      replayed_file_ = request_.file;
    }
    output::Files files({.make_folders = true});
    std::vector<std::string> notes;
    if (!scenario_file_.empty()) {
      replayed_file_ = scenario_file_;
      const std::string text = lab::to_json(check::scenario_of(played), true);
      notes.push_back(output::back_up(scenario_file_, text, files));
      files.add(scenario_file_) << text;
    }
    recording_file_ = !request_.record.empty() ? request_.record : keeps ? stem + ".ndjson" : "";
    recording_file_ = name_for_finding(recording_file_);
    if (!recording_file_.empty()) {
      const std::string text = to_ndjson(played.recording);
      if (request_.record.empty()) notes.push_back(output::back_up(recording_file_, text, files));
      files.add(recording_file_) << text;
    }
    base::Status written = files.commit();
    for (const std::string& note : notes) {
      if (written && !note.empty()) err_ << base::printable(note) << '\n';
    }
    return written;
  }

  void tell_failure(const check::Recording& recording) {
    say("\n" + check::verdict_of(recording));
    if (recording.real_time) say("A run in real time does not repeat exactly.\n");
    if (!searched_.difference.empty())
      say("The program does not repeat exactly, so this run is not shrunk, and may pass next time.\n");
    if (failed_seed_ || !replayed_file_.empty() || !recording_file_.empty()) say("\n");
    if (failed_seed_)
      say("Repeat the whole run: " + again(base::text("--seed ", *failed_seed_), true) + "\n");
    if (!replayed_file_.empty())
      say("Replay this run:      " + again(base::shell_path(replayed_file_), false) + "\n");
    if (!recording_file_.empty())
      say("Watch it:             raftarium desktop " + base::shell_path(recording_file_) + "\n");
  }

  void tell_success() {
    const check::Outcomes& all = searched_.outcomes;
    if (searched_.passed == 0) return say("ok: the recording has no finding.\n");
    const auto many = [](std::uint64_t count, const char* one) {
      return base::text(grouped(count), " ", one, count == 1 ? "" : "s");
    };
    say(base::text("ok: ", many(searched_.passed, "run"), ", ", base::seconds(searched_.played_us), ", ",
                   many(all.messages, "message"), ", ", grouped(all.answered), " of ",
                   many(all.requests, "request"), " completed.\n"));
    if (all.reported == 0)
      say("The program reports no events to lab, so only the clients' results were checked.\n");
    for (const SkippedCheck& skipped : skipped_) say("Skipped " + base::printable(skipped.text) + ".\n");
  }

  void tell_json(const check::Played& played) {
    const check::Recording& recording = played.recording;
    json::JsonWriter json;
    json.open('{').field("ok", !recording.finding).field("real_time", recording.real_time);
    json.field("passed", searched_.passed + scenarios_passed_)
        .field("messages", searched_.outcomes.messages);
    json.field("requests", searched_.outcomes.requests).field("completed", searched_.outcomes.answered);
    if (!searched_.difference.empty()) json.field("difference", searched_.difference);
    json.field("scenarios_passed", scenarios_passed_).key("skipped").open('[');
    for (const SkippedCheck& skipped : skipped_) {
      json.open('{').field("kind", skipped.kind).key("names").open('[');
      for (const std::string& name : skipped.names) json.value(name);
      json.close(']').field("text", skipped.text).close('}');
    }
    json.close(']');
    if (!warning_.empty()) json.field("warning", warning_);
    if (stage_) json.field("stage", stage_->profile.name);
    if (const auto& finding = recording.finding) {
      // Shrinking may have given the scenario another seed.
      json.field("seed", failed_seed_.value_or(recording.scenario.cluster.seed));
      json.field("random_run", failed_seed_.has_value());
      json.field("rule", check::row_of(finding->rule).name).field("why", finding->why);
      json.field("time_us", recording.time_after(finding->line));
      json.field("actions", check::scenario_of(played).actions.size());
      json.field("verdict", check::verdict_of(recording));
    }
    if (!scenario_file_.empty()) json.field("scenario", scenario_file_);
    if (!recording_file_.empty()) json.field("recording", recording_file_);
    out_ << base::printable_json(json.close('}').take()) << '\n';
  }

  int conclude(const check::Played& played) {
    if (!played.error.empty() && Interruption::has_come()) {
      err_ << "interrupted after " << base::counted(searched_.passed + scenarios_passed_, "run")
           << " that passed\n";
      return 3;
    }
    if (!played.error.empty()) return refuse(played.error);
    for (const std::string& remark : remarks_) err_ << "note: " << base::one_line(remark) << '\n';
    if (!searched_.difference.empty()) {
      err_ << "warning: the program does not repeat exactly: " << base::printable(searched_.difference)
           << ".\nUsual causes: " << check::row_of(check::Rule::Repeatable).usually << ".\n";
    }
    const base::Status saved = save(played);
    if (!saved) scenario_file_ = replayed_file_ = recording_file_ = "";
    if (request_.story) {
      const check::Recording& recording = played.recording;
      for (const check::Line& line : recording.lines) {
        if (check::is_in_story(recording, line))
          (request_.options.json ? err_ : out_) << check::timed_words(recording, line) << '\n';
      }
    }
    if (request_.options.json) {
      tell_json(played);
    } else if (played.recording.finding) {
      tell_failure(played.recording);
    } else {
      tell_success();
    }
    return !saved ? refuse(saved.error().message) : played.recording.finding ? 1 : 0;
  }

  const CheckRequest& request_;
  std::ostream& out_;
  std::ostream& err_;
  Interruption interruption_;
  std::unique_ptr<check::Scratch> solution_folder_;
  check::Setup setup_;
  check::RandomRunPlan plan_;
  std::optional<check::Stage> stage_;  // whose rules apply to the run that is reported
  CheckScope scope_;
  std::vector<SkippedCheck> skipped_;
  std::vector<std::string> partly_played_;  // directed scenarios with actions that did not take place
  std::string warning_;
  std::optional<std::pair<std::uint64_t, std::uint64_t>> seeds_;
  check::Searched searched_;  // totals of all searches
  std::uint64_t scenarios_passed_ = 0;
  std::vector<std::string> remarks_;
  std::optional<std::uint64_t> failed_seed_;
  std::string name_;  // for the files of a failed run; empty: none are written
  std::string scenario_file_;
  std::string replayed_file_;
  std::string recording_file_;
};

}  // namespace

int check_program(const CheckRequest& request, std::ostream& out, std::ostream& err) {
  return Checking(request, out, err).run();
}

}  // namespace raftarium::cli
