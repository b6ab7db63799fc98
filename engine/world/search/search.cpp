#include "search/search.h"

#include <algorithm>
#include <optional>

#include "base/sort.h"
#include "base/strings.h"
#include "classroom/answers/answers.h"
#include "search/analyzer.h"

namespace raftarium::search {
namespace {

constexpr std::int64_t kMinShareOfBest = 40;  // percent

std::vector<Document> built_in_documents() {
  std::vector<Document> documents;
  for (const Item& item : built_in_items()) {
    documents.push_back({{item.title}, item.keywords, item.text});
    std::vector<std::string>& titles = documents.back().titles;
    titles.append_range(item.other_titles);
  }
  return documents;
}

// Nullopt until the items are listed.
std::optional<TextIndex>& built_in_index() {
  static std::optional<TextIndex> index;
  static bool has_answers = false;
  if (has_answers != classroom::has_chapters()) {
    has_answers = !has_answers;
    index.reset();
  }
  return index;
}

// In percent. A sentence asks for an answer, but a word or two may be the name of anything.
std::int64_t preference_for(Kind kind, bool is_sentence) {
  if (kind == Kind::Answer) return 100;
  if (kind == Kind::Term || kind == Kind::Lesson || kind == Kind::Scenario) return is_sentence ? 75 : 90;
  return is_sentence ? 60 : 80;
}

std::int64_t score_of(const Hit& hit, std::int64_t preference) {
  return hit.score * preference / 100 + (hit.is_title ? kFullScore : 0);
}

}  // namespace

bool is_prepared() { return built_in_index() && built_in_index()->is_complete(); }

void prepare_part() {
  std::optional<TextIndex>& index = built_in_index();
  if (index) {
    index->build(kBytesPerPart);
  } else if (!classroom::read_next_chapter()) {
    index.emplace(built_in_documents());
  }
}

void prepare() {
  while (!is_prepared()) prepare_part();
}

void discard_index() { built_in_index().reset(); }

std::vector<Result> find(std::string_view query, std::size_t most) {
  constexpr std::size_t kMaxKeywords = 3;
  const bool is_sentence = is_question(query) || split_words(query).size() > kMaxKeywords;
  prepare();
  const std::vector<Hit> hits = built_in_index()->find(query);
  std::int64_t best = 0;
  for (const Hit& hit : hits) best = std::max(best, hit.score);
  std::vector<Result> results;
  for (const Hit& hit : hits) {
    const Item& item = built_in_items()[hit.document];
    const std::int64_t score = score_of(hit, preference_for(item.kind, is_sentence));
    // A rare name may occur only once, in the text of the answer that is about it.
    const bool has_keywords = hit.has_all_words && !is_sentence;
    if (score * 100 >= best * kMinShareOfBest || has_keywords) results.push_back({&item, score});
  }
  base::sort_stably(results, [](const Result& a, const Result& b) { return a.score > b.score; });
  results.resize(std::min(results.size(), most));
  return results;
}

bool has_typed_words(std::string_view text, std::string_view query) {
  std::vector<Word> words = split_words(text);
  // So that "prevote" finds "PreVote".
  for (std::size_t i = words.size(); i-- > 1;) {
    if (words[i].continues) words[i - 1].text += words[i].text;
  }
  const std::vector<Word> wanted = split_words(query);
  return std::ranges::all_of(wanted, [&](const Word& typed) {
    return std::ranges::any_of(words, [&](const Word& word) { return word.text.starts_with(typed.text); });
  });
}

Task::Task(std::string_view query) {
  for (const Word& word : split_words(query)) {
    if (word.text != "a" && word.text != "an" && word.text != "the") words_ += word.text + ' ';
  }
  for (const std::string_view opening : {"how do i ", "how can i ", "how to "}) {
    if (!words_.starts_with(opening)) continue;
    words_.erase(0, opening.size());
    asks_how_ = true;
  }
}

bool Task::asks_for(std::string_view command) const {
  if (!asks_how_ && base::words_in(words_).size() < 2) return false;
  const std::vector<Word> words = split_words(command);
  return !words.empty() && words_.starts_with(words.front().text + ' ') && has_typed_words(command, words_);
}

std::vector<Hit> find_among(const std::vector<Document>& documents, std::string_view query) {
  if (is_question(query)) return {};
  TextIndex index(documents);
  index.build();
  std::vector<Hit> hits = index.find(query);
  std::erase_if(hits, [](const Hit& hit) { return !hit.has_all_words; });
  std::int64_t best = 0;
  for (const Hit& hit : hits) best = std::max(best, hit.score);
  for (Hit& hit : hits) {
    const Document& document = documents[hit.document];
    const bool leads = has_typed_words(document.titles.front() + ' ' + document.keywords, query);
    if (leads) hit.score = best;
    hit.score = score_of(hit, preference_for(Kind::Command, false)) + (leads ? 1 : 0);
  }
  base::sort_stably(hits, [](const Hit& a, const Hit& b) { return a.score > b.score; });
  return hits;
}

const char* closest_heading(bool begins_with_question) {
  return begins_with_question ? "Closest questions" : "Closest matches";
}

}  // namespace raftarium::search
