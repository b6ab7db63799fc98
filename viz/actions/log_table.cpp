#include "viz/actions/log_table.h"

#include "tables/table_link.h"
#include "viz/actions/link_view.h"
#include "viz/frame/find.h"

namespace raftarium::viz {

std::string link_to_logs(const Frame& frame) {
  tables::Table table;
  for (const MemberView& member : frame.members) {
    if (standing_of(frame.configuration, member.id) >= Standing::Learner) continue;
    if (!member.snapshot_index.is_zero()) return tables::kCompactedLink;
    tables::Row& row = table.rows.emplace_back();
    row.name = std::string_view(server_name(frame, member.id));
    row.term = member.status.hard_state.term;
    for (const EntryView& entry : member.entries) row.log.push_back(entry.term);
  }
  return tables::link_of(table);
}

bool is_log_table(std::string_view text) {
  if (is_any_link(text)) return parts_of_link(text).has("logs");
  if (text.find_first_of(";\n") == text.npos || text.find('{') != text.npos) return false;
  int numbers = 0;
  int words = 0;
  int length = 0;  // of the word or number so far
  bool is_number = false;
  for (const char c : text) {
    const bool is_digit = c >= '0' && c <= '9';
    length = is_digit || ((c | 0x20) >= 'a' && (c | 0x20) <= 'z') ? length + 1 : 0;
    if (length == 1) {
      is_number = is_digit;
      ++(is_digit ? numbers : words);
    }
    if (length > 3 && is_number) return false;  // such as the year in the log of a real cluster
  }
  return numbers >= 3 && numbers >= words;
}

}  // namespace raftarium::viz
