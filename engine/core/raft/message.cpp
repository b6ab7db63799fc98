#include "raft/message.h"

#include <limits>
#include <memory>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

namespace raftarium::raft {

namespace {

constexpr std::uint8_t kReject = 1;
constexpr std::uint8_t kHasSnapshot = 2;
constexpr std::uint8_t kIsHeartbeat = 4;
constexpr std::uint8_t kHasRound = 8;
constexpr std::uint8_t kHasExtension = 16;

// Terms grow by one with each election, so a larger one comes from damage or malice, like an index beyond kMaxIndex.
constexpr Term kMaxTerm{kMaxIndex.value()};

constexpr MessageTypes kTravel{
    MessageType::MsgProp,       MessageType::MsgApp,           MessageType::MsgAppResp,
    MessageType::MsgVote,       MessageType::MsgVoteResp,      MessageType::MsgSnap,
    MessageType::MsgHeartbeat,  MessageType::MsgHeartbeatResp, MessageType::MsgTransferLeader,
    MessageType::MsgTimeoutNow, MessageType::MsgReadIndex,     MessageType::MsgReadIndexResp,
    MessageType::MsgPreVote,    MessageType::MsgPreVoteResp,   MessageType::MsgAdmission};

// Requests that members forward for clients have no term, and a new member has none yet.
constexpr MessageTypes kWithoutTerm{MessageType::MsgProp, MessageType::MsgReadIndex,
                                    MessageType::MsgAdmission};

const char* mistake_in_append(const Message& message) {
  Index next = message.index + 1;
  Term term = message.log_term;
  for (const Entry& entry : message.entries) {
    if (entry.index != next) return "entries with consecutive indexes";
    if (entry.term < term || entry.term > message.term) return "entries with terms that never decrease";
    ++next;
    term = entry.term;
  }
  return nullptr;
}

const char* mistake_in_snapshot(const Message& message) {
  const Snapshot* snapshot = message.snapshot.get();
  if (snapshot == nullptr) return "a snapshot";
  if (snapshot->index.is_zero()) return "a snapshot with an index";
  if (snapshot->term > message.term) return "a snapshot with a term up to the sender's";
  if (snapshot->conf_state.voters.empty()) return "a snapshot with a voter";
  return nullptr;
}

// The field whose place the epoch takes in the encoding. Null if this type has no epoch.
Index Message::* place_of_epoch(MessageType type) {
  constexpr MessageTypes kOthers{MessageType::MsgProp, MessageType::MsgVoteResp,
                                 MessageType::MsgPreVoteResp};
  if (type == MessageType::MsgHeartbeat) return &Message::index;
  return is_request(type) || kOthers.contains(type) ? &Message::reject_hint : nullptr;
}

void put(std::string& out, std::uint64_t value) {
  for (; value >= 0x80; value >>= 7U) out += static_cast<char>((value & 0x7fU) | 0x80U);
  out += static_cast<char>(value);
}

void put(std::string& out, const std::vector<NodeId>& members) {
  put(out, members.size());
  for (const NodeId member : members) put(out, member.value());
}

void put(std::string& out, std::string_view bytes) {
  put(out, bytes.size());
  out += bytes;
}

void put(std::string& out, const Snapshot& snapshot) {
  put(out, snapshot.index.value());
  put(out, snapshot.term.value());
  const ConfState& conf = snapshot.conf_state;
  for (const auto* members : {&conf.voters, &conf.learners, &conf.voters_outgoing, &conf.learners_next}) {
    put(out, *members);
  }
  out += static_cast<char>(conf.auto_leave ? 1 : 0);
  put(out, conf.addresses.size());
  for (const Address& address : conf.addresses) {
    put(out, address.node.value());
    put(out, address.text);
  }
  put(out, snapshot.stored_bytes);
  put(out, snapshot.data.view());
}

// After the first error, all reads return 0, and expected() says what was missing.
class MessageReader {
 public:
  explicit MessageReader(const base::Bytes& in) : in_(in) {}

  std::uint8_t byte(const char* what) {
    if (at_ == in_.size()) fail(what);
    return expected_ == nullptr ? in_.data()[at_++] : std::uint8_t{0};
  }
  std::uint64_t number(const char* what) {
    std::uint64_t value = 0;
    for (unsigned shift = 0; expected_ == nullptr; shift += 7) {
      const std::uint8_t next = byte(what);
      if (shift == 63 && next > 1) fail("a number of at most 64 bits");
      value |= static_cast<std::uint64_t>(next & 0x7fU) << shift;
      if (next < 0x80) break;
    }
    return expected_ == nullptr ? value : 0;
  }
  // A number of items that take at least one byte each.
  std::size_t count(std::uint64_t limit, const char* what) {
    const std::uint64_t value = number(what);
    if (value > limit || value > in_.size() - at_) fail(what);
    return expected_ == nullptr ? static_cast<std::size_t>(value) : 0;
  }
  base::Bytes bytes(const char* what) {
    const std::size_t size = count(std::numeric_limits<std::uint32_t>::max(), what);
    at_ += size;
    return size == 0 ? base::Bytes() : in_.sub(at_ - size, size);
  }
  std::vector<NodeId> members() {
    std::vector<NodeId> members(count(kMaxMessageMembers, "members"));
    for (NodeId& member : members) member = NodeId(number("a member"));
    return members;
  }

  void fail(const char* expected) {
    if (expected_ == nullptr) expected_ = expected;
  }
  const char* expected() const { return expected_; }
  std::size_t at() const { return at_; }
  bool at_end() const { return at_ == in_.size(); }

 private:
  const base::Bytes& in_;
  std::size_t at_ = 0;
  const char* expected_ = nullptr;
};

// `before`: the index before the first entry, or nullopt if the entries have no index yet.
Entries read_entries(MessageReader& in, std::optional<Index> before) {
  std::vector<Entry> entries(in.count(kMaxMessageEntries, "entries"));
  for (Entry& entry : entries) {
    entry.term = Term(in.number("an entry's term"));
    const std::uint8_t type = in.byte("an entry's type");
    if (type > static_cast<std::uint8_t>(EntryType::ConfChangeV2)) in.fail("an entry of type 0 to 2");
    entry.type = static_cast<EntryType>(type);
    entry.data = in.bytes("an entry's payload");
    if (in.expected() != nullptr) return {};
    if (before) entry.index = ++*before;
  }
  return Entries(std::move(entries));
}

std::shared_ptr<const Snapshot> read_snapshot(MessageReader& in) {
  auto snapshot = std::make_shared<Snapshot>();
  snapshot->index = Index(in.number("a snapshot's index"));
  snapshot->term = Term(in.number("a snapshot's term"));
  ConfState& conf = snapshot->conf_state;
  for (auto* members : {&conf.voters, &conf.learners, &conf.voters_outgoing, &conf.learners_next}) {
    *members = in.members();
  }
  const std::uint8_t auto_leave = in.byte("the auto-leave flag");
  if (auto_leave > 1) in.fail("0 or 1");
  conf.auto_leave = auto_leave == 1;
  conf.addresses.resize(in.count(kMaxMessageMembers, "addresses"));
  for (Address& address : conf.addresses) {
    address.node = NodeId(in.number("a member"));
    address.text = in.bytes("an address").str();
  }
  snapshot->stored_bytes = in.number("the size of a snapshot's file");
  snapshot->data = in.bytes("a snapshot's data");
  if (snapshot->stored_bytes > 0 && !snapshot->data.empty())
    in.fail("a snapshot's data either in the message or in a file");
  return snapshot;
}

// Skips whatever follows the fields that it knows.
void read_extension(MessageReader& in, Message& message) {
  const std::size_t size = in.count(std::numeric_limits<std::uint32_t>::max(), "an extension");
  const std::size_t end = in.at() + size;
  if (in.at() < end) message.cluster = in.number("a cluster");
  if (in.at() < end) message.lease_us = static_cast<std::uint32_t>(in.number("a lease"));
  if (in.at() > end) in.fail("an extension of whole fields");
  while (in.at() < end && in.expected() == nullptr) in.byte("an extension");
}

}  // namespace

const char* mistake_in(const Message& message) {
  const std::uint64_t all_bits = message.term.value() | message.log_term.value() |
                                 message.commit_term.value() | message.index.value() |
                                 message.commit.value();
  if (all_bits > kMaxIndex.value()) [[unlikely]] {
    if (message.term > kMaxTerm || message.log_term > kMaxTerm || message.commit_term > kMaxTerm) {
      return "a term of at most 2^62";
    }
    if (message.index > kMaxIndex || message.commit > kMaxIndex) return "an index of at most 2^62";
  }
  // Without a term they would pass as local messages, whose term is not checked (Rules::is_stale).
  if (message.term.is_zero() && !kWithoutTerm.contains(message.type)) return "the term of its sender";
  if (message.type == MessageType::MsgApp) return mistake_in_append(message);
  if (message.type == MessageType::MsgSnap) return mistake_in_snapshot(message);
  if (message.type == MessageType::MsgForgetLeader) return "a type that members send";
  if (message.type == MessageType::MsgProp && message.entries.empty()) return "a proposal with entries";
  return nullptr;
}

void encode(const Message& message, std::string& out) {
  const bool has_snapshot = message.snapshot != nullptr;
  out += static_cast<char>(kMessageVersion);
  out += static_cast<char>(message.type);
  out += static_cast<char>((message.reject ? kReject : 0) | (has_snapshot ? kHasSnapshot : 0) |
                           (message.heartbeat ? kIsHeartbeat : 0) | (message.round != 0 ? kHasRound : 0) |
                           (message.cluster != 0 ? kHasExtension : 0));
  const auto or_epoch = [&](Index Message::* field) {
    return field == place_of_epoch(message.type) ? message.epoch.value() : (message.*field).value();
  };
  for (const std::uint64_t number :
       {message.to.value(), message.from.value(), message.term.value(), message.log_term.value(),
        or_epoch(&Message::index), message.commit.value(), or_epoch(&Message::reject_hint), message.context,
        message.commit_term.value(), std::uint64_t{message.entries.size()}}) {
    put(out, number);
  }
  for (const Entry& entry : message.entries) {
    put(out, entry.term.value());
    out += static_cast<char>(entry.type);
    put(out, entry.data.view());
  }
  if (message.round != 0) put(out, message.round);
  if (has_snapshot) put(out, *message.snapshot);
  if (message.cluster == 0) return;
  put(out, varint_size(message.cluster) + varint_size(message.lease_us));
  put(out, message.cluster);
  put(out, message.lease_us);
}

base::Bytes encode(const Message& message) {
  std::string out;
  encode(message, out);
  return base::Bytes(out);
}

base::Result<Message> decode_message(const base::Bytes& bytes) {
  MessageReader in(bytes);
  const std::uint8_t version = in.byte("a version");
  if (in.expected() == nullptr && version != kMessageVersion) {
    return base::Error{"message: expected version " + std::to_string(kMessageVersion) + ", got " +
                       std::to_string(version)};
  }
  Message message;
  const std::uint8_t type = in.byte("a type");
  message.type = static_cast<MessageType>(type);
  if (type > static_cast<std::uint8_t>(MessageType::MsgAdmission) || !kTravel.contains(message.type)) {
    in.fail("a type that members send");
    message.type = {};  // sets of types have no bit for other values
  }
  const std::uint8_t flags = in.byte("flags");
  const bool is_append = message.type == MessageType::MsgApp || message.type == MessageType::MsgAppResp;
  if ((flags & ~(kReject | kHasSnapshot | kHasExtension | (is_append ? kIsHeartbeat | kHasRound : 0))) != 0)
    in.fail(is_append ? "flags of 0 to 31" : "flags of 0 to 3 or 16 to 19");
  message.heartbeat = (flags & kIsHeartbeat) != 0;
  message.reject = (flags & kReject) != 0;
  message.to = NodeId(in.number("a receiver"));
  message.from = NodeId(in.number("a sender"));
  for (const NodeId member : {message.to, message.from}) {
    if (member == kNone || is_storage_thread(member)) in.fail("members as sender and receiver");
  }
  message.term = Term(in.number("a term"));
  message.log_term = Term(in.number("a term"));
  message.index = Index(in.number("an index"));
  message.commit = Index(in.number("an index"));
  message.reject_hint = Index(in.number("an index"));
  message.context = in.number("a context");
  message.commit_term = Term(in.number("a term"));
  if (const auto place = place_of_epoch(message.type))
    message.epoch = Epoch(std::exchange(message.*place, Index()).value());
  if (message.index > kMaxIndex) in.fail("an index of at most 2^62");
  const bool follow = message.type == MessageType::MsgApp;
  message.entries = read_entries(in, follow ? std::optional(message.index) : std::nullopt);
  if ((flags & kHasRound) != 0) message.round = in.number("a round");
  if ((flags & kHasSnapshot) != 0) message.snapshot = read_snapshot(in);
  if ((flags & kHasExtension) != 0) read_extension(in, message);
  if (!in.at_end()) in.fail("nothing more");
  if (in.expected() == nullptr) {
    if (const char* expected = mistake_in(message); expected != nullptr) in.fail(expected);
  }
  if (in.expected() != nullptr) {
    return base::Error{"message of " + std::to_string(bytes.size()) + " bytes: expected " + in.expected() +
                       " at byte " + std::to_string(in.at())};
  }
  return message;
}

}  // namespace raftarium::raft
