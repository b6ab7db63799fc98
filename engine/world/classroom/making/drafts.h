#pragma once
// Drafts: the exercises that one moment of a run or a table of logs offers, with the engine's verdict on each. They
// appear as the work goes on, so that no frame waits for them.
//
//   Drafts drafts(timeline, "");
//   for (std::int64_t left = 1000; !drafts.advance(left); left = 1000) show(drafts.goals());
//   const auto file = drafts.file_of(drafts.goals().front(), {});

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "classroom/making/table_exercise.h"
#include "classroom/quiz/questions.h"
#include "lab/scenario/typed_goal.h"
#include "lab/timeline/timeline.h"

namespace raftarium::classroom {

struct Draft {
  enum class Verdict : std::uint8_t { Searching, Possible, Impossible, Unknown, Unfit, Question };
  std::string label;  // "x=1 is lost", or the whole question; no two drafts have the same
  Verdict verdict = Verdict::Searching;
  std::string brief = "searching …";  // "possible in 5 moves"
  std::string detail{};               // the proof, the right answer, or why it makes no exercise
  std::string fairness{};             // what earns the point without understanding
  std::string task{};                 // unless the teacher rewords it
  std::vector<std::string> hints{};
  // It has a goal, a question, or the file of an exercise about a table.
  std::optional<lab::TypedGoal> goal{};
  std::vector<lab::Action> solution{};
  sim::TimeUs solved_us = 0;
  std::optional<Question> question{};
  std::string table_file{};

  bool is_ready() const {
    return verdict == Verdict::Possible || verdict == Verdict::Impossible || verdict == Verdict::Question;
  }
};

class Drafts {
 public:
  // `typed`: one more goal, or empty. The later moves of the timeline's branch are tried as a solution too.
  Drafts(const lab::Timeline& timeline, std::string typed);
  // The questions about a table; see exercise_of(). `occurrence`: nullopt while that search goes on.
  Drafts(const tables::Table& table, std::size_t leader,
         const std::optional<tables::Occurrence>& occurrence, const sim::WorldConfig& rules);
  Drafts(const Drafts&) = delete;
  Drafts& operator=(const Drafts&) = delete;

  // See Resumable::advance().
  bool advance(std::int64_t& left) { return work_.advance(left); }

  const std::vector<Draft>& goals() const { return goals_; }
  const std::vector<Draft>& questions() const { return questions_; }
  // Why the moment makes no exercise at all; usually empty.
  const std::string& problem() const { return problem_; }

  // An empty `task` stands for the draft's own. The exercise is played once, as a student would play it, and the
  // error says what went wrong. REQUIRES: the draft is one of these, and is ready.
  base::Result<ExerciseFile> file_of(const Draft& draft, const std::string& task,
                                     const std::vector<std::string>& hints) const;

 private:
  lab::Resumable<> work();
  void add_table_questions();
  void add_goal(const std::string& text, bool is_typed);
  lab::Resumable<> judge_goals(bool is_long);
  lab::Resumable<> try_later_moves(Draft& draft);

  std::optional<lab::Timeline> start_;  // nullopt for a table
  std::uint64_t digest_ = 0;            // of the teacher's run at her position
  std::vector<lab::Action> later_;
  sim::TimeUs end_us_ = 0;  // of her branch
  std::string typed_;
  std::vector<Draft> goals_;
  std::vector<Draft> questions_;
  std::string problem_;
  lab::Resumable<> work_ = work();
};

}  // namespace raftarium::classroom
