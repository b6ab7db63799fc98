#pragma once
// Member: a member whose state machine is our key-value store. basic_member.h describes its use, and also supports
// other state machines.

#include "kv/store.h"
#include "member/basic_member.h"
#include "member/requests.h"
#include "member/store_machine.h"

namespace raftarium::member {

using Applied = BasicApplied<StoreMachine>;
using Output = BasicOutput<StoreMachine>;
using Member = BasicMember<StoreMachine>;

extern template struct BasicOutput<StoreMachine>;
extern template class BasicMember<StoreMachine>;

}  // namespace raftarium::member
