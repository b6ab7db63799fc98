// The buttons of a round: its puzzle, its question, and the search at the chapter's end.

#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "classroom/answers/answer_check.h"
#include "classroom/catalog/course.h"
#include "viz/app/activities/answer_activity.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {
namespace {

using Solver = classroom::AnswerPosition::Solver;

std::optional<lab::Move> move_of(const sim::Command& command, const lab::Moves& possible,
                                 const sim::World& world) {
  lab::Move wanted{command.kind, command.node};
  for (const auto& [id, flight] : world.flights()) {
    if (id == command.message) wanted = {command.kind, flight.from(), flight.to()};
  }
  // The client's own button names no server.
  const bool is_for_anyone = command.kind == sim::Command::Kind::Put &&
                             (command.node == raft::kNone || command.node == sim::kTheLeader);
  const auto found = std::ranges::find_if(possible, [&](const lab::Move& move) {
    return move == wanted || (is_for_anyone && move.action == command.kind) ||
           (command.message == 0 && move == lab::Move{command.kind, command.node, command.peer});
  });
  const bool is_one_link = command.kind == sim::Command::Kind::Heal && command.peer != raft::kNone;
  return found != possible.end() && !is_one_link ? std::optional(*found) : std::nullopt;
}

// Long logs scroll to their end, where a server that has only the write at stake would look empty.
void keep_stake_in_sight(const sim::World& world, Selection& selection) {
  const raft::Index index = selection.guide.outlook ? selection.guide.outlook->at_stake : raft::Index();
  const std::vector<raft::NodeId> all = world.members();
  const auto goes_on = [&](raft::NodeId id) { return world.member(id).storage().last_index() > index + 1; };
  if (index.is_zero() || std::ranges::none_of(all, goes_on)) return;
  selection.entry = index;
  selection.logs.scrolls_to_entry = true;
}

}  // namespace

std::optional<RoundScene> AnswerActivity::scene() const {
  if (!is_round()) return std::nullopt;
  return scene_of(*played_, phase() == Phase::Running);
}

bool AnswerActivity::has_won() const {
  return scene() == RoundScene::Broken ||
         (scene() == RoundScene::Question && played_->attack && stop().variant == spec().usual);
}

bool AnswerActivity::is_stranger() const {
  return card_.is_built_in() && !classroom::has_played_story(bench().chrome().followed);
}

bool AnswerActivity::is_first_turn() const {
  return card_.is_built_in() && played_ && played_->attack && timeline().world().members().size() == 1;
}

bool AnswerActivity::offers_search() const {
  return scene() == RoundScene::Search && host_.search && !verdict_ &&
         classroom::attack_refusal(*card_.answer).empty();
}

// Shows the consequences from move `shown_from` on, or their end if there is no such move.
void AnswerActivity::go_to_moves(classroom::AnswerPosition to, lab::Moves moves, std::size_t shown_from) {
  // A win that came with a link is not the reader's, even if they take its last move back and repeat it.
  if (played_->attack->wins && position().solver == Solver::Unknown && !moves.empty())
    to.solver = Solver::ShowMe;
  if (moves.empty() && position().moves && position().moves->size() > 1) cleared_ = position();
  if (!moves.empty()) cleared_.reset();
  if (to.off == position().off) to.on.reset();
  to.moves = std::move(moves);
  to.step = to.first = std::nullopt;
  loader().add(play_moves(std::move(to), shown_from));
}

lab::Resumable<> AnswerActivity::play_moves(classroom::AnswerPosition to, std::size_t shown_from) {
  const bool adds_moves = is_open_board() && played_->attack->leads_to(*to.moves, to.off);
  const std::size_t wanted = to.moves->size();
  auto playing = classroom::play_answer_in_parts(*card_.answer, std::move(to), &*played_->attack);
  auto played = co_await playing;
  if (!played) co_return bench().say(played.error().message, true);
  classroom::AnswerPosition& position = played->position;
  const classroom::Attack& attack = *played->attack;
  position.hint.reset();
  if (is_open_board() && attack.moves.size() < wanted) cleared_ = this->position();  // it has won earlier
  // A win that comes with a switch is played from its last move, and other moves belong to nobody yet.
  if (position.off && position.off != this->position().off) {
    if (attack.wins) shown_from = attack.moves.size() - 1;
    if (!attack.wins) position.solver = Solver::Unknown;
  }
  if (shown_from < attack.moves.size()) position.step = attack.first_steps[shown_from];
  // An attack that has won stays the reader's while it is played against the whole protocol.
  const bool is_whole = is_open_board() && !position.off;
  if (is_whole ? position.moves != this->position().moves : position.solver != Solver::ShowMe)
    position.solver =
        attack.wins && (has_moved_ || position.solver == Solver::Reader) ? Solver::Reader : Solver::Unknown;
  if (position.solver == Solver::Reader && attack.wins && has_moved_ && card_.is_built_in()) {
    const lab::BoardSwitch* off = played->switched_off();
    work_.note_followed(off != nullptr ? classroom::key_of_broken_rule(*off)
                                       : classroom::key_of_own_attack(*card_.answer));
  }
  if (attack.wins && !is_open_board())
    work_.note_attack(card_, attack.moves, position.solver == Solver::ShowMe);
  co_await open_run(std::move(*played), Arrival::AtOnce, adds_moves);
}

void AnswerActivity::show_solution() {
  const bool is_due = scene() == RoundScene::AwaitsMove || scene() == RoundScene::FailedAttack;
  if (is_due && (!is_open_board() || position().off)) loader().add(play_solution());
}

// A friend's attack may have been found against other rules.
lab::Resumable<> AnswerActivity::play_solution() {
  classroom::AnswerPosition to = position();
  to.solver = Solver::ShowMe;
  work_.note_show_me(card_);
  const auto friends = co_await classroom::play_attack_in_parts(*card_.answer, to.friends_moves, to.off);
  const lab::BoardSwitch* off = played_->switched_off();
  go_to_moves(to,
              friends && friends->wins ? to.friends_moves
              : off != nullptr         ? off->attack
                                       : played_->puzzle().solution,
              0);
}

// One rule is off at a time. The moves always stay.
void AnswerActivity::flip_switch(std::size_t number) {
  if (number >= played_->puzzle().switches.size()) return;
  classroom::AnswerPosition to = position();
  const bool has_won = played_->attack->wins;
  lab::Moves moves = cleared_ && has_won ? *cleared_->moves : played_->attack->moves;
  const bool switches_on = to.off == number;
  to.off = switches_on ? std::nullopt : std::optional(number);
  to.on = switches_on && has_won ? std::optional(number) : std::nullopt;
  to.friends_moves.clear();
  hints_seen_ = 0;
  if (to.solver == Solver::ShowMe) has_moved_ = false;  // no later switch makes these moves the reader's
  if (switches_on && !has_won) to.solver = Solver::Unknown;
  go_to_moves(std::move(to), std::move(moves), switches_on && has_won ? 0 : SIZE_MAX);
}

void AnswerActivity::open_next_rule() {
  classroom::AnswerPosition to = position();
  to.off = classroom::next_switch(played_->puzzle(), bench().chrome().followed, to.on);
  to.on.reset();
  to.solver = Solver::Unknown;
  if (to.off) go_to_moves(std::move(to), {}, SIZE_MAX);
}

void AnswerActivity::start_over() {
  if (!played_ || !played_->attack) return;
  classroom::AnswerPosition to = position();
  to.variant = spec().usual;
  go_to_moves(std::move(to), {}, SIZE_MAX);
}

void AnswerActivity::student_changed(bool is_another) {
  if (!is_round()) return;
  if (!is_another) return show_step();
  cleared_.reset();
  hints_seen_ = 0;
  has_moved_ = false;
  go(classroom::AnswerPosition{spec().usual}, Arrival::AtOnce);
}

void AnswerActivity::give_up() {
  if (!is_open_board()) return;
  finish();
}

void AnswerActivity::begin_search(const sim::WorldConfig& cluster) {
  search_progress_ = text::kSearchBegins;
  host_.search(lab::verdict_request(cluster));
}

bool AnswerActivity::next_in_round() {
  if (scene() == RoundScene::Consequences) {
    const std::vector<std::size_t>& firsts = played_->attack->first_steps;
    const auto next_move = std::ranges::upper_bound(firsts, step() + (phase() == Phase::Running ? 0 : 1));
    skip_to(next_move != firsts.end() ? *next_move - 1 : played_->last_step());
  } else if (scene() == RoundScene::Broken) {
    if (const std::optional<std::size_t> off = position().off) flip_switch(*off);
  } else if (scene() == RoundScene::AwaitsMove && position().on) {
    open_next_rule();
  } else if (scene() == RoundScene::AwaitsMove || scene() == RoundScene::FailedAttack) {
    if (presents_) show_solution();  // a student's key, pressed once too often, must not cost the point
  } else if (!offers_search()) {
    return false;
  } else if (!search_progress_) {
    begin_search(played_->run.scenario.cluster);
    show_step();
  }
  return true;
}

bool AnswerActivity::back_in_round() {
  if (!scene()) return false;
  classroom::AnswerPosition to = position();
  if (scene() == RoundScene::Question && to.first) {
    to.first.reset();
    go(std::move(to), Arrival::AtOnce);
  } else if (cleared_ && (is_in_puzzle(*scene()) || scene() == RoundScene::Broken)) {
    go(*std::exchange(cleared_, std::nullopt), Arrival::AtOnce);
  } else if ((is_in_puzzle(*scene()) || has_won()) && !to.moves->empty()) {
    lab::Moves moves = played_->moves_so_far();
    if (!moves.empty()) moves.pop_back();
    go_to_moves(std::move(to), std::move(moves), SIZE_MAX);
  } else if (classroom::stop_before(spec(), stop())) {
    return false;
  } else {
    if (to.off || !to.friends_moves.empty()) return true;  // a link has them only together with moves
    to.step = to.hint = std::nullopt;
    to.moves.reset();
    go(std::move(to), Arrival::AtOnce);
  }
  return true;
}

bool AnswerActivity::hint_in_round() {
  if (has_won() && !position().moves->empty()) {
    skip_to(played_->attack->first_steps.front());
    return true;
  }
  if (!scene() || !is_in_puzzle(*scene())) return false;
  if (is_open_board() && !position().off) return true;
  hints_seen_ = std::max(hints_seen_, position().hint ? *position().hint + 1 : 0);
  classroom::AnswerPosition to = position();
  to.hint = std::min(hints_seen_++, is_open_board() ? 1 : played_->puzzle().hints.size());
  set_position(std::move(to));
  show_step();
  return true;
}

void AnswerActivity::choose_option(std::size_t number) {
  const std::vector<classroom::PlayedAnswer::Option> options = played_->options();
  if (scene() != RoundScene::Question || number >= options.size()) return;
  const std::size_t variant = options[number].variant;
  if (options[number].asks_more) {
    classroom::AnswerPosition to = position();
    to.first = variant;
    return go(std::move(to), Arrival::AtOnce);
  }
  const std::string first =
      position().tried.empty() ? work_.note_repair(card_, spec().variants[variant].name) : "";
  const bool has_erred_before = std::ranges::any_of(spec().variants, [&](const lab::AnswerVariant& one) {
    return !first.empty() && one.name == first && one.adds.empty() && !one.is_partly_right;
  });
  // A reader who returns to a round knows its answer.
  const auto is_mistake = [&](std::size_t tried) { return !spec().variants[tried].is_partly_right; };
  if (!spec().variants[variant].adds.empty() && !has_erred_before &&
      std::ranges::none_of(position().tried, is_mistake) && card_.is_built_in() &&
      !bench().chrome().is_done(item().key()))
    work_.note_followed(classroom::key_of_first_try(*card_.answer));
  go(classroom::first_stop(spec(), variant), Arrival::Plays);
}

void AnswerActivity::arrive_in_round() {
  constexpr double kGlanceS = 0.6;
  constexpr double kLettersPerS = 30;
  const std::vector<classroom::PlayedAnswer::Option> options = played_->options();
  highlighted_ = 0;
  while (highlighted_ + 1 < options.size() && options[highlighted_].has_failed) ++highlighted_;
  unread_s_ = kGlanceS + static_cast<double>(played_->variant().steps[step()].says.size()) / kLettersPerS;
  is_holding_ = false;
  if (is_open_board() && step() == played_->last_step()) {
    show_promise();
    keep_stake_in_sight(timeline().world(), bench().selection());
  }
}

bool AnswerActivity::takes_remote() {
  if (!presents_ || scene() != RoundScene::Question) return false;
  choose_option(highlighted_);
  return true;
}

bool AnswerActivity::takes_command(const sim::Command& command) {
  if (!scene() || !is_on_course() || !(is_in_puzzle(*scene()) || has_won())) return false;
  const bool awaits_move = scene() == RoundScene::AwaitsMove;
  if (const auto move =
          awaits_move ? move_of(command, played_->attack->next, timeline().world()) : std::nullopt) {
    lab::Moves moves = *position().moves;
    moves.push_back(*move);
    if (moves.size() > classroom::kMaxMovesOnOpenBoard) {
      bench().say(
          "A link holds at most " + base::grouped(moves.size() - 1) + " moves. Undo a move, or start over.",
          true);
      return true;
    }
    has_moved_ = true;
    if (is_open_board() && position().solver != Solver::ShowMe) work_.note_own_moves(moves);
    go_to_moves(position(), moves, moves.size() - 1);
  } else {
    bench().say(awaits_move ? "That move is not allowed here. Click a server to see its moves."
                : scene() == RoundScene::Consequences ? "Your last move is still playing."
                : is_open_board() ? "You have won. Undo a move, or start over."
                                  : "You have no moves left. Undo a move to try another.",
                false);
  }
  return true;
}

// Time stands still while a caption is read, so Play means "hold this one" there, and "go on" the second time.
void AnswerActivity::play_consequences(double real_s) {
  // A reader who clicks a server wants to move again.
  if (bench().selection().stage.offers_for != Subject{} && !played_->attack->next.empty())
    return skip_to(played_->last_step());
  if (phase() != Phase::Stopped) return;
  if (bench().playback().playing()) {
    bench().playback().pause();
    is_holding_ = !is_holding_;
    show_step();
  }
  if (is_holding_) return;
  bench().wake();
  unread_s_ -= real_s;
  if (unread_s_ > 0) return;
  // A move itself takes no time, so there is nothing to play before its step.
  const std::vector<std::size_t>& firsts = played_->attack->first_steps;
  const bool is_move = std::ranges::binary_search(firsts, step() + 1);
  go(classroom::AnswerStop{spec().usual, step() + 1}, is_move ? Arrival::AtOnce : Arrival::Plays);
}

void AnswerActivity::show_promise() {
  Guidance& guide = bench().selection().guide;
  guide.promise.clear();
  if (is_open_board()) {
    const sim::World& world = timeline().world();
    const sim::Request* lost = classroom::harmed_write(world);
    guide.outlook = classroom::outlook_of(world);
    if (lost != nullptr) {
      guide.outlook->confirmed = lost->key() + "=" + lost->written();
      guide.outlook->at_stake = lost->effect_index();
    }
    if (!guide.outlook->confirmed.empty()) guide.promise = guide.outlook->confirmed + " acknowledged";
    guide.is_promise_broken = lost != nullptr;
    return;
  }
  if (!played_->attack || (stop().variant != spec().usual && &played_->variant() != spec().right_option()))
    return;
  const sim::Request* write = classroom::promised_write(played_->puzzle(), timeline().world());
  if (write != nullptr && write->state == sim::RequestState::Committed)
    guide.promise = write->key() + "=" + write->written() + " acknowledged";
  guide.is_promise_broken =
      has_won() || (is_first_turn() && classroom::lost_write(timeline().world()) != nullptr);
}

void AnswerActivity::searched(const std::string& report, bool done) {
  if (!search_progress_) return;
  search_progress_ = report;
  if (done) {
    search_progress_.reset();
    auto verdict = lab::parse_verdict(report);
    if (verdict) verdict_ = std::move(*verdict);
    if (!verdict) bench().say(report, true);
  }
  if (scene() == RoundScene::Search || board_before() != nullptr) show_step();
  bench().wake();
}

}  // namespace raftarium::viz
