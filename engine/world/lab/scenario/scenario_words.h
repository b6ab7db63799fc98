#pragma once
// The words of triggers and expectations, shared by the reader and the writer. sim/fields.h has those of actions and of
// the cluster. Private to lab/.

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/check.h"
#include "lab/scenario/scenario.h"

namespace raftarium::lab {

// A word that a field accepts, and its meaning.
template <class Meaning>
struct Word {
  const char* name;
  Meaning meaning;
};

inline constexpr std::array<Word<Expectation::Kind>, 4> kExpectationWords{
    {{"eventually", Expectation::Kind::Eventually},
     {"always", Expectation::Kind::Always},
     {"never", Expectation::Kind::Never},
     {"that", Expectation::Kind::At}}};

// Returns the word for `meaning`. REQUIRES: there is one.
template <class Words, class Meaning>
const char* word_for(const Words& words, const Meaning& meaning) {
  const char* name = nullptr;
  for (const auto& word : words) {
    if (word.meaning == meaning) name = word.name;
  }
  CHECK(name != nullptr, "no word means this");
  return name;
}

// The first version of the format whose files are written with units. Files of all versions may use them.
inline constexpr int kFirstVersionWithUnits = 7;

// The spelling that takes a unit, for a row of sim/fields.h in microseconds: "latency_min" for "latency_min_us". Empty
// for other rows.
std::string name_with_unit(std::string_view field);

struct TriggerWord {
  const char* name;
  Trigger::Kind kind;
  std::vector<const char*> fields;
};
const std::vector<TriggerWord>& trigger_words();

// By Press. The first one is never written.
inline constexpr std::array kPressWords{"own", "round", "all", "same"};

}  // namespace raftarium::lab
