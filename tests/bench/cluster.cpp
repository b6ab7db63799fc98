// Three members on this machine, and clients that write 256 bytes: `raftarium cluster` against etcd, with their files
// in the same folder (TMPDIR). They are measured in turn, and the idle one is paused.

#include <csignal>
#include <iostream>
#include <string>
#include <vector>

#include "bench/bench.h"
#include "load.h"
#include "process.h"
#include "support/temporary_folder.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)

namespace {

constexpr unsigned kOurPort = 24100;
constexpr unsigned kEtcdPort = 24300;
constexpr unsigned kToMembers = 10;

std::string url(unsigned port) { return "http://127.0.0.1:" + std::to_string(port); }

std::vector<std::string> etcd_member(const std::string& directory, unsigned member) {
  std::string all;
  for (unsigned i = 1; i <= 3; ++i) {
    all += (i > 1 ? ",m" : "m") + std::to_string(i) + "=" + url(kEtcdPort + kToMembers + i);
  }
  const std::string clients = url(kEtcdPort + member);
  const std::string members = url(kEtcdPort + kToMembers + member);
  return {"etcd",
          "--name=m" + std::to_string(member),
          "--data-dir=" + directory + "/etcd" + std::to_string(member),
          "--listen-client-urls=" + clients,
          "--advertise-client-urls=" + clients,
          "--listen-peer-urls=" + members,
          "--initial-advertise-peer-urls=" + members,
          "--initial-cluster=" + all};
}

bench::Load load_of(bench::Dialect dialect, unsigned port) {
  return {.dialect = dialect, .ports = {port + 1, port + 2, port + 3}};
}

// Runs of one cluster under one load. Each run yields several figures: the first one requested starts a new run, and
// the others take their values from it.
class Runs {
 public:
  Runs(bench::Load load, std::vector<const bench::Process*> asked)
      : load_(std::move(load)), asked_(std::move(asked)) {}
  bench::Measure tell(double bench::Service::* figure) {
    return [this, figure, next = std::size_t{0}]() mutable {
      if (next == services_.size()) {
        for (const bench::Process* process : asked_) process->tell(SIGCONT);
        bench::is_up(load_);  // after a long pause it may have to elect a leader
        services_.push_back(bench::measure(load_));
        for (const bench::Process* process : asked_) process->tell(SIGSTOP);
      }
      const bench::Service& service = services_[next++];
      if (!service.error.empty()) std::cerr << "bench cluster: " << service.error << '\n';
      return service.error.empty() ? service.*figure : 0;
    };
  }

 private:
  bench::Load load_;
  std::vector<const bench::Process*> asked_;
  std::vector<bench::Service> services_;
};

}  // namespace

int main(int argc, char** argv) {
  const auto options = bench::parse_options(argc, argv);
  if (!options) return 2;
  const test::TemporaryFolder directory;
  const bench::Process ours(
      {bench::cluster_program(), "--data", directory.path() + "/ours", "--port", std::to_string(kOurPort)});
  const bench::Process one(etcd_member(directory.path(), 1));
  const bench::Process two(etcd_member(directory.path(), 2));
  const bench::Process three(etcd_member(directory.path(), 3));
  bench::Load our_load = load_of(bench::Dialect::Http, kOurPort);
  bench::Load etcd_load = load_of(bench::Dialect::Grpc, kEtcdPort);
  if (!bench::is_up(our_load)) {
    std::cerr << "bench cluster: three members from port " << kOurPort + 1 << " on do not answer\n";
    return 2;
  }
  const bool with_etcd = bench::is_up(etcd_load);
  if (!with_etcd) std::cerr << "bench cluster: without etcd, which does not answer\n";

  for (const bench::Process* process : {&ours, &one, &two, &three}) process->tell(SIGSTOP);

  bench::Report report("cluster", *options);
  for (const std::size_t clients : {1, 64, 1000}) {
    our_load.clients = etcd_load.clients = clients;
    const bool held = clients > 1;
    our_load.seconds = etcd_load.seconds = (held ? 16 : 8) * options->seconds;
    Runs our_runs(our_load, {&ours});
    Runs etcd_runs(etcd_load, {&one, &two, &three});
    const auto compare = [&](const std::string& what, const std::string& unit,
                             double bench::Service::* figure, const bench::Goal& goal, double times) {
      std::vector<bench::Rival> rivals;
      const bench::Goal ratio = times > 0 ? bench::at_least(times) : bench::higher();
      if (with_etcd) rivals.push_back({"etcd", ratio, etcd_runs.tell(figure)});
      std::string metric = clients == 1 ? "1 client, " : std::to_string(clients) + " clients, ";
      metric += what;
      report.compare({metric, unit, goal}, our_runs.tell(figure), rivals);
    };
    compare("writes a second", "/s", &bench::Service::writes, bench::higher(), held ? 4 : 0);
    compare("median", "ms", &bench::Service::median_ms, bench::lower(), 0);
    compare("99 of 100 within", "ms", &bench::Service::p99_ms, bench::lower(), held ? 2 : 0);
  }
  return report.finish();
}
