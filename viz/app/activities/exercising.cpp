#include "viz/app/activities/exercising.h"

#include <algorithm>
#include <utility>

#include "base/strings.h"
#include "base/text.h"
#include "base/writing_systems.h"
#include "classroom/exercises/repair.h"
#include "classroom/exercises/start.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {
namespace {

std::string enough(std::uint32_t acts) {
  if (acts == 0) return "";
  return " " + std::to_string(acts) + (acts == 1 ? " action is enough." : " actions are enough.");
}

void show_log(const classroom::ShownLog& row, MemberView& member) {
  member.entries.clear();
  raft::Index index;
  for (const raft::Term term : row.terms.value_or(std::vector<raft::Term>()))
    member.entries.push_back({term, ++index, ""});
  member.durable = member.status.last_index = index;
  member.status.last_term = member.entries.empty() ? raft::Term() : member.entries.back().term;
  member.status.hard_state.term = row.current_term.value_or(raft::Term());
  member.known.term = row.current_term.has_value();
  member.known.last_index = row.terms.has_value();
  member.known.commit = false;
  if (row.crashed) member.process = Process::Crashed;
}

// The rule with `expression`. Unless it `is_repaired`, the names that it may use and a field follow.
void add_rule(const lab::ChangeableRule& rule, std::string_view expression, bool is_repaired, Card& card) {
  using Face = lab::Phrase::Face;
  card.text.push_back({{{is_repaired ? "Your rule:" : "The broken rule:", Face::Strong},
                        {std::string(" ") + rule.lead_in + " "},
                        {std::string(expression), Face::Code}}});
  if (is_repaired) return;
  card.text.push_back({{{"Operators: "}, {"and or not == != < <= > >= + - * /", Face::Code}}});
  for (const lab::Variable& variable : rule.variables)
    card.text.push_back({{{variable.name, Face::Code}, {std::string(": ") + variable.meaning}}, true});
  card.field = "Your expression";
}

}  // namespace

Exercising::Exercising(const classroom::Exercise& exercise, const std::string& student,
                       const classroom::Work& from)
    : own_(classroom::exercise_for(exercise, student, from.round)), streak_(from.streak) {}

// The case is over after one answer, so the card may show the right one.
void Exercising::add_streak(Card& card) const {
  using Mark = Card::Choice::Mark;
  const std::size_t right = judgement_ ? judgement_->reached : streak_.size();
  card.part_of = base::text(right, " of ", own_.in_a_row(), " right in a row");
  card.dots.assign(own_.in_a_row(), Mark::None);
  std::fill_n(card.dots.begin(), std::min(right, card.dots.size()), Mark::Right);
  card.back.clear();
  if (!judgement_) return;
  card.is_good = right > 0;
  for (std::size_t i = 0; i < card.choices.size(); ++i) {
    Mark& mark = card.choices[i].mark;
    if (own_.several && own_.answers[i].right == true && mark == Mark::None)
      card.choices[i].says += " (missed)";
    mark = own_.answers[i].right == true ? Mark::Right : mark == Mark::None ? Mark::None : Mark::Wrong;
  }
  if (solved()) return;
  if (!card.is_good) card.verdict += " The answer is " + own_.samples.front().answer + ".";
  card.button = text::kNextCase;
  card.hint = text::kSubmit;
}

void Exercising::add_claim(Card& card) const {
  using Mark = Card::Choice::Mark;
  if (!solved()) card.button.clear();  // each move is judged
  if (solved() && own_reason_.empty()) return;
  const Mark judged = solved() ? Mark::Right : Mark::Wrong;
  card.choices = {{!own_reason_.empty() ? judged
                   : claims_            ? Mark::Chosen
                                        : Mark::None,
                   classroom::kCannotBeDone + (own_reason_.empty() ? "" : ": " + own_reason_)}};
  card.takes_prose = claims_ && own_reason_.empty();
  if (card.takes_prose) card.field = "Why not? Your teacher will read this.";
}

std::string Exercising::question() const {
  if (shows_reasons()) return own_.second_question;
  if (shows_answers()) return own_.question;
  if (repairs()) return "What should the rule be?";
  const std::size_t present = std::min(reached_, own_.goals.size() - 1);
  const std::string& says = own_.goals[present].says;
  return base::text("Goal",
                    own_.goals.size() > 1 ? base::text(' ', present + 1, " of ", own_.goals.size()) : "",
                    ": ", says, says.ends_with('.') ? "" : ".");
}

Card Exercising::card() const {
  Card card;
  card.shape = Card::Shape::Task;
  card.title = own_.title;
  card.question = question();
  // In an exercise by hand, the par would tell that it can be done.
  card.text.push_back(lab::paragraph(own_.task + enough(own_.is_by_hand() ? 0 : own_.par)));
  if (repairs()) {
    const lab::ChangeableRule& rule = classroom::rule_to_repair(own_);
    const std::string_view broken = lab::expression_in_force(rule, own_.scenario.cluster);
    add_rule(rule, solved() ? std::string_view(expression_) : broken, solved(), card);
  }
  for (std::size_t i = 0; i < std::min(hints_, own_.hints.size()); ++i) {
    card.text.push_back(lab::paragraph(own_.hints[i]));
    card.text.back().item = true;
  }
  const std::vector<lab::TaskChoice>& answers = shows_reasons() ? own_.reasons : own_.answers;
  const std::optional<std::size_t> chosen = shows_reasons() ? reason_ : chosen_;
  if (shows_reasons())
    card.text.push_back(
        lab::paragraph(own_.question + " Your answer: " + own_.answers[*chosen_].says + "."));
  card.still = waits_for_answer();
  if (!own_.experiment.json.empty()) card.measure = text::kRunExperiment;
  card.grid = own_.states_answers();
  if (card.still && own_.several) card.text.push_back(lab::paragraph(text::kChooseAll));
  for (std::size_t i = 0; i < own_.goals.size(); ++i)
    card.goals.push_back({own_.goals[i].says, i < reached_});
  // The chosen answer is marked right or wrong when it has been judged.
  for (std::size_t i = 0; shows_answers() && i < answers.size(); ++i) {
    using Mark = Card::Choice::Mark;
    Mark mark = chosen == i ? Mark::Chosen : Mark::None;
    if (judgement_ && chosen == i) mark = judgement_->solved ? Mark::Right : Mark::Wrong;
    if (picked_ == i) mark = Mark::Chosen;
    if ((ticked_ >> answers[i].place & 1U) != 0) mark = solved() ? Mark::Right : Mark::Chosen;
    card.choices.push_back({mark, answers[i].says, "", own_.several});
  }
  if (!syntax_error_.empty()) {
    card.verdict = syntax_error_;
  } else if (judgement_) {
    card.verdict = judgement_->refused.empty() ? judgement_->says : judgement_->refused;
    card.is_good = judgement_->solved;
    // No box is marked as wrong, so the text must say it.
    if (own_.several && !is_settled()) card.verdict.insert(0, "Not yet. ");
  } else if (has_answered()) {
    card.verdict = text::kWaitAndSee;
    card.waits = true;
    card.is_good = true;
  }
  if (!solved()) {
    if (!all_reached() || ticked_ != 0 || picked_) card.button = text::kCheck;
    if (hints_ < own_.hints.size()) card.hint = text::kHint;
  }
  if (offers_submission()) card.hint = text::kSubmit;
  card.back = text::kStartAgain;
  card.leave = text::kLeaveExercise;
  if (own_.has_rounds()) add_streak(card);
  if (own_.is_by_hand()) add_claim(card);
  return card;
}

void offer_what_follows(const classroom::Exercise& solved, const Chrome& chrome, Card& card) {
  if (chrome.set) {
    card.button = text::kNextTask;
  } else if (classroom::find_exercise(classroom::present_name(solved.name)) != nullptr) {
    card.button = text::kNextExercise;
  } else {
    card.button = text::kSubmit;
    card.hint.clear();
  }
}

void Exercising::choose(std::size_t answer, const lab::Timeline& timeline) {
  if (own_.is_by_hand() && !solved()) {
    claims_ = !claims_;
    own_reason_.clear();
    return judgement_.reset();
  }
  const bool is_reason = shows_reasons();
  const std::vector<lab::TaskChoice>& answers = is_reason ? own_.reasons : own_.answers;
  if (answer >= answers.size() || !shows_answers() || is_settled()) return;
  if (own_.several) {
    ticked_ ^= classroom::AnswerSet{1} << answers[answer].place;
    return judgement_.reset();
  }
  std::optional<std::size_t>& chosen = is_reason ? reason_ : chosen_;
  if (chosen && chosen != answer && !judgement_) ++dropped_;
  reason_.reset();
  chosen = answer;
  judgement_.reset();
  // The first answer is stored at once, because the student may start again before it is judged.
  if (std::string& first = is_reason ? first_reason_ : first_answer_; first.empty()) {
    first = answers[answer].says;
    if (!own_.has_rounds()) submit(timeline, 0);
  }
  const bool predicts =
      !finds_bug() && own_.goals.empty() && own_.experiment.json.empty() && !own_.states_answers();
  if (has_answered() && (!predicts || timeline.now_us() >= own_.scenario.end_us())) check(timeline);
}

void Exercising::write(const std::string& expression, const lab::Timeline& timeline) {
  if (claims_ && !solved() && !base::trimmed(expression).empty()) {
    constexpr std::size_t kMaxReason = 2000;  // characters
    syntax_error_ = base::character_count(expression) > kMaxReason
                        ? base::text("Please use at most ", kMaxReason, " characters.")
                        : "";
    if (!syntax_error_.empty()) return;
    own_reason_ = expression;
    if (first_answer_.empty()) first_reason_ = own_reason_;
    first_answer_ = classroom::kCannotBeDone;
    return check(timeline);
  }
  if (!repairs() || solved()) return;
  syntax_error_ = classroom::syntax_error(own_, expression);
  if (!syntax_error_.empty() || expression == expression_) return;
  expression_ = expression;
  if (first_answer_.empty()) first_answer_ = expression;
  check(timeline);
}

bool Exercising::look(const lab::Timeline& timeline) {
  if (own_.goals.empty()) {
    const bool over = has_answered() && !judgement_ && timeline.now_us() >= own_.scenario.end_us();
    if (over) check(timeline);
    return over;
  }
  const std::size_t before =
      std::exchange(reached_, classroom::goals_reached(own_, timeline.world(), reached_));
  if (reached_ == before) return false;
  claims_ = false;
  own_reason_.clear();
  judgement_.reset();
  if (all_reached() && own_.answers.empty()) check(timeline);
  return true;
}

void Exercising::look_again(const lab::Timeline& timeline) {
  if (solved() || own_.goals.empty()) return;
  reached_ = classroom::judge(own_, {"", timeline.recording(false)}).reached;
  if (!own_reason_.empty()) claims_ = false;
  own_reason_.clear();
  judgement_.reset();
  if (all_reached() && own_.answers.empty()) check(timeline);
}

void Exercising::answer_again(const classroom::Work& work, const lab::Timeline& timeline) {
  if (repairs()) return write(work.answer, timeline);
  if (own_.is_by_hand() && work.answer == classroom::kCannotBeDone) {
    claims_ = true;
    return write(work.reason, timeline);
  }
  if (!shows_answers() || solved()) return;
  for (std::size_t i = 0; i < own_.answers.size(); ++i) {
    if (own_.answers[i].says == work.answer) chosen_ = i;
  }
  for (std::size_t i = 0; i < own_.reasons.size(); ++i) {
    if (own_.reasons[i].says == work.reason) reason_ = i;
  }
  if (own_.several) ticked_ = classroom::chosen_in(own_, work.answer);
  if (has_answered() || ticked_ != 0) check(timeline);
}

std::string Exercising::refusal(const lab::Timeline& timeline, const sim::Command& command) const {
  if (waits_for_answer() || (own_.goals.empty() && !finds_bug())) return text::kOnlyPredict;
  if (!classroom::has_started(own_.scenario, timeline.world(), timeline.now_us()))
    return "This moment is before the start of the exercise. Step forward, or press Start over.";
  lab::Journal journal = lab::journal_of(timeline.recording(false));
  journal.push_back({0, 0, command});
  return classroom::beyond_allowed(own_, journal);
}

std::optional<classroom::SubmittedWork> Exercising::take_submission() {
  return std::exchange(submission_, std::nullopt);
}

void Exercising::submit(const lab::Timeline& timeline, std::uint32_t attempts) {
  const auto seconds = static_cast<std::uint32_t>(attempts == 0 ? 0 : std::exchange(seconds_, 0));
  submission_ = classroom::SubmittedWork{own_.name, own_.revision, {},           attempts,
                                         seconds,   first_answer_, first_reason_};
  classroom::Work& work = submission_->work;
  work.answer = chosen_ ? own_.answers[*chosen_].says : classroom::answer_of(own_, ticked_);
  if (repairs()) work.answer = expression_;
  if (!own_reason_.empty()) work = {classroom::kCannotBeDone, std::nullopt, own_reason_};
  work.round = own_.round;
  work.streak = streak_;
  if (reason_) work.reason = own_.reasons[*reason_].says;
  if (!own_.goals.empty()) work.recording = timeline.recording(false);
}

void Exercising::check(const lab::Timeline& timeline) {
  if (first_answer_.empty()) first_answer_ = classroom::answer_of(own_, ticked_);
  submit(timeline, 1 + std::exchange(dropped_, 0));
  judgement_ = classroom::judge(own_, submission_->work);
}

bool Exercising::hides(const std::string& event) const {
  return !solved() && std::ranges::any_of(own_.unsaid, [&](const sim::Property property) {
    return event.contains(std::string(sim::describe(property)) + ": ");
  });
}

void Exercising::keep_quiet(Frame& frame) const {
  // The scenario takes over once it plays, if it has anything to show.
  if (frame.time_us == 0 || own_.scenario.actions.empty()) {
    for (std::size_t i = 0; i < std::min(own_.table.size(), frame.members.size()); ++i)
      show_log(own_.table[i], frame.members[i]);
  }
  if (own_.states_answers() && !is_settled()) frame.ahead.reset();
  if (solved()) return;
  std::erase_if(frame.story, [&](const lab::StoryLine& line) { return hides(line.what); });
  std::erase_if(frame.marks, [&](const lab::Mark& mark) { return hides(mark.text); });
  for (const sim::Property property : own_.unsaid) {
    for (MemberView& member : frame.members) member.harm = {};
    const std::string name = sim::describe(property);
    std::erase_if(frame.broken, [&](const ViolationView& one) { return one.property == name; });
    for (PropertyView& one : frame.properties) {
      if (one.name != name) continue;
      one.holds = true;
      one.why.clear();
    }
  }
}

}  // namespace raftarium::viz
