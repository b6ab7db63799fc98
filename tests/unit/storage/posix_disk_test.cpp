// PosixDisk in a temporary directory.

#include "storage/posix_disk.h"

#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <utility>

#include "history.h"
#include "storage/without_signals.h"
#include "support/folder.h"
#include "support/skip.h"
#include "support/test.h"

using namespace raftarium;                 // NOLINT(google-build-using-namespace)
using namespace raftarium::storage;        // NOLINT(google-build-using-namespace)
using namespace raftarium::storage::test;  // NOLINT(google-build-using-namespace)

TEST_CASE("a member on a real directory: the same history, the same state, the same bytes as in memory") {
  const raftarium::test::Folder directory;
  const auto history = make_history(60, 4);
  const auto views = views_of(history);
  MemoryDisk memory;
  DurableStorage simulated = create(memory);
  {
    auto disk = PosixDisk::open_directory(directory.at("member"));
    REQUIRE(disk.ok());
    DurableStorage storage = create(**disk);
    for (std::size_t i = 0; i < history.size(); ++i) {
      REQUIRE(perform(history[i], storage).ok());
      REQUIRE(perform(history[i], simulated).ok());
      REQUIRE(view_of(storage) == view_of(simulated));
    }
  }
  auto disk = PosixDisk::open_directory(directory.at("member"));
  REQUIRE(disk.ok());
  const auto names = (*disk)->list();
  REQUIRE(names.ok());
  EXPECT(*names == memory.names());
  for (const std::string& name : *names) {
    const auto file = (*disk)->open(name, false);
    REQUIRE(file.ok());
    std::vector<std::uint8_t> bytes(*(*disk)->size(*file));
    REQUIRE(*(*disk)->read(*file, 0, bytes) == bytes.size());
    EXPECT_MESSAGE(bytes == memory.contents(name), name);
    (*disk)->close(*file);
  }
  const auto again = open(**disk);
  REQUIRE(again.ok());
  EXPECT(view_of(*again) == views.back());
}

TEST_CASE("a symbolic link to a directory is followed, one to nowhere is refused") {
  const raftarium::test::Folder directory;
  REQUIRE(::mkdir(directory.at("real").c_str(), 0700) == 0);
  REQUIRE(::symlink("real", directory.at("link").c_str()) == 0);
  auto disk = PosixDisk::open_directory(directory.at("link"));
  REQUIRE_MESSAGE(disk.ok(), disk.error().message);
  REQUIRE((*disk)->create("a").ok());
  EXPECT(::access(directory.at("real/a").c_str(), F_OK) == 0);
  EXPECT(PosixDisk::open_existing(directory.at("link")).ok());
  REQUIRE(::symlink("none", directory.at("broken").c_str()) == 0);
  EXPECT(PosixDisk::open_directory(directory.at("broken")).error().message ==
         "open " + directory.at("broken") + ": No such file or directory");
}

TEST_CASE("files are private, links to files are not followed, errors say operation, path and reason") {
  const raftarium::test::Folder directory;
  auto disk = PosixDisk::open_directory(directory.at("d"));
  REQUIRE(disk.ok());
  REQUIRE((*disk)->create("a").ok());
  struct stat status {};
  REQUIRE(::stat((directory.at("d/a")).c_str(), &status) == 0);
  EXPECT((status.st_mode & 0777U) == 0600U);
  REQUIRE(::stat((directory.at("d")).c_str(), &status) == 0);
  EXPECT((status.st_mode & 0777U) == 0700U);

  EXPECT((*disk)->create("a").error().message == "create " + (directory.at("d/a")) + ": File exists");
  EXPECT((*disk)->open("b", false).error().message ==
         "open " + (directory.at("d/b")) + ": No such file or directory");
  REQUIRE(::symlink((directory.at("d/a")).c_str(), (directory.at("d/link")).c_str()) == 0);
  EXPECT_FALSE((*disk)->open("link", true).ok());
  REQUIRE(::mkdir((directory.at("d/sub")).c_str(), 0700) == 0);
  EXPECT((*disk)->open("sub", false).error().message ==
         "open " + (directory.at("d/sub")) + ": not a regular file");
  EXPECT_FALSE(PosixDisk::open_existing(directory.at("none")).ok());
}

TEST_CASE("data after reserved space is found") {
  const raftarium::test::Folder directory;
  auto disk = PosixDisk::open_directory(directory.at("member"));
  REQUIRE(disk.ok());
  constexpr WalOptions kLarge{4U << 20U};
  {
    DurableStorage member = create(**disk, kLarge);
    Save save;
    save.entries = run(member.last_index().value() + 1, 3, 1);
    save.hard_state = hard_state(1, 1, 1);
    REQUIRE(member.save(save).ok());
  }
  const std::string name = segment_name(1);
  constexpr std::uint64_t kFar = (3U << 20U) + 77;
  const auto file = (*disk)->open(name, true);
  REQUIRE(file.ok());
  // After the records there is only reserved space. How much of it next_data() skips depends on the file system.
  REQUIRE((*disk)->next_data(*file, 0).ok());
  EXPECT(*(*disk)->next_data(*file, 0) == 0);
  EXPECT(*(*disk)->next_data(*file, 1U << 20U) <= *(*disk)->size(*file));
  REQUIRE((*disk)->write(*file, kFar, std::vector<std::uint8_t>{1}).ok());
  EXPECT(*(*disk)->next_data(*file, 1U << 20U) <= kFar);
  EXPECT(*(*disk)->next_data(*file, kFar) == kFar);
  (*disk)->close(*file);
  const auto again = open(**disk, kLarge);
  REQUIRE(again.ok());
  REQUIRE(again->report().torn.has_value());
  EXPECT(again->report().torn->to == kFar + 1);
}

TEST_CASE("zeros after small writes speed up syncs and do not change the contents") {
  const raftarium::test::Folder directory;
  auto disk = PosixDisk::open_directory(directory.at("member"));
  REQUIRE(disk.ok());
  constexpr std::uint64_t kSize = 1U << 20U;
  constexpr std::uint64_t kFar = 100'000;
  auto room = (*disk)->create("room");
  REQUIRE(room.ok());
  REQUIRE((*disk)->preallocate(*room, kSize).ok());
  std::vector<std::uint8_t> expected(*(*disk)->size(*room));
  const bool tells = !expected.empty() && *(*disk)->next_data(*room, 0) == kSize;
  const auto write = [&](std::uint64_t offset, std::uint8_t byte) {
    if (expected.size() < offset + 100) expected.resize(offset + 100);
    std::fill_n(expected.begin() + static_cast<std::ptrdiff_t>(offset), 100, byte);
    REQUIRE((*disk)->write(*room, offset, std::vector<std::uint8_t>(100, byte)).ok());
  };
  write(kFar, 1);
  (*disk)->close(*room);
  room = (*disk)->open("room", true);
  REQUIRE(room.ok());
  write(0, 2);
  write(100, 3);
  write(kSize - 100, 4);
  if (tells) EXPECT(*(*disk)->next_data(*room, 8192) == 8192);
  EXPECT(*(*disk)->size(*room) == expected.size());
  std::vector<std::uint8_t> found(expected.size());
  EXPECT(*(*disk)->read(*room, 0, found) == expected.size());
  EXPECT(found == expected);

  const auto growing = (*disk)->create("growing");
  REQUIRE(growing.ok());
  REQUIRE((*disk)->write(*growing, 0, std::vector<std::uint8_t>(100, 5)).ok());
  EXPECT(*(*disk)->size(*growing) == 100);
}

TEST_CASE("a pipe instead of a file is refused without waiting") {
  const raftarium::test::Folder directory;
  auto disk = PosixDisk::open_directory(directory.at("d"));
  REQUIRE(disk.ok());
  REQUIRE(::mkfifo((directory.at("d/00000001.wal")).c_str(), 0600) == 0);
  EXPECT((*disk)->open("00000001.wal", false).error().message ==
         "open " + (directory.at("d/00000001.wal")) + ": not a regular file");
}

TEST_CASE("a file system that cannot sync directories is refused, unless the program accepts that") {
  // /proc cannot sync directories, like shared folders of virtual machines. The warning shows that the name of an
  // existing directory is synced too, because its creator may have been killed before doing so.
  if (::access("/proc/sys", F_OK) != 0) {
    raftarium::test::skip("this system has no /proc");
    return;
  }
  const std::string refusal = "/proc/sys: this file system cannot make changes durable, ";
  EXPECT(PosixDisk::open_directory("/proc/sys").error().message.starts_with(refusal));
  EXPECT(
      PosixDisk::open_existing("/proc/sys").value()->sync_directory().error().message.starts_with(refusal));
  const auto disk = PosixDisk::open_directory("/proc/sys", PosixDisk::Syncs::BestEffort);
  REQUIRE(disk.ok());
  EXPECT((*disk)->warning().find("/proc: this file system cannot make changes durable, ") == 0);
  EXPECT((*disk)->sync_directory().ok());
  EXPECT((*disk)->warning().starts_with(refusal));

  const raftarium::test::Folder directory;
  const auto sound = PosixDisk::open_directory(directory.at("d"));
  REQUIRE(sound.ok());
  EXPECT((*sound)->sync_directory().ok());
  EXPECT((*sound)->warning().empty());
}

TEST_CASE("missing parents are created too, and only the directory itself is private") {
  const raftarium::test::Folder directory;
  const mode_t mask = ::umask(022);
  const auto disk = PosixDisk::open_directory(directory.at("a/b//c/"));
  ::umask(mask);
  REQUIRE(disk.ok());
  struct stat status {};
  for (const auto& [one, mode] : {std::pair{"a", 0755U}, {"a/b", 0755U}, {"a/b/c", 0700U}}) {
    const auto& name = one;  // structured bindings cannot be logged
    REQUIRE(::stat(directory.at(name).c_str(), &status) == 0);
    EXPECT_MESSAGE((status.st_mode & 0777U) == mode, name);
  }
  REQUIRE((*disk)->create("file").ok());
  EXPECT(PosixDisk::open_directory(directory.at("a/b/c/file/d")).error().message ==
         "open " + (directory.at("a/b/c/file")) + ": Not a directory");
}

namespace {
volatile std::sig_atomic_t heard = 0;
}

TEST_CASE("signals do not interrupt a sync, but are delivered after it") {
  const auto before = std::signal(SIGUSR1, [](int) { heard = heard + 1; });
  REQUIRE((before != SIG_ERR));
  errno = 0;
  const int result = sync_without_signals([] {
    ::raise(SIGUSR1);
    const bool early = heard != 0;
    errno = EIO;
    return early ? 1 : -1;
  });
  EXPECT(result == -1);
  EXPECT(errno == EIO);
  EXPECT(heard == 1);
  REQUIRE((std::signal(SIGUSR1, before) != SIG_ERR));
}

TEST_CASE("after a failed sync, all syncs fail until the file is opened again") {
  const raftarium::test::Folder directory;
  auto disk = PosixDisk::open_directory(directory.at("d"));
  REQUIRE(disk.ok());
  const auto file = (*disk)->create("file");
  REQUIRE(file.ok());
  const int fd = static_cast<int>(*file);
  const int spare = ::dup(fd);
  int broken[2];  // a pipe cannot be synced
  REQUIRE(::pipe(broken) == 0);
  REQUIRE(::dup2(broken[0], fd) == fd);
  EXPECT_FALSE((*disk)->sync(*file).ok());
  REQUIRE(::dup2(spare, fd) == fd);
  EXPECT((*disk)->sync(*file).error().message ==
         "sync " + (directory.at("d")) + "/file: Input/output error");
  (*disk)->close(*file);
  const auto again = (*disk)->open("file", true);
  REQUIRE(again.ok());
  EXPECT((*disk)->sync(*again).ok());
  for (const int open : {spare, broken[0], broken[1]}) ::close(open);
}

TEST_CASE("a second process is locked out until the first has ended") {
  const raftarium::test::Folder directory;
  int ready[2];
  int stop[2];
  REQUIRE(::pipe(ready) == 0);
  REQUIRE(::pipe(stop) == 0);
  const pid_t child = ::fork();
  REQUIRE(child >= 0);
  if (child == 0) {
    auto disk = PosixDisk::open_directory(directory.at("d"));
    const bool locked = disk.ok() && (*disk)->lock().ok();
    char byte = locked ? 'y' : 'n';
    if (::write(ready[1], &byte, 1) != 1 || ::read(stop[0], &byte, 1) != 1) ::_exit(1);
    ::_exit(0);
  }
  char byte = 0;
  REQUIRE(::read(ready[0], &byte, 1) == 1);
  REQUIRE(byte == 'y');
  auto disk = PosixDisk::open_directory(directory.at("d"));
  REQUIRE(disk.ok());
  EXPECT((*disk)->lock().error().message ==
         "lock " + (directory.at("d")) + ": in use by process " + std::to_string(child));
  REQUIRE(::write(stop[1], &byte, 1) == 1);
  int status = 0;
  REQUIRE(::waitpid(child, &status, 0) == child);
  EXPECT((*disk)->lock().ok());
  for (const int fd : {ready[0], ready[1], stop[0], stop[1]}) ::close(fd);
}
