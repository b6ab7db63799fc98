#include "viz/app/document/session_list.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "classroom/catalog/library.h"

namespace raftarium::viz {

SessionList::SessionList(const Host& host, SessionManager& sessions, std::string student)
    : host_(host), sessions_(sessions), student_(std::move(student)) {
  refresh();
}

void SessionList::refresh() {
  sessions_.keep();  // a deletion may have made room for it
  entries_ = sessions_.store().entries();
  std::erase_if(entries_, [](const auto& entry) { return entry.is_untouched; });
  of_others_ = std::erase_if(entries_, [&](const auto& entry) { return !entry.is_for(student_); });
}

base::Result<std::string> SessionList::save(const SessionStore::Entry& entry) {
  const std::string json = sessions_.store().json_at(entry.place);
  if (json.empty()) return base::Error{"That session has changed in another tab or window. Try again."};
  if (const auto session = lab::read_session(entry.title, json);
      session && !session->exercise.empty() && !entry.is_over())
    return base::Error{"Finish this exercise first. The file would give it away."};
  return host_.save(classroom::name_from_title(entry.title) + ".branches.json", json);
}

void SessionList::draw_row(const SessionStore::Entry& entry, Ui& ui, Rect row, DrawResult& result) {
  const Theme& theme = ui.theme();
  const std::size_t number = entry.place.number;
  const bool is_open = number == sessions_.place().number;
  const bool confirms = number == confirming_;
  line(ui.list(), row.min(), {row.right(), row.y}, ink(theme.line));
  const float height = ui.narrow() ? kTouchTarget : 32;
  Rect buttons = row.cut_right(2 * 76 + 8).inset(0, (row.h - height) / 2);
  const Pen large = ui.semibold(type::kBody, theme.text);
  const Pen small = ui.regular(type::kSmall, confirms ? theme.bad : theme.muted);
  const std::string details = confirms ? "Delete it permanently?"
                                       : base::text((entry.bytes + 999) / 1000, " kB · ",
                                                    is_open           ? "Open now"
                                                    : entry.is_over() ? "Finished"
                                                                      : entry.line);
  draw_text(ui.list(), large, {row.x, row.center().y - 10}, fitted(large, entry.title, row.w - 8));
  draw_text(ui.list(), small, {row.x, row.center().y + 11}, fitted(small, details, row.w - 8));
  ui.read(entry.title + ": " + details);
  const auto press = [&](const char* name, const char* label, Button::Style style, bool is_enabled) {
    const std::string region = base::text("sessions.", name, '.', number);
    const bool is_pressed =
        ui.button(buttons.cut_left(76), {region, label, "", "", Icon::None, style, is_enabled});
    ui.call(base::text(label, ": ", entry.title));
    buttons.cut_left(8);
    return is_pressed;
  };
  // Cancel takes the place of Delete, so that a double click deletes nothing.
  if (confirms) {
    is_outdated_ = press("confirm", "Delete", Button::Style::Danger, true);
    if (is_outdated_) sessions_.store().clear(entry.place);
    if (press("cancel", "Cancel", Button::Style::Plain, true) || is_outdated_) confirming_ = 0;
    return;
  }
  if (press("save", "Save", Button::Style::Plain, static_cast<bool>(host_.save))) {
    const auto saved = save(entry);
    result.notice = saved ? *saved : saved.error().message;
    result.notice_is_bad = is_outdated_ = !saved;
  }
  if (press("delete", "Delete", Button::Style::Plain, !is_open)) {
    confirming_ = number;
    ui.focus_on(base::text("sessions.cancel.", number));
  }
}

DrawResult SessionList::draw(Ui& ui, const Rect& window) {
  constexpr float kMaxWidth = 680;
  constexpr float kRowHeight = 60;
  const Theme& theme = ui.theme();
  DrawResult result;
  Rect rest = window;
  const Rect bar = rest.cut_top(kTouchTarget + 8);
  fill(ui.list(), bar, ink(theme.panel));
  line(ui.list(), {bar.x, bar.bottom()}, {bar.right(), bar.bottom()}, ink(theme.line));
  Rect head = bar.inset(16, ui.narrow() ? 4 : 10);
  result.leaves = ui.button(head.cut_left(80), {"sessions.back", "Back", "", "Esc"});
  draw_text(ui.list(), ui.semibold(type::kTitle, theme.text), {head.x + 16, head.center().y},
            "Stored sessions");
  ui.read("Stored sessions", Listed::Role::Heading);

  rest = rest.inset(std::max(16.0F, (rest.w - kMaxWidth) / 2), 16);
  std::string about = entries_.empty()
                          ? "You have no sessions on this device."
                          : "They stay on this device until you delete them. Save one as a file "
                            "first if you may need it again.";
  if (of_others_ > 0) about += base::text(" Other students have ", of_others_, " more.");
  rest.cut_top(draw_wrapped(ui.list(), ui.regular(type::kBody, theme.muted), rest.min(), rest.w, about) +
               16);
  ui.read(about);

  ImGui::SetCursorScreenPos(im(rest.min()));
  ImGui::BeginChild("sessions", {std::max(1.0F, rest.w), std::max(1.0F, rest.h)}, ImGuiChildFlags_None,
                    ImGuiWindowFlags_NoNav);
  const Vec2 origin = vec(ImGui::GetCursorScreenPos());
  Rect rows{origin.x, origin.y, rest.w - 14, kRowHeight * static_cast<float>(entries_.size())};
  ImGui::Dummy({rows.w, rows.h});
  for (const SessionStore::Entry& entry : entries_) draw_row(entry, ui, rows.cut_top(kRowHeight), result);
  ImGui::EndChild();
  if (std::exchange(is_outdated_, false)) refresh();
  return result;
}

}  // namespace raftarium::viz
