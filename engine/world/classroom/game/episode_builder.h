#pragma once
// EpisodeBuilder: steers a cluster through the episodes of a level, and notes the actions. Private to classroom/.

#include <cstdint>
#include <vector>

#include "base/prng.h"
#include "classroom/quiz/trial.h"
#include "lab/scenario/scenario.h"

namespace raftarium::classroom {

class EpisodeBuilder {
 public:
  using Server = raft::NodeId;
  using Servers = std::vector<Server>;

  // REQUIRES: a lab::scripted_cluster(), and `prng` outlives this.
  EpisodeBuilder(const sim::WorldConfig& cluster, bool crashes, base::Prng& prng);

  lab::Scenario scenario() const;
  Server player() const { return player_; }
  bool crashes() const { return crashes_; }
  // From `least` to `most`.
  unsigned draw(unsigned least, unsigned most) { return least + prng_.below(most - least + 1); }

  // Both begin an episode: all servers run and have the same committed log. They return the servers other than the
  // player in a random order, with the leader first if it is one of them.
  Servers begin_as_follower();
  Servers begin_as_leader();

  void wait_ms(int time_ms);
  // Only these reach each other. Each of the others is alone.
  void connect(const Servers& group);
  // Crashes the server and restarts it at once, so that it is a follower.
  void reboot(Server server);
  // In a level with crashes, the server stays down until the next episode or connect() with it.
  void lose(Server server);
  void time_out(Server server);
  // Times out and waits for the replies. A winner's first heartbeat is then on its way.
  void stand(Server server);
  void elect(Server candidate, Servers voters);
  // Returns when the leader has appended the entries, and its last AppendEntries is on its way.
  void write(Server leader, unsigned entries);
  // Holds back the newest message on this link, until release(). Returns its number.
  std::uint64_t hold(Server from, Server to);
  void release(std::uint64_t message);

 private:
  const sim::World& world() const { return trial_.world(); }
  void order(const sim::Command& command);
  bool leads(Server server) const;
  Servers others();
  void settle(bool player_leads);

  Trial trial_;
  bool crashes_;
  base::Prng& prng_;
  Server player_;
};

}  // namespace raftarium::classroom
