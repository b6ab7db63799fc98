// A teacher's own chapter on the screen, and reading as a task of an assignment.

#include <map>
#include <string>
#include <vector>

#include "asker.h"
#include "json/given_file.h"
#include "viz/video/answer_video.h"

namespace raftarium::viz {
namespace {

// The example of the manual's "Write a chapter", with a second question.
std::string chapter_of_guide() {
  const std::string guide = *json::read_given_file("assets/answers/README.md");
  const std::size_t from = guide.find("# Week 3");
  return guide.substr(from, guide.find("````", from) - from) +
         "## Is <b>that</b> all?\n**It is.**\n```raftarium\n"
         R"({"id": "term", "related": ["1", "figure-8", "nowhere"]})"
         "\n```\n";
}

void read_to_end(Asker& student, const std::string& id) {
  for (int presses = 0; presses < 40 && student.view("answer") == id; ++presses) student.push("card.next");
}

std::string with_replaced(std::string text, const std::string& from, const std::string& to) {
  return text.replace(text.find(from), from.size(), to);
}

Host host_with_store(std::map<std::string, std::string>& store) {
  Host host;
  host.keep = [&store](const std::string& name, const std::string& text) { store[name] = text; };
  host.kept = [&store](const std::string& name) { return store[name]; };
  return host;
}

}  // namespace

TEST_SUITE("reading") {
  TEST_CASE("a teacher's chapter plays like the course's, and its link leads to the same step") {
    std::string link;
    Host host;
    host.share = [&](const std::string& shared) { link = shared; };
    for (const Vec2 size : {Vec2{1280, 800}, {390, 664}}) {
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
    EXPECT(refused.error().message.contains("off: step 1 never ends"));
    teacher.app().say(refused.error().message, true);
    teacher.draw(3);
    EXPECT(teacher.has("report.text"));
    EXPECT(teacher.card().title == "Just S1 gets a majority.");
    EXPECT(teacher.app().open_lesson("week3").ok());
  }

  TEST_CASE("the check's findings are shown when a chapter is opened or saved, and the chapter plays") {
    std::vector<std::string> requests;
    Host host;
    host.check = [&](const std::string& request) { requests.push_back(request); };
    Asker teacher("?scenario=first_election&paused", {1280, 800}, host);
    const auto findings = [&] {
      for (std::size_t i = 0; i < requests.size(); ++i) teacher.app().checked(answer_check(requests[i]));
      requests.clear();
      teacher.draw(4);
      return teacher.has("report.text") ? teacher.app().workbench().chrome().report : "";
    };
    const std::string good = with_replaced(chapter_of_guide(), R"(, "nowhere")", "");
    const std::string bad = with_replaced(good, "max_term == 1", "max_term == 7");
    REQUIRE(teacher.app().open_text("week3.md", bad).ok());
    const std::string link = teacher.app().link_to_task(false);
    EXPECT(findings().contains("this is false: max_term == 7"));
    EXPECT(teacher.view("answer") == "1");

    // The check of the first version ends after the second was saved.
    for (const std::string& text : {bad, good}) REQUIRE(teacher.app().reopen_lesson("week3.md", text).ok());
    EXPECT(findings().empty());
    EXPECT(teacher.app().notice() == "week3.md passes its check.");

    const std::string warned = with_replaced(good, "**It is.**", "**It is.**\n\n[Try](?exercise=absent)");
    for (const bool is_new : {true, false}) {
      REQUIRE(teacher.app().reopen_lesson("week3.md", warned).ok());
      EXPECT((findings().contains("warning: ")) == is_new);
    }
    teacher.go(link);
    EXPECT(findings().contains("this is false"));

    REQUIRE(teacher.app().open_text("week3.md", good).ok());
    teacher.app().checked("No worker.");
    EXPECT(teacher.app().notice() == "week3.md was not checked. No worker.");
  }

  TEST_CASE("a chapter's check ends when the reader leaves, and begins again when they return") {
    std::vector<std::string> requests;
    Host host;
    host.check = [&](const std::string& request) { requests.push_back(request); };
    Asker teacher("?scenario=first_election&paused", {1280, 800}, host);
    REQUIRE(teacher.app().open_text("week3.md", chapter_of_guide()).ok());
    teacher.draw(3);
    teacher.go("?scenario=split_brain");
    REQUIRE(requests.size() == 2);
    EXPECT(requests.back().empty());
    EXPECT(teacher.app().notice() == "week3.md was closed before its check had ended.");
    teacher.app().checked(answer_check(requests.front()));
    teacher.draw(4);
    EXPECT_FALSE(teacher.has("report.text"));
    teacher.go("?lesson=week3");
    EXPECT(requests.back() == requests.front());
  }

  TEST_CASE("a long chapter opens without playing all its runs, and one that cannot be played says so") {
    std::string text = "# Long\n";
    for (int i = 1; i <= 10; ++i) {
      text +=
          "## Why?\n**So.**\n```raftarium\n"
          R"({ "raftarium": 8, "title": "T", "duration": "100s", "cluster": { "members": 7 } })"
          "\n```\n```raftarium\n" +
          std::string(R"({ "steps": [{ "until": ")") + (i < 10 ? "time >= 90s" : "leaders == 3") +
          R"(", "say": "So.", "check": "leaders == 1" }] })"
          "\n```\n";
    }
    Asker teacher("?scenario=first_election&paused");
    REQUIRE(teacher.app().open_text("long.md", text).ok());
    teacher.go("?lesson=long&answer=10");
    teacher.draw(10);
    EXPECT(teacher.app().notice().contains("step 1 never ends"));
    EXPECT(teacher.card().title == "This run cannot be played.");
  }

  TEST_CASE("a link is reported as copied only when the host has copied it") {
    std::string link;
    Host host;
    host.share = [&](const std::string& shared) { link = shared; };
    Asker teacher("?scenario=first_election&paused", {1280, 800}, host);
    const auto claims_copy = [&] {
      for (const NotedText& one : teacher.written()) {
        if (one.text.contains("Link copied")) return true;
      }
      return false;
    };
    std::string text = "# Long\n## Why?\n**So.**\n";
    for (std::uint64_t i = 1; i < 2000; ++i)
      text += "\n" + std::to_string(i * i * 0x9e3779b97f4a7c15U) + "\n";
    REQUIRE(teacher.app().open_text("long.md", text).ok());
    teacher.app().workbench().open_popup("make_set");
    teacher.draw(4);
    teacher.push("lesson.long");
    EXPECT(teacher.app().notice().contains("too long for a link"));
    teacher.click("set.copy");
    EXPECT((link.empty() && !claims_copy()));

    teacher.click("set.clear");
    teacher.push("lesson.chapter:invent_raft");
    teacher.click("set.copy");
    EXPECT((!link.empty() && !claims_copy()));
    teacher.app().copied(false);
    EXPECT((teacher.app().notice().starts_with("Link not copied") && !claims_copy()));
    teacher.app().copied(true);
    EXPECT(claims_copy());
  }

  TEST_CASE("reading is remembered for each student, and for that chapter") {
    std::map<std::string, std::string> store;
    Asker student("?answer=roles", {1280, 800}, host_with_store(store));
    const Chrome& chrome = student.app().workbench().chrome();
    const auto become = [&](const char* id) {
      student.app().steer(cmd::SetStudent{id});
      student.draw(3);
    };
    read_to_end(student, "roles");
    become("ada");
    REQUIRE(student.app().open_text("week4.md", "# Ours\n## Why?\n**So.**\n").ok());
    EXPECT_FALSE(chrome.is_done("week4"));  // opening changes no record
    student.draw(3);
    student.push("card.next");
    EXPECT((chrome.is_done("answer:roles") && chrome.is_done("week4")));
    become("");
    become("ben");
    EXPECT((!chrome.is_done("answer:roles") && !chrome.is_done("week4")));
    become("ada");
    EXPECT((chrome.is_done("answer:roles") && chrome.is_done("week4")));
    REQUIRE(student.app().open_text("week4.md", chapter_of_guide()).ok());
    EXPECT_FALSE(chrome.is_done("week4"));
  }

  TEST_CASE("reading that release 8 stored belongs to the device's last student") {
    std::map<std::string, std::string> store{{"student", "ada"}, {"lessons", "answer:roles week3"}};
    Asker student("?scenario=first_election&paused", {1280, 800}, host_with_store(store));
    const Chrome& chrome = student.app().workbench().chrome();
    REQUIRE(student.app().open_text("week3.md", chapter_of_guide()).ok());
    EXPECT((chrome.is_done("answer:roles") && chrome.is_done("week3")));
    REQUIRE(student.app().open_text("week3.md", with_replaced(chapter_of_guide(), "Week 3", "Other")).ok());
    EXPECT_FALSE(chrome.is_done("week3"));
    student.app().steer(cmd::SetStudent{"ben"});
    student.draw(3);
    EXPECT_FALSE(chrome.is_done("answer:roles"));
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
    EXPECT(later.card().button == "Next item");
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
    EXPECT(link == "?set=chapter%3Ainvent_raft+answer%3Alongest-log&count=first");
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
