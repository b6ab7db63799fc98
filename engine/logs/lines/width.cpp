#include "logs/lines/width.h"

#include <string>

#include "base/hash.h"
#include "logs/lines/scan.h"

namespace raftarium::logs {

namespace {

// Counts characters of UTF-8, not bytes.
std::size_t signs_in(std::string_view text) {
  return static_cast<std::size_t>(
      count_of(text, [](char c) { return (static_cast<unsigned char>(c) & 0xc0U) != 0x80U; }));
}

}  // namespace

std::uint64_t sentence_in(std::string_view text) {
  base::Hasher hasher;
  std::string letters;
  for (const char c : text) {
    if (lower(c) > 'f' && lower(c) <= 'z') letters += c;
  }
  hasher.add(letters);
  return hasher.digest();
}

void Width::measure(std::string_view line) {
  if (line.size() < least_long()) return;
  const std::size_t signs = signs_in(line);
  if (signs < least_long()) return;
  if (signs > signs_) {
    const std::size_t before = signs_;
    signs_ = signs;
    if (before < least_long()) long_ = 0;
    full_ = 0;
    sentences_.clear();
    wraps_ = false;
  }
  ++long_;
  if (signs < signs_ || !ends_in_word(line)) return;
  ++full_;
  // Ignore the last word, which may be just another name.
  if (sentences_.size() < kFewest) sentences_.insert(sentence_in(line.substr(0, line.find_last_of(" =:"))));
}

bool Width::is_full(std::string_view line) const { return signs_in(line) == signs_; }

}  // namespace raftarium::logs
