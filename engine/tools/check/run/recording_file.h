#pragma once
// Reads recordings from files.

#include <string>

#include "check/record/recording.h"

namespace raftarium::check {

// Only a regular file can be one, because a pipe cannot be read twice.
bool is_recording_file(const std::string& path);
base::Result<Recording> read_recording_file(const std::string& path);

}  // namespace raftarium::check
