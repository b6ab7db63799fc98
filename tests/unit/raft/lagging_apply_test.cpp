// A state machine that is behind the log, or ahead of the stored commit index.

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <vector>

#include "cluster.h"
#include "support/test.h"

namespace raftarium::raft::testing {
namespace {

// Nodes with asynchronous writes. Each one's apply thread can be held up.
class LaggingNodes {
 public:
  explicit LaggingNodes(Config config) {
    config.async_storage_writes = true;
    for (std::uint64_t n = 1; n <= 6; ++n) {
      Node& node = nodes_[n];
      node.storage.apply_snapshot(
          std::make_shared<const Snapshot>(Snapshot{.conf_state = {{id(1), id(2), id(3)}}}));
      config.id = id(n);
      node.core.emplace(RawNode::create(config, node.storage).value());
    }
  }
  RawNode& operator[](std::uint64_t n) { return *nodes_.at(n).core; }
  void settle() {
    for (bool moved = true; moved;) {
      moved = false;
      for (auto& [n, node] : nodes_) moved = work(node, n == lagging) || moved;
      for (const Message& message : std::exchange(network_, {})) {
        if (passes(message)) (*this)[message.to.value()].step(message);
      }
    }
  }

  std::uint64_t lagging = 0;
  std::function<bool(const Message&)> passes = [](const Message&) { return true; };

 private:
  struct Node {
    MemoryStorage storage;
    std::optional<RawNode> core;
    std::deque<Message> applies;
  };
  bool work(Node& node, bool lags) {
    const bool has_work = node.core->has_ready() || (!lags && !node.applies.empty());
    for (const Message& message : node.core->ready().messages) {
      if (message.to == kApplyThread) {
        node.applies.push_back(message);
      } else if (message.to == kAppendThread) {
        node.storage.append(message.entries);
        deliver(node, message);
      } else {
        network_.push_back(message);
      }
    }
    for (; !lags && !node.applies.empty(); node.applies.pop_front()) {
      for (const Entry& entry : node.applies.front().entries) {
        if (entry.type != EntryType::Normal)
          node.core->apply_conf_change(*decode_conf_change(entry.data, entry.type), entry.index);
      }
      deliver(node, node.applies.front());
    }
    return has_work;
  }
  void deliver(Node& node, const Message& work) {
    for (const Message& response : work.responses) {
      if (response.to == node.core->id()) {
        node.core->step(response);
      } else {
        network_.push_back(response);
      }
    }
  }

  std::map<std::uint64_t, Node> nodes_;
  std::vector<Message> network_;
};

TEST_CASE("a joiner whose apply lags does not campaign in a configuration that is two changes old") {
  using Type = ConfChangeType;
  Config config;
  config.max_size_per_msg = 0;
  config.max_committed_size_per_ready = kNoLimit;
  SUBCASE("by default") {}
  SUBCASE("without votes that tell the commit index") {
    config.fixes = config.fixes.without("see_successors_through");
  }
  LaggingNodes nodes(config);
  const auto change = [&](const std::vector<ConfChangeSingle>& changes) {
    REQUIRE(nodes[1].propose_conf_change({.changes = changes}) == Refusal::None);
    nodes.settle();
  };
  nodes[1].campaign();
  nodes.settle();
  nodes.lagging = 4;
  change({{Type::AddNode, id(4)}});
  nodes.passes = [](const Message& message) { return message.to != id(4); };
  change({{Type::AddNode, id(5)}, {Type::RemoveNode, id(2)}, {Type::RemoveNode, id(3)}});
  const Index left_joint = nodes[1].last_index();
  change({{Type::AddLearnerNode, id(6)}});

  // Node 4 gets the two entries of the joint change, but not the leader's newest change.
  nodes.passes = [&](const Message& message) {
    return message.to != id(4) || message.entries.empty() || message.entries.back().index <= left_joint;
  };
  nodes[1].tick();
  nodes.settle();
  REQUIRE(nodes[4].last_index() == left_joint);
  nodes.passes = [](const Message& message) {
    return message.from != id(1) && message.to != id(1) && message.to != id(5);
  };
  nodes.lagging = 0;
  nodes.settle();
  REQUIRE(nodes[4].commit() < left_joint - 1);

  EXPECT(nodes[4].campaign() == Refusal::PendingConfChangeToApply);
  EXPECT(nodes[4].commit() == left_joint - 1);
  nodes.settle();
  nodes[4].campaign();
  nodes.settle();
  EXPECT(nodes[4].role() != Role::Leader);
}

TEST_CASE("the core restarts although its stored commit index is behind what it has applied") {
  Config config;
  config.id = id(1);
  config.dialect = Dialect::paper();
  Cluster cluster(
      {.voters = {1}, .learners = {}, .configure = [&](Config& own) { own.dialect = config.dialect; }});
  cluster.elect(1);
  for (const char* data : {"a", "b", "c"}) cluster.propose(1, data);
  cluster.settle();
  MemoryStorage& storage = *cluster.member(1).storage;
  const Index applied = cluster[1].applied();
  REQUIRE(storage.hard_state().commit < applied);
  SUBCASE("after compaction") {
    storage.create_snapshot(applied, cluster[1].conf_state(), base::Bytes("state"));
    storage.compact(applied);
  }
  SUBCASE("with a state machine that keeps its applied index") { config.applied = applied; }
  const auto again = RawNode::create(config, storage);
  REQUIRE_MESSAGE(again.ok(), again.error().message);
  EXPECT(again->commit() == applied);
  EXPECT(again->applied() == applied);
  config.applied = applied + 1;
  EXPECT_FALSE(RawNode::create(config, storage).ok());
}

}  // namespace
}  // namespace raftarium::raft::testing
