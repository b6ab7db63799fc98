// Creates the storage of a new member, or opens that of an existing one, also after a crash.

#include "storage/recovery.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/check.h"
#include "storage/durable_storage.h"
#include "storage/segment_reader.h"
#include "storage/snapshot_file.h"
#include "storage/snapshot_store.h"

namespace raftarium::storage {

namespace {

std::string text(const Mark& mark) {
  return "index " + std::to_string(mark.index.value()) + " term " + std::to_string(mark.term.value());
}

// Releases without a vote file did not count lives. Their users counted from 0 by ones.
constexpr std::uint64_t kFirstCountedLife = std::uint64_t{1} << 20U;

bool is_temporary(const std::string& name) { return name.ends_with(kTemporarySuffix); }

// Raises commit index and term to those of the snapshot, because its entries were committed.
raft::HardState at_least(raft::HardState state, const Mark& snapshot) {
  state.commit = std::max(state.commit, snapshot.index);
  if (state.term < snapshot.term) {
    state.term = snapshot.term;
    state.vote = raft::kNone;
  }
  return state;
}

std::string joined(const std::vector<std::string>& warnings) {
  std::string text;
  for (const std::string& warning : warnings) text += "; " + warning;
  return text;
}

base::Result<SegmentHeader> header_of(Disk& disk, std::uint64_t sequence) {
  auto reader = SegmentReader::open(disk, sequence);
  if (!reader) return reader.error();
  return reader->header();
}

// A snapshot whose data stays in its file.
base::Result<raft::Snapshot> large_snapshot(Disk& disk, const Mark& mark,
                                            const std::optional<Identity>& identity) {
  auto file = SnapshotFile::open(disk, mark, identity);
  if (!file) return file.error();
  if (auto whole = file->verify(); !whole) return whole.error();
  return file->snapshot();
}

// Checks that the log reaches back to the snapshot. Warns if the log knows a newer snapshot.
base::Status check(const Mark& mark, Recovered& found) {
  const Mark& newest = found.replay.marks().back();
  if (!found.replay.reaches_base()) {
    std::string what = "the log does not reach back to the snapshot at " + text(mark);
    if (mark != newest) what += ", and the newer one at " + text(newest) + " cannot be read";
    return base::Error{what + joined(found.warnings) + "; " + kNoWayBack};
  }
  if (mark != newest) {
    found.warnings.push_back("the snapshot at " + text(newest) +
                             " cannot be read; recovered from the one at " + text(mark) + " and the log");
  }
  return {};
}

// A crash cannot take a save that the vote file knows to have been durable.
base::Status look_at_votes(Disk& disk, const std::vector<std::string>& names, const Identity& identity,
                           Recovered& found) {
  auto votes = VoteFile::read(disk, names, identity);
  if (!votes) return votes.error();
  std::move(votes->warnings.begin(), votes->warnings.end(), std::back_inserter(found.warnings));
  found.votes = votes->newest;
  const std::uint64_t last = found.end.next_save - 1;
  if (!found.votes || found.votes->save <= last) return {};
  found.lost_saves = found.votes->save - last;
  found.warnings.push_back(
      "the log ends with save " + std::to_string(last) + ", but save " + std::to_string(found.votes->save) +
      " had been durable: entries that this member acknowledged may be lost, so keep its files, start the other "
      "members if they are stopped, and replace it if they have a majority; it keeps its term and vote");
  return {};
}

// The vote file is the only witness of the log's length, and the admission file has what a new member has promised.
void look_for_lost_files(const std::vector<std::string>& names, Recovered& found) {
  const bool has_admission = std::binary_search(names.begin(), names.end(), kAdmissionFileName);
  // A crash during create() can leave the log's first save without a vote file.
  const bool had_votes =
      ((found.end.needed_files & kNeedsVoteFile) != 0 || has_admission) && found.end.next_save > 2;
  const auto report = [&](std::uint16_t file, const char* name) {
    found.lost_files |= file;
    found.warnings.push_back(
        std::string(name) +
        ": expected this file, which the member has had, but it is missing or unreadable; " + kNoWayBack);
  };
  if (had_votes && !found.votes) report(kNeedsVoteFile, kVoteFileName);
  if ((found.end.needed_files & kNeedsAdmissionFile) != 0 && !has_admission)
    report(kNeedsAdmissionFile, kAdmissionFileName);
}

}  // namespace

base::Result<Recovered> recover(Disk& disk, std::optional<Identity> identity,
                                const std::vector<std::string>& names) {
  const auto sequences = list_segments(names);
  if (!sequences) return sequences.error();
  if (sequences->empty()) return base::Error{"wal: expected 00000001.wal or a later segment, found none"};
  if (!identity) {
    const auto header = header_of(disk, sequences->front());
    if (!header) return header.error();
    identity = header->identity;
  }
  Recovered found;
  for (const Mark& mark : list_snapshots(names)) {
    const auto bytes = read_snapshot_file(disk, mark);
    if (!bytes) return bytes.error();
    auto snapshot =
        *bytes ? decode_snapshot(**bytes, mark, identity) : large_snapshot(disk, mark, identity);
    if (!snapshot) {
      found.warnings.push_back(snapshot.error().message);
      continue;
    }
    found.snapshot = std::make_shared<const raft::Snapshot>(std::move(*snapshot));
    found.replay = WalReplay(found.snapshot);
    auto end = read_wal(disk, *sequences, identity, found.replay);
    if (!end) return end.error();
    found.end = std::move(*end);
    if (!found.replay.has_mark(mark)) {
      found.unknown.push_back(mark);
      continue;
    }
    if (auto status = check(mark, found); !status) return status.error();
    if (auto status = look_at_votes(disk, names, *identity, found); !status) return status.error();
    look_for_lost_files(names, found);
    return found;
  }
  // There is no usable snapshot. Read the log anyway, because damage in it would be the better error message.
  WalReplay replay(nullptr);
  if (auto end = read_wal(disk, *sequences, identity, replay); !end) return end.error();
  std::string what = "no snapshot can be read";
  if (!replay.marks().empty()) what += ", the log expects one at " + text(replay.marks().back());
  return base::Error{what + joined(found.warnings) + "; " + kNoWayBack};
}

base::Status verify_snapshot(Disk& disk, const Mark& mark, const std::optional<Identity>& identity) {
  auto file = SnapshotFile::open(disk, mark, identity);
  if (!file) return file.error();
  return file->verify();
}

base::Result<bool> DurableStorage::exists(Disk& disk) {
  const auto names = disk.list();
  if (!names) return names.error();
  return std::any_of(names->begin(), names->end(),
                     [](const std::string& name) { return parse_segment_name(name).has_value(); });
}

base::Result<DurableStorage> DurableStorage::create(Disk& disk, const Identity& identity,
                                                    const WalOptions& options,
                                                    std::shared_ptr<const raft::Snapshot> first,
                                                    VoteCopy votes, std::uint16_t needed_files) {
  CHECK(first != nullptr && (!first->is_empty() || first->term.is_zero()),
        "a member starts from a snapshot with its configuration");
  if (auto status = disk.lock(); !status) return status.error();
  const auto names = disk.list();
  if (!names) return names.error();
  const Mark mark{first->term, first->index};
  for (const std::string& name : *names) {
    const auto snapshot = parse_snapshot_name(name);
    if (parse_segment_name(name) || name == kVoteFileName || (snapshot && *snapshot != mark)) {
      return base::Error{"a member has been here already: expected no " + name};
    }
    if (!is_temporary(name)) continue;
    if (auto status = disk.remove(name); !status) return status.error();
  }
  if (auto status = write_snapshot_file(disk, *first, identity); !status) return status.error();
  if (auto status = disk.sync_directory(); !status) return status.error();
  const raft::HardState hard_state = at_least({}, mark);
  auto wal = Wal::create(disk, identity, options, mark, hard_state, needed_files);
  if (!wal) return wal.error();
  DurableStorage storage(disk, identity, std::move(*wal));
  storage.memory_.apply_snapshot(std::move(first));
  storage.memory_.set_hard_state(hard_state);
  storage.report_.snapshot = mark;
  if (votes == VoteCopy::None) return storage;
  // Only now, so that a vote file without a log is always the rest of a lost one.
  if (auto status = storage.make_vote_file(0); !status) return status.error();
  return storage;
}

base::Result<DurableStorage> DurableStorage::open(Disk& disk, const Identity& identity,
                                                  const WalOptions& options, LostSaves lost,
                                                  VoteCopy votes) {
  if (auto status = disk.lock(); !status) return status.error();
  const auto names = disk.list();
  if (!names) return names.error();
  OpenReport report;
  auto found = recover(disk, identity, *names);
  if (!found) return found.error();
  if (lost == LostSaves::Refuse && (found->lost_saves > 0 || found->lost_files != 0))
    return base::Error{found->warnings.back()};
  const Mark mark{found->snapshot->term, found->snapshot->index};

  std::vector<Mark> usable;  // the older one only if it still exists, because the log is kept back to it
  for (const Mark& known : found->replay.marks()) {
    if (known.index >= mark.index) break;
    if (std::binary_search(names->begin(), names->end(), snapshot_name(known))) usable.assign(1, known);
  }
  usable.push_back(mark);
  // The names of the files may have been only in the cache.
  if (auto status = disk.sync_directory(); !status) return status.error();
  auto wal = Wal::resume(disk, options, found->end, found->replay, usable);
  if (!wal) return wal.error();

  // Remove files only now, when opening can no longer fail because of the contents.
  for (const std::string& name : *names) {
    const auto snapshot = parse_snapshot_name(name);
    const bool unknown = snapshot && std::find(found->unknown.begin(), found->unknown.end(), *snapshot) !=
                                         found->unknown.end();
    const bool old = snapshot && snapshot->index < usable.front().index;
    if (!is_temporary(name) && !unknown && !old) continue;
    if (auto status = disk.remove(name); !status) return status.error();
    report.removed.push_back(name);
  }
  report.torn = found->end.torn;
  report.warnings = std::move(found->warnings);
  report.snapshot = mark;
  report.lost_saves = found->lost_saves;
  report.saves = found->replay.saves();
  report.records = found->replay.records();

  DurableStorage storage(disk, identity, std::move(*wal));
  storage.memory_ = found->replay.take_entries();
  storage.memory_.set_hard_state(at_least(found->replay.hard_state(), mark));
  storage.report_ = std::move(report);
  if (auto status = storage.take_votes(found->votes, votes == VoteCopy::Keep); !status)
    return status.error();
  if ((found->lost_files & kNeedsAdmissionFile) == 0) return storage;
  // The caller has accepted the loss, so the log stops asking for that file.
  if (auto status = storage.require_present_files(); !status) return status.error();
  return storage;
}

base::Status DurableStorage::require_present_files() {
  const auto names = disk_->list();
  if (!names) return names.error();
  const bool has_admission = std::binary_search(names->begin(), names->end(), kAdmissionFileName);
  const auto files =
      static_cast<std::uint16_t>((votes_ ? kNeedsVoteFile : 0) | (has_admission ? kNeedsAdmissionFile : 0));
  const auto newest = header_of(*disk_, wal_.sequence());
  if (!newest) return newest.error();
  wal_.set_needed_files(files);
  if (newest->needed_files == files) return {};
  // On a full disk, the segment that the log begins next by itself says it.
  if (auto status = wal_.cut(); !status) return disk_->is_full() ? base::Status() : status;
  const Wal::SyncTicket ticket = begin_sync();
  return finish_sync(ticket, ticket.run(*disk_));
}

void DurableStorage::note_lost_saves() {
  if (votes_) {
    VoteRecord record = votes_->newest();
    record.save = wal_.last_save() + 1;
    // If the disk fails too, the next heartbeat of a leader brings the proof again.
    for (std::size_t copy = 0; copy < kVoteCopies; ++copy) static_cast<void>(votes_->write(record));
  }
  static_cast<void>(wal_.close({"the log has lost saves that had been durable"}));
}

// The newer term and vote of log and vote file hold. Both have them afterwards.
base::Status DurableStorage::take_votes(const std::optional<VoteRecord>& known, bool keep) {
  raft::HardState state = hard_state();
  const bool newer =
      known && (known->term > state.term ||
                (known->term == state.term && state.vote == raft::kNone && known->vote != raft::kNone));
  if (newer) {
    state.term = known->term;
    state.vote = known->vote;
    Save repeated;
    repeated.hard_state = state;
    if (auto status = save(repeated); !status) {
      if (failed()) return status;
      memory_.set_hard_state(state);
      log_lacks_vote_ = true;
      wal_.stop_waiting();
    }
  }
  if (!keep) return {};
  if (!known) return make_vote_file(kFirstCountedLife);
  auto votes = VoteFile::open(*disk_, identity_, *known);
  if (!votes) return votes.error();
  votes_ = std::move(*votes);
  return repeat_votes();
}

base::Status DurableStorage::make_vote_file(std::uint64_t next_life) {
  const raft::HardState& state = hard_state();
  auto votes =
      VoteFile::create(*disk_, identity_, {0, state.term, state.vote, wal_.durable_save(), next_life});
  if (!votes) return votes.error();
  votes_ = std::move(*votes);
  return {};
}

base::Result<std::uint64_t> DurableStorage::begin_life(std::uint64_t at_least) {
  if (failed()) return *failure();
  if (!votes_) return at_least;
  VoteRecord record = votes_->newest();
  const std::uint64_t life = std::max(record.next_life, at_least);
  record.next_life = life + 1;
  record.save = wal_.durable_save();
  // Into both copies, so that losing one of them does not repeat a life.
  for (std::size_t copy = 0; copy < kVoteCopies; ++copy) {
    if (auto status = votes_->write(record); !status) return wal_.close(status.error()).error();
  }
  return life;
}

}  // namespace raftarium::storage
