// Chooses the gist of a step from its sentences, and the tags at its server.

#include <algorithm>
#include <ranges>
#include <utility>

#include "viz/frame/marks/callouts.h"
#include "viz/frame/marks/step.h"

namespace raftarium::viz {
namespace {

const char* effect_on_timer(const ReplayedStep& step, const DecisionMark& mark) {
  if (step.message == nullptr || !mark.change || raft::is_response(step.message->type)) return "";
  const auto& [before, after] = *mark.change;
  if (after.soft_state.role != raft::Role::Follower || before.election_elapsed_ticks == 0) return "";
  return after.election_elapsed_ticks == 0 ? "timer restarts" : "timer keeps running";
}

// The shape of a server shows its new role, but not that the role is new.
const char* tag_of_new_role(const ReplayedStep& step, const DecisionMark& mark) {
  if (!mark.change) return "";
  if (mark.change->before.soft_state.role == raft::Role::Candidate &&
      step.find(raft::Rule::CandidateYields) != nullptr)
    return "gives up";
  if (step.has_led() && mark.change->after.soft_state.role != raft::Role::Leader)
    return step.find(raft::Rule::CheckQuorum) != nullptr ? kStepsDownAlone : "steps down";
  const bool campaigns =
      step.find(raft::Rule::StartElection) != nullptr || step.find(raft::Rule::StartPreVote) != nullptr;
  return campaigns && step.message == nullptr ? "times out" : "";
}

}  // namespace

void add_verdict(const ReplayedStep& step, DecisionMark& mark) {
  std::vector<lab::WeighedSentence> all;
  if (!mark.gist.what.empty()) all.push_back({std::exchange(mark.gist, {}), lab::RuleWeight::Notable});
  const std::size_t first_of_server = all.size();
  lab::add_sentences(step, all);
  if (all.empty()) all.emplace_back();
  if (all.back().what.empty()) all.back().what = mark.title.ends_with('.') ? mark.title : mark.title + '.';
  mark.timer = effect_on_timer(step, mark);

  // Of equally telling ones, the last is the effect of the others.
  const auto gist =
      std::ranges::max_element(all | std::views::reverse,
                               [](const auto& a, const auto& b) { return a.weight < b.weight; })
          .base() -
      1;
  mark.gist = static_cast<const DecisionMark::Sentence&>(*gist);
  if (!mark.mistake.empty()) mark.gist.why = mark.mistake;
  // An election, for example, has its reason in the timeout before it.
  const bool is_as_ruled = !step.after.config().hides_mistakes && !step.after.bends_rules();
  if (mark.gist.why.empty() && gist != all.begin() && (is_as_ruled || gist->weight == (gist - 1)->weight)) {
    const bool is_action = first_of_server == 1 && gist - 1 == all.begin();
    mark.gist.why = is_action ? all.front().what : (gist - 1)->why;
  }
  if (const std::string role = tag_of_new_role(step, mark);
      mark.gist.tag.empty() || (step.has_led() && !role.empty()))
    mark.gist.tag = role + (mark.gist.tag.empty() ? "" : ", ") + mark.gist.tag;
  for (auto one = all.begin(); one != all.end(); ++one) {
    if (one != gist) mark.side_effects.push_back(*one);
  }
}

}  // namespace raftarium::viz
