// Each question, on clusters whose answer is known. Runs are compared with their replays.

#include <map>
#include <memory>
#include <numeric>

#include "lab/timeline/play.h"
#include "lab/timeline/run.h"
#include "measure/stability_figures.h"
#include "measure/tolerance.h"
#include "measured.h"

namespace raftarium::measure {
namespace {

// A message takes 1 ms within a site. The round trips are 10 ms from a to b, 80 ms from a to c, and 60 ms from b to c.
const std::string kFixedSites =
    R"("members": 3, "latency_min": "1ms", "latency_mean": "0s", "election_timeout": "500ms", "sites": ["a", "b", "c"],
       "round_trips": {"a/b": "10ms", "a/c": "80ms", "b/c": "60ms"})";
const std::string kCrashAtOneSecond = R"({"at": "1s", "do": "crash", "node": "leader"})";

// A run as the stage plays it: from the saved scenario, and with all checks.
struct Replay {
  explicit Replay(const RunDetail& detail) : run(saved(detail.scenario)) {
    const lab::Journal journal = lab::journal_of(*saved(detail.scenario));
    while (run.has_due(detail.scenario.end_us(), journal)) {
      run.step(journal);
      events.append_range(run.world().events());
    }
    EXPECT(run.world().violations().empty());
  }

  static std::shared_ptr<const lab::Scenario> saved(const lab::Scenario& scenario) {
    auto read = lab::parse_scenario("run.json", lab::to_json(scenario, false));
    REQUIRE_MESSAGE(read.ok(), read.error().message);
    return std::make_shared<const lab::Scenario>(std::move(*read));
  }

  sim::TimeUs time_of(sim::Command::Kind kind) const {
    for (const sim::Event& event : events) {
      if (event.kind == sim::Event::Kind::Acted && event.command->kind == kind) return event.time_us;
    }
    FAIL("the action did not take place");
    return 0;
  }

  std::vector<sim::TimeUs> elections_after(sim::TimeUs time_us) const {
    std::vector<sim::TimeUs> times_us;
    for (const sim::Event& event : events) {
      if (event.kind == sim::Event::Kind::Raft && event.raft.kind == raft::Event::Kind::BecameLeader &&
          event.time_us > time_us)
        times_us.push_back(event.time_us - time_us);
    }
    return times_us;
  }

  lab::Run run;
  std::vector<sim::Event> events;
};

TEST_SUITE("failover") {
  TEST_CASE(
      "it takes about an election timeout, and the write a round trip to a follower and the client more") {
    const Measured all(
        experiment_text(R"("question": "failover")", R"("members": 3, "election_timeout": "1s",
                           "heartbeat": "100ms", "latency_min": "1ms", "latency_mean": "0s")"),
        400);
    for (std::uint64_t run = 0; run < 400; ++run) {
      const Sample& sample = all.results.at(0, run);
      EXPECT(sample.values[0] >= 890'000);
      EXPECT((sample.causes[0] != Cause::OneElection || sample.values[0] <= 2'010'000));
      EXPECT(sample.values[1] - sample.values[0] >= 4000);
      EXPECT(sample.values[1] - sample.values[0] <= 6000);
    }
    // The first of two timers between 1 s and 2 s has a median of 1.29 s. They began half a heartbeat before the crash.
    const Estimate median = all.of(0).percentiles.front().value();
    EXPECT((median.low < 1'243'000 && 1'243'000 < median.high));
  }

  TEST_CASE("each run replays with its value, after each fault") {
    using Kind = sim::Command::Kind;
    for (const char* cluster :
         {R"("members": 5, "pre_vote": false)",
          R"("sites": ["london", "iowa", "dublin"], "election_timeout": "500ms", "sync_median": "2ms",
                                   "sync_p99": "20ms", "own": {"S2": {"priority": 1}})"}) {
      const Plan plan = valid_plan(experiment_text(R"("question": "failover", "behind": 1, "variants": [
          {"set": ["fault=crash"]}, {"set": ["fault=pause"]}, {"set": ["fault=isolate"]}])",
                                                   cluster));
      std::size_t row = 0;
      for (const Kind fault : {Kind::Crash, Kind::Pause, Kind::Isolate}) {
        for (std::uint64_t run = 0; run < 8; ++run) {
          INFO(std::string(cluster), ", row ", row, ", run ", run);
          const RunDetail detail = inspect_run(plan, row, run, 0);
          EXPECT(detail.sample == play_run(plan, row, run));
          const Replay replay(detail);
          const sim::TimeUs failed_us = replay.time_of(fault);
          EXPECT(replay.elections_after(failed_us).at(0) == detail.sample.values[0]);
          EXPECT(replay.run.world().requests().back().done_us - failed_us == detail.sample.values[1]);
          EXPECT((detail.begin_us < failed_us && failed_us - detail.begin_us <= 100'000));
          expect_part(detail.story, " won ");
        }
        ++row;
      }
    }
  }

  TEST_CASE("followers that are behind lack the last entry, and cannot win") {
    const Plan plan =
        valid_plan(experiment_text(R"("question": "failover", "behind": 2)", R"("members": 5)"));
    for (std::uint64_t run = 0; run < 10; ++run) {
      RunDetail detail = inspect_run(plan, 0, run, 0);
      const raft::NodeId winner = Replay(detail).run.world().leader();
      detail.scenario.duration_us = Replay(detail).time_of(sim::Command::Kind::Crash);
      detail.scenario.actions.pop_back();
      const Replay at_the_crash(detail);
      const sim::World& world = at_the_crash.run.world();
      std::vector<raft::NodeId> behind;
      for (const raft::NodeId node : world.members()) {
        if (world.process(node) == sim::ProcessState::Running &&
            world.member(node).node().last_index() == raft::Index(1))
          behind.push_back(node);
      }
      EXPECT(behind.size() == 2);
      EXPECT_FALSE(raft::contains(behind, winner));
    }
  }

  TEST_CASE("runs that never finish are counted, and are longer than all others") {
    const Measured none(experiment_text(R"("question": "failover", "limit": "1s")", R"("members": 2)"), 10);
    EXPECT(none.of(0).unfinished == 10);
    EXPECT(none.sentence() ==
           "None of 10 runs finished, because the voters that are left are not a majority.");
    const Measured some(experiment_text(R"("question": "failover", "limit": "400ms")"), 100);
    EXPECT(some.of(0).runs == 100);
    REQUIRE(some.of(0).unfinished > 0);
    EXPECT(some.runs_with(Cause::Unfinished, 0) == some.of(0).unfinished);
    EXPECT(some.median(0) == Measured(experiment_text(R"("question": "failover")"), 100).median(0));
    expect_part(some.sentence(),
                " of 100 runs did not finish within 400 ms, because no candidate got enough votes");
  }

  TEST_CASE("variants share their seeds, so a setting without an effect changes no run") {
    const Measured both(
        experiment_text(R"("question": "failover", "variants": [{}, {"set": ["snapshot_entries=1000"]}])"),
        20);
    for (std::uint64_t run = 0; run < 20; ++run) EXPECT(both.results.at(0, run) == both.results.at(1, run));
    EXPECT_FALSE(both.results.at(0, 0) == both.results.at(0, 1));
  }
}

TEST_SUITE("latency") {
  TEST_CASE("each kind of request takes its round trips, by the sites of the leader and the client") {
    const Measured all(experiment_text(R"("question": "latency")", kFixedSites + R"(, "sync_min": "3ms")"),
                       6);
    REQUIRE(all.plan.rows.size() == 9);
    const auto medians_ms = [&](std::size_t row) {
      return std::vector{all.median(row, 0) / 1000, all.median(row, 1) / 1000, all.median(row, 2) / 1000,
                         all.median(row, 3) / 1000};
    };
    EXPECT(all.plan.rows[0].phrase == "the leader in a and the client in a");
    EXPECT(medians_ms(0) == std::vector<std::int64_t>{2 + 12 + 3, 2 + 12, 2, 2});
    EXPECT(all.plan.rows[7].phrase == "the leader in c and the client in b");
    EXPECT(medians_ms(7) == std::vector<std::int64_t>{62 + 62 + 3, 62 + 62, 62, 2});
    EXPECT(inspect_run(all.plan, 0, 0, 0).parts == RequestParts{2000, 3000, 12'000, 0});
    EXPECT(all.runs_with(Cause::Majority, 0) == 6);
    EXPECT(all.runs_with(Cause::Network, 2) == 6);
  }

  TEST_CASE("a priority and a client site leave one row") {
    const Plan plan = valid_plan(
        experiment_text(R"("question": "latency")",
                        kFixedSites + R"(, "client_site": "c", "own": {"S2": {"priority": 1}})"));
    REQUIRE(plan.rows.size() == 1);
    EXPECT(plan.rows[0].phrase == "the leader in b and the client in c");
  }

  TEST_CASE("the parts of a request add up to its latency, which its replay has too") {
    const Plan plan =
        valid_plan(experiment_text(R"("question": "latency")", R"("members": 5, "sync_median": "9ms",
        "sync_p99": "60ms", "apply_median": "2ms", "apply_p99": "9ms")"));
    for (std::uint64_t run = 0; run < 40; ++run) {
      CAPTURE(run);
      const std::size_t metric = run % 4;
      const RunDetail detail = inspect_run(plan, 0, run, metric);
      EXPECT(std::accumulate(detail.parts.begin(), detail.parts.end(), sim::TimeUs{0}) ==
             detail.sample.values.at(metric));
      for (const sim::TimeUs part_us : detail.parts) EXPECT(part_us >= 0);
      const Replay replay(detail);
      const sim::Request& request = replay.run.world().requests()[metric == kLeaseRead ? 0 : metric];
      EXPECT(request.done_us - request.sent_us == detail.sample.values.at(metric));
    }
  }
}

TEST_SUITE("stability") {
  TEST_CASE("no election in all runs is stated as a bound") {
    const Measured calm(experiment_text(R"("question": "stability", "limit": "6s")", kFixedSites), 10);
    EXPECT(calm.runs_with(Cause::LeaderKept, 0) == 10);
    EXPECT(calm.of(0).sum == 0);
    // The rule of three: fewer than 3 in a minute.
    EXPECT(calm.sentence() ==
           "No leader was replaced in 60 s, so there are under 180 elections an hour; no write fails and "
           "99 % take at most 144 ms.");
  }

  TEST_CASE("a slow disk costs leaders if storage blocks, and each run replays with its elections") {
    const Measured disks(experiment_text(R"("question": "stability", "limit": "10s", "variants": [
                             {"set": ["storage=blocking"]}, {"set": ["storage=async"]}])",
                                         R"("members": 3, "latency_min": "1ms", "latency_mean": "0s",
                                            "sync_median": "5ms", "sync_p99": "200ms")"),
                         12);
    EXPECT(disks.runs_with(Cause::SlowDisk, 0) > 0);
    EXPECT(disks.of(0, 1).sum > disks.of(1, 1).sum);
    EXPECT(elections_per_hour(disks.plan.rows[0], disks.summaries[0]).value().value ==
           disks.of(0, 1).sum * 30 * 1000);
    for (std::uint64_t run = 0; run < 12; ++run) {
      RunDetail detail = inspect_run(disks.plan, 0, run, 1);
      const sim::TimeUs start_us = detail.scenario.actions.back().at_us;
      detail.scenario.duration_us = start_us + 10'000'000;
      EXPECT(std::ssize(Replay(detail).elections_after(start_us)) == disks.results.at(0, run).values[1]);
      EXPECT((detail.sample.values[1] == 0 || detail.sample.values[0] > 0));
    }
  }
}

TEST_SUITE("tolerance") {
  TEST_CASE("it follows from the voters and their sites") {
    const auto answer = [](const std::string& cluster) {
      return Measured(experiment_text(R"("question": "tolerance")", cluster), 0).sentence();
    };
    EXPECT(answer(R"("members": 2)") == "No voter can be lost.");
    EXPECT(answer(R"("members": 5, "learners": ["S5"])") == "Any 1 of the 4 voters can be lost.");
    EXPECT(answer(R"("sites": ["london", "dublin"])") ==
           "Any 2 of the 5 voters can be lost; losing London stops the cluster.");
    EXPECT(answer(R"("sites": ["london", "dublin", "iowa"])") ==
           "Any 2 of the 5 voters can be lost, and so can any one site.");
  }

  TEST_CASE("each loss opens as a run whose write commits only if the cluster survives") {
    const Plan plan = valid_plan(
        experiment_text(R"("question": "tolerance")",
                        R"("sites": ["london", "dublin", "iowa"], "election_timeout": "500ms")"));
    std::string survived;
    for (const Loss& loss : losses_of(plan.rows[0].scenario.cluster)) {
      const Replay replay(inspect_loss(plan, 0, loss));
      EXPECT_MESSAGE(
          (replay.run.world().requests().back().state == sim::RequestState::Committed) == loss.survives(),
          loss.label);
      if (loss.survives()) survived += loss.label + ';';
    }
    EXPECT(survived == "Any 1 voter;Any 2 voters;London;Dublin;Iowa;");
  }
}

TEST_SUITE("changed rules and dialects") {
  std::string with_rules(const std::string& question, const std::string& rules) {
    return experiment_text(
        R"("question": ")" + question + '"',
        R"("dialect": "paper", "sites": ["london", "dublin", "iowa"], "election_timeout": "500ms",
                              "rules": {)" +
            rules + '}');
  }

  TEST_CASE("tolerance follows the quorums of changed rules, as its runs do") {
    const std::map<std::string, std::string> answers = {
        {R"("wins_election": "votes >= 4", "may_commit": "copies >= 2 and entryTerm == currentTerm")",
         "Any 1 of the 5 voters can be lost; losing London or Dublin stops the cluster, "
         "at the latest when it needs a new leader."},
        {R"("may_commit": "copies >= 5")",
         "No voter can be lost; losing London, Dublin or Iowa stops the cluster."}};
    for (const auto& [rules, answer] : answers) {
      const Measured all(with_rules("tolerance", rules), 0);
      EXPECT(all.sentence() == answer);
      EXPECT_FALSE(caption_of(all.plan, 0, 0, 0).starts_with("Exact"));
      for (const Loss& loss : losses_of(all.plan.rows[0].scenario.cluster)) {
        const Replay replay(inspect_loss(all.plan, 0, loss));
        EXPECT((replay.run.world().requests().back().state == sim::RequestState::Committed) ==
               loss.survives());
      }
    }
    expect_part(Measured(with_rules("tolerance", R"("wins_election": "false")"), 0).sentence(),
                "does not work");
  }

  TEST_CASE("the caveats name changed rules, timeouts that etcd refuses, and mixed sites") {
    expect_part(caveats_of(valid_plan(with_rules("latency", R"("may_commit": "copies >= 2")")), 0),
                "This is not Raft's rule: may_commit = copies >= 2.");
    expect_part(caveats_of(valid_plan(with_rules("stability", "")), 0), "the clients are in London");
    expect_part(caveats_of(valid_plan("three_sites"), 0), "five heartbeat intervals");
    EXPECT(!caveats_of(valid_plan("three_sites"), 1).contains("five heartbeat"));
  }

  TEST_CASE("a lease read takes only the way to the leader and back, also without a no-op entry") {
    const Measured all(
        experiment_text(R"("question": "latency")",
                        R"("dialect": "paper", "members": 3, "latency_min": "5ms", "latency_mean": "0s")"),
        20);
    EXPECT(all.median(0, kLeaseRead) == 10'000);
  }
}

TEST_SUITE("own questions") {
  TEST_CASE("time: from one event to another, as the replay has it") {
    const Measured all(
        experiment_text(R"("question": "time", "from": "crashed", "until": "leader_elected")",
                        R"("members": 3)", kCrashAtOneSecond),
        10);
    for (std::uint64_t run = 0; run < 10; ++run) {
      const Replay replay(inspect_run(all.plan, 0, run, 0));
      EXPECT(replay.elections_after(replay.time_of(sim::Command::Kind::Crash)).at(0) ==
             all.results.at(0, run).values[0]);
    }
    EXPECT(Measured(experiment_text(R"("question": "time", "until": "crashed")"), 3).of(0).unfinished == 3);
  }

  TEST_CASE("count: events, and each time that a predicate becomes true") {
    const std::string actions =
        R"({"at": "1s", "do": "crash", "node": "S1"}, {"at": "1.5s", "do": "restart", "node": "S1"},
                                   {"at": "2s", "do": "crash", "node": "S1"})";
    for (const std::string of : {"crashed", "S1.process == crashed"}) {
      const Measured all(
          experiment_text(R"("question": "count", "of": ")" + of + '"', R"("members": 3)", actions), 6);
      EXPECT(all.of(0).sum == 12);
      EXPECT(all.of(0).max == 2);
    }
    expect_part(Measured(experiment_text(R"("question": "count", "of": "violated")"), 30).sentence(),
                "happens in none of 30 runs, so its probability is likely below 10.0 %.");
  }

  TEST_CASE("share: the part of the time in which a predicate holds") {
    const auto share_of = [](const std::string& predicate) {
      return Measured(experiment_text(R"("question": "share", "of": ")" + predicate + '"',
                                      R"("members": 3)", R"({"at": "2.25s", "do": "crash", "node": "S1"})"),
                      6);
    };
    const Measured quarter = share_of("S1.process == crashed");
    for (std::uint64_t run = 0; run < 6; ++run) {
      const sim::TimeUs elected_us = Replay(inspect_run(quarter.plan, 0, run, 0)).elections_after(0).at(0);
      EXPECT(quarter.results.at(0, run).values[0] == 750'000'000'000 / (3'000'000 - elected_us));
    }
    EXPECT(quarter.runs_with(Cause::SometimesHolds, 0) == 6);
    EXPECT(share_of("violations == 0").runs_with(Cause::AlwaysHolds, 0) == 6);
    expect_part(share_of("violations > 0").sentence(),
                "holds in none of 6 runs, so its probability is likely below 50.0 %.");
  }
}

}  // namespace
}  // namespace raftarium::measure
