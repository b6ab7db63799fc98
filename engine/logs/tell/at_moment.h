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
  EventIndex says = kNoEvent;
};

enum class Being : std::uint8_t {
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
  Being being = Being::Runs;
  EventIndex being_says = kNoEvent;
  Known<raft::Role> role;
  Known<std::uint64_t> term;
  Known<std::uint64_t> commit;
  Known<std::uint64_t>
      last;  // last entry of its log; under a leader, the log may grow without a line about it
  bool learner = false;
};

// A request for a vote, or its answer, in transit.
struct Ballot {
  std::uint32_t from = 0;
  std::uint32_t to = 0;
  std::uint64_t term = 0;
  bool pre_vote = false;
  bool answers = false;
  bool granted = false;  // for an answer
  bool arrives = false;  // no: the logs do not show that it arrived
  TimeUs sent_us = 0;    // by the sender's clock
  TimeUs arrived_us =
      0;  // by the receiver's clock, but after sent_us; if it did not arrive, when the candidate gave up
  EventIndex says = kNoEvent;
};

// A report that a member cannot reach another one.
struct Complaint {
  std::uint32_t self = 0;
  std::uint32_t peer = 0;
  EventIndex says = kNoEvent;
};

// A network outage. Its members cannot reach the others, or each other for a Link. Only the complaints are certain.
struct Parting {
  const Outage* outage = nullptr;
  std::vector<Complaint> complaints;  // in order; within a Moment, only those until then
};

struct Moment {
  TimeUs time_us = 0;
  std::vector<MemberThen> members;
  std::vector<int> sides;  // by member: those with the same number reach each other; most have 0
  std::vector<Parting> partings;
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
    EventIndex says = kNoEvent;
  };
  // In order and without repetitions.
  const std::vector<Turn>& turns() const { return turns_; }

 private:
  // The known state of a member from this time on.
  struct Step {
    TimeUs from_us = 0;
    EventIndex says = kNoEvent;
    MemberThen then;
  };
  void hear(EventIndex at);
  void hear_of(std::uint32_t member, EventIndex at);
  void hear_vote(EventIndex at);
  void give_up_votes(std::uint32_t candidate, TimeUs time_us);
  void find_partings();
  void find_turns();
  const Step* step_at(std::uint32_t member, TimeUs time_us) const;  // null if nothing is known yet
  MemberThen member_at(std::uint32_t member, TimeUs time_us) const;
  void set_being(std::uint32_t member, TimeUs time_us, MemberThen& then) const;
  bool is_replaced(std::uint32_t member, TimeUs time_us) const;

  const Account& account_;
  const History& history_;
  TimeUs patience_us_;                    // how long a candidate waits for an answer
  std::vector<std::vector<Step>> steps_;  // by member
  std::vector<bool> tells_entries_;       // by member: whether it reports every appended entry
  std::vector<Ballot> ballots_;           // sorted by sent_us
  // The last request of each candidate to each voter, and its answer.
  using Way = std::tuple<std::uint32_t, std::uint32_t, bool>;  // candidate, voter, pre-vote
  std::map<Way, std::size_t> questions_;
  std::map<Way, std::size_t> answers_;
  std::vector<Parting> partings_;
  std::vector<Turn> turns_;
};

}  // namespace raftarium::logs
