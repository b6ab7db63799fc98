#pragma once
// CHECK: the short name of RAFTARIUM_CHECK, for our own sources. Public headers must not include this file, because
// programs may define CHECK themselves.

#include "base/assertion.h"

// CHECK(condition, "text ", value, ...)
#define CHECK(condition, ...)                                                          \
  do {                                                                                 \
    if (!(condition)) [[unlikely]]                                                     \
      ::raftarium::base::check_failed_at(__FILE__, __LINE__, #condition, __VA_ARGS__); \
  } while (false)
