// Checks that the reader's turn in a round is a fair puzzle, by playing all of its attacks.

#include "base/text.h"
#include "classroom/answers/answer_check.h"
#include "classroom/open_board/puzzle.h"

namespace raftarium::classroom {
namespace {

class PuzzleCheck {
 public:
  PuzzleCheck(const lab::Answer& answer, EventBudget& budget) : answer_(answer), budget_(budget) {}

  std::vector<std::string> run() && {
    if (puzzle().is_open()) {
      check_switches();
    } else if (check_setup() && check_solution()) {
      check_attacks();
    }
    return std::move(problems_);
  }

 private:
  const lab::Puzzle& puzzle() const { return *answer_.run->puzzle; }
  // NOLINTNEXTLINE(bugprone-unchecked-optional-access): only the open board has none.
  const lab::Predicate& goal() const { return puzzle().goals.front().reached; }
  // These return false if the other checks would make no sense.
  bool fail(const std::string& problem) {
    problems_.push_back(problem);
    return false;
  }
  // An author expects the scenario to go on as it does in the round's own steps.
  std::string with_left_out(const std::string& problem) const {
    const std::string actions = left_out_actions(answer_, position_us_);
    return actions.empty() ? problem
                           : problem + ". A challenge leaves out these actions of its scenario: " + actions;
  }

  void check_switches() {
    for (std::size_t i = 0; i < puzzle().switches.size() && !budget_.is_spent(); ++i) {
      const lab::BoardSwitch& one = puzzle().switches[i];
      const auto broken = play_attack(answer_, one.attack, i);
      const auto whole = play_attack(answer_, one.attack);
      for (const auto* attack : {&broken, &whole}) budget_.spend(*attack ? (*attack)->run.events : 0);
      if (!broken || !whole) {
        fail(one.round + ": " + (broken ? whole : broken).error().message);
      } else if (!broken->wins || broken->moves != one.attack) {
        fail(one.round +
             (broken->wins ? ": the attack wins before its last move" : ": the attack does not win"));
      } else if (whole->wins) {
        fail(one.round + ": the attack also wins with the rule on");
      }
    }
  }

  bool check_setup() {
    const auto setup = play_attack(answer_, {});
    if (!setup) return fail(with_left_out(setup.error().message));
    budget_.spend(2 * setup->run.events);
    position_us_ = setup->run.ends.back().time_us;
    names_ = setup->run.scenario.cluster.names;
    if (goal().holds(check_steps(setup->variant, setup->run, problems_).world()))
      return fail("the goal holds before the first move: " + goal().text());
    return true;
  }

  bool check_solution() {
    const auto solved = play_attack(answer_, puzzle().solution);
    if (!solved) return fail("solution: " + solved.error().message);
    const lab::Timeline end = solved->run.at_step(solved->run.ends.size() - 1);
    const sim::World& world = end.world();
    budget_.spend(solved->run.events + world.steps());
    const std::string& wanted = goal().text();
    check_servers("goal.when", goal(), world, problems_);
    for (std::size_t i = 0; i < puzzle().advice.size(); ++i)
      check_servers(base::text("advice[", i, "].if"), puzzle().advice[i].holds, world, problems_);
    if (solved->is_too_long) return fail("solution: " + solved->failure);
    if (!solved->wins)
      fail(with_left_out(base::text("the solution does not reach the goal: ", wanted, "; at the end, ",
                                    server_states(wanted, world))));
    if (puzzle().promise > world.requests().size())
      fail(base::text("promise: expected one of the solution's ", world.requests().size(),
                      " requests, got ", puzzle().promise));
    return true;
  }

  bool check_defence(const lab::Moves& moves) {
    const Defence defence = against_repair(answer_, moves).finish();
    budget_.spend(defence.events);
    const std::string after = "after " + lab::labels_of(moves, names_) + ", ";
    if (defence.is_too_long)
      return fail(base::text(after, "the right option's run has more than ",
                             base::grouped(lab::kMaxAnswerWorldSteps), " events"));
    if (!defence.holds) return fail(after + "the goal is reached with the right option too");
    if (!defence.violation.empty())
      return fail(after + "the right option misses the goal, but is not safe: " + defence.violation);
    const auto run = run_in_parts(answer_, defence.variant).finish();
    budget_.spend(run ? 2 * run->events : defence.events);
    if (!run) return fail(after + "stopped: " + run.error().message);
    const std::size_t before = problems_.size();
    check_steps(defence.variant, *run, problems_);
    for (std::size_t i = before; i < problems_.size(); ++i) problems_[i].insert(0, after + "stopped: ");
    return true;
  }

  // The caller reports a budget that has run out.
  bool search(Rules rules, base::FunctionRef<bool(const lab::Moves&, bool)> visit) {
    const base::Status searched = search_attacks(answer_, rules, budget_, visit);
    if (!searched && !budget_.is_spent()) fail(searched.error().message);
    return searched.ok() && problems_.empty();
  }

  void check_attacks() {
    constexpr std::size_t kMaxProblems = 3;
    std::size_t attacks = 0;
    std::size_t winning = 0;
    const auto count = [&](const lab::Moves& moves, bool wins) {
      ++attacks;
      winning += wins ? 1U : 0U;
      if (wins) check_defence(moves);
      return problems_.size() < kMaxProblems;
    };
    // A repair may stop the attacks that won before, and open a hole of its own.
    const auto must_lose = [&](const lab::Moves& moves, bool wins) {
      return !wins || fail("with the right option, another sequence of moves reaches the goal: " +
                           lab::labels_of(moves, names_));
    };
    if (search(Rules::Broken, count) && search(Rules::Repaired, must_lose) && 2 * winning >= attacks)
      fail(base::text("expected most sequences of moves to fail, but ", winning, " of ", attacks,
                      " reach the goal"));
  }

  const lab::Answer& answer_;
  EventBudget& budget_;
  sim::TimeUs position_us_ = lab::kMaxAnswerUs;
  sim::Names names_;
  std::vector<std::string> problems_;
};

}  // namespace

std::vector<std::string> check_puzzle(const lab::Answer& answer, EventBudget& budget) {
  return PuzzleCheck(answer, budget).run();
}

}  // namespace raftarium::classroom
