#pragma once
// A device on which students work: its store outlasts the screens, and it searches when a test says so.

#include <map>
#include <string>

#include "classroom/submissions/submission.h"
#include "gradebook/grade.h"
#include "screen.h"

namespace raftarium::viz {

struct StudentDevice {
  Host host();
  // Opens the link, and enters the id if it is not empty.
  void open(Screen& screen, const std::string& address, const std::string& id = "");
  void answer_search(Screen& screen);
  // What the student would submit now.
  classroom::Submission submission(Screen& screen);
  gradebook::GradeBook grades(Screen& screen, const std::string& assignment);

  std::map<std::string, std::string> store;
  std::string request;
  std::string link;
  std::string file;
};

}  // namespace raftarium::viz
