// Logs of a real cluster on the screen, while the playhead is moved.

#include "viz/incident/incident.h"

#include <algorithm>

#include "base/text.h"
#include "screen.h"
#include "support/test.h"
#include "unit/logs/cluster.h"
#include "viz/incident/incident_frame.h"

using namespace raftarium;       // NOLINT(google-build-using-namespace)
using namespace raftarium::viz;  // NOLINT(google-build-using-namespace)

namespace {

// The leader a disappears without a log line, and b is elected.
std::vector<std::string> crash() {
  using logs::at;
  std::vector<std::string> lines = logs::first_election("a");
  for (const char* member : {"b", "c"})
    lines.push_back(at(9, member, R"("event":"peer_down","peer":"a","reason":"closed")"));
  lines.push_back(at(10.3, "b", R"("event":"candidate","term":2)"));
  lines.push_back(at(10.3, "b", R"("event":"asked_vote","to":"c","term":2)"));
  lines.push_back(at(10.304, "c", R"("event":"cast_vote","for":"b","term":2)"));
  lines.push_back(at(10.308, "b", R"("event":"got_vote","from":"c","term":2)"));
  lines.push_back(at(10.308, "b", R"("event":"leader","term":2)"));
  lines.push_back(at(14, "a", R"("event":"started")"));
  lines.push_back(at(16, "c", R"("event":"peer_up","peer":"b")"));
  return lines;
}

struct Shown : Screen {
  explicit Shown(Vec2 size = {1280, 800}, const std::vector<std::string>& lines = crash()) : Screen(size) {
    app().receive(make_incident(logs::account_of(lines)));
    draw(3);
  }
  std::string leader() const {
    std::string all;
    for (const char* name : {"a", "b", "c"}) {
      if (has("incident.server." + std::string(name) + ".leads")) all += name;
    }
    return all;
  }
  // The region of the sentence that contains these words.
  std::string sentence(const std::string& words) {
    const std::vector<NotedText> all = written();
    for (int i = 0; has("incident.story." + std::to_string(i)); ++i) {
      std::string name = "incident.story." + std::to_string(i);
      if (words_in(name, all).contains(words)) return name;
    }
    FAIL("no sentence says ", words);
    return {};
  }
};

}  // namespace

TEST_CASE("moving the playhead updates the stage: another member leads") {
  Shown shown;
  shown.click(shown.sentence("a leads in term 1"));
  EXPECT(shown.leader() == "a");
  EXPECT(shown.words_in("note.1").contains("term 1"));
  EXPECT(shown.words_in("incident.line").contains("leader"));
  shown.click(shown.sentence("b leads in term 2"));
  EXPECT(shown.leader() == "b");
  EXPECT(shown.words_in("note.1").contains("down"));

  // Drag the playhead along the time axis.
  const Rect lanes = shown.region("incident.lanes");
  const Vec2 head = shown.region("incident.playhead").center();
  shown.drag({head, {lanes.x + lanes.w * 0.4F, head.y}});
  EXPECT(shown.leader() == "a");
  shown.drag({shown.region("incident.playhead").center(), {lanes.right() - 60, head.y}});
  EXPECT(shown.leader() == "b");
}

TEST_CASE("a drag over the lanes counts even if no picture was drawn during it") {
  Shown shown;
  shown.click(shown.sentence("a leads in term 1"));
  const Rect lanes = shown.region("incident.lanes");
  const Vec2 head = shown.region("incident.playhead").center();
  shown.quick_drag({head, {lanes.right() + 5, head.y}});
  EXPECT(shown.leader() == "b");

  // Enlarged, a drag beside the playhead scrolls.
  shown.click(shown.sentence("b leads in term 2"));
  const float before = shown.region("incident.playhead").center().x;
  shown.move({before, lanes.center().y});
  shown.wheel(1);
  const Vec2 beside{lanes.x + 100, lanes.center().y};
  shown.quick_drag({beside, beside + Vec2{30, 0}});
  EXPECT(std::abs(shown.region("incident.playhead").center().x - (before + 30)) < 2);
}

TEST_CASE("the rows of real logs say nothing about syncs") {
  std::vector<std::string> lines = crash();
  lines.push_back(logs::at(11, "b", R"("event":"appended","term":2,"log_term":2,"index":10)"));
  Shown shown({1280, 800}, lines);
  shown.drag({shown.region("incident.playhead").center(),
              {shown.region("incident.lanes").right() - 20, shown.region("incident.playhead").center().y}});
  shown.click("stage.rows");
  shown.draw(10, 0.25);
  const std::string words = shown.words_in("stage");
  EXPECT_MESSAGE(words.contains("\n10\n"), words);  // the heading of the last index
  EXPECT_MESSAGE(!words.contains("synced"), words);
}

TEST_CASE("a vote in flight can be reached with the keys") {
  Shown shown;
  shown.click(shown.sentence("b leads in term 2"));
  EXPECT(!shown.has("incident.vote.b.c"));
  shown.key(ImGuiKey_LeftArrow);
  EXPECT(shown.has("incident.vote.c.b"));
  shown.key(ImGuiKey_LeftArrow);
  REQUIRE(shown.has("incident.vote.b.c"));
  EXPECT(shown.leader().empty());
  shown.click("incident.vote.b.c");
  EXPECT(shown.words_in("incident.line").contains("asked_vote"));
  EXPECT(shown.has("incident.vote.b.c"));  // shows the log line, but does not move the playhead
  shown.key(ImGuiKey_RightArrow);
  shown.key(ImGuiKey_RightArrow);
  EXPECT(shown.leader() == "b");
  shown.key(ImGuiKey_LeftArrow, ImGuiMod_Shift);  // to the previous sentence, when a has stopped leading
  EXPECT(shown.leader().empty());
  shown.key(ImGuiKey_LeftArrow, ImGuiMod_Shift);
  EXPECT(shown.leader() == "a");
  shown.key(ImGuiKey_Home);
  EXPECT(shown.words_in("note.1") == "unknown\n");  // and no term
}

TEST_CASE("a member whose end is in no log is shown as unknown until it restarts") {
  std::vector<std::string> lines = logs::first_election("a");
  lines.push_back(logs::at(30, "b", R"("event":"started")"));
  lines.push_back(logs::at(40, "c", R"("event":"peer_up","peer":"b")"));
  Shown shown({1280, 800}, lines);
  const auto words = [&] { return shown.words_in("note.2"); };
  EXPECT(shown.words_in("incident.lanes").contains("down for at most 29 s"));
  shown.click(shown.sentence("b goes down, now or later."));
  EXPECT(words().contains("unknown"));
  EXPECT(!words().contains("down"));
  shown.click(shown.sentence("b restarts, after at most 29 s."));
  EXPECT(!words().contains("down"));
}

TEST_CASE("a partition is drawn only if both sides have logs, and a complaint always") {
  const auto frame_of = [](const std::vector<std::string>& complaints) {
    std::vector<std::string> lines;
    for (const std::string& pair : complaints) {
      const std::string self = pair.substr(0, 1);
      const std::string peer = R"(,"peer":")" + pair.substr(1) + '"';
      lines.push_back(logs::at(0, self, R"("event":"configuration","voters":["a","b","c"])"));
      lines.push_back(logs::at(15, self, R"("event":"peer_down","reason":"timeout")" + peer));
      lines.push_back(logs::at(30, self, R"("event":"peer_up")" + peer));
    }
    std::ranges::sort(lines);
    const logs::Account account = logs::account_of(lines);
    const logs::Moment moment = logs::Moments(account).at(account.history.end_us() - 10'000'000);
    return build_incident_frame(account.history, moment).frame;
  };
  const auto is_cut = [](const LinkView& link) { return link.cut; };
  const auto is_complaint = [](const Annotation& one) {
    return one.target.kind == Annotation::Target::Kind::Link;
  };
  for (const std::vector<std::string>& complaints :
       {std::vector<std::string>{"ab", "ac"}, {"ac"}, {"ac", "bc"}, {"ac", "bc", "ca", "cb"}}) {
    INFO(base::listed(complaints));
    const Frame frame = frame_of(complaints);
    const bool has_both_sides = complaints.size() == 4;
    EXPECT(frame.islands.size() == (has_both_sides ? 2 : 1));
    EXPECT(std::ranges::any_of(frame.links, is_cut) == has_both_sides);
    EXPECT(std::ranges::count_if(frame.annotations, is_complaint) == std::ssize(complaints));
  }
}

TEST_CASE("on a phone the stage can take the place of the text") {
  Shown shown({390, 664});
  EXPECT(shown.has("incident.story.0"));
  EXPECT(!shown.has("stage"));
  shown.click("incident.show_stage");
  EXPECT(!shown.has("incident.story.0"));
  const Rect stage = shown.region("stage");
  const std::vector<NotedText> all = shown.written();
  for (const char* name : {"a", "b", "c"}) {
    const Rect server = shown.region("incident.server." + std::string(name));
    EXPECT(server.y >= stage.y);
    EXPECT(server.bottom() <= stage.bottom());
  }
  shown.click("incident.words");
  EXPECT(shown.has("incident.story.0"));
}

TEST_CASE("on a phone in landscape nothing covers the text") {
  Shown shown({844, 390});
  const Rect why = shown.region("incident.why");
  const Rect story = shown.region("incident.story");
  EXPECT(why.h >= 80);
  EXPECT(story.h >= 80);
  EXPECT(story.bottom() <= 390);
  for (const char* other : {"incident.line", "incident.lanes", "incident.words", "incident.close"}) {
    INFO(other);
    EXPECT_FALSE(overlap(why, shown.region(other)));
    EXPECT_FALSE(overlap(story, shown.region(other)));
  }
  EXPECT_FALSE(overlap(why, story));
  shown.click("incident.show_stage");
  EXPECT(shown.region("stage").h >= 120);
}

TEST_CASE("long names are cut to the parts that distinguish them") {
  const auto shortened = [](const std::vector<std::string>& names) {
    std::vector<std::string> lines;
    lines.reserve(names.size());
    for (const std::string& name : names)
      lines.push_back(logs::at(1, name, R"("event":"leader","term":1)"));
    const logs::Account account = logs::account_of(lines);
    std::string all;
    for (std::uint32_t i = 0; i < names.size(); ++i) all += short_name(account.history, i) + " ";
    return all;
  };
  EXPECT(shortened({"n1", "n2"}) == "n1 n2 ");
  EXPECT(shortened({"etcd-0.example.com:2380", "etcd-1.example.com:2380"}) == "etcd-0 etcd-1 ");
  EXPECT(shortened({"consul-server-0", "consul-server-1"}) == "server-0 server-1 ");
  EXPECT(shortened({"10.20.30.11:8300", "10.20.30.12:8300"}) == "…30.11 …30.12 ");
  EXPECT(shortened({"10.0.0.1", "10.0.1.1"}) == "10.0.0.1 10.0.1.1 ");
  EXPECT(shortened({"8e9e05c52164694d", "8e9e05c5216469ff"}) == "…4694d …469ff ");
  EXPECT(shortened({"北京机房一号", "北京机房二号"}) == "…一号 …二号 ");
}

TEST_CASE("a long path does not hide the text of a quoted line") {
  Screen screen({1280, 800});
  const std::string folders = "/home/operator/incidents/2026-03-01/collected/from/all/machines/var/log/";
  screen.app().receive(make_incident(logs::Account(logs::read_lines(crash(), folders + "all.ndjson"))));
  screen.draw(3);
  const std::string words = screen.words_in("incident.why.0.line.0", screen.written());
  CAPTURE(words);
  EXPECT(words.contains("all.ndjson:"));
  EXPECT(words.contains("peer_down peer=a"));
}

TEST_CASE("unexplained errors are shown under a finding, and in a log without any event") {
  const std::string error = logs::time_at(12) + " [ERROR] audit: cannot write: permission denied";
  std::vector<std::string> lines = crash();
  lines.push_back(error);
  for (const std::vector<std::string>& log : {lines, std::vector{error}}) {
    Shown shown({1280, 1400}, log);
    const std::string words = shown.words_in("incident.unexplained.0");
    EXPECT(words.contains("cannot write"));
    EXPECT(words.contains("Only a guess"));
  }
}
