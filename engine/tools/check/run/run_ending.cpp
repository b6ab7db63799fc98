// The ending of every run checks that the cluster makes progress. If the scenario leaves faults behind that spare a
// majority, that majority must work. Then everything is repaired, and all servers must work.
//
// It is no part of the scenario, so shortening cannot make a run fail by leaving out a repair.

#include <algorithm>
#include <ranges>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"
#include "check/run/run.h"

namespace raftarium::check {

namespace {

constexpr TimeUs kPatientTimeouts = 100;
constexpr TimeUs kPatientTimeoutsInRealTime = 30;
constexpr TimeUs kMinRealPatienceUs = 20'000'000;  // such a program has timeouts of its own
constexpr TimeUs kMaxPatienceUs = 60'000'000;
constexpr TimeUs kSteadyTimeouts = 10;
constexpr std::size_t kMaxKeysRead = 16;
constexpr std::int64_t kMaxFastPpm = 1'000'000;
constexpr std::int64_t kMaxSlowPpm = -250'000;

std::string names_of(const std::vector<NodeId>& group) {
  std::vector<std::string> names;
  names.reserve(group.size());
  for (const NodeId node : group) names.push_back(server_name(node));
  return base::listed(names);
}

// Whether Raft's timing holds on this link (Raft paper §5.6).
bool is_sound(const sim::Link& link, TimeUs timeout_us) {
  return link.has_only_latency() && link.latency_min_us + link.latency_mean_us <= timeout_us / 6;
}

bool is_sound(const sim::DiskSettings& disk, TimeUs timeout_us) {
  return disk.sync_min_us + disk.sync_mean_us <= timeout_us / 10;
}

// Whether saves that have begun last beyond `until_us`. A faster disk does not shorten them.
bool is_held_by_disk(const Server& server, TimeUs until_us, const sim::WorldConfig& cluster) {
  return cluster.has("one_network") && server.disk_free_us > until_us;
}

}  // namespace

void Run::play_ending() {
  recording_.ending_us = now_us_ - 1;
  network_.forget_queues();
  const std::vector<NodeId> majority = sound_majority();
  if (!majority.empty() && majority.size() < servers_.size()) {
    add({Line::Kind::Note,
         0,
         1,
         {},
         {},
         "no more faults; " + names_of(majority) + " are a majority and must work"});
    demand(majority);
  }
  if (is_over()) return;
  add({Line::Kind::Note, 0, 1, {}, {}, "the faults end; all servers must work"});
  repair();
  // Slow links have queued up messages since the ending began, and healing has put them in order again.
  if (cluster().has("one_network")) network_.forget_queues();
  const auto all = servers_ | std::views::transform(&Server::id) | std::ranges::to<std::vector>();
  audit_.expect_commit();
  demand(all);
  if (setup_.elections_only) return demand_events();
  const std::set<std::string> keys = history_.keys();
  std::size_t read = 0;
  for (auto key = keys.begin(); key != keys.end() && read++ < kMaxKeysRead; ++key)
    demand_answer(all, {.kind = sim::Command::Kind::Read, .key = *key});
  if (followers_tell_commits_ || (setup_.demands & kDemandLog) != 0) demand_catching_up();
  demand_events();
  if ((setup_.demands & kDemandSnapshots) != 0) demand_compaction();
}

// A majority whose links are sound, and which no other server can disturb. Empty if there is none.
std::vector<NodeId> Run::sound_majority() const {
  for (const Server& first : servers_) {
    std::vector<NodeId> group;
    for (const Server& one : servers_) {
      if (one.runs() && first.runs() && links().connected(first.id, one.id)) group.push_back(one.id);
    }
    const auto is_well = [&](NodeId node) {
      const auto suits = [&](const Server& other) {
        if (other.id == node || !other.runs()) return other.state != Server::State::Starting;
        if (contains(group, other.id)) return is_sound(links().link(other.id, node), timeout_us());
        return links().link(other.id, node).cut;
      };
      const std::int64_t drift_ppm = server(node).clock.drift_ppm();
      return drift_ppm >= kMaxSlowPpm && drift_ppm <= kMaxFastPpm &&
             is_sound(server(node).disk, timeout_us()) &&
             !is_held_by_disk(server(node), now_us_ + patience_us() / 2, cluster()) &&
             std::ranges::all_of(servers_, suits);
    };
    if (2 * group.size() > servers_.size() && std::ranges::all_of(group, is_well)) return group;
  }
  return {};
}

void Run::repair() {
  using Kind = sim::Command::Kind;
  const auto does = [&](const sim::Command& command) { static_cast<void>(act(command)); };
  const auto any_link = [&](auto is_wrong) {
    for (const Server& from : servers_) {
      for (const Server& to : servers_) {
        if (from.id != to.id && is_wrong(links().link(from.id, to.id))) return true;
      }
    }
    return false;
  };
  if (any_link([](const sim::Link& link) { return link.cut || link.clogged; }))
    does({.kind = Kind::HealAll});
  if (any_link([&](const sim::Link& link) { return !is_sound(link, timeout_us()); })) {
    does({.kind = Kind::SetLink,
          .link = {std::min(cluster().latency_min_us, timeout_us() / 10),
                   std::min(cluster().latency_mean_us, timeout_us() / 20)}});
  }
  for (Server& one : servers_) {
    if (!is_sound(one.disk, timeout_us())) does({.kind = Kind::SetDisk, .node = one.id});
    if (is_held_by_disk(one, now_us_ + patience_us() / 2, cluster()))
      does({.kind = Kind::Crash, .node = one.id});
    if (one.clock.drift_ppm() != 0) does({.kind = Kind::Drift, .node = one.id});
    if (one.state == Server::State::Crashed) does({.kind = Kind::Restart, .node = one.id});
    if (one.state == Server::State::Paused) does({.kind = Kind::Resume, .node = one.id});
  }
}

bool Run::wait_for(TimeUs until_us, base::FunctionRef<bool()> is_met) {
  const TimeUs slice_us = std::clamp<TimeUs>(timeout_us() / 15, 1000, 20'000);
  while (!is_over() && !is_met() && now_us_ < until_us) run_before(std::min(now_us_ + slice_us, until_us));
  return !is_over() && is_met();
}

TimeUs Run::patience_us() const {
  if (!recording_.real_time) return std::min(kPatientTimeouts * timeout_us(), kMaxPatienceUs);
  return std::clamp(kPatientTimeoutsInRealTime * timeout_us(), kMinRealPatienceUs, kMaxPatienceUs);
}

void Run::demand(const std::vector<NodeId>& group) {
  if (setup_.elections_only) return demand_leader(group);
  demand_answer(group, {.kind = sim::Command::Kind::Put, .key = "0"});
}

// With all servers, the leader must also stay for a while.
void Run::demand_leader(const std::vector<NodeId>& group) {
  const TimeUs until_us = now_us_ + patience_us();
  const auto led_term = [&]() -> std::uint64_t {
    std::uint64_t highest = 0;
    for (const NodeId node : group) highest = std::max(highest, server(node).observed.term);
    const auto leads = [&](NodeId node) { return server(node).observed.leads(); };
    const auto one = std::ranges::find_if(group, leads);
    const bool is_alone = std::ranges::count_if(group, leads) == 1;
    return is_alone && server(*one).observed.term == highest ? highest : 0;
  };
  bool was_led = false;
  while (now_us_ < until_us && wait_for(until_us, [&] { return led_term() != 0; })) {
    was_led = true;
    const std::uint64_t term = led_term();
    const TimeUs steady_us = std::min(kSteadyTimeouts * timeout_us(), kMaxPatienceUs);
    if (group.size() < servers_.size() ||
        !wait_for(now_us_ + steady_us, [&] { return led_term() != term; }))
      return;
  }
  const std::string within = " within " + base::seconds(patience_us());
  fail(Rule::NoLeader,
       was_led ? base::text("no leader among ", names_of(group), " keeps its role for ", kSteadyTimeouts,
                            " election timeouts")
       : tells_roles_ ? "no single leader emerges among " + names_of(group) + within
                      : "no server reports to lab that it is a candidate or the leader" + within,
       last_arrivals(""));
}

// Asks the servers in turn. A late answer to an earlier request counts too.
void Run::demand_answer(const std::vector<NodeId>& group, sim::Command command) {
  constexpr std::size_t kProbeValues = 1'000'000;  // above the numbers of requests
  const TimeUs until_us = now_us_ + patience_us();
  const auto first = static_cast<std::ptrdiff_t>(requests_.size());
  const auto is_answered = [&] {
    return std::any_of(requests_.begin() + first, requests_.end(),
                       [](const Request& one) { return one.is_done; });
  };
  const bool writes = command.kind == sim::Command::Kind::Put;
  for (std::size_t turn = 0; now_us_ < until_us && !is_over(); ++turn) {
    const NodeId best = writes ? leader() : last_answered_;
    command.node = turn % 2 == 0 && contains(group, best) ? best : group[turn / 2 % group.size()];
    if (writes) command.value = base::text(kProbeValues + requests_.size());
    const std::size_t number = open_request(command);
    wait_for(now_us_ + 2 * timeout_us(), [&] { return requests_[number - 1].has_ended || is_answered(); });
    if (wait_for(now_us_ + timeout_us() / 2, is_answered)) return;
  }
  if (is_over()) return;
  const bool lacks_leader = tells_roles_ && !contains(group, leader());
  fail(lacks_leader ? Rule::NoLeader : Rule::NoProgress,
       base::text(names_of(group), group.size() == 1 ? " is running" : " are connected", ", but ",
                  lacks_leader ? "there is no leader, and " : "", "no ", writes ? "write" : "read",
                  " completes within ", base::seconds(patience_us())),
       last_arrivals(""));
}

void Run::demand_catching_up() {
  const auto by_commit = [](const Server& a, const Server& b) {
    return a.observed.commit < b.observed.commit;
  };
  const auto slowest = [&] { return std::ranges::min_element(servers_, by_commit); };
  const std::uint64_t goal = std::ranges::max_element(servers_, by_commit)->observed.commit;
  if (wait_for(now_us_ + patience_us(), [&] { return slowest()->observed.commit >= goal; })) return;
  if (!followers_tell_commits_ && slowest()->observed.commit == 0)
    return fail(Rule::Reports, slowest()->name + " never reports committed; followers must report it too");
  fail(Rule::StaysBehind,
       base::text(slowest()->name, " has committed only ", slowest()->observed.commit, " of ", goal,
                  goal == 1 ? " entry" : " entries", " after ", base::seconds(patience_us())),
       last_arrivals(slowest()->name));
}

// This comes last, because a broken rule of Raft says more than the events that are missing because of it.
void Run::demand_events() {
  if (auto gap = audit_.first_gap()) fail(Rule::Reports, std::move(gap->why), std::move(gap->facts));
}

// Twice the setting leaves room for a program that counts differently, or that takes snapshots on a timer.
void Run::demand_compaction() {
  const auto lags = [&](const Server& one) {
    const auto every = static_cast<std::uint64_t>(cluster().of(one.id).snapshot_entries);
    return every > 0 && one.observed.commit > one.observed.snapshot + 2 * every;
  };
  const auto laggard = [&] { return std::ranges::find_if(servers_, lags); };
  const TimeUs until_us = now_us_ + std::min(kSteadyTimeouts * timeout_us(), kMaxPatienceUs);
  if (wait_for(until_us, [&] { return laggard() == servers_.end(); }) || is_over()) return;
  const Server& one = *laggard();
  fail(Rule::LogIsCompacted,
       base::text(one.name, " has committed ", one.observed.commit - one.observed.snapshot,
                  " entries that are in no snapshot, and snapshot_entries is ",
                  cluster().of(one.id).snapshot_entries));
}

// The last messages from or to a server, or of all if `of` is empty. They show what the cluster is busy with.
std::vector<std::size_t> Run::last_arrivals(const std::string& of) const {
  std::size_t of_servers = 6;
  std::size_t of_clients = of.empty() ? 2 : 0;
  std::vector<std::size_t> lines;
  for (std::size_t i = recording_.lines.size(); i-- > 0 && of_servers + of_clients > 0;) {
    if (recording_.lines[i].kind != Line::Kind::Arrived) continue;
    const Line& sent = recording_.message(recording_.lines[i].number);
    const bool is_of_client = client_named(sent.from) + client_named(sent.to) != 0;
    const bool is_of_peers = server_named(sent.from) != raft::kNone && server_named(sent.to) != raft::kNone;
    std::size_t& left = is_of_client ? of_clients : of_servers;
    if (left == 0 || !(is_of_client || is_of_peers) || !(of.empty() || sent.from == of || sent.to == of))
      continue;
    lines.push_back(i);
    --left;
  }
  return lines;
}

}  // namespace raftarium::check
