#include "classroom/game/shortcuts.h"

#include <algorithm>
#include <array>

#include "raft/rules.h"

namespace raftarium::classroom {

namespace {

bool is_in(const DecisionPoint& point, Situation situation) {
  return std::ranges::any_of(point.prompts, [&](const Prompt& prompt) {
    return prompt.situation == situation && applies(point, prompt, point.right);
  });
}

void say_yes(const DecisionPoint& point, sim::Choice& choice) {
  choice.accepts = 1;
  if (point.kind == DecisionPoint::Kind::VoteReply && point.before.soft_state.role == raft::Role::Candidate)
    choice.role = static_cast<std::int64_t>(raft::Role::Leader);
  if (point.kind == DecisionPoint::Kind::AppendReply)
    choice.commit = static_cast<std::int64_t>(point.message.index.value());
}

void say_no(const DecisionPoint& point, sim::Choice& choice) {
  choice.accepts = 0;
  if (is_in(point, Situation::Wins)) choice.role = static_cast<std::int64_t>(raft::Role::Candidate);
  choice.commit = static_cast<std::int64_t>(point.before.hard_state.commit.value());
}

void vote_by_length(const DecisionPoint& point, sim::Choice& choice) {
  if (is_in(point, Situation::LongerButOlder)) choice.accepts = 1;
}

void vote_twice(const DecisionPoint& point, sim::Choice& choice) {
  const raft::Status& mine = point.before;
  const bool is_up_to_date = raft::Rules::is_up_to_date({point.message.log_term, point.message.index},
                                                        {mine.last_term, mine.last_index});
  if (is_in(point, Situation::VoteTaken) && is_up_to_date) choice.accepts = 1;
}

void overlook_old_term(const DecisionPoint& point, sim::Choice& choice) {
  if (point.message.term < point.before.hard_state.term && !point.message.reject) say_yes(point, choice);
}

void match_by_index(const DecisionPoint& point, sim::Choice& choice) {
  if (is_in(point, Situation::OtherTerm)) choice.accepts = 1;
}

void delete_always(const DecisionPoint& point, sim::Choice& choice) {
  if (is_in(point, Situation::NoConflict)) choice.deletes = 1;
}

void delete_never(const DecisionPoint& /*point*/, sim::Choice& choice) { choice.deletes = 0; }

void commit_by_majority(const DecisionPoint& point, sim::Choice& choice) {
  if (is_in(point, Situation::OldTerm))
    choice.commit = static_cast<std::int64_t>(point.on_majority.value());
}

constexpr std::array<Shortcut, 9> kShortcuts{
    {{"the longest log wins", only(DecisionPoint::Kind::VoteRequest), vote_by_length},
     {"a vote may be given twice", only(DecisionPoint::Kind::VoteRequest), vote_twice},
     {"an old term does no harm", only(DecisionPoint::Kind::VoteReply) | only(DecisionPoint::Kind::Append),
      overlook_old_term},
     {"the index alone shows a match", only(DecisionPoint::Kind::Append), match_by_index},
     {"new entries replace all later ones", only(DecisionPoint::Kind::Append), delete_always},
     {"nothing is ever deleted", only(DecisionPoint::Kind::Append), delete_never},
     {"a majority means committed", only(DecisionPoint::Kind::AppendReply), commit_by_majority},
     {"always yes", kEveryDecision, say_yes},
     {"always no", kEveryDecision, say_no}}};

}  // namespace

bool Shortcut::errs_in(const DecisionPoint& point) const {
  if ((about & only(point.kind)) == 0) return false;
  sim::Choice choice = point.right;
  apply(point, choice);
  return first_mistake(point, choice) != nullptr;
}

std::span<const Shortcut> shortcuts() { return kShortcuts; }

}  // namespace raftarium::classroom
