#include "lab/telling/narration_mistakes.h"

#include <algorithm>
#include <cstddef>
#include <string>
#include <utility>

#include "base/text.h"
#include "lab/scenario/changeable_rules.h"

namespace raftarium::lab {

namespace {

using base::text;
using raft::Bug;

// A member's mistake, and the rule that it breaks.
struct MistakeWords {
  std::string what;
  const char* instead;
};

std::string log_end_text(raft::EntryId last) {
  return last.index.is_zero() ? "is empty" : text("ends at entry ", last.index, " of term ", last.term);
}

bool is_about_pre_vote(const raft::Mistake& m) {
  return m.message_type == raft::MessageType::MsgPreVote ||
         m.message_type == raft::MessageType::MsgPreVoteResp;
}

MistakeWords of_joint_union(const raft::Mistake& m) {
  const char* instead =
      "A joint configuration needs one majority of the old voters and one of the new voters (§6).";
  if (m.message_type == raft::MessageType::MsgAppResp) {
    return {text(m.granted ? "commits entry " : "does not commit entry ", m.entry.index,
                 ", because it counts old and new voters together"),
            instead};
  }
  return {text(m.granted ? "wins its " : "misjudges its ", is_about_pre_vote(m) ? "pre-vote" : "election",
               ", because it counts old and new voters together"),
          instead};
}

MistakeWords words_of(const sim::World& world, const raft::Mistake& m) {
  const std::string peer = m.peer == raft::kNone ? "" : world.name(m.peer);
  const std::string other = m.other == raft::kNone ? "" : world.name(m.other);
  const std::string vote = text(peer, is_about_pre_vote(m) ? " its pre-vote" : " its vote");
  switch (m.bug) {
    case Bug::OldTermCommits:
      return {text("commits entry ", m.entry.index, " of the older term ", m.entry.term,
                   " by counting replicas"),
              "A leader counts replicas only for entries of its own term (§5.4.2)."};
    case Bug::VoteNotPersisted:
      return {text("does not persist its vote for ", other, " in term ", m.seen_term),
              "A vote must survive a restart (§5.1)."};
    case Bug::VoteForgotten:
      return {text("forgets its vote for ", other, " in term ", m.term),
              "A vote holds for the whole term (§5.2)."};
    case Bug::SecondVote:
      return {text("grants ", vote, " in term ", m.seen_term,
                   m.granted ? ", although it has voted for " : ", although it follows ", other),
              "A server votes for at most one candidate per term (§5.2)."};
    case Bug::LogNotCompared:
      return {text("grants ", vote, ", although the candidate's log ", log_end_text(m.entry),
                   " and its own ", log_end_text(m.own)),
              "A server must reject a candidate whose log is less up to date than its own (§5.4.1)."};
    case Bug::LateVotesCount:
      return {text("counts ", peer, "'s vote reply from term ", m.seen_term, " in term ", m.term),
              "A reply from an older term must be ignored (§5.1)."};
    case Bug::HalfIsEnough:
      return {text("treats ", m.votes, " of ", m.voters, " votes as a majority"),
              "A candidate needs more than half of the voters (§5.2)."};
    case Bug::AckBeforeSync:
      return {m.message_type == raft::MessageType::MsgVoteResp
                  ? text("sends ", vote, " before the vote is durable")
                  : text("sends ", peer, " an acknowledgement of entry ", m.entry.index,
                         " before its sync has completed"),
              "A reply must wait for the sync (§5.1)."};
    case Bug::StaleAppendTruncates:
      return {text("truncates its log after index ", m.entry.index, ", although ", peer,
                   "'s AppendEntries does not conflict with them"),
              "A follower truncates its log only at a conflict (§5.3)."};
    case Bug::ReadBeforeCommit:
      return {text("accepts a read before it has committed an entry of term ", m.term),
              "Until then, a leader does not know which entries are committed (§8)."};
    case Bug::ReadWithoutQuorum:
      return {"serves a read without confirming that it still leads",
              "A leader must first hear from a majority, because it may have been replaced (§8)."};
    case Bug::JointUnion:
      return of_joint_union(m);
    case Bug::ConfChangesInFlight:
      return {text("accepts a configuration change as entry ", m.entry.index, ", although ",
                   raft::describe(m.refusal)),
              "A leader must check each change, and accept one at a time (dissertation §4.1)."};
    case Bug::AppliedIndexApart:
      return {text("saves a snapshot of entry ", m.entry.index, " without that entry's effect"),
              "The applied index and the store must be saved together."};
    case Bug::VoteKept:
      return {text("keeps its old vote for ", other, " in term ", m.term),
              "Each new term begins without a vote (§5.2)."};
    case Bug::EqualLogRefused:
      return {text("denies ", vote, ", although their logs are equally up to date"),
              "A log that is as up to date as the voter's is enough (§5.4.1)."};
    case Bug::OwnNotDurable:
      return {text("commits entry ", m.entry.index, " by counting its own copy, which is not durable yet"),
              "A leader's own copy counts only after its sync (dissertation §10.2.1)."};
    case Bug::ConflictKept:
      return {text("keeps its entry ", m.own.index, " of term ", m.own.term, ", although ", peer,
                   " sends one of term ", m.entry.term),
              "A follower must replace entries that conflict with the leader's (§5.3)."};
    case Bug::CommitNotClamped:
      return {
          m.message_type == raft::MessageType::MsgHeartbeat
              ? text("tells ", peer, " to commit entry ", m.entry.index, ", which ", peer,
                     " has not acknowledged")
              : text("commits entry ", m.entry.index, ", which ", peer, "'s AppendEntries does not cover"),
          "A follower may commit only entries that are known to match the leader's (§5.3)."};
    case Bug::MatchFromHint:
      return {text("concludes from a rejection that ", peer, " has its log up to entry ", m.entry.index),
              "Only a successful AppendEntries shows that logs match (§5.3)."};
    case Bug::StaleAnswerCounts:
      return {text("accepts an outdated reply that ", peer, " sent in term ", m.seen_term),
              "Such a reply is about entries that may have been replaced, and must be ignored (§5.1)."};
    case Bug::ProbeStaysPut:
      return {text("retries from index ", m.entry.index, ", although ", peer, " has rejected that"),
              "After a rejection, a leader must decrement nextIndex (§5.3)."};
    case Bug::WindowNotFreed:
      return {text("keeps its in-flight window to ", peer, " full after the acknowledgement of entry ",
                   m.entry.index),
              "An acknowledged AppendEntries must make room for the next one."};
    case Bug::PreVoteRaisesTerm:
      return {text("moves to term ", m.seen_term, " because of ", peer, "'s PreVote"),
              "A PreVote request must not change its receiver's term (dissertation §9.6)."};
    case Bug::PreVoteNotTold:
      return {text("ignores ", peer, "'s PreVote instead of replying with term ", m.term),
              "A pre-candidate with an older term must learn the newer one."};
    case Bug::VoteInsideLease:
      return {text("considers ", peer, "'s vote request, although ",
                   other.empty() ? "it has just restarted or changed its term"
                                 : "it believes that " + other + " leads"),
              "While a leader's lease may last, vote requests must be ignored (dissertation §4.2.3)."};
    case Bug::NoOwnEntry:
      return {text("becomes the leader of term ", m.term, " without appending a no-op entry"),
              "Entries of older terms commit only with an entry of the leader's own term (§5.4.2)."};
    case Bug::CampaignBeforeSync:
      return {text("requests votes in term ", m.term, " before that term is on its disk"),
              "After a power failure, it could win the same term again (§5.1)."};
  }
  return {"", ""};
}

StoryLine line_about(const sim::World& world, const sim::Mistake& mistake) {
  StoryLine line;
  line.time_us = mistake.time_us;
  line.event = world.moments();
  line.node = mistake.node;
  line.term = mistake.term;
  line.names = world.config().names;
  line.topic = Topic::Other;
  if (mistake.ruling) {
    const ChangeableRule& rule = changeable_rule(mistake.ruling->condition);
    const bool is_chosen = world.config().changed_rules == nullptr;
    line.what =
        text(is_chosen ? "YOUR DECISION: " : "CHANGED RULE: ", describe(*mistake.ruling, line.names), ".");
    line.why = is_chosen ? text(rule.lead_in, ' ', rule.standard, " (", rule.source, ").")
                         : text("The rule is now: ", expression_in_force(rule, world.config()),
                                ". The paper's: ", rule.standard, " (", rule.source, ").");
    return line;
  }
  const MistakeWords words = words_of(world, mistake);
  line.what = text("BUG: ", world.name(mistake.node), " ", words.what, ".");
  line.why = words.instead;
  return line;
}

// A voter that has not adopted the candidate's term decides in its own, which no other line tells.
void tell_vote_in_old_term(const sim::World& world, const sim::Mistake& mistake,
                           std::vector<StoryLine>& lines) {
  if (!mistake.ruling || mistake.ruling->condition != raft::Condition::StepsDown ||
      mistake.ruling->answer != 0)
    return;
  for (const sim::Event& event : world.events()) {
    const raft::Event& vote = event.raft;
    if (event.kind != sim::Event::Kind::Raft || vote.node != mistake.node ||
        vote.peer != mistake.ruling->peer)
      continue;
    const auto own = std::ranges::find(lines, vote.node, &StoryLine::node);
    if (vote.kind == raft::Event::Kind::VoteCast) {
      StoryLine line = line_about(world, mistake);
      line.what = text(world.name(vote.node), " grants ", world.name(vote.peer), " its vote, but in term ",
                       vote.term, ".");
      const bool may_count = is_changed(changeable_rule(raft::Condition::IsStale), world.config());
      line.why = may_count ? "" : "A candidate ignores a reply from an older term.";
      lines.insert(own, std::move(line));
    } else if (vote.kind == raft::Event::Kind::VoteRefused && own != lines.end() &&
               world.mistakes().size() == 1) {
      if (vote.refusal == raft::Refusal::LogBehind)
        own->why = "It finds the candidate's log not up to date.";
      if (vote.refusal == raft::Refusal::VotedForAnother)
        own->why = text("It is still in term ", vote.term, ", and has no vote left in that term.");
    }
  }
}

// Keeps the order of time: a mistake may come from an earlier step that had no events.
template <class Item>
void insert_mistake(const sim::World& world, std::vector<Item>& items, Item item) {
  const auto violations = std::ranges::count(world.events(), sim::Event::Kind::Violated, &sim::Event::kind);
  auto at = items.end() - std::min(violations, static_cast<std::ptrdiff_t>(items.size()));
  while (at != items.begin() && (at - 1)->time_us > item.time_us) --at;
  items.insert(at, std::move(item));
}

}  // namespace

void tell_mistakes(const sim::World& world, std::vector<StoryLine>& lines) {
  if (world.events().empty()) return;  // the next moment tells them
  for (StoryLine& line : lines) {
    const auto overrules = [&](const sim::Mistake& one) { return one.ruling && one.node == line.node; };
    if (std::ranges::none_of(world.mistakes(), overrules)) continue;
    line.why.clear();  // it would be the paper's reason
    if (line.violation == nullptr) line.rule = "";
  }
  if (world.config().changed_rules != nullptr) {
    for (const sim::Mistake& mistake : world.mistakes()) tell_vote_in_old_term(world, mistake, lines);
  }
  // A changed rule comes before its effects, but after the action that has led to it.
  const bool is_action = world.events().front().kind == sim::Event::Kind::Acted;
  std::ptrdiff_t causes = 0;
  for (const sim::Mistake& mistake : world.mistakes()) {
    if (mistake.ruling && !is_action) {
      lines.insert(lines.begin() + causes++, line_about(world, mistake));
    } else {
      insert_mistake(world, lines, line_about(world, mistake));
    }
  }
}

std::string mistake_sentence(const sim::World& world, const sim::Mistake& mistake) {
  return line_about(world, mistake).what;
}

void mark_mistakes(const sim::World& world, std::vector<Mark>& marks) {
  if (world.events().empty()) return;
  for (const sim::Mistake& mistake : world.mistakes()) {
    StoryLine line = line_about(world, mistake);
    Mark mark{Mark::Kind::Mistake, line.time_us, line.event, line.node, line.term, std::move(line.what)};
    mark.label = !mistake.ruling ? "bug" : world.config().changed_rules ? "changed rule" : "your decision";
    insert_mistake(world, marks, std::move(mark));
  }
}

}  // namespace raftarium::lab
