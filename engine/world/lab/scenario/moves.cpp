#include "lab/scenario/moves.h"

#include <algorithm>

#include "base/encoding.h"
#include "base/text.h"
#include "lab/scenario/servers.h"
#include "sim/world_config.h"

namespace raftarium::lab {

const MoveKind& Move::kind() const {
  return *std::find_if(kMoveKinds.begin(), kMoveKinds.end(),
                       [&](const MoveKind& one) { return one.action == action; });
}

std::string Move::label() const {
  return base::text(kind().words, " S", server.value(),
                    to == raft::kNone ? "" : base::text("→S", to.value()));
}

sim::Command command_of(const Move& move) {
  sim::Command command;
  command.kind = move.action;
  command.node = move.server;
  command.peer = move.to;
  return command;
}

std::optional<Move> parse_move(std::string_view text) {
  const Servers servers{sim::kMaxMembers};
  const std::vector<std::string> words = base::words_in(text);
  for (const MoveKind& kind : kMoveKinds) {
    const bool has_two = kind.action == sim::Command::Kind::Drop;
    if (words.size() != (has_two ? 3U : 2U) || words[0] != sim::describe(kind.action)) continue;
    const Move move{kind.action, servers.find(words[1]), has_two ? servers.find(words[2]) : raft::kNone};
    if (move.server != raft::kNone && has_two == (move.to != raft::kNone)) return move;
  }
  return std::nullopt;
}

std::optional<Moves> moves_in_link(std::string_view text) {
  Moves moves;
  while (!text.empty()) {
    std::string one(text.substr(0, text.find('-')));
    text.remove_prefix(std::min(one.size() + 1, text.size()));
    std::replace(one.begin(), one.end(), '.', ' ');
    const std::optional<Move> move = parse_move(one);
    if (!move) return std::nullopt;
    moves.push_back(*move);
  }
  return moves;
}

std::string to_link(const Moves& moves) {
  std::string text;
  for (const Move& move : moves) {
    text += base::text(text.empty() ? "" : "-", sim::describe(move.action), ".S", move.server.value());
    if (move.to != raft::kNone) text += base::text(".S", move.to.value());
  }
  return text;
}

std::optional<Moves> moves_in_challenge(std::string_view text) {
  const std::optional<std::string> plain = base::parse_base64url(text);
  return plain ? moves_in_link(*plain) : std::nullopt;
}

std::string to_challenge(const Moves& moves) { return base::base64url(to_link(moves)); }

std::string labels_of(const Moves& moves) {
  std::string text;
  for (const Move& move : moves) text += (text.empty() ? "" : ", ") + move.label();
  return text;
}

}  // namespace raftarium::lab
