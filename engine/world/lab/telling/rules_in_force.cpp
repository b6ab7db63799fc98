// How a cluster's dialect and extensions change the rules of rulebook.cpp.

#include <algorithm>
#include <array>

#include "base/text.h"
#include "lab/telling/rulebook.h"

namespace raftarium::lab {

namespace {

using raft::DialectOption;
using raft::Rule;

// A rule with an option on. Texts that are null stay as they are.
struct RuleVariant {
  Rule rule;
  DialectOption option;
  const char* says = nullptr;
  const char* lines = nullptr;
  const char* taken = nullptr;
  const char* taken_caption = nullptr;
};

constexpr std::array<RuleVariant, 19> kRuleVariants{{
    {Rule::Persist, DialectOption::DurableCommit},
    {Rule::VoteStaleTerm, DialectOption::IgnoreStaleRequests},
    {Rule::Vote, DialectOption::LeaderBlocksVotes},
    {Rule::AppendOutdated, DialectOption::SkipCommitted,
     "If prevLogIndex is below commitIndex, change nothing and reply with commitIndex.",
     "?prevLogIndex < commitIndex\t{0?1}", "Replies with index {1}."},
    {Rule::AppendConsistency, DialectOption::FastBacktracking},
    {Rule::HeartbeatCommit, DialectOption::SeparateHeartbeats},
    {Rule::SnapshotStaleTerm, DialectOption::IgnoreStaleRequests},
    {Rule::SnapshotCovered, DialectOption::SkipKnownSnapshots,
     "If the log already has the snapshot's last entry, keep the log.", nullptr,
     "Keeps its log. commitIndex is {2}."},
    {Rule::HigherTerm, DialectOption::TermResetsTimer},
    {Rule::FollowerTimeout, DialectOption::CoarseTimers},
    {Rule::Forward, DialectOption::ForwardRequests, "Pass writes and reads on to the leader.", nullptr,
     "Forwards the request.",
     "{n} forwards a client's request to the leader.\tOnly the leader may handle it."},
    {Rule::CountVotes, DialectOption::CandidateConcedes},
    {Rule::SendHeartbeats, DialectOption::SeparateHeartbeats,
     "Send heartbeats regularly, so that no follower times out."},
    {Rule::SendEntries, DialectOption::Pipelining},
    {Rule::AppendSucceeded, DialectOption::Pipelining},
    {Rule::AppendFailed, DialectOption::FastBacktracking, nullptr,
     "?the rejection is current\tindex {0}\n"
     "the follower's hint\t{1}\n"
     "nextIndex[{p}] before\t{2}"},
    {Rule::HeartbeatReply, DialectOption::SeparateHeartbeats},
    {Rule::Commit, DialectOption::AnnounceCommits},
    {Rule::FollowerRead, DialectOption::ForwardRequests},
}};

bool is_on_somewhere(const sim::WorldConfig& cluster, bool sim::WorldConfig::* extension) {
  const auto has_it = [&](const sim::WorldConfig& server) { return server.*extension; };
  return cluster.own.empty() ? has_it(cluster) : std::ranges::any_of(cluster.own, has_it);
}

}  // namespace

RuleText rule_in_force(Rule rule, const sim::WorldConfig& cluster) {
  RuleText text = rule_text(rule);
  if (rule == Rule::NoOp && !cluster.no_op_entry) {
    text.says = "On election, send every server an empty AppendEntries.";
    text.source = "§5.2";
    text.note =
        cluster.has_no_op_on_demand()
            ? "The leader appends a no-op entry only if a read or an inherited membership change needs one (§8)."
            : "";
    text.lines = "term\t{1}";
    text.taken = "Appends a no-op entry at index {0}.";
  }
  for (const RuleVariant& variant : kRuleVariants) {
    if (variant.rule != rule || !cluster.uses(variant.option)) continue;
    text.differs_from_paper = true;
    text.option = &raft::row_of(variant.option);
    if (variant.says != nullptr) text.says = variant.says;
    if (variant.lines != nullptr) text.lines = variant.lines;
    if (variant.taken != nullptr) text.taken = variant.taken;
    if (variant.taken_caption != nullptr) text.taken_caption = variant.taken_caption;
  }
  return text;
}

bool is_in_force(Rule rule, const sim::WorldConfig& cluster) {
  switch (rule) {
    case Rule::HeartbeatCommit:
    case Rule::HeartbeatReply:
      return cluster.uses(DialectOption::SeparateHeartbeats);
    case Rule::FollowerRead:
      return cluster.uses(DialectOption::ForwardRequests);
    default:
      break;
  }
  const Rule first = section_of(rule).first;
  if (first == Rule::StartPreVote) return is_on_somewhere(cluster, &sim::WorldConfig::pre_vote);
  return first != Rule::CheckQuorum || is_on_somewhere(cluster, &sim::WorldConfig::check_quorum);
}

std::string remarks_on(const RuleText& rule) {
  std::string remarks = rule.differs_from_paper ? "Differs from the paper." : "";
  if (rule.option != nullptr) remarks += base::text(' ', rule.option->etcd, ' ', rule.option->why);
  if (*rule.note != '\0') remarks += base::text(remarks.empty() ? "" : " ", rule.note);
  return remarks;
}

}  // namespace raftarium::lab
