#pragma once
// Focus: the one event that matters now. The caption says it, the stage highlights it, and automatic speed waits for
// it. Pure: it knows neither real time nor a screen. director.h adds the time for reading.

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "lab/timeline/run.h"
#include "viz/frame/marks/tally.h"

namespace raftarium::viz {

struct Focus {
  // Of two events in one instant, the later kind wins. kFocusKinds has a row for each.
  enum class Kind : std::uint8_t {
    None,    // nothing has happened yet
    State,   // the last event is over, so the caption describes the cluster
    Repair,  // `server` sends `servers` the entries that they lack
    Load,
    Campaigns,  // `servers` start one election after another, since `first_term`
    Churn,      // one leader follows another, since `first_term`
    Action,
    Request,
    Retry,
    Reply,
    Commit,
    PreVote,
    Election,
    Other,
    SnapshotSent,
    Storage,  // a write is torn, a torn tail is cut off, or a snapshot is taken or installed
    Leader,
    StepDown,
    Overwrite,
    StaleRead,
    Violation
  };
  Kind kind = Kind::None;
  std::uint64_t serial = 0;  // grows with each new caption, and stays if an event only joins this one
  std::uint64_t event = 0;   // the newest one that belongs to it
  std::int64_t time_us = 0;
  raft::NodeId server{};
  ServerSet servers{};  // `server`, and those whose events have joined
  raft::Term first_term{};
  raft::Term term{};
  raft::Index index{};
  std::uint64_t request = 0;
  bool is_pre_vote = false;  // of Campaigns
  bool is_by_hand = false;
  std::string what{};  // empty if the caption is worded from the frame
  std::string why{};
  const char* citation = "";
  std::string also{};                              // another turning point of the same instant
  std::shared_ptr<const DecisionMark> decision{};  // to be marked while time stands still at it
};

struct FocusKind {
  enum class Lasts : std::uint8_t {
    Moment,
    UntilDone,  // a process, such as an election
    Summary     // of events that repeat
  };
  Focus::Kind kind;
  Lasts lasts;
  double reading_s;             // real seconds for which its caption stays, at least
  double still_s;               // of those, automatic speed stops time for this long
  bool counts_replies = false;  // the stage has a tally meanwhile, so replies should arrive one by one
};
const FocusKind& traits_of(Focus::Kind kind);
inline bool is_turning_point(const Focus& focus) { return focus.kind >= Focus::Kind::Leader; }

// The event of a story's line, of kind None if it never makes a caption. `world`: at that line or later.
Focus event_of(const lab::StoryLine& line, const sim::World& world, const lab::Journal& journal);

// Chooses the focus from a run's events, in their order.
//
// Invariants: focus().event and focus().serial never decrease.
class FocusPicker {
 public:
  // `timeout_us`: the cluster's shortest election timeout, which tells how long something counts as going on.
  explicit FocusPicker(std::int64_t timeout_us = 0) : timeout_us_(timeout_us) {}

  const Focus& focus() const { return focus_; }
  void add(Focus event);
  // For a focus that no event causes: State and Repair.
  void replace(Focus focus);
  // Whether more events of a summary can be expected at this time.
  bool goes_on(const Focus& summary, std::int64_t now_us) const;

 private:
  // Consecutive attempts of one server to be elected, or consecutive leaders.
  struct Streak {
    int count = 0;
    raft::Term first_term;
    raft::Term last_term;
    std::int64_t last_us = 0;
    bool is_pre_vote = false;
  };

  // These turn an event that repeats into a summary, or into kind None.
  void summarize(Focus& event);
  void summarize_campaign(Focus& event);
  void summarize_leader(Focus& event);
  void summarize_client(Focus& event);
  void extend(Streak& streak, const Focus& event) const;
  bool is_live(const Streak& streak, std::int64_t now_us) const;
  bool follows(std::uint64_t request) const;
  bool joins(const Focus& event) const;
  bool gives_way(const Focus& event) const;

  std::int64_t timeout_us_;
  Focus focus_;
  std::array<Streak, sim::kMaxMembers + 1> campaigns_{};  // by id
  Streak leaders_;
  std::map<std::string, int> repeats_;   // since the last action, by the words without their numbers
  std::vector<std::uint64_t> followed_;  // the latest requests that had a caption of their own
  int scripted_requests_ = 0;            // since the last action
  bool is_loaded_ = false;               // the latest request is one of many
  raft::Index committed_;                // the last commit that had a caption
};

}  // namespace raftarium::viz
