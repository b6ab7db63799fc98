// Each mechanism of Raft is drawn on the stage, with the engine's own numbers.

#include <algorithm>
#include <functional>

#include "screen.h"
#include "support/test.h"
#include "viz/actions/offers.h"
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
    const auto first = [&](const Frame& now) {
      return std::find_if(now.members.begin(), now.members.end(), is_it);
    };
    find([&](const Frame& now) { return first(now) != now.members.end(); });
    return *first(frame());
  }
  void find_label(const std::string& start) {
    find([&](const Frame& now) {
      return std::any_of(now.messages.begin(), now.messages.end(), [&](const MessageView& view) {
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
  bool shows(const std::string& text) { return words_in("stage").find(text) != std::string::npos; }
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
    screen.select(screen.frame().messages.front().message.from);
    EXPECT(screen.shows("only asking"));
    const raft::Message& question = screen.frame().messages.front().message;
    REQUIRE(question.term == raft::Term(1));
    EXPECT(color_of_message(dark_theme(), question) != term_fill(question.term));
  }

  TEST_CASE("a rejected vote says why") {
    MechanismScreen split("split_vote");
    split.find_label("no: already voted");
    EXPECT(split.shows("no: already voted"));
    MechanismScreen behind("impatient_and_behind");
    behind.find_label("no: your log is behind");
    behind.select_labelled("no: your log is behind");  // another message leads
    EXPECT(behind.words_in("stage.leading") == "no: your log is behind\n");
  }

  TEST_CASE("the copies of a write are counted until it commits") {
    MechanismScreen screen(five_servers("", R"({"at": "2s", "do": "put", "key": "x", "value": "8"})"));
    screen.find_label("append x=8");
    EXPECT(screen.shows("append x=8"));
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

  TEST_CASE("CheckQuorum shows who has been heard, and the time left") {
    MechanismScreen screen("leader_checks_quorum");
    const MemberView& leader = screen.find_server([](const MemberView& m) {
      const auto heard = [&](const raft::ProgressView& peer) {
        return peer.id != m.id && peer.recent_active;
      };
      return m.leads_minority && std::none_of(m.status.progress.begin(), m.status.progress.end(), heard);
    });
    EXPECT_FALSE(screen.shows("CheckQuorum"));
    const raft::NodeId id = leader.id;
    const std::int64_t left_us = leader.timer_left_us;
    screen.select(id);
    EXPECT(screen.row("check_quorum", *find_member(screen.frame(), id)) ==
           "CheckQuorum in " + std::to_string((left_us + 999) / 1000) + " ms\n");
    EXPECT(screen.row("heard", *find_member(screen.frame(), id)).starts_with("1 of 3 replied"));
  }

  TEST_CASE("a ReadIndex round is counted, and the client gets the value") {
    MechanismScreen screen(five_servers("", R"({"at": "2s", "do": "put", "key": "x", "value": "8"},
                                               {"at": "3s", "do": "read", "key": "x"})"));
    const MemberView& leader =
        screen.find_server([](const MemberView& m) { return m.read_round.has_value(); });
    EXPECT(screen.row("read", leader) == "1 of 5 confirm the leader\nS1\nS2\nS3\nS4\nS5\n");
    screen.find_label("still leader?");
    EXPECT(screen.shows("still leader?"));
    screen.find([](const Frame& now) { return !now.requests.back().open; });
    EXPECT(screen.shows("ReadIndex 2 confirmed"));
    EXPECT(screen.words_in("client") == "Client read\nx=8\n");
  }

  TEST_CASE("a stale value is marked at the client") {
    MechanismScreen screen("stale_read");
    screen.find([](const Frame& now) {
      return std::any_of(now.requests.begin(), now.requests.end(),
                         [](const RequestView& read) { return read.stale; });
    });
    EXPECT(screen.words_in("client").starts_with("Client: stale read\n"));
    EXPECT(screen.shows("local read"));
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
    const lab::History history{
        {{.node = raft::NodeId(2), .term = raft::Term(2), .from_event = 7, .voters = 0b110}},
        {{lab::LogChange::Kind::ProbeRejected, 0, 5, raft::NodeId(1), raft::Index(1), raft::Index(1)}}};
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
    EXPECT(screen.row("sync", candidate).starts_with("requests wait for fsync"));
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
      EXPECT(std::none_of(offers.begin(), offers.end(), [](const Offer& offer) {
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
    for (const lab::StoryLine& line : screen.frame().story)
      EXPECT(line.what.find("vvvv") == std::string::npos);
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
             std::any_of(leader->status.progress.begin(), leader->status.progress.end(), is_behind);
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
