// Callouts on the stage: a panel beside a server, on the side that faces away from the others.

#include <algorithm>
#include <array>
#include <cmath>

#include "viz/drawing/text.h"
#include "viz/frame/find.h"
#include "viz/frame/message_words.h"
#include "viz/frame/summary.h"
#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

constexpr float kCalloutRow = 18;  // px
constexpr Vec2 kCalloutPadding{9, 4};
constexpr float kCalloutGap = 7;  // px between the parts of a row
constexpr float kBarHeight = 8;   // px below the text of a row with a bar

std::string_view text_of_row(const Callout& row, bool brief) {
  return brief && !row.brief.empty() ? row.brief : row.text;
}

Pen pen_of_row(const Stage& stage, const Callout& row) {
  const Theme& theme = stage.ui.theme();
  const float size = type::kSmall * stage.scale;
  if (row.tone == Callout::Tone::Quiet) return stage.ui.regular(size, theme.muted);
  if (row.tone == Callout::Tone::Harm) return stage.ui.semibold(size, theme.bad);
  if (row.tone == Callout::Tone::Player) return stage.ui.semibold(size, theme.on_accent);
  return stage.ui.semibold(size, row.tone == Callout::Tone::Warning ? theme.warning : theme.text);
}

// Counts all digits as wide ones, so that a panel does not tremble while a time runs down.
float steady_width(const Pen& pen, std::string_view text) {
  Words widest(text);
  std::replace_if(
      widest.begin(), widest.end(), [](char c) { return c >= '0' && c <= '9'; }, '4');
  return text_width(pen, widest);
}

constexpr Vec2 kLostCell{70, 20};  // px
bool has_lost_entry(const Callout& row) { return std::string_view(row.name) == "lost"; }

// A brief tally is narrow in the ring. In the rows it is low, and stands beside its text.
float tally_width(const Stage& stage, bool brief) {
  return (!brief ? 196.0F : stage.rows ? 420.0F : 120.0F) * stage.scale;
}

Vec2 size_of_row(const Stage& stage, const Callout& row, bool brief) {
  const float scale = stage.scale;
  const Pen pen = pen_of_row(stage, row);
  const float text = steady_width(pen, text_of_row(row, brief));
  if (!row.reply.empty()) {
    const Vec2 pill = message_label_size(stage.ui, row.reply, scale);
    return {pill.x + kCalloutGap + text, pill.y + 4};
  }
  if (has_lost_entry(row)) return {kLostCell.x * scale + 2 * kCalloutGap + text, kLostCell.y * scale + 4};
  const Vec2 dots = draw_tally(stage, row.tally, tally_width(stage, brief));
  if (dots.x > 0 && stage.rows && brief) return {text + kCalloutGap + dots.x, dots.y - 3};
  return {std::max(text, dots.x), dots.y + (kCalloutRow + (row.bar >= 0 ? kBarHeight : 0)) * scale};
}

Vec2 size_of_panel(const Stage& stage, const CalloutPanel& panel) {
  Vec2 size;
  for (const Callout& row : panel.rows) {
    const Vec2 own = size_of_row(stage, row, panel.brief);
    size = {std::max(size.x, own.x), size.y + own.y};
  }
  return size + kCalloutPadding * 2;
}

// Away from the middle of the member's island, where its links are.
Vec2 outwards(const Stage& stage, std::size_t member) {
  Vec2 sum;
  for (std::size_t i = 0; i < stage.at.size(); ++i) {
    if (stage.island[i] == stage.island[member]) sum = sum + (stage.at[member] - stage.at[i]);
  }
  return length(sum) < 1 ? Vec2{0, 1} : normalised(sum);
}

// Always false while time runs, or the panel would jump whenever a message passes.
bool hides_notable_message(const Stage& stage, const Rect& box) {
  const auto is_hidden = [&](const MessageView& message) {
    return !is_routine(message) && box.inset(-4, -4).contains(message_at(stage, message));
  };
  return !stage.ui.live() &&
         std::any_of(stage.frame.messages.begin(), stage.frame.messages.end(), is_hidden);
}

// At the end of the server's row, or else under it.
bool find_place_in_row(const Stage& stage, CalloutPanel& panel) {
  const Vec2 size = size_of_panel(stage, panel);
  const Rect row = stage.matrix.row_of(panel.member);
  for (const float y : {row.center().y - size.y / 2, row.y - 4, row.bottom() + 1, row.bottom() - size.y,
                        row.bottom() + 28 * stage.scale}) {
    for (const float right : {row.right() - 2, stage.area.right() - 6}) {
      panel.box = {right - size.x, y, size.x, size.y};
      // Further away, it would seem to belong to the next row.
      if (std::fabs(panel.box.center().y - row.center().y) < stage.matrix.pitch * 0.6F &&
          stage.is_free(panel.box))
        return true;
    }
  }
  return false;
}

// Looks for a free place around the member whose direction scores at least `least`: 1 is straight outwards.
bool find_place(const Stage& stage, CalloutPanel& panel, float least) {
  static constexpr std::array<Vec2, 8> kSides{
      {{0, -1}, {0, 1}, {-1, 0}, {1, 0}, {-1, -1}, {1, -1}, {-1, 1}, {1, 1}}};
  const Vec2 size = size_of_panel(stage, panel);
  const Vec2 at = stage.at[panel.member];
  const Vec2 out = outwards(stage, panel.member);
  const Vec2 to_client = normalised(stage.client.center() - at);
  const Rect room = common(stage.regions.empty()
                               ? stage.area
                               : stage.regions[static_cast<std::size_t>(stage.island[panel.member])].box,
                           stage.area)
                        .inset(3, 3);
  if (size.x > room.w || size.y > room.h) return false;
  const float away = outer_radius(stage.radius) + (stage.frame.members[panel.member].lease ? 8.0F : 4.0F);
  constexpr float kCostOfHiding = 0.7F;
  float best = least - kCostOfHiding;
  panel.box = {};
  for (const Vec2 side : kSides) {
    const Vec2 way = normalised(side);
    const bool faces_client = !stage.client.empty() && way.x * to_client.x + way.y * to_client.y > 0.85F;
    const float score = way.x * out.x + way.y * out.y + (side.x == 0 || side.y == 0 ? 0.2F : 0) -
                        (faces_client ? 0.25F : 0);
    if (score <= std::max(least, best)) continue;
    Vec2 corner = at + way * away + Vec2{size.x * (side.x - 1) / 2, size.y * (side.y - 1) / 2};
    if (const Rect& plate = stage.states[panel.member].whole; !plate.empty()) {
      if (side.y == 0) corner.y = std::min(corner.y, plate.y - size.y - 2);
      if (side.y > 0 && side.x == 0) corner.y = plate.bottom() + 2;
      if (side.y > 0 && side.x != 0)
        corner = {side.x > 0 ? plate.right() + 1 : plate.x - size.x - 1, plate.y - size.y / 2};
    }
    const Rect box{std::clamp(corner.x, room.x, std::max(room.x, room.right() - size.x)),
                   std::clamp(corner.y, room.y, std::max(room.y, room.bottom() - size.y)), size.x, size.y};
    if (!stage.is_free(box)) continue;
    const float worth = score - (hides_notable_message(stage, box) ? kCostOfHiding : 0);
    if (worth <= best) continue;
    best = worth;
    panel.box = box;
  }
  return !panel.box.empty();
}

// If there is too little room, the rows get brief, and then the least important ones are left out.
void place_panel(Stage& stage, CalloutPanel panel) {
  constexpr float kOutside = -0.15F;
  constexpr float kAnywhere = -2;
  const auto fits = [&](bool brief, float least) {
    panel.brief = brief;
    return stage.rows ? find_place_in_row(stage, panel) : find_place(stage, panel, least);
  };
  for (; !panel.rows.empty(); panel.rows.pop_back()) {
    // Only something that matters may cover the links.
    const bool may_cover = panel.rows.size() <= 2 && panel.rows.back().tone != Callout::Tone::Quiet;
    if (fits(false, kOutside) || fits(true, kOutside) ||
        (may_cover && (fits(false, kAnywhere) || fits(true, kAnywhere)))) {
      stage.taken.push_back(panel.box.inset(-2, -2));
      return stage.callouts.push_back(std::move(panel));
    }
  }
}

// In a view of logs, the server's log has an annotation that says where the numbers come from.
void add_annotated_log(const Stage& stage, const MemberView& member, Passing<Callout>& rows) {
  if (find_annotation(stage.frame, {Annotated::Log, member.id}) == nullptr) return;
  const Words commit =
      "commit " + (member.known.commit ? digits(member.status.hard_state.commit.value()) : "?");
  const Words last = member.known.last_index ? digits(member.status.last_index.value()) : "?";
  rows.push_back({"caption", commit + " · last index " + last, commit, Callout::Tone::Quiet});
}

// Adds what this stage lacks elsewhere, and takes out what it shows elsewhere.
void fit_rows(const Stage& stage, const DecisionCard& card, CalloutPanel& panel) {
  const MemberView& member = stage.frame.members[panel.member];
  const StatePlaces& state = stage.states[panel.member];
  const bool has_card =
      !card.box.empty() && stage.decision->server == member.id && card.detail < DecisionCard::Detail::Gist;
  const std::string_view counted = has_card ? stage.decision->counted : "";
  std::erase_if(panel.rows, [&](const Callout& row) {
    const std::string_view name = row.name;
    return name == counted || (!counted.empty() && row.tally.voters.any()) ||
           (has_card && name == "ignores") || (name == "your_rule" && stage.selection.guide.details) ||
           (stage.rows && (name == "incoming" || name == "learner"));
  });
  const auto add_first = [&](Callout row) { panel.rows.insert(panel.rows.begin(), std::move(row)); };
  const Guidance& guide = stage.selection.guide;
  for (Callout& row : panel.rows) {  // a new reader would count the copies on the stage
    if (guide.details && std::string_view(row.name) == "copies" && row.tone == Callout::Tone::Normal)
      row.text.insert(0, "known copies of ");
  }
  // A candidate's timer has just run out and begun again, so its time would suggest the opposite.
  if (guide.shows(lab::StageDetail::Timers) && stage.decision != nullptr &&
      member.process == Process::Running && member.status.soft_state.role == raft::Role::Follower)
    panel.rows.push_back({"timer",
                          "timer: " + text::duration(member.timer_left_us / 1000 * 1000) + " left",
                          {},
                          Callout::Tone::Quiet});
  if (guide.values && state.values.empty() && !member.store.empty())
    add_first({"note", values_in_words(member)});
  if (const raft::NodeId vote = member.status.hard_state.vote;
      guide.votes && state.words.empty() && vote != raft::kNone && vote != member.id)
    panel.rows.push_back({"note", "voted for " + server_name(stage.frame, vote)});
  if (const Harm& harm = member.harm; !harm.lost.empty() && !stage.rows) {
    add_first({"lost", Words("committed, but ") + harm.how, harm.how, Callout::Tone::Harm});
  } else if (!stage.rows && !member.past.ghosts.empty() && stage.decision != nullptr &&
             member.past.lost_us == stage.decision->time_us) {
    const char* how =
        member.past.loss == lab::LogChange::Kind::Overwritten ? "overwritten" : "not on its disk";
    add_first({"lost", Words(member.past.ghosts.size() > 1 ? "and later ones " : "") + how, how});
  }
  if (has_card && !stage.rows && member.saved_index > member.snapshot_index)
    panel.rows.push_back(
        {"saved", "snapshot through " + digits(member.saved_index.value()), {}, Callout::Tone::Quiet});
  const DecisionMark* differing = stage.options.differing;
  if (differing != nullptr && differing->server == member.id && differing != stage.decision) {
    const Words who = server_name(stage.frame, member.id);
    const Words when = text::seconds(differing->time_us) + " s: ";
    add_first({"differs", who + " differed at " + when + differing->outcome,
               (stage.rows ? when : who + " earlier: ") + differing->outcome, Callout::Tone::Warning});
  }
  add_annotated_log(stage, member, panel.rows);
}

Rgb color_of_row(const Theme& theme, const Callout& row, const MemberView& member) {
  switch (row.tone) {
    case Callout::Tone::Question:
      return theme.text;
    case Callout::Tone::Quiet:
      return theme.muted;
    case Callout::Tone::Warning:
      return theme.warning;
    default:
      return theme.dark ? term_fill(member.status.hard_state.term)
                        : blend(term_fill(member.status.hard_state.term), 0, 0.15F);
  }
}

void draw_row(const Stage& stage, const CalloutPanel& panel, const Callout& row, Rect area) {
  Ui& ui = stage.ui;
  const MemberView& member = stage.frame.members[panel.member];
  const float scale = stage.scale;
  const Pen pen = pen_of_row(stage, row);
  const Rgb color = color_of_row(ui.theme(), row, member);
  ui.region(Words(row.name) + "." + digits(member.id.value()), area);
  if (std::string_view(row.name) == "caption") annotate(stage, {Annotated::Log, member.id}, area);
  if (row.tone == Callout::Tone::Player)
    fill(ui.list(), panel.box, ink(ui.theme().accent), panel.box.h / 2);
  if (has_lost_entry(row))
    draw_lost_cell(ui, stage.frame, ghosts_of(member).front(),
                   area.cut_left(kLostCell.x * scale + 2 * kCalloutGap).inset(kCalloutGap, 2), 1);
  if (row.tally.voters.any()) {
    const Vec2 dots = stage.rows && panel.brief
                          ? area.min() + Vec2{steady_width(pen, text_of_row(row, true)) + kCalloutGap, 0}
                          : area.cut_bottom(area.h - kCalloutRow * scale).min();
    draw_tally(stage, row.tally, tally_width(stage, panel.brief), &dots, color);
  }
  if (!row.reply.empty()) {
    const Rect pill = area.cut_left(message_label_size(ui, row.reply, scale).x).inset(0, 2);
    draw_message_label(ui, pill, row.reply, color_of_message(ui.theme(), member.held_replies.back()), true,
                       scale);
    area.cut_left(kCalloutGap);
  }
  if (row.bar >= 0) {
    Rect bar = area.cut_bottom(kBarHeight * scale).inset(0, 1.5F);
    fill(ui.list(), bar, ink(ui.theme().line), bar.h / 2);
    bar.w *= static_cast<float>(row.bar);
    if (bar.w >= 1) fill(ui.list(), bar, ink(color), bar.h / 2);
  }
  draw_text(ui.list(), pen, {area.x, area.center().y}, text_of_row(row, panel.brief));
}

}  // namespace

void place_callouts(Stage& stage, bool urgent, const DecisionCard& card) {
  const Selection& selection = stage.selection;
  // Leaders and candidates get the first choice of places.
  for (const bool follows : {false, true}) {
    for (std::size_t i = 0; i < stage.at.size() && stage.arrival >= 1; ++i) {
      const MemberView& member = stage.frame.members[i];
      const bool is_deciding = stage.decision != nullptr && stage.decision->server == member.id;
      const bool differs =
          stage.options.differing != nullptr && stage.options.differing->server == member.id;
      // Harm comes before the card. The other rows of the card's server depend on what the card says.
      const bool is_split = is_deciding && member.harm.any();
      if ((member.status.soft_state.role == raft::Role::Follower) != follows ||
          (!is_split && ((member.harm.any() || differs) && !is_deciding) != urgent))
        continue;
      const CalloutChoice choice{selection.guide.basics(), selection.guide.votes,
                                 selection.chosen && selection.member == member.id, !stage.ui.live(),
                                 !selection.guide.quiet};
      CalloutPanel panel{i, callouts_of(stage.frame, member, choice)};
      fit_rows(stage, card, panel);
      if (is_split)
        std::erase_if(panel.rows,
                      [&](const Callout& row) { return (row.tone == Callout::Tone::Harm) != urgent; });
      place_panel(stage, std::move(panel));
    }
  }
}

void draw_callouts(const Stage& stage) {
  const Theme& theme = stage.ui.theme();
  for (const CalloutPanel& panel : stage.callouts) {
    const Faded faded(stage.ui, strength_of(stage.decision, stage.frame.members[panel.member]));
    const auto is_quiet = [](const Callout& row) { return row.tone == Callout::Tone::Quiet; };
    const float corner = std::min(panel.box.h / 2, 12 * stage.scale);
    if (!stage.sites.empty() || !std::all_of(panel.rows.begin(), panel.rows.end(), is_quiet)) {
      fill(stage.ui.list(), panel.box, ink(theme.dark ? theme.raised : theme.panel), corner);
      outline(stage.ui.list(), panel.box, ink(theme.line), corner);
    }
    stage.ui.region("callouts." + digits(stage.frame.members[panel.member].id.value()), panel.box);
    Rect rest = panel.box.inset(kCalloutPadding.x, kCalloutPadding.y);
    for (const Callout& row : panel.rows)
      draw_row(stage, panel, row, rest.cut_top(size_of_row(stage, row, panel.brief).y));
  }
}

}  // namespace raftarium::viz
