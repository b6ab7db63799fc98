#pragma once
// Records: what a branch has recorded, oldest first. Copies and slices take constant time and share their items, so a
// new branch does not pay for its past.

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <utility>

#include "base/persistent_vector.h"

namespace raftarium::lab {

template <class T>
class Records {
  using Items = base::PersistentVector<T, 64>;

 public:
  class Iterator {
   public:
    // NOLINTBEGIN(readability-identifier-naming): the standard library's names
    using iterator_category = std::random_access_iterator_tag;
    using value_type = T;
    using difference_type = std::ptrdiff_t;
    using pointer = const T*;
    using reference = const T&;
    // NOLINTEND(readability-identifier-naming)

    Iterator() = default;
    Iterator(const Items* items, std::ptrdiff_t at) : items_(items), at_(at) {}

    const T& operator*() const { return (*items_)[static_cast<std::size_t>(at_)]; }
    const T* operator->() const { return &**this; }
    const T& operator[](std::ptrdiff_t count) const { return *(*this + count); }
    Iterator operator+(std::ptrdiff_t count) const { return {items_, at_ + count}; }
    Iterator operator-(std::ptrdiff_t count) const { return {items_, at_ - count}; }
    Iterator& operator+=(std::ptrdiff_t count) { return *this = *this + count; }
    Iterator& operator-=(std::ptrdiff_t count) { return *this += -count; }
    Iterator& operator++() { return *this += 1; }
    Iterator& operator--() { return *this -= 1; }
    Iterator operator++(int) { return std::exchange(*this, *this + 1); }
    Iterator operator--(int) { return std::exchange(*this, *this - 1); }
    friend Iterator operator+(std::ptrdiff_t count, const Iterator& it) { return it + count; }
    std::ptrdiff_t operator-(const Iterator& other) const { return at_ - other.at_; }
    bool operator==(const Iterator& other) const { return at_ == other.at_; }
    auto operator<=>(const Iterator& other) const { return at_ <=> other.at_; }

   private:
    const Items* items_ = nullptr;
    std::ptrdiff_t at_ = 0;
  };

  std::size_t size() const { return to_ - from_; }
  bool empty() const { return to_ == from_; }
  // REQUIRES of all three: the item exists.
  const T& operator[](std::size_t i) const { return items_[from_ + i]; }
  const T& front() const { return items_[from_]; }
  const T& back() const { return items_[to_ - 1]; }
  Iterator begin() const { return {&items_, static_cast<std::ptrdiff_t>(from_)}; }
  Iterator end() const { return {&items_, static_cast<std::ptrdiff_t>(to_)}; }
  auto rbegin() const { return std::make_reverse_iterator(end()); }
  auto rend() const { return std::make_reverse_iterator(begin()); }

  // REQUIRES: `is_past` holds for some first items, and for no later one.
  template <class IsPast>
  Records take_while(const IsPast& is_past) const {
    Records past = *this;
    past.to_ = from_ + static_cast<std::size_t>(std::ranges::partition_point(*this, is_past) - begin());
    return past;
  }
  // Whether this is `earlier`, or a copy of it with more items. A copy that has diverged shares none of its last items.
  bool extends(const Records& earlier) const {
    return earlier.empty() || (earlier.size() <= size() && from_ == earlier.from_ &&
                               &earlier.back() == &(*this)[earlier.size() - 1]);
  }
  // At most that many.
  Records newest(std::size_t count) const {
    Records last = *this;
    last.from_ = to_ - std::min(count, size());
    return last;
  }

  void push_back(T item) {
    if (to_ < items_.size()) items_.truncate(to_);
    items_.append(std::move(item));
    ++to_;
  }
  // Keeps half of `most` once there are more. Returns how many were dropped.
  std::size_t forget_oldest(std::size_t most) {
    if (size() <= most) return 0;
    const std::size_t dropped = size() - most / 2;
    items_.drop_prefix(from_ + dropped);
    from_ = 0;
    to_ = most / 2;
    return dropped;
  }

 private:
  Items items_;
  std::size_t from_ = 0;  // the part of items_ that counts
  std::size_t to_ = 0;
};

}  // namespace raftarium::lab
