// Conflicting log entries, in constructed frames and in scenarios with known conflicts.

#include "viz/frame/conflicts.h"

#include "screen.h"
#include "support/test.h"
#include "viz/frame/find.h"

namespace raftarium::viz {
namespace {

using raft::Index;
using raft::NodeId;
using raft::Term;

// A member's log: the terms of its entries from index 1 on, of which the first `commit` are committed.
struct Log {
  std::vector<std::uint64_t> terms;
  std::uint64_t commit = 0;
};

Frame frame_of(const std::vector<Log>& logs) {
  Frame frame;
  for (const Log& log : logs) {
    MemberView member;
    member.id = NodeId(frame.members.size() + 1);
    for (std::size_t i = 0; i < log.terms.size(); ++i)
      member.entries.push_back({Term(log.terms[i]), Index(i + 1), "x=1", i < log.commit});
    frame.members.push_back(std::move(member));
  }
  return frame;
}

void lead(Frame& frame, std::size_t member, std::uint64_t term) {
  frame.members[member].status.soft_state.role = raft::Role::Leader;
  frame.members[member].status.hard_state.term = Term(term);
}

Conflict at(const Frame& frame, std::size_t member, std::uint64_t index) {
  return conflict_of(frame, *entry_at(frame.members[member], Index(index)));
}

}  // namespace

TEST_SUITE("conflicts") {
  TEST_CASE(
      "an entry that differs from a committed one is in conflict; an equal one is not, whichever "
      "member has it") {
    Frame frame = frame_of({{{1, 2}, 2}, {{1, 2}, 0}, {{1, 1}, 1}, {{1}, 1}});
    frame.members[1].process = Process::Crashed;
    EXPECT(at(frame, 0, 2) == Conflict::None);
    // Does not know that it is committed, but has the same entry.
    EXPECT(at(frame, 1, 2) == Conflict::None);
    EXPECT(at(frame, 2, 2) == Conflict::WithCommitted);
    for (std::size_t member = 0; member < 4; ++member) EXPECT(at(frame, member, 1) == Conflict::None);
    lead(frame, 2, 7);  // the committed entry counts more than the leader's
    EXPECT(at(frame, 2, 2) == Conflict::WithCommitted);
    EXPECT(at(frame, 1, 2) == Conflict::None);
  }

  TEST_CASE("two different committed entries at one index are both in conflict") {
    const Frame frame = frame_of({{{1, 2}, 2}, {{1, 2}, 1}, {{1, 3}, 2}});
    for (std::size_t member = 0; member < 3; ++member)
      EXPECT(at(frame, member, 2) == Conflict::WithCommitted);
  }

  TEST_CASE("entries of one term with different contents are different") {
    Frame frame = frame_of({{{1, 2}, 2}, {{1, 2}, 2}});
    EXPECT(at(frame, 0, 2) == Conflict::None);
    frame.members[1].entries[1].data = base::Bytes("else");
    EXPECT(at(frame, 0, 2) == Conflict::WithCommitted);
    EXPECT(at(frame, 1, 2) == Conflict::WithCommitted);
  }

  TEST_CASE("without a committed entry the leader's log counts, and without a leader the majority") {
    Frame frame = frame_of({{{1, 4}, 1}, {{1, 4}, 1}, {{1, 4, 4}, 1}, {{1, 2, 3}, 1}, {{1}, 1}});
    EXPECT(at(frame, 0, 2) == Conflict::None);
    EXPECT(at(frame, 3, 2) == Conflict::WithOthers);
    EXPECT(at(frame, 2, 3) == Conflict::WithOthers);  // one against one: both are marked
    EXPECT(at(frame, 3, 3) == Conflict::WithOthers);
    lead(frame, 3, 5);
    EXPECT(at(frame, 0, 2) == Conflict::WithLeader);
    EXPECT(at(frame, 2, 3) == Conflict::WithLeader);
    EXPECT(at(frame, 3, 2) == Conflict::None);
    EXPECT(at(frame, 3, 3) == Conflict::None);
  }

  TEST_CASE("two different committed entries at one index are marked in every row of the log matrix") {
    Screen screen;
    REQUIRE(screen.app().open("blank_return").ok());
    screen.app().set_playing(false);
    screen.app().seek(1'700'000);
    screen.draw(2);
    for (const MemberView& member : screen.frame().members) {
      const EntryView* third = entry_at(member, Index(3));
      CAPTURE(member.id);
      if (third != nullptr) EXPECT(screen.has("conflict." + std::to_string(member.id.value()) + ".3"));
      EXPECT_FALSE(screen.has("conflict." + std::to_string(member.id.value()) + ".1"));
    }
  }

  TEST_CASE(
      "figure 7: entries of most logs are not marked, and after an election those of the leader are not") {
    Screen screen;
    REQUIRE(screen.app().open("figure_7").ok());
    screen.app().set_playing(false);
    screen.app().look_as("tab=logs");
    const auto marked = [&] {
      std::string all;
      for (const MemberView& member : screen.frame().members) {
        for (const EntryView& entry : member.entries) {
          const std::string place =
              std::to_string(member.id.value()) + "." + std::to_string(entry.index.value());
          if (screen.has("conflict." + place)) all += place + " ";
        }
      }
      return all;
    };
    screen.app().seek(150'000);
    screen.draw(2);
    // The eleventh entry of the figure exists in three versions, each at one member.
    EXPECT(marked() == "4.11 5.11 6.6 6.7 7.4 7.5 7.6 7.7 7.8 7.9 7.10 7.11 ");
    screen.app().seek(200'000);
    while (current_leader(screen.frame()) == nullptr) screen.app().seek(screen.frame().time_us + 1'000);
    screen.draw(2);
    EXPECT_FALSE(screen.has("log.1.11"));  // the paper's leader appends no no-op entry
    EXPECT(marked() == "4.11 5.11 6.6 6.7 7.4 7.5 7.6 7.7 7.8 7.9 7.10 7.11 ");
    screen.app().seek(3'000'000);
    screen.draw(2);
    EXPECT(marked().empty());
  }
}

}  // namespace raftarium::viz
