#include "hunt/explore/counterexample.h"

#include <utility>

#include "lab/telling/narration_fold.h"
#include "lab/timeline/play.h"

namespace raftarium::hunt {

namespace {

// Rewords the line of a setup action. Returns false if it is left out.
bool reword_setup(SetupAction::Kind kind, const sim::Names& names, lab::StoryLine& line) {
  switch (kind) {
    case SetupAction::Kind::Freeze:
      return false;
    case SetupAction::Kind::Heal:
      line.why = "The search heals cut links, unless --keep-cuts is given.";
      break;
    case SetupAction::Kind::Resume:
      line.why = "The search resumes paused servers.";
      break;
    case SetupAction::Kind::Heartbeat:
      line.what = names.of(line.node) + "'s heartbeat timer fires.";
      line.why.clear();
      break;
  }
  return true;
}

}  // namespace

std::vector<lab::StoryLine> story_of(const Explored& explored) {
  lab::StoryFold opening;
  std::vector<lab::StoryLine> moves;
  auto next = explored.setup.begin();
  lab::play(*explored.scenario, [&](lab::StoryLine line) {
    // An action's own line is the first of its moment. Named moments at a time have no event.
    if (next != explored.setup.end() && line.event == next->event) {
      if (!reword_setup((next++)->kind, explored.scenario->cluster.names, line)) return;
    }
    if (next == explored.setup.begin()) {
      opening.add(line);
    } else {
      moves.push_back(std::move(line));
    }
  });
  std::vector<lab::StoryLine> story = opening.lines();
  story.append_range(moves);
  return story;
}

}  // namespace raftarium::hunt
