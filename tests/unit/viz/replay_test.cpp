// A shared run is a replay: its link plays the sender's actions, and stops where it was shared.

#include <algorithm>
#include <nlohmann/json.hpp>

#include "base/text.h"
#include "screen.h"
#include "support/test.h"
#include "viz/actions/link_view.h"
#include "viz/figure/figure.h"
#include "viz/video/capture_options.h"

namespace raftarium::viz {
namespace {

constexpr std::int64_t kFirstActionUs = 900'000;

struct SharedReplay {
  std::string link;
  std::string embedded;
  std::string filmed;  // the moment

  Host host() {
    Host host;
    host.share = [this](const std::string& shared) { link = shared; };
    host.embed = [this](const std::string& shared) { embedded = shared; };
    host.film = [this](const std::string&, const std::string&, const std::string& at) { filmed = at; };
    host.save = [](const std::string& name, const std::string&) { return base::Result<std::string>(name); };
    return host;
  }
};

struct ReplayScreen : Screen {
  ReplayScreen(SharedReplay& shared, const std::string& link, Vec2 size = {1280, 800})
      : Screen(size, shared.host(), Controls::AsStored) {
    app().ui().set_reads(true);
    REQUIRE(app().open_link(link).ok());
  }
  void open_share_menu() {
    draw(3);
    if (has("share")) return click("share");
    click("more");
    click("more.sharing");
  }
  void share(const std::string& item = "share") {
    open_share_menu();
    click("share." + item);
  }
  std::string moment() const {
    return base::text(frame().time_us, ' ', frame().event, ' ', frame().digest);
  }
  bool is_replaying() { return frame().is_replay; }
};

struct ReplaySender : ReplayScreen {
  explicit ReplaySender(SharedReplay& shared, std::int64_t time_us = kFirstActionUs)
      : ReplayScreen(shared, base::text("?scenario=first_election&v=8&paused&nonstop&t=", time_us)) {
    app().workbench().timeline().set_notes({},
                                           std::nullopt);  // a replay would stop at the scenario's moments
    draw(3);
  }
  void crash(std::uint64_t server) {
    select_server(server);
    key(ImGuiKey_C);
  }
  // Two actions, with time between and after them.
  void tell_story() {
    key(ImGuiKey_P);
    app().seek(1'000'000);
    crash(2);
    app().seek(1'100'000);
    draw(3);
  }
};

}  // namespace

TEST_SUITE("replays") {
  TEST_CASE("a link plays from before the first action to the shared moment, and again") {
    SharedReplay shared;
    ReplaySender sender(shared);
    sender.tell_story();
    sender.app().look_as("stage=rows&entry=1");
    sender.share();
    EXPECT(shared.link.starts_with("?replay=Write+x%3D2%2C+crash+S2&from=899000&stage=rows#s="));
    for (const auto& [size, query] :
         {std::pair{Vec2{1280, 800}, ""}, {Vec2{1280, 720}, "&present"}, {Vec2{390, 664}, ""}}) {
      const float height = size.y;
      CAPTURE(height);
      ReplayScreen viewer(shared, shared.link + query, size);
      EXPECT(viewer.frame().time_us == 899'000);
      viewer.draw(3);
      EXPECT(viewer.app().title() == "Write x=2, crash S2");
      EXPECT(viewer.read(Area::TopBar).contains("Write x=2, crash S2"));
      for (const bool by_keyboard : {true, false}) {
        EXPECT(viewer.frame().time_us < kFirstActionUs);
        EXPECT(viewer.app().workbench().playback().speed() == kAutoSpeed);
        EXPECT_FALSE(viewer.has("panel.card"));
        bool tells_of_crash = false;
        for (int frames = 0; frames < 600 && viewer.view("playing") == "true"; ++frames) {
          viewer.draw(1, 0.1);
          tells_of_crash |= viewer.sentence_in("caption.what").contains("S2 crashes");
        }
        viewer.draw(3);
        EXPECT(tells_of_crash);
        EXPECT(viewer.moment() == sender.moment());
        EXPECT(viewer.has("caption.what"));
        by_keyboard ? viewer.key(ImGuiKey_Enter) : viewer.use("Take over");
      }
      EXPECT_FALSE(viewer.is_replaying());
      EXPECT_FALSE(viewer.has("panel.card"));
      EXPECT(viewer.view("playing") == "false");
      EXPECT(viewer.moment() == sender.moment());
    }
  }

  TEST_CASE("it stops at the shared event, even among the actions of a single instant") {
    for (const std::int64_t time_us : {std::int64_t{0}, kFirstActionUs}) {
      for (const int steps_back : {0, 1}) {
        CAPTURE(time_us);
        CAPTURE(steps_back);
        SharedReplay shared;
        ReplaySender sender(shared, time_us);
        for (const std::uint64_t server : {1U, 2U, 3U, 4U, 5U}) sender.crash(server);
        for (int step = 0; step < steps_back; ++step) sender.app().steer(cmd::Step{Direction::Back, true});
        sender.share();
        REQUIRE(sender.frame().time_us == time_us);
        EXPECT(parts_of_link(shared.link).value("replay") == "Crash S1, crash S2, crash S3 …");
        ReplayScreen viewer(shared, shared.link);
        EXPECT(viewer.app().workbench().timeline().world().process(raft::NodeId(1)) ==
               sim::ProcessState::Running);
        viewer.draw();
        viewer.play_on();
        viewer.draw(3);
        EXPECT(viewer.moment() == sender.moment());
        EXPECT(viewer.element(Listed::Role::Button, "Watch again") != nullptr);
      }
    }
  }

  TEST_CASE("an action, a changed setting or going past the end takes over, and looking back does not") {
    SharedReplay shared;
    ReplaySender sender(shared);
    sender.tell_story();
    sender.share();
    ReplayScreen viewer(shared, shared.link);
    const auto open_again = [&] {
      EXPECT_FALSE(viewer.is_replaying());
      REQUIRE(viewer.app().open_link(shared.link).ok());
      viewer.draw(3);
    };
    viewer.draw(3);
    viewer.key(ImGuiKey_P);
    EXPECT(viewer.view("playing") == "false");
    EXPECT(viewer.frame().branches.size() == 2);
    open_again();
    viewer.app().steer(cmd::ChangeSettings{"members=7"});
    viewer.draw(3);
    open_again();
    viewer.play_on();
    viewer.key(ImGuiKey_LeftArrow);
    EXPECT_FALSE(viewer.has("panel.card"));
    viewer.key(ImGuiKey_Space);
    viewer.play_on();
    EXPECT(viewer.moment() == sender.moment());
    viewer.key(ImGuiKey_RightArrow);
    open_again();
    viewer.play_on();
    viewer.key(ImGuiKey_Space);
    EXPECT_FALSE(viewer.is_replaying());
    EXPECT(viewer.view("playing") == "true");
  }

  TEST_CASE("Share has six items, and a title that the keyboard can edit") {
    SharedReplay shared;
    ReplaySender sender(shared);
    sender.open_share_menu();
    EXPECT_FALSE(sender.has("share.title"));
    EXPECT_FALSE(sender.has("share.moment"));
    sender.key(ImGuiKey_Escape);
    sender.tell_story();
    sender.open_share_menu();
    const std::vector<std::string> all = sender.regions();
    EXPECT(std::ranges::count_if(all, [](const std::string& name) {
             return name.starts_with("share.") && name != "share.title";
           }) == 6);
    sender.key(ImGuiKey_Tab);
    sender.type("Lost & found #2?");
    sender.key(ImGuiKey_Enter);
    EXPECT(sender.view("popup") == "false");
    EXPECT(parts_of_link(shared.link).value("replay") == "Lost & found #2?");

    sender.crash(3);
    sender.open_share_menu();
    for (const ImGuiKey key : {ImGuiKey_Tab, ImGuiKey_Tab, ImGuiKey_Tab, ImGuiKey_Enter}) sender.key(key);
    EXPECT(shared.link.starts_with("?server=S3"));  // only this moment
    sender.share();
    EXPECT(parts_of_link(shared.link).value("replay") == "Lost & found #2?");
    sender.open_share_menu();
    sender.fill_in("Title of the replay", " ");
    sender.use("Copy link");
    EXPECT(parts_of_link(shared.link).value("replay") == "Lost & found #2?");
  }

  TEST_CASE("a title is one short line, and a wrong start opens the shared moment") {
    SharedReplay shared;
    ReplaySender sender(shared);
    sender.tell_story();
    sender.share();
    const std::string run = parts_of_link(shared.link).fragment;
    ReplayScreen viewer(shared, "?replay=a%0Ab%00" + std::string(500, 'c') + "&from=1h" + run);
    EXPECT(viewer.app().title() == "a b␀" + std::string(76, 'c'));
    viewer.draw(3);
    EXPECT(viewer.moment() == sender.moment());
    REQUIRE(viewer.app().open_link("?replay&from=soon" + run).ok());
    EXPECT(viewer.app().notice().starts_with("link: from: "));
    viewer.draw(3);
    EXPECT(viewer.moment() == sender.moment());
    // As after a reload.
    REQUIRE(viewer.app().open_link("?replay&from=899000&t=950000&paused" + run).ok());
    viewer.draw(3);
    EXPECT(viewer.frame().time_us == 950'000);
    EXPECT(viewer.app().title() == sender.app().title());
    EXPECT(viewer.is_replaying());
    REQUIRE(viewer.app().open_link("?replay&from=899000&t=2s&paused" + run).ok());
    viewer.draw(3);
    EXPECT(viewer.frame().time_us == 2'000'000);
    EXPECT_FALSE(viewer.is_replaying());
  }

  TEST_CASE("what a reader has done in an answer is shared as a replay") {
    SharedReplay shared;
    ReplayScreen reader(shared, "?answer=life-of-a-write&step=2");
    reader.share();
    EXPECT(shared.link == "?answer=life-of-a-write&step=2");
    reader.select_server(2);
    reader.key(ImGuiKey_C);
    reader.app().set_playing(false);
    reader.share();
    ReplayScreen viewer(shared, shared.link);
    viewer.draw();
    viewer.play_on();
    EXPECT(viewer.app().title() == "Crash S2");
    EXPECT(viewer.moment() == reader.moment());
  }

  TEST_CASE("a figure and a video span the replay, without the selection") {
    SharedReplay shared;
    ReplaySender sender(shared);
    sender.tell_story();
    sender.share("film");
    EXPECT(shared.filmed.contains("&t=1100000&paused&server=S2"));
    EXPECT(shared.filmed.ends_with("&from=899000"));
    CaptureOptions capture{.from_us = 899'000, .to_us = 1'100'000};
    set_view(capture, shared.filmed);
    EXPECT(capture.view == "v=8&t=1100000&paused&replay=Write+x%3D2%2C+crash+S2&from=899000");
    for (CaptureOptions selected : {CaptureOptions{.target = "disk", .to_us = 1}, CaptureOptions{}}) {
      set_view(selected, shared.filmed);
      EXPECT(selected.view == shared.filmed);
    }

    sender.share("embed");
    Figure figure;
    REQUIRE(figure.open("link", shared.embedded, parts_of_link(shared.embedded).query).ok());
    const nlohmann::json state = nlohmann::json::parse(figure.state_json());
    EXPECT(state["time_us"].get<int>() == 899'000);
    EXPECT(state["from_us"].get<int>() == 899'000);
    EXPECT(state["until_us"].get<int>() == 1'100'000);
    figure.seek(1'100'000);
    EXPECT(figure.frame().digest == sender.frame().digest);
  }
}

}  // namespace raftarium::viz
