#include "lab/timeline/outdated_texts.h"

#include <algorithm>
#include <limits>
#include <string_view>

#include "base/writing_systems.h"
#include "lab/timeline/run.h"
#include "lab/timeline/timeline.h"

namespace raftarium::lab {

namespace {

constexpr std::string_view kOutdatedWarning = "The run was changed, so this may no longer be true: ";
constexpr sim::TimeUs kUnchangedUs = std::numeric_limits<sim::TimeUs>::max();

// Tells which texts of a run are outdated. A text that the user has written since the run was opened never is.
class RunChange {
 public:
  // `acts`: what was done in the run of `played`.
  RunChange(const Scenario& original, const Scenario& played, const Journal& acts) : original_(original) {
    const auto by_hand = std::ranges::find(acts, 0, &JournalItem::action);
    if (by_hand != acts.end()) since_us_ = by_hand->time_us;
    if (&played != &original && !has_same_script(played, original)) since_us_ = -1;
  }

  bool outdates(const NamedMoment& moment, sim::TimeUs time_us) const {
    // A stored session has the warning in its first branch, but not in the others.
    const auto is_same = [&](const NamedMoment& one) {
      return is_same_text(one.say, moment.say, kMaxMomentText);
    };
    return since_us_ < time_us && !moment.is_note() && !moment.say.starts_with(kOutdatedWarning) &&
           std::ranges::any_of(original_.moments, is_same);
  }

  // `places`: the moments whose time is known. The others are still to come.
  void add_warnings(Scenario& scenario, const std::vector<MomentPlace>& places) const {
    if (since_us_ == kUnchangedUs) return;
    if (is_same_text(original_.description, scenario.description, kMaxDescription))
      scenario.description = with_outdated_warning(scenario.description, kMaxDescription);
    std::vector<sim::TimeUs> times_us(scenario.moments.size(), kUnchangedUs);
    for (const MomentPlace& place : places) times_us[place.number] = place.time_us;
    for (std::size_t i = 0; i < times_us.size(); ++i) {
      NamedMoment& moment = scenario.moments[i];
      if (outdates(moment, times_us[i])) moment.say = with_outdated_warning(moment.say, kMaxMomentText);
    }
  }

 private:
  static bool is_same_text(const std::string& original, const std::string& text,
                           std::size_t max_characters) {
    return original == text || original == with_outdated_warning(text, max_characters);
  }

  const Scenario& original_;
  sim::TimeUs since_us_ =
      kUnchangedUs;  // of the first action by hand; -1 if the scenario itself was edited
};

}  // namespace

std::string with_outdated_warning(const std::string& text, std::size_t max_characters) {
  if (text.empty() || text.starts_with(kOutdatedWarning)) return text;
  std::string warned = std::string(kOutdatedWarning) + text;
  if (base::character_count(warned) <= max_characters) return warned;
  return std::string(base::first_characters(warned, max_characters - 1)) + "…";
}

bool Timeline::is_outdated(const MomentPlace& moment) const {
  return RunChange(original(), scenario(), journal())
      .outdates(scenario().moments.at(moment.number), moment.time_us);
}

void Timeline::warn_of_changes(Scenario& saved, const Journal& acts) const {
  RunChange(original(), scenario(), acts).add_warnings(saved, moments());
}

Scenario Timeline::script_to_save() const {
  Scenario saved = script();
  warn_of_changes(saved, journal());
  return saved;
}

Scenario Timeline::root_to_save() const {
  Scenario saved = root_scenario();
  RunChange(original(), root_scenario(), {}).add_warnings(saved, {});
  return saved;
}

}  // namespace raftarium::lab
