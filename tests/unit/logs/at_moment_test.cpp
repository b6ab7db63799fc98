// The known and unknown facts about a cluster at one time.

#include "logs/tell/at_moment.h"

#include "cluster.h"
#include "support/test.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)
using logs::account_of;
using logs::at;
using logs::MemberState;
using logs::MemberThen;
using logs::Moment;
using raft::Role;

namespace {

logs::TimeUs after(double s) { return static_cast<logs::TimeUs>(s * 1e6) + 1'772'359'200'000'000; }

std::string words(const MemberThen& then) {
  static constexpr const char* kStates[] = {"runs",    "not yet",   "down",    "unseen",
                                            "stalled", "not added", "removed", "replaced"};
  static constexpr const char* kRoles[] = {"follower", "candidate", "leader", "pre-candidate"};
  const auto number = [](const auto& fact) { return fact.value ? std::to_string(*fact.value) : "?"; };
  std::string all =
      then.state == MemberState::Runs ? "" : std::string(kStates[static_cast<int>(then.state)]) + ' ';
  all += then.role.value ? kRoles[static_cast<int>(*then.role.value)] : "?";
  return all + " term " + number(then.term) + " commit " + number(then.commit) + " last " +
         number(then.last);
}
std::string words(const Moment& moment) {
  std::string all;
  for (const MemberThen& then : moment.members) all += words(then) + '\n';
  return all;
}
using Words = std::vector<std::string>;

}  // namespace

TEST_CASE("values that no line shows are unknown, not zero") {
  const logs::Account account = account_of(logs::first_election("a"));
  const logs::Moments moments(account);
  const std::string unknown = "? term ? commit ? last ?\n";
  EXPECT(words(moments.at(after(0.5))) == unknown + unknown + unknown);
  EXPECT(words(moments.at(after(1.005))) == "candidate term 1 commit ? last ?\n" + unknown + unknown);
  const Moment elected = moments.at(after(1.03));
  EXPECT(words(elected) ==
         "leader term 1 commit ? last ?\n"
         "follower term 1 commit ? last ?\n"
         "follower term 1 commit ? last ?\n");
  EXPECT(elected.members[0].role.says->kind == logs::Kind::Leader);
  EXPECT(elected.members[1].role.says->kind == logs::Kind::Follows);
}

TEST_CASE("a stopped server is down, and has no known state when it starts") {
  std::vector<std::string> lines = logs::first_election("a");
  lines.push_back(at(9, "b", R"("event":"peer_down","peer":"a","reason":"closed")"));
  lines.push_back(at(9, "c", R"("event":"peer_down","peer":"a","reason":"closed")"));
  lines.push_back(at(10.3, "b", R"("event":"candidate","term":2)"));
  lines.push_back(at(10.31, "b", R"("event":"leader","term":2)"));
  lines.push_back(at(14, "a", R"("event":"started")"));
  lines.push_back(at(30, "c", R"("event":"peer_up","peer":"b")"));
  const logs::Account account = account_of(lines);
  const logs::Moments moments(account);
  EXPECT(words(moments.at(after(8)).members[0]) == "leader term 1 commit ? last ?");
  const MemberThen down = moments.at(after(10)).members[0];
  EXPECT(down.state == MemberState::Down);
  EXPECT(down.state_says->kind == logs::Kind::PeerDown);
  EXPECT(words(moments.at(after(20))) ==
         "? term ? commit ? last ?\n"
         "leader term 2 commit ? last ?\n"
         "follower term 1 commit ? last ?\n");
}

TEST_CASE("a server's state is unknown after its last line if no log shows its end") {
  std::vector<std::string> lines = logs::first_election("a");
  lines.push_back(at(30, "b", R"("event":"started")"));
  lines.push_back(at(40, "c", R"("event":"peer_up","peer":"b")"));
  const logs::Account account = account_of(lines);
  const logs::Moments moments(account);
  EXPECT(moments.at(after(1.03)).members[1].state == MemberState::Unseen);
  EXPECT(moments.at(after(29)).members[1].state == MemberState::Unseen);
  EXPECT(moments.at(after(30)).members[1].state == MemberState::Runs);
}

TEST_CASE("a vote is in flight until it arrives") {
  std::vector<std::string> lines = logs::first_election("a");
  for (const char* to : {"b", "c"})
    lines.push_back(at(20, "a", R"("event":"asked_vote","term":2,"to":")" + std::string(to) + '"'));
  lines.push_back(at(20.01, "b", R"("event":"cast_vote","for":"a","term":2)"));
  lines.push_back(at(20.02, "a", R"("event":"got_vote","from":"b","term":2)"));
  lines.push_back(at(20.03, "a", R"("event":"leader","term":2)"));
  const logs::Account account = account_of(lines);
  const logs::Moments moments(account);
  const auto votes = [&](double s) {
    Words all;
    for (const logs::Ballot& vote : moments.at(after(s)).ballots) {
      all.push_back(account.history.member(vote.from).name + (vote.answers ? " answers " : " asks ") +
                    account.history.member(vote.to).name + (vote.arrives ? "" : ", who knows"));
    }
    return all;
  };
  EXPECT(votes(19.9).empty());
  EXPECT(votes(20.005) == Words{"a asks b", "a asks c, who knows"});
  EXPECT(votes(20.015) == Words{"a asks c, who knows", "b answers a"});
  EXPECT(votes(20.025) == Words{"a asks c, who knows"});
  EXPECT(votes(20.03).empty());  // it leads and needs no more votes
}

TEST_CASE("the end of a log is unknown if lines about its growth are missing") {
  std::vector<std::string> lines = logs::first_election("a");
  lines.push_back(at(2, "a", R"("event":"committed","term":1,"index":7)"));
  lines.push_back(at(3, "b", R"("event":"lost_leader","term":1)"));
  lines.push_back(at(3, "b", R"("event":"cast_vote","for":"c","term":2,"log_term":1,"index":9)"));
  lines.push_back(at(4, "b", R"("event":"follows","leader":"c","term":2)"));
  lines.push_back(at(5, "b", R"("event":"appended","term":2,"log_term":2,"index":10)"));
  const logs::Account account = account_of(lines);
  const logs::Moments moments(account);
  EXPECT(moments.at(after(2)).members[0].commit.value == 7);
  EXPECT(moments.at(after(3)).members[1].last.value == 9);
  EXPECT(!moments.at(after(4)).members[1].last.value.has_value());
  EXPECT(moments.at(after(5)).members[1].last.value == 10);
  EXPECT(!moments.at(after(5)).members[1].commit.value.has_value());
}

TEST_CASE("the state of a server without a log is taken from the other logs") {
  const logs::Account account =
      account_of({at(0, "a", R"("event":"started","election_timeout":"1s","voters":["a","b","c"])"),
                  at(1, "a", R"("event":"cast_vote","for":"b","term":1)"),
                  at(1.1, "a", R"("event":"follows","leader":"b","term":1)"),
                  at(9, "a", R"("event":"follows","leader":"c","term":2)"),
                  at(20, "a", R"("event":"peer_up","peer":"c")")});
  const logs::Moments moments(account);
  EXPECT(words(moments.at(after(1)).members[1]) == "candidate term 1 commit ? last ?");
  EXPECT(words(moments.at(after(2)).members[1]) == "leader term 1 commit ? last ?");
  EXPECT(words(moments.at(after(10))) ==
         "follower term 2 commit ? last ?\n"
         "? term ? commit ? last ?\n"
         "leader term 2 commit ? last ?\n");
}

TEST_CASE("each time with a change is listed once") {
  const logs::Account account = account_of(logs::first_election("a"));
  const logs::Moments moments(account);
  const auto& turns = moments.turns();
  REQUIRE(!turns.empty());
  for (std::size_t i = 1; i < turns.size(); ++i) EXPECT(turns[i - 1].time_us < turns[i].time_us);
  const auto elected =
      std::ranges::find_if(turns, [](const auto& turn) { return turn.time_us == after(1.02); });
  REQUIRE(elected != turns.end());
  EXPECT(elected->says->kind == logs::Kind::Leader);
}

TEST_CASE("logs without events give an empty moment") {
  const logs::Account account = account_of({});
  const logs::Moments moments(account);
  EXPECT(moments.at(0).members.empty());
  EXPECT(moments.turns().empty());
}
