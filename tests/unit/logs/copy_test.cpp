// K3s and RKE2 run a temporary etcd on a copy of the data at each start. Its terms and leaders are not the cluster's.

#include "cluster.h"
#include "support/test.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)

namespace {

// The member aa11 follows bb22, and its log ends without a word at 10 s. K3s starts again at 60 s, and then writes
// `rest`. A pager has cut the temporary etcd's first line, so that it lacks the directory.
logs::Account restarted_with(const logs::EtcdLog& rest) {
  logs::EtcdLog log = {{0, "starting an etcd server", R"(,"name":"n1")"},
                       {1, "raft.node: aa11 elected leader bb22 at term 2"},
                       {10, "compacted Raft logs"},
                       {60, "Starting k3s v1.31.13+k3s1 (a4ca1794)"},
                       {60.1, "Starting temporary etcd to reconcile with datastore"},
                       {60.2, "starting an etcd server"},
                       {61, "aa11 became leader at term 3"}};
  log.append_range(rest);
  return logs::account_of_logs({log});
}

std::string leaders_in(const logs::Account& account) {
  std::string all;
  for (const logs::LeaderTerm& leader_term : account.chronicle.leader_terms)
    all += account.history.member(leader_term.member).name + ' ';
  return all;
}

}  // namespace

TEST_CASE("a member is down from its last line until its real start, although a copy ran meanwhile") {
  const logs::Account account =
      restarted_with({{65, "etcd temporary data store connection OK"},
                      {65.1, "Reconciling bootstrap data between datastore and disk"},
                      {65.5, "starting an etcd server", R"(,"name":"n1")"},
                      {66, "raft.node: aa11 elected leader bb22 at term 2"}});
  EXPECT(leaders_in(account) == "bb22 ");
  REQUIRE(account.chronicle.outages.size() == 1);
  EXPECT(account.chronicle.outages[0].until_us - account.chronicle.outages[0].from_us == 55'500'000);
}

TEST_CASE(
    "the run on a copy ends at the next start, or after ten minutes, if its last lines are left out") {
  EXPECT(leaders_in(restarted_with(
             {{65, "starting an etcd server"}, {66, "aa11 became leader at term 3"}})) == "bb22 n1 ");
  EXPECT(leaders_in(restarted_with({{600, "aa11 became leader at term 4"}})) == "bb22 ");
  EXPECT(leaders_in(restarted_with({{700, "aa11 became leader at term 4"}})) == "bb22 n1 ");
}

TEST_CASE("a failure of the run on a copy counts") {
  const logs::Account account = restarted_with(
      {{62, "discovery failed", R"(,"error":"open /db/etcd-tmp/wal: no space left on device")"}});
  EXPECT_MESSAGE(account.diagnosis.summary.contains("no space"), account.diagnosis.summary);
}
