#pragma once
// ThreadRunner: plays the runs of an experiment on all cores.

#include <atomic>
#include <functional>
#include <memory>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

#include "viz/experiment/runner.h"

namespace raftarium::viz {

class ThreadRunner : public Runner {
 public:
  // Other threads call `has_news` when there are batches to take.
  explicit ThreadRunner(std::function<void()> has_news) : has_news_(std::move(has_news)) {}
  ThreadRunner(const ThreadRunner&) = delete;
  ThreadRunner& operator=(const ThreadRunner&) = delete;
  ~ThreadRunner() override { stop(); }

  void run(std::shared_ptr<const measure::Plan> plan) override;
  std::vector<RunBatch> take() override;

 private:
  // Waits for the batches that have begun.
  void stop();
  void play(const measure::Plan& plan);

  std::function<void()> has_news_;
  std::atomic<bool> stops_ = false;
  std::mutex mutex_;
  std::vector<RunBatch> ended_;
  std::thread thread_;
};

}  // namespace raftarium::viz
