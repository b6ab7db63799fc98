// From a question to its answer, as a user gets there.

#include <algorithm>
#include <string>

#include "asker.h"
#include "classroom/answers/answer_run.h"
#include "classroom/answers/answers.h"
#include "measure/answer.h"
#include "screen.h"
#include "search/search.h"
#include "step_faults.h"
#include "support/seeds.h"
#include "support/test.h"
#include "viz/actions/acts.h"
#include "viz/actions/log_table.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {
namespace {

std::int64_t end_of_step(const std::string& id, std::size_t variant, std::size_t step) {
  return classroom::run_of(*classroom::find_answer(id).answer, variant)->ends.at(step).time_us;
}

std::vector<const lab::Chapter*> all_chapters() {
  std::vector all{&classroom::invent_raft()};
  for (const lab::Chapter& chapter : classroom::chapters()) all.push_back(&chapter);
  return all;
}

bool has_lost_entry(const Frame& frame) {
  return std::ranges::any_of(frame.members, [](const MemberView& one) { return !one.harm.lost.empty(); });
}

}  // namespace

TEST_SUITE("answers on the screen") {
  TEST_CASE("a question leads to its answer, its run, the harm and the code, at every size") {
    for (const Vec2 size : {Vec2{1280, 800}, {1366, 650}, {390, 664}}) {
      Asker student("?scenario=first_election&paused", size);
      student.ask("why not just vote for the longest log?");
      student.proofread();
      student.key(ImGuiKey_Enter);
      REQUIRE(student.view("answer") == "longest-log");
      for (const char* control : {"view.compare", "scenarios", "tab.logs", "transport.step"})
        EXPECT_FALSE(student.has(control));
      EXPECT(student.frame().time_us < end_of_step("longest-log", 0, 0));
      student.draw(60, 0.25);
      EXPECT(student.frame().time_us == end_of_step("longest-log", 0, 0));
      student.proofread();
      student.key(ImGuiKey_Enter);
      student.watch_step();
      EXPECT(student.frame().time_us == end_of_step("longest-log", 0, 1));

      student.click("answer.without");
      EXPECT_FALSE(has_lost_entry(student.frame()));
      student.watch_to_end();
      EXPECT(has_lost_entry(student.frame()));
      EXPECT(student.card().harms);
      student.proofread();

      if (student.has("answer.read")) student.click("answer.read");
      EXPECT(student.has("answer.lead"));
      student.push("answer.code");
      EXPECT(student.has("code.title"));
      EXPECT(student.app().notice().starts_with("This is the safe run"));
    }
  }

  TEST_CASE("the stage shows what each step's sentence names, and every step can be read") {
    for (const Vec2 size : {Vec2{1280, 800}, {1366, 650}, {390, 664}}) {
      Asker student("?scenario=first_election&paused", size);
      for (const lab::Chapter* chapter : all_chapters()) {
        for (const lab::Answer& answer : test::some_of(chapter->answers)) {
          INFO(answer.id, " at ", size.x);
          student.go("?answer=" + answer.id);
          EXPECT(student.view("answer") == answer.id);
          EXPECT(student.has("stage") == answer.run.has_value());
          const bool has_steps =
              answer.run && !answer.run->is_finale();  // screen_board_test.cpp plays the board
          if (!has_steps) student.proofread();
          for (std::size_t number = 0; has_steps && number < answer.run->variants.size(); ++number) {
            const lab::AnswerVariant& variant = answer.run->variants[number];
            for (std::size_t step = variant.shared; step < variant.steps.size(); ++step) {
              INFO(variant.name, ", step ", step + 1);
              student.go("?answer=" + answer.id + classroom::to_link(answer, {number, step}));
              EXPECT(student.card().title == variant.steps[step].says);
              EXPECT(variant.steps[step].holds->holds(student.app().workbench().timeline().world()));
              student.proofread();
              if (size.x != 1280) continue;  // a small stage leaves out some of a server's words
              for (const std::string& fault : step_faults(variant.steps[step].says, student.frame(),
                                                          student.app().regions(), student.written()))
                EXPECT_MESSAGE(fault.empty(), fault);
            }
          }
        }
      }
    }
  }

  TEST_CASE("a pointer that has no room under its index does not stand under another entry") {
    Asker student("?answer=follower-commit-limit&step=3", {1280, 800});
    REQUIRE(student.words_in("commit.3") == "commitIndex 2\n");
    const Rect other = student.region("log.3.1");
    const Rect label = student.region("commit.3");
    EXPECT((label.right() <= other.x || label.center().x >= student.region("log.3.2").center().x - 1));
  }

  TEST_CASE("every step plays to its end within 10 seconds, and then waits for the reader") {
    Asker student("?answer=roles");
    for (const lab::Chapter* chapter : all_chapters()) {
      for (const lab::Answer& answer : test::some_of(chapter->answers)) {
        for (std::size_t number = 0; answer.run && number < answer.run->variants.size(); ++number) {
          INFO(answer.id, ", position ", number + 1);
          // Without a step, the link would open the reader's turn.
          const bool has_turn = answer.run->puzzle && number == answer.run->usual;
          student.go("?answer=" + answer.id + classroom::to_link(answer, {number}) +
                     (has_turn ? "&step=1" : ""));
          Workbench& bench = student.app().workbench();
          const std::vector<lab::AnswerStep>& steps = answer.run->variants[number].steps;
          bench.activity().hint();
          for (std::size_t step = student.card().step; step < steps.size(); ++step) {
            for (int frame = 0; frame < 100; ++frame) bench.advance(0.1, false);
            EXPECT((!student.card().waits && student.card().step == step));
            EXPECT(steps[step].holds->holds(bench.timeline().world()));
            if (step + 1 < steps.size()) bench.activity().next();
          }
        }
      }
    }
  }

  TEST_CASE("the steps to come stay hidden, and an answer is done once its rule was broken") {
    Asker student("?answer=longest-log&step=2");
    EXPECT((student.has("answer.step.2") && !student.has("answer.step.3")));
    student.watch_to_end();
    EXPECT(student.words_in("card.next") == "Now break the rule\n");
    EXPECT(student.card().verdict.starts_with("What do you expect without"));
    EXPECT_FALSE(student.app().workbench().chrome().is_done("answer:longest-log"));
    student.push("card.next");
    student.watch_to_end();
    EXPECT(has_lost_entry(student.frame()));
    EXPECT(student.card().button == "Next question");
    EXPECT(student.app().workbench().chrome().is_done("answer:longest-log"));
  }

  TEST_CASE("the handbook is listed beside the course, its commands can be copied, and its links lead on") {
    for (const Vec2 size : {Vec2{1280, 800}, {390, 664}}) {
      std::string copied;
      std::string opened;
      Host host;
      host.copy = [&](const std::string& text) { copied = text; };
      host.open_url = [&](const std::string& url) { opened = url; };
      Asker reader("?answer=backups", size, host);
      reader.proofread();
      EXPECT(reader.card().button == "Course");
      reader.push("answer.copy.1");
      EXPECT(copied.starts_with("mkdir \"$NEW_FOLDER\" &&\netcdctl --endpoints \"$CLIENT_URL\" \\\n  "));
      EXPECT(copied.ends_with("snapshot save \"$NEW_FOLDER/snapshot.db\""));
      reader.go("?answer=restore-etcd");
      reader.push("link.1");
      EXPECT(opened == "https://etcd.io/docs/v3.6/op-guide/recovery/");

      reader.go("?answer=damaged-wal");
      reader.push("link.1");
      EXPECT(reader.view("answer") == "replace-member");
      reader.click("course");
      reader.move(reader.region("course.contents").center());
      reader.wheel(1'000);
      if (size.x < kNarrowBelow) reader.scroll_to("course.handbook", "course.contents");
      EXPECT(reader.has("course.handbook"));
      reader.proofread();
      reader.push("course.answer:leader-flapping");
      reader.push("link.1");
      EXPECT(reader.app().workbench().chrome().scenario == "slow_disk_blocks");
    }
  }

  TEST_CASE("the first path goes on where the host stores nothing") {
    Host host;
    std::string rounds;
    for (const lab::Answer& one : classroom::invent_raft().answers) {
      if (one.id == "invent-attack") break;
      rounds += "answer:" + one.id + ' ';
    }
    host.kept = [rounds](const std::string& name) { return name == "lessons" ? rounds : std::string(); };
    Asker student("?answer=invent-done", {390, 664}, host);
    for (const char* next : {"figure-2", "invent-pre-vote"}) {
      student.push("card.next");
      EXPECT(student.view("answer") == next);
    }
  }

  TEST_CASE("a phone shows the text of an answer before it goes on") {
    Asker student("?answer=longest-log&without&step=5", {390, 664});
    student.push("card.next");
    EXPECT(student.has("answer.lead"));
    student.push("card.next");
    EXPECT(student.view("answer") == "election-safety");
    student.click("member.2");
    student.draw(3);
    EXPECT(student.has("offer.crash"));  // there is no inspector
  }

  TEST_CASE("the answers lead from one to the next") {
    Asker student("?answer=what-raft-solves");
    for (int keys = 0; keys < 30 && student.view("answer") == "what-raft-solves"; ++keys)
      student.key(ImGuiKey_Enter);
    EXPECT(student.view("answer") == "roles");
    const std::string related = classroom::find_answer("roles").answer->related.front();
    student.push("answer.related." + related);
    EXPECT(student.view("answer") == related);
  }

  TEST_CASE("the search lists all questions at first, and says when nothing is close") {
    Asker student("?scenario=first_election&paused");
    student.ask("");
    EXPECT(student.has("palette.answer.what-raft-solves"));
    EXPECT_FALSE(student.has("palette.notice"));
    student.type("how do I bake a cake");
    student.draw(3);
    EXPECT(student.element(Listed::Role::Heading, "Nothing is close") != nullptr);
  }

  TEST_CASE(
      "a hit and a miss are both shown as the closest questions, and a short answer has its own question") {
    for (const char* question :
         {"why not just vote for the longest log?", "Who won the election in France?"}) {
      Asker student("?scenario=first_election&paused");
      student.ask(question);
      EXPECT(student.element(Listed::Role::Heading, "Closest questions") != nullptr);
      EXPECT_FALSE(student.has("palette.notice"));
      const std::string& title = search::find(question).at(0).item->title;
      EXPECT(student.words_in("palette.text").contains(title));
      student.proofread();
    }
  }

  TEST_CASE("a question that is typed while the search is loading gets the same results") {
    const std::string question = "why not vote for the longest log";
    std::vector<std::string> usual;
    for (const bool is_cold : {false, true}) {
      Asker student("?scenario=first_election&paused");
      if (is_cold) student.start_search_cold();
      student.click("ask_raft");
      student.app().ui().write("palette.field", question);
      student.draw(2);
      EXPECT(student.has("palette.notice") == is_cold);
      // Slow frames must not put the program to sleep before it is ready.
      for (int i = 0; i < 200 && student.app().wants_frame(); ++i) student.draw(1, Screen::kLongPictureS);
      EXPECT(student.has("palette.answer.longest-log"));
      std::vector<std::string> shown;
      for (const NotedText& text : student.written()) shown.push_back(text.text);
      if (!is_cold) usual = shown;
      EXPECT(shown == usual);
    }
  }

  TEST_CASE("Enter takes effect at once while the search is loading, so that later keys are not lost") {
    for (const auto& one : {std::pair("ask_raft", "palette.field"), {"scenarios", "gallery.field"}}) {
      Asker student("?scenario=first_election&paused");
      student.click(one.first);
      student.app().ui().write(one.second, "why not vote for the longest log");
      student.draw(2);
      student.start_search_cold();
      student.app().ui().press(one.second);
      student.draw(2);
      EXPECT(search::is_prepared());
      student.draw(2);
      EXPECT(student.view("answer") == "longest-log");
    }
  }

  TEST_CASE("an answer without a run leaves the user's cluster open") {
    Asker student("?scenario=leader_crash&v=8&t=900ms&paused");
    const std::uint64_t digest = student.frame().digest;
    student.ask("Paxos");
    student.click("palette.answer.paxos");
    EXPECT(student.view("answer") == "paxos");
    EXPECT(student.frame().digest == digest);
  }

  TEST_CASE("Why? explains a line of the story beside the user's own run") {
    Asker student("?scenario=first_election&v=8&t=900ms&paused");
    const std::uint64_t digest = student.frame().digest;
    std::string why;
    for (const std::string& region : student.regions()) {
      if (region.starts_with("why.")) why = region;
    }
    REQUIRE_FALSE(why.empty());
    const std::string citation = student.frame().story[std::stoul(why.substr(4))].rule;
    student.click(why);
    EXPECT(student.view("answer") == classroom::answer_explaining(citation).answer->id);
    EXPECT(student.frame().digest == digest);
    EXPECT_FALSE(student.has("answer.step.1"));  // that is about the answer's own run
  }

  TEST_CASE("a reader who crashes a server has taken over, and can go back") {
    Asker student("?answer=longest-log&step=2");
    const std::uint64_t digest = student.frame().digest;
    for (const bool undoes : {false, true}) {
      student.app().act(about(sim::Command::Kind::Crash, raft::NodeId(3)));
      student.draw(3);
      EXPECT(student.sentence_in("caption.what").starts_with("S3 crashes."));
      if (undoes) {
        student.key(ImGuiKey_U);
        EXPECT(student.frame().digest == digest);
      }
      student.push("back_to_step");
      student.draw(3);
      EXPECT(student.card().step == 1);
      EXPECT(student.frame().digest == digest);
    }
  }

  TEST_CASE("after the harm, the code is that of the rule that prevents it") {
    Asker student("?answer=longest-log&without&step=5");
    student.app().workbench().steer(cmd::OpenLaboratory{true});
    student.draw(3);
    EXPECT(student.frame().cluster->changed_rules == nullptr);
    EXPECT(student.app().workbench().selection().stage.rows);
  }

  TEST_CASE("an answer's rows end with it") {
    Asker student("?answer=longest-log&step=1");
    REQUIRE(student.app().open_exercise("split_vote").ok());
    EXPECT_FALSE(student.app().workbench().selection().stage.rows);
  }

  TEST_CASE("a server's menu takes the keys that it lists") {
    Asker student("?answer=longest-log&step=2");
    student.click("member.3");
    student.click("offer.more");
    REQUIRE(student.has("menu.crash"));
    student.key(ImGuiKey_C);
    EXPECT(student.frame().members[2].process == Process::Crashed);
    EXPECT_FALSE(student.has("menu.crash"));
  }

  TEST_CASE("the laboratory opens at the same moment, and leads back to the same step") {
    Asker student("?answer=figure-8&without&step=4");
    const std::uint64_t digest = student.frame().digest;
    const std::string sentence = student.card().title;
    student.click("answer.laboratory");
    EXPECT(student.has("view.compare"));
    EXPECT(student.frame().digest == digest);
    student.push("answer.watch");
    EXPECT(student.card().title == sentence);
  }

  TEST_CASE("in the laboratory, the caption of a step warns if the run was changed") {
    for (const bool changes : {false, true}) {
      Asker student("?answer=longest-log&step=1");
      student.click("answer.laboratory");
      if (changes) student.app().act(about(sim::Command::Kind::Crash, raft::NodeId(3)));
      student.app().set_playing(true);
      for (int frames = 0; frames < 200 && !student.has("card.next"); ++frames)
        student.draw(1, Screen::kLongPictureS);
      REQUIRE(student.has("card.next"));
      EXPECT(lab::plain_text(student.card().text).starts_with(text::kOutdatedCaption) == changes);
    }
  }

  TEST_CASE("a staged run says that its timers are slow, when its leader crashes and in Measure") {
    Asker student("?answer=what-raft-solves&step=2");
    student.click("answer.laboratory");
    student.app().act(about(sim::Command::Kind::Crash, raft::NodeId(1)));
    student.draw(3);
    EXPECT(student.view("notice").contains("choose Time out"));
    const auto plan = measure::plan_of({.scenario = student.app().workbench().timeline().scenario()});
    REQUIRE(plan.ok());
    EXPECT(measure::caveats_of(*plan, 0).contains("as in staged runs"));
  }

  TEST_CASE(
      "a list of answers is a lecture: the remote starts it, and goes both ways, also the second time") {
    Asker teacher("?set=answer:roles+answer:election+answer:wal&present");
    EXPECT((teacher.has("lecture") && !teacher.has("gallery.whose")));
    const auto press = [&](ImGuiKey key, bool skips = false) {
      skips ? teacher.key(key, ImGuiMod_Shift) : teacher.key(key);
      teacher.draw(3);
      teacher.watch_step();
      return teacher.view("answer");
    };
    EXPECT(press(ImGuiKey_PageDown) == "roles");
    for (int round = 0; round < 2; ++round) {
      for (int presses = 0; press(ImGuiKey_PageDown) == "roles"; ++presses) REQUIRE(presses < 20);
      for (int presses = 0; press(ImGuiKey_PageDown) == "election"; ++presses) REQUIRE(presses < 20);
      EXPECT(teacher.view("answer") == "wal");
      EXPECT(press(ImGuiKey_PageUp) == "election");
      EXPECT(press(ImGuiKey_PageDown, true) == "wal");
      EXPECT(press(ImGuiKey_PageUp, true) == "election");
      EXPECT(press(ImGuiKey_PageUp) == "roles");
    }
  }

  TEST_CASE("Slower makes a step take longer, and says so") {
    double last_s = 0;
    for (int presses = 0; presses < 3; ++presses) {
      Asker reader("?answer=figure-8&step=2");
      for (int i = 0; i < presses; ++i) reader.app().steer(cmd::ChangeSpeed{-1});
      reader.push("card.next");
      EXPECT(reader.view("notice").starts_with("The steps play at") == (presses > 0));
      const double seconds = reader.watch_step();
      EXPECT(seconds > 1.5 * std::exchange(last_s, seconds));
    }
  }

  TEST_CASE("on a projector, the remote goes from step to step") {
    Asker teacher("?answer=figure-8&step=2&present");
    teacher.key(ImGuiKey_PageDown);
    teacher.watch_step();
    EXPECT(teacher.frame().time_us == end_of_step("figure-8", 0, 2));
    EXPECT(teacher.words_in("panel.card").starts_with(teacher.card().title.substr(0, 12)));
  }

  TEST_CASE(
      "files of a changed answer warn of its later sentences, and a session keeps its rows and its tab") {
    Asker student("?answer=longest-log&step=2");
    student.click("answer.laboratory");
    student.app().act(about(sim::Command::Kind::Crash, raft::NodeId(3)));
    student.draw(3);
    student.app().act(about(sim::Command::Kind::Restart, raft::NodeId(3)));
    student.draw(3);
    const lab::Scenario branch = student.app().workbench().timeline().recording(true);
    REQUIRE(branch.moments.size() > 3);
    for (std::size_t i = 0; i < branch.moments.size(); ++i)
      EXPECT(branch.moments[i].say.starts_with("The run was changed") == (i >= 2));

    const std::string file = lab::to_json(student.app().session());
    student.go("?scenario=first_election&stage=ring");
    REQUIRE(student.app().open_text("mine.branches.json", file).ok());
    student.draw(3);
    EXPECT(student.app().workbench().selection().stage.rows);
    EXPECT(student.view("answer") == "longest-log");
  }

  TEST_CASE("Undo brings back the answer with its run") {
    Asker student("?answer=longest-log");
    student.click("answer.laboratory");
    const std::uint64_t digest = student.frame().digest;
    student.ask("explain figure 8");
    student.key(ImGuiKey_Enter);
    student.draw(3);
    REQUIRE(student.view("answer") == "figure-8");
    student.click("answer.laboratory");
    student.click("transport.undo");
    student.draw(3);
    EXPECT(student.view("answer") == "longest-log");
    EXPECT(student.frame().digest == digest);
  }

  TEST_CASE("the table of a moment has its crashed servers") {
    Asker student("?answer=figure-8&step=5");
    EXPECT(link_to_logs(student.frame()).contains(".crashed"));
  }

  TEST_CASE("a question does not close a lesson or an exercise") {
    for (const char* link : {"?lesson=elections&step=3", "?exercise=split_vote"}) {
      Asker student(link);
      if (student.has("hand_in.nobody")) student.click("hand_in.nobody");
      const std::uint64_t digest = student.frame().digest;
      const std::string card = student.view("card");
      student.ask("when is votedFor cleared");
      student.key(ImGuiKey_Enter);
      EXPECT(student.has("answer.lead"));
      EXPECT(student.frame().digest == digest);
      EXPECT(student.view("card") == card);
    }
  }

  TEST_CASE("a shared link opens the same answer at the same moment") {
    std::string link;
    Host host;
    host.share = [&link](const std::string& shared) { link = shared; };
    std::string address;
    host.changed = [&address](const std::string& told, const std::string&) {
      address = told.empty() ? address : told;
    };
    Asker teacher("?answer=figure-8", {1280, 800}, host);
    teacher.click("answer.without");
    teacher.click("card.step.4");
    teacher.app().steer(cmd::Share{});
    teacher.draw(3);
    EXPECT(link == "?answer=figure-8&without&step=4");
    EXPECT(address == link);
    teacher.click("answer.laboratory");
    teacher.key(ImGuiKey_RightArrow);
    teacher.click("share");
    teacher.click("share.share");
    const std::int64_t time_us = teacher.frame().time_us;
    Asker student(link);
    EXPECT(student.view("answer") == "figure-8");
    EXPECT(student.frame().time_us == time_us);
  }

  TEST_CASE("links open a search, a rule and a setting, and an unknown answer is refused") {
    Asker student("?scenario=new_cluster&paused&q=when+is+votedFor+cleared");
    EXPECT(student.has("palette.answer.voted-for-cleared"));
    student.key(ImGuiKey_Escape);
    student.go("?scenario=new_cluster&paused&rule=vote");
    EXPECT(student.has("rule.vote"));
    student.go("?scenario=new_cluster&paused&setting=pre_vote");
    EXPECT(student.has("settings.pre_vote"));
    student.go("?answer=figure-8&step=9");
    EXPECT(student.view("notice").contains("step: expected 1 to 6"));
    const base::Status refused = student.app().open_link("?answer=longest-lag");
    REQUIRE_FALSE(refused.ok());
    EXPECT(refused.error().message.contains("longest-log"));
  }

  TEST_CASE("a worksheet's link plays the same run, and does not tell its outcome") {
    const std::string link = "?scenario=figure_8_overwritten&v=8&t=1.5s&paused&nonstop";
    Asker student(link);
    const std::uint64_t digest = student.frame().digest;
    EXPECT_FALSE(student.app().workbench().timeline().scenario().moments.empty());
    student.go(link + "&predict");
    EXPECT(student.frame().digest == digest);
    EXPECT(student.app().workbench().timeline().scenario().moments.empty());
    EXPECT(student.frame().scenario_title == "Prediction");
    EXPECT(student.frame().scenario_description.empty());
  }

  TEST_CASE("the story tells when a rejected pre-vote raises the asker's term") {
    Asker asker("?answer=pre-vote-deadlock");
    asker.app().steer(cmd::SeekTime{2'000'000});
    asker.draw(3);
    EXPECT(to_json(asker.frame()).contains("S1 adopts term 3 from S2's rejection of its PreVote."));
  }

  TEST_CASE("on a phone, no callout hides the rejection that an answer is about") {
    Asker asker("?answer=pre-vote-deadlock&step=2", {390, 664});
    asker.app().set_reduced_motion(false);
    asker.draw(60);
    const auto& messages = asker.frame().messages;
    const auto rejection =
        std::ranges::find_if(messages, [](const MessageView& one) { return one.message.reject; });
    REQUIRE(rejection != messages.end());
    const Vec2 at = asker.region("message." + std::to_string(rejection->id)).center();
    for (const std::string& name : asker.regions()) {
      if (name.starts_with("callouts.") || name == "stage.decision")
        EXPECT_FALSE(asker.region(name).contains(at));
    }
  }

  TEST_CASE("a lesson has the Rules tab") {
    Asker student("?lesson=elections");
    EXPECT_FALSE(student.has("panel.rules"));
    student.click("more");
    student.click("more.rules_tab");
    EXPECT(student.has("panel.rules"));
    EXPECT(student.frame().rules != nullptr);
    EXPECT(student.has("card.next"));
    student.proofread();
    student.go("?exercise=play_elections");  // the rules would give a game away
    student.click("more");
    REQUIRE(student.has("more.palette"));
    EXPECT_FALSE(student.has("more.rules_tab"));
    EXPECT_FALSE(student.has("more.code"));
  }
}

}  // namespace raftarium::viz
