#pragma once
// The view in a link: the open tab and the selection, as parts of its query: "tab=disk&server=S3". Defaults are left
// out to keep links short.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/result.h"
#include "lab/scenario/link_parts.h"
#include "viz/actions/selection.h"
#include "viz/frame/frame.h"

namespace raftarium::viz {

using lab::is_any_link;
using lab::LinkParts;
using lab::parts_of_link;

std::string view_in_link(const Selection& selection);
// The same after the scenario version and the position: "v=8&t=1200000&paused&tab=disk".
std::string moment_in_link(int version, const lab::Position& position, bool playing,
                           const Selection& selection);
// Reads "t" and "event".
base::Result<lab::Position> position_in_link(const LinkParts& parts);
const char* arrangement_name(const StageView& stage);  // "ring"

// Applies the parts that describe the view, and ignores others. Invalid values change nothing; the error names them.
base::Status look_as_linked(std::string_view query, const Frame& frame, Selection& selection);

// The same query without the selected server, link, message, request or entry, and without their inspector.
std::string without_selection(std::string_view query);

// The parts that make the link of a run a replay: "replay=Crash+S1&from=1200000". It ends where the run was shared.
struct ReplayLink {
  std::string title;  // may be empty in a link
  std::int64_t from_us = 0;
};
// Adds them to the link of a run, and removes its selection.
std::string as_replay(const std::string& link, const ReplayLink& replay);
// REQUIRES: parts.has("replay").
base::Result<ReplayLink> replay_in_link(const LinkParts& parts);
// Makes a title safe to show, and cuts it to 80 characters.
std::string replay_title(std::string_view text);

// The step of a lesson that "step" names, from 1.
base::Result<std::size_t> step_in_link(const LinkParts& parts);
// Reads a whole number of at least 1. Returns nullopt if the text is anything else.
std::optional<std::uint64_t> number_in(std::string_view text);

}  // namespace raftarium::viz
