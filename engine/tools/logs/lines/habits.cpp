#include "logs/lines/habits.h"

#include "base/hash.h"
#include "logs/lines/tables.h"

namespace raftarium::logs {

namespace {

constexpr std::size_t kFewestSentences = 3;  // of the same length, to show a cut
constexpr std::size_t kShortestWord = 4;
constexpr std::size_t kLongestWord = 32;
constexpr std::size_t kMaxWords = 64;
constexpr std::size_t kMaxSearchedBytes = 1000;  // of a message

// Counts characters of UTF-8, not bytes.
std::size_t signs_in(std::string_view text) {
  return count_of(text, [](char c) { return (static_cast<unsigned char>(c) & 0xc0U) != 0x80U; });
}

// A line filled up with blanks is complete.
bool ends_in_word(std::string_view line) { return !line.empty() && !is_blank(line.back()); }

bool is_no_search_word(std::string_view word) {
  return word.size() < kShortestWord || word.size() > kLongestWord || word_list("in_every_line").has(word);
}

// Returns the longest part of a word that the line contains: "elect" for "election" and "elected".
std::string common_part(const std::string& word, std::string_view line) {
  for (std::size_t size = word.size(); size >= kShortestWord; --size) {
    for (std::size_t from = 0; from + size <= word.size(); ++from) {
      if (has_word(line, std::string_view(word).substr(from, size))) return word.substr(from, size);
    }
  }
  return {};
}

}  // namespace

void Order::add(const Stamp& stamp) {
  // Times may have different precisions. If their ranges overlap, neither is later.
  if (last_ && stamp.time_us >= last_->time_us + last_->precision_us) ++forwards_;
  if (last_ && stamp.time_us + stamp.precision_us <= last_->time_us) ++backwards_;
  last_ = stamp;
}

std::uint64_t sentence_in(std::string_view text) {
  base::Hasher hasher;
  hasher.add(filtered(std::string(text), [](char c) { return lower(c) > 'f' && lower(c) <= 'z'; }));
  return hasher.digest();
}

void Width::measure(std::string_view line) {
  const auto is_long = [this](std::size_t signs) { return signs >= signs_ - signs_ / 8; };
  const std::size_t signs = is_long(line.size()) ? signs_in(line) : 0;
  if (!is_long(signs)) return;
  if (signs > signs_) {
    if (!is_long(std::exchange(signs_, signs))) long_ = 0;
    full_ = 0;
    sentences_.clear();
    wraps_ = false;
  }
  ++long_;
  if (signs < signs_ || !ends_in_word(line)) return;
  ++full_;
  // Ignore the last word, which may be just another name.
  if (sentences_.size() < kFewestSentences)
    sentences_.insert(sentence_in(line.substr(0, line.find_last_of(" =:"))));
}

bool Width::is_full(std::string_view line) const { return signs_in(line) == signs_; }

// In a complete log, the longest lines rarely have the same length, unless they say the same. In a cut log, most of the
// long lines do.
bool Width::cuts(std::string_view line) const {
  return sentences_.size() >= kFewestSentences && full_ * 2 >= long_ && !wraps_ && ends_in_word(line) &&
         is_full(line);
}

void SearchWord::add(std::string_view message, bool of_raft) {
  message = message.substr(0, kMaxSearchedBytes);
  of_raft_ = of_raft_ && (of_raft || has_word(message, "raft"));
  const std::string plain = words_.empty() ? std::string() : lowered(message);
  const auto is_missing = [&](const std::string& word) { return !plain.contains(word); };
  // In a long log, nearly every line leaves the words as they are.
  if (any_of(words_, is_missing)) {
    for (std::string& word : words_) word = common_part(word, message);
    std::erase_if(words_, is_no_search_word);
  }
  if (lines_++ > 0) return;
  for (std::size_t at = 0; at < message.size() && words_.size() < kMaxWords; ++at) {
    const std::string_view word = message.substr(at, end_of_run(message, at, is_letter) - at);
    if (!is_no_search_word(word)) words_.push_back(lowered(word));
    at += word.size();
  }
}

}  // namespace raftarium::logs
