#pragma once
// Opens the files that a user names on the command line, chooses or drops.

#include <filesystem>
#include <functional>
#include <string>
#include <vector>

#include "base/result.h"
#include "viz/app/app.h"

namespace raftarium::viz {

// Opens a scenario, a lesson, a link or a recording, or else the logs of a real cluster. If the files are none of
// these, returns what is wrong with the first one as a scenario. Other threads call `news` when logs have grown.
// REQUIRES: at least one name.
base::Status open_files(App& app, const std::vector<std::string>& names, const std::function<void()>& news);

// Follows logs, which may still be empty. Returns an error if a file cannot be read.
base::Status follow_files(App& app, const std::vector<std::string>& names,
                          const std::function<void()>& news);

// Opens the clipboard's text if it is a link or a table of logs.
void open_pasted(App& app);

// A lesson that its author is editing: reloaded whenever its file is saved.
class EditedLesson {
 public:
  explicit EditedLesson(std::string file);
  static bool is_lesson(const std::string& file) { return file.size() > 3 && file.ends_with(".md"); }
  void reload_if_saved(App& app);

 private:
  std::filesystem::file_time_type time() const;

  std::string file_;
  std::filesystem::file_time_type saved_;
};

}  // namespace raftarium::viz
