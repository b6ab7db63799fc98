#include "viz/desktop/searcher.h"

#include <utility>

namespace raftarium::viz {

Searcher::~Searcher() {
  {
    const std::lock_guard lock(mutex_);
    ends_ = true;
    ++number_;
  }
  asked_.notify_one();
  if (thread_.joinable()) thread_.join();
}

void Searcher::search(const std::string& request) {
  const std::lock_guard lock(mutex_);
  request_ = request;
  ++number_;
  report_.reset();
  if (!thread_.joinable()) thread_ = std::thread([this] { work(); });
  asked_.notify_one();
}

std::optional<Searcher::Report> Searcher::take() {
  const std::lock_guard lock(mutex_);
  return std::exchange(report_, std::nullopt);
}

bool Searcher::report(std::uint64_t number, Report report) {
  const std::lock_guard lock(mutex_);
  if (number != number_) return false;
  if (!std::exchange(report_, std::move(report))) has_news_();
  return true;
}

void Searcher::work() {
  while (true) {
    std::unique_lock lock(mutex_);
    asked_.wait(lock, [this] { return ends_ || !request_.empty(); });
    if (ends_) return;
    const std::string request = std::exchange(request_, {});
    const std::uint64_t number = number_;
    lock.unlock();
    const auto go_on = [&](const std::string& progress) { return report(number, {progress, false}); };
    report(number, {job_(request, go_on), true});
  }
}

}  // namespace raftarium::viz
