#pragma once
// History: the operations of Maelstrom's workload lin-kv, their results, and whether they are linearizable.

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "check/record/outcome.h"
#include "check/record/recording.h"
#include "json/json_view.h"
#include "sim/linearizability.h"

namespace raftarium::check {

// Keys and values that are written like integers are sent as numbers, as in Maelstrom.
std::string json_value(const std::string& text);

class History {
 public:
  // Returns the body of the request that line number `line` sends. operation.number is the client.
  std::string call(sim::Operation operation, std::size_t line);
  // Takes the answer that arrives at `client` in line number `line`. Returns nullopt for a second answer.
  base::Result<std::optional<Outcome>> take(std::uint64_t client, const json::JsonView& answer,
                                            std::size_t line);

  // `remark` is set if the search has given up.
  std::optional<Finding> judge(std::string& remark) const;
  const std::set<std::string>& keys() const { return keys_; }

 private:
  struct Call {
    sim::Operation asked;
    sim::Operation operation;  // with its result
    std::optional<Outcome> outcome{};
    std::size_t answer_line = 0;
    std::int64_t code = 0;        // of its error
    std::size_t second_line = 0;  // of a later reply that says that it took effect after all; 0: none
  };
  static Finding two_replies(const Call& call);
  const Call* refused_source_of(const sim::Operation& read) const;
  Finding finding_of(const sim::LinearizabilityVerdict& verdict) const;

  std::vector<Call> calls_;  // msg_id is the position, from 1
  std::set<std::string> keys_;
};

}  // namespace raftarium::check
