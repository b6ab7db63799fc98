// counter DIR LIFE: one member with a state machine of its own. Adds 1 to 10 to its counter, and prints the sum.

#include <iostream>
#include <memory>
#include <string>

#include "member/basic_member_inl.h"
#include "storage/posix_disk.h"

namespace {

namespace base = raftarium::base;
namespace member = raftarium::member;
namespace raft = raftarium::raft;

struct Counter {
  using Command = std::int64_t;
  using Outcome = std::int64_t;
  using Query = member::Nothing;
  using Reply = std::int64_t;

  static base::Bytes encode(const Command& command) { return base::Bytes(std::to_string(command)); }
  static base::Result<Command> decode(const base::Bytes& bytes) {
    return std::stoll(std::string(bytes.view()));
  }
  Outcome apply(std::uint64_t /*index*/, const Command& command) { return sum += command; }
  Reply read(const Query& /*query*/) const { return sum; }
  base::Status save(base::PartSink& sink) const { return sink.write(std::to_string(sum)); }
  static base::Result<Counter> load(base::PartSource& source) {
    const auto part = source.next();
    if (!part) return part.error();
    return Counter{std::stoll(std::string(*part))};
  }

  std::int64_t sum = 0;
};

int fail(const std::string& why) {
  std::cerr << why << "\n";
  return 1;
}

}  // namespace

int main(int argc, char** argv) {
  if (argc != 3) return fail("expected a directory and the number of this start");
  auto disk = raftarium::storage::PosixDisk::open_directory(argv[1]);
  if (!disk) return fail(disk.error().message);
  raft::Config config;
  config.id = raft::NodeId(1);
  member::Options options;
  options.first = std::make_shared<const raft::Snapshot>(raft::Snapshot{
      .index = raft::Index(1), .term = raft::Term(1), .conf_state = {.voters = {config.id}}});
  options.cluster = 42;
  options.wal.segment_bytes = 4096;
  options.snapshot = {.entries = 4, .bytes = 0, .keep_entries = 1};
  options.request_timeout_ticks = 100;
  options.life = static_cast<std::uint32_t>(std::stoul(argv[2]));
  auto started = member::BasicMember<Counter>::start(config, **disk, options);
  if (!started) return fail(started.error().message);

  member::BasicMember<Counter>& one = *started;
  member::BasicOutput<Counter> output;
  const auto work = [&] {
    for (one.pump(output); one.wants_sync(); one.pump(output)) {
      const raftarium::storage::Wal::SyncTicket ticket = one.begin_sync();
      one.finish_sync(ticket, (*disk)->sync(ticket.file));
    }
  };
  work();
  one.campaign();
  work();
  for (std::int64_t number = 1; number <= 10; ++number) {
    one.submit(number);
    work();
  }
  one.read(member::ReadMode::Linearizable, {});
  work();
  if (output.answers.size() != 1 || output.compactions.empty())
    return fail("expected an answer and a snapshot");
  std::cout << output.answers.front().result << "\n";
}
