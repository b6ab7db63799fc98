// Invent Raft: the sheet is what the engine runs, the options give nothing away, and the player's rules hold.

#include <algorithm>
#include <map>
#include <set>

#include "base/text.h"
#include "classroom/answers/answer_check.h"
#include "classroom/answers/answer_moves.h"
#include "classroom/answers/answer_run.h"
#include "classroom/answers/answers.h"
#include "classroom/catalog/course.h"
#include "lab/scenario/changeable_rules.h"
#include "problems.h"
#include "support/test.h"

namespace raftarium::classroom {
namespace {

std::vector<const lab::Answer*> rounds_with_choice() {
  std::vector<const lab::Answer*> rounds;
  for (const lab::Answer& answer : invent_raft().answers) {
    if (answer.run && answer.run->has_choice) rounds.push_back(&answer);
  }
  return rounds;
}

// For each rule that the engine can lack: the round after which it is the paper's, and its line on the sheet.
struct InventedRule {
  std::string round;
  std::string line;
  std::string
      absent{};  // if it is on from the start: the rule without its substance, which must change no run
};
const std::map<std::string, InventedRule, std::less<>> kInventedRules{
    {"starts_election", {"invent-timeouts", "timeout"}},
    {"resets_timer", {"invent-timeouts", "timeout", "false"}},
    {"may_vote", {"invent-votes", "vote"}},
    {"wins_election", {"invent-votes", "win"}},
    {"clears_vote", {"invent-terms", "vote"}},
    {"steps_down", {"invent-terms", "higher-term"}},
    {"keeps_leading", {"invent-terms", "higher-term", "true"}},
    {"is_stale", {"invent-stale", "stale"}},
    {"stops_after_rejection", {"invent-stale", "stale", "false"}},
    {"log_matches", {"invent-matching", "accept"}},
    {"truncates", {"invent-matching", "conflict"}},
    {"follower_commit", {"invent-matching", "follower-commit"}},
    {"next_index", {"invent-matching", "back-up", "nextIndex"}},
    {"up_to_date", {"invent-better-log", "up-to-date"}},
    {"may_commit", {"invent-own-term", "commit"}},
    {"term_after_restart", {"invent-disk", "persist"}},
    {"keeps_vote", {"invent-disk", "persist"}},
    {"log_after_restart", {"invent-disk", "persist"}},
    {"match_index", {"invent-commit", "commit", "prevLogIndex"}},
    {"continues_search", {"invent-copies", "commit", "true"}},
    {"installs_snapshot", {"invent-snapshots", "send-snapshot", "false"}}};

// When the steps end, as a run plays with one more setting.
std::vector<sim::TimeUs> step_times(lab::Answer answer, std::size_t variant, const std::string& setting) {
  answer.run->variants[variant].changes += '\n' + setting;
  std::vector<sim::TimeUs> times;
  if (const auto run = run_of(answer, variant)) {
    for (const StepEnd& end : run->ends) times.push_back(end.time_us);
  }
  return times;
}

const lab::AnswerRunSpec& run_named(const char* id) { return *find_answer(id).answer->run; }

std::string mistakes_of_choice(const std::string& options) {
  const auto chapter = lab::parse_chapter("mine.md", R"(# Mine

## Who may vote?

**Anybody.**

```raftarium
{ "id": "so", "source": "paper", "open": "first_steps", "set": "wins_election=false", "harm": true,
  "steps": [{ "until": "max_term == 2", "say": "Nobody wins.", "check": "leaders == 0" }],
  "choice": { "label": "What now?", "options": [)" + options +
                                                         "] } }\n```\n");
  return problems_of_first_answer(chapter);
}

}  // namespace

TEST_SUITE("Invent Raft") {
  TEST_CASE("a rule that is not on the sheet is off, or plays no part in the run") {
    EXPECT(kInventedRules.size() == lab::changeable_rules().size());
    std::set<std::string> solved;
    for (const lab::Answer* round : rounds_with_choice()) {
      const lab::AnswerRunSpec& spec = *round->run;
      const sim::WorldConfig cluster = scenario_of_answer(*round, spec.variants.front())->cluster;
      for (const lab::ChangeableRule& rule : lab::changeable_rules()) {
        const std::string place = base::text(round->id, ": ", rule.name);
        INFO(place);
        const InventedRule& invented = kInventedRules.find(rule.name)->second;
        const bool is_papers = lab::expression_in_force(rule, cluster) == rule.standard;
        if (solved.contains(invented.round)) {
          EXPECT(is_papers);
          EXPECT(std::ranges::contains(spec.protocol, invented.line, &lab::ProtocolLine::id));
        } else if (invented.absent.empty()) {
          EXPECT_FALSE(is_papers);
        } else if (cluster.changed_rules !=
                   nullptr) {  // the later rounds have options that exclude changed rules
          // In its own round, the options may need it.
          for (std::size_t i = 0; i < (round->id == invented.round ? 1 : spec.variants.size()); ++i) {
            if (spec.variants[i].changes.contains("bugs=")) continue;
            EXPECT(step_times(*round, i, base::text(rule.name, '=', invented.absent)) ==
                   step_times(*round, i, ""));
          }
        }
      }
      solved.insert(round->id);
    }
    EXPECT(solved.size() == 14);
  }

  TEST_CASE("the protocol that is attacked is the paper's") {
    const lab::Answer& attack = *find_answer("invent-attack").answer;
    const sim::WorldConfig cluster = scenario_of_answer(attack, attack.run->variants.front())->cluster;
    EXPECT(cluster.changed_rules == nullptr);
    EXPECT(cluster.dialect == raft::Dialect::paper());
    EXPECT_FALSE(cluster.bugs.any());
  }

  TEST_CASE("the stage hides what the sheet lacks") {
    for (const lab::Answer* round : rounds_with_choice()) {
      INFO(round->id);
      const auto lacks = [&](const char* id) {
        return !std::ranges::contains(round->run->protocol, id, &lab::ProtocolLine::id);
      };
      const lab::HiddenParts& hidden = round->run->variants.front().hidden;
      EXPECT(hidden.terms == lacks("term"));
      EXPECT(hidden.timers == lacks("timeout"));
      EXPECT(hidden.votes == lacks("vote"));
    }
  }

  TEST_CASE("neither its position nor its length gives the right option away") {
    std::map<std::size_t, std::size_t> at_position;
    std::size_t longest = 0;
    std::size_t shortest = 0;
    for (const lab::Answer* round : rounds_with_choice()) {
      const lab::AnswerVariant* right = round->run->right_option();
      std::size_t before = 0;
      std::set<std::size_t> lengths;
      for (const lab::AnswerVariant& option : round->run->variants) {
        if (option.verdict.empty() || option.is_sequel) continue;
        before += &option < right ? 1U : 0U;
        lengths.insert(option.name.size());
      }
      ++at_position[before];
      longest += right->name.size() == *lengths.rbegin() ? 1U : 0U;
      shortest += right->name.size() == *lengths.begin() ? 1U : 0U;
    }
    const std::size_t half = rounds_with_choice().size() / 2;
    for (const auto& position : at_position) EXPECT(position.second < half);
    EXPECT(longest <= half);
    EXPECT(shortest <= half);
  }

  TEST_CASE("each line of Figure 2 leads to a round and to its code") {
    std::size_t lines = 0;
    for (const lab::Paragraph& paragraph : find_answer("figure-2").answer->text) {
      const auto links_to = [&](const char* start) {
        return std::ranges::any_of(
            paragraph.phrases, [&](const lab::Phrase& phrase) { return phrase.url.starts_with(start); });
      };
      if (!paragraph.item) continue;
      ++lines;
      EXPECT_MESSAGE((links_to("?answer=invent-") && links_to("?answer=figure-2&code=")),
                     lab::plain_text({paragraph}));
    }
    EXPECT(lines >= 35);
  }

  TEST_CASE("a choice that does not end as it says is reported") {
    const std::string wins =
        R"("steps": [{"until": "leaders == 1", "say": "Won.", "check": "leaders == 1"}])";
    const std::string stalls =
        R"("steps": [{"until": "max_term == 2", "say": "No.", "check": "leaders == 0"}])";
    const std::string adds = R"("adds": [{"id": "win", "for": "Candidate", "say": "Win."}])";
    const auto option = [](const std::string& set, const std::string& fields) {
      return R"({"value": "This", "verdict": "So.", "set": ")" + set + "\", " + fields + "}";
    };
    const std::string right = option("wins_election=paper", wins + ", " + adds);
    const std::string wrong = option("wins_election=votes > 3", stalls + R"(, "harm": true)");
    EXPECT(mistakes_of_choice(right + ", " + wrong) == "");
    const std::vector<std::pair<std::string, std::string>> cases{
        {right, "expected several"},
        {right + ", " + right, R"(one has "adds")"},
        {right + ", " + option("wins_election=votes > 3", stalls), R"(it must end with "harm")"},
        {right + ", " + option("wins_election=votes >= 2", wins + R"(, "harm": true)"),
         "this also holds with the rule"},
        {right + ", " + option("", stalls + R"(, "scenario": 2)"), "scenario"},
        {right + ", " + option("", stalls + R"(, "hide": ["logs"])"), "hide[0]"}};
    for (const auto& [options, expected] : cases) {
      const std::string mistakes = mistakes_of_choice(options);
      const std::string told = base::text(options, " gives: ", mistakes);
      EXPECT_MESSAGE(mistakes.contains(expected), told);
    }
  }

  TEST_CASE("the main button breaks the rule before it leaves an answer") {
    using Kind = NextMove::Kind;
    const lab::AnswerRunSpec& run = run_named("longest-log");
    EXPECT(move_after(run, {0, 0}).to == AnswerStop{0, 1});
    const NextMove at_end = move_after(run, {0, 4});
    EXPECT((at_end.kind == Kind::Play && at_end.to == AnswerStop{1, 3} &&
            at_end.label == "Now break the rule"));
    EXPECT(move_after(run, {1, 4}).kind == Kind::Finish);
    EXPECT(stop_after_choosing(run, {0, 1}, 1) == AnswerStop{1, 1});  // no step is skipped unseen
    EXPECT(stop_before(run, {1, 3}) == AnswerStop{1, 2});
    EXPECT_FALSE(stop_before(run, {0, 0}).has_value());
  }

  TEST_CASE(
      "every option leads to the choice again, or else to the next round, and Back retraces the way") {
    for (const lab::Answer* round : rounds_with_choice()) {
      INFO(round->id);
      const lab::AnswerRunSpec& run = *round->run;
      const AnswerStop question{0, run.variants.front().steps.size() - 1};
      EXPECT(move_after(run, question).kind == NextMove::Kind::Choose);
      for (std::size_t i = 1; i < run.variants.size(); ++i) {
        if (run.variants[i].is_sequel) continue;
        AnswerStop at = stop_after_choosing(run, question, i);
        EXPECT(stop_before(run, at) == question);
        for (; move_after(run, at).kind == NextMove::Kind::Play; at = move_after(run, at).to)
          EXPECT(stop_before(run, move_after(run, at).to) == at);
        EXPECT((move_after(run, at).kind == NextMove::Kind::Finish) ==
               (&run.variants[i] == run.right_option()));
      }
    }
  }

  TEST_CASE("a reader who returns goes on after the last thing that they finished") {
    const auto next_after = [](const std::vector<std::string>& finished) {
      return item_to_continue(finished)->name;
    };
    EXPECT(next_after({}) == "invent-copies");
    EXPECT(next_after({"first_steps"}) == "invent-copies");
    EXPECT(next_after({"answer:invent-commit", "answer:invent-copies"}) == "invent-timeouts");
    EXPECT(next_after({"answer:invent-attack", "answer:figure-2"}) == "invent-done");
    EXPECT(next_after({"answer:figure-2"}) == "voted-for-cleared");
    EXPECT(next_after({"answer:invent-copies", "answer:duplicates"}) == "invent-commit");
    EXPECT(next_after({"answer:invent-copies", "answer:figure-2", "answer:voted-for-cleared"}) !=
           "invent-commit");
    // As earlier releases stored it, with a lesson that has left the contents.
    EXPECT(next_after({"first_steps", "answer:what-raft-solves", "agreement"}) == "roles");
    EXPECT(place_of_round(invent_raft(), *find_answer("invent-better-log").answer) == "Round 8 of 10");
    EXPECT(place_of_round(invent_raft(), *find_answer("invent-pre-vote").answer) == "Extra round 1 of 4");
    EXPECT(place_of_round(invent_raft(), *find_answer("invent-attack").answer) == "");
  }
}

}  // namespace raftarium::classroom
