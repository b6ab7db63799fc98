#include "viz/app/activities/counterexample_activity.h"

#include <algorithm>
#include <utility>

#include "viz/drawing/text.h"

namespace raftarium::viz {

CounterexampleActivity::CounterexampleActivity(Workbench& bench, std::string how, bool can_return)
    : FreePlay(bench), how_(std::move(how)), can_return_(can_return) {}

// A bug that only breaks progress has no such moment as a violation. Its damage is plainest at the end.
void CounterexampleActivity::begin() {
  lab::Timeline whole = timeline().cursor(bench().runs()->b(timeline()).branch());
  const lab::Scenario& broken = whole.scenario();
  std::int64_t end_us = broken.end_us();
  // A link's limit counts only what its branches have played, so nothing more is simulated here.
  for (const lab::BranchView& branch : whole.branches()) {
    if (branch.id == whole.branch()) end_us = std::min(end_us, branch.end_us);
  }
  whole.run_until(end_us);
  const Frame end = build_frame(whole, {raft::kNone, {}, false});
  damage_us_ = end.broken.empty() ? end_us : end.broken.front().time_us;
  const auto mistake = std::ranges::find(

      end.marks, lab::Mark::Kind::Mistake, &lab::Mark::kind);
  if (mistake != end.marks.end()) mistake_us_ = std::min(mistake->time_us, damage_us_);

  Card card;
  card.part_of = "What breaks";
  card.title = broken.title;
  if (!how_.empty()) card.text.push_back(lab::paragraph(how_));
  card.text.push_back(lab::paragraph(broken.description));
  card.verdict = end.broken.empty() ? "No safety check fails in B. The cluster stalls instead."
                                    : "B violates safety: " + end.broken.front().why;
  card.opens_at_top = true;
  card.button = text::kOnceMore;
  if (can_return_) card.back = "My cluster";
  card.leave = text::kEnough;
  bench().playback().pause();
  bench().show(std::move(card));
}

// Plays from just before the mistake to the damage.
void CounterexampleActivity::next() {
  if (bench().side_by_side() == nullptr) return;
  constexpr std::int64_t kLeadUs = 30'000;
  constexpr double kMaxS = 8;
  const std::int64_t from_us = std::max<std::int64_t>(0, mistake_us_ - kLeadUs);
  bench().seek(from_us);
  bench().playback().set_speed(0);
  bench().playback().hurry(damage_us_ - from_us, kMaxS);
  bench().playback().play();
  replays_ = true;
}

void CounterexampleActivity::back() {
  bench().selection().open(Tab::Rules);
  bench().steer(cmd::Undo{});
}

// The comparison stays.
void CounterexampleActivity::leave() {
  bench().show(std::nullopt);
  bench().note_change();
}

void CounterexampleActivity::keep(lab::KeptSession& session) const {
  if (bench().chrome().card && !bench().is_edited() && bench().side_by_side() != nullptr)
    session.activity = lab::KeptActivity{.explanation = how_};
}

void CounterexampleActivity::follow() {
  const SideBySide* runs = bench().side_by_side();
  if (runs == nullptr) return navigator().leave_activity(false);
  if (bench().is_edited() && bench().chrome().card)
    leave();  // the card tells of the runs as they were opened
  if (!replays_ || timeline().now_us() < damage_us_) return;
  replays_ = false;
  bench().playback().set_speed(kAutoSpeed);
  if (!bench().playback().playing()) return;
  bench().playback().pause();
  bench().seek(damage_us_);
}

}  // namespace raftarium::viz
