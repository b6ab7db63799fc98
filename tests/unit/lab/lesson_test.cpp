// Lessons: Markdown with blocks that control the cluster.

#include "classroom/lessons/lesson.h"

#include <string>

#include "support/test.h"

namespace raftarium::lab {
namespace {

constexpr const char* kLesson = R"(# Why a majority

A few words.

## Look

Whose **timer** runs out first asks for `votes`
in a new term &amp; waits.

- one
- two

```raftarium
{ "open": "first_steps", "button": "Let time run", "until": "leaders == 1", "show": ["logs"] }
```

## Crash it

> ```raftarium
> { "button": "Crash", "do": [{ "do": "crash", "node": "leader" }] }
> ```

## The end
)";

TEST_CASE("a lesson has its text, its steps and their actions") {
  const auto lesson = parse_lesson("folder/why.md", kLesson);
  REQUIRE_MESSAGE(lesson.ok(), (lesson.ok() ? "" : lesson.error().message));
  EXPECT(lesson->name == "why");
  EXPECT(lesson->title == "Why a majority");
  REQUIRE(lesson->text.size() == 1);
  REQUIRE(lesson->steps.size() == 3);
  const LessonStep& look = lesson->steps[0];
  EXPECT(look.title == "Look");
  REQUIRE(look.text.size() == 3);
  const auto& phrases = look.text[0].phrases;
  REQUIRE(phrases.size() == 5);
  EXPECT(phrases[1].text == "timer");
  EXPECT(phrases[1].face == Phrase::Face::Strong);
  EXPECT(phrases[3].face == Phrase::Face::Code);
  EXPECT(phrases[4].text == " in a new term & waits.");
  EXPECT(look.text[2].item);
  EXPECT(look.opens == "first_steps");
  EXPECT(look.button == "Let time run");
  REQUIRE(look.until.holds);
  EXPECT(look.until.holds->text() == "leaders == 1");
  EXPECT(look.shows == std::vector<std::string>{"logs"});
  REQUIRE(lesson->steps[1].acts.size() == 1);
  EXPECT(lesson->steps[1].acts[0].kind == sim::Command::Kind::Crash);
  EXPECT(lesson->steps[2].button == "Next");
}

TEST_CASE("the end of a line is a space, except between ideographs") {
  const auto lesson = parse_lesson("a.md", "# 课\n## 一\n选出\n**领导者**，\n即\nS1\n和 리더를\n선출\n");
  REQUIRE_MESSAGE(lesson.ok(), (lesson.ok() ? "" : lesson.error().message));
  std::string text;
  for (const Phrase& phrase : lesson->steps[0].text[0].phrases) text += phrase.text;
  EXPECT(text == "选出领导者，即 S1 和 리더를 선출");
}

TEST_CASE("a step may bring its own scenario") {
  const auto lesson = parse_lesson("own.md", R"(# Own
## One
```json
{ "raftarium": 2, "title": "Mine", "duration_ms": 1000, "cluster": { "members": 3 } }
```
)");
  REQUIRE_MESSAGE(lesson.ok(), (lesson.ok() ? "" : lesson.error().message));
  REQUIRE(lesson->steps[0].scenario);
  EXPECT(lesson->steps[0].scenario->cluster.members == 3);
}

TEST_CASE("all errors of a lesson are reported with their positions") {
  const auto lesson = parse_lesson("bad.md", R"(# Bad
## One
```raftarium
{ "button": "Go", "untill": "leaders == 1" }
```
## Two
```raftarium
{ "button": "Go", "until": "leaders == " }
```
## Three
```raftarium
{ "button": "Go", "do": [{ "do": "crush", "node": "leader" }] }
```
)");
  REQUIRE(!lesson.ok());
  const std::string& what = lesson.error().message;
  EXPECT_MESSAGE(what.contains("bad.md:4:19: "), what);
  EXPECT_MESSAGE(what.contains("bad.md:8:"), what);
  EXPECT_MESSAGE(what.contains("bad.md:12:"), what);
  EXPECT_MESSAGE(what.contains("crush"), what);
}

TEST_CASE("a step's experiment is a name or an object, and needs the step's button") {
  const auto with = [](const std::string& fields) {
    return parse_lesson("l.md", "# L\n## S\n```raftarium\n{" + fields + "}\n```\n");
  };
  EXPECT(with(R"("button": "B", "experiment": "figure_16")").value().steps[0].experiment == "figure_16");
  EXPECT(with(R"("button": "B", "experiment": {"question": "latency"})").value().steps[0].experiment ==
         R"({"question":"latency"})");
  EXPECT_FALSE(with(R"("experiment": "figure_16")").ok());
  EXPECT_FALSE(with(R"("button": "B", "experiment": 5)").ok());
  EXPECT(with(R"("experiment": "figure_16", "compare": "pre_vote=false")")
             .error()
             .message.contains(R"(experiment: expected no "try", "ask" or "compare")"));
}

TEST_CASE("a text that is no lesson is refused") {
  EXPECT(!parse_lesson("empty.md", "").ok());
  EXPECT(!parse_lesson("text.md", "Just some words.").ok());
  std::string many = "# Many\n";
  for (std::size_t i = 0; i <= kMaxLessonSteps; ++i) many += "## Step\n";
  EXPECT(!parse_lesson("many.md", many).ok());
  EXPECT(!parse_lesson("long.md", std::string(kMaxLessonBytes + 1, 'x')).ok());
}

}  // namespace
}  // namespace raftarium::lab
