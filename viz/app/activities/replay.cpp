#include "viz/app/activities/replay.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "lab/telling/action_words.h"
#include "viz/frame/summary.h"

namespace raftarium::viz {
namespace {

// "Write x=1, crash S2, drop message …"
std::string title_from_actions(const lab::Timeline& run) {
  constexpr std::size_t kMaxActions = 3;
  std::vector<std::string> named;
  std::string title;
  for (const lab::JournalItem& item : run.journal()) {
    if (item.step >= run.world().steps()) break;
    // Nearly every run by hand has deliveries, so they say nothing about this one.
    if (item.command.kind == sim::Command::Kind::Deliver && &item != &run.journal().front()) continue;
    // The number of a message tells the reader nothing.
    const std::string words = item.command.message != 0
                                  ? std::string(lab::action_name(item.command.kind))
                                  : lab::action_in_words(item.command, run.scenario().cluster.names);
    if (std::ranges::contains(named, words)) continue;
    if (named.size() == kMaxActions) {
      title += " …";
      break;
    }
    title += (title.empty() ? "" : ", ") + named.emplace_back(words);
  }
  if (title[0] >= 'a' && title[0] <= 'z') title[0] = static_cast<char>(title[0] - 'a' + 'A');
  return replay_title(title);
}

}  // namespace

std::optional<ReplayLink> replay_to_share(Workbench& bench) {
  constexpr std::int64_t kLeadUs = 1000;
  const Activity& activity = bench.activity();
  const Guidance& guide = bench.selection().guide;
  // The steps of an answer are scripted, so its journal has only what the reader has done.
  const bool is_own = bench.is_led() ? guide.is_answer() && !guide.round : activity.allows_edits();
  const lab::Timeline& run = bench.timeline();
  const lab::Journal& acts = run.journal();
  if (!is_own || bench.view() != View::Watch || acts.empty() || acts.front().step >= run.world().steps())
    return std::nullopt;
  const std::string given = bench.is_led() ? "" : activity.title();
  return ReplayLink{given.empty() ? title_from_actions(run) : given,
                    std::max<std::int64_t>(0, acts.front().time_us - kLeadUs)};
}

void Replay::trim(Frame& frame) const { frame.scenario_title = link_.title; }

void Replay::begin() {
  if (link_.title.empty()) link_.title = timeline().scenario().title;
  link_.from_us = std::min(link_.from_us, end_.time_us);
  branch_ = timeline().branch();
  bench().playback().set_speed(kAutoSpeed);
  restart();
  // A warning about the run matters more.
  if (!bench().chrome().notice_is_bad || bench().chrome().notice.empty())
    bench().say("Replay: “" + link_.title + "”. Act at any time to take over.", false);
}

void Replay::restart() {
  bench().show(std::nullopt);
  bench().playback().pause();  // which forgets the pace of the last run
  bench().seek(link_.from_us);
  if (link_.from_us == 0) timeline().seek_event(0);  // actions may have the time 0
  bench().source().rebuild();                        // so that no caption of another moment is waiting
  bench().playback().play();
}

void Replay::next() { shows_end() ? restart() : FreePlay::next(); }

void Replay::hint() { bench().begin_free_play(); }

void Replay::play(std::int64_t to_us) {
  if (has_reached_end()) return;
  const bool has_arrived = timeline().run_until(std::min(to_us, end_.time_us - 1), kStepsPerFrame);
  if (has_arrived && to_us >= end_.time_us) seek_end();
}

void Replay::seek_end() {
  lab::Timeline& run = timeline();
  if (run.now_us() != end_.time_us || is_past_end()) run.seek_place(end_.time_us, sim::Place{});
  while (!has_reached_end()) run.step_event();
}

void Replay::moved() {
  if (is_past_end()) bench().begin_free_play();
}

void Replay::acted(const sim::Command& command, bool on_new_branch) {
  FreePlay::acted(command, on_new_branch);
  bench().playback().pause();
  bench().begin_free_play();
}

void Replay::follow() {
  const bool plays_on = shows_end() && has_reached_end() && bench().playback().playing();
  if (plays_on || bench().is_edited() || bench().view() != View::Watch || timeline().branch() != branch_)
    return bench().begin_free_play();
  if (bench().is_seeking()) return;
  if (has_reached_end() && !shows_end()) stop_at_end();
  if (!has_reached_end() && shows_end()) bench().show(std::nullopt);
  FreePlay::follow();
}

void Replay::stop_at_end() {
  if (is_past_end()) seek_end();
  bench().playback().pause();
  bench().compare_with_recording();
  Card card;
  card.title = "End of the replay";
  card.text.push_back(lab::paragraph(kept(outcome_of(bench().screen().frame()))));
  card.button = "Watch again";
  card.hint = "Take over";
  card.keeps_caption = true;
  bench().show(std::move(card));
  end_card_ = bench().chrome().card->id;
}

// A run that replays differently may have fewer events at that time.
bool Replay::has_reached_end() const {
  const lab::Timeline& run = timeline();
  return is_past_end() ||
         (run.now_us() == end_.time_us && (run.event_count() == end_.event || !run.place()));
}

bool Replay::is_past_end() const {
  return std::pair(timeline().now_us(), timeline().event_count()) > std::pair(end_.time_us, end_.event);
}

bool Replay::shows_end() const { return bench().chrome().card && bench().chrome().card->id == end_card_; }

}  // namespace raftarium::viz
