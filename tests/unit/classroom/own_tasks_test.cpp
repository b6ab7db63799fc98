// Links that contain the user's own lessons and exercises.

#include "classroom/catalog/own_tasks.h"

#include "classroom/exercises/exercise.h"
#include "lab/scenario/link.h"
#include "support/test.h"

namespace raftarium::classroom {
namespace {

const std::string kLesson = R"(# Ünsere Stunde

Three servers choose one.

## A leader

```raftarium
{ "open": "first_steps", "button": "Let time run", "until": "leaders == 1" }
```
)";

OwnTask given(const std::string& file, const std::string& text) {
  auto task = read_own_task(file, text);
  REQUIRE_MESSAGE(task.ok(), task.error().message);
  return *task;
}

std::string link_with(const std::string& json) { return "#t=" + *lab::fold(json); }

}  // namespace

TEST_CASE("exercises and lessons survive a link unchanged, even within the text of a mail") {
  const Exercise& like = *find_exercise("longest_log");
  const std::vector<OwnTask> tasks{given("folder/quiz 1.json", like.text), given("week.md", kLesson)};
  EXPECT(tasks[0].name == "quiz_1");
  const auto link = to_link(tasks);
  REQUIRE_MESSAGE(link.ok(), link.error().message);
  for (const std::string& around :
       {*link, "https://raft.example/?set=quiz_1+week" + *link + "\nBest regards\nA teacher",
        "Look at this:\n?exercise=quiz_1" + link->substr(0, 400) + "\n" + link->substr(400) +
            "\n\nRegards"}) {
    REQUIRE(brings_tasks(around));
    const auto back = tasks_in(around);
    REQUIRE_MESSAGE(back.ok(), back.error().message);
    REQUIRE(back->size() == 2);
    for (std::size_t i = 0; i < 2; ++i) {
      EXPECT((*back)[i].name == tasks[i].name);
      EXPECT((*back)[i].is_lesson == tasks[i].is_lesson);
      EXPECT((*back)[i].text == tasks[i].text);
    }
    // Submissions identify the exercise by its revision.
    EXPECT(read_exercise("quiz 1.json", (*back)[0].text)->revision == like.revision);
  }
}

TEST_CASE("tasks in a link keep their names, even if a built-in exercise has the same name now") {
  const std::string& text = find_exercise("longest_log")->text;
  EXPECT(given("split_vote.json", text).name == "split_vote_own");
  const auto back = tasks_in(*to_link({{"split_vote", false, text}}));
  REQUIRE_MESSAGE(back.ok(), back.error().message);
  EXPECT(back->front().name == "split_vote");
}

TEST_CASE("a text that only mentions such a link is not one") {
  EXPECT(brings_tasks("https://raft.example/?exercise=a#t=AY1"));
  EXPECT_FALSE(brings_tasks(R"({"description": "https://video.example/#t=30"})"));
}

TEST_CASE("errors in such a link are reported") {
  const auto wrong = [](const std::string& link) {
    const auto tasks = tasks_in(link);
    return tasks.ok() ? std::string("nothing") : tasks.error().message;
  };
  const std::string whole = *to_link({given("week.md", kLesson)});
  EXPECT(wrong(whole.substr(0, whole.size() - 9)).contains("was it copied completely?"));
  EXPECT(wrong("#t=").contains("it is empty"));
  EXPECT(wrong(link_with(R"({"task": []})")).contains("did you mean \"tasks\"?"));
  EXPECT(wrong(link_with(R"({"tasks": [{"name": "a"}]})")).contains("a.json"));
  EXPECT(wrong(link_with(R"({"tasks": [{"name": "a", "exercise": {"exercise": 1}}]})"))
             .contains("\"scenario\""));
  EXPECT(wrong(link_with(R"({"tasks": [{"name": "a", "lesson": "# No steps"}]})")) != "nothing");
  EXPECT(wrong(link_with(R"({"tasks": [{"exercise": {}}]})")).contains("tasks[0]"));
}

TEST_CASE("tasks too large for a link are refused, with an alternative") {
  const std::string& text = find_exercise("longest_log")->text;
  std::vector<OwnTask> tasks;
  for (std::size_t i = 0; i <= kMaxOwnTasks; ++i)
    tasks.push_back(given("a" + std::to_string(i) + ".json", text));
  EXPECT(
      to_link(tasks).error().message ==
      "a link holds at most 20 lessons and exercises, got 21; make several links, or give your students the files");
  std::string noise;  // cannot be compressed
  for (std::uint32_t i = 1; noise.size() < 20'000; i = i * 1664525U + 1013904223U)
    noise += std::to_string(i);
  EXPECT(to_link({{"long", true, noise}}).error().message.starts_with("\"long\" is too long for a link"));
}

}  // namespace raftarium::classroom
