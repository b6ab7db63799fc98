#pragma once
// The window's features that need child processes or sockets. Without RAFTARIUM_HAS_PROCESSES, each returns an error
// that names it (processes_absent.cpp).

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "base/result.h"
#include "viz/desktop/video_files.h"
#include "viz/screen/full_screen_view.h"
#include "viz/watch/run_source.h"

namespace raftarium::viz {

// For --help: "Not available on Windows; use Linux or WSL". Empty where the features exist.
std::string processes_note();

// A view of the cluster that runs in this folder, with its logs. Other threads call `news` when it has changed.
base::Result<std::unique_ptr<FullScreenView>> attach_to_cluster(const std::string& directory,
                                                                const std::function<void()>& news);

// Runs a foreign program while it is watched. Acting in the past starts new processes, and gives them the same input up
// to there. `file` is a scenario or a recording to play; empty: five servers and no actions.
base::Result<std::unique_ptr<RunSource>> start_live_program(const std::vector<std::string>& words,
                                                            const std::string& file);

base::Result<std::unique_ptr<VideoEncoder>> begin_webm(Camera& camera);

}  // namespace raftarium::viz
