#include "lab/timeline/branch.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <map>
#include <tuple>
#include <utility>

namespace raftarium::lab {

namespace {

constexpr std::uint64_t kFirstSpacing = 128;
// Fewer are played again, which is quick, and brings back what the other branch has forgotten of them.
constexpr std::uint64_t kMinSharedSteps = 20'000;

// Returns the first step at which two branches may differ.
template <class BranchOrOutline>
std::uint64_t parting_step(const Branch& a, const BranchOrOutline& b) {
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

Branch cut_at(const Branch& branch, const Run& checkpoint) {
  const sim::World& world = checkpoint.world();
  Branch past = past_of(branch, {world.steps(), world.now_us(), {}}, world.moments());
  past.moments = checkpoint.moments();
  return past;
}

}  // namespace

Branch new_branch(std::shared_ptr<const Scenario> scenario) {
  Branch branch;
  branch.journal = journal_of(*scenario);
  branch.inherited = branch.journal.size();
  branch.spacing = kFirstSpacing;
  branch.checkpoints.push_back(std::make_shared<const Run>(scenario));
  branch.moments = branch.checkpoints.front()->moments();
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

Branch past_of(const Branch& parent, const JournalItem& item, std::uint64_t moments_before) {
  Branch child;
  child.scenario = parent.scenario;
  child.edition = parent.edition;
  child.moments = parent.checkpoints.front()->moments();  // until its first step is recorded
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
  std::ranges::copy_if(parent.checkpoints, std::back_inserter(child.checkpoints), is_past);
  std::ranges::copy_if(parent.recent, std::back_inserter(child.recent), is_past);
  child.marks = records_until(parent.marks, moments_before, item.time_us);
  child.story = records_until(parent.story, moments_before, item.time_us);
  child.disk_work = records_until(parent.disk_work, moments_before, item.time_us);
  child.rejections = records_until(parent.rejections, moments_before, item.time_us);
  child.messages = parent.messages.until(moments_before);
  return child;
}

std::shared_ptr<const BranchOutline> outline_of(const Branch& branch) {
  const auto changing_parts = [](const auto& b) {
    return std::make_tuple(std::cref(b.view), b.scenario.get(), b.end_step, b.inherited, b.journal.size());
  };
  if (branch.outline != nullptr && changing_parts(*branch.outline) == changing_parts(branch))
    return branch.outline;
  Records<JournalItem> journal =
      branch.outline != nullptr ? branch.outline->journal : Records<JournalItem>();
  while (journal.size() < branch.journal.size()) journal.push_back(branch.journal[journal.size()]);
  return branch.outline = std::make_shared<const BranchOutline>(
             branch.view, branch.scenario, branch.end_step, branch.fork, branch.inherited,
             std::move(journal), branch.deleted);
}

Branch filled_in(const BranchOutline& outline, const BranchTree& tree) {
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
  Branch branch = source == nullptr ? new_branch(outline.scenario) : cut_at(*source, *start);
  branch.view = outline.view;
  branch.fork = outline.fork;
  branch.inherited = outline.inherited;
  branch.journal.assign(outline.journal.begin(), outline.journal.end());
  return branch;
}

std::shared_ptr<BranchTree> tree_before(const Branch& branch, sim::TimeUs time_us) {
  const Run& start = *last_checkpoint(branch, [&](const sim::World& w) { return w.now_us() < time_us; });
  const sim::World& world = start.world();
  const bool may_have_forgotten = world.steps() <= kMinSharedSteps && branch.end_step > kMinSharedSteps;
  Branch past = may_have_forgotten ? new_branch(branch.scenario) : cut_at(branch, start);
  const sim::World& end = may_have_forgotten ? past.checkpoints.front()->world() : world;
  past.view = {.end_us = end.now_us(), .end_event = end.moments(), .name = "main"};
  past.fork = {};
  past.journal = branch.journal;
  past.inherited = past.journal.size();
  return std::make_shared<BranchTree>(BranchTree{branch.scenario, {std::move(past)}, {}});
}

void replace_texts(BranchTree& tree, std::span<const BranchId> branches,
                   const std::shared_ptr<const Scenario>& edited) {
  std::map<Checkpoint, Checkpoint> copies;  // so that branches go on sharing them
  for (const BranchId id : branches) {
    Branch& branch = tree.branches[id];
    set_aside(branch, tree);
    branch.scenario = edited;
    branch.moments = *branch.moments.edited(edited);
    ++branch.edition;
    for (std::vector<Checkpoint>* checkpoints : {&branch.checkpoints, &branch.recent}) {
      for (Checkpoint& checkpoint : *checkpoints) {
        Checkpoint& copy = copies[checkpoint];
        if (copy == nullptr) {
          Run run = *checkpoint;
          run.set_moments(*run.moments().edited(edited));
          copy = std::make_shared<const Run>(std::move(run));
        }
        checkpoint = copy;
      }
    }
  }
}

void set_aside(Branch branch, BranchTree& tree) {
  if (branch.end_step <= kMinSharedSteps) return;
  if (branch.scenario != tree.undone.scenario || parting_step(branch, tree.undone) < branch.end_step)
    tree.undone = std::move(branch);
}

bool plays_the_same(const BranchOutline& a, const BranchOutline& b) {
  return a.scenario == b.scenario && a.journal.size() == b.journal.size() &&
         (a.journal.extends(b.journal) || std::ranges::equal(a.journal, b.journal));
}

const Scenario& TimelineState::scenario() const { return *branches[branch]->scenario; }

bool TimelineState::has_same_branches(const TimelineState& other) const {
  return std::ranges::equal(branches, other.branches, [](const auto& a, const auto& b) {
    return a == b || (plays_the_same(*a, *b) && a->view.name == b->view.name);
  });
}

sim::TimeUs TimelineState::simulated_us() const {
  sim::TimeUs total_us = 0;
  for (const auto& one : branches) total_us += one->view.end_us - one->view.fork_us;
  return total_us;
}

std::size_t TimelineState::actions() const {
  std::size_t count = 0;
  for (const auto& one : branches) count += one->journal.size();
  return count;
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
