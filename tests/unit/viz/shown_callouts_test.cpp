// Which callouts a server has, without a screen.

#include "viz/actions/shown_callouts.h"

#include <string>

#include "sample_frame.h"
#include "support/test.h"

namespace raftarium::viz {
namespace {

// S2 is a candidate with its own vote.
struct CalloutCase {
  Frame frame = sample_frame();
  Guidance guide;
  DecisionMark step;
  CalloutContext context{frame, guide};
  MemberView& candidate = frame.members[1];

  CalloutCase() {
    raft::Status& status = candidate.status;
    for (const MemberView& member : frame.members) status.conf_state.voters.push_back(member.id);
    status.soft_state.role = raft::Role::Candidate;
    status.hard_state.vote = candidate.id;
    status.votes_granted = {candidate.id};
  }
  void step_at(std::uint64_t server) {
    step.server = raft::NodeId(server);
    context.decision = &step;
  }
  std::string shown(std::size_t server = 2) const {
    std::string rows;
    for (const Callout& row : shown_callouts(context, frame.members.at(server - 1)))
      rows += (rows.empty() ? "" : "; ") + kept(row.text);
    return rows;
  }
};

}  // namespace

TEST_SUITE("shown callouts") {
  TEST_CASE("a tally is shown while time runs, and in a step only if that is about its server") {
    CalloutCase one;
    EXPECT(one.shown() == "1 of 5 votes");
    one.step_at(4);
    EXPECT(one.shown() == "");
    one.step_at(2);
    one.step.gist.tag = "times out";
    EXPECT(one.shown() == "times out; 1 of 5 votes");
  }

  TEST_CASE("a selected server's vote is quiet beside a tag that has nothing to do with it") {
    CalloutCase one;
    one.context.is_selected = true;
    one.step_at(2);
    one.step.gist.tag = "has just crashed";
    const auto tone_of_vote = [&] {
      for (const Callout& row : shown_callouts(one.context, one.candidate)) {
        if (row.kind == Callout::Kind::Vote) return row.tone;
      }
      return Callout::Tone::Harm;
    };
    EXPECT(tone_of_vote() == Callout::Tone::Quiet);
    one.step.turns_on_vote = true;
    EXPECT(tone_of_vote() == Callout::Tone::Normal);
  }

  TEST_CASE("a step's own tally replaces the server's") {
    CalloutCase one;
    one.step_at(2);
    one.step.tally =
        tally_of(one.candidate.status.conf_state, [](raft::NodeId id) { return id.value() <= 3; });
    one.step.tally_title = "votes";
    EXPECT(one.shown() == "3 of 5 votes");
  }

  TEST_CASE("a selected server shows its variables, except the values that the rows have") {
    CalloutCase one;
    one.context.is_selected = true;
    one.context.values = "x=2";
    EXPECT(one.shown() == "1 of 5 votes; votedFor S2; state: x=2");
    one.context.in_rows = true;
    one.guide.plain = true;
    EXPECT(one.shown() == "1 of 5 votes; voted for S2");
  }

  TEST_CASE("harm comes first, and only a selected server has more than three rows") {
    CalloutCase one;
    one.step_at(2);
    one.step.gist.tag = "times out";
    one.context.loss = "overwritten";
    one.candidate.harm.value = "x=9";
    EXPECT(one.shown() == "state: x=9; overwritten; times out");
    one.context.is_selected = true;
    EXPECT(one.shown() == "state: x=9; overwritten; times out; 1 of 5 votes; votedFor S2");
  }

  TEST_CASE("two servers both state their harm, and of three only the deciding one does") {
    CalloutCase one;
    one.frame.members[3].harm.note = one.frame.members[4].harm.note = "differs";
    EXPECT(one.shown(4) + ", " + one.shown(5) == "differs, differs");
    one.candidate.harm.note = "differs";
    one.step_at(5);
    EXPECT(one.shown(2) + ", " + one.shown(4) + ", " + one.shown(5) == ", , differs");
  }

  TEST_CASE("in a game, nothing gives an answer away") {
    CalloutCase one;
    one.frame.player = one.candidate.id;
    one.context.is_selected = true;
    EXPECT(one.shown() == "you");
  }
}

}  // namespace raftarium::viz
