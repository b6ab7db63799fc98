// A teacher's own chapter on the screen, and reading as a task of an assignment.

#include <string>

#include "asker.h"
#include "json/given_file.h"
#include "viz/video/answer_video.h"

namespace raftarium::viz {
namespace {

// The example of the teachers' guide, with a second question.
std::string chapter_of_guide() {
  const std::string guide = *json::read_given_file("assets/docs/teachers/teaching.md");
  const std::size_t from = guide.find("# Week 3");
  return guide.substr(from, guide.find("````", from) - from) +
         "## Is <b>that</b> all?\n**It is.**\n```raftarium\n"
         R"({"id": "term", "related": ["1", "figure-8", "nowhere"]})"
         "\n```\n";
}

void read_to_end(Asker& student, const std::string& id) {
  for (int presses = 0; presses < 40 && student.view("answer") == id; ++presses) student.push("card.next");
}

}  // namespace

TEST_SUITE("reading") {
  TEST_CASE("a teacher's chapter plays like the course's, and its link leads to the same step") {
    std::string link;
    Host host;
    host.share = [&](const std::string& shared) { link = shared; };
    for (const Vec2 size : {Vec2{1280, 800}, {390, 844}}) {
      Asker teacher("?scenario=first_election&paused", size, host);
      REQUIRE(teacher.app().open_text("week3.md", chapter_of_guide()).ok());
      teacher.draw(3);
      teacher.watch_to_end();
      teacher.proofread();
      EXPECT(teacher.card().button == "Now break the rule");
      teacher.push("card.next");
      teacher.watch_to_end();
      EXPECT(teacher.card().harms);
      teacher.app().steer(cmd::Share{});
      teacher.draw(3);
      EXPECT(link.starts_with("?lesson=week3&without&step=1#t="));
      Asker student(link, size);
      EXPECT(student.card().title == "S1 and S3 both lead term 1.");
      read_to_end(student, "1");
      student.proofread();
      // Its id is also that of a built-in answer.
      EXPECT(student.words_in("answer.lead") == "It is.\n");
      const Chrome& chrome = student.app().workbench().chrome();
      EXPECT((chrome.is_done("week3") && !chrome.is_done("answer:term")));
      EXPECT((student.has("answer.related.figure-8") && !student.has("answer.related.nowhere")));
      student.click("course");
      student.key(ImGuiKey_Escape);
      student.push("answer.related.1");
      EXPECT(student.view("answer") == "1");
    }
  }

  TEST_CASE("a saved chapter opens again at the same step, and one that cannot be played is refused") {
    Asker teacher("?scenario=first_election&paused");
    std::string text = chapter_of_guide();
    REQUIRE(teacher.app().open_text("week3.md", text).ok());
    teacher.draw(3);
    teacher.watch_to_end();
    text.replace(text.find("Only S1"), 4, "Just");
    REQUIRE(teacher.app().reopen_lesson("week3.md", text).ok());
    teacher.draw(3);
    EXPECT(teacher.card().title == "Just S1 gets a majority.");
    text.replace(text.find("leaders == 2"), 12, "leaders == 4");
    const base::Status refused = teacher.app().reopen_lesson("week3.md", text);
    REQUIRE_FALSE(refused.ok());
    EXPECT(refused.error().message.find("off: step 1 never ends") != std::string::npos);
    teacher.draw(3);
    EXPECT(teacher.card().title == "Just S1 gets a majority.");
  }

  TEST_CASE("a chapter without any block opens over the table of contents, with its introduction") {
    Asker teacher("?answer=roles");
    teacher.click("course");
    REQUIRE(teacher.has("course.path"));
    REQUIRE(teacher.app().open_text("text.md", "# Text\nFor Tuesday.\n## Why?\n**Because.**\n").ok());
    teacher.draw(4);
    EXPECT_FALSE(teacher.has("course.path"));
    EXPECT(teacher.words_in("answer.introduction") == "For Tuesday.\n");
    EXPECT(teacher.words_in("answer.lead") == "Because.\n");
  }

  TEST_CASE("a scenario's file opens over the table of contents too") {
    Asker teacher("?answer=roles");
    teacher.click("course");
    REQUIRE(teacher.has("course.path"));
    const char* file = R"({"raftarium": 8, "title": "Three", "duration": "1s", "cluster": {"members": 3}})";
    REQUIRE(teacher.app().open_text("three.json", file).ok());
    teacher.draw(4);
    EXPECT_FALSE(teacher.has("course.path"));
  }

  TEST_CASE("an assignment leads through its reading to its exercise") {
    Asker student("?set=answer:roles+chapter:invent_raft+split_vote");
    student.push("lesson.answer:roles");
    EXPECT(student.view("answer") == "roles");
    read_to_end(student, "roles");
    EXPECT(student.app().workbench().chrome().is_done("answer:roles"));
    EXPECT(student.view("answer") == "invent-copies");
    Asker later("?lesson=chapter:invent_raft&answer=invent-next&set=chapter:invent_raft+split_vote");
    EXPECT(later.view("popup") == "false");
    EXPECT(later.card().button == "Next task");
    later.push("card.next");
    later.draw(3);
    later.click("hand_in.nobody");
    EXPECT(later.view("scenario") == "split_vote");
  }

  TEST_CASE("a teacher assigns the story, and an answer that they search for") {
    std::string link;
    Host host;
    host.share = [&](const std::string& shared) { link = shared; };
    Asker teacher("?scenario=first_election&paused", {1280, 800}, host);
    teacher.key(ImGuiKey_G);
    teacher.click("gallery.make_set");
    teacher.draw(3);
    teacher.push("lesson.chapter:invent_raft");
    teacher.click("gallery.field");
    teacher.type("why not vote for the longest log");
    teacher.draw(3);
    teacher.click("lesson.answer:longest-log");  // without scrolling
    teacher.click("set.copy");
    EXPECT(link == "?set=chapter%3Ainvent_raft+answer%3Alongest-log");
  }

  TEST_CASE("Image or video gets the steps of an answer, unless the reader has changed its run") {
    std::string session;
    std::string moment;
    Host host;
    host.film = [&](const std::string&, const std::string& text, const std::string& place) {
      session = text;
      moment = place;
    };
    Asker teacher("?answer=figure-8&without&step=2", {1280, 800}, host);
    teacher.app().steer(cmd::Export{"film"});
    teacher.draw(3);
    const auto video = video_of_chapter("chapter", session, {moment, {}});
    REQUIRE(video.ok());
    EXPECT((video->variant == 1 && video->linked_step == 1U));
    EXPECT(video->run.at_step(1).digest() == teacher.frame().digest);
    teacher.app().act({.kind = sim::Command::Kind::Crash, .node = raft::NodeId(3)});
    teacher.draw(3);
    teacher.app().steer(cmd::Export{"film"});
    teacher.draw(3);
    EXPECT_FALSE(moment.starts_with("answer="));
  }
}

}  // namespace raftarium::viz
