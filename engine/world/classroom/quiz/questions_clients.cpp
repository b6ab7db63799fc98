// Questions about what clients can rely on.

#include <algorithm>

#include "base/sort.h"
#include "classroom/quiz/questions_parts.h"
#include "kv/command.h"

namespace raftarium::classroom {

namespace {

using Kind = sim::Command::Kind;

constexpr sim::TimeUs kSoonUs = 2'000'000;

// Tests whether a write is still confirmed after the servers in `down` have crashed for good.
bool works_without(const Trial& start, const std::vector<raft::NodeId>& down, Demonstration& shows) {
  Trial trial = start;
  for (const raft::NodeId node : down) trial.act(act(Kind::Crash, node));
  const sim::WorldConfig& config = trial.world().config();
  const sim::TimeUs patience_us =
      std::min(config.request_deadline_us, 24 * config.election_ticks * config.tick_us);
  bool works = false;
  // An election may fail by chance, so try the write up to three times.
  for (int tries = 0; tries < 3 && !works; ++tries) {
    if (!trial.act(put("x", "new"))) break;
    const std::size_t request = trial.world().requests().size() - 1;
    const auto state = [request](const sim::World& world) { return world.requests()[request].state; };
    trial.run(patience_us,
              [&](const sim::World& world) { return state(world) != sim::RequestState::Waiting; });
    works = state(trial.world()) == sim::RequestState::Committed;
  }
  shows = trial.demonstration();
  return works;
}

// Up to `most` subsets of `nodes` with `size` elements.
std::vector<std::vector<raft::NodeId>> subsets(const std::vector<raft::NodeId>& nodes, std::size_t size,
                                               std::size_t most) {
  std::vector<std::vector<raft::NodeId>> found;
  std::vector<bool> chosen(nodes.size(), false);
  std::fill(chosen.begin(), chosen.begin() + static_cast<std::ptrdiff_t>(size), true);
  do {
    found.emplace_back();
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      if (chosen[i]) found.back().push_back(nodes[i]);
    }
  } while (found.size() < most && std::ranges::prev_permutation(chosen).found);
  return found;
}

// True if any server's log contains a write of `value`.
bool is_in_a_log(const sim::World& world, const std::string& value) {
  for (const raft::NodeId node : world.members()) {
    const raft::Status status = world.member(node).status();
    for (raft::Index index = status.last_index; index >= status.first_index; index = index - 1) {
      if (!term_at(world, node, index)) break;
      if (content_at(world, node, index).contains(value)) return true;
    }
  }
  return false;
}

}  // namespace

std::optional<Question> failures_left(const Asker& asker) {
  Trial start(asker.world);
  start.act(act(Kind::HealAll));
  for (const raft::NodeId node : asker.world.members()) start.act(act(Kind::Resume, node));
  // Try the leader and the newest logs first, because their loss does the most harm.
  std::vector<raft::NodeId> running;
  for (const raft::NodeId node : asker.world.members()) {
    if (start.world().process(node) == sim::ProcessState::Running) running.push_back(node);
  }
  base::sort_stably(running, [&](raft::NodeId a, raft::NodeId b) {
    const auto rank = [&](raft::NodeId node) {
      const raft::Status status = asker.world.member(node).status();
      const bool votes = status.conf_state.has_voter(node);
      return std::tuple(votes, node == asker.world.leader(), status.last_term, status.last_index);
    };
    return rank(a) > rank(b);
  });
  constexpr std::size_t kMaxOfOneSize = 4;
  Question question;
  std::size_t left = 0;  // the number of failures that stops writes; 0: writes fail already
  std::string stuck = "none";
  for (bool works = true; works && left <= running.size();) {
    for (const auto& down : subsets(running, left, kMaxOfOneSize)) {
      works = works_without(start, down, question.shows);
      if (works) continue;
      stuck = one_of(asker.world, down);
      break;
    }
    if (works) ++left;
  }
  const std::string now = "No write can commit even now";
  const auto many = [](std::size_t count) { return count == 0 ? "None" : std::to_string(count); };
  question.text =
      "All links work from now on, but servers fail, one after the other, and nobody repairs them. " +
      std::string("How many more can fail, no matter which, while writes still commit?");
  if (left == 0) {
    question.because = number(running.size()) + " of " + number(asker.world.members().size()) +
                       " servers are up. That is too few: a trial write did not commit.";
  } else {
    question.because = "Without " + (left == running.size() + 1 ? std::string("any server") : stuck) +
                       " a trial write did not commit. With one failure fewer it did: a "
                       "write needs a majority of all servers, including those that are down.";
  }
  const std::string right = left == 0 ? now : many(left - 1);
  const std::size_t count = asker.world.members().size();
  return finished(std::move(question), right,
                  {many(left == 0 ? 0 : left), many(running.size() / 2), now, many((count - 1) / 2),
                   many(running.size() - std::min<std::size_t>(running.size(), 1)), many(1)},
                  asker.prng);
}

std::optional<Question> write_through(const Asker& asker) {
  const raft::NodeId node = asker.any(asker.world.members());
  const std::string value = "new" + number(asker.world.requests().size() + 1);
  Trial trial(asker.world);
  if (!trial.act(put("x", value, node))) return std::nullopt;
  const std::size_t request = trial.world().requests().size() - 1;
  trial.run(kSoonUs, [&](const sim::World& world) {
    return world.requests()[request].state != sim::RequestState::Waiting;
  });
  const bool confirmed = trial.world().requests()[request].state == sim::RequestState::Committed;
  const bool written = confirmed || is_in_a_log(trial.world(), value);
  const std::string yes = "It is committed";
  const std::string half = "It is in a log, but not committed";
  const std::string no = "It is in no log";
  Question question;
  const bool forwards = asker.world.config().uses(raft::DialectOption::ForwardRequests);
  const char* no_leader = forwards ? " did not lead, and could not reach a leader."
                                   : " did not lead, and could not redirect the client to a leader.";
  question.text = "A client writes x = " + value + " and asks only " + asker.world.name(node) +
                  (forwards ? "" : ", unless it is redirected") +
                  ". Nothing else is done to the cluster. Where is the write two seconds later?";
  question.because = confirmed ? "A majority stored it, and the client got its reply."
                     : written ? "It reached a log, but no majority, so the client got no reply."
                               : asker.world.name(node) + no_leader;
  if (!written && !asker.runs(node)) question.because = asker.world.name(node) + " was not running.";
  question.shows = trial.demonstration();
  question.servers = {node};
  return finished(std::move(question), confirmed ? yes : written ? half : no, {yes, half, no}, asker.prng);
}

std::optional<Question> read_at(const Asker& asker) {
  const raft::NodeId node = asker.any(asker.world.members());
  std::string key = "x";
  for (const raft::NodeId other : asker.world.members()) {
    const auto keys = asker.world.member(other).store().range("", "", 4);
    if (!keys.empty()) key = keys[asker.prng.below(static_cast<std::uint32_t>(keys.size()))].key;
  }
  Trial trial(asker.world);
  sim::Command read = act(Kind::Read, node);
  read.key = key;
  read.mode = member::ReadMode::Serializable;
  if (!trial.act(read)) return std::nullopt;
  const std::size_t request = trial.world().requests().size() - 1;
  const bool answered = trial.run(kSoonUs / 4, [&](const sim::World& world) {
    return world.requests()[request].state != sim::RequestState::Waiting;
  });
  const sim::Request& asked = trial.world().requests()[request];
  const std::string silence = "No answer";
  const std::string right =
      answered && asked.state == sim::RequestState::Committed ? sim::told(asked) : silence;
  std::vector<std::string> wrong;
  for (const raft::NodeId other : asker.world.members()) {
    const kv::KeyValue* found = asker.world.member(other).store().find(key);
    wrong.push_back(found == nullptr ? "nothing" : found->value);
  }
  const sim::RequestList& requests = asker.world.requests();
  for (std::size_t i = requests.size(); i > 0 && i + 8 > requests.size(); --i) {
    if (!requests[i - 1].is_read() && requests[i - 1].key() == key)
      wrong.push_back(requests[i - 1].written());
  }
  wrong.push_back(silence);
  Question question;
  question.text = "A client sends a local read: " + asker.world.name(node) + " says what " + key +
                  " is from its own state, without asking another server. What does the client get?";
  question.because =
      right == silence
          ? asker.world.name(node) + " is not running, and no other server was asked."
          : "The data of " + asker.world.name(node) + " said: " + right + ". That may be stale.";
  question.shows = trial.demonstration();
  question.servers = {node};
  return finished(std::move(question), right, wrong, asker.prng);
}

std::optional<Question> write_after_crash(const Asker& asker) {
  const raft::NodeId leader = asker.world.leader();
  if (leader == raft::kNone) return std::nullopt;
  const raft::Status status = asker.world.member(leader).status();
  raft::Index index = status.last_index;
  while (index > status.hard_state.commit && content_at(asker.world, leader, index) == "no change")
    index = index - 1;
  const auto term = term_at(asker.world, leader, index);
  // An entry of an earlier term is no recent write, and its client may have got a reply.
  if (term != status.hard_state.term || index <= status.hard_state.commit) return std::nullopt;
  const std::string what = content_at(asker.world, leader, index);

  Question question;
  Trial start(asker.world);
  start.act(act(Kind::Crash, leader));
  start.lose_messages();
  question.shows = start.demonstration();
  std::vector<raft::NodeId> with;
  std::vector<raft::NodeId> without;
  for (const raft::NodeId node : asker.running()) {
    if (node == leader) continue;
    Trial trial = start;
    const bool wins = trial.wins(node);
    if (trial.is_disturbed()) return std::nullopt;
    if (!wins) continue;
    question.shows = trial.demonstration();
    (term_at(asker.world, node, index) == term ? with : without).push_back(node);
  }
  const std::string saved = "It will be there";
  const std::string gone = "It will not be there";
  const std::string open = "Either: it depends on who leads next";
  const std::string stuck = "Undecided: no server can lead";
  const std::string& right =
      with.empty() ? (without.empty() ? stuck : gone) : (without.empty() ? saved : open);
  question.text = asker.world.name(leader) + " leads and has just written " + what +
                  " to its log, as entry " + number(index.value()) +
                  ". It crashes now for good, and all messages in flight are lost. The client got no "
                  "reply, and does not retry. What happens to the write?";
  question.because = "Servers that can lead next and have the entry: " + one_of(asker.world, with) +
                     ". Servers that can lead next without it: " + one_of(asker.world, without) + ".";
  if (!with.empty() && !asker.world.config().no_op_entry)
    question.because += " A new leader commits it only together with an entry of its own term.";
  question.servers = {leader};
  question.entry = {*term, index};
  return finished(std::move(question), right, {saved, gone, open, stuck}, asker.prng);
}

}  // namespace raftarium::classroom
