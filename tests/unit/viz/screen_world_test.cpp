// Configurations, clients, links, exports, branches and the stage through the interface. Checks the engine's state,
// or what the host received.

#include <algorithm>

#include "base/encoding.h"
#include "lab/scenario/link.h"
#include "lab/scenario/release.h"
#include "lab/timeline/document_link.h"
#include "screen.h"
#include "support/seeds.h"
#include "support/test.h"
#include "viz/frame/find.h"

namespace raftarium::viz {
namespace {

using raft::NodeId;

struct Saved {
  std::string name;
  std::string text;
};

Host saving(Saved& saved) {
  Host host;
  host.save = [&saved](const std::string& name, const std::string& text) {
    saved = {name, text};
    return base::Result<std::string>("Saved somewhere");
  };
  return host;
}

// A cluster of five with a leader, paused.
struct Cluster : Screen {
  explicit Cluster(Host host = {}) : Screen({1280, 800}, std::move(host)) {
    REQUIRE(app().open("first_election").ok());
    play_until(1'300'000);
    REQUIRE(current_leader(frame()) != nullptr);
    leader = current_leader(frame())->id;
    follower = NodeId(leader.value() == 1 ? 2 : 1);
  }
  void select(NodeId id) { click("member." + std::to_string(id.value())); }
  void menu(const std::string& opener, const std::string& row) {
    click(opener);
    click("menu." + row);
  }
  void run(std::int64_t us) { play_until(frame().time_us + us); }
  std::string newest() const { return frame().requests.back().text; }
  NodeId leader;
  NodeId follower;
};

}  // namespace

TEST_SUITE("the world through the interface") {
  TEST_CASE("a member leaves, learns, votes again") {
    Cluster cluster;
    const NodeId who = cluster.follower;
    const auto standing = [&] { return standing_of(cluster.frame().configuration, who); };
    EXPECT(standing() == Standing::Voter);
    cluster.select(who);
    cluster.menu("act.members", "members.remove");
    cluster.run(300'000);
    EXPECT(standing() == Standing::Outside);
    EXPECT(cluster.frame().configuration.voters.size() == 4);
    cluster.menu("act.members", "members.add_learner");
    cluster.run(300'000);
    EXPECT(standing() == Standing::Learner);
    cluster.menu("act.members", "members.promote");
    cluster.run(300'000);
    EXPECT(standing() == Standing::Voter);
    cluster.menu("act.members", "members.demote");
    cluster.run(300'000);
    EXPECT(standing() == Standing::Learner);
  }

  TEST_CASE("one member replaces another, and both halves are shown until the joint configuration ends") {
    Cluster cluster;
    cluster.select(cluster.follower);
    cluster.menu("act.members", "members.remove");
    cluster.run(300'000);
    const NodeId other(cluster.leader.value() == 3 ? 4 : 3);
    cluster.select(other);
    const std::string joint = "members.joint." + std::to_string(cluster.follower.value());
    cluster.menu("act.members", joint);
    cluster.run(300'000);
    EXPECT(standing_of(cluster.frame().configuration, other) == Standing::Outgoing);
    EXPECT(standing_of(cluster.frame().configuration, cluster.follower) == Standing::Incoming);
    EXPECT(standing_of(cluster.frame().configuration, cluster.leader) == Standing::Voter);
    EXPECT(cluster.has("joint.label"));
    // Notices do not cover the label, even if they are long.
    cluster.app().say(std::string(90, 'm'), false);
    cluster.draw(2);
    REQUIRE(cluster.has("notice"));
    EXPECT_FALSE(overlap(cluster.region("notice"), cluster.region("joint.label")));
    EXPECT(cluster.region("notice").y > cluster.region("stage").y);
    cluster.menu("act.members", "members.leave");
    cluster.run(300'000);
    EXPECT(cluster.frame().configuration.voters_outgoing.empty());
    EXPECT(standing_of(cluster.frame().configuration, other) == Standing::Outside);
    EXPECT_FALSE(cluster.has("joint.label"));
  }

  TEST_CASE("a client reads in three ways, swaps and deletes") {
    Cluster cluster;
    cluster.select(cluster.leader);
    const std::vector<std::pair<std::string, std::string>> ways = {{"read", "(ReadIndex)"},
                                                                   {"read_lease", "(lease)"},
                                                                   {"read_local", "(local)"},
                                                                   {"swap", "swap"},
                                                                   {"delete", "delete"}};
    for (const auto& way : ways) {
      CAPTURE(way.first);
      cluster.menu("act.ask", "client." + way.first);
      EXPECT(cluster.newest().find(way.second) != std::string::npos);
    }
    cluster.run(500'000);
    EXPECT(std::none_of(cluster.frame().requests.begin(), cluster.frame().requests.end(),
                        [](const RequestView& request) { return request.open; }));
  }

  TEST_CASE("a link becomes slow, lossy, and duplicates messages") {
    Cluster cluster;
    const auto link = [&] { return *find_link(cluster.frame(), NodeId(1), NodeId(2)); };
    const auto choose = [&](const std::string& row) {
      cluster.click("link.1.2", ImGuiMouseButton_Right);
      cluster.click("menu." + row);
    };
    choose("link.slow");
    EXPECT(link().latency_min_us == 100'000);
    choose("link.lossy");
    EXPECT(link().loss_per_million > 0);
    choose("link.twice");
    EXPECT(link().duplicate_per_million > 0);
    EXPECT(link().latency_min_us == 100'000);
    choose("link.cut");
    EXPECT(link().cut);
    EXPECT_FALSE(find_link(cluster.frame(), NodeId(2), NodeId(1))->cut);
  }

  TEST_CASE("the diagram, the story and the session are exported") {
    EXPECT_FALSE(Cluster().has("export"));  // the host cannot save files
    Saved saved;
    Cluster cluster(saving(saved));
    cluster.click("stage.sequence");
    cluster.click("sequence.export");
    EXPECT(saved.name == "first_election.svg");
    EXPECT(saved.text.rfind("<svg", 0) == 0);
    EXPECT(cluster.view("notice") == "Saved somewhere");
    for (const char* region : {"share", "share.exports", "exports.markdown"}) cluster.click(region);
    EXPECT(saved.name == "first_election.md");
    EXPECT(saved.text.find("wins term") != std::string::npos);
    for (const char* region : {"share", "share.exports", "exports.session"}) cluster.click(region);
    const std::uint64_t digest = cluster.frame().digest;
    REQUIRE(cluster.app().open_text(saved.name, saved.text).ok());
    EXPECT(cluster.frame().digest == digest);
    EXPECT(cluster.app().notice().find("differs from the recording") == std::string::npos);
  }

  TEST_CASE("a diagram that was never opened is saved as it would be shown") {
    Saved saved;
    Cluster cluster(saving(saved));
    cluster.run(2'500'000);
    for (const char* region : {"share", "share.exports", "exports.svg"}) cluster.click(region);
    EXPECT(saved.text.find(">3.000 s<") != std::string::npos);
    EXPECT(saved.text.find(">1.000 s<") == std::string::npos);
  }

  TEST_CASE("a session that this build replays differently is reported with the event") {
    Saved saved;
    Cluster cluster(saving(saved));
    for (const char* region : {"share", "share.exports", "exports.session"}) cluster.click(region);
    const std::string was = "\"seed\": " + std::to_string(cluster.frame().seed);
    const std::size_t at = saved.text.find(was);
    REQUIRE(at != std::string::npos);
    // Simulates a build with other random numbers.
    REQUIRE(cluster.app().open_text(saved.name, saved.text.replace(at, was.size(), "\"seed\": 8")).ok());
    cluster.draw(2);
    EXPECT(cluster.app().notice().find("The replay differs from the recording: it diverges at event ") ==
           0);
  }

  TEST_CASE("a recording or a session that differs names the release that made it") {
    const std::string own = lab::this_release();
    for (const char* format : {"session", "branches"}) {
      CAPTURE(format);
      Saved saved;
      Cluster cluster(saving(saved));
      cluster.app().act({.kind = sim::Command::Kind::Crash, .node = raft::NodeId(2)});
      cluster.draw(2);
      cluster.app().steer(cmd::Export{format});
      cluster.draw(2);
      const auto notice_after_replacing = [&](const std::string& from, const std::string& to) {
        const std::size_t at = saved.text.find(from);
        REQUIRE(at != std::string::npos);
        saved.text.replace(at, from.size(), to);
        REQUIRE(cluster.app().open_text(saved.name, saved.text).ok());
        cluster.draw(2);
        return cluster.app().notice();
      };
      const std::string digest = base::hex(cluster.frame().digest);
      EXPECT(notice_after_replacing(own, "0.1.2").find("release") == std::string::npos);
      std::string notice = notice_after_replacing(digest, "0123456789abcdef");
      EXPECT_MESSAGE(
          notice.find(". It was recorded by release 0.1.2, and this is " + own) != std::string::npos,
          notice);
      EXPECT_MESSAGE(notice.ends_with("see CHANGELOG.md."), notice);
      notice = notice_after_replacing("0.1.2", own);
      EXPECT_MESSAGE(notice.ends_with("so no correction of the engine explains the difference."), notice);
    }
  }

  TEST_CASE("links leave out the release, even of a recording that was opened from a file") {
    Saved saved;
    Cluster cluster(saving(saved));
    cluster.app().steer(cmd::Export{"session"});
    cluster.draw(2);
    REQUIRE(cluster.app().open_text(saved.name, saved.text).ok());
    cluster.draw(2);
    const lab::KeptSession session = cluster.app().session();
    REQUIRE(session.scenario.recording.value().release == lab::this_release());
    const std::string document = lab::document_in_link(lab::with_document("", session).value());
    for (const std::string& link : {lab::to_link(session.scenario).value(), document})
      EXPECT(lab::unfold_first(link).value().find("release") == std::string::npos);
  }

  TEST_CASE("branches are compared and deleted") {
    Cluster cluster;
    cluster.key(ImGuiKey_Home);
    cluster.key(ImGuiKey_2);
    cluster.key(ImGuiKey_C);
    REQUIRE(cluster.frame().branches.size() == 2);
    const lab::BranchId branch = cluster.frame().branch;
    cluster.run(1'200'000);
    cluster.key(ImGuiKey_B);
    cluster.click("branch.compare.0");
    EXPECT(cluster.words_in("first_difference").find("crash S2") != std::string::npos);
    cluster.key(ImGuiKey_K, ImGuiMod_Ctrl);
    cluster.type("entries differ");
    cluster.key(ImGuiKey_Enter);
    EXPECT(cluster.view("comparison").find("\"diverge\":true") != std::string::npos);
    // Each branch describes its first different event, with its time.
    EXPECT(cluster.view("comparison").find("\"told_a\":\"S2 crashes") != std::string::npos);
    EXPECT(cluster.view("comparison").find("\"told_b\":\"\"") == std::string::npos);
    EXPECT(cluster.has("comparison.parting"));
    const std::string shown = cluster.words_in("comparison.logs");
    EXPECT(shown.find("these log entries differ") != std::string::npos);
    EXPECT(shown.find("the same") == std::string::npos);
    cluster.click("comparison.close");
    cluster.key(ImGuiKey_B);
    cluster.click("branch.0");
    cluster.key(ImGuiKey_B);
    cluster.click("branch.delete." + std::to_string(branch));
    EXPECT(cluster.frame().branches.size() == 1);
  }

  TEST_CASE("a branch is renamed: Enter accepts the name, Escape cancels") {
    Cluster cluster;
    const auto name = [&] { return cluster.frame().branches[0].name; };
    cluster.key(ImGuiKey_B);
    cluster.click("branch.rename.0");
    REQUIRE(cluster.has("branch.name.0"));
    cluster.type("  as it was ");  // replaces the old name, which is selected
    cluster.key(ImGuiKey_Enter);
    EXPECT(name() == "as it was");
    EXPECT_FALSE(cluster.has("branch.name.0"));
    REQUIRE(cluster.has("branch.rename.0"));  // the list stays open
    cluster.click("branch.rename.0");
    cluster.type("another");
    cluster.key(ImGuiKey_Escape);
    EXPECT(name() == "as it was");
    EXPECT_FALSE(cluster.has("branch.name.0"));
    cluster.key(ImGuiKey_Escape);
    EXPECT(cluster.view("popup") == "false");
    cluster.type("/");
    cluster.type("rename this");
    cluster.key(ImGuiKey_Enter);
    REQUIRE(cluster.has("branch.name.0"));
    cluster.type(" ");
    cluster.key(ImGuiKey_Enter);
    EXPECT(name() == "as it was");  // an empty name is ignored
    cluster.click("branch.rename.0");
    cluster.type("mine");
    cluster.key(ImGuiKey_Enter);
    EXPECT(name() == "mine");
    EXPECT(cluster.frame().branches.size() == 1);
  }

  TEST_CASE("the gallery fills the window until something is open") {
    Screen screen;
    screen.draw(3);
    REQUIRE(screen.has("scenario.split_brain"));
    EXPECT_FALSE(screen.has("stage"));
    screen.key(ImGuiKey_P);  // there is no cluster to write to
    screen.click("scenario.split_brain");
    EXPECT(screen.view("scenario") == "split_brain");
    EXPECT(screen.has("stage"));
  }

  TEST_CASE("a refusal of several lines is shown whole, and stays until it is closed") {
    std::string text = "my.json: 40 mistakes";
    for (int i = 1; i <= 40; ++i) text += "\n  line " + std::to_string(i) + ": expected a comma";
    Screen screen;
    for (const bool open : {false, true}) {
      CAPTURE(open);
      if (open) REQUIRE(screen.app().open("first_election").ok());
      screen.draw(2);
      screen.app().say(text, true);
      screen.draw(3);
      REQUIRE(screen.has("report.text"));
      EXPECT(screen.words_in("report.text").find("line 40: expected a comma") != std::string::npos);
      EXPECT_FALSE(screen.has("notice"));
      screen.draw(600, 0.1);
      EXPECT(screen.has("report.text"));
      if (open)
        screen.click("report.close");
      else
        screen.key(ImGuiKey_Escape);
      screen.draw(2);
      EXPECT_FALSE(screen.has("report.text"));
    }
  }

  TEST_CASE("the latency of a link is described as a minimum plus a random part") {
    Cluster cluster;
    cluster.key(ImGuiKey_J);
    EXPECT(cluster.words_in("panel.inspector").find("Minimum latency\n15 ms\nMean jitter\n8 ms") !=
           std::string::npos);
  }

  TEST_CASE("the stage is enlarged around the pointer, and shown whole again") {
    Cluster cluster;
    const Rect whole = cluster.region("member.2");
    cluster.move(whole.center());
    cluster.wheel(4);
    const Rect large = cluster.region("member.2");
    EXPECT(large.w == doctest::Approx(whole.w * 2).epsilon(0.01));
    EXPECT(large.center().x == doctest::Approx(whole.center().x).epsilon(0.01));
    EXPECT(large.center().y == doctest::Approx(whole.center().y).epsilon(0.01));
    cluster.key(ImGuiKey_0);
    EXPECT(cluster.region("member.2").x == doctest::Approx(whole.x));
  }

  TEST_CASE(
      "a leader that was shown and crashes stays selected, and its restart button takes the place "
      "of the crash button") {
    Cluster cluster;
    REQUIRE(cluster.view("selected") == std::to_string(cluster.leader.value()));
    cluster.click("tab.member");
    const Rect crash = cluster.region("act.crash");
    cluster.click("act.crash");
    cluster.run(2'000'000);
    REQUIRE(current_leader(cluster.frame()) != nullptr);
    EXPECT(cluster.view("selected") == std::to_string(cluster.leader.value()));
    EXPECT(cluster.region("act.restart").contains(crash.min() + Vec2{4, 4}));
    cluster.click_at(crash.min() + Vec2{4, 4});
    EXPECT(find_member(cluster.frame(), cluster.leader)->process == Process::Running);
  }

  TEST_CASE("an act without effect is reported at once, and makes no branch") {
    Cluster cluster;
    cluster.key(ImGuiKey_LeftArrow);
    const std::uint64_t event = cluster.frame().event;
    cluster.key(ImGuiKey_H);
    EXPECT(cluster.view("notice").find("all links are already up") != std::string::npos);
    EXPECT(cluster.frame().event == event);
    EXPECT(cluster.frame().branches.size() == 1);
  }

  TEST_CASE("seeking far takes several pictures, and an act stops it" * doctest::skip(test::kSanitized)) {
    Screen screen;
    REQUIRE(screen.app().open("first_election").ok());
    screen.app().set_playing(false);
    screen.app().seek(1'000'000);
    EXPECT_FALSE(screen.app().seeking());  // short distances are simulated at once
    constexpr std::int64_t kFarUs = 1'200'000'000;
    screen.app().seek(kFarUs);
    int pictures = 0;
    for (std::int64_t before = 0; screen.app().seeking(); ++pictures) {
      REQUIRE(pictures < 1000);
      EXPECT(screen.app().wants_frame());
      screen.draw();
      EXPECT(screen.frame().time_us > before);
      before = screen.frame().time_us;
    }
    EXPECT(pictures > 3);
    EXPECT(screen.frame().time_us == kFarUs);
    const std::size_t asked = screen.frame().requests.size();
    screen.app().seek(2 * kFarUs);
    screen.draw(2);
    REQUIRE(screen.app().seeking());
    EXPECT(screen.view("notice").find("Seeking to 2400") != std::string::npos);
    screen.key(ImGuiKey_P);
    EXPECT_FALSE(screen.app().seeking());
    EXPECT(screen.frame().time_us < 2 * kFarUs);
    EXPECT(screen.frame().requests.size() == asked + 1);
  }

  TEST_CASE("slow motion slows time when a leader is elected") {
    Screen screen;
    REQUIRE(screen.app().open("first_election").ok());
    screen.app().steer(cmd::SetSpeed{kUsualSpeed});
    REQUIRE(screen.view("slow_motion") == "true");
    screen.app().steer(cmd::ToggleBreakpoint{kStopAtMoment});
    for (int i = 0; i < 1000 && current_leader(screen.frame()) == nullptr; ++i) screen.draw(1, 0.05);
    REQUIRE(current_leader(screen.frame()) != nullptr);
    EXPECT(screen.view("lingers") == "true");
    const std::int64_t elected_us = screen.frame().time_us;
    screen.draw(4, 0.05);
    // A tenth of what 0.2 s are worth at 1/5 of real time.
    EXPECT(screen.frame().time_us - elected_us < 10'000);
  }
}

}  // namespace raftarium::viz
