#include "sim/event_digest.h"

#include <string>

#include "sim/fields.h"
#include "sim/old_versions/frozen_texts.h"

namespace raftarium::sim {

namespace {

// Shifts `value` to its own place in a word.
template <class Value>
std::uint64_t at(unsigned shift, Value value) {
  return static_cast<std::uint64_t>(value) << shift;
}

void add_message(base::Hasher& digest, const Event& event) {
  digest.add(event.message_id,
             at(0, event.message_type) | at(8, event.loss) | at(16, event.message_reject));
  digest.add(event.message_index.value(), event.message_entries);
  if (event.kind == Event::Kind::SnapshotPart) digest.add(event.part, event.parts);
}

void add_raft(base::Hasher& digest, const raft::Event& raft) {
  digest.add(at(0, raft.kind) | at(8, raft.message_type) | at(16, raft.refusal) | at(24, raft.granted) |
                 at(32, raft.was_leader),
             raft.term.value());
  digest.add(raft.entry.index.value(), raft.entry.term.value());
  digest.add(raft.last.index.value(), raft.last.term.value());
  digest.add(raft.count, raft.needed);
  digest.add(raft.seen_term.value(), raft.voters.size());
  for (const raft::NodeId voter : raft.voters) digest.add(voter.value());
}

// Covers only the fields that are set, by their keys in a file. So a new field changes no digest until it is used.
void add_command(base::Hasher& digest, const Command& command) {
  digest.add(describe(command.kind));
  for (const ActionField& has : fields_of(command.kind)) {
    const Field& field = *has.field;
    const bool is_list = field.get == nullptr && field.text == nullptr && field.member == nullptr;
    if (is_list || !field.is_said(command)) continue;
    digest.add(field.name);
    if (field.get != nullptr) digest.add(static_cast<std::uint64_t>(field.get(command)));
    if (field.text != nullptr) digest.add(command.*field.text);
    if (field.member != nullptr) digest.add((command.*field.member).value());
  }
  if (command.kept != 0) digest.add(command.kept);
  for (const auto& group : command.groups) {
    digest.add(group.size());
    for (const raft::NodeId node : group) digest.add(node.value());
  }
  for (const NemesisFault fault : command.nemesis.faults) digest.add(at(0, fault));
  for (const Change& change : command.changes) digest.add(at(0, change.kind), change.node.value());
}

// Everything that both digests cover.
[[gnu::always_inline]] inline void add_numbers(base::Hasher& out, const Event& event, bool lacks_text) {
  base::Hasher digest = out;  // a local copy, to keep it in registers
  digest.add(
      at(0, event.kind) | at(8, event.node.value()) | at(16, event.peer.value()) | at(24, lacks_text),
      static_cast<std::uint64_t>(event.time_us));
  digest.add(event.term.value());
  switch (event.kind) {
    case Event::Kind::Sent:
    case Event::Kind::Delivered:
    case Event::Kind::Lost:
    case Event::Kind::SnapshotPart:
      add_message(digest, event);
      break;
    case Event::Kind::Raft:
      add_raft(digest, event.raft);
      break;
    case Event::Kind::RequestSent:
    case Event::Kind::RequestRefused:
    case Event::Kind::RequestTimedOut:
    case Event::Kind::RequestDone:
      digest.add(event.request, at(0, event.request_state) | at(8, event.refusal));
      break;
    case Event::Kind::SnapshotMade:
      digest.add(event.message_index.value());
      break;
    case Event::Kind::Acted:
    case Event::Kind::ActRefused:
    case Event::Kind::Violated:
    case Event::Kind::Recovered:
    case Event::Kind::StorageFailed:
    case Event::Kind::SnapshotRefused:
      break;
  }
  out = digest;
}

}  // namespace

void add_event(base::Hasher& out, const Event& event) {
  add_numbers(out, event, true);
  if (event.detail != 0) out.add(event.detail);
  if (event.command != nullptr) add_command(out, *event.command);
}

void add_event_with_text(base::Hasher& out, const Event& event) {
  add_numbers(out, event, event.text.empty());
  if (event.text.empty()) return;
  if (event.kind == Event::Kind::Acted) return out.add(frozen::describe(*event.command));
  const bool may_quote_library =
      event.kind != Event::Kind::RequestDone && event.kind != Event::Kind::Violated;
  out.add(may_quote_library ? frozen::library_text(event.text) : event.text);
}

void add_violation_with_text(base::Hasher& out, Event event, const std::vector<Violation>& violations) {
  for (const Violation& violation : violations) {
    if (!violation.frozen_why.empty() && digest_of_violation(violation) == event.detail)
      event.text = std::string(frozen::describe(violation.property)) + ": " + violation.frozen_why;
  }
  add_event_with_text(out, event);
}

std::uint64_t digest_of_reply(const Request& request) {
  base::Hasher hasher;
  hasher.add(request.index.value(), at(0, request.found) | at(8, request.succeeded));
  hasher.add(request.value);
  return hasher.digest();
}

std::uint64_t digest_of_violation(const Violation& violation) {
  base::Hasher hasher;
  hasher.add(at(0, violation.property), violation.about);
  for (const raft::NodeId node : violation.nodes) hasher.add(node.value());
  return hasher.digest();
}

std::uint64_t digest_of_recovery(const storage::OpenReport& report) {
  base::Hasher hasher;
  hasher.add(report.snapshot.index.value(), report.saves);
  hasher.add(report.lost_saves, report.torn ? report.torn->from : 0);
  return hasher.digest();
}

}  // namespace raftarium::sim
