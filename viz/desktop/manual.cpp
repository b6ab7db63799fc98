#include "viz/desktop/manual.h"

#include <string_view>

#include "viz/desktop/percent_escape.h"

namespace raftarium::viz {

std::filesystem::path find_manual(const std::filesystem::path& program_folder) {
  if (program_folder.empty()) return {};
  // In the zip for Windows, in an installation, and in a checkout.
  for (const char* place : {"manual", "../../share/raftarium/page/manual", "../../wasm/page/manual"}) {
    std::filesystem::path folder = (program_folder / place).lexically_normal();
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
    if (byte > ' ' && kReserved.find(c) == std::string_view::npos) {
      url += c;
    } else {
      url += percent_escape(byte);
    }
  }
  return url + '/' + page;
}

}  // namespace raftarium::viz
