#include "bench/ideal.h"

#include <algorithm>
#include <bit>
#include <cstring>

namespace raftarium::bench {

IdealCore::IdealCore(std::size_t payload_bytes, bool by_reference)
    : payload_(payload_bytes, 'x'),
      slot_bytes_(sizeof(Header) + payload_bytes),
      sent_bytes_(by_reference ? sizeof(Header) + 1 : slot_bytes_) {
  constexpr std::size_t kLogBytes = std::size_t{8} << 20U;
  slots_ = std::bit_floor(kLogBytes / slot_bytes_);
  for (Member& member : members_) member.log.resize(slots_ * slot_bytes_);
}

void IdealCore::apply(Member& member, const std::uint8_t* entry) {
  member.sum += entry[sizeof(Header)];
  ++member.applied;
}

void IdealCore::round(std::size_t batch) {
  message_.resize(batch * slot_bytes_);
  Member& leader = members_[0];
  const std::uint64_t first = leader.last;
  const Header header{1, payload_.size()};
  for (std::size_t i = 0; i < batch; ++i) {
    std::uint8_t* entry = slot(leader, leader.last++);
    std::memcpy(entry, &header, sizeof header);
    std::memcpy(entry + sizeof header, payload_.data(), payload_.size());
  }
  for (Member* follower : {&members_[1], &members_[2]}) {
    for (std::size_t i = 0; i < batch; ++i) {
      std::memcpy(message_.data() + i * slot_bytes_, slot(leader, first + i), sent_bytes_);
    }
    for (std::size_t i = 0; i < batch; ++i) {
      std::memcpy(slot(*follower, follower->last++), message_.data() + i * slot_bytes_, sent_bytes_);
    }
  }
  std::array<std::uint64_t, 3> last = {members_[0].last, members_[1].last, members_[2].last};
  std::ranges::sort(last);
  const std::uint64_t commit = last[1];
  for (Member& member : members_) {
    while (member.applied < commit) apply_(member, slot(member, member.applied));
  }
}

}  // namespace raftarium::bench
