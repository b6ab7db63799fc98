#include "viz/desktop/preferences.h"

#include <algorithm>
#include <charconv>
#include <filesystem>

#include "base/strings.h"

namespace raftarium::viz {
namespace {

// Returns nullopt unless all of `text` is a number.
std::optional<int> whole_number(std::string_view text) {
  int number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc() || end != text.data() + text.size()) return std::nullopt;
  return number;
}

std::optional<WindowPosition> parse_position(std::string_view text) {
  const std::size_t comma = text.find(',');
  if (comma == std::string_view::npos) return std::nullopt;
  const auto x = whole_number(text.substr(0, comma));
  const auto y = whole_number(text.substr(comma + 1));
  return x && y ? std::optional(WindowPosition{*x, *y}) : std::nullopt;
}

std::string escaped_path(std::string_view path) {
  std::string text;
  for (std::size_t i = 0; i < path.size(); ++i) {
    const auto byte = static_cast<unsigned char>(path[i]);
    if (byte < ' ' || byte == '%' || (byte == ' ' && i + 1 == path.size())) {
      text += base::percent_escape(byte);
    } else {
      text += path[i];
    }
  }
  return text;
}

// Returns an empty text unless `text` is an absolute path.
std::string unescaped_path(std::string_view text) {
  std::string path = base::unescape_bytes(text, '%');
  try {
    if (!path.contains('\0') && std::filesystem::path(path).is_absolute()) return path;
  } catch (
      const std::filesystem::filesystem_error&) {  // NOLINT(bugprone-empty-catch): not UTF-8, on Windows
  }
  return {};
}

}  // namespace

std::optional<WindowSize> parse_window_size(std::string_view text) {
  const std::size_t x = text.find('x');
  if (x == std::string_view::npos) return std::nullopt;
  const WindowSize size{whole_number(text.substr(0, x)).value_or(0),
                        whole_number(text.substr(x + 1)).value_or(0)};
  if (std::min(size.width, size.height) < WindowSize::kLeast) return std::nullopt;
  return size;
}

WindowSize fitted_into(WindowSize wanted, WindowSize room) {
  // The borders and the title bar. X11 tells their size only after the window has appeared.
  constexpr WindowSize kFrame{16, 48};
  return {std::max(WindowSize::kLeast, std::min(wanted.width, room.width - kFrame.width)),
          std::max(WindowSize::kLeast, std::min(wanted.height, room.height - kFrame.height))};
}

void Preferences::add_recent(const std::string& path) {
  std::vector<std::string> paths{path};
  for (const std::string& older : recent) {
    if (older != path && paths.size() < kMaxRecent) paths.push_back(older);
  }
  recent = std::move(paths);
}

Preferences parse_preferences(std::string_view text) {
  text = base::without_byte_order_mark(text);
  Preferences preferences;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find_first_of("\r\n"), text.size());
    const std::string_view line = base::trimmed(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
    const std::string_view key = line.substr(0, line.find_first_of(" \t"));
    const std::string_view value = base::trimmed(line.substr(key.size()));
    if (key == "size") preferences.size = parse_window_size(value).value_or(preferences.size);
    if (key == "position") preferences.position = parse_position(value);
    if (key == "maximized") preferences.maximized = true;
    if (key == "folder") preferences.folder = unescaped_path(value);
    if (key != "recent" || preferences.recent.size() == Preferences::kMaxRecent) continue;
    const std::string path = unescaped_path(value);
    if (!path.empty() && !std::ranges::contains(preferences.recent, path))
      preferences.recent.push_back(path);
  }
  return preferences;
}

std::string to_text(const Preferences& preferences) {
  std::string text = "size " + std::to_string(preferences.size.width) + 'x' +
                     std::to_string(preferences.size.height) + '\n';
  if (const auto& at = preferences.position)
    text += "position " + std::to_string(at->x) + ',' + std::to_string(at->y) + '\n';
  if (preferences.maximized) text += "maximized\n";
  if (!preferences.folder.empty()) text += "folder " + escaped_path(preferences.folder) + '\n';
  for (const std::string& path : preferences.recent) text += "recent " + escaped_path(path) + '\n';
  return text;
}

}  // namespace raftarium::viz
