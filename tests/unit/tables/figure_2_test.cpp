// Compares the answers about commit indexes and commands with all runs of a small model of the paper's Figure 2, which
// uses nothing from engine/world/tables.

#include <algorithm>
#include <map>
#include <string>
#include <unordered_set>
#include <utility>
#include <vector>

#include "support/seeds.h"
#include "support/test.h"
#include "tables/commits.h"
#include "tables/contradictions.h"

namespace raftarium::tables {
namespace {

// A server is a short string, which is cheap to copy and to hash. An entry is twice its term, plus its command.
using ModelServer = std::string;
using ModelCluster = std::vector<ModelServer>;
constexpr std::size_t kModelCommit = 0;
constexpr std::size_t kModelLeads = 1;
constexpr std::size_t kModelTerm = 2;
constexpr std::size_t kModelLog = 3;

class Figure2Model {
 public:
  struct Bounds {
    std::size_t servers;
    int terms;
    std::size_t entries;
    int commands;
  };

  explicit Figure2Model(const Bounds& bounds) : bounds_(bounds) {
    reach(ModelCluster(bounds.servers, ModelServer(kModelLog, 0)));
    while (!open_.empty()) {
      const ModelCluster cluster = std::move(open_.back());
      open_.pop_back();
      for (std::size_t at = 0; at < cluster.size(); ++at) {
        if (cluster[at][kModelLeads] != 0) lead(cluster, at);
        if (cluster[at][kModelTerm] < bounds.terms) campaign(cluster, at);
      }
    }
  }

  // By the sorted terms and logs of a cluster, and by those of one of its servers.
  std::map<ModelCluster, std::map<std::string, char>> highest_commits;

 private:
  void reach(ModelCluster cluster) {
    std::ranges::sort(cluster);
    std::string key;
    for (const ModelServer& server : cluster) key += server + '|';
    if (!seen_.insert(key).second) return;
    ModelCluster shown = cluster;
    for (ModelServer& server : shown) server.erase(0, kModelTerm);
    std::ranges::sort(shown);
    auto& commits = highest_commits[shown];
    for (const ModelServer& server : cluster) {
      char& highest = commits[server.substr(kModelTerm)];
      highest = std::max(highest, server[kModelCommit]);
    }
    open_.push_back(std::move(cluster));
  }

  void campaign(const ModelCluster& cluster, std::size_t candidate) {
    const auto rank = [&](std::size_t at) {
      return std::pair(cluster[at].size() > kModelLog ? cluster[at].back() / 2 : 0, cluster[at].size());
    };
    const auto term = static_cast<char>(cluster[candidate][kModelTerm] + 1);
    unsigned willing = 0;
    for (std::size_t at = 0; at < cluster.size(); ++at) {
      if (at != candidate && cluster[at][kModelTerm] < term && rank(at) <= rank(candidate))
        willing |= 1U << at;
    }
    for (unsigned voters = 0; voters <= willing; ++voters) {
      if ((voters & ~willing) != 0) continue;
      ModelCluster next = cluster;
      std::size_t votes = 0;
      for (std::size_t at = 0; at < next.size(); ++at) {
        if (at != candidate && (voters >> at & 1U) == 0) continue;
        ++votes;
        next[at][kModelTerm] = term;
        next[at][kModelLeads] = 0;
      }
      next[candidate][kModelLeads] = 2 * votes > next.size() ? 1 : 0;
      reach(std::move(next));
    }
  }

  void lead(const ModelCluster& cluster, std::size_t at) {
    const ModelServer& leader = cluster[at];
    const char term = leader[kModelTerm];
    const auto change = [&](std::size_t who, ModelServer server) {
      if (server == cluster[who]) return;
      ModelCluster next = cluster;
      next[who] = std::move(server);
      reach(std::move(next));
    };
    for (int command = 0; command < bounds_.commands && leader.size() < kModelLog + bounds_.entries;
         ++command)
      change(at, leader + static_cast<char>(2 * term + command));
    for (std::size_t end = kModelLog; end <= leader.size(); ++end) {
      const auto index = static_cast<char>(end - kModelLog);
      std::size_t acknowledged = 0;
      for (std::size_t other = 0; other < cluster.size(); ++other) {
        ModelServer follower = cluster[other];
        const bool matches =
            follower.compare(kModelLog, end - kModelLog, leader, kModelLog, end - kModelLog) == 0;
        acknowledged += matches && follower[kModelTerm] == term ? 1 : 0;
        if (other == at || follower[kModelTerm] > term) continue;
        if (!matches) follower.replace(kModelLog, follower.size(), leader, kModelLog, end - kModelLog);
        follower[kModelTerm] = term;
        follower[kModelLeads] = 0;
        follower[kModelCommit] = std::max(follower[kModelCommit], std::min(leader[kModelCommit], index));
        change(other, follower);
      }
      if (index > leader[kModelCommit] && leader[end - 1] / 2 == term && 2 * acknowledged > cluster.size())
        change(at, index + leader.substr(1));
    }
  }

  Bounds bounds_;
  std::unordered_set<std::string> seen_;
  std::vector<ModelCluster> open_;
};

Table table_of_model(const ModelCluster& shown) {
  Table table;
  for (const std::string& server : shown) {
    Row& row = table.rows.emplace_back(Row{.term = raft::Term(static_cast<unsigned char>(server[0]))});
    for (const char entry : server.substr(1)) {
      row.set_command(row.log.size(), entry % 2 == 0 ? "a" : "b");
      row.log.emplace_back(static_cast<std::uint64_t>(entry / 2));
    }
  }
  return table;
}

TEST_CASE("the highest commit indexes are those of all runs of Figure 2") {
  const auto terms = static_cast<int>(test::sized(3, 4, 5));
  for (const Figure2Model::Bounds& bounds : {Figure2Model::Bounds{1, 3, 2, 1},
                                             {2, 3, 3, 1},
                                             {3, terms, 2, 1},
                                             {4, terms - 1, 2, 1},
                                             {5, terms - 1, 1, 1}}) {
    const Figure2Model model(bounds);
    for (const auto& [shown, highest] : model.highest_commits) {
      Table table = table_of_model(shown);
      INFO(to_text(table));
      const Commits answer = highest_commits(table);
      table.rows[0] = {.unknown = true};
      const Commits bound = highest_commits(table);
      for (std::size_t row = 0; row < shown.size(); ++row) {
        const raft::Index expected(static_cast<unsigned char>(highest.at(shown[row])));
        REQUIRE(answer.servers.at(row).highest.value() == expected);
        REQUIRE(bound.servers.at(row).highest.value_or(expected) >= expected);
      }
    }
    MESSAGE(bounds.servers, " servers: ", model.highest_commits.size(), " tables");
  }
}

TEST_CASE("another command makes a table impossible exactly if no run of Figure 2 has it") {
  const Figure2Model model({3, 2, 2, 2});
  std::size_t impossible = 0;
  for (const auto& reached : model.highest_commits) {
    for (std::size_t row = 0; row < reached.first.size(); ++row) {
      for (std::size_t at = 1; at < reached.first[row].size(); ++at) {
        ModelCluster changed = reached.first;
        changed[row][at] ^= 1;
        std::ranges::sort(changed);
        const bool occurs = model.highest_commits.contains(changed);
        impossible += occurs ? 0 : 1;
        REQUIRE(contradictions(table_of_model(changed)).empty() == occurs);
      }
    }
  }
  EXPECT(impossible > 0);
}

}  // namespace
}  // namespace raftarium::tables
