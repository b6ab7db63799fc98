// What a round draws beside the cluster: the promise to a client, and two majorities that overlap.

#include <algorithm>
#include <array>
#include <cmath>
#include <numbers>

#include "viz/frame/find.h"
#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

constexpr const char* kPromiseHeading = "Reply to the client:";

// The first and the last majority of the servers. They share the one in the middle.
std::span<const Vec2> majority_of(const Stage& stage, bool is_first) {
  const std::span<const Vec2> all(stage.at);
  return is_first ? all.first(all.size() / 2 + 1) : all.last(all.size() / 2 + 1);
}

Rgb color_of_majority(const Stage& stage, bool is_first) {
  return is_first ? stage.ui.theme().accent : stage.ui.theme().warning;
}

bool shows_majorities(const Stage& stage) {
  return stage.at.size() >= 3 && stage.asks_for(lab::StageDetail::Majorities);
}

// Around the server, first on the side that faces away from `inside`.
void label_server(Stage& stage, std::size_t member, Vec2 inside, const char* name, const char* text,
                  Rgb color) {
  add_label(stage, {name, 0, stage.ui.semibold(stage.font, color), text, {}, ink(stage.ui.theme().ground)},
            {name, Priority::Tally}, [&](Vec2 size) {
              const Vec2 out = stage.at[member] - inside;
              std::array<Vec2, 8> ways{
                  {{1, 0}, {-1, 0}, {0, -1}, {0, 1}, {1, 0.7F}, {-1, 0.7F}, {1, -0.7F}, {-1, -0.7F}}};
              std::ranges::stable_sort(
                  ways, [&](Vec2 a, Vec2 b) { return dot_product(a, out) > dot_product(b, out); });
              Passing<Vec2> places;
              for (const float more : {16.0F, 50.0F, 90.0F}) {
                const Vec2 away = size * 0.5F + Vec2{1, 1} * (outer_radius(stage.radius) + more);
                for (const Vec2 way : ways)
                  places.push_back(stage.at[member] + Vec2{way.x * away.x, way.y * away.y});
              }
              return places;
            });
}

}  // namespace

void lay_out_ideas(Stage& stage) {
  const Ui& ui = stage.ui;
  if (shows_majorities(stage)) {
    const Vec2 shared = stage.at[stage.at.size() / 2];
    label_server(stage, stage.at.size() / 2, stage.area.center(), "majorities.both", "in both",
                 ui.theme().text);
    label_server(stage, 0, shared, "majorities.first", "a majority", color_of_majority(stage, true));
    label_server(stage, stage.at.size() - 1, shared, "majorities.second", "another majority",
                 color_of_majority(stage, false));
  }
  const std::string& promise = stage.selection.guide.promise;
  if (promise.empty()) return;
  const float words = std::max(text_width(ui.semibold(stage.font, 0), promise) + 30,
                               text_width(ui.regular(stage.small, 0), kPromiseHeading));
  const Vec2 size{words + (ui.narrow() ? 16.0F : 28.0F),
                  stage.font + stage.small + (ui.narrow() ? 14.0F : 24.0F)};
  LabelRequest request{"promise", Priority::Button};
  for (const Vec2 at : places_at_edges(stage, size))
    request.candidates.push_back({box_around(at, size), static_cast<float>(request.candidates.size())});
  stage.promise = stage.placer.request(std::move(request));
}

void draw_majorities(const Stage& stage) {
  constexpr int kCorners = 72;
  if (!shows_majorities(stage)) return;
  for (const bool is_first : {true, false}) {
    const std::span<const Vec2> servers = majority_of(stage, is_first);
    std::array<ImVec2, kCorners> hull{};
    for (std::size_t i = 0; i < hull.size(); ++i) {
      const float angle = 2 * std::numbers::pi_v<float> * (static_cast<float>(i) + 0.5F) / kCorners;
      const Vec2 way{std::cos(angle), std::sin(angle)};
      const auto is_behind = [&](Vec2 a, Vec2 b) { return dot_product(a, way) < dot_product(b, way); };
      hull.at(i) = im(*std::ranges::max_element(servers, is_behind) +
                      way * (outer_radius(stage.radius) + (is_first ? 0.0F : 3.0F)));
    }
    const Rgb color = color_of_majority(stage, is_first);
    stage.ui.list()->AddConvexPolyFilled(hull.data(), kCorners, ink(color, 0.12F));
    for (const ImVec2 corner : hull) stage.ui.list()->PathLineTo(corner);
    stage.ui.list()->PathLineTo(hull.front());
    stroke_path(stage.ui.list(), ink(color), 1.5F);
  }
}

void draw_promise(const Stage& stage) {
  if (!stage.promise || stage.placer.placed(*stage.promise).box.empty()) return;
  Ui& ui = stage.ui;
  const Theme& theme = ui.theme();
  const Guidance& guide = stage.selection.guide;
  const Rect box = stage.placer.placed(*stage.promise).box;
  const Rgb tone = guide.is_promise_broken ? theme.bad : theme.good;
  fill(ui.list(), box, ink(theme.raised), kCorner + 4);
  outline(ui.list(), box, ink(guide.is_promise_broken ? theme.bad : theme.line), kCorner + 4);
  ui.region(guide.is_promise_broken ? "promise.broken" : "promise", box);
  Rect rest = box.inset(ui.narrow() ? 8 : 14, ui.narrow() ? 4 : 8);
  draw_text(ui.list(), ui.regular(stage.small, theme.muted), {rest.x, rest.cut_top(rest.h / 2).center().y},
            kPromiseHeading);
  draw_text(ui.list(), ui.semibold(stage.font, guide.is_promise_broken ? theme.bad : theme.text),
            {rest.x, rest.center().y}, guide.promise);
  const Vec2 at{rest.right() - 8, rest.center().y};
  line(ui.list(), at + (guide.is_promise_broken ? Vec2{-5, -5} : Vec2{-6, 0}),
       at + (guide.is_promise_broken ? Vec2{5, 5} : Vec2{-2, 4}), ink(tone), 2);
  line(ui.list(), at + Vec2{guide.is_promise_broken ? -5.0F : -2.0F, 4.5F}, at + Vec2{5.5F, -5}, ink(tone),
       2);
}

}  // namespace raftarium::viz
