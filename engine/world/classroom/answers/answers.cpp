#include "classroom/answers/answers.h"

#include <algorithm>
#include <string>
#include <utility>

#include "base/check.h"
#include "base/encoding.h"
#include "base/function_ref.h"
#include "base/text.h"
#include "embedded/chapters.h"
#include "json/did_you_mean.h"
#include "lab/telling/rules.h"

namespace raftarium::classroom {
namespace {

AnswerPlace first_answer_that(base::FunctionRef<bool(const lab::Answer&)> fits) {
  for (const lab::Chapter& chapter : chapters()) {
    for (const lab::Answer& answer : chapter.answers) {
      if (fits(answer)) return {&chapter, &answer};
    }
  }
  for (const lab::Answer& round : invent_raft().answers) {
    if (fits(round)) return {&invent_raft(), &round};
  }
  return {};
}

std::vector<lab::Chapter>& chapters_read() {
  static std::vector<lab::Chapter> read;
  return read;
}

// The first file is Invent Raft.
lab::Chapter chapter_in_file(std::size_t number) {
  const embedded::File& file = embedded::chapters::files()[number];
  auto chapter = lab::parse_chapter(std::string(file.name), file.text());
  CHECK(chapter.ok(), chapter.error().message);
  return std::move(*chapter);
}

bool lists_name(const std::vector<std::string>& names, std::string_view name) {
  return std::ranges::contains(names, name);
}

}  // namespace

bool has_chapters() { return !embedded::chapters::files().empty(); }

const std::vector<lab::Chapter>& chapters() {
  static const std::vector<lab::Chapter> kNoChapters;
  if (!has_chapters()) return kNoChapters;
  static const std::vector<lab::Chapter>& all = []() -> const std::vector<lab::Chapter>& {
    while (read_next_chapter()) {
    }
    return chapters_read();
  }();
  return all;
}

const lab::Chapter& invent_raft() {
  static const lab::Chapter kNoRounds;
  if (!has_chapters()) return kNoRounds;
  static const lab::Chapter kRounds = chapter_in_file(0);
  return kRounds;
}

bool read_next_chapter() {
  const std::size_t next = chapters_read().size() + 1;
  if (next >= embedded::chapters::files().size()) return false;
  chapters_read().push_back(chapter_in_file(next));
  return true;
}

AnswerPlace find_answer(std::string_view id) {
  return first_answer_that(
      [&](const lab::Answer& answer) { return answer.id == id || lists_name(answer.former_ids, id); });
}

bool may_be_answer_id(std::string_view id) {
  const auto& files = embedded::chapters::files();
  const std::string quoted = base::text('"', id, '"');
  return std::ranges::any_of(files,
                             [&](const embedded::File& file) { return file.text().contains(quoted); });
}

base::Error unknown_answer(const std::string& id) {
  constexpr std::size_t kMaxQuoted = 60;
  if (!has_chapters()) return {kChaptersMissing};
  std::vector<std::string> ids;
  first_answer_that([&](const lab::Answer& answer) {
    ids.push_back(answer.id);
    return false;
  });
  return {base::text("unknown answer \"", base::printable(base::beginning(id, kMaxQuoted)), '"',
                     json::did_you_mean(id, ids), "; Ask about Raft lists all of them")};
}

AnswerPlace answer_explaining(std::string_view citation) {
  const std::string_view topic = lab::topic_cited(citation);
  return first_answer_that([&](const lab::Answer& answer) { return lists_name(answer.explains, topic); });
}

}  // namespace raftarium::classroom
