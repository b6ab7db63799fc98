#include "base/bytes.h"

#include <cstring>
#include <limits>
#include <new>

#include "base/check.h"

namespace raftarium::base {

Bytes::Block* Bytes::allocate(std::size_t size) {
  CHECK(size <= std::numeric_limits<std::uint32_t>::max(), "a block of ", size, " bytes");
  return new (::operator new(sizeof(Block) + size)) Block;
}

void Bytes::destroy(Block* block) noexcept {
  block->~Block();
  ::operator delete(static_cast<void*>(block));
}

Bytes::Bytes(std::span<const std::uint8_t> data) {
  if (data.empty()) return;
  block_ = allocate(data.size());
  std::memcpy(static_cast<void*>(block_ + 1), data.data(), data.size());
  size_ = static_cast<std::uint32_t>(data.size());
}

Bytes::Bytes(std::string_view text)
    : Bytes(std::span(reinterpret_cast<const std::uint8_t*>(text.data()), text.size())) {}

BytesArena::BytesArena(std::size_t capacity, std::size_t alignment)
    : capacity_(static_cast<std::uint32_t>(capacity)) {
  block_.block_ = Bytes::allocate(capacity + alignment - 1);
  block_.size_ = capacity_;
  const std::size_t beyond = reinterpret_cast<std::uintptr_t>(block_.data()) % alignment;
  if (beyond > 0) block_.offset_ = static_cast<std::uint32_t>(alignment - beyond);
}

std::span<std::uint8_t> BytesArena::spare() {
  // No Bytes refers to this part of the block yet, so it may be written.
  return {start() + used_, room()};
}

void BytesArena::drop_front(std::uint32_t count) {
  CHECK(unshared() && count <= used_, count, " of ", used_);
  used_ -= count;
  std::memmove(start(), start() + count, used_);
}

}  // namespace raftarium::base
