// The bounds of a predicate: comparisons with constants that must be true whenever the predicate is.

#include <string>
#include <utility>

#include "lab/scenario/predicate.h"
#include "lab/scenario/predicate_node.h"

namespace raftarium::lab {

namespace {

// For a constant on the right side. Strict comparisons count as the weaker ones.
Predicate::Bound::Relation relation_of(Comparison comparison, bool mirrored) {
  if (comparison == Comparison::Equal) return Predicate::Bound::Relation::Equal;
  const bool is_upper = comparison == Comparison::Less || comparison == Comparison::AtMost;
  return is_upper != mirrored ? Predicate::Bound::Relation::AtMost : Predicate::Bound::Relation::AtLeast;
}

Predicate::Reading reading_of(const Found& found, bool by_text) {
  return by_text ? Predicate::Reading(0, found.text) : Predicate::Reading(found.number, "");
}

}  // namespace

std::string Predicate::Node::signature() const {
  std::string text = "(";
  for (const std::int64_t part :
       {static_cast<std::int64_t>(kind), literal.number, static_cast<std::int64_t>(member.value()),
        static_cast<std::int64_t>(attribute), static_cast<std::int64_t>(fact),
        static_cast<std::int64_t>(fault), static_cast<std::int64_t>(quantifier),
        static_cast<std::int64_t>(comparison), static_cast<std::int64_t>(literal.text.size())}) {
    text += std::to_string(part) + ' ';
  }
  return text + literal.text + (left ? left->signature() : "") + (right ? right->signature() : "") + ')';
}

// Returns the predicate that one member must meet for this to be true, or null.
const Predicate::Node* Predicate::Node::asked_of_a_member() const {
  if (kind == Kind::Quantified) return quantifier == Quantifier::Count ? nullptr : left.get();
  if (kind != Kind::Compare || left->kind != Kind::Quantified || left->quantifier != Quantifier::Count ||
      !right->is_literal())
    return nullptr;
  return compare({0}, {right->literal.number}) ? nullptr : left->left.get();
}

std::optional<Predicate::Bound> Predicate::Node::bound(const std::shared_ptr<const Node>& root,
                                                       bool of_any_member) const {
  using Relation = Bound::Relation;
  if (kind != Kind::Compare) return std::nullopt;
  const bool mirrored = left->is_literal();
  const Node& quantity = mirrored ? *right : *left;
  const Node& constant = mirrored ? *left : *right;
  // Every comparison with a request is false until that request exists.
  if (quantity.kind == Kind::Request || quantity.kind == Kind::Told)
    return Bound{"requests", Relation::AtLeast, {quantity.literal.number, ""}};
  if (!constant.is_literal()) return std::nullopt;
  Bound found{quantity.signature(),
              relation_of(comparison, mirrored),
              reading_of({constant.literal.number, constant.literal.text}, compares_texts()),
              std::shared_ptr<const Node>(root, &quantity),
              compares_texts(),
              of_any_member};
  const bool is_value = quantity.kind == Kind::Attribute && quantity.attribute == lab::Attribute::Stored;
  if (comparison == Comparison::Unequal) {
    if (!is_value || !constant.literal.text.empty()) return std::nullopt;
    found.relation = Relation::AtLeast;
    found.limit.second = std::string(1, '\0');  // the first text after the empty one
  }
  if (is_value && found.relation != Relation::AtMost && !found.limit.second.empty()) {
    found.key = quantity.literal.text;
    found.quantity += " written";
  }
  if (of_any_member) {
    if (found.relation == Relation::Equal) found.relation = Relation::AtLeast;
    found.quantity += " any";
  }
  return found;
}

std::vector<Predicate::Bound> Predicate::bounds() const {
  std::vector<Bound> found;
  std::vector<std::pair<const Node*, bool>> conjuncts{{root_.get(), false}};
  while (!conjuncts.empty()) {
    const auto [node, of_any_member] = conjuncts.back();
    conjuncts.pop_back();
    if (node->kind == Node::Kind::And) {
      conjuncts.emplace_back(node->right.get(), of_any_member);
      conjuncts.emplace_back(node->left.get(), of_any_member);
    }
    if (const Node* inner = node->asked_of_a_member()) conjuncts.emplace_back(inner, true);
    if (auto bound = node->bound(root_, of_any_member)) found.push_back(std::move(*bound));
  }
  return found;
}

std::optional<Predicate::Reading> Predicate::Bound::read(const sim::World& world) const {
  if (!node) return Reading(static_cast<std::int64_t>(world.requests().size()), "");
  const auto of = [&](raft::NodeId member) {
    std::string room;
    const auto found = node->value({world}, member, room);
    return found ? std::optional(reading_of(*found, by_text)) : std::nullopt;
  };
  if (!of_any_member) return of(raft::kNone);
  std::optional<Reading> farthest;
  for (raft::NodeId member(1); member.value() <= world.config().members; ++member) {
    auto reading = of(member);
    if (reading && (!farthest || (*reading < *farthest) == (relation == Relation::AtMost)))
      farthest = std::move(reading);
  }
  return farthest;
}

}  // namespace raftarium::lab
