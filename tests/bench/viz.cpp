// Measures the processor time of a picture without its renderer: building the frame from the timeline, and submitting
// every panel. Nothing is shown.

#include <imgui.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdint>
#include <cstdlib>
#include <functional>
#include <iostream>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/check.h"
#include "bench/bench.h"
#include "bench/heap.h"
#include "classroom/catalog/library.h"
#include "classroom/making/drafts.h"
#include "lab/timeline/play.h"
#include "search/search.h"
#include "viz/app/app.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)

namespace {

constexpr std::int64_t kLatencyUs = 20'000;
constexpr std::array kTabs = {"logs", "disk", "clients", "metrics", "sequence"};
#ifdef __EMSCRIPTEN__
constexpr bool kWasm = true;
#else
constexpr bool kWasm = false;
#endif

struct Load {
  std::size_t members;
  std::size_t before;     // entries written before the measurement
  std::size_t writes;     // entries written during the measurement,
  std::int64_t every_us;  // at this interval, so that enough messages are in flight

  std::int64_t begin_us() const { return before > 0 ? 4'000'000 : 1'000'000; }
  std::int64_t end_us() const { return begin_us() + static_cast<std::int64_t>(writes) * every_us; }
};

std::string scenario(const Load& load) {
  std::string json =
      R"({"raftarium": 1, "title": "Load", "seed": 3, "duration_ms": 60000, "cluster": {"members": )" +
      std::to_string(load.members) + R"(, "latency_min_us": )" + std::to_string(kLatencyUs) +
      R"(, "latency_mean_us": 5000, "election_ticks": 100, "request_timeout_us": 5000000,
                     "request_deadline_us": 20000000}, "actions": [{"at_ms": 50, "do": "timeout", "node": "S1"})";
  if (load.before > 0) {
    json += R"(, {"at_ms": 500, "do": "load", "through": "S1", "open": true, "every_us": 20, "key": "b",
                  "keys": 50, "count": )" +
            std::to_string(load.before) + "}";
  }
  for (std::size_t i = 0; i < load.writes; ++i) {
    json += R"(, {"at_us": )" +
            std::to_string(load.begin_us() + static_cast<std::int64_t>(i) * load.every_us) +
            R"(, "do": "put", "through": "S1", "key": "k)" + std::to_string(i % 50) + R"(", "value": ")" +
            std::to_string(i) + "\"}";
  }
  return json + "]}";
}

// All controls are the most work for a frame, and the only screen that releases up to 0.9.0 have.
viz::Host host_with_all_controls() {
  viz::Host host;
  host.kept = [](const std::string& name) { return name == viz::kControlsKey ? "all" : ""; };
  return host;
}

void accept_textures() {
  for (ImTextureData* texture : ImGui::GetPlatformIO().Textures) {
    if (texture->Status == ImTextureStatus_WantCreate || texture->Status == ImTextureStatus_WantUpdates) {
      texture->SetTexID(1);
      texture->SetStatus(ImTextureStatus_OK);
    }
  }
}

void draw(viz::App& app) {
  ImGui::GetIO().DeltaTime = 1.0F / 60;
  ImGui::NewFrame();
  app.draw(1.0 / 60);
  ImGui::Render();
  accept_textures();
}

// Clicks the middle of a region, whose position the program reports. The next frames receive the click.
void queue_click(viz::App& app, const std::string& region) {
  const viz::Rect* found = app.regions().find(region);
  if (found == nullptr) {
    std::cerr << "bench viz: there is no region " << region << '\n';
    std::exit(2);
  }
  const viz::Vec2 at = found->center();
  ImGuiIO& io = ImGui::GetIO();
  io.AddMousePosEvent(at.x, at.y);
  io.AddMouseButtonEvent(ImGuiMouseButton_Left, true);
  io.AddMouseButtonEvent(ImGuiMouseButton_Left, false);
  io.AddMousePosEvent(0, 0);
}

void click(viz::App& app, const std::string& region) {
  queue_click(app, region);
  for (int i = 0; i < 60; ++i) draw(app);
}

// No ratio to other work holds on every machine, so a frame can only be slower than that of another build.
bench::Rival earlier_commit() { return {"an earlier commit", bench::at_least(1)}; }

// Returns the time of draw() after each of the next events. The event itself does not count.
double moving_ms(viz::App& app, std::int64_t from_us) {
  constexpr int kPictures = 60;
  app.seek(from_us);
  draw(app);
  double total = 0;
  for (int i = 0; i < kPictures; ++i) {
    app.step_unseen();
    const double start = bench::cpu_seconds();
    draw(app);
    total += bench::cpu_seconds() - start;
  }
  return 1000 * total / kPictures;
}

// Returns the time to draw an unchanged picture.
double unchanged_ms(viz::App& app, int repeats) {
  return bench::median(repeats, [&] {
    constexpr int kPictures = 60;
    const double start = bench::cpu_seconds();
    for (int i = 0; i < kPictures; ++i) draw(app);
    return 1000 * (bench::cpu_seconds() - start) / kPictures;
  });
}

// Returns our own allocations, without Dear ImGui's, for an unchanged picture.
double allocations(viz::App& app) {
  constexpr int kPictures = 10;
  for (int i = 0; i < kPictures; ++i) draw(app);
  const std::uint64_t before = bench::heap::allocations();
  for (int i = 0; i < kPictures; ++i) draw(app);
  return static_cast<double>(bench::heap::allocations() - before) / kPictures;
}

// Returns how many pictures the program requests in ten seconds without input.
double pictures_at_rest(viz::App& app) {
  for (int i = 0; i < 600 && app.wants_frame(); ++i) draw(app);
  double wanted = 0;
  for (int i = 0; i < 600; ++i) {
    if (!app.wants_frame()) continue;
    draw(app);
    ++wanted;
  }
  return wanted;
}

std::uint64_t longest_log(const viz::Frame& frame) {
  std::uint64_t longest = 0;
  for (const viz::MemberView& member : frame.members)
    longest = std::max(longest, member.status.last_index.value() + 1 - member.status.first_index.value());
  return longest;
}

// A context of Dear ImGui for a window of 1280×800.
class Context {
 public:
  Context() : context_(ImGui::CreateContext()) {
    ImGui::SetCurrentContext(context_);
    ImGui::GetIO().BackendFlags |=
        ImGuiBackendFlags_RendererHasTextures | ImGuiBackendFlags_RendererHasVtxOffset;
    ImGui::GetIO().DisplaySize = {1280, 800};
  }
  Context(const Context&) = delete;
  Context& operator=(const Context&) = delete;
  ~Context() {
    for (ImTextureData* texture : ImGui::GetPlatformIO().Textures) {
      texture->SetTexID(ImTextureID_Invalid);
      texture->SetStatus(ImTextureStatus_Destroyed);
    }
    ImGui::DestroyContext(context_);
  }

 private:
  ImGuiContext* context_;
};

// Measures at the last write, when all panels are full, with each tab of the dock.
void measure_load(const Load& load, bench::Goal goal, bench::Report& report, int repeats) {
  goal.direction =
      bench::Direction::LowerIsBetter;  // also without a limit, or the ratios would be inverted
  const std::string what = std::to_string(load.members) + " members, " +
                           std::to_string(load.before + load.writes) + " entries: ";
  const auto wanted = [&](const char* tab) { return report.wants(what + tab); };
  if (std::none_of(kTabs.begin(), kTabs.end(), wanted) && !report.wants(what)) return;
  const Context context;
  {
    viz::App app(host_with_all_controls());
    if (auto status = app.open_text("load.json", scenario(load)); !status) {
      std::cerr << "bench viz: " << status.error().message << '\n';
      std::exit(2);
    }
    app.set_playing(false);
    app.seek(load.end_us());
    while (app.seeking()) draw(app);
    for (int i = 0; i < 10; ++i) draw(app);
    for (const char* tab : kTabs) {
      if (!wanted(tab)) continue;
      click(app, std::string(std::string_view(tab) == "sequence" ? "stage." : "tab.") + tab);
      const std::string picture = what + tab;
      report.compare({picture, "ms", goal}, [&] { return moving_ms(app, load.end_us()); },
                     {earlier_commit()});
      report.add({picture + ", unchanged", "ms", goal, unchanged_ms(app, repeats)});
      report.add({picture + ", unchanged, allocations", "", bench::at_most(0), allocations(app)});
    }
    report.add({what + "in the longest log", "", {}, static_cast<double>(longest_log(app.frame()))});
    report.add({what + "messages on their way", "", {}, static_cast<double>(app.frame().messages.size())});
    report.add({what + "vertices", "", {}, static_cast<double>(ImGui::GetDrawData()->TotalVtxCount)});
    report.add({what + "pictures in 10 s at rest", "", bench::at_most(0), pictures_at_rest(app)});
  }
}

// Opens a built-in scenario, paused at this time.
void open_at(viz::App& app, const char* name, std::int64_t time_us) {
  CHECK(app.open(name).ok(), name);
  app.set_nonstop();
  app.set_playing(false);
  app.seek(time_us);
  for (int i = 0; i < 10 || app.seeking(); ++i) draw(app);
}

// From the click to the picture of the new run. Without a screen, the run tells its story too, as `run` does.
void measure_change(const char* name, bench::Report& report) {
  constexpr std::int64_t kAtUs = 10'000'000;
  const std::string metric = std::string("a changed setting at 10 s, ") + name;
  if (!report.wants(metric)) return;
  const Context context;
  viz::App app(host_with_all_controls());
  open_at(app, name, kAtUs);
  int seed = 100;
  const auto on_screen = [&] {
    const double start = bench::cpu_seconds();
    app.steer(viz::cmd::ChangeSettings{"seed=" + std::to_string(++seed)});
    draw(app);
    while (app.seeking()) draw(app);
    draw(app);
    return 1000 * (bench::cpu_seconds() - start);
  };
  const auto without_screen = [&] {
    lab::Scenario scenario = classroom::built_in_scenario(name).value();
    scenario.cluster.seed = static_cast<std::uint64_t>(seed);
    scenario.duration_us = kAtUs;
    scenario.expectations.clear();
    const double start = bench::cpu_seconds();
    lab::play(scenario, [](const lab::StoryLine&) {});
    return 1000 * (bench::cpu_seconds() - start);
  };
  report.compare({metric, "ms", bench::at_most(100)}, on_screen,
                 {{"playing without a screen", bench::at_least(1 / 1.5), without_screen}});
}

void measure_comparison(bench::Report& report) {
  const std::string metric = "a picture of two runs";
  if (!report.wants(metric)) return;
  const Context context;
  viz::App app(host_with_all_controls());
  const auto playing_ms = [&](bool compares) {
    constexpr int kPictures = 600;
    open_at(app, "disruptive_returner", 0);
    if (compares) app.steer(viz::cmd::ShowView{viz::View::Compare});
    app.set_playing(true);
    const double start = bench::cpu_seconds();
    for (int i = 0; i < kPictures; ++i) draw(app);
    return 1000 * (bench::cpu_seconds() - start) / kPictures;
  };
  report.compare(
      {metric, "ms", bench::lower()}, [&] { return playing_ms(true); },
      {{"one run", bench::at_least(1 / 2.2), [&] { return playing_ms(false); }}, earlier_commit()});
}

double ms_of(const std::function<void()>& work) {
  const double start = bench::cpu_seconds();
  work();
  return 1000 * (bench::cpu_seconds() - start);
}

// From a command to the frame that shows its result.
double gesture_ms(viz::App& app, const std::function<void()>& gesture) {
  return ms_of([&] {
    gesture();
    draw(app);
    while (app.opening().is_busy() || app.workbench().is_loading() || app.seeking()) draw(app);
    draw(app);
  });
}

// An hour of 15 servers, with ten writes a second.
void measure_long_document(bench::Report& report) {
  const std::string what = "a loaded hour: ";
  if (!report.wants(what)) return;
  const Context context;
  viz::Host host = host_with_all_controls();
  host.now_s = bench::cpu_seconds;
  viz::App app(host);
  lab::KeptSession session{"hour", false, false, {}, {}, {}};
  session.scenario =
      lab::parse_scenario("hour.json", R"({"raftarium": 8, "title": "An hour", "duration": "60m",
      "cluster": {"members": 15}, "actions": [
      {"at": "1s", "do": "load", "key": "k", "keys": 5, "count": 35000, "clients": 1, "every": "100ms"}]})")
          .value();
  session.branches = lab::Timeline(session.scenario).kept();
  session.branches.time_us = session.branches.all.front().end_us = 3'590'000'000;
  double longest_ms =
      ms_of([&] { CHECK(app.open_text("hour.json", to_json(session)).ok(), "no session"); });
  double total_ms = longest_ms;
  for (double frame_ms = 0; app.opening().is_busy(); total_ms += frame_ms)
    longest_ms = std::max(longest_ms, frame_ms = ms_of([&] { draw(app); }));
  report.add({what + "opening", "ms", {}, total_ms});
  report.add({what + "opening, longest frame", "ms", bench::at_most(50), longest_ms});
  const auto add = [&](const char* gesture, const std::function<void()>& does) {
    report.add({what + gesture, "ms", bench::at_most(100), gesture_ms(app, does)});
  };
  const auto write = [&] { app.act({.kind = sim::Command::Kind::Put, .key = "x", .value = "1"}); };
  const auto step_back = [&] { app.workbench().timeline().step_back(); };
  add("a write", write);
  add("Undo", [&] { app.steer(viz::cmd::Undo{}); });
  add("Redo", [&] { app.steer(viz::cmd::Redo{}); });
  add("a step back", step_back);
  add("a new branch", write);
  add("another branch", [&] { app.workbench().timeline().switch_branch(0); });
  add("to the start and back", [&] {
    app.seek(0);
    app.seek(session.branches.time_us);
  });
  constexpr int kBranches = 50;
  const auto bytes = bench::heap::bytes_kept_by([&] {
    for (int i = 0; i < kBranches; ++i) {
      for (int steps = 0; steps < 3; ++steps) step_back();
      gesture_ms(app, write);
    }
  });
  report.add({what + "memory of a branch", "KiB", bench::at_most(512),
              static_cast<double>(bytes) / 1024 / kBranches});
}

struct MoveCosts {
  double first_ms = 0;  // of the first move in a run that was opened, which measures the size of its file
  double move_ms = 0;
  double frame_ms = 0;
};

// Processor times after about this many moves. The list of moves is open.
MoveCosts cost_after_moves(std::size_t moves) {
  constexpr int kRepeats = 16;
  const Context context;
  viz::App app(host_with_all_controls());
  lab::Timeline run(classroom::built_in_scenario("first_election").value());
  run.run_until(2'000'000);
  const sim::Command heartbeat{.kind = sim::Command::Kind::Heartbeat, .node = run.world().leader()};
  while (run.journal().size() < moves - 2 * kRepeats) {
    const auto& flights = run.world().flights();
    sim::Command next = heartbeat;
    if (!flights.empty())
      next = {.kind = sim::Command::Kind::Deliver, .message = flights.begin()->first, .at_once = true};
    CHECK(run.act(next).ok(), "a move was refused");
  }
  app.workbench().put({std::move(run), "moves"});
  app.set_playing(false);
  for (int i = 0; i < 3; ++i) draw(app);
  const double first_ms = gesture_ms(app, [&] { app.act(heartbeat); });
  double move_ms = 0;
  for (int i = 0; i < kRepeats; ++i) move_ms += gesture_ms(app, [&] { app.act(heartbeat); });
  CHECK(app.workbench().timeline().journal().size() == moves - kRepeats + 1, app.notice());
  return {first_ms, move_ms / kRepeats, ms_of([&] { for (int i = 0; i < 100; ++i) draw(app); }) / 100};
}

void measure_moves(bench::Report& report) {
  const std::string what = "moves by hand: ";
  if (!report.wants(what)) return;
  const auto few = cost_after_moves(100);
  const auto many = cost_after_moves(10'000);
  report.add({what + "a move after 100", "ms", bench::at_most(100), few.move_ms});
  report.add({what + "the first move after opening 10,000", "ms", bench::at_most(100), many.first_ms});
  report.add({what + "a move after 10,000", "ms", bench::at_most(100), many.move_ms});
  report.add({what + "a move after 10,000, against 100", "times", bench::at_most(2), many.move_ms / few.move_ms});
  report.add({what + "a frame after 10,000, against 100", "times", bench::at_most(2), many.frame_ms / few.frame_ms});
}

// From the command to the verdicts on the usual goals. The leader of five servers crashes amid a write.
void measure_verdicts(bench::Report& report) {
  const std::string what = "Make an exercise: ";
  if (!report.wants(what)) return;
  const Context context;
  viz::Host host = host_with_all_controls();
  host.now_s = bench::cpu_seconds;
  viz::App app(host);
  lab::Timeline run(classroom::built_in_scenario("first_election").value());
  run.run_until(2'000'000);
  CHECK(run.act({.kind = sim::Command::Kind::Put, .key = "x", .value = "1"}).ok(), "no write");
  run.run_until(2'040'000);
  CHECK(run.act({.kind = sim::Command::Kind::Crash, .node = run.world().leader()}).ok(), "no crash");
  app.workbench().put({std::move(run), "verdicts"});
  app.set_playing(false);
  for (int i = 0; i < 3; ++i) draw(app);
  app.steer(viz::cmd::MakeExercise::Open);
  const auto is_searching = [&] {
    const auto& drafts = app.workbench().chrome().drafts;
    return drafts == nullptr || drafts->goals().empty() ||
           std::ranges::contains(drafts->goals(), classroom::Draft::Verdict::Searching, &classroom::Draft::verdict);
  };
  double all_ms = 0;
  double longest_ms = 0;
  for (int frames = 0; is_searching() || frames < 100; ++frames) {
    const bool counts = is_searching();
    const double ms = ms_of([&] { draw(app); });
    all_ms += counts ? ms : 0;
    longest_ms = std::max(longest_ms, ms);
  }
  report.add({what + "all verdicts for five servers", "ms", bench::at_most(2000), all_ms});
  report.add({what + "the longest frame", "ms", bench::at_most(100), longest_ms});
}

void measure_board(bench::Report& report) {
  const std::string metric = "a move on the open board after 1,600 moves";
  if (!report.wants(metric)) return;
  const Context context;
  viz::App app(host_with_all_controls());
  const auto move_ms = [&](int moves) {
    std::string link = "?answer=invent-attack&moves=put.S1";
    for (int i = 0; i < moves / 2; ++i) link += i % 10 == 0 ? "-put.S1-put.S1" : "-crash.S3-restart.S3";
    gesture_ms(app, [&] { CHECK(app.open_link(link).ok(), link); });
    const double ms =
        gesture_ms(app, [&] { app.act({.kind = sim::Command::Kind::Put, .node = raft::NodeId(1)}); });
    CHECK(std::cmp_equal(app.workbench().chrome().card->puzzle->made.size(), moves + 2), app.notice());
    return ms;
  };
  report.compare({metric, "ms", bench::at_most(100)}, [&] { return move_ms(1600); },
                 {{"one after 40", bench::at_least(1), [&] { return move_ms(40); }}});
}

constexpr std::string_view kQuestion =
    "what happns if the leader crashes after a commit, but the folowers do not know that the entry is committed yet?";

// From the click that opens the search to the results of a question, which is typed at one character a frame.
// `button` opens the search, and `list` begins the names of its results. A process reads the chapters only once, so
// this is not repeated. It uses wall time in WebAssembly, where processor time would count the compiler's threads.
void measure_first_search(const std::string& metric, const char* button, const std::string& list,
                          bench::Report& report) {
  if (!report.wants(metric)) return;
  const Context context;
  viz::App app(host_with_all_controls());
  open_at(app, "split_brain", 2'800'000);
  search::discard_index();
  const auto now_ms = [] {
    const std::chrono::duration<double, std::milli> wall =
        std::chrono::steady_clock::now().time_since_epoch();
    return kWasm ? wall.count() : 1000 * bench::cpu_seconds();
  };
  double longest_ms = 0;
  double loading_ms = 0;
  double loading_frames = 0;
  const auto draw_timed = [&] {
    const bool is_loading = !search::is_prepared();
    const double start = now_ms();
    draw(app);
    const double frame_ms = now_ms() - start;
    longest_ms = std::max(longest_ms, frame_ms);
    if (!is_loading) return;
    loading_ms += frame_ms;
    ++loading_frames;
  };
  queue_click(app, button);
  for (int i = 0; i < 8; ++i) draw_timed();  // until the field has the keyboard
  for (const char typed : kQuestion) {
    ImGui::GetIO().AddInputCharacter(static_cast<unsigned char>(typed));
    draw_timed();
  }
  while (app.wants_frame()) draw_timed();
  CHECK(app.regions().find(list + ".answer.leader-dies-after-commit") != nullptr,
        "the question was not answered");
  report.add({metric + ", longest frame", "ms", bench::at_most(100), longest_ms});
  report.add({metric + ", frames until it is ready", "", {}, loading_frames});
  report.add({metric + ", time of those frames", "ms", {}, loading_ms});
}

// From a key to the frame with its results, for each character of a long question.
void measure_search(bench::Report& report, int repeats) {
  const std::string metric = "a keystroke in the search";
  if (!report.wants(metric)) return;
  const Context context;
  viz::App app(host_with_all_controls());
  open_at(app, "split_brain", 2'800'000);
  search::prepare();
  const auto keystrokes_ms = [&] {
    click(app, "ask_raft");
    std::vector<double> times;
    for (const char typed : kQuestion) {
      ImGui::GetIO().AddInputCharacter(static_cast<unsigned char>(typed));
      const double before = bench::cpu_seconds();
      draw(app);
      times.push_back(1000 * (bench::cpu_seconds() - before));
    }
    CHECK(app.regions().find("palette.answer.leader-dies-after-commit") != nullptr,
          "the question was not answered");
    for (const bool is_down : {true, false}) {
      ImGui::GetIO().AddKeyEvent(ImGuiKey_Escape, is_down);
      draw(app);
    }
    std::sort(times.begin(), times.end());
    return times;
  };
  report.add({metric + ", median", "ms", bench::at_most(16),
              bench::median(repeats, [&] { return keystrokes_ms()[kQuestion.size() / 2]; })});
  report.add({metric + ", slowest", "ms", bench::at_most(16),
              bench::median(repeats, [&] { return keystrokes_ms().back(); })});
}

}  // namespace

int main(int argc, char** argv) {
  const auto options = bench::parse_options(argc, argv);
  if (!options) return 2;
  bench::Report report("viz", *options);
  // First, so that nothing of the search has run yet.
  measure_first_search("the search from a cold start", "ask_raft", "palette", report);
  measure_first_search("the search in the gallery", "scenarios", "gallery", report);
  measure_load({5, 1'000, 9'000, 770}, bench::at_most(kWasm ? 5 : 2), report, options->repeats);
  measure_load({15, 91'000, 9'000, 232}, kWasm ? bench::Goal{} : bench::at_most(8), report,
               options->repeats);
  for (const char* name : {"split_brain", "nemesis", "fifty_clients"}) measure_change(name, report);
  measure_comparison(report);
  measure_long_document(report);
  measure_moves(report);
  measure_verdicts(report);
  measure_board(report);
  measure_search(report, options->repeats);
  return report.finish();
}
