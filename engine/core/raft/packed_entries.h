#pragma once
// A compact run of entries: each takes four bytes and its payload. Small payloads are copied into one buffer; large
// ones keep sharing their block.

#include <algorithm>
#include <cstdint>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/types.h"

namespace raftarium::raft {

// The place of an entry's payload in a block that it shares with other entries.
struct EntryPlace {
  std::uint32_t offset = 0;
  std::uint32_t size = 0;
  EntryType type = EntryType::Normal;
};

// Indexes are contiguous and start at first().
class PackedEntries {
 public:
  static constexpr std::size_t kCapacity = 256;  // entries

  // `small_total`: expected bytes of all small payloads.
  explicit PackedEntries(Index first, std::size_t small_total = 0) : first_(first) {
    slots_.reserve(kCapacity);
    small_.reserve(small_total);
  }

  Index first() const { return first_; }
  Index end() const { return first_ + slots_.size(); }
  std::size_t size() const { return slots_.size(); }
  bool full() const { return slots_.size() == kCapacity; }
  // Bytes of all small payloads.
  std::size_t small_total() const { return small_used_; }

  // Appends as many entries as there is room for, and returns their number. REQUIRES: the first one's index is end().
  std::size_t append(std::span<const Entry> entries);
  // Appends one entry. REQUIRES: !full(), and its index is end().
  void push(const Entry& entry);
  // Same for entries of `term` whose payloads lie in `block`. Large payloads keep sharing it.
  std::size_t append(Term term, const base::Bytes& block, std::span<const EntryPlace> entries);
  // Keeps the entries before `index`. REQUIRES: first() <= index <= end().
  void truncate(Index index);

  // REQUIRES of all of these: first() <= index < end().
  Term term(Index index) const;
  std::uint64_t entry_size(Index index) const;  // Entry::size()
  // Bytes that a copy of the payload needs; 0 if it is shared instead.
  std::size_t small_bytes(Index index) const;
  // Small payloads are copied into `payloads`, which must have room for small_bytes(index).
  Entry entry(Index index, base::BytesArena& payloads) const;

 private:
  static constexpr std::size_t kSmallBytes = 64;

  enum class Where : std::uint8_t {
    Small,  // in small_, from position() on
    Whole,  // all of blocks_[position()]
    Part,   // parts_[part()] of blocks_[position()]
  };
  // An entry's type and the place of its payload, packed into one word. Not bit fields: compilers write those one by
  // one, and read the word back before each.
  class Slot {
   public:
    // `extra`: the size of a small payload, or the number of a part.
    Slot(EntryType type, Where where, std::size_t position, std::size_t extra)
        : bits_(static_cast<std::uint32_t>(static_cast<std::size_t>(type) |
                                           static_cast<std::size_t>(where) << kWhereShift |
                                           extra << kExtraShift | position << kPositionShift)) {}
    EntryType type() const { return static_cast<EntryType>(bits_ & 3U); }
    Where where() const { return static_cast<Where>(bits_ >> kWhereShift & 3U); }
    std::size_t position() const { return bits_ >> kPositionShift; }
    std::size_t small_size() const { return extra(); }
    std::size_t part() const { return extra(); }

   private:
    static constexpr std::uint32_t kWhereShift = 2;
    static constexpr std::uint32_t kExtraShift = 4;
    static constexpr std::uint32_t kPositionShift = 12;
    static_assert(kSmallBytes < 1U << 8U && kCapacity <= 1U << 8U && kCapacity * kSmallBytes < 1U << 20U);
    std::size_t extra() const { return bits_ >> kExtraShift & 0xffU; }
    std::uint32_t bits_;
  };
  struct Part {
    std::uint32_t offset = 0;
    std::uint32_t size = 0;
  };
  // Entries from number `from` to the next run have this term.
  struct TermRun {
    std::uint32_t from = 0;
    Term term;
  };
  void begin_term(Term term) {
    if (terms_.empty() || terms_.back().term != term) begin_run(term);
  }
  [[gnu::noinline]] void begin_run(Term term);
  void add(const Entry& entry) {
    RAFTARIUM_CHECK(entry.index == end(), "entry ", entry.index, " at the end ", end());
    begin_term(entry.term);
    if (entry.data.size() <= kSmallBytes) {
      add_small(entry.type, entry.data.view());
    } else {
      add_large(entry);
    }
  }
  void add_small(EntryType type, std::string_view data) {
    slots_.emplace_back(type, Where::Small, small_used_, data.size());
    if (small_.size() < small_used_ + data.size()) grow_small();
    std::copy(data.begin(), data.end(), small_.data() + small_used_);
    small_used_ += data.size();
  }
  [[gnu::noinline]] void add_large(const Entry& entry);
  [[gnu::noinline]] void grow_small();
  void fit();
  const Slot& slot(Index index) const { return slots_[index - first_]; }
  std::size_t data_size(const Slot& slot) const;

  Index first_;
  std::vector<Slot> slots_;
  std::vector<char> small_;  // only the first small_used_ bytes are used
  std::size_t small_used_ = 0;
  std::vector<base::Bytes> blocks_;
  std::vector<Part> parts_;
  std::vector<TermRun> terms_;
};

}  // namespace raftarium::raft
