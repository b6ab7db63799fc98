#include "logs/why/memories.h"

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

bool any_between(const std::vector<TimeUs>& times, TimeUs from_us, TimeUs until_us) {
  const auto after = std::upper_bound(times.begin(), times.end(), from_us);
  return after != times.end() && *after <= until_us;
}

// The term of a new disk, or of one restored from a backup.
std::uint64_t first_term(Dialect dialect) {
  return dialect == Dialect::Tikv ? 5 : is_one_of(dialect, Dialect::Etcd, Dialect::Trace) ? 1 : 0;
}

}  // namespace

Memories::Memories(const History& history) : history_(history) {
  find_clusters();
  find_terms();
  find_beginnings();
}

void Memories::find_clusters() {
  const auto count = static_cast<std::uint32_t>(history_.members().size());
  clusters_.resize(count);
  Sets sets(count + 1);  // members count from 1 here
  const auto join = [&](std::uint32_t a, std::uint32_t b) { sets.join(b + 1, a + 1); };
  std::vector<bool> seen(history_.collection().configurations.size(), false);
  for (const Event& event : history_.events()) {
    const std::uint32_t self = history_.self(event);
    const std::uint32_t peer = history_.peer(event);
    if (peer != kNobody && is_meeting(event.kind)) join(self, peer);
    if (event.configuration == 0 || seen[event.configuration - 1]) continue;
    seen[event.configuration - 1] = true;
    const Configuration& configuration = history_.configuration(event);
    for (const std::uint32_t member : history_.members_of(configuration.voters)) join(self, member);
    for (const std::uint32_t member : history_.members_of(configuration.learners)) join(self, member);
  }
  // A file contains traces of one cluster only.
  std::vector<std::uint32_t> of_file(history_.collection().files.size() + 1, kNobody);
  for (std::uint32_t member = 0; member < count; ++member) {
    for (const std::uint32_t index : history_.member(member).processes) {
      const Process& process = history_.process(index);
      std::uint32_t& first = of_file[process.first.file];
      if (!is_generic(process.dialect)) continue;
      if (first == kNobody) first = member;
      join(member, first);
    }
  }
  for (std::uint32_t member = 0; member < count; ++member) clusters_[member] = sets.of(member + 1) - 1;
  // Traces that mention no other member belong to the same cluster, unless there are several.
  std::vector<std::uint32_t> sizes(count, 0);
  for (const std::uint32_t cluster : clusters_) ++sizes[cluster];
  const auto is_several = [](std::uint32_t size) { return size > 1; };
  if (count_of(sizes, is_several) > 1) return;
  const auto largest = std::max_element(sizes.begin(), sizes.end()) - sizes.begin();
  for (std::uint32_t member = 0; member < count; ++member) {
    const auto& processes = history_.member(member).processes;
    if (processes.empty() || sizes[clusters_[member]] > 1) continue;
    if (is_generic(history_.process(processes.front()).dialect))
      clusters_[member] = static_cast<std::uint32_t>(largest);
  }
}

bool Memories::is_alone(std::uint32_t member) const {
  return std::count(clusters_.begin(), clusters_.end(), clusters_[member]) < 2;
}

void Memories::find_terms() {
  const auto& processes = history_.processes();
  terms_found_.resize(processes.size(), 0);
  for (const Event& event : history_.events()) {
    if (is_start(event) && event.term > first_term(processes[event.process].dialect))
      terms_found_[event.process] = event.term;
  }
}

void Memories::find_beginnings() {
  const auto& processes = history_.processes();
  const std::size_t count = history_.members().size();
  doubtful_.resize(count, false);
  starts_.resize(count);
  std::vector<std::uint32_t> current(count, kNobody);
  std::vector<bool> begun(processes.size(), false);
  struct Last {
    std::uint32_t line = 0;
    TimeUs time_us = 0;
  };
  std::vector<Last> last(processes.size());
  for (const ClockJump& jump : history_.collection().jumps) {
    if (const std::uint32_t member = history_.member_of(jump.process); member != kNobody)
      doubtful_[member] = true;
  }
  for (const Event& event : history_.events()) {
    const std::uint32_t self = history_.self(event);
    const Process& process = processes[event.process];
    Last& before = last[event.process];
    const std::uint32_t line = history_.collection().written(event.place);
    if (line >= before.line) {
      before = {line, event.time_us};
    } else if (event.time_us - before.time_us > kDisorderUs) {
      doubtful_[self] = true;
    }
    if (current[self] == event.process) {
      if (is_start(event) && terms_found_[event.process] == 0) beginnings_.push_back(event.time_us);
      continue;
    }
    const bool is_first = current[self] == kNobody;
    current[self] = event.process;
    if (begun[event.process]) doubtful_[self] = true;
    begun[event.process] = true;
    // The first known line of a member that uses its own program is no restart.
    const bool begins = shows_start(process);
    if (!is_first || begins) starts_[self].push_back(event.time_us);
    const bool may_be_empty = is_first ? begins && !is_generic(process.dialect) : true;
    if (may_be_empty && terms_found_[event.process] == 0) beginnings_.push_back(event.time_us);
  }
}

bool Memories::is_sure(const Event& event) const {
  const Process& process = history_.process(event);
  if (event.guessed || doubtful_[history_.self(event)]) return false;
  if (is_generic(process.dialect)) return true;
  const bool is_core = process.dialect == Dialect::Etcd || process.dialect == Dialect::Tikv;
  return is_core && shows_start(process);
}

bool Memories::can_compare(const Event& a, const Event& b) const {
  return clusters_[history_.self(a)] == clusters_[history_.self(b)] &&
         !any_between(beginnings_, std::min(a.time_us, b.time_us), std::max(a.time_us, b.time_us));
}

bool Memories::was_started(std::uint32_t member, TimeUs from_us, TimeUs until_us) const {
  return any_between(starts_[member], from_us, until_us);
}

}  // namespace raftarium::logs
