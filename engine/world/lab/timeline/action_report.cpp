#include "lab/timeline/action_report.h"

#include <algorithm>
#include <ranges>

#include "base/text.h"
#include "lab/telling/action_words.h"
#include "lab/telling/decision_words.h"
#include "lab/telling/message_words.h"
#include "lab/telling/narration_parts.h"

namespace raftarium::lab {
namespace {

std::string capitalized_label(std::string words) {
  if (!words.empty() && words[0] >= 'a' && words[0] <= 'z')
    words[0] = static_cast<char>(words[0] - 'a' + 'A');
  return words;
}

// A delivery needs no verb.
std::string label_on_the_way(sim::Command::Kind kind, const std::string& from, const std::string& to,
                             const std::string& message) {
  const std::string verb =
      kind == sim::Command::Kind::Deliver ? "" : capitalized_label(sim::describe(kind)) + ' ';
  return base::text(verb, from, " → ", to, ": ", message);
}

void add_client_message(const sim::World& world, const sim::Command& command, ActionReport& report) {
  const sim::Request& request =
      world.requests()[static_cast<std::size_t>(std::max(command.request, command.reply) - 1)];
  if (command.kind == sim::Command::Kind::Retry) {
    report.label = "Retry " + request_text(request);
    return;
  }
  // A client that is redirected has chosen its next server by now.
  const auto refused =
      std::ranges::find(world.events(), sim::Event::Kind::RequestRefused, &sim::Event::kind);
  report.server = refused != world.events().end() ? refused->node : request.at;
  report.is_reply = command.reply != 0;
  report.client_message = report.is_reply ? "reply" : request_text(request);
  const std::string server = world.name(report.server);
  report.label = report.is_reply
                     ? label_on_the_way(command.kind, server, "Client", "reply to " + request_text(request))
                     : label_on_the_way(command.kind, "Client", server, report.client_message);
}

// What the receiver of a message has done, if the story has no line for that.
void add_reaction(const sim::World& world, const sim::Command& command, ActionReport& report) {
  using Kind = sim::Event::Kind;
  const std::vector<WeighedSentence> all = sentences_of_delivery(world);
  const auto appends = [](const sim::Event& event) {
    return event.kind == Kind::Raft && event.raft.kind == raft::Event::Kind::EntriesAppended;
  };
  if (!all.empty()) {
    const WeighedSentence& gist =
        *std::ranges::max_element(all | std::views::reverse, {}, &WeighedSentence::weight);
    report.outcome = gist.what.empty() ? gist.why : gist.what;
    report.impact = gist.weight == RuleWeight::Routine ? Impact::Routine : Impact::Decision;
  } else if (command.request != 0 && std::ranges::any_of(world.events(), appends)) {
    const bool is_read =
        world.requests()[static_cast<std::size_t>(command.request - 1)].kind == sim::Request::Kind::Read;
    report.outcome = world.name(report.server) +
                     (is_read ? " appends an entry before it answers." : " appends the write.");
    report.impact = Impact::Decision;
  } else if (std::ranges::contains(world.events(), Kind::Lost, &sim::Event::kind) ||
             (report.server != raft::kNone && !report.is_reply &&
              world.process(report.server) != sim::ProcessState::Running)) {
    report.outcome = "It is lost.";
    report.impact = Impact::Routine;
  } else if (report.server != raft::kNone && !report.is_reply &&
             world.member(report.server).status().soft_state.role != raft::Role::Leader) {
    report.outcome = world.name(report.server) + " is not the leader.";
    report.impact = Impact::Routine;
  }
}

}  // namespace

Impact impact_of(Topic topic) {
  using enum Topic;
  switch (topic) {
    case Violation:
      return Impact::Violation;
    case Leader:
    case Overwrite:
    case StaleRead:
      return Impact::Turn;
    case Commit:
    case StepDown:
      return Impact::Commit;
    case Reply:
    case Recovery:
    case SnapshotInstalled:
    case Other:
      return Impact::Reply;
    case PreVote:
    case Election:
      return Impact::Election;
    case Retry:
    case SnapshotTaken:
    case SnapshotSent:
    case CatchUp:
    case CaughtUp:
      return Impact::Progress;
    case Detail:
    case State:
    case Load:
    case Campaigns:
    case Churn:
    case Action:
    case TornWrite:
    case Restart:
    case Request:
    case Stall:
      break;
  }
  return Impact::None;
}

ActionReport report_on(const sim::World& world, const sim::Event& acted, std::span<const StoryLine> story,
                       const MessageTrace& messages) {
  const sim::Command& command = *acted.command;
  ActionReport report{label_of(command, world.config().names)};
  report.place = world.places().current(world.now_us());
  if (sim::is_about_client(command)) add_client_message(world, command, report);
  if (const TracedMessage* message = messages.find(command.message)) {
    report.label = label_on_the_way(command.kind, world.name(message->from), world.name(message->to),
                                    label_of(*message, world.config()));
    report.sent_event = message->sent_event;
    report.is_reply = raft::is_response(message->type);
  }
  if (sim::is_of_clients(command.kind) && command.kind != sim::Command::Kind::Load)
    report.request = world.requests().size();
  if (command.kind == sim::Command::Kind::Deliver) add_reaction(world, command, report);
  // The first line is about the action itself.
  for (const StoryLine& line :
       story | std::views::drop(command.kind == sim::Command::Kind::Deliver ? 0 : 1)) {
    if (impact_of(line.topic) <= report.impact) continue;
    report.impact = impact_of(line.topic);
    report.outcome = line.what;
  }
  return report;
}

std::string label_of(const sim::Command& command, const sim::Names& names) {
  if (command.message_type != raft::MessageType::MsgHup)
    return label_on_the_way(command.kind, names.of(command.node), names.of(command.peer),
                            paper_name(command.message_type));
  if (sim::is_about_client(command)) return capitalized_label(sim::describe(command, names));
  return capitalized_label(action_in_words(command, names));
}

std::string label_of(const TracedMessage& message, const sim::WorldConfig& cluster) {
  const raft::MessageType type = raft::apparent_type(message.type, message.heartbeat);
  const MessageWords words = words_of(type);
  if (message.reject && *words.rejecting_label != '\0') return words.rejecting_label;
  if (type == raft::MessageType::MsgApp && message.entries > 1)
    return base::text(message.entries, " entries");
  if (type == raft::MessageType::MsgApp && !message.entry.index.is_zero())
    return name_of_entry(message.entry, cluster);
  if (type == raft::MessageType::MsgAppResp && !message.index.is_zero())
    return base::text("has entry ", message.index);
  return words.label;
}

}  // namespace raftarium::lab
