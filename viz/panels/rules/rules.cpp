// The Rules tab: Raft on one page, in sections that fold. The rule that has just fired is a card (rule_card.cpp).
// A condition that is being changed takes its place (rule_editor.cpp).

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>

#include "viz/drawing/mentions.h"
#include "viz/frame/find.h"
#include "viz/panels/rules/rules_parts.h"

namespace raftarium::viz {
namespace {

constexpr float kRuleIndent = 22;

// Kept between pictures, to scroll only when the card changes.
struct RulesScroll {
  std::optional<raft::Rule> card;
  const lab::ChangeableRule* edited = nullptr;
  std::shared_ptr<const lab::RuleVerdict> verdict;
  std::uint64_t step = 0;
  float card_height = 0;
  Rect body;
  std::optional<float>
      anchor;  // px below the panel's top: the next card belongs where the user has clicked
};

// Lays out the page from the top. If `draws` is false, only measures it.
struct RulesPage {
  const DockRoom& room;
  std::optional<raft::Rule> card;
  const lab::ChangeableRule* edited;  // null if there is a card
  bool draws;
  float x;
  float width;
  float y;
  Rect card_box{};           // its height is known after measuring
  float verdict_height = 0;  // the same
  std::optional<float> clicked_y{};
  Ui& ui = room.ui;
  const Theme& theme = ui.theme();

  bool has_fired(raft::Rule rule) const {
    return room.frame.rules && room.frame.rules->find(rule) != nullptr;
  }

  // A removed leader checks its quorum even without CheckQuorum, so a rule that has fired is always shown.
  bool is_shown(raft::Rule rule) const {
    return rule == card || has_fired(rule) || lab::is_in_force(rule, cluster_of_rules(room.frame));
  }

  bool has_changed_rule(const lab::RuleSection& section) const {
    const auto all = lab::changeable_rules();
    return room.frame.editable && std::ranges::any_of(all, [&](const lab::ChangeableRule& rule) {
             return &lab::section_of(rule.rule) == &section &&
                    lab::is_changed(rule, cluster_of_rules(room.frame));
           });
  }

  // Returns whether the section is open. Its rules are `first` to `end`, exclusive.
  bool heading(const lab::RuleSection& section, std::size_t number, std::size_t first, std::size_t end) {
    RulebookView& view = room.selection.rulebook;
    const std::uint32_t bit = 1U << number;
    const bool has_card =
        (card || edited != nullptr) && &lab::section_of(card ? *card : edited->rule) == &section;
    const bool is_open = has_card ? !view.hides_card : (view.opened & bit) != 0;
    const Rect row{x, y, width, ui.narrow() ? kTouchTarget : 28};
    y += row.h;
    if (!draws) return is_open;
    std::size_t fired = 0;
    bool is_off = false;
    for (std::size_t i = first; i < end; ++i) {
      fired += has_fired(static_cast<raft::Rule>(i)) ? 1 : 0;
      is_off = is_off || is_switched_off(room.frame, static_cast<raft::Rule>(i));
    }
    const bool is_changed = has_changed_rule(section);
    const Words note = is_open      ? Words(section.source)
                       : is_changed ? Words("a rule is changed")
                       : fired > 0  ? digits(fired) + " fired"
                                    : Words(is_off ? "a rule is off" : "");
    const Item it = ui.item(Words("rules.section.") + section.name, row);
    ui.call(Words(section.title) + (is_open ? ", open" : ", folded") + (note.empty() ? "" : ", ") + note);
    if (it.hovered) fill(ui.list(), row, ink(theme.hover), kCorner);
    const Vec2 at{x + 10, row.center().y};
    const Vec2 way = is_open ? Vec2{0, 1} : Vec2{1, 0};
    arrow_head(ui.list(), at + way * 3, way, 7, ink(theme.muted));
    const Pen title = ui.semibold(type::kBody, is_open ? theme.text : theme.muted);
    draw_text(ui.list(), title, {x + kRuleIndent, at.y}, section.title);
    const Pen small = ui.regular(type::kSmall, is_open      ? theme.muted
                                               : is_changed ? theme.warning
                                               : fired > 0  ? theme.accent
                                                            : theme.bad);
    const float left = width - kRuleIndent - text_width(title, section.title) - 18;
    draw_text(ui.list(), small, {row.right() - 6, at.y}, fitted(small, note, left), Align::Right);
    if (it.clicked && has_card) view.hides_card = is_open;
    if (it.clicked) view.opened = is_open ? view.opened & ~bit : view.opened | bit;
    return is_open;
  }

  void glossary(std::string_view lines) {
    const Pen name = ui.mono(type::kSmall, theme.text);
    const Pen meaning = ui.regular(type::kSmall, theme.muted);
    constexpr float kNames = 96;
    while (!lines.empty()) {
      const std::string_view line = lines.substr(0, lines.find('\n'));
      lines.remove_prefix(std::min(line.size() + 1, lines.size()));
      const std::string_view word = line.substr(0, line.find('\t'));
      const std::string_view says = line.substr(std::min(word.size() + 1, line.size()));
      if (draws) draw_text(ui.list(), name, {x + kRuleIndent, y + 7}, word);
      if (text_width(name, word) > kNames - 6) y += 16;
      const float room_px = width - kRuleIndent - kNames - 6;
      if (draws) {
        draw_wrapped(ui.list(), meaning, {x + kRuleIndent + kNames, y}, room_px, says);
        ui.read(Words(word) + ": " + says);
      }
      y += wrapped_height(meaning, room_px, says) + 4;
    }
  }

  void row(const lab::RuleText& rule) {
    const bool fired = has_fired(rule.rule);
    const bool is_off = is_switched_off(room.frame, rule.rule);
    const char* note = is_off                    ? "switched off"
                       : fired                   ? "also checked"
                       : rule.differs_from_paper ? "differs from the paper"
                                                 : "";
    const Pen pen = ui.regular(type::kBody, fired ? theme.text : theme.muted);
    const float room_px = width - kRuleIndent - 6;
    const float words = wrapped_height(pen, room_px, rule.says);
    const float height = words + (*note != 0 ? 16.0F : 0.0F);
    const Rect area{x, y, width, std::max(ui.narrow() ? kTouchTarget : 0.0F, height + 12)};
    y += area.h;
    if (!draws) return;
    const Item it = rule_item(room, rule, area, !fired);
    if (*note != 0) ui.call(Words(rule.says) + " (" + note + ")");
    if (it.clicked) clicked_y = area.y;
    if (it.hovered) fill(ui.list(), area, ink(theme.hover), kCorner);
    if (fired || is_off)
      fill(ui.list(), {x + 9, area.y + 6, 3, area.h - 12}, ink(is_off ? theme.bad : theme.accent), 1.5F);
    const Vec2 at{x + kRuleIndent, area.center().y - height / 2};
    draw_wrapped(ui.list(), pen, at, room_px, rule.says);
    const Pen small = is_off || fired ? ui.medium(type::kSmall, is_off ? theme.bad : theme.accent)
                                      : ui.regular(type::kSmall, theme.muted);
    draw_text(ui.list(), small, at + Vec2{0, words + 9}, note);
  }

  void verdict() {
    if (!has_verdict_card(room.chrome)) return;
    verdict_height = draw_verdict_card(room, {x, y + 4, width, verdict_height});
    y += verdict_height + 8;
  }

  // Opens the editor of a condition.
  void condition_row(const lab::ChangeableRule& rule) {
    const Rect area{x + kRuleIndent - 6, y, width - kRuleIndent + 6, ui.narrow() ? kTouchTarget : 24};
    y += area.h;
    if (!draws) return;
    const sim::WorldConfig& cluster = cluster_of_rules(room.frame);
    const bool is_changed = lab::is_changed(rule, cluster);
    const Item it = ui.item(Words("rules.change.") + rule.name, area);
    ui.call(Words(is_changed ? "Changed rule: " : "Change the rule: ") + rule.label);
    ui.tooltip(Words(rule.lead_in) + " " + lab::expression_in_force(rule, cluster));
    if (it.hovered) fill(ui.list(), area, ink(theme.hover), kCorner);
    const Pen link = ui.medium(type::kSmall, is_changed ? theme.warning : theme.accent);
    const char* verb = is_changed ? "Changed" : "Change";
    draw_text(ui.list(), link, {area.right() - 6, area.center().y}, verb, Align::Right);
    const Pen code = ui.mono(type::kSmall, is_changed ? theme.warning : theme.muted);
    draw_text(ui.list(), code, {area.x + 6, area.center().y},
              fitted(code, Words(rule.name) + " = " + lab::expression_in_force(rule, cluster),
                     area.w - text_width(link, verb) - 22));
    if (!it.clicked) return;
    room.selection.rulebook.edit(rule.condition);
    clicked_y = area.y;
  }

  void conditions_of(raft::Rule rule) {
    for (const lab::ChangeableRule& one : lab::changeable_rules()) {
      if (one.rule != rule || !can_change_rules(room)) continue;
      if (&one != edited) {
        condition_row(one);
        continue;
      }
      card_box = {x, y + 4, width, card_box.h};
      card_box.h = draw_rule_editor(room, one, card_box);
      y = card_box.bottom() + 4;
      verdict();
    }
  }

  void all() {
    if (edited == nullptr) verdict();
    const auto sections = lab::rule_sections();
    for (std::size_t number = 0; number < sections.size(); ++number) {
      const auto first = static_cast<std::size_t>(sections[number].first);
      const std::size_t end = number + 1 < sections.size()
                                  ? static_cast<std::size_t>(sections[number + 1].first)
                                  : raft::kRuleCount;
      bool has_rules = false;
      for (std::size_t i = first; i < end && !has_rules; ++i)
        has_rules = is_shown(static_cast<raft::Rule>(i));
      if (!has_rules || !heading(sections[number], number, first, end)) continue;
      glossary(sections[number].glossary);
      for (std::size_t i = first; i < end; ++i) {
        const auto rule = static_cast<raft::Rule>(i);
        if (!is_shown(rule)) continue;
        if (rule != card) {
          row(lab::rule_in_force(rule, cluster_of_rules(room.frame)));
        } else {
          card_box = {x, y + 4, width, card_box.h};
          card_box.h = draw_rule_card(room, rule, card_box);
          y = card_box.bottom() + 4;
        }
        conditions_of(rule);
      }
      y += 6;
    }
  }
};

// Says whose decisions are lit, or why none are.
void draw_rules_head(const DockRoom& room, Rect row) {
  Ui& ui = room.ui;
  const LitRules* lit = room.frame.rules.get();
  Words words(room.frame.editable ? "Click a rule to run until it fires."
                                  : "Click a rule for its details.");
  if (lit == nullptr) {
    words = "No rule lights up until you have answered.";
  } else if (room.chrome.playing && room.selection.rulebook.frozen) {
    words = "Updates pause while you use this panel.";
  } else if (lit->message != 0) {
    words = lit->rules.empty() ? "No rule would handle this message now." : "The selected message";
  } else if (lit->server != raft::kNone) {
    words = (lit->rules.empty() ? "No recent decision by " : "Decisions of ") +
            server_name(room.frame, lit->server);
  }
  if (room.selection.rulebook.edited && can_change_rules(room)) {
    words = "Type a rule, or try one.";
  } else if (can_change_rules(room) && ui.button(row.cut_right(ui.button_width(kChangeRuleLabel) - 8),
                                                 {"rules.change", kChangeRuleLabel, kChangeRuleTip, "",
                                                  Icon::None, Button::Style::Ghost})) {
    begin_changing_rule(room);
  }
  const char* everyone = "All servers";
  if (lit != nullptr && lit->server != raft::kNone &&
      ui.button(row.cut_right(ui.button_width(everyone) - 8),
                {"rules.all", everyone, "Clear the selection.", "Esc", Icon::None, Button::Style::Ghost}))
    room.selection.clear();
  const Pen pen = ui.regular(type::kSmall, ui.theme().muted);
  draw_text(ui.list(), pen, {row.x, row.center().y}, fitted(pen, words, row.w));
  ui.read(words);
  ui.region("rules.head", row);
}

// A finger has no resting place, so a touch counts for a few seconds.
bool is_in_use(const DockRoom& room) {
  struct LastTouch {
    double time_s = -1e9;
  };
  double& touched_s = room.ui.kept<LastTouch>().time_s;
  constexpr double kTouchS = 4;
  const ImGuiIO& io = ImGui::GetIO();
  const bool is_over = room.area.contains(vec(io.MousePos));
  const bool is_touch = io.MouseSource == ImGuiMouseSource_TouchScreen;
  if (is_touch && is_over && (io.MouseDown[0] || io.MouseWheel != 0)) touched_s = ImGui::GetTime();
  return (is_over && !is_touch) || ImGui::GetTime() - touched_s < kTouchS;
}

}  // namespace

// An exported image has no controls.
bool can_change_rules(const DockRoom& room) {
  return room.frame.editable && room.chrome.can_edit && room.ui.kept<Pointing>().is_interactive();
}

void hold_while_reading(const DockRoom& room, std::string_view prefix) {
  RulebookView& view = room.selection.rulebook;
  view.frozen = is_in_use(room) || room.ui.focus().starts_with(prefix);
  if (room.frame.rules && room.chrome.playing && !view.frozen) view.chosen.reset();
}

void edit_changed_rule(const sim::WorldConfig& cluster, Selection& selection) {
  const auto changed = lab::changed_rules(cluster);
  selection.open(Tab::Rules);
  selection.rulebook.edited = changed.empty() ? raft::Condition::UpToDate : changed.front()->condition;
}

void begin_changing_rule(const DockRoom& room) {
  edit_changed_rule(cluster_of_rules(room.frame), room.selection);
  room.selection.rulebook.wants_keyboard = true;
}

void draw_rules(const DockRoom& room) {
  constexpr float kMargin = 10;
  Ui& ui = room.ui;
  RulebookView& view = room.selection.rulebook;
  RulesScroll& scroll = ui.kept<RulesScroll>();
  const LitRules* lit = room.frame.rules.get();
  fill(ui.list(), room.area, ink(ui.theme().panel));
  ui.region("panel.rules", room.area);
  ui.begin_drawing();  // the listing gets fuller texts than those drawn
  hold_while_reading(room, "rule");
  std::optional<raft::Rule> card = view.chosen;
  if (!card && lit != nullptr && !lit->rules.empty()) card = lit->rules[lit->telling].rule;
  const lab::ChangeableRule* edited =
      view.edited && can_change_rules(room) ? &lab::changeable_rule(*view.edited) : nullptr;
  if (edited != nullptr) card.reset();

  Rect body = room.area;
  const bool has_head = ui.kept<Pointing>().is_interactive();
  const float head = has_head && ui.narrow() ? kTouchTarget : 0;  // on a phone it scrolls away
  if (has_head && !ui.narrow()) {
    const Rect row = body.cut_top(30);
    draw_rules_head(room, {row.x + 18, row.y + 3, row.w - 28, 24});
  }
  if (card != scroll.card || edited != scroll.edited) view.hides_card = false;
  RulesPage measured{room, card, edited, false, 0, body.w - 2 * kMargin - 2, head};
  measured.all();

  // Each card begins at the same height, so that the eyes can stay there.
  const Rect& box = measured.card_box;
  const float height = box.h + (edited != nullptr ? measured.verdict_height + 8 : 0);
  const float spare = std::max(4.0F, body.h - height - 24);
  const std::uint64_t step = lit != nullptr && edited == nullptr ? lit->step + lit->message : 0;
  const bool is_new =
      card != scroll.card || edited != scroll.edited || step != scroll.step || body != scroll.body;
  if (box.h > 0 && (is_new || height != scroll.card_height)) {
    // The editor goes to the top, so that the verdict has room below it. If it has not, the verdict comes first.
    constexpr float kBelowFade = 14;
    const bool has_new_verdict = edited != nullptr && !is_new && room.chrome.verdict != scroll.verdict;
    const float usual = std::clamp(scroll.anchor.value_or(ui.narrow() ? 0.0F : body.h * 0.3F), 4.0F, spare);
    const float top = edited == nullptr ? usual
                      : has_new_verdict ? std::clamp(body.h - height - 4, -box.h - 8, kBelowFade)
                                        : kBelowFade;
    ImGui::SetNextWindowScroll({0, std::max(0.0F, box.y - top)});
  }
  scroll.card = card;
  scroll.edited = edited;
  scroll.verdict = room.chrome.verdict;
  scroll.step = step;
  scroll.card_height = height;
  scroll.body = body;
  ImGui::SetNextWindowContentSize({1, measured.y + 8});
  ImGui::SetCursorScreenPos(im(body.min()));
  ImGui::BeginChild("rules", {body.w, body.h}, ImGuiChildFlags_None, ImGuiWindowFlags_NoNav);
  const Vec2 origin = vec(ImGui::GetCursorScreenPos());
  if (head > 0) draw_rules_head(room, {origin.x + 18, origin.y, body.w - 30, head});
  RulesPage page{room,
                 card,
                 edited,
                 true,
                 origin.x + kMargin,
                 measured.width,
                 origin.y + head,
                 box,
                 measured.verdict_height};
  page.all();
  scroll.anchor.reset();
  if (page.clicked_y || (view.frozen && box.h > 0))
    scroll.anchor = page.clicked_y.value_or(page.card_box.y) - body.y;
  if (!ui.narrow()) fade_scrolled(body, ui.theme().panel);  // a phone's card reaches the edges
  ImGui::EndChild();
}

}  // namespace raftarium::viz
