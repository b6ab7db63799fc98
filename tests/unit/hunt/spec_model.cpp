#include "spec_model.h"

#include <algorithm>
#include <cstring>

#include "base/check.h"
#include "base/hash.h"

namespace raftarium::hunt {

namespace {

using Byte = std::uint8_t;
constexpr Byte kServers = 3;
constexpr Byte kNil = 3;
enum SpecRole : Byte { kFollower, kCandidate, kLeader };
enum SpecType : Byte { kVoteRequest, kVoteResponse, kAppendRequest, kAppendResponse };

struct SpecEntry {
  Byte term = 0;  // 0: none
  Byte value = 0;
};

struct SpecMessage {
  Byte type = 0;
  Byte term = 0;
  Byte index = 0;     // last log index, previous index, or match index
  Byte log_term = 0;  // or 1 for "granted" and "success"
  SpecEntry entry{};
  Byte commit = 0;
  Byte unused = 0;
  Byte source = 0;
  Byte dest = 0;
  Byte count = 0;  // still to be received; a message with 0 stays in the bag
  Byte padding = 0;
};

struct SpecServer {
  Byte term = 1;
  Byte role = kFollower;
  Byte commit = 0;
  Byte length = 0;
  SpecEntry log[2]{};
  Byte voted_for = kNil;
  Byte granted[kServers]{};
  Byte next[kServers]{1, 1, 1};
  Byte match[kServers]{};
  Byte pending[kServers]{};
  Byte padding[3]{};

  Byte term_at(int index) const { return index > 0 ? log[index - 1].term : 0; }
};

struct SpecState {
  SpecServer servers[kServers]{};
  Byte elections = 0;
  Byte restarts = 0;
  Byte requested = 0;  // a bit for each value
  Byte size = 0;
  SpecMessage messages[48]{};

  std::size_t bytes() const { return sizeof(servers) + 4 + size * sizeof(SpecMessage); }
  // Returns false if it is in the bag and may be sent only once.
  bool send(SpecMessage message, bool once) {
    for (SpecMessage* known = messages; known < messages + size; ++known) {
      message.count = known->count;
      if (std::memcmp(known, &message, sizeof(message)) != 0) continue;
      ++known->count;
      return !once;
    }
    CHECK(size < std::size(messages), "the bag is full");
    message.count = 1;
    messages[size++] = message;
    return true;
  }
};

std::uint64_t first_word(const void* bytes) {
  std::uint64_t word = 0;
  std::memcpy(&word, bytes, sizeof(word));
  return word;
}

// The hash with server i called name[i]. As the specification's VIEW, it leaves out the counters and the requests.
std::uint64_t hash_as(const SpecState& state, const Byte* name) {
  std::uint64_t sum = 0;
  for (Byte i = 0; i < kServers; ++i) {
    const SpecServer& server = state.servers[i];
    std::uint64_t of_peers = 0;
    for (Byte j = 0; j < kServers; ++j) {
      const int of_peer =
          server.granted[j] | server.pending[j] << 1 | server.next[j] << 4 | server.match[j] << 8;
      of_peers |= static_cast<std::uint64_t>(of_peer) << (16U * name[j]);
    }
    const std::uint64_t vote = server.voted_for == kNil ? kNil : name[server.voted_for];
    base::Hasher hasher;
    hasher.add(first_word(&server));
    hasher.add(of_peers | vote << 48U | std::uint64_t{name[i]} << 56U);
    sum += hasher.digest();
  }
  for (const SpecMessage* message = state.messages; message < state.messages + state.size; ++message) {
    base::Hasher hasher;
    hasher.add(first_word(message),
               std::uint64_t{message->count} << 8U | name[message->source] * 4U | name[message->dest]);
    sum += hasher.digest();
  }
  return sum;
}

// The actions of the specification's Next, under their names there.
class SpecActions {
 public:
  SpecActions(const SpecModel::Bounds& bounds, const SpecState& now, Successors& out)
      : bounds_(bounds), now_(now), out_(out) {}

  void add(const SpecState& next) {
    static constexpr Byte kNamings[][kServers] = {{0, 1, 2}, {0, 2, 1}, {1, 0, 2},
                                                  {1, 2, 0}, {2, 0, 1}, {2, 1, 0}};
    std::uint64_t least = hash_as(next, kNamings[0]);
    for (std::size_t i = 1; bounds_.symmetry && i < std::size(kNamings); ++i)
      least = std::min(least, hash_as(next, kNamings[i]));
    std::vector<std::uint32_t>& words = out_.scratch();
    words.resize(next.bytes() / sizeof(std::uint32_t));
    std::memcpy(words.data(), &next, next.bytes());
    // The least of several hashes is no longer evenly spread.
    base::Hasher mixed;
    mixed.add(least);
    out_.add(0, words, mixed.digest());
  }

  void all() {
    for (Byte i = 0; i < kServers; ++i) restart(i);
    for (Byte i = 0; i < kServers; ++i) request_vote(i);
    for (Byte i = 0; i < kServers; ++i) {
      become_leader(i);
      if (now_.servers[i].role != kLeader) continue;
      for (Byte value = 0; value < bounds_.values; ++value) client_request(i, value);
      advance_commit_index(i);
      for (Byte j = 0; j < kServers; ++j) append_entries(i, j);
    }
    for (Byte at = 0; at < now_.size; ++at) receive(at);
  }

 private:
  void restart(Byte i) {
    if (now_.restarts >= bounds_.restarts) return;
    SpecState next = now_;
    const SpecServer& was = now_.servers[i];
    next.servers[i] = {.term = was.term,
                       .length = was.length,
                       .log = {was.log[0], was.log[1]},
                       .voted_for = was.voted_for};
    ++next.restarts;
    add(next);
  }

  void request_vote(Byte i) {
    if (now_.elections >= bounds_.elections || now_.servers[i].role == kLeader) return;
    SpecState next = now_;
    SpecServer& server = next.servers[i];
    server.role = kCandidate;
    ++server.term;
    server.voted_for = i;
    ++next.elections;
    for (Byte j = 0; j < kServers; ++j) {
      server.granted[j] = j == i ? 1 : 0;
      const SpecMessage request{
          kVoteRequest, server.term, server.length, server.term_at(server.length), {}, 0, 0, i, j};
      if (j != i && !next.send(request, true)) return;
    }
    add(next);
  }

  void become_leader(Byte i) {
    const SpecServer& was = now_.servers[i];
    if (was.role != kCandidate || was.granted[0] + was.granted[1] + was.granted[2] < 2) return;
    SpecState next = now_;
    SpecServer& server = next.servers[i];
    server.role = kLeader;
    std::fill_n(server.next, kServers, server.length + 1);
    std::fill_n(server.match, kServers, 0);
    std::fill_n(server.pending, kServers, 0);
    add(next);
  }

  void client_request(Byte i, Byte value) {
    if ((now_.requested >> value & 1) != 0) return;
    SpecState next = now_;
    SpecServer& server = next.servers[i];
    server.log[server.length++] = {server.term, value};
    next.requested = static_cast<Byte>(next.requested | 1 << value);
    add(next);
  }

  void advance_commit_index(Byte i) {
    const SpecServer& server = now_.servers[i];
    const Byte agreed = std::min(
        server.length, std::max(server.match[(i + 1) % kServers], server.match[(i + 2) % kServers]));
    if (agreed <= server.commit || server.term_at(agreed) != server.term) return;
    SpecState next = now_;
    next.servers[i].commit = agreed;
    add(next);
  }

  void append_entries(Byte i, Byte j) {
    const SpecServer& server = now_.servers[i];
    if (i == j || server.pending[j] != 0) return;
    const auto previous = static_cast<Byte>(server.next[j] - 1);
    const Byte last = std::min(server.length, server.next[j]);
    const SpecEntry entry = last > previous ? server.log[previous] : SpecEntry{};
    SpecState next = now_;
    next.servers[i].pending[j] = 1;
    const SpecMessage request{kAppendRequest,
                              server.term,
                              previous,
                              server.term_at(previous),
                              entry,
                              std::min(server.commit, last),
                              0,
                              i,
                              j};
    if (next.send(request, entry.term == 0)) add(next);
  }

  void receive(Byte at) {
    const SpecMessage& message = now_.messages[at];
    const Byte term = now_.servers[message.dest].term;
    const bool is_response = message.type == kVoteResponse || message.type == kAppendResponse;
    if (message.term <= term && (message.count == 0 || (is_response && message.term < term))) return;
    SpecState next = now_;
    SpecServer& server = next.servers[message.dest];
    if (message.term > term) {  // UpdateTerm
      server.term = message.term;
      server.role = kFollower;
      server.voted_for = kNil;
      return add(next);
    }
    --next.messages[at].count;
    if (is_response) {
      handle_response(message, server);
      return add(next);
    }
    SpecMessage reply{.type = static_cast<Byte>(message.type + 1),
                      .term = term,
                      .source = message.dest,
                      .dest = message.source};
    if (message.type == kVoteRequest) {
      handle_request_vote(message, server, reply);
    } else if (!handle_append_entries(message, server, reply)) {
      return;
    }
    next.send(reply, false);
    add(next);
  }

  static void handle_response(const SpecMessage& message, SpecServer& server) {
    const Byte j = message.source;
    if (message.type == kVoteResponse) {
      server.granted[j] |= message.log_term;
      return;
    }
    server.next[j] =
        static_cast<Byte>(message.log_term != 0 ? message.index + 1 : std::max(server.next[j] - 1, 1));
    if (message.log_term != 0) server.match[j] = message.index;
    server.pending[j] = 0;
  }

  static void handle_request_vote(const SpecMessage& message, SpecServer& server, SpecMessage& reply) {
    const Byte last_term = server.term_at(server.length);
    const bool log_ok =
        message.log_term > last_term || (message.log_term == last_term && message.index >= server.length);
    if (message.term != server.term || !log_ok ||
        (server.voted_for != kNil && server.voted_for != message.source))
      return;
    server.voted_for = message.source;
    reply.log_term = 1;
  }

  // Returns false if neither RejectAppendEntriesRequest nor AcceptAppendEntriesRequest is enabled.
  static bool handle_append_entries(const SpecMessage& message, SpecServer& server, SpecMessage& reply) {
    const bool log_ok = message.index <= server.length && server.term_at(message.index) == message.log_term;
    if (message.term < server.term || (server.role == kFollower && !log_ok)) return true;
    if (server.role == kLeader || !log_ok) return false;
    std::fill(server.log + message.index, std::end(server.log), SpecEntry{});
    server.length = message.index;
    if (message.entry.term != 0) server.log[server.length++] = message.entry;
    server.role = kFollower;
    server.commit = message.commit;
    reply.log_term = 1;
    reply.index = server.length;
    return true;
  }

  const SpecModel::Bounds& bounds_;
  const SpecState& now_;
  Successors& out_;
};

}  // namespace

void SpecModel::begin(Successors& out) {
  const SpecState first;
  SpecActions(bounds_, first, out).add(first);
}

bool SpecModel::try_to_expand(State state, Successors& out) const {
  SpecState now;
  std::memcpy(static_cast<void*>(&now), state.data(), state.size_bytes());
  SpecActions(bounds_, now, out).all();
  return true;
}

}  // namespace raftarium::hunt
