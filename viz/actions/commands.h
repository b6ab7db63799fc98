#pragma once
// The commands to the program, and CommandSink: the only way in which a panel can change anything. Each family of
// commands is carried out by one part of the program.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "classroom/catalog/course.h"
#include "lab/timeline/timeline.h"
#include "raft/bugs.h"
#include "raft/decision.h"
#include "sim/command.h"
#include "tables/table.h"
#include "viz/actions/breakpoints.h"
#include "viz/actions/file_menu.h"
#include "viz/actions/views.h"
#include "viz/frame/origin.h"

namespace raftarium::measure {
struct Experiment;
}

namespace raftarium::viz {

enum class Direction : std::uint8_t { Back, Forward };

struct EditedTable {
  tables::Table table;
  bool inherits_terms = false;  // the current terms come from a run, so they give way to a later entry
  friend bool operator==(const EditedTable&, const EditedTable&) = default;
};

// A run that explains an answer, such as one dot of a chart.
struct ShownRun {
  lab::Scenario scenario;
  std::string story{};        // if empty, the scenario's latest named moment is told
  std::int64_t begin_us = 0;  // where playing begins
};

// clang-format off
namespace cmd {

struct Step { Direction direction; bool by_event = false; };  // otherwise to the next change
struct NextMessage {};
struct ToMark { Direction direction; std::uint32_t kinds = kNotable; };  // bits of breakpoints.h
struct ToStart {};
struct ToEnd {};  // of what this branch has simulated
struct SeekEvent { std::uint64_t event; };
struct SeekTime { std::int64_t time_us; };
struct Seek { lab::Position position; };
struct SeekOrigin { ServerValue value; };
using Move = std::variant<Step, NextMessage, ToMark, ToStart, ToEnd, SeekEvent, SeekTime, Seek, SeekOrigin>;

struct TogglePlay {};
struct SetSpeed { int speed; };  // index in kSpeeds, or kAutoSpeed
struct ChangeSpeed { int steps; };
using Pace = std::variant<TogglePlay, SetSpeed, ChangeSpeed>;

struct SwitchBranch { lab::BranchId branch; };
struct DeleteBranch { lab::BranchId branch; };
struct RenameBranch { lab::BranchId branch; std::string name; };
struct CompareWith { lab::BranchId branch; };
struct FocusOtherRun {};  // makes the other one of A and B the current branch
struct KeepRun { bool b; };  // ends the comparison
struct ShowDifferences {};
using Branching =
    std::variant<SwitchBranch, DeleteBranch, RenameBranch, CompareWith, FocusOtherRun, KeepRun, ShowDifferences>;

struct ChangeSettings { std::string lines; };   // as in lab/scenario/settings.h
struct RollOutSettings { std::string lines; };  // from now on

struct RunToRule { raft::Rule rule; };
struct ShowCode { std::string subject; };  // a rule, a topic or a function: "vote", "wal_sync", "Core::step"
struct CopyCode { std::string text; };
struct ToggleBug { raft::Bug bug; };
struct ShowCounterexample { raft::Bug bug; };
struct ChangeRule { raft::Condition condition; std::string expression; };
struct ShowVerdict { bool compares; };  // opens its run, alone or beside the paper's rules
using RuleCommand =
    std::variant<RunToRule, ShowCode, CopyCode, ToggleBug, ShowCounterexample, ChangeRule, ShowVerdict>;

struct ExplainLine { std::string citation; };  // of a line of the story: StoryLine::rule
// These are about the open answer.
struct WatchAnswer {};  // in its player
struct OpenLaboratory { bool at_code = false; std::string subject{}; };  // of the Code tab; default: the answer's
struct ReadChapter {};  // in the browser
struct TakeOver {};     // leaves the player, whose steps no longer describe the run
using AnswerCommand = std::variant<ExplainLine, WatchAnswer, OpenLaboratory, ReadChapter, TakeOver>;

struct ListMoves {};
struct EditAction { std::size_t index; };  // in Frame::actions
struct MoveAction { std::size_t index; sim::TimeUs time_us; };
struct DeleteActions { std::vector<std::size_t> actions{}; bool then_inserts = false; };  // in MoveList::order
struct InsertBefore { std::size_t action; };     // the same; the user's next moves go there
struct ReverseDelivery { std::size_t action; };  // the same; a drop becomes a delivery, or the other way round
struct EditMoment { std::size_t index; };  // in the scenario's moments
struct AddNote {};
struct WriteNote { std::optional<std::size_t> moment; std::string text; };  // nullopt: a new one; no text deletes it
struct ToggleStart {};  // at this position
struct Rename { std::string title; };
struct EditHeading {};
struct ApplyEdit {};     // of the open form
struct DeleteEdited {};  // the action or moment of that form
struct AddToAssignment {};
struct SaveScenario {};
using ScriptCommand =
    std::variant<ListMoves, EditAction, MoveAction, DeleteActions, InsertBefore, ReverseDelivery, EditMoment, AddNote,
                 WriteNote, ToggleStart, Rename, EditHeading, ApplyEdit, DeleteEdited, AddToAssignment, SaveScenario>;

struct ShowView { View view; };
struct SetQuestion { std::shared_ptr<const measure::Experiment> question; };  // null: the usual one
struct SetTable { EditedTable table; bool continues = false; };  // such as the second digit of a term
struct TakeLogs {};   // of this moment, as the table
struct PlayTable {};
struct ShowRun { std::shared_ptr<const ShownRun> run; bool waits = false; };  // null closes it
struct OpenRun {};    // in Watch
struct MeasureRules {};  // the paper's and the changed ones, on a new cluster
using ViewCommand = std::variant<ShowView, SetQuestion, SetTable, TakeLogs, PlayTable, ShowRun, OpenRun, MeasureRules>;

// These need no open cluster.
struct OpenScenario { std::string name; };
struct ShowMechanism { std::size_t index; };  // in kMechanisms (suggestions.h)
struct OpenExperiment { std::string name; };
struct OpenAnswer { std::string id; bool at_puzzle = false; };
struct OpenCourseItem { classroom::CourseItem item; bool on_first_path; };
struct OpenLesson { std::string name; };
struct OpenExercise { std::string name; bool asks_for_id = true; };
struct OpenSession { std::size_t number; };  // in the store (session_store.h); 0: the list of all
struct GoHome {};  // to the first screen
// Returns to the user's own work: through the undo history if that has the `serial`, and otherwise by a bookmark.
struct ResumeCluster { std::uint64_t serial = 0; bool plays = false; bool has_rows = false; };
struct ChooseFiles {};
struct ShareAssignment {};
struct SetStudent { std::string id; };
struct CorrectStudent {};  // Chrome::replaced_student was a typo
struct SwitchStudent {};
struct Submit { bool as_link = false; };
using Opening = std::variant<OpenScenario, OpenExperiment, OpenAnswer, OpenLesson, OpenExercise, OpenSession,
                             ChooseFiles, ShareAssignment, SetStudent, CorrectStudent, SwitchStudent, Submit,
                             FileCommand, OpenCourseItem, ShowMechanism, GoHome, ResumeCluster>;

enum class CardButton : std::uint8_t { Next, Back, Leave, Hint, StartOver, GiveUp, ShowMe };
struct ChooseAnswer { std::size_t index; };
struct WriteAnswer { std::string text; };
struct GoToStep { std::size_t index; };
using CardCommand = std::variant<CardButton, ChooseAnswer, WriteAnswer, GoToStep>;

enum class ByHand : std::uint8_t { DeliverNext, OneRound, DeliverAll, DropAll };  // with the messages that wait
struct Undo {};
struct Redo {};
// That the scenario or the lesson comments on. `skips`: to the answer before or after this one.
struct ToMoment { Direction direction; bool skips = false; };
struct Share { bool dares = false; bool is_moment = false; };  // a puzzle without its solution; no replay
enum class MakeExercise : std::uint8_t { Open, WatchSolution, Try, CopyLink, Assign, Save };  // of this moment
struct Export { std::string word; };  // of kExports (exports.h)
struct ToggleTheme {};
struct ToggleControls {};
struct ToggleBreakpoint { std::uint32_t bit; };
struct ToggleSlowMotion {};
struct Quiz {};
struct BreakThis {};
struct PlayAs { raft::NodeId server; };
struct Say { std::string notice; bool is_bad = false; };

}  // namespace cmd
// clang-format on

// A command to the program, not to the simulated world.
struct Steering
    : std::variant<cmd::Move, cmd::Pace, cmd::Branching, cmd::ChangeSettings, cmd::RollOutSettings,
                   cmd::RuleCommand, cmd::AnswerCommand, cmd::ScriptCommand, cmd::ViewCommand, cmd::Opening,
                   cmd::CardCommand, cmd::ByHand, cmd::Undo, cmd::Redo, cmd::ToMoment, cmd::Share,
                   cmd::MakeExercise, cmd::Export, cmd::ToggleTheme, cmd::ToggleControls,
                   cmd::ToggleBreakpoint, cmd::ToggleSlowMotion, cmd::Quiz, cmd::BreakThis, cmd::PlayAs,
                   cmd::Say> {
  using variant::variant;
  // Defined in commands.cpp, because they take seconds to compile in each unit that instantiates them.
  Steering(const Steering& other);
  Steering(Steering&& other) noexcept;
  Steering& operator=(const Steering& other);
  Steering& operator=(Steering&& other) noexcept;
  ~Steering();
};

// Calls the one of `cases` that takes the command. A missing case does not compile.
template <class Family, class... Cases>
decltype(auto) match(const Family& command, Cases... cases) {
  struct Overloads : Cases... {
    using Cases::operator()...;
  };
  return std::visit(Overloads{cases...}, command);
}

class CommandSink {
 public:
  CommandSink() = default;
  CommandSink(const CommandSink&) = delete;
  CommandSink& operator=(const CommandSink&) = delete;
  virtual ~CommandSink() = default;
  // Commands are carried out in order after the frame is drawn. If one is refused, the interface says why.
  virtual void act(sim::Command command) = 0;
  virtual void steer(Steering steering) = 0;
};

}  // namespace raftarium::viz
