#pragma once
// Checks every sentence of the story against the worlds before and after its step. The checks share no code with the
// narration: they read the sentence as a person does, and inspect the worlds.

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "lab/scenario/scenario.h"
#include "lab/telling/narration.h"

namespace raftarium::lab::facts {

using raft::NodeId;
using Nodes = std::vector<NodeId>;

// The vote requests that have reached one voter from one candidate, and the voter's replies.
struct Exchange {
  std::optional<sim::TimeUs> asked_us;
  std::optional<sim::TimeUs> replied_us;
  bool rejected = false;       // by the last reply
  bool had_newer_log = false;  // than the candidate, at one of the requests
};

// The first cluster, or one that a forced restart has started.
struct Lineage {
  NodeId founder{};
  raft::ConfState newest{};  // the newest configuration in force at any member, after the first change
  raft::Index newest_at{};
};

// Facts that no single world contains, recorded while it runs.
struct Past {
  sim::TimeUs led_us = 0;                  // when there last was a leader that ran
  std::optional<sim::TimeUs> paused_us{};  // when there last was a paused one
  sim::TimeUs backed_us = 0;  // when there last was a leader that a majority could still follow
  raft::Index commit;         // the leader's
  sim::TimeUs commit_us = 0;  // when it last advanced, or had reached the log's end
  std::vector<Lineage> lineages{Lineage{}};
  std::map<NodeId, std::size_t> lineage_of{};  // for those that have left the first one
  std::map<NodeId, std::uint64_t> terms{};  // the highest of each member, even if its disk was wiped since
  // These two and the newest configuration include the step that is being checked.
  std::map<std::tuple<NodeId, NodeId, bool>, Exchange>
      exchanges{};  // by voter, candidate, and whether it is a pre-vote
  std::map<std::pair<NodeId, NodeId>, int>
      raised{};  // how often a candidate has raised a voter's term, by voter first
  // Each member's candidacies, and the vote requests that have reached it: voter, candidate and term.
  std::set<std::tuple<NodeId, NodeId, std::uint64_t>> could_vote{};
  std::set<std::pair<NodeId, std::uint64_t>> forced{};  // each start as a cluster of its own, with its term
  std::set<NodeId> joining{};                           // wiped, and outside their own configuration since
  // The terms for which a granted pre-vote has reached a candidate, by voter and candidate.
  std::map<std::pair<NodeId, NodeId>, std::set<std::uint64_t>> pre_votes{};
  // The AppendEntries that have arrived: follower, prevLogIndex, and whether the follower's log matched.
  std::set<std::tuple<NodeId, raft::Index, bool>> prev_entries{};
  // All syncs of each member: when they began, by when they end.
  std::map<NodeId, std::map<sim::TimeUs, sim::TimeUs>> syncs{};
  // The matchIndex of each follower at the present leader, and since when it has had that value.
  std::map<NodeId, std::pair<raft::Index, sim::TimeUs>> matches{};
  // These four include the step that is being checked.
  raft::EntryId committed{};  // the last entry that any member has known to be committed
  std::set<raft::Term> won_terms{};
  std::set<NodeId> overwritten{};  // members that have truncated their logs
  std::set<NodeId>
      pre_voted_in_vain{};  // since the last election was won, and without a candidacy afterwards
  // These four end before that step.
  std::set<std::pair<NodeId, raft::Term>>
      leases{};                               // each member, with each term in which it has held a lease
  std::map<NodeId, raft::Index> compacted{};  // the end of each member's snapshot when it last ran
  std::set<std::pair<NodeId, NodeId>> followed{};  // each member, with each leader that it has had
  std::set<NodeId> lagged{};                       // members that have lacked a committed entry

  std::size_t lineage_number(NodeId node) const {
    return lineage_of.contains(node) ? lineage_of.at(node) : 0;
  }
};

// The values of a sentence's placeholders, in order.
struct Words {
  Nodes who{};                       // {S}
  std::vector<Nodes> lists{};        // {Ss}: "S1, S2"; {S&}: "S1, S2 and S3"
  std::vector<std::uint64_t> n{};    // {n}
  std::vector<sim::TimeUs> time{};   // {t}: "1.5 ms", "2 s"
  std::vector<std::int64_t> part{};  // {%}, per million
  std::vector<std::string> text{};   // {*}
};

// A sentence of `line`, which describes the step from `before` to `after`.
struct Said {
  const sim::World& before;
  const sim::World& after;
  const StoryLine& line;
  const Past& past;
  Words words{};
  const Lineage& lineage() const { return past.lineages.at(past.lineage_number(line.node)); }
  NodeId who(std::size_t at = 0) const { return words.who.at(at); }
  std::uint64_t n(std::size_t at = 0) const { return words.n.at(at); }
};

struct Sentence {
  const char* pattern;
  bool (*holds)(const Said&);
};
std::span<const Sentence> of_the_core();
std::span<const Sentence> of_commits();
std::span<const Sentence> of_probes();
std::span<const Sentence> of_recoveries();
std::span<const Sentence> of_snapshots();
std::span<const Sentence> of_clients();
std::span<const Sentence> of_messages();
std::span<const Sentence> of_violations();
std::span<const Sentence> of_the_world();
std::span<const Sentence> of_waiting();
std::span<const Sentence> of_backlogs();
std::span<const Sentence> of_mistakes();
std::span<const Sentence> of_settings();

// Record the last step of `world`: the first before its lines are checked, the second afterwards.
void note_recoveries(const sim::World& world, Past& past);
void note_followers(const sim::World& world, Past& past);

// Plays a scenario and checks its whole story. Returns the first wrong lines, or an empty text. `seen` counts
// sentences by pattern.
std::string faults_of(const Scenario& scenario, std::map<std::string, std::size_t>& seen);

// Functions that several checks use.
// Returns the number after the last `word`, or 0.
std::uint64_t number_after(const std::string& in, const std::string& word);
// Returns the members named in the line, without the first `from`.
Nodes named(const StoryLine& line, std::size_t from);
raft::Status status(const sim::World& world, NodeId node);
bool runs(const sim::World& world, NodeId node);
raft::Term term(const sim::World& world, NodeId node);
raft::Role role(const sim::World& world, NodeId node);
// Returns the entry's term in the member's log, or 0 if the log lacks it.
raft::Term term_at(const sim::World& world, NodeId node, std::uint64_t index);
// True if the member runs or is paused, and is the leader of this term.
bool leads(const sim::World& world, NodeId node, std::uint64_t in_term);
// True if so many voters are in a later term that this leader can get no majority.
bool is_outnumbered(const sim::World& world, NodeId leader);
// True if the member has saved this entry, or a snapshot that covers it.
bool has_saved(const sim::World& world, NodeId node, std::uint64_t index, raft::Term of_term);
// False if no message gets through: the link is cut, clogged, or loses everything.
bool passes(const sim::World& world, NodeId from, NodeId to);
// Returns the leader's progress of a member, or null if it has none.
const raft::ProgressView* progress(const raft::Status& leader, NodeId node);
// Returns "3 of 5, a majority" for each half of the configuration.
std::string share(const raft::ConfState& configuration, const Nodes& have);
bool is_majority(const raft::ConfState& configuration, const Nodes& have);
// True if the member's process ended in this step, so that only its disk shows what it did before.
bool ended(const Said& said, NodeId node);
// True if the member handled all messages of a pause in this step, and so went through states that neither world
// shows.
bool caught_up(const Said& said, NodeId node);
// Returns the request as the story names it: "write x=1".
std::string request_words(const sim::Request& request);
bool acted(const sim::World& world, sim::Command::Kind kind, NodeId node = raft::kNone);
// True if the voter's pre-vote for this term has reached the line's member.
bool has_pre_voted(const Said& s, NodeId voter, std::uint64_t for_term);
// True if the line's member has lacked a committed entry, and now has all that its leader knows of.
bool has_fetched_missing_entries(const Said& s);
// Only the paper's leader goes back below matchIndex, for a follower that has lost its log.
bool may_retry_from(const Said& s, const raft::ProgressView& peer, std::uint64_t index);
// True if such a message was in flight, or waiting at the receiver, before the step.
bool was_coming(const sim::World& before, raft::MessageType type, NodeId from, NodeId to,
                const std::function<bool(const raft::Message&)>& is = {});

}  // namespace raftarium::lab::facts
