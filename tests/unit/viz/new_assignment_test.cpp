// What earns a point in an assignment that is made today, and in the links of earlier releases.

#include <string>
#include <vector>

#include "asker.h"
#include "student.h"

namespace raftarium::viz {
namespace new_assignment {

std::string link_from_dialog(const std::vector<std::string>& exercises, const std::string& button = "") {
  StudentDevice device;
  Asker teacher("?scenario=first_election&paused", {1280, 800}, device.host());
  teacher.app().workbench().open_popup("make_set");
  teacher.draw(4);
  if (button == "set.clear") teacher.push("exercise.split_vote");
  if (!button.empty()) teacher.push(button);
  for (const std::string& name : exercises) teacher.push("exercise." + name);
  teacher.proofread();
  teacher.push("set.copy");
  return device.link;
}

struct LinkCase {
  std::string link;
  bool is_new_rule = false;  // it applies to this link
};

// Chooses each answer, the right one last.
void try_each_choice(Asker& student, const std::string& link, const std::string& name) {
  student.go("?exercise=" + name + '&' + link.substr(1));
  const classroom::Exercise own = classroom::exercise_for(*classroom::find_exercise(name), "ada");
  for (const bool right : {false, true}) {
    for (std::size_t i = 0; i < own.answers.size(); ++i) {
      if (classroom::is_right(own, own.answers[i]) != right) continue;
      student.app().steer(cmd::ChooseAnswer{i});
      student.draw(2);
    }
  }
}

TEST_SUITE("a new assignment") {
  TEST_CASE("trying each choice earns no point, unless the teacher or an earlier link lets retries count") {
    const std::string name = "fastest_failover";
    for (const LinkCase& one : {LinkCase{link_from_dialog({name}), true},
                                {link_from_dialog({name}, "set.clear"), true},
                                {link_from_dialog({name}, "set.count"), false},
                                {"?set=" + name, false}}) {
      const std::string& link = one.link;
      StudentDevice device;
      device.store["student"] = "ada";
      Asker student("?gallery", {1280, 800}, device.host());
      try_each_choice(student, link, name);
      EXPECT_MESSAGE(device.grades(student, link).grades.at(0).solved != one.is_new_rule, link);
    }
  }

  TEST_CASE("the link of an exercise that is made from a table counts first answers") {
    StudentDevice device;
    Asker teacher("?logs=figure_7", {1280, 800}, device.host());
    for (const char* button : {"table.exercise", "maker.draft.1", "maker.link"}) {
      teacher.click(button);
      teacher.draw(3);
    }
    EXPECT(gradebook::read_assignment("link", device.link, {}).value().counts_first);
    Asker student(device.link);
    EXPECT(student.card().text.front().phrases.front().text.ends_with("only your first answer counts."));
  }

  TEST_CASE("exercises with one answer for all are practice and say so, but not in earlier links") {
    const std::vector<std::string> names{"fastest_failover", "three_terms", "repair_may_commit"};
    const std::string earlier = "?set=fastest_failover+three_terms+repair_may_commit";
    for (const LinkCase& one : {LinkCase{link_from_dialog(names), true},
                                {link_from_dialog(names, "set.count"), true},
                                {earlier, false},
                                {earlier + "&count=first", false}}) {
      const std::string& link = one.link;
      const bool is_practice = one.is_new_rule;
      INFO(link);
      StudentDevice device;
      device.store["student"] = "ada";
      Asker student(link, {390, 664}, device.host());
      EXPECT(student.sentence_in("exercise.three_terms").contains("Practice") == is_practice);
      student.proofread();
      try_each_choice(student, link, "fastest_failover");
      try_each_choice(student, link, "three_terms");
      EXPECT(student.card().text.front().phrases.front().text.contains("is ungraded practice") ==
             is_practice);
      const std::vector<std::string> graded = is_practice ? std::vector{names.front()} : names;
      EXPECT(device.grades(student, link).exercises == graded);
      // Without the teacher's link, the submission names the assignment.
      EXPECT(gradebook::grade({{"ada.json", device.file}}, {}, nullptr).exercises == graded);
    }
  }

  TEST_CASE("the dialog says which choices are practice, also on a phone") {
    for (const Vec2 size : {Vec2{1280, 800}, {390, 664}}) {
      Asker teacher("?scenario=first_election&paused", size);
      teacher.app().workbench().open_popup("make_set");
      teacher.draw(4);
      for (const char* name : {"exercise.three_terms", "exercise.missing_entry"}) teacher.push(name);
      std::string note = teacher.sentence_in("set.warning");
      EXPECT_MESSAGE(note.contains("Nothing to submit. 2 exercises are practice"), note);
      for (const char* name : {"exercise.split_vote", "lesson.chapter:invent_raft"}) teacher.push(name);
      note = teacher.sentence_in("set.practice");
      EXPECT_MESSAGE(note.contains("2 exercises are practice"), note);
      teacher.proofread();
    }
  }

  TEST_CASE("an assignment that has only practice has nothing to submit or to grade") {
    const std::string link = link_from_dialog({"repair_up_to_date"});
    Asker student(link);
    EXPECT_FALSE(student.has("gallery.hand_in"));
    const auto assignment = gradebook::read_assignment("link", link, {});
    EXPECT((!assignment && assignment.error().message.contains("practice")));
  }
}

}  // namespace new_assignment
}  // namespace raftarium::viz
