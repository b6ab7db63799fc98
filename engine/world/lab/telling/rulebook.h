#pragma once
// Rulebook: Raft on one page, with the names and the structure of Figures 2 and 13 in the paper. It has the words for
// each raft::Rule, and puts a raft::Decision into them. It evaluates nothing: the core has decided already.

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "lab/scenario/bug_labels.h"
#include "raft/bugs.h"
#include "raft/decision.h"
#include "sim/world_config.h"

namespace raftarium::lab {

// A section has the rules from `first` up to the next section's.
struct RuleSection {
  const char* name;    // "leaders", for regions and links
  const char* title;   // "Leaders"
  const char* source;  // "paper, Figure 2"
  raft::Rule first;
  // Variables or arguments, one in each line, with a tab between the name and its meaning. May be empty.
  const char* glossary;
};
// In the order of the page, which is that of raft::Rule.
std::span<const RuleSection> rule_sections();
const RuleSection& section_of(raft::Rule rule);

// How much a decision tells. If a step makes several decisions, a display shows the one that tells most.
enum class RuleWeight : std::uint8_t { Routine, Normal, Notable, Decisive };

struct RuleText {
  raft::Rule rule;
  const char* name;     // "commit", for regions and links
  const char* says;     // the rule, in one or two sentences
  const char* source;   // "§5.4.2", or "dissertation §9.6"
  const char* note;     // more about it; may be empty
  const char* provoke;  // what makes it fire: "Write a value."
  // The following are for explain().
  const char* lines;
  const char* taken;
  const char* not_taken;
  // The same two as a caption: what the server does, and after a tab why, unless grounds.h has that. Empty if
  // the decision is not worth a sentence.
  const char* taken_caption;
  const char* not_taken_caption;
  RuleWeight if_taken;
  RuleWeight if_not_taken;
  bool differs_from_paper = false;           // `note` or `option` says how
  const raft::DialectRow* option = nullptr;  // that has changed the rule
};
// As the paper has it, or as this engine does if the paper has no such rule.
const RuleText& rule_text(raft::Rule rule);
// Returns nullopt for an unknown RuleText::name.
std::optional<raft::Rule> rule_named(std::string_view name);
// With the cluster's options (rules_in_force.cpp).
RuleText rule_in_force(raft::Rule rule, const sim::WorldConfig& cluster);
// False for a rule of an option or an extension that is off on all servers.
bool is_in_force(raft::Rule rule, const sim::WorldConfig& cluster);
// "Differs from the paper: fast backtracking. …", and the note. May be empty.
std::string remarks_on(const RuleText& rule);

// A bug switch, as a way to switch off a rule or a part of it. Every bug has exactly one.
struct RuleSwitch {
  raft::Rule rule;
  raft::Bug bug;
  const char* label = bug_label(bug);
};
std::span<const RuleSwitch> switches_of(raft::Rule rule);

RuleWeight weight_of(const raft::Decision& decision);

// A decision in words.
struct Explanation {
  struct Line {
    enum class Mark : std::uint8_t { Value, True, False } mark = Mark::Value;
    std::string label;  // "log[5].term = currentTerm"
    std::string value;  // "2 = 2"
  };
  std::vector<Line> lines;
  std::string outcome;  // "Not yet."
  // The member has acted against the conditions, because a bug switch is on.
  bool against_rule = false;
};
Explanation explain(const raft::Decision& decision, const sim::WorldConfig& cluster);
// The text for one of the placeholders that rule_values.cpp lists. `key`: without its braces.
std::string placeholder_value(std::string_view key, const raft::Decision& decision,
                              const sim::WorldConfig& cluster);

}  // namespace raftarium::lab
