#pragma once
// Searches in whole lists. A test or a key is a function or a field.

#include <algorithm>
#include <functional>
#include <iterator>
#include <optional>
#include <set>
#include <string>
#include <type_traits>
#include <vector>

namespace raftarium::logs {

using std::ranges::all_of;
using std::ranges::any_of;
using std::ranges::contains;

// Returns null if no element passes the test.
template <class List, class Test>
auto* first_of(const List& list, const Test& test) {
  const auto found = std::ranges::find_if(list, test);
  return found == std::end(list) ? nullptr : &*found;
}
template <class List, class Test>
auto* last_of(const List& list, const Test& test) {
  const auto found = std::find_if(list.rbegin(), list.rend(), std::cref(test));
  return found == list.rend() ? nullptr : &*found;
}
template <class List, class Test>
std::size_t count_of(const List& list, const Test& test) {
  return static_cast<std::size_t>(std::ranges::count_if(list, test));
}
// Returns nullopt if the list lacks the value. `As` may be an enum in the order of the list.
template <class As = std::size_t, class List, class Value>
std::optional<As> position_in(const List& list, const Value& value) {
  const auto found = std::ranges::find(list, value);
  return found == std::end(list) ? std::nullopt : std::optional(static_cast<As>(found - std::begin(list)));
}
template <class T, class... Others>
bool is_one_of(const T& value, const Others&... others) {
  return ((value == others) || ...);
}
template <class List, class Test>
List filtered(List list, const Test& test) {
  std::erase_if(list, std::not_fn(test));
  return list;
}

template <class List, class Key>
auto mapped(const List& list, const Key& key) {
  std::vector<std::decay_t<decltype(std::invoke(key, *std::begin(list)))>> all;
  all.reserve(std::size(list));
  for (auto& one : list) all.push_back(std::invoke(key, one));
  return all;
}
// Returns the first element with the largest key. REQUIRES: the list is not empty.
template <class List, class Key>
auto& max_by(const List& list, const Key& key) {
  return *std::ranges::max_element(list, {}, key);
}

}  // namespace raftarium::logs
