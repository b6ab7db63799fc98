#include "lab/scenario/chapter.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "base/text.h"
#include "lab/scenario/lesson_fields.h"
#include "lab/scenario/lesson_text.h"
#include "lab/scenario/scenario_parts.h"

namespace raftarium::lab {
namespace {

constexpr std::size_t kMaxAnswerName = 60;
constexpr std::size_t kMaxAnswerList = 50;
const Servers kAnyServers{sim::kMaxMembers};

std::optional<StepPoint> parse_step_point(std::string_view text) {
  const std::size_t end = std::min(text.find_first_of("[.>"), text.size());
  StepPoint point{kAnyServers.find(text.substr(0, end))};
  text.remove_prefix(end);
  if (text.starts_with('>')) point.to = kAnyServers.find(text.substr(1));
  const auto index_after = [&](char sign) {
    std::uint64_t number = 0;
    if (text.starts_with(sign))
      text.remove_prefix(static_cast<std::size_t>(
          std::from_chars(text.data() + 1, text.data() + text.size(), number).ptr - text.data()));
    return raft::Index(number);
  };
  point.is_value = text == ".value";
  point.first = index_after('[');
  point.last = std::max(point.first, index_after('-'));
  const bool is_whole =
      point.is_value || point.to != raft::kNone || text == (point.first.is_zero() ? "" : "]");
  return point.server != raft::kNone && is_whole ? std::optional(point) : std::nullopt;
}

AnswerStep read_answer_step(json::FieldReader& reader, const json::Json& one, const std::string& path) {
  AnswerStep step;
  if (!reader.is_object(one, path, {"until", "server", "rule", "taken", "say", "check", "point"}))
    return step;
  const bool decides = one.contains("server");
  if (decides) step.server = read_member(reader, one["server"], path + ".server", kAnyServers, {});
  step.rule = reader.text(one, path, "rule", kMaxAnswerName, decides);
  step.taken = reader.truth(one, path, "taken");
  if (!decides && (step.taken || !step.rule.empty())) reader.complain(path, R"(expected "server" too)");
  step.until = read_predicate(reader, one, path, "until", !decides, kAnyServers);
  step.says = reader.text(one, path, "say", kMaxWords, true);
  step.holds = read_predicate(reader, one, path, "check", true, kAnyServers);
  step.shows_decision = decides || !one.contains("point");
  for (const std::string& word : read_words(reader, one, "point", kMaxAnswerList)) {
    if (word == "decision") {
      step.shows_decision = true;
    } else if (word == "timer") {
      step.shows_decision = step.shows_timer = true;
    } else if (const auto detail = std::find(kStageDetailNames.begin(), kStageDetailNames.end(), word);
               detail != kStageDetailNames.end()) {
      step.details.add(static_cast<StageDetail>(detail - kStageDetailNames.begin()));
    } else if (const auto point = parse_step_point(word)) {
      step.points.push_back(*point);
    } else {
      reader.complain(
          path + ".point",
          base::text("expected S2, S2[3], S2[3-5], S2.value, S2>S1, decision, timer or a detail, got \"",
                     word, '"'));
    }
  }
  return step;
}

void add_answer_steps(json::FieldReader& reader, const json::Json& object, const std::string& path,
                      std::vector<AnswerStep>& steps) {
  const json::Json* list = reader.array(object, path, "steps", kMaxAnswerSteps - steps.size());
  if (list == nullptr || list->empty()) return reader.complain(path, R"(expected a list of "steps")");
  const std::string field = path.empty() ? "steps" : path + ".steps";
  for (std::size_t i = 0; i < list->size(); ++i)
    steps.push_back(read_answer_step(reader, (*list)[i], json::FieldReader::item(field, i)));
}

std::vector<sim::Command> read_answer_actions(json::FieldReader& reader, const json::Json& object,
                                              const std::string& path) {
  std::vector<sim::Command> commands;
  const json::Json* list = reader.array(object, path, "do", kMaxAnswerList);
  const std::string field = path.empty() ? "do" : path + ".do";
  for (std::size_t i = 0; list != nullptr && i < list->size(); ++i) {
    if (const auto command =
            read_untimed(reader, (*list)[i], json::FieldReader::item(field, i), kAnyServers))
      commands.push_back(*command);
  }
  return commands;
}

AnswerVariant read_answer_variant(json::FieldReader& reader, const json::Json& one, const std::string& path,
                                  const AnswerVariant& usual) {
  AnswerVariant variant{"off", reader.text(one, path, "set", kMaxWords, !one.contains("do"))};
  variant.acts = one.contains("do") ? read_answer_actions(reader, one, path) : usual.acts;
  variant.shared =
      static_cast<std::size_t>(reader.integer(one, path, "same", 0, kMaxAnswerSteps - 1).value_or(0));
  if (variant.shared > usual.steps.size())
    reader.complain(path + ".same", "expected at most the number of steps");
  variant.harms = reader.truth(one, path, "harm").value_or(false);
  variant.steps = usual.steps;
  variant.steps.resize(variant.shared);
  add_answer_steps(reader, one, path, variant.steps);
  return variant;
}

void read_answer_slider(json::FieldReader& reader, const json::Json& slider, AnswerRunSpec& run) {
  constexpr std::size_t kMaxPositions = 5;
  const AnswerVariant usual = std::exchange(run.variants, {}).front();
  run.has_slider = true;
  std::size_t unchanged = 0;
  const json::Json* positions = reader.array(slider, "slider", "positions", kMaxPositions);
  for (std::size_t i = 0; positions != nullptr && i < positions->size(); ++i) {
    const json::Json& one = (*positions)[i];
    const std::string path = json::FieldReader::item("slider.positions", i);
    if (!reader.is_object(one, path, {"value", "set", "do", "same", "harm", "steps"})) continue;
    const bool is_usual = one.size() == 1;
    if (is_usual && ++unchanged == 1) run.usual = i;
    run.variants.push_back(is_usual ? usual : read_answer_variant(reader, one, path, usual));
    run.variants.back().name = reader.text(one, path, "value", kMaxAnswerName, true);
  }
  if (unchanged != 1 || run.variants.size() < 2)
    reader.complain("slider", R"(expected several "positions", of which one has only its "value")");
}

StageDetails read_stage_details(json::FieldReader& reader, const json::Json& root) {
  const json::Words names(kStageDetailNames.begin(), kStageDetailNames.end());
  StageDetails details;
  const json::Json* list = reader.array(root, "", "details", names.size());
  for (std::size_t i = 0; list != nullptr && i < list->size(); ++i) {
    if (const auto which = reader.choice((*list)[i], json::FieldReader::item("details", i), names))
      details.add(static_cast<StageDetail>(*which));
  }
  return details;
}

void read_answer_run(json::FieldReader& reader, const json::Json& root, AnswerRunSpec& run) {
  run.opens = reader.text(root, "", "open", kMaxAnswerName, !run.scenario);
  if (run.scenario && !run.opens.empty()) reader.complain("open", "expected no scenario block too");
  run.from_us = reader.time(root, "", "from", kMaxDurationUs).value_or(0);
  const auto word = [&](const char* field, const json::Words& words) {
    const auto which = root.contains(field) ? reader.choice(root[field], field, words) : std::nullopt;
    return which ? words[*which] : std::string();
  };
  run.has_rows = word("stage", {"ring", "rows"}) == "rows";
  run.shows = word("show", {"space_time", "disk", "clients", "metrics"});
  run.details = read_stage_details(reader, root);
  run.variants.push_back({.name = "on", .acts = read_answer_actions(reader, root, "")});
  add_answer_steps(reader, root, "", run.variants.front().steps);

  const bool slides = root.contains("slider");
  const char* field = slides ? "slider" : "switch";
  if (slides && root.contains("switch")) reader.complain("switch", R"(expected no "slider" too)");
  const json::Words fields = slides ? json::Words{"label", "positions"}
                                    : json::Words{"label", "set", "do", "same", "harm", "steps"};
  if (!root.contains(field) || !reader.is_object(root[field], field, fields)) return;
  run.control = reader.text(root[field], field, "label", kMaxAnswerName, true);
  if (slides) return read_answer_slider(reader, root[field], run);
  run.variants.push_back(read_answer_variant(reader, root[field], field, run.variants.front()));
}

void read_answer_fields(json::FieldReader& reader, const json::Json& root, Answer& answer) {
  json::Words fields{"id",      "formerly", "moved_from", "source", "also",
                     "related", "explains", "rule",       "code"};
  if (root.contains("open") && !answer.run) answer.run.emplace();
  if (answer.run)
    fields.insert(fields.end(),
                  {"open", "from", "do", "stage", "show", "details", "steps", "switch", "slider"});
  if (!reader.is_object(root, "", fields)) return;
  answer.id = reader.text(root, "", "id", kMaxAnswerName, true);
  if (answer.id.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") != std::string::npos)
    reader.complain("id", "expected small letters, digits and dashes, got \"" + answer.id + '"');
  answer.former_ids = read_words(reader, root, "formerly", kMaxAnswerList);
  answer.former_chapter = reader.text(root, "", "moved_from", kMaxAnswerName, false);
  answer.source = reader.text(root, "", "source", kMaxWords, true);
  answer.phrasings = read_words(reader, root, "also", kMaxAnswerList);
  answer.related = read_words(reader, root, "related", kMaxAnswerList);
  answer.explains = read_words(reader, root, "explains", kMaxAnswerList);
  answer.rule = reader.text(root, "", "rule", kMaxAnswerName, false);
  answer.code = reader.text(root, "", "code", kMaxAnswerName, false);
  if (answer.code.empty()) answer.code = answer.rule;
  if (answer.run) read_answer_run(reader, root, *answer.run);
}

base::Result<Answer> read_answer(const std::string& file, const LessonText& text, LessonSection section) {
  Answer answer;
  answer.question = std::move(section.title);
  answer.text = std::move(section.text);
  const auto refused = [&](const char* expected) {
    return base::Error{base::text(file, ": \"", answer.question, "\": expected ", expected)};
  };
  if (answer.text.empty() || answer.text.front().phrases.size() != 1 ||
      answer.text.front().phrases.front().face != Phrase::Face::Strong)
    return refused("the short answer first, as a bold paragraph");
  answer.lead = answer.text.front().phrases.front().text;
  answer.text.erase(answer.text.begin());
  if (section.blocks.empty() || section.blocks.size() > 2)
    return refused("a block of fields, perhaps after a scenario");
  if (section.blocks.size() == 2) {
    auto scenario = parse_scenario(file, text.only(section.blocks.front()));
    if (!scenario) return scenario.error();
    answer.run.emplace().scenario = std::move(*scenario);
  }
  const auto block = json::JsonText::read(file, text.only(section.blocks.back()));
  if (!block) return block.error();
  json::FieldReader reader(*block);
  read_answer_fields(reader, block->root(), answer);
  if (reader.complaints() > 0) return reader.error();
  return answer;
}

// "assets/answers/03_replication.md" gives "replication".
std::string name_of_chapter(std::string_view file) {
  file.remove_prefix(file.find_last_of("/\\") + 1);
  file.remove_prefix(std::min(file.find_first_not_of("0123456789_"), file.size()));
  return std::string(file.substr(0, file.find('.')));
}

}  // namespace

base::Result<Chapter> parse_chapter(const std::string& file, std::string_view markdown) {
  auto text = read_lesson_text(file, markdown, /*has_inner_links=*/true);
  if (!text) return text.error();
  Chapter chapter{name_of_chapter(file), text->title, text->text, {}};
  std::vector<std::string> mistakes = text->warnings;
  if (chapter.title.empty()) mistakes.push_back(file + R"(:1:1: expected a title, as "# Elections")");
  for (const LessonSection& section : text->sections) {
    auto answer = read_answer(file, *text, section);
    if (answer) chapter.answers.push_back(std::move(*answer));
    if (!answer) mistakes.push_back(answer.error().message);
  }
  if (mistakes.empty()) return chapter;
  std::string all;
  for (const std::string& mistake : mistakes) all += (all.empty() ? "" : "\n") + mistake;
  return base::Error{all};
}

std::string plain_text(const std::vector<Paragraph>& paragraphs) {
  std::string text;
  for (const Paragraph& paragraph : paragraphs) {
    if (!text.empty()) text += ' ';
    if (paragraph.item && paragraph.number) text += std::to_string(*paragraph.number) + ". ";
    for (const Phrase& phrase : paragraph.phrases) text += phrase.text;
  }
  return text;
}

}  // namespace raftarium::lab
