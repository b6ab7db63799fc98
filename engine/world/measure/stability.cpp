// One run of `stability`: no fault is injected, and clients write at a steady rate. Each election that is won counts.
// There are no writes during a stall, and from the last commit of one leader until the first commit of the next.

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "base/encoding.h"
#include "base/text.h"
#include "measure/driver.h"
#include "measure/numbers.h"

namespace raftarium::measure {

namespace {

using Spans = std::vector<std::pair<sim::TimeUs, sim::TimeUs>>;  // from, until

sim::TimeUs covered_us(Spans spans) {
  std::ranges::sort(spans);
  sim::TimeUs sum_us = 0;
  sim::TimeUs reached_us = 0;
  for (const auto& [from_us, until_us] : spans) {
    sum_us += std::max<sim::TimeUs>(0, until_us - std::max(from_us, reached_us));
    reached_us = std::max(reached_us, until_us);
  }
  return sum_us;
}

// What the clients see of the writes that they send until `end_us`.
struct WriteWatch {
  const sim::World& world;
  sim::TimeUs end_us;
  sim::TimeUs stall_us;
  Tally& tally;
  std::optional<sim::TimeUs>
      waits_from_us{};  // when the first write after the last acknowledgement was sent
  Spans stalls{};
  std::size_t ended = 0;

  void note(const sim::Event& event) {
    if (event.kind == sim::Event::Kind::RequestSent && !waits_from_us) waits_from_us = event.time_us;
    if (event.kind != sim::Event::Kind::RequestDone) return;
    const bool is_acknowledged = event.request_state == sim::RequestState::Committed;
    if (is_acknowledged) end_wait();
    const sim::TimeUs sent_us = world.requests()[static_cast<std::size_t>(event.request - 1)].sent_us;
    if (sent_us > end_us) return;
    ++ended;
    if (is_acknowledged) tally.add_write(event.time_us - sent_us);
  }

  void end_wait() {
    const sim::TimeUs from_us = std::exchange(waits_from_us, std::nullopt).value_or(end_us);
    if (from_us < end_us && world.now_us() - from_us > stall_us)
      stalls.emplace_back(from_us, std::min(world.now_us(), end_us));
  }
};

// Why a follower misses the leader, or the leader its followers, at this moment.
Cause cause_of_silence(const sim::World& world, raft::NodeId leader, bool misses_followers) {
  Cause cause = Cause::LateMessages;
  for (const raft::NodeId node : world.members()) {
    if (misses_followers == (node == leader)) continue;
    if (world.config().of(node).blocking_storage && world.sync_ends_us(node)) return Cause::SlowDisk;
    if (world.process_settings(node).is_slow() && world.backlog(node) > 0) cause = Cause::StalledProcess;
  }
  return cause;
}

class LeaderWatch {
 public:
  LeaderWatch(const sim::World& world, raft::NodeId leader, sim::TimeUs middle_us, Tally& tally)
      : world_(world),
        middle_us_(middle_us),
        tally_(tally),
        leader_(leader),
        term_(world.member(leader).node().term()),
        elected_us_(world.now_us()),
        committed_us_(world.now_us()) {}

  void note(const sim::Event& event) {
    using Kind = raft::Event::Kind;
    if (event.kind != sim::Event::Kind::Raft) return;
    const Kind kind = event.raft.kind;
    if (kind == Kind::ElectionTimeout || kind == Kind::QuorumLost) {
      // An earlier timeout may have ended in a failed pre-vote, and did no harm.
      if (!trouble_ || trouble_->time_us < committed_us_)
        trouble_ = {event.time_us, leader_, cause_of_silence(world_, leader_, kind == Kind::QuorumLost)};
    } else if (kind == Kind::BecameLeader && event.raft.term > term_) {
      if (elections_++ == 0)
        first_trouble_ = trouble_.value_or(Trouble{event.time_us, leader_, Cause::LateMessages});
      if (event.time_us > middle_us_) ++tally_.late_elections;
      ++end_term().times_replaced;
      leader_ = event.node;
      term_ = event.raft.term;
      is_interrupted_ = true;
    } else if (kind == Kind::CommitAdvanced && event.node == leader_ && event.raft.term == term_) {
      if (is_interrupted_) gaps_.emplace_back(committed_us_, event.time_us);
      is_interrupted_ = false;
      committed_us_ = event.time_us;
    }
  }

  // Call it once, at the end. Returns the times between one leader's commits and the next one's.
  Spans finish() {
    end_term();
    if (is_interrupted_ || world_.leader() == raft::kNone)
      gaps_.emplace_back(committed_us_, world_.now_us());
    return std::move(gaps_);
  }
  std::int64_t elections() const { return elections_; }
  Cause cause() const { return trouble() ? trouble()->cause : Cause::LeaderKept; }

  void tell(const Driver& driver) const {
    if (!trouble()) return driver.tell(world_.name(leader_) + " led for as long as the clients wrote.", 0);
    const Trouble first = *trouble();
    const std::string why = first.cause == Cause::SlowDisk         ? "a slow sync"
                            : first.cause == Cause::StalledProcess ? "a stalled process"
                                                                   : "late or lost messages";
    driver.tell(
        base::text("At ", base::seconds(first.time_us), ", ", why, " cost ", world_.name(first.leader),
                   " its leadership.",
                   elections_ > 1 ? base::text(" There were ", elections_, " elections in all.") : ""),
        first.time_us - world_.config().shortest_election_us());
  }

 private:
  struct Trouble {
    sim::TimeUs time_us = 0;
    raft::NodeId leader;
    Cause cause = Cause::LateMessages;
  };

  // The first that ended a leader's term.
  std::optional<Trouble> trouble() const {
    return first_trouble_ || world_.leader() != raft::kNone ? first_trouble_ : trouble_;
  }

  Tally::Leader& end_term() {
    Tally::Leader& leader = tally_.leaders[static_cast<std::size_t>(leader_.value() - 1)];
    leader.led_us += world_.now_us() - std::exchange(elected_us_, world_.now_us());
    return leader;
  }

  const sim::World& world_;
  sim::TimeUs middle_us_;
  Tally& tally_;
  raft::NodeId leader_;
  raft::Term term_;
  sim::TimeUs elected_us_;
  sim::TimeUs committed_us_;
  bool is_interrupted_ = false;
  Spans gaps_;
  std::int64_t elections_ = 0;
  std::optional<Trouble> trouble_;  // the first since the last commit
  std::optional<Trouble> first_trouble_;
};

}  // namespace

Sample run_stability(const RunRequest& request) {
  Driver driver(request);
  const raft::NodeId leader = driver.elect();
  if (leader == raft::kNone) return driver.finish({.obstacle = Obstacle::NoLeader});
  const sim::World& world = driver.world();
  const Row& row = request.row;
  const bool stalls_count = world.config().has("stalls_count");
  driver.start_load(stalls_count || !row.options.via.empty() ? driver.server_for(row.options.via)
                                                             : raft::kNone);
  const sim::TimeUs end_us = driver.now_us() + row.limit_us;
  Tally tally{.leaders = std::vector<Tally::Leader>(world.config().members)};
  LeaderWatch leaders(world, leader, end_us - row.limit_us / 2, tally);
  WriteWatch writes{world, end_us, row.stall_us, tally};
  driver.run_until(end_us, [&](const sim::Event& event) {
    leaders.note(event);
    writes.note(event);
    return false;
  });
  Spans without_writes = leaders.finish();
  Sample sample;
  sample.causes.fill(leaders.cause());
  if (request.detail != nullptr) leaders.tell(driver);

  // The writes that are still open are the slowest, so leaving them out would flatter the cluster.
  const std::size_t sent = world.requests().size();
  driver.run_until(writes.ended < sent ? lab::kMaxDurationUs : end_us, [&](const sim::Event& event) {
    writes.note(event);
    return writes.ended == sent;
  });
  writes.end_wait();
  if (stalls_count) without_writes.append_range(writes.stalls);
  Spans::value_type longest{};
  for (const auto& stall : writes.stalls) {
    if (stall.second - stall.first > longest.second - longest.first) longest = stall;
  }
  const std::int64_t failed = static_cast<std::int64_t>(sent) - tally.acknowledged();
  sample.values = {covered_us(without_writes), leaders.elections(), failed, longest.second - longest.first};
  if (request.detail != nullptr && !writes.stalls.empty()) {
    request.detail->story +=
        base::text(" Writes stalled for ", value_text(sample.values[3], Unit::Microseconds), " at ",
                   base::seconds(longest.first), '.');
    if (leaders.elections() == 0) request.detail->begin_us = longest.first;
  }
  if (request.detail != nullptr && failed > 0)
    request.detail->story += base::text(' ', failed, " of ", sent, " writes failed.");
  tally.stalls = std::ssize(writes.stalls);
  sample.tally = std::make_shared<const Tally>(std::move(tally));
  return driver.finish(sample);
}

}  // namespace raftarium::measure
