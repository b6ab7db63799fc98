#pragma once
// Sharing: gives the host links and files of what is open.

#include <string>

#include "viz/app/host.h"
#include "viz/app/imported_tasks.h"
#include "viz/app/workbench.h"

namespace raftarium::viz {

class Sharing {
 public:
  // REQUIRES: all three outlive this.
  Sharing(const Host& host, Workbench& bench, const ImportedTasks& imported)
      : host_(host), bench_(bench), imported_(imported) {}

  // A link to the tasks that a teacher has chosen in the gallery.
  void share_task_set();
  // REQUIRES for the following: a cluster is open.
  //
  // A link to the open lesson or exercise, or else to the present moment.
  void share();
  // `word`: one of export_words() (exports.h).
  void export_file(const std::string& word);

 private:
  void share_task();
  std::string moment() const;
  base::Result<std::string> comparison() const;

  const Host& host_;
  Workbench& bench_;
  const ImportedTasks& imported_;
};

}  // namespace raftarium::viz
