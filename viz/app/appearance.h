#pragma once
// Appearance: the user's choice of colours and motion.

#include "viz/app/host.h"
#include "viz/drawing/ui.h"

namespace raftarium::viz {

class Appearance {
 public:
  // REQUIRES: a current ImGui context; `host` outlives this.
  explicit Appearance(const Host& host) : host_(host), reduced_motion_(host.reduced_motion) {
    set_dark(host.dark);
  }

  const Theme& theme() const { return *theme_; }
  void set_dark(bool dark) {
    theme_ = dark ? &dark_theme() : &light_theme();
    apply_style(*theme_);
  }
  // The user's own choice, which the host may want to remember.
  void toggle_theme() {
    set_dark(!theme_->dark);
    if (host_.theme_changed) host_.theme_changed(theme_->dark);
  }
  bool reduced_motion() const { return reduced_motion_; }
  void set_reduced_motion(bool reduced) { reduced_motion_ = reduced; }

 private:
  const Host& host_;
  const Theme* theme_ = nullptr;
  bool reduced_motion_;
};

}  // namespace raftarium::viz
