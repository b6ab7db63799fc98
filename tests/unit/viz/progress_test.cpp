// Descriptions of what a leader sends next, and of the next event.

#include "viz/frame/progress.h"

#include "lab/scenario/scenario.h"
#include "sample_frame.h"
#include "screen.h"
#include "support/test.h"
#include "viz/frame/next.h"

namespace raftarium::viz {

using raft::Index;

TEST_SUITE("progress") {
  TEST_CASE("what a leader sends next is named: an entry, one that is still to come, or a snapshot") {
    Frame frame = sample_frame();
    MemberView& leader = frame.members[2];  // entries 1 to 9
    raft::ProgressView& progress = leader.status.progress[3];
    progress.next = Index(9);
    EXPECT(next_for(leader, progress) == "entry 9, x=8");
    progress.next = Index(8);
    leader.entries[7].kind = EntryView::Kind::NoOp;
    EXPECT(next_for(leader, progress) == "entry 8, a no-op");
    progress.next = Index(10);
    EXPECT(next_for(leader, progress) == "entry 10, once it exists");
    leader.status.first_index = Index(4);
    progress.next = Index(3);
    EXPECT(next_for(leader, progress) == "a snapshot, because entry 3 has been compacted");
    progress.state = raft::ProgressState::Snapshot;
    progress.pending_snapshot = Index(3);
    progress.next = Index(4);
    EXPECT(next_for(leader, progress) == "entry 4, when the snapshot up to 3 has arrived");
  }

  TEST_CASE("the next event is described while time is paused, and is the one that happens") {
    Screen screen;
    REQUIRE(screen.app().open("first_election").ok());
    screen.app().set_playing(false);
    for (const std::int64_t time_us : {0, 400'000, 900'000}) {
      screen.app().seek(time_us);
      screen.draw(2);
      REQUIRE(screen.frame().ahead.has_value());
      const lab::Upcoming ahead = *screen.frame().ahead;
      const std::string words = kept(ahead_in_words(screen.frame()));
      EXPECT(words.contains(ahead.told));
      EXPECT(screen.words_in("panel.story").contains(words));
      const std::uint64_t before = screen.frame().event;
      screen.type(">");
      EXPECT(screen.frame().event == before + 1);
      EXPECT(screen.frame().time_us == ahead.time_us);
      if (!screen.frame().story.empty() && screen.frame().story.back().event == before + 1)
        EXPECT(ahead.told.contains(screen.frame().story.back().what));
    }
  }
}

}  // namespace raftarium::viz
