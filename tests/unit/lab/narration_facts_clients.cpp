// Sentences about requests, and about reasons for refusing them.

#include <algorithm>
#include <optional>

#include "kv/command.h"
#include "narration_facts.h"
#include "sim/apply_queue.h"

namespace raftarium::lab::facts {

namespace {

using Kind = sim::Command::Kind;
using State = sim::RequestState;

// Returns the step's request whose description is in the line, or null.
const sim::Request* request_of(const Said& s) {
  for (const sim::Event& event : s.after.events()) {
    if (event.request == 0) continue;
    const sim::Request& request = s.after.requests()[event.request - 1];
    const std::string words = request_words(request).substr(0, 30);
    if (s.line.what.contains(words)) return &request;
  }
  return nullptr;
}

bool about(const Said& s, bool (*holds)(const Said&, const sim::Request&)) {
  const sim::Request* request = request_of(s);
  return request != nullptr && holds(s, *request);
}

// These two are about the request's next attempt.
bool is_due_then(const Said& s, const sim::Request& request) {
  return request.asked_us == s.after.now_us() + s.words.time.front();
}

bool is_due_too_late(const Said& s, const sim::Request& request) {
  return request.asked_us - request.sent_us > s.after.config().request_deadline_us;
}

// True if the request was committed as this entry, and the member that answered still has it, if it runs.
bool is_entry(const sim::World& world, const sim::Request& request, std::uint64_t index) {
  return request.index.value() == index && request.state == State::Committed &&
         (!world.member(request.answered_by).running() ||
          world.member(request.answered_by).node().last_index().value() >= index);
}

// True if the log of the member that answered has the write first at `index`. Where that log cannot tell, any index up
// to the answered one passes.
bool took_effect_as(const sim::World& world, const sim::Request& write, std::uint64_t index) {
  const member::Member& member = world.member(write.answered_by);
  if (!is_entry(world, write, write.index.value()) || index > write.index.value()) return false;
  if (write.attempts == 1 || write.no_session) return index == write.index.value();
  if (!member.running() || index < member.node().first_index().value() || !world.violations().empty())
    return true;
  const auto found = member.node().entries(member.node().first_index(), write.index + 1, raft::kNoLimit);
  const auto first = std::ranges::find_if(found.entries, [&](const raft::Entry& entry) {
    if (entry.type != raft::EntryType::Normal || entry.data.empty()) return false;
    const auto command = kv::decode(entry.data);
    return command.ok() && command->client == write.command.client;
  });
  return first != found.entries.end() && first->index.value() == index;
}

bool is_retry_without_session(const Said&, const sim::Request& r) { return r.no_session && r.attempts > 1; }

// True if the sentence's entry comes before the answered one, and has the same condition and write.
bool has_earlier_attempt(const Said& s, const sim::Request& r) {
  const raft::Index index(s.n());
  const auto found = s.after.member(r.answered_by).node().entries(index, index + 1, raft::kNoLimit);
  if (found.entries.empty()) return false;
  const auto command = kv::decode(found.entries.front().data);
  return index < r.index && command.ok() && command->compares == r.command.compares &&
         command->then == r.command.then;
}

bool is_local_read(const Said& s, const sim::Request& r) {
  return r.mode == member::ReadMode::Serializable && r.answered_by == s.who() && r.index.value() == s.n();
}

bool has_slow_store(const Said& s, const sim::Request& r) {
  return sim::takes_time_to_apply(s.after.config(), r.answered_by);
}

bool has_reply(const Said& s, const sim::Request& r) {
  if (r.answered_by != s.who()) return false;
  if (s.words.time.empty()) return r.done_us - r.sent_us < 50;
  return s.words.time.front() > 0 && std::abs(r.done_us - r.sent_us - s.words.time.front()) <= 500;
}

bool is_acknowledged_entry(const Said& s, const sim::Request& r) {
  return r.index.value() == s.n() && took_effect_as(s.after, r, s.n()) && has_reply(s, r);
}

bool is_acknowledged_retry(const Said& s, const sim::Request& r) {
  return s.n(0) < s.n(1) && r.index.value() == s.n(1) && took_effect_as(s.after, r, s.n(0)) &&
         has_reply(s, r);
}

bool is_linearizable_by_lease(const Said&, const sim::Request& r) {
  return r.by_lease && r.mode == member::ReadMode::Linearizable;
}

bool refused_with(const Said& s, raft::Refusal refusal) {
  return std::ranges::any_of(s.after.events(), [&](const sim::Event& event) {
    return event.kind == sim::Event::Kind::RequestRefused && event.refusal == refusal;
  });
}

// How long a member refuses to vote for others at least, by its settings. Also how long its own lease can last.
sim::TimeUs patience_us(const sim::World& world, NodeId node) {
  const sim::WorldConfig& own = world.config().of(node);
  return own.check_quorum ? (own.election_ticks - 1) * own.tick_us : 0;
}

// Voters that give up on the leader before its lease ends. The leader is the one that the answering member knows.
Nodes impatient(const Said& s, const sim::Request& request) {
  const raft::Status now = status(s.after, request.answered_by);
  const NodeId known = now.soft_state.leader;
  const NodeId leader = known == raft::kNone ? request.answered_by : known;
  Nodes found;
  if (!runs(s.after, leader)) return found;
  for (const NodeId node : status(s.after, leader).conf_state.voters) {
    if (patience_us(s.after, node) < patience_us(s.after, leader)) found.push_back(node);
  }
  return found;
}

// True if the sentence names these voters and times.
bool names_unsafe_lease(const Said& s, sim::TimeUs after_us) {
  const sim::Request* request = request_of(s);
  if (request == nullptr || !request->by_lease) return false;
  const Nodes& named = s.words.lists.front();
  sim::TimeUs least_us = s.words.time.front();
  for (const NodeId node : named) least_us = std::min(least_us, patience_us(s.after, node));
  return named == impatient(s, *request) && least_us == after_us && least_us < s.words.time.front();
}

// True if `write` was acknowledged before `read` was sent, and the read's answer is not what it wrote.
bool is_hidden_from(const sim::Request& read, const sim::Request& write) {
  if (write.is_read() || write.state != State::Committed || !write.succeeded) return false;
  if (write.key() != read.key() || write.done_us > read.sent_us) return false;
  return write.kind == sim::Request::Kind::Delete ? read.found
                                                  : !read.found || read.value != write.written();
}

// By the clients' histories alone: true if an acknowledged write came after all that can explain the answer.
bool misses_a_write(const sim::World& world, const sim::Request& read) {
  const auto explains = [&](const sim::Request& r) {
    if (r.is_read() || r.key() != read.key() || r.state == State::Refused || !r.succeeded) return false;
    return r.kind == sim::Request::Kind::Delete ? !read.found : read.found && r.written() == read.value;
  };
  const auto& all = world.requests();
  return std::ranges::any_of(all, [&](const sim::Request& write) {
    return is_hidden_from(read, write) && std::ranges::none_of(all, [&](const sim::Request& r) {
             return explains(r) &&
                    (r.state != State::Committed || r.no_session || r.done_us >= write.sent_us);
           });
  });
}

bool is_read_by_index(const Said& s, const sim::Request& r) {
  return !r.by_lease && r.mode != member::ReadMode::Serializable && r.index.value() == s.n();
}

// True if a write that was acknowledged before the read began is not among the entries that the read saw. After a
// violation, members may have different entries at one index.
bool is_stale(const sim::World& world, const sim::Request& read) {
  const auto& all = world.requests();
  return std::ranges::any_of(all, [&](const sim::Request& write) {
    return is_hidden_from(read, write) &&
           (read.index < write.effect_index() || !world.violations().empty());
  });
}

template <bool kByLease, bool kFound, bool kStale>
bool is_result(const Said& s) {
  const sim::Request* read = request_of(s);
  return read != nullptr && read->is_read() && read->state == State::Committed &&
         is_linearizable_by_lease(s, *read) == kByLease && read->found == kFound &&
         (!kFound || s.words.text.back() == sim::told(*read)) && (!kStale || is_stale(s.after, *read));
}

// The request that a client has made in this step.
const sim::Request& asked(const Said& s) { return s.after.requests().back(); }

bool asks_no_leader(const Said& s) {
  return s.who() == asked(s).at && runs(s.after, s.who()) && role(s.after, s.who()) != raft::Role::Leader;
}

bool reads_at_leader(const Said& s) {
  return asked(s).is_read() && asked(s).mode != member::ReadMode::Serializable &&
         role(s.after, asked(s).at) == raft::Role::Leader;
}

// The request that a client has made, or that the step's events are about.
const sim::Request& subject(const Said& s) {
  return s.line.request == 0 ? asked(s) : s.after.requests()[s.line.request - 1];
}

// Returns the request of the step that has the line's words and was sent at the sentence's time, or null.
const sim::Request* request_sent_then(const Said& s) {
  for (const sim::Event& event : s.after.events()) {
    const std::uint64_t id =
        event.command != nullptr ? std::max(event.command->request, event.command->reply) : event.request;
    if (id == 0 || id > s.after.requests().size()) continue;
    const sim::Request& request = s.after.requests()[id - 1];
    if (request.sent_us / 1000 == s.words.time.front() / 1000 &&
        s.line.what.contains(request_words(request).substr(0, 30)))
      return &request;
  }
  return nullptr;
}

bool is_overtaken_read(const Said& s) {
  const sim::Request* read = request_sent_then(s);
  const auto& all = s.after.requests();
  return read != nullptr && read->is_read() && std::ranges::any_of(all, [&](const sim::Request& write) {
           return write.state == State::Committed && write.done_us > read->sent_us &&
                  write.key() == read->key() &&
                  request_words(write).substr(0, 30) == s.words.text.front().substr(0, 30);
         });
}

bool leads_without_lease(const Said& s, NodeId node) {
  return runs(s.after, node) && role(s.after, node) == raft::Role::Leader &&
         !s.after.member(node).node().has_lease();
}

bool has_lease_run_out(const Said& s) {
  return leads_without_lease(s, s.who()) && s.past.leases.contains({s.who(), term(s.after, s.who())}) &&
         status(s.after, s.who()).lead_transferee == raft::kNone;
}

bool is_unaware_of_commit(const Said& s) {
  const raft::Status follower = status(s.after, s.who());
  return subject(s).is_read() && subject(s).is_linearizable() &&
         follower.hard_state.commit.value() < s.n() &&
         status(s.after, follower.soft_state.leader).hard_state.commit.value() >= s.n();
}

constexpr Sentence kClients[] = {
    {"That request was sent at {t}.", [](const Said& s) { return request_sent_then(s) != nullptr; }},
    {"That request was sent at {t}, before {*} was acknowledged.", is_overtaken_read},
    {"A local read is serializable, not linearizable.",
     [](const Said& s) {
       return subject(s).is_read() && subject(s).mode == member::ReadMode::Serializable;
     }},
    {"The read waits until {S} learns that entry {n} is committed.", is_unaware_of_commit},
    {"While its lease lasts, {S} serves a linearizable read without asking the others.",
     [](const Said& s) { return reads_at_leader(s) && s.after.member(s.who()).node().has_lease(); }},
    {"{S} has no lease, and the setting lease_reads is off.",
     [](const Said& s) {
       return leads_without_lease(s, s.who()) && !s.after.config().of(s.who()).lease_reads;
     }},
    {"{S} has no lease during a leadership transfer.",
     [](const Said& s) {
       return leads_without_lease(s, s.who()) && status(s.after, s.who()).lead_transferee != raft::kNone;
     }},
    {"{S} has no lease at present.", [](const Said& s) { return leads_without_lease(s, s.who()); }},
    {"{S}'s lease has run out: no majority has renewed it.", has_lease_run_out},
    {"The read needs a majority instead.",
     [](const Said& s) {
       return subject(s).is_read() && subject(s).is_linearizable() && leads_without_lease(s, s.line.node);
     }},
    {"A client asks {S} to {*}.",
     [](const Said& s) {
       const sim::Request& request = s.after.requests().back();
       return s.after.requests().size() == s.before.requests().size() + 1 && request.at == s.who() &&
              request.attempts == 1;
     }},
    {"{S} has redirected {*} to {S}.",
     [](const Said& s) {
       const auto& requests = s.after.requests();
       return std::ranges::any_of(requests, [&](const sim::Request& request) {
         if (request.redirects == 0 || request.at != s.who(1)) return false;
         const sim::Request& was = s.before.requests()[request.id - 1];
         return was.at == s.who() && was.refusal == raft::Refusal::NotLeader &&
                was.redirected_to == s.who(1);
       });
     }},
    {"Only the leader serves clients.",
     [](const Said& s) { return !s.after.config().uses(raft::DialectOption::ForwardRequests); }},
    {"A follower names the leader that it last heard from (§8).",
     [](const Said& s) { return s.line.what.contains(" has redirected "); }},
    // What the server that is asked will do.
    {"That server answers from its own state, and asks nobody.",
     [](const Said& s) { return asked(s).is_read() && asked(s).mode == member::ReadMode::Serializable; }},
    {"{S} is not the leader.", asks_no_leader},
    {"{S} is not the leader, so it needs a leader's commit index first.",
     [](const Said& s) {
       return asks_no_leader(s) && asked(s).is_read() && asked(s).mode != member::ReadMode::Serializable &&
              s.after.config().uses(raft::DialectOption::ForwardRequests);
     }},
    {"A leader appends each write to its log, and sends it to the followers.",
     [](const Said& s) {
       const raft::Status leader = status(s.after, asked(s).at);
       return !asked(s).is_read() && leader.soft_state.role == raft::Role::Leader &&
              leader.lead_transferee == raft::kNone;
     }},
    {"{S} has committed nothing in its term, so the read waits for its first commit (§8).",
     [](const Said& s) {
       const raft::HardState now = status(s.after, s.who()).hard_state;
       return s.who() == asked(s).at && reads_at_leader(s) &&
              term_at(s.after, s.who(), now.commit.value()) < now.term;
     }},
    {"Before a leader answers a linearizable read, a majority must confirm that it still leads.",
     [](const Said& s) {
       return reads_at_leader(s) && !s.after.config().of(asked(s).at).lease_reads &&
              !s.after.config().bugs.contains(raft::Bug::ReadWithoutQuorum);
     }},
    {"The client has no time left to retry {*}.", [](const Said& s) { return about(s, is_due_too_late); }},
    {"Its deadline comes before the end of its backoff of {t}.",
     [](const Said& s) { return about(s, is_due_then); }},
    {"The client will retry {*} at {S} in {t}.",
     [](const Said& s) {
       return about(s, [](const Said& said, const sim::Request& request) {
         return request.attempts > 1 && request.at == said.who() && request.state == State::Waiting &&
                is_due_then(said, request) && !is_due_too_late(said, request);
       });
     }},
    {"A read changes nothing, so it is safe to retry.",
     [](const Said& s) {
       return about(s, [](const Said&, const sim::Request& request) { return request.is_read(); });
     }},
    {"It has no session: if an earlier attempt takes effect as well, it takes effect twice.",
     [](const Said& s) {
       return about(s, [](const Said&, const sim::Request& r) {
         return r.no_session && !r.is_read() && r.kind != sim::Request::Kind::Swap;
       });
     }},
    {"It has no session: if an earlier attempt takes effect, the store may reject the retry.",
     [](const Said& s) {
       return about(s, [](const Said&, const sim::Request& r) {
         return r.no_session && r.kind == sim::Request::Kind::Swap;
       });
     }},
    {"Same session and sequence number: it takes effect at most once, however often it is sent.",
     [](const Said& s) {
       return about(s, [](const Said&, const sim::Request& r) { return !r.no_session && !r.is_read(); });
     }},
    {"{S} has rejected {*}.",
     [](const Said& s) {
       return about(s, [](const Said& said, const sim::Request& r) {
         return r.refusal != raft::Refusal::None && said.line.node == said.who();
       });
     }},
    {"It knew of no leader when the request arrived.",
     [](const Said& s) { return refused_with(s, raft::Refusal::NoLeader); }},
    {"A leadership transfer was in progress.",
     [](const Said& s) { return refused_with(s, raft::Refusal::LeaderTransferring); }},
    {"The request would have exceeded its limit on the size of uncommitted entries.",
     [](const Said& s) { return refused_with(s, raft::Refusal::UncommittedLimit); }},
    {"It was not in the configuration that it knew.",
     [](const Said& s) { return refused_with(s, raft::Refusal::NotMember); }},
    {"The client gets no reply from {S} to {*}.",
     [](const Said& s) {
       return about(
           s, [](const Said&, const sim::Request& r) { return r.in_doubt && r.state != State::Committed; });
     }},
    {"The client cannot know whether the write took effect.",
     [](const Said& s) {
       return about(s, [](const Said&, const sim::Request& r) { return r.in_doubt && !r.is_read(); });
     }},
    {"The client's {*} is served from the lease, and returns {*}.", is_result<true, true, false>},
    {"The client's {*} is served from the lease, and finds no value.", is_result<true, false, false>},
    {"The client's read {*} returns {*}.", is_result<false, true, false>},
    {"The client's read {*} finds no value.", is_result<false, false, false>},
    {"Stale read: the client's {*} is served from the lease, and returns {*}.",
     is_result<true, true, true>},
    {"Stale read: the client's {*} is served from the lease, and finds no value.",
     is_result<true, false, true>},
    {"Stale read: the client's read {*} returns {*}.", is_result<false, true, true>},
    {"Stale read: the client's read {*} finds no value.", is_result<false, false, true>},
    {"The setting lease_reads replaces ReadIndex with the lease.",
     [](const Said& s) {
       const Nodes all = s.after.members();
       return about(s, is_linearizable_by_lease) &&
              std::ranges::any_of(all, [&](NodeId node) { return s.after.config().of(node).lease_reads; });
     }},
    {"{S} has not applied any entry, so the result may be stale.",
     [](const Said& s) {
       return about(s, [](const Said& said, const sim::Request& r) {
         return r.mode == member::ReadMode::Serializable && r.answered_by == said.who() &&
                r.index.is_zero();
       });
     }},
    {"{S} answers from its own state, which is stale.",
     [](const Said& s) {
       return about(s, [](const Said& said, const sim::Request& r) {
         return r.mode == member::ReadMode::Serializable && r.answered_by == said.who() &&
                r.index < r.floor;
       });
     }},
    {"This is {S}'s local state at index {n}, which may be stale.",
     [](const Said& s) { return about(s, is_local_read) && !about(s, has_slow_store); }},
    {"{S} answers from the entries that it knows to be committed, through index {n}, so the result may be stale.",
     [](const Said& s) { return about(s, is_local_read); }},
    {"In this model, a local read also sees writes that are still being applied.",
     [](const Said& s) { return about(s, has_slow_store); }},
    {"The leader relies on its lease, and therefore on the clocks, for a linearizable read: {S} serves the read at "
     "index {n}.",
     [](const Said& s) {
       return about(s, [](const Said& said, const sim::Request& r) {
         return r.by_lease && r.answered_by == said.who() && r.index.value() == said.n() &&
                impatient(said, r).empty();
       });
     }},
    {"The leader relies on its lease for a linearizable read: {S} serves the read at index {n}.",
     [](const Said& s) {
       return about(s, [](const Said& said, const sim::Request& r) {
         return r.by_lease && r.answered_by == said.who() && r.index.value() == said.n();
       });
     }},
    {"That lease is not safe: it lasts up to {t}, and {S&} may vote for another leader after {t}.",
     [](const Said& s) { return names_unsafe_lease(s, s.words.time.back()); }},
    {"That lease is not safe: it lasts up to {t}, and {S&} may vote for another leader at any time.",
     [](const Said& s) { return names_unsafe_lease(s, 0); }},
    {"A majority confirmed the leader after the read arrived, so the read is linearizable (ReadIndex). Index {n} "
     "covers every write that was acknowledged before the read began.",
     [](const Said& s) {
       return about(s, [](const Said& said, const sim::Request& r) {
         return is_read_by_index(said, r) && r.index >= r.floor && !misses_a_write(said.after, r) &&
                !said.after.config().bugs.contains(raft::Bug::ReadWithoutQuorum);
       });
     }},
    {"{S} serves the read at index {n}, although the leader has not confirmed that it still leads.",
     [](const Said& s) {
       return s.after.config().bugs.contains(raft::Bug::ReadWithoutQuorum) && about(s, is_read_by_index);
     }},
    {"{S} serves the read at index {n} (ReadIndex), which guarantees nothing after a violation.",
     [](const Said& s) { return !s.after.violations().empty() && about(s, is_read_by_index); }},
    {"The result misses {*}, which was acknowledged before the read began.",
     [](const Said& s) {
       return about(s, [](const Said& said, const sim::Request& read) {
         const auto& all = said.after.requests();
         return std::ranges::any_of(all, [&](const sim::Request& write) {
           return is_hidden_from(read, write) &&
                  request_words(write).substr(0, 30) == said.words.text.front().substr(0, 30);
         });
       });
     }},
    {"The client's {*} is rejected by the store.",
     [](const Said& s) {
       return about(s, [](const Said&, const sim::Request& r) {
         return r.state == State::Committed && !r.succeeded && r.is_conditional();
       });
     }},
    {"The key did not have the expected value when entry {n} was applied.",
     [](const Said& s) {
       return about(s, [](const Said& said, const sim::Request& r) {
         return r.kind == sim::Request::Kind::Swap && took_effect_as(said.after, r, said.n());
       });
     }},
    {"That entry is a retry without a session: an earlier attempt took effect as entry {n}.",
     [](const Said& s) { return about(s, is_retry_without_session) && about(s, has_earlier_attempt); }},
    {"That entry is a retry without a session, so an earlier attempt may have taken effect.",
     [](const Said& s) { return about(s, is_retry_without_session); }},
    {"Its fencing token was out of date when entry {n} was applied.",
     [](const Said& s) {
       return about(s, [](const Said& said, const sim::Request& r) {
         return r.kind == sim::Request::Kind::Put && took_effect_as(said.after, r, said.n());
       });
     }},
    {"The client's {*} is acknowledged.",
     [](const Said& s) {
       return about(s, [](const Said&, const sim::Request& r) {
         return r.state == State::Committed && r.succeeded && !r.is_read();
       });
     }},
    {"It is entry {n} of the log; {S} has applied it, and the client has the reply after {t}.",
     [](const Said& s) { return about(s, is_acknowledged_entry); }},
    {"It took effect as entry {n} of the log. Entry {n} is a retry that changed nothing; {S} has applied it, and the "
     "client has the reply after {t}.",
     [](const Said& s) { return about(s, is_acknowledged_retry); }},
    {"It is entry {n} of the log; {S} has applied it, and the client has the reply.",
     [](const Said& s) { return about(s, is_acknowledged_entry); }},
    {"It took effect as entry {n} of the log. Entry {n} is a retry that changed nothing; {S} has applied it, and the "
     "client has the reply.",
     [](const Said& s) { return about(s, is_acknowledged_retry); }},
    {"The client gives up on {*}.",
     [](const Said& s) {
       return about(s, [](const Said& said, const sim::Request& r) {
         return (r.state == State::Refused || r.state == State::Unknown) &&
                said.after.now_us() - r.sent_us >= said.after.config().request_deadline_us;
       });
     }},
    {"The session of {*} has expired.",
     [](const Said& s) {
       return about(s, [](const Said&, const sim::Request& r) { return r.has_expired; });
     }},
    {"The store rejects it, because it no longer knows whether an earlier attempt took effect.",
     [](const Said& s) {
       return about(
           s, [](const Said&, const sim::Request& r) { return r.state == State::Unknown && !r.is_read(); });
     }},
    {"Every attempt was rejected, so it had no effect.",
     [](const Said& s) {
       return about(s, [](const Said&, const sim::Request& r) { return !r.in_doubt && r.index.is_zero(); });
     }},
    {"No reply arrived in time.",
     [](const Said& s) {
       return about(s, [](const Said&, const sim::Request& r) {
         return r.is_read() && r.state == sim::RequestState::Unknown;
       });
     }},
    {"The outcome is unknown: it may have taken effect, or may still take effect.",
     [](const Said& s) {
       return about(s, [](const Said&, const sim::Request& r) { return r.in_doubt && !r.is_read(); });
     }},
    {"{*} begin to send {n} {*}, without waiting for replies.",
     [](const Said& s) { return acted(s.after, Kind::Load); }},
    {"{n} {*} to send {n} {*}, each after the previous reply.",
     [](const Said& s) { return acted(s.after, Kind::Load); }},
    {"One every {t} on average; {%} are reads ({*}).",
     [](const Said& s) {
       const sim::Load& load = s.after.events().front().command->load;
       return load.open && load.every_us == s.words.time.front() &&
              load.reads_per_million == static_cast<std::uint64_t>(s.words.part.front());
     }},
    {"A client pauses for {t} after each reply; {%} are reads ({*}).",
     [](const Said& s) {
       const sim::Load& load = s.after.events().front().command->load;
       return !load.open && load.every_us == s.words.time.front() &&
              load.reads_per_million == static_cast<std::uint64_t>(s.words.part.front());
     }},
};

}  // namespace

std::span<const Sentence> of_clients() { return kClients; }

}  // namespace raftarium::lab::facts
