#pragma once
// Spare: memory kept for reuse. Copies of its owner start without it.

namespace raftarium::sim {

template <class Memory>
class Spare {
 public:
  Spare() = default;
  Spare(const Spare& /*other*/) {}
  Spare(Spare&&) noexcept = default;
  Spare& operator=(const Spare& /*other*/) { return *this; }
  Spare& operator=(Spare&&) noexcept = default;
  ~Spare() = default;

  Memory& operator*() { return memory_; }
  Memory* operator->() { return &memory_; }

 private:
  Memory memory_;
};

}  // namespace raftarium::sim
