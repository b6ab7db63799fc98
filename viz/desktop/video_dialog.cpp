#include "viz/desktop/video_dialog.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "base/encoding.h"
#include "output/extensions.h"
#include "output/files.h"
#include "viz/actions/link_view.h"
#include "viz/actions/playback.h"
#include "viz/desktop/processes.h"
#include "viz/desktop/video_maker.h"
#include "viz/drawing/text.h"
#include "viz/video/answer_video.h"
#include "viz/video/capture_renderer.h"

namespace raftarium::viz {
namespace {

class VideoDialog : public FullScreenView {
 public:
  VideoDialog(Window& window, VideoOrder order, const lab::Scenario& scenario,
              std::optional<AnswerVideo> steps)
      : window_(window),
        order_(std::move(order)),
        scenario_(scenario),
        renderer_(scenario),
        steps_(std::move(steps)) {
    constexpr std::int64_t kUsualUs = 1'000'000;
    const LinkParts parts{order_.moment, {}};
    const auto now_us = static_cast<std::int64_t>(number_in(parts.value("t")).value_or(0));
    capture_.captions = true;
    at_ = kept(text::seconds(now_us, 6));
    const bool replays = parts.has("from");
    const auto from_us = static_cast<std::int64_t>(number_in(parts.value("from")).value_or(0));
    from_ = kept(replays ? text::seconds(from_us, 6)
                         : text::seconds(std::max<std::int64_t>(0, now_us - kUsualUs)));
    const std::string range = parts.value("range");
    first_move_ = range.substr(0, range.find('-'));
    last_move_ = range.substr(range.find('-') + 1);
    to_ = replays ? at_ : kept(text::seconds(std::max(now_us, kUsualUs)));
  }

  bool take_keys(Ui&) override { return ImGui::GetIO().WantTextInput; }

  DrawResult draw(Ui& ui, const Rect& window) override {
    DrawResult result;
    Rect rest = window.inset(16, 12);
    Rect head = rest.cut_top(44);
    result.leaves =
        ui.button(head.cut_left(80).inset(0, 6), {"film.back", "Back", "Back to the cluster", "Esc"});
    draw_text(ui.list(), ui.semibold(type::kTitle, ui.theme().text), {head.x + 16, head.center().y},
              "Image or video");
    draw_choices(ui, rest);
    capture_.dark = ui.theme().dark;
    const CaptureTarget& target = *capture_target_named(capture_.target);
    capture_.height = target.stage && target.panel ? 620 : CaptureOptions().height;
    if (steps_) choose_steps();
    const base::Status valid = steps_ ? base::Status() : read_times();
    draw_progress(ui, next_row(ui, rest, ""), valid);
    if (valid) draw_preview(ui, rest.inset(0, 8));
    result.moves = maker_ != nullptr;
    return result;
  }

 private:
  static Rect next_row(Ui& ui, Rect& rest, const char* label) {
    Rect row = rest.cut_top(38).inset(0, 4);
    draw_text(ui.list(), ui.regular(type::kBody, ui.theme().muted), {row.x, row.center().y}, label);
    row.cut_left(64);
    return row;
  }

  // Continues in another row if this one is full. Returns true if it was pressed.
  static bool option(Ui& ui, Rect& rest, Rect& row, std::string_view name, std::string_view label,
                     bool on) {
    const float width = ui.button_width(label);
    if (width > row.w) row = next_row(ui, rest, "");
    const Rect area = row.cut_left(width);
    row.cut_left(6);
    return ui.button(area, {Words("film.") + name, label, "", "", Icon::None,
                            on ? Button::Style::Primary : Button::Style::Plain, true});
  }

  static void number_field(Ui& ui, Rect row, const char* name, std::string& typed,
                           const char* unit = "s of simulated time") {
    const Theme& theme = ui.theme();
    const Rect area = row.cut_left(120);
    const List keys = ui.list(name);
    const Written written = ui.text_field(
        area, {name, ui.mono(type::kBody, theme.text), theme.ground, "", keys.arrived}, typed);
    outline(ui.list(), area, ink(written.active ? theme.accent : theme.line), kCorner);
    draw_text(ui.list(), ui.regular(type::kBody, theme.muted), {row.x + 8, row.center().y}, unit);
  }

  void draw_choices(Ui& ui, Rect& rest) {
    Rect row = next_row(ui, rest, "Show");
    if (steps_ && option(ui, rest, row, "step", "This step", !has_all_steps())) wants_all_steps_ = false;
    if (steps_ && format_->moves && option(ui, rest, row, "steps", "All steps", wants_all_steps_))
      wants_all_steps_ = true;
    for (const CaptureTarget& target : kCaptureTargets) {
      if (!steps_ && option(ui, rest, row, target.name, target.label, capture_.target == target.name))
        capture_.target = target.name;
    }
    row = next_row(ui, rest, "Format");
    for (const VideoFormat& format : kVideoFormats) {
      if (format.begin == begin_webm && !processes_note().empty()) continue;
      if (option(ui, rest, row, format.ending + 1, format.label, format_ == &format)) format_ = &format;
    }
    if (steps_) return;
    const char* captions = capture_.captions ? "Captions: on" : "Captions: off";
    if (option(ui, rest, row, "captions", captions, false)) capture_.captions = !capture_.captions;
    if (!format_->moves) return number_field(ui, next_row(ui, rest, "Time"), "film.at", at_);
    if (has_range()) {
      number_field(ui, next_row(ui, rest, "From"), "film.first", first_move_, "the number of a move");
      number_field(ui, next_row(ui, rest, "To"), "film.last", last_move_, "the number of a move");
    } else {
      number_field(ui, next_row(ui, rest, "From"), "film.from", from_);
      number_field(ui, next_row(ui, rest, "To"), "film.to", to_);
    }
    row = next_row(ui, rest, "Speed");
    if (option(ui, rest, row, "auto", "auto", capture_.is_auto)) capture_.is_auto = true;
    for (const Speed& speed : kSpeeds) {
      if (!option(ui, rest, row, speed.name, speed.name,
                  !capture_.is_auto && capture_.speed == speed.factor))
        continue;
      capture_.speed = speed.factor;
      capture_.is_auto = false;
    }
  }

  bool has_range() const { return order_.moment.contains("&range="); }
  bool has_all_steps() const { return wants_all_steps_ && format_->moves; }

  // The preview is an image of this step.
  void choose_steps() {
    capture_.width = kAnswerWidth;
    capture_.height = kAnswerHeight;
    if (capture_.answer == nullptr) capture_steps(*steps_, steps_->linked_step, false, capture_);
  }

  base::Status read_times() {
    const auto from_us = format_->moves ? parse_seconds("From", from_) : parse_seconds("Time", at_);
    const auto to_us = format_->moves ? parse_seconds("To", to_) : from_us;
    if (!from_us || !to_us) return (from_us ? to_us : from_us).error();
    capture_.from_us = *from_us;
    capture_.to_us = *to_us;
    capture_.is_video = format_->moves;
    std::string moment = order_.moment;
    if (const std::size_t at = moment.find("&range="); has_range())
      moment.replace(at, moment.find('&', at + 1) - at,
                     "&range=" + base::query_encoded(first_move_ + '-' + last_move_));
    set_view(capture_, moment);
    return check(capture_);
  }

  void draw_progress(Ui& ui, Rect row, const base::Status& valid) {
    const Theme& theme = ui.theme();
    const Rect button = row.cut_left(120);
    row.cut_left(12);
    if (maker_ != nullptr) {
      const Rect bar = row.cut_left(std::min(row.w, 300.0F)).inset(0, 12);
      fill(ui.list(), bar, ink(theme.line), 3);
      fill(ui.list(), {bar.x, bar.y, bar.w * static_cast<float>(maker_->percent()) / 100, bar.h},
           ink(theme.accent), 3);
      ui.region("film.progress", bar);
      if (ui.button(button, {"film.cancel", "Cancel", "", ""})) maker_.reset();
      return;
    }
    const bool is_bad = !valid || failed_;
    const Pen pen = ui.regular(type::kBody, is_bad ? theme.bad : theme.text);
    const std::string& told = valid ? told_ : valid.error().message;
    draw_text(ui.list(), pen, {row.x, row.center().y}, fitted(pen, told, row.w));
    if (!told.empty()) ui.region(is_bad ? "film.failed" : "film.saved", row);
    if (ui.button(button, {"film.save", "Save", "", "", Icon::None, Button::Style::Primary, valid.ok()}))
      begin();
  }

  // A far time takes long to reach, so the preview waits until it has been typed.
  void draw_preview(Ui& ui, Rect area) {
    area.w = std::min(area.w, static_cast<float>(capture_.width));
    area.h = std::min(area.h, static_cast<float>(capture_.height));
    const std::string wanted = capture_.target + (capture_.captions ? "+" : "-") +
                               std::to_string(capture_.from_us) + capture_.view;
    if (wanted != previewed_ && !ImGui::GetIO().WantTextInput) {
      previewed_ = wanted;
      // The selection is the user's own.
      steps_ ? renderer_.set_shot(capture_, 0)
             : static_cast<void>(renderer_.set(capture_, capture_.from_us));
    }
    if (area.h < 200 || previewed_.empty()) return;
    ImGui::BeginDisabled();
    renderer_.draw(ui, area);
    ImGui::EndDisabled();
    outline(ui.list(), area, ink(ui.theme().line));
  }

  void begin() {
    CaptureOptions capture = capture_;
    capture.scale = format_->scale;
    if (steps_)
      capture_steps(*steps_, has_all_steps() ? std::nullopt : steps_->linked_step, format_->moves, capture);
    // Before the user chooses a name, because a missing ffmpeg would make that pointless.
    auto maker = VideoMaker::begin(Window::loader(), scenario_, capture, *format_);
    if (!maker) return end(maker.error());
    const std::string name = order_.name + format_->ending;
    const auto path = order_.path_for(name);
    if (!path) return;
    path_ = *path;
    if (const auto fits = output::check_extension_like(path_, name); !fits) return end(fits);
    if (const auto writable = output::check_writable(path_); !writable) return end(writable);
    maker_ = std::move(maker).value();
    told_.clear();
    // The maker expires with this view, and when the user cancels.
    window_.between_frames([this, alive = std::weak_ptr(maker_)] { return !alive.expired() && work(); });
  }

  // Returns true if work is left.
  bool work() {
    const auto until = std::chrono::steady_clock::now() + std::chrono::milliseconds(60);
    while (!maker_->is_drawn()) {
      if (const base::Status done = maker_->advance(); !done) {
        end(done);
        return false;
      }
      if (std::chrono::steady_clock::now() >= until) return true;
    }
    const auto bytes = maker_->finish();
    end(bytes ? output::write_file(path_, *bytes) : bytes.error());
    return false;
  }

  void end(const base::Status& status) {
    maker_.reset();
    failed_ = !status;
    told_ = failed_ ? "Not saved. " + status.error().message : "Saved " + path_;
  }

  Window& window_;
  VideoOrder order_;
  lab::Scenario scenario_;
  CaptureRenderer renderer_;
  std::optional<AnswerVideo> steps_;  // in place of the target and the times
  bool wants_all_steps_ = true;
  CaptureOptions capture_{.is_auto = true};
  const VideoFormat* format_ = &kVideoFormats.front();
  std::string at_;  // as typed
  std::string from_;
  std::string to_;
  std::string first_move_;
  std::string last_move_;
  std::string previewed_;
  std::shared_ptr<VideoMaker> maker_;  // null unless a file is being made
  std::string path_;
  std::string told_;
  bool failed_ = false;
};

}  // namespace

base::Result<std::unique_ptr<FullScreenView>> make_video_dialog(Window& window, VideoOrder order) {
  std::optional<AnswerVideo> steps;
  if (const LinkParts moment{order.moment, {}}; order.moment.starts_with("answer=")) {
    auto video = video_of_chapter(order.name, order.session, moment);
    if (!video) return video.error();
    steps = std::move(*video);
  }
  const auto scenario = steps ? base::Result<lab::Scenario>(steps->run.scenario)
                              : lab::parse_scenario(order.name, order.session);
  if (!scenario) return scenario.error();
  return std::unique_ptr<FullScreenView>(
      std::make_unique<VideoDialog>(window, std::move(order), *scenario, std::move(steps)));
}

}  // namespace raftarium::viz
