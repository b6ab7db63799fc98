// A person decides for a server what to do with one message (Command::Kind::Decide).

#include <algorithm>
#include <memory>
#include <utility>

#include "sim/world.h"

namespace raftarium::sim {

namespace {

using raft::Condition;
using raft::Role;

// With any hook, a member survives states that the rules would never lead to.
class PassiveHook final : public raft::RuleHook {
 public:
  bool answers(Condition /*condition*/) const override { return false; }
  std::int64_t answer(const raft::Ruling& question) const override { return question.standard; }
};

// Answers the core's questions about one message, so that its receiver does what was chosen, as far as it can.
class ChoiceHook final : public raft::RuleHook {
 public:
  ChoiceHook(const Choice& choice, const raft::Message& message, const raft::RawNode& node)
      : choice_(choice), role_(node.role()), is_append_(message.type == raft::MessageType::MsgApp) {
    const auto differs = [](std::int64_t chosen, std::uint64_t present) {
      return chosen != Choice::kOpen && std::cmp_not_equal(chosen, present);
    };
    changes_role_ = differs(choice.role, static_cast<std::uint64_t>(role_));
    heeds_message_ = choice.accepts == 1 || changes_role_ || differs(choice.commit, node.commit().value());
  }

  // A choice has no field for the later conditions.
  bool answers(Condition condition) const override { return condition <= Condition::NextIndex; }
  bool answers_every_commit() const override { return true; }

  std::int64_t answer(const raft::Ruling& question) const override {
    const std::int64_t chosen = chosen_for(question);
    return chosen == Choice::kOpen ? question.standard : chosen;
  }

 private:
  bool chooses(Role role) const { return choice_.role == static_cast<std::int64_t>(role); }

  std::int64_t chosen_for(const raft::Ruling& question) const {
    const auto unless_open = [](std::int64_t field, bool truth) -> std::int64_t {
      return field == Choice::kOpen ? Choice::kOpen : truth ? 1 : 0;
    };
    switch (question.condition) {
      case Condition::IsStale:
        if (question.standard != 0) return heeds_message_ ? 0 : 1;
        // A candidate that goes on takes the leader of its own term for an old one.
        return is_append_ && chooses(Role::Candidate) && question.values[0] == question.values[1] ? 1 : 0;
      case Condition::StepsDown:
        if (question.standard != 0) return unless_open(choice_.term, choice_.term == question.values[0]);
        return changes_role_ && chooses(Role::Follower) ? 1 : 0;
      case Condition::MayVote:
        return choice_.accepts == 1 ? 1 : Choice::kOpen;
      case Condition::UpToDate:
      case Condition::LogMatches:
        return choice_.accepts;
      case Condition::Truncates:
        return unless_open(choice_.deletes, choice_.deletes > 0);
      case Condition::FollowerCommit:
        return choice_.commit;
      case Condition::WinsElection:
        return unless_open(choice_.role, chooses(Role::Leader));
      case Condition::MayCommit:
        return unless_open(choice_.commit, std::cmp_less_equal(question.index.value(), choice_.commit));
      case Condition::NextIndex:
        return choice_.next;
      default:
        return Choice::kOpen;
    }
  }

  Choice choice_;
  Role role_;
  bool is_append_;
  bool changes_role_ = false;
  bool heeds_message_ = false;  // even if it is stale
};

}  // namespace

base::Status World::check_choice(const Command& command) const {
  if (auto status = check_message(command); !status) return status;
  if (config_.dialect != raft::Dialect::paper() || config_.bugs.any() || config_.changed_rules != nullptr)
    return base::Error{"needs the paper's dialect, without options, bugs or changed rules"};
  return {};
}

void World::note_choice(const Command& command) {
  if (command.judged != Judged::No) return;
  // A message that was lost leaves its choice behind.
  std::erase_if(choices_, [&](const auto& one) { return flights().count(one.first) == 0; });
  choices_[command.message] = command.choice;
}

void World::step_as_chosen(Replica& r, std::uint64_t id, const raft::Message& message) {
  const auto chosen = choices_.extract(id);
  if (chosen.empty()) {
    r.member().step(message);
    return;
  }
  r.member().set_hook(std::make_shared<ChoiceHook>(chosen.mapped(), message, r.member().node()));
  r.member().step(message);
  if (passive_hook_ == nullptr) passive_hook_ = std::make_shared<PassiveHook>();
  for (Replica& each : replicas_) each.member().set_hook(passive_hook_);
  checkers_.report_only_harm();
}

}  // namespace raftarium::sim
