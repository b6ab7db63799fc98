#include "viz/app/notices.h"

#include <utility>

namespace raftarium::viz {

void Notices::say(const std::string& notice, bool bad) {
  constexpr double kMinS = 2.5;
  constexpr double kSecondsPerByte = 0.04;  // long notices take longer to read
  chrome_.notice = notice;
  chrome_.notice_is_bad = bad;
  left_s_ = kMinS + static_cast<double>(notice.size()) * kSecondsPerByte;
  pacer_.stay_awake(left_s_);
  if (bad && notice.find('\n') != std::string::npos) show_report("That did not work", notice);
}

void Notices::show_report(std::string title, std::string text) {
  chrome_.report_title = std::move(title);
  chrome_.report = std::move(text);
  selection_.wanted_popup = "report";
  pacer_.wake();
}

void Notices::copy(const std::function<void(const std::string&)>& host, const std::string& text,
                   std::string what, std::string remark) {
  dismiss();
  copy_subject_ = std::move(what);
  copy_remark_ = std::move(remark);
  host ? host(text) : copied(false);
}

void Notices::copied(bool succeeded) {
  say(copy_subject_ + (succeeded ? " copied." : " not copied: the clipboard is not available.") +
          (copy_remark_.empty() ? "" : " " + copy_remark_),
      !succeeded);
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
