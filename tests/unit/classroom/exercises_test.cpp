#include <algorithm>
#include <fstream>
#include <iterator>
#include <memory>
#include <set>
#include <utility>

#include "classroom/exercises/exercise.h"
#include "classroom/submissions/submission.h"
#include "lab/scenario/release.h"
#include "support/seeds.h"
#include "support/test.h"

namespace raftarium::classroom {

namespace {

const char* const kSmall = R"({
  "exercise": 1, "title": "Lead", "misconception": "Nobody can lead.", "task": "Make S1 lead, with x = blue.",
  "own_words": ["blue"], "par": 1,
  "goals": [{"when": "S1.role == leader", "says": "S1 leads"}],
  "allowed": {"timeout": 1, "put": 1},
  "advice": [{"if": "S2.role == leader", "says": "S2 leads, not S1."}],
  "solution": {"do": [{"at_ms": 10, "do": "timeout", "node": "S1"}]},
  "wrong": [{"do": [{"at_ms": 10, "do": "timeout", "node": "S2"}], "hears": "not S1"}],
  "scenario": {"raftarium": 2, "title": "Lead", "duration_ms": 2000,
    "cluster": {"members": 3, "election_ticks": 1000, "latency_mean_us": 0}}
})";

Exercise small() {
  auto exercise = read_exercise("lead.json", kSmall);
  REQUIRE_MESSAGE(exercise.ok(), exercise.error().message);
  return *exercise;
}

std::string with(std::string text, const std::string& what, const std::string& instead) {
  const std::size_t at = text.find(what);
  REQUIRE(at != std::string::npos);
  return text.replace(at, what.size(), instead);
}

std::string mistake(const std::string& what, const std::string& instead) {
  const auto exercise = read_exercise("lead.json", with(kSmall, what, instead));
  return exercise ? "" : exercise.error().message;
}

lab::Action timeout_of(std::uint64_t node) {
  lab::Action action;
  action.command.kind = sim::Command::Kind::Timeout;
  action.command.node = raft::NodeId(node);
  action.at_us = 10'000;
  return action;
}

}  // namespace

TEST_CASE("Every exercise can be solved by every student, and mistakes get helpful feedback") {
  const std::size_t students = test::sized(1, 3, 12);
  REQUIRE(exercises().size() >= 24);
  std::set<std::string> misconceptions;
  std::set<ExerciseKind> kinds;
  for (const Exercise& exercise : exercises()) {
    CAPTURE(exercise.name);
    for (const std::string& what : check(exercise, students)) FAIL(what);
    misconceptions.insert(exercise.misconception);
    kinds.insert(exercise.kind());
    if (exercise.kind() == ExerciseKind::Level) continue;  // each turn explains its own mistakes
    EXPECT(exercise.samples.size() >= 3 - (exercise.answers.size() == 2 ? 1 : 0));
    EXPECT(exercise.hints.size() == 3);
  }
  EXPECT(misconceptions.size() == exercises().size());
  EXPECT(kinds.size() == 5);
}

TEST_CASE("Every case of every exercise plays the newest version") {
  for (const Exercise& exercise : exercises()) {
    CAPTURE(exercise.name);
    for (std::size_t i = 0; i < exercise.cases; ++i)
      EXPECT(case_of(exercise, i).value().scenario.cluster.version == sim::kNewestVersion);
  }
}

TEST_CASE("Every student who is told to watch a safety property being violated sees it") {
  std::size_t watched = 0;
  for (const Exercise& exercise : exercises()) {
    if (!exercise.task.contains("watch how a safety property")) continue;
    ++watched;
    for (std::size_t student = 0; student < test::sized(3, 20, 200); ++student) {
      const Exercise own = exercise_for(exercise, "student" + std::to_string(student));
      lab::Run run(std::make_shared<const lab::Scenario>(own.scenario));
      run.run_until(own.scenario.end_us(), {});
      const auto& broken = run.world().violations();
      const auto is_shown = [&](const sim::Violation& one) { return !own.leaves_unsaid(one.property); };
      EXPECT_MESSAGE(std::ranges::any_of(broken, is_shown), exercise.name, " of ", student);
    }
  }
  EXPECT(watched == 4);
}

TEST_CASE("A task says what to press") {
  for (const Exercise& exercise : exercises()) {
    CAPTURE(exercise.name);
    // Predictions are about the future, so their tasks do not say what to press.
    if (exercise.kind() == ExerciseKind::Predict || exercise.scenario.actions.empty()) continue;
    EXPECT(exercise.task.contains("Press Play"));
  }
}

TEST_CASE("Promises that reveal the answer are hidden while the question is open") {
  const Exercise& exercise = *find_exercise("forgotten_vote");
  EXPECT(exercise.leaves_unsaid(sim::Property::OneVote));
  EXPECT_FALSE(exercise.leaves_unsaid(sim::Property::ElectionSafety));
  const auto complaints = [&](const std::string& unsaid) {
    const auto changed =
        read_exercise("forgotten_vote.json", with(exercise.text, "[\"one vote a term\"]", unsaid));
    if (!changed) return changed.error().message;
    const std::vector<std::string> all = check(*changed, 0);
    return all.empty() ? std::string() : all.front();
  };
  EXPECT(complaints("[\"one vote a term\"]").empty());
  EXPECT(complaints("[]").contains(
      "\"one vote a term\" is broken before any action; should it be \"unsaid\"?"));
  EXPECT(complaints("[\"one vote a term\", \"election safety\"]").contains("all broken promises are"));
  EXPECT(complaints("[\"one vote\"]").contains("one vote a term"));
  for (const char* name : {"early_answer", "generous_voter"})
    EXPECT(find_exercise(name)->leaves_unsaid(sim::Property::OneVote));
}

TEST_CASE("Each student has a variant that never changes") {
  const Exercise& exercise = *find_exercise("stale_read");
  const Exercise ada = exercise_for(exercise, "Ada@example.org");
  const Exercise again = exercise_for(exercise, " ada@EXAMPLE.org\n");
  const Exercise ben = exercise_for(exercise, "ben@example.org");
  EXPECT(ada.task == again.task);
  EXPECT(lab::to_json(ada.scenario, false) == lab::to_json(again.scenario, false));
  EXPECT(ada.task != ben.task);
  EXPECT(!ada.task.contains("blue"));
  EXPECT(ada.scenario.cluster.seed != ben.scenario.cluster.seed);
  EXPECT(exercise_for(exercise, "").task == exercise.task);

  const auto work = perform(ada, ada.samples.front());
  REQUIRE(work.ok());
  EXPECT(judge(ada, *work).solved);
  const Judgement stolen = judge(ben, *work);
  EXPECT_FALSE(stolen.solved);
  EXPECT(stolen.refused.contains("another student's"));
}

TEST_CASE("In a student's variant, a name and its S-number still mean the same server") {
  const auto exercise = read_exercise("named.json", R"({
    "exercise": 1, "title": "T", "misconception": "M", "task": "Make ams lead.", "par": 1, "allowed": {"timeout": 1},
    "goals": [{"when": "ams.role == leader and S2.role == leader", "says": "ams leads"}],
    "solution": {"do": [{"at": "10ms", "do": "timeout", "node": "ams"}]},
    "scenario": {"raftarium": 8, "title": "T", "duration": "0.9s",
                 "cluster": {"members": ["fra", "ams", "iad"], "election_timeout": "1s"}}})");
  REQUIRE_MESSAGE(exercise.ok(), exercise.error().message);
  bool moved = false;
  for (const char* student : {"ada", "ben", "cy", "dee"}) {
    const Exercise own = exercise_for(*exercise, student);
    moved = moved || own.scenario.cluster.names.of(raft::NodeId(2)) != "ams";
    const auto work = perform(own, own.samples.front());
    REQUIRE_MESSAGE(work.ok(), work.error().message);
    EXPECT(judge(own, *work).solved);
  }
  EXPECT(moved);
}

TEST_CASE("The answer whose row wins the experiment is right, in any order of the answers") {
  const Exercise& exercise = *find_exercise("best_leader_site");
  std::set<std::size_t> winners;
  for (int student = 0; student < 12; ++student) {
    const Exercise own = exercise_for(exercise, std::to_string(student));
    winners.insert(own.experiment.winner);
    for (const lab::TaskChoice& answer : own.answers)
      EXPECT(judge(own, {answer.says, std::nullopt}).solved == (answer.row == own.experiment.winner));
  }
  EXPECT(winners.size() == 3);
}

TEST_CASE("An experiment needs a winner and a figure, and a row needs an experiment") {
  const auto says = [](const std::string& what, const std::string& instead, const std::string& part) {
    const auto read = read_exercise("lead.json", with(kSmall, what, instead + what));
    return !read.ok() && read.error().message.contains(part);
  };
  const std::string par = R"("par")";
  EXPECT(says(par, R"("experiment": {}, "lowest": "p50_ms", )", R"("experiment" needs "winner")"));
  EXPECT(says(par, R"("experiment": {}, "winner": 1, )", "lowest"));
  EXPECT(says(par, R"("experiment": "figure_16", "lowest": "p50_ms", "winner": 1, )",
              "experiment: expected an object"));
  EXPECT(says(par, R"("question": "Q", "answers": [{"says": "A", "row": 1, "why": "W"}], )",
              R"("row" needs an "experiment")"));
}

TEST_CASE("Manual actions are counted and limited") {
  const Exercise exercise = small();
  Sample twice = exercise.samples.front();
  twice.acts.insert(twice.acts.begin(), timeout_of(2));
  const auto work = perform(exercise, twice);
  REQUIRE(work.ok());
  const Judgement judgement = judge(exercise, *work);
  EXPECT(judgement.acts == 2);
  EXPECT_FALSE(judgement.solved);
  EXPECT(judgement.says == "\"time out\" is allowed once here, and was used 2 times.");

  Sample other;
  other.acts.push_back(timeout_of(1));
  other.acts.back().command.kind = sim::Command::Kind::Isolate;
  EXPECT(judge(exercise, *perform(exercise, other)).says == "\"isolate\" is not allowed in this exercise.");
}

TEST_CASE("Cutting both directions of a link counts once") {
  std::size_t cut = 0;
  for (const Exercise& exercise : exercises()) {
    CAPTURE(exercise.name);
    Sample whole = exercise.samples.front();
    whole.acts.clear();
    for (const lab::Action& act : exercise.samples.front().acts) {
      whole.acts.push_back(act);
      if (act.command.kind != sim::Command::Kind::Cut) continue;
      ++cut;
      whole.acts.push_back(act);
      std::swap(whole.acts.back().command.node, whole.acts.back().command.peer);
    }
    const auto work = perform(exercise, whole);
    REQUIRE_MESSAGE(work.ok(), work.error().message);
    const Judgement judgement = judge(exercise, *work);
    EXPECT_MESSAGE(judgement.solved, judgement.says);
    EXPECT(judgement.acts <= exercise.par);
  }
  EXPECT(cut >= 3);
}

TEST_CASE("Limits count links, not directions") {
  const Exercise& exercise = *find_exercise("majority_overwritten");  // allows cutting two links
  lab::Journal journal;
  const auto cut = [&](std::uint64_t from, std::uint64_t to) {
    sim::Command command;
    command.kind = sim::Command::Kind::Cut;
    command.node = raft::NodeId(from);
    command.peer = raft::NodeId(to);
    journal.push_back({journal.size(), 0, command});
    return beyond_allowed(exercise, journal);
  };
  EXPECT(cut(1, 5).empty());
  EXPECT(cut(5, 1).empty());
  EXPECT(cut(2, 5).empty());
  EXPECT(cut(5, 2).empty());
  EXPECT(acts_of(journal).size() == 2);
  EXPECT(cut(3, 5) == "\"cut\" is allowed 2 times here, and was used 3 times.");
  EXPECT(acts_of({journal[0], journal[2], journal[4]}).size() == 3);

  // The two directions of a link may be cut at different times.
  journal.clear();
  EXPECT(cut(1, 5).empty());
  EXPECT(cut(2, 5).empty());
  EXPECT(cut(5, 1).empty());
  EXPECT(cut(5, 2).empty());
  EXPECT(cut(5, 3) == "\"cut\" is allowed 2 times here, and was used 3 times.");
}

TEST_CASE("A limit for single links allows the same as the solution's actions on several links") {
  using Kind = sim::Command::Kind;
  struct OneByOne {
    const char* exercise;
    Kind kind;
    std::vector<std::pair<std::uint64_t, std::uint64_t>> links;  // the last one exceeds the limit
  };
  const OneByOne all[] = {
      {"confident_leader", Kind::Cut, {{1, 2}, {1, 3}, {2, 3}}},
      {"stale_read", Kind::Cut, {{1, 2}, {1, 3}, {2, 3}}},
      {"half_a_cluster", Kind::Cut, {{1, 3}, {1, 4}, {2, 3}, {2, 4}, {1, 2}}},
      {"eager_follower", Kind::Heal, {{3, 1}, {3, 2}, {1, 2}}},
  };
  for (const OneByOne& one : all) {
    CAPTURE(one.exercise);
    const Exercise& exercise = *find_exercise(one.exercise);
    Sample sample = exercise.samples.front();
    const auto at_once = std::ranges::find_if(sample.acts, [&](const lab::Action& act) {
      if (one.kind == Kind::Heal) return act.command.kind == Kind::HealAll;
      return act.command.kind == Kind::Isolate || act.command.kind == Kind::Partition;
    });
    REQUIRE(at_once != sample.acts.end());
    lab::Action act = *at_once;
    auto place = sample.acts.erase(at_once);
    for (const auto& [from, to] : one.links) {
      for (const bool back : {false, true}) {
        act.command = {};
        act.command.kind = one.kind;
        act.command.node = raft::NodeId(back ? to : from);
        act.command.peer = raft::NodeId(back ? from : to);
        place = std::next(sample.acts.insert(place, act));
      }
      const auto work = perform(exercise, sample);
      REQUIRE_MESSAGE(work.ok(), work.error().message);
      const std::string beyond = beyond_allowed(exercise, lab::journal_of(*work->recording));
      const bool is_last = std::pair(from, to) == one.links.back();
      EXPECT(beyond.empty() != is_last);
      const bool is_enough = std::pair(from, to) == one.links[one.links.size() - 2];
      if (is_enough) EXPECT(judge(exercise, *work).solved);
    }
  }
}

TEST_CASE("A recording that differs is refused, and only another release may excuse it") {
  for (const Exercise& own : {small(), exercise_for(*find_exercise("play_leader"), "ada")}) {
    Work work = perform(own, own.samples.front()).value();
    REQUIRE(judge(own, work).solved);
    lab::Recording& recording = work.recording.value().recording.value();
    EXPECT(recording.release == lab::this_release());
    ++recording.digest;
    for (const std::string release : {lab::this_release(), "0.1.2", ""}) {
      CAPTURE(release);
      recording.release = release;
      const Judgement judgement = judge(own, work);
      EXPECT_FALSE(judgement.solved);
      EXPECT(judgement.refused.starts_with("the replay does not match the recording"));
      EXPECT(judgement.refused.contains(release));
      EXPECT(judgement.refused.ends_with("see CHANGELOG.md.") == (release != lab::this_release()));
    }
  }
}

TEST_CASE("A submission's file names the release of each recording, and its link does not") {
  const Exercise own = small();
  const Submission submission{"ada", {{own.name, own.revision, perform(own, own.samples.front()).value()}}};
  const auto release_in = [](const std::string& text) {
    const Work work = read_submission("ada", text).value().exercises.at(0).work;
    return work.recording.value().recording.value().release;
  };
  EXPECT(release_in(to_json(submission)) == lab::this_release());
  EXPECT(release_in(to_link(submission).value()).empty());
}

TEST_CASE("More actions than needed solve it, too, with a message") {
  const Exercise exercise = small();
  Sample more = exercise.samples.front();
  more.acts.insert(more.acts.begin(), timeout_of(1));
  more.acts.front().command.kind = sim::Command::Kind::Put;
  more.acts.front().command.key = "x";
  const Judgement judgement = judge(exercise, *perform(exercise, more));
  EXPECT(judgement.solved);
  EXPECT(judgement.says == "Solved with 2 actions. It can be done with 1.");
}

TEST_CASE("Errors in an exercise have their position") {
  EXPECT(mistake("\"par\": 1,", "").contains("\"goals\" and \"par\""));
  const std::string misspelt = mistake("\"task\"", "\"tusk\"");
  EXPECT(misspelt.rfind("lead.json:2:", 0) == 0);
  EXPECT(misspelt.contains("tusk: unknown field (did you mean \"task\"?)"));
  EXPECT(mistake("S1.role == leader", "S7.role == leader").contains("goals[0].when"));
  EXPECT(mistake("\"members\": 3", "\"members\": 0").rfind("lead.json:10:28: cluster.members", 0) == 0);
  EXPECT(mistake("\"timeout\": 1", "\"timeuot\": 1").contains("did you mean \"timeout\""));
  EXPECT(mistake("\"do\": \"timeout\", \"node\": \"S1\"", "\"do\": \"explode\"").contains("solution.do"));
  EXPECT(read_exercise("lead.json", "[]").error().message.contains("expected an object"));
  EXPECT(read_exercise("lead.json", "{}").error().message.contains("\"scenario\" is missing"));
}

TEST_CASE("An error in the actions of a sample has one position, which is in the file") {
  EXPECT(mistake(R"("timeout", "node": "S1")", R"("TIMEOUT", "node": "S1")") ==
         R"(lead.json:7:43: solution.do[0].do: unknown action "TIMEOUT" (did you mean "timeout"?))");
  EXPECT(mistake(R"("node": "S2")", R"("node": "S7")")
             .starts_with("lead.json:8:60: wrong[0].do[0].node: expected S1"));
  EXPECT(mistake("\"at_ms\": 10", "\"at_ms\": 1.0e1").empty());
}

TEST_CASE("The README's example is an exercise") {
  std::ifstream file(RAFTARIUM_CLASSROOM_README);
  const std::string page{std::istreambuf_iterator<char>(file), {}};
  const auto exercise = read_exercise("README.md", page);
  REQUIRE_MESSAGE(exercise.ok(), exercise.error().message);
  for (const std::string& what : check(*exercise, 3)) FAIL(what);
}

TEST_CASE("Unusable exercises are found") {
  const auto complaints = [](const std::string& what, const std::string& instead) {
    const auto exercise = read_exercise("lead.json", with(kSmall, what, instead));
    REQUIRE_MESSAGE(exercise.ok(), exercise.error().message);
    std::string all;
    for (const std::string& line : check(*exercise, 0)) all += line + "\n";
    return all;
  };
  EXPECT(complaints("\"par\": 1", "\"par\": 1").empty());
  EXPECT(complaints("S1.role == leader", "S1.role == follower").contains("without doing anything"));
  EXPECT(complaints("\"hears\": \"not S1\"", "\"hears\": \"something else\"")
             .contains("expected \"something else\""));
  EXPECT(complaints("S1.role == leader", "S3.role == leader").contains("the solution does not solve it"));
}

TEST_CASE("the story of an exercise does not give away its bug") {
  std::size_t with_bugs = 0;
  for (const Exercise& exercise : exercises()) {
    if (!exercise.scenario.cluster.bugs.any()) continue;
    ++with_bugs;
    EXPECT_MESSAGE(exercise_for(exercise, "ada").scenario.cluster.hides_mistakes, exercise.name);
    EXPECT_MESSAGE(exercise.scenario.cluster.hides_mistakes, exercise.name);
  }
  EXPECT(with_bugs > 0);
}

TEST_CASE("servers are added, removed and configured only in an exercise that lists it") {
  using Does = sim::Command::Kind;
  for (const Does kind : {Does::AddServer, Does::RemoveServer, Does::Configure}) {
    const lab::Journal journal{{0, 0, {.kind = kind}}};
    Exercise open;
    EXPECT(beyond_allowed(open, journal).ends_with("is not allowed in this exercise."));
    open.allowed.push_back({kind, 1});
    EXPECT(beyond_allowed(open, journal).empty());
  }
}

}  // namespace raftarium::classroom
