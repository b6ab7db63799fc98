#pragma once
// Incident: shows the logs of a real cluster in a full-screen view. Lanes show who led and who was unreachable.
// Beside them are the causes, the events and the log lines behind each of them. The user can replay it in the
// laboratory.

#include <memory>
#include <string>

#include "logs/tell/account.h"
#include "viz/screen/full_screen_view.h"

namespace raftarium::viz {

std::unique_ptr<FullScreenView> make_incident(logs::Account account);

// An account, prepared for drawing. Making it takes a while for long logs, and may happen on any thread.
struct IncidentModel;
std::shared_ptr<const IncidentModel> prepare(logs::Account account);

// The same for logs that grow. The newest moment stays in sight until the user looks elsewhere.
class GrowingIncident : public FullScreenView {
 public:
  // Shows this newer account from the next picture on. The selection stays.
  virtual void update(std::shared_ptr<const IncidentModel> model) = 0;
};

// More facts about the cluster, shown above the lanes.
class StatusPanel {
 public:
  StatusPanel() = default;
  StatusPanel(const StatusPanel&) = delete;
  StatusPanel& operator=(const StatusPanel&) = delete;
  virtual ~StatusPanel() = default;
  virtual float height(const Ui& ui) const = 0;
  // Returns why something failed, or an empty text.
  virtual std::string draw(Ui& ui, const Rect& area) = 0;
};

std::unique_ptr<GrowingIncident> make_growing_incident(std::shared_ptr<const IncidentModel> model,
                                                       std::string title,
                                                       std::unique_ptr<StatusPanel> status = nullptr);

}  // namespace raftarium::viz
