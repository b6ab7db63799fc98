// Finds clocks that jump within a log.

#include <algorithm>
#include <cstdlib>
#include <map>
#include <tuple>
#include <utility>

#include "logs/merge/clocks.h"

namespace raftarium::logs {

namespace {

constexpr TimeUs kSwappedUs = 1'000'000;  // threads and collectors may swap lines with a smaller difference
constexpr std::size_t kMostJumps = 20;    // of one log; with more of them, its lines have no order
constexpr TimeUs kRestartUs = 60'000'000;  // from the end of a process to the first lines of the next one

// The events of one member in one file, in the order of the file.
class Log {
 public:
  Log(Collection& found, std::vector<std::size_t> events) : found_(found), events_(std::move(events)) {
    const auto written = [&](std::size_t event) { return found_.written(found_.events[event].place); };
    sort_by(events_, written);
  }

  void straighten() {
    std::vector<std::size_t> back;
    for (std::size_t i = 1; i < events_.size(); ++i) {
      if (back_us(i) > kSwappedUs) back.push_back(i);
    }
    if (back.empty() || back.size() > kMostJumps) return;
    if (any_of(back, [this](std::size_t at) { return is_appended(at); })) return;
    for (const std::size_t at : back) {
      if (back_us(at) > kSwappedUs) straighten(at);
    }
  }

 private:
  Event& event(std::size_t at) const { return found_.events[events_[at]]; }
  TimeUs time_us(std::size_t at) const { return event(at).time_us; }
  // How far a line's time is before the previous one's. Negative if it is later.
  TimeUs back_us(std::size_t at) const {
    return time_us(at - 1) - time_us(at) - (event(at).precision_us > 1 ? event(at).precision_us : 0);
  }

  // A member that receives a higher term adopts it.
  std::uint64_t term_in(std::size_t at) const {
    return event(at).kind == Kind::HigherTerm ? std::max(event(at).term, event(at).other_term)
                                              : event(at).term;
  }
  std::uint64_t last_term_before(std::size_t at) const {
    while (at > 0) {
      if (const std::uint64_t term = term_in(--at); term > 0) return term;
    }
    return 0;
  }
  std::uint64_t first_term_from(std::size_t at) const {
    for (; at < events_.size(); ++at) {
      if (term_in(at) > 0) return term_in(at);
    }
    return 0;
  }

  // Whether an older log was appended here, or the same one again. Terms never decrease.
  bool is_appended(std::size_t at) const {
    const std::uint64_t term = first_term_from(at);
    const std::uint64_t before = last_term_before(at);
    if (term > 0 && before > 0 && term != before) return term < before;
    const auto like = [](const Event& one) {
      return std::tuple(one.time_us, one.kind, one.peer, one.term, one.other_term);
    };
    for (std::size_t i = 0; i < at; ++i) {
      if (like(event(i)) == like(event(at))) return true;
    }
    const TimeUs first_us = time_us(0);
    const TimeUs last_us = time_us(events_.size() - 1);
    const Process& process = found_.processes[event(at).process];
    const bool goes_on = event(at - 1).process == event(at).process && (process.begins || process.restored);
    const bool before_all = last_us <= first_us && first_us - last_us < kRestartUs && !goes_on;
    const bool from_its_beginning =
        time_us(at) >= first_us && time_us(at) - first_us < (time_us(at - 1) - first_us) / 4;
    return before_all || (from_its_beginning && forward(1, at, back_us(at)) == 0);
  }

  // Returns the position of the smallest jump forward that is at least that long, or 0.
  std::size_t forward(std::size_t from, std::size_t until, TimeUs least_us) const {
    std::size_t nearest = 0;
    for (std::size_t i = from; i < until; ++i) {
      const TimeUs gap_us = -back_us(i);
      if (gap_us < least_us) continue;
      if (nearest == 0 || gap_us < -back_us(nearest)) nearest = i;
    }
    return nearest;
  }

  // The clock was wrong between two jumps, or from the start until it was corrected.
  void straighten(std::size_t at) {
    const TimeUs by_us = back_us(at);
    const std::size_t before = forward(1, at, by_us);
    const std::size_t after = forward(at + 1, events_.size(), by_us);
    const bool is_after = after != 0 && (before == 0 || back_us(after) > back_us(before));
    const std::size_t from = is_after ? at : before;
    const std::size_t until = is_after ? after : at;
    const std::size_t ahead = is_after ? after : before;
    const TimeUs wrong_us = ahead == 0 ? rounded(by_us) : std::min(rounded(by_us), -back_us(ahead));
    const TimeUs added_us = is_after ? wrong_us : -wrong_us;
    found_.jumps.push_back(
        {event(at).process, from == 0 ? Place() : event(from).place, event(until).place, added_us});
    const auto begin = events_.begin();
    move_times(found_, events_,
               {begin + static_cast<std::ptrdiff_t>(from), begin + static_cast<std::ptrdiff_t>(until)},
               added_us);
  }

  // The clock jumped back by slightly more than the lines show, because time passed between them. Rounds to whole
  // quarters of an hour if possible, as for summer time or a changed time zone.
  static TimeUs rounded(TimeUs back_us) { return whole_quarters(back_us, back_us / 10).value_or(back_us); }

  Collection& found_;
  std::vector<std::size_t> events_;
};

}  // namespace

std::optional<TimeUs> whole_quarters(TimeUs us, TimeUs most_beside_us) {
  const TimeUs quarters_us = (std::abs(us) + kQuarterUs - 1) / kQuarterUs * kQuarterUs;
  if (quarters_us - std::abs(us) > most_beside_us) return std::nullopt;
  return us < 0 ? -quarters_us : quarters_us;
}

void move_times(Collection& found, const std::vector<std::size_t>& log,
                const std::vector<std::size_t>& part, TimeUs by_us) {
  if (by_us == 0) return;
  // The first and last event of each process.
  std::map<std::uint32_t, std::pair<std::size_t, std::size_t>> ends;
  for (const std::size_t i : log) ends.try_emplace(found.events[i].process, i, i).first->second.second = i;
  for (const std::size_t i : part) {
    Event& event = found.events[i];
    event.move(by_us);
    const auto& [first, last] = ends.at(event.process);
    if (i == first) found.processes[event.process].first_us += by_us;
    if (i == last) found.processes[event.process].last_us += by_us;
  }
}

void straighten_clocks(Collection& found) {
  using Key = std::tuple<std::uint32_t, std::uint32_t, Names::Id, Names::Id, Names::Id>;
  std::map<Key, std::vector<std::size_t>> logs;
  for (std::size_t i = 0; i < found.events.size(); ++i) {
    const Process& process = found.processes[found.events[i].process];
    if (!writes_in_order(process)) continue;
    logs[{process.first.file, process.part, process.label, process.group, process.id}].push_back(i);
  }
  for (auto& [key, events] : logs) {
    if (events.size() > 1) Log(found, std::move(events)).straighten();
  }
}

}  // namespace raftarium::logs
