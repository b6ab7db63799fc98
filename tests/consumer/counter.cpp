// counter CLUSTER DIR [--new]: one member with a state machine of its own. Adds 1 to 10 to its counter, and prints the
// sum. CLUSTER is a number that no other cluster has. Give --new at the first start.

#include <charconv>
#include <cstdint>
#include <iostream>
#include <memory>
#include <string>
#include <string_view>

#include "member/basic_member_inl.h"
#include "storage/posix_disk.h"

namespace {

namespace base = raftarium::base;
namespace member = raftarium::member;
namespace raft = raftarium::raft;

base::Result<std::uint64_t> parse_number(std::string_view text) {
  std::uint64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc() || end != text.data() + text.size()) return base::Error{"expected a number"};
  return number;
}

struct Counter {
  using Command = std::uint64_t;
  using Outcome = std::uint64_t;
  using Query = member::Nothing;
  using Reply = std::uint64_t;

  static base::Bytes encode(const Command& command) { return base::Bytes(std::to_string(command)); }
  static base::Result<Command> decode(const base::Bytes& bytes) { return parse_number(bytes.view()); }
  Outcome apply(std::uint64_t /*index*/, const Command& command) { return sum += command; }
  Reply read(const Query& /*query*/) const { return sum; }
  base::Status save(base::PartSink& sink) const { return sink.write(std::to_string(sum)); }
  static base::Result<Counter> load(base::PartSource& source) {
    std::string text;
    while (text.size() < source.size()) {
      const auto part = source.next();
      if (!part) return part.error();
      text += *part;
    }
    const auto saved = parse_number(text);
    if (!saved) return saved.error();
    return Counter{*saved};
  }

  std::uint64_t sum = 0;
};

int fail(const std::string& why) {
  std::cerr << why << "\n";
  return 1;
}

}  // namespace

int main(int argc, char** argv) {
  const bool is_new = argc == 4 && std::string_view(argv[3]) == "--new";
  if (argc != 3 && !is_new) return fail("usage: counter CLUSTER DIR [--new]");
  const auto cluster = parse_number(argv[1]);
  if (!cluster) return fail("CLUSTER: " + cluster.error().message);
  auto disk = raftarium::storage::PosixDisk::open_directory(argv[2]);
  if (!disk) return fail(disk.error().message);
  const raft::Config config = raft::Config::recommended(raft::NodeId(1));
  member::Options options;
  options.first =
      std::make_shared<const raft::Snapshot>(raft::Snapshot{.conf_state = {.voters = {config.id}}});
  options.cluster = *cluster;
  options.must_exist = !is_new;
  options.first_start = member::FirstStart::Found;
  options.snapshot.entries = 4;
  auto started = member::BasicMember<Counter>::start(config, **disk, options);
  if (!started) return fail(started.error().message);

  // With more members, also send output.messages, and call step() and tick().
  member::BasicMember<Counter>& one = *started;
  member::BasicOutput<Counter> output;
  const auto work = [&] {
    for (one.pump(output); one.wants_sync(); one.pump(output)) {
      const auto ticket = one.begin_sync();
      one.finish_sync(ticket, ticket.run(**disk));
    }
  };
  one.campaign();
  work();
  for (std::uint64_t number = 1; number <= 10; ++number) {
    one.submit(number);
    work();
  }
  one.read(member::ReadMode::Linearizable, {});
  work();
  if (one.failure()) return fail(one.failure()->message);
  if (output.answers.empty()) return fail("the read got no answer");
  std::cout << output.answers.front().result << "\n";
}
