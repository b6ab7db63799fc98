// The built-in glossary, and the search for its terms in texts.

#include "lab/telling/glossary.h"

#include <algorithm>
#include <set>
#include <string>

#include "support/test.h"

namespace raftarium::lab {
namespace {

// Words that need no explanation. If a definition uses another word, add it here if it is plain; otherwise define it
// as a term or choose other words.
const std::string kPlainWords =
    " a accepts acknowledged add added adding adds adopts after again all alone also always an and another answers "
    "are arrives as asking asks at back be become becomes been before began being believe besides between both "
    "bound but by can cannot catch change changed changes check choose client clients clock clocks cluster come "
    "comes command confirms copy could count counts covers crash cut data decide decides decision depends different "
    "differently disk disrupt does each earlier early end etcd even every everything example executed fails fast "
    "figure file finds first for from gets give goes grants grow grows half harm has have hear heard hears higher "
    "highest holds how if immediately in incomplete is it item its itself just keep keeps known last late later "
    "leadership least list local lock long longer look lose lost machine make many match matches may me message "
    "misses more most nearly needs network new next no none not notes nothing number numbered numbers of old on "
    "once one ones only or order other others over own owner paper part per period permanent position power "
    "question raft random rarely reach reaches read reads receives record rejected rejection rejects remember "
    "removing replaces replicas replicates replies request requests resets restarts result retries rule rules run "
    "runs s safe same says sees send sends server servers serves several share short shows side slow so some soon "
    "speed split start starts step still stop stores such support tells than that the their them then there they "
    "this those time to too tries truncates trusts twice two until up use uses wait waiting waits was way were what "
    "when whether which while whose will win with without would write writes written x yet you ";

std::string small(std::string text) {
  std::ranges::transform(text, text.begin(),
                         [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c + 32) : c; });
  return text;
}

// Returns the words of `text` that belong to no term.
std::vector<std::string> words_of(std::string text) {
  for (const TermPlace& place : terms_in(text)) text.replace(place.at, place.size, place.size, ' ');
  std::vector<std::string> words(1);
  for (const char c : small(text)) {
    const bool is_letter = (c >= 'a' && c <= 'z') || c == '-';
    if (is_letter) {
      words.back() += c;
    } else if (!words.back().empty()) {
      words.emplace_back();
    }
  }
  if (words.back().empty()) words.pop_back();
  return words;
}

// Returns the terms of a text as they are written there: "a term|b".
std::string found_in(const std::string& text) {
  std::string all;
  for (const TermPlace& place : terms_in(text)) {
    all += (all.empty() ? "" : "|") + text.substr(place.at, place.size);
  }
  return all;
}

std::string mistake_in_glossary(const std::string& markdown) {
  const auto terms = read_glossary(markdown);
  return terms ? "" : terms.error().message;
}

TEST_CASE("every term is explained in at most two sentences, with a source") {
  EXPECT(glossary().size() >= 40);
  for (const Term& term : glossary()) {
    CAPTURE(term.word);
    EXPECT(term.says.size() > 20);
    EXPECT(term.says.back() == '.');
    std::size_t sentences = 0;
    for (std::size_t i = 0; i < term.says.size(); ++i) {
      const bool ends = i + 1 == term.says.size() || term.says[i + 1] == ' ';
      if (ends && std::string(".?!").contains(term.says[i])) ++sentences;
    }
    EXPECT(sentences <= 2);
    const bool known = term.source.starts_with("Raft paper") ||
                       term.source.starts_with("Ongaro's dissertation §") ||
                       term.source.starts_with("etcd docs, ");
    EXPECT(known);
  }
}

TEST_CASE("no term is explained by words that need an explanation") {
  for (const Term& term : glossary()) {
    for (const std::string& word : words_of(term.says)) {
      EXPECT_MESSAGE(kPlainWords.contains(' ' + word + ' '), term.word, ": ", word);
    }
  }
}

TEST_CASE("every word form belongs to one term") {
  std::set<std::string> seen;
  for (const Term& term : glossary()) {
    EXPECT(term_of(term.word) == &term);
    EXPECT_MESSAGE(seen.insert(small(term.word)).second, term.word);
    for (const std::string& form : term.also) EXPECT_MESSAGE(seen.insert(small(form)).second, form);
  }
}

TEST_CASE("a term is found by its word forms, in upper and lower case") {
  REQUIRE(term_of("term") != nullptr);
  EXPECT(term_of("Terms") == term_of("term"));
  EXPECT(term_of("QUORUM") == term_of("majorities"));
  EXPECT(term_of("MsgHup") == term_of("election"));
  EXPECT(term_of("entries")->word == "entry");
  EXPECT(term_of("ter") == nullptr);
  EXPECT(term_of("") == nullptr);
}

TEST_CASE("terms are found in a text as whole words, the longest first") {
  EXPECT(found_in("Its election timeout ran out, so it asks for votes.") == "election timeout|votes");
  EXPECT(found_in("Leader: S1's LOG (3 entries).") == "Leader|LOG|entries");
  EXPECT(found_in("a pre-vote, no vote") == "pre-vote|vote");
  EXPECT(found_in("terminal catalogue short-term MsgAppResp log_size") == "");
  EXPECT(found_in("“leader” in §5 – follower") == "leader|follower");
  EXPECT(found_in("") == "");
  const auto places = terms_in("the leader");
  REQUIRE(places.size() == 1);
  EXPECT(places[0].at == 4);
  EXPECT(places[0].size == 6);
  EXPECT(places[0].term == term_of("leader"));
}

TEST_CASE("a malformed glossary is refused with the line number") {
  const std::string good =
      "# Words\n\nFor people.\n\n## A group\n\n### leader\n\nLeads,\nand more.\n\n*Paper §5*\n";
  const auto terms = read_glossary(good);
  REQUIRE(terms.ok());
  REQUIRE(terms->size() == 1);
  EXPECT(terms->front().says == "Leads, and more.");
  EXPECT(terms->front().source == "Paper §5");
  EXPECT(mistake_in_glossary("## A\n\nleader\n") == "glossary:3: expected \"### word\", got \"leader\"");
  EXPECT(mistake_in_glossary("## A\n### leader\nHas `code`.\n") ==
         "glossary:3: expected a text without markup, got \"Has `code`.\"");
  EXPECT(mistake_in_glossary("## A\n### leader\nLeads.\n\nPaper\n") ==
         "glossary:5: expected \"*source*\", got \"Paper\"");
  EXPECT(mistake_in_glossary("## A\n### leader\nLeads.\n") ==
         "glossary:3: expected the rest of the last term, got \"\"");
}

}  // namespace
}  // namespace raftarium::lab
