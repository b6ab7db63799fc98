// The laboratory's program: viz::App on the page's canvas. The page script (page/) handles everything that belongs to
// the browser: events, sizes, time, files, links. It calls the functions below and those of surface.cpp. Pictures are
// drawn only when it calls draw().

#include <emscripten/emscripten.h>

#include <cstdlib>
#include <memory>
#include <string>
#include <utility>

#include "base/check.h"
#include "viz/app/app.h"
#include "web/programs/experiments.h"
#include "web/programs/page_calls.h"
#include "web/programs/screen_reader.h"
#include "web/programs/surface.h"

namespace {

using raftarium::viz::App;
using raftarium::web::surface;
using raftarium::web::text_out;
namespace viz = raftarium::viz;

class Laboratory : public raftarium::web::Picture {
 public:
  explicit Laboratory(viz::Host host) : app(std::move(host)) {}

  float fit(viz::Vec2 size, viz::Vec2 pixels) override { return app.fit(size, pixels); }
  void draw(double real_s) override { app.draw(real_s); }
  void has_drawn() override {
    if (const std::string news = reader_.news(app.frame(), app.notice()); !news.empty()) {
      page_tell(news.c_str());
    }
    if (leader_seen_) return;
    for (const viz::MemberView& member : app.frame().members) {
      if (member.process == viz::Process::Running &&
          member.status.soft_state.role == raftarium::raft::Role::Leader) {
        leader_seen_ = true;
      }
    }
    if (leader_seen_) page_mark("leader");
  }
  bool wants_frame() const override { return app.wants_frame(); }
  void wake() override { app.wake(); }
  void say(const std::string& notice, bool bad) override { app.say(notice, bad); }
  void prefer(bool dark, bool reduced_motion) override {
    app.set_dark(dark);
    app.set_reduced_motion(reduced_motion);
  }
  viz::Rgb ground() const override { return app.ground(); }
  const viz::Regions& regions() const override { return app.regions(); }
  const viz::Regions& text_fields() const override { return app.text_fields(); }
  std::string frame_json() const override { return app.frame_json(); }
  viz::Ui* ui() override { return &app.ui(); }

  App app;

 private:
  raftarium::web::ScreenReader reader_;
  bool leader_seen_ = false;
};

// REQUIRES: start() has succeeded.
App& app() { return static_cast<Laboratory&>(*surface().picture).app; }

const char* why_not(const raftarium::base::Status& opened) {
  return text_out(opened.ok() ? "" : opened.error().message);
}

}  // namespace

extern "C" {

// Returns false without WebGL 2.
EMSCRIPTEN_KEEPALIVE bool start(bool dark, bool reduced_motion, bool mac, bool can_embed) {
  if (!surface().create(mac)) return false;
  viz::Host host;
  host.dark = dark;
  host.now_s = [] { return emscripten_get_now() / 1000; };
  host.reduced_motion = reduced_motion;
  host.share = [](const std::string& query) { page_share(query.c_str()); };
  host.save = raftarium::web::save_to_downloads;
  host.film = [](const std::string& name, const std::string& session, const std::string& moment) {
    page_film(name.c_str(), session.c_str(), moment.c_str());
  };
  host.choose_files = page_choose_files;
  host.theme_changed = [](bool is_dark) { page_theme(is_dark); };
  host.opened = [](const viz::Opened& now) {
    page_opened(now.kind, now.name.c_str(), static_cast<int>(now.place), now.brings.c_str(), now.stays);
  };
  host.presents = page_presents;
  host.lesson_left = page_lesson_left;
  host.unkept = [](const std::string& moment) { page_unkept(moment.c_str()); };
  host.search = [](const std::string& request) { page_search(request.c_str()); };
  host.check = [](const std::string& request) { page_check(request.c_str()); };
  host.changed = [](const std::string& link, const std::string& view) {
    page_changed(link.c_str(), view.c_str(), app().title().c_str());
  };
  if (can_embed) host.embed = [](const std::string& query) { page_embed(query.c_str()); };
  host.runner = raftarium::web::worker_runner();
  host.tabulate = [](const std::string& table) { page_tabulate(table.c_str()); };
  host.request_paste = page_request_paste;
  host.keep = [](const std::string& name, const std::string& text) {
    page_keep(name.c_str(), text.c_str());
  };
  host.kept = [](const std::string& name) {
    surface().in.clear();
    page_recall(name.c_str());
    return std::exchange(surface().in, {});
  };
  host.copy = [](const std::string& text) { page_copy(text.c_str()); };
  if (page_has_manual()) host.open_manual = raftarium::web::open_manual;
  if (page_has_chapters()) host.open_chapter = [](const std::string& page) { page_chapter(page.c_str()); };
  host.open_url = [](const std::string& url) { page_open_url(url.c_str()); };
  surface().picture = std::make_unique<Laboratory>(std::move(host));
  return true;
}

// Opens a file or a link. Its name is the first `name_bytes` of text_in(). Returns an error message, or "".
EMSCRIPTEN_KEEPALIVE const char* open_text(unsigned name_bytes) {
  return why_not(app().open_text(surface().in.substr(0, name_bytes), surface().in.substr(name_bytes)));
}

// These take text_in(), as a copy, because page_recall() overwrites it. A negative `session` means none.
EMSCRIPTEN_KEEPALIVE void visit(int session, bool lost_session, bool has_file, bool welcomes, bool greets) {
  const auto place = session < 0 ? std::nullopt : std::optional(static_cast<std::size_t>(session));
  app().visit({surface().in, place, lost_session, has_file, welcomes, greets});
}
EMSCRIPTEN_KEEPALIVE const char* open_link() { return why_not(app().open_link(std::string(surface().in))); }
EMSCRIPTEN_KEEPALIVE void show_again() { app().show_again(std::string(surface().in)); }
EMSCRIPTEN_KEEPALIVE void paste_table() { app().paste_table(std::string(surface().in)); }

// A long document opens over several frames (viz::Opening).
EMSCRIPTEN_KEEPALIVE bool is_opening() { return app().opening().is_busy(); }
EMSCRIPTEN_KEEPALIVE bool has_opened() { return app().opening().result().ok(); }
EMSCRIPTEN_KEEPALIVE int visited() { return static_cast<int>(app().visited()); }

EMSCRIPTEN_KEEPALIVE const char* link_in_pasted() {
  return text_out(raftarium::classroom::link_in_pasted(surface().in));
}

// Closes whatever is open.
EMSCRIPTEN_KEEPALIVE void close_all() { app().close(); }

EMSCRIPTEN_KEEPALIVE void keep_session() { app().keep_session(); }
EMSCRIPTEN_KEEPALIVE void save_work() { app().save_work(); }
EMSCRIPTEN_KEEPALIVE void show_sessions() { app().show_sessions(); }

// The search that page_search() has begun reports text_in().
EMSCRIPTEN_KEEPALIVE void searched(bool done) { app().searched(surface().in, done); }

// text_in() has the result of page_check().
EMSCRIPTEN_KEEPALIVE void checked() { app().checked(std::string(surface().in)); }
// The outcome of page_share() or page_copy().
EMSCRIPTEN_KEEPALIVE void report_copy(bool succeeded) { app().copied(succeeded); }

// These call page_share() and page_save() when the next picture is drawn.
EMSCRIPTEN_KEEPALIVE void share() { app().steer(viz::cmd::Share{.is_moment = true}); }
EMSCRIPTEN_KEEPALIVE void save_session(bool whole) {
  app().steer(viz::cmd::Export{whole ? "branches" : "session"});
}

// For tests of what the page does after a bug: see README.md.
EMSCRIPTEN_KEEPALIVE void fail_on_purpose(int how) {
  CHECK(how != 0, "a test has asked for it");
  if (how == 1) std::abort();
  __builtin_trap();
}

}  // extern "C"
