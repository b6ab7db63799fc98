#include "logs/why/hearsay.h"

#include <iterator>
#include <map>
#include <utility>

namespace raftarium::logs {

bool is_heard_after(const History& history, std::uint32_t member, TimeUs time_us) {
  return any_of(between(history, time_us + 1, history.end_us()), [&](const Event& event) {
    return history.self(event) == member || (is_heard(event.kind) && history.peer(event) == member);
  });
}

bool is_only_witness(const History& history, const Outage& outage) {
  for (std::uint32_t member = 0; member < history.members().size(); ++member) {
    if (history.tells_of(member, outage.from_us, outage.until_us) != outage.has(member)) return false;
  }
  return outage.kind == Outage::Kind::CutOff && outage.members.size() == 1;
}

bool ran_before(const History& history, EventIndex given_up) {
  const Event& sign = history.events()[given_up];
  const TimeUs silent_us = sign.time_us - kGivenUpUs;
  return any_of(between(history, silent_us, sign.time_us - kAwakeUs), [&](const Event& event) {
    return (event.time_us > silent_us + kBeatUs || event.kind == Kind::TimedOut) &&
           history.self(event) == history.self(sign);
  });
}

Hearsay::Hearsay(const History& history) : of_(history.members().size()), to_(history.members().size()) {
  std::map<std::pair<std::uint32_t, std::uint32_t>, std::size_t> open;  // from a process to a member
  for (const Event& event : history.events()) {
    const std::uint32_t self = history.self(event);
    const std::uint32_t peer = history.peer(event);
    if (peer == kNobody || peer == self) continue;
    if (is_heard(event.kind)) of_[peer].push_back({event.time_us, self});
    const Process& process = history.process(event);
    if (process.dialect != Dialect::Etcd) continue;
    const auto at = open.find({event.process, peer});
    if (event.kind == Kind::PeerUp && at == open.end()) {
      open[{event.process, peer}] = to_[peer].size();
      to_[peer].push_back({self, event.time_us, process.last_us});
    } else if (event.kind == Kind::PeerDown && at != open.end()) {
      to_[peer][at->second].until_us = event.time_us;
      open.erase(at);
    }
  }
}

TimeUs Hearsay::last_us(std::uint32_t member, TimeUs from_us, TimeUs until_us) const {
  const std::vector<Heard>& all = of_[member];
  const auto next = std::lower_bound(all.begin(), all.end(), until_us, is_before);
  return next == all.begin() ? from_us : std::max(from_us, std::prev(next)->time_us);
}

TimeUs Hearsay::last_across(const std::vector<std::uint32_t>& some, TimeUs until_us) const {
  TimeUs last_us = 0;
  for (std::uint32_t member = 0; member < of_.size(); ++member) {
    const auto until = std::lower_bound(of_[member].begin(), of_[member].end(), until_us, is_before);
    const auto last = std::find_if(
        std::make_reverse_iterator(until), of_[member].rend(),
        [&](const Heard& heard) { return has_member(some, heard.by) != has_member(some, member); });
    if (last != of_[member].rend()) last_us = std::max(last_us, last->time_us);
  }
  return last_us;
}

bool Hearsay::by_others(std::uint32_t member, const std::set<std::uint32_t>& but, TimeUs from_us,
                        TimeUs until_us) const {
  const std::vector<Heard>& all = of_[member];
  for (auto at = std::lower_bound(all.begin(), all.end(), from_us, is_before);
       at != all.end() && at->time_us < until_us; ++at) {
    if (but.count(at->by) == 0) return true;
  }
  return false;
}

bool Hearsay::is_kept(std::uint32_t member, const std::set<std::uint32_t>& but, TimeUs from_us,
                      TimeUs until_us) const {
  return any_of(to_[member], [&](const Connection& connection) {
    return connection.from_us < from_us && connection.until_us > until_us && but.count(connection.by) == 0;
  });
}

}  // namespace raftarium::logs
