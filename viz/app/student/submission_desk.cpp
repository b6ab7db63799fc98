#include "viz/app/student/submission_desk.h"

#include <cctype>

#include "viz/app/activities/activity.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {
namespace {

// Keeps letters of all languages, so that two students of a class do not get the same file name.
std::string in_file_name(std::string id) {
  for (char& c : id) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte < 0x80 && std::isalnum(byte) == 0) c = '_';
  }
  return id;
}

}  // namespace

void SubmissionDesk::ask_for_id(const std::string& exercise) {
  bench_.selection().submission.for_whom = exercise;
  bench_.open_popup("hand_in");
}

bool SubmissionDesk::asks_for_id_first(const std::string& exercise, bool anonymous) {
  if (anonymous) work_.stay_anonymous();
  const std::optional<TaskSet>& set = bench_.chrome().set;
  if (!set || set->place(exercise) == 0 || work_.has_chosen_student()) return false;
  ask_for_id(exercise);
  return true;
}

void SubmissionDesk::set_student(const std::string& id) {
  const bool is_another = !work_.student().empty() && work_.student() != classroom::normal_id(id);
  if (is_another) sessions_.keep();
  work_.set_student(id);
  bench_.activity().student_changed(is_another);
  if (is_another && bench_.is_led()) sessions_.set_place({});
  bench_.selection().submission.student = work_.student();
  if (bench_.chrome().card) bench_.show(bench_.chrome().card);  // it names the student
}

void SubmissionDesk::correct_student() {
  work_.take_over_from_replaced();
  bench_.activity().student_changed(false);
}

void SubmissionDesk::switch_student() {
  if (!work_.student().empty()) set_student("");
  ask_for_id(bench_.is_exercising() ? bench_.activity().task().name : "");
}

void SubmissionDesk::hand_in(bool as_link) {
  work_.catch_up();
  const classroom::Submission work = work_.to_submission();
  if (!work.has_work()) return bench_.say(text::kNothingToHandIn, true);
  if (work.student.empty()) return bench_.say(text::kSayWhoFirst, true);
  if (as_link) {
    const auto link = classroom::to_link(work);
    if (!link) return bench_.say(link.error().message, true);
    return bench_.notices().copy(host_.share, *link, "Link", text::kLinkWithWork);
  }
  if (!host_.save) return;
  const auto saved =
      host_.save("exercises_of_" + in_file_name(work.student) + ".json", classroom::to_json(work));
  bench_.say(saved ? *saved : saved.error().message, !saved);
}

void SubmissionDesk::save_work() {
  work_.catch_up();
  if (!work_.to_submission().has_work()) return bench_.steer(cmd::Export{"session"});
  bench_.open_popup("hand_in");
}

}  // namespace raftarium::viz
