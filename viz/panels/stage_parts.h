#pragma once
// Shared by the parts of the stage: all positions in this frame, and the thing under the pointer.

#include "viz/frame/health.h"
#include "viz/panels/panels.h"
#include "viz/panels/stage_shapes.h"

namespace raftarium::viz {

// Kept from picture to picture: the members' places in the circle, and the cuts.
struct StageKept {
  int count = 0;
  Rect field;
  float radius = 0;
  std::vector<Vec2> circle;
  std::vector<Vec2> at;
  std::vector<int> island;
  struct Cuts {  // with the values from which they were computed
    std::vector<Vec2> at;
    std::vector<int> island;
    Rect area;
    std::vector<Border> lines;
  } cuts;
  std::vector<Border> seen;
  std::vector<Vec2> message_at;
};

// The names of the signs, along the lower edge.
struct Legend {
  Rect area;  // of all rows
  int rows = 0;
  float reserved = 0;  // px that are always left to it, so that the field does not change
  Rect all;            // the button for all signs, if not all fit
};

// A mark for the requests that wait for a member, on the way from the clients to it.
struct RequestMark {
  std::size_t member;          // index in frame.members
  const RequestView* request;  // the selected one of those that wait, or else the newest
  std::size_t count;
  Vec2 from;  // start of the line to the member
  Vec2 at;
};

struct Stage {
  const Frame& frame;
  Selection& selection;
  Ui& ui;
  Rect area;   // the whole panel
  Rect field;  // where members may be, without zoom and panning
  float plain_radius = 0;
  float radius = 0;          // with zoom
  std::vector<Vec2>& at;     // of frame.members
  std::vector<int>& island;  // of frame.members: index in frame.islands
  std::vector<Border>& cuts;
  std::vector<Vec2>& message_at;  // of frame.messages; set by place_messages()
  Rect client;
  Legend legend;
  // The time shown: the present, or slightly earlier while the last step is still animated.
  std::int64_t shown_us = 0;
  Passing<RequestMark> asked{};  // set by place_requests()

  // Converts a position in the field to one on the screen, and back.
  Vec2 seen(Vec2 place) const {
    return field.center() + (place - field.center()) * selection.stage.zoom + selection.stage.pan;
  }
  Vec2 place_of(Vec2 seen_at) const {
    return field.center() + (seen_at - selection.stage.pan - field.center()) * (1 / selection.stage.zoom);
  }
  // The middle of a member's caption.
  Vec2 caption(std::size_t member) const {
    // Keeps clear of a candidate's corners and of the timer around a member.
    const MemberView& view = frame.members[member];
    const raft::Role role = view.status.soft_state.role;
    const bool corners = view.process != Process::Crashed &&
                         (role == raft::Role::Candidate || role == raft::Role::PreCandidate);
    const Vec2 out{0, caption_side(at, member) * (radius + (corners ? 29.0F : 21.0F))};
    const bool hidden = client.inset(-38, -8).contains(at[member] + out);  // behind the clients' box
    return hidden ? at[member] - out : at[member] + out;
  }
  // -1: above the member; 1: below.
  float side_of_caption(std::size_t member) const { return caption(member).y < at[member].y ? -1 : 1; }
  std::size_t index_of(raft::NodeId id) const;  // frame.members.size() when unknown
  // The lane between two members; see lane_between().
  Lane lane(std::size_t from, std::size_t to, float offset) const;
};

struct Under {  // the pointer; at most one is set
  std::size_t member = SIZE_MAX;
  const MessageView* message = nullptr;
  const RequestMark* request = nullptr;
  const LinkView* link_end = nullptr;
  const Border* cut = nullptr;
};

// False while a picture or a film is drawn.
inline bool has_pointer() { return (ImGui::GetIO().ConfigFlags & ImGuiConfigFlags_NoMouse) == 0; }

Stage make_stage(const Frame&, Selection&, Ui&, const Rect& area);
// Distance from its middle at which a thing of `radius` px can be hit. Fingers need more than a mouse.
float reach_of(const Stage& stage, float radius);
inline constexpr float kMessageRadius = 9;
inline constexpr float kRequestRadius = 11;
inline constexpr float kLinkEndRadius = 7;
inline constexpr float kCutRadius = 7;
// Moves `place` so that a member of `radius` and its texts fit into the field.
void keep_inside(Vec2& place, const Rect& field, float radius);
// Carries out requests from the keyboard to zoom or to move a member. Call it before the stage is made.
void turn_stage_view(const Stage& stage);
struct StageLists {
  List members;
  List messages;
  List links;
};
// REQUIRES: messages are placed.
StageLists walk_stage(const Stage& stage);
void mark_stage_lists(const Stage& stage, const StageLists& lists);
// Adds the stage to the listing. Call it before walk_stage(), which opens the menus that it asks for.
void list_stage(const Stage& stage);
const char* role_word(const MemberView& member, Standing standing);
Under pick(const Stage& stage, Vec2 pointer);

Vec2 link_end(const Stage& stage, const LinkView& link);
// The part of its way, 0..1, at which a doomed message is lost; 1 for other messages.
float lost_at(const Stage& stage, const MessageView& message);
// How far the message has come, up to lost_at().
float travelled(const Stage& stage, const MessageView& message);
void place_messages(Stage& stage);  // REQUIRES: shown_us is set.
// REQUIRES: place_messages() was called; `message` is one of the frame's.
Vec2 message_at(const Stage& stage, const MessageView& message);
// Whether the two are drawn with the same shape.
bool same_shape(const raft::Message& a, const raft::Message& b);

// Makes `area` show the frame's annotation of `target`, if there is one. Returns whether the pointer or the keyboard's
// focus is on it.
bool annotate(const Stage& stage, const Annotation::Target& target, const Rect& area);
// The same for a round thing.
bool annotate(const Stage& stage, const Annotation::Target& target, Vec2 at, float radius);
using Annotated = Annotation::Target::Kind;

void draw_links(const Stage& stage, const Under& under);
void draw_cuts(const Stage& stage, const Under& under);
void draw_cut_label(const Stage& stage);
void draw_messages(const Stage& stage, const Under& under);
void draw_captions(const Stage& stage);  // draw before the messages, which must never be hidden
void draw_members(const Stage& stage, const Under& under);
void draw_badges(const Stage& stage);                  // for disks and clocks with faults
bool hint_of_badge(const Stage& stage, Vec2 pointer);  // false: there is no badge
void draw_disk_badge(Ui& ui, DiskState state, Vec2 at, float r);
void draw_clock_badge(Ui& ui, ClockState state, Vec2 at, float r);
void draw_hourglass(Ui& ui, Vec2 at);  // for a slow process
// Make it before the stage, which it lies on.
Item client_item(const Stage& stage, CommandSink& commands);
void draw_client(const Stage& stage, const Item& item);
void place_requests(Stage& stage);
// REQUIRES for the following three: place_requests() was called.
void draw_requests(const Stage& stage, const Under& under);
void choose_mark(const Stage& stage, const RequestMark& mark);
void hint_of_mark(const Stage& stage, const RequestMark& mark);
inline constexpr float kLegendRow = 20;
inline constexpr float kLegendMargin = 7;
Legend measure_legend(const Frame& frame, bool signs, const Ui& ui, const Rect& area);
Item legend_item(const Stage& stage);  // make it before the stage, which it lies on
void draw_legend(const Stage& stage, const Item& all);

}  // namespace raftarium::viz
