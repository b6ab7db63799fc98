#include "viz/app/document/opening.h"

#include <algorithm>
#include <utility>

#include "base/text.h"

namespace raftarium::viz {

lab::Resumable<> Opening::keep_result(lab::Resumable<base::Status> job) {
  result_ = co_await job;
  if (!result_) loader_.cancel();
}

base::Status Opening::begin(lab::Resumable<base::Status> job) {
  cancel();
  result_ = {};
  waited_s_ = 0;
  loader_.add(keep_result(std::move(job)));
  return result_;
}

void Opening::advance(double real_s) {
  waited_s_ += real_s;
  static_cast<void>(loader_.advance([this]() -> RunLoader& { return loader_; }));  // it has no budget
}

void Opening::cancel() {
  if (!is_busy()) return;
  loader_.cancel();
  result_ = base::Error{"Cancelled. “" + title_ + "” was not opened."};
}

lab::Resumable<bool> Opening::simulate(lab::Resumable<> work, const lab::Timeline& timeline,
                                       sim::TimeUs total_us, std::uint64_t max_events) {
  constexpr std::int64_t kSlice = 250;
  title_ = timeline.root_scenario().title;
  total_us_ = std::max<sim::TimeUs>(total_us, 1);
  for (std::uint64_t events = 0; events < max_events;) {
    std::int64_t left = kSlice;
    if (work.advance(left)) co_return true;
    done_us_ = 0;
    for (const lab::BranchView& branch : timeline.branches()) done_us_ += branch.end_us - branch.fork_us;
    events += static_cast<std::uint64_t>(kSlice - left);
    co_yield static_cast<std::uint64_t>(kSlice - left);
  }
  co_return false;
}

DrawResult Opening::draw(Ui& ui, const Rect& window) {
  const Theme& theme = ui.theme();
  const sim::TimeUs percent = std::clamp<sim::TimeUs>(100 * done_us_ / total_us_, 0, 99);
  const float width = std::min(440.0F, window.w - 48);
  Rect rest{window.center().x - width / 2, window.center().y - 100, width, 400};
  const auto paragraph = [&](const Pen& pen, const std::string& text, float gap) {
    draw_wrapped(ui.list(), pen, rest.min(), width, text);
    rest.cut_top(wrapped_height(pen, width, text) + gap);
  };
  const std::string heading = "Opening “" + title_ + "”";
  paragraph(ui.semibold(type::kTitle, theme.text), heading, 16);
  ui.read(heading);
  Rect bar = rest.cut_top(8);
  ui.region("opening.progress", bar);
  fill(ui.list(), bar, ink(theme.line), 4);
  fill(ui.list(), bar.cut_left(width * static_cast<float>(percent) / 100), ink(theme.accent), 4);
  rest.cut_top(12);
  paragraph(ui.regular(type::kBody, theme.muted), base::text("Replaying its run: ", percent, " %"), 20);
  const Rect cancel = rest.cut_top(kTouchTarget).cut_left(ui.button_width("Cancel") + 24);
  DrawResult result;
  result.leaves = ui.button(cancel, {"opening.cancel", "Cancel", "", "Esc"});
  return result;
}

}  // namespace raftarium::viz
