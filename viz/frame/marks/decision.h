#pragma once
// DecisionMark: one step of a run, as the stage shows it while time stands still. It says what a server was given, what
// it compared, and what it did. All of it comes from the core's decisions and the world's events. It has no layout.

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "classroom/answers/stage_details.h"
#include "lab/telling/decision_words.h"
#include "lab/timeline/difference.h"
#include "raft/decision.h"
#include "viz/frame/marks/tally.h"

namespace raftarium::viz {

// Places in one log. They may be empty, if it matters that they are.
struct CellMark {
  raft::NodeId server;
  raft::Index first;
  raft::Index last;
};

struct DecisionMark {
  enum class Cause : std::uint8_t {
    Message,  // from `peer` has arrived at `server`
    Loss,     // of a message from `server` to `peer`
    Timer,
    Request,  // of a client has arrived at `server`
    Reply,    // of `server` has arrived at a client
    Client,   // does something without a reply
    Other,    // the disk, or an action
  };
  std::uint64_t event = 0;
  std::int64_t time_us = 0;
  Cause cause = Cause::Other;
  raft::NodeId server;  // kNone: the step is about the network
  raft::NodeId peer;
  std::optional<raft::Message> message;  // that has arrived
  bool is_ignored = false;               // that message
  bool has_restarted = false;
  std::uint64_t request = 0;  // of the client; 0: none
  bool is_rejected = false;   // that request
  raft::NodeId redirects_to;  // with that rejection; may be kNone
  bool is_stepped_to = true;  // false: it was chosen from the recent steps, as the one that matters
  bool is_routine = false;    // it has changed nothing
  bool is_current = true;     // nothing has happened at a later time

  // What the server was given.
  std::string title;                                        // "S4 gets S5's RequestVote"
  std::vector<std::pair<std::string, std::string>> fields;  // that counted: "lastLogTerm", "1"
  std::vector<EntryView> entries;                           // the first few

  using Sentence = lab::DecisionSentence;
  // The step's gravest line of the story. The caption prefers it to `gist`, so that an event has one sentence.
  struct Told {
    std::string what;  // empty if the story has none but details
    std::string why;
    const char* citation = "";
  } told;
  Sentence gist;                       // the most telling one
  std::vector<Sentence> side_effects;  // the others, in their order
  const char* timer = "";              // what became of a follower's election timer: "timer restarts"
  std::string mistake;                 // what a bug or a changed rule has altered
  bool turns_on_vote = false;          // on votedFor

  // Of `server`, if it ran both before and after the step.
  using Change = lab::StatusChange;
  std::optional<Change> change;
  std::vector<CellMark> cells;
  // Of the first two cells, the lower server first: "term 3 ≠ term 2". Empty if they do not differ.
  std::string comparison;
  Counted counted = Counted::Votes;
  std::string tally_title;  // after the count: "votes"
  Tally tally;

  // Set only by a step of an answer (step_look.h). If that hides the decision itself, there is no title.
  struct Pointed {
    ServerSet named;
    ServerSet servers;
    ServerSet values;
    std::vector<std::pair<raft::NodeId, raft::NodeId>> messages;  // sender and receiver
    lab::StageDetails details;
    bool timer = false;
  } pointed;

  bool involves(raft::NodeId id) const {
    const bool is_of_all = server == raft::kNone && (!title.empty() || pointed.named.none());
    return is_of_all || id == server || id == peer || pointed.named[static_cast<std::size_t>(id.value())];
  }
  // Whether it is about this server's own state, and not only about its message.
  bool centers_on(raft::NodeId id) const {
    return id == server || pointed.named[static_cast<std::size_t>(id.value())];
  }
};

// After a step, that step. Otherwise the recent one that matters most. Null if nothing has happened yet.
// `sums_up_moves`: after a move with several steps, the one of them that matters most.
std::shared_ptr<const DecisionMark> last_decision(const lab::Timeline& timeline, bool sums_up_moves = true);
// The step of an event of the present instant, as one that was chosen. REQUIRES: 0 < event <= timeline.event_count().
std::shared_ptr<const DecisionMark> decision_of_event(const lab::Timeline& timeline, std::uint64_t event);
// The step in which two runs part, in each of them. Both are null if the instant's most telling step is the same.
std::array<std::shared_ptr<const DecisionMark>, 2> differing_decisions(
    const lab::Timeline& a, const lab::Timeline& b, const lab::FirstDifference& difference);

}  // namespace raftarium::viz
