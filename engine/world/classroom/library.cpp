#include "classroom/library.h"

#include "embedded/scenarios.h"
#include "lab/scenario/link.h"

namespace raftarium::classroom {

std::string stem(std::string_view file) {
  const std::size_t slash = file.find_last_of("/\\");
  if (slash != std::string_view::npos) file.remove_prefix(slash + 1);
  return std::string(file.substr(0, file.find_last_of('.')));
}

std::string about_scenario(std::string_view name) {
  for (const embedded::File& file : embedded::scenarios::files()) {
    if (stem(file.name) != name) continue;
    const auto heading = lab::read_heading(std::string(file.name), file.text());
    return heading ? heading->description : std::string();
  }
  return {};
}

base::Result<lab::Scenario> built_in_scenario(const std::string& name) {
  std::string known;
  for (const embedded::File& file : embedded::scenarios::files()) {
    if (stem(file.name) == name) return lab::open_given(std::string(file.name), std::string(file.text()));
    known += (known.empty() ? "" : ", ") + stem(file.name);
  }
  return base::Error{"unknown scenario \"" + name + "\"; known: " + known};
}

}  // namespace raftarium::classroom
