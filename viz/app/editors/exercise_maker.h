#pragma once
// ExerciseMaker: Make an exercise. It keeps the drafts of the paused moment up to date, and hands the chosen one out.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <tuple>

#include "classroom/making/drafts.h"
#include "viz/app/activities/task_runner.h"
#include "viz/app/document/sharing.h"
#include "viz/app/document/view_manager.h"

namespace raftarium::viz {

class ExerciseMaker {
 public:
  // REQUIRES: all of them outlive this.
  ExerciseMaker(const Host& host, Chrome& chrome, Workbench& bench, Catalog& catalog, TaskRunner& tasks,
                Sharing& sharing, ViewManager& views)
      : host_(host),
        chrome_(chrome),
        bench_(bench),
        catalog_(catalog),
        tasks_(tasks),
        sharing_(sharing),
        views_(views) {}

  // Call this once for each frame. Returns true while it has more to do.
  bool follow();
  base::Status carry_out(cmd::MakeExercise command);
  // Leads from the exercise that she tries back to the teacher's own run. REQUIRES: Chrome::tries_draft.
  cmd::ResumeCluster way_back() const { return {trial_->serial, false, trial_->has_rows}; }

 private:
  void follow_trial();
  void follow_solution();
  void watch_solution(const classroom::Draft& draft);
  base::Status hand_out(cmd::MakeExercise how, const classroom::Draft& draft);

  const Host& host_;
  Chrome& chrome_;
  Workbench& bench_;
  Catalog& catalog_;
  TaskRunner& tasks_;
  Sharing& sharing_;
  ViewManager& views_;
  std::shared_ptr<classroom::Drafts> drafts_;
  bool is_done_ = false;  // with them
  // What they were made of: the run's serial and moves, the position's event and time, and the typed goal.
  std::tuple<std::uint64_t, std::shared_ptr<const lab::MoveList>, std::uint64_t, sim::TimeUs, std::string>
      source_;
  struct Watched {
    lab::Position start;
    lab::Position end;
    std::shared_ptr<const lab::MoveList> moves;  // with the solution
  };
  std::optional<Watched> watched_;
  struct Trial {
    std::string exercise;
    std::uint64_t serial = 0;  // of the teacher's run
    bool has_rows = false;
    MakerView view;
  };
  std::optional<Trial> trial_;
};

}  // namespace raftarium::viz
