#pragma once
// Focus: the one event that matters now. The caption says it, the stage highlights it, and automatic speed waits for
// it. Pure: it knows neither real time nor a screen. focus_timer.h adds the time for reading.

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "lab/timeline/run.h"
#include "viz/frame/marks/tally.h"

namespace raftarium::viz {

inline constexpr double kClientTravelS =
    0.8;  // real seconds in which a request or a reply crosses the stage

// An event keeps the sentence of its line in the story. Only State and the summaries are worded from the frame.
struct Focus {
  lab::Topic topic = lab::Topic::Detail;  // Detail: nothing has happened yet
  std::uint64_t serial = 0;  // grows with each new caption, and stays if an event only joins this one
  std::uint64_t event = 0;   // the newest one that belongs to it
  std::int64_t time_us = 0;
  raft::NodeId server{};      // kNone if it is about the whole cluster
  ServerSet servers{};        // `server` or its StoryLine::peer, and those whose events have joined
  raft::Term first_term{};    // Campaigns and Churn
  raft::Term term{};          // of the first event
  raft::Index index{};        // as in StoryLine
  std::uint64_t request = 0;  // as in StoryLine
  bool is_pre_vote = false;   // PreVote and Campaigns
  bool is_futile = false;     // as in StoryLine
  bool is_by_hand = false;    // the user has just caused it, so it does not wait for another caption
  std::string what{};
  std::string why{};
  const char* citation = "";
  std::shared_ptr<const DecisionMark> decision{};  // to be marked while time stands still at it
};

struct TopicTraits {
  enum class Lasts : std::uint8_t {
    Moment,
    UntilDone,  // a process, such as an election
    Summary     // of events that repeat
  };
  enum class Group : std::uint8_t {
    Background,  // no single event causes it
    Action,
    Client,
    Campaign,
    Rare,     // told only the first few times after an action
    Storage,  // the same, for torn writes and snapshots on a disk
    Leadership,
    Loss,
    Harm
  };
  lab::Topic topic;
  int priority;  // of two events in one instant, the higher one gets the caption
  Group group;
  Lasts lasts;
  double reading_s;               // real seconds for which its caption stays, at least
  double still_s;                 // of those, automatic speed stops time for this long
  bool is_turning_point = false;  // it gets a caption even if another event has the same instant

  // The stage has a tally meanwhile, so replies should arrive one by one.
  bool counts_replies() const {
    return lasts != Lasts::Summary && (group == Group::Client || group == Group::Campaign);
  }
};
const TopicTraits& traits_of(lab::Topic topic);
inline bool is_turning_point(const Focus& focus) { return traits_of(focus.topic).is_turning_point; }

// The event of a story's line, with the topic Detail if it never makes a caption. `world`: at that line or later.
Focus event_of(const lab::StoryLine& line, const sim::World& world);

// Chooses the focus from a run's events, in their order.
//
// Invariants: focus().event and focus().serial never decrease.
class FocusPicker {
 public:
  // `timeout_us`: the cluster's shortest election timeout, which tells how long something counts as going on.
  explicit FocusPicker(std::int64_t timeout_us = 0) : timeout_us_(timeout_us) {}

  const Focus& focus() const { return focus_; }
  void add(Focus event);
  // For State, which no event causes.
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

  // These turn an event that repeats into a summary, or into a Detail.
  void summarize(Focus& event);
  void summarize_campaign(Focus& event);
  void summarize_leader(Focus& event);
  void summarize_client(Focus& event);
  void extend(Streak& streak, const Focus& event) const;
  bool is_live(const Streak& streak, std::int64_t now_us) const;
  int count_repeat(const Focus& event);
  bool follows(std::uint64_t request) const;
  bool joins(const Focus& event) const;
  bool gives_way(const Focus& event) const;

  std::int64_t timeout_us_;
  Focus focus_;
  std::array<Streak, sim::kMaxMembers + 1> campaigns_{};  // by id
  Streak leaders_;
  // Since the last action, by topic, rule and request.
  std::map<std::tuple<lab::Topic, std::string_view, std::uint64_t>, int> repeats_;
  std::vector<std::uint64_t> followed_;  // the latest requests that had a caption of their own
  int scripted_requests_ = 0;            // since the last action
  bool is_loaded_ = false;               // the latest request is one of many
};

}  // namespace raftarium::viz
