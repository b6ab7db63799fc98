// The student's record: what links, tabs, other students and a full storage may and may not do to it.

#include <array>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "asker.h"
#include "base/prng.h"
#include "base/text.h"
#include "student.h"
#include "support/seeds.h"

namespace raftarium::viz {
namespace record {

const std::string kGraded = "set=chapter:invent_raft&turns=points";

std::string link_to_turn(const classroom::AssignedRound& round, bool is_graded,
                         const lab::Moves& moves = {}) {
  return base::text(is_graded ? "?lesson=chapter:invent_raft&" + kGraded + '&' : "?", "answer=", round.name,
                    "&moves=", lab::to_link(moves));
}

const lab::Moves& solution_of(const classroom::AssignedRound& round) {
  return round.answer->run->puzzle->solution;
}

void press(Screen& screen, Steering command) {
  screen.app().steer(std::move(command));
  screen.draw(2);
}

void watch_consequences(Asker& student) {
  while (student.card().puzzle && student.card().puzzle->is_playing) press(student, cmd::CardButton::Next);
}

void play(Asker& student, const lab::Moves& moves) {
  for (const lab::Move& move : moves) {
    student.app().act(command_of(move));
    student.draw(2);
    watch_consequences(student);
  }
}

std::map<std::string, std::string> records_in(const StudentDevice& device) {
  std::map<std::string, std::string> records;
  for (const auto& [name, text] : device.store) {
    if (name.starts_with("record of ") && !text.empty()) records[name] = text;
  }
  return records;
}

std::size_t points_in_grading(StudentDevice& device, Asker& student) {
  student.go('?' + kGraded);
  if (!student.app().workbench().chrome().rounds.at(classroom::kStoryTask).has_work) return 0;
  const gradebook::GradeBook book = device.grades(student, '?' + kGraded);
  return static_cast<std::size_t>(std::count_if(book.grades.begin(), book.grades.end(),
                                                [](const auto& grade) { return grade.solved; }));
}

// What the screen has promised a student for one turn.
struct ModelTurn {
  bool has_point = false;
  bool is_forfeited = false;
};

// Two tabs of one device.
class RandomClass {
 public:
  explicit RandomClass(std::uint64_t seed) : prng_(seed) {
    device_.store["student"] = "ada";
    for (std::size_t tab = 0; tab < tabs_.size(); ++tab) reload(tab);
  }

  void step() {
    const std::size_t tab = prng_.below(2);
    tabs_.at(tab)->take_over();
    const std::uint32_t choice = prng_.below(8);
    if (choice == 0) return reload(tab);
    if (choice == 1) {
      press(*tabs_.at(tab), cmd::SwitchStudent{});
      press(*tabs_.at(tab), cmd::SetStudent{kStudents.at(prng_.below(2))});
      return tabs_.at(tab)->key(ImGuiKey_Escape);
    }
    visit_turn(*tabs_.at(tab), prng_.below(3), prng_.below(3) > 0, choice);
  }

  void check_grades() {
    for (const char* id : kStudents) {
      device_.store["student"] = id;
      reload(0);
      std::size_t promised = 0;
      for (const auto& [round, turn] : model_[id]) promised += turn.has_point ? 1 : 0;
      EXPECT(points_in_grading(device_, *tabs_[0]) == promised);
      EXPECT(tabs_[0]->app().workbench().chrome().rounds.at(classroom::kStoryTask).own_attacks == promised);
    }
  }

 private:
  static constexpr std::array kStudents{"ada", "ben"};

  void reload(std::size_t tab) {
    if (tabs_.at(tab)) tabs_.at(tab)->take_over();
    tabs_.at(tab).reset();
    tabs_.at(tab) =
        std::make_unique<Asker>("?scenario=first_election&paused", Vec2{1280, 800}, device_.host());
  }

  void visit_turn(Asker& student, std::size_t number, bool is_graded, std::uint32_t choice) {
    const classroom::AssignedRound& round = rounds_.at(number);
    const lab::Moves& solution = solution_of(round);
    const std::string id = student.app().workbench().chrome().student;
    ModelTurn& turn = model_[id][round.name];
    const auto before = records_in(device_);
    const bool is_friends = choice == 2;
    student.go(link_to_turn(round, is_graded, is_friends ? solution : lab::Moves()));
    REQUIRE(records_in(device_) == before);
    if (is_friends) {
      press(student, cmd::CardButton::Back);
      if (solution.size() > 1) play(student, {solution.back()});
      return;
    }
    const std::string said = student.card().verdict;
    if (is_graded) {
      EXPECT(said.find("You play as " + id) != std::string::npos);
      EXPECT_MESSAGE(said.ends_with(turn.has_point      ? "this turn's point."
                                    : turn.is_forfeited ? "earns no point."
                                                        : "not after Show me."),
                     said);
    }
    if (choice <= 4) {
      press(student, cmd::CardButton::ShowMe);
      turn.is_forfeited = turn.is_forfeited || said.ends_with("not after Show me.");
    } else if (choice <= 6) {
      play(student, solution);
      turn.has_point = turn.has_point || !turn.is_forfeited;
    }
  }

  base::Prng prng_;
  StudentDevice device_;
  std::vector<classroom::AssignedRound> rounds_ = classroom::turns_of(classroom::kStoryTask);
  std::array<std::unique_ptr<Asker>, 2> tabs_;
  std::map<std::string, std::map<std::string, ModelTurn>> model_;  // by student and round
};

TEST_SUITE("the student's record") {
  TEST_CASE("with random students, tabs, links and reloads, the grade is what the screen has said") {
    for (std::uint64_t seed = 1; seed <= test::sized(2, 6, 200); ++seed) {
      CAPTURE(seed);
      RandomClass course(seed);
      for (int step = 0; step < 25; ++step) course.step();
      course.check_grades();
    }
  }

  TEST_CASE("no link changes the record, whichever end it leads to") {
    StudentDevice device;
    for (const char* link : {"?answer=invent-done", "?answer=roles&step=99", "?answer=what-raft-solves",
                             "?lesson=first_steps&step=99", "?answer=invent-done&result=111"}) {
      Asker student(link, {1280, 800}, device.host());
      EXPECT_MESSAGE(records_in(device).empty(), link);
    }
  }

  TEST_CASE("the ending praises only those who have played, and a friend sees the sender's result") {
    StudentDevice stranger_device;
    Asker stranger("?answer=invent-attack&moves=", {1280, 800}, stranger_device.host());
    stranger.push("card.give_up");
    EXPECT(stranger.sentence_in("answer.question").starts_with("Why Raft is hard to break"));
    EXPECT((stranger.card().button == "Start at round 1" && !stranger.has("record.attacks")));
    stranger.push("card.next");
    EXPECT(stranger.view("answer") == "invent-copies");
    EXPECT(records_in(stranger_device).empty());

    StudentDevice device;
    device.store["lessons"] = "attack:invent-copies attack:invent-commit";
    for (const classroom::AssignedRound& round : classroom::turns_of(classroom::kStoryTask))
      device.store["lessons"] += " answer:" + round.answer->id;
    {
      Asker sender("?answer=invent-done", {1280, 800}, device.host());
      EXPECT(sender.sentence_in("answer.question").starts_with("You have invented Raft"));
      press(sender, cmd::Share{});
    }
    stranger.take_over();
    stranger.go(device.link);
    stranger.proofread();
    EXPECT(stranger.sentence_in("answer.question").starts_with("A friend has invented Raft"));
    EXPECT(stranger.sentence_in("record.attacks").starts_with("Rounds that they broke: 2 of 10"));
    EXPECT(stranger.card().button == "Start at round 1");
  }

  TEST_CASE("a friend's win is not the reader's after Undo and its last move") {
    const lab::Answer& board = *classroom::find_answer("invent-attack").answer;
    for (const lab::BoardSwitch& rule : test::some_of(board.run->puzzle->switches)) {
      StudentDevice device;
      Asker reader("?answer=invent-attack&off=" + rule.round + "&moves=" + lab::to_link(rule.attack),
                   {1280, 800}, device.host());
      reader.push("card.back");
      play(reader, {rule.attack.back()});
      EXPECT(reader.card().title.starts_with("This breaks it in "));
      EXPECT(records_in(device).empty());
    }
  }

  TEST_CASE("after an ID is typed over, the dialog asks whether its turns go along") {
    const classroom::AssignedRound round = classroom::turns_of(classroom::kStoryTask).front();
    for (const bool was_typo : {true, false}) {
      StudentDevice device;
      device.store["student"] = "dvae";
      Asker student(link_to_turn(round, true), {390, 664}, device.host());
      play(student, solution_of(round));
      student.app().workbench().open_popup("hand_in");
      student.draw(3);
      student.app().ui().write("hand_in.student", "dave");
      student.draw(2);
      student.push("hand_in.me");
      student.proofread();
      student.push(was_typo ? "hand_in.typo" : "hand_in.other");
      EXPECT(student.has("hand_in.file"));
      EXPECT(points_in_grading(device, student) == (was_typo ? 1U : 0U));
      press(student, cmd::SetStudent{"dvae"});
      EXPECT(points_in_grading(device, student) == (was_typo ? 0U : 1U));
    }
  }

  TEST_CASE("a correction to an ID that has work takes nothing from the other student") {
    const std::vector<classroom::AssignedRound> rounds = classroom::turns_of(classroom::kStoryTask);
    StudentDevice device;
    device.store["student"] = "alice";
    Asker student(link_to_turn(rounds[0], true), {1280, 800}, device.host());
    play(student, solution_of(rounds[0]));
    press(student, cmd::SetStudent{"bob"});
    student.go(link_to_turn(rounds[1], true));
    play(student, solution_of(rounds[1]));
    press(student, cmd::SetStudent{"alice"});
    press(student, cmd::CorrectStudent{});
    press(student, cmd::SetStudent{"bob"});
    EXPECT(points_in_grading(device, student) == 1U);
  }

  TEST_CASE("a link's moves earn nothing by a switch alone") {
    const lab::Answer& board = *classroom::find_answer("invent-attack").answer;
    for (const std::string more : {"", "&solver=reader"}) {
      StudentDevice device;
      Asker reader(
          "?answer=invent-attack&moves=" + lab::to_link(board.run->puzzle->switches.front().attack) + more,
          {1280, 800}, device.host());
      reader.push("switch.2");
      reader.push("card.show");  // skips to the end of the win
      EXPECT(reader.card().title.starts_with(more.empty() ? "This breaks it in " : "You broke it in "));
      EXPECT(records_in(device).empty());
    }
  }

  TEST_CASE("the gallery and the history offer a student's exercise only to that student") {
    StudentDevice device;
    device.store["student"] = "ada";
    Asker student("?exercise=returning_server", {1280, 800}, device.host());
    student.app().act({.kind = sim::Command::Kind::Isolate, .node = raft::NodeId(1)});
    student.draw(2);
    const std::size_t place = student.app().stored_place().number;
    REQUIRE(place != 0);
    for (const char* id : {"ben", "", "ada"}) {
      press(student, cmd::SetStudent{id});
      student.go("?scenario=first_election&paused");
      student.go("?gallery");
      const std::vector<ScenarioInfo>& all = student.app().scenarios();
      const bool is_hers = std::string(id) == "ada";
      EXPECT(std::any_of(all.begin(), all.end(),
                         [](const auto& one) { return one.kind == ScenarioInfo::Kind::Kept; }) == is_hers);
      student.key(ImGuiKey_Escape);
      EXPECT(student.app().resume(place) == is_hers);
    }
  }

  TEST_CASE(
      "a prediction that is submitted while its run plays is solved for the screen and the grader alike") {
    std::size_t predictions = 0;
    for (const classroom::Exercise& known : classroom::exercises()) {
      const classroom::Exercise own = classroom::exercise_for(known, "ada");
      if (own.kind() != classroom::ExerciseKind::Predict || own.has_rounds() || own.several ||
          !own.experiment.json.empty())
        continue;
      ++predictions;
      StudentDevice device;
      device.store["student"] = "ada";
      Asker student("?exercise=" + own.name + "&set=" + own.name, {1280, 800}, device.host());
      for (const std::string& says : {own.samples.front().answer, own.samples.front().reason}) {
        const std::vector<Card::Choice> choices = student.card().choices;
        for (std::size_t i = 0; i < choices.size(); ++i) {
          if (choices[i].says == says) press(student, cmd::ChooseAnswer{i});
        }
      }
      EXPECT_MESSAGE(student.app().workbench().chrome().is_done(own.name), own.name);
      EXPECT(device.grades(student, "?set=" + own.name).grades.at(0).solved);
    }
    EXPECT(predictions >= 3);
  }

  TEST_CASE(
      "work that a full storage refuses can still be submitted, and a damaged record is not overwritten") {
    const std::vector<classroom::AssignedRound> rounds = classroom::turns_of(classroom::kStoryTask);
    StudentDevice device;
    device.store = {{"student", "ada"}, {"record of ada", "record 2\nof a later release"}};
    bool is_full = false;
    Host host = device.host();
    host.keep = [&](const std::string& name, const std::string& text) {
      if (!is_full) device.store[name] = text;
    };
    Asker student("?gallery", {1280, 800}, host);
    for (std::size_t i = 0; i < 3; ++i) {
      is_full = i > 0;
      student.go(link_to_turn(rounds[i], true));
      play(student, solution_of(rounds[i]));
    }
    EXPECT(points_in_grading(device, student) == 3);
    EXPECT(device.store["unreadable record of ada"] == "record 2\nof a later release");
  }

  TEST_CASE("a submission that has only turns opens, and each is judged and played") {
    const std::vector<classroom::AssignedRound> rounds = classroom::turns_of(classroom::kStoryTask);
    classroom::Submission work{"ada", {}};
    work.turns = {{rounds[0].name, solution_of(rounds[0])},
                  {rounds[1].name, solution_of(rounds[1]), true},
                  {"week3/1"}};
    Asker teacher("?gallery");
    REQUIRE(teacher.app().open_text("ada.json", to_json(work)).ok());
    teacher.draw(3);
    REQUIRE(teacher.card().choices.size() == 3);
    const std::array verdicts{"Won without Show me.", "Show me was pressed first.", "contains this task."};
    for (std::size_t i = 0; i < verdicts.size(); ++i) {
      press(teacher, cmd::ChooseAnswer{i});
      EXPECT_MESSAGE(teacher.card().verdict.ends_with(verdicts.at(i)), teacher.card().verdict);
      EXPECT(teacher.card().is_good == (i == 0));
    }
  }
}

}  // namespace record
}  // namespace raftarium::viz
