// The open board of Invent Raft. RAFTARIUM_TRACE=1 prints each switch's attack with its captions.

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <random>

#include "base/text.h"
#include "classroom/answers/answer_check.h"
#include "classroom/answers/answers.h"
#include "classroom/answers/played_answer.h"
#include "classroom/open_board/outlook.h"
#include "classroom/quiz/trial.h"
#include "support/seeds.h"
#include "support/test.h"

namespace raftarium::classroom {
namespace {

using BoardAction = sim::Command::Kind;

const lab::Answer& open_board() { return *find_answer("invent-attack").answer; }
const std::vector<lab::BoardSwitch>& board_switches() { return open_board().run->puzzle->switches; }

sim::World world_after(const Attack& attack) {
  return attack.run.at_step(attack.run.ends.size() - 1).world();
}

Attack on_board(const std::string& moves, const std::string& off = "") {
  const auto position =
      position_in_link(open_board(), {"moves=" + moves + (off.empty() ? "" : "&off=" + off), {}});
  return *play_answer(open_board(), position.value()).value().attack;
}

bool has_caption(const Attack& attack, const std::string& beginning) {
  return std::ranges::any_of(attack.variant.steps,
                             [&](const lab::AnswerStep& step) { return step.says.starts_with(beginning); });
}

bool shows_harm(const sim::World& world) {
  return lost_write(world) != nullptr || write_that_read_missed(world) != nullptr;
}

// Repairs the cluster, and lets only this server's election take place, in a term above all others.
bool wins_played_election(const sim::World& world, raft::NodeId candidate) {
  Trial trial(world);
  trial.act(act(BoardAction::HealAll));
  for (const raft::NodeId id : world.members()) trial.act(act(BoardAction::Restart, id));
  const auto core = [&](raft::NodeId id) -> const raft::RawNode& {
    return trial.world().member(id).node();
  };
  const auto campaign = [&](raft::NodeId id, bool hears_replies) {
    trial.act(act(BoardAction::Timeout, id));
    trial.run(
        100'000, [](const sim::World&) { return false; },
        [&](const sim::Flight& flight) {
          return flight.message.type == raft::MessageType::MsgVote ||
                 (hears_replies && flight.message.type == raft::MessageType::MsgVoteResp);
        });
  };
  trial.lose_messages();
  // A leader cannot time out, so another server's higher term deposes it first.
  for (int i = 0; i < 40 && core(candidate).role() == raft::Role::Leader; ++i) {
    for (const raft::NodeId other : world.members()) {
      if (other != candidate && core(candidate).role() == raft::Role::Leader) campaign(other, false);
    }
  }
  raft::Term highest;
  for (const raft::NodeId id : world.members()) highest = std::max(highest, core(id).term());
  while (core(candidate).role() != raft::Role::Leader && core(candidate).term() <= highest)
    campaign(candidate, true);
  return core(candidate).role() == raft::Role::Leader;
}

// Calls `look` after each move of a random line.
template <class Look>
void play_random_line(std::uint64_t seed, std::optional<std::size_t> off, const Look& look) {
  std::mt19937_64 random(seed);
  lab::Moves moves;
  for (Attack attack = play_attack(open_board(), moves, off).value();
       moves.size() < 20 && !attack.next.empty();) {
    // Writes and elections make the logs differ.
    lab::Moves likely = attack.next;
    for (const lab::Move& move : attack.next) {
      if (move.action != BoardAction::Drop && move.action != BoardAction::Crash)
        likely.insert(likely.end(), 2, move);
    }
    moves.push_back(likely[random() % likely.size()]);
    attack = play_attack(open_board(), moves, off).value();
    INFO(lab::to_link(moves), off ? " without " + board_switches()[*off].round : std::string());
    look(attack);
  }
}

}  // namespace

TEST_SUITE("the open board") {
  TEST_CASE("each of seven switches has an attack of 3 to 11 moves, which fails with the rule on") {
    REQUIRE(board_switches().size() == 7);
    for (std::size_t i = 0; i < board_switches().size(); ++i) {
      const lab::BoardSwitch& one = board_switches()[i];
      CAPTURE(one.round);
      EXPECT((one.attack.size() >= 3 && one.attack.size() <= 11));
      const Attack broken = play_attack(open_board(), one.attack, i).value();
      const Attack whole = play_attack(open_board(), one.attack).value();
      EXPECT((broken.wins && broken.moves == one.attack));
      EXPECT(shows_harm(world_after(broken)));
      EXPECT((!whole.wins && world_after(whole).violations().empty()));
      if (std::getenv("RAFTARIUM_TRACE") == nullptr) continue;
      for (const Attack* attack : {&broken, &whole}) {
        std::printf("%s\n", one.round.c_str());
        for (const lab::AnswerStep& step : attack->variant.steps)
          std::printf("    %s\n", step.says.c_str());
      }
      std::printf("    %s\n", effect_of_rule(broken, whole).c_str());
    }
  }

  TEST_CASE(
      "who could win agrees with elections that are played, and under Raft they all have every write") {
    std::size_t losers = 0;
    std::size_t threats = 0;
    for (std::uint64_t seed = 0; seed < test::sized(8, 32, 2000); ++seed) {
      const std::optional<std::size_t> off =
          seed % 8 < 7 ? std::optional<std::size_t>(seed % 8) : std::nullopt;
      play_random_line(seed, off, [&](const Attack& attack) {
        const sim::World world = world_after(attack);
        const Outlook outlook = outlook_of(world);
        for (const raft::NodeId id : world.members()) {
          const Prospect& prospect = outlook.servers[id.value() - 1];
          EXPECT_MESSAGE(prospect.could_win == wins_played_election(world, id), world.name(id));
          losers += prospect.could_win ? 0 : 1;
        }
        threats += outlook.threat() != nullptr ? 1 : 0;
        if (attack.wins && write_that_leader_lacks(world) != nullptr) EXPECT(shows_harm(world));
        if (!off) EXPECT((!attack.wins && outlook.threat() == nullptr));
      });
    }
    EXPECT((losers > 0 && threats > 0));
  }

  TEST_CASE("the stage can warn before the move that wins") {
    const auto outlook = [](const char* off) {
      return outlook_of(world_after(on_board("isolate.S2-put.S1", off)));
    };
    EXPECT(outlook("").threat() == nullptr);
    EXPECT(outlook("invent-better-log").threat()->server == raft::NodeId(2));
  }

  TEST_CASE("it also warns about a committed write whose client was never told") {
    const std::string moves =
        "isolate.S1-put.S1-crash.S1-restart.S1-timeout.S2-isolate.S2-put.S2-heal.S1-timeout.S1-timeout.S1";
    const Outlook outlook = outlook_of(world_after(on_board(moves, "invent-own-term")));
    EXPECT(outlook.confirmed.empty());
    REQUIRE(outlook.threat() != nullptr);
    EXPECT((outlook.threat()->lacks == "x=1" && !outlook.threat()->lacks_confirmed));
    EXPECT(outlook_of(world_after(on_board(moves))).threat() == nullptr);
  }

  TEST_CASE("the caption that stays after a move tells of an overwrite, and of why a move is left out") {
    const auto last_caption = [](const char* moves) { return on_board(moves).variant.steps.back().says; };
    EXPECT(last_caption("isolate.S1-put.S1-timeout.S2-heal.S1-put.S2") ==
           "S1 replaces x = 1 with y = 2. The write y = 2 is acknowledged.");
    EXPECT(last_caption("put.S2") == "The move “Write at S2” is left out, because S2 is not a leader.");
  }

  TEST_CASE("a win names the write, and later moves are dropped") {
    const Attack attack = on_board("isolate.S1-put.S1-timeout.S2-crash.S3", "invent-commit");
    EXPECT(attack.moves.size() == 3);
    EXPECT(has_caption(attack, "S2 now leads without x = 1, although that write was acknowledged."));
  }

  TEST_CASE("a win is played on if a repaired cluster and one more write erase the last copy") {
    const Attack attack = on_board("isolate.S3-put.S1-crash.S1-heal.S3-timeout.S3", "invent-better-log");
    EXPECT(attack.variant.steps.back().says ==
           "The write x = 1 was acknowledged, but now no server has it.");
  }

  TEST_CASE("a win is played on to a read if a server holds on to the write") {
    const Attack attack = on_board("drop.S1.S3-put.S1-timeout.S3", "invent-better-log");
    EXPECT(has_caption(attack, "S2 replaces x = 1 with y = 2."));
    EXPECT(
        attack.variant.steps.back().says ==
        "The write x = 1 was acknowledged. Now a client reads x from the leader, S3, and is told that there is "
        "no x.");
    const sim::World world = world_after(attack);
    const sim::Request& read = world.requests()[world.requests().size() - 1];
    EXPECT((read.is_read() && read.mode == member::ReadMode::Linearizable && !read.found));
  }

  TEST_CASE("a crash says what becomes of the log, and lights the rule that keeps it") {
    const Attack kept = on_board("put.S1-crash.S2");
    EXPECT(kept.variant.steps.back().says == "S2 crashes, but its log is on its disk.");
    EXPECT(kept.variant.steps.back().details.has(lab::StageDetail::Disks));
    EXPECT(kept.run.ends.back().rules.has(lab::SheetRule::Restart));
    EXPECT_FALSE(
        on_board("put.S1-crash.S2-put.S1").variant.steps.back().details.has(lab::StageDetail::Disks));
    const Attack lost = on_board("put.S1-crash.S2", "invent-disk");
    EXPECT(lost.variant.steps.back().says == "S2 crashes, and loses what was only in its memory.");
    EXPECT_FALSE(lost.run.ends.back().rules.has(lab::SheetRule::Restart));
  }

  TEST_CASE("a link names the rule that is on again, which counts only if the moves win without it") {
    const auto played = [](const std::string& query) {
      return play_answer(open_board(), position_in_link(open_board(), {query, {}}).value()).value();
    };
    const std::string moves = "&moves=isolate.S1-put.S1-timeout.S3";
    const PlayedAnswer right = played("on=invent-commit" + moves);
    EXPECT(right.rule_effect == "The rule first affects move 2. The write x = 1 was never acknowledged.");
    EXPECT(to_link(open_board(), right.position) == "&on=invent-commit" + moves);
    EXPECT_FALSE(played("on=invent-disk" + moves).position.on.has_value());
    EXPECT(played("on=invent-better-log&moves=drop.S1.S3-put.S1-timeout.S3")
               .rule_effect.ends_with("Every server that could win an election has x = 1."));
    for (const char* query : {"on=invent-disk", "on=invent-disk&off=invent-commit", "on=x&moves="})
      EXPECT(position_in_link(open_board(), {query, {}}).error().message.starts_with("link: on: expected"));
  }

  TEST_CASE("a drop loses the messages of the next write only, and each write has its own key") {
    const sim::World world = world_after(on_board("drop.S1.S2-drop.S1.S3-put.S1"));
    EXPECT(outlook_of(world).confirmed.empty());
    EXPECT(outlook_of(world_after(on_board("drop.S1.S2-drop.S1.S3-put.S1-put.S1"))).confirmed == "y=2");
  }

  TEST_CASE("a long line has no limit, and no timer runs out in it") {
    std::string moves = "put.S1";
    for (int i = 0; i < 150; ++i) moves += "-put.S1";
    const Attack attack = on_board(moves);
    EXPECT((!attack.next.empty() && outlook_of(world_after(attack)).confirmed == "k151=151"));
    EXPECT(world_after(attack).member(raft::NodeId(1)).node().term() == raft::Term(1));
  }

  TEST_CASE("a link with an unknown switch or server is refused") {
    EXPECT(position_in_link(open_board(), {"off=invent-terms", {}})
               .error()
               .message.starts_with("link: off: expected one of invent-commit"));
    const auto position = position_in_link(open_board(), {"moves=crash.S4", {}});
    EXPECT(play_answer(open_board(), position.value()).error().message ==
           "move 1: expected one of 3 servers, got Crash S4");
  }
}

}  // namespace raftarium::classroom
