#pragma once
// SessionStore: the user's sessions, stored on their device. It has a fixed number of places. If all are taken, a new
// session replaces a finished one, or one of the oldest: the one with the fewest acts.
//
// Two windows may use it at once. Each overwrites only its own session. If another window has replaced that, the
// session gets a new place.

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "json/limits.h"
#include "lab/timeline/kept_session.h"

namespace raftarium::viz {

class SessionStore {
 public:
  static constexpr std::size_t kPlaces = 12;
  static constexpr std::size_t kMostBytes = json::kMaxJsonBytes;  // of one session, as of a file

  // Host::keep and Host::kept. Either may be empty.
  using Keep = std::function<void(const std::string& name, const std::string& text)>;
  using Kept = std::function<std::string(const std::string& name)>;
  SessionStore(Keep keep, Kept kept) : keep_(std::move(keep)), kept_(std::move(kept)) {}

  // The place of a session. All numbers are 0 until it is stored.
  struct Place {
    std::size_t number = 0;   // from 1
    std::uint64_t stamp = 0;  // grows each time something is stored
    std::uint64_t first = 0;  // the session's first stamp, which identifies it
  };
  struct Entry {
    Place place;
    std::string title;
    std::string line;  // how far the user got; empty: it is finished, and the gallery does not offer it
    std::uint64_t acts = 0;
    std::string student{};  // whose task it is; empty: anyone may open it
    bool is_for(const std::string& id) const { return student.empty() || student == id; }
    bool is_over() const { return line.empty(); }
  };

  // Newest first.
  std::vector<Entry> entries() const;
  // Stores the session and updates its place. Returns false if it is too large or the host stores nothing. A
  // session stays with its first student.
  bool put(Place& place, const std::string& title, const std::string& line, const lab::KeptSession& session,
           std::string student = {});
  // If the session cannot be read, because it is damaged or from a newer version, it is renamed. The error says so.
  base::Result<lab::KeptSession> take(const Place& place);
  void clear(const Place& place);

 private:
  // Returns nullopt unless the place still contains what was stored with this stamp.
  std::optional<Entry> entry_at(const Place& place) const;

  Keep keep_;
  Kept kept_;
  std::uint64_t newest_ = 0;  // highest stamp so far
};

}  // namespace raftarium::viz
