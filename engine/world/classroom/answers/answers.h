#pragma once
// The built-in chapters of answers (assets/answers). They are read at the first call, and live as long as the program.

#include <string>
#include <string_view>
#include <vector>

#include "classroom/answers/chapter.h"

namespace raftarium::classroom {

// False only in the page, until it has downloaded them (web/programs/chapters.cpp).
bool has_chapters();
inline constexpr const char* kChaptersMissing = "The answers have not been loaded yet.";

// In reading order. Empty unless has_chapters().
const std::vector<lab::Chapter>& chapters();
// The rounds of Invent Raft, which come before those chapters. Has no answers unless has_chapters().
const lab::Chapter& invent_raft();
// Reads one chapter, so that the first call of chapters() need not read them all in one frame. Returns false if none
// was left. Not thread-safe.
bool read_next_chapter();

struct AnswerPlace {
  const lab::Chapter* chapter = nullptr;
  const lab::Answer* answer = nullptr;  // null if there is no such answer
};
// Also finds a round, and an answer by a former id.
AnswerPlace find_answer(std::string_view id);
// False only if find_answer() would find nothing. It parses no chapter, which saves several frames.
bool may_be_answer_id(std::string_view id);
// Why find_answer() has found nothing.
base::Error unknown_answer(const std::string& id);
// The answer for "Why?" on a story line. `citation`: its StoryLine::rule.
AnswerPlace answer_explaining(std::string_view citation);

}  // namespace raftarium::classroom
