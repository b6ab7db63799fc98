#pragma once
// Writes a recording in the formats of `export`.

#include <string>

#include "base/result.h"
#include "check/record/recording.h"
#include "lab/exports/export.h"

namespace raftarium::check {

// The story leaves out ticks and heartbeats, and shows a message once, when it ends.
bool is_in_story(const Recording& recording, const Line& line, bool heartbeats = false);

// Refuses etcd-tla. Stories and diagrams leave out heartbeats unless the options ask for them.
base::Result<std::string> exported(const Recording& recording, const lab::ExportOptions& options);

}  // namespace raftarium::check
