#pragma once
// The card of a round, as a function of the reader's position (classroom/answers/answer_position.h).

#include <cstddef>
#include <optional>
#include <string>

#include "classroom/answers/played_answer.h"
#include "classroom/open_board/outlook.h"
#include "lab/telling/rule_verdict.h"
#include "viz/actions/chrome.h"

namespace raftarium::viz {

// What a round shows at present. It follows from the position, and from whether its step is still playing.
enum class RoundScene : std::uint8_t {
  Opening,
  Step,          // written by the chapter's author
  Consequences,  // of a move; they follow each other without the reader
  AwaitsMove,
  FailedAttack,
  Broken,    // the open board is won
  Question,  // after the failure, or after a wrong option
  Solved,
  Search  // the end of a round that has no choice
};
RoundScene scene_of(const classroom::PlayedAnswer& round, bool is_playing);
inline bool is_in_puzzle(RoundScene scene) {
  return scene == RoundScene::Consequences || scene == RoundScene::AwaitsMove ||
         scene == RoundScene::FailedAttack;
}

// What else the card depends on. A reload loses it.
struct RoundView {
  bool is_playing = false;                   // the step has not reached its end
  bool is_paused = false;                    // the reader holds the consequences of a move
  std::optional<std::size_t> highlighted{};  // the option that a presenter's remote would play
  bool can_search = false;
  std::optional<std::string> search_progress{};  // nullopt unless the search runs
  std::optional<lab::RuleVerdict> verdict{};     // of the search
  bool is_stranger = false;                      // the reader has played none of the earlier rounds
  std::optional<classroom::Outlook> outlook{};   // on the open board
  std::string stake{};                           // see StudentWork::stake_in_words()
  const lab::Chapter* chapter = nullptr;         // of the round; not null on the open board
  bool is_promise_broken = false;
};

// Adds what a round has beyond the card of an answer's step.
void describe_round(const lab::Answer& answer, const classroom::PlayedAnswer& round, const RoundView& view,
                    Card& card);
// The story's last page has the search's result as a line, and shares the open board.
void describe_ending(const std::optional<std::string>& search_progress,
                     const std::optional<lab::RuleVerdict>& verdict, bool can_share, Card& card);

}  // namespace raftarium::viz
