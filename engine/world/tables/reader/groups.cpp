#include "tables/reader/groups.h"

#include <algorithm>
#include <utility>

#include "base/strings.h"
#include "base/text.h"
#include "tables/reader/cells.h"

namespace raftarium::tables::reader {

namespace {

constexpr std::string_view kRangeSigns[] = {"--", "-", "...", "..", "~", "to"};
constexpr std::string_view kListSigns[] = {", and", ",", "/", "+", "|", "and"};  // & has become a bar

struct ServerGroup {
  Texts names{};
  std::string_view rest{};  // after the last name
};

bool take_prefix(std::string_view& text, std::string_view prefix) {
  const std::size_t at = std::min(text.find_first_not_of(" _"), text.size());
  if (!text.substr(at).starts_with(prefix)) return false;
  text.remove_prefix(at + prefix.size());
  return true;
}

std::optional<std::uint64_t> take_number(std::string_view& text) {
  take_prefix(text, "");
  const std::string_view digits = text.substr(0, text.find_first_not_of(kDigits));
  text.remove_prefix(digits.size());
  return number_in(digits);
}

// The numbered names with which the text begins.
ServerGroup group_in(std::string_view text) {
  take_prefix(text, "");
  const std::string stem(text.begin(), std::ranges::find_if_not(text, is_letter));
  text.remove_prefix(stem.size());
  const std::string prefix = stem + (text.starts_with(' ') ? " " : "");
  std::optional<std::uint64_t> last = take_number(text);
  if (stem.empty() || !last || term_in(stem + '1') ||
      !means(stem, {Meaning::None, Meaning::Server, Meaning::Role}))
    return {};
  const bool is_usual = lower_case(stem) == "s" || meaning_of(stem) == Meaning::Server;
  ServerGroup group{{base::text(prefix, *last)}, text};
  const auto takes = [&](std::string_view sign) { return take_prefix(text, sign); };
  while (group.names.size() <= kMaxServers) {
    // "S3-5" may leave out the stem. "dc1-2" is one name, and "S1 - 2" has an entry.
    const bool is_short =
        is_usual && text.size() > 1 && has_any("-/~", text.substr(0, 1)) && is_digit(text[1]);
    const bool is_range = std::ranges::any_of(kRangeSigns, takes);
    if (!is_range && std::ranges::none_of(kListSigns, takes)) break;
    const auto next = takes(stem) || is_short ? take_number(text) : std::nullopt;
    if (!next || (is_range && (*next <= *last || *next > *last + kMaxServers))) break;
    for (std::uint64_t number = is_range ? *last + 1 : *next; number <= *next; ++number)
      group.names.push_back(base::text(prefix, number));
    last = next;
    group.rest = text;
  }
  return group;
}

// Empty unless the row is a log of several servers.
std::vector<TextRow> rows_of_group(const TextRow& row) {
  if (row.cells.empty()) return {};
  ServerGroup group = group_in(row.cells[0]);
  TextRow one = row;
  if (group.names.size() < 2) {  // its commas may have been taken for separators
    group = group_in(row.plain);
    if (group.names.size() < 2 || !group.rest.starts_with(':')) return {};
    one.cells.resize(1);
    one.separator = ' ';
  }
  std::vector<TextRow> rows;
  for (const std::string& name : group.names) {
    one.cells[0] = base::text(name, group.rest);
    one.plain = joined(one.cells, " ");
    rows.push_back(one);
  }
  const ParsedRow parsed = parse_row(one, style_of(rows));
  return (parsed.is_log() || parsed.crashed) && !parsed.is_prose() ? rows : std::vector<TextRow>();
}

}  // namespace

void expand_groups(Sheet& sheet) {
  std::size_t added = 0;
  for (TextRow& row : std::exchange(sheet.rows, {})) {
    const std::vector<TextRow> rows = added > kMaxServers ? std::vector<TextRow>() : rows_of_group(row);
    if (rows.empty()) {
      sheet.rows.push_back(std::move(row));
      continue;
    }
    sheet.assume(base::text('"', excerpt(row.source), "\" is the log of ", rows.size(), " servers."));
    sheet.rows.append_range(rows);
    added += rows.size();
  }
}

bool names_a_group(std::string_view label) { return group_in(label).names.size() > 1; }

}  // namespace raftarium::tables::reader
