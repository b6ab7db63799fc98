#include "measure/driver.h"

#include <algorithm>
#include <utility>

#include "base/check.h"
#include "base/text.h"
#include "sim/timers.h"

namespace raftarium::measure {

namespace {

sim::World first_world(const RunRequest& request) {
  sim::WorldConfig cluster = request.row.scenario.cluster;
  cluster.seed = request.seed;
  for (sim::WorldConfig& own : cluster.own) own.seed = request.seed;
  auto world = sim::World::create(cluster);
  CHECK(world.ok(), world.error().message);
  world->stop_digesting();
  return std::move(*world);
}

}  // namespace

void note_violations(const RunRequest& request, const sim::World& world, Sample& sample) {
  for (const sim::Violation& violation : world.violations())
    sample.violated |= static_cast<std::uint16_t>(1U << static_cast<unsigned>(violation.property));
  if (request.detail == nullptr || sample.violated == 0) return;
  const sim::Violation gravest = *std::ranges::min_element(

      world.violations(), {}, &sim::Violation::property);
  RunDetail& detail = *request.detail;
  detail.story = base::text("Violates ", describe(gravest.property), ": ", gravest.why, '.',
                            detail.story.empty() ? "" : " ", detail.story);
  detail.begin_us = std::max<sim::TimeUs>(0, gravest.time_us - world.config().longest_election_us());
}

Driver::Driver(const RunRequest& request)
    : request_(request), world_(first_world(request)), prng_(request.seed, 1) {}

Sample Driver::finish(Sample sample) {
  const sim::TimeUs end_us =
      std::min(now_us() + world_.config().shortest_election_us(), lab::kMaxDurationUs);
  if (request_.detail != nullptr) request_.detail->scenario.duration_us = end_us;
  // A bug's harm may still be on its way, such as the votes for a second leader.
  if (world_.config().bugs.any()) run_until(end_us);
  note_violations(request_, world_, sample);
  return sample;
}

void Driver::act(const sim::Command& command) {
  const std::uint64_t step = world_.steps();
  if (!world_.apply(command) || request_.detail == nullptr) return;
  request_.detail->scenario.actions.push_back({.command = command, .at_us = now_us(), .step = step});
}

raft::NodeId Driver::elect() {
  constexpr int kMaxTransfers = 3;
  const std::vector<raft::NodeId>& choices = request_.row.first_leaders;
  const raft::NodeId first = choices[prng_.below(static_cast<std::uint32_t>(choices.size()))];
  act({.kind = sim::Command::Kind::Timeout, .node = first});
  raft::NodeId leader = settle();
  // It may have lost by chance.
  for (int i = 0; i < kMaxTransfers && leader != raft::kNone && has_other_leader(); ++i) {
    act({.kind = sim::Command::Kind::Transfer, .node = leader, .peer = first});
    run_until(std::min(now_us() + world_.config().longest_election_us(), lab::kMaxDurationUs / 2),
              [](const sim::Event& event) { return is_raft(event, raft::Event::Kind::BecameLeader); });
    leader = settle();
  }
  return leader;
}

bool Driver::has_other_leader() const {
  const sim::Sites& sites = world_.config().sites;
  return request_.row.names_leader && world_.leader() != raft::kNone &&
         sites.of(world_.leader()) != sites.of(request_.row.first_leaders.front());
}

raft::NodeId Driver::settle() {
  const sim::WorldConfig& cluster = world_.config();
  const sim::TimeUs until_us =
      std::min(now_us() + std::max(request_.row.limit_us, 10 * cluster.longest_election_us()),
               lab::kMaxDurationUs / 2);
  // Without a no-op entry, a new leader has nothing that it could commit.
  const auto commits = [&](const sim::Event& event) {
    return is_raft(event, raft::Event::Kind::CommitAdvanced) ||
           (!cluster.no_op_entry && is_raft(event, raft::Event::Kind::BecameLeader));
  };
  const auto has_committed = [&] {
    const raft::NodeId leader = world_.leader();
    return leader != raft::kNone && (!cluster.no_op_entry || world_.member(leader).node().commit() ==
                                                                 world_.member(leader).node().last_index());
  };
  while (!has_committed()) {
    if (!run_until(until_us, commits)) return raft::kNone;
  }
  sim::TimeUs farthest_us = 0;
  for (const raft::NodeId node : world_.members())
    farthest_us = std::max(farthest_us,
                           cluster.sites.distance_us(world_.leader(), node) + cluster.usual_latency_us());
  const sim::TimeUs heartbeat_us = sim::heartbeat_of(cluster.of(world_.leader()));
  run_until(now_us() + 2 * farthest_us + heartbeat_us + prng_.between(0, heartbeat_us - 1));
  while (world_.leader() == raft::kNone) {
    if (!run_until(std::max(until_us, now_us()), commits)) return raft::kNone;
  }
  return world_.leader();
}

raft::NodeId Driver::server_for(const std::string& via) const {
  const sim::WorldConfig& cluster = world_.config();
  if (via.empty() || via == "leader") return world_.leader();
  std::vector<raft::NodeId> servers = voters_of(cluster);
  if (via == "follower") {
    std::erase(servers, world_.leader());
    // The seed chooses between followers that are equally near.
    std::ranges::rotate(servers,
                        servers.begin() + static_cast<std::ptrdiff_t>(request_.seed % servers.size()));
  } else {
    servers.append_range(cluster.learners);
    if (via != "nearest")
      std::erase_if(servers, [&](raft::NodeId node) { return world_.name(node) != via; });
  }
  return *std::ranges::min_element(servers, [&](raft::NodeId a, raft::NodeId b) {
    return cluster.client_latency_us(a) < cluster.client_latency_us(b);
  });
}

void Driver::start_load(raft::NodeId server) {
  const sim::Load load{.open = true,
                       .count = static_cast<std::uint32_t>(sim::kMaxLoadRequests),
                       .every_us = 1'000'000 / request_.row.writes_per_second()};
  act({.kind = sim::Command::Kind::Load, .node = server, .key = "x", .load = load});
}

void Driver::tell(std::string story, sim::TimeUs moment_us) const {
  request_.detail->story = std::move(story);
  request_.detail->begin_us = std::max<sim::TimeUs>(0, moment_us - sim::heartbeat_of(world_.config()) / 2);
}

void Elections::note(const sim::Event& event) {
  if (is_raft(event, raft::Event::Kind::ElectionTimeout)) has_timed_out_ = true;
  if (is_raft(event, raft::Event::Kind::BecameLeader) && event.raft.term >= term_) winner_ = event.node;
  if (!is_raft(event, raft::Event::Kind::BecameCandidate) || event.raft.term < term_) return;
  if (event.raft.term > term_) {
    if (winner_ == raft::kNone && candidates_.size() > 1 && split_votes_++ == 0) rivals_ = candidates_;
    candidates_.clear();
    winner_ = raft::kNone;
    term_ = event.raft.term;
    ++terms_;
  }
  candidates_.push_back(event.node);
}

Cause Elections::cause() const {
  if (split_votes_ > 0) return Cause::SplitVote;
  return terms_ == 0 ? Cause::NoElection : terms_ == 1 ? Cause::OneElection : Cause::RepeatedElection;
}

std::string Elections::story(const sim::World& world) const {
  if (terms_ == 0) return "No server became a candidate.";
  std::vector<raft::NodeId> sorted = rivals_;
  std::ranges::sort(sorted);
  std::vector<std::string> rivals;
  rivals.reserve(sorted.size());
  for (const raft::NodeId node : sorted) rivals.push_back(world.name(node));
  const std::string split = rivals.empty() ? "" : base::listed(rivals) + " split the vote. ";
  if (winner_ == raft::kNone)
    return base::text(split, "There was no leader after ", terms_,
                      terms_ == 1 ? " election." : " elections.");
  if (terms_ == 1) return world.name(winner_) + " won the first election.";
  return base::text(split, world.name(winner_), " won election ", terms_, '.');
}

}  // namespace raftarium::measure
