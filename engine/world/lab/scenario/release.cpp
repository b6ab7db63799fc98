#include "lab/scenario/release.h"

#include "base/encoding.h"
#include "base/text.h"

namespace raftarium::lab {

const char* this_release() { return RAFTARIUM_VERSION; }

Scenario without_release(Scenario scenario) {
  if (scenario.recording) scenario.recording->release.clear();
  return scenario;
}

bool may_be_corrected(std::string_view release) { return release != this_release(); }

std::string explain_difference(std::string_view release) {
  if (!may_be_corrected(release)) {
    return base::text("It was recorded by this release, ", release,
                      ", so no correction of the engine explains the difference.");
  }
  const std::string origin = release.empty()
                                 ? "If another release recorded it, a"
                                 : base::text("It was recorded by release ", base::printable(release),
                                              ", and this is ", this_release(), ". A");
  return origin + " correction of the engine may explain the difference: see CHANGELOG.md.";
}

}  // namespace raftarium::lab
