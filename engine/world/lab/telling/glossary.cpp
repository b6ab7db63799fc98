#include "lab/telling/glossary.h"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "base/check.h"
#include "base/sort.h"
#include "embedded/glossary.h"

namespace raftarium::lab {

namespace {

constexpr std::string_view kGroup = "## ";
constexpr std::string_view kWord = "### ";
constexpr std::string_view kAlso = " · also: ";

char small(char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; }

bool is_same(std::string_view a, std::string_view b) {
  return std::ranges::equal(a, b, [](char x, char y) { return small(x) == small(y); });
}

// A dash or an underscore belongs to the word: "pre-vote", "check_quorum".
bool is_of_a_word(char c) {
  const char s = small(c);
  return (s >= 'a' && s <= 'z') || (c >= '0' && c <= '9') || c == '-' || c == '_';
}

std::string plural_of(const std::string& word) {
  const std::string_view vowels = "aeiou";
  const char last = word.back();
  const bool y = last == 'y' && word.size() > 1 && !vowels.contains(word[word.size() - 2]);
  if (y) return word.substr(0, word.size() - 1) + "ies";
  return word + (last == 's' || last == 'x' || last == 'h' ? "es" : "s");
}

std::vector<std::string_view> lines_of(std::string_view text) {
  std::vector<std::string_view> lines;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    lines.push_back(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return lines;
}

// "*source · also: other, names*"
bool read_source(std::string_view line, Term& term) {
  if (line.size() < 3 || line.front() != '*' || line.back() != '*') return false;
  line = line.substr(1, line.size() - 2);
  const std::size_t end = std::min(line.find(kAlso), line.size());
  term.source = line.substr(0, end);
  std::string_view names = line.substr(std::min(end + kAlso.size(), line.size()));
  while (!names.empty()) {
    const std::size_t comma = std::min(names.find(", "), names.size());
    term.also.emplace_back(names.substr(0, comma));
    names.remove_prefix(std::min(comma + 2, names.size()));
  }
  return !term.source.empty();
}

// A form of a term. forms() has all of them, the longest first.
struct Form {
  std::string text;
  const Term* term;
};
const std::vector<Form>& forms() {
  static const std::vector<Form> kForms = [] {
    std::vector<Form> all;
    for (const Term& term : glossary()) {
      std::vector<std::string> words = term.also;
      words.push_back(term.word);
      for (const std::string& word : words) {
        all.push_back({word, &term});
        all.push_back({plural_of(word), &term});
      }
    }
    base::sort_stably(all, [](const Form& a, const Form& b) { return a.text.size() > b.text.size(); });
    return all;
  }();
  return kForms;
}

// Returns the longest form at the start of `text` that ends at the end of a word.
const Form* form_at(std::string_view text) {
  for (const Form& form : forms()) {
    const std::size_t size = form.text.size();
    if (size > text.size() || !is_same(text.substr(0, size), form.text)) continue;
    if (size == text.size() || !is_of_a_word(text[size])) return &form;
  }
  return nullptr;
}

}  // namespace

base::Result<std::vector<Term>> read_glossary(std::string_view markdown) {
  enum class Expects : std::uint8_t { Word, Text, MoreText, Source };
  std::vector<Term> terms;
  Expects expects = Expects::Word;
  std::size_t number = 0;
  bool begun = false;
  const auto wrong = [&](const char* expected, std::string_view line) {
    return base::Error{"glossary:" + std::to_string(number) + ": expected " + expected + ", got \"" +
                       std::string(line) + "\""};
  };
  for (const std::string_view line : lines_of(markdown)) {
    ++number;
    begun = begun || line.starts_with(kGroup);
    if (!begun) continue;
    if (line.empty()) {
      if (expects == Expects::MoreText) expects = Expects::Source;
      continue;
    }
    switch (expects) {
      case Expects::Word:
        if (line.starts_with(kGroup)) continue;
        if (!line.starts_with(kWord) || line.size() == kWord.size()) return wrong("\"### word\"", line);
        terms.push_back({std::string(line.substr(kWord.size())), {}, {}, {}});
        expects = Expects::Text;
        break;
      case Expects::Text:
      case Expects::MoreText:
        if (line.find_first_of("#*`[_") != line.npos) return wrong("a text without markup", line);
        terms.back().says += (terms.back().says.empty() ? "" : " ") + std::string(line);
        expects = Expects::MoreText;
        break;
      case Expects::Source:
        if (!read_source(line, terms.back())) return wrong("\"*source*\"", line);
        expects = Expects::Word;
        break;
    }
  }
  if (expects != Expects::Word) return wrong("the rest of the last term", "");
  return terms;
}

const std::vector<Term>& glossary() {
  static const std::vector<Term> kTerms = [] {
    auto terms = read_glossary(embedded::glossary::files().front().text());
    CHECK(terms.ok(), terms.error().message);
    return std::move(*terms);
  }();
  return kTerms;
}

const Term* term_of(std::string_view word) {
  for (const Form& form : forms()) {
    if (is_same(form.text, word)) return form.term;
  }
  return nullptr;
}

std::vector<TermPlace> terms_in(std::string_view text) {
  std::vector<TermPlace> places;
  for (std::size_t at = 0; at < text.size();) {
    if (const Form* form = is_of_a_word(text[at]) ? form_at(text.substr(at)) : nullptr) {
      places.push_back({at, form->text.size(), form->term});
      at += form->text.size();
    }
    while (at < text.size() && is_of_a_word(text[at])) ++at;
    while (at < text.size() && !is_of_a_word(text[at])) ++at;
  }
  return places;
}

}  // namespace raftarium::lab
