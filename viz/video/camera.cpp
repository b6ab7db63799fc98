#include "viz/video/camera.h"

#include <imgui_internal.h>

#include <utility>

#include "viz/screen/full_screen_view.h"
#include "viz/video/vectors.h"

namespace raftarium::viz {

Camera::Camera(const Fonts& fonts, lab::Scenario scenario, CaptureOptions capture, Render render)
    : ui_(fonts), renderer_(std::move(scenario)), capture_(std::move(capture)), render_(std::move(render)) {
  ImGui::GetIO().IniFilename = nullptr;
  ImGui::GetIO().ConfigFlags |= ImGuiConfigFlags_NoMouse;
  apply_style(theme());
  planned_ = renderer_.plan(capture_);
}

base::Status Camera::check_pace() const {
  if (!planned_) return planned_;
  if (!capture_.pace || std::ssize(*capture_.pace) < kMostPictures) return {};
  return base::Error{std::string(capture_.is_auto ? "at the speed auto" : "with its moves by hand") +
                     ", the video would have more than " + std::to_string(kMostPictures) +
                     " frames: choose a shorter time range or a " +
                     (capture_.is_auto ? "fixed speed" : "lower rate")};
}

const Pixels& Camera::shoot(int picture) {
  pixels_.resize(static_cast<std::size_t>(pixel_width()) * static_cast<std::size_t>(pixel_height()) * 4);
  render_(draw(picture, false), theme().ground, &pixels_);
  return pixels_;
}

std::string Camera::svg(int picture) {
  ImDrawData& data = draw(picture, true);
  std::string text = svg_of(data, ui_);
  render_(data, theme().ground, nullptr);
  return text;
}

ImDrawData& Camera::draw(int picture, bool exact) {
  constexpr int kToSettle = 2;  // pictures that lists need to find their size and their end
  constexpr double kLongAgoS = 60;
  renderer_.set_picture(capture_, picture);
  if (picture != next_ || exact) {
    for (int i = 0; i < kToSettle; ++i) render_(draw_once(kLongAgoS, exact), theme().ground, nullptr);
  }
  next_ = picture + 1;
  return draw_once(1.0 / capture_.rate, exact);
}

// `exact`: without the soft edges that only pixels need.
ImDrawData& Camera::draw_once(double real_s, bool exact) {
  constexpr int kNarrowCapture = 600;
  const Rect whole{0, 0, static_cast<float>(capture_.width), static_cast<float>(capture_.height)};
  const auto scale = static_cast<float>(capture_.scale);
  ImGuiIO& io = ImGui::GetIO();
  io.DisplaySize = im(whole.max());
  io.DisplayFramebufferScale = {scale, scale};
  io.DeltaTime = 1 / static_cast<float>(capture_.rate);
  ImGui::GetStyle().CircleTessellationMaxError = exact ? 0.04F : 0.3F / scale;
  ImGui::NewFrame();
  ImGui::GetDrawListSharedData()->InitialFringeScale = exact ? kExactFringe : 1 / scale;
  picture_memory::begin();
  ui_.begin(theme(), capture_.width < kNarrowCapture, false, real_s);
  ui_.set_live(true);
  begin_whole_window();
  renderer_.draw(ui_, whole);
  ImGui::End();
  ui_.end();
  ImGui::Render();
  return *ImGui::GetDrawData();
}

}  // namespace raftarium::viz
