#pragma once
// Adds files to a zip archive, without compressing them.

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/result.h"

namespace raftarium::archive {

using NamedFiles = std::vector<std::pair<std::string, std::string>>;  // path in the archive, and contents

// Refuses an archive that has a comment, or would need Zip64.
base::Result<std::string> append_to_zip(std::string_view zip, const NamedFiles& files);

}  // namespace raftarium::archive
