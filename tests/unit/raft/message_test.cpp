#include "raft/message.h"

#include <set>
#include <string>

#include "base/prng.h"
#include "cluster.h"
#include "support/test.h"

using namespace raftarium::raft;           // NOLINT(google-build-using-namespace)
using namespace raftarium::raft::testing;  // NOLINT(google-build-using-namespace)
using raftarium::base::Bytes;

namespace {

Entry entry(std::uint64_t term, std::uint64_t index) {
  return {Term(term), Index(index), EntryType::Normal, Bytes("x")};
}

Message append(std::uint64_t after, std::vector<Entry> entries) {
  return {.type = MessageType::MsgApp,
          .to = id(1),
          .from = id(2),
          .term = Term(5),
          .log_term = Term(1),
          .index = Index(after),
          .entries = Entries(std::move(entries))};
}

Message snapshot_of(std::uint64_t index, std::vector<NodeId> voters, std::uint64_t term = 5) {
  Snapshot snapshot;
  snapshot.index = Index(index);
  snapshot.term = Term(term);
  snapshot.conf_state.voters = std::move(voters);
  return {.type = MessageType::MsgSnap,
          .to = id(1),
          .from = id(2),
          .term = Term(5),
          .snapshot = std::make_shared<const Snapshot>(snapshot)};
}

}  // namespace

TEST_CASE("all messages between members survive encoding and decoding") {
  Options options;
  options.learners = {4};
  options.configure = [](Config& config) { config.pre_vote = true; };
  Cluster cluster(options);
  std::set<MessageType> seen;
  cluster.filter = [&](const Message& message) {
    seen.insert(message.type);
    const auto back = decode_message(encode(message));
    REQUIRE_MESSAGE(back.ok(), describe(message), ": ", back.error().message);
    EXPECT(describe(*back) == describe(message));
    EXPECT(encode(*back) == encode(message));
    return true;
  };
  cluster.elect(1);
  cluster.isolate(4);
  cluster.propose(1, "a");
  cluster.propose(2, std::string(300, 'b'));
  cluster.settle();
  MemoryStorage& storage = *cluster.member(1).storage;
  const ConfState now = cluster[1].conf_state();
  REQUIRE(storage.create_snapshot(cluster[1].applied(), now, Bytes("state")) == StorageError::None);
  REQUIRE(storage.compact(cluster[1].applied()) == StorageError::None);
  cluster.heal();
  for (int i = 0; i < 5; ++i) cluster.tick_all();
  cluster[2].read_index(7);
  cluster.settle();
  cluster[1].transfer_leadership(id(3));
  cluster.settle();
  EXPECT(cluster[3].role() == Role::Leader);
  for (const MessageType type :
       {MessageType::MsgProp, MessageType::MsgApp, MessageType::MsgAppResp, MessageType::MsgVote,
        MessageType::MsgVoteResp, MessageType::MsgPreVote, MessageType::MsgPreVoteResp,
        MessageType::MsgSnap, MessageType::MsgHeartbeat, MessageType::MsgHeartbeatResp,
        MessageType::MsgReadIndex, MessageType::MsgReadIndexResp, MessageType::MsgTimeoutNow}) {
    EXPECT_MESSAGE(seen.count(type) == 1, describe(type));
  }
}

TEST_CASE("a message that is too short, too long or of another version is refused") {
  const Bytes whole = encode(append(3, {entry(1, 4), entry(2, 5)}));
  for (std::size_t size = 0; size < whole.size(); ++size) {
    const auto cut = decode_message(whole.sub(0, size));
    REQUIRE_FALSE(cut.ok());
    EXPECT(cut.error().message.contains("expected"));
  }
  EXPECT_FALSE(decode_message(Bytes(whole.str() + "x")).ok());
  std::string newer = whole.str();
  newer[0] = 2;
  EXPECT(decode_message(Bytes(newer)).error().message == "message: expected version 1, got 2");
}

TEST_CASE("local messages cannot be decoded from bytes") {
  for (const MessageType type :
       {MessageType::MsgHup, MessageType::MsgStorageAppendResp, MessageType::MsgForgetLeader}) {
    Message message{.type = type, .to = id(1), .from = id(2)};
    EXPECT_FALSE(decode_message(encode(message)).ok());
  }
  EXPECT_FALSE(
      decode_message(encode({.type = MessageType::MsgAppResp, .to = id(1), .from = kAppendThread})).ok());
  EXPECT_FALSE(decode_message(encode({.type = MessageType::MsgAppResp, .to = id(1)})).ok());
}

TEST_CASE("a member refuses malformed messages and does not change") {
  Cluster cluster;
  cluster.elect(1);
  cluster.propose(1, "a");
  cluster.settle();
  const auto before = cluster[1].status();
  const Index beyond = Index(kMaxIndex.value() + 1);
  Message of_no_term = append(2, {entry(5, 3)});
  of_no_term.term = Term();
  const std::vector<Message> malformed{
      of_no_term,
      {.type = MessageType::MsgProp, .from = id(2)},
      append(2, {entry(1, 5)}),
      append(2, {entry(1, 3), entry(1, 5)}),
      append(2, {entry(2, 3), entry(1, 4)}),
      append(2, {entry(9, 3)}),
      append(beyond.value(), {}),
      snapshot_of(0, {id(1)}),
      snapshot_of(9, {}),
      snapshot_of(9, {id(1)}, 6),
      {.type = MessageType::MsgSnap, .from = id(2), .term = Term(5)},
      {.type = MessageType::MsgVote, .from = id(2), .term = Term(kMaxIndex.value() + 1)}};
  for (const Message& message : malformed) {
    CAPTURE(describe(message));
    EXPECT(mistake_in(message) != nullptr);
    EXPECT(cluster[1].step(message) == Refusal::Malformed);
    EXPECT(cluster[1].status().hard_state == before.hard_state);
    EXPECT(cluster[1].last_index() == before.last_index);
  }
}

TEST_CASE("a peer cannot match beyond the end of the leader's log") {
  Cluster cluster;
  cluster.elect(1);
  const Index last = cluster[1].last_index();
  cluster[1].step(
      {.type = MessageType::MsgAppResp, .from = id(2), .term = cluster[1].term(), .index = last + 9});
  EXPECT(cluster[1].match(id(2)) == last);
  cluster.propose(1, "a");
  cluster.settle();
  EXPECT(cluster.applied_text(2) == cluster.applied_text(1));
}

TEST_CASE("no bytes from strangers can crash a member") {
  raftarium::base::Prng prng(1);
  std::vector<std::string> sent;
  std::uint64_t decoded = 0;
  Cluster cluster;
  cluster.filter = [&](const Message& message) {
    sent.push_back(encode(message).str());
    std::string& bytes = sent[prng.below(static_cast<std::uint32_t>(sent.size()))];
    std::string changed = bytes;
    for (std::uint32_t i = prng.below(4); i-- > 0 && !changed.empty();) {
      changed[prng.below(static_cast<std::uint32_t>(changed.size()))] = static_cast<char>(prng.below(256));
    }
    const auto stranger = decode_message(Bytes(changed));
    if (stranger && stranger->to.value() <= 3) {
      ++decoded;
      cluster[stranger->to.value()].step(*stranger);
    }
    return true;
  };
  for (int i = 0; i < 2000; ++i) {
    cluster.tick_all();
    if (i % 3 == 0) cluster.propose(1 + prng.below(3), "x");
    if (sent.size() > 1000) sent.erase(sent.begin(), sent.begin() + 500);
  }
  EXPECT(decoded > 1000);
}
