// Sentences about single messages: what an action does to one, which ones are lost, and which raise a term.

#include <algorithm>
#include <string>

#include "base/text.h"
#include "narration_facts.h"

namespace raftarium::lab::facts {

namespace {

using Kind = sim::Command::Kind;
using Type = raft::MessageType;

// How a reader tells the kinds of messages apart. The receiver's name replaces the #.
std::string words_for(Type type, bool rejects, raft::Index index) {
  if (rejects && index.is_zero() && (type == Type::MsgAppResp || type == Type::MsgHeartbeatResp))
    return "rejection of #'s old term";
  switch (type) {
    case Type::MsgApp:
      return "AppendEntries to #";
    case Type::MsgAppResp:
      return rejects ? "rejection of #'s AppendEntries" : "reply to #'s AppendEntries";
    case Type::MsgVote:
      return "RequestVote to #";
    case Type::MsgVoteResp:
      return rejects ? "rejection of #'s RequestVote" : "vote for #";
    case Type::MsgPreVote:
      return "PreVote to #";
    case Type::MsgPreVoteResp:
      return rejects ? "rejection of #'s PreVote" : "pre-vote for #";
    case Type::MsgHeartbeat:
      return "heartbeat to #";
    case Type::MsgHeartbeatResp:
      return rejects ? "rejection of #'s heartbeat" : "reply to #'s heartbeat";
    case Type::MsgSnap:
      return "InstallSnapshot to #";
    case Type::MsgProp:
      return "forwarded proposal to #";
    case Type::MsgReadIndex:
      return "ReadIndex request to #";
    case Type::MsgReadIndexResp:
      return "reply to #'s ReadIndex request";
    case Type::MsgTransferLeader:
      return "leadership transfer request to #";
    case Type::MsgTimeoutNow:
      return "TimeoutNow to #";
    default:
      return "#";
  }
}

// True if the sentence names the sender, the kind and the receiver of this message.
bool names(const Said& s, NodeId from, NodeId to, Type type, bool rejects, raft::Index index) {
  std::string words = words_for(type, rejects, index);
  words.replace(words.find('#'), 1, base::text("S", to.value()));
  return s.who() == from && s.words.text.front() == words;
}

const sim::Command& action(const Said& s) { return *s.after.events().front().command; }

template <Kind kind>
bool names_its_message(const Said& s) {
  if (!acted(s.after, kind)) return false;
  const raft::Message& message = s.before.flights().at(action(s).message).message;
  return names(s, message.from, message.to, raft::apparent_type(message), message.reject, message.index);
}

bool is_lost(const Said& s) {
  return std::ranges::any_of(s.after.events(), [&](const sim::Event& e) {
    return e.kind == sim::Event::Kind::Lost &&
           names(s, e.node, e.peer, e.apparent_type(), e.message_reject, e.message_index);
  });
}

enum class Fate : std::uint8_t { Arrives, Waits, Lost };

// Plays a copy of the world to the end of this instant, to see what becomes of the action's message.
Fate fate_of(const Said& s) {
  const std::uint64_t id = action(s).message;
  sim::World world = s.after;
  while (world.flights().contains(id) && world.next_due_us() <= s.after.now_us()) {
    const sim::Flight due = world.flights().at(id);
    world.step();
    // The next action may hold back or drop a message that was about to arrive.
    const bool is_stopped = (acted(world, Kind::Delay) || acted(world, Kind::Drop)) &&
                            world.events().front().command->message == id;
    if (is_stopped && due.deliver_us <= world.now_us())
      return due.fate == sim::LossReason::None ? Fate::Arrives : Fate::Lost;
  }
  if (const auto flight = world.flights().find(id); flight != world.flights().end()) {
    const NodeId to = flight->second.message.to;
    const bool is_queued = flight->second.deliver_us <= world.now_us() && world.backlog(to) > 0 &&
                           passes(world, flight->second.message.from, to);
    return is_queued ? Fate::Arrives : Fate::Waits;
  }
  const bool lost = std::ranges::any_of(world.events(), [&](const sim::Event& e) {
    return e.kind == sim::Event::Kind::Lost && e.message_id == id;
  });
  return lost ? Fate::Lost : Fate::Arrives;
}

// True if such a message has reached the line's member in this step.
bool has_delivered(const Said& s, NodeId from, const std::function<bool(const sim::Event&)>& is) {
  return std::ranges::any_of(s.after.events(), [&](const sim::Event& e) {
    return e.kind == sim::Event::Kind::Delivered && e.node == s.line.node && e.peer == from && is(e);
  });
}

bool learns_commit(const Said& s) {
  const auto is_of_election = [](const sim::Event& e) {
    return e.message_type == Type::MsgVote || e.message_type == Type::MsgVoteResp ||
           e.message_type == Type::MsgPreVote || e.message_type == Type::MsgPreVoteResp;
  };
  return has_delivered(s, s.who(1), is_of_election) &&
         status(s.before, s.who()).hard_state.commit.value() < s.n() &&
         (ended(s, s.who()) || status(s.after, s.who()).hard_state.commit.value() >= s.n());
}

bool commits_change(const Said& s) {
  if (ended(s, s.line.node)) return true;
  const raft::Status now = status(s.after, s.line.node);
  const raft::Index first = status(s.before, s.line.node).hard_state.commit + 1;
  if (first < now.first_index) return true;  // compacted since
  const auto read =
      s.after.member(s.line.node).node().entries(first, now.hard_state.commit + 1, raft::kNoLimit);
  return std::ranges::any_of(
      read.entries, [](const raft::Entry& entry) { return entry.type != raft::EntryType::Normal; });
}

constexpr Sentence kMessages[] = {
    {"{S} steps down: a message from {S} has term {n}.",
     [](const Said& s) {
       return (role(s.before, s.who()) == raft::Role::Leader || caught_up(s, s.who())) &&
              term(s.before, s.who()).value() < s.n() &&
              (term(s.after, s.who()).value() >= s.n() || ended(s, s.who())) &&
              has_delivered(
                  s, s.who(1),
                  [&](const sim::Event& e) {
                    return was_coming(s.before, e.message_type, e.peer, e.node,
                                      [&](const raft::Message& m) { return m.term.value() == s.n(); });
                  });
     }},
    {"{S} learns from {S}'s {*} that entry {n} is committed.", learns_commit},
    {"The newly committed entries include a configuration change.", commits_change},
    {"It has counted {*} that {S&} granted for the previous term, not for this one.",
     [](const Said& s) {
       const Nodes& late = s.words.lists.front();
       return s.after.config().version < 8 &&
              std::ranges::all_of(

                  late, [&](NodeId voter) { return has_pre_voted(s, voter, s.line.term.value() - 1); });
     }},
    {"{S}'s {*} is lost.", is_lost},
    {"It was dropped on purpose.",
     [](const Said& s) {
       return acted(s.after, Kind::Drop) && !s.after.flights().contains(action(s).message);
     }},
    {"{S}'s {*} is delayed by {t}.",
     [](const Said& s) {
       return names_its_message<Kind::Delay>(s) && action(s).delay_us == s.words.time.front();
     }},
    {"A copy of {S}'s {*} is sent.", names_its_message<Kind::Duplicate>},
    {"Networks duplicate messages, and Raft must tolerate it.",
     [](const Said& s) { return acted(s.after, Kind::Duplicate); }},
    {"{S}'s {*} is expedited.", names_its_message<Kind::Deliver>},
    {"That message is {S}'s {*}.",
     [](const Said& s) {
       const raft::Message& message = s.after.flights().at(action(s).message).message;
       return names(s, message.from, message.to, raft::apparent_type(message), message.reject,
                    message.index);
     }},
    {"It will still be lost.", [](const Said& s) { return fate_of(s) == Fate::Lost; }},
    {"It still has to wait in the link's queue.",
     [](const Said& s) { return fate_of(s) != Fate::Arrives; }},
    {"{S} adopts term {n} from {S}'s rejection of its PreVote.",
     [](const Said& s) {
       const auto is_it = [&](const raft::Message& reply) {
         return reply.reject && reply.term.value() == s.n();
       };
       return was_coming(s.before, Type::MsgPreVoteResp, s.who(1), s.who(), is_it) &&
              s.line.term.value() == s.n() && term(s.before, s.who()).value() < s.n() &&
              (term(s.after, s.who()).value() >= s.n() || ended(s, s.who()));
     }},
    {"It was in term {n}, and a rejection carries the current term of its sender.",
     [](const Said& s) {
       return term(s.before, s.line.node).value() == s.n() || caught_up(s, s.line.node);
     }},
};

}  // namespace

std::span<const Sentence> of_messages() { return kMessages; }

bool has_pre_voted(const Said& s, NodeId voter, std::uint64_t for_term) {
  const auto terms = s.past.pre_votes.find({voter, s.line.node});
  return terms != s.past.pre_votes.end() && terms->second.contains(for_term);
}

}  // namespace raftarium::lab::facts
