#include "search/text_index.h"

#include <algorithm>
#include <set>

#include "base/check.h"
#include "base/sort.h"
#include "json/did_you_mean.h"
#include "sim/tails.h"

namespace raftarium::search {
namespace {

// These numbers were tuned on about 800 real questions.
//
// BM25F. Frequencies are in thousandths of one occurrence in a text of average length. All documents share Raft's few
// words, so it matters how often one occurs: k1 is high, and even "leader" keeps some weight.
constexpr std::int64_t kSaturation = 3000;    // k1
constexpr std::int64_t kLengthShare = 100;    // b
constexpr std::int64_t kMinRarity = 150;      // hundredths of a bit
constexpr std::int64_t kInFirstTitle = 2000;  // the weights of the fields
constexpr std::int64_t kInOtherTitle = 800;
constexpr std::int64_t kInKeywords = 800;
constexpr std::int64_t kInText = 800;
// In percent.
constexpr std::int64_t kBm25Share = 50;    // of the score; the rest goes to the two closest titles
constexpr std::int64_t kSecondShare = 25;  // of that rest, for the second one
constexpr std::int64_t kPairShare = 25;    // of a title's overlap, for neighbouring words
constexpr std::int64_t kTitleShare =
    70;  // of the F-measure: matching all of a title counts more than all of a query
constexpr std::int64_t kCoverageShare =
    70;                                  // of the score, which shrinks with each word that a document lacks
constexpr std::int64_t kMinorWord = 50;  // the emphasis of a weak word, or of a part of a name

constexpr std::size_t kMaxCompletions = 12;
constexpr std::size_t kMaxCorrections =
    12;  // of one query, so that a pasted page takes no longer than a sentence

std::int64_t emphasis_of(const Token& token) { return token.is_main ? 100 : kMinorWord; }

std::size_t bytes_of(const Document& document) {
  std::size_t bytes = document.keywords.size() + document.text.size();
  for (const std::string& title : document.titles) bytes += title.size();
  return bytes;
}

std::string spaced_words(const std::vector<Word>& words) {
  std::string all;
  for (const Word& word : words) all += word.text + ' ';
  return all;
}

}  // namespace

TextIndex::TextIndex(std::vector<Document> documents) : documents_(std::move(documents)) {
  for (const Document& document : documents_) text_bytes_ += std::ssize(document.text);
}

std::size_t TextIndex::build(std::size_t max_bytes) {
  CHECK(!is_complete_, "the index is complete already");
  std::size_t bytes = 0;
  while (first_titles_.size() < documents_.size()) {
    const Document& next = documents_[first_titles_.size()];
    if (bytes > 0 && bytes + bytes_of(next) > max_bytes) return bytes;
    bytes += bytes_of(next);
    add_document(next);
  }
  finish();
  return bytes;
}

void TextIndex::add_document(const Document& document) {
  const auto number = static_cast<std::uint32_t>(first_titles_.size());
  const auto add = [&](std::string_view text, std::int64_t frequency) {
    const std::vector<Word> words = split_words(text);
    std::vector<Token> tokens = tokens_of(words);
    for (const Token& token : tokens) {
      const TermId term = intern(token.term);
      if (!token.is_name) words_.try_emplace(words[token.word].text, term);
      std::vector<Posting>& postings = postings_[term];
      if (postings.empty() || postings.back().document != number) postings.push_back({number});
      postings.back().frequency += frequency;
    }
    return tokens;
  };
  for (const std::string& title : document.titles)
    add_title(number, add(title, &title == &document.titles.front() ? kInFirstTitle : kInOtherTitle));
  add(document.keywords, kInKeywords);
  const std::int64_t length =
      kLengthShare * std::ssize(document.text) * std::ssize(documents_) / text_bytes_;
  add(document.text, kInText * 1000 / (1000 - kLengthShare + length));
  const std::string_view title = document.titles.front();
  first_titles_.push_back(spaced_words(split_words(title)));
  title_heads_.push_back(spaced_words(split_words(title.substr(0, title.find(':')))));
}

void TextIndex::finish() {
  for (const Word& word : synonym_words()) {
    for (const Token& token : tokens_of({word})) {
      if (const auto term = terms_.find(token.term); term != terms_.end())
        words_.try_emplace(word.text, term->second);
    }
  }
  for (Title& title : titles_) {
    for (const auto& [term, emphasis] : title.weights)
      title.mass += emphasis * rarity(postings_[term].size());
  }
  documents_.clear();
  is_complete_ = true;
}

TextIndex::TermId TextIndex::intern(const std::string& term) {
  const auto [at, is_new] = terms_.try_emplace(term, static_cast<TermId>(terms_.size()));
  if (is_new) postings_.emplace_back();
  return at->second;
}

void TextIndex::add_title(std::size_t document, const std::vector<Token>& tokens) {
  Title title{document};
  std::vector<TermId> main;
  for (const Token& token : tokens) {
    const TermId term = intern(token.term);
    title.weights[term] = std::max(title.weights[term], emphasis_of(token));
    if (!token.is_main) continue;
    if (!main.empty()) title.pairs.emplace_back(main.back(), term);
    main.push_back(term);
  }
  titles_.push_back(std::move(title));
}

// BM25's inverse document frequency, log(1 + (N - n + 0.5) / (n + 0.5)), in hundredths of a bit.
std::int64_t TextIndex::rarity(std::size_t documents_with_term) const {
  const auto log_of = [](std::size_t number) {
    return sim::scaled_log2(static_cast<std::int64_t>(number));
  };
  return kMinRarity +
         100 * (log_of(2 * first_titles_.size() + 2) - log_of(2 * documents_with_term + 1)) / sim::kLogUnit;
}

// The most common first.
std::vector<TextIndex::TermId> TextIndex::completions(const std::string& prefix) const {
  std::set<TermId> found;
  for (auto at = words_.lower_bound(prefix); at != words_.end() && at->first.starts_with(prefix); ++at)
    found.insert(at->second);
  std::vector<TermId> terms(found.begin(), found.end());
  base::sort_stably(terms, [&](TermId a, TermId b) { return postings_[a].size() > postings_[b].size(); });
  terms.resize(std::min(terms.size(), kMaxCompletions));
  return terms;
}

// Returns an empty text if no known word is similar. People seldom mistype the first letter.
std::string TextIndex::corrected(const std::string& word) const {
  constexpr std::size_t kMinLetters = 4;
  if (word.size() < kMinLetters) return {};
  std::vector<std::pair<std::string, std::size_t>> similar;
  const std::size_t slack = word.size() < 2 * kMinLetters ? 1 : 2;  // so that "vector" is no "veto"
  const std::string initial = word.substr(0, 1);
  for (auto at = words_.lower_bound(initial); at != words_.end() && at->first.starts_with(initial); ++at) {
    if (at->first.size() + slack >= word.size() && at->first.size() <= word.size() + slack)
      similar.emplace_back(at->first, postings_[at->second].size());
  }
  base::sort_stably(similar, [](const auto& a, const auto& b) { return a.second > b.second; });
  std::vector<std::string> candidates;
  candidates.reserve(similar.size());
  for (auto& one : similar) candidates.push_back(std::move(one.first));
  return json::meant_word(word, candidates);
}

TextIndex::Query TextIndex::read_query(std::string_view text) const {
  constexpr std::int64_t kUnfinished = 90;  // likelihoods in percent
  constexpr std::int64_t kPerhapsUnfinished = 50;
  constexpr std::size_t kAsRareAs =
      8;  // documents; a word that none has says nothing about which one is best
  std::vector<Word> words = split_words(text);
  std::size_t corrections = 0;
  bool has_known = false;  // among the main words
  bool has_unknown = false;
  for (const Token& token : tokens_of(words)) {
    std::string& word = words[token.word].text;
    const bool is_known = terms_.contains(token.term) || (!token.is_name && !completions(word).empty());
    has_known = has_known || (is_known && token.is_main);
    if (is_known || token.is_name || ++corrections > kMaxCorrections) continue;
    std::string meant = corrected(word);
    has_unknown = has_unknown || (meant.empty() && token.is_main);
    if (!meant.empty()) word = std::move(meant);
  }
  // "bake a cake" is about something else, and "cake" is not a mistyped "came".
  if (has_unknown && !has_known) words = split_words(text);
  std::vector<Token> tokens = tokens_of(words);
  // "he" is a stop word, but also the beginning of "heal".
  if (tokens.empty() && words.size() == 1) tokens.push_back({words.front().text});

  Query query;
  std::set<std::string> seen;
  const TermId* before = nullptr;
  for (const Token& token : tokens) {
    const auto known = terms_.find(token.term);
    const bool is_known = known != terms_.end();
    Wanted wanted{.is_main = token.is_main};
    if (wanted.is_main && is_known && before != nullptr) query.pairs.emplace_back(*before, known->second);
    if (wanted.is_main) before = is_known ? &known->second : nullptr;
    if (!seen.insert(token.term).second) continue;
    if (is_known) wanted.terms.emplace_back(known->second, 100);
    if (!token.is_name && (!is_known || token.word + 1 == words.size())) {
      for (const TermId term : completions(words[token.word].text))
        wanted.terms.emplace_back(term, is_known ? kPerhapsUnfinished : kUnfinished);
    }
    wanted.weight =
        emphasis_of(token) * rarity(wanted.terms.empty() ? std::min(kAsRareAs, first_titles_.size())
                                                         : postings_[wanted.terms.front().first].size());
    query.mass += wanted.weight;
    query.words.push_back(std::move(wanted));
  }
  return query;
}

// The F-measure of the words that query and title share, by their rarity, and the share of the query's pairs.
std::int64_t TextIndex::overlap(const Query& query, const Title& title) const {
  std::int64_t shared = 0;
  for (const Wanted& wanted : query.words) {
    std::int64_t best = 0;
    for (const auto& [term, likelihood] : wanted.terms) {
      const auto own = title.weights.find(term);
      if (own == title.weights.end()) continue;
      best = std::max(
          best, std::min(wanted.weight, own->second * rarity(postings_[term].size())) * likelihood / 100);
    }
    shared += best;
  }
  const std::int64_t mass = (100 - kTitleShare) * query.mass + kTitleShare * title.mass;
  const std::int64_t words = std::min(kFullScore, 100 * kFullScore * shared / mass);
  if (query.pairs.empty()) return words;
  const auto pairs = std::ranges::count_if(
      query.pairs, [&](const Pair& pair) { return std::ranges::contains(title.pairs, pair); });
  return (words * (100 - kPairShare) + kPairShare * kFullScore * pairs / std::ssize(query.pairs)) / 100;
}

std::vector<Hit> TextIndex::find(std::string_view text) const {
  CHECK(is_complete_, "the index is not complete");
  const Query query = read_query(text);
  const std::size_t count = first_titles_.size();
  std::vector<std::int64_t> bm25(count);
  std::vector<std::int64_t> lacking(count);
  std::int64_t main_weight = 0;
  for (const Wanted& wanted : query.words) {
    // A word that no document has is often a filler.
    const std::int64_t weight = wanted.terms.empty() ? wanted.weight * 2 / 3 : wanted.weight;
    if (wanted.is_main) main_weight += weight;
    std::vector<std::int64_t> best(count);
    for (const auto& [term, likelihood] : wanted.terms) {
      for (const auto& [document, frequency] : postings_[term])
        best[document] =
            std::max(best[document], kFullScore * frequency / (frequency + kSaturation) * likelihood / 100);
    }
    for (std::size_t i = 0; i < count; ++i) {
      bm25[i] += best[i] * wanted.weight;
      if (wanted.is_main && best[i] == 0) lacking[i] += weight;
    }
  }
  const auto is_close = [&](std::size_t document) {
    const bool lacks_all = lacking[document] > 0 && lacking[document] == main_weight;
    return bm25[document] > 0 && !lacks_all;
  };
  std::vector<std::int64_t> closest(count);
  std::vector<std::int64_t> second(count);
  for (const Title& title : titles_) {
    if (!is_close(title.document)) continue;
    const std::int64_t one = overlap(query, title);
    second[title.document] = std::max(second[title.document], std::min(closest[title.document], one));
    closest[title.document] = std::max(closest[title.document], one);
  }
  const std::string whole = spaced_words(split_words(text));
  std::vector<Hit> hits;
  for (std::size_t i = 0; i < count; ++i) {
    if (!is_close(i)) continue;
    const std::int64_t titles = ((100 - kSecondShare) * closest[i] + kSecondShare * second[i]) / 100;
    const std::int64_t match = (kBm25Share * bm25[i] / query.mass + (100 - kBm25Share) * titles) / 100;
    const std::int64_t score = match * (100 - kCoverageShare * lacking[i] / (main_weight + 1)) / 100;
    hits.push_back({i, score, lacking[i] == 0, first_titles_[i] == whole || title_heads_[i] == whole});
  }
  return hits;
}

}  // namespace raftarium::search
