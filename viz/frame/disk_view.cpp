#include "viz/frame/disk_view.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <iterator>
#include <optional>
#include <span>

#include "base/check.h"
#include "storage/wal_reader.h"
#include "viz/frame/entry_words.h"

namespace raftarium::viz {
namespace {

std::string hex32(std::uint32_t value) {
  std::array<char, 16> text{};
  std::snprintf(text.data(), text.size(), "%08x", value);
  return text.data();
}

std::string number(std::uint64_t value) { return std::to_string(value); }

std::string text_of_record(const storage::WalRecord& record, const sim::WorldConfig& cluster) {
  using Type = storage::RecordType;
  bool ok = false;
  switch (record.header.type) {
    case Type::Entries: {
      storage::EntriesReader reader(record.payload);
      if (!reader.ok()) return "not entries";
      const std::uint64_t first = reader.first().value();
      raft::Entry entry;
      raft::Term term;
      while (reader.next(entry)) term = entry.term;
      const std::uint64_t last = first + reader.count() - 1;
      if (first != last)
        return "indexes " + number(first) + "–" + number(last) + ", term " + number(term.value());
      if (!reader.complete() || entry.index.value() != first) return "index " + number(first);
      const std::string what = entry.data.size() == 0 ? "no-op" : view_of_entry(entry, cluster).text;
      return (what.empty() ? "index " : what + " at index ") + number(first) + ", term " +
             number(term.value());
    }
    case Type::HardState: {
      const raft::HardState state = storage::decode_hard_state(record.payload.span(), ok);
      return "term " + number(state.term.value()) + ", vote " +
             (state.vote == raft::kNone ? "none" : cluster.names.of(state.vote)) + ", commit " +
             number(state.commit.value());
    }
    case Type::Snapshot:
    case Type::Install: {
      const storage::Mark mark = storage::decode_mark(record.payload.span(), ok);
      return "entry " + number(mark.index.value()) + " of term " + number(mark.term.value());
    }
    case Type::Truncate:
      break;
  }
  return "from index " + number(storage::decode_truncate(record.payload.span(), ok).value()) + " on";
}

// The first bytes of a record, as stored on the disk.
std::vector<std::uint8_t> head_of(storage::MemoryDisk& disk, const std::string& name, std::uint64_t offset,
                                  std::uint64_t bytes) {
  constexpr std::uint64_t kHead = 96;
  std::vector<std::uint8_t> head(std::min(bytes, kHead));
  const auto file = disk.open(name, false);
  if (!file) return {};
  const auto got = disk.read(*file, offset, head);
  disk.close(*file);
  head.resize(got ? *got : 0);
  return head;
}

RecordView view_of(const storage::WalRecord& record, storage::MemoryDisk& disk,
                   const sim::WorldConfig& cluster) {
  const storage::RecordHeader& header = record.header;
  RecordView view;
  view.segment = record.sequence;
  view.crc = header.crc;
  view.file = storage::segment_name(record.sequence);
  view.offset = record.offset;
  view.bytes = storage::record_bytes(header.length);
  view.save = header.save;
  view.type = storage::describe(header.type);
  view.text = text_of_record(record, cluster);
  view.fields = {
      {"type", view.type},
      {"ends its batch", header.last_of_save ? "yes" : "no"},
      {"content", view.text},
      {"payload", number(header.length) + " bytes"},
      {"batch", number(header.save) + ", written after batch " + number(header.durable()) + " was synced"},
      {"chain", hex32(header.chain) + ", checksum of the previous record"},
      {"payload checksum", hex32(header.payload_crc)},
      {"checksum", hex32(header.crc) + ", covers all records so far"}};
  view.head = head_of(disk, view.file, view.offset, view.bytes);
  return view;
}

}  // namespace

struct LogRead {
  struct Segment {
    std::uint64_t sequence = 0;
    std::uint64_t records = 0;
  };
  storage::MemoryDisk disk;
  std::vector<Segment> segments;  // the readable part of the log
  std::uint64_t durable = 0;      // records that would survive a power failure
};

namespace {

// Counts the readable records in each segment, and keeps the last of them.
class Collector : public storage::WalVisitor {
 public:
  explicit Collector(std::vector<LogRead::Segment> before) : segments(std::move(before)) {}
  base::Status segment(const storage::SegmentHeader& header) override {
    segments.push_back({header.sequence, 0});
    return {};
  }
  base::Status save(const std::vector<storage::WalRecord>& records) override {
    segments.back().records += records.size();
    last.insert(last.end(), records.begin(), records.end());
    if (last.size() >= 4 * kRecordsShown) drop_early();
    return {};
  }
  void drop_early() {
    if (last.size() > kRecordsShown) last.erase(last.begin(), last.end() - kRecordsShown);
  }
  std::vector<LogRead::Segment> segments;
  std::vector<storage::WalRecord> last;
};

struct Log {
  std::vector<storage::WalRecord> last;  // at most kRecordsShown
  std::vector<LogRead::Segment> segments;
  std::string damage;

  std::uint64_t count() const {
    std::uint64_t records = 0;
    for (const LogRead::Segment& segment : segments) records += segment.records;
    return records;
  }
};

// The first segments of a log, as far as they need not be read again. They and the segment after them are unchanged,
// and the later segments contain enough records to show.
std::vector<LogRead::Segment> known(const storage::MemoryDisk& disk,
                                    const std::vector<std::uint64_t>& sequences, const LogRead* before) {
  if (before == nullptr || before->segments.empty() || sequences.empty() ||
      before->segments.front().sequence != sequences.front())
    return {};
  std::size_t same = 0;
  while (same < sequences.size() && same < before->segments.size() &&
         before->segments[same].sequence == sequences[same] &&
         disk.shares(storage::segment_name(sequences[same]), before->disk)) {
    ++same;
  }
  // The last segment that was read may have been damaged.
  if (same == before->segments.size() && same > 0) --same;
  std::uint64_t rest = 0;
  std::size_t skipped = same;
  while (skipped > 0 && (skipped == same || rest < kRecordsShown))
    rest += before->segments[--skipped].records;
  return {before->segments.begin(), before->segments.begin() + static_cast<std::ptrdiff_t>(skipped)};
}

// REQUIRES: `disk` is a copy without planned faults.
Log read(storage::MemoryDisk& disk, const LogRead* before) {
  Log log;
  auto sequences = storage::list_segments(disk.names());
  if (!sequences) {
    log.damage = sequences.error().message;
    return log;
  }
  Collector collector(known(disk, *sequences, before));
  sequences->erase(sequences->begin(),
                   sequences->begin() + static_cast<std::ptrdiff_t>(collector.segments.size()));
  const auto end = storage::read_wal(disk, *sequences, std::nullopt, collector);
  if (!end) {
    log.damage = end.error().message;
  } else if (end->torn) {
    log.damage = storage::describe(*end->torn);
  }
  collector.drop_early();
  log.last = std::move(collector.last);
  log.segments = std::move(collector.segments);
  return log;
}

RecordView no_record(storage::MemoryDisk& disk, std::uint64_t sequence, std::uint64_t offset,
                     std::uint64_t bytes) {
  RecordView view;
  view.segment = sequence;
  view.file = storage::segment_name(sequence);
  view.offset = offset;
  view.bytes = bytes;
  view.type = "bytes";
  view.text = "there is no valid record header";
  view.wrong = view.text;
  view.fields = {{"wrong", view.wrong}};
  view.head = head_of(disk, view.file, offset, bytes);
  return view;
}

// Finds the records from `offset` on in a part of a segment that recovery does not reach. Follows their headers, and
// returns at most `most` records.
void walk(storage::MemoryDisk& disk, std::uint64_t sequence, std::uint64_t offset, std::size_t most,
          const sim::WorldConfig& cluster, std::vector<RecordView>& views) {
  const std::vector<std::uint8_t> file = disk.contents(storage::segment_name(sequence));
  const auto used = std::find_if(file.rbegin(), file.rend(), [](std::uint8_t byte) { return byte != 0; });
  const std::span<const std::uint8_t> bytes(file.data(), static_cast<std::size_t>(file.rend() - used));
  const auto header_at = [&](std::uint64_t at) -> std::optional<storage::RecordHeader> {
    if (at + storage::kRecordHeaderBytes > bytes.size()) return std::nullopt;
    return storage::decode_record_header(bytes.subspan(at, storage::kRecordHeaderBytes), sequence, at);
  };
  while (offset < bytes.size() && views.size() < most) {
    const auto header = header_at(offset);
    if (!header || offset + storage::record_bytes(header->length) > file.size()) {
      std::uint64_t next = offset + storage::kRecordAlignment;
      while (next < bytes.size() && !header_at(next)) next += storage::kRecordAlignment;
      next = std::min<std::uint64_t>(next, bytes.size());
      views.push_back(no_record(disk, sequence, offset, next - offset));
      offset = next;
      continue;
    }
    const std::uint64_t size = storage::record_bytes(header->length);
    const auto whole = std::span<const std::uint8_t>(file).subspan(offset, size);
    const auto payload = whole.subspan(storage::kRecordHeaderBytes, header->length);
    views.push_back(view_of({sequence, offset, *header, base::Bytes(payload)}, disk, cluster));
    views.back().wrong = storage::payload_matches(*header, whole)
                             ? "it follows a damaged record"
                             : "its payload does not match its checksum";
    views.back().fields.insert(views.back().fields.begin(), {"wrong", views.back().wrong});
    offset += size;
  }
}

// Records that recovery does not reach because of damage before them.
std::vector<RecordView> unreadable(storage::MemoryDisk& disk, const Log& log,
                                   const sim::WorldConfig& cluster) {
  std::vector<RecordView> views;
  const auto sequences = storage::list_segments(disk.names());
  if (log.damage.empty() || !sequences) return views;
  const bool any = !log.last.empty();
  for (const std::uint64_t sequence : *sequences) {
    if (any && sequence < log.last.back().sequence) continue;
    const bool begun = any && sequence == log.last.back().sequence;
    const std::uint64_t offset =
        begun ? log.last.back().offset + storage::record_bytes(log.last.back().header.length)
              : storage::kSegmentHeaderBytes;
    walk(disk, sequence, offset, kRecordsShown, cluster, views);
  }
  return views;
}

// Describes the records, and reuses the last description if the record is the same. Both lists are sorted by
// position.
std::vector<RecordView> views_of(const std::vector<storage::WalRecord>& records,
                                 std::vector<RecordView> before, storage::MemoryDisk& disk,
                                 const sim::WorldConfig& cluster) {
  std::vector<RecordView> views;
  views.reserve(records.size());
  auto old = before.begin();
  for (const storage::WalRecord& record : records) {
    const std::pair place(record.sequence, record.offset);
    while (old != before.end() && std::pair(old->segment, old->offset) < place) ++old;
    const bool same = old != before.end() && std::pair(old->segment, old->offset) == place &&
                      old->crc == record.header.crc && old->wrong.empty();
    views.push_back(same ? std::move(*old) : view_of(record, disk, cluster));
  }
  return views;
}

// Sets everything but files and records.
void set_rest(const sim::World& world, raft::NodeId member, DiskView& view) {
  const storage::MemoryDisk& disk = *world.disk(member);
  view.settings = world.disk_settings(member);
  view.sync_ends_us = world.sync_ends_us(member).value_or(0);
  view.writes = disk.writes();
  view.syncs = disk.syncs();
}

}  // namespace

DiskView look_at_disk(const sim::World& world, raft::NodeId member, DiskView before) {
  const storage::MemoryDisk* disk = world.disk(member);
  CHECK(disk != nullptr, "the disk of ", member, " is a real one");
  const LogRead* last = before.member == member ? before.read.get() : nullptr;
  if (last != nullptr && disk->shares_all(last->disk)) {
    set_rest(world, member, before);
    return before;
  }
  // Copies are cheap and independent: one is read, and the other loses its power first.
  storage::MemoryDisk now = disk->without_faults();
  storage::MemoryDisk after = now;
  after.crash([] { return false; });

  DiskView view;
  view.member = member;
  for (const std::string& name : now.names())
    view.files.push_back({name, now.size_of(name), after.exists(name)});
  auto fresh = std::make_shared<LogRead>();
  fresh->disk = now;
  Log log = read(now, last);
  fresh->segments = std::move(log.segments);
  log.segments = fresh->segments;
  // If everything is synced, nothing can be lost.
  fresh->durable = after.shares_all(now) ? log.count() : read(after, fresh.get()).count();
  view.unsynced = log.count() > fresh->durable ? log.count() - fresh->durable : 0;
  view.records_before = log.count() - log.last.size();
  view.records = views_of(log.last, last == nullptr ? std::vector<RecordView>{} : std::move(before.records),
                          now, world.config());
  for (std::size_t i = 0; i < view.records.size(); ++i)
    view.records[i].durable = view.records_before + i < fresh->durable;
  std::vector<RecordView> lost = unreadable(now, log, world.config());
  std::move(lost.begin(), lost.end(), std::back_inserter(view.records));
  view.damage = log.damage;
  view.read = std::move(fresh);
  set_rest(world, member, view);
  return view;
}

}  // namespace raftarium::viz
