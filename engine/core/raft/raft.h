#pragma once
// Public header of the consensus core: RawNode and the types that it uses.

#include "raft/raw_node.h"
