#pragma once
// ChangedSettings: the settings that stay in sight while most controls are hidden.

#include <memory>
#include <string>
#include <vector>

#include "lab/timeline/timeline.h"

namespace raftarium::viz {

// The settings of the cluster that the welcome screen shows and hands over.
lab::Scenario first_cluster();

class ChangedSettings {
 public:
  // Returns the names of those that the user, a link or a file has set. One that is changed back stays, so that its
  // switch does not vanish under the pointer. `now`: the settings of this moment.
  const std::vector<std::string>& follow(const lab::Timeline& timeline, bool is_built_in,
                                         const std::shared_ptr<const sim::WorldConfig>& now);

 private:
  std::shared_ptr<const sim::WorldConfig> seen_;
  std::vector<std::string> names_;
};

}  // namespace raftarium::viz
