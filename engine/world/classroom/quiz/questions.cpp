#include "classroom/quiz/questions.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/shuffle.h"
#include "classroom/quiz/questions_parts.h"
#include "kv/command.h"

namespace raftarium::classroom {

namespace {

constexpr std::size_t kMaxChoices = 4;

using Maker = std::optional<Question> (*)(const Asker&);
constexpr std::array<Maker, kQuestionKinds> kMakers{
    next_leader,    entry_lost,         gets_vote,         failures_left,        write_through,
    read_at,        term_after_timeout, log_after_restart, commit_after_restart, append_accepted,
    leader_cut_off, write_after_crash,  commit_with_one};

raft::Storage::EntriesResult entry_of(const sim::World& world, raft::NodeId node, raft::Index index) {
  const member::Member& member = world.member(node);
  return member.running() ? member.node().entries(index, index + 1, raft::kNoLimit)
                          : member.storage().entries(index, index + 1, raft::kNoLimit);
}

}  // namespace

std::optional<Question> ask(const sim::World& world, QuestionKind kind, std::uint64_t seed) {
  base::Prng prng(seed, static_cast<std::uint64_t>(kind));
  auto question = kMakers[static_cast<std::size_t>(kind)]({world, prng});
  if (question && question->shows.is_disturbed) return std::nullopt;
  if (question) question->kind = kind;
  return question;
}

std::optional<Question> ask_anything(const sim::World& world, std::uint64_t seed) {
  base::Prng prng(seed, kQuestionKinds);
  const std::uint32_t first = prng.below(kQuestionKinds);
  for (std::uint32_t i = 0; i < kQuestionKinds; ++i) {
    const auto kind = static_cast<QuestionKind>((first + i) % kQuestionKinds);
    if (auto question = ask(world, kind, seed)) return question;
  }
  return std::nullopt;
}

std::vector<raft::NodeId> Asker::running() const {
  std::vector<raft::NodeId> all;
  for (const raft::NodeId node : world.members()) {
    if (runs(node)) all.push_back(node);
  }
  return all;
}

raft::Term Asker::highest_term() const {
  raft::Term highest;
  for (const raft::NodeId node : world.members()) {
    highest = std::max(highest, world.member(node).status().hard_state.term);
  }
  return highest;
}

std::optional<Question> finished(Question question, const std::string& right,
                                 const std::vector<std::string>& wrong, base::Prng& prng) {
  question.choices = {right};
  for (const std::string& choice : wrong) {
    const auto& have = question.choices;
    if (have.size() < kMaxChoices && !std::ranges::contains(have, choice)) {
      question.choices.push_back(choice);
    }
  }
  if (question.choices.size() < 2) return std::nullopt;
  base::shuffle(question.choices, prng);
  const auto at = std::ranges::find(question.choices, right);
  question.right = static_cast<std::size_t>(at - question.choices.begin());
  return question;
}

std::string one_of(const sim::World& world, const std::vector<raft::NodeId>& nodes) {
  if (nodes.empty()) return "Nobody";
  std::string text;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    if (i > 0) text += i + 1 == nodes.size() ? " or " : ", ";
    text += world.name(nodes[i]);
  }
  return text;
}

std::string number(std::uint64_t value) { return std::to_string(value); }

std::string log_end(const sim::World& world, raft::NodeId node) {
  const raft::Status status = world.member(node).status();
  if (status.last_index.is_zero()) return "its log is empty";
  return "its log ends at entry " + number(status.last_index.value()) + " of term " +
         number(status.last_term.value());
}

std::optional<raft::Term> term_at(const sim::World& world, raft::NodeId node, raft::Index index) {
  const member::Member& member = world.member(node);
  const auto found = member.running() ? member.node().term_of(index) : member.storage().term(index);
  if (found.error != raft::StorageError::None) return std::nullopt;
  return found.term;
}

std::string content_at(const sim::World& world, raft::NodeId node, raft::Index index) {
  const auto found = entry_of(world, node, index);
  if (found.entries.empty()) return "the end of its snapshot";
  const raft::Entry& entry = *found.entries.begin();
  if (entry.type != raft::EntryType::Normal) return "a configuration change";
  if (entry.data.empty()) return "no change";
  const auto command = kv::decode(entry.data);
  return command ? kv::describe(*command) : "unreadable";
}

}  // namespace raftarium::classroom
