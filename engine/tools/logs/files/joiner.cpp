#include "logs/files/joiner.h"

#include <algorithm>

#include "logs/lines/as_written.h"
#include "logs/lines/scan.h"
#include "logs/lines/understand.h"

namespace raftarium::logs {

namespace {

constexpr std::size_t kMaxWrappedBytes = 16 * 1024;
constexpr std::size_t kMaxBreaks = 100;
constexpr std::size_t kFirstSteps = 64;                        // changes of time that show the direction
constexpr std::size_t kFirstBytes = std::size_t{1} << 20U;     // enough if there are fewer changes
constexpr std::size_t kMaxHeldBytes = std::size_t{32} << 20U;  // a longer text is reversed in parts
constexpr std::size_t kMinHeldBytes = 32;                      // even an empty line takes memory

// A line may have been broken at a blank or within a word.
std::string without_breaks(std::string_view text, bool at_blanks) {
  std::string joined;
  for (const char c : text) {
    if (c != '\n') joined += c;
    if (c == '\n' && at_blanks && !joined.empty() && !is_blank(joined.back())) joined += ' ';
  }
  return joined;
}

bool has_open_object(std::string_view text) {
  return (text.contains("{\"") || text.starts_with("{\n")) && trimmed(text).back() != '}';
}

// Fluent Bit writes `[0] tag: [1766012599.311, {"log"=>"the line"}]`, or the same with a JSON object. Returns the line
// or the object. Other lines are returned unchanged.
std::string_view without_forwarding(std::string_view text) {
  const std::size_t open = text.ends_with("}]") ? text.find(": [") : kNone;
  const std::size_t object = open == kNone ? kNone : text.find(", {\"", open);
  if (object == kNone || text.find_first_not_of("0123456789.,[]{} ", open + 2) < object) return text;
  text = text.substr(object + 2, text.size() - object - 3);
  Scan scan(text);
  if (!scan.take_until("\"log\"=>\"") && !scan.take_until("\"message\"=>\"")) return text;
  const std::size_t end = scan.rest().rfind("\", \"", scan.rest().find("\"=>"));
  return scan.rest().substr(0, scan.rest().contains("\"=>") ? end : scan.rest().size() - 2);
}

}  // namespace

void Joiner::add(std::string_view text, std::uint64_t number) {
  text = without_forwarding(as_written(text, rewritten_));
  width_.measure(text);
  if (!holds_) return split(text, number);
  held_.emplace_back(text, number);
  held_bytes_ += std::max(text.size(), kMinHeldBytes);
  take_apart(text, record_);
  clocks_.learn(record_, false);
  if (record_.stamp) order_.add(*record_.stamp);
  const bool is_known = order_.steps() >= kFirstSteps || held_bytes_ >= kFirstBytes;
  if (!is_known || (order_.runs_backwards() && held_bytes_ < kMaxHeldBytes)) return;
  holds_ = order_.runs_backwards();
  hand_on();
  if (!holds_) return;
  // An older part follows.
  flush();
  prose_.begin_part();
}

void Joiner::settle() {
  hand_on();
  holds_ = false;
  flush();
}

// Passes on the held lines, oldest first.
void Joiner::hand_on() {
  if (held_.empty()) return;
  is_newest_first_ = std::exchange(order_, {}).runs_backwards();
  held_bytes_ = 0;
  for (auto held = std::exchange(held_, {}); !held.empty();) {
    // Keep the parts of a wrapped line in order.
    std::size_t from = is_newest_first_ ? held.size() - 1 : 0;
    while (from > 0 && !begins_record(held[from].first)) --from;
    for (std::size_t i = from; i < held.size(); ++i) split(held[i].first, held[i].second);
    held.resize(from);
  }
}

// Objects may have been pasted without a line break. Inside a string, the quote would have a backslash.
void Joiner::split(std::string_view text, std::uint64_t number) {
  for (std::size_t end = text.find("}{\""); end != kNone; end = text.find("}{\"")) {
    take(text.substr(0, end + 1), number);
    text.remove_prefix(end + 1);
  }
  // A program may write a sentence without a line break, and then its next object.
  const std::size_t stop = text.starts_with('{') ? kNone : text.find(".{\"level\":");
  if (stop != kNone) take(text.substr(0, stop + 1), number);
  take(text.substr(stop == kNone ? 0 : stop + 1), number);
}

void Joiner::take(std::string_view text, std::uint64_t number) {
  const bool was_fenced = prose_.is_fenced();
  const Prose::Is is = prose_.read(text);
  const bool begins = text.starts_with("{\"") || text == "{" || begins_record(text);
  const bool is_log = is == Prose::Is::Log || is == Prose::Is::Excerpt;
  if (is_log && !begins && continues(text)) {
    waiting_.text.append(1, '\n').append(text);
    ++breaks_;
  } else {
    const bool follows_log = !waiting_.text.empty() && !waiting_.is_loose;
    flush();
    if (is == Prose::Is::Text || trimmed(text).empty()) return;
    waiting_.text = text;
    waiting_.number = static_cast<std::uint32_t>(number);
    waiting_.part = prose_.part();
    waiting_.caption = prose_.name();
    waiting_.is_command = is == Prose::Is::Command;
    waiting_.is_loose = !begins && !follows_log && !was_fenced && !prose_.is_fenced() &&
                        text.find_first_of("=[") == kNone && text.find(": ") == text.rfind(": ");
  }
  if (is != Prose::Is::Log) flush();
}

// Decides whether a line without a time continues the waiting one, or is a log line of its own.
bool Joiner::continues(std::string_view text) {
  const std::string& before = waiting_.text;
  if (before.empty() || breaks_ == kMaxBreaks || before.size() + text.size() > kMaxWrappedBytes)
    return false;
  if (has_open_object(before) || !understand_line(text, only_, record_, reading_)) return true;
  const std::string joined = without_breaks(before, true);
  if (understand_line(joined, only_, record_, reading_) || !record_.stamp) return false;
  return understand_line(joined + ' ' + std::string(text), only_, record_, reading_) ||
         understand_line(without_breaks(before, false).append(text), only_, record_, reading_);
}

void Joiner::flush() {
  std::string& text = waiting_.text;
  if (text.empty()) return;
  // An object shows by itself where it was cut.
  waiting_.is_cut = breaks_ == 0 && width_.cuts(text) && !text.contains("{\"");
  if (waiting_.is_cut) text = std::string(whole_words(text));
  if (std::exchange(breaks_, 0) > 0) join();
  take_(waiting_);
  text.clear();
  waiting_.continuation.clear();
}

// Chooses the reading that tells most: the first piece alone, or all pieces with or without blanks between them.
void Joiner::join() {
  const std::string_view text = waiting_.text;
  const std::string_view first = text.substr(0, text.find('\n'));
  // Find the end of the pieces that were broken at the text's width. A capital begins a sentence instead.
  std::size_t end = has_open_object(first) ? text.size() : first.size();
  for (std::size_t from = 0; end < text.size() && width_.is_full(text.substr(from, end - from)) &&
                             (from > 0 || !is_capitalised(text.substr(end + 1)));) {
    from = end + 1;
    end = std::min(text.find('\n', from), text.size());
  }
  const bool was_cut = end > first.size();
  if (was_cut) width_.wraps();
  std::string best(first);
  Completeness most = rate(best, was_cut);
  for (const bool at_blanks : {true, false}) {
    std::string joined = without_breaks(text.substr(0, !at_blanks && was_cut ? end : kNone), at_blanks);
    const Completeness rating = rate(joined, was_cut);
    if (rating <= most) continue;
    most = rating;
    best = std::move(joined);
  }
  waiting_.continuation = text.substr(first.size() + 1);
  waiting_.text = std::move(best);
}

// Rates how much of an event and its names can be read. In a line that was cut, longer ids and numbers are better.
Joiner::Completeness Joiner::rate(std::string_view text, bool was_cut) {
  understand_line(text, only_, record_, reading_);
  const auto much = [&](auto value) { return was_cut ? value : std::min<decltype(value)>(value, 1); };
  std::size_t names = 0;
  for (const Introduction& introduction : reading_.introductions) {
    for (const std::string_view name : {introduction.id, introduction.name, introduction.address})
      names += name.contains(' ') ? 0 : much(name.size());
  }
  if (!reading_.is_event) return {!record_.is_cut, false, 0, 0, names, 0};
  // An id is short if it was joined in the wrong place.
  std::size_t shortest = reading_.voters.empty() ? 0 : kNone;
  for (const std::string_view id : reading_.voters) shortest = std::min(shortest, id.size());
  const Saying& saying = reading_.saying;
  const int rest = (saying.reason != Reason::None ? 1 : 0) + (saying.duration_us != 0 ? 1 : 0) +
                   (saying.log.index != 0 ? 1 : 0) + static_cast<int>(shortest);
  return {!record_.is_cut, true, much(saying.peer.size()), much(saying.term), names, rest};
}

}  // namespace raftarium::logs
