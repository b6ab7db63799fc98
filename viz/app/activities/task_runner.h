#pragma once
// TaskRunner: begins and ends activities: lessons, exercises, questions, and the review of a submission.

#include <cstdint>
#include <string>
#include <vector>

#include "base/result.h"
#include "classroom/submissions/submission.h"
#include "viz/app/activities/answer_runner.h"
#include "viz/app/activities/chapter_checker.h"
#include "viz/app/activities/navigator.h"
#include "viz/app/document/session_manager.h"
#include "viz/app/student/catalog.h"
#include "viz/app/student/student_work.h"

namespace raftarium::viz {

class TaskRunner final : private Navigator {
 public:
  // Becomes the workbench's navigator. REQUIRES: all of them outlive this.
  TaskRunner(const Host& host, Workbench& bench, SessionManager& sessions, Catalog& catalog,
             StudentWork& work, AnswerRunner& answers, ChapterChecker& checker);
  TaskRunner(const TaskRunner&) = delete;
  TaskRunner& operator=(const TaskRunner&) = delete;

  // `waits`: see WelcomeActivity.
  void welcome(bool waits);
  void go_home(bool waits);  // the same, and Continue returns to what is open
  // By name, built in or imported. The error lists the known names.
  // A session of an earlier release passes its scenario's `version`, to get the lesson of that time.
  base::Status open_lesson(const std::string& name, int version = lab::kScenarioVersion);
  // The same for a lesson that is a chapter or another reading, at the place that `link` names.
  bool is_reading(const std::string& name) const;
  base::Status open_reading(const std::string& name, const lab::LinkParts& link = {});
  // Imports a teacher's chapter, and opens it. One that cannot be played replaces nothing.
  base::Status open_chapter_file(const std::string& file, const std::string& markdown,
                                 const lab::LinkParts& link);
  // Unless `anew` is set, an exercise that is solved already is shown with the student's answer.
  base::Status open_exercise(const std::string& name, bool anew);
  // Opens the version of the exercise that begins with this scenario. Returns false if the exercise no longer exists,
  // or if the scenario is another student's variant.
  bool reopen_exercise(const std::string& name, const lab::Scenario& scenario);
  // Begins a game in the open cluster.
  base::Status play_as(raft::NodeId server,
                       const sim::WorldConfig& cluster);  // `cluster`: of the game's branch
  base::Status review(classroom::Submission submission);

 private:
  void open_task(const std::string& name);  // of the set
  classroom::Exercise as_begun(const classroom::Exercise& exercise);
  void keep_session() override { sessions_.keep(); }
  void leave_activity(bool own_session) override;
  void leave_welcome() override;
  void ask_question() override;
  void begin_exercise(const classroom::Exercise& exercise, bool stays) override;
  void repeat_exercise(const classroom::Exercise& exercise, std::uint32_t round) override;
  void open_next_exercise(const std::string& after) override;
  void close_cluster() override;
  bool open_next_lesson(const std::string& after) override;
  bool open_next_task(const std::string& after) override;
  void open_previous_task(const std::string& before) override;
  void lesson_left(bool finished) override;

  void begin_lesson(lab::Lesson lesson);
  // Unless `anew` is set, an exercise that is solved already is shown with the student's answer.
  void start_exercise(const classroom::Exercise& exercise, bool stays, bool anew = true,
                      std::uint32_t round = 0);

  const Host& host_;
  Workbench& bench_;
  SessionManager& sessions_;
  Catalog& catalog_;
  StudentWork& work_;
  AnswerRunner& answers_;
  ChapterChecker& checker_;
  std::uint64_t questions_ = 0;  // asked so far
};

}  // namespace raftarium::viz
