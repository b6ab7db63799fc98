#pragma once
// Shared by the parts of the stage: all positions in this frame, and the thing under the pointer.

#include "viz/actions/offers.h"
#include "viz/actions/shown_callouts.h"
#include "viz/frame/find.h"
#include "viz/frame/health.h"
#include "viz/frame/marks/callouts.h"
#include "viz/stage/label_placer.h"
#include "viz/stage/logs_parts.h"
#include "viz/stage/shapes.h"
#include "viz/stage/site_layout.h"
#include "viz/stage/stage.h"

namespace raftarium::viz {

inline constexpr float kSmallStage = 560;  // px of width, below which the stage is sparing with margins

// How much of its state stands beside a server in the ring. Sizes are in px, for the smallest type.
struct Plate {
  Vec2 size;              // zero: nothing
  Vec2 cell{};            // zero: only words
  std::size_t cells = 0;  // side by side
  float min_radius = 0;   // smaller servers get a smaller plate
  float heading = 0;      // height of the indexes above the cells; 0: the first index is before them
  float disk = 0;         // height of the disk below the cells; 0: none
  float notes = 0;        // height of the place for its tally and notes; 0: they look for one
};

// The homes of one server's state. Those that are not shown are empty.
struct StatePlaces {
  Seat::Side side = Seat::Side::Below;
  Rect whole;
  Rect words;   // role and term
  Rect log;     // in the ring: the rest of `whole`
  Rect values;  // in the rows
  Rect cell;    // in the ring: of the entry `first`
  raft::Index first;
  raft::Index last;
  Rect snapshot;  // in the ring
  Rect disk;
  Rect notes;  // in a ring that has its logs beside it
  Rect lost;   // in the ring: around the lost entries, each in the column of its index
};

// The way from one server to another, or from the clients.
struct Route {
  Curve curve;
  float cut_at = 0;  // the share of it at which a cut link ends: at a wall, or else near the sender
};

// The part of the stage that belongs to one side of a partition.
struct IslandRegion {
  std::size_t island;  // index in StageKept::sides
  Rect box;
};

// The bar of buttons at the server or the message that was clicked.
// Invariant: from one click to the next, its buttons and their boxes change only if `view` does.
struct OfferBar {
  struct View {
    Rect area;
    bool rows = false;
    float zoom = 1;
    Vec2 pan;
    friend bool operator==(const View&, const View&) = default;
  };
  Subject subject;         // empty: the bar is closed
  std::uint32_t acts = 0;  // a bit for each Act that was possible when it opened
  bool has_read = false;
  bool has_snapshot = false;
  bool has_tear = false;
  std::vector<Offer> timers{};  // those that were offered when it opened
  bool is_down = false;         // its server has crashed, so Restart has the place of Crash
  double swapped_s = -1;        // ImGui's time when `is_down` changed last
  bool is_folded = false;       // its Crash was pressed, and only Restart is left
  Rect box;
  std::size_t lines = 1;
  View view;
  std::optional<Vec2> follows;  // the subject's position, while it glides after a change of the view
};

// Where the label of the messages that wait between two points was in the last frame.
struct StackPlace {
  Vec2 from;
  Vec2 to;
  Vec2 at;
  bool is_named = false;  // as in WaitingStack
};

// Kept from frame to frame: the layout, with the values from which it was computed.
struct StageKept {
  RingRoom room;
  SitePlan plan;  // of `layout`; without servers if it has no sites
  SitePlan next_plan;
  SiteLayout layout;
  Plate plate;
  Islands islands;  // of the frame
  std::vector<bool> link_cuts;
  Islands sides;  // that follow from these two
  std::vector<int> seated;  // the sides of `layout`, by server
  bool rows = false;
  bool has_disks = false;
  bool is_in_hall = false;
  float scale = 0;           // of `plate`
  std::size_t plates = 0;    // the kind of `plate`: full, brief, or with notes
  std::uint64_t glides = 0;  // how often the servers have moved
  std::vector<Vec2> from;    // where they were before; empty: they do not glide
  float from_radius = 0;
  float glided = 1;  // share of the way
  std::vector<Vec2> shown;  // where they are, without zoom
  float shown_radius = 0;
  std::vector<Vec2> at;
  std::vector<int> island;
  std::vector<float> network_key;  // all that the following depend on
  std::vector<IslandRegion> regions;
  std::vector<Border> cuts;
  std::vector<Route> routes;  // by sender and receiver; the clients are the last sender
  LabelMemory last_places;
  std::vector<StackPlace> stack_places;
  OfferBar bar;
  std::optional<sim::ClientMessage> client_message;  // that was clicked; the bar has its buttons
  double pointer_rests_s = 0;
  raft::NodeId figure_server;  // whose log the figure of compaction shows
};

// A text that has requested a place.
struct StageLabel {
  Words region;
  LabelPlacer::Handle handle;
  Pen pen;
  Words text;
  Words brief{};              // its form 1
  ImU32 pill = 0;             // the colour of a rounded box behind it; 0: none
  std::optional<Vec2> tip{};  // of a pointer: the place that it points up at
  std::optional<Annotation::Target> annotated{};
};

// The featured messages: one, or a broadcast. They share a label.
struct FeaturedMessage {
  struct Arrow {
    Curve curve;
    float head;    // how far it has come, 0..1
    float end;     // less than 1 if it is lost there
    Rect cargo{};  // empty if it has the label, or only a dot
  };
  Passing<Arrow> arrows;                 // empty: there is none
  const MessageView* message = nullptr;  // that has the label; null if it is not in flight
  Words label;
  const char* brief = "";
  Rgb color = 0;
  bool is_snapshot = false;  // its label is a snapshot's block
  Passing<const EntryView*>
      cargo{};  // the first entries that it carries, which then take the place of its label
  LabelPlacer::Handle handle = 0;
};

// Messages that do not lead, and are so close that they are drawn as one dot.
struct QuietMessage {
  const MessageView* first;
  FeaturedMessage::Arrow arrow;
};

// The messages that wait on one link while the clock is paused. The label is the selected or the oldest one's.
struct WaitingStack {
  Curve curve;
  const MessageView* message = nullptr;       // null on the way from or to the clients
  const ClientMessageView* client = nullptr;  // null between servers
  std::size_t count = 1;
  float end = 1;  // less than 1 if it will be lost there
  Words label{};  // empty if there is room only for a dot
  Rect box{};     // empty if there is no room even for that
  Vec2 at{};
  bool has_cross = false;
  bool is_mixed = false;  // its messages differ
  bool is_named = false;  // its label is so far from its link that it names a server
};

// The callouts of one server, as a block beside it.
struct CalloutPanel {
  std::size_t member = 0;  // index in frame.members
  Passing<Callout> rows;
  struct Form {
    std::size_t style;  // index in the table of styles
    std::size_t rows;   // how many of them it shows
  };
  Passing<Form> forms{};  // by Candidate::form
  LabelPlacer::Handle handle = 0;
  Rect line{};  // if not empty, it has no handle, and stands here in place of the server's words
};

// An entry that a log has lost, below its index in the rows.
struct LostCell {
  std::size_t member;
  const EntryView* entry;
  LabelPlacer::Handle handle;
};

struct SiteBox {
  std::size_t site;    // index in the cluster's table of sites
  std::size_t server;  // its first one, as an index in frame.members; SIZE_MAX if it has only clients
  Rect box;
  bool is_bad;  // all its servers are down, or its side has no majority
  Rect name{};
};

struct SiteLine {
  Vec2 from;
  Vec2 to;
  bool is_cut;
  LabelPlacer::Handle label;
};

// A dot for the requests that wait for a member, on the way from the clients to it.
struct RequestMark {
  std::size_t member;          // index in frame.members
  const RequestView* request;  // the selected one of those that wait, or else the newest
  std::size_t count;
  Vec2 at;
};

// A client's request, or the reply to it.
struct TravellingRequest {
  Curve curve;
  Words label;
  bool is_reply;
  Rect box{};  // empty once it has arrived
};

// A button at the server or the message that was clicked. Without a command it opens the whole menu.
struct StageOffer {
  Words name;
  Words label;
  std::optional<sim::Command> command;
  bool is_enabled = true;
  bool is_power = false;  // Crash or Restart, which is the first button
  Rect box{};
  Item item{};
};

struct Stage {
  const Frame& frame;
  Selection& selection;
  Ui& ui;
  Rect area;  // where members may be without zoom and panning
  const StageOptions& options;
  StageKept& kept;
  std::vector<Vec2>& at = kept.at;         // of frame.members
  std::vector<int>& island = kept.island;  // of frame.members: index in StageKept::sides
  LabelPlacer placer{area, &kept.last_places};
  const DecisionMark* decision = nullptr;  // null while time runs
  bool rows = false;
  // With enough room, a panel has two stages: the ring without cells, and beside it the rows with only the logs.
  enum class Half : std::uint8_t { Whole, Ring, Logs } half = Half::Whole;
  Rect panel = area;  // of both halves, and the figure
  Rect figure{};      // beside or below `area`; usually empty
  bool shows_disks = false;
  float plain_radius = 0;
  float radius = 0;  // with zoom
  // Sizes of type. They grow with the stage, so that they can be read from the back of a room.
  float font = type::kBody;
  float small = type::kBody;
  float arrival = 1;              // 0..1 while the servers move between the ring and the rows
  Passing<StatePlaces> states{};  // of frame.members
  LogMatrix matrix{};             // of the rows
  Rect client{};
  Rect switcher{};  // between the ring and the rows
  Rect disks_button{};
  Rect foot_disk{};  // one server's disk, if there is no room for all of them
  Rect add_server{};
  Rect remove_server{};
  Passing<SiteBox> sites{};  // empty if there are none, or if a partition divides one
  // The lay_out_…() functions fill these.
  Passing<StageLabel> labels{};
  Passing<LabelPlacer::Handle> heal_buttons{};  // of kept.cuts
  Passing<SiteLine> site_lines{};
  Passing<Vec2> message_at{};  // of frame.messages
  Passing<QuietMessage> quiet{};
  Passing<WaitingStack> stacks{};
  FeaturedMessage arrived{};  // what has set the decision off
  FeaturedMessage leading{};  // in flight
  Passing<RequestMark> asked{};
  Passing<LostCell> lost{};
  Passing<CalloutPanel> callouts{};
  Rect outlook{};  // in the rows of the open board
  std::optional<TravellingRequest> travelling{};
  Passing<StageOffer> offers{};
  std::optional<LabelPlacer::Handle> promise{};

  // Unless a text refers to their indexes and terms, the ring's cells leave out what the server's words say.
  bool has_brief_cells() const { return !selection.guide.is_answer() && !selection.guide.is_lesson(); }
  float scale() const { return small / type::kBody; }
  bool is_in_hall() const { return selection.presenting && !ui.narrow(); }
  float min_name_size() const { return is_in_hall() ? small : 0; }
  // Converts a position in the area to one on the screen, and back.
  Vec2 seen(Vec2 place) const {
    return area.center() + (place - area.center()) * selection.stage.zoom + selection.stage.pan;
  }
  Vec2 place_of(Vec2 seen_at) const {
    return area.center() + (seen_at - selection.stage.pan - area.center()) * (1 / selection.stage.zoom);
  }
  // Whether a server is too small for its name, which then stands among its words.
  bool has_name_beside(std::size_t member) const {
    return rows && radius < 11 && !states[member].words.empty();
  }
  std::size_t index_of(raft::NodeId id) const;  // frame.members.size() when unknown
  const Route& route(std::size_t from, std::size_t to) const {
    return kept.routes.at(from * at.size() + to);
  }
  const Route& route_from_client(std::size_t to) const { return route(at.size(), to); }
  // The place of an entry in a member's log, whether or not it has one there. Empty if it is out of view.
  Rect cell_of(std::size_t member, raft::Index index) const;
  bool is_selected(const MemberView& member) const {
    const bool is_for_disk = selection.guide.is_answer() && selection.tab == Tab::Disk;  // a step's choice
    return selection.chosen && selection.subject().member == member.id && !is_for_disk &&
           !selection.guide.moves;
  }
  // Whether a step of an answer asks for this detail.
  bool asks_for(lab::StageDetail detail) const { return viz::asks_for(selection.guide, decision, detail); }
  // How bright a server is drawn: it steps back if the decision is not about it.
  float strength_of(const MemberView& member) const;
};

struct Hovered {  // by the pointer; at most one is set
  std::size_t member = SIZE_MAX;
  const MessageView* message = nullptr;
  const RequestMark* request = nullptr;
  const LinkView* link_end = nullptr;
  const Border* cut = nullptr;
  const SiteBox* site = nullptr;
  const WaitingStack* client = nullptr;  // a request or a reply in flight
};

// False while an image or a video is drawn.
inline bool has_pointer() { return (ImGui::GetIO().ConfigFlags & ImGuiConfigFlags_NoMouse) == 0; }
inline bool is_touched() {
  constexpr float kPhoneWidth = 500;  // before its first touch, only its size tells
  return ImGui::GetIO().MouseSource == ImGuiMouseSource_TouchScreen ||
         (!ImGui::IsMousePosValid() && ImGui::GetIO().DisplaySize.x < kPhoneWidth);
}

// arrangement.cpp. Gives the servers, their states and the buttons their homes, and reserves those.
Stage arrange_stage(const Frame&, Selection&, Ui&, const Rect& area, const StageOptions&);
// Moves `place` so that a member of `radius` fits into the area.
void keep_inside(Vec2& place, const Rect& area, float radius);

// rows.cpp
void arrange_rows(Stage& stage);
void draw_rows(const Stage& stage);

// logs_beside.cpp. The right half of the panel; empty if there is no room or no need for one.
Rect area_of_logs(const Frame&, const Selection&, const Rect& panel, const StageOptions&);
Stage lay_out_logs_beside(const Stage& ring);  // REQUIRES: ring.half is Ring.
void draw_logs_beside(const Stage& logs);
void click_on_logs_beside(const Stage& logs);

// figures.cpp, roles.cpp. Takes the room for an answer's figure off `area`. Empty if there is no figure, or no room.
Rect cut_figure(const Frame&, const Selection&, Rect& area);
void draw_figure(const Stage& stage);
void draw_roles(const Stage& stage, const Rect& area, float size);  // `size`: of its type

// outlook.cpp. 0 unless it is the open board.
float width_of_outlook(const Stage& stage);
void draw_outlook(const Stage& stage);

// plates.cpp
void arrange_plates(Stage& stage);
void draw_plates(const Stage& stage);

// disks.cpp
bool shows_disks(const Stage& stage);
float foot_disk_height(const Stage& stage);  // with its margins
void arrange_foot_disk(Stage& stage);
// Whether its disk is drawn below its log. The log of a crashed server is then empty.
bool has_disk_below(const Stage& stage, std::size_t member);
void draw_disks(const Stage& stage);

// buttons.cpp. They are made before the stage's item, which they lie on.
void arrange_buttons(Stage& stage);
void draw_disks_button(const Stage& stage);
void draw_membership(const Stage& stage, CommandSink& commands);

// offers.cpp
void lay_out_offers(Stage& stage);
void press_offers(Stage& stage, CommandSink& commands);
void draw_offers(const Stage& stage);

// ideas.cpp
void lay_out_ideas(Stage& stage);
void draw_majorities(const Stage& stage);
void draw_promise(const Stage& stage);

// regions.cpp
void find_regions(const Stage& stage);  // fills kept.regions and kept.cuts
void lay_out_regions(Stage& stage);
void draw_regions(const Stage& stage);
void draw_walls(const Stage& stage, const Hovered& hovered);
Rect heal_button(const Stage& stage, const Border& cut);        // empty if there is none
const IslandRegion* region_at(const Stage& stage, Vec2 point);  // the nearest; null without a partition
float gap_between_sides(const Stage& stage);

// links.cpp
void find_routes(const Stage& stage);  // fills kept.routes
void lay_out_links(Stage& stage);
void draw_links(const Stage& stage, const Hovered& hovered);
const Route* route_of(const Stage& stage, raft::NodeId from, raft::NodeId to);  // null if there is none
Vec2 link_end(const Stage& stage, const LinkView& link);
struct LineStyle {
  ImU32 color;
  float width = 1.5F;
  float head = 0;  // px of its arrowhead; 0: none
  bool is_dashed = false;
};
// It passes behind servers and labels.
void draw_stage_line(const Stage& stage, std::span<const Vec2> points, const LineStyle& style);

// messages.cpp
void lay_out_messages(Stage& stage);
void lay_out_cargo(Stage& stage);  // REQUIRES: the labels are placed.
void draw_messages(const Stage& stage, const Hovered& hovered);
// ": k0=5  x=6" after the label of a snapshot; otherwise empty.
Words state_in_snapshot(const Stage& stage, const raft::Message& message);
Vec2 message_at(const Stage& stage, const MessageView& message);  // one of the frame's

// waiting.cpp
inline bool is_stacked(const Stage& stage, const MessageView& view) {
  return stage.frame.waiting.is_shown && view.waits;
}
// Gives the labels their usual places, which others avoid if they can. REQUIRES: lay_out_messages() was called.
void lay_out_waiting(Stage& stage);
void settle_waiting(Stage& stage);  // moves those that more important labels have displaced
const WaitingStack* chosen_client_stack(const Stage& stage);  // null if there is none
void choose_client_message(const Stage& stage, const WaitingStack& stack);
void draw_waiting(const Stage& stage, const Hovered& hovered);
// The share of its way after which a message will be lost, or 1.
float end_of_way(const MessageView& message, const Route& route);

// clients.cpp
void lay_out_requests(Stage& stage);
void place_requests(Stage& stage);  // REQUIRES: the labels are placed.
void draw_requests(const Stage& stage, const Hovered& hovered);
void lay_out_travelling_request(Stage& stage);  // REQUIRES: the labels are placed.
void draw_travelling_request(const Stage& stage);
// The right part of `client` holds these. A small stage has only Read, because the box itself writes.
int count_client_buttons(const Stage& stage);
Rect box_of_client(const Stage& stage);     // without its buttons
inline constexpr float kClientButton = 48;  // px of width, with its gap
Item client_item(const Stage& stage, CommandSink& commands);
bool shows_client(const Stage& stage);
void draw_client(const Stage& stage, const Item& item);
Words request_in_short(const RequestView& request);
void choose_mark(const Stage& stage, const RequestMark& mark);
void hint_of_mark(const Stage& stage, const RequestMark& mark);

// sites.cpp
void plan_sites(Stage& stage, SitePlan& plan);  // also fills stage.sites, without their boxes
void lay_out_sites(Stage& stage);
void draw_sites(const Stage& stage, const Hovered& hovered);
void ask_about_site(const Stage& stage, const SiteBox& site, Vec2 at);
void hint_of_site(const Stage& stage, const SiteBox& site);

// pointers.cpp, callouts.cpp, tally.cpp, labels.cpp
void lay_out_pointers(Stage& stage);
void draw_pointers(const Stage& stage);
Passing<Callout> callouts_on_stage(const Stage& stage, const MemberView& member);
void lay_out_callouts(Stage& stage);
bool has_dropped(const Stage& stage, std::size_t member, Callout::Kind kind);  // for lack of room
void draw_callouts(const Stage& stage);
// A named dot for each voter, in one line, or a bar. From seven voters on, every form is a bar.
enum class TallyForm : std::uint8_t { None, Dots, Bar };
Vec2 size_of_tally(const Stage& stage, const Tally& tally, TallyForm form);  // zero if nothing is counted
void draw_tally(const Stage& stage, const Tally& tally, TallyForm form, Vec2 corner, Rgb color);
// A segment for each voter. Those in favour fill it from the left, and `against` from the right.
void draw_tally_bar(Ui& ui, const Rect& bar, const Share& share, std::size_t against, Rgb color,
                    bool marks_majority);
// An entry that was not committed is shown only while its loss is news.
std::span<const EntryView> shown_losses(const Stage& stage, const MemberView& member);
// Whether they are drawn in the columns of their indexes. If not, they need a callout.
bool has_losses_at_indexes(const Stage& stage, const MemberView& member);
void add_log_notes(const Stage& stage, const MemberView& member, Passing<Callout>& rows);
Vec2 size_of_label(const StageLabel& label, std::string_view text);
// Requests a place for one of the label's texts. `places` gives the centres for a size, the best one first.
template <class Places>
void add_label(Stage& stage, StageLabel label, LabelRequest request, const Places& places) {
  constexpr float kCostOfBrief = 1000;
  for (const std::size_t form : {0U, 1U}) {
    const Words& text = form == 0 ? label.text : label.brief;
    if (text.empty()) continue;
    const Vec2 size = size_of_label(label, text);
    float cost = kCostOfBrief * static_cast<float>(form);
    for (const Vec2 at : places(size)) request.candidates.push_back({box_around(at, size), cost++, form});
  }
  // A pointer belongs under its index, so it returns there as soon as it can.
  if (!label.tip && !request.candidates.empty())
    request.key = {request.name, request.candidates.front().box.center()};
  label.handle = stage.placer.request(std::move(request));
  stage.labels.push_back(std::move(label));
}
// Along the edges of the stage, from the upper right corner on.
Passing<Vec2> places_at_edges(const Stage& stage, Vec2 size);
void lay_out_corner_labels(Stage& stage);
void draw_labels(const Stage& stage);

// members.cpp, badges.cpp
void draw_members(const Stage& stage, const Hovered& hovered);
ServerShape shape_of(const MemberView& member, Standing standing);
const char* role_word(raft::Role role);
const char* role_word(const MemberView& member, Standing standing);
void draw_badges(const Stage& stage);                  // for disks and clocks with faults
bool hint_of_badge(const Stage& stage, Vec2 pointer);  // false: there is no badge
void draw_disk_badge(Ui& ui, DiskState state, Vec2 at, float r);
void draw_clock_badge(Ui& ui, ClockState state, Vec2 at, float r);
void draw_hourglass(Ui& ui, Vec2 at);  // for a slow process

// annotations.cpp. Makes `area` show the frame's annotation of `target`, if there is one. Returns whether the pointer
// or the keyboard's focus is on it.
bool annotate(const Stage& stage, const Annotation::Target& target, const Rect& area);
bool annotate(const Stage& stage, const Annotation::Target& target, Vec2 at, float radius);
using Annotated = Annotation::Target::Kind;

// input.cpp, keys.cpp, words.cpp
struct StageLists {
  List members;
  List messages;
  List links;
};
struct StageInput {
  StageLists lists;
  Item client;
  Item stage;
  Hovered hovered;
};
// Handles the keyboard, the screen reader and the pointer.
// `logs`: the other half of the panel, or null.
StageInput take_input(Stage& stage, const Stage* logs, CommandSink& commands);
// The gesture in progress, or the tooltip of the thing under the pointer.
void draw_input(const Stage& stage, const StageInput& input);
// Distance from its middle at which a thing of `radius` px can be hit. Fingers need more than a mouse.
float reach_of(const Stage& stage, float radius);
inline constexpr float kMessageRadius = 9;
inline constexpr float kRequestRadius = 11;
inline constexpr float kLinkEndRadius = 7;
inline constexpr float kCutRadius = 7;
// Carries out requests from the keyboard to zoom or to move a member.
void turn_stage_view(const Stage& stage);
StageLists walk_stage(const Stage& stage);
void mark_stage_lists(const Stage& stage, const StageLists& lists);
// Adds the stage to the listing. Call it before walk_stage(), which opens the menus that it asks for.
void list_stage(const Stage& stage);

}  // namespace raftarium::viz
