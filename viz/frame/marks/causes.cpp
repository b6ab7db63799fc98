// What set a step off: a message with the fields that counted, a timer, a client, the disk or an action.

#include <algorithm>
#include <array>

#include "base/text.h"
#include "lab/telling/message_words.h"
#include "lab/telling/rulebook.h"
#include "viz/frame/entry_words.h"
#include "viz/frame/frame.h"
#include "viz/frame/marks/harm.h"
#include "viz/frame/marks/step.h"

namespace raftarium::viz {
namespace {

using Cause = DecisionMark::Cause;

template <class Value>
void add_field(DecisionMark& mark, const char* name, const Value& value) {
  mark.fields.emplace_back(name, base::text(value));
}

void add_given_entry(const ReplayedStep& step, const raft::Entry& entry, DecisionMark& mark) {
  mark.entries.push_back(view_of_entry(entry, step.after.config()));
}

void add_append_fields(const ReplayedStep& step, const raft::Message& m, DecisionMark& mark) {
  constexpr std::size_t kMaxCarried = 2;
  add_field(mark, "prevLogIndex", m.index);
  add_field(mark, "prevLogTerm", m.log_term);
  if (step.find(raft::Rule::AppendCommit) != nullptr) add_field(mark, "leaderCommit", m.commit);
  if (m.entries.size() > kMaxCarried)
    return add_field(mark, "entries", base::text(m.index + 1, "–", m.index + m.entries.size()));
  for (const raft::Entry& entry : m.entries) add_given_entry(step, entry, mark);
}

// With the paper's names.
void add_message_fields(const ReplayedStep& step, const raft::Message& m, DecisionMark& mark) {
  using Type = raft::MessageType;
  if (!m.term.is_zero()) add_field(mark, "term", m.term);
  const bool is_stale = mark.change && !m.term.is_zero() && m.term < mark.change->before.hard_state.term;
  if (is_stale && mark.mistake.empty() && !raft::is_response(m.type)) return;  // nothing else is looked at
  switch (m.type) {
    case Type::MsgVote:
    case Type::MsgPreVote:
      add_field(mark, "lastLogTerm", m.log_term);
      return add_field(mark, "lastLogIndex", m.index);
    case Type::MsgVoteResp:
    case Type::MsgPreVoteResp:
      return add_field(mark, "voteGranted", m.reject ? "false" : "true");
    case Type::MsgApp:
      return add_append_fields(step, m, mark);
    case Type::MsgAppResp:
      if (step.find(raft::Rule::HigherTerm) != nullptr) return;
      add_field(mark, "success", m.reject ? "false" : "true");
      add_field(mark, "index", m.index);
      if (m.reject && step.after.config().uses(raft::DialectOption::FastBacktracking))
        add_field(mark, "may match through", m.reject_hint);
      return;
    case Type::MsgHeartbeat:
      return add_field(mark, "leaderCommit", m.commit);
    case Type::MsgSnap:
      add_field(mark, "lastIncludedIndex", m.snapshot->index);
      return add_field(mark, "lastIncludedTerm", m.snapshot->term);
    case Type::MsgReadIndexResp:
      return add_field(mark, "readIndex", m.index);
    default:
      return;
  }
}

void describe_loss(const sim::World& world, const sim::Event& lost, DecisionMark& mark) {
  mark.cause = Cause::Loss;
  mark.server = lost.node;
  mark.peer = lost.peer;
  mark.change.reset();
  mark.title = base::text(lab::paper_name(lost.apparent_type()), " from ", world.name(lost.node), " to ",
                          world.name(lost.peer));
  const bool has_healed =
      lost.loss == sim::LossReason::LinkCut && world.network().connected(lost.node, lost.peer);
  mark.gist = {base::text("The ", mark.title, " is lost."),
               has_healed ? "The link was cut when it was sent." : as_sentence(sim::describe(lost.loss))};
}

// The server's shape does not show that the change is new.
const char* tag_of_action(const sim::Command& command) {
  using Kind = sim::Command::Kind;
  const Kind kind = command.kind;
  if (kind == Kind::Crash && command.unsynced == member::Unsynced::Torn) return "loses power";
  return kind == Kind::Crash     ? "has just crashed"
         : kind == Kind::Pause   ? "has just paused"
         : kind == Kind::Resume  ? "resumes"
         : kind == Kind::HealAll ? "network healed"
                                 : "";
}

// A message that the user drops is shown like any other that is lost.
void describe_drop(const ReplayedStep& step, const sim::Command& drop, DecisionMark& mark) {
  const auto flight = step.before.flights().find(drop.message);
  if (flight == step.before.flights().end()) return;
  mark.cause = Cause::Loss;
  mark.message = flight->second.message;
  mark.server = mark.message->from;
  mark.peer = mark.message->to;
}

// The story has the words for actions and for what happens outside the core.
void describe_as_told(const ReplayedStep& step, DecisionMark& mark) {
  const lab::Records<lab::StoryLine> story = step.timeline.story(SIZE_MAX);
  const auto line = std::ranges::partition_point(story, [&](const lab::StoryLine& one) {
    return one.event < mark.event || (one.event == mark.event && one.time_us < mark.time_us);
  });
  if (line == story.end() || line->event != mark.event || line->time_us != mark.time_us) return;
  mark.title = kept_without_padding(line->what);
  mark.gist = {mark.title, line->why};
}

void describe_restart(const ReplayedStep& step, DecisionMark& mark) {
  const member::Member& member = step.after.member(mark.server);
  if (!member.running()) return;
  const raft::HardState state = member.status().hard_state;
  const raft::Index last = member.node().last_index();
  add_field(mark, mark.mistake.empty() ? "from its disk: currentTerm" : "currentTerm", state.term);
  add_field(mark, "votedFor", state.vote == raft::kNone ? "none" : step.after.name(state.vote));
  add_field(mark, "log", last.is_zero() ? "empty" : base::text("through ", last));
  if (!state.commit.is_zero()) add_field(mark, "commitIndex", state.commit);
  mark.has_restarted = mark.turns_on_vote = true;
  const bool is_blank = member.storage().is_blank() && !step.after.bends_rules();
  mark.gist.tag = is_blank ? "restarts: disk is empty" : "restarts";
  if (step.find(sim::Event::Kind::Recovered) != nullptr)
    mark.side_effects.push_back({"It has repaired its log."});  // the story says how
}

void describe_client(const ReplayedStep& step, const sim::Event& event, DecisionMark& mark) {
  const sim::Request& request = step.after.requests()[static_cast<std::size_t>(event.request - 1)];
  const std::string what = kept_without_padding(sim::describe(request));
  const bool is_answered =
      event.kind == sim::Event::Kind::RequestDone && request.state == sim::RequestState::Committed;
  mark.is_rejected = event.kind == sim::Event::Kind::RequestRefused;
  mark.cause = is_answered || mark.is_rejected ? Cause::Reply : Cause::Client;
  if (mark.is_rejected && request.refusal == raft::Refusal::NotLeader &&
      contains(step.after.members(), request.redirected_to))
    mark.redirects_to = request.redirected_to;
  mark.change.reset();
  mark.request = request.id;
  describe_as_told(step, mark);
  if (mark.title.empty()) mark.title = "A client's request: " + what;
  if (!is_answered) return;
  mark.server = request.answered_by;
  mark.title = step.after.name(mark.server) + " replies: " + mark.title;
  if (const raft::Index index = request.effect_index(); entry_in(step.after, mark.server, index))
    mark.cells.push_back({mark.server, index, index});
}

// The request that a server has taken from a client in this step; 0: none of the recent ones.
std::uint64_t taken_request(const ReplayedStep& step) {
  const sim::RequestList& before = step.before.requests();
  for (std::size_t i = before.size() - std::min(before.size(), kRequestsShown); i < before.size(); ++i) {
    if (before[i].read_in_start == 0 && step.after.requests()[i].read_in_start != 0) return before[i].id;
  }
  return 0;
}

// Steps without a message, by a rule that they apply. The first match counts.
struct OwnCause {
  raft::Rule rule;
  Cause cause;
  const char* title;        // after the server's name
  const char* period = "";  // a placeholder of rule_values.cpp
};
constexpr std::array<OwnCause, 12> kOwnCauses{{
    {raft::Rule::FollowerTimeout, Cause::Timer, "'s election timer runs out", "t1"},
    {raft::Rule::CandidateTimeout, Cause::Timer, "'s election timer runs out", "t1"},
    {raft::Rule::CheckQuorum, Cause::Timer, "'s CheckQuorum timer runs out", "t0"},
    {raft::Rule::ReadAfterCommit, Cause::Request, " gets a client's read"},
    {raft::Rule::LeaseRead, Cause::Request, " gets a client's read"},
    {raft::Rule::ClientWrite, Cause::Request, " gets a client's write"},
    {raft::Rule::Forward, Cause::Request, " gets a client's request"},
    {raft::Rule::AbortTransfer, Cause::Timer, "'s transfer timer runs out"},
    {raft::Rule::Persist, Cause::Other, "'s disk has synced"},
    {raft::Rule::CountOwnEntries, Cause::Other, "'s disk has synced"},
    {raft::Rule::SendHeartbeats, Cause::Timer, "'s heartbeat timer runs out"},
    {raft::Rule::Apply, Cause::Other, "'s state machine catches up"},
}};

// A move that stands in for time is shown like the step that time would have brought.
const sim::Event& first_cause(const ReplayedStep& step) {
  const std::vector<sim::Event>& events = step.after.events();
  const sim::Event& first = events.front();
  const bool is_shown_by_effect = first.kind == sim::Event::Kind::Acted && events.size() > 1 &&
                                  sim::stands_in_for_time(*first.command) &&
                                  first.command->kind != sim::Command::Kind::Retry;
  return events[is_shown_by_effect ? 1 : 0];
}

// Returns false if the core has decided nothing.
bool describe_own_cause(const ReplayedStep& step, DecisionMark& mark) {
  if (step.decisions.empty()) return false;
  mark.title = step.after.name(mark.server);
  if (step.find(sim::Event::Kind::Delivered) != nullptr) {
    mark.title += " handles several messages";
    return true;
  }
  // A sync may let reads and writes go on that came earlier.
  const sim::Command* action = step.after.events().front().command.get();
  const bool is_sync_due = step.before.sync_ends_us(mark.server) == mark.time_us ||
                           (action != nullptr && action->kind == sim::Command::Kind::FinishSync);
  const bool has_synced = is_sync_due && step.find(raft::Rule::Persist) != nullptr;
  for (const OwnCause& row : kOwnCauses) {
    const raft::Decision* decision = step.find(row.rule);
    if (decision == nullptr || (has_synced && row.cause == Cause::Request)) continue;
    mark.cause = row.cause;
    mark.title += is_membership_change(step, *decision) ? " proposes a membership change" : row.title;
    if (*row.period != '\0')
      add_field(mark, "timeout", lab::placeholder_value(row.period, *decision, step.after.config()));
    break;
  }
  return true;
}

}  // namespace

void add_cause(const ReplayedStep& step, DecisionMark& mark) {
  using Kind = sim::Event::Kind;
  const sim::World& world = step.after;
  const sim::Event& first = first_cause(step);
  const sim::Command* action = world.events().front().command.get();
  mark.request = taken_request(step);
  if (action != nullptr && sim::is_about_client(*action) && first.kind != Kind::ActRefused)
    mark.request = std::max(action->request, action->reply);
  const bool is_decided =
      first.kind == Kind::Acted && sim::stands_in_for_time(*first.command) && !step.decisions.empty();
  if ((first.kind == Kind::Acted && !is_decided) || first.kind == Kind::ActRefused) {
    describe_as_told(step, mark);
    if (first.kind == Kind::Acted && first.command->kind == sim::Command::Kind::Restart &&
        mark.server != raft::kNone)
      describe_restart(step, mark);
    if (first.kind == Kind::Acted && mark.gist.tag.empty()) mark.gist.tag = tag_of_action(*first.command);
    if (first.kind == Kind::Acted && first.command->kind == sim::Command::Kind::Drop)
      describe_drop(step, *first.command, mark);
    if (step.find(Kind::RequestSent) != nullptr && step.decisions.empty()) mark.cause = Cause::Client;
    if (first.kind == Kind::Acted && mark.request != 0 && sim::is_about_client(*action))
      mark.cause =
          action->kind == sim::Command::Kind::Deliver && world.process(mark.server) == Process::Running
              ? Cause::Request
              : Cause::Client;
  } else if (step.message != nullptr) {
    mark.cause = Cause::Message;
    mark.peer = step.message->from;
    mark.message = *step.message;
    mark.is_ignored = std::ranges::any_of(world.events(), [](const sim::Event& one) {
      return one.raft.kind == raft::Event::Kind::MessageIgnored ||
             one.raft.refusal == raft::Refusal::LeaderLease;
    });
    mark.title = base::text(world.name(mark.server), " gets ", world.name(mark.peer), "'s ",
                            lab::paper_name(raft::apparent_type(*step.message)));
    add_message_fields(step, *step.message, mark);
  } else if (describe_own_cause(step, mark)) {
    return;
  } else if (first.request != 0) {
    describe_client(step, first, mark);
  } else if (first.kind == Kind::Lost) {
    describe_loss(world, first, mark);
    if (action != nullptr) describe_drop(step, *action, mark);
  } else if (first.kind == Kind::SnapshotPart) {
    mark.cause = Cause::Message;
    mark.peer = first.peer;
    mark.title = base::text(world.name(mark.server), " gets part ", first.part, " of ", first.parts,
                            " of a snapshot");
    mark.gist = {mark.title + '.', "It waits for the rest."};
  } else if (first.kind == Kind::Sent) {
    mark.title = base::text(world.name(first.node), " sends its ", lab::paper_name(first.apparent_type()));
  } else if (first.raft.kind == raft::Event::Kind::ProposalRefused ||
             first.raft.kind == raft::Event::Kind::ReadHeld) {
    mark.cause = Cause::Request;
    mark.title = world.name(first.node) + " gets a client's request";
  } else {
    describe_as_told(step, mark);
  }
  if (mark.title.empty()) mark.title = sim::describe(first, world.config().names);
}

}  // namespace raftarium::viz
