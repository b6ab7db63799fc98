#include "lab/telling/narration.h"

#include "support/test.h"
#include <array>

namespace raftarium::lab {
namespace {

using Kind = sim::Command::Kind;

// Runs a world and collects its story.
struct Listener {
  explicit Listener(std::uint64_t seed = 7, std::size_t members = 5) : Listener(config_of(seed, members)) {}
  explicit Listener(const sim::WorldConfig& config) : world(make(config)) {}
  static sim::WorldConfig config_of(std::uint64_t seed, std::size_t members) {
    sim::WorldConfig config;
    config.seed = seed;
    config.members = members;
    return config;
  }
  static sim::World make(const sim::WorldConfig& config) {
    auto made = sim::World::create(config);
    REQUIRE(made.ok());
    return std::move(*made);
  }
  void hear() {
    for (StoryLine& line : narrate(world)) story.push_back(std::move(line));
    for (Mark& mark : marks_of(world)) marks.push_back(std::move(mark));
  }
  void run_until(sim::TimeUs time_us) {
    while (world.next_due_us() <= time_us) {
      world.step();
      hear();
    }
    world.advance_to(time_us);
  }
  void act(const sim::Command& command) {
    const auto status = world.apply(command);
    REQUIRE_MESSAGE(status.ok(), status.error().message);
    hear();
  }
  const StoryLine* find(const std::string& part) const {
    for (const StoryLine& line : story) {
      if ((line.what + " " + line.why).find(part) != std::string::npos) return &line;
    }
    return nullptr;
  }
  std::size_t marked(Mark::Kind kind) const {
    std::size_t count = 0;
    for (const Mark& mark : marks) count += mark.kind == kind ? 1 : 0;
    return count;
  }
  sim::World world;
  std::vector<StoryLine> story;
  std::vector<Mark> marks;
};

TEST_CASE("the story names an election's voters, and why they are enough") {
  Listener l;
  l.run_until(1'000'000);
  const StoryLine* won = l.find(" wins term 1 with votes from ");
  REQUIRE(won != nullptr);
  EXPECT(won->why.find("That is 3 of 5, a majority. The winner's log was empty at the election.") !=
         std::string::npos);
  EXPECT(won->node == l.world.leader());
  EXPECT(l.find("starts a pre-vote for term 1") != nullptr);
  EXPECT(l.marked(Mark::Kind::Leader) == 1);
}

TEST_CASE("a commit is explained by what the leader knows, not by the real state") {
  Listener l;
  l.run_until(1'000'000);
  l.act({.kind = Kind::Put, .key = "x", .value = "5"});
  l.run_until(1'500'000);
  const StoryLine* commit = l.find("commits x=5 at index 2");
  REQUIRE(commit != nullptr);
  EXPECT(commit->why == "3 of 5 copies were enough, because that is a majority.");
  EXPECT(l.find("write x=5 is acknowledged.") != nullptr);
  EXPECT(l.marked(Mark::Kind::Client) == 1);
  EXPECT(l.marked(Mark::Kind::Commit) >= 2);
}

TEST_CASE("a full network is reported once") {
  sim::WorldConfig config;
  config.max_messages_in_flight = 2;
  Listener l(config);
  l.run_until(5'000'000);
  REQUIRE(l.world.faults().of(sim::Fault::NetworkFull) > 10);
  std::size_t times = 0;
  for (const StoryLine& line : l.story) times += line.what.find("The network is full") == 0 ? 1U : 0U;
  EXPECT(times == 1);
  const StoryLine* told = l.find("The network is full: a message from S");
  REQUIRE(told != nullptr);
  EXPECT(told->why ==
         "It carries 2 messages at a time. An endless exchange of requests and replies fills it.");
  EXPECT(l.find("'s RequestVote to ") != nullptr);
  EXPECT(l.find("Because the network is full.") != nullptr);
}

TEST_CASE("the story shows that a cut-off leader steps down and its last entries are overwritten") {
  Listener l;
  l.run_until(1'000'000);
  const raft::NodeId old = l.world.leader();
  l.act({.kind = Kind::Isolate, .node = old});
  l.act({.kind = Kind::Put, .node = old, .key = "x", .value = "5"});
  l.run_until(3'000'000);
  EXPECT(l.find(sim::name(old) + " steps down as leader of term 1.") != nullptr);
  EXPECT(l.find(" is cut.") != nullptr);
  l.act({.kind = Kind::HealAll});
  l.run_until(4'000'000);
  const StoryLine* overwritten = l.find(sim::name(old) + "'s log is overwritten from index 2 on.");
  REQUIRE(overwritten != nullptr);
  EXPECT(overwritten->why.find("It did not know any of those entries to be committed") !=
         std::string::npos);
  EXPECT(l.marked(Mark::Kind::Network) == 2);
}

TEST_CASE("messages sent into a cut are lost even if it heals, and the story says so") {
  Listener l;
  l.run_until(1'000'000);
  const raft::NodeId leader = l.world.leader();
  l.act({.kind = Kind::Isolate, .node = leader});
  l.act({.kind = Kind::Put, .node = leader, .key = "x", .value = "5"});
  const auto entry_sent = [&] {
    return std::any_of(l.world.flights().begin(), l.world.flights().end(),
                       [](const auto& flight) { return !flight.second.message.entries.empty(); });
  };
  for (sim::TimeUs us = 1'000'000; !entry_sent(); us += 500) l.run_until(us);
  EXPECT(l.find(" was cut when it was sent.") == nullptr);
  l.act({.kind = Kind::HealAll});
  l.run_until(2'000'000);
  EXPECT(l.find(" was cut when it was sent.") != nullptr);
  EXPECT(l.find(" is cut.") == nullptr);
}

TEST_CASE("every action is reported when it happens") {
  Listener l(7, 3);
  l.run_until(1'000'000);
  const raft::NodeId leader = l.world.leader();
  const raft::NodeId other(leader.value() % 3 + 1);
  l.act({.kind = Kind::Cut, .node = leader, .peer = other});
  l.act({.kind = Kind::Heal, .node = leader, .peer = other});
  l.act({.kind = Kind::SetLink,
         .link = {.latency_min_us = 2000, .latency_mean_us = 1000, .loss_per_million = 20'000}});
  l.act({.kind = Kind::Pause, .node = other});
  l.act({.kind = Kind::Resume, .node = other});
  l.act({.kind = Kind::Transfer, .node = leader, .peer = other});
  l.run_until(2'000'000);
  l.act({.kind = Kind::Timeout, .node = leader});
  l.act({.kind = Kind::Crash, .node = other});
  l.act({.kind = Kind::Restart, .node = other});
  l.act({.kind = Kind::Delete, .key = "x"});
  l.act({.kind = Kind::Partition, .groups = {{leader}, {other}}});
  for (const char* part :
       {"is cut.", "is up again.", "Every link changes.", "2 % of the messages are lost", "is paused.",
        "resumes.", "is told to transfer leadership to", "starts transferring leadership to",
        "is forced to time out", "crashes.", "restarts.", "to delete x.", "The network is partitioned"}) {
    CAPTURE(part);
    EXPECT(l.find(part) != nullptr);
  }
}

TEST_CASE("a changed link's latency is told without the part that is zero") {
  struct Case {
    sim::TimeUs least_us;
    sim::TimeUs mean_us;
    const char* told;
  };
  for (const Case& c : {Case{0, 0, "No latency. "}, Case{5000, 0, "Latency 5 ms. "},
                        Case{0, 5000, "Latency 5 ms on average. "},
                        Case{5000, 2000, "Latency 5 ms plus 2 ms of mean jitter. "}}) {
    Listener l;
    l.act({.kind = Kind::SetLink, .link = {.latency_min_us = c.least_us, .latency_mean_us = c.mean_us}});
    REQUIRE(l.story.size() == 1);
    EXPECT(l.story[0].why == c.told + std::string("No message is lost."));
  }
}

TEST_CASE("a read's answer names its basis: a majority, the leader's lease, or neither") {
  for (const bool lease_reads : {false, true}) {
    sim::WorldConfig config = Listener::config_of(7, 3);
    config.lease_reads = lease_reads;
    Listener l(config);
    l.run_until(1'000'000);
    const auto told = [&](member::ReadMode mode) {
      l.story.clear();
      l.act({.kind = Kind::Read, .node = l.world.leader(), .key = "x", .mode = mode});
      l.run_until(l.world.now_us() + 500'000);
      const StoryLine* line = l.find(" finds no value.");
      return line == nullptr ? std::string() : line->why;
    };
    using member::ReadMode;
    const char* majority = "A majority confirmed the leader after the read arrived";
    const char* lease = "The leader relies on its lease";
    EXPECT(told(ReadMode::Linearizable).find(lease_reads ? lease : majority) == 0);
    EXPECT(told(ReadMode::Lease).find(lease_reads ? lease : majority) == 0);
    EXPECT(told(ReadMode::Serializable).find("This is S") == 0);
  }
}

TEST_CASE("the story explains slow, stalled and recovered processes") {
  Listener l(7, 3);
  l.run_until(1'000'000);
  const raft::NodeId node(2);
  l.act({.kind = Kind::SetProcess, .node = node, .process = {.step_us = 5'000}});
  EXPECT(l.story.back().what == "S2's process becomes slow.");
  EXPECT(l.story.back().why ==
         "It needs 5 ms for each message, tick, request and completed sync, and handles one at a time.");
  l.act({.kind = Kind::SetProcess,
         .node = node,
         .process = {.stall_per_million = 20'000, .stall_us = 1'500}});
  EXPECT(l.story.back().what == "S2's process becomes slow.");
  EXPECT(l.story.back().why == "In 2 % of its steps it stalls for 1.5 ms.");
  l.act({.kind = Kind::SetProcess, .process = {}});
  EXPECT(l.story.back().what == "Every process runs at full speed.");
  EXPECT(l.story.back().why == "Each step takes no time.");
}

TEST_CASE("damage to a log is reported with its position, its effect on reading, and the rule") {
  Listener l;
  l.run_until(1'000'000);
  sim::Command damage{.kind = Kind::Damage, .node = raft::NodeId(2), .file = "00000001.wal", .offset = 108};
  damage.bit = 4;
  l.act(damage);
  const StoryLine* told = l.find("One bit of S2's disk flips: bit 4 of byte 108 of 00000001.wal.");
  REQUIRE(told != nullptr);
  CAPTURE(told->why);
  EXPECT(told->why.find("Recovery will report: wal 00000001.wal+64: checksum mismatch in a record") !=
         std::string::npos);
  EXPECT(told->why.find("expected ") != std::string::npos);
  EXPECT(std::string(told->rule).find("Figure 2") != std::string::npos);
  // Damage after the last record loses nothing.
  l.story.clear();
  damage.node = raft::NodeId(3);
  damage.offset = l.world.disk(damage.node)->size_of(damage.file) - 1;
  damage.bit = 0;
  damage.zeroed = true;
  l.act(damage);
  const StoryLine* nothing = l.find("A sector of S3's disk is zeroed");
  REQUIRE(nothing != nullptr);
  EXPECT(nothing->why.find("No WAL record is stored there.") != std::string::npos);
}

TEST_CASE("a refused vote is explained by the vote already given, or by the logs") {
  std::vector<std::string> reasons;
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    Listener l(seed);
    l.run_until(800'000);
    for (const StoryLine& line : l.story) {
      const bool refused = line.what.find("'s RequestVote in term ") != std::string::npos ||
                           line.what.find("'s PreVote for term ") != std::string::npos;
      if (refused) reasons.push_back(line.why);
    }
  }
  REQUIRE_FALSE(reasons.empty());
  for (const std::string& why : reasons) {
    CAPTURE(why);
    EXPECT(why.find("S0") == std::string::npos);
    const bool explains = std::ranges::any_of(
        std::array{"It has already voted for ", "voted for itself", "It already follows ", "It is the leader of term ",
                   ", which is later.", "'s is shorter: ", "'s log is empty, ", ": its election timer has not expired.",
                   " is older than "},
        [&](const char* reason) { return why.contains(reason); });
    EXPECT(explains);
  }
  // If the vote was already given, that is the reason, even if the log is also too old.
  EXPECT(std::any_of(reasons.begin(), reasons.end(), [](const std::string& why) {
    return (why.starts_with("It has ") || why.starts_with("It already ") || why.starts_with("It is the leader")) &&
           why.contains(" log");
  }));
}

}  // namespace
}  // namespace raftarium::lab
