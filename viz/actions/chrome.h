#pragma once
// Chrome: the state of the program itself, apart from the simulated world. Panels only read it.

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "classroom/lessons/lesson.h"
#include "lab/telling/rule_verdict.h"
#include "lab/timeline/timeline.h"
#include "viz/actions/breakpoints.h"
#include "viz/actions/file_menu.h"
#include "viz/actions/library.h"
#include "viz/actions/selection.h"
#include "viz/actions/views.h"

namespace raftarium::classroom {
class Drafts;
}

namespace raftarium::viz {

// The details in which two branches differ.
struct Comparison {
  lab::BranchId a = 0;  // the current one at that time
  lab::BranchId b = 0;
  std::string name_a;
  std::string name_b;
  lab::BranchComparison what;
};

// A text for the user beside the cluster, with one thing to do: a step of a lesson, a moment of a scenario, an
// exercise or a question.
struct Card {
  struct Choice {
    enum class Mark : std::uint8_t { None, Chosen, Right, Wrong } mark = Mark::None;
    std::string says;
    std::string note{};              // in a round: why it has failed
    bool is_one_of_several = false;  // others can be chosen with it
  };
  struct Goal {
    std::string says;
    bool reached = false;
  };
  // The fields of a message, or a server's state.
  struct Facts {
    std::string title;
    std::vector<std::pair<std::string, std::string>> rows;
  };
  // Entries by their terms. The logs of a card share their columns.
  struct Log {
    std::string label;
    raft::Index first;
    std::vector<raft::Term> terms;
    raft::Index committed{};
    bool goes_on = false;
  };
  // A row of `choices`, of which one is to be chosen.
  struct Question {
    std::string label;
    std::size_t first = 0;
    std::size_t count = 0;
    bool applies = true;
  };
  // The reader's turn in a round. It has its own buttons.
  struct Puzzle {
    lab::Moves made;
    std::size_t par;
    bool has_failed = false;
    bool is_playing = false;  // the consequences of a move
    // Of the open board.
    bool is_open = false;
    bool has_won = false;
    bool is_rule_off = false;
    bool is_for_stranger = false;  // the reader has played none of the rounds
    std::string argument{};        // why it cannot be won, or why it can
    bool can_undo = false;         // even without moves
    bool warns = false;            // a server without a confirmed write could win
  };
  std::uint64_t id = 0;   // unique
  std::string part_of{};  // heading above the title; may be empty
  std::string title;
  std::vector<lab::Paragraph> text;
  std::vector<Goal> goals{};
  std::vector<Choice> choices{};
  const char* field = nullptr;  // hint of a field for an answer in the user's own words; null: no field
  std::string verdict{};        // on the answer or on the goals
  bool is_good = false;         // the verdict is positive
  bool still = false;           // time stands still until an answer is chosen
  bool waits = false;           // an answer was chosen, and the simulation is testing it
  std::string hint{};           // label of the hint button; empty: no button
  std::string button{};
  std::string progress{};  // "2 of 6"; empty if it is not part of a series
  std::string back{};      // label of the back button; empty: no button
  std::string whose{};     // the id of the student whose work this is; may be empty
  std::string leave{};     // label of the button to leave; empty: no button
  bool busy = false;       // the main button waits for time, and cannot be pressed
  std::string line{};      // the stage's caption; may be empty
  // In a wide window, slides and an exercise's tasks have their buttons above the text or in the player's bar, so that
  // the buttons stay in place. The first visit's card takes the whole window, and that of a game the whole side. The
  // step of an answer is one sentence, its title.
  enum class Shape : std::uint8_t { Free, Slide, Task, Welcome, Game, Step } shape = Shape::Free;
  float share = 0;                   // of the lesson that is reached with this step, 0..1
  std::string measure{};             // label of the button that opens an experiment; empty: no button
  bool grid = false;                 // the choices are short, and stand side by side even on a phone
  bool is_uncounted = false;         // the work cannot be submitted, because no student's id is entered
  std::vector<Choice::Mark> dots{};  // beside `part_of`: the answers of a series
  std::vector<Facts> facts{};        // the first two side by side, and a third one as a line below them
  std::vector<Log> logs{};
  std::vector<Question> questions{};
  std::string finding{};      // heading of the verdict; may be empty
  std::string rule{};         // below the verdict; may be empty
  bool opens_at_top = false;  // otherwise it scrolls to its verdict
  std::size_t step = 0;       // of an answer or a lesson, from 0
  std::size_t steps = 0;
  bool harms = false;     // the step shows what goes wrong without a rule
  bool finishes = false;  // the main button leaves the answer
  std::optional<Puzzle> puzzle{};
  bool can_dare = false;       // there is a puzzle to share without its solution
  bool takes_prose = false;    // in its field, instead of an expression
  std::string question{};      // the headline of an exercise: its question, or its present goal
  bool keeps_caption = false;  // even where a card usually takes its place
};

// How far the student is in a task with rounds.
struct RoundProgress {
  std::size_t rounds = 0;
  std::size_t done = 0;
  std::size_t turns = 0;
  std::size_t own_attacks = 0;  // turns that were won without Show me
  bool has_work = false;        // in a turn, which can be submitted
};

struct Chrome {
  bool playing = false;
  bool delivers_all = false;  // "Deliver all" is under way
  int speed = 0;
  double factor = 0;  // virtual seconds per real second
  bool can_share = false;
  bool can_copy = false;
  bool can_export = false;
  bool can_choose_files = false;
  bool can_search = false;  // "Break this"
  bool can_embed = false;
  bool can_edit = false;  // the scenario
  bool can_undo = false;
  bool can_redo = false;
  bool can_ask = false;            // about the present moment
  bool can_hide_controls = false;  // the user plays freely, and watches a single run
  bool can_open_chapter = false;
  bool follows_path = false;  // the user is on the course's first path
  View view = View::Watch;
  std::array<const char*, kViews.size()> closed_views{};  // by View: why it cannot be shown; null if it can
  std::optional<OtherRun> other_run;
  bool plays = true;        // a run is on the screen
  bool slow_motion = true;  // at elections, crashes and violations
  std::uint32_t breakpoints = kStopAtMoment;
  std::string scenario;
  std::vector<ScenarioInfo> scenarios;
  std::string notice;  // a refusal or a confirmation, for a few seconds
  bool notice_is_bad = false;
  std::string report_title;
  std::string report;                               // a message of several lines, shown until it is closed
  std::optional<Comparison> comparison;             // the last comparison
  std::shared_ptr<const lab::RuleVerdict> verdict;  // on the changed rules; null while there is none
  std::string verdict_progress;                     // of the search for it; empty if none runs
  std::shared_ptr<const classroom::Drafts> drafts;  // of Make an exercise; null while the run plays
  bool shows_solution = false;                      // of a draft, instead of its start
  bool tries_draft = false;                         // the open exercise is one that the teacher is making
  FileMenu file_menu;
  SettingsAccess settings;
  std::optional<Card> card;
  std::string student;                // the id under which exercises are done; may be empty
  std::string replaced_student;       // the one before, if it had work and was typed over; it may be a typo
  std::vector<std::string> done;      // names of solved exercises
  std::vector<std::string> tried;     // names of exercises with work to hand in, solved or not
  std::vector<std::string> late;      // of those that can earn nothing, because the first answer counts
  std::vector<std::string> followed;  // finished lessons and answers, by CourseItem::key()
  std::optional<TaskSet> set;         // a teacher's set, while its link is open
  std::map<std::string, RoundProgress> rounds;  // by task; only of those with rounds

  bool can_show(View wanted) const { return closed_views.at(static_cast<std::size_t>(wanted)) == nullptr; }
  bool shows_exercise() const { return card && card->shape == Card::Shape::Task; }  // other than a game
  bool shows_game() const { return card && card->shape == Card::Shape::Game; }
  bool is_late(const std::string& task) const { return std::ranges::contains(late, task); }
  // Whether the assignment has an exercise, or a turn that earns a point.
  bool has_points(const TaskSet& tasks) const {
    return std::ranges::any_of(scenarios, [&](const ScenarioInfo& info) {
      return (info.kind == ScenarioInfo::Kind::Exercise || (info.has_turns && tasks.counts_turns)) &&
             tasks.is_graded(info.name);
    });
  }
  bool is_done(const std::string& task) const {
    return std::ranges::contains(done, task) || std::ranges::contains(followed, task);
  }
};

}  // namespace raftarium::viz
