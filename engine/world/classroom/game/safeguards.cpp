// What saved the cluster from a dangerous mistake. Each sentence stands behind the test of the facts that it states.

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "classroom/game/mistakes.h"

namespace raftarium::classroom {

namespace {

class Safeguards {
 public:
  // `after`: one step later than `before`, when the player has handled the message as chosen.
  Safeguards(const sim::World& before, const sim::World& after, const DecisionPoint& point)
      : before_(before),
        after_(after),
        point_(point),
        you_(point.message.to),
        sender_(point.message.from),
        voters_(point.before.conf_state.voters.begin(), point.before.conf_state.voters.end()),
        now_(status(you_)) {}

  // Returns an empty text if nothing protects against the mistake.
  std::string against(MistakeKind kind) const {
    if (const char* limit = text_of(kind).limit)
      return base::text("The simulated server ", limit, ", whatever you answer.");
    if (point_.kind == DecisionPoint::Kind::VoteRequest) return of_vote();
    if (point_.kind == DecisionPoint::Kind::VoteReply) return of_leader(you_);
    if (point_.kind == DecisionPoint::Kind::AppendReply) return of_commit();
    if (now_.soft_state.role != raft::Role::Follower)
      return "Only a follower accepts entries, so your server ignored the request.";
    switch (kind) {
      case MistakeKind::DeletesNeedlessly:
        return of_deletion();
      case MistakeKind::CommitsUnconfirmed:
      case MistakeKind::CommitsBeforeLeader:
        return of_commit();
      case MistakeKind::AcceptsOldLeader:
        return both(both(of_reply(), of_deletion()),
                    has_committed() ? of_commit() : "You applied nothing.");
      default:
        return both(of_reply(), has_committed() ? of_commit() : "You applied no entry, so none was wrong.");
    }
  }

 private:
  using Index = raft::Index;
  using NodeId = raft::NodeId;

  static std::string both(const std::string& first, const std::string& second) {
    return first.empty() || second.empty() ? "" : first + ' ' + second;
  }

  // Its term is 0 if the server has no entry there.
  static raft::EntryId entry_of(const sim::World& world, NodeId server, Index index) {
    const member::Member& member = world.member(server);
    if (index < member.status().first_index)
      return {world.checkers().committed_term(index).value_or(raft::Term()), index};
    return {(member.running() ? member.node().term_of(index) : member.storage().term(index)).term, index};
  }

  raft::Status status(NodeId server) const { return after_.member(server).status(); }
  bool has(NodeId server, raft::EntryId entry) const {
    return !entry.term.is_zero() && entry_of(after_, server, entry.index) == entry;
  }
  bool has_committed() const { return now_.hard_state.commit > point_.before.hard_state.commit; }
  bool is(NodeId server, raft::Role role, raft::Term term) const {
    const member::Member& member = after_.member(server);
    return member.running() && member.node().role() == role && member.node().term() == term;
  }

  template <class Test>
  std::size_t count(const Test& test) const {
    return static_cast<std::size_t>(std::ranges::count_if(voters_, test));
  }

  // True for the newest leader, and for a server whose log a majority would vote for (§5.4.1).
  bool can_lead(NodeId server) const {
    const auto end_of = [&](NodeId one) {
      return std::pair(status(one).last_term, status(one).last_index);
    };
    return server == after_.leader() ||
           count([&](NodeId voter) { return end_of(server) >= end_of(voter); }) > voters_.size() / 2;
  }

  // Why no leader will overwrite `entry`.
  std::string of_entry(raft::EntryId entry) const {
    if (count([&](NodeId one) { return !has(one, entry) && can_lead(one); }) > 0) return {};
    const std::size_t copies = count([&](NodeId one) { return has(one, entry); });
    if (copies == voters_.size())
      return base::text("Every server has entry ", entry.index, ", so no leader will overwrite it.");
    return base::text("Entry ", entry.index, " is on ", copies, " of ", voters_.size(),
                      " servers, and no server without it can win an election.");
  }

  // Why it does no harm if `server` leads the player's term.
  std::string of_leader(NodeId server) const {
    const raft::Term term = now_.hard_state.term;
    if (count([&](NodeId one) { return status(one).hard_state.term > term; }) > voters_.size() / 2)
      return base::text("A majority has left term ", term,
                        ", so a leader of that term can commit nothing.");
    const auto is_rival = [&](NodeId one) {
      return one != server && (is(one, raft::Role::Leader, term) || is(one, raft::Role::Candidate, term));
    };
    const auto has_committed_more = [&](NodeId one) {
      const Index commit = status(one).hard_state.commit;
      return !commit.is_zero() && !has(server, entry_of(after_, one, commit));
    };
    if (count(is_rival) + count(has_committed_more) > 0) return {};
    return base::text(server == you_ ? "You have" : after_.name(server) + " has", " no rival in term ",
                      term, ", and no committed entry is missing from ", server == you_ ? "your" : "its",
                      " log.");
  }

  // Why the sender does not count the player's reply.
  std::string of_terms() const {
    const raft::Term mine = now_.hard_state.term;
    const raft::Term theirs = status(sender_).hard_state.term;
    const std::string name = after_.name(sender_);
    if (!after_.member(sender_).running()) return name + " is down, so it does not count your reply.";
    if (mine == theirs) return {};
    return base::text("Your reply carries term ", mine, ", and ", name, " is in term ", theirs, ", so ",
                      name, mine < theirs ? " ignores it." : " adopts your term instead of counting it.");
  }

  std::string of_vote() const {
    if (std::string why = of_terms(); !why.empty()) return why;
    if (is(sender_, raft::Role::Candidate, now_.hard_state.term)) return of_leader(sender_);
    return after_.name(sender_) + " is no longer a candidate, so it does not count your vote.";
  }

  // Why it does no harm that the player confirms entries that it may not have.
  std::string of_reply() const {
    if (std::string why = of_terms(); !why.empty()) return why;
    const std::string name = after_.name(sender_);
    if (!is(sender_, raft::Role::Leader, now_.hard_state.term))
      return name + " no longer leads, so it does not count your reply.";
    const Index confirmed = point_.message.index + point_.message.entries.size();
    if (status(sender_).hard_state.commit >= confirmed)
      return base::text(name, " had already committed entry ", confirmed,
                        ", so it did not rely on your copy.");
    const raft::EntryId entry = entry_of(after_, sender_, confirmed);
    if (entry.term == now_.hard_state.term) return of_entry(entry);
    return base::text("Entry ", confirmed, " is of an earlier term, so ", name,
                      " does not commit it by counting your copy.");
  }

  std::string of_deletion() const {
    const auto old_entry = [&](Index index) { return entry_of(before_, you_, index); };
    const Index last = point_.before.last_index;
    Index first = point_.unconfirmed;
    while (first <= last && has(you_, old_entry(first))) ++first;
    if (first > last) {
      if (point_.unconfirmed > last || last > point_.before.hard_state.commit)
        return "Your log lost no entry.";
      return base::text("Your log is committed through entry ", last,
                        ", and the simulated server never deletes a committed entry.");
    }
    const NodeId leader = after_.leader();
    if (leader == raft::kNone || status(leader).hard_state.term < old_entry(last).term ||
        has(leader, old_entry(first)))
      return of_entry(old_entry(last));
    return base::text("The leader ", after_.name(leader), " does not have the entry ", first,
                      " that you deleted, so it was never committed.");
  }

  std::string of_commit() const {
    const Index commit = now_.hard_state.commit;
    if (commit == now_.last_index && std::cmp_equal(commit.value(), point_.right.commit) &&
        point_.message.commit > commit)
      return base::text("Your log ends at index ", commit, ", so it had no unconfirmed entry to apply.");
    if (has_committed()) return of_entry(entry_of(after_, you_, commit));
    return base::text("The simulated server found nothing new in this message, and left commitIndex at ",
                      commit, ".");
  }

  const sim::World& before_;
  const sim::World& after_;
  const DecisionPoint& point_;
  NodeId you_;
  NodeId sender_;
  std::vector<NodeId> voters_;
  raft::Status now_;  // of the player, after the message
};

}  // namespace

std::string what_saved(const sim::World& world, const DecisionPoint& point, const sim::Choice& choice) {
  sim::World after = world;
  if (!after.apply(enforced(point, choice))) return {};
  after.step();
  if (!after.violations().empty()) return {};
  const Safeguards safeguards(world, after, point);
  std::string all;
  for (const MistakeKind kind : mistakes_in(point, choice)) {
    const std::string fact = is_dangerous(kind) ? safeguards.against(kind) : "";
    if (fact.empty()) break;
    if (!all.contains(fact)) all += (all.empty() ? "" : " ") + fact;
  }
  return all;
}

}  // namespace raftarium::classroom
