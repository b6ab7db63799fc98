#include "viz/actions/library.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>

#include "lab/timeline/run.h"
#include "search/gallery.h"
#include "viz/actions/link_view.h"

namespace raftarium::viz {

std::optional<ScenarioInfo::Kind> gallery_kind(search::Kind kind) {
  using Kind = ScenarioInfo::Kind;
  if (kind == search::Kind::Lesson) return Kind::Lesson;
  if (kind == search::Kind::Scenario) return Kind::Scenario;
  if (kind == search::Kind::Exercise) return Kind::Exercise;
  if (kind == search::Kind::Experiment) return Kind::Experiment;
  return std::nullopt;
}

cmd::Opening opening(const ScenarioInfo& info) {
  using Kind = ScenarioInfo::Kind;
  if (info.kind == Kind::Kept)
    return cmd::OpenSession{static_cast<std::size_t>(number_in(info.name).value_or(0))};
  if (info.kind == Kind::Lesson) return cmd::OpenLesson{info.name};
  if (info.kind == Kind::Exercise) return cmd::OpenExercise{info.name};
  if (info.kind == Kind::Experiment) return cmd::OpenExperiment{info.name};
  return cmd::OpenScenario{info.name};
}

std::vector<ScenarioInfo> library() {
  std::vector<ScenarioInfo> all;
  for (const search::GalleryEntry& entry : search::gallery_entries()) {
    all.push_back({*gallery_kind(entry.kind),
                   entry.name,
                   entry.title,
                   entry.description,
                   entry.group,
                   entry.line,
                   entry.twin,
                   {},
                   entry.kind == search::Kind::Lesson});
  }
  return all;
}

namespace {

constexpr std::size_t kMoments = 2;  // candidates for a miniature; later moments would reveal the end

Miniature thumbnail_of(const sim::World& world) {
  const std::vector<raft::NodeId> ids = world.members();
  Miniature picture;
  for (std::size_t i = 0; i < ids.size(); ++i) {
    const bool runs = world.process(ids[i]) != sim::ProcessState::Crashed;
    const raft::Status status = world.member(ids[i]).status();
    picture.members.push_back({status.soft_state.role, status.hard_state.term, runs});
    for (std::size_t k = 0; k < i; ++k) {
      const sim::Network& network = world.network();
      if (network.connected(ids[i], ids[k]) && network.connected(ids[k], ids[i]))
        picture.open.emplace_back(k, i);
    }
  }
  return picture;
}

// Counts what makes a miniature interesting: candidates, leaders, crashed servers and cut links.
std::size_t trouble_in(const Miniature& picture) {
  const std::size_t links = picture.members.size() * (picture.members.size() - 1) / 2;
  const auto busy = std::ranges::count_if(

      picture.members,
      [](const Miniature::Member& one) { return !one.runs || one.role != raft::Role::Follower; });
  return static_cast<std::size_t>(busy) + (picture.open.size() < links ? 1 : 0);
}

}  // namespace

Miniature miniature_of(const lab::Scenario& scenario) {
  lab::Run run(std::make_shared<const lab::Scenario>(scenario));
  const lab::Journal journal = journal_of(scenario);
  std::optional<Miniature> best;
  std::size_t looked_at = 0;
  while (looked_at < kMoments && looked_at < scenario.moments.size() &&
         run.has_due(scenario.end_us(), journal)) {
    run.step(journal);
    const auto& places = run.moments().places();
    if (places.size() <= looked_at || !places[looked_at].has_come(run.instant())) continue;
    ++looked_at;
    Miniature picture = thumbnail_of(run.world());
    if (!best || trouble_in(picture) >= trouble_in(*best)) best = std::move(picture);
  }
  return best ? *best : thumbnail_of(run.world());
}

}  // namespace raftarium::viz
