#pragma once
// UserFiles: asks the user where to save and what to open, and remembers the last folder and the recent files.

#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "viz/desktop/state_folder.h"
#include "viz/desktop/system_services.h"
#include "viz/desktop/window.h"

namespace raftarium::viz {

class UserFiles {
 public:
  // `uses_dialogs`: false acts as if the system had none.
  UserFiles(Window& window, const StateFolder& state, bool uses_dialogs)
      : window_(window), state_(state), uses_dialogs_(uses_dialogs) {}

  // The path for a new file, or nullopt if the user cancels. Without dialogs it is a free name in the working folder.
  std::optional<std::string> path_for(const std::string& name);
  // See Host::save.
  base::Result<std::string> save(const std::string& name, const std::string& text);
  // Blocks the window until the user has answered.
  FileDialog::Answer ask(FileDialog::Kind kind, const std::string& name = {});
  // False if the last dialog has failed. The next one is tried all the same.
  bool has_dialogs() const { return uses_dialogs_ && !has_failed_; }

  std::vector<std::string> recent() const { return state_.preferences().recent; }
  // Ignores anything but a file or a folder, such as a link or a pipe.
  void add_recent(const std::string& name);
  void clear_recent();

 private:
  Window& window_;
  const StateFolder& state_;
  bool uses_dialogs_;
  bool has_failed_ = false;
};

}  // namespace raftarium::viz
