#include "viz/app/activities/free_play.h"

#include <algorithm>
#include <utility>

#include "viz/app/activities/known_bugs.h"
#include "viz/drawing/text.h"
#include "viz/frame/find.h"

namespace raftarium::viz {
namespace {

constexpr const char* kWatchFor = "Watch for this: “";

}  // namespace

void FreePlay::next() {
  if (shows_known_bugs()) return bench().notices().report(use_current_engine(bench()));
  bench().playback().play();
}

void FreePlay::leave() {
  if (shows_known_bugs()) dismissed_bugs_ = named_bugs_;
}

void FreePlay::play(std::int64_t to_us) {
  const Chrome& chrome = bench().chrome();
  const bool has_moments = !timeline().scenario().moments.empty() && stops_at_moments();
  const std::uint32_t breakpoints = has_moments ? chrome.breakpoints : chrome.breakpoints & ~kStopAtMoment;
  // If the world has more to do than fits into a picture, its clock runs slower than the user asked for.
  if (breakpoints == 0 && !chrome.slow_motion) {
    timeline().run_until(to_us, kStepsPerFrame);
  } else {
    run_to_pause(to_us, breakpoints, chrome.slow_motion);
  }
}

void FreePlay::replayed_move(const lab::Instant& before) {
  if (const auto moment = timeline().moment_since(before); moment && stops_at_moments()) stop_at(*moment);
}

// Goes one step at a time and simulates nothing beyond a pause. Otherwise the pause would lie in the past, and acting
// there would start a branch.
bool FreePlay::run_to_pause(std::int64_t to_us, std::uint32_t breakpoints, bool slow_motion) {
  lab::Timeline& cluster = timeline();
  const bool explains = (breakpoints & kStopAtMoment) != 0;
  std::optional<lab::MomentPlace> moment;  // it has come, but may wait for more events of its time
  bool is_held_back = false;               // a recording holds back the events that are due at its very end
  for (std::uint64_t steps = 0; steps < kStepsPerFrame || moment; ++steps) {
    const lab::Instant before = cluster.instant();
    const std::uint64_t steps_before = cluster.world().steps();
    std::int64_t next_us = std::min(to_us, std::max(cluster.run().next_due_us(cluster.journal()),
                                                    before.time_us + (is_held_back ? 1 : 0)));
    for (const lab::MomentPlace& place : cluster.moments()) {
      if (explains && place.time_us > before.time_us) next_us = std::min(next_us, place.time_us);
    }
    // A moment may come before the first step of its instant.
    const bool is_named = explains && next_us > before.time_us &&
                          std::ranges::any_of(cluster.moments(), [&](const lab::MomentPlace& place) {
                            return place.follows && place.time_us == next_us;
                          });
    const bool arrived = is_named ? cluster.seek_place(next_us, sim::Place{}, 1) && !cluster.has_more_now()
                                  : cluster.run_until(next_us, 1);
    is_held_back = cluster.world().steps() == steps_before && cluster.now_us() == before.time_us;
    if (const auto next = explains ? cluster.moment_since(before) : std::nullopt;
        next && (!moment || next->follows))
      moment = next;

    const lab::Records<lab::Mark>& marks = cluster.marks();
    auto mark = std::ranges::partition_point(
        marks, [&](const lab::Mark& one) { return one.event <= before.event; });
    bool lingers = false;
    for (; mark != marks.end() && mark->event <= cluster.event_count(); ++mark) {
      if (stop_at_mark(*mark, breakpoints)) return true;
      lingers = lingers || (slow_motion && stops_at(kSlowAt, mark->kind));
    }
    if (moment && (moment->event != 0 || moment->follows || arrived)) {
      stop_at(*moment);
      return true;
    }
    if (moment) {
      to_us = cluster.now_us();
    } else if (lingers) {
      bench().playback().linger();
      return true;
    } else if (arrived && next_us >= to_us) {
      break;
    }
  }
  return false;
}

// REQUIRES: the mark belongs to the last step.
bool FreePlay::stop_at_mark(const lab::Mark& mark, std::uint32_t breakpoints) {
  bool two_lead = false;
  if (mark.kind == lab::Mark::Kind::Leader && (breakpoints & kStopAtTwoLeaders) != 0) {
    const Frame here = build_frame(timeline());
    two_lead = std::ranges::count_if(here.members, is_leader) > 1;
  }
  if (!two_lead && !stops_at(breakpoints, mark.kind)) return false;
  bench().say((two_lead ? "Paused, two leaders: " : "Paused: ") + mark.text, false);
  bench().playback().pause();
  // After a recorded action, the clock may have moved on.
  if (timeline().now_us() > mark.time_us) timeline().seek_time(mark.time_us);
  return true;
}

void FreePlay::stop_at(const lab::MomentPlace& moment) {
  timeline().seek_moment(moment);
  if (bench().chrome().notice.starts_with(kWatchFor)) bench().notices().dismiss();
  bench().playback().pause();
  const lab::NamedMoment& named = timeline().scenario().moments[moment.number];
  const std::size_t count = timeline().scenario().moments.size();
  Card card;
  card.title = lab::heading_of(named);
  if (named.name.empty()) {
    card.keeps_caption = true;
  } else if (timeline().is_outdated(moment)) {
    card.text.push_back({{{text::kOutdatedCaption, lab::Phrase::Face::Strong}}});
  } else {
    card.line = named.name;
    card.part_of = timeline().scenario().title;
  }
  card.text.push_back(lab::paragraph(named.say));
  card.button = text::kContinue;
  if (count > 1) card.progress = std::to_string(moment.number + 1) + " of " + std::to_string(count);
  bench().show(std::move(card));
  stop_ = Stop{timeline().instant(), bench().chrome().card->id, bench().serial()};
}

void FreePlay::greet(const std::string& summary) {
  bench().playback().pause();
  if (has_known_bug_to_name()) return;
  Card card;
  card.title = text::kWhereThisIs;
  card.text.push_back(lab::paragraph(summary + " What happens next?"));
  card.button = "Play";
  card.hint = text::kNewToRaft;
  bench().show(std::move(card));
  stop_ = Stop{timeline().instant(), bench().chrome().card->id, bench().serial()};
}

// Only cards for new users have this button.
void FreePlay::hint() { navigator().open_next_lesson(""); }

void FreePlay::next_moment() {
  lab::Timeline& cluster = timeline();
  const std::int64_t end_us = cluster.scenario().end_us();
  const lab::Instant here = cluster.instant();
  const lab::Position position = cluster.position();
  const std::vector<lab::MomentPlace>& places = cluster.moments();
  // A triggered moment may never come. A copy finds that out, so that the branch stays as it is.
  lab::Run ahead = cluster.run();
  if (places.size() < cluster.scenario().moments.size() && cluster.now_us() < end_us)
    ahead.run_until(end_us, cluster.journal());
  const bool is_past_all = ahead.moments().places().size() <= places.size() &&
                           (places.empty() || places.back().has_come(here)) && here.ahead == 0;
  if (is_past_all) return bench().say(text::kLastMoment, false);
  const std::int64_t until_us = std::max(end_us, places.empty() ? 0 : places.back().time_us);
  while (cluster.now_us() < until_us || (cluster.instant().ahead != 0 && cluster.has_more_now())) {
    if (run_to_pause(until_us, kStopAtMoment, false)) return;
  }
  cluster.seek(position);
  bench().say(text::kLastMoment, false);
}

void FreePlay::previous_moment() {
  const lab::Instant now = timeline().instant();
  std::optional<lab::MomentPlace> last;
  for (const lab::MomentPlace& place : timeline().moments()) {
    const bool here =
        stop_ && place.time_us == now.time_us && (place.event == 0 || place.event == now.event) &&
        !(place.follows && timeline().world().places().has_passed(now.time_us, *place.follows));
    if (place.has_come(now) && !here) last = place;
  }
  if (last) return stop_at(*last);
  timeline().seek_event(0);
}

void FreePlay::begin_picture(double real_s) {
  constexpr double kTitleS = 2;
  Playback& playback = bench().playback();
  if (std::exchange(introduced_, bench().serial()) != bench().serial()) {
    shows_title_ = bench().is_built_in() && timeline().now_us() == 0 && !bench().is_led();
    hurries_in_s_ = shows_title_ ? std::optional(kTitleS) : std::nullopt;
  }
  const bool is_watched = playback.playing() && playback.speed() == kAutoSpeed &&
                          timeline().journal().empty() && bench().view() == View::Watch &&
                          stops_at_moments();
  if (run_up_us_ && (!is_watched || timeline().now_us() >= *run_up_us_)) {
    run_up_us_.reset();
    playback.drop_aim();
  }
  if (!is_watched) hurries_in_s_.reset();
  if (!hurries_in_s_ || (*hurries_in_s_ -= real_s) > 0) return;
  hurries_in_s_.reset();
  run_up_to_next_moment();
}

void FreePlay::run_up_to_next_moment() {
  constexpr double kRunUpS = 2.6;
  constexpr double kLaterRunUpS = 4;
  constexpr std::uint64_t kMaxSteps = 100'000;
  const lab::Scenario& scenario = timeline().scenario();
  lab::Run ahead = timeline().run();
  const std::uint64_t last_step = ahead.world().steps() + kMaxSteps;
  // A moment with a time has its place from the start, and a triggered one only once it has come.
  const auto next_place = [&] {
    std::optional<lab::MomentPlace> next;
    for (const lab::MomentPlace& place : ahead.moments().places()) {
      if (place.time_us > timeline().now_us() && (!next || place.time_us < next->time_us)) next = place;
    }
    return next;
  };
  const auto end_us = [&] {
    return next_place().value_or(lab::MomentPlace{.time_us = scenario.end_us()}).time_us;
  };
  while (ahead.moments().places().size() < scenario.moments.size() && ahead.world().now_us() < end_us() &&
         ahead.world().steps() < last_step)
    ahead.run_until(std::min(ahead.world().next_due_us(), end_us()), timeline().journal());
  const std::optional<lab::MomentPlace> next = next_place();
  if (!next) return;
  const lab::MomentPlace& first = *next;
  run_up_us_ = first.time_us;
  if (!shows_title_) return bench().playback().aim_at(timeline(), first.time_us, kLaterRunUpS);
  const std::int64_t timeout_us = scenario.cluster.shortest_election_us();
  const bool skips = first.time_us - timeline().now_us() > 3 * timeout_us;
  if (skips) {
    timeline().seek_time(first.time_us - timeout_us / 2);
    bench().source().rebuild();
  }
  bench().say(kWatchFor + lab::heading_of(scenario.moments[first.number]) + "”." +
                  (skips ? " Rewind to see the part that was skipped." : ""),
              false);
  bench().playback().aim_at(timeline(), first.time_us, kRunUpS);
}

void FreePlay::follow() {
  follow_stop();
  follow_known_bugs();
}

bool FreePlay::has_known_bug_to_name() const {
  return allows_edits() && !bench().is_seeking() && bench().view() == View::Watch &&
         timeline().world().known_bugs().size() > dismissed_bugs_;
}

bool FreePlay::shows_known_bugs() const {
  const std::optional<Card>& card = bench().chrome().card;
  return card && card->id == known_bugs_card_;
}

// The card gives way to any other, and returns afterwards.
void FreePlay::follow_known_bugs() {
  const std::size_t count = has_known_bug_to_name() ? timeline().world().known_bugs().size() : 0;
  if (shows_known_bugs() && count != named_bugs_) bench().show(std::nullopt);
  if (count == 0 || bench().chrome().card) return;
  bench().show(known_bugs_card(timeline().world()));
  known_bugs_card_ = bench().chrome().card->id;
  named_bugs_ = count;
}

// Removes the card of a moment as soon as time goes on.
void FreePlay::follow_stop() {
  if (!stop_) return;
  const lab::Instant now = timeline().instant();
  if (now.event == stop_->at.event && now.time_us == stop_->at.time_us && !bench().playback().playing())
    return;
  const std::optional<Card>& card = bench().chrome().card;
  if (card && card->id == stop_->card) bench().show(std::nullopt);
  constexpr double kOwnPaceS = 5;
  if (std::exchange(stop_, std::nullopt)->serial != bench().serial()) return;
  shows_title_ = false;
  hurries_in_s_ = kOwnPaceS;
}

}  // namespace raftarium::viz
