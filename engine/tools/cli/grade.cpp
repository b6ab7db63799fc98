// Grades submissions.

#include "gradebook/grade.h"

#include <algorithm>
#include <filesystem>
#include <ostream>
#include <set>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"
#include "classroom/catalog/content.h"
#include "cli/commands.h"
#include "cli/grade_output.h"
#include "cli/submission_files.h"
#include "gradebook/grade_table.h"
#include "json/given_file.h"
#include "lab/telling/narration_fold.h"
#include "lab/timeline/play.h"
#include "output/backups.h"
#include "output/extensions.h"
#include "output/files.h"

namespace raftarium::cli {

namespace {

namespace fs = std::filesystem;

// `packed` may be null; otherwise it gets the exercises' files, for an autograder.
base::Result<std::vector<classroom::Exercise>> exercises_in(const std::string& folder, std::ostream& err,
                                                            archive::NamedFiles* packed = nullptr) {
  std::vector<classroom::Exercise> exercises;
  if (folder.empty()) return exercises;
  const auto files = files_in({folder});
  if (!files) return files.error();
  for (const std::string& file : *files) {
    if (output::extension_of(file) != ".json") continue;
    const auto text = json::read_given_file(file);
    if (!text) return text.error();
    const classroom::Content content = classroom::recognise(base::printable(file), *text);
    const bool is_exercise = content.kind == classroom::ContentKind::Exercise && content.link.empty();
    if (!is_exercise && content.kind != classroom::ContentKind::Unknown) continue;
    auto exercise = classroom::read_exercise(content.name, *text);
    if (!exercise && !is_exercise) {
      err << "warning: --exercises: skipped " << content.name << ", which is not an exercise\n";
      continue;
    }
    if (!exercise) return exercise.error();
    exercises.push_back(std::move(*exercise));
    if (packed != nullptr)
      packed->emplace_back(
          base::text("exercises/", exercises.size(), "/", fs::path(file).filename().string()), *text);
  }
  return exercises;
}

// `given`: a link, or a file that contains one.
base::Result<gradebook::HandedIn> link_in(const std::string& given) {
  std::error_code error;
  if (given.contains('=') && !fs::exists(given, error)) return gradebook::HandedIn{"--set", given};
  auto text = json::read_given_file(given);
  if (!text) return text.error();
  return gradebook::HandedIn{base::printable(given), std::move(*text)};
}

// An autograder sees only one student, who can edit the link in the submission. So it needs the teacher's.
base::Status write_autograder(const GradeRequest& request, std::ostream& out, std::ostream& err) {
  if (request.set.empty())
    return base::Error{
        "grade: --gradescope needs the assignment's link, which decides what counts; add --set 'LINK'"};
  const auto link = link_in(request.set);
  if (!link) return link.error();
  archive::NamedFiles files{{"set.txt", link->bytes}};
  const auto more = exercises_in(request.exercises, err, &files);
  if (!more) return more.error();
  if (const auto set = gradebook::read_assignment(link->file, link->bytes, *more); !set) return set.error();
  if (!request.roster.empty()) {
    const auto text = json::read_given_file(request.roster);
    const auto roster =
        text ? gradebook::read_roster(base::printable(request.roster), *text) : text.error();
    if (!roster) return roster.error();
    files.emplace_back("roster.csv", *text);
  }
  return copy_autograder("autograder.zip", files, request.gradescope, out, err);
}

// Returns nullopt if the request has no roster. Gradescope's submitters narrow the roster of the course.
base::Result<std::optional<gradebook::Roster>> roster_of(const GradeRequest& request,
                                                         const SubmissionFiles& found) {
  std::optional<gradebook::Roster> roster;
  if (!request.roster.empty()) {
    const auto text = json::read_given_file(request.roster);
    auto read = text ? gradebook::read_roster(base::printable(request.roster), *text,
                                              gradebook::ids_in(found.files))
                     : text.error();
    if (!read) return read.error();
    roster = std::move(*read);
  }
  if (!request.metadata.empty()) {
    const auto text = json::read_given_file(request.metadata);
    auto read = text ? gradebook::read_submitters(base::printable(request.metadata), *text,
                                                  roster ? &*roster : nullptr)
                     : text.error();
    if (!read) return read.error();
    roster = std::move(*read);
  }
  return roster;
}

// "grades.csv" → "grades.details.csv"
std::string details_file(const std::string& out) {
  return fs::path(out).replace_extension(".details.csv").string();
}

// Refuses an output that would replace an input.
base::Status check_inputs_survive(const GradeRequest& request, const GradeOutput& target) {
  const std::string details = target.file.empty() || target.is_json ? "" : details_file(target.file);
  for (const std::string* file : {&target.file, &details, &request.results}) {
    for (const auto& [option, input] :
         {std::pair("--roster", &request.roster), std::pair("--set", &request.set),
          std::pair("--metadata", &request.metadata)}) {
      // "new/../roster.csv" leads to no file until its folder is created.
      std::error_code error;
      if (!is_same_file(*input, *file) &&
          !is_same_file(*input, fs::weakly_canonical(fs::path(*file).lexically_normal(), error).string()))
        continue;
      return base::Error{"grade: " + base::printable(*file) + " is the file of " + option +
                         " and would be overwritten; choose another file"};
    }
  }
  return {};
}

// Removes the command's own files from `paths`: the roster and the tables of an earlier run may be in the same
// folder. Refuses to overwrite a submission.
base::Status leave_out_own_files(const GradeRequest& request, std::vector<std::string>& paths) {
  const auto is_of = [](const std::string& path, const std::string& file) {
    return !file.empty() && is_same_file(path, file);
  };
  for (const std::string& file : {request.out, request.results}) {
    const auto path = std::ranges::find_if(paths, [&](const std::string& one) { return is_of(one, file); });
    if (path == paths.end()) continue;
    const auto text = json::read_given_file(*path);
    if (text && classroom::read_submission(*path, *text))
      return base::Error{"grade: " + base::printable(file) +
                         " is a submission and would be overwritten; choose another file"};
  }
  std::vector<std::string> own{request.roster, request.metadata, request.out, request.results, request.set};
  if (!request.out.empty()) own.push_back(details_file(request.out));
  std::error_code error;
  for (const std::string& table : {request.out, details_file(request.out)}) {
    for (std::size_t number = 1; fs::exists(output::backup_name(table, number), error); ++number)
      own.push_back(output::backup_name(table, number));
  }
  const auto is_own = [&](const std::string& path) {
    return std::ranges::any_of(own, [&](const std::string& file) { return is_of(path, file); });
  };
  std::erase_if(paths, is_own);
  return {};
}

// Prints what happens in each recording, like the command `run`.
void explain(const std::vector<gradebook::HandedIn>& files, std::ostream& out) {
  for (const gradebook::HandedIn& file : files) {
    const auto submission = classroom::read_submission(file.file, file.bytes);
    if (!submission) continue;
    for (const classroom::SubmittedWork& submitted : submission->exercises) {
      out << base::printable(submitted.exercise) << " of " << base::printable(submission->student) << '\n';
      if (!submitted.work.answer.empty())
        out << "  answered: " << base::printable(submitted.work.answer) << '\n';
      if (!submitted.work.reason.empty())
        out << "  because: " << base::printable(submitted.work.reason) << '\n';
      if (!submitted.first_answer.empty() && submitted.first_answer != submitted.work.answer)
        out << "  first answer: " << base::printable(submitted.first_answer) << '\n';
      if (!submitted.work.recording) continue;
      lab::StoryFold fold;
      const auto say = [&](const lab::StoryLine& line) { out << "  " << lab::printed(line) << '\n'; };
      lab::play(*submitted.work.recording, [&](const lab::StoryLine& line) {
        fold.add(line);
        fold.tell_settled(say);
      });
      fold.tell_rest(say);
    }
  }
}

// Prints the grades, or adds their files to `files`. Returns notes for the teacher, which hold once those are written.
base::Result<std::vector<std::string>> put_grades(const GradeOutput& target,
                                                  const gradebook::GradeBook& book,
                                                  const gradebook::Roster* roster,
                                                  const gradebook::Marking& marking, output::Files& files,
                                                  std::ostream& out) {
  std::vector<std::string> notes;
  if (!target.is_printed && target.file.empty()) return notes;
  const auto add = [&](const std::string& file, const std::string& text) {
    if (std::string note = output::back_up(file, text, files); !note.empty())
      notes.push_back(std::move(note));
    files.add(file) << text;
  };
  const auto put = [&](const std::string& text) {
    if (!target.is_printed) return add(target.file, text);
    out << text;
  };
  if (target.is_json) {
    put(to_json(book));
    return notes;
  }
  auto tables = gradebook::to_tables(book, roster, marking);
  if (!tables) return base::Error{"grade: " + base::printable(tables.error().message)};
  notes = std::move(tables->notes);
  if (!tables->conflicts.empty()) notes.emplace_back("Conflicts with the roster's grades:");
  for (const std::string& conflict : tables->conflicts) notes.push_back("  " + conflict);
  if (target.has_tabs) tables->to_import.separator = '\t';
  put(to_csv(tables->to_import));
  if (!tables->details) return notes;
  if (!target.is_printed && !output::is_stream(target.file)) {
    add(details_file(target.file), to_csv(*tables->details));
    notes.push_back(details_file(target.file) + " has the remarks and each exercise.");
    return notes;
  }
  for (std::size_t row = 0; row < roster->students.size(); ++row) {
    const std::string remarks = remarks_of(book, *roster, row);
    if (!remarks.empty()) notes.push_back(roster->students[row].called() + ": " + remarks);
  }
  return notes;
}

// Explains exit code 1 when there is no report. Work without a row is always named, because no table shows it.
void tell_refused(const gradebook::GradeBook& book, bool has_roster, bool has_report, std::ostream& err) {
  std::set<std::string> told;
  for (const gradebook::Grade& grade : book.grades) {
    const bool lacks_row = has_roster && !grade.row;
    if (grade.refused.empty() || (has_report && !lacks_row)) continue;
    const std::string line = grade.file + ": " + (lacks_row ? "the work" : grade.exercise) + " of " +
                             grade.student + " is not counted: " + grade.refused;
    if (told.insert(line).second) err << base::printable(line) << '\n';
  }
}

}  // namespace

int grade(const GradeRequest& request, std::ostream& out, std::ostream& err) {
  const auto fail = [&](const base::Error& error) {
    err << error.message << '\n';
    return 2;
  };
  if (!request.gradescope.empty()) {
    if (const auto written = write_autograder(request, out, err); !written) return fail(written.error());
    if (request.paths.empty()) return 0;
  }
  const GradeOutput target = grade_output_of(request.out);
  if (const auto status = check_inputs_survive(request, target); !status) return fail(status.error());
  auto paths = files_in(request.paths);
  if (!paths) return fail(paths.error());
  if (const auto status = leave_out_own_files(request, *paths); !status) return fail(status.error());
  if (paths->empty())
    return fail({"grade: expected submissions (files, folders or zip archives), got none"});
  auto more = exercises_in(request.exercises, err);
  if (!more) return fail(more.error());
  if (more->empty() && !request.exercises.empty())
    err << "warning: --exercises: " << base::printable(request.exercises) << " contains no exercise\n";

  std::optional<gradebook::Assignment> set;
  if (!request.set.empty()) {
    const auto link = link_in(request.set);
    auto given = link ? gradebook::read_assignment(link->file, link->bytes, *more) : link.error();
    if (!given) return fail(given.error());
    set = std::move(*given);
    more->append_range(set->brought);
  }

  const SubmissionFiles read = read_submission_files(*paths);
  const auto listed = roster_of(request, read);
  if (!listed) return fail(listed.error());
  const gradebook::Roster* roster = *listed ? &**listed : nullptr;
  const gradebook::GradeBook book = gradebook::grade(read, *more, roster, set ? &*set : nullptr);
  // JSON has no grades, and the autograder tells each student what it could not grade.
  const base::Status known = gradebook::check_all_known(
      book, "Give the assignment's link with --set, or the folder of your exercises with --exercises.");
  if (!known && !target.is_json && request.results.empty())
    return fail({"grade: " + known.error().message});
  const base::Status agreed =
      gradebook::check_one_assignment(book, "Give the assignment's link with --set.");
  if (!agreed && request.results.empty()) return fail({"grade: " + agreed.error().message});
  for (const std::string& note : book.notes) err << note << '\n';
  if (roster != nullptr && roster->table.was_windows_1252) {
    err << base::printable(request.roster) << ": is not UTF-8, so it was read as Windows-1252. "
        << gradebook::kCheckTheNames << '\n';
  }

  output::Files files({.make_folders = true});
  if (!request.results.empty()) files.add(request.results) << gradebook::to_gradescope(book);
  if (read.files.empty()) {  // keep an existing table, as for an empty folder
    for (const std::string& why : read.unread) err << base::printable(why) << '\n';
    const base::Status written = files.commit();
    return written ? 2 : fail(written.error());
  }
  const gradebook::Marking marking{
      request.column,
      book.title,
      request.hundredths,
      request.lower_grades,
      request.zero_missing,
      {" with --column", " with --points", " with --set", " with --lower-grades", " with --zero-missing"}};
  const auto notes = put_grades(target, book, roster, marking, files, out);
  if (!notes) return fail(notes.error());
  if (const base::Status written = files.commit(); !written) return fail(written.error());
  for (const std::string& note : *notes) err << base::printable(note) << '\n';
  if (request.explain) explain(read.files, target.is_printed ? err : out);
  if (!target.is_printed) out << students_told(book) << class_told(book, *more, roster);
  tell_refused(book, roster != nullptr, !target.is_printed, err);
  for (const std::string& why : book.unread) err << base::printable(why) << '\n';
  const bool refused = std::ranges::any_of(
      book.grades, [](const gradebook::Grade& grade) { return !grade.refused.empty(); });
  return refused || !book.unread.empty() ? 1 : 0;
}

}  // namespace raftarium::cli
