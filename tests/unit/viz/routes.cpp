#include "routes.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "classroom/catalog/own_tasks.h"
#include "classroom/exercises/exercise.h"
#include "lab/scenario/link.h"
#include "lab/timeline/play.h"
#include "lab/timeline/replay_settings.h"
#include "support/test.h"
#include "viz/video/capture_renderer.h"

namespace raftarium::viz {
namespace {

template <class T>
T accepted(base::Result<T> result) {
  REQUIRE_MESSAGE(result.ok(), result.error().message);
  return std::move(*result);
}

// The branch, played until its last action by hand has had its effects.
lab::Timeline played_out(const lab::Timeline& shown) {
  lab::Timeline whole = shown.cursor(shown.branch());
  whole.seek_last_act();
  whole.seek_place(std::max(whole.now_us(), shown.now_us()) + 300'000, std::nullopt);
  return whole;
}

// As `raftarium run` plays it.
void expect_played_like(const lab::Timeline& shown, lab::Scenario scenario, const std::string& route) {
  INFO(route, ": ", lab::to_json(scenario, false));
  scenario.duration_us = shown.now_us();
  scenario.expectations.clear();
  const lab::Played played = lab::play(scenario, {});
  REQUIRE(played.digest == shown.digest());
  REQUIRE(played.events == shown.event_count());
  const std::vector<sim::Violation> violations = sim::gravest_first(shown.world().violations());
  REQUIRE(played.violations.size() == violations.size());
  for (std::size_t i = 0; i < violations.size(); ++i)
    REQUIRE(played.violations[i].why == violations[i].why);
}

lab::Scenario through_assignment(const std::string& scenario) {
  const std::string link =
      accepted(classroom::to_link(std::vector{accepted(classroom::read_own_task("week.json", scenario))}));
  const classroom::OwnTask task = accepted(classroom::tasks_in(link)).at(0);
  const lab::Lesson lesson = accepted(lab::parse_lesson(task.name + ".md", task.text));
  REQUIRE(classroom::assigned_scenario(lesson) != nullptr);
  return *classroom::assigned_scenario(lesson);
}

lab::Scenario through_exercise(const std::string& scenario) {
  const std::string file =
      R"({"exercise": 1, "title": "Who leads?", "misconception": "Somebody does.", "task": "Predict.",
    "question": "Is there a leader?", "hints": ["Count."], "solution": {"answer": "Yes"},
    "answers": [{"says": "Yes", "if": "leaders > 0", "why": "See."},
                {"says": "No", "if": "leaders == 0", "why": "See."}],
    "scenario": )" +
      scenario + '}';
  return accepted(classroom::read_exercise("leads.json", file)).scenario;
}

void expect_captured(const lab::Timeline& shown, const lab::Timeline& whole, const HandedOut& files) {
  CaptureRenderer renderer(accepted(lab::parse_scenario("video", files.video)));
  CaptureOptions options;
  options.view = files.video_view;
  for (const lab::Timeline* expected : {&whole, &shown}) {
    static_cast<void>(renderer.set(options, expected->now_us()));  // a selected server may not exist yet
    REQUIRE_MESSAGE(renderer.frame().digest == expected->digest(), files.video_view, files.video);
  }
}

}  // namespace

std::uint64_t digest_at_moment(const lab::Timeline& timeline, std::size_t number) {
  lab::Timeline cursor = timeline.cursor(timeline.branch());
  for (const lab::MomentPlace& place : std::vector(timeline.moments())) {
    if (place.number == number) cursor.seek_moment(place);
  }
  return cursor.digest();
}

// A longer request timeout adds and removes steps without events: the timeouts of finished requests.
std::string unused_setting(const lab::Timeline& shown) {
  const lab::Timeline whole = played_out(shown);
  const sim::TimeUs timeout_us = shown.scenario().cluster.request_timeout_us;
  const sim::TimeUs longer_us = timeout_us + 200'000;
  const char* const otherwise = "max_uncommitted_size=9999999";
  if (longer_us > shown.scenario().cluster.request_deadline_us) return otherwise;
  for (const sim::Request& request : whole.world().requests()) {
    const sim::TimeUs end_us =
        request.state == sim::RequestState::Waiting ? whole.now_us() : request.done_us;
    if (end_us - request.sent_us >= timeout_us) return otherwise;
  }
  return base::text("request_timeout=", longer_us, "us");
}

void expect_same_by_every_route(const lab::Timeline& shown, const HandedOut& files) {
  INFO("recording: ", lab::to_json(shown.recording(false), false));
  const lab::Timeline whole = played_out(shown);
  const lab::Scenario saved = accepted(lab::open_given("saved.json", files.scenario));
  expect_played_like(whole, saved, "saved scenario");
  expect_played_like(whole, accepted(lab::open_given("link", "#s=" + accepted(lab::to_link(saved)))),
                     "link");
  expect_played_like(whole, through_assignment(files.scenario), "assignment");
  expect_played_like(whole, through_exercise(files.scenario), "exercise");
  expect_played_like(shown, accepted(lab::open_given("recording.json", files.recording)), "recording");
  if (!files.video.empty()) expect_captured(shown, whole, files);

  const lab::Timeline reopened(saved);
  for (std::size_t i = 0; i < saved.moments.size(); ++i) {
    if (saved.moments[i].follows)
      REQUIRE_MESSAGE(digest_at_moment(reopened, i) == digest_at_moment(shown, i), i, files.scenario);
  }

  const std::string change = unused_setting(shown);
  expect_played_like(whole, accepted(lab::replay_with_settings(shown, change)), change);
  expect_played_like(whole,
                     accepted(lab::with_given_settings(whole.recording(false), {"", {change}})).scenario,
                     "--set " + change);
}

}  // namespace raftarium::viz
