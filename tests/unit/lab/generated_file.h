#pragma once
// Files of the checkout that tests derive from the tables in the code, in whole or in part.

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <sstream>
#include <string>

#include "support/test.h"

namespace raftarium::lab {

inline constexpr const char* kScenarioSchemaPath = "assets/scenarios/schema.json";

inline std::string content_of(const std::string& path) {
  std::stringstream text;
  text << std::ifstream(path).rdbuf();
  return text.str();
}

// Checks that the file has exactly this text. With RAFTARIUM_MAKE=1 it writes the file instead.
inline void expect_generated(const std::string& path, const std::string& wanted) {
  const std::string found = content_of(path);
  const bool is_current = found == wanted;
  if (!is_current && std::getenv("RAFTARIUM_MAKE") != nullptr) {
    std::ofstream(path) << wanted;
    return;
  }
  const auto differ = std::ranges::mismatch(found, wanted);
  const std::string same(wanted.begin(), differ.in2);
  const std::size_t line = same.rfind('\n') + 1;
  EXPECT_MESSAGE(is_current, path, " differs from the code, and RAFTARIUM_MAKE=1 would write: ",
                 wanted.substr(line, wanted.find('\n', line) - line));
}

}  // namespace raftarium::lab
