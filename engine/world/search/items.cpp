#include "search/items.h"

#include <array>
#include <string_view>

#include "base/encoding.h"
#include "base/strings.h"
#include "base/text.h"
#include "classroom/answers/answers.h"
#include "lab/scenario/settings.h"
#include "lab/telling/glossary.h"
#include "lab/telling/rulebook.h"
#include "search/gallery.h"
#include "search/lists.h"

namespace raftarium::search {
namespace {

// In the order of Kind.
constexpr std::array<KindWords, 9> kKindWords{{{"answer", "Question"},
                                               {"lesson", "Lesson"},
                                               {"scenario", "Scenario"},
                                               {"exercise", "Exercise"},
                                               {"experiment", "Experiment"},
                                               {"rule", "Rule"},
                                               {"term", "Glossary"},
                                               {"setting", "Setting"},
                                               {"command", "Command"}}};

// Rules, terms and settings are shown beside a cluster.
constexpr std::string_view kAnyCluster = "?scenario=new_cluster&paused&";

void add_answers(std::vector<Item>& items) {
  for (const lab::Chapter& chapter : classroom::chapters()) {
    for (const lab::Answer& answer : chapter.answers) {
      items.push_back({Kind::Answer, answer.id, answer.question,
                       answer.lead + ' ' + lab::plain_text(answer.text), "?answer=" + answer.id,
                       answer.phrasings});
    }
  }
  // The story is long, so it is not read before somebody opens it.
  if (!classroom::has_chapters()) return;
  items.push_back({Kind::Answer,
                   "invent-attack",
                   "Can you break Raft?",
                   "Try to lose a write. Then switch off one rule.",
                   "?answer=invent-attack",
                   {"The open board"}});
  items.push_back({Kind::Answer,
                   "invent-copies",
                   "Invent Raft",
                   "Begin with one server, watch it fail, and add one rule at a time.",
                   "?answer=invent-copies",
                   {"Learn Raft from scratch", "A tutorial for beginners"}});
}

// What people search for, and the lessons, scenarios and exercises about it, whose titles do not say so.
struct GalleryTopic {
  const char* title;
  std::string_view names;  // each between two spaces
};
constexpr std::array<GalleryTopic, 6> kGalleryTopics{{
    {"Play freely", " new_cluster "},
    {"two leaders", " elections split_brain leader_without_quorum partial_partition leaders_of_one_term "},
    {"lost writes, data loss",
     " safe_writes disks lost_before_replication figure_8_overwritten lying_sync blank_return "},
    {"slow disks, fsync latency",
     " disks slow_disk slow_disk_blocks slow_disk_beside slow_disk_handed_over "},
    {"leader changes, flapping", " prevote disruptive_returner no_stable_leader slow_disk_blocks "},
    {"duplicates after a retry", " failures retry_without_session retry_with_session retried_write "},
}};

void add_gallery(std::vector<Item>& items) {
  for (const GalleryEntry& entry : gallery_entries()) {
    const char* kind = words_of(entry.kind).name;
    items.push_back({entry.kind,
                     entry.name,
                     entry.title,
                     entry.description,
                     base::text('?', kind, '=', entry.name),
                     {entry.name},
                     base::text("open ", kind, ' ', entry.line, ' ', entry.group, ' ', entry.text)});
    for (const GalleryTopic& topic : kGalleryTopics) {
      if (topic.names.contains(' ' + entry.name + ' ')) items.back().other_titles.emplace_back(topic.title);
    }
  }
}

void add_rules(std::vector<Item>& items) {
  for (std::size_t i = 0; i < raft::kRuleCount; ++i) {
    const lab::RuleText& rule = lab::rule_text(static_cast<raft::Rule>(i));
    const char* section = lab::section_of(rule.rule).title;
    items.push_back({Kind::Rule,
                     rule.name,
                     rule.says,
                     std::string(base::trimmed(base::text(section, ", ", rule.source, ". ", rule.note))),
                     base::text(kAnyCluster, "rule=", rule.name),
                     {},
                     "rule"});
  }
}

void add_terms(std::vector<Item>& items) {
  for (const lab::Term& term : lab::glossary()) {
    items.push_back({Kind::Term, term.word, term.word, base::text(term.says, " (", term.source, ')'),
                     base::text(kAnyCluster, "q=", base::query_encoded(term.word)), term.also, "glossary"});
  }
}

void add_settings(std::vector<Item>& items) {
  for (const lab::SettingInfo& info : lab::setting_infos()) {
    items.push_back({Kind::Setting,
                     info.name,
                     std::string(info.label),
                     std::string(info.help),
                     base::text(kAnyCluster, "setting=", info.name),
                     {info.name},
                     base::text("setting ", info.words, ' ', info.group)});
  }
}

// "play [scenarios](format.md)" gives "play scenarios".
std::string without_links(std::string_view markdown) {
  std::string text;
  while (!markdown.empty()) {
    text += cut_at(markdown, '[');
    text += cut_at(markdown, ']');
    cut_at(markdown, ')');
  }
  return text;
}

// The screen adds what can be done with the open cluster.
void add_commands(std::vector<Item>& items) {
  for (std::string_view rows = embedded_list("commands.md"); !rows.empty();) {
    std::string_view row = cut_at(rows, '\n').substr(1);
    std::string_view names = cut_at(row, '|');
    const std::string purpose = without_links(base::trimmed(cut_at(row, '|')));
    const char* use =
        !names.contains(',') ? "Run it in a terminal to " : "One of the terminal's commands that ";
    while (!names.empty()) {
      const std::string name(base::trimmed(cut_at(names, ','), " `"));
      items.push_back({Kind::Command,
                       name,
                       "./raftarium " + name,
                       base::text(use, purpose, '.'),
                       "manual/commands.html",
                       {name},
                       "command line"});
    }
  }
}

}  // namespace

const KindWords& words_of(Kind kind) { return kKindWords.at(static_cast<std::size_t>(kind)); }

const std::vector<Item>& built_in_items() {
  const auto make = [] {
    std::vector<Item> items;
    for (const auto add : {add_answers, add_gallery, add_rules, add_terms, add_settings, add_commands})
      add(items);
    return items;
  };
  if (!classroom::has_chapters()) {
    static const std::vector<Item> kWithoutAnswers = make();
    return kWithoutAnswers;
  }
  static const std::vector<Item> kItems = make();
  return kItems;
}

}  // namespace raftarium::search
