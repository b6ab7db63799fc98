#include "viz/app/student/submission_desk.h"

#include <cctype>

#include "base/text.h"
#include "base/writing_systems.h"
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
  const std::size_t length = base::character_count(classroom::normal_id(id));
  if (length <= classroom::kMaxStudentId) return change_student(id, StudentWork::Entered::Here);
  bench_.say(base::text("A student ID has at most ", classroom::kMaxStudentId,
                        " characters, but this one has ", length, '.'),
             true);
}

void SubmissionDesk::follow_student() {
  const std::optional<std::string> id = work_.student_entered_elsewhere();
  if (!id || is_busy()) return;
  change_student(*id, StudentWork::Entered::Elsewhere);
  bench_.say(id->empty() ? "The student ID was removed in another window."
                         : "The student ID was changed to " + *id + " in another window.",
             false);
  bench_.refresh();
}

void SubmissionDesk::follow_store() {
  follow_student();
  if (is_busy()) return;
  if (work_.follow_record()) {
    bench_.activity().record_changed();
    bench_.wake();
  }
  if (const std::string notice = work_.take_notice(); !notice.empty()) bench_.say(notice, true);
}

void SubmissionDesk::change_student(const std::string& id, StudentWork::Entered where) {
  const bool is_another = !work_.student().empty() && work_.student() != classroom::normal_id(id);
  if (is_another) sessions_.keep();
  work_.set_student(id, where);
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
  const auto text = classroom::to_file(work);
  const auto saved =
      text ? host_.save("exercises_of_" + in_file_name(work.student) + ".json", *text) : text;
  bench_.say(saved ? *saved : saved.error().message, !saved);
}

void SubmissionDesk::save_work() {
  work_.catch_up();
  if (!work_.to_submission().has_work()) return bench_.steer(cmd::Export{"session"});
  bench_.open_popup("hand_in");
}

}  // namespace raftarium::viz
