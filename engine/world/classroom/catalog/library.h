#pragma once
// The built-in scenarios (assets/scenarios).

#include <span>
#include <string>
#include <string_view>

#include "base/result.h"
#include "lab/scenario/scenario.h"

namespace raftarium::classroom {

// "folder/first_election.json" → "first_election"
std::string stem(std::string_view file);

// A name for files, in the title's own script: "Split brain!" becomes "split_brain".
std::string name_from_title(std::string_view title);

// The name of a cluster that comes from neither a file nor a built-in scenario.
inline constexpr const char* kNewClusterName = "new_cluster";
// Five servers with the default settings, and nothing to do.
lab::Scenario new_cluster();

// The error lists the known names.
base::Result<lab::Scenario> built_in_scenario(const std::string& name);

}  // namespace raftarium::classroom
