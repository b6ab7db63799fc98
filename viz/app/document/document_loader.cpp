#include "viz/app/document/document_loader.h"

#include <algorithm>
#include <utility>

#include "classroom/catalog/event_budget.h"
#include "viz/screen/timeline_source.h"

namespace raftarium::viz {

using classroom::EventBudget;

DocumentLoader::Load& DocumentLoader::play(const lab::KeptSession& document, std::uint64_t events) {
  if (std::string json = to_json(document); !load_ || load_->json != json)
    load_ = Load{std::move(json), lab::Timeline(document.scenario)};
  Load& load = *load_;
  load.allowed_events = std::min(load.allowed_events + events, EventBudget::kMaxEvents);
  load.is_done = load.is_done || load.timeline.restore(document.branches, load.allowed_events);
  return load;
}

bool DocumentLoader::advance(const lab::KeptSession& document) {
  const Load& load = play(document, kStepsPerFrame);
  return !load.is_done && load.allowed_events < EventBudget::kMaxEvents;
}

base::Result<lab::Timeline> DocumentLoader::finish(const lab::KeptSession& document) {
  Load load = std::move(play(document, EventBudget::kMaxEvents));
  cancel();
  if (!load.is_done) return base::Error{"link: " + EventBudget().refusal() + "; ask for a file instead"};
  return std::move(load.timeline);
}

}  // namespace raftarium::viz
