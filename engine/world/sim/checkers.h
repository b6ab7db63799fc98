#pragma once
// Checkers: verifies Raft's guarantees (Figure 3 of the paper) after every step, against the whole history.
//
// Each log is represented by a hash chain: every link hashes an entry and all entries before it. If two logs have the
// same link at an index, they are equal up to there. Applied entries are stored once for all members, and copies of a
// world share them.

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/function_ref.h"
#include "base/persistent_map.h"
#include "base/persistent_vector.h"
#include "member/member.h"
#include "sim/command.h"
#include "sim/old_versions/known_bugs.h"
#include "sim/old_versions/wording.h"
#include "sim/requests.h"
#include "sim/safety_rules.h"
#include "sim/violations.h"

namespace raftarium::sim {

class Checkers {
 public:
  // `first` is the entry that every log starts from. Older versions lack some checks, which `fixes` names.
  Checkers(std::size_t members, raft::EntryId first, Fixes fixes = Fixes::all(), Wording wording = {});

  // The durable log of a member. Returns null if it is not known.
  using DurableLog = base::FunctionRef<const storage::DurableStorage*(raft::NodeId)>;

  // Checks what a member did in a step. `event`: the number of the moment, as in Violation.
  // REQUIRES: output in the order of events.
  void observe(const MemberState& member, const member::Output& output, TimeUs now_us, std::uint64_t event,
               DurableLog durable = {});
  // True if observe() would find nothing new in a member that has done nothing, as after most ticks.
  bool is_as_seen(const MemberState& member) const;
  // A member restarted from what its disk kept. `durable`: needed to find out what a replaced disk took with it.
  void restarted(const MemberState& member, TimeUs now_us, std::uint64_t event, DurableLog durable = {});
  // The world has one more member. Call restarted() for it next.
  void grow();
  // A member's process has ended.
  void stopped(const MemberState& member);
  // A member lost its disk. One replaced disk breaks no promise by itself: an empty member does harm only if a leader
  // comes of it, which is reported then. The votes that it gave still bind it. Once a majority has lost promises with
  // their disks, the next restart of one of them is reported, harm or not.
  // None of that holds for a machine that `joins` in the place of a removed one, because it is another member.
  // `awaits_removal`: it is silent until its predecessor is removed, so the same holds.
  void wiped(raft::NodeId node, TimeUs now_us = 0, std::uint64_t event = 0, DurableLog durable = {},
             bool joins = false, bool awaits_removal = false);
  // A member has made itself the only voter, with changes that nobody proposed.
  void forced_alone();
  // An operator has proposed this change, so it may be committed once more.
  void change_proposed(const raft::ConfChange& change);

  // Call check_leases() after every step in which there may be a lease. `member_of` also takes unknown ids.
  using MemberOf = base::FunctionRef<MemberState(raft::NodeId)>;
  bool may_have_lease() const { return !lease_holders_.empty(); }
  void check_leases(MemberOf member_of, TimeUs now_us, std::uint64_t event);
  // Members no longer measure time alike. Leases promise nothing from now on, so only the reads themselves are checked.
  void clocks_disagree() { clocks_agree_ = false; }
  // The world has a fault that Raft does not survive, so violations say nothing about known bugs.
  void note_other_cause() { has_other_cause_ = true; }
  // The members follow changed rules, which may be correct without majorities or votes on disk. See does_harm().
  void report_only_harm() { has_other_cause_ = reports_only_harm_ = true; }
  // Lists the bug, unless it is listed already or this version has its fix.
  void hit(KnownBug bug, raft::NodeId node, TimeUs now_us);
  const std::vector<KnownBugHit>& known_bugs() const { return known_bugs_; }

  // A client sends a request: notes in `request` what has been acknowledged by then.
  void asked(Request& request) const;
  // A client gets its answer. The log's order is the reference: a write takes effect at its entry, a read after the
  // entry as of which it was answered, and the answer must match the store there.
  void answered(const Request& request, TimeUs now_us, std::uint64_t event);

  // Leader `leader` knows that `peer` has its log up to `match`. observe() calls this by itself.
  void matched(raft::NodeId leader, raft::Term term, raft::NodeId peer, raft::Index match);

  // Whether `node` is outside the newest configuration that any member has reached.
  bool is_outside(raft::NodeId node) const {
    return configuration_ != nullptr && !configuration_->has(node);
  }
  const std::vector<Violation>& violations() const { return violations_.all(); }
  std::uint64_t unlisted_violations() const { return violations_.unlisted(); }
  // Term of the committed entry at `index`, whichever member knows of it. Returns nullopt if no member has applied it
  // yet, or if it is older than the first entry that is checked.
  std::optional<raft::Term> committed_term(raft::Index index) const;

 private:
  using Chain = std::uint64_t;
  // An entry that a member has applied.
  struct Committed {
    Chain chain = 0;
    raft::Term term;     // its own
    raft::Term in_term;  // of the member that applied it first
    raft::NodeId by;
    kv::Revision revision = 0;  // of the store after it
    std::uint64_t event = 0;    // when it was applied first
    std::uint64_t client = 0;   // client of its command; 0: no command, or one without a session
    bool repeats = false;       // its session's request had taken effect before
  };
  using First = Elections::First;
  struct Known {
    Chain chain = 0;
    First first;
  };
  struct Seen {
    raft::Term term;
    raft::Term promised;  // the highest term in which it has answered
    raft::Index commit;
    raft::Index applied;
    raft::Term leads;             // 0: none
    raft::Term unrivalled;        // the term that it leads as the first known leader
    bool behind = false;          // its log ends before the first entry that is checked
    bool replaced = false;        // its disk was replaced since it last ran
    bool is_successor = false;    // it is a new machine in the place of a removed one
    bool awaits_removal = false;  // of its predecessor
    // The newest term and change that left it before they were durable, and such a term that a crash has undone.
    raft::Term unsynced_term;
    raft::Index unsynced_change;
    raft::Term forgotten_term;
    // Last committed entry that was lost with its previous disk, and that entry's term.
    raft::Index lost;
    raft::Term lost_term;
    bool strayed = false;     // its store differs from what the applied entries make; reported already
    std::size_t settled = 0;  // number of links of its log that match the committed ones
    std::vector<Chain> tail;  // the links after them
    std::shared_ptr<const raft::ConfState> configuration;
    struct Match {
      raft::Index index;
      std::uint64_t event = 0;
    };
    raft::Term matches_in;       // the term that it leads, to which `matches` belong
    std::vector<Match> matches;  // by member: up to where the leader knows its log to match
    // Events at which these values last changed.
    std::uint64_t term_event = 0;
    std::uint64_t promised_event = 0;
    std::uint64_t commit_event = 0;
    std::uint64_t applied_event = 0;
    std::uint64_t leads_event = 0;
    std::uint64_t log_event = 0;
    std::uint64_t configuration_event = 0;
    std::size_t size() const { return settled + tail.size(); }
  };

  bool is_rival(const MemberState& member) const;
  std::string name(raft::NodeId node) const { return wording_.name(node); }
  // `about`: the term, entry or session concerned. Consequences of one mistake must share it: two diverged logs
  // differ in every later entry, and a leader that was left behind answers a thousand reads.
  // `corrected`: replaces `why` for people, in a case where `why` is not true but old digests cover it.
  void violate(Property property, std::vector<raft::NodeId> nodes, std::uint64_t about, std::string why,
               Fact earlier, Fact later, std::string corrected = {});
  void check_truncated(raft::NodeId node, const member::Output& output);
  void check_appended(raft::NodeId node, const std::vector<raft::Entry>& entries);
  void check_leader(raft::NodeId node, raft::Term term);
  void check_complete(raft::NodeId node, raft::Term term);
  void check_applied(const MemberState& member, const std::vector<raft::Entry>& entries);
  void check_store(const MemberState& member, const std::vector<raft::Entry>& entries);
  void commit(const MemberState& member, const raft::Entry& entry, Chain chain);
  void apply(const raft::Entry& entry, Committed& committed);
  bool took_effect(const kv::Command& command, std::uint64_t index, raft::NodeId node);
  void check_effects(const MemberState& member, const std::vector<member::Applied>& applied);
  void check_acknowledged(raft::NodeId node, raft::Term term);
  void check_written(const Request& request);
  void check_told(const Request& request);
  void follow_snapshot(raft::NodeId node, raft::EntryId last);
  void check_promises(const MemberState& member, const member::Output& output);
  void check_reply(const MemberState& member, const Departure& reply);
  void check_durable(const MemberState& member, raft::Index commit, DurableLog durable);
  void check_replaced(raft::NodeId node, DurableLog durable);
  void check_last_copy(raft::NodeId node, DurableLog durable);
  void check_matches(const MemberState& member, const member::Output& output);
  void compare_configurations(raft::NodeId node, const raft::ConfState& configuration);
  void follow_configurations(const MemberState& member, const member::Output& output);

  // checkers_causes.cpp
  bool checks_causes() const { return fixes_.has("check_causes"); }
  void hit(KnownBug bug, raft::NodeId node) { hit(bug, node, now_us_); }
  bool is_unexplained() const;
  void report_early(raft::NodeId node, const Departure& departure);
  void note_forgotten(const MemberState& member);
  void check_won_once(raft::NodeId node, raft::Term term);
  void note_lease(const MemberState& member);
  void check_change_once(const raft::Entry& entry, raft::NodeId node);
  void report_repeated(KnownBug bug, const std::string& what, raft::Index first, raft::Index again,
                       raft::NodeId node);

  // REQUIRES: at < size(), at <= size().
  Chain link_at(const Seen& seen, std::size_t at) const;
  Chain link_before(const Seen& seen, std::size_t at) const;
  // True if the member's log differs from the committed entries at or before `at`. REQUIRES: at is committed.
  bool has_diverged(raft::NodeId node, std::size_t at) const;
  // Returns nullopt if no link is known for this entry.
  std::optional<Known> known(std::size_t at, raft::EntryId id) const;
  std::size_t position(raft::Index index) const { return index - first_.index - 1; }
  raft::Index index_at(std::size_t position) const { return first_.index + 1 + position; }

  raft::EntryId first_;
  std::vector<Seen> seen_;  // by member
  // The newest configuration that any member has reached.
  std::shared_ptr<const raft::ConfState> configuration_;
  raft::Index configuration_index_;
  First configured_by_;
  Fixes fixes_;
  Wording wording_;
  Elections elections_;
  std::vector<raft::NodeId> lease_holders_;
  bool clocks_agree_ = true;
  bool has_other_cause_ = false;
  bool reports_only_harm_ = false;
  std::vector<KnownBugHit> known_bugs_;
  struct ProposedChange {
    std::uint64_t open = 0;    // proposals that no committed entry stands for yet
    raft::Index committed_as;  // the last such entry
  };
  std::map<std::string, ProposedChange> proposed_changes_;      // by encoding
  std::map<std::pair<raft::Index, raft::Term>, Known> chains_;  // of entries that are not committed yet
  base::PersistentVector<Committed> committed_;                 // by position after the first entry
  // By client: the last request that took effect. There are at most as many as committed entries.
  struct Effect {
    std::uint64_t sequence = 0;
    std::uint64_t index = 0;
  };
  base::PersistentMap<std::uint64_t, Effect> effects_;
  // The store that results from the committed entries, and whether all of them are known.
  kv::Store store_;
  bool store_known_ = true;
  raft::Index acknowledged_;  // the highest index as of which a client was answered
  std::uint64_t acknowledged_to_ = 0;
  First acknowledged_by_;
  Violations violations_;
  TimeUs now_us_ = 0;
  std::uint64_t event_ = 0;
};

}  // namespace raftarium::sim
