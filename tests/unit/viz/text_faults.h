#pragma once
// Finds overlapping and clipped text in a picture, from its noted texts and its triangles, and overlapping controls.
//
// A text is at fault if
// - it overlaps another text at a place where both can be seen;
// - an edge of its panel or of the window cuts it, and scrolling would not bring the rest into view;
// - an opaque shape that is drawn later hides a part of it. Pop-ups, tooltips and notices may hide anything, and a text
//   that is hidden completely is not seen at all;
// - it is shortened in the middle of a word, and the pointer cannot ask for the whole of it.

#include <string>
#include <vector>

#include "viz/drawing/ui.h"

namespace raftarium::viz {

// Whether the list belongs to a pop-up, a tooltip or a notice.
bool is_floating(const ImDrawList* list);

// One sentence for each fault. REQUIRES: `texts` were noted in the picture that Dear ImGui rendered last.
std::vector<std::string> text_faults(const std::vector<NotedText>& texts);
// The same for lines on a stage that run through a text or a server. A line ends before the servers that it joins.
std::vector<std::string> line_faults(const std::vector<NotedText>& texts,
                                     const std::vector<NotedLine>& lines, const Regions& regions);
// The same for buttons and fields that overlap. While a pop-up is open, only its own count. REQUIRES: Ui::reads().
std::vector<std::string> control_faults(const Ui& ui);

}  // namespace raftarium::viz
