#include "logs/why/liveness_evidence.h"

#include <map>

namespace raftarium::logs {

bool is_heard_after(const History& history, MemberId member, TimeUs time_us) {
  return any_of(history.since(time_us + 1), [&](const Event& event) {
    return event.self == member || (is_heard(event) && event.peer == member);
  });
}

bool is_only_witness(const History& history, const Outage& outage) {
  const MemberList witnesses = history.witnesses(outage.from_us, outage.until_us);
  return outage.kind == Outage::Kind::CutOff && !witnesses.empty() &&
         all_of(witnesses, [&](MemberId member) { return outage.has(member); });
}

LivenessEvidence::LivenessEvidence(const History& history)
    : of_(history.members().size()), to_(history.members().size()) {
  std::map<std::pair<std::uint32_t, MemberId>, std::size_t> open;  // from a process to a member
  for (const Event& event : history.events()) {
    if (has_peer(event) && is_heard(event)) {
      of_[event.peer].push_back(&event);
      contacts_[{event.self, event.peer}].push_back(event.time_us);
    }
    if (!has_peer(event) || event.dialect != Dialect::Etcd) continue;
    const std::pair way(event.process, event.peer);
    std::vector<Connection>& all = to_[event.peer];
    if (event.is(Kind::PeerUp) && open.emplace(way, all.size()).second)
      all.push_back({event.self, event.time_us, history.process(event).last_us});
    if (event.is(Kind::PeerDown) && open.contains(way))
      all[open.extract(way).mapped()].until_us = event.time_us;
  }
  for (const std::vector<Connection>& all : to_) indexes_.emplace_back(all);
}

std::span<const Event* const> LivenessEvidence::before(MemberId member, TimeUs until_us) const {
  const auto end = std::ranges::partition_point(
      of_[member], [&](const Event* heard) { return heard->time_us < until_us; });
  return {of_[member].data(), std::to_address(end)};
}

TimeUs LivenessEvidence::last_us(MemberId member, TimeUs from_us, TimeUs until_us) const {
  const auto heard = before(member, until_us);
  return heard.empty() ? from_us : std::max(from_us, heard.back()->time_us);
}

TimeUs LivenessEvidence::last_across(const MemberList& some, TimeUs until_us) const {
  TimeUs last_us = 0;
  for (const auto& [pair, times] : contacts_) {
    if (contains(some, pair.first) == contains(some, pair.second)) continue;
    const auto later = std::ranges::lower_bound(times, until_us);
    if (later != times.begin()) last_us = std::max(last_us, *std::prev(later));
  }
  return last_us;
}

bool LivenessEvidence::by_others(MemberId member, const MemberList& but, TimeUs from_us,
                                 TimeUs until_us) const {
  const auto heard = before(member, until_us).subspan(before(member, std::min(from_us, until_us)).size());
  return any_of(heard, [&](const Event* one) { return !contains(but, one->self); });
}

bool LivenessEvidence::is_kept(MemberId member, const MemberList& but, TimeUs from_us,
                               TimeUs until_us) const {
  return any_of(indexes_[member].find(to_[member], from_us, from_us), [&](const Connection& connection) {
    return connection.from_us < from_us && connection.until_us > until_us && !contains(but, connection.by);
  });
}

}  // namespace raftarium::logs
