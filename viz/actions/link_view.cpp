#include "viz/actions/link_view.h"

#include <algorithm>
#include <charconv>

#include "base/duration.h"
#include "base/encoding.h"
#include "base/strings.h"
#include "base/writing_systems.h"
#include "classroom/lessons/lesson.h"
#include "lab/scenario/settings.h"
#include "lab/telling/rulebook.h"
#include "sim/command.h"
#include "viz/actions/answer_card.h"

namespace raftarium::viz {
namespace {

constexpr std::size_t kMaxShown = 40;  // characters of a value in a message; links may come from strangers

// Calls `take` with the name and the value of each part.
template <class Take>
void each_part(std::string_view query, const Take& take) {
  while (!query.empty()) {
    const std::size_t end = std::min(query.find('&'), query.size());
    const std::string_view part = query.substr(0, end);
    query.remove_prefix(std::min(end + 1, query.size()));
    const std::size_t equals = std::min(part.find('='), part.size());
    take(part.substr(0, equals), part.substr(std::min(equals + 1, part.size())));
  }
}

// Reads "S3" or a server's name. Returns kNone if there is no such server.
raft::NodeId server_in(std::string_view text, const Frame& frame) {
  const std::string name = base::query_value("?name=" + std::string(text), "name").value_or("");
  return frame.names.find(name, frame.members.size()).value_or(raft::kNone);
}

std::string names_of_tabs(bool only_side) {
  std::string names;
  for (const DockTab& tab : kDockTabs) {
    if (tab.side || !only_side) names += (names.empty() ? "" : ", ") + std::string(tab.name);
  }
  return names;
}

bool take_tab(std::string_view value, bool only_side, Selection& selection) {
  if (value == kSequenceAsTab && !only_side) return selection.stage.sequence = true;
  for (const DockTab& tab : kDockTabs) {
    if (tab.name != value || (only_side && !tab.side)) continue;
    if (tab.side) selection.side = tab.tab;
    if (tab.side) selection.asks_for_side = true;
    if (!only_side) selection.tab = tab.tab;
    if (!tab.side) selection.dock.is_open = true;
    return true;
  }
  return false;
}

bool take_server(std::string_view value, const Frame& frame, Selection& selection) {
  const raft::NodeId server = server_in(value, frame);
  if (server == raft::kNone && value != "none") return false;
  const Tab side = selection.side;
  selection.select(server);
  if (server == raft::kNone) selection.side = side;
  return true;
}

// Names may contain dashes too, so each dash is tried.
bool take_link(std::string_view value, const Frame& frame, Selection& selection) {
  constexpr std::size_t kLongestName = 200;  // percent-encoded
  for (std::size_t dash = value.find('-'); dash <= kLongestName; dash = value.find('-', dash + 1)) {
    const LinkId link{server_in(value.substr(0, dash), frame), server_in(value.substr(dash + 1), frame)};
    if (link.from == raft::kNone || link.to == raft::kNone || link.from == link.to) continue;
    selection.select_link(link);
    return true;
  }
  return false;
}

// Opens what a result of the search links to. Returns false if there is no such thing.
bool take_result(std::string_view name, const std::string& value, Selection& selection) {
  if (name == "rule") {
    const std::optional<raft::Rule> rule = lab::rule_named(value);
    if (!rule) return false;
    selection.side = selection.tab = Tab::Rules;
    selection.rulebook.choose(*rule);
    return true;
  }
  if (name == "setting" && lab::setting_named(value) == nullptr) return false;
  (name == "setting" ? selection.settings.filter : selection.palette.linked) = value;
  selection.wanted_popup = name == "setting" ? "settings" : "ask_raft";
  return true;
}

// Applies one part of the query. Returns what is wrong with it, or an empty text.
std::string take(std::string_view name, std::string_view value, const Frame& frame, Selection& selection) {
  const auto refused = [&](const std::string& expected) {
    return std::string(name) + ": expected " + expected + ", got \"" +
           std::string(base::beginning(value, kMaxShown)) + "\"";
  };
  if (name == "controls") {
    if (value != "all" && value != "few") return refused("all or few");
    selection.all_controls = value == "all";
  }
  if (name == "link" || name == "message" || name == "request" || (name == "server" && value != "none"))
    selection.asks_for_side = true;
  if (name == "side" && value == "none") {
    selection.asks_for_side = false;
    return "";
  }
  if (const bool side = name == "side"; side || name == "tab")
    return take_tab(value, side, selection) ? "" : refused("one of " + names_of_tabs(side));
  if (name == "course") selection.wanted_popup = "course";
  if (name == "stage") {
    if (value != "ring" && value != "rows" && value != "sequence") return refused("ring, rows or sequence");
    selection.stage.sequence = value == "sequence";
    if (!selection.stage.sequence) selection.stage.rows = value == "rows";
  }
  if (name == "disks") {
    if (value != "on" && value != "off") return refused("on or off");
    selection.stage.shows_disks = value == "on";
    selection.stage.hides_disks = value == "off";
  }
  if (name == "server")
    return take_server(value, frame, selection) ? "" : refused("a server of this cluster, as S1");
  if (name == "link")
    return take_link(value, frame, selection) ? "" : refused("two servers of this cluster, as S1-S2");
  if (name == "rule" || name == "setting" || name == "q") {
    const std::string decoded = base::query_value("?value=" + std::string(value), "value").value_or("");
    return take_result(name, decoded, selection) ? "" : refused("the name of a " + std::string(name));
  }
  if (name != "message" && name != "request" && name != "entry") return "";
  const auto number = number_in(value);
  if (!number) return refused("a number from 1 on");
  if (name == "message") selection.select_message(*number);
  if (name == "request") selection.select_request(*number);
  if (name == "entry") {
    selection.entry = raft::Index(*number);
    selection.logs.scrolls_to_entry = true;
  }
  return "";
}

}  // namespace

std::optional<std::uint64_t> number_in(std::string_view text) {
  std::uint64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc() || end != text.data() + text.size() || number == 0) return std::nullopt;
  return number;
}

base::Result<std::size_t> step_in_link(const LinkParts& parts) {
  const std::string value = parts.value("step");
  if (const auto step = number_in(value); step && *step <= lab::kMaxLessonSteps)
    return static_cast<std::size_t>(*step);
  return base::Error{"link: step: expected the number of a step, got \"" +
                     base::printable(base::beginning(value, kMaxShown)) + '"'};
}

std::string view_in_link(const Selection& selection) {
  std::string query;
  const auto add = [&](const char* name, const std::string& value) {
    query += (query.empty() ? "" : "&") + std::string(name) + "=" + value;
  };
  // Unlike "side", "tab" opens the rules or the code on a phone too.
  const bool is_usual = selection.tab == Selection().tab;
  const Tab tab = is_usual && (selection.shows_decisions() || selection.shows_answer()) ? selection.side
                                                                                        : selection.tab;
  if (selection.answer != nullptr) add("answer", selection.answer->answer->id);
  if (tab != Selection().tab || selection.dock.is_open) add("tab", dock_tab(tab).name);
  if (selection.stage.rows || selection.stage.sequence) add("stage", arrangement_name(selection.stage));
  if (selection.stage.shows_disks || selection.stage.hides_disks)
    add("disks", selection.stage.shows_disks ? "on" : "off");
  if (selection.chosen) {
    if (selection.message != 0) {
      add("message", std::to_string(selection.message));
    } else if (selection.link.from != raft::kNone) {
      add("link", sim::name(selection.link.from) + "-" + sim::name(selection.link.to));
    } else if (selection.request_shown && selection.request) {
      add("request", std::to_string(*selection.request));
    } else {
      add("server", selection.member == raft::kNone ? "none" : sim::name(selection.member));
    }
  }
  if (selection.entry) add("entry", std::to_string(selection.entry->value()));
  const bool selects = selection.chosen && (selection.subject() != Subject{} || selection.request_shown);
  const Tab implied = tab == Tab::Rules || (tab == Tab::Code && selection.message == 0) ? tab
                      : selects || tab == Tab::Member                                   ? Tab::Member
                      : selection.answer != nullptr                                     ? Tab::Answer
                                                                                        : Tab::Story;
  const bool may_hide_side = selection.guide.has_few_controls && !selection.narrow;
  if (may_hide_side && !selection.wants_side()) {
    if (selects) add("side", "none");
  } else if (selection.side != implied ||
             (may_hide_side && implied == Tab::Story && !selection.violation)) {
    add("side", dock_tab(selection.side).name);
  }
  return query;
}

std::string without_selection(std::string_view query) {
  std::string rest;
  each_part(query, [&](std::string_view name, std::string_view value) {
    const auto selecting = {"server", "link", "message", "request", "entry"};
    const bool is_of_inspector =
        (name == "side" || name == "tab") && (value == "member" || value == "none");
    if (is_of_inspector || std::ranges::contains(selecting, name)) return;
    rest += (rest.empty() ? "" : "&") + std::string(name) + (value.empty() ? "" : "=") + std::string(value);
  });
  return rest;
}

std::string replay_title(std::string_view text) {
  constexpr std::size_t kMaxTitle = 80;
  std::string line(base::trimmed(text));
  std::ranges::replace_if(line, [](char c) { return c == '\n' || c == '\t'; }, ' ');
  return std::string(base::first_characters(base::printable(line), kMaxTitle));
}

std::string as_replay(const std::string& link, const ReplayLink& replay) {
  const LinkParts parts = parts_of_link(link);
  const std::string view = without_selection(parts.query);
  return "?replay=" + base::query_encoded(replay.title) + "&from=" + std::to_string(replay.from_us) +
         (view.empty() ? "" : "&" + view) + parts.fragment;
}

base::Result<ReplayLink> replay_in_link(const LinkParts& parts) {
  const auto from_us =
      base::parse_link_time(parts.has("from") ? parts.value("from") : "0", lab::kMaxDurationUs);
  if (!from_us) return base::Error{"link: from: " + from_us.error().message};
  return ReplayLink{replay_title(parts.value("replay")), *from_us};
}

const char* arrangement_name(const StageView& stage) {
  return stage.sequence ? "sequence" : stage.rows ? "rows" : "ring";
}

base::Result<lab::Position> position_in_link(const LinkParts& parts) {
  const auto time_us = parts.time_us();
  if (!time_us) return time_us.error();
  if (!parts.has("event")) return lab::Position{*time_us};
  const std::string value = parts.value("event");
  if (const auto event = number_in(value); event || value == "0")
    return lab::Position{*time_us, event.value_or(0), true};
  return base::Error{"link: event: expected a number, got \"" +
                     base::printable(base::beginning(value, kMaxShown)) + '"'};
}

std::string moment_in_link(int version, const lab::Position& position, bool playing,
                           const Selection& selection) {
  const std::string view = view_in_link(selection);
  return "v=" + std::to_string(version) + "&t=" + std::to_string(position.time_us) +
         (position.is_at_event && !playing ? "&event=" + std::to_string(position.event) : "") +
         (playing ? "" : "&paused") + (view.empty() ? "" : "&" + view);
}

base::Status look_as_linked(std::string_view query, const Frame& frame, Selection& selection) {
  std::string wrong;
  // The side panel comes last, because a selection opens its inspector.
  for (const bool side : {false, true}) {
    each_part(query, [&](std::string_view name, std::string_view value) {
      const std::string complaint = (name == "side") == side ? take(name, value, frame, selection) : "";
      if (!complaint.empty()) wrong += (wrong.empty() ? "link: " : "; ") + complaint;
    });
  }
  if (!wrong.empty()) return base::Error{wrong};
  return {};
}

}  // namespace raftarium::viz
