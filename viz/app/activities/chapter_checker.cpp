#include "viz/app/activities/chapter_checker.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/encoding.h"
#include "base/text.h"
#include "classroom/catalog/library.h"
#include "classroom/catalog/reading.h"
#include "viz/app/activities/activity.h"

namespace raftarium::viz {
namespace {

// A result begins with one of these lines. Each finding follows on a line of its own.
constexpr std::string_view kCheckPassed = "ok\n";
constexpr std::string_view kCheckFailed = "FAILED\n";

}  // namespace

// A request has a line with the file's name, and then its text.
std::string answer_check(std::string_view request, std::function<bool()> is_wanted) {
  const std::size_t end = request.find('\n');
  const std::string file(request.substr(0, end));
  auto chapter = lab::parse_chapter(file, request.substr(end + 1));
  if (!chapter) return chapter.error().message;
  chapter->name = classroom::stem(file);  // as in its link
  const std::vector<std::string> problems = classroom::check(
      *chapter, classroom::EventBudget(classroom::EventBudget::kMaxEvents, std::move(is_wanted)));
  std::string result(problems.empty() ? kCheckPassed : kCheckFailed);
  for (const std::string& problem : problems) result += base::printable(problem) + '\n';
  for (const std::string& warning : classroom::warnings_of(*chapter))
    result += "warning: " + base::printable(warning) + '\n';
  return result;
}

void ChapterChecker::check(const classroom::OwnTask& chapter, bool is_file) {
  if (!host_.check) return;
  if (std::exchange(known_[chapter.name].text, chapter.text) == chapter.text && !is_file) return;
  queue_.push_back({chapter, is_file});
  open_task_.reset();
  if (queue_.size() == 1) begin_first();
}

void ChapterChecker::follow() {
  if (queue_.empty()) return;
  const std::string task = bench_.activity().task().name;
  if (!open_task_) open_task_ = task;
  if (task == *open_task_) return;
  host_.check("");
  std::string unchecked;
  for (const Request& request : std::exchange(queue_, {})) {
    known_.erase(request.chapter.name);
    if (request.is_file) unchecked = base::one_line(request.chapter.name);
  }
  report_.clear();
  has_failure_ = false;
  if (!unchecked.empty()) bench_.say(unchecked + ".md was closed before its check had ended.", false);
}

void ChapterChecker::begin_first() const {
  const classroom::OwnTask& chapter = queue_.front().chapter;
  host_.check(base::one_line(chapter.name) + ".md\n" + chapter.text);
}

void ChapterChecker::take(const std::string& result) {
  if (queue_.empty()) return;
  const Request done = std::move(queue_.front());
  queue_.pop_front();
  const auto replaces_it = [&](const Request& later) { return later.chapter.name == done.chapter.name; };
  if (std::ranges::none_of(queue_, replaces_it)) note(done, result);
  if (!queue_.empty()) return begin_first();
  if (report_.empty()) return;
  bench_.notices().show_report(
      std::exchange(has_failure_, false) ? "The chapter's check failed" : "The chapter has warnings",
      std::exchange(report_, {}));
}

void ChapterChecker::note(const Request& request, const std::string& result) {
  const std::string file = base::one_line(request.chapter.name) + ".md";
  const bool has_failed = result.starts_with(kCheckFailed);
  if (!has_failed && !request.is_file) return;
  if (!has_failed && !result.starts_with(kCheckPassed))
    return bench_.say(file + " was not checked. " + result, true);
  const std::string findings = result.substr(result.find('\n') + 1);
  // A teacher who accepts a warning should not have to close it after each save.
  const bool is_new = std::exchange(known_[request.chapter.name].findings, findings) != findings;
  if (has_failed || (is_new && !findings.empty())) {
    report_ += base::text(report_.empty() ? "" : "\n", file, '\n', findings);
    has_failure_ = has_failure_ || has_failed;
  } else if (!bench_.selection().presenting) {
    bench_.say(
        file + " passes its check" + (findings.empty() ? "." : ", with the same warnings as before."),
        false);
  }
}

}  // namespace raftarium::viz
