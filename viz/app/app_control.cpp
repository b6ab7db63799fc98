// Carries out what the user asks for: acts on the world, and steering of the view.

#include <algorithm>
#include <array>
#include <cstdlib>
#include <utility>

#include "viz/actions/acts.h"
#include "viz/actions/exports.h"
#include "viz/app/app.h"
#include "viz/app/search_activity.h"
#include "viz/drawing/text.h"
#include "viz/frame/find.h"

namespace raftarium::viz {
namespace {

// The buttons of a card may act on the world.
bool changes_branches(const Steering& steering) {
  using Kind = Steering::Kind;
  static constexpr std::array kThese = {Kind::SwitchBranch, Kind::DeleteBranch, Kind::RenameBranch,
                                        Kind::CardNext,     Kind::CardChoose,   Kind::CardHint};
  return std::find(kThese.begin(), kThese.end(), steering.kind) != kThese.end();
}

}  // namespace

void App::carry_out() {
  const std::vector<sim::Command> acts = std::exchange(acts_, {});
  const std::vector<Steering> steered = std::exchange(steered_, {});
  const bool keeps = !acts.empty() || std::any_of(steered.begin(), steered.end(), changes_branches);
  if (!acts.empty() || !steered.empty()) seeking_us_.reset();
  for (const Steering& steering : steered) carry_out(steering);
  std::size_t done = 0;
  for (const sim::Command& command : acts) done += carry_out(command) ? 1 : 0;
  if (done > 1) together_.push_back({timeline_->branch(), timeline_->event_count(), done});
  if (acts.empty() && steered.empty()) return;
  if (keeps) keep_session();
  drawn_ = false;  // a list may have closed, a panel may show something else
  wake();
  refresh();
}

// Returns why the command would have no effect, or an empty text.
std::string App::why_not(const sim::Command& command) const {
  const sim::World& world = timeline_->world();
  if (const base::Status status = world.check(command); !status) return status.error().message;
  // Requests are not in vain at a paused member: they wait there until it continues.
  return is_of_clients(command.kind) ? refusal_of(frame_, command) : world.in_vain(command);
}

bool App::carry_out(const sim::Command& command) {
  std::string why = activity_->refusal(command);
  if (why.empty()) why = why_not(command);
  if (!why.empty()) {
    say(why, true);
    return false;
  }
  // Keep this member selected, so that pressing the same button again does not hit the next leader.
  if (command.node != raft::kNone && command.node == selection_.member) selection_.chosen = true;
  const lab::BranchId before = timeline_->branch();
  const base::Status done = timeline_->act(command);
  is_lesson_done_ = false;
  if (done.ok()) {
    activity_->acted(command, timeline_->branch() != before);
  } else {
    say(done.error().message, true);
  }
  return done.ok();
}

namespace {

bool moves_in_time(Steering::Kind kind) {
  using Kind = Steering::Kind;
  switch (kind) {
    case Kind::StepForward:
    case Kind::StepBack:
    case Kind::NextMessage:
    case Kind::NextMark:
    case Kind::PreviousMark:
    case Kind::NextMoment:
    case Kind::PreviousMoment:
    case Kind::ToStart:
    case Kind::ToEnd:
    case Kind::SeekEvent:
    case Kind::SeekTime:
    case Kind::Undo:
      return true;
    default:
      return false;
  }
}

}  // namespace

void App::carry_out(const Steering& steering) {
  using Kind = Steering::Kind;
  if (steering.kind == Kind::OpenScenario) {
    const base::Status opened = open(steering.text);
    if (!opened.ok()) say(opened.error().message, true);
    return;
  }
  if (steering.kind == Kind::OpenLesson) {
    const base::Status opened = open_lesson(steering.text);
    if (!opened.ok()) say(opened.error().message, true);
    return;
  }
  if (steering.kind == Kind::OpenExercise) {
    work_.recall();
    if (steering.number == 1) work_.stay_anonymous();
    if (asks_for_student(steering.text)) return;
    const base::Status opened = open_exercise(steering.text, true);
    if (!opened.ok()) say(opened.error().message, true);
    return;
  }
  if (steering.kind == Kind::OpenKept) {
    resume(static_cast<std::size_t>(std::strtoull(steering.text.c_str(), nullptr, 10)));
    return;
  }
  if (steering.kind == Kind::ChooseFiles && host_.choose_files) return host_.choose_files();
  if (steering.kind == Kind::ShareSet) return share_task_set();
  if (steering.kind == Kind::SetStudent) return set_student(steering.text);
  if (steering.kind == Kind::AskStudent) {
    set_student("");
    return ask_for_student(is_exercising() ? activity_->task().name : "");
  }
  if (steering.kind == Kind::HandIn) return hand_in(steering.number == 1);
  if (!timeline_) return;
  const bool moves = moves_in_time(steering.kind);
  if ((moves || steering.kind == Kind::TogglePlay) && activity_->waits_for_answer())
    return say(text::kPredictFirst, false);
  if (moves) {
    playback_.pause();
    move(steering);
    activity_->moved();
  } else {
    change(steering);
  }
}

namespace {

constexpr int kFar = 5000;  // events to simulate in search of a moment

void to_next_message(lab::Timeline& timeline) {
  for (int i = 0; i < kFar; ++i) {
    timeline.step_event();
    if (message_arrived(timeline)) return;
  }
}

// Passes over marks that would answer an exercise's question.
bool stops(const Activity& activity, std::uint32_t kinds, const lab::Mark& mark) {
  return stops_at(kinds, mark.kind) && !activity.hides(mark.text);
}

void to_previous_mark(lab::Timeline& timeline, const Activity& activity) {
  const std::uint64_t here = timeline.event_count();
  std::uint64_t target = 0;
  for (const lab::Mark& mark : timeline.marks()) {
    if (mark.event < here && stops(activity, kNotable, mark)) target = mark.event;
  }
  timeline.seek_event(target);
}

}  // namespace

void App::to_next_mark(std::uint32_t kinds) {
  lab::Timeline& timeline = *timeline_;
  const std::uint64_t here = timeline.event_count();
  const sim::TimeUs now_us = timeline.now_us();
  const auto find_next = [&]() -> std::optional<std::uint64_t> {
    for (const lab::Mark& mark : timeline.marks()) {
      if (mark.event > here && stops(*activity_, kinds, mark)) return mark.event;
    }
    return std::nullopt;
  };
  auto target = find_next();
  for (int i = 0; i < kFar && !target; ++i) {
    timeline.step_event();
    target = find_next();
  }
  if (target) return timeline.seek_event(*target);
  timeline.seek_time(now_us);
  say("No such event within the next " + std::to_string(kFar) + " events.", false);
}

void App::move(const Steering& steering) {
  using Kind = Steering::Kind;
  lab::Timeline& timeline = *timeline_;
  switch (steering.kind) {
    case Kind::StepForward:
      timeline.step_event();
      break;
    case Kind::StepBack:
      timeline.step_back();
      break;
    case Kind::NextMessage:
      to_next_message(timeline);
      break;
    case Kind::NextMark:
      to_next_mark(steering.number == 0 ? kNotable : static_cast<std::uint32_t>(steering.number));
      break;
    case Kind::PreviousMark:
      to_previous_mark(timeline, *activity_);
      break;
    case Kind::NextMoment:
      activity_->next_moment();
      break;
    case Kind::PreviousMoment:
      activity_->previous_moment();
      break;
    case Kind::ToStart:
      timeline.seek_event(0);
      break;
    case Kind::ToEnd:
      for (const lab::BranchView& branch : timeline.branches()) {
        if (branch.id == timeline.branch()) timeline.seek_event(branch.end_event);
      }
      break;
    case Kind::SeekEvent:
      timeline.seek_event(static_cast<std::uint64_t>(steering.number));
      break;
    case Kind::SeekTime:
      timeline.seek_time(steering.number);
      break;
    case Kind::Undo:
      undo();
      break;
    default:
      break;
  }
}

void App::change(const Steering& steering) {
  using Kind = Steering::Kind;
  switch (steering.kind) {
    case Kind::TogglePlay:
      set_playing(!playback_.playing());
      break;
    case Kind::SetSpeed:
      playback_.set_speed(static_cast<int>(steering.number));
      break;
    case Kind::Faster:
      playback_.set_speed(playback_.speed() + 1);
      break;
    case Kind::Slower:
      playback_.set_speed(playback_.speed() - 1);
      break;
    case Kind::SwitchBranch:
      timeline_->switch_branch(static_cast<lab::BranchId>(steering.number));
      break;
    case Kind::DeleteBranch: {
      const base::Status done = timeline_->delete_branch(static_cast<lab::BranchId>(steering.number));
      if (!done.ok()) say(done.error().message, true);
      shown_.reset();
      break;
    }
    case Kind::RenameBranch:
      timeline_->rename_branch(static_cast<lab::BranchId>(steering.number), steering.text);
      shown_.reset();
      break;
    case Kind::Compare:
      compare(static_cast<lab::BranchId>(steering.number));
      break;
    case Kind::Share:
      share();
      break;
    case Kind::Export:
      export_file(steering.text);
      break;
    case Kind::ToggleSlowMotion:
      chrome_.slow_motion = !chrome_.slow_motion;
      say(chrome_.slow_motion ? "Slow motion at elections, crashes and violations."
                              : "The same speed at every moment.",
          false);
      break;
    case Kind::ToggleBreakpoint:
      chrome_.breakpoints ^= static_cast<std::uint32_t>(steering.number);
      break;
    case Kind::CardNext:
      activity_->next();
      break;
    case Kind::CardBack:
      activity_->back();
      break;
    case Kind::CardLeave:
      activity_->leave();
      break;
    case Kind::CardChoose:
      activity_->choose(static_cast<std::size_t>(steering.number));
      break;
    case Kind::CardHint:
      activity_->hint();
      break;
    case Kind::CardWrite:
      activity_->write(steering.text);
      break;
    case Kind::Search:
      if (!chrome_.can_search) break;
      playback_.pause();
      begin(std::make_unique<SearchActivity>(bench(), host_));
      break;
    case Kind::Ask:
      activity_->ask();
      break;
    case Kind::Say:
      say(steering.text, false);
      break;
    case Kind::ToggleTheme:
      set_dark(!dark_);
      if (host_.theme_changed) host_.theme_changed(dark_);
      break;
    default:
      break;
  }
}

void App::undo() {
  const lab::BranchId branch = timeline_->branch();
  if (!timeline_->undo()) {
    if (left_ && !is_led()) return return_to_session();
    say("There is no act to undo on this branch.", false);
    return;
  }
  if (together_.empty()) return;
  const Together last = together_.back();
  if (last.branch != branch || timeline_->event_count() + 1 != last.event) return;
  together_.pop_back();
  for (std::size_t i = 1; i < last.count; ++i) timeline_->undo();
}

void App::export_file(const std::string& word) {
  if (word == "film" && host_.film) {
    playback_.pause();
    return host_.film(chrome_.scenario, whole_branch(*timeline_), moment_in_link());
  }
  if (!host_.save) return;
  const std::string text = export_text(*timeline_, word, selection_.space_time);
  if (text.empty()) return say("export: unknown kind \"" + word + "\"", true);
  const auto saved = host_.save(export_name(chrome_.scenario, word), text);
  if (!saved.ok()) return say(saved.error().message, true);
  say("Saved " + *saved, false);
}

void App::compare(lab::BranchId with) {
  std::vector<lab::BranchView> branches = timeline_->branches();
  Comparison comparison{timeline_->branch(), with, "", "", {}};
  for (const lab::BranchView& branch : branches) {
    if (branch.id == comparison.a) comparison.name_a = branch.name;
    if (branch.id == comparison.b) comparison.name_b = branch.name;
  }
  comparison.what = timeline_->compare(comparison.a, comparison.b);
  chrome_.comparison = std::move(comparison);
  selection_.open_popup = "comparison";
}

}  // namespace raftarium::viz
