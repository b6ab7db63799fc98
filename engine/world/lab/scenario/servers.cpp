#include "lab/scenario/servers.h"

#include <algorithm>
#include <array>
#include <vector>

#include "json/did_you_mean.h"
#include "lab/scenario/predicate_node.h"
#include "sim/command.h"

namespace raftarium::lab {

namespace {

// Beyond the words of predicates: a stand-in of actions, the two extra hosts of ShiViz logs, and JSON's truths.
constexpr std::array<std::string_view, 5> kReserved{"others", "clients", "outside", "true", "false"};

}  // namespace

raft::NodeId Servers::find(std::string_view word) const {
  if (const auto node = names.find(word, count)) return *node;
  if (!word.starts_with('s')) return raft::kNone;
  return sim::Names().find("S" + std::string(word.substr(1)), count).value_or(raft::kNone);
}

std::string Servers::listed() const {
  if (names.empty()) return count == 1 ? "S1" : "S1 to S" + std::to_string(count);
  std::string all;
  for (raft::NodeId node(1); node.value() <= count; ++node)
    all += (all.empty() ? "" : ", ") + names.of(node);
  return all;
}

std::string Servers::did_you_mean(std::string_view word) const {
  const std::vector<std::string> given(names.given().begin(), names.given().end());
  if (std::string meant = json::did_you_mean(word, given); !meant.empty()) return meant;
  const std::size_t digits = word.find_last_not_of("0123456789") + 1;
  std::size_t number = 0;
  for (const char c : word.substr(digits).substr(0, 4))
    number = 10 * number + static_cast<std::size_t>(c - '0');
  if (digits == word.size() || number < 1 || number > count || word.size() > 20) return {};
  return " (did you mean \"" + names.of(raft::NodeId(number)) + "\"?)";
}

std::string Servers::why_ambiguous(raft::NodeId node) const {
  const std::string name = names.of(node);
  const std::vector<std::string> words = predicate_words();
  if (std::ranges::contains(words, name) || std::ranges::contains(kReserved, name)) {
    return "\"" + name + "\" is a reserved word, so it cannot name a server";
  }
  const std::size_t dot = name.rfind('.');
  if (dot == std::string::npos) return {};
  const std::string owner = name.substr(0, dot);
  const std::string last = name.substr(dot + 1);
  const bool has_owner = owner == "leader" || owner == "follower" || find(owner) != raft::kNone;
  const bool is_attribute =
      std::ranges::any_of(kAttributes, [&](const AttributeName& known) { return last == known.name; });
  if (!has_owner || !is_attribute) return {};
  return "in a predicate, \"" + name + "\" is an attribute of " + owner + ", so it cannot name a server";
}

}  // namespace raftarium::lab
