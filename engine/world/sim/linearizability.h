#pragma once
// Linearizability: checks whether the clients' results can be explained by a single copy of the data that does one
// operation at a time, each at some moment between its call and its return (Herlihy and Wing, 1990).
//
// A pure function of a history. It knows nothing of terms, logs or members, so it is independent of the other checks.
// The search is Wing and Gong's with Lowe's memoization. Each key is searched alone, because a history is
// linearizable if it is so for each key.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::sim {

// An operation of a client on one key, and its result.
struct Operation {
  enum class Kind : std::uint8_t {
    Write,  // value
    Erase,
    Swap,  // replaces `expected` by `value`; `succeeded` is the result
    Read,  // `found`; if so, `value` and perhaps `version`
  };
  // `returned` if the result is unknown: the operation takes effect at any time after its call, or never.
  static constexpr std::uint64_t kNever = ~std::uint64_t{0};

  Kind kind = Kind::Read;
  std::uint64_t number = 0;  // identifies it in messages
  std::string key{};
  std::string value{};
  std::string expected{};
  bool found = false;
  bool succeeded = true;
  std::int64_t version = 0;  // Read, Write: changes of the key since its creation, from 1; 0: unknown
  // Times on one clock. An operation called at the time when another returns overlaps with it.
  std::uint64_t called = 0;
  std::uint64_t returned = kNever;
};
// "swap x from 5 to 6". An empty value is written as "".
std::string describe_swap(const std::string& key, const std::string& from, const std::string& to);
std::string describe(const Operation& operation);  // "read x=5", "swap x from 5 to 6, refused"

struct LinearizabilityVerdict {
  enum class Kind : std::uint8_t { Holds, Broken, Unknown };
  Kind kind = Kind::Holds;     // Unknown: the search hit its limit, or the history is invalid; see `why`
  std::uint64_t searched = 0;  // states
  // Broken: the numbers of the operations that contradict each other, and an explanation.
  std::vector<std::uint64_t> numbers{};
  std::string why{};
};

// Limit of the search for each key.
inline constexpr std::uint64_t kMaxSearchedStates = 2'000'000;

// The list may be in any order. A history in which an operation returns before its call is Unknown.
LinearizabilityVerdict check_linearizability(const std::vector<Operation>& history,
                                             std::uint64_t max_states = kMaxSearchedStates);

}  // namespace raftarium::sim
