#include "lab/timeline/branch.h"

#include <algorithm>
#include <utility>

namespace raftarium::lab {

namespace {

constexpr std::uint64_t kFirstSpacing = 128;

// Returns the first step at which two branches may differ.
std::uint64_t parting_step(const Branch& a, const Branch& b) {
  std::uint64_t step = std::min(a.end_step, b.end_step);
  for (std::size_t i = 0; i < a.journal.size() || i < b.journal.size(); ++i) {
    const bool both = i < a.journal.size() && i < b.journal.size();
    if (both && a.journal[i] == b.journal[i]) continue;
    if (i < a.journal.size()) step = std::min(step, a.journal[i].step);
    if (i < b.journal.size()) step = std::min(step, b.journal[i].step);
    break;
  }
  return step;
}

}  // namespace

Branch new_branch(std::shared_ptr<const Scenario> scenario) {
  Branch branch;
  branch.journal = journal_of(*scenario);
  branch.inherited = branch.journal.size();
  branch.spacing = kFirstSpacing;
  branch.checkpoints.push_back(std::make_shared<const Run>(scenario));
  branch.moments = branch.checkpoints.front()->moments().places();
  branch.scenario = std::move(scenario);
  return branch;
}

std::shared_ptr<BranchTree> new_tree(Scenario scenario) {
  auto tree = std::make_shared<BranchTree>();
  tree->original = std::make_shared<const Scenario>(std::move(scenario));
  tree->branches.push_back(new_branch(tree->original));
  tree->branches.front().view.name = "main";
  return tree;
}

std::vector<TracedMessage> messages_until(const Branch& branch, std::uint64_t event, std::size_t limit,
                                          std::vector<TracedMessage> found) {
  const std::vector<TracedMessage>& all = branch.messages;
  const auto end = std::upper_bound(
      all.begin(), all.end(), event,
      [](std::uint64_t at, const TracedMessage& message) { return at < message.sent_event; });
  const auto count = std::min(limit, static_cast<std::size_t>(end - all.begin()));
  found.assign(end - static_cast<std::ptrdiff_t>(count), end);
  for (TracedMessage& message : found) {
    if (message.ended_event <= event) continue;
    message.ended_us = -1;
    message.ended_event = 0;
    message.lost = false;
  }
  return found;
}

Checkpoint common_past(const Branch& a, const Branch& b) {
  const std::uint64_t parting = parting_step(a, b);
  Checkpoint latest = a.checkpoints.front();
  for (const Branch* branch : {&a, &b}) {
    for (const Checkpoint& checkpoint : branch->checkpoints) {
      const std::uint64_t step = checkpoint->world().steps();
      if (step <= parting && step > latest->world().steps()) latest = checkpoint;
    }
  }
  return latest;
}

}  // namespace raftarium::lab
