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

// The scenario's description. Returns an empty text if there is no such scenario.
std::string about_scenario(std::string_view name);

// The error lists the known names.
base::Result<lab::Scenario> built_in_scenario(const std::string& name);

}  // namespace raftarium::classroom
