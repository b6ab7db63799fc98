// Every mark and label of the stage is checked against the world, at each step of built-in and random runs. The checks
// use the messages that have arrived and the servers' states, never the core's decisions, from which marks are made.

#include <algorithm>
#include <map>
#include <ranges>
#include <set>

#include "classroom/catalog/library.h"
#include "hunt/random_runs/random_run.h"
#include "lab/telling/counterexamples.h"
#include "support/seeds.h"
#include "support/test.h"
#include "viz/actions/library.h"
#include "viz/frame/conflicts.h"
#include "viz/frame/find.h"
#include "viz/frame/marks/callouts.h"
#include "viz/frame/marks/decision.h"

namespace raftarium::viz {
namespace {

// What a sentence may rely on. `n` has its numbers.
struct StepFacts {
  const raft::Status& before;
  const raft::Status& after;
  const raft::Message& message;
  const DecisionMark& mark;
  const MemberView& server;
  std::array<std::uint64_t, 4> n{};

  bool has_majority() const {
    const Tally& tally = mark.tally;
    return tally.share(tally.voters).decides() &&
           (tally.old_voters.none() || tally.share(tally.old_voters).decides());
  }
  bool has_term(std::uint64_t index, std::uint64_t term) const {
    const EntryView* entry = entry_at(server, raft::Index(index));
    return entry == nullptr ? index <= after.last_index.value() : entry->term.value() == term;
  }
};

struct MarkClaim {
  const char* words;  // # is a number
  bool (*holds)(const StepFacts&);
};
using Facts = const StepFacts&;
const std::vector<MarkClaim> kMarkClaims{
    {" votes for S#",
     [](Facts f) { return f.after.hard_state.vote.value() == f.n[0] && f.message.from.value() == f.n[0]; }},
    {"It had not yet voted in this term",
     [](Facts f) {
       return f.before.hard_state.vote == raft::kNone || f.message.term > f.before.hard_state.term;
     }},
    {"has already voted for S#", [](Facts f) { return f.after.hard_state.vote.value() == f.n[0]; }},
    {"equally up to date",
     [](Facts f) {
       return f.message.index == f.before.last_index && f.message.log_term == f.before.last_term;
     }},
    {"log ends in term #, and its own in term #, which is later",
     [](Facts f) {
       return f.message.log_term.value() == f.n[0] && f.before.last_term.value() == f.n[1] &&
              f.n[0] < f.n[1];
     }},
    {"log ends in term #, which is later than its own",
     [](Facts f) { return f.message.log_term.value() == f.n[0] && f.before.last_term.value() < f.n[0]; }},
    {"log is empty, and its own is not",
     [](Facts f) { return f.message.index.is_zero() && !f.before.last_index.is_zero(); }},
    {"is shorter: # < #",
     [](Facts f) {
       return f.message.index.value() == f.n[0] && f.before.last_index.value() == f.n[1] &&
              f.message.log_term == f.before.last_term;
     }},
    {"term # is older than S#'s own term #",
     [](Facts f) {
       return f.message.term.value() == f.n[0] && f.before.id.value() == f.n[1] &&
              f.before.hard_state.term.value() == f.n[2] && f.n[0] < f.n[2];
     }},
    {"own vote or acknowledgement. It is of term #, and comes too late for term #",
     [](Facts f) { return f.n[0] < f.n[1] && f.before.hard_state.term.value() == f.n[1]; }},
    {"moves on to term #",
     [](Facts f) {
       return f.message.term.value() == f.n[0] && f.before.hard_state.term < f.after.hard_state.term;
     }},
    {"steps down",
     [](Facts f) {
       return f.before.soft_state.role == raft::Role::Leader &&
              f.after.soft_state.role != raft::Role::Leader;
     }},
    {"It has no entry at index #",
     [](Facts f) { return f.message.index.value() == f.n[0] && f.after.last_index.value() < f.n[0]; }},
    {"Its entry # must have term #, as on S#, but has term #",
     [](Facts f) {
       return f.has_term(f.n[0], f.n[3]) && f.message.log_term.value() == f.n[1] &&
              f.message.from.value() == f.n[2];
     }},
    {"'s through entry #",
     [](Facts f) {
       return f.n[0] != f.message.index.value() ? f.n[0] < f.before.first_index.value()
                                                : f.has_term(f.n[0], f.message.log_term.value());
     }},
    {"deletes its entries from index #",
     [](Facts f) { return f.n[0] <= f.before.last_index.value() && f.n[0] > f.message.index.value(); }},
    {"learns that entry # is committed",
     [](Facts f) {
       const bool still_waits = f.mark.told.why.contains("waits until");
       return f.before.hard_state.commit.value() < f.n[0] &&
              (still_waits ? f.after.hard_state.commit.value() < f.n[0]
                           : f.after.hard_state.commit.value() == f.n[0]);
     }},
    {"commits entry #. A majority",
     [](Facts f) {
       return f.after.hard_state.commit.value() >= f.n[0] &&
              (f.mark.tally.voters.none() || f.has_majority());
     }},
    {"does not commit entry # yet", [](Facts f) { return f.after.hard_state.commit.value() < f.n[0]; }},
    {"commit entry # yet. The entry has enough copies, but is of term #",
     [](Facts f) { return f.has_term(f.n[0], f.n[1]) && f.n[1] != f.after.hard_state.term.value(); }},
    {"wins term #",
     [](Facts f) {
       return f.after.soft_state.role == raft::Role::Leader && f.after.hard_state.term.value() == f.n[0] &&
              (f.has_majority() || !f.mark.mistake.empty());
     }},
    {"It has no majority", [](Facts f) { return !f.has_majority(); }},
    {"has not heard from a majority", [](Facts f) { return !f.has_majority(); }},
    {"starts an election for term #",
     [](Facts f) {
       return f.after.hard_state.term.value() == f.n[0] && f.after.hard_state.vote == f.after.id;
     }},
    {"applies entry #",
     [](Facts f) { return f.before.applied.value() < f.n[0] && f.n[0] <= f.after.applied.value(); }},
    {"It still follows S#", [](Facts f) { return f.after.soft_state.leader.value() == f.n[0]; }},
    {"appends a client's write as entry #",
     [](Facts f) {
       return f.before.last_index.value() < f.n[0] && f.has_term(f.n[0], f.after.hard_state.term.value());
     }},
    {"It has voted for itself", [](Facts f) { return f.after.hard_state.vote == f.after.id; }},
    {"is longer: # > #",
     [](Facts f) {
       return f.message.index.value() == f.n[0] && f.before.last_index.value() == f.n[1] &&
              f.message.log_term == f.before.last_term;
     }},
};

bool reads_as(const std::string& text, std::string_view words, std::array<std::uint64_t, 4>& numbers) {
  std::size_t at = text.find(words.substr(0, words.find('#')));
  std::size_t count = 0;
  for (const char letter : words) {
    if (at >= text.size()) return false;
    if (letter != '#' && text[at++] != letter) return false;
    if (letter != '#') continue;
    const std::size_t end = text.find_first_not_of("0123456789", at);
    if (end == at) return false;
    numbers.at(count++) = std::stoull(text.substr(at, end - at));
    at = end;
  }
  return true;
}

std::string all_said_by(const DecisionMark& mark) {
  std::string words = mark.gist.what + " " + mark.gist.why;
  for (const DecisionMark::Sentence& one : mark.side_effects) words += " " + one.what + " " + one.why;
  return words;
}

class MarkChecker {
 public:
  void check(const lab::Scenario& scenario, std::uint64_t events) {
    lab::Timeline timeline(scenario);
    arrived_.clear();
    Frame frame = build_frame(timeline, {.disk_of = {}, .entry = {}, .trace = false});
    for (std::uint64_t event = 1; event <= events && timeline.now_us() < scenario.end_us(); ++event) {
      const auto flights = timeline.world().flights();
      timeline.step_event();
      if (timeline.event_count() < event) break;
      std::vector<raft::Message> now;
      for (const sim::Event& one : timeline.world().events()) {
        if (one.kind == sim::Event::Kind::Delivered)
          now.push_back(flights.find(one.message_id)->second.message);
      }
      for (const raft::Message& message : now) arrived_[{message.from, message.to}].push_back(message);
      // Nine in ten plain heartbeats are left out.
      const auto is_plain = [](const sim::Event& one) {
        return one.apparent_type() == raft::MessageType::MsgHeartbeat ||
               one.apparent_type() == raft::MessageType::MsgHeartbeatResp;
      };
      if (event % 10 != 0 && std::ranges::all_of(timeline.world().events(), is_plain)) continue;
      picture_memory::begin();
      frame = build_frame(timeline, {.disk_of = {}, .entry = {}, .trace = false, .decision = true},
                          std::move(frame));
      REQUIRE(frame.decision != nullptr);
      const DecisionMark& mark = *frame.decision;
      INFO(scenario.title, ", seed ", scenario.cluster.seed, ", event ", event, ": ", mark.title, " | ",
           all_said_by(mark));
      EXPECT(mark.event == event);
      EXPECT_FALSE(mark.title.empty());
      if (now.size() <= 1) check_decision(frame, now.empty() ? raft::Message() : now.front());
      for (const MemberView& member : frame.members) {
        check_harm(timeline.world(), frame, member);
        for (const Callout& row : callouts_of(frame, member, {.is_selected = true}))
          check_callout(frame, member, row);
      }
    }
  }

  std::set<std::string> claimed;

 private:
  // Each counted voter has sent a reply of this kind, and that has arrived.
  void check_tally(const Frame& frame, const MemberView& server, Callout::Kind kind, const Tally& tally) {
    const bool is_sound = frame.cluster->bugs == raft::Bugs();
    for (const MemberView& voter : frame.members) {
      if (voter.id == server.id || !tally.yes[static_cast<std::size_t>(voter.id.value())]) continue;
      const auto counts = [&](const raft::Message& reply) {
        using Type = raft::MessageType;
        if (is_sound && reply.term < server.status.hard_state.term && reply.type != Type::MsgPreVoteResp)
          return false;
        if (kind == Callout::Kind::Votes)
          return !reply.reject && (reply.type == Type::MsgVoteResp || reply.type == Type::MsgPreVoteResp);
        return kind == Callout::Kind::Copies ? reply.type == Type::MsgAppResp
                                             : raft::is_response(reply.type);
      };
      const std::vector<raft::Message>& replies = arrived_[{voter.id, server.id}];
      EXPECT_MESSAGE(std::ranges::any_of(replies | std::views::reverse, counts),
                     std::string(about(kind).region), " counts ", voter.id.value());
    }
  }

  void check_callout(const Frame& frame, const MemberView& server, const Callout& row) {
    if (!row.text.contains("or new")) check_tally(frame, server, row.kind, row.tally);
    if (row.tally.voters.any()) EXPECT(row.tally.voters == set_of(server.status.conf_state.voters));
    if (row.tally.voters.any() && row.tally.old_voters.none())
      EXPECT(row.text.starts_with(in_words(row.tally.share(row.tally.voters))));
    if (row.kind == Callout::Kind::Votes && is_leader(server) && frame.cluster->bugs == raft::Bugs())
      EXPECT_MESSAGE(row.tally.share(row.tally.voters).decides(), kept(row.text));
    const bool has_cut = std::ranges::any_of(frame.links, &LinkView::cut);
    if (!has_cut) EXPECT((row.text + row.brief).find("cut") == Words::npos);
  }

  void check_decision(const Frame& frame, const raft::Message& message) {
    const DecisionMark& mark = *frame.decision;
    if (!mark.change) return;
    const MemberView& server = *find_member(frame, mark.server);
    EXPECT(mark.change->after.hard_state == server.status.hard_state);
    if (message.to != raft::kNone && mark.cause == DecisionMark::Cause::Message) {
      EXPECT((mark.server == message.to && mark.peer == message.from));
      EXPECT_FALSE(mark.gist.what.empty());
      const std::map<std::string, std::uint64_t> sent{{"term", message.term.value()},
                                                      {"prevLogIndex", message.index.value()},
                                                      {"prevLogTerm", message.log_term.value()},
                                                      {"lastLogIndex", message.index.value()},
                                                      {"lastLogTerm", message.log_term.value()},
                                                      {"leaderCommit", message.commit.value()}};
      for (const auto& [name, value] : mark.fields) {
        if (sent.contains(name)) EXPECT(value == std::to_string(sent.at(name)));
      }
    }
    if (!mark.tally_title.ends_with("or new"))
      check_tally(frame, server, count_callout(mark.counted, mark.tally, {}).kind, mark.tally);
    StepFacts facts{mark.change->before, mark.change->after, message, mark, server};
    for (const MarkClaim& claim : kMarkClaims) {
      if (!reads_as(all_said_by(mark), claim.words, facts.n)) continue;
      claimed.insert(claim.words);
      EXPECT_MESSAGE(claim.holds(facts), std::string(claim.words));
    }
    for (const char* words : {"term # = term #", "term # ≠ term #", "term # < term #", "term # > term #"}) {
      for (std::size_t i = 0; i < 2 && reads_as(mark.comparison + ".", words, facts.n); ++i) {
        const EntryView* entry = entry_at(*find_member(frame, mark.cells[i].server), mark.cells[i].last);
        if (entry != nullptr)
          EXPECT(entry->term.value() ==
                 facts.n.at(mark.cells[i].server < mark.cells[1 - i].server ? 0 : 1));
      }
    }
  }

  static void check_harm(const sim::World& world, const Frame& frame, const MemberView& server) {
    const Harm& harm = server.harm;
    if (frame.violations == 0) EXPECT_FALSE(harm.any());
    for (const EntryView& lost : harm.lost) {
      const EntryView* own = entry_at(server, lost.index);
      EXPECT(world.checkers().committed_term(lost.index) == lost.term);
      EXPECT((own == nullptr || own->term != lost.term));
    }
    if (harm.value.empty()) return;
    EXPECT(harm.value != find_member(frame, harm.differs_from)->harm.value);
    const bool is_stored = std::ranges::any_of(
        server.store, [&](const kv::KeyValue& pair) { return text_of(pair) == harm.value; });
    EXPECT(is_stored != (harm.value.starts_with("no ") || server.process == Process::Crashed));
  }

  std::map<std::pair<raft::NodeId, raft::NodeId>, std::vector<raft::Message>> arrived_;
};

lab::Scenario run_with_bug(std::size_t bug) {
  return *lab::parse_scenario("bug.json", lab::counterexample_of(static_cast<raft::Bug>(bug)));
}

}  // namespace

TEST_SUITE("marks") {
  TEST_CASE("marks and labels are true in built-in scenarios, with bug switches and in random runs") {
    MarkChecker checker;
    const std::uint64_t events = test::sized(200, 400, 3000);
    for (const ScenarioInfo& info : test::some_of(library())) {
      if (info.kind == ScenarioInfo::Kind::Scenario && info.name != "new_cluster")
        checker.check(*classroom::built_in_scenario(info.name), events);
    }
    for (std::size_t bug = 0; bug < raft::kBugCount; bug += test::kOneIn)
      checker.check(run_with_bug(bug), events);
    const test::Seeds seeds = test::seeds_of("RAFTARIUM_MARKED_RUNS", {1, test::sized(4, 30, 300)});
    for (std::uint64_t seed = seeds.first; seed <= seeds.last; ++seed)
      checker.check(hunt::play_random_run({hunt::profile_named("swarm")}, seed).scenario, 2 * events);
    // Here a sync ends in a later term than it began.
    checker.check(hunt::play_random_run({hunt::profile_named("swarm")}, 150).scenario, events);
    for (const MarkClaim& claim : kMarkClaims) {
      if (!test::is_small())
        EXPECT_MESSAGE(checker.claimed.contains(claim.words), "never said: ", std::string(claim.words));
    }
  }

  TEST_CASE("every violation of a bug switch is marked at a server") {
    for (std::size_t bug = 0; bug < raft::kBugCount; ++bug) {
      lab::Timeline timeline(run_with_bug(bug));
      timeline.seek_time(timeline.scenario().end_us());
      const Frame frame = build_frame(timeline);
      CAPTURE(timeline.scenario().title);
      EXPECT((frame.violations > 0) ==
             std::ranges::any_of(frame.members, [](const MemberView& one) { return one.harm.any(); }));
    }
  }

  TEST_CASE("a rejection is not shown once its server has the entries") {
    const auto scenario =
        lab::parse_scenario("run.json", R"({"raftarium": 8, "title": "Run", "seed": 748836,
      "duration_ms": 5000, "cluster": {"members": 7, "dialect": "etcd", "latency_min": "15ms"}, "actions": [
      {"at_ms": 400, "do": "load", "key": "k", "count": 12, "clients": 1, "every_us": 400000, "keys": 3,
       "reads_per_million": 200000},
      {"at_ms": 700, "do": "nemesis", "faults": ["partition"], "strikes": 5, "between_us": 700000,
       "lasts_us": 900000}]})");
    REQUIRE(scenario.ok());
    lab::Timeline timeline(*scenario);
    timeline.seek_time(2'925'096);
    EXPECT(last_decision(timeline)->gist.what == "S4 rejects S1's AppendEntries.");
    timeline.seek_time(3'010'437);  // S4 rejects one message, and accepts the next
    EXPECT(last_decision(timeline)->server == raft::NodeId(4));
    EXPECT(!last_decision(timeline)->gist.what.contains("rejects"));
  }

  TEST_CASE("a pause between events shows the last step that tells, and leaves the run as it is") {
    lab::Timeline timeline(*classroom::built_in_scenario("impatient_and_behind"));
    EXPECT(last_decision(timeline) == nullptr);
    timeline.seek_time(1'250'000);
    const std::uint64_t digest = timeline.digest();
    const auto mark = last_decision(timeline);
    EXPECT(mark->event < timeline.event_count());
    EXPECT(mark->cause != DecisionMark::Cause::Loss);
    EXPECT(timeline.digest() == digest);
    timeline.step_event();
    EXPECT(last_decision(timeline)->event == timeline.event_count());
  }
}

}  // namespace raftarium::viz
