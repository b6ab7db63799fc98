#pragma once
// The captions of an attack (puzzle.h). Unlike the story's lines, they use only words that the reader has invented.

#include <string>
#include <vector>

#include "classroom/answers/chapter.h"
#include "lab/timeline/run.h"

namespace raftarium::classroom {

std::string assignment_in_words(const sim::Request& request);  // "x = 7"

struct Consequence {
  sim::TimeUs time_us = 0;  // after all events of that time
  std::string says;
  std::vector<lab::StepPoint> points;
  lab::SheetRules rules{};  // that act
  std::string erasure{};    // the sentence of `says` in which a server loses entries, or empty
  bool shows_disk = false;
};

// Compares the world before and after each instant, and words what has changed.
class ConsequenceTeller {
 public:
  ConsequenceTeller(const sim::World& world, const lab::HiddenParts& hidden, bool is_open_board)
      : hidden_(hidden), is_open_board_(is_open_board), seen_(look_at(world)) {}

  // Call it right after the move. It always adds a consequence.
  void tell_move(const lab::Move& move, const sim::World& world);
  void tell_read(const std::string& key, raft::NodeId through, const sim::World& world);
  void tell_left_out(const lab::Move& move, const char* obstacle, const sim::World& world);
  // Plays the run up to this time, before which nothing is due.
  void play_instant(lab::Run& run, sim::TimeUs time_us);
  const std::vector<Consequence>& told() const { return told_; }

 private:
  struct SeenServer {
    bool runs = false;
    raft::Role role = raft::Role::Follower;
    raft::Term term{};
    raft::Index first{};  // of the log, after its snapshot
    raft::Index last{};
    std::vector<raft::Entry> newest{};  // the last entries

    const raft::Entry* entry(raft::Index index) const;  // null unless it is among them
    std::string words_for(raft::Index from) const;      // the entries from there to the end
  };
  struct Seen {
    std::vector<SeenServer> servers;
    std::vector<sim::RequestState> requests;
  };
  // What one or more servers do. "S2 and S3 store x = 1" has the verb "store".
  struct Clause {
    std::string verb;
    std::string rest;
    std::vector<lab::StepPoint> points;  // one for each server
  };

  static Seen look_at(const sim::World& world);
  void add(const char* verb, const std::string& rest, const lab::StepPoint& point);
  void tell_crash(raft::NodeId id, const sim::World& world);
  void tell_decision(const raft::Decision& decision, const sim::World& world);
  void compare_roles(raft::NodeId id, const SeenServer& before, const SeenServer& now);
  void compare_logs(raft::NodeId id, const SeenServer& before, const SeenServer& now);
  // Ends an instant. `first`: a sentence before those that the changes give.
  void tell(const sim::World& world, std::string first, std::vector<lab::StepPoint> points);

  lab::HiddenParts hidden_;
  bool is_open_board_;
  Seen seen_;
  // Of the present instant.
  std::vector<Clause> clauses_;
  lab::SheetRules rules_;
  std::vector<Consequence> told_;
};

}  // namespace raftarium::classroom
