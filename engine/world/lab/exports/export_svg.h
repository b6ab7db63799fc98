#pragma once
// Draws a space-time diagram as SVG: a line per member, time from left to right, messages as arrows.

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "lab/exports/export.h"
#include "lab/exports/export_text.h"
#include "lab/timeline/move_list.h"
#include "sim/world.h"

namespace raftarium::lab {

class SpaceTimeDiagram {
 public:
  SpaceTimeDiagram(const Scenario& scenario, const ExportOptions& options);
  // Gives each column of the list its own width. Call it before the first step.
  void make_room_for(std::shared_ptr<const MoveList> moves);
  void add(const sim::World& world);
  // For runs without a world. `look` is "running", "paused" or "crashed". A message's text replaces its title.
  void note(const sim::Event& event);
  void note_span(raft::NodeId node, sim::TimeUs time_us, raft::Term term, const char* look);
  void write(ExportText& out) const;

 private:
  struct Arrow {
    sim::TimeUs sent_us = 0;
    sim::TimeUs arrived_us = 0;
    raft::NodeId from;
    raft::NodeId to;
    const char* look = "append";
    std::string title;
    bool lost = false;
    std::string label{};  // only where moves have made room for it
  };
  struct Mark {
    sim::TimeUs time_us = 0;
    raft::NodeId node;
    const char* look = "leader";
    std::string title;
  };
  struct Span {  // a part of a lane in one colour
    sim::TimeUs from_us = 0;
    sim::TimeUs until_us = 0;
    raft::Term term;
    const char* look = "running";
  };
  struct Act {
    sim::TimeUs time_us = 0;
    std::string text;
    bool network = false;
  };
  std::int64_t x(sim::TimeUs time_us) const;
  std::int64_t y(raft::NodeId node) const;
  void note_spans(const sim::World& world, sim::TimeUs time_us);
  void write_grid(ExportText& out, std::int64_t bottom) const;
  void write_lanes(ExportText& out) const;
  void write_arrows(ExportText& out) const;
  void write_marks(ExportText& out) const;

  ExportOptions options_;
  std::string title_;
  std::size_t members_;
  sim::Names names_;
  std::int64_t left_;  // where the lanes begin, to the right of the longest name
  sim::TimeUs end_us_;
  std::shared_ptr<const MoveList>
      moves_;  // null unless it has columns; all times then include those before them
  MessageTrace trace_;
  std::map<std::uint64_t, Arrow> in_flight_;
  std::vector<Arrow> arrows_;
  std::vector<Mark> marks_;
  std::vector<Act> acts_;
  std::vector<std::vector<Span>> lanes_;  // by member
};

}  // namespace raftarium::lab
