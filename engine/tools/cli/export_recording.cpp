// `raftarium export` for the recordings of `check`.

#include <algorithm>
#include <ostream>

#include "base/duration.h"
#include "base/text.h"
#include "check/record/exports.h"
#include "check/run/recording_file.h"
#include "cli/programs.h"
#include "output/files.h"

namespace raftarium::cli {

std::optional<int> export_recording(const ExportRequest& request, std::ostream& out, std::ostream& err) {
  const auto format = lab::parse_export_format(request.format);
  const bool to_file = !request.target.empty() && request.target != "-";
  // export_scenario() refuses an unknown format, and the input as the target.
  if (!format || !check::is_recording_file(request.file) ||
      (to_file && is_same_file(request.file, request.target)))
    return std::nullopt;
  const auto fail = [&](const std::string& what) {
    err << "export: " << what << '\n';
    return 2;
  };
  if (!request.settings.empty())
    return fail(
        "--set and --preset have no effect on the recording of a program, which is not played again");
  if (request.heartbeats && (*format == lab::ExportFormat::Events || *format == lab::ExportFormat::ShiViz))
    return fail("--heartbeats has no effect with --format " + request.format +
                "; it is for story, markdown and svg");
  const auto recording = check::read_recording_file(request.file);
  if (!recording) return fail(recording.error().message);
  lab::ExportOptions options{*format, request.from_us};
  if (request.until_us > 0) options.until_us = request.until_us;
  options.heartbeats = request.heartbeats;
  const sim::TimeUs end_us = std::min(options.until_us, recording->scenario.duration_us);
  if (options.from_us >= end_us)
    return fail(base::text("--from: expected less than ", base::format_duration(end_us), ", got ",
                           base::format_duration(request.from_us)));
  const auto text = check::exported(*recording, options);
  if (!text) return fail(text.error().message);
  if (!to_file) out << *text;
  const base::Status written =
      to_file ? output::write_file(request.target, *text, {.make_folders = true}) : base::Status();
  return written ? 0 : fail(written.error().message);
}

}  // namespace raftarium::cli
