#pragma once
// SessionManager: makes sure that nothing the user has done is lost. It stores the open session when they open
// something else or leave, lets Undo return to it, and tells the host which session is open.

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "viz/app/document/session_store.h"
#include "viz/app/document/workbench.h"
#include "viz/app/host.h"
#include "viz/app/student/imported_tasks.h"

namespace raftarium::viz {

class SessionManager {
 public:
  // REQUIRES: all three outlive this.
  SessionManager(const Host& host, Workbench& bench, const ImportedTasks& imported)
      : host_(host), bench_(bench), imported_(imported), store_(host.keep, host.kept) {}

  // Stores the open session, and begins a new one with this scenario.
  void open(const std::string& name, lab::Scenario scenario, bool built_in = false);
  void keep();
  // keep() skips a session that its link would bring back.
  void keep_even_untouched() { put(false, true); }
  // Stores the session and ends its activity, so that something else can be opened. Returns true if Undo leads back to
  // it; then there is no cluster until something is opened.
  bool leave();
  // Undo and Redo, which may lead into another session. A job for Workbench::opening().
  // REQUIRES: Workbench::can_travel().
  lab::Resumable<base::Status> travel(Direction direction);
  // The command that leads back to the open cluster, after something else has been opened.
  cmd::ResumeCluster way_back() const;
  // Also such a job. It opens a new cluster if that one was not worth keeping.
  lab::Resumable<base::Status> resume(cmd::ResumeCluster own);
  // The open document, as it is stored. REQUIRES: there is one.
  lab::KeptSession session() const;
  // Calls Host::opened. `stays`: see Opened::stays.
  void announce(bool stays = false) const;

  SessionStore& store() { return store_; }
  // Where the open session is stored. With an empty place, the next keep() stores it as a new session.
  const SessionStore::Place& place() const { return place_; }
  void set_place(const SessionStore::Place& place) { place_ = place; }
  // Repeats this error after the next open(), which would otherwise hide it.
  void warn_after_open(std::string warning) { warning_ = std::move(warning); }

 private:
  void put(bool is_over, bool even_untouched = false);

  const Host& host_;
  Workbench& bench_;
  const ImportedTasks& imported_;
  SessionStore store_;
  SessionStore::Place place_;
  bool fits_ = true;  // false once the user was told that the session is too large
  std::string warning_;
  // The runs of the last document that was left, by its serial, so that the way back needs no simulation.
  std::optional<std::pair<std::uint64_t, lab::Timeline>> left_;
};

}  // namespace raftarium::viz
