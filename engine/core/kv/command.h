#pragma once
// Commands that clients send to the store, and their encoding in log entries.

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "base/limit.h"
#include "base/result.h"
#include "kv/types.h"

namespace raftarium::kv {

// A condition of a transaction on one key. A missing key has version 0 and revisions 0. It has no value, so every
// comparison with its value is false (as in etcd).
struct Compare {
  enum class Target : std::uint8_t { Value, Version, CreateRevision, ModRevision };
  enum class Relation : std::uint8_t { Equal, NotEqual, Less, Greater };
  std::string key{};
  Target target = Target::Value;
  Relation relation = Relation::Equal;
  std::string value{};      // if target is Value
  std::int64_t number = 0;  // for all other targets
  friend bool operator==(const Compare&, const Compare&) = default;
};

// A change in a transaction.
struct Operation {
  enum class Kind : std::uint8_t { Put, Delete, DeleteRange };
  Kind kind = Kind::Put;
  std::string key{};
  std::string value{};  // Put
  std::string to{};     // DeleteRange, as in Command
  friend bool operator==(const Operation&, const Operation&) = default;
};

struct Command {
  enum class Kind : std::uint8_t {
    Put,
    Delete,
    DeleteRange,  // keys in [key, to); `key` empty: from the first; `to` empty: up to the last
    Transaction,  // `then` if all `compares` are true, otherwise `otherwise`; all in one revision
    Compact,      // removes the history before `revision`
  };
  Kind kind = Kind::Put;
  // A client's session. The client sends one request at a time, with growing sequence numbers. Each is applied once,
  // even if it is committed several times.
  std::uint64_t client = 0;    // 0: no session; applied each time it is committed
  std::uint64_t sequence = 0;  // the client's number for this request; grows from 1
  std::string key{};
  std::string value{};
  std::string to{};
  std::vector<Compare> compares{};
  std::vector<Operation> then{};
  std::vector<Operation> otherwise{};
  Revision revision = 0;
  // An index that the client knew to be applied when it first sent this command. It lets the store distinguish a new
  // session from an expired one (kv/sessions.h). Keep it for every retry. If it is 0, a member proposes 1, with which
  // no new session begins once one has expired.
  std::uint64_t since = 0;
  friend bool operator==(const Command&, const Command&) = default;
};

// Limits of accepted commands.
inline constexpr std::size_t kMaxKeyBytes = 4096;
inline constexpr std::size_t kMaxValueBytes = base::limit(1U << 20U, 1250);
inline constexpr std::size_t kMaxTransactionItems = 128;  // compares, and changes in each branch
inline constexpr std::size_t kMaxCommandBytes = base::limit(3U << 19U, 1300);  // encoded; 1.5 MiB

// Checks that a store accepts `command`. The error names the broken limit. A branch of a transaction may not put a
// key twice, or put a key that it also deletes (as in etcd).
base::Status check(const Command& command);
// Whether a part of `command`, or all of it, has more bytes than a store accepts.
bool is_too_large(const Command& command);

// Writes only the fields that the command's kind uses.
base::Bytes encode(const Command& command);
// Any bytes give either a command that check() accepts, or an error that says what was expected.
base::Result<Command> decode(const base::Bytes& data);

// Equal for all attempts at one request, whatever their `since`. REQUIRES: `data` is from encode().
std::uint64_t hash_of(const base::Bytes& data);

// "x=5", "delete x", "delete [a, c)", "delete a*", "if x=5 then y=1, delete z else y=2", "compact 7"
std::string describe(const Command& command);
std::string describe(const Compare& compare);  // "x=5", "version(x)>0"
std::string describe(const Operation& operation);

}  // namespace raftarium::kv
