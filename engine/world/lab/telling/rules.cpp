#include "lab/telling/rules.h"

#include <array>
#include <string>

#include "lab/telling/rulebook.h"

namespace raftarium::lab {

namespace {

using raft::Rule;

constexpr const char* kCompaction = "A snapshot replaces the log entries that it covers (Raft paper §7).";

constexpr const char* kDamage =
    "Term, vote and log must survive. A server does not truncate corrupted data that was once durable, "
    "because voting without it could lose committed entries (Raft paper, Figure 2).";

constexpr const char* kSession =
    "A client numbers its requests, so that a retried one is applied only once (Raft paper §8; dissertation §6.3).";

struct Citation {
  std::string_view topic;
  std::string_view words;
};

std::vector<Citation> citations() {
  std::vector<Citation> all{{"compaction", kCompaction}, {"damage", kDamage}, {"session", kSession}};
  for (std::size_t i = 0; i < raft::kRuleCount; ++i)
    all.push_back({rule_text(static_cast<Rule>(i)).name, cite(static_cast<Rule>(i))});
  for (std::size_t i = 0; i < sim::kPropertyCount; ++i)
    all.push_back({sim::describe(static_cast<sim::Property>(i)), rule_of(static_cast<sim::Property>(i))});
  return all;
}

const char* rule_of_refusal(const raft::Event& event) {
  const bool is_pre_vote = event.message_type == raft::MessageType::MsgPreVote;
  switch (event.refusal) {
    case raft::Refusal::LogBehind:
    case raft::Refusal::VotedForAnother:
      return cite(is_pre_vote ? Rule::PreVote : Rule::Vote);
    case raft::Refusal::LeaderLease:
      return cite(Rule::LeaderStickiness);
    case raft::Refusal::StaleTerm:
      return cite(is_pre_vote ? Rule::PreVoteStaleTerm : Rule::VoteStaleTerm);
    default:
      return "";
  }
}

const char* rule_of_core(const raft::Event& event) {
  using Kind = raft::Event::Kind;
  struct Row {
    Kind kind;
    Rule rule;
  };
  static constexpr std::array<Row, 17> kRows{{
      {Kind::BecamePreCandidate, Rule::StartPreVote},
      {Kind::BecameCandidate, Rule::StartElection},
      {Kind::BecameLeader, Rule::CountVotes},
      {Kind::QuorumLost, Rule::CheckQuorum},
      {Kind::HigherTermSeen, Rule::HigherTerm},
      {Kind::LogTruncated, Rule::AppendConflict},
      {Kind::AppendRejected, Rule::AppendConsistency},
      {Kind::ProbeBack, Rule::AppendFailed},
      {Kind::CommitAdvanced, Rule::Commit},
      {Kind::ConfigurationChanged, Rule::ApplyChange},
      {Kind::ConfChangeRefused, Rule::OneChange},
      {Kind::LeaderLeaves, Rule::LeaderRemoved},
      {Kind::LeaderLeft, Rule::LeaderRemoved},
      {Kind::SnapshotSent, Rule::SnapshotSend},
      {Kind::SnapshotRestored, Rule::SnapshotInstall},
      {Kind::TransferStarted, Rule::Transfer},
      {Kind::TransferAborted, Rule::AbortTransfer},
  }};
  if (event.kind == Kind::VoteRefused) return rule_of_refusal(event);
  if (event.kind == Kind::CommitAdvanced && event.peer != raft::kNone) return cite(Rule::CommitFromVotes);
  for (const Row& row : kRows) {
    if (row.kind == event.kind) return cite(row.rule);
  }
  return "";
}

std::array<std::string, raft::kRuleCount> all_citations() {
  std::array<std::string, raft::kRuleCount> all;
  for (std::size_t i = 0; i < all.size(); ++i) {
    const RuleText& rule = rule_text(static_cast<Rule>(i));
    const bool is_paper = std::string_view(rule.source).starts_with("§");
    all[i].assign(rule.says).pop_back();  // the full stop follows the source
    all[i].append(is_paper ? " (Raft paper " : " (").append(rule.source).append(").");
  }
  return all;
}

}  // namespace

const char* cite(Rule rule) {
  static const std::array<std::string, raft::kRuleCount> kCitations = all_citations();
  return kCitations.at(static_cast<std::size_t>(rule)).c_str();
}

std::optional<Rule> rule_cited(std::string_view words) {
  for (std::size_t i = 0; i < raft::kRuleCount; ++i) {
    if (words == cite(static_cast<Rule>(i))) return static_cast<Rule>(i);
  }
  return std::nullopt;
}

std::string_view topic_cited(std::string_view words) {
  for (const Citation& citation : citations()) {
    if (citation.words == words) return citation.topic;
  }
  return {};
}

std::vector<std::string_view> cited_topics() {
  std::vector<std::string_view> topics;
  for (const Citation& citation : citations()) topics.push_back(citation.topic);
  return topics;
}

const char* rule_behind(const sim::Event& event) {
  using Kind = sim::Event::Kind;
  switch (event.kind) {
    case Kind::Acted:
      return event.command->kind == sim::Command::Kind::Damage ? kDamage : "";
    case Kind::Raft:
      return rule_of_core(event.raft);
    case Kind::RequestSent:
      return kSession;
    case Kind::SnapshotPart:
    case Kind::SnapshotMade:
      return kCompaction;
    case Kind::Recovered:
    case Kind::StorageFailed:
      return cite(Rule::Persist);
    default:
      return "";
  }
}

const char* rule_of(sim::Property property) {
  using sim::Property;
  switch (property) {
    case Property::ElectionSafety:
      return "Each term has at most one leader, who wins it only once (Raft paper §5.2).";
    case Property::LeaderAppendOnly:
      return "A leader only appends to its log. It never changes or removes entries (Raft paper §5.3).";
    case Property::LogMatching:
      return "If two logs have an entry with the same index and term, they are identical up to that entry "
             "(Raft paper §5.3).";
    case Property::LeaderCompleteness:
      return "Committed entries are in the log of every later leader (Raft paper §5.4).";
    case Property::StateMachineSafety:
      return "All servers apply the same entries in the same order (Raft paper §5.4.3).";
    case Property::MonotonicTerm:
      return "A server's term never decreases, not even after a crash (Raft paper §5.1).";
    case Property::MonotonicCommit:
      return "While a server runs, its commit index never decreases (Raft paper §5.3).";
    case Property::OneVote:
      return "A server votes once per term, and persists its vote before it sends it (Raft paper §5.1, §5.2).";
    case Property::Durability:
      return "A server persists entries before it acknowledges them. Committed entries are durable on a "
             "majority (Raft paper §5.3).";
    case Property::Linearizability:
      return "A read sees every write that was acknowledged before the read began (Raft paper §8).";
    case Property::MonotonicMatch:
      return "During its term, a leader's matchIndex for a follower never decreases: it is the last "
             "index that both logs are known to share "
             "(Raft paper §5.3).";
    case Property::QuorumOverlap:
      return "When servers are added or removed, old and new majorities always share a server, so they "
             "cannot decide differently (dissertation §4.1).";
    case Property::AppliedOnce:
      return "A membership change, or a request with a session, takes effect only once, however often it is "
             "sent (dissertation §6.3).";
    case Property::AcknowledgedWrite:
      return "An acknowledged write is in the log of every later leader (Raft paper §8).";
    case Property::Lease:
      return "While a leader holds a lease, no majority can vote for another server (dissertation §6.4.1).";
  }
  return "";
}

}  // namespace raftarium::lab
