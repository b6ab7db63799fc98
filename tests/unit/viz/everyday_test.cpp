// Things that a new user looks for: in the palette, in the menus, in an export.

#include <algorithm>
#include <ranges>

#include "base/encoding.h"
#include "classroom/catalog/library.h"
#include "screen.h"
#include "support/test.h"
#include "viz/actions/search_results.h"
#include "viz/drawing/text.h"
#include "viz/frame/find.h"
#include "viz/video/capture_renderer.h"

namespace raftarium::viz {
namespace {

struct NewUser : Screen {
  explicit NewUser(Host host = {}) : Screen({1280, 800}, std::move(host)) {
    REQUIRE(app().open_link("?scenario=first_election&v=8&paused&t=900000").ok());
    draw(3);
  }
  void wait(std::int64_t us) {
    app().seek(frame().time_us + us);
    draw(3);
  }
  std::string follower() const { return current_leader(frame())->id.value() == 1 ? "2" : "1"; }
  void menu(const std::string& server, const std::vector<std::string>& rows) {
    click("member." + server, ImGuiMouseButton_Right);
    for (const std::string& row : rows) click("menu." + row);
  }
  std::size_t times_written(const std::string& words) {
    const std::vector<NotedText> all = written();
    return static_cast<std::size_t>(
        std::ranges::count_if(all, [&](const NotedText& text) { return text.text.starts_with(words); }));
  }
};

}  // namespace

TEST_SUITE("everyday") {
  TEST_CASE("P and a read use the same key, so an isolated follower returns a stale value") {
    NewUser user;
    const std::string follower = user.follower();
    for (int i = 0; i < 2; ++i) {
      user.key(ImGuiKey_P);
      user.wait(200'000);
    }
    user.menu(follower, {"isolate"});
    user.key(ImGuiKey_P);
    user.wait(800'000);  // the client may try the isolated server first
    user.menu(follower, {"ask", "client.read_local"});
    user.wait(100'000);
    const std::vector<RequestView>& requests = user.frame().requests;
    const auto read = std::ranges::find_if(requests, &RequestView::read);
    REQUIRE(read != requests.end());
    EXPECT(read->stale);
  }

  TEST_CASE("the palette's first line for a usual word is the action") {
    NewUser user;
    Chrome chrome;
    chrome.settings.kind = SettingsAccess::Kind::All;
    for (const std::uint64_t server : {0U, 1U}) {
      Selection selection;
      selection.select(raft::NodeId(server));
      const std::vector<PaletteLine> lines = palette_lines(user.frame(), chrome, selection);
      const auto first = [&](const char* words) {
        return search_results(lines, words, SearchPurpose::Command, chrome, selection).all.at(0).line.name;
      };
      EXPECT(first("latency") == (server == 0 ? "links.slow" : "link.slow.1.2"));
      EXPECT(first("compact") == (server == 0 ? "snapshot.1" : "disk.snapshot"));
      EXPECT(first("wal") == "tab.disk");
      EXPECT(first("add server") == "add_server");
      EXPECT(first("settings") == "settings");
    }
  }

  TEST_CASE("a snapshot is an everyday action, and rare disk faults are under one entry") {
    NewUser user;
    user.key(ImGuiKey_P);
    user.wait(200'000);
    const std::uint64_t before = user.frame().digest;
    user.menu("1", {"disk.snapshot"});
    EXPECT(user.frame().digest != before);
    EXPECT(user.frame().story.back().what.contains("snapshot"));
    user.menu("1", {"disk"});
    const auto rare = {"menu.disk.fail_sync", "menu.disk.damage_at", "menu.disk.flaky",
                       "menu.disk.once.read", "menu.disk.chance.bit_flip"};
    for (const char* name : rare) EXPECT_FALSE(user.has(name));
    user.click("menu.disk.rare");
    for (const char* name : rare) EXPECT_MESSAGE(user.has(name), name);
  }

  TEST_CASE("the stage's menu names each action once, and offers its form beside it") {
    NewUser user;
    const Rect stage = user.region("stage");
    user.click_at(stage.min() + Vec2{8, stage.h - 8}, ImGuiMouseButton_Right);
    EXPECT(user.times_written("Random faults") == 1);
    EXPECT(user.times_written("Partition at random") == 1);
    EXPECT(user.region("menu.partition.size").y == user.region("menu.partition").y);
    user.click("menu.nemesis.as");
    user.draw(3);
    EXPECT(user.has("form.strikes"));
  }

  TEST_CASE("with three branches, a link and each export keep all of them or say that they do not") {
    std::string file;
    Host host;
    std::string link;
    host.share = [&](const std::string& shared) { link = shared; };
    host.save = [&](const std::string& name, const std::string& text) -> base::Result<std::string> {
      file = text;
      return name;
    };
    NewUser user(host);
    for (const char* server : {"1", "2"}) {
      user.wait(-200'000);
      user.menu(server, {"crash"});
    }
    REQUIRE(user.frame().branches.size() == 3);
    const auto notice_of = [&](const Steering& steering) {
      user.app().steer(steering);
      user.draw(2);
      return user.app().notice();
    };
    EXPECT(!notice_of(cmd::Share{}).contains("only"));
    for (const char* word : {"session", "markdown", "svg"})
      EXPECT(notice_of(cmd::Export{word}).contains("only this branch out of 3"));
    EXPECT(!notice_of(cmd::Export{"branches"}).contains("only"));
    REQUIRE(user.app().open("split_brain").ok());
    REQUIRE(user.app().open_text("all.branches.json", file).ok());
    user.draw(2);
    EXPECT(user.frame().branches.size() == 3);
    REQUIRE(user.app().open("split_brain").ok());
    REQUIRE(user.app().open_link(link).ok());
    user.draw(2);
    EXPECT(user.frame().branches.size() == 3);
  }

  TEST_CASE("an exported caption has the time of its sentence, apart from that of the picture") {
    NewUser user;  // for its fonts
    const lab::LeaderTerm won = user.frame().leaders.back();
    REQUIRE(won.from_us < 400'000);
    CaptureRenderer renderer(*classroom::built_in_scenario("first_election"));
    CaptureOptions capture;
    capture.captions = true;
    REQUIRE(renderer.set(capture, 700'000).ok());
    std::vector<NotedText> all;
    Ui& ui = user.app().ui();
    ImGui::NewFrame();
    ui.begin(dark_theme(), false, true, 0);
    note_writing(&all);
    renderer.draw(ui, {0, 0, 1200, 450});
    note_writing(nullptr);
    ui.end();
    ImGui::EndFrame();
    const auto place = [&](std::string_view words) {
      const auto found = std::ranges::find_if(
          all | std::views::reverse, [&](const NotedText& text) { return text.text.starts_with(words); });
      REQUIRE_MESSAGE(found != all.rend(), words);
      return found->at;
    };
    const Vec2 times = place(text::duration(700'000 - won.from_us) + " ago · now 0.700 s");
    EXPECT(times.x > place("S" + std::to_string(won.node.value()) + " wins term 1 ").x);
  }

  TEST_CASE("the screen writes a time as the commands do") {
    for (const std::int64_t us : {0, 999, 1'234'499, 1'234'500, 1'999'999, 70'000})
      EXPECT(kept(text::seconds(us) + " s") == base::seconds(us));
  }
}

}  // namespace raftarium::viz
