#pragma once
// Catalog: keeps the gallery's list up to date: built-in scenarios and tasks, stored sessions and imported tasks.

#include <string>
#include <string_view>

#include "base/result.h"
#include "viz/app/document/session_manager.h"
#include "viz/app/student/imported_tasks.h"
#include "viz/app/student/student_work.h"

namespace raftarium::viz {

class Catalog {
 public:
  // The list is Chrome::scenarios. REQUIRES: all four outlive this.
  Catalog(Chrome& chrome, ImportedTasks& imported, StudentWork& work, SessionManager& sessions)
      : chrome_(chrome), imported_(imported), work_(work), sessions_(sessions) {}

  // The first call takes a while, so the list stays empty until something needs it.
  void refresh();
  // Adds the course's chapters and answers as tasks. Only assignments need them.
  void add_readings();
  bool is_listed() const { return !chrome_.scenarios.empty(); }
  // A scenario has to be played for its miniature, so each call adds only one. Returns false if none was missing.
  bool add_miniature();

  // Imports a lesson or exercise from a file. Returns its name.
  base::Result<std::string> import_file(const std::string& file, std::string_view text);
  base::Status import_link(std::string_view link);
  const ImportedTasks& imported() const { return imported_; }

 private:
  Chrome& chrome_;
  ImportedTasks& imported_;
  StudentWork& work_;
  SessionManager& sessions_;
  bool has_readings_ = false;
};

}  // namespace raftarium::viz
