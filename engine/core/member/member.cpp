#include "member/member.h"

#include "member/basic_member_inl.h"

namespace raftarium::member {

template struct BasicOutput<StoreMachine>;
template class BasicMember<StoreMachine>;

}  // namespace raftarium::member
