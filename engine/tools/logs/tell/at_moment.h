#pragma once
// At a moment: the state of a cluster at any time, as far as the logs show it: which members ran, who led in which
// term, which links were broken, and which votes were in transit. Anything else is unknown, which is different from
// zero or nothing.

#include <cstdint>
#include <map>
#include <optional>
#include <tuple>
#include <vector>

#include "logs/tell/account.h"
#include "raft/raw_node.h"

namespace raftarium::logs {

// A value from the logs, and the line that shows it.
template <class Value>
struct Known {
  std::optional<Value> value;  // nullopt: unknown
  const Event* says = nullptr;
};

enum class MemberState : std::uint8_t {
  Runs,
  NotYet,  // its process has not started
  Down,
  Unseen,  // its process has ended, or is about to, at an unknown time
  StandsStill,
  NotAdded,  // to the cluster
  Removed,
  Replaced,  // by a new member at its address
};

struct MemberThen {
  MemberState state = MemberState::Runs;
  const Event* state_says = nullptr;
  Known<raft::Role> role;
  Known<std::uint64_t> term;
  Known<std::uint64_t> commit;
  // The last entry of its log. Under a leader, the log may grow without a line about it.
  Known<std::uint64_t> last;
  bool learner = false;
};

// A request for a vote, or its answer, in transit.
struct Ballot {
  MemberId from = 0;
  MemberId to = 0;
  std::uint64_t term = 0;
  bool pre_vote = false;
  bool answers = false;
  bool granted = false;  // for an answer
  bool arrives = false;  // no: the logs do not show that it arrived
  TimeUs sent_us = 0;    // by the sender's clock
  // By the receiver's clock, but after sent_us. If it did not arrive, when the candidate gave up.
  TimeUs arrived_us = 0;
  const Event* says = nullptr;
};

// A network outage. Its members cannot reach the others, or each other for a Link. Only the complaints are certain.
struct Partition {
  const Outage* outage = nullptr;
  bool has_both_logs =
      false;  // of that time, from both sides. Otherwise, one side may as well have been down
  Lines
      complaints{};  // the first of each member about each peer, in order; within a Moment, only those until then
};

struct Moment {
  TimeUs time_us = 0;
  std::vector<MemberThen> members;
  std::vector<int> sides;  // by member: different numbers are known to be apart; most have 0
  std::vector<Partition> partitions;
  std::vector<Ballot> ballots;
};

// All moments of an account, which must outlive this object.
class Moments {
 public:
  explicit Moments(const Account& account);

  Moment at(TimeUs time_us) const;

  // A time at which something changes.
  struct Turn {
    TimeUs time_us = 0;
    const Event* says = nullptr;
  };
  // In order and without repetitions.
  const std::vector<Turn>& turns() const { return turns_; }

 private:
  // The known state of a member from this line on.
  struct Step {
    const Event* says = nullptr;
    MemberThen then;
  };
  // The last request of a candidate to a voter, or its answer: candidate, voter, pre-vote, answer.
  using Ways = std::map<std::tuple<MemberId, MemberId, bool, bool>, std::size_t>;

  void hear(const Event& event, bool tells_entries);
  void hear_of_peer(const Event& event);
  void hear_vote(const Event& event, Ways& open);
  void find_turns();
  MemberThen member_at(MemberId member, TimeUs time_us) const;
  void set_state(MemberId member, TimeUs time_us, const Step* step, MemberThen& then) const;

  const Account& account_;
  const History& history_;
  std::vector<std::vector<Step>> steps_;  // by member
  std::vector<Ballot> ballots_;           // sorted by sent_us
  std::vector<Partition> partitions_;
  std::vector<Turn> turns_;
};

}  // namespace raftarium::logs
