#include "viz/app/activities/decision_card.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/text.h"
#include "lab/telling/rulebook.h"
#include "viz/actions/library.h"

namespace raftarium::viz {
namespace {

using classroom::DecisionPoint;

Card::Facts own_state(const raft::Status& state) {
  static constexpr std::array kRoles{"follower", "candidate", "leader", "pre-candidate"};
  return {"Your state",
          {{"role", kRoles.at(static_cast<std::size_t>(state.soft_state.role))},
           {"currentTerm", base::text(state.hard_state.term)}}};
}

std::string name_or_none(raft::NodeId server, const sim::Names& names) {
  return server == raft::kNone ? "none" : names.of(server);
}

void describe_vote_request(const DecisionPoint& point, const sim::Names& names, Card& card) {
  const raft::Message& message = point.message;
  card.title += " asks for your vote.";
  card.facts[0].title = "RequestVote";
  card.facts[0].rows.insert(card.facts[0].rows.end(), {{"candidateId", names.of(message.from)},
                                                       {"lastLogIndex", base::text(message.index)},
                                                       {"lastLogTerm", base::text(message.log_term)}});
  card.facts[1].rows.insert(card.facts[1].rows.end(),
                            {{"votedFor", name_or_none(point.before.hard_state.vote, names)},
                             {"last index", base::text(point.before.last_index)},
                             {"last term", base::text(point.before.last_term)}});
}

void describe_vote_reply(const DecisionPoint& point, const sim::Names& names, Card& card) {
  card.title += point.message.reject ? " rejects your vote request." : " grants you its vote.";
  card.facts[0].title = "RequestVote reply";
  card.facts[0].rows.emplace_back("voteGranted", point.message.reject ? "false" : "true");
  if (point.before.soft_state.role != raft::Role::Candidate) return;
  card.facts[1].rows.emplace_back("servers", base::text(point.before.conf_state.voters.size()));
  card.facts[1].rows.emplace_back("votes so far", base::text(point.before.votes_granted.size()));
  Card::Facts voters{"votes from", {}};
  for (const raft::NodeId voter : point.before.votes_granted)
    voters.rows.emplace_back("", voter == point.before.id ? "you" : names.of(voter));
  if (point.before.votes_granted.size() > 1) card.facts.push_back(std::move(voters));
}

void describe_append(const DecisionPoint& point, const sim::Names& /*names*/, Card& card) {
  const raft::Message& message = point.message;
  card.title += message.entries.empty() ? " sends a heartbeat." : " sends entries.";
  card.facts[0].title = "AppendEntries";
  card.facts[0].rows.insert(card.facts[0].rows.end(), {{"prevLogIndex", base::text(message.index)},
                                                       {"prevLogTerm", base::text(message.log_term)},
                                                       {"entries", base::text(message.entries.size())},
                                                       {"leaderCommit", base::text(message.commit)}});
  card.facts[1].rows.insert(card.facts[1].rows.end(),
                            {{"commitIndex", base::text(point.before.hard_state.commit)},
                             {"last index", base::text(point.before.last_index)}});
  Card::Log sent{"Entries", message.index + 1, {}};
  for (const raft::Entry& entry : message.entries) {
    sent.goes_on = entry.index >= point.first_shown + classroom::kShownEntries;
    if (sent.goes_on) break;
    sent.terms.push_back(entry.term);
  }
  if (!sent.terms.empty()) card.logs.push_back(std::move(sent));
}

// Figure 2's reply has no index. The leader remembers its request instead.
void describe_append_reply(const DecisionPoint& point, const sim::Names& names, Card& card) {
  const raft::Message& message = point.message;
  card.title += message.reject ? " rejects your request." : " accepts your request.";
  card.facts[0].title = "AppendEntries reply";
  card.facts[0].rows.emplace_back("success", message.reject ? "false" : "true");
  if (!message.index.is_zero())
    card.facts[0].rows.emplace_back(message.reject ? "at prevLogIndex" : "through index",
                                    base::text(message.index));
  if (point.before.soft_state.role != raft::Role::Leader) return;
  card.facts[1].rows.emplace_back("commitIndex", base::text(point.before.hard_state.commit));
  Card::Facts matches{"matchIndex", {}};
  for (const raft::ProgressView& peer : point.before.progress) {
    if (peer.id == message.from && message.reject)
      card.facts[1].rows.emplace_back("nextIndex", base::text(peer.next));
    if (peer.id != point.before.id && !peer.is_learner)
      matches.rows.emplace_back(names.of(peer.id), base::text(peer.match));
  }
  if (message.reject) return;
  card.facts[1].rows.emplace_back("servers", base::text(point.before.conf_state.voters.size()));
  card.facts.push_back(std::move(matches));
}

std::string title_of_lesson(const std::string& name) {
  static const std::vector<ScenarioInfo> kAll = library();
  const auto found = std::ranges::find_if(kAll, [&](const ScenarioInfo& info) {
    return info.kind == ScenarioInfo::Kind::Lesson && info.name == name;
  });
  return found == kAll.end() ? name : found->title;
}

}  // namespace

Card state_card(const sim::World& world, raft::NodeId player) {
  const member::Member& member = world.member(player);
  const raft::Status state = member.status();
  Card card;
  card.shape = Card::Shape::Game;
  card.title = "You are " + world.name(player) + '.';
  Card::Facts& facts = card.facts.emplace_back(own_state(state));
  if (!member.running()) facts.rows.front().second = "crashed";
  facts.rows.emplace_back("votedFor", name_or_none(state.hard_state.vote, world.config().names));
  facts.rows.emplace_back("commitIndex", base::text(state.hard_state.commit));
  const std::uint64_t before =
      std::max(state.last_index.value(), classroom::kShownEntries) - classroom::kShownEntries;
  Card::Log log{
      "Your log", std::max(state.first_index, raft::Index(before + 1)), {}, state.hard_state.commit};
  for (raft::Index index = log.first; index <= state.last_index; ++index)
    log.terms.push_back(member.running() ? member.node().term_of(index).term
                                         : member.storage().term(index).term);
  card.logs.push_back(std::move(log));
  return card;
}

Card decision_card(const DecisionPoint& point, const sim::Choice& choice, const sim::Names& names) {
  static constexpr std::array kDescribe{describe_vote_request, describe_vote_reply, describe_append,
                                        describe_append_reply};
  Card card;
  card.shape = Card::Shape::Game;
  card.title = names.of(point.message.from);
  card.facts = {{"", {{"term", base::text(point.message.term)}}}, own_state(point.before)};
  card.logs.push_back({"Your log", point.first_shown, point.log, point.before.hard_state.commit,
                       point.first_shown + point.log.size() <= point.before.last_index});
  kDescribe.at(static_cast<std::size_t>(point.kind))(point, names, card);
  for (const classroom::Prompt& prompt : point.prompts) {
    const bool applies = classroom::applies(point, prompt, choice);
    card.questions.push_back({prompt.label, card.choices.size(), prompt.options.size(), applies});
    for (const classroom::Prompt::Option& option : prompt.options) {
      const bool is_chosen = applies && choice.*prompt.field == option.value;
      card.choices.push_back(
          {is_chosen ? Card::Choice::Mark::Chosen : Card::Choice::Mark::None, option.label});
    }
  }
  return card;
}

void add_verdict(const DecisionPoint& point, const sim::Choice& choice, const sim::WorldConfig& cluster,
                 Card& card) {
  using Mark = Card::Choice::Mark;
  for (std::size_t i = 0; i < point.prompts.size(); ++i) {
    const classroom::Prompt& prompt = point.prompts[i];
    Card::Question& question = card.questions[i];
    question.applies = classroom::applies(point, prompt, point.right);
    for (std::size_t k = 0; k < question.count; ++k) {
      Mark& mark = card.choices[question.first + k].mark;
      mark = !question.applies                                      ? Mark::None
             : prompt.options[k].value == point.right.*prompt.field ? Mark::Right
             : mark == Mark::Chosen                                 ? Mark::Wrong
                                                                    : Mark::None;
    }
  }
  const classroom::Prompt* mistake = classroom::first_mistake(point, choice);
  const bool has_answered = choice != sim::Choice{};
  const classroom::Prompt& told =
      mistake != nullptr && has_answered ? *mistake : classroom::main_prompt(point);
  const lab::RuleText rule = lab::rule_in_force(classroom::rule_of(told.situation), cluster);
  card.is_good = mistake == nullptr || !has_answered;
  card.finding = mistake == nullptr ? "Right." : told.instead;
  card.verdict = told.because;
  for (std::size_t i = 0; !has_answered && i < point.prompts.size(); ++i) {
    if (card.questions[i].applies && &point.prompts[i] != &told)
      card.verdict += ' ' + point.prompts[i].instead;
  }
  card.rule = base::text("The rule (", rule.source, "): ", rule.says);
}

sim::Choice with_answer(const DecisionPoint& point, sim::Choice choice, std::size_t index) {
  for (const classroom::Prompt& prompt : point.prompts) {
    if (index < prompt.options.size()) {
      if (classroom::applies(point, prompt, choice)) choice.*prompt.field = prompt.options[index].value;
      break;
    }
    index -= prompt.options.size();
  }
  return choice;
}

std::size_t right_decisions(const std::vector<classroom::PlayedPoint>& played) {
  return static_cast<std::size_t>(std::ranges::count_if(played, [](const classroom::PlayedPoint& one) {
    return classroom::first_mistake(one.point, one.choice) == nullptr;
  }));
}

Card summary_card(const std::vector<classroom::PlayedPoint>& played) {
  Card card;
  card.title = base::text(right_decisions(played), " of ", played.size(), " decisions right");
  for (const classroom::MissedRule* rule : classroom::missed_rules(played)) {
    card.choices.push_back(
        {Card::Choice::Mark::Wrong, base::text(rule->name, ". Lesson: ", title_of_lesson(rule->lesson))});
  }
  if (!card.choices.empty())
    card.text.push_back(
        lab::paragraph("These are the rules that you missed. Each opens the lesson that teaches it."));
  return card;
}

}  // namespace raftarium::viz
