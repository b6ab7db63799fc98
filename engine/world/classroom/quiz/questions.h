#pragma once
// Questions about a world at any moment. The engine finds the answer by trying it on copies of the world. The trial
// also explains the answer and can be played.
//
//   if (const auto question = classroom::ask_anything(timeline.world(), seed)) {
//     ...                                    // show question->text and question->choices
//     if (picked != question->right) ...     // explain with question->because
//     classroom::play(timeline, question->shows);   // "Show me": a new branch in which it happens
//   }

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "classroom/quiz/trial.h"
#include "sim/world.h"

namespace raftarium::classroom {

enum class QuestionKind : std::uint8_t {
  NextLeader,          // which servers could win the next election
  EntryLost,           // whether an entry can still be replaced
  GetsVote,            // whether one server votes for another now
  FailuresLeft,        // how many more servers can fail
  WriteThrough,        // the result of a write that is sent to one server
  ReadAt,              // what a server answers from its own data
  TermAfterTimeout,    // the term of a server after its election timer ran out
  LogAfterRestart,     // how much of its log a server has after a crash
  CommitAfterRestart,  // how much of its log a server knows to be committed after a crash
  AppendAccepted,      // whether a server accepts the entries in a message that is in flight
  LeaderCutOff,        // which servers lead some time after the leader lost its links
  WriteAfterCrash,     // the fate of a write if the leader crashes before it answers
  CommitWithOne,       // whether a leader can commit if only one other server hears it
};
inline constexpr std::size_t kQuestionKinds = static_cast<std::size_t>(QuestionKind::CommitWithOne) + 1;

struct Question {
  QuestionKind kind = QuestionKind::NextLeader;
  std::string text;                  // one to three sentences, the last of them the question
  std::vector<std::string> choices;  // 2 to 4, all different
  std::size_t right = 0;             // index in `choices`
  std::string because;               // what happened in the trial
  Demonstration shows;               // the most instructive trial
  // What the question is about, for highlighting: servers, and possibly an entry.
  std::vector<raft::NodeId> servers;
  raft::EntryId entry;
};

// Returns nullopt if no question of this kind makes sense now. At least eight kinds always do. The same world and
// seed give the same question.
std::optional<Question> ask(const sim::World& world, QuestionKind kind, std::uint64_t seed);
// Picks a random kind.
std::optional<Question> ask_anything(const sim::World& world, std::uint64_t seed);

}  // namespace raftarium::classroom
