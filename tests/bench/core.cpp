// raftarium-bench-core: the cost of the consensus core, without disk and network.
//
// A proposal counts once all three members have passed it to their state machines. Each proposal has its own payload.
// "separate" means one call per proposal, "one call" proposes a batch at once. Messages are delivered after each
// batch, and its proposals share an append (Config::batch_appends), except for "an append each", which is how etcd
// sends them. With single proposals ours sends six messages each and etcd eight, because followers learn at once what
// is committed. Canonical raft announces a commit with the next append and sends four; "commits told with the next"
// means that ours does the same (Config::announce_commits).
//
// Memory that a round frees stays with the process, for the next round. On some machines, returning pages to the kernel
// and requesting them again would be most of the cost of a 4 KiB proposal.

#include <malloc.h>

#include <algorithm>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "base/check.h"
#include "bench/bench.h"
#include "bench/heap.h"
#include "bench/ideal.h"
#include "bench/trio.h"
#include "raft/storage.h"

namespace raftarium::bench {
namespace {

using Carriage = Trio::Carriage;

constexpr std::uint64_t kCompactEvery = 4096;  // proposals
constexpr std::uint64_t kKeep = 1024;          // entries

struct Load {
  std::string metric;
  std::size_t payload_bytes = 16;
  std::size_t batch = 1;
  bool one_call = false;
  Carriage carriage = Carriage::Bytes;
  std::vector<Rival> rivals{};
  Trio::Habits habits{};
};

// Proposes `batch` entries and runs until all members have applied them.
class Proposer {
 public:
  Proposer(Trio& trio, const Load& load) : trio_(trio), load_(load), text_(load.payload_bytes, 'x') {
    batch_.reserve(load.batch);
  }

  void round() {
    if (load_.one_call) {
      batch_.clear();
      for (std::size_t i = 0; i < load_.batch; ++i) batch_.push_back(payload());
      count([&] { return trio_.leader().propose(std::span(batch_)); });
    } else {
      for (std::size_t i = 0; i < load_.batch; ++i) {
        base::Bytes data = payload();
        count([&] { return trio_.leader().propose(std::move(data)); });
      }
    }
    trio_.pump();
    proposals_ += load_.batch;
    since_compaction_ += load_.batch;
    if (since_compaction_ >= kCompactEvery) {
      trio_.compact(kKeep);
      since_compaction_ = 0;
    }
  }

  std::uint64_t proposals() const { return proposals_; }
  std::uint64_t allocations() const { return allocations_; }

 private:
  base::Bytes payload() {
    return inbox_.copy({reinterpret_cast<const std::uint8_t*>(text_.data()), text_.size()});
  }
  template <class Body>
  void count(const Body& propose) {
    const std::uint64_t before = heap::allocations();
    const raft::Refusal refusal = propose();
    allocations_ += heap::allocations() - before;
    CHECK(refusal == raft::Refusal::None, raft::describe(refusal));
  }

  Trio& trio_;
  const Load& load_;
  std::string text_;
  Inbox inbox_;  // payloads from clients
  std::vector<base::Bytes> batch_;
  std::uint64_t proposals_ = 0;
  std::uint64_t since_compaction_ = 0;
  std::uint64_t allocations_ = 0;  // inside propose()
};

double thousand_proposals_per_second(const Load& load, double seconds) {
  Trio trio(load.carriage, load.habits);
  Proposer proposer(trio, load);
  const std::size_t rounds_between_looks = std::max<std::size_t>(1, 8192 / load.batch);
  const double start = cpu_seconds();
  double spent = 0;
  while (spent < seconds) {
    for (std::size_t i = 0; i < rounds_between_looks; ++i) proposer.round();
    spent = cpu_seconds() - start;
  }
  trio.tick();  // announces the last commit
  trio.pump();
  for (std::size_t i = 0; i < Trio::kMembers; ++i) {
    CHECK(trio.applied(i) == proposer.proposals(), "member ", i + 1, " applied ", trio.applied(i), " of ",
          proposer.proposals());
  }
  return static_cast<double>(proposer.proposals()) / spent / 1000;
}

// Returns the calls of operator new inside the core per proposal, once all buffers have grown.
double allocations_per_proposal(const Load& load) {
  Trio trio(load.carriage, load.habits);
  Proposer proposer(trio, load);
  const auto run = [&](std::uint64_t proposals) {
    const std::uint64_t end = proposer.proposals() + proposals;
    while (proposer.proposals() < end) proposer.round();
  };
  constexpr std::uint64_t kWarmUp = 100'000;
  constexpr std::uint64_t kCounted = 200'000;
  run(kWarmUp);
  const std::uint64_t before = trio.core_allocations() + proposer.allocations();
  run(kCounted);
  const std::uint64_t after = trio.core_allocations() + proposer.allocations();
  return static_cast<double>(after - before) / kCounted;
}

double ideal_thousand_per_second(const Load& load, double seconds) {
  IdealCore core(load.payload_bytes, load.carriage == Carriage::Reference);
  const std::size_t rounds_between_looks = std::max<std::size_t>(1, 4096 / load.batch);
  const double start = cpu_seconds();
  double spent = 0;
  while (spent < seconds) {
    for (std::size_t i = 0; i < rounds_between_looks; ++i) core.round(load.batch);
    spent = cpu_seconds() - start;
  }
  return static_cast<double>(core.applied()) / spent / 1000;
}

double tick_ns(double seconds) {
  Trio trio(Carriage::Reference, {});
  std::uint64_t rounds = 0;
  constexpr int kRoundsBetweenLooks = 1000;
  const double start = cpu_seconds();
  double spent = 0;
  while (spent < seconds) {
    for (int i = 0; i < kRoundsBetweenLooks; ++i) {
      trio.tick();
      trio.pump();
    }
    rounds += kRoundsBetweenLooks;
    spent = cpu_seconds() - start;
  }
  CHECK(trio.leader().role() == raft::Role::Leader, "the leader was lost");
  return spent * 1e9 / static_cast<double>(rounds * Trio::kMembers);
}

double tick_allocations() {
  Trio trio(Carriage::Reference, {});
  const auto run = [&](int rounds) {
    for (int i = 0; i < rounds; ++i) {
      trio.tick();
      trio.pump();
    }
  };
  constexpr int kRounds = 10'000;
  run(kRounds);
  const std::uint64_t before = trio.core_allocations();
  run(kRounds);
  return static_cast<double>(trio.core_allocations() - before) / kRounds;
}

// Returns the heap bytes per entry of a log, including its payload, if only the log holds the payload.
double log_bytes_per_entry() {
  constexpr std::uint64_t kEntries = 1'000'000;
  constexpr std::uint64_t kAtATime = 64;
  const std::string text(16, 'x');
  auto storage = std::make_unique<raft::MemoryStorage>();
  const std::uint64_t bytes = heap::bytes_kept_by([&] {
    for (std::uint64_t first = 1; first <= kEntries; first += kAtATime) {
      raft::EntryArena batch(kAtATime);
      for (std::uint64_t i = first; i < first + kAtATime; ++i) {
        batch.push({raft::Term(1), raft::Index(i), raft::EntryType::Normal, base::Bytes(text)});
      }
      storage->append(batch.all());
    }
  });
  return static_cast<double>(bytes) / kEntries;
}

const Rival kWebAssembly{"WebAssembly", at_most(2)};  // it may take twice as long

std::vector<Rival> peers(double etcd, double canonical) {
  return {{"etcd 3.4", at_least(etcd)}, {"canonical raft", at_least(canonical)}, kWebAssembly};
}

const std::vector<Rival> kReported = {{"etcd 3.4", higher()}, {"canonical raft", higher()}};

const std::vector<Load>& loads() {
  static const std::vector<Load> kAll = {
      {"propose 16 B, one by one",
       16,
       1,
       false,
       Carriage::Bytes,
       {{"etcd 3.4", at_least(20)}, {"canonical raft", at_least(2)}, kWebAssembly}},
      {"propose 16 B, one by one, commits told with the next",
       16,
       1,
       false,
       Carriage::Bytes,
       {{"canonical raft", at_least(2)}, kWebAssembly},
       {.announce_commits = false}},
      {"propose 16 B x 64, separate", 16, 64, false, Carriage::Bytes, peers(50, 4)},
      {"propose 16 B x 64, an append each",
       16,
       64,
       false,
       Carriage::Bytes,
       kReported,
       {.batch_appends = false}},
      {"propose 16 B x 64, one call", 16, 64, true, Carriage::Bytes, peers(8, 2)},
      {"propose 256 B x 64, one call", 256, 64, true, Carriage::Bytes, peers(8, 2)},
      {"propose 4 KiB x 64, one call, by reference",
       4096,
       64,
       true,
       Carriage::Reference,
       {{"etcd 3.4", at_least(5)}, kWebAssembly}},
  };
  return kAll;
}

int run(const Options& options) {
  Report report("core", options);
  for (const Load& load : loads()) {
    std::vector<Rival> rivals = load.rivals;
    rivals.push_back(
        {"an ideal core", higher(), [&] { return ideal_thousand_per_second(load, options.seconds); }});
    report.compare(
        {load.metric, "k/s", higher()},
        [&] { return thousand_proposals_per_second(load, options.seconds); }, rivals);
  }
  report.compare({"node tick", "ns", lower()}, [&] { return tick_ns(options.seconds); },
                 {{"etcd 3.4", at_least(20)}, {"canonical raft", at_least(3)}, kWebAssembly});
  if (report.wants("log memory, 16 B payload")) {
    report.add({"log memory, 16 B payload", "B/entry", at_most(32), log_bytes_per_entry()});
  }
  const auto count_allocations = [&](const std::string& what, const auto& measure) {
    const std::string metric = "allocations, " + what;
    if (report.wants(metric)) report.add({metric, "/step", at_most(0), measure()});
  };
  for (const Load& load : loads()) {
    count_allocations(load.metric, [&] { return allocations_per_proposal(load); });
  }
  count_allocations("node tick", tick_allocations);
  return report.finish();
}

}  // namespace
}  // namespace raftarium::bench

int main(int argc, char** argv) {
  const auto options = raftarium::bench::parse_options(argc, argv);
  if (!options) return 2;
#ifdef __GLIBC__
  mallopt(M_TRIM_THRESHOLD, 256 << 20);  // bytes
#endif
  return raftarium::bench::run(*options);
}
