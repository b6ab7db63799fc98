#include "sim/names.h"

#include <algorithm>
#include <utility>

#include "sim/command.h"

namespace raftarium::sim {

Names::Names(std::vector<std::string> given) {
  if (!given.empty()) given_ = std::make_shared<const std::vector<std::string>>(std::move(given));
}

std::string Names::of(raft::NodeId node) const {
  const std::span<const std::string> all = given();
  if (node.value() == 0 || node.value() > all.size()) return name(node);
  const std::string& own = all[static_cast<std::size_t>(node.value() - 1)];
  return own.empty() ? name(node) : own;
}

std::optional<raft::NodeId> Names::find(std::string_view name, std::size_t members) const {
  for (std::size_t id = 1; id <= members; ++id) {
    if (of(raft::NodeId{id}) == name) return raft::NodeId{id};
  }
  for (std::size_t id = 1; id <= members; ++id) {
    if (sim::name(raft::NodeId{id}) == name) return raft::NodeId{id};
  }
  return std::nullopt;
}

std::span<const std::string> Names::given() const {
  if (given_ == nullptr) return {};
  return {given_->data(), given_->size()};
}

bool Names::operator==(const Names& other) const {
  const std::span<const std::string> ours = given();
  const std::span<const std::string> theirs = other.given();
  return std::equal(ours.begin(), ours.end(), theirs.begin(), theirs.end());
}

}  // namespace raftarium::sim
