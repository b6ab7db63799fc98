#include "classroom/open_board/aftermath.h"

#include <utility>
#include <vector>

#include "classroom/open_board/outlook.h"

namespace raftarium::classroom {
namespace {

using Action = sim::Command::Kind;

// A server whose term is behind learns the newest one from its first election.
constexpr int kMaxElections = 2;

lab::Moves repairs_of(const Board& board) {
  lab::Moves moves;
  for (const raft::NodeId id : board.world().members())
    moves.insert(moves.end(), {{Action::Restart, id}, {Action::Heal, id}});
  return moves;
}

// What may have to come before the heir's election, shortest first.
std::vector<lab::Moves> preludes_for(const Board& won) {
  const std::vector<raft::NodeId> all = won.world().members();
  std::vector<lab::Moves> preludes(1);
  // Two leaders of one term may have no confirmed write yet.
  for (const raft::NodeId id : all) {
    if (won.leads(id)) preludes.push_back({{Action::Put, id}});
  }
  // A damaged log may be too short to win. Among three servers, it wins once a voter has missed a new term's write.
  for (const raft::NodeId writer : all) {
    for (const raft::NodeId voter : all) {
      if (all.size() != 3 || voter == writer || won.leads(writer)) continue;
      lab::Moves& moves = preludes.emplace_back(repairs_of(won));
      moves.insert(moves.end(),
                   {{Action::Timeout, writer}, {Action::Isolate, voter}, {Action::Put, writer}});
    }
  }
  return preludes;
}

// After the moves in `wanted`, `heir` leads the repaired cluster, and takes a write.
lab::Resumable<Aftermath> try_heir(Board board, lab::Moves wanted, raft::NodeId heir) {
  for (const lab::Move& move : repairs_of(board)) wanted.push_back(move);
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
  std::vector<raft::NodeId> heirs;
  for (const raft::NodeId id : won.world().members())
    heirs.insert(id == won.world().leader() ? heirs.begin() : heirs.end(), id);
  const std::vector<lab::Moves> preludes = preludes_for(won);
  for (const lab::Moves& prelude : preludes) {
    for (const raft::NodeId heir : heirs) {
      Aftermath found = co_await try_heir(won, prelude, heir);
      if (!found.empty()) co_return std::move(found);
    }
  }
  co_return Aftermath();
}

}  // namespace raftarium::classroom
