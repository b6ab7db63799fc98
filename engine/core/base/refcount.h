#pragma once
// RefCount: a reference count that is atomic only if the process has ever started a second thread. Single-threaded
// programs pay only for plain increments.

#include <atomic>
#include <cstdint>

#if defined(__GLIBC__)
#include <sys/single_threaded.h>
#endif

namespace raftarium::base {

// True until the process starts a second thread.
inline bool single_threaded() noexcept {
#if defined(__GLIBC__)
  return __libc_single_threaded != 0;
#elif defined(__EMSCRIPTEN__) && !defined(__EMSCRIPTEN_PTHREADS__)
  return true;
#else
  return false;
#endif
}

class RefCount {
 public:
  void add() noexcept {
    if (single_threaded()) {
      count_.store(count_.load(std::memory_order_relaxed) + 1, std::memory_order_relaxed);
    } else {
      count_.fetch_add(1, std::memory_order_relaxed);
    }
  }

  // Returns true if this was the last reference.
  bool drop() noexcept {
    if (single_threaded()) {
      const std::uint32_t left = count_.load(std::memory_order_relaxed) - 1;
      count_.store(left, std::memory_order_relaxed);
      return left == 0;
    }
    return count_.fetch_sub(1, std::memory_order_acq_rel) == 1;
  }

  // Whether there is only one reference.
  bool unique() const noexcept { return count_.load(std::memory_order_acquire) == 1; }

 private:
  std::atomic<std::uint32_t> count_{1};
};

}  // namespace raftarium::base
