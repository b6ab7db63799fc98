#pragma once
// The settings as the user looks at them, and which of them may be changed.

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "raft/bugs.h"
#include "raft/types.h"
#include "viz/drawing/geometry.h"

namespace raftarium::viz {

struct SettingsAccess {
  enum class Kind : std::uint8_t {
    Hidden,
    Locked,  // the bar can be read; it has only `names`, unless there are none
    Named,   // the bar has only `names`, and those can be changed
    All,
  };
  Kind kind = Kind::Hidden;
  std::vector<std::string> names{};  // with All: if there are any, the bar has only these

  bool allows(std::string_view name) const {
    return kind == Kind::All || (kind == Kind::Named && std::ranges::contains(names, name));
  }
};

// The change of settings that turns one bug switch on or off.
inline std::string bug_toggled(const raft::Bugs& bugs, raft::Bug toggled) {
  std::string change = "bugs=";
  for (std::size_t i = 0; i < raft::kBugCount; ++i) {
    const auto bug = static_cast<raft::Bug>(i);
    if (bugs.contains(bug) != (bug == toggled)) change.append(raft::describe(bug)).append(",");
  }
  return change;
}

// Of A and B, the one that is not the current branch.
struct OtherRun {
  bool is_a = false;
  std::string difference;  // "PreVote off"
};

struct SettingsView {
  std::string name{};  // of the setting in the pop-up "setting"
  Rect chip{};         // that opened it
  // In the pop-up "settings".
  std::string filter{};
  raft::NodeId server{};  // kNone: the whole cluster
  bool from_now_on = false;
  bool opens_from_now_on = false;  // for the next time that the pop-up opens
  // The last text that was typed and not accepted yet, and the last refusal.
  std::string draft_of{};
  std::string draft{};
  std::string error_of{};
  std::string error{};
};

}  // namespace raftarium::viz
