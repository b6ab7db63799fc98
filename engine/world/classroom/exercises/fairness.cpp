#include "classroom/exercises/fairness.h"

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <utility>

#include "base/prng.h"
#include "classroom/exercises/retries.h"
#include "classroom/exercises/start.h"
#include "classroom/making/move_search.h"
#include "classroom/quiz/trial.h"

namespace raftarium::classroom {

namespace {

constexpr std::uint32_t kPairs = 100;
constexpr std::uint32_t kRandomTries = 200;
constexpr sim::TimeUs kLongestPauseUs = 1'500'000;

std::string invented_student(std::uint32_t number) { return "student" + std::to_string(number); }

bool copying_solves(const Exercise& exercise, std::uint32_t pair) {
  if (!exercise.impossible.empty() && exercise.cases == 1) return true;
  const auto own = with_solution_of(exercise, invented_student(pair), invented_student(pair + 1));
  if (!own) return false;
  const auto work = perform(*own, own->samples.front());
  return work && judge(*own, *work).solved;
}

// An action that is allowed three times is in the list three times.
std::vector<sim::Command::Kind> allowed_actions(const Exercise& exercise) {
  using Is = sim::Command::Kind;
  if (exercise.allowed.empty())
    return {Is::Crash,   Is::Restart, Is::Isolate, Is::Cut, Is::Partition,
            Is::HealAll, Is::Timeout, Is::Timeout, Is::Put};
  std::vector<Is> all;
  for (const lab::Allowance& allowed : exercise.allowed) all.insert(all.end(), allowed.times, allowed.kind);
  return all;
}

// Does the action with random servers, as one press in the page would. Actions that make no sense change nothing.
void act_at_random(sim::Command::Kind kind, lab::Run& run, base::Prng& prng) {
  using Is = sim::Command::Kind;
  const std::vector<raft::NodeId> members = run.world().members();
  const auto count = static_cast<std::uint32_t>(members.size());
  const std::uint32_t first = prng.below(count);
  const raft::NodeId node = members[first];
  const raft::NodeId peer = members[(first + 1 + prng.below(std::max(count - 1, 1U))) % count];
  sim::Command command = act(kind, node);
  if (kind == Is::HealAll) command = act(kind);
  if (kind == Is::Put) command = put("x", "1", node);
  if (kind == Is::Cut || kind == Is::Heal) (void)run.act(act(kind, peer, node));
  if (kind == Is::Cut || kind == Is::Heal || kind == Is::Transfer) command.peer = peer;
  if (kind == Is::Partition) {
    command = act(kind);
    command.groups = {{node}, {peer}};
    for (const raft::NodeId other : members) {
      if (other != node && other != peer) command.groups[prng.below(2)].push_back(other);
    }
  }
  (void)run.act(command);
}

bool chance_solves(const Exercise& own, base::Prng& prng) {
  lab::Timeline timeline(own.scenario);
  go_to_start(timeline).finish();
  lab::Run run = timeline.run();
  run.stop_telling();
  const sim::TimeUs end_us = own.scenario.end_us();
  std::size_t reached = 0;
  const auto is_solved = [&] {
    reached = goals_reached(own, run.world(), reached);
    return reached == own.goals.size();
  };
  const auto solves_until = [&](sim::TimeUs time_us) {
    while (run.has_due(time_us, {})) {
      run.step();
      if (!run.world().events().empty() && is_solved()) return true;
    }
    run.advance_to(time_us);
    return false;
  };
  std::vector<sim::Command::Kind> left = allowed_actions(own);
  for (std::uint32_t done = 0; done < own.par + kSpareMoves && !left.empty(); ++done) {
    // Students also do several things while time stands still.
    const sim::TimeUs pause_us = prng.below(3) == 0 ? 0 : prng.between(1, kLongestPauseUs);
    if (solves_until(std::min(end_us, run.world().now_us() + pause_us))) return true;
    const auto chosen =
        left.begin() + static_cast<std::ptrdiff_t>(prng.below(static_cast<std::uint32_t>(left.size())));
    act_at_random(*chosen, run, prng);
    left.erase(chosen);
    if (is_solved()) return true;
  }
  return solves_until(end_us);
}

std::uint32_t percent_of(std::size_t part, std::size_t whole) {
  return static_cast<std::uint32_t>((100 * part + whole / 2) / whole);
}

// What students answer who look at the table without applying Raft's rules, by the name of their rule of thumb.
std::map<std::string, std::string> shortcut_answers(const Exercise& own) {
  using Log = std::vector<raft::Term>;
  const std::vector<Log>& logs = own.scenario.cluster.logs;
  const auto rows_with = [&](const auto& fits) {
    AnswerSet rows = 0;
    for (std::size_t row = 0; row < logs.size(); ++row) rows |= fits(logs[row]) ? 1U << row : 0;
    return rows;
  };
  std::vector<std::size_t> lengths;
  std::vector<raft::Term> last_terms;
  std::set<raft::Term> terms;
  for (const Log& log : logs) {
    lengths.push_back(log.size());
    last_terms.push_back(log.back());
    terms.insert_range(log);
  }
  std::ranges::sort(lengths);
  std::ranges::sort(last_terms);
  const std::size_t median = logs.size() / 2;
  std::map<std::string, std::string> all{{"the middle option", own.answers[own.answers.size() / 2].says}};
  if (own.several) {
    const auto add = [&](const char* name, const auto& fits) {
      all[name] = answer_of(own, rows_with(fits));
    };
    add("the longest log", [&](const Log& log) { return log.size() == lengths.back(); });
    add("the three longest logs", [&](const Log& log) { return log.size() >= lengths[median]; });
    add("all but the shortest log", [&](const Log& log) { return log.size() > lengths.front(); });
    add("the highest last term", [&](const Log& log) { return log.back() == last_terms.back(); });
    add("the three highest last terms", [&](const Log& log) { return log.back() >= last_terms[median]; });
    add("all but the lowest last term", [&](const Log& log) { return log.back() > last_terms.front(); });
    return all;
  }
  const auto longest_prefix_on = [&](std::size_t servers) {
    std::size_t longest = 0;
    for (const Log& log : logs) {
      const auto has_next = [&](const Log& other) {
        return longest < other.size() && other[longest] == log[longest];
      };
      while (longest < log.size() && std::cmp_greater_equal(std::ranges::count_if(logs, has_next), servers))
        ++longest;
    }
    return longest;
  };
  const auto add = [&](const char* name, std::size_t number) { all[name] = std::to_string(number); };
  add("the length of the shortest log", lengths.front());
  add("the median length", lengths[median]);
  add("the length of the longest log", lengths.back());
  add("the longest less the shortest log", lengths.back() - lengths.front());
  add("the number of terms", terms.size());
  add("the prefix on all servers", longest_prefix_on(logs.size()));
  add("the prefix on a majority", longest_prefix_on(median + 1));
  return all;
}

// A generated case, as far as a student without the rules can use it.
struct DrawnCase {
  std::string solution;
  std::map<std::string, std::string> shortcuts;
};

// `guess`: the answer that is right most often.
Retries retries_of(const Exercise& exercise, const std::vector<DrawnCase>& cases,
                   const std::string& guess) {
  const RetrySimulation simulation{.cases = cases.size(), .needed = exercise.in_a_row()};
  Retries retries{{}, solution_always_solves(exercise)};
  const auto options = static_cast<std::uint32_t>(exercise.answers.size());
  retries.ways.push_back(
      simulation.run("any option", true, [&](std::size_t which, std::size_t, base::Prng& prng) {
        const AnswerSet chosen =
            exercise.several ? 1 + prng.below((1U << options) - 1) : 1U << prng.below(options);
        return answer_of(exercise, chosen) == cases[which].solution;
      }));
  retries.ways.push_back(simulation.run(
      "always " + guess, true,
      [&](std::size_t which, std::size_t, base::Prng&) { return cases[which].solution == guess; }));
  for (const auto& shortcut : cases.front().shortcuts) {
    retries.ways.push_back(
        simulation.run(shortcut.first, false, [&](std::size_t which, std::size_t, base::Prng&) {
          return cases[which].shortcuts.at(shortcut.first) == cases[which].solution;
        }));
  }
  return retries;
}

Fairness fairness_of_generated(const Exercise& exercise) {
  constexpr std::size_t kStudents = 500;
  std::map<std::string, std::size_t> solutions;
  std::map<std::string, std::size_t> shortcuts;
  std::vector<DrawnCase> cases;
  for (std::uint32_t student = 0; student < kStudents; ++student) {
    const Exercise own = exercise_for(exercise, invented_student(student));
    const std::string& solution = own.samples.front().answer;
    ++solutions[solution];
    cases.push_back({solution, shortcut_answers(own)});
    for (const auto& [name, answer] : cases.back().shortcuts) shortcuts[name] += answer == solution ? 1 : 0;
  }
  std::size_t pairs = 0;
  for (const auto& [answer, students] : solutions) pairs += students * (students - 1);
  const auto is_rarer = [](const auto& a, const auto& b) { return a.second < b.second; };
  const auto guess = std::ranges::max_element(solutions, is_rarer);
  const auto shortcut = std::ranges::max_element(shortcuts, is_rarer);
  return {percent_of(pairs, kStudents * (kStudents - 1)), percent_of(guess->second, kStudents),
          shortcut->first, percent_of(shortcut->second, kStudents),
          exercise.has_rounds() ? std::optional(retries_of(exercise, cases, guess->first)) : std::nullopt};
}

}  // namespace

Fairness fairness_of(const Exercise& exercise) {
  if (!exercise.level.empty()) return {.retries = retries_of_level(exercise)};
  if (!exercise.generator.empty()) return fairness_of_generated(exercise);
  const bool is_repair = exercise.kind() == ExerciseKind::Repair;
  if (is_repair && exercise.cases == 1) return {100, 0};  // one expression is right for all
  std::uint32_t copied = 0;
  for (std::uint32_t pair = 0; pair < kPairs; ++pair) copied += copying_solves(exercise, pair) ? 1 : 0;
  if (is_repair) return {percent_of(copied, kPairs), 0};  // there are no choices to guess from
  if (exercise.several)
    return {percent_of(copied, kPairs), percent_of(1, ~AnswerSet{0} >> (32 - exercise.answers.size()))};
  if (exercise.goals.empty()) {
    // The cases may have different numbers of answers.
    constexpr std::uint32_t kMillion = 1'000'000;
    const std::uint32_t students = exercise.cases == 1 ? 1 : kPairs;
    std::size_t per_million = 0;
    for (std::uint32_t student = 0; student < students; ++student) {
      const Exercise own = exercise_for(exercise, invented_student(student));
      per_million += kMillion / (own.answers.size() * std::max<std::size_t>(own.reasons.size(), 1));
    }
    return {percent_of(copied, kPairs), percent_of(per_million / students, kMillion)};
  }
  if (!exercise.impossible.empty()) return {percent_of(copied, kPairs), 100};  // the claim needs no moves
  if (exercise.is_by_hand() && exercise.goals.size() == 1) {
    lab::Timeline timeline(exercise.scenario);
    go_to_start(timeline).finish();
    const MoveSearch found =
        search_moves(timeline.run(), {exercise.goals.front().reached}, kQuickSearch).finish().front();
    return {percent_of(copied, kPairs), found.percent_within(exercise.par + kSpareMoves)};
  }
  constexpr std::uint32_t kTriesEach = 5;
  std::uint32_t lucky = 0;
  base::Prng prng(1);
  for (std::uint32_t student = 0; student < kRandomTries / kTriesEach; ++student) {
    const Exercise own = exercise_for(exercise, invented_student(student));
    for (std::uint32_t i = 0; i < kTriesEach; ++i) lucky += chance_solves(own, prng) ? 1 : 0;
  }
  return {percent_of(copied, kPairs), percent_of(lucky, kRandomTries)};
}

}  // namespace raftarium::classroom
