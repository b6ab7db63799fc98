#pragma once
// RunSource: where the lines of a foreign program's run come from. The defaults are those of a finished recording.

#include <cstdint>
#include <utility>

#include "base/result.h"
#include "check/record/recording.h"

namespace raftarium::viz {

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
  virtual base::Status act(const sim::Command& /*command*/, std::int64_t /*time_us*/) { return refusal(); }
  // Takes the last act back. The recording then ends at its time.
  virtual base::Status undo() { return refusal(); }

 private:
  static base::Status refusal() {
    return base::Error{
        "This is a recording. To act on the program, start it with: raftarium desktop --check -- PROGRAM"};
  }
};

class FinishedRun : public RunSource {
 public:
  explicit FinishedRun(check::Recording recording) : recording_(std::move(recording)) {}
  const check::Recording& recording() const override { return recording_; }

 private:
  check::Recording recording_;
};

}  // namespace raftarium::viz
