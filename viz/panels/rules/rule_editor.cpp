// The card in which a condition is rewritten, and the card with the verdict on the changed rules.

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/encoding.h"
#include "viz/drawing/mentions.h"
#include "viz/drawing/text.h"
#include "viz/frame/find.h"
#include "viz/panels/dialogs/fields.h"
#include "viz/panels/rules/rules_parts.h"

namespace raftarium::viz {
namespace {

// What is in the field.
struct RuleDraft {
  std::optional<raft::Condition> condition;
  std::string in_force;  // when the field last followed the cluster
  std::string text;
  std::vector<lab::PredicateMistake> mistakes;  // shown after a pause, so that half a word is none
  std::optional<double> typed_s;                // of the last change that has not been read yet
  bool explains = false;                        // the values are listed with their meanings
};

struct RuleEditor : CardColumn {
  const lab::ChangeableRule& rule;
  const sim::WorldConfig& cluster = cluster_of_rules(room.frame);
  RuleDraft& draft = ui.kept<RuleDraft>();
  bool is_changed = lab::is_changed(rule, cluster);

  void follow_cluster() {
    const std::string_view in_force = lab::expression_in_force(rule, cluster);
    if (draft.condition == rule.condition && draft.in_force == in_force) return;
    std::vector<lab::PredicateMistake> mistakes;
    const auto typed = lab::read_formula(rule, draft.text, mistakes);
    const bool is_typed = draft.condition == rule.condition && typed && typed->text() == in_force;
    if (!is_typed) end_writing();
    draft = {rule.condition, std::string(in_force), is_typed ? draft.text : std::string(in_force), {}, {},
             draft.explains};
  }

  void change_to(std::string_view expression) {
    draft.text = expression;
    draft.mistakes.clear();
    draft.typed_s.reset();
    room.commands.steer(cmd::ChangeRule{rule.condition, std::string(expression)});
  }

  void replace_with(std::string_view expression) {
    end_writing();  // an active field would put its own text back
    change_to(expression);
  }

  void head() {
    const Pen pen = ui.medium(type::kSmall, theme.muted);
    if (draws) draw_text(ui.list(), pen, {x, y + target / 2}, Words(rule.label) + ", " + rule.source);
    if (link("rules.editor.close", "Close", "The rule stays as it is now.", Align::Right))
      room.selection.rulebook.edited.reset();
    y += target;
    paragraph(ui.semibold(type::kBody, theme.text), rule.lead_in, "rules.editor.lead_in");
  }

  // The field has one line, so a long expression is shown in full above it.
  void standard() {
    const Pen pen = ui.mono(type::kSmall, theme.muted);
    const std::string_view words = rule.standard;
    if (!is_changed && text_width(field_pen(), words) < width - 20) return;
    for (std::size_t at = 0; draws && is_changed && at < words.size();) {
      const std::size_t end = std::min(words.find(' ', at), words.size());
      const Rect place = place_in_wrapped(pen, {x, y}, width, words, at, end - at);
      line(ui.list(), {std::max(x, place.x - 4), place.center().y}, {place.right() + 4, place.center().y},
           ink(theme.muted));
      at = end + 1;
    }
    paragraph(pen, words, "rules.editor.standard", "The paper's rule: ");
  }

  Pen field_pen() const { return ui.mono(type::kSmall, theme.text); }

  void field() {
    constexpr double kPauseS = 0.8;
    const Rect area{x, y, width, ui.narrow() ? kTouchTarget : 32};
    y += area.h + 6;
    if (!draws) return;
    const std::string before = draft.text;
    // A phone's keyboard would cover the suggestions.
    RulebookView& view = room.selection.rulebook;
    if (view.edited == rule.condition && std::exchange(view.wants_keyboard, false) && !ui.narrow())
      ui.focus_on("rules.editor.field");
    if (ui.has_focus("rules.editor.field")) walk_fields(ui);
    const Written written = keyboard_field(
        ui, area, {"rules.editor.field", field_pen(), theme.ground, "An expression", false, rule.lead_in},
        draft.text);
    if (!draft.mistakes.empty()) outline(ui.list(), area, ink(theme.bad), kCorner, 2);
    if (draft.text != before) {
      draft.typed_s = ImGui::GetTime();
      draft.mistakes.clear();
    }
    view.is_typing = draft.typed_s.has_value();
    if (!draft.typed_s ||
        (!written.entered && !written.left && ImGui::GetTime() - *draft.typed_s < kPauseS))
      return;
    draft.typed_s.reset();
    if (lab::read_formula(rule, draft.text, draft.mistakes)) change_to(std::string(draft.text));
  }

  void in_full(const std::string& typed) {
    if (typed != rule.standard && text_width(field_pen(), typed) >= width - 20)
      paragraph(field_pen(), base::printable(typed), "rules.editor.typed", "Your rule: ");
  }

  void mistakes() {
    const Pen pen = field_pen();
    const std::string shown = base::printable(draft.text);
    for (const lab::PredicateMistake& mistake : draft.mistakes) {
      if (!draws || shown != draft.text || shown.empty()) break;
      const std::size_t at = std::min(mistake.offset, shown.size() - 1);
      const std::size_t end = std::min(shown.find_first_of(" (),<>=!", at + 1), shown.size());
      const Rect place = place_in_wrapped(pen, {x, y}, width, shown, at, end - at);
      fill(ui.list(), place.inset(-1, 0), ink(theme.bad, 0.18F), 2);
      line(ui.list(), {place.x, place.bottom()}, {place.right(), place.bottom()}, ink(theme.bad), 2);
      ui.region("rules.editor.marked", place);
    }
    if (!shown.empty()) paragraph(pen, shown, "rules.editor.typed");
    std::string what = draft.mistakes.front().what;
    if (what.starts_with("expected")) what.front() = 'E';
    paragraph(ui.medium(type::kSmall, theme.bad), base::printable(what) + ".", "rules.editor.mistake");
    if (!is_changed) return;
    y += 6;
    paragraph(ui.regular(type::kSmall, theme.muted),
              "The cluster and the verdict still use:", "rules.editor.still");
    y -= 4;
    paragraph(pen, draft.in_force, "rules.editor.in_force");
  }

  // The last time that the changed rule has decided.
  void last_ruling() {
    const LitRuling* lit = room.frame.rules ? room.frame.rules->find(rule.condition) : nullptr;
    if (!is_changed) return;
    if (lit == nullptr)
      return paragraph(ui.regular(type::kSmall, theme.muted), "Not used in this step.", "rules.editor.at");
    const Words where =
        "At " + server_name(room.frame, lit->ruling.node) + ", " + text::seconds(lit->time_us) + " s";
    const Words values =
        Words(lit->worked_out) + (rule.is_number ? " → " + digits(lit->ruling.answer) : Words());
    const Pen left = ui.regular(type::kSmall, theme.muted);
    const Pen right = ui.mono(type::kSmall, lit->ruling.differs() ? theme.warning : theme.text);
    const float mark = rule.is_number ? 0 : 18;
    const bool is_beside = text_width(left, where) + text_width(right, values) + mark + 12 <= width;
    if (draws) {
      draw_text(ui.list(), left, {x, y + 8}, where);
      const bool holds = lit->ruling.answer != 0;
      if (mark > 0)
        draw_tick_or_cross(ui, holds, {x + width - 6, y + 8}, ink(holds ? theme.good : theme.bad));
      if (is_beside) draw_text(ui.list(), right, {x + width - mark, y + 8}, values, Align::Right);
      ui.read(where + (is_beside ? ": " + values : Words()) +
              (mark == 0 ? ""
               : holds   ? ", true"
                         : ", false"));
      ui.region("rules.editor.at", {x, y, width, 16});
    }
    y += is_beside ? 24 : 18;
    if (!is_beside) paragraph(right, values, "rules.editor.values");
  }

  void tempting() {
    y += 4;
    paragraph(ui.regular(type::kSmall, theme.muted), "Or try", "rules.editor.or_try");
    const float height = ui.narrow() ? kTouchTarget : 28;
    float at = x;
    for (std::size_t i = 0; i < rule.tempting.size(); ++i) {
      const lab::TemptingChange& one = rule.tempting[i];
      const float wide = std::min(width, ui.button_width(one.label));
      if (at + wide > x + width) {
        at = x;
        y += height + 6;
      }
      const Rect area{at, y, wide, height};
      at += wide + 6;
      if (!draws) continue;
      if (ui.button(area, {"rules.try." + digits(i), one.label, one.expression, ""}))
        replace_with(one.expression);
      if (draft.in_force == one.expression) outline(ui.list(), area, ink(theme.warning), kCorner, 1.5F);
    }
    y += height + 4;
  }

  void foot() {
    if (link("rules.editor.names", draft.explains ? "Hide the names" : "Which names?",
             "The names that this rule can use.", is_changed ? Align::Right : Align::Left))
      draft.explains = !draft.explains;
    if (is_changed && link("rules.editor.restore", "Restore the paper's rule", rule.standard, Align::Left))
      replace_with(rule.standard);
    y += target;
  }

  void values() {
    y += 2;
    for (const lab::Variable& variable : rule.variables) {
      paragraph(ui.mono(type::kSmall, theme.text), variable.name, "rules.editor.name");
      y -= 6;
      paragraph(ui.regular(type::kSmall, theme.muted), variable.meaning, "rules.editor.meaning");
    }
    paragraph(
        ui.regular(type::kSmall, theme.muted),
        "Use and, or, not, comparisons, + - * / %, min and max. All numbers are integers: 5 / 2 is 2.",
        "rules.editor.language");
  }
};

void draw_run_buttons(CardColumn& card) {
  Ui& ui = card.ui;
  const char* compare = "Compare with the paper's rule";
  const float height = ui.narrow() ? kTouchTarget : 30;
  const float wide = ui.button_width(compare);
  const bool is_beside = wide + ui.button_width("Replay") + 6 <= card.width;
  const Rect first{card.x, card.y + 2, is_beside ? card.width - wide - 6 : card.width, height};
  const Rect second = is_beside ? Rect{first.right() + 6, first.y, wide, height}
                                : Rect{card.x, first.bottom() + 6, card.width, height};
  card.y = second.bottom() + 6;
  if (!card.draws) return;
  if (ui.button(first,
                {"rules.verdict.replay", "Replay", "Open the run that goes wrong. Undo returns to yours.",
                 "", Icon::None, Button::Style::Primary}))
    card.room.commands.steer(cmd::ShowVerdict{false});
  if (ui.button(second,
                {"rules.verdict.compare", compare, "The same run with and without your change.", ""}))
    card.room.commands.steer(cmd::ShowVerdict{true});
}

// The card may stand below the editor of an innocent rule.
void draw_guilty_links(CardColumn& card, const lab::RuleVerdict& verdict) {
  RulebookView& view = card.room.selection.rulebook;
  for (const std::string& name : verdict.guilty) {
    const lab::ChangeableRule* rule = lab::changeable_rule_named(name);
    if (rule == nullptr || view.edited == rule->condition) continue;
    if (card.link("rules.verdict.edit." + name, "Edit " + name, rule->label, Align::Left))
      view.edit(rule->condition);
    card.y += card.target;
  }
}

void draw_cost_button(CardColumn& card) {
  if (card.room.chrome.closed_views.at(static_cast<std::size_t>(View::Measure)) != nullptr) return;
  const Rect area{card.x, card.y + 2, card.width, card.ui.narrow() ? kTouchTarget : 30};
  card.y = area.bottom() + 6;
  if (card.draws &&
      card.ui.button(area, {"rules.verdict.measure", "Measure the cost",
                            "The paper's rule and yours, on a new cluster. Undo returns to this one.", ""}))
    card.room.commands.steer(cmd::MeasureRules{});
}

}  // namespace

float draw_rule_editor(const DockRoom& room, const lab::ChangeableRule& rule, const Rect& box) {
  const Theme& theme = room.ui.theme();
  const bool is_changed = lab::is_changed(rule, cluster_of_rules(room.frame));
  RuleEditor editor{begin_card(room, box, is_changed ? theme.warning : theme.accent, "rules.editor"), rule};
  editor.follow_cluster();
  // Measuring and drawing must see the same, although the field may change it.
  const bool has_mistakes = !editor.draft.mistakes.empty();
  const bool explains = editor.draft.explains;
  const std::string typed = editor.draft.text;
  editor.head();
  editor.standard();
  editor.field();
  if (has_mistakes && !editor.draft.mistakes.empty()) editor.mistakes();
  if (!has_mistakes) editor.in_full(typed);
  if (!has_mistakes) editor.last_ruling();
  editor.tempting();
  editor.foot();
  if (explains) editor.values();
  return editor.y + 6 - box.y;
}

bool has_verdict_card(const Chrome& chrome) {
  return chrome.verdict != nullptr || !chrome.verdict_progress.empty();
}

float draw_verdict_card(const DockRoom& room, const Rect& box) {
  using Kind = lab::RuleVerdict::Kind;
  Ui& ui = room.ui;
  const Theme& theme = ui.theme();
  const lab::RuleVerdict* verdict = room.chrome.verdict.get();
  const bool is_plain = verdict == nullptr || verdict->kind == Kind::NoViolationFound;
  const Rgb tone = is_plain ? theme.dim : verdict->kind == Kind::Unsafe ? theme.bad : theme.warning;
  CardColumn card = begin_card(room, box, tone, "rules.verdict");
  card.y += 8;
  card.paragraph(ui.semibold(type::kBody, is_plain ? theme.text : tone),
                 verdict != nullptr ? std::string_view(verdict->headline) : "Is Raft still correct?",
                 "rules.verdict.headline");
  if (verdict == nullptr) {
    card.paragraph(ui.regular(type::kSmall, theme.muted), room.chrome.verdict_progress,
                   "rules.verdict.progress");
    return card.y + 6 - box.y;
  }
  for (const std::string& sentence : verdict->sentences)
    card.paragraph(is_plain ? ui.regular(type::kSmall, theme.muted) : ui.regular(type::kBody, theme.text),
                   sentence, "rules.verdict.sentence");
  if (verdict->run) draw_run_buttons(card);
  if (!verdict->run && !verdict->is_equivalent) draw_cost_button(card);
  draw_guilty_links(card, *verdict);
  return card.y + 6 - box.y;
}

}  // namespace raftarium::viz
