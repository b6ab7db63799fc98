#pragma once
// IncidentModel: everything about an incident that does not depend on the moment shown.

#include <cstdint>
#include <vector>

#include "logs/merge/votes.h"
#include "logs/tell/at_moment.h"
#include "logs/tell/axis.h"
#include "logs/tell/template_lists.h"

namespace raftarium::viz {

struct IncidentModel {
  // A process in one term.
  struct Stretch {
    logs::TimeUs from_us = 0;
    logs::TimeUs until_us = 0;
    std::uint64_t term = 0;
  };

  explicit IncidentModel(logs::Account its_account);
  IncidentModel(const IncidentModel&) = delete;
  IncidentModel& operator=(const IncidentModel&) = delete;

  logs::Account account;
  std::vector<logs::TemplateList> template_lists;
  logs::Axis axis;
  std::vector<logs::Vote> votes;
  logs::Moments moments;
  std::vector<std::vector<Stretch>> lanes;  // by member
};

}  // namespace raftarium::viz
