#include "classroom/game/shortcuts.h"

#include <algorithm>
#include <array>

#include "raft/rules.h"

namespace raftarium::classroom {

namespace {

bool is_in(const Turn& turn, Situation situation) {
  return std::any_of(turn.prompts.begin(), turn.prompts.end(), [&](const Prompt& prompt) {
    return prompt.situation == situation && applies(turn, prompt, turn.right);
  });
}

void say_yes(const Turn& turn, sim::Choice& choice) {
  choice.accepts = 1;
  if (turn.kind == Turn::Kind::VoteReply && turn.before.soft_state.role == raft::Role::Candidate)
    choice.role = static_cast<std::int64_t>(raft::Role::Leader);
  if (turn.kind == Turn::Kind::AppendReply)
    choice.commit = static_cast<std::int64_t>(turn.message.index.value());
}

void say_no(const Turn& turn, sim::Choice& choice) {
  choice.accepts = 0;
  if (is_in(turn, Situation::Wins)) choice.role = static_cast<std::int64_t>(raft::Role::Candidate);
  choice.commit = static_cast<std::int64_t>(turn.before.hard_state.commit.value());
}

void vote_by_length(const Turn& turn, sim::Choice& choice) {
  if (is_in(turn, Situation::LongerButOlder)) choice.accepts = 1;
}

void vote_twice(const Turn& turn, sim::Choice& choice) {
  const raft::Status& mine = turn.before;
  const bool is_up_to_date = raft::Rules::is_up_to_date({turn.message.log_term, turn.message.index},
                                                        {mine.last_term, mine.last_index});
  if (is_in(turn, Situation::VoteTaken) && is_up_to_date) choice.accepts = 1;
}

void overlook_old_term(const Turn& turn, sim::Choice& choice) {
  if (turn.message.term < turn.before.hard_state.term && !turn.message.reject) say_yes(turn, choice);
}

void match_by_index(const Turn& turn, sim::Choice& choice) {
  if (is_in(turn, Situation::OtherTerm)) choice.accepts = 1;
}

void delete_always(const Turn& turn, sim::Choice& choice) {
  if (is_in(turn, Situation::NoConflict)) choice.deletes = 1;
}

void delete_never(const Turn& /*turn*/, sim::Choice& choice) { choice.deletes = 0; }

void commit_by_majority(const Turn& turn, sim::Choice& choice) {
  if (is_in(turn, Situation::OldTerm)) choice.commit = static_cast<std::int64_t>(turn.on_majority.value());
}

constexpr std::array<Shortcut, 9> kShortcuts{
    {{"the longest log wins", only(Turn::Kind::VoteRequest), vote_by_length},
     {"a vote may be given twice", only(Turn::Kind::VoteRequest), vote_twice},
     {"an old term does no harm", only(Turn::Kind::VoteReply) | only(Turn::Kind::Append),
      overlook_old_term},
     {"the index alone shows a match", only(Turn::Kind::Append), match_by_index},
     {"new entries replace all later ones", only(Turn::Kind::Append), delete_always},
     {"nothing is ever deleted", only(Turn::Kind::Append), delete_never},
     {"a majority means committed", only(Turn::Kind::AppendReply), commit_by_majority},
     {"always yes", kEveryTurn, say_yes},
     {"always no", kEveryTurn, say_no}}};

}  // namespace

bool Shortcut::errs_in(const Turn& turn) const {
  if ((about & only(turn.kind)) == 0) return false;
  sim::Choice choice = turn.right;
  apply(turn, choice);
  return first_mistake(turn, choice) != nullptr;
}

std::span<const Shortcut> shortcuts() { return kShortcuts; }

}  // namespace raftarium::classroom
