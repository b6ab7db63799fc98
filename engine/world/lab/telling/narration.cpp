#include "lab/telling/narration.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "base/duration.h"
#include "base/text.h"
#include "kv/store.h"
#include "lab/telling/action_words.h"
#include "lab/telling/narration_mistakes.h"
#include "lab/telling/narration_parts.h"
#include "lab/telling/rules.h"
#include "sim/attempts.h"

namespace raftarium::lab {

namespace {

using base::text;
using RaftKind = raft::Event::Kind;

// Whether `event`, which belongs to the last step, is the first loss because of a full network.
bool is_first_turned_away(const sim::World& world, const sim::Event& event) {
  const auto& events = world.events();
  const auto is_one = [](const sim::Event& e) {
    return e.kind == sim::Event::Kind::Lost && e.loss == sim::LossReason::NetworkFull;
  };
  const auto first = std::find_if(events.begin(), events.end(), is_one);
  const auto now = std::count_if(first, events.end(), is_one);
  return &*first == &event && world.faults().of(sim::Fault::NetworkFull) == static_cast<std::uint64_t>(now);
}

std::string entry_of_write(const sim::Request& write) {
  if (write.effect_index() == write.index) return text("It is entry ", write.index, " of the log");
  return text("It took effect as entry ", write.effect_index(), " of the log. Entry ", write.index,
              " is a retry that changed nothing");
}

// Without a session, the store may reject a retry although an earlier attempt has succeeded. Only a replay of the whole
// log shows that. Its length is bounded, so that a run with many retries takes linear time.
std::string about_earlier_attempts(const sim::World& world, const sim::Request& write) {
  constexpr std::uint64_t kMaxReplayed = 1000;
  constexpr const char* kUnknown =
      " That entry is a retry without a session, so an earlier attempt may have taken effect.";
  if (!write.no_session || !write.in_doubt) return "";
  const member::Member& member = world.member(write.answered_by);
  if (!member.running() || member.node().first_index().value() > 1 ||
      member.node().last_index() < write.index || write.index.value() > kMaxReplayed)
    return kUnknown;
  kv::Store store;
  const auto log = member.node().entries(raft::Index(1), write.index, raft::kNoLimit);
  for (const raft::Entry& entry : log.entries) {
    if (entry.type != raft::EntryType::Normal || entry.data.empty()) continue;
    const auto command = kv::decode(entry.data);
    if (!command.ok()) continue;
    const kv::Outcome outcome = store.apply(entry.index.value(), *command);
    if (outcome.succeeded && outcome.refusal == kv::Refusal::None &&
        sim::are_attempts_of_one_request(command->client, write.command.client))
      return text(" That entry is a retry without a session: an earlier attempt took effect as entry ",
                  entry.index, ".");
  }
  return "";
}

std::string about_reply(const sim::World& world, const sim::Request& write) {
  const std::string wait = about_text(write.done_us - write.sent_us);
  return text(entry_of_write(write), "; ", world.name(write.answered_by),
              " has applied it, and the client has the reply",
              wait == about_text(0) ? "" : " after " + wait, ".");
}

// What keeps a server from answering a read in time, besides a fault. Empty if nothing does.
std::string why_read_waits(const sim::World& world, const Memory& memory, raft::NodeId node,
                           const sim::Request& read) {
  if (!read.is_read() || !read.is_linearizable()) return "";
  const std::string no_lease = why_no_lease(world, memory, node, read);
  return no_lease.empty() ? why_follower_waits(world, node, read.floor) : no_lease;
}

// A move by hand and its immediate result share one line.
bool is_told_elsewhere(const sim::World& world, const sim::Event& event) {
  using Kind = sim::Event::Kind;
  const sim::Event& first = world.events().front();
  if (first.kind != Kind::Acted || !sim::stands_in_for_time(*first.command)) return false;
  const sim::Command& move = *first.command;
  if (move.kind == sim::Command::Kind::Operate) return &event == &first && world.events().size() > 1;
  if (event.kind == Kind::Acted) return move.reply != 0;
  if (event.kind == Kind::Lost || event.kind == Kind::SnapshotPart) return event.message_id == move.message;
  return move.kind == sim::Command::Kind::Retry;
}

std::string about_torn_entries(const sim::Event& crash) {
  const raft::Index first = crash.message_index;
  const raft::Index last = first + (crash.message_entries - 1);
  return text("Only a part of the record with ",
              first == last ? text("entry ", first) : text("entries ", first, " to ", last),
              " has reached its disk, so that record is torn.");
}

Line about(const sim::World& world, const Memory& memory, const sim::Event& event) {
  using Kind = sim::Event::Kind;
  switch (event.kind) {
    case Kind::Acted:
      if (event.message_entries > 0)
        return Told{text(world.name(event.node), " loses power in the middle of a write."),
                    about_torn_entries(event)};
      if (event.transfer_reason == sim::TransferReason::None)
        return about_act(world, memory, *event.command);
      return Told{about_act(world, memory, *event.command).what, why_transfer(world, event)};
    case Kind::ActRefused:
      return Told{refusal_in_words(event.command->kind, event.error().reason()),
                  which_message(world, *event.command)};
    case Kind::Raft:
      return about_raft(world, memory, event);
    case Kind::Lost: {
      // Only the first such loss is told, because many more follow.
      if (event.loss == sim::LossReason::NetworkFull && is_first_turned_away(world, event)) {
        return Told{text("The network is full: a message from ", world.name(event.node), " to ",
                         world.name(event.peer), " is lost."),
                    text("It carries ", world.config().max_messages_in_flight,
                         " messages at a time. An endless exchange of requests and replies fills it.")};
      }
      // Heartbeats and answers are too frequent to be told.
      const bool matters = (event.message_type == raft::MessageType::MsgApp && event.message_entries > 0) ||
                           event.message_type == raft::MessageType::MsgVote;
      // A drop is told as an action.
      if (!matters || event.loss == sim::LossReason::TakenOff) return std::nullopt;
      return Told{message_text(world, event) + " is lost.", why_lost(world, event)};
    }
    case Kind::RequestSent: {
      const sim::Request& request = world.requests()[event.request - 1];
      if (request.attempts < 2) return std::nullopt;
      if (request.redirects > 0) return std::nullopt;  // told with the redirect
      // The event marks the start of the client's pause.
      const std::string pause = duration_text(request.asked_us - event.time_us);
      if (request.asked_us > request.sent_us + world.config().request_deadline_us) {
        return Told{text("The client has no time left to retry ", request_text(request), "."),
                    text("Its deadline comes before the end of its backoff of ", pause, ".")};
      }
      return Told{text("The client will retry ", request_text(request), " at ", world.name(event.node),
                       " in ", pause, "."),
                  about_retry(request)};
    }
    case Kind::RequestRefused:  // comes with the reply, when the server may have another role already
      if (const sim::Request& request = world.requests()[event.request - 1]; request.redirects > 0) {
        return Told{
            text(world.name(event.node), " has redirected ", request_text(request), " to ",
                 world.name(request.at), "."),
            "Only the leader serves clients. A follower names the leader that it last heard from (§8)."};
      }
      return Told{text(world.name(event.node), " has rejected ",
                       request_text(world.requests()[event.request - 1]), "."),
                  because(event.refusal, Tense::Past)};
    case Kind::RequestTimedOut: {
      const sim::Request& request = world.requests()[event.request - 1];
      std::string why = obstacle_at(world, event.node, request);
      if (why.empty()) why = why_read_waits(world, memory, event.node, request);
      if (!request.is_read())
        why += text(why.empty() ? "" : " ", "The client cannot know whether the write took effect.");
      return Told{text("The client gets no reply from ", world.name(event.node), " to ",
                       request_text(request), "."),
                  why};
    }
    case Kind::RequestDone: {
      const sim::Request& request = world.requests()[event.request - 1];
      if (event.request_state == sim::RequestState::Committed && request.is_read())
        return about_read(world, request);
      if (event.request_state == sim::RequestState::Committed && !request.succeeded) {
        return Told{
            text("The client's ", request_text(request), " is rejected by the store."),
            text(request.kind == sim::Request::Kind::Swap ? "The key did not have the expected value"
                                                          : "Its fencing token was out of date",
                 " when entry ", request.effect_index(), " was applied.",
                 about_earlier_attempts(world, request))};
      }
      if (event.request_state == sim::RequestState::Committed) {
        return Told{text("The client's ", request_text(request), " is acknowledged."),
                    about_reply(world, request)};
      }
      if (request.has_expired) {
        return Told{
            text("The session of ", request_text(request), " has expired."),
            "The store rejects it, because it no longer knows whether an earlier attempt took effect."};
      }
      if (event.request_state == sim::RequestState::Refused) {
        return Told{text("The client gives up on ", request_text(request), "."),
                    "Every attempt was rejected, so it had no effect."};
      }
      return Told{text("The client gives up on ", request_text(request), "."),
                  request.is_read()
                      ? "No reply arrived in time."
                      : "The outcome is unknown: it may have taken effect, or may still take effect."};
    }
    case Kind::SnapshotPart:
      if (event.part != 1) return std::nullopt;
      return Told{text("The first of ", event.parts, " chunks of a snapshot from ", world.name(event.peer),
                       " reaches ", world.name(event.node), "."),
                  "The snapshot is installed only after the last chunk arrives."};
    case Kind::SnapshotMade:
      return Told{
          text(world.name(event.node), " takes a snapshot through index ", event.message_index, "."),
          "It replaces all entries up to that index, so the log can be compacted."};
    case Kind::Recovered: {
      // If more than that is gone, the restart has told it.
      const storage::OpenReport& found = world.member(event.node).storage().report();
      const bool only_torn = found.torn && found.lost_saves == 0 &&
                             !world.config().bugs.contains(raft::Bug::AckBeforeSync) &&
                             lost_while_down(world, memory, event.node).empty();
      if (!only_torn)
        return Told{text(world.name(event.node), " has repaired its log: ", event.text, "."), ""};
      return Told{text(world.name(event.node), " cuts the torn tail off its log."),
                  text("Checksums show where the last whole write ends. ", world.name(event.node),
                       " had not acknowledged anything in the torn record. Its recovery reports: ",
                       event.text, ".")};
    }
    case Kind::StorageFailed:
      return Told{text(world.name(event.node), " halts: ", event.text, "."),
                  "A server that cannot trust its disk must not vote or acknowledge anything."};
    case Kind::SnapshotRefused:
      if (std::any_of(world.events().begin(), world.events().end(), [&](const sim::Event& other) {
            return other.kind == Kind::SnapshotMade && other.node == event.node;
          }))
        return Told{
            text("One attempt of ", world.name(event.node), " to take a snapshot fails: ", event.text, "."),
            ""};
      return Told{text(world.name(event.node), " cannot take a snapshot: ", event.text, "."),
                  "It cannot compact its log, which keeps growing."};
    case Kind::Violated:
      return Told{text("Violated: ", event.text, "."), ""};
    default:
      return std::nullopt;
  }
}

std::optional<Mark::Kind> mark_kind(const sim::Command& command) {
  using Act = sim::Command::Kind;
  if (sim::stands_in_for_time(command)) return std::nullopt;
  switch (command.kind) {
    case Act::Put:
    case Act::Delete:
    case Act::Read:
    case Act::Swap:
    case Act::Load:
    case Act::Decide:
      return Mark::Kind::Client;
    case Act::Crash:
    case Act::Pause:
    case Act::Wipe:
      return Mark::Kind::Crash;
    case Act::Restart:
    case Act::Resume:
      return Mark::Kind::Restart;
    case Act::Timeout:
    case Act::Transfer:
      return std::nullopt;
    default:
      return Mark::Kind::Network;
  }
}

std::optional<Mark::Kind> mark_kind(const sim::World& world, const sim::Event& event) {
  using Kind = sim::Event::Kind;
  if (event.kind == Kind::Violated) return Mark::Kind::Violation;
  if (event.kind == Kind::StorageFailed) return Mark::Kind::Crash;
  if (event.kind == Kind::Raft) {
    if (event.raft.kind == RaftKind::BecameLeader) return Mark::Kind::Leader;
    const bool commits = event.raft.kind == RaftKind::CommitAdvanced &&
                         world.process(event.node) == sim::ProcessState::Running &&
                         world.member(event.node).node().role() == raft::Role::Leader;
    if (commits) return Mark::Kind::Commit;
    return std::nullopt;
  }
  return event.kind == Kind::Acted ? mark_kind(*event.command) : std::nullopt;
}

// Whether the event changes the cluster or its leader. Requests and commits do not.
bool turns(const sim::World& world, const sim::Event& event) {
  const auto kind = mark_kind(world, event);
  return kind && *kind != Mark::Kind::Client && *kind != Mark::Kind::Commit;
}

}  // namespace

std::string why_lost(const sim::World& world, const sim::Event& event) {
  switch (event.loss) {
    case sim::LossReason::LinkCut:
      return text(
          "The link ", world.name(event.node), "→", world.name(event.peer),
          world.network().connected(event.node, event.peer) ? " was cut when it was sent." : " is cut.");
    case sim::LossReason::ReceiverDown:
      return text(world.name(event.peer), " is down.");
    case sim::LossReason::Dropped:
      return "The network dropped it.";
    default:
      return text("Because ", describe(event.loss), ".");
  }
}

bool has_just_halted(const sim::World& world, raft::NodeId node) {
  return std::any_of(world.events().begin(), world.events().end(), [&](const sim::Event& event) {
    return event.kind == sim::Event::Kind::StorageFailed && event.node == node;
  });
}

const char* about_retry(const sim::Request& request) {
  if (request.is_read()) return "A read changes nothing, so it is safe to retry.";
  if (!request.no_session)
    return "Same session and sequence number: it takes effect at most once, however often it is sent.";
  return request.kind == sim::Request::Kind::Swap
             ? "It has no session: if an earlier attempt takes effect, the store may reject the retry."
             : "It has no session: if an earlier attempt takes effect as well, it takes effect twice.";
}

std::string names(const sim::World& world, const std::vector<raft::NodeId>& nodes) {
  std::string list;
  for (std::size_t i = 0; i < nodes.size(); ++i) list += (i == 0 ? "" : ", ") + world.name(nodes[i]);
  return list;
}

std::string listed_names(const sim::Names& names, const std::vector<raft::NodeId>& nodes) {
  std::vector<std::string> all;
  all.reserve(nodes.size());
  for (const raft::NodeId node : nodes) all.push_back(names.of(node));
  return base::listed(all);
}

StoryLine line_now(const sim::World& world, raft::NodeId node, raft::Term term, std::string what,
                   std::string why, const char* rule) {
  StoryLine line{world.now_us(), world.moments(), node, term, std::move(what), std::move(why), rule};
  line.names = world.config().names;
  return line;
}

bool is_turn(const sim::Command& command) {
  const auto kind = mark_kind(command);
  return kind && *kind != Mark::Kind::Client;
}

std::string duration_text(sim::TimeUs time_us) {
  return base::duration_for_people(time_us, time_us >= 1'000'000 && time_us % 100'000 == 0);
}

std::string about_text(sim::TimeUs time_us) {
  const sim::TimeUs unit = time_us < 10'000 ? 100 : 1000;
  return duration_text((time_us + unit / 2) / unit * unit);
}

std::string percent_text(std::uint64_t per_million) {
  return base::exact_decimal(static_cast<std::int64_t>(per_million), 4) + " %";
}

std::string request_text(const sim::Request& request) {
  constexpr std::size_t kLong = 48;
  std::string what = sim::describe(request);
  if (what.size() > kLong) {
    std::size_t cut = kLong - 8;
    while (cut > 0 && (static_cast<unsigned char>(what[cut]) & 0xc0U) == 0x80U)
      --cut;  // do not cut a UTF-8 character in two
    what = what.substr(0, cut) + "… (" + std::to_string(what.size()) + " bytes)";
  }
  return what;
}

namespace {

// For a violation, the rule is the property that does not hold.
const char* rule_of_line(const sim::World& world, const sim::Event& event) {
  if (event.kind != sim::Event::Kind::Violated) return rule_behind(event);
  return rule_of(world.violations()[event.violation].property);
}

// A line about adopting a term has the new one. A leader that steps down keeps the term that it led.
raft::Term term_of_line(const sim::Event& event) {
  if (event.kind != sim::Event::Kind::Raft) return event.term;
  const bool adopts = event.raft.kind == raft::Event::Kind::HigherTermSeen && !event.raft.was_leader;
  return adopts ? event.raft.seen_term : event.raft.term;
}

Topic topic_of(const raft::Event& event) {
  switch (event.kind) {
    case RaftKind::BecamePreCandidate:
      return Topic::PreVote;
    case RaftKind::BecameCandidate:
      return Topic::Election;
    case RaftKind::BecameLeader:
      return Topic::Leader;
    case RaftKind::QuorumLost:
    case RaftKind::LeaderLeft:
      return Topic::StepDown;
    case RaftKind::HigherTermSeen:
      return event.was_leader ? Topic::StepDown : Topic::Detail;
    case RaftKind::LogTruncated:
      return Topic::Overwrite;
    case RaftKind::CommitAdvanced:
      return Topic::Commit;
    case RaftKind::SnapshotSent:
      return Topic::SnapshotSent;
    case RaftKind::SnapshotRestored:
      return Topic::SnapshotInstalled;
    case RaftKind::VoteRefused:
    case RaftKind::ProbeBack:
      return Topic::Detail;
    default:
      return Topic::Other;
  }
}

Topic topic_of(const sim::World& world, const sim::Event& event) {
  using Kind = sim::Event::Kind;
  switch (event.kind) {
    case Kind::Acted:
      if (event.command->kind == sim::Command::Kind::Retry) return Topic::Retry;
      if (sim::stands_in_for_time(*event.command)) return Topic::Detail;
      if (event.command->kind == sim::Command::Kind::Load) return Topic::Action;
      if (event.command->kind == sim::Command::Kind::Crash && !event.message_index.is_zero())
        return Topic::TornWrite;
      if (event.command->kind == sim::Command::Kind::Restart) return Topic::Restart;
      return sim::is_of_clients(event.command->kind) ? Topic::Request : Topic::Action;
    case Kind::Raft:
      return topic_of(event.raft);
    case Kind::RequestRefused:
    case Kind::RequestTimedOut:
      return Topic::Retry;
    case Kind::RequestDone:
      return is_stale(world, world.requests()[event.request - 1]) ? Topic::StaleRead : Topic::Reply;
    case Kind::Recovered:
      return Topic::Recovery;
    case Kind::SnapshotMade:
      return Topic::SnapshotTaken;
    case Kind::Violated:
      return Topic::Violation;
    case Kind::Lost:
    case Kind::RequestSent:
    case Kind::SnapshotPart:
      return Topic::Detail;
    default:
      return Topic::Other;
  }
}

// A screen with room for one line must show a halt, and not the change that the server could not write.
bool is_cut_short(const sim::World& world, const StoryLine& line) {
  constexpr std::array kWriting{Topic::Leader,   Topic::StepDown,      Topic::Overwrite,
                                Topic::Recovery, Topic::SnapshotTaken, Topic::SnapshotInstalled};
  return std::find(kWriting.begin(), kWriting.end(), line.topic) != kWriting.end() &&
         has_just_halted(world, line.node);
}

// Tells requests apart. For the result of a read that comes first, because a caption may have no room for more.
void add_which_request(const sim::World& world, const sim::Event& event, StoryLine& line) {
  const std::uint64_t id = event.kind == sim::Event::Kind::Acted
                               ? std::max(event.command->request, event.command->reply)
                               : event.request;
  if (id == 0) return;
  const sim::Request& request = world.requests()[static_cast<std::size_t>(id - 1)];
  const std::string which = which_request(world, request);
  if (which.empty()) return;
  const bool is_result = line.topic == Topic::Reply && request.is_read();
  line.why = line.why.empty() ? which : is_result ? text(which, " ", line.why) : text(line.why, " ", which);
}

bool is_move(const sim::World& world) {
  if (world.events().empty() || world.events().front().kind != sim::Event::Kind::Acted) return false;
  const sim::Command& command = *world.events().front().command;
  return sim::is_move(command) || command.kind == sim::Command::Kind::Timeout;
}

// A retry by hand is told by its command, which names no server. It ends no attempt if the client was backing off.
raft::NodeId abandoned_server(const sim::World& world, const sim::Event& event) {
  if (event.command == nullptr) return event.node;
  for (const sim::Event& other : world.events()) {
    if (other.kind == sim::Event::Kind::RequestTimedOut) return other.node;
  }
  return raft::kNone;
}

// Sets the fields by which a screen finds the things that the line is about.
void add_subject(const sim::World& world, const sim::Event& event, StoryLine& line) {
  using Kind = sim::Event::Kind;
  line.names = world.config().names;
  line.is_lost_message = event.kind == Kind::Lost && event.loss != sim::LossReason::NetworkFull;
  if (event.kind == Kind::Violated)
    line.violation = std::make_shared<const sim::Violation>(world.violations()[event.violation]);
  line.topic = topic_of(world, event);
  if (is_cut_short(world, line)) line.topic = Topic::Detail;
  line.index = event.kind == Kind::SnapshotMade || line.topic == Topic::TornWrite ? event.message_index
                                                                                  : event.raft.entry.index;
  line.request = line.topic == Topic::Request ? world.requests().size() : event.request;
  if (line.topic == Topic::Retry && event.command != nullptr) line.request = event.command->request;
  line.peer = line.topic == Topic::Retry ? abandoned_server(world, event) : event.raft.peer;
  if (line.request != 0 && line.node == raft::kNone)
    line.node = world.requests()[static_cast<std::size_t>(line.request - 1)].at;
  if (line.topic == Topic::PreVote || line.topic == Topic::Election)
    line.is_futile = !shortfall_of_reach(world, line.node).empty();
  if (line.topic == Topic::Restart && world.member(line.node).running()) {
    line.term = world.member(line.node).node().term();
    line.index = world.member(line.node).node().last_index();
  }
}

}  // namespace

std::vector<StoryLine> narrate(const sim::World& world, const Memory& memory) {
  std::vector<StoryLine> lines;
  const bool is_of_move = is_move(world);
  for (const sim::Event& event : world.events()) {
    if ((memory.is_retry(world, event) && !is_of_move) || is_told_elsewhere(world, event)) continue;
    const Line line = about(world, memory, event);
    if (!line) continue;
    const raft::NodeId node = event.kind == sim::Event::Kind::Raft ? event.raft.node : event.node;
    lines.push_back({event.time_us, world.moments(), node, term_of_line(event), line->what, line->why,
                     rule_of_line(world, event), turns(world, event)});
    add_subject(world, event, lines.back());
    if (event.kind != sim::Event::Kind::Violated) add_which_request(world, event, lines.back());
  }
  tell_mistakes(world, lines);
  for (StoryLine& line : lines) line.is_of_move = is_of_move;
  return lines;
}

std::vector<Mark> marks_of(const sim::World& world) {
  std::vector<Mark> marks;
  for (const sim::Event& event : world.events()) {
    const auto kind = mark_kind(world, event);
    if (!kind) continue;
    const Line line = about(world, {}, event);  // only what happened
    marks.push_back({*kind, event.time_us, world.moments(), event.node, term_of_line(event),
                     line ? line->what : describe(event, world.config().names), event.command});
  }
  mark_mistakes(world, marks);
  return marks;
}

}  // namespace raftarium::lab
