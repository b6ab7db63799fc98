// Describes events of a member's core, using what its leader and its voters know at that time.

#include <algorithm>

#include "base/text.h"
#include "kv/command.h"
#include "lab/telling/ground_truth.h"
#include "lab/telling/narration_parts.h"
#include "sim/quorum.h"

namespace raftarium::lab {

namespace {

using base::text;
using RaftKind = raft::Event::Kind;

std::string log_end(raft::EntryId last) { return text("entry ", last.index, " of term ", last.term); }

std::string sentence_of(const sim::World& world, const Grounds& grounds, bool explains = false) {
  return sentences_of({&grounds, 1}, world.config().names, explains);
}

std::string past_extent_of_log(raft::EntryId last) {
  return last.index.is_zero() ? "was empty" : "ended at " + log_end(last);
}

// "2 of 5, no majority". In a joint configuration, for both halves.
template <class Among>
std::string quorum_text(const raft::ConfState& configuration, const Among& among) {
  const auto part = [&](const std::vector<raft::NodeId>& voters) {
    const auto count = static_cast<std::size_t>(std::count_if(voters.begin(), voters.end(), among));
    return text(count, " of ", voters.size(),
                2 * count > voters.size() ? ", a majority" : ", not a majority");
  };
  if (configuration.voters_outgoing.empty()) return part(configuration.voters);
  return text(part(configuration.voters_outgoing), " of the old voters, and ", part(configuration.voters),
              " of the new ones");
}

// Whether the voter has the entry, as far as `leader` knows.
bool is_known_to_hold(const raft::Status& leader, raft::NodeId voter, raft::Index index) {
  return std::any_of(leader.progress.begin(), leader.progress.end(),
                     [&](const auto& peer) { return peer.id == voter && peer.match >= index; });
}

std::string holders_text(const raft::Status& leader, raft::Index index) {
  return quorum_text(leader.conf_state,
                     [&](raft::NodeId voter) { return is_known_to_hold(leader, voter, index); });
}

// The voters that `leader` counts for the entry, although their disks do not have it.
std::vector<raft::NodeId> miscounted(const sim::World& world, const raft::Status& leader,
                                     raft::EntryId entry) {
  std::vector<raft::NodeId> nodes;
  for (const auto& peer : leader.progress) {
    if (peer.match >= entry.index && leader.conf_state.has_voter(peer.id) &&
        !has_on_disk(world, peer.id, entry))
      nodes.push_back(peer.id);
  }
  return nodes;
}

// A member that replays its log goes through configurations that the cluster has left long ago. One that was wiped may
// even arrive at another configuration than the others did.
Told about_other_configuration(const sim::World& world, raft::NodeId node, const raft::ConfState& newest,
                               bool is_earlier) {
  std::vector<raft::NodeId> voters = world.members();
  std::erase_if(voters, [&](raft::NodeId member) { return !newest.has_voter(member); });
  return {
      text(world.name(node), is_earlier ? " replays an earlier configuration."
                                        : " ends up with a different configuration from the cluster's."),
      text("The latest configuration has the ", voters.size() == 1 ? "voter " : "voters ",
           listed_names(world.config().names, voters), ".")};
}

// For a member that is outside its own configuration. Returns nothing if the cluster agrees.
Line about_own_view(const sim::World& world, const raft::ConfState* newest, raft::NodeId node) {
  const sim::WorldConfig& first = world.config();
  if (newest != nullptr ? !newest->has(node) : contains(first.spares, node)) return std::nullopt;
  const bool votes = newest != nullptr ? newest->has_voter(node) : !contains(first.learners, node);
  return Told{text(world.name(node), " believes that it is outside the configuration."),
              text("The cluster still counts it as a ", votes ? "voter." : "learner.")};
}

// The other events of the last step at the same member.
class Around {
 public:
  Around(const sim::World& world, const sim::Event& event)
      : events_(world.events()), at_(static_cast<std::size_t>(&event - events_.data())) {}

  // The core's event just before this one, or null if another kind of event came before.
  const raft::Event* before() const { return core(at_ - 1); }
  const raft::Event* after() const { return core(at_ + 1); }
  // The message or command that the member handles, or null if its clock or disk caused the event.
  const sim::Event* cause() const {
    for (std::size_t i = at_; i-- > 0;) {
      const sim::Event& e = events_[i];
      const bool begins = e.kind == sim::Event::Kind::Delivered || e.kind == sim::Event::Kind::Acted;
      if (begins) return e.node == events_[at_].node ? &e : nullptr;
    }
    return nullptr;
  }
  bool follows(raft::MessageType type) const {
    const sim::Event* by = cause();
    return by != nullptr && by->kind == sim::Event::Kind::Delivered && by->message_type == type;
  }
  bool follows(sim::Command::Kind kind) const {
    const sim::Event* by = cause();
    return by != nullptr && by->kind == sim::Event::Kind::Acted && by->command->kind == kind;
  }
  // Whether the member has handled nothing since, so that its state is still the one of the event.
  bool is_last() const {
    return std::none_of(events_.begin() + static_cast<std::ptrdiff_t>(at_) + 1, events_.end(),
                        [&](const sim::Event& e) {
                          return e.kind == sim::Event::Kind::Delivered && e.node == events_[at_].node;
                        });
  }
  // Whether the member steps down as the leader of `term` later in this step.
  bool steps_down_later(raft::Term term) const {
    for (std::size_t at = at_ + 1; at < events_.size(); ++at) {
      const raft::Event* e = core(at);
      if (e == nullptr || e->term != term) continue;
      if (e->was_leader || e->kind == RaftKind::QuorumLost || e->kind == RaftKind::LeaderLeft) return true;
    }
    return false;
  }
  bool anywhere(RaftKind kind) const { return from(0, kind); }
  bool later(RaftKind kind) const { return from(at_ + 1, kind); }

 private:
  bool from(std::size_t first, RaftKind kind) const {
    return std::any_of(
        events_.begin() + static_cast<std::ptrdiff_t>(first), events_.end(), [&](const sim::Event& e) {
          return e.kind == sim::Event::Kind::Raft && e.node == events_[at_].node && e.raft.kind == kind;
        });
  }
  const raft::Event* core(std::size_t at) const {
    if (at >= events_.size()) return nullptr;  // before the first event, `at` wraps around
    const sim::Event& e = events_[at];
    return e.kind == sim::Event::Kind::Raft && e.node == events_[at_].node ? &e.raft : nullptr;
  }
  const std::vector<sim::Event>& events_;
  std::size_t at_;
};

// Only a commit that a member learns from a vote or a vote request names a peer.
bool is_commit_from_votes(const raft::Event& e) {
  return e.kind == RaftKind::CommitAdvanced && e.peer != raft::kNone;
}

// Members follow their leader's configuration, so only the leader's is told, and that a member is outside of it or has
// learned of it without a leader.
Line about_configuration(const sim::World& world, const Memory& memory, const raft::Event& e) {
  const raft::Status status = world.member(e.node).status();
  const raft::ConfState& now = status.conf_state;
  const bool is_from_votes =
      std::any_of(world.events().begin(), world.events().end(), [&](const sim::Event& one) {
        return one.kind == sim::Event::Kind::Raft && one.node == e.node && is_commit_from_votes(one.raft);
      });
  if (now.has(e.node) && status.soft_state.role != raft::Role::Leader && !is_from_votes)
    return std::nullopt;
  const raft::ConfState* newest = memory.newest(e.node);
  const bool runs = world.member(e.node).running();
  const bool differs = runs && newest != nullptr && *newest != now;
  const bool is_earlier = differs && status.applied < memory.newest_index(e.node);
  if (runs && !is_earlier && !now.has(e.node)) {
    if (Line own_view = about_own_view(world, newest, e.node)) return own_view;
  }
  if (differs) return about_other_configuration(world, e.node, *newest, is_earlier);
  if (!now.has(e.node)) {
    const bool stays =
        std::any_of(world.events().begin(), world.events().end(), [&](const sim::Event& one) {
          return one.kind == sim::Event::Kind::Raft && one.node == e.node &&
                 one.raft.kind == RaftKind::LeaderLeaves;
        });
    return Told{text(world.name(e.node), " is outside the configuration: ", names(world, now.voters),
                     now.voters.size() == 1 ? " votes." : " vote."),
                stays ? "It appends a no-op, which tells the others that its removal is committed." : ""};
  }
  const std::string learners =
      now.learners.empty()
          ? std::string()
          : text(now.learners.size() == 1 ? " Learner: " : " Learners: ", names(world, now.learners), ".");
  if (now.voters_outgoing.empty())
    return Told{text(now.voters.size() == 1 ? "The only voter is " : "The voters are ",
                     names(world, now.voters), " now."),
                text("The change is committed and applied on ", world.name(e.node), ".", learners)};
  return Told{
      text("The configuration is joint: old voters ", names(world, now.voters_outgoing), "; new voters ",
           names(world, now.voters), "."),
      text("During joint consensus, elections and commits need a majority of both (§6).", learners)};
}

Line about_refused_change(const sim::World& world, const raft::Event& e) {
  // All members refuse the same committed change. Telling it once is enough.
  const bool committed = e.refusal == raft::Refusal::BadConfChange;
  const bool leads = world.member(e.node).status().soft_state.role == raft::Role::Leader;
  if (committed && !leads) return std::nullopt;
  return Told{text(world.name(e.node), " rejects a configuration change."), because(e.refusal)};
}

// Whether the member cannot vote for another candidate in this term (§5.2), whatever their logs contain.
bool is_spent(const sim::World& world, const raft::Status& status, const raft::Event& e) {
  const raft::NodeId vote = status.hard_state.vote;
  const bool blocks = world.config().uses(raft::DialectOption::LeaderBlocksVotes);
  return (blocks && status.soft_state.leader != raft::kNone) || (vote != raft::kNone && vote != e.peer);
}

// One vote per term (§5.2): says which member has it.
std::string refusal_for_another(const sim::World& world, const Memory& memory, const raft::Status& status,
                                const raft::Event& e) {
  const auto with = [&](Reason reason, raft::NodeId other) {
    return sentence_of(world, {reason, e.node, other, {}, {e.term, {}}}, reason != Reason::IsLeader);
  };
  const raft::NodeId leader = status.soft_state.leader;
  const raft::NodeId vote = status.hard_state.vote;
  if (leader == e.node) return with(Reason::IsLeader, leader);
  if (leader != raft::kNone &&
      (vote == raft::kNone || world.config().uses(raft::DialectOption::LeaderBlocksVotes)))
    return with(Reason::FollowsLeader, leader);
  if (status.soft_state.role != raft::Role::Candidate && memory.has_kept_vote(e.node, vote, e.term))
    return with(Reason::VoteKept, vote);
  if (vote == e.node && memory.forced_in(e.node) == e.term)
    return text("It voted for itself in term ", e.term, " when it was forced to start a new cluster.");
  return with(vote == e.node ? Reason::VotedForItself : Reason::VotedForAnother, vote);
}

// Compares the logs. The candidate's may have changed while its request was in flight.
std::string refusal_for_log(const sim::World& world, const raft::Event& e) {
  const std::string whom = world.name(e.peer);
  if (e.entry == e.last)  // only with a bug switch
    return text("It considers ", whom,
                "'s log out of date, although the request shows that it is as up to date as its own.");
  const raft::Status now = world.member(e.peer).status();
  const bool has_changed =
      now.last_index != e.entry.index || (!e.entry.index.is_zero() && now.last_term != e.entry.term);
  return sentence_of(world, compare_logs(e.peer, e.entry, e.last), true) +
         (has_changed ? text(" That is what the request says, but ", whom, "'s log has changed since.")
                      : "");
}

Line refused_vote(const sim::World& world, const Memory& memory, const sim::Event& event) {
  const raft::Event& e = event.raft;
  const bool pre = e.message_type == raft::MessageType::MsgPreVote;
  const std::string who = world.name(e.node);
  const std::string whom = world.name(e.peer);
  const char* verb = e.refusal == raft::Refusal::LeaderLease ? " ignores " : " rejects ";
  const std::string what = pre ? text(who, verb, whom, "'s PreVote for term ", e.seen_term, ".")
                               : text(who, verb, whom, "'s RequestVote in term ", e.seen_term, ".");
  const raft::Status status = world.member(e.node).status();
  const bool same_state = Around(world, event).is_last() && status.hard_state.term == e.term;
  // The request is outdated if it was granted before, or if its sender has won since.
  const bool is_old =
      e.seen_term == status.hard_state.term &&
      (status.hard_state.vote == e.peer || (same_state && status.soft_state.leader == e.peer));
  if (is_old && world.delivery() == nullptr) return std::nullopt;
  if (is_old)
    return Told{
        what, text("The request is outdated: ", who,
                   status.hard_state.vote == e.peer ? " has already voted for " : " already follows ", whom,
                   " in that term.")};
  const auto with = [&](Reason reason, raft::NodeId other = {}) {
    return Told{what, sentence_of(world, {reason, e.node, other, {e.seen_term, {}}, {e.term, {}}})};
  };
  switch (e.refusal) {
    case raft::Refusal::LogBehind: {
      const bool decided = !pre && same_state && is_spent(world, status, e);
      const std::string logs = refusal_for_log(world, e) + about_compacted_end(world, e.peer, e.entry) +
                               about_compacted_end(world, e.node, e.last);
      return Told{what, decided ? text(refusal_for_another(world, memory, status, e), " ", logs) : logs};
    }
    case raft::Refusal::VotedForAnother:
      if (!same_state && world.config().bugs.contains(raft::Bug::VoteKept))
        return Told{what, text("It believes that it has no vote left in term ", e.term, ".")};
      return same_state ? Told{what, refusal_for_another(world, memory, status, e)}
                        : with(Reason::VoteSpent);
    case raft::Refusal::LeaderLease:
      if (leads_term(world, e.node, e.term)) return with(Reason::IsLeader);
      if (Around(world, event).steps_down_later(e.term) || memory.has_led_to_the_end(e.node, e.term))
        return Told{what, text("It was still the leader of term ", e.term, " at the time.")};
      if (!same_state)
        return Told{
            what,
            "It ignores such requests for an election timeout after it starts or hears from a leader."};
      return with(status.soft_state.leader == raft::kNone ? Reason::MayHaveLeader : Reason::HeardFromLeader,
                  status.soft_state.leader);
    case raft::Refusal::StaleTerm:
      return with(Reason::StaleRequest);
    default:
      return Told{what, because(e.refusal)};
  }
}

// Explains why the member is a candidate: its own timer, a successful pre-vote, or a request by its leader.
std::string why_it_stands(const sim::World& world, const Around& around, const Memory& memory,
                          raft::NodeId node) {
  const raft::Event* before = around.before();
  if (before == nullptr || before->kind != RaftKind::ElectionTimeout) {
    if (const auto& stale = world.stale_pre_votes(node); !stale.empty()) {
      return text("It has counted ", stale.size() == 1 ? "a late pre-vote" : "late pre-votes", " that ",
                  listed_names(world.config().names, stale),
                  " granted for the previous term, not for this one. It votes for itself.");
    }
    const raft::ConfState configuration = world.member(node).status().conf_state;
    if (configuration.voters == std::vector{node} && configuration.voters_outgoing.empty())
      return "It is the only voter, so it needs no other server's pre-vote. It votes for itself.";
    const raft::Bugs& bugs = world.config().bugs;
    const bool miscounts = bugs.contains(raft::Bug::HalfIsEnough) || bugs.contains(raft::Bug::JointUnion) ||
                           bugs.contains(raft::Bug::LateVotesCount);
    return miscounts ? "It has counted enough pre-votes. It votes for itself."
                     : "A majority granted its pre-vote. It votes for itself.";
  }
  if (around.follows(raft::MessageType::MsgTimeoutNow)) {
    const raft::NodeId leader = around.cause()->peer;
    if (memory.gave_up(leader, node))
      return text(world.name(leader),
                  " sent it TimeoutNow, but aborted the leadership transfer before the message arrived.");
    return text(world.name(leader),
                " sent it TimeoutNow to transfer leadership, so it does not wait for its timer.",
                world.config().of(node).pre_vote ? " It skips the pre-vote too." : "");
  }
  if (around.follows(sim::Command::Kind::Timeout)) return "It was forced to time out. It votes for itself.";
  return "Its election timer expired. It votes for itself.";
}

// Said of a candidate, because its requests puzzle those who know of the change.
std::string about_removal(const sim::World& world, const Memory& memory, raft::NodeId node) {
  if (memory.is_removed_unawares(world, node)) return " It does not know that it was removed.";
  const raft::NodeId founder = memory.left_behind_by(node);
  if (founder == raft::kNone || founder == node) return "";
  return text(" It belongs to the old cluster, not to the one that ", world.name(founder),
              " was forced to start.");
}

// Comes before any other reason of a campaign.
std::string why_futile(const sim::World& world, raft::NodeId node) {
  const std::string shortfall = shortfall_of_reach(world, node);
  return shortfall.empty() ? "" : text("It cannot win: it ", shortfall, " ");
}

std::string why_it_asks(const sim::World& world, const Around& around) {
  const char* timer = around.follows(sim::Command::Kind::Timeout)
                          ? "It was forced to time out."
                          : "It has not heard from a leader in time.";
  return text(world.config().bugs.contains(raft::Bug::PreVoteRaisesTerm)
                  ? "With this bug switch, even a pre-vote can raise other servers' terms. "
                  : "A pre-vote only asks, and starts no new term. ",
              timer);
}

Told about_commit_from_votes(const sim::World& world, const sim::Event& event) {
  const raft::Event& e = event.raft;
  const sim::Event* by = Around(world, event).cause();
  const std::string source = by != nullptr && by->kind == sim::Event::Kind::Delivered
                                 ? message_text(world, *by)
                                 : world.name(e.peer);
  return {
      text(world.name(e.node), " learns from ", source, " that entry ", e.entry.index, " is committed."),
      "The newly committed entries include a configuration change."};
}

// "x=1 at index 3" for a short command of the leader's own term, and otherwise "entry 3 of term 2".
std::string committed_entry_text(const raft::RawNode& leader, raft::EntryId id) {
  constexpr std::size_t kMaxBytes = 24;
  if (id.term == leader.term() && id.index >= leader.first_index()) {
    const auto found = leader.entries(id.index, id.index + 1, raft::kNoLimit);
    const bool is_command = !found.entries.empty() && found.entries.front().type == raft::EntryType::Normal;
    if (is_command && found.entries.front().data.empty())
      return text("its no-op entry at index ", id.index);
    if (const auto command = is_command ? kv::decode(found.entries.front().data) : base::Error{}) {
      if (const std::string words = kv::describe(*command); words.size() <= kMaxBytes)
        return text(words, " at index ", id.index);
    }
  }
  return log_end(id);
}

// REQUIRES: the holders are a majority of a configuration that is not joint.
std::string why_enough(const raft::Status& leader, raft::Index index) {
  const std::vector<raft::NodeId>& voters = leader.conf_state.voters;
  if (voters == std::vector{leader.id}) return "It is the only voter, so its own copy is enough.";
  const auto count = std::count_if(voters.begin(), voters.end(), [&](raft::NodeId voter) {
    return is_known_to_hold(leader, voter, index);
  });
  return text(count, " of ", voters.size(), " copies were enough, because that is a majority.");
}

Line about_commit(const sim::World& world, const sim::Event& event) {
  const raft::Event& e = event.raft;
  if (is_commit_from_votes(e)) return about_commit_from_votes(world, event);
  if (world.process(e.node) != sim::ProcessState::Running ||
      world.member(e.node).node().role() != raft::Role::Leader) {
    return std::nullopt;
  }
  // A leader may commit entries of earlier terms.
  const auto own = world.member(e.node).node().term_of(e.entry.index);
  const raft::Term term = own.error == raft::StorageError::None ? own.term : e.entry.term;
  const raft::RawNode& core = world.member(e.node).node();
  const std::string what =
      text(world.name(e.node), " commits ", committed_entry_text(core, {term, e.entry.index}), ".");
  const bool miscounts = world.config().bugs.contains(raft::Bug::JointUnion);
  const bool changes = Around(world, event).later(RaftKind::ConfigurationChanged);
  if (changes && miscounts)
    return Told{what, "It has counted enough acknowledgements; this also commits all earlier entries."};
  if (changes)
    return Told{
        what,
        "A majority of the previous configuration has acknowledged it; this also commits all earlier entries."};
  const raft::Status leader = world.member(e.node).status();
  const std::string holders = holders_text(leader, e.entry.index);
  if (const auto lacking = miscounted(world, leader, {term, e.entry.index}); !lacking.empty()) {
    return Told{what, text("It has been acknowledged by ", holders, ", but it is not on the ",
                           lacking.size() == 1 ? "disk" : "disks", " of ",
                           listed_names(world.config().names, lacking), ".")};
  }
  const bool has_quorum = sim::is_quorum(leader.conf_state, [&](raft::NodeId voter) {
    return is_known_to_hold(leader, voter, e.entry.index);
  });
  if (miscounts && !has_quorum)
    return Told{what,
                text("It is known to be replicated on ", holders, ", which is too few to commit it.")};
  if (term < e.term)
    return Told{what, text("It is known to be replicated on ", holders,
                           ", but its term is older than the leader's, ", e.term,
                           ": another leader may still overwrite it (§5.4.2).")};
  if (has_quorum && leader.conf_state.voters_outgoing.empty()) {
    const raft::Term before = core.term_of(e.entry.index - 1).term;
    return Told{what,
                why_enough(leader, e.entry.index) +
                    (!before.is_zero() && before < term ? " This also commits all earlier entries." : "")};
  }
  return Told{
      what, text("It is known to be replicated on ", holders, "; this also commits all earlier entries.")};
}

// Whether the follower has the leader's entry at `index`, and the leader knows it. The paper's leader goes back all the
// same if a rejection arrives late, because the follower might have lost its log.
bool still_holds(const sim::World& world, const raft::Event& e, raft::Index index) {
  const member::Member& leader = world.member(e.node);
  return leads_term(world, e.node, e.term) && is_known_to_hold(leader.status(), e.peer, index) &&
         has_on_disk(world, e.peer, {leader.node().term_of(index).term, index});
}

// If there is nothing to find, the member has lost its log. narration_waits.h tells that once.
Line about_probe(const sim::World& world, const Memory& memory, const sim::Event& event) {
  const raft::Event& e = event.raft;
  const member::Member& peer = world.member(e.peer);
  if (world.config().uses(raft::DialectOption::Pipelining) && peer.running() &&
      peer.node().last_index() + 1 < e.entry.index) {
    const raft::Status status = world.member(e.node).status();
    const bool had_it = std::any_of(status.progress.begin(), status.progress.end(), [&](const auto& known) {
      return known.id == e.peer && known.match > peer.node().last_index();
    });
    if (had_it) return std::nullopt;
  }
  const std::string what = text(world.name(e.node), " probes for the last index at which ",
                                world.name(e.peer), "'s log matches its own.");
  const sim::Event* rejection = Around(world, event).cause();
  if (rejection != nullptr && memory.has_rejected_match(e.peer, rejection->message_index))
    return Told{what,
                text(world.name(e.peer), " rejected an AppendEntries although its log matched. ",
                     world.name(e.node), " cannot tell, so it retries from index ", e.entry.index, ".")};
  if (rejection != nullptr && still_holds(world, e, rejection->message_index))
    return Told{
        what, text("A rejection from ", world.name(e.peer), " arrived late, when its log already matched. ",
                   world.name(e.node), " cannot tell, so it retries from index ", e.entry.index, ".")};
  return Told{what, text(world.name(e.peer), " rejected an AppendEntries that did not match its log, so ",
                         world.name(e.node), " retries from index ", e.entry.index, " (§5.3).")};
}

std::string why_snapshot(const sim::World& world, const raft::Event& e) {
  const raft::Status status = world.member(e.node).status();
  const bool beyond = std::any_of(status.progress.begin(), status.progress.end(), [&](const auto& known) {
    return known.id == e.peer && known.match > status.last_index;
  });
  // Happens only if Raft's promises are broken.
  if (beyond)
    return text(world.name(e.peer), " claims to have entries beyond the end of the log of ",
                world.name(e.node), ".");
  if (still_holds(world, e, status.first_index - 1))
    return "The follower already has the compacted entries, but a rejection made the leader go back to them.";
  const member::Member& peer = world.member(e.peer);
  if (peer.running() && peer.node().last_index() + 1 < status.first_index)
    return text(world.name(e.peer), " needs entry ", peer.node().last_index() + 1, ", which ",
                world.name(e.node), " has compacted away.");
  return "The entries that the follower needs have been compacted.";
}

// A request to stand for election cannot be taken back.
bool is_asked_to_stand(const sim::World& world, raft::NodeId leader, raft::NodeId peer) {
  return std::any_of(world.flights().begin(), world.flights().end(), [&](const auto& flight) {
    const raft::Message& message = flight.second.message;
    return message.type == raft::MessageType::MsgTimeoutNow && message.from == leader &&
           message.to == peer && flight.second.fate == sim::LossReason::None;
  });
}

std::string why_not_handed_over(const sim::World& world, const Around& around) {
  const raft::Event* after = around.after();
  if (after != nullptr && after->kind == RaftKind::TransferStarted)
    return text("It transfers leadership to ", world.name(after->peer), " instead.");
  if (around.anywhere(RaftKind::ConfigurationChanged)) return "That server is no longer a voter.";
  return sentence_of(world,
                     {around.follows(sim::Command::Kind::AbortTransfer) ? Reason::TransferAbortedByHand
                                                                        : Reason::TransferTimedOut});
}

// A leader that its own change has left without a vote stays until its successors know it (see raft::Config).
Told about_leaving(const sim::World& world, const raft::Event& e) {
  const bool alone = e.voters.size() == 1;
  const std::string successors =
      alone ? world.name(e.voters.front()) : text(e.needed, " of ", names(world, e.voters));
  return {text(world.name(e.node), " remains leader for now, but is no longer a voter."),
          text("It steps down once ", successors, alone ? " has" : " have", " entry ", e.entry.index,
               alone ? " and so knows" : " and so know", " that the change is committed.")};
}

Told about_left(const sim::World& world, const raft::Event& e) {
  std::string why = e.learner ? "It is a learner now." : "It has been removed.";
  if (e.peer != raft::kNone)
    why += text(" ", world.name(e.peer), " is told to start an election immediately (TimeoutNow).");
  return {text(world.name(e.node), " steps down as leader of term ", e.term, "."), why};
}

Told about_truncation(const sim::World& world, const raft::Event& e) {
  const bool leads = leads_term(world, e.peer, e.term);
  return {text(world.name(e.node), "'s log is overwritten from index ", e.entry.index, " on."),
          text("It did not know any of those entries to be committed, and ", world.name(e.peer), ", which ",
               leads ? "leads" : "led", " term ", e.term, ", ", leads ? "has" : "had",
               " conflicting entries there (§5.3).",
               has_just_halted(world, e.node) ? " It halts at once, so its disk may not have this change."
                                              : "")};
}

// Other changes of the term are too common to tell. One during a pre-vote surprises, because that starts no term.
Line about_higher_term(const sim::World& world, const Around& around, const raft::Event& e) {
  const std::string who = world.name(e.node);
  if (e.was_leader) {
    return Told{
        text(who, " steps down: a message from ", world.name(e.peer), " has term ", e.seen_term, "."),
        words_of(Grounds{Reason::HigherTerm}, world.config().names).explanation};
  }
  // A changed rule may also take a grant, or an equal term, for a higher term.
  const bool is_rejected =
      around.follows(raft::MessageType::MsgPreVoteResp) && around.cause()->message_reject;
  if (!is_rejected || e.message_type != raft::MessageType::MsgPreVoteResp || e.seen_term <= e.term)
    return std::nullopt;
  return Told{
      text(who, " adopts term ", e.seen_term, " from ", world.name(e.peer), "'s rejection of its PreVote."),
      text("It was in term ", e.term, ", and a rejection carries the current term of its sender.")};
}

Told about_lost_quorum(const sim::World& world, const sim::Event& event) {
  const raft::Event& e = event.raft;
  const std::string why =
      Around(world, event).follows(sim::Command::Kind::CheckQuorum)
          ? sentence_of(world, {Reason::NoQuorumSinceCheck})
      : world.config().of(e.node).check_quorum
          ? sentence_of(world, {Reason::NoQuorum})
          : "It is no longer a voter, and has not heard from a majority for an election timeout.";
  return {text(world.name(e.node), " steps down as leader of term ", e.term, "."), why};
}

Told about_win(const sim::World& world, const raft::Event& e) {
  std::string why = text("That is ",
                         quorum_text(world.member(e.node).status().conf_state,
                                     [&](raft::NodeId voter) { return contains(e.voters, voter); }),
                         ".");
  for (const raft::NodeId other : world.members()) {
    if (world.process(other) != sim::ProcessState::Running) continue;
    const raft::RawNode& core = world.member(other).node();
    if (core.role() == raft::Role::Leader && core.term() < e.term)
      why += text(" ", world.name(other), " has not heard of it, and still acts as the leader of term ",
                  core.term(), ".");
  }
  return {text(world.name(e.node), " wins term ", e.term, " with ",
               e.voters.size() == 1 ? "the vote" : "votes", " from ", names(world, e.voters), "."),
          text(why, " The winner's log ", past_extent_of_log(e.last), " at the election.")};
}

}  // namespace

Told about_snapshot_sent(const sim::World& world, raft::NodeId leader, raft::NodeId peer,
                         raft::Index index) {
  return {
      text(world.name(leader), " sends ", world.name(peer), " a snapshot through index ", index, "."),
      why_snapshot(world,
                   {.node = leader, .term = world.member(leader).status().hard_state.term, .peer = peer}) +
          about_other_transfer(world, leader, peer)};
}

Line about_raft(const sim::World& world, const Memory& memory, const sim::Event& event) {
  const raft::Event& e = event.raft;
  const std::string who = world.name(e.node);
  const Around around(world, event);
  switch (e.kind) {
    case RaftKind::BecamePreCandidate:
      return Told{
          text(who, " starts a pre-vote for term ", e.term + 1, "."),
          why_futile(world, e.node) + why_it_asks(world, around) + about_removal(world, memory, e.node)};
    case RaftKind::BecameCandidate:
      return Told{text(who, " starts an election for term ", e.term, "."),
                  why_futile(world, e.node) + why_it_stands(world, around, memory, e.node) +
                      (holds_vote_request(world, e.node) ? " Its RequestVote waits for the sync." : "") +
                      about_removal(world, memory, e.node)};
    case RaftKind::BecameLeader:
      return about_win(world, e);
    case RaftKind::MessageIgnored:
      if (e.message_type != raft::MessageType::MsgSnap || e.refusal != raft::Refusal::StaleTerm)
        return std::nullopt;
      return about_old_snapshot(world, e);
    case RaftKind::VoteRefused:
      return refused_vote(world, memory, event);
    case RaftKind::QuorumLost:
      return about_lost_quorum(world, event);
    case RaftKind::LeaderLeaves:
      return about_leaving(world, e);
    case RaftKind::LeaderLeft:
      return about_left(world, e);
    case RaftKind::HigherTermSeen:
      return about_higher_term(world, around, e);
    case RaftKind::LogTruncated:
      return about_truncation(world, e);
    case RaftKind::ProbeBack:
      return about_probe(world, memory, event);
    case RaftKind::CommitAdvanced:
      return about_commit(world, event);
    case RaftKind::ConfigurationChanged:
      return about_configuration(world, memory, e);
    case RaftKind::ConfChangeRefused:
      return about_refused_change(world, e);
    case RaftKind::SnapshotSent:
      return about_snapshot_sent(world, e.node, e.peer, e.entry.index);
    case RaftKind::SnapshotRestored:
      return about_snapshot_restored(world, memory, e);
    case RaftKind::TransferStarted:
      return Told{text(who, " starts transferring leadership to ", world.name(e.peer), "."),
                  text("It accepts no writes during the transfer. ", world.name(e.peer),
                       " gets TimeoutNow as soon as it has acknowledged the whole log.")};
    case RaftKind::TransferAborted:
      return Told{
          text(who, " aborts the leadership transfer to ", world.name(e.peer), "."),
          text(why_not_handed_over(world, around),
               is_asked_to_stand(world, e.node, e.peer)
                   ? text(" But ", world.name(e.peer), " may still get the TimeoutNow, which is in flight.")
                   : std::string())};
    default:
      return std::nullopt;
  }
}

}  // namespace raftarium::lab
