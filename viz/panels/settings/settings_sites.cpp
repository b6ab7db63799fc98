// The pop-up of the chip "Sites": where the servers and the clients are, and the round trips between those places.

#include <algorithm>

#include "base/duration.h"
#include "lab/scenario/sites.h"
#include "viz/panels/settings/settings_parts.h"

namespace raftarium::viz {
namespace {

constexpr float kSitesGap = 6;

std::size_t regions_in_row(float width) { return width < 360 ? 3 : 4; }

float height_of_regions(float width, float row) {
  const std::size_t rows = (lab::regions().size() - 1) / regions_in_row(width) + 1;
  return static_cast<float>(rows) * (row + kSitesGap);
}

// A name, and room for its control at the right.
Rect labelled_control(Ui& ui, Rect row, std::string_view label, float width) {
  const Rect control = row.cut_right(width);
  const Pen pen = ui.medium(type::kBody, ui.theme().text);
  draw_text(ui.list(), pen, {row.x, row.center().y}, fitted_in_middle(pen, label, row.w - kSitesGap));
  return control;
}

void draw_client_site(const SettingsRoom& room, const Rect& area) {
  const sim::Sites& sites = room.frame.cluster->sites;
  const std::vector<std::string>& names = sites.table().names;
  Rect control = labelled_control(room.ui, area, "Clients at", 200);
  const Rect next = control.cut_right(56);
  control.cut_right(kSitesGap);
  draw_setting_field(room, lab::kClientSiteField, "Client site", names[sites.of_clients()],
                     "client_site=", control);
  if (room.ui.button(next, {"sites.next", "Next", "Move the clients to the next site.", ""}))
    submit_settings(room, lab::kClientSiteField,
                    "client_site=" + names[(sites.of_clients() + 1) % names.size()]);
}

// One row for each pair of sites. They scroll if there are many.
void draw_round_trips(const SettingsRoom& room, const Rect& area, float row) {
  const sim::Sites& sites = room.frame.cluster->sites;
  const std::vector<std::string>& names = sites.table().names;
  ImGui::SetCursorScreenPos(im(area.min()));
  ImGui::BeginChild("trips", {area.w + 12, area.h}, ImGuiChildFlags_None, ImGuiWindowFlags_NoNav);
  const Vec2 origin = vec(ImGui::GetCursorScreenPos());
  Rect line{origin.x, origin.y, area.w, row};
  for (std::size_t a = 0; a < names.size(); ++a) {
    for (std::size_t b = a + 1; b < names.size(); ++b, line.y += row + kSitesGap) {
      const Words label = Words(lab::site_label(names[a])) + " – " + lab::site_label(names[b]);
      const std::string pair = names[a] + '/' + names[b];
      draw_setting_field(room, pair, "Round trip " + label,
                         base::format_duration(sites.round_trip_us(a, b)), "round_trips=" + pair + ' ',
                         labelled_control(room.ui, line, label, 84));
    }
  }
  ImGui::SetCursorScreenPos(im(origin));
  ImGui::Dummy({1, line.y - origin.y - kSitesGap});
  fade_scrolled(area, room.ui.theme().raised);
  ImGui::EndChild();
}

}  // namespace

std::string completed_change(const SettingsRoom& room, std::string change) {
  const std::string_view value = std::string_view(change).substr(change.find('=') + 1);
  const bool of_servers = change.starts_with("sites=");
  if (value.empty() || value == "none" || !(of_servers || change.starts_with("client_site=")))
    return change;
  const auto count = static_cast<std::size_t>(std::count(value.begin(), value.end() - 1, ',')) + 1;
  if (of_servers && count > room.frame.cluster->members && count <= sim::kMaxMembers &&
      room.access.allows("members"))
    change += "\nmembers=" + std::to_string(count);
  return room.access.allows(lab::kRoundTripsField) ? change + "\nround_trips=default 10ms" : change;
}

float draw_region_choices(const SettingsRoom& room, const Rect& first_row) {
  const std::vector<std::string> chosen = lab::choice_of(room.frame.cluster->sites).of_servers;
  const std::size_t across = regions_in_row(first_row.w);
  const Vec2 step{(first_row.w + kSitesGap) / static_cast<float>(across), first_row.h + kSitesGap};
  for (std::size_t i = 0; i < lab::regions().size(); ++i) {
    const lab::Region& region = lab::regions()[i];
    const std::size_t row = i / across;
    const Rect at{first_row.x + step.x * static_cast<float>(i % across),
                  first_row.y + step.y * static_cast<float>(row), step.x - kSitesGap, first_row.h};
    const bool on = std::ranges::contains(chosen, region.name);
    const bool pressed =
        room.ui.button(at, {Words("sites.") + region.name, region.label, "", "", Icon::None,
                            on ? Button::Style::Primary : Button::Style::Plain});
    room.ui.call(region.label, on);
    if (!pressed) continue;
    std::string change = "sites=";
    for (const std::string& site : chosen) {
      if (site != region.name) change += site + ',';
    }
    submit_settings(room, lab::kSitesField, completed_change(room, on ? change : change + region.name));
  }
  return height_of_regions(first_row.w, first_row.h);
}

void draw_sites_popup(const SettingsRoom& room, const lab::SettingInfo& info, bool asked) {
  constexpr std::size_t kMaxPairsShown = 6;
  Ui& ui = room.ui;
  const Theme& theme = ui.theme();
  const SettingsView& view = room.selection.settings;
  const sim::Sites& sites = room.frame.cluster->sites;
  const Vec2 window = vec(ImGui::GetIO().DisplaySize);
  const float width = std::min(400.0F, window.x - 16);
  const float row = ui.narrow() && window.y > 600 ? kTouchTarget : 30;
  const std::string_view note =
      !view.error_of.empty() ? std::string_view(view.error)
                             : "Pick regions, or type any names with commas between them. Servers are "
                               "assigned to the sites round-robin.";
  const Pen small = ui.regular(type::kSmall, theme.muted);
  const Pen note_pen = view.error_of.empty() ? small : ui.regular(type::kSmall, theme.bad);
  const float note_height = std::max(wrapped_height(small, width - 28, note), 2 * small.size) + 8;
  const std::size_t count = sites.empty() ? 0 : sites.table().names.size();
  const std::size_t pairs = count * (count - 1) / 2;
  const float step = row + kSitesGap;
  // Half a row shows that there are more.
  const float list = step * (pairs > kMaxPairsShown ? kMaxPairsShown - 0.5F : static_cast<float>(pairs));
  const float height =
      std::min(window.y - 16, 42 + step + note_height + height_of_regions(width - 28, row) +
                                  (count > 0 ? step + 4 : 0) + (pairs > 0 ? 24 + list : 0));
  if (!ui.open_popup("setting", asked, {view.chip.x, view.chip.bottom() + 6}, {width, height})) return;
  const Vec2 corner = vec(ImGui::GetCursorScreenPos());
  Rect rest = Rect{corner.x, corner.y, width, height}.inset(14, 12);
  walk_fields(ui);
  draw_setting_control(room, info, labelled_control(ui, rest.cut_top(row), info.label, rest.w - 48));
  rest.cut_top(kSitesGap);
  draw_wrapped(ui.list(), note_pen, rest.min(), rest.w, note);
  ui.region(view.error_of.empty() ? "setting.help" : "setting.remark", rest.cut_top(note_height));
  rest.cut_top(draw_region_choices(room, {rest.x, rest.y, rest.w, row}) + 4);
  const Rect credit = rest.cut_bottom(14);
  if (count > 0) draw_client_site(room, rest.cut_top(row));
  if (pairs > 0) {
    draw_text(
        ui.list(), ui.semibold(type::kSmall, theme.muted), {rest.x, rest.y + 17},
        "Round trips, plus twice the latency of " + lab::setting_text(*room.frame.cluster, "latency"));
    rest.cut_top(24 + kSitesGap);
    draw_round_trips(room, rest, row);
  }
  draw_text(ui.list(), small, {credit.x, credit.center().y + 2},
            "Round trips of regions: Microsoft Azure, CC BY 4.0");
  ui.close_popup();
}

}  // namespace raftarium::viz
