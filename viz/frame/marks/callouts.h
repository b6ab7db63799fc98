#pragma once
// Callouts: what a server is counting or waiting for, as short rows that the stage draws beside it. Pure.

#include "viz/drawing/words.h"
#include "viz/frame/frame.h"
#include "viz/frame/marks/tally.h"

namespace raftarium::viz {

struct Callout {
  // From the most important one. kCalloutKinds has a row for each.
  enum class Kind : std::uint8_t {
    You,
    Harm,
    Lost,
    Stale,
    OneRead,  // of several
    Differs,
    Tag,
    ChangedRule,
    YourDecision,
    Incoming,
    Votes,
    Asking,
    Ignores,
    Copies,
    ReadNote,
    Read,
    ReadApply,
    Heard,
    CheckQuorum,
    OldTerm,
    Vote,
    Fields,
    Values,
    Progress,  // what the selected leader knows of this server
    Timer,
    Sync,
    Troubles,
    Handover,
    Lease,
    OneWay,
    Slow,
    Fault,
    LogNote,
    Learner,
    Saved,
    OwnVote,
    Joint,
    Half,
    Annotation
  };
  // The dots of a Normal tally have the colour of the server's term. A Question changes no term, so it has none.
  enum class Tone : std::uint8_t { Normal, Question, Quiet, Warning, Harm, Player };
  // The steps of a read are rows that are ticked when they are done.
  enum class Step : std::uint8_t { None, Open, Done };
  Kind kind = Kind::Tag;
  Words text{};
  Words brief{};  // for a crowded stage; empty: the text
  Tone tone = Tone::Normal;
  Tally tally{};
  double bar = -1;  // progress, 0..1; negative: no bar
  Step step = Step::None;
};
inline bool is_read_step(const Callout& row) { return row.step != Callout::Step::None; }
inline constexpr const char* kStepsDownAlone = "no majority: steps down";

// When the stage shows a kind of callout. It always does for the selected server.
enum class CalloutShown : std::uint8_t {
  Always,
  InFocus,  // while time runs, and if a step is about its server
  OnDemand
};
struct CalloutKind {
  Callout::Kind kind;
  const char* region;  // "votes" gives "votes.3"
  CalloutShown shown;
};
const CalloutKind& about(Callout::Kind kind);

struct CalloutChoice {
  bool basics = false;       // only elections, writes and reads, for new users
  bool votes = false;        // a leader's votes, even after the election
  bool is_selected = false;  // the user asks about this server, so routine counts are shown too
  bool short_syncs = false;  // syncs that are over so soon that they would only blink
};

// What the frame alone tells. The stage adds what a step turns on.
Passing<Callout> callouts_of(const Frame& frame, const MemberView& member, const CalloutChoice& choice);
// "3 of 5 votes". `what` follows the numbers, which each half of a joint configuration has for itself.
Callout count_callout(Counted counted, const Tally& tally, const Words& what);

// The voter's latest refusal, while its reason still holds and its asker still waits. Null if there is none.
const lab::VoteRejection* standing_refusal(const Frame& frame, const MemberView& voter);

// "2 of 5, needs 3". `half`: of the tally's voters.
Words count_in_words(const Frame& frame, const Tally& tally, const ServerSet& half);
// False if changed rules decide how many votes and copies are enough.
bool counts_majorities(const Frame& frame);

// The label of a group of servers that a partition has separated from the others.
struct RegionLabel {
  Words title;  // "Majority: 3 of 5"
  bool can_commit = false;
  bool is_stuck = false;  // also by the configurations that its own servers know, and by their rules
};
RegionLabel label_of_region(const Frame& frame, const std::vector<raft::NodeId>& group);

}  // namespace raftarium::viz
