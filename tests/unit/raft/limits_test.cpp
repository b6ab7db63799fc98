// The core at the real size limits of messages, which tests/simulation scales down.

#include <string>
#include <vector>

#include "cluster.h"
#include "raft/message.h"
#include "support/seeds.h"
#include "support/test.h"

namespace raftarium::raft::testing {
namespace {

TEST_CASE("a leader sends no more entries than a follower decodes" * doctest::skip(test::kSanitized)) {
  Cluster cluster({.voters = {1}, .learners = {2}, .configure = [](Config& config) {
                     config.max_size_per_msg = kNoLimit;
                   }});
  cluster.elect(1);
  std::vector<base::Bytes> batch(kMaxMessageEntries + 1);
  EXPECT(cluster[2].propose(batch) == Refusal::TooLarge);
  cluster.filter = [](const Message& message) { return decode_message(encode(message)).ok(); };
  REQUIRE(cluster[1].propose(batch) == Refusal::None);
  cluster.settle();
  EXPECT(cluster[2].last_index() == cluster[1].last_index());
}

TEST_CASE("a configuration gets no more members than a snapshot takes") {
  Cluster cluster({.voters = {1}, .learners = {}});
  ConfChange change{.transition = ConfChangeTransition::JointExplicit};
  for (std::uint64_t n = 2; n <= kMaxMembers; ++n)
    change.changes.push_back({ConfChangeType::AddLearnerNode, id(n)});
  RawNode full = cluster[1];
  EXPECT(full.apply_conf_change(change).learners.size() == kMaxMembers - 1);
  change.changes.push_back({ConfChangeType::AddLearnerNode, id(kMaxMembers + 1)});
  cluster.elect(1);
  EXPECT(cluster[1].propose_conf_change(change) == Refusal::BadConfChange);
  EXPECT(cluster[1].apply_conf_change(change).learners.empty());
}

TEST_CASE("the decoder reads the extension, and skips the fields of a later release") {
  Message vote{.type = MessageType::MsgVote, .to = id(1), .from = id(2), .term = Term(5)};
  std::string bytes = encode(vote).str();
  bytes[2] |= 16;
  EXPECT(encode(decode_message(base::Bytes(bytes + '\0')).value()) == encode(vote));
  const auto extended = decode_message(base::Bytes(bytes + "\5\7\6new"));
  REQUIRE_MESSAGE(extended.ok(), extended.error().message);
  vote.cluster = 7;
  vote.lease_us = 6;
  EXPECT(encode(*extended) == encode(vote));
  for (const char* wrong : {"", "\4new", "\2new", "\1\x81\1"})
    EXPECT_FALSE(decode_message(base::Bytes(bytes + wrong)).ok());
  vote.cluster = ~std::uint64_t{0};
  vote.lease_us = ~std::uint32_t{0};
  const Message large = decode_message(encode(vote)).value();
  EXPECT((large.cluster == vote.cluster && large.lease_us == vote.lease_us));
}

}  // namespace
}  // namespace raftarium::raft::testing
