// The built-in lessons: each can be completed, also on the screen.

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "classroom/lessons/lesson_check.h"
#include "classroom/tasks/interpreter.h"
#include "course.h"
#include "embedded/lessons.h"
#include "lab/telling/glossary.h"
#include "lab/timeline/timeline.h"
#include "screen.h"
#include "support/seeds.h"
#include "support/test.h"

namespace raftarium::viz {
namespace {

// "2 of 6", or empty if no lesson is open.
std::string progress(Screen& student) {
  const std::string view = student.app().view_json();
  const std::string field = "\"progress\":\"";
  const std::size_t at = view.find(field);
  return at == std::string::npos
             ? std::string()
             : view.substr(at + field.size(), view.find('"', at + field.size()) - at - field.size());
}

// Two runs of many servers leave a phone room only for their logs.
bool has_only_logs(Screen& student) {
  if (student.view("compares") != "true" || student.has("stage")) return false;
  EXPECT(student.frame().members.size() > 5);
  EXPECT(student.has("log.1.1"));
  return true;
}

// The stage's labels cover neither each other nor a server, and keep off its edges.
void expect_legible(Screen& student) {
  CAPTURE(student.view("card"));
  student.finish_gliding();
  if (has_only_logs(student)) return;
  std::vector<std::string> names;
  for (const std::string& name : student.regions()) {
    for (const char* kind : {"note.", "asked.", "member.", "cut.label"}) {
      if (name.starts_with(kind)) names.push_back(name);
    }
  }
  names.emplace_back("client");
  const Rect stage = student.region("stage").inset(3, 3);
  for (std::size_t i = 0; i < names.size(); ++i) {
    const Rect one = student.region(names[i]);
    EXPECT_MESSAGE((stage.contains(one.min()) && stage.contains(one.max())), names[i]);
    for (std::size_t j = 0; j < i; ++j)
      EXPECT_MESSAGE(!overlap(one, student.region(names[j])), names[i], " and ", names[j]);
  }
  if (student.has("stage.line")) EXPECT(!student.words_in("stage.line").contains("…"));
  EXPECT(!student.words_in(student.has("scenarios") ? "scenarios" : "panel.top_bar").contains("…"));
}

// Does what the step asks for, until the next step begins. Calls `look` whenever time stands still.
void do_step(Screen& student, void (*look)(Screen&) = nullptr) {
  const std::string step = progress(student);
  for (int i = 0; i < 1000 && progress(student) == step; ++i) {
    if (student.view("playing") == "false") {
      if (look != nullptr) look(student);
      const bool answered = student.has("card.verdict");
      if (student.view("card").contains("Next lesson") ||
          student.view("card").contains("\"Invent Raft\"")) {
        student.click("card.leave");
      } else if (student.has("card.next")) {
        student.click("card.next");
      } else if (student.has("card.choice.0") && !answered) {
        student.click("card.choice.0");
      } else if (student.has("card.hint")) {
        student.click("card.hint");
      }
    }
    student.draw(1, Screen::kLongPictureS);
  }
}

// No two servers overlap.
void expect_apart(Screen& student) {
  constexpr float kOfRadius = 1.2F;  // side of a server's region, in radii
  student.finish_gliding();
  if (has_only_logs(student)) return;
  std::vector<Rect> all;
  for (const MemberView& member : student.frame().members)
    all.push_back(student.region("member." + std::to_string(member.id.value())));
  for (std::size_t i = 0; i < all.size(); ++i) {
    for (std::size_t j = i + 1; j < all.size(); ++j)
      EXPECT(length(all[i].center() - all[j].center()) >= 2 * all[i].w / kOfRadius - 0.1F);
  }
}

}  // namespace

TEST_SUITE("lessons") {
  TEST_CASE("all are in the list, and every step can be done") {
    const std::vector<lab::Lesson> lessons = built_in_lessons();
    EXPECT(lessons.size() == embedded::lessons::files().size());
    EXPECT(lessons.size() >= 17);
    for (const lab::Lesson& lesson : lessons) {
      for (const std::string& what : classroom::check(lesson)) FAIL(what);
    }
  }

  TEST_CASE("all play the newest version") {
    for (const lab::Lesson& lesson : built_in_lessons()) {
      std::optional<lab::Timeline> timeline;
      for (const lab::LessonStep& step : lesson.steps) {
        open_step(step, timeline);
        EXPECT_MESSAGE(timeline->world().config().version == sim::kNewestVersion, lesson.name);
      }
    }
  }

  TEST_CASE("right and wrong answers are judged correctly") {
    for (const lab::Lesson& lesson : built_in_lessons()) {
      std::optional<lab::Timeline> timeline;
      for (const lab::LessonStep& step : lesson.steps) {
        open_step(step, timeline);
        for (const sim::Command& command : step.acts) REQUIRE(timeline->act(command).ok());
        classroom::EventBudget budget;
        REQUIRE(classroom::run_step(*timeline, step, budget).finish().reached);
        for (const auto& answer : step.answers) {
          const bool praised = answer.why.starts_with("Right.");
          EXPECT_MESSAGE(praised == answer.holds->holds(timeline->world()), lesson.name, ": ", answer.says);
        }
      }
    }
  }

  TEST_CASE("the cluster is as the cards say") {
    struct Claim {
      const char* lesson;
      std::size_t step;  // from 1
      std::size_t stop;  // from 1; 0: the step's beginning
      const char* holds;
      const char* holds_in_b = nullptr;  // of a comparison
    };
    static constexpr Claim kClaims[] = {
        {"first_steps", 2, 0, "S2.role == leader and S2.term == 1"},
        {"first_steps", 2, 1, "count(last == 1) == 1 and all(commit == 0)"},
        {"first_steps", 3, 0, "all(last == 1 and commit == 1) and requests(committed) == 1"},
        {"first_steps", 3, 1, "S3.role == candidate and S3.term == 2"},
        {"first_steps", 3, 2, "S3.role == leader and S3.term == 2 and S1.vote == S3"},
        {"first_steps", 4, 0, "S3.role == leader and S3.term_at(1) == 1 and S1.role == follower"},
        {"first_steps", 5, 0,
         "S3.role == leader and S3.term_at(2) == 2 and S3.last == 2 and S3.commit == 1"},
        {"first_steps", 5, 1,
         "all(process == running) and leaders == 0 and S3.last == 2 and S1.role == candidate"},
        {"first_steps", 5, 2, "leader.term_at(2) == 3 and S3.term_at(2) == 2"},
        {"first_steps", 5, 3, "count(term_at(2) == 2) == 0 and all(last <= 2) and request(2) == waiting"},
        {"first_steps", 6, 0, "all(term_at(1) == 1 and term_at(2) == 3 and last == 3)"},
        {"agreement", 4, 1, "requests(waiting) == 2 and all(last == 0)"},
        {"agreement", 4, 2, "S1.role == leader and S1.last == 2 and S2.last == 0 and S3.last == 0"},
        {"elections", 2, 1, "count(role == candidate) == 1 and leaders == 0"},
        {"elections", 5, 0, "S2.role == follower and all(term == 2)"},
        {"elections", 7, 1, "S3.role == candidate and count(vote == none and last_term == 2) == 2"},
        {"split_votes", 1, 1, "S4.vote == S1 and S3.vote == S2"},
        {"replication", 1, 1, "S1.last == 1 and S1.value(\"x\") == \"\""},
        {"replication", 3, 0, "S3.process == crashed and S3.last == 1 and S1.last == 4"},
        {"replication", 4, 0, "S3.last == 4 and S3.term_at(1) == 1"},
        {"replication", 5, 1, "S1.role == leader and S1.term_at(3) == 1 and S1.last == 3 and S3.last == 1"},
        {"figure_7", 3, 0, "S1.role == leader and S1.term == 8 and S1.last == 10 and S1.last_term == 6"},
        {"figure_7", 4, 0, "S7.last == 11 and S7.term_at(3) == 1 and S7.term_at(4) == 2"},
        {"figure_7", 4, 1, "S7.term_at(3) == 1 and S7.term_at(4) == 2 and S1.term_at(4) == 4"},
        {"figure_7", 5, 0, "S7.last == 10 and S7.term_at(4) == 4 and S4.last == 11 and S5.last == 12"},
        {"figure_7", 5, 1, "S1.last == 10 and S4.last == 11 and S5.last == 12 and requests(waiting) == 1"},
        {"figure_7", 6, 0, "all(last == 11 and applied == 0)"},
        {"figure_7", 7, 0, "all(applied == 11 and value(\"y\") == \"1\")"},
        {"safe_writes", 2, 0, "S1.role == leader and S1.term == 2 and all(last == 1)"},
        {"safe_writes", 4, 0, "S5.role == leader and S5.term == 3 and count(term_at(2) == 2) == 2"},
        {"safe_writes", 5, 0, "S5.term_at(2) == 3 and S1.term_at(2) == 2"},
        {"safe_writes", 6, 0, "S3.vote == S5 and S4.vote == S5 and S1.term == 3"},
        {"safe_writes", 7, 0, "S1.role == leader and S1.term == 4"},
        {"safe_writes", 7, 1, "count(term_at(2) == 2) == 3 and all(commit == 0)"},
        {"safe_writes", 8, 0, "count(term_at(2) == 2) == 3 and all(commit == 0) and S5.last_term == 3"},
        {"safe_writes", 9, 1, "count(term_at(2) == 2) == 2 and S5.term_at(2) == 3"},
        {"safe_writes", 9, 2, "count(term_at(2) == 2) == 3 and all(commit == 0)"},
        {"safe_writes", 9, 3, "count(term_at(2) == 2) == 3 and count(last == 3) == 1"},
        {"safe_writes", 10, 0, "S2.term_at(2) == 3 and S3.term_at(2) == 3"},
        {"why_each_rule", 1, 1, "S1.role == leader and S3.role == candidate and S2.vote == S1",
         "S1.role == leader and S3.role == leader and max_term == 1"},
        {"why_each_rule", 2, 1, "leaders == 0",
         "S1.role == leader and S3.role == leader and max_term == 1"},
        {"why_each_rule", 3, 1, "requests(committed) == 1",
         "count(term_at(2) == 2) == 2 and S1.last == 3 and requests(committed) == 1"},
        {"why_each_rule", 3, 2,
         "S1.role == candidate and S3.term == 3 and S3.vote == none and S3.term_at(2) == 2",
         "S1.role == leader and S3.vote == S1 and S3.term_at(2) == 1"},
        {"why_each_rule", 4, 1, "all(term_at(2) == 2) and violations == 0",
         "S3.term_at(2) == 1 and S3.applied >= 2 and S1.term_at(2) == 2"},
        {"why_each_rule", 5, 1, "count(term_at(2) == 2) == 3 and all(commit == 0)",
         "S1.term == 4 and count(term_at(2) == 2) == 3 and S1.commit == 2"},
        {"why_each_rule", 5, 2, "S5.role == leader and count(term_at(2) == 3) == 4 and violations == 0",
         "S5.role == leader and count(term_at(2) == 3) == 4 and violations > 0"},
        {"why_each_rule", 6, 1, "S1.role == leader and S3.role == candidate and S2.vote == S1",
         "leaders == 2 and S2.vote == S3 and max_term == 1"},
        {"failures", 4, 0, "S1.last == 1 and S1.commit == 0"},
        {"failures", 6, 0, "count(last == 1) == 1 and requests(waiting) == 1"},
        {"failures", 6, 1, "S1.process == crashed and requests(waiting) == 1"},
        {"failures", 7, 0, "leader.term_at(1) == 1"},
        {"split_brain", 4, 0, "leaders == 2"},
        {"split_brain", 5, 0, "requests(waiting) == 1 and S1.value(\"x\") == \"1\""},
        {"split_brain", 5, 1,
         "S1.role == follower and S1.term_at(2) > 1 and not any(value(\"x\") == \"2\")"},
        {"split_brain", 6, 0, "all(value(\"x\") == \"2\") and all(last == 3)"},
        {"paper_to_etcd", 1, 1, "S7.term_at(4) == 2", "all(term_at(10) == 6)"},
        {"paper_to_etcd", 5, 1, "count(applied == 1) == 1 and time == 320ms", "all(applied == 1)"},
        {"paper_to_etcd", 6, 0, "all(applied == 1) and time == 440ms"},
        {"paper_to_etcd", 8, 0, "S3.process == running and S3.last == 1 and S3.commit == 0",
         "S3.minority and S3.value(\"x\") == \"1\""},
        {"paper_to_etcd", 9, 1, "all(commit == 0) and S5.last == 12", "all(last == 11 and commit == 11)"},
        {"split_votes", 2, 0, "S1.role == candidate and S2.role == candidate"},
        {"split_votes", 3, 1, "leaders == 0", "all(role == candidate)"},
        {"split_votes", 4, 0, "leaders == 1 and max_term == 1", "leaders == 0 and all(term >= 4)"},
        {"prevote", 2, 0, "S1.role == leader and not any(minority)"},
        {"prevote", 3, 0, "S3.minority and S3.term == 4 and S1.role == leader and S1.term == 1"},
        {"prevote", 4, 1, "S3.role == candidate and S3.term == 2",
         "S3.role == pre_candidate and S3.term == 1"},
        {"prevote", 5, 0, "S3.minority and S3.term == 4", "S3.minority and S3.term == 1"},
        {"prevote", 6, 0, "leader.term > 4", "S1.role == leader and all(term == 1) and S3.leader == S1"},
        {"prevote", 8, 1, "S1.role == leader and S1.minority", "S1.role == leader and S1.minority"},
        {"prevote", 9, 0, "leaders == 2 and S1.role == leader", "leaders == 1 and S1.role != leader"},
        {"reads", 7, 1, "request(2) == waiting", "read(2) == \"1\""},
        {"snapshots", 4, 1, "S1.first == 11 and S3.last == 5", "S1.first == 1 and S3.last == 5"},
        {"snapshots", 5, 0, "all(first == 11 and applied == 13)",
         "all(first == 1 and last == 13 and applied == 13)"},
        {"disks", 1, 1, "all(last == 2) and S2.durable == 1 and S3.durable == 1"},
        {"timeouts", 2, 0, "S1.role == leader"},
        {"timeouts", 3, 0, "leader.term == 2 and time > 1.5s and time < 2.5s"},
        {"membership", 6, 1, "S1.joint and S1.last == 3 and S1.commit == 2"},
        {"reads", 2, 1, "S1.role == leader and S1.term == 1 and max_term == 2"},
        {"reads", 3, 0, "S1.role == leader and S1.value(\"x\") == \"1\""},
        {"disks", 4, 1, "all(process == running) and all(last <= 3)"},
        {"membership", 2, 1, "S1.commit == S1.last and S4.last == 0"},
    };
    const std::vector<lab::Lesson> lessons = built_in_lessons();
    for (const Claim& claim : kClaims) {
      const auto lesson = std::ranges::find(lessons, claim.lesson, &lab::Lesson::name);
      std::optional<lab::Timeline> timeline;
      std::optional<lab::Timeline> b;
      for (std::size_t i = 0; i < claim.step; ++i) {
        const lab::LessonStep& step = lesson->steps.at(i);
        const bool is_it = i + 1 == claim.step;
        open_step(step, timeline);
        if (step.scenario) b.reset();
        if (is_it && claim.stop == 0) break;
        if (!step.compares.empty()) b.emplace(classroom::compared_scenario(*timeline, step).value());
        if (b) b->run_until(timeline->now_us());
        for (const sim::Command& command : step.acts)
          REQUIRE((timeline->act(command).ok() && (!b || b->act(command).ok())));
        lab::LessonStep until = step;
        if (is_it) until.until.holds = step.stops.at(claim.stop - 1).when;
        classroom::EventBudget budget;
        REQUIRE(classroom::run_step(*timeline, until, budget).finish().reached);
      }
      EXPECT_MESSAGE(lab::Predicate::parse(claim.holds).value().holds(timeline->world()),
                     std::string(claim.lesson), " ", claim.step, ".", claim.stop, ": ",
                     std::string(claim.holds));
      if (claim.holds_in_b == nullptr) continue;
      REQUIRE(b.has_value());
      b->run_until(timeline->now_us());
      EXPECT_MESSAGE(lab::Predicate::parse(claim.holds_in_b).value().holds(b->world()),
                     std::string(claim.lesson), " ", claim.step, ".", claim.stop,
                     " in B: ", std::string(claim.holds_in_b));
    }
  }

  TEST_CASE("the comparisons with etcd send as much as their cards say") {
    struct Sent {
      std::uint64_t messages;
      std::uint64_t rejections;
      std::uint64_t entries;
    };
    static constexpr Sent kSent[][2] = {{{133, 36, 125}, {103, 5, 38}},
                                        {{28, 0, 30}, {28, 0, 10}},
                                        {{16, 0, 2}, {20, 0, 3}},
                                        {{21, 0, 2}, {21, 0, 2}},
                                        {{260, 36, 135}, {262, 4, 48}}};
    const auto expect_sent = [](const lab::Timeline& run, const Sent& expected) {
      const auto sent = run.world().message_counts();
      EXPECT(sent.messages == expected.messages);
      EXPECT(sent.rejections == expected.rejections);
      EXPECT(sent.entries == expected.entries);
    };
    std::size_t compared = 0;
    for (const lab::Lesson& lesson : built_in_lessons()) {
      if (lesson.name != "paper_to_etcd") continue;
      for (const lab::LessonStep& step : lesson.steps) {
        if (step.compares.empty()) continue;
        CAPTURE(step.title);
        REQUIRE(compared < std::size(kSent));
        std::optional<lab::Timeline> a;
        open_step(step, a);
        lab::Timeline b(classroom::compared_scenario(*a, step).value());
        classroom::EventBudget budget;
        REQUIRE(classroom::run_step(*a, step, budget).finish().reached);
        b.run_until(a->now_us());
        expect_sent(*a, kSent[compared][0]);
        expect_sent(b, kSent[compared][1]);
        ++compared;
      }
    }
    EXPECT(compared == std::size(kSent));
  }

  TEST_CASE("the course begins in the paper's dialect, and changes to etcd's once") {
    bool is_past_the_paper = false;
    for (const lab::Lesson& lesson : built_in_lessons()) {
      std::optional<lab::Timeline> timeline;
      for (const lab::LessonStep& step : lesson.steps) {
        open_step(step, timeline);
        EXPECT_MESSAGE((timeline->world().config().dialect ==
                        (is_past_the_paper ? raft::Dialect::etcd() : raft::Dialect::paper())),
                       lesson.name);
      }
      is_past_the_paper = is_past_the_paper || lesson.name == "paper_to_etcd";
    }
    EXPECT(is_past_the_paper);
  }

  TEST_CASE("votes and values are on the stage, and nothing that the lesson has not introduced") {
    Screen student;
    REQUIRE(student.app().open_lesson("split_votes").ok());
    student.draw(3);
    student.click("card.choice.0");
    student.play_on();
    student.draw();
    EXPECT(student.words_in("votes.1") == "1 of 4 votes\nS1\nS2\nS3\nS4\n");
    EXPECT(student.words_in("note.4") == "follower, term 1\n");
    EXPECT(student.words_in("vote.4") == "voted for S1\n");
    EXPECT(student.words_in("stage.leading") == "vote?\n");  // a request that comes too late
    student.click("card.next");
    student.play_on();
    EXPECT(student.words_in("votes.1") == "2 of 4 votes\nS1\nno\nS3\nS4\n");

    REQUIRE(student.app().open_lesson("replication").ok());
    student.draw(3);
    EXPECT_FALSE(student.has("log.1.1"));
    do_step(student);
    EXPECT(student.words_in("values.1") == "state: x=1\n");
    EXPECT(student.has("log.1.1"));
    EXPECT(student.has("log.3.1"));
    for (const char* name : {"snapshot.1", "tab.disk", "legend", "panel.story", "panel.inspector"})
      EXPECT_MESSAGE(!student.has(name), std::string(name));

    REQUIRE(student.app().open_lesson("snapshots").ok());
    student.draw(3);
    for (int i = 0; i < 2; ++i) do_step(student);
    student.click("member.3");
    EXPECT(student.has("act.restart"));
    EXPECT_FALSE(student.has("act.isolate"));
    student.click("member.3", ImGuiMouseButton_Right);
    EXPECT(student.has("menu.restart"));
    EXPECT_FALSE(student.has("menu.disk"));
    student.key(ImGuiKey_Escape);
    student.click("act.restart");
    student.play_on();
    EXPECT(student.words_in("card.next") == "Continue\n");
  }

  TEST_CASE("a lesson with an older scenario leaves out the first snapshot and the first empty entry") {
    Screen student;
    const std::string text = R"~(# Old

## One

```raftarium
{ "raftarium": 6, "title": "Old", "duration_ms": 2000, "cluster": { "members": 3 } }
```

```raftarium
{ "button": "Write", "do": [{ "do": "put", "key": "x", "value": "1" }], "until": "all(commit >= 3)",
  "show": ["logs"], "hide": ["signs"] }
```

## Two

The end.
)~";
    REQUIRE(student.app().open_text("old.md", text).ok());
    student.draw(3);
    EXPECT(student.words_in("panel.dock").contains("Entries 1 and 2 set up the cluster."));
    do_step(student);
    EXPECT(student.has("log.1.3"));
    EXPECT_FALSE(student.has("log.1.2"));
    EXPECT_FALSE(student.has("snapshot.1"));
  }

  TEST_CASE("on a phone the snapshot is in sight when it arrives") {
    Screen student({390, 664});
    REQUIRE(student.app().open_lesson("snapshots").ok());
    student.draw(3);
    for (int i = 0; i < 2; ++i) do_step(student);
    student.click("member.3");
    student.click("offer.restart");
    student.play_on();
    student.draw(3);
    EXPECT(student.words_in("snapshot.3") == "k7=9 …\nsnapshot\n");
  }

  TEST_CASE("two writes at once are both to be seen") {
    Screen student;
    REQUIRE(student.app().open_lesson("agreement").ok());
    student.draw(3);
    for (int i = 0; i < 3; ++i) do_step(student);
    student.click("card.choice.0");
    student.play_on();
    const auto says = [&](const char* region, const char* words) {
      return student.words_in(region).contains(words);
    };
    EXPECT(says("client", "2 clients wait"));
    EXPECT(says("stage", "x=red"));
    EXPECT(says("stage", "x=blue"));
    student.click("card.next");
    student.play_on();
    student.draw(3);
    EXPECT(says("log.1.1", "x=red"));
    EXPECT(says("log.1.2", "x=blue"));
    student.click("card.next");
    student.draw(3);
    EXPECT(says("cargo", "append x=red"));
  }

  TEST_CASE("a lesson without a cluster of its own leads back to the user's") {
    Screen student;
    REQUIRE(student.app().open("first_election").ok());
    student.play_until(900'000);
    const Frame before = student.frame();
    const std::string text =
        "# Mine\n\n## One\n\n```raftarium\n{ \"button\": \"Go\" }\n```\n\n## Two\n\nThe end.\n";
    REQUIRE(student.app().open_text("mine.md", text).ok());
    student.draw(3);
    student.key(ImGuiKey_P);
    EXPECT(student.words_in("card.next") == "Resume lesson\n");
    student.click("card.next");
    EXPECT(student.frame().digest == before.digest);
    EXPECT(student.frame().time_us == before.time_us);
    EXPECT(student.words_in("card.next") == "Go\n");
  }

  TEST_CASE("stops that are wrong or never come are reported") {
    const auto lesson = [](const std::string& fields) {
      return lab::parse_lesson("l.md",
                               "# L\n\n## S\n\n```raftarium\n{ \"open\": \"first_steps\", "
                               "\"button\": \"Go\", " +
                                   fields + " }\n```\n");
    };
    const std::string stops = R"("stops": [{ "when": "leaders == 2", "say": "Two." }])";
    EXPECT(lesson(stops).error().message.contains("expected \"until\" too"));
    EXPECT_FALSE(lesson(R"("hide": ["all"])").ok());
    const std::vector<std::string> wrong =
        classroom::check(lesson(stops + R"(, "until": "leaders == 1")").value());
    REQUIRE(wrong.size() == 1);
    EXPECT(wrong.front() == "l: \"S\": its stop does not come before the goal: leaders == 2");
  }

  TEST_CASE("terms are introduced at their first use") {
    std::set<const lab::Term*> known;
    for (const lab::Lesson& lesson : built_in_lessons()) {
      const auto read = [&](const std::string& text, bool introduces) {
        for (const lab::TermPlace& place : lab::terms_in(text)) {
          const bool is_new = known.insert(place.term).second;
          EXPECT_MESSAGE((!is_new || introduces), lesson.name, ": ", place.term->word, " in \"", text,
                         "\"");
        }
      };
      const auto read_all = [&](const std::vector<lab::Paragraph>& text) {
        for (const lab::Paragraph& paragraph : text) {
          for (const lab::Phrase& phrase : paragraph.phrases)
            read(phrase.text, phrase.face == lab::Phrase::Face::Strong);
        }
      };
      read_all(lesson.text);
      for (const lab::LessonStep& step : lesson.steps) {
        read_all(step.text);
        read(step.question, false);
        for (const auto& stop : step.stops) read(stop.says, false);
        for (const auto& answer : step.answers) read(answer.says + " " + answer.why, false);
      }
    }
    EXPECT(known.size() > 25);
  }

  TEST_CASE("steps are short, but their messages are slow enough to follow") {
    Screen student;
    REQUIRE(student.app().open_lesson("failures").ok());
    student.draw(3);
    for (int i = 0; i < 2; ++i) do_step(student);
    REQUIRE(progress(student).rfind("3 of ", 0) == 0);  // takes nearly four seconds of virtual time
    student.click(student.has("card.next") ? "card.next" : "card.choice.0");
    constexpr double kFrameS = 0.05;
    double waited_s = 0;
    std::map<std::uint64_t, double> seen_s;  // by message
    for (; student.view("playing") == "true" && waited_s < 60; waited_s += kFrameS) {
      student.draw(1, kFrameS);
      for (const MessageView& message : student.frame().messages) seen_s[message.id] += kFrameS;
    }
    EXPECT(waited_s > 3);
    EXPECT(waited_s < 8.2);
    EXPECT(std::ranges::any_of(seen_s, [](const auto& one) { return one.second > 0.7; }));
    EXPECT(student.view("speed") == "auto");
  }

  TEST_CASE("a question can be answered again, after Back and after a reload") {
    std::map<std::string, std::string> kept;
    Host host;
    host.keep = [&](const std::string& name, const std::string& text) { kept[name] = text; };
    host.kept = [&](const std::string& name) { return kept[name]; };
    const auto second_is_right = [](Screen& student) {
      student.click("card.choice.1");
      student.play_on();
      student.draw();
      return student.app().view_json().contains("\"verdict\":\"Right. ");
    };
    struct Case {
      const char* lesson;
      int question;  // number of the step that contains it
    };
    for (const Case& one : {Case{"snapshots", 2}, Case{"split_brain", 4}}) {
      const int question = one.question;
      CAPTURE(one.lesson);
      Screen student({1280, 800}, host);
      REQUIRE(student.app().open_lesson(one.lesson).ok());
      student.draw(3);
      for (int i = 1; i < question; ++i) do_step(student);
      EXPECT(second_is_right(student));
      student.click("card.back");
      EXPECT(progress(student).rfind(std::to_string(question - 1) + " of ", 0) == 0);
      do_step(student);
      EXPECT(second_is_right(student));
      student.app().keep_session();

      Screen later({1280, 800}, host);
      later.take_over();
      REQUIRE(later.app().resume(0));
      later.draw(3);
      EXPECT(progress(later).rfind(std::to_string(question) + " of ", 0) == 0);
      EXPECT(second_is_right(later));
      student.take_over();
    }
  }

  TEST_CASE("on a low phone the first question needs no scrolling, and Figure 7 has its logs") {
    Screen student({390, 664});
    REQUIRE(student.app().open_link("?lesson=first_steps&step=4").ok());
    student.draw(3);
    EXPECT(student.region("card.choice.1").h >= kTouchTarget);
    EXPECT_FALSE(student.has("card.more"));
    REQUIRE(student.app().open_lesson("figure_7").ok());
    student.draw(3);
    EXPECT(student.words_in("panel.dock").contains("S7\n"));
  }

  TEST_CASE("on a phone a question keeps its subject and all answers in sight") {
    std::size_t at = 0;
    std::size_t asked = 0;
    for (const lab::Lesson& lesson : built_in_lessons()) {
      if (at++ % test::kOneIn != 0) continue;
      CAPTURE(lesson.name);
      Screen student({390, 844});
      REQUIRE(student.app().open_lesson(lesson.name).ok());
      student.draw(3);
      bool shows_logs = false;
      for (const lab::LessonStep& step : lesson.steps) {
        CAPTURE(step.title);
        for (const std::string& part : step.shows) shows_logs = shows_logs || part == "logs";
        for (const std::string& part : step.hides) shows_logs = shows_logs && part != "logs";
        // Two runs take the place of all panels.
        const bool docked = shows_logs && student.view("compares") == "false";
        EXPECT(student.has("panel.dock") == docked);
        const std::vector<NotedText> all = student.written();
        expect_apart(student);
        for (const MemberView& member : student.frame().members) {
          const std::string id = std::to_string(member.id.value());
          if (docked && student.view("tab") == "logs")
            EXPECT(student.words_in("panel.dock", all).contains("S" + id + "\n"));
        }
        for (std::size_t i = 0; i < step.answers.size(); ++i) {
          ++asked;
          CAPTURE(step.answers[i].says);
          EXPECT(student.region("card.choice." + std::to_string(i)).h >= kTouchTarget);
        }
        EXPECT_FALSE(student.has("card.more"));
        for (const auto& one : student.app().regions().touchable())
          EXPECT_MESSAGE(one.second.y >= kTouchTarget - 0.1F, one.first, " is ", one.second.y, " high");
        do_step(student, expect_legible);
      }
    }
    EXPECT(asked > 30 / test::kOneIn);
  }

  TEST_CASE(
      "even in a low and narrow window servers do not overlap, and an answer keeps the logs in sight") {
    std::size_t at = 0;
    std::size_t answered = 0;
    for (const Vec2 size : {Vec2{360, 560}, {360, 640}, {488, 700}, {600, 600}}) {
      CAPTURE(size.x);
      CAPTURE(size.y);
      for (const char* name : {"replication", "split_brain"}) {
        CAPTURE(name);
        if (at++ % test::kOneIn != 0) continue;
        Screen student(size);
        REQUIRE(student.app().open_lesson(name).ok());
        student.draw(3);
        for (int steps = 0; !progress(student).empty(); ++steps) {
          REQUIRE(steps < 10);
          CAPTURE(progress(student));
          expect_apart(student);
          const bool docked = student.has("panel.dock");
          for (int i = 0; i < 20 && !student.has("card.choice.0") && student.has("card.more"); ++i)
            student.click("card.more");
          if (student.has("card.choice.0")) {
            student.click("card.choice.0");
            student.play_on();
            student.draw(3);
            EXPECT((!docked || student.has("panel.dock")));
            expect_apart(student);
            ++answered;
          }
          do_step(student);
        }
      }
    }
    EXPECT(answered >= 8 / test::kOneIn);
  }

  TEST_CASE("each lesson can be completed on the screen, always with the first answer") {
    std::size_t at = 0;
    for (const lab::Lesson& lesson : built_in_lessons()) {
      if (at++ % test::kOneIn != 0) continue;
      CAPTURE(lesson.name);
      Screen student;
      REQUIRE(student.app().open_lesson(lesson.name).ok());
      student.draw(3);
      for (std::size_t step = 0; step < lesson.steps.size(); ++step) {
        CAPTURE(lesson.steps[step].title);
        EXPECT(progress(student).rfind(std::to_string(step + 1) + " of ", 0) == 0);
        do_step(student, expect_legible);
      }
      EXPECT(progress(student).empty());
    }
  }
}

}  // namespace raftarium::viz
