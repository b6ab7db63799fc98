#pragma once
// Move: what the reader does in a turn of a round, at one server or at the messages on one link.

#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/command.h"
#include "sim/names.h"

namespace raftarium::lab {

struct MoveKind {
  sim::Command::Kind action;  // its name is the move's in files and links
  const char* button;         // at the server or the message
  const char* words;          // before the server's name

  std::vector<std::string> spellings() const;  // of these three, in lower case and each once
};
// "heal" reconnects a server, and "drop" loses all that is on its way from one server to another.
inline constexpr std::array<MoveKind, 7> kMoveKinds{{{sim::Command::Kind::Put, "Write", "Write at"},
                                                     {sim::Command::Kind::Crash, "Crash", "Crash"},
                                                     {sim::Command::Kind::Restart, "Restart", "Restart"},
                                                     {sim::Command::Kind::Timeout, "Time out", "Time out"},
                                                     {sim::Command::Kind::Isolate, "Isolate", "Isolate"},
                                                     {sim::Command::Kind::Heal, "Reconnect", "Reconnect"},
                                                     {sim::Command::Kind::Drop, "Drop", "Drop"}}};

struct Move {
  sim::Command::Kind action = sim::Command::Kind::Crash;  // one of kMoveKinds
  raft::NodeId server;
  raft::NodeId to{};  // of "drop"

  const MoveKind& kind() const;
  std::string label(const sim::Names& names = {}) const;  // "Reconnect S1", "Drop S1→S5"
  friend bool operator==(const Move&, const Move&) = default;
};
using Moves = std::vector<Move>;

// Not for a world: it only names the move.
sim::Command command_of(const Move& move);

// In a file: "heal S1" or "drop S1 S5", or the move's label or button. Only the case of names matters.
std::optional<Move> parse_move(std::string_view text, const sim::Names& names = {});
// A link has dots in place of the spaces, and dashes between the moves. `bad_move` gets the first one that cannot
// be read.
std::optional<Moves> moves_in_link(std::string_view text, std::string* bad_move = nullptr);
std::string to_link(const Moves& moves);
// The same in base64url, so that the reader of a challenge's link does not see the attack.
std::optional<Moves> moves_in_challenge(std::string_view text);
std::string to_challenge(const Moves& moves);
std::string labels_of(const Moves& moves, const sim::Names& names = {});  // "Reconnect S1, Time out S1"

}  // namespace raftarium::lab
