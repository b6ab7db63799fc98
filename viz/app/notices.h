#pragma once
// Notices: shows a message to the user for a few seconds. An error of several lines opens a pop-up instead.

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
  // Says the error, if there is one.
  void report(const base::Status& status);
  void dismiss();
  void advance(double real_s);

 private:
  Chrome& chrome_;
  Selection& selection_;
  Pacer& pacer_;
  double left_s_ = 0;
};

}  // namespace raftarium::viz
