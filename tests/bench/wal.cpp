// The write-ahead log on the real disk, in the system's temporary directory (TMPDIR): synced saves, saves without a
// sync, reading back, and recovery of a large log. Each is compared with the system's own time to write or read as
// many bytes.

#include <fcntl.h>
#include <malloc.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <fstream>
#include <iostream>
#include <limits>
#include <memory>
#include <string>
#include <vector>

#include "base/crc32c.h"
#include "bench/bench.h"
#include "storage/durable_storage.h"
#include "storage/posix_disk.h"
#include "storage/snapshot_store.h"
#include "support/temporary_folder.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)

namespace {

constexpr storage::Identity kIdentity{1, raft::NodeId(1)};
constexpr storage::WalOptions kOptions;

[[noreturn]] void give_up(const std::string& why) {
  std::cerr << "bench wal: " << why << '\n';
  std::exit(2);
}
void must(const base::Status& status) {
  if (!status) give_up(status.error().message);
}
template <class T>
T must(base::Result<T> result) {
  if (!result) give_up(result.error().message);
  return std::move(*result);
}

double seconds_now() {
  return std::chrono::duration<double>(std::chrono::steady_clock::now().time_since_epoch()).count();
}

std::shared_ptr<const raft::Snapshot> snapshot_at(std::uint64_t index) {
  raft::Snapshot snapshot;
  snapshot.index = raft::Index(index);
  snapshot.term = raft::Term(1);
  snapshot.conf_state.voters = {kIdentity.member};
  return std::make_shared<const raft::Snapshot>(std::move(snapshot));
}

// Makes entries as a leader does: they share existing payloads.
raft::Entries batch_at(std::uint64_t first, std::size_t count, const base::Bytes& payload) {
  raft::EntryArena entries(count);
  for (std::size_t i = 0; i < count; ++i) {
    entries.push({raft::Term(1), raft::Index(first + i), raft::EntryType::Normal, payload});
  }
  return entries.all();
}

base::Bytes payload_of(std::size_t bytes) { return base::Bytes(std::string(bytes, 'p')); }

// Median times of a save, and of a raw write of as many bytes.
struct Synced {
  double save_us = 0;
  double raw_us = 0;
  double writes = 0;  // per save
  double syncs = 0;
};

// Alternates saves of the log and raw writes with fdatasync, so that changes in the disk's speed affect both alike.
Synced synced(std::size_t batch, int rounds) {
  const test::TemporaryFolder directory;
  auto disk = must(storage::PosixDisk::open_directory(directory.path() + "/member"));
  auto member = must(storage::DurableStorage::create(*disk, kIdentity, kOptions, snapshot_at(1)));
  const int raw = ::open((directory.path() + "/raw").c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
  if (raw < 0 || ::fallocate(raw, 0, 0, static_cast<off_t>(kOptions.segment_bytes)) != 0 ||
      ::fsync(raw) != 0) {
    give_up("the raw file cannot be made");
  }
  const base::Bytes payload = payload_of(128);
  std::vector<double> ours;
  std::vector<double> theirs;
  std::vector<char> bytes;
  off_t raw_offset = 0;
  // The first save of a term also stores the vote, which is not part of the steady state.
  storage::Save vote;
  vote.hard_state = {raft::Term(1), kIdentity.member, member.last_index()};
  must(member.save(vote));
  const std::uint64_t writes = disk->writes();
  const std::uint64_t syncs = disk->syncs();
  for (int round = 0; round < rounds; ++round) {
    storage::Save save;
    save.entries = batch_at(member.last_index().value() + 1, batch, payload);
    save.hard_state = {raft::Term(1), kIdentity.member, member.last_index()};
    const std::uint64_t before = member.wal().offset();
    const double start = seconds_now();
    must(member.save(save));
    const double middle = seconds_now();
    bytes.assign(static_cast<std::size_t>(member.wal().offset() - before), 'r');
    if (raw_offset + static_cast<off_t>(bytes.size()) > static_cast<off_t>(kOptions.segment_bytes))
      raw_offset = 0;
    const double begin = seconds_now();
    if (::pwrite(raw, bytes.data(), bytes.size(), raw_offset) != static_cast<ssize_t>(bytes.size()) ||
        ::fdatasync(raw) != 0) {
      give_up("the raw file cannot be written");
    }
    theirs.push_back(seconds_now() - begin);
    raw_offset += static_cast<off_t>(bytes.size());
    ours.push_back(middle - start);
  }
  ::close(raw);
  const auto middle_of = [](std::vector<double>& times) {
    std::nth_element(times.begin(), times.begin() + static_cast<std::ptrdiff_t>(times.size() / 2),
                     times.end());
    return times[times.size() / 2];
  };
  return {middle_of(ours) * 1e6, middle_of(theirs) * 1e6,
          static_cast<double>(disk->writes() - writes) / rounds,
          static_cast<double>(disk->syncs() - syncs) / rounds};
}

// Writes `bytes` of payload in saves without a sync, and returns entries per second of processor time. Sets
// `save_bytes` to the size of a save in the file.
double unsynced_rate(std::size_t batch, std::size_t payload_bytes, std::size_t bytes,
                     std::size_t& save_bytes) {
  const test::TemporaryFolder directory;
  auto disk = must(storage::PosixDisk::open_directory(directory.path() + "/member"));
  auto wal = must(storage::Wal::create(*disk, kIdentity, kOptions, {raft::Term(1), raft::Index(1)},
                                       {raft::Term(1), kIdentity.member, raft::Index(1)}));
  const base::Bytes payload = payload_of(payload_bytes);
  std::uint64_t last = 1;
  const std::size_t count = bytes / payload_bytes / batch * batch;
  const std::uint64_t before = wal.offset();
  const double start = bench::cpu_seconds();
  for (std::size_t done = 0; done < count; done += batch) {
    storage::WalSave save;
    save.entries = batch_at(last + 1, batch, payload);
    last += batch;
    save.hard_state = {raft::Term(1), kIdentity.member, raft::Index(last)};
    must(wal.append(save));
    if (done == 0) save_bytes = static_cast<std::size_t>(wal.offset() - before);
  }
  return static_cast<double>(count) / (bench::cpu_seconds() - start);
}

// Returns raw writes per second of processor time, into a file that is preallocated like a segment.
double writes_alone(std::size_t count, std::size_t bytes_each) {
  const test::TemporaryFolder directory;
  auto disk = must(storage::PosixDisk::open_directory(directory.path() + "/raw"));
  const storage::File file = must(disk->create("raw"));
  must(disk->preallocate(file, count * bytes_each));
  const std::vector<std::uint8_t> bytes(bytes_each, 'r');
  const double start = bench::cpu_seconds();
  for (std::size_t i = 0; i < count; ++i) must(disk->write(file, i * bytes_each, bytes));
  const double took = bench::cpu_seconds() - start;
  disk->close(file);
  return static_cast<double>(count) / took;
}

// Returns the seconds to read every byte of the log and compute one checksum, keeping nothing.
double read_alone(storage::Disk& disk) {
  std::vector<std::uint8_t> piece(256U << 10U);
  std::uint32_t crc = 0;
  const double start = bench::cpu_seconds();
  for (const std::uint64_t sequence : must(storage::list_segments(must(disk.list())))) {
    const storage::File file = must(disk.open(storage::segment_name(sequence), false));
    std::uint64_t offset = 0;
    while (const std::size_t got = must(disk.read(file, offset, piece))) {
      crc = base::crc32c(std::span(piece).first(got), crc);
      offset += got;
    }
    disk.close(file);
  }
  if (crc == 0) give_up("a checksum of nothing");
  return bench::cpu_seconds() - start;
}

// Writes a log with `bytes` of payload, without a member. As in a member's log, the last save records that the
// earlier ones are durable. Otherwise opening the log would rewrite them.
std::uint64_t write_log(storage::Disk& disk, std::size_t payload_bytes, std::size_t bytes) {
  must(storage::write_snapshot_file(disk, *snapshot_at(1), kIdentity));
  auto wal = must(storage::Wal::create(disk, kIdentity, kOptions, {raft::Term(1), raft::Index(1)},
                                       {raft::Term(1), kIdentity.member, raft::Index(1)}));
  const base::Bytes payload = payload_of(payload_bytes);
  const std::uint64_t count = bytes / payload_bytes;
  std::uint64_t last = 1;
  while (last <= count) {
    storage::WalSave save;
    save.entries = batch_at(last + 1, 1000, payload);
    last += 1000;
    save.hard_state = {raft::Term(1), kIdentity.member, raft::Index(last)};
    must(wal.append(save));
  }
  must(wal.sync());
  storage::WalSave end;
  end.hard_state = {raft::Term(1), kIdentity.member, raft::Index(last)};
  must(wal.append(end));
  must(wal.sync());
  return last;
}

// Opens a member's log from the page cache. Returns MB of payload per second of processor time.
double read_rate(storage::Disk& disk, std::size_t payload_bytes, std::uint64_t last) {
  const double start = bench::cpu_seconds();
  const auto member = must(storage::DurableStorage::open(disk, kIdentity, kOptions));
  const double took = bench::cpu_seconds() - start;
  if (member.last_index() != raft::Index(last)) give_up("not everything was read back");
  return static_cast<double>((last - 1) * payload_bytes) / took / 1e6;
}

struct Recovery {
  double seconds = 0;     // of processor time
  double peak_bytes = 0;  // by which the process grew
};

double resident_bytes() {
  std::ifstream statm("/proc/self/statm");
  double pages = 0;
  double resident = 0;
  statm >> pages >> resident;
  return resident * static_cast<double>(::sysconf(_SC_PAGESIZE));
}

// Recovers in a child process, whose peak memory nothing else has raised.
Recovery recover(const std::string& directory, std::uint64_t last) {
  int result[2];
  if (::pipe(result) != 0) give_up("no pipe");
  const pid_t child = ::fork();
  if (child < 0) give_up("no process");
  if (child == 0) {
    const auto peak = [] {
      rusage usage{};
      ::getrusage(RUSAGE_SELF, &usage);
      return static_cast<double>(usage.ru_maxrss) * 1024;
    };
    ::malloc_trim(0);  // otherwise recovery would reuse freed memory, which the peak does not show
    auto disk = must(storage::PosixDisk::open_existing(directory));
    Recovery recovery;
    const double before = resident_bytes();
    const double start = bench::cpu_seconds();
    const auto member = must(storage::DurableStorage::open(*disk, kIdentity, kOptions));
    recovery.seconds = bench::cpu_seconds() - start;
    recovery.peak_bytes = peak() - before;
    if (member.last_index() != raft::Index(last)) give_up("not everything was recovered");
    const bool sent = ::write(result[1], &recovery, sizeof recovery) == sizeof recovery;
    ::_exit(sent ? 0 : 2);
  }
  Recovery recovery;
  if (::read(result[0], &recovery, sizeof recovery) != sizeof recovery) give_up("recovery failed");
  int status = 0;
  ::waitpid(child, &status, 0);
  ::close(result[0]);
  ::close(result[1]);
  return recovery;
}

void add_synced(bench::Report& report) {
  struct Case {
    unsigned batch;
    double goal;
    int rounds;
  };
  for (const Case& one : {Case{1, 0.95, 101}, Case{100, 0.95, 101}, Case{1000, 0.87, 41}}) {
    const std::string metric = "synced save of " + std::to_string(one.batch) + " x 128 B";
    if (!report.wants(metric + ", time")) continue;
    Synced last;
    const auto save = [&] {
      last = synced(one.batch, one.rounds);
      return last.save_us;
    };
    report.compare({metric + ", time", "us", bench::lower()}, save,
                   {{"a raw write + fdatasync", bench::at_least(one.goal), [&] { return last.raw_us; }},
                    {"etcd 3.4", bench::higher()}});
    report.add({metric + ", writes", "", bench::count_at_most(1), last.writes});
    report.add({metric + ", syncs", "", bench::count_at_most(1), last.syncs});
  }
}

void add_unsynced(bench::Report& report) {
  constexpr std::size_t kSmall = 16U << 20U;
  constexpr std::size_t kLarge = 128U << 20U;
  struct Case {
    unsigned batch;
    std::size_t bytes;
    double raw_goal;
    double etcd_goal;
  };
  for (const Case& one :
       {Case{1, kSmall, 0.7, 2.5}, Case{100, kLarge, 0.3, 3.0}, Case{1000, kLarge, 0.3, 3.0}}) {
    std::size_t save_bytes = 0;
    const auto rate = [&] { return unsynced_rate(one.batch, 128, one.bytes, save_bytes); };
    const auto raw = [&] { return writes_alone(one.bytes / 128 / one.batch, save_bytes) * one.batch; };
    report.compare(
        {"save of " + std::to_string(one.batch) + " x 128 B without a sync", "entries/s", bench::higher()},
        rate,
        {{"the writes alone", bench::at_least(one.raw_goal), raw},
         {"etcd 3.4", bench::at_least(one.etcd_goal)}});
  }
}

// Reuses memory of the process, because etcd's runtime also returns none to the system. A separate figure shows the
// rate with fresh memory, which the system has to provide first.
void add_read(bench::Report& report, int repeats) {
  struct Case {
    std::size_t bytes;
    double etcd_goal;
  };
  for (const Case& one : {Case{128, 10}, Case{1024, 9}}) {
    const std::string metric = "read back, " + std::to_string(one.bytes) + " B";
    if (!report.wants(metric)) continue;
    const test::TemporaryFolder directory;
    auto disk = must(storage::PosixDisk::open_directory(directory.path() + "/member"));
    const std::uint64_t last = write_log(*disk, one.bytes, 256U << 20U);
    const auto rate = [&] { return read_rate(*disk, one.bytes, last); };
    const auto raw = [&] { return static_cast<double>((last - 1) * one.bytes) / read_alone(*disk) / 1e6; };
    const double fresh = bench::median(repeats, rate);
    ::mallopt(M_MMAP_THRESHOLD, 32 << 20);
    ::mallopt(M_TRIM_THRESHOLD, std::numeric_limits<int>::max());
    report.compare({metric, "MB/s", bench::higher()}, rate,
                   {{"reading and a checksum", bench::at_least(0.5), raw},
                    {"etcd 3.4", bench::at_least(one.etcd_goal)}});
    ::mallopt(M_TRIM_THRESHOLD, 0);
    ::malloc_trim(0);
    report.add({metric + ", into fresh memory", "MB/s", {}, fresh});
  }
}

// A log of 1 GB. A snapshot covers nine tenths of it, so recovery keeps one tenth.
void add_recovery(bench::Report& report) {
  const std::string metric = "recovery of a 1 GB log";
  if (!report.wants(metric + ", processor time")) return;
  constexpr std::size_t kPayloadBytes = 1024;
  const test::TemporaryFolder directory;
  const std::string path = directory.path() + "/member";
  std::uint64_t last = 0;
  std::uint64_t covered = 0;
  {
    auto disk = must(storage::PosixDisk::open_directory(path));
    last = write_log(*disk, kPayloadBytes, std::size_t{1} << 30U);
    covered = last / 10 * 9;
    const auto names = must(disk->list());
    const auto sequences = must(storage::list_segments(names));
    storage::WalReplay replay(snapshot_at(covered));
    const auto end = must(storage::read_wal(*disk, sequences, kIdentity, replay));
    auto wal = must(storage::Wal::resume(*disk, kOptions, end, replay, replay.marks()));
    must(storage::write_snapshot_file(*disk, *snapshot_at(covered), kIdentity));
    must(disk->sync_directory());
    storage::WalSave save;
    save.snapshot = storage::Mark{raft::Term(1), raft::Index(covered)};
    must(wal.append(save));
    must(wal.sync());
  }
  const auto disk = must(storage::PosixDisk::open_existing(path));
  Recovery recovery;
  const auto seconds = [&] {
    recovery = recover(path, last);
    return recovery.seconds;
  };
  report.compare({metric + ", processor time", "s", bench::lower()}, seconds,
                 {{"reading and a checksum", bench::at_least(0.5), [&] { return read_alone(*disk); }}});
  const double live = static_cast<double>((last - covered) * kPayloadBytes);
  report.add({metric + ", memory for each byte of the live log", "B", bench::at_most(1.5),
              recovery.peak_bytes / live});
}

}  // namespace

int main(int argc, char** argv) {
  const auto options = bench::parse_options(argc, argv);
  if (!options) return 2;
  bench::Report report("wal", *options);
  add_recovery(report);  // first, because it measures memory, and the others leave some behind
  add_synced(report);
  add_unsynced(report);
  add_read(report, options->repeats);
  return report.finish();
}
