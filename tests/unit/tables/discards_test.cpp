// Known logs, written in many forms with labels, remarks and text around them: the reader gives exactly those logs, or
// refuses the table.

#include <string>
#include <utility>
#include <vector>

#include "base/prng.h"
#include "base/text.h"
#include "support/seeds.h"
#include "support/test.h"
#include "tables/reading.h"

namespace raftarium::tables {
namespace {

using Strings = std::vector<std::string>;
using Logs = std::vector<std::vector<raft::Term>>;

// In `entry`, % stands for the term and ^ for the index.
struct LogForm {
  std::string open;
  std::string entry;
  std::string between;
  std::string close;
};

class PastedTableWriter {
 public:
  // Without `has_traps`, nothing that the reader has to discard is like a log.
  PastedTableWriter(std::size_t seed, bool has_traps)
      : prng_(seed), has_traps_(has_traps), logs_(2 + below(4)) {
    for (std::vector<raft::Term>& log : logs_) {
      const bool may_be_short = has_traps && &log != &logs_[1];
      std::size_t term = has_traps ? 1 + below(2) : 1;
      for (std::size_t left = may_be_short ? below(6) : 2 + below(4); left > 0; --left) {
        log.emplace_back(term);
        term += log.size() > 1 || has_traps ? below(2) : 0;
      }
    }
  }

  const Logs& logs() const { return logs_; }
  // Whether an entry was replaced by something that is not a term, so that only a refusal is right.
  bool is_damaged() const { return is_damaged_; }

  std::string text() {
    const std::vector<Strings> families = {
        {"S1", "S2", "S3", "S4", "S5"},
        {"Server 1", "Server 2", "Server 3", "Server 4", "Server 5"},
        {"n0", "n1", "n2", "n3", "n4"},
        {"A", "B", "C", "D", "E"},
        {"Node A", "Node B", "Node C", "Node D", "Node E"},
        {"alice", "bob", "carol", "dave", "erin"},
        {"Leader", "Follower A", "Follower B", "Follower C", "Follower D"}};
    const std::vector<LogForm> forms = {{"", "%", " ", ""},         {"", "T%", " ", ""},
                                        {"[", "%", ", ", "]"},      {"[", "%", " ", "]"},
                                        {"", "[%]", "", ""},        {"", "[t%]", " ", ""},
                                        {"", "(i=^,t=%)", " ", ""}, {"", "%:x=7", " ", ""},
                                        {"", "%", " -> ", ""},      {"[", "{Term:% Index:^}", " ", "]"}};
    const Strings& names = families[below(families.size())];
    const LogForm& form = forms[below(forms.size())];
    const std::string mark = one_of({": ", ":   ", " ", " = ", " log: "});
    const std::string bullet = one_of({"", "", "", "- ", "> ", "• "});
    const std::size_t trapped = has_traps_ ? below(logs_.size()) : logs_.size();
    std::string all =
        one_of({"", "", "Quiz 2\n", "Figure 7: Logs of the servers\n", "Problem 3 (10 points)\n",
                "can someone check this?\n", "Current term: 7\n", "```\n"});
    for (std::size_t at = 0; at < logs_.size(); ++at) {
      const std::size_t trap = at == trapped ? below(4) : 4;
      // One draw per statement, because compilers evaluate arguments in different orders.
      all.append(bullet).append(trap < 2 ? label() : "").append(names[at]).append(mark);
      all += log_text(logs_[at], form, trap == 2);
      all += (trap == 3 ? remark_with_numbers() : plain_remark()) + '\n';
    }
    return all + one_of({"", "", "Page 4 of 12\n", "Which entries are committed?\n", "nextIndex: 4 3 2\n",
                         "commitIndex = 2\n", "Who can win term 9? [2 marks]\n"});
  }

 private:
  std::size_t below(std::size_t count) { return prng_.below(static_cast<std::uint32_t>(count)); }
  std::string one_of(const Strings& choices) { return choices[below(choices.size())]; }

  std::string label() {
    return one_of({"Before: ",  "After the crash: ", "(c) ",      "c) ",
                   "Case 1 - ", "Step 2: ",          "Figure 8 ", "t=0 ",
                   "Q3. ",      "[10:15] ann: ",     "Note: ",    "% ",
                   "now ",      "State: ",           "Term 3: ",  "raft.go:42: ",
                   "Answer: ",  "Total: ",           "Index: ",   "=> ",
                   "e.g. ",     "Vorher: ",          "(old) ",    "ok so "});
  }

  std::string plain_remark() {
    return one_of({"", "", "", "", " # stale", " <- up to date", " (commit=1)", " // 2 entries behind"});
  }

  std::string remark_with_numbers() {
    return one_of({" (was 1 1 3)", " # before: [1, 2]", " <- next 2 entries", " indices 1..3", " (index 3)",
                   " was: 1 1 3", " ci=2", " (lag: 2)", " commit 1", " old: [1]", " -> later 1 2",
                   " votes: 1 2"});
  }

  std::string log_text(const std::vector<raft::Term>& log, const LogForm& form, bool may_be_damaged) {
    if (log.empty()) return one_of({"[]", "-", "(empty)"});
    // A word after the last entry is a remark, unless it is enclosed like an entry.
    const bool is_enclosed =
        !form.open.empty() || (form.entry.size() > 2 && form.entry[0] != '%' && log.size() > 2);
    const std::size_t damaged = may_be_damaged && is_enclosed ? below(log.size()) : log.size();
    is_damaged_ = is_damaged_ || damaged < log.size();
    std::string text = form.open;
    for (std::size_t at = 0; at < log.size(); ++at) {
      std::string entry;
      for (const char c : form.entry)
        entry += c == '%' ? base::text(log[at]) : c == '^' ? base::text(at + 1) : base::text(c);
      if (at == damaged) {
        const std::string word = one_of({"X", "x", "conflict", "??", "new entry"});
        entry = form.entry.size() > 2 ? base::text(entry.front(), word, entry.back()) : word;
      }
      text += (at == 0 ? "" : form.between) + entry;
    }
    return text + form.close;
  }

  base::Prng prng_;
  bool has_traps_;
  bool is_damaged_ = false;
  Logs logs_;
};

Logs logs_in(const Table& table) {
  Logs logs;
  for (const Row& row : table.rows) logs.push_back(row.log);
  return logs;
}

TEST_CASE(
    "a random table with a label, a remark or a word in an entry's place is read exactly, or refused") {
  for (std::size_t seed = 1; seed <= test::sized(300, 1000, 50'000); ++seed) {
    PastedTableWriter writer(seed, true);
    const std::string text = writer.text();
    const auto table = parse_table(text);
    if (table)
      EXPECT_MESSAGE((!writer.is_damaged() && logs_in(*table) == writer.logs()), text, to_text(*table));
  }
}

TEST_CASE("a random table among text that is unlike a log is read") {
  for (std::size_t seed = 1; seed <= test::sized(100, 300, 20'000); ++seed) {
    PastedTableWriter writer(seed, false);
    const std::string text = writer.text();
    const auto table = parse_table(text);
    EXPECT_MESSAGE((table && logs_in(*table) == writer.logs()), text,
                   table ? to_text(*table) : table.error().message);
  }
}

std::string table_or_error(const std::string& text) {
  const auto table = parse_table(text);
  return table ? to_text(*table) : table.error().message;
}

TEST_CASE("a remark that is not known to be harmless is refused, and is ignored after a #") {
  for (const std::string remark :
       {"(idx 3: term 3)", "(entry 3 has term 3)", "<- also has an entry from term 3", "[no-op]", "two",
        "②", "(10 more entries)", "(x3)", "(X)", "(2 uncommitted)", "(+2 more)", "(disk wiped)",
        "(abgestürzt)", "(leader, one more)", "extra=3", "(status: x3)", "(state 3x)", "(role: +2)"}) {
    const std::string said = table_or_error("S1: 1 1 2\nS2: 1 1 " + remark + "\nS3: 1");
    INFO(remark, ": ", said);
    EXPECT(said.starts_with("line 2: cannot ignore"));
    EXPECT(said.contains("after the log and a #"));
    const std::string comment = remark.substr(remark.starts_with("<- ") ? 3 : 0);
    EXPECT(table_or_error("S1: 1 1 2\nS2: 1 1 # " + comment + "\nS3: 1") == "1 1 2; 1 1; 1");
  }
}

TEST_CASE("a row for several servers is refused, unless they are numbered") {
  for (const std::string name : {"Two followers",
                                 "Followers",
                                 "Others",
                                 "Nodes A and B",
                                 "A and B",
                                 "A/B",
                                 "A-C",
                                 "A to C",
                                 "Node A-C",
                                 "1-3",
                                 "F1-3",
                                 "etcd-0..2",
                                 "node-a-node-c",
                                 "Follower x2",
                                 "each follower",
                                 "alice bob",
                                 "Ann Bo Cy",
                                 "AB",
                                 "BC",
                                 "Node ABC"})
    EXPECT_MESSAGE(table_or_error("Leader: 1 1 2\n" + name + ": 1 1").contains("S2-S3: 1 1"), name);
  EXPECT(table_or_error("Leader: 1 1 2\nS2-S3: 1 1") == "Leader: 1 1 2; S2: 1 1; S3: 1 1");
  EXPECT(table_or_error("one: 1 1; others: 1") == "one: 1 1; others: 1");  // as in a link
}

TEST_CASE("ordinary names are not taken for several servers") {
  using Names = std::pair<const char*, const char*>;
  for (const Names& names : {Names{"node 1", "node 2"},
                             {"etcd0", "etcd1"},
                             {"NY", "SF"},
                             {"DE", "FR"},
                             {"II", "IV"},
                             {"abe", "bob"},
                             {"New-York", "Boston"},
                             {"Old leader", "New leader"},
                             {"us east 1", "us east 2"},
                             {"Node A", "Node B"}}) {
    const auto table = parse_table(base::text(names.first, ": 1 1\n", names.second, ": 1"));
    EXPECT_MESSAGE((table && table->rows.size() == 2), std::string(names.first));
  }
  EXPECT_FALSE(parse_table("ab: 1 1\nc: 1").ok());
}

TEST_CASE("names with a hyphen are single servers") {
  for (const std::string table :
       {"etcd-0: 1 1; etcd-1: 1", "node-a: 1 1; node-b: 1", "dc1-2: 1 1; dc2-3: 1",
        "us-east-1a: 1 1; us-east-1b: 1", "ip-10-0-0-1: 1 1; ip-10-0-0-2: 1"})
    EXPECT(table_or_error(table) == table);
}

TEST_CASE("an ignored column has only values, harmless remarks and comments") {
  const std::vector<std::pair<std::string, std::string>> tables = {
      {"server,log,notes\nS1,1 1 2,\nS2,1 1,", "\nS3,1,"},
      {"server,1,2,3,notes\nS1,1,1,2,\nS2,1,1,,", "\nS3,1,,,"},
      {"index,S1,S2,S3,notes\n1,1,1,1,\n2,1,1,,", "\n3,2,,,"},
      {"index,S1,S2,S3\n1,1,1,1\n2,1,1,\n3,2,,\nnotes,,", ","}};
  for (const auto& [before, after] : tables) {
    const std::string table(before);
    INFO(table);
    for (const char* cell : {"x3", "one more", "has a no-op too", "led in 2"})
      EXPECT_MESSAGE(table_or_error(base::text(before, cell, after)).contains("cannot ignore"), cell);
    for (const char* cell : {"stale", "# one more"})
      EXPECT(table_or_error(base::text(before, cell, after)) == "1 1 2; 1 1; 1");
  }
}

TEST_CASE("a number that may stand for further entries or servers is refused") {
  for (const char* text :
       {"S1: 1 1 2\nS2: 1 1 (lastIndex=4)", "server,log,length\nS1,1 1 2,7\nS2,1 1,6",
        "server,log,extra\nS1,1 1 2,\nS2,1 1,3", "server,log,count\nleader,1 1 2,1\nfollower,1 1,4",
        "S1: 1 1 2\nS2: 1 1 (commit=4)", "S1: 1 1 2\nS2: 1 1 (commit 1, lastApplied 3)",
        "server,log,commitIndex\nS1,1 1 2,2\nS2,1 1,3", "S1: 1 1 2\nS2: 1 1\ncommitIndex = 4",
        "server,log,extra\nS1,1 1 2,2\nS2,1 1,3", "server,term,log,more\nS1,3,1 1 2,2\nS2,3,1 1,3",
        "S1: 1 1 2 extra=2\nS2: 1 1 extra=3"})
    EXPECT_MESSAGE(table_or_error(text).contains("cannot ignore"), std::string(text));
  for (const char* text :
       {"S1: 1 1 2 (lastIndex=3)\nS2: 1 1 (lastIndex=2)", "S1: 1 1 2 (commit=3)\nS2: 1 1 (commit=2)",
        "S1: 1 1 2\nS2: 1 1\ncommitIndex = 3",
        "server,log,timeout,port\nS1,1 1 2,150,7001\nS2,1 1,220,7002"})
    EXPECT_MESSAGE(table_or_error(text) == "1 1 2; 1 1", std::string(text));
}

TEST_CASE("a first log is not lost as the commands of a title, or as a title") {
  for (const char* text : {"Problem 3 (10 points)\nA = -\nB = 2 2\nC = 1 1",
                           "Quiz 2\nA = 1\nB = 1 2\nC = 1 1", "~1: A, 2: B\n1: A\n1: A, 3: C"}) {
    const auto table = parse_table(text);
    EXPECT_MESSAGE((!table || table->rows.size() == 3), std::string(text));
  }
}

TEST_CASE("a short row is not lost behind a label") {
  for (const char* text :
       {"Note: Leader 2:x=7\nFollower A 2:x=7 3:x=7", "Total: Leader 2:x=7\nFollower A 2:x=7\nFollower B -",
        "n0 log: []\ne.g. n1 log: 2:x=7 2:x=7", "Index: Server 1 []\nServer 2 1 1",
        "Index: A [1]\nB [2, 3, 4]", "Index: alice 1\nbob 1 2\ncarol 1 1",
        "=> Server 1: 2\nServer 2: 1 1 1 2\nServer 3: 2", "Index: Server 1: (empty)\nServer 2: [1 1 2 2]",
        "Index: Server 1:   2 # stale\nServer 2:   1 -> 1", "Index: Server 1 2\nServer 2 1 1",
        "Before: alice 1\nbob 2 3 3", "alice [] votes: 1 2\nbob [1 1 2]\ncarol [1]",
        "ok so carol 1 (commit=1)\nalice 2 3\nbob 2 2", "n0 (empty)\ne.g. n1 1:x=7 2:x=7"}) {
    const std::string said = table_or_error(text);
    INFO(std::string(text), "\n", said);
    EXPECT(said.starts_with("line 1: cannot ignore"));
    EXPECT(said.contains("such as \"S1: 1 "));
  }
}

TEST_CASE("a row with a name and square brackets is never ignored") {
  for (const char* text :
       {"alice: [x]\nbob: [1 2]\ncarol: [1]", "Leader [2 2]\nFollower A [conflict 2]",
        "Leader: [??]\nFollower A: [1, 2]\nFollower B: [1]",
        "Leader [X]\nFollower A [1 2 3 3]\nFollower B [1]", "Leader: [2 3 4 4]\nFollower A: [new entry 3]"})
    EXPECT_MESSAGE(!parse_table(text).ok(), std::string(text));
}

TEST_CASE("a line that reports a crash is refused, unless the server's row has it too") {
  for (const std::string line :
       {"Crashed: S1", "Down: 1", "Offline: Server 1", "The crashed server is S1."}) {
    INFO(line);
    EXPECT(table_or_error("S1: 1 1 2\nS2: 1 1\nS3: 1\n" + line).contains("S1: 1 1 2 (crashed)"));
    EXPECT(table_or_error("S1: 1 1 2 (crashed)\nS2: 1 1\nS3: 1\n" + line) == "1 1 2 (crashed); 1 1; 1");
  }
}

TEST_CASE("a crash among other words is refused") {
  for (const std::string remark :
       {"(just crashed)", "(crashed old leader)", "(stale, down)", "(restarted, then crashed)",
        "(crashed, not restarted)", "# crashed after the write", "(restarted, crashed)",
        "(crashed, restarted, crashed)", "(crashed) (restarted)", "# crashed, restarted in term 3",
        "# crashed, comes back later", "(follower, leader crashed)", "(follower) (the leader is down)",
        "(leader; follower crashed)", "follower, leader crashed"}) {
    const std::string said = table_or_error("S1: 1 1 2\nS2: 1 1 " + remark);
    INFO(said);
    EXPECT(said.starts_with("line 2"));
    EXPECT(said.contains("whether the server is down"));
  }
  EXPECT_FALSE(parse_table("S1: (term 1) (term 1)\nS2: (term 1) (term 3, crashed)").ok());
  EXPECT_FALSE(parse_table("server,log,note\nS1,1 1 2,old leader crashed\nS2,1 1,").ok());
}

TEST_CASE("the refusal of a crash quotes the remark in its own order") {
  EXPECT(table_or_error("S1: 1 1 2 (restarted, crashed)\nS2: 1 1").contains("from \"restarted, crashed\""));
}

TEST_CASE("the refusal of an index that does not count up names its line and entry") {
  const std::string said =
      table_or_error("Leader: [1:1] [2:1] [3:2] [4:2]\nFollower: [1:1] [2:1] [5:2] [6:2]");
  INFO(said);
  EXPECT(said.starts_with("line 2"));
  EXPECT(said.ends_with("got \"[5:2]\""));
}

}  // namespace
}  // namespace raftarium::tables
