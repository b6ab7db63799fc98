#include "logs/merge/votes.h"

#include <map>
#include <tuple>

namespace raftarium::logs {

namespace {

// Pairs each request with its answer. If `given` is true, the answer is the voter's line, otherwise the candidate's.
std::vector<Vote> pair_votes(std::span<const Event> events, bool given, std::size_t most = kNone) {
  std::map<std::tuple<MemberId, MemberId, std::uint64_t, bool>, const Event*> asked;
  std::vector<Vote> votes;
  for (const Event& event : events) {
    if (is_one_of(event.peer, kNobody, event.self) || votes.size() == most) continue;
    if (event.is(Kind::AskedVote))
      asked.try_emplace({event.self, event.peer, event.term, event.pre_vote}, &event);
    const bool answers =
        given ? event.is(Kind::CastVote, Kind::RefusedVote) : event.is(Kind::GotVote, Kind::GotRefusal);
    const std::tuple vote{given ? event.peer : event.self, given ? event.self : event.peer, event.term,
                          event.pre_vote};
    if (answers && asked.contains(vote)) votes.push_back({asked[vote], &event});
  }
  return votes;
}

}  // namespace

std::vector<Vote> find_votes(const History& history) {
  constexpr std::size_t kMaxVotes = 4000;
  return pair_votes(history.events(), true, kMaxVotes);
}

TimeUs round_trip_us(const History& history, TimeUs time_us) {
  constexpr TimeUs kNearUs = 60 * kSecondUs;
  const auto trip_us = [](const Vote& vote) { return vote.answered->time_us - vote.asked->time_us; };
  auto trips = mapped(pair_votes(history.between(time_us - kNearUs, time_us + kNearUs), false), trip_us);
  std::ranges::sort(trips);
  return trips.empty() ? 0 : trips[trips.size() / 2];
}

}  // namespace raftarium::logs
