#include "viz/frame/consequence.h"

#include <algorithm>

#include "viz/frame/find.h"
#include "viz/frame/quorum.h"

namespace raftarium::viz {
namespace {

constexpr FollowUpQuestion kAskWrite{"What happens to a write?", "life-of-a-write"};
constexpr FollowUpQuestion kAskTimeout{"What does a timeout mean?", "unknown-outcome"};
constexpr FollowUpQuestion kAskMajority{"Why a majority?", "why-a-majority"};
constexpr FollowUpQuestion kAskElection{"How is a leader elected?", "election"};
constexpr FollowUpQuestion kAskTwoLeaders{"Can there be two leaders?", "two-leaders"};
constexpr FollowUpQuestion kAskStepDown{"When does a leader step down?", "higher-term"};
constexpr FollowUpQuestion kAskCatchUp{"How does a server catch up?", "follower-crashes"};

const lab::ActionMark* latest_action(const Frame& frame) {
  const lab::ActionMark* last = nullptr;
  if (!frame.actions) return last;
  for (const lab::ActionMark& one : *frame.actions) {
    const bool is_past = one.state == lab::ActionMark::State::Done && one.time_us <= frame.time_us;
    if (is_past && (last == nullptr || last->time_us <= one.time_us)) last = &one;
  }
  return last;
}

Words reach_of_leader(const Frame& frame, const MemberView& leader) {
  return Words(verb_of_reach(frame, leader)) + (leader.leads_minority ? " only " : " ") +
         in_words(reached_by(frame, leader)) + " voters";
}

// `deposed`: a leader that a majority has left behind, or null.
Consequence consequence_of_write(const Frame& frame, const RequestView& write, const MemberView* deposed) {
  const Words subject = Words("The ") + write.text;
  const MemberView* server = find_member(frame, write.node);
  if (write.status == sim::RequestState::Refused) return {subject + " was refused.", kAskWrite};
  if (write.status == sim::RequestState::Unknown)
    return {subject + " got no result, so its client does not know the outcome.", kAskTimeout};
  // A write has its index once it is committed, while the reply may still be on its way.
  const bool waits = write.open && write.index.is_zero();
  if (waits && server != nullptr && server->leads_minority)
    return {
        subject + " waits: " + server_name(frame, server->id) + " " + reach_of_leader(frame, *server) + ".",
        kAskMajority};
  if (waits) return {subject + " is under way, and needs a majority of the servers.", kAskWrite};
  if (deposed == nullptr) return {subject + " is committed: a majority has stored it.", kAskWrite};
  return {subject + " is committed, while the old leader " + server_name(frame, deposed->id) +
              " still thinks that it leads.",
          kAskTwoLeaders};
}

// For a cluster that has a working leader, or can elect one.
Consequence consequence_of_fault(const Frame& frame, const lab::ActionMark& last,
                                 const MemberView* leader) {
  using Kind = sim::Command::Kind;
  const Kind kind = last.action.command.kind;
  const MemberView* hit = nullptr;  // the action itself may only say "the leader"
  for (const lab::Mark& mark : frame.marks) {
    const bool is_of_process = mark.kind == lab::Mark::Kind::Crash || mark.kind == lab::Mark::Kind::Restart;
    if (is_of_process && mark.time_us == last.time_us) hit = find_member(frame, mark.node);
  }
  const bool is_down = hit != nullptr && kind == Kind::Crash && hit->process == Process::Crashed;
  const bool is_back = hit != nullptr && kind == Kind::Restart && hit->process == Process::Running;
  const bool is_healed =
      kind == Kind::HealAll &&
      std::none_of(frame.links.begin(), frame.links.end(), [](const LinkView& link) { return link.cut; });
  Words cause = frame.islands.size() > 1 ? "The network is split, and " : "Now ";
  if (is_healed) cause = "The network is healed, and ";
  if (is_down || is_back)
    cause = server_name(frame, hit->id) + (is_down ? " has crashed, and " : " has restarted, and ");
  if (leader == nullptr) return {cause + "the servers have to elect a leader.", kAskElection};
  const Words name = server_name(frame, leader->id);
  if (is_back && hit != leader) {
    if (!reaches(frame, leader->id, hit->id))
      return {cause + "is cut off from the leader " + name + ".", kAskCatchUp};
    const bool matches = hit->status.last_index == leader->status.last_index &&
                         hit->status.last_term == leader->status.last_term;
    return {cause + "its log " + (matches ? "matches" : "does not yet match") + " that of the leader " +
                name + ".",
            kAskCatchUp};
  }
  const Words term = digits(leader->status.hard_state.term.value());
  if (is_healed) return {cause + name + " is the only running leader, in term " + term + ".", kAskStepDown};
  return {
      cause + name + " leads term " + term + ": it " + reach_of_leader(frame, *leader) + ", a majority.",
      kAskElection};
}

}  // namespace

Consequence consequence_in(const Frame& frame) {
  const lab::ActionMark* last = latest_action(frame);
  if (last == nullptr || frame.violations > 0 || frame.bends_rules ||
      (frame.cluster && frame.cluster->bugs.any()))
    return {};
  const MemberView* leader = current_leader(frame);
  const MemberView* deposed = nullptr;
  bool has_majority = false;
  for (const MemberView& member : frame.members) {
    if (is_leader(member) && (&member != leader || is_deposed(frame, member))) deposed = &member;
    if (member.process == Process::Running && reached_by(frame, member).decides()) has_majority = true;
  }
  if (!has_majority)
    return {"No running server reaches a majority, so no new write can commit.", kAskMajority};
  for (auto write = frame.requests.rbegin(); write != frame.requests.rend(); ++write) {
    if (last->action.command.kind != sim::Command::Kind::Put || write->sent_us != last->time_us) break;
    if (deposed != nullptr && deposed->id == write->node) break;  // the old leader is the news
    if (!write->read) return consequence_of_write(frame, *write, deposed);
  }
  if (deposed != nullptr) {
    const bool are_two = std::count_if(frame.members.begin(), frame.members.end(), is_leader) == 2;
    return {(are_two ? "Two leaders? " : "") + server_name(frame, deposed->id) +
                " still leads the old term " + digits(deposed->status.hard_state.term.value()) +
                ", but cannot commit a new write.",
            kAskTwoLeaders};
  }
  if (leader != nullptr && leader->leads_minority) {
    return {server_name(frame, leader->id) + " still leads, but " + reach_of_leader(frame, *leader) +
                ", so it cannot commit a new write.",
            kAskMajority};
  }
  return consequence_of_fault(frame, *last, leader);
}

}  // namespace raftarium::viz
