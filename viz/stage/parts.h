#pragma once
// Shared by the parts of the stage: all positions in this frame, and the thing under the pointer.

#include "viz/frame/health.h"
#include "viz/frame/marks/callouts.h"
#include "viz/stage/logs_parts.h"
#include "viz/stage/shapes.h"
#include "viz/stage/site_layout.h"
#include "viz/stage/stage.h"

namespace raftarium::viz {

// The places of the buttons that add and remove a server. Both are empty if the stage has none.
struct MembershipButtons {
  Rect add;
  Rect remove;
  friend bool operator==(const MembershipButtons&, const MembershipButtons&) = default;
};

// How much of its state stands under a server in the ring.
struct Plate {
  Vec2 size;               // zero: nothing
  float cell = 0;          // px of height of its entries and values
  float least_radius = 0;  // smaller servers get a smaller plate
};

// Where the parts of one server's state are. Those that are not shown are empty.
struct StatePlaces {
  Rect whole;
  Rect words;  // role, term and vote
  Rect values;
  Rect cell;  // in the ring: of the entry `first`
  raft::Index first;
  raft::Index last;
};

// A part of the stage that belongs to one side of a partition.
struct IslandRegion {
  Rect box;
  std::size_t island;  // index in frame.islands
};

// Kept from picture to picture: the layout, with the values from which it was computed.
struct StageKept {
  ClusterRoom room;
  MembershipButtons membership;
  std::vector<int> laid_out;  // the islands of `layout`
  SitePlan plan;              // of `layout`; without servers if it has no sites
  SitePlan next_plan;
  SiteLayout layout;
  Plate plate;
  bool rows = false;
  float from_radius = 0;
  float shown_radius = 0;
  std::int64_t time_us = 0;
  std::uint64_t glides = 0;  // how often the servers have moved to a new partition
  std::vector<Vec2> from;    // where they were before it; empty: they do not glide
  std::vector<Vec2> shown;   // where they are, without zoom
  std::vector<Vec2> at;
  std::vector<int> island;
  std::vector<Border> cuts;
  std::vector<Vec2> message_at;
};

// Similar messages on a link that are so close that they are drawn as one.
struct MessageBundle {
  const MessageView* first = nullptr;  // the one that is drawn
  Vec2 at;
  std::size_t count = 1;
  bool lost = false;
  bool is_mixed = false;  // its messages are about different indexes
  Words label{};          // empty: there is room only for its shape
  Rect box{};             // of the label
};

// The callouts of one server, as a panel beside it.
struct CalloutPanel {
  std::size_t member = 0;  // index in frame.members
  Passing<Callout> rows;
  bool brief = false;
  Rect box{};
};

// A text that belongs to no server, in a free corner.
struct StageLabel {
  const char* name;  // of its region
  Words text;
  Pen pen;
  Rect box;
  ImU32 background = 0;  // hides the lines that cross it
};

struct SiteBox {
  std::size_t site;    // index in the cluster's table of sites
  std::size_t server;  // its first one, as an index in frame.members; SIZE_MAX if it has only clients
  Rect box;
  bool is_bad;  // all its servers are down, or its side has no majority
  StageLabel name{};
};

struct SiteLine {
  Vec2 from;
  Vec2 to;
  bool is_cut;
};

// The path of messages from one member to another. It bends to its right, so that oncoming messages pass each other.
// In the rows, all paths bend to the left of the servers.
struct Flightpath {
  Vec2 from;
  Vec2 way;  // unit vector towards the receiver
  float total = 0;
  float bend = 0;  // px in the middle

  std::array<Vec2, 13> points() const {
    std::array<Vec2, 13> all;
    for (std::size_t i = 0; i < all.size(); ++i) all[i] = at(total * static_cast<float>(i) / 12);
    return all;
  }
  Vec2 at(float px) const {
    const float share = total > 0 ? px / total : 0;
    return from + way * px - left_of(way) * (4 * bend * share * (1 - share));
  }
};

// A mark for the requests that wait for a member, on the way from the clients to it.
struct RequestMark {
  std::size_t member;          // index in frame.members
  const RequestView* request;  // the selected one of those that wait, or else the newest
  std::size_t count;
  Flightpath path;
  Vec2 at;
  Words label{};  // empty: there is room only for a dot
  Rect box{};
};

struct Stage {
  const Frame& frame;
  Selection& selection;
  Ui& ui;
  Rect area;   // the whole panel
  Rect field;  // where members may be, without zoom and panning
  const StageOptions& options;
  std::vector<Vec2>& at;     // of frame.members
  std::vector<int>& island;  // of frame.members: index in frame.islands
  std::vector<Border>& cuts;
  std::vector<Vec2>& message_at;           // of frame.messages; set by place_messages()
  const DecisionMark* decision = nullptr;  // null while time runs
  bool rows = false;
  float plain_radius = 0;
  float radius = 0;   // with zoom
  float scale = 1;    // texts grow with the stage, so that they can be read from the back of a room
  float arrival = 1;  // 0..1 while the servers move between the ring and the rows
  Passing<IslandRegion> regions{};  // empty without a partition
  Passing<StatePlaces> states{};    // of frame.members
  LogMatrix matrix{};               // of the rows
  Rect client{};
  Rect switcher{};  // between the ring and the rows
  MembershipButtons membership{};
  // The time shown: the present, or slightly earlier while the last step is still animated.
  std::int64_t shown_us = 0;
  // The place_…() functions fill these. Each text takes its room, so that later ones do not cover it.
  Passing<Rect> taken{};
  Passing<StageLabel> labels{};
  Passing<CalloutPanel> callouts{};
  Passing<RequestMark> asked{};
  Passing<MessageBundle> bundles{};
  Passing<SiteBox> sites{};  // empty if there are none, or if a partition divides one
  Passing<SiteLine> site_lines{};
  Passing<StageLabel> pills{};  // round trips, and the sides of a partition between sites

  // Converts a position in the field to one on the screen, and back.
  Vec2 seen(Vec2 place) const {
    return field.center() + (place - field.center()) * selection.stage.zoom + selection.stage.pan;
  }
  Vec2 place_of(Vec2 seen_at) const {
    return field.center() + (seen_at - selection.stage.pan - field.center()) * (1 / selection.stage.zoom);
  }
  // Whether a server is too small for its name, which then stands among its words.
  bool has_name_beside(std::size_t member) const {
    return rows && radius < 11 && !states[member].words.empty();
  }
  // Whether a text in `box` would be on the stage and cover no server and no other text.
  bool is_free(const Rect& box) const;
  std::size_t index_of(raft::NodeId id) const;  // frame.members.size() when unknown
  // The place of an entry in a member's log, whether or not it has one there. Empty if it is out of view.
  Rect cell_of(std::size_t member, raft::Index index) const;
  // The lane between two members of the ring; see lane_between().
  Lane lane(std::size_t from, std::size_t to, float offset) const;
};

struct Under {  // the pointer; at most one is set
  std::size_t member = SIZE_MAX;
  const MessageView* message = nullptr;
  const RequestMark* request = nullptr;
  const LinkView* link_end = nullptr;
  const Border* cut = nullptr;
  const SiteBox* site = nullptr;
};

// False while a picture or a film is drawn.
inline bool has_pointer() { return (ImGui::GetIO().ConfigFlags & ImGuiConfigFlags_NoMouse) == 0; }
inline bool is_touched() {
  constexpr float kPhoneWidth = 500;  // before its first touch, only its size tells
  return ImGui::GetIO().MouseSource == ImGuiMouseSource_TouchScreen ||
         (!ImGui::IsMousePosValid() && ImGui::GetIO().DisplaySize.x < kPhoneWidth);
}

Stage make_stage(const Frame&, Selection&, Ui&, const Rect& area, const StageOptions&);
// For make_stage(): sets the places of the servers, their states and the partition. REQUIRES: stage.island is set.
void arrange_rows(Stage& stage);
// The same for the states in the ring, once the servers have their places.
void place_plates(Stage& stage, const Plate& plate);
// Both take the room of what they draw.
void draw_rows(Stage& stage);
void draw_comparisons(Stage& stage);
void draw_states(const Stage& stage);
// Entries on their way from log to log, and into the state machine.
void draw_cargo(const Stage& stage);
// Call it before the stage's item is made, which it lies on.
void draw_switcher(const Stage& stage);

// The card of the last decision. It says less if it has little room.
struct DecisionCard {
  enum class Detail : std::uint8_t { Whole, Small, NoFields, Gist, Verdict } detail = Detail::Whole;
  Rect box{};       // empty: there is none
  float width = 0;  // at which its lines break
  Rect message{};   // the label of the message that has arrived; may be empty
};
DecisionCard place_decision(Stage& stage);
void draw_decision_lines(const Stage& stage, const DecisionCard& card);  // under everything else
void draw_decision(const Stage& stage, const DecisionCard& card);

// A dot with a name for each voter, in lines of at most `width`. Draws nothing if `corner` is null. Returns the size.
Vec2 draw_tally(const Stage& stage, const Tally& tally, float width, const Vec2* corner = nullptr,
                Rgb color = 0);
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
struct StageInput {
  StageLists lists;
  Item client;
  Item stage;
  Under under;
};
// Handles the keyboard, the screen reader and the pointer.
StageInput take_input(Stage& stage, CommandSink& commands);
// The gesture in progress, or the tooltip of the thing under the pointer.
void draw_input(const Stage& stage, const StageInput& input);
// REQUIRES: messages are placed.
StageLists walk_stage(const Stage& stage);
void mark_stage_lists(const Stage& stage, const StageLists& lists);
// Adds the stage to the listing. Call it before walk_stage(), which opens the menus that it asks for.
void list_stage(const Stage& stage);
const char* role_word(raft::Role role);
const char* role_word(const MemberView& member, Standing standing);
Under pick(const Stage& stage, Vec2 pointer);

Vec2 link_end(const Stage& stage, const LinkView& link);
Flightpath flightpath(const Stage& stage, std::size_t from, std::size_t to);
// The same for one direction of a link, which is straight in the ring.
Flightpath link_path(const Stage& stage, const LinkView& link);
Flightpath path_from_client(const Stage& stage, std::size_t to);
// `head`: px of its arrowhead; 0: none.
void draw_path(const Stage& stage, const Flightpath& path, ImU32 color, float width, float head = 0,
               bool is_dashed = false);
// The part of its way, 0..1, at which a doomed message is lost; 1 for other messages.
float lost_at(const Stage& stage, const MessageView& message);
// How far the message has come, up to lost_at().
float travelled(const Stage& stage, const MessageView& message);
void place_messages(Stage& stage);  // REQUIRES: shown_us is set.
// REQUIRES: place_messages() was called; `message` is one of the frame's.
Vec2 message_at(const Stage& stage, const MessageView& message);
// Bundles the messages, and gives labels to those that have room. Call it after all other place_…() functions.
void place_message_labels(Stage& stage);
// Whether the two are drawn with the same shape.
bool same_shape(const raft::Message& a, const raft::Message& b);

// Makes `area` show the frame's annotation of `target`, if there is one. Returns whether the pointer or the keyboard's
// focus is on it.
bool annotate(const Stage& stage, const Annotation::Target& target, const Rect& area);
// The same for a round thing.
bool annotate(const Stage& stage, const Annotation::Target& target, Vec2 at, float radius);
using Annotated = Annotation::Target::Kind;

void draw_links(const Stage& stage, const Under& under);
// The button that heals a cut. Empty if there is none.
Rect heal_button(const Stage& stage, const Border& cut);
void place_region_labels(Stage& stage);
void draw_regions(const Stage& stage);
void draw_cuts(const Stage& stage, const Under& under);
void draw_heal_buttons(const Stage& stage, const Under& under);  // messages pass under them
// Fills stage.sites, without their boxes, and `plan`. REQUIRES: stage.island is set.
void plan_sites(Stage& stage, SitePlan& plan);
void place_sites(Stage& stage);
void draw_sites(const Stage& stage, const Under& under);
void draw_site_labels(const Stage& stage);  // messages pass under them
// REQUIRES for both: the site has a server.
void ask_about_site(const Stage& stage, const SiteBox& site, Vec2 at);
void hint_of_site(const Stage& stage, const SiteBox& site);
void place_corner_labels(Stage& stage);
// Whether they take their room before the card does: a first visitor's hint, or a joint configuration.
bool has_urgent_labels(const Stage& stage);
void draw_labels(const Stage& stage);
// `urgent`: for the servers whose callouts matter more than the decision's card, or for the others.
void place_callouts(Stage& stage, bool urgent, const DecisionCard& card = {});
void draw_callouts(const Stage& stage);
void draw_messages(const Stage& stage, const Under& under);
// They lie on top of shapes and moving entries, so that they can be read.
void draw_message_labels(const Stage& stage, const Under& under);
void draw_members(const Stage& stage, const Under& under);
void draw_badges(const Stage& stage);                  // for disks and clocks with faults
bool hint_of_badge(const Stage& stage, Vec2 pointer);  // false: there is no badge
void draw_disk_badge(Ui& ui, DiskState state, Vec2 at, float r);
void draw_clock_badge(Ui& ui, ClockState state, Vec2 at, float r);
void draw_hourglass(Ui& ui, Vec2 at);  // for a slow process
// Make it before the stage, which it lies on.
Item client_item(const Stage& stage, CommandSink& commands);
void draw_client(const Stage& stage, const Item& item);
// `margin`: the column or row that a partition's regions leave to the client; empty if there is none.
MembershipButtons membership_buttons(const Ui& ui, const Rect& area, const Rect& margin);
// Call it before the stage's item is made, which the buttons lie on.
void draw_membership(const Stage& stage, CommandSink& commands);
void place_requests(Stage& stage);
// REQUIRES for the following four: place_requests() was called.
void draw_request_lines(const Stage& stage);
void draw_requests(const Stage& stage, const Under& under);
void choose_mark(const Stage& stage, const RequestMark& mark);
void hint_of_mark(const Stage& stage, const RequestMark& mark);

}  // namespace raftarium::viz
