#include "web/programs/surface.h"

#include <emscripten/emscripten.h>
#include <emscripten/html5.h>
#include <imgui.h>

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>

#include "base/duration.h"
#include "web/programs/browser_fonts.h"
#include "web/programs/input.h"
#include "web/programs/page_calls.h"

namespace raftarium::web {

// The page script has requested a context with the same attributes before (page/screen.mjs), so this does not wait.
bool create_context() {
  EmscriptenWebGLContextAttributes wanted;
  emscripten_webgl_init_context_attributes(&wanted);
  wanted.majorVersion = 2;
  wanted.alpha = false;
  wanted.depth = false;
  wanted.antialias = false;  // Dear ImGui smooths its edges itself
  wanted.enableExtensionsByDefault = false;
  const EMSCRIPTEN_WEBGL_CONTEXT_HANDLE context = emscripten_webgl_create_context("#stage", &wanted);
  return context > 0 && emscripten_webgl_make_context_current(context) == EMSCRIPTEN_RESULT_SUCCESS;
}

Surface& surface() {
  static Surface the_surface;
  return the_surface;
}

bool Surface::create(bool mac) {
  if (!create_context()) return false;
  IMGUI_CHECKVERSION();
  ImGui::CreateContext();
  viz::use_system_fonts(rasterise_in_browser);
  ImGuiIO& io = ImGui::GetIO();
  io.BackendPlatformName = "raftarium_page";
  io.BackendFlags |= ImGuiBackendFlags_HasMouseCursors;
  io.ConfigMacOSXBehaviors = mac;
  // As long as systems wait, because a busy browser may report the release of a key late.
  io.KeyRepeatDelay = 0.5F;
  // Browsers allow access to the clipboard only within their own events, so the page script handles it
  // (page/typing.mjs).
  ImGuiPlatformIO& platform = ImGui::GetPlatformIO();
  platform.Platform_GetClipboardTextFn = [](ImGuiContext*) { return ""; };
  platform.Platform_SetClipboardTextFn = [](ImGuiContext*, const char* text) { surface().copied = text; };
  platform.Platform_SetImeDataFn = [](ImGuiContext*, ImGuiViewport*, ImGuiPlatformImeData* input) {
    surface().caret = {input->InputPos.x, input->InputPos.y};
  };
  return renderer.create();
}

const char* text_out(std::string text) {
  surface().out = std::move(text);
  return surface().out.c_str();
}

}  // namespace raftarium::web

namespace web = raftarium::web;

// Arguments are numbers and booleans; texts are passed through text_in(). Sizes and positions are in CSS pixels.
extern "C" {

// Returns a buffer for `bytes` of text, which the next call reads.
EMSCRIPTEN_KEEPALIVE char* text_in(int bytes) {
  web::surface().in.resize(static_cast<std::size_t>(bytes));
  return web::surface().in.data();
}

// Reads text_in() as a time, such as "2.8s". Returns its microseconds as digits, or an error message.
EMSCRIPTEN_KEEPALIVE const char* read_time(double latest_us) {
  const auto time_us =
      raftarium::base::parse_link_time(web::surface().in, static_cast<std::int64_t>(latest_us));
  return web::text_out(time_us ? std::to_string(*time_us) : time_us.error().message);
}

EMSCRIPTEN_KEEPALIVE void say(bool bad) { web::surface().picture->say(web::surface().in, bad); }

EMSCRIPTEN_KEEPALIVE void prefer(bool dark, bool reduced_motion) {
  web::surface().picture->prefer(dark, reduced_motion);
}

EMSCRIPTEN_KEEPALIVE void resize(float width, float height, int pixel_width, int pixel_height) {
  web::surface().size = {width, height};
  web::surface().pixels = {static_cast<float>(pixel_width), static_cast<float>(pixel_height)};
}

// Input. `source` is an ImGuiMouseSource, `code` an ImGuiKey from key_code().
EMSCRIPTEN_KEEPALIVE void pointer_move(int source, float x, float y) {
  const float scale = web::surface().scale;
  ImGui::GetIO().AddMouseSourceEvent(static_cast<ImGuiMouseSource>(source));
  ImGui::GetIO().AddMousePosEvent(x / scale, y / scale);
}
EMSCRIPTEN_KEEPALIVE void pointer_button(int source, int button, bool down) {
  ImGui::GetIO().AddMouseSourceEvent(static_cast<ImGuiMouseSource>(source));
  ImGui::GetIO().AddMouseButtonEvent(button, down);
}
EMSCRIPTEN_KEEPALIVE void wheel(float x, float y) { ImGui::GetIO().AddMouseWheelEvent(x, y); }
EMSCRIPTEN_KEEPALIVE int key_code(int name_bytes) {
  return web::key_named(web::surface().in.substr(0, static_cast<std::size_t>(name_bytes)));
}
EMSCRIPTEN_KEEPALIVE void key(int code, bool down) {
  ImGui::GetIO().AddKeyEvent(static_cast<ImGuiKey>(code), down);
}
EMSCRIPTEN_KEEPALIVE void modifiers(bool shift, bool ctrl, bool alt, bool super) {
  ImGuiIO& io = ImGui::GetIO();
  io.AddKeyEvent(ImGuiMod_Shift, shift);
  io.AddKeyEvent(ImGuiMod_Ctrl, ctrl);
  io.AddKeyEvent(ImGuiMod_Alt, alt);
  io.AddKeyEvent(ImGuiMod_Super, super);
}
EMSCRIPTEN_KEEPALIVE void character(unsigned code_point) { ImGui::GetIO().AddInputCharacter(code_point); }
// True if a text field has the focus.
EMSCRIPTEN_KEEPALIVE bool writes() { return ImGui::GetIO().WantTextInput; }
// The top of that field's caret.
EMSCRIPTEN_KEEPALIVE float caret_x() { return web::surface().caret.x * web::surface().scale; }
EMSCRIPTEN_KEEPALIVE float caret_y() { return web::surface().caret.y * web::surface().scale; }
// Returns the text copied or cut since the last call.
EMSCRIPTEN_KEEPALIVE const char* copied() {
  return web::text_out(std::exchange(web::surface().copied, {}));
}
EMSCRIPTEN_KEEPALIVE void focus(bool focused) { ImGui::GetIO().AddFocusEvent(focused); }

// True if a finger that moves here drags something, false if it scrolls.
EMSCRIPTEN_KEEPALIVE bool finger_drags(float x, float y, bool sideways) {
  const float k = 1 / web::surface().scale;
  return web::finger_drags(web::surface().picture->regions(), {x * k, y * k}, sideways);
}
// True if a tap here is on a text field.
EMSCRIPTEN_KEEPALIVE bool finger_writes(float x, float y) {
  const float k = 1 / web::surface().scale;
  return web::finger_writes(web::surface().picture->text_fields(), {x * k, y * k});
}
EMSCRIPTEN_KEEPALIVE void finger_scrolls(float x, float y, float by) {
  const float k = 1 / web::surface().scale;
  web::finger_scrolls({x * k, y * k}, by * k);
}

EMSCRIPTEN_KEEPALIVE void wake() { web::surface().picture->wake(); }

// Draws one picture, `real_s` seconds after the last. Returns true if another one is due.
EMSCRIPTEN_KEEPALIVE bool draw(double real_s) {
  web::Surface& surface = web::surface();
  web::Picture& picture = *surface.picture;
  // Dear ImGui's clock has to include the time without pictures, or it would take two separate clicks for a double
  // click.
  const double now_ms = emscripten_get_now();
  const double since_s = surface.drawn_ms > 0 ? (now_ms - surface.drawn_ms) / 1000 : real_s;
  surface.drawn_ms = now_ms;
  ImGui::GetIO().DeltaTime = std::max(0.0001F, static_cast<float>(since_s));
  surface.scale = picture.fit(surface.size, surface.pixels);
  ImGui::NewFrame();
  picture.draw(real_s);
  ImGui::Render();
  surface.renderer.draw(*ImGui::GetDrawData(), picture.ground());
  if (const int cursor = ImGui::GetMouseCursor(); cursor != surface.cursor) {
    surface.cursor = cursor;
    page_cursor(cursor);
  }
  picture.has_drawn();
  return picture.wants_frame();
}

// Recreates all graphics objects, after the browser restored a lost context or another program has drawn on the
// canvas.
EMSCRIPTEN_KEEPALIVE void renew_graphics() {
  web::surface().renderer.create();
  wake();
}

// The listing of the last picture (viz/drawing/listing.h). It has texts from the picture after the first call on.
EMSCRIPTEN_KEEPALIVE const char* listing() {
  raftarium::viz::Ui* ui = web::surface().picture->ui();
  if (ui == nullptr) return "[]";
  ui->set_reads(true);
  return web::text_out(ui->listing().json(ui->focus()));
}

// Uses the element whose id is the first `id_bytes` of text_in(). `how`: 0 focuses it, 1 presses it, 2 writes the rest
// of text_in() into it.
EMSCRIPTEN_KEEPALIVE void use(int id_bytes, int how) {
  raftarium::viz::Ui* ui = web::surface().picture->ui();
  if (ui == nullptr) return;
  const std::string_view in = web::surface().in;
  const std::string_view id = in.substr(0, static_cast<std::size_t>(id_bytes));
  if (how == 0) ui->focus_on(id);
  if (how == 1) ui->press(id);
  if (how == 2) ui->write(id, in.substr(id.size()));
}

EMSCRIPTEN_KEEPALIVE const char* frame_json() {
  return web::text_out(web::surface().picture->frame_json());
}
EMSCRIPTEN_KEEPALIVE const char* regions_json() {
  return web::text_out(web::surface().picture->regions().json(web::surface().scale));
}

}  // extern "C"
