// Callouts on the stage: what a step turns on, as a block at its server. In the ring its home is on the outside, and in
// the rows after the logs.

#include <algorithm>
#include <array>
#include <iterator>

#include "viz/frame/find.h"
#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

using Kind = Callout::Kind;
using Tone = Callout::Tone;

constexpr float kCalloutGap = 8;  // px between the parts of a line
constexpr float kBarHeight = 8;

// The forms of a block, each with what it costs. It may also lose its last rows.
struct CalloutStyle {
  bool is_brief;
  bool is_in_line;  // its rows stand side by side, and a tally's dots beside its text
  TallyForm tally;
  float cost;
  bool is_floating =
      false;  // the last resort for harm: in small type, wherever there is room, with the server's name
  bool is_bare = false;  // the last resort for essential rows: in small type, without the others
};
constexpr std::array<CalloutStyle, 10> kCalloutStyles{{{false, false, TallyForm::Dots, 0},
                                                       {false, true, TallyForm::Dots, 20},
                                                       {true, false, TallyForm::Dots, 30},
                                                       {true, true, TallyForm::Dots, 40},
                                                       {true, true, TallyForm::Bar, 90},
                                                       {true, false, TallyForm::Bar, 90},
                                                       {true, false, TallyForm::None, 190},
                                                       {true, true, TallyForm::None, 195},
                                                       {true, false, TallyForm::None, 400, false, true},
                                                       {true, false, TallyForm::None, 600, true}}};
// A bar beside the links is better than dots on them, but those are better than a lost row.
constexpr float kCostOfCuttingLinks = 70;
constexpr float kCostOfBriefReason = 80;  // more than covering a wall or the links
constexpr float kCostOfOtherPlace = 25;   // than its fixed one: less than a brief form
constexpr float kCostOfLostRow = 200;
constexpr float kCostOfLostHarm = 2000;

bool has_tally(const Callout& row) { return row.tally.voters.any(); }

// Without such a row, nothing on the stage would explain CheckQuorum, a refused pre-vote or a read.
bool is_essential(const Callout& row) {
  return is_read_step(row) || row.kind == Kind::Stale || row.kind == Kind::Ignores ||
         (row.kind == Kind::CheckQuorum && row.tone == Tone::Warning);
}

// A phone's ring leaves little room next to a server, so what a step has done there may stand further away.
bool may_stray(const Stage& stage, const CalloutPanel& panel) {
  return stage.ui.narrow() && panel.rows.front().tone != Tone::Harm &&
         std::ranges::contains(panel.rows, Kind::Tag, &Callout::kind);
}

bool leaves_out(const CalloutStyle& style, const Callout& row) {
  return style.is_bare && !is_essential(row) && row.tone != Tone::Harm;
}

Pen pen_of_callout(const Stage& stage, const Callout& row) {
  const Theme& theme = stage.ui.theme();
  if (row.tone == Tone::Quiet) return stage.ui.regular(stage.small, theme.muted);
  if (row.tone == Tone::Harm) return stage.ui.semibold(stage.font, theme.bad);
  if (row.tone == Tone::Player) return stage.ui.semibold(stage.font, theme.accent);
  return row.tone == Tone::Warning ? stage.ui.medium(stage.small, theme.warning)
                                   : stage.ui.medium(stage.font, theme.text);
}

// Counts all digits as wide ones, so that a block does not tremble while a time runs down.
float steady_width(const Pen& pen, std::string_view text) {
  Words widest(text);
  std::ranges::replace_if(widest, [](char c) { return c >= '0' && c <= '9'; }, '4');
  return text_width(pen, widest);
}

// Before a row: the tick of a step, or a small copy of the ring that shows a lease.
void draw_bullet(const Stage& stage, const MemberView& member, const Callout& row, Vec2 at) {
  ImDrawList* list = stage.ui.list();
  const Theme& theme = stage.ui.theme();
  const float r = 0.5F * stage.small;
  if (row.step == Callout::Step::Done) {
    list->AddCircleFilled(im(at), r + 1, ink(theme.good));
    for (const Vec2 point : {Vec2{-0.55F, 0}, {-0.15F, 0.45F}, {0.55F, -0.4F}})
      list->PathLineTo(im(at + point * r));
    stroke_path(list, ink(theme.ground), 2);
    return stage.ui.region(Words(about(row.kind).region) + ".done." + digits(member.id.value()),
                           box_around(at, {r, r}));
  }
  list->AddCircle(im(at), r, ink(is_read_step(row) ? theme.muted : theme.line), 0,
                  is_read_step(row) ? 1.5F : 3);
  if (!is_read_step(row) && member.lease) arc(list, at, r, member.lease->share_left(), ink(theme.text), 3);
}

// Draws nothing if `area` is empty. Returns the size.
Vec2 flow_callout(const Stage& stage, const MemberView& member, const Callout& row,
                  const CalloutStyle& style, const Rect& area = {}) {
  Ui& ui = stage.ui;
  if (leaves_out(style, row)) return {};
  Pen pen = style.is_floating ? ui.semibold(stage.small, ui.theme().bad) : pen_of_callout(stage, row);
  if (style.is_bare) pen.size = stage.small;
  Words text = style.is_brief && !row.brief.empty() &&
                       (row.tally.old_voters.none() || style.tally == TallyForm::None)
                   ? row.brief
                   : row.text;
  if (style.is_floating) text = server_name(stage.frame, member.id) + ": " + row.text;
  if (style.is_brief && row.tone == Tone::Harm) text = fitted_lines(pen, text, 12 * stage.small, 3);
  const float indent = is_read_step(row) || row.kind == Kind::Lease ? 1.6F * stage.small : 0;
  const Vec2 words{indent + steady_width(pen, text), wrapped_height(pen, 1e6F, text) + 2};
  // A row keeps a lost entry in its column until another one takes it.
  const bool has_cell = row.kind == Kind::Lost && !style.is_floating &&
                        (!stage.rows || (style.is_in_line && row.tone != Tone::Harm &&
                                         ghosts_of(member).front().index <= member.status.last_index));
  const float cell_height =
      stage.rows ? std::min(24 * stage.scale(), stage.matrix.row - 2) : 24 * stage.scale();
  const Vec2 sign = has_cell       ? Vec2{76 * stage.scale(), cell_height}
                    : row.bar >= 0 ? Vec2{100, kBarHeight}
                                   : size_of_tally(stage, row.tally, style.tally);
  const Vec2 size =
      style.is_in_line
          ? Vec2{words.x + sign.x + (sign.x > 0 ? kCalloutGap : 0), std::max(words.y, sign.y)}
          : Vec2{std::max(words.x, indent + sign.x), words.y + sign.y + (sign.y > 0 ? 2.0F : 0.0F)};
  if (area.empty()) return size;
  const float align = stage.rows || is_read_step(row) ? 0 : 0.5F;
  const Vec2 text_at = style.is_in_line
                           ? Vec2{area.x, area.center().y - words.y / 2}
                           : Vec2{area.x + (area.w - indent - text_width(pen, text)) * align, area.y};
  const Vec2 sign_at = style.is_in_line
                           ? Vec2{area.right() - sign.x, area.center().y - sign.y / 2}
                           : Vec2{area.x + indent + (area.w - sign.x) * align, area.bottom() - sign.y};
  draw_wrapped(ui.list(), pen, text_at + Vec2{indent, 1}, 1e6F, text);
  if (indent > 0) draw_bullet(stage, member, row, text_at + Vec2{0.6F * stage.small, words.y / 2});
  const Rgb color = row.tone == Tone::Question || member.status.soft_state.role == raft::Role::PreCandidate
                        ? ui.theme().muted
                        : term_fill(member.status.hard_state.term);
  Rect box{sign_at.x, sign_at.y, sign.x, sign.y};
  if (has_cell) {
    draw_ghost(ui, member, ghosts_of(member).front(), box, stage.small);
  } else if (row.bar >= 0) {
    fill(ui.list(), box, ink(ui.theme().line), box.h / 2);
    fill(ui.list(), box.cut_left(box.w * static_cast<float>(row.bar)), ink(color), box.h / 2);
  } else if (sign.x > 0) {
    draw_tally(stage, row.tally, style.tally, sign_at, color);
  }
  ui.region(Words(about(row.kind).region) + "." + digits(member.id.value()), area);
  if (row.kind == Kind::Annotation) annotate(stage, {Annotated::Log, member.id}, area);
  return size;
}

// At the end of its log, or else under it.
Passing<Rect> places_in_row(const Stage& stage, std::size_t member, Vec2 size) {
  const LogMatrix& matrix = stage.matrix;
  const Rect row = matrix.row_of(member);
  const float own = std::max(row.x + 4, matrix.x(last_drawn(stage.frame.members[member]) + 1));
  const float right = stage.area.right() - size.x - 6;
  Passing<Rect> places;
  if (size.y > matrix.pitch + 2) return places;  // it would seem to belong to the next row too
  // A word or two stand under the server's own words.
  if (const Rect& words = stage.states[member].words;
      size.x <= row.x - words.x + 40 && size.y <= matrix.below && words.x < row.x)
    places.push_back({words.x, words.bottom() + 3, size.x, size.y});
  for (const float y :
       {row.center().y - size.y / 2, row.y, matrix.foot_of(member) + 1, row.y - size.y - 1}) {
    if ((y > row.bottom() && size.y > matrix.below + 4) ||
        (y < row.y - size.y && size.y > matrix.pitch - matrix.row - matrix.disk - matrix.below))
      continue;
    for (const float x : {own + 10, row.right() - size.x, right, row.x + 4})
      places.push_back({std::min(x, right), y, size.x, size.y});
  }
  return places;
}

// A tally does not follow the end of the log. It is at the end of the row while the logs are short. Then it is under
// the server's words, far from the pointers at a long log's end.
Passing<Rect> tally_places_in_row(const Stage& stage, std::size_t member, Vec2 size) {
  const LogMatrix& matrix = stage.matrix;
  const Rect row = matrix.row_of(member);
  const Rect& words = stage.states[member].words;
  Passing<Rect> places;
  if (size.y > matrix.pitch + 2) return places;
  const float right = stage.area.right() - size.x - 6;
  places.push_back(
      {std::min(row.right() - size.x - 4, right), row.center().y - size.y / 2, size.x, size.y});
  if (size.y <= matrix.below + 4)
    places.push_back({std::min(words.empty() ? row.x : words.x, right),
                      std::max(matrix.foot_of(member) + 1, words.bottom() + 2.5F), size.x, size.y});
  constexpr std::uint64_t kShortLog = 8;
  if (matrix.last.value() > kShortLog) std::ranges::reverse(places);
  const Passing<Rect> others = places_in_row(stage, member, size);
  places.append_range(others);
  return places;
}

// In px, from what is drawn of a server: its shape, or the cells of its log.
float distance_to_server(const Stage& stage, std::size_t member, const Rect& box) {
  const StatePlaces& state = stage.states[member];
  const Rect cells = bounds_of(stage.cell_of(member, state.first), stage.cell_of(member, state.last));
  const float to_shape = distance_to(stage.at[member], box) - stage.radius;
  return cells.empty() ? to_shape : std::min(to_shape, distance_to(nearest_in(cells, box.center()), box));
}

bool is_nearest_server(const Stage& stage, std::size_t member, const Rect& box) {
  const float own = distance_to_server(stage, member, box);
  return std::ranges::none_of(stage.at,
                              [&](Vec2 other) { return distance_to(other, box) - stage.radius < own - 1; });
}

// Beside the server on the outside of the ring, or next to its plate. Then all around it. The walls around an
// isolated server leave little room, so essential rows may cross them.
template <bool kMayCrossWall>
Passing<Rect> places_in_ring(const Stage& stage, std::size_t member, Vec2 size) {
  const Vec2 at = stage.at[member];
  const StatePlaces& state = stage.states[member];
  const float away = outer_radius(stage.radius) + 8;
  const Rect plate = state.whole.empty() ? box_around(at, {2 * away, 2 * away}) : state.whole;
  const float out = at.x < stage.area.center().x - 1 ? -1 : 1;  // the clients are on the left
  const float up = at.y < stage.area.center().y ? -1 : 1;
  const Vec2 beside{away + size.x / 2, away + size.y / 2};
  const Vec2 beyond{(plate.w + size.x) / 2 + 6, (plate.h + size.y) / 2 + 6};
  const float level = at.y + up * (away - 8 - size.y / 2) * (size.y > 2 * away - 16 ? 1 : 0.3F);
  Passing<Vec2> centers;
  if (state.side == Seat::Side::Left || state.side == Seat::Side::Right) {
    const float x = plate.center().x + out * (size.x - plate.w) / 2;
    centers = {{x, plate.center().y + up * beyond.y}, {x, plate.center().y - up * beyond.y}};
  }
  centers.insert(centers.end(), {{at.x + out * beside.x, level},
                                 {plate.center().x + out * beyond.x, plate.center().y},
                                 {plate.center().x, plate.center().y + up * beyond.y},
                                 {at.x - out * beside.x, level},
                                 {plate.center().x - out * beyond.x, plate.center().y},
                                 {at.x, at.y + up * beside.y},
                                 {at.x, at.y - up * beside.y},
                                 {plate.center().x, plate.center().y - up * beyond.y},
                                 {at.x - out * beside.x * 0.8F, at.y - up * beside.y * 0.9F}});
  Passing<Rect> places;
  for (const Vec2 center : centers) {
    const Rect box = stage.placer.inside(box_around(center, size + Vec2{12, 4})).inset(6, 2);
    // Behind a wall or nearer to another server, it would seem to be about that one.
    if ((kMayCrossWall || region_at(stage, box.center()) == region_at(stage, at)) &&
        is_nearest_server(stage, member, box))
      places.push_back(box);
  }
  return places;
}

// On a grid around the server, the nearest first.
Passing<Rect> places_on_grid(const Stage& stage, std::size_t member, Vec2 size) {
  constexpr int kSteps = 14;
  const Vec2 at = stage.rows ? stage.matrix.row_of(member).center() : stage.at[member];
  Passing<Rect> places;
  for (int ring = 0; ring <= kSteps; ++ring) {
    for (int x = -ring; x <= ring; ++x) {
      for (int y = -ring; y <= ring; y += std::abs(x) == ring ? 1 : 2 * ring)
        places.push_back(stage.placer.inside(box_around(
            at + Vec2{24 * static_cast<float>(x), 12 * static_cast<float>(y)} * stage.scale(), size)));
    }
  }
  return places;
}

Passing<Rect> floating_places(const Stage& stage, std::size_t member, Vec2 size) {
  Passing<Rect> places = places_on_grid(stage, member, size);
  if (!stage.rows)
    std::erase_if(places, [&](const Rect& box) {
      return region_at(stage, box.center()) != region_at(stage, stage.at[member]);
    });
  return places;
}

// A tally is shown while its server's messages travel, so it should not hide them.
bool cuts_links(const Stage& stage, std::size_t member, const Rect& box) {
  return !stage.rows && std::ranges::any_of(stage.at, [&](Vec2 other) {
    return part_within(stage.at[member], other, box).has_value();
  });
}

// A block grows away from its server, so that its near edge stays in place.
Rect fixed_place(const Stage& stage, std::size_t member, Vec2 size) {
  const StatePlaces& state = stage.states[member];
  const float share = state.side == Seat::Side::Right ? 0 : state.side == Seat::Side::Left ? 1 : 0.5F;
  Rect box{state.notes.x + (state.notes.w - size.x) * share,
           state.side == Seat::Side::Above ? state.notes.bottom() - size.y - 3 : state.notes.y + 3, size.x,
           size.y};
  if (overlap(box, stage.client)) box.x = stage.client.right() + kCalloutGap;
  return stage.placer.inside(box.inset(-4, 0)).inset(4, 0);
}

// Adds the places for the panel's newest form.
void add_candidates(const Stage& stage, const CalloutPanel& panel, Vec2 size, LabelRequest& request) {
  const CalloutPanel::Form& form = panel.forms.back();
  const CalloutStyle& style = kCalloutStyles.at(form.style);
  const auto shown = std::span(panel.rows).first(form.rows);
  const bool counts = std::ranges::any_of(shown, has_tally);
  const bool explains = std::ranges::any_of(shown, is_essential);
  float cost = style.cost + (explains && style.is_brief && !stage.rows ? kCostOfBriefReason : 0);
  for (const Callout& lost : std::span(panel.rows).subspan(form.rows))
    cost += lost.tone == Tone::Harm ? kCostOfLostHarm
            : is_essential(lost)    ? 4 * kCostOfLostRow
                                    : kCostOfLostRow;
  float cost_of_form = style.is_bare ? cost : style.cost;
  if (!stage.states[panel.member].notes.empty() && !style.is_floating) {
    request.candidates.push_back({fixed_place(stage, panel.member, size), cost, panel.forms.size() - 1});
    cost += kCostOfOtherPlace;
    cost_of_form += kCostOfOtherPlace;
  }
  auto* places = stage.rows ? places_in_row : explains ? places_in_ring<true> : places_in_ring<false>;
  float step = stage.rows ? 3 : 12;
  if (stage.rows && counts) places = tally_places_in_row;
  if (style.is_floating) {
    places = floating_places;
    step = 1;
  }
  for (const Rect& box : places(stage, panel.member, size)) {
    const bool hides = counts && cuts_links(stage, panel.member, box);
    request.candidates.push_back({box, cost + (hides ? kCostOfCuttingLinks : 0), panel.forms.size() - 1});
    cost += step;
  }
  const bool strays = explains ? style.tally == TallyForm::None
                               : style.is_brief && !style.is_in_line && style.tally == TallyForm::Dots &&
                                     may_stray(stage, panel);
  if (!strays || stage.rows || (form.rows != panel.rows.size() && !style.is_bare) || style.is_floating)
    return;
  for (const Rect& box : (explains ? places_on_grid : floating_places)(stage, panel.member, size))
    request.candidates.push_back({box,
                                  cost_of_form + kCostOfLostRow + distance_to(stage.at[panel.member], box),
                                  panel.forms.size() - 1});
}

void request_callouts(Stage& stage, CalloutPanel& panel) {
  const MemberView& member = stage.frame.members[panel.member];
  const Callout& first = panel.rows.front();
  const bool is_deciding = stage.decision != nullptr && stage.decision->server == member.id;
  const bool counts = std::ranges::any_of(panel.rows, has_tally);
  LabelRequest request{about(first.kind).region, first.tone == Tone::Harm    ? Priority::Harm
                                                 : is_deciding && counts     ? Priority::Tally
                                                 : is_deciding               ? Priority::Decision
                                                 : first.tone == Tone::Quiet ? Priority::Note
                                                                             : Priority::Count};
  if (stage.states[panel.member].notes.empty()) request.key = {"callouts", stage.at[panel.member]};
  for (std::size_t index = 0; index < kCalloutStyles.size(); ++index) {
    const CalloutStyle& style = kCalloutStyles.at(index);
    if ((style.is_in_line && !stage.rows) || (style.is_floating && first.tone != Tone::Harm)) continue;
    if (!counts && std::ranges::none_of(panel.rows, is_essential) &&
        (style.tally == TallyForm::Bar || (style.tally == TallyForm::None && !style.is_floating)))
      continue;
    Vec2 size;
    for (std::size_t count = 1; count <= panel.rows.size(); ++count) {
      if (style.is_floating && panel.rows[count - 1].tone != Tone::Harm) break;
      const Vec2 own = flow_callout(stage, member, panel.rows[count - 1], style);
      size = style.is_in_line
                 ? Vec2{size.x + own.x + (count > 1 ? 2 * kCalloutGap : 0), std::max(size.y, own.y)}
                 : Vec2{std::max(size.x, own.x), size.y + own.y};
      if (style.is_bare && !is_essential(panel.rows[count - 1])) continue;
      panel.forms.push_back({index, count});
      add_candidates(stage, panel, size, request);
    }
  }
  panel.handle = stage.placer.request(std::move(request));
}

// Low rows on a phone have no free line, so the essential callouts and their tally take that of the server's words.
void move_to_line_of_words(Stage& stage, CalloutPanel& panel) {
  Rect& words = stage.states[panel.member].words;
  if (!stage.rows || words.empty() || words.x + 8 < stage.matrix.row_of(panel.member).x ||
      stage.matrix.below >= 1.5F * stage.font || std::ranges::none_of(panel.rows, is_essential) ||
      panel.rows.front().tone == Tone::Harm)
    return;
  const auto moves = [](const Callout& row) { return is_essential(row) || has_tally(row); };
  CalloutPanel moved{panel.member, {}};
  std::ranges::copy_if(panel.rows, std::back_inserter(moved.rows), moves);
  std::erase_if(panel.rows, moves);
  moved.line = {words.x, words.y, stage.area.right() - words.x, words.h};
  stage.placer.reserve(moved.line);
  words = {};
  stage.callouts.push_back(std::move(moved));
}

// A line to the server, if the block is behind a wall or nearer to another one.
void draw_tether(const Stage& stage, std::size_t member, const Rect& box) {
  const Vec2 at = stage.at[member];
  if (region_at(stage, box.center()) == region_at(stage, at) && is_nearest_server(stage, member, box))
    return;
  draw_stage_line(stage, std::array{nearest_in(box, at), at}, {ink(stage.ui.theme().muted), 1});
  outline(stage.ui.list(), box.inset(-5, -2), ink(stage.ui.theme().muted, 0.6F), kCorner);
  stage.ui.region("tether." + digits(stage.frame.members[member].id.value()), box);
}

void draw_in_line_of_words(const Stage& stage, const CalloutPanel& panel) {
  constexpr CalloutStyle kStyle{true, true, TallyForm::None, 0};
  const MemberView& member = stage.frame.members[panel.member];
  Rect rest = panel.line;
  for (const Callout& row : panel.rows) {
    const float width = flow_callout(stage, member, row, kStyle).x;
    if (width > rest.w) return;
    flow_callout(stage, member, row, kStyle, rest.cut_left(width));
    rest.cut_left(kCalloutGap / 2);
  }
}

}  // namespace

Passing<Callout> callouts_on_stage(const Stage& stage, const MemberView& member) {
  CalloutContext context{stage.frame,
                         stage.selection.guide,
                         stage.decision,
                         stage.options.differing,
                         stage.is_selected(member),
                         stage.rows};
  if (stage.half != Stage::Half::Ring && !has_losses_at_indexes(stage, member) &&
      !shown_losses(stage, member).empty())
    context.loss = loss_in_words(member);
  if (shows_values(context, member) && !member.store.empty())
    context.values = newest_values(member.store, stage.ui.medium(stage.font, 0), 9 * stage.font);
  if (stage.rows) add_log_notes(stage, member, context.log_notes);
  const bool is_of_log = stage.half == Stage::Half::Logs;
  if (is_of_log && context.loss.empty()) return std::move(context.log_notes);
  Passing<Callout> rows = shown_callouts(context, member);
  if (is_of_log) std::erase_if(rows, [](const Callout& row) { return row.kind != Kind::Lost; });
  // A ring without the logs beside it has no columns for these numbers.
  const MemberView* leader = stage.rows || stage.half != Stage::Half::Whole
                                 ? nullptr
                                 : selected_leader(stage.frame, stage.selection);
  for (std::size_t i = 0; leader != nullptr && leader != &member && i < leader->status.progress.size();
       ++i) {
    const raft::ProgressView& peer = leader->status.progress[i];
    const auto worded = [&](const char* match, const char* next) {
      return match + digits(peer.match.value()) + next + digits(peer.next.value());
    };
    if (peer.id == member.id)
      rows.push_back({Kind::Progress, worded("match ", stage.ui.narrow() ? "\nnext " : " · next "),
                      worded("", " · "), Callout::Tone::Quiet});
  }
  // Its disk says that it is syncing.
  if (has_disk_below(stage, stage.index_of(member.id)) && !context.is_selected &&
      member.held_replies.empty())
    std::erase_if(rows, [](const Callout& row) { return row.kind == Kind::Sync; });
  return rows;
}

void lay_out_callouts(Stage& stage) {
  for (std::size_t i = 0; i < stage.at.size() && stage.arrival >= 1; ++i) {
    CalloutPanel panel{i, callouts_on_stage(stage, stage.frame.members[i])};
    move_to_line_of_words(stage, panel);
    if (panel.rows.empty()) continue;
    request_callouts(stage, panel);
    stage.callouts.push_back(std::move(panel));
  }
}

bool has_dropped(const Stage& stage, std::size_t member, Callout::Kind kind) {
  return std::ranges::any_of(stage.callouts, [&](const CalloutPanel& panel) {
    if (panel.member != member || !panel.line.empty()) return false;
    const Candidate& placed = stage.placer.placed(panel.handle);
    for (std::size_t i = 0; i < panel.rows.size(); ++i) {
      if (panel.rows[i].kind != kind) continue;
      if (placed.box.empty()) return true;
      const CalloutPanel::Form& form = panel.forms.at(placed.form);
      if (i >= form.rows || leaves_out(kCalloutStyles.at(form.style), panel.rows[i])) return true;
    }
    return false;
  });
}

void draw_callouts(const Stage& stage) {
  for (const CalloutPanel& panel : stage.callouts) {
    const MemberView& member = stage.frame.members[panel.member];
    const Faded faded(stage.ui, stage.strength_of(member));
    if (!panel.line.empty()) {
      draw_in_line_of_words(stage, panel);
      continue;
    }
    const Candidate& placed = stage.placer.placed(panel.handle);
    if (placed.box.empty()) continue;
    stage.ui.region(
        (stage.half == Stage::Half::Logs ? "log_notes." : "callouts.") + digits(member.id.value()),
        placed.box);
    if (!stage.rows && (may_stray(stage, panel) || std::ranges::any_of(panel.rows, is_essential)))
      draw_tether(stage, panel.member, placed.box);
    const CalloutPanel::Form& form = panel.forms.at(placed.form);
    const CalloutStyle& style = kCalloutStyles.at(form.style);
    Rect rest = placed.box;
    for (const Callout& row : std::span(panel.rows).first(form.rows)) {
      const Vec2 size = flow_callout(stage, member, row, style);
      flow_callout(stage, member, row, style,
                   style.is_in_line ? rest.cut_left(size.x) : rest.cut_top(size.y));
      if (style.is_in_line) rest.cut_left(2 * kCalloutGap);
    }
  }
}

}  // namespace raftarium::viz
