#pragma once
// Resumable: a coroutine that simulates, and can be paused. The screen has it do a short part in each frame, and
// commands have it finish at once.
//
// In its body, `co_yield n` reports n simulated events, and `co_await` gives the result of another one. It begins with
// the first advance(), so whatever it takes by reference must outlive it. Destroying it ends its work.

#include <coroutine>
#include <cstdint>
#include <cstdlib>
#include <limits>
#include <optional>
#include <type_traits>
#include <utility>

namespace raftarium::lab {

class ResumablePromise {
 public:
  struct Pause : std::suspend_always {
    bool goes_on;
    bool await_ready() const noexcept { return goes_on; }
  };

  static std::suspend_always initial_suspend() noexcept { return {}; }
  static std::suspend_always final_suspend() noexcept { return {}; }
  static void unhandled_exception() { std::abort(); }
  Pause yield_value(std::uint64_t events) {
    return {{}, (*left_ -= static_cast<std::int64_t>(events)) > 0};
  }

  void wait_for(ResumablePromise& other) { awaited_ = &other; }
  bool advance(std::int64_t& left) {
    left_ = &left;
    while (!handle_.done()) {
      if (awaited_ != nullptr && !awaited_->advance(left)) return false;
      awaited_ = nullptr;
      handle_.resume();
      if (awaited_ == nullptr) break;
    }
    return handle_.done();
  }
  void destroy() const { std::coroutine_handle<>(handle_).destroy(); }

 protected:
  void set_handle(std::coroutine_handle<> handle) { handle_ = handle; }

 private:
  std::coroutine_handle<> handle_;
  ResumablePromise* awaited_ = nullptr;
  std::int64_t* left_ = nullptr;
};

template <class T>
struct ResumableResult : ResumablePromise {
  std::optional<T> value;
  void return_value(T result) { value.emplace(std::move(result)); }
};
template <>
struct ResumableResult<void> : ResumablePromise {
  static void return_void() {}
};

template <class T = void>
class [[nodiscard]] Resumable {
 public:
  struct promise_type : ResumableResult<T> {  // NOLINT(readability-identifier-naming): the language's name
    Resumable get_return_object() {
      this->set_handle(std::coroutine_handle<promise_type>::from_promise(*this));
      return Resumable(*this);
    }
  };

  Resumable(Resumable&& other) noexcept : promise_(std::exchange(other.promise_, nullptr)) {}
  Resumable& operator=(Resumable&& other) noexcept {
    std::swap(promise_, other.promise_);
    return *this;
  }
  ~Resumable() {
    if (promise_ != nullptr) promise_->destroy();
  }

  // Takes its events from `left`, and pauses when that is no longer positive. Returns whether the result is there.
  bool advance(std::int64_t& left) { return promise_->advance(left); }
  // Does whatever is left, and hands over the result.
  T finish() {
    std::int64_t all = std::numeric_limits<std::int64_t>::max();
    advance(all);
    return await_resume();
  }
  // REQUIRES: advance() has returned true.
  const auto& result() const { return *promise_->value; }

  static bool await_ready() { return false; }
  template <class Promise>
  void await_suspend(std::coroutine_handle<Promise> caller) {
    caller.promise().wait_for(*promise_);
  }
  T await_resume() {
    if constexpr (!std::is_void_v<T>) return std::move(*promise_->value);
  }

 private:
  explicit Resumable(promise_type& promise) : promise_(&promise) {}

  promise_type* promise_;
};

}  // namespace raftarium::lab
