#include "classroom/answers.h"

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

struct ChaptersRead {
  std::size_t files = 0;
  lab::Chapter rounds;
  std::vector<lab::Chapter> others;
};
ChaptersRead& chapters_read() {
  static ChaptersRead read;
  return read;
}

bool lists_name(const std::vector<std::string>& names, std::string_view name) {
  return std::find(names.begin(), names.end(), name) != names.end();
}

}  // namespace

bool has_chapters() { return !embedded::chapters::files().empty(); }

const std::vector<lab::Chapter>& chapters() {
  static const std::vector<lab::Chapter> kNoChapters;
  if (!has_chapters()) return kNoChapters;
  static const std::vector<lab::Chapter>& all = []() -> const std::vector<lab::Chapter>& {
    while (read_next_chapter()) {
    }
    return chapters_read().others;
  }();
  return all;
}

const lab::Chapter& invent_raft() {
  chapters();
  return chapters_read().rounds;
}

bool read_next_chapter() {
  const auto files = embedded::chapters::files();
  ChaptersRead& read = chapters_read();
  if (read.files == files.size()) return false;
  const embedded::File& file = files[read.files++];
  auto chapter = lab::parse_chapter(std::string(file.name), file.text());
  CHECK(chapter.ok(), chapter.error().message);
  chapter->name == "invent_raft" ? void(read.rounds = std::move(*chapter))
                                 : read.others.push_back(std::move(*chapter));
  return true;
}

AnswerPlace find_answer(std::string_view id) {
  return first_answer_that(
      [&](const lab::Answer& answer) { return answer.id == id || lists_name(answer.former_ids, id); });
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
