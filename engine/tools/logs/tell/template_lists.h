#pragma once
// The warnings and errors that no finding explains, in words for the terminal, the report and the window.

#include <string>
#include <vector>

#include "logs/tell/account.h"

namespace raftarium::logs {

struct TemplateRow {
  std::string label;  // "error, 300 times, first at 08:10:00.431"
  Place place;
  std::string text;   // of the first line; safe to print
  std::string guess;  // "Only a guess: …"; empty if there is none, or an earlier row has the same
};

struct TemplateList {
  std::string title;
  std::vector<TemplateRow> rows;
  std::string rest;  // says how many are not shown; empty if all are
};

// The unexplained lines, then the known ones that passed. A list without rows is left out.
std::vector<TemplateList> template_lists(const Account& account);
// The time of the template's first line, no more complete or precise than the line has it. Empty if it has none.
std::string first_time(const History& history, const Template& lines);

}  // namespace raftarium::logs
