#pragma once
// AnswerCard: an answer to a question about Raft, as its panel shows it.

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "classroom/catalog/course.h"
#include "classroom/catalog/reading.h"
#include "viz/actions/commands.h"
#include "viz/actions/suggestions.h"

namespace raftarium::viz {

// An answer that plays by itself, after a press on "See".
struct Demonstration {
  const Mechanism* mechanism;
  cmd::ResumeCluster back;
  bool is_paused = false;
};

struct AnswerCard : classroom::AnswerPlace {
  classroom::AnswerPosition position{};                    // where its player is, or was left
  std::size_t steps_seen = 0;                              // of this variant
  bool is_solved = false;                                  // a round's right option has been played
  std::shared_ptr<const classroom::Reading> reading{};     // null if it is read in the course
  std::shared_ptr<const lab::AnswerRunSpec> played_run{};  // PlayedAnswer::spec; null until it has played
  const lab::Answer* linked_from = nullptr;  // the course's answer whose text has led to this round
  lab::SheetRules acting{};                  // in the present step
  std::string friends_result{};              // on the ending, from a link: see classroom::result_of_story()
  std::optional<Demonstration> demonstration{};

  bool is_ending() const { return is_built_in() && answer == classroom::ending_of(*chapter); }
  // The first round before the ending that is not among Chrome::followed, or null. REQUIRES: is_ending().
  const lab::Answer* missing_round(const std::vector<std::string>& finished) const {
    for (const lab::Answer* round = chapter->answers.data(); round != answer; ++round) {
      const std::string key = classroom::CourseItem{classroom::CourseItem::Kind::Answer, round->id}.key();
      if (round->run && round->run->has_choice && !std::ranges::contains(finished, key)) return round;
    }
    return nullptr;
  }
  // The ending, for a reader who has come from the open board without all of the rounds.
  bool ends_board_only(const std::vector<std::string>& finished) const {
    return is_ending() && friends_result.empty() && missing_round(finished) != nullptr;
  }
  // The question, unless that is an ending which praises the wrong reader.
  std::string_view heading(const std::vector<std::string>& finished) const {
    if (demonstration) return demonstration->mechanism->question;
    if (is_ending() && !friends_result.empty()) return "A friend has invented Raft";
    if (ends_board_only(finished)) return "Why Raft is hard to break";
    return answer->question;
  }
  bool is_built_in() const { return reading == nullptr || reading->own == nullptr; }
  // Another answer of its reading, or else of the course.
  classroom::AnswerPlace find(std::string_view id) const {
    const classroom::AnswerPlace place = reading != nullptr ? reading->find(id) : classroom::AnswerPlace{};
    return place.answer != nullptr ? place : classroom::find_answer(id);
  }

  // These REQUIRE that the answer has a run.
  const lab::AnswerRunSpec& spec() const { return played_run != nullptr ? *played_run : *answer->run; }
  const lab::AnswerVariant& variant() const { return spec().variants[position.variant]; }
  // Whether the sheet "Your protocol" has a line.
  bool has_protocol() const { return !spec().protocol.empty() || (is_solved && spec().has_choice); }
};

}  // namespace raftarium::viz
