// Invent Raft in the laboratory, as a student plays it.

#include <algorithm>
#include <map>
#include <string>

#include "asker.h"
#include "base/text.h"
#include "classroom/answers/answer_run.h"
#include "classroom/answers/answers.h"
#include "classroom/catalog/course.h"
#include "hunt/whatif/whatif.h"
#include "json/given_file.h"
#include "lab/scenario/action.h"
#include "support/seeds.h"
#include "viz/video/answer_video.h"

namespace raftarium::viz {
namespace {

// Presses the main button, or "Show me", until the round asks for a choice, or is solved.
void play_to_choice(Asker& student) {
  for (int presses = 0; presses < 60 && student.card().choices.empty() && !student.card().finishes;
       ++presses)
    student.push(student.card().puzzle ? "card.show" : "card.next");
}

// Lets the consequences of a move play, and returns their captions.
std::vector<std::string> watch_consequences(Asker& student) {
  std::vector<std::string> captions;
  for (int frames = 0; student.card().puzzle && student.card().puzzle->is_playing; ++frames) {
    REQUIRE(frames < 400);
    if (captions.empty() || captions.back() != student.card().verdict)
      captions.push_back(student.card().verdict);
    student.draw(1, 0.25);
  }
  student.draw(2);
  return captions;
}

// At the stage, as with a mouse or a finger.
void make_move(Asker& student, const lab::Move& move) {
  if (move.to == raft::kNone) {
    student.click(base::text("member.", move.server.value()));
  } else {
    student.click_at(mix(student.region(base::text("member.", move.server.value())).center(),
                         student.region(base::text("member.", move.to.value())).center(), 0.6F));
  }
  student.click(std::string("offer.") + sim::describe(move.action));
}

// The button of the option with these words, or of the answer to the first question that leads to it.
std::string button_of(Asker& student, const lab::AnswerVariant& option) {
  const std::vector<Card::Choice>& choices = student.card().choices;
  for (std::size_t i = 0; i < choices.size(); ++i) {
    const std::string& says = choices[i].says;
    if (says == option.name || says == option.first_answer || says == option.second_answer)
      return "card.choice." + std::to_string(i);
  }
  return {};
}

void choose(Asker& student, const lab::AnswerVariant& option) {
  if (button_of(student, option).empty()) student.push("card.back");  // to the first question
  const bool asks_more =
      std::ranges::contains(student.card().choices, option.first_answer, &Card::Choice::says);
  if (asks_more) student.push(button_of(student, option));
  student.push(button_of(student, option));
}

constexpr const char* kChapterWithSearch = R"(# Mine
## Can anything break it?
**This is the paper's Raft.**
```raftarium
{ "raftarium": 8, "title": "T", "duration": "2s", "cluster": { "dialect": "paper", "members": 3 } }
```
```raftarium
{ "attack": "See section 5.4.3.", "steps": [{ "until": "leaders == 1", "say": "One leads.", "check": "leaders == 1" }] }
```
## Further reading
The paper.
)";

std::string link_of(Asker& student) { return student.app().link_to_task(false); }

Host host_with_storage(std::map<std::string, std::string>& stored) {
  Host host;
  host.keep = [&stored](const std::string& name, const std::string& text) { stored[name] = text; };
  host.kept = [&stored](const std::string& name) { return stored[name]; };
  return host;
}

}  // namespace

TEST_SUITE("Invent Raft on the screen") {
  TEST_CASE("every wrong option fails and is marked, and the right one joins the sheet") {
    for (const Vec2 size : {Vec2{1280, 800}, {1366, 650}, {390, 664}}) {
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
        for (const lab::AnswerVariant& option : round.run->variants) {
          if (option.verdict.empty() || option.is_sequel || &option == &right) continue;
          choose(student, option);
          if (size.x > 390) EXPECT(student.words_in("protocol.open").starts_with("Trying: "));
          play_to_choice(student);
          const Card::Choice& tried =
              student.card().choices.at(std::stoul(button_of(student, option).substr(12)));
          EXPECT((student.card().harms && tried.note.starts_with("You tried this")));
          student.proofread();
        }
        // Even with all notes, no option is out of sight.
        const Rect last = student.region("card.choice." + std::to_string(options.size() - 1));
        EXPECT(last.bottom() <= student.region("panel.card").bottom());
        EXPECT(student.region("stage").h == stage.h);
        EXPECT_FALSE(student.app().workbench().chrome().is_done("answer:" + round.id));
        choose(student, right);
        play_to_choice(student);
        EXPECT(student.card().verdict == right.verdict);
        EXPECT(student.words_in("card.finding") == "Solved\n");
        EXPECT(student.app().workbench().chrome().is_done("answer:" + round.id));
        student.proofread();
        if (student.has("round.protocol")) student.click("round.protocol");
        for (const lab::ProtocolLine& line : right.adds)
          EXPECT_MESSAGE(student.sentence_in("panel.protocol").contains(line.says), line.says);
      }
    }
  }

  TEST_CASE("the reader breaks each round at the stage, and the repair meets the same moves") {
    for (const Vec2 size : {Vec2{1280, 800}, {390, 664}}) {
      Asker student("?answer=roles", size);
      for (const lab::Answer& round : classroom::invent_raft().answers) {
        if (!round.run || !round.run->puzzle || round.run->is_finale()) continue;
        INFO(round.id, " at ", size.x);
        const lab::Puzzle& puzzle = *round.run->puzzle;
        student.go("?answer=" + round.id + "&moves=");
        const std::int64_t position_us = student.frame().time_us;
        student.draw(8, 0.25);
        EXPECT(student.frame().time_us == position_us);
        for (const lab::Move& move : puzzle.solution) {
          EXPECT((student.has("card.back") && student.has("card.hint") && student.has("card.show")));
          student.proofread();
          make_move(student, move);
          EXPECT_FALSE(watch_consequences(student).empty());
        }
        EXPECT(student.card().title == "You broke it. " + puzzle.goals.front().says);
        EXPECT(student.has("promise.broken") == (puzzle.promise != 0));
        EXPECT(student.region(base::text("card.choice.", student.card().choices.size() - 1)).bottom() <=
               student.region("panel.card").bottom());
        student.proofread();
        choose(student, *round.run->right_option());
        student.watch_step();
        EXPECT(student.card().title == puzzle.stopped.front().says);
        play_to_choice(student);
        EXPECT(student.has("card.finding"));
      }
      student.go("?answer=invent-done");
      EXPECT(student.words_in("record.attacks").contains("10 of 10"));
      EXPECT(student.words_in("record.repairs").contains("10 of 10"));
    }
  }

  TEST_CASE("the race of the timers takes two seconds") {
    Asker reader("?answer=invent-timeouts&position=4&step=1");
    reader.push("card.hint");
    EXPECT(reader.watch_step() >= 1.75);
  }

  TEST_CASE("an action outside of the turn takes over, and one press returns to the round") {
    Asker reader("?answer=invent-timeouts&position=4&step=1");
    const std::int64_t start_us = reader.frame().time_us;
    const std::uint64_t digest = reader.frame().digest;
    reader.click("member.4");
    reader.click("offer.crash");
    reader.draw(10, 0.25);
    EXPECT(reader.frame().time_us == start_us);
    EXPECT(reader.frame().members[3].process == Process::Crashed);
    reader.push("back_to_step");
    EXPECT(reader.frame().digest == digest);
  }

  TEST_CASE("in the first turn, a crash empties the log at once") {
    Asker student("?answer=invent-copies&moves=");
    EXPECT(student.frame().members[0].entries.size() == 1);
    student.go("?answer=invent-copies&moves=crash.S1");
    EXPECT(student.frame().members[0].entries.empty());
    EXPECT(student.has("promise.broken"));
    EXPECT(student.card().verdict.ends_with("only after the server restarts."));
    student.proofread();
  }

  TEST_CASE("Enter lists the moves of a turn, which names servers and messages if both have moves") {
    Asker student("?answer=invent-copies&moves=");
    student.key(ImGuiKey_Enter);
    student.draw(2);
    EXPECT((student.has("card.move.crash.S1") && !student.app().ui().popup_is_open()));
    student.go("?answer=invent-votes&moves=");
    EXPECT(student.words_in("card.move").contains("Click a server or a message"));
  }

  TEST_CASE("the contents count the story's ten rounds") {
    Asker student("?answer=invent-copies");
    student.push("course");
    EXPECT(student.words_in("course.chapter.0").contains("0 of 10"));
  }

  TEST_CASE("a line that fails says why, Undo takes a move back, and other actions change nothing") {
    Asker student("?answer=invent-better-log&moves=");
    const std::uint64_t position = student.frame().digest;
    student.app().act(*lab::parse_action(R"({"do": "restart", "node": "S2"})", 3));
    student.draw(2);
    EXPECT(student.app().notice().starts_with("That move is not allowed here."));
    EXPECT(student.frame().digest == position);
    // As with a keyboard or a screen reader.
    for (const char* move : {"Reconnect S1", "Time out S3"}) {
      student.use("Choose move");
      student.use(move);
      watch_consequences(student);
    }
    EXPECT(student.card().verdict ==
           "S1 replaces x = 7 and y = 8 with z = 9. "
           "That did not work. S3 has won, and it has z = 9. Undo, and try again.");
    EXPECT(student.app().workbench().activity().position_in_link() == "&moves=heal.S1-timeout.S3");
    student.push("card.hint");
    EXPECT(student.card().verdict.starts_with("Hint: Which server lacks z = 9?"));
    student.push("card.back");
    EXPECT(student.card().puzzle->made.size() == 1);
    student.push("card.back");
    EXPECT(student.frame().digest == position);
    student.push("card.show");
    watch_consequences(student);
    EXPECT(student.card().title.starts_with("S3 voted for S1"));
    EXPECT_FALSE(student.app().workbench().chrome().is_done("attack:invent-better-log"));
    student.go("?answer=invent-better-log&moves=restart.S2");
    EXPECT(student.app().notice().starts_with(
        "move 1: expected one of Write at S1, Crash S1, Crash S3, Time out S3, Isolate S3, Reconnect S1"));
  }

  TEST_CASE("a second question stands under the answer to the first, not under the loss") {
    Asker student("?answer=invent-better-log&moves=heal.S1-timeout.S1");
    student.push("card.choice.1");
    EXPECT(student.card().title == "You chose: The one whose last entry has the higher term.");
    EXPECT_FALSE(student.card().harms);
    student.push("card.back");
    EXPECT(student.card().harms);
  }

  TEST_CASE("Show me never appears where Next or Skip has just been") {
    Asker student("?answer=invent-better-log");
    const Rect next = student.region("card.next");
    student.go("?answer=invent-better-log&moves=");
    const Rect show = student.region("card.show");
    make_move(student, *lab::parse_move("heal S1"));
    REQUIRE(student.card().puzzle->is_playing);
    EXPECT_FALSE((overlap(show, next) || overlap(show, student.region("card.show"))));
  }

  TEST_CASE("on a phone, a server's moves leave its log in sight") {
    Asker student("?answer=invent-own-term&moves=", {390, 664});
    student.click("member.5");
    EXPECT_FALSE(overlap(student.region("offer.crash"), student.region("log.5.2")));
    EXPECT_FALSE(overlap(student.region("offer.heal"), student.region("log.5.2")));
  }

  TEST_CASE("after a move by keyboard, the focus waits at the next move") {
    Asker student("?answer=invent-better-log&moves=");
    for (const char* stop : {"card.move", "card.move.heal.S1"}) {
      for (int tabs = 0; tabs < 10 && student.view("focus") != stop; ++tabs) student.key(ImGuiKey_Tab);
      student.key(ImGuiKey_Enter);
    }
    watch_consequences(student);
    REQUIRE(student.card().puzzle->made.size() == 1);
    EXPECT(student.view("focus") == "card.move");
  }

  TEST_CASE("a round that is about votes shows all of them after each move") {
    Asker student("?answer=invent-terms&moves=crash.S1");
    const std::string stage = student.words_in("stage");
    EXPECT(stage.find("voted for S1") != stage.rfind("voted for S1"));
  }

  TEST_CASE("a round calls a write lost only when no running server has it") {
    Asker student("?answer=invent-disk&moves=restart.S1-timeout.S3");
    EXPECT(student.frame().members[0].entries.empty());
    EXPECT(student.frame().members[0].harm.lost.empty());
    student.go("?answer=invent-disk&moves=restart.S1-timeout.S3-put.S3");
    EXPECT(student.frame().members[0].harm.lost.size() == 1);
  }

  TEST_CASE("a challenge's link opens its round's turn, and hides the friend's attack until Show me") {
    Asker student("?answer=invent-terms&challenge=" +
                  lab::to_challenge(*lab::moves_in_link("timeout.S2-crash.S1")));
    EXPECT((student.card().puzzle->made.empty() && student.card().title.starts_with("A friend dares you")));
    make_move(student, *lab::parse_move("crash S1"));
    watch_consequences(student);
    student.app().steer(cmd::OpenLaboratory{});
    student.draw(3);
    student.push("answer.watch");
    EXPECT(lab::to_link(student.card().puzzle->made) == "crash.S1");
    student.use("Show me");
    watch_consequences(student);
    EXPECT(link_of(student).starts_with("?answer=invent-terms&moves=timeout.S2-crash.S1&challenge="));
    for (const char* mistake : {"&first=9", "&position=2", "&step=90"}) {
      student.go(base::text("?answer=invent-better-log&moves=heal.S1", mistake));
      EXPECT((student.card().puzzle->made.size() == 1 && student.app().notice().starts_with("link: ")));
    }
    student.go("?answer=invent-terms&challenge&position=5");
    EXPECT((student.card().puzzle && student.app().notice().starts_with("link: position: ")));
  }

  TEST_CASE(
      "from every state of every round, its link and the way back from the laboratory give the same card") {
    Host host;
    host.search = [](const std::string&) {};
    Asker student("?answer=roles", {1280, 800}, host);
    const auto card_in_words = [&] {
      const Card& card = student.card();
      std::string words =
          base::text(card.title, '|', card.verdict, '|', card.button, '|', card.back, '|',
                     card.puzzle ? lab::to_link(card.puzzle->made) : "none", '|', student.frame().digest);
      for (const Card::Choice& choice : card.choices) words += '|' + choice.says + choice.note;
      return words;
    };
    const auto travel = [&] {
      student.watch_step();
      watch_consequences(student);
      const std::string link = link_of(student);
      const std::string card = card_in_words();
      INFO(link);
      student.app().steer(cmd::OpenLaboratory{});
      student.draw(2);
      student.push("answer.watch");
      EXPECT(card_in_words() == card);
      student.go(link);
      EXPECT(card_in_words() == card);
    };
    for (const lab::Answer& round : test::some_of(classroom::invent_raft().answers)) {
      if (!round.run || !round.run->has_choice) continue;
      student.go("?answer=" + round.id);
      int presses = 0;
      for (travel(); !student.card().finishes; travel()) {
        REQUIRE(++presses < 80);
        const Card& card = student.card();
        const auto untried =
            std::ranges::find_if(card.choices, [](const Card::Choice& one) { return one.note.empty(); });
        if (card.puzzle) {
          const lab::Move move = round.run->puzzle->solution.at(card.puzzle->made.size());
          student.push("card.hint");
          travel();
          make_move(student, move);
        } else if (card.choices.empty()) {
          student.push("card.next");
        } else {
          student.push(untried == card.choices.end()
                           ? "card.back"
                           : base::text("card.choice.", untried - card.choices.begin()));
        }
      }
    }
    student.go("?answer=invent-attack&off=invent-commit");
    for (const char* move : {"isolate S1", "put S1", "timeout S2"}) {
      student.push("card.hint");
      travel();
      make_move(student, *lab::parse_move(move, {}));
      travel();
    }
    student.push("card.next");
    travel();
    REQUIRE(student.app().open_text("mine.md", kChapterWithSearch).ok());
    student.go("?lesson=mine&step=1");
    student.use("Attack my protocol");
    student.app().steer(cmd::TogglePlay{});
    student.draw(3);
    EXPECT(student.card().busy);
    student.app().steer(cmd::OpenLaboratory{});
    student.draw(2);
    student.push("answer.watch");
    EXPECT((student.card().button == "Attack my protocol" && !student.card().busy));
  }

  TEST_CASE("Skip goes to the end of a move, and Space holds a caption") {
    Asker student("?answer=invent-own-term&moves=");
    const std::size_t moves = student.card().puzzle->par;
    student.push("card.show");
    student.app().steer(cmd::TogglePlay{});
    student.draw(3);
    const std::string caption = student.card().verdict;
    student.draw(60, 0.25);
    EXPECT((student.card().verdict == caption && caption.ends_with("Press Space to continue.)")));
    student.app().steer(cmd::TogglePlay{});
    student.draw(3);
    EXPECT(!student.card().verdict.contains("Paused"));
    for (std::size_t i = 0; i < moves && student.card().puzzle; ++i) student.use("Skip");
    EXPECT_FALSE(student.card().choices.empty());
  }

  TEST_CASE(
      "a shared link has the moves but not the reader's progress, and says so only if it was copied") {
    std::string link;
    Host host;
    host.share = [&](const std::string& text) { link = text; };
    Asker student("?answer=invent-better-log&moves=heal.S1&hint=1", {1280, 800}, host);
    student.app().steer(cmd::Share{});
    student.draw(2);
    EXPECT(link == "?answer=invent-better-log&moves=heal.S1");
    student.app().copied(true);
    EXPECT(student.app().notice() == "Link copied. It opens this challenge after your moves.");
    student.app().copied(false);
    EXPECT(student.app().notice() == "Link not copied: the clipboard is not available.");
    // The first move came from a link, as after a reload.
    make_move(student, *lab::parse_move("timeout S1"));
    watch_consequences(student);
    EXPECT(student.card().title.starts_with("You broke it."));
    EXPECT(student.app().workbench().chrome().is_done("attack:invent-better-log"));
  }

  TEST_CASE("an image of a link with moves shows that position") {
    for (const char* moves : {"", "heal.S1"}) {
      Asker student(base::text("?answer=invent-better-log&moves=", moves));
      const auto video = video_of_answer(*classroom::find_answer("invent-better-log").answer,
                                         {base::text("moves=", moves), {}});
      EXPECT(video->run.at_step(video->linked_step.value()).digest() == student.frame().digest);
    }
    EXPECT_FALSE(
        video_of_answer(*classroom::find_answer("invent-better-log").answer, {"moves=crash.S9", {}}).ok());
  }

  TEST_CASE("a round does not announce its scenario's title, which names the failure") {
    Asker student("?answer=invent-commit");
    EXPECT(student.frame().scenario_title == classroom::find_answer("invent-commit").answer->question);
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
          EXPECT(!words.contains("term"));
          EXPECT(student.frame().story.empty());  // which a screen reader would get
          EXPECT((!variant.hidden.votes || !words.contains("vote")));
          EXPECT((!variant.hidden.timers || !words.contains("heartbeat")));
        }
      }
    }
  }

  TEST_CASE("a second vote is drawn beside the first, and a phone can replay the step") {
    Asker student("?answer=invent-votes&position=2&step=2", {390, 664});
    EXPECT(student.words_in("stage").contains("voted for S1 and S5"));
    student.click("card.hint");
    EXPECT(student.card().step == 0);
  }

  TEST_CASE("a rule on the sheet leads to the round that demanded it") {
    Asker student("?answer=invent-better-log");
    EXPECT_FALSE(student.has("protocol.rule"));
    student.push("protocol.invent-stale");
    EXPECT(student.words_in("protocol.rule").starts_with("Everyone: Reject any message"));
    EXPECT(student.words_in("protocol.reason").starts_with("Without it: "));
    EXPECT(student.view("answer") == "invent-better-log");
    student.push("protocol.again");
    EXPECT(student.view("answer") == "invent-stale");
    student.go("?answer=invent-copies");
    student.push("protocol.commit");
    EXPECT(student.words_in("protocol.reason") == "You began with this rule.\n");
  }

  TEST_CASE("a teacher's round shows its question, and no sheet until that has a line") {
    const std::string guide = *json::read_given_file("assets/answers/README.md");
    const std::size_t from = guide.find("## How many votes");
    const std::string chapter = "# Mine\n" + guide.substr(from, guide.find("````", from) - from);
    for (const Vec2 size : {Vec2{1280, 800}, {390, 664}}) {
      Asker student("?answer=roles", size);
      REQUIRE(student.app().open_text("mine.md", chapter).ok());
      student.draw(3);
      const std::string heading = student.words_in(size.x > 390 ? "answer.place" : "answer.question");
      EXPECT(heading.contains("How many votes should a candidate need?"));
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
    Asker student("?answer=invent-done", {1280, 800}, host);
    REQUIRE(request.starts_with(lab::kVerdictRequest));
    const auto asked = lab::parse_scenario("request", request.substr(lab::kVerdictRequest.size()));
    const hunt::WhatIfLimits brief{.harm_steps = 50'000, .progress_runs = 20, .states = 100};
    const std::string report = lab::to_json(hunt::what_if(asked->cluster, brief));
    student.app().searched(report, true);
    student.draw(3);
    EXPECT(student.sentence_in("record.search").ends_with("That is evidence, but not a proof. "));
    student.proofread();

    REQUIRE(student.app().open_text("mine.md", kChapterWithSearch).ok());
    student.go("?lesson=mine&step=1");
    student.click("card.next");
    EXPECT(student.card().busy);
    student.app().searched(report, true);
    student.draw(3);
    EXPECT(student.card().title.starts_with("Nothing broke in "));
    EXPECT(student.card().title.ends_with("not a proof."));
    student.proofread();
    student.click("card.next");
    EXPECT(student.words_in("answer.text").starts_with("The paper."));
  }

  TEST_CASE("a line of Figure 2 opens its code") {
    Asker student("?answer=figure-2");
    student.push("link.1");
    EXPECT(student.view("answer").starts_with("invent-"));
    student.push("round.return");
    EXPECT(student.view("answer") == "figure-2");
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
      EXPECT(visitor.has("card.next") == !is_new);
      if (!is_new) EXPECT(visitor.words_in("card.next").starts_with("→\nContinue\nRound 2 of 10"));
      is_new ? visitor.push("welcome.invent") : visitor.key(ImGuiKey_Enter);
      visitor.draw(3);
      EXPECT(visitor.view("answer") == round);
      play_to_choice(visitor);
      visitor.push("card.choice.2");
      play_to_choice(visitor);
    }
    Asker reader("?answer=paxos", {390, 664}, host_with_storage(stored));
    reader.click("course");
    reader.proofread();
    reader.push("course.chapter.0");
    reader.push("course.answer:invent-terms");
    EXPECT(reader.view("answer") == "invent-terms");
  }
}

}  // namespace raftarium::viz
