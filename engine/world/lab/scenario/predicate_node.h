#pragma once
// The parts of a predicate: the language's words and the syntax tree. Private to lab/. predicate_parser.cpp builds the
// tree, and predicate.cpp evaluates it.

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "lab/scenario/predicate.h"
#include "lab/scenario/servers.h"

namespace raftarium::lab {

// Untold is the type of an expression with a reported mistake. It fits everywhere, so that no further mistakes follow.
enum class Type : std::uint8_t { Truth, Number, Text, Word, Member, Time, Untold };
const char* describe(Type type);  // "a truth"

// Truths are 0 or 1. Members are their ids, or 0 for none. Times are in microseconds.
struct Value {
  std::int64_t number = 0;
  std::string text;
};

// A value during evaluation. Predicates are evaluated after every event, so `text` is not copied. It refers to memory
// that outlives the comparison.
struct Found {
  std::int64_t number = 0;
  std::string_view text{};
};

enum class Attribute : std::uint8_t {
  Role,
  Process,
  Term,
  Vote,
  Leader,
  Commit,
  Applied,
  First,
  Last,
  LastTerm,
  Snapshot,
  Durable,
  Minority,
  Stored,
  Voters,
  Outgoing,
  Learners,
  Voter,
  Learner,
  Joint,
  Backlog,
  TornBytes,
  TermAt
};
struct AttributeName {
  const char* name;
  Attribute attribute;
  Type type;
};
inline constexpr std::array<AttributeName, 23> kAttributes{
    {{"role", Attribute::Role, Type::Word},           {"process", Attribute::Process, Type::Word},
     {"term", Attribute::Term, Type::Number},         {"vote", Attribute::Vote, Type::Member},
     {"leader", Attribute::Leader, Type::Member},     {"commit", Attribute::Commit, Type::Number},
     {"applied", Attribute::Applied, Type::Number},   {"first", Attribute::First, Type::Number},
     {"last", Attribute::Last, Type::Number},         {"last_term", Attribute::LastTerm, Type::Number},
     {"snapshot", Attribute::Snapshot, Type::Number}, {"durable", Attribute::Durable, Type::Number},
     {"minority", Attribute::Minority, Type::Truth},  {"value", Attribute::Stored, Type::Text},
     {"voters", Attribute::Voters, Type::Text},       {"outgoing", Attribute::Outgoing, Type::Text},
     {"learners", Attribute::Learners, Type::Text},   {"voter", Attribute::Voter, Type::Truth},
     {"learner", Attribute::Learner, Type::Truth},    {"joint", Attribute::Joint, Type::Truth},
     {"backlog", Attribute::Backlog, Type::Number},   {"torn_bytes", Attribute::TornBytes, Type::Number},
     {"term_at", Attribute::TermAt, Type::Number}}};

enum class Fact : std::uint8_t { Leaders, Violations, MaxTerm, Time, TimeMs, StaleReads };
struct FactName {
  const char* name;
  Fact fact;
};
inline constexpr std::array<FactName, 6> kFacts{{{"leaders", Fact::Leaders},
                                                 {"violations", Fact::Violations},
                                                 {"max_term", Fact::MaxTerm},
                                                 {"time", Fact::Time},
                                                 {"time_ms", Fact::TimeMs},
                                                 {"stale_reads", Fact::StaleReads}}};

// The kinds of words. For example, no role is "crashed".
enum class About : std::uint8_t { Role, Process, Request };
struct WordName {
  const char* name;
  About about;
};
inline constexpr std::array<WordName, 11> kWords{{{"follower", About::Role},
                                                  {"candidate", About::Role},
                                                  {"pre_candidate", About::Role},
                                                  {"leader", About::Role},
                                                  {"running", About::Process},
                                                  {"crashed", About::Process},
                                                  {"paused", About::Process},
                                                  {"waiting", About::Request},
                                                  {"committed", About::Request},
                                                  {"refused", About::Request},
                                                  {"unknown", About::Request}}};

// All words of the language.
std::vector<std::string> predicate_words();

enum class Quantifier : std::uint8_t { Count, All, Any };
enum class Comparison : std::uint8_t { Equal, Unequal, Less, AtMost, Greater, AtLeast };

enum class Operation : std::uint8_t { Add, Subtract, Multiply, Divide, Remainder, Min, Max };
// Never fails: results stay near ±10^18, and dividing by 0 gives 0.
std::int64_t calculate(Operation operation, std::int64_t a, std::int64_t b);

inline constexpr std::string_view kWordBytes =
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_0123456789";

// The world that a predicate is about. A search may put other states in the place of its members.
struct Subject {
  const sim::World& whole;
  std::span<const member::Member* const> instead{};  // empty: the world's own members

  std::size_t size() const { return whole.config().members; }
  const member::Member& member(raft::NodeId id) const {
    return instead.empty() ? whole.member(id) : *instead[static_cast<std::size_t>(id.value() - 1)];
  }
  sim::ProcessState process(raft::NodeId id) const;
  raft::NodeId leader() const;  // as sim::World::leader()
};

struct Predicate::Node {
  enum class Kind : std::uint8_t {
    Literal,
    Fact,
    Attribute,
    Requests,
    Faults,
    Request,
    Told,
    Quantified,
    Compare,
    Not,
    And,
    Or,
    Arithmetic,
    Variable,
    Conditional  // in formulas: left ? right->left : right->right
  };
  Kind kind = Kind::Literal;
  Type type = Type::Truth;
  Value literal;        // also a key, a request's number, a state, an operation or a variable's place
  raft::NodeId member;  // whose attribute; kNone: the member that the quantifier looks at
  lab::Attribute attribute = lab::Attribute::Role;
  lab::Fact fact = lab::Fact::Leaders;
  sim::Fault fault = sim::Fault::LinkCut;
  Quantifier quantifier = Quantifier::Count;
  Comparison comparison = Comparison::Equal;
  std::unique_ptr<Node> left;
  std::unique_ptr<Node> right;

  // Returns nullopt if the member or request does not exist. `room` holds texts that are made here.
  std::optional<Found> value(const Subject& world, raft::NodeId looked_at, std::string& room) const;
  // For a formula.
  std::int64_t value(std::span<const std::int64_t> values) const;
  Operation operation() const { return static_cast<Operation>(literal.number); }
  bool truth(const Subject& world, raft::NodeId looked_at) const {
    std::string room;
    const auto found = value(world, looked_at, room);
    return found && found->number != 0;
  }
  bool compare(const Found& a, const Found& b) const;
  bool compares_texts() const { return left->type == Type::Text || left->type == Type::Word; }
  // A text that is equal for equal expressions.
  std::string signature() const;
  // See Predicate::bounds(). `root` owns this node.
  std::optional<Bound> bound(const std::shared_ptr<const Node>& root, bool of_any_member) const;
  const Node* asked_of_a_member() const;
  // Explains why `a` can never equal `b` among `servers`, and suggests what could. Empty if they can be equal.
  static std::string why_never(const Node& a, const Node& b, const Servers& servers);
  bool is_literal() const { return kind == Kind::Literal; }
  About about() const;  // REQUIRES: a word
  // Whether this is the list of voters, outgoing voters or learners.
  bool lists_members() const;
  std::string in_text(const sim::Names& names) const;  // "role", "request(1)", "crashed"
  std::int64_t quantify(const Subject& world) const;
  bool is_about_members() const;
  bool mentions(lab::Fact wanted) const {
    return (kind == Kind::Fact && fact == wanted) || (left && left->mentions(wanted)) ||
           (right && right->mentions(wanted));
  }
};

}  // namespace raftarium::lab
