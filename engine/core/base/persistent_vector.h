#pragma once
// PersistentVector: a sequence that grows at its end, shrinks at both ends, and is copied in constant time. Logs use
// it. Copies share their elements, but appending to one copy or removing elements from it does not affect the others.
//
// Elements live in chunks. A directory with one pointer for each chunk lists all but the last. Copies share the
// directory until one of them needs another chunk and makes its own. They also share the last chunk: the first copy
// that appends gets its free room, and any other copies that chunk once. Elements never move or change, so an append
// to a copy copies at most one chunk.
//
// Removed elements are destroyed once no copy needs their chunk. Copies may be used in different threads. A single
// vector must not change while another thread reads it.

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <new>
#include <span>
#include <utility>
#include <vector>

#include "base/assertion.h"
#include "base/refcount.h"

namespace raftarium::base {

template <class T, std::size_t kChunk = 256>
class PersistentVector {
 public:
  PersistentVector() noexcept = default;
  PersistentVector(const PersistentVector& other) noexcept
      : full_(other.full_), tail_(other.tail_), first_(other.first_), size_(other.size_) {
    if (full_ != nullptr) full_->references.add();
    if (tail_ != nullptr) tail_->references.add();
  }
  PersistentVector(PersistentVector&& other) noexcept { swap(other); }
  PersistentVector& operator=(PersistentVector other) noexcept {
    swap(other);
    return *this;
  }
  ~PersistentVector() { clear(); }

  std::size_t size() const { return size_; }
  bool empty() const { return size_ == 0; }
  // REQUIRES of all three: the element exists.
  const T& operator[](std::size_t i) const {
    const std::size_t at = first_ + i;
    return *chunk(at / kChunk)->at(at % kChunk);
  }
  const T& front() const { return (*this)[0]; }
  const T& back() const { return (*this)[size_ - 1]; }
  // Elements from `from` on that are contiguous in memory; at least one. REQUIRES: from < size().
  std::span<const T> run(std::size_t from) const;

  // Takes constant time on average. The first append after a copy may copy a chunk.
  void append(T value);
  // Keeps the first `size` elements. REQUIRES: size <= size().
  void truncate(std::size_t size);
  // Removes the first `count` elements. REQUIRES: count <= size().
  void drop_prefix(std::size_t count);
  void clear();

  class Iterator {
   public:
    const T& operator*() const { return (*vector_)[at_]; }
    const T* operator->() const { return &(*vector_)[at_]; }
    Iterator& operator++() {
      ++at_;
      return *this;
    }
    friend bool operator==(const Iterator& a, const Iterator& b) { return a.at_ == b.at_; }
    friend bool operator!=(const Iterator& a, const Iterator& b) { return a.at_ != b.at_; }

   private:
    friend class PersistentVector;
    Iterator(const PersistentVector* vector, std::size_t at) : vector_(vector), at_(at) {}
    const PersistentVector* vector_;
    std::size_t at_;
  };
  Iterator begin() const { return Iterator(this, 0); }
  Iterator end() const { return Iterator(this, size_); }

 private:
  struct Chunk {
    explicit Chunk(std::size_t start) : from(start), used(start) {}
    T* at(std::size_t i) { return std::launder(reinterpret_cast<T*>(room)) + i; }
    // Takes slot `i` if it is the next free one. Copies in different threads may try at the same time.
    bool claim(std::size_t i) {
      if (single_threaded()) {
        if (used.load(std::memory_order_relaxed) != i) return false;
        used.store(i + 1, std::memory_order_relaxed);
        return true;
      }
      return used.compare_exchange_strong(i, i + 1, std::memory_order_acq_rel);
    }
    // REQUIRES: no other vector uses this chunk.
    void destroy_from(std::size_t i) {
      for (std::size_t end = used.load(std::memory_order_relaxed); end > i; --end) at(end - 1)->~T();
      used.store(i, std::memory_order_relaxed);
    }
    RefCount references{};
    std::size_t from;               // slots before it were never filled
    std::atomic<std::size_t> used;  // slots from it on are free; a copy may use fewer
    alignas(T) std::byte room[kChunk * sizeof(T)];
  };
  struct Directory {
    RefCount references{};
    std::vector<Chunk*> chunks{};
  };

  static void drop(Chunk* chunk) {
    if (chunk == nullptr || !chunk->references.drop()) return;
    chunk->destroy_from(chunk->from);
    delete chunk;
  }
  static void drop(Directory* directory) {
    if (directory == nullptr || !directory->references.drop()) return;
    for (Chunk* chunk : directory->chunks) drop(chunk);
    delete directory;
  }
  std::size_t full() const { return full_ == nullptr ? 0 : full_->chunks.size(); }
  Chunk* chunk(std::size_t i) const { return i < full() ? full_->chunks[i] : tail_; }
  // Keeps only chunks [from, to) in the directory, which no other vector shares afterwards. REQUIRES: from <= to <=
  // full().
  void keep_full(std::size_t from, std::size_t to);
  void swap(PersistentVector& other) noexcept {
    std::swap(full_, other.full_);
    std::swap(tail_, other.tail_);
    std::swap(first_, other.first_);
    std::swap(size_, other.size_);
  }

  // Invariants: tail_ is null exactly when the vector is empty, and otherwise contains the last element; first_ <
  // kChunk; every chunk in full_ is in use.
  Directory* full_ = nullptr;
  Chunk* tail_ = nullptr;
  std::size_t first_ = 0;  // slot of the first element in the first chunk
  std::size_t size_ = 0;
};

template <class T, std::size_t kChunk>
std::span<const T> PersistentVector<T, kChunk>::run(std::size_t from) const {
  const std::size_t slot = (first_ + from) % kChunk;
  const std::size_t most = kChunk - slot;
  const std::size_t left = size_ - from;
  return {&(*this)[from], left < most ? left : most};
}

template <class T, std::size_t kChunk>
void PersistentVector<T, kChunk>::append(T value) {
  if (tail_ == nullptr) tail_ = new Chunk(0);
  std::size_t slot = first_ + size_ - full() * kChunk;
  if (slot == kChunk) {
    keep_full(0, full());
    full_->chunks.push_back(tail_);
    tail_ = new Chunk(0);
    slot = 0;
  }
  if (!tail_->claim(slot)) {
    // Another copy has appended here, or this one has truncated.
    if (tail_->references.unique()) {
      tail_->destroy_from(slot);
    } else {
      Chunk* const own = new Chunk(full() == 0 ? first_ : 0);
      for (std::size_t i = own->from; i < slot; ++i) new (own->at(i)) T(*tail_->at(i));
      own->used.store(slot, std::memory_order_relaxed);
      drop(tail_);
      tail_ = own;
    }
    tail_->used.store(slot + 1, std::memory_order_relaxed);
  }
  new (tail_->at(slot)) T(std::move(value));
  ++size_;
}

template <class T, std::size_t kChunk>
void PersistentVector<T, kChunk>::truncate(std::size_t size) {
  RAFTARIUM_CHECK(size <= size_, size, " of ", size_);
  if (size == size_) return;
  if (size == 0) {
    clear();
    return;
  }
  const std::size_t last = first_ + size - 1;
  if (const std::size_t at = last / kChunk; at < full()) {
    drop(std::exchange(tail_, full_->chunks[at]));
    tail_->references.add();
    keep_full(0, at);
  }
  size_ = size;
  if (tail_->references.unique()) tail_->destroy_from(last % kChunk + 1);
}

template <class T, std::size_t kChunk>
void PersistentVector<T, kChunk>::drop_prefix(std::size_t count) {
  RAFTARIUM_CHECK(count <= size_, count, " of ", size_);
  if (count == size_) {
    clear();
    return;
  }
  first_ += count;
  size_ -= count;
  if (const std::size_t gone = first_ / kChunk; gone > 0) {
    keep_full(gone, full());
    first_ %= kChunk;
  }
}

template <class T, std::size_t kChunk>
void PersistentVector<T, kChunk>::clear() {
  drop(std::exchange(full_, nullptr));
  drop(std::exchange(tail_, nullptr));
  first_ = size_ = 0;
}

template <class T, std::size_t kChunk>
void PersistentVector<T, kChunk>::keep_full(std::size_t from, std::size_t to) {
  if (full_ != nullptr && full_->references.unique()) {
    std::vector<Chunk*>& chunks = full_->chunks;
    for (std::size_t i = 0; i < chunks.size(); ++i) {
      if (i < from || i >= to) drop(chunks[i]);
    }
    chunks.resize(to);
    chunks.erase(chunks.begin(), chunks.begin() + static_cast<std::ptrdiff_t>(from));
    return;
  }
  auto* const own = new Directory;
  if (full_ != nullptr) {
    const auto begin = full_->chunks.begin();
    own->chunks.assign(begin + static_cast<std::ptrdiff_t>(from), begin + static_cast<std::ptrdiff_t>(to));
    for (Chunk* chunk : own->chunks) chunk->references.add();
  }
  drop(full_);
  full_ = own;
}

}  // namespace raftarium::base
