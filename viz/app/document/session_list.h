#pragma once
// SessionList: shows the stored sessions, so that the user can save them as files and delete them.

#include <cstddef>
#include <string>
#include <vector>

#include "viz/app/document/session_manager.h"
#include "viz/screen/full_screen_view.h"

namespace raftarium::viz {

class SessionList final : public FullScreenView {
 public:
  // Lists the sessions that `student` may open. REQUIRES: both references outlive this.
  SessionList(const Host& host, SessionManager& sessions, std::string student);

  DrawResult draw(Ui& ui, const Rect& window) override;

 private:
  void refresh();
  void draw_row(const SessionStore::Entry& entry, Ui& ui, Rect row, DrawResult& result);
  base::Result<std::string> save(const SessionStore::Entry& entry);

  const Host& host_;
  SessionManager& sessions_;
  std::string student_;
  std::vector<SessionStore::Entry> entries_;
  std::size_t of_others_ = 0;   // number of sessions that belong to other students
  std::size_t confirming_ = 0;  // number of the session whose Delete was pressed; 0: none
  bool is_outdated_ = false;    // `entries_`, after a deletion
};

}  // namespace raftarium::viz
