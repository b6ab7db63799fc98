#include "lab/timeline/branch.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace raftarium::lab {

namespace {

constexpr std::uint64_t kFirstSpacing = 128;
// Fewer are played again, which is quick, and brings back what the other branch has forgotten of them.
constexpr std::uint64_t kMinSharedSteps = 20'000;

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

Branch past_of(const Branch& parent, const JournalItem& item, std::uint64_t moments_before,
               std::size_t most_messages) {
  Branch child;
  child.scenario = parent.scenario;
  child.edition = parent.edition;
  child.actions = parent.actions.until(item.step);
  for (const LeaderChange& change : parent.leaders) {
    if (change.event <= moments_before) child.leaders.push_back(change);
  }
  child.history = parent.history.until(moments_before);
  child.fork = {item.step, item.time_us};
  child.end_step = item.step;
  child.spacing = parent.spacing;
  for (const JournalItem& earlier : parent.journal) {
    if (earlier.step < item.step) child.journal.push_back(earlier);
  }
  child.inherited = child.journal.size();
  const auto is_past = [&](const Checkpoint& checkpoint) {
    return checkpoint->world().steps() <= item.step && checkpoint->world().now_us() <= item.time_us;
  };
  std::copy_if(parent.checkpoints.begin(), parent.checkpoints.end(), std::back_inserter(child.checkpoints),
               is_past);
  std::copy_if(parent.recent.begin(), parent.recent.end(), std::back_inserter(child.recent), is_past);
  for (const Mark& mark : parent.marks) {
    if (mark.event <= moments_before) child.marks.push_back(mark);
  }
  for (const StoryLine& line : parent.story) {
    if (line.event <= moments_before && line.time_us <= item.time_us) child.story.push_back(line);
  }
  for (const DiskWork& work : parent.disk_work) {
    if (work.event <= moments_before && work.time_us <= item.time_us) child.disk_work.push_back(work);
  }
  for (const VoteRejection& rejection : parent.rejections) {
    if (rejection.event <= moments_before) child.rejections.push_back(rejection);
  }
  child.messages = messages_until(parent, moments_before, most_messages);
  return child;
}

Branch outline_of(const Branch& branch) {
  Branch outline;
  outline.view = branch.view;
  outline.scenario = branch.scenario;
  outline.end_step = branch.end_step;
  outline.fork = branch.fork;
  outline.inherited = branch.inherited;
  outline.journal = branch.journal;
  outline.deleted = branch.deleted;
  return outline;
}

Branch filled_in(Branch outline, const BranchTree& tree, std::size_t most_messages) {
  const Branch* source = nullptr;
  const Run* start = nullptr;
  const auto consider = [&](const Branch& other) {
    if (other.scenario != outline.scenario) return;
    const std::uint64_t parting = parting_step(other, outline);
    const Run& shared = *last_checkpoint(other, [&](const sim::World& w) { return w.steps() <= parting; });
    if (shared.world().steps() <= (start != nullptr ? start->world().steps() : kMinSharedSteps)) return;
    source = &other;
    start = &shared;
  };
  for (const Branch& other : tree.branches) consider(other);
  consider(tree.undone);
  Branch branch = source == nullptr
                      ? new_branch(outline.scenario)
                      : past_of(*source, {start->world().steps(), start->world().now_us(), {}},
                                start->world().moments(), most_messages);
  if (source != nullptr) branch.moments = start->moments().places();
  branch.view = outline.view;
  branch.fork = outline.fork;
  branch.inherited = outline.inherited;
  branch.journal = std::move(outline.journal);
  return branch;
}

void set_aside(Branch branch, BranchTree& tree) {
  if (branch.end_step <= kMinSharedSteps) return;
  if (branch.scenario != tree.undone.scenario || parting_step(branch, tree.undone) < branch.end_step)
    tree.undone = std::move(branch);
}

bool plays_the_same(const Branch& a, const Branch& b) {
  return a.scenario == b.scenario && a.journal == b.journal;
}

const Scenario& TimelineState::scenario() const { return *tree->branches[branch].scenario; }

bool TimelineState::has_same_branches(const TimelineState& other) const {
  return std::equal(tree->branches.begin(), tree->branches.end(), other.tree->branches.begin(),
                    other.tree->branches.end(), [](const Branch& a, const Branch& b) {
                      return plays_the_same(a, b) && a.view.name == b.view.name;
                    });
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

void detach(BranchView& view) {
  view.revised = true;
  view.fork_us = 0;
  view.fork_event = 0;
}

std::size_t in_flight_of(const std::vector<Checkpoint>& checkpoints) {
  std::size_t bytes = 0;
  for (const Checkpoint& checkpoint : checkpoints) bytes += checkpoint->world().bytes_in_flight();
  return bytes;
}

void remove_branch(BranchTree& tree, BranchId branch) {
  const BranchId parent = tree.branches[branch].view.parent;
  for (Branch& b : tree.branches) {
    if (b.view.parent != branch) continue;
    b.view.parent = parent;
    if (tree.branches[branch].view.revised) detach(b.view);
  }
  tree.branches[branch] = Branch{};
  tree.branches[branch].deleted = true;
}

}  // namespace raftarium::lab
