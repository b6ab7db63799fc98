// The parts of the screen must agree at every moment. Looks at every member at ten moments of each built-in scenario.

#include <algorithm>
#include <string>
#include <utility>

#include "embedded/scenarios.h"
#include "lab/scenario/scenario.h"
#include "screen.h"
#include "support/seeds.h"
#include "support/test.h"
#include "viz/frame/conflicts.h"
#include "viz/frame/find.h"
#include "viz/frame/quorum.h"

namespace raftarium::viz {
namespace {

constexpr int kMoments = 10;

bool says(const std::string& words, std::string_view what) { return words.contains(what); }

// All texts about one member, and those about the whole cluster.
struct Said {
  std::string sheet;   // in the inspector
  std::string stage;   // warnings next to the member
  std::string timers;  // the last line of the story
};

Said said_of(Screen& screen, raft::NodeId id) {
  const int digit = static_cast<int>(id.value() % 10);
  screen.quick_key(static_cast<ImGuiKey>(ImGuiKey_0 + digit),
                   id.value() < 10 ? ImGuiKey_None : ImGuiMod_Shift);
  REQUIRE(screen.view("selected") == std::to_string(id.value()));
  const std::vector<NotedText> all = screen.written();
  const std::string troubles = "troubles." + std::to_string(id.value());
  return {screen.words_in("panel.inspector", all),
          screen.has(troubles) ? screen.words_in(troubles, all) : "", screen.frame().next};
}

void hold_quorums_together(const Frame& frame, const MemberView& member, const Said& said) {
  const std::string name = "S" + std::to_string(member.id.value());
  const bool minority = says(said.sheet, "of a minority: cannot commit");
  // The stage leaves the warnings out if neighbours are too close.
  if (!said.stage.empty()) EXPECT(says(said.stage, "majority") == minority);
  EXPECT(minority == (is_leader(member) && member.process == Process::Running && member.leads_minority));
  const std::string reached = kept(with_need(reached_by(frame, member)));
  if (minority) EXPECT(says(said.sheet, reached));
  if (says(said.timers, name + " reaches")) EXPECT(says(said.timers, name + " reaches " + reached));
  if (says(said.timers, name + " sends heartbeats")) EXPECT_FALSE(minority);
  EXPECT_FALSE(says(said.timers, "heard so far"));
}

// With nothing selected, the inspector shows the whole cluster.
void hold_overview_together(Screen& screen) {
  screen.quick_key(ImGuiKey_Escape);
  screen.app().look_as("side=member");
  REQUIRE(screen.view("selected") == "0");
  const std::string words = screen.words_in("panel.inspector");
  const Frame& frame = screen.frame();
  const MemberView* leader = current_leader(frame);
  const bool runs = leader != nullptr && leader->process == Process::Running;
  EXPECT(says(words, ", no majority") == (runs && leader->leads_minority));
  EXPECT(says(words, ", paused") == (leader != nullptr && !runs));
  const std::size_t old = frame.configuration.voters_outgoing.size();
  const std::string half = std::to_string(old / 2 + 1) + " of " + std::to_string(old) + " and ";
  if (old > 0) EXPECT(says(words, half));
}

void hold_entries_together(const Frame& frame) {
  const bool sound = std::ranges::all_of(frame.properties, &PropertyView::holds);
  for (const MemberView& member : frame.members) {
    for (const EntryView& entry : member.entries) {
      for (const MemberView& other : frame.members) {
        const EntryView* there = entry_at(other, entry.index);
        if (there == nullptr) continue;
        // An entry is either committed or not, whichever member has it.
        if (same_entry(*there, entry))
          EXPECT(there->is_committed() == entry.is_committed());
        else if (sound)
          EXPECT_FALSE((there->is_committed() && entry.is_committed()));
      }
    }
  }
  if (!sound) return;
  for (const RequestView& request : frame.requests) {
    if (request.read || request.status != sim::RequestState::Committed) continue;
    for (const MemberView& member : frame.members) {
      const EntryView* entry = entry_at(member, request.index);
      if (entry != nullptr && "put " + entry->text == request.text) EXPECT(entry->is_committed());
    }
  }
}

}  // namespace

TEST_CASE("all parts of the screen agree, in every scenario") {
  Screen screen;
  std::size_t at = 0;
  for (const embedded::File& file : embedded::scenarios::files()) {
    if (at++ % test::kOneIn != 0) continue;
    const auto scenario = lab::parse_scenario(std::string(file.name), std::string(file.text()));
    REQUIRE(scenario.ok());
    CAPTURE(scenario->name);
    REQUIRE(screen.app().open_text(std::string(file.name), std::string(file.text())).ok());
    screen.app().set_playing(false);
    for (int moment = 1; moment <= kMoments; ++moment) {
      const std::int64_t time_us = scenario->duration_us * moment / kMoments;
      CAPTURE(time_us);
      screen.app().seek(time_us);
      while (screen.app().seeking()) screen.draw();
      screen.draw();  // a new violation takes the side panel, until a server is selected
      hold_entries_together(screen.frame());
      bool follower_seen = false;  // all followers are alike here
      for (std::size_t i = 0; i < screen.frame().members.size(); ++i) {
        const MemberView member = screen.frame().members[i];
        const bool follows = member.status.soft_state.role == raft::Role::Follower;
        if (follows && std::exchange(follower_seen, true)) continue;
        CAPTURE(member.id.value());
        hold_quorums_together(screen.frame(), member, said_of(screen, member.id));
      }
      hold_overview_together(screen);
    }
  }
}

}  // namespace raftarium::viz
