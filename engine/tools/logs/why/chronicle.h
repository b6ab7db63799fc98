#pragma once
// Chronicle: the history of a cluster as episodes: leader terms, outages, and changes of its members.

#include <cstdint>
#include <functional>
#include <vector>

#include "logs/why/ranges.h"
#include "logs/why/span_index.h"

namespace raftarium::logs {

enum class Ending : std::uint8_t {
  GoesOn,      // it lasts to the end of the logs
  HigherTerm,  // it received a higher term from `other`
  NoQuorum,    // it did not hear from a majority
  HandedOver,  // it transferred its leadership to `other`
  Stopped,     // its process was shut down
  Died,        // its process crashed
  Removed,     // it was removed from the cluster
  Unseen,      // others elected another leader, and the logs do not show what happened to this one
};
const char* name_of(Ending ending);  // "higher_term"

struct LeaderTerm {
  MemberId member = kNobody;
  std::uint64_t term = 0;  // 0 if unknown
  TimeUs from_us = 0;
  TimeUs until_us = 0;
  const Event* begun = nullptr;  // the line that shows it; never null
  bool by_others = false;        // only other members report it
  bool before = false;           // it was leader already when the logs begin; `from_us` is their start
  Ending ending = Ending::GoesOn;
  MemberId other = kNobody;
  const Event* ended = nullptr;

  void end(Ending how, const Event* line, TimeUs time_us) {
    ending = how;
    ended = line;
    until_us = time_us;
  }
  // Whether the leader itself reports the end.
  bool tells_own_end() const { return ended != nullptr && ended->self == member; }
  // False if only the next start of the process shows the end. It was then leader until some time after `until_us`.
  bool is_end_seen() const {
    return ended == nullptr ? ending != Ending::Died : !tells_own_end() || !is_start(*ended);
  }
};
// In order of their start.
std::vector<LeaderTerm> find_leader_terms(const History& history);

struct Outage {
  enum class Kind : std::uint8_t {
    Down,        // the process ended
    StoodStill,  // the process did nothing for a while, and then continued
    CutOff,      // it was running but could not reach the others
    Link,        // a pair or several members could not reach each other, though others reached both
    Unknown,     // unreachable, and no log shows whether it was running
  };
  Kind kind = Kind::CutOff;
  MemberList members = {};  // for Link, the pair with the longest outage
  TimeUs from_us = 0;       // approximately
  TimeUs until_us = 0;
  Lines signs = {};          // at most kMaxSigns
  bool came_back = false;    // before the end of the logs
  bool is_inferred = false;  // for Down: from_us is when others began to miss it
  bool was_asked = false;    // for Down: it was shut down and did not crash
  static constexpr std::size_t kMaxSigns = 6;

  const Event* first_sign() const { return signs.empty() ? nullptr : signs.front(); }
  // False if the process ended at an unknown time after from_us.
  bool is_beginning_seen() const { return kind != Kind::Down || !signs.empty(); }
  // Whether the members may have been running, and so may have been candidates.
  bool is_of_network() const { return kind == Kind::CutOff || kind == Kind::Unknown; }
  bool has(MemberId member) const { return contains(members, member); }
  bool is_down(MemberId member) const { return kind == Kind::Down && has(member); }
  bool is_paused(MemberId member) const { return kind == Kind::StoodStill && has(member); }
};
const char* name_of(Outage::Kind kind);  // "cut_off"
// In order of their start.
std::vector<Outage> find_outages(const History& history);
// Whether only the outage's own members have logs of that time. It may then be the others that failed.
bool is_only_witness(const History& history, const Outage& outage);

// Whether a shutdown was requested. etcd also closes its server when it cannot start.
bool is_request_to_stop(const History& history, const Event& event);
// Whether these lines show that a Vault was sealed, and not that its process was shut down.
bool was_sealed(const Lines& signs);
// Whether a Vault process started but was never unsealed, so that its Raft did not start.
bool stays_sealed(const History& history, std::uint32_t process);

// A change of the configuration.
struct Change {
  enum class Kind : std::uint8_t { AddedVoter, AddedLearner, Promoted, Demoted, Removed };
  Kind kind = Kind::AddedVoter;
  MemberId member = kNobody;
  TimeUs time_us = 0;
  const Event* event = nullptr;
};
const char* name_of(Change::Kind kind);  // "added_voter"

// A member's role in the configuration.
struct Membership {
  enum class As : std::uint8_t { Voter, Learner, Nothing };
  As as = As::Voter;
  const Change* since = nullptr;  // null: from the start
};

// How many members the cluster has when the logs end, with learners.
struct ClusterSize {
  std::size_t members = 0;
  bool is_exact = false;  // a line lists them all. Otherwise there are at least so many
};

struct Chronicle {
  std::vector<LeaderTerm> leader_terms;
  std::vector<Outage> outages;
  std::vector<Change> changes;
  MemberList voters;  // at the end; empty if the logs do not say
  ClusterSize size;
  bool uses_pre_vote = false;  // all members do, as far as their logs show
  SpanIndex leader_term_index;
  SpanIndex outage_index;

  // Those that overlap this time, in order. Code that runs per leader term or outage must not read the whole lists.
  std::vector<std::reference_wrapper<const LeaderTerm>> leader_terms_in(TimeUs from_us,
                                                                        TimeUs until_us) const {
    return leader_term_index.find(leader_terms, from_us, until_us);
  }
  std::vector<std::reference_wrapper<const Outage>> outages_in(TimeUs from_us, TimeUs until_us) const {
    return outage_index.find(outages, from_us, until_us);
  }
};
Chronicle make_chronicle(const History& history);

// Returns the leader with the highest term at this time, or null if the logs mention none.
const LeaderTerm* leader_at(const Chronicle& chronicle, TimeUs time_us);

// For this long after a member's return, its actions are attributed to the return.
inline constexpr TimeUs kBecauseUs = 5 * kSecondUs;

// Returns the member's outage at this time, or one that ended within kBecauseUs before, or null.
const Outage* outage_of(const Chronicle& chronicle, MemberId member, TimeUs time_us);

// Whether the member stood still at this time, or has just continued.
bool is_paused(const Chronicle& chronicle, MemberId member, TimeUs time_us);

// How many voters the cluster had at this time. 0 if its size is only a lower bound: then no count shows a majority.
std::size_t voters_at(const History& history, const Chronicle& chronicle, TimeUs time_us);

// The member's role after all changes before this time. Nothing if it was added later.
Membership membership_before(const Chronicle& chronicle, MemberId member, TimeUs time_us);

}  // namespace raftarium::logs
