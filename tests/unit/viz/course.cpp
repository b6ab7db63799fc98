#include "course.h"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "classroom/catalog/former.h"
#include "embedded/lessons.h"
#include "support/test.h"
#include "viz/actions/library.h"

namespace raftarium::viz {

std::vector<lab::Lesson> built_in_lessons() {
  std::vector<lab::Lesson> all;
  for (const ScenarioInfo& info : library()) {
    if (info.kind != ScenarioInfo::Kind::Lesson) continue;
    for (const embedded::File& file : embedded::lessons::files()) {
      if (file.name != info.name + ".md") continue;
      auto lesson = lab::parse_lesson(std::string(file.name), file.text());
      REQUIRE_MESSAGE(lesson.ok(), (lesson.ok() ? "" : lesson.error().message));
      EXPECT(lesson->title == info.title);
      all.push_back(std::move(*lesson));
    }
  }
  return all;
}

void open_step(const lab::LessonStep& step, std::optional<lab::Timeline>& timeline) {
  if (step.scenario) timeline.emplace(*step.scenario);
  if (!step.opens.empty()) timeline.emplace(classroom::scenario_of(step).value());
}

bool is_step_of(const Screen& student, const lab::Lesson& lesson) {
  const auto card = nlohmann::json::parse(student.view("card"));
  for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
    const std::string progress = std::to_string(i + 1) + " of " + std::to_string(lesson.steps.size());
    const std::vector<lab::TaskStop>& stops = lesson.steps[i].stops;
    const bool is_titled =
        card["title"] == lesson.steps[i].title ||
        std::ranges::any_of(stops, [&](const auto& stop) { return card["title"] == stop.title; });
    if (card["progress"] == progress && is_titled) return true;
  }
  return false;
}

void take_step(Screen& student, const std::function<void()>& look) {
  const auto heading = [&] {
    const Listed* title = student.element(Listed::Role::Heading, "");
    REQUIRE_MESSAGE(title != nullptr, student.app().view_json());
    return title->name.substr(title->name.rfind(", "));  // the step's number, because stops have titles too
  };
  const std::string step = heading();
  for (int presses = 0; heading() == step; ++presses) {
    REQUIRE_MESSAGE(presses < 12, "it does not go on: ", student.read(Area::Card));
    if (look) look();
    // The last button of the card that leads on: an answer, unless there is another one.
    Listed wanted;
    const Listing& all = student.app().ui().listing();
    for (std::size_t i = 0; i < all.size(); ++i) {
      const Listed& one = all[i];
      const bool leads_on = !one.name.empty() && one.name != "Back" && one.name != "Exit lesson" &&
                            one.id != "transport.play" && !one.id.starts_with("card.step.");
      if (one.area == Area::Card && one.role == Listed::Role::Button && leads_on) wanted = one;
    }
    if (student.view("playing") == "false" || wanted.name == "Resume lesson")
      student.app().ui().press(wanted.id);
    student.draw(2);
    student.play_on();
    student.draw();
  }
}

}  // namespace raftarium::viz
