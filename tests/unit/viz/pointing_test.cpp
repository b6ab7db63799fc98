// Texts and the stage point at each other, and the inspector's values lead to the events that set them.

#include <algorithm>
#include <functional>

#include "classroom/catalog/library.h"
#include "screen.h"
#include "support/test.h"
#include "viz/drawing/mentions.h"
#include "viz/frame/find.h"
#include "viz/frame/origin.h"

namespace raftarium::viz {
namespace {

// "S3>3 entry 5>#5"
std::string mentions_as_text(std::string_view text, const sim::Names& names = {}) {
  std::string all;
  for (const Mention& mention : mentions_in(text, names, 5)) {
    all += (all.empty() ? "" : " ") + std::string(text.substr(mention.at, mention.size)) + ">";
    all += mention.what.server != raft::kNone ? std::to_string(mention.what.server.value())
                                              : "#" + std::to_string(mention.what.entry.value());
  }
  return all;
}

struct PointingScreen : Screen {
  explicit PointingScreen(Vec2 size = {1280, 800}) : Screen(size) {}
  void open_at(const std::string& scenario, std::int64_t time_us) {
    REQUIRE(app().open_link("?scenario=" + scenario + "&v=8&paused&t=" + std::to_string(time_us)).ok());
    draw(3);
  }
  void open_card(const std::string& words) {
    const std::string lesson =
        "# Mine\n\n## One\n\n" + words +
        "\n\n```raftarium\n{ \"raftarium\": 7, \"title\": \"Five\", \"duration\": \"1s\" }\n```"
        "\n\n```raftarium\n{ \"button\": \"Go\" }\n```\n\n## Two\n\nThe end.\n";
    REQUIRE(app().open_text("mine.md", lesson).ok());
    draw(3);
  }
  void show(const char* tab) {
    if (has(tab)) click(tab);
  }
  void tab_to(const std::string& stop) {
    for (int i = 0; i < 80 && view("focus") != stop; ++i) quick_key(ImGuiKey_Tab);
    REQUIRE(view("focus") == stop);
    draw(2);
  }
  std::string lit() const { return view("pointed") + " " + view("pointed_entry"); }
};

}  // namespace

TEST_SUITE("pointing") {
  TEST_CASE("servers and entries are found in a string") {
    EXPECT(mentions_as_text("S3's entry 5 follows index 4.") == "S3>3 entry 5>#5 index 4>#4");
    EXPECT(mentions_as_text("Entries 4, 5 and 7 cross S1→S2") == "Entries 4>#4 5>#5 7>#7 S1>1 S2>2");
    EXPECT(mentions_as_text("entry 5 and 3 servers") == "entry 5>#5");
    EXPECT(mentions_as_text("S6, S0, S12, AS1, S1x, S, index 0, reentry 5, index 1.5, entry ").empty());
    EXPECT(mentions_as_text("entry 99999999999999999999999").empty());
    const sim::Names names({"etcd-1", "etcd-10", "", "köln"});
    EXPECT(mentions_as_text("etcd-10, etcd-1, S3 and köln; not etcd-11", names) ==
           "etcd-10>2 etcd-1>1 S3>3 köln>4");
  }

  TEST_CASE("an article is not the server a") {
    const sim::Names names({"a", "b", "A"});
    EXPECT(mentions_as_text("A leader needs a majority, a process and a previous entry.", names).empty());
    EXPECT(mentions_as_text("a wins with a and b. a's log reaches a.", names) == "a>1 a>1 b>2 a>1 a>1");
  }

  TEST_CASE("the pointer on a card's mention lights the server or the entry up") {
    PointingScreen screen;
    screen.open_card("Look at **S3**, and then at entry 2.");
    screen.move(screen.region("mention.server.3").center());
    EXPECT(screen.lit() == "3 0");
    screen.move(screen.region("mention.entry.2").center());
    EXPECT(screen.lit() == "0 2");
    screen.move({1, 1});
    EXPECT(screen.lit() == "0 0");
  }

  TEST_CASE("a tapped mention stays lit until the next tap") {
    PointingScreen screen({390, 664});
    screen.open_card("Look at S3, and then at entry 2.");
    screen.click("mention.server.3");
    screen.move({-1, -1});
    EXPECT(screen.lit() == "3 0");
    screen.click_at(screen.region("panel.card").min() + Vec2{6, 6});
    EXPECT(screen.lit() == "0 0");
  }

  TEST_CASE("the arrow keys go through a card's mentions") {
    PointingScreen screen;
    screen.open_card("Look at S3, and then at entry 2.");
    screen.tab_to("card.mentions");
    EXPECT(screen.lit() == "3 0");
    screen.key(ImGuiKey_DownArrow);
    EXPECT(screen.lit() == "0 2");
    screen.key(ImGuiKey_Enter);
    EXPECT(screen.view("entry") == "2");
    screen.key(ImGuiKey_Escape);
    EXPECT(screen.lit() == "0 0");
  }

  TEST_CASE("the story points at servers, and marks the lines about the hovered or selected one") {
    PointingScreen screen;
    screen.open_at("leader_crash", 2'000'000);
    screen.show("tab.story");
    const auto expect_marks = [&](std::uint64_t server) {
      int marked = 0;
      const std::vector<lab::StoryLine>& story = screen.frame().story;
      for (std::size_t i = 0; i < story.size(); ++i) {
        if (!screen.has("story." + std::to_string(i))) continue;
        const bool is_about =
            server != 0 && (story[i].node == raft::NodeId(server) ||
                            (story[i].what + story[i].why).contains("S" + std::to_string(server)));
        EXPECT_MESSAGE(screen.has("marked.story." + std::to_string(i)) == is_about, story[i].what);
        marked += is_about ? 1 : 0;
      }
      EXPECT((marked > 0) == (server != 0));
    };
    expect_marks(0);
    const std::uint64_t leader = current_leader(screen.frame())->id.value();
    const std::string number = std::to_string(leader);
    screen.move(screen.region("mention.server." + number).center());
    EXPECT(screen.view("pointed") == number);
    screen.move(screen.region("member." + number).center());
    expect_marks(leader);
    screen.move({1, 1});
    expect_marks(0);
    screen.click("member." + number);
    screen.show("tab.story");
    screen.move({1, 1});
    expect_marks(leader);
  }

  TEST_CASE("the origin of each value is the last event that changed it") {
    using Kind = ServerValue::Kind;
    using Read = std::function<std::string(const MemberView&)>;
    const auto text = [](auto... strong) { return ((std::to_string(strong.value()) + " ") + ...); };
    const auto peer = [&](raft::Index raft::ProgressView::* index) -> Read {
      return [&text, index](const MemberView& m) {
        return m.status.progress.empty() ? "" : text(m.status.hard_state.term, m.status.progress[2].*index);
      };
    };
    const std::vector<std::pair<ServerValue, Read>> values = {
        {{Kind::Term, {}}, [&](const MemberView& m) { return text(m.status.hard_state.term); }},
        {{Kind::Vote, {}},
         [&](const MemberView& m) { return text(m.status.hard_state.term, m.status.hard_state.vote); }},
        {{Kind::Commit, {}}, [&](const MemberView& m) { return text(m.status.hard_state.commit); }},
        {{Kind::Applied, {}}, [&](const MemberView& m) { return text(m.status.applied); }},
        {{Kind::LastIndex, {}},
         [&](const MemberView& m) { return text(m.status.last_index, m.status.last_term); }},
        {{Kind::Role, {}}, [&](const MemberView& m) { return raft::describe(m.status.soft_state.role); }},
        {{Kind::Match, {}, raft::NodeId(3)}, peer(&raft::ProgressView::match)},
        {{Kind::Next, {}, raft::NodeId(3)}, peer(&raft::ProgressView::next)},
        {{Kind::Key, {}, {}, "x"},
         [](const MemberView& m) { return m.store.empty() ? "" : text_of(m.store[0]); }}};
    lab::Timeline timeline(*classroom::built_in_scenario("split_brain"));
    timeline.seek_time(timeline.scenario().duration_us);
    const std::uint64_t end = timeline.event_count();
    REQUIRE(end > 256);  // more than the first stretch of the search
    std::vector<std::vector<MemberView>> history;
    for (std::uint64_t event = 0; event <= end; ++event) {
      timeline.seek_event(event);
      history.push_back(build_frame(timeline, {raft::kNone, raft::Index(), false}).members);
    }
    for (const std::size_t server : {1U, 4U}) {  // the old leader and the new one
      for (const auto& row : values) {
        ServerValue value = row.first;
        const Read& read = row.second;
        value.server = raft::NodeId(server);
        CAPTURE(in_words(value, {}));
        std::size_t origin = history.size() - 1;
        while (origin > 0 && read(history[origin - 1][server - 1]) == read(history.back()[server - 1]))
          --origin;
        timeline.seek_event(end);
        seek_origin(timeline, value);
        EXPECT(origin > 0);
        EXPECT(timeline.event_count() == origin);
      }
    }
    timeline.seek_event(end);
    seek_origin(timeline, {Kind::Key, raft::NodeId(1), {}, "never written"});
    EXPECT(timeline.event_count() == 0);
  }

  TEST_CASE("a value of the inspector leads to its event by pointer, keyboard and screen reader") {
    PointingScreen screen;
    screen.app().ui().set_reads(true);
    const auto look_at_s4 = [&] {
      screen.open_at("split_brain", 3'200'000);
      screen.click("member.4");
      screen.show("tab.member");
      return screen.frame().members[3].status;
    };
    // The value is there after the event, and was not there before it.
    const auto expect_set = [&](const auto& holds) {
      EXPECT(screen.view("selected") == "4");
      EXPECT(holds(screen.frame().members[3].status));
      screen.app().steer(cmd::Step{Direction::Back});
      screen.draw(2);
      EXPECT_FALSE(holds(screen.frame().members[3].status));
    };
    const raft::Status now = look_at_s4();
    screen.click("value.commit");
    EXPECT(
        screen.view("notice").starts_with("S4's commitIndex was set here, on AppendEntries reply from S"));
    expect_set([&](const raft::Status& then) { return then.hard_state.commit == now.hard_state.commit; });
    look_at_s4();
    screen.tab_to("values");
    screen.key(ImGuiKey_DownArrow);
    screen.key(ImGuiKey_Enter);
    expect_set([&](const raft::Status& then) { return then.hard_state.term == now.hard_state.term; });
    look_at_s4();
    screen.use("matchIndex for S3");
    expect_set([&](const raft::Status& then) { return then.progress[2].match == now.progress[2].match; });
    look_at_s4();
    screen.click("value.role");
    expect_set([&](const raft::Status& then) { return then.soft_state.role == raft::Role::Leader; });
  }
}

}  // namespace raftarium::viz
