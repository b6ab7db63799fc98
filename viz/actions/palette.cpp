#include "viz/actions/palette.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "base/text.h"
#include "lab/scenario/settings.h"
#include "viz/actions/exports.h"
#include "viz/actions/offers.h"
#include "viz/drawing/text.h"
#include "viz/frame/find.h"
#include "viz/frame/message_words.h"

namespace raftarium::viz {
namespace {

void add_member_acts(const Frame& frame, const MemberView& member, bool keys,
                     std::vector<PaletteLine>& lines) {
  const std::string who = kept(server_name(frame, member.id));
  for (const Act act : acts_for(member)) {
    if (act == Act::HealAll) continue;
    const Control& control = control_of(act);
    const std::string name =
        control.name + (keys ? std::string() : "." + std::to_string(member.id.value()));
    const std::string label = control.label + (" " + who);
    lines.push_back({name, label, keys ? control.key : "", command_for(frame, act, member.id),
                     is_leader(member) ? "the leader" : ""});
  }
  if (offers_game(frame))
    lines.push_back(
        {"play_as." + std::to_string(member.id.value()), "Play as " + who, "", cmd::PlayAs{member.id}});
}

void add_links(const Frame& frame, raft::NodeId from, std::vector<PaletteLine>& lines) {
  for (const LinkView& link : frame.links) {
    if (link.from != from) continue;
    sim::Command command;
    command.kind = link.cut ? sim::Command::Kind::Heal : sim::Command::Kind::Cut;
    command.node = link.from;
    command.peer = link.to;
    const std::string way = kept(link_name(frame, link.from, link.to));
    lines.push_back({"link." + std::to_string(link.from.value()) + "." + std::to_string(link.to.value()),
                     (link.cut ? "Heal link " : "Cut link ") + way, "", std::move(command)});
  }
}

// Controls that can be used now. Acts on a member have lines of their own.
void add_controls(const Frame& frame, const Chrome& chrome, const Selection& selection,
                  std::vector<PaletteLine>& lines) {
  for (const Control& control : controls()) {
    if (!is_offered(control, chrome)) continue;
    const auto* walk = std::get_if<Walk>(&control.does);
    if (walk != nullptr && !next_subject(*walk, frame, selection)) continue;
    if (needs_member(control) &&
        (std::holds_alternative<Act>(control.does) || selection.member == raft::kNone))
      continue;
    if (control.name == std::string_view("palette")) continue;  // already open
    lines.push_back({control.name, control.label, control.key, &control});
  }
  if (!chrome.file_menu.is_offered) return;
  for (const Control& control : file_controls()) {
    if (std::get_if<FileCommand>(std::get_if<cmd::Opening>(std::get_if<Steering>(&control.does))) !=
        nullptr)
      lines.push_back({control.name, control.label, control.key, &control});
  }
}

void add_settings(const Frame& frame, const Chrome& chrome, std::vector<PaletteLine>& lines) {
  if (chrome.settings.kind != SettingsAccess::Kind::All || !frame.cluster) return;
  for (const lab::SettingInfo& info : lab::setting_infos()) {
    // In a comparison, changes apply to B, which this frame does not show.
    if (info.kind != lab::SettingInfo::Kind::Switch || chrome.view == View::Compare) continue;
    const bool on = lab::setting_value(*frame.cluster, info.name) == "true";
    lines.push_back({"switch." + info.name, base::text("Turn ", info.label, on ? " off" : " on"), "",
                     cmd::ChangeSettings{info.name + (on ? "=false" : "=true")},
                     base::text(info.name, ' ', info.words, " setting")});
  }
  for (const lab::Preset& preset : lab::presets()) {
    lines.push_back({std::string("preset.") + preset.name, std::string("Preset: ") + preset.label, "",
                     cmd::ChangeSettings{std::string("preset=") + preset.name}});
  }
}

PaletteLine line_of(const Frame& frame, const Offer& offer, std::string name, const std::string& about) {
  const std::string label = about + ": " + offer.label;
  if (offer.asks)
    return {std::move(name), label, "", AskFor{offer.command, frame.members.size(), frame.names}};
  return {std::move(name), label, "", offer.command};
}

void add_offers(const Frame& frame, const std::vector<Offer>& offers, const std::string& about,
                std::vector<PaletteLine>& lines) {
  for (const Offer& offer : offers) lines.push_back(line_of(frame, offer, offer.name, about));
}

// Without a selection, the disks' other actions would be too many.
void add_snapshot(const Frame& frame, const MemberView& member, std::vector<PaletteLine>& lines) {
  if (member.process != Process::Running) return;
  lines.push_back({"snapshot." + std::to_string(member.id.value()),
                   kept("Take a snapshot and compact the log of " + server_name(frame, member.id)), "",
                   about(sim::Command::Kind::Snapshot, member.id)});
}

// Words that people search for and that the label lacks, by the beginning of a line's name.
struct SearchWords {
  std::string_view name;
  const char* words;
};
constexpr std::array<SearchWords, 20> kSearchWords = {{
    {"put", "put propose client"},
    {"disk.snapshot", "make compact compaction log"},
    {"snapshot.", "make compaction"},
    {"tab.disk", "wal write-ahead log storage fsync"},
    {"disk.damage", "wal damage corruption"},
    {"disk.zero", "wal damage corruption"},
    {"disk.tear_write", "wal torn write power failure"},
    {"link.set", "jitter delay duplication bandwidth"},
    {"links.set", "jitter delay duplication bandwidth network"},
    {"add_server", "node member membership"},
    {"nemesis", "nemesis chaos"},
    {"client.read_lease", "get"},
    {"client.read_local", "get serializable"},
    {"client.swap", "cas"},
    {"client.", "client"},
    {"partition", "network split"},
    {"settings", "preferences configuration options"},
    {"present", "lecture hall projector"},
    {"signs", "legend help"},
    {"help", "manual documentation glossary"},
}};

void add_search_words(std::vector<PaletteLine>& lines) {
  for (PaletteLine& line : lines) {
    for (const SearchWords& row : kSearchWords) {
      if (line.name.starts_with(row.name)) (line.words += ' ') += row.words;
    }
    if (line.name == "client.read") line.words += " get linearizable";
  }
}

}  // namespace

std::vector<PaletteLine> palette_lines(const Frame& frame, const Chrome& chrome,
                                       const Selection& selection) {
  std::vector<PaletteLine> lines;
  const MemberView* chosen = find_member(frame, selection.member);
  if (chosen != nullptr) add_member_acts(frame, *chosen, true, lines);
  for (const MessageView& message : frame.messages) {
    if (message.id != selection.message) continue;
    add_offers(frame, message_offers(frame, message), "Message " + std::to_string(message.id), lines);
  }
  constexpr std::size_t kMaxClientMessages = 5;
  for (std::size_t i = 0; i < std::min(frame.waiting.clients.size(), kMaxClientMessages); ++i) {
    const ClientMessageView& message = frame.waiting.clients[i];
    add_offers(frame, client_message_offers(message), kept(name_of_client_message(frame, message)), lines);
  }
  if (const LinkView* link = find_link(frame, selection.link.from, selection.link.to))
    add_offers(frame, link_offers(*link), kept("Link " + link_name(frame, link->from, link->to)), lines);
  if (frame.disk && selection.tab == Tab::Disk) {
    const RecordView* record = chosen_record(*frame.disk, selection.dock.record);
    if (record != nullptr)
      add_offers(frame, damage_offers(frame.disk->member, *record), "Record " + kept(place_of(*record)),
                 lines);
  }
  add_controls(frame, chrome, selection, lines);
  for (const ExportChoice& choice : kExports) {
    if (!chrome.can_export || !choice.is_of(chrome.view)) continue;
    lines.push_back({std::string("export.") + choice.word, std::string("Export: ") + choice.label, "",
                     cmd::Export{choice.word}});
  }
  for (const Breakpoint& point : kBreakpoints) {
    const bool set = (chrome.breakpoints & point.bit) != 0;
    lines.push_back({std::string("stop.") + point.name,
                     (set ? "Do not stop " : "Stop ") + std::string(point.label), "",
                     cmd::ToggleBreakpoint{point.bit}});
  }
  for (const DockTab& tab : kDockTabs) {
    if (selection.has_tab(tab.tab) && tab.tab != Tab::Moves &&
        tab.tab != Tab::Exercise)  // which have controls
      lines.push_back({std::string("tab.") + tab.name, tab.shows, "", tab.tab});
  }
  for (const MemberView& member : frame.members) {
    const std::string id = std::to_string(member.id.value());
    const std::uint64_t number = member.id.value();
    const std::string key = number < 10 ? id : "Shift + " + std::to_string(number - 10);
    lines.push_back({"select." + id, kept("Select " + server_name(frame, member.id)),
                     number < 20 ? key : "", member.id});
  }
  if (chosen != nullptr) {
    add_links(frame, chosen->id, lines);
    const std::string who = kept(server_name(frame, chosen->id));
    if (chosen->process != Process::Crashed)
      add_offers(frame, client_offers(frame, chosen->id), "Request to " + who, lines);
    add_offers(frame, timer_offers(frame, *chosen), who, lines);
    add_offers(frame, disk_offers(*chosen), "Disk of " + who, lines);
    add_offers(frame, disk_chance_offers(*chosen), "Disk of " + who + ", random faults", lines);
    add_offers(frame, disk_once_offers(*chosen), "Disk of " + who + ", once", lines);
    add_offers(frame, clock_offers(*chosen), "Clock of " + who, lines);
    add_offers(frame, process_offers(*chosen), "Process of " + who, lines);
    add_offers(frame, membership_offers(frame, *chosen), "Membership of " + who, lines);
    add_offers(frame, takeover_offers(frame, *chosen), "Leadership of " + who, lines);
    add_offers(frame, side_offers(frame, chosen->id), "Partition, " + who, lines);
    for (const LinkView& link : frame.links) {
      if (link.from != chosen->id) continue;
      const std::string way = kept(link_name(frame, link.from, link.to));
      for (const Offer& offer : link_offers(link)) {
        if (offer.command.kind != sim::Command::Kind::SetLink) continue;  // they have lines of their own
        const std::string name =
            offer.name + "." + std::to_string(link.from.value()) + "." + std::to_string(link.to.value());
        lines.push_back(line_of(frame, offer, name, "Link " + way));
      }
    }
  }
  add_offers(frame, network_offers(frame), "Cluster", lines);
  add_offers(frame, every_link_offers(frame), "All links", lines);
  add_offers(frame, every_disk_offers(frame), "All disks", lines);
  add_offers(frame, every_process_offers(frame), "All processes", lines);
  if (chosen == nullptr)
    add_offers(frame, client_offers(frame, raft::kNone), "Request to the leader", lines);
  for (const MemberView& member : frame.members) {
    if (&member == chosen) continue;
    add_member_acts(frame, member, false, lines);
    add_snapshot(frame, member, lines);
  }
  if (std::none_of(frame.members.begin(), frame.members.end(),
                   [](const MemberView& member) { return member.process == Process::Crashed; })) {
    lines.push_back({"how_to_restart", "Restart a server", "",
                     cmd::Say{"No server is down. Crash one first: its menu then has Restart."},
                     "crashed node"});
  }
  add_search_words(lines);
  add_settings(frame, chrome, lines);
  for (const lab::BranchView& branch : frame.branches) {
    if (branch.id == frame.branch) continue;
    lines.push_back({"branch." + std::to_string(branch.id), "Switch to branch " + branch.name, "",
                     cmd::SwitchBranch{branch.id}});
    lines.push_back({"compare." + std::to_string(branch.id), "Compare with branch " + branch.name, "",
                     cmd::CompareWith{branch.id}});
  }
  for (const ScenarioInfo& info : chrome.scenarios) {
    if (info.group == text::kYours) lines.push_back(line_that_opens(info));
  }
  return lines;
}

PaletteLine line_that_opens(const ScenarioInfo& info) {
  const bool is_session = info.kind == ScenarioInfo::Kind::Kept;
  const char* prefix = is_session                                    ? "kept."
                       : info.kind == ScenarioInfo::Kind::Experiment ? "experiment."
                                                                     : "open.";
  return {prefix + info.name,
          (!is_session        ? "Open "
           : info.name == "0" ? ""
                              : "Continue ") +
              info.title,
          "", Steering(opening(info))};
}

void perform(const PaletteLine& line, const Frame& frame, Selection& selection, CommandSink& commands) {
  if (const auto* control = std::get_if<const Control*>(&line.what))
    perform(**control, frame, selection, commands);
  if (const auto* command = std::get_if<sim::Command>(&line.what)) commands.act(*command);
  if (const auto* steering = std::get_if<Steering>(&line.what)) commands.steer(*steering);
  if (const auto* tab = std::get_if<Tab>(&line.what)) selection.open(*tab);
  if (const auto* node = std::get_if<raft::NodeId>(&line.what)) selection.select(*node);
  if (const auto* rule = std::get_if<raft::Rule>(&line.what)) {
    selection.open(Tab::Rules);
    selection.rulebook.choose(*rule);
  }
  if (const auto* setting = std::get_if<OpenSetting>(&line.what)) {
    selection.settings.filter = setting->name;
    selection.wanted_popup = "settings";
  }
  if (const auto* asked = std::get_if<AskFor>(&line.what))
    selection.ask(line.label, asked->command, asked->members, asked->names);
}

}  // namespace raftarium::viz
