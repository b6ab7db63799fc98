// The script `raftarium` has taken its own commands before it starts this program.

#include "cli/launcher.h"

namespace raftarium::cli {

std::optional<int> act_as_launcher(CLI::App& /*program*/, const std::vector<std::string>& /*words*/,
                                   std::ostream& /*out*/, std::ostream& /*err*/) {
  return std::nullopt;
}

}  // namespace raftarium::cli
