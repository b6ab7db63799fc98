#include "viz/panels/inspector/member_tables.h"

#include <algorithm>

#include "base/encoding.h"
#include "viz/drawing/layout.h"
#include "viz/drawing/mentions.h"
#include "viz/frame/progress.h"
#include "viz/frame/quorum.h"
#include "viz/stage/server_names.h"

namespace raftarium::viz {
namespace {

float table_row_height(const Ui& ui) { return ui.narrow() ? kTouchTarget : 24; }

bool is_in_sight(const Rect& row) { return ImGui::IsRectVisible(im(row.min()), im(row.max())); }

// How a leader sends entries to a server in this state.
const char* pace_in_words(const raft::ProgressView& progress) {
  if (progress.state == raft::ProgressState::Snapshot)
    return "Snapshot: the follower receives the whole state first, then the log after it.";
  if (progress.state == raft::ProgressState::Replicate)
    return progress.flow_paused
               ? "Paused: the limit of AppendEntries in flight is reached, so the leader waits for a reply."
               : "Replicate: the leader sends new entries at once, without waiting for replies.";
  return "Probe: the leader sends one AppendEntries at a time, until it finds where the logs match.";
}

void draw_progress_row(const Frame& frame, const MemberView& leader, const raft::ProgressView& progress,
                       ValueLinks& links, Ui& ui, Rect row, float number_width) {
  using Value = ServerValue::Kind;
  const Theme& theme = ui.theme();
  const Words id = digits(progress.id.value());
  const Words peer = server_name(frame, progress.id);
  const float y = row.center().y;
  ui.region("progress." + id, row);
  Pointing& pointing = ui.kept<Pointing>();
  if (pointing.lit.server == progress.id)
    fill(ui.list(), row.inset(-6, 0), ink(theme.accent, 0.1F), kCorner);
  const auto cell = [&](Value kind, const char* region, const Words& spoken, const Words& tip,
                        const Rect& at) {
    const bool pointed = links.add({kind, region + id, spoken, tip, progress.id}, at, 4);
    if (pointed) pointing.pointed = {progress.id};
    return pointed;
  };
  const auto index = [&](Value kind, const char* region, const char* name, raft::Index value,
                         const Words& tip, const Rect& at) {
    const Words number = digits(value.value());
    if (cell(kind, region, name + (" for " + peer) + " " + number, tip, at)) pointing.pointed.entry = value;
    draw_text(ui.list(), ui.medium(type::kBody, theme.text), {at.center().x, y}, number, Align::Center);
  };
  const Rect next = row.cut_right(number_width);
  const Rect match = row.cut_right(number_width);
  const Pen name = ui.semibold(type::kBody, theme.text);
  const Rect left = row.cut_left(std::max(32.0F, names_width(frame, name, row.w * 0.45F) + 4));
  draw_text(ui.list(), name, {left.x, y}, fitted_name(frame, progress.id, name, left.w - 4));

  const bool replicates = progress.state == raft::ProgressState::Replicate;
  Words state = replicates                                        ? "replicate"
                : progress.state == raft::ProgressState::Snapshot ? "snapshot"
                                                                  : "probe";
  Words tip = pace_in_words(progress);
  if (progress.inflight > 0) tip += " In flight: " + digits(progress.inflight) + ".";
  // The state is what the leader believes. Its messages may not arrive.
  const bool reached = reaches(frame, leader.id, progress.id);
  if (!reached) tip += " The leader cannot reach " + peer + ".";
  if (replicates && progress.flow_paused) state = "paused";
  // Figure 2 knows no such states.
  const bool has_state = progress.state == raft::ProgressState::Snapshot || !frame.cluster ||
                         frame.cluster->uses(raft::DialectOption::Pipelining);
  if (has_state) cell(Value::PeerState, "state.", peer + " " + state, tip, row);
  const Pen pen = ui.regular(type::kSmall, !reached                              ? theme.muted
                                           : replicates && !progress.flow_paused ? theme.good
                                                                                 : theme.warning);
  const MemberView* follower = find_member(frame, progress.id);
  const Words away = follower == nullptr || follower->process == Process::Running ? "cut off"
                     : follower->process == Process::Crashed                      ? "crashed"
                                                                                  : "not running";
  const Words more = !reached                ? ", " + away
                     : progress.inflight > 0 ? ", " + digits(progress.inflight) + " in flight"
                                             : "";
  if (text_width(pen, state + more) <= row.w - 6) state += more;
  if (!has_state) state = reached ? Words() : away;
  draw_text(ui.list(), pen, {row.x + 4, y}, fitted(pen, state, row.w - 6));
  index(Value::Match, "match.", "matchIndex", progress.match,
        "The leader knows that " + peer + "'s log matches its own up to this index.", match);
  index(Value::Next, "next.", "nextIndex", progress.next,
        "Next to send: " + next_for(leader, progress) + ".", next);
}

void draw_store_row(const kv::KeyValue& pair, std::size_t number, ValueLinks& links, Ui& ui, Rect row,
                    float key_width) {
  constexpr std::size_t kMostTold = 300;  // bytes of a key or a value in the tooltip
  const Pen key = ui.mono(type::kBody, ui.theme().muted);
  const Pen value = ui.mono(type::kBody, ui.theme().text);
  const Words whole =
      Words(base::beginning(pair.key, kMostTold)) + " = " + base::beginning(pair.value, kMostTold);
  const float room = row.w - key_width;
  const bool is_cut = text_width(value, pair.value) > room;
  const bool needs_tip = is_cut || text_width(key, pair.key) > key_width - 12;
  links.add(
      {ServerValue::Kind::Key, "key." + digits(number), whole, needs_tip ? whole : Words(), {}, pair.key},
      row.inset(-6, 0), 4);
  const float y = row.center().y;
  draw_text(ui.list(), key, {row.x, y},
            fitted_in_middle(key, base::beginning(pair.key, kMostTold), key_width - 12));
  row.cut_left(key_width);
  if (is_cut) {
    const Pen small = ui.regular(type::kSmall, ui.theme().muted);
    const Words size = digits(pair.value.size()) + " bytes";
    draw_text(ui.list(), small, {row.right(), y}, size, Align::Right);
    row.cut_right(text_width(small, size) + 8);
  }
  draw_text(ui.list(), value, {row.x, y}, fitted(value, base::beginning(pair.value, kMostTold), row.w));
}

}  // namespace

void draw_progress_table(const Frame& frame, const MemberView& leader, ValueLinks& links, Sheet& sheet) {
  if (leader.status.progress.size() < 2) return;
  Ui& ui = sheet.ui;
  const Rect area = sheet.area;
  const Pen head = ui.regular(type::kSmall, ui.theme().muted);
  const float number_width = text_width(head, "matchIndex") + 6;
  const float y = sheet.heading("Followers");
  draw_text(ui.list(), head, {area.right() - 1.5F * number_width, y}, "matchIndex", Align::Center);
  draw_text(ui.list(), head, {area.right() - 0.5F * number_width, y}, "nextIndex", Align::Center);
  for (const raft::ProgressView& progress : leader.status.progress) {
    if (progress.id == leader.id) continue;
    const Rect row{area.x, sheet.y, area.w, table_row_height(ui)};
    draw_progress_row(frame, leader, progress, links, ui, row, number_width);
    sheet.y += row.h;
  }
}

void draw_store_table(const MemberView& member, ValueLinks& links, Sheet& sheet) {
  Ui& ui = sheet.ui;
  const Rect area = sheet.area;
  const std::size_t count = member.store.size();
  const Words size = member.process == Process::Crashed ? "rebuilt on restart"
                     : count == 0                       ? "empty"
                     : count == 1 ? "1 key"
                                  : (count == kKeysShown ? "first " : "") + digits(count) + " keys";
  const float y = sheet.heading("Key-value store");
  draw_text(ui.list(), ui.regular(type::kSmall, ui.theme().muted), {area.right(), y}, size, Align::Right);
  std::size_t longest = 0;
  for (const kv::KeyValue& pair : member.store) longest = std::max(longest, pair.key.size());
  const float letter = text_width(ui.mono(type::kBody, 0), "x");
  const float key_width = std::min(area.w / 2, static_cast<float>(longest) * letter + 16);
  for (std::size_t i = 0; i < count; ++i) {
    const Rect row{area.x, sheet.y, area.w, table_row_height(ui)};
    sheet.y += row.h;
    if (!is_in_sight(row)) {
      links.skip(row);
      continue;
    }
    if (i % 2 == 0) fill(ui.list(), row.inset(-6, 0), ink(ui.theme().raised), 4);
    draw_store_row(member.store[i], i, links, ui, row, key_width);
  }
}

}  // namespace raftarium::viz
