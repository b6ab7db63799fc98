// The figure's program: viz::Figure on a canvas. Its scripts (figure/) call the functions below and those of
// surface.cpp. Functions that return a text return an error message, or an empty text, unless they say otherwise.

#include <emscripten/emscripten.h>

#include <memory>
#include <string>

#include "viz/figure/figure.h"
#include "web/programs/surface.h"

namespace {

using raftarium::web::surface;
using raftarium::web::text_out;
namespace viz = raftarium::viz;

class FigurePicture : public raftarium::web::Picture {
 public:
  float fit(viz::Vec2 size, viz::Vec2 pixels) override {
    ImGui::GetIO().DisplaySize = viz::im(size);
    ImGui::GetIO().DisplayFramebufferScale = {pixels.x / size.x, pixels.y / size.y};
    return 1;
  }
  void draw(double real_s) override { figure.draw(real_s); }
  bool wants_frame() const override { return figure.wants_frame(); }
  void wake() override { figure.wake(); }
  void say(const std::string& notice, bool) override { figure.say(notice); }
  void prefer(bool, bool reduced_motion) override { figure.set_reduced_motion(reduced_motion); }
  viz::Rgb ground() const override { return figure.ground(); }
  const viz::Regions& regions() const override { return figure.ui().regions(); }
  const viz::Regions& text_fields() const override { return figure.ui().text_fields(); }
  std::string frame_json() const override { return to_json(figure.frame()); }

  viz::Figure figure;
};

// REQUIRES: start() has succeeded.
viz::Figure& figure() { return static_cast<FigurePicture&>(*surface().picture).figure; }

const char* refusal(const raftarium::base::Status& done) {
  return text_out(done ? "" : done.error().message);
}

}  // namespace

extern "C" {

// Returns false without WebGL 2.
EMSCRIPTEN_KEEPALIVE bool start() {
  if (!surface().create(false)) return false;
  ImGui::GetIO().IniFilename = nullptr;
  surface().picture = std::make_unique<FigurePicture>();
  return true;
}

// Goes on with another canvas, because the browser has taken the context of the last one.
EMSCRIPTEN_KEEPALIVE bool figure_move() {
  return raftarium::web::create_context() && surface().renderer.create();
}

// text_in() has a line with the name, a line with the query, and the scenario.
EMSCRIPTEN_KEEPALIVE const char* figure_open() {
  const std::string& in = surface().in;
  const std::size_t query = in.find('\n') + 1;
  const std::size_t text = in.find('\n', query) + 1;
  return refusal(
      figure().open(in.substr(0, query - 1), in.substr(text), in.substr(query, text - query - 1)));
}
EMSCRIPTEN_KEEPALIVE void figure_colours(bool dark, unsigned ground, unsigned accent) {
  figure().set_colours(dark, ground, accent);
}

// REQUIRES for the following: figure_open() has succeeded.
EMSCRIPTEN_KEEPALIVE void figure_play(bool playing) { figure().set_playing(playing); }
EMSCRIPTEN_KEEPALIVE void figure_speed(double factor) { figure().set_speed(factor); }
EMSCRIPTEN_KEEPALIVE void figure_seek(double time_us) { figure().seek(static_cast<std::int64_t>(time_us)); }
EMSCRIPTEN_KEEPALIVE void figure_seek_move(int number) { figure().seek_move(number); }
EMSCRIPTEN_KEEPALIVE void figure_step(bool forward) { figure().step(forward); }
EMSCRIPTEN_KEEPALIVE const char* figure_do() { return refusal(figure().perform(surface().in)); }
EMSCRIPTEN_KEEPALIVE void figure_choose(unsigned offer) { figure().choose(offer); }
// Returns JSON.
EMSCRIPTEN_KEEPALIVE const char* figure_state() { return text_out(figure().state_json()); }
// Returns "#s=...", or an error message.
EMSCRIPTEN_KEEPALIVE const char* figure_link() {
  const auto link = figure().link();
  return text_out(link ? "#s=" + *link : link.error().message);
}

}  // extern "C"
