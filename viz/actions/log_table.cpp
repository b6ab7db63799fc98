#include "viz/actions/log_table.h"

#include <tuple>

#include "classroom/catalog/content.h"
#include "tables/table_link.h"
#include "viz/actions/link_view.h"
#include "viz/frame/find.h"

namespace raftarium::viz {

std::string link_to_logs(const Frame& frame) {
  // Without a leader, the running server with the most up-to-date log stands in.
  const auto rank = [&](const MemberView& member) {
    return std::tuple(&member == current_leader(frame), member.process != Process::Crashed,
                      member.status.last_term, member.status.last_index);
  };
  const MemberView* leader = nullptr;
  std::size_t leader_row = 1;
  tables::Table table;
  for (const MemberView& member : frame.members) {
    if (standing_of(frame.configuration, member.id) >= Standing::Learner) continue;
    if (!member.snapshot_index.is_zero()) return tables::kCompactedLink;
    tables::Row& row = table.rows.emplace_back();
    row.name = std::string_view(server_name(frame, member.id));
    row.term = member.status.hard_state.term;
    row.crashed = member.process == Process::Crashed;
    for (const EntryView& entry : member.entries) row.log.push_back(entry.term);
    if (leader != nullptr && rank(member) <= rank(*leader)) continue;
    leader = &member;
    leader_row = table.rows.size();
  }
  return link_of({std::move(table), true}) + "&leader=" + std::to_string(leader_row);
}

std::string link_of(const EditedTable& table) {
  return tables::link_of(table.table) + (table.inherits_terms ? "&inherited" : "");
}

bool inherits_terms(std::string_view text) { return parts_of_link(text).has("inherited"); }

bool is_log_table(std::string_view text) {
  return classroom::recognise("", std::string(text)).has(classroom::ContentKind::Table);
}

}  // namespace raftarium::viz
