#include "member/admission.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include "base/codec.h"
#include "base/hash.h"
#include "base/text.h"
#include "member/membership_guard.h"

namespace raftarium::member {

using raft::NodeId;

namespace {

// 0 means "none" for all hashes here.
std::uint64_t nonzero_digest(const base::Hasher& hasher) {
  return std::max<std::uint64_t>(hasher.digest(), 1);
}

constexpr std::uint64_t kNumberBits = ~std::uint64_t{0} << 32U;

// An origin shares its upper half with the hash of the cluster's number.
std::uint64_t origin_of(std::uint64_t number, const base::Hasher& random) {
  return std::max<std::uint64_t>((number & kNumberBits) | (random.digest() & ~kNumberBits), 1);
}

AdmissionFile with_origin(AdmissionFile file, std::uint64_t origin) {
  std::vector<std::uint64_t>& earlier = file.earlier_origins;
  if (file.origin != 0) earlier.push_back(file.origin);
  std::erase(earlier, origin);
  if (earlier.size() > AdmissionFile::kMaxEarlierOrigins) earlier.erase(earlier.begin());
  file.origin = origin;
  return file;
}

// Leaves out the addresses, which may change, and may differ between networks.
std::uint64_t hash_of_first(const raft::Snapshot& first) {
  base::Hasher hasher;
  hasher.add(first.index.value(), first.term.value());
  const raft::ConfState& members = first.conf_state;
  for (const auto* ids :
       {&members.voters, &members.learners, &members.voters_outgoing, &members.learners_next}) {
    hasher.add(ids->size());
    for (const NodeId id : std::set(ids->begin(), ids->end())) hasher.add(id.value());
  }
  hasher.add(first.data.view());
  return nonzero_digest(hasher);
}

// The order of §5.4.1.
bool is_behind(raft::EntryId a, raft::EntryId b) {
  return std::tie(a.term, a.index) < std::tie(b.term, b.index);
}

raft::EntryId last_durable(const storage::DurableStorage& log) {
  return {log.term(log.last_index()).term, log.last_index()};
}

raft::EntryId last_of_log(const raft::RawNode& node) {
  return {node.term_of(node.last_index()).term, node.last_index()};
}

std::set<NodeId> voters_of(const raft::ConfState& configuration) {
  std::set<NodeId> voters(configuration.voters.begin(), configuration.voters.end());
  voters.insert_range(configuration.voters_outgoing);
  return voters;
}

// Whether every majority of `voters` includes one that `counts`.
template <class Counts>
bool meets_every_majority(const std::vector<NodeId>& voters, const Counts& counts) {
  return !voters.empty() &&
         2 * static_cast<std::size_t>(std::ranges::count_if(voters, counts)) >= voters.size();
}

// The same for the node's configuration, and for each later one in its log, in which others may have gone on.
template <class Counts>
bool meets_every_quorum(const raft::RawNode& node, const Counts& counts) {
  const raft::ConfState now = node.conf_state();
  if (!meets_every_majority(now.voters, counts) && !meets_every_majority(now.voters_outgoing, counts))
    return false;
  std::vector<NodeId> voters = now.voters;
  const raft::Index from = std::max(node.applied() + 1, node.first_index());
  if (from > node.last_index()) return true;
  for (const raft::Entry& entry : node.entries(from, node.last_index() + 1, raft::kNoLimit).entries) {
    if (entry.type == raft::EntryType::Normal) continue;
    const auto change = raft::decode_conf_change(entry.data, entry.type);
    if (!change) return false;
    voters = voters_after(*change, std::move(voters));
    // A joint configuration also needs a majority of the one before it.
    if (!change->enter_joint().enter && !meets_every_majority(voters, counts)) return false;
  }
  return true;
}

}  // namespace

struct Admission::Note {
  enum class Kind : std::uint8_t {
    Greeting,  // from a new member: `origin` as it proposes it, `first_hash`, and `position`
    Poll,
    PollReply,  // `position`
    Welcome,    // `origin`, and in `position` the new member's term and vote floor
    // Why there is no welcome.
    OtherCluster,
    OtherFirst,
    IdInUse,
  };
  Kind kind = Kind::Greeting;
  std::uint64_t token = 0;  // of the new member
  std::uint64_t origin = 0;
  std::uint64_t first_hash = 0;
  Position position{};

  base::Bytes encode() const {
    base::ByteWriter out;
    out.u8(static_cast<std::uint8_t>(kind));
    out.u64s(token, origin, first_hash, position.term.value(), position.last.term.value(),
             position.last.index.value());
    return base::Bytes(out.str());
  }
  // Ignores further bytes, so that a later release can add fields.
  static std::optional<Note> decode(const raft::Message& message) {
    if (message.entries.empty()) return std::nullopt;
    base::ByteReader in(message.entries.front().data.view());
    const Note note{static_cast<Kind>(in.u8()),
                    in.u64(),
                    in.u64(),
                    in.u64(),
                    {raft::Term(in.u64()), {raft::Term(in.u64()), raft::Index(in.u64())}}};
    const bool is_valid = in.ok() && note.kind <= Kind::IdInUse && note.token != 0 &&
                          note.position.term.value() <= raft::kMaxIndex.value();
    return is_valid ? std::optional(note) : std::nullopt;
  }
};

base::Status Admission::create(storage::Disk& disk, const raft::Snapshot& first, bool founds) {
  const AdmissionFile file{.is_admitted = false,
                           .token = random_token(),
                           .first_hash = hash_of_first(first),
                           .may_found = founds};
  return file.store(disk);
}

base::Result<Admission> Admission::open(const Host& host, const raft::Snapshot& first,
                                        std::uint64_t random) {
  const auto file = AdmissionFile::load(host.disk);
  if (!file) return file.error();
  Admission admission;
  admission.id_ = host.node.id();
  admission.random_ = random;
  base::Hasher hasher;
  hasher.add(host.log.identity().cluster);
  admission.number_ = nonzero_digest(hasher);
  const raft::Snapshot& stored = *host.log.snapshot().snapshot;
  admission.file_ =
      *file ? **file
            : AdmissionFile{.first_hash = hash_of_first(stored.index <= first.index ? stored : first)};
  if (!admission.file_.may_found || stored.index > first.index) return admission;
  for (const NodeId founder : voters_of(stored.conf_state)) admission.founders_[founder] = {};
  admission.first_index_ = stored.index;
  admission.founders_[admission.id_].token = admission.file_.token;
  if (admission.is_admitted()) return admission;
  if (auto status = admission.found_if_agreed(host); !status) return status.error();
  admission.tick(host);
  return admission;
}

bool Admission::is_below_floor(const raft::RawNode& node) const {
  return is_behind(last_of_log(node), vote_floor());
}

std::string Admission::problem(const raft::RawNode& node) const {
  if (!last_problem_.empty()) return last_problem_;
  if (is_below_floor(node)) {
    return base::text("this member is new, and votes only for a log that has entry ", vote_floor().index,
                      " of term ", vote_floor().term,
                      ", which an earlier disk may have acknowledged. Start the stopped voters");
  }
  if (is_admitted()) return {};
  if (!is_founding()) {
    return "this member is new, and waits until the leader has added it, and half of the voters have confirmed that "
           "leader. If the cluster has never run, its first voters need empty disks and FirstStart::Found";
  }
  std::vector<NodeId> missing;
  for (const auto& [id, founder] : founders_) {
    if (founder.token == 0 || founder.origin != file_.origin) missing.push_back(id);
  }
  return "this member is new, and waits for " + name_members(missing) +
         ": a new cluster begins once all voters of Options::first have started with FirstStart::Found. If it "
         "has begun already, this member waits until half of the voters have confirmed a log";
}

void Admission::send(NodeId to, const Note& note) {
  // A new member does not know the origin yet.
  const bool is_internal = note.kind == Note::Kind::Poll || note.kind == Note::Kind::PollReply;
  messages_.push_back({.type = raft::MessageType::MsgAdmission,
                       .to = to,
                       .from = id_,
                       .entries = std::vector<raft::Entry>{{.data = note.encode()}},
                       .cluster = is_internal ? cluster() : number_});
}

void Admission::greet(NodeId peer, const Host& host) {
  if (peer == id_ || host.node.incarnation() == raft::kAwaitsRemoval) return;
  const std::uint64_t proposal = is_admitted() ? 0 : file_.origin;
  send(peer, {Note::Kind::Greeting, file_.token, proposal, file_.first_hash, {{}, last_durable(host.log)}});
}

void Admission::tick(const Host& host) {
  if (!is_founding()) return;
  for (const auto& [id, founder] : founders_) greet(id, host);
}

// On a full disk nothing changes, and the next message tries again.
base::Status Admission::change(const AdmissionFile& file, storage::Disk& disk) {
  if (auto status = file.store(disk); !status) return disk.is_full() ? base::Status() : status;
  file_ = file;
  last_problem_.clear();
  return {};
}

base::Result<raft::Refusal> Admission::step(const raft::Message& message, const Host& host) {
  if (message.type != raft::MessageType::MsgAdmission) return on_raft_message(message, host);
  const auto note = Note::decode(message);
  if (!note || message.from == id_) return raft::Refusal::Malformed;
  if (note->kind == Note::Kind::Greeting) return on_greeting(message, *note, host);
  if (note->kind == Note::Kind::Poll || note->kind == Note::Kind::PollReply) {
    if (!is_admitted()) return raft::Refusal::NotAdmitted;
    if (message.cluster != cluster()) return raft::Refusal::OtherCluster;
  } else if (note->token != file_.token || (is_admitted() && note->kind != Note::Kind::Welcome)) {
    return raft::Refusal::None;  // it is late, or for another disk
  }
  switch (note->kind) {
    case Note::Kind::Poll: {
      const Position position{host.node.term(), std::max(last_of_log(host.node), vote_floor(), is_behind)};
      send(message.from, {.kind = Note::Kind::PollReply, .token = note->token, .position = position});
      break;
    }
    case Note::Kind::PollReply: {
      const auto poll =
          std::ranges::find_if(polls_, [&](const auto& open) { return open.second.token == note->token; });
      if (poll == polls_.end()) break;
      poll->second.replies[message.from] = note->position;
      welcome_if_safe(poll->first, host);
      break;
    }
    case Note::Kind::Welcome:
      if (auto status = on_welcome(*note, host); !status) return status.error();
      break;
    case Note::Kind::OtherCluster:
    case Note::Kind::OtherFirst:
      last_problem_ = base::text(
          "member ", message.from, " does not admit this member, because Options::",
          note->kind == Note::Kind::OtherFirst ? "first" : "cluster",
          " differs. Check the addresses, or start again on a new disk with the cluster's value");
      break;
    default:
      last_problem_ = base::text("member ", message.from,
                                 " does not admit this member, because another disk has "
                                 "taken part as member ",
                                 id_, ". Start it on that disk, or remove it and add it again");
  }
  return raft::Refusal::None;
}

base::Result<raft::Refusal> Admission::on_raft_message(const raft::Message& message, const Host& host) {
  if (message.cluster == 0) {
    last_problem_ = base::text("this member ignores member ", message.from,
                               ", whose messages name no cluster. Upgrade it, or let the transport carry "
                               "Message::cluster, as raft::encode() does");
    return raft::Refusal::OtherCluster;
  }
  if (auto status = follow_founders(message, host); !status) return status.error();
  if (!is_admitted()) {
    greet(message.from, host);
    return raft::Refusal::NotAdmitted;
  }
  if (message.cluster != cluster()) {
    if (has_founded_by_mistake(message, host)) {
      return base::Error{base::text(
          "member ", id_, " has founded a cluster alone, but member ", message.from,
          " leads one with the same number and counts it as a member. To join that one, start on a new disk with "
          "FirstStart::Join")};
    }
    last_problem_ =
        base::text("this member ignores member ", message.from,
                   ", which belongs to another cluster. Check the addresses and the disks of both");
    return raft::Refusal::OtherCluster;
  }
  if (is_below_floor(host.node)) greet(message.from, host);
  return raft::Refusal::None;
}

base::Result<raft::Refusal> Admission::on_greeting(const raft::Message& message, const Note& note,
                                                   const Host& host) {
  const NodeId from = message.from;
  const bool has_other_first = file_.first_hash != 0
                                   ? note.first_hash != file_.first_hash
                                   : note.position.last.index + 1 >= host.log.first_index();
  if (message.cluster != number_ || has_other_first) {
    send(from,
         {message.cluster != number_ ? Note::Kind::OtherCluster : Note::Kind::OtherFirst, note.token});
    return raft::Refusal::OtherCluster;
  }
  if (is_founding() && founders_.contains(from)) {
    if (std::exchange(founders_[from], {note.token, note.origin}).token != note.token) greet(from, host);
    if (auto status = found_if_agreed(host); !status) return status.error();
  } else if (!is_admitted()) {
    return raft::Refusal::NotAdmitted;
  } else if (may_sponsor(from, host)) {
    poll_voters(from, note.token, host);
  } else if (host.node.role() == raft::Role::Leader && host.node.match(from) > raft::Index()) {
    send(from, {Note::Kind::IdInUse, note.token});
  }
  return raft::Refusal::None;
}

// Founding.

base::Status Admission::found_if_agreed(const Host& host) {
  base::Hasher hasher;
  for (const auto& [id, founder] : founders_) {
    if (founder.token == 0) return {};
    hasher.add(founder.token);
  }
  AdmissionFile proposed = with_origin(file_, origin_of(number_, hasher));
  founders_[id_].origin = proposed.origin;
  proposed.is_admitted = std::ranges::all_of(
      founders_, [&](const auto& founder) { return founder.second.origin == proposed.origin; });
  const bool is_news = proposed.origin != file_.origin;
  if (!is_news && !proposed.is_admitted) return {};
  // The proposal is durable before it leaves, so that the others' agreement still counts after a restart.
  if (auto status = change(proposed, host.disk); !status) return status;
  if (!is_news || file_.origin != proposed.origin) return {};
  for (const auto& [id, founder] : founders_) greet(id, host);
  return {};
}

// A founder proposes again if another one gets a new disk, and somebody may have seen everybody agree on either
// proposal. So founders can be admitted with different origins. One that has no entries yet gives way, and is new
// again. It follows a sender whose origin it has proposed itself, and otherwise joins like any new member.
base::Status Admission::follow_founders(const raft::Message& message, const Host& host) {
  // Its term and vote stay, so they only have to be durable.
  const bool is_blank = host.node.last_index() == first_index_ && host.node.role() != raft::Role::Leader &&
                        host.node.hard_state() == host.log.hard_state();
  const bool gives_way = founders_.size() > 1 && is_blank && message.cluster != file_.origin &&
                         ((message.cluster ^ number_) & kNumberBits) == 0;
  if (!is_founding() && !gives_way) return {};
  const std::vector<std::uint64_t>& earlier = file_.earlier_origins;
  const bool has_proposed =
      message.cluster == file_.origin || std::ranges::contains(earlier, message.cluster);
  if (!has_proposed && !is_admitted()) return {};
  AdmissionFile next = has_proposed ? with_origin(file_, message.cluster) : file_;
  next.is_admitted = has_proposed;
  for (auto& [id, founder] : founders_) founder.origin = 0;
  return change(next, host.disk);
}

// The only voter of Options::first asks nobody, so with FirstStart::Found its replacement founds a cluster again.
bool Admission::has_founded_by_mistake(const raft::Message& stranger, const Host& host) const {
  base::Hasher alone;
  alone.add(file_.token);
  return stranger.type == raft::MessageType::MsgHeartbeat &&
         ((stranger.cluster ^ number_) & kNumberBits) == 0 && file_.origin == origin_of(number_, alone) &&
         voters_of(host.node.conf_state()).size() == 1;
}

// Joining.

// A follower leaves it to its leader, who knows whether another disk is serving under this id.
bool Admission::may_sponsor(NodeId newcomer, const Host& host) const {
  const raft::RawNode& node = host.node;
  if (node.role() == raft::Role::Leader) return node.match(newcomer) == raft::Index();
  const raft::ConfState members = node.conf_state();
  return node.leader() == raft::kNone && members.has(newcomer) && members.has_voter(id_);
}

void Admission::poll_voters(NodeId newcomer, std::uint64_t token, const Host& host) {
  Poll& poll = polls_[newcomer];
  if (poll.token != token) poll = {token};
  if (host.node.role() == raft::Role::Leader && (!poll.leader || poll.leader->term != host.node.term()))
    poll.leader = {host.node.term(), last_of_log(host.node)};
  welcome_if_safe(newcomer, host);
  if (!polls_.contains(newcomer)) return;
  const raft::ConfState members = host.node.conf_state();
  std::set<NodeId> asked = voters_of(members);
  asked.insert_range(members.learners);  // a pending change may promote them
  for (const NodeId peer : asked) {
    if (peer != id_ && peer != newcomer) send(peer, {Note::Kind::Poll, token});
  }
}

void Admission::welcome_if_safe(NodeId newcomer, const Host& host) {
  // Only durable entries, or a crash could leave the new member with a floor that no log reaches.
  Position own{host.node.term(), last_durable(host.log)};
  if (!may_sponsor(newcomer, host) || is_behind(own.last, vote_floor())) return;
  const Poll& poll = polls_.at(newcomer);
  const bool leads = host.node.role() == raft::Role::Leader;
  if (leads && (!poll.leader || poll.leader->term != own.term || is_behind(own.last, poll.leader->last)))
    return;
  const auto confirms = [&](NodeId voter) {
    if (voter == id_) return true;
    const auto reply = poll.replies.find(voter);
    if (reply == poll.replies.end() || is_behind(own.last, reply->second.last)) return false;
    // If only the leader had the floor's entry, its loss could leave no candidate that the new member votes for.
    return !leads || host.node.match(voter) >= poll.leader->last.index;
  };
  if (!meets_every_quorum(host.node, confirms)) return;
  if (leads) own.last = poll.leader->last;  // no predecessor has seen a later entry
  for (const auto& [voter, position] : poll.replies) own.term = std::max(own.term, position.term);
  send(newcomer,
       {.kind = Note::Kind::Welcome, .token = poll.token, .origin = file_.origin, .position = own});
  polls_.erase(newcomer);
}

base::Status Admission::on_welcome(const Note& note, const Host& host) {
  if (is_admitted()) {
    AdmissionFile lowered = file_;
    lowered.vote_floor = note.position.last;
    const bool is_lower = note.origin == file_.origin && is_behind(lowered.vote_floor, vote_floor());
    return is_lower ? change(lowered, host.disk) : base::Status();
  }
  // A predecessor may have voted in this term, so the vote is used up.
  if (const raft::HardState state = host.log.hard_state(); note.position.term > state.term) {
    const base::Status status = host.log.save({.hard_state = {note.position.term, id_, state.commit}});
    if (!status) return host.log.failed() ? status : base::Status();
  }
  return change({true, file_.token, note.origin, file_.first_hash, note.position.last, file_.may_found},
                host.disk);
}

// Forcing.

base::Status Admission::begin_new_cluster(storage::Disk& disk) {
  base::Hasher hasher;
  hasher.add(file_.origin, random_);
  file_.origin = origin_of(number_, hasher);
  file_.vote_floor = {};
  file_.earlier_origins.clear();
  return file_.store(disk);
}

base::Status Admission::accept_any_first(storage::Disk& disk) {
  file_.first_hash = 0;
  return file_.store(disk);
}

}  // namespace raftarium::member
