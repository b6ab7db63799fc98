#include "viz/desktop/manual.h"

#include <fstream>

#include "output/files.h"
#include "output/temporary.h"
#include "support/test.h"

namespace raftarium::viz {
namespace {

TEST_CASE("the manual is found in the zip, in an installation and in a checkout") {
  const struct {
    const char* program;
    const char* manual;
  } layouts[] = {{"zip/", "zip/manual"},
                 {"usr/libexec/raftarium/", "usr/share/raftarium/page/manual"},
                 {"build/release/bin/", "build/wasm/page/manual"}};
  const auto temporary = output::TemporaryPath::make_folder("raftarium-manual-");
  REQUIRE(temporary.ok());
  const std::filesystem::path root = (*temporary)->path();
  for (const auto& layout : layouts) {
    std::filesystem::create_directories(root / layout.manual);
    EXPECT(find_manual(root / layout.program).empty());
    REQUIRE(output::write_file((root / layout.manual / "index.html").string(), "").ok());
    EXPECT(find_manual(root / layout.program) == root / layout.manual);
  }
}

TEST_CASE("the address of a page escapes its folder and keeps its anchor") {
  EXPECT(manual_url("/opt/C# 100%?/manual", "students/screen.html#keys") ==
         "file:///opt/C%23%20100%25%3F/manual/students/screen.html#keys");
  EXPECT(manual_url("C:/Übung 1/manual", "index.html") == "file:///C:/Übung%201/manual/index.html");
}

TEST_CASE("an anchor is reached through a redirect page") {
  const auto temporary = output::TemporaryPath::make_folder("raftarium-manual-");
  REQUIRE(temporary.ok());
  const auto state = std::filesystem::path((*temporary)->path()) / "state";
  const std::string plain = manual_url("C:/C# & Übung", "screen.html");
  EXPECT(redirect_to_anchor(plain, state) == plain);

  const std::string url = plain + "#keys";
  EXPECT(redirect_to_anchor(url, state) == manual_url(state, "manual.html"));
  std::string html;
  std::getline(std::ifstream(state / "manual.html"), html);
  EXPECT(html.ends_with("content=\"0;url=file:///C:/C%23%20&amp;%20Übung/screen.html#keys\">"));

  // Without a folder to write to, the page still opens, at its top.
  EXPECT(redirect_to_anchor(url, "") == url);
  EXPECT(redirect_to_anchor(url, state / "manual.html") == url);
}

}  // namespace
}  // namespace raftarium::viz
