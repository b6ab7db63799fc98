#include "classroom/quiz/questions.h"

#include <algorithm>
#include <map>
#include <set>

#include "classroom/catalog/library.h"
#include "exhaustive.h"
#include "support/seeds.h"
#include "support/test.h"

namespace raftarium::classroom {

namespace {

using testing::can_lose;
using testing::can_win;
using Kind = sim::Command::Kind;
using raft::NodeId;

constexpr std::size_t kMaxQuestions = 2000;
constexpr std::size_t kAlwaysThere = 8;

const std::string& right(const Question& question) { return question.choices[question.right]; }

std::string names(const std::vector<NodeId>& nodes) {
  std::string text = nodes.empty() ? "Nobody" : "";
  for (const NodeId node : nodes) {
    if (node != nodes.front()) text += node == nodes.back() ? " or " : ", ";
    text += sim::name(node);
  }
  return text;
}

sim::World after(const sim::World& world, const std::vector<sim::Command>& commands, sim::TimeUs time_us) {
  sim::World copy = world;
  for (const sim::Command& command : commands) (void)copy.apply(command);
  copy.run_until(copy.now_us() + time_us);
  return copy;
}

bool leads(const sim::World& world, NodeId node) {
  return world.process(node) == sim::ProcessState::Running &&
         world.member(node).node().role() == raft::Role::Leader;
}

std::vector<NodeId> possible_leaders(const sim::World& world) {
  const sim::World crashed = after(world, {act(Kind::Crash, world.leader())}, 0);
  std::vector<NodeId> winners;
  for (const NodeId node : world.members()) {
    if (crashed.process(node) == sim::ProcessState::Running && can_win(crashed, node))
      winners.push_back(node);
  }
  return winners;
}

// The rules of §5.2 and §5.4.1, and the leader lease of the dissertation, §4.2.3.
std::string vote_by_the_rules(const sim::World& world, NodeId candidate, NodeId voter) {
  if (world.process(voter) != sim::ProcessState::Running) return "is down";
  const raft::Status from = world.member(candidate).status();
  const raft::Status to = world.member(voter).status();
  const bool pre_vote = world.config().pre_vote;
  const raft::Term asked = from.hard_state.term + 1;
  const raft::Term own = to.hard_state.term;
  const bool hears = to.soft_state.leader != raft::kNone;
  if (world.config().check_quorum && hears && asked > own &&
      to.election_elapsed_ticks < world.config().election_ticks)
    return "has just heard";
  if (asked < own) return "is higher";
  const bool blocked = hears && world.config().uses(raft::DialectOption::LeaderBlocksVotes);
  const bool free =
      asked > own || to.hard_state.vote == candidate || (to.hard_state.vote == raft::kNone && !blocked);
  const bool newer = std::pair(to.last_term, to.last_index) > std::pair(from.last_term, from.last_index);
  if (newer) return "more up to date";
  return free || (pre_vote && asked > own) ? "Yes" : "has already voted";
}

// Part of the right choice, found in an independent way.
std::string expected(const sim::World& world, const Question& question) {
  const NodeId first = question.servers.empty() ? raft::kNone : question.servers.front();
  switch (question.kind) {
    case QuestionKind::NextLeader:
      return names(possible_leaders(world));
    case QuestionKind::EntryLost:
      return can_lose(world, question.entry) ? "Yes, if" : "No, every server";
    case QuestionKind::GetsVote:
      return vote_by_the_rules(world, first, question.servers[1]);
    case QuestionKind::FailuresLeft: {
      const std::size_t majority = world.members().size() / 2 + 1;
      std::size_t running = 0;
      for (const NodeId node : world.members())
        running += world.process(node) == sim::ProcessState::Running;
      if (running < majority) return "No write";
      return running == majority ? "None" : std::to_string(running - majority);
    }
    case QuestionKind::WriteThrough: {
      const std::string value = "new" + std::to_string(world.requests().size() + 1);
      const sim::World later = after(world, {put("x", value, first)}, 2'000'000);
      if (later.requests().back().state == sim::RequestState::Committed) return "It is committed";
      for (const NodeId node : later.members()) {
        const auto& storage = later.member(node).storage();
        const auto log = storage.entries(storage.first_index(), storage.last_index() + 1, raft::kNoLimit);
        for (const raft::Entry& entry : log.entries) {
          if (entry.data.str().contains(value)) return "It is in a log";
        }
      }
      return "It is in no log";
    }
    case QuestionKind::ReadAt: {
      if (world.process(first) != sim::ProcessState::Running) return "No answer";
      const sim::World later = after(world, {}, world.config().latency_min_us);
      const kv::KeyValue* found = later.member(first).store().find("x");
      return found == nullptr ? "nothing" : found->value;
    }
    case QuestionKind::TermAfterTimeout: {
      const std::uint64_t term = world.member(first).status().hard_state.term.value();
      return std::to_string(world.config().pre_vote && world.members().size() > 1 ? term : term + 1);
    }
    case QuestionKind::LogAfterRestart:
      return std::to_string(world.member(first).storage().last_index().value());
    case QuestionKind::CommitAfterRestart:
      if (!world.config().uses(raft::DialectOption::DurableCommit)) return "0";
      return std::to_string(world.member(first).storage().initial_state().hard_state.commit.value());
    case QuestionKind::AppendAccepted: {
      const raft::Status to = world.member(question.servers[1]).status();
      for (const auto& flight : world.flights()) {
        const raft::Message& message = flight.second.message;
        const bool meant = message.type == raft::MessageType::MsgApp && message.from == first &&
                           message.to == question.servers[1] && message.index == question.entry.index &&
                           message.log_term == question.entry.term;
        if (meant && message.term < to.hard_state.term) return "out of date";
      }
      const bool skips = world.config().uses(raft::DialectOption::SkipCommitted);
      const bool known = (skips && question.entry.index <= to.hard_state.commit) ||
                         testing::has(world, question.servers[1], question.entry);
      return known ? "Yes" : "it does not have";
    }
    case QuestionKind::LeaderCutOff: {
      const sim::WorldConfig& config = world.config();
      const sim::World later =
          after(world, {act(Kind::Isolate, first)}, 8 * config.election_ticks * config.tick_us);
      std::size_t others = 0;
      for (const NodeId node : world.members()) others += node != first && leads(later, node);
      if (leads(later, first)) return others > 0 ? "another server too" : "Only S";
      return others > 0 ? "Only another" : "Nobody";
    }
    case QuestionKind::WriteAfterCrash: {
      bool with = false;
      bool without = false;
      for (const NodeId node : possible_leaders(world))
        (testing::has(world, node, question.entry) ? with : without) = true;
      if (with && without) return "Either: ";
      return with ? "It will be there" : without ? "It will not" : "Undecided";
    }
    case QuestionKind::CommitWithOne: {
      std::vector<sim::Command> commands;
      for (const NodeId node : world.members()) {
        if (node != first && node != question.servers[1]) commands.push_back(act(Kind::Cut, first, node));
      }
      for (const auto& flight : world.flights()) {
        commands.push_back(act(Kind::Drop));
        commands.back().message = flight.first;
      }
      commands.push_back(put("x", "new", first));
      const sim::World later = after(world, commands, 3 * round_trip_us(world));
      const bool confirmed = later.requests().back().state == sim::RequestState::Committed;
      return confirmed ? "Yes, as soon as" : "two servers are too few";
    }
  }
  return "?";
}

// Numbers must match completely.
bool says(const std::string& choice, const std::string& part) {
  const bool is_number = part.find_first_not_of("0123456789") == std::string::npos;
  return is_number ? choice == part || choice.starts_with(part + ":") : choice.contains(part);
}

void compare_with_trying_everything(sim::BaseDialect dialect) {
  std::size_t asked = 0;
  std::map<QuestionKind, std::set<std::string>> answers;
  const auto is_varied = [&] {
    // Refused appends are rare. With some compilers the random worlds contain none.
    const auto both =
        std::ranges::count_if(answers, [](const auto& kind) { return kind.second.size() >= 2; });
    // A volatile commitIndex is always 0 after a restart.
    const std::ptrdiff_t uniform = dialect == sim::BaseDialect::Paper ? 2 : 1;
    return answers.size() == kQuestionKinds &&
           both >= static_cast<std::ptrdiff_t>(kQuestionKinds) - uniform;
  };
  const std::size_t fewest = test::sized(150, 600, kMaxQuestions);
  for (std::uint64_t seed = 1; asked < (is_varied() ? fewest : kMaxQuestions); ++seed) {
    testing::RandomWorld random(seed, dialect);
    for (int moment = 0; moment < 4; ++moment, random.go_on()) {
      const sim::World& world = random.world();
      const std::uint64_t digest = world.digest();
      std::size_t kinds = 0;
      std::string missing;  // for the message
      for (std::size_t i = 0; i < kQuestionKinds; ++i) {
        const auto question = ask(world, static_cast<QuestionKind>(i), seed);
        if (!question) {
          missing += std::to_string(i) + " ";
          continue;
        }
        ++kinds;
        ++asked;
        CAPTURE(seed);
        CAPTURE(moment);
        CAPTURE(question->text);
        CAPTURE(question->because);
        REQUIRE(question->choices.size() >= 2);
        REQUIRE(question->right < question->choices.size());
        const std::set<std::string> different(question->choices.begin(), question->choices.end());
        EXPECT(different.size() == question->choices.size());
        const std::string wanted = expected(world, *question);
        EXPECT_MESSAGE(says(right(*question), wanted), "got ", right(*question), ", expected ", wanted);
        answers[question->kind].insert(right(*question));

        sim::World again = world;
        play(again, question->shows);
        EXPECT(again.digest() == question->shows.digest);
      }
      EXPECT_MESSAGE(kinds >= kAlwaysThere, seed, " of ", world.members().size(), " lacks ", missing);
      EXPECT(world.digest() == digest);
    }
  }
  // Always picking the same choice must not work.
  EXPECT(is_varied());
}

void ask_about_short_logs(sim::BaseDialect dialect) {
  sim::WorldConfig config;
  sim::use_dialect(dialect, config);
  config.members = 3;
  sim::World world = sim::World::create(config).value();
  REQUIRE(world.member(NodeId(1)).status().last_index.is_zero());
  REQUIRE(world.apply(act(Kind::Timeout, NodeId(1))));
  std::set<std::string> texts;
  for (std::uint64_t seed = 1; world.member(NodeId(3)).status().hard_state.commit.is_zero(); ++seed) {
    // Without a no-op entry, only a write starts the log.
    if (!config.no_op_entry && world.leader() != raft::kNone && world.requests().empty())
      REQUIRE(world.apply(put("x", "1", world.leader())));
    world.step();
    if (world.events().empty()) continue;
    for (const QuestionKind kind :
         {QuestionKind::NextLeader, QuestionKind::EntryLost, QuestionKind::GetsVote,
          QuestionKind::LogAfterRestart, QuestionKind::CommitAfterRestart, QuestionKind::AppendAccepted}) {
      const auto question = ask(world, kind, seed);
      if (!question) continue;
      std::string all = question->text + " " + question->because;
      std::size_t fitting = 0;
      const std::string wanted = expected(world, *question);
      for (const std::string& choice : question->choices) {
        all += " | " + choice;
        fitting += says(choice, wanted);
      }
      CAPTURE(all);
      EXPECT_MESSAGE(says(right(*question), wanted), wanted);
      if (kind == QuestionKind::LogAfterRestart || kind == QuestionKind::CommitAfterRestart)
        EXPECT(fitting == 1);
      for (const char* nonsense : {"entry 0", "18446744073709551615"}) EXPECT(!all.contains(nonsense));
      texts.insert(all);
    }
  }
  for (const char* part :
       {"its log is empty", "0: none of it", "for the start of the log", "Look at entry 1 "}) {
    const auto has_it = [&](const std::string& text) { return text.contains(part); };
    EXPECT_MESSAGE(std::ranges::any_of(texts, has_it), part);
  }
}

void compare_who_replaces(sim::BaseDialect dialect) {
  std::size_t compared = 0;
  for (std::uint64_t seed = 1; compared < 60; ++seed) {
    const testing::RandomWorld random(seed, dialect);
    const auto question = ask(random.world(), QuestionKind::EntryLost, seed);
    if (!question) continue;
    for (const NodeId node : random.world().members()) {
      const std::string choice = "Yes, if " + sim::name(node) + " leads next";
      const auto& choices = question->choices;
      if (!std::ranges::contains(choices, choice)) continue;
      ++compared;
      CAPTURE(seed);
      CAPTURE(question->text);
      EXPECT_MESSAGE(can_lose(random.world(), question->entry, node) == (choice == right(*question)),
                     choice);
    }
  }
}

}  // namespace

TEST_CASE("The answers equal those of trying everything") {
  compare_with_trying_everything(sim::BaseDialect::Etcd);
}

TEST_CASE("The answers equal those of trying everything, in the paper's dialect") {
  compare_with_trying_everything(sim::BaseDialect::Paper);
}

TEST_CASE("Questions are right while logs are empty or have one entry, and never speak of entry 0") {
  ask_about_short_logs(sim::BaseDialect::Etcd);
}

TEST_CASE(
    "Questions are right while logs are empty or have one entry, and never speak of entry 0, in the paper's dialect") {
  ask_about_short_logs(sim::BaseDialect::Paper);
}

TEST_CASE("Only the server in the right choice can replace the entry") {
  compare_who_replaces(sim::BaseDialect::Etcd);
}

TEST_CASE("Only the server in the right choice can replace the entry, in the paper's dialect") {
  compare_who_replaces(sim::BaseDialect::Paper);
}

TEST_CASE("The same moment and seed give the same question") {
  const testing::RandomWorld random(7);
  const auto one = ask_anything(random.world(), 5);
  const auto other = ask_anything(random.world(), 5);
  REQUIRE(one);
  REQUIRE(other);
  EXPECT(one->text == other->text);
  EXPECT(one->choices == other->choices);
  std::set<QuestionKind> kinds;
  for (std::uint64_t seed = 0; seed < 100; ++seed) kinds.insert(ask_anything(random.world(), seed)->kind);
  EXPECT(kinds.size() >= kAlwaysThere);
}

TEST_CASE("Nobody is said to lose an election because the scenario is about to crash it") {
  for (const bool crashes : {false, true}) {
    const std::string crash = crashes ? R"(, {"at": "501ms", "do": "crash", "node": "S2"})" : "";
    lab::Timeline timeline(
        lab::parse_scenario("soon", R"({"raftarium": 8, "title": "Soon", "duration": "1s",
        "cluster": {"members": 5}, "actions": [{"at": "0s", "do": "timeout", "node": "S1"})" +
                                        crash + "]}")
            .value());
    timeline.run_until(500'000);
    EXPECT(ask(timeline.world(), QuestionKind::NextLeader, 1).has_value() == !crashes);
  }
}

TEST_CASE("A server that is cut off is not said to win because the scenario is about to reconnect it") {
  lab::Timeline timeline(built_in_scenario("nemesis").value());
  timeline.run_until(2'000'000);
  const auto question = ask(timeline.world(), QuestionKind::NextLeader, 1);
  EXPECT((!question || !question->because.contains("S4 won")));
}

TEST_CASE("Questions are asked while random faults stop servers, but only those that no fault disturbs") {
  lab::Timeline timeline(built_in_scenario("nemesis").value());
  for (const sim::TimeUs time_us : {1'600'000, 3'200'000, 5'600'000}) {
    timeline.run_until(time_us);
    std::size_t asked = 0;
    for (std::size_t kind = 0; kind < kQuestionKinds; ++kind) {
      const auto question = ask(timeline.world(), static_cast<QuestionKind>(kind), 1);
      asked += question ? 1 : 0;
      EXPECT((!question || !question->shows.is_disturbed));
    }
    EXPECT(2 * asked >= kAlwaysThere);
  }
}

}  // namespace raftarium::classroom
