#include "logs/why/timekeeping.h"

#include <algorithm>
#include <cstdlib>
#include <map>

#include "logs/merge/clocks.h"
#include "logs/why/remedies.h"
#include "logs/why/repeats.h"
#include "logs/why/wording.h"

namespace raftarium::logs {

namespace {

Finding trouble(const History& history, std::uint32_t member, TimeUs from_us, TimeUs until_us) {
  Finding finding;
  finding.cause = Cause::ClockApart;
  finding.sureness = Sureness::Likely;
  finding.members = {member};
  finding.from_us = from_us;
  finding.until_us = until_us;
  finding.remedy = remedy_for(finding.cause, history);
  return finding;
}

void find_wrong_ones(const History& history, std::vector<Finding>& found) {
  constexpr TimeUs kApartUs = kSecondUs;
  for (std::uint32_t member = 0; member < history.members().size(); ++member) {
    const TimeUs offset_us = history.member(member).offset_us;
    const TimeUs beside_us = std::abs(offset_us) % kQuarterUs;
    const bool zone = beside_us < kSecondUs || kQuarterUs - beside_us < kSecondUs;
    // If the member's clock jumped, this difference depends on which part was corrected.
    const auto& jumps = history.collection().jumps;
    const bool jumped = std::any_of(jumps.begin(), jumps.end(), [&](const ClockJump& jump) {
      return history.member_of(jump.process) == member;
    });
    if (std::abs(offset_us) < kApartUs || zone || jumped) continue;
    Finding finding = trouble(history, member, history.begin_us(), history.end_us());
    finding.what = "The clock of " + name(history, member) + " is " + duration(std::abs(offset_us)) +
                   (offset_us < 0 ? " ahead of" : " behind") + " the others'.";
    finding.why =
        "By its clock, votes arrive before they are sent. Elections do not mind; leases and certificates do.";
    found.push_back(std::move(finding));
  }
}

// Reports what members write about each other's clocks.
void find_told_ones(const History& history, std::vector<Finding>& found) {
  const std::vector<Event>& events = history.events();
  std::map<std::uint32_t, EventIndex> told;
  for (EventIndex i = 0; i < events.size(); ++i) {
    if (events[i].kind != Kind::ClockApart || history.peer(events[i]) == kNobody) continue;
    told.emplace(history.peer(events[i]), i);
  }
  for (const auto& [member, event] : told) {
    const std::uint32_t self = history.self(events[event]);
    const auto known = std::find_if(found.begin(), found.end(), [&, who = member](const Finding& finding) {
      return finding.members[0] == who || finding.members[0] == self;
    });
    if (known != found.end()) {
      prove(*known, event);
      continue;
    }
    Finding finding = trouble(history, member, events[event].time_us, events[event].until_us);
    finding.what = "The clocks of " + name(history, member) + " and " + name(history, self) + " are " +
                   duration(std::abs(events[event].duration_us)) + " apart.";
    finding.why = "One of them says so.";
    prove(finding, event);
    found.push_back(std::move(finding));
  }
}

void find_jumps(const History& history, std::vector<Finding>& found) {
  struct Jumps {
    TimeUs longest_us = 0;
    std::vector<EventIndex> signs;  // the first line after each jump
  };
  std::map<std::uint32_t, Jumps> jumps;
  for (const ClockJump& jump : history.collection().jumps) {
    const std::uint32_t member = history.member_of(jump.process);
    if (member == kNobody) continue;
    Jumps& all = jumps[member];
    all.longest_us = std::max(all.longest_us, std::abs(jump.by_us));
    const auto& events = history.events();
    for (const Place place : {jump.from, jump.until}) {
      const auto at = std::find_if(events.begin(), events.end(), [&](const Event& event) {
        return place && event.place.file == place.file && event.place.line == place.line;
      });
      if (at != events.end()) all.signs.push_back(static_cast<EventIndex>(at - events.begin()));
    }
  }
  for (auto& [member, all] : jumps) {
    std::sort(all.signs.begin(), all.signs.end());
    const bool seen = !all.signs.empty();
    Finding finding =
        trouble(history, member, seen ? history.events()[all.signs.front()].time_us : history.begin_us(),
                seen ? history.events()[all.signs.back()].time_us : history.end_us());
    finding.what = "The clock of " + name(history, member) + " jumped by about " +
                   duration(all.longest_us) + " while its log went on.";
    finding.why =
        "The order of its lines shows it, or votes that would arrive before they are sent. The times here "
        "are set right.";
    for (const EventIndex sign : all.signs) prove(finding, sign);
    found.push_back(std::move(finding));
  }
}

}  // namespace

std::vector<Finding> find_clock_troubles(const History& history) {
  std::vector<Finding> found;
  find_wrong_ones(history, found);
  find_told_ones(history, found);
  find_jumps(history, found);
  return found;
}

}  // namespace raftarium::logs
