// One member on a directory: it elects itself, writes, and still has the value after a restart.

#include <iostream>
#include <memory>
#include <string>

#include "member/member.h"
#include "storage/posix_disk.h"

// Programs may define macros with the names of ours.
#define CHECK(condition) \
  if (!(condition)) return fail(#condition)

namespace {

int fail(const std::string& what) {
  std::cerr << what << "\n";
  return 1;
}

}  // namespace

int main(int argc, char** argv) {
  namespace raft = raftarium::raft;
  namespace member = raftarium::member;
  CHECK(argc == 2);
  auto disk = raftarium::storage::PosixDisk::open_directory(argv[1]);
  if (!disk) return fail(disk.error().message);
  raft::Snapshot first;
  first.index = raft::Index(1);
  first.term = raft::Term(1);
  first.conf_state.voters = {raft::NodeId(1)};
  const raft::Config config = raft::Config::recommended(raft::NodeId(1));
  member::Options options;
  options.first = std::make_shared<const raft::Snapshot>(first);
  options.cluster = 7;
  options.must_exist = false;
  options.first_start = member::FirstStart::Found;
  auto started = member::Member::start(config, **disk, options);
  if (!started) return fail(started.error().message);

  member::Member& one = *started;
  member::Output output;
  const auto work = [&] {
    for (one.pump(output); one.wants_sync(); one.pump(output)) one.sync_now();
  };
  CHECK(one.campaign() == raft::Refusal::None);
  work();
  const member::Ticket ticket = one.submit({.key = "greeting", .value = "hello"});
  work();
  CHECK(output.finished.size() == 1 && output.finished[0].ticket == ticket);
  CHECK(output.finished[0].end == member::RequestEnd::Committed);

  one.crash();
  const auto again = one.restart();
  if (!again) return fail(again.error().message);
  CHECK(one.campaign() == raft::Refusal::None);
  work();
  CHECK(one.store().find("greeting") != nullptr);
  std::cout << one.store().find("greeting")->value << "\n";
}
