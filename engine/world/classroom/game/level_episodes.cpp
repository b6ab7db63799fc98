// The levels, and the episodes that they are made of. Each episode leads to a decision on which much depends. Unless it
// says otherwise, it is for three servers: the player, `a` and `b`. At its beginning `a` leads, or the player does.

#include "classroom/game/episode_builder.h"
#include "classroom/game/level.h"

namespace raftarium::classroom {

namespace {

constexpr int kUntilCommittedMs = 26;  // after a write
constexpr int kUntilKnownMs = 87;      // the same, and the next heartbeat has arrived

struct Cast {
  raft::NodeId you;
  raft::NodeId a;
  raft::NodeId b;
};
Cast cast_of(const EpisodeBuilder& play, const EpisodeBuilder::Servers& others) {
  return {play.player(), others[0], others[1]};
}

// Elections.

void longer_but_older_log(EpisodeBuilder& play) {
  const auto [you, a, b] = cast_of(play, play.begin_as_follower());
  const unsigned surplus = play.draw(2, 3);
  play.connect({you, b});
  play.write(a, surplus);
  play.lose(a);
  play.elect(b, {you});
  play.write(b, play.draw(1, surplus - 1));
  play.wait_ms(kUntilCommittedMs);
  play.lose(b);
  play.connect({a});
  play.stand(a);
  play.connect({a, you});
  play.stand(a);
}

void shorter_but_newer_log(EpisodeBuilder& play) {
  const auto [you, a, b] = cast_of(play, play.begin_as_leader());
  play.connect({a, b});
  play.write(you, play.draw(2, 3));
  play.elect(a, {b});
  play.write(a, 1);
  play.wait_ms(kUntilCommittedMs);
  play.connect({b, you});
  play.stand(b);
}

void two_candidates(EpisodeBuilder& play) {
  const auto [you, a, b] = cast_of(play, play.begin_as_follower());
  play.elect(a, {you});
  if (play.crashes()) play.reboot(you);
  play.connect({b, you});
  play.stand(b);
}

void candidate_behind(EpisodeBuilder& play) {
  const auto [you, a, b] = cast_of(play, play.begin_as_follower());
  play.connect({a, you});
  play.write(a, play.draw(1, 2));
  play.wait_ms(kUntilCommittedMs);
  play.connect({b, you});
  play.stand(b);
}

// A vote for the player arrives in the next term, which another server has won.
void late_vote(EpisodeBuilder& play) {
  const auto [you, a, b] = cast_of(play, play.begin_as_follower());
  play.connect({you, b});
  play.time_out(you);
  play.wait_ms(13);
  const std::uint64_t vote = play.hold(b, you);
  play.elect(b, {a});
  play.stand(you);
  play.connect({you, b});
  play.release(vote);
}

// The voter is ahead with its log, and perhaps with its term.
void refused_candidacy(EpisodeBuilder& play) {
  const auto [you, a, b] = cast_of(play, play.begin_as_follower());
  play.connect({a, b});
  play.write(a, 1);
  play.wait_ms(kUntilCommittedMs);
  play.connect({});
  for (unsigned timeouts = 2 * play.draw(0, 1); timeouts > 0; --timeouts) play.stand(b);
  play.connect({you, b});
  play.stand(you);
}

void late_request(EpisodeBuilder& play) {
  const auto [you, a, b] = cast_of(play, play.begin_as_follower());
  play.connect({you, b});
  play.time_out(b);
  play.wait_ms(3);
  const std::uint64_t request = play.hold(b, you);
  play.stand(b);
  play.release(request);
}

// Replication.

void missed_entries(EpisodeBuilder& play) {
  const auto [you, a, b] = cast_of(play, play.begin_as_follower());
  play.connect({a, b});
  play.write(a, play.draw(1, 2));
  play.wait_ms(kUntilKnownMs);
  play.elect(b, {a});
  play.connect({you, a, b});
  play.wait_ms(2 * kUntilKnownMs);
}

// The leader has committed more than one AppendEntries carries.
void far_behind(EpisodeBuilder& play) {
  const auto [you, a, b] = cast_of(play, play.begin_as_follower());
  play.connect({a, b});
  play.write(a, 3);
  play.wait_ms(2 * kUntilCommittedMs);
  play.connect({you, a, b});
  play.wait_ms(kUntilKnownMs);
}

void conflicting_entries(EpisodeBuilder& play) {
  const auto [you, a, b] = cast_of(play, play.begin_as_leader());
  play.connect({a, b});
  play.write(you, play.draw(1, 3));
  play.lose(you);
  play.elect(a, {b});
  play.write(a, 1);
  play.wait_ms(kUntilKnownMs);
  play.elect(b, {a});
  play.connect({you, a, b});
  play.wait_ms(2 * kUntilKnownMs);
}

// An AppendEntries arrives after a later one, whose entry is committed by then.
void late_append(EpisodeBuilder& play) {
  const auto [you, a, b] = cast_of(play, play.begin_as_follower());
  play.connect({a, you});
  play.write(a, 1);
  const std::uint64_t append = play.hold(a, you);
  play.write(a, 1);
  play.wait_ms(kUntilCommittedMs);
  play.release(append);
}

void stale_leader(EpisodeBuilder& play) {
  const auto [you, a, b] = cast_of(play, play.begin_as_follower());
  play.connect({you, b});
  play.write(a, 1);
  play.elect(b, {you});
  play.write(b, 1);
  play.wait_ms(kUntilCommittedMs);
  play.connect({a, you});
  play.wait_ms(63);
}

// The leader. These are for three or five servers.

EpisodeBuilder::Servers part_of(const EpisodeBuilder::Servers& servers, std::size_t from,
                                std::size_t count) {
  const auto first = servers.begin() + static_cast<std::ptrdiff_t>(from);
  return {first, first + static_cast<std::ptrdiff_t>(count)};
}

EpisodeBuilder::Servers with_player(const EpisodeBuilder& play, EpisodeBuilder::Servers servers) {
  servers.push_back(play.player());
  return servers;
}

void figure_8(EpisodeBuilder& play) {
  const EpisodeBuilder::Servers others = play.begin_as_leader();
  const std::size_t half = others.size() / 2;
  play.connect(with_player(play, part_of(others, 0, half - 1)));
  play.write(play.player(), 1);
  play.wait_ms(kUntilCommittedMs);
  play.lose(play.player());
  play.elect(others.back(), part_of(others, half - 1, half));
  play.connect({});
  play.write(others.back(), 1);
  play.lose(others.back());
  play.elect(play.player(), part_of(others, 0, half));
  play.wait_ms(43);
  play.write(play.player(), 1);
  play.wait_ms(kUntilCommittedMs);
}

void deposed_leader(EpisodeBuilder& play) {
  const EpisodeBuilder::Servers others = play.begin_as_leader();
  play.elect(others.front(), part_of(others, 1, others.size() - 1));
  play.connect({play.player(), others.back()});
  play.wait_ms(77);
}

void lagging_follower(EpisodeBuilder& play) {
  const EpisodeBuilder::Servers others = play.begin_as_leader();
  const EpisodeBuilder::Servers near = part_of(others, 0, others.size() / 2);
  play.connect(with_player(play, near));
  play.write(play.player(), play.draw(2, 3));
  play.wait_ms(kUntilKnownMs);
  play.elect(others.front(), with_player(play, part_of(near, 1, near.size() - 1)));
  play.elect(play.player(), near);
  play.connect({play.player(), others.back()});
  play.wait_ms(2 * kUntilKnownMs);
}

// The reply arrives when the player leads again, in a later term.
void late_reply(EpisodeBuilder& play) {
  const EpisodeBuilder::Servers others = play.begin_as_leader();
  const EpisodeBuilder::Servers near = part_of(others, 0, others.size() / 2);
  play.connect(with_player(play, near));
  play.write(play.player(), 1);
  play.wait_ms(11);
  const std::uint64_t reply = play.hold(near.front(), play.player());
  play.elect(near.front(), with_player(play, part_of(near, 1, near.size() - 1)));
  play.elect(play.player(), near);
  play.release(reply);
}

}  // namespace

std::span<const Level> levels() {
  using Kind = DecisionPoint::Kind;
  static const std::vector<Level> kAll{
      {"elections",
       3,
       only(Kind::VoteRequest) | only(Kind::VoteReply),
       false,
       {longer_but_older_log, shorter_but_newer_log, two_candidates, late_vote},
       {candidate_behind, refused_candidacy, late_request}},
      {"replication",
       3,
       only(Kind::Append),
       false,
       {conflicting_entries, late_append, stale_leader},
       {missed_entries, far_behind}},
      {"leader",
       5,
       only(Kind::AppendReply),
       false,
       {figure_8, deposed_leader},
       {lagging_follower, late_reply}},
      {"everything",
       3,
       kEveryDecision,
       true,
       {longer_but_older_log, two_candidates, conflicting_entries, late_append, figure_8},
       {late_vote, stale_leader}}};
  return kAll;
}

}  // namespace raftarium::classroom
