#pragma once
// ChapterChecker: has the host check each teacher's chapter that is opened, and shows what `lesson check` would print.
// The chapter plays meanwhile, whatever the check finds. The check ends when the user opens something else.

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "classroom/catalog/own_tasks.h"
#include "viz/app/document/workbench.h"
#include "viz/app/host.h"

namespace raftarium::viz {

// Answers a request of Host::check, on any thread. It gives up when `is_wanted` returns false.
// REQUIRES: classroom::has_chapters().
std::string answer_check(std::string_view request, std::function<bool()> is_wanted = {});

class ChapterChecker {
 public:
  // REQUIRES: both outlive this.
  ChapterChecker(const Host& host, Workbench& bench) : host_(host), bench_(bench) {}

  // A link is for students, so only the failure of its chapter is shown, and only once.
  void check(const classroom::OwnTask& chapter, bool is_file);
  // Takes the result of answer_check(), or else the reason why the host could not run it.
  void take(const std::string& result);
  // Call it in each frame.
  void follow();

 private:
  struct Request {
    classroom::OwnTask chapter;
    bool is_file = false;
  };
  struct Known {
    std::string text;      // that was opened last
    std::string findings;  // that were shown last
  };

  void begin_first() const;
  void note(const Request& request, const std::string& result);

  const Host& host_;
  Workbench& bench_;
  std::deque<Request> queue_;           // the host works on the first
  std::map<std::string, Known> known_;  // by the chapter's name
  std::string report_;                  // is shown when the queue is empty
  // The task that was open in the first frame after the last request. Files that are dropped together open before it.
  std::optional<std::string> open_task_;
  bool has_failure_ = false;  // in report_
};

}  // namespace raftarium::viz
