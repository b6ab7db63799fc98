#include "web/programs/view_picture.h"

#include <emscripten/emscripten.h>

#include <algorithm>
#include <utility>

#include "json/json_writer.h"
#include "web/programs/page_calls.h"

// Calls to the page script that only full-screen views make.
// clang-format off
EM_JS(void, page_view_left, (void), { Module["page"]["left"](); })
EM_JS(void, page_reproduce, (const char* name, const char* json), {
  Module["page"]["reproduce"](UTF8ToString(name), UTF8ToString(json));
})
// clang-format on

namespace raftarium::web {

namespace {

struct PreparedView {
  std::unique_ptr<viz::FullScreenView> view;
  const char* kind = "";
  std::string story;
};
PreparedView prepared;

}  // namespace

void prepare_view(std::unique_ptr<viz::FullScreenView> view, const char* kind, std::string story) {
  prepared = {std::move(view), kind, std::move(story)};
}

// Takes the canvas. Returns false without WebGL 2. REQUIRES: prepare_view() was called.
extern "C" EMSCRIPTEN_KEEPALIVE bool show_view(bool dark, bool reduced_motion, bool mac) {
  if (!surface().create(mac)) return false;
  surface().picture =
      std::make_unique<ViewPicture>(std::move(prepared.view), prepared.kind, std::move(prepared.story));
  surface().picture->prefer(dark, reduced_motion);
  return true;
}

ViewPicture::ViewPicture(std::unique_ptr<viz::FullScreenView> view, const char* kind, std::string story)
    : view_(std::move(view)), kind_(kind), story_(std::move(story)), told_(story_), ui_(viz::load_fonts()) {
  ImGui::GetIO().IniFilename = nullptr;
  if (page_has_manual()) ui_.open_manual = open_manual;
}

float ViewPicture::fit(viz::Vec2 size, viz::Vec2 pixels) {
  ImGuiIO& io = ImGui::GetIO();
  io.DisplaySize = viz::im(size);
  io.DisplayFramebufferScale = {pixels.x / size.x, pixels.y / size.y};
  return 1;
}

void ViewPicture::draw(double real_s) {
  viz::picture_memory::begin();
  settle_s_ = std::max(0.0, settle_s_ - std::min(real_s, 0.1));
  notice_s_ = std::max(0.0, notice_s_ - real_s);
  if (notice_s_ <= 0) chrome_.notice.clear();
  result_ = draw_whole(*view_, ui_, chrome_, {theme(), reduced_motion_, real_s});
  if (!result_.notice.empty()) say(result_.notice, result_.notice_is_bad);
  if (result_.moves) wake();
  ++frames_;
}

void ViewPicture::has_drawn() {
  if (!told_.empty()) page_tell(std::exchange(told_, {}).c_str());
  if (result_.scenario) {
    const lab::Scenario& scenario = *result_.scenario;
    page_reproduce(scenario.name.c_str(), to_json(scenario, false).c_str());
  } else if (result_.leaves) {
    page_view_left();
  }
}

void ViewPicture::say(const std::string& notice, bool bad) {
  chrome_.notice = notice;
  chrome_.notice_is_bad = bad;
  notice_s_ = kNoticeS;
  told_ = notice;
}

void ViewPicture::prefer(bool dark, bool reduced_motion) {
  dark_ = dark;
  reduced_motion_ = reduced_motion;
  viz::apply_style(theme());
}

std::string ViewPicture::frame_json() const {
  json::JsonWriter json;
  json.open('{').key("frame").raw("null").key("view").open('{').field(kind_, true);
  json.field("drawn", frames_ > 0).field("dark", dark_).field("settled", !wants_frame());
  json.field("story", std::string_view(story_));
  json.field("focus", std::string_view(ui_.focus())).field("notice", std::string_view(chrome_.notice));
  json.field("pictures", frames_).close('}').close('}');
  return json.text();
}

}  // namespace raftarium::web
