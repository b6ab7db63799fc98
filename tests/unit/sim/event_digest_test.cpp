// A world's digest covers every field of every kind of event.

#include "sim/event_digest.h"

#include <algorithm>
#include <functional>
#include <memory>
#include <set>
#include <utility>
#include <vector>

#include "sim/fields.h"
#include "support/test.h"

namespace raftarium::sim {

namespace {

using raft::NodeId;

std::uint64_t digest_of(const Event& event) {
  base::Hasher hasher;
  add_event(hasher, event);
  return hasher.digest();
}

struct EventField {
  const char* name;
  std::function<void(Event&)> change;
};

const std::vector<EventField>& common() {
  static const std::vector<EventField> kFields{
      {"time", [](Event& e) { e.time_us = 7; }},
      {"node", [](Event& e) { e.node = NodeId(3); }},
      {"peer", [](Event& e) { e.peer = NodeId(3); }},
      {"term", [](Event& e) { e.term = raft::Term(1) + (std::uint64_t{1} << 40U); }},
      {"detail", [](Event& e) { e.detail = 5; }},
  };
  return kFields;
}

const std::vector<EventField>& of_messages() {
  static const std::vector<EventField> kFields{
      {"message id", [](Event& e) { e.message_id = std::uint64_t{1} << 63U; }},
      {"message type", [](Event& e) { e.message_type = raft::MessageType::MsgApp; }},
      {"message index", [](Event& e) { e.message_index = raft::Index(9); }},
      {"message entries", [](Event& e) { e.message_entries = 9; }},
      {"message reject", [](Event& e) { e.message_reject = true; }},
      {"loss", [](Event& e) { e.loss = LossReason::Dropped; }},
  };
  return kFields;
}

const std::vector<EventField>& of_parts() {
  static const std::vector<EventField> kFields{
      {"part", [](Event& e) { e.part = 2; }},
      {"parts", [](Event& e) { e.parts = 2; }},
  };
  return kFields;
}

const std::vector<EventField>& of_the_core() {
  static const std::vector<EventField> kFields{
      {"raft kind", [](Event& e) { e.raft.kind = raft::Event::Kind::VoteCast; }},
      {"raft term", [](Event& e) { e.raft.term = raft::Term(2); }},
      {"raft message type", [](Event& e) { e.raft.message_type = raft::MessageType::MsgVote; }},
      {"raft entry index", [](Event& e) { e.raft.entry.index = raft::Index(2); }},
      {"raft entry term", [](Event& e) { e.raft.entry.term = raft::Term(2); }},
      {"raft last index", [](Event& e) { e.raft.last.index = raft::Index(2); }},
      {"raft last term", [](Event& e) { e.raft.last.term = raft::Term(2); }},
      {"raft seen term", [](Event& e) { e.raft.seen_term = raft::Term(2); }},
      {"raft count", [](Event& e) { e.raft.count = 2; }},
      {"raft needed", [](Event& e) { e.raft.needed = 2; }},
      {"raft granted", [](Event& e) { e.raft.granted = true; }},
      {"raft was leader", [](Event& e) { e.raft.was_leader = true; }},
      {"raft refusal", [](Event& e) { e.raft.refusal = raft::Refusal::LogBehind; }},
      {"raft voters", [](Event& e) { e.raft.voters = {NodeId(1)}; }},
      {"another raft voter", [](Event& e) { e.raft.voters = {NodeId(2)}; }},
  };
  return kFields;
}

const std::vector<EventField>& of_requests() {
  static const std::vector<EventField> kFields{
      {"request", [](Event& e) { e.request = 2; }},
      {"request state", [](Event& e) { e.request_state = RequestState::Refused; }},
      {"refusal", [](Event& e) { e.refusal = raft::Refusal::NoLeader; }},
  };
  return kFields;
}

}  // namespace

TEST_CASE("every field of every kind of event changes the digest") {
  using Kind = Event::Kind;
  using Fields = std::vector<const std::vector<EventField>*>;
  const std::vector<std::pair<Kind, Fields>> kinds{
      {Kind::Acted, {}},
      {Kind::ActRefused, {}},
      {Kind::Raft, {&of_the_core()}},
      {Kind::Sent, {&of_messages()}},
      {Kind::Delivered, {&of_messages()}},
      {Kind::Lost, {&of_messages()}},
      {Kind::RequestSent, {&of_requests()}},
      {Kind::RequestRefused, {&of_requests()}},
      {Kind::RequestTimedOut, {&of_requests()}},
      {Kind::RequestDone, {&of_requests()}},
      {Kind::Violated, {}},
      {Kind::SnapshotPart, {&of_messages(), &of_parts()}},
      {Kind::SnapshotMade, {}},
      {Kind::Recovered, {}},
      {Kind::StorageFailed, {}},
      {Kind::SnapshotRefused, {}},
  };
  std::vector<std::uint64_t> seen;
  for (const auto& [kind, groups] : kinds) {
    const Kind this_kind = kind;
    CAPTURE(static_cast<int>(this_kind));
    seen.push_back(digest_of(Event(this_kind)));
    Fields all{&common()};
    all.insert(all.end(), groups.begin(), groups.end());
    for (const auto* group : all) {
      for (const EventField& field : *group) {
        CAPTURE(field.name);
        Event event(this_kind);
        field.change(event);
        const std::uint64_t digest = digest_of(event);
        EXPECT(std::find(seen.begin(), seen.end(), digest) == seen.end());
        seen.push_back(digest);
      }
    }
  }
  Event made(Kind::SnapshotMade);
  made.message_index = raft::Index(4);
  EXPECT(digest_of(made) != digest_of(Event(Kind::SnapshotMade)));
}

TEST_CASE("only the digest of older versions covers the text of an event") {
  for (const auto kind :
       {Event::Kind::ActRefused, Event::Kind::RequestDone, Event::Kind::Violated, Event::Kind::Recovered,
        Event::Kind::StorageFailed, Event::Kind::SnapshotRefused}) {
    Event english(kind);
    english.text = "S1 is not crashed";
    Event german(kind);
    german.text = "S1 ist nicht abgestürzt";
    EXPECT(digest_of(english) == digest_of(german));
    EXPECT(digest_of(english) == digest_of(Event(kind)));
    base::Hasher one;
    base::Hasher other;
    add_event_with_text(one, english);
    add_event_with_text(other, german);
    EXPECT(one.digest() != other.digest());
  }
}

TEST_CASE("older digests cover the frozen words of an action and of the library, not today's") {
  const auto old_digest = [](Event::Kind kind, const char* text) {
    Event event(kind);
    event.command =
        std::make_shared<const Command>(Command{.kind = Command::Kind::Pause, .node = NodeId(2)});
    event.text = text;
    base::Hasher hasher;
    add_event_with_text(hasher, event);
    return hasher.digest();
  };
  EXPECT(old_digest(Event::Kind::Acted, "pause S2") == old_digest(Event::Kind::Acted, "suspend S2"));
  EXPECT(old_digest(Event::Kind::Recovered, "a.snap+32: the snapshot does not match its file name: 3") ==
         old_digest(Event::Kind::Recovered, "a.snap+32: the snapshot is not what its name says: 3"));
}

TEST_CASE("every field of every action changes the digest") {
  std::set<std::uint64_t> seen;
  const auto is_new = [&](const Command& command) {
    Event event(Event::Kind::Acted);
    event.command = std::make_shared<const Command>(command);
    return seen.insert(digest_of(event)).second;
  };
  for (std::size_t number = 0; number < kCommandKinds; ++number) {
    Command command{.kind = static_cast<Command::Kind>(number)};
    EXPECT(is_new(command));
    for (const ActionField& has : fields_of(command.kind)) {
      const Field& field = *has.field;
      CAPTURE(field.name);
      if (field.set != nullptr) field.set(command, field.get(command) == 0 ? 1 : 0);
      if (field.text != nullptr) command.*field.text = "x";
      if (field.member != nullptr) command.*field.member = NodeId(2);
      if (field.type == FieldType::Groups) command.groups = {{NodeId(1)}};
      if (field.type == FieldType::Faults) command.nemesis.faults = {NemesisFault::Cut};
      if (field.type == FieldType::Changes) command.changes.push_back({Change::Kind::Add, NodeId(1)});
      EXPECT(is_new(command));
    }
  }
}

TEST_CASE("the order of events changes the digest") {
  const Event first(Event::Kind::Sent, NodeId(1), NodeId(2));
  const Event second(Event::Kind::Sent, NodeId(2), NodeId(1));
  base::Hasher one;
  base::Hasher other;
  for (const Event* event : {&first, &second}) add_event(one, *event);
  for (const Event* event : {&second, &first}) add_event(other, *event);
  EXPECT(one.digest() != other.digest());
}

}  // namespace raftarium::sim
