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
constexpr const char* kLessons = "lessons";  // finished without an ID; up to release 8, by anyone
std::string read_by(const std::string& student) {
  return student.empty() ? kLessons : "read by " + student;
}
std::string work_of(const std::string& student) { return "work of " + student; }
std::string done_by(const std::string& student) { return "done by " + student; }

// Names are separated by spaces.
std::vector<std::string> names_in(const std::string& text) {
  std::vector<std::string> words;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t end = std::min(text.find(' ', at), text.size());
    words.push_back(text.substr(at, end - at));
    at = end + 1;
  }
  return words;
}

bool has_name(const std::vector<std::string>& names, const std::string& name) {
  return std::find(names.begin(), names.end(), name) != names.end();
}

bool is_built_in_lesson(const std::string& name) {
  const auto files = embedded::lessons::files();
  return std::any_of(files.begin(), files.end(),
                     [&](const embedded::File& file) { return file.name == name + ".md"; });
}

}  // namespace

void StudentWork::keep_names(const std::string& place, const std::vector<std::string>& names) const {
  std::string text;
  for (const std::string& name : names) text += (text.empty() ? "" : " ") + name;
  if (host_.keep) host_.keep(place, text);
}

std::string StudentWork::listed_as(const std::string& exercise) const {
  return imported_.find(exercise) != nullptr ? exercise : classroom::present_name(exercise);
}

void StudentWork::note_tried() {
  chrome_.tried.clear();
  for (const classroom::SubmittedWork& one : work_.exercises)
    chrome_.tried.push_back(listed_as(one.exercise));
}

void StudentWork::load() {
  if (host_.kept) work_.student = host_.kept(kStudent);
  catch_up();
}

void StudentWork::catch_up() {
  chrome_.student = work_.student;
  recall_reading();
  if (!host_.kept) return;
  for_nobody_ = for_nobody_ || !host_.kept(kForNobody).empty();
  if (const std::string follows = host_.kept(kFollowsPath); !follows.empty())
    chrome_.follows_path = follows == "1";
  const std::string work = host_.kept(work_of(work_.student));
  if (work.empty()) return;
  auto read = classroom::read_submission("kept", work);
  if (read.ok()) work_.exercises = std::move(read->exercises);
  chrome_.done = names_in(host_.kept(done_by(work_.student)));
  for (std::string& name : chrome_.done) name = listed_as(name);
  note_tried();
  // If a teacher has changed an exercise since, the student has to solve it again.
  for (const classroom::SubmittedWork& one : work_.exercises) {
    const classroom::OwnTask* own = imported_.find(one.exercise);
    if (own != nullptr && !own->is_lesson &&
        find_exercise(imported_, one.exercise)->revision != one.revision)
      std::erase(chrome_.done, one.exercise);
  }
  note_late();
}

void StudentWork::recall_reading() {
  const auto stored = [&](const std::string& place) { return host_.kept ? host_.kept(place) : ""; };
  // What was read without an ID goes to the device's present student, and so not to the next one.
  const bool adopts = !student().empty() && stored(kStudent) == student() && !stored(kLessons).empty();
  std::vector<std::string> all = names_in(stored(read_by(student())));
  const std::vector<std::string> before = all;
  if (adopts) {
    for (std::string& key : names_in(stored(kLessons))) read_.push_back(std::move(key));
  }
  for (const std::string& key : read_) {
    if (!has_name(all, key)) all.push_back(key);
  }
  chrome_.followed = all;
  for (const classroom::OwnTask& own : imported_.all()) {
    const std::string key = progress_key(own);
    // Release 8 stored only the name. It stands for the first such file that is opened.
    if (!is_built_in_lesson(own.name) && std::erase(all, own.name) > 0 && !has_name(all, key))
      all.push_back(key);
    std::erase(chrome_.followed, own.name);
    if (has_name(all, key)) chrome_.followed.push_back(own.name);
  }
  read_ = std::move(all);
  if (read_ != before) keep_names(read_by(student()), read_);
  if (adopts && names_in(stored(read_by(student()))) == read_) keep_names(kLessons, {});
  recall_rounds();
}

void StudentWork::set_student(const std::string& id) {
  catch_up();
  std::vector<std::pair<classroom::SubmittedWork, bool>> brought;
  if (work_.student.empty() && !classroom::normal_id(id).empty()) {
    std::erase_if(work_.exercises, [&](const classroom::SubmittedWork& one) {
      const auto exercise = exercise_of(one);
      if (!exercise || !classroom::is_same_for_all(*exercise)) return false;
      brought.emplace_back(one, std::erase(chrome_.done, listed_as(one.exercise)) > 0);
      return true;
    });
    if (!brought.empty()) keep_work();  // the next student at this computer must not get it too
  }
  // Turns are the same for all students, so they go along too.
  std::vector<classroom::SubmittedTurn> turns = std::exchange(turns_, {});
  if (!work_.student.empty()) turns.clear();
  if (!turns.empty()) store_turns("");
  practice_.clear();
  if (!work_.student.empty()) read_.clear();
  work_.student = classroom::normal_id(id);
  if (host_.keep) host_.keep(kStudent, work_.student);
  work_.exercises.clear();
  chrome_.done.clear();
  chrome_.tried.clear();
  chrome_.late.clear();
  catch_up();
  for (auto& [work, solved] : brought) add(std::move(work), solved);
  for (classroom::SubmittedTurn& turn : turns) {
    const classroom::SubmittedTurn* stored = find_turn(turn.round);
    if (stored == nullptr || stored->moves.empty()) store_turn(std::move(turn));
  }
}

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

void StudentWork::note_late() {
  chrome_.late.clear();
  if (!chrome_.set || !chrome_.set->counts_first) return;
  for (const classroom::SubmittedWork& one : to_submission().exercises) {
    const auto exercise = exercise_of(one);
    if (exercise && exercise->has_fixed_question() &&
        classroom::fails_at_first(classroom::exercise_for(*exercise, student()), one))
      chrome_.late.push_back(listed_as(one.exercise));
  }
}

void StudentWork::stay_anonymous() {
  if (work_.student.empty() && !std::exchange(for_nobody_, true) && host_.keep)
    host_.keep(kForNobody, "yes");
}

const classroom::SubmittedWork* StudentWork::find(const std::string& exercise) const {
  const auto& all = work_.exercises;
  const auto found = std::find_if(all.begin(), all.end(), [&](const classroom::SubmittedWork& one) {
    return listed_as(one.exercise) == listed_as(exercise);
  });
  return found == all.end() ? nullptr : &*found;
}

void StudentWork::add(classroom::SubmittedWork fresh, bool solved) {
  catch_up();
  auto& done = chrome_.done;
  const std::string name = listed_as(fresh.exercise);
  const bool was_solved = std::find(done.begin(), done.end(), name) != done.end();
  if (solved && !was_solved) done.push_back(name);
  if (was_solved) practice_[name] = fresh.work;
  auto& all = work_.exercises;
  const auto known = std::find_if(all.begin(), all.end(), [&](const classroom::SubmittedWork& one) {
    return listed_as(one.exercise) == name;
  });
  if (known == all.end()) {
    all.push_back(std::move(fresh));
  } else {
    fresh.attempts = known->attempts += fresh.attempts;
    fresh.seconds = known->seconds += fresh.seconds;
    if (known->revision == fresh.revision && !known->first_answer.empty())
      fresh.first_answer = known->first_answer;
    if (known->revision == fresh.revision && !known->first_reason.empty())
      fresh.first_reason = known->first_reason;
    // A solved exercise stays solved if a later attempt fails.
    if (solved || !was_solved) *known = std::move(fresh);
  }
  note_tried();
  note_late();
  keep_work();
}

void StudentWork::keep_work() const {
  if (!host_.keep) return;
  classroom::Submission kept = work_;
  if (kept.student.empty()) kept.student = "nobody";  // read_submission() requires a name
  host_.keep(work_of(work_.student), classroom::to_json(kept));
  keep_names(done_by(work_.student), chrome_.done);
}

void StudentWork::note_followed(const std::string& lesson) {
  catch_up();
  // A task with rounds is done when they are, and not at its last page.
  if (chrome_.is_done(lesson) || chrome_.rounds.count(lesson) > 0) return;
  const classroom::OwnTask* own = imported_.find(lesson);
  read_.push_back(own != nullptr ? progress_key(*own) : lesson);
  recall_reading();
}

void StudentWork::set_follows_path(bool follows) {
  chrome_.follows_path = follows;
  if (host_.keep) host_.keep(kFollowsPath, follows ? "1" : "0");
}

classroom::Submission StudentWork::to_submission() const {
  classroom::Submission work = work_;
  if (chrome_.set) {
    std::erase_if(work.exercises, [&](const classroom::SubmittedWork& one) {
      return chrome_.set->place(listed_as(one.exercise)) == 0;
    });
    work.assignment = chrome_.set;
    work.assignment->id.clear();
    std::erase_if(work.assignment->names, [&](const std::string& name) {
      const classroom::OwnTask* own = imported_.find(name);
      const auto progress = chrome_.rounds.find(name);
      if (progress != chrome_.rounds.end())
        return progress->second.turns == 0 || !chrome_.set->counts_turns;
      return own != nullptr ? own->is_lesson : classroom::find_exercise(name) == nullptr;
    });
    if (work.assignment->names.empty()) return work;  // nothing is graded
    for (const std::string& task : chrome_.set->names) {
      for (const StoredRound& one : rounds_of(task)) {
        if (const classroom::SubmittedTurn* turn = find_turn(one.key))
          work.turns.emplace_back(*turn).round = one.round.name;
      }
    }
  }
  return work;
}

}  // namespace raftarium::viz
