#include <cmath>
#include <limits>
#include <string_view>

#include "base/check.h"
#include "base/encoding.h"
#include "classroom/answers/chapter.h"
#include "classroom/catalog/own_tasks.h"
#include "fuzz/targets.h"
#include "json/json_text.h"
#include "lab/scenario/action.h"
#include "lab/scenario/link.h"
#include "lab/scenario/scenario.h"

namespace raftarium::fuzz {

namespace {

// Checks that a written scenario is read back with the same meaning.
void check_round_trip(const lab::Scenario& scenario) {
  const std::string json = lab::to_json(scenario, false);
  const auto again = lab::parse_scenario("again.json", json);
  CHECK(again.ok(), again.error().message);
  CHECK(lab::to_json(*again, false) == json, "written once: ", json,
        ", twice: ", lab::to_json(*again, false));
}

// Our reader keeps 1.5e3 as an integer.
bool means_the_same(const nlohmann::json& ours, const nlohmann::json& other) {
  if (ours.is_number() && other.is_number()) return ours.get<double>() == other.get<double>();
  if (!ours.is_structured()) return ours == other;
  if (ours.type() != other.type() || ours.size() != other.size()) return false;
  for (auto one = ours.begin(), twin = other.begin(); one != ours.end(); ++one, ++twin) {
    if ((ours.is_object() && one.key() != twin.key()) || !means_the_same(*one, *twin)) return false;
  }
  return true;
}

// Compares our JSON reader with another one. Input that ours accepts without a complaint must mean the same to the
// other. Input that the other accepts may only exceed a limit of ours, or name a field twice.
void check_json(std::string_view bytes) {
  const auto given = json::GivenText::decode("fuzz.json", bytes, json::kMaxJsonBytes);
  if (!given || given->text().find('\0') != std::string::npos) return;  // the other reader stops there
  const auto parsed = json::JsonText::read("fuzz.json", bytes);
  const auto other = nlohmann::json::parse(given->text(), nullptr, false);
  if (parsed.ok()) {
    CHECK(means_the_same(parsed->root(), other), given->text());
  } else if (!other.is_discarded()) {
    const std::string& told = parsed.error().message;
    const bool limit = told.find("expected at most ") != std::string::npos ||
                       told.find("expected a nesting of at most ") != std::string::npos;
    CHECK(limit || told.find(": this field is there twice") != std::string::npos, told);
  }
}

}  // namespace

void scenario(Input input) {
  const std::string_view json(reinterpret_cast<const char*>(input.data()), input.size());
  check_json(json);
  const auto action = lab::parse_action(json, 5);
  CHECK(action.ok() || !action.error().message.empty(), "an error without a message");
  const auto task = classroom::read_own_task("fuzz.json", json);  // exercises and lessons contain scenarios
  if (task.ok() && classroom::to_link({*task}).ok()) {
    const auto again = classroom::tasks_in(*classroom::to_link({*task}));
    CHECK(again.ok(), again.error().message);
    CHECK(again->front().text == task->text, task->text);
  }
  const auto chapter = lab::parse_chapter("fuzz.md", json);
  CHECK(chapter.ok() || !chapter.error().message.empty(), "an error without a message");
  if (task.ok() && task->text == json && lab::is_chapter(json))
    CHECK(chapter.ok(), chapter.error().message);
  const auto scenario = lab::open_given("fuzz.json", json);
  CHECK(scenario.ok() || !scenario.error().message.empty(), "an error without a message");
  if (scenario.ok()) check_round_trip(*scenario);
}

void link(Input input) {
  if (input.empty()) return;
  const std::string_view rest(reinterpret_cast<const char*>(input.data()) + 1, input.size() - 1);
  const bool bytes = (input.front() & 1U) != 0;
  const std::string link = bytes ? base::base64url(rest) : std::string(rest);
  const auto tasks = classroom::tasks_in("#t=" + link);
  CHECK(tasks.ok() || !tasks.error().message.empty(), "an error without a message");
  const auto scenario = lab::from_link(link);
  CHECK(scenario.ok() || !scenario.error().message.empty(), "an error without a message");
  if (scenario.ok()) check_round_trip(*scenario);
}

}  // namespace raftarium::fuzz
