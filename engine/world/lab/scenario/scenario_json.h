#pragma once
// Returns a scenario as to_json() writes it, to be part of a larger document. For lab/ and classroom/.

#include <nlohmann/json.hpp>

#include "lab/scenario/scenario.h"

namespace raftarium::lab {

nlohmann::json json_of(const Scenario& scenario);

}  // namespace raftarium::lab
