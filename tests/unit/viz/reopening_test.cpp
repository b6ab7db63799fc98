// A link, a file and a reload each bring back what was on the screen.

#include "base/text.h"
#include "lab/telling/rule_verdict.h"
#include "student.h"
#include "support/test.h"

namespace raftarium::viz {
namespace {

struct ReopenedScreen : Screen {
  explicit ReopenedScreen(StudentDevice& device) : Screen({1280, 800}, device.host()) {
    app().ui().set_reads(true);
  }
  void order(Steering steering) {
    app().steer(std::move(steering));
    draw(3);
  }
  std::string shown() {
    draw(3);
    return base::text(read(Area::Card), frame().digest, ' ', frame().time_us, ' ', frame().player.value(),
                      ' ', view("compares"), ' ', view("playing"));
  }
};

// Calls `go_on` with each reopened screen.
void expect_reopened(ReopenedScreen& screen, StudentDevice& device,
                     const std::function<void(ReopenedScreen&)>& go_on = {}) {
  screen.app().set_playing(false);
  const std::string before = screen.shown();
  screen.order(cmd::Share{});
  screen.order(cmd::Export{"branches"});
  screen.app().keep_session();
  for (const std::string& given : {device.link, device.file, std::string()}) {
    CAPTURE(given.substr(0, 20));
    StudentDevice other;
    if (given.empty()) other.store = device.store;
    ReopenedScreen again(other);
    if (given.empty()) {
      REQUIRE(again.app().resume(0));
    } else {
      REQUIRE(again.app().open("leader_crash").ok());
      REQUIRE(again.app().open_text("given", given).ok());
    }
    EXPECT(again.shown() == before);
    EXPECT(again.app().notice() == "");
    if (go_on) go_on(again);
  }
  screen.take_over();
}

}  // namespace

TEST_SUITE("reopening") {
  TEST_CASE("a free game reopens as a game, with its question and its score") {
    StudentDevice device;
    ReopenedScreen screen(device);
    device.open(screen, "?scenario=first_election&paused&nonstop");
    screen.order(cmd::PlayAs{raft::NodeId(2)});
    expect_reopened(screen, device);
    screen.use("Start");
    screen.play_on();
    const auto err = [](ReopenedScreen& player) {
      for (const char* button : {"Your term is now: 0", "Your vote: Grant", "Decide"}) player.use(button);
      EXPECT(player.shown().contains("0 of 1 right"));
    };
    expect_reopened(screen, device, err);
    err(screen);
    expect_reopened(screen, device);

    const std::string judged = screen.shown();
    screen.use("See what it breaks");
    lab::RuleVerdict harm;
    harm.sentences = {"One.", "Two."};
    harm.run = lab::parse_scenario("harm", device.request.substr(lab::kConsequenceRequest.size())).value();
    screen.app().searched(to_json(harm), true);
    expect_reopened(screen, device, [&](ReopenedScreen& again) {
      again.use("Back to the game");
      EXPECT(again.shown() == judged);
    });

    device.open(screen, "?scenario=first_election&paused&nonstop");
    screen.order(cmd::PlayAs{raft::NodeId(2)});
    screen.use("Start");
    screen.play_on();
    err(screen);
    screen.use("See what it breaks");
    screen.app().searched(to_json(lab::RuleVerdict{.sentences = {"None."}}), true);
    screen.draw(3);
    screen.use("Show a counterexample");
    harm.run = lab::parse_scenario("other", device.request.substr(lab::kVerdictRequest.size())).value();
    harm.run->cluster.members = 1;  // the player's server is not in this run
    screen.app().searched(to_json(harm), true);
    screen.draw(3);
    REQUIRE(screen.shown().contains("This is another run"));
    expect_reopened(screen, device, [&](ReopenedScreen& again) {
      again.use("Back to the game");
      EXPECT(again.shown().contains("0 of 1 right"));
    });
  }

  TEST_CASE("a counterexample reopens with its explanation and the way back, until its card is closed") {
    StudentDevice device;
    ReopenedScreen screen(device);
    device.open(screen, "?scenario=leader_crash&paused&nonstop");
    screen.order(cmd::ShowCounterexample{raft::Bug::SecondVote});
    REQUIRE(screen.shown().contains("B violates"));
    expect_reopened(screen, device, [](ReopenedScreen& again) {
      again.use("My cluster");
      again.draw(3);
      EXPECT(again.view("scenario") == "leader_crash");
    });
    screen.click("card.leave");
    EXPECT_FALSE(screen.app().session().activity.has_value());
  }

  TEST_CASE("a document whose activity does not fit opens without it, and says so") {
    StudentDevice device;
    ReopenedScreen screen(device);
    device.open(screen, "?scenario=first_election&paused");
    lab::KeptSession session = screen.app().session();
    for (const std::uint64_t player : {0U, 7U}) {
      session.activity = lab::KeptActivity{player};
      REQUIRE(screen.app().open_text("edited", to_json(session)).ok());
      EXPECT(screen.app().notice().starts_with("activity"));
      EXPECT_FALSE(screen.app().session().activity.has_value());
    }
  }

  TEST_CASE("the link of a lesson names its step") {
    StudentDevice device;
    ReopenedScreen screen(device);
    device.open(screen, "?lesson=first_steps");
    screen.click("card.next");
    screen.play_on();
    const std::string second = screen.shown();
    screen.order(cmd::Share{});
    REQUIRE(device.link == "?lesson=first_steps&step=2");
    device.open(screen, device.link);
    EXPECT(screen.shown() == second);
    for (const char* step : {"0", "99", "two"}) {
      device.open(screen, base::text("?lesson=first_steps&step=", step));
      EXPECT(screen.app().notice().starts_with("link: step: expected"));
    }
  }

  TEST_CASE("exports are named after the title, in any script") {
    StudentDevice device;
    ReopenedScreen screen(device);
    lab::Scenario scenario = new_cluster();
    scenario.title = "Week 3: «выборы» / 选举";
    REQUIRE(screen.app().open_text("new_cluster.json", to_json(scenario, false)).ok());
    for (const char* word : {"svg", "markdown", "session", "branches"}) {
      screen.order(cmd::Export{word});
      EXPECT(screen.app().notice().starts_with("week_3_выборы_选举."));
    }
    EXPECT(classroom::name_from_title("../..") == "untitled");
  }
}

}  // namespace raftarium::viz
