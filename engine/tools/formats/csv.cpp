#include "formats/csv.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace raftarium::formats {

char guess_csv_separator(std::string_view text) {
  constexpr std::size_t kLines = 30;
  char best = ',';
  std::pair<std::ptrdiff_t, std::size_t> most;  // lines, and separators in each
  for (const char candidate : kCsvSeparators) {
    std::vector<std::size_t> counts(1);
    bool quoted = false;
    for (std::size_t at = 0; at < text.size() && counts.size() <= kLines; ++at) {
      if (text[at] == '"') quoted = !quoted;
      if (quoted) continue;
      if (text[at] == candidate) ++counts.back();
      if ((text[at] == '\n' || text[at] == '\r') && counts.back() > 0) counts.push_back(0);
    }
    for (const std::size_t count : counts) {
      const std::pair found(std::ranges::count(counts, count), count);
      if (count == 0 || found <= most) continue;
      most = found;
      best = candidate;
    }
  }
  return best;
}

std::optional<CsvCell> CsvReader::next() {
  if (at_ > text_.size()) return std::nullopt;
  CsvCell cell{at_};
  const std::size_t first = text_.find_first_not_of(separator_ == ' ' ? "" : " ", at_);
  if (first != text_.npos && text_[first] == '"') {
    at_ = first;
    read_quoted(cell);
  }
  const auto is_end = [this](char c) {
    return c == separator_ || (rows_ == Rows::Many && (c == '\n' || c == '\r'));
  };
  const std::size_t from = at_;
  while (at_ < text_.size() && !is_end(text_[at_])) ++at_;
  cell.text += text_.substr(from, at_ - from);
  cell.ends_row = at_ == text_.size() || text_[at_] != separator_;
  at_ += text_.substr(at_).starts_with("\r\n") ? 2U : 1U;
  return cell;
}

// Reads from the opening quote to the closing one. A quote between them is doubled.
void CsvReader::read_quoted(CsvCell& cell) {
  const std::size_t opening = at_++;
  while (true) {
    const std::size_t quote = std::min(text_.find('"', at_), text_.size());
    cell.text += text_.substr(at_, quote - at_);
    if (quote == text_.size()) cell.unclosed_quote = opening;
    at_ = std::min(quote + 1, text_.size());
    if (!text_.substr(at_).starts_with('"')) return;
    cell.text += text_[at_++];
  }
}

}  // namespace raftarium::formats
