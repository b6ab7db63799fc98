#include "classroom/open_board/moves.h"

#include <algorithm>

#include "base/encoding.h"
#include "base/text.h"
#include "lab/scenario/servers.h"
#include "sim/world_config.h"

namespace raftarium::lab {

namespace {

std::string in_lower_case(std::string text) {
  for (char& c : text) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  return text;
}

}  // namespace

std::vector<std::string> MoveKind::spellings() const {
  std::vector<std::string> all{sim::describe(action), in_lower_case(button), in_lower_case(words)};
  all.erase(std::ranges::unique(all).begin(), all.end());
  return all;
}

const MoveKind& Move::kind() const { return *std::ranges::find(kMoveKinds, action, &MoveKind::action); }

std::string Move::label(const sim::Names& names) const {
  return base::text(kind().words, ' ', names.of(server), to == raft::kNone ? "" : "→" + names.of(to));
}

sim::Command command_of(const Move& move) {
  sim::Command command;
  command.kind = move.action;
  command.node = move.server;
  command.peer = move.to;
  return command;
}

std::optional<Move> parse_move(std::string_view text, const sim::Names& names) {
  constexpr std::string_view kArrow = "→";
  std::string plain(text);
  if (const std::size_t at = plain.find(kArrow); at != std::string::npos)
    plain.replace(at, kArrow.size(), " ");
  const std::vector<std::string> words = base::words_in(plain);
  const Servers servers{sim::kMaxMembers, names};
  for (const MoveKind& kind : kMoveKinds) {
    const bool has_two = kind.action == sim::Command::Kind::Drop;
    const std::size_t first_server = words.size() - std::min<std::size_t>(words.size(), has_two ? 2 : 1);
    std::string verb;
    for (std::size_t i = 0; i < first_server; ++i) verb += (i == 0 ? "" : " ") + words[i];
    const std::vector<std::string> verbs = kind.spellings();
    if (!std::ranges::contains(verbs, in_lower_case(verb))) continue;
    const Move move{kind.action, servers.find(words[first_server]),
                    has_two ? servers.find(words.back()) : raft::kNone};
    if (move.server != raft::kNone && has_two == (move.to != raft::kNone)) return move;
  }
  return std::nullopt;
}

std::optional<Moves> moves_in_link(std::string_view text, std::string* bad_move) {
  Moves moves;
  while (!text.empty()) {
    std::string one(text.substr(0, text.find('-')));
    if (bad_move != nullptr) *bad_move = one;
    text.remove_prefix(std::min(one.size() + 1, text.size()));
    std::ranges::replace(one, '.', ' ');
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

std::string labels_of(const Moves& moves, const sim::Names& names) {
  std::string text;
  for (const Move& move : moves) text += (text.empty() ? "" : ", ") + move.label(names);
  return text;
}

}  // namespace raftarium::lab
