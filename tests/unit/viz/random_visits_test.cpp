// Seeded visits of a curious student, at 60 frames a second, and their runs again as figures and videos. A Viewer
// checks every frame.
//
// RAFTARIUM_VISITS=7 repeats a visit, and RAFTARIUM_TRACE=1 prints its gestures and captions.

#include <algorithm>
#include <nlohmann/json.hpp>

#include "base/prng.h"
#include "base/text.h"
#include "screen.h"
#include "support/seeds.h"
#include "support/test.h"
#include "viewer.h"
#include "viz/actions/acts.h"
#include "viz/figure/figure.h"
#include "viz/screen/full_screen_view.h"
#include "viz/video/capture_renderer.h"

namespace raftarium::viz {
namespace {

constexpr double kVisitFrameS = 1.0 / 60;

// The caption's words in a region, on one line.
std::string sentence_in(const Rect* area, const std::vector<NotedText>& texts) {
  std::string words;
  for (const NotedText& text : texts) {
    if (area != nullptr && area->contains(text.at) && overlap(*area, text.clip)) words += text.text + " ";
  }
  std::ranges::replace(words, '\n', ' ');
  return words;
}

class Visit : public Viewer {
 public:
  explicit Visit(std::uint64_t seed)
      : Viewer(kVisitFrameS),
        dice_(seed),
        screen_(seed % 4 == 3 ? Vec2{390, 664} : Vec2{1280, 800}, {},
                seed % 8 < 6 ? Screen::Controls::AsStored : Screen::Controls::All) {
    screen_.app().set_reduced_motion(seed % 5 == 4);
    if (seed % 2 == 0) {
      REQUIRE(screen_.app().open("new_cluster").ok());
    } else {
      screen_.app().welcome();
      screen_.draw(2);
      screen_.click("card.leave");
    }
    // Two visits in three have PreVote and CheckQuorum.
    if (seed % 3 != 0) screen_.app().steer(cmd::ChangeSettings{"pre_vote=true\ncheck_quorum=true"});
    screen_.app().set_playing(true);
    screen_.draw(2);
    watch(6);
  }

  void go_on_for(double seconds) {
    constexpr std::array kWaitsS{0.5, 2.0, 4.0, 4.0, 8.0, 8.0, 14.0, 20.0, 60.0};
    while (now_s() < seconds) {
      forget_expectations();
      gesture();
      watch(std::min(kWaitsS.at(below(kWaitsS.size())), seconds - now_s()));
    }
  }
  Screen& screen() { return screen_; }

 private:
  std::size_t below(std::size_t count) { return dice_.below(static_cast<std::uint32_t>(count)); }
  raft::NodeId any_server() { return raft::NodeId(below(screen_.frame().members.size()) + 1); }
  raft::NodeId leader_or_any() {
    std::vector<raft::NodeId> leaders;
    for (const MemberView& member : screen_.frame().members) {
      if (is_leader(member)) leaders.push_back(member.id);
    }
    return leaders.empty() || below(4) == 0 ? any_server() : leaders[below(leaders.size())];
  }
  bool is_automatic() { return screen_.app().workbench().playback().speed() == kAutoSpeed; }

  // Presses one of a server's buttons, after looking at them for a while.
  void use_server(raft::NodeId id) {
    screen_.quick_click(base::text("member.", id.value()));
    watch(1.5);
    forget_expectations();
    std::vector<std::string> offers = screen_.regions();
    std::erase_if(offers, [](const std::string& name) {
      return !name.starts_with("offer.") || name == "offer.more";
    });
    if (offers.empty() || screen_.view("selected") != base::text(id.value())) return;
    const std::string offer = offers[below(offers.size())];
    const sim::RequestList& requests = screen_.app().workbench().timeline().world().requests();
    const std::size_t before = requests.size();
    trace(base::text("> ", offer, " at S", id.value()));
    screen_.quick_click(offer);
    for (std::size_t i = before; i < requests.size(); ++i) {
      if (requests[i].load == 0 && requests[i].target != id && offer != "offer.tear_write")
        report("a write goes to another server", offer);
    }
  }

  sim::Command random_command() {
    using Kind = sim::Command::Kind;
    const Frame& frame = screen_.frame();
    const std::size_t choice = below(12);
    if (choice < 4) return next_put(frame, leader_or_any());
    if (choice < 7 && frame.islands.size() > 1) return about(Kind::HealAll, raft::kNone);
    if (choice < 6) return about(Kind::Isolate, leader_or_any());
    sim::Command command = about(choice < 9    ? Kind::Partition
                                 : choice < 11 ? Kind::Read
                                               : Kind::Load,
                                 raft::kNone);
    if (command.kind == Kind::Partition) {
      const raft::NodeId first = leader_or_any();
      command.groups.resize(2);
      for (const MemberView& one : frame.members)
        command.groups[one.id == first || one.id.value() == first.value() + 1 ? 0 : 1].push_back(one.id);
    } else if (command.kind == Kind::Read) {
      command.node = leader_or_any();
      command.key = kClientKey;
      command.mode = member::ReadMode::Serializable;
    } else {
      command.key = "k";
      command.load = {.clients = 5, .count = 100, .keys = 5, .reads_per_million = 500'000};
    }
    return command;
  }

  void act_and_watch(const sim::Command& command, double seconds) {
    forget_expectations();
    trace("> " + sim::describe(command));
    screen_.app().act(command);
    screen_.draw();
    watch(seconds);
  }

  // The experiment that everybody tries: a write on each side of a partition, which then heals.
  void write_on_both_sides() {
    using Kind = sim::Command::Kind;
    const raft::NodeId old_leader = leader_or_any();
    act_and_watch(about(Kind::Isolate, old_leader), 1);
    act_and_watch(next_put(screen_.frame(), old_leader), 12);
    act_and_watch(next_put(screen_.frame(), sim::kTheLeader), 6);
    act_and_watch(about(Kind::HealAll, raft::kNone), 14);
    forget_expectations();
  }

  // The follower then asks for votes, which the others refuse while they hear the leader.
  void cut_one_link() {
    sim::Command cut = about(sim::Command::Kind::Cut, leader_or_any());
    cut.peer = raft::NodeId(cut.node.value() % screen_.frame().members.size() + 1);
    act_and_watch(cut, 10);
    act_and_watch(about(sim::Command::Kind::HealAll, raft::kNone), 0);
  }

  void tear_write() {
    const raft::NodeId id = any_server();
    act_and_watch(about(sim::Command::Kind::TearWrite, id), 12);
    act_and_watch(about(sim::Command::Kind::Restart, id), 5);
  }

  // Pauses, and is the network for a while.
  void make_moves() {
    screen_.app().set_playing(false);
    for (std::size_t moves = below(25); moves > 0; --moves) {
      screen_.draw(2);
      std::vector<std::string> things = screen_.regions();
      std::erase_if(things, [](const std::string& name) {
        return !name.starts_with("waiting.") && !name.starts_with("member.") && name != "deliver_next" &&
               name != "drop_all" && name != "retry" && name != "stage.write";
      });
      if (things.empty()) break;
      screen_.quick_click(things[below(things.size())]);
      std::vector<std::string> offers = screen_.regions();
      std::erase_if(offers, [](const std::string& name) {
        return !name.starts_with("offer.") || name == "offer.more";
      });
      if (!offers.empty()) screen_.quick_click(offers[below(offers.size())]);
      if (screen_.view("playing") == "true") report("a move starts the clock", "");
      if (screen_.frame().violations > 0)
        report("a move breaks a safety property", screen_.frame().broken.front().why);
    }
    screen_.key(ImGuiKey_Escape);
    forget_expectations();
  }

  void gesture() {
    const std::size_t choice = below(23);
    if (choice >= 21) {
      trace("> moves by hand");
      make_moves();
    } else if (choice >= 20) {
      act_and_watch(about(sim::Command::Kind::Snapshot, leader_or_any()), 4);
    } else if (choice >= 18) {
      tear_write();
    } else if (choice >= 16) {
      trace("> Read");
      screen_.quick_click("stage.read");
      watch(8);
    } else if (choice >= 14) {
      cut_one_link();
    } else if (choice >= 12) {
      write_on_both_sides();
    } else if (choice < 3) {
      use_server(leader_or_any());
    } else if (choice == 3 || (choice < 7 && !is_automatic())) {
      const int speed = is_automatic() ? kUsualSpeed + static_cast<int>(below(5)) : kAutoSpeed;
      trace(base::text("> speed ", speed_name(speed)));
      screen_.app().steer(cmd::SetSpeed{speed});
    } else {
      act_and_watch(random_command(), 0);
    }
    screen_.app().set_playing(true);  // a click may have hit a message
    screen_.draw();
  }

  void watch(double seconds) {
    for (const double end_s = now_s() + seconds; now_s() < end_s;) {
      const std::vector<NotedText> texts = screen_.written();
      const Regions& regions = screen_.app().regions();
      see(screen_.frame(), regions, sentence_in(regions.find("caption.what"), texts),
          sentence_in(regions.find("caption.why"), texts),
          sentence_in(regions.find("panel.caption"), texts), is_automatic());
    }
  }

  base::Prng dice_;
  Screen screen_;
};

// Sees a recorded visit again. The student's commands count as gestures.
class ReplayViewer : public Viewer {
 public:
  ReplayViewer(const lab::Journal& journal, double frame_s, std::string scope)
      : Viewer(frame_s, std::move(scope)), journal_(journal) {}

  // Returns false while time stands still for a move.
  bool pass(const Frame& frame) {
    for (; next_ < journal_.size() && journal_[next_].time_us <= frame.time_us; ++next_)
      forget_expectations();
    // The caption of the last move stays for a moment, and has been read by then.
    if (frame.waiting.is_shown) moved_s_ = now_s();
    if (now_s() < moved_s_ + 0.2) forget_expectations();
    return !frame.waiting.is_shown;
  }

 private:
  const lab::Journal& journal_;
  std::size_t next_ = 0;
  double moved_s_ = -1;
};

constexpr double kReplayFrameS = 1.0 / 20;
constexpr double kReplayS = 60;

std::string faults_as_figure(Screen& screen, bool is_reduced) {
  const lab::Timeline& timeline = screen.app().workbench().timeline();
  Figure figure;
  figure.set_reduced_motion(is_reduced);
  const std::string query = base::text("t=0&until=", timeline.now_us());
  REQUIRE(figure.open("visit.json", lab::to_json(timeline.recording(false), false), query).ok());
  figure.set_speed(0);
  figure.set_playing(true);
  ReplayViewer viewer(timeline.journal(), kReplayFrameS, "");
  while (viewer.now_s() < kReplayS) {
    screen.written([&] { figure.draw(kReplayFrameS); });
    const auto state = nlohmann::json::parse(figure.state_json());
    if (state.at("playing") == false) break;
    const auto field = [&](const char* name) { return state.value(name, "") + " "; };
    if (!viewer.pass(figure.frame())) continue;
    viewer.see(figure.frame(), figure.ui().regions(), field("what"), field("why"),
               field("what") + field("why") + field("when"), true);
  }
  EXPECT(viewer.now_s() > 5);
  return viewer.faults();
}

std::string faults_as_video(Screen& screen, bool is_auto) {
  const lab::Timeline& timeline = screen.app().workbench().timeline();
  CaptureOptions capture;
  capture.captions = true;
  capture.to_us = std::min<std::int64_t>(timeline.now_us(), std::llround(kReplayS * capture.speed * 1e6));
  CaptureRenderer renderer(timeline.recording(false));
  capture.is_auto = is_auto;
  REQUIRE(renderer.plan(capture).ok());
  Ui ui(load_fonts());
  const Rect whole{0, 0, ImGui::GetIO().DisplaySize.x, ImGui::GetIO().DisplaySize.y};
  ReplayViewer viewer(timeline.journal(), 1.0 / capture.rate, "capture.");
  for (int picture = 0; picture + 1 < capture.pictures() && viewer.now_s() < kReplayS;
       ++picture) {  // the last one stands still
    const std::vector<NotedText> texts = screen.written([&] {
      picture_memory::begin();
      renderer.set_picture(capture, picture);
      ui.begin(dark_theme(), whole.w < 600, false, 1.0 / capture.rate);
      ui.set_live(true);
      begin_whole_window();
      renderer.draw(ui, whole);
      ImGui::End();
      ui.end();
    });
    if (!viewer.pass(renderer.frame())) continue;
    viewer.see(renderer.frame(), ui.regions(),
               sentence_in(ui.regions().find("capture.caption.what"), texts),
               sentence_in(ui.regions().find("capture.caption.why"), texts),
               sentence_in(ui.regions().find("capture.panel.caption"), texts), is_auto);
  }
  EXPECT(viewer.now_s() > 1);
  return viewer.faults();
}

}  // namespace

TEST_SUITE("random visits") {
  TEST_CASE(
      "while time runs, captions are true and readable, turning points are told, and nothing flashes or jumps") {
    constexpr double kVisitS = 90;
    const test::Seeds seeds = test::seeds_of("RAFTARIUM_VISITS", {1, test::sized(2, 8, 2000)});
    for (std::uint64_t seed = seeds.first; seed <= seeds.last; ++seed) {
      Visit visit(seed);
      visit.go_on_for(kVisitS);
      EXPECT_MESSAGE(visit.faults().empty(), "RAFTARIUM_VISITS=", seed, visit.faults());
      const bool is_figure = seed / 4 % 2 == 0;
      const std::string faults = is_figure ? faults_as_figure(visit.screen(), seed % 5 == 4)
                                           : faults_as_video(visit.screen(), seed % 2 == 0);
      EXPECT_MESSAGE(faults.empty(), "RAFTARIUM_VISITS=", seed,
                     std::string(is_figure ? ", as a figure" : ", as a video"), faults);
    }
  }
}

}  // namespace raftarium::viz
