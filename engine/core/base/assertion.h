#pragma once
// RAFTARIUM_CHECK: an assertion that is checked in every build. A failure is a defect in this program, so it prints
// the details and aborts. Bad input is reported with a Result instead (base/result.h).
//
// Public headers use this long name, because programs have macros of their own. Our sources use CHECK (base/check.h).

#include <string>

#include "base/text.h"

namespace raftarium::base {

// Prints "file:line: CHECK(expression) failed: detail" on standard error and aborts.
[[noreturn]] void check_failed(const char* file, int line, const char* expression,
                               const std::string& detail);

// A separate function that takes copies, so that a check costs its caller only a comparison.
template <class... Parts>
[[noreturn, gnu::cold, gnu::noinline]] void check_failed_at(const char* file, int line,
                                                            const char* expression, Parts... parts) {
  check_failed(file, line, expression, text(parts...));
}

}  // namespace raftarium::base

// RAFTARIUM_CHECK(condition, "text ", value, ...): the values are evaluated only on failure.
#define RAFTARIUM_CHECK(condition, ...)                                                \
  do {                                                                                 \
    if (!(condition)) [[unlikely]]                                                     \
      ::raftarium::base::check_failed_at(__FILE__, __LINE__, #condition, __VA_ARGS__); \
  } while (false)
