#pragma once
// Value types of Raft: terms, indexes, entries, messages, configurations. The names are etcd's (etcd-io/raft,
// raftpb), so its transcripts and documentation apply here too.

#include <bit>
#include <compare>
#include <cstdint>
#include <initializer_list>
#include <memory>
#include <new>
#include <ostream>
#include <string>
#include <utility>
#include <vector>

#include "base/assertion.h"
#include "base/bytes.h"
#include "base/refcount.h"
#include "base/result.h"

namespace raftarium::raft {

// A number with its own type, so that terms, indexes and member ids cannot be mixed up.
template <class Tag>
class Ordinal {
 public:
  constexpr Ordinal() = default;
  constexpr explicit Ordinal(std::uint64_t value) : value_(value) {}
  constexpr std::uint64_t value() const { return value_; }
  constexpr bool is_zero() const { return value_ == 0; }

  // clang-tidy 14 takes the 0 that the compiler itself compares with for a pointer.
  friend constexpr auto operator<=>(Ordinal, Ordinal) = default;  // NOLINT(modernize-use-nullptr)
  friend constexpr Ordinal operator+(Ordinal a, std::uint64_t n) { return Ordinal(a.value_ + n); }
  friend constexpr Ordinal operator-(Ordinal a, std::uint64_t n) { return Ordinal(a.value_ - n); }
  // The distance from `b` up to `a`. REQUIRES: a >= b.
  friend constexpr std::uint64_t operator-(Ordinal a, Ordinal b) { return a.value_ - b.value_; }
  constexpr Ordinal& operator++() {
    ++value_;
    return *this;
  }
  friend std::ostream& operator<<(std::ostream& out, Ordinal o) { return out << o.value_; }

 private:
  std::uint64_t value_ = 0;
};

using Term = Ordinal<struct TermTag>;      // 0: before any election (§5.1)
using Index = Ordinal<struct IndexTag>;    // position in the log, from 1; 0: before the first entry
using NodeId = Ordinal<struct NodeIdTag>;  // a member, from 1; 0: none

// Names a configuration by its place in the committed log: one more than the index of the change or the snapshot that
// it comes from. 0: unknown.
//
// An id can be removed and given to a new machine, but within one epoch it means one machine. So an id and an epoch
// are a machine's identity. Requests carry the epoch in which their sender found the receiver, and a new machine knows
// its own first epoch (Config::incarnation). Whatever is older was meant for a predecessor.
using Epoch = Ordinal<struct EpochTag>;
constexpr Epoch epoch_at(Index index) { return Epoch(index.value() + 1); }

inline constexpr NodeId kNone{0};
// No log grows this long. A larger index comes from damage or malice, and arithmetic on it could wrap.
inline constexpr Index kMaxIndex{std::uint64_t{1} << 62U};
// The incarnation of a machine whose predecessor is still a member. It ignores every request, and never campaigns.
inline constexpr Epoch kAwaitsRemoval = epoch_at(kMaxIndex);
// Message targets that stand for a member's own storage threads (asynchronous storage writes).
inline constexpr NodeId kAppendThread{~std::uint64_t{0}};
inline constexpr NodeId kApplyThread{~std::uint64_t{0} - 1};
inline constexpr std::uint64_t kNoLimit = ~std::uint64_t{0};

constexpr bool is_storage_thread(NodeId id) { return id == kAppendThread || id == kApplyThread; }

// Term and index together identify an entry in all logs (log matching, §5.3).
struct EntryId {
  Term term{};
  Index index{};
  friend bool operator==(const EntryId&, const EntryId&) = default;
};

enum class EntryType : std::uint8_t { Normal, ConfChange, ConfChangeV2 };

// Bytes that a protocol buffer needs for `value`, at 7 bits each. 9/64 approximates 1/7 without a division.
constexpr std::uint64_t varint_size(std::uint64_t value) {
  const int highest_bit = 63 - std::countl_zero(value | 1U);
  return (static_cast<std::uint64_t>(highest_bit) * 9 + 73) / 64;
}

struct Entry {
  Term term{};
  Index index{};
  EntryType type = EntryType::Normal;
  base::Bytes data{};

  EntryId id() const { return {term, index}; }
  // Size of the entry in etcd's protocol buffer, which is what the size limits count. EntryType::Normal takes no
  // bytes there.
  std::uint64_t size() const { return size_of(term, index, data.size()) + type_size(type); }
  static constexpr std::uint64_t size_of(Term term, Index index, std::uint64_t data_size) {
    return header_size(term, index) + payload_size(data_size);
  }
  static constexpr std::uint64_t header_size(Term term, Index index) {
    return 2 + varint_size(term.value()) + varint_size(index.value());
  }
  static constexpr std::uint64_t type_size(EntryType type) { return type == EntryType::Normal ? 0 : 2; }
  static constexpr std::uint64_t payload_size(std::uint64_t data_size) {
    return data_size == 0 ? 0 : 1 + varint_size(data_size) + data_size;
  }
  friend bool operator==(const Entry&, const Entry&) = default;
};

// An immutable run of entries with contiguous indexes. Copies and parts share the memory.
class Entries {
 public:
  Entries() = default;
  Entries(std::vector<Entry> entries);  // NOLINT: a vector is the natural way to write one
  Entries(const Entries& other) noexcept
      : block_(other.block_), offset_(other.offset_), count_(other.count_) {
    if (block_ != nullptr) block_->references.add();
  }
  Entries(Entries&& other) noexcept : block_(other.block_), offset_(other.offset_), count_(other.count_) {
    other.block_ = nullptr;
    other.count_ = 0;
  }
  Entries& operator=(Entries other) noexcept {
    std::swap(block_, other.block_);
    std::swap(offset_, other.offset_);
    std::swap(count_, other.count_);
    return *this;
  }
  ~Entries() {
    if (block_ != nullptr) release(block_);
  }
  void clear() {
    if (block_ != nullptr) *this = Entries();
  }

  std::size_t size() const { return count_; }
  bool empty() const { return count_ == 0; }
  const Entry* begin() const { return count_ == 0 ? nullptr : block_->entries() + offset_; }
  const Entry* end() const { return begin() + count_; }
  const Entry& operator[](std::size_t i) const { return begin()[i]; }
  const Entry& front() const { return begin()[0]; }
  const Entry& back() const { return begin()[count_ - 1]; }
  // `count` entries from position `from`. REQUIRES: from + count <= size().
  Entries sub(std::size_t from, std::size_t count) const {
    RAFTARIUM_CHECK(from + count <= count_, from, "+", count, " of ", count_);
    Entries part;
    if (count == 0) return part;
    block_->references.add();
    part.block_ = block_;
    part.offset_ = offset_ + static_cast<std::uint32_t>(from);
    part.count_ = static_cast<std::uint32_t>(count);
    return part;
  }
  std::uint64_t total_size() const { return count_ == 1 ? front().size() : sum_of_sizes(); }
  friend bool operator==(const Entries& a, const Entries& b);

 private:
  friend class EntryArena;
  struct alignas(alignof(Entry)) Block {
    base::RefCount references;
    std::uint32_t used = 0;
    std::uint32_t capacity = 0;
    // The entries follow.
    Entry* entries() { return reinterpret_cast<Entry*>(this + 1); }
  };
  static Block* allocate(std::size_t capacity);
  static void release(Block* block) noexcept;
  std::uint64_t sum_of_sizes() const;

  Block* block_ = nullptr;
  std::uint32_t offset_ = 0;
  std::uint32_t count_ = 0;
};

// A block of entries that is still being filled. Entries already pushed never change, so they can be handed out at
// once. A copy shares the entries but cannot push, because a block has only one writer.
class EntryArena {
 public:
  explicit EntryArena(std::size_t capacity) { all_.block_ = Entries::allocate(capacity); }
  EntryArena(const EntryArena& other) : all_(other.all_), sealed_(true) {}
  EntryArena(EntryArena&&) noexcept = default;
  EntryArena& operator=(EntryArena other) noexcept {
    all_ = std::move(other.all_);
    sealed_ = other.sealed_;
    return *this;
  }
  ~EntryArena() = default;

  std::size_t size() const { return all_.count_; }
  std::size_t room() const { return sealed_ ? 0 : all_.block_->capacity - all_.count_; }
  // REQUIRES: room() > 0.
  void push(const Entry& entry) { new (next_place()) Entry(entry); }
  void push(Entry&& entry) { new (next_place()) Entry(std::move(entry)); }
  // Everything pushed so far.
  const Entries& all() const { return all_; }
  // Whether `part` ends with the newest entry of this block.
  bool ends_with(const Entries& part) const {
    return part.block_ == all_.block_ && part.offset_ + part.count_ == all_.count_;
  }
  // Extends a part for which ends_with() was true by the entries pushed since.
  void extend(Entries& part) const { part.count_ = all_.count_ - part.offset_; }

  // Returns a new handle that may push. This one no longer can, but still knows when the block is unique().
  EntryArena share() {
    EntryArena other(*this);
    std::swap(other.sealed_, sealed_);
    return other;
  }
  // Whether nothing else refers to these entries.
  bool unique() const { return all_.block_->references.unique(); }
  // Removes all entries but keeps the memory. REQUIRES: unique().
  void reset();

 private:
  Entry* next_place() {
    RAFTARIUM_CHECK(room() > 0, "the block of ", all_.block_->capacity, " entries is full");
    Entry* place = all_.block_->entries() + all_.count_;
    all_.block_->used = ++all_.count_;
    return place;
  }

  Entries all_;
  bool sealed_ = false;
};

struct SizedEntries {
  Entries entries;
  std::uint64_t size = 0;
};
// REQUIRES: more than one entry, and more than `max_size` bytes in all.
SizedEntries cut_and_sum(const Entries& entries, std::uint64_t max_size);

// The longest prefix of `entries` with at most `max_size` bytes, but at least one entry, and its size.
inline SizedEntries limit_and_sum(Entries entries, std::uint64_t max_size) {
  const std::uint64_t all = entries.total_size();
  if (entries.size() > 1 && all > max_size) return cut_and_sum(entries, max_size);
  return {std::move(entries), all};
}

[[gnu::noinline]] Entries limit_several(Entries entries, std::uint64_t max_size);
// Same as limit_and_sum(), without the size.
inline Entries limit_size(Entries entries, std::uint64_t max_size) {
  if (entries.size() <= 1 || max_size == kNoLimit) return entries;
  return limit_several(std::move(entries), max_size);
}

// Must be durable before any message that depends on it is sent (§5.1, Figure 2 "persistent").
struct HardState {
  Term term{};
  NodeId vote{};
  Index commit{};
  bool is_empty() const { return *this == HardState{}; }
  friend bool operator==(const HardState&, const HardState&) = default;
};

// A member's address in the form that the transport uses, such as "10.0.0.1:2380".
struct Address {
  NodeId node{};
  std::string text{};
  friend bool operator==(const Address&, const Address&) = default;
};

// Voters and learners together. Messages and snapshot files take no more, so a change beyond it is refused.
inline constexpr std::size_t kMaxMembers = 1024;

// The configuration as stored in snapshots. Lists are sorted by id; `voters_outgoing` is non-empty in a joint
// configuration (dissertation §4.3).
struct ConfState {
  std::vector<NodeId> voters{};
  std::vector<NodeId> learners{};
  std::vector<NodeId> voters_outgoing{};
  std::vector<NodeId> learners_next{};
  bool auto_leave = false;
  // Addresses given with the first configuration and with later changes (address_context). The core ignores them.
  std::vector<Address> addresses{};
  // has_voter(): a voter of either half of a joint configuration. has(): a voter or a learner.
  bool has_voter(NodeId id) const;
  bool has(NodeId id) const;
  friend bool operator==(const ConfState&, const ConfState&) = default;
};
bool contains(const std::vector<NodeId>& ids, NodeId id);

struct Snapshot {
  Index index{};  // the last entry that the snapshot covers
  Term term{};    // and its term
  ConfState conf_state{};
  base::Bytes data{};  // the state machine's own bytes
  // If not 0, the state machine's bytes are in a file of this size instead of `data` (storage/snapshot_file.h). The
  // transport sends that file separately.
  std::uint64_t stored_bytes = 0;
  bool is_empty() const { return index.is_zero(); }
  friend bool operator==(const Snapshot&, const Snapshot&) = default;
};

enum class ConfChangeType : std::uint8_t { AddNode, RemoveNode, UpdateNode, AddLearnerNode };
enum class ConfChangeTransition : std::uint8_t { Auto, JointImplicit, JointExplicit };

struct ConfChangeSingle {
  ConfChangeType type = ConfChangeType::AddNode;
  NodeId node{};
  friend bool operator==(const ConfChangeSingle&, const ConfChangeSingle&) = default;
};

// One or more changes that take effect together. An empty list leaves the joint configuration.
struct ConfChange {
  ConfChangeTransition transition = ConfChangeTransition::Auto;
  std::vector<ConfChangeSingle> changes{};
  base::Bytes context{};
  // Encode as EntryType::ConfChange (etcd's "v1"), which allows exactly one change and the default transition.
  bool v1 = false;
  // The encoded change for which this one adds a learner (member/membership_guard.h). It is stored as a first context,
  // which other readers skip, because the last of a repeated field counts.
  base::Bytes prepares{};

  // Whether the change needs a joint configuration, and whether the leader leaves that one automatically.
  struct Joint {
    bool enter = false;
    bool auto_leave = false;
  };
  Joint enter_joint() const;
  // False if a "v1" change contains more than its encoding has room for.
  bool is_encodable() const {
    return !v1 || (changes.size() == 1 && transition == ConfChangeTransition::Auto);
  }
  bool leave_joint() const { return transition == ConfChangeTransition::Auto && changes.empty(); }
  friend bool operator==(const ConfChange&, const ConfChange&) = default;
};

// Payload of a configuration entry in etcd's encoding: raftpb.ConfChange for "v1", otherwise raftpb.ConfChangeV2.
// Decoding is total: any bytes give a value or an error.
base::Bytes encode(const ConfChange& change);
base::Result<ConfChange> decode_conf_change(const base::Bytes& data, EntryType type);

// Stores addresses in the context of a configuration change, so that members agree on them together. addresses_in()
// returns an empty list if the context contains anything else.
inline constexpr std::size_t kMaxAddressBytes = 1024;  // for each; addresses_in() rejects longer ones
base::Bytes address_context(const std::vector<Address>& addresses);
std::vector<Address> addresses_in(const base::Bytes& context);

// Order and names are etcd's (raftpb.MessageType), except for the last.
enum class MessageType : std::uint8_t {
  MsgHup,
  MsgBeat,
  MsgProp,
  MsgApp,
  MsgAppResp,
  MsgVote,
  MsgVoteResp,
  MsgSnap,
  MsgHeartbeat,
  MsgHeartbeatResp,
  MsgUnreachable,
  MsgSnapStatus,
  MsgCheckQuorum,
  MsgTransferLeader,
  MsgTimeoutNow,
  MsgReadIndex,
  MsgReadIndexResp,
  MsgPreVote,
  MsgPreVoteResp,
  MsgStorageAppend,
  MsgStorageAppendResp,
  MsgStorageApply,
  MsgStorageApplyResp,
  MsgForgetLeader,
  MsgAdmission,  // between the members of member/admission.h; its only entry has the contents
};

// Why a vote was requested. Only a transfer may override a leader's lease (dissertation §4.2.3).
enum class CampaignType : std::uint8_t { PreElection, Election, Transfer };

struct Message;

// Messages carried inside another message. Takes only one pointer, because few messages carry any.
class Responses {
 public:
  Responses() = default;
  Responses(std::vector<Message> messages);  // NOLINT: a vector is the natural way to write one
  Responses(const Responses& other) : list_(other.list_ == nullptr ? nullptr : copy(*other.list_)) {}
  Responses(Responses&& other) noexcept : list_(std::exchange(other.list_, nullptr)) {}
  Responses& operator=(Responses other) noexcept {
    std::swap(list_, other.list_);
    return *this;
  }
  ~Responses() {
    if (list_ != nullptr) [[unlikely]]
      destroy(list_);
  }

  bool empty() const { return list_ == nullptr; }
  std::size_t size() const;
  const Message* begin() const;
  const Message* end() const;
  const Message& front() const { return *begin(); }
  // Removes and returns all messages.
  std::vector<Message> take();

 private:
  static std::vector<Message>* copy(const std::vector<Message>& list);
  static void destroy(std::vector<Message>* list) noexcept;
  std::vector<Message>* list_ = nullptr;  // owned; never empty
};

// Context of an append that only announces the commit index. The follower answers only to reject it.
inline constexpr std::uint64_t kNeedsNoAnswer = 1;

struct Message {
  MessageType type = MessageType::MsgHup;
  bool reject = false;
  NodeId to{};
  NodeId from{};
  Term term{};      // 0 for local messages, proposals and reads
  Term log_term{};  // of the entry at `index`; in a member::BasicMember's MsgHeartbeat, at `commit`
  Index index{};    // MsgApp: the entry before `entries`; otherwise depends on the type
  Index commit{};
  NodeId vote{};
  Entries entries{};
  // In a heartbeat with the fix "join_caught_up": the leader's commit index, if it is above `commit`.
  // In a successful reply, if a hook answers Condition::MatchIndex: 1 + the number of entries in the request.
  Index reject_hint{};
  // Reads: the caller's number. Vote requests: a CampaignType. MsgApp, MsgSnap: 0, kNeedsNoAnswer or the
  // receiver's Progress::stay, which MsgAppResp repeats. Heartbeats: their number (read_only.h). MsgStorageApplyResp:
  // the size of the entries.
  std::uint64_t context = 0;
  Term commit_term{};  // votes and their answers: term of the entry at `commit`
  std::shared_ptr<const Snapshot> snapshot{};
  // MsgStorageAppend, MsgStorageApply: messages to deliver once the entries are durable or applied.
  Responses responses{};
  // Requests of leaders and candidates: the sender's epoch, which votes repeat. A forwarded membership change: the
  // epoch at its proposer's commit index. 0: unknown.
  Epoch epoch{};
  // The next two are set only without DialectOption::SeparateHeartbeats, in a MsgApp and in its reply.
  std::uint64_t round = 0;  // number of the heartbeat, if a read or a lease needs it (read_only.h)
  bool heartbeat = false;   // the MsgApp has no entries; in the reply: and it was accepted
  // A member::BasicMember sets the last two in all its messages. The core ignores them.
  std::uint32_t lease_us = 0;  // the longest lease that the sender honours; 0: none
  std::uint64_t cluster = 0;   // identifies the sender's cluster; 0: unknown
};

// The type as which a message is drawn and counted. An empty AppendEntries of the paper's dialect is a heartbeat.
constexpr MessageType apparent_type(MessageType type, bool heartbeat) {
  if (!heartbeat) return type;
  return type == MessageType::MsgApp ? MessageType::MsgHeartbeat : MessageType::MsgHeartbeatResp;
}
inline MessageType apparent_type(const Message& message) {
  return apparent_type(message.type, message.heartbeat);
}

// Sets of message types.
class MessageTypes {
 public:
  constexpr MessageTypes(std::initializer_list<MessageType> types) {
    for (const MessageType type : types) bits_ |= bit(type);
  }
  constexpr bool contains(MessageType type) const { return (bits_ & bit(type)) != 0; }

 private:
  static constexpr std::uint32_t bit(MessageType type) { return 1U << static_cast<unsigned>(type); }
  std::uint32_t bits_ = 0;
};

// Messages that never travel between members.
constexpr bool is_local(MessageType type) {
  constexpr MessageTypes kLocal{MessageType::MsgHup,
                                MessageType::MsgBeat,
                                MessageType::MsgUnreachable,
                                MessageType::MsgSnapStatus,
                                MessageType::MsgCheckQuorum,
                                MessageType::MsgStorageAppend,
                                MessageType::MsgStorageAppendResp,
                                MessageType::MsgStorageApply,
                                MessageType::MsgStorageApplyResp};
  return kLocal.contains(type);
}
// Messages that their sender addresses to a member of its configuration.
constexpr bool is_request(MessageType type) {
  constexpr MessageTypes kRequests{MessageType::MsgApp,     MessageType::MsgHeartbeat,
                                   MessageType::MsgSnap,    MessageType::MsgVote,
                                   MessageType::MsgPreVote, MessageType::MsgTimeoutNow};
  return kRequests.contains(type);
}
constexpr bool is_response(MessageType type) {
  constexpr MessageTypes kResponses{MessageType::MsgAppResp,           MessageType::MsgVoteResp,
                                    MessageType::MsgHeartbeatResp,     MessageType::MsgUnreachable,
                                    MessageType::MsgReadIndexResp,     MessageType::MsgPreVoteResp,
                                    MessageType::MsgStorageAppendResp, MessageType::MsgStorageApplyResp};
  return kResponses.contains(type);
}

const char* describe(EntryType type);
const char* describe(MessageType type);
const char* describe(ConfChangeType type);
const char* describe(ConfChangeTransition transition);
std::string describe(const HardState& state);
std::string describe(const ConfState& state);
std::string describe(const Entry& entry);
std::string describe(const ConfChange& change);
std::string describe(const Snapshot& snapshot);
std::string describe(const Message& message);

}  // namespace raftarium::raft
