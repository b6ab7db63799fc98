#include "sim/clients.h"

#include <algorithm>
#include <numeric>
#include <string>
#include <utility>

#include "base/text.h"
#include "raft/inspection.h"
#include "sim/attempts.h"
#include "sim/event_digest.h"
#include "sim/old_versions/frozen_texts.h"

namespace raftarium::sim {

namespace {

static_assert(kMaxRequests < std::size_t{1} << kRequestBits);

std::uint64_t bits_of_attempt(std::uint32_t attempts) {
  constexpr std::uint32_t kMost = (1U << (32 - kRequestBits)) - 1;
  return std::uint64_t{std::min(attempts - 1, kMost)} << kRequestBits;
}

// The pause doubles with each attempt, up to 0.8 s, so that a cluster without a leader is not flooded.
TimeUs retry_pause(std::uint32_t attempts) {
  constexpr TimeUs kFirst = 50'000;
  constexpr std::uint32_t kMostDoublings = 4;
  return kFirst << std::min(attempts - 1, kMostDoublings);
}

TimeUs deadline_us(const Scene& scene, const Request& request) {
  return request.sent_us + scene.config().request_deadline_us;
}

// Followers of a deposed leader would send the client back to it for ever.
bool avoids(const Scene& scene, const Request& request, raft::NodeId node) {
  return scene.config().client_failover && request.silent == node && request.timeouts >= 2;
}

void send_answer(Scene& scene, const Request& request) {
  scene.push(scene.now_us() + scene.config().client_latency_us(request.at), Due::Kind::Answer,
             request.id - 1, request.attempts);
}

// True if a read that `node` answers now can rely on its leader's lease.
bool rests_on_lease(const Scene& scene, raft::NodeId node, member::ReadMode mode) {
  const raft::RawNode& core = scene.replica(node).member().node();
  const raft::NodeId leader = core.leader();
  if (mode == member::ReadMode::Serializable || leader == raft::kNone) return false;
  if (leader != node) return scene.config().of(leader).lease_reads;
  return (mode == member::ReadMode::Lease || scene.config().of(node).lease_reads) && core.has_lease();
}

// True if `node` reads by lease, but has had to ask a majority.
bool falls_back_on_majority(const Scene& scene, raft::NodeId node) {
  const member::Member& member = scene.replica(node).member();
  return scene.config().of(node).lease_reads && member.running() &&
         raft::oldest_read_round(member.node()).has_value();
}

bool awaits_index_from(const Scene& scene, const Request& read, raft::NodeId leader) {
  const member::Member& member = scene.replica(read.at).member();
  return member.running() && member.node().leader() == leader &&
         member.requests().read_index(read.ticket) == raft::Index();
}

}  // namespace

std::uint64_t session_start(const member::Member& member, Fixes fixes) {
  if (!fixes.has("sessions_expire")) return 0;
  return std::max<std::uint64_t>(member.node().commit().value(), 1);
}

base::Status Clients::check(const Command& command, const Wording& wording) const {
  const bool load = command.kind == Command::Kind::Load;
  kv::Command wanted{.key = command.key, .value = command.value};
  if (load) wanted.key += std::to_string(command.load.keys);
  if (auto status = kv::check(wanted); !status) return status;
  if (command.expected.size() > kv::kMaxValueBytes)
    return base::Error{wording.say(frozen::kExpectedTooLong, "the expected value is too long")};
  if (!load) return check_requests_left(1, wording);
  const Load& asked = command.load;
  if (asked.open && asked.every_us == 0)
    return base::Error{wording.say(frozen::kOpenLoadWithoutPause,
                                   "every_us: expected 1 to {0} for an open load, got 0", kMaxJumpUs)};
  if (const std::int64_t bytes = std::int64_t{asked.count} * asked.value_bytes; bytes > kMaxLoadBytes)
    return base::Error{
        base::text("count times value_bytes: expected at most ", kMaxLoadBytes, ", got ", bytes)};
  return check_requests_left(asked.count, wording);
}

base::Status Clients::check_requests_left(std::size_t wanted, const Wording& wording) const {
  std::size_t made = requests_.size();
  for (const LoadState& load : loads_) made += load.command.load.count - load.asked;
  if (made + wanted <= kMaxRequests) return {};
  return base::Error{wording.say(frozen::kTooManyRequests,
                                 "expected at most {0} requests in a world, got {1} after {2}",
                                 kMaxRequests, wanted, made)};
}

void Clients::open(Scene& scene, const Command& command, std::uint32_t load, std::uint32_t client) {
  Request request;
  request.id = requests_.size() + 1;
  request.load = load;
  request.client = client;
  request.mode = command.mode;
  request.no_session = command.no_session;
  kv::Command& wanted = request.command;
  // One session per request: several requests may be open at once, and each is applied once.
  wanted.client = client_of(request.id);
  wanted.sequence = 1;
  wanted.key = command.key;
  switch (command.kind) {
    case Command::Kind::Delete:
      request.kind = Request::Kind::Delete;
      wanted.kind = kv::Command::Kind::Delete;
      break;
    case Command::Kind::Read:
      request.kind = Request::Kind::Read;
      break;
    case Command::Kind::Swap:
      request.kind = Request::Kind::Swap;
      wanted.kind = kv::Command::Kind::Transaction;
      wanted.key.clear();
      wanted.compares.push_back({.key = command.key, .value = command.expected});
      wanted.then.push_back({.key = command.key, .value = command.value});
      break;
    default:
      if (command.fence.empty()) {
        wanted.value = command.value;
        break;
      }
      wanted.kind = kv::Command::Kind::Transaction;
      wanted.key.clear();
      wanted.compares.push_back(
          {.key = command.fence, .target = kv::Compare::Target::ModRevision, .number = command.token});
      wanted.then.push_back({.key = command.key, .value = command.value});
      break;
  }
  request.target = command.node;
  request.sent_us = scene.now_us();
  if (scene.checkers() != nullptr) scene.checkers()->asked(request);
  const raft::NodeId first = command.node == raft::kNone ? leader_guess_ : command.node;
  ask(scene, requests_.append(std::move(request)), first, 0);
}

void Clients::begin_load(Scene& scene, const Command& command) {
  // The streams do not depend on loads with other keys, so removing one of those changes nothing here.
  base::Hasher identity;
  identity.add(command.key);
  identity.add(
      static_cast<std::uint64_t>(std::count_if(loads_.begin(), loads_.end(), [&](const LoadState& other) {
        return other.command.key == command.key;
      })));
  std::vector<Stream>& streams = loads_.emplace_back(LoadState{command}).streams;
  const std::uint64_t load = loads_.size();
  // Clients start at different times.
  const std::uint32_t beginners =
      command.load.open ? 1 : std::min(command.load.clients, command.load.count);
  for (std::uint32_t i = 0; i < beginners; ++i) {
    Dice dice = scene.random(streams.emplace_back(StreamKind::Client, identity.digest(), i));
    scene.push(scene.now_us() + dice.between(0, command.load.every_us), Due::Kind::Load, load, i);
  }
}

void Clients::on_load(Scene& scene, const Due& due) {
  const auto load = static_cast<std::uint32_t>(due.subject);
  const auto client = static_cast<std::uint32_t>(due.number);
  LoadState& state = loads_[load - 1];
  const Load& wanted = state.command.load;
  if (state.asked == wanted.count) return;
  ++state.asked;
  Dice dice = scene.random(state.streams[client]);
  Command command = state.command;
  command.kind = dice.chance(wanted.reads_per_million) ? Command::Kind::Read : Command::Kind::Put;
  command.key += std::to_string(dice.below(wanted.keys));
  command.value = std::to_string(requests_.size() + 1);
  if (command.value.size() < wanted.value_bytes) command.value.resize(wanted.value_bytes, '.');
  if (wanted.open) {
    scene.push(scene.now_us() + 1 + dice.exponential(wanted.every_us), Due::Kind::Load, load, client);
  }
  open(scene, command, load, client);
}

// A closed-loop client pauses, then sends its next request.
void Clients::go_on_with_load(Scene& scene, const Request& request) const {
  if (request.load == 0) return;
  const Load& load = loads_[request.load - 1].command.load;
  if (!load.open) scene.push(scene.now_us() + load.every_us, Due::Kind::Load, request.load, request.client);
}

void Clients::ask(Scene& scene, Request& request, raft::NodeId node, TimeUs pause_us) {
  ++request.attempts;
  request.at = node;
  request.read_in_start = 0;
  scene.tell(Event::Kind::RequestSent, node).request = request.id;
  request.asked_us = scene.now_us() + pause_us;
  scene.push(request.asked_us + scene.config().client_latency_us(node), Due::Kind::Ask, request.id - 1,
             request.attempts);
  const TimeUs patience_ends_us = request.asked_us + scene.config().request_timeout_us;
  scene.push(std::min(patience_ends_us, deadline_us(scene, request)), Due::Kind::Timeout, request.id - 1,
             request.attempts);
}

const Request* Clients::arrived(const Due& due) const {
  const Request& request = requests_[due.subject];
  const bool waits = request.state == RequestState::Waiting && request.attempts == due.number;
  return waits ? &request : nullptr;
}

void Clients::take(Scene& scene, const Due& due, Replica& replica) {
  Request& request = requests_.edit(due.subject);
  request.read_in_start = replica.start;
  request.redirected_to = replica.member().node().leader();
  if (request.is_read()) {
    const std::string& key = request.command.key;
    request.ticket = replica.member().read(request.mode, {.from = key, .to = kv::key_end(key)});
    // note_answers() clears this if the read has to wait for a majority.
    if (!request.has_answer())
      request.by_lease =
          scene.config().of(request.at).lease_reads || rests_on_lease(scene, request.at, request.mode);
    reading_[{request.at, request.ticket}] = due.subject;
    return;
  }
  kv::Command command = request.command;
  if (request.no_session) command.client = client_of(request.id) + bits_of_attempt(request.attempts);
  if (command.since == 0 || request.no_session)
    command.since = session_start(replica.member(), scene.config().fixes());
  const raft::Refusal refusal = replica.member().propose(command);
  if (refusal == raft::Refusal::None) {
    request.command.since = command.since;
    return;
  }
  request.refusal = refusal;
  send_answer(scene, request);
}

// Only refusals and commits are answered. The request holds the details of a refusal.
void Clients::on_answer(Scene& scene, const Due& due) {
  if (requests_[due.subject].state != RequestState::Waiting) return;
  Request& request = requests_.edit(due.subject);
  if (request.has_answer()) {
    leader_guess_ = request.answered_by;
    finish(scene, request, RequestState::Committed);
    return;
  }
  if (request.has_expired) return finish(scene, request, RequestState::Unknown);
  if (request.attempts != due.number) return;
  Event& event = scene.tell(Event::Kind::RequestRefused, request.at);
  event.request = request.id;
  event.refusal = request.refusal;
  // A redirect is followed at once (§8), unless members that have left keep naming each other.
  if (request.refusal == raft::Refusal::NotLeader && scene.is_member(request.redirected_to) &&
      !avoids(scene, request, request.redirected_to) && request.redirects < scene.size() &&
      scene.now_us() < deadline_us(scene, request)) {
    ++request.redirects;
    return ask(scene, request, request.redirected_to, 0);
  }
  try_again(scene, request);
}

void Clients::on_timeout(Scene& scene, const Due& due) {
  if (arrived(due) == nullptr) return;
  Request& request = requests_.edit(due.subject);
  // Otherwise the deadline passed in the pause before the attempt.
  if (scene.now_us() >= request.asked_us) note_timeout(scene, request);
  try_again(scene, request);
}

void Clients::note_timeout(Scene& scene, Request& request) {
  scene.tell(Event::Kind::RequestTimedOut, request.at).request = request.id;
  request.in_doubt = true;
  request.timeouts = std::exchange(request.silent, request.at) == request.at ? request.timeouts + 1 : 1;
  scene.count(Fault::LateAnswer);
}

std::optional<ClientMessage> Clients::in_flight(const Scene& scene, const Due& due) const {
  if (due.kind != Due::Kind::Ask && due.kind != Due::Kind::Answer) return std::nullopt;
  const Request& request = requests_[due.subject];
  const bool is_reply = due.kind == Due::Kind::Answer;
  const bool is_awaited = request.attempts == due.number || (is_reply && request.has_answer());
  const bool has_left = due.time_us - scene.config().client_latency_us(request.at) <= scene.now_us();
  if (request.state != RequestState::Waiting || !is_awaited || !has_left) return std::nullopt;
  return ClientMessage{request.id, is_reply};
}

void Clients::lose_reply(std::uint64_t id) {
  Request& request = requests_.edit(static_cast<std::size_t>(id - 1));
  request.answered_by = raft::kNone;
  request.has_expired = false;
}

void Clients::retry_now(Scene& scene, std::uint64_t id) {
  Request& request = requests_.edit(static_cast<std::size_t>(id - 1));
  if (scene.now_us() < request.asked_us) {
    --request.attempts;  // it has not left
    return ask(scene, request, request.at, 0);
  }
  note_timeout(scene, request);
  try_again(scene, request, false);
}

void Clients::try_again(Scene& scene, Request& request, bool backs_off) {
  const std::size_t members = scene.size();
  request.redirects = 0;
  const raft::NodeId neighbour(request.at.value() % members + 1);
  if (scene.now_us() >= deadline_us(scene, request)) {
    // The next request starts with the member that this one would have asked next.
    if (request.target == raft::kNone) {
      leader_guess_ = scene.now_us() >= request.asked_us ? neighbour : request.at;
    }
    // An unanswered attempt may be in a log and may still commit.
    finish(scene, request, request.in_doubt ? RequestState::Unknown : RequestState::Refused);
    return;
  }
  raft::NodeId next = request.target;
  if (next == raft::kNone) {
    const Replica& asked = scene.replica(request.at);
    const raft::NodeId hint =
        asked.process == ProcessState::Running ? asked.member().node().leader() : raft::kNone;
    // Members that have left may take each other for the leader, so all members get a turn after one hint.
    const bool useful = hint != raft::kNone && hint != request.at && request.turns_left == 0 &&
                        !avoids(scene, request, hint);
    next = useful ? hint : neighbour;
    if (useful) {
      request.turns_left = static_cast<std::uint32_t>(members - 1);
    } else if (request.turns_left > 0) {
      --request.turns_left;
    }
  }
  ask(scene, request, next, backs_off ? retry_pause(request.attempts) : 0);
}

std::size_t Clients::requests_in(RequestState state) const {
  if (state != RequestState::Waiting) return ended_requests_[static_cast<std::size_t>(state)];
  return requests_.size() - std::accumulate(ended_requests_.begin(), ended_requests_.end(), std::size_t{0});
}

void Clients::finish(Scene& scene, Request& request, RequestState state) {
  request.state = state;
  ++ended_requests_[static_cast<std::size_t>(state)];
  request.done_us = scene.now_us();
  request.done_event = scene.moment();
  const bool answered = state == RequestState::Committed;
  Event& event = scene.tell(Event::Kind::RequestDone, answered ? request.answered_by : request.at);
  event.request = request.id;
  event.request_state = state;
  const Wording& wording = scene.wording();
  if (answered && request.is_read()) event.text = wording.result_of(request);
  if (answered && request.is_conditional() && !request.succeeded) {
    event.text = request.kind == Request::Kind::Swap
                     ? wording.say(frozen::kSwapFailed, "the value is not the expected one")
                     : wording.say(frozen::kTokenTooOld, "its fencing token is out of date");
  }
  if (answered) event.detail = digest_of_reply(request);
  if (answered && scene.checkers() != nullptr) {
    scene.checkers()->answered(request, scene.now_us(), scene.moment());
  }
  go_on_with_load(scene, request);
}

// The reply to a write, or to a read that must see all writes, leaves once the store has applied everything so far.
void Clients::send_result(Scene& scene, const Request& request) {
  const auto found = applying_.find(request.at);
  if (found == applying_.end() || found->second.idle_us <= scene.now_us() || !request.is_linearizable())
    return send_answer(scene, request);
  ApplyQueue& queue = found->second;
  const auto is_waiting = [&](const auto& reply) { return reply.first > scene.now_us(); };
  queue.replies.erase(queue.replies.begin(),
                      std::find_if(queue.replies.begin(), queue.replies.end(), is_waiting));
  queue.replies.emplace_back(queue.idle_us, request.id - 1);
  // It belongs to no attempt, so it is not taken for a refusal if the member crashes first.
  scene.push(queue.idle_us + scene.config().client_latency_us(request.at), Due::Kind::Answer,
             request.id - 1, 0);
}

void Clients::note_applied(Scene& scene, raft::NodeId node, const std::vector<member::Applied>& applied) {
  for (const member::Applied& done : applied) {
    if (takes_time_to_apply(scene.config(), node))
      applying_.try_emplace(node, ApplyQueue{{StreamKind::Apply, node.value()}})
          .first->second.add_write(scene, node);
    if (done.command.client < client_of(1)) continue;  // of an earlier run
    constexpr std::uint64_t kRequest = (std::uint64_t{1} << kRequestBits) - 1;
    const std::uint64_t position = (done.command.client - client_of(1)) & kRequest;
    if (position >= requests_.size()) continue;
    const Request& waiting = requests_[position];
    if (waiting.state != RequestState::Waiting || waiting.has_answer()) continue;
    Request& request = requests_.edit(position);
    if (!done.outcome.repeated) request.applied_as = done.id.index;
    // The member that received the request answers once it has applied it, unless it restarted before reading it.
    if (request.at != node || request.read_in_start != scene.replica(node).start) continue;
    if (done.outcome.refusal == kv::Refusal::SessionExpired) {
      request.has_expired = true;
      send_answer(scene, request);
      continue;
    }
    request.command.client = done.command.client;  // the attempt that was taken
    request.index = done.id.index;
    request.revision = done.outcome.revision;
    request.succeeded = done.outcome.succeeded;
    request.answered_by = node;
    send_result(scene, request);
  }
}

void Clients::note_answers(Scene& scene, raft::NodeId node, const std::vector<member::Answer>& answers) {
  // The majority that confirms a read also gives the leader a lease, so the answer comes too late to tell them apart.
  if (reading_.empty()) {
    without_lease_.clear();
  } else if (falls_back_on_majority(scene, node)) {
    for (const auto& read : raft::unconfirmed_forwarded_reads(scene.replica(node).member().node()))
      without_lease_.insert(read);
    for (const auto& waiting : reading_) {
      const auto position = static_cast<std::size_t>(waiting.second);
      const Request& read = requests_[position];
      // A forwarded read may still be on its way while the leader confirms another one.
      const bool has_arrived = read.at == node || reading_.size() == 1;
      if (read.by_lease && has_arrived && awaits_index_from(scene, read, node))
        requests_.edit(position).by_lease = false;
    }
  }
  for (const member::Answer& answer : answers) {
    const auto found = reading_.find({node, answer.ticket});
    if (found == reading_.end()) continue;
    Request& request = requests_.edit(static_cast<std::size_t>(found->second));
    reading_.erase(found);
    const bool current = request.at == node && request.ticket == answer.ticket;
    if (request.state != RequestState::Waiting || !current || request.has_answer()) continue;
    if (answer.end == member::RequestEnd::Committed) {
      request.index = answer.applied;
      request.revision = answer.result.revision;
      request.answered_by = node;
      request.by_lease = request.by_lease && rests_on_lease(scene, node, request.mode) &&
                         !without_lease_.contains({node, answer.context});
      request.found = !answer.result.found.empty();
      if (request.found) {
        request.value = answer.result.found.front().value;
        request.version = answer.result.found.front().version;
      }
      send_result(scene, request);
    } else {
      request.refusal = answer.refusal;
      send_answer(scene, request);
    }
  }
}

void Clients::forget_work(raft::NodeId node, TimeUs now_us) {
  reading_.erase(reading_.lower_bound({node, 0}), reading_.lower_bound({node + 1, 0}));
  const auto found = applying_.find(node);
  if (found == applying_.end()) return;
  found->second.idle_us = found->second.next_commit_us = now_us;
  found->second.has_new_writes = false;
  found->second.writes_us.clear();
  for (const auto& [leaves_us, position] : std::exchange(found->second.replies, {})) {
    Request& request = requests_.edit(static_cast<std::size_t>(position));
    if (leaves_us > now_us && request.state == RequestState::Waiting) request.answered_by = raft::kNone;
  }
}

}  // namespace raftarium::sim
