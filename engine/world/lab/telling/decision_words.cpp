#include "lab/telling/decision_words.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/text.h"
#include "sim/placeholders.h"

namespace raftarium::lab {
namespace {

// The words below have the placeholders of rule_values.cpp, and two for the decision's grounds: {why} and {tag}.
constexpr const char* kRejectsHeartbeat = "{n} rejects {p}'s heartbeat.";

// Of the last entry. It may repeat one that is applied in the same step.
bool skips_duplicate(const DecidedStep& step, const raft::Decision& apply) {
  if (step.member_before == nullptr) return false;
  const member::Member& before = *step.member_before;
  kv::Store store = before.store();
  bool is_repeated = false;
  for (raft::Index index = before.applied() + 1; index <= index_in(apply, 2); index = index + 1) {
    const auto entry = entry_in(step.after, apply.node, index);
    if (!entry) return false;
    const auto command = kv::decode(entry->data);
    is_repeated = entry->type == raft::EntryType::Normal && command.ok() && store.apply(*command).repeated;
  }
  return is_repeated;
}

// Then no time has passed, so no sentence may blame a timeout.
bool is_by_hand(const DecidedStep& step) {
  const sim::Event& first = step.after.events().front();
  return first.kind == sim::Event::Kind::Acted && sim::stands_in_for_time(*first.command);
}

// Whether a voter would have ignored the request, had it not been delivered by hand (World::lapse_leader_contact).
bool has_skipped_timeout(const DecidedStep& step) {
  const sim::Event& first = step.after.events().front();
  if (!step.change || first.kind != sim::Event::Kind::Acted || !first.command->at_once) return false;
  const raft::Status& before = step.change->before;
  const raft::NodeId leader = before.soft_state.leader;
  const sim::WorldConfig& own = step.after.config().of(step.server);
  return own.check_quorum && leader != raft::kNone && before.election_elapsed_ticks < own.election_ticks &&
         (step.after.process(leader) != sim::ProcessState::Running ||
          !step.after.network().connected(leader, step.server));
}

// The dissertation's PreVote refuses then (§9.6). As in etcd, ours leaves that to CheckQuorum.
bool grants_despite_leader(const DecidedStep& step, const raft::Decision& vote) {
  if (vote.rule != raft::Rule::PreVote || !vote.taken || !step.change) return false;
  const raft::NodeId leader = step.change->before.soft_state.leader;
  return !step.after.config().of(step.server).check_quorum && leader != raft::kNone &&
         leader == step.after.leader() && step.after.process(leader) == sim::ProcessState::Running &&
         (leader == step.server || step.after.network().connected(leader, step.server));
}

// Otherwise CheckQuorum would make it ignore the request.
bool votes_for_transfer(const DecidedStep& step, const raft::Decision& vote) {
  if (vote.rule != raft::Rule::Vote || !vote.taken || !step.change || step.message == nullptr) return false;
  const raft::Status& before = step.change->before;
  const sim::WorldConfig& own = step.after.config().of(step.server);
  return step.message->context == static_cast<std::uint64_t>(raft::CampaignType::Transfer) &&
         own.check_quorum && before.soft_state.leader != raft::kNone && !step.has_led() &&
         before.election_elapsed_ticks < own.election_ticks;
}

bool is_committed_already(const DecidedStep& step, const raft::Decision& commit) {
  const auto entry = entry_in(step.after, commit.node, index_in(commit, 0));
  return entry && step.after.checkers().committed_term(entry->index) == entry->term;
}

// A duplicate, or a message that a longer one has overtaken. With a bug, a follower may also ignore other entries.
bool has_entries_already(const DecidedStep& step, const raft::Decision& consistency) {
  if (!consistency.taken || step.message == nullptr || step.message->entries.empty() ||
      step.find(raft::Rule::AppendNew) != nullptr || step.find(raft::Rule::AppendConflict) != nullptr)
    return false;
  return std::ranges::all_of(step.message->entries, [&](const raft::Entry& sent) {
    const auto own = entry_in(step.after, consistency.node, sent.index);
    return own && own->term == sent.term;
  });
}

DecisionSentence sentence_of_known_entries(const DecidedStep& step, raft::NodeId follower) {
  const raft::Entries& entries = step.message->entries;
  const member::Member& member = step.after.member(follower);
  const bool has_more = member.running() && member.node().last_index() > entries.back().index;
  return {entries.size() == 1 ? "{n} has this entry already." : "{n} has these entries already.",
          has_more ? "It keeps its later entries: only a conflict removes any." : "Its log stays as it is.",
          {},
          "appends nothing"};
}

void refine_election(const DecidedStep& step, const raft::Decision& decision, DecisionSentence& one) {
  const bool follows = step.change && step.change->after.soft_state.role == raft::Role::Follower;
  switch (decision.rule) {
    case raft::Rule::Vote:
    case raft::Rule::PreVote:
      if (has_skipped_timeout(step)) one.why += " While paused, a silent leader is treated as timed out.";
      if (grants_despite_leader(step, decision))
        one.why += " Without CheckQuorum, a working leader is no reason to refuse.";
      if (votes_for_transfer(step, decision))
        one.why += " In a leadership transfer, it votes although it has just heard from its leader.";
      if (decision.taken)
        one.tag = decision.rule == raft::Rule::PreVote ? "would vote for {p}" : "votes for {p}";
      // The stage shows who has a real vote.
      if (!decision.taken && decision.rule == raft::Rule::Vote && !Ballot(decision).is_free)
        one.tag = "refuses";
      break;
    case raft::Rule::HigherTerm:
      if (step.has_led()) one.what = "{n} steps down.";
      break;
    case raft::Rule::LeaderStickiness:
      if (decision.taken && step.message != nullptr && step.message->type == raft::MessageType::MsgPreVote)
        one.what = "{n} ignores {p}'s request for a pre-vote.";
      break;
    case raft::Rule::CountVotes:
    case raft::Rule::CountPreVotes:
      if (decision.taken && decision.rule == raft::Rule::CountVotes)
        one.what = base::text("{n} wins term ", decision.term, '.');
      if (!decision.taken && step.message != nullptr && raft::is_response(step.message->type)) {
        const char* vote = decision.rule == raft::Rule::CountVotes ? "vote" : "pre-vote";
        one.what = base::text(step.message->reject ? "{n} is refused a " : "{n} gets a ", vote, '.');
        if (step.change && contains(step.change->before.votes_granted, step.peer()))
          one = {base::text("{n} gets the same ", vote, " again."), "Each server counts only once."};
      }
      if (!decision.taken && follows) one = {"{n} gives up.", "Too many have rejected it.", {}, "gives up"};
      if (!decision.taken && follows && decision.rule == raft::Rule::CountPreVotes)
        one.tag += base::text(": term stays ", decision.term);
      break;
    case raft::Rule::StaleReply:
      if (decision.peer == decision.node)
        one = {"{n} ignores its own vote or acknowledgement.",
               "It is of term {0}, and comes too late for term {1}."};
      break;
    default:
      break;
  }
}

// Where the rulebook's caption depends on more than the outcome. An empty `what` says nothing.
void refine(const DecidedStep& step, const raft::Decision& decision, DecisionSentence& one) {
  const bool is_heartbeat =
      step.message != nullptr && raft::apparent_type(*step.message) == raft::MessageType::MsgHeartbeat;
  switch (decision.rule) {
    case raft::Rule::AppendConsistency:
      if (is_heartbeat) one.what = decision.taken ? "{n} accepts {p}'s heartbeat." : kRejectsHeartbeat;
      if (has_entries_already(step, decision)) one = sentence_of_known_entries(step, decision.node);
      break;
    case raft::Rule::VoteStaleTerm:
    case raft::Rule::AppendStaleTerm:
    case raft::Rule::SnapshotStaleTerm:
    case raft::Rule::PreVoteStaleTerm:
      if (decision.taken && is_heartbeat) one.what = kRejectsHeartbeat;
      break;
    case raft::Rule::ClientWrite:
      if (is_membership_change(step, decision))
        one = {"{n} appends a membership change as entry {0}.", "It is replicated like any other entry."};
      break;
    case raft::Rule::AppendSucceeded:
      if (index_in(decision, 1).is_zero())
        one = {"{n} gets {p}'s reply.", "{p} has confirmed no entry yet."};
      break;
    case raft::Rule::SendHeartbeats:
      if (step.find(raft::Rule::SendEntries) != nullptr)
        one.why = "They also carry the entries that a follower has not confirmed.";
      break;
    case raft::Rule::AppendOutdated:
      one.tag = "appends nothing";
      break;
    case raft::Rule::SnapshotInstall:
      one.tag = decision.taken ? "installs it" : "ignores it";
      break;
    case raft::Rule::AppendCommit:
      if (index_in(decision, 3) <= index_in(decision, 1)) one = {};
      break;
    case raft::Rule::Commit:
      if (!decision.holds[0] && !decision.holds[1] && !decision.taken)
        one = {"{n} commits nothing yet.", "No entry of its term {2} has enough copies."};
      if (!decision.taken && !decision.holds[0] && decision.holds[1] &&
          is_committed_already(step, decision))
        one = {
            "{n} does not know that entry {0} is committed.",
            "An earlier leader has committed it. Copies alone prove nothing for an entry of an old term.",
            {},
            "old term: cannot tell"};
      // The paper counts the new voters already (§6).
      if (decision.holds[0] && is_membership_change(step, decision))
        one.why += " As in etcd, the change counts only after its commit.";
      break;
    case raft::Rule::Apply:
      one.what = base::text("{n} applies ", index_in(decision, 1) + 1 == index_in(decision, 2)
                                                ? "entry {2}."
                                                : "the entries through {2}.");
      if (skips_duplicate(step, decision))
        one = {"{n} skips entry {2}.",
               "It repeats a request that was already applied.",
               {},
               "skips the duplicate"};
      break;
    case raft::Rule::SnapshotCovered:
      one.tag = "keeps its log";
      break;
    case raft::Rule::Forward:
      one.tag = "not the leader";
      if (decision.peer == raft::kNone) one = {};  // its event has the reason
      break;
    default:
      refine_election(step, decision, one);
  }
}

RuleWeight weight_in_caption(const DecidedStep& step, const raft::Decision& decision) {
  if (decision.rule == raft::Rule::HigherTerm && step.has_led()) return RuleWeight::Decisive;
  if (decision.rule == raft::Rule::AppendCommit && step.find(raft::Rule::AppendNew) != nullptr)
    return RuleWeight::Normal;
  if (decision.rule == raft::Rule::Apply && skips_duplicate(step, decision)) return RuleWeight::Decisive;
  if (decision.rule == raft::Rule::CheckQuorum && decision.taken) return RuleWeight::Normal;
  if (decision.rule == raft::Rule::SendEntries && step.find(raft::Rule::HeartbeatReply) == nullptr)
    return RuleWeight::Routine;
  return weight_of(decision);
}

// Bookkeeping, which the picture shows anyway, and all but the last decision by each rule.
bool goes_unsaid(const DecidedStep& step, const raft::Decision& decision) {
  const bool is_of_disk =
      decision.rule == raft::Rule::Persist || decision.rule == raft::Rule::CountOwnEntries;
  const bool is_first_count =
      !decision.taken && step.message == nullptr &&
      (decision.rule == raft::Rule::CountVotes || decision.rule == raft::Rule::CountPreVotes);
  const bool is_new_election = decision.rule == raft::Rule::CountVotes && !decision.taken &&
                               step.find(raft::Rule::StartElection) != nullptr;
  const bool is_new_leader =
      decision.rule == raft::Rule::Commit && !decision.taken && step.find(raft::Rule::NoOp) != nullptr;
  return step.find(decision.rule) != &decision || is_first_count || is_new_election || is_new_leader ||
         (is_of_disk && &decision != &step.decisions.front()) ||
         (decision.rule == raft::Rule::SendEntries && decision.peer != step.peer());
}

std::string voters_in_words(const sim::World& world, const raft::ConfState& configuration) {
  std::string words;
  for (const auto& [kind, ids] : {std::pair("Voters:", &configuration.voters),
                                  {"Old voters:", &configuration.voters_outgoing},
                                  {"Learners:", &configuration.learners}}) {
    if (ids->empty()) continue;
    words += base::text(words.empty() ? "" : " ", kind);
    for (const raft::NodeId id : *ids) words += (id == ids->front() ? " " : ", ") + world.name(id);
    words += '.';
  }
  return words;
}

std::vector<Grounds> grounds_in(const DecidedStep& step, const raft::Decision& decision) {
  std::vector<Grounds> all = grounds_of(decision);
  for (Grounds& one : all) {
    if (one.reason == Reason::NoQuorum && is_by_hand(step)) one.reason = Reason::NoQuorumSinceCheck;
    if (one.reason == Reason::TransferTimedOut && is_by_hand(step))
      one.reason = Reason::TransferAbortedByHand;
  }
  return all;
}

void add_rule_sentences(const DecidedStep& step, std::vector<WeighedSentence>& all) {
  const sim::WorldConfig& cluster = step.after.config();
  for (const raft::Decision& decision : step.decisions) {
    if (goes_unsaid(step, decision)) continue;
    const RuleText rule = rule_in_force(decision.rule, cluster);
    const std::string_view caption = decision.taken ? rule.taken_caption : rule.not_taken_caption;
    const std::size_t tab = std::min(caption.find('\t'), caption.size());
    DecisionSentence one{std::string(caption.substr(0, tab)),
                         std::string(caption.substr(std::min(tab + 1, caption.size())))};
    const std::vector<Grounds> grounds = grounds_in(step, decision);
    const std::string tag = grounds.empty() ? "" : words_of(grounds.front(), cluster.names).tag;
    if (!grounds.empty()) one = {one.what, "{why}", {}, tag.empty() ? "" : "{tag}"};
    refine(step, decision, one);
    if (one.what.empty()) continue;
    // After a mistake, the paper's reason would not be this server's.
    const bool is_against_rule =
        decision.rule != raft::Rule::NoOp && explain(decision, cluster).against_rule;
    if (decision.rule != raft::Rule::Apply &&
        (step.has_mistake || cluster.hides_mistakes || is_against_rule)) {
      one.why.clear();
      const bool is_vote = decision.rule == raft::Rule::Vote || decision.rule == raft::Rule::PreVote;
      if (!decision.taken && (is_vote || !one.tag.empty())) one.tag = "refuses";
    }
    const auto value = [&](std::string_view key) {
      if (key == "why") return sentences_of(grounds, cluster.names);
      return key == "tag" ? tag : placeholder_value(key, decision, cluster);
    };
    all.push_back({{sim::fill_placeholders(one.what, value), sim::fill_placeholders(one.why, value),
                    decision.rule, sim::fill_placeholders(one.tag, value)},
                   weight_in_caption(step, decision),
                   decision.taken});
  }
}

// What a server does if the core reports one of these events, each with its reason.
struct Refusing {
  raft::Event::Kind kind;
  const char* what;  // after the server's name
  const char* tag;
  bool only_if_alone = false;  // no rule has said anything
};
constexpr std::array<Refusing, 5> kRefusings{{
    {raft::Event::Kind::ProposalRefused, " refuses the request.", "refuses the request"},
    {raft::Event::Kind::ConfChangeRefused, " refuses the membership change.", "refuses the change"},
    {raft::Event::Kind::CampaignRefused, " starts no election.", "starts no election"},
    {raft::Event::Kind::ReadHeld, " cannot serve the read yet.", "", true},
    {raft::Event::Kind::MessageIgnored, " ignores the message.", "", true},
}};

// `error` is the storage's message, such as "sync 00000001.wal: Input/output error".
const char* reason_of_halt(std::string_view error) {
  if (error.starts_with("sync ")) return "An fsync has failed, so it cannot tell what is on its disk.";
  if (error.starts_with("write ")) return "A write to its disk has failed, so it cannot store its log.";
  return "It cannot trust its disk, so it must not vote or acknowledge anything.";
}

// What only the step's events tell.
void add_event_sentences(const DecidedStep& step, std::vector<WeighedSentence>& all) {
  using Kind = sim::Event::Kind;
  constexpr RuleWeight kDecisive = RuleWeight::Decisive;
  bool has_voters = false;
  for (const sim::Event& event : step.after.events()) {
    if (event.node == raft::kNone || !contains(step.after.members(), event.node)) continue;
    const std::string who = step.after.name(event.node);
    for (const Refusing& row : kRefusings) {
      if (event.kind == Kind::Raft && event.raft.kind == row.kind && (all.empty() || !row.only_if_alone))
        all.push_back({{who + row.what, because(event.raft.refusal), {}, row.tag}, kDecisive});
    }
    if (event.kind == Kind::Sent && event.apparent_type() == raft::MessageType::MsgTimeoutNow &&
        step.message != nullptr && step.find(raft::Rule::LeaderRemoved) == nullptr)
      all.push_back({{base::text(who, " sends TimeoutNow to ", step.after.name(event.peer), '.'),
                      "That server has the whole log now, and is told to start an election.",
                      {},
                      "hands over"},
                     kDecisive});
    const bool is_received = step.message != nullptr && step.message->type == raft::MessageType::MsgSnap;
    if (event.kind == Kind::SnapshotMade && !is_received)
      all.push_back({{base::text(who, " takes a snapshot through entry ", event.message_index, '.'),
                      "The snapshot lets it compact its log.",
                      {},
                      "takes a snapshot"},
                     RuleWeight::Notable});
    if (event.kind == Kind::Raft && event.raft.kind == raft::Event::Kind::ConfigurationChanged &&
        step.change && step.find(raft::Rule::ApplyChange) != nullptr && !std::exchange(has_voters, true))
      all.push_back({{who + " switches to a new configuration.",
                      "As in etcd, it does so when it applies the entry. " +
                          voters_in_words(step.after, step.change->after.conf_state),
                      raft::Rule::ApplyChange, "new configuration"},
                     kDecisive});
    if (event.kind == Kind::StorageFailed) {
      all.push_back({{who + " halts.", reason_of_halt(event.text), {}, "halts"}, kDecisive});
      all.push_back({{as_sentence("the error: " + event.text)}, RuleWeight::Routine});
    }
  }
}

// For a message to which no rule has applied. Its `what` is empty unless the message is a late reply.
DecisionSentence sentence_without_rule(const DecidedStep& step) {
  using Type = raft::MessageType;
  const Type type = step.message->type;
  const std::string ignores =
      base::text(step.after.name(step.server), " ignores ", step.after.name(step.peer()), "'s reply.");
  if (type == Type::MsgVoteResp || type == Type::MsgPreVoteResp)
    return {ignores, step.has_led() ? "It has already won." : "It no longer counts these votes."};
  if ((type == Type::MsgAppResp || type == Type::MsgHeartbeatResp) && !step.has_led())
    return {ignores, "It is no longer the leader."};
  return {"", "Nothing changes."};
}

}  // namespace

const raft::Decision* DecidedStep::find(raft::Rule rule) const {
  const raft::Decision* found = nullptr;
  for (const raft::Decision& one : decisions) {
    if (one.rule == rule && (found == nullptr || one.taken || !found->taken)) found = &one;
  }
  return found;
}

const sim::Event* DecidedStep::find(sim::Event::Kind kind) const {
  const auto found = std::find_if(after.events().rbegin(), after.events().rend(),
                                  [&](const sim::Event& one) { return one.kind == kind; });
  return found == after.events().rend() ? nullptr : &*found;
}

std::optional<raft::Entry> entry_in(const sim::World& world, raft::NodeId server, raft::Index index) {
  const auto read = [&](const auto& log) -> std::optional<raft::Entry> {
    if (index < log.first_index() || index > log.last_index()) return std::nullopt;
    const auto found = log.entries(index, index + 1, raft::kNoLimit);
    return found.entries.empty() ? std::nullopt : std::optional(found.entries.front());
  };
  const member::Member& member = world.member(server);
  return member.running() ? read(member.node()) : read(member.storage());
}

bool is_membership_change(const DecidedStep& step, const raft::Decision& decision) {
  if (decision.rule != raft::Rule::ClientWrite && decision.rule != raft::Rule::Commit) return false;
  const auto entry = entry_in(step.after, decision.node, index_in(decision, 0));
  return entry && entry->type != raft::EntryType::Normal;
}

void add_sentences(const DecidedStep& step, std::vector<WeighedSentence>& all) {
  add_rule_sentences(step, all);
  add_event_sentences(step, all);
  if (all.empty() && step.message != nullptr && step.change) all.push_back({sentence_without_rule(step)});
}

DecidedStep step_of_delivery(const sim::World& world) {
  const sim::Delivery& delivery = *world.delivery();
  DecidedStep step{world, delivery.message.to, delivery.decisions, &delivery.message};
  if (world.member(step.server).running())
    step.change = {delivery.before, world.member(step.server).status()};
  step.has_mistake = std::ranges::contains(world.mistakes(), step.server, &sim::Mistake::node);
  return step;
}

std::vector<WeighedSentence> sentences_of_delivery(const sim::World& world) {
  std::vector<WeighedSentence> all;
  if (world.delivery() != nullptr) add_sentences(step_of_delivery(world), all);
  return all;
}

}  // namespace raftarium::lab
