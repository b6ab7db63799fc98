#pragma once
// Chronicle: the history of a cluster as episodes: reigns, outages, and changes of its members.

#include <cstdint>
#include <vector>

#include "logs/why/outages.h"

namespace raftarium::logs {

// A change of the configuration.
struct Change {
  enum class Kind : std::uint8_t { AddedVoter, AddedLearner, Promoted, Demoted, Removed };
  Kind kind = Kind::AddedVoter;
  std::uint32_t member = kNobody;
  TimeUs time_us = 0;
  EventIndex event = kNoEvent;
};
const char* name_of(Change::Kind kind);  // "added_voter"
// In order. A change that a member only reads again from its log after a start does not count.
std::vector<Change> find_changes(const History& history, const std::vector<Reign>& reigns);

// A member's role in the configuration.
struct Membership {
  enum class As : std::uint8_t { Voter, Learner, Nothing };
  As as = As::Voter;
  const Change* since = nullptr;  // null: from the start
};

struct Chronicle {
  std::vector<Reign> reigns;
  std::vector<Outage> outages;
  std::vector<Change> changes;
  std::vector<std::uint32_t> voters;  // at the end; empty if the logs do not say
};
Chronicle make_chronicle(const History& history);

// Returns the leader with the highest term at this time, or null if the logs mention none.
const Reign* leader_at(const Chronicle& chronicle, TimeUs time_us);

// For this long after a member's return, its actions are attributed to the return.
inline constexpr TimeUs kBecauseUs = 5 * kSecondUs;

// Returns the member's outage at this time, or one that ended within kBecauseUs before, or null.
const Outage* outage_of(const Chronicle& chronicle, std::uint32_t member, TimeUs time_us);

// Whether the member stood still at this time, or has just continued.
bool is_paused(const Chronicle& chronicle, std::uint32_t member, TimeUs time_us);

// The member's role after all changes before this time. Nothing if it was added later.
Membership membership_before(const Chronicle& chronicle, std::uint32_t member, TimeUs time_us);

}  // namespace raftarium::logs
