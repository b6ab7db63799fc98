#pragma once
// SettingsEditor: changes the open cluster's settings. In Compare, a change applies to B alone. In the other views it
// applies to both runs, and the settings in which they differ stay so.

#include <string>

#include "base/result.h"
#include "viz/app/document/workbench.h"

namespace raftarium::viz {

class SettingsEditor {
 public:
  // REQUIRES: `bench` outlives this.
  explicit SettingsEditor(Workbench& bench) : bench_(bench) {}

  // REQUIRES for both: a cluster is open. `changes` has one on each line, or is the value of a link's "with".
  base::Status change(const std::string& changes, bool is_link = false);
  base::Status roll_out(const std::string& changes);

 private:
  base::Status change_question(const std::string& changes, const sim::WorldConfig& before,
                               lab::Scenario after);
  void change_other_too(const std::string& changes, const sim::WorldConfig& before);

  Workbench& bench_;
};

// The built-in scenario that is open, even if it came as a file.
std::optional<lab::Scenario> open_built_in(const Workbench& bench);

}  // namespace raftarium::viz
