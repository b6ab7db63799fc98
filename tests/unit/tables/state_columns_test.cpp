// Random clusters, written with any of Figure 2's state in any column and with any separator, are read back.

#include <algorithm>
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

class StateTableWriter {
 public:
  explicit StateTableWriter(std::size_t seed) : prng_(seed) {
    separator_ = one_of({",", ", ", ";", "\t", " | ", " & ", " ", "  "});
    const bool has_terms = below(4) > 0;
    const bool has_letters = below(3) == 0;
    table_.rows.resize(2 + below(5));
    for (std::size_t at = 0; at < table_.rows.size(); ++at) {
      Row& row = table_.rows[at];
      std::size_t term = 1;
      for (std::size_t left = at == 1 ? 2 + below(4) : below(6); left > 0; --left)
        row.log.emplace_back(term += below(2));
      if (has_terms) row.term = raft::Term(term + below(3));
      if (has_letters) row.name = std::string(1, static_cast<char>('A' + at));
    }
    add_state(has_terms);
    add_logs();
  }

  const Table& table() const { return table_; }

  std::string text() {
    const bool is_markdown = separator_ == " | " && below(2) == 0;
    const bool pads_left = below(2) == 0;
    std::vector<std::string> lines(table_.rows.size() + 1, is_markdown ? "| " : "");
    for (const Cells& column : columns_) {
      std::size_t width = 0;
      for (const std::string& cell : column) width = std::max(width, cell.size());
      for (std::size_t at = 0; at < lines.size(); ++at) {
        std::string cell = column[at];
        if (separator_[0] == ',' && cell.contains(',')) cell = base::text('"', cell, '"');
        if (separator_ == "  ") cell.insert(pads_left ? 0 : cell.size(), width - cell.size(), ' ');
        if (separator_ == " " && cell.empty()) continue;
        lines[at] += cell + (is_markdown || &column != &columns_.back() ? separator_ : "");
      }
    }
    // Without an outer border, a bar after an empty first cell would look like one.
    if (separator_ == " | " && !is_markdown) {
      for (std::string& line : lines) line.insert(0, line[0] == ' ' ? "-" : "");
    }
    if (is_markdown) lines.insert(lines.begin() + 1, "|---|---|");
    std::string all;
    for (const std::string& line : lines) all += line + '\n';
    return all;
  }

 private:
  using Cells = std::vector<std::string>;

  std::size_t below(std::size_t count) { return prng_.below(static_cast<std::uint32_t>(count)); }
  std::string one_of(const Cells& choices) { return choices[below(choices.size())]; }

  template <class CellOf>
  void add_at(std::size_t place, const Cells& headings, const CellOf& cell_of) {
    Cells column = {one_of(headings)};
    for (std::size_t at = 0; at < table_.rows.size(); ++at) column.push_back(cell_of(at));
    columns_.insert(columns_.begin() + static_cast<std::ptrdiff_t>(place), std::move(column));
  }

  void add_state(bool has_terms) {
    const auto add = [&](const Cells& headings, const auto& cell_of) {
      add_at(below(columns_.size() + 1), headings, cell_of);
    };
    const std::string none = one_of({"-", "null", "none", separator_ == " " ? "nil" : ""});
    const std::string list = one_of(
        {"[4, 3, 2]", "4,3,2", separator_ == " " ? "[3]" : "3", separator_ == " " ? "[4 3]" : "4 3 2"});
    const bool has_ids = below(4) == 0;
    const auto vote = [&](std::size_t) {
      const std::size_t other = below(table_.rows.size());
      return below(3) == 0 ? none : has_ids ? std::to_string(other + 1) : table_.name(other);
    };
    const auto index = [&](std::size_t at) {
      return std::to_string(below(table_.rows[at].log.size() + 1));
    };
    const auto progress = [&](std::size_t at) { return at == 0 ? list : none; };
    add({"Server", "node", "ID"}, [&](std::size_t at) { return table_.name(at); });
    if (has_terms)
      add({"currentTerm", "Term", "Current term"},
          [&](std::size_t at) { return base::text(*table_.rows[at].term); });
    if (!has_terms || below(2) == 0) add({"votedFor", "Voted for", "voted_for"}, vote);
    if (below(3) == 0) add({"leader", "leaderId"}, vote);
    if (below(3) == 0) add({"commitIndex", "commit index"}, index);
    if (below(3) == 0) add({"lastApplied", "Last applied"}, index);
    if (below(3) == 0) add({"nextIndex", "nextIndex[]"}, progress);
    if (below(3) == 0) add({"matchIndex", "matchIndex[]"}, progress);
    if (below(3) == 0)
      add({"role", "State"}, [&](std::size_t) { return one_of({"leader", "Follower", "candidate"}); });
  }

  void add_logs() {
    const std::size_t place = below(columns_.size() + 1);
    if (below(2) == 0) {
      for (std::size_t i = 0; i < 5; ++i) {
        add_at(place + i, {std::to_string(i + 1)}, [&](std::size_t at) {
          return i < table_.rows[at].log.size() ? base::text(table_.rows[at].log[i]) : "";
        });
      }
      return;
    }
    const std::string between = one_of({" ", ",", ", "});
    const bool has_brackets = below(2) == 0;
    add_at(place, {"log", "log[]", "Log entries"}, [&](std::size_t at) {
      std::string log;
      for (const raft::Term term : table_.rows[at].log) log += base::text(log.empty() ? "" : between, term);
      return has_brackets ? '[' + log + ']' : log;
    });
  }

  base::Prng prng_;
  std::string separator_;  // two spaces stand for aligned columns
  Table table_;
  std::vector<Cells> columns_;  // each begins with its heading
};

TEST_CASE("a table is read by its header, with any state in any column and any separator") {
  for (std::size_t seed = 1; seed <= test::sized(300, 2000, 20'000); ++seed) {
    StateTableWriter writer(seed);
    const std::string text = writer.text();
    INFO("seed ", seed, ":\n", text);
    const auto table = parse_table(text);
    EXPECT((table ? to_text(*table) : table.error().message) == to_text(writer.table()));
    EXPECT(resembles_table(text));
  }
}

}  // namespace
}  // namespace raftarium::tables
