#include "viz/app/sharing.h"

#include <algorithm>

#include "base/encoding.h"
#include "lab/scenario/link.h"
#include "viz/actions/exports.h"
#include "viz/actions/link_view.h"
#include "viz/app/activity.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {

std::string Sharing::moment() const {
  const lab::Timeline& timeline = bench_.timeline();
  return moment_in_link(timeline.scenario().cluster.version, timeline.now_us(), bench_.playback().playing(),
                        bench_.selection());
}

// The part of a query that opens the second run, or an empty text if there is none.
base::Result<std::string> Sharing::comparison() const {
  const SideBySide* runs = bench_.side_by_side();
  if (runs == nullptr) return std::string();
  const auto value = runs->link_value(bench_.timeline());
  if (!value) return value.error();
  return "&compare=" + base::query_encoded(*value);
}

// Links to a lesson or exercise lead to its beginning. They include the set in which it was opened.
void Sharing::share_task() {
  const Activity::Task task = bench_.activity().task();
  const std::optional<TaskSet>& set = bench_.chrome().set;
  const auto brings = imported_.link_to(task.name, set);
  if (!brings) return bench_.say(brings.error().message, true);
  host_.share("?" + std::string(task.kind) + "=" + base::query_encoded(task.name) +
              (set ? "&" + to_link(*set).substr(1) : "") + *brings);
  bench_.say(bench_.is_exercising() ? text::kSharedWithoutWork : text::kLinkCopied, false);
}

void Sharing::share_task_set() {
  const TaskSet& set = bench_.selection().making.set;
  if (!host_.share || set.names.empty()) return;
  const auto brings = imported_.link_to(set.names);
  if (!brings) return bench_.say(brings.error().message, true);
  host_.share(to_link(set) + *brings);
}

// A built-in scenario without manual acts needs only its name, its version and the time. Any other link
// contains the current branch up to the current time.
void Sharing::share() {
  if (!host_.share) return;
  if (bench_.is_led()) return share_task();
  const auto compared = comparison();
  if (!compared) return bench_.say(compared.error().message, true);
  const lab::Scenario session = bench_.timeline().recording(false);
  const bool touched = std::any_of(session.actions.begin(), session.actions.end(),
                                   [](const lab::Action& action) { return action.step.has_value(); });
  if (bench_.is_built_in() && bench_.timeline().plays_original() && !touched) {
    host_.share("?scenario=" + bench_.chrome().scenario + "&" + moment() + *compared);
  } else {
    std::string view = view_in_link(bench_.selection()) + *compared;
    if (view.starts_with('&')) view.erase(0, 1);
    const auto link = lab::to_link(session);
    if (!link.ok()) return bench_.say(link.error().message, true);
    host_.share((view.empty() ? "" : "?" + view) + "#s=" + *link);
  }
  const bool has_all = !compared->empty() && bench_.timeline().branches().size() == 2;
  const std::string note = has_all             ? ""
                           : compared->empty() ? other_branches_note(bench_.timeline())
                                               : ". It has A and B, but not the other branches.";
  bench_.say(note.empty() ? text::kLinkCopied : "Link copied" + note, false);
}

void Sharing::export_file(const std::string& word) {
  const std::string& name = bench_.chrome().scenario;
  if (word == "film" && host_.film) {
    bench_.playback().pause();
    const auto compared = comparison();
    if (!compared) return bench_.say(compared.error().message, true);
    return host_.film(name, whole_branch(bench_.timeline()), moment() + *compared);
  }
  if (!host_.save) return;
  const lab::Timeline& timeline = bench_.timeline();
  const bool has_all = word == "branches";
  const base::Result<std::string> text =
      has_all ? all_branches(timeline, name) : export_text(timeline, word, bench_.selection().space_time);
  if (!text) return bench_.say(text.error().message, true);
  if (text->empty()) return bench_.say("export: unknown kind \"" + word + "\"", true);
  const auto saved = host_.save(export_name(name, word), *text);
  if (!saved) return bench_.say(saved.error().message, true);
  bench_.say("Saved " + *saved + (has_all ? "" : other_branches_note(timeline)), false);
}

}  // namespace raftarium::viz
