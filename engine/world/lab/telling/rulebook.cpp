// The words of the rules. rule_values.cpp explains their placeholders.

#include "lab/telling/rulebook.h"

#include <algorithm>
#include <array>
#include <ranges>

namespace raftarium::lab {

namespace {

using raft::Bug;
using raft::Rule;

constexpr std::array<RuleSection, 12> kRuleSections{{
    {"state", "State", "paper, Figure 2", Rule::Persist,
     "currentTerm\tthe latest term that this server knows; on disk\n"
     "votedFor\twho has its vote in that term; on disk\n"
     "log[]\tentries with their terms, from index 1; on disk\n"
     "commitIndex\tthe last index known to be committed; volatile in the paper\n"
     "lastApplied\tthe last index applied to the state machine\n"
     "nextIndex[]\tleaders: the next index to send to each server\n"
     "matchIndex[]\tleaders: the last index that each server is known to have"},
    {"request_vote", "RequestVote", "paper, Figure 2", Rule::VoteStaleTerm,
     "term\tthe candidate's term\n"
     "candidateId\tthe server that asks for the vote\n"
     "lastLogIndex, lastLogTerm\tthe candidate's last entry\n"
     "reply\tterm: the voter's currentTerm; voteGranted: true if the candidate has the vote"},
    {"append_entries", "AppendEntries", "paper, Figure 2", Rule::AppendStaleTerm,
     "term\tthe leader's term\n"
     "leaderId\tthe leader, so that a follower can redirect clients\n"
     "prevLogIndex, prevLogTerm\tthe entry before the new ones\n"
     "entries[]\tthe new entries; none in the paper's heartbeat\n"
     "leaderCommit\tthe leader's commitIndex\n"
     "reply\tterm: the follower's currentTerm; success: true if it has the entry at prevLogIndex"},
    {"install_snapshot", "InstallSnapshot", "paper, Figure 13", Rule::SnapshotSend,
     "term\tthe leader's term\n"
     "leaderId\tthe leader, so that a follower can redirect clients\n"
     "lastIncludedIndex, lastIncludedTerm\tthe last entry that the snapshot replaces\n"
     "reply\tterm: the follower's currentTerm"},
    {"all_servers", "All servers", "paper, Figure 2", Rule::Apply, ""},
    {"followers", "Followers", "paper, Figure 2", Rule::FollowerTimeout, ""},
    {"candidates", "Candidates", "paper, Figure 2", Rule::StartElection, ""},
    {"leaders", "Leaders", "paper, Figure 2", Rule::NoOp, ""},
    {"pre_vote", "PreVote", "dissertation §9.6", Rule::StartPreVote, ""},
    {"check_quorum", "CheckQuorum", "dissertation §6.2", Rule::CheckQuorum, ""},
    {"read_index", "ReadIndex", "dissertation §6.4", Rule::ReadAfterCommit, ""},
    {"membership", "Membership", "etcd's rules in both dialects", Rule::OneChange, ""},
}};

// In the order of raft::Rule.
constexpr std::array<RuleText, raft::kRuleCount> kRuleTexts{{
    {Rule::Persist, "persist",
     "Write currentTerm, votedFor and the log to disk before sending a RequestVote, or a reply that depends on them.",
     "§5.1", "", "Write a value.",
     "currentTerm\t{0}\n"
     "last index\t{1}\n"
     "?the sync has finished",
     "The waiting messages are sent.", "",
     "{n} has its state on disk.\tThe messages that waited for the disk can leave.", "",
     RuleWeight::Routine, RuleWeight::Routine},
    {Rule::VoteStaleTerm, "vote_stale_term", "Refuse a candidate whose term is below currentTerm.", "§5.1",
     "", "Delay a RequestVote until a later term.", "?term < currentTerm\t{0?1}", "{p} gets no vote.", "",
     "{n} rejects {p}'s RequestVote.", "{n} accepts {p}'s outdated RequestVote.", RuleWeight::Notable,
     RuleWeight::Notable},
    {Rule::Vote, "vote",
     "Grant the vote if it is free in this term or went to this candidate, and the candidate's log is at least as up "
     "to date. The last term counts first, then the length.",
     "§5.2, §5.4.1", "", "Crash the leader.",
     "?the vote is free for {p}\tvotedFor {@0}\n"
     "?its log is up to date\n"
     "last term, theirs and own\t{1?2}\n"
     "last index, theirs and own\t{3?4}",
     "Votes for {p}.", "Rejects {p}.", "{n} votes for {p}.", "{n} refuses {p} its vote.",
     RuleWeight::Decisive, RuleWeight::Decisive},
    {Rule::AppendStaleTerm, "append_stale_term", "Reject a leader whose term is below currentTerm.", "§5.1",
     "", "Isolate the leader, and heal the network after the next election.", "?term < currentTerm\t{0?1}",
     "Rejects {p}.", "", "{n} rejects {p}'s AppendEntries.", "{n} accepts {p}'s outdated AppendEntries.",
     RuleWeight::Decisive, RuleWeight::Decisive},
    {Rule::AppendOutdated, "append_outdated",
     "Entries that a snapshot has replaced count as matching, because they are committed.", "§7", "",
     "Duplicate an AppendEntries and delay the copy.", "?prevLogIndex < last compacted index\t{0?1}",
     "Skips the entries through index {1}.", "",
     "{n} appends nothing.\tIt has already committed index {1}.", "", RuleWeight::Normal,
     RuleWeight::Normal},
    {Rule::AppendConsistency, "append_consistency",
     "Accept only if the log has an entry at prevLogIndex, and its term is prevLogTerm.", "§5.3", "",
     "Write a value.",
     "?prevLogIndex ≤ last index\t{0?1}\n"
     "?log[{0}].term = prevLogTerm\t{2?3}",
     "Accepts.", "Rejects {p}.", "{n} accepts {p}'s AppendEntries.", "{n} rejects {p}'s AppendEntries.",
     RuleWeight::Normal, RuleWeight::Decisive},
    {Rule::AppendConflict, "append_conflict",
     "If a new entry has another term than the entry at its index, delete that entry and all after it.",
     "§5.3", "", "Isolate the leader, write to it, and heal the network after the next election.",
     "first conflict\t{0}\n"
     "last index before\t{1}",
     "Truncates the log from index {0}.", "",
     "{n} deletes its entries from index {0} on.\tThey conflict with those of the leader, {p}.",
     "{n} keeps its conflicting entry {0}.", RuleWeight::Decisive, RuleWeight::Decisive},
    {Rule::AppendNew, "append_new", "Append the entries that the log lacks.", "§5.3", "", "Write a value.",
     "first new index\t{0}\n"
     "last new index\t{1}",
     "Appends through index {1}.", "", "{n} appends {e01}.", "", RuleWeight::Notable, RuleWeight::Notable},
    {Rule::AppendCommit, "append_commit",
     "Raise commitIndex to leaderCommit, but not beyond the last entry of this request.", "§5.3", "",
     "Write a value.",
     "?leaderCommit > commitIndex\t{0?1}\n"
     "last entry of the request\t{2}",
     "commitIndex is {3}.", "",
     "{n} learns that entry {3} is committed.\tThe leader has sent its commit index along.", "",
     RuleWeight::Notable, RuleWeight::Notable},
    {Rule::HeartbeatCommit, "heartbeat_commit",
     "On a heartbeat, reset the election timer and adopt its commit index.", "§5.2",
     "The leader caps that index at the follower's matchIndex.",
     "Lose an AppendEntries that announces a commit.", "?leaderCommit > commitIndex\t{0?1}",
     "commitIndex is {0}.", "Only the timer is reset.",
     "{n} learns that entry {0} is committed.\tThe leader's heartbeat carries its commit index.",
     "{n} keeps following {p}.\tThe heartbeat brings nothing new.", RuleWeight::Notable,
     RuleWeight::Routine},
    {Rule::SnapshotSend, "snapshot_send",
     "If a follower needs entries that are compacted, send the snapshot instead.", "§7",
     "The transport splits the snapshot into parts. The rules see it whole.",
     "Turn snapshots on, crash a follower, write, and restart it.",
     "nextIndex[{p}]\t{0}\n"
     "first index in the log\t{1}",
     "Sends the snapshot through index {2}.", "",
     "{n} sends {p} its snapshot.\t{p} needs entry {0}, but {n}'s log now begins at {1}.", "",
     RuleWeight::Decisive, RuleWeight::Decisive},
    {Rule::SnapshotStaleTerm, "snapshot_stale_term",
     "Refuse a snapshot whose sender's term is below currentTerm.", "§7", "",
     "Delay an InstallSnapshot until a later term.", "?term < currentTerm\t{0?1}",
     "Refuses the snapshot of {p}.", "", "{n} rejects {p}'s snapshot.",
     "{n} accepts {p}'s outdated snapshot.", RuleWeight::Notable, RuleWeight::Notable},
    {Rule::SnapshotCovered, "snapshot_covered",
     "If the log already has the snapshot's last entry, keep the entries after it. "
     "Save the snapshot only if it is ahead of your own.",
     "§7", "", "Duplicate an InstallSnapshot.",
     "lastIncludedIndex\t{0}\n"
     "lastIncludedTerm\t{1}\n"
     "?the entry is known",
     "Keeps the later entries. commitIndex is {2}.", "",
     "{n} keeps its log.\tIt already has entry {0}, the last one in the snapshot.", "", RuleWeight::Notable,
     RuleWeight::Notable},
    {Rule::SnapshotInstall, "snapshot_install",
     "If the log lacks the snapshot's last entry, discard the log, and load the state machine and the "
     "configuration from the snapshot.",
     "§7", "", "Turn snapshots on, crash a follower, write, and restart it.",
     "lastIncludedIndex\t{0}\n"
     "lastIncludedTerm\t{1}\n"
     "?the configuration has this server",
     "Installs the snapshot.", "Ignores the snapshot.",
     "{n} replaces its log with the snapshot.\tIt lacks the snapshot's last entry, {0} of term {1}.",
     "{n} ignores the snapshot.\tThe snapshot's configuration does not include it.", RuleWeight::Decisive,
     RuleWeight::Notable},
    {Rule::Apply, "apply", "Apply committed entries to the state machine, in the order of the log.", "§5.3",
     "", "Write a value.", "?commitIndex > lastApplied\t{0?1}", "lastApplied is {2}.", "",
     "{n} applies the log through entry {2}.\tIt knows that this entry is committed.", "",
     RuleWeight::Normal, RuleWeight::Normal},
    {Rule::HigherTerm, "higher_term",
     "On a message with a higher term, adopt that term, clear votedFor and become a follower.", "§5.1",
     "In the paper, this does not reset the election timer.", "Crash the leader.",
     "?term > currentTerm\t{0?1}", "Is a follower in term {0}.", "", "{n} moves on to term {0}.", "",
     RuleWeight::Notable, RuleWeight::Notable},
    {Rule::KeepVote, "keep_vote", "A server that steps down within a term keeps its vote.", "§5.2", "",
     "With CheckQuorum on, isolate the leader.", "?the term stays\t{0}", "votedFor stays {@1}.",
     "Forgets its vote for {@1}.", "{n} keeps its vote for {@1}.\tIts term has not changed.",
     "{n} forgets its vote for {@1}.", RuleWeight::Normal, RuleWeight::Decisive},
    {Rule::StaleReply, "stale_reply", "Ignore a reply whose term is below currentTerm.", "§5.1", "",
     "Delay a reply until a later term.", "?term < currentTerm\t{0?1}", "Ignores {p}.",
     "Counts the reply of {p}.", "{n} ignores {p}'s reply.", "{n} counts an outdated reply of {p}.",
     RuleWeight::Notable, RuleWeight::Decisive},
    {Rule::ImpossibleMessage, "impossible_message",
     "Ignore a message that contradicts this log, such as a commit index beyond its end.", "etcd",
     "In the paper, disks never lose data and servers make no mistakes.",
     "With etcd's dialect, crash a follower, wipe its disk, and restart it.", "", "Ignores {p}.", "", "",
     "", RuleWeight::Notable, RuleWeight::Notable, true},
    {Rule::FollowerTimeout, "follower_timeout",
     "If no leader is heard and no vote is granted for an election timeout, start an election.", "§5.2",
     "With PreVote, a pre-vote comes first. Learners never start one.", "Crash the leader.",
     "waited\t{t0}\n"
     "?the timeout has elapsed\t{t1}",
     "Times out.", "", "{n} times out.\tIt has heard from no leader for a whole election timeout.", "",
     RuleWeight::Decisive, RuleWeight::Decisive},
    {Rule::Forward, "forward", "Redirect a client to the leader.", "§8", "", "Write through a follower.",
     "leader\t{p}", "Names {p} as the leader.", "",
     "{n} redirects a client to {p}.\tOnly the leader may handle the request.", "", RuleWeight::Notable,
     RuleWeight::Notable},
    {Rule::StartElection, "start_election",
     "Increment currentTerm, vote for itself, reset the election timer and send RequestVote to all voters.",
     "§5.2",
     "The requests leave and the timer starts once term, vote and log are on disk. Unlike in the paper, a lost "
     "request is not retried.",
     "Crash the leader.",
     "currentTerm\t{0}\n"
     "lastLogIndex\t{1}\n"
     "lastLogTerm\t{2}",
     "Is a candidate in term {0}.", "", "{n} starts an election for term {0}.", "", RuleWeight::Decisive,
     RuleWeight::Decisive},
    {Rule::CountVotes, "count_votes", "With the votes of a majority, become the leader.", "§5.2", "",
     "Crash the leader.",
     "?votes from {q}\t{c}\n"
     "rejections\t{0}",
     "Wins the election.", "No majority.", "{n} wins the election.", "{n} has not won yet.",
     RuleWeight::Decisive, RuleWeight::Notable},
    {Rule::CandidateYields, "candidate_yields",
     "On hearing from a leader of the current term, become its follower.", "§5.2", "",
     "Make two followers time out together.", "?term = currentTerm\t{0?1}", "Follows {p}.", "",
     "{n} gives up its election.", "", RuleWeight::Decisive, RuleWeight::Decisive},
    {Rule::CandidateTimeout, "candidate_timeout",
     "If the election timeout elapses without a winner, try again.", "§5.2", "", "Isolate a follower.",
     "waited\t{t0}\n"
     "?the timeout has elapsed\t{t1}",
     "Times out again.", "", "{n} times out again.\tIts last attempt has ended without a result.", "",
     RuleWeight::Decisive, RuleWeight::Decisive},
    {Rule::NoOp, "no_op", "On election, append a no-op entry and send it to every server.", "§8",

     "Figure 2 leaves it out. The entry lets the leader commit those of earlier terms.",
     "Crash the leader.",
     "index\t{0}\n"
     "term\t{1}",
     "Appends the entry.", "Appends nothing.",
     "{n} appends a no-op entry.\tCommitting it commits the entries of earlier terms too.", "",
     RuleWeight::Notable, RuleWeight::Notable},
    {Rule::SendHeartbeats, "send_heartbeats",
     "Send AppendEntries regularly, empty if there is nothing to send, so that no follower times out.",
     "§5.2", "", "Wait for a leader.",
     "term\t{0}\n"
     "commitIndex\t{1}",
     "Sends heartbeats.", "", "{n} sends heartbeats.\tThey keep the followers from timing out.", "",
     RuleWeight::Routine, RuleWeight::Routine},
    {Rule::ClientWrite, "client_write",
     "On a client's write, append it to the log. Reply once it is applied.", "§5.3",
     "A leader refuses writes while it hands over, or if too much is uncommitted.", "Write a value.",
     "?it is not handing over\n"
     "?within the uncommitted limit",
     "Appends at index {0}, in term {1}.", "Refuses the write.",
     "{n} appends a client's write as entry {0}.\tIt is the leader, so it decides the order of the writes.",
     "", RuleWeight::Decisive, RuleWeight::Decisive},
    {Rule::SendEntries, "send_entries", "If a follower lacks entries, send them from its nextIndex on.",
     "§5.3", "", "Write a value.",
     "?last index ≥ nextIndex[{p}]\t{0?1}\n"
     "prevLogIndex\t{2}\n"
     "prevLogTerm\t{3}",
     "Sends {p} the entries through index {4}.", "",
     "{n} sends {p} the entries through index {4}.\tIt does not know yet that {p} has them.", "",
     RuleWeight::Normal, RuleWeight::Normal},
    {Rule::AppendSucceeded, "append_succeeded",
     "If a follower accepts, raise its matchIndex and nextIndex.", "§5.3", "", "Write a value.",
     "?the reply is news\tindex {0}\n"
     "matchIndex[{p}]\t{1}\n"
     "nextIndex[{p}]\t{2}",
     "{p} matches through index {1}.", "Nothing changes.",
     "{n} notes that {p} has entry {1}.\t{p} has acknowledged it.",
     "{n} learns nothing new from {p}.\tIt already knows that {p} matches through index {1}.",
     RuleWeight::Normal, RuleWeight::Routine},
    {Rule::AppendFailed, "append_failed", "If a follower rejects, lower its nextIndex and try again.",
     "§5.3", "", "Crash a follower, write, restart it, and crash the leader.",
     "?the rejection is current\tindex {0}\n"
     "nextIndex[{p}] before\t{2}",
     "Retries from index {3}.", "Ignores it.",
     "{n} tries {p} again from index {3}.\t{p}'s log does not match its own at index {0}.",
     "{n} ignores {p}'s rejection.\tIt is outdated.", RuleWeight::Decisive, RuleWeight::Normal},
    {Rule::HeartbeatReply, "heartbeat_reply",
     "If a follower that replies to a heartbeat may be behind, send it AppendEntries again.", "§5.5",
     "This replaces the paper's retry with each heartbeat.", "Lose an AppendEntries.",
     "?{p} may be behind\n"
     "matchIndex and last index\t{0?1}",
     "Sends again.", "Nothing to send.",
     "{n} sends {p} another AppendEntries.\t{p} may be behind: it is known to match through index {0} of {1}.",
     "{n} has nothing to send to {p}.\t{p} is up to date.", RuleWeight::Normal, RuleWeight::Routine},
    {Rule::CountOwnEntries, "count_own_entries",
     "Count the leader's own entries only once they are on its disk.", "dissertation §10.2.1",
     "The leader writes to its disk while it replicates.", "Write a value.", "?newly on disk\tindex {0}",
     "Its own matchIndex is {0}.", "Nothing changes.",
     "{n} counts its own copy of entry {0}.\tThe entry is now on its disk.", "", RuleWeight::Normal,
     RuleWeight::Routine},
    {Rule::Commit, "commit", "Commit index N if a majority has it, and its term is the current term.",
     "§5.3, §5.4.2", "", "Write a value.",
     "N\t{0}\n"
     "?log[{0}].term = currentTerm\t{1?2}\n"
     "?matchIndex ≥ {0} on {q}\t{c}",
     "commitIndex is {0}.", "Not yet.", "{n} commits entry {0}.\tA majority has stored it.",
     "{n} does not commit entry {0} yet.", RuleWeight::Decisive, RuleWeight::Notable},
    {Rule::StartPreVote, "start_pre_vote",
     "Before an election, ask whether it could be won. Change neither term nor vote.", "dissertation §9.6",
     "", "With PreVote on, crash the leader.", "currentTerm\t{0}", "Asks about term {1}.", "",
     "{n} asks whether it could win term {1}.", "", RuleWeight::Decisive, RuleWeight::Decisive},
    {Rule::PreVote, "pre_vote", "Reply to a pre-vote as to a vote, but keep currentTerm and votedFor.",
     "dissertation §9.6", "", "With PreVote on, crash the leader.",
     "?it could vote in term {5}\n"
     "?its log is up to date\n"
     "last term, theirs and own\t{1?2}\n"
     "last index, theirs and own\t{3?4}",
     "Would vote for {p}.", "Would reject {p}.", "{n} would vote for {p}.", "{n} would not vote for {p}.",
     RuleWeight::Decisive, RuleWeight::Decisive},
    {Rule::PreVoteStaleTerm, "pre_vote_stale_term",
     "Reject a pre-vote for a past term, and name the current one.", "etcd", "",
     "Crash a follower, force two elections, restart it, and make it time out.",
     "?term < currentTerm\t{0?1}", "Tells {p} about term {1}.", "Tells {p} nothing.",
     "{n} rejects {p}'s PreVote.", "{n} does not reply to {p}'s outdated PreVote.", RuleWeight::Notable,
     RuleWeight::Decisive},
    {Rule::CountPreVotes, "count_pre_votes", "With the pre-votes of a majority, start the election.",
     "dissertation §9.6", "", "With PreVote on, crash the leader.",
     "?pre-votes from {q}\t{c}\n"
     "rejections\t{0}",
     "Starts the election.", "No majority.", "{n} wins its pre-vote.\tA majority would vote for it.",
     "{n} starts no election yet.", RuleWeight::Decisive, RuleWeight::Notable},
    {Rule::CheckQuorum, "check_quorum",
     "Stay the leader only if a majority has replied within the last election timeout.",
     "dissertation §6.2", "", "With CheckQuorum on, isolate the leader.",
     "period\t{t0}\n"
     "?heard from {q}\t{c}",
     "Stays the leader.", "Steps down.", "{n} stays the leader.\tIt counts a majority as active.",
     "{n} steps down.", RuleWeight::Routine, RuleWeight::Decisive},
    {Rule::LeaderStickiness, "leader_stickiness",
     "Ignore vote requests for one election timeout after hearing from a leader.", "§6",
     "As in etcd, only with CheckQuorum. A leadership transfer is exempt.",
     "With CheckQuorum on, make a follower time out.",
     "leader\t{@0}\n"
     "?a leader may be alive\t{t1} of {t2}",
     "Ignores {p}.", "Listens to {p}.", "{n} ignores {p}'s request for a vote.",
     "{n} listens to {p}, although a leader may be alive.", RuleWeight::Decisive, RuleWeight::Decisive},
    {Rule::ReadAfterCommit, "read_after_commit",
     "Serve reads only after committing an entry of the current term. The read index is commitIndex.", "§8",
     "", "Read a value.", "?log[{0}].term = currentTerm\t{1?2}", "The read index is {0}.",
     "The read waits.",
     "{n} takes {0} as the read index.\tThat is its commit index, and the entry is of its own term.",
     "{n} makes a read wait.\tNo entry of its term {2} is committed yet.", RuleWeight::Notable,
     RuleWeight::Decisive},
    {Rule::ReadConfirm, "read_confirm",
     "Reply to a read once a majority has answered a later heartbeat, and the read index is applied.",
     "dissertation §6.4", "", "Read a value.",
     "read index\t{0}\n"
     "?confirmed by {q}\t{c}",
     "The read is confirmed.", "Not yet.",
     "{n} may serve the read at index {0}.\tA majority has confirmed that it still leads.",
     "{n} makes a read wait.\tA majority must first confirm that it still leads.", RuleWeight::Decisive,
     RuleWeight::Notable},
    {Rule::LeaseRead, "lease_read", "Skip those heartbeats while a lease lasts, or as the only voter.",
     "dissertation §6.4.1", "A lease is safe only if all clocks run at the same speed.",
     "Turn lease reads on, and read a value.", "read index\t{0}", "Needs no confirmation.", "",
     "{n} serves a read without asking the others.\tIt relies on its lease, or is the only voter.", "",
     RuleWeight::Decisive, RuleWeight::Decisive},
    {Rule::FollowerRead, "follower_read",
     "A follower gets the read index from the leader, and replies once it has applied that index.",
     "dissertation §6.4", "", "Read through a follower.",
     "read index\t{0}\n"
     "lastApplied\t{1}",
     "Replies once index {0} is applied.", "",
     "{n} gets the read index {0} from the leader.\tIt replies once it has applied that entry.", "",
     RuleWeight::Decisive, RuleWeight::Decisive},
    {Rule::OneChange, "one_change", "Accept a configuration change only if the previous one is applied.",
     "dissertation §4.1", "A forwarded change is invalid if the configuration has changed since.",
     "Add a server.",
     "?no change is pending\tindex {0}\n"
     "?the change is valid\n"
     "lastApplied\t{1}",
     "Appends the change.", "Refuses the change.", "{n} appends a membership change.", "",
     RuleWeight::Decisive, RuleWeight::Decisive},
    {Rule::ApplyChange, "apply_change", "A configuration takes effect when its entry is applied.", "§6",

     "Its commit index must be on disk first. In the paper, it takes effect as soon as it is in the log.",
     "Add a server.",
     "commitIndex\t{0}\n"
     "?the change is valid",
     "Uses the new configuration.", "Keeps its configuration.", "", "", RuleWeight::Decisive,
     RuleWeight::Decisive, true},
    {Rule::JointQuorum, "joint_quorum",
     "In a joint configuration, a quorum is a majority of the old voters and a majority of the new ones.",
     "§6", "", "Replace two servers in one change.",
     "?a majority of the old\t{0} of {1}\n"
     "?a majority of the new\t{2} of {3}",
     "That is a quorum.", "No quorum.", "", "", RuleWeight::Notable, RuleWeight::Notable},
    {Rule::CommitFromVotes, "commit_from_votes",
     "Learn from votes and vote requests that a configuration is committed.", "this engine",

     "Neither in the paper nor in etcd. Without it, an outdated configuration can block all elections.",
     "Crash the leader just after it commits a change.", "commitIndex before\t{0}", "commitIndex is {1}.",
     "",
     "{n} learns that entry {1} is committed.\tA message of the election has told it of a committed membership change.",
     "", RuleWeight::Notable, RuleWeight::Notable, true},
    {Rule::LeaderRemoved, "leader_removed",
     "A removed leader steps down once a majority of the new voters knows that the change is committed.",
     "dissertation §4.2.2", "It appends one more entry to find out, and then hands over.",
     "Remove the leader.", "?index {0} is committed", "Steps down.", "Keeps leading.",
     "{n} steps down.\tIt has been removed, and a majority of the new voters knows that.",
     "{n} keeps leading, although it has been removed.\tA majority of the new voters must first learn of that.",
     RuleWeight::Decisive, RuleWeight::Decisive, true},
    {Rule::UnknownPeer, "unknown_peer",
     "Ignore replies from a removed server, and requests for a machine that this one replaces.", "§6", "",
     "Remove a follower.", "", "Ignores {p}.", "",
     "{n} ignores {p}.\tThe message is from a removed server, or for an earlier machine.", "",
     RuleWeight::Normal, RuleWeight::Normal},
    {Rule::Transfer, "transfer",
     "To hand over, stop accepting writes, complete the successor's log, and tell it to start an election.",
     "dissertation §3.10", "", "Transfer the leadership.", "?matchIndex[{p}] = last index\t{0?1}",
     "Tells {p} to start an election.", "Sends {p} its entries first.",
     "{n} tells {p} to start an election.\tIt hands over the leadership, and {p}'s log is complete.",
     "{n} begins to hand over the leadership to {p}.\t{p} must first get the entries that it lacks.",
     RuleWeight::Decisive, RuleWeight::Decisive},
    {Rule::AbortTransfer, "abort_transfer", "Give up a transfer after one election timeout.",
     "dissertation §3.10", "", "Transfer the leadership to an isolated server.", "",
     "Stops waiting for {p}.", "", "{n} gives up handing over the leadership.", "", RuleWeight::Decisive,
     RuleWeight::Decisive},
    {Rule::TimeoutNow, "timeout_now",
     "When the leader hands over, start an election at once, without a pre-vote.", "dissertation §3.10", "",
     "Transfer the leadership.", "?this server may be elected", "Starts an election.", "Does nothing.",
     "{n} starts an election at once.\t{p} is handing over the leadership.",
     "{n} does not take over from {p}.\tIt may not be elected.", RuleWeight::Decisive, RuleWeight::Notable},
}};

static_assert(std::ranges::all_of(std::views::iota(std::size_t{0}, raft::kRuleCount),
                                  [](std::size_t at) {
                                    return kRuleTexts.at(at).rule == static_cast<Rule>(at);
                                  }),
              "each rule needs its row");

// Sorted by rule.
constexpr std::array<RuleSwitch, raft::kBugCount> kRuleSwitches{{
    {Rule::Persist, Bug::AckBeforeSync},
    {Rule::Persist, Bug::VoteNotPersisted},
    {Rule::Persist, Bug::CampaignBeforeSync},
    {Rule::Vote, Bug::LogNotCompared},
    {Rule::Vote, Bug::SecondVote},
    {Rule::Vote, Bug::EqualLogRefused},
    {Rule::AppendConflict, Bug::ConflictKept},
    {Rule::AppendConflict, Bug::StaleAppendTruncates},
    {Rule::AppendCommit, Bug::CommitNotClamped},
    {Rule::Apply, Bug::AppliedIndexApart},
    {Rule::HigherTerm, Bug::VoteKept},
    {Rule::KeepVote, Bug::VoteForgotten},
    {Rule::StaleReply, Bug::LateVotesCount},
    {Rule::StaleReply, Bug::StaleAnswerCounts},
    {Rule::CountVotes, Bug::HalfIsEnough},
    {Rule::NoOp, Bug::NoOwnEntry},
    {Rule::AppendSucceeded, Bug::WindowNotFreed},
    {Rule::AppendFailed, Bug::ProbeStaysPut},
    {Rule::AppendFailed, Bug::MatchFromHint},
    {Rule::CountOwnEntries, Bug::OwnNotDurable},
    {Rule::Commit, Bug::OldTermCommits},
    {Rule::PreVote, Bug::PreVoteRaisesTerm},
    {Rule::PreVoteStaleTerm, Bug::PreVoteNotTold},
    {Rule::LeaderStickiness, Bug::VoteInsideLease},
    {Rule::ReadAfterCommit, Bug::ReadBeforeCommit},
    {Rule::ReadConfirm, Bug::ReadWithoutQuorum},
    {Rule::OneChange, Bug::ConfChangesInFlight},
    {Rule::JointQuorum, Bug::JointUnion},
}};

}  // namespace

std::span<const RuleSection> rule_sections() { return kRuleSections; }

const RuleSection& section_of(Rule rule) {
  return *std::ranges::find_if(kRuleSections | std::views::reverse,
                               [rule](const RuleSection& section) { return section.first <= rule; });
}

const RuleText& rule_text(Rule rule) { return kRuleTexts.at(static_cast<std::size_t>(rule)); }

std::optional<Rule> rule_named(std::string_view name) {
  for (const RuleText& text : kRuleTexts) {
    if (text.name == name) return text.rule;
  }
  return std::nullopt;
}

std::span<const RuleSwitch> switches_of(Rule rule) {
  const std::span<const RuleSwitch> all = kRuleSwitches;
  const auto before =
      std::ranges::count_if(all, [rule](const RuleSwitch& each) { return each.rule < rule; });
  const auto own = std::ranges::count(all, rule, &RuleSwitch::rule);
  return all.subspan(static_cast<std::size_t>(before), static_cast<std::size_t>(own));
}

}  // namespace raftarium::lab
