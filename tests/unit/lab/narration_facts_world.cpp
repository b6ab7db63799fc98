// Sentences about actions on members, links, disks and clocks.

#include <algorithm>
#include <set>
#include <utility>

#include "narration_facts.h"
#include "sim/torn_write.h"

namespace raftarium::lab::facts {

namespace {

using Kind = sim::Command::Kind;
using Process = sim::ProcessState;

const sim::Command& command(const Said& s) { return *s.after.events().front().command; }
NodeId who(const Said& s) { return s.line.node; }

template <Kind kind>
bool done(const Said& s) {
  return acted(s.after, kind);
}

bool has_latency(const Said& s, sim::TimeUs least_us, sim::TimeUs mean_us) {
  const sim::LinkSettings& link = command(s).link;
  return link.latency_min_us == least_us && link.latency_mean_us == mean_us;
}

// True if the member's disk is like a new one.
bool is_empty_disk(const sim::World& world, NodeId node) {
  const raft::Status now = status(world, node);
  return now.hard_state.term.is_zero() && now.hard_state.vote == raft::kNone && now.last_index.value() <= 1;
}

bool lost_with(const Said& s, sim::LossReason reason) {
  return std::ranges::any_of(s.after.events(), [&](const sim::Event& event) {
    return event.kind == sim::Event::Kind::Lost && event.loss == reason;
  });
}

bool told(const Said& s, sim::Event::Kind kind) {
  return std::ranges::contains(s.after.events(), kind, &sim::Event::kind);
}

// True if members reach exactly those on their side of "S1, S2 | S3".
bool are_sides(const Said& s) {
  std::vector<Nodes> sides(1);
  const std::string& text = s.words.text.front();
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '|') sides.emplace_back();
    if (text[at] == 'S') sides.back().emplace_back(std::strtoull(text.c_str() + at + 1, nullptr, 10));
  }
  std::size_t count = 0;
  const auto& network = s.after.network();
  for (const Nodes& side : sides) {
    count += side.size();
    for (const NodeId from : side) {
      for (const NodeId to : s.after.members()) {
        if (network.connected(from, to) != raft::contains(side, to)) return false;
      }
    }
  }
  return count == s.after.members().size();
}

// True if the link is not cut, and no message gets through all the same.
bool is_useless(const sim::World& world, NodeId from, NodeId to) {
  return world.network().connected(from, to) && !passes(world, from, to);
}

template <class Is>
bool any_link(const sim::World& world, const Is& is) {
  for (const NodeId from : world.members()) {
    for (const NodeId to : world.members()) {
      if (from != to && is(world, from, to)) return true;
    }
  }
  return false;
}

bool changes_a_cut_link(const Said& s) {
  const sim::Command& set = command(s);
  return any_link(s.after, [&](const sim::World& world, NodeId from, NodeId to) {
    return (set.node == raft::kNone || set.node == from) && (set.peer == raft::kNone || set.peer == to) &&
           !world.network().connected(from, to);
  });
}

// Last entry on the member's disk when it stopped.
raft::Index last_saved(const sim::World& world, NodeId node) {
  return world.member(node).storage().last_index();
}

template <class Lost>
std::vector<const sim::Request*> acknowledged_and(const Said& s, const Lost& lost) {
  std::vector<const sim::Request*> found;
  for (const sim::Request& request : s.after.requests()) {
    const bool written =
        request.state == sim::RequestState::Committed && !request.is_read() && request.succeeded;
    if (written && lost(request.effect_index())) found.push_back(&request);
  }
  return found;
}

// True if exactly these entries are of the new term, and all are committed changes of the configuration.
bool are_forced_entries(const Said& s, std::uint64_t first, std::uint64_t last, std::uint64_t of_term) {
  const raft::RawNode& core = s.after.member(who(s)).node();
  if (core.last_index().value() != last || core.commit().value() != last) return false;
  const auto found = core.entries(raft::Index(first), raft::Index(last + 1), raft::kNoLimit);
  const bool had_them =
      last_saved(s.before, who(s)).value() == last && term_at(s.before, who(s), last).value() == of_term;
  return !had_them && term_at(s.after, who(s), first - 1).value() < of_term &&
         std::ranges::all_of(

             found.entries,
             [&](const raft::Entry& entry) {
               return entry.term.value() == of_term && entry.type != raft::EntryType::Normal;
             });
}

// Writes whose committed entry the new cluster does not have.
std::vector<const sim::Request*> writes_lost_by_cluster(const Said& s) {
  return acknowledged_and(s, [&](raft::Index index) {
    // A replacement's new snapshot may reach beyond the entries that it had.
    if (index < status(s.after, who(s)).first_index) return index > last_saved(s.before, who(s));
    if (s.before.checkers().committed_term(index) != term_at(s.after, who(s), index.value())) return true;
    // A member that was far behind starts its new cluster in a term that the old cluster has used too.
    const auto found = s.after.member(who(s)).node().entries(index, index + 1, raft::kNoLimit);
    return found.entries.front().type != raft::EntryType::Normal || found.entries.front().data.empty();
  });
}

// Writes whose committed entry the member had saved, and does not have any more.
std::vector<const sim::Request*> writes_lost_by_disk(const Said& s) {
  const auto& saved = s.before.member(who(s)).storage();
  return acknowledged_and(s, [&](raft::Index index) {
    return index > status(s.after, who(s)).last_index && index <= saved.last_index() &&
           s.before.checkers().committed_term(index) == saved.term(index).term;
  });
}

// True if members had committed different entries before. Which of them count is then open.
bool is_broken(const Said& s) { return !s.before.violations().empty(); }

bool names_last(const Said& s, const std::vector<const sim::Request*>& writes) {
  const auto last =
      std::ranges::max_element(writes, [](const auto* a, const auto* b) { return a->index < b->index; });
  return !writes.empty() && writes.size() == s.n() &&
         s.words.text.front().substr(0, 30) == request_words(**last).substr(0, 30);
}

// The entries were the end of its log. A restart cuts them off, and keeps the entry before them.
bool tears_entries(const Said& s) {
  sim::World world = s.after;
  if (!world.apply({.kind = Kind::Restart, .node = who(s)}) || !runs(world, who(s))) return false;
  return world.member(who(s)).storage().report().torn.has_value() &&
         status(s.before, who(s)).last_index.value() == s.words.n.back() &&
         status(world, who(s)).last_index.value() + 1 >= s.words.n.front();
}

bool has_cut_torn_tail(const Said& s) {
  const storage::OpenReport& report = s.after.member(who(s)).storage().report();
  return report.torn.has_value() && report.lost_saves == 0;
}

constexpr Sentence kWorld[] = {
    {"No effect ({*}): {*}.", [](const Said& s) { return told(s, sim::Event::Kind::ActRefused); }},
    // Processes.
    {"{S} loses power.",
     [](const Said& s) { return runs(s.before, s.who()) && s.after.process(s.who()) == Process::Crashed; }},
    {"{S} loses power in the middle of a write.",
     [](const Said& s) {
       return s.before.sync_ends_us(s.who()).has_value() && s.after.process(s.who()) == Process::Crashed;
     }},
    {"It was in the middle of a write, so the last record on its disk is torn.",
     [](const Said& s) {
       sim::World restarted = s.after;
       // A write of only the commit index has no sync of its own.
       return s.before.disk(who(s))->unsettled() > 0 &&
              restarted.apply({.kind = Kind::Restart, .node = who(s)}).ok() &&
              (!runs(restarted, who(s)) || restarted.member(who(s)).storage().report().torn.has_value());
     }},
    {"If it was writing to its disk, any part of that write may be lost.", done<Kind::Crash>},
    {"Only a part of the record with entry {n} has reached its disk, so that record is torn.",
     tears_entries},
    {"Only a part of the record with entries {n} to {n} has reached its disk, so that record is torn.",
     tears_entries},
    {"{S}'s process is killed.",
     [](const Said& s) { return runs(s.before, s.who()) && s.after.process(s.who()) == Process::Crashed; }},
    {"Its memory is lost; unsynced writes survive in the page cache.", done<Kind::Crash>},
    {"{S} crashes.",
     [](const Said& s) { return runs(s.before, s.who()) && s.after.process(s.who()) == Process::Crashed; }},
    {"Its memory is lost; only synced writes survive.",
     [](const Said& s) { return term(s.after, who(s)) <= term(s.before, who(s)); }},
    {"{S} fails to restart.", [](const Said& s) { return !runs(s.after, s.who()); }},
    {"It cannot recover from its disk.", [](const Said& s) { return !s.after.stopped_by(who(s)).empty(); }},
    {"It had already cut the torn tail off its log.",
     [](const Said& s) {
       return sim::has_torn_tail(*s.before.disk(who(s))) && !sim::has_torn_tail(*s.after.disk(who(s)));
     }},
    {"{S} restarts with an empty disk.",
     [](const Said& s) { return runs(s.after, s.who()) && is_empty_disk(s.before, s.who()); }},
    {"It had not persisted anything yet.",
     [](const Said& s) {
       // With spare servers, an empty log begins after index 1.
       const auto& before = s.before.member(who(s)).storage();
       return is_empty_disk(s.after, who(s)) && before.last_index() < before.first_index() &&
              before.snapshot().snapshot->term.is_zero();
     }},
    {"It has no term, no vote and no log.", [](const Said& s) { return is_empty_disk(s.after, who(s)); }},
    {"{S} restarts as a new single-server cluster.",
     [](const Said& s) { return !runs(s.before, s.who()) && runs(s.after, s.who()); }},
    {"It is the only voter now.",
     [](const Said& s) { return status(s.after, who(s)).conf_state.voters == Nodes{who(s)}; }},
    {"It was the only voter before, so it keeps its whole log.",
     [](const Said& s) {
       return last_saved(s.before, who(s)) <= status(s.after, who(s)).last_index &&
              status(s.after, who(s)).conf_state.voters == Nodes{who(s)};
     }},
    {"It keeps its log through index {n}, the last that it knew to be committed.",
     [](const Said& s) {
       const raft::Status now = status(s.after, who(s));
       return now.conf_state.voters == Nodes{who(s)} &&
              term_at(s.after, who(s), s.n()) < now.hard_state.term &&
              term_at(s.after, who(s), s.n() + 1) == now.hard_state.term;
     }},
    {"It keeps all its entries, through index {n}.",
     [](const Said& s) {
       return last_saved(s.before, who(s)).value() == s.n() &&
              status(s.after, who(s)).last_index.value() >= s.n();
     }},
    {"It keeps no entry, because it knew none to be committed.",
     [](const Said& s) {
       const raft::Status now = status(s.after, who(s));
       // A blank replacement begins after a snapshot, so it has no entry 1.
       return now.conf_state.voters == Nodes{who(s)} &&
              (last_saved(s.before, who(s)).is_zero() ||
               term_at(s.after, who(s), 1) == now.hard_state.term);
     }},
    {"The restart itself writes and commits entry {n} of term {n}, to remove the other members.",
     [](const Said& s) { return are_forced_entries(s, s.n(0), s.n(0), s.n(1)); }},
    {"The restart itself writes and commits entries {n} {*} {n} of term {n}, to remove the other members.",
     [](const Said& s) {
       return s.words.text.front() == (s.n(0) + 1 == s.n(1) ? "and" : "to") && s.n(0) < s.n(1) &&
              are_forced_entries(s, s.n(0), s.n(1), s.n(2));
     }},
    {"Acknowledged writes can be lost that way.",
     [](const Said& s) { return writes_lost_by_cluster(s).empty() || is_broken(s); }},
    {"{n} acknowledged write is lost: {*}.",
     [](const Said& s) {
       return s.n() == 1 && (names_last(s, writes_lost_by_cluster(s)) || is_broken(s));
     }},
    {"{n} acknowledged writes are lost, the last one: {*}.",
     [](const Said& s) { return s.n() > 1 && (names_last(s, writes_lost_by_cluster(s)) || is_broken(s)); }},
    {"Its disk had reported the log as synced through index {n}.",
     [](const Said& s) {
       return last_saved(s.before, who(s)).value() == s.n() &&
              status(s.after, who(s)).last_index.value() < s.n();
     }},
    {"{n} of the lost entries is an acknowledged write.",
     [](const Said& s) { return s.n() == 1 && (writes_lost_by_disk(s).size() == 1 || is_broken(s)); }},
    {"{n} of the lost entries are acknowledged writes.",
     [](const Said& s) { return s.n() > 1 && (writes_lost_by_disk(s).size() == s.n() || is_broken(s)); }},
    {"{S} restarts.", [](const Said& s) { return !runs(s.before, s.who()) && runs(s.after, s.who()); }},
    {"It recovers term {n} and an empty log.",
     [](const Said& s) {
       const raft::Status now = status(s.after, who(s));
       return now.hard_state.term.value() == s.n() && now.last_index.is_zero() &&
              !is_empty_disk(s.after, who(s));
     }},
    {"It recovers term {n} and a log through index {n}.",
     [](const Said& s) {
       const raft::Status now = status(s.after, who(s));
       return now.hard_state.term.value() == s.n(0) && now.last_index.value() == s.n(1) &&
              !is_empty_disk(s.after, who(s)) &&
              s.after.member(who(s)).storage().snapshot().snapshot->term.is_zero();
     }},
    {"It remembers its vote for itself.",
     [](const Said& s) { return status(s.after, who(s)).hard_state.vote == who(s); }},
    {"It remembers its vote for {S}.",
     [](const Said& s) { return status(s.after, who(s)).hard_state.vote == s.who(); }},
    {"{S} is paused.", [](const Said& s) { return s.after.process(s.who()) == Process::Paused; }},
    {"Its clock stops, and messages from other servers queue up.",
     [](const Said& s) { return s.after.process(who(s)) == Process::Paused; }},
    {"{S} resumes.",
     [](const Said& s) {
       return s.before.process(s.who()) == Process::Paused && s.after.process(s.who()) != Process::Paused;
     }},
    {"It does not know how long it was paused.", done<Kind::Resume>},
    {"{S} is forced to time out.", done<Kind::Timeout>},
    {"{S} is told to transfer leadership to {S}.", done<Kind::Transfer>},
    {"{S} is preferred as leader: it has priority {n}, and {S} has priority {n}.",
     [](const Said& s) {
       const auto has = [&](std::size_t at) {
         return std::cmp_equal(s.after.config().of(s.who(at)).priority, s.n(at));
       };
       return command(s).peer == s.who(0) && command(s).node == s.who(1) && has(0) && has(1) &&
              s.n(0) > s.n(1);
     }},
    {"{S} is about to be removed.",
     [](const Said& s) { return !s.after.planned_configuration().has(s.who()); }},
    {"{S} is next in the rolling restart.",
     [](const Said& s) { return acted(s.after, Kind::Transfer, s.who()); }},
    {"Warning: no majority of the remaining voters ({Ss}) is running and connected.",
     [](const Said& s) {
       const Nodes& voters = s.words.lists.front();
       return !raft::contains(voters, who(s)) && std::ranges::none_of(voters, [&](NodeId a) {
         const auto replies = [&](NodeId b) {
           return s.after.process(b) == sim::ProcessState::Running &&
                  (a == b || (passes(s.after, a, b) && passes(s.after, b, a)));
         };
         return replies(a) && 2 * std::ranges::count_if(voters, replies) > std::ssize(voters);
       });
     }},
    {"{S}'s process becomes slow.",
     [](const Said& s) { return s.after.process_settings(s.who()).is_slow(); }},
    {"Every process becomes slow.",
     [](const Said& s) { return s.after.process_settings(NodeId(1)).is_slow(); }},
    {"{S}'s process runs at full speed.",
     [](const Said& s) { return !s.after.process_settings(s.who()).is_slow(); }},
    {"Every process runs at full speed.",
     [](const Said& s) { return !s.after.process_settings(NodeId(1)).is_slow(); }},
    {"It needs {t} for each message, tick, request and completed sync, and handles one at a time.",
     [](const Said& s) { return command(s).process.step_us == s.words.time.front(); }},
    {"In {%} of its steps it stalls for {t}.",
     [](const Said& s) {
       return command(s).process.stall_per_million == static_cast<std::uint64_t>(s.words.part.front()) &&
              command(s).process.stall_us == s.words.time.front();
     }},
    {"Each step takes no time.", done<Kind::SetProcess>},
    // Links.
    {"{S} is isolated from all other servers.",
     [](const Said& s) {
       const Nodes all = s.after.members();
       return std::ranges::none_of(
           all, [&](NodeId node) { return node != s.who() && s.after.network().connected(node, s.who()); });
     }},
    {"Messages are lost in both directions.", done<Kind::Isolate>},
    {"The link {S}→{S} is cut.",
     [](const Said& s) { return !s.after.network().connected(s.who(0), s.who(1)); }},
    {"The other direction still works.",
     [](const Said& s) { return passes(s.after, command(s).peer, command(s).node); }},
    {"The other direction is not cut, but delivers nothing either.",
     [](const Said& s) { return is_useless(s.after, command(s).peer, command(s).node); }},
    {"The other direction is cut too.",
     [](const Said& s) { return !s.after.network().connected(command(s).peer, command(s).node); }},
    {"The link {S}→{S} is up again.", [](const Said& s) { return passes(s.after, s.who(0), s.who(1)); }},
    {"The link {S}→{S} is healed, but still loses every message.",
     [](const Said& s) { return is_useless(s.after, s.who(0), s.who(1)); }},
    {"The link {S}→{S} was cut when it was sent.",
     [](const Said& s) { return s.after.network().connected(s.who(0), s.who(1)); }},
    {"The network is partitioned: {*}.", are_sides},
    {"No messages pass between the groups.", done<Kind::Partition>},
    {"The network is healthy again.", [](const Said& s) { return !any_link(s.after, is_useless); }},
    {"The network is healed, but some links still lose every message.",
     [](const Said& s) { return any_link(s.after, is_useless); }},
    {"No link is cut any more.",
     [](const Said& s) {
       const Nodes all = s.after.members();
       return std::ranges::all_of(all, [&](NodeId from) {
         return std::ranges::all_of(all, [&](NodeId to) { return s.after.network().connected(from, to); });
       });
     }},
    {"Every link changes.", done<Kind::SetLink>},
    {"The link {S}→{S} changes.", done<Kind::SetLink>},
    {"No latency.", [](const Said& s) { return has_latency(s, 0, 0); }},
    {"Latency {t}.", [](const Said& s) { return has_latency(s, s.words.time[0], 0); }},
    {"Latency {t} on average.", [](const Said& s) { return has_latency(s, 0, s.words.time[0]); }},
    {"Latency {t} plus {t} of mean jitter.",
     [](const Said& s) { return has_latency(s, s.words.time[0], s.words.time[1]); }},
    {"No message is lost.",
     [](const Said& s) { return command(s).link.loss_per_million == 0 && !changes_a_cut_link(s); }},
    {"A link that is cut stays cut.", changes_a_cut_link},
    {"{%} of the messages are lost.",
     [](const Said& s) {
       return command(s).link.loss_per_million == static_cast<std::uint64_t>(s.words.part.front());
     }},
    {"{%} of the messages arrive twice.",
     [](const Said& s) {
       return command(s).link.duplicate_per_million == static_cast<std::uint64_t>(s.words.part.front());
     }},
    {"With {%} of the messages, an older one is delivered again.",
     [](const Said& s) {
       return command(s).link.replay_per_million == static_cast<std::uint64_t>(s.words.part.front());
     }},
    {"It holds messages until it is healed.", [](const Said& s) { return command(s).link.clogged; }},
    {"It carries {n} bytes a second, so messages queue up.",
     [](const Said& s) { return command(s).link.bytes_per_second == static_cast<std::int64_t>(s.n()); }},
    {"{S} is down.", [](const Said& s) { return s.after.process(s.who()) == Process::Crashed; }},
    {"The network dropped it.", [](const Said& s) { return lost_with(s, sim::LossReason::Dropped); }},
    {"Because the network is full.",
     [](const Said& s) { return lost_with(s, sim::LossReason::NetworkFull); }},
    {"The network is full: a message from {S} to {S} is lost.",
     [](const Said& s) { return lost_with(s, sim::LossReason::NetworkFull); }},
    {"It carries {n} messages at a time.",
     [](const Said& s) {
       return static_cast<std::uint64_t>(s.after.config().max_messages_in_flight) == s.n();
     }},
    {"An endless exchange of requests and replies fills it.", [](const Said&) { return true; }},
    {"Random faults begin: {n} {*} will be injected.",
     [](const Said& s) { return command(s).nemesis.strikes == s.n(); }},
    {"One fault every {t} on average, undone after {t} on average.",
     [](const Said& s) {
       return command(s).nemesis.between_us == s.words.time[0] &&
              command(s).nemesis.lasts_us == s.words.time[1];
     }},
    {"A majority keeps running, so committed entries survive.", done<Kind::Nemesis>},
    // Clocks.
    {"{S}'s clock no longer drifts.", [](const Said& s) { return s.after.drift_ppm(s.who()) == 0; }},
    {"{S}'s clock stops.", [](const Said& s) { return s.after.drift_ppm(s.who()) <= -1'000'000; }},
    {"Its timers never expire.", [](const Said& s) { return s.after.drift_ppm(who(s)) <= -1'000'000; }},
    {"{S}'s clock runs fast, by {%}.",
     [](const Said& s) { return s.after.drift_ppm(s.who()) == s.words.part.front(); }},
    {"{S}'s clock runs slow, by {%}.",
     [](const Said& s) { return s.after.drift_ppm(s.who()) == -s.words.part.front(); }},
    {"Raft's safety does not depend on clocks; only lease reads do.", done<Kind::Drift>},
    {"{S}'s clock jumps ahead by {t}.",
     [](const Said& s) { return command(s).delay_us == s.words.time.front(); }},
    // Disks.
    {"{S} loses its disk.", [](const Said& s) { return is_empty_disk(s.after, s.who()); }},
    {"It waits to be added, and starts no election until then.",
     [](const Said& s) { return !status(s.after, who(s)).conf_state.has(who(s)); }},
    {"It loses its term, its vote and its log: it is a new machine under an old name.",
     [](const Said& s) { return is_empty_disk(s.after, who(s)); }},
    {"The settings of every disk change.", done<Kind::SetDisk>},
    {"{S}'s disk settings change.", done<Kind::SetDisk>},
    {"A sync takes {*}.",
     [](const Said& s) {
       const auto& disk = command(s).disk;
       const bool none = disk.sync_min_us + disk.sync_mean_us == 0;
       const std::string& text = s.words.text.front();
       return (text.starts_with("no time")) == none && !text.contains(" 0 ms") &&
              (text.contains("it is full")) == disk.full;
     }},
    {"The next {*} of {S}'s disk will fail: {*}.", done<Kind::FailDisk>},
    {"{S} will lose power during its next sync of entries.", done<Kind::TearWrite>},
    {"Only a part of the last record in that sync will reach its disk.", done<Kind::TearWrite>},
    {"A sector of {S}'s disk is zeroed: the one that contains byte {n} of {*}.", done<Kind::Damage>},
    {"One bit of {S}'s disk flips: bit {n} of byte {n} of {*}.", done<Kind::Damage>},
    {"It reads as zeros.", done<Kind::Damage>},
    {"The corruption goes unnoticed until it is read.", done<Kind::Damage>},
    {"No WAL record is stored there.", done<Kind::Damage>},
    {"Recovery will report: {*}.", done<Kind::Damage>},
    {"{S} has repaired its log: {*}.", [](const Said& s) { return runs(s.after, s.who()); }},
    {"{S} cuts the torn tail off its log.",
     [](const Said& s) { return !runs(s.before, s.who()) && has_cut_torn_tail(s); }},
    {"Checksums show where the last whole write ends.", has_cut_torn_tail},
    {"Its recovery reports: {*}.",
     [](const Said& s) {
       return std::ranges::any_of(s.after.events(), [&](const sim::Event& event) {
         return event.kind == sim::Event::Kind::Recovered && event.text == s.words.text.front();
       });
     }},
    {"{S} had not acknowledged anything in the torn record.",
     [](const Said& s) {
       return s.after.member(who(s)).storage().report().torn.has_value() &&
              !s.after.config().bugs.contains(raft::Bug::AckBeforeSync) &&
              (!runs(s.after, who(s)) ||
               status(s.after, who(s)).last_index >= last_saved(s.before, who(s)));
     }},
    {"{S} halts: {*}.", [](const Said& s) { return !runs(s.after, s.who()); }},
    {"A server that cannot trust its disk must not vote or acknowledge anything.",
     [](const Said& s) { return !s.after.stopped_by(who(s)).empty(); }},
    // Snapshots and configurations.
    {"{S} is told to take a snapshot.", done<Kind::Snapshot>},
    {"{S} takes a snapshot through index {n}.",
     [](const Said& s) {
       return s.after.member(s.who()).storage().snapshot().snapshot->index.value() >= s.n() &&
              s.before.member(s.who()).storage().snapshot().snapshot->index.value() < s.n();
     }},
    {"{S} cannot take a snapshot: {*}.",
     [](const Said& s) {
       const auto index = [&](const sim::World& world) {
         return world.member(s.who()).storage().snapshot().snapshot->index;
       };
       return index(s.after) == index(s.before);
     }},
    {"One attempt of {S} to take a snapshot fails: {*}.",
     [](const Said& s) { return told(s, sim::Event::Kind::SnapshotRefused); }},
    {"It cannot compact its log, which keeps growing.",
     [](const Said& s) { return told(s, sim::Event::Kind::SnapshotRefused); }},
    {"It replaces all entries up to that index, so the log can be compacted.",
     [](const Said& s) { return told(s, sim::Event::Kind::SnapshotMade); }},
    {"The first of {n} chunks of a snapshot from {S} reaches {S}.",
     [](const Said& s) { return told(s, sim::Event::Kind::SnapshotPart) && s.n() > 1; }},
    {"The snapshot is installed only after the last chunk arrives.",
     [](const Said& s) { return told(s, sim::Event::Kind::SnapshotPart); }},
    {"{S} is told to change the configuration: {*}.", done<Kind::Reconfigure>},
    {"{S} will join the cluster.",
     [](const Said& s) {
       const NodeId leader = s.after.leader();
       return acted(s.after, Kind::AddServer) && runs(s.after, s.who()) &&
              (leader == raft::kNone || !status(s.after, leader).conf_state.has(s.who()));
     }},
    {"It becomes a learner first, and a voter once it has caught up.", done<Kind::AddServer>},
    {"{S} will leave the cluster.",
     [](const Said& s) { return acted(s.after, Kind::RemoveServer) && command(s).node == s.who(); }},
    {"It is the leader, so it transfers leadership first.",
     [](const Said& s) { return role(s.after, who(s)) == raft::Role::Leader; }},
    {"A rolling restart is requested, with new settings: {*}.",
     [](const Said& s) { return acted(s.after, Kind::Configure) && command(s).node == raft::kNone; }},
    {"Followers go first, one at a time, and each catches up before the next one stops.",
     done<Kind::Configure>},
    {"{S} will restart with new settings: {*}.",
     [](const Said& s) { return acted(s.after, Kind::Configure) && command(s).node == s.who(); }},
    {"A server reads its settings when it starts.", done<Kind::Configure>},
    {"{S} is shut down to apply its new settings.",
     [](const Said& s) {
       return !command(s).settings.empty() && s.before.process(s.who()) != Process::Crashed &&
              s.after.process(s.who()) == Process::Crashed;
     }},
    {"{S} is told to leave the joint configuration.", done<Kind::LeaveJoint>},
    {"In between, the configuration is joint: old and new voters each need a majority.",
     [](const Said& s) {
       return command(s).changes.size() > 1 || command(s).transition != raft::ConfChangeTransition::Auto;
     }},
    {"A learner receives every entry, but does not count towards a majority.",
     [](const Said& s) { return command(s).changes.front().kind == sim::Change::Kind::AddLearner; }},
    {"At most one voter is added or removed, so old and new majorities overlap.",
     [](const Said& s) { return command(s).changes.size() == 1; }},
};

}  // namespace

std::span<const Sentence> of_the_world() { return kWorld; }

}  // namespace raftarium::lab::facts
