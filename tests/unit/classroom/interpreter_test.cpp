// The steps that lessons, answers and exercises share.

#include "classroom/tasks/interpreter.h"

#include "classroom/quiz/trial.h"
#include "classroom/tasks/challenge.h"
#include "support/test.h"

namespace raftarium::classroom {
namespace {

lab::TaskStep first_step() {
  lab::TaskStep step;
  step.scenario = lab::parse_scenario("three", R"({"raftarium": 8, "title": "Three", "duration": "20s",
      "cluster": {"members": 3, "pre_vote": false}})")
                      .value();
  step.until.holds = lab::Predicate::parse("leaders == 1").value();
  return step;
}

StepRun play_whole(TaskRuns& runs, const lab::TaskStep& step) {
  EventBudget budget;
  REQUIRE(open_step(runs, step).ok());
  REQUIRE(begin_step(runs, step).finish().ok());
  return run_step(*runs.first(), step, budget).finish();
}

}  // namespace

TEST_SUITE("the interpreter of tasks") {
  TEST_CASE("a condition that holds already ends a step at once, unless the step waits for an event") {
    OwnRuns runs;
    lab::TaskStep step = first_step();
    const StepRun elected = play_whole(runs, step);
    REQUIRE(elected.reached);
    step.scenario.reset();
    const std::uint64_t steps = runs.first()->world().steps();
    EXPECT((play_whole(runs, step).reached && runs.first()->world().steps() == steps));
    step.until.check = lab::Until::Check::EachEvent;
    EXPECT((play_whole(runs, step).reached && runs.first()->world().steps() == steps + 1));
  }

  TEST_CASE("stops come in their order, and one that comes after the end is left out") {
    OwnRuns runs;
    lab::TaskStep step = first_step();
    for (const char* when : {"S1.term >= 1", "leaders == 2"})
      step.stops.push_back({lab::Predicate::parse(when).value(), when});
    const StepRun run = play_whole(runs, step);
    REQUIRE(run.stops.size() == 1);
    EXPECT(run.stops.front().time_us < run.end.time_us);
  }

  TEST_CASE("both runs of a comparison get every possible action, until a step opens another scenario") {
    OwnRuns runs;
    play_whole(runs, first_step());
    lab::TaskStep step;
    step.compares =
        "check_quorum=" + std::string(runs.first()->scenario().cluster.check_quorum ? "false" : "true");
    step.acts = {act(sim::Command::Kind::Restart, raft::NodeId(1)),
                 act(sim::Command::Kind::Crash, raft::NodeId(2))};
    EXPECT_FALSE(begin_step(runs, step).finish().ok());  // S1 is running
    REQUIRE(runs.second() != nullptr);
    EXPECT(runs.second()->now_us() == runs.first()->now_us());
    for (const lab::Timeline* run : {runs.first(), runs.second()})
      EXPECT(run->world().process(raft::NodeId(2)) != sim::ProcessState::Running);
    play_whole(runs, first_step());
    EXPECT(runs.second() == nullptr);
  }

  TEST_CASE("a challenge counts its goals in order, and allows only the actions that it lists") {
    using Kind = sim::Command::Kind;
    OwnRuns runs;
    play_whole(runs, first_step());
    lab::Challenge challenge;
    for (const char* when : {"leaders == 0", "leaders == 1"})
      challenge.goals.push_back({lab::Predicate::parse(when).value(), when});
    EXPECT(challenge.goals_reached(runs.first()->world()) == 0);
    EXPECT(challenge.goals_reached(runs.first()->world(), 1) == 2);
    EXPECT(challenge.limit_of(Kind::Crash) == lab::Challenge::kUnlimited);
    EXPECT(challenge.limit_of(Kind::AddServer) == 0);
    challenge.allowed = {{Kind::AddServer, 2}};
    EXPECT((challenge.limit_of(Kind::Crash) == 0 && challenge.limit_of(Kind::AddServer) == 2));
  }
}

}  // namespace raftarium::classroom
