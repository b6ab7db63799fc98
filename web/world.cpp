// Worlds without a screen, for the npm package (npm/world.mjs). They are part of the figure's program, which has the
// engine anyway. Texts arrive in text_in(). REQUIRES: `world` is a number from world_create() that was not freed.

#include <emscripten/emscripten.h>

#include <algorithm>
#include <map>
#include <string>

#include "base/encoding.h"
#include "lab/exports/export.h"
#include "lab/scenario/action.h"
#include "lab/scenario/link.h"
#include "lab/timeline/timeline.h"
#include "viz/drawing/words.h"
#include "viz/frame/frame.h"
#include "web/surface.h"

namespace {

namespace lab = raftarium::lab;
namespace web = raftarium::web;

std::map<unsigned, lab::Timeline>& worlds() {
  static std::map<unsigned, lab::Timeline> all;
  return all;
}

lab::Timeline& timeline_of(unsigned world) { return worlds().at(world); }

}  // namespace

extern "C" {

// Makes the scenario a world with this number. Returns an error message, or an empty text.
EMSCRIPTEN_KEEPALIVE const char* world_create(unsigned world) {
  auto scenario = lab::open_given("scenario", web::surface().in);
  if (scenario) worlds().emplace(world, std::move(scenario).value());
  return web::text_out(scenario ? "" : scenario.error().message);
}
EMSCRIPTEN_KEEPALIVE void world_free(unsigned world) { worlds().erase(world); }

EMSCRIPTEN_KEEPALIVE double world_now(unsigned world) {
  return static_cast<double>(timeline_of(world).now_us());
}
EMSCRIPTEN_KEEPALIVE double world_end(unsigned world) {
  return static_cast<double>(timeline_of(world).scenario().end_us());
}
EMSCRIPTEN_KEEPALIVE void world_step(unsigned world) { timeline_of(world).step_event(); }
EMSCRIPTEN_KEEPALIVE void world_run(unsigned world, double time_us) {
  timeline_of(world).run_until(static_cast<std::int64_t>(time_us));
}

// Runs until the predicate holds, but not beyond this time. Returns "true", "false" or an error message.
EMSCRIPTEN_KEEPALIVE const char* world_run_until(unsigned world, double latest_us) {
  lab::Timeline& timeline = timeline_of(world);
  const auto goal = lab::Predicate::parse(web::surface().in, timeline.world().members().size(),
                                          timeline.scenario().cluster.names);
  if (!goal) return web::text_out(goal.error().message);
  const auto end_us = static_cast<std::int64_t>(latest_us);
  while (!goal->holds(timeline.world())) {
    if (timeline.now_us() >= end_us) return "false";
    const std::int64_t now_us = timeline.now_us();
    const std::uint64_t steps = timeline.world().steps();
    timeline.run_until(std::clamp(timeline.world().next_due_us(), now_us, end_us));
    // A session that was saved between two events of one time goes on only towards a later time (Run::has_due).
    if (timeline.now_us() == now_us && timeline.world().steps() == steps) timeline.run_until(now_us + 1);
  }
  return "true";
}

// Returns an error message, or an empty text.
EMSCRIPTEN_KEEPALIVE const char* world_act(unsigned world) {
  lab::Timeline& timeline = timeline_of(world);
  const auto command = lab::parse_action(web::surface().in, timeline.world().members().size(),
                                         timeline.scenario().cluster.names);
  const raftarium::base::Status done = command ? timeline.act(*command) : command.error();
  return web::text_out(done ? "" : done.error().message);
}

// Returns a line of JSON for each event, as `raftarium export --format events` does.
EMSCRIPTEN_KEEPALIVE const char* world_events(unsigned world, double from_us) {
  std::string lines;
  lab::export_run(timeline_of(world).recording(false),
                  {lab::ExportFormat::Events, static_cast<std::int64_t>(from_us)},
                  [&](std::string_view piece) { lines += piece; });
  return web::text_out(std::move(lines));
}
EMSCRIPTEN_KEEPALIVE const char* world_state(unsigned world) {
  raftarium::viz::picture_memory::begin();
  return web::text_out(to_json(raftarium::viz::build_frame(timeline_of(world), {{}, {}, false, false})));
}
EMSCRIPTEN_KEEPALIVE const char* world_digest(unsigned world) {
  return web::text_out(raftarium::base::hex(timeline_of(world).digest()));
}
EMSCRIPTEN_KEEPALIVE const char* world_session(unsigned world) {
  return web::text_out(lab::to_json(timeline_of(world).recording(false), false));
}

}  // extern "C"
