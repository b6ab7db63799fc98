#include "browser_tab.h"

#include <algorithm>
#include <cstdlib>
#include <sstream>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"
#include "hunt/goals/goal_search.h"
#include "hunt/whatif/whatif.h"
#include "viz/actions/link_view.h"

namespace raftarium::viz::visits {
namespace {

std::string answer_briefly(const std::string& request) {
  if (request.starts_with(lab::kVerdictRequest)) {
    const auto asked = lab::parse_scenario("request", request.substr(lab::kVerdictRequest.size()));
    const hunt::WhatIfLimits limits{.harm_steps = 30'000, .progress_runs = 5, .states = 50};
    return asked ? lab::to_json(hunt::what_if(asked->cluster, limits)) : asked.error().message;
  }
  int reports = 0;
  const auto go_on = [&](const std::string&) { return ++reports < 20; };
  if (request.starts_with(lab::kConsequenceRequest)) return hunt::answer_search(request, go_on);
  return hunt::search_goal(request, go_on, {.random_runs = 10, .states = 200, .shortening_steps = 30'000});
}

}  // namespace

std::string with_query_parts(const std::string& address, const std::vector<std::string>& removed,
                             const std::string& added) {
  const LinkParts parts = parts_of_link(address);
  std::istringstream old(parts.query);
  std::string query;
  for (std::string part; std::getline(old, part, '&');) {
    const std::string name = part.substr(0, part.find('='));
    if (!part.empty() && !std::ranges::contains(removed, name)) query += '&' + part;
  }
  if (!added.empty()) query += '&' + added;
  return (query.empty() ? "" : '?' + query.substr(1)) + parts.fragment;
}

void BrowserTab::set_preferences(bool reduced_motion, bool screen_reader) {
  reduced_motion_ = reduced_motion;
  screen_reader_ = screen_reader;
}

void BrowserTab::draw(int frames, double real_s) {
  for (int i = 0; i < frames; ++i) {
    app().fit(size_, size_);
    screen_->draw(1, real_s);
  }
}

void BrowserTab::load(const std::string& address) {
  if (is_open()) app().keep_session();
  push({.address = address, .id = ++ids_, .came = true});
  start();
}

void BrowserTab::reload() {
  app().keep_session();
  start();
}

void BrowserTab::replace_tab() {
  app().keep_session();
  std::erase_if(storage_, [](const auto& stored) { return stored.first.starts_with("visit "); });
  history_.clear();
  push({.address = "", .id = ++ids_, .came = true});
  start();
}

void BrowserTab::start() {
  screen_.reset();
  search_.clear();
  check_.clear();
  replaces_ = false;
  runner_ = std::make_shared<ManualRunner>();
  screen_ = std::make_unique<Screen>(size_, make_host());
  app().ui().set_reads(screen_reader_);
  if (loads_slowly_) app().workbench().frame_budget().events = 100;
  follow();
}

void BrowserTab::follow() {
  const std::string moment = storage_[base::text("visit ", here().id)];
  if (!moment.empty()) {
    here().address = with_query_parts(
        address(),
        {"t", "event", "paused", "stage", "tab", "side", "server", "link", "message", "request", "entry",
         "answer", "rule", "setting", "q", "course", "disks"},
        parts_of_link(address()).has("v") && moment.starts_with("v=") ? moment.substr(moment.find('&') + 1)
                                                                      : moment);
  }
  const Entry entry = here();
  const bool has_met = !storage_["met"].empty();
  const std::size_t place = std::strtoul(entry.session.c_str(), nullptr, 10);
  const bool has_sessions = std::ranges::any_of(storage_, [](const auto& stored) {
    return stored.first.starts_with("session ") && !stored.second.empty();
  });
  std::optional<std::size_t> session;
  if (place != 0 && session_in(place) == entry.session) {
    session = place;
  } else if (entry.address.empty() && !entry.file && !entry.welcomes && has_met && has_sessions) {
    session = 0;
  }
  follows_ = true;
  report_ = {};
  const bool has_file =
      entry.file && !session && wait_for(app().open_text(entry.file->name, entry.file->text));
  app().visit({entry.address, session, !session && !entry.session.empty(), has_file,
               entry.welcomes || !has_met, entry.came && moment.empty()});
  static_cast<void>(wait_for({}));
  const HistoryEntry::Outcome outcome = app().visited();
  if (!entry.view.empty() && entry.view != report_.view) app().show_again(entry.view);
  follows_ = false;
  here().view = report_.view;
  here().came = false;
  here().welcomes = outcome == HistoryEntry::Outcome::Welcomed;
  if (outcome == HistoryEntry::Outcome::Resumed) set_address(report_.link);
}

base::Status BrowserTab::wait_for(const base::Status& begun) {
  if (!app().opening().is_busy()) return begun;
  while (app().opening().is_busy()) draw();
  return app().opening().result();
}

void BrowserTab::travel(Direction direction) {
  if (direction == Direction::Back ? at_ == 0 : at_ + 1 == history_.size()) return;
  const std::size_t to = direction == Direction::Back ? at_ - 1 : at_ + 1;
  if (history_[to].id == here().id) {
    history_[to].session = here().session;
    at_ = to;
    replaces_ = true;
    if (!here().view.empty()) app().show_again(std::string(here().view));
    replaces_ = false;
    return;
  }
  follows_ = true;
  app().close();
  at_ = to;
  if (here().session.empty()) here().session = storage_[base::text("visit session ", here().id)];
  follow();
}

void BrowserTab::drop(const File& file) { bring(file, ""); }
void BrowserTab::paste_link(const std::string& link) { bring({"shared", link}, link); }

void BrowserTab::bring(const File& file, const std::string& address) {
  follows_ = true;
  own_link_.clear();
  report_ = {};
  const base::Status done = wait_for(app().open_text(file.name, file.text));
  follows_ = false;
  if (!done) return app().say(done.error().message, true);
  const std::string link = address.empty() ? own_link_ : address;
  if (link == "?course") return;
  if (report_.view == "logs" && !report_.is_new) return changed(report_.link, report_.view);
  push({.address = link,
        .id = ++ids_,
        .file = link.empty() ? std::optional(file) : std::nullopt,
        .view = report_.view});
}

void BrowserTab::work() {
  constexpr std::uint64_t kMaxBatches = 4;
  constexpr std::uint64_t kMaxWritesPerSecond = 1000;
  if (!search_.empty()) app().searched(answer_briefly(std::exchange(search_, {})), true);
  while (!check_.empty()) app().checked(answer_check(std::exchange(check_, {})));
  const auto& plan = runner_->plan;
  if (plan == nullptr) return;
  // A heavy load keeps the page's workers busy for longer than a visit may take, so their results never come.
  std::uint64_t writes_per_second = 0;
  for (const measure::Row& row : plan->rows) writes_per_second += row.writes_per_second();
  if (runner_->played < plan->runs && writes_per_second <= kMaxWritesPerSecond)
    runner_->play(std::min(plan->runs - runner_->played, kMaxBatches * measure::runs_in_a_batch(*plan)));
}

void BrowserTab::push(Entry entry) {
  history_.resize(std::min(history_.size(), at_ + 1));
  history_.push_back(std::move(entry));
  at_ = history_.size() - 1;
}

std::string BrowserTab::assignment() const {
  const LinkParts parts = parts_of_link(address());
  std::string query;
  for (const char* name : {"set", "title", "id", "count", "turns", "practice"}) {
    if (parts.has(name)) query += base::text('&', name, '=', base::query_encoded(parts.value(name)));
  }
  return query;
}

void BrowserTab::set_address(const std::string& link) {
  if (link.empty()) return;
  const std::string set = assignment();
  here().address = with_query_parts(link, {}, set.empty() ? "" : set.substr(1));
  here().came = false;
}

// Another session may take the place later, so the name includes the session's first stamp.
std::string BrowserTab::session_in(std::size_t place) {
  const std::string& stored = storage_[base::text("session ", place)];
  std::istringstream heading(stored.substr(0, stored.find('\n')));
  std::vector<std::string> fields;
  for (std::string field; std::getline(heading, field, '\t');) fields.push_back(field);
  return fields.size() > 3 && !fields[1].empty() ? base::text(place, ' ', fields[3]) : "";
}

void BrowserTab::opened(const Opened& now) {
  if (std::string_view(now.kind) == "home") {
    push({.address = assignment().empty() ? "" : '?' + assignment().substr(1), .id = ++ids_});
    here().welcomes = replaces_ = true;
    return;
  }
  const std::string link =
      base::text('?', now.kind, '=', base::query_encoded(now.name), assignment(), now.brings);
  own_link_ = now.brings.empty() ? "" : link;
  if (follows_) {
    report_.is_new = true;
    if (address().empty()) here().address = link;
    here().session = session_in(now.place);
    return;
  }
  if (std::string_view(now.kind) == "answer") storage_["met"].clear();
  const bool is_same = now.stays || (parts_of_link(address()).value(now.kind) == now.name &&
                                     here().session.empty() && view() == "watch");
  Entry entry{.address = link, .id = ++ids_, .session = session_in(now.place)};
  is_same ? void(here() = std::move(entry)) : push(std::move(entry));
  replaces_ = true;
}

void BrowserTab::changed(const std::string& link, const std::string& view) {
  if (follows_) {
    report_.link = link;
    report_.view = view;
    return;
  }
  if (!std::exchange(replaces_, false) && view != this->view()) push(here());
  here().view = view;
  set_address(link);
}

void BrowserTab::store(const std::string& name, const std::string& text) {
  constexpr std::string_view kSession = "session ";
  if (is_full && !name.starts_with("visit ") && text.size() > storage_[name].size()) return;
  storage_[name] = text;
  if (follows_ || text.empty() || !name.starts_with(kSession)) return;
  const std::string session = session_in(std::strtoul(name.c_str() + kSession.size(), nullptr, 10));
  if (!session.empty()) storage_[base::text("visit session ", here().id)] = here().session = session;
}

Host BrowserTab::make_host() {
  const auto ignore = [](const auto&...) {};
  Host host;
  host.share = [this](const std::string& link) {
    shared_link = link;
    if (!link.contains("#h=") && (view() == "watch" || view() == "compare")) here().address = link;
  };
  host.save = [this](const std::string& name, const std::string& text) {
    saved_file = {name, text};
    return base::Result<std::string>("Saved " + name);
  };
  host.opened = [this](const Opened& now) { opened(now); };
  host.changed = [this](const std::string& link, const std::string& view) { changed(link, view); };
  host.lesson_left = [this] { storage_["met"] = "yes"; };
  host.unkept = [this](const std::string& moment) { storage_[base::text("visit ", here().id)] = moment; };
  host.keep = [this](const std::string& name, const std::string& text) { store(name, text); };
  host.kept = [this](const std::string& name) { return storage_[name]; };
  host.search = [this](const std::string& request) { search_ = request; };
  host.check = [this](const std::string& request) { check_ = request; };
  host.runner = runner_;
  host.commanded = commanded_;
  host.reduced_motion = reduced_motion_;
  host.film = ignore;
  host.embed = host.copy = host.tabulate = host.open_url = host.open_manual = host.open_chapter = ignore;
  host.choose_files = host.request_paste = ignore;
  return host;
}

}  // namespace raftarium::viz::visits
