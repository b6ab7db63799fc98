#include "classroom/catalog/reading.h"

#include <algorithm>
#include <set>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"
#include "base/writing_systems.h"
#include "classroom/answers/answer_check.h"
#include "classroom/catalog/course.h"
#include "classroom/catalog/library.h"
#include "classroom/catalog/own_tasks.h"
#include "classroom/exercises/exercise.h"
#include "classroom/lessons/lesson_check.h"
#include "classroom/submissions/task_set.h"
#include "json/did_you_mean.h"

namespace raftarium::classroom {
namespace {

constexpr std::size_t kMaxQuotedName = 60;

Reading reading_of(const lab::Chapter& chapter, std::string name) {
  Reading reading{std::move(name), chapter.title, lab::plain_text(chapter.introduction), {}};
  for (const lab::Answer& answer : chapter.answers) reading.answers.push_back({&chapter, &answer});
  return reading;
}

// What the links of its text name as "?PART=NAME".
std::vector<std::string> linked_names(const lab::Answer& answer, const char* part) {
  std::vector<std::string> names;
  for (const lab::Paragraph& paragraph : answer.text) {
    for (const lab::Phrase& phrase : paragraph.phrases) {
      if (phrase.url.starts_with(base::text('?', part, '=')))
        names.push_back(lab::parts_of_link(phrase.url).value(part));
    }
  }
  return names;
}

void warn_of_links(const lab::Answer& answer, std::vector<std::string>& lines) {
  const std::string name = name_in_errors(answer);
  for (const std::string& linked : linked_names(answer, "exercise")) {
    if (!std::ranges::contains(exercises(), linked, &Exercise::name))
      lines.push_back(
          base::text(name, ": it links to the exercise \"", linked, "\", which is not built in"));
  }
  for (const std::string& linked : linked_names(answer, "scenario")) {
    if (!built_in_scenario(linked))
      lines.push_back(
          base::text(name, ": it links to the scenario \"", linked, "\", which is not built in"));
  }
}

// A Chinese, Japanese or Korean character counts twice.
std::size_t width_in_characters(std::string_view text) {
  std::size_t width = base::character_count(text);
  for (std::size_t at = 0; at < text.size(); ++at)
    width += base::is_full_width(base::character_at(text, at).code) ? 1U : 0U;
  return width;
}

// `run_name`: of the run that has these steps. Those before `first` belong to another one too.
void warn_of_steps(const lab::Answer& answer, const std::string& run_name,
                   const std::vector<lab::AnswerStep>& steps, std::size_t first,
                   std::vector<std::string>& lines) {
  using lab::StageDetail;
  for (std::size_t i = first; i < steps.size(); ++i) {
    const lab::AnswerStep& step = steps[i];
    const std::string name = base::text(run_name, ": step ", i + 1);
    if (const std::size_t width = width_in_characters(step.says); width > lab::kLongestSentence)
      lines.push_back(base::text(name, ": its sentence is ", width, " characters wide, but only ",
                                 lab::kLongestSentence, " fit a phone"));
    for (const StageDetail pointer : {StageDetail::CommitIndex, StageDetail::LastApplied,
                                      StageDetail::NextIndex, StageDetail::MatchIndex}) {
      if (!answer.run->has_rows && (step.details.has(pointer) || answer.run->details.has(pointer)))
        lines.push_back(base::text(name, " shows ",
                                   lab::kStageDetailNames.at(static_cast<std::size_t>(pointer)),
                                   R"( only with "stage": "rows")"));
    }
  }
}

}  // namespace

AnswerPlace Reading::find(std::string_view id) const {
  const auto found =
      std::ranges::find_if(answers, [&](const AnswerPlace& one) { return one.answer->id == id; });
  return found != answers.end() ? *found : AnswerPlace{};
}

AnswerPlace Reading::before(const lab::Answer& answer) const {
  for (std::size_t i = 1; i < answers.size(); ++i) {
    if (answers[i].answer == &answer) return answers[i - 1];
  }
  return {};
}

AnswerPlace Reading::after(const lab::Answer& answer) const {
  for (std::size_t i = 0; i + 1 < answers.size(); ++i) {
    if (answers[i].answer == &answer) return answers[i + 1];
  }
  return {};
}

base::Result<AnswerPlace> Reading::answer_in(const lab::LinkParts& link) const {
  const AnswerPlace place = link.has("answer") ? find(link.value("answer")) : answers.front();
  if (place.answer != nullptr) return place;
  std::string ids;
  for (const AnswerPlace& one : answers) ids += (ids.empty() ? "" : ", ") + one.answer->id;
  return base::Error{base::text("answer: expected one of ", ids, "; got \"",
                                base::printable(base::beginning(link.value("answer"), kMaxQuotedName)),
                                '"')};
}

std::vector<Reading> built_in_readings() {
  if (!has_chapters()) return {};
  std::vector all{reading_of(invent_raft(), kChapterPrefix + invent_raft().name)};
  all.front().answers.clear();
  for (const CourseItem& item : first_path()) all.front().answers.push_back(find_answer(item.name));
  for (const lab::Chapter& chapter : chapters())
    all.push_back(reading_of(chapter, kChapterPrefix + chapter.name));
  for (const lab::Chapter& chapter : chapters()) {
    for (const lab::Answer& answer : chapter.answers)
      all.push_back({kAnswerPrefix + answer.id, answer.question, answer.lead, {{&chapter, &answer}}});
  }
  return all;
}

base::Result<Reading> built_in_reading(const std::string& name) {
  if (!has_chapters()) return base::Error{kChaptersMissing};
  std::vector<std::string> names;
  for (Reading& reading : built_in_readings()) {
    if (reading.name == name) return std::move(reading);
    names.push_back(reading.name);
  }
  return base::Error{base::text("unknown chapter or answer \"",
                                base::printable(base::beginning(name, kMaxQuotedName)), '"',
                                json::did_you_mean(name, names))};
}

base::Result<Reading> own_reading(const std::string& file, std::string_view markdown) {
  auto parsed = lab::parse_chapter(file, markdown);
  if (!parsed) return parsed.error();
  auto chapter = std::make_shared<const lab::Chapter>(std::move(*parsed));
  constexpr std::int64_t kEventsOfAMoment = 40'000;
  std::int64_t left = kEventsOfAMoment;
  for (const lab::Answer& answer : chapter->answers) {
    for (std::size_t i = 0; answer.run && i < answer.run->variants.size() && left > 0; ++i) {
      auto run = run_in_parts(answer, answer.run->variants[i]);
      if (run.advance(left) && !run.result())
        return base::Error{
            base::text(file, ": ", name_in_errors(answer, i), ": ", run.result().error().message)};
    }
  }
  Reading reading = reading_of(*chapter, stem(file));
  reading.own = std::move(chapter);
  return reading;
}

std::vector<std::string> check(const lab::Chapter& chapter, EventBudget budget) {
  const Reading reading = reading_of(chapter, chapter.name);
  std::vector<std::string> problems;
  for (const lab::Answer& answer : chapter.answers) {
    for (std::string& problem : check(answer, budget)) problems.push_back(std::move(problem));
    if (budget.is_spent()) break;
    std::vector<std::string> linked = linked_names(answer, "answer");
    linked.append_range(answer.related);
    for (const std::string& id : linked) {
      if (reading.find(id).answer == nullptr && find_answer(id).answer == nullptr)
        problems.push_back(
            base::text(name_in_errors(answer), ": it links to \"", id, "\", but there is no such answer"));
    }
  }
  return problems;
}

std::vector<std::string> warnings_of(const lab::Chapter& chapter) {
  std::vector<std::string> lines = chapter.warnings;
  if (std::string line = link_warning(chapter.name + ".md", chapter.markdown); !line.empty())
    lines.push_back(std::move(line));
  std::set<std::string> unused;
  for (const lab::Answer& answer : chapter.answers) {
    std::string text = answer.question + answer.lead + lab::plain_text(answer.text);
    for (std::size_t i = 0; answer.run && i < answer.run->variants.size(); ++i) {
      warn_of_steps(answer, name_in_errors(answer, i), answer.run->variants[i].steps,
                    answer.run->variants[i].shared, lines);
      text += answer.run->control + answer.run->variants[i].name + answer.run->variants[i].verdict;
      for (const lab::AnswerStep& step : answer.run->variants[i].steps) text += step.says;
    }
    if (const lab::Puzzle* puzzle = answer.run ? answer.run->puzzle.get() : nullptr) {
      warn_of_steps(answer, name_in_errors(answer) + ": turn", puzzle->setup.steps, 0, lines);
      warn_of_steps(answer, name_in_errors(answer) + ": turn: stopped", puzzle->stopped, 0, lines);
    }
    if (std::string line = script_warning(chapter.name, answer.question, text); !line.empty())
      lines.push_back(std::move(line));
    warn_of_links(answer, lines);
    for (const auto& [field, is_absent] : {std::pair("also", answer.phrasings.empty()),
                                           {"explains", answer.explains.empty()},
                                           {"formerly", answer.former_ids.empty()},
                                           {"moved_from", answer.former_chapter.empty()}}) {
      if (!is_absent && unused.insert(field).second)
        lines.push_back(base::text('"', field, "\" has no effect outside the course"));
    }
  }
  return lines;
}

}  // namespace raftarium::classroom
