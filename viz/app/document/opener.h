#pragma once
// Opener: opens a name, a stored session, or whatever classroom::recognise() finds in a file or a link. Errors name
// what there is to open, or what is wrong with the text.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "base/result.h"
#include "classroom/catalog/content.h"
#include "lab/scenario/link_parts.h"
#include "viz/app/activities/answer_runner.h"
#include "viz/app/activities/task_runner.h"
#include "viz/app/document/session_manager.h"
#include "viz/app/document/view_manager.h"
#include "viz/app/editors/settings_editor.h"
#include "viz/app/student/catalog.h"
#include "viz/app/student/submission_desk.h"

namespace raftarium::viz {

// An entry of a browser's history.
struct HistoryEntry {
  enum class Outcome : std::uint8_t { Opened, Resumed, Welcomed };

  std::string link;
  std::optional<std::size_t> session{};  // for Opener::resume(); it takes the link's place
  bool lost_session = false;             // the entry had one, which is no longer stored
  bool has_file = false;                 // which is open already, so the link only has its moment
  bool welcomes = false;                 // if the link asks for nothing
  bool greets = false;                   // says what the link has opened
};

class Opener {
 public:
  // What may have to simulate a document is a job for Workbench::opening().
  using Job = lab::Resumable<base::Status>;

  // REQUIRES: all of them outlive this.
  Opener(Chrome& chrome, Workbench& bench, SessionManager& sessions, Catalog& catalog, StudentWork& work,
         TaskRunner& tasks, SubmissionDesk& desk, SettingsEditor& settings, Comparer& comparer,
         ViewManager& views, AnswerRunner& answers)
      : chrome_(chrome),
        bench_(bench),
        sessions_(sessions),
        catalog_(catalog),
        work_(work),
        tasks_(tasks),
        desk_(desk),
        settings_(settings),
        comparer_(comparer),
        views_(views),
        answers_(answers) {}

  base::Status open_built_in(const std::string& name);
  // The text of a scenario, lesson, exercise, submission or link. `name` is its file's, for messages and links.
  Job open_text(std::string name, std::string text);
  // A shared link, or the part of it after the address.
  Job open_link(std::string link);
  // Shows something even if the link has mistakes, and reports them in a notice. The caller begins the welcome.
  Job visit(HistoryEntry entry);
  HistoryEntry::Outcome visited() const { return visited_; }  // by the last visit()
  base::Status import_tasks(const std::string& link);
  // Plays without slow motion and without stops at explanations.
  void set_nonstop();
  // Asks for the student's ID first, if the exercise is part of an assignment or a teacher's own.
  base::Status open_linked_exercise(const std::string& name);
  base::Status open_exercise_text(const std::string& name, const std::string& json);
  // The same lesson after its text has changed, at the same step.
  base::Status reopen_lesson(const std::string& name, const std::string& markdown);
  // Continues the stored session with this number, or the newest one if it is 0. The error is empty if there is
  // none.
  Job resume(std::size_t number);
  // Opens a new cluster if there is no bookmark.
  Job follow(std::optional<Bookmark> bookmark);
  // Opens a session of this device. With an empty place, it is stored as a new one.
  Job continue_session(lab::KeptSession session, SessionStore::Place place, bool is_linked = false);
  // Applies the part of a link's query that describes the view (link_view.h), the settings and the comparison. The user
  // is told what is wrong with it.
  void look_as(const std::string& query);

 private:
  Job open_visited(const classroom::Content& content, const HistoryEntry& entry);
  void set_modes(const lab::LinkParts& parts);
  void begin_replay(const lab::LinkParts& parts, const lab::Position& end);
  void show_moment(const std::string& link);
  void open_dialog_link(const std::string& link);
  base::Status open_cluster_link(const std::string& link);
  Job open_content(const classroom::Content& content);
  base::Status open_at_once(const classroom::Content& content);
  base::Status open_scenario(const classroom::Content& content);
  Job open_document(const classroom::Content& content);
  base::Status open_table(const classroom::Content& content);
  base::Status open_answer_link(const std::string& link);
  base::Status open_task_link(const std::string& link);
  base::Status go_to_step(const lab::LinkParts& parts);
  void seek_as_linked(const std::string& link);
  base::Status open_lesson_text(const std::string& name, const std::string& markdown);
  base::Status open_task_set(const std::string& link);
  Job open_stored(SessionStore::Place place, bool with_origin);
  base::Status continue_activity(const lab::KeptSession& session, bool can_return);

  Chrome& chrome_;
  Workbench& bench_;
  SessionManager& sessions_;
  Catalog& catalog_;
  StudentWork& work_;
  TaskRunner& tasks_;
  SubmissionDesk& desk_;
  SettingsEditor& settings_;
  Comparer& comparer_;
  ViewManager& views_;
  AnswerRunner& answers_;
  HistoryEntry::Outcome visited_ = HistoryEntry::Outcome::Opened;
};

}  // namespace raftarium::viz
