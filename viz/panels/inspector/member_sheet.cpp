// The inspector's sheet about a server: its role and actions, its state under the paper's names, its timer and its
// faults. member_tables.h has the rest.

#include <algorithm>
#include <array>
#include <cmath>
#include <span>

#include "lab/scenario/sites.h"
#include "viz/actions/controls.h"
#include "viz/actions/site_acts.h"
#include "viz/drawing/mentions.h"
#include "viz/drawing/text.h"
#include "viz/frame/find.h"
#include "viz/frame/health.h"
#include "viz/frame/marks/disk_words.h"
#include "viz/frame/quorum.h"
#include "viz/panels/inspector/member_tables.h"
#include "viz/panels/inspector/sheet.h"
#include "viz/panels/panels.h"
#include "viz/stage/server_names.h"

namespace raftarium::viz {
namespace {

Words number(raft::Index i) { return digits(i.value()); }
Words number(raft::Term t) { return digits(t.value()); }
Words name_or_none(const Frame& frame, raft::NodeId id) {
  return id == raft::kNone ? "none" : server_name(frame, id);
}

struct RoleWords {
  Words role;
  Words remark;
  Rgb color;
};

RoleWords words_for(const Frame& frame, const MemberView& member, const Theme& theme) {
  if (!member.stopped_by.empty()) return {"stopped", "by a disk error; last known state", theme.bad};
  if (member.process == Process::Crashed) return {"crashed", "showing its state on disk", theme.bad};
  if (member.process == Process::Paused) return {"paused", "processes nothing", theme.warning};
  const Rgb color = term_color(theme, member.status.hard_state.term);
  const raft::SoftState& soft = member.status.soft_state;
  switch (soft.role) {
    case raft::Role::Leader:
      if (member.leads_minority) return {"leader", "of a minority: cannot commit", theme.warning};
      return {"leader", "", color};
    case raft::Role::Candidate:
      return {"candidate", "requesting votes", color};
    case raft::Role::PreCandidate:
      return {"pre-candidate", "running a pre-vote", color};
    case raft::Role::Follower:
      break;
  }
  return {standing_of(member.status.conf_state, member.id) == Standing::Learner ? "learner" : "follower",
          soft.leader == raft::kNone ? "no known leader" : "of " + server_name(frame, soft.leader), color};
}

Words timer_words(const MemberView& member) {
  const bool leads = member.status.soft_state.role == raft::Role::Leader;
  if (leads && !member.checks_quorum) return "CheckQuorum off";
  if (member.process == Process::Paused || clock_state(member.drift_ppm) == ClockState::Still)
    return leads ? "CheckQuorum timer stopped" : "Election timer stopped";
  if (member.timer_waits) return "Election timer waits for fsync";
  // Rounded up to a millisecond, as on the stage.
  Words left = text::duration((std::max<std::int64_t>(0, member.timer_left_us) + 999) / 1000 * 1000);
  if (member.pace.is_slow()) left += " or more";  // it may be busy until later
  return (leads ? "CheckQuorum in " : "Election timeout in ") + left;
}

Words ids(const Frame& frame, const std::vector<raft::NodeId>& list) {
  Words out;
  for (const raft::NodeId id : list) out += (out.empty() ? "" : " ") + server_name(frame, id);
  return out.empty() ? "none" : out;
}

Words configuration_words(const Frame& frame, const raft::ConfState& own) {
  Words words = ids(frame, own.voters);
  if (!own.voters_outgoing.empty()) words = ids(frame, own.voters_outgoing) + " and " + words;
  if (!own.learners.empty()) words += ", learners: " + ids(frame, own.learners);
  if (!own.learners_next.empty()) words += ", future learners: " + ids(frame, own.learners_next);
  return words;
}

Words disk_words(const MemberView& member) {
  Words words;
  const auto add = [&](const Words& what) { words += (words.empty() ? "" : ", ") + what; };
  if (member.durable < member.status.last_index && member.process != Process::Crashed)
    add("synced through " + number(member.durable));
  if (const Words outcome = outcome_in_words(member);
      !outcome.empty() && member.process == Process::Crashed)
    add(outcome);
  if (member.disk.sync_min_us + member.disk.sync_mean_us > 0)
    add("fsync takes " + text::duration(member.disk.sync_min_us + member.disk.sync_mean_us));
  if (member.disk.full) add("full");
  if (member.disk.syncs_lie) add("fsync lies");
  if (fails_by_chance(member.disk)) add("random faults");
  for (const auto& [op, fault] : member.next_faults)
    add(Words("next ") + storage::describe(op) + ": " + storage::describe(fault));
  return words.empty() ? "all synced" : words;
}

Words clock_words(const MemberView& member) {
  if (member.drift_ppm <= -1'000'000) return "stopped";
  const std::int64_t percent = std::max(member.drift_ppm, -member.drift_ppm) / 10'000;
  return (member.drift_ppm > 0 ? "fast by " : "slow by ") + digits(percent) + " %";
}

Words process_words(const MemberView& member) {
  const sim::ProcessSettings& pace = member.pace;
  Words words;
  if (pace.step_us > 0) words = "slow, " + text::duration(pace.step_us) + " per step";
  if (pace.stall_per_million > 0)
    words += Words(words.empty() ? "" : ", ") + "stalls for " + text::duration(pace.stall_us);
  if (member.backlog > 0) words += Words(words.empty() ? "" : "; ") + digits(member.backlog) + " queued";
  return words;
}

// The server in small, as the stage draws it.
void draw_role_sign(const MemberView& member, Ui& ui, Vec2 at) {
  constexpr float kRadius = 13;
  const raft::Role role = member.status.soft_state.role;
  const Rgb color = term_fill(member.status.hard_state.term);
  if (member.process == Process::Crashed) {
    ui.list()->AddCircle(im(at), kRadius - 2, ink(ui.theme().dim), 0, 2);
    cross(ui.list(), at, 4, ink(ui.theme().bad), 2);
  } else if (role == raft::Role::Leader) {
    polygon(ui.list(), hexagon(at, kRadius), ink(color), ink(color), 1);
  } else if (role == raft::Role::Candidate) {
    polygon(ui.list(), diamond(at, kRadius), ink(color, 0.2F), ink(color), 2);
  } else if (role == raft::Role::PreCandidate) {
    dashed_polygon(ui.list(), diamond(at, kRadius), ink(color, 0.2F), ink(color), 2);
  } else {
    ui.list()->AddCircleFilled(im(at), kRadius - 2, ink(color, 0.2F));
    ui.list()->AddCircle(im(at), kRadius - 2, ink(color), 0, 2);
  }
}

// Returns the place of the role, which draw_state() makes a link.
Rect draw_member_head(const Frame& frame, const MemberView& member, const RoleWords& words, Sheet& sheet) {
  Ui& ui = sheet.ui;
  Rect row{sheet.area.x, sheet.y + 2, sheet.area.w, ui.narrow() ? kTouchTarget : 36};
  sheet.y = row.bottom() + 2;
  const float y = row.center().y;
  draw_role_sign(member, ui, {row.cut_left(36).x + 13, y});
  const Pen big = ui.semibold(type::kTitle, ui.theme().text);
  const Pen role = ui.semibold(type::kLarge, words.color);
  const float role_width = text_width(role, words.role) + 12;
  const Words name = fitted_name(frame, member.id, big, row.w - role_width - 4);
  draw_text(ui.list(), big, {row.cut_left(text_width(big, name) + 4).x, y}, name);
  const Rect place = row.cut_left(role_width);
  draw_text(ui.list(), role, {place.x + 6, y + 1}, words.role);
  const Pen remark =
      ui.regular(type::kSmall, member.leads_minority ? ui.theme().warning : ui.theme().muted);
  if (text_width(remark, words.remark) <= row.w) {
    draw_text(ui.list(), remark, {row.x, y + 2}, words.remark);
  } else {
    sheet.y += draw_wrapped(ui.list(), remark, {sheet.area.x, sheet.y - 2}, sheet.area.w, words.remark) + 2;
  }
  return ui.narrow() ? place : place.inset(0, 4);
}

// The state of Figure 2 as tiles. The first row is on disk, the second one is not.
void draw_state(const Frame& frame, const MemberView& member, ValueLinks& links, Sheet& sheet) {
  using Value = ServerValue::Kind;
  struct Tile {
    Value kind;
    const char* region;
    const char* label;
    Words value;
    const char* tooltip;
    Mentioned means{};
    Words detail{};
  };
  const raft::Status& status = member.status;
  const raft::HardState& hard = status.hard_state;
  const std::array<Tile, 6> tiles = {
      {{Value::Term, "term", "currentTerm", number(hard.term),
        "The latest term that this server has seen."},
       {Value::Vote,
        "vote",
        "votedFor",
        name_or_none(frame, hard.vote),
        "The candidate that has this server's vote in the current term.",
        {hard.vote}},
       {Value::LastIndex,
        "last",
        "last index",
        number(status.last_index),
        "The index and the term of the last entry in its log.",
        {{}, status.last_index},
        status.last_term.is_zero() ? "" : "term " + number(status.last_term)},
       {Value::Commit,
        "commit",
        "commitIndex",
        number(hard.commit),
        "The highest index that this server knows to be committed.",
        {{}, hard.commit}},
       {Value::Applied,
        "applied",
        "lastApplied",
        number(status.applied),
        "The highest index that this server has applied to its store.",
        {{}, status.applied}},
       {Value::Leader,
        "leader",
        "leader",
        name_or_none(frame, status.soft_state.leader),
        "Who this server thinks the leader is.",
        {status.soft_state.leader}}}};
  Ui& ui = sheet.ui;
  const Theme& theme = ui.theme();
  constexpr float kGap = 6;
  constexpr float kHigh = 48;
  const float wide = (sheet.area.w - 2 * kGap) / 3;
  Rect at{sheet.area.x, sheet.y + 4, wide, kHigh};
  for (const Tile& tile : tiles) {
    if (tile.kind == Value::Commit) at = {sheet.area.x, at.bottom() + kGap, wide, kHigh};
    const bool is_term = tile.kind == Value::Term && !hard.term.is_zero();
    fill(ui.list(), at, ink(is_term ? term_fill(hard.term) : theme.raised), kCorner);
    if (links.add({tile.kind, tile.region, tile.label + (" " + tile.value), tile.tooltip}, at))
      ui.kept<Pointing>().pointed = tile.means;
    const Pen label = ui.regular(type::kSmall, is_term ? kOnTerm : theme.muted);
    const Pen value = ui.semibold(type::kTitle, is_term                ? kOnTerm
                                                : tile.value == "none" ? theme.muted
                                                                       : theme.text);
    const float room = wide - 16;
    const Pen fitting =
        text_width(value, tile.value) <= room ? value : ui.semibold(type::kBody, theme.text);
    draw_text(ui.list(), label, {at.x + 8, at.y + 13}, tile.label);
    draw_text(ui.list(), fitting, {at.x + 8, at.y + 33}, fitted_in_middle(fitting, tile.value, room));
    if (text_width(value, tile.value) + text_width(label, tile.detail) + 4 <= room)
      draw_text(ui.list(), label, {at.right() - 8, at.y + 35}, tile.detail, Align::Right);
    at.x += wide + kGap;
  }
  sheet.y = at.bottom() + 2;
  if (ui.kept<Pointing>().is_interactive())
    sheet.note(ui.narrow() ? "Tap a value to go to the event that set it."
                           : "Click a value to go to the event that set it.",
               theme.muted);
}

// The election timer, or a leader's CheckQuorum, with a bar that drains.
void draw_timer(const MemberView& member, Sheet& sheet) {
  if (member.process == Process::Crashed) return;
  Ui& ui = sheet.ui;
  const Pen pen = ui.medium(type::kBody, ui.theme().text);
  Rect row{sheet.area.x, sheet.y + 2, sheet.area.w, 24};
  sheet.y = row.bottom();
  const Words words = timer_words(member);
  draw_text(ui.list(), pen, {row.x, row.center().y}, words);
  row.cut_left(std::max(row.w * 0.64F, text_width(pen, words) + 10));
  if ((is_leader(member) && !member.checks_quorum) || row.w < 20) return;
  Rect bar = row.inset(0, 9);
  fill(ui.list(), bar, ink(ui.theme().line), 3);
  bar.w *= 1 - static_cast<float>(member.election_elapsed);
  if (bar.w >= 2) fill(ui.list(), bar, ink(ui.theme().muted), 3);
}

// Facts that are shown only while they are unusual.
void draw_conditions(const Frame& frame, const MemberView& member, ValueLinks& links, Sheet& sheet) {
  const Theme& theme = sheet.ui.theme();
  const raft::Status& status = member.status;
  const raft::Role role = status.soft_state.role;
  if (!member.stopped_by.empty()) sheet.pair("Disk error", member.stopped_by, theme.bad);
  const bool needs_others = role != raft::Role::Follower && member.process == Process::Running;
  if (needs_others && role != raft::Role::Leader) {
    sheet.pair(role == raft::Role::Candidate ? "Votes" : "Pre-votes", ids(frame, status.votes_granted));
    if (!status.votes_rejected.empty()) sheet.pair("Rejected by", ids(frame, status.votes_rejected));
  }
  if (const Share reached = reached_by(frame, member); needs_others && !reached.decides())
    sheet.pair("Reaches", with_need(reached), theme.warning);
  if (!member.snapshot_index.is_zero())
    sheet.pair("Log", "compacted through " + number(member.snapshot_index));
  if (const raft::ConfState& own = status.conf_state; own.voters.size() != frame.members.size()) {
    const float top = sheet.y;
    const Words words = configuration_words(frame, own);
    sheet.pair("Configuration", words);
    if (sheet.ui.narrow()) sheet.y = std::max(sheet.y, top + kTouchTarget);
    links.add({ServerValue::Kind::Configuration, "configuration", "Configuration " + words, ""},
              Rect{sheet.area.x, top, sheet.area.w, sheet.y - top}.inset(-6, 0), 4);
  }
  // The disk has a tab of its own.
  const bool disk_is_well = member.disk == sim::DiskSettings{} && member.sync_ends_us == 0 &&
                            member.next_faults.empty() &&
                            (member.process != Process::Crashed || outcome_in_words(member).empty());
  if (!disk_is_well) sheet.pair("Disk", disk_words(member), theme.warning);
  if (member.drift_ppm != 0) sheet.pair("Clock", clock_words(member), theme.warning);
  if (const Words pace = process_words(member); !pace.empty()) sheet.pair("Process", pace, theme.warning);
  if (const sim::Sites* sites = sites_in(frame))
    sheet.pair("Site", lab::site_label(sites->table().names[sites->of(member.id)]));
  // A priority that differs from the others' is among its own settings.
  if (!member.own.empty()) sheet.pair("Own settings", member.own);
}

// Wraps buttons of these widths into rows, and widens them so that each row is full.
Passing<Rect> justified(const Passing<float>& widths, const Rect& first_row) {
  constexpr float kGap = 6;
  Passing<Rect> places;
  float y = first_row.y;
  for (std::size_t begin = 0; begin < widths.size(); y += first_row.h + kGap) {
    std::size_t end = begin + 1;
    float used = widths[begin];
    while (end < widths.size() && used + kGap + widths[end] <= first_row.w) used += kGap + widths[end++];
    const float more = (first_row.w - used) / static_cast<float>(end - begin);
    for (float x = first_row.x; begin < end; ++begin) {
      places.push_back({std::round(x), y, std::round(widths[begin] + more), first_row.h});
      x += widths[begin] + more + kGap;
    }
  }
  return places;
}

void draw_acts(const Frame& frame, const MemberView& member, Selection& selection, CommandSink& commands,
               Ui& ui, Sheet& sheet) {
  struct Page {
    const char* name;
    const char* label;
    const char* tip;
    MenuPage page;
  };
  static constexpr std::array<Page, 4> kPages = {
      {{"act.ask", "Send request …", text::kAsk, MenuPage::Ask},
       {"act.disk", "Disk …", text::kDiskMenu, MenuPage::Disk},
       {"act.clock", "Clock, process …", text::kClockMenu, MenuPage::Clock},
       {"act.members", "Membership …", text::kMembersMenu, MenuPage::Members}}};
  const Passing<Act> possible = acts_for(member);
  // Every action keeps its place. The pairs that undo each other share one.
  const auto draw_row = [&](std::initializer_list<Act> wanted, std::span<const Page> pages,
                            bool is_on_stage) {
    Passing<Act> acts;
    Passing<float> widths;
    const auto measure = [&](const char* label) {
      widths.push_back(std::max(56.0F, ui.button_width(label) - (ui.narrow() ? 4.0F : 15.0F)));
    };
    for (const Act act : wanted) {
      if (!selection.offers(command_for(frame, act, member.id).kind)) continue;
      acts.push_back(act);
      measure(act == Act::Crash ? "Restart" : act == Act::Pause ? "Resume" : control_of(act).words());
    }
    for (const Page& page : pages) measure(page.label);
    if (widths.empty()) return;
    const Passing<Rect> places =
        justified(widths, {sheet.area.x, sheet.y + 4, sheet.area.w, ui.narrow() ? kTouchTarget : 28});
    sheet.y = places.back().bottom();
    if (is_on_stage)
      return draw_text(ui.list(), ui.regular(type::kSmall, ui.theme().muted),
                       {sheet.area.x, places.front().center().y}, "The main actions are on the stage.");
    auto place = places.begin();
    for (const Act act : acts) {
      const Control& control = control_of(act);
      const auto style = act == Act::Crash ? Button::Style::Danger : Button::Style::Plain;
      const bool enabled = std::find(possible.begin(), possible.end(), act) != possible.end();
      if (ui.button(*place++, {Words("act.") + control.name, control.words(), control.tooltip, control.key,
                               Icon::None, style, enabled}))
        commands.act(command_for(frame, act, member.id));
    }
    for (const Page& page : pages) {
      const bool enabled = page.page != MenuPage::Ask || member.process != Process::Crashed;
      const Rect button = *place++;
      if (ui.button(button,
                    {page.name, page.label, page.tip, "", Icon::None, Button::Style::Plain, enabled}))
        selection.ask_for_menu(page.page, member.id, {button.x, button.bottom() + 4});
    }
  };
  draw_row({member.process == Process::Crashed ? Act::Restart : Act::Crash, Act::Isolate, Act::Timeout,
            Act::Propose},
           {}, !selection.guide.leads() && ui.find_region("offer.more") != nullptr);
  Passing<Page> pages;
  for (const Page& page : kPages) {
    if (!selection.guide.plain && allows_menu_page(frame, selection, page.page, member.id))
      pages.push_back(page);
  }
  draw_row({member.process == Process::Paused ? Act::Resume : Act::Pause, Act::Transfer}, pages, false);
  sheet.y += 10;
}

}  // namespace

void draw_member_sheet(const Frame& frame, const MemberView& member, Selection& selection,
                       CommandSink& commands, Ui& ui, Sheet& sheet) {
  const RoleWords words = words_for(frame, member, ui.theme());
  const Rect role = draw_member_head(frame, member, words, sheet);
  // The actions come first, because the number of facts changes. An exported image has none.
  if (ui.kept<Pointing>().is_interactive()) draw_acts(frame, member, selection, commands, ui, sheet);
  const Asked asked{frame, selection, commands};
  ValueLinks links(asked, member.id, ui);
  links.add({ServerValue::Kind::Role, "role", "Role " + words.role, ""}, role);
  draw_state(frame, member, links, sheet);
  draw_timer(member, sheet);
  draw_conditions(frame, member, links, sheet);
  if (is_leader(member) && !selection.guide.plain) draw_progress_table(frame, member, links, sheet);
  draw_store_table(member, links, sheet);
  draw_code_links(
      {"entry", "append", "compaction", "pre_vote_round", "quorum_check", "read_index", "local_read"},
      "inspector.code.", asked, sheet);
  sheet.y += 12;
}

}  // namespace raftarium::viz
