#pragma once
// Pattern: the fixed words of a message with typed fields between them, as in "{self} became leader at term {term}".
// assets/logs/README.md describes the notation. A match takes linear time, because it never goes back. Private to
// logs/.

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "logs/lines/lists.h"

namespace raftarium::logs {

// The meaning of a field.
enum class Slot : std::uint8_t {
  None,
  Self,
  Peer,
  Leader,
  Cluster,
  Group,
  Store,
  OwnName,
  OwnAddress,
  PeerName,
  PeerAddress,
  LeaderAddress,
  Term,
  OtherTerm,
  LogTerm,
  Index,
  OtherLogTerm,
  OtherIndex,
  Vote,
  Duration,
  Detail,
  Error,
  Voters,
  Outgoing,
  Learners,
  Peers,
  Votes,
  Servers,
  Members,
  Version,
  Heartbeat,
  ElectionTimeout,
  Lease,
  PreVote,
  NoPreVote,
  Rest,
};
inline constexpr std::size_t kSlots = static_cast<std::size_t>(Slot::Rest) + 1;

// The texts that the fields of a line have taken.
class Values {
 public:
  using Filled = std::uint64_t;  // a bit for each slot

  std::string_view operator[](Slot slot) const {
    return (filled_ & bit_of(slot)) != 0 ? all_[static_cast<std::size_t>(slot)] : std::string_view();
  }
  // The first text stays.
  void offer(Slot slot, std::string_view text) {
    if (text.empty() || (filled_ & bit_of(slot)) != 0) return;
    all_[static_cast<std::size_t>(slot)] = text;
    filled_ |= bit_of(slot);
  }
  void forget(Slot slot) { filled_ &= ~bit_of(slot); }
  // go_back() forgets all texts that were offered after filled().
  Filled filled() const { return filled_; }
  void go_back(Filled before) { filled_ = before; }

 private:
  static Filled bit_of(Slot slot) { return Filled{1} << static_cast<std::size_t>(slot); }

  std::array<std::string_view, kSlots> all_;
  Filled filled_ = 0;
};
static_assert(kSlots <= 64);

class Pattern {
 public:
  enum class Type : std::uint8_t { Word, Number, Hex, Duration, Url, Server, Vote, Text, Fixed };
  static const std::vector<std::string>& type_names();  // without Fixed

  // Returns one pattern for each choice of the alternatives in `text`. `ids` is the type of fields that name a member.
  static base::Result<std::vector<Pattern>> parse(std::string_view text, Type ids);

  // Matches the start of `text`. If it returns false, `values` is unchanged.
  bool fits(std::string_view text, Values& values) const;

  bool has(Slot slot) const {
    return any_of(steps_, [&](const Step& step) { return step.slot == slot; });
  }
  bool floats() const { return !steps_.empty() && steps_[0].type == Type::Text; }  // it begins with {*}
  std::size_t weight() const {
    return weight_;
  }  // the number of fixed characters that every match contains
  std::vector<std::string_view> keys() const;  // the whole words among them
  auto fixed_texts() const {
    return mapped(steps_, [](const Step& step) { return std::string_view(step.fixed); });
  }

 private:
  struct Step {
    Type type = Type::Fixed;
    Slot slot = Slot::None;
    std::string fixed{};       // in lower case
    bool is_optional = false;  // an optional section begins here
  };
  static base::Result<Step> field_of(std::string_view text, Type ids);
  base::Status add(std::string_view text, Type ids);
  bool is_open(std::size_t step) const;
  std::size_t end_of_fixed(std::size_t step, std::string_view text, std::size_t at) const;
  std::size_t find_fixed(std::size_t step, std::string_view text, std::size_t at, std::size_t last) const;
  std::size_t end_of_field(std::size_t step, std::string_view text, std::size_t at) const;
  std::size_t take(std::size_t step, std::string_view text, std::size_t at, Values& values) const;

  std::vector<Step> steps_;
  std::size_t required_ = 0;  // steps before the first optional section
  std::size_t weight_ = 0;
  bool is_whole_ = false;  // the text must end with the pattern
};

// Finds the few patterns that can fit a text, by looking up each of its words once. A pattern is filed under its
// rarest word, so the time does not depend on the number of patterns.
class PatternIndex {
 public:
  static constexpr std::size_t kMaxCandidates = 128;
  using Candidates = std::array<std::uint32_t, kMaxCandidates>;

  PatternIndex() = default;
  // REQUIRES: each pattern has keys.
  explicit PatternIndex(const std::vector<const Pattern*>& patterns);
  // Writes positions in `patterns` in rising order, and returns how many there are.
  std::size_t look_up(std::string_view text, Candidates& found) const;

 private:
  struct Entry {
    std::uint32_t hash;
    std::uint32_t pattern;
  };
  std::vector<std::vector<Entry>> buckets_{1};
};

// Returns "10.0.0.1:2380" for "http://10.0.0.1:2380/raft".
std::string_view address_in(std::string_view url);

}  // namespace raftarium::logs
