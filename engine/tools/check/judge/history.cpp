#include "check/judge/history.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "base/text.h"
#include "check/record/words.h"
#include "json/json_view.h"
#include "json/json_writer.h"

namespace raftarium::check {

namespace {

using sim::Operation;

constexpr std::uint64_t kMaxSearchedStates = 300'000;

std::string_view type_of(Operation::Kind kind) {
  return kind == Operation::Kind::Read ? "read" : kind == Operation::Kind::Write ? "write" : "cas";
}

}  // namespace

std::string json_value(const std::string& text) {
  const auto number = json::view_of(text).number();
  return number && std::to_string(*number) == text ? text : json::quoted(text);
}

std::string History::call(Operation operation, std::size_t line) {
  json::JsonWriter body;
  body.open('{').field("type", type_of(operation.kind)).field("msg_id", calls_.size() + 1);
  body.key("key").raw(json_value(operation.key));
  if (operation.kind == Operation::Kind::Write) body.key("value").raw(json_value(operation.value));
  if (operation.kind == Operation::Kind::Swap)
    body.key("from").raw(json_value(operation.expected)).key("to").raw(json_value(operation.value));
  keys_.insert(operation.key);
  operation.called = line;
  calls_.push_back({operation, std::move(operation)});
  return body.close('}').take();
}

base::Result<std::optional<Outcome>> History::take(std::uint64_t client, const json::JsonView& answer,
                                                   std::size_t line) {
  const std::uint64_t id = answer["in_reply_to"].count();
  if (id == 0 || id > calls_.size() || calls_[id - 1].operation.number != client)
    return base::Error{body_in_words(answer.raw()) +
                       "; expected the msg_id of its request in \"in_reply_to\""};
  Call& call = calls_[id - 1];
  Operation& operation = call.operation;
  if (call.outcome == Outcome::Done || call.outcome == Outcome::Refused) {
    // A program may repeat a reply, for example when it applies its log again after a restart.
    const bool took_effect = call.asked.kind != Operation::Kind::Read &&
                             answer["type"].text() == base::text(type_of(call.asked.kind), "_ok");
    if (took_effect && call.code != 0 && call.second_line == 0) call.second_line = line;
    return std::optional<Outcome>();
  }
  const auto outcome = outcome_of(type_of(operation.kind), answer);
  if (!outcome) return outcome.error();
  call.outcome = *outcome;
  call.answer_line = line;
  call.code = answer["type"].text() == "error" ? answer["code"].number().value_or(0) : 0;
  if (*outcome != Outcome::Done) return std::optional(*outcome);
  operation.returned = line;
  const bool is_error = answer["type"].text() == "error";
  if (is_error && answer["code"].number() == kNoSuchKey) operation.kind = Operation::Kind::Read;
  if (operation.kind == Operation::Kind::Swap) operation.succeeded = !is_error;
  if (operation.kind == Operation::Kind::Read) {
    operation.found = !is_error && !answer["value"].is_missing();
    operation.value = answer["value"].text();
  }
  return std::optional(Outcome::Done);
}

Finding History::two_replies(const Call& call) {
  return {
      Rule::Linearizability,
      base::text("request ", call.operation.number, " (", sim::describe(call.asked),
                 ") gets two replies: error ", call.code,
                 ", which means that it never takes effect, and then ", type_of(call.asked.kind), "_ok"),
      call.second_line + 1,
      {call.answer_line, call.second_line}};
}

// The refused write whose value a read has returned, or null if there is none or another write explains the value.
const History::Call* History::refused_source_of(const Operation& read) const {
  if (read.kind != Operation::Kind::Read || !read.found) return nullptr;
  const Call* source = nullptr;
  for (const Call& call : calls_) {
    const Operation& write = call.asked;
    if (write.kind == Operation::Kind::Read || write.key != read.key || write.value != read.value ||
        write.called > read.returned)
      continue;
    if (call.code == 0 || call.outcome == Outcome::Open) return nullptr;
    source = &call;
  }
  return source;
}

std::optional<Finding> History::judge(std::string& remark) const {
  std::vector<Operation> operations;
  std::optional<Finding> contradiction;
  for (const Call& call : calls_) {
    if (call.second_line != 0) {
      if (!contradiction || call.second_line < contradiction->line) contradiction = two_replies(call);
      operations.push_back(call.asked);  // so that a read of its value is not blamed instead
      continue;
    }
    const bool may_write = call.operation.kind != Operation::Kind::Read && call.outcome != Outcome::Refused;
    if (may_write || call.outcome == Outcome::Done) operations.push_back(call.operation);
  }
  const sim::LinearizabilityVerdict verdict = sim::check_linearizability(operations, kMaxSearchedStates);
  if (verdict.kind == sim::LinearizabilityVerdict::Kind::Unknown)
    remark = "linearizability is not decided: " + verdict.why;
  if (verdict.kind != sim::LinearizabilityVerdict::Kind::Broken) return contradiction;
  const Finding finding = finding_of(verdict);
  return contradiction && contradiction->line <= finding.line ? *contradiction : finding;
}

Finding History::finding_of(const sim::LinearizabilityVerdict& verdict) const {
  Finding finding{Rule::Linearizability, verdict.why};
  const Call* last = nullptr;
  for (const Call& call : calls_) {
    const bool is_named = std::ranges::contains(verdict.numbers, call.operation.number);
    if (!is_named || call.outcome == Outcome::Refused) continue;
    const bool is_done = call.outcome == Outcome::Done;
    finding.facts.push_back(is_done ? call.answer_line : static_cast<std::size_t>(call.operation.called));
    if (finding.facts.back() < finding.line) continue;
    finding.line = finding.facts.back() + 1;
    last = &call;
  }
  for (const Call& call : calls_) {
    const Operation& read = call.operation;
    const bool is_named =
        call.outcome == Outcome::Done && std::ranges::contains(verdict.numbers, read.number);
    const Call* const source = is_named ? refused_source_of(read) : nullptr;
    if (source == nullptr) continue;
    return {Rule::Linearizability,
            base::text("request ", read.number, " (", sim::describe(read),
                       ") returned the value of request ", source->asked.number, ", although its error ",
                       source->code, " means that it never takes effect"),
            std::max(source->answer_line, call.answer_line) + 1,
            {source->answer_line, call.answer_line}};
  }
  if (verdict.numbers.size() > 1 || last == nullptr) return finding;
  // A single operation contradicts the state of its key, so show what last changed that.
  const Operation& stuck = last->operation;
  std::size_t wanted = 2;
  for (const auto& call : calls_ | std::views::reverse) {
    const Operation& other = call.operation;
    if (&call == last || other.key != stuck.key || other.kind == Operation::Kind::Read ||
        !other.succeeded || call.answer_line >= finding.line)
      continue;
    if (call.outcome != Outcome::Done || wanted == 0) continue;
    finding.facts.push_back(call.answer_line);
    --wanted;
  }
  return finding;
}

}  // namespace raftarium::check
