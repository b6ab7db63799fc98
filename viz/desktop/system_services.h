#pragma once
// What the user's desktop does for the window: Open and Save dialogs, and the browser. SDL provides them. On Linux the
// dialogs are those of the XDG desktop portal, or else zenity's.

#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"

namespace raftarium::viz {

// Use it on the main thread only.
class FileDialog {
 public:
  enum class Kind : std::uint8_t { OpenFiles, OpenFolder, Save };
  // The chosen paths; none if the user has cancelled. An error if the system has no dialogs.
  using Answer = base::Result<std::vector<std::string>>;

  // Shows the dialog in `folder`. Save suggests `name`. On macOS this returns only once the user has answered.
  FileDialog(Kind kind, const std::filesystem::path& folder, const std::string& name);
  // Returns nullopt while the dialog is open.
  std::optional<Answer> poll();

 private:
  struct Shared;
  std::shared_ptr<Shared> shared_;  // with the dialog, which may outlive this object
};

base::Status open_in_browser(const std::string& url);
// Whether open_in_browser loses the anchor of a file URL, as ShellExecute does on Windows.
bool drops_file_anchors();

// The folder of this program's file. Empty if it is unknown.
std::filesystem::path program_folder();

}  // namespace raftarium::viz
