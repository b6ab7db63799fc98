#include "search/analyzer.h"

#include <runtime/api.h>
#include <stem_english.h>

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <utility>

#include "base/check.h"
#include "base/encoding.h"
#include "base/strings.h"
#include "search/lists.h"

namespace raftarium::search {
namespace {

class Stemmer {
 public:
  std::string stem(std::string_view word) {
    const bool has_memory = SN_set_current(state_.get(), static_cast<int>(word.size()),
                                           reinterpret_cast<const symbol*>(word.data())) >= 0 &&
                            english_stem(state_.get()) >= 0;
    CHECK(has_memory, "the stemmer is out of memory");
    return {reinterpret_cast<const char*>(state_->p), static_cast<std::size_t>(state_->l)};
  }

 private:
  std::unique_ptr<SN_env, void (*)(SN_env*)> state_{english_create_env(), english_close_env};
};

// Another name for a term, of one word or several.
struct Synonym {
  std::vector<std::string> words;  // stems, unless `is_exact`
  bool is_exact = false;
  std::string term;
};

using WordSet = std::set<std::string, std::less<>>;

using Synonyms = std::multimap<std::string, Synonym>;  // by the stem of their first word

struct Vocabulary {
  WordSet stop_words;
  WordSet weak_words;
  WordSet question_words;
  Synonyms synonyms;
  std::vector<Word> words;

  void add_synonym(std::string_view name, std::string& term, Stemmer& stemmer) {
    const std::vector<Word> parts = split_words(name);
    Synonym synonym{{}, name.contains('"'), {}};
    std::string joined;
    for (const Word& part : parts) {
      synonym.words.push_back(synonym.is_exact ? part.text : stemmer.stem(part.text));
      joined += part.text;
      words.push_back({part.text});
    }
    const std::string stem = stemmer.stem(joined);
    synonym.term = term = term.empty() ? stem : term;
    if (parts.size() > 1) {
      synonyms.emplace(stem, Synonym{{stem}, false, term});
      words.push_back({joined});
    }
    synonyms.emplace(stemmer.stem(parts.front().text), std::move(synonym));
  }

  void add_line(std::string_view line, Stemmer& stemmer) {
    for (const auto& [label, set] :
         {std::pair("stop:", &stop_words), {"weak:", &weak_words}, {"question:", &question_words}}) {
      if (!line.starts_with(label)) continue;
      for (Word& word : split_words(line.substr(line.find(':')))) set->insert(std::move(word.text));
      return;
    }
    for (std::string term; !line.empty();) add_synonym(cut_at(line, ','), term, stemmer);
  }
};

const Vocabulary& vocabulary() {
  static const Vocabulary kVocabulary = [] {
    Vocabulary read;
    Stemmer stemmer;
    for (std::string_view text = embedded_list("words.txt"); !text.empty();) {
      const std::string_view line = base::trimmed(cut_at(text, '\n'));
      if (!line.starts_with('#')) read.add_line(line, stemmer);
    }
    return read;
  }();
  return kVocabulary;
}

// What a word means without its neighbours.
struct AnalyzedWord {
  std::string text;
  std::string stem;
  std::string term;
  bool is_stop = false;
  bool is_weak = false;
  std::pair<Synonyms::const_iterator, Synonyms::const_iterator> synonyms;  // that begin with it
};

// The synonym with the most words that begins at word `at`, or null.
const Synonym* longest_synonym(const std::vector<const AnalyzedWord*>& words, std::size_t at) {
  const Synonym* longest = nullptr;
  for (auto [one, end] = words[at]->synonyms; one != end; ++one) {
    const Synonym& synonym = one->second;
    bool matches = at + synonym.words.size() <= words.size();
    for (std::size_t i = 0; matches && i < synonym.words.size(); ++i)
      matches = synonym.words[i] == (synonym.is_exact ? words[at + i]->text : words[at + i]->stem);
    if (matches && (longest == nullptr || synonym.words.size() > longest->words.size())) longest = &synonym;
  }
  return longest;
}

// Remembers every word, because the texts repeat theirs, and stemming them again would take most of the indexing.
const AnalyzedWord& analyzed(const std::string& text) {
  static std::map<std::string, AnalyzedWord> cache;
  static Stemmer stemmer;
  const auto [at, is_new] = cache.try_emplace(text);
  AnalyzedWord& word = at->second;
  if (!is_new) return word;
  word.text = text;
  word.stem = stemmer.stem(text);
  word.is_stop = vocabulary().stop_words.contains(text);
  word.is_weak = vocabulary().weak_words.contains(text);
  word.synonyms = vocabulary().synonyms.equal_range(word.stem);
  const Synonym* synonym = longest_synonym({&word}, 0);
  word.term = synonym != nullptr ? synonym->term : word.stem;
  return word;
}

bool separates_words(char32_t code) {
  const auto is_in = [&](char32_t first, char32_t last) { return code >= first && code <= last; };
  if (code < 0xc0) return !is_in('a', 'z') && !is_in('A', 'Z') && !is_in('0', '9');
  return is_in(0x2000, 0x2bff) || is_in(0x3000, 0x303f);
}

}  // namespace

std::vector<Word> split_words(std::string_view text) {
  std::vector<Word> words;
  char32_t before = ' ';
  bool is_in_name = false;
  for (std::size_t at = 0; at < text.size();) {
    const base::Character next = base::character_at(text, at);
    at += std::max<std::size_t>(next.bytes, 1);
    const bool is_full_width = next.code >= 0xff01 && next.code <= 0xff5e;
    const char32_t code = next.bytes == 0 ? U' ' : is_full_width ? next.code - 0xfee0 : next.code;
    if (code == U'\'' || code == U'’') continue;
    const bool is_capital = code >= U'A' && code <= U'Z';
    if (separates_words(code)) {
      is_in_name = is_in_name && code == U'_';
    } else {
      if (separates_words(before) || (is_capital && before >= U'a' && before <= U'z'))
        words.push_back({"", is_in_name});
      base::append_utf8(words.back().text, is_capital ? code - U'A' + U'a' : code);
      is_in_name = true;
    }
    before = code;
    // The rest of most words needs none of these checks.
    while (before >= U'a' && before <= U'z' && at < text.size() && text[at] >= 'a' && text[at] <= 'z')
      words.back().text += text[at++];
  }
  return words;
}

std::vector<Token> tokens_of(const std::vector<Word>& words) {
  std::vector<const AnalyzedWord*> known;
  known.reserve(words.size());
  for (const Word& word : words) known.push_back(&analyzed(word.text));
  std::vector<Token> tokens;
  tokens.reserve(words.size());
  for (std::size_t at = 0, end = 0; at < words.size();) {
    std::string name = words[at].text;
    for (end = at + 1; end < words.size() && words[end].continues; ++end) name += words[end].text;
    const Synonym* synonym = longest_synonym(known, at);
    const bool is_known = synonym != nullptr && at + synonym->words.size() >= end;
    if (is_known) end = at + synonym->words.size();
    const bool is_name = end > at + 1;
    if (is_name) tokens.push_back({is_known ? synonym->term : analyzed(name).term, true, at, true});
    for (; at < end; ++at) {
      if (!known[at]->is_stop) tokens.push_back({known[at]->term, !is_name && !known[at]->is_weak, at});
    }
  }
  return tokens;
}

bool is_question(std::string_view text) {
  const std::vector<Word> words = split_words(text);
  return text.contains('?') ||
         (words.size() > 1 && vocabulary().question_words.contains(words.front().text));
}

const std::vector<Word>& synonym_words() { return vocabulary().words; }

}  // namespace raftarium::search
