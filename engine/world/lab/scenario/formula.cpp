// Evaluates formulas, and the arithmetic that predicates share with them. predicate_parser.cpp reads both.

#include "lab/scenario/formula.h"

#include <algorithm>
#include <cstdlib>

#include "lab/scenario/predicate_node.h"

namespace raftarium::lab {

namespace {

template <class Node, class Visit>
void visit_nodes(const Node& node, const Visit& visit) {
  visit(node);
  if (node.left) visit_nodes(*node.left, visit);
  if (node.right) visit_nodes(*node.right, visit);
}

}  // namespace

std::int64_t calculate(Operation operation, std::int64_t a, std::int64_t b) {
  constexpr std::int64_t kMost = 1'000'000'000'000'000'000;
  a = std::clamp(a, -kMost, kMost);
  b = std::clamp(b, -kMost, kMost);
  switch (operation) {
    case Operation::Add:
      return a + b;
    case Operation::Subtract:
      return a - b;
    case Operation::Multiply:
      if (b != 0 && std::abs(a) > kMost / std::abs(b)) return (a < 0) == (b < 0) ? kMost : -kMost;
      return a * b;
    case Operation::Divide:
      return b == 0 ? 0 : a / b;
    case Operation::Remainder:
      return b == 0 ? 0 : a % b;
    case Operation::Min:
      return std::min(a, b);
    case Operation::Max:
      break;
  }
  return std::max(a, b);
}

std::int64_t Predicate::Node::value(std::span<const std::int64_t> values) const {
  switch (kind) {
    case Kind::Variable:
      return values[static_cast<std::size_t>(literal.number)];
    case Kind::Arithmetic:
      return calculate(operation(), left->value(values), right->value(values));
    case Kind::Compare:
      return compare({left->value(values)}, {right->value(values)}) ? 1 : 0;
    case Kind::Conditional:
      return (left->value(values) != 0 ? right->left : right->right)->value(values);
    case Kind::Not:
      return left->value(values) == 0 ? 1 : 0;
    case Kind::And:
      return left->value(values) != 0 && right->value(values) != 0 ? 1 : 0;
    case Kind::Or:
      return left->value(values) != 0 || right->value(values) != 0 ? 1 : 0;
    default:
      return literal.number;
  }
}

std::string value_text(const Variable& variable, std::int64_t value, const sim::Names& names) {
  if (variable.kind == Variable::Kind::Truth) return value != 0 ? "true" : "false";
  if (variable.kind == Variable::Kind::Number) return std::to_string(value);
  return value == 0 ? "none" : names.of(raft::NodeId(static_cast<std::uint64_t>(value)));
}

std::int64_t Formula::value(std::span<const std::int64_t> values) const { return root_->value(values); }

std::vector<std::int64_t> Formula::margins(std::span<const std::int64_t> values) const {
  using Kind = Predicate::Node::Kind;
  std::vector<std::int64_t> all;
  visit_nodes(*root_, [&](const Predicate::Node& node) {
    if (node.kind == Kind::Compare ||
        (node.kind == Kind::Arithmetic && node.operation() >= Operation::Divide))
      all.push_back(calculate(Operation::Subtract, node.left->value(values), node.right->value(values)));
  });
  return all;
}

std::vector<std::int64_t> Formula::constants() const {
  std::vector<std::int64_t> all;
  visit_nodes(*root_, [&](const Predicate::Node& node) {
    if (node.is_literal()) all.push_back(node.literal.number);
  });
  return all;
}

std::string Formula::with_values(std::span<const std::int64_t> values, const sim::Names& names) const {
  std::string filled;
  for (std::size_t at = 0; at < text_.size();) {
    const std::size_t end =
        std::max(at + 1, std::min(text_.find_first_not_of(kWordBytes, at), text_.size()));
    const std::string_view word = std::string_view(text_).substr(at, end - at);
    at = end;
    const auto found =
        std::ranges::find_if(variables_, [&](const Variable& variable) { return word == variable.name; });
    const auto place = static_cast<std::size_t>(found - variables_.begin());
    filled += found == variables_.end() ? std::string(word) : value_text(*found, values[place], names);
  }
  return filled;
}

}  // namespace raftarium::lab
