#pragma once
// Wording: how a world words its refusals and violations.
//
// Before the fix "digest_without_text" these sentences were part of the digest, so such a world keeps the words that it
// was recorded with (frozen_texts.h). Today's sentence stands where it is used, and may be reworded freely. A new
// sentence needs no frozen twin.

#include <initializer_list>
#include <string>
#include <string_view>

#include "base/text.h"
#include "raft/types.h"
#include "sim/names.h"

namespace raftarium::sim {

struct Request;
struct WorldConfig;

class Wording {
 public:
  Wording() = default;  // today's sentences and the default names
  explicit Wording(const WorldConfig& config);

  // Fills "{0}" to "{9}" of one of the two sentences. A member becomes its name, and a request its description.
  template <class... Values>
  std::string say(std::string_view frozen, std::string_view today, const Values&... values) const {
    return fill(is_frozen_ ? frozen : today, {word(values)...});
  }
  std::string name(raft::NodeId node) const { return names_.of(node); }
  // The result of a read: its value, or "nothing".
  std::string result_of(const Request& read) const;
  bool is_frozen() const { return is_frozen_; }

 private:
  static std::string fill(std::string_view sentence, std::initializer_list<std::string> values);
  std::string word(raft::NodeId node) const { return name(node); }
  std::string word(const Request& request) const;
  template <class Value>
  std::string word(const Value& value) const {
    return base::text(value);
  }

  Names names_;
  bool is_frozen_ = false;
};

}  // namespace raftarium::sim
