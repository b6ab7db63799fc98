// Experiments on the screen: the chart, its runs, its files, and the ways to it.

#include <algorithm>
#include <map>
#include <memory>
#include <utility>

#include "classroom/catalog/library.h"
#include "manual_runner.h"
#include "measure/chart.h"
#include "measure/result_files.h"
#include "screen.h"
#include "support/test.h"
#include "text_faults.h"

namespace raftarium::viz {
namespace {

struct Experimenter {
  explicit Experimenter(Vec2 size = {1280, 800}) : screen(size, host()) {
    screen.app().ui().set_reads(true);
  }

  Host host() {
    Host made;
    made.runner = runner;
    made.save = [this](const std::string& name, const std::string& text) {
      files[name] = text;
      return base::Result<std::string>(name);
    };
    made.share = [this](const std::string& shared) { link = shared; };
    made.tabulate = [this](const std::string& text) { table = text; };
    return made;
  }

  void open(const std::string& text) {
    REQUIRE(screen.app().open_text("given.json", text).ok());
    screen.draw(3);
  }
  void play(std::uint64_t count) {
    REQUIRE(runs.plan != nullptr);
    runs.play(count);
    screen.draw(3);
  }
  // An entry in the list of questions and their options.
  void choose(const std::string& name) {
    screen.click("experiment.question");
    screen.click("experiment." + name);
    if (screen.has("experiment.question.own")) screen.key(ImGuiKey_Escape);
  }
  std::string words(const std::string& region) { return screen.words_in(region); }
  bool says(const std::string& region, const std::string& part) { return words(region).contains(part); }
  void write(const std::string& field, const std::string& text) {
    screen.app().ui().write(field, text);
    screen.draw(3);
  }

  std::shared_ptr<ManualRunner> runner = std::make_shared<ManualRunner>();
  ManualRunner& runs = *runner;
  std::map<std::string, std::string> files;
  std::string link;
  std::string table;
  Screen screen;
};

constexpr const char* kFortyFailovers = R"({"experiment": 1, "question": "failover", "runs": 40,
  "variants": [{"set": ["election_timeout=150ms"]}, {"set": ["election_timeout=600ms"]}]})";

TEST_CASE("experiment: a button changes the chart only for the next frame") {
  for (const char* button : {"experiment.metric.write", "experiment.row.1", "experiment.restart"}) {
    CAPTURE(button);
    Experimenter one;
    one.open(kFortyFailovers);
    one.play(5);
    one.screen.click("experiment.cancel");
    const auto all_words = [&] {
      std::string words;
      for (const NotedText& text : one.screen.written()) words += text.text + '\n';
      return words;
    };
    const std::string before = all_words();
    one.screen.app().ui().press(button);
    EXPECT(all_words() == before);
    EXPECT(all_words() != before);
  }
}

TEST_CASE("experiment: Measure runs the open cluster a thousand times, and dots appear while it does") {
  Experimenter one;
  REQUIRE(one.screen.app().open("three_sites").ok());
  one.screen.draw(3);
  one.screen.click("view.measure");
  REQUIRE(one.runs.plan != nullptr);
  EXPECT(one.runs.plan->runs == 1000);
  EXPECT(one.runs.plan->rows.front().scenario.cluster.sites.table().names.size() == 3);
  EXPECT(!one.screen.has("experiment.first_dot.0"));
  one.play(3);
  EXPECT(one.screen.has("experiment.first_dot.0"));
  EXPECT(one.says("experiment.sentence", "too few for a median"));
  one.play(9);
  EXPECT(one.says("experiment.sentence", "Half of all failovers take under"));
  EXPECT(one.table.empty());

  one.screen.click("experiment.cancel");
  EXPECT(one.runs.plan == nullptr);
  EXPECT(one.says("experiment.caption", "12 simulated runs"));
  EXPECT(one.table.starts_with("Until elected\tmedian\t90 %\t99 %"));
  one.screen.click("experiment.restart");
  EXPECT(one.runs.plan != nullptr);

  one.screen.click("view.watch");
  EXPECT(one.runs.plan == nullptr);
  EXPECT(one.screen.view("view") == "watch");
  EXPECT(one.screen.frame().branches.size() == 1);
}

TEST_CASE("experiment: a dot tells of its run, and a click plays it from just before the crash") {
  Experimenter one;
  one.open(kFortyFailovers);
  const std::shared_ptr<const measure::Plan> plan = one.runs.plan;
  one.play(40);
  one.screen.move(one.screen.region("experiment.first_dot.1").center());
  const measure::RunDetail detail = measure::inspect_run(*plan, 1, 0, 0);
  EXPECT(one.says("experiment.callout", "Run 1: "));
  EXPECT(one.says("experiment.callout", detail.story));
  one.screen.click("experiment.first_dot.1");
  EXPECT(one.says("run.title", detail.scenario.title));
  EXPECT(one.screen.region("member.1").x > one.screen.region("experiment.chart").right());
  one.screen.key(ImGuiKey_Escape);
  EXPECT(!one.screen.has("run.back"));
  EXPECT(one.says("experiment.caption", "40 simulated runs"));

  one.screen.click("experiment.first_dot.1");
  one.screen.click("run.open");
  EXPECT(one.screen.frame().scenario_title == detail.scenario.title);
  EXPECT(one.screen.frame().cluster->seed == plan->seed_of(0));
  EXPECT(one.says("notice", "Measure now uses them"));
  one.screen.click("transport.undo");
  EXPECT(one.says("experiment.caption", "40 simulated runs"));
}

TEST_CASE("experiment: a finger taps a dot, and then its callout") {
  Experimenter one({390, 664});
  one.open(kFortyFailovers);
  one.play(40);
  // Just below it, because the row's label takes the taps on the top of a low lane.
  one.screen.click_at(one.screen.region("experiment.first_dot.0").center() + Vec2{0, 6});
  EXPECT(!one.screen.has("run.back"));
  EXPECT(one.says("experiment.callout", "Watch"));
  one.screen.click("experiment.callout");
  EXPECT(one.screen.has("run.back"));
}

TEST_CASE("experiment: rows and metrics change the sentence without new runs") {
  Experimenter one;
  one.open(kFortyFailovers);
  const std::shared_ptr<const measure::Plan> plan = one.runs.plan;
  one.play(40);
  EXPECT(one.says("experiment.sentence", "150–300 ms"));
  one.screen.click("experiment.row.1");
  EXPECT(one.says("experiment.sentence", "With election timeout " + plan->rows[1].label));
  one.screen.click("experiment.metric.write");
  EXPECT(one.says("experiment.sentence", "write outages"));
  EXPECT(one.table.starts_with("Until a write commits\t"));
  EXPECT(std::ranges::count(one.table, '\n') == 2);
  EXPECT(one.runs.plan == nullptr);
}

TEST_CASE("experiment: settings, questions and variants run it again, and Undo takes each back") {
  Experimenter one;
  one.open(kFortyFailovers);
  EXPECT(one.says("settings.election_timeout", "2 variants"));
  one.screen.click("settings.election_timeout");
  EXPECT(one.screen.has("experiment.sweeps"));
  one.screen.key(ImGuiKey_Escape);
  one.screen.click("settings.fewer");
  EXPECT(one.runs.plan->rows.back().scenario.cluster.members == 4);
  one.choose("fault.pause");
  EXPECT(one.runs.plan->rows.back().options.fault == measure::LeaderFault::Pause);
  one.choose("question.latency");
  EXPECT(one.runs.plan->experiment.question == measure::Question::Latency);
  EXPECT(one.runs.plan->rows.size() == 1);

  one.screen.click("experiment.variants");
  one.write("experiment.sweeps", "latenzy=1ms");
  one.screen.click("experiment.apply");
  EXPECT(one.says("experiment.error", "latenzy"));
  one.write("experiment.sweeps", "latency=1ms, 5ms; pre_vote=true,false");
  one.write("experiment.runs", "2,000");
  one.screen.click("experiment.apply");
  EXPECT(one.runs.plan->rows.size() == 4);
  EXPECT(one.runs.plan->runs == 2000);

  for (int i = 0; i < 3; ++i) one.screen.click("transport.undo");
  EXPECT(one.runs.plan->rows.back().options.fault == measure::LeaderFault::Crash);
  one.screen.click("view.watch");
  EXPECT(one.screen.frame().members.size() == 4);
}

TEST_CASE("experiment: violations stand above the answer, even those of another row") {
  for (const Vec2 size : {Vec2{1280, 800}, Vec2{390, 664}}) {
    Experimenter one(size);
    one.open(R"({"experiment": 1, "question": "failover", "runs": 30,
      "variants": [{"set": ["pre_vote=false"]}, {"set": ["pre_vote=false", "bugs=second_vote"]}]})");
    EXPECT(!one.screen.has("experiment.violations"));
    one.play(30);
    EXPECT(one.says("experiment.violations", "Unsafe with"));
    EXPECT(one.screen.region("experiment.violations").y < one.screen.region("experiment.sentence").y);
    EXPECT(one.says("experiment.assumptions", "Assumes 5 servers"));
    EXPECT(one.table.contains("(unsafe in "));
    one.screen.click("experiment.violation");
    EXPECT(one.screen.has("run.back"));
  }
}

TEST_CASE("experiment: the buttons of an option replace the variants that set it") {
  Experimenter one;
  one.open(
      R"({"experiment": 1, "question": "latency", "variants": [{"set": ["via=S1"]}, {"set": ["via=S2"]}]})");
  one.choose("writes_per_second.100");
  EXPECT(one.runs.plan->rows.size() == 2);
  EXPECT(one.says("experiment.assumptions", "100 writes a second"));
  one.choose("via.follower");
  EXPECT(one.runs.plan->rows.size() == 1);
  EXPECT(one.says("experiment.caption", "to a follower and back"));
  one.choose("question.failover");
  one.choose("fault.graceful");
  EXPECT(one.says("experiment.caption", "the request to stop the leader"));
}

TEST_CASE("experiment: every suggested sweep runs, with any preset") {
  for (const char* name : {"three_sites", "figure_16", "slow_disk"}) {
    Experimenter one;
    one.open(std::string("?experiment=") + name);
    for (const char* sweep : {"election_timeout", "members", "pre_vote", "latency", "sync", "none"}) {
      one.screen.click("experiment.variants");
      one.screen.click(std::string("experiment.vary.") + sweep);
      REQUIRE_MESSAGE(!one.screen.has("experiment.error"), name, ", ", sweep, ": ",
                      one.words("experiment.error"));
      EXPECT((one.runs.plan->rows.size() > 1) == (sweep != std::string("none")));
    }
  }
}

TEST_CASE("experiment: a question of one's own plays the scenario's actions") {
  Experimenter one;
  REQUIRE(one.screen.app().open("split_brain").ok());
  one.screen.draw(3);
  one.screen.click("view.measure");
  one.choose("question.own");
  one.screen.click("experiment.own.count");
  one.screen.click("experiment.apply");
  EXPECT(one.says("experiment.error", "expected an event"));
  one.write("experiment.of", "leader_elected");
  one.screen.click("experiment.apply");
  EXPECT(!one.runs.plan->rows.front().scenario.actions.empty());
  one.play(6);
  EXPECT(one.says("experiment.sentence", "“leader_elected” happens"));
}

TEST_CASE("experiment: each loss opens as a run") {
  Experimenter one;
  one.open("?experiment=three_sites");
  one.choose("question.tolerance");
  EXPECT(one.runs.plan == nullptr);
  EXPECT(one.says("experiment.sentence", "any one site"));
  EXPECT(one.says("experiment.loss.0.1", "stops"));
  one.screen.click("experiment.loss.0.2");
  EXPECT(one.says("run.title", "Frankfurt lost"));
}

TEST_CASE("experiment: the slider shows one variant at a time") {
  Experimenter one;
  one.open("?experiment=random_timeouts");
  const std::size_t last = one.runs.plan->rows.size() - 1;
  one.play(6);
  EXPECT(!one.screen.has("experiment.dots.1"));
  const Rect slider = one.screen.region("experiment.slider");
  one.screen.drag({slider.center(), {slider.right() - 2, slider.center().y}});
  EXPECT(one.screen.has("experiment.dots." + std::to_string(last)));
  EXPECT(one.says("experiment.sentence", "finish"));
}

TEST_CASE("experiment: its files have the module's numbers, and its file and its link open it again") {
  Experimenter one;
  one.open(kFortyFailovers);
  const std::shared_ptr<const measure::Plan> plan = one.runs.plan;
  one.play(40);
  measure::Results results(*plan);
  results.add(0, measure::play_runs(*plan, 0, 40));
  for (const char* kind : {"experiment", "csv", "figures", "chart"}) {
    one.screen.click("share");
    one.screen.click("share.exports");
    one.screen.click(std::string("exports.") + kind);
  }
  one.screen.click("share");
  one.screen.click("share.share");
  const std::string name = classroom::name_from_title(plan->experiment.scenario.title) + "_failover";
  EXPECT(one.files[name + ".csv"] == to_csv(*plan, results));
  EXPECT(one.files[name + ".json"] == to_json(*plan, results) + '\n');
  EXPECT(one.files[name + ".svg"] == to_svg(*plan, results, 0, 0));
  for (const std::string& given : {one.files[name + ".experiment.json"], one.files[name + ".json"],
                                   "https://example.org/lab/" + one.link}) {
    one.screen.app().steer(cmd::OpenExperiment{"slow_disk"});
    one.screen.draw(3);
    one.open(given);
    REQUIRE(one.runs.plan != nullptr);
    EXPECT(to_json(one.runs.plan->experiment, false) == to_json(plan->experiment, false));
  }
  const base::Status refused =
      one.screen.app().open_text("bad.json", R"({"experiment": 1, "question": "failovr"})");
  REQUIRE(!refused.ok());
  EXPECT(refused.error().message.contains("bad.json"));
}

TEST_CASE("experiment: exercises offer theirs, get the student back, and judge the answer at once") {
  std::size_t count = 0;
  for (const classroom::Exercise& exercise : classroom::exercises()) {
    if (exercise.experiment.json.empty()) continue;
    ++count;
    Experimenter one;
    REQUIRE(one.screen.app().open_exercise(exercise.name).ok());
    one.screen.draw(3);
    one.screen.click("card.measure");
    REQUIRE_MESSAGE(one.runs.plan != nullptr, exercise.name, ": ", one.screen.app().notice());
    EXPECT(one.says("experiment.back", "Back to the exercise"));
    one.screen.click("experiment.back");
    one.screen.click("card.choice.0");
    EXPECT(!one.screen.read(Area::Card).contains("(chosen)"));
    EXPECT(one.screen.has("card.verdict"));
  }
  EXPECT(count >= 3);
}

TEST_CASE("experiment: a lesson's step offers its own, and the lesson waits for the student") {
  Experimenter one;
  REQUIRE(one.screen.app().open_lesson("timeouts").ok());
  one.screen.draw(3);
  for (int i = 0; i < 10 && !one.screen.has("card.measure"); ++i) {
    one.screen.click(one.screen.has("card.next") ? "card.next" : "card.choice.1");
    one.screen.play_on();
  }
  const std::string card = one.words("panel.card");
  EXPECT(one.says("card.measure", "Measure failovers"));
  EXPECT(one.says("card.next", "Next"));
  one.screen.click("card.measure");
  REQUIRE(one.runs.plan != nullptr);
  EXPECT(one.runs.plan->rows.size() == 3);
  one.screen.click("settings.more");
  one.screen.click("experiment.back");
  EXPECT(one.words("panel.card") == card);
  EXPECT(one.screen.frame().members.size() == 3);
}

TEST_CASE("experiment: no text overlaps or is clipped, in any built-in experiment") {
  const auto check = [](Experimenter& one, const std::string& what) {
    for (const Vec2 size : {Vec2{390, 664}, Vec2{844, 390}, Vec2{1920, 1080}, Vec2{1280, 800}}) {
      one.screen.resize(size);
      one.screen.draw(3);
      std::string faults;
      for (const std::string& fault : text_faults(one.screen.written())) faults += "\n    " + fault;
      EXPECT_MESSAGE(faults.empty(), what, " at ", size.x, "x", size.y, ":", faults);
    }
  };
  Experimenter one;
  one.screen.app().set_reduced_motion(true);
  for (const std::string& name : measure::built_in_experiments()) {
    one.open("?experiment=" + name);
    REQUIRE(one.runs.plan != nullptr);
    one.play(one.runs.plan->experiment.question == measure::Question::Stability ? 1 : 6);
    check(one, name);
  }
  one.open("?experiment=three_sites");
  one.choose("question.tolerance");
  check(one, "tolerance");
  one.screen.click("experiment.loss.0.2");
  check(one, "a run");
}

}  // namespace
}  // namespace raftarium::viz
