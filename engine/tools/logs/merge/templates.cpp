#include "logs/merge/templates.h"

#include <algorithm>
#include <array>
#include <functional>
#include <vector>

#include "base/encoding.h"
#include "base/hash.h"
#include "logs/lines/tables.h"

namespace raftarium::logs {

namespace {

constexpr int kOpeningWords = 4;
constexpr std::size_t kFirstVariant = 2;
constexpr std::size_t kFewestWords =
    3;  // shorter messages that differ in one word have too little in common
constexpr std::size_t kMaxVaryingWords = 6;  // if a later word varies, the opening is the same
constexpr std::size_t kOpeningBytes = 80;    // enough for the start of a panic or an exception

bool is_token_char(char c) { return is_alnum(c) || is_one_of(c, '.', '-', '_', '/') || (c & 0x80) != 0; }

bool is_error_field(std::string_view key) {
  static const WordList& names = word_list("error_fields");
  if (key.ends_with(".message")) key = key.substr(0, key.rfind('.'));
  return contains(names.words, key.substr(key.rfind('.') + 1));
}

// "errno", "status_code", "exitCode": the value that follows tells errors apart.
bool names_code(std::string_view word) {
  static const WordList& endings = word_list("code_words");
  return any_of(endings.words, [&](std::string_view ending) {
    return word.size() >= ending.size() && lower(word.back()) == ending.back() &&
           begins_with(word.substr(word.size() - ending.size()), ending);
  });
}

// Whether the token is the number of an error. `word` is the previous token, and `gap` the text between them.
bool is_error_code(std::string_view word, std::string_view gap, std::string_view token) {
  const std::size_t most_digits = word.ends_with("ode") ? 5 : 3;
  if (token.starts_with('-')) token.remove_prefix(1);
  if (token.ends_with('.')) token.remove_suffix(1);
  return token.size() <= most_digits && all_of(token, is_digit) &&
         gap.find_first_not_of(" :=\"(") == kNone && word != "ERROR" && names_code(word);
}

// "[yrzKKRBu - meta]": a random id need not have a digit.
bool is_random_name(std::string_view gap, std::string_view token, std::string_view after) {
  return gap.ends_with('[') && !after.starts_with('=') && !is_capitalised(token) &&
         all_of(token, is_letter) && any_of(token, [](char c) { return c != lower(c); }) &&
         any_of(token, [](char c) { return c == lower(c); });
}

// Whether the token is a number, an id, a path or a host with a port. `after` is the text that follows it.
bool is_variable(std::string_view token, std::string_view after) {
  constexpr std::size_t kFewestIdDigits = 6;
  if (token == "x509" || token == "i/o") return false;
  return any_of(token, [](char c) { return is_digit(c) || c == '/'; }) ||
         (token.size() >= kFewestIdDigits && all_of(token, is_hex_digit)) ||
         (after.size() > 1 && after[0] == ':' && is_digit(after[1]));
}

// Returns the text up to the end of its first words. Those in brackets do not count, because they name a thread or a
// component.
std::string_view opening_of(std::string_view text) {
  int depth = 0;
  int words = 0;
  for (std::size_t at = 1; at < text.size(); ++at) {
    depth += text[at] == '[' ? 1 : text[at] == ']' ? -1 : 0;
    if (depth <= 0 && text[at] == ' ' && is_letter(text[at - 1]) && ++words == kOpeningWords)
      return text.substr(0, at);
  }
  return text;
}

bool is_part_of(std::string_view part, std::string_view whole) {
  const std::less_equal<> at_most;
  return !part.empty() && at_most(whole.data(), part.data()) &&
         at_most(part.data() + part.size(), whole.data() + whole.size());
}

// Returns the line without its time, level and source. Of the fields of a structured line, the error comes first.
std::string message_of(const Record& record) {
  std::string text = record.logger.empty() ? "" : std::string(record.logger) + ": ";
  const auto add = [&](std::string_view key, std::string_view value) {
    if (value.empty() || text.size() > TemplateTable::kMaxTextBytes) return;
    const std::string_view quote = value.contains(" ") ? "\"" : "";
    text.append(1, ' ').append(key).append(1, '=').append(quote).append(value).append(quote);
  };
  const std::string_view body = record.body;
  const auto position = [&](std::string_view part) {
    return static_cast<std::size_t>(part.data() - body.data());
  };
  if (record.message.empty() && record.fields.all().size() < 2) return std::string(body);
  if (is_part_of(record.message, body) && !body.substr(0, position(record.message)).ends_with('"')) {
    // Two words and a colon after a time look like the host and program of syslog, but may begin the message.
    const bool may_be_words = is_part_of(record.label, body) && is_part_of(record.program, body) &&
                              all_of(record.label, is_letter) && record.stamp && record.stamp->has_year &&
                              body.substr(position(record.program) + record.program.size(), 1) == ":";
    if (may_be_words) text.clear();
    const std::size_t from = position(may_be_words ? record.label : record.message);
    text += body.substr(body.substr(0, from).ends_with('[') ? from - 1 : from);
  } else {
    static const WordList& headers = word_list("header_fields");
    text += record.message;
    for (const auto& [key, value] : record.fields.all()) {
      if (is_error_field(key)) add(key, value);
    }
    for (const auto& [key, value] : record.fields.all()) {
      if (!is_error_field(key) && value != record.message && !contains(headers.words, key)) add(key, value);
    }
  }
  add("error", record.outer_error);
  return text;
}

// Returns what a known error of the system in the text may mean, or an empty text. Programs put the root cause last.
std::string_view guess_for(std::string_view text) {
  static const WordList& guesses = word_list("guesses");
  const std::string plain = lowered(text);
  std::string_view guess;
  std::size_t last = 0;
  for (std::size_t i = 0; i < guesses.words.size(); ++i) {
    for (std::string_view phrases = guesses.words[i]; !phrases.empty();) {
      const auto [phrase, rest] = split_at(phrases, '|');
      phrases = rest;
      const std::size_t at = plain.find(phrase, last);
      if (at == kNone) continue;
      last = at;
      guess = guesses.meanings[i];
    }
  }
  return guess;
}

// Whether the text has a time of day, though perhaps in an unknown format.
bool has_clock(std::string_view text) {
  for (std::size_t at = text.find(':', 2); at != kNone && at + 5 < text.size();
       at = text.find(':', at + 1)) {
    if (is_digit(text[at - 1]) && is_digit(text[at + 1]) && text[at + 3] == ':' && is_digit(text[at + 4]))
      return true;
  }
  return false;
}

// Docker Compose writes "kafka-1  | " also before the lines of a stack trace.
std::string_view without_container(std::string_view line) {
  const std::size_t bar = past_blanks(line, end_of_run(line, 0, is_token_char));
  return trimmed(line.substr(line.substr(bar, 1) == "|" ? bar + 1 : 0));
}

// "etcdserver: error applying entry". People begin with a capital.
bool begins_with_logger(std::string_view text) {
  const std::size_t end = end_of_run(text, 0, is_token_char);
  return end > 0 && text[0] >= 'a' && text[0] <= 'z' && text.substr(end, 2) == ": ";
}

// For a line that follows another one and has no time in a known format. After a warning, it may be the rest of that.
Level level_of_continuation(std::string_view text, Level before) {
  if (text.starts_with('"')) return Level::Unknown;  // a field of an object
  if (const Level level = level_in(text); level != Level::Unknown) return level;
  if (has_clock(text) || begins_with_logger(text)) return level_by_words(text);
  return before < Level::Warning ? std::min(level_by_words(text), Level::Warning) : Level::Unknown;
}

Level level_of(const WholeLine& line, const Record& record, const Reading& reading) {
  Level level = record.level != Level::Unknown ? record.level : level_in(record.fields);
  level = std::max(level, reading.level_if_incomplete);
  // A program may pass on the output of another one at its own level.
  if (level == Level::Info && !reading.known &&
      (begins_like_error(record.message) || record.message.contains("[ERROR]")))
    return std::max(level, level_in(record.message));
  if (level != Level::Unknown || is_generic(record.dialect)) return level;
  // A JSON document, such as a scenario, is no log.
  const bool is_document =
      !record.stamp && !reading.known && line.text.find_first_of("{\"") == past_blanks(line.text, 0);
  if (!is_document) level = level_in(record.body);
  if (level == Level::Unknown && !is_document) level = level_in(record.message.substr(0, kOpeningBytes));
  // The class of an exception looks like a logger.
  if (level == Level::Unknown && is_exception(record.logger)) level = Level::Error;
  if (level == Level::Unknown) level = record.outer_level;
  if (level != Level::Unknown || is_document) return level;
  // Without a time, only the first words count, because a person may have written the line.
  const bool has_logger = !record.stamp && begins_with_logger(record.body);
  const std::string_view words =
      record.stamp || has_logger || has_clock(record.body) ? record.body : up_to(record.body, " ");
  if ((has_logger || !line.is_loose) && !reading.is_event) level = level_by_words(words);
  if (level != Level::Unknown) return level;
  return record.stamp || !line.is_loose ? Level::Info : Level::Unknown;
}

// Whether the event may report trouble, even if the product logs it at a low level.
bool is_complaint(const Saying& saying) {
  // Every contested election has rejections for the other reasons.
  if (saying.is(Kind::RefusedVote))
    return is_one_of(saying.reason, Reason::HasLeader, Reason::NotAVoter, Reason::NotInConfiguration);
  return saying.is(Kind::Failed, Kind::RefusedStart, Kind::NoQuorum, Kind::NoLeader, Kind::CannotStand,
                   Kind::LowerTerm, Kind::RemovedSelf, Kind::RefusedRemoved, Kind::PeerDown, Kind::SlowSync,
                   Kind::SlowApply, Kind::LateHeartbeat, Kind::Overloaded, Kind::ClockApart, Kind::Alarm,
                   Kind::Sign);
}

// Returns whether the line is the earliest of its template so far.
bool count_line(Template& all, Place place, const std::optional<Stamp>& stamp) {
  if (all.places.size() < Template::kMaxPlaces) all.places.push_back(place);
  const bool is_first = all.count++ == 0 || (stamp && (!all.first || stamp->time_us < all.first->time_us));
  if (is_first) all.first = stamp;
  if (stamp) all.last_us = std::max(all.last_us, stamp->time_us);
  return is_first;
}

void set_example(Template& all, Place place, std::string_view message) {
  all.place = place;
  all.text = base::beginning(trimmed(message), TemplateTable::kMaxTextBytes);
  std::ranges::replace_if(all.text, is_space, ' ');
  all.guess = guess_for(message);
}

}  // namespace

std::string template_of(std::string_view message) {
  std::string text;
  text.reserve(message.size());
  std::string_view previous;
  for (std::size_t at = 0, gap_at = 0; at < message.size();) {
    std::size_t end = end_of_run(message, at, is_token_char);
    if (end == at) {
      text += message[at++];
      continue;
    }
    const std::string_view gap = message.substr(gap_at, at - gap_at);
    const std::string_view token = message.substr(at, end - at);
    const std::string_view after = message.substr(end);
    const bool varies = is_variable(token, after) ? !is_error_code(previous, gap, token)
                                                  : is_random_name(gap, token, after);
    text += varies ? std::string_view("*") : token;
    previous = token;
    gap_at = end;
    if (after.size() > 1 && after[0] == '=' && !is_error_field(token) && !names_code(token) &&
        !is_one_of(token, "msg", "message")) {
      text += "=*";
      end = after[1] == '"' ? json::end_of_quoted(message, end + 1)
                            : end_of_run(message, end + 1, is_token_char);
    }
    at = end;
  }
  return text;
}

bool TemplateTable::add(const WholeLine& line, std::uint32_t file, const Record& record,
                        const Reading& reading, bool is_expected) {
  const Level level = level_of(line, record, reading);
  const bool is_understood = reading.known && reading.level_if_incomplete == Level::Unknown &&
                             !reading.has_unknown_error && (reading.is_event || !reading.passes_on_error);
  // The next lines may be a stack trace, or messages without a time. The last exception is the root cause.
  std::string_view exception;
  std::uint32_t number = line.number;
  std::string_view rest = line.continuation;
  const auto take_line = [&] {
    const auto [next, later] = split_at(rest, '\n');
    rest = later;
    ++number;
    return without_container(next);
  };
  // A colon at the end announces the reason, as in a panic of Rust.
  const bool announces =
      !is_understood && level >= Level::Warning && !rest.empty() && trimmed(line.text).ends_with(':');
  const std::string_view reason = announces ? take_line() : std::string_view();
  while (!rest.empty()) {
    const std::string_view piece = take_line();
    if (level >= Level::Warning && is_exception(piece)) {
      exception = piece;
    } else if (const Level own = level_of_continuation(piece, level); own >= Level::Warning) {
      const Place place{file, number};
      std::string message(piece);
      if (piece.ends_with(':') && !rest.empty()) message.append(1, ' ').append(take_line());
      add_message({own, place, std::nullopt, is_expected}, message);
    }
  }
  const Occurrence occurrence{
      std::max(level, Level::Info), {file, line.number}, record.stamp, is_understood || is_expected};
  const Saying& saying = reading.saying;
  const bool complains = is_understood && !is_expected && reading.is_event && is_complaint(saying);
  if (level < Level::Warning && !complains) {
    // The tables have searched most lines already, but not those that may be sentences.
    const bool may_hint = level == Level::Info && !occurrence.is_known &&
                          (reading.has_error_words || (!record.stamp && record.body.contains(": ")));
    if (!may_hint || guess_for(record.body).empty()) return false;
  }
  if (!is_understood) {
    std::string message = message_of(record);
    if (!reason.empty()) message.append(1, ' ').append(reason);
    if (!exception.empty())
      message = std::string(base::beginning(message, kMaxTextBytes / 2)) + " | " + std::string(exception);
    add_message(occurrence, message);
    return true;
  }
  // Known warnings may make up most of a log. Their rows tell them apart much faster than their words.
  key_.assign(1, static_cast<char>(level)).append(name_of(reading.saying.kind));
  for (const std::string_view row : reading.rows) key_ += row;
  if (complains) key_.append(name_of(saying.reason)).append(saying.sign);
  // A row may list different messages, which begin with different words.
  std::size_t& variants = openings_[key_];
  std::string own = key_ + std::string(opening_of(template_of(record.message.substr(0, kOpeningBytes))));
  if (positions_.contains(own) || ++variants <= kMaxPerOpening) key_ = std::move(own);
  Template* all = find_or_add(occurrence, key_);
  if (all == nullptr || !count_line(*all, occurrence.place, record.stamp)) return true;
  set_example(*all, occurrence.place, message_of(record));
  if (complains && saying.is(Kind::Sign) && saying.reason == Reason::None)
    all->sign = found_.signs.id(saying.sign);
  return true;
}

void TemplateTable::add_message(const Occurrence& line, std::string_view message) {
  key_.assign(1, static_cast<char>(line.level)).append(1, line.is_known ? '+' : '-');
  key_ += template_of(message.substr(0, kMaxTextBytes));
  std::size_t similar = 0;
  if (!positions_.contains(key_)) {
    const std::string opening(opening_of(key_));
    if (const auto same = openings_.find(opening); same != openings_.end()) similar = same->second;
    if (similar >= kMaxPerOpening) {
      // An error of the system still makes a difference.
      key_ = opening + " ... " + std::string(guess_for(message));
    } else if (size_for(line) < kMaxPerLevel) {
      const std::size_t near_equals = count_near_equals(message);
      if (near_equals < kMaxPerOpening) ++openings_[opening];
      similar = std::max(similar, near_equals);
    }
  }
  Template* all = find_or_add(line, key_);
  if (all == nullptr) return;
  if (all->count == 0) all->is_variant = similar >= kFirstVariant;
  if (count_line(*all, line.place, line.stamp)) set_example(*all, line.place, message);
}

// Notes the new template in `key_`, and returns how many earlier ones differ from it only in one of its first words.
// If there are too many, `key_` becomes the key that all further ones share.
std::size_t TemplateTable::count_near_equals(std::string_view message) {
  const std::vector<std::string_view> words = split(key_, " ");
  if (words.size() < kFewestWords) return 0;
  const auto hash_of = [](std::string_view text, std::size_t position) {
    base::Hasher hasher;
    hasher.add(text);
    return hasher.digest() * (2 * position + 1);
  };
  std::uint64_t whole = 0;
  for (std::size_t i = 0; i < words.size(); ++i) whole += hash_of(words[i], i);
  const std::size_t count = std::min(words.size(), kMaxVaryingWords);
  std::array<std::uint64_t, kMaxVaryingWords> others{};
  for (std::size_t i = 0; i < count; ++i) {
    others[i] = whole - hash_of(words[i], i) + hash_of(std::string_view(key_).substr(0, 2), i);
    const auto known = near_equals_.find(others[i]);
    if (known == near_equals_.end() || known->second < kMaxPerOpening) continue;
    key_ = key_.substr(0, 2) + base::hex(others[i]) + std::string(guess_for(message));
    return kMaxPerOpening;
  }
  std::size_t most = 0;
  for (std::size_t i = 0; i < count; ++i) most = std::max(most, near_equals_[others[i]]++);
  return most;
}

// Returns null if there are too many templates of this level.
Template* TemplateTable::find_or_add(const Occurrence& line, const std::string& key) {
  found_.unknown_lines += line.is_known ? 0 : 1;
  if (const auto known = positions_.find(key); known != positions_.end())
    return &found_.templates[known->second];
  std::size_t& size = size_for(line);
  if (size == kMaxPerLevel) {
    if (line.level >= Level::Warning)
      ++(line.level == Level::Warning ? found_.ungrouped_warnings : found_.ungrouped_errors);
    return nullptr;
  }
  ++size;
  positions_.emplace(key, found_.templates.size());
  Template& added = found_.templates.emplace_back();
  added.level = line.level;
  added.is_known = line.is_known;
  return &added;
}

}  // namespace raftarium::logs
