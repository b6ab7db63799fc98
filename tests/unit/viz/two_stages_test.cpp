// Two stages of different frames in one picture.

#include "screen.h"
#include "support/test.h"
#include "viz/panels/panels.h"
#include "viz/screen/full_screen_view.h"

namespace raftarium::viz {
namespace {

using raft::NodeId;

lab::Scenario cluster_of(int members) {
  const std::string cluster = R"("cluster": {"members": )" + std::to_string(members) + "}";
  return lab::parse_scenario(
             "side",
             R"({"raftarium": 6, "title": "Side", "seed": 1, "duration_ms": 3000, )" + cluster + "}")
      .value();
}

// One stage with everything that belongs to it.
struct Side : CommandSink {
  Side(int members, std::int64_t time_us, const Rect& its_area)
      : timeline(cluster_of(members)), area(its_area) {
    seek(time_us);
  }
  void seek(std::int64_t time_us) {
    timeline.seek_time(time_us);
    frame = build_frame(timeline);
  }
  void act(sim::Command command) override { acts.push_back(std::move(command)); }
  void steer(Steering) override {}

  void draw(Ui& ui, const char* prefix) {
    const Ui::Scope scope(ui, prefix);
    draw_stage(frame, selection, *this, ui, area);
    draw_stage_menu(frame, selection, *this, ui);
    selection.open_popup.clear();
  }

  lab::Timeline timeline;
  Rect area;
  Frame frame;
  Selection selection;
  std::vector<sim::Command> acts;
};

class PairedPanels : public FullScreenView {
 public:
  PairedPanels(Side& left, Side& right) : left_(left), right_(right) {}
  DrawResult draw(Ui& ui, const Rect&) override {
    left_.draw(ui, "a.");
    right_.draw(ui, "b.");
    return {};
  }

 private:
  Side& left_;
  Side& right_;
};

// The right cluster is smaller and partitioned, and its rectangle has another size.
struct TwoStages : Screen {
  TwoStages() {
    sim::Command isolate;
    isolate.kind = sim::Command::Kind::Isolate;
    isolate.node = NodeId(1);
    REQUIRE(right.timeline.act(isolate).ok());
    right.seek(1'000'000);
    app().receive(std::make_unique<PairedPanels>(left, right));
    draw(30);
  }

  Side left{5, 850'000, {0, 40, 700, 720}};
  Side right{3, 900'000, {720, 150, 540, 500}};
};

}  // namespace

TEST_SUITE("two stages") {
  TEST_CASE("each stage draws its own frame inside its own rectangle") {
    TwoStages both;
    for (const std::string& name : both.regions()) {
      const Rect area = both.region(name);
      CAPTURE(name);
      REQUIRE((name.starts_with("a.") || name.starts_with("b.")));
      const Rect& own = name.starts_with("a.") ? both.left.area : both.right.area;
      EXPECT(own.inset(-0.01F, -0.01F).contains(area.min()));
      EXPECT(own.inset(-0.01F, -0.01F).contains(area.max()));
    }
    EXPECT(both.has("a.member.5"));
    EXPECT(both.has("b.member.3"));
    EXPECT_FALSE(both.has("b.member.4"));
    EXPECT(both.has("b.cut.0"));
    EXPECT_FALSE(both.has("a.cut.0"));
  }

  TEST_CASE("a click reaches only the stage under the pointer") {
    TwoStages both;
    both.click("a.member.4");
    both.click("b.member.2");
    EXPECT(both.left.selection.member == NodeId(4));
    EXPECT(both.right.selection.member == NodeId(2));

    both.click("b.client");
    REQUIRE(both.right.acts.size() == 1);
    EXPECT(both.right.acts[0].kind == sim::Command::Kind::Put);
    EXPECT(both.left.acts.empty());

    both.click("a.link.1.2");  // closes the buttons of S4
    EXPECT(both.left.acts.empty());
    both.click("a.link.1.2");
    REQUIRE(both.left.acts.size() == 1);
    EXPECT(both.left.acts[0].kind == sim::Command::Kind::Cut);
    EXPECT(both.right.acts.size() == 1);
  }

  TEST_CASE("dragging and the menu belong to one stage") {
    TwoStages both;
    const Rect still = both.region("a.member.2");
    const Vec2 from = both.region("b.member.2").center();
    both.drag({from, from - Vec2{30, 0}});
    EXPECT(both.region("b.member.2").center().x == doctest::Approx(from.x - 30).epsilon(0.001));
    EXPECT(both.region("a.member.2") == still);

    both.click("b.member.3", ImGuiMouseButton_Right);
    EXPECT_FALSE(both.has("a.menu.crash"));
    both.click("b.menu.crash");
    REQUIRE(both.right.acts.size() == 1);
    EXPECT(both.right.acts[0].kind == sim::Command::Kind::Crash);
    EXPECT(both.right.acts[0].node == NodeId(3));
    EXPECT(both.left.acts.empty());
  }

  // With shared animations, the two times and terms would look like a jump in every picture.
  TEST_CASE("a stage looks the same whatever the other one shows") {
    TwoStages both;
    while (both.left.frame.messages.empty()) both.left.seek(both.left.frame.time_us + 1'000);
    both.draw(60);
    const std::string message = "a.message." + std::to_string(both.left.frame.messages.front().id);
    const Rect before = both.region(message);
    both.right.seek(1'100'000);
    for (int picture = 0; picture < 5; ++picture) {
      both.draw();
      EXPECT(both.region(message) == before);
    }
  }

  TEST_CASE("a screen reader tells the stages apart") {
    TwoStages both;
    both.app().ui().set_reads(true);
    both.draw();
    both.app().ui().press("b.member.1");
    both.draw();
    EXPECT(both.right.selection.member == NodeId(1));
    EXPECT(both.left.selection.member == raft::kNone);
  }

  TEST_CASE("Enter presses the focused item of one stage") {
    TwoStages keys;
    keys.app().ui().focus_on("a.stage.write");
    keys.key(ImGuiKey_Enter);
    EXPECT(keys.left.acts.size() == 1);
    EXPECT(keys.right.acts.empty());
  }
}

}  // namespace raftarium::viz
