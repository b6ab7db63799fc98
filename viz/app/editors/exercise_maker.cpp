#include "viz/app/editors/exercise_maker.h"

#include <utility>

#include "viz/actions/maker_choice.h"
#include "viz/app/activities/activity.h"

namespace raftarium::viz {

bool ExerciseMaker::follow() {
  follow_trial();
  Selection& selection = bench_.selection();
  if (bench_.has_cluster() && bench_.view() == View::Logs) return false;  // its drafts are made at once
  selection.maker.is_of_table = false;
  const bool is_possible = bench_.has_cluster() && chrome_.can_edit && bench_.view() == View::Watch;
  if (selection.shows_maker()) selection.maker.is_open = is_possible;
  if (selection.shows_maker() && !is_possible)
    selection.narrow ? selection.close_dock() : selection.close_side();
  if (!selection.shows_maker()) watched_.reset();
  follow_solution();
  chrome_.shows_solution = watched_.has_value();
  const bool is_at_rest = selection.shows_maker() && !bench_.playback().playing() && !bench_.is_seeking() &&
                          !chrome_.delivers_all;
  if (!is_at_rest && !watched_) {
    chrome_.drafts.reset();
    return false;
  }
  const lab::Timeline& timeline = bench_.timeline();
  const std::uint64_t serial = bench_.serial();
  const auto moves = timeline.moves();
  const lab::Position here = timeline.position();
  if (const auto now = std::tie(serial, moves, here.event, here.time_us, selection.maker.typed);
      !watched_ && source_ != now) {
    source_ = now;
    drafts_ = std::make_shared<classroom::Drafts>(timeline, selection.maker.typed);
    is_done_ = false;
  }
  chrome_.drafts = drafts_;
  if (is_done_) return false;
  bench_.frame_budget().spend([&](std::int64_t& left) { return is_done_ = drafts_->advance(left); }, false);
  return true;
}

// The panel comes back with the teacher's run, however she returns to that.
void ExerciseMaker::follow_trial() {
  chrome_.tries_draft = trial_ && bench_.activity().task().name == trial_->exercise;
  if (!trial_ || !bench_.has_cluster() || bench_.serial() != trial_->serial || bench_.opening().is_busy())
    return;
  bench_.selection().maker = std::move(trial_->view);
  trial_.reset();
  bench_.notices().report(carry_out(cmd::MakeExercise::Open));
}

// The drafts stay those of the start, until the teacher makes a move of her own or is back there.
void ExerciseMaker::follow_solution() {
  if (!watched_) return;
  const lab::Timeline& timeline = bench_.timeline();
  if (timeline.moves() != watched_->moves || bench_.selection().maker.typed != std::get<4>(source_))
    return watched_.reset();
  if (bench_.playback().playing() && timeline.event_count() >= watched_->end.event) {
    bench_.playback().pause();
    bench_.seek(watched_->end);
  }
  if (!bench_.playback().playing() && timeline.event_count() <= watched_->start.event) watched_.reset();
}

base::Status ExerciseMaker::carry_out(cmd::MakeExercise command) {
  Selection& selection = bench_.selection();
  if (command == cmd::MakeExercise::Open && bench_.view() == View::Logs) {
    views_.follow();
    chrome_.drafts = drafts_ = views_.editor().drafts();
    chrome_.shows_solution = false;
    watched_.reset();
    source_ = {};
    selection.maker.is_of_table = true;
    bench_.open_popup("maker");
    return {};
  }
  if (command == cmd::MakeExercise::Open) {
    if (!bench_.activity().allows_edits()) return base::Error{"An exercise can only be made in free play."};
    bench_.playback().pause();
    bench_.set_view(View::Watch);
    selection.maker.is_open = true;
    selection.open(Tab::Exercise);
    if (selection.narrow) selection.dock.high = true;
    return {};
  }
  if (command == cmd::MakeExercise::WatchSolution && watched_) {
    bench_.playback().pause();
    bench_.seek(watched_->start);
    return {};
  }
  const classroom::Draft* draft = chrome_.drafts ? chosen_draft(*drafts_, selection.maker) : nullptr;
  if (draft == nullptr || !draft->is_ready()) return base::Error{"Choose a goal or a question first."};
  if (command != cmd::MakeExercise::WatchSolution) return hand_out(command, *draft);
  watch_solution(*draft);
  return {};
}

void ExerciseMaker::watch_solution(const classroom::Draft& draft) {
  lab::Timeline& timeline = bench_.timeline();
  const lab::Position start = timeline.position();
  for (const lab::Action& action : draft.solution) {
    if (action.at_us > timeline.now_us()) timeline.run_until(action.at_us);
    if (!timeline.act(action.command, action.press)) break;
  }
  if (draft.solved_us > timeline.now_us()) timeline.run_until(draft.solved_us);
  watched_ = {start, timeline.position(), timeline.moves()};
  std::get<1>(source_) = watched_->moves;  // the solution is no news
  bench_.source().rebuild();
  bench_.seek(start);
  bench_.playback().play();
}

base::Status ExerciseMaker::hand_out(cmd::MakeExercise how, const classroom::Draft& draft) {
  MakerView& view = bench_.selection().maker;
  const MakerView::Wording& wording = wording_of(draft, view);
  const auto file = drafts_->file_of(draft, wording.task, wording.hints);
  if (!file) return file.error();
  if (how == cmd::MakeExercise::CopyLink) return sharing_.share_exercise(file->name, file->json);
  if (how == cmd::MakeExercise::Save) {
    const auto saved =
        host_.save ? host_.save(file->name, file->json) : base::Error{"Files cannot be saved here."};
    if (!saved) return saved.error();
    bench_.say(*saved + '.', false);
    return {};
  }
  const auto name = catalog_.import_file(file->name, file->json);
  if (!name) return name.error();
  if (how == cmd::MakeExercise::Assign) {
    TaskSet& set = bench_.selection().gallery.making.set;
    if (set.place(*name) == 0) set.toggle(*name);
    bench_.open_popup("make_set");
    return {};
  }
  bench_.playback().pause();
  if (watched_) bench_.seek(watched_->start);
  trial_ = {*name, bench_.serial(), bench_.selection().stage.rows, view};
  chrome_.tries_draft = true;
  return tasks_.open_exercise(*name, true);
}

}  // namespace raftarium::viz
