#include "gestures.h"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <nlohmann/json.hpp>
#include <sstream>

#include "base/text.h"
#include "logs/merge/reader.h"
#include "logs/tell/account.h"
#include "near_limits.h"
#include "viz/incident/incident.h"
#include "viz/watch/watch.h"

namespace raftarium::viz::visits {
namespace {

constexpr std::string_view kGestureSeparator = " | ";

// The parts of what is open, by name.
using Snapshot = std::map<std::string, std::string>;

bool shows_document(App& app) {
  const std::optional<Card>& card = app.workbench().chrome().card;
  return app.workbench().has_cluster() && !app.is_covered() &&
         !(card && card->shape == Card::Shape::Welcome);
}

// Stops time at the moment that the program is seeking. Returns false if that is too far away for a test.
bool come_to_rest(BrowserTab& tab) {
  constexpr int kMaxFrames = 30;
  for (int i = 0; i < kMaxFrames; ++i) {
    tab.app().set_playing(false);
    tab.draw();
    if (!tab.app().seeking() && !tab.app().workbench().is_loading() && !tab.app().opening().is_busy())
      return true;
  }
  return false;
}

// An answer or a lesson begins its step again, so its runs and their comparison are no part of this.
Snapshot snapshot_of(App& app) {
  if (!shows_document(app)) return {{"open", "nothing"}};
  const View view = app.is_led() && app.view() == View::Compare ? View::Watch : app.view();
  Snapshot now{{"view", view_info(view).name}, {"task", app.is_led() ? app.link_to_task(true) : ""}};
  lab::KeptSession session = app.session();
  // A link contains a recording, which has a digest in place of expectations.
  session.scenario.recording.reset();
  session.scenario.expectations.clear();
  // The review of a submission has no work of its own, and begins again from its file.
  if (app.is_led() ? session.exercise.empty() : !app.workbench().activity().shares_cluster()) return now;
  // A link's recording lasts until its moment, even if the scenario has ended earlier.
  lab::Scenario scenario = session.scenario;
  if (!app.is_led()) scenario.duration_us = std::max(scenario.duration_us, session.branches.time_us);
  now["scenario"] = lab::to_json(scenario, false);
  for (const lab::KeptBranches::Branch& branch : session.branches.all) {
    now["branches"] += base::text(branch.name, " with ", branch.acts.size(), " acts; ");
    if (branch.scenario) now["revised scenarios"] += lab::to_json(*branch.scenario, false);
  }
  now["branch"] = std::to_string(session.branches.at);
  if (!app.is_led()) now["time"] = std::to_string(session.branches.time_us);
  now["second run"] =
      session.other ? base::text(*session.other, session.other_is_a ? " is A" : " is B") : "";
  // Without its own, a view shows the usual question, or the logs of the moment, which its link then contains.
  if (!session.question.empty()) now["question"] = session.question;
  if (!session.table.empty()) now["table"] = session.table;
  return now;
}

std::string first_difference(const std::string& check, const Snapshot& before, Snapshot after) {
  if (after.contains("open") && !before.contains("open")) return check + " closes the document";
  for (const auto& [name, old] : before) {
    const std::string& now = after[name];
    if (now == old) continue;
    const auto same = static_cast<std::size_t>(std::ranges::mismatch(old, now).in1 - old.begin());
    const std::size_t from = same < 60 ? 0 : same - 60;
    return base::text(check, " changes the ", name, "\nbefore: ", old.substr(from, 160),
                      "\nafter:  ", now.substr(from, 160));
  }
  return {};
}

std::string check_reload(BrowserTab& tab) {
  // The cluster that a lesson leaves behind is stored only once the user acts on it.
  // A teacher who has copied an assignment's link has it in the address, so a reload opens the assignment.
  const bool is_checked =
      come_to_rest(tab) && shows_document(tab.app()) && !tab.app().workbench().is_finished_lesson() &&
      !(tab.app().workbench().selection().gallery.making.on && tab.address().starts_with("?set="));
  const Snapshot before = snapshot_of(tab.app());
  tab.reload();
  return come_to_rest(tab) && is_checked ? first_difference("A reload", before, snapshot_of(tab.app()))
                                         : "";
}

std::string check_undo_and_redo(BrowserTab& tab) {
  if (!come_to_rest(tab) || !shows_document(tab.app()) || tab.screen().view("can_undo") != "true")
    return {};
  const Snapshot before = snapshot_of(tab.app());
  tab.app().steer(cmd::Undo{});
  come_to_rest(tab);
  tab.app().steer(cmd::Redo{});
  return come_to_rest(tab) ? first_difference("Undo with Redo", before, snapshot_of(tab.app())) : "";
}

// Returns false if it takes too long to tell.
bool watch_replay(BrowserTab& tab) {
  constexpr int kMaxFrames = 200;
  Workbench& bench = tab.app().workbench();
  bench.playback().set_speed(static_cast<int>(kSpeeds.size()) - 1);
  const auto has_ended = [&] {
    return bench.chrome().card && bench.chrome().card->button == "Watch again";
  };
  for (int i = 0; i < kMaxFrames && !has_ended(); ++i) {
    if (!bench.playback().playing()) bench.playback().play();  // it stops at each note
    tab.draw(1, Screen::kLongPictureS);
  }
  return has_ended();
}

std::string check_shared_link(BrowserTab& tab) {
  const auto moment_of = [](const Frame& frame) {
    return Snapshot{{"digest", std::to_string(frame.digest)},
                    {"event", std::to_string(frame.event)},
                    {"time", std::to_string(frame.time_us)}};
  };
  if (!come_to_rest(tab) || !shows_document(tab.app())) return {};
  tab.shared_link.clear();
  tab.app().steer(cmd::Share{});
  tab.draw(2);
  if (tab.app().is_led() || tab.app().view() != View::Watch || tab.shared_link.empty()) return {};
  const Snapshot before = moment_of(tab.app().frame());
  std::string problem;
  {
    BrowserTab other({});
    other.load(tab.shared_link);
    if (come_to_rest(other) && (!tab.shared_link.starts_with("?replay=") || watch_replay(other)))
      problem = first_difference("A shared link", before, moment_of(other.app().frame()));
  }
  tab.screen().take_over();
  return problem;
}

void drop_file(const BrowserTab::File& file, BrowserTab& tab) {
  if (classroom::recognise(file.name, file.text).kind != classroom::ContentKind::ProgramRecording)
    return tab.drop(file);
  if (auto recording = check::parse_recording(file.name, file.text))
    tab.app().receive(make_watch(std::move(*recording)));
}

void show_logs(const std::string& path, App& app) {
  logs::Reader reader;
  reader.begin_text(path);
  std::ifstream file(path);
  std::uint64_t number = 0;
  for (std::string line; std::getline(file, line);) reader.line(line, ++number);
  reader.end_text();
  app.receive(make_incident(logs::Account(reader.take())));
}

std::optional<Vec2> position_of(const std::string& place, Screen& screen) {
  if (screen.has(place)) return screen.region(place).center();
  std::istringstream numbers(place);
  Vec2 at;
  char comma = 0;
  return numbers >> at.x >> comma >> at.y ? std::optional(at) : std::nullopt;
}

bool is_usable(const std::string& id, App& app) {
  const Listing& all = app.ui().listing();
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (all[i].id == id) return !all[i].disabled;
  }
  return false;
}

void press_key(const std::string& chord, Screen& screen) {
  const ImGuiKey modifier = chord.starts_with("Ctrl+")    ? ImGuiMod_Ctrl
                            : chord.starts_with("Shift+") ? ImGuiMod_Shift
                            : chord.starts_with("Alt+")   ? ImGuiMod_Alt
                                                          : ImGuiMod_None;
  const std::string name = chord.substr(chord.find('+') + 1);
  for (int key = ImGuiKey_NamedKey_BEGIN; key < ImGuiKey_NamedKey_END; ++key) {
    if (name == ImGui::GetKeyName(static_cast<ImGuiKey>(key)))
      return screen.quick_key(static_cast<ImGuiKey>(key), modifier);
  }
}

void use_pointer(const std::string& verb, Vec2 at, const std::string& argument, Screen& screen) {
  if (verb == "click") return screen.click_at(at);
  if (verb == "right-click") return screen.click_at(at, ImGuiMouseButton_Right);
  const std::optional<Vec2> to = position_of(argument, screen);
  screen.move(at);
  if (verb == "point") screen.draw(3, Screen::kLongPictureS);  // until its tooltip shows
  if (verb == "wheel") screen.wheel(std::strtof(argument.c_str(), nullptr));
  if (verb != "drag" || !to) return;
  screen.press();
  screen.move(mix(at, *to, 0.5F));
  screen.move(*to);
  screen.release();
}

void use_page(const std::string& verb, const std::string& rest, BrowserTab& tab) {
  const std::size_t equals = std::min(rest.find(" = "), rest.size());
  const std::string target = rest.substr(0, equals);
  const std::string argument = rest.substr(std::min(equals + 3, rest.size()));
  if (verb == "edit") return tab.load(edited_address(tab.address(), rest));
  if (verb == "back" || verb == "forward")
    return tab.travel(verb == "back" ? Direction::Back : Direction::Forward);
  if (verb == "drop") return drop_file({std::filesystem::path(rest).filename(), text_of_file(rest)}, tab);
  if (verb == "drop-near") return tab.drop({rest + ".json", to_json(session_near(rest))});
  if (verb == "logs") return show_logs(rest, tab.app());
  if (verb == "open") {
    if (rest == "saved" && !tab.saved_file.name.empty()) drop_file(BrowserTab::File(tab.saved_file), tab);
    if (rest == "shared" && !tab.shared_link.empty()) tab.paste_link(std::string(tab.shared_link));
    return;
  }
  if (verb == "work") return tab.work();
  if (verb == "wait") return tab.draw(std::stoi(rest), Screen::kLongPictureS);
  if (verb == "type") return tab.screen().type(rest);
  if (verb == "key") return press_key(rest, tab.screen());
  if (verb == "press" || verb == "write" || verb == "enter") {
    if (!is_usable(target, tab.app())) return;
    if (verb != "press") tab.app().ui().write(target, argument);
    if (verb == "enter") tab.draw();
    if (verb != "write") tab.app().ui().press(target);
    return;
  }
  if (const auto at = position_of(target, tab.screen())) use_pointer(verb, *at, argument, tab.screen());
}

}  // namespace

std::string perform(const Gesture& gesture, BrowserTab& tab) {
  const std::string verb = gesture.substr(0, gesture.find(' '));
  const std::string rest = gesture.substr(std::min(verb.size() + 1, gesture.size()));
  std::string problem;
  if (verb == "size") {
    tab.resize({std::stof(rest), std::stof(rest.substr(rest.find('x') + 1))});
  } else if (verb == "prefer") {
    tab.set_preferences(rest.contains("reduced-motion"), rest.contains("screen-reader"));
  } else if (verb == "load-slowly") {
    tab.load_slowly();
  } else if (verb == "load") {
    tab.load(rest);
  } else if (tab.is_open()) {
    if (verb == "reload") problem = check_reload(tab);
    if (verb == "undo-redo") problem = check_undo_and_redo(tab);
    if (verb == "share") problem = check_shared_link(tab);
    if (!rest.empty() || verb == "back" || verb == "forward" || verb == "work") use_page(verb, rest, tab);
  }
  if (!tab.is_open() || !problem.empty()) return problem;
  tab.draw(3, 0.1);
  const std::string json = verb == "wait" ? tab.app().frame_json() : tab.app().view_json();
  return nlohmann::json::accept(json) ? "" : "The frame is not valid JSON";
}

std::string to_line(const Gestures& gestures) {
  std::string line;
  for (const Gesture& gesture : gestures) (line += line.empty() ? "" : kGestureSeparator) += gesture;
  return line;
}

Gestures gestures_in(const std::string& line) {
  Gestures gestures;
  for (std::size_t at = 0, end = 0; at < line.size(); at = end + kGestureSeparator.size()) {
    end = std::min(line.find(kGestureSeparator, at), line.size());
    gestures.push_back(line.substr(at, end - at));
  }
  return gestures;
}

std::string edited_address(const std::string& address, const std::string& edits) {
  std::string edited = address;
  std::istringstream parts(edits);
  for (std::string part; std::getline(parts, part, '&');) {
    edited = part.starts_with('-') ? with_query_parts(edited, {part.substr(1)}, "")
                                   : with_query_parts(edited, {part.substr(0, part.find('='))}, part);
  }
  return edited;
}

std::string text_of_file(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(file), {}};
}

}  // namespace raftarium::viz::visits
