#pragma once
// The lines of the command palette: everything that can be done now, with its key.

#include <string>
#include <variant>
#include <vector>

#include "lab/scenario/settings.h"
#include "viz/actions/chrome.h"
#include "viz/actions/commands.h"
#include "viz/actions/controls.h"
#include "viz/actions/selection.h"
#include "viz/frame/frame.h"

namespace raftarium::viz {

// Opens a form that starts with this command.
struct AskFor {
  sim::Command command;
  std::size_t members = 0;
  sim::Names names{};
};

// Opens all settings, filtered for this one.
struct OpenSetting {
  std::string name;
};

// A control, or something that is possible in the current world.
struct PaletteLine {
  std::string name;   // "crash": the region palette.crash
  std::string label;  // "Crash S3"
  std::string key;    // may be empty
  std::variant<const Control*, sim::Command, Steering, Tab, raft::NodeId, AskFor, OpenSetting> what;
  std::string words{};  // more words by which the filter finds it
};

// Lines for the selection come first.
std::vector<PaletteLine> palette_lines(const Frame& frame, const Chrome& chrome,
                                       const Selection& selection);
// Whether the text has, for every word of the filter, a word that begins with it. An empty filter matches all.
bool has_words(const std::string& text, const std::string& filter);
std::string search_words_of(const lab::SettingInfo& info);
std::vector<PaletteLine> matching(const std::vector<PaletteLine>& lines, const std::string& filter);
void perform(const PaletteLine& line, const Frame& frame, Selection& selection, CommandSink& commands);

}  // namespace raftarium::viz
