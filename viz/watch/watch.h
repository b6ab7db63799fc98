#pragma once
// Watch: shows a run of a foreign program with the panels of the laboratory, in a full-screen view. The run is a
// recording, or a program that runs now.

#include <functional>
#include <memory>
#include <string>

#include "base/result.h"
#include "check/record/recording.h"
#include "viz/screen/full_screen_view.h"
#include "viz/watch/run_source.h"

namespace raftarium::viz {

// Saves a file for the user, as Host::save does. May be empty.
using SaveFile = std::function<base::Result<std::string>(const std::string& name, const std::string& text)>;

// Opens at the finding, if there is one.
std::unique_ptr<FullScreenView> make_watch(check::Recording recording);
std::unique_ptr<FullScreenView> make_watch(std::unique_ptr<RunSource> run, SaveFile save);

}  // namespace raftarium::viz
