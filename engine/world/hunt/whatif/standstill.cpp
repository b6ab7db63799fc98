// Searches for a run in which a healthy majority commits nothing under changed rules, but does under the paper's.

#include <algorithm>
#include <array>
#include <utility>

#include "hunt/random_runs/shorten.h"
#include "hunt/whatif/hazards.h"
#include "hunt/whatif/moves.h"
#include "hunt/whatif/searches.h"
#include "lab/scenario/changeable_rules.h"

namespace raftarium::hunt {

namespace {

constexpr sim::TimeUs kSettleUs = 500'000;

bool ends_with_a_write(const lab::Scenario& scenario) {
  return !scenario.actions.empty() && scenario.actions.back().command.kind == sim::Command::Kind::Put &&
         scenario.actions.back().command.node == raft::kNone;
}

// Branches only at a cut link: one of its ends must leave the group.
std::vector<raft::NodeId> largest_connected(const sim::World& world, std::vector<raft::NodeId> group) {
  for (const auto& [from, to] : cut_links(world)) {
    std::vector<raft::NodeId> one = group;
    std::vector<raft::NodeId> other = group;
    if (std::erase(one, from) == 0 || std::erase(other, to) == 0) continue;
    one = largest_connected(world, std::move(one));
    other = largest_connected(world, std::move(other));
    return one.size() > other.size() ? one : other;
  }
  return group;
}

// A write can be committed although its client has missed the reply.
bool is_applied(const sim::World& world, const sim::Request& write) {
  const std::vector<raft::NodeId> all = world.members();
  return std::ranges::any_of(all, [&](raft::NodeId node) {
    const member::Member& member = world.member(node);
    return member.running() && member.store().sessions().by_client().contains(write.command.client);
  });
}

raft::Term term_of_leader(const sim::World& world) {
  return world.leader() == raft::kNone ? raft::Term() : world.member(world.leader()).node().term();
}

// Plays until the last write is committed, but at most for `patience_us` after it.
bool commits(Script& script, sim::TimeUs patience_us) {
  constexpr sim::TimeUs kLookUs = 100'000;
  const auto is_done = [&] {
    return script.world().requests().back().state == sim::RequestState::Committed;
  };
  for (sim::TimeUs waited_us = 0; waited_us < patience_us && !is_done() && !script.is_harmed();
       waited_us += kLookUs)
    script.wait(kLookUs);
  return is_done();
}

// Cut links can stop Raft itself: a leader that hears nobody keeps its followers, and a server that hears nobody
// deposes every leader. A harmless rule gets there by electing another leader than the paper's rules do. So the paper's
// rules take over during the standstill, and must commit the write and then keep their leader.
bool paper_ends_standstill(const lab::Scenario& scenario) {
  bool has_taken_over = false;
  Script script = replay(with_exceptions(scenario, [&](const raft::Ruling&) { return has_taken_over; }), 0);
  script.wait(kSettleUs);
  has_taken_over = true;  // NOLINT(clang-analyzer-deadcode.DeadStores): the script's rules read it
  if (!commits(script, 2 * kShownStandstillUs)) return false;
  const raft::Term term = term_of_leader(script.world());
  script.wait(kShownStandstillUs);
  return !term.is_zero() && term == term_of_leader(script.world());
}

// A minority can redirect a client to its old leader for ever, while the majority works.
bool leader_commits(Script& script) {
  if (script.world().leader() == raft::kNone) return false;
  script.write(script.world().leader());
  return commits(script, kSettleUs);
}

void restart_leader(Script& script) {
  const raft::NodeId leader = script.world().leader();
  if (leader == raft::kNone) return;
  script.act({.kind = sim::Command::Kind::Crash, .node = leader});
  script.wait(kScriptLatencyUs);
  script.act({.kind = sim::Command::Kind::Restart, .node = leader});
}

// Bit 0 of `directions` cuts the link to `peer`, and bit 1 the link back.
void cut_directions(Script& script, raft::NodeId node, raft::NodeId peer, std::uint64_t directions) {
  if ((directions & 1U) != 0) script.act({.kind = sim::Command::Kind::Cut, .node = node, .peer = peer});
  if ((directions & 2U) != 0) script.act({.kind = sim::Command::Kind::Cut, .node = peer, .peer = node});
}

// The first `minority` servers only hear the others, only send to them, do neither, or lose links at random.
void cut_minority(Script& script, std::uint32_t minority, base::Prng& prng) {
  const std::uint32_t directions = prng.below(4);
  for (raft::NodeId node(1); node.value() <= minority; node = node + 1) {
    for (const raft::NodeId peer : script.world().members()) {
      if (peer <= node || (directions != 0 && peer.value() <= minority)) continue;
      cut_directions(script, node, peer, directions == 0 ? prng.below(4) : directions);
    }
  }
}

// A minority, mostly with the first leader, loses links for good. Elections, writes and restarts follow.
Script lasting_trouble(const SearchPart& part, std::uint64_t number, WhatIfSearch& search) {
  sim::WorldConfig cluster = with_rules_of(search.rules, lab::lively_cluster(part.servers));
  cluster.seed = 100 * part.seed + number + 1;
  base::Prng prng(cluster.seed);
  Script script(cluster, &search.coverage);
  const auto servers = static_cast<std::uint32_t>(part.servers);
  const std::uint32_t minority = 1 + prng.below((servers - 1) / 2);
  const auto time_out = [&](std::uint32_t server) {
    script.act({.kind = sim::Command::Kind::Timeout, .node = raft::NodeId(server)});
    script.wait(2 * kScriptHeartbeatUs);
  };
  const auto maybe_write = [&] {
    if (script.world().leader() == raft::kNone || prng.below(3) != 0) return;
    script.write(script.world().leader(), 1 + prng.below(part.scale));
    script.wait(2 * kScriptHeartbeatUs);
  };
  time_out(prng.below(4) == 0 ? servers : 1);
  maybe_write();
  for (std::uint32_t phases = 1 + prng.below(2); phases > 0; --phases) {
    script.repair();
    cut_minority(script, minority, prng);
    maybe_write();
    for (std::uint32_t left = prng.below(2 + part.scale / 2); left > 0; --left)
      time_out(servers - prng.below(servers - minority));
    maybe_write();
    if (prng.below(2) == 0) restart_leader(script);
    script.wait(prng.below(2) == 0 ? kScriptHeartbeatUs : kSettleUs);
  }
  script.write(raft::kNone);
  return script;
}

// The cluster has three groups: the largest minority, one server of the majority, and the rest. The runs combine each
// pattern of the four links between the minority and the other groups with each order of elections.
Script patterned_trouble(const SearchPart& part, std::uint64_t number, WhatIfSearch& search) {
  struct Elections {
    raft::NodeId leader;
    raft::NodeId successor{};  // is elected before the cuts, while the leader is isolated
    raft::NodeId candidate{};  // times out after the cuts
  };
  const raft::NodeId minority(1);
  const raft::NodeId one((part.servers + 1) / 2);
  const raft::NodeId rest(part.servers);
  const std::array<Elections, kElectionOrders> orders{{{.leader = minority},
                                                       {.leader = minority, .successor = one},
                                                       {.leader = minority, .candidate = one},
                                                       {.leader = one},
                                                       {.leader = one, .successor = minority},
                                                       {.leader = one, .candidate = minority},
                                                       {.leader = one, .successor = rest},
                                                       {.leader = one, .candidate = rest}}};
  const Elections& order = orders.at(static_cast<std::size_t>(number / kLinkPatterns));
  const std::uint64_t pattern = 1 + number % kLinkPatterns;

  sim::WorldConfig cluster = with_rules_of(search.rules, lab::lively_cluster(part.servers));
  cluster.seed = part.budget * part.seed + number + 1;
  base::Prng prng(cluster.seed);
  Script script(cluster, &search.coverage);
  const auto elect = [&](raft::NodeId node) {
    script.act({.kind = sim::Command::Kind::Timeout, .node = node});
    script.wait(kScriptHeartbeatUs);
    if (part.seed == 0 || prng.below(2) == 0) return;  // the first part keeps the logs equal
    script.write(node, 1 + prng.below(part.scale));
    script.wait(kScriptHeartbeatUs);
  };
  elect(order.leader);
  if (order.successor != raft::kNone) {
    script.act({.kind = sim::Command::Kind::Isolate, .node = order.leader});
    elect(order.successor);
    script.repair();
  }
  for (raft::NodeId node = minority; node < one; node = node + 1) {
    for (raft::NodeId peer = one; peer <= rest; peer = peer + 1)
      cut_directions(script, node, peer, peer == one ? pattern : pattern >> 2U);
  }
  if (order.candidate != raft::kNone) elect(order.candidate);
  script.wait(kSettleUs);
  script.write(raft::kNone);
  return script;
}

// The majority needs a server that cannot win, and whose fast clock makes it time out first. With equal clocks, chance
// soon lets another server go first.
Script fast_clock_trouble(const SearchPart& part, std::uint64_t number, WhatIfSearch& search) {
  using Act = sim::Command::Kind;
  sim::WorldConfig cluster = with_rules_of(search.rules, lab::lively_cluster(part.servers));
  cluster.seed = 100 * part.seed + number + 1;
  Script script(cluster, &search.coverage);
  const raft::NodeId leader(1);
  const raft::NodeId laggard(part.servers);
  script.act({.kind = Act::Crash, .node = laggard});
  script.act({.kind = Act::Timeout, .node = leader});
  script.wait(kScriptHeartbeatUs);
  script.write(leader);
  script.wait(2 * kScriptHeartbeatUs);
  for (raft::NodeId node = leader; 2 * node.value() < part.servers; node = node + 1)
    script.act({.kind = Act::Crash, .node = node});
  script.act({.kind = Act::Restart, .node = laggard});
  script.act({.kind = Act::Drift, .node = laggard, .drift_ppm = 1'000'000});
  script.write(raft::kNone);
  return script;
}

// The first runs have no history but crashes: of nobody, of a minority, and of a minority with the leader.
Script random_trouble(const SearchPart& part, std::uint64_t kind, WhatIfSearch& search) {
  using Act = sim::Command::Kind;
  constexpr std::uint64_t kWithoutRetries = 3;
  sim::WorldConfig cluster = with_rules_of(search.rules, lab::lively_cluster(part.servers));
  cluster.seed = 100 * part.seed + kind + 1;
  base::Prng prng(cluster.seed);
  // A retry is a new entry, and would hide that a leader never commits its last one.
  if (kind == kWithoutRetries) cluster.request_timeout_us = cluster.request_deadline_us;
  Script script(cluster, &search.coverage);
  if (kind == kWithoutRetries) {
    script.wait(kSettleUs);
    script.write(raft::kNone);
    return script;
  }
  if (kind == 2) {
    script.wait(kSettleUs);
    script.write(raft::kNone);
    script.wait(kSettleUs);
  }
  if (kind > 2) {
    RandomMoves moves(cluster, part.scale, prng, &search.coverage);
    // Stops sooner if the logs conflict, before the next move repairs them.
    for (std::uint32_t left = 1 + prng.below(12); left > 0; --left) {
      moves.play(script);
      if (hazards_of(script).has_conflict && prng.below(2) == 0) break;
    }
    if (prng.below(2) == 0) {
      for (const raft::NodeId node : script.world().members())
        script.act({.kind = Act::Snapshot, .node = node});
    }
    script.repair();
  }
  std::vector<raft::NodeId> running = script.world().members();
  for (std::size_t down = kind % 4 == 0 ? 0 : (cluster.members - 1) / 2; down > 0; --down) {
    auto chosen = std::ranges::find(running, script.world().leader());
    if (chosen == running.end() || (kind > 2 && prng.below(2) == 0))
      chosen = running.begin() +
               static_cast<std::ptrdiff_t>(prng.below(static_cast<std::uint32_t>(running.size())));
    script.act({.kind = Act::Crash, .node = *chosen});
    running.erase(chosen);
  }
  if (script.world().leader() != raft::kNone && prng.below(2) == 0) restart_leader(script);
  script.wait(kScriptHeartbeatUs);
  script.write(raft::kNone);
  return script;
}

lab::Scenario shortened(const lab::Scenario& stuck, const WhatIfSearch& search) {
  const bool has_cuts = !cut_links(replay(stuck, 0).world()).empty();
  const auto play = [&](const lab::Scenario& candidate) {
    Tried tried{{}, {}, 1};
    if (candidate.cluster.members < std::max<std::size_t>(search.limits.least_servers, 3) &&
        candidate.cluster.members < stuck.cluster.members)
      return tried;
    if (!stands_still(candidate, kShownStandstillUs)) return tried;
    // A run without its repair is shorter, but suggests that the standstill needs the cuts.
    if (!cut_links(replay(candidate, 0, &tried.effective).world()).empty() && !has_cuts) return tried;
    tried.failure = Failure{{}, candidate.actions.back().at_us, ""};
    return tried;
  };
  constexpr std::uint64_t kMaxTries = 100;
  const ShortenOptions options{.most_steps = kMaxTries, .play = play, .scripted_pause_us = kSettleUs};
  lab::Scenario shorter = shorten(stuck, {{}, stuck.duration_us, ""}, options).scenario;
  const auto stays_stuck = [](const lab::Scenario& run) { return stands_still(run, kStandstillUs); };
  if (!stays_stuck(shorter)) shorter = stuck;
  shrink_bursts(shorter, stays_stuck);
  return shorter;
}

// Only a run that commits nothing for `patience_us` is examined.
PartResult find_standstill_in(Script (*trouble)(const SearchPart&, std::uint64_t, WhatIfSearch&),
                              sim::TimeUs patience_us, const SearchPart& part, WhatIfSearch& search) {
  for (std::uint64_t number = 0; number < part.budget && search.tell("Checking progress"); ++number) {
    ++search.coverage.random_runs;
    ++search.coverage.progress_runs;
    Script script = trouble(part, number, search);
    const lab::Scenario run = script.scenario();
    const bool progresses = !script.is_harmed() && commits(script, patience_us);
    if (script.is_harmed()) return {shortest_harm(script, search)};
    if (progresses || !stands_still(run, kStandstillUs)) continue;
    lab::Scenario shorter = shortened(run, search);
    shorter.duration_us = shorter.actions.back().at_us + kShownStandstillUs;
    return {shorter, true};
  }
  return {};
}

}  // namespace

std::vector<raft::NodeId> connected_servers(const sim::World& world) {
  std::vector<raft::NodeId> running = world.members();
  std::erase_if(running,
                [&](raft::NodeId node) { return world.process(node) != sim::ProcessState::Running; });
  return largest_connected(world, std::move(running));
}

std::vector<std::pair<raft::NodeId, raft::NodeId>> cut_links(const sim::World& world) {
  std::vector<std::pair<raft::NodeId, raft::NodeId>> links;
  for (const raft::NodeId from : world.members()) {
    for (const raft::NodeId to : world.members()) {
      if (world.process(from) == sim::ProcessState::Running && !world.network().connected(from, to))
        links.emplace_back(from, to);
    }
  }
  return links;
}

bool stands_still(const lab::Scenario& scenario, sim::TimeUs patience_us) {
  if (!ends_with_a_write(scenario)) return false;
  lab::Scenario usual = scenario;
  usual.cluster = lab::with_paper_rules(scenario.cluster);
  if (Script paper = replay(usual, 0); !commits(paper, kShownStandstillUs)) return false;
  Script changed = replay(scenario, 0);
  const raft::Term term = term_of_leader(changed.world());
  if (changed.is_harmed() || commits(changed, patience_us) || changed.is_harmed() ||
      2 * connected_servers(changed.world()).size() <= scenario.cluster.members ||
      is_applied(changed.world(), changed.world().requests().back()))
    return false;
  // Without retries, any change of leader may lose the write.
  if (scenario.cluster.request_timeout_us >= kStandstillUs &&
      (term.is_zero() || term != term_of_leader(changed.world())))
    return false;
  return cut_links(changed.world()).empty() ||
         (!leader_commits(changed) && paper_ends_standstill(scenario));
}

PartResult find_standstill(const SearchPart& part, WhatIfSearch& search) {
  return find_standstill_in(random_trouble, kStandstillUs, part, search);
}

PartResult find_standstill_with_fast_clock(const SearchPart& part, WhatIfSearch& search) {
  return find_standstill_in(fast_clock_trouble, kStandstillUs, part, search);
}

// Many of these runs stop the paper's rules too, so a long wait in each would be wasted.
PartResult find_standstill_with_cuts(const SearchPart& part, WhatIfSearch& search) {
  return find_standstill_in(lasting_trouble, kShownStandstillUs, part, search);
}

PartResult find_standstill_in_patterns(const SearchPart& part, WhatIfSearch& search) {
  return find_standstill_in(patterned_trouble, kShownStandstillUs, part, search);
}

}  // namespace raftarium::hunt
