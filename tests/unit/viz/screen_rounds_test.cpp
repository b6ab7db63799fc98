// Invent Raft in the laboratory, as a student plays it.

#include <algorithm>
#include <map>
#include <string>

#include "asker.h"
#include "classroom/answer_run.h"
#include "classroom/answers.h"
#include "hunt/whatif/whatif.h"
#include "json/given_file.h"
#include "support/seeds.h"

namespace raftarium::viz {
namespace {

// Presses the main button until the round asks for a choice, or is solved.
void play_to_choice(Asker& student) {
  for (int presses = 0; presses < 40 && student.card().choices.empty() && !student.card().finishes;
       ++presses)
    student.push("card.next");
}

Host host_with_storage(std::map<std::string, std::string>& stored) {
  Host host;
  host.keep = [&stored](const std::string& name, const std::string& text) { stored[name] = text; };
  host.kept = [&stored](const std::string& name) { return stored[name]; };
  return host;
}

}  // namespace

TEST_SUITE("Invent Raft on the screen") {
  TEST_CASE("every wrong option fails and is marked, and the right one joins the sheet") {
    for (const Vec2 size : {Vec2{1280, 800}, {1366, 650}, {390, 844}}) {
      Asker student("?answer=roles", size);
      for (const lab::Answer& round : test::some_of(classroom::invent_raft().answers)) {
        if (!round.run || !round.run->has_choice) continue;
        INFO(round.id, " at ", size.x);
        const lab::AnswerVariant& right = *round.run->right_option();
        student.go("?answer=" + round.id);
        EXPECT(student.card().title == round.lead);
        student.proofread();
        const Rect stage = student.region("stage");
        play_to_choice(student);
        const std::vector<Card::Choice> options = student.card().choices;
        REQUIRE(options.size() >= 2);
        EXPECT_FALSE(student.has("card.next"));
        std::string right_button;
        for (std::size_t i = 0; i < options.size(); ++i) {
          const std::string button = "card.choice." + std::to_string(i);
          if (options[i].says == right.name) right_button = button;
          if (options[i].says == right.name) continue;
          student.push(button);
          if (size.x > 390) EXPECT(student.words_in("protocol.open").starts_with("Trying: "));
          play_to_choice(student);
          EXPECT((student.card().harms && student.card().choices.at(i).note.starts_with("You tried this")));
          student.proofread();
        }
        // Even with all notes, no option is out of sight.
        const Rect last = student.region("card.choice." + std::to_string(options.size() - 1));
        EXPECT(last.bottom() <= student.region("panel.card").bottom());
        EXPECT(student.region("stage").h == stage.h);
        EXPECT_FALSE(student.app().workbench().chrome().is_done("answer:" + round.id));
        student.push(right_button);
        play_to_choice(student);
        EXPECT(student.card().verdict == right.verdict);
        EXPECT(student.app().workbench().chrome().is_done("answer:" + round.id));
        student.proofread();
        if (student.has("round.protocol")) student.click("round.protocol");
        for (const lab::ProtocolLine& line : right.adds)
          EXPECT(student.element(Listed::Role::Button, line.says) != nullptr);
      }
    }
  }

  TEST_CASE("the stage says nothing of terms and votes before they are invented") {
    Asker student("?answer=roles");
    for (const lab::Answer& round : classroom::invent_raft().answers) {
      for (std::size_t number = 0; round.run && number < round.run->variants.size(); ++number) {
        const lab::AnswerVariant& variant = round.run->variants[number];
        for (std::size_t step = variant.shared; variant.hidden.terms && step < variant.steps.size();
             ++step) {
          student.go("?answer=" + round.id + classroom::to_link(round, {number, step}));
          const std::string words = student.words_in("stage");
          INFO(round.id, ", position ", number + 1, ", step ", step + 1, ": ", words);
          EXPECT(words.find("term") == std::string::npos);
          EXPECT(student.frame().story.empty());  // which a screen reader would get
          EXPECT((!variant.hidden.votes || words.find("vote") == std::string::npos));
          EXPECT((!variant.hidden.timers || words.find("heartbeat") == std::string::npos));
        }
      }
    }
  }

  TEST_CASE("a rule on the sheet leads to the round that demanded it") {
    Asker student("?answer=invent-better-log");
    student.push("protocol.stale");
    EXPECT(student.words_in("protocol.reason").starts_with("Added after this failure: "));
    EXPECT(student.view("answer") == "invent-better-log");
    student.push("protocol.again");
    EXPECT(student.view("answer") == "invent-stale");
    student.go("?answer=invent-commit");
    student.push("protocol.commit");
    EXPECT(student.words_in("protocol.reason") == "You began with this rule.\n");
  }

  TEST_CASE("a teacher's round shows its question, and no sheet until that has a line") {
    const std::string guide = *json::read_given_file("assets/docs/teachers/teaching.md");
    const std::size_t from = guide.find("## How many votes");
    const std::string chapter = "# Mine\n" + guide.substr(from, guide.find("````", from) - from);
    for (const Vec2 size : {Vec2{1280, 800}, {390, 844}}) {
      Asker student("?answer=roles", size);
      REQUIRE(student.app().open_text("mine.md", chapter).ok());
      student.draw(3);
      const std::string heading = student.words_in(size.x > 390 ? "answer.place" : "answer.question");
      EXPECT(heading.find("How many votes should a candidate need?") != std::string::npos);
      const char* sheet = size.x > 390 ? "panel.protocol" : "round.protocol";
      EXPECT_FALSE(student.has(sheet));
      student.proofread();
      play_to_choice(student);
      student.push("card.choice.1");
      play_to_choice(student);
      EXPECT(student.has(sheet));
    }
  }

  TEST_CASE("a protocol that the search cannot play is not attacked, and the card says why") {
    Host host;
    host.search = [](const std::string& asked) { EXPECT(asked == ""); };
    Asker student("?answer=roles", {1280, 800}, host);
    const char* chapter = R"(# Mine
## Can anything break it?
**Servers vote without comparing logs.**
```raftarium
{ "open": "first_steps", "set": "bugs=log_not_compared", "attack": "The search did not break it.",
  "steps": [{ "until": "leaders == 1", "say": "One server leads.", "check": "leaders == 1" }] }
```
## Further reading
The paper.
)";
    REQUIRE(student.app().open_text("mine.md", chapter).ok());
    student.go("?lesson=mine&step=1");
    EXPECT(student.card().verdict.starts_with("The search cannot attack this protocol."));
    student.proofread();
    student.click("card.next");
    EXPECT(student.words_in("answer.text").starts_with("The paper."));
    student.proofread();
  }

  TEST_CASE("the search attacks the finished protocol, and its result is not called a proof") {
    std::string request;
    Host host;
    host.search = [&](const std::string& asked) { request = asked; };
    Asker student("?answer=invent-attack&step=3", {1280, 800}, host);
    student.click("card.next");
    EXPECT(student.card().busy);
    REQUIRE(request.starts_with(lab::kVerdictRequest));
    const auto asked = lab::parse_scenario("request", request.substr(lab::kVerdictRequest.size()));
    const hunt::WhatIfLimits brief{.harm_steps = 50'000, .progress_runs = 20, .states = 100};
    student.app().searched(lab::to_json(hunt::what_if(asked->cluster, brief)), true);
    student.draw(3);
    EXPECT(student.card().title.starts_with("Nothing broke in "));
    EXPECT(student.card().title.ends_with("not a proof."));
    student.proofread();
    student.click("card.next");
    EXPECT(student.view("answer") == "figure-2");
  }

  TEST_CASE("a line of Figure 2 opens its code") {
    Asker student("?answer=figure-2");
    student.push("link.1");
    EXPECT(student.view("answer").starts_with("invent-"));
    student.go("?answer=figure-2&code=commit");
    EXPECT(student.app().workbench().selection().rulebook.chosen == raft::Rule::Commit);
  }

  TEST_CASE("the welcome screen begins the story, and offers to continue it on the next visit") {
    std::map<std::string, std::string> stored;
    for (const char* round : {"invent-copies", "invent-commit"}) {
      const bool is_new = stored.empty();
      Asker visitor("?scenario=first_election&paused", {1280, 800}, host_with_storage(stored));
      visitor.app().welcome();
      visitor.draw(3);
      EXPECT(visitor.words_in("card.next") == (is_new ? "Invent Raft\n" : "Continue\n"));
      EXPECT(visitor.words_in("welcome.next").starts_with(is_new ? "From one server" : "Round 2 of 10"));
      visitor.key(ImGuiKey_Enter);
      visitor.draw(3);
      EXPECT(visitor.view("answer") == round);
      play_to_choice(visitor);
      visitor.push("card.choice.2");
      play_to_choice(visitor);
    }
    Asker reader("?answer=paxos", {390, 844}, host_with_storage(stored));
    reader.click("course");
    reader.proofread();
    reader.push("course.chapter.0");
    reader.push("course.answer:invent-terms");
    EXPECT(reader.view("answer") == "invent-terms");
  }
}

}  // namespace raftarium::viz
