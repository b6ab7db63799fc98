#include "viz/app/activities/replay.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "classroom/catalog/library.h"
#include "lab/telling/action_words.h"
#include "viz/frame/summary.h"

namespace raftarium::viz {
namespace {

// A run that was edited or read from a file has its moves in its script.
bool is_by_hand(const lab::MoveList& moves, std::size_t action) {
  return moves.action(action).is_recorded ||
         (moves.has_moves && moves.column_at(moves.action(action).event) != nullptr);
}

// "Write x=1, crash S2, drop message …"
std::string title_from_actions(const lab::Timeline& run, std::size_t first) {
  constexpr std::size_t kMaxActions = 3;
  const auto moves = run.moves();
  std::vector<std::string> named;
  std::string title;
  for (std::size_t at = first; at < moves->made_by(run.event_count()); ++at) {
    const lab::ActionMark& mark = moves->action(at);
    sim::Command command = mark.action.command;
    if (command.node.value() > sim::kMaxMembers) command.node = mark.node;
    // Nearly every run by hand has deliveries, so they say nothing about this one.
    if (at != first && (command.kind == sim::Command::Kind::Deliver || !is_by_hand(*moves, at))) continue;
    const std::string words = sim::is_about_message(command.kind)
                                  ? std::string(lab::action_name(command.kind))
                                  : lab::action_in_words(command, run.scenario().cluster.names);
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

// The title of a built-in scenario says nothing about what the user has done to it.
bool has_own_title(Workbench& bench) {
  if (bench.is_led()) return false;
  const auto built_in = bench.chrome().scenario == kNewClusterName
                            ? new_cluster()
                            : classroom::built_in_scenario(bench.chrome().scenario);
  const std::string& title = bench.timeline().scenario().title;
  return title != bench.selection().guide.taken_question && title != new_cluster().title &&
         (!built_in || built_in->title != title);
}

}  // namespace

std::optional<ReplayLink> replay_to_share(Workbench& bench) {
  constexpr std::int64_t kLeadUs = 1000;
  const Activity& activity = bench.activity();
  const Guidance& guide = bench.selection().guide;
  // The steps of an answer are scripted, so its journal has only what the reader has done.
  const bool is_own = bench.is_led() ? guide.is_answer() && !guide.round : activity.allows_edits();
  const lab::Timeline& run = bench.timeline();
  if (!is_own || bench.view() != View::Watch) return std::nullopt;
  const auto moves = run.moves();
  const std::size_t made = moves->made_by(run.event_count());
  std::size_t first = 0;
  while (first < made && !is_by_hand(*moves, first)) ++first;
  if (first == made) return std::nullopt;
  const std::int64_t from_us = std::max<std::int64_t>(0, *moves->action(first).time_us - kLeadUs);
  const std::optional<lab::NamedMoment>& start = run.scenario().start;
  const bool has_start = start && moves->start->after <= made && start->at_us <= run.now_us();
  if (has_start && moves->start->after < made) first = moves->start->after;
  return ReplayLink{
      has_own_title(bench) ? replay_title(run.scenario().title) : title_from_actions(run, first),
      has_start ? start->at_us : from_us};
}

void Replay::trim(Frame& frame) const { frame.is_replay = true; }

void Replay::begin() {
  if (link_.title.empty()) link_.title = timeline().scenario().title;
  bench().rename(link_.title);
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
  if (bench().is_seeking() && !timeline().scenario().start) {
    bench().seek({link_.from_us, link_.from_us == 0 ? 0 : raft::kNoLimit});
  } else {
    bench().source().cancel_seek();
    seek_start_of_replay(timeline(), link_.from_us, end_);
  }
  bench().source().rebuild();  // so that no caption of another moment is waiting
  bench().playback().play();
  if (const lab::MoveList::Note* note = timeline().moves()->note_at(timeline().position()))
    stop_at(*std::ranges::find(timeline().moments(), note->moment, &lab::MomentPlace::number));
}

void Replay::next() { shows_end() ? restart() : FreePlay::next(); }

void Replay::hint() { bench().begin_free_play(); }

void Replay::play(std::int64_t to_us) {
  if (has_reached_end()) return;
  if (timeline().now_us() < end_.time_us - 1) FreePlay::play(std::min(to_us, end_.time_us - 1));
  if (to_us < end_.time_us || timeline().now_us() < end_.time_us - 1 || !bench().playback().playing())
    return;
  const lab::Instant before = timeline().instant();
  timeline().seek(end_);
  replayed_move(before);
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
  follow_stop();
  if (has_reached_end() && !shows_end() && !is_at_stop()) stop_at_end();
  if (!has_reached_end() && shows_end()) bench().show(std::nullopt);
  FreePlay::follow();
}

void Replay::stop_at_end() {
  if (is_past_end()) timeline().seek(end_);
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
