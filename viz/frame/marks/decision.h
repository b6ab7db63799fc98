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

#include "lab/timeline/difference.h"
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
  const char* rule = "";      // the most telling one, as in lab::RuleText::name

  std::string title;                                        // "RequestVote from S5"
  std::vector<std::pair<std::string, std::string>> fields;  // that counted: "lastLogTerm", "1"
  std::vector<EntryView> entries;                           // the first few that it was given
  std::string verdict;                                      // "Rejected: it has already voted for S1."
  std::string outcome;                                      // the same without its reason: "Rejects S5."
  std::string besides;                                      // what else it did: "Adopts the higher term 2."
  std::string mistake;                                      // what a bug or a changed rule has altered
  struct Sentence {
    std::string_view rule;  // its name, or "timer"
    std::string text;
    bool is_shown = false;  // in `verdict` or `besides`
  };
  std::vector<Sentence> sentences;  // all that could be said

  // Of `server`, if it ran both before and after the step.
  struct Change {
    raft::Status before;
    raft::Status after;
  };
  std::optional<Change> change;
  std::vector<CellMark> cells;
  std::string
      comparison;  // of the first two cells, the lower server first: "term 3 ≠ term 2"; may be empty
  const char* counted = "";  // what the tally counts, as in Callout::name
  std::string tally_title;   // "votes"
  Tally tally;

  // Set only by a step of an answer (step_look.h). If that hides the decision itself, there is no title.
  ServerSet named;
  ServerSet marked_servers;
  ServerSet marked_values;

  bool involves(raft::NodeId id) const {
    return (server == raft::kNone && !title.empty()) || id == server || id == peer ||
           (tally.yes | named)[static_cast<std::size_t>(id.value())];
  }
};

// After a step, that step. Otherwise the last one that was more than routine. Null if nothing has happened yet.
std::shared_ptr<const DecisionMark> last_decision(const lab::Timeline& timeline);
// The step in which two runs part, in each of them. Both are null if the instant's most telling step is the same.
std::array<std::shared_ptr<const DecisionMark>, 2> differing_decisions(
    const lab::Timeline& a, const lab::Timeline& b, const lab::FirstDifference& difference);

}  // namespace raftarium::viz
