#pragma once
// Facts: named questions to the logs. An answer has times, members, amounts and lines, but no sentence. The causes in
// assets/logs refer to facts by the names in the tables at the ends of facts.cpp and the files *_facts.cpp.

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "logs/why/chronicle.h"

namespace raftarium::logs {

inline constexpr std::size_t kMaxEvidence = 6;       // lines per fact or finding
inline constexpr TimeUs kNearbyUs = 10 * kSecondUs;  // between a line and the trouble that it may explain

// Empty lists, empty texts and 0 mean unknown.
struct Fact {
  enum class Bound : std::uint8_t { Exact, About, AtLeast, AtMost };

  MemberList members = {};
  TimeUs from_us = 0;
  TimeUs until_us = 0;
  TimeUs amount_us = 0;
  Lines lines = {};            // the most telling first
  MemberList others = {};      // the other side, such as the peers that `members` complain about
  Bound bound = Bound::Exact;  // of the amount
  bool goes_on = false;        // to the end of the logs
  std::uint64_t count = 0;
  std::uint64_t number = 0;  // a term or an index
  std::uint64_t other_number = 0;
  std::string detail = {};  // a name, an address or an id
  std::string other_detail = {};

  // Adds a line, unless it is null, is included already, or there are enough.
  void prove(const Event* line);
  // Adds another occurrence. The amount becomes the longer one.
  void join(const Fact& more);
};

using Answer = std::optional<Fact>;  // nullopt if the fact does not hold

// Adds an occurrence to those so far, of which there may be none.
inline void join(Answer& all, const Fact& more) {
  if (all) return all->join(more);
  all = more;
}

// Something in the logs that needs an explanation.
struct Case {
  Fact fact = {};
  const LeaderTerm* leader_term = nullptr;  // the leader that fell
  const Outage* outage = nullptr;           // for a fall, the leader's own outage if it had one
};

struct Inquiry {
  const History& history;
  const Chronicle& chronicle;
  const Fact& about;
  const LeaderTerm* leader_term;
  const Outage* outage;
  std::string_view argument{};  // the text after the colon in "at_least:1s"
};

using In = const Inquiry&;

// `question` is a name with an optional argument: "at_least:1s".
Answer ask(Inquiry inquiry, std::string_view question);
// Returns what was expected instead of this question, or an empty text if it is valid.
std::string check_question(std::string_view question);
// The same for questions with " or " between them. Each may have a "!" before it.
std::string check_condition(std::string_view condition);

// The kinds of cases: "line", "fall", "outage", "no_leader", …
std::vector<std::string> kinds_of_cases();
// Returns the cases of each kind.
std::map<std::string, std::vector<Case>> find_cases(const History& history, const Chronicle& chronicle);
// Returns one fact per broken rule of Raft, however often it occurs, with two lines that contradict each other. The
// details are the name of the rule and what the members did.
std::vector<Fact> find_broken_rules(const History& history);

// The rest is for the files that define facts.
struct NamedFact {
  enum class Takes : std::uint8_t { Nothing, Events, Duration, Number, Words };
  const char* name;
  Answer (*find)(const Inquiry&);
  Takes takes = Takes::Nothing;
};
std::span<const NamedFact> facts_of_lines();
std::span<const NamedFact> facts_of_complaints();
std::span<const NamedFact> facts_of_falls();    // asked only with a leader term
std::span<const NamedFact> facts_of_outages();  // asked only with an outage

inline Answer holds(bool truth, Fact fact = {}) { return truth ? Answer(std::move(fact)) : std::nullopt; }
Fact fact_of(const History& history, const Event& event);
Fact fact_of(const Outage& outage);
inline bool concerns(const MemberList& members, const Event& event) {
  return contains(members, event.self) || contains(members, event.peer);
}
inline std::span<const Event> nearby(In in) {
  return in.history.between(in.about.from_us - kNearbyUs, in.about.until_us + kNearbyUs);
}
// Whether each item of a list with commas is a valid pattern for lines.
bool are_patterns(std::string_view list);
// Whether a list with commas contains the word.
bool lists(std::string_view words, std::string_view word);
// Whether the cluster has removed the member by the end of the logs, so that it must not start with its old data.
bool is_removed(const History& history, const Chronicle& chronicle, MemberId member);
// Whether the logs would show an election that succeeded. Filtered logs may not.
bool tell_of_leaders(const History& history);
// Whether all failed connections of these members had been made, and then closed, stalled or failed in TLS.
bool fail_after_connecting(const History& history, const MemberList& members, TimeUs from_us,
                           TimeUs until_us);

}  // namespace raftarium::logs
