#pragma once

#include <memory>

#include "viz/experiment/runner.h"

namespace raftarium::web {

// Has its runs played by workers (workers.cpp), which page/experiments.mjs starts.
std::shared_ptr<viz::Runner> worker_runner();

}  // namespace raftarium::web
