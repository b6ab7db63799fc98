#include "viz/app/activities/welcome_activity.h"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "classroom/answers/answers.h"
#include "viz/app/document/changed_settings.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {
namespace {

constexpr int kWelcomeSpeed = 6;              // index in kSpeeds
constexpr std::int64_t kInFlightUs = 30'000;  // the first picture shows the vote requests on their way
constexpr std::int64_t kReadingUs = 320'000;  // a caption about a state stays this long
constexpr std::size_t kWelcomeRounds =
    4;  // then it starts over, so a forgotten tab does not fill the memory

// In the order of Scene.
constexpr std::array kCaptions{"An election: a candidate asks the other servers for their votes.",
                               "A majority voted for it, so it is the leader.",
                               "The crashed server restarts and catches up.",
                               "A client writes a value, and the leader replicates it.",
                               "A majority has stored the value, so it is committed.",
                               "The leader crashes. With no heartbeats, the election timers run out."};

// The first item of Invent Raft that the reader has not finished. After the last, the story starts over.
classroom::CourseItem next_in_story(const Chrome& chrome) {
  const std::vector<classroom::CourseItem> path = classroom::first_path();
  const auto next =
      std::ranges::find_if(path, [&](const auto& item) { return !chrome.is_done(item.key()); });
  return next != path.end() ? *next : path.front();
}

bool has_role(const sim::World& world, raft::Role role) {
  const std::vector<raft::NodeId> ids = world.members();
  return std::ranges::any_of(ids, [&](raft::NodeId id) {
    return world.process(id) == sim::ProcessState::Running &&
           world.member(id).status().soft_state.role == role;
  });
}

std::string title_of_next(const std::optional<classroom::CourseItem>& item) {
  if (!item) return "You have read the whole course.";
  if (item->kind != classroom::CourseItem::Kind::Answer) return "A lesson comes next.";
  const auto [chapter, answer] = classroom::find_answer(item->name);
  const std::string round = classroom::place_of_round(*chapter, *answer);
  return (round.empty() ? "Next" : round) + ": " + answer->question;
}

}  // namespace

bool is_welcome_dialog(std::string_view popup) {
  constexpr std::array kDialogs{"course", "ask_raft", "palette", "gallery",    "make_set",
                                "help",   "hand_in",  "report",  "file_prompt"};
  return std::ranges::contains(kDialogs, popup);
}

void WelcomeActivity::begin() {
  open_cluster();
  bench().playback().set_playing(!waits_);
}

void WelcomeActivity::open_cluster() {
  bench().load(kNewClusterName, first_cluster());
  Selection& selection = bench().selection();
  selection.clear();
  selection.guide.mode = Guidance::Mode::Task;
  selection.guide.plain = true;
  selection.stage.rows = false;
  round_ = 0;
  while (!has_role(timeline().world(), raft::Role::Candidate))
    timeline().run_until(timeline().world().next_due_us());
  timeline().run_until(timeline().now_us() + kInFlightUs);
  enter(Scene::Election);
}

void WelcomeActivity::end() {
  Selection& selection = bench().selection();
  selection.guide = {};
  // As in any new cluster, the keys act on the leader until the user selects something.
  selection.chosen = selection.subject() != Subject{};
  bench().playback().set_speed(kAutoSpeed);
}

void WelcomeActivity::next() {
  if (bookmark_ && bookmark_->link.empty()) return bench().steer(cmd::ResumeCluster{});
  if (!bookmark_ && bench().chrome().followed.empty()) return leave();
  wanted_ = bookmark_ ? Wanted::Bookmark : Wanted::Course;
}

void WelcomeActivity::choose(std::size_t way) { wanted_ = way == 0 ? Wanted::Board : Wanted::Story; }

void WelcomeActivity::open_wanted() {
  const Wanted wanted = std::exchange(wanted_, Wanted::Nothing);
  if (wanted == Wanted::Bookmark) bench().steer(cmd::ResumeCluster{});
  if (wanted == Wanted::Board) bench().steer(cmd::OpenAnswer{"invent-attack"});
  if (wanted == Wanted::Story) bench().steer(cmd::OpenCourseItem{next_in_story(bench().chrome()), true});
  if (wanted != Wanted::Course) return;
  const auto item = classroom::item_to_continue(bench().chrome().followed);
  if (item) return bench().steer(cmd::OpenCourseItem{*item, classroom::is_on_first_path(*item)});
  bench().open_popup("course");
}

// The user gets a healthy cluster, whichever scene was playing.
void WelcomeActivity::leave() {
  const sim::Command restart{.kind = sim::Command::Kind::Restart, .node = sim::kTheCrashed};
  const std::vector<raft::NodeId> ids = timeline().world().members();
  const auto is_down = [&](raft::NodeId id) {
    return timeline().world().process(id) == sim::ProcessState::Crashed;
  };
  if (std::ranges::any_of(ids, is_down)) bench().notices().report(timeline().act(restart));
  navigator().leave_welcome();
}

void WelcomeActivity::acted(const sim::Command& command, bool on_new_branch) {
  navigator().leave_welcome();
  bench().activity().acted(command, on_new_branch);
}

void WelcomeActivity::enter(Scene scene) {
  scene_ = scene;
  since_us_ = timeline().now_us();
  bench().playback().set_speed(kWelcomeSpeed + (scene == Scene::Crash ? 1 : 0));  // the timers take long
  show_card();
}

void WelcomeActivity::show_card() {
  const std::vector<std::string>& finished = bench().chrome().followed;
  Card card;
  card.shape = Card::Shape::Welcome;
  card.title = "Raft keeps servers in agreement.";
  card.line = kCaptions.at(static_cast<std::size_t>(scene_));
  card.button = bookmark_ || !finished.empty() ? text::kContinue : text::kPlayFreely;
  names_item_ = !finished.empty() && classroom::has_chapters();
  if (names_item_) card.verdict = title_of_next(classroom::item_to_continue(finished));
  if (bookmark_) card.verdict = bookmark_->title;
  card.leave = text::kPlayFreely;
  bench().show(std::move(card));
}

bool WelcomeActivity::is_scene_over() const {
  const sim::World& world = timeline().world();
  switch (scene_) {
    case Scene::Election:
      return has_role(world, raft::Role::Leader);
    case Scene::Write:
      return world.requests_in(sim::RequestState::Waiting) == 0;
    case Scene::Crash:
      return has_role(world, raft::Role::Candidate);
    default:
      return world.now_us() >= since_us_ + kReadingUs;
  }
}

void WelcomeActivity::next_scene() {
  using Kind = sim::Command::Kind;
  const auto act = [&](Scene scene, Kind kind, raft::NodeId node) {
    sim::Command command{.kind = kind, .node = node};
    if (kind == Kind::Put) {
      command.key = "x";
      command.value = std::to_string(round_ + 1);
    }
    bench().notices().report(timeline().act(command));
    enter(scene);
  };
  if (scene_ == Scene::Election) return enter(Scene::Leader);
  if (scene_ == Scene::Leader && round_ > 0) return act(Scene::Restart, Kind::Restart, sim::kTheCrashed);
  if (scene_ == Scene::Leader || scene_ == Scene::Restart)
    return act(Scene::Write, Kind::Put, sim::kTheLeader);
  if (scene_ == Scene::Write) return enter(Scene::Committed);
  if (scene_ == Scene::Crash) return enter(Scene::Election);
  if (++round_ == kWelcomeRounds) return open_cluster();
  act(Scene::Crash, Kind::Crash, sim::kTheLeader);
}

// Scenes change only when something is due, so the run does not depend on when pictures are drawn.
void WelcomeActivity::play(std::int64_t to_us) {
  while (timeline().world().next_due_us() <= to_us) {
    timeline().run_until(timeline().world().next_due_us());
    if (is_scene_over()) return next_scene();
  }
  timeline().run_until(to_us);
}

// A visitor who opens a menu wants to play, and needs the panels for that.
void WelcomeActivity::follow() {
  Selection& selection = bench().selection();
  if (wanted_ != Wanted::Nothing || (!bench().chrome().followed.empty() && !names_item_)) {
    if (classroom::has_chapters()) {
      show_card();
      open_wanted();
    } else {
      bench().wake();
    }
  }
  if (!selection.wanted_popup.empty() && !is_welcome_dialog(selection.wanted_popup)) leave();
}

}  // namespace raftarium::viz
