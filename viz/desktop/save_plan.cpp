#include "viz/desktop/save_plan.h"

#include <algorithm>
#include <filesystem>

#include "base/encoding.h"
#include "base/strings.h"
#include "base/writing_systems.h"
#include "classroom/catalog/content.h"
#include "json/given_file.h"
#include "json/json_text.h"
#include "lab/timeline/failed_expectations.h"
#include "output/extensions.h"
#include "output/files.h"

namespace raftarium::viz {
namespace {

// Returns null if a scenario can hold the document.
const char* beyond_a_scenario(const lab::KeptSession& session) {
  const auto& all = session.branches.all;
  // Acting after a rewind leaves the first playback behind as a branch, which holds no work.
  const bool has_rewound = all.size() == 2 && session.branches.at == 1 && all.front().acts.empty() &&
                           !all.back().scenario && !session.other;
  if (all.size() > 1 && !has_rewound) return "several branches";
  if (all.front().name != "main") return "the name of a branch";
  if (session.activity) return "a game";
  if (!session.question.empty()) return "an experiment";
  return session.table.empty() ? nullptr : "a table of logs";
}

// A changed setting drops the expectations, and the moments that come from a built-in scenario.
std::string loss_between(const lab::Scenario& old, const lab::Scenario& now) {
  std::string lost;
  const auto add = [&](const std::string& part) { lost += (lost.empty() ? "" : " and ") + part; };
  if (now.expectations.size() < old.expectations.size())
    add(now.expectations.empty() ? "its expectations" : "the expectations that this run fails");
  const auto stays = [&](const lab::NamedMoment& moment) {
    return std::ranges::any_of(now.moments, [&](const lab::NamedMoment& other) {
      return other.name == moment.name || other.say == moment.say;
    });
  };
  if (!std::ranges::all_of(old.moments, stays)) add("named moments");
  // The warning before an outdated text may leave no room for its end.
  const auto is_cut = [](const lab::NamedMoment& moment) {
    return base::character_count(moment.say) == lab::kMaxMomentText && moment.say.ends_with("…");
  };
  if (std::ranges::count_if(now.moments, is_cut) > std::ranges::count_if(old.moments, is_cut))
    add("the end of a moment's text");
  if (old.warnings.size() > now.warnings.size()) add("a setting (" + old.warnings.front() + ")");
  return lost.empty() ? "" : "The file would lose " + lost + ".";
}

base::Result<SavePlan> plan_scenario(const lab::Scenario& script, const lab::Scenario& old,
                                     const std::string& old_text) {
  std::string text = lab::to_json(lab::without_failed_expectations(script, &old), true);
  if (const auto file = json::JsonText::read(old.name, old_text); file && file->root().contains("$schema"))
    text.insert(1, "\n  \"$schema\": " + file->root()["$schema"].dump() + ",");
  const auto read = lab::parse_scenario(script.name, text);
  if (!read) return read.error();
  return SavePlan{text, true, loss_between(old, *read)};
}

}  // namespace

base::Result<SavePlan> plan_save(App& app, const std::string& old_text) {
  const lab::KeptSession session = app.session();
  SavePlan plan{lab::to_json(session)};
  if (const auto scenario = lab::parse_scenario("file", old_text); scenario && !scenario->recording) {
    const char* const more = beyond_a_scenario(session);
    if (more == nullptr)
      return plan_scenario(app.workbench().timeline().script_to_save(), *scenario, old_text);
    plan.loss = std::string("A scenario cannot hold ") + more + ", so the file would become a session.";
    if (const std::string loss = loss_between(*scenario, session.scenario); !loss.empty())
      plan.loss += ' ' + loss;
  } else if (const auto old = lab::read_session("file", old_text)) {
    plan.loss = loss_between(old->scenario, session.scenario);
    if (!old->lesson.name.empty() || !old->exercise.empty())
      plan.loss = "The file would lose its place in a lesson or an exercise.";
  } else if (!old_text.empty()) {
    plan.loss = "Save writes only scenarios and sessions, so the file would lose its present format.";
  }
  if (const auto read = lab::read_session(session.name, plan.text); !read) return read.error();
  return plan;
}

std::string text_on_disk(const std::string& path) {
  std::error_code error;
  if (!std::filesystem::is_regular_file(path, error)) return {};
  const auto text = json::read_given_file(path);
  return text ? *text : "";
}

base::Status write_chosen_file(const std::string& path, const std::string& suggested,
                               const std::string& text) {
  using Kind = classroom::ContentKind;
  if (const base::Status fits = output::check_extension_like(path, suggested); !fits)
    return base::Error{"Choose another name: " + fits.error().message};
  const auto family_of = [](const std::string& bytes) {
    const Kind kind = classroom::recognise("", bytes).kind;
    return kind == Kind::Document ? Kind::Scenario : kind;
  };
  if (const Kind old = family_of(text_on_disk(path)); old != Kind::Unknown && old != family_of(text))
    return base::Error{"Choose another name: " + base::printable(path) + " contains " +
                       classroom::noun_of(old) + ", which would be lost."};
  return output::write_file(path, text);
}

}  // namespace raftarium::viz
