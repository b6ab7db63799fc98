// Three members on this machine with a store of 4 GB (RAFTARIUM_BENCH_GB), which takes writes while each member makes
// a snapshot. Meanwhile a thread keeps writing and syncing as many bytes to the same disk. An ideal store would
// answer a write as soon as the first of these syncs that began after it has finished.

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <string>
#include <thread>
#include <vector>

#include "bench/bench.h"
#include "load.h"
#include "process.h"
#include "support/temporary_folder.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)

namespace {

using Clock = bench::Load::Clock;

constexpr unsigned kPort = 24500;
constexpr std::size_t kMembers = 3;
constexpr std::size_t kValueBytes = 32U << 10U;
constexpr std::uint64_t kGigabyte = 1'000'000'000;
constexpr double kMaxSeconds = 600;

struct Span {
  Clock::time_point begun;
  Clock::time_point ended;
};

double milliseconds(Clock::duration time) {
  return std::chrono::duration<double, std::milli>(time).count();
}

// Writes and syncs a value again and again until end().
class DiskAlone {
 public:
  explicit DiskAlone(const std::string& directory) {
    thread_ = std::thread([this, path = directory + "/alone"] {
      const int file = ::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
      const std::string value(kValueBytes, 'v');
      for (off_t at = 0; !ends_; at = (at + static_cast<off_t>(value.size())) % (64 << 20)) {
        const Clock::time_point begun = Clock::now();
        if (::pwrite(file, value.data(), value.size(), at) < 0 || ::fdatasync(file) != 0) break;
        syncs_.push_back({begun, Clock::now()});
      }
      ::close(file);
    });
  }
  // Stops, and returns the syncs in order of time.
  std::vector<Span> end() {
    ends_ = true;
    thread_.join();
    return std::move(syncs_);
  }

 private:
  std::atomic<bool> ends_ = false;
  std::vector<Span> syncs_;
  std::thread thread_;
};

// The newest snapshot of each member.
std::vector<std::string> snapshots(const std::string& directory) {
  std::vector<std::string> newest(kMembers);
  for (std::size_t i = 0; i < kMembers; ++i) {
    for (const auto& file : std::filesystem::directory_iterator(directory + "/S" + std::to_string(i + 1))) {
      if (file.path().extension() == ".snap")
        newest[i] = std::max(newest[i], file.path().filename().string());
    }
  }
  return newest;
}

// The longest write, and the longest time that these writes would have taken on the bare disk, in ms.
struct Longest {
  double write = 0;
  double disk = 0;
};

Longest compare(const std::vector<Span>& writes, const std::vector<Span>& syncs) {
  Longest longest;
  for (const Span& write : writes) {
    longest.write = std::max(longest.write, milliseconds(write.ended - write.begun));
    const auto next = std::ranges::lower_bound(syncs, write.begun, {}, &Span::begun);
    if (next != syncs.end()) longest.disk = std::max(longest.disk, milliseconds(next->ended - write.begun));
  }
  return longest;
}

}  // namespace

int main(int argc, char** argv) {
  const auto options = bench::parse_options(argc, argv);
  if (!options) return 2;
  const char* wanted = std::getenv("RAFTARIUM_BENCH_GB");
  const double gigabytes = wanted != nullptr ? std::max(0.1, std::atof(wanted)) : 4;
  const auto bytes = static_cast<std::uint64_t>(gigabytes * static_cast<double>(kGigabyte));
  const test::TemporaryFolder directory;
  // The state, a quarter of it in the log, and the snapshot that is being written.
  const std::uint64_t memory = static_cast<std::uint64_t>(::sysconf(_SC_PHYS_PAGES)) *
                               static_cast<std::uint64_t>(::sysconf(_SC_PAGESIZE));
  const std::uint64_t disk = std::filesystem::space(directory.path()).available;
  if (memory < kMembers * bytes * 3 / 2 || disk < kMembers * bytes * 4) {
    std::cerr << "bench large: left out, for a store of " << gigabytes << " GB on three members needs "
              << kMembers * bytes * 3 / 2 / kGigabyte << " GB of memory and "
              << kMembers * bytes * 4 / kGigabyte << " GB in "
              << std::filesystem::temp_directory_path().string() << "; RAFTARIUM_BENCH_GB=1 takes less\n";
    return 0;
  }
  const std::string data = directory.path() + "/three";
  const bench::Process cluster({bench::cluster_program(), "--data", data, "--port", std::to_string(kPort)});
  bench::Load load{.ports = {kPort + 1, kPort + 2, kPort + 3}, .value_bytes = kValueBytes};
  if (!bench::is_up(load)) {
    std::cerr << "bench large: three members from port " << kPort + 1 << " on do not answer\n";
    return 2;
  }

  load.keys = bytes / kValueBytes;
  load.clients = 64;
  load.warm_up_seconds = 0;
  load.seconds = kMaxSeconds;
  std::uint64_t written = 0;
  load.told = [&](Clock::time_point, Clock::time_point) { return ++written < load.keys; };
  const Clock::time_point begun = Clock::now();
  const bench::Service filled = bench::measure(load);
  std::cerr << "bench large: " << written << " values of " << kValueBytes << " bytes were written in "
            << milliseconds(Clock::now() - begun) / 1000 << " s\n";
  if (!filled.error.empty() || written < load.keys) {
    std::cerr << "bench large: the store could not be filled: " << filled.error << "\n";
    return 2;
  }

  const std::vector<std::string> before = snapshots(data);
  std::vector<Span> writes;
  Clock::time_point looked = Clock::now();
  load.clients = 8;
  load.told = [&](Clock::time_point asked, Clock::time_point answered) {
    writes.push_back({asked, answered});
    if (answered - looked < std::chrono::seconds(1)) return true;
    looked = answered;
    const std::vector<std::string> now = snapshots(data);
    bool all = true;
    for (std::size_t i = 0; i < kMembers; ++i) all = all && now[i] != before[i];
    return !all;
  };
  DiskAlone alone(directory.path());
  const bench::Service service = bench::measure(load);
  const std::vector<Span> syncs = alone.end();
  if (!service.error.empty()) {
    std::cerr << "bench large: " << service.error << "\n";
    return 2;
  }
  const Longest longest = compare(writes, syncs);
  std::cerr << "bench large: " << writes.size() << " writes while each member made a snapshot, and "
            << syncs.size() << " syncs beside them\n";

  bench::Report report("large", *options);
  report.add({"the longest write", "ms", bench::lower(), longest.write});
  report.add({"99 of 100 writes within", "ms", bench::lower(), service.p99_ms});
  report.add({"the longest on the disk alone", "ms", bench::lower(), longest.disk});
  report.add(
      {"what a write takes beyond the disk", "ms", bench::at_most(50), longest.write - longest.disk});
  return report.finish();
}
