// What a server did in a step, and why, in a few short sentences with the values that decided.

#include <algorithm>
#include <array>
#include <utility>

#include "base/text.h"
#include "lab/telling/rulebook.h"
#include "sim/placeholders.h"
#include "viz/frame/entry_words.h"
#include "viz/frame/marks/step.h"

namespace raftarium::viz {
namespace {

// Gives the reason that the rulebook's outcome lacks, with the placeholders of rule_values.cpp. Null keeps the
// rulebook's words, and an empty text says nothing.
struct Reasoned {
  raft::Rule rule;
  const char* taken;
  const char* not_taken = nullptr;
};
constexpr const char* kStaleRequest = "Rejected: term {0} is older than its own term {1}.";
constexpr std::array<Reasoned, 32> kReasoned{{
    {raft::Rule::VoteStaleTerm, kStaleRequest},
    {raft::Rule::AppendStaleTerm, kStaleRequest},
    {raft::Rule::SnapshotStaleTerm, kStaleRequest},
    {raft::Rule::PreVoteStaleTerm, kStaleRequest},
    {raft::Rule::StaleReply, "Ignored: term {0} is older than its own term {1}."},
    {raft::Rule::AppendOutdated, "Appends nothing: it has already committed index {1}."},
    {raft::Rule::AppendConflict, "Deletes its entries from index {0}: they conflict with {p}'s."},
    {raft::Rule::HeartbeatCommit, "Learns that index {0} is committed.",
     "Nothing new: it keeps following {p}."},
    {raft::Rule::SnapshotSend, "Sends {p} its snapshot: {p} needs entry {0}, but the log begins at {1}."},
    {raft::Rule::SnapshotCovered, "It already has entry {0}, so it keeps what follows."},
    {raft::Rule::SnapshotInstall, "Replaces its log with the snapshot: it lacks entry {0} of term {1}."},
    {raft::Rule::ImpossibleMessage, ""},  // its event has the reason
    {raft::Rule::UnknownPeer, "Ignored: it is from a removed server, or for an earlier machine."},
    {raft::Rule::ClientWrite, "Appends entry {0} of term {1}.", ""},
    {raft::Rule::AppendSucceeded, "Learns that {p} has index {1}.",
     "Nothing new: {p} acknowledges index {1}."},
    {raft::Rule::HeartbeatReply, "{p} may be behind: its matchIndex is {0} of {1}.", "{p} is up to date."},
    {raft::Rule::TimeoutNow, "{p} is handing over."},
    {raft::Rule::FollowerTimeout, "No leader and no vote has restarted it in time."},
    {raft::Rule::CandidateTimeout, "Its last attempt has ended without a result."},
    {raft::Rule::StartElection, "Starts an election for term {0}, and votes for itself."},
    {raft::Rule::StartPreVote, "Starts a pre-vote: asks whether it could win term {1}."},
    {raft::Rule::CountVotes, "Becomes the leader: a majority has voted for it.", "It has no majority."},
    {raft::Rule::CountPreVotes, "A majority would vote for it.", "It has no majority."},
    {raft::Rule::CandidateYields, "Gives up: {p} has already won term {0}."},
    {raft::Rule::NoOp, "Appends a no-op entry.", ""},
    {raft::Rule::AppendFailed, "{p} has rejected prevLogIndex {0}, so the leader retries from index {3}.",
     "Ignored: the rejection is outdated."},
    {raft::Rule::CheckQuorum, "Stays the leader: it counts a majority as active.",
     "Steps down: no majority has replied in time."},
    {raft::Rule::ReadAfterCommit, nullptr, "The read waits: no entry of term {2} is committed yet."},
    {raft::Rule::ReadConfirm, "A majority confirms that it leads, so the read may use index {0}.",
     "The read waits for a majority to confirm the leader."},
    {raft::Rule::LeaseRead, "Serves the read without asking the others."},
    {raft::Rule::JointQuorum, "", ""},
    {raft::Rule::ApplyChange, ""},
}};

std::string vote_verdict(const raft::Decision& vote) {
  const auto value = [&](std::size_t i) { return vote.values.at(i).number; };
  if (vote.taken) {
    return base::text(vote.rule == raft::Rule::Vote ? "Votes" : "Would vote", " for {p}: ",
                      vote.rule == raft::Rule::Vote && value(0) == 0 ? "its vote was free, and " : "",
                      value(1) > value(2)   ? "{p}'s last term is higher, {1?2}."
                      : value(3) > value(4) ? "{p}'s log is longer, {3?4}, with the same last term."
                                            : "their logs are equally up to date.");
  }
  const bool is_spent = value(0) != 0 && value(0) != vote.peer.value();
  return base::text("Rejected: ",
                    vote.holds[0]                   ? ""
                    : value(0) == vote.node.value() ? "it has voted for itself"
                    : is_spent                      ? "it has already voted for {@0}"
                                                    : "it knows a leader of this term",
                    vote.holds[0] || vote.holds[1] ? "" : ", and ",
                    vote.holds[1]         ? "."
                    : value(3) == 0       ? "{p}'s log is empty, and its own is not."
                    : value(1) < value(2) ? "{p}'s last term is lower, {1?2}."
                                          : "{p}'s log is shorter, {3?4}, with the same last term.");
}

std::string entries_in_words(raft::Index first, raft::Index last) {
  return first == last ? base::text("entry ", last) : base::text("entries ", first, "–", last);
}

bool skips_duplicate(const ReplayedStep& step, const raft::Decision& apply) {
  const auto entry = entry_in(step.after, apply.node, index_in(apply, 2));
  if (!entry || entry->type != raft::EntryType::Normal || !contains(step.before.members(), apply.node))
    return false;
  const member::Member& before = step.before.member(apply.node);
  const auto command = kv::decode(entry->data);
  return command.ok() && before.running() && before.applied() < entry->index &&
         kv::Store(before.store()).apply(*command).repeated;
}

const char* commit_verdict(const raft::Decision& commit) {
  if (commit.taken) return "Commits index {0}: a majority has confirmed it.";
  if (!commit.holds[0] && !commit.holds[1])
    return "Commits nothing yet: no entry of term {2} has enough copies.";
  return commit.holds[1]
             ? "Does not commit index {0}: it has enough copies, but its term {1} is not the current term {2}."
             : "Index {0} waits for a majority.";
}

// The sentence of a decision that follows the rules, with placeholders. Returns nullopt for the rulebook's.
std::optional<std::string> reasoned(const ReplayedStep& step, const raft::Decision& decision,
                                    const DecisionMark& mark) {
  const bool led = mark.change && mark.change->before.soft_state.role == raft::Role::Leader;
  switch (decision.rule) {
    case raft::Rule::Vote:
    case raft::Rule::PreVote:
      return vote_verdict(decision);
    case raft::Rule::AppendConsistency:
      if (!decision.holds[0]) return "Rejected: it has no entry at index {0}.";
      if (!decision.taken) return "Rejected: its entry at index {0} has term {2}, not {3}.";
      return index_in(decision, 0).is_zero() ? "Accepted: it starts at the beginning of the log."
                                             : "Accepted: entry {0} matches.";
    case raft::Rule::AppendNew:
      return "Appends " + entries_in_words(index_in(decision, 0), index_in(decision, 1)) + ".";
    case raft::Rule::AppendCommit:
      return index_in(decision, 3) > index_in(decision, 1) ? "Learns that index {3} is committed." : "";
    case raft::Rule::HigherTerm:
      return led ? "Steps down: term {0} is higher than its own term {1}." : "Adopts the higher term {0}.";
    case raft::Rule::LeaderStickiness:
      if (led) return "Ignored: it is the leader itself.";
      return index_in(decision, 0).is_zero()
                 ? "Ignored: a leader may still be alive."
                 : "Ignored: it still follows {@0}, and its timer is at {t1} of {t2}.";
    case raft::Rule::Commit:
      return commit_verdict(decision);
    case raft::Rule::Apply:
      if (skips_duplicate(step, decision))
        return "Skips entry {2}: it is a duplicate of a request that was applied.";
      return "Applies " + entries_in_words(index_in(decision, 1) + 1, index_in(decision, 2)) + ".";
    case raft::Rule::CountVotes:
    case raft::Rule::CountPreVotes:
      if (decision.taken || !mark.change || mark.change->after.soft_state.role != raft::Role::Follower)
        break;
      return "Gives up: too many have rejected it.";
    case raft::Rule::StaleReply:
      if (decision.peer != decision.node) break;
      return "Its own vote or acknowledgement of term {0} comes too late for term {1}.";
    case raft::Rule::OneChange:
      return "";  // a refusal has an event with the reason
    default:
      break;
  }
  const auto row = std::find_if(kReasoned.begin(), kReasoned.end(),
                                [&](const Reasoned& one) { return one.rule == decision.rule; });
  const char* words = row == kReasoned.end() ? nullptr : decision.taken ? row->taken : row->not_taken;
  return words == nullptr ? std::nullopt : std::optional<std::string>(words);
}

struct VerdictSentence {
  std::string text;
  lab::RuleWeight weight;
  const char* rule = "";
  std::string outcome{};
  bool is_of_timer = false;
};

lab::RuleWeight weight_on_card(const ReplayedStep& step, const raft::Decision& decision,
                               const DecisionMark& mark) {
  const bool led = mark.change && mark.change->before.soft_state.role == raft::Role::Leader;
  if (decision.rule == raft::Rule::HigherTerm && led) return lab::RuleWeight::Decisive;
  if (decision.rule == raft::Rule::Apply && skips_duplicate(step, decision))
    return lab::RuleWeight::Decisive;
  if (decision.rule == raft::Rule::CheckQuorum && decision.taken) return lab::RuleWeight::Normal;
  if (decision.rule == raft::Rule::SendEntries && step.find(raft::Rule::HeartbeatReply) == nullptr)
    return lab::RuleWeight::Routine;
  return lab::weight_of(decision);
}

// Bookkeeping, which the picture shows anyway, and all but the last decision by each rule.
bool goes_unsaid(const ReplayedStep& step, const raft::Decision& decision, const DecisionMark& mark) {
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
         (decision.rule == raft::Rule::SendEntries && decision.peer != mark.peer);
}

std::string voters_in_words(const sim::World& world, const raft::ConfState& configuration) {
  std::string words = "Its configuration is now";
  const char* separator = ":";
  for (const auto& [kind, ids] : {std::pair("voters", &configuration.voters),
                                  {"old voters", &configuration.voters_outgoing},
                                  {"learners", &configuration.learners}}) {
    if (!ids->empty()) words += base::text(std::exchange(separator, ";"), ' ', kind);
    for (const raft::NodeId id : *ids) words += (id == ids->front() ? " " : ", ") + world.name(id);
  }
  return words + '.';
}

// What only the step's events and the server's state tell.
void add_other_sentences(const ReplayedStep& step, const DecisionMark& mark,
                         std::vector<VerdictSentence>& all) {
  using Kind = raft::Event::Kind;
  bool has_voters = false;
  for (const sim::Event& event : step.after.events()) {
    const raft::Event& core = event.raft;
    const char* refused = core.kind == Kind::ProposalRefused || core.kind == Kind::ConfChangeRefused
                              ? "Refused: "
                          : core.kind == Kind::CampaignRefused ? "Starts no election: "
                          : !all.empty()                       ? nullptr
                          : core.kind == Kind::ReadHeld        ? "Cannot read yet: "
                          : core.kind == Kind::MessageIgnored  ? "Ignored: "
                                                               : nullptr;
    if (event.kind == sim::Event::Kind::Raft && refused != nullptr) {
      const char* why =
          core.refusal == raft::Refusal::NoLeader ? "it knows of no leader" : raft::describe(core.refusal);
      all.push_back({base::text(refused, why, "."), lab::RuleWeight::Decisive});
    }
    if (&event == &step.after.events().front() && step.decisions.empty()) continue;  // it is the title
    if (event.kind == sim::Event::Kind::SnapshotMade)
      all.push_back({base::text("Takes a snapshot through index ", event.message_index,
                                ", so that it can compact its log."),
                     lab::RuleWeight::Notable});
    if (event.kind == sim::Event::Kind::Raft && core.kind == Kind::ConfigurationChanged && mark.change &&
        step.find(raft::Rule::ApplyChange) != nullptr && !std::exchange(has_voters, true))
      all.push_back(
          {voters_in_words(step.after, mark.change->after.conf_state), lab::RuleWeight::Decisive});
    if (event.kind == sim::Event::Kind::StorageFailed)
      all.push_back({"Halts: " + event.text + ".", lab::RuleWeight::Decisive});
  }
  if (step.message == nullptr || !mark.change) return;
  const auto& [before, after] = *mark.change;
  const raft::MessageType type = step.message->type;
  if (all.empty() &&
      (type == raft::MessageType::MsgVoteResp || type == raft::MessageType::MsgPreVoteResp)) {
    all.push_back({before.soft_state.role == raft::Role::Leader
                       ? "Not needed: it has already won."
                       : "Ignored: it no longer counts these replies.",
                   lab::RuleWeight::Normal});
  }
  if (all.empty() &&
      (type == raft::MessageType::MsgAppResp || type == raft::MessageType::MsgHeartbeatResp) &&
      before.soft_state.role != raft::Role::Leader)
    all.push_back({"Ignored: it is no longer the leader.", lab::RuleWeight::Normal});
  if (all.empty()) all.push_back({"No rule applies.", lab::RuleWeight::Routine});
  if (raft::is_response(type) || after.soft_state.role != raft::Role::Follower ||
      before.election_elapsed_ticks == 0)
    return;
  all.push_back({after.election_elapsed_ticks == 0 ? "Restarts its election timer."
                                                   : "Its election timer keeps running.",
                 type == raft::MessageType::MsgVote ? lab::RuleWeight::Normal : lab::RuleWeight::Routine,
                 "",
                 {},
                 true});
}

}  // namespace

void add_verdict(const ReplayedStep& step, DecisionMark& mark) {
  constexpr std::size_t kMaxSentences = 3;
  const sim::WorldConfig& cluster = step.after.config();
  std::vector<VerdictSentence> all;
  if (!mark.verdict.empty()) all.push_back({std::exchange(mark.verdict, {}), lab::RuleWeight::Notable});
  for (const raft::Decision& decision : step.decisions) {
    if (goes_unsaid(step, decision, mark)) continue;
    lab::Explanation plain = lab::explain(decision, cluster);
    const bool counts_votes =
        decision.rule == raft::Rule::CountVotes || decision.rule == raft::Rule::CountPreVotes;
    if (counts_votes && !decision.taken)
      plain.outcome = "Does not win.";  // a changed rule may ask for more than a majority
    if (decision.rule == raft::Rule::AppendSucceeded &&
        decision.taken)  // after a mistake, its log may not match
      plain.outcome = base::text("Counts on ", step.after.name(decision.peer), " having index ",
                                 index_in(decision, 1), '.');
    if (decision.rule == raft::Rule::Commit)
      plain.outcome =
          base::text(decision.taken ? "Commits" : "Does not commit", " index ", index_in(decision, 0), '.');
    const auto words = reasoned(step, decision, mark);
    if (words && words->empty()) continue;
    // After a mistake, the paper's reason would not be this server's.
    const bool is_as_ruled = mark.mistake.empty() && !cluster.hides_mistakes &&
                             (!plain.against_rule || decision.rule == raft::Rule::NoOp);
    if (!is_as_ruled && plain.outcome.empty()) continue;
    const auto value = [&](std::string_view key) { return lab::placeholder_value(key, decision, cluster); };
    all.push_back({words && (is_as_ruled || decision.rule == raft::Rule::Apply)
                       ? sim::fill_placeholders(*words, value)
                       : plain.outcome,
                   weight_on_card(step, decision, mark), lab::rule_text(decision.rule).name,
                   plain.outcome});
  }
  add_other_sentences(step, mark, all);
  for (const VerdictSentence& one : all)
    mark.sentences.push_back({one.is_of_timer ? "timer" : one.rule, one.text});
  mark.outcome = mark.title;
  if (all.empty()) return;
  const auto tells_less = [](const VerdictSentence& a, const VerdictSentence& b) {
    return a.weight < b.weight;
  };
  const VerdictSentence gist = *std::max_element(all.rbegin(), all.rend(), tells_less);
  mark.verdict = gist.text;
  mark.rule = gist.rule;
  if (!gist.outcome.empty()) mark.outcome = gist.outcome;
  if (gist.weight != lab::RuleWeight::Routine)
    std::erase_if(all, [](const VerdictSentence& one) { return one.weight == lab::RuleWeight::Routine; });
  while (all.size() > kMaxSentences)
    all.erase(std::min_element(all.rbegin(), all.rend(), tells_less).base() - 1);
  for (const VerdictSentence& one : all) {
    if (one.text != gist.text) mark.besides += (mark.besides.empty() ? "" : " ") + one.text;
  }
  for (DecisionMark::Sentence& sentence : mark.sentences) {
    const auto is_same = [&](const VerdictSentence& one) { return one.text == sentence.text; };
    sentence.is_shown = is_same(gist) || std::any_of(all.begin(), all.end(), is_same);
  }
}

}  // namespace raftarium::viz
