#pragma once
// Searcher: runs the search of "Break this" on a thread of its own, see Host::search.

#include <condition_variable>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <thread>

namespace raftarium::viz {

class Searcher {
 public:
  // The search's thread calls `has_news` when there is a report to take.
  explicit Searcher(std::function<void()> has_news) : has_news_(std::move(has_news)) {}
  Searcher(const Searcher&) = delete;
  Searcher& operator=(const Searcher&) = delete;
  ~Searcher();

  // Gives up the search that runs, and begins this one unless it is empty. Never waits.
  void search(const std::string& request);

  struct Report {
    std::string text;
    bool done = false;
  };
  std::optional<Report> take();

 private:
  void work();
  // Returns false if search `number` was given up.
  bool report(std::uint64_t number, Report report);

  std::function<void()> has_news_;
  std::mutex mutex_;
  std::condition_variable asked_;
  std::string request_;       // not begun yet
  std::uint64_t number_ = 0;  // of the newest request
  std::optional<Report> report_;
  bool ends_ = false;
  std::thread thread_;  // started by the first search
};

}  // namespace raftarium::viz
