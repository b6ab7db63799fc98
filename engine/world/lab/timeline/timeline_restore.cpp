// Stores a timeline's branches, and plays them again.

#include <algorithm>
#include <utility>

#include "lab/scenario/rollout.h"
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
    if (!b.view.revised && b.scenario != i.branches[b.view.parent].scenario) {
      one.texts = *b.scenario;
      one.texts->cluster.members = most_servers(*b.scenario);  // a trigger may name an added server
      one.texts->actions.clear();
      one.texts->expectations.clear();
      one.texts->recording.reset();
    }
    place[b.view.id] = kept.all.size();
    kept.all.push_back(std::move(one));
  }
  kept.at = place[i.branch];
  kept.time_us = now_us();
  kept.event = event_count();
  kept.digest = digest();
  kept.is_at_event = is_at_event() && !run().is_by_hand();
  return kept;
}

std::uint64_t Timeline::events_to_restore() const {
  std::uint64_t events = 0;
  for (const Branch& b : impl_->branches) {
    if (b.deleted) continue;
    const std::uint64_t own_from = b.view.revised ? 0 : b.fork.step;
    const sim::World& first =
        last_checkpoint(b, [&](const sim::World& w) { return w.steps() <= own_from; })->world();
    const sim::World& stored = last_checkpoint(b, [](const sim::World&) { return true; })->world();
    const sim::World& last = b.view.id == branch() && world().steps() > stored.steps() ? world() : stored;
    events += EventCounter(first).count(last) + b.end_step - std::min(b.end_step, last.steps());
  }
  return events;
}

Resumable<> Timeline::restore(KeptBranches kept) {
  Impl& i = *impl_;
  for (const KeptBranches::Branch& branch : kept.all) {
    if (&branch != &kept.all.front()) {
      i.branch = static_cast<BranchId>(branch.parent);
      if (branch.scenario) i.begin_revision(*branch.scenario, i.branch);
      if (!branch.scenario) co_await i.fork_again(branch.acts.front());
    }
    i.here().view.name = branch.name;
    i.here().journal.append_range(branch.acts);
    i.load([](const sim::World&) { return true; });
    co_await i.advance_while(
        [&i, &branch] { return i.world().moments() < branch.end_event && i.has_step_by(branch.end_us); });
    co_await i.begin_instant(branch.end_us);
    if (!branch.texts) continue;
    Scenario texts = scenario();
    texts.title = branch.texts->title;
    texts.description = branch.texts->description;
    texts.moments = branch.texts->moments;
    texts.start = branch.texts->start;
    replace_texts(std::move(texts), false);
  }
  i.branch = static_cast<BranchId>(kept.at);
  i.load([](const sim::World&) { return false; });
  const Position position{kept.time_us, std::min(kept.event, i.here().view.end_event), kept.is_at_event};
  co_await seek_in_parts(position);
}

}  // namespace raftarium::lab
