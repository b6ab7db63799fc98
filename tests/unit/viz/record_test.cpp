// The student's record: what links, tabs, other students and a full storage may and may not do to it.

#include <array>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "asker.h"
#include "base/prng.h"
#include "base/text.h"
#include "classroom/catalog/course.h"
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
  return static_cast<std::size_t>(
      std::ranges::count_if(book.grades, [](const auto& grade) { return grade.solved; }));
}

// What the screen has promised a student for one turn.
struct ModelTurn {
  bool has_point = false;
  bool is_forfeited = false;
};

struct ClassStep {
  enum class Kind : std::uint8_t { Reload, SignOut, SignIn, Open, OpenFriendsWin, ShowMe, Win };
  Kind kind = Kind::Reload;
  std::size_t tab = 0;
  std::size_t round = 0;
  bool is_graded = false;
  std::string student{};
};

std::string describe(const std::vector<ClassStep>& steps) {
  constexpr std::array kNames{"reload",  "sign out", "sign in", "open", "open a friend's win",
                              "Show me", "win"};
  std::string text;
  for (const ClassStep& step : steps) {
    text += base::text("\n  tab ", step.tab, ": ", kNames.at(static_cast<std::size_t>(step.kind)));
    if (step.kind == ClassStep::Kind::SignIn) text += " as " + step.student;
    if (step.kind > ClassStep::Kind::SignIn)
      text += base::text(" (round ", step.round + 1, step.is_graded ? ", graded)" : ")");
  }
  return text;
}

std::vector<ClassStep> random_steps(std::uint64_t seed) {
  using Kind = ClassStep::Kind;
  constexpr std::array kKinds{Kind::Reload, Kind::SignOut,        Kind::SignIn, Kind::SignIn, Kind::Open,
                              Kind::Open,   Kind::OpenFriendsWin, Kind::ShowMe, Kind::Win,    Kind::Win};
  base::Prng prng(seed);
  std::vector<ClassStep> steps(25);
  for (ClassStep& step : steps) {
    step = {kKinds.at(prng.below(kKinds.size())), prng.below(2), prng.below(3), prng.below(3) > 0,
            prng.below(2) == 0 ? "ada" : "ben"};
  }
  return steps;
}

// The first difference from the model of each kind. Empty if there is none.
struct ClassFaults {
  std::string on_screen;
  std::string in_grades;
};

// Two tabs of one device, which stay open while the other one changes the student or the record. The model has one
// student at a time: the one who has last entered an ID in any tab.
class TwoTabs {
 public:
  static ClassFaults faults_of(const std::vector<ClassStep>& steps) {
    TwoTabs tabs;
    for (const ClassStep& step : steps) tabs.take(step);
    tabs.check_grades();
    return tabs.faults_;
  }

 private:
  struct Tab {
    std::unique_ptr<Asker> screen;
    std::optional<ClassStep> turn;  // that is open, and awaits its first move
  };

  TwoTabs() {
    for (Tab& tab : tabs_) reload(tab);
  }

  void reload(Tab& tab) {
    if (tab.screen) tab.screen->take_over();
    tab = {};
    tab.screen =
        std::make_unique<Asker>("?scenario=first_election&paused", Vec2{1280, 800}, device_.host());
  }

  void take(const ClassStep& step) {
    using Kind = ClassStep::Kind;
    Tab& tab = tabs_.at(step.tab);
    return_to(tab);
    if (step.kind == Kind::Reload) return reload(tab);
    if (step.kind == Kind::SignOut) return switch_student(tab, "");
    if (step.kind == Kind::SignIn) return switch_student(tab, step.student);
    if (!tab.turn || step.kind == Kind::Open || step.kind == Kind::OpenFriendsWin) open(tab, step);
    if (step.kind != Kind::ShowMe && step.kind != Kind::Win) return;
    const ClassStep opened = *std::exchange(tab.turn, std::nullopt);
    ModelTurn& turn = model_[student_].at(opened.round);
    if (step.kind == Kind::ShowMe) {
      press(*tab.screen, cmd::CardButton::ShowMe);
      turn.is_forfeited = turn.is_forfeited || (opened.is_graded && !turn.has_point);
    } else {
      play(*tab.screen, solution_of(rounds_.at(opened.round)));
      turn.has_point = turn.has_point || !turn.is_forfeited;
    }
  }

  void switch_student(Tab& tab, const std::string& id) {
    press(*tab.screen, cmd::SwitchStudent{});
    if (!id.empty()) press(*tab.screen, cmd::SetStudent{id});
    tab.screen->key(ImGuiKey_Escape);
    student_ = id;
    for (std::size_t round = 0; round < kRounds && !id.empty(); ++round) {
      const ModelTurn anonymous = std::exchange(model_[""].at(round), {});
      ModelTurn& turn = model_[id].at(round);
      turn.has_point = turn.has_point || (anonymous.has_point && !turn.is_forfeited);
      turn.is_forfeited = turn.is_forfeited || anonymous.is_forfeited;
    }
  }

  void open(Tab& tab, const ClassStep& step) {
    const lab::Moves& solution = solution_of(rounds_.at(step.round));
    const bool is_friends = step.kind == ClassStep::Kind::OpenFriendsWin;
    const auto before = records_in(device_);
    tab.screen->go(
        link_to_turn(rounds_.at(step.round), step.is_graded, is_friends ? solution : lab::Moves()));
    REQUIRE(records_in(device_) == before);
    tab.turn = is_friends ? std::nullopt : std::optional(step);
    if (!is_friends) return check_screen(tab);
    press(*tab.screen, cmd::CardButton::Back);
    if (solution.size() > 1) play(*tab.screen, {solution.back()});
  }

  void return_to(Tab& tab) {
    tab.screen->take_over();
    tab.screen->draw(2);
    // A round begins again for the next student.
    if (!tab.screen->app().workbench().selection().guide.moves) tab.turn.reset();
    check_screen(tab);
  }

  void check_screen(Tab& tab) {
    const auto expect = [&](bool holds, const std::string& otherwise) {
      if (!holds && faults_.on_screen.empty()) faults_.on_screen = otherwise;
    };
    const Chrome& chrome = tab.screen->app().workbench().chrome();
    expect(chrome.student == student_, base::text("a tab shows \"", chrome.student, "\" for ", student_));
    if (const auto story = chrome.rounds.find(classroom::kStoryTask); story != chrome.rounds.end()) {
      expect(story->second.own_attacks == points_of(student_),
             base::text("a tab shows ", story->second.own_attacks, " points, not ", points_of(student_)));
    }
    if (!tab.turn || !tab.turn->is_graded) return;
    const ModelTurn& turn = model_[student_].at(tab.turn->round);
    const std::string& said = tab.screen->card().verdict;
    expect(student_.empty() ? !said.contains("You play as") : said.contains("You play as " + student_),
           said);
    expect(said.ends_with(turn.has_point      ? "the point for this challenge."
                          : turn.is_forfeited ? "earns no point."
                                              : "but not Show me."),
           said);
  }

  std::size_t points_of(const std::string& id) {
    return static_cast<std::size_t>(std::ranges::count_if(model_[id], &ModelTurn::has_point));
  }

  // The last student has done nothing.
  void check_grades() {
    return_to(tabs_[1]);
    for (const std::string id : {"ada", "ben", "dee"}) {
      return_to(tabs_[0]);
      switch_student(tabs_[0], id);
      tabs_[0].turn.reset();
      const std::size_t points = points_in_grading(device_, *tabs_[0].screen);
      tabs_[0].screen->key(ImGuiKey_Escape);
      if (points != points_of(id))
        faults_.in_grades += base::text(id, " gets ", points, " points, not ", points_of(id), ". ");
    }
  }

  static constexpr std::size_t kRounds = 3;
  StudentDevice device_;
  std::vector<classroom::AssignedRound> rounds_ = classroom::turns_of(classroom::kStoryTask);
  std::array<Tab, 2> tabs_;
  std::string student_;
  std::map<std::string, std::array<ModelTurn, kRounds>> model_;  // by student
  ClassFaults faults_;
};

// Leaves out each step that the fault does not need.
std::string shrunken(std::vector<ClassStep> steps, std::string ClassFaults::* fault) {
  for (std::size_t at = steps.size(); at-- > 0;) {
    std::vector<ClassStep> fewer = steps;
    fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(at));
    if (!(TwoTabs::faults_of(fewer).*fault).empty()) steps = std::move(fewer);
  }
  return TwoTabs::faults_of(steps).*fault + describe(steps);
}

const Chrome& chrome_of(Screen& screen) { return screen.app().workbench().chrome(); }

void switch_to(Screen& tab) {
  tab.take_over();
  tab.draw(2);
}

void choose_answer(Asker& student, const std::string& says) {
  const std::vector<Card::Choice> choices = student.card().choices;
  for (std::size_t i = 0; i < choices.size(); ++i) {
    if (choices[i].says == says) press(student, cmd::ChooseAnswer{i});
  }
}

// Ada has read a lesson, won a turn, and solved `count` exercises: "quiz_0", "quiz_1" and so on.
StudentRecord record_with(std::size_t count) {
  const classroom::AssignedRound round = classroom::turns_of(classroom::kStoryTask).front();
  StudentRecord record{{}, {}, {"elections"}, {{"answer:" + round.name, solution_of(round)}}};
  for (std::size_t i = 0; i < count; ++i) {
    record.solved.push_back(base::text("quiz_", i));
    record.exercises.push_back({record.solved.back(), i, {"Yes", std::nullopt}, 1, 9, "Yes"});
  }
  return record;
}

TEST_SUITE("the student's record") {
  TEST_CASE(
      "with random students, open tabs, links and reloads, every tab and the grades follow the model") {
    for (std::uint64_t seed = 1; seed <= test::sized(2, 6, 200); ++seed) {
      CAPTURE(seed);
      const std::vector<ClassStep> steps = random_steps(seed);
      const ClassFaults faults = TwoTabs::faults_of(steps);
      if (!faults.in_grades.empty()) FAIL(shrunken(steps, &ClassFaults::in_grades));
      if (!faults.on_screen.empty()) DOCTEST_FAIL_CHECK(shrunken(steps, &ClassFaults::on_screen));
    }
  }

  TEST_CASE("an open exercise follows another tab's student, and learns of a wrong first answer there") {
    const std::string link = "?exercise=four_servers&set=four_servers&count=first";
    StudentDevice device;
    device.store["student"] = "ada";
    Asker idle(link, {1280, 800}, device.host());
    Asker busy(link, {1280, 800}, device.host());
    press(busy, cmd::SetStudent{"ben"});
    switch_to(idle);
    EXPECT((idle.card().whose == "ben" && idle.app().notice().contains("ben")));
    const classroom::Exercise own =
        classroom::exercise_for(*classroom::find_exercise("four_servers"), "ben");
    EXPECT(idle.frame().seed == own.scenario.cluster.seed);
    switch_to(busy);
    choose_answer(busy, own.answers.at(classroom::is_right(own, own.answers[0]) ? 1 : 0).says);
    switch_to(idle);
    EXPECT(idle.card().text.front().phrases.front().text.starts_with("Your first answer was wrong"));
    EXPECT(chrome_of(idle).is_late("four_servers"));
    busy.take_over();
  }

  TEST_CASE("what is read in the chapters' own pages counts for the student who was there") {
    StudentDevice device;
    device.store["student"] = "ada";
    Asker tab("?gallery", {1280, 800}, device.host());
    device.store["lessons"] = "answer:roles";
    press(tab, cmd::SwitchStudent{});
    press(tab, cmd::SetStudent{"dee"});
    EXPECT_FALSE(chrome_of(tab).is_done("answer:roles"));
    press(tab, cmd::SetStudent{"ada"});
    EXPECT(chrome_of(tab).is_done("answer:roles"));
  }

  TEST_CASE("a tab whose write has failed neither hides nor overwrites what another tab stores") {
    const std::vector<classroom::AssignedRound> rounds = classroom::turns_of(classroom::kStoryTask);
    StudentDevice device;
    device.store["student"] = "ada";
    bool is_full = true;
    Host host = device.host();
    host.keep = [&](const std::string& name, const std::string& text) {
      if (!is_full) device.store[name] = text;
    };
    Asker first(link_to_turn(rounds[0], true), {1280, 800}, host);
    play(first, solution_of(rounds[0]));
    is_full = false;
    {
      Asker second(link_to_turn(rounds[1], true), {1280, 800}, host);
      play(second, solution_of(rounds[1]));
    }
    switch_to(first);
    first.go(link_to_turn(rounds[2], true));
    play(first, solution_of(rounds[2]));
    EXPECT(read_record(device.store["record of ada"])->turns.size() == 3);
  }

  TEST_CASE("work that a full storage has refused is stored as soon as there is room") {
    const classroom::AssignedRound round = classroom::turns_of(classroom::kStoryTask).front();
    for (const std::string then : {"a frame", "the tab closes", "another student"}) {
      CAPTURE(then);
      StudentDevice device;
      device.store["student"] = "ada";
      bool is_full = true;
      Host host = device.host();
      host.keep = [&](const std::string& name, const std::string& text) {
        if (!is_full) device.store[name] = text;
      };
      Asker student(link_to_turn(round, true), {1280, 800}, host);
      play(student, solution_of(round));
      if (then == "another student") press(student, cmd::SetStudent{""});
      is_full = false;
      then == "the tab closes" ? student.app().keep_session() : student.draw(1);
      EXPECT(read_record(device.store["record of ada"]).value().turns.size() == 1);
    }
  }

  TEST_CASE("an open dialog shows the ID that another tab has entered") {
    StudentDevice device;
    device.store["student"] = "ada";
    Asker student('?' + kGraded, {1280, 800}, device.host());
    student.app().workbench().open_popup("hand_in");
    student.draw(3);
    student.click("hand_in.student");
    device.store["student"] = "ben";
    student.draw(3);
    EXPECT(student.app().workbench().selection().submission.student == "ben");
  }

  TEST_CASE("a record of any size is read whole, and what is submitted from it too") {
    struct Size {
      std::size_t exercises, answer_bytes, name_bytes;
      std::uint32_t seconds;
      bool fits_in_file;
    };
    for (const Size size : {Size{101, 3, 0, 9, true},
                            {2, 9600, 0, 9, true},
                            {2, 3, 240, 9, true},
                            {2, 3, 0, 2'000'000, true},
                            {1200, 3, 0, 9, false},
                            {90, 9600, 0, 9, false}}) {
      INFO(size.exercises, " exercises, answers of ", size.answer_bytes, ", ", size.seconds, " s");
      StudentRecord record = record_with(size.exercises);
      for (classroom::SubmittedWork& one : record.exercises) {
        one.work.answer = one.first_answer = std::string(size.answer_bytes, 'x');
        one.seconds = size.seconds;
      }
      record.exercises.back().exercise.append(size.name_bytes, 'y');
      StudentDevice device;
      device.store = {{"student", "ada"}, {"record of ada", to_text(record)}};
      Asker student("?gallery", {1280, 800}, device.host());
      EXPECT(
          (chrome_of(student).tried.size() == size.exercises && chrome_of(student).is_done("elections")));
      EXPECT(student.app().notice().empty());
      press(student, cmd::Submit{});
      const auto read = classroom::read_submission("file", device.file);
      EXPECT((size.fits_in_file ? read && read->exercises.size() == size.exercises
                                : device.file.empty() && student.app().notice().contains("too large")));
    }
  }

  TEST_CASE("no number of turns pushes a point out of the record") {
    StudentRecord record = record_with(0);
    const classroom::SubmittedTurn first = record.turns.front();
    for (std::size_t i = 0; i < classroom::kMaxSubmittedTurns; ++i)
      apply(event::ChoseRepair{base::text("week/", i), "Wait"}, {}, record);
    EXPECT(read_record(to_text(record))->has_point(first.round));
  }

  TEST_CASE("a bad item costs only that item, with a notice, and outlasts the next write") {
    const classroom::AssignedRound round = classroom::turns_of(classroom::kStoryTask).at(1);
    const std::string name = R"("exercise": "quiz_1")";
    StudentDevice device;
    std::vector<std::string> damaged;
    for (const std::string& instead :
         {name + R"(, "of_a_later_release": 1)", name + R"(, "round": -1)",
          std::string(R"("exercise": "quiz_1)"), name + R"(, "recording": {})"}) {
      CAPTURE(instead);
      std::string& text = damaged.emplace_back(to_text(record_with(3)));
      text.replace(text.find(name), name.size(), instead);
      device.store["student"] = "ada";
      device.store["record of ada"] = text;
      Asker student('?' + kGraded, {1280, 800}, device.host());
      EXPECT_MESSAGE(student.app().notice().contains("quiz_1"), student.app().notice());
      EXPECT(chrome_of(student).done == std::vector<std::string>{"quiz_0", "quiz_2"});
      EXPECT(chrome_of(student).is_done("elections"));
      student.go(link_to_turn(round, true));
      play(student, solution_of(round));
      EXPECT(points_in_grading(device, student) == 2);
    }
    for (const std::string& text : damaged) {
      EXPECT(std::ranges::count_if(device.store,
                                   [&](const auto& stored) { return stored.second == text; }) == 1);
    }
  }

  TEST_CASE("a large record that release 11 has set aside comes back, with what was done since") {
    for (const bool has_worked_since : {true, false}) {
      const std::string large = to_text(record_with(101));
      StudentDevice device;
      device.store = {
          {"student", "ada"},
          {"unreadable record of ada", large},
          {"record of ada", has_worked_since ? to_text(StudentRecord{{}, {}, {"reads"}, {}}) : large}};
      Asker student("?gallery", {1280, 800}, device.host());
      REQUIRE(chrome_of(student).done.size() == 101);
      EXPECT(chrome_of(student).is_done("reads") == has_worked_since);
      EXPECT(device.submission(student).exercises.front().attempts == 1);
    }
  }

  TEST_CASE("an ID that no submission could hold is refused when it is entered") {
    StudentDevice device;
    Asker student("?gallery", {1280, 800}, device.host());
    press(student, cmd::SetStudent{std::string(201, 'a')});
    EXPECT((chrome_of(student).student.empty() && student.app().notice().contains("at most 200")));
  }

  TEST_CASE("the reader's own moves on the board win by a switch after a reload, but nobody else's do") {
    const lab::Puzzle& board = *classroom::find_answer("invent-attack").answer->run->puzzle;
    const lab::Moves moves = lab::moves_in_link("isolate.S3-put.S1-heal.S3-timeout.S3").value();
    const auto broken_rules = [&](StudentDevice& device, const std::string& address) {
      Asker reloaded(address, {1280, 800}, device.host());
      for (std::size_t i = 0; i < board.switches.size(); ++i) {
        reloaded.go(address);
        press(reloaded, cmd::ChooseAnswer{i});
      }
      return std::ranges::count_if(board.switches, [&](const lab::BoardSwitch& rule) {
        return chrome_of(reloaded).is_done(classroom::key_of_broken_rule(rule));
      });
    };
    for (const std::string variation : {"as it is", "undo", "another tab", "an ID", "the next student"}) {
      CAPTURE(variation);
      StudentDevice device;
      if (variation != "an ID") device.store["student"] = "ada";
      std::string address;
      {
        Asker reader("?answer=invent-attack&moves=", {1280, 800}, device.host());
        play(reader, moves);
        if (variation == "undo") {
          play(reader, lab::moves_in_link("crash.S2").value());
          press(reader, cmd::CardButton::Back);
        }
        address = reader.app().link_to_task(false);
        if (variation == "another tab") {
          reader.go("?answer=invent-attack&moves=");
          play(reader, lab::moves_in_link("crash.S2").value());
        }
        if (variation == "an ID" || variation == "the next student") press(reader, cmd::SetStudent{"ben"});
      }
      EXPECT((broken_rules(device, address) > 0) == (variation != "the next student"));
      StudentDevice friends;
      if (variation == "as it is") EXPECT(broken_rules(friends, address) == 0);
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
    EXPECT(student.app().workbench().chrome().replaced_student.empty());
    press(student, cmd::CorrectStudent{});
    EXPECT(points_in_grading(device, student) == 1U);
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
      EXPECT(std::ranges::any_of(
                 all, [](const auto& one) { return one.kind == ScenarioInfo::Kind::Kept; }) == is_hers);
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
      for (const std::string& says : {own.samples.front().answer, own.samples.front().reason})
        choose_answer(student, says);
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
    const std::array verdicts{"Won without Show me.", "Show me was pressed first.",
                              "contains this exercise."};
    for (std::size_t i = 0; i < verdicts.size(); ++i) {
      press(teacher, cmd::ChooseAnswer{i});
      EXPECT_MESSAGE(teacher.card().verdict.ends_with(verdicts.at(i)), teacher.card().verdict);
      EXPECT(teacher.card().is_good == (i == 0));
    }
  }
}

}  // namespace record
}  // namespace raftarium::viz
