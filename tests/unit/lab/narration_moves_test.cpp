// The story of moves by hand: each delivery says what its receiver has decided, and no line blames a timeout.

#include <algorithm>
#include <array>
#include <cstdlib>
#include <iterator>
#include <tuple>

#include "base/prng.h"
#include "base/text.h"
#include "lab/telling/narration_fold.h"
#include "story_of.h"
#include "support/seeds.h"
#include "support/test.h"

namespace raftarium::lab {
namespace {

using HandKind = sim::Command::Kind;

std::string action(const std::string& kind, const std::string& fields = "") {
  return base::text(R"({"at": "0ms", "do": ")", kind, '"', fields.empty() ? "" : ", ", fields, "},");
}

std::string on_server(const std::string& kind, int server) {
  return action(kind, base::text(R"("node": "S)", server, '"'));
}

std::string delivery(int from, int to, const std::string& type, int nth = 1) {
  return action("deliver", base::text(R"("at_once": true, "from": "S)", from, R"(", "to": "S)", to,
                                      R"(", "type": "Msg)", type, R"(", "nth": )", nth));
}

std::string election() {
  return on_server("timeout", 1) + delivery(1, 2, "Vote") + delivery(2, 1, "VoteResp");
}

// The timers are long, so only the moves matter.
Scenario by_hand(const std::string& cluster, std::string actions) {
  actions.pop_back();
  auto scenario = parse_scenario(
      "s.json",
      base::text(R"({"raftarium": 8, "title": "T", "duration": "1us", "actions": [)", actions,
                 R"(], "cluster": {"election_timeout": "20s", "heartbeat": "10s", )", cluster, "}}"));
  REQUIRE_MESSAGE(scenario.ok(), scenario.error().message);
  return std::move(*scenario);
}

// The last line that contains `part`, with its reason.
std::string last_told(const Scenario& scenario, const std::string& part) {
  const std::vector<std::string> lines = told(story_of(scenario), part);
  return lines.empty() ? "" : lines.back();
}

constexpr const char* kPaper = R"("members": 2, "dialect": "paper")";
constexpr const char* kEtcd = R"("members": 3, "pre_vote": false)";

TEST_CASE("a delivery by hand says what its receiver has decided, and why") {
  const std::string paper = kPaper;
  const std::string write =
      action("put", R"("key": "x", "value": "1")") + action("deliver", R"("request": 1)");
  const std::string pre_votes =
      on_server("timeout", 1) + delivery(1, 2, "PreVote") + delivery(1, 3, "PreVote");
  const std::string stale =
      election() + on_server("timeout", 2) + on_server("heartbeat", 1) + delivery(1, 2, "Heartbeat");
  const std::tuple<std::string, std::string, const char*> cases[] = {
      {kPaper, on_server("timeout", 1) + delivery(1, 2, "Vote"),
       "S1's RequestVote to S2 arrives. S2 moves on to term 1. S2 votes for S1. "
       "It had not yet voted in this term. Their "
       "logs are equally up to date."},
      {R"("members": 3)", pre_votes + delivery(2, 1, "PreVoteResp") + delivery(3, 1, "PreVoteResp"),
       "S3's pre-vote for S1 arrives. S1 ignores S3's reply. It no longer counts these votes."},
      {paper + R"(, "logs": {"S1": [1], "S2": [1]})",
       election() + delivery(1, 2, "App") + delivery(2, 1, "AppResp"),
       "S2's reply to S1's heartbeat arrives. S1 notes that S2 has entry 1. S1 does not commit entry 1 yet. "
       "The entry has enough copies, but is of term 1, and the current term is 2."},
      {paper + R"(, "logs": {"S1": [1]})", election() + delivery(1, 2, "App"),
       "S1's heartbeat to S2 arrives. S2 rejects S1's heartbeat. It has no entry at index 1, where the "
       "leader's message continues."},
      {kEtcd, election() + action("set_disk", R"("node": "S2", "sync_min": "5s")") + delivery(1, 2, "App"),
       "S1's AppendEntries to S2 arrives. S2 accepts S1's AppendEntries. S2 appends entry 1. Its reply waits"
       " until its disk has synced."},
      {paper + R"(, "no_op_entry": true)",
       election() + write + delivery(1, 2, "App", 2) + delivery(1, 2, "App"),
       "S1's AppendEntries to S2 arrives. S2 has this entry already. It keeps its later entries: only a "
       "conflict removes any."},
      {kEtcd, stale,
       "S1's heartbeat to S2 arrives. S2 rejects S1's heartbeat. The message's term 1 is older than S2's own term 2."},
      {kEtcd, stale + delivery(2, 1, "AppResp"), "S2's rejection of S1's old term arrives. "},
      {kEtcd,
       election() + delivery(1, 2, "App") + delivery(2, 1, "AppResp") + delivery(1, 3, "App") +
           action("transfer", R"("from": "S1", "to": "S2")") + delivery(1, 2, "TimeoutNow") +
           delivery(2, 3, "Vote"),
       "S2's RequestVote to S3 arrives. S3 moves on to term 2. S3 votes for S2. "
       "It had not yet voted in this term. Their "
       "logs are equally up to date. In a leadership transfer, it votes although it has just heard from its "
       "leader."}};
  for (const auto& [cluster, actions, line] : cases) {
    const Scenario scenario = by_hand(cluster, actions);
    EXPECT(last_told(scenario, "No effect") == "");
    EXPECT(last_told(scenario, " arrives.") == std::string(line));
  }
}

TEST_CASE("a move by hand is not blamed on a timeout") {
  EXPECT(
      last_told(by_hand(kEtcd, election() + on_server("check_quorum", 1) + on_server("check_quorum", 1)),
                "steps down") ==
      "S1 steps down as leader of term 1. It has not heard from a majority since its last check (CheckQuorum).");
  EXPECT(last_told(by_hand(kEtcd, election() + action("transfer", R"("from": "S1", "to": "S2")") +
                                      on_server("abort_transfer", 1)),
                   "aborts") == "S1 aborts the leadership transfer to S2. It was told to give up.");
}

TEST_CASE("a lost reply says whether the write has changed the store") {
  const std::tuple<const char*, const char*, bool> writes[] = {
      {"swap", R"("key": "x", "expected": "7", "value": "2")", false},
      {"put", R"("key": "x", "value": "2", "fence": "lock", "token": 5)", false},
      {"put", R"("key": "x", "value": "2")", true}};
  for (const auto& [kind, fields, takes_effect] : writes) {
    const std::string line =
        last_told(by_hand(R"("members": 1, "dialect": "paper")",
                          on_server("timeout", 1) + action(kind, fields) +
                              action("deliver", R"("request": 1)") + action("drop", R"("reply": 1)")),
                  " is lost.");
    EXPECT_MESSAGE(line.contains(takes_effect ? "has taken effect" : "changed nothing"), line);
  }
}

TEST_CASE("moves by hand are neither folded nor reordered") {
  const std::string round = on_server("timeout", 2) + delivery(2, 3, "PreVote") + on_server("timeout", 1);
  const std::vector<StoryLine> story =
      story_of(by_hand(R"("members": 3)", round + round + round + round + round));
  StoryFold fold;
  for (const StoryLine& line : story) fold.add(line);
  EXPECT(story.size() >= 25);
  EXPECT(std::ranges::equal(fold.lines(), story, {}, &StoryLine::what, &StoryLine::what));
}

TEST_CASE("a message that is not in flight is refused, with those that are") {
  const std::string start = on_server("timeout", 1) + delivery(1, 2, "Vote");
  const std::string flights = "; in flight: 2 (MsgVote from S1 to S3), 3 (MsgVoteResp from S2 to S1).";
  for (const auto& [last, why] :
       {std::pair(action("drop", R"("message": 1)"), "message 1 has already arrived or been lost"),
        {action("drop", R"("message": 9)"), "message 9 has not been sent"},
        {delivery(1, 2, "Vote"), "no MsgVote from S1 to S2 is under way"},
        {delivery(1, 3, "Vote", 2), "fewer than 2 messages MsgVote from S1 to S3 are under way"}}) {
    const std::string line = last_told(by_hand(kEtcd, start + last), "No effect");
    EXPECT_MESSAGE(line.contains(why + flights), line);
  }
}

TEST_CASE("a message has the same effect by its number and by its name") {
  const auto digest_of = [](const std::string& moves) {
    Run run(std::make_shared<const Scenario>(by_hand(kEtcd, on_server("timeout", 1) + moves)));
    run.run_until(1'000'000, {});
    return run.world().digest();
  };
  EXPECT(digest_of(delivery(1, 3, "Vote")) ==
         digest_of(action("deliver", R"("message": 2, "at_once": true)")));
  const std::uint64_t dropped = digest_of(action("drop", R"("from": "S1", "to": "S3", "type": "MsgVote")"));
  EXPECT(dropped == digest_of(action("drop", R"("message": 2)")));
  EXPECT(dropped != digest_of(action("drop", R"("message": 1)")));
}

TEST_CASE("two operations take turns by hand") {
  std::string moves = on_server("crash", 1) + action("configure", R"("node": "S3", "pre_vote": false)") +
                      action("operate") + on_server("remove_server", 1);
  for (int i = 0; i < 2; ++i) moves += action("operate");
  Run run(std::make_shared<const Scenario>(by_hand(R"("members": 3)", moves)));
  run.run_until(0, {});
  EXPECT(run.world().process(raft::NodeId(3)) == sim::ProcessState::Running);
  EXPECT_FALSE(run.world().config().of(raft::NodeId(3)).pre_vote);
}

sim::Command any_move(const sim::World& world, base::Prng& prng) {
  constexpr std::array kOnServers{HandKind::Timeout,   HandKind::Timeout, HandKind::Heartbeat,
                                  HandKind::Heartbeat, HandKind::Crash,   HandKind::CheckQuorum,
                                  HandKind::Restart,   HandKind::Restart};
  const auto below = [&](std::size_t count) { return prng.below(static_cast<std::uint32_t>(count)); };
  const std::uint32_t choice = below(20);
  if (choice < 15 && !world.flights().empty()) {
    const std::uint64_t id = std::next(world.flights().begin(), below(world.flights().size()))->first;
    const HandKind kind = choice == 0   ? HandKind::Drop
                          : choice == 1 ? HandKind::Duplicate
                                        : HandKind::Deliver;
    return {.kind = kind, .message = id, .at_once = kind == HandKind::Deliver};
  }
  if (!world.client_messages().empty() && !world.client_messages().back().is_reply)
    return {.kind = HandKind::Deliver, .request = world.client_messages().back().request};
  if (choice >= 18) return {.kind = HandKind::Put, .node = world.leader(), .key = "x", .value = "1"};
  return {.kind = kOnServers.at(below(kOnServers.size())),
          .node = raft::NodeId(1 + below(world.members().size()))};
}

// The number after `words` in `line`, or 0.
std::uint64_t number_in(const std::string& line, const std::string& words) {
  const std::size_t at = line.find(words);
  return at == std::string::npos ? 0 : std::strtoull(line.c_str() + at + words.size(), nullptr, 10);
}

// Holds the line of a delivery to its receiver's state before and after it.
void check_delivery(const raft::Message& message, const raft::Status& before, const raft::Status& after,
                    const std::string& why) {
  const std::string server = base::text('S', message.to);
  const std::string sender = base::text('S', message.from);
  const bool has_new_log = after.last_index != before.last_index || after.last_term != before.last_term;
  const bool has_new_vote =
      message.type == raft::MessageType::MsgVote && after.hard_state.vote == message.from &&
      (before.hard_state.vote != message.from || before.hard_state.term != after.hard_state.term);
  const bool says_vote = why.contains(base::text(server, " votes for ", sender));
  EXPECT((!has_new_vote || says_vote));
  EXPECT((!says_vote || after.hard_state.vote == message.from));
  if (const std::uint64_t term = number_in(why, "moves on to term "); term != 0)
    EXPECT((term == after.hard_state.term.value() && term > before.hard_state.term.value()));
  if (const std::uint64_t index = number_in(why, "learns that entry "); index != 0)
    EXPECT((index == after.hard_state.commit.value() && index > before.hard_state.commit.value()));
  if (const std::uint64_t index = number_in(why, sender + " has entry "); index != 0)
    EXPECT(std::ranges::find(after.progress, message.from, &raft::ProgressView::id)->match.value() ==
           index);
  if (const std::uint64_t index = number_in(why, "does not commit entry "); index != 0)
    EXPECT(after.hard_state.commit.value() < index);
  if (message.type == raft::MessageType::MsgApp)
    EXPECT(has_new_log == (why.contains(server + " appends ") && !why.contains("appends nothing")));
  if (why.contains("Nothing changes") || why.contains(server + " ignores "))
    EXPECT((!has_new_log && after.hard_state.commit == before.hard_state.commit));
}

TEST_CASE("every message that is delivered by hand has a true line with its receiver's decision") {
  const test::Seeds seeds = test::seeds_of("RAFTARIUM_STORMS", {1, test::last_seed(100)});
  std::size_t checked = 0;
  for (std::uint64_t seed = seeds.first; seed <= seeds.last; ++seed) {
    base::Prng prng(seed);
    Run run(std::make_shared<const Scenario>(
        by_hand(base::text(R"("members": )", 3 + seed % 3, seed % 2 == 0 ? R"(, "dialect": "paper")" : ""),
                on_server("timeout", 1))));
    run.run_until(0, {});
    for (int move = 0; move < 300; ++move) {
      const sim::World before = run.world();
      const sim::Command command = any_move(before, prng);
      if (!run.act(command) || !command.at_once) continue;
      const raft::Message& message = before.flights().at(command.message).message;
      const std::vector<StoryLine> lines = run.story();
      if (!lines.front().what.ends_with(" arrives.")) continue;
      INFO("seed ", seed, ", move ", move, ": ", lines.front().what, " ", lines.front().why);
      EXPECT((!lines.front().why.empty() ||
              std::ranges::contains(lines.begin() + 1, lines.end(), message.to, &StoryLine::node)));
      check_delivery(message, before.member(message.to).status(), run.world().member(message.to).status(),
                     lines.front().why);
      ++checked;
    }
  }
  EXPECT(checked > 50 * (seeds.last - seeds.first + 1));
}

}  // namespace
}  // namespace raftarium::lab
