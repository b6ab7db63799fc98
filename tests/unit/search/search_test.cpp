// Real questions find their answers, and a query without a known word finds nothing.

#include "search/search.h"

#include <algorithm>
#include <fstream>
#include <set>

#include "base/prng.h"
#include "classroom/answers/answers.h"
#include "classroom/catalog/library.h"
#include "classroom/exercises/exercise.h"
#include "embedded/chapters.h"
#include "embedded/lessons.h"
#include "search/gallery.h"
#include "support/test.h"

namespace raftarium::search {
namespace {

bool is_among_first(std::size_t count, Kind kind, const std::string& name, const std::string& query) {
  const std::vector<Result> results = find(query, count);
  return std::ranges::any_of(results, [&](const Result& result) {
    return result.item->kind == kind && result.item->name == name;
  });
}

std::string first_link(const std::string& query) {
  const std::vector<Result> results = find(query);
  return results.empty() ? "" : results.front().item->link;
}

}  // namespace

TEST_SUITE("search") {
  TEST_CASE("a real question has its answer among the first three results") {
    std::ifstream file("tests/unit/search/questions.tsv");
    int asked = 0;
    for (std::string line; std::getline(file, line);) {
      if (line.starts_with('#')) continue;
      const std::size_t tab = line.find('\t');
      const std::string id = line.substr(tab + 1, line.rfind('\t') - tab - 1);
      EXPECT_MESSAGE(is_among_first(3, Kind::Answer, id, line.substr(0, tab)), line);
      ++asked;
    }
    EXPECT(asked >= 62);
  }

  TEST_CASE(
      "every answer is the first result for its question, and among the first three for its other wordings") {
    for (const lab::Chapter& chapter : classroom::chapters()) {
      for (const lab::Answer& answer : chapter.answers) {
        EXPECT(first_link(answer.question) == "?answer=" + answer.id);
        for (const std::string& phrasing : answer.phrasings)
          EXPECT_MESSAGE(is_among_first(3, Kind::Answer, answer.id, phrasing), answer.id, ": ", phrasing);
      }
    }
  }

  TEST_CASE("word forms, typing errors and other names are forgiven") {
    for (const char* query : {"votedFor", "voted for", "voted_for", "VOTEDFOR", "when is votdFor cleard"})
      EXPECT_MESSAGE(is_among_first(1, Kind::Answer, "voted-for-cleared", query), std::string(query));
    for (const char* query :
         {"the leader dies", "leader crashed", "what if the master fails?", "leadr crahses"})
      EXPECT_MESSAGE(is_among_first(3, Kind::Answer, "failover", query), std::string(query));
    for (const char* query : {"WAL", "write-ahead log"})
      EXPECT_MESSAGE(is_among_first(3, Kind::Answer, "wal", query), std::string(query));
    EXPECT(is_among_first(3, Kind::Answer, "next-and-match", "matchIndex"));
    EXPECT(is_among_first(3, Kind::Answer, "byzantine", "byzan"));
  }

  TEST_CASE("it finds every kind of thing, and a title comes first") {
    EXPECT(first_link("Be the server").starts_with("?exercise=play_"));
    EXPECT(first_link("Be the server: the leader") == "?exercise=play_leader");
    EXPECT(is_among_first(kUsualResults, Kind::Exercise, "votes_in_figure_7", "figure 7"));
    std::set<Kind> kinds;
    for (const Item& item : built_in_items()) {
      kinds.insert(item.kind);
      EXPECT_FALSE(item.link.empty());
      EXPECT_MESSAGE(!item.text.empty(), item.title);
      EXPECT_MESSAGE(is_among_first(4, item.kind, item.name, item.title), item.title);
    }
    EXPECT(kinds.size() == static_cast<std::size_t>(Kind::Command) + 1);
  }

  TEST_CASE("nothing is close unless it has a main word of the query") {
    for (const char* query :
         {"how do I bake a cake", "Why not use a spatula?", "qwertzuiop", "?", "", "领导者是怎么选出来的"})
      EXPECT_MESSAGE(find(query).empty(), std::string(query));
    for (const char* query :
         {"Who won the election in France?", "kubernetes ingress timeout", "What is Raft?"})
      EXPECT_MESSAGE(!find(query).empty(), std::string(query));
  }

  TEST_CASE("a symptom finds its answer") {
    EXPECT(first_link("livelock") == "?answer=no-progress");
    EXPECT(first_link("What happens to running pods when etcd loses quorum?") == "?answer=minority");
  }

  TEST_CASE("a few unknown words do not hide a good answer") {
    EXPECT(first_link("How does Raft reduce chances of election failure due to split vote?") ==
           "?answer=random-timeouts");
    EXPECT(first_link("Why can't a malicious person take over a server, or forge incorrect messages?") ==
           "?answer=byzantine");
  }

  TEST_CASE("typed words match the beginnings of words, and of names and their parts") {
    for (const char* query : {"", "prevote", "PreVote", "pre_vote", "vote", "on pre"})
      EXPECT_MESSAGE(has_typed_words("PreVote on", query), std::string(query));
    for (const char* query : {"revote", "votes", "prevote off"})
      EXPECT_MESSAGE(!has_typed_words("PreVote on", query), std::string(query));
  }

  TEST_CASE("commands must have every word, and a question finds none") {
    const std::vector<Document> commands{{{"Crash S1"}}, {{"Crash S2"}}, {{"Heal the network"}, "repair"}};
    EXPECT(find_among(commands, "crash").size() == 2);
    REQUIRE(find_among(commands, "s2 CRA").size() == 1);
    EXPECT(find_among(commands, "s2 CRA").front().document == 1);
    EXPECT(find_among(commands, "repair").size() == 1);
    EXPECT(find_among(commands, "crash network").empty());
    EXPECT(find_among(commands, "why crash S1?").empty());
  }

  TEST_CASE("an index that is built in bounded parts equals one that is built at once") {
    std::vector<Document> documents;
    for (const Item& item : built_in_items()) documents.push_back({{item.title}, item.keywords, item.text});
    TextIndex at_once(documents);
    const std::size_t all_bytes = at_once.build();
    TextIndex in_parts(documents);
    std::size_t bytes = 0;
    while (!in_parts.is_complete()) {
      const std::size_t part = in_parts.build(kBytesPerPart);
      EXPECT(part <= kBytesPerPart);
      bytes += part;
    }
    EXPECT(bytes == all_bytes);
    const auto scores = [](const std::vector<Hit>& hits) {
      std::vector<std::pair<std::size_t, std::int64_t>> all;
      all.reserve(hits.size());
      for (const Hit& hit : hits) all.emplace_back(hit.document, hit.score);
      return all;
    };
    for (const Item& item : built_in_items())
      EXPECT_MESSAGE(scores(in_parts.find(item.title)) == scores(at_once.find(item.title)), item.title);

    discard_index();
    std::size_t parts = 0;
    for (; !is_prepared(); ++parts) prepare_part();
    EXPECT(parts > all_bytes / kBytesPerPart);
  }

  TEST_CASE("a chapter is short enough to be read in one frame") {
    for (const embedded::File& file : embedded::chapters::files().subspan(1))  // all that the search reads
      EXPECT_MESSAGE(file.text().size() <= 64'000, std::string(file.name));
  }

  TEST_CASE("the gallery's descriptions are those of the files when they are read in full") {
    for (const GalleryEntry& entry : gallery_entries()) {
      INFO(entry.name);
      if (entry.kind == Kind::Scenario && entry.name != classroom::kNewClusterName)
        EXPECT(entry.description == classroom::built_in_scenario(entry.name)->description);
      if (entry.kind == Kind::Exercise)
        EXPECT(entry.description == classroom::find_exercise(entry.name)->task);
      if (entry.kind != Kind::Lesson) continue;
      const auto bytes = embedded::lessons::find(entry.name + ".md");
      const auto lesson = lab::parse_lesson(entry.name + ".md", std::string(bytes.begin(), bytes.end()));
      EXPECT(entry.description == lab::plain_text(lesson->text));
      std::string steps;
      for (const lab::LessonStep& step : lesson->steps) steps += step.title + ". ";
      EXPECT(entry.text == steps);
    }
  }

  TEST_CASE("any bytes are a query") {
    base::Prng prng(1);
    const auto below = [&](std::size_t bound) { return prng.below(static_cast<std::uint32_t>(bound)); };
    const std::vector<Item>& items = built_in_items();
    for (int round = 0; round < 500; ++round) {
      std::string query = items[below(items.size())].text;
      for (std::uint32_t changes = below(40); changes > 0; --changes)
        query[below(query.size())] = static_cast<char>(below(256));
      query.resize(below(query.size() + 1));
      EXPECT(find(query).size() <= kUsualResults);
    }
  }
}

}  // namespace raftarium::search
