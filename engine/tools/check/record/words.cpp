#include "check/record/words.h"

#include <algorithm>
#include <initializer_list>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"
#include "check/record/reported_event.h"
#include "json/json_view.h"

namespace raftarium::check {

namespace {

using Type = raft::MessageType;

struct TypeWord {
  std::string_view word;
  Type request;
  Type answer;
};
// The first word that a type contains decides.
constexpr TypeWord kTypeWords[] = {{"prevote", Type::MsgPreVote, Type::MsgPreVoteResp},
                                   {"vote", Type::MsgVote, Type::MsgVoteResp},
                                   {"snap", Type::MsgSnap, Type::MsgAppResp},
                                   {"heartbeat", Type::MsgHeartbeat, Type::MsgHeartbeatResp},
                                   {"app", Type::MsgApp, Type::MsgAppResp},
                                   {"replicat", Type::MsgApp, Type::MsgAppResp}};

struct EventSentence {
  std::string_view event;
  std::string_view says;  // T: the term, P: the peer, I: the index
};
constexpr EventSentence kEventSentences[] = {{"started", "starts in term T"},
                                             {"follower", "is a follower in term T"},
                                             {"follows", "follows P in term T"},
                                             {"candidate", "is a candidate in term T"},
                                             {"leader", "leads term T"},
                                             {"cast_vote", "votes for P in term T"},
                                             {"refused_vote", "denies P its vote in term T"},
                                             {"got_vote", "counts the vote of P in term T"},
                                             {"appended", "ends its log at entry I"},
                                             {"committed", "commits entry I"},
                                             {"snapshot_taken", "takes a snapshot up to entry I"},
                                             {"snapshot_restored", "restores a snapshot up to entry I"}};

bool has_any(const std::string& text, std::initializer_list<std::string_view> words) {
  return std::ranges::any_of(words, [&](std::string_view word) { return text.contains(word); });
}

std::string cut_to(std::string_view text, std::size_t most) {
  return text.size() <= most ? std::string(text) : std::string(base::beginning(text, most)) + "…";
}

std::string reported_in_words(const Line& line, std::size_t servers) {
  const ReportedEvent reported = read_reported_event(line, servers);
  const auto* const known = std::ranges::find(kEventSentences, reported.event, &EventSentence::event);
  const auto lacks = [&](char letter, bool is_reported) {
    return !is_reported && known->says.contains(letter);
  };
  if (known == std::end(kEventSentences) || reported.pre_vote || reported.refused ||
      lacks('T', reported.has_term) || lacks('P', reported.peer != raft::kNone))
    return line.from + " reports " + body_in_words(line.text);
  std::string words = line.from + " ";
  for (const char c : known->says) {
    words += c == 'T'   ? base::text(reported.term)
             : c == 'P' ? server_name(reported.peer)
             : c == 'I' ? base::text(reported.index)
                        : std::string(1, c);
  }
  const ReportedEntry& last = reported.entries.empty() ? reported.entry : reported.entries.back();
  if (reported.index == 0) return words;
  if (!known->says.ends_with('I')) words += base::text(", with a log up to entry ", reported.index);
  if (last.term > 0) words += base::text(" of term ", last.term);
  if (!reported.state.empty()) return words + ", with state " + cut_to(reported.state, 60);
  return last.text.empty() ? words : words + ": " + cut_to(last.text, 60);
}

std::string sentence_of(const Recording& recording, const Line& line) {
  switch (line.kind) {
    case Line::Kind::Act:
      return act_in_words(recording.command(line));
    case Line::Kind::Sent:
      return line.from + " sends " + line.to + " " + body_in_words(line.text);
    case Line::Kind::Arrived: {
      const Line& sent = recording.message(line.number);
      return sent.to + " gets from " + sent.from + ": " + body_in_words(sent.text);
    }
    case Line::Kind::Lost: {
      const Line& sent = recording.message(line.number);
      return base::text("lost from ", sent.from, " to ", sent.to, " (", line.text,
                        "): ", body_in_words(sent.text));
    }
    case Line::Kind::Tick:
      return base::text(line.to, " gets a tick (now_ms ", line.number, ")");
    case Line::Kind::Reported:
      return reported_in_words(line, recording.servers());
    case Line::Kind::Said:
      return line.from + " | " + line.text;
    case Line::Kind::Note:
      break;
  }
  return line.text;
}

std::optional<sim::Event> raft_event_of(const Line& line, std::size_t servers) {
  using Kind = raft::Event::Kind;
  static constexpr std::pair<std::string_view, Kind> kEvents[] = {
      {"leader", Kind::BecameLeader},
      {"candidate", Kind::BecameCandidate},
      {"committed", Kind::CommitAdvanced},
      {"snapshot_sent", Kind::SnapshotSent},
      {"snapshot_restored", Kind::SnapshotRestored}};
  const ReportedEvent reported = read_reported_event(line, servers);
  for (const auto& [name, kind] : kEvents) {
    if (reported.event != name) continue;
    sim::Event event(sim::Event::Kind::Raft, server_named(line.from), reported.peer);
    event.raft.kind = kind;
    event.raft.term = event.term = raft::Term(reported.term);
    event.raft.entry.index = raft::Index(reported.index);
    return event;
  }
  return std::nullopt;
}

std::optional<sim::Event> message_event_of(const Recording& recording, const Line& line) {
  using Kind = sim::Event::Kind;
  const Line& sent = recording.message(line.number);
  const NodeId from = server_named(sent.from);
  const NodeId to = server_named(sent.to);
  if (line.kind == Line::Kind::Arrived && client_named(sent.to) != 0) {
    sim::Event done(Kind::RequestDone, from);
    done.request = client_named(sent.to);
    return json::view_of(sent.text)["type"].text() == "error" ? std::nullopt : std::optional(done);
  }
  if (from == raft::kNone || to == raft::kNone || from == to) return std::nullopt;
  sim::Event event = line.kind == Line::Kind::Arrived
                         ? sim::Event(Kind::Delivered, to, from)
                         : sim::Event(line.kind == Line::Kind::Sent ? Kind::Sent : Kind::Lost, from, to);
  const Likeness likeness = likeness_of(sent);
  event.message_id = line.number;
  event.message_type = likeness.type;
  event.message_entries = likeness.entries;
  event.message_reject = likeness.refuses;
  event.term = raft::Term(likeness.term);
  event.text = body_in_words(sent.text);
  for (const auto reason : {sim::LossReason::LinkCut, sim::LossReason::Dropped,
                            sim::LossReason::ReceiverDown, sim::LossReason::TakenOff}) {
    if (line.kind == Line::Kind::Lost && line.text == sim::describe(reason)) event.loss = reason;
  }
  return event;
}

}  // namespace

std::string letters_of(std::string_view text) {
  std::string letters;
  for (const char c : text) {
    if (c >= 'a' && c <= 'z') letters += c;
    if (c >= 'A' && c <= 'Z') letters += static_cast<char>(c - 'A' + 'a');
  }
  return letters;
}

Likeness likeness_of(const Line& sent) {
  Likeness likeness;
  std::string type;
  bool answers = false;
  bool has_entries = false;
  for (const auto& [written, value] : json::view_of(sent.text).fields()) {
    const std::string name = letters_of(written);
    if (name == "type") type = letters_of(value.text());
    if (name == "term") likeness.term = value.count();
    if (name == "inreplyto") answers = value.count() > 0;
    if (name == "entries") {
      has_entries = true;
      likeness.entries = value.number() ? value.count() : value.fields().size();
    }
    if (name == "ok" || has_any(name, {"granted", "success"})) likeness.refuses = value.raw() == "false";
    if (name == "reject") likeness.refuses = value.is_true();
  }
  answers = answers || type.ends_with("ok") || type.ends_with("res") ||
            has_any(type, {"resp", "reply", "result", "ack"});
  likeness.is_reply = answers;
  for (const TypeWord& row : kTypeWords) {
    if (!has_any(type, {row.word})) continue;
    likeness.type = answers ? row.answer : row.request;
    break;
  }
  if (likeness.type == Type::MsgApp && has_entries && likeness.entries == 0)
    likeness.type = Type::MsgHeartbeat;
  return likeness;
}

std::string body_in_words(std::string_view body) {
  constexpr std::size_t kMaxOfAValue = 40;
  constexpr std::size_t kMaxOfAll = 120;
  std::string type;
  std::string fields;
  for (const auto& [name, value] : json::view_of(body).fields()) {
    if (name == "type" || name == "event") {
      type = cut_to(value.text(), kMaxOfAValue);
    } else if (name != "msg_id" && name != "in_reply_to" && name != "gob" && fields.size() <= kMaxOfAll) {
      fields += base::text(fields.empty() ? "" : ", ", name, " ",
                           value.is_missing() ? "null" : cut_to(value.text(), kMaxOfAValue));
    }
  }
  if (type.empty()) type = "a message without a type";
  return base::printable(fields.empty() ? type : type + " (" + cut_to(fields, kMaxOfAll) + ")");
}

std::string act_in_words(const sim::Command& command) {
  std::string words = sim::describe(command);
  if (command.kind == sim::Command::Kind::Load) {
    for (const std::string_view one : {" 1 requests ", " 1 clients,"}) {
      if (const std::size_t at = words.find(one); at != std::string::npos)
        words.erase(at + one.size() - 2, 1);
    }
  }
  // Keys and values come first, and stay as they are.
  const std::size_t from = sim::is_of_clients(command.kind) ? words.rfind(' ') : 0;
  if (sim::is_of_clients(command.kind) && command.node == raft::kNone) return words;
  for (std::size_t at = from; at + 1 < words.size() && from != std::string::npos; ++at) {
    if (words[at] == 'S' && words[at + 1] >= '1' && words[at + 1] <= '9') words[at] = 'n';
  }
  return words;
}

std::string in_words(const Recording& recording, const Line& line) {
  return base::printable(sentence_of(recording, line));
}

std::optional<sim::Event> event_of(const Recording& recording, const Line& line) {
  std::optional<sim::Event> event;
  if (line.kind == Line::Kind::Reported) event = raft_event_of(line, recording.servers());
  if (line.kind == Line::Kind::Sent || line.kind == Line::Kind::Arrived || line.kind == Line::Kind::Lost)
    event = message_event_of(recording, line);
  if (line.kind == Line::Kind::Act) {
    const sim::Command& command = recording.command(line);
    event.emplace(sim::Event::Kind::Acted, command.node, command.peer);
    event->command = std::make_shared<const sim::Command>(command);
    event->text = sim::describe(command);
  }
  if (event) event->time_us = line.time_us;
  return event;
}

}  // namespace raftarium::check
