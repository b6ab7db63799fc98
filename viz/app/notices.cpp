#include "viz/app/notices.h"

namespace raftarium::viz {

void Notices::say(const std::string& notice, bool bad) {
  constexpr double kMinS = 2.5;
  constexpr double kSecondsPerByte = 0.04;  // long notices take longer to read
  chrome_.notice = notice;
  chrome_.notice_is_bad = bad;
  left_s_ = kMinS + static_cast<double>(notice.size()) * kSecondsPerByte;
  pacer_.stay_awake(left_s_);
  if (!bad || notice.find('\n') == std::string::npos) return;
  chrome_.report = notice;
  selection_.wanted_popup = "report";
}

void Notices::report(const base::Status& status) {
  if (!status) say(status.error().message, true);
}

void Notices::dismiss() {
  left_s_ = 0;
  chrome_.notice.clear();
}

void Notices::advance(double real_s) {
  left_s_ -= real_s;
  if (left_s_ <= 0) dismiss();
}

}  // namespace raftarium::viz
