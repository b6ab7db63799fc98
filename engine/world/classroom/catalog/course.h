#pragma once
// The course: each chapter of answers with its lessons and exercises, and the first path before them.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "classroom/answers/chapter.h"
#include "classroom/submissions/task_set.h"

namespace raftarium::classroom {

struct CourseItem {
  enum class Kind : std::uint8_t { Answer, Lesson, Exercise } kind;
  std::string name;

  // The name under which a device stores that it is done. An answer may have the same name as a lesson.
  std::string key() const { return (kind == Kind::Answer ? kAnswerPrefix : "") + name; }
  friend bool operator==(const CourseItem&, const CourseItem&) = default;
};

inline constexpr const char* kTourLesson = "first_steps";
// Lessons that are not in the contents, because Invent Raft covers them. Links and assignments still open them.
inline constexpr std::string_view kUnlistedLessons =
    "agreement elections replication safe_writes why_each_rule";

// Its answers, then its lessons, then its exercises. The tour comes before everything.
std::vector<CourseItem> items_of(const lab::Chapter& chapter);

// Invent Raft, with Figure 2 after its ending. Empty unless has_chapters().
std::vector<CourseItem> first_path();
bool is_on_first_path(const CourseItem& item);
// "Round 7 of 10", or after the attack on the protocol "Extra round 1 of 4". Empty for an answer without a choice.
std::string place_of_round(const lab::Chapter& chapter, const lab::Answer& answer);

// The answer after the attack on the protocol. Null if there is none.
const lab::Answer* ending_of(const lab::Chapter& chapter);
// Stored like CourseItem::key(): the reader has found a round's attack without "Show me", or has chosen the right
// option first.
std::string key_of_own_attack(const lab::Answer& round);
std::string key_of_first_try(const lab::Answer& round);
std::string key_of_broken_rule(const lab::BoardSwitch& rule);  // the same for an attack on the open board
// The first switch of an open board whose rule the reader has not broken, going round from the one after `after`.
// Returns nullopt if there is no other.
std::optional<std::size_t> next_switch(const lab::Puzzle& board, const std::vector<std::string>& finished,
                                       std::optional<std::size_t> after = {});
// Its line on the sheet, in quotation marks.
std::string name_of_rule(const lab::Chapter& chapter, const lab::BoardSwitch& rule);
// Whether any round of Invent Raft is among these keys.
bool has_played_story(const std::vector<std::string>& finished);
// For a link: a 1 or a 0 for each key of the three kinds above, in the order of the chapter.
std::string result_of_story(const std::vector<std::string>& finished);
std::vector<std::string> keys_in_result(std::string_view result);

// The next answer or lesson. Returns nullopt after the last one, and if the course or the path lacks the item. The tour
// leads to the first path.
std::optional<CourseItem> next_in_course(const CourseItem& item, bool on_first_path);

// Where a reader goes on who has finished the items with these keys, in this order. Without any, it is the
// first round. Returns nullopt if nothing is left, and unless has_chapters().
std::optional<CourseItem> item_to_continue(const std::vector<std::string>& finished);

}  // namespace raftarium::classroom
