#pragma once
// AnswerRunner: opens answers to questions about Raft, in their player or as text beside the user's own run.

#include <memory>
#include <string>

#include "base/result.h"
#include "viz/actions/answer_card.h"
#include "viz/app/document/session_manager.h"
#include "viz/app/student/student_work.h"

namespace raftarium::viz {

class AnswerRunner {
 public:
  // REQUIRES: all of them outlive this.
  AnswerRunner(const Host& host, Workbench& bench, SessionManager& sessions, StudentWork& work)
      : host_(host), bench_(bench), sessions_(sessions), work_(work) {}

  // Opens the player, at the step and with the switch that `link` names.
  base::Status open(const std::string& id, const lab::LinkParts& link = {});
  // The same for the first answer of a reading, or the one that `link` names.
  base::Status open(classroom::Reading reading, const lab::LinkParts& link);
  // The same, but a lesson or an exercise stays open, with the answer's text beside it. So does the user's own cluster
  // if the answer has no run.
  base::Status ask(const std::string& id, bool at_puzzle = false);
  base::Status demonstrate(const Mechanism& mechanism);
  // Shows only its text, beside the open cluster.
  base::Status show(const std::string& id);
  void open_in_course(const cmd::OpenCourseItem& command);
  // REQUIRES: a cluster is open.
  void carry_out(const cmd::AnswerCommand& command);

 private:
  // Begins as near to the card's position as it can. The error says why not even the answer's start can be played.
  // If that takes long to find out, the player opens and says it later.
  base::Status play(const AnswerCard& card);
  base::Status play_as_linked(AnswerCard card, const lab::LinkParts& link);
  void go_to_deciding_step(const AnswerCard& card, bool restores_rule);
  void leave_player(std::unique_ptr<Activity> next);
  void take_over();
  void open_laboratory(const cmd::OpenLaboratory& open);

  const Host& host_;
  Workbench& bench_;
  SessionManager& sessions_;
  StudentWork& work_;
};

}  // namespace raftarium::viz
