#include "classroom/submissions/assigned_rounds.h"

#include <utility>

#include "classroom/answers/answers.h"
#include "classroom/catalog/course.h"

namespace raftarium::classroom {

std::vector<AssignedRound> rounds_of(const std::string& task, std::string_view markdown) {
  std::shared_ptr<const lab::Chapter> own;
  if (!markdown.empty() && lab::is_chapter(markdown)) {
    if (auto parsed = lab::parse_chapter(task + ".md", markdown))
      own = std::make_shared<const lab::Chapter>(std::move(*parsed));
  }
  if (!own && task != kStoryTask) return {};
  const lab::Chapter& chapter = own ? *own : invent_raft();
  std::vector<AssignedRound> rounds;
  for (const lab::Answer& answer : chapter.answers) {
    if (answer.run && answer.run->is_finale()) break;  // extra rounds follow it
    if (answer.run && answer.run->has_choice)
      rounds.push_back({own ? task + '/' + answer.id : answer.id, &answer, own});
  }
  return rounds;
}

std::vector<AssignedRound> turns_of(const std::string& task, std::string_view markdown) {
  std::vector<AssignedRound> rounds = rounds_of(task, markdown);
  std::erase_if(rounds, [](const AssignedRound& round) { return !round.has_turn(); });
  return rounds;
}

}  // namespace raftarium::classroom
