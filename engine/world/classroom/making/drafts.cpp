#include "classroom/making/drafts.h"

#include <algorithm>
#include <utility>

#include "base/strings.h"
#include "base/text.h"
#include "classroom/exercises/exercise.h"
#include "classroom/exercises/start.h"
#include "classroom/making/move_search.h"
#include "classroom/making/proofs.h"
#include "lab/telling/ground_truth.h"

namespace raftarium::classroom {
namespace {

using DraftVerdict = Draft::Verdict;

// Students wait for the setup whenever they open the exercise, and so does the grader for each of them.
constexpr std::uint64_t kMaxSetupSteps = 500'000;

// The voter whose log is least up to date has the longest way to go. kNone if all of them lead.
raft::NodeId least_likely_leader(const sim::World& world) {
  raft::NodeId found = raft::kNone;
  std::pair<raft::Term, raft::Index> least;
  for (const raft::NodeId node : world.members()) {
    const raft::Status status = world.member(node).status();
    if (status.soft_state.role == raft::Role::Leader || contains(world.config().learners, node) ||
        contains(world.config().spares, node))
      continue;
    if (found == raft::kNone || std::pair(status.last_term, status.last_index) <= least) {
      found = node;
      least = {status.last_term, status.last_index};
    }
  }
  return found;
}

void set_solution(Draft& draft, std::vector<lab::Action> solution, sim::TimeUs solved_us) {
  draft.verdict = DraftVerdict::Possible;
  draft.brief = "possible in " + base::counted(count_moves(solution), "move");
  draft.detail.clear();
  draft.solution = std::move(solution);
  draft.solved_us = solved_us;
}

const char* variation_in(const sim::World& world, bool has_goal = true) {
  if (!world.config().names.empty())
    return "All students get your server names, so a copied file may go unnoticed. ";
  return has_goal
             ? "Each student gets other server names, so a copied file is refused. Values may differ too. "
             : "Each student gets other server names. ";
}

// A read may return a value that is too long for an answer.
bool fits_an_exercise(const Question& question) {
  constexpr std::size_t kMaxAnswer = 300;  // bytes
  constexpr std::size_t kMaxText = 1900;
  return question.text.size() <= kMaxText && question.because.size() <= kMaxText &&
         std::ranges::all_of(question.choices, [](const std::string& one) {
           return !one.empty() && one.size() <= kMaxAnswer;
         });
}

Draft draft_of(const std::string& label, const base::Result<ExerciseFile>& file) {
  const auto exercise = file ? read_exercise(file->name, file->json) : file.error();
  if (!exercise) return {label, DraftVerdict::Unfit, "", exercise.error().message};
  Draft draft{label,
              DraftVerdict::Question,
              "",
              "Right answer: " + exercise->samples.front().answer,
              "All students get the same table, so copying a classmate's answer always works.",
              exercise->task,
              exercise->hints};
  if (exercise->cases > 1) {
    draft.detail = "Each student gets one of these questions.";
    draft.fairness = "Copying a classmate's answer works if the question is the same.";
  }
  for (std::size_t i = 0; exercise->cases > 1 && i < exercise->cases; ++i) {
    const Exercise one = case_of(*exercise, i).value();
    draft.detail += base::text(' ', one.question, ' ', one.samples.front().answer, '.');
  }
  draft.table_file = file->json;
  return draft;
}

Draft draft_of(Question question, const sim::World& world) {
  const std::size_t percent = (100 + question.choices.size() / 2) / question.choices.size();
  Draft draft{question.text,
              DraftVerdict::Question,
              "",
              "Right answer: " + question.choices[question.right],
              base::text(variation_in(world, false), "A guess is right in ", percent,
                         " % of all tries. Copying a classmate's answer always works."),
              question.text};
  draft.question = std::move(question);
  return draft;
}

}  // namespace

Drafts::Drafts(const lab::Timeline& timeline, std::string typed)
    : start_(std::in_place, starting_here(timeline)),
      digest_(timeline.digest()),
      end_us_(timeline.now_us()),
      typed_(std::move(typed)) {
  if (timeline.world().steps() > kMaxSetupSteps)
    problem_ =
        "This run is too long for an exercise, because students would wait for it. Choose an earlier moment.";
  for (const lab::BranchView& branch : timeline.branches()) {
    if (branch.id == timeline.branch()) end_us_ = branch.end_us;
  }
  const auto moves = timeline.moves();
  for (std::size_t at = moves->made_by(timeline.event_count()); at < moves->order.size(); ++at) {
    const lab::ActionMark& mark = moves->action(at);
    if (mark.state != lab::ActionMark::State::Done) continue;
    if (mark.action.when || !std::ranges::contains(kStudentMoves, mark.action.command.kind) ||
        mark.action.command.force_new_cluster) {
      end_us_ = *mark.time_us;
      break;
    }
    lab::Action& action = later_.emplace_back(mark.action.command, *mark.time_us);
    action.press =
        later_.size() == 1 && mark.action.press == lab::Press::Same ? lab::Press::Own : mark.action.press;
    if (action.command.node.value() > sim::kMaxMembers) action.command.node = mark.node;
  }
}

Drafts::Drafts(const tables::Table& table, std::size_t leader,
               const std::optional<tables::Occurrence>& occurrence, const sim::WorldConfig& rules) {
  const auto about = [&](TableQuestion question) {
    return exercise_of(table, question, leader, occurrence ? &*occurrence : nullptr, rules);
  };
  questions_ = {
      draft_of("Can this occur?",
               occurrence
                   ? about(TableQuestion::Occur)
                   : base::Error{"The search for a history had not ended yet. Try again in a moment."}),
      draft_of("Who can be elected?", about(TableQuestion::Elect)),
      draft_of("Which entries are safe?", about(TableQuestion::Safe)),
      draft_of("What will " + table.name(leader) + " do as the leader?", about(TableQuestion::Repair))};
}

// Students see only the logs, without the roles and the messages.
void Drafts::add_table_questions() {
  const tables::Table table = tables::table_of(start_->world());
  const auto is_long = [](const tables::Row& row) { return row.log.size() > tables::kMaxEntries; };
  if (std::ranges::any_of(table.rows, is_long)) return;
  for (const auto& [question, label] :
       {std::pair(TableQuestion::Elect, "Given only these logs, who can be elected?"),
        {TableQuestion::Safe, "Given only these logs, which entries are safe?"}}) {
    if (Draft draft = draft_of(label, exercise_of(table, question)); draft.is_ready())
      questions_.push_back(std::move(draft));
  }
}

lab::Resumable<> Drafts::work() {
  if (!start_ || !problem_.empty()) co_return;
  co_await go_to_start(*start_);
  const sim::World& world = start_->world();
  if (start_->digest() != digest_) {
    problem_ =
        "Students could not start exactly here, because a replay of this run differs. Choose another moment.";
    co_return;
  }
  if (const auto write = lab::read_typed_goal("the newest write is lost", world)) {
    add_goal(write->subject + " is lost", false);
    add_goal(write->subject + " is committed", false);
  }
  if (const raft::NodeId node = least_likely_leader(world); node != raft::kNone)
    add_goal(world.name(node) + " becomes leader", false);
  add_goal("Two leaders in one term", false);
  add_goal("A read is stale", false);
  if (!typed_.empty()) add_goal(typed_, true);
  co_await judge_goals(false);
  for (std::size_t kind = 0; kind < kQuestionKinds; ++kind) {
    constexpr std::uint64_t kCost = 2000;  // events
    if (auto question = ask(world, static_cast<QuestionKind>(kind), 1);
        question && fits_an_exercise(*question))
      questions_.push_back(draft_of(std::move(*question), world));
    co_yield kCost;
  }
  if (lab::follows_raft(world)) add_table_questions();
  co_await judge_goals(true);
}

void Drafts::add_goal(const std::string& text, bool is_typed) {
  if (std::ranges::contains(goals_, text, &Draft::label)) return;
  const auto goal = lab::read_typed_goal(text, start_->world());
  // The goal's predicate asks whether a server knows of the commit, and a crash may have made all of them forget it.
  const bool is_committed =
      goal && goal->kind == lab::TypedGoal::Kind::EntryCommitted &&
      start_->world().checkers().committed_term(goal->entry.index) == goal->entry.term;
  if (!goal || is_committed || goal->reached.holds(start_->world())) {
    if (is_typed)
      goals_.push_back(
          {text, DraftVerdict::Unfit, goal ? "true already" : "not understood",
           goal ? "That is true already, so students would have nothing to do." : goal.error().message});
    return;
  }
  Draft& draft = goals_.emplace_back(text);
  draft.goal = *goal;
  draft.task = "Reach the goal with your own moves, or explain why you cannot.";
  draft.detail = why_impossible(*goal, start_->scenario(), start_->world());
  if (draft.detail.empty()) return;
  draft.verdict = DraftVerdict::Impossible;
  draft.brief = "impossible";
  draft.fairness = base::text(variation_in(start_->world()), "Whoever answers \"", kCannotBeDone,
                              "\" earns the point, so read their reasons.");
}

lab::Resumable<> Drafts::judge_goals(bool is_long) {
  std::vector<Draft*> open;
  std::vector<lab::Predicate> wanted;
  for (Draft& draft : goals_) {
    if (draft.verdict != DraftVerdict::Searching) continue;
    open.push_back(&draft);
    wanted.push_back(draft.goal->reached);
  }
  if (open.empty()) co_return;
  const std::vector<MoveSearch> found =
      co_await search_moves(start_->run(), std::move(wanted), is_long ? kLongSearch : kQuickSearch);
  for (std::size_t i = 0; i < open.size(); ++i) {
    Draft& draft = *open[i];
    if (found[i].solution) set_solution(draft, *found[i].solution, start_->now_us());
    if (!is_long) co_await try_later_moves(draft);
    if (draft.verdict == DraftVerdict::Possible) {
      draft.fairness = base::text(variation_in(start_->world()), "Random moves solve it in ",
                                  found[i].percent_within(count_moves(draft.solution) + kSpareMoves),
                                  " % of all tries. Repeating a classmate's moves always works.");
    } else if (is_long) {
      draft.verdict = DraftVerdict::Unknown;
      draft.brief = "not known";
      draft.detail =
          "There is no proof, and the search has found no solution. "
          "If you know one, play it, and then go back to this moment.";
    }
  }
}

// A solution in which the clock runs is the last resort, because students may then run it too.
lab::Resumable<> Drafts::try_later_moves(Draft& draft) {
  constexpr std::uint64_t kMaxSteps = 100'000;
  const bool is_solved = draft.verdict == DraftVerdict::Possible;
  const sim::TimeUs until_us = is_solved ? start_->now_us() : end_us_;
  lab::Run run = start_->run();
  run.stop_telling();
  const sim::World& world = run.world();
  std::vector<lab::Action> made;
  for (std::uint64_t step = 0; !draft.goal->reached.holds(world); ++step) {
    const lab::Action* next = made.size() < later_.size() ? &later_[made.size()] : nullptr;
    const sim::TimeUs due_us = next != nullptr ? next->at_us : until_us;
    if (step == kMaxSteps || due_us > until_us) co_return;
    // As perform() plays a solution: a move at a later time comes after the events of that time.
    const bool has_waited =
        next == nullptr || due_us > (made.empty() ? start_->now_us() : made.back().at_us);
    if (has_waited && world.next_due_us() <= due_us) {
      run.step();
    } else {
      if (next == nullptr) co_return;
      run.advance_to(due_us);
      if (!run.act(next->command)) co_return;
      made.push_back(*next);
    }
    co_yield 1;
  }
  if (!made.empty() && (!is_solved || count_moves(made) < count_moves(draft.solution)))
    set_solution(draft, std::move(made), world.now_us());
}

}  // namespace raftarium::classroom
