#include "logs/lines/record.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <utility>

#include "json/json_cursor.h"
#include "logs/lines/collectors.h"

namespace raftarium::logs {

namespace {

constexpr int kMaxLayers = 6;  // prefixes may follow each other
constexpr std::size_t kMaxPrefixBytes = 120;
constexpr std::uint64_t kMaxTimeUs = 1ULL << 62U;

// If a line has two times, the inner one is the program's own. It may lack a zone or date that the outer one has.
void keep_better(Record& record, const Stamp& inner) {
  if (record.stamp && record.stamp->has_year && !inner.has_year) return;
  record.outer_stamp = std::exchange(record.stamp, inner);
  if (!record.outer_stamp || !inner.has_year) return;
  const Stamp outer = *record.outer_stamp;
  if (inner.has_zone || !outer.has_zone || !outer.has_date) return;
  const TimeUs steps = floor_div(outer.time_us - inner.time_us + kQuarterUs / 2, kQuarterUs);
  record.stamp->time_us += steps * kQuarterUs;
  record.stamp->has_zone = true;
  record.stamp->zone_minutes = static_cast<std::int16_t>(-steps * 15);
}

bool is_level(std::string_view word) {
  static constexpr std::array<std::string_view, 14> kLevels = {
      "trace", "debug", "debu", "info", "notice",   "warn",  "warning",
      "err",   "error", "erro", "crit", "critical", "fatal", "panic"};
  return any_of(kLevels, [&](std::string_view level) {
    return word.size() == level.size() && begins_with(word, level);
  });
}

// A level that ends the process also gets the field that it has in structured lines.
void note_level(std::string_view level, Record& record) {
  if (const Level named = level_named(level); named != Level::Unknown) record.level = named;
  if (record.level == Level::Fatal && is_one_of(lowered(level), "fatal", "panic", "crit", "critical"))
    record.fields.add("level", "fatal");
}

bool is_name_char(char c) { return is_alnum(c) || is_one_of(c, '.', '-', '_', '/'); }

// Keeps the label if there is no other one.
void offer_label(Record& record, std::string_view label) {
  if (!label.empty()) record.label = label;
}

// Fills in a record that was recognised. Returns true.
bool set_message(Record& record, Dialect dialect, std::string_view message, std::string_view logger = {}) {
  record.dialect = dialect;
  record.message = message;
  record.logger = logger;
  return true;
}

// "raft: …", "storage.raft: …", "etcdserver/membership: …". Messages that begin with a level have no logger.
void split_logger(std::string_view text, Record& record) {
  constexpr std::size_t kMostBytes = 48;
  const std::size_t end = end_of_run(text.substr(0, kMostBytes), 0, is_name_char);
  const bool named =
      end > 0 && text.substr(end, 2) == ": " && !is_digit(text[0]) && !is_level(text.substr(0, end));
  if (named) {
    record.logger = text.substr(0, end);
    text.remove_prefix(end + 2);
  }
  record.message = trimmed(text);
}

// hclog's format: "message: key=value key=value". Earlier versions wrote sentences only.
void split_pairs(Record& record) {
  std::string_view& message = record.message;
  const std::size_t colon = message.find(": ");
  if (colon == kNone) return message.remove_suffix(message.ends_with(':') ? 1 : 0);
  const std::string_view rest = message.substr(colon + 2);
  const std::size_t end = end_of_run(rest, 0, [](char c) { return is_name_char(c) || c == '"'; });
  if (end == 0 || rest.substr(end, 1) != "=") return;
  record.fields.read_pairs(rest);
  message = message.substr(0, colon);
}

// "[INFO] [raft.rs:1177] ["starting a new election"] [term=121] [region_id=248686]"
void read_tikv(std::string_view text, Record& record, bool has_level = true) {
  record.dialect = Dialect::Tikv;
  for (int bracket = has_level ? 0 : 1; bracket < 3; ++bracket) {
    text = trimmed(text);
    if (text.empty() || text[0] != '[') break;
    std::size_t end = text.size() > 1 && text[1] == '"' ? json::end_of_quoted(text, 1) : text.find(']', 1);
    if (end == kNone || end >= text.size()) break;
    const std::string_view inside = text.substr(1, end - 1);
    if (bracket == 0) note_level(inside, record);
    if (bracket == 1) record.source = up_to(inside, ":");
    if (bracket == 2) {
      record.message = record.fields.unquoted(inside);
      return record.fields.read_brackets(text.substr(end + 1));
    }
    // "[[raft.rs:1344](http://raft.rs:1344/)]": a chat program has made a link of it.
    if (!inside.empty() && inside[0] == '[') end = std::min(text.find("] [", 1), text.size() - 1);
    text.remove_prefix(end + 1);
  }
  record.message = text;
}

// From env_logger, used by programs with raft-rs: "became follower at term 2, raft_id: 778, term: 2".
void read_env_logger(std::string_view text, Record& record) {
  set_message(record, Dialect::Tikv, text = trimmed(text));
  for (std::size_t at = text.find(", "), colon = 0; (colon = text.find(": ", at)) != kNone;) {
    if (text[0] != '[') record.message = record.message.substr(0, at);
    const std::size_t next = text.find(", ", colon);
    record.fields.add(text.substr(at + 2, colon - at - 2), text.substr(colon + 2, next - colon - 2));
    at = next;
  }
}

// Takes "etcd[123]: " or "[nomad 123] ". Unless `is_likely`, a program needs its process id.
bool take_program(std::string_view& text, Record& record, bool is_likely) {
  if (text.empty()) return false;
  Scan scan(text);
  const bool bracketed = scan.take('[');
  const std::string_view word = scan.take_word();
  const std::string_view name = up_to(word, "[");
  if (bracketed) {
    if (!is_likely || !scan.take(' ') || !scan.take_number() || !scan.take("] ")) return false;
  } else {
    const bool has_id = name.size() < word.size() && word.back() == ']';
    // "Advertise Addrs: " in a banner is no host with a program.
    const bool is_name = is_likely && lower(text[0]) == text[0] && all_of(word, is_name_char);
    if (name.empty() || scan.done() || text[scan.at() - 1] != ':' || (!has_id && !is_name)) return false;
  }
  record.program = name;
  text = trimmed(scan.rest());
  return true;
}

// From syslog: "host program[123]: ". journalctl can leave out the host.
bool take_host(std::string_view& text, Record& record, bool is_likely = true) {
  if (take_program(text, record, false)) return true;
  auto [host, rest] = split_at(text, ' ');
  if (!all_of(host, is_name_char) || !take_program(rest, record, is_likely)) return false;
  record.label = host;
  text = rest;
  return true;
}

// Whether a program's record begins here: an object, or a line with a date.
bool begins_inner(std::string_view text) {
  return text.starts_with("{\"") || begins_with(text, "raft2") || begins_with(text, "panic: ") ||
         begins_with_date(text);
}

// "stream {…}", as cloud consoles write it after their own time. Pebble writes "[program] ", which all members share.
bool take_name(std::string_view& text, Record& record) {
  const std::string_view word = up_to(text, " \t");
  const bool is_program = word.starts_with('[') && word.ends_with(']');
  const std::string_view name = is_program ? word.substr(1, word.size() - 2) : word;
  if (name.empty() || is_level(name) || !all_of(name, is_name_char)) return false;
  const std::string_view rest = trimmed(text.substr(word.size()));
  if (!begins_inner(rest) || (rest[0] == '{' && rest.back() != '}')) return false;
  (is_program ? record.program : record.label) = name;
  text = rest;
  return true;
}

// "kafka-1  | ", which Docker Compose also writes before lines without a time, and goreman after its own. A single
// letter is a level of capnslog.
bool take_container(std::string_view& text, Record& record) {
  const std::string_view name = text.substr(0, end_of_run(text, 0, is_name_char));
  const std::size_t bar = past_blanks(text, name.size());
  if (name.size() < 2 || is_level(name) || bar == name.size() || text.substr(bar, 2) != "| ") return false;
  record.label = name;
  text.remove_prefix(bar + 2);
  return true;
}

// The part after the priority, by RFC 5424: "1 2026-12-17T19:03:19.311Z host etcd 1188 - - "
void take_syslog(std::string_view& text, Record& record) {
  Scan scan(text);
  scan.skip(2);
  const auto stamp = take_stamp(scan);
  if (!stamp) return;
  keep_better(record, *stamp);
  record.label = scan.take_word();
  for (int word = 0; word < 3; ++word) scan.take_word();  // program, process id, kind of message
  scan.skip_blanks();
  if (!scan.take('-')) {
    while (scan.next() == '[' && scan.take_until("]")) {
    }
  }
  text = trimmed(scan.rest());
}

// Takes "INFO", "Warning:" or "[info]". Returns it with its brackets, or an empty text.
std::string_view take_level(Scan& scan) {
  const std::string_view text = trimmed(scan.rest()).substr(0, 16);
  const bool bracketed = text.starts_with("[");
  const std::size_t end = bracketed ? text.find(']') : text.find_first_of(" \t:");
  if (end == kNone || !is_level(bracketed ? trimmed(text.substr(1, end - 1)) : text.substr(0, end)))
    return {};
  scan.skip_blanks();
  scan.skip(end + 1);
  scan.skip_blanks();
  return text.substr(0, end + 1);
}

// Takes the place in the program's source, as in "raft.go:757". A logger or a thread may precede it. Returns the file.
std::string_view take_source(Scan& scan) {
  Scan ahead = scan;
  for (int words = 0; words < 2; ++words) {
    const std::string_view word = ahead.take_word();
    const std::string_view file = up_to(word, ":");
    const bool is_code = file.ends_with(".go") || file.ends_with(".rs") || file == "<unknown>";
    if (!is_code || file.size() + 1 >= word.size() || !is_digit(word[file.size() + 1])) continue;
    ahead.skip_blanks();
    scan = ahead;
    return file;
  }
  return {};
}

// Reads a level, a place in the source, a logger and a message with its fields. Returns false if `text` begins with
// neither of the first two.
bool read_levelled(std::string_view text, Record& record) {
  Scan scan(text);
  const std::string_view level = take_level(scan);
  const std::string_view source = take_source(scan);
  if (level.empty() && source.empty()) return false;
  note_level(up_to(level.substr(level.starts_with('[') ? 1 : 0), "]: \t"), record);
  const bool is_old_pd = level.empty() && take_level(scan).ends_with(']');
  split_logger(scan.rest(), record);
  std::string_view& message = record.message;
  if (level.ends_with(']')) {
    if (record.stamp && lower(level[1]) != level[1]) record.dialect = Dialect::Hashicorp;
    split_pairs(record);
  } else if (!source.empty() && !source.ends_with(".go")) {
    record.dialect = Dialect::Tikv;
    record.source = ".rs";
  } else if (is_old_pd) {
    record.dialect = Dialect::Etcd;
    record.source = source;
    // "rafthttp: [peer b83a669e9ecde62d became inactive]"
    if (message.starts_with('[') && message.ends_with(']')) message = message.substr(1, message.size() - 2);
  } else if (!source.empty() && !level.empty()) {
    // zap's format for people has its fields as an object at the end.
    record.dialect = Dialect::Etcd;
    const std::size_t object = message.find("{\"");
    if (object != kNone && record.fields.read_json(message.substr(object)))
      message = trimmed(message.substr(0, object));
  }
  return true;
}

// Reads a message that has nothing but perhaps a logger before it.
void read_bare(std::string_view text, Record& record) {
  split_logger(text, record);
  // People also paste hclog's messages without their time and logger.
  if (!record.logger.empty() || (!record.stamp && text.contains(": "))) split_pairs(record);
}

// Reads the rest after the time. Returns false if it only removed another prefix from `text`.
bool read_behind_stamp(std::string_view& text, Record& record) {
  // From container runtimes: "stderr F ".
  if (Scan scan(text); scan.take("stdout ") || scan.take("stderr ")) {
    if (scan.next() == 'F' || scan.next() == 'P') scan.skip(2);
    text = scan.rest();
    return false;
  }
  // From capnslog: "I | ". In a Markdown table, the bar has a backslash.
  if (Scan scan(text.substr(1)); scan.take(" | ") || scan.take(" \\| ")) {
    record.level = level_of_letter(text[0]);
    if (text[0] == 'C') note_level("critical", record);
    record.dialect = Dialect::Etcd;
    split_logger(scan.rest(), record);
    return true;
  }
  if (read_levelled(text, record)) return true;
  if (take_host(text, record) || take_name(text, record) || take_container(text, record)) return false;
  read_bare(text, record);
  return true;
}

// An object is either a record, or a collector's wrapper around one. For a wrapper, returns false and puts its content
// into `text`.
bool read_object(std::string_view& text, Record& record) {
  Fields& fields = record.fields;
  // hclog's own fields may have these names too: {"@message":"failed to contact","time":2507044982,…}.
  const bool is_hclog = fields.has("@message") && (fields.has("@level") || fields.has("@module"));
  const std::string_view when = is_hclog ? fields.get("@timestamp") : time_in(fields);
  Scan scan(when);
  if (const auto stamp = take_stamp(scan, true)) {
    keep_better(record, *stamp);
  } else if (const auto us = number_in(fields.get("time_us")); us && *us < kMaxTimeUs) {
    record.stamp = Stamp{.time_us = static_cast<TimeUs>(*us), .has_zone = true};
  } else if (const auto ms = number_in(fields.get("time_ms")); ms && *ms < kMaxTimeUs / 1000) {
    record.stamp =
        Stamp{.time_us = static_cast<TimeUs>(*ms) * 1000, .precision_us = 1000, .has_zone = true};
  }
  if (fields.get("tag") == "trace" && fields.has("event.name"))
    return set_message(record, Dialect::Trace, fields.get("event.name"));
  // In Raftarium's own events, "event" is a number, and the kind of event is in another field.
  if (fields.has("event") && (fields.has("member") || fields.has("node")))
    return set_message(record, Dialect::Own,
                       fields.has("raft") ? fields.get("raft") : fields.get("kind", "event"));
  if (fields.has("msg")) {
    // This runs for every line of a program, so it tries only the usual names.
    offer_label(record, fields.get_inner({"pod_name", "pod.name", "podName", "pod", "_HOSTNAME"}));
    const Dialect dialect = fields.has("caller") ? Dialect::Etcd : Dialect::Unknown;
    return set_message(record, dialect, fields.get("msg"), fields.get("logger"));
  }
  if (is_hclog)
    return set_message(record, Dialect::Hashicorp, fields.get("@message"), fields.get("@module"));
  offer_label(record, source_in(fields));
  // The level of the innermost object that has one counts.
  if (const Level level = level_in(fields); level != Level::Unknown) record.outer_level = level;
  if (enter_record(fields)) return read_object(text, record);
  const std::string_view inner = line_in(fields);
  if (inner.empty()) return set_message(record, record.dialect, text);
  text = record.body = inner;
  if (record.outer_level >= Level::Warning)
    record.outer_error = fields.get("error", "err", "exception", "error.message", "err.message",
                                    "exception.message", "cause", "reason");
  fields.forget();
  return false;
}

// `time="…" level=info msg="…"`, as written by logrus and slog.
bool read_logfmt(std::string_view text, Record& record) {
  if (!begins_with(text, "time=") && !begins_with(text, "ts=") && !begins_with(text, "level="))
    return false;
  record.fields.read_pairs(text);
  Scan scan(record.fields.get("time", "ts"));
  if (const auto stamp = take_stamp(scan, true)) keep_better(record, *stamp);
  return set_message(record, record.dialect, record.fields.get("msg", "message"),
                     record.fields.get("logger", "component"));
}

// `{app="etcd", pod="etcd-0"} `, which Loki's client adds.
bool has_labels(std::string_view text) {
  const std::size_t equals = text.find("=\"");
  return text[0] == '{' && equals != kNone && equals > 1 &&
         all_of(text.substr(1, equals - 1), is_name_char);
}
bool take_labels(std::string_view& text, Record& record) {
  if (!has_labels(text)) return false;
  std::size_t end = 1;
  while (end < text.size() && text[end] != '}')
    end = text[end] == '"' ? json::end_of_quoted(text, end) : end + 1;
  if (end >= text.size()) return false;
  record.fields.read_pairs(text.substr(1, end - 1));
  offer_label(record, source_in(record.fields));
  record.fields.forget();
  text = text.substr(end + 1);
  return true;
}

// Returns the end of prefixes that are neither a time nor a name: a priority ("<30>"), a line number ("  12\t", "12:"),
// seconds since boot ("[   12.345678] "), or the field's name ("MESSAGE="). Returns 0 if there is none.
std::size_t end_of_signs(std::string_view text) {
  Scan scan(text);
  if (scan.take("message=")) return scan.at();
  if (scan.take('<')) return scan.take_number() && scan.take('>') ? scan.at() : 0;
  if (scan.take('[')) {
    scan.skip_blanks();
    const bool seconds = scan.take_number() && scan.take('.') && scan.take_number() && scan.take(']');
    return seconds && is_blank(scan.next()) ? scan.at() + 1 : 0;
  }
  constexpr std::size_t kMostDigits = 9;
  if (!scan.take_number() || scan.at() > kMostDigits || (scan.next() != ':' && !is_blank(scan.next())))
    return 0;
  scan.skip(1);
  scan.skip_blanks();
  return begins_inner(scan.rest()) ? scan.at() : 0;
}

bool begins_with_long_number(std::string_view text) {
  constexpr std::size_t kFewestDigits = 10;  // seconds since 2001
  Scan scan(text);
  return scan.take_number() && scan.at() >= kFewestDigits;
}

// "1766012599.311000 host …": seconds since 1970 before other text. Several numbers in a row are ids instead, from a
// list of members that was wrapped.
std::optional<Stamp> take_seconds(Scan& scan) {
  Scan ahead = scan;
  const auto stamp = begins_with_long_number(scan.rest()) ? take_stamp(ahead, true) : std::nullopt;
  if (!stamp || !is_blank(ahead.next()) || begins_with_long_number(trimmed(ahead.rest())))
    return std::nullopt;
  scan = ahead;
  return stamp;
}

// Removes the marks of quotations in mails and chats, the separator of JSON records (RFC 7464), and the quotes or bars
// that lists and tables put around each line.
std::string_view unquoted(std::string_view text) {
  text = trimmed(text);
  while (!text.empty() && (text[0] == '>' || text[0] == '\x1e')) text = trimmed(text.substr(1));
  if (text.size() < 3 || (text[0] != '"' && text[0] != '`' && text[0] != '|')) return text;
  const std::size_t end = text.size() - (text.back() == ',' ? 2 : 1);
  return text[end] == text[0] ? trimmed(text.substr(1, end - 1)) : text;
}

std::string_view clean_label(std::string_view label) {
  label = Scan(label).take_word();
  label.remove_prefix(end_of_run(label, 0, std::not_fn(is_name_char)));
  while (!label.empty() && !is_name_char(label.back())) label.remove_suffix(1);
  // "n3.log:12", from grep -n.
  if (const std::size_t colon = label.rfind(':'); colon != kNone && number_in(label.substr(colon + 1)))
    label = label.substr(0, colon);
  return number_in(label) ? std::string_view() : label;
}

// Returns the end of a time that a web console puts before a line: "1/16/2017 8:10:10 PM", "Mon, Jan 10 2022 11:40:50
// am | ". Such dates are ambiguous, and the line has its own. Returns 0 if there is none.
std::size_t end_of_console_time(std::string_view text) {
  constexpr std::size_t kMaxDateBytes = 28;
  const std::size_t colon = text.substr(0, kMaxDateBytes).find(':');
  if (colon == kNone || (!is_digit(text[0]) && text.find(", ") != 3)) return 0;
  Scan scan(text);
  scan.skip(colon + 1);
  if (!scan.take_digits(2) || !scan.take(':') || !scan.take_digits(2)) return 0;
  if (!scan.take(" am")) scan.take(" pm");
  scan.take(" |");
  scan.skip_blanks();
  return begins_inner(scan.rest()) ? scan.at() : 0;
}

// Returns where a time or an object begins after a name: "etcd-0 | ", "[pod/etcd-0/etcd] ", "n3.log:", "etcd-0 etcd ".
std::size_t end_of_label(std::string_view text) {
  const std::size_t most = std::min(text.size(), kMaxPrefixBytes);
  std::size_t words = 0;
  for (std::size_t i = 1; i + 1 < most; ++i) {
    const char before = text[i - 1];
    if (is_blank(before) && !is_blank(text[i]) && ++words > 3) return 0;
    if (before == '=' || before == '"') return 0;
    if (!is_blank(before) && before != ':' && before != '|' && before != ']') continue;
    const std::string_view rest = text.substr(i);
    // "vault-1  | ==> Vault server started!"
    if (rest.starts_with("{\"") || rest.starts_with("==> ") || begins_with(rest, "raft2")) return i;
    Scan inner(rest.substr(1));
    if ((rest[0] == '[' && is_digit(rest[1]) && take_stamp(inner)) || begins_with_date(rest)) return i;
  }
  return 0;
}

// Reads a time in brackets, as written by TiKV, env_logger and log4j. Returns false if there is none.
bool read_bracketed(std::string_view text, Record& record) {
  Scan scan(text.substr(1));
  const auto stamp = take_stamp(scan);
  if (!stamp) return false;
  keep_better(record, *stamp);
  if (scan.take(']')) {
    const bool has_colon = scan.take(':');  // from Talos
    const std::string_view rest = trimmed(scan.rest());
    if (!has_colon && rest.starts_with('[')) {
      read_tikv(rest, record);
    } else if (!read_levelled(rest, record)) {
      read_bare(rest, record);
    }
  } else if (scan.take_until("]")) {
    read_env_logger(scan.rest(), record);
  } else {
    record.message = scan.rest();
  }
  return true;
}

// Removes one prefix. Returns false if the rest has to be examined again.
bool peel(std::string_view& text, Record& record) {
  if (text[0] == '{') {
    if (record.fields.read_json(text)) return read_object(text, record);
    if (take_labels(text, record)) return false;
    if (!record.fields.read_cut_json(text)) return set_message(record, record.dialect, text);
    record.is_cut = true;
    return read_object(text, record);
  }
  if (text[0] == '[' && read_bracketed(text, record)) return true;
  Scan scan(text);
  auto stamp = take_stamp(scan);
  if (!stamp) stamp = take_seconds(scan);
  if (stamp && is_letter(text[0]) && is_digit(text[1])) {  // from glog
    record.level = level_of_letter(text[0]);
    if (text[0] == 'F') note_level("fatal", record);
  }
  if (stamp) {
    keep_better(record, *stamp);
    text = trimmed(scan.rest());
    if (text.empty()) return true;
    return begins_inner(text) || text[0] == '{' ? false : read_behind_stamp(text, record);
  }
  if (const std::size_t end = end_of_signs(text); end > 0) {
    const bool priority = text[0] == '<';
    if (priority) record.outer_level = level_of_priority(Scan(text.substr(1)).take_number().value_or(0));
    text = trimmed(text.substr(end));
    if (priority && begins_with(text, "1 ")) {
      take_syslog(text, record);
    } else {
      take_host(text, record);
    }
    return text.empty();
  }
  // "raft2026/12/17 19:04:15 INFO: …"
  if (begins_with(text, "raft2") || begins_with(text, "raft1")) {
    record.dialect = Dialect::Etcd;
    text.remove_prefix(4);
    return false;
  }
  if (read_logfmt(text, record)) return true;
  if (const std::size_t end = end_of_console_time(text); end > 0) {
    text.remove_prefix(end);
    return false;
  }
  if (const std::size_t end = record.stamp ? 0 : end_of_label(text); end > 0) {
    const std::string_view label = clean_label(text.substr(0, end));
    if (!is_level(label)) record.label = label;
    text = text.substr(end);
    return false;
  }
  // Collectors and people leave out the time. Collectors may take the level too.
  const auto [bracket, rest] = split_at(text, ']');
  if (Scan source(bracket); text[0] == '[' && rest.starts_with(" [") && !take_source(source).empty()) {
    read_tikv(text, record, false);
    return true;
  }
  if (text[0] == '[' && read_levelled(text, record)) return true;
  if (!record.stamp && (take_host(text, record, false) || take_container(text, record))) return false;
  read_bare(text, record);
  return true;
}

}  // namespace

const char* name_of(Dialect dialect) {
  static constexpr std::array<const char*, kDialects> kNames = {"unknown", "etcd",   "hashicorp",
                                                                "tikv",    "ndjson", "etcd-tla"};
  return kNames[static_cast<std::size_t>(dialect)];
}

void PrefixClocks::learn(const Record& record, bool replaces) {
  constexpr std::size_t kMaxHosts = 1000;
  constexpr TimeUs kMaxDelayUs = 60 * kSecondUs;  // beyond it, the times differ for another reason
  if (!record.outer_stamp || record.outer_stamp->has_zone || record.program.empty() ||
      differences_us_.size() == kMaxHosts)
    return;
  const Stamp& inner = *record.stamp;
  const Stamp& outer = *record.outer_stamp;
  const TimeUs written_us = inner.time_us + 60 * kSecondUs * inner.zone_minutes;
  const TimeUs apart_us =
      written_us - (outer.has_year ? outer.time_us : in_year_of(outer.time_us, written_us));
  const TimeUs zones_us = floor_div(apart_us + kQuarterUs / 2, kQuarterUs) * kQuarterUs;
  if (std::abs(apart_us) > kDayUs || std::abs(apart_us - zones_us) > kMaxDelayUs) return;
  const auto known = differences_us_.try_emplace(std::string(record.label), zones_us).first;
  if (replaces) known->second = zones_us;
}

void PrefixClocks::adjust(Record& record) const {
  if (!record.stamp || record.stamp->has_zone || record.outer_stamp || record.program.empty()) return;
  const auto known = differences_us_.find(record.label);
  if (known != differences_us_.end()) record.stamp->time_us += known->second;
}

void take_apart(std::string_view line, Record& record) {
  record.stamp.reset();
  record.outer_stamp.reset();
  record.label = record.logger = record.program = record.source = record.message = {};
  record.dialect = Dialect::Unknown;
  record.is_cut = false;
  record.level = record.outer_level = Level::Unknown;
  record.outer_error = {};
  record.fields.clear();
  std::string_view text = record.body = unquoted(line);
  for (int layer = 0; layer < kMaxLayers; ++layer) {
    text = trimmed(text);
    if (text.empty() || peel(text, record)) return;
  }
  record.message = text;
}

bool begins_record(std::string_view line) {
  std::string_view text = unquoted(line);
  if (text.empty() || has_labels(text) || end_of_signs(text) > 0) return true;
  if (text[0] == '{' && text.size() > 1 && (text[1] == '"' || text[1] == '}')) return true;
  if (Scan level(text); text[0] == '[' && !take_level(level).empty()) return true;
  if (text[0] == '[' || begins_with(text, "raft2")) text.remove_prefix(text[0] == '[' ? 1 : 4);
  Scan scan(text);
  if (take_stamp(scan) || take_seconds(scan)) return true;
  static constexpr std::string_view kOther[] = {"==>",   "panic:", "fatal error:", "goroutine ",
                                                "time=", "ts=",    "level=",       "--"};
  const auto opens = [&](std::string_view opening) { return begins_with(text, opening); };
  return any_of(kOther, opens) || end_of_label(text) > 0 || end_of_console_time(text) > 0;
}

}  // namespace raftarium::logs
