// Names single messages, and describes the actions on them.

#include <algorithm>
#include <array>
#include <ranges>
#include <utility>

#include "base/check.h"
#include "base/text.h"
#include "lab/telling/action_words.h"
#include "lab/telling/decision_words.h"
#include "lab/telling/message_words.h"
#include "lab/telling/narration.h"
#include "lab/telling/narration_parts.h"

namespace raftarium::lab {

namespace {

using base::text;

// A message that is made to arrive now still meets the faults of its link and of its receiver.
Told about_delivery(const sim::World& world, const sim::Flight& flight, const std::string& message) {
  const sim::Link& link = world.network().link(flight.from(), flight.to());
  const bool is_lost = flight.fate != sim::LossReason::None || link.cut;
  if (flight.deliver_us > world.now_us() || (link.clogged && !is_lost))
    return {message + " is expedited.", "It still has to wait in the link's queue."};
  const bool is_down = world.process(flight.to()) == sim::ProcessState::Crashed;
  return {message + " is expedited.", is_lost || is_down ? "It will still be lost." : ""};
}

const sim::Event* event_of(const sim::World& world, sim::Event::Kind kind, std::uint64_t message) {
  const auto found = std::ranges::find_if(
      world.events(), [&](const sim::Event& e) { return e.kind == kind && e.message_id == message; });
  return found == world.events().end() ? nullptr : &*found;
}

// `index`: the message's own. A rejection has none only if its request was of an older term, and may then answer an
// AppendEntries or a heartbeat.
std::string name_of_message(const sim::World& world, raft::NodeId from, raft::NodeId to,
                            raft::MessageType type, bool rejects, raft::Index index) {
  const std::string sender = world.name(from) + "'s ";
  const MessageWords words = words_of(type);
  if (*words.before == '\0') return text(sender, words.name, " to ", world.name(to));
  if (!rejects || *words.request == '\0') return text(sender, words.before, world.name(to), words.after);
  const bool rejects_term = index.is_zero() && (type == raft::MessageType::MsgAppResp ||
                                                type == raft::MessageType::MsgHeartbeatResp);
  return text(sender, "rejection of ", world.name(to), "'s ", rejects_term ? "old term" : words.request);
}

// A rule, and an outcome of it that has its own line in the story, or is only bookkeeping.
constexpr std::pair<raft::Rule, bool> kToldElsewhere[] = {{raft::Rule::Vote, false},
                                                          {raft::Rule::PreVote, false},
                                                          {raft::Rule::LeaderStickiness, true},
                                                          {raft::Rule::CountVotes, true},
                                                          {raft::Rule::CountPreVotes, true},
                                                          {raft::Rule::StartElection, true},
                                                          {raft::Rule::TimeoutNow, true},
                                                          {raft::Rule::NoOp, true},
                                                          {raft::Rule::Commit, true},
                                                          {raft::Rule::AppendConflict, true},
                                                          {raft::Rule::SnapshotInstall, true},
                                                          {raft::Rule::Apply, true},
                                                          {raft::Rule::SendHeartbeats, true}};

bool holds_reply_for_sync(const sim::World& world, const DecidedStep& step) {
  const auto is_reply = [&](const sim::Event& e) {
    return e.kind == sim::Event::Kind::Sent && e.peer == step.peer();
  };
  const raft::Decision* vote = step.find(raft::Rule::Vote);
  const bool has_written = step.find(raft::Rule::AppendNew) != nullptr || (vote != nullptr && vote->taken);
  return has_written && world.sync_ends_us(step.server) && std::ranges::none_of(world.events(), is_reply);
}

// What the receiver of a message has decided, as the stage says it. Only the most telling decision has its reason.
std::string about_decisions(const sim::World& world) {
  if (world.delivery() == nullptr) return "";
  const DecidedStep step = step_of_delivery(world);
  std::vector<WeighedSentence> all;
  add_sentences(step, all);
  std::erase_if(all, [&](const WeighedSentence& one) {
    return one.rule && (std::ranges::contains(kToldElsewhere, std::pair(*one.rule, one.is_taken)) ||
                        (one.rule == raft::Rule::HigherTerm && step.has_led()));
  });
  if (all.empty()) return "";
  const auto gist = std::ranges::max_element(all | std::views::reverse, {}, &WeighedSentence::weight);
  std::vector<std::string> said;
  for (const WeighedSentence& one : all) {
    if (one.weight != RuleWeight::Routine || &one == &*gist) said.push_back(one.what);
    if (&one == &*gist) said.push_back(one.why);
  }
  if (holds_reply_for_sync(world, step)) said.emplace_back("Its reply waits until its disk has synced.");
  std::string words;
  for (const std::string& one : said) words += words.empty() || one.empty() ? one : ' ' + one;
  return words;
}

const char* about_lost_reply(const sim::Request& request) {
  if (request.applied_as.is_zero()) return "The client waits in vain until it retries.";
  return request.succeeded
             ? "The write has taken effect, but the client cannot know that."
             : "The store has rejected the write and changed nothing, but the client cannot know that.";
}

Told about_delivery_at_once(const sim::World& world, std::uint64_t id) {
  using Kind = sim::Event::Kind;
  if (const sim::Event* lost = event_of(world, Kind::Lost, id))
    return {message_text(world, *lost) + " is lost.", why_lost(world, *lost)};
  if (const sim::Event* arrival = event_of(world, Kind::Delivered, id))
    return {message_text(world, *arrival) + " arrives.", about_decisions(world)};
  if (const sim::Event* part = event_of(world, Kind::SnapshotPart, id))
    return {text("Chunk ", part->part, " of ", message_text(world, *part), " arrives."), ""};
  const sim::Flight& flight = world.flights().at(id);
  const std::string receiver = world.name(flight.to());
  return {message_text(world, flight.message) + " has to wait.",
          world.network().link(flight.from(), flight.to()).clogged ? "Its link is holding messages."
          : world.process(flight.to()) == sim::ProcessState::Paused
              ? receiver + " is paused."
              : receiver + " is busy with earlier work."};
}

Told about_client_message(const sim::World& world, const sim::Command& command) {
  const sim::Request& request =
      world.requests()[static_cast<std::size_t>(std::max(command.request, command.reply) - 1)];
  const std::string what = request_text(request);
  const std::string server = world.name(request.at);
  if (command.kind == sim::Command::Kind::Retry)
    return {text("The client stops waiting, and retries ", what, " at ", server, "."),
            about_retry(request)};
  if (command.reply != 0) {
    return {text(server, "'s reply to ", what, " is lost."), about_lost_reply(request)};
  }
  if (command.kind == sim::Command::Kind::Drop)
    return {text("The client's ", what, " is lost on its way to ", server, "."),
            "The client waits in vain until it retries."};
  if (world.process(request.at) != sim::ProcessState::Running)
    return {text("The client's ", what, " is lost on its way to ", server, "."),
            obstacle_at(world, request.at, request)};
  return {text("The client's ", what, " reaches ", server, "."),
          request.has_answer() && !request.is_linearizable()
              ? server + " answers from its own state machine, and asks nobody."
              : ""};
}

}  // namespace

std::string message_text(const sim::World& world, const raft::Message& message) {
  return name_of_message(world, message.from, message.to, raft::apparent_type(message), message.reject,
                         message.index);
}

std::string message_text(const sim::World& world, const sim::Event& event) {
  const bool arrives = event.kind != sim::Event::Kind::Lost;
  return name_of_message(world, arrives ? event.peer : event.node, arrives ? event.node : event.peer,
                         event.apparent_type(), event.message_reject, event.message_index);
}

std::string which_message(const sim::World& world, const sim::Command& command) {
  const auto found = world.flights().find(command.message);
  if (found == world.flights().end()) return "";
  return text("That message is ", message_text(world, found->second.message), ".");
}

std::string describe_last(const sim::World& world, const sim::Command& command) {
  const auto of_message = [&](const std::string& message) {
    return text(sim::describe(command.kind), ' ', message);
  };
  if (const auto found = world.flights().find(command.message); found != world.flights().end())
    return of_message(message_text(world, found->second.message));
  for (const sim::Event& e : world.events()) {
    if (command.message != 0 && e.kind != sim::Event::Kind::Sent && e.message_id == command.message)
      return of_message(message_text(world, e));
  }
  return action_in_words(command, world.config().names);
}

Told about_message_action(const sim::World& world, const sim::Command& command) {
  using Kind = sim::Command::Kind;
  if (sim::is_about_client(command)) return about_client_message(world, command);
  if (command.at_once) return about_delivery_at_once(world, command.message);
  if (command.kind == Kind::Drop) {
    const sim::Event* lost = event_of(world, sim::Event::Kind::Lost, command.message);
    CHECK(lost != nullptr, "message ", command.message, " was dropped without an event");
    return {message_text(world, *lost) + " is lost.", "It was dropped on purpose."};
  }
  const auto found = world.flights().find(command.message);
  CHECK(found != world.flights().end(), "message ", command.message, " is not in flight after its action");
  const sim::Flight& flight = found->second;
  const std::string message = message_text(world, flight.message);
  if (command.kind == Kind::Delay)
    return {text(message, " is delayed by ", duration_text(command.delay_us), "."), ""};
  if (command.kind == Kind::Deliver) return about_delivery(world, flight, message);
  if (command.kind == Kind::Decide) {
    static constexpr std::array kOutcomes{"The server will do so, whatever the rules say.",
                                          "That is what the rules say.",
                                          "The server follows the rules instead of your answer."};
    return {text("You decide what ", world.name(flight.to()), " does with a message from ",
                 world.name(flight.from()), "."),
            kOutcomes.at(static_cast<std::size_t>(command.judged))};
  }
  return {text("A copy of ", message, " is sent."),
          "Networks duplicate messages, and Raft must tolerate it."};
}

}  // namespace raftarium::lab
