#include "visitor.h"

#include <cxxabi.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <cmath>
#include <cstdlib>
#include <filesystem>
#include <sstream>
#include <typeinfo>
#include <utility>

#include "base/text.h"
#include "classroom/answers/answers.h"
#include "near_limits.h"
#include "search/items.h"
#include "tables/table_link.h"
#include "viz/actions/link_view.h"

namespace raftarium::viz::visits {
namespace {

// With their usual weights.
constexpr std::array<std::pair<const char*, double>, 9> kKindsOfGestures{{{"button", 70},
                                                                          {"field", 8},
                                                                          {"pointer", 7},
                                                                          {"key", 4},
                                                                          {"wait", 6},
                                                                          {"work", 3},
                                                                          {"undo", 5},
                                                                          {"browser", 4},
                                                                          {"link", 2}}};
constexpr std::array kSizes{"1280x800", "1366x650", "390x664"};
constexpr std::array kOddSizes{"1920x1080", "800x300", "320x240", "60x40"};
constexpr std::array kOddValues{"",   "0",  "1",          "2",      "3",  "5",     "9",
                                "99", "-1", "4294967296", "x",      "S9", "S1-S1", "18446744073709551615",
                                "1s", "0s", "%00",        "%C3%A9", "1.5"};
constexpr std::array kTexts{"crash",
                            "S3",
                            "é→",
                            "5ms",
                            "2s",
                            "50%",
                            "true",
                            "1 1 2; 1",
                            "1 2 _ 3;?;4",
                            "a, b",
                            "two leaders",
                            "snapshot",
                            "vote",
                            "S1 is leader",
                            "term > 1",
                            "pre_vote=false,true",
                            "0123456789012345678901234567890123456789"};
constexpr std::array kKeys{"Escape", "Escape", "Enter",    "Space",  "Tab",       "LeftArrow", "RightArrow",
                           "Home",   "End",    "PageDown", "PageUp", "DownArrow", "Backspace"};

std::string without_digits(std::string text) {
  std::erase_if(text, [](char c) { return c >= '0' && c <= '9'; });
  return text;
}

// The items of a list have one family: "story.line.12" and "story.line.13".
std::string family_of(const std::string& id) {
  return without_digits(id.substr(0, id.find('.', id.find('.') + 1)));
}

// Reads the code spans of each line. A parameter is related to the address that its row begins with, or else to the
// last word of its heading. A single word is a value of the parameter before it.
void read_documented_links(Entrances& entrances) {
  std::istringstream page(text_of_file("assets/docs/authors/links.md"));
  std::string section;
  for (std::string line; std::getline(page, line);) {
    if (line.starts_with('#')) section = line.substr(line.rfind(' ') + 1);
    std::string owner = section;
    std::string parameter;
    std::istringstream spans(line);
    for (std::string span; std::getline(spans, span, '`') && std::getline(spans, span, '`');) {
      if (span.find_first_of("# ") != std::string::npos || span.contains("…")) continue;
      if (span.find_first_of("?&=") == std::string::npos) {
        if (!parameter.empty()) entrances.values[parameter].push_back(span);
        continue;
      }
      if (span.starts_with('?')) {
        entrances.addresses["documented"].push_back(span);
        owner = span.substr(1, span.find_first_of("=&") - 1);
      }
      std::istringstream parts(span.substr(span.find_first_not_of("?&")));
      for (std::string part; std::getline(parts, part, '&');) {
        parameter = part.substr(0, part.find('='));
        entrances.values[parameter].push_back(part.substr(std::min(parameter.size() + 1, part.size())));
        std::vector<std::string>& related = entrances.related[owner];
        if (parameter != owner && !std::ranges::contains(related, parameter)) related.push_back(parameter);
      }
    }
  }
}

void find_files(Entrances& entrances) {
  for (const char* folder :
       {"assets/bugs", "assets/exercises", "assets/experiments", "assets/lessons", "assets/scenarios",
        "tests/released", "tests/fuzz/corpus/recording", "tests/fuzz/corpus/table", "tests/logs/inputs"}) {
    for (const auto& file : std::filesystem::recursive_directory_iterator(folder)) {
      if (!file.is_regular_file() || file.file_size() > 100'000) continue;
      const std::string path = file.path();
      if (path.ends_with(".log")) {
        entrances.files["logs"].push_back("logs " + path);
      } else if (!path.ends_with("README.md")) {
        const std::string text = text_of_file(path);
        const classroom::ContentKind kind = classroom::recognise(path, text).kind;
        const bool is_chapter = kind == classroom::ContentKind::Lesson && lab::is_chapter(text);
        entrances.files[is_chapter ? "a chapter" : classroom::noun_of(kind)].push_back("drop " + path);
      }
    }
  }
  for (auto& [kind, gestures] : entrances.files) std::ranges::sort(gestures);
}

}  // namespace

Entrances::Entrances() {
  addresses["welcome"] = {""};
  for (const search::Item& item : search::built_in_items()) {
    if (item.link.starts_with('?')) addresses[search::words_of(item.kind).name].push_back(item.link);
  }
  for (const lab::Answer& round : classroom::invent_raft().answers)
    addresses["round"].push_back("?answer=" + round.id);
  for (const tables::TableExample& table : tables::kTableExamples)
    addresses["table"].push_back(base::text("?logs=", table.name));
  read_documented_links(*this);
  find_files(*this);
}

std::string activity_of(App& app) {
  const Activity& activity = app.workbench().activity();
  const FullScreenView* cover = app.cover();
  const std::type_info& type = cover != nullptr ? typeid(*cover) : typeid(activity);
  const std::unique_ptr<char, void (*)(void*)> full(
      abi::__cxa_demangle(type.name(), nullptr, nullptr, nullptr), std::free);
  const std::string name = full.get();
  return name.substr(name.rfind(':') + 1);
}

Visitor::Visitor(std::uint64_t seed, const Entrances& entrances, Usage& usage,
                 std::function<void(const std::string&)> used)
    : prng_(seed, 11),
      entrances_(entrances),
      usage_(usage),
      used_(std::move(used)),
      card_share_(any_of(std::array{1U, 4U, 7U})) {
  for (const auto& [kind, weight] : kKindsOfGestures) {
    const double factor = any_of(std::array{0.2, 0.5, 1.0, 1.0, 1.0, 1.0, 2.0, 8.0});
    habits_.push_back({kind, {}, weight * (kind == kKindsOfGestures.front().first ? 1 : factor)});
  }
  if (below(12) == 0) habits_.push_back({"link", {}, 1000});  // links have many combinations
}

std::string Visitor::seldom_used(const std::vector<Option>& options) {
  if (options.empty()) return {};
  std::vector<double> sums;
  for (const Option& option : options) {
    double weight = option.weight;
    for (const std::string& key : option.keys) {
      if (const auto found = usage_.find(key); found != usage_.end()) weight /= 1 + found->second;
    }
    sums.push_back((sums.empty() ? 0 : sums.back()) + weight);
  }
  const double drawn = sums.back() * below(1'000'000) / 1'000'000;
  const Option& chosen =
      options[static_cast<std::size_t>(std::ranges::lower_bound(sums, drawn) - sums.begin())];
  for (const std::string& key : chosen.keys) {
    ++usage_[key];
    used_(key);
  }
  return chosen.value;
}

std::string Visitor::seldom_used_of(const std::vector<std::string>& values, const std::string& topic) {
  std::vector<Option> options;
  options.reserve(values.size());
  for (const std::string& value : values) options.push_back({value, {base::text(topic, ' ', value)}});
  return seldom_used(options);
}

// Rounds have the most states, and scenarios have all commands.
std::string Visitor::any_address() {
  std::vector<Option> kinds;
  kinds.reserve(entrances_.addresses.size());
  for (const auto& [kind, addresses] : entrances_.addresses)
    kinds.push_back({kind, {}, kind == "round" ? 5.0 : kind == "scenario" ? 3.0 : 1.0});
  return seldom_used_of(entrances_.addresses.at(seldom_used(kinds)), "load");
}

Gesture Visitor::any_file() { return seldom_used_of(any_of(entrances_.files).second, "file"); }

// A documented number stands for its neighbours too.
std::string Visitor::link_part(const std::string& name) {
  std::string value = any_of(entrances_.values.at(name));
  if (below(5) == 0) {
    value = any_of(kOddValues);
  } else if (!value.empty() && without_digits(value).empty()) {
    value = std::to_string(1 + below(6));
  }
  return value.empty() ? name : base::text(name, '=', value);
}

// Parameters that are documented together are the most likely to interfere, so any subset of them may be set.
std::string Visitor::link_edits(const std::string& address) {
  const LinkParts parts = parts_of_link(address);
  const auto related = entrances_.related.find(parts.query.substr(0, parts.query.find_first_of("=&")));
  std::string edits;
  if (related != entrances_.related.end()) {
    for (const std::string& name : related->second) {
      if (below(5) < 2) {
        edits += '&' + link_part(name);
      } else if (parts.has(name)) {
        edits += "&-" + name;
      }
    }
  }
  if (edits.empty() || below(3) == 0) edits += '&' + link_part(any_of(entrances_.values).first);
  return edits.substr(1);
}

std::string Visitor::any_text() { return below(2) == 0 ? any_of(kOddValues) : any_of(kTexts); }

std::string Visitor::any_place(BrowserTab& tab) {
  const std::vector<std::string> names = tab.screen().regions();
  if (names.empty() || below(8) == 0) {
    const ImVec2 size = ImGui::GetIO().DisplaySize;
    const int x = static_cast<int>(below(static_cast<std::size_t>(size.x) + 40)) - 20;
    return base::text(x, ',', static_cast<int>(below(static_cast<std::size_t>(size.y) + 40)) - 20);
  }
  std::map<std::string, int> sizes;
  for (const std::string& name : names) ++sizes[family_of(name)];
  std::vector<Option> options;
  for (const std::string& name : names) {
    // Buttons have their own gesture, but a server has a menu of many commands.
    const double weight = name.starts_with("member.") || name.starts_with("message.") ? 100
                          : seen_.contains(name)                                      ? 0.1
                                                                                      : 1;
    options.push_back({name, {"place " + family_of(name)}, weight / sizes[family_of(name)]});
  }
  return seldom_used(options);
}

std::string Visitor::any_element(BrowserTab& tab, Listed::Role role) {
  const std::optional<Card>& card = tab.app().workbench().chrome().card;
  const std::string situation = base::text(activity_of(tab.app()), ' ', view_info(tab.app().view()).name,
                                           ' ', card ? without_digits(card->button) : "");
  const Listing& all = tab.app().ui().listing();
  std::map<std::string, int> sizes;
  for (std::size_t i = 0; i < all.size(); ++i) ++sizes[family_of(all[i].id)];
  std::vector<Option> options;
  std::vector<Option> of_card;
  for (std::size_t i = 0; i < all.size(); ++i) {
    const Listed& one = all[i];
    if (one.role != role || one.disabled || one.id.empty()) continue;
    const double weight = (new_.contains(one.id) ? 10.0 : 1.0) / sizes[family_of(one.id)];
    options.push_back({one.id, {base::text(situation, ' ', one.id)}, weight});
    if (one.area != Area::Card) continue;
    // The same button leads elsewhere on each card, and the main one leads to the cards after it.
    const std::string key = base::text(one.id, ' ', card ? base::one_line(card->title) : "");
    of_card.push_back(one.id == "card.next" ? Option{one.id, {}, 3}
                                            : Option{one.id, {key}, 1.0 / sizes[family_of(one.id)]});
  }
  return seldom_used(!of_card.empty() && below(10) < card_share_ ? of_card : options);
}

Gesture Visitor::any_key() {
  if (below(2) == 0) return base::text("key ", any_of(kKeys));
  const auto key = static_cast<ImGuiKey>(
      ImGuiKey_NamedKey_BEGIN + static_cast<int>(below(ImGuiKey_GraveAccent - ImGuiKey_NamedKey_BEGIN)));
  const char* modifier = any_of(std::array{"", "", "", "Shift+", "Ctrl+", "Alt+"});
  return base::text("key ", modifier, ImGui::GetKeyName(key));
}

Gesture Visitor::use_pointer(BrowserTab& tab) {
  const std::string place = any_place(tab);
  const std::uint32_t kind = below(10);
  if (kind < 5) return "click " + place;
  if (kind < 6) return "right-click " + place;
  if (kind < 7) return "point " + place;
  if (kind < 8) return base::text("wheel ", place, " = ", static_cast<int>(below(9)) - 4);
  return base::text("drag ", place, " = ", any_place(tab));
}

Gesture Visitor::use_browser(BrowserTab& tab) {
  const std::uint32_t kind = below(15);
  if (kind < 5) return "reload";
  if (kind < 8) return "back";
  if (kind < 9) return "forward";
  if (kind < 11) return "share";
  if (kind < 12) return base::text("size ", below(3) == 0 ? any_of(kOddSizes) : any_of(kSizes));
  if (kind < 13) return any_file();
  return tab.saved_file.name.empty() || below(3) == 0 ? "open shared" : "open saved";
}

Gestures Visitor::arrive() {
  Gestures gestures{base::text("size ", any_of(kSizes))};
  const char* preferences = any_of(std::array{"", "", "reduced-motion", "screen-reader"});
  if (*preferences != '\0') gestures.push_back(base::text("prefer ", preferences));
  if (below(3) == 0) gestures.emplace_back("load-slowly");
  if (below(8) ==
      0) {  // few visits would come to the list of moves, its notes and the diagram by themselves
    gestures.append_range(gestures_in(
        "load ?scenario=new_cluster&t=2s&paused | key P | key Shift+R | key Shift+R | key Shift+M"));
    if (below(2) == 0) gestures.emplace_back("press stage.sequence");
    return gestures;
  }
  const std::string address = any_address();
  gestures.push_back("load " + (below(3) == 0 ? edited_address(address, link_edits(address)) : address));
  if (below(6) == 0) gestures.push_back(any_file());
  if (below(16) == 0) gestures.push_back(base::text("drop-near ", any_of(kLimits)));
  return gestures;
}

Gesture Visitor::next(BrowserTab& tab) {
  const Listing& all = tab.app().ui().listing();
  std::set<std::string> ids;
  std::set<std::string> appeared;
  for (std::size_t i = 0; i < all.size(); ++i) {
    ids.insert(all[i].id);
    if (!seen_.contains(all[i].id)) appeared.insert(all[i].id);
  }
  seen_ = std::move(ids);
  if (!appeared.empty()) new_ = std::move(appeared);

  // Some states need a few buttons again and again: the next step, another question, one more server.
  if (planned_.empty() && done_.size() >= 2 && done_.back().starts_with("press ") && below(25) == 0) {
    const std::uint32_t period = done_[done_.size() - 2].starts_with("press ") ? 1 + below(2) : 1;
    for (std::uint32_t i = 0; i < 4 * period; ++i) planned_.push_back(done_[done_.size() - 1 - i % period]);
  }
  if (planned_.empty()) planned_.push_back(new_gesture(tab));
  done_.push_back(std::move(planned_.back()));
  planned_.pop_back();
  return done_.back();
}

Gesture Visitor::new_gesture(BrowserTab& tab) {
  std::string kind = seldom_used(habits_);
  if (kind == "browser") return use_browser(tab);
  if (kind == "link") {
    // A whole address needs none of the gestures before it, so the visit shrinks further.
    const std::string address = below(2) == 0 ? any_address() : tab.address();
    const std::string edits = link_edits(address);
    return address.size() < 100 ? "load " + edited_address(address, edits) : "edit " + edits;
  }
  if (kind == "undo" && tab.app().workbench().chrome().can_undo)
    return below(3) == 0 ? "key Ctrl+Z" : "undo-redo";
  if (kind == "work") return kind;
  if (kind == "wait") return base::text("wait ", 4 + below(20));
  if (kind == "key") return below(5) == 0 ? "type " + any_text() : any_key();
  if (kind == "pointer") return use_pointer(tab);
  if (const std::string field = kind == "field" ? any_element(tab, Listed::Role::Field) : "";
      !field.empty()) {
    const char* verb = below(3) == 0 ? "write " : "enter ";
    return base::text(verb, field, " = ", any_text());
  }
  const std::string button = any_element(tab, Listed::Role::Button);
  return button.empty() ? "key Escape" : "press " + button;
}

}  // namespace raftarium::viz::visits
