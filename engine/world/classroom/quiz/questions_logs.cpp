// Questions about logs: what they contain, what can be lost, and what is committed.

#include <algorithm>

#include "classroom/quiz/questions_parts.h"

namespace raftarium::classroom {

namespace {

using Kind = sim::Command::Kind;

// A random entry of any server, usually one of the newest.
std::optional<raft::EntryId> some_entry(const Asker& asker) {
  raft::Index first(1);  // index 0 has no entry
  raft::Index last;
  raft::Index committed;
  for (const raft::NodeId node : asker.world.members()) {
    const raft::Status status = asker.world.member(node).status();
    first = std::max(first, status.first_index - 1);  // the end of a snapshot is known, too
    last = std::max(last, status.last_index);
    committed = std::max(committed, status.hard_state.commit);
  }
  std::vector<raft::EntryId> open;     // not known to be committed on any server
  std::vector<raft::EntryId> settled;  // on any server, at the last index that is known to be committed
  for (raft::Index index = std::max(first, committed); index <= last; ++index) {
    for (const raft::NodeId node : asker.world.members()) {
      const auto term = term_at(asker.world, node, index);
      if (!term) continue;
      auto& into = index > committed ? open : settled;
      if (!std::ranges::contains(into, raft::EntryId{*term, index})) into.push_back({*term, index});
    }
  }
  if (!open.empty() && (settled.empty() || asker.prng.below(4) > 0)) return asker.any(open);
  if (settled.empty()) return std::nullopt;
  return asker.any(settled);
}

struct Restart {
  Trial trial;
  raft::Status before;
  raft::Status after;
};

// Restarts `node`, after a crash if it runs. Returns nullopt if its disk prevents the start.
std::optional<Restart> restarted(const Asker& asker, raft::NodeId node) {
  Trial trial(asker.world);
  const raft::Status before = asker.world.member(node).status();
  trial.act(act(Kind::Crash, node));
  trial.act(act(Kind::Restart, node));
  if (trial.world().process(node) != sim::ProcessState::Running) return std::nullopt;
  const raft::Status after = trial.world().member(node).status();
  return Restart{std::move(trial), before, after};
}

std::string crashes(const Asker& asker, raft::NodeId node) {
  const bool down = asker.world.process(node) == sim::ProcessState::Crashed;
  return asker.world.name(node) + (down ? " restarts now. " : " crashes now and restarts at once. ");
}

// Time for a new leader to make the logs match its own and to commit an entry.
sim::TimeUs repair_us(const sim::World& world, raft::NodeId leader) {
  const raft::Status status = world.member(leader).status();
  const bool jumps = world.config().uses(raft::DialectOption::FastBacktracking);
  const std::uint64_t steps_back = jumps ? 0 : status.last_index + 1 - status.first_index;
  const std::uint64_t trips = (world.config().no_op_entry ? 3 : 4) + steps_back;
  return static_cast<sim::TimeUs>(trips) * round_trip_us(world);
}

}  // namespace

std::optional<Question> entry_lost(const Asker& asker) {
  const auto entry = some_entry(asker);
  if (!entry) return std::nullopt;
  const auto has = [&](const sim::World& world, raft::NodeId node) {
    return term_at(world, node, entry->index) == entry->term;
  };
  std::vector<raft::NodeId> holders;
  std::vector<raft::NodeId> others;
  for (const raft::NodeId node : asker.world.members()) {
    (has(asker.world, node) ? holders : others).push_back(node);
  }

  // Restart every server from its disk. Then let each server without the entry try to lead.
  Trial start(asker.world);
  start.act(act(Kind::HealAll));
  for (const raft::NodeId node : asker.world.members()) {
    start.act(act(Kind::Crash, node));
    start.act(act(Kind::Restart, node));
  }
  start.lose_messages();
  Question question;
  question.shows = start.demonstration();
  std::vector<raft::NodeId> harmful;
  std::vector<raft::NodeId> harmless = holders;
  for (const raft::NodeId node : others) {
    Trial trial = start;
    const bool up = trial.world().process(node) == sim::ProcessState::Running;
    const bool leads = up && trial.wins(node);
    const auto replaced = [&](const sim::World& world) {
      if (!world.member(node).running()) return false;
      const raft::RawNode& core = world.member(node).node();
      const bool has_own = core.term_of(core.commit()).term == core.term();
      return core.commit() >= entry->index || (has_own && core.commit() == core.last_index());
    };
    // Only an entry of its own term is certain to replace the others.
    if (leads && !asker.world.config().no_op_entry) trial.act(put("x", "new", node));
    const bool is_replaced = leads && trial.run(repair_us(trial.world(), node), replaced);
    if (trial.is_disturbed()) return std::nullopt;
    if (is_replaced && !has(trial.world(), node)) {
      if (harmful.empty()) question.shows = trial.demonstration();
      harmful.push_back(node);
    } else {
      harmless.push_back(node);
      if (harmful.empty()) question.shows = trial.demonstration();
    }
  }

  const std::string what = content_at(asker.world, holders.front(), entry->index);
  const std::string its_name =
      "entry " + number(entry->index.value()) + " of term " + number(entry->term.value());
  question.text = "Look at " + its_name + " (" + what + "). " + number(holders.size()) + " of " +
                  number(asker.world.members().size()) +
                  " servers have it. Servers may crash and come back, and links may fail; disks keep their "
                  "data. Can the entry still be lost?";
  question.servers = holders;
  question.entry = *entry;
  const auto if_leads = [&](raft::NodeId node) {
    return "Yes, if " + asker.world.name(node) + " leads next";
  };
  const std::string never = "No, every server that can lead next has it";
  std::vector<std::string> wrong;
  std::string right = never;
  if (harmful.empty()) {
    question.because = others.empty()
                           ? "Every server has it."
                           : "All servers were restarted, but none of those without it was elected: " +
                                 one_of(asker.world, others) + " found no majority.";
  } else {
    const raft::NodeId node = asker.any(harmful);
    right = if_leads(node);
    question.because =
        one_of(asker.world, harmful) +
        " could lead without it, and then another entry overwrote it. A server " +
        "gets a vote only if its log is at least as up to date as the voter's: the term of the "
        "last entry counts first, then the length.";
    wrong.push_back(never);
  }
  while (!harmless.empty() && wrong.size() < 3) {
    const raft::NodeId node = asker.any(harmless);
    wrong.push_back(if_leads(node));
    harmless.erase(std::ranges::find(harmless, node));
  }
  return finished(std::move(question), right, wrong, asker.prng);
}

std::optional<Question> log_after_restart(const Asker& asker) {
  const raft::NodeId node = asker.any(asker.world.members());
  const auto restart = restarted(asker, node);
  if (!restart) return std::nullopt;
  const raft::Index last = restart->after.last_index;
  Question question;
  question.text = crashes(asker, node) + "What is its last log index then?";
  const bool is_whole = last == restart->before.last_index;
  if (last.is_zero()) {
    question.because = is_whole ? "Its log is empty, as it was before the crash."
                                : "Its log is empty: the disk had not stored any entry yet.";
  } else {
    question.because =
        "Its log ends at entry " + number(last.value()) +
        (is_whole ? ": all of it was on its disk. Entries that are not committed are kept, too."
                  : ": the disk had not stored the rest yet.");
  }
  question.shows = restart->trial.demonstration();
  question.servers = {node};
  const auto up_to = [](raft::Index index) {
    return index.is_zero() ? "0: it starts with an empty log" : number(index.value());
  };
  return finished(std::move(question), up_to(last),
                  {up_to(restart->before.hard_state.commit), up_to(restart->before.last_index), up_to({}),
                   up_to(last.is_zero() ? last + 2 : last - 1), up_to(last + 1)},
                  asker.prng);
}

std::optional<Question> commit_after_restart(const Asker& asker) {
  const raft::NodeId node = asker.any(asker.world.members());
  const auto restart = restarted(asker, node);
  if (!restart) return std::nullopt;
  const std::uint64_t commit = restart->after.hard_state.commit.value();
  const std::uint64_t last = restart->after.last_index.value();
  Question question;
  question.text = crashes(asker, node) + "What is its commit index before it hears from another server?";
  if (asker.world.config().uses(raft::DialectOption::DurableCommit)) {
    question.because = "As in etcd, it stores commitIndex on disk, which says that " +
                       (commit == 0 ? "no entry is committed."
                                    : "its log is committed up to entry " + number(commit) + ".");
  } else {
    question.because =
        "commitIndex is volatile, as in the paper. " +
        (commit == 0
             ? "It starts again at 0."
             : "It starts again at " + number(commit) +
                   ", the last entry that its snapshot or its configuration proves to be committed.");
  }
  if (last > commit) {
    question.because += " Its log ends at entry " + number(last) +
                        ", but only a leader can tell it whether more is committed.";
  }
  question.shows = restart->trial.demonstration();
  question.servers = {node};
  const auto up_to = [](std::uint64_t index) { return index == 0 ? "0: none of it" : number(index); };
  return finished(
      std::move(question), up_to(commit),
      {up_to(last), up_to(0), up_to(restart->before.hard_state.commit.value()), up_to(last + 1)},
      asker.prng);
}

std::optional<Question> append_accepted(const Asker& asker) {
  std::vector<const sim::Flight*> appends;
  for (const auto& flight : asker.world.flights()) {
    const raft::Message& message = flight.second.message;
    if (message.type == raft::MessageType::MsgApp && flight.second.fate == sim::LossReason::None &&
        asker.runs(message.to))
      appends.push_back(&flight.second);
  }
  if (appends.empty()) return std::nullopt;
  const sim::Flight& flight = *asker.any(appends);
  const raft::Message& message = flight.message;
  const std::string from = asker.world.name(message.from);
  const std::string to = asker.world.name(message.to);
  const bool is_first = message.index.is_zero();  // no entry comes before, so every log matches
  const std::string before =
      "entry " + number(message.index.value()) + " of term " + number(message.log_term.value());

  Trial trial(asker.world);
  if (!trial.deliver(flight.id)) return std::nullopt;
  const std::string yes = "Yes";
  const std::string gap =
      is_first ? "No: its log has no preceding entry" : "No: it does not have " + before;
  const std::string late = "No: " + from + "'s term is out of date";
  const std::string busy = "No: it has not committed everything before";
  const std::string* right = &yes;
  for (const sim::Event& event : trial.world().events()) {
    if (event.kind != sim::Event::Kind::Raft || event.node != message.to) continue;
    if (event.raft.kind == raft::Event::Kind::AppendRejected) right = &gap;
  }
  if (message.term < asker.world.member(message.to).node().term()) right = &late;
  Question question;
  const std::size_t count = message.entries.size();
  const std::string carries =
      count == 0 ? "no entries" + (is_first ? ", with prevLogIndex 0" : ", but checks for " + before)
                 : number(count) + (count == 1 ? " entry" : " entries") +
                       (is_first ? ", for the start of the log" : ", to follow " + before);
  question.text = "An AppendEntries from " + from + " is on its way to " + to + ". It belongs to term " +
                  number(message.term.value()) + " and has " + carries + ". It arrives now. Does " + to +
                  " accept it?";
  const raft::Status status = asker.world.member(message.to).status();
  const char* matches = is_first ? "The start of a log always matches, so it accepted."
                                 : "It has the preceding entry, so it accepted.";
  question.because = to + " is in term " + number(status.hard_state.term.value()) + ", and " +
                     log_end(asker.world, message.to) + ". " +
                     (right == &yes ? matches : "It rejected the message.");
  question.shows = trial.demonstration();
  question.servers = {message.from, message.to};
  question.entry = {message.log_term, message.index};
  return finished(std::move(question), *right, {yes, gap, late, busy}, asker.prng);
}

std::optional<Question> commit_with_one(const Asker& asker) {
  const raft::NodeId leader = asker.world.leader();
  std::vector<raft::NodeId> others = asker.running();
  std::erase(others, leader);
  if (leader == raft::kNone || others.empty()) return std::nullopt;
  const raft::NodeId other = asker.any(others);
  Trial trial(asker.world);
  for (const raft::NodeId node : asker.world.members()) {
    if (node != leader && node != other) trial.act(act(Kind::Cut, leader, node));
  }
  trial.lose_messages();
  trial.act(put("x", "new", leader));
  const std::size_t request = trial.world().requests().size() - 1;
  trial.run(3 * round_trip_us(asker.world), [&](const sim::World& world) {
    return world.requests()[request].state != sim::RequestState::Waiting;
  });
  const bool confirmed = trial.world().requests()[request].state == sim::RequestState::Committed;
  const std::size_t voters = asker.world.member(leader).status().conf_state.voters.size();
  // Something else has decided: a link, an old term, or another leader.
  if (confirmed != (voters <= 3)) return std::nullopt;
  const std::string name = asker.world.name(leader);
  const std::string yes = "Yes, as soon as " + asker.world.name(other) + " has it too";
  const std::string few = "No, two servers are too few";
  Question question;
  question.text = name + " leads. From now on only " + asker.world.name(other) +
                  " hears it, and all messages in flight are lost. A client writes once more through " +
                  name + ". Does the write commit soon?";
  question.because =
      "Two of " + number(voters) + " voters had it: " +
      (confirmed ? "a majority, so the client got its reply." : "no majority, and the client waits.");
  question.shows = trial.demonstration();
  question.servers = {leader, other};
  return finished(std::move(question), confirmed ? yes : few,
                  {yes, few, "Yes, at once: the leader decides", "No, every server has to have it first"},
                  asker.prng);
}

}  // namespace raftarium::classroom
