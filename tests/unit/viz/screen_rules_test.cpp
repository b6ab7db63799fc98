// The Rules tab, as a user meets it.

#include <nlohmann/json.hpp>

#include "classroom/catalog/library.h"
#include "course.h"
#include "lab/telling/counterexamples.h"
#include "screen.h"
#include "support/test.h"
#include "text_faults.h"
#include "viz/actions/library.h"
#include "viz/frame/lit_rules.h"

namespace raftarium::viz {
namespace {

class RuleReader : public Screen {
 public:
  explicit RuleReader(const std::string& query, Vec2 size = {1280, 800}, Host host = {})
      : Screen(size, std::move(host)) {
    app().ui().set_reads(true);
    app().set_reduced_motion(true);
    app().set_nonstop();
    REQUIRE(app().open_link("?paused&nonstop&tab=rules&" + query).ok());
    draw(3);
  }

  // As a screen reader does, so that it need not be in sight.
  bool offers(const std::string& id) { return app().ui().listing().stop(id) != nullptr; }
  void push(const std::string& id) {
    REQUIRE_MESSAGE(offers(id), id);
    app().ui().press(id);
    draw(3);
  }
  void push(raft::Rule rule) {
    const std::string id = std::string("rule.") + lab::rule_text(rule).name;
    if (!offers(id)) push(std::string("rules.section.") + lab::section_of(rule).name);
    push(id);
  }
  bool reads(const std::string& words, Area area = Area::Rules) { return read(area).contains(words); }
  const LitRule* lit(raft::Rule rule) const { return frame().rules->find(rule); }
  void proofread() {
    for (const std::string& fault : text_faults(written())) EXPECT_MESSAGE(fault.empty(), fault);
  }
};

}  // namespace

TEST_SUITE("rules tab") {
  TEST_CASE("a click runs to the rule, which shows the core's values") {
    RuleReader reader("scenario=first_election");
    reader.push(raft::Rule::Vote);
    const LitRule* vote = reader.lit(raft::Rule::Vote);
    REQUIRE(vote != nullptr);
    EXPECT(reader.frame().time_us > 0);
    EXPECT(reader.frame().rules->time_us == reader.frame().time_us);
    EXPECT(reader.words_in("rules.who").starts_with(sim::name(vote->node) + " at "));
    EXPECT(reader.words_in("rules.outcome") == vote->words.outcome + "\n");
    EXPECT(reader.reads("True: "));
    EXPECT(nlohmann::json::parse(reader.app().frame_json())["frame"]["rules"]["fired"].size() ==
           reader.frame().rules->rules.size());

    // The same step has raised the voter's term.
    const std::uint64_t event = reader.frame().event;
    REQUIRE(reader.lit(raft::Rule::HigherTerm) != nullptr);
    reader.push(raft::Rule::HigherTerm);
    EXPECT(reader.frame().event == event);
    EXPECT(reader.words_in("rules.outcome") == reader.lit(raft::Rule::HigherTerm)->words.outcome + "\n");
    reader.click("rules.next");
    EXPECT(reader.words_in("rules.outcome") != reader.lit(raft::Rule::HigherTerm)->words.outcome + "\n");

    reader.click("tab.story");
    EXPECT(reader.frame().rules == nullptr);
  }

  TEST_CASE("a rule that does not fire says what would make it, and leaves the branch as it is") {
    RuleReader reader("scenario=first_election&t=1s");
    const std::int64_t end_us = reader.frame().branches.front().end_us;
    reader.push(raft::Rule::TimeoutNow);
    EXPECT(reader.reads(lab::rule_text(raft::Rule::TimeoutNow).provoke));
    EXPECT(reader.frame().time_us == 1'000'000);
    EXPECT(reader.frame().branches.front().end_us == end_us);
    EXPECT_FALSE(reader.offers("rules.switch"));
  }

  TEST_CASE("a selected message or server keeps the tab, in a window and on a phone") {
    for (const Vec2 size : {Vec2{1280, 800}, Vec2{390, 664}}) {
      RuleReader reader("scenario=first_election", size);
      reader.push(raft::Rule::StartElection);
      for (int i = 0; i < 50 && reader.frame().messages.empty(); ++i) reader.key(ImGuiKey_RightArrow);
      reader.key(ImGuiKey_N);
      REQUIRE(reader.has("panel.rules"));
      EXPECT(reader.words_in("rules.who").contains("if it arrived now"));
      EXPECT(reader.lit(raft::Rule::Vote) != nullptr);
      reader.app().seek(1'000'000);
      reader.draw(3);
      for (const char* server : {"2", "3"}) {
        reader.click(std::string("member.") + server);
        EXPECT(reader.words_in("rules.who").starts_with(std::string("S") + server + " at "));
      }
    }
  }

  TEST_CASE("while the cluster plays, a rule stays long enough to be read, and pausing keeps it") {
    RuleReader reader("scenario=split_brain");
    reader.app().set_playing(true);
    constexpr double kFrameS = 0.1;
    std::shared_ptr<const LitRules> shown;
    int pictures = 100;
    int changes = 0;
    bool has_commit = false;
    for (; reader.frame().time_us < 2'000'000; ++pictures) {
      reader.draw(1, kFrameS);
      if (reader.frame().rules == shown || reader.frame().rules->rules.empty()) continue;
      EXPECT(pictures >= 5);
      pictures = 0;
      ++changes;
      shown = reader.frame().rules;
      has_commit = has_commit || shown->find(raft::Rule::Commit) != nullptr;
    }
    EXPECT(changes >= 3);
    EXPECT(has_commit);

    reader.move(reader.region("panel.rules").center());
    const Rect card = reader.region("rules.card");
    shown = reader.frame().rules;
    reader.draw(60, kFrameS);
    EXPECT(reader.frame().rules == shown);
    EXPECT(reader.region("rules.card") == card);
    reader.key(ImGuiKey_Space);
    REQUIRE(reader.view("playing") == "false");
    EXPECT(reader.frame().rules == shown);
  }

  TEST_CASE("a rule is switched off, and on again") {
    RuleReader reader("scenario=first_election&t=1s");
    reader.push(raft::Rule::NoOp);
    reader.click("rules.switch");
    EXPECT(reader.frame().cluster->bugs.contains(raft::Bug::NoOwnEntry));
    EXPECT(reader.frame().branches.size() == 1);
    reader.click("rules.on.no_own_entry");
    EXPECT_FALSE(reader.frame().cluster->bugs.any());
    reader.use("Undo");
    EXPECT(reader.frame().cluster->bugs.any());
  }

  TEST_CASE("every switch shows what breaks, beside a healthy run") {
    RuleReader reader("scenario=first_election");
    std::size_t count = 0;
    for (std::size_t i = 0; i < raft::kRuleCount; ++i) {
      const auto rule = static_cast<raft::Rule>(i);
      for (const lab::RuleSwitch& one : lab::switches_of(rule)) {
        const std::string bug = raft::describe(one.bug);
        CAPTURE(bug);
        ++count;
        REQUIRE(reader.app().open_link("?scenario=leader_crash&paused&tab=rules").ok());
        reader.draw(2);
        reader.push(rule);
        if (!reader.offers("rules.switch")) reader.push(rule);
        reader.push("rules.switch");
        if (lab::switches_of(rule).size() > 1) reader.push("rules.off." + bug);
        reader.proofread();
        EXPECT(reader.words_in("settings.bugs").ends_with("1 on\n"));
        reader.push("rules.breaks." + bug);
        REQUIRE(reader.view("compares") == "true");
        EXPECT(reader.words_in("side.heading").contains("no bugs"));
        EXPECT(reader.frame().broken.empty());
        EXPECT_FALSE(reader.frame().cluster->bugs.any());
        const auto texts = reader.written();
        EXPECT(reader.words_in("b.side.heading", texts).contains(one.label));
        // A bug that breaks only progress has an expectation instead of a violation.
        const auto json = nlohmann::json::parse(lab::counterexample_of(one.bug));
        const bool is_unsafe = !json.contains("expect");
        EXPECT(reader.reads(is_unsafe ? "B violates" : "The cluster stalls", Area::Card));
        EXPECT((!reader.words_in("b.side.outcomes", texts).contains("Violations\n0\n")) == is_unsafe);
        EXPECT(reader.words_in("b.stage", texts) + reader.words_in("b.side.outcomes", texts) !=
               reader.words_in("stage", texts) + reader.words_in("side.outcomes", texts));
        if (one.bug == raft::Bug::SecondVote) {
          const std::int64_t damage_us = reader.frame().time_us;
          reader.push("card.next");
          EXPECT(reader.frame().time_us < damage_us);
          reader.play_on();
          EXPECT(reader.frame().time_us == damage_us);
        }
        reader.push("card.back");
        EXPECT(reader.view("scenario") == "leader_crash");
        EXPECT(reader.frame().cluster->bugs.contains(one.bug));
        EXPECT(reader.has("panel.rules"));
      }
    }
    EXPECT(count == raft::kBugCount);
  }

  TEST_CASE("exercises and questions light no rule and offer no switch") {
    RuleReader reader("scenario=first_election&t=1s");
    reader.key(ImGuiKey_Y);
    REQUIRE(reader.has("card.choice.0"));
    EXPECT(reader.frame().rules == nullptr);
    reader.push("card.choice.0");
    EXPECT(reader.frame().rules != nullptr);
    for (const classroom::Exercise& exercise : classroom::exercises()) {
      CAPTURE(exercise.name);
      if (!exercise.repair.empty()) continue;  // the tab would be the answer, see repair_exercise_test.cpp
      if (!exercise.level.empty()) continue;   // it has no side panel
      REQUIRE(reader.app().open_exercise(exercise.name).ok());
      reader.app().look_as("tab=rules");
      reader.draw(2);
      const std::uint64_t event = reader.frame().event;
      reader.push(raft::Rule::Vote);
      EXPECT(reader.frame().rules == nullptr);
      EXPECT(reader.frame().event == event);
      EXPECT(reader.offers("rules.source"));
      EXPECT_FALSE(reader.offers("rules.switch"));
      EXPECT_FALSE(reader.reads("witched off"));
      EXPECT_FALSE(reader.reads("a rule is off"));
    }
  }

  TEST_CASE("a shared link opens the tab on a phone") {
    std::string link;
    Host host;
    host.share = [&link](const std::string& query) { link = query; };
    {
      RuleReader reader("scenario=first_election&t=1s&server=S2", {1280, 800}, std::move(host));
      reader.click("share");
      reader.click("share.share");
    }
    Screen phone({390, 664});
    REQUIRE(phone.app().open_link(link + "&nonstop").ok());
    phone.draw(3);
    EXPECT(phone.words_in("rules.who").starts_with("S2 at "));
  }
}

}  // namespace raftarium::viz
