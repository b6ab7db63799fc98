// `raftarium fuzz`: plays random runs, shortens the failures, and says what was exercised.

#include "hunt/random_runs/fuzz.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <csignal>
#include <filesystem>
#include <map>
#include <optional>
#include <ostream>
#include <utility>

#include "base/encoding.h"
#include "base/hash.h"
#include "base/strings.h"
#include "base/text.h"
#include "cli/commands.h"
#include "cli/hunting.h"
#include "cli/shards.h"
#include "cli/stopwatch.h"
#include "hunt/random_runs/shorten.h"
#include "json/did_you_mean.h"
#include "json/given_file.h"
#include "json/limits.h"
#include "lab/telling/rulebook.h"
#include "logs/why/wording.h"
#include "platform/console.h"

namespace raftarium::cli {

namespace {

base::Result<hunt::Seeds> read_seeds(const FuzzRequest& request) {
  hunt::Seeds seeds{1, request.target.limit_seconds > 0 ? hunt::kMaxSeed : 1000};
  if (!request.seeds.empty()) {
    const auto range = read_seed_range(request.seeds);
    if (!range) return range.error();
    std::tie(seeds.first, seeds.last) = *range;
  }
  return with_shard(seeds, request.shard);
}

// Without a scenario, the settings must fit the default cluster.
base::Status read_settings(const FuzzRequest& request, std::optional<lab::Scenario>& scenario,
                           hunt::RandomRunPlan& plan, std::ostream& err) {
  if (request.settings.empty()) return {};
  lab::Scenario usual;
  usual.name = "random clusters";
  usual.cluster = hunt::fallback_cluster(plan);
  auto changes = lab::changes_of(request.settings, scenario.value_or(usual).cluster);
  if (!changes) return changes.error();
  for (const lab::SettingChange& change : *changes) {
    if (change.name == "seed" && request.target.from_us == 0)
      return base::Error{
          "--set seed has no effect without --from, because each run has its own seed; use --seeds"};
    if (change.name == "bugs" && !request.bugs.empty())
      return base::Error{"--bug has no effect with --set bugs, which replaces all bugs"};
  }
  auto changed = with_settings_of_options(scenario.value_or(usual), request.settings, err);
  if (!changed) return changed.error();
  if (scenario) scenario = std::move(*changed);
  plan.settings = std::move(*changes);
  return {};
}

// A scenario has its own timing, a goal may name any of five servers, and the shards of older versions are random runs.
// Random runs also need fewer seeds for the bug switches, at which their sequences aim.
std::string profile_of(const FuzzRequest& request) {
  if (!request.profile.empty()) return request.profile;
  const bool is_plain = request.scenario.empty() && request.target.goal.empty() && request.bugs.empty();
  return is_plain && request.version == sim::kNewestVersion ? "swarm" : "storm";
}

base::Result<hunt::RandomRunPlan> read_plan(const FuzzRequest& request, std::ostream& err) {
  hunt::RandomRunPlan plan{.profile = hunt::profile_named(profile_of(request)),
                           .version = request.version,
                           .counts_rules = true};
  if (plan.profile == nullptr) {
    std::vector<std::string> known;
    for (const hunt::Profile& profile : hunt::profiles()) known.emplace_back(profile.name);
    return base::Error{"--profile: expected " + base::listed(known, "or") + ", got \"" + request.profile +
                       "\"" + json::did_you_mean(request.profile, known)};
  }
  for (const std::string& name : request.bugs) {
    const auto bug = read_bug(name);
    if (!bug) return base::Error{"--bug: " + bug.error().message};
    plan.bugs.insert(*bug);
  }
  std::optional<lab::Scenario> scenario;
  if (!request.scenario.empty()) {
    auto opened = open_scenario(request.scenario, err);
    if (!opened) return opened.error();
    scenario = std::move(*opened);
  }
  if (const auto status = read_settings(request, scenario, plan, err); !status) return status.error();
  auto target = read_target(request.target, scenario ? &*scenario : nullptr);
  if (!target) return target.error();
  plan.target = std::move(*target);
  if (!scenario) return plan;
  plan.opening = hunt::opening_of(*scenario, plan.target.from_us);
  if (auto status = hunt::check_opening(*plan.opening, plan.target); !status)
    return base::Error{"--from: " + status.error().message};
  return plan;
}

// Shards must agree in all of this.
std::string what_is_played(const hunt::RandomRunPlan& plan) {
  std::string what = base::text("profile ", plan.profile->name);
  for (std::size_t i = 0; i < raft::kBugCount; ++i) {
    if (plan.bugs.contains(static_cast<raft::Bug>(i)))
      what += base::text(", bug ", raft::describe(static_cast<raft::Bug>(i)));
  }
  if (plan.version != sim::kNewestVersion) what += base::text(", as version ", plan.version);
  const auto resolved = lab::with_settings(
      plan.opening ? plan.opening->cluster : hunt::fallback_cluster(plan), plan.settings);
  for (const lab::SettingChange& change : plan.settings) {
    // Other timers may have replaced a preset's tick, and nothing else in the list would show that.
    if (change.name == "tick" && change.of_preset && resolved &&
        lab::setting_value(resolved.value(), "tick") != change.value)
      continue;
    what += base::text(", ", change.server == raft::kNone ? "" : sim::name(change.server) + '.',
                       change.name, '=', base::printable(change.value));
  }
  if (plan.opening) {
    base::Hasher hasher;
    hasher.add(lab::to_json(*plan.opening, false));
    what +=
        base::text(", scenario ", plan.opening->name, " (", base::hex(hasher.digest()).substr(0, 6), ")");
  }
  if (plan.target.from_us > 0) what += " from " + base::seconds(plan.target.from_us);
  if (plan.target.goal) what += ", goal " + plan.target.goal->text();
  return what;
}

std::uint64_t total_of(const hunt::Tally& tally, const char* name) {
  const auto found = tally.coverage.totals.find(name);
  return found == tally.coverage.totals.end() ? 0 : found->second;
}

std::uint64_t failed_in(const hunt::Tally& tally) {
  std::uint64_t failed = 0;
  for (const hunt::Finding& finding : tally.findings) failed += finding.random_runs;
  return failed;
}

std::string simulated_in(const hunt::Tally& tally) {
  const std::uint64_t seconds = total_of(tally, "simulated_ms") / 1000;
  if (seconds < 7200) return base::text(seconds / 60, " min ", seconds % 60, " s");
  return grouped(seconds / 3600) + " h";
}

std::string rate_of(const hunt::Tally& tally, const Stopwatch& watch) {
  return grouped(tally.random_runs * 60'000 / static_cast<std::uint64_t>(watch.elapsed_ms())) +
         " seeds a minute";
}

// Prints "  title  item, item, ..." in lines of at most 110 columns.
void print_items(std::ostream& out, const std::string& title, const std::vector<std::string>& items) {
  constexpr std::size_t kIndent = 18;
  constexpr std::size_t kWidth = 110;
  std::string line = "  " + title;
  line.resize(kIndent, ' ');
  for (std::size_t i = 0; i < items.size(); ++i) {
    if (line.size() > kIndent && line.size() + items[i].size() + 2 > kWidth)
      out << std::exchange(line, std::string(kIndent, ' ')) << '\n';
    line += (line.size() > kIndent ? " " : "") + items[i] + (i + 1 < items.size() ? ";" : "");
  }
  if (!items.empty()) out << line << '\n';
}

// A rule that fires in only one direction is a blind spot, unless it has no other.
void print_rules(std::ostream& out, hunt::Counts fired) {
  if (fired.empty()) return;
  std::vector<std::string> items;
  std::vector<std::string> never;
  for (std::size_t i = 0; i < raft::kRuleCount; ++i) {
    const lab::RuleText& text = lab::rule_text(static_cast<raft::Rule>(i));
    const auto count = [&](bool taken) {
      const std::string key = hunt::rule_key(text.rule, taken);
      if (fired[key] == 0) never.push_back(key);
      return grouped(fired[key]);
    };
    items.push_back(base::text(text.name, ": ", count(true)));
    if (*text.not_taken != '\0' || fired[hunt::rule_key(text.rule, false)] > 0)
      items.back() += " / " + count(false);
  }
  print_items(out, "rules, yes / no", items);
  print_items(out, "never fired", never);
}

void print_tally(std::ostream& out, const hunt::Tally& tally) {
  const auto total = [&](const char* name) { return grouped(total_of(tally, name)); };
  out << "Random runs: " << grouped(tally.random_runs) << " (" << tally.what << "), digest "
      << base::hex(tally.digest) << '\n';
  print_items(out, "played",
              {simulated_in(tally) + " simulated", total("events") + " events",
               total("faults") + " faults injected", total("requests") + " requests",
               total("answered") + " answered"});
  if (total_of(tally, "for_a_goal") > 0) {
    print_items(out, "rules", {"none was checked, because there is a goal"});
  } else {
    print_items(out, "progress",
                {"judged in " + total("progress_judged"),
                 "a leader within 3 election timeouts in " + total("led_within_3_timeouts")});
    print_items(out, "clients",
                {"every answer checked against the log",
                 "histories also searched to the end in " + total("histories_searched")});
  }
  for (const hunt::CoveragePart& part : hunt::kCoverageParts) {
    if (part.counts == &hunt::Coverage::totals || part.counts == &hunt::Coverage::rules) continue;
    std::vector<std::string> items;
    for (const auto& [name, count] : tally.coverage.*part.counts)
      items.push_back(name + ": " + grouped(count));
    print_items(out, part.name, items);
  }
  print_rules(out, tally.coverage.rules);
  print_items(out, "WARNING, never", tally.coverage.missing());
  if (total_of(tally, "violations_excused") > 0)
    print_items(out, "not counted",
                {"violations after a lost disk, which Raft does not promise to survive, in " +
                 total("violations_excused")});
  if (total_of(tally, "given_up") > 0)
    print_items(out, "NOT FINISHED",
                {total("given_up") + " random runs had too many steps and were not played to their end"});
  if (total_of(tally, "interrupted") > 0) print_items(out, "WARNING", {kInterruptedNote});
  for (const hunt::Finding& finding : tally.findings) {
    out << "FOUND " << finding.reason << " in " << grouped(finding.random_runs) << ", first with seed "
        << finding.seed << ": " << finding.why
        << (finding.file.empty() ? "" : "  (" + base::printable(finding.file) + ")") << '\n';
  }
  if (tally.findings.empty())
    out << (tally.random_runs == 0 ? "No seed was played.\n" : "Nothing was found.\n");
}

int exit_status_of(const hunt::Tally& tally) {
  if (!tally.findings.empty()) return 1;
  return total_of(tally, "interrupted") + total_of(tally, "given_up") > 0 ? 3 : 0;
}

int merge_shards(const FuzzRequest& request, std::ostream& out, std::ostream& err) {
  const auto all = merge_files<hunt::Tally>(request.merge, json::kMaxJsonBytes, hunt::read_tally);
  if (!all) {
    err << all.error().message << '\n';
    return 2;
  }
  if (request.options.json) {
    out << hunt::to_json(*all) << '\n';
  } else {
    print_tally(out, *all);
  }
  return status_of_merge(*all, exit_status_of(*all), err);
}

// A failed CHECK of the engine is a finding too. This is a signal handler, so it must not allocate.
void tell_seed_of_abort(int /*signal*/) {
  const auto seed = hunt::seed_in_play();
  if (!seed) return;
  constexpr std::string_view kWords = "The program aborted in the random run with seed ";
  std::array<char, 64> line{};
  char* end = std::ranges::copy(kWords, line.data()).out;
  end = std::to_chars(end, line.data() + line.size() - 1, *seed).ptr;
  *end++ = '\n';
  platform::write_error_unbuffered({line.data(), static_cast<std::size_t>(end - line.data())});
}

class Fuzzing {
 public:
  Fuzzing(const FuzzRequest& request, hunt::RandomRunPlan plan, const hunt::Seeds& seeds, std::ostream& out,
          std::ostream& err)
      : request_(request),
        plan_(std::move(plan)),
        seeds_(seeds),
        tally_(hunt::empty_tally(what_is_played(plan_), seeds)),
        out_(out),
        err_(err),
        progress_(err) {}

  int run() {
    const Interruption interruption;
    const std::string rate = play();
    bool saved = true;
    for (hunt::Finding& finding : tally_.findings) saved = shorten_and_save(finding) && saved;
    if (request_.options.json) {
      out_ << hunt::to_json(tally_) << '\n';
    } else {
      print_tally(out_, tally_);
      out_ << rate << '\n';
    }
    return saved ? exit_status_of(tally_) : 2;
  }

 private:
  // Returns how fast it was, in words.
  std::string play() {
    const Stopwatch watch(request_.target.limit_seconds);
    const std::size_t jobs = jobs_of(request_.options);
    std::signal(SIGABRT, tell_seed_of_abort);
    const auto take = [&](std::uint64_t seed, const hunt::RandomRun& random_run) {
      if (tally_.add(seed, random_run)) {
        progress_.clear();
        err_ << "seed " << seed << ": " << describe(random_run.failure->reason) << " at "
             << base::seconds(random_run.failure->time_us) << ": " << random_run.failure->why << '\n'
             << std::flush;
      }
      if (progress_.is_due()) {
        progress_.show(base::text("seed ", seed, ", ", rate_of(tally_, watch), ", ", simulated_in(tally_),
                                  " simulated, ", grouped(failed_in(tally_)), " found"));
      }
      return !watch.is_over() && !(plan_.target.goal && random_run.failure);  // one way to a goal is enough
    };
    hunt::play_random_runs(plan_, seeds_, jobs, take, [] { return Interruption::has_come(); });
    std::signal(SIGABRT, SIG_DFL);
    if (Interruption::has_come() && tally_.random_runs < seeds_.count())
      tally_.coverage.totals["interrupted"] = 1;
    progress_.clear();
    return base::text(rate_of(tally_, watch), " on ", jobs, jobs == 1 ? " thread." : " threads.");
  }

  bool shorten_and_save(hunt::Finding& finding) {
    const hunt::RandomRun random_run = hunt::play_random_run(plan_, finding.seed);
    const Stopwatch watch(request_.shorten_seconds);
    hunt::ShortenOptions options{plan_.target, plan_.opening ? plan_.opening->actions.size() : 0};
    options.settings = plan_.settings;
    const hunt::Shortened shortened =
        hunt::shorten(random_run.scenario, *random_run.failure, options, [&](std::size_t actions) {
          if (progress_.is_due())
            progress_.show(
                base::text("shrinking seed ", finding.seed, ": ", base::counted(actions, "action")));
          return request_.shorten_seconds > 0 && !watch.is_over();
        });
    progress_.clear();
    const std::string name = base::text(plan_.opening ? plan_.opening->name + "_" : "", plan_.profile->name,
                                        "_", finding.seed, ".json");
    const std::string file =
        name_for_finding(json::with_slashes((std::filesystem::path(request_.out) / name).string()));
    if (const auto status = save_scenario(shortened.scenario, file, false, err_); !status) {
      err_ << "fuzz: " << status.error().message << '\n';
      return false;
    }
    finding.file = file;
    if (request_.options.json) return true;
    out_ << "Seed " << finding.seed << ", " << finding.reason << ": shrunk from "
         << shortened.actions_before << " to "
         << base::counted(shortened.scenario.actions.size() - options.opening_actions, "action") << " in "
         << base::seconds(watch.elapsed_ms() * 1000) << ", saved as " << base::printable(file) << '\n';
    narrate_saved(shortened.scenario, file, out_, err_);
    out_ << '\n';
    return true;
  }

  const FuzzRequest& request_;
  hunt::RandomRunPlan plan_;
  hunt::Seeds seeds_;
  hunt::Tally tally_;
  std::ostream& out_;
  std::ostream& err_;
  ProgressLine progress_;
};

}  // namespace

int fuzz(const FuzzRequest& request, std::ostream& out, std::ostream& err) {
  if (!request.merge.empty()) return merge_shards(request, out, err);
  const auto seeds = read_seeds(request);
  auto plan = seeds ? read_plan(request, err) : seeds.error();
  if (!plan) {
    err << "fuzz: " << plan.error().message << '\n';
    return 2;
  }
  return Fuzzing(request, std::move(*plan), *seeds, out, err).run();
}

}  // namespace raftarium::cli
