#include "viz/desktop/document_files.h"

#include <filesystem>

#include "base/encoding.h"
#include "base/hash.h"
#include "classroom/catalog/content.h"
#include "classroom/catalog/library.h"
#include "output/files.h"
#include "viz/actions/link_view.h"
#include "viz/desktop/save_plan.h"

namespace raftarium::viz {
namespace {

// Empty for a link, a pipe or the standard input.
std::string lasting_path(const std::string& name) {
  std::error_code error;
  if (name == "-" || is_any_link(name) || output::is_stream(name)) return {};
  return std::filesystem::canonical(name, error).string();
}

std::string shown_file_name(const std::string& path) {
  return base::printable(std::filesystem::path(path).filename().string());
}

bool is_on_disk(const std::string& path) {
  std::error_code error;
  return std::filesystem::exists(path, error);
}

std::uint64_t digest_of_text(const std::string& text) {
  base::Hasher hasher;
  hasher.add(text);
  return hasher.digest();
}

bool is_users_own(const Workbench& bench) {
  return bench.has_cluster() && !bench.is_led() && bench.activity().shares_cluster();
}

}  // namespace

std::string DocumentFiles::Record::name() const {
  return path.empty() ? "“" + title + "”" : shown_file_name(path);
}

DocumentFiles::Record& DocumentFiles::current() {
  const Workbench& bench = app_.workbench();
  const Activity::Task task = bench.activity().task();
  // A lesson opens several clusters, and the one that the user keeps afterwards is not the lesson's file.
  const std::string key = bench.is_led()
                              ? "?" + std::string(task.word()) + "=" + base::query_encoded(task.name)
                          : bench.has_cluster() ? std::to_string(bench.serial())
                                                : "";
  if (key != key_) {
    app_.file_menu().prompt = {};
    const Record& left = records_[std::exchange(key_, key)];
    const bool shows_error = !app_.notice().empty() && bench.chrome().notice_is_bad;
    if (left.is_unsaved && (!left.path.empty() || !left.is_stored) && !shows_error) {
      app_.say("Your changes to " + left.name() +
                   (left.is_stored ? " are not in the file yet. They are kept as a session, in the gallery."
                                   : " are not saved. Undo returns to them, until you quit."),
               !left.is_stored);
    }
  }
  const auto [found, is_new] = records_.try_emplace(key);
  if (is_new && bench.has_cluster() && !app_.is_stored()) found->second.saved = bench.document();
  return found->second;
}

void DocumentFiles::follow() {
  const std::array<std::uint64_t, 4> now{app_.workbench().revision(), app_.stored_place().stamp,
                                         app_.is_led(), app_.cover() == logs_view_};
  if (std::exchange(followed_, now) != now) update();
}

bool DocumentFiles::reload_lesson() {
  follow();
  if (lesson_key_.empty() || app_.is_covered()) return false;
  Record& lesson = records_[lesson_key_];
  const std::string text = text_on_disk(lesson.path);
  const std::uint64_t digest = digest_of_text(text);
  // While an editor saves a file, it may be empty or missing.
  if (text.empty() || std::exchange(lesson.digest, digest) == digest) return true;
  const classroom::Content content = classroom::recognise(lesson.path, text);
  // The file may also be a link to the lesson, or a session within it.
  if (!content.link.empty() || !content.expect(classroom::ContentKind::Lesson)) return true;
  if (const base::Status opened = app_.reopen_lesson(lesson.path, text); !opened) {
    app_.say(opened.error().message, true);
    return true;
  }
  current() = lesson;  // its name changes if it was opened through a symbolic link
  update();
  return true;
}

void DocumentFiles::update() {
  Workbench& bench = app_.workbench();
  if (app_.cover() != logs_view_) logs_.clear();
  Record& record = current();
  if (key_.starts_with("?lesson=") && !record.path.empty()) {
    lesson_key_ = key_;
    lesson_serial_ = bench.serial();
  } else if (key_ != std::to_string(lesson_serial_) || !record.path.empty()) {
    lesson_key_.clear();
  }
  record.is_unsaved =
      is_users_own(bench) && !(record.saved && record.saved->has_same_content(bench.document()));
  record.title = base::printable(is_users_own(bench) ? bench.timeline().scenario().title
                                                     : bench.activity().task().title);
  std::string name = record.title;
  if (!record.path.empty()) name = name.empty() ? record.name() : name + " (" + record.name() + ")";
  if (record.is_unsaved) name.insert(0, "*");
  if (!logs_.empty()) name = shown_file_name(logs_.front());
  title_ = name.empty() ? "Raftarium" : name + " - Raftarium";
  if (!bench.has_cluster() && logs_view_ == nullptr) return;  // nothing has been opened yet
  const Workspace now = workspace(record);
  record.is_stored = services_.store(to_text(now)) && now.session.size() <= SessionStore::kMostBytes;
}

Workspace DocumentFiles::workspace(const Record& record) const {
  Workbench& bench = app_.workbench();
  Workspace now{record.path, record.digest, record.is_unsaved, {}, app_.stored_place(), {}, {}, logs_};
  if (!is_users_own(bench) && !bench.is_led()) return now;
  const lab::KeptSession session = app_.session();
  if (bench.is_led() && (!app_.is_stored() || (session.lesson.name.empty() && session.exercise.empty()))) {
    now.link = app_.link_to_task(!record.path.empty());
  } else {
    now.session = lab::to_json(session);
    if (!bench.is_led()) now.view = view_in_link(bench.selection());
    if (bench.is_led() && bench.chrome().set) now.link = app_.link_to_task(false);
  }
  return now;
}

base::Status DocumentFiles::open(const std::vector<std::string>& names) {
  const auto serial = [this] { return app_.workbench().has_cluster() ? app_.workbench().serial() : 0; };
  const std::uint64_t serial_before = serial();
  const FullScreenView* const cover_before = app_.cover();
  const std::string path = lasting_path(names.front());
  const std::uint64_t digest = digest_of_text(text_on_disk(path));
  if (base::Status opened = services_.open(names); !opened) return opened;
  app_.opening().then([=, this] {
    if (names.size() == 1 && !path.empty()) services_.add_recent(path);
    if (serial() != serial_before) {
      Record& record = current();
      record.path = path;
      record.digest = digest;
      record.saved = app_.workbench().document();
    } else if (app_.cover() != cover_before) {
      logs_view_ = app_.cover();
      logs_.clear();
      for (const std::string& name : names) logs_.push_back(lasting_path(name));
      std::erase(logs_, "");
    } else if (app_.is_covered()) {
      app_.receive(nullptr);  // a table of logs has joined the open document
    }
    update();
  });
  return {};
}

base::Result<bool> DocumentFiles::reopen(const Workspace& workspace) {
  base::Status opened = reopen_document(workspace);
  if (opened && !workspace.logs.empty() && app_.opening().is_busy()) {
    app_.opening().then([this, logs = workspace.logs] { app_.workbench().notices().report(open(logs)); });
  } else if (opened && !workspace.logs.empty()) {
    opened = open(workspace.logs);
  }
  if (!opened) return opened.error();
  return app_.workbench().has_cluster() || app_.is_covered() || app_.opening().is_busy();
}

base::Status DocumentFiles::reopen_document(const Workspace& workspace) {
  const bool differs =
      !workspace.file.empty() && digest_of_text(text_on_disk(workspace.file)) != workspace.digest;
  base::Status from_file;
  if (!workspace.file.empty() && (workspace.session.empty() || (differs && !workspace.is_unsaved))) {
    from_file = open({workspace.file});
    // A chapter has no session, and neither has a lesson that was only watched. Only the link has their step.
    if (from_file && !differs && !workspace.link.empty() &&
        (app_.workbench().selection().guide.is_answer() || parts_of_link(workspace.link).has("step"))) {
      from_file = app_.open_link(workspace.link);
      update();
    }
    if (from_file || workspace.session.empty()) return from_file;
  }
  if (workspace.session.empty())
    return workspace.link.empty() ? base::Status() : app_.open_link(workspace.link);
  auto session = lab::read_session("workspace", workspace.session);
  if (!session) return session.error();
  if (!workspace.link.empty()) app_.workbench().notices().report(app_.open_assignment(workspace.link));
  if (base::Status restored = app_.restore(std::move(*session), workspace.place); !restored)
    return restored;
  app_.opening().then([=, this] {
    app_.look_as(workspace.view);
    Record& record = current();
    record.path = workspace.file;
    record.digest = workspace.digest;
    record.saved = app_.workbench().document();
    if (workspace.is_unsaved || differs) {
      record.saved.reset();
      app_.store_even_untouched();  // the file no longer has this document
    }
    if (!from_file)
      app_.say("This is " + record.name() + " as you left it. " + from_file.error().message, true);
    update();
  });
  return {};
}

void DocumentFiles::carry_out(const FileCommand& command) {
  app_.keep_session();
  update();
  if (command.kind == FileCommand::Kind::QuitUnsaved) return services_.quit();
  if (command.kind == FileCommand::Kind::Quit) return quit();
  Workbench& bench = app_.workbench();
  if (!app_.is_covered() && bench.selection().guide.is_answer())
    return app_.say("Nothing was saved. Press \"Open in the laboratory\" first.", true);
  if (app_.is_covered() || !is_users_own(bench) || bench.activity().has_secrets())
    return app_.say("Nothing was saved. Save works only on a run of your own in the laboratory.", true);
  save(command);
}

void DocumentFiles::save(const FileCommand& command) {
  using Kind = FileCommand::Kind;
  Record& record = current();
  const FilePrompt::Choice save_as{"save_as", "Save as …", {Kind::SaveAs, command.then_quits}};
  const bool is_new = command.kind == Kind::SaveAs || record.path.empty();
  const std::string old_text = is_new ? "" : text_on_disk(record.path);
  const auto plan = plan_save(app_, old_text);
  if (!plan) return ask({"Not saved", "The file would not open again: " + plan.error().message, {save_as}});
  if (!is_new && command.kind != Kind::Replace && is_on_disk(record.path)) {
    const bool differs = digest_of_text(old_text) != record.digest;
    // A session is written all the same, because it has the moment too.
    if (!differs && !record.is_unsaved && (plan->is_scenario || !plan->loss.empty()))
      return app_.say(record.name() + " has no unsaved changes. Save as also keeps this moment.", false);
    if (differs || !plan->loss.empty()) {
      return ask(
          {"Replace " + record.name() + "?",
           (differs ? "The file has changed on disk, and those changes would be lost. " : "") + plan->loss,
           {save_as, {"replace", "Replace", {Kind::Replace, command.then_quits}}}});
    }
  }
  const std::string suggested = classroom::name_from_title(record.title) + ".branches.json";
  const auto path = is_new ? services_.path_for(suggested) : record.path;
  if (!path) return app_.say("Cancelled. Nothing was saved.", false);
  const base::Status written =
      is_new ? write_chosen_file(*path, suggested, plan->text) : output::write_file(*path, plan->text);
  if (!written) return ask({"Not saved", written.error().message, {save_as}});
  record.path = lasting_path(*path);
  record.digest = digest_of_text(plan->text);
  record.saved = app_.workbench().document();
  services_.add_recent(*path);
  app_.say("Saved " + *path + (plan->is_scenario ? ". It is a scenario, so it opens at its start." : ""),
           false);
  update();
  if (command.then_quits) quit();
}

void DocumentFiles::quit() {
  const FilePrompt::Choice unsaved{"quit", "Quit without saving", {FileCommand::Kind::QuitUnsaved}};
  const Record& record = current();
  std::string others;
  for (const auto& [key, left] : records_) {
    if (key != key_ && left.is_unsaved && !left.is_stored)
      others += "Your changes to " + left.name() + " would be lost. Undo returns to them. ";
  }
  if (record.is_unsaved && (!record.path.empty() || !record.is_stored)) {
    return ask(
        {"Save your changes to " + record.name() + "?",
         others +
             (record.is_stored
                  ? "If you do not save, the file stays as it is, and your changes are kept only as a session."
                  : "This document cannot be stored as a session, so its changes may be lost."),
         {{"save", "Save", {FileCommand::Kind::Save, true}}, unsaved}});
  }
  others.empty() ? services_.quit() : ask({"Quit without saving?", others, {unsaved}});
}

void DocumentFiles::ask(FilePrompt prompt) {
  Workbench& bench = app_.workbench();
  app_.receive(nullptr);
  bench.selection().blank = false;
  bench.playback().pause();
  app_.file_menu().prompt = std::move(prompt);
  bench.open_popup("file_prompt");
}

}  // namespace raftarium::viz
