#include "classroom/reading.h"

#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"
#include "classroom/answer_check.h"
#include "classroom/course.h"
#include "classroom/library.h"
#include "classroom/task_set.h"
#include "json/did_you_mean.h"

namespace raftarium::classroom {
namespace {

constexpr std::size_t kMaxQuotedName = 60;

Reading reading_of(const lab::Chapter& chapter, std::string name) {
  Reading reading{std::move(name), chapter.title, lab::plain_text(chapter.introduction), {}};
  for (const lab::Answer& answer : chapter.answers) reading.answers.push_back({&chapter, &answer});
  return reading;
}

}  // namespace

AnswerPlace Reading::find(std::string_view id) const {
  const auto found = std::find_if(answers.begin(), answers.end(),
                                  [&](const AnswerPlace& one) { return one.answer->id == id; });
  return found != answers.end() ? *found : AnswerPlace{};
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
  return base::Error{base::text("unknown reading \"",
                                base::printable(base::beginning(name, kMaxQuotedName)), '"',
                                json::did_you_mean(name, names))};
}

base::Result<Reading> own_reading(const std::string& file, std::string_view markdown) {
  auto parsed = lab::parse_chapter(file, markdown);
  if (!parsed) return parsed.error();
  auto chapter = std::make_shared<const lab::Chapter>(std::move(*parsed));
  for (const lab::Answer& answer : chapter->answers) {
    for (std::size_t i = 0; answer.run && i < answer.run->variants.size(); ++i) {
      const auto run = run_of(answer, i);
      if (run) continue;
      const std::string variant = i == answer.run->usual ? "" : ", " + answer.run->variants[i].name;
      return base::Error{
          base::text(file, ": \"", answer.question, '"', variant, ": ", run.error().message)};
    }
  }
  Reading reading = reading_of(*chapter, stem(file));
  reading.own = std::move(chapter);
  return reading;
}

std::vector<std::string> check(const lab::Chapter& chapter) {
  const Reading reading = reading_of(chapter, chapter.name);
  std::vector<std::string> problems;
  for (const lab::Answer& answer : chapter.answers) {
    for (std::string& problem : check(answer)) problems.push_back(std::move(problem));
    std::vector<std::string> linked = answer.related;
    for (const lab::Paragraph& paragraph : answer.text) {
      for (const lab::Phrase& phrase : paragraph.phrases) {
        if (phrase.url.starts_with("?answer="))
          linked.push_back(lab::parts_of_link(phrase.url).value("answer"));
      }
    }
    for (const std::string& id : linked) {
      if (reading.find(id).answer == nullptr && find_answer(id).answer == nullptr)
        problems.push_back(
            base::text(answer.id, ": it links to \"", id, "\", but there is no such answer"));
    }
  }
  return problems;
}

std::vector<std::string> unused_fields(const lab::Chapter& chapter) {
  std::vector<std::string> lines;
  for (const lab::Answer& answer : chapter.answers) {
    for (const auto& [field, is_absent] : {std::pair("also", answer.phrasings.empty()),
                                           {"explains", answer.explains.empty()},
                                           {"formerly", answer.former_ids.empty()},
                                           {"moved_from", answer.former_chapter.empty()}}) {
      if (!is_absent)
        lines.push_back(base::text(answer.id, ": \"", field, "\" has no effect outside the course"));
    }
  }
  return lines;
}

}  // namespace raftarium::classroom
