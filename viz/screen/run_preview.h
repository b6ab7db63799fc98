#pragma once
// RunPreview: a run that plays beside a chart or a table of logs. It is not part of the user's document.

#include <memory>
#include <string_view>

#include "viz/actions/playback.h"
#include "viz/screen/timeline_source.h"

namespace raftarium::viz {

class RunPreview {
 public:
  void open(std::shared_ptr<const ShownRun> run);
  void close() {
    run_.reset();
    source_.close();
  }
  // Null unless one is open.
  const std::shared_ptr<const ShownRun>& run() const { return run_; }
  TimelineSource& source() { return source_; }

  // REQUIRES for both: a run was opened.
  //
  // Lets time pass for one picture, and pauses at the run's end.
  void advance(Playback& playback, double real_s);
  // One line about the run, or about its latest named moment.
  std::string_view story() const;

 private:
  std::shared_ptr<const ShownRun> run_;
  FrameFilter no_edits_;
  TimelineSource source_;
};

}  // namespace raftarium::viz
