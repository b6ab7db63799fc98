// Completes and refines times that the lines give only in part.

#include "logs/merge/clocks.h"
#include "logs/merge/messages.h"

namespace raftarium::logs {

namespace {

template <class Change>
void change_times(Collection& found, const Change& change) {
  for (Event& event : found.events) {
    change(event.time_us, event.process);
    change(event.until_us, event.process);
  }
  for (std::uint32_t i = 0; i < found.processes.size(); ++i) {
    change(found.processes[i].first_us, i);
    change(found.processes[i].last_us, i);
  }
}

// syslog omits the year, and some programs omit the date. Logs without a date end on the last day of the others.
void complete_dates(Collection& found) {
  const auto lacks_year = [](TimeUs time_us) {
    return time_us > kNoDateUs - 365 * kDayUs && !is_year_known(time_us);
  };
  TimeUs known_us = kNoYearUs;
  TimeUs undated_us = 0;
  bool any = false;
  bool any_date = false;
  change_times(found, [&](const TimeUs& time_us, std::uint32_t /*process*/) {
    TimeUs& last_us = is_date_known(time_us) ? known_us : undated_us;
    last_us = std::max(last_us, time_us);
    any = any || lacks_year(time_us);
    any_date = any_date || is_date_known(time_us);
  });
  found.has_date = !any || any_date;
  found.has_year = !any || is_year_known(known_us);
  const TimeUs days_us = (known_us / kDayUs - undated_us / kDayUs) * kDayUs;
  change_times(found, [&](TimeUs& time_us, std::uint32_t /*process*/) {
    if (lacks_year(time_us))
      time_us = is_date_known(time_us) ? in_year_of(time_us, known_us) : time_us + days_us;
  });
}

// Returns pairs of events with a known order: neighbours in a log, or a message sent and received.
std::vector<Message> causes_and_effects(Collection& found) {
  std::vector<Event*> in_logs;
  in_logs.reserve(found.events.size());
  for (Event& event : found.events) in_logs.push_back(&event);
  std::ranges::stable_sort(in_logs, {}, [&](const Event* event) {
    return std::tuple(event->self, found.processes[event->process].first_us, event->process,
                      found.written(event->place));
  });
  std::vector<Message> pairs;
  for (std::size_t i = 1; i < in_logs.size(); ++i) {
    const Process& before = found.processes[in_logs[i - 1]->process];
    const Process& after = found.processes[in_logs[i]->process];
    // A log may continue in another file.
    const bool follows = in_logs[i - 1]->self == in_logs[i]->self &&
                         after.first_us > before.first_us + kSecondUs &&
                         after.first_us + kSecondUs > before.last_us;
    if (follows || &before == &after) pairs.push_back({in_logs[i - 1], in_logs[i]});
  }
  for (const Message& message : find_messages(found)) pairs.push_back(message);
  return pairs;
}

// Narrows the ranges of both times, so that the cause can come first. Returns whether one has changed.
bool put_before(Event& cause, Event& effect) {
  const auto end_of = [](const Event& event) { return event.time_us + event.precision_us; };
  const std::pair before(cause.precision_us, effect.precision_us);
  const TimeUs end_us = end_of(effect);
  effect.time_us = std::clamp(cause.time_us, effect.time_us, end_us - 1);
  effect.precision_us = static_cast<std::int32_t>(end_us - effect.time_us);
  cause.precision_us =
      static_cast<std::int32_t>(std::clamp(end_us, cause.time_us + 1, end_of(cause)) - cause.time_us);
  return before != std::pair(cause.precision_us, effect.precision_us);
}

}  // namespace

void complete_times(Collection& found) {
  const auto& all = found.processes;
  std::vector<TimeUs> moves(all.size(), 0);
  const auto move = [&](TimeUs& time_us, std::uint32_t process) { time_us += moves[process]; };
  const auto is_dated = [](const Process& process) {
    return process.has_times || process.last_us >= kSecondUs;
  };
  for (std::size_t i = 0; i < all.size(); ++i)
    moves[i] = is_dated(all[i]) && !all[i].has_zone ? -found.zone_us.value_or(0) : 0;
  change_times(found, move);
  complete_dates(found);
  // A log without any time follows the one that was read before it, or else begins with the first one.
  const auto first = std::ranges::find_if(all, is_dated);
  TimeUs beside_us = first == all.end() ? 0 : first->first_us;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (is_dated(all[i])) beside_us = all[i].last_us;
    moves[i] = is_dated(all[i]) ? 0 : beside_us;
  }
  change_times(found, move);
}

void refine_seconds(Collection& found) {
  constexpr int kRounds = 6;
  auto& events = found.events;
  const auto coarse = [](const Event& event) { return event.precision_us > kCoarseUs; };
  if (!any_of(events, coarse)) return;
  std::vector<Message> pairs = causes_and_effects(found);
  // Go through the pairs in both directions, because a limit affects earlier and later events.
  for (int pass = 0, calm = 0; pass < 2 * kRounds && calm < 2; ++pass) {
    ++calm;
    for (const auto& [cause, effect] : pairs) calm = put_before(*cause, *effect) ? 0 : calm;
    std::ranges::reverse(pairs);
  }
  // Use the middle of the remaining range, which keeps the order.
  for (Event& event : events) {
    if (coarse(event)) event.time_us += event.precision_us / 2;
    event.until_us = std::max(event.until_us, event.time_us);
  }
}

}  // namespace raftarium::logs
