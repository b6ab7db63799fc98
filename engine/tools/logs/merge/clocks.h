#pragma once
// Clocks: brings the times of all logs to one clock. Each function is one step, in the order in which History takes
// them. Private to logs/.

#include <optional>
#include <span>

#include "logs/merge/members.h"

namespace raftarium::logs {

// Fills in what the times of a log lack from the other logs: the zone, the year, the date, or the whole time.
void complete_times(Collection& found);

// Corrects the times after a clock jumped back, or forward and back, because a later line cannot have happened before
// the previous one. Leaves alone an older log that was appended to a newer one, and a log that was written twice.
void straighten_clocks(Collection& found);

// Corrects jumps that leave each log in order, after which messages seem to arrive before they are sent. If the
// messages do not show which clock jumped, all times stay, and Collection::clocks_contradict is set.
void straighten_by_messages(Collection& found, const Members& members);

// Corrects each member's times by Member::offset_us, unless nothing contradicts its clock. A vote is requested before
// it is cast, and cast before it is received. So the messages of each pair limit the difference of their clocks.
void align_clocks(Collection& found, Members& members);

// Refines times given in seconds by the events that must have come before and after.
void refine_seconds(Collection& found);

// Only known programs write their lines in order. If the lines of several members alternate, their order is unknown.
inline bool writes_in_order(const Process& process) {
  return !process.mixed && !is_generic(process.dialect);
}

// Rounds away from zero to whole quarters of an hour, unless that changes more than `most_beside_us`.
std::optional<TimeUs> whole_quarters(TimeUs us, TimeUs most_beside_us);

// Moves the times of a part of a log, including the starts and ends of processes in it. Both are in order.
void move_times(Collection& found, std::span<Event* const> log, std::span<Event* const> part, TimeUs by_us);

}  // namespace raftarium::logs
