#pragma once
// IncidentSource: frames of a real cluster, as far as its logs show it. An event is a moment at which something
// changes, and the marks are the sentences of the story. Each position also has the log line that is its evidence.

#include <cstddef>
#include <cstdint>
#include <memory>

#include "viz/incident/incident_frame.h"
#include "viz/incident/incident_model.h"
#include "viz/screen/frame_source.h"

namespace raftarium::viz {

class IncidentSource : public FrameSource {
 public:
  // Begins at the end of the logs.
  explicit IncidentSource(std::shared_ptr<const IncidentModel> model);
  // Takes a newer model of the same logs. The time and the line stay.
  void update(std::shared_ptr<const IncidentModel> model);
  const IncidentModel& model() const { return *model_; }
  const logs::History& history() const { return model_->account.history; }

  const Frame& frame(const Looking& looking) override;
  void seek_time(std::int64_t time_us) override;
  void seek_event(std::uint64_t event) override;
  void seek_start() override { seek_time(history().begin_us()); }
  void seek_end() override { seek_time(history().end_us()); }
  void step(Direction direction) override;
  base::Status step_to_mark(Direction direction, std::uint32_t kinds) override;
  base::Status act(const sim::Command& command) override;
  base::Status undo() override { return act({}); }

  void seek_line(const logs::Event& line);
  void seek_sentence(std::size_t index);
  // Counts the calls that seek or step, so that a panel can follow them.
  std::uint64_t moves() const { return moves_; }
  // Changes the time without counting as a move, and keeps the line.
  void set_time(logs::TimeUs time_us);
  logs::TimeUs time_us() const { return time_us_; }
  // The number of sentences up to the position. The last of them is the current one.
  std::size_t sentences() const { return sentences_; }

  // The line that is shown, or null. Then no_line() says why there is none.
  const logs::Event* line() const { return line_; }
  const char* no_line() const { return no_line_; }
  // These show another line and keep the time. `annotation` is an index in the last frame.
  void show_line(const logs::Event& line) { line_ = &line; }
  void show_evidence(std::size_t annotation);

 private:
  void go_to(logs::TimeUs time_us, const logs::Event* line, const char* no_line);
  std::size_t events_until(logs::TimeUs time_us) const;

  std::shared_ptr<const IncidentModel> model_;
  logs::TimeUs time_us_ = 0;
  std::size_t sentences_ = 0;
  std::uint64_t moves_ = 0;
  const logs::Event* line_ = nullptr;
  const char* no_line_;
  IncidentFrame shown_;
  bool is_stale_ = true;  // `shown_` is of another time or model
};

}  // namespace raftarium::viz
