#pragma once
// StateMachine: the interface of replicated state. Any copyable type that applies commands, answers queries, and can
// be saved and loaded. Include "member/basic_member_inl.h" to compile BasicMember for your own type.
//
//   struct Counter {
//     using Command = std::int64_t;   // a change
//     using Outcome = std::int64_t;   // the result of a change, returned to the client
//     using Query = Nothing;          // a read
//     using Reply = std::int64_t;
//     static base::Bytes encode(const Command& command);               // at least one byte
//     static base::Result<Command> decode(const base::Bytes& bytes);   // total: any bytes, or an error
//     Outcome apply(std::uint64_t index, const Command& command);      // the same everywhere: no clock, no chance
//     Reply read(const Query& query) const;
//     base::Status save(base::PartSink& sink) const;
//     static base::Result<Counter> load(base::PartSource& source);
//   };
//
// Each snapshot copies the machine and saves the copy while the original keeps changing. So copies should be cheap,
// as with base::PersistentMap. A new cluster begins with a default-constructed machine.
//
// An exception from any function of the machine ends the process (no_throw.h). That includes constructors and copies,
// also those of its four types. To reject a command, return an error from check(), or an Outcome that says so.
//
// A member stops at a committed command for which decode() returns an error. To skip one, return a command that does
// nothing. Give snapshots a version, and let load() refuse a newer one.
//
// Parts and sizes of snapshots:
//   - save() passes its bytes to the sink in order, in parts of any size. Parts of about base::kPartBytes (1 MiB) keep
//     little in memory. If the sink returns an error, save() returns that error; it may be called again.
//   - load() calls source.next() until it returns an empty part. The bytes are those of save(), but the parts are not:
//     a snapshot held in memory comes as one part, another one in parts of 1 MiB. So a value can be split between two
//     parts. A snapshot of which load() leaves something is refused.
//   - Up to 64 MiB (storage::kMaxSnapshotBytes), pump() holds a snapshot in memory, and the message to another member
//     contains it. The data of a larger one, and of every one with SnapshotPolicy::beside, is only in a file. The
//     message has its size (raft::Snapshot::stored_bytes), and the owner copies the file before it delivers the
//     message: BasicMember::step(). Without the file the snapshot is refused, which Output::refused_snapshots reports.
//
// Optional functions. Each works without the others, except that session_of() needs last_of():
//   static base::Status check(const Command&)        whether the machine accepts it; called before proposing
//   static bool is_too_large(const Command&)         whether the machine refuses it for its size
//   void skip_to(std::uint64_t index)                entries up to `index` do not concern the machine
//   std::uint64_t applied() const                    last applied entry, to be compared with the snapshot's index
//   static Session session_of(const Command&)        the command's session, so that any member can recognise it
//   std::optional<Last<Outcome>> last_of(std::uint64_t client) const     the client's last command and its outcome
//
// A command with a session may come twice, because the client or a member (Options::propose_again) repeated it. The
// second time, apply() must change nothing and return the first outcome. encode() must give both the same bytes,
// because the member tells a repetition from another client's command by them (session_guard.h).

#include <concepts>
#include <cstdint>
#include <optional>

#include "base/bytes.h"
#include "base/parts.h"
#include "base/result.h"
#include "member/no_throw.h"

namespace raftarium::member {

struct Nothing {};

// Identifies a client's command. A client sends one command at a time, with growing numbers from 1.
struct Session {
  std::uint64_t client = 0;  // 0: no session
  std::uint64_t sequence = 0;
};

template <class Outcome>
struct Last {
  std::uint64_t sequence = 0;
  Outcome outcome{};
};

template <class M>
concept StateMachine = std::copyable<M> && std::default_initializable<M> &&
                       requires(M machine, const M& same, const typename M::Command& command,
                                const typename M::Query& query, const base::Bytes& bytes,
                                base::PartSink& sink, base::PartSource& source, std::uint64_t index) {
                         { M::encode(command) } -> std::same_as<base::Bytes>;
                         { M::decode(bytes) } -> std::same_as<base::Result<typename M::Command>>;
                         { machine.apply(index, command) } -> std::same_as<typename M::Outcome>;
                         { same.read(query) } -> std::same_as<typename M::Reply>;
                         { same.save(sink) } -> std::same_as<base::Status>;
                         { M::load(source) } -> std::same_as<base::Result<M>>;
                       };

template <class M>
M new_machine() {
  return no_throw("constructor", [] { return M(); });
}
template <class M>
M copy_machine(const M& machine) {
  return no_throw("copy constructor", [&] { return machine; });
}

// Call the optional functions, or return a default if the machine lacks them.
template <class M>
bool is_too_large(const typename M::Command& command) {
  if constexpr (requires { M::is_too_large(command); })
    return no_throw("is_too_large()", [&] { return M::is_too_large(command); });
  return false;
}
template <class M>
base::Status check(const typename M::Command& command) {
  if constexpr (requires { M::check(command); }) {
    base::Status status = no_throw("check()", [&] { return M::check(command); });
    if (!status) return status;
  }
  if (is_too_large<M>(command)) return base::Error{"the state machine refuses it"};
  return {};
}
template <class M>
Session session_of(const typename M::Command& command) {
  if constexpr (requires { M::session_of(command); })
    return no_throw("session_of()", [&] { return M::session_of(command); });
  return {};
}
template <class M>
std::optional<Last<typename M::Outcome>> last_of(const M& machine, std::uint64_t client) {
  if constexpr (requires { machine.last_of(client); })
    return no_throw("last_of()", [&] { return machine.last_of(client); });
  return std::nullopt;
}
template <class M>
void skip_to(M& machine, std::uint64_t index) {
  if constexpr (requires { machine.skip_to(index); })
    no_throw("skip_to()", [&] { machine.skip_to(index); });
}

}  // namespace raftarium::member
