#include "sim/linearizability.h"

#include <map>

#include "sim/linearizability_search.h"

namespace raftarium::sim {

namespace {

bool writes(const Operation& operation, const Operation& read) {
  const bool changes = operation.kind == Operation::Kind::Write ||
                       (operation.kind == Operation::Kind::Swap && operation.succeeded);
  if (read.found) return changes && operation.value == read.value;
  return operation.kind == Operation::Kind::Erase;
}

bool precedes(const Operation& a, const Operation& b) {
  return a.returned != Operation::kNever && a.returned < b.called;
}

std::string named(const Operation& operation) {
  return "request " + std::to_string(operation.number) + " (" + describe(operation) + ")";
}

// Explains why no order fits a read: its value was never written, was written later, or had been overwritten.
bool explain_read(const std::vector<const Operation*>& operations, const Operation& read,
                  LinearizabilityVerdict& verdict) {
  const Operation* source = nullptr;
  std::size_t sources = 0;
  for (const Operation* operation : operations) {
    if (!writes(*operation, read)) continue;
    source = operation;
    ++sources;
  }
  if (sources == 0 && read.found) {
    verdict.numbers = {read.number};
    verdict.why = named(read) + " returned a value that was never written";
    return true;
  }
  if (sources > 1) return false;  // it could have seen any of them
  if (read.found && source != nullptr && precedes(read, *source)) {
    verdict.numbers = {read.number, source->number};
    verdict.why = named(read) + " returned before " + named(*source) + " was called, which wrote it";
    return true;
  }
  for (const Operation* other : operations) {
    // A change that lies entirely between the write that was read and the read.
    const bool changes = other->kind != Operation::Kind::Read && other->succeeded && other != source;
    if (!changes || writes(*other, read) || !precedes(*other, read)) continue;
    if (source != nullptr && !precedes(*source, *other)) continue;
    verdict.numbers = {other->number, read.number};
    verdict.why = named(*other) + " was acknowledged before " + named(read) +
                  " was called, which returned the earlier value";
    return true;
  }
  for (const Operation* other : operations) {
    // An earlier read already saw a change that this read missed.
    const bool saw = other->kind == Operation::Kind::Read && other->found && precedes(*other, read);
    if (!saw || source == nullptr || writes(*source, *other)) continue;
    for (const Operation* seen : operations) {
      if (!writes(*seen, *other) || !precedes(*source, *seen)) continue;
      verdict.numbers = {other->number, read.number};
      verdict.why =
          named(*other) + " had returned before " + named(read) + " was called, with a newer value";
      return true;
    }
  }
  return false;
}

void explain(const std::vector<const Operation*>& operations, const Operation& stuck,
             LinearizabilityVerdict& verdict) {
  if (stuck.kind == Operation::Kind::Read && explain_read(operations, stuck, verdict)) return;
  for (const Operation* operation : operations) {
    const bool read = operation->kind == Operation::Kind::Read && operation->returned != Operation::kNever;
    if (read && explain_read(operations, *operation, verdict)) return;
  }
  verdict.numbers = {stuck.number};
  verdict.why = "no order of the " + std::to_string(operations.size()) + " operations on \"" + stuck.key +
                "\" in which each takes effect between call and return gives " + named(stuck) +
                " its result";
}

}  // namespace

std::string describe_swap(const std::string& key, const std::string& from, const std::string& to) {
  const auto shown = [](const std::string& value) { return value.empty() ? "\"\"" : value; };
  return "swap " + key + " from " + shown(from) + " to " + shown(to);
}

std::string describe(const Operation& operation) {
  switch (operation.kind) {
    case Operation::Kind::Write:
      return "write " + operation.key + "=" + operation.value;
    case Operation::Kind::Erase:
      return "delete " + operation.key;
    case Operation::Kind::Swap:
      return describe_swap(operation.key, operation.expected, operation.value) +
             (operation.succeeded ? "" : ", refused");
    case Operation::Kind::Read:
      break;
  }
  if (!operation.found) return "read " + operation.key + ": nothing";
  std::string text = "read " + operation.key + "=" + operation.value;
  if (operation.version > 0) text += ", version " + std::to_string(operation.version);
  return text;
}

LinearizabilityVerdict check_linearizability(const std::vector<Operation>& history,
                                             std::uint64_t max_states) {
  std::map<std::string, std::vector<const Operation*>> by_key;
  LinearizabilityVerdict verdict;
  for (const Operation& operation : history) {
    if (operation.called > operation.returned) {
      verdict.kind = LinearizabilityVerdict::Kind::Unknown;
      verdict.numbers = {operation.number};
      verdict.why = named(operation) + " returns before its call, so no order exists";
      return verdict;
    }
    by_key[operation.key].push_back(&operation);
  }
  for (const auto& [key, operations] : by_key) {
    linearizability::Search search(operations, max_states);
    const auto kind = search.run();
    verdict.searched += search.searched();
    if (kind == LinearizabilityVerdict::Kind::Holds) continue;
    verdict.kind = kind;
    if (kind == LinearizabilityVerdict::Kind::Unknown) {  // another key may still be Broken
      verdict.why = "the operations on \"" + key + "\" leave more than " + std::to_string(max_states) +
                    " orders to check";
      continue;
    }
    explain(operations, search.stuck(), verdict);
    return verdict;
  }
  return verdict;
}

}  // namespace raftarium::sim
