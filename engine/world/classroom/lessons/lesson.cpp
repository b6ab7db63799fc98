#include "classroom/lessons/lesson.h"

#include <algorithm>
#include <utility>

#include "base/strings.h"
#include "base/text.h"
#include "classroom/lessons/lesson_fields.h"
#include "classroom/lessons/lesson_text.h"
#include "lab/scenario/rollout.h"
#include "lab/scenario/scenario_parts.h"
#include "lab/scenario/settings.h"

namespace raftarium::lab {
namespace {

constexpr std::size_t kMaxButton = 60;
constexpr std::size_t kMaxActs = 20;
constexpr std::size_t kMaxHints = 3;
constexpr std::size_t kMaxAnswers = 5;
constexpr std::size_t kMaxStops = 5;
constexpr std::size_t kMaxLine = 160;

void read_act_of_step(json::FieldReader& reader, const json::Json& action, const std::string& path,
                      const Servers& servers, LessonStep& step) {
  if (const auto command = read_untimed(reader, action, path, servers)) step.acts.push_back(*command);
}

void read_answers(json::FieldReader& reader, const json::Json& root, const Servers& servers,
                  LessonStep& step) {
  step.question = reader.text(root, "", "ask", kMaxWords, false);
  const json::Json* answers = reader.array(root, "", "answers", kMaxAnswers);
  if ((answers == nullptr) != step.question.empty())
    reader.complain("", "expected \"ask\" and \"answers\" together");
  for (std::size_t i = 0; answers != nullptr && i < answers->size(); ++i) {
    const std::string path = json::FieldReader::item("answers", i);
    const json::Json& one = (*answers)[i];
    if (!reader.is_object(one, path, {"says", "if", "why"})) continue;
    const std::string says = reader.text(one, path, "says", kMaxWords, true);
    const std::string why = reader.text(one, path, "why", kMaxWords, true);
    auto holds = read_predicate(reader, one, path, "if", true, servers);
    if (holds) step.answers.push_back({says, why, i, std::move(holds)});
  }
}

void read_points(json::FieldReader& reader, const json::Json& root, const Servers& servers,
                 LessonStep& step) {
  const std::vector<std::string> names = read_words(reader, root, "point", sim::kMaxMembers);
  for (std::size_t i = 0; i < names.size(); ++i) {
    const std::string& name = names[i];
    if (const raft::NodeId node = servers.find(name); node != raft::kNone) {
      step.points.push_back(node);
    } else {
      reader.complain(json::FieldReader::item("point", i),
                      base::text("expected a server, as \"", servers.names.of(raft::NodeId(1)),
                                 "\", got \"", name, '"'));
    }
  }
}

void read_stops(json::FieldReader& reader, const json::Json& root, const Servers& servers,
                LessonStep& step) {
  const json::Json* stops = reader.array(root, "", "stops", kMaxStops);
  if (stops != nullptr && !root.contains("until")) reader.complain("stops", "expected \"until\" too");
  for (std::size_t i = 0; stops != nullptr && i < stops->size(); ++i) {
    const std::string path = json::FieldReader::item("stops", i);
    const json::Json& one = (*stops)[i];
    if (!reader.is_object(one, path, {"when", "say", "title"})) continue;
    const std::string says = reader.text(one, path, "say", kMaxLine, true);
    auto when = read_predicate(reader, one, path, "when", true, servers);
    const std::string title = reader.text(one, path, "title", kMaxButton, false);
    if (when) step.stops.push_back({std::move(*when), says, title});
  }
}

std::vector<std::string> read_screen_parts(json::FieldReader& reader, const json::Json& root,
                                           const char* field) {
  std::vector<std::string> all;
  const json::Json* parts = reader.array(root, "", field, lesson_parts().size());
  for (std::size_t i = 0; parts != nullptr && i < parts->size(); ++i) {
    const auto which = reader.choice((*parts)[i], json::FieldReader::item(field, i), lesson_parts());
    if (which) all.push_back(lesson_parts()[*which]);
  }
  return all;
}

std::vector<std::string> read_step_settings(json::FieldReader& reader, const json::Json& root) {
  json::Words known;
  for (const SettingInfo& info : setting_infos()) known.push_back(info.name);
  std::vector<std::string> all;
  const json::Json* names = reader.array(root, "", "settings", kMaxNamedSettings);
  for (std::size_t i = 0; names != nullptr && i < names->size(); ++i) {
    if (const auto which = reader.choice((*names)[i], json::FieldReader::item("settings", i), known))
      all.push_back(known[*which]);
  }
  return all;
}

// The value is checked when the step is played, because it has to suit the cluster.
void read_comparison(json::FieldReader& reader, const json::Json& root, LessonStep& step) {
  step.compares = reader.text(root, "", "compare", kMaxLine, false);
  if (step.compares.empty()) return;
  const std::size_t equals = step.compares.find('=');
  if (equals == std::string::npos || setting_named(step.compares.substr(0, equals)) == nullptr) {
    reader.complain("compare",
                    "expected a setting and its value, as \"pre_vote=true\", got \"" + step.compares + '"');
  }
  if (step.by_hand || !step.answers.empty())
    reader.complain("compare", "expected no \"try\" or \"ask\" in the same step");
}

void read_step(json::FieldReader& reader, const json::Json& root, Servers& servers, LessonStep& step) {
  if (!reader.is_object(root, "",
                        {"open", "button", "do", "try", "until", "show", "hints", "ask", "answers", "point",
                         "hide", "stops", "version", "settings", "compare", "experiment"}))
    return;
  step.opens = reader.text(root, "", "open", 100, false);
  if (!step.opens.empty()) servers = {sim::kMaxMembers};
  if (const auto version = reader.integer(root, "", "version", 1, kScenarioVersion)) {
    step.version = static_cast<int>(*version);
    if (step.opens.empty()) reader.complain("version", "expected \"open\" too");
  }
  step.by_hand = root.contains("try");
  if (step.by_hand && root.contains("do")) reader.complain("try", "expected \"do\" or \"try\", got both");
  const char* acting = step.by_hand ? "try" : "do";
  if (const json::Json* acts = reader.array(root, "", acting, kMaxActs)) {
    for (std::size_t i = 0; i < acts->size(); ++i)
      read_act_of_step(reader, (*acts)[i], json::FieldReader::item(acting, i), servers, step);
  }
  step.until.holds = read_predicate(reader, root, "", "until", step.by_hand, servers);
  step.hints = read_words(reader, root, "hints", kMaxHints);
  read_answers(reader, root, servers, step);
  read_points(reader, root, servers, step);
  step.settings = read_step_settings(reader, root);
  read_comparison(reader, root, step);
  if (const auto found = root.find("experiment"); found != root.end()) {
    step.experiment =
        found->is_object() ? json::dumped(*found) : reader.text(root, "", "experiment", 100, true);
    if (step.by_hand || !step.answers.empty() || !step.compares.empty())
      reader.complain("experiment", R"(expected no "try", "ask" or "compare" in the same step)");
  }
  // Steps that begin with the reader's own action, change of a setting or answer need no button.
  step.button = reader.text(root, "", "button", kMaxButton,
                            !step.by_hand && step.answers.empty() && step.compares.empty());
  read_stops(reader, root, servers, step);
  step.shows = read_screen_parts(reader, root, "show");
  step.hides = read_screen_parts(reader, root, "hide");
}

// Reads one block of a step, and updates `servers` if it opens a scenario. Returns what is wrong with it, or an empty
// text.
std::string read_block(const std::string& file, const std::string& block, Servers& servers,
                       LessonStep& step) {
  if (has_scenario(block)) {
    auto scenario = parse_scenario(file, block);
    if (!scenario) return scenario.error().message;
    servers = scenario->cluster.names.empty() ? Servers{sim::kMaxMembers}
                                              : Servers{most_servers(*scenario), scenario->cluster.names};
    step.scenario = std::move(*scenario);
    return {};
  }
  auto text = json::JsonText::read(file, block);
  if (!text) return text.error().message;
  json::FieldReader reader(*text);
  read_step(reader, text->root(), servers, step);
  return reader.complaints() > 0 ? reader.error().message : std::string();
}

// Not an error, because lessons of the third release have no version, and must keep their runs.
std::string missing_version(const LessonStep& step) {
  return base::text(R"(add "version": )", kScenarioVersion,
                    R"( beside "open". Without it, this step plays a former ")", step.opens,
                    "\" on an old engine with known bugs");
}

std::string name_of_lesson(std::string_view file) {
  const std::size_t slash = file.find_last_of("/\\");
  if (slash != std::string_view::npos) file.remove_prefix(slash + 1);
  return std::string(file.substr(0, file.find_last_of('.')));
}

// The gallery shows one plain paragraph. The rest of the introduction goes on the first card.
void divide_introduction(Lesson& lesson) {
  if (lesson.text.empty()) return;
  const Paragraph& first = lesson.text.front();
  const bool is_plain =
      !first.item && first.columns == 0 &&
      std::ranges::all_of(first.phrases, [](const Phrase& one) { return one.url.empty(); });
  std::vector<Paragraph>& card = lesson.steps.front().text;
  card.insert(card.begin(), lesson.text.begin() + (is_plain ? 1 : 0), lesson.text.end());
  lesson.text.resize(1);
}

}  // namespace

Paragraph paragraph(std::string text, Phrase::Face face) {
  Paragraph all;
  all.phrases.push_back({std::move(text), face});
  return all;
}

const std::vector<std::string>& lesson_parts() {
  static const std::vector<std::string> kParts = {"story",   "server",  "properties", "timeline",
                                                  "logs",    "clients", "space_time", "disk",
                                                  "metrics", "signs",   "votes",      "values"};
  return kParts;
}

base::Result<Lesson> parse_lesson(const std::string& file, std::string_view markdown) {
  auto read = read_lesson_text(file, markdown);
  if (!read) return read.error();
  Lesson lesson;
  lesson.name = name_of_lesson(file);
  lesson.title = std::move(read->title);
  lesson.text = std::move(read->text);
  lesson.warnings = std::move(read->warnings);
  std::string wrong;
  const auto complain = [&](const std::string& what) { wrong += (wrong.empty() ? "" : "\n") + what; };
  const auto place_of = [&](const Block& block) { return base::text(file, ':', block.line, ":1: "); };
  if (lesson.title.empty()) complain(file + ":1:1: expected a title, as \"# Why a majority\"");
  if (read->sections.empty()) complain(file + ":1:1: expected steps, each under a heading \"## ...\"");
  if (read->sections.size() > kMaxLessonSteps)
    return base::Error{file + ":1:1: expected at most " + std::to_string(kMaxLessonSteps) + " steps, got " +
                       std::to_string(read->sections.size())};
  Servers servers{sim::kMaxMembers};  // of the scenario that is open
  for (LessonSection& section : read->sections) {
    LessonStep step;
    step.title = std::move(section.title);
    step.text = std::move(section.text);
    step.button = "Next";
    bool told = false;
    // The scenario is read first, because the other block may use its names.
    if (section.blocks.size() > 1 && has_scenario(read->only(section.blocks[1])))
      std::swap(section.blocks[0], section.blocks[1]);
    for (const Block& block : section.blocks) {
      const std::string text = read->only(block);
      const bool scenario = has_scenario(text);
      if (scenario ? step.scenario.has_value() : std::exchange(told, true)) {
        complain(place_of(block) + "the step \"" + step.title +
                 "\" has two blocks of one kind; a new step begins with ##");
        break;
      }
      const std::string what = base::trimmed(text).empty()
                                   ? place_of(block) + "expected JSON in the lines below this fence"
                                   : read_block(file, text, servers, step);
      if (!scenario && !step.opens.empty() && !step.version)
        lesson.warnings.push_back(base::text(file, ':', block.line, ": ", missing_version(step)));
      if (what.empty()) continue;
      complain(read->is_closed(block)
                   ? what
                   : base::text(place_of(block), "the block of line ", block.line,
                                " is not closed; repeat its fence on a line of its own, below the JSON"));
    }
    if (step.scenario && !step.opens.empty())
      complain(place_of(section.blocks.back()) + "the step \"" + step.title +
               "\" opens a scenario and brings one");
    lesson.steps.push_back(std::move(step));
  }
  if (!wrong.empty()) return base::Error{wrong};
  divide_introduction(lesson);
  return lesson;
}

}  // namespace raftarium::lab
