#include "support/checkout.h"

namespace raftarium::test {

const char* checkout() { return RAFTARIUM_CHECKOUT; }

}  // namespace raftarium::test
