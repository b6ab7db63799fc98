#include "viz/desktop/film_command.h"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <iostream>
#include <optional>
#include <system_error>

#include "base/decimal.h"
#include "base/encoding.h"
#include "base/text.h"
#include "classroom/catalog/reading.h"
#include "lab/scenario/given_settings.h"
#include "lab/timeline/replay_settings.h"
#include "output/files.h"
#include "output/temporary.h"
#include "platform/console.h"
#include "platform/signals.h"
#include "viz/desktop/offscreen.h"
#include "viz/desktop/processes.h"
#include "viz/desktop/video_maker.h"
#include "viz/desktop/video_source.h"

namespace raftarium::viz {
namespace {

struct VideoOptions {
  std::string file;
  std::string out;
  std::string at;
  std::string from;
  std::string to;
  std::string moves;
  std::optional<std::string> size;
  std::optional<std::string> view;
  std::optional<std::string> speed;
  std::optional<int> scale;
  std::optional<int> rate;
  std::size_t step = 0;
  std::string answer;
  bool has_captions_option = false;
  bool light = false;
  bool quiet = false;
  CaptureOptions capture;
  lab::GivenSettings settings;
  std::string not_for_answers;  // a given option that their steps decide; empty if there is none
};

base::Result<const VideoFormat*> video_format_of(const std::string& path) {
  const std::string ending = CLI::detail::to_lower(std::filesystem::path(path).extension().string());
  std::string known;
  for (const VideoFormat& format : kVideoFormats) {
    if (ending == format.ending) return &format;
    known += (known.empty() ? "" : ", ") + std::string(format.ending);
  }
  return base::Error{"--out: expected a name that ends in one of " + known + "; got \"" +
                     base::printable(path) + "\""};
}

// A link ignores parts that it does not know, but here they are typing mistakes.
base::Status check_selection(const std::string& view) {
  for (const std::string& part : CLI::detail::split(view, '&')) {
    const std::string name = part.substr(0, part.find('='));
    const auto known = {"server", "link", "message", "request", "entry", "tab",     "side", "stage",
                        "disks",  "v",    "t",       "paused",  "with",  "compare", ""};
    if (std::ranges::contains(known, name)) continue;
    return base::Error{
        "--select: expected server=S3, link=S1-S2, message=12, request=3 or entry=5, got \"" +
        base::printable(base::beginning(part, 40)) + "\""};
  }
  return {};
}

base::Result<CaptureOptions> capture_of(const VideoOptions& options, const VideoFormat& format,
                                        const VideoSource& source) {
  CaptureOptions capture = options.capture;
  const std::string size =
      options.size.value_or(source.answer ? base::text(kAnswerWidth, 'x', kAnswerHeight) : "800x450");
  char more = 0;
  if (std::sscanf(size.c_str(), "%5dx%5d%c", &capture.width, &capture.height, &more) != 2)
    return base::Error{"--size: expected WIDTHxHEIGHT, such as 800x450, got \"" + base::printable(size) +
                       "\""};
  if (format.moves && !options.at.empty())
    return base::Error{"--at is for images; a video has --from and --to"};
  if (!format.moves && !(options.from + options.to).empty())
    return base::Error{"--from and --to are for videos; an image has --at"};
  if (!format.moves && (options.speed || options.rate))
    return base::Error{std::string(options.speed ? "--speed" : "--rate") +
                       " has no effect on an image; it is for .gif and .webm"};
  if (options.scale.value_or(1) != 1 && format.ending == std::string_view(".svg"))
    return base::Error{"--scale has no effect on SVG, which has no pixels; use --size"};
  const auto time_of = [](const char* name, const std::string& text, std::int64_t usual_us) {
    return text.empty() ? base::Result<std::int64_t>(usual_us) : parse_seconds(name, text);
  };
  const auto from_us = format.moves ? time_of("--from", options.from, source.from_us)
                                    : time_of("--at", options.at, source.still_us);
  const auto to_us = format.moves ? time_of("--to", options.to, source.to_us) : from_us;
  if (!from_us || !to_us) return (from_us ? to_us : from_us).error();
  capture.from_us = *from_us;
  capture.to_us = *to_us;
  if (const base::Status known = check_selection(options.view.value_or("")); !known) return known.error();
  capture.view = options.view.value_or(source.view);
  capture.is_video = format.moves;
  if (!options.moves.empty() && (!format.moves || !(options.from + options.to).empty()))
    return base::Error{"--moves is for videos, in place of --from and --to"};
  if (!options.moves.empty()) capture.view += "&range=" + base::query_encoded(options.moves);
  if (source.speed > 0) capture.speed = source.speed;
  const bool replays = source.is_replay && format.moves;
  if (!options.has_captions_option) capture.captions = replays;
  capture.is_auto = options.speed ? options.speed == "auto" : replays;
  if (options.speed && !capture.is_auto && !CLI::detail::lexical_cast(*options.speed, capture.speed))
    return base::Error{"--speed: expected auto, or 0.001 to 10, got \"" + base::printable(*options.speed) +
                       '"'};
  capture.scale = options.scale.value_or(format.scale);
  capture.rate = options.rate.value_or(capture.rate);
  capture.dark = !options.light;
  if (const base::Status checked = check(capture); !checked) return checked.error();
  if (source.answer) capture_steps(*source.answer, source.answer_step, format.moves, capture);
  return capture;
}

base::Result<std::string> draw_video(VideoMaker& maker, bool quiet) {
  const bool is_terminal = platform::error_is_terminal();
  int told = 0;
  while (!maker.is_drawn() && !output::Interruption::has_come()) {
    if (const base::Status done = maker.advance(); !done) return done.error();
    if (quiet || (maker.percent() < told + (is_terminal ? 1 : 5) && !maker.is_drawn())) continue;
    told = maker.percent();
    std::cerr << "film: " + std::to_string(told) + (is_terminal && !maker.is_drawn() ? " %\r" : " %\n");
  }
  return maker.is_drawn() ? maker.finish() : base::Error{"interrupted"};
}

// Returns the number of frames.
base::Result<int> write_video(const VideoOptions& options, lab::Scenario scenario,
                              const CaptureOptions& capture, const VideoFormat& format) {
  const auto screen = Offscreen::open();
  if (!screen) return screen.error();
  platform::ignore_broken_pipes();  // the video is made even if its progress is no longer read
  const output::Interruption interruption;
  const auto maker = VideoMaker::begin((*screen)->loader(), std::move(scenario), capture, format);
  if (!maker) return maker.error();
  const auto bytes = draw_video(**maker, options.quiet);
  if (output::Interruption::has_come()) return base::Error{"interrupted"};
  const base::Status written = bytes ? output::write_file(options.out, *bytes) : bytes.error();
  if (!written) return written.error();
  return (*maker)->pictures();
}

int make_video(const VideoOptions& options) {
  const auto refuse = [](const base::Error& error) {
    std::cerr << "raftarium film: " << error.message << '\n';
    return 2;
  };
  const auto format = video_format_of(options.out);
  if (!format) return refuse(format.error());
  if (const auto writable = output::check_writable(options.out); !writable) return refuse(writable.error());
  auto source = read_video_source(options.file, options.step, options.answer);
  if (!source) return refuse(source.error());
  if (source->answer && !options.not_for_answers.empty())
    return refuse(
        {options.not_for_answers + " does not apply to an answer; use --step, or &without in its link"});
  if (source->answer && source->answer->owner) {
    for (const std::string& problem : classroom::check(*source->answer->owner))
      std::cerr << "warning: " << base::printable(problem) << '\n';
  }
  auto changed = lab::with_given_settings(std::move(source->scenario), options.settings);
  if (!changed) return refuse(changed.error());
  for (const std::string& warning : changed->warnings)
    std::cerr << "warning: " << base::printable(warning) << '\n';
  const auto capture = capture_of(options, **format, *source);
  if (!capture) return refuse(capture.error());
  const auto frames = write_video(options, std::move(changed->scenario), *capture, **format);
  if (!frames) return refuse(frames.error());
  std::cout << base::printable(options.out) << ": " << capture->width * capture->scale << "x"
            << capture->height * capture->scale << ", ";
  if ((*format)->moves) std::cout << *frames << (*frames == 1 ? " frame" : " frames");
  if ((*format)->moves && options.moves.empty())
    std::cout << " from " << base::seconds(capture->from_us) << " to ";
  std::cout << (options.moves.empty() ? base::seconds(capture->to_us) : " of moves " + options.moves)
            << std::endl;
  if (std::cout) return 0;
  return refuse({"standard output cannot be written: " + std::generic_category().message(errno)});
}

}  // namespace

int film_command(int count, char** words) {
  VideoOptions options;
  std::string targets;
  for (const CaptureTarget& target : kCaptureTargets)
    targets += (targets.empty() ? "" : ", ") + std::string(target.name);
  CLI::App line{"Renders a scenario as an image or a video, without a display.", "raftarium film"};
  line.allow_windows_style_options(false);  // "/dir/a.json" is a file
  line.add_option("file", options.file,
                  "Scenario or session (JSON), lesson or chapter (Markdown), a link, or -")
      ->required();
  line.add_option("-o,--out", options.out,
                  processes_note().empty() ? "File to write: .png, .svg, .gif or .webm (needs ffmpeg)"
                                           : "File to write: .png, .svg or .gif")
      ->required();
  line.add_option("--at", options.at, "Simulated time of an image, such as 2.8s (default: the end)");
  line.add_option("--from", options.from,
                  "Simulated time at which a video starts (default: 0, or where a replay does)");
  line.add_option("--to", options.to, "Simulated time at which a video ends (default: the end)");
  line.add_option("--moves", options.moves,
                  "Moves that a video shows, by their numbers in the list of moves: 3-7");
  line.add_option("--step", options.step,
                  "Step of an answer or a lesson, from 1 (default for a lesson: its turning point)")
      ->check(CLI::Range(1, 10'000));
  line.add_option(
      "--answer", options.answer,
      "Answer of a chapter's file, as in a link: ID, ID&without or ID&position=3 (default: the first with a run)");
  line.add_option("--panel", options.capture.target, "One of: " + targets)->capture_default_str();
  line.add_option("--select", options.view, "The selection, as in a link: server=S3");
  line.add_flag(
      "--captions", options.capture.captions,
      "Give a video a caption with the time. An image of the stage always has one, and a replay unless "
      "--captions=false");
  line.add_flag("--light", options.light, "Light theme");
  line.add_option("--size", options.size,
                  "WIDTHxHEIGHT of the layout; the file is --scale times as large "
                  "(default: 800x450, and 1280x720 for an answer)");
  line.add_option("--scale", options.scale, "Pixel density, 1 to 4 (default: 2 for PNG, else 1)");
  line.add_option("--speed", options.speed,
                  "Simulated seconds per second of video, 0.001 to 10, or auto for the screen's pauses "
                  "(default: 0.2, and auto for a replay)");
  line.add_option("--rate", options.rate, "Frames per second, 1 to 50 (default: 20)");
  line.add_option("--set", options.settings.assignments, lab::kSetHelp)
      ->type_name("NAME=VALUE")
      ->allow_extra_args(false);
  line.add_option("--preset", options.settings.preset, lab::preset_help())->type_name("NAME");
  line.add_flag("-q,--quiet", options.quiet, "Show no progress");
  for (const char* name : {"--step", "--scale", "--rate"})
    line.get_option(name)->transform(CLI::Validator(base::make_decimal, ""));
  try {
    line.parse(count, words);
  } catch (const CLI::ParseError& error) {
    return line.exit(error) == 0 ? 0 : 2;
  }
  for (const char* name : {"--at", "--from", "--to"}) {
    if (line.count(name) == 0 || !line[name]->results().back().empty()) continue;
    std::cerr << "raftarium film: " << name << ": expected a time, got an empty string\n";
    return 2;
  }
  if (line.count("--preset") > 0 && options.settings.preset.empty()) {
    std::cerr << "raftarium film: --preset: expected a value, got an empty string\n";
    return 2;
  }
  for (const char* name :
       {"--at", "--from", "--to", "--moves", "--speed", "--panel", "--select", "--set", "--preset"}) {
    if (line.count(name) > 0) options.not_for_answers = name;
  }
  options.has_captions_option = line.count("--captions") > 0;
  return make_video(options);
}

}  // namespace raftarium::viz
