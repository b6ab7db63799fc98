#include "viz/video/capture_options.h"

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <cstdlib>

#include "base/duration.h"
#include "base/encoding.h"
#include "lab/scenario/scenario.h"
#include "viz/actions/link_view.h"
#include "viz/video/answer_video.h"

namespace raftarium::viz {
namespace {

double frames_between(const CaptureOptions& capture) {
  return std::ceil(
      static_cast<double>(capture.to_us - capture.from_us) * capture.rate / (capture.speed * 1e6) - 1e-9);
}

std::string shortest(double number) {
  char text[32];
  std::snprintf(text, sizeof text, "%.9g", number);
  return text;
}

}  // namespace

const CaptureTarget* capture_target_named(std::string_view name) {
  const auto found = std::ranges::find(kCaptureTargets, name, &CaptureTarget::name);
  return found == kCaptureTargets.end() ? nullptr : &*found;
}

int CaptureOptions::pictures() const {
  if (pace) return static_cast<int>(pace->size());
  return answer ? static_cast<int>(answer->shots.size()) : static_cast<int>(frames_between(*this)) + 1;
}

std::int64_t CaptureOptions::time_of(int picture) const {
  if (pace) return pace->at(static_cast<std::size_t>(picture)).position.time_us;
  return std::min<std::int64_t>(to_us, from_us + std::llround(picture * speed * 1e6 / rate));
}

void set_view(CaptureOptions& capture, const std::string& moment) {
  const CaptureTarget* target = capture_target_named(capture.target);
  const bool replays = LinkParts{moment, {}}.has("from") && capture.plays();
  capture.view = replays && target != nullptr && target->stage ? without_selection(moment) : moment;
}

base::Status check(const CaptureOptions& capture) {
  if (capture_target_named(capture.target) == nullptr) {
    std::string known;
    for (const CaptureTarget& target : kCaptureTargets)
      known += (known.empty() ? "" : ", ") + std::string(target.name);
    return base::Error{"panel: expected one of " + known + "; got \"" + base::printable(capture.target) +
                       "\""};
  }
  struct Range {
    const char* name;
    double value, least, most;
  };
  const int side = kMaxPixels / std::clamp(capture.scale, 1, 4);
  const double latest_s = static_cast<double>(lab::kMaxDurationUs) / 1e6;
  const double from_s = static_cast<double>(capture.from_us) / 1e6;
  for (const Range& range : {Range{"scale", 1.0 * capture.scale, 1, 4},
                             {"width", 1.0 * capture.width, 320, 1.0 * side},
                             {"height", 1.0 * capture.height, 200, 1.0 * side},
                             {"speed", capture.speed, 0.001, 10},
                             {"rate", 1.0 * capture.rate, 1, 50},
                             {"from", from_s, 0, latest_s},
                             {"to", static_cast<double>(capture.to_us) / 1e6, from_s, latest_s}}) {
    if (range.value >= range.least && range.value <= range.most) continue;
    return base::Error{std::string(range.name) + ": expected " + shortest(range.least) + " to " +
                       shortest(range.most) + ", got " + shortest(range.value)};
  }
  if (capture.is_auto || frames_between(capture) < kMostPictures) return {};
  return base::Error{"the video would have " + shortest(frames_between(capture) + 1) +
                     " frames, but at most " + shortest(kMostPictures) +
                     " are possible: choose a shorter time range or a higher speed"};
}

base::Result<std::int64_t> parse_seconds(const std::string& name, std::string text) {
  const std::string given = base::printable(base::beginning(text, 40));
  std::ranges::replace(text, ',', '.');
  text.erase(0, text.find_first_not_of(' '));
  text.erase(text.find_last_not_of(' ') + 1);
  std::int64_t time_us = -1;
  if (base::has_unit(text)) {
    const auto parsed = base::parse_duration(text);
    if (!parsed && text.find_first_of("0123456789") != std::string::npos)
      return base::Error{name + ": " + parsed.error().message};
    if (parsed) time_us = *parsed;
  } else {
    // Programs pass seconds with more digits than a microsecond has, such as 0.30000000000000004.
    char* end = nullptr;
    const double seconds = std::strtod(text.c_str(), &end);
    if (end != text.c_str() && *end == '\0' && seconds >= 0 && seconds < 1e9)
      time_us = std::llround(seconds * 1e6);
  }
  if (time_us >= 0 && time_us <= lab::kMaxDurationUs) return time_us;
  return base::Error{name + ": expected a time from 0s to 3600s, such as 1.5s or 150ms, got \"" + given +
                     "\""};
}

}  // namespace raftarium::viz
