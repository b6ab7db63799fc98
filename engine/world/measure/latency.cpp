// One run of `latency`: a client sends a write and each kind of read, one after the other. Other clients may write
// meanwhile, through the same server.

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "base/text.h"
#include "lab/telling/leases.h"
#include "measure/driver.h"
#include "measure/numbers.h"

namespace raftarium::measure {

namespace {

// Follows the newest request, to divide its time into RequestParts.
class RequestWatch {
 public:
  explicit RequestWatch(const sim::World& world)
      : world_(world),
        position_(world.requests().size() - 1),
        server_(request().at),
        arrives_us_(world.now_us() + world.config().client_latency_us(server_)) {}

  const sim::Request& request() const { return world_.requests()[position_]; }

  // Returns true when the request has ended.
  bool note(const sim::Event& event) {
    using Kind = sim::Event::Kind;
    if (event.kind == Kind::RequestDone) return event.request == request().id;
    if (event.time_us < arrives_us_) return false;
    if (event.kind == Kind::Delivered && event.message_type == raft::MessageType::MsgApp &&
        event.message_entries > 0)
      note_once(received_us_, event);
    if (event.kind == Kind::Sent && event.message_type == raft::MessageType::MsgAppResp &&
        received_us_[place_of(event.node)] &&
        event.message_index == world_.member(server_).node().last_index())
      note_once(synced_us_, event);
    const bool is_agreed = is_raft(
        event, request().is_read() ? raft::Event::Kind::ReadReady : raft::Event::Kind::CommitAdvanced);
    if (is_agreed && event.node == server_ && !agreed_us_) agree();
    return false;
  }

  // REQUIRES: the request was answered at its first attempt, without forwarding, in an idle cluster.
  RequestParts parts() const {
    const sim::TimeUs way_us = arrives_us_ - request().sent_us;
    // A ReadReady during any other read is a late one for the read before it.
    const bool asks_others = request().is_linearizable() && !request().by_lease;
    const sim::TimeUs agreed_us = asks_others ? agreed_us_.value_or(arrives_us_) : arrives_us_;
    return {2 * way_us, sync_us_, agreed_us - arrives_us_ - sync_us_,
            request().done_us - way_us - agreed_us};
  }

 private:
  using TimesByServer = std::array<std::optional<sim::TimeUs>, sim::kMaxMembers>;

  static std::size_t place_of(raft::NodeId node) { return static_cast<std::size_t>(node.value() - 1); }
  static void note_once(TimesByServer& times_us, const sim::Event& event) {
    if (!times_us[place_of(event.node)]) times_us[place_of(event.node)] = event.time_us;
  }

  // Syncs run in parallel. Only that of the copy that completed the majority has delayed the write.
  void agree() {
    agreed_us_ = world_.now_us();
    if (request().is_read()) return;
    const sim::Event& first = world_.events().front();
    if (first.kind != sim::Event::Kind::Delivered) {
      sync_us_ = *agreed_us_ - arrives_us_;  // the leader's own
    } else if (const auto& synced_us = synced_us_[place_of(first.peer)]) {
      sync_us_ = *synced_us - *received_us_[place_of(first.peer)];
    }
  }

  const sim::World& world_;
  std::size_t position_;
  raft::NodeId server_;
  sim::TimeUs arrives_us_;
  TimesByServer received_us_{};
  TimesByServer synced_us_{};
  std::optional<sim::TimeUs> agreed_us_;  // when the write was committed, or the read confirmed
  sim::TimeUs sync_us_ = 0;
};

// A slow disk may still be busy with the election: first with its vote, then with the no-op entry.
void wait_for_disks(Driver& driver) {
  for (int round = 0; round < 3; ++round) {
    for (const raft::NodeId node : driver.world().members()) {
      if (const auto ends_us = driver.world().sync_ends_us(node)) driver.run_until(*ends_us);
    }
  }
}

std::string story_of(const RequestParts& parts) {
  std::string story;
  for (std::size_t i = 0; i < parts.size(); ++i) {
    if (parts[i] > 0)
      story += base::text(story.empty() ? "" : " + ", value_text(parts[i], Unit::Microseconds), ' ',
                          kRequestParts[i]);
  }
  return story.empty() ? "It took no time." : story + '.';
}

void note_reply(const RunRequest& request, const Driver& driver, const RequestWatch& watch,
                std::size_t metric, Sample& sample) {
  const sim::Request& done = watch.request();
  // Otherwise the waits overlap, and any division would be arbitrary.
  const bool has_parts = done.attempts == 1 && request.row.writes_per_second() == 0 &&
                         (request.row.options.via.empty() || done.at == driver.world().leader());
  const RequestParts parts = has_parts ? watch.parts() : RequestParts{};
  const auto largest = std::ranges::max_element(parts) - parts.begin();
  sample.values[metric] = done.done_us - done.sent_us;
  sample.causes[metric] = has_parts ? static_cast<Cause>(static_cast<int>(Cause::Network) + largest)
                          : done.attempts > 1 ? Cause::Retry
                                              : Cause::FirstAttempt;
  if (request.detail == nullptr || request.metric != metric) return;
  request.detail->parts = parts;
  driver.tell(has_parts           ? story_of(parts)
              : done.attempts > 1 ? base::text("The client needed ", done.attempts, " attempts.")
                                  : base::text(driver.world().name(done.at), " replied after ",
                                               value_text(sample.values[metric], Unit::Microseconds), '.'),
              done.sent_us);
}

// Sends the requests of the metrics from `first` up to, but not including, `end`.
Sample send_requests(const RunRequest& request, std::size_t first, std::size_t end) {
  using member::ReadMode;
  constexpr std::array kModes{ReadMode::Linearizable, ReadMode::Linearizable, ReadMode::Lease,
                              ReadMode::Serializable};
  const Row& row = request.row;
  Driver driver(request);
  if (driver.elect() == raft::kNone) return driver.finish({.obstacle = Obstacle::NoLeader});
  if (row.scenario.cluster.has("settled_start") || !row.options.via.empty()) wait_for_disks(driver);
  if (row.warm_up_us > 0) {
    driver.start_load(driver.server_for(row.options.via));
    driver.run_until(driver.now_us() + row.warm_up_us);
  }
  // Without a no-op entry, the first read of a term would also pay for that term's first commit.
  if (first > 0 && !row.scenario.cluster.no_op_entry && row.warm_up_us == 0) {
    driver.act(
        {.kind = sim::Command::Kind::Put, .node = driver.world().leader(), .key = "x", .value = "1"});
    driver.run_until(std::min(driver.now_us() + row.limit_us, lab::kMaxDurationUs),
                     [](const sim::Event& event) { return event.kind == sim::Event::Kind::RequestDone; });
  }
  Sample sample;
  for (std::size_t metric = first; metric < end; ++metric) {
    // Replies leave when a sync begins, so a request right after one would always wait for a whole sync.
    if (row.warm_up_us > 0)
      driver.run_until(driver.now_us() + driver.prng().between(0, row.warm_up_us / 3));
    const bool is_nearest = row.options.via.empty() && kModes[metric] == ReadMode::Serializable;
    const bool had_other_leader = driver.has_other_leader();
    // Without a leader, the client looks for one by itself.
    driver.act({.kind = metric == 0 ? sim::Command::Kind::Put : sim::Command::Kind::Read,
                .node = driver.server_for(is_nearest ? "nearest" : row.options.via),
                .key = "x",
                .value = metric == 0 ? "1" : "",
                .mode = kModes[metric]});
    RequestWatch watch(driver.world());
    driver.run_until(std::min(driver.now_us() + row.limit_us, lab::kMaxDurationUs),
                     [&](const sim::Event& event) { return watch.note(event); });
    if (had_other_leader || driver.has_other_leader()) {
      sample.obstacle = Obstacle::OtherLeader;
    } else if (watch.request().state == sim::RequestState::Committed) {
      note_reply(request, driver, watch, metric, sample);
    } else {
      sample.obstacle = Obstacle::NoReply;
    }
  }
  return driver.finish(sample);
}

void set_leases(sim::WorldConfig& cluster, bool on) {
  cluster.lease_reads = on;
  cluster.check_quorum = cluster.check_quorum || on;
  for (sim::WorldConfig& own : cluster.own) set_leases(own, on);
}

// A leader has a lease only with `lease_reads` and CheckQuorum, and then it never uses ReadIndex.
bool serves_as_asked(const sim::WorldConfig& cluster, std::size_t metric) {
  const std::vector<raft::NodeId> voters = voters_of(cluster);
  return std::ranges::all_of(voters, [&](raft::NodeId voter) {
    return metric == kLeaseRead ? lab::may_hold_lease(cluster, voter) : !cluster.of(voter).lease_reads;
  });
}

}  // namespace

// A kind of read that the cluster's settings rule out is measured in a second world, whose settings allow it.
Sample run_latency(const RunRequest& request) {
  constexpr std::size_t kReadIndex = 1;
  const auto is_apart = [&](std::size_t metric) {
    return (metric == kReadIndex || metric == kLeaseRead) &&
           !serves_as_asked(request.row.scenario.cluster, metric);
  };
  RunRequest usual = request;
  if (is_apart(request.metric)) usual.detail = nullptr;
  Sample sample = send_requests(usual, 0, kMaxMetrics);
  for (const std::size_t metric : {kReadIndex, kLeaseRead}) {
    if (!is_apart(metric)) continue;
    Row row = request.row;
    set_leases(row.scenario.cluster, metric == kLeaseRead);
    RunDetail* detail = request.metric == metric ? request.detail : nullptr;
    if (detail != nullptr) set_leases(detail->scenario.cluster, metric == kLeaseRead);
    const Sample apart =
        send_requests({request.plan, row, request.seed, detail, metric}, metric, metric + 1);
    sample.values[metric] = apart.values[metric];
    sample.causes[metric] = apart.causes[metric];
    if (sample.obstacle == Obstacle::Unknown) sample.obstacle = apart.obstacle;
    // A lease that the user has not asked for does not make their cluster unsafe.
    sample.violated |=
        static_cast<std::uint16_t>(apart.violated & ~(1U << static_cast<unsigned>(sim::Property::Lease)));
  }
  return sample;
}

}  // namespace raftarium::measure
