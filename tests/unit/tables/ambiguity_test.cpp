// Notations with two readings: the reader states its choice or refuses, and the form that it suggests works.

#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "base/prng.h"
#include "base/text.h"
#include "support/seeds.h"
#include "support/test.h"
#include "tables/reading.h"

namespace raftarium::tables {
namespace {

// What stands beside the verdict, or in its place.
std::string warnings_of(const base::Result<Reading>& reading) {
  if (!reading) return reading.error().message;
  std::string all;
  for (const std::string& sentence : reading->assumptions) all += sentence + '\n';
  return all;
}

struct Advice {
  const char* text;
  const char* warning;
  const char* rewritten;  // as the warning says
  const char* table;
};

TEST_CASE("each form that a refusal or an assumption suggests is read as meant") {
  const std::vector<Advice> all = {
      {"Leader log: [1:a][2:b][3:c]\nFollower log: [1:a][2:b][3:x]", "write T1:a T2:b",
       "Leader log: [T1:a][T2:b][T3:c]\nFollower log: [T1:a][T2:b]", "Leader: 1:a 2:b 3:c; S2: 1:a 2:b"},
      {"S1: 1:a 2:b 3:c\nS2: 1:a", "write T1:a T2:b", "S1: T1:a T2:b T3:c\nS2: T1:a", "1:a 2:b 3:c; 1:a"},
      {"[1:x=3] [2:y=7] [3:x=1]\n[1:x=3]", "as in 1:a 1:b", "[1:x=3] [1:y=7] [2:x=1]\n[1:x=3]",
       "1:x=3 1:y=7 2:x=1; 1:x=3"},
      {"Log (term, index)\nR0 1,1  1,2  3,3\nR1 1,1  1,2", "such as (1,2)",
       "Log (term, index)\nR0 (1,1)  (1,2)  (3,3)\nR1 (1,1)  (1,2)", "R0: 1 1 3; R1: 1 1"},
      {"R0 | 1-1  1-2  3-3\nR1 | 1-1\n---1---2---3---> log index", "such as (1,2)",
       "R0 | (1,1)  (1,2)  (3,3)\nR1 | (1,1)\n---1---2---3---> log index", "R0: 1 1 3; R1: 1"},
      {"S1: [1,1 1,2]\nS2: [1,1]", "such as (1,2)", "S1: [(1,1) (1,2)]\nS2: [(1,1)]", "1 1; 1"},
      {"S1 | 3 | 1 1 2\nS2 | 2 | 1 1", "\"server | term | log\"",
       "server | term | log\nS1 | 3 | 1 1 2\nS2 | 2 | 1 1", "1 1 2 @3; 1 1 @2"},
      {"S1: 1 1 | 2\nS2: 1 1", "Write it as 1 1 2", "S1: 1 1 2\nS2: 1 1", "1 1 2; 1 1"},
      {"S1: 1 3 -> 1 1 2\nS2: 1 1", "Write one log", "S1: 1 1 2\nS2: 1 1", "1 1 2; 1 1"},
      {"S1: 1 1 2\nS2: \" \" 3", "the terms that it stands for", "S1: 1 1 2\nS2: 1 1 3", "1 1 2; 1 1 3"},
      {"| 1 | 1 |\n|       |\n| 1 |", "- for an empty one", "| 1 | 1 |\n| - |\n| 1 |", "1 1; -; 1"},
      {"│ Leader (term 8) log: │\n│ ┌───┬───┐ │\n│ │ 1 │ 4 │ │\n│   1   2 ← index │\n"
       "│      │\n│ (a) ┌───┬───┐ │\n│     │ 1 │   │ too short │",
       "a frame, remove it",
       "Leader (term 8) log:\n┌───┬───┐\n│ 1 │ 4 │\n  1   2 ← index\n\n(a) ┌───┬───┐\n    │ 1 │   │ too short",
       "1 4; 1"},
      {"S1: 1 1\n...\nS3: 1", "a row with ?", "S1: 1 1\nS2: ?\nS3: 1", "1 1; ?; 1"},
      {"S1: 1 1\nS2:", "Write ? for an unknown", "S1: 1 1\nS2: ?", "1 1; ?"},
      {"S1: 1 1 2\nS2: 1   2", "Write _ for one", "S1: 1 1 2\nS2: 1 _ 2", "1 1 2; 1 _ 2"},
      {"S1 - 1 2\nS2 - 1", "Write _ for one", "S1 _ 1 2\nS2 _ 1", "_ 1 2; _ 1"},
      {"S1,1,,2\nS2,1,,2", "Write _ for a hole", "S1,1,_,2\nS2,1,_,2", "1 _ 2; 1 _ 2"},
      {"1 2 3\n1 1\n1", "begin it with \"index\"", "index 1 2 3\n1 1\n1", "1 1; 1"},
      {"S1: 1 1 T3\nS2: 1 T2", "Write @", "S1: 1 1 @3\nS2: 1 @T2", "1 1 @3; 1 @2"},
      {"S1 (leader in term 1): 1 2\nS2: 1", "\"was\" before", "S1 (was leader in term 1): 1 2\nS2: 1",
       "1 2; 1"},
      {"S1: (1,5) (1,7)\nS2: (1,5) (3,2)", "as in 1:x=5", "S1: 1:x=5 1:x=7\nS2: 1:x=5 3:x=2",
       "1:x=5 1:x=7; 1:x=5 3:x=2"},
      {"S1: nextIndex=4 3 1 1\nS2: 1 1", "brackets around the log", "S1: nextIndex=4 3 [1 1]\nS2: 1 1",
       "1 1; 1 1"},
      {"Rechner Runde Inhalt\nS1 2 2 2\nS2 1 1 1", "put commas between",
       "Rechner,Runde,Inhalt\nS1,2,2 2\nS2,1,1 1", "2 2; 1 1"},
      {"server term priority log\nS1 4 1 1 3\nS2 3 1 1", "commas or bars",
       "server,term,priority,log\nS1,4,1,1 3\nS2,3,1,1", "1 3 @4; 1 @3"},
      {"   1 2 CT\nS1 1 1 3\nS2 1   2", "commas or bars", ",1,2,term\nS1,1,1,3\nS2,1,,2", "1 1 @3; 1 @2"},
      {",1,2,CT\nS1,1,1,3\nS2,1,,2", "a known heading such as \"term\"", ",1,2,term\nS1,1,1,3\nS2,1,,2",
       "1 1 @3; 1 @2"},
      {"server,extra,log\nS1,2,1 1\nS2,3,1", "The numbers under \"extra\" are neither entries",
       "server,term,log\nS1,2,1 1\nS2,3,1", "1 1 @2; 1 @3"},
      {"Server Term Log\nFollower 1 2 1 1\nFollower 2 2 1", "commas or bars",
       "Server|Term|Log\nFollower 1|2|1 1\nFollower 2|2|1", "1 1 @2; 1 @2"},
      {"Server term votedFor log\nS1 3 S1 1 2\nS2 2 1 1", "- for none",
       "Server term votedFor log\nS1 3 S1 1 2\nS2 2 - 1 1", "1 2 @3; 1 1 @2"},
      {"server  term  log\nS1  4  1 3\nS2    1 1\nS3  2  1 2", "- for an empty one",
       "server  term  log\nS1  4  1 3\nS2  -  1 1\nS3  2  1 2", "1 3 @4; 1 1; 1 2 @2"},
      {"Server - term - votedFor - log\nS1 - 3 - S1 - 1 1\nS2 - 2 - - 1", "- for an empty one",
       "Server - term - votedFor - log\nS1 - 3 - S1 - 1 1\nS2 - 2 - - - 1", "1 1 @3; 1 @2"},
      {"server S1 S2\nterm 4 3\nlog 1 1 3 1 1", "a list in brackets",
       "server S1 S2\nterm 4 3\nlog [1 1 3] [1 1]", "1 1 3 @4; 1 1 @3"},
      {"S1 S2 S3\n1 1 1\n2 2", "Write - for an empty cell", "S1 S2 S3\n1 1 1\n- 2 2", "1; 1 2; 1 2"},
      {"Server,log,commit\nS1,1,1,3\nS2,1", "spaces between", "Server,log,commit\nS1,1 1 3,-\nS2,1,-",
       "1 1 3; 1"},
      {"Maszyna;Wpis 1;Wpis 2\n1;1;2\n2;1;1", "\"server\" or \"index\"",
       "server;Wpis 1;Wpis 2\n1;1;2\n2;1;1", "1 2; 1 1"},
      {"Maszyna;Wpis 1;Wpis 2\n1;1;1\n2;2;1", "\"server\" or \"index\"",
       "index;Wpis 1;Wpis 2\n1;1;1\n2;2;1", "Wpis_1: 1 2; Wpis_2: 1 1"},
      {"Server|Committed|Uncommitted\nS1|1 1|2\nS2|1|1", "a column \"log\"", "Server|log\nS1|1 1 2\nS2|1 1",
       "1 1 2; 1 1"},
      {"Server,Alive,Log\nS1,x,1 1\nS2,,1", "yes or no", "Server,Alive,Log\nS1,yes,1 1\nS2,no,1",
       "1 1; 1 (crashed)"},
      {"Alice Bob Carol\nterm 3 3 2\nlog [1,3] [1,1] [1]", "on its own line",
       "Alice: 1 3 @3\nBob: 1 1 @3\nCarol: 1 @2", "Alice: 1 3 @3; Bob: 1 1 @3; Carol: 1 @2"},
      {"S1: [1][1][2]\nS2: [1][X][2]", "after the log and a #", "S1: [1][1][2]\nS2: [1][1][2] # X",
       "1 1 2; 1 1 2"},
      {"S1: [1, 1] stale\nS2: [1]", "# before a remark", "S1: [1, 1] # stale\nS2: [1]", "1 1; 1"},
      {"Leader: [1, 1, 3]\nCase 1 - Follower: [1, 1, 2]", "after one name",
       "Leader: 1 1 3\nFollower: 1 1 2", "Leader: 1 1 3; S2: 1 1 2"},
      {"Before: S1: 1 1 2; S2: 1", "one short name", "S1: 1 1 2; S2: 1", "1 1 2; 1"},
      {"Before: S1: [1, 1, 2]\nS2: [1, 1]\nS3: [1]", "after one name", "S1: 1 1 2\nS2: [1, 1]\nS3: [1]",
       "1 1 2; 1 1; 1"},
      {"S1: 1 1\nS2: 1\nNote: S3 is down.", "on its own line", "S1: 1 1\nS2: 1\nS3: crashed",
       "1 1; 1; ? (crashed)"},
      {"ann 1 1\nbob 1 1\ncid 2 2", "after one name", "S1: 1 1\nS2: 1 1\nS3: 2 2", "1 1; 1 1; 2 2"},
      {"ann 1 2 3\nbob 1 1\ncid 1 1", "name all logs alike", "S1: 1 2 3\nS2: 1 1\nS3: 1 1",
       "1 2 3; 1 1; 1 1"},
      {"Sunucu,1,2\nfra,1,1\nams,1,", "begin it with \"index\"", "index,1,2\nfra,1,1\nams,1,",
       "fra: 1 1; ams: 1"},
      {"S1: 1 1 (uncommitted: 2)\nS2: 1", "as one log", "S1: 1 1 2\nS2: 1", "1 1 2; 1"}};
  for (const Advice& advice : all) {
    const std::string text = advice.text;
    const std::string warnings = warnings_of(reading_of(text));
    INFO(text, "\n", warnings);
    EXPECT(warnings.contains(advice.warning));
    const auto table = parse_table(advice.rewritten);
    EXPECT((table ? to_text(*table) : table.error().message) == advice.table);
  }
}

TEST_CASE("a bare number above the header is not dropped") {
  EXPECT(warnings_of(reading_of("12234\n112\n1 2 3 4 5 <- index\n12\n12\n"))
             .contains("line 1: cannot ignore"));
}

// In `entry`, T stands for the term, I for the index and C for a command.
struct Notation {
  std::string entry;
  std::string between = " ";
  std::size_t first_index = 1;
};

std::string entry_in(const Notation& notation, std::size_t at, raft::Term term) {
  std::string text;
  for (const char c : notation.entry) {
    text += c == 'T'   ? base::text(term)
            : c == 'I' ? base::text(notation.first_index + at)
            : c == 'C' ? base::text(static_cast<char>('a' + at), "=1")
                       : base::text(c);
  }
  return text;
}

TEST_CASE("a random table in an ambiguous notation is read as meant, or comes with a warning") {
  const std::vector<Notation> notations = {{"T"},        {"T", " ", 0}, {"T", " ", 4}, {"[I:C]", ""},
                                           {"I:C"},      {"(I, C)"},    {"T:C"},       {"T,I", "  "},
                                           {"I,T"},      {"T-I", "  "}, {"(T,I)"},     {"(I,T)", " ", 0},
                                           {"T.I"},      {"I/T"},       {"| T |"},     {"| T |", " ", 0},
                                           {"T", " - "}, {"T", "-"},    {"T", " -> "}, {"T", ""}};
  const std::array<const char*, 4> ruler_gaps = {"", " ", "--", " | "};
  base::Prng prng(3);
  const auto below = [&](std::size_t count) { return prng.below(static_cast<std::uint32_t>(count)); };
  for (std::size_t run = 0; run < test::sized(300, 1500, 30'000); ++run) {
    const Notation& notation = notations[below(notations.size())];
    const bool has_names = below(2) == 0;
    std::vector<std::vector<raft::Term>> logs(2 + below(3));
    std::vector<std::string> lines;
    for (std::vector<raft::Term>& log : logs) {
      std::string line = has_names ? base::text('S', lines.size() + 1, ": ") : "";
      for (std::size_t at = 0, term = 1, size = 2 + below(4); at < size; ++at, term += below(2)) {
        log.emplace_back(term);
        line += (at == 0 ? "" : notation.between) + entry_in(notation, at, log.back());
      }
      lines.push_back(line);
    }
    const std::string gap = ruler_gaps[below(ruler_gaps.size())];
    if (!gap.empty()) {
      std::string ruler;
      for (std::size_t at = 0; at < 5; ++at) ruler += base::text(gap, notation.first_index + at);
      lines.insert(lines.begin() + below(lines.size() + 1), ruler + (below(2) == 0 ? " <- index" : ""));
    }
    std::string text;
    for (const std::string& line : lines) text += line + '\n';
    const auto reading = reading_of(text);
    if (!warnings_of(reading).empty()) continue;
    INFO(text, to_text(reading->table));
    EXPECT((gap.empty() || notation.first_index == 1));
    EXPECT(std::ranges::equal(logs, reading->table.rows,
                              [](const auto& log, const Row& row) { return log == row.log; }));
  }
}

}  // namespace
}  // namespace raftarium::tables
