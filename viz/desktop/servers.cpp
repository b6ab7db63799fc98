// Servers: a row with the state and process of each server in a running cluster, and buttons to act on it. The timeline
// of their logs is below it.

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

#include "viz/desktop/follower.h"
#include "viz/desktop/local_cluster.h"
#include "viz/desktop/processes.h"
#include "viz/drawing/layout.h"

namespace raftarium::viz {

namespace {

constexpr std::chrono::milliseconds kEvery{250};
constexpr float kCard = 58;
constexpr float kGap = 8;

using Process = Server::Process;

std::string name(const Server& server) { return 'S' + std::to_string(server.id); }

// Looking at a cluster and acting on it both take time, so each has a thread of its own.
class Watch {
 public:
  Watch(LocalCluster cluster, std::function<void()> news)
      : cluster_(std::move(cluster)),
        news_(std::move(news)),
        servers_(cluster_.look()),
        looking_([this] { look(); }),
        doing_([this] { work(); }) {}
  ~Watch() {
    {
      const std::lock_guard lock(mutex_);
      ends_ = true;
    }
    changed_.notify_all();
    looking_.join();
    doing_.join();
  }
  Watch(const Watch&) = delete;
  Watch& operator=(const Watch&) = delete;

  using Operation = std::function<base::Status(const LocalCluster&)>;
  // `done`: message after success, for results that are not visible.
  void ask(Operation operation, std::string done = {}) {
    const std::lock_guard lock(mutex_);
    operations_.emplace_back(std::move(operation), std::move(done));
    changed_.notify_all();
  }
  std::vector<Server> servers() {
    const std::lock_guard lock(mutex_);
    return servers_;
  }
  bool is_busy() {
    const std::lock_guard lock(mutex_);
    return busy_ || !operations_.empty();
  }
  std::string done() {
    const std::lock_guard lock(mutex_);
    return done_;
  }
  std::string take_complaint() {
    const std::lock_guard lock(mutex_);
    return std::exchange(complaint_, {});
  }

 private:
  void look() {
    std::unique_lock lock(mutex_);
    while (!ends_) {
      lock.unlock();
      std::vector<Server> now = cluster_.look();
      lock.lock();
      if (now != servers_) {
        servers_ = std::move(now);
        news_();
      }
      changed_.wait_for(lock, kEvery, [this] { return ends_; });
    }
  }
  void work() {
    std::unique_lock lock(mutex_);
    while (true) {
      changed_.wait(lock, [this] { return ends_ || !operations_.empty(); });
      if (ends_) return;
      const auto [operation, done] = std::move(operations_.front());
      operations_.pop_front();
      busy_ = true;
      done_.clear();
      lock.unlock();
      const base::Status ended = operation(cluster_);
      lock.lock();
      busy_ = false;
      if (ended) done_ = done;
      if (!ended) complaint_ = ended.error().message;
      news_();
    }
  }

  const LocalCluster cluster_;
  std::function<void()> news_;
  std::mutex mutex_;
  std::condition_variable changed_;
  bool ends_ = false;
  bool busy_ = false;
  std::deque<std::pair<Operation, std::string>> operations_;
  std::string done_;
  std::string complaint_;
  std::vector<Server> servers_;
  std::thread looking_;
  std::thread doing_;
};

class Servers : public StatusPanel {
 public:
  Servers(LocalCluster cluster, std::function<void()> news) : watch_(std::move(cluster), std::move(news)) {}

  float height(const Ui& ui) const override { return kCard + kGap + (ui.narrow() ? 2 * kTouchRow : 30); }

  std::string draw(Ui& ui, const Rect& area) override {
    const std::vector<Server> servers = watch_.servers();
    if (servers.empty()) return {};
    Rect rest = area;
    Rect cards = rest.cut_top(kCard);
    const auto count = static_cast<float>(servers.size());
    const float wide = (cards.w - kGap * (count - 1)) / count;
    for (std::size_t i = 0; i < servers.size(); ++i) {
      draw_card(ui, servers[i], i, cards.cut_left(wide));
      cards.cut_left(kGap);
    }
    rest.cut_top(kGap);
    chosen_ = std::min(chosen_, servers.size() - 1);
    const Rect deeds = ui.narrow() ? rest.cut_top(kTouchTarget) : rest;
    rest.cut_top(kTouchRow - kTouchTarget);
    draw_deeds(ui, servers[chosen_], deeds, rest);
    return watch_.take_complaint();
  }

 private:
  void draw_card(Ui& ui, const Server& server, std::size_t index, const Rect& area) {
    const Theme& theme = ui.theme();
    const Item it = ui.item("server." + name(server), area);
    if (it.clicked) chosen_ = index;
    const bool now = index == chosen_;
    fill(ui.list(), area, ink(now || it.hovered ? theme.raised : theme.panel), kCorner);
    outline(ui.list(), area, ink(now ? theme.accent : theme.line), kCorner);
    const bool up = server.process == Process::Running;
    const bool leads = server.answers && server.role == "leader";
    if (leads) ui.region("server." + name(server) + ".leads", area);
    const Rgb colour = server.answers ? term_color(theme, raft::Term(server.term)) : theme.muted;
    fill(ui.list(), {area.x + 10, area.y + 10, 8, area.h - 20}, ink(colour, leads ? 1.0F : 0.45F), 3);
    const float x = area.x + 26;
    const float room = area.right() - x - 8;
    const auto say = [&](const Pen& pen, float y, const std::string& text) {
      draw_text(ui.list(), pen, {x, area.y + y}, fitted(pen, text, room));
    };
    static constexpr const char* kStates[] = {"is not on this machine", "is down", "is not responding",
                                              "is paused"};
    const std::string what =
        server.answers ? leads ? "leads" : server.role : kStates[static_cast<std::size_t>(server.process)];
    say(ui.semibold(type::kBody, up || server.process == Process::Unknown ? theme.text : theme.bad), 16,
        name(server) + "  " + what);
    const Pen small = ui.regular(type::kSmall, theme.muted);
    say(small, 32,
        server.answers ? "term " + std::to_string(server.term) + ", commit " + std::to_string(server.commit)
                       : std::string("term and log unknown"));
    say(small, 46,
        server.process_id == 0 ? std::string("no process")
                               : "process " + std::to_string(server.process_id) + ", " + server.http);
  }

  // If there is no room beside the buttons, the text field goes to `below`.
  void draw_deeds(Ui& ui, const Server& server, Rect area, const Rect& below) {
    const std::uint64_t id = server.id;
    const bool busy = watch_.is_busy();
    const bool paused = server.process == Process::Paused;
    const bool up = server.process == Process::Running || paused;
    const auto button = [&](const char* its_name, const std::string& label, const char* tooltip,
                            Button::Style style, bool enabled) {
      const Rect place = area.cut_left(ui.button_width(label));
      area.cut_left(kGap);
      return ui.button(place, {its_name, label, tooltip, "", Icon::None, style, enabled && !busy});
    };
    if (button("server.crash", "Crash " + name(server),
               "Kills the server's process, like kill -9. The server stays down.", Button::Style::Danger,
               up))
      watch_.ask([id](const LocalCluster& cluster) { return cluster.crash(id); });
    const char* pausing = paused ? "Resumes the server's process where it was paused."
                                 : "Freezes the server's process. The process does not notice the pause.";
    if (button("server.pause", paused ? "Resume" : "Pause", pausing, Button::Style::Plain, up)) {
      watch_.ask([id, paused](const LocalCluster& cluster) {
        return paused ? cluster.go_on(id) : cluster.pause(id);
      });
    }
    if (button("server.restart", "Restart", "Restarts the server from its disk.", Button::Style::Plain,
               server.process == Process::Down))
      watch_.ask([id](const LocalCluster& cluster) { return cluster.restart(id); });
    if (button("server.lead", "Make leader", "Transfers leadership to this server.", Button::Style::Plain,
               server.answers && server.role != "leader"))
      watch_.ask([id](const LocalCluster& cluster) { return cluster.hand_over(id); });
    draw_write(ui, ui.narrow() ? below : area, busy);
  }

  void draw_write(Ui& ui, Rect area, bool busy) {
    const Theme& theme = ui.theme();
    const Rect place = area.cut_right(ui.button_width("Write"));
    area.cut_right(kGap);
    const Rect field = area.w > 240 ? area.cut_right(240) : area;
    fill(ui.list(), field, ink(theme.panel), kCorner);
    outline(ui.list(), field, ink(theme.line), kCorner);
    const Written written = ui.text_field(field.inset(6, 0),
                                          {"server.value", ui.regular(type::kBody, theme.text), theme.panel,
                                           "x=1", std::exchange(wants_text_, false)},
                                          text_);
    if (written.begun) ui.clear_focus();  // otherwise typing would press a button
    const Pen small = ui.regular(type::kSmall, theme.muted);
    draw_text(ui.list(), small, {area.x + 4, area.center().y}, fitted(small, watch_.done(), area.w - 8));
    const bool clicked = ui.button(place, {"server.write", "Write", "A client writes this key and value.",
                                           "Enter", Icon::None, Button::Style::Primary, !busy});
    if (busy || !(clicked || written.entered)) return;
    if (text_.empty()) {
      wants_text_ = true;
      return;
    }
    const std::size_t equals = std::min(text_.find('='), text_.size());
    const std::string key = text_.substr(0, equals);
    const std::string value = equals < text_.size() ? text_.substr(equals + 1) : std::string();
    watch_.ask([key, value](const LocalCluster& cluster) { return cluster.write(key, value); },
               text_ + " is committed");
  }

  Watch watch_;
  std::size_t chosen_ = 0;
  std::string text_;
  bool wants_text_ = false;
};

}  // namespace

base::Result<std::unique_ptr<FullScreenView>> attach_to_cluster(const std::string& directory,
                                                                const std::function<void()>& news) {
  auto cluster = LocalCluster::open(directory);
  if (!cluster) return cluster.error();
  auto follower =
      std::make_unique<Follower>(std::vector<std::string>{cluster->directory() + "/logs"}, news, true);
  return make_followed(std::move(follower), "The cluster in " + directory,
                       std::make_unique<Servers>(std::move(*cluster), news));
}

}  // namespace raftarium::viz
