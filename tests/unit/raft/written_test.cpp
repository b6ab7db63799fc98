// Only entries that were really written count as durable, whatever happens during the write.

#include <utility>

#include "cluster.h"
#include "support/test.h"

namespace raftarium::raft {

using testing::Cluster;
using testing::id;
using testing::Options;

namespace {

Options batching(std::vector<std::uint64_t> voters, bool async_storage_writes = false) {
  Options options;
  options.voters = std::move(voters);
  options.configure = [=](Config& c) {
    c.batch_appends = true;
    c.async_storage_writes = async_storage_writes;
  };
  return options;
}

class WriteTracer : public Observer {
 public:
  WriteTracer() { want_traces(true); }
  void observe(const Event&) override {}
};

}  // namespace

TEST_CASE("entries proposed between ready() and advance() do not count as written") {
  Cluster cluster(batching({1, 2, 3}));
  cluster.elect(1);
  cluster.propose(1, "a");
  const Ready ready = cluster[1].ready();
  cluster.propose(1, "b");
  cluster.member(1).storage->append(ready.entries);
  cluster[1].advance();
  EXPECT(cluster[1].match(id(1)) == ready.entries.back().index);
}

TEST_CASE("entries overwritten between ready() and advance() are handed out again") {
  Cluster cluster;
  const auto append = [&](Term term, std::uint64_t leader, EntryId before, std::vector<Entry> entries) {
    cluster[2].step({.type = MessageType::MsgApp,
                     .to = id(2),
                     .from = id(leader),
                     .term = term,
                     .log_term = before.term,
                     .index = before.index,
                     .entries = Entries(std::move(entries))});
  };
  append(Term(2), 1, {Term(1), Index(1)}, {{Term(2), Index(2)}, {Term(2), Index(3)}});
  cluster.member(2).storage->append(cluster[2].ready().entries);
  append(Term(3), 3, {Term(2), Index(2)}, {{Term(3), Index(3)}});
  cluster[2].advance();
  REQUIRE(cluster[2].has_ready());
  const Ready ready = cluster[2].ready();
  REQUIRE(ready.entries.size() == 1);
  EXPECT(ready.entries.front().id() == EntryId{Term(3), Index(3)});
}

TEST_CASE("a sole voter commits only after its write is reported as durable") {
  Cluster cluster(batching({1}, true));
  RawNode& node = cluster[1];
  std::vector<Message> writes;
  const auto run = [&] {
    while (node.has_ready()) {
      for (const Message& message : node.ready().messages) {
        if (message.to == kAppendThread) writes.push_back(message);
      }
    }
  };
  const auto sync = [&] {
    for (const Message& write : std::exchange(writes, {})) {
      cluster.member(1).storage->append(write.entries);
      for (const Message& answer : write.responses) node.step(answer);
    }
    run();
  };
  node.campaign();
  run();
  while (!writes.empty()) sync();
  REQUIRE(node.role() == Role::Leader);
  const Index before = node.commit();
  cluster.propose(1, "a");
  run();
  EXPECT(node.commit() == before);
  sync();
  EXPECT(node.commit() == before + 1);
}

TEST_CASE("a leader that is traced from now on counts what it was writing") {
  Cluster cluster(batching({1}));
  cluster.elect(1);
  cluster.propose(1, "a");
  WriteTracer tracer;
  cluster[1].rebind(*cluster.member(1).storage, &tracer);
  cluster.settle();
  EXPECT(cluster[1].commit() == cluster[1].last_index());
  cluster[1].rebind(*cluster.member(1).storage, nullptr);
}

}  // namespace raftarium::raft
