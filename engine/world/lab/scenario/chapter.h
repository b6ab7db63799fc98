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
// assets/answers/README.md has the block's fields. classroom/answer_check.h checks what they claim.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "lab/scenario/lesson.h"
#include "lab/scenario/predicate.h"
#include "lab/scenario/scenario.h"
#include "lab/scenario/stage_details.h"

namespace raftarium::lab {

inline constexpr std::size_t kMaxAnswerSteps = 5;

// Something that a step marks on the stage: "S2", "S2[3]", "S2[3-5]", "S2.value" or "S2>S1".
struct StepPoint {
  raft::NodeId server;
  raft::Index first{};  // 0: no entries
  raft::Index last{};
  bool is_value = false;
  raft::NodeId to{};  // marks the message that is on its way from `server` to this one
};

// A step ends with the first event, after the step before it, at which `until` holds and `server` applies `rule`.
struct AnswerStep {
  std::optional<Predicate> until;
  raft::NodeId server;  // kNone: the step needs no decision
  std::string rule;
  std::optional<bool> taken;       // whether the server does what the rule says; nullopt: either
  std::string says;                // one sentence
  std::optional<Predicate> holds;  // the claims of that sentence
  std::vector<StepPoint> points;
  bool shows_decision = true;
  bool shows_timer = false;  // whether the decision restarts the election timer
  StageDetails details{};    // besides those of the whole run
};

// The run at one position of the answer's switch or slider.
struct AnswerVariant {
  std::string name;        // "off", "150 ms"
  std::string changes{};   // of settings, one per line; empty in the usual variant
  std::size_t shared = 0;  // number of steps that it has in common with the usual variant
  bool harms = false;      // its last step shows harm
  std::vector<AnswerStep> steps{};
  std::vector<sim::Command> acts{};  // carried out when playing begins
};

struct AnswerRunSpec {
  std::string opens;                 // the name of a built-in scenario
  std::optional<Scenario> scenario;  // or a scenario in the chapter itself
  sim::TimeUs from_us = 0;           // where playing begins
  bool has_rows = false;             // instead of the ring
  std::string shows;                 // the panel under the stage; may be empty
  std::string control;               // label of the switch or slider; empty if there is neither
  bool has_slider = false;
  std::vector<AnswerVariant> variants;  // at least one; a switch has "on" and "off"
  std::size_t usual = 0;                // the variant that opens first
  StageDetails details;
};

struct Answer {
  std::string id;                       // lasts, because links name it
  std::vector<std::string> former_ids;  // that still lead here
  std::string former_chapter;           // whose page still leads here; may be empty
  std::string question;
  std::string lead;  // the short answer
  std::vector<Paragraph> text;
  std::string source;                  // "paper §5.4.1"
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
};

// The error lists all mistakes, one per line, each with its place.
base::Result<Chapter> parse_chapter(const std::string& file, std::string_view markdown);

// Without styles, with a space between paragraphs.
std::string plain_text(const std::vector<Paragraph>& paragraphs);

}  // namespace raftarium::lab
