#include "member/ruled_restart.h"

#include <algorithm>
#include <string>
#include <utility>

#include "member/admission_file.h"
#include "storage/memory_disk.h"

namespace raftarium::member {

namespace {

template <class Number>
std::int64_t signed_value(Number number) {
  return static_cast<std::int64_t>(number.value());
}

// A log cannot go back in term or simply end earlier, so a new one takes its place.
base::Status write_anew(const storage::Save& save, const storage::WalOptions& options, storage::Disk& disk,
                        storage::DurableStorage& storage) {
  const storage::Identity identity = storage.identity();
  const auto snapshot = storage.snapshot().snapshot;
  if (snapshot->stored_bytes > 0)
    return base::Error{"a changed restart rule needs snapshots that fit in memory"};
  const auto names = disk.list();
  if (!names) return names.error();
  for (const std::string& name : *names) {
    if (name == kAdmissionFileName) continue;
    if (auto status = disk.remove(name); !status) return status;
  }
  auto fresh = storage::DurableStorage::create(disk, identity, options, snapshot, storage.vote_copy());
  if (!fresh) return fresh.error();
  storage = std::move(*fresh);
  return storage.save(save);
}

}  // namespace

base::Result<std::vector<raft::Ruling>> restart_as_ruled(const raft::RuleHook& hook, raft::Index commit,
                                                         const storage::WalOptions& options,
                                                         storage::Disk& disk,
                                                         storage::DurableStorage& storage) {
  using raft::Condition;
  constexpr std::int64_t kMaxTerm = 1'000'000'000'000;
  const raft::NodeId id = storage.identity().member;
  const raft::HardState state = storage.hard_state();
  std::vector<raft::Ruling> rulings;
  const auto ask = [&](Condition condition, std::int64_t standard, std::int64_t least, std::int64_t most,
                       const raft::Ruling::Values& values) {
    if (!hook.answers(condition)) return static_cast<std::uint64_t>(standard);
    raft::Ruling& ruling = rulings.emplace_back(
        raft::Ruling{.condition = condition, .node = id, .values = values, .standard = standard});
    ruling.answer = std::clamp(hook.answer(ruling), std::min(least, standard), std::max(most, standard));
    return static_cast<std::uint64_t>(ruling.answer);
  };

  const raft::Index base = storage.snapshot().snapshot->index;
  const std::int64_t had = signed_value(storage.last_index());
  const raft::Index last(ask(Condition::LogAfterRestart, had, signed_value(base), had,
                             {had, std::min(signed_value(commit), had)}));
  const std::int64_t last_term = signed_value(storage.term(last).term);
  const raft::Term term(ask(Condition::TermAfterRestart, signed_value(state.term), last_term, kMaxTerm,
                            {signed_value(state.term), last_term}));
  const bool keeps_vote =
      state.vote != raft::kNone &&
      ask(Condition::KeepsVote, 1, 0, 1, {signed_value(state.vote), signed_value(id)}) != 0;
  if (std::ranges::none_of(rulings, &raft::Ruling::differs)) return rulings;

  storage::Save save;
  save.hard_state = {term, keeps_vote && !term.is_zero() ? state.vote : raft::kNone,
                     std::clamp(state.commit, base, last)};
  if (last > base) save.entries = storage.entries(base + 1, last + 1, raft::kNoLimit).entries;
  // The rewrite only stands for what the server reads. If a simulated fault could interrupt it, the server would lose
  // its whole log, and a harmless rule would get the blame.
  auto* simulated = dynamic_cast<storage::MemoryDisk*>(&disk);
  if (simulated != nullptr) simulated->suspend_faults(true);
  const base::Status written = write_anew(save, options, disk, storage);
  if (simulated != nullptr) simulated->suspend_faults(false);
  if (!written) return written.error();
  return rulings;
}

}  // namespace raftarium::member
