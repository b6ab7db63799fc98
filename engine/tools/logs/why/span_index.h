#pragma once
// SpanIndex: finds the elements of a list whose times touch a given time, without reading the whole list. It is a
// segment tree over the positions, so a search takes logarithmic time if neighbours in the list are near in time.

#include <algorithm>
#include <cstddef>
#include <functional>
#include <limits>
#include <vector>

#include "logs/lines/stamp.h"

namespace raftarium::logs {

class SpanIndex {
 public:
  SpanIndex() = default;
  // The elements have `from_us` and `until_us`.
  template <class Span>
  explicit SpanIndex(const std::vector<Span>& list) {
    for (const Span& span : list) add(span);
  }

  // Call these when the list gets a new last element, and when the times of an element change.
  template <class Span>
  void add(const Span& span) {
    if (size_ == nodes_.size() / 2) grow();
    update(size_++, span);
  }
  template <class Span>
  void update(std::size_t position, const Span& span) {
    set(position, {std::min(span.from_us, span.until_us), std::max(span.from_us, span.until_us)});
  }

  // In the order of the list. All ends are included.
  std::vector<std::size_t> positions(TimeUs from_us, TimeUs until_us) const;
  template <class Span>
  std::vector<std::reference_wrapper<const Span>> find(const std::vector<Span>& list, TimeUs from_us,
                                                       TimeUs until_us) const {
    std::vector<std::reference_wrapper<const Span>> found;
    for (const std::size_t position : positions(from_us, until_us)) found.emplace_back(list[position]);
    return found;
  }

 private:
  // The times of all elements below a node. Node 1 is the root, and the second half are the leaves.
  struct Node {
    TimeUs from_us = std::numeric_limits<TimeUs>::max();
    TimeUs until_us = std::numeric_limits<TimeUs>::min();
  };

  void grow();
  void set(std::size_t position, Node leaf);
  void collect(std::size_t node, Node wanted, std::vector<std::size_t>& found) const;

  std::vector<Node> nodes_;
  std::size_t size_ = 0;
};

}  // namespace raftarium::logs
