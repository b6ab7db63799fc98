#pragma once
// Links from the screen into the manual. They are drawn only where the host has a manual (Ui::open_manual).

#include "viz/actions/chrome.h"
#include "viz/actions/selection.h"
#include "viz/drawing/ui.h"

namespace raftarium::viz {

struct ManualTopic {
  const char* label;
  const char* page;  // relative to the manual's folder
};

// tests/web/manual_test.mjs reads this table, and checks that the site has each page and anchor.
namespace topic {
inline constexpr ManualTopic kContents{"Manual", "index.html"};
inline constexpr ManualTopic kGlossary{"Glossary", "students/glossary.html"};
inline constexpr ManualTopic kScreen{"Run a cluster", "students/screen.html"};
inline constexpr ManualTopic kLessons{"Lessons", "students/screen.html#lessons"};
inline constexpr ManualTopic kAsking{"Ask about Raft", "students/asking.html"};
inline constexpr ManualTopic kRules{"The rules", "students/rules.html"};
inline constexpr ManualTopic kCode{"The code", "students/rules.html#read-the-code"};
inline constexpr ManualTopic kComparisons{"Comparisons", "students/settings.html#compare-two-runs"};
inline constexpr ManualTopic kRecordings{"Recordings", "students/checking.html#watch-a-failure"};
inline constexpr ManualTopic kTables{"Tables of logs", "students/logs.html#edit-logs"};
inline constexpr ManualTopic kExperiments{"Experiments", "engineers/experiments.html"};
inline constexpr ManualTopic kIncidents{"Incidents", "operators/incidents.html"};
}  // namespace topic

// The topic for what the user is doing in the laboratory.
const ManualTopic& laboratory_topic(const Chrome& chrome, const Selection& selection);

// Buttons for the manual's contents, the glossary and `current`, cut from the left of `row`.
void draw_manual_links(Ui& ui, Rect row, const ManualTopic& current);

// A help button for the top bar of a view that has no help dialog. It is cut from the right of `row`.
void draw_manual_button(Ui& ui, Rect& row, const ManualTopic& current);

}  // namespace raftarium::viz
