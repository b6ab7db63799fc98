#include "viz/app/round_activity.h"

#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"
#include "classroom/answer_check.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {

void RoundActivity::end() {
  if (progress_) host_.search("");
  AnswerActivity::end();
}

std::vector<std::size_t> RoundActivity::options() const {
  std::vector<std::size_t> found;
  for (std::size_t i = 0; i < spec().variants.size(); ++i) {
    if (i != spec().usual && !spec().variants[i].is_sequel) found.push_back(i);
  }
  return found;
}

bool RoundActivity::offers_attack() const {
  return phase() == Phase::Over && !spec().attack.empty() && host_.search && !verdict_ &&
         classroom::attack_refusal(*answer_card().answer).empty();
}

bool RoundActivity::asks_class() const {
  return bench().selection().presenting && !bench().chrome().card->choices.empty();
}

bool RoundActivity::has_failed(std::size_t variant) const {
  return std::find(tried_.begin(), tried_.end(), spec().variants[variant].name) != tried_.end();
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
  if (next_move().kind == classroom::NextMove::Kind::Choose) tried_.push_back(answer_card().variant().name);
  const std::vector<std::size_t> all = options();
  highlighted_ = 0;
  while (highlighted_ + 1 < all.size() && has_failed(all[highlighted_])) ++highlighted_;
  AnswerActivity::arrive();
}

void RoundActivity::next() {
  watch_user();
  if (!offers_attack()) return AnswerActivity::next();
  if (progress_) return;
  progress_ = text::kSearchBegins;
  host_.search(lab::verdict_request(timeline().scenario().cluster));
  show_step();
}

void RoundActivity::back() {
  if (phase() != Phase::Detour && !classroom::stop_before(spec(), stop())) return wait_at_start();
  AnswerActivity::back();
}

void RoundActivity::choose(std::size_t option) {
  if (option < options().size()) AnswerActivity::choose(options()[option]);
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
  if (offers_attack()) {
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
  if (phase() != Phase::Over) return card;
  if (!spec().has_choice) {
    describe_attack(card);
  } else if (card.finishes) {
    card.verdict = answer_card().variant().verdict;
    card.is_good = true;
  } else {
    card.button.clear();
    card.verdict = spec().control;
    for (const std::size_t number : options()) {
      const lab::AnswerVariant& option = spec().variants[number];
      card.choices.push_back({has_failed(number) ? Card::Choice::Mark::Wrong : Card::Choice::Mark::None,
                              option.name, has_failed(number) ? "You tried this: " + option.verdict : ""});
    }
    if (bench().selection().presenting) card.choices[highlighted_].mark = Card::Choice::Mark::Chosen;
  }
  return card;
}

}  // namespace raftarium::viz
