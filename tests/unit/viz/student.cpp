#include "student.h"

#include "hunt/whatif/whatif.h"
#include "support/test.h"

namespace raftarium::viz {

Host StudentDevice::host() {
  Host made;
  made.reduced_motion = true;
  made.keep = [this](const std::string& name, const std::string& text) { store[name] = text; };
  made.kept = [this](const std::string& name) { return store[name]; };
  made.search = [this](const std::string& asked) { request = asked; };
  made.share = [this](const std::string& query) { link = query; };
  made.save = [this](const std::string& name, const std::string& text) -> base::Result<std::string> {
    file = text;
    return name;
  };
  return made;
}

void StudentDevice::open(Screen& screen, const std::string& address, const std::string& id) {
  store["visit for nobody"] = "yes";
  if (!id.empty()) {
    screen.app().steer(cmd::SetStudent{id});
    screen.draw();
  }
  screen.app().ui().set_reads(true);
  REQUIRE(screen.app().open_link(address).ok());
  screen.draw(3);
}

void StudentDevice::answer_search(Screen& screen) {
  REQUIRE_FALSE(request.empty());
  screen.app().searched(hunt::answer_search(std::exchange(request, {}), {}), true);
  screen.draw(3);
}

classroom::Submission StudentDevice::submission(Screen& screen) {
  file.clear();
  screen.app().steer(cmd::Submit{});
  screen.draw(2);
  return classroom::read_submission("submitted", file).value();
}

gradebook::GradeBook StudentDevice::grades(Screen& screen, const std::string& assignment) {
  const gradebook::Assignment set = gradebook::read_assignment("link", assignment, {}).value();
  return gradebook::grade(gradebook::SubmissionFiles{{{"work.json", to_json(submission(screen))}}},
                          set.brought, nullptr, &set);
}

}  // namespace raftarium::viz
