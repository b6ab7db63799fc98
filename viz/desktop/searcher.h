#pragma once
// Searcher: answers the requests of Host::search or Host::check on a thread of its own.

#include <condition_variable>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <thread>

namespace raftarium::viz {

class Searcher {
 public:
  using GoOn =
      std::function<bool(const std::string& progress)>;  // returns false if the search was given up
  using Job = std::function<std::string(const std::string& request, const GoOn& go_on)>;

  // The search's thread calls `has_news` when there is a report to take.
  Searcher(std::function<void()> has_news, Job job)
      : has_news_(std::move(has_news)), job_(std::move(job)) {}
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
  Job job_;
  std::mutex mutex_;
  std::condition_variable asked_;
  std::string request_;       // not begun yet
  std::uint64_t number_ = 0;  // of the newest request
  std::optional<Report> report_;
  bool ends_ = false;
  std::thread thread_;  // started by the first search
};

}  // namespace raftarium::viz
