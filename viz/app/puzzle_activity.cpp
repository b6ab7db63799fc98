#include "viz/app/puzzle_activity.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "base/strings.h"
#include "base/text.h"
#include "classroom/course.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {

PuzzleActivity::PuzzleActivity(Workbench& bench, StudentWork& work, const Host& host,
                               const AnswerCard& card, lab::Answer played)
    : RoundActivity(bench, work, host, card),
      played_(std::move(played)),
      is_challenge_(card.position.is_challenge) {}

void PuzzleActivity::begin() {
  const classroom::AnswerPosition linked = answer_card().position;
  set_moves({});
  RoundActivity::begin();
  if (!linked.moves) return;
  // A link does not show that its reader has found the moves.
  is_shown_ = !is_challenge_ && !linked.moves->empty();
  if (is_challenge_) dare_ = *linked.moves;
  const bool is_possible = is_challenge_ || set_moves(*linked.moves);
  if (is_possible && attack_.wins && linked.variant != spec().usual)
    return run_to(classroom::first_stop(spec(), linked.variant));
  const std::string refusal = bench().chrome().notice;
  stand_at_end();
  if (!is_possible) bench().say(refusal, true);
}

bool PuzzleActivity::set_moves(const lab::Moves& moves) {
  auto attack = classroom::play_attack(played_, moves);
  if (!attack) {
    bench().say(attack.error().message, true);
    return false;
  }
  attack_ = std::move(*attack);
  hint_.reset();
  auto own = std::make_shared<lab::AnswerRunSpec>(*played_.run);
  own->variants[own->usual] = attack_.variant;
  if (attack_.wins && !is_challenge_) {
    classroom::Defence defence = classroom::against_repair(played_, moves);
    // A teacher's repair may not stop this line as the chapter says. Then the option keeps its own run.
    if (defence.holds && classroom::run_of(played_, defence.variant))
      own->variants[static_cast<std::size_t>(own->right_option() - own->variants.data())] =
          std::move(defence.variant);
  }
  set_own_run(std::move(own), moves);
  return true;
}

classroom::AnswerRun PuzzleActivity::run_of_variant(std::size_t variant) const {
  return variant == spec().usual ? attack_.run
                                 : classroom::run_of(played_, spec().variants[variant]).value();
}

void PuzzleActivity::stand_at_end() { stand_at({spec().usual, attack_.variant.steps.size() - 1}); }

bool PuzzleActivity::is_in_turn() const {
  if (stop().variant != spec().usual || phase() == Phase::Ready || phase() == Phase::Detour) return false;
  return stop().step > position_step() || (stop().step == position_step() && phase() != Phase::Running);
}

bool PuzzleActivity::plays_by_itself() const { return is_in_turn() && phase() != Phase::Over; }
bool PuzzleActivity::waits_for_move() const {
  return is_in_turn() && phase() == Phase::Over && !attack_.next.empty();
}
bool PuzzleActivity::has_won() const { return is_in_turn() && phase() == Phase::Over && attack_.wins; }

std::size_t PuzzleActivity::moves_seen() const {
  return static_cast<std::size_t>(std::count_if(attack_.first_steps.begin(), attack_.first_steps.end(),
                                                [&](std::size_t first) { return first <= stop().step; }));
}

// A move itself takes no time, so there is nothing to play before its step.
void PuzzleActivity::play_on() {
  const classroom::AnswerStop to{spec().usual, stop().step + 1};
  const bool is_move = std::count(attack_.first_steps.begin(), attack_.first_steps.end(), to.step) > 0;
  is_move ? stand_at(to) : run_to(to);
}

void PuzzleActivity::arrive() {
  RoundActivity::arrive();
  if (is_challenge_ || !answer_card().is_built_in()) return;
  if (has_won() && !is_shown_) work().note_followed(classroom::key_of_own_attack(*answer_card().answer));
}

void PuzzleActivity::show_solution() {
  lab::Moves moves = is_challenge_ ? dare_ : puzzle().solution;
  searched_lines_ = 0;
  if (const auto dared = classroom::play_attack(played_, moves); is_challenge_ && !(dared && dared->wins)) {
    const auto visit = [&](const lab::Moves& line, bool wins) {
      ++searched_lines_;
      moves = wins ? line : lab::Moves();
      return !wins;
    };
    bench().notices().report(classroom::search_attacks(played_, visit));
    if (moves.empty()) return bench().say("The search has found no attack with these moves.", false);
  }
  is_shown_ = true;
  if (set_moves(moves)) stand_at({spec().usual, attack_.first_steps.front()});
}

void PuzzleActivity::next() {
  watch_user();
  if (!is_in_turn()) return RoundActivity::next();
  if (plays_by_itself()) return stand_at({spec().usual, stop().step + (phase() == Phase::Running ? 0 : 1)});
  if (!attack_.wins) return show_solution();
  if (is_challenge_) bench().steer(cmd::Share{});
}

void PuzzleActivity::back() {
  if (is_challenge_ && is_in_turn() && attack_.moves.empty()) return;
  if (!is_in_turn() || attack_.moves.empty() || asks_second_question()) return RoundActivity::back();
  searched_lines_ = 0;
  set_moves(
      {attack_.moves.begin(),
       attack_.moves.begin() + static_cast<std::ptrdiff_t>(std::max<std::size_t>(moves_seen(), 1) - 1)});
  stand_at_end();
}

void PuzzleActivity::hint() {
  if (!is_in_turn()) return RoundActivity::hint();
  if (has_won() && is_challenge_) {
    const lab::Answer* ending = classroom::ending_of(*answer_card().chapter);
    return ending != nullptr ? bench().steer(cmd::OpenAnswer{ending->id}) : void();
  }
  if (has_won()) return stand_at({spec().usual, attack_.first_steps.front()});
  hint_ = std::min(hints_seen_++, puzzle().hints.size());
  show_step();
}

std::optional<lab::Move> PuzzleActivity::move_of(const sim::Command& command) const {
  lab::Move wanted{command.kind, command.node};
  const sim::Flights& flights = timeline().world().flights();
  for (const auto& [id, flight] : flights) {
    if (id == command.message) wanted = {command.kind, flight.from(), flight.to()};
  }
  // The client's own button names no server.
  const bool is_for_anyone = command.kind == sim::Command::Kind::Put &&
                             (command.node == raft::kNone || command.node == sim::kTheLeader);
  const auto found = std::find_if(attack_.next.begin(), attack_.next.end(), [&](const lab::Move& move) {
    return move == wanted || (is_for_anyone && move.action == command.kind) ||
           (command.message == 0 && move == lab::Move{command.kind, command.node, command.peer});
  });
  const bool is_one_link = command.kind == sim::Command::Kind::Heal && command.peer != raft::kNone;
  return found != attack_.next.end() && !is_one_link ? std::optional(*found) : std::nullopt;
}

bool PuzzleActivity::takes_command(const sim::Command& command) {
  if (!is_in_turn()) return false;
  const std::optional<lab::Move> move = waits_for_move() ? move_of(command) : std::nullopt;
  if (move) {
    lab::Moves moves = attack_.moves;
    moves.push_back(*move);
    if (set_moves(moves)) stand_at({spec().usual, attack_.first_steps.back()});
  } else {
    bench().say(waits_for_move()    ? "That is no move in this turn. Click a server to see its moves."
                : plays_by_itself() ? "Your last move is still playing."
                                    : "You have no move left. Go back one to try another.",
                false);
  }
  return true;
}

// Play would show a hint.
void PuzzleActivity::begin_picture(double real_s) {
  if (is_in_turn() && phase() == Phase::Over) bench().playback().pause();
  RoundActivity::begin_picture(real_s);
}

void PuzzleActivity::follow() {
  RoundActivity::follow();
  Guidance& guide = bench().selection().guide;
  guide.promise.clear();
  const sim::Request* write = classroom::promised_write(puzzle(), timeline().world());
  const bool is_own_run =
      stop().variant == spec().usual || (attack_.wins && &answer_card().variant() == spec().right_option());
  if (!is_own_run || write == nullptr) return;
  if (write->state == sim::RequestState::Committed)
    guide.promise = write->key() + "=" + write->written() + " is saved";
  guide.is_promise_broken = has_won();
}

void PuzzleActivity::show_step() {
  Guidance& guide = bench().selection().guide;
  guide.moves =
      !is_in_turn() ? std::nullopt : std::optional(waits_for_move() ? attack_.next : lab::Moves());
  if (is_in_turn() && !waits_for_move()) bench().selection().stage.offers_for = {};
  RoundActivity::show_step();
}

void PuzzleActivity::describe_turn(Card& card) const {
  const std::vector<lab::AnswerStep>& steps = attack_.variant.steps;
  card.turn =
      Card::Turn{{attack_.moves.begin(), attack_.moves.begin() + static_cast<std::ptrdiff_t>(moves_seen())},
                 puzzle().par,
                 is_challenge_ && dare_.empty() ? "Let the search try" : "Show me"};
  card.title = (!is_challenge_  ? "Your turn: "
                : dare_.empty() ? "One repair is switched off. Now "
                                : "A friend dares you to ") +
               puzzle().task;
  card.verdict = steps[stop().step - (phase() == Phase::Running ? 1 : 0)].says;
  card.choices.clear();
  card.button.clear();
  card.waits = card.harms = false;
  if (plays_by_itself()) {
    card.turn->show = "Skip";
    card.turn->is_playing = true;
  } else if (hint_) {
    card.verdict = "Hint: " + (*hint_ < puzzle().hints.size()
                                   ? puzzle().hints[*hint_]
                                   : "One attack begins with " + puzzle().solution.front().label() + '.');
  } else if (!attack_.failure.empty()) {
    card.verdict = "That did not work. " + attack_.failure + " Undo, and try again.";
    card.turn->has_failed = true;
  } else if (attack_.moves.empty()) {
    card.verdict += " Nothing happens until you move.";
  }
}

Card PuzzleActivity::make_card() const {
  Card card = RoundActivity::make_card();
  if (phase() == Phase::Ready && position_step() == 0) card.button = "Your turn";
  if (!is_in_turn()) return card;
  if (!has_won()) {
    describe_turn(card);
    return card;
  }
  if (!is_shown_ && !is_halfway()) card.title = "You broke it. " + card.title;
  if (!asks_second_question()) card.back = "Undo";
  if (!is_challenge_) return card;
  card.choices.clear();
  card.verdict = base::text(
      searched_lines_ > 0 ? base::text("The search tried ", base::counted(searched_lines_, "sequence"),
                                       " of moves, and found this attack: ")
                          : "The attack: ",
      lab::labels_of(attack_.moves),
      ". Dare a friend to find one. The link hides it until they press Show me.");
  card.button = "Copy a challenge link";
  card.hint = "Another rule";
  return card;
}

std::string PuzzleActivity::position_in_link() const {
  if (is_challenge_)
    return answer_in_link() + "&challenge=" + lab::to_challenge(attack_.wins ? attack_.moves : dare_);
  if (stop().variant == spec().usual && !is_in_turn()) return answer_in_link();
  return answer_in_link() + classroom::to_link(played_, {stop().variant}) +
         "&moves=" + lab::to_link(attack_.moves);
}

}  // namespace raftarium::viz
