#include "logs/why/span_index.h"

#include <utility>

namespace raftarium::logs {

void SpanIndex::grow() {
  const std::vector<Node> old =
      std::exchange(nodes_, std::vector<Node>(std::max<std::size_t>(2, 2 * nodes_.size())));
  for (std::size_t position = 0; position < size_; ++position) set(position, old[size_ + position]);
}

void SpanIndex::set(std::size_t position, Node leaf) {
  std::size_t node = nodes_.size() / 2 + position;
  nodes_[node] = leaf;
  for (node /= 2; node > 0; node /= 2) {
    const Node& left = nodes_[2 * node];
    const Node& right = nodes_[2 * node + 1];
    nodes_[node] = {std::min(left.from_us, right.from_us), std::max(left.until_us, right.until_us)};
  }
}

void SpanIndex::collect(std::size_t node, Node wanted, std::vector<std::size_t>& found) const {
  if (nodes_[node].from_us > wanted.until_us || nodes_[node].until_us < wanted.from_us) return;
  if (node >= nodes_.size() / 2) return found.push_back(node - nodes_.size() / 2);
  collect(2 * node, wanted, found);
  collect(2 * node + 1, wanted, found);
}

std::vector<std::size_t> SpanIndex::positions(TimeUs from_us, TimeUs until_us) const {
  std::vector<std::size_t> found;
  if (size_ > 0) collect(1, {std::min(from_us, until_us), std::max(from_us, until_us)}, found);
  return found;
}

}  // namespace raftarium::logs
