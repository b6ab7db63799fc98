// Stores a timeline's branches, and plays them again.

#include <algorithm>
#include <utility>

#include "lab/timeline/timeline_impl.h"

namespace raftarium::lab {

KeptBranches Timeline::kept() const {
  const Impl& i = *impl_;
  KeptBranches kept;
  std::vector<std::size_t> place(i.branches.size(), 0);
  for (const Branch& b : i.branches) {
    if (b.deleted) continue;
    KeptBranches::Branch one{b.view.id, place[b.view.parent], b.view.name,
                             {},        b.view.end_us,        b.view.end_event};
    one.acts.assign(b.journal.begin() + static_cast<std::ptrdiff_t>(i.first_own(b)), b.journal.end());
    if (b.view.revised) one.scenario = *b.scenario;
    place[b.view.id] = kept.all.size();
    kept.all.push_back(std::move(one));
  }
  kept.at = place[i.branch];
  kept.time_us = now_us();
  kept.event = event_count();
  kept.digest = digest();
  return kept;
}

bool Timeline::restore(const KeptBranches& kept, std::uint64_t most_steps) {
  Impl& i = *impl_;
  const auto steps_left = [&] { return most_steps - std::min(most_steps, i.steps_taken); };
  using Stage = Impl::Restoring::Stage;
  Impl::Restoring& at = i.restoring;
  for (; at.branch < kept.all.size(); at = {at.branch + 1, Stage::Begin}) {
    const KeptBranches::Branch& branch = kept.all[at.branch];
    const bool forks = at.branch > 0 && !branch.scenario;
    if (at.stage == Stage::Begin) {
      if (at.branch > 0) i.branch = static_cast<BranchId>(branch.parent);
      if (at.branch > 0 && branch.scenario) i.begin_revision(*branch.scenario, i.branch);
      if (forks) i.load_before(branch.acts.front());
      at.stage = Stage::Fork;
    }
    if (at.stage == Stage::Fork) {
      if (forks && !i.fork_again(branch.acts.front(), steps_left())) return false;
      i.here().view.name = branch.name;
      Journal& journal = i.here().journal;
      journal.insert(journal.end(), branch.acts.begin(), branch.acts.end());
      i.load([](const sim::World&) { return true; });
      at.stage = Stage::Play;
    }
    while (event_count() < branch.end_event && i.has_step_by(branch.end_us)) {
      if (steps_left() == 0) return false;
      i.advance_one();
    }
    if (now_us() < branch.end_us && !seek_place(branch.end_us, sim::Place{}, steps_left())) return false;
  }
  if (std::exchange(at.stage, Stage::Play) == Stage::Begin) {
    i.branch = static_cast<BranchId>(kept.at);
    const std::uint64_t event = std::min(kept.event, i.here().view.end_event);
    i.load([&](const sim::World& w) { return w.moments() < event; });
    i.seek_event(event);
  }
  if (now_us() < kept.time_us && !seek_place(kept.time_us, sim::Place{}, steps_left())) return false;
  // Finish the instant, unless the position was before one of its events.
  Run rest = i.run;
  rest.run_until(now_us(), journal());
  if (rest.world().moments() == event_count()) i.run_until(now_us());
  return true;
}

}  // namespace raftarium::lab
