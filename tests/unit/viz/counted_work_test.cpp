// What earns a point: answers in a row, first answers, work without an id, and a teacher's own tasks.

#include <algorithm>

#include "classroom/catalog/own_tasks.h"
#include "student.h"
#include "support/test.h"

namespace raftarium::viz {
namespace {

bool card_has(Screen& screen, const std::string& words) { return screen.read(Area::Card).contains(words); }

std::string safe_index(std::uint32_t round, std::size_t sample = 0) {
  return classroom::exercise_for(*classroom::find_exercise("safe_entries"), "ada", round)
      .samples.at(sample)
      .answer;
}

}  // namespace

TEST_SUITE("counted work") {
  TEST_CASE("clicking the answers in order does not solve a generated exercise") {
    StudentDevice device;
    Screen screen({1280, 800}, device.host());
    device.open(screen, "?exercise=safe_entries", "ada");
    for (int click = 0; click < 30; ++click) {
      screen.use(std::to_string(click % 10));
      screen.use("Next case");
    }
    const gradebook::Grade grade = device.grades(screen, "?set=safe_entries").grades.at(0);
    EXPECT((!grade.solved && grade.attempts == 30));
  }

  TEST_CASE("a wrong answer brings its explanation and a new case, also after a reload") {
    StudentDevice device;
    {
      Screen screen({390, 664}, device.host());
      device.open(screen, "?exercise=safe_entries", "ada");
      screen.use(safe_index(0));
      EXPECT(card_has(screen, "1 of 4 right in a row"));
      screen.use("Next case");
      screen.use(safe_index(1, 1));
      EXPECT(card_has(screen, "A majority is not enough"));
      EXPECT(card_has(screen, "The answer is " + safe_index(1) + "."));
      screen.app().steer(cmd::ChooseAnswer{std::stoul(safe_index(1))});
      screen.draw(2);
      EXPECT(card_has(screen, "0 of 4 right in a row"));
    }
    Screen screen({390, 664}, device.host());
    for (std::uint32_t round = 2; round < 6; ++round) {
      device.open(screen, "?exercise=safe_entries");
      screen.use(safe_index(round));
      EXPECT(device.grades(screen, "?set=safe_entries").grades.at(0).solved == (round == 5));
    }
  }

  TEST_CASE("an unanswered table leaves with its exercise") {
    StudentDevice device;
    Screen screen({1280, 800}, device.host());
    device.open(screen, "?exercise=safe_entries", "ada");
    screen.click("card.leave");
    for (const MemberView& member : screen.frame().members) EXPECT(member.entries.empty());
    EXPECT(screen.view("can_undo") == "false");
  }

  TEST_CASE("a teacher chooses whether retries count, and students are told") {
    const classroom::Exercise own =
        classroom::exercise_for(*classroom::find_exercise("fastest_failover"), "ada");
    StudentDevice device;
    Screen screen({1280, 800}, device.host());
    device.open(screen, "?exercise=fastest_failover&set=fastest_failover&count=first", "ada");
    EXPECT(card_has(screen, "only your first answer counts"));
    const auto wrong =
        std::ranges::find_if(own.answers, [&](const lab::TaskChoice& one) { return !is_right(own, one); });
    screen.use(wrong->says);
    screen.use(own.samples.front().answer);
    EXPECT(card_has(screen, "earns no point"));
    EXPECT(device.grades(screen, "?set=fastest_failover").grades.at(0).solved);
    EXPECT_FALSE(device.grades(screen, "?set=fastest_failover&count=first").grades.at(0).solved);

    // Another browser does not take the first answer back.
    const classroom::Submission late = device.submission(screen);
    classroom::Submission fresh = late;
    fresh.exercises[0].first_answer = fresh.exercises[0].work.answer;
    const auto set = gradebook::read_assignment("link", "?set=fastest_failover&count=first", {}).value();
    const auto is_solved = [&](std::vector<gradebook::HandedIn> files) {
      return gradebook::grade(gradebook::SubmissionFiles{std::move(files)}, {}, nullptr, &set)
          .grades.at(0)
          .solved;
    };
    EXPECT(is_solved({{"b.json", to_json(fresh)}}));
    EXPECT_FALSE(is_solved({{"a.json", to_json(late)}, {"b.json", to_json(fresh)}}));

    // The teacher's window agrees with the grade.
    REQUIRE(screen.app().open_text("ada.json", to_json(late)).ok());
    screen.draw(3);
    EXPECT(card_has(screen, "(wrong)"));
    EXPECT(card_has(screen, "earns no point"));
  }

  TEST_CASE("a grade is the same with and without the assignment's link") {
    const std::string link = "?set=elections+fastest_failover+split_vote&title=Week+3&count=first";
    const classroom::Exercise own =
        classroom::exercise_for(*classroom::find_exercise("fastest_failover"), "ada");
    StudentDevice device;
    Screen screen({1280, 800}, device.host());
    device.open(screen, link + "&exercise=fastest_failover", "ada");
    screen.use(own.answers[is_right(own, own.answers[0]) ? 1 : 0].says);
    screen.use(own.samples.front().answer);
    classroom::Submission work = device.submission(screen);
    const gradebook::HandedIn file{"work.json", to_json(work)};
    const gradebook::GradeBook book = gradebook::grade({file}, {}, nullptr);
    EXPECT_FALSE(book.grades.at(0).solved);
    EXPECT(to_gradescope(book) == to_gradescope(device.grades(screen, link)));
    EXPECT(book.title == "Week 3");
    EXPECT(device.grades(screen, "?set=fastest_failover").notes.at(0).ends_with("said otherwise."));

    const auto agree = [](const std::vector<gradebook::HandedIn>& files) {
      return check_one_assignment(gradebook::grade(files, {}, nullptr), "").ok();
    };
    work.assignment->counts_first = false;
    EXPECT_FALSE(agree({file, file, {"edited.json", to_json(work)}}));
    work.assignment.reset();
    const gradebook::HandedIn earlier{"earlier.json", to_json(work)};
    EXPECT(agree({file, file, earlier}));
    EXPECT_FALSE(agree({file, earlier}));
    EXPECT(
        gradebook::grade({earlier}, {}, nullptr).notes.at(0).starts_with("Some points were earned after"));
  }

  TEST_CASE("a teacher's lesson has numbered items, tables, and links that can be clicked") {
    std::string opened;
    Host host;
    host.open_url = [&](const std::string& url) { opened = url; };
    Screen screen({1280, 800}, host);
    screen.app().ui().set_reads(true);
    REQUIRE(screen.app()
                .open_text("a.md",
                           "# A\n## B\n|[a](https://a.test)|[b](https://b.test)|\n|-|-|\n\n7. c\n"
                           "```Raftarium\n{\"open\": \"first_steps\", \"button\": \"Go\"}\n```\n")
                .ok());
    screen.draw(3);
    EXPECT(card_has(screen, "7. c"));
    screen.click("link.2");
    EXPECT(opened == "https://b.test");
  }

  TEST_CASE("work that does not depend on the id is kept, and outside an assignment no card asks for one") {
    StudentDevice device;
    Screen screen({1280, 800}, device.host());
    device.open(screen, "?exercise=safe_entries");
    EXPECT_FALSE(screen.has("card.uncounted"));
    screen.use("3");
    device.open(screen, "?exercise=repair_may_commit");
    EXPECT_FALSE(screen.has("card.uncounted"));
    screen.fill_in("Your expression", "copies > servers / 2 and entryTerm == currentTerm");
    screen.use("Check");
    screen.app().steer(cmd::SetStudent{"ada"});
    screen.draw(3);
    EXPECT(card_has(screen, "Right."));
    const gradebook::GradeBook book = device.grades(screen, "?set=repair_may_commit+safe_entries");
    REQUIRE(book.grades.size() == 1);
    EXPECT(book.grades[0].solved);
    screen.app().steer(cmd::SwitchStudent{});
    screen.app().steer(cmd::SetStudent{"ben"});
    screen.draw(3);
    EXPECT(screen.app().workbench().chrome().done.empty());
  }

  TEST_CASE("a scenario in an assignment plays, pauses at its moments, and is done at its end") {
    const auto task = classroom::read_own_task("moment.json", R"({"raftarium": 7, "title": "Monday's crash",
        "seed": 2, "duration": "1s", "cluster": {"members": 3},
        "actions": [{"at": "20ms", "do": "timeout", "node": "S1"}, {"at": "600ms", "do": "crash", "node": "S1"}],
        "moments": [{"at": "100ms", "name": "Stop and think", "say": "Who voted for S1?"}]})");
    StudentDevice device;
    Screen screen({1280, 800}, device.host());
    device.open(screen, "?lesson=moment_scenario&set=moment_scenario+split_vote" +
                            classroom::to_link({*task}).value());
    screen.click("card.next");
    screen.play_on();
    EXPECT(screen.frame().time_us == 100'000);
    EXPECT(card_has(screen, "Who voted for S1?"));
    EXPECT_FALSE(screen.app().workbench().chrome().is_done("moment_scenario"));
    screen.click("card.next");
    screen.play_on();
    EXPECT(screen.frame().time_us == 1'000'000);
    EXPECT(screen.app().workbench().chrome().is_done("moment_scenario"));
    screen.click("card.next");
    EXPECT(screen.view("scenario") == "split_vote");
  }
}

}  // namespace raftarium::viz
