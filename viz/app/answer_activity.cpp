#include "viz/app/answer_activity.h"

#include <algorithm>
#include <iterator>
#include <memory>
#include <utility>

#include "base/text.h"
#include "viz/actions/round_look.h"
#include "viz/actions/step_look.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {
namespace {

constexpr const char* kToContents = "Course";

}  // namespace

Activity::Task AnswerActivity::task() const {
  if (card_.reading != nullptr) return {"lesson", card_.reading->name, card_.reading->title};
  return {"answer", card_.answer->id, card_.answer->question};
}

void AnswerActivity::begin() {
  had_rows_ = bench().selection().stage.rows;
  bench().playback().set_speed(kAutoSpeed);
  open_run(card_.position.variant);
  presents_ = bench().selection().presenting;
  // A class gets the question before its answer.
  if (run_.ends.empty())
    return presents_ && card_.answer->question.ends_with('?') ? enter(Phase::Ready) : arrive();
  if (card_.position.step) return skip_to(*card_.position.step);
  if (spec().is_round() && stop().variant == spec().usual) return wait_at_start();
  run_to(classroom::first_stop(spec(), stop().variant));
}

void AnswerActivity::end() {
  StepPlayer::end();
  bench().selection().stage.rows = had_rows_;
}

classroom::AnswerRun AnswerActivity::run_of_variant(std::size_t variant) const {
  return classroom::run_of(*card_.answer, variant).value();
}

void AnswerActivity::set_own_run(std::shared_ptr<const lab::AnswerRunSpec> run,
                                 std::optional<lab::Moves> moves) {
  card_.own_run = std::move(run);
  card_.position.moves = std::move(moves);
  is_outdated_ = true;
}

bool AnswerActivity::is_open(std::size_t variant) const {
  return variant == stop().variant && phase() != Phase::Detour && !is_outdated_;
}

// Also takes back what the user has done.
void AnswerActivity::open_run(std::size_t variant) {
  const bool has_run = card_.answer->run.has_value();
  if (std::exchange(card_.position.variant, variant) != variant) card_.steps_seen = 0;
  if (has_run) run_ = run_of_variant(variant);
  is_outdated_ = false;
  bench().load(has_run ? (card_.is_built_in() ? card_.answer->id : card_.reading->name) : kNewClusterName,
               has_run ? run_.scenario : new_cluster(), !has_run);
  bench().notices().dismiss();  // a run may have dangerous settings on purpose
  Selection& selection = bench().selection();
  selection.clear();
  selection.side = Tab::Answer;
  selection.dock.high = false;  // a phone begins with the run, not the text
  selection.guide.mode = Guidance::Mode::Answer;
  bench().sight() = Sight::nothing();
  if (has_run) arrange_for_answer(spec(), variant, selection);
}

void AnswerActivity::wait_at_start() {
  open_run(spec().usual);
  timeline().seek_time(run_.from_us);
  at_ = 0;
  enter(Phase::Ready);
}

void AnswerActivity::run_to(classroom::AnswerStop to) {
  if (!is_open(to.variant)) open_run(to.variant);
  classroom::seek_step_end(timeline(),
                           to.step == 0 ? classroom::StepEnd{run_.from_us} : run_.ends[to.step - 1]);
  at_ = to.step;
  enter(Phase::Running);
}

void AnswerActivity::stand_at(classroom::AnswerStop at) {
  if (run_.ends.empty()) return;
  if (!is_open(at.variant)) open_run(at.variant);
  at_ = std::min(at.step, run_.ends.size() - 1);
  classroom::seek_step_end(timeline(), target());
  arrive();
}

// A remote cannot move a slider.
classroom::NextMove AnswerActivity::next_move() const {
  return classroom::move_after(spec(), stop(),
                               presents_ ? classroom::SliderTour::All : classroom::SliderTour::One);
}

void AnswerActivity::arrive() {
  using Kind = classroom::NextMove::Kind;
  const Kind next = run_.ends.empty() ? Kind::Finish : next_move().kind;
  if (next == Kind::Finish && card_.is_built_in()) work_.note_followed(item().key());
  if (next == Kind::Finish && card_.reading != nullptr &&
      card_.reading->after(*card_.answer).answer == nullptr)
    work_.note_followed(card_.reading->name);
  card_.is_solved = next == Kind::Finish;
  if (!run_.ends.empty()) select_for_step(card_.variant().steps[at_], bench().selection());
  enter(next == Kind::Play ? Phase::Stopped : Phase::Over);
}

const char* AnswerActivity::label_of_finish() const {
  if (card_.reading != nullptr) {
    const lab::Answer* next = card_.reading->after(*card_.answer).answer;
    if (next == nullptr) return bench().chrome().set ? text::kNextTask : kToContents;
    return next->run && next->run->has_choice ? "Next round" : "Continue";
  }
  const bool is_on_path = follows_path_at(item());
  const auto next = classroom::next_in_course(item(), is_on_path);
  if (!next) return kToContents;
  if (next->kind != item().kind) return "Start the lesson";
  const lab::Answer& answer = *classroom::find_answer(next->name).answer;
  if (answer.run && answer.run->has_choice) return card_.answer->run ? "Next round" : "Extra rounds";
  return is_on_path ? "Continue" : "Next question";
}

Card AnswerActivity::make_card() const {
  Card card;
  card.shape = Card::Shape::Step;
  card.part_of = card_.answer->question;
  card.finishes = phase() == Phase::Over && card_.is_solved;
  card.button = card.finishes ? label_of_finish() : text::kNext;
  if (phase() == Phase::Detour) {
    card.title = "This run is now yours.";
    const bool has_script =
        std::any_of(run_.scenario.actions.begin(), run_.scenario.actions.end(),
                    [&](const lab::Action& action) { return action.at_us > since().time_us; });
    card.verdict =
        has_script ? "The steps no longer describe it, but their scripted faults and requests still happen."
                   : "The steps no longer describe it. Keep playing, or go back.";
    card.button = "Back to the steps";
  } else if (!run_.ends.empty()) {
    card.step = at_;
    card.steps = run_.ends.size();
    card.progress = base::text(at_ + 1, " of ", card.steps);
    card.title = card_.variant().steps[at_].says;
    card.waits = phase() == Phase::Running;
    card.harms = card_.variant().harms && at_ + 1 == card.steps && !card.waits;
    card.hint = text::kOnceMore;
    if (classroom::stop_before(spec(), stop())) card.back = text::kCardBack;
    if (phase() == Phase::Stopped) {
      card.button = next_move().label;
      card.verdict = next_move().cue;
    }
  } else if (phase() == Phase::Ready) {
    card.button = "Show the answer";
  }
  return card;
}

void AnswerActivity::show_step() {
  card_.position.step = at_;
  card_.steps_seen = std::max(card_.steps_seen, at_ + 1);
  bench().selection().answer = std::make_shared<const AnswerCard>(card_);
  bench().source().invalidate();  // for trim()
  bench().show(make_card());
}

void AnswerActivity::next() {
  watch_user();
  if (phase() == Phase::Ready) return run_.ends.empty() ? arrive() : run_to(stop());
  if (phase() == Phase::Stopped) return run_to(next_move().to);
  if (phase() != Phase::Over) return stand_at(stop());
  if (card_.is_solved) finish();
}

void AnswerActivity::next_moment() {
  if (!presents_ || bench().chrome().card->button != kToContents) next();
}

void AnswerActivity::finish() {
  if (card_.reading == nullptr) return continue_course(item());
  if (const lab::Answer* next = card_.reading->after(*card_.answer).answer)
    return bench().steer(cmd::OpenAnswer{next->id});
  bench().chrome().set ? void(navigator().open_next_task(card_.reading->name))
                       : bench().open_popup("course");
}

void AnswerActivity::back() {
  if (run_.ends.empty()) return;
  stand_at(phase() == Phase::Detour ? stop() : classroom::stop_before(spec(), stop()).value_or(stop()));
}

void AnswerActivity::previous_moment() {
  if (!presents_ || phase() == Phase::Detour) return back();
  if (run_.ends.empty() || phase() == Phase::Ready) return open_previous();
  if (spec().is_round()) return back();
  if (stop().variant != spec().usual && at_ <= card_.variant().shared)
    return stand_at({spec().usual, spec().variants[spec().usual].steps.size() - 1});
  at_ == 0 ? open_previous() : back();
}

void AnswerActivity::open_previous() {
  if (card_.reading != nullptr) {
    if (const lab::Answer* before = card_.reading->before(*card_.answer).answer)
      bench().steer(cmd::OpenAnswer{before->id});
  } else if (card_.answer != card_.chapter->answers.data()) {
    bench().steer(cmd::OpenCourseItem{{item().kind, std::prev(card_.answer)->id}, follows_path_at(item())});
  }
}

void AnswerActivity::hint() {
  if (!run_.ends.empty()) run_to(classroom::first_stop(spec(), stop().variant));
}

void AnswerActivity::choose(std::size_t variant) {
  if (run_.ends.empty() || variant >= spec().variants.size()) return;
  if (variant == stop().variant && !spec().has_choice) return;
  const std::size_t unseen = phase() == Phase::Running ? at_ : at_ + 1;
  run_to(classroom::stop_after_choosing(spec(), {stop().variant, unseen}, variant));
}

void AnswerActivity::acted(const sim::Command& /*command*/, bool /*on_new_branch*/) {
  if (run_.ends.empty() || phase() == Phase::Detour) return;
  bench().playback().play();  // so that the reader sees what follows
  enter(Phase::Detour);
}

void AnswerActivity::reverted() {
  if (phase() == Phase::Detour && timeline().journal().empty()) skip_to(at_);
}

void AnswerActivity::watch_user() {
  if (!run_.ends.empty() && phase() != Phase::Detour && !is_on_course()) enter(Phase::Detour);
}

void AnswerActivity::begin_picture(double real_s) {
  if (phase() == Phase::Over && bench().playback().playing()) {
    bench().playback().pause();
    hint();
  }
  StepPlayer::begin_picture(real_s);
}

void AnswerActivity::follow() {
  StepPlayer::follow();
  const bool presents = bench().selection().presenting;
  if (std::exchange(presents_, presents) == presents) return;
  run_.ends.empty() || phase() == Phase::Stopped || phase() == Phase::Over ? arrive() : show_step();
}

void AnswerActivity::trim(Frame& frame) const {
  frame.scenario_description.clear();
  if (at_ < run_.ends.size() && (phase() == Phase::Stopped || phase() == Phase::Over))
    mark_answer_step(card_.variant().steps[at_], frame);
  if (phase() == Phase::Ready) frame.decision.reset();
  const auto& hidden = bench().selection().guide.round;
  if (hidden) hide_uninvented(*hidden, frame);
  // A screen reader would tell the rules of later rounds.
  if (hidden && phase() != Phase::Detour) frame.story.clear();
}

std::string AnswerActivity::position_in_link() const {
  const bool is_at_start = run_.ends.empty() || phase() == Phase::Ready ||
                           (stop() == classroom::AnswerStop{spec().usual, 0} && !spec().is_round());
  return answer_in_link() +
         (is_at_start ? "" : classroom::to_link(*card_.answer, {card_.position.variant, at_}));
}

std::string AnswerActivity::answer_in_link() const {
  const bool is_first = card_.reading == nullptr || card_.reading->answers.front().answer == card_.answer;
  return is_first ? "" : "&answer=" + card_.answer->id;
}

}  // namespace raftarium::viz
