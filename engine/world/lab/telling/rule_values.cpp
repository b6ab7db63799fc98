// Fills the texts of a rule with the values of a decision. RuleText::lines has one line for each value or condition,
// with a tab before its right column. A condition begins with "?". The placeholders:
//
//   {0}    value 0            {@0}  the server in value 0    {t0}  the ticks in value 0, as a time
//   {0?1}  both values, with <, = or > between them          {p}   the decision's peer
//   {q}    "3 of 5": a majority of the voters                {c}   the voters that are in favour
//   {e01}  "entry 3" or "entries 3–5", from value 0 to 1     {n}   the server that decides

#include <algorithm>
#include <string>
#include <string_view>

#include "lab/telling/rulebook.h"
#include "sim/placeholders.h"

namespace raftarium::lab {

std::string placeholder_value(std::string_view key, const raft::Decision& decision,
                              const sim::WorldConfig& cluster) {
  const auto value = [&](char digit) {
    return decision.values.at(static_cast<std::size_t>(digit - '0')).number;
  };
  const auto name = [&](raft::NodeId node) {
    return node == raft::kNone ? "none" : cluster.names.of(node);
  };
  switch (key.front()) {
    case 'p':
      return name(decision.peer);
    case 'n':
      return name(decision.node);
    case 'e':
      return value(key[1]) == value(key[2])
                 ? "entry " + std::to_string(value(key[1]))
                 : "entries " + std::to_string(value(key[1])) + "–" + std::to_string(value(key[2]));
    case '@':
      return name(raft::NodeId(value(key[1])));
    case 't': {
      const auto tick_us = static_cast<std::uint64_t>(cluster.of(decision.node).tick_us);
      return std::to_string(value(key[1]) * tick_us / 1000) + " ms";
    }
    case 'q':
      return std::to_string(decision.voters / 2 + 1) + " of " + std::to_string(decision.voters);
    case 'c': {
      constexpr std::size_t kMaxNames = 3;
      if (decision.counted.empty()) return "none";
      std::string names = decision.counted.size() > decision.voters / 2 ? "" : "only ";
      if (decision.counted.size() > kMaxNames)
        return names + std::to_string(decision.counted.size()) + " servers";
      for (const raft::NodeId node : decision.counted)
        names += (node == decision.counted.front() ? "" : ", ") + name(node);
      return names;
    }
    default:
      break;
  }
  const std::uint64_t left = value(key[0]);
  if (key.size() == 1) return std::to_string(left);
  const std::uint64_t right = value(key[2]);
  return std::to_string(left) +
         (left < right   ? " < "
          : left > right ? " > "
                         : " = ") +
         std::to_string(right);
}

namespace {

std::string with_values(std::string_view text, const raft::Decision& decision,
                        const sim::WorldConfig& cluster) {
  return sim::fill_placeholders(
      text, [&](std::string_view name) { return placeholder_value(name, decision, cluster); });
}

}  // namespace

RuleWeight weight_of(const raft::Decision& decision) {
  const RuleText& rule = rule_text(decision.rule);
  const bool is_heartbeat =
      decision.rule == raft::Rule::AppendConsistency && decision.values[4].number != 0;
  if (is_heartbeat && decision.taken) return RuleWeight::Routine;
  return decision.taken ? rule.if_taken : rule.if_not_taken;
}

Explanation explain(const raft::Decision& decision, const sim::WorldConfig& cluster) {
  using Mark = Explanation::Line::Mark;
  const RuleText rule = rule_in_force(decision.rule, cluster);
  Explanation explanation;
  std::size_t conditions = 0;
  bool all_hold = true;
  for (std::string_view rest = rule.lines; !rest.empty();) {
    std::string_view line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(std::min(rest.size(), line.size() + 1));
    Mark mark = Mark::Value;
    if (line.front() == '?') {
      const bool holds = decision.holds.at(conditions++);
      all_hold = all_hold && holds;
      mark = holds ? Mark::True : Mark::False;
      line.remove_prefix(1);
    }
    const std::size_t tab = std::min(line.find('\t'), line.size());
    explanation.lines.push_back(
        {mark, with_values(line.substr(0, tab), decision, cluster),
         with_values(line.substr(std::min(tab + 1, line.size())), decision, cluster)});
  }
  explanation.outcome = with_values(decision.taken ? rule.taken : rule.not_taken, decision, cluster);
  // Leaders without a no-op entry are a setting too.
  const bool is_setting = decision.rule == raft::Rule::NoOp && !cluster.no_op_entry;
  explanation.against_rule = decision.taken != all_hold && !is_setting;
  return explanation;
}

}  // namespace raftarium::lab
