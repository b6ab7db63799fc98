#pragma once
// The window's view for pictures and films: choices, a preview, and progress. `raftarium film` makes the file in a
// process of its own, so the window stays responsive.

#include <functional>
#include <memory>
#include <string>

#include "base/result.h"
#include "viz/screen/full_screen_view.h"

namespace raftarium::viz {

struct FilmOrder {
  // As Host::film gets them.
  std::string name;
  std::string session;
  std::string moment;
  std::function<std::string(const std::string& file)> path_for;
};

base::Result<std::unique_ptr<FullScreenView>> make_film_dialog(FilmOrder order);

}  // namespace raftarium::viz
