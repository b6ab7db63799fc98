#include "viz/frame/lit_rules.h"

#include <algorithm>
#include <array>
#include <optional>
#include <span>
#include <utility>

#include "lab/scenario/changeable_rules.h"
#include "lab/timeline/decisions.h"

namespace raftarium::viz {
namespace {

// After a seek, a decision that tells something is preferred to a newer routine one for this long.
constexpr std::int64_t kTellingUs = 1'000'000;

// Keeps the most telling decision of each rule. A mistake tells more than anything else.
void add_decision(const raft::Decision& decision, const sim::WorldConfig& cluster, LitRules& lit) {
  if (decision.ruling) return;
  LitRule one{decision.rule, lab::rule_text(decision.rule).name, decision.node, lab::weight_of(decision),
              lab::explain(decision, cluster)};
  const auto rank = [](const LitRule& rule) { return std::pair(rule.words.against_rule, rule.weight); };
  std::size_t at = 0;
  while (at < lit.rules.size() && lit.rules[at].rule != one.rule) ++at;
  if (at == lit.rules.size()) {
    lit.rules.push_back(std::move(one));
  } else if (rank(one) >= rank(lit.rules[at])) {
    lit.rules[at] = std::move(one);
  }
  if (rank(lit.rules[at]) >= rank(lit.rules[lit.telling])) lit.telling = at;
}

// How long rules stay lit while the cluster plays. A more telling step cuts in early, and a routine one waits.
std::int64_t wait_us(lab::RuleWeight shown, lab::RuleWeight next, std::int64_t hold_us) {
  return next > shown ? hold_us / 3 : next == lab::RuleWeight::Routine ? hold_us * 4 : hold_us;
}

std::shared_ptr<const LitRules> light_rules(const lab::Timeline& timeline, const RulesLooking& looking,
                                            std::shared_ptr<const LitRules> before) {
  const sim::World& world = timeline.world();
  const std::int64_t now_us = world.now_us();
  const bool plays = looking.hold_us > 0;
  if (before && plays && looking.frozen) return before;
  LitRules lit;
  lit.server = looking.server;
  lit.time_us = lit.lit_us = now_us;
  if (looking.message != 0) {
    lit.message = looking.message;
    for (const raft::Decision& decision : lab::decisions_on_arrival(world, looking.message))
      add_decision(decision, world.config(), lit);
    return std::make_shared<const LitRules>(std::move(lit));
  }
  if (before && (before->rules.empty() || before->message != 0 || before->server != looking.server))
    before.reset();

  const bool is_at_event = !world.events().empty() && world.events().back().time_us == now_us;
  const std::int64_t recent_us = now_us - (plays && before ? 2 * looking.hold_us : kTellingUs);
  const std::span<const lab::TimedDecision> all = timeline.decisions();
  const auto is_selected = [&](const lab::TimedDecision& one) {
    return looking.server == raft::kNone || one.decision.node == looking.server;
  };
  const auto counts = [&](const lab::TimedDecision& one) {
    const std::optional<raft::Ruling>& ruling = one.decision.ruling;
    return is_selected(one) && (!ruling || (looking.with_rulings && ruling->differs()));
  };
  const lab::TimedDecision* newest = nullptr;
  const lab::TimedDecision* best = nullptr;
  lab::RuleWeight weight = lab::RuleWeight::Routine;
  for (const lab::TimedDecision& one : all) {
    if (!counts(one) || (before && one.step < before->step)) continue;
    newest = &one;
    const lab::RuleWeight own =
        one.decision.ruling ? lab::RuleWeight::Decisive : lab::weight_of(one.decision);
    if (own == lab::RuleWeight::Routine || one.time_us < recent_us) continue;
    if (before && (one.step == before->step || own < weight)) continue;
    best = &one;
    weight = own;
  }
  if (newest == nullptr) return before ? before : std::make_shared<const LitRules>(std::move(lit));
  const bool has_stepped = !plays && (is_at_event || newest->time_us == now_us);
  if (before && !has_stepped) {
    // Pausing keeps the rule that the user has paused to read.
    const lab::RuleWeight shown = before->rules[before->telling].weight;
    if (!plays || newest->step == before->step ||
        now_us - before->lit_us < wait_us(shown, weight, looking.hold_us))
      return before;
  }
  if (best == nullptr || has_stepped || (!plays && looking.server != raft::kNone)) best = newest;
  if (has_stepped && newest->event < world.moments()) lit.undecided_event = world.moments();
  lit.step = best->step;
  lit.time_us = best->time_us;
  for (const lab::TimedDecision& one : all) {
    if (one.step != lit.step || !is_selected(one)) continue;
    add_decision(one.decision, world.config(), lit);
    lit.decisions.push_back(one);
  }
  return std::make_shared<const LitRules>(std::move(lit));
}

// For each changed rule its newest answer, but a recent one that departs from the paper's is preferred.
std::vector<LitRuling> recent_rulings(const lab::Timeline& timeline, raft::NodeId server) {
  const sim::World& world = timeline.world();
  std::array<const lab::TimedDecision*, raft::kConditionCount> shown{};
  for (const lab::TimedDecision& one : timeline.decisions()) {
    const std::optional<raft::Ruling>& ruling = one.decision.ruling;
    if (!ruling || (server != raft::kNone && ruling->node != server)) continue;
    const lab::TimedDecision*& before = shown.at(static_cast<std::size_t>(ruling->condition));
    const bool stays = before != nullptr && before->decision.ruling && before->decision.ruling->differs() &&
                       !ruling->differs() && world.now_us() - before->time_us < kTellingUs;
    if (!stays) before = &one;
  }
  std::vector<LitRuling> rulings;
  for (const lab::TimedDecision* one : shown) {
    if (one == nullptr || !one->decision.ruling) continue;
    rulings.push_back(
        {*one->decision.ruling, one->time_us, lab::worked_out(*one->decision.ruling, world.config())});
  }
  return rulings;
}

}  // namespace

const LitRuling* LitRules::find(raft::Condition condition) const {
  for (const LitRuling& one : rulings) {
    if (one.ruling.condition == condition) return &one;
  }
  return nullptr;
}

const LitRule* LitRules::find(raft::Rule rule) const {
  for (const LitRule& one : rules) {
    if (one.rule == rule) return &one;
  }
  return nullptr;
}

void add_lit_rules(const lab::Timeline& timeline, RulesLooking looking,
                   std::shared_ptr<const LitRules> before, Frame& frame) {
  // Once the selected message has arrived, its receiver's real decision is shown.
  if (!std::ranges::contains(frame.messages, looking.message, &MessageView::id)) looking.message = 0;
  frame.rules = light_rules(timeline, looking, std::move(before));
  if (timeline.world().config().changed_rules == nullptr) return;
  LitRules with_rulings = *frame.rules;
  with_rulings.rulings = recent_rulings(timeline, looking.server);
  frame.rules = std::make_shared<const LitRules>(std::move(with_rulings));
}

}  // namespace raftarium::viz
