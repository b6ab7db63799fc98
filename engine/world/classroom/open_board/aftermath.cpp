#include "classroom/open_board/aftermath.h"

#include <utility>
#include <vector>

#include "classroom/open_board/outlook.h"

namespace raftarium::classroom {
namespace {

using Action = sim::Command::Kind;

// A server whose term is behind learns the newest one from its first election.
constexpr int kMaxElections = 2;

// `heir` leads the repaired cluster, and takes a write. Before that, `writer` takes one, unless it is kNone.
lab::Resumable<Aftermath> try_heir(Board board, raft::NodeId writer, raft::NodeId heir) {
  lab::Moves wanted;
  if (writer != raft::kNone) wanted.push_back({Action::Put, writer});
  for (const raft::NodeId id : board.world().members())
    wanted.insert(wanted.end(), {{Action::Restart, id}, {Action::Heal, id}});
  wanted.insert(wanted.end(), kMaxElections, {Action::Timeout, heir});
  wanted.push_back({Action::Put, heir});
  Aftermath found;
  for (const lab::Move& move : wanted) {
    if (!board.makes_sense(move)) continue;
    co_await board.make_in_parts(move);
    found.moves.push_back(move);
    if (lost_write(board.world()) != nullptr) co_return std::move(found);
  }
  const sim::Request* write = write_that_leader_lacks(board.world());
  if (write == nullptr || !board.leads(heir)) co_return Aftermath();
  found.key = write->key();
  found.reader = heir;
  co_await board.read_in_parts(found.key, heir);
  if (write_that_read_missed(board.world()) == nullptr) co_return Aftermath();
  co_return std::move(found);
}

}  // namespace

lab::Resumable<Aftermath> find_aftermath(const Board& won) {
  if (lost_write(won.world()) != nullptr) co_return Aftermath();
  std::vector<raft::NodeId> writers(1, raft::kNone);
  std::vector<raft::NodeId> heirs;
  for (const raft::NodeId id : won.world().members()) {
    if (won.leads(id)) writers.push_back(id);
    heirs.insert(id == won.world().leader() ? heirs.begin() : heirs.end(), id);
  }
  // Two leaders of one term may have no confirmed write yet.
  for (const raft::NodeId writer : writers) {
    for (const raft::NodeId heir : heirs) {
      Aftermath found = co_await try_heir(won, writer, heir);
      if (!found.empty()) co_return std::move(found);
    }
  }
  co_return Aftermath();
}

}  // namespace raftarium::classroom
