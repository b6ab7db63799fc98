// Rounds as homework: their progress in an assignment, their turns in a submission, and the grades for those.

#include <algorithm>
#include <string>
#include <vector>

#include "asker.h"
#include "base/text.h"
#include "classroom/catalog/course.h"
#include "classroom/catalog/own_tasks.h"
#include "classroom/open_board/puzzle.h"
#include "gradebook/grade_table.h"
#include "json/given_file.h"
#include "student.h"

namespace raftarium::viz {
namespace homework {

using classroom::AssignedRound;

const std::string kStory = "?set=chapter:invent_raft";
const std::string kPoints = "&turns=points";

bool mentions(const std::string& text, const std::string& part) { return text.contains(part); }

std::vector<AssignedRound> story() { return classroom::turns_of(classroom::kStoryTask); }
const lab::Moves& solution_of(const AssignedRound& round) { return round.answer->run->puzzle->solution; }

const lab::AnswerVariant& wrong_option_of(const AssignedRound& round) {
  const std::vector<lab::AnswerVariant>& all = round.answer->run->variants;
  return *std::ranges::find_if(all, [](const lab::AnswerVariant& option) {
    return !option.verdict.empty() && option.adds.empty() && !option.is_sequel && !option.is_partly_right;
  });
}

// The round of the manual's "Write a chapter".
std::string own_chapter() {
  const std::string guide = *json::read_given_file("assets/answers/README.md");
  const std::size_t from = guide.find("## How many votes should a candidate need?");
  return "# Week 3\n" + guide.substr(from, guide.find("````", from) - from) + "## Is that all?\n**Yes.**\n";
}

std::string link_with_own_chapter(const std::string& query) {
  return query +
         classroom::to_link(std::vector<classroom::OwnTask>{{"week3", true, own_chapter()}}).value();
}

void make_moves(Asker& student, const lab::Moves& moves) {
  for (const lab::Move& move : moves) {
    for (int presses = 0; !student.card().puzzle && presses < 20; ++presses) student.push("card.next");
    if (move.to == raft::kNone) {
      student.click(base::text("member.", move.server.value()));
    } else {
      student.click_at(mix(student.region(base::text("member.", move.server.value())).center(),
                           student.region(base::text("member.", move.to.value())).center(), 0.6F));
    }
    student.click(std::string("offer.") + sim::describe(move.action));
    for (int frames = 0; student.card().puzzle && student.card().puzzle->is_playing && frames < 400;
         ++frames)
      student.draw(1, 0.25);
    student.draw(2);
  }
}

// Presses the main button, or "Show me", until the round asks for a choice, or is solved.
void play_on(Asker& student) {
  for (int presses = 0; presses < 60 && student.card().choices.empty() && !student.card().finishes;
       ++presses)
    student.push(student.card().puzzle ? "card.show" : "card.next");
}

void choose_repair(Asker& student, const lab::AnswerVariant& option) {
  for (const std::string& words : {option.first_answer, option.second_answer, option.name}) {
    for (std::size_t i = 0; i < student.card().choices.size(); ++i) {
      if (student.card().choices[i].says == words) student.push(base::text("card.choice.", i));
    }
  }
  play_on(student);
}

gradebook::GradeBook graded(const std::vector<classroom::Submission>& all, const std::string& link) {
  gradebook::SubmissionFiles found;
  for (const classroom::Submission& one : all) found.files.push_back({one.student + ".json", to_json(one)});
  if (link.empty()) return gradebook::grade(found, {}, nullptr, nullptr);
  const gradebook::Assignment set = gradebook::read_assignment("link", link, {}).value();
  return gradebook::grade(found, {}, nullptr, &set);
}

// The cells "solved" and "remarks".
std::string result_in(const gradebook::Row& row) { return row[row.size() - 5] + '|' + row.back(); }

TEST_SUITE("homework") {
  TEST_CASE("a turn says what is at stake, and no key presses Show me") {
    for (const Vec2 size : {Vec2{1280, 800}, {390, 664}}) {
      StudentDevice device;
      Asker student(kStory + kPoints, size, device.host());
      student.push("gallery.start");
      for (int press = 0; press < 4; ++press) student.key(ImGuiKey_RightArrow);
      REQUIRE(student.card().puzzle);
      EXPECT(student.card().verdict.ends_with("but not Show me."));
      student.proofread();
      play_on(student);
      student.push("card.back");
      student.push("card.back");
      EXPECT(student.card().verdict.ends_with("this challenge earns no point."));
    }
  }

  TEST_CASE("an assignment continues at the first unfinished round, and is done when its rounds are") {
    const std::vector<AssignedRound> rounds = classroom::rounds_of(classroom::kStoryTask);
    REQUIRE(rounds.size() == 10);
    for (const std::size_t done : {std::size_t{0}, std::size_t{7}, std::size_t{10}}) {
      StudentDevice device;
      for (std::size_t i = 0; i < done; ++i) device.store["lessons"] += "answer:" + rounds[i].name + ' ';
      Asker student(kStory + "+four_servers", {1280, 800}, device.host());
      const Chrome& chrome = student.app().workbench().chrome();
      student.proofread();
      EXPECT(mentions(student.words_in("assignment"), base::text(done, " of 10 rounds done")));
      EXPECT(chrome.is_done(classroom::kStoryTask) == (done == 10));
      student.push("lesson.chapter:invent_raft");
      EXPECT(student.view("answer") == (done < 10 ? rounds[done].name : rounds.back().answer[1].id));
      student.go("?lesson=chapter:invent_raft&set=chapter:invent_raft&answer=" +
                 classroom::invent_raft().answers.back().id);
      play_on(student);
      EXPECT(chrome.is_done(classroom::kStoryTask) == (done == 10));
    }
  }

  TEST_CASE("a submission has each turn's moves, Show me and the first repair, wherever it was played") {
    const std::vector<AssignedRound> rounds = story();
    StudentDevice device;
    Asker student("?answer=" + rounds[0].name, {1280, 800}, device.host());
    make_moves(student, solution_of(rounds[0]));
    play_on(student);
    choose_repair(student, wrong_option_of(rounds[0]));
    choose_repair(student, *rounds[0].answer->run->right_option());
    for (const AssignedRound& round : {rounds[0], rounds[1]}) {
      student.go("?answer=" + round.name);
      play_on(student);
    }
    student.go(kStory + kPoints);
    student.app().steer(cmd::SetStudent{"ada"});
    student.draw(3);
    EXPECT(mentions(student.words_in("assignment"), "1 of 10 rounds done, 1 of 10 points"));
    const classroom::Submission work = device.submission(student);
    REQUIRE(work.turns.size() == 2);
    EXPECT((work.turns[0].round == rounds[0].name && work.turns[0].moves == solution_of(rounds[0])));
    EXPECT((work.turns[0].is_own_attack() && work.turns[1].was_shown));
    EXPECT(work.turns[0].first_repair == wrong_option_of(rounds[0]).name);
    for (const std::string& link : {kStory + kPoints, std::string()}) {
      const gradebook::GradeBook book = graded({work}, link);
      EXPECT((book.exercises.size() == 10 && book.unknown.empty()));
      EXPECT(result_in(to_table(book, nullptr).rows.at(0)) == "1|turns: 1 won by hand, 1 with Show me");
    }
    EXPECT(student.words_in("gallery.whose") == "ada\n");
    student.push("gallery.student");
    student.app().steer(cmd::SetStudent{"ben"});
    student.draw(3);
    const RoundProgress bens = student.app().workbench().chrome().rounds.at(classroom::kStoryTask);
    EXPECT((bens.done == 0 && !bens.has_work));
  }

  TEST_CASE("Show me costs a turn's point only if the screen has warned of that") {
    const AssignedRound round = story().front();
    const std::string in_assignment =
        "?lesson=chapter:invent_raft&set=chapter:invent_raft&answer=" + round.name;
    for (const std::string& shown_at : {"?answer=" + round.name, in_assignment, in_assignment + kPoints}) {
      INFO(shown_at);
      StudentDevice device;
      device.store["student"] = "ada";
      {
        Asker student(shown_at, {1280, 800}, device.host());
        play_on(student);
      }
      Asker student(in_assignment + kPoints, {1280, 800}, device.host());
      make_moves(student, solution_of(round));
      student.go(kStory + kPoints);
      EXPECT(device.submission(student).turns.at(0).is_own_attack() == !shown_at.ends_with(kPoints));
    }
  }

  TEST_CASE("a round starts anew for the next student") {
    const AssignedRound round = story().front();
    for (const bool has_won : {false, true}) {
      StudentDevice device;
      device.store["student"] = "ada";
      Asker student("?lesson=chapter:invent_raft&set=chapter:invent_raft&answer=" + round.name + kPoints,
                    {1280, 800}, device.host());
      has_won ? make_moves(student, solution_of(round)) : play_on(student);
      student.app().steer(cmd::SetStudent{"ben"});
      student.draw(3);
      EXPECT_FALSE(mentions(student.app().link_to_task(false), "moves="));
      make_moves(student, solution_of(round));
      student.go(kStory + kPoints);
      const classroom::Submission work = device.submission(student);
      EXPECT((work.student == "ben" && work.turns.at(0).is_own_attack()));
    }
  }

  TEST_CASE("the record is there whatever the first link opens") {
    const std::string finished = "answer:" + story().front().name;
    for (const char* link : {"?scenario=split_brain", "?scenario=new_cluster&paused", "?gallery"}) {
      StudentDevice device;
      device.store["student"] = "ada";
      device.store["read by ada"] = finished;
      Asker student(link, {1280, 800}, device.host());
      EXPECT_MESSAGE(student.app().workbench().chrome().is_done(finished), link);
    }
  }

  TEST_CASE("a repair is not right at the first try after a wrong one in an earlier visit") {
    const AssignedRound round = story().front();
    for (const bool errs : {false, true}) {
      StudentDevice device;
      Asker student("?answer=" + round.name, {1280, 800}, device.host());
      play_on(student);
      if (errs) choose_repair(student, wrong_option_of(round));
      student.go("?answer=" + round.name);
      play_on(student);
      choose_repair(student, *round.answer->run->right_option());
      EXPECT(student.app().workbench().chrome().is_done(classroom::key_of_first_try(*round.answer)) ==
             !errs);
    }
  }

  TEST_CASE("a teacher's own turn is stored, ticks its chapter, and is graded with the link") {
    const AssignedRound round = classroom::turns_of("week3", own_chapter()).at(0);
    const std::string link = link_with_own_chapter("?set=week3" + kPoints);
    StudentDevice device;
    device.store["student"] = "ada";
    {
      Asker student(link, {1280, 800}, device.host());
      student.push("gallery.start");
      make_moves(student, solution_of(round));
      play_on(student);
      EXPECT_FALSE(student.app().workbench().chrome().is_done("week3"));
      choose_repair(student, *round.answer->run->right_option());
    }
    Asker student(link, {390, 664}, device.host());
    student.proofread();
    EXPECT(student.app().workbench().chrome().is_done("week3"));
    student.push("gallery.hand_in");
    EXPECT(mentions(student.words_in("hand_in"), "Challenges solved without Show me: 1 of 1."));
    const classroom::Submission work = device.submission(student);
    const gradebook::Table table = to_table(graded({work}, link), nullptr);
    EXPECT(table.header.at(1) == "turn:week3/1");
    EXPECT(result_in(table.rows.at(0)) == "1|turns: 1 won by hand, 0 with Show me");
    EXPECT_FALSE(check_all_known(graded({work}, ""), "").ok());
  }

  TEST_CASE("turns are played again, and earn points only if the link says so") {
    std::vector<classroom::Submission> all{{"ada", {}}, {"ben", {}}, {"eve", {}}};
    const std::vector<AssignedRound> rounds = story();
    for (const AssignedRound& round : rounds) {
      all[0].turns.push_back({round.name, solution_of(round)});
      all[1].turns.push_back({round.name, solution_of(round), round.name == rounds[2].name});
    }
    all[1].turns[4].first_repair = wrong_option_of(rounds[4]).name;
    all[1].turns[5].first_repair = "=no such option";
    lab::Moves losing;
    classroom::EventBudget budget;
    REQUIRE(classroom::search_attacks(*rounds[0].answer, classroom::Rules::Broken, budget,
                                      [&](const lab::Moves& moves, bool wins) {
                                        losing = moves;
                                        return wins;
                                      })
                .ok());
    all[2].turns = {{rounds[0].name, losing}, {rounds[1].name, *lab::moves_in_link("crash.S9")}};

    const std::string link = kStory + "+four_servers";
    const gradebook::Roster roster =
        gradebook::read_roster("roster.csv", "id\nada\nben\neve\n", {}).value();
    for (const bool counts : {false, true}) {
      const gradebook::GradeBook book = graded(all, link + (counts ? kPoints : ""));
      const gradebook::Table table = to_table(book, nullptr);
      EXPECT(book.exercises.size() == (counts ? 11U : 1U));
      EXPECT(book.grades.empty() == !counts);
      EXPECT(result_in(table.rows.at(0)) ==
             base::text(counts ? 10 : 0, "|turns: 10 won by hand, 0 with Show me"));
      EXPECT(result_in(table.rows.at(1)) ==
             base::text(counts ? 9 : 0, "|turns: 9 won by hand, 1 with Show me"));
      const std::string eves = result_in(table.rows.at(2));
      EXPECT(eves.starts_with("0|"));
      EXPECT(mentions(eves, rounds[0].name + ": expected moves that reach the goal, got "));
      EXPECT(mentions(eves, rounds[1].name + ": move 1: expected one of "));
      const std::string report = class_told(book, {}, nullptr);
      EXPECT(mentions(report, "1 of 2 won it without Show me  " + rounds[2].answer->question));
      EXPECT(mentions(report, rounds[4].answer->question + ": \"" + all[1].turns[4].first_repair));
    }
    const gradebook::Assignment set = gradebook::read_assignment("link", kStory + kPoints, {}).value();
    const gradebook::GradeBook book =
        gradebook::grade(gradebook::SubmissionFiles{{{"b.json", to_json(all[1])}}}, {}, &roster, &set);
    EXPECT(result_in(to_table(book, &roster).rows.at(1)) == "9|turns: 9 won by hand, 1 with Show me");
  }

  TEST_CASE("bad turns and links are refused with their reason, and replaying has a budget") {
    EXPECT(mentions(gradebook::read_assignment("link", kStory, {}).error().message, "&turns=points"));
    EXPECT(mentions(gradebook::read_assignment("link", kStory + "&turns=yes", {}).error().message,
                    R"(expected turns=points or turns=practice, got "yes")"));
    const AssignedRound round = story().at(0);
    classroom::Submission work{"ada", {}};
    EXPECT_FALSE(mentions(to_json(work), "turns"));
    work.turns.assign(10, {round.name, *lab::moves_in_link("crash.S9")});
    std::string file = to_json(work);
    file.replace(file.find("crash.S9"), 8, "dance");
    const std::string error = classroom::read_submission("ada.json", file).error().message;
    EXPECT_MESSAGE((mentions(error, "turns[0].moves") && mentions(error, R"(got "dance")")), error);
    work.turns.push_back({story().at(1).name, solution_of(story().at(1))});
    EXPECT(mentions(to_json(graded({work}, kStory + kPoints)), classroom::EventBudget().refusal()));
  }

  TEST_CASE("the dialog warns of an assignment with nothing to submit, and offers points for turns") {
    for (const Vec2 size : {Vec2{1280, 800}, {390, 664}}) {
      StudentDevice device;
      Asker teacher("?scenario=first_election&paused", size, device.host());
      teacher.app().workbench().open_popup("make_set");
      teacher.draw(4);
      EXPECT((!teacher.has("set.warning") && !teacher.has("set.turns")));
      teacher.push("lesson.chapter:invent_raft");
      EXPECT(teacher.has("set.warning"));
      teacher.proofread();
      teacher.click("set.turns");
      EXPECT_FALSE(teacher.has("set.warning"));
      teacher.click("set.copy");
      EXPECT(device.link == "?set=chapter%3Ainvent_raft&count=first&turns=points");
    }
  }

  TEST_CASE("an attack that a reload has interrupted is still the reader's own") {
    const std::vector<AssignedRound> rounds = story();
    const AssignedRound& round =
        *std::ranges::find_if(rounds, [](const AssignedRound& one) { return solution_of(one).size() > 1; });
    const lab::Moves& moves = solution_of(round);
    StudentDevice device;
    device.store["student"] = "ada";
    Asker student("?answer=" + round.name, {1280, 800}, device.host());
    make_moves(student, {moves.front()});
    student.go(student.app().link_to_task(false));
    make_moves(student, lab::Moves(moves.begin() + 1, moves.end()));
    student.go(kStory + kPoints);
    EXPECT(device.submission(student).turns.at(0).is_own_attack());
  }

  TEST_CASE("an exercise offers only the actions that it allows") {
    Asker student("?exercise=returning_server");
    const std::vector<lab::Allowance> allowed = classroom::find_exercise("returning_server")->allowed;
    const auto allows = [&](sim::Command::Kind kind) {
      return std::ranges::any_of(allowed, [&](const auto& one) { return one.kind == kind; });
    };
    REQUIRE((allows(sim::Command::Kind::Isolate) && !allows(sim::Command::Kind::Crash)));
    student.click("member.1");
    EXPECT((student.has("offer.isolate") && !student.has("offer.crash") && !student.has("offer.snapshot")));
    student.click("offer.more");
    EXPECT((student.has("menu.isolate") && !student.has("menu.crash") && !student.has("menu.disk")));
    student.key(ImGuiKey_Escape);
    student.select_server(2);
    EXPECT((student.has("act.isolate") && !student.has("act.crash") && !student.has("act.disk")));
    student.go("?scenario=first_election&paused");
    student.select_server(2);
    EXPECT((student.has("act.crash") && student.has("act.disk")));
  }
}

}  // namespace homework
}  // namespace raftarium::viz
