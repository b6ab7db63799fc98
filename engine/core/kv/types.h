#pragma once
// Basic types of the store: revisions, keys with their values, outcomes.

#include <cstdint>
#include <string>

namespace raftarium::kv {

using Revision = std::int64_t;  // counts changes, from 1; 0 is the empty store

struct KeyValue {
  std::string key;
  std::string value;
  Revision create_revision = 0;
  Revision mod_revision = 0;
  std::int64_t version = 0;  // number of changes since it was created, from 1
  friend bool operator==(const KeyValue&, const KeyValue&) = default;
};

// Why the store refused a request.
enum class Refusal : std::uint8_t {
  None,
  Compacted,       // the revision was removed by a compaction
  FutureRevision,  // the revision has not happened yet
  SessionExpired,  // the command may have been applied before its session expired
  SequencePassed,  // a later request of the session was applied, so the outcome of this one is no longer known
};
const char* describe(Refusal refusal);

// The outcome of a command. A repeated command gets its first outcome again, with `repeated` set.
struct Outcome {
  Revision revision = 0;      // of the change, or the current one if nothing changed
  bool repeated = false;      // the command was applied before, so nothing changed now
  bool succeeded = true;      // in a transaction: whether all compares were true
  std::uint64_t deleted = 0;  // number of deleted keys
  Refusal refusal = Refusal::None;
  friend bool operator==(const Outcome&, const Outcome&) = default;
};
std::string describe(const Outcome& outcome);  // "revision 7, 2 deleted", "refused: ..."

// The smallest key after all keys that begin with `prefix`. Returns an empty string, which means no end, if there is
// none.
std::string prefix_end(std::string prefix);
// The smallest key after `key`, so that [key, key_end(key)) contains only `key`.
std::string key_end(std::string key);

}  // namespace raftarium::kv
