#include "viz/desktop/follower.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace raftarium::viz {

namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

// Waits ten times as long as the last reading took, so that long logs use at most a tenth of a processor.
constexpr int kRest = 10;
constexpr milliseconds kSoonest{200};
constexpr milliseconds kLatest{10'000};
constexpr milliseconds kMoment{2'000};  // after this time a live diagram is drawn again

class Followed : public FullScreenView {
 public:
  Followed(std::unique_ptr<Follower> follower, std::string title, std::unique_ptr<StatusPanel> status)
      : follower_(std::move(follower)),
        incident_(make_growing_incident(follower_->take(), std::move(title), std::move(status))) {}

  DrawResult draw(Ui& ui, const Rect& window) override {
    if (auto model = follower_->take()) incident_->update(std::move(model));
    return incident_->draw(ui, window);
  }

 private:
  std::unique_ptr<Follower> follower_;
  std::unique_ptr<GrowingIncident> incident_;
};

}  // namespace

Follower::Follower(std::vector<std::string> paths, std::function<void()> news, bool live)
    : news_(std::move(news)), live_(live), files_(std::move(paths), reader_) {
  files_.read_more();
  files_.read_more();  // takes a last line without a line break, too
  complaints_ = files_.take_complaints();
  empty_ = !reader_.collection().has_content();
  model_ = understand();
  thread_ = std::thread([this] { follow(); });
}

Follower::~Follower() {
  {
    const std::lock_guard lock(mutex_);
    ends_ = true;
  }
  ended_.notify_all();
  thread_.join();
}

std::shared_ptr<const IncidentModel> Follower::understand() {
  events_ = reader_.collection().progress();
  understood_ = steady_clock::now();
  logs::Collection found = reader_.collection();
  if (live_) {
    const auto now = std::chrono::system_clock::now().time_since_epoch();
    found.until_us = std::chrono::duration_cast<std::chrono::microseconds>(now).count();
  }
  return prepare(logs::Account(std::move(found)));
}

std::shared_ptr<const IncidentModel> Follower::take() {
  const std::lock_guard lock(mutex_);
  return std::exchange(model_, nullptr);
}

void Follower::follow() {
  milliseconds pause = kSoonest;
  std::unique_lock lock(mutex_);
  while (!ended_.wait_for(lock, pause, [this] { return ends_; })) {
    lock.unlock();
    const auto begun = steady_clock::now();
    files_.read_more();
    static_cast<void>(files_.take_complaints());  // ignore files that have disappeared
    std::shared_ptr<const IncidentModel> model;
    const bool moves_on = live_ && begun - understood_ > kMoment;
    if (reader_.collection().progress() != events_ || moves_on) model = understand();
    const auto took = std::chrono::duration_cast<milliseconds>(steady_clock::now() - begun);
    pause = std::clamp(took * kRest, kSoonest, kLatest);
    lock.lock();
    if (model == nullptr) continue;
    model_ = std::move(model);
    news_();
  }
}

std::unique_ptr<FullScreenView> make_followed(std::unique_ptr<Follower> follower, std::string title,
                                              std::unique_ptr<StatusPanel> status) {
  return std::make_unique<Followed>(std::move(follower), std::move(title), std::move(status));
}

}  // namespace raftarium::viz
