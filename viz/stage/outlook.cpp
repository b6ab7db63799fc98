// The open board's column beside the logs: whether each server could win an election, and has the confirmed writes.

#include "viz/frame/find.h"
#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

Words who_refuses(const Stage& stage, const classroom::Prospect& prospect, bool is_brief) {
  if (is_brief) return "log is behind";
  Words names;
  for (const raft::NodeId id : prospect.refusing)
    names += (names.empty() ? "" : " and ") + server_name(stage.frame, id);
  return names + (prospect.refusing.size() == 1 ? " refuses" : " refuse") + " its log";
}

const char* verdict_of(const classroom::Prospect& prospect, bool is_brief) {
  if (!prospect.could_win) return "No";
  if (!prospect.is_down && !prospect.lacks_voters) return "Yes";
  return is_brief               ? "Yes, later"
         : prospect.is_down     ? "Yes, after a restart"
         : prospect.is_isolated ? "Yes, once reconnected"
                                : "Yes, once a voter is back";
}

}  // namespace

float width_of_outlook(const Stage& stage) {
  if (!stage.selection.guide.outlook) return 0;
  return stage.area.w < kSmallStage ? 112 : 215 * stage.scale();
}

void draw_outlook(const Stage& stage) {
  const std::optional<classroom::Outlook>& outlook = stage.selection.guide.outlook;
  if (!outlook || stage.outlook.empty()) return;
  Ui& ui = stage.ui;
  const Theme& theme = ui.theme();
  const bool is_brief = stage.area.w < kSmallStage;
  const Rect& column = stage.outlook;
  draw_text(ui.list(), ui.regular(stage.small, theme.muted), {column.x, stage.matrix.heading},
            is_brief ? "could it win?" : "could it win an election?");
  for (std::size_t i = 0; i < std::min(outlook->servers.size(), stage.at.size()); ++i) {
    const classroom::Prospect& one = outlook->servers[i];
    const bool is_threat = one.is_threat();
    const char* verdict = verdict_of(one, is_brief);
    Words has = !one.lacks.empty()           ? "it lacks " + Words(one.lacks)
                : outlook->confirmed.empty() ? Words()
                                             : "it has " + Words(outlook->confirmed);
    if (one.could_win && !has.empty()) has.insert(0, is_threat ? "but " : "and ");
    Passing<std::pair<Pen, Words>> lines{{ui.semibold(stage.font, is_threat       ? theme.bad
                                                                  : one.could_win ? theme.text
                                                                                  : theme.muted),
                                          verdict}};
    if (!one.could_win)
      lines.emplace_back(ui.regular(stage.small, theme.muted), who_refuses(stage, one, is_brief));
    if (!has.empty())
      lines.emplace_back(ui.regular(stage.small, is_threat ? theme.bad
                                                 : one.could_win && !stage.selection.guide.is_promise_broken
                                                     ? theme.good
                                                     : theme.muted),
                         has);
    const float pitch = 1.35F * stage.font;
    Rect box = box_around({column.center().x, stage.at[i].y},
                          {column.w, pitch * static_cast<float>(lines.size())});
    ui.region("outlook." + digits(i + 1), box);
    Words all = server_name(stage.frame, stage.frame.members[i].id) + ", could it win an election?";
    for (const auto& [pen, words] : lines) {
      draw_text(ui.list(), pen, {box.x, box.cut_top(pitch).center().y}, fitted(pen, words, box.w));
      all += " " + words + (&words == &lines.back().second ? "." : ",");
    }
    ui.read(all);
  }
}

}  // namespace raftarium::viz
