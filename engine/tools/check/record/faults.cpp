#include "check/record/faults.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <tuple>

namespace raftarium::check {

namespace {

using Fault = sim::Command::Kind;

constexpr std::size_t kFewFaults = 12;
constexpr std::size_t kMaxFaults = 20;

// The effect of a lasting fault. A server is the link to itself.
enum class Outage : std::uint8_t { Cut, Held, Down };

// Whether the command begins or ends this outage. Returns nullopt if it leaves it as it is.
std::optional<bool> effect_on(const sim::Command& command, Outage outage, NodeId from, NodeId to) {
  const auto if_it_is = [&](Outage wanted, bool is_meant, bool begins) {
    return outage == wanted && is_meant ? std::optional(begins) : std::nullopt;
  };
  const auto names = [](NodeId given, NodeId node) { return given == raft::kNone || given == node; };
  const auto group_of = [&](NodeId node) {
    return std::ranges::find_if(command.groups,
                                [&](const std::vector<NodeId>& group) { return contains(group, node); });
  };
  const bool is_this_link = names(command.node, from) && names(command.peer, to);
  switch (command.kind) {
    case Fault::Cut:
    case Fault::Heal:
      return if_it_is(Outage::Cut, is_this_link, command.kind == Fault::Cut);
    case Fault::Isolate:
      return if_it_is(Outage::Cut, command.node == from || command.node == to, true);
    case Fault::Partition:
      return if_it_is(Outage::Cut,
                      group_of(from) != command.groups.end() && group_of(to) != command.groups.end(),
                      group_of(from) != group_of(to));
    case Fault::SetLink:
      return if_it_is(Outage::Held, is_this_link, command.link.clogged);
    case Fault::HealAll:
      return if_it_is(outage, outage != Outage::Down, false);
    case Fault::Crash:
    case Fault::Pause:
      return if_it_is(Outage::Down, command.node == from, true);
    case Fault::Restart:
    case Fault::Resume:
      return if_it_is(Outage::Down, command.node == from, false);
    default:
      return std::nullopt;
  }
}

class Outages {
 public:
  explicit Outages(std::size_t servers) : servers_(servers) {}

  // Returns whether the command ends an outage that one of `shown` has begun.
  bool take(const sim::Command& command, std::size_t line, const std::set<std::size_t>& shown) {
    bool ends_shown = false;
    const auto change = [&](Outage outage, NodeId from, NodeId to) {
      const std::optional<bool> begins = effect_on(command, outage, from, to);
      if (!begins) return;
      if (*begins) {
        begun_.emplace(std::tuple(outage, from, to), line);
        return;
      }
      const auto ended = begun_.extract({outage, from, to});
      ends_shown = ends_shown || (ended && shown.contains(ended.mapped()));
    };
    for (NodeId from(1); from.value() <= servers_; ++from) {
      change(Outage::Down, from, from);
      for (NodeId to(1); to.value() <= servers_; ++to) {
        if (to == from) continue;
        change(Outage::Cut, from, to);
        change(Outage::Held, from, to);
      }
    }
    return ends_shown;
  }

  void add_those_in_force(std::set<std::size_t>& shown) const {
    for (const auto& [outage, line] : begun_) shown.insert(line);
  }

 private:
  std::size_t servers_;
  std::map<std::tuple<Outage, NodeId, NodeId>, std::size_t> begun_;  // by which line
};

}  // namespace

std::set<std::size_t> faults_behind(const Recording& recording, const std::set<std::size_t>& lines) {
  std::set<std::size_t> all;
  std::set<std::size_t> shown;
  std::set<std::string> involved;  // who has had one of `lines` so far
  Outages outages(recording.servers());
  for (std::size_t at = 0; at < recording.finding->line; ++at) {
    const Line& line = recording.lines[at];
    if (lines.contains(at)) {
      outages.add_those_in_force(shown);
      involved.insert(line.kind == Line::Kind::Arrived ? recording.message(line.number).to : line.from);
    }
    if (line.kind != Line::Kind::Act || sim::is_of_clients(recording.command(line).kind)) continue;
    const sim::Command& command = recording.command(line);
    all.insert(at);
    const bool loses_state = command.kind == Fault::Crash || command.kind == Fault::Wipe;
    const auto next = lines.upper_bound(at);
    const bool acts_at_once = next != lines.end() && recording.lines[*next].time_us == line.time_us;
    if (outages.take(command, at, shown) || acts_at_once ||
        (loses_state && involved.contains(server_name(command.node))))
      shown.insert(at);
  }
  if (all.size() <= kFewFaults) return all;
  outages.add_those_in_force(shown);
  while (shown.size() > kMaxFaults) shown.erase(shown.begin());
  return shown;
}

}  // namespace raftarium::check
