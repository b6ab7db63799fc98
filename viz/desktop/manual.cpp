#include "viz/desktop/manual.h"

#include <string_view>

#include "base/strings.h"
#include "output/files.h"

namespace raftarium::viz {

std::filesystem::path find_manual(const std::filesystem::path& program_folder, const char* part) {
  if (program_folder.empty()) return {};
  // In the zip for Windows, in an installation, and in a checkout.
  for (const char* place : {".", "../../share/raftarium/page", "../../wasm/page"}) {
    std::filesystem::path folder = (program_folder / place / part).lexically_normal();
    std::error_code error;
    if (std::filesystem::is_regular_file(folder / "index.html", error)) return folder;
  }
  return {};
}

std::string manual_url(const std::filesystem::path& manual, const std::string& page) {
  constexpr std::string_view kReserved = "\"#%<>?[\\]^`{|}";
  const std::string path = manual.generic_string();
  // "//server/share" names a host, and "C:/" needs an empty one.
  std::string url = path.starts_with("//") ? "file:" : path.starts_with('/') ? "file://" : "file:///";
  for (const char c : path) {
    // Letters beyond ASCII stay as they are: Windows does not read escaped bytes as UTF-8.
    const auto byte = static_cast<unsigned char>(c);
    if (byte > ' ' && !kReserved.contains(c)) {
      url += c;
    } else {
      url += base::percent_escape(byte);
    }
  }
  return url + '/' + page;
}

std::string redirect_to_anchor(const std::string& url, const std::filesystem::path& folder) {
  if (!url.contains('#') || !folder.is_absolute()) return url;
  std::string html = R"(<!doctype html><meta charset="utf-8"><meta http-equiv="refresh" content="0;url=)";
  for (const char c : url) html += c == '&' ? "&amp;" : std::string(1, c);  // manual_url escapes quotes
  html += "\">\n";
  const std::string name = "manual.html";
  if (!output::write_file((folder / name).string(), html, {.make_folders = true})) return url;
  return manual_url(folder, name);
}

}  // namespace raftarium::viz
