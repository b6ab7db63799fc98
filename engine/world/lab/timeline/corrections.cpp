#include "lab/timeline/corrections.h"

#include <algorithm>
#include <array>
#include <memory>

#include "base/text.h"
#include "lab/timeline/run.h"

namespace raftarium::lab {

namespace {

// The newest scenario version of the releases that lack a correction.
constexpr int kUncorrectedVersion = 8;

// A refused command counts too, because the correction may be what refuses it.
bool wipes_to_join(const sim::Event& event) { return event.command && event.command->joins; }

bool forces_new_cluster(const sim::Event& event) {
  return event.command && event.command->force_new_cluster;
}

bool changes_membership(const sim::Event& event) {
  using Kind = sim::Command::Kind;
  if (!event.command) return false;
  const Kind kind = event.command->kind;
  return kind == Kind::Reconfigure || kind == Kind::LeaveJoint || kind == Kind::AddServer ||
         kind == Kind::RemoveServer;
}

// A server that cannot write the leader's snapshot stops, and its error names the temporary file.
bool fails_to_write_snapshot(const sim::Event& event) {
  return event.kind == sim::Event::Kind::SnapshotRefused ||
         (event.kind == sim::Event::Kind::StorageFailed &&
          event.text.find(".snap.tmp") != std::string::npos);
}

bool breaks_disk(const sim::Event& event) {
  using Kind = sim::Command::Kind;
  return event.command && (event.command->kind == Kind::SetDisk || event.command->kind == Kind::FailDisk);
}

bool has_changed_rules(const sim::World& world) { return world.config().changed_rules != nullptr; }

// An entry that is appended while a sync is in progress may be one that a wrong rule has deleted.
bool appends_entries(const sim::Event& event) {
  return event.kind == sim::Event::Kind::Raft && event.raft.kind == raft::Event::Kind::EntriesAppended;
}

bool syncs_under_wrong_rules(const sim::World& world) {
  return (world.bends_rules() || world.config().bugs.any()) &&
         std::any_of(world.events().begin(), world.events().end(), [&](const sim::Event& event) {
           return appends_entries(event) && world.sync_ends_us(event.raft.node);
         });
}

bool learns_commit_from_candidate(const sim::Event& event) {
  return event.kind == sim::Event::Kind::Raft && event.raft.kind == raft::Event::Kind::CommitAdvanced &&
         event.raft.peer != raft::kNone;
}

bool plans_torn_write(const sim::Event& event) {
  return event.command && event.command->kind == sim::Command::Kind::TearWrite;
}

// Ordered by release.
constexpr std::array kCorrections{
    Correction{"wipe_before_removal", wipes_to_join,
               "A server that was wiped before its removal could vote under its old identity."},
    Correction{"forced_cluster", forces_new_cluster,
               "A forced new cluster could lose acknowledged writes, or never elect a leader."},
    Correction{"stranded_joiner", changes_membership,
               "A new server could wait forever for a snapshot that includes it."},
    Correction{"outdated_joiner", changes_membership,
               "A new server could start an election in a configuration that was two changes old."},
    Correction{"sole_voter_read", changes_membership,
               "The only voter of a joint configuration answered no reads."},
    Correction{"failed_snapshot", fails_to_write_snapshot,
               "A failed snapshot left its temporary file on the disk."},
    Correction{"ruled_restart", breaks_disk,
               "Under a changed restart rule, a disk fault during the restart could erase the whole log.",
               5, has_changed_rules},
    Correction{"blocking_joiner", learns_commit_from_candidate,
               "A new voter with the longest log could block every election.", 6},
    Correction{
        "deleted_entry_synced", appends_entries,
        "Under a wrong rule, an entry that was deleted and appended again could count as synced too early.",
        6, syncs_under_wrong_rules},
    Correction{"torn_entry", plans_torn_write,
               "tear_write missed an entry that replaced another one, and took a snapshot for an entry.",
               9},
};

}  // namespace

void CorrectionWatch::look(const sim::World& world) {
  if (world.config().version > kUncorrectedVersion) return;
  const std::vector<sim::Event>& events = world.events();
  for (const Correction& correction : kCorrections) {
    if (correction.needs != nullptr && !correction.needs(world)) continue;
    if (std::none_of(events.begin(), events.end(), correction.concerns)) continue;
    const auto place = std::lower_bound(found_.begin(), found_.end(), &correction);
    if (place == found_.end() || *place != &correction) found_.insert(place, &correction);
  }
}

std::string explain(const Corrections& corrections) {
  if (corrections.empty()) return {};
  std::string text = base::text(
      "The engine has been corrected since release ", corrections.back()->last_release,
      ". If that release or an earlier one recorded this run, ",
      corrections.size() == 1 ? "this bug" : "one of these bugs", " may explain the difference:");
  for (const Correction* correction : corrections) text += base::text(' ', correction->what);
  return text;
}

Resumable<std::string> with_corrections(std::string message, const Scenario& recording) {
  constexpr std::size_t kMaxSteps = 1'000'000;
  Run run(std::make_shared<const Scenario>(recording));
  run.stop_telling();
  const Journal journal = journal_of(recording);
  CorrectionWatch watch;
  for (std::size_t step = 0; step < kMaxSteps && run.has_due(recording.end_us(), journal); ++step) {
    run.step(journal);
    watch.look(run.world());
    co_yield 1;
  }
  const std::string sentences = explain(watch.found());
  if (sentences.empty()) co_return std::move(message);
  co_return message + (message.ends_with('.') ? " " : ". ") + sentences;
}

}  // namespace raftarium::lab
