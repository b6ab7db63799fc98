#pragma once
// The four views of the user's document (viz/app/document/document.h).

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

namespace raftarium::viz {

enum class View : std::uint8_t { Watch, Compare, Measure, Logs };

struct ViewInfo {
  View view;
  const char* name;     // in stored sessions, and in the region "view.watch"
  const char* control;  // its name in controls.h
};
inline constexpr std::array<ViewInfo, 4> kViews{{{View::Watch, "watch", "watch"},
                                                 {View::Compare, "compare", "side_by_side"},
                                                 {View::Measure, "measure", "measure"},
                                                 {View::Logs, "logs", "edit_logs"}}};

inline const ViewInfo& view_info(View view) { return kViews.at(static_cast<std::size_t>(view)); }
inline std::optional<View> view_named(std::string_view name) {
  for (const ViewInfo& info : kViews) {
    if (name == info.name) return info.view;
  }
  return std::nullopt;
}
// The other two views show a run only beside their own content, and no cards.
inline bool is_about_runs(View view) { return view == View::Watch || view == View::Compare; }

}  // namespace raftarium::viz
