#pragma once
// The panels of the log editor, and the answers that they show.

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "classroom/making/table_exercise.h"
#include "tables/commits.h"
#include "tables/contradictions.h"
#include "tables/elections.h"
#include "tables/history.h"
#include "tables/repair.h"
#include "tables/safety.h"
#include "viz/log_editor/table_draft.h"
#include "viz/panels/panels.h"

namespace raftarium::viz {

using classroom::TableQuestion;

struct TableAnswers {
  std::vector<tables::Contradiction> contradictions;
  std::optional<tables::Occurrence> occurrence;  // nullopt while the search runs
  std::vector<tables::Candidacy> elections;
  tables::Safety safety;
  tables::Commits commits;
  // For the server under the cursor; only while that question is open, because it runs the engine.
  std::optional<base::Result<tables::Repair>> repair;
};

// All panels of a frame draw the same table, with its answers. What they change is drawn by the next frame.
struct EditorRoom {
  const TableDraft& draft;
  const TableAnswers& answers;
  const sim::WorldConfig& rules;  // the settings of the document's cluster
  const TableQuestion question;   // the one whose reasons are shown
  TableDraft& next_draft;
  TableQuestion& next_question;
  CommandSink& commands;
  Ui& ui;

  float control() const { return ui.narrow() ? kTouchTarget : 30; }  // the height of a button
  void report(const base::Status& done) const {
    if (!done) commands.steer(cmd::Say{done.error().message, true});
  }
  void play(base::Result<lab::Scenario> run) const {
    if (!run) return report(run.error());
    commands.steer(
        cmd::ShowRun{std::make_shared<const ShownRun>(ShownRun{std::move(*run)}), ui.reduced_motion()});
  }
};

// Buttons from left to right, in as many rows as they need.
struct ButtonFlow {
  const EditorRoom& room;
  Rect area;
  Vec2 at = area.min();

  bool press(const Button& button, float least_width = 0) {
    const float width = std::max({kTouchTarget, least_width, room.ui.button_width(button.label)});
    if (at.x + width > area.right()) at = {area.x, bottom() + 6};
    const Rect place{at.x, at.y, width, room.control()};
    at.x += width + 6;
    return room.ui.button(place, button);
  }
  float bottom() const { return at.y + room.control(); }
};

// The Tab stop of the grid.
inline constexpr const char* kGridStop = "table.grid";

// Both draw from the top of `area`, and return the height that they took. The grid's rows shrink to fit `area`. If its
// columns do not fit, it shows those around the cursor.
float draw_table_grid(const EditorRoom& room, const Rect& area);
float draw_table_answers(const EditorRoom& room, const Rect& area);

}  // namespace raftarium::viz
