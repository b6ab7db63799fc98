#include "tables/reader/caveats.h"

#include <algorithm>
#include <functional>

#include "base/strings.h"
#include "base/text.h"

namespace raftarium::tables::reader {

namespace {

// Under "Last entry", the numbers of "(5, 3)" describe a log, and are not its entries.
bool has_summaries(const std::string& heading, const std::vector<ServerRow>& servers) {
  std::size_t size = 0;
  bool has_pairs = false;
  bool exceeds_term = false;
  for (const auto& [row, parsed] : servers) {
    if (parsed.entries.empty()) continue;
    if (size != 0 && size != parsed.entries.size()) return false;
    size = parsed.entries.size();
    has_pairs = has_pairs || !parsed.entries[0].fields.empty();
    exceeds_term = exceeds_term || (parsed.term && parsed.entries[0].term > parsed.term);
  }
  if (size == 0 || size > 2) return false;
  if (mentions(heading, " last latest newest highest tail length lengths len size sizes count number num "))
    return true;
  return (!has_pairs && mentions(heading, " index idx ") && mentions(heading, " term ")) ||
         (size == 1 && (exceeds_term || has_any(heading, "#")) && mentions(heading, " entries "));
}

// Under "Term 1" and "Term 2", a cell may say how many entries have that term.
bool has_term_columns(const TextRow& row, const Header& header) {
  if (header.indexes.size() < 2) return false;
  std::string text = lower_case(row.source);
  std::erase(text, ' ');
  return std::ranges::all_of(
      header.indexes, [&](std::uint64_t index) { return text.contains("term" + std::to_string(index)); });
}

bool has_falling_terms(const ServerRow& server) {
  const auto& entries = server.parsed.entries;
  return std::ranges::adjacent_find(entries, [](const auto& entry, const auto& next) {
           return next.term > 0U && next.term < entry.term;
         }) != entries.end();
}

// "Rechner Runde Inhalt" above "S1 1 1 1" may head a column of current terms.
bool may_have_headings(const Sheet& sheet, const std::vector<ServerRow>& servers) {
  const auto& [row, parsed] = servers[0];
  if (row == 0 || parsed.entries.size() < 2 || parsed.entries[1].run > 0) return false;
  const TextRow& above = sheet.rows[row - 1];
  const std::size_t words = Tokens(above.plain).size();
  return !has_any(above.plain, "0123456789.:?") && words >= (parsed.label.exists() ? 3U : 2U) &&
         words <= parsed.entries.size() + 1 && above.line + 1 == sheet.rows[row].line;
}

// "S1", "Server 1", or the number in "Crashed: 1"
bool names_running_server(const std::string& text, const std::vector<ServerRow>& servers) {
  const Tokens words(text);
  const bool is_list = words[0].meaning == Meaning::Crashed && words[1].is_mark();
  for (std::size_t at = 0; at < words.size(); ++at) {
    std::string name(base::trimmed(words[at].text, ".;"));
    if (number_in(name) && (is_list || words[at - 1].meaning == Meaning::Server)) name.insert(0, "S");
    for (std::size_t i = 0; i < servers.size(); ++i) {
      const ParsedRow& row = servers[i].parsed;
      if (!row.crashed && name == (row.label.words > 0 ? row.label.name : base::text('S', i + 1)))
        return true;
    }
  }
  return false;
}

// A question may only suppose the crash, and "the leader" may be a server without a row.
base::Status check_crash(Sheet& sheet, std::size_t at, const std::vector<ServerRow>& servers) {
  const std::string& text = sheet.rows[at].plain;
  if (!mentions(text, " crash crashed crashes fails failed dies died down dead offline stopped killed "))
    return {};
  const bool is_named = names_running_server(text, servers);
  if (is_named && !has_any(text, "?"))
    return sheet.error(
        at,
        "cannot ignore a crash. Mark it in the server's row, such as \"S1: 1 1 2 (crashed)\", or remove this line");
  const auto is_down = [](const ServerRow& server) { return server.parsed.crashed; };
  if (is_named ||
      (mentions(text, " leader ") && !mentions(text, " write ") && std::ranges::none_of(servers, is_down)))
    sheet.assume("Only servers with (crashed) after their log are down, despite " + sheet.place(at) + ".");
  return {};
}

// Whether the name is a list or a range of names: "A/B", "A-C", "etcd-0..2". So is "n1-3", unless all names are built
// like it.
bool joins_names(const std::string& name, const std::vector<ServerRow>& servers) {
  if (has_any(name, "/") || name.contains("..")) return true;
  const auto series_of = [](const std::string& part) { return label_of(Tokens(part + ':'), {}).series; };
  for (std::size_t at = name.find_first_of("-_", 1); at < name.size();
       at = name.find_first_of("-_", at + 1)) {
    const std::string first = series_of(name.substr(0, at));
    const std::string last = series_of(name.substr(at + 1));
    const auto is_unlike = [&](const ServerRow& other) {
      return other.parsed.label.series == first || !has_any(other.parsed.label.name, "-_");
    };
    if (!first.empty() && (last == first || (last.size() == 1 && first.ends_with(last) &&
                                             (last != "1" || std::ranges::any_of(servers, is_unlike)))))
      return true;
  }
  return false;
}

// Whether the word could be the letters of several servers of this cluster: "AB" beside "C"; not "NY".
bool joins_letters(const std::string& word, const std::vector<ServerRow>& servers) {
  const auto has_small_letter = [](const ServerRow& one) { return one.parsed.label.series == "a"; };
  const std::string_view alphabet =
      std::ranges::any_of(servers, has_small_letter) ? "abcdefghijklmno" : "ABCDEFGHIJKLMNO";
  return word.size() > 1 && consists_of(word, alphabet.substr(0, servers.size() - 1 + word.size())) &&
         std::ranges::adjacent_find(word, std::greater_equal()) == word.end();
}

// "Two followers", "Others", "alice bob", "AB"; not "followers (a)", where the plural heads several rows.
bool names_several(const Sheet& sheet, const ServerRow& server, const std::vector<ServerRow>& servers) {
  const Label& label = server.parsed.label;
  if (label.name.size() == 1) return false;
  // Several words are one name only if the last one numbers it: "us east 1".
  if (label.words > 1 && label.series.empty()) return true;
  if (label.has_role && label.series == "x1") return true;  // "Follower x2"
  const Tokens words(sheet.rows[server.row].cells[0]);
  for (std::size_t at = 0; at < label.tokens; ++at) {
    const Token& word = words[at];
    if (at + 1 < label.tokens && words[at + 1].is_number()) continue;  // one row of "Servers 1-2"
    // Links have their table on one line, and may have any name.
    if (!word.is_word() || (sheet.is_one_line && word.text == label.name)) continue;
    if (is_among(" followers candidates servers nodes peers replicas members others rest both all"
                 " each every everyone and or to through ",
                 word.text) ||
        joins_letters(word.text, servers))
      return true;
  }
  return false;
}

}  // namespace

base::Status check_caveats(Sheet& sheet, const Header& header, const std::vector<ServerRow>& servers) {
  if (header.indexes.empty() && has_summaries(sheet.log_heading, servers))
    return sheet.error(header.row.value_or(servers[0].row),
                       expected("whole logs, with the term of each entry", sheet.log_heading));
  if (header.row && has_term_columns(sheet.rows[*header.row], header)) {
    if (std::ranges::any_of(servers, has_falling_terms))
      return sheet.error(*header.row, "expected a column for each index, got one for each term");
    sheet.assume("The numbers in the header are indexes, and each cell is a term, not a count of entries.");
  }
  if (!header.row && may_have_headings(sheet, servers))
    sheet.assume(
        "The words of " + sheet.place(servers[0].row - 1) +
        " are a title, so all numbers are entries. If they are headings, put commas between the columns.");
  for (std::size_t at = 0; at < sheet.rows.size(); ++at) {
    const std::string& text = sheet.rows[at].source;
    const auto server = std::ranges::find(servers, at, &ServerRow::row);
    if (mentions(text, " partition partitioned isolated unreachable disconnected connected communicate "))
      sheet.assume("There is no partition: all running servers can reach each other.");
    if (server != servers.end()) {
      // Links have their table on one line, and may have any name.
      if (!sheet.is_one_line && tells_non_voter(server->parsed.label.name))
        return sheet.error(at, expected(kOnlyVoters, server->parsed.label.name));
      if (names_several(sheet, *server, servers) || joins_names(server->parsed.label.name, servers))
        return sheet.error(
            at,
            "expected the name of one server, such as \"S2\" or \"new-york\". Give each server its own row, or "
            "number them, such as \"S2-S3: 1 1\"");
    } else if (at != header.row) {
      if (auto status = check_crash(sheet, at, servers); !status) return status;
      if (const std::string_view plain = base::trimmed(sheet.rows[at].plain, " |");
          plain == "..." || plain == "⋮")
        sheet.assume("The cluster has no other servers, despite " + sheet.place(at) +
                     ". Add a row with ? for each.");
      if (header.indexes.empty() && header.rulers.empty() &&
          mentions(text, " index indexes indices indexed based ") &&
          (mentions(text, " zero ") || text.contains(" 0") || text.contains("0-")))
        sheet.assume("The first entry of each log has index 1.");
      if (tells_non_voter(text)) sheet.assume("All servers are voters. Leave out the logs of the others.");
    }
  }
  return {};
}

}  // namespace raftarium::tables::reader
