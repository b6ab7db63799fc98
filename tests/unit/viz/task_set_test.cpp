// Sets of lessons and exercises: made by a teacher, done by a student, handed in as one file.

#include "classroom/submissions/task_set.h"

#include <map>
#include <set>

#include "gradebook/grade.h"
#include "screen.h"
#include "support/test.h"
#include "viz/actions/library.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {
namespace {

// A device that keeps data, with the link and file that were last shared or saved.
struct Device {
  std::map<std::string, std::string> kept;
  std::string link;
  std::string file_name;
  std::string file;

  Host host() {
    Host host;
    host.keep = [this](const std::string& name, const std::string& text) { kept[name] = text; };
    host.kept = [this](const std::string& name) { return kept[name]; };
    host.share = [this](const std::string& shared) { link = shared; };
    host.save = [this](const std::string& name, const std::string& text) {
      file_name = name;
      file = text;
      return base::Result<std::string>(name);
    };
    return host;
  }
};

using classroom::LinkedTasks;

LinkedTasks read(const std::string& link) {
  std::vector<std::string> known;
  for (const ScenarioInfo& info : library()) {
    if (info.is_task()) known.push_back(info.name);
  }
  return classroom::read_task_set(link, known);
}

// The cards that are visible in the gallery.
std::set<std::string> cards(const Screen& screen) {
  std::set<std::string> found;
  for (const std::string& name : screen.regions()) {
    for (const char* kind : {"lesson.", "exercise.", "scenario."}) {
      if (name.starts_with(kind)) found.insert(name);
    }
  }
  return found;
}

void answer_until_right(Screen& student) {
  for (int i = 0; i < 6 && !student.has("card.next"); ++i) {
    student.click("card.choice." + std::to_string(i));
    student.play_on();
    student.draw(3);
  }
}

}  // namespace

TEST_SUITE("sets of tasks") {
  TEST_CASE("a set survives the way through its link") {
    const TaskSet set{"Week 3: who leads & why? Übung", {"elections", "split_vote", "stale_read"}};
    const std::string link = to_link(set);
    EXPECT(link == "?set=elections+split_vote+stale_read&title=Week+3%3A+who+leads+%26+why%3F+%C3%9Cbung");
    REQUIRE(classroom::is_task_set(link));
    for (const std::string& around : {link, "https://raft.example/lab/" + link + "&theme=light",
                                      "https://raft.example/?lesson=elections&" + link.substr(1)}) {
      const LinkedTasks back = read(around);
      EXPECT(back.wrong.empty());
      EXPECT(back.set.title == set.title);
      EXPECT(back.set.names == set.names);
    }
    EXPECT(read("?set=elections,split_vote,elections").set.names ==
           std::vector<std::string>{"elections", "split_vote"});
  }

  TEST_CASE("errors in a link are reported, and the valid parts apply") {
    const LinkedTasks some = read("?set=elections+split_vot");
    EXPECT(some.set.names == std::vector<std::string>{"elections"});
    EXPECT(some.wrong.contains("\"split_vot\""));
    EXPECT(some.wrong.contains("did you mean \"split_vote\"?"));
    EXPECT(read("?set=").wrong == "This assignment's link names no lessons or exercises.");
    EXPECT(read("?set=%zz+%").set.names.empty());
    for (const char* other :
         {"?scenario=split_brain", "{\"set\": \"?set=a\"}", "?reset=a", "a\n?set=b", "?set=a#s=b"})
      EXPECT_FALSE(classroom::is_task_set(other));
    Screen student;
    EXPECT_FALSE(student.app().open_text("shared", "?set=nothing").ok());
  }

  TEST_CASE("a name means one lesson, or one exercise") {
    std::set<std::string> names;
    for (const ScenarioInfo& info : library()) {
      if (info.is_task()) EXPECT(names.insert(info.name).second);
    }
  }

  TEST_CASE("a teacher makes one, by pointer and by keys") {
    Device device;
    Screen teacher({1280, 800}, device.host());
    REQUIRE(teacher.app().open("first_election").ok());
    teacher.draw(3);
    teacher.key(ImGuiKey_G);
    teacher.click("gallery.make_set");
    for (const std::string& card : cards(teacher)) EXPECT(card.rfind("scenario.", 0) != 0);
    teacher.click("gallery.field");
    teacher.type("split votes");
    teacher.draw(3);
    const auto copied = [&] {
      device.link.clear();
      teacher.click("set.copy");
      return device.link;
    };
    teacher.key(ImGuiKey_Enter);  // adds the first match
    EXPECT(copied() == "?set=split_votes&count=first");
    teacher.click("lesson.split_votes");  // removes it again
    EXPECT(copied().empty());
    teacher.click("lesson.split_votes");
    teacher.click("set.title");
    teacher.type("Week 3");
    EXPECT(copied() == "?set=split_votes&title=Week+3&count=first");
    EXPECT(teacher.view("scenario") == "first_election");
    teacher.click("set.leave");
    EXPECT(teacher.has("gallery.make_set"));
  }

  TEST_CASE("an assignment's link opens a page that says what to do, and starts with one click") {
    for (const Vec2 size : {Vec2{1280, 800}, {390, 664}, {844, 390}}) {
      CAPTURE(size.x);
      Screen student(size);
      REQUIRE(student.app().open_link("?set=elections+split_vote+longest_log&title=Week+3").ok());
      student.draw(3);
      const std::string page = student.words_in("assignment");
      for (const char* words :
           {"Week 3\n", "0 of 3 done\n", "Terms and elections\n", "Start\n", "Submit …\n"})
        EXPECT_MESSAGE(page.contains(words), std::string(words));
      if (size.y > 600) EXPECT(page.contains("submit your work"));
      EXPECT(student.region("assignment").center().x == doctest::Approx(size.x / 2));
      EXPECT(student.region("exercise.split_vote").y > student.region("lesson.elections").bottom());
      student.click("gallery.start");
      EXPECT(student.view("scenario") == "elections");
    }
  }

  TEST_CASE("students see only these tasks, one leads to the next, and all go into one file") {
    Device device;
    device.kept["student"] = "ada@example.org";
    {
      Screen before({1280, 800}, device.host());  // an earlier exercise outside the set
      REQUIRE(before.app().open_exercise("four_servers").ok());
      before.draw(3);
      before.click("card.choice.0");
    }
    const std::string link = "?set=votes_in_figure_7+agreement+longest_log&title=Week+3";
    for (const Vec2 size : {Vec2{1280, 800}, Vec2{390, 664}}) {
      Screen student(size, device.host());
      REQUIRE(student.app().open_text("shared", link).ok());
      student.draw(3);
      EXPECT(cards(student) == std::set<std::string>{"exercise.votes_in_figure_7", "lesson.agreement",
                                                     "exercise.longest_log"});
      EXPECT(student.region("exercise.votes_in_figure_7").y <= student.region("lesson.agreement").y);
      student.click("gallery.whole");
      EXPECT(cards(student).size() > 3);
      student.click("gallery.set");
      EXPECT(cards(student).size() == 3);
    }
    Screen student({1280, 800}, device.host());
    REQUIRE(student.app().open_text("shared", link).ok());
    student.draw(3);
    student.click("exercise.votes_in_figure_7");
    for (int i = 0; i < 6 && !student.has("card.next"); ++i) {
      student.click("card.choice." + std::to_string(i));
      student.play_on();
      student.draw(3);
    }
    EXPECT(student.words_in("card.next") == "Next item\n");
    student.click("card.next");
    EXPECT(student.view("scenario") != "votes_in_figure_7");
    student.key(ImGuiKey_G);
    EXPECT(student.has("lesson.agreement"));
    EXPECT(cards(student).size() == 3);
    student.click("gallery.hand_in");
    student.click("hand_in.file");
    const gradebook::GradeBook book = gradebook::grade({{"ada.json", device.file}}, {}, nullptr);
    REQUIRE(book.grades.size() == 1);
    EXPECT(book.grades.front().exercise == "votes_in_figure_7");
    EXPECT(book.grades.front().solved);
  }

  TEST_CASE(
      "a teacher's own exercise goes into a set, and with its link to students and back to the teacher") {
    const std::string text = classroom::find_exercise("longest_log")->text;
    Device desk;
    Screen teacher({1280, 800}, desk.host());
    REQUIRE(teacher.app().open_text("quiz 1.json", text).ok());
    teacher.draw(3);
    EXPECT(!teacher.words_in("hand_in").contains("This link"));
    teacher.click("hand_in.make_set");
    teacher.click("exercise.quiz_1");
    teacher.click("lesson.first_steps");
    teacher.click("set.copy");
    REQUIRE(desk.link.rfind("?set=quiz_1+first_steps&count=first#t=", 0) == 0);

    Device device;
    {
      Screen student({1280, 800}, device.host());
      REQUIRE(student.app().open_text("shared", desk.link).ok());
      student.draw(3);
      EXPECT(cards(student) == std::set<std::string>{"exercise.quiz_1", "lesson.first_steps"});
      student.click("exercise.quiz_1");
      student.type("ada@example.org");
      student.click("hand_in.me");
      EXPECT(student.view("scenario") == "quiz_1");
    }
    Screen student({1280, 800}, device.host());  // another day
    REQUIRE(student.app().open_text("shared", desk.link).ok());
    student.draw(3);
    student.click("exercise.quiz_1");
    answer_until_right(student);
    student.click("card.hint");  // "Submit"
    student.click("hand_in.file");
    const auto own = classroom::read_exercise("quiz 1.json", text);
    const gradebook::GradeBook book = gradebook::grade({{"ada.json", device.file}}, {*own}, nullptr);
    REQUIRE(book.grades.size() == 1);
    EXPECT(book.grades.front().exercise == "quiz_1");  // as with the link of the set
    EXPECT_MESSAGE(book.grades.front().solved, book.grades.front().refused, book.grades.front().says);
  }

  TEST_CASE("a lesson opens even if it has the name of an exercise and refers to a moment of a video") {
    Device device;
    device.kept["student"] = "ada@example.org";
    Screen student({1280, 800}, device.host());
    const std::string text = classroom::find_exercise("longest_log")->text;
    REQUIRE(student.app().open_text("week.json", text).ok());
    student.draw(3);
    student.click("card.choice.0");
    student.play_on();
    const auto opened = student.app().open_text(
        "week.md",
        "# Week\n\nSee https://video.example/raft#t=30 first.\n\n## Three servers\n\n```raftarium\n"
        "{ \"open\": \"first_steps\", \"button\": \"Go on\" }\n```\n");
    REQUIRE_MESSAGE(opened.ok(), opened.error().message);
    student.draw(3);
    EXPECT(student.words_in("card.leave") == "Go on\n");
  }

  TEST_CASE("the end of a lesson leads to the next task of its set") {
    const auto lesson =
        classroom::read_own_task("week.md",
                                 "# Week\n\n## Three servers\n\n```raftarium\n{ \"open\": \"first_steps\", "
                                 "\"button\": \"Go on\" }\n```\n\n## The end\n\nDone.\n");
    REQUIRE_MESSAGE(lesson.ok(), lesson.error().message);
    Device device;
    Screen student({1280, 800}, device.host());
    REQUIRE(
        student.app().open_text("shared", "?set=week+longest_log" + *classroom::to_link({*lesson})).ok());
    student.draw(3);
    student.click("lesson.week");
    student.click("card.next");
    EXPECT(student.words_in("card.next") == "Next item\n");
    EXPECT_FALSE(student.has("card.hint"));
    student.click("card.next");
    student.draw(3);
    EXPECT(student.has("hand_in.student"));  // asks for the student's id
  }

  TEST_CASE("a link to a teacher's exercise asks for the student's id, and can be shared again") {
    const std::string text = classroom::find_exercise("longest_log")->text;
    const std::string link =
        "?exercise=quiz_1" + *classroom::to_link({*classroom::read_own_task("quiz 1.json", text)});
    Device device;
    Screen student({1280, 800}, device.host());
    REQUIRE(student.app().open_link("https://raft.example/lab/" + link).ok());
    student.draw(3);
    EXPECT(student.has("hand_in.student"));
    student.click("hand_in.nobody");
    student.app().steer(cmd::Share{});
    student.draw(2);
    EXPECT(device.link == link);
    EXPECT_FALSE(student.app().open_link(link.substr(0, link.size() - 5)).ok());
  }

  TEST_CASE("a teacher's exercise that came alone leads to Submit, and not to another exercise") {
    Device device;
    device.kept["student"] = "ada@example.org";
    Screen student({1280, 800}, device.host());
    REQUIRE(student.app().open_text("quiz.json", classroom::find_exercise("longest_log")->text).ok());
    student.draw(3);
    answer_until_right(student);
    EXPECT(student.app().workbench().chrome().card->button == text::kSubmit);
    student.click("card.next");
    EXPECT(student.has("hand_in.file"));
    EXPECT(student.view("scenario") == "quiz");
  }

  TEST_CASE("a student enters an id before a teacher's exercise, once") {
    Device device;
    const std::string link = "?set=agreement+longest_log+votes_in_figure_7";
    {
      Screen student({1280, 800}, device.host());
      REQUIRE(student.app().open_text("shared", link).ok());
      student.draw(3);
      student.click("exercise.longest_log");
      REQUIRE(student.has("hand_in.student"));
      EXPECT_FALSE(student.has("card.choice.0"));
      student.key(ImGuiKey_Escape);  // back to the tasks
      student.draw(2);
      EXPECT_FALSE(student.has("hand_in.student"));
      student.click("exercise.longest_log");
      student.type("Ada@example.org");
      student.click("hand_in.me");
      EXPECT(student.view("scenario") == "longest_log");
      EXPECT_FALSE(student.has("hand_in.student"));
      student.key(ImGuiKey_G);
      student.click("exercise.votes_in_figure_7");
      EXPECT(student.view("scenario") == "votes_in_figure_7");
    }
    EXPECT(device.kept["student"] == "ada@example.org");
  }

  TEST_CASE("work in two tabs at the same time is all kept") {
    Device device;
    device.kept["student"] = "möller";
    const auto begin = [&] {
      auto tab = std::make_unique<Screen>(Vec2{1280, 800}, device.host());
      REQUIRE(tab->app().open_text("shared", "?set=fresh_read+longest_log+agreement").ok());
      tab->draw(3);
      return tab;
    };
    const auto solve = [](Screen& tab, const std::string& exercise) {
      tab.take_over();
      tab.click("exercise." + exercise);
      for (int i = 0; i < 6 && !tab.has("card.next"); ++i) {
        tab.click("card.choice." + std::to_string(i));
        tab.play_on();
        tab.draw(3);
      }
    };
    const auto one = begin();
    const auto two = begin();
    solve(*two, "fresh_read");
    solve(*one, "longest_log");
    one->key(ImGuiKey_G);
    one->click("gallery.hand_in");
    one->click("hand_in.file");
    EXPECT(device.file_name == "exercises_of_möller.json");
    EXPECT(gradebook::grade({{device.file_name, device.file}}, {}, nullptr).grades.size() == 2);
  }

  TEST_CASE("a visitor without an id is asked once for a set, and told what that means") {
    Device device;
    Screen student({390, 664}, device.host());
    REQUIRE(student.app().open_text("shared", "?set=fresh_read+longest_log").ok());
    student.draw(3);
    student.click("exercise.fresh_read");
    student.click("hand_in.nobody");
    for (int i = 0; i < 6 && !student.has("card.next"); ++i) {
      student.scroll_to("card.choice." + std::to_string(i), "panel.card");
      REQUIRE(student.has("card.choice." + std::to_string(i)));
      student.click("card.choice." + std::to_string(i));
      student.play_on();
      student.draw(3);
    }
    student.click("card.hint");  // "Submit"
    EXPECT(student.words_in("hand_in").contains("solved exercises without an ID"));
    EXPECT_FALSE(student.has("hand_in.file"));
    student.type("Ada@example.org");
    student.click("hand_in.me");
    student.click("hand_in.me");  // same id: nothing changes
    EXPECT(device.kept["student"] == "ada@example.org");
    EXPECT(student.words_in("hand_in").contains(
        "Not solved yet: A read that must be fresh, The longest log."));
    student.key(ImGuiKey_Escape);
    student.draw(2);
    // With an id, the student gets another variant.
    EXPECT(student.has("card.choice.0"));
    EXPECT_FALSE(student.has("card.next"));
  }
}

}  // namespace raftarium::viz
