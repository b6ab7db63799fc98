#include "narration_facts.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <optional>

#include "base/text.h"
#include "lab/timeline/run.h"
#include "narration_forecasts.h"

namespace raftarium::lab::facts {

namespace {

using base::text;

bool is_digit(char c) { return c >= '0' && c <= '9'; }

std::optional<std::uint64_t> read_number(const std::string& in, std::size_t& at) {
  const std::size_t begin = at;
  while (at < in.size() && is_digit(in[at])) ++at;
  if (at == begin || at - begin > 18) return std::nullopt;
  return std::strtoull(in.c_str() + begin, nullptr, 10);
}

std::optional<NodeId> read_node(const std::string& in, std::size_t& at) {
  if (at >= in.size() || in[at] != 'S') return std::nullopt;
  ++at;
  const auto number = read_number(in, at);
  return number ? std::optional(NodeId(*number)) : std::nullopt;
}

bool skip(const std::string& in, std::size_t& at, std::string_view word) {
  if (in.compare(at, word.size(), word) != 0) return false;
  at += word.size();
  return true;
}

std::optional<Nodes> read_nodes(const std::string& in, std::size_t& at, bool with_and) {
  Nodes nodes;
  while (true) {
    std::size_t next = at;
    if (!nodes.empty() && !skip(in, next, ", S") && !(with_and && skip(in, next, " and S"))) return nodes;
    if (!nodes.empty()) --next;
    const auto node = read_node(in, next);
    if (!node) return nodes.empty() ? std::nullopt : std::optional(nodes);
    nodes.push_back(*node);
    at = next;
  }
}

// Reads a number with up to six decimals, in millionths.
std::optional<std::int64_t> read_millionths(const std::string& in, std::size_t& at) {
  const auto whole = read_number(in, at);
  if (!whole) return std::nullopt;
  std::int64_t value = static_cast<std::int64_t>(*whole) * 1'000'000;
  if (at + 1 >= in.size() || in[at] != '.' || !is_digit(in[at + 1])) return value;
  ++at;
  for (std::int64_t unit = 100'000; at < in.size() && is_digit(in[at]); ++at, unit /= 10)
    value += unit * (in[at] - '0');
  return value;
}

bool read_placeholder(std::string_view kind, const std::string& in, std::size_t& at, Words& said) {
  if (kind == "{S}") {
    const auto node = read_node(in, at);
    if (node) said.who.push_back(*node);
    return node.has_value();
  }
  if (kind == "{Ss}" || kind == "{S&}") {
    auto nodes = read_nodes(in, at, kind == "{S&}");
    if (nodes) said.lists.push_back(std::move(*nodes));
    return nodes.has_value();
  }
  if (kind == "{n}") {
    const auto number = read_number(in, at);
    if (number) said.n.push_back(*number);
    return number.has_value();
  }
  const auto value = read_millionths(in, at);
  if (!value) return false;
  if (kind == "{%}") {
    said.part.push_back(*value / 100);
    return skip(in, at, " %");
  }
  if (skip(in, at, " ms")) {
    said.time.push_back(*value / 1000);
    return true;
  }
  said.time.push_back(*value);
  return skip(in, at, " s");
}

// True if `in` matches `pattern` at `at`, and `rest` accepts the remaining text.
bool read(std::string_view pattern, const std::string& in, std::size_t at, Words& said,
          const std::function<bool(std::size_t)>& rest) {
  if (pattern.empty()) return at == in.size() ? rest(at) : in[at] == ' ' && rest(at + 1);
  if (pattern.front() != '{') {
    return at < in.size() && in[at] == pattern.front() && read(pattern.substr(1), in, at + 1, said, rest);
  }
  const std::size_t end = pattern.find('}') + 1;
  const std::string_view kind = pattern.substr(0, end);
  if (kind != "{*}") {
    return read_placeholder(kind, in, at, said) && read(pattern.substr(end), in, at, said, rest);
  }
  for (std::size_t to = at; to <= in.size(); ++to) {
    Words tried = said;
    tried.text.push_back(in.substr(at, to - at));
    if (!read(pattern.substr(end), in, to, tried, rest)) continue;
    said = std::move(tried);
    return true;
  }
  return false;
}

const std::vector<Sentence>& all_sentences() {
  static const std::vector<Sentence> kAll = [] {
    std::vector<Sentence> list;
    for (const auto part : {of_violations(), of_the_core(), of_commits(), of_probes(), of_recoveries(),
                            of_snapshots(), of_clients(), of_messages(), of_the_world(), of_waiting(),
                            of_backlogs(), of_mistakes(), of_settings()})
      list.append_range(part);
    return list;
  }();
  return kAll;
}

struct Found {
  const Sentence* sentence;
  bool holds;
};

// Splits a paragraph into sentences and checks each. Returns false if no pattern matches one of them.
bool read_paragraph(const std::string& in, std::size_t from, const Said& context,
                    std::vector<Found>& found) {
  if (from >= in.size()) return true;
  for (const Sentence& sentence : all_sentences()) {
    if (sentence.pattern[0] != '{' && sentence.pattern[0] != in[from]) continue;
    Said said{context.before, context.after, context.line, context.past};
    const std::size_t before = found.size();
    found.push_back({&sentence, false});
    if (read(sentence.pattern, in, from, said.words,
             [&](std::size_t next) { return read_paragraph(in, next, context, found); })) {
      found[before].holds = sentence.holds(said);
      return true;
    }
    found.resize(before);
  }
  return false;
}

// Records the vote requests and replies of the step from `before` to `after`.
void note_votes(const sim::World& before, const sim::World& after, Past& past) {
  using Type = raft::MessageType;
  for (const sim::Event& event : after.events()) {
    if (event.kind == sim::Event::Kind::Raft && event.raft.kind == raft::Event::Kind::BecameCandidate)
      past.could_vote.emplace(event.node, event.node, event.raft.term.value());
    const Type type = event.message_type;
    const bool is_request = type == Type::MsgVote || type == Type::MsgPreVote;
    const bool is_reply = type == Type::MsgVoteResp || type == Type::MsgPreVoteResp;
    if (event.kind == sim::Event::Kind::Sent && is_reply) {
      Exchange& exchange = past.exchanges[{event.node, event.peer, type == Type::MsgPreVoteResp}];
      exchange.replied_us = event.time_us;
      exchange.rejected = event.message_reject;
    }
    if (event.kind == sim::Event::Kind::Delivered && type == Type::MsgPreVoteResp && !event.message_reject)
      past.pre_votes[{event.peer, event.node}].insert(
          before.flights().at(event.message_id).message.term.value());
    if (event.kind != sim::Event::Kind::Delivered || !is_request) continue;
    Exchange& exchange = past.exchanges[{event.node, event.peer, type == Type::MsgPreVote}];
    exchange.asked_us = event.time_us;
    const raft::Message& request = before.flights().at(event.message_id).message;
    if (type == Type::MsgVote) past.could_vote.emplace(event.node, event.peer, request.term.value());
    for (const sim::World* world : {&before, &after}) {
      const raft::Status voter = status(*world, event.node);
      if (std::pair(voter.last_term.value(), voter.last_index.value()) >
          std::pair(request.log_term.value(), request.index.value()))
        exchange.had_newer_log = true;
    }
    const bool restarted_timer = status(after, event.node).election_elapsed_ticks == 0;
    if (term(before, event.node) < term(after, event.node) && restarted_timer)
      ++past.raised[{event.node, event.peer}];
  }
}

void note_configuration(const sim::World& world, Past& past) {
  for (const sim::Event& event : world.events()) {
    // A new cluster counts its entries anew.
    if (event.kind == sim::Event::Kind::Acted && event.command->force_new_cluster &&
        runs(world, event.node)) {
      past.forced.emplace(event.node, term(world, event.node).value());
      past.lineage_of[event.node] = past.lineages.size();
      past.lineages.push_back({event.node});
    }
    if (event.kind == sim::Event::Kind::Acted && event.command->kind == sim::Command::Kind::Wipe) {
      past.joining.erase(event.node);
      if (event.command->joins) past.joining.insert(event.node);
    }
    const bool changed =
        event.kind == sim::Event::Kind::Raft && event.raft.kind == raft::Event::Kind::ConfigurationChanged;
    if (!changed || !runs(world, event.node)) continue;
    const raft::Status now = status(world, event.node);
    if (now.conf_state.has(event.node)) past.joining.erase(event.node);
    const std::size_t number = past.lineage_number(event.node);
    Lineage& lineage = past.lineages[number];
    if (now.applied <= lineage.newest_at || past.joining.contains(event.node)) continue;
    for (const NodeId node : world.members()) {
      const bool is_added =
          !lineage.newest.voters.empty() && !lineage.newest.has(node) && now.conf_state.has(node);
      if (is_added) past.lineage_of[node] = number;
    }
    lineage.newest = now.conf_state;
    lineage.newest_at = now.applied;
  }
}

// Records the AppendEntries, the syncs and the acknowledgements of the step from `before` to `after`.
void note_replication(const sim::World& before, const sim::World& after, Past& past) {
  for (const sim::Event& event : after.events()) {
    if (event.kind != sim::Event::Kind::Delivered || event.message_type != raft::MessageType::MsgApp)
      continue;
    const raft::Message& request = before.flights().at(event.message_id).message;
    // After a pause, the follower goes through logs that neither world shows.
    const bool matches = !acted(after, sim::Command::Kind::Resume, event.node) &&
                         term_at(before, event.node, request.index.value()) == request.log_term;
    past.prev_entries.emplace(event.node, request.index, matches);
  }
  for (const NodeId node : after.members()) {
    if (const auto ends_us = after.sync_ends_us(node)) past.syncs[node].emplace(*ends_us, after.now_us());
    if (after.leader() == raft::kNone) continue;
    const raft::Index match = after.member(after.leader()).node().match(node).value_or(raft::Index());
    if (past.matches[node].first != match) past.matches[node] = {match, after.now_us()};
  }
}

void note(const sim::World& world, Past& past) {
  const NodeId leader = world.leader();
  if (leader != raft::kNone) past.led_us = world.now_us();
  for (const NodeId node : world.members()) {
    if (world.process(node) == sim::ProcessState::Paused && role(world, node) == raft::Role::Leader)
      past.paused_us = world.now_us();
    if (!runs(world, node)) continue;
    if (world.member(node).node().has_lease()) past.leases.emplace(node, world.member(node).node().term());
    past.compacted[node] = world.member(node).node().first_index() - 1;
  }
  if (leader != raft::kNone && !is_outnumbered(world, leader)) past.backed_us = world.now_us();
  const raft::Index commit = leader == raft::kNone ? raft::Index() : world.member(leader).node().commit();
  if (leader == raft::kNone || commit != past.commit ||
      world.member(leader).node().last_index() == commit) {
    past.commit = commit;
    past.commit_us = world.now_us();
  }
  for (const sim::Event& event : world.events()) {
    if (event.kind == sim::Event::Kind::Raft)
      past.terms[event.node] = std::max(past.terms[event.node], term(world, event.node).value());
    // The member may have halted in the same step.
    if (event.kind == sim::Event::Kind::Raft && event.raft.kind == raft::Event::Kind::SnapshotRestored)
      past.compacted[event.node] = event.raft.entry.index;
  }
}

// Finds long times without a leader about which the story says nothing.
class Silence {
 public:
  explicit Silence(const sim::WorldConfig& cluster) {
    // The story's patience is two of the longest timeouts, and four times that if actions keep coming.
    for (std::size_t i = 1; i <= cluster.members; ++i)
      limit_us_ = std::max(limit_us_, 8 * cluster.of(NodeId(i)).longest_election_us() + 1);
  }
  void hear(const StoryLine& line) {
    is_told_ = is_told_ || line.what.contains(" there has been no leader");
  }
  // Returns true once for each such time.
  bool is_too_long(sim::TimeUs now_us) {
    return !is_led_ && now_us - since_us_ > limit_us_ && !std::exchange(is_told_, true);
  }
  void note(const sim::World& world) {
    if (is_led_) since_us_ = world.now_us();
    is_led_ = world.leader() != raft::kNone && !is_outnumbered(world, world.leader());
    is_told_ = is_told_ && !is_led_;
  }

 private:
  sim::TimeUs limit_us_ = 400'001;
  sim::TimeUs since_us_ = 0;
  bool is_led_ = false;
  bool is_told_ = false;
};

// Returns the errors of a line, or an empty text.
std::string fault_of(const Said& context, std::map<std::string, std::size_t>& seen) {
  std::string wrong;
  for (const std::string* paragraph : {&context.line.what, &context.line.why}) {
    std::vector<Found> found;
    if (!read_paragraph(*paragraph, 0, context, found)) wrong += " Nobody checks: " + *paragraph;
    for (const Found& f : found) {
      ++seen[f.sentence->pattern];
      if (!f.holds) wrong += text(" It is not so: ", f.sentence->pattern);
    }
  }
  return wrong;
}

}  // namespace

std::string faults_of(const Scenario& scenario, std::map<std::string, std::size_t>& seen) {
  constexpr std::size_t kMost = 20;
  const auto shared = std::make_shared<const Scenario>(scenario);
  const Journal journal = journal_of(scenario);
  // Two runs of the same scenario, one a step behind the other.
  Run before(shared);
  Run after(shared);
  Past past;
  std::string wrong;
  std::size_t count = 0;
  Silence silence(scenario.cluster);
  Forecasts forecasts;
  const auto check = [&](const sim::World& world, const StoryLine& line) {
    silence.hear(line);
    forecasts.hear(world, line);
    std::string fault = fault_of({before.world(), world, line, past}, seen);
    if ((line.what + line.why).contains("ntry 0")) fault += "there is no entry 0";
    if (fault.empty()) return;
    ++count;
    wrong += text(scenario.name, " at ", line.time_us, " us, event ", line.event, ": ", line.what, " | ",
                  line.why, "\n   ", fault, "\n");
  };
  // A wait comes due between two steps, so it describes the world before the later one.
  sim::TimeUs checked_us = -1;
  const auto check_waits = [&](const std::vector<StoryLine>& waits) {
    for (const StoryLine& line : waits) {
      if (line.time_us > checked_us) check(before.world(), line);
      checked_us = std::max(checked_us, line.time_us);
    }
    if (silence.is_too_long(after.world().now_us()))
      wrong +=
          text(scenario.name, " at ", after.world().now_us(), " us: the story omits that nobody leads\n");
  };
  while (after.has_due(scenario.end_us(), journal) && count < kMost) {
    after.step(journal);
    const bool is_moment = !after.world().events().empty();
    check_waits(is_moment ? after.story_before_moment() : after.story_since_moment());
    if (is_moment) {
      note_votes(before.world(), after.world(), past);
      note_configuration(after.world(), past);
      note_replication(before.world(), after.world(), past);
      note_recoveries(after.world(), past);
      if (const std::string refuted = forecasts.check(after.world()); !refuted.empty())
        wrong += text(scenario.name, ": the step", refuted);
      for (const StoryLine& line : after.story()) check(after.world(), line);
      note_followers(after.world(), past);
      note(after.world(), past);
      silence.note(after.world());
    }
    before.step(journal);
  }
  if (count >= kMost) return wrong;
  after.advance_to(scenario.end_us());
  check_waits(after.story_since_moment());
  return wrong;
}

raft::Status status(const sim::World& world, NodeId node) { return world.member(node).status(); }
bool runs(const sim::World& world, NodeId node) { return world.member(node).running(); }
raft::Term term(const sim::World& world, NodeId node) { return status(world, node).hard_state.term; }
raft::Role role(const sim::World& world, NodeId node) { return status(world, node).soft_state.role; }

raft::Term term_at(const sim::World& world, NodeId node, std::uint64_t index) {
  if (!runs(world, node)) return world.member(node).storage().term(raft::Index(index)).term;
  return world.member(node).node().term_of(raft::Index(index)).term;
}

bool leads(const sim::World& world, NodeId node, std::uint64_t in_term) {
  return runs(world, node) && role(world, node) == raft::Role::Leader &&
         term(world, node).value() == in_term;
}

bool is_outnumbered(const sim::World& world, NodeId leader) {
  const auto term_of = [&](NodeId node) {
    const member::Member& member = world.member(node);
    return member.running() ? member.node().term() : member.storage().hard_state().term;
  };
  Nodes may_follow = world.members();
  const auto gone = std::erase_if(may_follow, [&](NodeId node) { return term_of(node) > term_of(leader); });
  return gone > 0 && !is_majority(status(world, leader).conf_state, may_follow);
}

bool has_saved(const sim::World& world, NodeId node, std::uint64_t index, raft::Term of_term) {
  const auto& disk = world.member(node).storage();
  if (disk.snapshot().snapshot->index.value() >= index) return true;
  return disk.last_index().value() >= index && disk.term(raft::Index(index)).term == of_term;
}

bool passes(const sim::World& world, NodeId from, NodeId to) {
  const sim::Link& link = world.network().link(from, to);
  return !link.cut && !link.clogged && link.loss_per_million < 1'000'000;
}

const raft::ProgressView* progress(const raft::Status& leader, NodeId node) {
  for (const raft::ProgressView& peer : leader.progress) {
    if (peer.id == node) return &peer;
  }
  return nullptr;
}

namespace {

std::size_t among(const Nodes& voters, const Nodes& have) {
  return static_cast<std::size_t>(
      std::ranges::count_if(voters, [&](NodeId node) { return raft::contains(have, node); }));
}

}  // namespace

std::string share(const raft::ConfState& configuration, const Nodes& have) {
  const auto half = [&](const Nodes& voters) {
    const std::size_t count = among(voters, have);
    return text(count, " of ", voters.size(),
                count > voters.size() - count ? ", a majority" : ", not a majority");
  };
  if (configuration.voters_outgoing.empty()) return half(configuration.voters);
  return half(configuration.voters_outgoing) + " of the old voters, and " + half(configuration.voters) +
         " of the new ones";
}

bool is_majority(const raft::ConfState& configuration, const Nodes& have) {
  const auto half = [&](const Nodes& voters) {
    return voters.empty() || 2 * among(voters, have) > voters.size();
  };
  return half(configuration.voters) && half(configuration.voters_outgoing);
}

bool ended(const Said& said, NodeId node) { return runs(said.before, node) && !runs(said.after, node); }

bool caught_up(const Said& said, NodeId node) {
  return acted(said.after, sim::Command::Kind::Resume, node);
}

std::string request_words(const sim::Request& request) {
  const std::string words = sim::describe(request);
  return words.starts_with("put ") ? "write " + words.substr(4) : words;
}

bool acted(const sim::World& world, sim::Command::Kind kind, NodeId node) {
  return std::ranges::any_of(world.events(), [&](const sim::Event& event) {
    return event.kind == sim::Event::Kind::Acted && event.command->kind == kind &&
           (node == raft::kNone || event.command->node == node);
  });
}

bool may_retry_from(const Said& s, const raft::ProgressView& peer, std::uint64_t index) {
  const raft::Term matched = term_at(s.before, s.line.node, peer.match.value());
  const bool has_lost = !has_saved(s.before, peer.id, peer.match.value(), matched) &&
                        !s.after.config().uses(raft::DialectOption::Pipelining);
  return peer.next.value() >= index && (peer.match.value() < index || has_lost);
}

bool was_coming(const sim::World& before, raft::MessageType type, NodeId from, NodeId to,
                const std::function<bool(const raft::Message&)>& is) {
  return std::ranges::any_of(before.flights(), [&](const auto& flight) {
    const raft::Message& message = flight.second.message;
    return message.type == type && message.from == from && message.to == to && (!is || is(message));
  });
}

}  // namespace raftarium::lab::facts
