#include "viz/desktop/desktop.h"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <iostream>
#include <map>
#include <set>
#include <utility>

#include "base/encoding.h"
#include "hunt/whatif/whatif.h"
#include "lab/scenario/link_parts.h"
#include "output/files.h"
#include "platform/cores.h"
#include "platform/folders.h"
#include "viz/actions/controls.h"
#include "viz/actions/playback.h"
#include "viz/desktop/document_files.h"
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
constexpr const char* kWorkspace = "workspace";
constexpr const char* kHowToOpenLink =
    " To open it, paste it into a Raftarium window, or after the address of a Raftarium page.";

int nearest_speed(double factor) {
  int speed = 0;
  for (std::size_t i = 0; i < kSpeeds.size(); ++i) {
    if (kSpeeds[i].factor <= factor * 1.0001) speed = static_cast<int>(i);
  }
  return speed;
}

std::string search_on_all_cores(const std::string& request, const Searcher::GoOn& go_on) {
  return hunt::answer_search(request, go_on,
                             platform::fit_threads_to_memory(platform::cores_in_affinity_mask()));
}

class Desktop {
 public:
  Desktop(const DesktopOptions& options, const StateFolder& state, Window& window)
      : options_(options), state_(state), window_(window) {}

  base::Status run(std::int64_t at_us) {
    has_app_ = true;
    if (base::Status opened = open_at_start(); !opened) return opened;
    app_.opening().then([this, at_us] { apply_options(at_us); });
    window_.run(app_, hooks());
    return {};
  }

 private:
  void apply_options(std::int64_t at_us) {
    if (options_.nonstop) app_.set_nonstop();
    if (options_.present) app_.present();
    if (options_.paused && !app_.is_led()) app_.set_playing(false);
    if (options_.speed > 0) app_.workbench().playback().set_speed(nearest_speed(options_.speed));
    if (at_us > 0) app_.seek(at_us);
  }

  void open(const std::vector<std::string>& names) { report(documents_.open(names)); }

  void paste() {
    if (const std::optional<std::string> text = pasted_document(app_))
      report(lab::is_any_link(*text) ? app_.open_link(*text) : app_.open_text("pasted", *text));
  }

  Host host() {
    Host host;
    host.dark = !options_.light;
    host.reduced_motion = options_.still;
    host.save = save_;
    host.now_s = [] {
      return std::chrono::duration<double>(std::chrono::steady_clock::now().time_since_epoch()).count();
    };
    host.share = [this](const std::string& link) { share(link); };
    host.copy = [this](const std::string& text) { app_.copied(window_.copy(text)); };
    host.file = [this](const FileCommand& command) { carry_out(command); };
    host.film = [this](const std::string& name, const std::string& session, const std::string& moment) {
      const auto path_for = [this](const std::string& file) { return files_.path_for(file); };
      report(show(make_video_dialog(window_, {name, session, moment, path_for})));
    };
    host.choose_files = [this] {
      const bool has_choice = !files_.has_dialogs() || !files_.recent().empty();
      has_choice ? show_open_view() : browse(FileDialog::Kind::OpenFiles);
    };
    for (const auto& [name, open] :
         {std::pair("manual", &host.open_manual), {"answers", &host.open_chapter}}) {
      const std::filesystem::path folder = find_manual(program_folder(), name);
      if (folder.empty()) continue;
      *open = [this, folder](const std::string& page) {
        std::string url = manual_url(folder, page);
        if (drops_file_anchors()) url = redirect_to_anchor(url, platform::state_folder());
        report(open_in_browser(url));
      };
    }
    host.open_url = [this](const std::string& url) { report(open_in_browser(url)); };
    host.lesson_left = [this] { keep(kTourIsDone, ""); };
    host.keep = [this](const std::string& name, const std::string& text) { keep(name, text); };
    host.kept = [this](const std::string& name) {
      return name.starts_with("visit ") ? of_visit_[name] : state_.read(name);
    };
    host.search = [this](const std::string& request) { searcher_.search(request); };
    host.check = [this](const std::string& request) { checker_.search(request); };
    host.runner = std::make_shared<ThreadRunner>(news_);
    return host;
  }

  // The window does not know the address of a published page, so its links are only the part after that address.
  void share(const std::string& link) {
    const bool succeeded = window_.copy(link);
    app_.copied(succeeded);
    const std::string warning = lab::length_warning(link);
    if (succeeded) app_.say(app_.notice() + kHowToOpenLink + (warning.empty() ? "" : " " + warning), false);
  }

  Window::Hooks hooks() {
    Window::Hooks hooks;
    hooks.dropped = [this](const std::vector<std::string>& paths) { open(paths); };
    hooks.pasted = [this] { paste(); };
    hooks.shortcut = [this](const std::string& keys) { press(keys); };
    hooks.closing = [this] { documents_.carry_out({FileCommand::Kind::Quit}); };
    hooks.each_round = [this] {
      documents_.follow();
      window_.set_title(documents_.title());
      list_recent();
      if (const auto found = searcher_.take()) app_.searched(found->text, found->done);
      if (const auto found = checker_.take(); found && found->done) app_.checked(found->text);
    };
    hooks.when_idle = [this] { return documents_.reload_lesson(); };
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
    if (!options_.file.empty()) return documents_.open({options_.file});
    const base::Result<bool> reopened = documents_.reopen(parse_workspace(state_.read(kWorkspace)));
    if (reopened && *reopened) return {};
    // Earlier releases stored sessions, but no workspace.
    if (reopened && state_.lacks(kTourIsDone)) {
      app_.welcome();
    } else if (!app_.workbench().has_cluster() && !app_.resume(0)) {
      report(app_.open("first_election"));
    }
    if (!reopened) app_.say("What was open last cannot be reopened: " + reopened.error().message, true);
    return {};
  }

  DocumentFiles::Services services() {
    return {
        .open = [this](const std::vector<std::string>& names) { return open_files(app_, names, news_); },
        .path_for = [this](const std::string& name) { return files_.path_for(name); },
        .add_recent = [this](const std::string& path) { files_.add_recent(path); },
        .store =
            [this](const std::string& workspace) {
              keep(kWorkspace, workspace);
              return state_.stores() && unstored_.empty();
            },
        .quit = [this] { window_.close(); }};
  }

  // Waits for the keys that were pressed before, so that Save includes their edits.
  void press(const std::string& keys) {
    for (const Control& control : file_controls()) {
      if (keys != control.key && keys != control.other_key) continue;
      window_.between_frames([this, command = std::get<cmd::Opening>(std::get<Steering>(control.does))] {
        if (app_.input_waits()) return true;
        if (const auto* file = std::get_if<FileCommand>(&command)) carry_out(*file);
        if (const auto* scenario = std::get_if<cmd::OpenScenario>(&command))
          report(app_.open(scenario->name));
        return false;
      });
    }
  }

  void carry_out(const FileCommand& command) {
    if (command.kind == FileCommand::Kind::Open) return browse(FileDialog::Kind::OpenFiles);
    after_frame([this, command] {
      if (command.kind == FileCommand::Kind::ListRecent) return show_open_view();
      if (command.kind == FileCommand::Kind::OpenPath) return open({command.path});
      documents_.carry_out(command);
    });
  }

  // Any press may open the File menu, and another window may have changed the list.
  void list_recent() {
    if (std::exchange(listed_at_, window_.handled()) == window_.handled()) return;
    std::vector<FileMenu::Recent>& recent = app_.file_menu().recent;
    recent.clear();
    for (const std::string& path : files_.recent())
      recent.push_back({base::printable(std::filesystem::path(path).filename().string()), path});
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
      if (!chosen->empty()) open(*chosen);
    });
  }

  void show_open_view() {
    OpenViewHost host;
    host.open = [this](const std::string& path) { carry_out({FileCommand::Kind::OpenPath, false, path}); };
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
    if (name.starts_with("visit ")) {
      of_visit_[name] = text;
      return;
    }
    const base::Status written = state_.write(name, text);
    if (written) {
      unstored_.erase(name);
      return;
    }
    if (!unstored_.insert(name).second || unstored_.size() > 1) return;
    const std::string message = "Your work is not stored: " + written.error().message;
    std::cerr << "raftarium-desktop: " << message << '\n';
    if (has_app_) app_.say(message, true);
  }

  // Writes {"frame": ..., "view": ..., "regions": ..., "scale": ..., "handled": ...}. A reader never sees half of it.
  void write_automation() {
    documents_.follow();  // whatever a reader sees is stored already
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
  UserFiles files_{window_, state_, options_.dialogs.value_or(options_.automation.empty())};
  decltype(Host::save) save_ = [this](const std::string& name, const std::string& text) {
    return files_.save(name, text);
  };
  std::map<std::string, std::string> of_visit_;  // texts that last only as long as the window
  std::set<std::string> unstored_;               // names whose last write has failed
  std::uint64_t listed_at_ = ~std::uint64_t{0};  // Window::handled() when the recent files were listed
  bool has_app_ = false;                         // App's constructor may already store something
  Searcher searcher_{news_, search_on_all_cores};
  Searcher checker_{news_, [](const std::string& request, const Searcher::GoOn& go_on) {
                      return answer_check(request, [&] { return go_on(""); });
                    }};
  App app_{host()};
  DocumentFiles documents_{app_, services()};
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
  if (!options.size) window.fit_monitor(remembered.position, remembered.maximized);
  base::Status ended = std::make_unique<Desktop>(options, state, window)->run(*at_us);
  if (!ended || options.size) return ended;
  state.change_preferences([&](Preferences& preferences) {
    preferences.maximized = window.is_maximized();
    if (const auto position = window.position()) preferences.position = position;
    const WindowSize last = window.size();
    if (!preferences.maximized && std::min(last.width, last.height) >= WindowSize::kLeast)
      preferences.size = last;
  });
  return ended;
}

}  // namespace raftarium::viz
