#pragma once
// Opens the files that a user names on the command line, chooses or drops.

#include <functional>
#include <optional>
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

// The clipboard's text, if it is a link or a table of logs, and is not meant for a field or the editor.
std::optional<std::string> pasted_document(const App& app);

}  // namespace raftarium::viz
