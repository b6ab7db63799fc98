// Be the server: decisions, levels, what a wrong answer breaks, and how a game is judged.

#include "classroom/game/game.h"

#include <algorithm>
#include <map>
#include <ranges>
#include <set>

#include "base/hash.h"
#include "classroom/exercises/fairness.h"
#include "classroom/game/level.h"
#include "classroom/game/mistakes.h"
#include "classroom/submissions/submission.h"
#include "hunt/whatif/whatif.h"
#include "lab/scenario/changeable_rules.h"
#include "lab/scenario/settings.h"
#include "support/seeds.h"
#include "support/test.h"

namespace raftarium::classroom {
namespace {

using sim::Choice;

constexpr std::array kLevelExercises{"play_elections", "play_replication", "play_leader",
                                     "play_everything"};

// Figure 2, from nothing but what the card shows.
Choice by_figure_2(const DecisionPoint& point) {
  const auto number = [](auto value) { return static_cast<std::int64_t>(value.value()); };
  const auto term_at = [&](raft::Index index) {
    return index.is_zero() ? raft::Term()
                           : point.log.at(static_cast<std::size_t>(index - point.first_shown));
  };
  const raft::Message& m = point.message;
  const raft::Status& me = point.before;
  const bool is_newer = m.term > me.hard_state.term;
  const bool is_stale = m.term < me.hard_state.term;
  raft::Role role = is_newer ? raft::Role::Follower : me.soft_state.role;
  Choice choice{.term = number(std::max(m.term, me.hard_state.term)), .accepts = 0, .deletes = 0};
  choice.commit = number(me.hard_state.commit);
  const std::size_t majority = me.conf_state.voters.size() / 2 + 1;
  if (!is_stale && point.kind == DecisionPoint::Kind::VoteRequest) {
    const bool is_free = is_newer || me.hard_state.vote == raft::kNone || me.hard_state.vote == m.from;
    choice.accepts =
        is_free && std::pair(m.log_term, m.index) >= std::pair(me.last_term, me.last_index) ? 1 : 0;
  } else if (!is_stale && point.kind == DecisionPoint::Kind::VoteReply && role == raft::Role::Candidate) {
    std::set<raft::NodeId> votes(me.votes_granted.begin(), me.votes_granted.end());
    if (!m.reject) votes.insert(m.from);
    if (votes.size() >= majority) role = raft::Role::Leader;
  } else if (!is_stale && point.kind == DecisionPoint::Kind::Append) {
    role = raft::Role::Follower;
    choice.accepts = m.index <= me.last_index && term_at(m.index) == m.log_term ? 1 : 0;
    for (const raft::Entry& entry : m.entries) {
      if (choice.accepts == 1 && choice.deletes == 0 && entry.index <= me.last_index &&
          term_at(entry.index) != entry.term)
        choice.deletes = number(me.last_index) - number(entry.index) + 1;
    }
    choice.commit = std::max(choice.commit, number(std::min(m.commit, m.index + m.entries.size())));
  } else if (!is_stale && point.kind == DecisionPoint::Kind::AppendReply && role == raft::Role::Leader) {
    choice.next = number(m.index);
    for (raft::Index n = me.last_index; !m.reject && n > me.hard_state.commit; n = n - 1) {
      const auto has_it = [&](const raft::ProgressView& peer) {
        return peer.id == me.id || peer.match >= n || (peer.id == m.from && m.index >= n);
      };
      if (std::cmp_less(std::ranges::count_if(me.progress, has_it), majority)) continue;
      if (term_at(n) == me.hard_state.term) choice.commit = number(n);
      break;
    }
  }
  choice.role = static_cast<std::int64_t>(role);
  return choice;
}

void expect_sound(const DecisionPoint& point) {
  REQUIRE_FALSE(point.prompts.empty());
  EXPECT(first_mistake(point, by_figure_2(point)) == nullptr);
  for (const Prompt& prompt : point.prompts) {
    CAPTURE(prompt.label);
    EXPECT(prompt.options.size() >= 2);
    EXPECT(prompt.options.size() <= 4);
    if (!applies(point, prompt, point.right)) continue;
    EXPECT(std::ranges::any_of(
        prompt.options, [&](const Prompt::Option& one) { return one.value == point.right.*prompt.field; }));
    EXPECT_FALSE(prompt.because.empty());
  }
}

// Every complete answer.
std::vector<Choice> choices_of(const DecisionPoint& point) {
  std::vector<Choice> all{{}};
  for (const Prompt& prompt : point.prompts) {
    std::vector<Choice> longer;
    for (const Choice& before : all) {
      if (!applies(point, prompt, before)) longer.push_back(before);
      for (std::size_t i = 0; applies(point, prompt, before) && i < prompt.options.size(); ++i)
        longer.emplace_back(before).*prompt.field = prompt.options[i].value;
    }
    all = std::move(longer);
  }
  return all;
}

template <class Visit>
void for_each_decision(const Exercise& own, const Visit& visit) {
  lab::Timeline timeline(own.scenario);
  for (const DecisionPoint& wanted : own.decisions) {
    const auto point = run_to_decision(timeline, own.player, own.scenario.duration_us, raft::kNoLimit,
                                       [&](const DecisionPoint& one) { return one.id == wanted.id; });
    REQUIRE(point.has_value());
    visit(timeline, *point);
    REQUIRE(timeline.act(recorded(*point, point->right)).ok());
  }
}

std::vector<Choice> right_choices(const Exercise& own) {
  return own.decisions | std::views::transform(&DecisionPoint::right) |
         std::ranges::to<std::vector<Choice>>();
}

sim::World end_of_run(const lab::Scenario& run) {
  lab::Timeline timeline(run);
  timeline.run_until(run.end_us());
  return timeline.world();
}

}  // namespace

TEST_SUITE("be the server") {
  TEST_CASE("every game has ten turns that Figure 2 answers, and each shortcut fails in one") {
    std::set<Situation> seen;
    const std::uint64_t seeds = test::is_brief() ? 3 : 40;
    for (const Level& level : levels()) {
      for (std::uint64_t seed = 0; seed < seeds; ++seed) {
        CAPTURE(level.name);
        CAPTURE(seed);
        const Game game = game_of(level, seed);
        EXPECT(game.decisions.size() == kDecisionsOfALevel);
        for (const DecisionPoint& point : game.decisions) {
          expect_sound(point);
          for (const Prompt& prompt : point.prompts) seen.insert(prompt.situation);
        }
        for (const Shortcut& shortcut : shortcuts()) {
          const auto errs = [&](const DecisionPoint& point) { return shortcut.errs_in(point); };
          EXPECT(((shortcut.about & level.asks) == 0 || std::ranges::any_of(game.decisions, errs)));
        }
      }
    }
    if (!test::is_brief()) EXPECT(seen.size() == kSituationCount);
  }

  TEST_CASE("in random runs, each turn is answered by Figure 2, and its right answer changes nothing") {
    std::size_t decisions = 0;
    for (std::uint64_t seed = 1; seed <= (test::is_brief() ? 4U : 60U); ++seed) {
      CAPTURE(seed);
      lab::Scenario scenario{.cluster = lab::paper_cluster(), .duration_us = 4'000'000};
      sim::WorldConfig& cluster = scenario.cluster;
      cluster.seed = seed;
      cluster.members = 2 + seed % 4;
      cluster.loss_per_million = 50'000;
      cluster.ordered_links = seed % 2 == 0;
      cluster.no_op_entry = seed % 5 == 0;
      cluster.pre_vote = cluster.check_quorum = seed % 7 == 0;
      cluster.sync_min_us = seed % 3 == 0 ? 4000 : 0;
      cluster.snapshot_entries = seed % 4 == 0 ? 12 : cluster.snapshot_entries;
      using Fault = sim::NemesisFault;
      scenario.actions.push_back(
          {{.kind = sim::Command::Kind::Nemesis,
            .nemesis = {{Fault::Crash, Fault::Partition, Fault::Cut, Fault::Delay, Fault::Pause},
                        30,
                        130'000,
                        400'000}}});
      scenario.actions.push_back({{.kind = sim::Command::Kind::Load,
                                   .key = "k",
                                   .load = {.open = true, .count = 40, .every_us = 90'000}}});
      lab::Timeline timeline(scenario);
      const raft::NodeId player(1 + seed % cluster.members);
      std::uint64_t last = 0;
      while (const auto point = run_to_decision(timeline, player, scenario.duration_us, raft::kNoLimit,
                                                [&](const DecisionPoint& one) { return one.id != last; })) {
        CAPTURE(timeline.now_us());
        expect_sound(*point);
        EXPECT(outcome_of(timeline.world(), *point, point->right) == point->right);
        last = point->id;
        ++decisions;
      }
    }
    EXPECT(decisions > 50);
  }

  TEST_CASE("the games of a released level never change") {
    std::map<std::string, std::uint64_t> digests;
    for (const Level& level : levels()) {
      base::Hasher hasher;
      for (std::uint64_t seed = 0; seed < 3; ++seed) {
        const Game game = game_of(level, seed);
        hasher.add(lab::to_json(game.scenario, false));
        for (const DecisionPoint& point : game.decisions)
          hasher.add(sim::describe(recorded(point, point.right)));
      }
      digests[level.name] = hasher.digest();
    }
    EXPECT(digests["elections"] == 10266465738912487894U);
    EXPECT(digests["replication"] == 10889587166574329043U);
    EXPECT(digests["leader"] == 15742887457970453337U);
    EXPECT(digests["everything"] == 7548467257724923213U);
  }

  TEST_CASE("no answer crashes a cluster, and a server does as chosen unless it would go back") {
    for (const char* name : kLevelExercises) {
      for_each_decision(exercise_for(*find_exercise(name), "ada"),
                        [&](lab::Timeline& timeline, const DecisionPoint& point) {
                          for (const Choice& choice : choices_of(point)) {
                            CAPTURE(sim::describe(enforced(point, choice)));
                            sim::World world = timeline.world();
                            REQUIRE(world.apply(enforced(point, choice)).ok());
                            world.run_until(world.now_us() + 400'000);
                            EXPECT(world.bends_rules());
                            // A single mistake in a vote or in the leader's commitIndex can always be made.
                            const Prompt* mistake = first_mistake(point, choice);
                            Choice corrected = choice;
                            if (mistake != nullptr) corrected.*mistake->field = point.right.*mistake->field;
                            const bool is_plain = mistake != nullptr && corrected == point.right &&
                                                  (point.kind == DecisionPoint::Kind::VoteRequest
                                                       ? mistake->field == &Choice::accepts
                                                       : mistake->field == &Choice::next);
                            if (is_plain) EXPECT(outcome_of(timeline.world(), point, choice) == choice);
                          }
                        });
    }
  }

  TEST_CASE("each shortcut about safety breaks something, and a needless rejection does not") {
    std::map<std::string, std::pair<int, int>> harm;  // found and tried
    for (const char* name : kLevelExercises) {
      for (std::uint32_t round = 0; round < (test::is_brief() ? 1U : 3U); ++round) {
        const Exercise own = exercise_for(*find_exercise(name), "ada", round);
        std::set<std::string> tried;
        for_each_decision(own, [&](lab::Timeline& timeline, const DecisionPoint& point) {
          for (const Shortcut& shortcut : shortcuts()) {
            const std::string key = shortcut.name;
            const bool is_wanted =
                key == "always no" ? round == 0 && !test::is_brief() : key != "always yes";
            if (!is_wanted || !shortcut.errs_in(point) || !tried.insert(key).second) continue;
            Choice choice = point.right;
            shortcut.apply(point, choice);
            const lab::RuleVerdict verdict =
                hunt::consequence_of(with_choice_enforced(timeline, point, choice).value());
            ++harm[key].second;
            if (!verdict.run) {
              EXPECT(verdict.headline == "This mistake did no harm this time.");
              continue;
            }
            ++harm[key].first;
            lab::Timeline shown(lab::parse_verdict(lab::to_json(verdict)).value().run.value());
            shown.run_until(shown.scenario().end_us());
            REQUIRE_FALSE(shown.world().violations().empty());
            EXPECT(sim::describe(shown.world().violations().front().property) == verdict.property);
          }
        });
      }
    }
    for (const auto& one : harm) {
      const auto [found, tried] = one.second;
      const bool is_as_expected = one.first == "always no" ? found == 0 : 2 * found >= tried;
      EXPECT_MESSAGE(is_as_expected, one.first);
    }
  }

  TEST_CASE("every wrong answer only costs time, or does harm, or has a fact that saved the cluster") {
    std::map<MistakeKind, std::size_t> searches;
    const auto check = [&](lab::Timeline& timeline, const DecisionPoint& point) {
      for (const Choice& choice : choices_of(point)) {
        CAPTURE(sim::describe(enforced(point, choice)));
        const std::vector<MistakeKind> mistakes = mistakes_in(point, choice);
        REQUIRE(mistakes.empty() == (choice == point.right));
        if (mistakes.empty()) continue;
        const auto does_harm = [&] {
          return hunt::consequence_of(with_choice_enforced(timeline, point, choice).value())
              .run.has_value();
        };
        if (is_dangerous(mistakes.front())) {
          EXPECT((!what_saved(timeline.world(), point, choice).empty() || does_harm()));
          continue;
        }
        EXPECT(std::ranges::none_of(mistakes, is_dangerous));
        sim::World world = timeline.world();
        REQUIRE(world.apply(enforced(point, choice)).ok());
        world.run_until(timeline.scenario().duration_us);
        EXPECT(world.violations().empty());
        // A search that finds nothing takes longest.
        if (searches[mistakes.front()]++ < test::sized(0, 1, 6)) EXPECT_FALSE(does_harm());
      }
    };
    for (const char* name : kLevelExercises) {
      for (std::uint32_t round = 0; round < test::sized(1, 1, 4); ++round) {
        CAPTURE(name);
        CAPTURE(round);
        for_each_decision(exercise_for(*find_exercise(name), "ada", round), check);
      }
    }
  }

  TEST_CASE("each dangerous mistake has a run with harm, which the paper's rules prevent") {
    for (std::size_t i = 0; i < kMistakeKinds; i += test::kOneIn) {
      const auto kind = static_cast<MistakeKind>(i);
      EXPECT(is_dangerous(kind) == (kind >= MistakeKind::AgreesInOldTerm));
      if (!is_dangerous(kind)) continue;
      CAPTURE(text_of(kind).says);
      const lab::RuleVerdict verdict = hunt::what_if(cluster_that_makes(kind));
      REQUIRE(verdict.run.has_value());
      lab::Scenario run = lab::parse_verdict(lab::to_json(verdict)).value().run.value();
      EXPECT(run.moments.size() == 2);  // the card tells the mistake and the harm
      const sim::World harmed = end_of_run(run);
      run.cluster = lab::with_paper_rules(run.cluster);
      const sim::World by_paper = end_of_run(run);
      EXPECT(by_paper.violations().empty());
      if (verdict.kind == lab::RuleVerdict::Kind::Stuck) {
        EXPECT(kind == MistakeKind::AgreesInOldTerm);
        EXPECT(harmed.requests_in(sim::RequestState::Committed) <
               by_paper.requests_in(sim::RequestState::Committed));
      } else {
        EXPECT_FALSE(harmed.violations().empty());
      }
    }
  }

  TEST_CASE("a game is judged by its replay, in its own round and for its own student") {
    const Exercise& level = *find_exercise("play_elections");
    const Exercise own = exercise_for(level, "ada", 2);
    const auto judged = [&](const lab::Scenario& recording, const char* student = "ada",
                            std::uint32_t round = 2) {
      const Submission sent{student, {{level.name, level.revision, {"", recording, "", round}}}};
      return judge(exercise_for(level, student),
                   read_submission("", to_json(sent)).value().exercises[0].work);
    };
    std::vector<Choice> choices = right_choices(own);
    const lab::Scenario perfect = play_game(own, choices);
    EXPECT(judged(perfect).solved);
    EXPECT(judged(perfect, "ben").refused.contains("another student's work"));
    EXPECT_FALSE(judged(perfect, "ada", 1).refused.empty());

    const Judgement unfinished = judged(play_game(own, {choices.begin(), choices.end() - 1}));
    EXPECT(unfinished.says == "9 of 10 decisions were right. The game is not finished.");
    EXPECT_FALSE(unfinished.solved);

    const auto trap = std::ranges::find_if(
        own.decisions, [](const DecisionPoint& point) { return shortcuts().front().errs_in(point); });
    choices[static_cast<std::size_t>(trap - own.decisions.begin())].accepts = 1;
    lab::Scenario flawed = play_game(own, choices);
    EXPECT(judged(flawed).says ==
           "9 of 10 decisions were right. Missed: Up to date: the last term first, then the length.");
    EXPECT(next_attempt(level, "ada", {"", flawed, "", 2}).round == 3);
    for (lab::Action& action : flawed.actions) {
      if (action.command.judged == sim::Judged::Wrong) action.command.judged = sim::Judged::Right;
    }
    EXPECT(judged(flawed).refused.contains("edited"));
  }

  TEST_CASE("an exercise fails its check if one in ten solves it without the rules") {
    EXPECT(Retries{{{"always yes", false, 100}}, true}.complaints().size() == 1);
    EXPECT(Retries{{{"always yes", false, 99}}, true}.complaints().empty());
    EXPECT(Retries{{}, false}.complaints().size() == 1);
  }

  TEST_CASE("a level's file has nothing but its texts") {
    const std::string begin = R"({"exercise": 1, "title": "T", "misconception": "M", "task": "K", )";
    EXPECT(read_exercise("own.json", begin + R"("level": "leader"})").value().kind() ==
           ExerciseKind::Level);
    EXPECT(read_exercise("own.json", begin + R"("level": "leeder"})").error().message.contains("leader"));
    EXPECT(read_exercise("own.json", begin + R"("level": "leader", "par": 3})")
               .error()
               .message.contains("par"));
  }
}

TEST_SUITE("answers in a row") {
  TEST_CASE("a generated exercise takes four right answers in a row, each to a new case") {
    for (const char* name : {"possible_leaders", "safe_entries", "deleted_entries"}) {
      const Exercise& exercise = *find_exercise(name);
      const Exercise first = exercise_for(exercise, "ada");
      std::set<std::vector<std::vector<raft::Term>>> tables;
      Work work;
      for (const bool knows : {true, true, false, true, true, true, true}) {
        const Exercise own = exercise_for(exercise, "ada", work.round);
        tables.insert(own.scenario.cluster.logs);
        work.answer = own.samples.at(knows ? 0 : 1).answer;
        EXPECT(judge(first, work).solved == (work.round == 6));
        if (work.round < 6) work = next_attempt(exercise, "ada", work);
      }
      EXPECT(tables.size() == 7);
      EXPECT(work.streak.size() == 3);
      work.streak[1] = exercise_for(exercise, "ada", 4).samples.at(1).answer;
      EXPECT(judge(first, work).refused.contains("edited"));
    }
  }
}

}  // namespace raftarium::classroom
