#pragma once
// ViewPicture: a full-screen view on the page's canvas, in place of the laboratory (page/aside.mjs).

#include <cstdint>
#include <memory>
#include <string>

#include "viz/actions/chrome.h"
#include "viz/screen/full_screen_view.h"
#include "web/programs/surface.h"

namespace raftarium::web {

class ViewPicture : public Picture {
 public:
  // `kind` is true in the JSON of the view: "logs". `story` is for screen readers, with one sentence on each line.
  ViewPicture(std::unique_ptr<viz::FullScreenView> view, const char* kind, std::string story);

  float fit(viz::Vec2 size, viz::Vec2 pixels) override;
  void draw(double real_s) override;
  viz::Ui* ui() override { return &ui_; }
  void has_drawn() override;
  bool wants_frame() const override { return settle_s_ > 0 || notice_s_ > 0; }
  void wake() override { settle_s_ = kSettleS; }
  void say(const std::string& notice, bool bad) override;
  void prefer(bool dark, bool reduced_motion) override;
  viz::Rgb ground() const override { return theme().ground; }
  const viz::Regions& regions() const override { return ui_.regions(); }
  const viz::Regions& text_fields() const override { return ui_.text_fields(); }
  std::string frame_json() const override;

 private:
  static constexpr double kSettleS = 0.7;
  static constexpr double kNoticeS = 6;
  const viz::Theme& theme() const { return dark_ ? viz::dark_theme() : viz::light_theme(); }

  std::unique_ptr<viz::FullScreenView> view_;
  const char* kind_;
  std::string story_;
  std::string told_;  // for the screen reader, sent after the next picture
  viz::Ui ui_;
  viz::Chrome chrome_;
  viz::DrawResult result_;
  bool dark_ = true;
  bool reduced_motion_ = false;
  double settle_s_ = kSettleS;
  double notice_s_ = 0;
  std::uint64_t frames_ = 0;
};

// Keeps a view until the page script calls show_view(). The arguments are those of ViewPicture.
void prepare_view(std::unique_ptr<viz::FullScreenView> view, const char* kind, std::string story = {});

}  // namespace raftarium::web
