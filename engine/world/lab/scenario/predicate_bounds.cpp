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

std::vector<Predicate::Bound> Predicate::bounds() const {
  std::vector<Bound> found;
  std::vector<const Node*> conjuncts{root_.get()};
  while (!conjuncts.empty()) {
    const Node& node = *conjuncts.back();
    conjuncts.pop_back();
    if (node.kind == Node::Kind::And)
      conjuncts.insert(conjuncts.end(), {node.right.get(), node.left.get()});
    if (node.kind != Node::Kind::Compare) continue;
    const bool mirrored = node.left->is_literal();
    const Node& quantity = mirrored ? *node.right : *node.left;
    const Node& constant = mirrored ? *node.left : *node.right;
    if (quantity.kind == Node::Kind::Request || quantity.kind == Node::Kind::Told) {
      // Every comparison with a request is false until that request exists.
      found.push_back({"requests", Bound::Relation::AtLeast, {quantity.literal.number, ""}});
    } else if (constant.is_literal() && node.comparison != Comparison::Unequal) {
      const bool by_text = node.compares_texts();
      found.push_back({quantity.signature(), relation_of(node.comparison, mirrored),
                       reading_of({constant.literal.number, constant.literal.text}, by_text),
                       std::shared_ptr<const Node>(root_, &quantity), by_text});
    }
  }
  return found;
}

std::optional<Predicate::Reading> Predicate::Bound::read(const sim::World& world) const {
  if (!node) return Reading(static_cast<std::int64_t>(world.requests().size()), "");
  std::string room;
  const auto found = node->value({world}, raft::kNone, room);
  return found ? std::optional(reading_of(*found, by_text)) : std::nullopt;
}

}  // namespace raftarium::lab
