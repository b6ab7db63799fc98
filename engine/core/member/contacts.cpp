#include "member/contacts.h"

#include <algorithm>

#include "base/strings.h"
#include "base/text.h"

namespace raftarium::member {

using raft::NodeId;

std::string name_members(const std::vector<NodeId>& ids) {
  std::vector<std::string> numbers;
  numbers.reserve(ids.size());
  for (const NodeId id : ids) numbers.push_back(base::text(id));
  return (ids.size() == 1 ? "member " : "members ") + base::listed(numbers);
}

void Contacts::tick() {
  ++now_;
  std::erase_if(heard_at_, [&](const auto& heard) { return is_long_ago(heard.second); });
}

bool Contacts::is_silent(NodeId peer) const {
  return std::ranges::none_of(heard_at_, [&](const auto& heard) { return heard.first == peer; });
}

std::string Contacts::explain_wait(const raft::RawNode& node) const {
  const NodeId leader = node.leader();
  if (leader != raft::kNone && leader != node.id())
    return is_silent(leader) ? base::text("this member waits for its silent leader, member ", leader) : "";
  const raft::ConfState members = node.conf_state();
  if (leader == raft::kNone && !members.has_voter(node.id()))
    return "this member is not a voter, so it waits for the others to elect one";
  std::vector<NodeId> silent;
  bool hears_majority = true;
  for (const std::vector<NodeId>& voters : {members.voters, members.voters_outgoing}) {
    std::size_t missing = 0;
    for (const NodeId id : voters) {
      if (id == node.id() || !is_silent(id)) continue;
      ++missing;
      if (!raft::contains(silent, id)) silent.push_back(id);
    }
    hears_majority = hears_majority && (missing == 0 || 2 * missing < voters.size());
  }
  const std::string whom =
      silent.empty() ? "" : ". It has not heard from " + name_members(silent) + " for an election timeout";
  if (leader == raft::kNone)
    return "this member waits for an election, which needs a majority of the voters" + whom;
  return hears_majority ? "" : "this member leads, but waits for a majority of the voters" + whom;
}

}  // namespace raftarium::member
