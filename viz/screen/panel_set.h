#pragma once
// PanelSet: what fills each area of the layout. The defaults need only the frame. A screen overrides the areas in which
// it shows more, such as a program's own messages or the lines of a log.

#include "viz/panels/panels.h"

namespace raftarium::viz {

struct PanelRoom {
  const Frame& frame;
  const Chrome& chrome;
  Selection& selection;
  CommandSink& commands;
  Ui& ui;
  const Layout& layout;
};

class PanelSet {
 public:
  PanelSet() = default;
  PanelSet(const PanelSet&) = delete;
  PanelSet& operator=(const PanelSet&) = delete;
  virtual ~PanelSet() = default;

  // Called before the layout is computed, to hide areas or to ask for room.
  virtual void arrange(Sight& /*sight*/, const Frame& /*frame*/, const Ui& /*ui*/) {}

  // Each draws into the area of room.layout that has its name, and is called only if that area is shown. The inspector
  // and the story take turns in `side`.
  virtual void top_bar(const PanelRoom& room) = 0;
  virtual void settings(const PanelRoom& /*room*/) {}
  virtual void work(const PanelRoom& /*room*/) {}
  virtual void run_heading(const PanelRoom& /*room*/) {}
  virtual void stage(const PanelRoom& room);
  virtual void transport(const PanelRoom& room);
  virtual void tabs(const PanelRoom& room);
  virtual void dock(const PanelRoom& room);
  virtual void inspector(const PanelRoom& room);
  virtual void story(const PanelRoom& room);
  virtual void timeline(const PanelRoom& room);
  // Pop-ups besides those that every screen has: the stage's menu, forms and help.
  virtual void popups(const PanelRoom& /*room*/) {}
  // Whether time stops at breakpoints.
  virtual bool pauses() const { return false; }
  // The page of the manual that the help dialog offers.
  virtual const ManualTopic& manual_topic(const PanelRoom& room) const {
    return laboratory_topic(room.chrome, room.selection);
  }
};

// Draws all areas of the layout, and then the pop-ups.
void draw_panels(PanelSet& panels, const PanelRoom& room, const Sight& sight);

}  // namespace raftarium::viz
