#pragma once
// Follower: reads and analyses growing logs on a thread of its own, so that pictures never wait for them.

#include <chrono>
#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "logs/merge/files.h"
#include "viz/incident/incident.h"

namespace raftarium::viz {

class Follower {
 public:
  // Reads the existing lines first. `news` is called on the thread when take() has something new. `live`: the logs
  // are written on this machine, so the current time counts as their end even if no line is new.
  Follower(std::vector<std::string> paths, std::function<void()> news, bool live = false);
  ~Follower();
  Follower(const Follower&) = delete;
  Follower& operator=(const Follower&) = delete;

  bool is_empty() const { return empty_; }  // the first reading found no Raft logs
  // Problems with files in the first reading.
  const std::vector<std::string>& complaints() const { return complaints_; }
  // The logs as read so far, or null if nothing is new.
  std::shared_ptr<const IncidentModel> take();

 private:
  void follow();
  std::shared_ptr<const IncidentModel> understand();

  std::function<void()> news_;
  bool live_;
  logs::Reader reader_;
  logs::GrowingFiles files_;
  std::uint64_t events_ = 0;  // number analysed so far
  std::chrono::steady_clock::time_point understood_;
  bool empty_ = false;
  std::vector<std::string> complaints_;
  std::mutex mutex_;  // guards the members below
  std::condition_variable ended_;
  bool ends_ = false;
  std::shared_ptr<const IncidentModel> model_;
  std::thread thread_;
};

// A view that shows growing logs. `news` wakes its window.
std::unique_ptr<FullScreenView> make_followed(std::unique_ptr<Follower> follower, std::string title = {},
                                              std::unique_ptr<StatusPanel> status = nullptr);

}  // namespace raftarium::viz
