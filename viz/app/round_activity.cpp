#include "viz/app/round_activity.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"
#include "classroom/answer_check.h"
#include "classroom/attack.h"
#include "classroom/course.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {

void RoundActivity::end() {
  if (progress_) host_.search("");
  AnswerActivity::end();
}

std::vector<RoundActivity::Option> RoundActivity::options() const {
  std::vector<Option> found;
  for (std::size_t i = 0; i < spec().variants.size(); ++i) {
    const std::string& first = spec().variants[i].first_answer;
    const bool asks_more = first_answer_.empty() && !first.empty();
    const auto shares_it = [&](const Option& other) {
      return spec().variants[other.variant].first_answer == first;
    };
    if (i == spec().usual || spec().variants[i].is_sequel ||
        (!first_answer_.empty() && first != first_answer_) ||
        (asks_more && std::any_of(found.begin(), found.end(), shares_it)))
      continue;
    found.push_back({i, asks_more});
  }
  return found;
}

bool RoundActivity::offers_attack() const {
  return phase() == Phase::Over && !spec().attack.empty() && host_.search && !verdict_ && !is_replaying_ &&
         classroom::attack_refusal(*answer_card().answer).empty();
}

bool RoundActivity::asks_class() const {
  return bench().selection().presenting && !bench().chrome().card->choices.empty();
}

bool RoundActivity::has_failed(const Option& option) const {
  return !option.asks_more &&
         std::find(tried_.begin(), tried_.end(), spec().variants[option.variant].name) != tried_.end();
}

void RoundActivity::previous_moment() {
  if (!asks_class()) return AnswerActivity::previous_moment();
  highlighted_ = (highlighted_ + 1) % options().size();
  show_step();
}

bool RoundActivity::takes_remote() {
  if (!asks_class()) return false;
  choose(highlighted_);
  return true;
}

void RoundActivity::arrive() {
  constexpr double kGlanceS = 0.6;
  constexpr double kLettersPerS = 30;
  is_halfway_ = false;
  const classroom::NextMove::Kind next = next_move().kind;
  const bool is_option = stop().variant != spec().usual && spec().has_choice;
  if (next == classroom::NextMove::Kind::Choose && is_option)
    tried_.push_back(answer_card().variant().name);
  // A reader who returns to a round knows its answer.
  const bool is_first_try =
      next == classroom::NextMove::Kind::Finish && has_chosen_ && tried_.empty() &&
      answer_card().is_built_in() &&
      !bench().chrome().is_done(
          classroom::CourseItem{classroom::CourseItem::Kind::Answer, answer_card().answer->id}.key());
  if (is_first_try) work().note_followed(classroom::key_of_first_try(*answer_card().answer));
  const std::vector<Option> all = options();
  highlighted_ = 0;
  while (highlighted_ + 1 < all.size() && has_failed(all[highlighted_])) ++highlighted_;
  const lab::AnswerVariant& variant = answer_card().variant();
  const std::string& words = is_replaying_ ? variant.verdict : variant.steps[stop().step].says;
  unread_s_ = (is_replaying_ ? 2 : 1) * kGlanceS + static_cast<double>(words.size()) / kLettersPerS;
  AnswerActivity::arrive();
}

double RoundActivity::longest_step_s() const {
  constexpr double kConsequenceS = 1.2;
  return !plays_by_itself() ? AnswerActivity::longest_step_s()
         : is_replaying_    ? 2 * kConsequenceS
                            : kConsequenceS;
}

void RoundActivity::begin_picture(double real_s) {
  AnswerActivity::begin_picture(real_s);
  if (!plays_by_itself() || (phase() != Phase::Stopped && phase() != Phase::Over)) return;
  unread_s_ -= real_s;
  bench().wake();
  if (unread_s_ <= 0) play_on();
}

void RoundActivity::play_on() {
  if (stop().variant + 1 < spec().variants.size()) return run_to({stop().variant + 1, 0});
  is_replaying_ = false;
  show_step();
}

classroom::AnswerRun RoundActivity::run_of_variant(std::size_t variant) const {
  return variant == 0 || replays_.empty() ? AnswerActivity::run_of_variant(variant)
                                          : replays_.at(variant - 1);
}

void RoundActivity::replay_attacks() {
  auto own = std::make_shared<lab::AnswerRunSpec>(*answer_card().answer->run);
  for (const lab::Answer& round : answer_card().chapter->answers) {
    if (&round == answer_card().answer) break;
    if (!round.run || !round.run->puzzle || !classroom::play_attack(round, round.run->puzzle->solution))
      continue;
    const lab::Moves& moves = round.run->puzzle->solution;
    classroom::Defence defence = classroom::against_settings(round, moves, own->settings);
    auto scenario = classroom::scenario_of_answer(round, defence.variant);
    if (!scenario) continue;
    replays_.push_back({std::move(*scenario), defence.variant.from_us, {{defence.end_us}}});
    defence.variant.harms = !defence.holds;
    // Such a write may well be lost, which looks like a success.
    defence.variant.verdict =
        defence.unconfirmed.empty()
            ? ""
            : "No client was told that " + defence.unconfirmed + " is saved, so no promise is broken.";
    defence.variant.steps = {{.says = base::text("The attack of round ", replays_.size(),
                                                 " again: ", lab::labels_of(moves), '.'),
                              .points = {},
                              .shows_decision = false}};
    own->variants.push_back(std::move(defence.variant));
  }
  if (replays_.empty()) return show_step();
  is_replaying_ = true;
  set_own_run(std::move(own));
  run_to({1, 0});
}

void RoundActivity::next() {
  watch_user();
  if (is_replaying_ && phase() != Phase::Detour) {
    is_replaying_ = false;
    return stand_at({spec().variants.size() - 1, 0});
  }
  if (!offers_attack()) return AnswerActivity::next();
  if (progress_) return;
  progress_ = text::kSearchBegins;
  host_.search(lab::verdict_request(AnswerActivity::run_of_variant(0).scenario.cluster));
  replays_.empty() ? replay_attacks() : show_step();
}

void RoundActivity::back() {
  is_replaying_ = false;
  if (asks_second_question()) {
    first_answer_.clear();
    return arrive();
  }
  if (phase() == Phase::Detour || classroom::stop_before(spec(), stop())) return AnswerActivity::back();
  // A link to one of the chapter's own steps has passed over the turn.
  const bool lacks_turn = spec().puzzle && answer_card().own_run == nullptr;
  lacks_turn ? bench().steer(cmd::OpenAnswer{answer_card().answer->id}) : wait_at_start();
}

void RoundActivity::choose(std::size_t option) {
  const std::vector<Option> all = options();
  if (option >= all.size() || bench().chrome().card->turn) return;
  has_chosen_ = true;
  if (!all[option].asks_more) return AnswerActivity::choose(all[option].variant);
  first_answer_ = spec().variants[all[option].variant].first_answer;
  highlighted_ = 0;
  is_halfway_ = true;
  show_step();
}

std::string RoundActivity::position_in_link() const {
  if (replays_.empty() || stop().variant == 0) return AnswerActivity::position_in_link();
  return answer_in_link() +
         classroom::to_link(*answer_card().answer, {0, spec().variants.front().steps.size() - 1});
}

void RoundActivity::searched(const std::string& report, bool done) {
  if (!progress_) return;
  progress_ = report;
  if (done) {
    progress_.reset();
    auto verdict = lab::parse_verdict(report);
    verdict ? void(verdict_ = std::move(*verdict)) : bench().say(report, true);
  }
  if (phase() == Phase::Over) show_step();
  bench().wake();
}

void RoundActivity::describe_attack(Card& card) const {
  if (is_replaying_) {
    card.button = "Skip";
    card.hint.clear();
    card.finishes = card.waits = false;
    card.is_good = phase() == Phase::Over && !card.harms;
    card.finding = card.is_good ? "It fails against your protocol" : "";
    const std::string& reason = answer_card().variant().verdict;
    card.verdict = card.harms                        ? "It still succeeds."
                   : card.is_good && !reason.empty() ? reason
                                                     : progress_.value_or("");
  } else if (offers_attack()) {
    card.button = "Attack my protocol";
    card.busy = progress_.has_value();
    card.verdict =
        progress_.value_or("The search keeps your rules, but chooses its own servers, timers and faults.");
  } else if (verdict_) {
    card.harms = verdict_->run.has_value();
    card.title = card.harms ? verdict_->headline
                            : base::text("Nothing broke in ", base::grouped(verdict_->random_runs),
                                         " random runs. That is evidence, but not a proof.");
    std::string harm;
    for (const std::string& sentence : verdict_->sentences) harm += (harm.empty() ? "" : " ") + sentence;
    card.verdict = card.harms ? harm : spec().attack;
  } else {
    card.verdict = classroom::attack_refusal(*answer_card().answer);
  }
}

void RoundActivity::describe_choice(Card& card) const {
  card.button.clear();
  card.verdict = first_answer_.empty() ? spec().control : spec().second_question;
  if (is_halfway_) {
    card.title = "You chose: " + first_answer_ + '.';
    card.harms = false;
  }
  for (const Option& one : options()) {
    const lab::AnswerVariant& option = spec().variants[one.variant];
    card.choices.push_back({has_failed(one) ? Card::Choice::Mark::Wrong : Card::Choice::Mark::None,
                            one.asks_more           ? option.first_answer
                            : first_answer_.empty() ? option.name
                                                    : option.second_answer,
                            has_failed(one) ? "You tried this: " + option.verdict : ""});
  }
  if (bench().selection().presenting) card.choices[highlighted_].mark = Card::Choice::Mark::Chosen;
}

Card RoundActivity::make_card() const {
  Card card = AnswerActivity::make_card();
  const lab::Answer& answer = *answer_card().answer;
  if (phase() == Phase::Ready) {
    card.title = answer.lead;
    card.text = answer.text;
    card.button = "Watch";
    card.hint.clear();
    card.harms = false;
  } else if (phase() != Phase::Detour) {
    card.back = text::kCardBack;
  }
  if (phase() != Phase::Over && !(is_replaying_ && phase() == Phase::Running)) return card;
  if (!spec().has_choice) {
    describe_attack(card);
  } else if (card.finishes) {
    card.verdict = answer_card().variant().verdict;
    card.is_good = true;
    card.finding = "Solved";
  } else {
    describe_choice(card);
  }
  return card;
}

}  // namespace raftarium::viz
