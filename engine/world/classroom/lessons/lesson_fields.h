#pragma once
// Readers for the fields that lessons, answers and exercises share.

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "classroom/tasks/challenge.h"
#include "json/field_reader.h"
#include "lab/scenario/predicate.h"
#include "lab/scenario/servers.h"

namespace raftarium::lab {

inline constexpr std::size_t kMaxWords = 400;  // characters of a text in a block

// Whether the block is a whole scenario.
bool has_scenario(std::string_view block);
// Returns nullopt if the field is missing or invalid.
std::optional<Predicate> read_predicate(json::FieldReader& reader, const json::Json& object,
                                        const std::string& path, const char* field, bool needed,
                                        const Servers& servers);
// Reads a list of texts with at most `most` items.
std::vector<std::string> read_words(json::FieldReader& reader, const json::Json& root, const char* field,
                                    std::size_t most);
// Steps have "say", and goals and advice "says". Either is taken everywhere, and errors name the `usual` one.
std::string read_sentence(json::FieldReader& reader, const json::Json& object, const std::string& path,
                          const char* usual);

// These return nullopt after a mistake.
std::optional<Goal> read_goal(json::FieldReader& reader, const json::Json& value, const std::string& path,
                              const Servers& servers);
std::optional<Advice> read_advice(json::FieldReader& reader, const json::Json& value,
                                  const std::string& path, const Servers& servers);
// Reads the object "allowed". Several words may name one action.
using ActionWords = std::vector<std::pair<std::string, sim::Command::Kind>>;
std::vector<Allowance> read_allowances(json::FieldReader& reader, const json::Json& value,
                                       const ActionWords& actions, std::int64_t max_times);

}  // namespace raftarium::lab
