#include "lab/timeline/move_list.h"

#include <algorithm>
#include <limits>
#include <numeric>
#include <ranges>
#include <tuple>
#include <utility>

#include "base/encoding.h"
#include "base/sort.h"
#include "base/strings.h"
#include "base/text.h"

namespace raftarium::lab {
namespace {

sim::TimeUs time_or_never(const ActionMark& mark) {
  return mark.time_us.value_or(std::numeric_limits<sim::TimeUs>::max());
}

Impact impact_of_action(const ActionMark& mark) { return mark.report ? mark.report->impact : Impact::None; }

bool has_failed(const ActionMark& mark) { return mark.state == ActionMark::State::Failed; }

std::string misfit_in_words(const ActionMark& mark) {
  const bool lacks_message =
      mark.action.command.message_type != raft::MessageType::MsgHup && mark.action.skip.empty();
  return "Does not fit: " + (lacks_message ? "no such message is in flight" : mark.why) + '.';
}

}  // namespace

MoveList::MoveList(std::shared_ptr<const Scenario> played, std::shared_ptr<const ActionMarks> all,
                   std::span<const MomentPlace> places)
    : scenario(std::move(played)), marks(std::move(all)), placed_moments(places.size()) {
  sort_actions();
  for (std::size_t moment = 0; moment < scenario->moments.size(); ++moment) {
    const auto place = std::ranges::find(places, moment, &MomentPlace::number);
    notes.push_back(place == places.end() ? Note{moment, order.size()} : place_note(moment, *place));
  }
  base::sort_stably(notes, [](const Note& a, const Note& b) {
    const auto key = [](const Note& note) {
      return std::tuple(note.after, !note.position, note.position.value_or(Position()).time_us);
    };
    return key(a) < key(b);
  });
  if (const std::optional<NamedMoment>& first = scenario->start)
    start = place_note(0, {0, first->at_us, 0, first->follows});
  group_actions();
  add_columns();
}

void MoveList::sort_actions() {
  std::vector<std::pair<sim::TimeUs, std::uint64_t>> keys;
  keys.reserve(marks->size());
  for (const ActionMark& mark : *marks) {
    misfits += has_failed(mark) ? 1U : 0U;
    const bool follows = !mark.action.skip.empty() && !keys.empty() && keys.back().first == mark.time_us;
    keys.emplace_back(time_or_never(mark), mark.event != 0 ? mark.event
                                           : follows       ? keys.back().second
                                                           : raft::kNoLimit);
  }
  // A skipped action has no event, so it stands with its neighbour of the same instant.
  for (std::size_t at = keys.size(); at-- > 1;) {
    auto& before = keys[at - 1];
    if (!(*marks)[at - 1].action.skip.empty() && before == std::pair(keys[at].first, raft::kNoLimit))
      before = keys[at];
  }
  order.resize(keys.size());
  std::iota(order.begin(), order.end(), 0U);  // NOLINT(modernize-use-ranges): libc++ 19
  if (!std::ranges::is_sorted(keys))
    base::sort_stably(order, [&](std::uint32_t a, std::uint32_t b) { return keys[a] < keys[b]; });
  events_.resize(order.size());
  std::uint64_t later = raft::kNoLimit;
  for (std::size_t at = order.size(); at-- > 0;)
    events_[at] = later = std::min(later, keys[order[at]].second);
}

MoveList::Note MoveList::place_note(std::size_t moment, const MomentPlace& place) const {
  const auto count_before = [&](sim::TimeUs time_us) {
    const auto time_of = [&](std::uint32_t index) { return time_or_never((*marks)[index]); };
    return static_cast<std::size_t>(std::ranges::lower_bound(order, time_us, {}, time_of) - order.begin());
  };
  if (place.event != 0) return {moment, made_by(place.event), Position{place.time_us, place.event, true}};
  const std::size_t first = count_before(place.time_us);
  const std::size_t end = count_before(place.time_us + 1);
  std::size_t at = place.follows && place.follows->is_start() ? first : end;
  std::uint32_t counted = 0;
  for (std::size_t i = first; place.follows && i < end; ++i) {
    const Action& one = action(i).action;
    const sim::Place own = action(i).report ? action(i).report->place : one.follows.value_or(sim::Place{});
    if (!one.skip.empty() || own.after_actions(0) != place.follows->after_actions(0)) continue;
    if (counted == 0) at = i;
    if (counted++ < place.follows->actions) at = i + 1;
  }
  return {moment, at, at > first ? after(at - 1) : at < end ? before(at) : Position{place.time_us}};
}

// A note or the start divides a press.
void MoveList::group_actions() {
  std::vector<bool> is_divided(order.size() + 1);
  for (const Note& note : notes) is_divided[note.after] = true;
  if (start) is_divided[start->after] = true;
  int number = 0;
  moves.reserve(order.size());
  for (std::size_t at = 0; at < order.size(); ++at) {
    const ActionMark& mark = action(at);
    if (at == 0 || mark.action.press != Press::Same || is_divided[at] ||
        mark.time_us != action(at - 1).time_us)
      moves.push_back({at, 0, start && at < start->after ? 0 : ++number, at});
    Move& move = moves.back();
    ++move.count;
    const Impact most = impact_of_action(action(move.gist));
    if (impact_of_action(mark) >= most && most != Impact::Violation) move.gist = at;
  }
}

void MoveList::add_columns() {
  const auto is_move = [&](std::size_t at) { return sim::is_move(action(at).action.command); };
  has_moves = std::ranges::any_of(std::views::iota(std::size_t{0}, order.size()), is_move);
  for (std::size_t first = 0, end = 0; first < moves.size(); first = end) {
    const std::optional<sim::TimeUs> time_us = action(moves[first].first).time_us;
    while (end < moves.size() && action(moves[end].first).time_us == time_us) ++end;
    const std::size_t last = moves[end - 1].last();
    const bool is_by_hand = (end - first > 1 && (has_moves || action(last).is_recorded)) ||
                            std::ranges::any_of(std::views::iota(moves[first].first, last + 1), is_move);
    for (std::size_t move = first; is_by_hand && move < end; ++move) {
      std::uint64_t begun = 0;  // the first event of the present column
      bool was_of_client = false;
      for (std::size_t at = moves[move].first; at <= moves[move].last(); ++at) {
        const ActionMark& mark = action(at);
        if (mark.report == nullptr) continue;
        // What a client sends or gets in the course of "Deliver all" follows from the message before it.
        const bool is_of_client = mark.report->server != raft::kNone;
        const bool is_next_round =
            mark.report->sent_event >= begun ||
            (action(moves[move].first).action.press == Press::All && (is_of_client || was_of_client));
        if (begun == 0 || is_next_round) columns.push_back({*time_us, begun = mark.event, 0, move});
        columns.back().last_event = mark.event;
        was_of_client = is_of_client && !mark.report->is_reply;
      }
    }
  }
}

std::size_t MoveList::made_by(std::uint64_t event) const {
  return static_cast<std::size_t>(std::ranges::upper_bound(events_, event) - events_.begin());
}

const MoveList::Move& MoveList::move_of(std::size_t at) const {
  return *(std::ranges::upper_bound(moves, at, {}, &Move::first) - 1);
}

int MoveList::number_at(std::uint64_t event) const {
  const std::size_t made = made_by(event);
  return made == 0 ? 0 : move_of(made - 1).number;
}

std::size_t MoveList::columns_by(std::uint64_t event) const {
  return static_cast<std::size_t>(std::ranges::upper_bound(columns, event, {}, &Column::first_event) -
                                  columns.begin());
}

std::size_t MoveList::columns_before(sim::TimeUs time_us) const {
  return static_cast<std::size_t>(std::ranges::lower_bound(columns, time_us, {}, &Column::time_us) -
                                  columns.begin());
}

bool MoveList::extends(const MoveList& earlier) const {
  return scenario == earlier.scenario && placed_moments == earlier.placed_moments &&
         !earlier.order.empty() && marks->extends(*earlier.marks) &&
         order[earlier.order.size() - 1] == earlier.order.back();
}

const MoveList::Column* MoveList::column_at(std::uint64_t event) const {
  const std::size_t count = columns_by(event);
  return count > 0 && event <= columns[count - 1].last_event ? &columns[count - 1] : nullptr;
}

Position MoveList::before(std::size_t at) const {
  const sim::TimeUs time_us = *action(at).time_us;
  if (at > 0 && action(at - 1).time_us == time_us) return after(at - 1);
  for (; at < order.size() && action(at).time_us == time_us; ++at) {
    if (action(at).event != 0) return {time_us, action(at).event - 1};
  }
  return {std::max<sim::TimeUs>(time_us - 1, 0), time_us == 0 ? 0 : raft::kNoLimit};
}

Position MoveList::after(std::size_t at) const {
  const ActionMark& mark = action(at);
  if (mark.event != 0) return {*mark.time_us, mark.event, true};
  return mark.action.skip.empty() ? Position{*mark.time_us} : before(at);
}

std::optional<Position> MoveList::after_move(int number) const {
  const auto move = std::ranges::lower_bound(moves, std::max(number, 1), {}, &Move::number);
  if (number < 0 || move == moves.end() || !action(move->first).time_us) return std::nullopt;
  if (number > 0) return after(move->last());
  return start ? start->position : before(move->first);
}

const MoveList::Note* MoveList::note_at(const Position& position) const {
  const auto found = std::ranges::find_if(notes, [&](const Note& note) {
    return note.position && note.position->time_us == position.time_us &&
           note.after == made_by(position.event);
  });
  return found == notes.end() ? nullptr : &*found;
}

std::string MoveList::label_of(const Move& move) const {
  const ActionMark& first = action(move.first);
  std::string label =
      first.report ? first.report->label : lab::label_of(first.action.command, scenario->cluster.names);
  if (move.count == 1) return label;
  std::size_t messages = 0;
  std::size_t replies = 0;
  bool are_all_played = true;
  for (std::size_t at = move.first; at <= move.last(); ++at) {
    messages += action(at).action.command.kind == sim::Command::Kind::Deliver ? 1U : 0U;
    replies += action(at).report && action(at).report->is_reply ? 1U : 0U;
    are_all_played = are_all_played && action(at).report;
  }
  if (messages == 0) return base::text(label, ", and ", move.count - 1, " more");
  const std::string counted = base::counted(messages, "message");
  if (first.action.press != Press::Round)
    return (first.action.press == Press::All ? "Deliver all: " : "Deliver ") + counted;
  if (!are_all_played || (replies > 0 && replies < messages)) return "Round: " + counted;
  return base::text("Round: ", messages, replies > 0 ? " replies" : " requests");
}

std::string MoveList::outcome_of(const Move& move) const {
  constexpr std::size_t kEnough = 160;  // bytes
  const auto actions = std::views::iota(move.first, move.first + move.count);
  const auto failed = static_cast<std::size_t>(
      std::ranges::count_if(actions, [&](std::size_t at) { return has_failed(action(at)); }));
  if (failed > 0 && move.count == 1) return misfit_in_words(action(move.first));
  if (failed == move.count) return "None of them fits.";
  std::string words = failed == 0 ? ""
                                  : base::text(failed, " of its ", move.count, " steps ",
                                               failed == 1 ? "does" : "do", " not fit.");
  const Impact least = std::min(impact_of_action(action(move.gist)), Impact::Commit);
  for (const std::size_t at : actions) {
    const ActionMark& mark = action(at);
    if (mark.report == nullptr || mark.report->impact < least || words.contains(mark.report->outcome))
      continue;
    if (words.size() < kEnough) words += (words.empty() ? "" : " ") + mark.report->outcome;
  }
  return words;
}

}  // namespace raftarium::lab
