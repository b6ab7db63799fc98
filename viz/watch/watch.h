#pragma once
// Watch: shows a run of a foreign program with the panels of the laboratory, in a full-screen view. The run is a
// recording, or a program that runs now.

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "base/result.h"
#include "check/record/recording.h"
#include "viz/screen/full_screen_view.h"

namespace raftarium::viz {

// The source of the lines. The defaults are those of a finished recording.
class RunSource {
 public:
  RunSource() = default;
  RunSource(const RunSource&) = delete;
  RunSource& operator=(const RunSource&) = delete;
  virtual ~RunSource() = default;

  // The reference is valid until act() or undo() is called.
  virtual const check::Recording& recording() const = 0;
  virtual bool takes_acts() const { return false; }
  // Whether the recording can still grow.
  virtual bool is_live() const { return false; }
  // Lets the recording grow up to this time. In real time it grows up to now instead.
  virtual void advance(std::int64_t /*time_us*/) {}
  // Carries out the command right after this time. The recording then ends there.
  virtual base::Status act(const sim::Command& command, std::int64_t time_us);
  // Takes the last act back. The recording then ends at its time.
  virtual base::Status undo();
};

// Saves a file for the user, as Host::save does. May be empty.
using SaveFile = std::function<base::Result<std::string>(const std::string& name, const std::string& text)>;

// Opens at the finding, if there is one.
std::unique_ptr<FullScreenView> make_watch(check::Recording recording);
std::unique_ptr<FullScreenView> make_watch(std::unique_ptr<RunSource> run, SaveFile save);

}  // namespace raftarium::viz
