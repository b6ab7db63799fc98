#include "lab/code/code_page.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <utility>

#include "base/check.h"
#include "base/text.h"
#include "lab/scenario/changeable_rules.h"
#include "lab/telling/rulebook.h"
#include "sim/placeholders.h"

namespace raftarium::lab {
namespace {

constexpr int kRankOfMistake = static_cast<int>(RuleWeight::Decisive) + 1;

const MarkEntry* mark_entry_named(std::string_view name) {
  const std::span<const MarkEntry> entries = mark_entries();
  const auto found = std::ranges::find(entries, name, &MarkEntry::name);
  return found == entries.end() ? nullptr : &*found;
}

std::optional<raft::Bug> bug_with_name(std::string_view name) {
  for (std::size_t i = 0; i < raft::kBugCount; ++i) {
    if (name == describe(static_cast<raft::Bug>(i))) return static_cast<raft::Bug>(i);
  }
  return std::nullopt;
}

// Takes "skip_committed" as well as "SkipCommitted".
std::optional<raft::DialectOption> option_with_name(std::string_view name) {
  std::string key;
  for (const char c : name) {
    if (c >= 'A' && c <= 'Z' && !key.empty()) key += '_';
    key += static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  }
  for (std::size_t i = 0; i < raft::kDialectOptionCount; ++i) {
    if (key == raft::kDialectOptions.at(i).name) return static_cast<raft::DialectOption>(i);
  }
  return std::nullopt;
}

// What the conditions and placeholders of marks.txt refer to: one decision of a step.
struct MarkFacts {
  const sim::WorldConfig& cluster;
  std::span<const TimedDecision> step;
  std::size_t at;
  const BugEffect* effect = nullptr;
  const raft::Decision& decision = step[at].decision;

  std::uint64_t operand(char name) const {
    if (name == 'n') return decision.counted.size();
    if (name == 'v') return decision.voters;
    if (name == 'm') return decision.voters / 2 + 1;
    if (name == 'p') return decision.peer.value();
    return name == 'z' ? 0 : decision.values.at(static_cast<std::size_t>(name - '0')).number;
  }

  // "1>=2". Returns nullopt for a text that is no comparison.
  std::optional<bool> compare(std::string_view text) const {
    if (text.find_first_of("<>=") == std::string_view::npos) return std::nullopt;
    const std::uint64_t left = operand(text.front());
    const std::uint64_t right = operand(text.back());
    if (text[1] == '!') return left != right;
    return text.contains(left < right ? '<' : left > right ? '>' : '=');
  }

  bool is_rule(std::size_t index, std::string_view name) const {
    return index < step.size() && step[index].decision.node == decision.node &&
           !step[index].decision.ruling && name == rule_text(step[index].decision.rule).name;
  }

  bool holds(std::string_view word) const {
    const StepContext& context = step[at].context;
    if (word.starts_with('!')) return !holds(word.substr(1));
    if (const std::optional<bool> result = compare(word)) return *result;
    if (word.starts_with("holds")) return decision.holds.at(static_cast<std::size_t>(word.back() - '0'));
    if (word.starts_with("after_")) return at > 0 && is_rule(at - 1, word.substr(6));
    if (word.starts_with("with_")) {
      std::size_t other = 0;
      while (other < step.size() && !is_rule(other, word.substr(5))) ++other;
      return other < step.size();
    }
    if (word.starts_with("Msg"))
      return word == describe(effect != nullptr ? effect->message_type : context.received);
    if (word == "taken") return decision.taken;
    if (word == "joint") return is_rule(at + 1, "joint_quorum");
    if (const auto option = option_with_name(word)) return cluster.of(decision.node).uses(*option);
    if (word == "hooked") return context.is_hooked;
    if (word == "altered") return context.is_hooked || cluster.bugs.any();
    if (word == "reported") return effect != nullptr;
    if (word == "committed") return context.has_committed;
    if (word == "ignored") return context.ignored != raft::Refusal::None;
    if (word == "expired") return context.ignored == raft::Refusal::StaleTerm && !decision.taken;
    if (word == "beyond_log") return context.ignored == raft::Refusal::CommitBeyondLog;
    const std::optional<raft::Bug> bug = bug_with_name(word);
    CHECK(bug.has_value(), "marks.txt has the unknown condition ", word);
    return cluster.bugs.contains(*bug);
  }

  std::string filled(std::string_view text) const {
    return sim::fill_placeholders(text, [&](std::string_view key) -> std::string {
      if (const std::size_t sign = key.find_first_of("<>=!"); sign != std::string_view::npos) {
        const char left = key[sign - 2];
        const bool result = holds(base::text(left, key.substr(sign, 2), key.back()));
        return base::text(key.substr(0, sign - 2), operand(left), key.substr(sign - 1, key.size() - sign),
                          operand(key.back()), result ? ": true" : ": false");
      }
      if (key == "n" || key == "m" || key == "v") return std::to_string(operand(key[0]));
      return key == "s" ? cluster.names.of(decision.node) : placeholder_value(key, decision, cluster);
    });
  }
};

// Follows the rows of an entry.
struct CodePageWriter {
  const MarkFacts& facts;
  CodePage page;
  std::vector<std::string> unless{};
  const Definition* function = nullptr;  // that the next marks are in; null if its row does not apply

  CodeBlock& block_of(const Definition* source) {
    for (CodeBlock& block : page.blocks) {
      if (block.source == source) return block;
    }
    return page.blocks.emplace_back(CodeBlock{source});
  }

  void add_mark(const MarkRow& row) {
    const std::optional<std::size_t> line = line_with(row.text, *function);
    CodeBlock& block = block_of(function);
    if (!line || (page.rule && page.node == raft::kNone)) return;  // a rule that has not fired has no marks
    const bool decides = row.keyword == "mark";
    for (CodeBlock& each : page.blocks) {
      for (CodeMark& earlier : each.marks) earlier.decides = earlier.decides && !decides;
    }
    block.marks.push_back({*line, facts.filled(row.values), decides});
  }

  void add_rows(std::string_view name) {
    const MarkEntry* entry = mark_entry_named(name);
    CHECK(entry != nullptr, "marks.txt has no entry ", name);
    for (const MarkRow& row : entry->rows) {
      const bool names_functions = row.keyword == "path" || row.keyword == "also";
      if (names_functions) function = nullptr;
      const std::vector<std::string> when = base::words_in(row.when);
      if (!std::ranges::all_of(when, [&](const std::string& word) { return facts.holds(word); })) continue;
      for (const std::string& word : base::words_in(row.text)) {
        if (row.keyword == "unless") unless.push_back(word);
        if (names_functions) function = marked_function(word);
        if (row.keyword == "path" && function != nullptr) page.path.push_back(function);
      }
      if (row.keyword == "also" && function != nullptr) block_of(function);
      if ((row.keyword == "mark" || row.keyword == "then") && function != nullptr) add_mark(row);
      if (row.keyword == "like") add_rows(row.text);
      if (row.keyword == "title" && page.node != raft::kNone) page.title = facts.filled(row.text);
      if (row.keyword == "note") page.note = row.text;
      if (row.keyword == "etcd") page.etcd = row.text;
    }
  }

  CodePage write() {
    add_rows(page.subject);
    for (CodeBlock& block : page.blocks) {
      if (page.node != raft::kNone)
        block.folds = dialect_folds(*block.source, facts.cluster.of(page.node).dialect);
    }
    for (const std::string& name : unless) {
      const ChangeableRule* changeable = changeable_rule_named(name);
      if (changeable != nullptr && !page.condition) page.condition = changeable->condition;
    }
    return page;
  }
};

CodePage page_of_ruling(const MarkFacts& facts, const raft::Ruling& ruling) {
  const ChangeableRule& rule = changeable_rule(ruling.condition);
  const sim::WorldConfig& cluster = facts.cluster;
  const auto words = [&](std::int64_t answer) {
    return rule.is_number ? std::to_string(answer) : answer != 0 ? "true" : "false";
  };
  CodePage page =
      CodePageWriter{
          facts,
          {.subject = rule.name, .rule = rule.rule, .condition = ruling.condition, .node = ruling.node}}
          .write();
  const bool is_chosen = !is_changed(rule, cluster);
  page.rank = ruling.differs() ? kRankOfMistake : -1;
  page.title = base::text(cluster.names.of(ruling.node),
                          is_chosen ? " asks the player: " : " asks your rule: ", rule.label, '.');
  page.instead = is_chosen ? "The player's choice decided"
                           : base::text("Your rule decided: ", expression_in_force(rule, cluster),
                                        ", here ", worked_out(ruling, cluster));
  page.instead += base::text(". The result is ", words(ruling.answer), ruling.differs() ? ", but" : ", and",
                             " the paper's rule gives ", words(ruling.standard), '.');
  page.note = base::text("In the paper: ", rule.standard);
  for (CodeBlock& block : page.blocks) {
    for (CodeMark& mark : block.marks) {
      if (mark.decides) mark.values = (is_chosen ? "the player: " : "your rule: ") + words(ruling.answer);
    }
  }
  return page;
}

CodePage page_of_bug(const MarkFacts& facts, raft::Bug bug, std::string title) {
  return CodePageWriter{facts,
                        {.subject = describe(bug),
                         .title = std::move(title),
                         .instead = base::text("A bug switch decided: ", bug_label(bug), '.'),
                         .node = facts.decision.node,
                         .rank = kRankOfMistake}}
      .write();
}

struct PlacedPage {
  std::size_t at;  // position of its decision in the step
  CodePage page;
};

// Returns nullopt if one of `others` has decided instead, which then gets the decision's rule, rank and position.
std::optional<CodePage> page_of_decision(const MarkFacts& facts, std::vector<PlacedPage>& others) {
  const raft::Decision& decision = facts.decision;
  const RuleText rule = rule_in_force(decision.rule, facts.cluster);
  const Explanation words = explain(decision, facts.cluster);
  const std::string outcome = base::text(facts.cluster.names.of(decision.node), ": ", words.outcome);
  CodePageWriter writer{facts,
                        {.subject = rule.name,
                         .title = outcome,
                         .note = rule.says,
                         .rule = rule.rule,
                         .node = decision.node,
                         .rank = static_cast<int>(lab::weight_of(decision))}};
  CodePage page = writer.write();
  bool is_replaced = false;
  for (auto& [at, other] : others) {
    if (other.node != page.node || !std::ranges::contains(writer.unless, other.subject)) continue;
    if (other.condition && other.etcd.empty()) other.title = outcome;
    other.rank = std::max(other.rank, page.rank);
    other.rule = page.rule;
    other.etcd = page.etcd;
    at = std::min(at, facts.at);
    is_replaced = true;
  }
  if (is_replaced) return std::nullopt;
  if (!words.against_rule) return page;
  // The world does not report a mistake that is harmless so far. If only one switch can have made it, that is the one.
  std::vector<raft::Bug> suspects;
  for (const RuleSwitch& one : switches_of(decision.rule)) {
    if (facts.cluster.bugs.contains(one.bug)) suspects.push_back(one.bug);
  }
  if (suspects.size() != 1) return std::nullopt;
  return page_of_bug(facts, suspects.front(), outcome);
}

}  // namespace

std::vector<CodePage> code_of_step(std::span<const TimedDecision> step, const sim::WorldConfig& cluster) {
  std::vector<PlacedPage> others;
  for (std::size_t at = 0; at < step.size(); ++at) {
    const raft::Decision& decision = step[at].decision;
    // A player is asked every rule, but has a say only in a few.
    if (decision.ruling && (decision.ruling->differs() || cluster.changed_rules != nullptr))
      others.push_back({at, page_of_ruling({cluster, step, at}, *decision.ruling)});
    if (at > 0 && step[at - 1].decision.node == decision.node) continue;
    for (const BugEffect& effect : step[at].context.bugs)
      others.push_back(
          {step.size(), page_of_bug({cluster, step, at, &effect}, effect.bug, effect.sentence)});
  }
  std::vector<CodePage> pages;
  std::vector<std::optional<CodePage>> own(step.size() + 1);
  for (std::size_t at = 0; at < step.size(); ++at) {
    if (!step[at].decision.ruling) own[at] = page_of_decision({cluster, step, at}, others);
  }
  for (std::size_t at = 0; at < own.size(); ++at) {
    for (const PlacedPage& other : others) {
      if (other.at == at) pages.push_back(other.page);
    }
    if (own[at]) pages.push_back(std::move(*own[at]));
  }
  return pages;
}

std::optional<CodePage> code_about(std::string_view subject, const sim::WorldConfig& cluster) {
  CodePage page{.subject = std::string(subject), .title = std::string(subject)};
  const MarkEntry* entry = mark_entry_named(subject);
  if (entry == nullptr || (entry->kind != "topic" && entry->kind != "rule")) {
    for (const Definition& overload : definitions()) {
      if (overload.name == subject) page.blocks.push_back({&overload});
    }
    return page.blocks.empty() ? std::nullopt : std::optional(page);
  }
  page.title = entry->label;
  for (std::size_t i = 0; i < raft::kRuleCount; ++i) {
    const RuleText rule = rule_in_force(static_cast<raft::Rule>(i), cluster);
    if (subject != rule.name) continue;
    page.rule = rule.rule;
    page.title = base::text(section_of(rule.rule).title, ", ", rule.source);
    page.note = rule.says;
  }
  // A rule that has not fired shows the path on which all its conditions hold.
  const std::array usual{TimedDecision{
      {.taken = true, .holds = {true, true}, .values = {0, 1, 2, 3}, .node = raft::NodeId(1)}}};
  return CodePageWriter{{cluster, usual, 0}, page}.write();
}

std::vector<DialectFold> dialect_folds(const Definition& source, raft::Dialect dialect) {
  constexpr std::string_view kUses = "uses(DialectOption::";
  const auto code = [&](std::size_t line) { return without_margins(source.lines.at(line)); };
  // The first line after `line` that is indented by at most `indent`.
  const auto end_of = [&](std::size_t line, std::size_t indent) {
    while (source.lines.at(line + 1).find_first_not_of(' ') > indent) ++line;
    return line + 1;
  };
  std::vector<DialectFold> folds;
  for (std::size_t line = source.head; line < source.lines.size(); ++line) {
    const std::string_view text = code(line);
    const auto has = [&](std::string_view part) { return text.contains(part); };
    if (!text.starts_with("if (") || !has(kUses) || has("||") || has("!(") || text.ends_with("&&"))
      continue;
    const std::string_view rest = text.substr(text.find(kUses) + kUses.size());
    const auto option = option_with_name(rest.substr(0, rest.find(')')));
    if (!option) continue;
    const bool is_on = dialect.has(*option);
    const auto fold = [&](std::size_t from, std::size_t to) { folds.push_back({from, to - from, !is_on}); };
    const std::size_t indent = source.lines[line].find_first_not_of(' ');
    const std::size_t end = end_of(line, indent);
    const bool is_false = is_on == has("!uses(");
    const bool is_true = !is_false && !has("&&");
    if (code(end).starts_with("} else")) {
      if (is_false) fold(line + 1, end);
      if (is_true) fold(end + 1, end_of(end, indent));
    } else if (is_false) {
      std::size_t first = line;
      while (code(first - 1).starts_with("//")) --first;
      fold(first, text.ends_with('{') ? end + 1 : end);
    } else if (is_true && text.ends_with('{') &&
               (code(end - 1) == "continue;" || code(end - 1) == "return;")) {
      fold(end + 1, end_of(end, indent - 1));
    }
  }
  return folds;
}

std::span<const MarkEntry> mark_entries() {
  static const std::vector<MarkEntry> kAll = [] {
    std::vector<MarkEntry> all;
    for (const std::string_view line : embedded_lines("marks.txt")) {
      if (line.empty() || line.starts_with('#')) continue;
      std::string_view rest = without_margins(line);
      const auto field = [&](char end) {
        const std::string_view text = rest.substr(0, rest.find(end));
        rest.remove_prefix(std::min(rest.size(), text.size() + 1));
        return without_margins(text);
      };
      const MarkRow row{field(' '), field('|'), field('|'), field('|')};
      line.starts_with(' ') ? all.back().rows.push_back(row)
                            : all.push_back({row.keyword, row.text, row.when});
    }
    return all;
  }();
  return kAll;
}

const Definition* marked_function(std::string_view name) {
  const Definition* handler = definition_named(base::text("Core::", name));
  return handler != nullptr ? handler : definition_named(name);
}

std::optional<std::size_t> line_with(std::string_view fragment, const Definition& source) {
  std::optional<std::size_t> found;
  for (std::size_t line = source.head; line < source.lines.size(); ++line) {
    if (source.lines[line].find(fragment) >= source.lines[line].find("//")) continue;
    if (found) return std::nullopt;
    found = line;
  }
  return found;
}

}  // namespace raftarium::lab
