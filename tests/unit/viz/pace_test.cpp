// At automatic speed, each story has its end, and a gesture shows its point within ten seconds.
//
// RAFTARIUM_TRACE=1 prints the captions with their times.

#include <functional>

#include "base/text.h"
#include "free_player.h"
#include "support/seeds.h"
#include "viz/actions/acts.h"
#include "viz/actions/library.h"

namespace raftarium::viz {
namespace {

using ActKind = sim::Command::Kind;

constexpr double kPatienceS = 10;

std::string name_of_server(raft::NodeId id) { return base::text("S", id.value()); }

void write_and_wait(FreePlayer& visitor) {
  visitor.act(next_put(visitor.frame(), sim::kTheLeader));
  REQUIRE(visitor.seconds_until([&] { return count_waiting(visitor.frame()) == 0; }) < 30);
}

sim::Command split_off_two(const FreePlayer& visitor) {
  sim::Command command = about(ActKind::Partition, raft::kNone);
  command.groups.resize(2);
  for (const MemberView& one : visitor.frame().members)
    command.groups[one.id == visitor.leader() || one.id == visitor.follower() ? 0 : 1].push_back(one.id);
  return command;
}

// Each acts, and returns the words of the caption that makes its point.
struct TimedGesture {
  const char* name;
  std::function<std::string(FreePlayer&)> make;
};
const std::vector<TimedGesture> kTimedGestures{
    {"write",
     [](FreePlayer& visitor) {
       visitor.act(next_put(visitor.frame(), raft::kNone));
       return " commits x=";
     }},
    {"read",
     [](FreePlayer& visitor) {
       visitor.act(next_read(visitor.frame(), raft::kNone));
       return "read x (ReadIndex) finds";
     }},
    {"crash the leader",
     [](FreePlayer& visitor) {
       visitor.act(about(ActKind::Crash, sim::kTheLeader));
       return " wins term ";
     }},
    {"split the network",
     [](FreePlayer& visitor) {
       visitor.act(split_off_two(visitor));
       return "has not heard of it";
     }},
    {"heal the network",
     [](FreePlayer& visitor) {
       const raft::NodeId old = visitor.leader();
       visitor.act(split_off_two(visitor));
       visitor.expect_caption("has not heard of it", 90);
       visitor.act(about(ActKind::HealAll, raft::kNone));
       return name_of_server(old) + " steps down";
     }},
    {"restart a follower",
     [](FreePlayer& visitor) {
       const raft::NodeId follower = visitor.follower();
       visitor.act(about(ActKind::Crash, follower));
       write_and_wait(visitor);
       visitor.act(about(ActKind::Restart, follower));
       return name_of_server(follower) + " has caught up";
     }},
};

}  // namespace

TEST_SUITE("pace") {
  TEST_CASE("nine gestures in ten show their point within ten seconds, whenever they are made") {
    const auto moments = static_cast<int>(test::sized(10, 10, 100));
    for (const TimedGesture& gesture : kTimedGestures) {
      int late = 0;
      std::string times;
      for (int moment = 0; moment < moments; ++moment) {
        FreePlayer visitor;
        visitor.wait(15.0 * moment / moments);
        const std::string point = gesture.make(visitor);
        const double seconds = visitor.seconds_until_caption(point, 2 * kPatienceS);
        late += seconds > kPatienceS ? 1 : 0;
        times += seconds < FreePlayer::kNeverS ? base::text(" ", static_cast<int>(10 * seconds)) : " never";
      }
      if (std::getenv("RAFTARIUM_TRACE") != nullptr)
        std::printf("TENTHS %s:%s\n", gesture.name, times.c_str());
      EXPECT_MESSAGE(10 * late <= moments, std::string(gesture.name), ", in tenths of a second:", times);
    }
  }

  TEST_CASE("nine times in ten, Continue reaches a scenario's next card within ten seconds") {
    Screen screen;
    const auto has_card = [&] { return screen.app().workbench().chrome().card.has_value(); };
    std::vector<std::string> names{"split_brain", "snapshot_catch_up", "stale_read"};
    for (const ScenarioInfo& info : test::some_of(library())) {
      if (info.kind == ScenarioInfo::Kind::Scenario) names.push_back(info.name);
    }
    std::size_t cards = 0;
    std::vector<std::string> late;
    for (const std::string& name : names) {
      CAPTURE(name);
      REQUIRE(screen.app().open(name).ok());
      const std::size_t moments = screen.app().workbench().timeline().scenario().moments.size();
      for (std::size_t moment = 0; moment < moments; ++moment) {
        if (moment > 0) screen.app().steer(cmd::CardButton::Next);
        int frames = 0;
        for (screen.draw(2); screen.view("playing") == "true" && frames <= 40; ++frames)
          screen.draw(1, Screen::kLongPictureS);
        ++cards;
        if (frames * Screen::kLongPictureS > kPatienceS)
          late.push_back(base::text(name, ", card ", moment + 1));
        if (!has_card()) break;
      }
    }
    EXPECT_MESSAGE(10 * late.size() <= cards, base::listed(late));
    if (std::getenv("RAFTARIUM_TRACE") != nullptr)
      std::printf("%zu of %zu cards are late\n", late.size(), cards);
  }

  TEST_CASE("a follower that restarts is sent what it has missed, and catches up") {
    FreePlayer visitor;
    const raft::NodeId follower = visitor.follower();
    const std::string name = name_of_server(follower);
    visitor.act(about(ActKind::Crash, follower));
    for (int i = 0; i < 3; ++i) write_and_wait(visitor);
    visitor.act(about(ActKind::Restart, follower));
    visitor.expect_caption(name + " restarts.");
    visitor.expect_caption(" sends " + name +
                           " entries 1 to 3, which it lacks. They are committed already");
    EXPECT(visitor.seconds_until([&] { return visitor.has("cargo"); }) < 2);
    EXPECT(visitor.words_in("cargo") == "x=1\nx=2\nx=3\n");
    EXPECT(visitor.has(base::text("missing.", follower.value())));
    visitor.expect_caption(name + " has caught up. It has every committed entry now, through index 3.");
  }

  TEST_CASE("a snapshot is sent with its reason, and travels before it is installed") {
    FreePlayer visitor;
    const raft::NodeId follower = visitor.follower();
    const std::string name = name_of_server(follower);
    write_and_wait(visitor);
    visitor.wait(3);
    visitor.act(about(ActKind::Crash, follower));
    for (int i = 0; i < 2; ++i) write_and_wait(visitor);
    visitor.act(about(ActKind::Snapshot, visitor.leader()));
    visitor.wait(4);
    visitor.act(about(ActKind::Restart, follower));
    visitor.expect_caption(name + " restarts.");
    visitor.expect_caption("a snapshot through index 3. " + name + " needs entry 2, which ");
    EXPECT(visitor.seconds_until([&] { return visitor.has("stage.leading"); }) < 2);
    EXPECT(visitor.words_in("stage.leading").starts_with("snapshot"));
    EXPECT_FALSE(visitor.has(base::text("transfer.", follower.value())));
    visitor.expect_caption(name + " installs a snapshot");
    visitor.expect_caption(name + " has caught up.");
  }

  TEST_CASE("with PreVote, a server returns without disturbing the leader") {
    FreePlayer visitor;
    visitor.app().steer(cmd::ChangeSettings{"pre_vote=true"});
    REQUIRE(visitor.seconds_until(
                [&] { return visitor.draw(), current_leader(visitor.frame()) != nullptr; }) < 30);
    visitor.wait(4);
    const raft::NodeId follower = visitor.follower();
    const std::string leader = name_of_server(visitor.leader());
    visitor.act(about(ActKind::Isolate, follower));
    visitor.expect_caption("It cannot win: it reaches only 1 of 5 voters, and needs 3.");
    visitor.act(about(ActKind::HealAll, raft::kNone));
    visitor.expect_caption(
        name_of_server(follower) + " follows " + leader + " again. Its pre-votes have raised no term",
        kPatienceS);
  }

  TEST_CASE(
      "a write at a leader that is cut off cannot commit, and its log is repaired after the partition") {
    FreePlayer visitor;
    const std::string old = name_of_server(visitor.leader());
    write_and_wait(visitor);
    visitor.act(split_off_two(visitor));
    visitor.expect_caption("has not heard of it");
    visitor.act(next_put(visitor.frame(), raft::kNone));
    visitor.expect_caption(old + " cannot commit: it reaches only 2 of 5 voters, and needs 3.", 1);
    visitor.expect_caption("The client gets no reply from " + old);
    visitor.expect_caption(" commits x=2", 60);
    visitor.expect_caption("The client's write x=2 is acknowledged.");
    EXPECT(visitor.seconds_until([&] { return visitor.has("client.reply"); }) < 1);
    visitor.act(about(ActKind::HealAll, raft::kNone));
    visitor.expect_caption(old + " steps down");
    visitor.expect_caption("'s log is overwritten from index 2 on.");
    visitor.expect_caption("'s log is repaired.");
    for (const std::string& caption : visitor.captions) EXPECT(!caption.contains("compete"));
  }

  TEST_CASE("a client that asks a follower is redirected") {
    FreePlayer visitor;
    const raft::NodeId leader = visitor.leader();
    visitor.wait(4);
    visitor.act(command_for(visitor.frame(), Act::Transfer, leader));
    visitor.expect_caption(" wins term 2");
    visitor.wait(5);
    visitor.act(next_put(visitor.frame(), raft::kNone));
    EXPECT(visitor.has("client.request"));
    visitor.expect_caption(name_of_server(leader) + " has redirected write x=1 to ");
    visitor.expect_caption(" commits x=1");
  }

  TEST_CASE("when nothing can happen, the caption gives the cause at once") {
    SUBCASE("no majority") {
      FreePlayer visitor;
      for (std::uint64_t id = 1; id <= 3; ++id) visitor.act(about(ActKind::Crash, raft::NodeId(id)));
      visitor.expect_caption("No server can reach a majority. Only 2 of 5 voters are running.", 0.5);
    }
    SUBCASE("a split vote") {
      FreePlayer visitor;
      const std::uint64_t leader = visitor.leader().value();
      visitor.act(split_off_two(visitor));
      for (const std::uint64_t after : {1U, 2U})
        visitor.act(about(ActKind::Timeout, raft::NodeId((leader + after) % 5 + 1)));
      visitor.expect_caption("The vote in term 2 is split between ", 0.5);
    }
    SUBCASE("a blocked disk") {
      FreePlayer visitor;
      visitor.app().steer(cmd::ChangeSettings{"storage=blocking"});
      REQUIRE(visitor.seconds_until(
                  [&] { return visitor.draw(), current_leader(visitor.frame()) != nullptr; }) < 30);
      sim::Command slow = about(ActKind::SetDisk, visitor.leader());
      slow.disk.sync_min_us = 3'000'000;
      visitor.act(slow);
      visitor.act(next_put(visitor.frame(), sim::kTheLeader));
      visitor.expect_caption(" is blocked by a disk sync.", 3);
    }
  }
}

}  // namespace raftarium::viz
