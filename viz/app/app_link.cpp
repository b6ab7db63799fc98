// Links to the present moment, to the open lesson or exercise, and to a teacher's set; and opening links of others.

#include <algorithm>

#include "base/encoding.h"
#include "lab/scenario/link.h"
#include "viz/actions/link_view.h"
#include "viz/app/app.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {

std::string App::moment_in_link() const {
  const std::string view = view_in_link(selection_);
  return "t=" + std::to_string(timeline_->now_us()) + (playback_.playing() ? "" : "&paused") +
         (view.empty() ? "" : "&" + view);
}

// Returns the end of a link to this task and to the open set: lessons and exercises that are not built in. It is empty
// if all of them are.
base::Result<std::string> App::brought_in_link(const std::string& task) const {
  std::vector<std::string> names = chrome_.set ? chrome_.set->names : std::vector<std::string>();
  names.push_back(task);
  return imported_.link_to(names);
}

// Links to a lesson or exercise lead to its beginning. They include the set in which it was opened.
void App::share_task() {
  const Activity::Task task = activity_->task();
  const auto brings = brought_in_link(task.name);
  if (!brings) return say(brings.error().message, true);
  host_.share("?" + std::string(task.kind) + "=" + base::query_encoded(task.name) +
              (chrome_.set ? "&" + to_link(*chrome_.set).substr(1) : "") + *brings);
  say(is_exercising() ? text::kSharedWithoutWork : text::kLinkCopied, false);
}

void App::share_task_set() {
  const TaskSet& set = selection_.making.set;
  if (!host_.share || set.names.empty()) return;
  const auto brings = imported_.link_to(set.names);
  if (!brings) return say(brings.error().message, true);
  host_.share(to_link(set) + *brings);
}

// Shares the open lesson or exercise. A built-in scenario without manual acts needs only its name and the time. Any
// other link contains the current branch up to the current time.
void App::share() {
  if (!host_.share) return;
  if (is_led()) return share_task();
  const lab::Scenario session = timeline_->recording(false);
  const bool touched = std::any_of(session.actions.begin(), session.actions.end(),
                                   [](const lab::Action& action) { return action.step.has_value(); });
  if (built_in_ && !touched) {
    host_.share("?scenario=" + chrome_.scenario + "&" + moment_in_link());
  } else {
    const std::string view = view_in_link(selection_);
    const auto link = lab::to_link(session);
    if (!link.ok()) return say(link.error().message, true);
    host_.share((view.empty() ? "" : "?" + view) + "#s=" + *link);
  }
  say(text::kLinkCopied, false);
}

void App::look_as(const std::string& query) {
  if (!timeline_) return;
  const base::Status looked = look_as_linked(query, frame_, selection_);
  if (!looked) say(looked.error().message, true);
  shown_.reset();  // another tab needs other data in the frame
  refresh();
  wake();
}

base::Status App::open_link(const std::string& link) {
  const LinkParts parts = parts_of_link(link);
  const bool brings = classroom::brings_tasks(link);
  if (brings) {
    if (base::Status brought = bring_linked(link); !brought.ok()) return brought;
  }
  const bool is_set = classroom::is_task_set(link);
  if (is_set) {
    if (base::Status opened = open_task_set(link); !opened.ok()) return opened;
  }
  if ((brings || is_set) && !parts.has("lesson") && !parts.has("exercise")) {
    if (timeline_) selection_.wanted_popup = "gallery";
    return {};
  }
  if (!parts.fragment.empty() && !brings) {
    base::Status opened = open_text("shared", link);
    if (opened && timeline_ && timeline_->scenario().recording) greet();
    return opened;
  }
  if (parts.has("lesson")) return open_lesson(parts.value("lesson"));
  if (parts.has("exercise")) return open_linked_exercise(parts.value("exercise"));
  base::Status opened = open(parts.value("scenario"));
  if (!opened) return opened;
  const auto time_us = parts.time_us();
  if (time_us) seek(*time_us);
  set_playing(!parts.has("paused"));
  look_as(parts.query);
  if (parts.has("t") && !parts.has("nonstop")) greet();
  if (!time_us) say(time_us.error().message, true);
  return {};
}

}  // namespace raftarium::viz
