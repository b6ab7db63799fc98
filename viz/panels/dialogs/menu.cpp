// The menu of the stage: everything that can be done to a member, a link, a message or the whole network.

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "lab/scenario/sites.h"
#include "lab/telling/message_words.h"
#include "viz/actions/controls.h"
#include "viz/actions/offers.h"
#include "viz/actions/site_acts.h"
#include "viz/drawing/text.h"
#include "viz/frame/find.h"
#include "viz/panels/panels.h"

namespace raftarium::viz {
namespace {

constexpr float kWidth = 264;

struct MenuRow {
  std::string name;  // "crash": the region menu.crash; empty: a heading
  std::string label;
  std::string tip;
  std::string key;
  std::optional<sim::Command> command;
  std::optional<MenuPage> page;  // opens this page
  bool danger = false;
  bool asks = false;                   // the command opens a form
  std::optional<Offer> options{};      // a form for the same action
  std::vector<sim::Command> batch{};   // instead of `command`; Undo takes them back together
  std::optional<Steering> steering{};  // instead of `command`
};

struct Menu {
  std::string title;
  std::vector<MenuRow> rows;
};

// A form that varies another row is a small button on that row, so that no action is listed twice.
struct MenuVariant {
  std::string_view form;
  std::string_view row;
};
constexpr std::array<MenuVariant, 10> kMenuVariants = {{{"nemesis.as", "nemesis"},
                                                        {"partition.size", "partition"},
                                                        {"client.put_as", "client.put"},
                                                        {"client.read_as", "client.read"},
                                                        {"client.swap_as", "client.swap"},
                                                        {"client.delete_as", "client.delete"},
                                                        {"client.load_as", "client.load"},
                                                        {"clock.jump_by", "clock.jump"},
                                                        {"message.delay_by", "message.delay"},
                                                        {"members.leave_as", "members.leave"}}};

void add(const std::vector<Offer>& offers, std::vector<MenuRow>& rows) {
  for (const Offer& offer : offers) {
    const auto varied = std::find_if(rows.begin(), rows.end(), [&](const MenuRow& row) {
      return std::any_of(kMenuVariants.begin(), kMenuVariants.end(), [&](const MenuVariant& variant) {
        return variant.form == offer.name && variant.row == row.name;
      });
    });
    if (varied != rows.end()) {
      varied->options = offer;
    } else {
      rows.push_back(
          {offer.name, offer.label, offer.tooltip, "", offer.command, {}, offer.danger, offer.asks});
    }
  }
}

MenuRow heading_row(const char* label) { return {"", label, "", "", {}, {}}; }

// The offers of disk_offers() are spread over the server's menu and two pages.
enum class DiskPart : std::uint8_t { Everyday, Usual, Once, Random };

void add_disk(const MemberView& member, DiskPart wanted, std::vector<MenuRow>& rows) {
  for (const Offer& offer : disk_offers(member)) {
    const sim::Command::Kind kind = offer.command.kind;
    const DiskPart part =
        kind == sim::Command::Kind::Snapshot || kind == sim::Command::Kind::TearWrite ? DiskPart::Everyday
        : kind == sim::Command::Kind::FailDisk || kind == sim::Command::Kind::Damage  ? DiskPart::Once
        : offer.name == "disk.flaky"                                                  ? DiskPart::Random
                                                                                      : DiskPart::Usual;
    if (part == wanted) add({offer}, rows);
  }
}

MenuRow row_of(const Control& control, const char* label, sim::Command command) {
  return {control.name, label, control.tooltip, control.key, std::move(command), {}};
}

void add_acts(const Frame& frame, const MemberView& member, std::vector<MenuRow>& rows) {
  for (const Act act : acts_for(member)) {
    const Control& control = control_of(act);
    rows.push_back(row_of(control, control.words(), command_for(frame, act, member.id)));
    rows.back().danger = act == Act::Crash;
  }
  MenuRow deafen{
      "cut_incoming", "Cut incoming links", "It can still send, but receives nothing.", "", {}, {}};
  for (const LinkView& link : frame.links) {
    if (link.to == member.id && !link.cut)
      deafen.batch.push_back({.kind = sim::Command::Kind::Cut, .node = link.from, .peer = link.to});
  }
  if (frame.editable && !deafen.batch.empty() && member.process != Process::Crashed)
    rows.push_back(std::move(deafen));
  if (frame.waiting.is_shown) add(timer_offers(frame, member), rows);
  add_disk(member, DiskPart::Everyday, rows);
  if (member.process != Process::Crashed)
    rows.push_back({"ask", "Send request", text::kAsk, "", {}, MenuPage::Ask});
  rows.push_back({"disk", "Disk", text::kDiskMenu, "", {}, MenuPage::Disk});
  rows.push_back({"members", "Membership", text::kMembersMenu, "", {}, MenuPage::Members});
  if (frame.islands.size() > 1)
    rows.push_back({"sides", "Partition", text::kSides, "", {}, MenuPage::Sides});
  rows.push_back({"clock", "Clock and process", text::kClockMenu, "", {}, MenuPage::Clock});
  if (offers_game(frame)) {
    rows.push_back({"play_as", text::kPlayAs, text::kPlayAsTip, "", {}, {}});
    rows.back().steering = cmd::PlayAs{member.id};
  }
}

// If a lesson asks for one of these acts, the menu has only that one.
void keep_asked(const Selection& selection, std::vector<MenuRow>& rows) {
  if (!selection.guide.plain || selection.guide.asked_acts == 0) return;
  for (MenuRow& row : rows) {
    if (!row.command || !selection.offers(row.command->kind)) continue;
    std::swap(row, rows.front());
    while (rows.size() > 1) rows.pop_back();
    return;
  }
}

void add_network(const Frame& frame, std::vector<MenuRow>& rows) {
  const Control& put = control_of(Act::Put);
  rows.push_back(row_of(put, put.words(), next_put(frame, raft::kNone)));
  rows.push_back({"ask", "Send request", text::kAsk, "", {}, MenuPage::Ask});
  const Control& heal = control_of(Act::HealAll);
  rows.push_back(row_of(heal, heal.label, command_for(frame, Act::HealAll, raft::kNone)));
  for (const char* name : {"deliver_next", "deliver_round", "deliver_all", "drop_all"}) {
    if (!frame.waiting.is_shown || frame.waiting.messages == 0) break;
    const Control& move = control_named(name);
    rows.push_back({name, move.words(), move.tooltip, move.key, {}, {}});
    rows.back().steering = std::get<Steering>(move.does);
  }
  add(network_offers(frame), rows);
  rows.push_back({"every_link", "All links", text::kEveryLink, "", {}, MenuPage::EveryLink});
  rows.push_back({"every_disk", "All disks", text::kEveryDisk, "", {}, MenuPage::EveryDisk});
  rows.push_back({"every_process", "All processes", text::kEveryProcess, "", {}, MenuPage::EveryProcess});
  rows.push_back({"tidy", "Reset positions", text::kTidy, "0", {}, {}});
}

void add_site_acts(const Frame& frame, raft::NodeId member, std::vector<MenuRow>& rows) {
  struct SiteAct {
    Act act;
    const char* name;
    const char* label;
    const char* tip;
  };
  static constexpr std::array<SiteAct, 4> kActs{
      {{Act::Crash, "site.fail", "Fail site", "All its servers crash at once."},
       {Act::Restart, "site.restart", "Restart site", "Its crashed servers restart from their disks."},
       {Act::Isolate, "site.isolate", "Isolate site",
        "Its servers reach only each other. Clients still reach them."},
       {Act::HealAll, "site.heal", "Heal site", "Its servers reach the others again."}}};
  for (const SiteAct& one : kActs) {
    MenuRow row{one.name, one.label, one.tip, "", {}, {}, one.act == Act::Crash};
    row.batch = commands_for_site(frame, one.act, member);
    if (!row.batch.empty()) rows.push_back(std::move(row));
  }
}

// Empty if its subject has disappeared.
Menu menu_of(const Frame& frame, const Selection& selection, MenuPage page, raft::NodeId server) {
  Menu menu;
  const MemberView* member = find_member(frame, server);
  const std::string who = member == nullptr ? "" : kept(server_name(frame, member->id));
  switch (page) {
    case MenuPage::Acts:
      menu.title = member == nullptr ? "Cluster" : who;
      if (member != nullptr) {
        add_acts(frame, *member, menu.rows);
        keep_asked(selection, menu.rows);
      } else {
        add_network(frame, menu.rows);
      }
      break;
    case MenuPage::Ask:
      menu.title = "Request to " + (member == nullptr ? "the leader" : who);
      add(client_offers(frame, server), menu.rows);
      break;
    case MenuPage::Disk:
      menu.title = "Disk of " + who;
      if (member == nullptr) break;
      add_disk(*member, DiskPart::Everyday, menu.rows);
      add_disk(*member, DiskPart::Usual, menu.rows);
      menu.rows.push_back({"disk.rare", "Rare faults", text::kChanceMenu, "", {}, MenuPage::DiskRare});
      break;
    case MenuPage::DiskRare:
      menu.title = "Rare disk faults of " + who;
      if (member == nullptr) break;
      menu.rows.push_back(heading_row("Once"));
      add_disk(*member, DiskPart::Once, menu.rows);
      add(disk_once_offers(*member), menu.rows);
      menu.rows.push_back(heading_row("At random, in 5 % of operations"));
      add_disk(*member, DiskPart::Random, menu.rows);
      add(disk_chance_offers(*member), menu.rows);
      break;
    case MenuPage::Record: {
      const RecordView* record = frame.disk && frame.disk->member == server
                                     ? chosen_record(*frame.disk, selection.dock.record)
                                     : nullptr;
      if (record == nullptr) break;
      menu.title = kept(place_of(*record));
      add(damage_offers(server, *record), menu.rows);
      break;
    }
    case MenuPage::EveryLink:
      menu.title = "All links";
      add(every_link_offers(frame), menu.rows);
      break;
    case MenuPage::EveryDisk:
      menu.title = "All disks";
      add(every_disk_offers(frame), menu.rows);
      break;
    case MenuPage::EveryProcess:
      menu.title = "All processes";
      add(every_process_offers(frame), menu.rows);
      break;
    case MenuPage::Clock:
      menu.title = "Clock and process of " + who;
      if (member == nullptr) break;
      add(clock_offers(*member), menu.rows);
      add(process_offers(*member), menu.rows);
      break;
    case MenuPage::Members:
      menu.title = "Membership of " + who;
      if (member == nullptr) break;
      add(takeover_offers(frame, *member), menu.rows);
      add(membership_offers(frame, *member), menu.rows);
      break;
    case MenuPage::Sides:
      menu.title = "Partition group of " + who;
      if (member != nullptr) add(side_offers(frame, member->id), menu.rows);
      break;
    case MenuPage::Site:
      if (const sim::Sites* sites = sites_in(frame); sites != nullptr && member != nullptr) {
        menu.title = lab::site_label(sites->table().names[sites->of(member->id)]);
        add_site_acts(frame, member->id, menu.rows);
      }
      break;
    case MenuPage::Link: {
      const LinkView* link = find_link(frame, selection.menu.link.from, selection.menu.link.to);
      if (link == nullptr) break;
      menu.title = kept(link_name(frame, link->from, link->to));
      add(link_offers(*link), menu.rows);
      break;
    }
    case MenuPage::Message:
      for (const MessageView& message : frame.messages) {
        if (message.id != selection.menu.message) continue;
        menu.title = lab::paper_name(message.message.type);
        add(message_offers(frame, message), menu.rows);
      }
      break;
  }
  if (!selection.guide.allowed_acts || menu.rows.empty()) return menu;
  std::erase_if(menu.rows, [&](const MenuRow& row) {
    if (row.page) return !allows_menu_page(frame, selection, *row.page, server);
    if (!row.batch.empty()) return !selection.allows(row.batch.front().kind);
    return row.command ? !selection.allows(row.command->kind) : row.name != "tidy";
  });
  if (menu.rows.empty()) menu.rows.push_back(heading_row("No action is allowed here"));
  return menu;
}

float height_of_row(const MenuRow& row, const Ui& ui) {
  return row.name.empty() ? 26 : ui.narrow() ? kTouchRow : 30;
}

enum class MenuChoice : std::uint8_t { None, Row, Options };

MenuChoice draw_row(Ui& ui, Rect area, const MenuRow& row) {
  const Theme& theme = ui.theme();
  if (row.name.empty()) {
    draw_text(ui.list(), ui.semibold(type::kSmall, theme.muted), {area.x + 12, area.center().y + 2},
              row.label);
    return MenuChoice::None;
  }
  const Rect corner = area.cut_right(row.options ? area.h : 0);
  MenuChoice choice = MenuChoice::None;
  if (ui.button(area,
                {"menu." + row.name, row.label, row.tip, row.key, Icon::None, Button::Style::Row, true}))
    choice = MenuChoice::Row;
  const bool has_letter = row.key.size() == 1 && row.key[0] >= 'A' && row.key[0] <= 'Z';
  if (has_letter && ImGui::GetIO().KeyMods == 0 &&
      ImGui::IsKeyPressed(static_cast<ImGuiKey>(ImGuiKey_A + row.key[0] - 'A'), false))
    choice = MenuChoice::Row;
  if (row.danger) fill(ui.list(), {area.x, area.y + 8, 3, area.h - 16}, ink(theme.bad), 1);
  if (row.page) {
    const Vec2 tip{area.right() - 13, area.center().y};
    for (const float dy : {-4.0F, 4.0F}) line(ui.list(), tip + Vec2{-4, dy}, tip, ink(theme.muted), 1.5F);
  }
  if (!row.options) return choice;
  if (ui.button(corner, {"menu." + row.options->name, "", row.options->tooltip, "", Icon::Sliders,
                         Button::Style::Ghost}))
    choice = MenuChoice::Options;
  ui.call(row.options->label);
  return choice;
}

}  // namespace

bool allows_menu_page(const Frame& frame, const Selection& selection, MenuPage page, raft::NodeId member) {
  if (!selection.guide.allowed_acts) return true;
  const Menu menu = menu_of(frame, selection, page, member);
  return !menu.rows.empty() && !menu.rows.front().name.empty();
}

void draw_stage_menu(const Frame& frame, Selection& selection, CommandSink& commands, Ui& ui) {
  if (selection.open_popup != "menu" && !ImGui::IsPopupOpen("menu")) return;
  const Menu menu = menu_of(frame, selection, selection.menu.page, selection.menu.member);
  float height = 38 + 6;
  for (const MenuRow& row : menu.rows) height += height_of_row(row, ui);
  const bool asked = selection.open_popup == "menu";
  if (!ui.open_popup("menu", asked, selection.menu.at, {kWidth, height})) return;
  if (menu.rows.empty()) ImGui::CloseCurrentPopup();
  const Vec2 at = vec(ImGui::GetCursorScreenPos());
  Rect rest{at.x, at.y, kWidth, height};
  const Rect head = rest.cut_top(36);
  const Pen title = ui.semibold(type::kLarge, ui.theme().text);
  draw_text(ui.list(), title, {head.x + 16, head.center().y + 1},
            fitted_in_middle(title, menu.title, head.w - 32));
  line(ui.list(), {head.x, head.bottom()}, {head.right(), head.bottom()}, ink(ui.theme().line));
  rest.cut_top(2);
  for (const MenuRow& row : menu.rows) {
    const MenuChoice choice = draw_row(ui, rest.cut_top(height_of_row(row, ui)).inset(4, 1), row);
    if (choice == MenuChoice::None) continue;
    if (row.page) {
      selection.menu.page = *row.page;
      ui.clear_focus();
      continue;
    }
    if (choice == MenuChoice::Options) {
      selection.ask(menu.title + ": " + row.options->label, row.options->command, frame.members.size(),
                    frame.names);
    } else if (row.asks) {
      selection.ask(menu.title + ": " + row.label, *row.command, frame.members.size(), frame.names);
    } else if (row.command) {
      commands.act(*row.command);
    } else if (row.steering) {
      commands.steer(*row.steering);
    } else if (!row.batch.empty()) {
      for (const sim::Command& command : row.batch) commands.act(command);
    } else {
      selection.stage.placed.clear();
      selection.stage = {};
    }
    ImGui::CloseCurrentPopup();
  }
  ImGui::SetCursorScreenPos(im(rest.min()));
  ImGui::Dummy({1, 1});
  ui.close_popup();
}

}  // namespace raftarium::viz
