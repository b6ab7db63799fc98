#pragma once
// Controls: everything that can be pressed in any world, defined once with its label, keys and effect. Used by the
// keyboard, the palette, the menus, the bars, "More" and the help.

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <variant>

#include "viz/actions/acts.h"
#include "viz/actions/chrome.h"
#include "viz/actions/commands.h"
#include "viz/actions/selection.h"
#include "viz/frame/frame.h"

namespace raftarium::viz {

// Opens the pop-up of this name.
struct Opens {
  const char* popup;
};
// Enlarges the stage this many times; 0 shows all of it again.
struct Zoom {
  float times;
};
// Selects the next thing of this kind; -1: the previous one.
struct Walk {
  enum class Of : std::uint8_t { Messages, Links } of;
  int direction;
};
// Switches a flag of the selection on or off.
struct Toggle {
  bool& (*flag)(Selection&);
  std::optional<Tab> tab{};  // that shows the effect
  bool needs_member = false;
};
// Enlarges the selected thing, or shows everything again.
struct ShowLarge {};
// Opens the Code tab, or closes it.
struct ToggleTab {
  Tab tab;
};

// What has to be there for a control to be offered.
enum class Needs : std::uint8_t {
  Run,  // on the screen
  Nothing,
  Sharing,
  Embedding,
  Files,
  Search,
  Quiz,
  Editing,
  AllSettings,
  OtherRun,
  Comparison,
  FreePlay,
};

struct Control {
  const char* name;     // "undo": the regions palette.undo and transport.undo
  const char* label;    // in the palette; for acts on a member, the member's name is added
  const char* brief;    // on a button or in a menu; empty: the same as the label
  const char* tooltip;  // empty if the label says everything
  // "Ctrl + K", "PageUp", "?"; empty: none. If two controls have the same key, the first one wins, so put the one
  // with Shift first. Browsers reserve Ctrl with N, P, Q, T and W.
  const char* key;
  const char* other_key;  // a second key for the same control
  // An Act applies to the selected member or to the whole network.
  std::variant<Steering, Act, Opens, Zoom, Toggle, Walk, ShowLarge, ToggleTab> does;
  Needs needs = Needs::Run;

  const char* words() const { return *brief == 0 ? label : brief; }
};

// In the order of the palette, with the acts on a member last.
std::span<const Control> controls();
// The File menu, with the keys as this system writes them. The window reads those keys itself, so that they also work
// in text fields and full-screen views.
std::span<const Control> file_controls();
// REQUIRES: the control exists.
const Control& control_named(std::string_view name);
const Control& control_of(Act act);

bool is_offered(const Control& control, const Chrome& chrome);
bool needs_member(const Control& control);
// The thing that the walk leads to, or nullopt if there is none.
std::optional<Subject> next_subject(const Walk& walk, const Frame& frame, const Selection& selection);
// If something it needs is missing, it says so or does nothing.
void perform(const Control& control, const Frame& frame, Selection& selection, CommandSink& commands);

}  // namespace raftarium::viz
