#include "logs/lines/level.h"

#include <algorithm>
#include <utility>

#include "logs/lines/tables.h"

namespace raftarium::logs {

namespace {

constexpr std::size_t kMaxBytesBeforeLevel = 200;

constexpr std::pair<std::string_view, Level> kLevelWords[] = {
    {"info", Level::Info},       {"warn", Level::Warning},    {"error", Level::Error},
    {"debug", Level::Info},      {"trace", Level::Info},      {"notice", Level::Info},
    {"inf", Level::Info},        {"dbg", Level::Info},        {"debu", Level::Info},
    {"trc", Level::Info},        {"wrn", Level::Warning},     {"information", Level::Info},
    {"warning", Level::Warning}, {"err", Level::Error},       {"erro", Level::Error},
    {"eror", Level::Error},      {"severe", Level::Error},    {"dpanic", Level::Error},
    {"fatal", Level::Fatal},     {"fata", Level::Fatal},      {"ftl", Level::Fatal},
    {"panic", Level::Fatal},     {"crit", Level::Fatal},      {"critical", Level::Fatal},
    {"emerg", Level::Fatal},     {"emergency", Level::Fatal}, {"alert", Level::Fatal}};

bool is_word_char(char c) { return is_alnum(c) || c == '_'; }
bool is_upper_case(std::string_view word) {
  return all_of(word, [](char c) { return c >= 'A' && c <= 'Z'; });
}

// Numbers up to 7 are syslog's. Bunyan and Pino count from 10 for trace to 60 for fatal.
Level level_of_value(std::string_view value) {
  const auto number = is_digit(value[0]) ? number_in(value) : std::nullopt;
  if (!number) return value.size() == 1 ? level_of_letter(value[0]) : level_named(value);
  if (*number < 10) return *number < 3 ? Level::Unknown : level_of_priority(*number);
  return *number < 40   ? Level::Info
         : *number < 50 ? Level::Warning
         : *number < 60 ? Level::Error
                        : Level::Fatal;
}

// Whether the word from `at` to `end` is written like a level, and not like a word of a sentence or a setting.
bool is_marked_as_level(std::string_view text, std::size_t at, std::size_t end) {
  const std::string_view before = text.substr(0, at);
  const std::string_view after = text.substr(end);
  if (before.ends_with('=') || before.ends_with("=\""))
    return is_among(split_at(before.substr(before.rfind(' ') + 1), '=').first, "level lvl severity");
  if (before.ends_with("= ") || after.starts_with('=')) return false;
  const std::string_view left = trimmed(before);
  const std::string_view right = trimmed(after);
  const auto is_between = [&](char opens, char closes) {
    return left.ends_with(opens) && right.starts_with(closes);
  };
  const bool begins_message = left.empty() || left.ends_with("]:") || left.ends_with("==>");
  // "[proxy:error]" has a module, and "daemon.err" a facility of syslog.
  const std::string_view prefix = before.substr(before.rfind(' ') + 1);
  if ((prefix.starts_with('[') && prefix.ends_with(':') && after.starts_with(']')) ||
      (is_one_of(prefix, "daemon.", "kern.", "user.") && after.starts_with(' ')))
    return true;
  return is_upper_case(text.substr(at, end - at)) || is_between('[', ']') || is_between('<', '>') ||
         is_between('|', '|') || (before.ends_with('\t') && after.starts_with('\t')) ||
         (begins_message && after.starts_with(": "));
}

// Whether the word of failure from `at` to `end` reports none.
bool is_harmless_mention(std::string_view text, std::size_t at, std::size_t end) {
  static constexpr std::string_view kNoFailure[] = {"=0",    ": 0",    "=<nil>", ": <nil>",
                                                    "=null", "=false", "=\"\""};
  const std::string_view before = text.substr(0, at);
  const std::string_view after = text.substr(end);
  // A frame of a stack may name a package or a function "error".
  const bool is_code = before.ends_with('.') || before.ends_with('/') || after.starts_with('(');
  const std::string_view key = before.substr(before.rfind(' ') + 1);
  const bool is_setting = before.ends_with("= ") || after.starts_with(" = ") || before.ends_with("no ") ||
                          (key.ends_with('=') && (has_word(key, "log") || has_word(key, "level")));
  return is_code || is_setting ||
         any_of(kNoFailure, [&](std::string_view none) { return after.starts_with(none); });
}

bool is_crash(std::string_view text) {
  static const WordList& openings = word_list("crash_openings");
  return any_of(openings.words, [&](std::string_view opening) { return begins_with(text, opening); }) ||
         (text.starts_with("thread '") && text.contains("panicked at")) ||
         (text.ends_with("' failed.") && text.contains("Assertion"));
}

}  // namespace

const char* name_of(Level level) {
  static constexpr const char* kNames[] = {"unknown", "info", "warning", "error", "fatal"};
  return kNames[static_cast<std::size_t>(level)];
}

Level level_named(std::string_view word) {
  for (const auto& [name, level] : kLevelWords) {
    if (word.size() == name.size() && begins_with(word, name)) return level;
  }
  return Level::Unknown;
}

Level level_of_letter(char letter) {
  if (is_one_of(letter, 'F', 'C')) return Level::Fatal;
  if (is_one_of(letter, 'I', 'N', 'D', 'T')) return Level::Info;
  return letter == 'E' ? Level::Error : letter == 'W' ? Level::Warning : Level::Unknown;
}

Level level_of_priority(std::uint64_t syslog_priority) {
  const std::uint64_t severity = syslog_priority % 8;
  return severity < 3    ? Level::Fatal
         : severity == 3 ? Level::Error
         : severity == 4 ? Level::Warning
                         : Level::Unknown;
}

Level level_in(const Fields& fields) {
  static const WordList& names = word_list("level_fields");
  for (const std::string& name : names.words) {
    if (const std::string_view value = fields.get(name); !value.empty()) return level_of_value(value);
  }
  static const WordList& others = word_list("level_word_fields");
  for (const std::string& name : others.words) {
    if (const std::string_view value = fields.get(name);
        !value.empty() && level_named(value) != Level::Unknown)
      return level_named(value);
  }
  const auto priority = number_in(fields.get("PRIORITY"));
  return priority ? level_of_priority(*priority) : Level::Unknown;
}

Level level_in(std::string_view text) {
  text = trimmed(text);
  if (is_crash(text)) return Level::Fatal;
  if (is_exception(text)) return Level::Error;
  const auto level_at = [&](std::size_t at, std::size_t end) {
    const Level level = level_named(text.substr(at, end - at));
    return level != Level::Unknown && is_marked_as_level(text, at, end) ? level : Level::Unknown;
  };
  for (std::size_t at = 0; at < std::min(text.size(), kMaxBytesBeforeLevel); ++at) {
    const std::size_t end = end_of_run(text, at, is_word_char);
    const Level level = end - at >= 3 && is_letter(text[at]) ? level_at(at, end) : Level::Unknown;
    if (level != Level::Unknown) return level;
    at = end;
  }
  const std::size_t late = text.find("ERROR", kMaxBytesBeforeLevel);
  return late == kNone ? Level::Unknown : level_at(late, end_of_run(text, late, is_word_char));
}

bool begins_like_error(std::string_view text) {
  const std::size_t at = text.starts_with('[') ? 1 : 0;
  const std::string_view word = text.substr(at, end_of_run(text, at, is_word_char) - at);
  return (level_named(word) >= Level::Warning && is_upper_case(word)) || is_crash(text) ||
         is_exception(text);
}

bool is_exception(std::string_view text) {
  if (text.starts_with("Caused by: ")) return true;
  const std::string_view name =
      text.substr(0, end_of_run(text, 0, [](char c) { return is_word_char(c) || c == '.' || c == '$'; }));
  const bool is_class = name.ends_with("Exception") || (name.ends_with("Error") && name != "Error");
  return is_class && (name.size() == text.size() ? name.contains(".") : text[name.size()] == ':');
}

Level level_by_words(std::string_view text) {
  static const WordList& failures = word_list("failures");
  const auto is_inside = [](char c) { return is_word_char(c) || c == '-'; };
  Level level = Level::Unknown;
  for (std::size_t at = 0; at < text.size() && level < Level::Error; ++at) {
    const std::size_t word_end = end_of_run(text, at, is_inside);
    for (std::size_t i = 0; word_end - at > 3 && is_letter(text[at]) && i < failures.words.size(); ++i) {
      const std::string& words = failures.words[i];
      if (words[0] != lower(text[at]) || !begins_with(text.substr(at), words)) continue;
      const std::size_t end = at + words.size();
      if (end_of_run(text, end, is_inside) == end && !is_harmless_mention(text, at, end))
        level = std::max(level, level_named(failures.meanings[i]));
    }
    at = word_end;
  }
  return level;
}

}  // namespace raftarium::logs
