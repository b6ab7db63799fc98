#pragma once
// How the frame is looked at, as JSON for tests and automation.

#include <string>

#include "viz/app/appearance.h"
#include "viz/app/document/workbench.h"

namespace raftarium::viz {

// `settled`: no further picture is due.
std::string view_json(const Workbench& bench, const Appearance& appearance, const Pacer& pacer,
                      const Ui& ui, bool settled);

}  // namespace raftarium::viz
