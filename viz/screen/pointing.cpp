#include "viz/screen/pointing.h"

#include <algorithm>
#include <utility>

#include "viz/drawing/mentions.h"

namespace raftarium::viz {
namespace {

// kNone if the pointer is on no server of the stage.
raft::NodeId hovered_server(const Frame& frame, const Ui& ui) {
  const Vec2 pointer = vec(ImGui::GetIO().MousePos);
  const Rect* stage = ui.find_region("stage");
  if (stage == nullptr || !stage->contains(pointer) || ui.popup_is_open()) return raft::kNone;
  for (const MemberView& member : frame.members) {
    const Rect* area = ui.find_region("member." + digits(member.id.value()));
    if (area != nullptr && area->contains(pointer)) return member.id;
  }
  return raft::kNone;
}

void walk_card_mentions(Pointing& pointing, Ui& ui) {
  pointing.keys = {};
  if (pointing.count == 0 || ui.popup_is_open()) return;
  ui.begin_area(Area::Card);
  pointing.keys = ui.list("card.mentions");
  const int wanted = pointing.keys.arrived ? 0 : pointing.current + pointing.keys.moved;
  pointing.current = std::clamp(wanted, 0, pointing.count - 1);
}

}  // namespace

void begin_pointing(const Frame& frame, Selection& selection, Ui& ui) {
  Pointing& pointing = ui.kept<Pointing>();
  pointing.names = frame.names;
  pointing.servers = frame.members.size();
  pointing.count = 0;
  Mentioned shown = std::exchange(pointing.pointed, {});
  if (shown == Mentioned{}) shown = pointing.pinned;
  // A lesson may point at a server too. The user's choice wins.
  if (shown.server != raft::kNone) selection.pointed = shown.server;
  if (!shown.entry.is_zero()) selection.pointed_entry = shown.entry;
}

void end_pointing(const Frame& frame, Selection& selection, Ui& ui) {
  Pointing& pointing = ui.kept<Pointing>();
  const Mentioned clicked = std::exchange(pointing.clicked, {});
  if (clicked != Mentioned{} || ImGui::IsMouseReleased(ImGuiMouseButton_Left) ||
      ImGui::IsKeyPressed(ImGuiKey_Escape))
    pointing.pinned = clicked;
  if (!clicked.entry.is_zero()) {
    selection.open(Tab::Logs);
    selection.entry = clicked.entry;
    selection.logs.scrolls_to_entry = true;
  }
  pointing.lit = pointing.pointed == Mentioned{} ? pointing.pinned : pointing.pointed;
  selection.pointed.reset();
  selection.pointed_entry.reset();
  if (pointing.lit.server != raft::kNone) selection.pointed = pointing.lit.server;
  if (!pointing.lit.entry.is_zero()) selection.pointed_entry = pointing.lit.entry;
  if (const raft::NodeId hovered = hovered_server(frame, ui); hovered != raft::kNone)
    pointing.lit.server = hovered;
  walk_card_mentions(pointing, ui);
}

}  // namespace raftarium::viz
