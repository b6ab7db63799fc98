#pragma once
// Workspace: what the window showed last, for its next start. It is stored as one line in the form of a link's query,
// followed by the session's JSON. Missing and unknown parts are skipped.

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "viz/app/document/session_store.h"

namespace raftarium::viz {

struct Workspace {
  std::string file;          // absolute path of the document; empty if it has none
  std::uint64_t digest = 0;  // of that file when it was last read or written
  bool is_unsaved = false;
  std::string session;  // empty if the activity cannot be stored
  SessionStore::Place place;
  std::string link;  // to a lesson or an exercise; beside a session, only its assignment counts
  std::string view;  // tabs and selection, as in a link
  std::vector<std::string> logs;  // paths of the logs or the recording that cover the document
};

std::string to_text(const Workspace& workspace);
Workspace parse_workspace(std::string_view text);

}  // namespace raftarium::viz
