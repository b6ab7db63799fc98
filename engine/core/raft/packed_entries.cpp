#include "raft/packed_entries.h"

#include <algorithm>
#include <utility>

#include "base/check.h"

namespace raftarium::raft {

namespace {

// Frees unused capacity. (libstdc++'s shrink_to_fit() does nothing if exceptions are off.)
template <class T>
void shrink(std::vector<T>& list) {
  if (list.capacity() == list.size()) return;
  std::vector<T> fitting;
  fitting.reserve(list.size());
  for (T& value : list) fitting.push_back(std::move(value));
  list = std::move(fitting);
}

}  // namespace

void PackedEntries::add_large(const Entry& entry) {
  slots_.emplace_back(entry.type, Where::Whole, blocks_.size(), 0);
  blocks_.push_back(entry.data);
}

void PackedEntries::grow_small() {
  constexpr std::size_t kAtATime = 16 * kSmallBytes;
  const std::size_t more = small_.size() + kAtATime;
  small_.resize(more <= small_.capacity() ? more : more + small_.size());
}

void PackedEntries::begin_run(Term term) {
  terms_.push_back({static_cast<std::uint32_t>(slots_.size()), term});
}

void PackedEntries::push(const Entry& entry) {
  add(entry);
  if (full()) fit();
}

std::size_t PackedEntries::append(std::span<const Entry> entries) {
  const std::size_t count = std::min(entries.size(), kCapacity - slots_.size());
  for (const Entry& entry : entries.first(count)) add(entry);
  if (full()) fit();
  return count;
}

std::size_t PackedEntries::append(Term term, const base::Bytes& block,
                                  std::span<const EntryPlace> entries) {
  const std::size_t count = std::min(entries.size(), kCapacity - slots_.size());
  const std::size_t position = blocks_.size();
  if (count > 0) begin_term(term);
  for (const EntryPlace& entry : entries.first(count)) {
    if (entry.size <= kSmallBytes) {
      add_small(entry.type, block.view().substr(entry.offset, entry.size));
      continue;
    }
    if (blocks_.size() == position) {
      blocks_.push_back(block);
      parts_.reserve(kCapacity);  // the next payloads are probably as large
    }
    slots_.emplace_back(entry.type, Where::Part, position, parts_.size());
    parts_.push_back({entry.offset, entry.size});
  }
  if (full()) fit();
  return count;
}

void PackedEntries::fit() {
  if (small_.size() > small_used_) small_ = std::vector<char>(small_.data(), small_.data() + small_used_);
  shrink(blocks_);
  shrink(parts_);
}

void PackedEntries::truncate(Index index) {
  CHECK(first_ <= index && index <= end(), index, " is not in ", first_, "..", end());
  const std::size_t keep = index - first_;
  std::size_t small_bytes = 0;
  std::size_t parts = 0;
  std::size_t blocks = 0;
  for (const Slot& slot : std::span(slots_).first(keep)) {
    if (slot.where() == Where::Small) small_bytes += slot.small_size();
    if (slot.where() == Where::Part) ++parts;
    if (slot.where() != Where::Small) blocks = slot.position() + 1;
  }
  small_used_ = small_bytes;
  parts_.resize(parts);
  blocks_.resize(blocks);
  slots_.erase(slots_.begin() + static_cast<std::ptrdiff_t>(keep), slots_.end());
  while (!terms_.empty() && terms_.back().from >= keep) terms_.pop_back();
}

std::size_t PackedEntries::data_size(const Slot& slot) const {
  switch (slot.where()) {
    case Where::Small:
      return slot.small_size();
    case Where::Whole:
      return blocks_[slot.position()].size();
    case Where::Part:
      return parts_[slot.part()].size;
  }
  return 0;
}

Term PackedEntries::term(Index index) const {
  const std::uint64_t number = index - first_;
  std::size_t run = terms_.size() - 1;
  while (terms_[run].from > number) --run;
  return terms_[run].term;
}

std::uint64_t PackedEntries::entry_size(Index index) const {
  const Slot& at = slot(index);
  return Entry::size_of(term(index), index, data_size(at)) + Entry::type_size(at.type());
}

std::size_t PackedEntries::small_bytes(Index index) const {
  const Slot& at = slot(index);
  return at.where() == Where::Small ? at.small_size() : 0;
}

Entry PackedEntries::entry(Index index, base::BytesArena& payloads) const {
  const Slot& at = slot(index);
  Entry entry{term(index), index, at.type(), {}};
  switch (at.where()) {
    case Where::Small:
      entry.data = payloads.append(
          {reinterpret_cast<const std::uint8_t*>(small_.data()) + at.position(), at.small_size()});
      break;
    case Where::Whole:
      entry.data = blocks_[at.position()];
      break;
    case Where::Part:
      entry.data = blocks_[at.position()].sub(parts_[at.part()].offset, parts_[at.part()].size);
      break;
  }
  return entry;
}

}  // namespace raftarium::raft
