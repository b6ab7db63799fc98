#pragma once
// Services: Maelstrom's key-value stores and its timestamp oracle, which a program may build on.
// All of them are linearizable, which the weaker promises of seq-kv and lww-kv allow.

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "json/json_view.h"

namespace raftarium::check {

class Services {
 public:
  static bool has(std::string_view name);
  // Returns the fields of the reply as JSON, without the braces. REQUIRES: has(service).
  std::string serve(const std::string& service, const json::JsonView& request);

 private:
  std::map<std::pair<std::string, std::string>, std::string> values_;  // JSON, by service and canonical key
  std::uint64_t timestamps_ = 0;
};

}  // namespace raftarium::check
