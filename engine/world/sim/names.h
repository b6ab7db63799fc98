#pragma once
// Names: what people call the servers of a cluster. Names are for reading and writing only: they change neither a run
// nor its digest.

#include <cstddef>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "raft/types.h"

namespace raftarium::sim {

// An immutable list that copies share, so a copy is cheap.
class Names {
 public:
  // S1, S2, ...
  Names() = default;
  // `given[0]` names server 1. Servers beyond the list, and those with an empty name, keep their default name. The
  // names are not validated here.
  explicit Names(std::vector<std::string> given);

  // "fra", or "S1" by default. Stand-ins are described in words: "the leader".
  std::string of(raft::NodeId node) const;
  // The server with the given name, or with the default name "S2", among servers 1 to `members`. nullopt if there is
  // none.
  std::optional<raft::NodeId> find(std::string_view name, std::size_t members) const;

  // Empty if all servers have their default names.
  std::span<const std::string> given() const;
  bool empty() const { return given_ == nullptr; }

  bool operator==(const Names& other) const;

 private:
  std::shared_ptr<const std::vector<std::string>> given_;  // null or not empty
};

}  // namespace raftarium::sim
