#pragma once
// Shared by the parts of the sequence diagram: positions of times and members, the visible arrows, and the thing
// under the pointer.

#include <optional>
#include <utility>
#include <vector>

#include "viz/frame/causality.h"
#include "viz/stage/stage.h"

namespace raftarium::viz {

inline constexpr float kBesideLineName = 32;  // px of margins around a name
inline constexpr float kLinesFrom = 62;       // px left of the plot for the members' names, at least
inline constexpr float kAxis = 22;            // px above the plot for the times and the moves' numbers

struct Arrow {
  const lab::TracedMessage* message;
  Vec2 a;
  Vec2 b;
  bool behind = false;  // less than a pixel from an arrow that looks the same
  bool doomed = false;  // in flight, but will be lost
};

struct Diagram {
  static constexpr float kBeside = 40;  // px beyond the plot within which a mark may still reach into it

  const Frame& frame;
  Rect plot;  // without names and axis
  float row = 0;
  double from_us = 0;
  double span_us = 1;
  Passing<Arrow> arrows{};   // of messages in sight
  float names = kLinesFrom;  // px left of the plot
  std::size_t apart = 0;     // arrows, without those hidden behind one that looks the same

  const lab::MoveList* moves = nullptr;  // null unless it has columns
  double column_us = 0;                  // the room of each
  bool has_client = false;               // as the first line

  // A move stands at the end of its room, where its messages arrive.
  double stretched_us(std::int64_t us, std::uint64_t event) const {
    return static_cast<double>(us) +
           (moves != nullptr ? column_us * static_cast<double>(moves->columns_by(event)) : 0);
  }
  float x(std::int64_t us, std::uint64_t event) const {
    return plot.x + static_cast<float>((stretched_us(us, event) - from_us) / span_us) * plot.w;
  }
  float now() const { return x(frame.time_us, frame.event); }
  float column_width() const { return static_cast<float>(column_us / span_us) * plot.w; }
  double stretched_at(float at) const {
    return from_us + static_cast<double>(at - plot.x) / plot.w * span_us;
  }
  lab::Position position(float at) const;
  bool is_of_move(std::uint64_t event) const {
    return moves != nullptr && moves->column_at(event) != nullptr;
  }
  float client_y() const { return plot.y + row / 2; }
  std::size_t line(raft::NodeId id) const {  // frame.members.size() when unknown
    std::size_t i = 0;
    while (i < frame.members.size() && frame.members[i].id != id) ++i;
    return i;
  }
  float y(raft::NodeId id) const {
    const std::size_t i = line(id);
    return i < frame.members.size() ? plot.y + row * (static_cast<float>(i) + (has_client ? 1.5F : 0.5F))
                                    : -1e6F;
  }
  bool shows(float at) const { return at >= plot.x - kBeside && at <= plot.right() + kBeside; }
};

// The thing under the pointer: a message, or a moment on a member's line.
struct Pointed {
  const lab::TracedMessage* message = nullptr;
  std::optional<Moment> moment;  // a message is sent, or arrives if the pointer is nearer to that
};

bool is_heartbeat(const lab::TracedMessage& message);
void find_arrows(Diagram& d);
// REQUIRES for all functions that use arrows: find_arrows() was called.
void draw_arrows(const Diagram& d, Ui& ui, const Selection& selection, const Pointed& pointed,
                 const Causality& causes);

void draw_axis(const Diagram& d, Ui& ui);
void draw_lines(const Diagram& d, Ui& ui, Selection& selection);
// The messages of clients that moves have delivered or dropped.
void draw_client_arrows(const Diagram& d, Ui& ui);
void draw_marks(const Diagram& d, Ui& ui);
// Names leaders, actions and messages, in this order, as far as there is room.
void draw_labels(const Diagram& d, Ui& ui);
// The actions that have a column in sight, as indexes in MoveList::order.
std::pair<std::size_t, std::size_t> visible_actions(const Diagram& d);
// From its sender to its receiver. REQUIRES: the action is about a client's message.
std::pair<Vec2, Vec2> client_arrow(const Diagram& d, const lab::ActionMark& mark);

// Messages that follow from each other, from one cause to the last reply.
struct Exchange {
  Moment from;
  Moment until{};
  int round_trips = 0;     // in its longest chain
  bool is_routine = true;  // it has only heartbeats and their replies
};
// Those that have a round trip and are more than routine, by their beginnings.
std::vector<Exchange> exchanges_in(const std::vector<lab::TracedMessage>& trace);
void draw_round_trips(const Diagram& d, Ui& ui, float y);

Pointed point_at(const Diagram& d, Vec2 mouse, bool hovered);
// The selected message at the moment of its sending.
Pointed chosen_moment(const Diagram& d, const Selection& selection);
// Marks the stretches of the members' lines that can have influenced the moment (solid), and those that it can
// influence (dashed).
void draw_causes(const Diagram& d, Ui& ui, const Moment& moment, const Causality& causes);
// Explains the thing under the pointer and its causes and effects. `beside`: position of the tooltip for the
// keyboard's selection.
void explain_pointed(const Frame& frame, const Pointed& under, const CausesView& causes,
                     const std::optional<Rect>& beside, Ui& ui);

}  // namespace raftarium::viz
