#include "cli/option_rules.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "base/encoding.h"
#include "base/text.h"
#include "lab/exports/export.h"
#include "output/extensions.h"
#include "output/files.h"

namespace raftarium::cli {

namespace {

using output::Content;

struct CommandLine {
  const CLI::App& command;
  bool has_program;

  bool has(const std::string& name) const {
    const CLI::Option* option = command.get_option_no_throw(name);
    return option != nullptr && option->count() > 0;
  }
  // Empty if the option is not given. Times are numbers here.
  std::string value(const std::string& name) const {
    return has(name) ? command.get_option(name)->results().back() : std::string();
  }
};

bool grades_as_json(const CommandLine& line) {
  return line.value("--out") == "json" || output::extension_of(line.value("--out")) == ".json";
}

bool asks_for_shrinking(const CommandLine& line) { return line.value("--shrink-time") != "0"; }

struct IgnoredOptions {
  const char* command;
  const char* options;
  bool (*applies)(const CommandLine& line);
  const char* when;  // continues "--x has no effect "
};
constexpr std::array<IgnoredOptions, 14> kIgnoredOptions{{
    {"grade",
     "--column --points --lower-grades --zero-missing --out --explain --results --metadata --jobs "
     "--toolchain --allow-unconfined",
     [](const CommandLine& line) { return line.has("--gradescope") && !line.has("paths"); },
     "on the autograder that --gradescope writes"},
    {"grade", "--column --points --lower-grades --zero-missing", grades_as_json,
     "on JSON, which has each exercise's result and no grades; use --out with a .csv file"},
    {"grade", "--column --points --lower-grades --zero-missing",
     [](const CommandLine& line) { return !line.has("--out"); },
     "without --out, because the grades are only in the table; add --out grades.csv"},
    {"grade", "--points",
     [](const CommandLine& line) { return !line.has("--roster") && !line.has("--metadata"); },
     "without --roster, whose column gets the grades"},
    {"check",
     "--seed --seeds --stage --election-timeout --out --shrink-time --answer-timeout --run-timeout "
     "--memory-mb --jobs",
     [](const CommandLine& line) { return line.has("file") && !line.has_program && !line.has("--lab"); },
     "without a program after --, because nothing is run"},
    {"check", "--shrink-time",
     [](const CommandLine& line) { return line.has("file") && asks_for_shrinking(line); },
     "with a file, because only random runs are shrunk"},
    {"check", "--shrink-time",
     [](const CommandLine& line) { return line.has("--seed") && asks_for_shrinking(line); },
     "with --seed, which plays the whole run; use --seeds"},
    {"export", "--until", [](const CommandLine& line) { return line.value("--until") == "0"; },
     "with a time of 0; leave it out to export to the end"},
    {"fuzz", "--jobs", [](const CommandLine& line) { return line.has("--merge"); },
     "with --merge, which plays nothing"},
    {"measure", "--jobs", [](const CommandLine& line) { return line.has("--merge"); },
     "with --merge, which plays nothing"},
    {"measure", "--jobs --json --out --shard --metric --row",
     [](const CommandLine& line) { return line.has("--link"); }, "with --link, which plays nothing"},
    {"measure", "--jobs --json --out --shard",
     [](const CommandLine& line) { return line.has("--inspect"); },
     "with --inspect, which prints the scenario of one run"},
    {"bugs", "--jobs", [](const CommandLine& line) { return !line.has("--check"); }, "without --check"},
    {"logs", "--json", [](const CommandLine& line) { return line.has("--events"); },
     "with --events, which prints JSON lines instead of the report"},
}};

// Every option that names a file or a folder to write.
struct OutputOption {
  enum class Kind : std::uint8_t {
    File,          // its folder is created if it is missing
    FileWithTwin,  // a second file is written beside it
    Folder,
  };
  const char* command;
  const char* option;
  Kind kind;
  Content content = Content::Text;
  const char* printed = "";  // values that mean standard output
};
using OutputKind = OutputOption::Kind;
constexpr std::array<OutputOption, 16> kOutputOptions{{
    {"ask", "--save-history", OutputKind::File, Content::Json},
    {"ask", "--save-loss", OutputKind::File, Content::Json},
    {"ask", "--save-repair", OutputKind::File, Content::Json},
    {"whatif", "--out", OutputKind::File, Content::Json},
    {"export", "--output", OutputKind::File, Content::Text, "-"},  // see content_of()
    {"fuzz", "--out", OutputKind::Folder},
    {"measure", "--out", OutputKind::File, Content::Results, "svg csv json"},
    {"measure", "--save", OutputKind::File, Content::Json},
    {"explore", "--out", OutputKind::File, Content::Json},
    {"check", "--out", OutputKind::Folder},
    {"check", "--record", OutputKind::File, Content::JsonLines},
    {"grade", "--out", OutputKind::File, Content::Grades, "csv json -"},
    {"grade", "--results", OutputKind::File, Content::Json},
    {"grade", "--gradescope", OutputKind::Folder},
    {"logs", "--report", OutputKind::FileWithTwin, Content::Markdown},
    {"logs", "--reproduce", OutputKind::FileWithTwin, Content::Json},
}};

// Returns nullopt for an unknown --format, which the command itself refuses.
std::optional<Content> content_of(const OutputOption& row, const CommandLine& line) {
  if (line.command.get_name() != "export") return row.content;
  const auto format = lab::parse_export_format(line.value("--format"));
  if (!format) return std::nullopt;
  switch (*format) {
    case lab::ExportFormat::Markdown:
      return Content::Markdown;
    case lab::ExportFormat::Events:
    case lab::ExportFormat::EtcdTla:
      return Content::JsonLines;
    case lab::ExportFormat::Svg:
      return Content::Svg;
    case lab::ExportFormat::Story:
    case lab::ExportFormat::ShiViz:
      break;
  }
  return Content::Text;
}

base::Status check_output_folder(const std::string& path) {
  std::error_code error;
  if (path == "-" || (output::is_known_extension(output::extension_of(path)) &&
                      !std::filesystem::is_directory(path, error)))
    return base::Error{"expected a folder, got the name of a file: \"" + base::printable(path) + "\""};
  return output::check_writable_folder(path);
}

base::Status check_output(const OutputOption& row, const CommandLine& line, const std::string& path) {
  const std::vector<std::string> printed = base::words_in(row.printed);
  if (std::ranges::contains(printed, path)) return {};
  if (row.kind == OutputKind::Folder) return check_output_folder(path);
  const std::string got = ", got \"" + base::printable(path) + "\"";
  if (row.kind == OutputKind::FileWithTwin && (path == "-" || output::is_stream(path)))
    return base::Error{"expected a regular file, because a second file is written beside it" + got};
  if (path == "-") return base::Error{"expected a file, or /dev/stdout" + got};
  // Like `--out csv`, `--out xlsx` means a format.
  if (row.content == Content::Grades && path.find_first_of("./") == path.npos &&
      output::is_known_extension(output::extension_of("x." + path)))
    return base::Error{"expected csv, json or the name of a file" + got};
  if (const auto content = content_of(row, line)) {
    if (auto fits = output::check_extension(path, *content); !fits) return fits;
  }
  return output::check_writable(path, {.make_folders = row.kind == OutputKind::File});
}

// An empty value usually comes from an unset shell variable, and would count as "not given". A line break in a keyword
// or a number would split the message that refuses it.
base::Status check_values(const CLI::App& command) {
  const auto one_word = base::words_in("--format --profile --stage --seeds --shard --bug --group --limit");
  for (const CLI::Option* option : command.get_options()) {
    const std::vector<std::string>& values = option->results();
    if (option->get_expected_min() > 0 && option->get_name() != "--title" &&
        std::ranges::contains(values, ""))
      return base::Error{option->get_name() + ": expected a value, got an empty string"};
    if (!std::ranges::contains(one_word, option->get_name())) continue;
    for (const std::string& value : values) {
      if (value.contains('\n'))
        return base::Error{option->get_name() + ": expected one line, got \"" + base::printable(value) +
                           "\""};
    }
  }
  return {};
}

base::Status check_command(const CommandLine& line) {
  const std::string& name = line.command.get_name();
  if (auto status = check_values(line.command); !status) return status;
  for (const IgnoredOptions& row : kIgnoredOptions) {
    if (name != row.command || !row.applies(line)) continue;
    for (const std::string& option : base::words_in(row.options)) {
      if (line.has(option)) return base::Error{option + " has no effect " + row.when};
    }
  }
  for (const OutputOption& row : kOutputOptions) {
    if (name != row.command || !line.has(row.option)) continue;
    for (const std::string& path : line.command.get_option(row.option)->results()) {
      if (const auto status = check_output(row, line, path); !status)
        return base::Error{base::text(row.option, ": ", status.error().message)};
    }
  }
  return {};
}

}  // namespace

base::Status check_options(const CLI::App& program, bool has_program) {
  const CLI::App& command = *program.get_subcommands().front();
  const base::Status status = check_command({command, has_program});
  return status ? status : base::Error{command.get_name() + ": " + status.error().message};
}

}  // namespace raftarium::cli
