#pragma once
// LaboratoryPanels: what the laboratory adds to the common screen: its bars, its four views and its pop-ups.

#include "viz/app/document/view_manager.h"
#include "viz/app/student/catalog.h"
#include "viz/panels/settings/settings_parts.h"
#include "viz/screen/panel_set.h"

namespace raftarium::viz {

class LaboratoryPanels : public PanelSet {
 public:
  // REQUIRES: all four outlive this.
  LaboratoryPanels(Workbench& bench, Catalog& catalog, ViewManager& views)
      : bench_(bench), catalog_(catalog), views_(views) {}

  void arrange(Sight& sight, const Frame& frame, const Ui& ui) override;
  void top_bar(const PanelRoom& room) override;
  void settings(const PanelRoom& room) override;
  void work(const PanelRoom& room) override;
  void run_heading(const PanelRoom& room) override;
  void transport(const PanelRoom& room) override;
  bool pauses() const override { return bench_.view() == View::Watch; }
  void stage(const PanelRoom& room) override;
  void timeline(const PanelRoom& room) override;
  void tabs(const PanelRoom& room) override;
  void popups(const PanelRoom& room) override;
  // Fills the window with the gallery, while no cluster is open.
  void gallery(Ui& ui);
  // Fills the window on the first visit.
  void welcome(Ui& ui);

 private:
  // The current branch, even while the screen plays another run.
  const Frame& own_frame(const PanelRoom& room);
  bool lesson_shows_logs() const;
  bool has_branch_button(const PanelRoom& room) const;
  SettingsRoom settings_room(const PanelRoom& room);

  Workbench& bench_;
  Catalog& catalog_;
  ViewManager& views_;
};

}  // namespace raftarium::viz
