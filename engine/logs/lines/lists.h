#pragma once
// Searches in whole lists.

#include <algorithm>
#include <functional>
#include <iterator>
#include <optional>

namespace raftarium::logs {

// Returns null if no element passes the test.
template <class List, class Test>
auto* first_of(const List& list, const Test& test) {
  const auto found = std::find_if(std::begin(list), std::end(list), test);
  return found == std::end(list) ? nullptr : &*found;
}
template <class List, class Test>
auto* last_of(const List& list, const Test& test) {
  const auto found = std::find_if(list.rbegin(), list.rend(), test);
  return found == list.rend() ? nullptr : &*found;
}
template <class List, class Test>
bool any_of(const List& list, const Test& test) {
  return std::any_of(std::begin(list), std::end(list), test);
}
template <class List, class Test>
bool all_of(const List& list, const Test& test) {
  return std::all_of(std::begin(list), std::end(list), test);
}
template <class List, class Test>
auto count_of(const List& list, const Test& test) {
  return std::count_if(list.begin(), list.end(), test);
}
// Returns nullopt if the list lacks the value. `As` may be an enum in the order of the list.
template <class As = std::size_t, class List, class Value>
std::optional<As> position_in(const List& list, const Value& value) {
  const auto found = std::find(std::begin(list), std::end(list), value);
  return found == std::end(list) ? std::nullopt : std::optional(static_cast<As>(found - std::begin(list)));
}
template <class List, class Value>
bool is_in(const List& list, const Value& value) {
  return position_in(list, value).has_value();
}
template <class T, class... Others>
bool is_one_of(T value, Others... others) {
  return ((value == others) || ...);
}
// Elements with equal keys keep their order. `key` is a function or a field.
template <class List, class Key>
void sort_by(List& list, const Key& key) {
  std::stable_sort(list.begin(), list.end(),
                   [&](const auto& a, const auto& b) { return std::invoke(key, a) < std::invoke(key, b); });
}

}  // namespace raftarium::logs
