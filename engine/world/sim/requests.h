#pragma once
// Clients' requests and their results. Each request has its own session (kv::Command), so a write takes effect only
// once even if it is retried.

#include <compare>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <memory>
#include <string>
#include <vector>

#include "kv/command.h"
#include "member/requests.h"
#include "sim/event.h"
#include "sim/linearizability.h"

namespace raftarium::sim {

struct Request {
  enum class Kind : std::uint8_t { Put, Delete, Swap, Read };
  std::uint64_t id = 0;  // from 1, in the order in which they were made
  Kind kind = Kind::Put;
  kv::Command command;                                     // Read: only its key
  member::ReadMode mode = member::ReadMode::Linearizable;  // Read
  raft::NodeId target;                                     // the only member to ask; none: any member
  raft::NodeId at;                                         // the member that was asked last
  TimeUs sent_us = 0;
  TimeUs done_us = 0;
  std::uint64_t done_event = 0;  // the moment of done_us
  TimeUs asked_us = 0;           // when the last attempt leaves the client
  RequestState state = RequestState::Waiting;
  raft::Refusal refusal = raft::Refusal::None;  // the last refusal
  raft::NodeId redirected_to;                   // with Refusal::NotLeader: the leader that was named
  std::uint32_t redirects = 0;                  // followed in a row
  std::uint32_t attempts = 0;
  // Members still to be asked in turn before the client follows a hint to the leader again.
  std::uint32_t turns_left = 0;
  raft::NodeId silent;         // the member at which it timed out last
  std::uint32_t timeouts = 0;  // there
  std::uint32_t load = 0;      // the load that it belongs to, from 1; 0: none
  std::uint32_t client = 0;    // of that load, from 0
  // Set once the member has an answer: the index as of which a read was answered, or the entry that led to a write's
  // reply. That entry may be a retry; see effect_index().
  raft::Index index;
  raft::Index applied_as;     // the entry in which a member has carried out the write; 0: none yet
  kv::Revision revision = 0;  // of the store, when it took effect
  bool succeeded = true;      // Swap: the key held the expected value; Put: the fence had not changed
  // Read: the key exists, with this value and this number of changes since its creation.
  bool found = false;
  std::string value;
  std::int64_t version = 0;
  raft::NodeId answered_by;
  bool by_lease = false;  // Read: the leader relied on its lease and did not ask the others
  // Which process of `at` has read the request (see Replica::start); 0: none yet.
  std::uint64_t read_in_start = 0;
  member::Ticket ticket = 0;  // Read: that process's name for it
  bool no_session = false;    // each attempt takes effect on its own
  bool in_doubt = false;      // an attempt was never answered, so it may have taken effect
  bool has_expired =
      false;  // the store has dropped its session, and no longer knows whether it took effect
  // Latest write that had been acknowledged when this request was sent: its index, request, member and event.
  raft::Index floor;
  std::uint64_t floor_by = 0;
  raft::NodeId floor_at;
  std::uint64_t floor_event = 0;

  const std::string& key() const { return is_conditional() ? command.then.front().key : command.key; }
  // Put, Swap: the value to write.
  const std::string& written() const {
    return is_conditional() ? command.then.front().value : command.value;
  }
  // True for a swap, or a put with a fence: the store may refuse it.
  bool is_conditional() const { return !command.compares.empty(); }
  // True once a member has an answer, which may still be on its way. `index` can be 0 for a read of an empty log.
  bool has_answer() const { return answered_by != raft::kNone; }
  // Like `index`, but for a retry it is the earlier entry in which the write took effect.
  raft::Index effect_index() const {
    return !applied_as.is_zero() && applied_as < index ? applied_as : index;
  }
  bool is_read() const { return kind == Kind::Read; }
  // True if it promises to see everything that was acknowledged before it was sent.
  bool is_linearizable() const { return !is_read() || mode != member::ReadMode::Serializable; }
};
// A request on its way to Request::at, or the reply on its way back.
struct ClientMessage {
  std::uint64_t request = 0;
  bool is_reply = false;
  friend auto operator<=>(const ClientMessage&, const ClientMessage&) = default;  // NOLINT(*-nullptr)
};

// "write x=5", "delete x", "swap x from 5 to 6", "read x (lease)"
std::string describe(const Request& request);
// The result of a read: its value, or "nothing".
std::string told(const Request& request);

// A list of requests. Copies share their pieces; changing a request copies only the piece that contains it.
class RequestList {
 public:
  class Iterator {
   public:
    using iterator_category = std::forward_iterator_tag;
    using value_type = Request;
    using difference_type = std::ptrdiff_t;
    using pointer = const Request*;
    using reference = const Request&;
    Iterator() = default;
    Iterator(const RequestList* list, std::size_t at) : list_(list), at_(at) {}
    const Request& operator*() const { return (*list_)[at_]; }
    const Request* operator->() const { return &(*list_)[at_]; }
    Iterator& operator++() {
      ++at_;
      return *this;
    }
    Iterator operator++(int) {
      const Iterator before = *this;
      ++at_;
      return before;
    }
    friend bool operator==(const Iterator& a, const Iterator& b) { return a.at_ == b.at_; }

   private:
    const RequestList* list_ = nullptr;
    std::size_t at_ = 0;
  };

  std::size_t size() const { return size_; }
  bool empty() const { return size_ == 0; }
  // REQUIRES: at < size().
  const Request& operator[](std::size_t at) const {
    return (*(*groups_[at / kGroup])[at % kGroup / kPiece])[at % kPiece];
  }
  const Request& back() const { return (*this)[size_ - 1]; }
  Iterator begin() const { return {this, 0}; }
  Iterator end() const { return {this, size_}; }

  // A reference for changing the request, valid until the next append(). REQUIRES: at < size().
  Request& edit(std::size_t at) {
    return own(own(groups_[at / kGroup], kGroup / kPiece)[at % kGroup / kPiece], kPiece)[at % kPiece];
  }
  Request& append(Request request) {
    if (size_ % kGroup == 0) groups_.push_back(with_room<Group>(kGroup / kPiece));
    Group& group = own(groups_.back(), kGroup / kPiece);
    if (size_ % kPiece == 0) group.push_back(with_room<Piece>(kPiece));
    Piece& piece = own(group.back(), kPiece);
    piece.push_back(std::move(request));
    ++size_;
    return piece.back();
  }

 private:
  // Pieces of requests in groups of pieces, so that copying a long list copies only a few pointers.
  static constexpr std::size_t kPiece = 64;
  static constexpr std::size_t kGroup = 64 * kPiece;
  using Piece = std::vector<Request>;
  using Group = std::vector<std::shared_ptr<Piece>>;

  template <class Part>
  static std::shared_ptr<Part> with_room(std::size_t room) {
    auto part = std::make_shared<Part>();
    part->reserve(room);
    return part;
  }
  template <class Part>
  static Part& own(std::shared_ptr<Part>& part, std::size_t room) {
    if (part.use_count() > 1) {
      auto copied = with_room<Part>(room);
      copied->assign(part->begin(), part->end());
      part = std::move(copied);
    }
    return *part;
  }

  std::vector<std::shared_ptr<Group>> groups_;
  std::size_t size_ = 0;
};

// The command of an entry of WorldConfig::logs. `position` counts from 1.
kv::Command initial_write(raft::Term term, std::size_t position);

// The requests as check_linearizability() takes them. Leaves out refused requests, which never took effect, and
// serializable reads, which promise nothing.
std::vector<Operation> history_of(const RequestList& requests);

}  // namespace raftarium::sim
