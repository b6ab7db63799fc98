// Exercises that a teacher makes of a moment: the verdicts, the students' variants, and their judge.

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <string>

#include "base/prng.h"
#include "base/text.h"
#include "classroom/catalog/library.h"
#include "classroom/exercises/exercise.h"
#include "classroom/exercises/fairness.h"
#include "classroom/exercises/start.h"
#include "classroom/making/drafts.h"
#include "classroom/making/move_search.h"
#include "classroom/making/proofs.h"
#include "classroom/submissions/submission.h"
#include "hunt/random_runs/random_run.h"
#include "json/field_reader.h"
#include "lab/scenario/scenario_json.h"
#include "support/seeds.h"
#include "support/test.h"

namespace raftarium::classroom {
namespace making {
namespace {

using Act = sim::Command::Kind;
using Verdict = Draft::Verdict;

// S1 leads term 1 of five servers, and has written x=1, which `copies` followers have got. No reply has arrived.
lab::Timeline after_write(int copies, const std::string& settings = "", const std::string& more = "") {
  std::string actions = R"({"at": "0s", "do": "timeout", "node": "S1"},
    {"at": "1s", "do": "put", "through": "S1", "key": "x", "value": "1"}, {"at": "1s", "do": "deliver", "request": 1})";
  const auto scenario = lab::parse_scenario(
      "write.json",
      base::text(
          R"({"raftarium": 8, "title": "A write", "duration": "5s", "cluster": {"members": 5, "dialect": "paper", )",
          R"("pre_vote": false, "check_quorum": false)", settings, R"(}, "actions": [)", actions, more,
          "]}"));
  REQUIRE_MESSAGE(scenario.ok(), scenario.error().message);
  lab::Timeline run(*scenario);
  run.run_until(1'000'000);
  for (int follower = 2; follower < 2 + copies; ++follower) {
    const auto is_write = [&](const auto& flight) {
      return flight.second.to() == raft::NodeId(static_cast<std::uint64_t>(follower)) &&
             !flight.second.message.entries.empty();
    };
    const auto flight = std::find_if(run.world().flights().begin(), run.world().flights().end(), is_write);
    REQUIRE(flight != run.world().flights().end());
    REQUIRE(run.act({.kind = Act::Deliver, .message = flight->first, .at_once = true}).ok());
  }
  return run;
}

lab::Timeline after_crash(int copies, const std::string& settings = "") {
  lab::Timeline run = after_write(copies, settings);
  REQUIRE(run.act(act(Act::DropAll)).ok());
  REQUIRE(run.act(act(Act::Crash, raft::NodeId(1))).ok());
  return run;
}

std::unique_ptr<Drafts> drafts_of(const lab::Timeline& run, const std::string& typed = "") {
  auto drafts = std::make_unique<Drafts>(run, typed);
  for (std::int64_t left = 5000; !drafts->advance(left); left = 5000) continue;
  return drafts;
}

const Draft& goal_named(const Drafts& drafts, const std::string& label) {
  const auto found = std::ranges::find(drafts.goals(), label, &Draft::label);
  REQUIRE_MESSAGE(found != drafts.goals().end(), label, drafts.problem());
  return *found;
}

Exercise exercise_of(const Drafts& drafts, const Draft& draft, const std::string& task = "") {
  const auto file = drafts.file_of(draft, task, {"", "Look at S2."});
  REQUIRE_MESSAGE(file.ok(), draft.label, ": ", file.error().message);
  return read_exercise(file->name, file->json).value();
}

Exercise edited(const Exercise& exercise, const auto& edit) {
  json::Json root = json::Json::parse(exercise.text);
  edit(root);
  const auto read = read_exercise("edited.json", root.dump());
  REQUIRE_MESSAGE(read.ok(), read.error().message);
  return *read;
}

// With every kind of move that students have, and with the clock.
bool is_reached_at_random(const Exercise& exercise, base::Prng& prng) {
  lab::Timeline start(exercise.scenario);
  go_to_start(start).finish();
  sim::World world = start.world();
  const auto server = [&] {
    return raft::NodeId(1 + prng.below(static_cast<std::uint32_t>(world.members().size())));
  };
  for (int move = 0; move < 300; ++move) {
    sim::Command command =
        act(prng.below(2) == 0 ? Act::Deliver : kStudentMoves.at(prng.below(kStudentMoves.size())));
    if (sim::is_about_message(command.kind)) {
      auto flight = world.flights().begin();
      for (std::uint32_t skipped = prng.below(4); skipped > 0 && flight != world.flights().end(); --skipped)
        ++flight;
      if (flight == world.flights().end()) continue;
      command.message = flight->first;
      command.at_once = command.kind == Act::Deliver;
      command.delay_us = command.kind == Act::Delay ? 300'000 : 0;
    } else if (command.kind == Act::Put || command.kind == Act::Read) {
      command = {.kind = command.kind,
                 .node = server(),
                 .key = "x",
                 .value = command.kind == Act::Put ? std::to_string(100 + move) : ""};
    } else if (command.kind != Act::HealAll && command.kind != Act::DropAll) {
      command.node = server();
      if (command.kind == Act::Cut || command.kind == Act::Heal) command.peer = server();
    }
    if (world.check(command)) REQUIRE(world.apply(command).ok());
    const sim::TimeUs until_us = world.now_us() + (prng.below(5) == 0 ? 100'000 : -1);
    while (!exercise.goals.front().reached.holds(world) && world.next_due_us() <= until_us) world.step();
    if (exercise.goals.front().reached.holds(world)) return true;
  }
  return false;
}

TEST_CASE(
    "an entry on two of five servers can be lost or committed, and one on three of its term cannot be lost") {
  const auto two = drafts_of(after_crash(1));
  EXPECT(goal_named(*two, "x=1 is lost").verdict == Verdict::Possible);
  EXPECT(count_moves(goal_named(*two, "x=1 is lost").solution) <= 4);
  EXPECT(goal_named(*two, "x=1 is committed").verdict == Verdict::Possible);
  EXPECT(goal_named(*two, "S5 becomes leader").brief == "possible in 2 moves");
  EXPECT(goal_named(*two, "Two leaders in one term").detail.contains("Election Safety"));
  EXPECT(goal_named(*two, "A read is stale").verdict == Verdict::Impossible);
  EXPECT(two->questions().size() >= 8);

  const auto three = drafts_of(after_crash(2), "entry 1 disappears");
  EXPECT(
      goal_named(*three, "x=1 is lost").detail.starts_with("A majority has stored x=1 in its own term 1"));
  EXPECT(goal_named(*three, "entry 1 disappears").verdict == Verdict::Impossible);

  lab::Timeline committed = after_write(0);
  committed.run_until(2'000'000);
  const auto all = drafts_of(committed);
  EXPECT(goal_named(*all, "x=1 is lost").detail.contains("because it is committed"));
  EXPECT_FALSE(std::ranges::contains(all->goals(), "x=1 is committed", &Draft::label));

  // Only the leader knows of the commit, and it crashes.
  lab::Timeline forgotten = after_write(0);
  while (!forgotten.world().checkers().committed_term(raft::Index(1))) forgotten.step_event();
  REQUIRE(forgotten.act(act(Act::Crash, raft::NodeId(1))).ok());
  EXPECT(goal_named(*drafts_of(forgotten, "x=1 is committed"), "x=1 is committed").verdict ==
         Verdict::Unfit);
}

TEST_CASE(
    "nothing is called impossible with a bug, a lease, a wiped disk, a forced cluster or given logs") {
  const auto verdict = [](const lab::Timeline& run, const char* goal) {
    return goal_named(*drafts_of(run), goal).verdict;
  };
  EXPECT(verdict(after_crash(2, R"(, "bugs": ["log_not_compared"])"), "x=1 is lost") == Verdict::Possible);
  EXPECT(verdict(after_crash(2, R"(, "bugs": ["second_vote"])"), "Two leaders in one term") !=
         Verdict::Impossible);
  lab::Timeline unconfirmed = after_write(0, R"(, "bugs": ["read_without_quorum"])");
  unconfirmed.run_until(2'000'000);
  EXPECT(verdict(unconfirmed, "A read is stale") == Verdict::Possible);
  lab::Scenario leased = starting_here(after_crash(0));
  leased.cluster.lease_reads = leased.cluster.check_quorum = true;
  leased.actions.resize(1);
  lab::Timeline with_lease(leased);
  with_lease.run_until(900'000);
  EXPECT(verdict(with_lease, "A read is stale") != Verdict::Impossible);
  for (const sim::Command& harm :
       {act(Act::Wipe, raft::NodeId(1)),
        sim::Command{.kind = Act::Restart, .node = raft::NodeId(1), .force_new_cluster = true}}) {
    lab::Timeline run = after_crash(2);
    REQUIRE(run.act(harm).ok());
    EXPECT(verdict(run, "x=1 is lost") != Verdict::Impossible);
  }
  EXPECT(verdict(lab::Timeline(built_in_scenario("figure_7").value()), "Two leaders in one term") !=
         Verdict::Impossible);
}

TEST_CASE("a typed goal that is true already, or not understood, makes no exercise") {
  for (const char* typed : {"no leader", "entry 9 is lost", "S9 leads", "it rains"}) {
    const auto drafts = drafts_of(after_crash(1), typed);
    EXPECT(goal_named(*drafts, typed).verdict == Verdict::Unfit);
    EXPECT_FALSE(goal_named(*drafts, typed).detail.empty());
  }
}

TEST_CASE("the teacher's own later moves are a solution where the search has none") {
  lab::Timeline run = after_crash(1);
  const lab::Position start = run.position();
  const std::string goal = R"(any(value("y") == "7"))";
  EXPECT(goal_named(*drafts_of(run, goal), goal).verdict == Verdict::Unknown);
  run.run_until(2'500'000);
  REQUIRE(run.act(put("y", "7")).ok());
  run.run_until(4'500'000);
  run.seek(start);
  const auto drafts = drafts_of(run, goal);
  EXPECT(goal_named(*drafts, goal).brief == "possible in 1 move");
  const Exercise own = exercise_for(exercise_of(*drafts, goal_named(*drafts, goal)), "ada");
  EXPECT(judge(own, perform(own, own.samples.front()).value()).solved);
}

TEST_CASE(
    "each student starts at the teacher's moment, with other names and values, and cannot hand in another's work") {
  const lab::Timeline run = after_write(1);
  const auto drafts = drafts_of(run);
  const Exercise exercise =
      exercise_of(*drafts, goal_named(*drafts, "x=1 is lost"), "S2 has x = 1 of term 1. Lose x=1.");
  EXPECT(check(exercise, 5).empty());
  std::set<std::string> tasks;
  for (int student = 0; student < 20; ++student) {
    const Exercise own = exercise_for(exercise, base::text("student", student));
    lab::Timeline begun(own.scenario);
    go_to_start(begun).finish();
    EXPECT(begun.event_count() == run.event_count());
    EXPECT(begun.world().flights().size() == run.world().flights().size());
    const std::string name = begun.world().name(raft::NodeId(2));
    const std::string value = begun.world().requests()[0].written();
    EXPECT(own.task == base::text(name, " has x = ", value, " of term 1. Lose x=", value, '.'));
    EXPECT(own.hints == std::vector{"Look at " + name + '.'});
    tasks.insert(own.task);
  }
  EXPECT(tasks.size() > 15);
  const Exercise ada = exercise_for(exercise, "ada");
  const Work work = perform(ada, ada.samples.front()).value();
  EXPECT(judge(ada, work).solved);
  EXPECT(judge(exercise_for(exercise, "ben"), work).refused.contains("another student's work"));
  EXPECT((is_work_of(exercise, "ada", 0, *work.recording) &&
          !is_work_of(exercise, "ben", 0, *work.recording)));
}

TEST_CASE("a move in the setup, a forbidden move and a false claim earn no point") {
  const auto drafts = drafts_of(after_crash(2));
  const Exercise lost = exercise_of(*drafts, goal_named(*drafts, "x=1 is lost"));
  const Exercise leads = exercise_of(*drafts, goal_named(*drafts, "S5 becomes leader"));
  EXPECT(judge(lost, {kCannotBeDone, std::nullopt, "Any words."}).solved);
  EXPECT_FALSE(judge(leads, {kCannotBeDone, std::nullopt, "Any words."}).solved);
  EXPECT(fails_at_first(leads, {.exercise = "", .work = {}, .attempts = 2, .first_answer = kCannotBeDone}));
  EXPECT_FALSE(
      fails_at_first(lost, {.exercise = "", .work = {kCannotBeDone, std::nullopt}, .attempts = 1}));
  EXPECT(fairness_of(lost).random_percent == 100);

  lab::Timeline early(leads.scenario);
  early.run_until(500'000);
  REQUIRE(early.act(act(Act::Timeout, raft::NodeId(5))).ok());
  early.run_until(1'000'000);
  EXPECT(judge(leads, {"", early.recording(false)}).refused ==
         "it has a move before the start of the exercise");

  for (const sim::Command& harm :
       {act(Act::Wipe, raft::NodeId(1)),
        sim::Command{.kind = Act::Restart, .node = raft::NodeId(1), .force_new_cluster = true}})
    EXPECT(judge(lost, perform(lost, {{{harm, 1'000'000}}, "", ""}).value()).says.contains("not allowed"));

  // The clock alone elects somebody, but only after the exercise's end.
  const Exercise anyone =
      edited(leads, [](json::Json& root) { root["goals"][0]["when"] = "leaders == 1"; });
  lab::Timeline waiting(anyone.scenario);
  waiting.run_until(4'000'000);
  REQUIRE(waiting.world().leader() != raft::kNone);
  EXPECT_FALSE(judge(anyone, {"", waiting.recording(false)}).solved);
}

TEST_CASE("check refuses a false claim, a start that never comes, and a saved run without a start") {
  const auto drafts = drafts_of(after_crash(1));
  const Exercise lost = exercise_of(*drafts, goal_named(*drafts, "x=1 is lost"));
  const auto complaint = [](const Exercise& exercise) {
    const std::vector<std::string> all = check(exercise, 0);
    return all.empty() ? "" : all.front();
  };
  EXPECT(complaint(edited(lost, [](json::Json& root) {
           root.erase("solution");
           root.erase("par");
           root["impossible"] = "It is on two servers.";
         })).contains("marked as impossible, but the goal can be reached in"));
  EXPECT(complaint(edited(lost, [](json::Json& root) {
           root["scenario"]["actions"].erase(2);
         })).contains("start"));
  const Exercise question = exercise_of(*drafts, drafts->questions().front());
  EXPECT(complaint(question).empty());
  EXPECT(complaint(edited(question, [](json::Json& root) {
           root["scenario"].erase("start");
           root["misconception"] = "None.";
         })).contains("the question is about an empty cluster"));
}

TEST_CASE(
    "at random moments, each possible goal is solved in every variant, and no impossible one is ever reached") {
  std::map<Verdict, int> counts;
  const test::Seeds seeds = test::seeds_of("RAFTARIUM_MADE_EXERCISES", {1, test::sized(4, 12, 300)});
  for (std::uint64_t seed = seeds.first; seed <= seeds.last; ++seed) {
    base::Prng prng(seed);
    lab::Scenario scenario = new_cluster();
    scenario.cluster.seed = seed;
    scenario.cluster.members = 3 + 2 * prng.below(2);
    if (seed % 2 == 0) scenario = hunt::play_random_run({hunt::profile_named("swarm")}, seed).scenario;
    lab::Timeline run(scenario);
    run.run_until(std::min<sim::TimeUs>(scenario.end_us(), prng.between(0, 2'000'000)));
    for (std::uint32_t moves = prng.below(14); moves > 0; --moves) {
      const auto& flights = run.world().flights();
      const raft::NodeId node(1 + prng.below(static_cast<std::uint32_t>(scenario.cluster.members)));
      sim::Command move = moves % 5 == 0 ? put("x", std::to_string(moves))
                                         : act(moves % 3 == 0 ? Act::Crash : Act::Timeout, node);
      if (!flights.empty() && prng.below(2) == 0)
        move = {.kind = Act::Deliver, .message = flights.begin()->first, .at_once = true};
      if (run.act(move) && move.kind == Act::Put) run.run_until(run.now_us() + prng.between(0, 120'000));
    }
    const auto drafts = drafts_of(run);
    CAPTURE(seed);
    REQUIRE_MESSAGE(drafts->problem().empty(), drafts->problem());
    std::vector<Draft> all = drafts->goals();
    if (!drafts->questions().empty()) all.push_back(drafts->questions()[seed % drafts->questions().size()]);
    for (const Draft& draft : all) {
      CAPTURE(draft.label);
      ++counts[draft.verdict];
      if (!draft.is_ready()) continue;
      const Exercise exercise = exercise_of(*drafts, draft);
      for (const char* student : {"", "ada", "ben"}) {
        const Exercise own = exercise_for(exercise, student);
        const auto work = perform(own, own.samples.front());
        EXPECT((work && judge(own, *work).solved));
        if (!draft.table_file.empty()) continue;  // it shows only the logs
        lab::Timeline begun(own.scenario);
        go_to_start(begun).finish();
        EXPECT((begun.event_count() == run.event_count() && begun.now_us() == run.now_us()));
      }
      for (int attempt = 0; draft.verdict == Verdict::Impossible && attempt < 5; ++attempt)
        EXPECT_FALSE(is_reached_at_random(exercise, prng));
    }
  }
  EXPECT((counts[Verdict::Possible] >= 3 && counts[Verdict::Impossible] >= 3));
  MESSAGE(counts[Verdict::Possible], " possible, ", counts[Verdict::Impossible], " impossible, ",
          counts[Verdict::Unknown], " not known");
}

}  // namespace
}  // namespace making
}  // namespace raftarium::classroom
