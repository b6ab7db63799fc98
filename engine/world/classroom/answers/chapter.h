#pragma once
// Chapter: questions about Raft with their answers. It is written like a lesson (lesson.h): each heading is a question,
// its text is the answer, and its blocks describe the run that shows it.
//
//   ## Can a term have two leaders?
//
//   **A term has at most one leader.**
//
//   Each server votes once per term, and a leader needs a majority.
//
//   ```raftarium
//   { "id": "one-leader-per-term", "source": "paper §5.2", "open": "split_vote",
//     "steps": [{ "until": "leaders == 1", "say": "Only S2 has a majority.", "check": "S2.role == leader" }] }
//   ```
//
// An answer with a choice is a round: its run goes wrong, and the reader chooses the repair. The right option's
// settings and lines carry over to the chapter's later rounds. With a turn, the reader makes the run go wrong.
//
// assets/answers/README.md has the block's fields. classroom/answers/answer_check.h checks what they claim.

#include <array>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "classroom/answers/stage_details.h"
#include "classroom/lessons/lesson.h"
#include "classroom/lessons/step_point.h"
#include "classroom/open_board/moves.h"
#include "classroom/tasks/challenge.h"
#include "lab/scenario/scenario.h"
#include "lab/scenario/sheet_rules.h"

namespace raftarium::lab {

inline constexpr std::size_t kMaxAnswerSteps = 8;
inline constexpr std::size_t kMaxChapterAnswers = 100;
inline constexpr std::size_t kLongestSentence = 112;  // characters of a step's sentence that fit a phone
// The steps of a run must end within this time, and this many steps of its world.
inline constexpr sim::TimeUs kMaxAnswerUs = 120'000'000;
inline constexpr std::uint64_t kMaxAnswerWorldSteps = 200'000;

// A step ends with the first event, after the step before it, that `until` waits for.
struct AnswerStep {
  Until until{Until::Check::EachEvent};
  std::uint32_t line = 0;            // in the chapter's file
  std::string says;                  // one sentence
  std::optional<Predicate> holds{};  // the claims of that sentence
  std::vector<StepPoint> points;
  bool shows_decision = true;
  bool shows_timer = false;  // whether the decision restarts the election timer
  StageDetails details{};    // besides those of the whole run
};

// The headings of the sheet "Your protocol", in its order.
inline constexpr std::array kProtocolRoles{"Leader", "Follower", "Candidate", "Voter", "Everyone"};

struct ProtocolLine {
  std::string id;        // a later line with this id replaces it
  std::size_t role = 0;  // index in kProtocolRoles
  std::string says;
  std::string round;  // id of the answer that has added it
};
using Protocol = std::vector<ProtocolLine>;
// Keeps the lines in the order of their roles.
Protocol with_lines(Protocol protocol, const Protocol& added);

// The run at one position of the answer's switch or slider, or with one option of its choice.
struct AnswerVariant {
  std::string name;        // "off", "150 ms", the option's words
  std::string changes{};   // of settings, one per line; empty in the usual variant
  std::size_t shared = 0;  // number of steps that it has in common with the usual variant
  bool harms = false;      // its last step shows harm
  std::vector<AnswerStep> steps{};
  std::vector<sim::Command> acts{};  // carried out when playing begins
  sim::TimeUs from_us = 0;           // where playing begins
  HiddenParts hidden{};

  // Of an option.
  std::optional<Scenario> scenario{};  // in place of the answer's
  bool is_sequel = false;              // a second run with the option of the variant before it
  std::string verdict{};               // why the option is wrong or right
  Protocol adds{};                     // empty unless it is right
  std::string summary{};               // of `adds`, for the sheet; may be empty
  std::optional<SheetRule> applies{};  // lights that line
  bool is_partly_right = false;        // it fails, but counts as no mistake
  // If the choice asks two questions: the option's answers to them. Its name has both.
  std::string first_answer{};
  std::string second_answer{};
};

// Takes one round's repair out of the finished protocol.
struct BoardSwitch {
  std::string round;    // its id
  std::string changes;  // of settings
  std::string without;  // what a server does then, in a sentence
  std::string hint;
  Moves attack{};
};

// The reader's turn in a round: a prepared position, a goal and a few moves. classroom/open_board/puzzle.h plays it.
//
// The open board is a puzzle with switches. It allows all moves, in any number, and has no goal: any violation of
// safety wins. A turn has one goal, and `par` is its number of moves.
struct Puzzle : Challenge {
  static constexpr std::size_t kMaxMoves = 4;

  AnswerVariant setup;      // its last step is the position
  std::string task{};       // "make your protocol lose x = 9."
  std::size_t promise = 0;  // the number of the write that the attack loses; 0: none
  sim::TimeUs wait_us = 0;
  Moves solution{};
  // How the right option stops any winning attack, and where playing begins if not at the position.
  std::vector<AnswerStep> stopped{};
  std::optional<sim::TimeUs> stopped_from_us{};
  bool has_new_keys = false;  // each of the reader's writes goes to a key of its own, and not to x

  // Of the open board.
  std::vector<BoardSwitch> switches{};
  std::string context{};  // for a reader who has played none of the rounds

  bool is_open() const { return !switches.empty(); }
};

struct AnswerRunSpec {
  std::string opens;                 // the name of a built-in scenario
  std::optional<Scenario> scenario;  // or a scenario in the chapter itself
  bool has_rows = false;             // instead of the ring
  std::string shows;                 // the panel under the stage; may be empty
  std::string control;  // label of the switch or slider, or the choice's question; may be empty
  bool has_slider = false;
  std::vector<AnswerVariant> variants;  // at least one; a switch has "on" and "off"
  std::size_t usual = 0;                // the variant that opens first
  StageDetails details;

  bool has_choice = false;               // the first variant is the failure, and the others are the options
  std::string second_question;           // of the choice; may be empty
  std::shared_ptr<const Puzzle> puzzle;  // in place of watching the failure; may be null
  std::string attack;    // what to say when the search has attacked the protocol; empty if it does not
  std::string settings;  // of all variants, one per line
  Protocol protocol;     // when the round begins

  // It attacks the finished protocol, by the search or on the open board.
  bool is_finale() const { return !attack.empty() || (puzzle && puzzle->is_open()); }
  bool is_round() const { return has_choice || is_finale(); }
  const AnswerVariant* right_option() const;  // null without a choice
};

struct Answer {
  std::string id;                       // lasts, because links name it; default: its number
  std::vector<std::string> former_ids;  // that still lead here
  std::string former_chapter;           // whose page still leads here; may be empty
  std::string question;
  std::string lead;  // the short answer; may be empty in a section without a block
  std::vector<Paragraph> text;
  std::string source;                  // "paper §5.4.1"; may be empty
  std::vector<std::string> phrasings;  // other ways to ask, for the search
  std::vector<std::string> related;    // ids
  std::vector<std::string> explains;   // topics of story lines whose "Why?" leads here (telling/rules.h)
  std::string rule;                    // a name in the rulebook; may be empty
  std::string code;                    // the subject for the Code tab; empty if there is none
  std::optional<AnswerRunSpec> run;    // nullopt for an answer in prose only
};

struct Chapter {
  std::string name;  // the file's name without its number and extension
  std::string title;
  std::vector<Paragraph> introduction;
  std::vector<Answer> answers;
  std::string markdown{};               // from which it was read
  std::vector<std::string> warnings{};  // as Lesson::warnings
};

// Whether a Markdown text is meant as a chapter, and not as a lesson.
bool is_chapter(std::string_view markdown);

// The error lists all mistakes, one per line, each with its place.
base::Result<Chapter> parse_chapter(const std::string& file, std::string_view markdown);

// Without styles, with a space between paragraphs.
std::string plain_text(const std::vector<Paragraph>& paragraphs);

}  // namespace raftarium::lab
