#pragma once
// Pacer: decides whether another picture is due while time stands still, so that an idle program draws nothing.

#include <algorithm>
#include <cstdint>
#include <optional>

namespace raftarium::viz {

class Pacer {
 public:
  // Pictures are due for a short time, until tooltips and hovers have settled.
  void wake() { awake_s_ = kSettleS; }
  void stay_awake(double seconds) { awake_s_ = std::max(awake_s_, seconds); }
  bool is_awake() const { return awake_s_ > 0; }
  // Something besides the frame has changed, so the regions of the last picture may be out of date.
  void invalidate() {
    drawn_version_.reset();
    wake();
  }

  void begin_picture(double real_s) {
    ++frames_;
    awake_s_ = std::max(0.0, awake_s_ - std::min(real_s, kLongestFrameS));
  }
  void end_picture(std::uint64_t frame_version) { drawn_version_ = frame_version; }
  // Whether the last picture shows this frame, and nothing has changed since.
  bool is_drawn(std::uint64_t frame_version) const { return drawn_version_ == frame_version; }
  std::uint64_t pictures() const { return frames_; }

 private:
  static constexpr double kSettleS = 0.7;
  static constexpr double kLongestFrameS = 0.1;  // a slower picture counts as this long

  double awake_s_ = kSettleS;
  std::optional<std::uint64_t> drawn_version_;
  std::uint64_t frames_ = 0;
};

}  // namespace raftarium::viz
