#pragma once
// SessionStore: the user's sessions, stored on their device in numbered places. It deletes no work to make room.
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
  static constexpr std::size_t kPlaces = 12;  // always searched, because earlier releases used these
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
    Place place{};
    std::string title;
    std::string line;  // how far the user got; empty: it is finished, and the gallery does not offer it
    std::string student{};  // whose task it is; empty: anyone may open it
    std::size_t bytes = 0;
    std::string author{};       // the student who was at the computer; may be empty
    bool is_untouched = false;  // a cluster that is stored only for a reload, because it has no link
    bool is_for(const std::string& id) const { return student.empty() || student == id; }
    bool is_over() const { return line.empty(); }
    bool is_by_another(const std::string& id) const { return !author.empty() && author != id; }
    // Whether it may open without being asked for.
    bool resumes_for(const std::string& id) const { return !is_over() && is_for(id) && !is_by_another(id); }
  };

  // Newest first.
  std::vector<Entry> entries() const;
  // Returns nullopt unless the place still has the session with this first stamp.
  std::optional<Entry> find(const Place& place) const;
  enum class Outcome : std::uint8_t { Stored, TooLarge, Refused };  // a host that refuses says why
  // Stores the session and updates its place. After a failure, the place has what it had. A session stays with its
  // first student and author. A new untouched session replaces earlier ones. Ignores `about.place` and `about.bytes`.
  Outcome put(Place& place, Entry about, const lab::KeptSession& session);
  // If the session cannot be read, because it is damaged or from a newer version, it is renamed. The error says so.
  base::Result<lab::KeptSession> take(const Place& place);
  // Both ignore a session that has changed since it had this place. Its JSON is then empty.
  std::string json_at(const Place& place) const;
  void clear(const Place& place);

 private:
  std::size_t last_place() const;
  std::optional<Entry> entry_numbered(std::size_t number) const;
  // Returns nullopt unless the place still contains what was stored with this stamp.
  std::optional<Entry> entry_at(const Place& place) const;

  Keep keep_;
  Kept kept_;
  std::uint64_t newest_ = 0;  // highest stamp so far
};

}  // namespace raftarium::viz
