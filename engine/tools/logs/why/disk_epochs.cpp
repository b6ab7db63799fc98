#include "logs/why/disk_epochs.h"

#include <set>

#include "logs/merge/sets.h"

namespace raftarium::logs {

namespace {

constexpr TimeUs kDisorderUs = 10'000;  // threads may write lines in the wrong order

// Whether the event shows that its two members belong to the same cluster.
bool is_meeting(Kind kind) {
  return (kind >= Kind::AskedVote && kind <= Kind::HigherTerm) ||
         (kind >= Kind::TransferBegun && kind <= Kind::Removed) ||
         is_one_of(kind, Kind::Follows, Kind::Follower, Kind::LostLeader, Kind::PeerUp, Kind::SnapshotSent);
}

// The term of a new disk, or of one restored from a backup.
std::uint64_t first_term(Dialect dialect) {
  return dialect == Dialect::Tikv ? 5 : is_one_of(dialect, Dialect::Etcd, Dialect::Trace) ? 1 : 0;
}

MemberList find_clusters(const History& history) {
  const MemberList all = history.everyone();
  Sets sets(all.size() + 1);  // members count from 1 here, so kNobody becomes 0 and is ignored
  const auto join = [&](MemberId a, MemberId b) { sets.join(b + 1, a + 1); };
  std::set<std::uint32_t> configurations;
  for (const Event& event : history.events()) {
    if (is_meeting(event.kind)) join(event.self, event.peer);
    if (!configurations.insert(event.configuration).second) continue;
    for (const MemberId member : history.voters(event)) join(event.self, member);
    for (const MemberId member : history.learners(event)) join(event.self, member);
  }
  // A file contains traces of one cluster only.
  std::map<std::uint32_t, MemberId> of_file;
  for (const MemberId member : all) {
    for (const std::uint32_t index : history.member(member).processes) {
      const Process& process = history.process(index);
      if (is_generic(process.dialect))
        join(member, of_file.emplace(process.first.file, member).first->second);
    }
  }
  MemberList clusters = mapped(all, [&](MemberId member) { return sets.of(member + 1) - 1; });
  // Traces that mention no other member belong to the same cluster, unless there are several.
  std::vector<std::size_t> sizes(all.size(), 0);
  for (const MemberId cluster : clusters) ++sizes[cluster];
  if (all.empty() || count_of(sizes, [](std::size_t size) { return size > 1; }) > 1) return clusters;
  const MemberId largest = max_by(all, [&](MemberId cluster) { return sizes[cluster]; });
  for (const MemberId member : all) {
    if (history.member(member).has_log() && is_generic(history.first_run(member).dialect))
      clusters[member] = largest;
  }
  return clusters;
}

}  // namespace

DiskEpochs::DiskEpochs(const History& history)
    : history_(history),
      clusters_(find_clusters(history)),
      terms_found_(history.processes().size(), 0),
      starts_(history.members().size()) {
  const Collection& found = history.collection();
  for (const Event& event : history.events()) {
    if (is_start(event) && event.term > first_term(event.dialect)) terms_found_[event.process] = event.term;
  }
  for (const ClockJump& jump : found.jumps) add_member(doubtful_, history.member_of(jump.process));
  std::vector<std::uint32_t> current(history.members().size(), kNobody);
  Lines furthest(found.processes.size(), nullptr);  // by process, the line that it wrote last
  for (const Event& event : history.events()) {
    const std::uint32_t before = std::exchange(current[event.self], event.process);
    const Event*& last = furthest[event.process];
    if (last != nullptr && before != event.process) add_member(doubtful_, event.self);
    if (last == nullptr || found.written(event.place) >= found.written(last->place)) last = &event;
    if (event.time_us - last->time_us > kDisorderUs) add_member(doubtful_, event.self);
    const bool starts = before == kNobody ? shows_start(history.process(event)) : before != event.process;
    if (starts) starts_[event.self].push_back(event.time_us);
    // The first known line of a member that uses its own program is no restart.
    const bool may_be_empty =
        before == kNobody ? starts && !is_generic(event.dialect) : starts || is_start(event);
    if (may_be_empty && terms_found_[event.process] == 0) beginnings_.push_back(event.time_us);
  }
}

bool DiskEpochs::is_sure(const Event& event) const {
  const bool is_core =
      is_one_of(event.dialect, Dialect::Etcd, Dialect::Tikv) && shows_start(history_.process(event));
  return !event.guessed && !contains(doubtful_, event.self) && (is_core || is_generic(event.dialect));
}

bool DiskEpochs::any_between(const std::vector<TimeUs>& times, const Event& a, const Event& b) {
  const auto after = std::ranges::upper_bound(times, std::min(a.time_us, b.time_us));
  return after != times.end() && *after <= std::max(a.time_us, b.time_us);
}

}  // namespace raftarium::logs
