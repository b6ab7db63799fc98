#pragma once
// PersistentMap: a sorted map that is copied in constant time. Copies share their nodes. A change copies only the
// O(log n) shared nodes on the way to it, and a map that shares nothing changes in place. Worlds use it, because
// copying a world must not cost time per key.
//
// Values should be cheap to copy, because copying a node copies its value. Put large values behind a shared pointer.
//
// A weight-balanced tree (Adams, "Functional Pearls: Efficient sets", 1993) with the parameters (3, 2) that Hirai and
// Yamamoto proved right ("Balancing weight-balanced trees", 2011). Its shape depends only on the sequence of changes,
// so equal histories give equal maps. Each node knows the size of its subtree, so rank() is O(log n).
//
// Copies may be used in different threads. A single map must not change while another thread reads it.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <utility>

#include "base/assertion.h"
#include "base/refcount.h"

namespace raftarium::base {

// To look up keys by other types, `Less` must be transparent, like std::less<>. If it has a static order(a, b) that
// returns less than 0, 0 or more than 0, lookups need only one comparison for each node.
template <class K, class V, class Less = std::less<>>
class PersistentMap {
  struct Node;

 public:
  struct Entry {
    K key;
    V value;
  };
  static constexpr std::size_t kMaxSize = std::size_t{1} << 31U;
  // A subtree weighs at most 3/4 of its parent and kMaxSize bounds the root: log(2^31) / log(4/3) < 75.
  static constexpr std::size_t kMaxHeight = 75;

  PersistentMap() noexcept = default;
  PersistentMap(const PersistentMap& other) noexcept : root_(shared(other.root_)) {}
  PersistentMap(PersistentMap&& other) noexcept : root_(std::exchange(other.root_, nullptr)) {}
  PersistentMap& operator=(PersistentMap other) noexcept {
    std::swap(root_, other.root_);
    return *this;
  }
  ~PersistentMap() { drop(root_); }

  std::size_t size() const { return size_of(root_); }
  bool empty() const { return root_ == nullptr; }

  // Returns null if there is none. Pointers to entries are valid until this map changes or is destroyed.
  template <class Q>
  const Entry* find(const Q& key) const;
  template <class Q>
  bool contains(const Q& key) const {
    return find(key) != nullptr;
  }
  // How many keys are less than `key`.
  template <class Q>
  std::size_t rank(const Q& key) const;
  // The entry with the greatest key, or with the greatest key less than `key`. Returns null if there is none.
  const Entry* last() const;
  template <class Q>
  const Entry* last_before(const Q& key) const;

  // The value of `key`, for the caller to change. Inserts V() if there was none. Valid until the next change.
  V& edit(const K& key) {
    return edit(key, [&]() -> const K& { return key; }).value;
  }
  // Same, for a key that is looked up by another type. Returns the whole entry. If there was none, `make()` creates
  // the key to store.
  template <class Q, class Make>
  Entry& edit(const Q& key, Make make);
  void set(const K& key, V value) { edit(key) = std::move(value); }
  // Returns whether there was one.
  template <class Q>
  bool erase(const Q& key) {
    if (find(key) == nullptr) return false;  // so that no node is copied in vain
    erase_in(root_, key);
    return true;
  }
  void clear() {
    drop(root_);
    root_ = nullptr;
  }

  // Iterates in the order of the keys. Valid until the map changes or is destroyed.
  class End {};
  class Iterator {
   public:
    Iterator(const Iterator& other) : depth_(other.depth_) { copy(other); }
    Iterator& operator=(const Iterator& other) {
      if (this != &other) {
        depth_ = other.depth_;
        copy(other);
      }
      return *this;
    }
    ~Iterator() = default;
    const Entry& operator*() const { return path_[depth_ - 1]->entry; }
    const Entry* operator->() const { return &path_[depth_ - 1]->entry; }
    Iterator& operator++() {
      const Node* next = path_[--depth_]->right;
      for (; next != nullptr; next = next->left) push(next);
      return *this;
    }
    friend bool operator==(const Iterator& a, End) { return a.depth_ == 0; }
    friend bool operator!=(const Iterator& a, End) { return a.depth_ != 0; }

   private:
    friend class PersistentMap;
    Iterator() {}  // NOLINT(modernize-use-equals-default): leaves path_ uninitialised
    void push(const Node* node) { path_[depth_++] = node; }
    void copy(const Iterator& other) {
      for (std::size_t i = 0; i < other.depth_; ++i) path_[i] = other.path_[i];
    }
    const Node* path_[kMaxHeight];  // from the root to the current node, without finished nodes
    std::size_t depth_ = 0;
  };
  Iterator begin() const;
  End end() const { return {}; }
  // Start at the first key that is not less than `key`, or that is greater than `key`.
  template <class Q>
  Iterator lower_bound(const Q& key) const;
  template <class Q>
  Iterator upper_bound(const Q& key) const;

 private:
  struct Node {
    RefCount references{};
    std::uint32_t size = 1;
    Node* left = nullptr;
    Node* right = nullptr;
    Entry entry;
  };

  template <class A, class B>
  static bool less(const A& a, const B& b) {
    return Less()(a, b);
  }
  template <class A, class B>
  static int order(const A& a, const B& b) {
    if constexpr (requires { Less::order(a, b); }) {
      return Less::order(a, b);
    } else {
      return less(a, b) ? -1 : less(b, a) ? 1 : 0;
    }
  }
  static std::size_t size_of(const Node* node) { return node == nullptr ? 0 : node->size; }
  static std::size_t weight(const Node* node) { return size_of(node) + 1; }
  static void update(Node* node) {
    node->size = static_cast<std::uint32_t>(size_of(node->left) + size_of(node->right) + 1);
  }
  static Node* shared(Node* node) noexcept {
    if (node != nullptr) node->references.add();
    return node;
  }
  static void drop(Node* node) noexcept {
    if (node == nullptr || !node->references.drop()) return;
    drop(node->left);
    drop(node->right);
    delete node;
  }
  // Replaces `at` by a copy if other maps share it. REQUIRES: the parent of `at` is not shared.
  static void own(Node*& at) {
    if (at->references.unique()) return;
    Node* const copy = new Node{{}, at->size, shared(at->left), shared(at->right), at->entry};
    drop(at);
    at = copy;
  }

  template <class Q>
  static void erase_in(Node*& at, const Q& key);
  static void unlink(Node*& at);
  static Node* take_first(Node*& at);
  static void rotate_left(Node*& at);
  static void rotate_right(Node*& at);
  static void balance(Node*& at);

  Node* root_ = nullptr;
};

// Lookups.

template <class K, class V, class Less>
template <class Q>
auto PersistentMap<K, V, Less>::find(const Q& key) const -> const Entry* {
  for (const Node* at = root_; at != nullptr;) {
    const int side = order(key, at->entry.key);
    if (side == 0) return &at->entry;
    at = side < 0 ? at->left : at->right;
  }
  return nullptr;
}

template <class K, class V, class Less>
template <class Q>
std::size_t PersistentMap<K, V, Less>::rank(const Q& key) const {
  std::size_t before = 0;
  for (const Node* at = root_; at != nullptr;) {
    if (less(at->entry.key, key)) {
      before += size_of(at->left) + 1;
      at = at->right;
    } else {
      at = at->left;
    }
  }
  return before;
}

template <class K, class V, class Less>
auto PersistentMap<K, V, Less>::last() const -> const Entry* {
  if (root_ == nullptr) return nullptr;
  const Node* at = root_;
  while (at->right != nullptr) at = at->right;
  return &at->entry;
}

template <class K, class V, class Less>
template <class Q>
auto PersistentMap<K, V, Less>::last_before(const Q& key) const -> const Entry* {
  const Entry* found = nullptr;
  for (const Node* at = root_; at != nullptr;) {
    if (less(at->entry.key, key)) {
      found = &at->entry;
      at = at->right;
    } else {
      at = at->left;
    }
  }
  return found;
}

template <class K, class V, class Less>
auto PersistentMap<K, V, Less>::begin() const -> Iterator {
  Iterator found;
  for (const Node* at = root_; at != nullptr; at = at->left) found.push(at);
  return found;
}

template <class K, class V, class Less>
template <class Q>
auto PersistentMap<K, V, Less>::lower_bound(const Q& key) const -> Iterator {
  Iterator found;
  for (const Node* at = root_; at != nullptr;) {
    if (less(at->entry.key, key)) {
      at = at->right;
    } else {
      found.push(at);
      at = at->left;
    }
  }
  return found;
}

template <class K, class V, class Less>
template <class Q>
auto PersistentMap<K, V, Less>::upper_bound(const Q& key) const -> Iterator {
  Iterator found;
  for (const Node* at = root_; at != nullptr;) {
    if (less(key, at->entry.key)) {
      found.push(at);
      at = at->left;
    } else {
      at = at->right;
    }
  }
  return found;
}

// Changes. Each one copies shared nodes on the way down and rebalances them on the way up.

template <class K, class V, class Less>
template <class Q, class Make>
auto PersistentMap<K, V, Less>::edit(const Q& key, Make make) -> Entry& {
  Node** path[kMaxHeight];  // the pointers that were followed
  std::size_t depth = 0;
  Node** at = &root_;
  while (*at != nullptr) {
    own(*at);
    Node* const node = *at;
    const int side = order(key, node->entry.key);
    if (side == 0) return node->entry;
    path[depth++] = at;
    at = side < 0 ? &node->left : &node->right;
  }
  RAFTARIUM_CHECK(size() < kMaxSize - 1, "a persistent map holds fewer than ", kMaxSize);
  Node* const added = new Node{{}, 1, nullptr, nullptr, {make(), V()}};
  *at = added;
  while (depth > 0) {
    Node*& above = *path[--depth];
    ++above->size;
    balance(above);
  }
  return added->entry;
}

template <class K, class V, class Less>
template <class Q>
void PersistentMap<K, V, Less>::erase_in(Node*& at, const Q& key) {
  own(at);
  const int side = order(key, at->entry.key);
  if (side == 0) return unlink(at);
  erase_in(side < 0 ? at->left : at->right, key);
  update(at);
  balance(at);
}

// Removes the node `at`, which is not shared, and puts its subtrees in its place.
template <class K, class V, class Less>
void PersistentMap<K, V, Less>::unlink(Node*& at) {
  Node* const gone = at;
  if (gone->left == nullptr || gone->right == nullptr) {
    at = gone->left == nullptr ? gone->right : gone->left;
  } else {
    Node* const next = take_first(gone->right);
    next->left = gone->left;
    next->right = gone->right;
    update(next);
    at = next;
    balance(at);
  }
  gone->left = gone->right = nullptr;
  drop(gone);
}

// Removes and returns the first node of a subtree. It is not shared and has no children.
template <class K, class V, class Less>
auto PersistentMap<K, V, Less>::take_first(Node*& at) -> Node* {
  own(at);
  if (at->left == nullptr) {
    Node* const first = at;
    at = std::exchange(first->right, nullptr);
    return first;
  }
  Node* const first = take_first(at->left);
  update(at);
  balance(at);
  return first;
}

template <class K, class V, class Less>
void PersistentMap<K, V, Less>::rotate_left(Node*& at) {
  Node* const up = at->right;
  at->right = std::exchange(up->left, at);
  update(at);
  update(up);
  at = up;
}

template <class K, class V, class Less>
void PersistentMap<K, V, Less>::rotate_right(Node*& at) {
  Node* const up = at->left;
  at->left = std::exchange(up->right, at);
  update(at);
  update(up);
  at = up;
}

// Restores the balance of `at`, which is not shared, after one node was added or removed below it.
template <class K, class V, class Less>
void PersistentMap<K, V, Less>::balance(Node*& at) {
  constexpr std::size_t kDelta = 3;  // how many times heavier one side may be
  constexpr std::size_t kGamma = 2;  // if the inner side is this much heavier, a double rotation is needed
  const std::size_t left = weight(at->left);
  const std::size_t right = weight(at->right);
  if (right > kDelta * left) {
    own(at->right);
    if (weight(at->right->left) >= kGamma * weight(at->right->right)) {
      own(at->right->left);
      rotate_right(at->right);
    }
    rotate_left(at);
  } else if (left > kDelta * right) {
    own(at->left);
    if (weight(at->left->right) >= kGamma * weight(at->left->left)) {
      own(at->left->right);
      rotate_left(at->left);
    }
    rotate_right(at);
  }
}

}  // namespace raftarium::base
