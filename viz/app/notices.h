#pragma once
// Notices: shows a message to the user for a few seconds. An error of several lines opens a pop-up instead.

#include <functional>
#include <optional>
#include <string>

#include "base/result.h"
#include "viz/actions/chrome.h"
#include "viz/app/pacer.h"

namespace raftarium::viz {

class Notices {
 public:
  // REQUIRES: all three outlive this.
  Notices(Chrome& chrome, Selection& selection, Pacer& pacer)
      : chrome_(chrome), selection_(selection), pacer_(pacer) {}

  void say(const std::string& notice, bool bad);
  // Covers the current notice until end_progress(), which gives it its full time again.
  void show_progress(const std::string& text);
  void end_progress();
  // Says the error, if there is one.
  void report(const base::Status& status);
  // Opens the pop-up, whatever the text's length.
  void show_report(std::string title, std::string text);
  // Gives `text` to Host::share or Host::copy. The notice waits for copied(): "Link copied.", where `what` is "Link",
  // and then the `remark`, and what it `opens` if it was copied.
  void copy(const std::function<void(const std::string&)>& host, const std::string& text, std::string what,
            std::string remark = {}, std::string opens = {});
  void copied(bool succeeded);
  void dismiss();
  void advance(double real_s);

 private:
  struct Notice {
    std::string text;
    bool is_bad = false;
  };
  void show(const Notice& notice);

  Chrome& chrome_;
  Selection& selection_;
  Pacer& pacer_;
  double left_s_ = 0;
  std::optional<Notice> covered_;  // nullopt unless progress is shown
  std::string copy_subject_;       // arguments of the last copy()
  std::string copy_remark_;
  std::string copy_opens_;
};

}  // namespace raftarium::viz
