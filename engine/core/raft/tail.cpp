#include <algorithm>

#include "base/check.h"
#include "raft/log.h"

namespace raftarium::raft {

namespace {

// Entries with larger payloads stay out of the pool, because its blocks keep their entries until they are used again.
constexpr std::size_t kMaxPooledBytes = 4U << 10U;

bool is_large(const base::Bytes& payload) { return payload.size() > kMaxPooledBytes; }

bool any_large(const Entries& entries) {
  return std::any_of(entries.begin(), entries.end(),
                     [](const Entry& entry) { return is_large(entry.data); });
}

}  // namespace

EntryArena EntryPool::take(std::size_t capacity) {
  if (capacity > kBlockEntries) return EntryArena(capacity);
  // Round robin: the oldest block is the most likely to be free, and no block keeps old entries for long.
  for (std::size_t tried = 0; tried < blocks_.size(); ++tried) {
    next_ = (next_ + 1) % blocks_.size();
    EntryArena& block = blocks_[next_];
    if (!block.unique()) continue;
    block.reset();
    return block.share();
  }
  EntryArena fresh(kBlockEntries);
  if (blocks_.size() < kMaxBlocks) blocks_.push_back(fresh);
  return fresh;
}

std::optional<Term> Tail::search_term(Index index) const {
  if (index >= end_) return std::nullopt;
  for (std::size_t i = segments_.size(); i-- > 0;) {
    const Segment& segment = segments_[i];
    if (segment.first <= index) return segment.entries[index - segment.first].term;
  }
  if (index + 1 == start_) return before_;
  return std::nullopt;
}

void Tail::stable_snapshot_to(Index index) {
  if (snapshot_ && snapshot_->index == index) {
    snapshot_ = nullptr;
    snapshot_in_progress_ = false;
  }
}

void Tail::drop_segments(Index keep_from) {
  std::size_t gone = 0;
  while (gone < segments_.size() && may_drop(segments_[gone], keep_from)) ++gone;
  start_ = segments_[gone - 1].end();
  before_ = maybe_term(start_ - 1);
  segments_.erase(segments_.begin(), segments_.begin() + static_cast<std::ptrdiff_t>(gone));
}

void Tail::clear(Index offset) {
  segments_.clear();
  before_.reset();
  start_ = offset;
  offset_ = offset;
  offset_in_progress_ = offset;
  end_ = offset;
  newest_run_ = Index(kNoLimit);
}

void Tail::restore(std::shared_ptr<const Snapshot> snapshot) {
  clear(snapshot->index + 1);
  before_ = snapshot->term;
  snapshot_ = std::move(snapshot);
  snapshot_in_progress_ = false;
}

void Tail::truncate_to(Index end) {
  CHECK(end < end_, "entries from ", end, " leave a gap after ", end_ - 1);
  if (end <= start_) {
    // Keep the term before start(): storage may not have the snapshot that it comes from yet.
    const auto before = end == start_ ? before_ : std::nullopt;
    clear(end);
    before_ = before;
    return;
  }
  while (!segments_.empty() && segments_.back().first >= end) segments_.pop_back();
  if (!segments_.empty() && segments_.back().end() > end) {
    Segment& last = segments_.back();
    last.entries = last.part(last.first, end);
  }
  end_ = end;
  if (newest_run_ >= end_) newest_run_ = Index(kNoLimit);
  offset_ = std::min(offset_, end);
  offset_in_progress_ = std::min(offset_in_progress_, end);
}

void Tail::append(const Entries& entries) {
  // A few entries are cheaper to copy than to keep as a segment of their own.
  constexpr std::size_t kWorthSharing = 16;
  if (entries.size() < kWorthSharing && !any_large(entries)) {
    push_run(entries.size(), [first = entries.begin()](std::size_t i) -> const Entry& { return first[i]; });
    return;
  }
  segments_.push_back({end_, entries});
  note_added({entries.begin(), entries.size()});
}

void Tail::push(Term term, std::span<base::Bytes> payloads) {
  const auto make = [&, first = end_](std::size_t i) {
    return Entry{.term = term, .index = first + i, .data = std::move(payloads[i])};
  };
  if (std::none_of(payloads.begin(), payloads.end(), is_large)) return push_run(payloads.size(), make);
  EntryArena own(payloads.size());
  for (std::size_t i = 0; i < payloads.size(); ++i) own.push(make(i));
  append(own.all());
}

void Tail::push(Entry entry) {
  if (!is_large(entry.data)) return push_run(1, [&](std::size_t) { return std::move(entry); });
  EntryArena own(1);
  own.push(std::move(entry));
  append(own.all());
}

template <class Make>
void Tail::push_run(std::size_t count, const Make& make) {
  if (arena_.room() < count) arena_ = pool_.take(count);
  const bool grows = can_grow();
  const std::size_t before = arena_.size();
  for (std::size_t i = 0; i < count; ++i) arena_.push(make(i));
  if (grows) {
    arena_.extend(segments_.back().entries);
  } else {
    segments_.push_back({end_, arena_.all().sub(before, count)});
  }
  note_added({arena_.all().begin() + before, count});
}

void Tail::note_added(std::span<const Entry> added) {
  const Term term = added.back().term;
  std::size_t run = added.size();  // where the newest run of one term starts
  for (std::size_t i = added.size(); i-- > 0;) {
    CHECK(added[i].index == end_ + i, "entry ", added[i].index, " where ", end_ + i, " should be");
    if (run == i + 1 && added[i].term == term) run = i;
  }
  const bool continues = run == 0 && newest_run_ <= end_ && newest_term_ == term;
  if (!continues) {
    newest_run_ = end_ + run;
    newest_term_ = term;
  }
  end_ = end_ + added.size();
}

Entries Tail::gather(Index low, Index high) const {
  CHECK(start_ <= low && low <= high && high <= end_, low, "..", high, " of ", start_, "..", end_);
  if (low == high) return {};
  std::size_t at = segments_.size() - 1;
  while (segments_[at].first > low) --at;
  if (high <= segments_[at].end()) return segments_[at].part(low, high);
  const auto each_part = [&](const auto& visit) {
    for (std::size_t i = at; i < segments_.size() && segments_[i].first < high; ++i) {
      const Segment& segment = segments_[i];
      visit(segment.part(std::max(low, segment.first), std::min(high, segment.end())));
    }
  };
  bool large = false;
  each_part([&](const Entries& part) { large = large || any_large(part); });
  EntryArena gathered = large ? EntryArena(high - low) : pool_.take(high - low);
  each_part([&](const Entries& part) {
    for (const Entry& entry : part) gathered.push(entry);
  });
  return gathered.all();
}

}  // namespace raftarium::raft
