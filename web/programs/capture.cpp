// Draws images and videos for the page's dialog (page/export), on a canvas of its own. Texts arrive in text_in().
// Functions that return a text return an error message, or an empty text, unless they say otherwise.

#include <emscripten/emscripten.h>

#include <optional>
#include <string>

#include "json/json_writer.h"
#include "viz/actions/playback.h"
#include "viz/video/answer_video.h"
#include "viz/video/gif.h"
#include "web/programs/surface.h"

namespace {

using raftarium::web::surface;
using raftarium::web::text_out;
namespace json = raftarium::json;
namespace viz = raftarium::viz;

struct Studio {
  viz::Fonts fonts;
  raftarium::lab::Scenario scenario;
  std::optional<viz::AnswerVideo> steps;
  std::optional<viz::Camera> camera;
  std::optional<viz::GifVideo> gif;
};

Studio& studio() {
  static Studio the_studio;
  return the_studio;
}

void render(ImDrawData& data, viz::Rgb ground, viz::Pixels* pixels) {
  surface().renderer.draw(data, ground);
  if (pixels == nullptr) return;
  const viz::Camera& camera = *studio().camera;
  glReadPixels(0, 0, camera.pixel_width(), camera.pixel_height(), GL_RGBA, GL_UNSIGNED_BYTE,
               pixels->data());
}

}  // namespace

extern "C" {

// Returns false without WebGL 2.
EMSCRIPTEN_KEEPALIVE bool capture_start() {
  if (!surface().create(false)) return false;
  studio().fonts = viz::load_fonts();
  return true;
}

// Returns {"motif": [[VALUE, LABEL], ...], "speed": the same}.
EMSCRIPTEN_KEEPALIVE const char* capture_choices() {
  json::JsonWriter json;
  json.open('{').key("motif").open('[');
  for (const viz::CaptureTarget& target : viz::kCaptureTargets)
    json.open('[').value(target.name).value(target.label).close(']');
  json.close(']').key("speed").open('[');
  json.open('[').value(0).value(viz::speed_name(viz::kAutoSpeed)).close(']');
  for (const viz::Speed& speed : viz::kSpeeds)
    json.open('[').value(speed.factor).value(speed.name).close(']');
  return text_out(json.close(']').close('}').text());
}

// text_in() has a line with the moment, and the session (viz::Host::film).
EMSCRIPTEN_KEEPALIVE const char* capture_open() {
  const std::size_t line = surface().in.find('\n');
  const std::string session = surface().in.substr(line + 1);
  studio().steps.reset();
  if (surface().in.starts_with("answer=")) {
    auto video = viz::video_of_chapter("chapter", session, {surface().in.substr(0, line), {}});
    if (!video) return text_out(video.error().message);
    studio().scenario = studio().steps.emplace(std::move(*video)).run.scenario;
    return "";
  }
  auto scenario = raftarium::lab::parse_scenario("session", session);
  if (scenario) studio().scenario = std::move(scenario).value();
  return text_out(scenario ? "" : scenario.error().message);
}

// Returns 0 unless an answer is open.
EMSCRIPTEN_KEEPALIVE std::size_t capture_step_count() {
  return studio().steps ? studio().steps->run.ends.size() : 0;
}

// Sets the fields of viz::CaptureOptions. text_in() has a line with the target, and the view.
// `speed`: 0 for auto. `step`: of an answer, from 1; 0 for all.
// REQUIRES: capture_open() has succeeded.
EMSCRIPTEN_KEEPALIVE const char* capture_set(int width, int height, int scale, double from_us, double to_us,
                                             double speed, int rate, bool captions, bool dark,
                                             std::size_t step, bool moves) {
  const std::size_t line = surface().in.find('\n');
  viz::CaptureOptions capture{surface().in.substr(0, line),
                              {},
                              width,
                              height,
                              scale,
                              static_cast<std::int64_t>(from_us),
                              static_cast<std::int64_t>(to_us),
                              speed > 0 ? speed : viz::CaptureOptions().speed,
                              rate,
                              captions,
                              dark,
                              speed == 0};
  capture.is_video = moves;
  set_view(capture, surface().in.substr(line + 1));
  if (const raftarium::base::Status valid = check(capture); !valid) return text_out(valid.error().message);
  if (studio().steps)
    viz::capture_steps(*studio().steps, step > 0 ? std::optional(step - 1) : std::nullopt, moves, capture);
  studio().gif.reset();
  studio().camera.emplace(studio().fonts, studio().scenario, capture, render);
  const raftarium::base::Status paced = studio().camera->check_pace();
  return paced ? "" : text_out(paced.error().message);
}

// REQUIRES for the following: capture_set() has succeeded.
EMSCRIPTEN_KEEPALIVE int capture_frames() { return studio().camera->capture().pictures(); }
EMSCRIPTEN_KEEPALIVE void capture_show(int picture) { studio().camera->show(picture); }
// Returns the file.
EMSCRIPTEN_KEEPALIVE const char* capture_svg() { return text_out(studio().camera->svg(0)); }

// Returns how often to call gif_advance().
EMSCRIPTEN_KEEPALIVE int gif_begin() { return studio().gif.emplace(*studio().camera).steps(); }
EMSCRIPTEN_KEEPALIVE const char* gif_advance() {
  const raftarium::base::Status done = studio().gif->advance();
  return text_out(done ? "" : done.error().message);
}
EMSCRIPTEN_KEEPALIVE const char* gif_bytes() { return studio().gif->bytes().data(); }
EMSCRIPTEN_KEEPALIVE std::size_t gif_size() { return studio().gif->bytes().size(); }

}  // extern "C"
