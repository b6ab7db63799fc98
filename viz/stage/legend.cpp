// The legend: a help page with the signs of the stage and their names.

#include <algorithm>
#include <array>

#include "viz/frame/health.h"
#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

using raft::MessageType;

constexpr float kLegendRow = 26;
constexpr float kToName = 16;      // px from the middle of a sign to its name
constexpr float kToNextSign = 26;  // px from the end of a name to the middle of the next sign
constexpr float kSignRadius = 8;
constexpr raft::Term kSampleTerm{1};

enum class SignGroup : std::uint8_t { Members, Entries, Troubles, Messages };

struct Sign {
  const char* name;
  SignGroup group;
  void (*draw)(Ui& ui, Vec2 at);
};

template <raft::Role kRole, Process kProcess = Process::Running, bool kLearner = false>
Sign server_sign(const char* name) {
  return {name, SignGroup::Members, [](Ui& ui, Vec2 at) {
            draw_server_shape(ui, {kRole, kProcess, kLearner}, at, kSignRadius, kSampleTerm);
          }};
}

template <bool kKnown, bool kStays, auto kDraw = draw_cell>
Sign cell_sign(const char* name) {
  return {name, SignGroup::Entries, [](Ui& ui, Vec2 at) {
            EntryView sample{
                .term = kSampleTerm, .index = {}, .text = {}, .committed = kKnown, .stays = kStays};
            sample.shows_term = false;
            kDraw(ui, sample, box_around(at, {20, 20}), type::kSmall);
          }};
}

template <DiskState kState>
Sign disk_sign() {
  return {name_of(kState), SignGroup::Troubles,
          [](Ui& ui, Vec2 at) { draw_disk_badge(ui, kState, at, 6.5F); }};
}

template <ClockState kState>
Sign clock_sign() {
  return {name_of(kState), SignGroup::Troubles,
          [](Ui& ui, Vec2 at) { draw_clock_badge(ui, kState, at, 6.5F); }};
}

template <MessageType kType>
Sign message_sign(const char* name) {
  return {name, SignGroup::Messages, [](Ui& ui, Vec2 at) {
            raft::Message sample;
            sample.type = kType;
            sample.term = kSampleTerm;
            draw_message_dot(ui, sample, at, 5);
          }};
}

const std::array kSigns = {
    server_sign<raft::Role::Leader>("leader"),
    server_sign<raft::Role::Candidate>("candidate"),
    server_sign<raft::Role::PreCandidate>("pre-candidate"),
    server_sign<raft::Role::Follower>("follower"),
    server_sign<raft::Role::Follower, Process::Running, true>("learner"),
    server_sign<raft::Role::Follower, Process::Crashed>("crashed"),
    Sign{"election timer", SignGroup::Members,
         [](Ui& ui, Vec2 at) { draw_election_timer(ui, {}, at, kSignRadius - 3, 0.7F); }},
    Sign{"lease", SignGroup::Members,
         [](Ui& ui, Vec2 at) { draw_lease_ring(ui, at, kSignRadius - 5, 0.7F); }},
    Sign{"replies, with a mark at the majority", SignGroup::Members,
         [](Ui& ui, Vec2 at) {
           draw_tally_bar(ui, box_around(at, {22, 8}), {2, 5}, 0, term_fill(kSampleTerm), true);
         }},
    cell_sign<false, false>("not committed"),
    cell_sign<false, true>("committed"),
    cell_sign<true, false>("committed, and its server knows"),
    cell_sign<true, false, draw_lost_cell>("committed, and lost"),
    Sign{"paused", SignGroup::Troubles, draw_pause_badge},
    Sign{"slow process", SignGroup::Troubles, [](Ui& ui, Vec2 at) { draw_hourglass(ui, at); }},
    disk_sign<DiskState::Lying>(),
    disk_sign<DiskState::Full>(),
    disk_sign<DiskState::Failing>(),
    disk_sign<DiskState::Slow>(),
    clock_sign<ClockState::Fast>(),
    clock_sign<ClockState::Slow>(),
    clock_sign<ClockState::Still>(),
    message_sign<MessageType::MsgApp>("request"),
    message_sign<MessageType::MsgAppResp>("reply"),
    Sign{"lost", SignGroup::Messages, [](Ui& ui, Vec2 at) { draw_lost_cross(ui, at, 5.5F); }},
};

// Lays out the signs in rows of `width`, each group from a new row, and calls `place` with each sign and its position.
// Returns the height.
template <class Place>
float flow(const Ui& ui, Vec2 top_left, float width, const Place& place) {
  const Pen pen = ui.regular(type::kSmall, ui.theme().muted);
  Vec2 at{0, kLegendRow / 2};
  SignGroup group = kSigns.front().group;
  for (const Sign& sign : kSigns) {
    const float room = kToName + text_width(pen, sign.name);
    if (at.x > 0 && (sign.group != group || at.x + room + 12 > width)) at = {0, at.y + kLegendRow};
    group = sign.group;
    place(sign, top_left + at + Vec2{12, 0});
    at.x += room + kToNextSign;
  }
  return at.y + kLegendRow / 2;
}

}  // namespace

void draw_all_signs(Selection& selection, Ui& ui) {
  const bool asked = selection.open_popup == "signs";
  if (!asked && !ImGui::IsPopupOpen("signs")) return;
  constexpr float kMargin = 22;
  constexpr float kTop = 62;
  const float width = std::min(640.0F, ImGui::GetIO().DisplaySize.x - 16);
  const float inside = width - 2 * kMargin;
  const float signs = signs_height(ui, inside);
  if (!ui.open_popup("signs", asked, {}, {width, kTop + signs + 20}, true)) return;
  const Vec2 origin = vec(ImGui::GetCursorScreenPos());
  draw_text(ui.list(), ui.semibold(type::kTitle, ui.theme().text), origin + Vec2{kMargin, 30}, "Legend");
  const Rect close{origin.x + width - 42, origin.y + 14, 30, 30};
  if (ui.button(close, {"signs.close", "", "Close.", "Esc", Icon::Close, Button::Style::Ghost, true}))
    ImGui::CloseCurrentPopup();
  draw_signs(ui, {origin.x + kMargin, origin.y + kTop, inside, signs});
  ImGui::SetCursorScreenPos(im(origin));
  ImGui::Dummy({1, kTop + signs});
  ui.close_popup();
}

float signs_height(const Ui& ui, float width) {
  return flow(ui, {}, width, [](const Sign&, Vec2) {});
}

void draw_entry_signs(Ui& ui, const Rect& row) {
  constexpr std::size_t kUsual = 3;
  const Pen pen = ui.regular(type::kSmall, ui.theme().muted);
  const Sign* first = &*std::find_if(kSigns.begin(), kSigns.end(),
                                     [](const Sign& sign) { return sign.group == SignGroup::Entries; });
  std::array<Sign, kUsual> signs{first[0], first[1], first[2]};
  float gap = kToNextSign;
  const auto measure = [&] {
    float sum = 0;
    for (const Sign& sign : signs) sum += kToName + text_width(pen, sign.name) + gap;
    return sum;
  };
  if (measure() > row.w) {
    signs.back().name = "and its server knows";  // continues the name before it
    gap = 20;
  }
  const float width = measure();
  if (width > row.w) return;
  Vec2 at{row.right() - width + 10, row.center().y};
  ui.region("entry_signs", {at.x - 10, row.y, width, row.h});
  for (const Sign& sign : signs) {
    sign.draw(ui, at);
    draw_text(ui.list(), pen, at + Vec2{kToName, 0}, sign.name);
    at.x += kToName + text_width(pen, sign.name) + gap;
  }
}

void draw_signs(Ui& ui, const Rect& area) {
  const Pen pen = ui.regular(type::kSmall, ui.theme().muted);
  flow(ui, area.min(), area.w, [&](const Sign& sign, Vec2 at) {
    sign.draw(ui, at);
    draw_text(ui.list(), pen, at + Vec2{kToName, 0}, sign.name);
    ui.region(Words("legend.") + sign.name,
              {at.x - 8, at.y - 9, 8 + kToName + text_width(pen, sign.name), 18});
  });
}

}  // namespace raftarium::viz
