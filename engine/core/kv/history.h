#pragma once
// History: former values of keys, so that the store can be read at an older revision. Each value covers the revisions
// from its mod_revision up to, but not including, its end. Cheap to copy, because copies share their contents.

#include <cstddef>
#include <memory>
#include <string_view>

#include "base/bytes.h"
#include "base/persistent_map.h"
#include "base/persistent_vector.h"
#include "kv/types.h"

namespace raftarium::kv {

class History {
 public:
  using Value = std::shared_ptr<const KeyValue>;
  struct Key {
    base::Bytes key;
    Revision end = 0;                 // the revision that changed or deleted it
    const KeyValue* value = nullptr;  // set in by_end(), so that a walk through it needs no look-ups
  };
  struct KeyView {
    std::string_view key;
    Revision end = 0;
  };
  struct Less {
    template <class A, class B>
    bool operator()(const A& a, const B& b) const {
      return order(a, b) < 0;
    }
    template <class A, class B>
    static int order(const A& a, const B& b) {
      const int texts = text(a.key).compare(text(b.key));
      return texts != 0 ? texts : a.end < b.end ? -1 : a.end > b.end ? 1 : 0;
    }
    static std::string_view text(std::string_view key) { return key; }
    static std::string_view text(const base::Bytes& key) { return key.view(); }
  };

  // Adds `old`, which revision `end` changed or deleted. REQUIRES: `end` is not less than in any earlier call.
  void add(const base::Bytes& key, Value old, Revision end);
  // Removes values that ended at or before `revision`.
  void forget_to(Revision revision);

  std::size_t size() const { return by_end_.size(); }
  std::size_t bytes() const { return bytes_; }  // of all keys and values
  // The revision to forget, so that no more than these remain. Returns 0 if they do not.
  Revision excess(std::size_t most_values, std::size_t most_bytes) const;
  // All values in the order in which they ended.
  const base::PersistentVector<Key>& by_end() const { return by_end_; }
  const KeyValue* find(const Key& key) const { return by_key_.find(key)->value.get(); }
  // The newest former value of `key`, and its end. Returns null if there is none.
  const KeyValue* newest(std::string_view key, Revision* end) const;

  // Iterates over the former values of keys from `from` on that covered `revision`, sorted by key.
  class Cursor {
   public:
    Cursor(const History& history, std::string_view from, Revision revision)
        : history_(&history), revision_(revision) {
      seek({from, revision + 1});
    }
    // Returns null at the end.
    const KeyValue* get() const { return found_; }
    void next();

   private:
    void seek(KeyView at);
    const History* history_;
    Revision revision_;
    const KeyValue* found_ = nullptr;
  };

 private:
  base::PersistentMap<Key, Value, Less> by_key_;
  base::PersistentVector<Key> by_end_;
  std::size_t bytes_ = 0;
};

}  // namespace raftarium::kv
