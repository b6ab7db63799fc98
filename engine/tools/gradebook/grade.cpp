#include "gradebook/grade.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <tuple>
#include <utility>

#include "base/encoding.h"
#include "base/hash.h"
#include "base/strings.h"
#include "base/text.h"
#include "classroom/catalog/own_tasks.h"
#include "gradebook/seating.h"
#include "gradebook/turns.h"
#include "lab/scenario/link.h"
#include "lab/scenario/release.h"

namespace raftarium::gradebook {

namespace {

constexpr const char* kNoSuchExercise = "there is no exercise of this name";

// Wrong first answers, in the words of the student's case before its servers were renamed.
std::vector<std::string> first_mistakes(const classroom::Exercise& exercise, const classroom::Exercise& own,
                                        const std::string& student,
                                        const classroom::SubmittedWork& submitted) {
  std::vector<std::string> mistakes;
  const auto note = [&](std::vector<lab::TaskChoice> classroom::Exercise::* answers,
                        const std::string& first) {
    for (const lab::TaskChoice& answer : own.*answers) {
      if (answer.says != first || classroom::is_right(own, answer)) continue;
      const classroom::Exercise plain =
          classroom::case_of(exercise, classroom::case_for(exercise, student)).value();
      mistakes.push_back((plain.*answers)[answer.place].says);
    }
  };
  const std::string& first = classroom::first_answer_of(submitted);
  if (!own.level.empty()) {
    // The page notes the first rule that was missed.
    for (std::size_t i = 0; i < classroom::kSituationCount && mistakes.empty(); ++i) {
      if (first == classroom::missed_in(static_cast<classroom::Situation>(i)).name)
        mistakes.push_back("Missed: " + first);
    }
  } else if (!own.generator.empty()) {
    // "4" means something else in each table, so only the misconception can be counted over a class.
    if (first == own.samples.at(1).answer) mistakes.push_back(own.misconception);
  } else if (own.kind() == classroom::ExerciseKind::Repair) {
    if (!first.empty() && !classroom::judge(own, {first, std::nullopt}).solved) mistakes.push_back(first);
  } else if (own.is_by_hand()) {
    if (first == classroom::kCannotBeDone && own.impossible.empty()) mistakes.push_back(first);
  } else if (own.several) {
    const classroom::AnswerSet chosen = classroom::chosen_in(own, first);
    if (chosen != 0 && !classroom::judge(own, {first, std::nullopt}).solved)
      mistakes.push_back(classroom::answer_of(
          classroom::case_of(exercise, classroom::case_for(exercise, student)).value(), chosen));
  } else {
    note(&classroom::Exercise::answers, first);
  }
  note(&classroom::Exercise::reasons, submitted.first_reason);
  return mistakes;
}

void add_own_work(const classroom::SubmittedWork& submitted, Grade& grade) {
  const classroom::Work& work = submitted.work;
  grade.reason = work.reason.empty() ? submitted.first_reason : work.reason;
  if (!work.recording || lab::journal_of(*work.recording).empty()) return;
  if (const auto link = lab::to_link(*work.recording))
    grade.replay = base::text("?replay=", base::query_encoded(work.recording->title), "#s=", *link);
}

class Grader {
 public:
  Grader(const std::vector<classroom::Exercise>& more, const Roster* roster, const Assignment* set)
      : roster_(roster), set_(set) {
    for (const classroom::Exercise& exercise : more) own_[classroom::own_name(exercise.name)] = &exercise;
    if (set == nullptr) return;
    for (const classroom::Exercise& exercise : set->brought) own_[exercise.name] = &exercise;
  }

  // Notes a student whose work others could have copied.
  void note(const std::string& student) { students_.insert(classroom::normal_id(student)); }

  // Returns false if none of its exercises counts.
  bool add(const std::string& file, const classroom::Submission& submission, const Seat& seat) {
    bool counts_any = false;
    for (const classroom::SubmittedWork& submitted : submission.exercises) {
      const classroom::Exercise* known = exercise_of(submitted);
      const std::string column = column_of(submitted, known);
      if (column.empty()) continue;
      counts_any = true;
      Grade grade;
      grade.student = classroom::normal_id(submission.student);
      grade.exercise = column;
      grade.attempts = submitted.attempts;
      grade.seconds = submitted.seconds;
      grade.file = file;
      grade.row = seat.row;
      grade.refused = seat.refused;
      if (grade.refused.empty()) replay(submitted, known, grade);
      const bool counts_first = set_ != nullptr
                                    ? set_->counts_first
                                    : submission.assignment && submission.assignment->counts_first;
      if (!counts_first && std::exchange(grade.failed_at_first, false) && grade.solved) has_retries_ = true;
      keep(std::move(grade), submitted);
    }
    if (set_ == nullptr) return counts_any;
    Grade blank;
    blank.student = classroom::normal_id(submission.student);
    blank.file = file;
    blank.row = seat.row;
    blank.refused = seat.refused;
    for (Grade& turn : turn_judge_.grades_of(submission, set_->turns, blank)) {
      counts_any = counts_any || set_->counts_turns;
      keep(std::move(turn), {});
    }
    return counts_any;
  }

  // Whether a point was given that "First answer counts" would deny.
  bool has_retries() const { return has_retries_; }

  std::vector<Grade> grades() const {
    std::vector<Grade> all;
    all.reserve(results_.size());
    for (const auto& [key, result] : results_) {
      Grade& grade = all.emplace_back(result.best);
      // An exercise that was handed in under both of its names has one column.
      if (columns_.contains(classroom::present_name(grade.exercise)) && !own_.contains(grade.exercise))
        grade.exercise = classroom::present_name(grade.exercise);
      if (grade.failed_at_first && std::exchange(grade.solved, false))
        grade.says = "Solved, but not with the first answer, which alone counts in this assignment.";
      grade.attempts = grade.seconds = 0;
      for (const Count& count : result.counts) {
        grade.attempts += count.attempts;
        grade.seconds += count.seconds;
      }
    }
    return all;
  }

 private:
  // The page's counters at the time of a submission. A page keeps counting, so a later submission includes the
  // attempts of earlier ones. If one count cannot follow from another, such as more attempts in less time, they come
  // from two devices and are added up. Otherwise two devices look like one, and only the higher count is reported,
  // which is a lower bound.
  struct Count {
    std::uint32_t attempts = 0;
    std::uint32_t seconds = 0;
    std::uint64_t work = 0;
  };
  static bool contains(const Count& later, const Count& one) {
    if (later.attempts == one.attempts) return later.seconds == one.seconds && later.work == one.work;
    return later.attempts > one.attempts && later.seconds >= one.seconds;
  }
  static void count(std::vector<Count>& counts, const Count& fresh) {
    const auto is_old = [&](const Count& one) { return contains(fresh, one); };
    const bool is_known =
        std::ranges::any_of(counts, [&](const Count& one) { return contains(one, fresh); });
    if (is_known) return;
    std::erase_if(counts, is_old);
    counts.push_back(fresh);
  }
  static std::uint64_t digest_of(const classroom::Work& work) {
    base::Hasher hasher;
    hasher.add(work.answer + work.reason);
    // The same work may come as a file, which names its release, and as a link, which does not.
    hasher.add(work.recording ? lab::to_json(lab::without_release(*work.recording), false) : std::string());
    return hasher.digest();
  }

  // Keeps the best grade of each student and exercise.
  void keep(Grade grade, const classroom::SubmittedWork& submitted) {
    columns_.insert(grade.exercise);
    const bool has_id = grade.row && !roster_->students[*grade.row].ids.empty();
    const Key key{has_id ? roster_->students[*grade.row].ids.front() : grade.student, grade.row,
                  own_.contains(grade.exercise) ? grade.exercise : classroom::present_name(grade.exercise)};
    Result& result = results_.try_emplace(key, Result{grade, {}}).first->second;
    if (grade.refused.empty() || result.counts.empty())
      count(result.counts, {submitted.attempts, submitted.seconds, digest_of(submitted.work)});
    const auto rank = [](const Grade& g) { return std::tuple(g.solved, g.refused.empty(), ~g.acts); };
    if (grade.mistakes.empty()) grade.mistakes = result.best.mistakes;
    // A later submission, perhaps from another browser, does not take a wrong first answer back.
    const bool failed_at_first = grade.failed_at_first || result.best.failed_at_first;
    if (rank(grade) > rank(result.best)) result.best = std::move(grade);
    result.best.failed_at_first = failed_at_first;
  }

  // The name under which a submission counts. Returns an empty text if it is not in the set.
  std::string column_of(const classroom::SubmittedWork& submitted, const classroom::Exercise* known) const {
    std::string name = known == nullptr ? submitted.exercise : known->name;
    if (set_ == nullptr) return name;
    const bool is_own =
        known != nullptr && known != classroom::find_exercise(submitted.exercise, submitted.revision);
    for (const std::string& wanted : set_->names) {
      const auto own = own_.find(wanted);
      const bool is_it =
          own == own_.end()
              ? (is_own ? submitted.exercise == wanted && classroom::find_exercise(wanted) == nullptr
                        : classroom::present_name(wanted) == classroom::present_name(name))
              : (is_own ? own->second->revision == known->revision : known == nullptr && name == wanted);
      if (is_it) return wanted;
    }
    return {};
  }

  void replay(const classroom::SubmittedWork& submitted, const classroom::Exercise* known,
              Grade& grade) const {
    if (known == nullptr) {
      const bool is_named =
          own_.contains(submitted.exercise) || classroom::find_exercise(submitted.exercise) != nullptr;
      grade.refused = is_named ? "it was made with another version of the exercise" : kNoSuchExercise;
      return;
    }
    classroom::Exercise done = *known;
    done.name = submitted.exercise;  // the variant depends on this name
    const classroom::Exercise own =
        classroom::exercise_for(done, grade.student, done.level.empty() ? 0 : submitted.work.round);
    const classroom::Judgement judgement = classroom::judge(own, submitted.work);
    grade.par = own.par;
    grade.solved = judgement.solved;
    grade.says = judgement.says;
    grade.refused = judgement.refused;
    grade.acts = judgement.acts;
    grade.time_us = judgement.time_us;
    if (grade.refused.empty()) {
      grade.mistakes = first_mistakes(done, own, grade.student, submitted);
      grade.failed_at_first = classroom::fails_at_first(own, submitted);
      if (own.is_by_hand()) add_own_work(submitted, grade);
    } else if (submitted.work.recording) {
      const std::string other = author(done, submitted.work, grade.student);
      if (!other.empty()) grade.refused = "this is the work of " + other;
    }
  }

  // The exercise as it was when the student did it. A class may have started a built-in exercise in an earlier
  // version. A teacher's own exercise has one revision, which identifies it even if the file was renamed. Returns
  // null if there is none.
  const classroom::Exercise* exercise_of(const classroom::SubmittedWork& submitted) const {
    const auto is_it = [&](const auto& one) { return one.second->revision == submitted.revision; };
    const auto named = own_.find(submitted.exercise);
    if (named != own_.end() && is_it(*named)) return named->second;
    if (const classroom::Exercise* ours = classroom::find_exercise(submitted.exercise, submitted.revision))
      return ours;
    const auto found = std::ranges::find_if(own_, is_it);
    return found == own_.end() ? nullptr : found->second;
  }

  // The other student whose variant has the seed of this recording.
  std::string author(const classroom::Exercise& exercise, const classroom::Work& work,
                     const std::string& not_this) const {
    for (const std::string& student : students_) {
      if (student != not_this && classroom::is_work_of(exercise, student, work.round, *work.recording))
        return student;
    }
    return {};
  }

  using Key = std::tuple<std::string, std::optional<std::size_t>, std::string>;  // student, row, exercise
  struct Result {
    Grade best;
    std::vector<Count> counts;
  };

  const Roster* roster_;
  const Assignment* set_;
  std::map<std::string, const classroom::Exercise*, std::less<>> own_;  // by name
  std::set<std::string> students_;
  std::set<std::string> columns_;
  std::map<Key, Result> results_;
  TurnJudge turn_judge_;
  bool has_retries_ = false;
};

using ReadSubmissions = std::vector<std::pair<const HandedIn*, classroom::Submission>>;

// A submission names a teacher's chapter, but only the link has its turns. Such a name becomes unknown.
Assignment assignment_named(const classroom::TaskSet& set, const std::vector<classroom::Exercise>& more,
                            GradeBook& book) {
  // If turns earn no points, the chapters are not named, and only the story's turns can be played again.
  const bool has_story = !set.counts_turns || set.place(classroom::kStoryTask) > 0;
  Assignment assignment{set.title, set.names, {}, set.counts_first, set.counts_turns};
  if (has_story) assignment.turns = classroom::turns_of(classroom::kStoryTask);
  if (!set.counts_turns) return assignment;
  std::erase(assignment.names, classroom::kStoryTask);
  for (const std::string& name : assignment.names) {
    const auto is_it = [&](const classroom::Exercise& one) {
      return classroom::own_name(one.name) == name;
    };
    if (classroom::find_exercise(name) == nullptr && std::ranges::none_of(more, is_it))
      book.unknown.push_back(name);
  }
  return assignment;
}

// A student can edit the link, so a single submission must not decide for the class.
std::optional<Assignment> submitted_assignment(const ReadSubmissions& read,
                                               const std::vector<classroom::Exercise>& more,
                                               GradeBook& book) {
  std::map<std::string, std::size_t> files;  // by link
  const classroom::TaskSet* set = nullptr;
  std::string first_student;  // who names an assignment
  for (const auto& [file, submission] : read) {
    if (!submission.assignment) continue;
    if (set == nullptr) first_student = classroom::normal_id(submission.student);
    set = &*submission.assignment;
    ++files[to_link(*set)];
  }
  if (set != nullptr && files.size() == 1 && 2 * files.begin()->second > read.size()) {
    book.notes.push_back("Graded by the assignment that the submissions name: " + files.begin()->first);
    const auto is_of_first = [&](const auto& one) {
      return !one.second.assignment || classroom::normal_id(one.second.student) == first_student;
    };
    if (std::ranges::all_of(read, is_of_first)) book.unconfirmed_link = files.begin()->first;
    return assignment_named(*set, more, book);
  }
  for (const auto& [link, count] : files)
    book.assignments.push_back(base::text('"', link, "\" (", count, " of ", read.size(), " files)"));
  return std::nullopt;
}

}  // namespace

GradeBook grade(const SubmissionFiles& found, const std::vector<classroom::Exercise>& more,
                const Roster* roster, const Assignment* set) {
  GradeBook book;
  Seating seating(roster, book.remarks);
  const auto complain = [&](const HandedIn& file, const std::string& why) {
    book.unread.push_back(why);
    if (!seating.place_unread(file, why)) book.unread_files.push_back(file.file);
  };
  ReadSubmissions read;
  for (const HandedIn& file : found.files) {
    auto submission = classroom::read_submission(file.file, file.bytes);
    if (!submission) {
      complain(file, submission.error().message);
      continue;
    }
    seating.note(file, submission->student);
    read.emplace_back(&file, std::move(*submission));
  }
  for (std::size_t i = 0; i < found.unread.size(); ++i) complain(found.unread_files[i], found.unread[i]);
  const std::optional<Assignment> submitted =
      set == nullptr ? submitted_assignment(read, more, book) : std::nullopt;
  if (submitted) set = &*submitted;
  Grader grader(more, roster, set);
  for (std::size_t row = 0; roster != nullptr && row < roster->students.size(); ++row) {
    for (const std::string& id : roster->students[row].ids) grader.note(id);
  }
  std::size_t told_otherwise = 0;
  std::size_t told_otherwise_of_turns = 0;
  for (const auto& [file, submission] : read) {
    grader.note(submission.student);
    if (set != nullptr && submission.assignment && submission.assignment->counts_first != set->counts_first)
      ++told_otherwise;
    if (set != nullptr && submission.assignment && submission.assignment->counts_turns != set->counts_turns)
      ++told_otherwise_of_turns;
  }
  for (const auto& [file, submission] : read) {
    const Seat seat = seating.place(*file, submission.student);
    if (!grader.add(file->file, submission, seat) && seat.row)
      seating.remark(*seat.row, set == nullptr ? "submitted a file without exercises"
                                               : "submitted a file without exercises of this assignment");
  }
  book.grades = grader.grades();
  std::ranges::copy_if(book.grades, std::back_inserter(book.turns),
                       [](const Grade& grade) { return grade.is_turn(); });
  const bool counts_turns = set != nullptr && set->counts_turns;
  std::erase_if(book.grades, [&](const Grade& grade) { return grade.is_turn() && !counts_turns; });
  if (told_otherwise_of_turns > 0)
    book.notes.push_back(base::text(counts_turns ? "Challenges earn points" : "Challenges earn no points",
                                    ", as your link says, but the link of ",
                                    base::counted(told_otherwise_of_turns, "submission"),
                                    " said otherwise."));
  book.has_set = set != nullptr;
  if (set != nullptr) book.title = set->title;
  if (set != nullptr && told_otherwise > 0)
    book.notes.push_back(base::text(set->counts_first ? "Only first answers count" : "Retries count",
                                    ", as your link says, but the link of ",
                                    base::counted(told_otherwise, "submission"), " said otherwise."));
  if (set == nullptr && grader.has_retries())
    book.notes.emplace_back(
        "Some points were earned after a wrong first answer. If only first answers count, give the assignment's link.");
  std::set<std::string> names;
  std::set<std::string> unknown(book.unknown.begin(), book.unknown.end());
  for (const Grade& grade : book.grades) {
    names.insert(grade.exercise);
    if (grade.refused == kNoSuchExercise) unknown.insert(grade.exercise);
  }
  book.unknown.assign_range(unknown);
  book.exercises = set != nullptr ? set->names : std::vector(names.begin(), names.end());
  for (std::size_t i = 0; counts_turns && i < set->turns.size(); ++i)
    book.exercises.push_back(column_of_turn(set->turns[i]));
  return book;
}

GradeBook grade(const std::vector<HandedIn>& files, const std::vector<classroom::Exercise>& more,
                const Roster* roster) {
  return grade(SubmissionFiles{files}, more, roster, nullptr);
}

base::Status check_all_known(const GradeBook& book, std::string_view remedy) {
  constexpr std::size_t kMaxNamed = 5;
  if (book.unknown.empty()) return {};
  std::vector<std::string> names;
  for (const std::string& name : book.unknown) {
    names.push_back(names.size() < kMaxNamed ? '"' + base::printable(name) + '"' : "others");
    if (names.size() > kMaxNamed) break;
  }
  return base::Error{base::text("No grades yet: students have submitted ", base::listed(names),
                                names.size() == 1 ? ", which is" : ", which are", " not built in. ",
                                remedy)};
}

base::Status check_one_assignment(const GradeBook& book, std::string_view remedy) {
  if (book.assignments.empty()) return {};
  return base::Error{base::text("No grades yet: the submissions disagree about the assignment. They name ",
                                base::listed(book.assignments), ". ", remedy)};
}

std::vector<std::string> ids_in(const std::vector<HandedIn>& files) {
  std::vector<std::string> ids;
  for (const HandedIn& file : files) {
    if (const auto submission = classroom::read_submission(file.file, file.bytes))
      ids.push_back(submission->student);
  }
  return ids;
}

}  // namespace raftarium::gradebook
