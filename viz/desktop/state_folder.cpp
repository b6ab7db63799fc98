#include "viz/desktop/state_folder.h"

#include <cctype>
#include <fstream>
#include <iostream>
#include <iterator>

#include "output/files.h"

namespace raftarium::viz {
namespace {

constexpr const char* kPreferences = "window";

}  // namespace

std::filesystem::path StateFolder::file_of(const std::string& name) const {
  std::string file;
  for (const char c : name) {
    const bool plain = (c & 0x80) == 0 && (std::isalnum(c) != 0 || c == '_' || c == '-');
    file += plain ? std::string(1, c) : "%" + std::to_string(static_cast<unsigned char>(c));
  }
  return folder_ / file;
}

base::Status StateFolder::write(const std::string& name, const std::string& text) const {
  if (folder_.empty()) return {};
  return output::write_file(file_of(name).string(), text, {.make_folders = true});
}

std::string StateFolder::read(const std::string& name) const {
  std::error_code error;
  if (folder_.empty() || !std::filesystem::is_regular_file(file_of(name), error)) return {};
  std::ifstream in(file_of(name), std::ios::binary);
  return {std::istreambuf_iterator<char>(in), {}};
}

bool StateFolder::lacks(const std::string& name) const {
  std::error_code error;
  return !folder_.empty() && !std::filesystem::exists(file_of(name), error);
}

Preferences StateFolder::preferences() const { return parse_preferences(read(kPreferences)); }

void StateFolder::change_preferences(const std::function<void(Preferences&)>& change) const {
  const Preferences before = preferences();
  Preferences after = before;
  change(after);
  if (after == before) return;
  const base::Status written = write(kPreferences, to_text(after));
  if (!written) std::cerr << "raftarium-desktop: " << written.error().message << '\n';
}

}  // namespace raftarium::viz
