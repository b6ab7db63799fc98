#include "logs/lines/search_word.h"

#include "logs/lines/scan.h"
#include "logs/lines/tables.h"

namespace raftarium::logs {

namespace {

constexpr std::size_t kShortest = 4;
constexpr std::size_t kLongest = 32;
constexpr std::size_t kMostWords = 64;
constexpr std::size_t kMostSigns = 1000;  // of a message; the rest is not searched

std::vector<std::string> words_in(std::string_view line) {
  std::vector<std::string> words;
  std::string word;
  for (std::size_t i = 0; i <= line.size() && words.size() < kMostWords; ++i) {
    if (i < line.size() && is_letter(line[i])) {
      word += lower(line[i]);
      continue;
    }
    if (word.size() >= kShortest && word.size() <= kLongest && !word_list("in_every_line").has(word))
      words.push_back(word);
    word.clear();
  }
  return words;
}

// Returns the longest part of a word that the line contains: "elect" for "election" and "elected".
std::string common_part(const std::string& word, std::string_view line) {
  for (std::size_t size = word.size(); size >= kShortest; --size) {
    for (std::size_t from = 0; from + size <= word.size(); ++from) {
      if (has_word(line, std::string_view(word).substr(from, size))) return word.substr(from, size);
    }
  }
  return {};
}

}  // namespace

void SearchWord::add(std::string_view message, bool of_raft) {
  message = message.substr(0, kMostSigns);
  of_raft_ = of_raft_ && (of_raft || has_word(message, "raft"));
  if (lines_++ == 0) {
    words_ = words_in(message);
    return;
  }
  for (std::string& word : words_) word = common_part(word, message);
  const auto is_gone = [](const std::string& word) {
    return word.empty() || word_list("in_every_line").has(word);
  };
  std::erase_if(words_, is_gone);
}

}  // namespace raftarium::logs
