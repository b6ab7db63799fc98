#include "check/search/search.h"

#include <algorithm>
#include <map>
#include <mutex>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"
#include "check/record/verdict.h"
#include "check/record/words.h"
#include "hunt/common/workers.h"
#include "hunt/random_runs/shorten.h"

namespace raftarium::check {

namespace {

constexpr std::uint64_t kMaxTries = 2000;
// Once a scenario is short, more tries would mostly try other seeds, which seldom helps.
constexpr std::size_t kFewActions = 8;
constexpr std::uint64_t kIdleTriesForEachAction = 5;

bool has_failed(const Played& played) { return played.recording.finding || !played.error.empty(); }

std::size_t next_judged_line(const std::vector<Line>& lines, std::size_t at) {
  while (at < lines.size() && lines[at].kind == Line::Kind::Said) ++at;
  return at;
}

// The line in words, or as it was printed if the words hide the difference.
std::string shown_line(const Recording& recording, std::size_t at, bool as_printed) {
  if (at == recording.lines.size()) return "the end";
  const Line& line = recording.lines[at];
  return base::text("\"",
                    as_printed ? std::string(base::beginning(line.text, 300)) : in_words(recording, line),
                    "\" at ", base::seconds(line.time_us));
}

// How long the scenario of a failed run must be to fail again.
TimeUs needed_us(const Recording& recording) {
  const TimeUs found_us = recording.time_after(recording.finding->line) + 1000;
  return std::min(found_us / 1000 * 1000, recording.replayable().duration_us);
}

lab::Scenario cut_at_finding(const Recording& recording) {
  lab::Scenario scenario = recording.replayable();
  // Later results of clients can be needed to rule out an order, so such runs keep their length.
  if (recording.finding->rule != Rule::Linearizability) scenario.duration_us = needed_us(recording);
  std::erase_if(scenario.actions,
                [&](const lab::Action& action) { return action.at_us > scenario.duration_us; });
  return scenario;
}

void add_up(const Played& played, Searched& searched) {
  searched.outcomes += played.outcomes;
  searched.played_us += played.recording.scenario.duration_us;
  ++searched.passed;
}

}  // namespace

Played greet(const Setup& setup) {
  lab::Scenario scenario;
  scenario.title = "The start of the program";
  scenario.cluster.members = 3;
  const Run run(setup, scenario);
  return {run.recording(), run.error()};
}

bool can_be_compared(const Played& played) {
  const auto& finding = played.recording.finding;
  const bool is_cut_short = finding && row_of(finding->rule).kind == RuleRow::Kind::Program;
  return !played.recording.real_time && played.error.empty() && !is_cut_short;
}

std::string difference_between(const Recording& first, const Recording& second) {
  const std::vector<Line>& ours = first.lines;
  const std::vector<Line>& theirs = second.lines;
  std::size_t a = next_judged_line(ours, 0);
  std::size_t b = next_judged_line(theirs, 0);
  while (a < ours.size() && b < theirs.size() && ours[a] == theirs[b]) {
    a = next_judged_line(ours, a + 1);
    b = next_judged_line(theirs, b + 1);
  }
  if (a == ours.size() && b == theirs.size()) return {};
  const bool look_alike = shown_line(first, a, false) == shown_line(second, b, false);
  return base::text("two runs with the same input differ at line ", a + 2,
                    " of the recording: the first has ", shown_line(first, a, look_alike), ", the second ",
                    shown_line(second, b, look_alike));
}

Searched search(std::uint64_t count, std::size_t jobs, base::FunctionRef<Played(std::uint64_t)> play,
                base::FunctionRef<void(std::uint64_t)> tell) {
  constexpr std::size_t kMaxRemarksOfAll = 10;
  Searched searched;
  std::mutex mutex;
  std::uint64_t next = 0;
  std::map<std::uint64_t, Played> early;  // runs that have ended before an earlier one
  const auto take_in_order = [&] {
    for (auto one = early.extract(searched.passed); one && !searched.has_failed;
         one = early.extract(searched.passed)) {
      Played& played = one.mapped();
      for (const std::string& remark : played.remarks) {
        std::vector<std::string>& all = searched.remarks;
        if (all.size() < kMaxRemarksOfAll && !std::ranges::contains(all, remark)) all.push_back(remark);
      }
      searched.has_failed = has_failed(played);
      if (!searched.has_failed) add_up(played, searched);
      if (searched.has_failed || !searched.shown) searched.shown = std::move(played);
    }
  };
  const auto threads = static_cast<std::size_t>(std::min<std::uint64_t>(jobs, count));
  hunt::in_parallel(threads, threads, [&](std::size_t) {
    std::unique_lock lock(mutex);
    while (next < count) {
      const std::uint64_t mine = next++;
      lock.unlock();
      Played played = play(mine);
      if (mine == 0 && can_be_compared(played)) {
        Played second = play(0);
        if (can_be_compared(second))
          searched.difference = difference_between(played.recording, second.recording);
        if (!has_failed(played) && has_failed(second)) played = std::move(second);
      }
      if (mine > 0 && !has_failed(played)) played.recording.lines = std::vector<Line>();
      lock.lock();
      if (has_failed(played)) next = count;
      early.emplace(mine, std::move(played));
      take_in_order();
      if (tell) tell(searched.passed);
    }
  });
  return searched;
}

Played shorten(const Setup& setup, Played failed, base::FunctionRef<bool(std::size_t)> go_on) {
  const Rule rule = failed.recording.finding->rule;
  const lab::Scenario whole = cut_at_finding(failed.recording);
  const TimeUs timeout_us = whole.cluster.shortest_election_us();
  std::uint64_t idle = 0;
  const auto try_one = [&](const lab::Scenario& given) {
    hunt::Tried tried{std::nullopt, {}, 0};
    // The timeouts belong to the program, and two servers cannot show most mistakes.
    const sim::WorldConfig& cluster = given.cluster;
    if (cluster.members < std::min<std::size_t>(3, whole.cluster.members) ||
        cluster.tick_us != whole.cluster.tick_us ||
        cluster.election_ticks != whole.cluster.election_ticks ||
        cluster.election_max_ticks != whole.cluster.election_max_ticks ||
        cluster.heartbeat_ticks != whole.cluster.heartbeat_ticks)
      return tried;
    lab::Scenario candidate = given;
    const TimeUs last_us = candidate.actions.empty() ? 0 : candidate.actions.back().at_us;
    candidate.duration_us = std::clamp(candidate.duration_us, last_us + 1000, last_us + 10 * timeout_us);
    Played played = play(setup, candidate);
    ++idle;
    tried.steps = 1;
    if (!played.error.empty() || !played.recording.finding || played.recording.finding->rule != rule)
      return tried;
    const lab::Scenario kept = cut_at_finding(played.recording);
    if (kept.actions.size() < cut_at_finding(failed.recording).actions.size()) idle = 0;
    tried.failure = hunt::Failure{{}, kept.duration_us, played.recording.finding->why};
    tried.effective = played.effective;
    tried.effective.resize(std::min(tried.effective.size(), kept.actions.size()));
    failed = std::move(played);
    return tried;
  };
  hunt::ShortenOptions options;
  options.most_steps = kMaxTries;
  options.play = try_one;
  hunt::shorten(whole, {}, options, [&](std::size_t actions) {
    return (actions > kFewActions || idle < kIdleTriesForEachAction * (actions + 1)) &&
           (!go_on || go_on(actions));
  });
  return failed;
}

lab::Scenario scenario_of(const Played& failed) {
  lab::Scenario scenario = cut_at_finding(failed.recording);
  scenario.title = base::text("Broken: ", row_of(failed.recording.finding->rule).name);
  scenario.description = base::beginning(headline_of(failed.recording), 3000);
  return scenario;
}

}  // namespace raftarium::check
