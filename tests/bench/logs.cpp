// Measures the time and memory to read and explain 1 GB of logs: three etcd members, whose lines are mostly about
// requests, with an election now and then. Also measures 1 GB of unknown warnings, and how the time grows with the
// length of a crash loop.

#include <sys/resource.h>

#include <array>
#include <string>
#include <vector>

#include "base/check.h"
#include "base/prng.h"
#include "base/text.h"
#include "bench/bench.h"
#include "logs/merge/reader.h"
#include "logs/tell/account.h"

namespace raftarium::bench {
namespace {

constexpr std::size_t kMembers = 3;
constexpr std::size_t kBytes = 1'000'000'000;
constexpr std::size_t kPart = std::size_t{1} << 20U;

// Writes the log lines of one member.
class Writer {
 public:
  explicit Writer(std::size_t member) : member_(member), prng_(member + 1) {}

  // Returns the next lines, about kPart bytes.
  const std::string& next() {
    part_.clear();
    while (part_.size() < kPart) write();
    return part_;
  }

 private:
  void write() {
    constexpr std::uint64_t kLeaderTerm = 200'000;  // lines
    constexpr std::array kIds{"8e9e05c52164694d", "91bc3c398fb3c146", "fd422379fda50e48"};
    time_us_ += static_cast<logs::TimeUs>(prng_.below(20'000));
    ++line_;
    if (line_ % kLeaderTerm == 0) {
      const std::uint64_t term = line_ / kLeaderTerm + 1;
      const bool leads = term % kMembers == member_;
      const std::string at = " at term " + std::to_string(term);
      const std::string self = kIds[member_];
      if (leads) {
        line("raft/raft.go:923", self + " is starting a new election at term " + std::to_string(term - 1));
        line("raft/raft.go:713", self + " became candidate" + at);
        for (const char* peer : kIds) {
          std::string message = self;
          message += " received MsgVoteResp from ";
          message += peer;
          message += at;
          line("raft/raft.go:830", message);
        }
        line("raft/raft.go:765", self + " became leader" + at);
      } else {
        line("raft/raft.go:687", self + " became follower" + at);
        line("raft/node.go:327", "raft.node: " + self + " elected leader " + kIds[term % kMembers] + at);
      }
      return;
    }
    switch (prng_.below(10)) {
      case 0:
        return line("mvcc/kvstore_compaction.go:57", "finished scheduled compaction",
                    R"(,"compact-revision":)" + std::to_string(line_) + R"(,"took":"1.5ms")");
      case 1:
        return line("etcdserver/server.go:2344", "saved snapshot",
                    R"(,"snapshot-index":)" + std::to_string(line_));
      case 2:
        return line("wal/wal.go:805", "slow fdatasync", R"(,"took":"1.25s","expected-duration":"1s")");
      default:
        return line("etcdserver/util.go:166", "apply request took too long",
                    R"(,"took":"123.4ms","expected-duration":"100ms","prefix":"read-only range ",)"
                    R"("request":"key:\"/registry/leases/kube-node-lease/node-)" +
                        std::to_string(prng_.below(500)) +
                        R"(\" ","response":"range_response_count:1 size:578")");
    }
  }
  void line(const char* caller, const std::string& message, const std::string& more = {}) {
    std::string time = logs::date_and_time(time_us_);
    time[10] = 'T';
    part_ += R"({"level":"info","ts":")" + time + R"(Z","caller":")" + caller + R"(","msg":")" + message +
             '"' + more + "}\n";
  }

  std::size_t member_;
  base::Prng prng_;
  logs::TimeUs time_us_ = 1'772'359'200'000'000;
  std::uint64_t line_ = 0;
  std::string part_;
};

// Writes lines that no table knows. Every second one is a warning or an error, and a tenth of those have new words.
class UnknownWriter {
 public:
  explicit UnknownWriter(std::size_t member) : prng_(member + 1) {}

  const std::string& next() {
    constexpr std::array kLevels{"INFO", "INFO", "WARN", "ERROR"};
    part_.clear();
    while (part_.size() < kPart) {
      time_us_ += static_cast<logs::TimeUs>(prng_.below(20'000));
      std::string word = "request";
      if (prng_.below(10) == 0) {
        for (char& c : word) c = static_cast<char>('g' + prng_.below(20));
      }
      ++line_;
      part_ +=
          base::text(logs::date_and_time(time_us_), " [worker-", prng_.below(64), "] ", kLevels[line_ % 4],
                     " org.example.store.Replicator - The ", word, " of session ", line_,
                     " to 10.0.0.7:9000 was dropped, because its queue has no room for another entry\n");
    }
    return part_;
  }

 private:
  base::Prng prng_;
  logs::TimeUs time_us_ = 1'772'359'200'000'000;
  std::uint64_t line_ = 0;
  std::string part_;
};

// Ten lines per crash: the leader dies, the next member is elected, and the old leader comes back.
std::vector<std::string> crash_loop(std::size_t crashes) {
  std::vector<std::string> lines;
  for (std::size_t term = 2; term < crashes + 2; ++term) {
    const auto member = [&](std::size_t next) {
      return base::text("\"n", (term + next) % kMembers + 1, '"');
    };
    const auto add = [&](std::size_t next, const char* event, const std::string& more) {
      lines.push_back(base::text(R"({"time_ms":)", lines.size() * 1000, R"(,"member":)", member(next),
                                 R"(,"event":")", event, '"', more, '}'));
    };
    const std::string in_term = base::text(R"(,"term":)", term);
    add(0, "failed", R"(,"reason":"panic")");
    add(1, "peer_down", R"(,"reason":"refused","peer":)" + member(0));
    add(1, "candidate", in_term);
    add(2, "cast_vote", in_term + R"(,"for":)" + member(1));
    add(1, "leader", base::text(in_term, R"(,"index":)", term - 1, R"(,"log_term":)", term - 1));
    add(2, "follows", in_term + R"(,"leader":)" + member(1));
    add(1, "committed", base::text(in_term, R"(,"index":)", term, R"(,"log_term":)", term));
    add(0, "started", base::text(R"(,"term":)", term - 1));
    add(1, "peer_up", R"(,"peer":)" + member(0));
    add(0, "follows", in_term + R"(,"leader":)" + member(1));
  }
  return lines;
}

double seconds_to_explain(const std::vector<std::string>& lines) {
  const double began = cpu_seconds();
  logs::Reader reader;
  reader.begin_text("cluster.ndjson");
  for (std::size_t i = 0; i < lines.size(); ++i) reader.line(lines[i], i + 1);
  reader.end_text();
  const logs::Account account(reader.take());
  CHECK(account.chronicle.leader_terms.size() == lines.size() / 10, account.chronicle.leader_terms.size());
  return cpu_seconds() - began;
}

struct Read {
  double seconds = 0;
  double megabytes = 0;  // peak memory of this process
};
template <class Lines>
Read read_a_gigabyte() {
  logs::Reader reader;
  Read read;
  std::size_t bytes = 0;
  const auto timed = [&](const auto& work) {
    const double began = cpu_seconds();
    work();
    read.seconds += cpu_seconds() - began;
  };
  for (std::size_t member = 0; member < kMembers; ++member) {
    Lines writer(member);
    logs::Unpacker unpacker("n" + std::to_string(member + 1) + ".log", reader);
    while (bytes < kBytes / kMembers * (member + 1)) {
      const std::string& part = writer.next();
      bytes += part.size();
      timed([&] { CHECK(unpacker.add(part).ok(), "a text is refused"); });
    }
    timed([&] { CHECK(unpacker.finish().ok(), "a text is refused"); });
  }
  timed([&] {
    const logs::Account account(reader.take());
    CHECK(account.chronicle.leader_terms.size() > 5 || account.diagnosis.errors > 5,
          "the logs were not read");
  });
  rusage usage{};
  getrusage(RUSAGE_SELF, &usage);
  read.megabytes = static_cast<double>(usage.ru_maxrss) / 1000;
  return read;
}

}  // namespace
}  // namespace raftarium::bench

int main(int argc, char** argv) {
  using namespace raftarium::bench;  // NOLINT(google-build-using-namespace): this is the whole program
  const auto options = parse_options(argc, argv);
  if (!options) return 2;
  Report report("logs", *options);
  const std::string time = "reading and explaining 1 GB of logs";
  const std::string memory = "memory for it";
  if (report.wants(time) || report.wants(memory)) {
    const Read read = read_a_gigabyte<Writer>();
    report.add({time, "s", at_most(20), read.seconds});
    report.add({memory, "MB", at_most(500), read.megabytes});
  }
  const std::string unknown = "the same for 1 GB of unknown lines, half of them warnings and errors";
  if (report.wants(unknown))
    report.add({unknown, "s", at_most(20), read_a_gigabyte<UnknownWriter>().seconds});
  const std::string growth = "cost of 30,000 crashed leaders against 3,000";
  if (report.wants(growth)) {
    const std::vector<std::string> few = crash_loop(3000);
    const std::vector<std::string> many = crash_loop(30'000);
    const auto ratio = [&] {
      const double few_s = seconds_to_explain(few);
      return seconds_to_explain(many) / few_s;
    };
    report.add({growth, "x", at_most(15), median(options->repeats, ratio)});
  }
  return report.finish();
}
