#include "viz/desktop/processes.h"

#include "platform/left_out.h"

namespace raftarium::viz {

std::string processes_note() { return platform::left_out_note(); }

base::Result<std::unique_ptr<FullScreenView>> attach_to_cluster(const std::string&,
                                                                const std::function<void()>&) {
  return base::Error{platform::left_out("--attach", platform::Need::Processes)};
}

base::Result<std::unique_ptr<RunSource>> start_live_program(const std::vector<std::string>&,
                                                            const std::string&) {
  return base::Error{platform::left_out("--check", platform::Need::Processes)};
}

base::Result<std::unique_ptr<VideoEncoder>> begin_webm(Camera&) {
  return base::Error{platform::left_out("WebM", platform::Need::Processes)};
}

}  // namespace raftarium::viz
