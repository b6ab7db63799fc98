#pragma once
// Table: a map from well-mixed 64-bit hashes to values, by open addressing. Equal hashes count as equal keys. Any
// number of threads may read it while none adds to it.

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

namespace raftarium::hunt {

struct Nothing {};

template <class Value = Nothing>
class Table {
 public:
  // Returns null if the key is not here. The pointer is valid until the next add().
  const Value* find(std::uint64_t key) const {
    const Slot& slot = slots_[place_of(key)];
    return slot.key == 0 ? nullptr : &slot.value;
  }
  // Returns false, and changes nothing, if the key is here already.
  bool add(std::uint64_t key, Value value = {}) {
    if (!has_room(1)) grow();
    Slot& slot = slots_[place_of(key)];
    if (slot.key != 0) return false;
    slot = {stored(key), value};
    ++size_;
    return true;
  }
  // Starts to load the memory that find() or add() will read.
  void expect(std::uint64_t key) const { __builtin_prefetch(&slots_[first_place(stored(key))]); }

  std::size_t size() const { return size_; }
  // The most memory that it needs while `more` keys are added. While it grows, it has the old slots too.
  std::uint64_t bytes(std::size_t more = 0) const {
    return std::uint64_t{slots_.size()} * sizeof(Slot) * (has_room(more) ? 1 : 3);
  }

 private:
  struct Slot {
    std::uint64_t key = 0;  // 0: free
    [[no_unique_address]] Value value{};
  };
  static std::uint64_t stored(std::uint64_t key) { return key == 0 ? 1 : key; }
  bool has_room(std::size_t more) const { return size_ + more <= slots_.size() / 4 * 3; }
  std::size_t first_place(std::uint64_t key) const {
    return static_cast<std::size_t>(key & (slots_.size() - 1));
  }
  std::size_t place_of(std::uint64_t key) const {
    key = stored(key);
    std::size_t at = first_place(key);
    while (slots_[at].key != 0 && slots_[at].key != key) at = (at + 1) & (slots_.size() - 1);
    return at;
  }
  void grow() {
    const std::vector<Slot> old = std::exchange(slots_, std::vector<Slot>(2 * slots_.size()));
    for (const Slot& slot : old) {
      if (slot.key != 0) slots_[place_of(slot.key)] = slot;
    }
  }

  std::vector<Slot> slots_ = std::vector<Slot>(1024);  // a power of two
  std::size_t size_ = 0;
};

}  // namespace raftarium::hunt
