// Changing a rule in the Rules tab, with a host that searches when the test says so.

#include <string>
#include <vector>

#include "hunt/whatif/whatif.h"
#include "lab/scenario/changeable_rules.h"
#include "lab/scenario/settings.h"
#include "lab/telling/rulebook.h"
#include "manual_runner.h"
#include "screen.h"
#include "support/test.h"

namespace raftarium::viz {
namespace {

struct RuleChanger {
  explicit RuleChanger(const std::string& scenario = "first_election", Vec2 size = {1280, 800})
      : screen(size, host()) {
    REQUIRE(screen.app().open_link("?paused&nonstop&tab=rules&t=1s&scenario=" + scenario).ok());
    screen.app().ui().set_reads(true);
    screen.draw(3);
    press("rules.change");
  }
  Host host() {
    Host made;
    made.runner = std::make_shared<ManualRunner>();
    made.reduced_motion = true;
    made.search = [this](const std::string& request) { requests.push_back(request); };
    return made;
  }
  void press(const std::string& id) {
    REQUIRE_MESSAGE(screen.app().ui().listing().stop(id) != nullptr, id);
    screen.app().ui().press(id);
    screen.draw(4);
  }
  void type(const std::string& expression) {
    screen.app().ui().write("rules.editor.field", expression);
    screen.draw(2);
    screen.draw(6, 0.25);
  }
  void answer(const hunt::WhatIfLimits& limits = {}) {
    const auto asked = lab::parse_scenario("", requests.back().substr(lab::kVerdictRequest.size()));
    screen.app().searched(lab::to_json(hunt::what_if(asked.value().cluster, limits)), true);
    screen.draw(4);
  }
  std::string rule(const char* name) { return lab::setting_text(*screen.frame().cluster, name); }

  std::vector<std::string> requests;
  Screen screen;
};

TEST_SUITE("changed rules") {
  TEST_CASE("a tempting change gets a verdict, whose run can be replayed and compared") {
    for (const Vec2 size : {Vec2{1280, 800}, Vec2{1366, 650}, Vec2{390, 664}}) {
      RuleChanger user("first_election", size);
      Screen& screen = user.screen;
      EXPECT(user.requests.empty());
      user.press("rules.try.0");
      EXPECT(user.rule("up_to_date") == "lastLogIndex >= myLastIndex");
      EXPECT(screen.has("settings.rules"));
      REQUIRE(user.requests.size() == 1);
      user.answer();
      EXPECT(screen.has("rules.verdict.replay"));  // in sight
      user.press("rules.verdict.replay");
      EXPECT(screen.frame().scenario_title == "Unsafe: a committed entry is lost");
      EXPECT(user.requests.size() == 1);
      screen.app().set_playing(false);
      screen.app().seek(1'000'000);
      screen.draw(4);
      EXPECT_FALSE(screen.frame().broken.empty());
      EXPECT(screen.has("panel.rules"));
      user.press("rules.verdict.compare");
      EXPECT(screen.read(Area::Card).contains("B violates"));
      EXPECT(screen.frame().broken.empty());
    }
  }

  TEST_CASE("the cost is measured beside the paper's rule, and never with a counterexample's timers") {
    for (const std::string way : {"measure", "replay", "compare"}) {
      CAPTURE(way);
      RuleChanger user;
      Screen& screen = user.screen;
      user.press("rules.try.0");
      user.answer(way == "measure" ? hunt::WhatIfLimits{.harm_steps = 0, .progress_runs = 0, .states = 0}
                                   : hunt::WhatIfLimits{});
      user.press("rules.verdict." + way);
      if (way != "measure") screen.app().steer(cmd::ShowView{View::Measure});
      screen.draw(4);
      EXPECT(user.rule("up_to_date") == "lastLogIndex >= myLastIndex");
      EXPECT(lab::setting_differences(lab::with_paper_rules(*screen.frame().cluster), lab::paper_cluster())
                 .empty());
      EXPECT(screen.view("other_run").contains('A'));
      EXPECT(screen.view("view").contains("measure"));
      screen.app().steer(cmd::Undo{});
      screen.draw(4);
      EXPECT(screen.frame().scenario_title != "New cluster");
    }
  }

  TEST_CASE("a counterexample loses its verdict as a title when its rule is changed again") {
    RuleChanger user;
    user.press("rules.try.0");
    user.answer();
    user.press("rules.verdict.replay");
    user.type("lastLogTerm > myLastTerm");
    EXPECT(user.screen.frame().scenario_title == "Edited counterexample");
  }

  TEST_CASE("a comparison sees a difference in its last instant") {
    RuleChanger user;
    user.screen.app().steer(cmd::ChangeRule{raft::Condition::MatchIndex, "nextIndex - 1 + entries"});
    user.type("lastLogTerm > myLastTerm or lastLogTerm >= myLastTerm and lastLogIndex >= myLastIndex");
    user.answer();
    user.press("rules.verdict.compare");
    user.screen.key(ImGuiKey_End);
    user.screen.draw(8);
    EXPECT(user.screen.words_in("panel.timeline").contains(" in B, but "));
  }

  TEST_CASE("a long rule is shown in full, and its verdict leads to the guilty rule") {
    RuleChanger user;
    user.screen.app().steer(cmd::ChangeRule{raft::Condition::MayVote, "true"});
    const std::string typed =
        "lastLogTerm > myLastTerm or lastLogTerm >= myLastTerm and lastLogIndex >= myLastIndex";
    user.type(typed);
    EXPECT(user.screen.words_in("rules.editor.typed").contains(typed));
    user.answer();
    user.press("rules.verdict.edit.may_vote");
    user.press("rules.editor.restore");
    user.answer({.harm_steps = 1000, .progress_runs = 1, .states = 0});
    EXPECT(user.screen.words_in("rules.verdict.headline") == "Equivalent to the paper's rule.\n");
    EXPECT_FALSE(user.screen.has("rules.verdict.measure"));
  }

  TEST_CASE("on a phone, the card of a rule leads to the editor") {
    for (const Vec2 size : {Vec2{390, 664}, Vec2{360, 800}}) {
      Screen screen(size);
      REQUIRE(screen.app().open_link("?paused&nonstop&tab=rules&t=3.5s&scenario=split_brain").ok());
      screen.draw(4);
      screen.scroll_to("rules.card.change", "panel.dock");
      screen.click("rules.card.change");
      screen.draw(4);
      EXPECT(screen.has("rules.editor.field"));
    }
  }

  TEST_CASE("an opened editor takes the keyboard, except on a phone") {
    {
      const RuleChanger phone("first_election", {390, 664});
      EXPECT_FALSE(ImGui::GetIO().WantTextInput);
    }
    RuleChanger user;
    const auto enter = [&](const std::string& expression) {
      user.screen.type(expression);
      user.screen.key(ImGuiKey_Enter);
      user.screen.draw(4);
    };
    enter("lastLogTerm >= myLastTerm");
    user.press("rules.change.may_vote");
    enter("true");
    EXPECT(user.rule("up_to_date") == "lastLogTerm >= myLastTerm");
    EXPECT(user.rule("may_vote") == "true");
  }

  TEST_CASE("a suggestion replaces the text of a field that has the keyboard") {
    RuleChanger user;
    user.press("rules.try.0");
    user.screen.draw(8, 0.25);
    EXPECT(user.rule("up_to_date") == "lastLogIndex >= myLastIndex");
  }

  TEST_CASE("typing changes the rule after a pause, and a mistake changes nothing") {
    RuleChanger user;
    user.type("lastLogIndex >= myLastIndx");
    EXPECT(user.rule("up_to_date") == "paper");
    EXPECT(user.screen.has("rules.editor.marked"));
    EXPECT(user.screen.words_in("rules.editor.mistake").contains("lastLogTerm"));
    user.type("lastLogTerm >= myLastTerm");
    EXPECT(user.rule("up_to_date") == "lastLogTerm >= myLastTerm");
    EXPECT_FALSE(user.screen.has("rules.editor.mistake"));
    user.type("lastLogTerm >");
    EXPECT(user.screen.words_in("rules.editor.still").ends_with("use:\n"));
    EXPECT(user.screen.words_in("rules.editor.in_force") == "lastLogTerm >= myLastTerm\n");
    user.type("lastLogTerm >= myLastTerm");
    EXPECT_FALSE(user.screen.has("rules.editor.in_force"));
    user.screen.app().seek(300'000);
    user.screen.draw(3);
    EXPECT(user.screen.words_in("rules.editor.at").contains("0 >= 0"));
    user.press("rules.editor.restore");
    EXPECT(user.screen.frame().cluster->changed_rules == nullptr);
    EXPECT(user.requests.back().empty());  // ends the search
    EXPECT_FALSE(user.screen.has("rules.verdict"));
    user.screen.app().steer(cmd::Undo{});
    user.screen.draw(3);
    EXPECT(user.rule("up_to_date") == "lastLogTerm >= myLastTerm");
  }

  TEST_CASE("a change in etcd's dialect switches to the paper's, and says so") {
    RuleChanger user("leader_crash");
    user.press("rules.try.3");
    EXPECT(user.rule("dialect") == "paper");
    EXPECT(user.screen.app().notice().contains("now follows the paper"));
  }

  TEST_CASE("every rule has an editor, and finding nothing is never called safe") {
    RuleChanger user;
    for (const lab::ChangeableRule& rule : lab::changeable_rules()) {
      const std::string row = std::string("rules.change.") + rule.name;
      if (user.screen.app().ui().listing().stop(row) == nullptr &&
          rule.condition != raft::Condition::UpToDate)
        user.press(std::string("rules.section.") + lab::section_of(rule.rule).name);
      user.press(row);
      user.press("rules.try.0");
      EXPECT(user.rule(rule.name) == rule.tempting.front().expression);
      if (rule.condition == raft::Condition::ResetsTimer) {
        user.answer({.harm_steps = 1000, .progress_runs = 1, .states = 0});
        EXPECT(user.screen.words_in("rules.verdict.headline") == "No violation found.\n");
        EXPECT(!user.screen.words_in("panel.side").contains("safe"));
      }
      user.press("rules.editor.restore");
    }
  }
}

}  // namespace
}  // namespace raftarium::viz
