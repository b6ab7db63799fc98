#include "viz/watch/watch_sheets.h"

#include <imgui.h>

#include <algorithm>

#include "base/encoding.h"
#include "check/record/verdict.h"
#include "check/record/words.h"
#include "json/json_view.h"
#include "lab/scenario/predicate.h"
#include "viz/actions/controls.h"
#include "viz/drawing/text.h"
#include "viz/frame/find.h"
#include "viz/panels/inspector/sheet.h"
#include "viz/panels/panels.h"
#include "viz/stage/server_names.h"

namespace raftarium::viz {
namespace {

constexpr std::size_t kMaxOfAField = 600;  // bytes
constexpr std::size_t kMaxFields = 30;

// A child window that scrolls. `fill_in` draws into its sheet.
template <class FillIn>
void draw_scrolled_sheet(Ui& ui, const char* name, const Rect& area, const FillIn& fill_in) {
  fill(ui.list(), area, ink(ui.theme().panel));
  ImGui::SetCursorScreenPos(im(area.min()));
  ImGui::BeginChild(name, {area.w, area.h}, ImGuiChildFlags_None, ImGuiWindowFlags_NoNav);
  const Vec2 origin = vec(ImGui::GetCursorScreenPos());
  Sheet sheet{ui, {origin.x + 18, origin.y, area.w - 36, area.h}, origin.y + 2};
  fill_in(sheet);
  ImGui::SetCursorScreenPos(im(origin));
  ImGui::Dummy({area.w - 12, sheet.y - origin.y + 8});
  fade_scrolled(area, ui.theme().panel);
  ui.scroll_by_keys(name, area);
  ImGui::EndChild();
}

void draw_paragraph(Sheet& sheet, const Pen& pen, std::string_view words) {
  sheet.y += draw_wrapped(sheet.ui.list(), pen, {sheet.area.x, sheet.y + 6}, sheet.area.w, words) + 8;
}

std::string field_text(std::string_view raw) { return base::printable(base::beginning(raw, kMaxOfAField)); }

void draw_body_sheet(const WatchRoom& room, const check::Line& sent, Sheet& sheet) {
  const json::JsonView body = json::view_of(sent.text);
  sheet.head(with_screen_names(room.cursor.recording(), field_text(sent.from + " → " + sent.to)),
             field_text(base::beginning(body["type"].text(), 24)), "", room.ui.theme().muted);
  sheet.pair("sent", text::seconds(sent.time_us) + " s");
  std::size_t shown = 0;
  for (const auto& [name, value] : body.fields()) {
    if (name != "type" && shown++ < kMaxFields)
      sheet.pair(field_text(base::beginning(name, 18)), field_text(value.raw()));
  }
  for (const MessageView& message : room.asked.frame.messages) {
    if (message.id == sent.number && room.can_act)
      sheet.offers(message_offers(room.asked.frame, message), room.asked);
  }
}

void draw_server_sheet(const WatchRoom& room, const MemberView& member, Sheet& sheet) {
  const Theme& theme = room.ui.theme();
  const raft::Status& status = member.status;
  const char* state = member.process != Process::Running ? lab::word_of(member.process)
                      : member.known.role                ? lab::word_of(status.soft_state.role)
                                                         : "role unknown";
  sheet.head(server_name(room.asked.frame, member.id), state,
             check::server_name(member.id) + " to the program",
             member.known.role ? term_color(theme, status.hard_state.term) : theme.muted);
  std::vector<Offer> offers;
  for (const Act act : acts_for(member)) {
    const Control& control = control_of(act);
    if (act == Act::Transfer || !room.can_act) continue;
    offers.push_back({control.name, control.words(), control.tooltip,
                      command_for(room.asked.frame, act, member.id), act == Act::Crash});
  }
  if (!offers.empty()) sheet.offers(offers, room.asked);
  const auto told = [&](const char* label, bool is_known, const Words& value) {
    sheet.pair(label, is_known ? value : "unknown", is_known ? theme.text : theme.muted);
  };
  const raft::NodeId vote = status.hard_state.vote;
  told("term", member.known.term, digits(status.hard_state.term.value()));
  told("voted for", vote != raft::kNone, server_name(room.asked.frame, vote));
  told("commit index", member.known.commit, digits(status.hard_state.commit.value()));
  told("last index", member.known.last_index, digits(status.last_index.value()));
  sheet.pair("saves in progress", digits(room.cursor.server(member.id).unsaved));
}

// Each line of the verdict is a way to its moment.
void draw_verdict_sheet(const WatchRoom& room, Sheet& sheet) {
  Ui& ui = room.ui;
  const Theme& theme = ui.theme();
  const check::Recording& recording = room.cursor.recording();
  if (!recording.finding) {
    sheet.heading("No safety check has failed");
    return draw_paragraph(sheet, ui.regular(type::kSmall, theme.muted),
                          "Select a server or a message to see what the program has printed.");
  }
  const check::Finding& finding = *recording.finding;
  draw_paragraph(sheet, ui.medium(type::kSmall, theme.bad),
                 with_screen_names(recording, check::sentence_of(finding)));
  for (const std::string& cause : room.evidence.causes)
    draw_paragraph(sheet, ui.medium(type::kSmall, theme.text), "Likely cause: " + cause + ".");
  for (const auto& [at, note] : room.evidence.lines) {
    const check::Line& line = recording.lines[at];
    const bool is_fact = std::ranges::contains(finding.facts, at);
    const Pen pen = ui.regular(type::kSmall, is_fact                   ? theme.bad
                                             : at < room.cursor.line() ? theme.text
                                                                       : theme.muted);
    const Pen note_pen = ui.regular(type::kSmall, theme.warning);
    const std::string words = words_on_screen(recording, line);
    const std::string remark = with_screen_names(recording, base::printable(note));
    constexpr float kTime = 48;
    const float width = sheet.area.w - kTime;
    const float words_height = wrapped_height(pen, width, words);
    const float remark_height = remark.empty() ? 0 : wrapped_height(note_pen, width, remark);
    const Rect row{sheet.area.x, sheet.y, sheet.area.w, words_height + remark_height + 6};
    const Item it = ui.item("evidence." + digits(at), row);
    if (it.hovered || at + 1 == room.cursor.line())
      fill(ui.list(), row.inset(-6, 0), ink(theme.hover), kCorner);
    draw_text(ui.list(), ui.mono(type::kSmall, theme.muted), {row.x, row.y + 10},
              text::seconds(line.time_us));
    draw_wrapped(ui.list(), pen, {row.x + kTime, row.y + 3}, width, words);
    if (!remark.empty())
      draw_wrapped(ui.list(), note_pen, {row.x + kTime, row.y + 3 + words_height}, width, remark);
    if (it.clicked) room.asked.commands.steer(cmd::SeekEvent{at + 1});
    sheet.y += row.h;
  }
  draw_paragraph(sheet, ui.regular(type::kSmall, theme.muted),
                 Words("Usual causes: ") + check::row_of(finding.rule).usually + ".");
}

}  // namespace

void draw_watch_inspector(const WatchRoom& room, const Rect& area) {
  const Frame& frame = room.asked.frame;
  Selection& selection = room.asked.selection;
  const check::Recording& recording = room.cursor.recording();
  const auto request = std::ranges::find_if(

      frame.requests,
      [&](const RequestView& view) { return selection.request_shown && view.id == selection.request; });
  draw_scrolled_sheet(room.ui, "inspector", area, [&](Sheet& sheet) {
    if (selection.message != 0 && selection.message <= recording.sent.size()) {
      draw_body_sheet(room, recording.message(selection.message), sheet);
    } else if (const LinkView* link = find_link(frame, selection.link.from, selection.link.to)) {
      draw_link_sheet(frame, *link, selection, room.asked.commands, room.ui, sheet);
    } else if (request != frame.requests.end()) {
      draw_request_sheet(frame, *request, room.asked.commands, room.ui, sheet);
    } else if (const MemberView* member = find_member(frame, selection.member)) {
      draw_server_sheet(room, *member, sheet);
    } else {
      draw_verdict_sheet(room, sheet);
    }
  });
}

void draw_saves(const WatchRoom& room, const Rect& area) {
  draw_scrolled_sheet(room.ui, "saves", area, [&](Sheet& sheet) {
    sheet.heading("Last durable save of each server. The program's own files are not shown.");
    for (const MemberView& member : room.asked.frame.members) {
      const std::uint64_t save = room.cursor.server(member.id).last_save;
      const json::JsonView body =
          json::view_of(save == 0 ? std::string_view() : room.cursor.recording().message(save).text);
      sheet.pair(
          fitted_name(room.asked.frame, member.id, room.ui.regular(type::kSmall, 0), 110),
          save == 0 ? "none" : field_text(body["key"].text()) + " = " + field_text(body["value"].raw()));
    }
  });
}

void draw_unknown(Ui& ui, const Rect& area, const char* why) {
  fill(ui.list(), area, ink(ui.theme().panel));
  draw_wrapped(ui.list(), ui.regular(type::kSmall, ui.theme().muted), area.min() + Vec2{20, 18},
               area.w - 40, why);
}

}  // namespace raftarium::viz
