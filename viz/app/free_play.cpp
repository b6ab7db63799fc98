#include "viz/app/free_play.h"

#include <algorithm>
#include <utility>

#include "viz/drawing/text.h"
#include "viz/frame/find.h"

namespace raftarium::viz {

void FreePlay::play(std::int64_t to_us) {
  lab::Timeline& cluster = timeline();
  const Chrome& chrome = bench().chrome();
  const std::uint64_t before = cluster.event_count();
  const lab::Instant from = cluster.instant();
  // If the world has more to do than fits into a picture, its clock runs slower than the user asked for.
  cluster.run_until(to_us, kStepsForEachPicture);
  const bool explains = (chrome.breakpoints & kStopAtMoment) != 0;
  const auto moment = explains ? cluster.moment_since(from) : std::nullopt;
  if (moment) cluster.seek_moment(*moment);
  const std::uint64_t after = cluster.event_count();
  if ((chrome.breakpoints & ~kStopAtMoment) != 0 && stop_between(before, after)) {
    bench().playback().pause();
  } else if (moment) {
    stop_at(*moment);
  } else if (chrome.slow_motion) {
    slow_down_between(before, after);
  }
}

// Goes back to the first moment that deserves a closer look, so that it is seen from its beginning.
void FreePlay::slow_down_between(std::uint64_t before, std::uint64_t after) {
  for (const lab::Mark& mark : timeline().marks()) {
    if (mark.event <= before || mark.event > after || !stops_at(kSlowAt, mark.kind)) continue;
    timeline().seek_event(std::uint64_t{mark.event});
    bench().playback().linger();
    return;
  }
}

// Stops at the first breakpoint after event `before`. If there is none up to `after`, stays there and returns
// false.
bool FreePlay::stop_between(std::uint64_t before, std::uint64_t after) {
  lab::Timeline& cluster = timeline();
  const std::uint32_t breakpoints = bench().chrome().breakpoints;
  const std::int64_t to_us = cluster.now_us();
  const std::vector<lab::Mark> marks = cluster.marks();
  for (const lab::Mark& mark : marks) {
    if (mark.event <= before || mark.event > after) continue;
    const bool elected = mark.kind == lab::Mark::Kind::Leader;
    if (elected && (breakpoints & kStopAtTwoLeaders) != 0) {
      cluster.seek_event(mark.event);
      const Frame there = build_frame(cluster);
      if (std::count_if(there.members.begin(), there.members.end(), is_leader) > 1) {
        bench().say("Stopped, two servers lead: " + mark.text, false);
        return true;
      }
    }
    if (!stops_at(breakpoints, mark.kind)) continue;
    cluster.seek_event(mark.event);
    bench().say("Stopped: " + mark.text, false);
    return true;
  }
  cluster.run_until(to_us);
  return false;
}

void FreePlay::stop_at(const lab::MomentPlace& moment) {
  timeline().seek_moment(moment);
  bench().playback().pause();
  const lab::NamedMoment& named = timeline().scenario().moments[moment.number];
  const std::size_t count = timeline().scenario().moments.size();
  Card card;
  card.title = card.line = named.name;
  card.text.push_back(lab::paragraph(named.say));
  card.button = text::kGoOn;
  if (count > 1) card.progress = std::to_string(moment.number + 1) + " of " + std::to_string(count);
  bench().show(std::move(card));
  stop_ = Stop{timeline().instant(), bench().chrome().card->id};
}

void FreePlay::greet(const std::string& summary) {
  bench().playback().pause();
  Card card;
  card.title = text::kWhereThisIs;
  card.text.push_back(lab::paragraph(summary + " What happens next?"));
  card.button = "Play";
  card.hint = text::kNewToRaft;
  bench().show(std::move(card));
  stop_ = Stop{timeline().instant(), bench().chrome().card->id};
}

// Only the card of greet() has this button.
void FreePlay::hint() { navigator().open_next_lesson(""); }

void FreePlay::next_moment() {
  constexpr std::int64_t kPartUs = 100'000;
  lab::Timeline& cluster = timeline();
  const std::int64_t end_us = cluster.scenario().end_us();
  const lab::Instant here = cluster.instant();
  while (cluster.now_us() < end_us) {
    const lab::Instant before = cluster.instant();
    cluster.run_until(std::min(end_us, before.time_us + kPartUs));
    if (const auto moment = cluster.moment_since(before)) return stop_at(*moment);
  }
  cluster.seek_event(here.event);
  cluster.seek_time(here.time_us);
  bench().say(text::kLastMoment, false);
}

void FreePlay::previous_moment() {
  const lab::Instant now = timeline().instant();
  std::optional<lab::MomentPlace> last;
  for (const lab::MomentPlace& place : timeline().moments()) {
    const bool here =
        stop_ && place.time_us == now.time_us && (place.event == 0 || place.event == now.event);
    if (place.has_come(now) && !here) last = place;
  }
  if (last) return stop_at(*last);
  timeline().seek_event(0);
}

// Removes the card of a moment as soon as time goes on.
void FreePlay::follow() {
  if (!stop_) return;
  const lab::Instant now = timeline().instant();
  if (now.event == stop_->at.event && now.time_us == stop_->at.time_us) return;
  const std::optional<Card>& card = bench().chrome().card;
  if (card && card->id == stop_->card) bench().show(std::nullopt);
  stop_.reset();
}

}  // namespace raftarium::viz
