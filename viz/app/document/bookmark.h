#pragma once
// Bookmark: leads back to something that was open, also after a reload. The first screen's Continue and "Back to your
// cluster" each follow one.

#include <optional>
#include <string>
#include <string_view>

#include "viz/app/document/session_store.h"

namespace raftarium::viz {

// Exactly one of `place`, `link` and `copy` is set.
struct Bookmark {
  std::string title;
  SessionStore::Place
      place{};            // of a stored session; its `stamp` is not stored, because the session may change
  std::string link{};     // to a position in a task that has no session
  std::string copy{};     // JSON of a session that is not stored
  bool has_work = false;  // the copy is the user's own, but did not fit into the store
};

std::string to_text(const Bookmark& bookmark);
// Returns nullopt for an empty or damaged text.
std::optional<Bookmark> parse_bookmark(std::string_view text);

}  // namespace raftarium::viz
