// Finds comparisons that can never be true. They are mistakes: "never" would always be met, and "eventually" never.

#include <algorithm>
#include <utility>
#include <vector>

#include "base/duration.h"
#include "base/text.h"
#include "json/did_you_mean.h"
#include "lab/scenario/predicate_node.h"

namespace raftarium::lab {

namespace {

std::vector<std::string> words_about(About about) {
  std::vector<std::string> words;
  for (const WordName& word : kWords) {
    if (word.about == about) words.emplace_back(word.name);
  }
  return words;
}

// Lists the members that a text mentions by their numbers, as the values of attributes do.
std::string in_order(const std::string& text, std::size_t members) {
  std::string all;
  for (std::size_t i = 1; i <= members; ++i) {
    const std::string number = std::to_string(i);
    for (std::size_t at = text.find(number); at != std::string::npos; at = text.find(number, at + 1)) {
      const auto digit = [&](std::size_t where) {
        return where < text.size() && text[where] >= '0' && text[where] <= '9';
      };
      if (digit(at + number.size()) || (at > 0 && digit(at - 1))) continue;
      all += (all.empty() ? "S" : ",S") + number;
      break;
    }
  }
  return all;
}

bool is_number(const std::string& text) {
  return !text.empty() && text.find_first_not_of("0123456789") == std::string::npos;
}

}  // namespace

const char* describe(Type type) {
  static constexpr std::array kNames{"a condition", "a number", "a string", "a word",
                                     "a member",    "a time",   "a mistake"};
  return kNames.at(static_cast<std::size_t>(type));
}

About Predicate::Node::about() const {
  if (kind == Kind::Request) return About::Request;
  if (kind == Kind::Attribute) return attribute == lab::Attribute::Process ? About::Process : About::Role;
  const auto found =
      std::ranges::find_if(kWords, [&](const WordName& word) { return literal.text == word.name; });
  return found->about;
}

bool Predicate::Node::lists_members() const {
  return kind == Kind::Attribute && (attribute == Attribute::Voters || attribute == Attribute::Outgoing ||
                                     attribute == Attribute::Learners);
}

std::string Predicate::Node::in_text(const sim::Names& names) const {
  if (kind == Kind::Request) return "request(" + std::to_string(literal.number) + ")";
  if (kind == Kind::Told) return "read(" + std::to_string(literal.number) + ")";
  if (kind == Kind::Attribute) {
    const auto found = std::ranges::find(kAttributes, attribute, &AttributeName::attribute);
    return found->name;
  }
  if (kind == Kind::Fact) {
    const auto found = std::ranges::find(kFacts, fact, &FactName::fact);
    return found->name;
  }
  if (kind != Kind::Literal) return describe(type);
  if (type == Type::Number) return std::to_string(literal.number);
  if (type == Type::Time) return base::format_duration(literal.number);
  if (type == Type::Member)
    return literal.number == 0 ? "none"
                               : names.of(raft::NodeId(static_cast<std::uint64_t>(literal.number)));
  return literal.text;
}

std::string Predicate::Node::why_never(const Node& a, const Node& b, const Servers& servers) {
  if (a.type == Type::Untold || b.type == Type::Untold) return {};
  const bool turned = a.is_literal() && !b.is_literal();
  const Node& fact = turned ? b : a;
  const Node& other = turned ? a : b;
  const std::string said = other.in_text(servers.names);
  if (a.type != b.type) {
    std::string why = std::string("cannot compare ") + describe(a.type) + " with " + describe(b.type);
    const auto either = [&](Type one, Type two) {
      return (fact.type == one && other.type == two) || (fact.type == two && other.type == one);
    };
    if (fact.type == Type::Truth || other.type == Type::Truth) {
      return why + ": write a condition by itself, or after \"not\"";
    }
    if (either(Type::Time, Type::Number)) return why + ": write a time with its unit, as in time >= 1.5s";
    const bool quoted = other.is_literal() && other.type == Type::Text;
    if (quoted && (fact.type != Type::Number || is_number(said))) return why + ": leave out the quotes";
    if (fact.type == Type::Text && other.is_literal()) return why + ": expected \"" + said + "\" in quotes";
    if (fact.type == Type::Member && other.type == Type::Number && other.is_literal()) {
      return why + ": expected S" + said;
    }
    if (either(Type::Word, Type::Member)) {
      return why + (said == "none" ? ": a server that is not running has no role; write process != running"
                                   : ": the leader's name is leader.leader, a role is S1.role");
    }
    if (a.is_literal() && a.type == Type::Word) {
      std::vector<std::string> facts;
      facts.reserve(kFacts.size());
      for (const FactName& name : kFacts) facts.emplace_back(name.name);
      return why + json::did_you_mean(a.literal.text, facts);
    }
    return why;
  }
  if (a.type == Type::Word) {
    if (a.is_literal() && b.is_literal()) {
      return "expected an attribute on one side, as in S1.role == leader, got two words";
    }
    if (fact.about() == other.about()) return {};
    std::string why = fact.in_text(servers.names) + " is never " + said;
    if (fact.kind == Kind::Attribute && other.is_literal() && other.about() != About::Request) {
      why +=
          std::string(" (did you mean \"") + (other.about() == About::Role ? "role" : "process") + "\"?)";
    }
    return why + ": expected " + base::listed(words_about(fact.about()), "or");
  }
  if (fact.lists_members() && other.is_literal()) {
    const std::string meant = in_order(said, servers.count);
    if (said != meant && !servers.names.empty()) {
      return fact.in_text(servers.names) + " is never \"" + said + "\": expected some of " +
             servers.listed() + ", separated by commas";
    }
    if (said != meant) {
      return fact.in_text(servers.names) + " is never \"" + said +
             "\": expected members in their order, as \"" + (meant.empty() ? "S1,S2" : meant) + "\"";
    }
  }
  return {};
}

}  // namespace raftarium::lab
