#include "viz/app/student/student_work.h"

#include <algorithm>
#include <utility>

#include "embedded/lessons.h"

namespace raftarium::viz {
namespace {

// Names in the host's store. Earlier versions wrote them too.
constexpr const char* kStudent = "student";
constexpr const char* kForNobody = "visit for nobody";
constexpr const char* kFollowsPath = "visit path";

bool is_built_in_lesson(const std::string& name) {
  const auto files = embedded::lessons::files();
  return std::ranges::any_of(files, [&](const embedded::File& file) { return file.name == name + ".md"; });
}

}  // namespace

void StudentWork::load() {
  student_ = stored_student_ = stored(kStudent);
  chrome_.follows_path = stored(kFollowsPath) == "1";
  fingerprint_ = store_.fingerprint(student_);
  take_over("");
}

std::optional<std::string> StudentWork::student_entered_elsewhere() const {
  std::string id = stored(kStudent);
  return id == stored_student_ ? std::nullopt : std::optional(std::move(id));
}

bool StudentWork::follow_record() {
  std::string fingerprint = store_.fingerprint(student_);
  if (fingerprint == fingerprint_) return false;
  fingerprint_ = std::move(fingerprint);
  take_over("");
  return true;
}

void StudentWork::catch_up() {
  for_nobody_ = for_nobody_ || !stored(kForNobody).empty();
  record_ = store_.load(student_);
  // Release 8 stored only the name of a teacher's task. It stands for the first such file that is opened.
  for (const classroom::OwnTask& own : imported_.all()) {
    if (is_built_in_lesson(own.name) || !record_.has_finished(own.name)) continue;
    change_record([this, name = own.name, key = progress_key(own)](StudentRecord& record) {
      std::erase(record.finished, name);
      apply(event::Finished{key}, imported_, record);
    });
  }
  show_record();
}

void StudentWork::record(const StudentEvent& event) {
  change_record([this, event](StudentRecord& record) { apply(event, imported_, record); });
  show_record();
}

// What another tab has changed just before is still news for follow_record().
void StudentWork::change_record(RecordStore::Change change) {
  const bool was_current = fingerprint_ == store_.fingerprint(student_);
  record_ = store_.change(student_, std::move(change));
  if (was_current) fingerprint_ = store_.fingerprint(student_);
}

void StudentWork::show_record() {
  chrome_.student = student_;
  chrome_.followed = record_.finished;
  for (const classroom::OwnTask& own : imported_.all()) {
    std::erase(chrome_.followed, own.name);
    if (record_.has_finished(progress_key(own))) chrome_.followed.push_back(own.name);
  }
  chrome_.done.clear();
  chrome_.tried.clear();
  chrome_.late.clear();
  for (const std::string& name : record_.solved) chrome_.done.push_back(listed_name(imported_, name));
  for (const classroom::SubmittedWork& one : record_.exercises) {
    const std::string& name = chrome_.tried.emplace_back(listed_name(imported_, one.exercise));
    const bool counts_first = chrome_.set && chrome_.set->counts_first && chrome_.set->is_graded(name);
    const classroom::OwnTask* own = imported_.find(name);
    const bool is_own = own != nullptr && !own->is_lesson;
    const auto exercise = counts_first || is_own ? exercise_of(one) : std::nullopt;
    if (is_own && !exercise) std::erase(chrome_.done, name);  // the teacher has changed it since
    if (counts_first && exercise && exercise->has_fixed_question() &&
        classroom::fails_at_first(classroom::exercise_for(*exercise, student_), one))
      chrome_.late.push_back(name);
  }
  show_rounds();
}

// The work leaves the other record, so that the next student at this computer does not get it too. Two records with
// work may be those of two students, and could not be parted again, so the work of an ID is then only copied.
void StudentWork::take_over(const std::string& from) {
  if (student_.empty() || from == student_) return catch_up();
  StudentRecord taken = store_.load(from);
  std::erase_if(taken.exercises, [&](const classroom::SubmittedWork& one) {
    const auto exercise = exercise_of(one);
    return !exercise || !classroom::is_same_for_all(*exercise);
  });
  if (taken.is_empty()) return catch_up();
  const bool is_moved = from.empty() || store_.load(student_).is_empty();
  record(event::TookOver{taken});
  if (!is_moved) return;
  store_.change(from,
                [this, taken](StudentRecord& left) { apply(event::GaveAway{taken}, imported_, left); });
  catch_up();  // a full store may have room for the work now
}

void StudentWork::set_student(const std::string& id, Entered where) {
  const std::string before = std::exchange(student_, classroom::normal_id(id));
  const bool is_replaced = where == Entered::Here && !student_.empty() && student_ != before &&
                           !record_.is_empty() && store_.load(student_).is_empty();
  chrome_.replaced_student = is_replaced ? before : "";
  practice_.clear();
  fingerprint_ = store_.fingerprint(student_);
  take_over("");
  // Only now, or another window could follow and take over the same work.
  if (host_.keep && where == Entered::Here) host_.keep(kStudent, student_);
  stored_student_ = where == Entered::Here ? stored(kStudent) : id;
}

void StudentWork::take_over_from_replaced() { take_over(std::exchange(chrome_.replaced_student, {})); }

std::optional<classroom::Exercise> StudentWork::exercise_of(const classroom::SubmittedWork& work) const {
  auto exercise = find_exercise(imported_, work.exercise);
  return exercise && exercise->revision == work.revision ? exercise : std::nullopt;
}

classroom::Work StudentWork::next_attempt(const classroom::Exercise& exercise) {
  catch_up();
  const classroom::SubmittedWork* stored = find(exercise.name);
  const auto practised = practice_.find(exercise.name);
  if (practised != practice_.end()) return classroom::next_attempt(exercise, student(), practised->second);
  if (stored == nullptr || stored->revision != exercise.revision) return {};
  return classroom::next_attempt(exercise, student(), stored->work);
}

void StudentWork::stay_anonymous() {
  if (student_.empty() && !std::exchange(for_nobody_, true) && host_.keep) host_.keep(kForNobody, "yes");
}

const classroom::SubmittedWork* StudentWork::find(const std::string& exercise) const {
  const auto& all = record_.exercises;
  const auto found = std::ranges::find_if(all, [&](const classroom::SubmittedWork& one) {
    return listed_name(imported_, one.exercise) == listed_name(imported_, exercise);
  });
  return found == all.end() ? nullptr : &*found;
}

void StudentWork::add(classroom::SubmittedWork fresh, bool solved) {
  catch_up();
  const std::string name = listed_name(imported_, fresh.exercise);
  if (std::ranges::contains(chrome_.done, name)) practice_[name] = fresh.work;
  record(event::Attempted{std::move(fresh), solved});
}

void StudentWork::note_followed(const std::string& lesson) {
  // A task with rounds is done when they are, and not at its last page.
  if (is_following_link_ || chrome_.is_done(lesson) || chrome_.rounds.contains(lesson)) return;
  const classroom::OwnTask* own = imported_.find(lesson);
  record(event::Finished{own != nullptr ? progress_key(*own) : lesson});
}

void StudentWork::set_follows_path(bool follows) {
  chrome_.follows_path = follows;
  if (host_.keep) host_.keep(kFollowsPath, follows ? "1" : "0");
}

classroom::Submission StudentWork::to_submission() const {
  classroom::Submission work{student_, record_.exercises, chrome_.set};
  if (!chrome_.set) return work;
  std::erase_if(work.exercises, [&](const classroom::SubmittedWork& one) {
    return !chrome_.set->is_graded(listed_name(imported_, one.exercise));
  });
  work.assignment->id.clear();
  work.assignment->practice.clear();
  std::erase_if(work.assignment->names, [&](const std::string& name) {
    if (!chrome_.set->is_graded(name)) return true;
    const classroom::OwnTask* own = imported_.find(name);
    const auto progress = chrome_.rounds.find(name);
    if (progress != chrome_.rounds.end()) return progress->second.turns == 0 || !chrome_.set->counts_turns;
    return own != nullptr ? own->is_lesson : classroom::find_exercise(name) == nullptr;
  });
  if (work.assignment->names.empty()) return work;  // nothing is graded
  for (const std::string& task : chrome_.set->names) {
    for (const StoredRound& one : rounds_of(task)) {
      if (const classroom::SubmittedTurn* turn = record_.turn_in(one.key))
        work.turns.emplace_back(*turn).round = one.round.name;
    }
  }
  return work;
}

}  // namespace raftarium::viz
