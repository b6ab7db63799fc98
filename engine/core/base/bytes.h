#pragma once
// Bytes: immutable, reference-counted bytes. Copies and parts share the block, so an entry's payload exists only
// once, however many logs, messages and worlds refer to it. Safe to share between threads (base/refcount.h).

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "base/assertion.h"
#include "base/refcount.h"

namespace raftarium::base {

class Bytes {
 public:
  Bytes() noexcept = default;
  // Copies `data`. REQUIRES: data.size() < 4 GiB.
  explicit Bytes(std::span<const std::uint8_t> data);
  explicit Bytes(std::string_view text);

  Bytes(const Bytes& other) noexcept : block_(other.block_), offset_(other.offset_), size_(other.size_) {
    if (block_ != nullptr) block_->references.add();
  }
  Bytes(Bytes&& other) noexcept : block_(other.block_), offset_(other.offset_), size_(other.size_) {
    other.block_ = nullptr;
    other.size_ = 0;
  }
  Bytes& operator=(Bytes other) noexcept {
    std::swap(block_, other.block_);
    std::swap(offset_, other.offset_);
    std::swap(size_, other.size_);
    return *this;
  }
  ~Bytes() {
    if (block_ != nullptr && block_->references.drop()) destroy(block_);
  }

  std::size_t size() const noexcept { return size_; }
  bool empty() const noexcept { return size_ == 0; }
  const std::uint8_t* data() const noexcept {
    return block_ == nullptr ? nullptr : reinterpret_cast<const std::uint8_t*>(block_ + 1) + offset_;
  }
  std::span<const std::uint8_t> span() const noexcept { return {data(), size_}; }
  std::string_view view() const noexcept { return {reinterpret_cast<const char*>(data()), size_}; }
  std::string str() const { return std::string(view()); }
  // `count` bytes from `from` on, in the same block. REQUIRES: from + count <= size().
  Bytes sub(std::size_t from, std::size_t count) const {
    RAFTARIUM_CHECK(from <= size_ && count <= size_ - from, from, "+", count, " of ", size_);
    return count == 0 ? Bytes() : part(static_cast<std::uint32_t>(from), static_cast<std::uint32_t>(count));
  }

  // Compares the contents.
  friend bool operator==(const Bytes& a, const Bytes& b) noexcept { return a.view() == b.view(); }

 private:
  friend class BytesArena;
  struct Block {
    RefCount references;
    // The bytes follow.
  };
  Bytes part(std::uint32_t from, std::uint32_t count) const {
    Bytes part = *this;
    part.offset_ += from;
    part.size_ = count;
    return part;
  }
  static Block* allocate(std::size_t size);
  static void destroy(Block* block) noexcept;

  Block* block_ = nullptr;
  std::uint32_t offset_ = 0;
  std::uint32_t size_ = 0;
};

// Many small Bytes in one block. Each append() returns a part of it, until the room is used up. The block lives as
// long as any of its parts. A copy has the same parts but no room, because a block has only one writer.
class BytesArena {
 public:
  // Its bytes begin at a multiple of `alignment`, a power of two. REQUIRES: capacity + alignment < 4 GiB.
  explicit BytesArena(std::size_t capacity, std::size_t alignment = 1);
  BytesArena(const BytesArena& other) : block_(other.block_), capacity_(other.used_), used_(other.used_) {}
  BytesArena(BytesArena&&) noexcept = default;
  BytesArena& operator=(BytesArena other) noexcept {
    block_ = std::move(other.block_);
    capacity_ = other.capacity_;
    used_ = other.used_;
    return *this;
  }
  ~BytesArena() = default;

  std::size_t room() const { return capacity_ - used_; }
  // REQUIRES: data.size() <= room().
  Bytes append(std::span<const std::uint8_t> data) {
    RAFTARIUM_CHECK(data.size() <= room(), data.size(), " bytes into a room of ", room());
    if (data.empty()) return {};
    std::memcpy(start() + used_, data.data(), data.size());
    return take(data.size());
  }
  // The free room, to be filled directly, for example by a file read. take() then returns the filled part.
  std::span<std::uint8_t> spare();
  // REQUIRES: size <= room().
  Bytes take(std::size_t size) {
    RAFTARIUM_CHECK(size <= room(), size, " bytes out of a room of ", room());
    if (size == 0) return {};
    const std::uint32_t offset = std::exchange(used_, used_ + static_cast<std::uint32_t>(size));
    return block_.part(offset, static_cast<std::uint32_t>(size));
  }
  // The part at [offset, offset + size).
  Bytes at(std::uint32_t offset, std::uint32_t size) const { return block_.sub(offset, size); }
  std::uint32_t used() const { return used_; }
  // Whether no part of the block is in use.
  bool unshared() const { return block_.block_->references.unique(); }
  // Removes the first `count` bytes and moves the rest to the start. REQUIRES: unshared() and count <= used().
  void drop_front(std::uint32_t count);

 private:
  std::uint8_t* start() const {
    return reinterpret_cast<std::uint8_t*>(block_.block_ + 1) + block_.offset_;
  }
  Bytes block_;  // covers the whole capacity
  std::uint32_t capacity_;
  std::uint32_t used_ = 0;
};

}  // namespace raftarium::base
