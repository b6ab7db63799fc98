// Runs that take long to simulate: each frame does a part, and the work ends when the user leaves.

#include <optional>
#include <string>

#include "asker.h"
#include "classroom/answers/played_answer.h"
#include "classroom/catalog/own_tasks.h"
#include "classroom/lessons/lesson_check.h"
#include "classroom/submissions/submission.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {
namespace {

// About 2,000 events a second.
const std::string kBusyScenario =
    R"({"raftarium": 8, "title": "Busy", "duration": "100s", "cluster": {"members": 15}})";

std::string block(const std::string& json) { return "```raftarium\n" + json + "\n```\n"; }

std::string busy_chapter(const std::string& last_until) {
  return "# Busy\n## Does it last?\n**It does.**\n" +
         block(kBusyScenario) + block(R"({"id": "lasts", "steps": [
      {"until": "leaders == 1", "say": "One leads.", "check": "leaders == 1"},
      {"until": ")" + last_until + R"(", "say": "It still does.", "check": "leaders == 1"}]})") +
         "## And then?\n**Nothing.**\n" + block(R"({"id": "then"})");
}

std::string busy_lesson(const std::string& more = "") {
  return "# Busy\n## One\nText.\n" + block(kBusyScenario) + "## Two\nText.\n" +
         block(R"({"button": "Play", "until": "time >= 25s"})") + "## Three\nText.\n" +
         block(R"({"button": "Crash", "do": [{"do": "crash", "node": "S15"}], "until": "time >= 26s")" +
               more + "}") +
         "## Four\nThe end.\n";
}

std::string link_to(const std::string& markdown, const std::string& position) {
  return "?lesson=busy" + position +
         classroom::to_link({classroom::read_own_task("busy.md", markdown).value()}).value();
}

// Returns the number of frames.
int wait_for_run(Screen& screen) {
  int frames = 0;
  for (; screen.app().workbench().loader().is_busy(); ++frames) {
    REQUIRE(frames < 200);
    REQUIRE(screen.app().wants_frame());
    screen.draw();
  }
  screen.draw();
  return frames;
}

lab::Resumable<int> count_to(int number, int& counted) {
  while (counted < number) {
    ++counted;
    co_yield 1;
  }
  co_return number;
}

lab::Resumable<int> count_twice(int& counted) {
  const int first = co_await count_to(5, counted);
  co_return first + co_await count_to(8, counted);
}

}  // namespace

TEST_SUITE("loading") {
  TEST_CASE("a coroutine pauses when its events are spent, also within another one") {
    int counted = 0;
    lab::Resumable<int> work = count_twice(counted);
    EXPECT(counted == 0);
    for (const int expected : {3, 6}) {
      std::int64_t left = 3;
      EXPECT_FALSE(work.advance(left));
      EXPECT(counted == expected);
    }
    EXPECT(work.finish() == 13);
  }

  TEST_CASE("a link to a late step of a long answer takes many frames, and keeps its place meanwhile") {
    const std::string text = busy_chapter("time >= 90s");
    const lab::Chapter chapter = lab::parse_chapter("busy.md", text).value();
    const std::uint64_t digest = classroom::run_of(chapter.answers.front(), 0)->at_step(1).digest();
    for (const Vec2 size : {Vec2{1280, 800}, {390, 664}}) {
      Asker student(link_to(text, "&step=2"), size);
      EXPECT(student.app().notice() == text::kPreparingRun);
      EXPECT(student.app().link_to_task(true) == "?lesson=busy&step=2");
      student.app().steer(cmd::CardButton::Next);
      student.app().act({.kind = sim::Command::Kind::Crash, .node = raft::NodeId(2)});
      EXPECT(wait_for_run(student) >= 3);
      EXPECT(student.card().title == "It still does.");
      EXPECT(student.frame().digest == digest);
      EXPECT(student.app().notice() == "");
      // Back, and forward again within the open run.
      student.push("card.back");
      student.app().steer(cmd::GoToStep{1});
      student.draw();
      EXPECT(wait_for_run(student) == 0);  // it begins at a checkpoint
      EXPECT(student.frame().digest == digest);
    }
  }

  TEST_CASE("a mistake in the link is still told when its run is ready") {
    Asker student(link_to(busy_chapter("time >= 90s"), "&step=7"));
    EXPECT(wait_for_run(student) > 0);
    EXPECT(student.app().notice().starts_with("link: step: expected 1 to 2"));
  }

  TEST_CASE("a dialog keeps its text, and the work goes on when it is closed") {
    Asker student(link_to(busy_chapter("time >= 60s"), "&step=2"));
    student.ask("longest log");
    student.draw(30);
    EXPECT(student.view("filter") == "longest log");
    student.key(ImGuiKey_Escape);
    wait_for_run(student);
    EXPECT(student.card().title == "It still does.");
  }

  TEST_CASE("leaving ends the work") {
    for (const std::string& link :
         {link_to(busy_chapter("time >= 90s"), "&step=2"), link_to(busy_lesson(), "&step=4")}) {
      Asker student("?scenario=first_election&paused");
      REQUIRE(student.app().open_link(link).ok());
      student.app().steer(cmd::OpenScenario{"split_brain"});
      REQUIRE(student.app().workbench().is_loading());
      student.draw();
      EXPECT_FALSE(student.app().workbench().loader().is_busy());
      student.draw(20);
      EXPECT(student.view("scenario") == "split_brain");
      EXPECT(student.app().notice() != text::kPreparingRun);
    }
  }

  TEST_CASE("a long run that cannot be played says why, earns nothing, and leads on") {
    Asker student(link_to(busy_chapter("max_term == 99"), ""));
    EXPECT(wait_for_run(student) >= 3);
    EXPECT(student.card().title == "This run cannot be played.");
    EXPECT(student.app().notice().starts_with("lasts: step 2 never ends within 200000 events"));
    EXPECT_FALSE(student.app().workbench().chrome().is_done("busy"));
    student.push("card.next");
    EXPECT(student.view("answer") == "then");
  }

  TEST_CASE("a lesson skips and looks ahead in parts, also with a second run") {
    for (const std::string more : {"", R"(, "compare": "pre_vote=false")"}) {
      const std::string text = busy_lesson(more);
      const std::uint64_t digest =
          classroom::play_step(lab::parse_lesson("busy.md", text).value(), 2)->session.recording->digest;
      Asker student("?scenario=first_election&paused");
      REQUIRE(student.app().open_link(link_to(text, "&step=3")).ok());
      EXPECT(student.app().workbench().timeline().now_us() < 12'000'000);
      EXPECT(student.app().session().lesson.at == 2);
      EXPECT(wait_for_run(student) >= 2);
      EXPECT(student.card().title == "Three");
      student.app().steer(cmd::CardButton::Next);
      student.draw();
      const int frames = wait_for_run(student);  // the look ahead has left checkpoints in the first run
      EXPECT((more.empty() ? frames == 0 : frames >= 2));
      for (int i = 0; i < 200 && student.card().title == "Three"; ++i) student.draw(1, 0.25);
      EXPECT(student.card().title == "Four");
      EXPECT(student.frame().digest == digest);
    }
  }

  TEST_CASE("a lesson that is stored on the way to its last step continues to that step") {
    const std::string link = link_to(busy_lesson(R"(, "compare": "pre_vote=false")"), "&step=4");
    std::optional<lab::KeptSession> halfway;
    std::uint64_t digest = 0;
    {
      Asker student("?scenario=first_election&paused");
      REQUIRE(student.app().open_link(link).ok());
      student.draw(2);
      REQUIRE(student.app().workbench().is_loading());
      halfway = lab::read_session("halfway", to_json(student.app().session())).value();
      wait_for_run(student);
      digest = student.frame().digest;
    }
    Asker returning("?scenario=first_election&paused");
    REQUIRE(returning.app().restore(*halfway, {}).ok());
    wait_for_run(returning);
    EXPECT(returning.card().title == "Four");
    EXPECT(returning.frame().digest == digest);
    EXPECT(returning.app().notice() == "");
  }

  TEST_CASE("an export waits for the run") {
    std::string saved;
    Host host;
    host.save = [&](const std::string& /*name*/, const std::string& text) {
      saved = text;
      return base::Result<std::string>("Saved.");
    };
    Asker student("?scenario=first_election&paused", {1280, 800}, host);
    REQUIRE(student.app().open_link(link_to(busy_lesson(), "&step=4")).ok());
    student.app().steer(cmd::Export{"session"});
    student.draw();
    EXPECT(saved == "");
    wait_for_run(student);
    EXPECT(lab::parse_scenario("saved", saved).value().recording->digest == student.frame().digest);
  }

  TEST_CASE("what a link asks for after its moves waits for them") {
    const std::string link =
        "?answer=invent-attack&moves=timeout.S1-put.S1-crash.S2-put.S1&tab=logs&side=story";
    Asker at_once(link);
    const std::uint64_t digest = at_once.frame().digest;
    Asker in_parts("?scenario=first_election&paused");
    in_parts.app().workbench().frame_budget().events = 5;
    in_parts.go(link);
    EXPECT(wait_for_run(in_parts) > 0);
    EXPECT_FALSE(in_parts.app().is_led());
    EXPECT(in_parts.frame().digest == digest);
    EXPECT(in_parts.view("side") == "story");
  }

  TEST_CASE("jobs that spend the budget are dropped") {
    const FrameBudget frame;
    RunLoader loader(frame, classroom::EventBudget::kMaxEvents);
    int counted = 0;
    bool is_called = false;
    loader.add([](int& events) -> lab::Resumable<> { co_await count_to(3'000'000, events); }(counted));
    loader.then([&] { is_called = true; });
    base::Status status;
    while (loader.is_busy()) status = loader.advance();
    REQUIRE_FALSE(status.ok());
    EXPECT(status.error().message == "expected at most 2,000,000 events in all");
    EXPECT(counted == 2'000'000);
    EXPECT_FALSE(is_called);
  }

  TEST_CASE("a job that cancels its loader is not resumed, and nothing that waits for it is done") {
    const FrameBudget frame{{}, 4};
    RunLoader loader(frame, raft::kNoLimit);
    int counted = 0;
    loader.add([](RunLoader& own, int& events) -> lab::Resumable<> {
      co_await count_to(6, events);
      own.cancel();
      co_await count_to(100, events);
    }(loader, counted));
    loader.add([](int& events) -> lab::Resumable<> { co_await count_to(200, events); }(counted));
    loader.then([&] { counted = 300; });
    while (loader.is_busy()) REQUIRE(loader.advance().ok());
    EXPECT(counted == 8);
  }

  TEST_CASE("a call that cancels its loader, or destroys it, is the last one") {
    for (const bool destroys : {false, true}) {
      const FrameBudget frame{{}, 4};
      auto loader = std::make_unique<RunLoader>(frame, raft::kNoLimit);
      int counted = 0;
      loader->add([](int& events) -> lab::Resumable<> { co_await count_to(10, events); }(counted));
      loader->then([&] { destroys ? loader.reset() : loader->cancel(); });
      loader->then([&] { counted = 300; });
      while (loader && loader->is_busy()) REQUIRE(loader->advance().ok());
      EXPECT(counted == 10);
    }
  }

  TEST_CASE("a call waits for the jobs that an earlier call has added") {
    const FrameBudget frame{{}, 4};
    RunLoader loader(frame, raft::kNoLimit);
    int counted = 0;
    int seen = 0;
    const auto count = [](int number, int& events) -> lab::Resumable<> {
      co_await count_to(number, events);
    };
    loader.add(count(10, counted));
    loader.then([&] { loader.add(count(30, counted)); });
    loader.then([&] { seen = counted; });
    while (loader.is_busy()) REQUIRE(loader.advance().ok());
    EXPECT(seen == 30);
  }

  TEST_CASE("with a clock, a frame simulates for its time however slow the machine is") {
    for (const double event_s : {1e-7, 2e-6, 2e-5}) {
      int counted = 0;
      const FrameBudget frame{[&] { return counted * event_s; }};
      RunLoader loader(frame, raft::kNoLimit);
      loader.add([](int& events) -> lab::Resumable<> { co_await count_to(3'000'000, events); }(counted));
      const int before = counted;
      REQUIRE(loader.advance().ok());
      EXPECT(((counted - before) * event_s > 0.019 && (counted - before) * event_s < 0.031));
    }
  }

  TEST_CASE("a submission's long recording is judged while it plays") {
    const classroom::Exercise own = classroom::exercise_for(*classroom::find_exercise("split_vote"), "s1");
    lab::Timeline timeline(own.scenario);
    timeline.run_until(200'000'000);
    const classroom::Work work{"", timeline.recording(false)};
    Asker teacher(
        classroom::to_link(classroom::Submission{"s1", {{own.name, own.revision, work}}}).value());
    EXPECT(teacher.card().verdict == "Grading this exercise …");
    EXPECT(teacher.card().choices.front().mark == Card::Choice::Mark::None);
    EXPECT(teacher.frame().time_us > 0);
    wait_for_run(teacher);
    EXPECT(teacher.card().verdict == classroom::judge(own, work).says);
  }
}

}  // namespace raftarium::viz
