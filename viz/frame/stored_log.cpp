#include "viz/frame/stored_log.h"

#include <algorithm>
#include <array>
#include <deque>
#include <optional>
#include <ranges>

#include "storage/vote_file.h"
#include "storage/wal_reader.h"
#include "viz/frame/conflicts.h"
#include "viz/frame/entry_words.h"
#include "viz/frame/log_past.h"

namespace raftarium::viz {
namespace {

// Replays the end of a log. Each segment repeats the snapshot, the term and the vote, so earlier ones are not needed.
class LogEndReader : public storage::WalVisitor {
 public:
  struct Placed {
    raft::Entry entry;
    std::uint64_t segment;
    std::uint64_t offset;
    std::uint64_t bytes;
  };
  std::deque<Placed> entries;
  raft::Index snapshot;
  raft::EntryId last;
  raft::HardState hard_state;
  bool has_torn_tail = false;
  bool is_damaged = true;

  // REQUIRES: `disk` is a copy without faults.
  explicit LogEndReader(storage::MemoryDisk& disk) {
    const std::vector<std::string> names = disk.names();
    auto segments = storage::list_segments(names);
    if (!segments || segments->empty()) return;
    if (segments->size() > 2) segments->erase(segments->begin(), segments->end() - 2);
    const auto end = storage::read_wal(disk, *segments, std::nullopt, *this);
    is_damaged = !end;
    has_torn_tail = end && end->torn;
    const auto votes = storage::VoteFile::read(disk, names, identity_.value_or(storage::Identity()));
    const std::optional<storage::VoteRecord> newest = votes ? votes->newest : std::nullopt;
    if (newest && (newest->term > hard_state.term ||
                   (newest->term == hard_state.term && hard_state.vote == raft::kNone))) {
      hard_state.term = newest->term;
      hard_state.vote = newest->vote;
    }
  }

  bool has(const raft::Entry& entry) const {
    return std::ranges::any_of(entries | std::views::reverse,
                               [&](const Placed& one) { return one.entry.id() == entry.id(); }) ||
           entry.index < (entries.empty() ? last.index + 1 : entries.front().entry.index);
  }

  base::Status segment(const storage::SegmentHeader& header) override {
    if (!identity_) last.index = header.first_index - 1;
    identity_ = header.identity;
    return {};
  }
  base::Status save(const std::vector<storage::WalRecord>& records) override {
    for (const storage::WalRecord& record : records) apply(record);
    return {};
  }

 private:
  void apply(const storage::WalRecord& record) {
    using Type = storage::RecordType;
    constexpr std::size_t kKept = 48;
    const Type type = record.header.type;
    bool ok = true;  // its checksum was right
    if (type == Type::HardState) {
      hard_state = storage::decode_hard_state(record.payload.span(), ok);
    } else if (type == Type::Entries) {
      storage::EntriesReader reader(record.payload);
      for (raft::Entry entry; reader.next(entry); last = entry.id()) {
        if (entries.size() == kKept) entries.pop_front();
        entries.push_back(
            {entry, record.sequence, record.offset, storage::record_bytes(record.header.length)});
      }
    } else if (type == Type::Truncate) {
      const raft::Index first = storage::decode_truncate(record.payload.span(), ok);
      std::erase_if(entries, [&](const Placed& one) { return one.entry.index >= first; });
      last = {entries.empty() ? raft::Term() : entries.back().entry.term, first - 1};
    } else {
      const storage::Mark mark = storage::decode_mark(record.payload.span(), ok);
      snapshot = std::max(snapshot, mark.index);
      if (type == Type::Install) last = mark;
      std::erase_if(entries, [&](const Placed& one) {
        return type == Type::Install || one.entry.index <= mark.index;
      });
    }
  }

  std::optional<storage::Identity> identity_;
};

bool has_bytes_of(const StoredEntry& stored, const storage::MemoryDisk& disk) {
  const std::string file = storage::segment_name(stored.segment);
  if (!disk.exists(file)) return false;
  const std::vector<std::uint8_t> bytes = disk.contents(file);
  const auto at = [&](std::uint64_t offset) {
    return bytes.begin() + static_cast<std::ptrdiff_t>(std::min<std::uint64_t>(offset, bytes.size()));
  };
  return std::any_of(at(stored.offset), at(stored.offset + stored.bytes),
                     [](std::uint8_t byte) { return byte != 0; });
}

// The entries that a crash took from the server's memory. Null if all of them were synced.
const lab::LogChange* loss_in_crash(const lab::History& history, const lab::Mark& crash) {
  const lab::Records<lab::LogChange>& all = history.log_changes;
  auto at = std::ranges::partition_point(
      all, [&](const lab::LogChange& change) { return change.event < crash.event; });
  for (; at != all.end() && at->event == crash.event; ++at) {
    if (at->node == crash.node && at->is_loss()) return &*at;
  }
  return nullptr;
}

// The last index of the newest snapshot that the server had received since its last restart, or 0.
raft::Index snapshot_received_before(const lab::Timeline& timeline, const lab::Mark& crash) {
  const lab::Records<lab::LogChange>& changes = timeline.history().log_changes;
  const auto end = std::ranges::partition_point(
      changes, [&](const lab::LogChange& one) { return one.event < crash.event; });
  const auto restored =
      std::find_if(std::make_reverse_iterator(end), changes.rend(), [&](const lab::LogChange& one) {
        return one.node == crash.node && one.kind == lab::LogChange::Kind::Restored;
      });
  if (restored == changes.rend()) return {};
  const lab::LogChange& change = *restored;
  const lab::Records<lab::Mark>& marks = timeline.marks();
  auto mark =
      std::ranges::partition_point(marks, [&](const lab::Mark& one) { return one.event <= change.event; });
  for (; mark != marks.end() && mark->event < crash.event; ++mark) {
    if (mark->node == crash.node && mark->command != nullptr &&
        mark->command->kind == sim::Command::Kind::Restart)
      return {};
  }
  return change.last;
}

// Plays the crash again, to compare the disk before and after it.
CrashOutcome outcome_of(const lab::Timeline& timeline, const lab::Mark& crash) {
  using State = StoredEntry::State;
  lab::Run run = timeline.run_at(crash.event - 1);
  sim::World before = run.world();
  // A sync may end in a step without an event.
  for (; run.world().moments() < crash.event; run.step(timeline.journal())) before = run.world();
  CrashOutcome outcome{crash.event, {}};
  if (!contains(before.members(), crash.node)) return outcome;
  const sim::WorldConfig& cluster = before.config();
  const StoredLog written = read_stored_log(*before.disk(crash.node), cluster);
  const StoredLog left = read_stored_log(*run.world().disk(crash.node), cluster);
  const lab::LogChange* loss = loss_in_crash(timeline.history(), crash);
  outcome.has_torn_tail = left.has_torn_tail;
  const raft::Index snapshot = std::max(written.snapshot, snapshot_received_before(timeline, crash));
  if (snapshot > left.snapshot) outcome.lost_snapshot = snapshot;
  for (StoredEntry one : written.entries) {
    const StoredEntry* kept = left.find(one.entry.index);
    one.state = kept != nullptr && kept->entry.term == one.entry.term
                    ? one.state == State::Synced ? State::Synced : State::Kept
                : left.has_torn_tail && has_bytes_of(one, left.disk) ? State::Torn
                                                                     : State::Lost;
    if (one.state != State::Synced && one.entry.index > left.snapshot)
      outcome.entries.push_back(std::move(one));
  }
  const member::Member& member = before.member(crash.node);
  if (loss == nullptr || !member.running()) return outcome;
  for (const raft::Entry& entry : loss->entries) {
    if (entry.index > std::max(written.last.index, left.last.index))
      outcome.entries.push_back({view_of_entry(entry, cluster), State::Lost});
  }
  return outcome;
}

bool is_of_kind(const lab::Mark& mark, sim::Command::Kind kind) {
  return mark.command != nullptr && mark.command->kind == kind;
}

auto newest_mark(const lab::Records<lab::Mark>& marks, const Frame& frame) {
  return std::make_reverse_iterator(
      std::ranges::partition_point(marks, [&](const lab::Mark& one) { return one.event <= frame.event; }));
}

// Under load there are thousands of recent marks, so they are read once for all servers.
bool has_recent_crash_or_restart(const lab::Timeline& timeline, const Frame& frame) {
  const lab::Records<lab::Mark>& marks = timeline.marks();
  for (auto mark = newest_mark(marks, frame);
       mark != marks.rend() && frame.time_us - mark->time_us < kGhostUs; ++mark) {
    if (mark->kind == lab::Mark::Kind::Crash || is_of_kind(*mark, sim::Command::Kind::Restart)) return true;
  }
  return false;
}

// Notes a recent restart. Returns the server's crash, if it is down or has just restarted.
const lab::Mark* read_marks(const lab::Timeline& timeline, const Frame& frame, MemberView& member) {
  using Kind = sim::Command::Kind;
  const lab::Records<lab::Mark>& marks = timeline.marks();
  StorageView& storage = member.storage;
  storage.restart_event = 0;
  for (auto mark = newest_mark(marks, frame); mark != marks.rend(); ++mark) {
    const bool is_up = member.process != Process::Crashed && storage.restart_event == 0;
    if (is_up && frame.time_us - mark->time_us >= kGhostUs) break;
    if (mark->node != member.id) continue;
    if (is_up && is_of_kind(*mark, Kind::Restart)) storage.restart_event = mark->event;
    if (mark->kind == lab::Mark::Kind::Crash && !is_of_kind(*mark, Kind::Pause))
      return is_of_kind(*mark, Kind::Wipe) ? nullptr : &*mark;
  }
  return nullptr;
}

void update_stored_log(const sim::World& world, MemberView& member) {
  std::shared_ptr<const StoredLog>& log = member.storage.log;
  const storage::MemoryDisk& disk = *world.disk(member.id);
  if (log == nullptr || !disk.shares_all(log->disk))
    log = std::make_shared<const StoredLog>(read_stored_log(disk, world.config()));
}

// A crashed server remembers what it has synced. Its disk may have more than that, or less if it has lied.
void take_state_from_disk(MemberView& member) {
  const StoredLog& log = *member.storage.log;
  raft::Status& status = member.status;
  if (log.is_damaged) return;
  status.hard_state.term = log.term;
  status.hard_state.vote = log.vote;
  if (log.last.index == status.last_index && (log.entries.empty() || log.last.term == status.last_term))
    return;
  const bool shows_end = member.entries.empty() || member.entries.back().index == status.last_index;
  if (log.snapshot > status.last_index) member.snapshot_index = log.snapshot;
  member.snapshot_index = std::min(member.snapshot_index, log.last.index);
  std::erase_if(member.entries, [&](const EntryView& entry) {
    const StoredEntry* stored = log.find(entry.index);
    return entry.index > log.last.index || entry.index <= member.snapshot_index ||
           (stored != nullptr && stored->entry.term != entry.term);
  });
  for (const StoredEntry& stored : log.entries) {
    if (shows_end && (member.entries.empty() || stored.entry.index == member.entries.back().index + 1))
      member.entries.push_back(stored.entry);
  }
  member.durable = status.last_index = log.last.index;
  status.first_index = member.snapshot_index + 1;
  status.last_term = log.last.term;
  status.hard_state.commit = std::min(status.hard_state.commit, log.last.index);
}

void update_crash(const lab::Timeline& timeline, const Frame& frame, MemberView& member) {
  StorageView& storage = member.storage;
  const lab::Mark* crash = read_marks(timeline, frame, member);
  const storage::DurableStorage& own = timeline.world().member(member.id).storage();
  const bool is_notable =
      crash != nullptr &&
      (loss_in_crash(timeline.history(), *crash) != nullptr ||
       (member.process == Process::Crashed
            ? storage.log->has_torn_tail || storage.log->snapshot < own.snapshot().snapshot->index ||
                  (!storage.log->is_damaged && storage.log->last.index < own.last_index()) ||
                  storage.log->snapshot < snapshot_received_before(timeline, *crash)
            : own.report().torn.has_value()));
  if (!is_notable) return storage.crash.reset();
  if (storage.crash == nullptr || storage.crash->event != crash->event)
    storage.crash = std::make_shared<const CrashOutcome>(outcome_of(timeline, *crash));
}

}  // namespace

const StoredEntry* StoredLog::find(raft::Index index) const {
  if (entries.empty() || index < entries.front().entry.index || index > last.index) return nullptr;
  return &entries[static_cast<std::size_t>(index - entries.front().entry.index)];
}

StoredLog read_stored_log(const storage::MemoryDisk& disk, const sim::WorldConfig& cluster) {
  storage::MemoryDisk cached = disk.without_faults();
  storage::MemoryDisk durable = cached;
  durable.crash([] { return false; });
  const LogEndReader now(cached);
  const std::optional<LogEndReader> older =
      durable.shares_all(cached) ? std::nullopt : std::optional<LogEndReader>(std::in_place, durable);
  const LogEndReader& synced = older ? *older : now;
  StoredLog log{
      now.snapshot,
      {},
      now.last,
      now.hard_state.term,
      now.hard_state.vote,
      synced.hard_state.term == now.hard_state.term && synced.hard_state.vote == now.hard_state.vote,
      now.has_torn_tail,
      now.is_damaged,
      disk.without_faults(),
      synced.snapshot == now.snapshot};
  for (const LogEndReader::Placed& one : now.entries) {
    log.entries.push_back(
        {view_of_entry(one.entry, cluster),
         synced.has(one.entry) ? StoredEntry::State::Synced : StoredEntry::State::Unsynced, one.segment,
         one.offset, one.bytes});
  }
  return log;
}

void add_stored_logs(const lab::Timeline& timeline, bool all, Frame& frame) {
  const sim::World& world = timeline.world();
  const bool is_eventful = has_recent_crash_or_restart(timeline, frame);
  std::uint64_t most = 0;
  for (MemberView& member : frame.members) {
    if (world.disk(member.id) == nullptr) return;
    if (member.process == Process::Crashed) {
      update_stored_log(world, member);
      take_state_from_disk(member);
    }
    member.storage.tears_next_write = world.tears_next_write(member.id);
    if (is_eventful || member.process == Process::Crashed) {
      update_crash(timeline, frame, member);
    } else {
      member.storage.restart_event = 0;
      member.storage.crash.reset();
    }
    const StorageView& storage = member.storage;
    const std::uint64_t news = storage.tears_next_write ? frame.event + 2
                               : storage.crash != nullptr
                                   ? std::max(storage.crash->event, storage.restart_event) + 1
                                   : static_cast<std::uint64_t>(has_slow_disk(member));
    if (news > std::exchange(most, std::max(most, news))) frame.notable_disk = member.id;
  }
  for (MemberView& member : frame.members) {
    if (all || frame.notable_disk != raft::kNone) {
      update_stored_log(world, member);
    } else if (member.process != Process::Crashed) {
      member.storage.log.reset();
    }
  }
}

bool has_slow_disk(const MemberView& member) {
  constexpr std::int64_t kSlowSyncUs = 10'000;
  return member.disk.sync_min_us + member.disk.sync_mean_us >= kSlowSyncUs;
}

const char* name_of(StoredEntry::State state) {
  static constexpr std::array kNames{"synced", "not synced", "kept", "torn", "lost"};
  return kNames.at(static_cast<std::size_t>(state));
}

}  // namespace raftarium::viz
