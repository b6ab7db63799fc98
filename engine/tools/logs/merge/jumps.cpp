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
constexpr std::size_t kMaxJumps = 20;     // of one log; with more of them, its lines have no order
constexpr TimeUs kRestartUs = 60'000'000;  // from the end of a process to the first lines of the next one

// The events of one member in one file, in the order of the file.
class Log {
 public:
  Log(Collection& found, std::vector<Event*> events) : found_(found), events_(std::move(events)) {
    std::ranges::stable_sort(events_, {}, [&](const Event* event) { return found_.written(event->place); });
  }

  void straighten() {
    std::vector<std::size_t> back;
    for (std::size_t i = 1; i < events_.size(); ++i) {
      if (back_us(i) > kSwappedUs) back.push_back(i);
    }
    if (back.empty() || back.size() > kMaxJumps) return;
    if (any_of(back, [this](std::size_t at) { return is_appended(at); })) return;
    for (const std::size_t at : back) {
      if (back_us(at) > kSwappedUs) straighten(at);
    }
  }

 private:
  Event& event(std::size_t at) const { return *events_[at]; }
  TimeUs time_us(std::size_t at) const { return event(at).time_us; }
  // How far a line's time is before the previous one's. Negative if it is later.
  TimeUs back_us(std::size_t at) const {
    return time_us(at - 1) - time_us(at) - (event(at).precision_us > 1 ? event(at).precision_us : 0);
  }

  // A member that receives a higher term adopts it.
  static std::uint64_t term_in(const Event* event) {
    return event->kind == Kind::HigherTerm ? std::max(event->term, event->other_term) : event->term;
  }

  // Whether an older log was appended here, or the same one again. Terms never decrease.
  bool is_appended(std::size_t at) const {
    const std::span<Event* const> earlier = std::span(events_).first(at);
    const auto* next = first_of(std::span(events_).subspan(at), term_in);
    const auto* last = last_of(earlier, term_in);
    if (next != nullptr && last != nullptr && term_in(*next) != term_in(*last))
      return term_in(*next) < term_in(*last);
    const auto like = [](const Event& one) {
      return std::tuple(one.time_us, one.kind, one.peer_name, one.term, one.other_term);
    };
    if (any_of(earlier, [&](const Event* one) { return like(*one) == like(event(at)); })) return true;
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
      if (-back_us(i) >= least_us && (nearest == 0 || back_us(i) > back_us(nearest))) nearest = i;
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
    move_times(found_, events_, std::span(events_).subspan(from, until - from), added_us);
  }

  // The clock jumped back by slightly more than the lines show, because time passed between them. Rounds to whole
  // quarters of an hour if possible, as for summer time or a changed time zone.
  static TimeUs rounded(TimeUs back_us) { return whole_quarters(back_us, back_us / 10).value_or(back_us); }

  Collection& found_;
  std::vector<Event*> events_;
};

}  // namespace

std::optional<TimeUs> whole_quarters(TimeUs us, TimeUs most_beside_us) {
  const TimeUs quarters_us = (std::abs(us) + kQuarterUs - 1) / kQuarterUs * kQuarterUs;
  if (quarters_us - std::abs(us) > most_beside_us) return std::nullopt;
  return us < 0 ? -quarters_us : quarters_us;
}

void move_times(Collection& found, std::span<Event* const> log, std::span<Event* const> part,
                TimeUs by_us) {
  // The first and last event of each process.
  std::map<std::uint32_t, std::pair<const Event*, const Event*>> ends;
  for (const Event* event : log)
    ends.try_emplace(event->process, event, event).first->second.second = event;
  for (Event* event : part) {
    event->move(by_us);
    if (event == ends[event->process].first) found.processes[event->process].first_us += by_us;
    if (event == ends[event->process].second) found.processes[event->process].last_us += by_us;
  }
}

void straighten_clocks(Collection& found) {
  std::map<std::array<std::uint32_t, 5>, std::vector<Event*>> logs;
  for (Event& event : found.events) {
    const Process& run = found.processes[event.process];
    if (writes_in_order(run))
      logs[{run.first.file, run.part, run.label, run.group, run.id}].push_back(&event);
  }
  for (auto& [key, events] : logs) Log(found, std::move(events)).straighten();
}

}  // namespace raftarium::logs
