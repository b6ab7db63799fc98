#include "tables/reader/entries.h"

#include <algorithm>
#include <array>
#include <functional>
#include <ranges>
#include <utility>

#include "base/strings.h"
#include "base/text.h"
#include "tables/reader/layout.h"

namespace raftarium::tables::reader {

namespace {

using ServerRows = std::vector<ServerRow>;

// Whether there are logs with entries, and all of them satisfy `holds`.
template <class Holds>
bool in_all_logs(const ServerRows& servers, const Holds& holds) {
  bool has_entries = false;
  for (const ServerRow& server : servers) {
    if (server.parsed.entries.empty()) continue;
    if (!holds(server.parsed)) return false;
    has_entries = true;
  }
  return has_entries;
}

void drop_first_entries(ServerRows& servers) {
  for (ServerRow& server : servers) {
    if (!server.parsed.entries.empty()) server.parsed.entries.erase(server.parsed.entries.begin());
  }
}

bool has_list(const ServerRow& server) {
  const std::vector<TextEntry>& entries = server.parsed.entries;
  return std::ranges::adjacent_find(entries, [](const TextEntry& a, const TextEntry& b) {
           return a.run == b.run;
         }) != entries.end();
}

// A spreadsheet or an array of fixed size fills short logs with zeros.
void drop_padding(Sheet& sheet, ServerRows& servers) {
  std::size_t width = 0;
  for (const ServerRow& server : servers) width = std::max(width, server.parsed.entries.size());
  const auto is_zero = [](const TextEntry& entry) {
    return number_in(entry.text) == 0U && entry.command.empty();
  };
  const auto counts_terms_from_zero = [&](const ParsedRow& row) {
    return is_zero(row.entries[0]) && (row.entries.size() == 1 || is_zero(row.entries[1]));
  };
  if (servers.size() < 2 || in_all_logs(servers, counts_terms_from_zero)) return;
  for (ServerRow& server : servers) {
    std::vector<TextEntry>& entries = server.parsed.entries;
    if (entries.empty() || entries.size() < width || !is_zero(entries.back())) continue;
    if (sheet.is_one_line && entries.back().run == 0) continue;  // to_text() writes a final hole as 0
    while (!entries.empty() && (is_zero(entries.back()) || entries.back().is_gap())) entries.pop_back();
    sheet.assume("Zeros at the end of a log are empty cells.");
  }
}

// "| 1 | | 1 | | 2 |" has a box for each entry, and "1 - 1 - 2" has dashes between them.
void drop_spacing(Sheet& sheet, const Header& header, ServerRows& servers) {
  std::size_t gaps = 0;
  std::size_t longest = 0;
  const bool alternate = in_all_logs(servers, [&](const ParsedRow& row) {
    gaps += row.entries.size() / 2;
    longest = std::max(longest, row.entries.size());
    for (std::size_t at = 0; at < row.entries.size(); ++at) {
      if (row.entries[at].is_gap() != (at % 2 == 1) || row.entries[at].text == "_") return false;
    }
    return true;
  });
  if (!alternate || gaps < 2 || longest <= header.indexes.size()) return;
  for (ServerRow& server : servers)
    std::erase_if(server.parsed.entries, [](const TextEntry& entry) { return entry.is_gap(); });
  sheet.assume("The gap after each entry only separates it from the next. Write _ for a hole.");
}

base::Status settle_gaps(Sheet& sheet, const Header& header, ServerRows& servers) {
  // "S1 - 1 1 2", or an empty column after the names.
  const auto begins_with_filler = [&](const ParsedRow& row) {
    const TextEntry& first = row.entries[0];
    return row.label.exists() && consists_of(first.text, "-") &&
           (first.text.empty() ? header.style.columns.empty() : first.run == 0 && row.label.mark != ':');
  };
  const auto begins_with_gap = [](const ParsedRow& row) { return row.entries[0].is_gap(); };
  if (!header.indexes.empty() && header.indexes[0] == 0 && in_all_logs(servers, begins_with_gap)) {
    for (ServerRow& server : servers) {
      if (!server.parsed.entries.empty()) server.parsed.entries[0].term = 0;  // a placeholder, not a hole
    }
  } else if (in_all_logs(servers, begins_with_filler)) {
    drop_first_entries(servers);
    sheet.assume("The gap after each name is not a hole. Write _ for one.");
  }
  drop_spacing(sheet, header, servers);
  const bool has_lists = std::ranges::any_of(servers, has_list);
  for (ServerRow& server : servers) {
    std::vector<TextEntry>& entries = server.parsed.entries;
    if (has_lists && sheet.rows[server.row].separator == '\t')  // those tabs only align the logs
      std::erase_if(entries, [](const TextEntry& entry) { return entry.text.empty(); });
    if (std::ranges::any_of(entries, [&](const TextEntry& entry) {
          return entry.is_gap() ? entry.text != "_" : entry.term == 0U && &entry != entries.data();
        }))
      sheet.assume("The gap or 0 in " + sheet.place(server.row) + " is a hole in the log.");
    if (!has_list(server) || entries.front().run == entries.back().run) continue;
    if (!sheet.is_one_line)
      return sheet.error(
          server.row,
          !server.parsed.refusal.empty()
              ? server.parsed.refusal
              : "expected one log, got several groups of numbers. Write it as 1 1 2, or name the "
                "columns in a header such as \"server | term | log\"");
    sheet.assume("All numbers of " + sheet.place(server.row) + " are entries of one log.");
  }
  return {};
}

// What all pairs have at one of their positions.
struct PairField {
  std::size_t position = 0;
  std::optional<std::uint64_t> first{};  // if it counts up from the same number in each log
  std::uint64_t highest = 0;
  std::uint64_t lowest = kMaxTerm;
  bool repeats = false;  // in neighbouring entries, as terms do
  std::pair<const ServerRow*, std::size_t>
      stray{};  // the log and position of the first pair that does not count up
};

std::optional<PairField> numeric_field(const ServerRows& servers, std::size_t position) {
  PairField field{position};
  for (const ServerRow& server : servers) {
    std::optional<std::uint64_t> before;
    for (std::size_t at = 0; at < server.parsed.entries.size(); ++at) {
      const Texts& fields = server.parsed.entries[at].fields;
      if (fields.empty()) continue;
      const auto number = position < fields.size() ? number_in(fields[position]) : std::nullopt;
      if (!number) return std::nullopt;
      if (!field.first) field.first = *number - at;
      if (field.stray.first == nullptr && *number != *field.first + at) field.stray = {&server, at};
      field.highest = std::max(field.highest, *number);
      field.lowest = std::min(field.lowest, *number);
      if (std::exchange(before, number) == number) field.repeats = true;
    }
  }
  if (field.stray.first != nullptr || field.first > kMaxEntries) field.first.reset();
  return field;
}

std::optional<std::size_t> position_of(Meaning meaning, const Texts& parts) {
  for (std::size_t at = 0; at < parts.size(); ++at) {
    if (meaning_of(parts[at]) == meaning) return at;
  }
  return std::nullopt;
}

// The parts of a pair, if the text names them: "Log (term, index)", "Each entry is term:value."
Texts stated_parts(const Sheet& sheet) {
  Texts texts = {sheet.log_heading};
  for (const TextPart& part : sheet.report.ignored) {
    if (mentions(part.text, " log logs entry entries format ") && !mentions(part.text, " last ") &&
        !has_any(part.text, "?"))
      texts.push_back(part.text);
  }
  for (const std::string& text : texts) {
    for (std::string& word : cut_at(text, ' ')) {
      if (has_any(word, "(")) word.erase(0, word.find('('));
      std::string inside(base::trimmed(word, "()[]<>.,:"));
      if (has_any(inside, ",") && !has_any(word.substr(0, 1), kOpeningBrackets)) continue;
      std::ranges::replace(inside, ':', ',');
      if (word.starts_with('(')) std::ranges::replace(inside, '/', ',');
      Texts parts = cut_at(inside, ',');
      if (parts.size() > 1 && !has_any(inside, kDigits) && position_of(Meaning::Term, parts)) return parts;
    }
  }
  return {};
}

void split_pairs(ServerRows& servers, std::size_t term, std::optional<std::size_t> index) {
  for (ServerRow& server : servers) {
    for (TextEntry& entry : server.parsed.entries) {
      if (entry.fields.empty()) continue;
      entry.term = number_in(std::exchange(entry.fields[term], {}));
      if (index) entry.index = number_in(std::exchange(entry.fields[*index], {}));
      entry.command = joined({joined(entry.fields, " "), entry.command}, " ");
    }
  }
}

base::Status settle_pairs(Sheet& sheet, ServerRows& servers) {
  constexpr std::array<const char*, 3> kOrdinals = {"first", "second", "third"};
  std::string example;
  std::size_t row = 0;
  for (const ServerRow& server : servers) {
    const std::vector<TextEntry>& entries = server.parsed.entries;
    const auto pair = std::ranges::find_if(entries | std::views::reverse,
                                           [](const TextEntry& entry) { return !entry.fields.empty(); });
    if (pair == entries.rend()) continue;
    if (consists_of(pair->text, "0123456789.:/, ") &&
        std::ranges::any_of(entries, [](const TextEntry& entry) { return entry.term.has_value(); }))
      return sheet.error(server.row, expected(kEntryForms, pair->text));
    if (!example.empty()) continue;
    example = pair->text;
    row = server.row;
  }
  if (example.empty()) return {};
  const Texts parts = stated_parts(sheet);
  if (const auto term = position_of(Meaning::Term, parts)) {
    const auto index = position_of(Meaning::Index, parts);
    const std::string form = '(' + excerpt(joined(parts, ", ")) + ')';
    if (!numeric_field(servers, *term) || (index && !numeric_field(servers, *index)))
      return sheet.error(row, expected("entries of the form " + form, example));
    sheet.assume("Each entry has the form " + form + ", as the text says.");
    split_pairs(servers, *term, index);
    return {};
  }
  std::vector<PairField> numbers;
  for (std::size_t position = 0; position < kOrdinals.size(); ++position) {
    if (const auto field = numeric_field(servers, position)) numbers.push_back(*field);
  }
  const bool has_choice = numbers.size() > 1;
  std::optional<std::size_t> index;
  const auto counter = std::ranges::min_element(numbers, [](const PairField& a, const PairField& b) {
    return a.first.value_or(kMaxTerm) < b.first.value_or(kMaxTerm);
  });
  // In "{1 101} {2 205}" and "1:100, 2:101" the terms happen to count up, and the large numbers are commands.
  constexpr std::uint64_t kLarge = 100;
  const bool has_values =
      numbers.size() == 2 &&
      (example[0] == '{' ? std::max(numbers[0].highest, numbers[1].highest) >= kLarge
                         : numbers[0].highest < kLarge && numbers[1].lowest >= kLarge &&
                               !has_any(example, ".") && !(numbers[0].first && numbers[1].repeats));
  if (has_choice && counter->first && !has_values) {
    index = counter->position;
    numbers.erase(counter);
  }
  if (numbers.empty() || (has_choice && !index && !has_values && example[0] != '{' &&
                          consists_of(example, "0123456789.:/, ()[]<>"))) {
    // The part that counts up for longest is meant as the index.
    decltype(PairField::stray) stray{};
    for (const PairField& field : numbers) {
      if (stray.first == nullptr || (field.stray.first != nullptr && field.stray > stray))
        stray = field.stray;
    }
    const auto [server, at] = stray;
    return sheet.error(
        server == nullptr ? row : server->row,
        expected(
            "a term with an index that counts up, or with a command that cannot be a term, as in 1:x=5",
            server == nullptr ? example : server->parsed.entries[at].text));
  }
  const std::size_t term = std::ranges::min_element(

                               numbers, {}, &PairField::highest)
                               ->position;
  if (has_choice) {
    sheet.assume(base::text("In \"", excerpt(example), "\", the ", kOrdinals[term], " part is the term",
                            index
                                ? base::text(". The ", kOrdinals[*index], " counts up, so it is the index.")
                                : ", and the rest is the command."));
  }
  split_pairs(servers, term, index);
  return {};
}

// Among entries such as "[3:T1]", the "T?" of "[3:T?]" is no command, and so the 3 is no term.
base::Status check_marked_terms(const Sheet& sheet, const ServerRows& servers) {
  bool has_marked_terms = false;
  base::Status status;
  for (const auto& [row, parsed] : servers) {
    for (const TextEntry& entry : parsed.entries) {
      has_marked_terms = has_marked_terms || (number_in(entry.command) && has_any(entry.text, "T"));
      if (entry.command.starts_with('T') && !has_any(entry.command, "abcdefghijklmnopqrstuvwxyz"))
        status = sheet.error(row, expected(kEntryForms, entry.command));
    }
  }
  return has_marked_terms ? status : base::Status();
}

// A rising number before a marked term, as in "[10:T1][11:T1]", is its index. After the term, it may be a command.
void settle_numbers_beside_terms(Sheet& sheet, ServerRows& servers) {
  bool all_lead = true;
  const bool all_rise = in_all_logs(servers, [&](const ParsedRow& row) {
    std::optional<std::uint64_t> before;
    for (const TextEntry& entry : row.entries) {
      if (entry.is_gap()) continue;
      const auto number = number_in(entry.command);
      if (entry.index || !number || number <= before || !mentions(entry.text, " t term ") ||
          mentions(entry.text, " command cmd op "))
        return false;
      before = number;
      all_lead = all_lead && entry.text.find_first_of(kDigits) < entry.text.find_first_of("Tt");
    }
    return true;
  });
  if (!all_rise) return;
  if (!all_lead) return sheet.assume("The number after each term is a command, not an index.");
  sheet.assume("The number before each term is its index.");
  for (ServerRow& server : servers) {
    for (TextEntry& entry : server.parsed.entries) {
      if (!entry.is_gap()) entry.index = number_in(std::exchange(entry.command, {}));
    }
  }
}

// Words after the last entry are a command only if the entries before it have commands too.
base::Status settle_commands(const Sheet& sheet, ServerRows& servers) {
  const bool has_commands = !in_all_logs(servers, [](const ParsedRow& row) {
    return row.entries.size() < 2 || row.entries[0].command.empty();
  });
  for (ServerRow& server : servers) {
    std::vector<TextEntry>& entries = server.parsed.entries;
    const bool all_have = std::ranges::none_of(
        entries, [](const TextEntry& entry) { return entry.term && entry.command.empty(); });
    for (TextEntry& entry : entries) {
      if (entry.bond == TextEntry::Bond::Certain || (has_commands && all_have)) continue;
      if (entry.bond == TextEntry::Bond::BareWord &&
          (&entry != &entries.back() || entry.command.size() < (has_any(entry.command, kDigits) ? 4U : 3U)))
        return sheet.error(server.row, expected(kEntryForms, entry.command));
      const auto position = static_cast<std::size_t>(&entry - entries.data()) + 1;
      server.parsed.remarks.push_back(
          {std::exchange(entry.command, {}), position, entry.has_enclosed_command});
    }
  }
  return {};
}

// In "[1:a][2:b][3:c]", the numbers are more often indexes than terms.
base::Status doubt_counting_terms(Sheet& sheet, const Header& header, const ServerRows& servers) {
  if (header.style.spells_terms || position_of(Meaning::Term, stated_parts(sheet))) return {};
  const ServerRow* longest = servers.data();
  bool all_count = true;
  bool all_rise = true;
  for (const ServerRow& server : servers) {
    const std::vector<TextEntry>& entries = server.parsed.entries;
    const auto is_clear = [](const TextEntry& entry) {
      return entry.index || mentions(entry.text, " t term ");
    };
    if (std::ranges::any_of(entries, is_clear)) return {};
    const std::vector<std::uint64_t> terms = server.parsed.terms();
    all_count = all_count && counts_up(terms);
    all_rise = all_rise && std::ranges::adjacent_find(terms, std::greater_equal<>()) == terms.end();
    if (entries.size() > longest->parsed.entries.size()) longest = &server;
  }
  const std::vector<TextEntry>& entries = longest->parsed.entries;
  if (entries.size() < 2) return {};
  const bool has_commands = !entries[1].command.empty();
  if (!all_rise || (!has_commands && entries.size() < (all_count ? 3U : 4U))) return {};
  // A table on one line may come from to_text().
  if (has_commands && all_count && entries.size() > 2 && !sheet.is_one_line && header.indexes.empty())
    return sheet.error(
        longest->row,
        "expected the term of each entry, got numbers that count up like indexes. If they are terms, "
        "write T1:a T2:b. Otherwise put each entry's term in their place, as in 1:a 1:b");
  sheet.assume("The numbers in the logs are terms, not indexes, although they rise with each entry.");
  return {};
}

base::Result<std::uint64_t> first_index(const Sheet& sheet, const Header& header,
                                        const ServerRows& servers) {
  std::optional<std::uint64_t> first;
  if (!header.indexes.empty()) first = header.indexes[0];
  std::size_t source = header.row.value_or(0);
  for (const Ruler& ruler : header.rulers) {
    if (first && first != ruler.first)
      return sheet.error(ruler.row, base::text("expected indexes from ", *first,
                                               " as above, got them from ", ruler.first));
    first = ruler.first;
    source = ruler.row;
  }
  for (const ServerRow& server : servers) {
    for (std::size_t at = 0; at < server.parsed.entries.size(); ++at) {
      const TextEntry& entry = server.parsed.entries[at];
      if (!entry.index) continue;
      if (!first) {
        first = std::max<std::uint64_t>(*entry.index, at) - at;
        source = server.row;
      }
      if (*entry.index != *first + at)
        return sheet.error(server.row, expected(base::text("index ", *first + at), entry.text));
    }
  }
  if (first > kMaxEntries)
    return sheet.error(source, base::text("expected a first index up to ", kMaxEntries, ", got ", *first));
  return first.value_or(1);
}

void begin_at_index_one(Sheet& sheet, std::uint64_t first, bool has_indexes, ServerRows& servers) {
  const auto begins_with_zero = [&](const ParsedRow& row) {
    return row.entries[0].term == 0U && (!sheet.is_one_line || row.entries[0].run > 0);
  };
  if ((first == 0 || !has_indexes) && first <= 1 && in_all_logs(servers, begins_with_zero)) {
    drop_first_entries(servers);
    return sheet.assume("The entry of term 0 with which each log begins is a placeholder at index 0.");
  }
  if (first == 0)
    sheet.assume(
        "The table counts indexes from 0. The answers count from 1, so its index 0 is their index 1.");
  if (first <= 1) return;
  std::optional<std::uint64_t> lowest;
  for (const ServerRow& server : servers) {
    const std::vector<std::uint64_t> terms = server.parsed.terms();
    if (!terms.empty() && terms[0] != 0) lowest = std::min(lowest.value_or(terms[0]), terms[0]);
  }
  for (ServerRow& server : servers) {
    std::vector<TextEntry>& entries = server.parsed.entries;
    if (!server.parsed.unknown)
      entries.insert(entries.begin(), static_cast<std::size_t>(first - 1), {.term = lowest.value_or(1)});
  }
  sheet.assume(base::text("Before index ", first, ", all logs have the same entries, of term ",
                          lowest.value_or(1), "."));
}

// Patterns that are legal, but more often mean something else.
void note_other_readings(Sheet& sheet, const Header& header, const ServerRows& servers) {
  const auto longest = std::ranges::max_element(servers, [](const auto& a, const auto& b) {
    return a.parsed.entries.size() < b.parsed.entries.size();
  });
  std::vector<std::uint64_t> firsts;
  for (const auto& [row, parsed] : servers) {
    if (!parsed.entries.empty() && !parsed.label.exists()) firsts.push_back(parsed.terms()[0]);
    if (parsed.entries.size() > 1 && number_in(parsed.entries[0].text) &&
        parsed.entries.back().text.starts_with('T'))
      sheet.assume("The last term of " + sheet.place(row) + " is an entry. Write @ before a current term.");
    if (parsed.label.series == "1" && parsed.label.mark == 0 &&
        !(header.row && Tokens(sheet.rows[*header.row].cells[0])[0].meaning == Meaning::Server))
      sheet.assume("The first number of each row names a server, and is not an entry or an index.");
    if (!header.indexes.empty() && parsed.entries.size() > header.indexes.size())
      sheet.assume("All numbers of " + sheet.place(row) +
                   " are entries, although the header has fewer indexes.");
    // Without a header, the longest log shows where the columns are.
    const TextRow& top = sheet.rows[header.indexes.empty() ? longest->row : *header.row];
    const bool has_columns =
        header.indexes.empty() ? sheet.rows[row].plain.contains("  ") : !is_digit(top.plain[0]);
    const auto cells = top.separator == ' ' && has_columns
                           ? words_under(top, sheet.rows[row], parsed.label.tokens)
                           : std::nullopt;
    const Tokens headings(top.plain);
    for (std::size_t at = 0; cells && at + 1 < cells->size(); ++at) {
      if (headings[at].is_number() && (*cells)[at].empty() && term_in((*cells)[at + 1]))
        sheet.assume("The spaces in " + sheet.place(row) + " are not a hole. Write _ for one.");
    }
  }
  if (servers.size() < 2) return;
  const auto step = [&](std::size_t at) {
    return sheet.rows[servers[at].row].line - sheet.rows[servers[at - 1].row].line;
  };
  for (std::size_t at = 2; at < servers.size(); ++at) {
    if (!servers[at].parsed.label.exists() && step(at) > step(1))
      sheet.assume("The same table continues in " + sheet.place(servers[at].row) + ".");
  }
  if ((firsts.size() == servers.size() && counts_up(firsts)) ||
      in_all_logs(servers, [](const ParsedRow& row) {
        return row.entries.size() > 1 && row.entries[0].term > row.entries[1].term;
      }))
    sheet.assume("The first number of each row is an entry, not a server's number or its current term.");
  const bool are_single =
      in_all_logs(servers, [](const ParsedRow& row) { return row.entries.size() == 1; });
  if (are_single && !in_all_logs(servers, [](const ParsedRow& row) { return row.entries[0].term <= 10U; }))
    sheet.assume("Each log has a single entry. If each digit is an entry, put spaces between them.");
  if (are_single && firsts.size() == servers.size())
    sheet.assume("Each line is a server with one entry, not an entry of one log.");
}

}  // namespace

base::Status settle_entries(Sheet& sheet, const Header& header, std::vector<ServerRow>& servers) {
  drop_padding(sheet, servers);
  if (auto status = settle_gaps(sheet, header, servers); !status) return status;
  if (auto status = settle_pairs(sheet, servers); !status) return status;
  if (auto status = check_marked_terms(sheet, servers); !status) return status;
  settle_numbers_beside_terms(sheet, servers);
  if (auto status = settle_commands(sheet, servers); !status) return status;
  if (auto status = doubt_counting_terms(sheet, header, servers); !status) return status;
  const auto first = first_index(sheet, header, servers);
  if (!first) return first.error();
  if (!sheet.is_one_line) note_other_readings(sheet, header, servers);
  begin_at_index_one(sheet, *first, !header.indexes.empty() || !header.rulers.empty(), servers);
  return {};
}

}  // namespace raftarium::tables::reader
