#pragma once
// The texts of an incident: its causes, its story, and the log line behind the selection. A click on a row moves the
// source there.

#include <cstddef>
#include <vector>

#include "viz/drawing/ui.h"
#include "viz/incident/incident_lanes.h"
#include "viz/incident/incident_source.h"

namespace raftarium::viz {

void draw_incident_causes(IncidentSource& source, Ui& ui, const Rect& area);
void draw_incident_line(const IncidentSource& source, Ui& ui, const Rect& area);

class IncidentStory {
 public:
  // `grows`: scrolls to new sentences while the lanes show the newest moment. REQUIRES: both outlive this.
  IncidentStory(IncidentSource& source, IncidentLanes& lanes, bool grows)
      : source_(source), lanes_(lanes), grows_(grows) {}

  void draw(Ui& ui, const Rect& area);
  // Call it when the source has a new model.
  void invalidate() { heights_.clear(); }

 private:
  void show_present(float top, float bottom, const Rect& sight);
  void follow_newest(const Rect& sight, float end);

  IncidentSource& source_;
  IncidentLanes& lanes_;
  bool grows_;
  std::size_t shown_ = 0;       // the last sentence that was scrolled into sight
  std::vector<float> heights_;  // of the sentences, at this width
  float heights_of_ = 0;
};

}  // namespace raftarium::viz
