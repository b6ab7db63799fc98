// The settings bar: the settings that matter most, each changed in place. Others follow if they differ from the
// defaults or from the compared run.

#include <algorithm>
#include <array>
#include <memory>
#include <span>
#include <utility>
#include <vector>

#include "lab/scenario/changeable_rules.h"
#include "lab/scenario/sites.h"
#include "viz/panels/panels.h"
#include "viz/panels/settings/settings_parts.h"

namespace raftarium::viz {
namespace {

struct MainSetting {
  const char* name;
  const char* brief;  // its label in a narrow window
};
constexpr std::array<MainSetting, 7> kMainSettings{{{sim::kDialectField, "Raft as in"},
                                                    {"members", "Servers"},
                                                    {"pre_vote", "PreVote"},
                                                    {"check_quorum", "CheckQuorum"},
                                                    {"election_timeout", "Timeout"},
                                                    {"latency", "Latency"},
                                                    {"sites", "Sites"}}};
constexpr float kChipPadding = 12;
constexpr float kChipGap = 8;

struct Chip {
  const lab::SettingInfo* info = nullptr;
  std::string_view brief;
  std::string text;
  std::string warning;
  bool on = false;
  bool differs = false;      // between the compared runs, or between servers: the text then tells how
  bool is_varied = false;    // by an experiment
  bool is_of_rules = false;  // it stands for all changed rules
  bool is_switch() const { return info->kind == lab::SettingInfo::Kind::Switch && !is_varied; }
  bool is_size() const { return info->name == "members" && !is_varied; }
  std::string_view label(bool is_brief) const {
    return is_brief || is_of_rules || info->name == sim::kDialectField ? brief : info->label;
  }
  bool shows_switch() const { return is_switch() && !differs; }
};

// The chips, and what they were made from.
struct Chips {
  std::shared_ptr<const sim::WorldConfig> cluster;
  std::shared_ptr<const sim::WorldConfig> other;
  SettingsAccess access;
  bool narrow = false;
  std::vector<Chip> all;
  std::size_t main = 0;  // the first ones are always shown
  std::vector<std::string> varied{};
  bool is_of_table = false;
};

Chip chip_of(const lab::SettingInfo& info, std::string_view brief, const Chips& chips) {
  const sim::WorldConfig& cluster = *chips.cluster;
  Chip chip{&info, brief, lab::setting_text(cluster, info.name), "",
            lab::setting_value(cluster, info.name) == "true"};
  for (const lab::SettingWarning& warning : lab::setting_warnings(cluster)) {
    if (warning.name == info.name) chip.warning = warning.text;
  }
  if (const std::string in_a = chips.other ? lab::setting_text(*chips.other, info.name) : chip.text;
      in_a != chip.text) {
    chip.text = (chips.narrow ? "B " : "A " + in_a + " · B ") + chip.text;
    chip.differs = true;
  }
  for (raft::NodeId server(1); server.value() <= cluster.own.size() && !chip.differs; ++server) {
    chip.differs = lab::setting_text(cluster, info.name, server) != chip.text;
    if (chip.differs) chip.text = "mixed";
  }
  if (info.name == sim::kDialectField && chip.text == "paper" && !chips.narrow) chip.text = "the paper";
  if (info.kind == lab::SettingInfo::Kind::Logs && !chip.differs) chip.text = "set";
  if (info.kind == lab::SettingInfo::Kind::Rule)
    chip.text = lab::setting_text(cluster, info.name) == "paper" ? "the paper's" : "changed";
  if (info.name == "bugs") {  // their names are too long for the bar
    const auto count = [](const sim::WorldConfig& config) {
      const std::string names = lab::setting_value(config, "bugs");
      return std::to_string(names.empty() ? 0 : 1 + std::ranges::count(names, ','));
    };
    chip.text = chip.differs && chips.other ? "A " + count(*chips.other) + " · B " + count(cluster)
                                            : count(cluster) + " on";
  }
  if (info.name == lab::kSitesField && !chip.differs)
    chip.text = std::to_string(std::max<std::size_t>(1, lab::occupied_sites(cluster).size()));
  if (const auto count = std::ranges::count(chips.varied, info.name); count > 0) {
    chip.text =
        count > 1 && info.name == chips.varied.front() ? std::to_string(count) + " variants" : "varies";
    chip.differs = chip.is_varied = true;
    chip.warning.clear();
  }
  return chip;
}

// REQUIRES: one of the two clusters has changed rules.
Chip chip_of_rules(const Chips& chips) {
  const bool is_of_a = chips.cluster->changed_rules == nullptr;
  const sim::WorldConfig& cluster = is_of_a ? *chips.other : *chips.cluster;
  const auto changed = lab::changed_rules(cluster);
  Chip chip{lab::setting_named(changed.front()->name), chips.narrow ? "Rules" : "",
            std::to_string(changed.size()) +
                (chips.narrow          ? ""
                 : changed.size() == 1 ? " rule"
                                       : " rules") +
                " changed",
            lab::describe_differences(cluster, lab::with_paper_rules(cluster))};
  if (chips.other && (is_of_a || chips.other->changed_rules == nullptr) && !chips.narrow)
    chip.text += is_of_a ? " in A" : " in B";
  chip.is_of_rules = true;
  return chip;
}

// Free play shows the settings of this moment. Tasks are about those at the start.
const std::shared_ptr<const sim::WorldConfig>& shown_cluster(const SettingsRoom& room, const Frame& frame) {
  const bool is_free = room.access.kind == SettingsAccess::Kind::All && !room.is_of_table;
  return is_free && frame.cluster_now ? frame.cluster_now : frame.cluster;
}

// Whether the running cluster has changed this setting, so that a change from the start would not show.
bool is_rolled_out(const SettingsRoom& room, const lab::SettingInfo& info) {
  if (!info.per_server && info.group != lab::kNetworkGroup) return false;
  const auto changes = lab::setting_differences(*shown_cluster(room, room.frame), *room.frame.cluster);
  return std::ranges::any_of(changes,
                             [&](const lab::SettingDifference& one) { return one.setting == &info; });
}

const Chips& chips_of(const SettingsRoom& room) {
  Chips& chips = room.ui.kept<Chips>();
  const std::shared_ptr<const sim::WorldConfig> other =
      room.other != nullptr ? shown_cluster(room, *room.other) : nullptr;
  if (chips.cluster == shown_cluster(room, room.frame) && chips.other == other &&
      chips.access.kind == room.access.kind && chips.access.names == room.access.names &&
      chips.narrow == room.ui.narrow() && chips.is_of_table == room.is_of_table &&
      (room.varied == nullptr ? chips.varied.empty() : chips.varied == *room.varied))
    return chips;
  chips = {shown_cluster(room, room.frame), other, room.access, room.ui.narrow(), {}};
  if (room.varied != nullptr) chips.varied = *room.varied;
  chips.is_of_table = room.is_of_table;
  for (const std::string& name : room.access.names) {
    if (const lab::SettingInfo* info = lab::setting_named(name))
      chips.all.push_back(info->kind == lab::SettingInfo::Kind::Rule &&
                                  room.access.kind == SettingsAccess::Kind::All &&
                                  chips.cluster->changed_rules != nullptr
                              ? chip_of_rules(chips)
                              : chip_of(*info, info->label, chips));
  }
  chips.main = std::min<std::size_t>(chips.all.size(), chips.narrow ? 4 : SIZE_MAX);
  if (room.access.kind == SettingsAccess::Kind::All && !room.access.names.empty()) return chips;
  const bool has_bugs = chips.cluster->bugs.any() || (other && other->bugs.any());
  const bool has_rules =
      room.access.kind == SettingsAccess::Kind::All && !room.is_of_table &&
      (chips.cluster->changed_rules != nullptr || (other && other->changed_rules != nullptr));
  if (room.access.names.empty()) {
    // Between sites, the latency within one hardly matters. A phone has no room for it.
    const bool offers_sites =
        !chips.narrow && !has_bugs && !has_rules && room.access.kind == SettingsAccess::Kind::All;
    const std::string_view left_out = !chips.cluster->sites.empty() ? "latency"
                                      : offers_sites                ? ""
                                                                    : "sites";
    for (const MainSetting& main : kMainSettings) {
      if (main.name != left_out && !(chips.narrow && main.name == std::string_view("latency")))
        chips.all.push_back(chip_of(*lab::setting_named(main.name), main.brief, chips));
    }
  }
  // Changed rules need the paper's dialect, so a phone shows them in its place.
  if (has_rules && chips.narrow) chips.all.front() = chip_of_rules(chips);
  if (has_rules && !chips.narrow) chips.all.insert(chips.all.begin() + 1, chip_of_rules(chips));
  chips.main = chips.all.size();
  if (room.access.kind != SettingsAccess::Kind::All) return chips;  // an exercise must not show its bugs
  if (has_bugs)
    chips.all.push_back(chip_of(*lab::setting_named("bugs"), "Bugs", chips));  // before all others
  sim::WorldConfig defaults = lab::default_of_dialect(*chips.cluster);
  lab::set_sites(chips.cluster->sites, defaults);  // the chip "Sites" stands for all that comes with them
  for (const sim::WorldConfig* usual : {other.get(), &std::as_const(defaults)}) {
    if (usual == nullptr) continue;
    for (const lab::SettingDifference& one : lab::setting_differences(*chips.cluster, *usual)) {
      const auto is_it = [&](const Chip& chip) { return chip.info == one.setting; };
      const bool is_luck = one.setting->name == "seed" && usual != other.get();
      if (lab::is_replaced(*one.setting, *chips.cluster, one.server)) continue;
      if (one.setting->kind == lab::SettingInfo::Kind::Rule) continue;
      if (!is_luck && std::ranges::none_of(chips.all, is_it))
        chips.all.push_back(chip_of(*one.setting, one.setting->label, chips));
    }
  }
  if (room.is_of_table)
    chips.main -= std::erase_if(chips.all, [](const Chip& chip) { return chip.is_size(); });
  return chips;
}

Pen chip_value_pen(const Chip& chip, const Ui& ui, float size) {
  const Theme& theme = ui.theme();
  return ui.semibold(size, !chip.warning.empty() ? theme.warning
                           : chip.differs        ? theme.accent
                                                 : theme.text);
}

void draw_chip_ground(const Chip& chip, Ui& ui, const Rect& area, bool hovered) {
  const Theme& theme = ui.theme();
  const float corner = ui.narrow() ? kCorner : area.h / 2;
  const bool is_marked = chip.differs || !chip.warning.empty();
  fill(ui.list(), area, ink(hovered ? theme.hover : theme.raised), corner);
  outline(ui.list(), area,
          ink(!chip.warning.empty() ? theme.warning
              : chip.differs        ? theme.accent
                                    : theme.line),
          corner, is_marked ? 1.5F : 1.0F);
}

// Flips a switch, or opens the setting's pop-up. Returns whether the pointer is on it.
bool take_chip(const SettingsRoom& room, const Chip& chip, const Rect& area, const Rect& whole) {
  Ui& ui = room.ui;
  const lab::SettingInfo& info = *chip.info;
  const bool may_change = room.access.allows(info.name);
  const Item it = ui.item(chip.is_of_rules ? Words("settings.rules") : Words("settings.") + info.name, area,
                          may_change);
  ui.call(chip.is_switch() ? Words(info.label)
                           : Words(chip.is_of_rules ? "Rules" : info.label) + ": " + chip.text,
          chip.on);
  ui.listed().is_switch = chip.is_switch();
  ui.listed().disabled = !may_change;
  ui.tooltip(chip.warning.empty() ? info.help : std::string_view(chip.warning),
             !may_change             ? "Settings are locked"
             : room.other != nullptr ? "Changes only B"
                                     : "");
  if (!may_change) return false;
  if (it.clicked && chip.is_of_rules && room.varied == nullptr) {
    edit_changed_rule(*room.frame.cluster, room.selection);
  } else if (it.clicked && chip.is_varied) {
    room.selection.open_popup = "variants";
  } else if (it.clicked && chip.is_switch()) {
    const std::string change = info.name + (chip.on ? "=false" : "=true");
    room.commands.steer(is_rolled_out(room, info) ? Steering(cmd::RollOutSettings{change})
                                                  : cmd::ChangeSettings{change});
  } else if (it.clicked && info.name == sim::kDialectField) {
    const bool is_paper = room.frame.cluster->base_dialect == sim::BaseDialect::Paper;
    room.commands.steer(cmd::ChangeSettings{info.name + (is_paper ? "=etcd" : "=paper")});
  } else if (it.clicked && is_rolled_out(room, info)) {
    room.selection.settings = {.filter = info.name, .opens_from_now_on = true};
    room.selection.open_popup = "settings";
  } else if (it.clicked) {
    const bool is_list =
        info.kind == lab::SettingInfo::Kind::Words && room.access.kind == SettingsAccess::Kind::All;
    room.selection.settings = {.name = info.name, .chip = whole, .filter = is_list ? info.name : ""};
    room.selection.open_popup = is_list ? "settings" : "setting";
  }
  return it.hovered;
}

bool has_size_buttons(const SettingsRoom& room, const Chip& chip) {
  return chip.is_size() && room.access.allows("members");
}

Words size_in_words(const Chip& chip) {
  return Words(chip.text) + (chip.text == "1" ? " server" : " servers");
}

constexpr float kLongestChipValue = 190;

float chip_width(const SettingsRoom& room, const Chip& chip, bool is_brief) {
  const Ui& ui = room.ui;
  const Pen value = chip_value_pen(chip, ui, type::kBody);
  if (chip.is_size())
    return text_width(value, size_in_words(chip)) + (has_size_buttons(room, chip) ? 68 : 2 * kChipPadding);
  if (chip.is_of_rules) return text_width(value, chip.text) + 2 * kChipPadding;
  return text_width(ui.medium(type::kBody, 0), chip.label(is_brief)) + 2 * kChipPadding +
         (chip.shows_switch() ? kSwitchSize.x + 6
                              : std::min(text_width(value, chip.text), kLongestChipValue) + 8);
}

void draw_size_chip(const SettingsRoom& room, const Chip& chip, const Rect& area) {
  Ui& ui = room.ui;
  const std::size_t members = room.frame.cluster->members;
  draw_chip_ground(chip, ui, area, false);
  Rect middle = area;
  const auto step = [&](const Rect& at, const char* name, const char* label, Icon icon, std::size_t to) {
    const bool is_possible = to >= 1 && to <= sim::kMaxMembers;
    const Item it = ui.item(name, at);
    ui.call(label);
    ui.listed().disabled = !is_possible;
    ui.tooltip(Words(label) + ", from the beginning.");
    if (it.hovered && is_possible) fill(ui.list(), at.inset(3, 3), ink(ui.theme().hover), at.h / 2);
    draw_icon(ui.list(), icon, at.center(), 5.5F, ink(ui.theme().text, is_possible ? 1.0F : 0.4F));
    if (it.clicked && is_possible)
      room.commands.steer(cmd::ChangeSettings{"members=" + std::to_string(to)});
  };
  const float button = has_size_buttons(room, chip) ? area.h : 0;
  const Rect more = middle.cut_right(button);
  if (button > 0)
    step(middle.cut_left(button), "settings.fewer", "One server fewer", Icon::Minus, members - 1);
  if (take_chip(room, chip, middle, area))
    fill(ui.list(), middle.inset(0, 3), ink(ui.theme().hover), kCorner);
  draw_text(ui.list(), chip_value_pen(chip, ui, type::kBody), middle.center(), size_in_words(chip),
            Align::Center);
  if (button > 0) step(more, "settings.more", "One server more", Icon::Plus, members + 1);
}

void draw_chip(const SettingsRoom& room, const Chip& chip, const Rect& area, bool is_brief) {
  if (chip.is_size()) return draw_size_chip(room, chip, area);
  Ui& ui = room.ui;
  draw_chip_ground(chip, ui, area, take_chip(room, chip, area, area));
  // A lesson invites the student to change it.
  if (room.access.kind == SettingsAccess::Kind::Named && room.other == nullptr) {
    outline(ui.list(), area.inset(-2, -2), ink(ui.theme().accent, 0.25F), area.h / 2 + 2, 4);
    outline(ui.list(), area, ink(ui.theme().accent), area.h / 2, 1.5F);
  }
  const float y = area.center().y;
  draw_text(ui.list(), ui.medium(type::kBody, chip.is_switch() ? ui.theme().text : ui.theme().muted),
            {area.x + kChipPadding, y}, chip.label(is_brief));
  if (chip.shows_switch()) {
    return draw_switch(ui, chip.info->name, {area.right() - 7 - kSwitchSize.x / 2, y}, chip.on,
                       room.access.allows(chip.info->name) ? 1.0F : 0.5F);
  }
  const Pen value = chip_value_pen(chip, ui, type::kBody);
  draw_text(ui.list(), value, {area.right() - kChipPadding, y},
            fitted(value, chip.text, kLongestChipValue + 1), Align::Right);
}

constexpr float kShortestLink = 44;  // "All …"

float main_chips_width(const SettingsRoom& room, const Chips& chips, bool is_brief) {
  float width = 0;
  for (std::size_t i = 0; i < chips.main; ++i) width += chip_width(room, chips.all[i], is_brief) + kChipGap;
  return width;
}

// Both take their room from the right end of `row`.
void draw_keep_buttons(const SettingsRoom& room, Rect& row) {
  for (const bool b : {true, false}) {
    const char* label = b ? "Keep B" : "Keep A";
    const Rect at = row.cut_right(room.ui.button_width(label));
    row.cut_right(kChipGap);
    if (room.ui.button(at, {b ? "settings.keep_b" : "settings.keep_a", label,
                            "End the comparison. The other run stays as a branch.", ""}))
      room.commands.steer(cmd::KeepRun{b});
  }
}

void draw_other_run(const SettingsRoom& room, const OtherRun& other, Rect& row) {
  Ui& ui = room.ui;
  const Theme& theme = ui.theme();
  const Pen pen = ui.semibold(type::kBody, theme.accent);
  const char* letter = other.is_a ? "A" : "B";
  const Words words = fitted(pen, other.difference, std::min(kLongestChipValue, row.w * 0.12F));
  Rect chip = row.cut_right(text_width(pen, words) + 2 * kChipPadding + 10 + row.h);
  row.cut_right(kChipGap);
  fill(ui.list(), chip, ink(theme.raised), chip.h / 2);
  outline(ui.list(), chip, ink(theme.accent), chip.h / 2, 1.5F);
  const Rect close = chip.cut_right(chip.h);
  if (ui.item("settings.other", chip).clicked) room.commands.steer(cmd::ShowView{View::Compare});
  ui.call(Words("Compare with ") + letter + ": " + other.difference);
  ui.tooltip(Words(letter) + ": " + other.difference + ". Your other changes apply to both runs.");
  draw_text(ui.list(), ui.medium(type::kBody, theme.muted), {chip.x + kChipPadding, chip.center().y},
            letter);
  draw_text(ui.list(), pen, {chip.right(), chip.center().y}, words, Align::Right);
  if (ui.item("settings.drop_other", close).clicked) room.commands.steer(cmd::KeepRun{other.is_a});
  ui.call("End the comparison");
  ui.tooltip("End the comparison. The other run stays as a branch.");
  draw_icon(ui.list(), Icon::Close, close.center(), 5, ink(theme.muted));
}

void open_all_settings(Selection& selection) {
  selection.settings = {};
  selection.open_popup = "settings";
}

void draw_wide_bar(const SettingsRoom& room, const Chips& chips, Rect row) {
  Ui& ui = room.ui;
  const bool is_free = room.access.kind == SettingsAccess::Kind::All;
  const Pen link = ui.medium(type::kBody, ui.theme().accent);
  if (is_free && room.other != nullptr) draw_keep_buttons(room, row);
  if (is_free && room.other_run != nullptr) draw_other_run(room, *room.other_run, row);
  const float reserved = is_free ? text_width(link, "All settings …  +99") + 8 : 0;
  const bool is_brief = main_chips_width(room, chips, false) + reserved > row.w;
  std::size_t shown = 0;
  for (; shown < chips.all.size(); ++shown) {
    const float width = chip_width(room, chips.all[shown], is_brief);
    if (width + (shown < chips.main ? kShortestLink : reserved + kChipGap) > row.w) break;
    draw_chip(room, chips.all[shown], row.cut_left(width), is_brief);
    row.cut_left(kChipGap);
  }
  if (!is_free) return;
  const Words rest = shown < chips.all.size() ? "  +" + digits(chips.all.size() - shown) : Words();
  const Words words = row.w < reserved ? Words("All …") : "All settings …" + rest;
  const Rect at = row.cut_left(text_width(link, words) + 12);
  const Item it = ui.item("settings.all", at);
  ui.call("All settings");
  ui.tooltip(rest.empty() ? "Every setting, presets and bug switches."
                          : "More settings differ from the defaults.");
  if (it.hovered) fill(ui.list(), at, ink(ui.theme().hover), kCorner);
  draw_text(ui.list(), link, at.center(), words, Align::Center);
  if (it.clicked) open_all_settings(room.selection);
}

// Each label is above its value, so that five settings fit a phone.
void draw_narrow_bar(const SettingsRoom& room, const Chips& chips, Rect row) {
  constexpr float kWidest = 150;
  Ui& ui = room.ui;
  const Pen label = ui.regular(type::kSmall, ui.theme().muted);
  const Rect all = row.cut_right(room.access.kind == SettingsAccess::Kind::All ? kTouchTarget : 0);
  Passing<float> widths;
  for (std::size_t i = 0; i < chips.main; ++i) {
    const Chip& chip = chips.all[i];
    widths.push_back(std::max(text_width(label, chip.brief),
                              text_width(chip_value_pen(chip, ui, type::kSmall), chip.text)));
  }
  float padding = 10;
  const auto wanted = [&](float width) { return std::max(0.0F, width + padding - kTouchTarget) + 1; };
  const auto wanted_by_all = [&] {
    float sum = 0;
    for (const float width : widths) sum += wanted(width);
    return sum;
  };
  const float spare = std::max(0.0F, row.w - kTouchTarget * static_cast<float>(chips.main));
  while (padding > 4 && wanted_by_all() > spare) --padding;  // before any text is cut off
  const float total = wanted_by_all();
  for (std::size_t i = 0; i < chips.main; ++i) {
    const Chip& chip = chips.all[i];
    const Rect cell = row.cut_left(std::min(kTouchTarget + spare * wanted(widths[i]) / total, kWidest));
    draw_chip_ground(chip, ui, cell.inset(1.5F, 1), take_chip(room, chip, cell, cell));
    const Vec2 middle = cell.center();
    draw_text(ui.list(), label, middle - Vec2{0, 10}, fitted(label, chip.brief, cell.w - 4), Align::Center);
    const Pen value = chip_value_pen(chip, ui, type::kSmall);
    if (chip.shows_switch()) {
      draw_switch(ui, chip.info->name, middle + Vec2{0, 8}, chip.on);
    } else {
      draw_text(ui.list(), value, middle + Vec2{0, 8}, fitted(value, chip.text, cell.w - 4), Align::Center);
    }
  }
  if (all.empty()) return;
  if (ui.button(all, {"settings.all", "", "", "", Icon::Sliders, Button::Style::Ghost}))
    open_all_settings(room.selection);
  ui.call("All settings");
}

}  // namespace

void draw_settings_bar(const SettingsRoom& room, const Rect& area) {
  draw_top_bar_ground(room.ui, area);
  room.ui.region("panel.settings", area);
  const Chips& chips = chips_of(room);
  if (room.ui.narrow()) return draw_narrow_bar(room, chips, area.inset(4, (area.h - kTouchTarget) / 2));
  draw_wide_bar(room, chips, area.inset(12, (area.h - 28) / 2));
}

}  // namespace raftarium::viz
