#pragma once
// Fixes: the library's switchable departures from etcd's behaviour, in one table. Config and member::Options have all
// of them by default. A simulation has those of its scenario's version, so that a recorded run keeps its digest.
//
// To add a fix, add its row, and guard its code with `fixes.has("its_name")`. The name is checked at compile time.

#include <cstddef>
#include <cstdint>
#include <iterator>
#include <string_view>

namespace raftarium::raft {

struct FixRow {
  std::string_view name;
  int since;  // the first version of the scenario format that has the fix
};

// NOLINTNEXTLINE(modernize-avoid-c-arrays): a new row must need no new size
inline constexpr FixRow kFixes[] = {
    // The core.
    // A leader that was removed or demoted keeps leading until a majority of the new voters knows that the change is
    // committed, and then hands over. Votes also tell what is committed. Without both, healthy members could wait
    // forever for the vote of a member that has left.
    {"see_successors_through", 1},
    // The leader of an older term gets a reply, so that it steps down (Figure 2, AppendEntries, rule 1). etcd replies
    // only with CheckQuorum or PreVote. Otherwise the next vote request tells the leader, but a learner sends none.
    {"answer_older_leaders", 3},
    // Each stay of a member in the configuration has a number, and replies to appends of an earlier stay are ignored.
    // Otherwise a leader can believe that a new member has the entries of a removed one (etcd-io/raft 349).
    {"number_stays", 3},
    // If a follower rejects an entry that it had confirmed, the leader waits for its next heartbeat reply. Retrying at
    // once never ends if the follower has lost its log.
    {"patient_probes", 3},
    // After a rejection, replies to earlier appends neither end the probing nor begin it again. Otherwise each sends
    // the whole window again, which floods links that reorder. Needs number_stays.
    {"number_setbacks", 4},
    // A member outside its own configuration commits nothing until it has caught up with its leader. Otherwise a new
    // machine with an old id applies the old configurations one by one, and can elect itself in one of them.
    {"join_caught_up", 4},
    // Reads that wait for the leader's first commit are kept once, however often they are repeated, and share one
    // round of heartbeats. Otherwise a long wait ends in a burst.
    {"merge_held_reads", 4},
    // RequestVote, and the candidate's timer, wait until its term, vote and log are durable.
    {"sync_before_campaign", 8},
    // With leases, heartbeats' replies wait for the first durable term. So term 0 proves that nothing was promised.
    {"sync_before_heartbeat_reply", 8},
    // A membership change is applied only once the commit index that covers it is durable.
    {"sync_before_change", 8},
    {"incarnations", 8},  // a new machine is not mistaken for its predecessor, see raft::Epoch
    {"change_once", 8},   // a forwarded membership change is refused after any later change
    {"snapshot_fences_changes",
     8},                        // older changes and snapshots stop while a leader's snapshot is installed
    {"lease_needs_wait", 8},    // there is no lease without Config::wait_after_restart
    {"keep_lease_promise", 8},  // a follower withholds its vote for the whole lease, even in a newer term
    {"pre_votes_expire", 8},    // a pre-vote counts only for the term for which it was granted
    {"no_op_on_demand", 8},     // a world without no-op entries still appends one for a read

    // The member.
    {"repeat_reads_together", 5},  // one request repeats all waiting reads
    {"snapshot_after_joining",
     6},                           // a joiner gets no snapshot from the time of a former member with its id
    {"retry_joiner_snapshot", 7},  // a snapshot that a new member needs is tried again after a disk error
    {"reads_carry_epoch", 8},      // a reply to a predecessor's read fits no read of a new machine
};

// One row of a table of fixes.
template <const auto& kTable>
class BasicFix {
 public:
  // Implicit, so that a name can stand for its fix. An unknown name does not compile.
  consteval BasicFix(const char* name) {  // NOLINT(google-explicit-constructor,hicpp-explicit-conversions)
    while (kTable[row_].name != name) ++row_;
  }
  constexpr std::size_t row() const { return row_; }

 private:
  std::size_t row_ = 0;
};

// A set of fixes; empty by default, which is etcd's behaviour.
template <const auto& kTable>
class BasicFixes {
 public:
  static constexpr BasicFixes of_version(int version) {
    BasicFixes fixes;
    for (std::size_t row = 0; row < std::size(kTable); ++row) {
      if (kTable[row].since <= version) fixes.bits_ |= bit(row);
    }
    return fixes;
  }
  static constexpr BasicFixes all() { return BasicFixes(~std::uint64_t{0} >> (64 - std::size(kTable))); }
  // The rows that two tables share. REQUIRES: the longer table begins with the rows of the shorter one.
  template <const auto& kOther>
  static constexpr BasicFixes from(BasicFixes<kOther> other) {
    return BasicFixes(other.bits_) & all();
  }

  constexpr BasicFixes() = default;
  constexpr bool has(BasicFix<kTable> fix) const { return (bits_ & bit(fix.row())) != 0; }
  // For tests that show what a fix prevents.
  constexpr BasicFixes without(BasicFix<kTable> fix) const { return BasicFixes(bits_ & ~bit(fix.row())); }
  friend constexpr BasicFixes operator&(BasicFixes a, BasicFixes b) {
    return BasicFixes(a.bits_ & b.bits_);
  }
  friend constexpr bool operator==(BasicFixes, BasicFixes) = default;

 private:
  template <const auto&>
  friend class BasicFixes;
  static_assert(std::size(kTable) <= 64);
  constexpr explicit BasicFixes(std::uint64_t bits) : bits_(bits) {}
  static constexpr std::uint64_t bit(std::size_t row) { return std::uint64_t{1} << row; }
  std::uint64_t bits_ = 0;
};

using Fix = BasicFix<kFixes>;
using Fixes = BasicFixes<kFixes>;

}  // namespace raftarium::raft
