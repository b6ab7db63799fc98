#pragma once
// FrameSource: a cluster over time, with a current position. ClusterScreen shows any of them: a simulation
// (timeline_source.h), a run of a foreign program (viz/watch) or the logs of a real cluster (viz/incident).

#include <cstdint>

#include "base/result.h"
#include "sim/command.h"
#include "viz/actions/commands.h"
#include "viz/frame/frame.h"
#include "viz/frame/origin.h"

namespace raftarium::viz {

class FrameSource {
 public:
  FrameSource() = default;
  FrameSource(const FrameSource&) = delete;
  FrameSource& operator=(const FrameSource&) = delete;
  virtual ~FrameSource() = default;

  // The cluster at the current position. Only this function changes the frame, so panels can keep reading it while the
  // position moves. Cheap if nothing has changed since the last call.
  virtual const Frame& frame(const Looking& looking) = 0;

  // A source that cannot go that far stops at its end.
  virtual void seek_time(std::int64_t time_us) = 0;
  virtual void seek_event(std::uint64_t event) = 0;  // counted as in Frame::event
  virtual void seek(const lab::Position& position) { seek_time(position.time_us); }
  virtual void seek_start() = 0;
  virtual void seek_end() = 0;
  // Goes to the event that set the value. Only a simulation knows that.
  virtual void seek_origin(const ServerValue& /*value*/) {}

  virtual void step(Direction direction) = 0;  // by one event
  // Passes over events that change nothing.
  virtual void step_to_change(Direction direction) { step(direction); }
  virtual void step_to_message() { step(Direction::Forward); }
  // `kinds`: bits of breakpoints.h. An error says that the search for such a mark was given up.
  virtual base::Status step_to_mark(Direction direction, std::uint32_t kinds) = 0;

  // Applies the command at the current position. Errors tell the user why it is refused.
  virtual base::Status act(const sim::Command& command) = 0;
  // For a source that is not part of the laboratory's document, which has an undo history of its own.
  virtual base::Status undo() { return base::Error{"There is nothing to undo."}; }
};

}  // namespace raftarium::viz
