// Questions about elections: which servers can lead, who votes for whom, and what a leader does after it is cut off.

#include <algorithm>

#include "classroom/quiz/questions_parts.h"
#include "lab/telling/grounds.h"

namespace raftarium::classroom {

namespace {

using Kind = sim::Command::Kind;

const raft::Event* vote_of(const sim::World& world, raft::NodeId voter, raft::NodeId candidate) {
  for (const sim::Event& event : world.events()) {
    const raft::Event& core = event.raft;
    const bool decided =
        core.kind == raft::Event::Kind::VoteCast || core.kind == raft::Event::Kind::VoteRefused;
    if (event.kind == sim::Event::Kind::Raft && event.node == voter && decided && core.peer == candidate)
      return &core;
  }
  return nullptr;
}

struct VotePair {
  raft::NodeId candidate;
  raft::NodeId voter;
};

std::optional<Question> ask_about_vote(const Asker& asker, VotePair pair, bool heals) {
  const std::string candidate = asker.world.name(pair.candidate);
  const std::string voter = asker.world.name(pair.voter);

  Question question;
  Trial trial(asker.world);
  if (heals && trial.act(act(Kind::HealAll))) question.text = "The network heals. ";
  if (trial.act(act(Kind::Restart, pair.candidate))) question.text += candidate + " restarts. ";
  if (!trial.act(act(Kind::Timeout, pair.candidate))) return std::nullopt;
  std::uint64_t request = 0;
  for (const auto& flight : trial.world().flights()) {
    const raft::Message& message = flight.second.message;
    const bool asks =
        message.type == raft::MessageType::MsgPreVote || message.type == raft::MessageType::MsgVote;
    if (asks && message.from == pair.candidate && message.to == pair.voter) request = flight.first;
  }
  if (request == 0 || !trial.deliver(request)) return std::nullopt;
  const raft::Event* vote = vote_of(trial.world(), pair.voter, pair.candidate);
  const bool down = !asker.runs(pair.voter);
  if (vote == nullptr && !down) return std::nullopt;

  const auto no = [&](raft::Refusal reason) {
    return "No: " + lab::words_of_vote_refusal(reason, voter).clause;
  };
  const std::string newer = no(raft::Refusal::LogBehind);
  const bool leader_blocks = asker.world.config().uses(raft::DialectOption::LeaderBlocksVotes);
  const std::string given =
      no(raft::Refusal::VotedForAnother) + (leader_blocks ? ", or follows its leader" : "");
  const std::string loyal = no(raft::Refusal::LeaderLease);
  const std::string late = no(raft::Refusal::StaleTerm);
  const std::string silent = "No: " + voter + " is down";
  std::string right = "Yes";
  switch (down ? raft::Refusal::None : vote->refusal) {
    case raft::Refusal::None:
      break;
    case raft::Refusal::LogBehind:
      right = newer;
      break;
    case raft::Refusal::VotedForAnother:
      right = given;
      break;
    case raft::Refusal::LeaderLease:
      right = loyal;
      break;
    case raft::Refusal::StaleTerm:
      right = late;
      break;
    default:
      return std::nullopt;
  }
  if (down) right = silent;
  question.text += candidate + " times out now, and its RequestVote reaches " + voter +
                   " at once. Does it get " + voter + "'s vote?";
  question.because = candidate + ": " + log_end(asker.world, pair.candidate) + ". " + voter + ": " +
                     log_end(asker.world, pair.voter) + ", and its term is " +
                     number(asker.world.member(pair.voter).status().hard_state.term.value()) + ". " +
                     voter +
                     (down                                   ? " is down, so it did not reply."
                      : vote->refusal == raft::Refusal::None ? " voted for it."
                                                             : " refused.");
  question.shows = trial.demonstration();
  question.servers = {pair.candidate, pair.voter};
  return finished(std::move(question), right, {"Yes", newer, down ? silent : loyal, given, late},
                  asker.prng);
}

}  // namespace

std::optional<Question> next_leader(const Asker& asker) {
  Question question;
  const raft::NodeId leader = asker.world.leader();
  Trial start(asker.world);
  if (leader != raft::kNone) {
    start.act(act(Kind::Crash, leader));
    question.text = asker.world.name(leader) + " leads, and crashes now. ";
    question.servers.push_back(leader);
  }
  start.lose_messages();
  if (!asker.world.flights().empty()) question.text += "All messages in flight are lost. ";
  question.text += "Who could win the next election?";

  std::vector<raft::NodeId> running;
  std::vector<raft::NodeId> winners;
  std::string losers;
  for (const raft::NodeId node : asker.running()) {
    if (node == leader) continue;
    running.push_back(node);
    Trial trial = start;
    const bool wins = trial.wins(node);
    if (trial.is_disturbed()) return std::nullopt;
    if (wins) {
      winners.push_back(node);
      question.because +=
          asker.world.name(node) + " wins if it times out first: " + log_end(asker.world, node) + ". ";
    } else {
      losers += asker.world.name(node) + " gets too few votes: " + log_end(asker.world, node) + ". ";
    }
    if (winners.size() <= 1) question.shows = trial.demonstration();
  }
  question.because += losers;
  if (running.empty()) {
    question.because = "No server is left that could start an election.";
    question.shows = start.demonstration();
  }

  // Wrong choices: all running servers, those with the longest log, the right set with one server more or fewer,
  // nobody, and a random server.
  raft::Index longest;
  for (const raft::NodeId node : running) {
    longest = std::max(longest, asker.world.member(node).status().last_index);
  }
  std::vector<raft::NodeId> with_longest;
  std::vector<std::vector<raft::NodeId>> others{running};
  for (const raft::NodeId node : running) {
    if (asker.world.member(node).status().last_index == longest) with_longest.push_back(node);
    std::vector<raft::NodeId> nearly = winners;
    const auto at = std::ranges::find(nearly, node);
    if (at != nearly.end()) {
      nearly.erase(at);
    } else {
      nearly.insert(std::ranges::lower_bound(nearly, node), node);
    }
    others.push_back(nearly);
  }
  others.insert(others.begin() + 1, with_longest);
  others.emplace_back();
  others.push_back({asker.any(asker.world.members())});
  std::vector<std::string> wrong;
  wrong.reserve(wrong.size() + others.size());
  for (const auto& nodes : others) wrong.push_back(one_of(asker.world, nodes));
  return finished(std::move(question), one_of(asker.world, winners), wrong, asker.prng);
}

std::optional<Question> gets_vote(const Asker& asker) {
  std::vector<VotePair> pairs;
  for (const raft::NodeId candidate : asker.world.members()) {
    for (const raft::NodeId voter : asker.world.members()) {
      if (candidate != voter && !asker.leads(candidate)) pairs.push_back({candidate, voter});
    }
  }
  if (pairs.empty()) return std::nullopt;
  // Not every pair makes a question: the link between them may be cut.
  const std::size_t first = asker.prng.below(static_cast<std::uint32_t>(pairs.size()));
  for (const bool heals : {false, true}) {
    for (std::size_t i = 0; i < pairs.size(); ++i) {
      if (auto question = ask_about_vote(asker, pairs[(first + i) % pairs.size()], heals)) return question;
    }
  }
  return std::nullopt;
}

std::optional<Question> term_after_timeout(const Asker& asker) {
  const raft::NodeId node = asker.any(asker.world.members());
  const std::string name = asker.world.name(node);
  Question question;
  Trial trial(asker.world);
  if (asker.leads(node) || asker.world.process(node) == sim::ProcessState::Paused) {
    trial.act(act(Kind::Crash, node));
    question.text = name + " crashes now. ";
  }
  if (trial.world().process(node) == sim::ProcessState::Crashed) {
    if (!trial.act(act(Kind::Restart, node)) || trial.world().process(node) != sim::ProcessState::Running)
      return std::nullopt;
    question.text += name + " restarts. ";
  }
  const raft::Term before = trial.world().member(node).node().term();
  trial.act(act(Kind::Isolate, node));
  if (!trial.act(act(Kind::Timeout, node)) || !trial.world().member(node).running()) return std::nullopt;
  const raft::Term after = trial.world().member(node).node().term();

  question.text +=
      "All its links are cut, and its election timer runs out once. In which term is " + name + " then?";
  question.because = name + " was in term " + number(before.value()) + " and is in term " +
                     number(after.value()) + " afterwards. ";
  question.because += after == before ? "It only asks for pre-votes, and starts no new term."
                                      : "A server that starts an election increments its term.";
  question.shows = trial.demonstration();
  question.servers = {node};
  const raft::Term highest = asker.highest_term();
  return finished(std::move(question), number(after.value()),
                  {number(before.value()), number(before.value() + 1), number(highest.value() + 1),
                   number(highest.value()), number(before.value() + 2)},
                  asker.prng);
}

std::optional<Question> leader_cut_off(const Asker& asker) {
  const raft::NodeId leader = asker.world.leader();
  if (leader == raft::kNone) return std::nullopt;
  const std::string name = asker.world.name(leader);
  Trial trial(asker.world);
  trial.act(act(Kind::Isolate, leader));
  constexpr int kTimeouts = 8;
  const sim::TimeUs wait_us =
      kTimeouts * asker.world.config().election_ticks * asker.world.config().tick_us;
  trial.run(wait_us, [](const sim::World&) { return false; });
  const Asker later{trial.world(), asker.prng};
  std::vector<raft::NodeId> others;
  for (const raft::NodeId node : later.running()) {
    if (node != leader && later.leads(node)) others.push_back(node);
  }
  const std::string only = "Only " + name;
  const std::string another = "Only another server";
  const std::string both = name + ", and another server too";
  const std::string nobody = "Nobody";
  const bool leads_on = later.leads(leader);
  const std::string& right =
      leads_on ? (others.empty() ? only : both) : (others.empty() ? nobody : another);
  Question question;
  question.text = name + " leads. Now all its links are cut, and " + number(kTimeouts) +
                  " election timeouts pass. Which servers now believe that they lead?";
  question.because = leads_on ? name + " still leads: nothing told it that the others are gone. "
                              : name + " has stepped down: it heard nothing from a majority. ";
  question.because +=
      others.empty() ? "The others have no leader." : one_of(asker.world, others) + " leads the others.";
  question.shows = trial.demonstration();
  question.servers = {leader};
  return finished(std::move(question), right, {only, another, both, nobody}, asker.prng);
}

}  // namespace raftarium::classroom
