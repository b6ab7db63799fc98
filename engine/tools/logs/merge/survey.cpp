// Counts the elections of all groups and stores in one pass, because a History for each group would take too long.

#include <algorithm>
#include <map>
#include <set>

#include "logs/merge/groups.h"
#include "logs/merge/members.h"

namespace raftarium::logs {

namespace {

constexpr TimeUs kRetryUs = 60 * kSecondUs;  // a later election is no retry

constexpr std::pair<Kind, std::uint64_t StoreView::*> kStoreEvents[] = {
    {Kind::Started, &StoreView::starts},      {Kind::Stopping, &StoreView::stops},
    {Kind::Failed, &StoreView::failures},     {Kind::RefusedStart, &StoreView::failures},
    {Kind::SlowSync, &StoreView::slow_syncs}, {Kind::PeerDown, &StoreView::warnings},
    {Kind::Sign, &StoreView::warnings}};

// One member of one group.
struct Replica {
  const Event* attempt = nullptr;  // its last election, while no leader is known
  bool stands = false;             // it is still a candidate
  bool was_asked = false;          // by a leader that hands over
};
struct GroupState {
  GroupView view;
  TimeUs led_us = 0;           // the last sign of a leader
  std::uint64_t led_term = 0;  // of the last known leader
};

void count_election(const Event& event, Replica& replica, GroupState& group, StoreView& store) {
  const auto count = [&](std::uint64_t Tally::* what, TimeUs from_us) {
    if (group.view.tally.troubles() == 0) group.view.from_us = from_us;
    if (what != &Tally::won) group.view.until_us = event.time_us;
    ++(group.view.tally.*what);
    ++(store.tally.*what);
  };
  const Event* const before = replica.attempt;
  if (event.is(Kind::TransferAsked)) replica.was_asked = true;
  if (event.is(Kind::NoQuorum)) count(&Tally::step_downs, event.time_us);
  if (event.is(Kind::PreCandidate, Kind::Candidate)) {
    replica.attempt = &event;
    replica.stands = true;
    const bool goes_on =
        before != nullptr && before->kind == Kind::PreCandidate && event.is(Kind::Candidate);
    if (before == nullptr || goes_on || event.time_us - before->time_us > kRetryUs ||
        event.time_us == before->time_us)
      return;
    count(&Tally::failed, before->time_us);
  }
  if (event.is(Kind::Leader)) {
    count(&Tally::won, event.time_us);
    if (group.led_term != 0 && event.term > group.led_term && !replica.was_asked)
      count(&Tally::replacements, event.time_us);
    group.led_term = std::max(group.led_term, event.term);
  }
  if (event.is(Kind::Follower)) replica.stands = false;
  // raft-rs does not log whom a member follows, only the new term.
  const bool follows = event.is(Kind::Follower) && before != nullptr && event.term > before->term;
  if (event.is(Kind::Leader, Kind::Follows) || follows) {
    if (before != nullptr && before->time_us <= group.view.until_us + kRetryUs)
      group.view.until_us = event.time_us;
    group.led_us = event.time_us;
    replica = {};
  }
}

}  // namespace

bool Survey::has_trouble() const {
  return !troubled.empty() || any_of(stores, [](const StoreView& store) { return store.failures > 0; });
}

Survey survey_groups(const Collection& found) {
  Survey survey;
  const std::size_t count = groups_in(found).size();
  if (count < 2) return survey;
  survey.groups = count;
  const LogNames logs(found);
  std::map<std::string, Names::Id> ids;  // of the stores, by their logs
  for (const Process& process : found.processes) {
    if (process.group != 0 && is_built_on(process.product, survey.product))
      survey.product = process.product;
    if (process.store != 0) ids[logs.name(process)] = process.store;
  }
  std::map<std::string, StoreView> stores;
  std::vector<StoreView*> store_of(found.processes.size(), nullptr);
  std::set<std::pair<const StoreView*, Names::Id>> replicas;
  for (std::size_t i = 0; i < found.processes.size(); ++i) {
    const Process& process = found.processes[i];
    if (process.group == 0 && !is_built_on(process.product, survey.product)) continue;
    std::string name = is_generic(process.dialect) ? found.names.text(process.id) : logs.name(process);
    if (const auto id = ids.find(name); id != ids.end())
      name.insert(0, found.names.text(id->second) + " (").push_back(')');
    store_of[i] = &stores[name];
    if (process.group != 0 && replicas.emplace(store_of[i], process.group).second) ++store_of[i]->groups;
  }
  std::vector<const Event*> events;
  for (const Event& event : found.events) {
    if (store_of[event.process] != nullptr) events.push_back(&event);
  }
  std::ranges::stable_sort(events, {}, &Event::time_us);
  std::vector<Replica> members(found.processes.size());
  std::map<Names::Id, GroupState> groups;
  for (const Event* event : events) {
    StoreView& store = *store_of[event->process];
    const Names::Id group = found.processes[event->process].group;
    if (group != 0) count_election(*event, members[event->process], groups[group], store);
    for (const auto& [kind, number] : kStoreEvents) store.*number += event->kind == kind ? event->times : 0;
  }
  for (std::size_t i = 0; i < members.size(); ++i) {
    if (!members[i].stands) continue;
    GroupState& group = groups[found.processes[i].group];
    const TimeUs time_us = members[i].attempt->time_us;
    if (time_us <= group.led_us) continue;
    if (group.view.tally.troubles() == 0) group.view.from_us = time_us;
    group.view.until_us = std::max(group.view.until_us, time_us);
    ++group.view.tally.open;
    ++store_of[i]->tally.open;
  }
  for (auto& [name, store] : stores) {
    store.name = name;
    if (store.groups + store.starts + store.stops + store.failures > 0) survey.stores.push_back(store);
  }
  for (auto& [group, state] : groups) {
    state.view.group = group;
    survey.led += state.view.tally.won > 0 ? 1 : 0;
    if (state.view.tally.troubles() > 0) survey.troubled.push_back(state.view);
  }
  const auto harm = [](const GroupView& view) {
    return std::pair(view.tally.open > 0, view.tally.troubles());
  };
  std::ranges::stable_sort(survey.troubled, std::greater(), harm);
  return survey;
}

}  // namespace raftarium::logs
