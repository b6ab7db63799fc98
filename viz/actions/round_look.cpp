#include "viz/actions/round_look.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "viz/frame/conflicts.h"
#include "viz/frame/marks/decision.h"

namespace raftarium::viz {
namespace {

// The engine cannot lack terms. With the same one everywhere, no colour and no comparison gives them away.
constexpr raft::Term kOnlyTerm{1};

void level_terms(std::vector<EntryView>& entries) {
  for (EntryView& entry : entries) {
    entry.term = kOnlyTerm;
    entry.shows_term = false;
  }
}

void level_terms(Frame& frame, DecisionMark& mark) {
  frame.shows_terms = false;
  for (MemberView& member : frame.members) {
    member.status.hard_state.term = member.status.last_term = kOnlyTerm;
    member.known.term = false;
    level_terms(member.entries);
    level_terms(member.harm.lost);
    level_terms(member.past.ghosts);
  }
  for (MessageView& view : frame.messages) view.message.term = kOnlyTerm;
  for (lab::LeaderTerm& leader : frame.leaders) leader.term = kOnlyTerm;
  if (mark.message) mark.message->term = kOnlyTerm;
  if (mark.change) mark.change->before.hard_state.term = mark.change->after.hard_state.term = kOnlyTerm;
  mark.comparison.clear();
}

bool is_uninvented(const lab::HiddenParts& hidden, const raft::Message& message) {
  using Type = raft::MessageType;
  const Type type = raft::apparent_type(message);
  return (hidden.votes && (type == Type::MsgVote || type == Type::MsgVoteResp)) ||
         (hidden.timers && (type == Type::MsgHeartbeat || type == Type::MsgHeartbeatResp));
}

bool is_on_running_server(const Frame& frame, const EntryView& entry) {
  return std::ranges::any_of(frame.members, [&](const MemberView& member) {
    const EntryView* own = entry_at(member, entry.index);
    return member.process == Process::Running && own != nullptr && same_entry(*own, entry);
  });
}

}  // namespace

void hide_uninvented(const lab::HiddenParts& hidden, Frame& frame) {
  DecisionMark mark = frame.decision ? *frame.decision : DecisionMark();
  // In a round, only a client's write is "confirmed".
  if (mark.counted == Counted::Copies) mark.tally_title = "copies counted";
  // Notes of harm name Raft's properties. The step's sentence says the same in the reader's words.
  for (MemberView& member : frame.members) {
    member.harm.note.clear();
    // A struck entry under a log that never had it would seem to have been there.
    if (member.past.ghosts.empty() && std::string_view(member.harm.how) == "missing")
      member.harm.lost.clear();
    // A write is not lost while a running server has it. The struck entry says what became of this copy.
    if (!member.past.ghosts.empty() && std::string_view(member.harm.how) == "lost" &&
        std::ranges::all_of(member.harm.lost,
                            [&](const EntryView& entry) { return is_on_running_server(frame, entry); }))
      member.harm.lost.clear();
    if (hidden.votes) member.status.hard_state.vote = raft::kNone;
    member.known.timer = member.known.timer && !hidden.timers;
  }
  std::erase_if(frame.messages,
                [&](const MessageView& view) { return is_uninvented(hidden, view.message); });
  if (hidden.votes) {
    frame.leaders.clear();
    mark.gist.tag.clear();
    mark.turns_on_vote = false;
    if (mark.counted == Counted::Votes) mark.tally = {};
  }
  if (mark.message && is_uninvented(hidden, *mark.message)) mark.cause = DecisionMark::Cause::Other;
  if (hidden.terms) level_terms(frame, mark);
  if (frame.decision) frame.decision = std::make_shared<const DecisionMark>(std::move(mark));
}

}  // namespace raftarium::viz
