#include "logs/merge/history.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <tuple>

#include "logs/lines/tables.h"
#include "logs/merge/agreement.h"
#include "logs/merge/clocks.h"
#include "logs/merge/clusters.h"
#include "logs/merge/jumps.h"
#include "logs/merge/messages.h"

namespace raftarium::logs {

namespace {

// Sorts by time. Events of the same time stay in the order of their log.
void put_in_order(Collection& found) {
  const auto order_of = [&](const Event& event) {
    return std::tuple(event.time_us, event.place.file, found.written(event.place));
  };
  // Several events of the same line, such as a list, keep their order.
  std::stable_sort(found.events.begin(), found.events.end(),
                   [&](const Event& a, const Event& b) { return order_of(a) < order_of(b); });
}

}  // namespace

History::History(Collection found, std::string_view group) : found_(std::move(found)) {
  drop_wild_guesses(found_);
  part_clusters(found_);
  std::set<Names::Id> groups;
  for (const Process& process : found_.processes) groups.insert(process.group);
  if (groups.size() > 1) groups.erase(0);  // a program with several groups reports its own events here
  groups_ = groups.size();
  group_ = group_called(found_, group).value_or(kNobody);
  members_ = find_members(found_, group_);
  drop_strangers();
  set_years();
  straighten_clocks(found_);
  straighten_by_messages(found_, members_);
  set_clocks();
  put_in_order(found_);
  drop_duplicates(true);  // before refining seconds, which may differ between two copies
  refine_seconds();
  drop_duplicates(false);
  if (!found_.events.empty()) end_us_ = found_.until_us;
  for (const Event& event : found_.events) end_us_ = std::max({end_us_, event.time_us, event.until_us});
  for (const Member& member : members_.all) {
    for (const std::uint32_t process : member.processes) {
      end_us_ = std::max(end_us_, found_.processes[process].last_us);
    }
  }
}

std::vector<std::uint32_t> History::members_of(const std::vector<Names::Id>& names) const {
  std::vector<std::uint32_t> members;
  for (const Names::Id name : names) {
    if (const std::uint32_t member = members_.of_name[name]; member != kNobody) members.push_back(member);
  }
  std::sort(members.begin(), members.end());
  members.erase(std::unique(members.begin(), members.end()), members.end());
  return members;
}

bool History::tells_of(std::uint32_t member, TimeUs from_us, TimeUs until_us) const {
  const auto& processes = members_.all[member].processes;
  return std::any_of(processes.begin(), processes.end(), [&](std::uint32_t index) {
    const Process& process = found_.processes[index];
    return process.first_us <= until_us && process.last_us > from_us;
  });
}

std::size_t History::first_at(TimeUs time_us) const {
  const auto at = std::lower_bound(events().begin(), events().end(), time_us,
                                   [](const Event& event, TimeUs time) { return event.time_us < time; });
  return static_cast<std::size_t>(at - events().begin());
}

Dialect History::program() const {
  std::array<std::uint64_t, kDialects> events{};
  for (const Member& member : members_.all) {
    for (const std::uint32_t index : member.processes) {
      const Process& process = found_.processes[index];
      events[static_cast<std::size_t>(process.dialect)] += process.events + 1;
    }
  }
  return static_cast<Dialect>(std::max_element(events.begin(), events.end()) - events.begin());
}

ProductId History::product() const {
  std::vector<std::pair<bool, std::uint64_t>> ranks(products().size());
  for (const Member& member : members_.all) {
    for (const std::uint32_t index : member.processes) {
      const Process& process = found_.processes[index];
      if (process.product == 0) continue;
      ranks[process.product].first = !products()[process.product].is_library;
      ranks[process.product].second += process.events + 1;
    }
  }
  return static_cast<ProductId>(std::max_element(ranks.begin(), ranks.end()) - ranks.begin());
}

void History::drop_strangers() {
  const auto stranger = [&](const Event& event) {
    return event.process == kNobody || members_.of_process[event.process] == kNobody;
  };
  auto& events = found_.events;
  events.erase(std::remove_if(events.begin(), events.end(), stranger), events.end());
}

// syslog omits the year. If other lines have one, use it.
void History::set_years() {
  constexpr TimeUs kFirstOf2001 = 978'307'200'000'000;
  constexpr TimeUs kFirstOf1990 = 631'152'000'000'000;
  const auto unknown = [&](TimeUs time_us) { return time_us > kFirstOf1990 && time_us < kFirstOf2001; };
  TimeUs known_us = 0;
  for (const Event& event : found_.events) {
    if (!unknown(event.time_us)) known_us = std::max(known_us, event.time_us);
  }
  // Processes may start or end with lines that are no events and have only syslog's time.
  const bool any =
      std::any_of(found_.events.begin(), found_.events.end(),
                  [&](const Event& event) { return unknown(event.time_us); }) ||
      std::any_of(found_.processes.begin(), found_.processes.end(), [&](const Process& process) {
        return unknown(process.first_us) || unknown(process.last_us);
      });
  found_.has_year = !any || known_us > kFirstOf2001;
  if (!any || known_us < kFirstOf2001) return;
  const auto move = [&](TimeUs& time_us) {
    if (unknown(time_us)) time_us = in_year_of(time_us, known_us);
  };
  for (Event& event : found_.events) {
    move(event.time_us);
    move(event.until_us);
  }
  for (Process& process : found_.processes) {
    move(process.first_us);
    move(process.last_us);
  }
}

void History::set_clocks() {
  const std::vector<TimeUs> offsets = clock_offsets(found_, members_);
  for (std::size_t i = 0; i < offsets.size(); ++i) members_.all[i].offset_us = offsets[i];
  for (Event& event : found_.events) {
    const TimeUs offset_us = offsets[members_.of_process[event.process]];
    event.time_us += offset_us;
    event.until_us += offset_us;
  }
  for (std::size_t i = 0; i < found_.processes.size(); ++i) {
    if (members_.of_process[i] == kNobody) continue;
    found_.processes[i].first_us += offsets[members_.of_process[i]];
    found_.processes[i].last_us += offsets[members_.of_process[i]];
  }
}

// Refines times given in seconds by the events that must have come before and after.
void History::refine_seconds() {
  constexpr std::int32_t kCoarseUs = 100'000;
  constexpr int kRounds = 6;
  auto& events = found_.events;
  const auto coarse = [](const Event& event) { return event.precision_us > kCoarseUs; };
  if (std::none_of(events.begin(), events.end(), coarse)) return;
  const auto end_of = [](const Event& event) { return event.time_us + event.precision_us - 1; };
  const auto order = [&](std::size_t before, std::size_t after) {
    Event& cause = events[before];
    Event& effect = events[after];
    bool moved = false;
    if (cause.time_us > effect.time_us && effect.precision_us > 1) {
      const TimeUs end_us = end_of(effect);
      effect.time_us = std::min(cause.time_us, end_us);
      effect.precision_us = static_cast<std::int32_t>(end_us - effect.time_us + 1);
      moved = true;
    }
    if (end_of(cause) > end_of(effect) && cause.precision_us > 1) {
      const TimeUs end_us = std::max(end_of(effect), cause.time_us);
      moved = moved || end_us != end_of(cause);
      cause.precision_us = static_cast<std::int32_t>(end_us - cause.time_us + 1);
    }
    return moved;
  };
  const auto pairs = causes_and_effects();
  for (int round = 0; round < kRounds; ++round) {
    bool moved = false;
    for (const auto& [before, after] : pairs) moved = order(before, after) || moved;
    for (std::size_t i = pairs.size(); i > 0; --i) {
      moved = order(pairs[i - 1].first, pairs[i - 1].second) || moved;
    }
    if (!moved) break;
  }
  // Use the middle of the remaining range, which keeps the order.
  for (Event& event : events) {
    if (coarse(event)) event.time_us += event.precision_us / 2;
    event.until_us = std::max(event.until_us, event.time_us);
  }
  put_in_order(found_);
}

// Returns pairs of events with a known order: neighbours in a log, or a message sent and received.
std::vector<std::pair<std::size_t, std::size_t>> History::causes_and_effects() const {
  const auto& events = found_.events;
  std::vector<std::pair<std::size_t, std::size_t>> pairs;
  std::vector<std::size_t> in_logs(events.size());
  for (std::size_t i = 0; i < events.size(); ++i) in_logs[i] = i;
  const auto place = [&](std::size_t i) {
    return std::tuple(events[i].process, events[i].place.file, found_.written(events[i].place));
  };
  std::stable_sort(in_logs.begin(), in_logs.end(),
                   [&](std::size_t a, std::size_t b) { return place(a) < place(b); });
  for (std::size_t i = 1; i < in_logs.size(); ++i) {
    if (events[in_logs[i]].process == events[in_logs[i - 1]].process)
      pairs.push_back({in_logs[i - 1], in_logs[i]});
  }
  for (const Message& message : find_messages(found_, members_)) {
    pairs.push_back({message.sent, message.received});
  }
  return pairs;
}

// Removes events that occur in two files, or twice in one.
void History::drop_duplicates(bool of_files) {
  const std::size_t near = of_files ? 512 : 64;
  auto& events = found_.events;
  const auto same = [&](const Event& a, const Event& b) {
    return a.kind == b.kind && self(a) == self(b) && a.peer == b.peer && a.term == b.term &&
           a.other_term == b.other_term && a.pre_vote == b.pre_vote && a.reason == b.reason &&
           a.configuration == b.configuration && a.sign == b.sign && a.detail == b.detail &&
           (a.kind != Kind::Committed ||
            (a.log.index == b.log.index && a.log.term == b.log.term && a.content == b.content));
  };
  std::size_t kept = 0;
  std::size_t moment = 0;  // start of the events with the current time
  for (std::size_t i = 0; i < events.size(); ++i) {
    if (kept > 0 && events[kept - 1].time_us != events[i].time_us) moment = kept;
    const std::size_t from = std::max(moment, kept > near ? kept - near : 0);
    const bool again =
        std::any_of(events.begin() + static_cast<std::ptrdiff_t>(from),
                    events.begin() + static_cast<std::ptrdiff_t>(kept), [&](const Event& before) {
                      const bool apart = before.place.file != events[i].place.file;
                      return (apart || !of_files) && same(before, events[i]);
                    });
    if (again) {
      ++duplicates_;
    } else {
      events[kept++] = events[i];
    }
  }
  events.resize(kept);
}

TimeUs election_timeout_us(const History& history) {
  TimeUs told_us = 0;
  bool hashicorp = false;
  for (const Member& member : history.members()) {
    for (const std::uint32_t index : member.processes) {
      const Process& process = history.collection().processes[index];
      told_us = std::max(told_us, process.election_us);
      hashicorp = hashicorp || process.dialect == Dialect::Hashicorp;
    }
  }
  if (told_us > 0) return told_us;
  return hashicorp ? 5 * kSecondUs : kSecondUs;  // the defaults of Consul and etcd
}

}  // namespace raftarium::logs
