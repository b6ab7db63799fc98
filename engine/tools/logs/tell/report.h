#pragma once
// Writes an account for people and for programs.

#include <ostream>
#include <string>

#include "logs/tell/account.h"

namespace raftarium::logs {

// For a terminal: first the problems, then the events.
void write_text(const Account& account, std::ostream& out);
// For a postmortem: the same as a page. `diagram` is the file name of a picture made by write_svg(), or empty.
void write_markdown(const Account& account, const std::string& diagram, std::ostream& out);
// For programs: one JSON object.
void write_json(const Account& account, std::ostream& out);
// A lane for each member, with time from left to right. Colours show terms, and arrows show votes. Outages are marked.
void write_svg(const Account& account, std::ostream& out);

// "--group a, --group b": the options that show the other groups. If there are many, only the first ones.
std::string other_groups(const History& history);

}  // namespace raftarium::logs
