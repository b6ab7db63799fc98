// The log matrix: a row for each server and a column for each index. Beside the logs stand each server's commit index
// and the leader's match and next index for it. logs_row.cpp draws one log.

#include <algorithm>
#include <utility>

#include "viz/actions/walk.h"
#include "viz/frame/find.h"
#include "viz/frame/progress.h"
#include "viz/stage/logs_parts.h"
#include "viz/stage/server_names.h"

namespace raftarium::viz {
namespace {

const raft::ProgressView* progress_in(const MemberView* leader, raft::NodeId id) {
  if (leader == nullptr || leader->id == id) return nullptr;
  for (const raft::ProgressView& progress : leader->status.progress) {
    if (progress.id == id) return &progress;
  }
  return nullptr;
}

// If the numbers are wider than the columns, only every fifth is written.
void draw_indexes(const LogMatrix& matrix, const Selection& selection, Ui& ui, float y) {
  const Theme& theme = ui.theme();
  const Pen pen = ui.regular(matrix.text_size(), theme.muted);
  const bool is_crowded = text_width(pen, digits(matrix.last.value())) + 5 > matrix.column;
  const float end = std::min(matrix.clip.right(), matrix.x(matrix.last + 1));
  for (raft::Index index = matrix.index_at(matrix.clip.x); matrix.x(index) < end; ++index) {
    const LogMatrix::Fold* fold = matrix.fold_of(index);
    Words words = digits(index.value());
    const float from = matrix.x(index);
    if (fold != nullptr) words += "–" + digits((index = fold->last).value());
    if (fold == nullptr && is_crowded && index.value() % 5 != 0) continue;
    const float middle = (from + matrix.x(index + 1) - matrix.gap()) / 2;
    const float half = text_width(pen, words) / 2;
    if (middle - half < matrix.clip.x || middle + half + 3 > matrix.clip.right()) continue;
    const bool is_lit = selection.entry == index || selection.pointed_entry == index;
    draw_text(ui.list(), is_lit ? ui.semibold(matrix.text_size(), theme.accent) : pen, {middle, y}, words,
              Align::Center);
  }
}

void draw_row_name(const Frame& frame, const MemberView& member, const LogMatrix& matrix, const Rect& place,
                   Ui& ui) {
  const Theme& theme = ui.theme();
  const bool is_down = member.process == Process::Crashed;
  const Pen pen = ui.semibold(matrix.row < 18 ? matrix.text_size() : type::kBody,
                              is_down                     ? theme.muted
                              : member.id == frame.player ? theme.accent
                                                          : theme.text);
  const float margin = matrix.margin;
  draw_text(ui.list(), pen, {place.x + margin, place.center().y},
            fitted_name(frame, member.id, pen, place.w - margin - 21));
  const Vec2 sign{place.right() - margin / 2 - 9, place.center().y};
  const float r = std::min(7.0F, place.h / 2 - 1);
  if (is_leader(member)) {
    polygon(ui.list(), hexagon(sign, r), ink(term_fill(member.status.hard_state.term)), 0, 0);
  } else if (is_down) {
    cross(ui.list(), sign, r * 0.55F, ink(theme.bad), 1.5F);
  } else if (standing_of(frame.configuration, member.id) == Standing::Learner) {
    dotted_circle(ui.list(), sign, r - 1, ink(theme.text), 1.3F);
  }
}

// As it was before the step of an answer. REQUIRES: the row has a `progress`.
const raft::ProgressView& progress_before(const LogRow& row, const MemberView& leader) {
  const DecisionMark::Change* change = change_of(row.decision, leader.id);
  if (change == nullptr || !shows_progress(row.selection)) return *row.progress;
  const std::vector<raft::ProgressView>& all = change->before.progress;
  const auto found = std::find_if(all.begin(), all.end(),
                                  [&](const raft::ProgressView& one) { return one.id == row.member.id; });
  return found == all.end() ? *row.progress : *found;
}

void draw_progress_index(const LogRow& row, raft::Index before, raft::Index now, const Rect& box, Ui& ui) {
  const LogMatrix& matrix = row.matrix;
  const float large = shows_progress(row.selection) ? type::kTitle : type::kLarge;
  const Pen pen = ui.semibold(matrix.row < 26 ? matrix.text_size() : large * matrix.scale, ui.theme().text);
  const Words value = digits(now.value());
  const Words change = digits(before.value()) + " → " + value;
  const bool shows_change = before != now && text_width(pen, change) + 12 <= box.w;
  draw_text(ui.list(), pen, box.center(), shows_change ? change : value, Align::Center);
  if (before != now)
    draw_spotlight(ui, box_around(box.center(), {box.w - 10, std::min(box.h, 1.5F * pen.size)}),
                   ui.theme().text, 2);
}

// Under a follower's log: a line through its matchIndex, and an arrow at its nextIndex.
void draw_progress_signs(const LogRow& row, Ui& ui) {
  const LogMatrix& matrix = row.matrix;
  if (row.progress == nullptr || !has_progress_signs(row.selection, matrix, row.member)) return;
  const Words id = digits(row.member.id.value());
  const float top = row.area.bottom() + matrix.disk + 3;
  const Pen match = ui.medium(matrix.text_size(), ui.theme().good);
  const Pen next = ui.medium(matrix.text_size(), ui.theme().accent);
  const float y = top + 3 * matrix.scale + next.size / 2;
  const float tip =
      matrix.x(std::clamp(row.progress->next, matrix.first, matrix.last + 1)) + 0.5F * next.size;
  const float head = 0.6F * next.size;
  if (tip < row.area.x || tip > row.area.right()) return;  // scrolled out of view
  line(ui.list(), {tip, top + head / 2}, {tip, top + 1.1F * next.size}, next.color, 3);
  arrow_head(ui.list(), {tip, top}, {0, -1}, head, next.color);
  ui.region("progress.next." + id, box_around({tip, y}, {head, head}));
  draw_text(ui.list(), next, {tip + head, y},
            first_that_fits(next, {"next"}, row.area.right() - tip - head));
  if (row.progress->match < matrix.first) return;
  const Rect cells = common(matrix.cells(row.area, matrix.first, row.progress->match), row.area);
  const Rect bar{cells.x, top, cells.w, 3 * matrix.scale};
  fill(ui.list(), bar, match.color, bar.h / 2);
  ui.region("progress.match." + id, bar);
  if (tip < bar.right()) return;  // a faulty leader's arrow is in the way
  draw_text(ui.list(), match, {bar.right(), y}, first_that_fits(match, {"match"}, bar.w), Align::Right);
}

void draw_row_numbers(const LogRow& row, const MemberView* leader, Ui& ui) {
  const LogMatrix& matrix = row.matrix;
  const MemberView& member = row.member;
  const Words id = digits(member.id.value());
  const float size = matrix.row < 18 ? matrix.text_size() : type::kBody * matrix.scale;
  const Rect commit{row.area.right(), row.area.y, matrix.commit, row.area.h};
  if (matrix.commit > 0) {
    draw_text(ui.list(), ui.medium(size, ui.theme().text), commit.center(),
              member.known.commit ? digits(member.status.hard_state.commit.value()) : "?", Align::Center);
    ui.region("commit." + id, commit);
  }
  if (matrix.progress == 0 || leader == nullptr) return;
  const Rect both{commit.right(), commit.y, matrix.progress, commit.h};
  const Pen muted = ui.regular(size, ui.theme().muted);
  const bool has_columns = matrix.progress >= kProgressColumns;
  if (&member == leader && !has_columns)
    draw_text(ui.list(), muted, both.center(), "leader", Align::Center);
  if (row.progress == nullptr) return;
  const raft::ProgressView& progress = *row.progress;
  const bool is_behind = progress.match < leader->status.last_index;
  Rect next = both;
  const Rect match = next.cut_left(both.w / 2);
  if (has_columns) {
    const raft::ProgressView& before = progress_before(row, *leader);
    draw_progress_index(row, before.match, progress.match, match, ui);
    draw_progress_index(row, before.next, progress.next, next, ui);
  } else {
    draw_text(ui.list(), is_behind ? ui.medium(size, ui.theme().text) : muted, both.center(),
              digits(progress.match.value()) + " · " + digits(progress.next.value()), Align::Center);
  }
  ui.region("match." + id, match);
  ui.region("next." + id, next);
  const Words who = server_name(row.frame, leader->id);
  if (points_at(ui, match))
    ui.tooltip_now(who + " knows that this log matches its own up to this index.",
                   "match " + digits(progress.match.value()));
  if (points_at(ui, next))
    ui.tooltip_now(who + " sends next: " + next_for(*leader, progress) + ".",
                   "next " + digits(progress.next.value()));
}

void draw_log_headings(const Frame& frame, const LogMatrix& matrix, const MemberView* leader, Ui& ui,
                       float y) {
  const Pen pen = ui.regular(matrix.text_size(), ui.theme().muted);
  if (matrix.last >= matrix.first || matrix.lane == 0)
    draw_text(ui.list(), pen, {matrix.clip.x + 4 - matrix.names + matrix.margin, y}, "index");
  const auto has_values = [](const MemberView& member) {
    return !member.store.empty() || !member.harm.value.empty();
  };
  // The rounds before terms are invented avoid the field's other words too.
  const char* values = !frame.shows_terms ? "data" : matrix.values > 90 ? "state machine" : "state";
  if (matrix.values > 0 && std::any_of(frame.members.begin(), frame.members.end(), has_values))
    draw_text(ui.list(), pen, {matrix.values_in({}).center().x, y}, values, Align::Center);
  const float x = matrix.clip.right();
  if (matrix.commit > 0) draw_text(ui.list(), pen, {x + matrix.commit / 2, y}, "commit", Align::Center);
  if (matrix.progress == 0 || leader == nullptr) return;
  if (matrix.progress >= kProgressColumns) {
    const float quarter = matrix.progress / 4;
    const float middle = x + matrix.commit + 2 * quarter;
    draw_text(ui.list(), pen, {middle - quarter, y}, "matchIndex", Align::Center);
    draw_text(ui.list(), pen, {middle + quarter, y}, "nextIndex", Align::Center);
    // The leader's own row is free in these columns.
    const Rect own = matrix.row_of(static_cast<std::size_t>(leader - frame.members.data()));
    return draw_text(ui.list(), pen, {middle, own.center().y},
                     "what " + server_name(frame, leader->id) + " knows", Align::Center);
  }
  const Words whole = server_name(frame, leader->id) + "'s match · next";
  draw_text(ui.list(), pen, {x + matrix.commit + matrix.progress / 2, y},
            text_width(pen, whole) + 8 <= matrix.progress ? whole : "match · next", Align::Center);
}

// A note that has no room in its row, with the servers that it is about.
struct Footnote {
  Words servers;
  LogNote note;
};

// Draws them from `x` on. Returns where the next note may begin.
float draw_note_ghosts(const LogRow& row, std::span<const EntryView> ghosts, float x, Ui& ui) {
  const LogMatrix& matrix = row.matrix;
  for (const EntryView& ghost : ghosts) {
    Rect cell = matrix.cells(row.area, ghost.index, ghost.index);
    cell.x = x - 6;
    draw_ghost(ui, row.member, ghost, cell, matrix.text_size());
    ui.region("replaced." + digits(row.member.id.value()) + "." + digits(ghost.index.value()), cell);
    x += matrix.column;
  }
  return x + 4;
}

void draw_row_notes(const LogRow& row, float x, Passing<Footnote>& footnotes, Ui& ui) {
  const Passing<LogNote> notes = notes_of(row, ui.theme());
  if (notes.empty()) return;
  const Words name = server_name(row.frame, row.member.id);
  for (const LogNote& note : notes) ui.read("Log of " + name + ": " + note.text);
  const float from = x = std::max(x + 12, row.area.x + 6);
  for (const LogNote& note : notes) {
    const Pen pen = ui.medium(row.matrix.text_size(), note.color);
    const float room = row.area.right() - x;
    // The overwritten entries say more than the long text, so it gives way to them.
    const float ghosts = 14 + row.matrix.column * static_cast<float>(note.ghosts.size());
    const bool has_ghosts = !note.ghosts.empty() && text_width(pen, note.brief) + ghosts <= room;
    const Words& words =
        text_width(pen, note.text) + (has_ghosts ? ghosts : 0) <= room ? note.text : note.brief;
    if (text_width(pen, words) > room) break;
    draw_text(ui.list(), pen, {x, row.area.center().y}, words);
    x += text_width(pen, words) + 14;
    if (has_ghosts) x = draw_note_ghosts(row, note.ghosts, x, ui);
  }
  if (x > from)
    return ui.region("logs.note." + digits(row.member.id.value()),
                     {from - 1, row.area.y, x - from, row.area.h});
  for (Footnote& other : footnotes) {
    if (other.note.text == notes.front().text) {
      other.servers += ", " + name;
      return;
    }
  }
  footnotes.push_back({name, notes.front()});
}

// The most urgent ones come first, because the line may have no room for all.
void draw_footnotes(const Passing<Footnote>& footnotes, Ui& ui, Rect line) {
  if (footnotes.empty() || line.h < 14) return;
  line.h = std::min(line.h, 20.0F);
  ui.region("logs.footnotes", line);
  for (const bool is_urgent : {true, false}) {
    for (const Footnote& one : footnotes) {
      if ((one.note.color != ui.theme().muted) != is_urgent) continue;
      const Pen pen = ui.medium(type::kSmall, one.note.color);
      Words words = one.servers + ": " + one.note.text;
      if (text_width(pen, words) > line.w) words = one.servers + ": " + one.note.brief;
      if (text_width(pen, words) > line.w) continue;
      draw_text(ui.list(), pen, {line.x, line.center().y}, words);
      line.cut_left(text_width(pen, words) + 14);
    }
  }
}

void draw_values(const LogRow& row, Ui& ui) {
  const MemberView& member = row.member;
  const Rect box = row.matrix.values_in(row.area);
  const bool differs = !member.harm.value.empty();
  const bool is_marked =
      row.decision != nullptr && row.decision->pointed.values[static_cast<std::size_t>(member.id.value())];
  const float size = row.matrix.text_size() + (box.h >= 34 && box.w >= 90 ? 2.0F : 0.0F);
  const Pen pen = differs ? ui.semibold(size, ui.theme().bad)
                          : ui.medium(size, member.store.empty() ? ui.theme().muted : ui.theme().text);
  const Words words = differs                 ? fitted(pen, member.harm.value, box.w - 4)
                      : !member.store.empty() ? newest_values(member.store, pen, box.w - 4)
                                              : Words(is_marked ? "empty" : "");
  draw_text(ui.list(), pen, box.center(), words, Align::Center);
  if (is_marked)
    draw_spotlight(ui, box_around(box.center(), {box.w, std::min(box.h, 2 * size)}), ui.theme().text, 2);
  ui.region("values." + digits(member.id.value()), box);
}

LogRow row_in(const Frame& frame, const Selection& selection, const LogMatrix& matrix,
              const DecisionMark* decision, std::size_t i) {
  const MemberView& member = frame.members[i];
  return {frame,
          member,
          matrix,
          selection,
          progress_in(shown_leader(frame, selection, decision), member.id),
          matrix.row_of(i),
          decision};
}

struct LogScrolling {
  float width = 0;
  bool is_borrowed = false;  // it has left the end of the logs only to show a decision
  std::uint64_t event = 0;   // of the last decision
};

}  // namespace

const MemberView* selected_leader(const Frame& frame, const Selection& selection) {
  if (!selection.chosen || frame.cluster == nullptr || selection.guide.plain || selection.guide.is_answer())
    return nullptr;
  const auto is_selected = [&](const auto& message) { return message.id == selection.message; };
  std::array<raft::NodeId, 2> ends{selection.request_shown ? raft::kNone : selection.subject().member};
  if (const auto flying = std::find_if(frame.messages.begin(), frame.messages.end(), is_selected);
      flying != frame.messages.end()) {
    ends = {flying->message.from, flying->message.to};
  } else if (const auto gone = std::find_if(frame.trace.begin(), frame.trace.end(), is_selected);
             gone != frame.trace.end()) {
    ends = {gone->from, gone->to};
  }
  for (const raft::NodeId id : ends) {
    const MemberView* member = find_member(frame, id);
    if (member != nullptr && is_leader(*member)) return member;
  }
  return nullptr;
}

const MemberView* shown_leader(const Frame& frame, const Selection& selection,
                               const DecisionMark* decision) {
  if (const MemberView* chosen = selected_leader(frame, selection)) return chosen;
  const MemberView* deciding = decision != nullptr ? find_member(frame, decision->server) : nullptr;
  if (deciding != nullptr && is_leader(*deciding)) return deciding;
  const MemberView* selected = find_member(frame, selection.member);
  return selected != nullptr && is_leader(*selected) ? selected : current_leader(frame);
}

// The view follows the end of the logs until the user scrolls away.
float scroll_logs(LogMatrix& matrix, Selection& selection, const DecisionMark* decision, Ui& ui) {
  LogScrolling& kept = ui.kept<LogScrolling>();
  const float most = std::max(0.0F, matrix.x(matrix.last + 1) + matrix.tail - matrix.clip.right());
  const std::uint64_t event = decision != nullptr && !decision->cells.empty() ? decision->event : 0;
  const bool is_new = std::exchange(kept.event, event) != event;
  const bool is_resized = std::exchange(kept.width, matrix.clip.w) != matrix.clip.w;
  bool follows = (is_resized && selection.logs.from.is_zero()) ||
                 (is_new && std::exchange(kept.is_borrowed, false)) ||
                 ImGui::GetScrollX() >= ImGui::GetScrollMaxX() - 4;
  float scrolled = follows ? most : std::min(most, ImGui::GetScrollX());
  const bool to_entry = std::exchange(selection.logs.scrolls_to_entry, false) && selection.entry;
  const bool to_decision = !to_entry && is_new && event != 0 && follows;
  if (to_entry || to_decision) {
    const float x = matrix.x(to_entry ? *selection.entry : decision->cells.front().last) - matrix.left;
    if (x < scrolled || x + matrix.column > scrolled + matrix.clip.w)
      scrolled = std::clamp(x - matrix.clip.w / 2, 0.0F, most);
    follows = scrolled == most;
    kept.is_borrowed = to_decision && !follows;
  }
  if (follows || to_entry || to_decision) ImGui::SetScrollX(scrolled);
  matrix.left -= scrolled;
  // The next frame gets the entries that are in view now.
  selection.logs.from = follows ? raft::Index() : matrix.index_at(matrix.clip.x);
  return most;
}

bool click_on_logs(const LogMatrix& matrix, Selection& selection) {
  const raft::Index index = matrix.index_at(ImGui::GetIO().MousePos.x);
  const bool is_entry = index <= matrix.last && matrix.fold_of(index) == nullptr;
  selection.entry = selection.entry == index || !is_entry ? std::nullopt : std::optional(index);
  return is_entry;
}

void draw_log_table(const Frame& frame, const Selection& selection, Ui& ui, const LogMatrix& matrix,
                    const DecisionMark* decision, const std::function<float(const MemberView&)>& strength) {
  const MemberView* leader = shown_leader(frame, selection, decision);
  draw_log_headings(frame, matrix, leader, ui, matrix.heading);
  for (std::size_t i = 0; i < frame.members.size(); ++i) {
    const LogRow row = row_in(frame, selection, matrix, decision, i);
    const Faded faded(ui, strength(row.member));
    draw_row_numbers(row, leader, ui);
    draw_progress_signs(row, ui);
    if (matrix.values > 0 && knows_values(frame, row.member)) draw_values(row, ui);
  }
  ImGui::PushClipRect(im(matrix.clip.min()), im(matrix.clip.max()), true);
  draw_indexes(matrix, selection, ui, matrix.heading);
  for (std::size_t i = 0; i < frame.members.size(); ++i) {
    const Faded faded(ui, strength(frame.members[i]));
    draw_log_row(row_in(frame, selection, matrix, decision, i), ui);
  }
  ImGui::PopClipRect();
}

void draw_logs(const Frame& frame, Selection& selection, CommandSink&, Ui& ui, const Rect& area) {
  const Theme& theme = ui.theme();
  fill(ui.list(), area, ink(theme.panel));
  LogMatrix matrix = measure_logs(frame, selection, ui, area);
  ui.begin_drawing();  // the stage lists each server with its log

  ImGui::SetCursorScreenPos(im(area.min()));
  ImGui::BeginChild("logs", {area.w, area.h}, ImGuiChildFlags_None,
                    ImGuiWindowFlags_HorizontalScrollbar | ImGuiWindowFlags_NoNav);
  const Vec2 origin = vec(ImGui::GetCursorScreenPos());
  const float scrollable = scroll_logs(matrix, selection, nullptr, ui);
  ImDrawList* list = ui.list();
  const List keys = ui.list("logs");
  for (int i = keys.moved; i != 0; i -= i > 0 ? 1 : -1)
    selection.select(member_beside(frame, selection.member, i > 0 ? 1 : -1));
  if (keys.entered) selection.menu.wanted = true;

  matrix.top = origin.y + matrix.header;
  const Rect& clip = matrix.clip;
  matrix.heading = std::min(clip.y, origin.y) + matrix.header / 2 + 1;
  const Rect names{area.x, origin.y + matrix.header, matrix.names,
                   matrix.row * static_cast<float>(frame.members.size())};
  const Item it = ui.item("rows", names, false);
  const Vec2 mouse = vec(ImGui::GetIO().MousePos);
  for (std::size_t i = 0; i < frame.members.size(); ++i) {
    const raft::NodeId id = frame.members[i].id;
    const Rect name{area.x, matrix.row_of(i).y, matrix.names, matrix.row};
    ui.reachable("row." + digits(id.value()), name, {names.w, names.h});
    const bool is_pointed = selection.pointed == id || (it.hovered && name.contains(mouse));
    if (is_pointed || id == selection.member)
      fill(list, {area.x, name.y, area.w, name.h}, ink(theme.accent, is_pointed ? 0.2F : 0.07F));
    draw_row_name(frame, frame.members[i], matrix, name, ui);
    if (it.clicked && name.contains(mouse)) selection.select(id);
    if (id == selection.member) ui.mark(keys, name.inset(3, 2));
  }

  const float bar = scrollable > 0 ? ImGui::GetStyle().ScrollbarSize : 0;
  const DecisionMark* decision = shown_decision(frame, selection, ui);
  draw_log_table(frame, selection, ui, matrix, decision, [](const MemberView&) { return 1.0F; });
  Passing<Footnote> footnotes;
  for (std::size_t i = 0; i < frame.members.size() && matrix.last >= matrix.first; ++i) {
    const LogRow row = row_in(frame, selection, matrix, decision, i);
    draw_row_notes(row, end_of_row(row), footnotes, ui);
  }
  draw_footnotes(footnotes, ui,
                 {area.x + 8, names.bottom(), area.w - 16, area.bottom() - names.bottom() - bar});
  constexpr float kMinHintWidth = 80;  // any narrower, and words break in the middle
  if (matrix.last < matrix.first && clip.w >= kMinHintWidth) {
    const Pen pen = ui.regular(type::kSmall, theme.muted);
    const char* words = frame.player != raft::kNone ? "Your log is empty, and you cannot see the others."
                        : matrix.last.is_zero()     ? "No entries yet. A leader appends the first one."
                                                    : "No writes yet. Entries 1 and 2 set up the cluster.";
    draw_wrapped(list, pen, {clip.x + 8, names.center().y - wrapped_height(pen, clip.w - 12, words) / 2},
                 clip.w - 12, words);
  }
  if (points_at(ui, clip) && mouse.y < names.bottom() && ImGui::IsMouseClicked(ImGuiMouseButton_Left))
    click_on_logs(matrix, selection);
  ImGui::SetCursorScreenPos(im(origin));
  ImGui::Dummy({scrollable > 0 ? area.w + scrollable : 1, matrix.header + names.h});
  ImGui::EndChild();
}

}  // namespace raftarium::viz
