#include "tables/reading.h"

#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"
#include "base/writing_systems.h"
#include "tables/reader/caveats.h"
#include "tables/reader/discards.h"
#include "tables/reader/entries.h"
#include "tables/reader/groups.h"
#include "tables/reader/layout.h"
#include "tables/reader/signs.h"
#include "tables/reader/state_columns.h"

namespace raftarium::tables {

namespace {

// A name must be safe to print, and must be read back as itself.
bool can_name_row(const std::string& name) {
  const auto fits = [](char c) { return sim::is_name_byte(c) && c != '@' && c != '[' && c != ']'; };
  if (base::character_count(name) > sim::kMaxNameLength || !std::ranges::all_of(name, fits) ||
      base::printable(name) != name || reader::has_bullet(name) || reader::names_a_group(name) ||
      reader::consists_of(name, "-_:"))
    return false;
  const reader::Tokens tokens(name + ": 1");
  const reader::Label again = reader::label_of(tokens, {});
  return again.name == name && again.meaning != reader::Meaning::Variable &&
         again.meaning != reader::Meaning::Index && tokens[0].meaning != reader::Meaning::Index;
}

bool is_alphanumeric(char c) { return reader::is_letter(c) || reader::is_digit(c); }
bool stays_in_command(char c) { return is_alphanumeric(c) || reader::has_any("=+-./", {&c, 1}); }

// One word that is read back as itself, and is equal for "x ← 3" and "x=3".
std::string command_word(const std::string& command) {
  std::string word;
  bool is_apart = false;
  for (const char c : base::printable(command)) {
    const bool stays = stays_in_command(c);
    if (stays && is_apart && !word.empty() && is_alphanumeric(c) && is_alphanumeric(word.back()))
      word += '_';
    if (stays) word += c;
    is_apart = !stays;
  }
  word.erase(word.find_last_not_of('=') + 1);
  return word.empty() || reader::Tokens(word)[0].is_name() ? word : '#' + word;
}

base::Result<Row> row_of_parsed(const reader::ParsedRow& parsed) {
  if (!parsed.refusal.empty()) return base::Error{parsed.refusal};
  if (parsed.unknown && !parsed.entries.empty())
    return base::Error{"expected either terms or ? for a wholly unknown log, got both"};
  if (parsed.entries.size() > kMaxEntries)
    return base::Error{
        base::text("expected at most ", kMaxEntries, " entries, got ", parsed.entries.size())};
  for (const auto& [remark, position, is_enclosed] : parsed.remarks) {
    for (const std::string& part : reader::cut_at(remark, ',')) {
      if (reader::tells_non_voter(part)) return base::Error{reader::expected(reader::kOnlyVoters, part)};
    }
    const bool stands_for_entries = reader::is_among(" ditto idem etc etc. ", remark);
    if (stands_for_entries ||
        (!parsed.has_log && !parsed.unknown && reader::meaning_of(remark) != reader::Meaning::Role))
      return base::Error{reader::expected(reader::kEntryForms, remark)};
  }
  Row row{.name = parsed.label.name, .unknown = parsed.unknown, .crashed = parsed.crashed};
  if (parsed.term) row.term = raft::Term(*parsed.term);
  for (const reader::TextEntry& entry : parsed.entries) {
    if (entry.term > kMaxTerm)
      return base::Error{reader::expected(base::text("a term up to ", kMaxTerm), entry.text)};
    if (!entry.command.empty() && !reader::can_be_command(entry.command))
      return base::Error{reader::expected(reader::kEntryForms, entry.text)};
    const std::string command = entry.term > 0U ? command_word(entry.command) : "";
    if (base::character_count(command) > kMaxCommandLength)
      return base::Error{reader::expected(
          base::text("a command of at most ", kMaxCommandLength, " characters"), entry.command)};
    row.set_command(row.log.size(), command);
    row.log.emplace_back(entry.term.value_or(0));
  }
  return row;
}

// A remark can change what its author meant by the row: "(+2 more)", "(disk wiped)".
void ignore_remarks(reader::Sheet& sheet, const reader::ServerRow& server) {
  using Place = reader::Discard::Place;
  for (const auto& [remark, position, is_enclosed] : server.parsed.remarks) {
    // In "Before: ann: 1 1 2", the field "ann: 1" has taken the first entry.
    const bool may_have_entry =
        position > 0 ||
        (remark.contains(": ") && reader::Tokens(remark)[0].meaning == reader::Meaning::None);
    const bool is_between = may_have_entry && position < server.parsed.entries.size();
    sheet.ignore(sheet.rows[server.row].line, remark, "a remark",
                 is_enclosed  ? Place::InEntry
                 : is_between ? Place::BetweenEntries
                              : Place::Remark);
    if (reader::meaning_of(remark) != reader::Meaning::Role) {
      sheet.assume("The ignored remarks add no entry, remove none, and mark no server as crashed.");
    } else if (server.parsed.term && reader::mentions(remark, " leader ")) {
      sheet.assume("Roles are ignored, so any server may have been the leader of any term.");
    }
  }
}

base::Status add_server(reader::Sheet& sheet, const reader::ServerRow& server) {
  const reader::TextRow& text = sheet.rows[server.row];
  Table& table = sheet.report.table;
  auto row = row_of_parsed(server.parsed);
  if (!row) return sheet.error(server.row, row.error().message);
  if (!row->name.empty() && !can_name_row(row->name))
    return sheet.error(server.row, reader::expected("a short name of letters and digits", row->name));
  const std::size_t at = table.rows.size();
  if (row->name == sim::name(raft::NodeId(at + 1))) row->name.clear();
  table.rows.push_back(std::move(*row));
  for (std::size_t other = 0; other < at; ++other) {
    if (table.name(other) == table.name(at))
      return sheet.error(server.row, reader::expected("another name than that of " +
                                                          sheet.place(*sheet.report.servers[other].id),
                                                      table.name(at)));
  }
  sheet.report.servers.push_back({text.line, reader::excerpt(text.source), "", server.row});
  ignore_remarks(sheet, server);
  for (const std::string& sentence : server.parsed.assumptions) sheet.assume(sentence);
  const std::string source = reader::excerpt(text.source);
  for (const std::string& sign : server.parsed.signs) sheet.signs.push_back({text.line, sign, source});
  for (const reader::TextEntry& entry : server.parsed.entries) {
    for (const char& c : entry.command) {
      if (!stays_in_command(c) && !reader::has_any(" _#,:()", {&c, 1}))
        sheet.signs.push_back({text.line, {c}, source});
    }
  }
  const std::string& padding = server.parsed.padding;
  if (!padding.empty() && !server.parsed.entries.empty())
    sheet.ignore(text.line, padding, "empty cells after the log", reader::Discard::Place::Remark);
  if (reader::has_any(padding, ".") || padding.contains("·"))
    sheet.assume("A dot is an empty cell, and does not stand for further entries.");
  if (!server.parsed.has_log && !server.parsed.unknown && !sheet.is_one_line)
    sheet.assume("A row without entries is an empty log. Write ? for an unknown one.");
  return {};
}

// A line that the user made a server may have no usable name, or would take that of the next row.
void name_added_servers(const reader::Sheet& sheet, const Corrections& corrections,
                        std::vector<reader::ServerRow>& servers) {
  for (reader::ServerRow& server : servers) {
    std::string& name = server.parsed.label.name;
    const auto collides = [&](const reader::ServerRow& other) {
      return &other != &server && (name.empty() ? other.parsed.label.series == reader::kUsualSeries
                                                : other.parsed.label.name == name);
    };
    if (corrections.contains(server.row) &&
        ((!name.empty() && !can_name_row(name)) || std::ranges::any_of(servers, collides)))
      name = base::text("line", sheet.rows[server.row].line);
  }
}

// A message of a real cluster may parse as a row too, but with a year or a time as an entry, or with long remarks.
bool is_usual_log(const reader::ParsedRow& row) {
  constexpr std::uint64_t kUnusualTerm = 1000;
  constexpr std::size_t kLongRemarks = 80;
  const auto is_unusual = [&](const reader::TextEntry& entry) {
    return entry.term >= kUnusualTerm || reader::is_time_stamp(entry.text) ||
           (entry.bond == reader::TextEntry::Bond::BareWord && reader::has_any(entry.command, " ")) ||
           entry.fields.empty() != row.entries[0].fields.empty();
  };
  std::size_t remarks = 0;
  for (const reader::Remark& remark : row.remarks) remarks += remark.text.size() + 1;
  return row.is_log() && !row.is_prose() && remarks <= kLongRemarks &&
         std::ranges::none_of(row.entries, is_unusual);
}

}  // namespace

base::Result<Reading> reading_of(std::string_view text, const Corrections& corrections) {
  auto sheet = reader::sheet_of(text);
  if (!sheet) return sheet.error();
  if (auto status = reader::arrange_by_server(*sheet); !status) return status.error();
  reader::expand_groups(*sheet);
  const auto header = reader::header_of(*sheet, corrections);
  if (!header) return header.error();
  auto servers = reader::servers_of(*sheet, *header, corrections);
  if (!servers) return servers.error();
  if (servers->empty())
    return base::Error{"expected a log for each server, such as \"1 1 2; 1 1; 1 3\", got nothing"};
  if (servers->size() > kMaxServers)
    return base::Error{base::text("expected at most ", kMaxServers, " servers, got ", servers->size())};
  // "S2: crashed" does not say that the log is empty.
  for (auto& [row, parsed] : *servers)
    parsed.unknown = parsed.unknown || (parsed.crashed && !parsed.has_log);
  if (const std::size_t first = servers->front().row; sheet->log_heading.empty() && first > 0) {
    const std::string& above = sheet->rows[first - 1].plain;
    if (!reader::has_any(above, ".?")) sheet->log_heading = above;
  }
  if (auto status = reader::check_caveats(*sheet, *header, *servers); !status) return status.error();
  if (auto status = reader::settle_entries(*sheet, *header, *servers); !status) return status.error();
  name_added_servers(*sheet, corrections, *servers);
  for (const reader::ServerRow& server : *servers) {
    if (auto status = add_server(*sheet, server); !status) return status.error();
  }
  reader::report_signs(*sheet);
  if (auto status = reader::check_discards(*sheet, *servers); !status) return status.error();
  std::vector<TextPart>& ignored = sheet->report.ignored;
  std::ranges::stable_sort(ignored, {}, &TextPart::line);
  return std::move(sheet->report);
}

base::Result<Table> parse_table(std::string_view text) {
  auto reading = reading_of(text);
  if (!reading) return reading.error();
  return std::move(reading->table);
}

bool resembles_table(std::string_view text) {
  constexpr std::size_t kMaxRowsPerLog = 8;
  auto sheet = reader::sheet_of(text);
  // Two words, such as "log state", are too little evidence.
  if (sheet && sheet->state_header && reader::headings_of(sheet->rows[*sheet->state_header]).size() > 2 &&
      sheet->rows.size() <= 2 * kMaxServers)
    return true;
  if (!sheet || !reader::arrange_by_server(*sheet) || sheet->rows.size() < 2) return false;
  reader::expand_groups(*sheet);
  const auto header = reader::header_of(*sheet, {});
  std::size_t logs = 0;
  bool has_long_log = false;
  for (const reader::ParsedRow& row :
       reader::parse_rows(sheet->rows, header ? header->style : reader::Style())) {
    if (!is_usual_log(row)) continue;
    ++logs;
    has_long_log = has_long_log || row.entries.size() > 1;
  }
  if (!has_long_log) return logs == sheet->rows.size();
  if (2 * logs >= sheet->rows.size()) return true;
  // Among much other text, only a table without mistakes counts.
  const auto table = parse_table(text);
  return table && table->rows.size() > 1 && logs >= table->rows.size() &&
         sheet->rows.size() <= logs * kMaxRowsPerLog;
}

std::string describe(const TextPart& part) {
  return base::text("line ", part.line, ", \"", part.text, '"', part.why.empty() ? "" : ": ", part.why);
}

}  // namespace raftarium::tables
