// Servers with names, in every part of the screen.

#include "screen.h"
#include "support/test.h"
#include "viz/figure/figure.h"
#include "viz/video/capture_renderer.h"

namespace raftarium::viz {
namespace {

struct NamedCluster : Screen {
  explicit NamedCluster(const std::string& names = R"("fra", "ams", "iad")", Vec2 size = {1280, 800})
      : Screen(size) {
    scenario = R"({"raftarium": 8, "title": "Sites", "seed": 1, "duration_ms": 5000,
        "actions": [{"at_ms": 1200, "do": "put", "key": "x", "value": "1"}], "cluster": {"members": [)" +
               names + "]}}";
    const base::Status opened = app().open_text("sites.json", scenario);
    REQUIRE_MESSAGE(opened.ok(), opened.error().message);
    app().set_playing(false);
    app().seek(1'500'000);
    app().ui().set_reads(true);
    draw(3);
  }

  // Everything that is drawn, or listed for a screen reader.
  std::string all_texts() {
    std::string all;
    for (const NotedText& text : written()) all += text.text + "\n";
    const Listing& listing = app().ui().listing();
    for (std::size_t i = 0; i < listing.size(); ++i) all += listing[i].name + "\n" + listing[i].more + "\n";
    return all;
  }

  void expect_only_names(const std::string& where) {
    const std::string all = all_texts();
    INFO(where, ":\n", all);
    EXPECT(all.contains("fra"));
    for (const char* default_name : {"S1", "S2", "S3"}) EXPECT(!all.contains(default_name));
  }

  std::string scenario;
};

// Shows what a video's picture would.
struct CaptureView : FullScreenView {
  explicit CaptureView(const std::string& scenario)
      : renderer(lab::parse_scenario("sites", scenario).value()) {
    CaptureOptions options;
    options.target = "stage_and_logs";
    options.captions = true;
    REQUIRE(renderer.set(options, 1'500'000).ok());
  }
  DrawResult draw(Ui& ui, const Rect& window) override {
    renderer.draw(ui, window);
    return {};
  }
  CaptureRenderer renderer;
};

}  // namespace

TEST_SUITE("names") {
  TEST_CASE("every panel calls the servers by their names") {
    NamedCluster lab;
    EXPECT(lab.words_in("member.2").contains("ams"));
    for (const char* tab :
         {"tab.logs", "stage.sequence", "tab.disk", "tab.metrics", "tab.clients", "clients.stores"}) {
      lab.click(tab);
      lab.expect_only_names(tab);
    }
    for (const ImGuiKey key : {ImGuiKey_1, ImGuiKey_2, ImGuiKey_3, ImGuiKey_J, ImGuiKey_Escape}) {
      lab.key(key);
      lab.expect_only_names(ImGui::GetKeyName(key));
    }
  }

  TEST_CASE("menus, notices and the palette call the servers by their names") {
    NamedCluster lab;
    lab.app().seek(1'400'000);
    lab.draw(3);
    lab.click("member.1", ImGuiMouseButton_Right);
    EXPECT(lab.read(Area::Popup).contains("fra"));
    lab.click("menu.isolate");
    EXPECT(lab.view("notice").contains("fra"));
    EXPECT(lab.read(Area::Stage).contains("Partition {ams,iad}, majority: 2 of 3"));
    lab.expect_only_names("isolated");
    lab.key(ImGuiKey_K, ImGuiMod_Ctrl);
    lab.type("select ia");
    EXPECT(lab.read(Area::Popup).contains("Select iad"));
  }

  TEST_CASE("a picture and a figure use the names, and a figure takes times with units") {
    NamedCluster lab;
    Figure figure;
    const base::Status opened = figure.open("sites.json", lab.scenario, "t=1.5s&until=2500ms&server=ams");
    REQUIRE_MESSAGE(opened.ok(), opened.error().message);
    EXPECT(figure.frame().time_us == 1'500'000);
    EXPECT(figure.state_json().contains(R"("until_us":2500000)"));
    EXPECT(figure.perform(R"({"do": "crash", "node": "iad"})").ok());
    EXPECT(figure.frame().members[2].process == Process::Crashed);
    EXPECT(figure.open("sites.json", lab.scenario, "t=1.5days").error().message.starts_with("t: "));

    lab.app().receive(std::make_unique<CaptureView>(lab.scenario));
    lab.draw(3);
    REQUIRE(lab.has("capture.row.1"));
    lab.expect_only_names("picture");
  }

  TEST_CASE("a form offers and reads names") {
    const sim::Names names({"fra", "ams", "iad"});
    sim::Command partition;
    partition.kind = sim::Command::Kind::Partition;
    partition.groups = {{raft::NodeId(1)}, {raft::NodeId(2), raft::NodeId(3)}};
    Form form = form_for("", partition, 3, names);
    EXPECT(form.fields.front().text == "fra | ams iad");
    form.fields.front().text = "iad, 1 | ams";
    const auto read = command_of(form);
    REQUIRE(read.ok());
    EXPECT(read->groups[0] == std::vector{raft::NodeId(3), raft::NodeId(1)});
    form.fields.front().text = "fra | lhr";
    REQUIRE_FALSE(command_of(form).ok());
    EXPECT(command_of(form).error().message.contains("expected names or numbers"));

    sim::Command reconfigure;
    reconfigure.kind = sim::Command::Kind::Reconfigure;
    std::string labels;
    for (const FormField& field : form_for("", reconfigure, 3, names).fields) labels += field.label + " ";
    EXPECT(labels.contains("fra ams iad"));
  }

  TEST_CASE("a link selects by name, also if the names have dashes") {
    NamedCluster lab(R"("eu-1", "eu-2", "us:3")");
    lab.app().look_as("server=us%3A3");
    EXPECT(lab.view("selected") == "3");
    lab.app().look_as("server=S2");
    EXPECT(lab.view("selected") == "2");
    lab.app().look_as("link=eu-2-eu-1");
    EXPECT(lab.view("link") == "[2,1]");
    lab.app().look_as("server=eu-3");
    EXPECT(lab.view("notice").contains("eu-3"));
  }

  TEST_CASE("long names are shortened in the middle, so that their ends still tell them apart") {
    const std::string stem = "\"etcd-production-frankfurt-zürich-availability-zone-";
    for (const Vec2 size : {Vec2{1280, 800}, Vec2{390, 844}}) {
      CAPTURE(size.x);
      NamedCluster lab(base::text(stem, "a\", ", stem, "b\", ", stem, "c\""), size);
      const auto expect_short = [&](const std::string& region, std::size_t most_bytes) {
        const std::string words = lab.words_in(region);
        INFO(region, ": ", words);
        const std::size_t ellipsis = words.find("…");
        REQUIRE(ellipsis != std::string::npos);
        const std::size_t end = words.find('\n', ellipsis);
        EXPECT(words[end - 1] == 'b');
        EXPECT(end - (words.rfind('\n', ellipsis) + 1) <= most_bytes);
      };
      expect_short("member.2", 16);
      lab.click("tab.logs");
      expect_short("row.2", 36);
      lab.key(ImGuiKey_1);
      lab.key(ImGuiKey_I);
      EXPECT(!lab.words_in("cut.label").contains("production"));
      for (const char* member : {"member.1", "member.2", "member.3"})
        EXPECT_FALSE(overlap(lab.region("cut.label"), lab.region(member)));
      EXPECT(lab.region("row.2").w < size.x / 3);
      lab.show_sequence();
      expect_short("line.2", 36);
      EXPECT(lab.read(Area::Stage).contains("availability-zone-b"));
    }
  }
}

}  // namespace raftarium::viz
