#include "viz/desktop/user_files.h"

#include <filesystem>

#include "lab/scenario/link.h"
#include "output/files.h"
#include "viz/desktop/save_plan.h"

namespace raftarium::viz {
namespace {

namespace fs = std::filesystem;

fs::path working_folder() {
  std::error_code error;
  return fs::current_path(error);
}

// Adds a number to the name if the file exists.
std::string free_path(const fs::path& wanted) {
  std::error_code error;
  fs::path path = wanted;
  for (int i = 2; fs::exists(path, error); ++i)
    path.replace_filename(wanted.stem().string() + "_" + std::to_string(i) + wanted.extension().string());
  return path.string();
}

// Diagrams and tables of results cannot be opened again.
bool can_be_opened(const std::string& name, const std::string& text) {
  if (name.ends_with(".experiment.json") || name.ends_with(".ndjson")) return true;
  return name.ends_with(".json") && lab::open_given(name, text).ok();
}

}  // namespace

FileDialog::Answer UserFiles::ask(FileDialog::Kind kind, const std::string& name) {
  if (!uses_dialogs_) return base::Error{"there are no file dialogs"};
  std::error_code error;
  const fs::path last = state_.preferences().folder;
  const fs::path folder = fs::is_directory(last, error) ? last : working_folder();
  std::optional<FileDialog> dialog;
  std::optional<FileDialog::Answer> answer;
  window_.block_while([&] {
    if (!dialog) dialog.emplace(kind, folder, name);
    answer = dialog->poll();
    return !answer;
  });
  if (!answer) return std::vector<std::string>{};  // the window was closed
  has_failed_ = !answer->ok();
  if (!has_failed_ && !(*answer)->empty()) {
    const std::string chosen = fs::path((*answer)->front()).parent_path().string();
    state_.change_preferences([&](Preferences& preferences) { preferences.folder = chosen; });
  }
  return *answer;
}

std::optional<std::string> UserFiles::path_for(const std::string& name) {
  const FileDialog::Answer chosen = ask(FileDialog::Kind::Save, name);
  if (!chosen) return free_path(working_folder() / name);
  if (chosen->empty()) return std::nullopt;
  std::error_code error;
  fs::path path = chosen->front();
  if (path.has_extension() || fs::exists(path, error)) return path.string();
  // The dialog has not asked about replacing a file of the completed name.
  return free_path(path.replace_extension(fs::path(name).extension()));
}

base::Result<std::string> UserFiles::save(const std::string& name, const std::string& text) {
  const std::optional<std::string> path = path_for(name);
  if (!path) return base::Error{"Cancelled. Nothing was saved."};
  if (const auto written = write_chosen_file(*path, name, text); !written) return written.error();
  if (can_be_opened(name, text)) add_recent(*path);
  return "Saved " + *path;
}

void UserFiles::add_recent(const std::string& name) {
  std::error_code error;
  if (name == "-" || output::is_stream(name)) return;
  const fs::path path = fs::canonical(name, error);
  if (error) return;
  state_.change_preferences([&](Preferences& preferences) { preferences.add_recent(path.string()); });
}

void UserFiles::clear_recent() {
  state_.change_preferences([](Preferences& preferences) { preferences.recent.clear(); });
}

}  // namespace raftarium::viz
