#include "viz/app/notices.h"

#include <utility>

namespace raftarium::viz {

void Notices::show(const Notice& notice) {
  constexpr double kMinS = 2.5;
  constexpr double kSecondsPerByte = 0.04;  // long notices take longer to read
  chrome_.notice = notice.text;
  chrome_.notice_is_bad = notice.is_bad;
  left_s_ = kMinS + static_cast<double>(notice.text.size()) * kSecondsPerByte;
  pacer_.stay_awake(left_s_);
}

void Notices::say(const std::string& notice, bool bad) {
  covered_.reset();
  show({notice, bad});
  if (bad && notice.contains('\n')) show_report("That did not work", notice);
}

void Notices::show_progress(const std::string& text) {
  if (!covered_) covered_ = Notice{chrome_.notice, chrome_.notice_is_bad};
  show({text, false});
}

void Notices::end_progress() {
  if (!covered_) return;
  const Notice covered = std::move(*covered_);
  dismiss();
  if (!covered.text.empty()) show(covered);
}

void Notices::show_report(std::string title, std::string text) {
  chrome_.report_title = std::move(title);
  chrome_.report = std::move(text);
  selection_.wanted_popup = "report";
  pacer_.wake();
}

void Notices::copy(const std::function<void(const std::string&)>& host, const std::string& text,
                   std::string what, std::string remark, std::string opens) {
  dismiss();
  copy_subject_ = std::move(what);
  copy_remark_ = std::move(remark);
  copy_opens_ = std::move(opens);
  if (host) {
    host(text);
  } else {
    copied(false);
  }
}

void Notices::copied(bool succeeded) {
  say(copy_subject_ + (succeeded ? " copied." : " not copied: the clipboard is not available.") +
          (copy_remark_.empty() ? "" : " " + copy_remark_) +
          (succeeded && !copy_opens_.empty() ? " " + copy_opens_ : ""),
      !succeeded);
}

void Notices::report(const base::Status& status) {
  if (!status) say(status.error().message, true);
}

void Notices::dismiss() {
  left_s_ = 0;
  covered_.reset();
  chrome_.notice.clear();
}

void Notices::advance(double real_s) {
  left_s_ -= real_s;
  if (left_s_ <= 0) dismiss();
}

}  // namespace raftarium::viz
