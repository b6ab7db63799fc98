#pragma once
// Reproduce: turns an incident into a scenario for the laboratory. It has the members, settings and faults that the
// logs show. The same members become leader in the same order, and fall for the same reasons. The scenario contains
// nothing else from the logs, in particular no names and addresses.

#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "lab/scenario/scenario.h"
#include "logs/tell/account.h"

namespace raftarium::logs {

struct Reproduction {
  lab::Scenario scenario;
  MemberList course;         // its leaders in order, by their index among the members
  MemberList wanted;         // the leaders in the logs, as far as they are reproduced
  bool same_course = false;  // course == wanted; if `open_end`, further leaders may follow
  bool open_end = false;     // the last wanted leader falls, and the logs do not show the next
  std::string faults;        // "n1 is cut off for 3 s"; empty if there are none
  // Leaders that no fault deposes as the logs say. The scenario has to force their fall, or shows another cause.
  MemberList unexplained;
  // A twin scenario with the same faults and a setting with which fewer leaders fall. Missing if no setting helps.
  std::optional<lab::Scenario> mended;
  MemberList mended_course;
  std::string remedy;  // the twin's setting: "PreVote"
};

// The error says why the incident does not fit into the laboratory.
base::Result<Reproduction> reproduce(const Account& account);

// The leaders in order. A member appears again each time it is elected. Very short leader terms are left out.
MemberList course_of(const Account& account);
MemberList course_of(const lab::Scenario& scenario);

// Describes the result, one sentence per line: the leaders, the faults, the effect of the remedy, what had to be
// assumed, and which server is which member.
std::vector<std::string> in_words(const Account& account, const Reproduction& made);

}  // namespace raftarium::logs
