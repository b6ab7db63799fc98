#pragma once
// Sharing: gives the host links and files of the open document, and keeps the page's address up to date.

#include <optional>
#include <string>
#include <vector>

#include "viz/actions/link_view.h"
#include "viz/app/activities/activity.h"
#include "viz/app/document/view_manager.h"
#include "viz/app/host.h"
#include "viz/app/student/imported_tasks.h"

namespace raftarium::viz {

class Sharing {
 public:
  // REQUIRES: all of them outlive this.
  Sharing(const Host& host, Workbench& bench, ImportedTasks& imported, SessionManager& sessions,
          ViewManager& views)
      : host_(host), bench_(bench), imported_(imported), sessions_(sessions), views_(views) {}

  // A link to the tasks that a teacher has chosen in the gallery.
  void share_task_set();
  // Calls Host::changed if the document or its view has changed, and Host::presents if the mode has.
  void tell_changes();
  void forget_told_view() { told_.first = UINT64_MAX; }  // so that tell_changes() tells it again
  // REQUIRES for the following: a cluster is open.
  //
  // A link to the open lesson or exercise, or else to the document: as a replay if the user has acted, unless
  // `is_moment`.
  void share(bool is_moment);
  void dare();  // Copies a link for students.
  base::Status share_exercise(const std::string& file, const std::string& json);
  // `word`: of kExports (exports.h), or "embed".
  void export_file(const std::string& word);

 private:
  struct ViewLink {
    std::string text;
    bool is_whole = false;  // it opens the same document
  };
  // An address has no time and no selection where it can do without them.
  base::Result<ViewLink> link_of_view(bool is_address);
  base::Result<ViewLink> link_of_cluster(const lab::Timeline& run, bool is_address,
                                         const std::string& more) const;
  base::Result<ViewLink> link_of_document(bool is_address);
  base::Result<std::string> file_of(const std::string& word);
  base::Result<std::string> link_of_task(const std::string& position, bool is_address) const;
  std::string file_stem() const;
  void share_task(const Activity::SharedPosition& position);
  void follow_task_set();
  void keep_typed_title();
  std::optional<ReplayLink> replay() const;
  std::string moment_to_film(const lab::Timeline& run, const std::optional<ReplayLink>& story) const;
  std::string moment() const;
  base::Result<std::string> comparison() const;

  const Host& host_;
  Workbench& bench_;
  ImportedTasks& imported_;
  SessionManager& sessions_;
  ViewManager& views_;
  std::pair<std::uint64_t, std::uint64_t> told_;  // revisions of the workbench and of the log editor
  bool told_presenting_ = false;
  std::optional<std::string> told_position_{""};  // in an answer or a lesson
  std::vector<std::string> chosen_tasks_;         // of the assignment that is being created
};

}  // namespace raftarium::viz
