#pragma once
// ScreenReader: says each new event once, for users who cannot see the picture.

#include <cstdint>
#include <string>

#include "viz/frame/frame.h"

namespace raftarium::web {

class ScreenReader {
 public:
  // Returns the story lines since the last call, and the notice if it changed, one per line. After a step back: the
  // current time and the last story line there. Empty if nothing is new.
  std::string news(const viz::Frame& frame, const std::string& notice);

 private:
  std::string title_;
  std::string notice_;
  lab::BranchId branch_ = 0;
  std::uint64_t event_ = 0;  // last event that was reported
};

}  // namespace raftarium::web
