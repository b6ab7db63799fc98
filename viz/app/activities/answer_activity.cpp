#include "viz/app/activities/answer_activity.h"

#include <algorithm>
#include <iterator>
#include <memory>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"
#include "viz/actions/round_look.h"
#include "viz/actions/step_look.h"
#include "viz/drawing/text.h"
#include "viz/frame/find.h"

namespace raftarium::viz {
namespace {

// The end of the position's step, or else its beginning.
classroom::StepEnd first_shown(const classroom::PlayedAnswer& played, bool is_at_end) {
  const std::size_t ended = played.is_at_opening() ? 0 : played.stop().step + (is_at_end ? 1 : 0);
  return ended == 0 ? classroom::StepEnd{played.run.from_us} : played.run.ends[ended - 1];
}

}  // namespace

Activity::Task AnswerActivity::task() const {
  if (card_.reading != nullptr) return {Task::Kind::Lesson, card_.reading->name, card_.reading->title};
  return {Task::Kind::Answer, card_.answer->id, std::string(card_.heading(bench().chrome().followed))};
}

void AnswerActivity::begin() {
  had_rows_ = bench().selection().stage.rows;
  bench().playback().set_speed(kAutoSpeed);
  presents_ = bench().selection().presenting;
  if (opening_) {
    loader().add(open_first_run());
    if (!played_ && !is_unplayable_) show_without_run();
    return;
  }
  open_cluster(lab::Timeline(new_cluster()));
  if (const lab::Answer* board = host_.search ? board_before() : nullptr) {
    if (const auto scenario = classroom::scenario_of_answer(*board, board->run->variants.front()))
      begin_search(scenario->cluster);
  }
  // A class gets the question before its answer.
  if (presents_ && card_.answer->question.ends_with('?')) return enter(Phase::Ready);
  arrive();
}

void AnswerActivity::end() {
  if (search_progress_) host_.search("");
  StepPlayer::end();
  bench().selection().stage.rows = had_rows_;
  bench().selection().stage.sequence = false;
}

const lab::Answer* AnswerActivity::board_before() const {
  return card_.is_ending() ? std::prev(card_.answer) : nullptr;
}

lab::Resumable<> AnswerActivity::open_first_run() {
  classroom::NearestAnswer nearest = co_await Opening(std::move(*opening_));
  if (!nearest.played) co_return fail(nearest.played.error().message);
  const Arrival arrival = nearest.played->position.step ? Arrival::AtOnce : Arrival::Plays;
  has_moved_ = nearest.played->is_open_board() &&
               work_.are_own_moves(nearest.played->position.moves.value_or(lab::Moves()));
  co_await open_run(std::move(*nearest.played), arrival);
  bench().notices().report(nearest.mistake);
}

// The stage has the run's cluster at its start.
void AnswerActivity::show_without_run() {
  auto scenario = classroom::scenario_of_answer(*card_.answer, card_.variant());
  open_cluster(lab::Timeline(scenario ? std::move(*scenario) : new_cluster()));
  enter(Phase::Ready);
}

void AnswerActivity::fail(const std::string& why) {
  bench().playback().pause();
  if (!played_) {
    is_unplayable_ = true;
    show_without_run();
  }
  bench().say(why, true);
}

void AnswerActivity::too_long(const std::string& refusal) {
  fail(classroom::name_in_errors(*card_.answer) + ": " + refusal);
}

void AnswerActivity::open_cluster(lab::Timeline cluster) {
  const bool has_run = card_.answer->run.has_value();
  bench().load(!has_run              ? kNewClusterName
               : card_.is_built_in() ? card_.answer->id
                                     : card_.reading->name,
               std::move(cluster), !has_run);
  bench().notices().dismiss();  // a run may have dangerous settings on purpose
  Selection& selection = bench().selection();
  selection.clear();
  selection.side = Tab::Answer;
  selection.dock.high = false;  // a phone begins with the run, not the text
  selection.guide.mode = Guidance::Mode::Answer;
  bench().sight() = Sight::nothing();
  if (has_run) arrange_for_answer(spec(), position().variant, selection);
}

void AnswerActivity::set_position(classroom::AnswerPosition to,
                                  std::optional<classroom::PlayedAnswer> played) {
  if (to.variant != position().variant) card_.steps_seen = 0;
  if (played) played_ = std::move(played);
  played_->move_to(std::move(to));
  // Already while its last step plays, because a reload goes to that step's end.
  if (is_round() && scene_of(*played_, false) == RoundScene::Question && stop().variant != spec().usual)
    played_->position.tried.insert(stop().variant);
}

// Also takes back what the user has done.
lab::Resumable<> AnswerActivity::open_run(classroom::PlayedAnswer played, Arrival arrival,
                                          bool adds_moves) {
  const sim::TimeUs shown_us = first_shown(played, arrival == Arrival::AtOnce).time_us;
  lab::Timeline cluster = adds_moves ? timeline().copy() : played.run.before(shown_us);
  const std::vector<lab::Action>& actions = played.run.scenario.actions;
  for (std::size_t i = adds_moves ? played_->run.scenario.actions.size() : actions.size();
       i < actions.size(); ++i) {
    // Like a scripted action, it comes first in its instant.
    co_await cluster.run_until_in_parts(actions[i].at_us - 1);
    if (cluster.now_us() < actions[i].at_us) cluster.seek_place(actions[i].at_us, sim::Place{});
    static_cast<void>(cluster.act(actions[i].command));  // the board has taken it
  }
  co_await cluster.run_until_in_parts(shown_us - 1);
  classroom::AnswerPosition to = played.position;
  // The card says that a win from here earns the point.
  if (played.attack && played.attack->moves.empty() && work_.stake_in(card_) == StudentWork::Stake::Open)
    to.solver = classroom::AnswerPosition::Solver::Unknown;
  set_position(std::move(to), std::move(played));
  open_cluster(std::move(cluster));
  co_await approach(arrival);
}

lab::Resumable<> AnswerActivity::play_to(classroom::AnswerPosition to, Arrival arrival) {
  const bool has_same_moves = played_->attack ? to.moves == played_->attack->moves : !to.moves;
  if (to.variant == position().variant && has_same_moves && to.off == position().off && to.step) {
    set_position(std::move(to));
    co_return co_await approach(arrival);
  }
  auto played = co_await classroom::play_answer_in_parts(*card_.answer, std::move(to));
  if (!played) co_return fail(played.error().message);
  co_await open_run(std::move(*played), arrival);
}

void AnswerActivity::go(classroom::AnswerPosition to, Arrival arrival) {
  loader().add(play_to(std::move(to), arrival));
}

void AnswerActivity::go(classroom::AnswerStop to, Arrival arrival) {
  classroom::AnswerPosition next = position();
  // The steps after a puzzle's opening are those of the puzzle.
  if (played_->attack) next.moves = played_->attack->moves;
  next.variant = to.variant;
  next.step = to.step;
  next.hint.reset();
  go(std::move(next), arrival);
}

// Brings the open run to the position.
lab::Resumable<> AnswerActivity::approach(Arrival arrival) {
  const classroom::StepEnd shown = first_shown(*played_, arrival == Arrival::AtOnce);
  co_await timeline().run_until_in_parts(shown.time_us - 1);
  classroom::seek_step_end(timeline(), shown);
  if (played_->is_at_opening()) co_return enter(Phase::Ready);
  if (arrival == Arrival::AtOnce) co_return arrive();
  enter(Phase::Running);
}

void AnswerActivity::skip_to(std::size_t step) {
  if (played_)
    go(classroom::AnswerStop{stop().variant, std::min(step, played_->run.ends.size() - 1)},
       Arrival::AtOnce);
}

double AnswerActivity::longest_step_s() const {
  constexpr double kConsequenceS = 1.2;
  return card_.demonstration || scene() == RoundScene::Consequences ? kConsequenceS : kLongestStepS;
}

// Automatic speed passes quickly over a wait, but in a round the wait may be the point, as when timers race.
double AnswerActivity::shortest_step_s() const {
  constexpr double kRoundStepS = 2;
  return scene() == RoundScene::Step ? kRoundStepS : 0;
}

// A remote cannot move a slider.
classroom::NextMove AnswerActivity::next_move() const {
  if (card_.demonstration) return next_in_demonstration();
  return classroom::move_after(spec(), stop(),
                               presents_ ? classroom::SliderTour::All : classroom::SliderTour::One);
}

void AnswerActivity::arrive() {
  using Kind = classroom::NextMove::Kind;
  Kind next = played_ ? next_move().kind : Kind::Finish;
  if (is_open_board() && next == Kind::Finish)
    next = Kind::Choose;  // it ends only when the reader gives up
  card_.is_solved = next == Kind::Finish;
  if (card_.is_solved) note_finished();
  if (played_) select_for_step(played_->variant().steps[step()], bench().selection());
  if (is_round()) arrive_in_round();
  if (card_.demonstration && played_) begin_reading();
  enter(next == Kind::Play ? Phase::Stopped : Phase::Over);
}

// The end of the story does not count for a reader who has skipped its rounds.
void AnswerActivity::note_finished() {
  const bool is_skipped = is_stranger() && (is_open_board() || card_.is_ending());
  if (card_.is_built_in() && !is_skipped && card_.friends_result.empty()) work_.note_followed(item().key());
  if (card_.reading != nullptr && card_.reading->after(*card_.answer).answer == nullptr)
    work_.note_followed(card_.reading->name);
  if (is_round()) work_.note_solved(card_);
}

bool AnswerActivity::finishes_in_contents() const {
  if (card_.is_ending()) return false;
  if (card_.reading == nullptr) return !classroom::next_in_course(item(), follows_path_at(item()));
  return card_.reading->after(*card_.answer).answer == nullptr && !bench().chrome().set;
}

const char* AnswerActivity::label_of_finish() const {
  if (finishes_in_contents()) return "Course";
  if (card_.is_ending() && is_stranger()) return "Start at round 1";
  if (card_.ends_board_only(bench().chrome().followed)) return "Continue the story";
  if (card_.is_ending()) return "Read the paper's summary";
  if (card_.reading != nullptr) {
    const lab::Answer* next = card_.reading->after(*card_.answer).answer;
    if (next == nullptr) return text::kNextTask;
    return next->run && next->run->has_choice ? "Next round" : "Continue";
  }
  const bool is_on_path = follows_path_at(item());
  const auto next = classroom::next_in_course(item(), is_on_path);
  if (next->kind != item().kind) return "Start the lesson";
  const lab::Answer& answer = *classroom::find_answer(next->name).answer;
  if (answer.run && answer.run->has_choice)
    return card_.chapter == &classroom::invent_raft() ? "Next round" : "Extra rounds";
  return is_on_path ? "Continue" : "Next question";
}

Card AnswerActivity::make_card() const {
  Card card;
  card.shape = Card::Shape::Step;
  card.part_of = card_.heading(bench().chrome().followed);
  card.finishes = phase() == Phase::Over && card_.is_solved;
  card.button = card.finishes ? label_of_finish() : text::kNext;
  if (lacks_run()) {
    card.title = is_unplayable_ ? "This run cannot be played." : "The run is not ready yet.";
    card.busy = !is_unplayable_;
    if (is_unplayable_) card.button = label_of_finish();
  } else if (played_) {
    card.step = step();
    card.steps = played_->run.ends.size();
    card.progress = base::text(step() + 1, " of ", card.steps);
    card.title = played_->variant().steps[step()].says;
    card.waits = phase() == Phase::Running;
    card.harms = played_->variant().harms && step() + 1 == card.steps && !card.waits;
    card.hint = text::kOnceMore;
    if (classroom::stop_before(spec(), stop())) card.back = text::kCardBack;
    if (phase() == Phase::Stopped) {
      card.button = next_move().label;
      card.verdict = next_move().cue;
    }
    if (card_.demonstration) describe_demonstration(card);
  } else if (phase() == Phase::Ready) {
    card.button = "Show the answer";
  }
  if (board_before() != nullptr)
    describe_ending(search_progress_, verdict_, bench().chrome().can_share, card);
  if (!scene()) return card;
  const bool is_playing = phase() == Phase::Running;
  describe_round(
      *card_.answer, *played_,
      {is_playing, is_playing ? !bench().playback().playing() : is_holding_,
       bench().selection().presenting ? std::optional(highlighted_) : std::nullopt, offers_search(),
       search_progress_, verdict_, is_stranger(), bench().selection().guide.outlook,
       work_.stake_in_words(card_), card_.chapter, bench().selection().guide.is_promise_broken},
      card);
  if (card.puzzle) card.puzzle->can_undo = cleared_.has_value();
  return card;
}

AnswerCard AnswerActivity::card_at_position() const {
  AnswerCard card = card_;
  card.position = position();
  if (played_) card.played_run = played_->spec;
  card.acting =
      scene() && phase() != Phase::Ready && phase() != Phase::Running ? target().rules : lab::SheetRules();
  return card;
}

void AnswerActivity::show_step() {
  card_.steps_seen = std::max(card_.steps_seen, step() + 1);
  if (is_round()) show_promise();
  Selection& selection = bench().selection();
  selection.answer = std::make_shared<const AnswerCard>(card_at_position());
  selection.guide.moves.reset();
  if (scene() == RoundScene::AwaitsMove) {
    selection.guide.moves = played_->attack->next;
  } else if (scene() && (is_in_puzzle(*scene()) || has_won())) {
    selection.guide.moves.emplace();
    selection.stage.offers_for = {};
  }
  bench().source().invalidate();  // for trim()
  bench().show(make_card());
}

void AnswerActivity::next() {
  if (lacks_run()) return finish();
  if (next_in_round()) return;
  if (phase() == Phase::Ready) return played_ ? go(stop(), Arrival::Plays) : arrive();
  if (phase() == Phase::Stopped) return go(next_move().to, Arrival::Plays);
  if (phase() != Phase::Over) return go(position(), Arrival::AtOnce);
  if (card_.is_solved) finish();
}

void AnswerActivity::next_moment() {
  const bool finishes = bench().chrome().card->finishes || is_unplayable_;
  if (!presents_ || !finishes || !finishes_in_contents()) next();
}

void AnswerActivity::finish() {
  if (!lacks_run()) note_finished();
  open_next();
}

void AnswerActivity::skip(Direction direction) {
  if (direction == Direction::Back) return open_previous();
  if (!finishes_in_contents()) open_next();
}

void AnswerActivity::open_next() {
  if (card_.demonstration && next_mechanism() == nullptr) return bench().steer(card_.demonstration->back);
  if (card_.demonstration)
    return bench().steer(
        cmd::ShowMechanism{static_cast<std::size_t>(next_mechanism() - kMechanisms.data())});
  const std::vector<std::string>& finished = bench().chrome().followed;
  if (card_.ends_board_only(finished) || (card_.is_ending() && is_stranger()))
    return bench().steer(cmd::OpenAnswer{card_.missing_round(finished)->id});
  if (card_.reading == nullptr) return continue_course(item());
  if (const lab::Answer* next = card_.reading->after(*card_.answer).answer)
    return bench().steer(cmd::OpenAnswer{next->id});
  if (!bench().chrome().set) return bench().open_popup("course");
  navigator().open_next_task(card_.reading->name);
}

void AnswerActivity::back() {
  if (!played_ || back_in_round()) return;
  go(classroom::stop_before(spec(), stop()).value_or(stop()), Arrival::AtOnce);
}

void AnswerActivity::previous_moment() {
  if (presents_ && scene() == RoundScene::Question) {
    highlighted_ = (highlighted_ + 1) % played_->options().size();
    return show_step();
  }
  if (!presents_) return back();
  if (!played_ || phase() == Phase::Ready) return open_previous();
  if (is_round()) return back();
  if (stop().variant != spec().usual && step() <= played_->variant().shared)
    return go(classroom::AnswerStop{spec().usual, spec().variants[spec().usual].steps.size() - 1},
              Arrival::AtOnce);
  if (step() == 0) return open_previous();
  back();
}

void AnswerActivity::open_previous() {
  if (card_.reading != nullptr) {
    if (const lab::Answer* before = card_.reading->before(*card_.answer).answer)
      return bench().steer(cmd::OpenAnswer{before->id});
    if (bench().chrome().set) navigator().open_previous_task(card_.reading->name);
  } else if (card_.answer != card_.chapter->answers.data()) {
    bench().steer(cmd::OpenCourseItem{{item().kind, std::prev(card_.answer)->id}, follows_path_at(item())});
  }
}

void AnswerActivity::hint() {
  if (board_before() != nullptr) return bench().steer(cmd::Share{true});
  if (played_ && card_.demonstration)
    return go(classroom::AnswerStop{classroom::variant_without_rule(spec()), 0}, Arrival::Plays);
  if (played_ && !hint_in_round()) go(classroom::first_stop(spec(), stop().variant), Arrival::Plays);
}

void AnswerActivity::choose(std::size_t number) {
  if (is_open_board()) return flip_switch(number);
  if (is_round()) return choose_option(number);
  if (!played_ || number >= spec().variants.size() || number == stop().variant) return;
  const std::size_t unseen = step() + (phase() == Phase::Running ? 0 : 1);
  go(classroom::stop_after_choosing(spec(), {stop().variant, unseen}, number), Arrival::Plays);
}

void AnswerActivity::watch_user() {
  if (played_ && !is_on_course()) bench().steer(cmd::TakeOver{});
}

void AnswerActivity::begin_picture(double real_s) {
  if (played_ && !is_on_course()) return watch_user();
  if (scene() == RoundScene::Consequences) play_consequences(real_s);
  if (card_.demonstration && played_) play_demonstration(real_s);
  if (phase() == Phase::Over && bench().playback().playing()) {
    bench().playback().pause();
    // Play replays the run, but in a puzzle that button gives a hint, and a search is shown at the run's end.
    if (!bench().selection().guide.moves && !search_progress_) hint();
  }
  StepPlayer::begin_picture(real_s);
}

void AnswerActivity::follow() {
  StepPlayer::follow();
  if (is_round()) show_promise();
  const bool presents = bench().selection().presenting;
  if (std::exchange(presents_, presents) == presents) return;
  if (!card_.answer->run || phase() == Phase::Stopped || phase() == Phase::Over) return arrive();
  show_step();
}

void AnswerActivity::trim(Frame& frame) const {
  frame.scenario_description.clear();
  if (played_ && !bench().is_loading() && (phase() == Phase::Stopped || phase() == Phase::Over))
    mark_answer_step(played_->variant().steps[step()], frame);
  if (phase() == Phase::Ready) frame.decision.reset();
  const auto& hidden = bench().selection().guide.round;
  if (!hidden) return;
  hide_uninvented(*hidden, frame);
  if (is_open_board()) frame.islands = sides_of(frame);
  const std::optional<classroom::Outlook> outlook =
      is_first_turn() ? classroom::outlook_of(timeline().world()) : bench().selection().guide.outlook;
  if (outlook) {
    for (std::size_t i = 0; i < outlook->servers.size(); ++i) {
      if (outlook->servers[i].loses_log) frame.members.at(i).entries.clear();
    }
  }
  // A screen reader would announce the scenario's title, which names the failure, and tell the rules of later rounds.
  frame.scenario_title = card_.answer->question;
  frame.story.clear();
}

std::string AnswerActivity::link_to(const classroom::AnswerPosition& position) const {
  const bool is_first = card_.reading == nullptr || card_.reading->answers.front().answer == card_.answer;
  const auto& run = card_.answer->run;
  const classroom::AnswerStop at =
      played_ ? stop() : classroom::AnswerStop{position.variant, position.step.value_or(0)};
  const bool is_at_start = !run || (at == classroom::AnswerStop{run->usual, 0} && !run->is_round());
  return (is_first ? "" : "&answer=" + card_.answer->id) +
         (is_at_start ? "" : classroom::to_link(*card_.answer, position));
}

std::string AnswerActivity::position_in_link() const {
  const std::string& result = card_.friends_result;
  return link_to(position()) + (card_.demonstration ? "&see" : "") +
         (result.empty() ? "" : "&result=" + base::query_encoded(result));
}

// Somebody else has not solved the puzzle, seen a hint or tried an option.
Activity::SharedPosition AnswerActivity::position_to_share() const {
  if (card_.is_ending() && card_.friends_result.empty() &&
      !card_.ends_board_only(bench().chrome().followed))
    return {"&result=" + classroom::result_of_story(bench().chrome().followed), "It shows your result.",
            card_.answer->id};
  if (!played_) return StepPlayer::position_to_share();
  SharedPosition shared = StepPlayer::position_to_share();
  shared.query = link_to({.variant = position().variant,
                          .step = position().step,
                          .moves = position().moves,
                          .friends_moves = position().friends_moves,
                          .off = position().off});
  if (position().moves && stop().variant == spec().usual && step() >= played_->prepared_step())
    shared.remark = position().moves->empty() ? "It opens this challenge."
                                              : "It opens this challenge after your moves.";
  return shared;
}

Activity::SharedPosition AnswerActivity::position_to_dare() const {
  if (const lab::Answer* board = board_before())
    return {"&moves=", "It opens the challenge “Can you break Raft?”.", board->id};
  const bool has_attack =
      played_->attack->wins && position().solver != classroom::AnswerPosition::Solver::ShowMe;
  const classroom::AnswerPosition start{.variant = spec().usual,
                                        .moves = lab::Moves(),
                                        .friends_moves = has_attack ? played_->attack->moves : lab::Moves(),
                                        .off = position().off};
  const char* remark =
      has_attack ? "It opens the start, and hides your attack behind Show me." : "It opens the start.";
  if (card_.is_built_in()) return {classroom::to_link(*card_.answer, start), remark, card_.answer->id};
  return {link_to(start), remark};
}

}  // namespace raftarium::viz
