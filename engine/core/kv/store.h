#pragma once
// Store: the state machine that members replicate, with etcd's semantics. Every command that changes something gets a
// revision. Each key has the revisions of its creation and last change, and the number of changes. The store can be
// read at any revision that has not been compacted.
//
// Copying takes constant time, whatever the size of the store. Copies share their contents until one of them changes.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/bytes.h"
#include "base/limit.h"
#include "base/parts.h"
#include "base/persistent_map.h"
#include "base/result.h"
#include "kv/command.h"
#include "kv/history.h"
#include "kv/sessions.h"
#include "kv/types.h"

namespace raftarium::kv {

// Limits of the former values. If there are more, the store compacts itself just as far as necessary.
inline constexpr std::size_t kMaxFormerValues = base::limit(10'000, 12);
inline constexpr std::size_t kMaxFormerBytes = base::limit(16U << 20U, 1500);  // with their keys

// A query for the keys in [from, to) at `revision`.
struct Range {
  std::string from{};
  std::string to{};       // empty: up to the last
  std::size_t limit = 0;  // maximum number of keys to return; 0: all
  bool count_only = false;
  Revision revision = 0;  // 0 or less: the current one
};

struct RangeResult {
  Refusal refusal = Refusal::None;  // Compacted or FutureRevision
  Revision revision = 0;            // the store's current one
  std::vector<KeyValue> found{};    // sorted
  std::size_t count = 0;            // number of keys in the range, ignoring the limit
  bool more = false;                // keys were left out because of the limit
};

class Store {
 public:
  // Applies the command of the entry at `index`. REQUIRES: index > applied(); check() accepts the command.
  Outcome apply(std::uint64_t index, Command&& command);
  Outcome apply(std::uint64_t index, const Command& command) { return apply(index, Command(command)); }
  // Applies the command as the next entry.
  Outcome apply(Command command) { return apply(applied_ + 1, std::move(command)); }
  // Skips entries up to `index`, which do not concern the store. REQUIRES: index >= applied().
  void skip_to(std::uint64_t index);
  // The index of the last applied entry. It is part of the snapshot, so a crash cannot separate it from the state.
  std::uint64_t applied() const { return applied_; }

  const KeyValue* find(std::string_view key) const;
  // Keys in [from, to), sorted, at most `limit` (0: all). An empty `to` means up to the last key.
  std::vector<KeyValue> range(std::string_view from, std::string_view to, std::size_t limit = 0) const;
  RangeResult range(const Range& asked) const;
  // Whether the history shows the effect of `command` at the revision of `outcome`. It shows only puts.
  bool shows(const Command& command, const Outcome& outcome) const;
  Revision revision() const { return revision_; }
  // The oldest revision that can be read, or 0 if there was no compaction.
  Revision compacted() const { return compacted_; }
  std::size_t size() const { return keys_.size(); }
  std::size_t former_values() const { return history_.size(); }
  const Sessions& sessions() const { return sessions_; }

  // Equal stores have equal snapshots. restore() returns an equal store, or an error that says where the bytes are
  // not a valid snapshot.
  base::Bytes snapshot() const;
  static base::Result<Store> restore(const base::Bytes& bytes);
  // Same, but in parts, so the snapshot may be large. A copy of the store can be saved on another thread.
  base::Status save(base::PartSink& sink) const;
  static base::Result<Store> load(base::PartSource& source);

 private:
  friend class SnapshotReader;
  using Value = std::shared_ptr<const KeyValue>;
  struct Less {
    template <class A, class B>
    bool operator()(const A& a, const B& b) const {
      return order(a, b) < 0;
    }
    template <class A, class B>
    static int order(const A& a, const B& b) {
      return text(a).compare(text(b));
    }
    static std::string_view text(std::string_view key) { return key; }
    static std::string_view text(const base::Bytes& key) { return key.view(); }
  };

  // These move parts out of the command.
  Outcome execute(Command& command);
  Outcome transact(Command& command);
  Outcome compact(Revision revision);
  bool holds(const Compare& compare) const;
  // Each makes a change at `revision`, or changes nothing.
  void put(std::string&& key, std::string&& value, Revision revision);
  bool remove(std::string_view key, Revision revision);
  std::uint64_t remove_range(std::string_view from, std::string_view to, Revision revision);
  void forget_to(Revision revision);
  void limit_history();
  RangeResult range_at(const Range& asked) const;

  std::uint64_t applied_ = 0;
  Revision revision_ = 0;
  Revision compacted_ = 0;
  base::PersistentMap<base::Bytes, Value, Less> keys_;
  History history_;
  Sessions sessions_;
};

}  // namespace raftarium::kv
