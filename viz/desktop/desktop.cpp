#include "viz/desktop/desktop.h"

#include <algorithm>
#include <filesystem>
#include <iostream>
#include <utility>

#include "base/encoding.h"
#include "output/files.h"
#include "platform/folders.h"
#include "viz/actions/link_view.h"
#include "viz/actions/playback.h"
#include "viz/desktop/manual.h"
#include "viz/desktop/open_view.h"
#include "viz/desktop/opening.h"
#include "viz/desktop/processes.h"
#include "viz/desktop/searcher.h"
#include "viz/desktop/state_folder.h"
#include "viz/desktop/thread_runner.h"
#include "viz/desktop/user_files.h"
#include "viz/desktop/video_dialog.h"
#include "viz/desktop/window.h"
#include "viz/video/capture_options.h"
#include "viz/watch/watch.h"

namespace raftarium::viz {
namespace {

constexpr const char* kTourIsDone = "met";  // stored once the tour was finished or skipped
constexpr const char* kHowToOpenLink =
    " To open it, paste it into a Raftarium window, or after the address of a Raftarium page.";

int nearest_speed(double factor) {
  int speed = 0;
  for (std::size_t i = 0; i < kSpeeds.size(); ++i) {
    if (kSpeeds[i].factor <= factor * 1.0001) speed = static_cast<int>(i);
  }
  return speed;
}

class Desktop {
 public:
  Desktop(const DesktopOptions& options, const StateFolder& state, Window& window)
      : options_(options), state_(state), window_(window) {}

  base::Status run(std::int64_t at_us) {
    has_app_ = true;
    if (base::Status opened = open_at_start(); !opened) return opened;
    if (options_.nonstop) app_.set_nonstop();
    if (options_.present) app_.present();
    // Links and saved sessions contain whether time runs.
    const bool says = options_.file.empty() || is_any_link(options_.file);
    if (!app_.is_led() && (options_.paused || !says)) app_.set_playing(!options_.paused);
    if (at_us > 0) app_.seek(at_us);
    if (options_.speed > 0) app_.steer(cmd::SetSpeed{nearest_speed(options_.speed)});
    window_.run(app_, hooks());
    app_.keep_session();
    return {};
  }

 private:
  Host host() {
    Host host;
    host.dark = !options_.light;
    host.reduced_motion = options_.still;
    host.save = save_;
    host.share = share_;
    host.copy = copy_;
    host.opened = [this](const Opened& now) { window_.set_title("Raftarium: " + now.name); };
    host.film = [this](const std::string& name, const std::string& session, const std::string& moment) {
      const auto path_for = [this](const std::string& file) { return files_.path_for(file); };
      report(show(make_video_dialog(window_, {name, session, moment, path_for})));
    };
    host.choose_files = [this] {
      const bool has_choice = !files_.has_dialogs() || !files_.recent().empty();
      has_choice ? show_open_view() : browse(FileDialog::Kind::OpenFiles);
    };
    if (const std::filesystem::path manual = find_manual(program_folder()); !manual.empty())
      host.open_manual = [this, manual](const std::string& page) {
        std::string url = manual_url(manual, page);
        if (drops_file_anchors()) url = redirect_to_anchor(url, platform::state_folder());
        report(open_in_browser(url));
      };
    host.lesson_left = [this] { keep(kTourIsDone, ""); };
    host.keep = [this](const std::string& name, const std::string& text) { keep(name, text); };
    host.kept = [this](const std::string& name) { return state_.read(name); };
    host.search = [this](const std::string& request) { searcher_.search(request); };
    host.runner = std::make_shared<ThreadRunner>(news_);
    return host;
  }

  Window::Hooks hooks() {
    Window::Hooks hooks;
    hooks.dropped = [this](const std::vector<std::string>& paths) { report(open(paths)); };
    hooks.pasted = [this] { open_pasted(app_); };
    hooks.opens = [this] { browse(FileDialog::Kind::OpenFiles); };
    hooks.each_round = [this] {
      if (const auto found = searcher_.take()) app_.searched(found->text, found->done);
    };
    if (EditedLesson::is_lesson(options_.file))
      hooks.when_idle = [this, lesson = EditedLesson(options_.file)]() mutable {
        lesson.reload_if_saved(app_);
      };
    if (!options_.automation.empty()) hooks.tell_state = [this] { write_automation(); };
    return hooks;
  }

  base::Status open_at_start() {
    if (options_.gallery) return {};
    if (options_.check) return watch_program();
    if (!options_.lesson.empty()) return app_.open_lesson(options_.lesson);
    if (!options_.exercise.empty()) return app_.open_exercise(options_.exercise);
    if (!options_.experiment.empty()) return app_.open_experiment(options_.experiment);
    if (!options_.logs.empty()) return app_.open_link("?logs=" + base::query_encoded(options_.logs));
    if (!options_.attach.empty()) return show(attach_to_cluster(options_.attach, news_));
    if (!options_.follow.empty()) return follow_files(app_, options_.follow, news_);
    if (!options_.file.empty()) return open({options_.file});
    // New users are welcomed; others continue their last session.
    if (!state_.lacks(kTourIsDone)) return app_.resume(0) ? base::Status{} : app_.open("first_election");
    app_.welcome();
    return {};
  }

  base::Status open(const std::vector<std::string>& names) {
    base::Status opened = open_files(app_, names, news_);
    if (opened && names.size() == 1 && !is_any_link(names.front())) files_.add_recent(names.front());
    return opened;
  }

  // Opening replaces the view, which must not happen while that draws.
  void after_frame(std::function<void()> work) {
    window_.between_frames([work = std::move(work)] {
      work();
      return false;
    });
  }

  void browse(FileDialog::Kind kind) {
    after_frame([this, kind] {
      const FileDialog::Answer chosen = files_.ask(kind);
      if (!chosen) return show_open_view();
      if (!chosen->empty()) report(open(*chosen));
    });
  }

  void show_open_view() {
    OpenViewHost host;
    host.open = [this](const std::string& path) { after_frame([this, path] { report(open({path})); }); };
    if (files_.has_dialogs()) host.browse = [this](FileDialog::Kind kind) { browse(kind); };
    host.clear_recent = [this] { files_.clear_recent(); };
    app_.receive(make_open_view(files_.recent(), std::move(host)));
  }

  base::Status watch_program() {
    auto live = start_live_program(options_.program, options_.file);
    if (!live) return live.error();
    return show(make_watch(std::move(*live), save_));
  }

  base::Status show(base::Result<std::unique_ptr<FullScreenView>> view) {
    if (!view) return view.error();
    app_.receive(std::move(view).value());
    return {};
  }

  void report(const base::Status& status) {
    if (!status) app_.say(status.error().message, true);
  }

  // Shows the first of a series of failures, because a full disk would fail every later call too.
  void keep(const std::string& name, const std::string& text) {
    if (name.starts_with("visit ")) return;  // kept in memory only
    const base::Status written = state_.write(name, text);
    if (std::exchange(keeping_fails_, !written) || written) return;
    const std::string message = "Your work is not stored: " + written.error().message;
    std::cerr << "raftarium-desktop: " << message << '\n';
    if (has_app_) app_.say(message, true);
  }

  // Writes {"frame": ..., "view": ..., "regions": ..., "scale": ..., "handled": ...}. A reader never sees half of it.
  void write_automation() const {
    std::string state = app_.frame_json();
    state.pop_back();
    state += ",\"regions\":" + app_.regions_json() + ",\"scale\":" + std::to_string(window_.scale()) +
             ",\"handled\":" + std::to_string(window_.handled()) + "}\n";
    const auto written = output::write_file(options_.automation, state, {.sync = false});
    if (!written) std::cerr << "raftarium-desktop: " << written.error().message << '\n';
  }

  const DesktopOptions& options_;
  const StateFolder& state_;
  Window& window_;
  std::function<void()> news_ = [this] { window_.tell_news(); };
  std::function<void(const std::string&)> copy_ = [this](const std::string& text) { window_.copy(text); };
  // The window does not know the address of a published page, so its links are only the part after that address. The
  // instructions follow the notice that the caller shows in this frame.
  std::function<void(const std::string&)> share_ = [this](const std::string& link) {
    window_.copy(link);
    after_frame([this] { app_.say(app_.notice() + kHowToOpenLink, false); });
  };
  UserFiles files_{window_, state_, options_.dialogs.value_or(options_.automation.empty())};
  decltype(Host::save) save_ = [this](const std::string& name, const std::string& text) {
    return files_.save(name, text);
  };
  bool keeping_fails_ = false;  // the last session or submission could not be stored
  bool has_app_ = false;        // App's constructor may already store something
  Searcher searcher_{news_};
  App app_{host()};
};

}  // namespace

base::Status run_desktop(const DesktopOptions& options) {
  const StateFolder state(platform::state_folder());
  const Preferences remembered = state.preferences();
  const auto size = options.size ? parse_window_size(*options.size) : remembered.size;
  if (!size) {
    return base::Error{"--size takes WIDTHxHEIGHT of at least 200x200, got \"" +
                       base::printable(*options.size) + "\""};
  }
  const auto at_us = parse_seconds("--at", options.at);
  if (!at_us) return at_us.error();
  if (!options.automation.empty()) {
    const auto writable = output::check_writable(options.automation);
    if (!writable) return base::Error{"--automation: " + writable.error().message};
  }
  const auto opened = Window::open(*size, options.scale);
  if (!opened) return opened.error();
  Window& window = **opened;
  if (!options.size) window.fit_monitor(remembered.maximized);
  base::Status ended = std::make_unique<Desktop>(options, state, window)->run(*at_us);
  if (!ended || options.size) return ended;
  state.change_preferences([&](Preferences& preferences) {
    preferences.maximized = window.is_maximized();
    const WindowSize last = window.size();
    if (!preferences.maximized && std::min(last.width, last.height) >= WindowSize::kLeast)
      preferences.size = last;
  });
  return ended;
}

}  // namespace raftarium::viz
