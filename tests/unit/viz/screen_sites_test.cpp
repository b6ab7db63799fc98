// Sites on the screen: their boxes on the stage, their menu, and their pop-up in the settings bar.

#include <string>

#include "../lab/setting_samples.h"
#include "base/strings.h"
#include "lab/scenario/settings.h"
#include "lab/scenario/sites.h"
#include "lab/timeline/present_cluster.h"
#include "screen.h"
#include "support/test.h"
#include "text_faults.h"
#include "viz/stage/site_layout.h"

namespace raftarium::viz {
namespace {

constexpr const char* kThreeRegions = "sites=frankfurt,amsterdam,virginia";

// Five servers, paused after their first election.
struct SiteScreen : Screen {
  explicit SiteScreen(const std::string& settings = "", Vec2 size = {1280, 800}) : Screen(size) {
    app().set_reduced_motion(true);
    app().steer(cmd::OpenScenario{kNewClusterName});
    draw();
    app().set_nonstop();
    app().set_playing(false);
    app().steer(cmd::ChangeSettings{"election_timeout=1s\n" + settings});
    draw();
    go_to(3'000'000);
  }
  void go_to(std::int64_t time_us) {
    app().seek(time_us);
    while (app().seeking()) draw();
    draw(3);
  }
  std::string setting(const char* name) const { return lab::setting_value(*frame().cluster, name); }
  void enter(const std::string& field, const std::string& text) {
    click(field);
    type(text);
    key(ImGuiKey_Enter);
  }
  void choose(int site, const std::string& act) {
    click("site." + std::to_string(site) + ".name");
    click("menu.site." + act);
  }
  std::string crashed() const {
    std::string ids;
    for (const MemberView& member : frame().members) {
      if (member.process == Process::Crashed) ids += std::to_string(member.id.value());
    }
    return ids;
  }
  std::string islands() const {
    std::string ids;
    for (const auto& island : frame().islands) {
      if (!ids.empty()) ids += '|';
      for (const raft::NodeId id : island) ids += std::to_string(id.value());
    }
    return ids;
  }
  bool shows(const std::string& name, const std::string& words) { return words_in(name).contains(words); }
  std::string faults() {
    std::string all;
    for (const std::string& fault : text_faults(written())) all += "\n    " + fault;
    return all;
  }
};

std::string first_regions(std::size_t count) {
  std::string change = "sites=";
  for (std::size_t i = 0; i < count; ++i) change += std::string(lab::regions()[i].name) + ',';
  return change;
}

bool lies_within(const Rect& inner, const Rect& outer) {
  return outer.inset(-1, -1).contains(inner.min()) && outer.inset(-1, -1).contains(inner.max());
}

TEST_SUITE("sites on the screen") {
  TEST_CASE("a low window shows all three round trips") {
    for (const float height : {620.0F, 650.0F, 700.0F}) {
      SiteScreen screen(kThreeRegions, {1366, height});
      for (const char* trip : {"11 ms", "85 ms", "95 ms"})
        EXPECT_MESSAGE(screen.shows("stage", trip), height);
    }
  }

  TEST_CASE("boxes stay apart and contain their servers, for any number of sites and servers") {
    for (const Rect area : {Rect{0, 0, 384, 396}, Rect{0, 0, 374, 306}, Rect{10, 90, 896, 370}}) {
      for (int sites = 1; sites <= 12; ++sites) {
        for (const int servers : {sites, std::min(2 * sites + 1, 15), 15}) {
          CAPTURE(area.h);
          CAPTURE(sites);
          CAPTURE(servers);
          SitePlan plan{{}, 0, {98, 44}};
          for (int i = 0; i < servers; ++i) plan.of_servers.push_back(i % sites);
          const SiteLayout layout = lay_out_sites(plan, area);
          const float reach = outer_radius(layout.ring.radius);
          EXPECT(layout.ring.radius >= (servers <= 3 ? 25 : 12));
          EXPECT(lies_within(layout.client, layout.boxes[0]));
          for (std::size_t a = 0; a < layout.boxes.size(); ++a) {
            EXPECT(lies_within(layout.boxes[a], area));
            for (std::size_t b = 0; b < a; ++b) EXPECT(!overlap(layout.boxes[a], layout.boxes[b]));
          }
          for (std::size_t i = 0; i < plan.of_servers.size(); ++i) {
            const Vec2 at = layout.ring.seats[i].at;
            EXPECT(lies_within(Rect{at.x, at.y, 0, 0}.inset(-reach, -reach),
                               layout.boxes[i % layout.boxes.size()]));
            EXPECT(distance_to(at, layout.client) >= reach);
          }
        }
      }
    }
  }

  TEST_CASE("the stage shows names, round trips, and the clients at their site") {
    SiteScreen screen(kThreeRegions + std::string("\nclient_site=virginia"));
    for (const char* words : {"Frankfurt", "Amsterdam", "Virginia", "11 ms", "85 ms", "95 ms"})
      EXPECT_MESSAGE(screen.shows("stage", words), words);
    EXPECT(lies_within(screen.region("member.4"), screen.region("site.1")));
    EXPECT(lies_within(screen.region("client"), screen.region("site.3")));
    screen.click("member.4");
    EXPECT(screen.shows("panel.side", "Frankfurt"));
  }

  TEST_CASE("Undo takes back the first site, and Redo brings it back") {
    Screen screen;
    REQUIRE(screen.app().open_link("?scenario=new_cluster&paused").ok());
    screen.draw(3);
    screen.click("settings.sites");
    screen.click("sites.tokyo");
    REQUIRE(!screen.frame().cluster->sites.empty());
    const sim::WorldConfig with_site = *screen.frame().cluster;
    screen.app().steer(cmd::Undo{});
    screen.draw(3);
    EXPECT(screen.frame().cluster->sites.empty());
    EXPECT(!lab::is_same_cluster(*screen.frame().cluster, with_site));
    screen.app().steer(cmd::Redo{});
    screen.draw(3);
    EXPECT(lab::is_same_cluster(*screen.frame().cluster, with_site));
  }

  TEST_CASE("a site fails and restarts, each as one step of Undo") {
    SiteScreen screen(kThreeRegions);
    screen.choose(1, "fail");
    EXPECT(screen.crashed() == "14");
    screen.choose(1, "restart");
    EXPECT(screen.crashed().empty());
    screen.click("transport.undo");
    EXPECT(screen.crashed() == "14");
  }

  TEST_CASE("isolated sites keep their boxes, say who has no majority, and heal one by one") {
    SiteScreen screen(kThreeRegions);
    screen.choose(2, "isolate");
    EXPECT(screen.islands() == "134|25");
    EXPECT(screen.words_in("site.side") == "minority: 2 of 5\n");
    EXPECT(overlap(screen.region("site.side"), screen.region("site.2")));
    EXPECT(!screen.shows("stage", "majority"));
    screen.choose(3, "isolate");
    EXPECT(screen.islands() == "14|25|3");
    screen.choose(2, "heal");
    EXPECT(screen.islands() == "1245|3");
    screen.choose(3, "heal");
    EXPECT(screen.islands() == "12345");
    screen.click("site.3.name");
    EXPECT(!screen.has("menu.site.heal"));
    EXPECT(!screen.has("menu.site.restart"));
  }

  TEST_CASE("a site on the majority's side has nothing to heal") {
    SiteScreen screen(kThreeRegions + std::string("\nmembers=3"));
    screen.choose(1, "isolate");
    screen.click("site.2.name");
    EXPECT(screen.has("menu.site.isolate"));
    EXPECT(!screen.has("menu.site.heal"));
  }

  TEST_CASE("a partition through a site shows regions instead") {
    SiteScreen screen(kThreeRegions);
    screen.click("member.4", ImGuiMouseButton_Right);
    screen.click("menu.isolate");
    EXPECT(screen.has("region.1"));
    EXPECT(!screen.has("site.1"));
  }

  TEST_CASE("the keyboard and a screen reader reach a site's menu") {
    SiteScreen screen(kThreeRegions);
    for (int i = 0; i < 60 && screen.app().ui().focus() != "site.3"; ++i) screen.key(ImGuiKey_Tab);
    screen.key(ImGuiKey_Enter);
    screen.app().ui().set_reads(true);
    screen.click("menu.site.fail");
    EXPECT(screen.crashed() == "3");
    screen.use("Site Amsterdam: S2 S5. Round trips: Frankfurt 11 ms, Virginia 85 ms");
    screen.use("Fail site");
    EXPECT(screen.crashed() == "235");
  }

  TEST_CASE("the pop-up takes regions, names of one's own, round trips and the clients' site") {
    SiteScreen screen;
    screen.click("settings.sites");
    for (const char* region : {"sites.london", "sites.tokyo", "sites.iowa", "sites.tokyo"})
      screen.click(region);
    EXPECT(screen.setting("sites") == "london, iowa");
    screen.enter("setting.sites", "Sao Paulo, attic");
    EXPECT(screen.setting("round_trips") == "sao_paulo/attic 10ms");
    screen.enter("setting.sao_paulo/attic", "soon");
    EXPECT(screen.shows("setting.remark", "soon"));
    screen.enter("setting.sao_paulo/attic", "1.5ms");
    EXPECT(screen.shows("stage", "2 ms"));  // with the latency of 0.25 ms each way
    screen.click("sites.next");
    EXPECT(screen.setting("client_site") == "attic");
    screen.enter("setting.sites", "a,b,c,d,e,f,g");
    EXPECT(screen.frame().members.size() == 7);
    screen.enter("setting.sites", "none");
    EXPECT(screen.frame().cluster->sites.empty());
  }

  TEST_CASE("sites replace the latency of the first visit, and a later latency shows in the round trips") {
    Screen visitor;
    visitor.app().set_reduced_motion(true);
    visitor.app().welcome();
    visitor.draw(3);
    for (const char* name :
         {"card.leave", "settings.sites", "sites.frankfurt", "sites.amsterdam", "sites.virginia"})
      visitor.click(name);
    const LinkView& link = visitor.frame().links.front();
    EXPECT(2 * link.usual_us() == 11'500);
    EXPECT(SiteScreen(kThreeRegions + std::string("\nlatency=80ms")).shows("stage", "171 ms"));
  }

  TEST_CASE("every setting takes effect from the settings bar and from a link, even after tails") {
    Screen screen;
    const std::string link = "?scenario=leader_crash&v=8&paused&with=";
    for (const lab::SettingInfo& info : lab::setting_infos()) {
      const std::string value = lab::other_value_of(info);
      const std::string change = lab::needs_of(info) + info.name + '=' + value;
      INFO(change);
      std::string escaped;
      for (const char c : change)
        escaped += base::percent_escape(static_cast<unsigned char>(c == '\n' ? ';' : c));
      for (const bool is_link : {true, false}) {
        REQUIRE(
            screen.app().open_link(link + (is_link ? escaped : "sync_median=1ms;latency_median=1ms")).ok());
        if (!is_link) screen.app().steer(cmd::ChangeSettings{change});
        screen.draw(2);
        EXPECT(lab::setting_value(*screen.frame().cluster, info.name) == value);
        EXPECT_FALSE(lab::is_replaced(info, *screen.frame().cluster));
      }
    }
  }

  TEST_CASE("a link's setting without effect is refused, but an earlier version opens with a warning") {
    for (const int version : {7, 8}) {
      Screen screen;
      REQUIRE(screen.app()
                  .open_link("?scenario=first_election&with=sync_median=2ms;sync_min=1s&v=" +
                             std::to_string(version))
                  .ok());
      screen.draw(2);
      EXPECT(screen.app().notice().contains("sync_median overrides it"));
      EXPECT(screen.frame().cluster->sync_median_us == (version == 7 ? 2000 : 0));
    }
  }

  TEST_CASE("a link's sheet shows its distance and its tail") {
    SiteScreen screen(kThreeRegions + std::string("\nlatency_median=2ms\nlatency_p99=30ms"));
    screen.click("link.3.1", ImGuiMouseButton_Right);
    screen.key(ImGuiKey_Escape);
    for (const char* words : {"99 ms round trip", "Median latency", "30 ms"})
      EXPECT_MESSAGE(screen.shows("panel.side", words), words);
  }

  TEST_CASE("no text overlaps, with few or many sites, whole or partitioned") {
    for (const std::size_t sites : {2U, 3U, 4U, 5U, 12U}) {
      const std::size_t servers = sites + 3;
      for (const Vec2 size : {Vec2{1280, 800}, Vec2{390, 664}, Vec2{1920, 1080}}) {
        CAPTURE(sites);
        CAPTURE(size.x);
        SiteScreen screen(first_regions(sites) + "\nmembers=" + std::to_string(servers), size);
        EXPECT(screen.faults() == "");
        screen.choose(2, "isolate");
        screen.go_to(3'130'000);
        EXPECT(screen.faults() == "");
        screen.click("settings.sites");
        EXPECT(screen.faults() == "");
      }
    }
  }
}

}  // namespace
}  // namespace raftarium::viz
