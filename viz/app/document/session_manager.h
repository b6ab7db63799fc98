#pragma once
// SessionManager: makes sure that nothing the user has done is lost. It stores the open session when they open
// something else or leave, lets Undo return to it, and tells the host which session is open. What the user only
// watches is not stored on the device.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "viz/app/document/bookmark.h"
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
  // Call once a frame. An answer has no session, so its bookmark has to follow its position.
  void follow_answer();
  // What is open counts as the user's own until it is left. An edit of the document has the same effect.
  void note_work() { has_worked_ = true; }
  // keep() skips a session that the user has only watched, or that its link would bring back.
  void keep_even_untouched() { put(false, true); }
  // For the first screen's cluster. Until the user changes it, it is not listed, and the next such cluster replaces it.
  void keep_fresh() {
    has_worked_ = is_fresh_ = true;
    keep();
  }
  // Stores the session and ends its activity, so that something else can be opened. Returns true if Undo leads back to
  // it; then there is no cluster until something is opened.
  bool leave();
  // Undo and Redo, which may lead into another session. A job for Workbench::opening().
  // REQUIRES: Workbench::can_travel().
  lab::Resumable<base::Status> travel(Direction direction);
  // Returns the command that leads back to the open cluster, after something else has been opened, and sets origin().
  cmd::ResumeCluster way_back();
  // Forgets the undo history since that cluster was left. Returns false if the history lacks it, as after a reload.
  bool rewind_to(const cmd::ResumeCluster& own);
  // Also such a job. REQUIRES: rewind_to() has returned true.
  lab::Resumable<base::Status> resume(cmd::ResumeCluster own);
  std::optional<Bookmark> origin() const;

  // Stores the session, and makes what is open the target of Continue in this tab. With `unless_revisited`, something
  // that the user only passes on their way through the browser's history leaves the target as it is.
  void bookmark(bool unless_revisited);
  // The user turns to the course, so Continue no longer leads to an older session. The gallery still has that.
  void prefer_course();
  void set_revisited(bool is_revisited) { is_revisited_ = is_revisited; }
  // What was left last in this tab, or else the last work on this device. Returns nullopt if the course comes next, or
  // nothing.
  std::optional<Bookmark> to_continue() const;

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
  bool has_work() const { return has_worked_ || bench_.is_edited(); }
  bool is_stored() const { return place_.number != 0 && outcome_ == SessionStore::Outcome::Stored; }
  std::optional<Bookmark> bookmark_of_open() const;
  void bookmark_work();
  // Whether the open session is the free play of another student.
  bool is_by_another(const std::optional<SessionStore::Entry>& stored) const;
  std::string continue_key() const;
  std::optional<Bookmark> load_bookmark(const std::string& key) const;
  void store_bookmark(const std::string& key, const std::optional<Bookmark>& bookmark) const;

  const Host& host_;
  Workbench& bench_;
  const ImportedTasks& imported_;
  SessionStore store_;
  SessionStore::Place place_;
  SessionStore::Outcome outcome_ =
      SessionStore::Outcome::Stored;  // of the last attempt to store the open session
  bool has_worked_ = false;
  bool is_revisited_ = false;
  bool is_fresh_ = false;
  std::uint64_t stored_revision_ = 0;  // see Workbench::revision()
  std::shared_ptr<const AnswerCard> bookmarked_answer_;
  std::string warning_;
  // The runs of the last document that was left, by its serial, so that the way back needs no simulation.
  std::optional<std::pair<std::uint64_t, lab::Timeline>> left_;
};

}  // namespace raftarium::viz
