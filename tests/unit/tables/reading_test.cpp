// Tables as people paste them: none is misread, and each line is accounted for.

#include "tables/reading.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "base/prng.h"
#include "base/text.h"
#include "support/seeds.h"
#include "support/test.h"
#include "tables/table_link.h"
#include "typed.h"

namespace raftarium::tables {
namespace {

struct PastedForm {
  std::string name;
  std::string text{};
  std::string table{};
  std::string said{};
};

std::vector<PastedForm> pasted_forms() {
  const std::string tab = "⇥";
  std::vector<PastedForm> forms;
  std::ifstream file("tests/unit/tables/forms.txt");
  for (std::string line; std::getline(file, line);) {
    for (std::size_t at = line.find(tab); at != std::string::npos; at = line.find(tab))
      line.replace(at, tab.size(), "\t");
    if (line.starts_with("#### ")) {
      forms.push_back({line.substr(5)});
    } else if (line.starts_with(">>>> ")) {
      forms.back().table = line.substr(5);
    } else if (line.starts_with("!!!! ")) {
      forms.back().said = line.substr(5);
    } else if (!forms.empty() && forms.back().table.empty()) {
      forms.back().text += line + '\n';
    }
  }
  REQUIRE(forms.size() >= 60);
  return forms;
}

std::string all_said(const base::Result<Reading>& reading) {
  if (!reading) return reading.error().message;
  std::string said;
  for (const TextPart& part : reading->ignored) said += describe(part) + '\n';
  for (const std::string& sentence : reading->assumptions) said += sentence + '\n';
  return said;
}

std::string table_or_refusal(const base::Result<Reading>& reading) {
  return reading ? to_text(reading->table) : "refused";
}

TEST_CASE("titles, headers, totals and page numbers are reported, and do not become servers") {
  for (const auto& entry : std::filesystem::directory_iterator("tests/unit/tables/pasted")) {
    std::ifstream file(entry.path());
    std::string text;
    std::getline(file, text, '\0');
    auto reading = reading_of(text);
    INFO(text, all_said(reading));
    REQUIRE(reading.ok());
    EXPECT(resembles_table(text));
    for (Row& row : reading->table.rows) row = {.log = row.log};
    EXPECT(to_text(reading->table) == "1 1 2; 1 1; 1 3");
    const auto lines =
        static_cast<std::size_t>(std::ranges::count(text, '\n')) - (!text.contains("\n\n") ? 0 : 1);
    if (reading->assumptions.empty()) EXPECT(reading->servers.size() + reading->ignored.size() == lines);
  }
}

TEST_CASE("pasted tables are read as they are meant, or refused by name") {
  const std::vector<PastedForm> forms = pasted_forms();
  std::size_t read = 0;
  for (const PastedForm& form : forms) {
    const auto reading = reading_of(form.text);
    INFO(form.name, ": ", all_said(reading));
    EXPECT(table_or_refusal(reading) == form.table);
    EXPECT(all_said(reading).contains(form.said));
    if (!reading) continue;
    ++read;
    EXPECT(resembles_table(form.text));
    EXPECT(typed(to_text(reading->table)) == reading->table);
    EXPECT(read_table(link_of(reading->table))->table == reading->table);
  }
  EXPECT(100 * read >= 85 * forms.size());
}

TEST_CASE("a table without the whole logs of voters, or at odds with its own words, is refused") {
  for (const auto& [text, why] : std::initializer_list<std::pair<const char*, const char*>>{
           {"|Server|currentTerm|Last log entry (term, index)|\n|S1|3|(3,5)|\n|S2|3|(2,7)|", "whole logs"},
           {"Node,Log term,Log index\nA,3,5\nB,2,5", "whole logs"},
           {"Server,Term,Last entry\nS1,3,5\nS2,2,7", "whole logs"},
           {"Node,Term,Entries\nA,3,5\nB,2,7", "whole logs"},
           {"Node,Term,Log (length)\nA,3,2\nB,3,1", "whole logs"},
           {"Server,Term 1,Term 2,Term 3\nA,3,2,1\nB,3,2,0", "one for each term"},
           {"The last entries are:\nA: (3,5)\nB: (2,7)", "whole logs"},
           {"Server,Role,Log\nS1,leader,1 1 3\nS2,learner,1 1", "voters"},
           {"Server,Voter,Log\nS1,yes,1 1 3\nS2,no,1 1", "line 3"},
           {"S1: 1 1 3\nS2: 1 1 (non-voting)", "voters"},
           {"Leader: 1 1 3\nLearner: 1 1", "voters"},
           {"S1 (leader in term 1): 1 1 2\nS2 (leader in term 2): 1 1 2", "earlier role"},
           {"Server,Log (term:index)\nS1,1:1 2:1\nS2,1:1", "index 2"}}) {
    const auto reading = reading_of(text);
    const std::string said = all_said(reading);
    const std::string input = text;
    INFO(input, said);
    EXPECT(!reading.ok());
    EXPECT(said.contains(why));
  }
}

TEST_CASE("a sign that may stand for entries, or would join two numbers, is refused") {
  for (const char* text : {"S1: 1 1 2\nS2: \" \" 3", "S1: 1 1\nS2: \"",
                           "1 1 2\n\" \" \"",        "S1,1,1,2\nS2,\",\",3",
                           "S1,1\nS2,\"\"\"\"",      "| S1 | 1 | 1 |\n| S2 | '' | 2 |",
                           "ann: 1 1\nbob: ”",       "A 1 1 2\nB ● ● 2",
                           "fra,ams\n〃,1\n1,1\n2,", "S1,1 3\nS2,\"\"\" 3\"",
                           "S1,1 3\nS2,\"1 \"\"\"",  "S1: 1*3 2\nS2: 1",
                           "S1: 1₁ 1₂\nS2: 1₁",      "S1: $1_{2}$\nS2: 1",
                           "S1: 1\\2\nS2: 1",        "S1: 1 1 <s>2</s>\nS2: 1",
                           "S1: 1 1\nS2: ______",    "S1: (1,1) (2,?)\nS2: (1,1)",
                           "S1: 1 1 # 2\nS2: 1",     "S1: 1 1\n1 2 <- index\nS2: 1 1\n2 3 <- index"})
    EXPECT_MESSAGE(!reading_of(text).ok(), std::string(text));
}

TEST_CASE("a ditto mark of dashes or commas is not read as a hole") {
  for (const char* mark : {"-\"-", "--\"--", "—„—", "-||-", ",,"}) {
    for (const std::string& text :
         {base::text("S1: 1 1 2\nS2: ", mark), base::text("S1: 1 1 2\nS2: ", mark, ' ', mark, " 3"),
          base::text("S1\t1\t1\t2\nS2\t1\t", mark, "\t3")}) {
      const auto reading = reading_of(text);
      EXPECT_MESSAGE((!reading.ok() && all_said(reading).contains("ditto mark")), text);
    }
  }
  EXPECT(to_text(reading_of("S1 ,1,1\nS2 ,,").value().table) == "1 1; -");
}

TEST_CASE("columns that may be terms are read as indexes only with a warning") {
  const auto reading = reading_of("server,term1,term2,term3\nA,1,1,2\nB,1,1,0");
  EXPECT(reading.ok());
  EXPECT(all_said(reading).contains("not a count of entries"));
}

TEST_CASE("a column that says who has crashed is not reported as ignored") {
  for (const char* text : {"Server | Log | Crashed\nS1 | 1 1 | yes\nS2 | 1 | no",
                           "Server | Alive? | Term | Log\nS1 | no | 2 | 1 1\nS2 | yes | 2 | 1",
                           "Server | 1 | 2 | Crashed\nS1 | 1 | 1 | yes\nS2 | 1 | | no"}) {
    const auto reading = reading_of(text);
    INFO(text, all_said(reading));
    REQUIRE(reading.ok());
    EXPECT(reading->table.rows[0].crashed);
    EXPECT(!all_said(reading).contains("not part of the logs"));
  }
}

TEST_CASE("a title and a footer in any language leave a pasted table as it is") {
  for (const PastedForm& form : pasted_forms()) {
    const auto reading =
        reading_of("Hajautetut järjestelmät\n\n" + form.text + "\nKuka voi voittaa vaalin?\n");
    INFO(form.name, ": ", all_said(reading));
    EXPECT(table_or_refusal(reading) == form.table);
    if (reading) EXPECT((all_said(reading).contains("Hajautetut") && all_said(reading).contains("Kuka")));
  }
}

TEST_CASE("a damaged table is refused, or is read back unchanged") {
  const std::vector<PastedForm> forms = pasted_forms();
  base::Prng prng(1);
  const auto below = [&](std::size_t count) { return prng.below(static_cast<std::uint32_t>(count)); };
  for (std::size_t run = 0; run < test::sized(500, 3000, 100'000); ++run) {
    std::string text = forms[below(forms.size())].text;
    const std::string& other = forms[below(forms.size())].text;
    const std::string piece = other.substr(below(other.size()), run % 7);
    text.replace(below(text.size()), run % 5, piece);
    INFO(text);
    if (const auto table = parse_table(text)) REQUIRE(typed(to_text(*table)) == *table);
  }
}

// The offsets of some digits that are the term of one entry: another digit there changes only that term.
std::vector<std::size_t> term_offsets(const PastedForm& form) {
  std::vector<std::size_t> offsets;
  const std::string& text = form.text;
  const auto is_digit = [&](std::size_t at) {
    return at < text.size() && text[at] >= '0' && text[at] <= '9';
  };
  for (std::size_t at = 0, digits = text.size(); at < text.size() && form.table != "refused"; ++at) {
    if (!is_digit(at) || is_digit(at - 1) || is_digit(at + 1) || text[at] == '9') continue;
    if (++digits % test::sized(4, 4, 1) != 0) continue;
    const auto changed = parse_table(std::string(text).replace(at, 1, "9"));
    if (!changed) continue;
    Table table = *changed;
    std::size_t count = 0;
    for (Row& row : table.rows) {
      count += static_cast<std::size_t>(std::ranges::count(row.log, raft::Term(9)));
      std::ranges::replace(row.log, raft::Term(9), raft::Term(static_cast<std::uint64_t>(text[at] - '0')));
    }
    if (count == 1 && to_text(table) == form.table) offsets.push_back(at);
  }
  return offsets;
}

// What the reading of a changed text says, and that of the original does not.
std::string newly_said(const Reading& reading, const Reading& original) {
  std::string said;
  const std::string before = all_said(original);
  for (const TextPart& part : reading.ignored) {
    if (!before.contains(describe(part))) said += part.text + '\n';
  }
  for (const std::string& sentence : reading.assumptions) {
    if (!before.contains(sentence)) said += sentence + '\n';
  }
  return said;
}

bool is_aligned(const PastedForm& form) { return form.name.contains("aligned"); }

// Before words, these signs begin a remark. "#1" at the start of a line is a name.
bool begins_comment(const std::string& sign, const std::string& text, std::size_t at) {
  const std::string rest = text.substr(at, text.find('\n', at) - at);
  return std::string(" # % // → <- = ✓ ✗ ❌ ").contains(' ' + sign + ' ') &&
         (rest.find_first_of("abcdefghijklmnopqrstuvwxyzS") != std::string::npos ||
          (sign == "#" && (at == 0 || text[at - 1] == '\n')));
}

TEST_CASE("a stray sign in a log is refused, or is reported and leaves the table as it is") {
  const std::vector<std::string> signs = {
      "\"", "'", "''", "“", "”", "’",  "′",   "〃",     "*", "**", "`", "$", "!", "^", "~",
      "~~", "+", "%",  "#", "?", "??", "...", "…",      "⋯", "•",  "●", "■", "▲", "✓", "✗",
      "❌", "★", "°",  "×", "²", "§",  "↑",   "\u0336", "(", "[",  "]", "{", "}", "<", ">"};
  base::Prng prng(1);
  const auto below = [&](std::size_t count) { return prng.below(static_cast<std::uint32_t>(count)); };
  std::size_t tried = 0;
  for (const PastedForm& form : test::some_of(pasted_forms())) {
    const std::vector<std::size_t> offsets = term_offsets(form);
    const auto original = reading_of(form.text);
    for (std::size_t run = 0; run < test::sized(6, 8, 100) && !offsets.empty(); ++run, ++tried) {
      const std::string& sign = signs[below(signs.size())];
      const std::size_t at = offsets[below(offsets.size())];
      const std::string term = form.text.substr(at, 1);
      const std::vector<std::string> marked = {sign, sign + term, term + sign, base::text(sign, ' ', term),
                                               base::text(term, ' ', sign)};
      const std::size_t way = below(marked.size());
      const std::string text = std::string(form.text).replace(at, 1, marked[way]);
      const auto reading = reading_of(text);
      const auto makes = [&](const char* notation) { return text.find(notation, at - 1) <= at + 2; };
      if (!reading || makes("=>") || makes("<-") || makes("->") || makes("<<") || (way == 0 && sign == "?"))
        continue;
      INFO(text, all_said(reading));
      if (begins_comment(sign, text, at)) {
        EXPECT((way == 0 || to_text(reading->table) == form.table ||
                !newly_said(*reading, *original).empty()));
        continue;
      }
      EXPECT(newly_said(*reading, *original).contains(sign));
      // The sign may change the table in place of a term, or if it shifts a column or ends a list early.
      const bool breaks_list = sign.find_first_of("[]{}") != std::string::npos && form.text.contains('[');
      if (way > 0 && !is_aligned(form) && !breaks_list) EXPECT(to_text(reading->table) == form.table);
    }
  }
  EXPECT(tried > 150);
}

TEST_CASE("a sign with a meaning is reported wherever it is put into a log") {
  const std::vector<std::string> signs = {"-", "--", "—", ".", "·", "∅", "→", "<-", "=", "//", "()"};
  base::Prng prng(2);
  const auto below = [&](std::size_t count) { return prng.below(static_cast<std::uint32_t>(count)); };
  for (const PastedForm& form : test::some_of(pasted_forms())) {
    const std::vector<std::size_t> offsets = term_offsets(form);
    const auto original = reading_of(form.text);
    for (std::size_t run = 0; run < test::sized(3, 3, 50) && !offsets.empty(); ++run) {
      const std::string& sign = signs[below(signs.size())];
      const std::size_t at = offsets[below(offsets.size())] + 1;
      const bool has_blank = form.text[at] == ' ' || form.text[at] == '\n';
      const std::string text = std::string(form.text).insert(at, ' ' + sign + (has_blank ? "" : " "));
      const auto reading = reading_of(text);
      const bool is_used = begins_comment(sign, text, at) || is_aligned(form);  // there, as an empty cell
      if (!reading || (is_used && to_text(reading->table) == form.table)) continue;
      INFO(text, all_said(reading));
      EXPECT(!newly_said(*reading, *original).empty());
    }
  }
}

TEST_CASE("a vertical tab ends a line, as in text from slides") {
  EXPECT(table_or_refusal(reading_of("S1: 1 1\vS2: 1")) == "1 1; 1");
  EXPECT(table_or_refusal(reading_of("S1 S2\n1 1\n\v\n2 3\n")) == "1 2; 1 3");
}

TEST_CASE("a table with a control character on a line of its own is refused, or is read back unchanged") {
  for (const PastedForm& form : test::some_of(pasted_forms())) {
    for (char control = 0; control < ' '; ++control) {
      std::string text = form.text;
      text.insert(text.find('\n') + 1, std::string{control, '\n'});
      INFO(text);
      if (const auto table = parse_table(text)) REQUIRE(typed(to_text(*table)) == *table);
    }
  }
}

TEST_CASE("a correction makes a line a server, or drops it") {
  const std::string text = "1 2 3\nS1 1 1\nS2 1\nspare 4";
  const Reading first = reading_of(text).value();
  const auto corrected = [&](const TextPart& part, bool is_server) {
    return table_or_refusal(reading_of(text, {{part.id.value(), is_server}}));
  };
  EXPECT(corrected(first.ignored.at(0), true) == "line1: 1 2 3; S1: 1 1; S2: 1");
  EXPECT(corrected(first.ignored.at(1), true) == "S1: 1 1; S2: 1; spare: 4");
  EXPECT(corrected(first.servers.at(0), false) == "S2: 1");
  EXPECT(table_or_refusal(reading_of("S1: 1 1\nS2: 1\nThe leader was S1.", {{0, false}})) == "S2: 1");
}

TEST_CASE("the logs of real clusters do not resemble tables") {
  for (const char* folder : {"tests/logs/inputs", "tests/unit/logs/products"}) {
    for (const auto& entry : std::filesystem::recursive_directory_iterator(folder)) {
      if (!entry.is_regular_file()) continue;
      std::ifstream file(entry.path());
      std::string text;
      std::string line;
      for (int count = 0; count < 5 && std::getline(file, line); ++count) {
        text += line + '\n';
        if (text[0] != '{') EXPECT_MESSAGE(!resembles_table(text), text);
      }
    }
  }
}

TEST_CASE("a table with a mistake resembles a table, and other text does not") {
  EXPECT(resembles_table("1 1 2; 1 x; 1 3"));
  for (
      const char* text :
      {"", "1 1 2", "Dear all,\nsee you in room 3 at 10.", "raftarium: 8\ntitle: Two\nseed: 1\nmembers: 3",
       "2024-05-01 12:00:01 raft: 1 became leader at term 2\n2024-05-01 12:00:02 raft: 2 became follower at term 2"})
    EXPECT_MESSAGE(!resembles_table(text), std::string(text));
}

}  // namespace
}  // namespace raftarium::tables
