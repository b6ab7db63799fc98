// The stage as rows, as in the paper's Figures 6 to 8. From the left: messages, servers, their words, logs and values.

#include <algorithm>
#include <cmath>

#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

// In px, for the smallest type.
constexpr float kWideRows = 620;  // from this width on, the words stand beside the logs, and not above them
constexpr float kMaxPitch = 150;
constexpr float kMaxRowHeight = 64;
constexpr float kTwoLineRow = 38;      // a cell has its term above its value
constexpr float kUnderRow = 30;        // for a pointer or a lost entry
constexpr float kMinUnderRow = 24.1F;  // the least for LogMatrix::has_pointers()
constexpr float kMinDisk = 21;         // with the gap above it
constexpr float kWordsLine = 19;       // with room for a mark around the cells below

// Only the scroll bar is a window of its own, so that the stage keeps the pointer.
void scroll_rows(Stage& stage) {
  LogMatrix& matrix = stage.matrix;
  if (matrix.x(matrix.last + 1) + matrix.tail <= matrix.clip.right()) {
    stage.selection.logs.from = {};
    return;
  }
  const ImGuiIO& io = ImGui::GetIO();
  const float wheel = points_at(stage.ui, matrix.clip) ? io.MouseWheel + io.MouseWheelH : 0;
  const float height = ImGui::GetStyle().ScrollbarSize + 2;
  const Rect bar{matrix.clip.x, stage.area.bottom() - height, matrix.clip.w, height};
  ImGui::SetCursorScreenPos(im(bar.min()));
  ImGui::BeginChild(
      "rows", {bar.w, bar.h}, ImGuiChildFlags_None,
      ImGuiWindowFlags_AlwaysHorizontalScrollbar | ImGuiWindowFlags_NoNav | ImGuiWindowFlags_NoBackground);
  ImGui::Dummy({bar.w + scroll_logs(matrix, stage.selection, stage.decision, stage.ui), 0});
  if (wheel != 0) ImGui::SetScrollX(ImGui::GetScrollX() - 3 * matrix.column * wheel);
  ImGui::EndChild();
  stage.placer.reserve(bar);
}

// Divides the height. Returns that of the words above each log.
float measure_rows(const Stage& stage, const Rect& rest, LogMatrix& matrix) {
  const float scale = stage.scale();
  const auto count = static_cast<float>(std::max<std::size_t>(1, stage.at.size()));
  matrix.header = 22 * scale;
  matrix.pitch = std::floor(std::clamp((rest.h - matrix.header) / count, 4.0F, kMaxPitch * scale));
  const bool is_half = stage.half == Stage::Half::Logs;
  const float above =
      is_half || rest.w >= kWideRows || matrix.pitch < 2 * kWordsLine + 2 ? 0.0F : kWordsLine;
  const bool has_disks = stage.shows_disks && stage.foot_disk.empty();
  matrix.disk =
      has_disks ? std::floor(std::clamp((matrix.pitch - above) * 0.32F, kMinDisk, 40 * scale)) : 0;
  const float free = matrix.pitch - above - matrix.disk;
  // Presentation mode gives the cells all that the pointers can spare.
  const float gap = stage.is_in_hall() ? kMinUnderRow : kUnderRow;
  const bool needs_pointers = stage.is_in_hall() && (stage.asks_for(lab::StageDetail::CommitIndex) ||
                                                     stage.asks_for(lab::StageDetail::LastApplied));
  const float under =
      free >= (has_disks && !needs_pointers ? kTwoLineRow + 25 : gap + 20) * scale ? gap * scale : 0;
  const float air = stage.is_in_hall() ? 0 : (free - under) / 8;
  matrix.row = std::floor(std::min(free - under -
                                       (under > 0   ? air
                                        : has_disks ? free / 6
                                                    : 0),
                                   (above > 0 ? kTwoLineRow + 8
                                    : is_half ? kTwoLineRow + 16
                                              : kMaxRowHeight) *
                                       scale));
  if (under > 0)
    matrix.row = std::max(matrix.row, std::floor(std::min(kTwoLineRow * scale, free - 25 * scale)));
  matrix.below = free - matrix.row;
  const float spare =
      rest.h - matrix.header - count * matrix.pitch + std::max(0.0F, matrix.below - 2 * under);
  matrix.top = std::floor(rest.y + matrix.header + above + std::max(0.0F, spare) / 2);
  return above;
}

// Beside a partitioned ring, the logs of each side stand together, and glide there like its servers.
void group_rows(Stage& stage, float gap) {
  constexpr float kGlideS = 0.6F;
  StageKept& kept = stage.kept;
  if (kept.seated != stage.island) {
    kept.seated = stage.island;
    kept.from = kept.shown;
    ++kept.glides;
  }
  const float left = 1 - eased(stage.ui.changed("stage.log_sides", kept.glides, kGlideS));
  kept.shown.resize(stage.at.size());
  for (std::size_t i = 0; i < stage.at.size(); ++i) {
    const int side = stage.island[i];
    const auto above = std::ranges::count_if(stage.island, [&](int other) { return other < side; }) +
                       std::ranges::count(std::span(stage.island).first(i), side);
    Vec2 offset{0, stage.matrix.pitch * static_cast<float>(above) + gap * static_cast<float>(side)};
    if (i < kept.from.size()) offset = mix(offset, kept.from[i], left);
    kept.shown[i] = offset;
    stage.matrix.offsets.push_back(std::round(offset.y));
  }
  kept.glided = 1 - left;
}

void reserve_row(Stage& stage, std::size_t i) {
  const LogMatrix& matrix = stage.matrix;
  const MemberView& member = stage.frame.members[i];
  const Rect row = matrix.row_of(i);
  const float end =
      end_of_row({stage.frame, member, matrix, stage.selection, nullptr, row, stage.decision});
  stage.placer.reserve({row.x, row.y + 2, std::min(row.right(), end + 2) - row.x, row.h - 4});
  stage.placer.reserve({row.right(), row.y + 2, matrix.progress, row.h - 4});
  if (has_progress_signs(stage.selection, matrix, member))
    stage.placer.reserve(
        {row.x, matrix.foot_of(i), row.w, std::min(matrix.below, kUnderRow * matrix.scale) - 2});
  stage.placer.reserve(stage.states[i].words);
  stage.placer.reserve(stage.states[i].disk);
  if (matrix.disk > 0 && member.process == Process::Crashed)
    stage.placer.reserve({row.x, row.y + 2, 9 * stage.small, row.h - 4});
  if (!member.store.empty() || !member.harm.value.empty()) stage.placer.reserve(stage.states[i].values);
}

}  // namespace

void arrange_rows(Stage& stage) {
  const Frame& frame = stage.frame;
  const float scale = stage.scale();
  Rect rest = stage.area;
  const bool is_half = stage.half == Stage::Half::Logs;
  const bool is_wide = rest.w - width_of_outlook(stage) >= kWideRows && !is_half;
  const float buttons = std::max({stage.client.bottom(), stage.remove_server.bottom(),
                                  stage.disks_button.bottom(), stage.switcher.bottom()});
  // Beside the client alone, there is room for the line of indexes.
  const bool shares_top = stage.is_in_hall() && stage.selection.guide.is_answer() && is_wide &&
                          stage.switcher.empty() && stage.remove_server.empty() &&
                          stage.disks_button.empty() && count_client_buttons(stage) == 0;
  rest.cut_top(is_half ? kTouchTarget : std::max(buttons - rest.y - (shares_top ? 22 * scale : 0), 8.0F));
  rest.cut_bottom(ImGui::GetStyle().ScrollbarSize + 2);
  if (const float width = is_half ? 0 : width_of_outlook(stage); width > 0) {
    if (is_wide && rest.h >= 300 * scale) rest.cut_top(60 * scale);  // for the promise
    stage.outlook = rest.cut_right(width).inset(4, 0);
    stage.placer.reserve(stage.outlook);
  }

  const float lowest_with_disk = 2 * kMinDisk + 4 + (is_wide || is_half ? 0 : kWordsLine);
  if (stage.shows_disks &&
      rest.h - 22 * scale < lowest_with_disk * static_cast<float>(frame.members.size())) {
    arrange_foot_disk(stage);
    rest.cut_bottom(foot_disk_height(stage) - ImGui::GetStyle().ScrollbarSize);
  }

  LogMatrix& matrix = stage.matrix;
  matrix.scale = scale;
  matrix.lane = is_half ? 12 : is_wide ? std::min(rest.w * 0.165F, 170 * scale) : rest.w * 0.11F;
  const float borders =
      is_half ? static_cast<float>(std::max<std::size_t>(1, stage.kept.sides.size()) - 1) : 0;
  const float gap = std::min(16.0F, rest.h * 0.1F / std::max(1.0F, borders));
  const float above = measure_rows(stage, {rest.x, rest.y, rest.w, rest.h - gap * borders}, matrix);
  if (is_half) group_rows(stage, gap);
  stage.plain_radius = std::floor(
      std::clamp(stage.is_in_hall() && !is_half
                     ? matrix.pitch * 0.37F
                     : std::min(matrix.pitch * 0.34F, (matrix.row + above) * (is_half ? 0.5F : 0.6F)),
                 6.0F,
                 is_wide   ? 32 * scale
                 : is_half ? 19 * scale
                           : 17));
  const float words = is_wide ? (matrix.pitch < 2 * kWordsLine * scale ? 190.0F : 8.2F * stage.font) : 0;
  const float server = std::max(2 * outer_radius(stage.plain_radius), 24.0F);
  matrix.names = matrix.lane + server + words + 10;
  matrix.margin = matrix.names - 46 * scale;
  // The logs that an exercise asks about have to fit a phone.
  const bool needs_room = !is_wide && stage.selection.guide.allowed_acts && frame.cluster != nullptr &&
                          !frame.cluster->logs.empty();
  matrix.values = frame.cluster == nullptr || needs_room || is_half || !stage.outlook.empty() ||
                          shows_progress(stage.selection)
                      ? 0
                  : is_wide ? std::min(rest.w * 0.14F, 132 * scale)
                            : 64;
  measure_columns(frame, stage.selection, stage.decision,
                  {rest.x, rest.y, rest.w - (is_wide || is_half ? 8.0F : 0.0F), rest.h}, matrix);
  matrix.heading = matrix.top - above - matrix.header / 2;
  scroll_rows(stage);
  const float heading_top = matrix.heading - stage.small / 2;
  const float heading_x = rest.x + matrix.margin - stage.small / 2;  // no label may seem to begin it
  stage.placer.reserve({heading_x, heading_top, matrix.x(matrix.last + 1) - heading_x, stage.small});
  stage.placer.reserve({matrix.clip.right(), heading_top, matrix.progress + matrix.values, stage.small});

  const Gesture& gesture = stage.selection.stage.gesture;
  for (std::size_t i = 0; i < frame.members.size(); ++i) {
    const Rect row = matrix.row_of(i);
    stage.at[i] = {rest.x + matrix.lane + server / 2, row.center().y - above / 2};
    if (!is_half && gesture.kind == Gesture::Kind::MoveMember && gesture.member == frame.members[i].id)
      stage.at[i].y = ImGui::GetIO().MousePos.y + gesture.grip.y;
    StatePlaces& state = stage.states[i];
    const float height = std::min(matrix.pitch - 4, 2.7F * stage.font);
    state.words =
        is_wide ? Rect{rest.x + matrix.lane + server + 8, row.center().y - height / 2, words - 4, height}
                : Rect{row.x, row.y - above, std::min(190.0F, rest.right() - row.x - 4),
                       std::max(0.0F, above - 4)};
    if (is_half) state.words = {};
    if (matrix.values > 0 && knows_values(frame, frame.members[i])) state.values = matrix.values_in(row);
    if (matrix.disk > 0) {
      const float x = is_wide ? state.words.x - 4 : row.x - 22;
      state.disk = {x, row.bottom() + 1, rest.right() - x - (is_wide ? 12.0F : 2.0F), matrix.disk - 2};
      state.words.h = std::min(state.words.h, state.disk.y - state.words.y);
    }
    reserve_row(stage, i);
  }
}

void draw_rows(const Stage& stage) {
  const Faded faded(stage.ui, stage.arrival * stage.arrival);
  draw_log_table(stage.frame, stage.selection, stage.ui, stage.matrix, stage.decision,
                 [&stage](const MemberView& member) { return stage.strength_of(member); });
}

}  // namespace raftarium::viz
