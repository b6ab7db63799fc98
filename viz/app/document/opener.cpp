#include "viz/app/document/opener.h"

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

#include "base/encoding.h"
#include "base/text.h"
#include "classroom/catalog/content_runs.h"
#include "classroom/catalog/former.h"
#include "classroom/catalog/library.h"
#include "json/given_text.h"
#include "lab/scenario/link.h"
#include "lab/scenario/release.h"
#include "viz/actions/link_view.h"
#include "viz/app/activities/activity.h"
#include "viz/app/activities/counterexample_activity.h"
#include "viz/app/activities/replay.h"
#include "viz/drawing/text.h"
#include "viz/panels/panels.h"

namespace raftarium::viz {
namespace {

constexpr const char* kScenarioOfBareLinks = "first_election";

bool has_any_part(const LinkParts& parts, std::initializer_list<const char*> names) {
  return std::ranges::any_of(names, [&](const char* name) { return parts.has(name); });
}

bool links_dialog(const LinkParts& parts) {
  return has_any_part(parts, {"course", "gallery", "q", "rule", "setting"});
}

// An assignment stays in the page's address, beside the link of whatever is open.
std::string without_tasks(const LinkParts& parts) {
  std::string link = "?";
  for (std::size_t at = 0, end = 0; at < parts.query.size(); at = end + 1) {
    end = std::min(parts.query.find('&', at), parts.query.size());
    const LinkParts one{parts.query.substr(at, end - at), {}};
    if (!has_any_part(one, {"set", "title", "id", "count", "turns", "practice"}))
      link += (link.size() > 1 ? "&" : "") + one.query;
  }
  return classroom::brings_tasks(parts.fragment) ? link : link + parts.fragment;
}

// The library lists every known name, which suits a terminal, but would cover the stage.
base::Error without_known_names(base::Error error) {
  const std::size_t list = error.message.rfind("; known: ");
  if (error.message.starts_with("unknown scenario") && list != std::string::npos)
    error.message.replace(list, std::string::npos, "; the gallery lists all scenarios");
  return error;
}

// A file or a link may come from anyone, so it opens outside of any task and is not taken for a built-in scenario.
base::Result<lab::KeptSession> document_to_open(const classroom::Content& content) {
  auto session = classroom::document_in(content);
  if (!session) return session;
  session->built_in = session->playing = false;
  session->lesson = {};
  session->exercise = session->brings = "";
  return session;
}

}  // namespace

base::Status Opener::open_built_in(const std::string& name) {
  auto scenario = name == kNewClusterName ? new_cluster() : classroom::built_in_scenario(name);
  if (!scenario.ok()) return scenario.error();
  sessions_.open(name, std::move(scenario).value(), true);
  return {};
}

Opener::Job Opener::open_text(std::string name, std::string text) {
  const classroom::Content content = classroom::recognise(name, text);
  base::Status opened = co_await open_content(content);
  // While a teacher makes an assignment, the gallery stays, and lists the file.
  if (opened.ok() && content.link.empty() && !bench_.selection().gallery.making.on)
    bench_.selection().uncovers = true;
  co_return opened;
}

Opener::Job Opener::open_link(std::string link) {
  const classroom::Content content = classroom::recognise("shared", link);
  base::Status opened = co_await open_content(content);
  if (!opened || content.kind != classroom::ContentKind::Scenario) co_return opened;
  const LinkParts parts = parts_of_link(content.link);
  if (!parts.has("nonstop") &&
      (bench_.timeline().scenario().recording || (parts.fragment.empty() && parts.has("t"))))
    bench_.greet();
  co_return base::Status();
}

Opener::Job Opener::visit(HistoryEntry entry) {
  using Kind = classroom::ContentKind;
  const LinkParts parts = parts_of_link(entry.link);
  const classroom::Content content = classroom::recognise("shared", without_tasks(parts));
  std::string mistakes;
  const auto note = [&](const base::Status& done) {
    if (!done) mistakes += (mistakes.empty() ? "" : "; ") + done.error().message;
  };
  note(import_tasks(entry.link));
  const bool has_work =
      content.link.contains('#') || content.has(Kind::Table) || content.has(Kind::Experiment);
  if (entry.lost_session && !has_work) note(base::Error{"This session is no longer stored on this device"});
  const bool is_bare = content.kind == Kind::Unknown && !entry.has_file && !links_dialog(parts);
  visited_ = HistoryEntry::Outcome::Opened;
  base::Status resumed = base::Error{};
  if (entry.session) resumed = co_await resume(*entry.session);
  if (resumed) {
    visited_ = HistoryEntry::Outcome::Resumed;
    if (parts.has("present")) bench_.selection().presenting = true;
    if (parts.has("answer")) note(answers_.show(parts.value("answer")));
  } else if (is_bare && (entry.welcomes || (entry.link.empty() && !chrome_.followed.empty())) &&
             !has_any_part(parts, {"set", "t", "paused", "nonstop", "grade", "task"})) {
    visited_ = HistoryEntry::Outcome::Welcomed;
    set_modes(parts);
  } else if ((is_bare && parts.has("set")) || (parts.has("gallery") && !has_work)) {
    set_modes(parts);  // the user chooses a task
  } else {
    note(co_await open_visited(content, entry));
    if (const auto time_us = parts.time_us(); !time_us) note(time_us.error());
  }
  if (!mistakes.empty()) bench_.say(mistakes, true);
  sessions_.set_revisited(!entry.greets);
  co_return base::Status();
}

Opener::Job Opener::open_visited(const classroom::Content& content, const HistoryEntry& entry) {
  using Kind = classroom::ContentKind;
  const LinkParts parts = parts_of_link(content.link);
  const bool is_bare = content.kind == Kind::Unknown && !links_dialog(parts) && !parts.has("task");
  set_modes(parts);
  base::Status opened;
  if (!entry.has_file && !is_bare) opened = co_await open_content(content);
  if (!entry.greets && chrome_.notice == text::kOpenedWithoutWork) bench_.notices().dismiss();
  if (content.kind == Kind::Lesson || content.kind == Kind::Exercise) co_return opened;
  if (!opened || (is_bare && !entry.has_file)) {
    bench_.notices().report(open_built_in(kScenarioOfBareLinks));
    show_moment(content.link);
  } else if (entry.has_file || content.kind == Kind::Document || content.kind == Kind::Table) {
    if (parts.has("t")) seek_as_linked(content.link);
    if (parts.has("paused")) bench_.playback().pause();
  }
  const bool is_run = is_bare || content.kind == Kind::Scenario || content.kind == Kind::Document;
  if (opened && entry.greets && is_run && !parts.has("nonstop") &&
      (parts.has("t") || parts.fragment.starts_with("#s=")))
    bench_.greet();
  co_return opened;
}

void Opener::set_nonstop() {
  chrome_.breakpoints &= ~kStopAtMoment;
  chrome_.slow_motion = false;
  bench_.playback().change_speed(0);  // to a fixed one
}

void Opener::set_modes(const LinkParts& parts) {
  if (parts.has("present")) bench_.selection().presenting = true;
  if (parts.has("nonstop")) set_nonstop();
  if (parts.value("controls") == "all") bench_.selection().all_controls = true;
}

// The gallery is there while nothing is open, and the contents open over it. Other dialogs need a cluster.
void Opener::open_dialog_link(const std::string& link) {
  const LinkParts parts = parts_of_link(link);
  if (parts.has("course")) {
    bench_.selection().wanted_popup = "course";
  } else if (bench_.has_cluster()) {
    if (parts.has("gallery")) {
      bench_.open_popup("gallery");
    } else {
      look_as(parts.query);
    }
  } else if (!parts.has("gallery") && open_built_in(kScenarioOfBareLinks)) {
    show_moment(link);
  }
}

Opener::Job Opener::open_content(const classroom::Content& content) {
  set_modes(parts_of_link(content.link));
  if (content.kind == classroom::ContentKind::Document) co_return co_await open_document(content);
  co_return open_at_once(content);
}

base::Status Opener::open_at_once(const classroom::Content& content) {
  using Kind = classroom::ContentKind;
  const std::string& link = content.link;
  const LinkParts parts = parts_of_link(link);
  switch (content.kind) {
    case Kind::Unknown:
      if (parts.has("task"))
        return base::Error{"link: task: expected the number of a task on the worksheet"};
      if (!links_dialog(parts)) return open_scenario(content);
      open_dialog_link(link);
      return {};
    case Kind::Scenario:
      return open_scenario(content);
    case Kind::Experiment: {
      if (link.empty()) return views_.open_experiment(content.name, content.bytes);
      base::Status opened = views_.open_experiment("experiment", link);
      if (opened) seek_as_linked(link);
      return opened;
    }
    case Kind::Table:
      return open_table(content);
    case Kind::Answer:
      return open_answer_link(link);
    case Kind::Lesson:
      return link.empty() ? open_lesson_text(content.name, content.bytes) : open_task_link(link);
    case Kind::Exercise:
      return link.empty() ? open_exercise_text(content.name, content.bytes) : open_task_link(link);
    case Kind::Assignment:
      return open_task_link(link);
    case Kind::Submission: {
      auto submission = classroom::read_submission(content.name, content.bytes);
      return submission ? tasks_.review(std::move(*submission)) : submission.error();
    }
    case Kind::Document:
    case Kind::ProgramRecording:  // the hosts have a view for it
    case Kind::FuzzResults:
    case Kind::Report:
    case Kind::Schema:
      break;
  }
  return content.instead_of("something to show");
}

base::Status Opener::open_scenario(const classroom::Content& content) {
  const LinkParts parts = parts_of_link(content.link);
  if (!content.link.empty() && parts.fragment.empty()) return open_cluster_link(content.link);
  auto runs = classroom::runs_in(content);
  if (!runs) return runs.error();
  sessions_.open(content.name, std::move(runs->shown));
  if (content.link.empty()) return {};
  const lab::Scenario& shared = bench_.timeline().scenario();
  const lab::Recording recorded = shared.recording.value_or(lab::Recording());
  begin_replay(parts, {shared.end_us(), recorded.events.value_or(raft::kNoLimit), recorded.is_at_event});
  show_moment(content.link);
  return {};
}

// A reload adds the viewer's time to the link. If that is past the end, they have taken over.
void Opener::begin_replay(const LinkParts& parts, const lab::Position& end) {
  if (const auto time_us = parts.time_us(); !parts.has("replay") || (time_us && *time_us > end.time_us))
    return;
  auto replay = replay_in_link(parts);
  if (!replay) return bench_.say(replay.error().message, true);
  bench_.begin(std::make_unique<Replay>(bench_, std::move(*replay), end));
}

base::Status Opener::open_table(const classroom::Content& content) {
  if (content.link.empty()) {
    const auto text = json::GivenText::whole(content.name, content.bytes, tables::kMaxTextBytes);
    return text ? views_.open_table(text->text()) : text.error();
  }
  if (base::Status opened = content.links_scenario() ? open_cluster_link(content.link) : base::Status();
      !opened)
    return opened;
  const LinkParts parts = parts_of_link(content.link);
  base::Status opened = views_.open_table("?" + parts.query);
  if (opened && parts.has("with") && !parts.has("scenario"))
    look_as("with=" + base::query_encoded(parts.value("with")));
  return opened;
}

base::Status Opener::open_answer_link(const std::string& link) {
  const LinkParts parts = parts_of_link(link);
  if (base::Status opened = answers_.open(parts.value("answer"), parts); !opened) return opened;
  // The player has neither a timeline nor settings nor tabs.
  for (const char* part : {"t", "with", "compare", "tab", "side", "rule", "setting"}) {
    if (parts.has(part) && !parts.has("code")) answers_.carry_out(cmd::OpenLaboratory{});
  }
  if (parts.has("code")) answers_.carry_out(cmd::OpenLaboratory{true, parts.value("code")});
  bench_.loader().then([this, link, parts] {
    if (parts.has("t")) seek_as_linked(link);
    look_as(parts.query);
  });
  return {};
}

base::Status Opener::import_tasks(const std::string& link) {
  const LinkParts parts = parts_of_link(link);
  base::Status imported = classroom::brings_tasks(link) ? catalog_.import_link(link) : base::Status();
  if (!imported || !parts.has("set")) return imported;
  return open_task_set(classroom::is_task_set(link) ? link : '?' + parts.query);
}

base::Status Opener::open_task_link(const std::string& link) {
  const LinkParts parts = parts_of_link(link);
  base::Status opened = import_tasks(link);
  if (!opened) return opened;
  if (parts.has("lesson") && tasks_.is_reading(parts.value("lesson"))) {
    bench_.selection().wanted_popup.clear();  // the list of its assignment would cover it
    return tasks_.open_reading(parts.value("lesson"), parts);
  }
  if (parts.has("lesson")) {
    opened = tasks_.open_lesson(parts.value("lesson"));
    if (opened && parts.has("step")) bench_.notices().report(go_to_step(parts));
    return opened;
  }
  if (parts.has("exercise")) return open_linked_exercise(parts.value("exercise"));
  if (has_any_part(parts, {"scenario", "answer"}))
    return open_at_once(classroom::recognise("shared", without_tasks(parts)));
  if (bench_.has_cluster()) bench_.open_popup("gallery");
  return {};
}

base::Status Opener::go_to_step(const LinkParts& parts) {
  const auto step = step_in_link(parts);
  if (!step) return step.error();
  bench_.notices().dismiss();
  bench_.activity().skip_to(*step - 1);
  bench_.refresh();
  if (chrome_.notice_is_bad && !chrome_.notice.empty())
    return {};  // the lesson has said why it stops earlier
  const std::size_t reached = bench_.activity().step() + 1;
  if (reached == *step) return {};
  return base::Error{base::text("link: step: expected 1 to ", reached, ", got ", *step)};
}

base::Status Opener::open_cluster_link(const std::string& link) {
  const LinkParts parts = parts_of_link(link);
  if (lab::is_link(parts.fragment)) return open_at_once(classroom::recognise("shared", parts.fragment));
  auto scenario = classroom::linked_scenario(parts.query);
  if (!scenario) return without_known_names(scenario.error());
  const std::string name = scenario->name;
  // A built-in scenario is reopened by its name, so a reload would give the outcome away.
  sessions_.open(name, std::move(scenario).value(), !classroom::hides_outcome(parts.query));
  show_moment(link);
  return {};
}

void Opener::show_moment(const std::string& link) {
  const LinkParts parts = parts_of_link(link);
  if (parts.has("t")) seek_as_linked(link);
  if (parts.has("paused")) bench_.playback().pause();
  look_as(parts.query);
  if (const auto time_us = parts.time_us(); !time_us) bench_.say(time_us.error().message, true);
}

void Opener::seek_as_linked(const std::string& link) {
  const auto position = position_in_link(parts_of_link(link));
  if (position) bench_.seek(*position);
  if (!position) bench_.say(position.error().message, true);
}

Opener::Job Opener::open_document(const classroom::Content& content) {
  auto session = document_to_open(content);
  if (!session) co_return session.error();
  // A file has no query to name the answer from which its run came, but that run is named after the answer.
  const bool may_have_origin = content.link.empty() && classroom::may_be_answer_id(session->name);
  const lab::Answer* origin = may_have_origin ? classroom::find_answer(session->name).answer : nullptr;
  Job continued = continue_session(std::move(*session), {}, !content.link.empty());
  const base::Status opened = co_await continued;
  if (!opened) co_return opened;
  if (origin != nullptr && origin->run) {
    bench_.selection().stage.rows = origin->run->has_rows;
    bench_.notices().report(answers_.show(origin->id));
  }
  const LinkParts parts = parts_of_link(content.link);
  begin_replay(parts, bench_.timeline().position());
  if (parts.has("answer")) bench_.notices().report(answers_.show(parts.value("answer")));
  bench_.notices().report(look_as_linked(parts.query, bench_.screen().frame(), bench_.selection()));
  co_return base::Status();
}

void Opener::look_as(const std::string& query) {
  if (!bench_.has_cluster()) return;
  const LinkParts parts{query, {}};
  if (parts.has("stage")) bench_.screen().keep_arrangement();
  base::Status changed = parts.has("with") ? settings_.change(parts.value("with"), true) : base::Status();
  if (!changed) changed = base::Error{"link: with: " + changed.error().message};
  if (changed && parts.has("compare")) changed = comparer_.follow_link(parts.value("compare"));
  bench_.notices().report(changed);
  if (parts.has("answer") && bench_.selection().answer == nullptr)
    bench_.notices().report(answers_.show(parts.value("answer")));
  bench_.notices().report(look_as_linked(query, bench_.screen().frame(), bench_.selection()));
  if (const sim::WorldConfig& cluster = bench_.timeline().scenario().cluster;
      cluster.changed_rules != nullptr && parts.value("tab") == "rules")
    edit_changed_rule(cluster, bench_.selection());
  bench_.refresh();
}

base::Status Opener::open_lesson_text(const std::string& name, const std::string& markdown) {
  if (lab::is_chapter(markdown)) return tasks_.open_chapter_file(name, markdown, {});
  const auto imported = catalog_.import_file(name, markdown);
  return imported ? tasks_.open_lesson(*imported) : imported.error();
}

base::Status Opener::reopen_lesson(const std::string& name, const std::string& markdown) {
  const std::size_t step = bench_.activity().step();
  const LinkParts place = parts_of_link('?' + bench_.activity().position_in_link());
  if (lab::is_chapter(markdown)) return tasks_.open_chapter_file(name, markdown, place);
  const auto imported = catalog_.import_file(name, markdown);
  if (!imported) return imported.error();
  base::Status opened = tasks_.open_lesson(*imported);
  if (opened.ok()) bench_.activity().skip_to(step);
  return opened;
}

base::Status Opener::open_linked_exercise(const std::string& name) {
  base::Status opened = tasks_.open_exercise(name, false);
  if (!opened.ok()) return opened;
  bench_.selection().submission.is_of_file = false;
  if (bench_.selection().presenting) return {};
  const bool is_assigned = chrome_.set && chrome_.set->place(name) != 0;
  // The question for the id says the same as this notice, which would cover its field.
  if (work_.has_chosen_student()) {
    if (is_assigned) bench_.say(text::kOpenedWithoutWork, false);
  } else if (is_assigned || catalog_.imported().find(name) != nullptr) {
    desk_.ask_for_id(name);
  }
  return {};
}

base::Status Opener::open_exercise_text(const std::string& name, const std::string& json) {
  const auto imported = catalog_.import_file(name, json);
  base::Status opened = imported ? open_linked_exercise(*imported) : imported.error();
  if (opened.ok()) bench_.notices().dismiss();  // it is about links
  bench_.selection().submission.is_of_file = opened.ok();
  return opened;
}

base::Status Opener::open_task_set(const std::string& link) {
  catalog_.refresh();
  const std::vector<std::string> names = classroom::names_in_set(link);
  if (std::ranges::any_of(names, classroom::names_reading)) catalog_.add_readings();
  std::vector<std::string> known;
  for (const ScenarioInfo& info : chrome_.scenarios) {
    if (info.is_task()) known.push_back(info.name);
  }
  classroom::LinkedTasks read = classroom::read_task_set(link, known);
  if (read.set.names.empty()) return base::Error{std::move(read.wrong)};
  chrome_.set = std::move(read.set);
  work_.catch_up();
  bench_.selection().gallery.whole = false;
  bench_.selection().gallery.making.on = false;
  if (bench_.has_cluster()) bench_.open_popup("gallery");
  if (!read.wrong.empty()) bench_.say(read.wrong, true);
  bench_.refresh();
  return {};
}

Opener::Job Opener::resume(std::size_t number) {
  const std::vector<SessionStore::Entry> entries = sessions_.store().entries();
  for (const SessionStore::Entry& entry : entries) {
    const bool is_wanted = number == 0 ? entry.resumes_for(work_.student())
                                       : entry.place.number == number && entry.is_for(work_.student());
    if (!is_wanted) continue;
    const base::Status opened = co_await open_stored(entry.place, !bench_.has_cluster());
    bench_.notices().report(opened);
    if (!opened) sessions_.warn_after_open(opened.error().message);
    co_return opened;
  }
  co_return base::Error{};
}

Opener::Job Opener::follow(std::optional<Bookmark> bookmark) {
  if (!bookmark) co_return open_built_in(kNewClusterName);
  if (bookmark->place.number != 0) co_return co_await open_stored(bookmark->place, false);
  if (!bookmark->link.empty()) {
    work_.set_following_link(true);
    co_return open_at_once(classroom::recognise("shared", bookmark->link));
  }
  auto session = lab::read_session("session", bookmark->copy);
  if (!session) co_return session.error();
  Job continued = continue_session(std::move(*session), {});
  base::Status opened = co_await continued;
  if (!opened || !bookmark->has_work) co_return opened;
  sessions_.note_work();
  sessions_.keep();
  co_return opened;
}

// A reload loses the undo history, by which "My cluster" returns from a counterexample to its origin.
Opener::Job Opener::open_stored(SessionStore::Place place, bool with_origin) {
  auto kept = sessions_.store().take(place);
  if (!kept) co_return kept.error();
  const std::vector<SessionStore::Entry> entries = sessions_.store().entries();
  for (const SessionStore::Entry& entry : entries) {
    if (with_origin && kept->activity && kept->activity->origin != 0 &&
        entry.place.first == kept->activity->origin)
      bench_.notices().report(co_await open_stored(entry.place, false));
  }
  Job continued = continue_session(std::move(*kept), place);
  co_return co_await continued;
}

base::Status Opener::continue_activity(const lab::KeptSession& session, bool can_return) {
  if (const std::uint64_t player = session.activity->player; player != 0) {
    // A game may be showing another run, whose cluster has changed rules.
    sim::WorldConfig cluster = bench_.timeline().world().config();
    if (cluster.changed_rules != nullptr && session.activity->phase == "harm")
      cluster =
          bench_.timeline().cursor(static_cast<lab::BranchId>(session.activity->branch)).world().config();
    const std::size_t servers = cluster.members;
    if (player > servers)
      return base::Error{base::text("activity.player: expected 1 to ", servers, ", got ", player)};
    base::Status begun = tasks_.play_as(raft::NodeId(player), cluster);
    if (begun) bench_.activity().restore(session);
    return begun;
  }
  if (bench_.view() != View::Compare || !bench_.has_variant())
    return base::Error{"activity: expected a player, or the two runs of a counterexample"};
  bench_.begin(std::make_unique<CounterexampleActivity>(bench_, session.activity->explanation, can_return));
  return {};
}

Opener::Job Opener::continue_session(lab::KeptSession session, SessionStore::Place place, bool is_linked) {
  auto notes = notes_in(session);
  if (!notes) co_return notes.error();
  const std::optional<View> view = session.view.empty() ? View::Watch : view_named(session.view);
  if (!view)
    co_return base::Error{"view: expected watch, compare, measure or logs, got \"" +
                          base::printable(session.view) + '"'};
  lab::Scenario played = session.scenario;
  played.cluster.hides_mistakes = !session.exercise.empty();
  lab::Timeline timeline(std::move(played));
  lab::Resumable<bool> restoring = bench_.opening().simulate(
      timeline.restore(session.branches), timeline, session.branches.simulated_us(),
      is_linked ? classroom::EventBudget::kMaxEvents : raft::kNoLimit);
  const bool is_restored = co_await restoring;
  if (!is_restored)
    co_return base::Error{"link: " + classroom::EventBudget().refusal() + "; ask for a file instead"};
  const bool can_return = sessions_.leave();
  if (!session.brings.empty()) bench_.notices().report(catalog_.import_link(session.brings));
  const bool in_lesson = !session.lesson.name.empty() &&
                         tasks_.open_lesson(session.lesson.name, session.scenario.cluster.version).ok();
  const bool in_exercise =
      !session.exercise.empty() && tasks_.reopen_exercise(session.exercise, session.scenario);
  if (!in_lesson && !in_exercise) bench_.load(session.name, session.scenario);
  const bool differs = timeline.digest() != session.branches.digest;
  sessions_.set_place(place);
  bench_.put({std::move(timeline), session.name, session.built_in});
  bench_.playback().set_playing(session.playing);
  if (session.other && !bench_.is_led())  // a lesson begins its own comparison again
    bench_.set_runs({bench_.timeline(), static_cast<lab::BranchId>(*session.other), session.other_is_a});
  bench_.activity().restore(session);
  bench_.set_notes(std::move(*notes));
  if (views_.can_show(*view) && (!bench_.is_led() || (*view == View::Measure && bench_.notes().question)))
    bench_.set_view(*view);
  if (session.activity && !bench_.is_led()) bench_.notices().report(continue_activity(session, can_return));
  sessions_.announce();
  bench_.refresh();
  if (differs) {
    bench_.say("Your session replays differently, so it may not look as you left it. " +
                   lab::explain_difference(session.release),
               true);
  }
  co_return base::Status();
}

}  // namespace raftarium::viz
