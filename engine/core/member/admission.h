#pragma once
// Admission: how a member with a new disk enters its cluster, and how members tell their cluster from others.
//
// A new disk cannot know whether its id has been used. If it simply voted, it could elect a member that still counts
// on its predecessor. So it takes no part in Raft until it is admitted, in one of two ways:
//
// Founding, with FirstStart::Found. The voters of Options::first greet each other with the random tokens of their
// disks. Each proposes the hash of all tokens as the cluster's origin, and is admitted once all have proposed the same.
// A majority would not do, because two empty disks of three may have replaced removed members. Every message then
// carries the origin, so a founder that has missed the agreement learns of it from the first request.
//
// Joining. A new member replies to each request with a greeting. The sender, its sponsor, polls the voters. It needs
// replies from so many that every quorum includes one of them, and a log that is as up to date as theirs. That log
// then has all that a predecessor can have helped to commit. The new member takes the highest of their terms, and votes
// as if it had the sponsor's log until it has caught up. The replies repeat its token, so none is older than its disk.
// Any sponsor's log is enough, so it also greets candidates until then: one of them may give it a lower floor.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "member/admission_file.h"
#include "raft/raft.h"
#include "storage/durable_storage.h"

namespace raftarium::member {

// Differs between calls, processes and machines, and is never 0. It is the library's only use of real randomness.
std::uint64_t random_token();

class Admission {
 public:
  // The member that this object serves.
  struct Host {
    const raft::Config& config;
    storage::Disk& disk;
    storage::DurableStorage& log;
    const raft::RawNode& node;
  };

  // Call at the first start, before the log exists.
  static base::Status create(storage::Disk& disk, const raft::Snapshot& first, bool founds);
  // Call at every start. `random`: from random_token().
  static base::Result<Admission> open(const Host& host, const raft::Snapshot& first, std::uint64_t random);

  bool is_admitted() const { return file_.is_admitted; }
  bool is_founding() const { return !is_admitted() && !founders_.empty(); }
  raft::EntryId vote_floor() const { return file_.vote_floor; }
  // Whether its log may still lack entries that a predecessor has acknowledged.
  bool is_below_floor(const raft::RawNode& node) const;
  // raft::Message::cluster for the messages of Raft.
  std::uint64_t cluster() const { return file_.origin != 0 ? file_.origin : number_; }
  // Says what this member waits for, or whom it ignores. Empty if there is nothing to say.
  std::string problem(const raft::RawNode& node) const;

  // Whether step() must see the message before the core may.
  bool concerns(const raft::Message& message) const {
    return message.cluster != cluster() || !is_admitted() || asks_for_vote(message) ||
           message.type == raft::MessageType::MsgAdmission;
  }
  // Returns why the core must not get the message, if it is one of Raft. Fails if the member must stop.
  base::Result<raft::Refusal> step(const raft::Message& message, const Host& host);
  void tick(const Host& host);
  // Messages to send.
  std::vector<raft::Message>& messages() { return messages_; }
  bool has_messages() const { return !messages_.empty(); }

  // For a member that is forced alone: its former peers then belong to another cluster.
  base::Status begin_new_cluster(storage::Disk& disk);
  // For a sole member that will send each new member a snapshot.
  base::Status accept_any_first(storage::Disk& disk);

 private:
  struct Note;  // the contents of a MsgAdmission
  // What a voter has replied to a poll.
  struct Position {
    raft::Term term;
    raft::EntryId last;
  };
  struct Poll {
    std::uint64_t token = 0;
    std::optional<Position> leader{};  // this member's when the poll began, if it led
    std::map<raft::NodeId, Position> replies{};
  };
  struct Founder {
    std::uint64_t token = 0;  // 0 until it has greeted this member
    std::uint64_t origin = 0;
  };

  static bool asks_for_vote(const raft::Message& message) {
    return message.type == raft::MessageType::MsgVote || message.type == raft::MessageType::MsgPreVote;
  }
  void send(raft::NodeId to, const Note& note);
  void greet(raft::NodeId peer, const Host& host);
  base::Status change(const AdmissionFile& file, storage::Disk& disk);
  base::Result<raft::Refusal> on_raft_message(const raft::Message& message, const Host& host);
  base::Result<raft::Refusal> on_greeting(const raft::Message& message, const Note& note, const Host& host);
  base::Status found_if_agreed(const Host& host);
  base::Status follow_founders(const raft::Message& message, const Host& host);
  bool has_founded_by_mistake(const raft::Message& stranger, const Host& host) const;
  base::Status on_welcome(const Note& note, const Host& host);
  void poll_voters(raft::NodeId newcomer, std::uint64_t token, const Host& host);
  void welcome_if_safe(raft::NodeId newcomer, const Host& host);
  bool may_sponsor(raft::NodeId newcomer, const Host& host) const;

  AdmissionFile file_;
  raft::NodeId id_;
  std::uint64_t number_ = 0;  // hash of Options::cluster
  std::uint64_t random_ = 0;
  raft::Index first_index_;                   // of a founder's Options::first
  std::map<raft::NodeId, Founder> founders_;  // with this member; empty unless it may found the cluster
  std::map<raft::NodeId, Poll> polls_;        // by new member
  std::string last_problem_;
  std::vector<raft::Message> messages_;
};

}  // namespace raftarium::member
