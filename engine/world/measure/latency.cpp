// One run of `latency`: a client sends a write and each kind of read to an idle cluster, one after the other. It sends
// the local read to the nearest server, and the others to the leader.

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

// Follows one request, to divide its time into RequestParts.
class RequestWatch {
 public:
  RequestWatch(const sim::World& world, raft::NodeId server)
      : world_(world),
        server_(server),
        arrives_us_(world.now_us() + world.config().client_latency_us(server)) {}

  const sim::Request& request() const { return world_.requests().back(); }

  // Returns true when the request has ended.
  bool note(const sim::Event& event) {
    using Kind = sim::Event::Kind;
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
    return event.kind == Kind::RequestDone && event.request == request().id;
  }

  // REQUIRES: the request was answered.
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
  raft::NodeId server_;
  sim::TimeUs arrives_us_;
  TimesByServer received_us_{};
  TimesByServer synced_us_{};
  std::optional<sim::TimeUs> agreed_us_;  // when the write was committed, or the read confirmed
  sim::TimeUs sync_us_ = 0;
};

raft::NodeId nearest_to_clients(const sim::WorldConfig& cluster) {
  const std::vector<raft::NodeId> voters = voters_of(cluster);
  std::vector<raft::NodeId> servers = cluster.learners;
  servers.insert(servers.begin(), voters.begin(), voters.end());
  return *std::min_element(servers.begin(), servers.end(), [&](raft::NodeId a, raft::NodeId b) {
    return cluster.client_latency_us(a) < cluster.client_latency_us(b);
  });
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

Sample send_each_request(const RunRequest& request) {
  using member::ReadMode;
  constexpr std::array kModes{ReadMode::Linearizable, ReadMode::Linearizable, ReadMode::Lease,
                              ReadMode::Serializable};
  Driver driver(request);
  const sim::World& world = driver.world();
  Sample sample;
  if (request.detail != nullptr) driver.tell("The cluster had no leader, or did not answer in time.", 0);
  if (driver.elect() == raft::kNone) return sample;
  const sim::TimeUs until_us = driver.now_us() + request.row.limit_us;
  for (std::size_t metric = 0; metric < kModes.size(); ++metric) {
    const raft::NodeId server =
        kModes[metric] == ReadMode::Serializable ? nearest_to_clients(world.config()) : world.leader();
    // Without a leader, the client looks for one by itself.
    sim::Command command{.kind = metric == 0 ? sim::Command::Kind::Put : sim::Command::Kind::Read,
                         .node = server,
                         .key = "x",
                         .mode = kModes[metric]};
    if (metric == 0) command.value = "1";
    driver.act(command);
    RequestWatch watch(world, world.requests().back().at);
    if (!driver.run_until(until_us, [&](const sim::Event& event) { return watch.note(event); })) break;
    const sim::Request& done = watch.request();
    if (done.state != sim::RequestState::Committed) continue;
    const RequestParts parts = done.attempts == 1 ? watch.parts() : RequestParts{};
    const auto largest = std::max_element(parts.begin(), parts.end()) - parts.begin();
    sample.values[metric] = done.done_us - done.sent_us;
    sample.causes[metric] =
        done.attempts > 1 ? Cause::Retry : static_cast<Cause>(static_cast<int>(Cause::Network) + largest);
    if (request.detail == nullptr || request.metric != metric) continue;
    request.detail->parts = parts;
    driver.tell(
        done.attempts > 1 ? base::text("The client needed ", done.attempts, " attempts.") : story_of(parts),
        done.sent_us);
  }
  return sample;
}

// Returns false if that gives no server a lease that had none.
bool switch_leases_on(sim::WorldConfig& cluster) {
  const std::vector<raft::NodeId> voters = voters_of(cluster);
  const bool changes = std::any_of(voters.begin(), voters.end(), [&](raft::NodeId voter) {
    return cluster.of(voter).check_quorum && !lab::may_hold_lease(cluster, voter);
  });
  cluster.lease_reads = cluster.check_quorum;
  for (sim::WorldConfig& own : cluster.own) own.lease_reads = own.check_quorum;
  return changes;
}

}  // namespace

// A leader has a lease only with `lease_reads`, and then it never uses ReadIndex. So the lease read of a cluster
// without that setting is measured in a second run, which has it.
Sample run_latency(const RunRequest& request) {
  constexpr std::size_t kLeaseRead = 2;  // index of the metric
  Row leased = request.row;
  if (!switch_leases_on(leased.scenario.cluster)) return send_each_request(request);
  RunRequest without = request;
  RunRequest with{request.plan, leased, request.seed, nullptr, request.metric};
  if (request.detail != nullptr && request.metric == kLeaseRead) {
    std::swap(with.detail, without.detail);
    switch_leases_on(with.detail->scenario.cluster);
  }
  Sample sample = send_each_request(without);
  const Sample by_lease = send_each_request(with);
  sample.values[kLeaseRead] = by_lease.values[kLeaseRead];
  sample.causes[kLeaseRead] = by_lease.causes[kLeaseRead];
  return sample;
}

}  // namespace raftarium::measure
