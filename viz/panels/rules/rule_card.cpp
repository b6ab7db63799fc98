// One rule in full: who applied it with which values, the outcome, and its switches.

#include <algorithm>

#include "lab/scenario/settings.h"
#include "viz/drawing/mentions.h"
#include "viz/drawing/text.h"
#include "viz/frame/find.h"
#include "viz/panels/rules/rules_parts.h"

namespace raftarium::viz {
namespace {

struct RuleCard : CardColumn {
  const lab::RuleText& rule;
  const LitRule* lit;  // null if the rule has not just fired
  RulebookView& view = room.selection.rulebook;

  void steer(const cmd::RuleCommand& command) const {
    view.chosen = rule.rule;
    room.commands.steer(command);
  }

  bool has_other_rules() const { return lit != nullptr && room.frame.rules->rules.size() > 1; }

  void head() {
    Words words("Did not fire in this step");
    if (!room.frame.rules) words = "Rule";
    const LitRules* all = room.frame.rules.get();
    const bool has_others = has_other_rules();
    if (lit != nullptr) {
      words =
          server_name(room.frame, lit->node) +
          (all->message != 0 ? Words(", if it arrived now") : " at " + text::seconds(all->time_us) + " s");
    }
    const float height = ui.narrow() && !has_others ? 28 : target;
    if (draws) {
      const Pen pen = ui.medium(type::kSmall, lit != nullptr ? theme.text : theme.muted);
      draw_text(ui.list(), pen, {x, y + height / 2},
                fitted(pen, words, width - (has_others ? 96.0F : 0.0F)));
      ui.read(words);
      ui.region("rules.who", {x, y, width / 2, height});
    }
    if (has_others) {
      const auto at = static_cast<std::size_t>(lit - all->rules.data());
      if (link("rules.next", "Rule " + digits(at + 1) + " of " + digits(all->rules.size()) + " →",
               "This step fired several rules. Show the next one.", Align::Right))
        view.choose(all->rules[(at + 1) % all->rules.size()].rule);
    }
    y += height;
  }

  void sentence() {
    const Pen pen = ui.semibold(type::kBody, theme.text);
    const float height = wrapped_height(pen, width, rule.says);
    // A finger needs more room than one line. The head lends it, unless it has a link of its own.
    const float above = ui.narrow() ? std::max(2.0F, kTouchTarget - height - 8) : 2;
    if (has_other_rules()) y += above;
    if (draws) {
      rule_item(room, rule, {x - 6, y - above, width + 12, above + height + 8}, true);
      draw_wrapped(ui.list(), pen, {x, y}, width, rule.says);
    }
    y += height + 8;
  }

  void decision() {
    for (const lab::Explanation::Line& line : lit->words.lines) condition(line);
    y += 3;
    const bool is_wrong = lit->words.against_rule;
    paragraph(ui.semibold(type::kBody, is_wrong ? theme.bad : theme.text),
              Words(!is_wrong                                    ? ""
                    : cluster_of_rules(room.frame).changed_rules ? "By the changed rule: "
                                                                 : "Against the rule: ") +
                  lit->words.outcome,
              "rules.outcome");
  }

  void remarks() {
    if (view.silent == rule.rule && view.chosen == rule.rule) {
      paragraph(ui.medium(type::kBody, theme.warning),
                Words("This rule will not fire soon. ") + rule.provoke, "rules.provoke");
    }
    // The section's heading may have scrolled away.
    Words place = Words(lab::section_of(rule.rule).title) + ", " + rule.source;
    if (const std::string more = lab::remarks_on(rule); !more.empty()) place.append(". ").append(more);
    paragraph(ui.regular(type::kSmall, theme.muted), place, "rules.place");
  }

  void switched_off(const lab::RuleSwitch& one) {
    const char* bug = raft::describe(one.bug);
    paragraph(ui.medium(type::kBody, theme.bad), Words("Switched off. Instead: ") + one.label + ".",
              "rules.off");
    const float height = ui.narrow() ? kTouchTarget : 28;
    Rect row{x, y, width, height};
    y += height + 6;
    if (!draws) return;
    if (ui.button(row.cut_left(width * 0.54F - 3),
                  {Words("rules.breaks.") + bug, "Show what breaks",
                   "Open a short run with and without this rule, side by side.", "", Icon::None,
                   Button::Style::Primary}))
      steer(cmd::ShowCounterexample{one.bug});
    if (ui.button(row.cut_right(width * 0.46F - 3), {Words("rules.on.") + bug, "Switch on again", "", ""}))
      steer(cmd::ToggleBug{one.bug});
  }

  void switch_choice(const lab::RuleSwitch& one) {
    const Pen pen = ui.regular(type::kBody, theme.text);
    const float words = wrapped_height(pen, width - 20, one.label);
    const Rect area{x, y, width, std::max(target, words + 12)};
    y += area.h + 4;
    if (!draws) return;
    const Item it = ui.item(Words("rules.off.") + raft::describe(one.bug), area);
    ui.call(Words("Switch off: ") + one.label);
    fill(ui.list(), area, ink(it.hovered ? theme.hover : theme.panel), kCorner);
    outline(ui.list(), area, ink(theme.line), kCorner);
    draw_wrapped(ui.list(), pen, {x + 10, area.center().y - words / 2}, width - 20, one.label);
    if (!it.clicked) return;
    view.lists_switches = false;
    steer(cmd::ToggleBug{one.bug});
  }

  // A phone's card fills the panel, so the panel's own button has scrolled away.
  void change_link() {
    constexpr float kAfterSource = 90;
    constexpr float kThreeLinks = 312;
    if (width < kThreeLinks || !can_change_rules(room)) return;
    const CardColumn rest{room, draws, x + kAfterSource, width - kAfterSource, y};
    if (rest.link("rules.card.change", kChangeRuleLabel, kChangeRuleTip, Align::Left))
      begin_changing_rule(room);
  }

  void foot() {
    const auto switches =
        room.frame.editable ? lab::switches_of(rule.rule) : std::span<const lab::RuleSwitch>();
    const auto is_off = [&](const lab::RuleSwitch& one) {
      return room.frame.cluster->bugs.contains(one.bug);
    };
    for (const lab::RuleSwitch& one : switches) {
      if (is_off(one)) switched_off(one);
    }
    // An exported image has no controls.
    if (!ui.kept<Pointing>().is_interactive()) return;
    const bool lists = view.lists_switches && view.chosen == rule.rule;
    if (link("rules.source", "Source code", "Show this rule in the Code tab.", Align::Left))
      steer(cmd::ShowCode{rule.name});
    if (ui.narrow()) change_link();
    const bool has_one = switches.size() == 1;
    if (!std::ranges::all_of(switches, is_off) &&
        link("rules.switch", has_one ? "Switch this rule off" : "Switch this rule off …",
             has_one ? switches.front().label : "There are several ways to break it.", Align::Right)) {
      view.choose(rule.rule);
      view.lists_switches = !has_one && !lists;
      if (has_one) steer(cmd::ToggleBug{switches.front().bug});
    }
    y += target;
    for (const lab::RuleSwitch& one : switches) {
      if (lists && !is_off(one)) switch_choice(one);
    }
    if (lists) y += 4;
  }
};

}  // namespace

const sim::WorldConfig& cluster_of_rules(const Frame& frame) {
  if (frame.cluster_now) return *frame.cluster_now;
  return frame.cluster ? *frame.cluster : lab::paper_cluster();
}

bool is_switched_off(const Frame& frame, raft::Rule rule) {
  const auto switches = lab::switches_of(rule);
  return frame.editable && std::ranges::any_of(switches, [&](const lab::RuleSwitch& one) {
           return frame.cluster->bugs.contains(one.bug);
         });
}

Item rule_item(const DockRoom& room, const lab::RuleText& rule, const Rect& area, bool runs) {
  const Item it = room.ui.item(Words("rule.") + rule.name, area);
  room.ui.call(rule.says);
  runs = runs && room.frame.editable;
  room.ui.tooltip(runs ? "Run until this rule next fires." : "");
  if (!it.clicked) return it;
  room.selection.rulebook.choose(rule.rule);
  if (runs) room.commands.steer(cmd::RunToRule{rule.rule});
  return it;
}

float draw_rule_card(const DockRoom& room, raft::Rule rule, const Rect& box) {
  const Theme& theme = room.ui.theme();
  const LitRule* lit = room.frame.rules ? room.frame.rules->find(rule) : nullptr;
  const Rgb tone = is_switched_off(room.frame, rule) ? theme.bad
                   : lit != nullptr                  ? theme.accent
                                                     : theme.dim;
  const lab::RuleText text = lab::rule_in_force(rule, cluster_of_rules(room.frame));
  RuleCard card{begin_card(room, box, tone, "rules.card"), text, lit};
  card.head();
  card.sentence();
  if (lit != nullptr) card.decision();
  card.remarks();
  card.foot();
  return card.y + 6 - box.y;
}

}  // namespace raftarium::viz
