// Each mechanism of Raft is drawn on the stage, with the engine's own numbers.

#include <algorithm>
#include <functional>

#include "base/text.h"
#include "screen.h"
#include "support/test.h"
#include "viz/actions/offers.h"
#include "viz/actions/search_results.h"
#include "viz/frame/find.h"
#include "viz/frame/log_past.h"
#include "viz/frame/marks/callouts.h"
#include "viz/frame/message_words.h"
#include "viz/stage/shapes.h"

namespace raftarium::viz {
namespace {

// A paused screen that steps through a scenario. It shows what a playing one would, and no decision.
class MechanismScreen : public Screen {
 public:
  explicit MechanismScreen(const std::string& scenario) {
    REQUIRE(
        (scenario.starts_with("{") ? app().open_text("test.json", scenario) : app().open(scenario)).ok());
    app().set_playing(false);
    app().workbench().selection().guide.asked = true;
    draw(2);
  }

  // Goes on in small steps until `is_there` holds.
  void find(const std::function<bool(const Frame&)>& is_there, std::int64_t step_us = 2'000) {
    for (std::int64_t at = frame().time_us; !is_there(frame()); at += step_us) {
      REQUIRE_MESSAGE(at < 12'000'000, "it never happens");
      app().seek(at);
    }
    draw(40);
  }
  const MemberView& find_server(const std::function<bool(const MemberView&)>& is_it) {
    const auto first = [&](const Frame& now) { return std::ranges::find_if(now.members, is_it); };
    find([&](const Frame& now) { return first(now) != now.members.end(); });
    return *first(frame());
  }
  void find_label(const std::string& start) {
    find([&](const Frame& now) {
      return std::ranges::any_of(now.messages, [&](const MessageView& view) {
        return label_of(now, view).starts_with(start) && view.travelled > 0.4 && !view.doomed;
      });
    });
  }
  void select(raft::NodeId id) {
    app().workbench().selection().select(id);
    draw(2);
  }
  void select_labelled(const std::string& label) {
    for (const MessageView& view : frame().messages) {
      if (kept(label_of(frame(), view)) == label) app().workbench().selection().select_message(view.id);
    }
    draw(2);
  }
  std::string row(const std::string& name, const MemberView& member) {
    return words_in(name + "." + std::to_string(member.id.value()));
  }
  bool shows(const std::string& text) { return words_in("stage").contains(text); }
};

bool has_role(const MemberView& member, raft::Role role) { return member.status.soft_state.role == role; }

std::string five_servers(const std::string& cluster, const std::string& actions) {
  return R"({"raftarium": 8, "title": "Test", "seed": 1, "duration": "5s", "cluster": {"members": 5, )"
         R"("latency_min": "20ms", "latency_mean": "10ms")" +
         cluster + R"(}, "actions": [)" + actions + "]}";
}

}  // namespace

TEST_SUITE("mechanisms") {
  TEST_CASE("votes are counted, and the count stays a moment after the election") {
    MechanismScreen screen(five_servers(R"(, "pre_vote": false)", ""));
    screen.find_label("vote?");
    EXPECT(screen.shows("vote?"));
    EXPECT(screen.shows("1 of 5 votes"));
    EXPECT(screen.row("votes", screen.find_server([](const MemberView& m) {
      return m.status.votes_granted.size() == 2 && has_role(m, raft::Role::Candidate);
    })) == "2 of 5 votes\nS1\nS2\nS3\nS4\nS5\n");
    EXPECT(screen.row("votes", screen.find_server(is_leader)) == "3 of 5 votes\nS1\nS2\nS3\nS4\nS5\n");
    screen.app().seek(screen.frame().time_us + 500'000);
    screen.draw(3);
    EXPECT_FALSE(screen.shows("votes"));
  }

  TEST_CASE("a leader without a majority shows the votes that it had") {
    MechanismScreen screen(R"({"raftarium": 8, "title": "T", "duration": "5s",
      "cluster": {"members": 4, "pre_vote": false, "bugs": ["half_is_enough"]}})");
    const MemberView& leader = screen.find_server(is_leader);
    const Callout elected = callouts_of(screen.frame(), leader, {}).front();
    EXPECT(std::string_view(elected.text) == "2 of 4 votes");
    EXPECT(elected.tally.yes.count() == 2);
  }

  TEST_CASE("a pre-vote is only a question, without the colour of a term") {
    MechanismScreen screen(five_servers(R"(, "pre_vote": true)", ""));
    screen.find_label("pre-vote?");
    EXPECT(screen.shows("1 of 5 pre-votes"));
    EXPECT(screen.shows("term stays 0"));
    const raft::Message& question = screen.frame().messages.front().message;
    REQUIRE(question.term == raft::Term(1));
    EXPECT(color_of_message(dark_theme(), question) != term_fill(question.term));
  }

  TEST_CASE("a refused pre-vote has its reason at the voter, for as long as the asker waits") {
    MechanismScreen screen("partial_partition_mended");
    screen.find([](const Frame& now) { return standing_refusal(now, now.members[1]) != nullptr; });
    for (int i = 0; i < 10; ++i) {
      EXPECT(screen.words_in("ignores.2") == "ignores S1: still hears S3\n");
      EXPECT(screen.words_in("asking.1") == "term stays 1\n");
      screen.app().seek(screen.frame().time_us + 30'000);
      screen.draw(2);
    }
    MechanismScreen behind("impatient_with_prevote");
    const MemberView& voter = behind.find_server(
        [&](const MemberView& m) { return standing_refusal(behind.frame(), m) != nullptr; });
    EXPECT(behind.row("ignores", voter) == "refuses: S3's log is behind\n");
  }

  TEST_CASE("a rejected vote says why") {
    MechanismScreen split("split_vote");
    split.find_label("no: already voted");
    EXPECT(split.shows("no: already voted"));
    MechanismScreen behind("impatient_and_behind");
    behind.click("controls");  // beside the Story, the label is brief
    behind.find_label("no: your log is behind");
    behind.select_labelled("no: your log is behind");  // another message leads
    EXPECT(behind.words_in("stage.leading") == "no: your log is behind\n");
  }

  TEST_CASE("the copies of a write are counted until it commits") {
    MechanismScreen screen(five_servers("", R"({"at": "2s", "do": "put", "key": "x", "value": "8"})"));
    screen.find_label("append x=8");
    EXPECT(screen.words_in("cargo") == "x=8\n");
    EXPECT(screen.shows("1 of 5 confirm x=8"));
    screen.find([](const Frame& now) { return current_leader(now)->entries.back().committed; });
    EXPECT(screen.row("copies", *current_leader(screen.frame())) ==
           "3 of 5 confirm x=8\nS1\nS2\nS3\nS4\nS5\n");
  }

  TEST_CASE("a partition's side without a majority says so") {
    MechanismScreen screen("split_brain");
    screen.find([](const Frame& now) { return now.islands.size() == 2; });
    EXPECT(screen.words_in("cut.label") == "minority: 2 of 5\n");
    EXPECT_FALSE(screen.has("region.label"));
    const Vec2 label = screen.region("cut.label").center();
    EXPECT(distance_to(label, screen.region("region.0")) < distance_to(label, screen.region("region.1")));
    EXPECT(label_of_region(screen.frame(), screen.frame().islands[1]).title == "majority: 3 of 5");
    Frame frame = screen.frame();
    frame.members.back().process = Process::Crashed;
    EXPECT(label_of_region(frame, frame.islands[1]).title == "only 2 of 5 running here");
    EXPECT_FALSE(label_of_region(frame, frame.islands[1]).can_commit);
    EXPECT(label_of_region(frame, frame.islands[0]).is_stuck);
    frame.configuration.voters_outgoing = frame.islands[0];
    for (MemberView& member : frame.members) member.status.conf_state.voters = frame.islands[0];
    EXPECT(label_of_region(frame, frame.islands[0]).title ==
           "majority: 2 of 2");  // as its own leader counts
    for (MemberView& member : frame.members) member.status.soft_state.role = raft::Role::Follower;
    EXPECT(label_of_region(frame, frame.islands[0]).title == "no joint majority: 2 of 2 old, 2 of 5 new");
    EXPECT_FALSE(label_of_region(frame, frame.islands[0]).is_stuck);
  }

  TEST_CASE("a leader without a majority shows its tally and its countdown, with nothing selected") {
    MechanismScreen screen("leader_checks_quorum");
    const MemberView& leader = screen.find_server([](const MemberView& m) { return m.leads_minority; });
    REQUIRE(leader.step_down.has_value());
    const std::int64_t left_us = leader.step_down.value_or(StepDownCountdown{}).left_us;
    EXPECT(screen.row("check_quorum", leader) ==
           "CheckQuorum: steps down in " + std::to_string((left_us + 999) / 1000) + " ms\n");
    EXPECT(screen.row("heard", leader).starts_with("1 of 3 still reply"));
    screen.find([](const Frame& now) { return !is_leader(now.members.front()); });
    EXPECT(screen.words_in("check_quorum.1") == "no majority: steps down\n");
  }

  TEST_CASE("the countdown ends when the leader steps down, whenever its majority was lost") {
    for (int at_ms = 1000; at_ms < 1320; at_ms += 7) {
      for (const char* fault : {"crash", "isolate"}) {
        INFO(fault, " at ", at_ms, " ms");
        std::string actions = R"({"at": "1ms", "do": "timeout", "node": "S1"})";
        for (const char* node : {"S3", "S4", "S5"})
          actions +=
              base::text(R"(, {"at_ms": )", at_ms, R"(, "do": ")", fault, R"(", "node": ")", node, "\"}");
        lab::Timeline timeline(
            lab::parse_scenario("t.json", five_servers(R"(, "check_quorum": true)", actions)).value());
        timeline.run_until(at_ms * 1000 + 1);
        const StepDownCountdown said =
            build_frame(timeline).members.front().step_down.value_or(StepDownCountdown{});
        const std::int64_t end_us = timeline.now_us() + said.left_us;
        const auto leads = [&] {
          return timeline.world().member(raft::NodeId(1)).node().role() == raft::Role::Leader;
        };
        timeline.run_until(end_us - 1);
        EXPECT((leads() || said.may_be_sooner));
        timeline.run_until(end_us + 1);
        EXPECT_FALSE(leads());
      }
    }
  }

  TEST_CASE("a cut in one direction is marked on its links, and the ring stays whole") {
    const std::string cuts =
        R"({"at": "1ms", "do": "timeout", "node": "S1"}, {"at": "1s", "do": "isolate", "node": "S1"},
                                {"at": "1010ms", "do": "heal", "from": "S1", "to": "S2"})";
    MechanismScreen screen(five_servers("", cuts));
    screen.find([](const Frame& now) { return now.islands.size() == 2; });
    EXPECT(screen.has("region.box.1"));
    screen.find([](const Frame& now) { return now.time_us > 1'010'000; });
    EXPECT((screen.frame().islands.size() == 2 && !screen.has("region.box.0") && !screen.has("cut.0")));
    EXPECT(screen.words_in("one_way.1") == "can send, but not receive\n");
  }

  TEST_CASE("a request for votes has its label on the way to a running server") {
    MechanismScreen screen(five_servers(
        R"(, "pre_vote": false, "check_quorum": false)",
        R"({"at": "1ms", "do": "crash", "node": "S1"}, {"at": "10ms", "do": "timeout", "node": "S3"})"));
    screen.find_label("vote?");
    for (const MessageView& view : screen.frame().messages) {
      if (screen.region("stage.leading")
              .contains(screen.region(base::text("message.", view.id)).center())) {
        EXPECT(view.message.to != raft::NodeId(1));
        return;
      }
    }
    FAIL("no message has the label");
  }

  TEST_CASE("a read that waits behind a write has the tally") {
    MechanismScreen screen(
        five_servers(R"(, "check_quorum": false)", R"({"at": "1ms", "do": "timeout", "node": "S1"},
      {"at": "1s", "do": "isolate", "node": "S1"}, {"at": "1s", "do": "put", "key": "x", "value": "8", "through": "S1"},
      {"at": "1010ms", "do": "read", "key": "x", "through": "S1"})"));
    const MemberView& leader =
        screen.find_server([](const MemberView& m) { return m.read_round.has_value(); });
    EXPECT(screen.row("read", leader).starts_with("1 of 5 confirm the leader"));
    EXPECT_FALSE(screen.has("copies.1"));
  }

  TEST_CASE("a ReadIndex round is counted, and the client gets the value") {
    MechanismScreen screen(five_servers("", R"({"at": "1ms", "do": "timeout", "node": "S1"},
                                               {"at": "2s", "do": "put", "key": "x", "value": "8"},
                                               {"at": "3s", "do": "read", "key": "x"})"));
    const MemberView& leader =
        screen.find_server([](const MemberView& m) { return m.read_round.has_value(); });
    EXPECT(screen.row("read", leader) == "1 of 5 confirm the leader\nS1\nS2\nS3\nS4\nS5\n");
    const std::string id = std::to_string(leader.id.value());
    const auto ticks = [&] {
      return base::text(int{screen.has("read_note.done." + id)}, int{screen.has("read.done." + id)},
                        int{screen.has("read_apply.done." + id)});
    };
    EXPECT(screen.row("read_note", leader) == "ReadIndex: note commit index 2\n");
    EXPECT(screen.row("read_apply", leader) == "wait until 2 is applied\n");
    EXPECT(ticks() == "100");
    screen.find_label("still leader?");
    EXPECT(screen.shows("still leader?"));
    screen.find([](const Frame& now) { return !current_leader(now)->read_round; }, 100);
    EXPECT(screen.shows("3 of 5 confirm the leader"));
    screen.find([](const Frame& now) { return !now.requests.back().open; });
    EXPECT(ticks() == "111");
    EXPECT(screen.words_in("client") == "Client read\nx=8\n");
  }

  TEST_CASE("the client offers Write and Read, and a search for readindex offers that read first") {
    for (const Vec2 size : {Vec2{1280, 800}, Vec2{390, 664}}) {
      MechanismScreen screen(five_servers("", ""));
      screen.resize(size);
      screen.draw(3);
      EXPECT(screen.has("stage.add_server"));
      screen.click(size.x > 500 ? "stage.write" : "client");
      screen.click("stage.read");
      REQUIRE(screen.frame().requests.size() == 2);
      EXPECT(screen.frame().requests.front().text == "write x=1");
      EXPECT(screen.frame().requests.back().text == "read x (ReadIndex)");
      Chrome chrome;
      chrome.settings.kind = SettingsAccess::Kind::All;
      const std::vector<PaletteLine> lines = palette_lines(screen.frame(), chrome, {});
      EXPECT(search_results(lines, "readindex", SearchPurpose::Command, chrome, {}).all.at(0).line.name ==
             "client.read");
    }
  }

  TEST_CASE("a phone with seven servers has room for a read's steps and the countdown, whoever leads") {
    for (int run = 0; run < 8; ++run) {
      const auto seat = static_cast<std::size_t>(run / 2);
      const std::string id = std::to_string(seat + 1);
      INFO("S", id, std::string(run % 2 == 0 ? " in the ring" : " in the rows"));
      MechanismScreen screen(base::text(
          R"({"raftarium": 8, "title": "T", "duration": "3s", "cluster": {"members": 7}, "actions": [)",
          R"({"at": "1ms", "do": "timeout", "node": "S)", id, R"("},
             {"at": "500ms", "do": "read", "key": "x", "through": "leader"},
             {"at": "1s", "do": "isolate", "node": "leader"}]})"));
      screen.resize({390, 844});
      screen.app().workbench().selection().stage.rows = run % 2 == 1;
      screen.app().seek(500'000);
      screen.find([&](const Frame& now) { return now.members[seat].read_round.has_value(); }, 500);
      EXPECT((screen.has("read_note." + id) && screen.has("read." + id) && screen.has("read_apply." + id)));
      screen.find([&](const Frame& now) { return now.members[seat].leads_minority; });
      EXPECT((screen.has("heard." + id) && screen.has("check_quorum." + id)));
    }
  }

  TEST_CASE("a stale value is marked at the client") {
    MechanismScreen screen("stale_read");
    screen.find([](const Frame& now) { return std::ranges::any_of(now.requests, &RequestView::stale); });
    EXPECT(screen.words_in("client").starts_with("Client: stale read\n"));
    EXPECT(screen.shows("local read"));
    EXPECT(screen.words_in("stale.1") == "stale read: x=1, should be x=2\n");
    for (const lab::StoryLine& line : screen.frame().story) EXPECT(!line.why.contains("may be stale"));
  }

  TEST_CASE("a lease drains once the leader is cut off, and ends when the core's does") {
    MechanismScreen screen(five_servers(R"(, "check_quorum": true, "lease_reads": true)",
                                        R"({"at": "2s", "do": "isolate", "node": "leader"})"));
    screen.app().seek(2'010'000);
    screen.draw(3);
    const MemberView& leader = *current_leader(screen.frame());
    REQUIRE(leader.lease.has_value());
    const raft::NodeId id = leader.id;
    const std::int64_t ends_us = screen.frame().time_us + leader.lease->left_us;
    EXPECT(screen.row("lease", leader).starts_with("lease: "));
    screen.app().seek(ends_us - 100);
    EXPECT(find_member(screen.frame(), id)->lease.value_or(LeaseView{}).left_us == 100);
    screen.app().seek(ends_us + 100);
    EXPECT(find_member(screen.frame(), id)->lease.value_or(LeaseView{}).left_us == 0);
  }

  TEST_CASE("a badge is named in words, and a rejected probe is forgotten once the log matches") {
    MechanismScreen slow("slow_disk");
    EXPECT(slow.row("fault", slow.find_server([](const MemberView& m) {
      return m.disk.sync_min_us > 0;
    })) == "slow disk\n");
    MechanismScreen figure("figure_7");
    const raft::NodeId id =
        figure.find_server([](const MemberView& m) { return !m.past.probes.empty(); }).id;
    figure.find(
        [&](const Frame& now) { return find_member(now, id)->entries.back().term == raft::Term(8); });
    EXPECT(find_member(figure.frame(), id)->past.probes.empty());
  }

  TEST_CASE("a rejected probe is forgotten once another leader is elected") {
    lab::History history{
        {{.node = raft::NodeId(2), .term = raft::Term(2), .from_event = 7, .voters = 0b110}}, {}};
    history.log_changes.push_back(
        {lab::LogChange::Kind::ProbeRejected, 0, 5, raft::NodeId(1), raft::Index(1), raft::Index(1)});
    const auto probes_at = [&](std::uint64_t event) {
      Frame frame;
      frame.members.resize(2);
      frame.event = event;
      add_log_past(history, frame);
      return frame.members.front().past.probes.size();
    };
    EXPECT(probes_at(6) == 1);
    EXPECT(probes_at(7) == 0);
  }

  TEST_CASE("a reply waits for the sync beside its server") {
    MechanismScreen screen(five_servers(R"(, "sync_min": "15ms")", ""));
    const MemberView& follower = screen.find_server([](const MemberView& m) {
      return !m.held_replies.empty() && m.held_replies.back().type == raft::MessageType::MsgAppResp;
    });
    EXPECT(screen.row("sync", follower).starts_with("reply waits for fsync"));
  }

  TEST_CASE("a RequestVote waits for the sync beside its candidate, whose timer stands still") {
    MechanismScreen screen(five_servers(R"(, "pre_vote": false, "sync_min": "50ms")",
                                        R"({"at": "1ms", "do": "timeout", "node": "S1"})"));
    const MemberView& candidate = screen.find_server([](const MemberView& m) { return m.timer_waits; });
    const std::int64_t left_us = candidate.timer_left_us;
    EXPECT(screen.row("sync", candidate).contains("for fsync"));
    screen.click("stage.disks");  // without them, there is room for the whole text
    screen.finish_gliding();
    EXPECT(screen.row("sync", screen.frame().members.front()).starts_with("requests wait for fsync"));
    EXPECT(screen.frame().story.back().why.ends_with("Its RequestVote waits for the sync."));
    screen.app().seek(45'000);
    EXPECT(screen.frame().messages.empty());
    EXPECT(screen.frame().members.front().timer_left_us == left_us);
    EXPECT(screen.frame().next == "S1 sends RequestVote once its term is on disk.");
  }

  TEST_CASE("without lease_reads, neither the stage nor the menu promises a lease") {
    for (const bool is_on : {false, true}) {
      MechanismScreen screen(five_servers(is_on ? R"(, "lease_reads": true)" : "",
                                          R"({"at": "2s", "do": "read", "key": "x", "mode": "lease"})"));
      screen.app().seek(2'010'000);
      EXPECT(current_leader(screen.frame())->lease.has_value() == is_on);
      const auto offers = client_offers(screen.frame(), raft::kNone);
      EXPECT(std::ranges::none_of(offers, [](const Offer& offer) {
               return offer.label.ends_with("(leases are off)");
             }) == is_on);
    }
  }

  TEST_CASE("a snapshot's progress only grows until it is installed") {
    MechanismScreen screen("snapshot_catch_up");
    const MemberView& receiver =
        screen.find_server([](const MemberView& m) { return m.snapshot_transfer.has_value(); });
    const raft::NodeId id = receiver.id;
    const raft::Index index = receiver.snapshot_transfer->index;
    EXPECT(screen.row("incoming", receiver) == "receiving a snapshot\n");
    for (const lab::StoryLine& line : screen.frame().story) EXPECT(!line.what.contains("vvvv"));
    double share = 0;
    screen.find([&](const Frame& now) {
      const auto& transfer = find_member(now, id)->snapshot_transfer;
      if (transfer) EXPECT(transfer->share >= std::exchange(share, transfer->share));
      return !transfer;
    });
    EXPECT(share > 0.8);
    EXPECT(find_member(screen.frame(), id)->snapshot_index == index);
  }

  TEST_CASE("a learner catches up, and a joint configuration counts two majorities") {
    MechanismScreen joining("joining_members");
    joining.find([](const Frame& now) {
      const auto is_behind = [&](const raft::ProgressView& peer) {
        return peer.is_learner && peer.match.is_zero();
      };
      const MemberView* leader = current_leader(now);
      return leader != nullptr && !leader->status.hard_state.commit.is_zero() &&
             std::ranges::any_of(leader->status.progress, is_behind);
    });
    EXPECT(joining.shows("catching up"));
    MechanismScreen joint("joint_replacement");
    joint.find([](const Frame& now) { return !now.configuration.voters_outgoing.empty(); });
    joint.find([](const Frame& now) { return !current_leader(now)->entries.back().committed; });
    EXPECT(joint.shows("\nold\nS1\n"));
    EXPECT(joint.shows("\nnew\nS"));
  }
}

}  // namespace raftarium::viz
