// Grades hand-ins.

#include "gradebook/grade.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <ostream>

#include "base/encoding.h"
#include "cli/commands.h"
#include "cli/hand_in_files.h"
#include "gradebook/grade_table.h"
#include "json/given_file.h"
#include "lab/telling/narration_fold.h"
#include "lab/timeline/play.h"

namespace raftarium::cli {

namespace {

namespace fs = std::filesystem;

bool ends_with(const std::string& text, const std::string& ending) {
  return text.size() >= ending.size() &&
         text.compare(text.size() - ending.size(), ending.size(), ending) == 0;
}

base::Result<std::vector<classroom::Exercise>> exercises_in(const std::string& folder) {
  std::vector<classroom::Exercise> exercises;
  if (folder.empty()) return exercises;
  const auto files = files_in({folder});
  if (!files) return files.error();
  for (const std::string& file : *files) {
    if (!ends_with(file, ".json")) continue;
    const auto text = json::read_given_file(file);
    auto exercise = text ? classroom::read_exercise(file, *text) : text.error();
    if (!exercise) return exercise.error();
    exercises.push_back(std::move(*exercise));
  }
  return exercises;
}

// `given`: a link, or a file that contains one.
base::Result<gradebook::Assignment> assignment_in(const std::string& given,
                                                  const std::vector<classroom::Exercise>& more) {
  std::error_code error;
  if (given.find('=') != std::string::npos && !fs::exists(given, error))
    return gradebook::read_assignment("--set", given, more);
  const auto text = json::read_given_file(given);
  return text ? gradebook::read_assignment(given, *text, more) : text.error();
}

// Returns nullopt if the request has no roster. Gradescope's submitters narrow the roster of the course.
base::Result<std::optional<gradebook::Roster>> roster_of(const GradeRequest& request,
                                                         const HandInFiles& found) {
  std::optional<gradebook::Roster> roster;
  if (!request.roster.empty()) {
    const auto text = json::read_given_file(request.roster);
    auto read =
        text ? gradebook::read_roster(request.roster, *text, gradebook::ids_in(found.files)) : text.error();
    if (!read) return read.error();
    roster = std::move(*read);
  }
  if (!request.metadata.empty()) {
    const auto text = json::read_given_file(request.metadata);
    auto read = text ? gradebook::read_submitters(request.metadata, *text, roster ? &*roster : nullptr)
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

base::Status write(const std::string& file, const std::string& text) {
  std::ofstream out(file, std::ios::binary);
  out << text;
  out.close();
  if (out) return {};
  return base::Error{file + ": cannot be written"};
}

// Removes the command's own files from `paths`: the roster and the tables of an earlier run may be in the same
// folder. Refuses to overwrite a hand-in.
base::Status leave_out_own_files(const GradeRequest& request, std::vector<std::string>& paths) {
  const auto is_of = [](const std::string& path, const std::string& file) {
    return !file.empty() && is_same_file(path, file);
  };
  for (const std::string& file : {request.out, request.results}) {
    const auto path =
        std::find_if(paths.begin(), paths.end(), [&](const std::string& one) { return is_of(one, file); });
    if (path == paths.end()) continue;
    const auto text = json::read_given_file(*path);
    if (text && classroom::read_hand_in(*path, *text))
      return base::Error{"grade: " + file + " is a hand-in and would be overwritten; choose another file"};
  }
  const auto is_own = [&](const std::string& path) {
    return is_of(path, request.roster) || is_of(path, request.metadata) || is_of(path, request.out) ||
           is_of(path, request.results) || is_of(path, request.set) ||
           (!request.out.empty() && is_of(path, details_file(request.out)));
  };
  paths.erase(std::remove_if(paths.begin(), paths.end(), is_own), paths.end());
  return {};
}

// Prints what happens in each recording, like the command `run`.
void explain(const std::vector<gradebook::HandedIn>& files, std::ostream& out) {
  for (const gradebook::HandedIn& file : files) {
    const auto hand_in = classroom::read_hand_in(file.file, file.bytes);
    if (!hand_in) continue;
    for (const classroom::Submission& submission : hand_in->submissions) {
      out << base::printable(submission.exercise) << " of " << base::printable(hand_in->student) << '\n';
      if (!submission.work.answer.empty())
        out << "  answered: " << base::printable(submission.work.answer) << '\n';
      if (!submission.work.reason.empty())
        out << "  because: " << base::printable(submission.work.reason) << '\n';
      if (!submission.first_answer.empty() && submission.first_answer != submission.work.answer)
        out << "  first answer: " << base::printable(submission.first_answer) << '\n';
      if (!submission.work.recording) continue;
      lab::StoryFold fold;
      const auto say = [&](const lab::StoryLine& line) {
        out << "  " << base::seconds(line.time_us) << "  " << line.what;
        if (!line.why.empty()) out << "  " << line.why;
        if (line.times > 1) out << "  (" << lab::how_often(line) << ')';
        out << '\n';
      };
      lab::play(*submission.work.recording, [&](const lab::StoryLine& line) {
        fold.add(line);
        fold.tell_settled(say);
      });
      fold.tell_rest(say);
    }
  }
}

// Writes the grades as `request.out` says. Notes about the table go to `err`.
base::Status write_grades(const GradeRequest& request, const gradebook::GradeBook& book,
                          const gradebook::Roster* roster, const gradebook::Marking& marking,
                          std::ostream& out, std::ostream& err) {
  if (request.out == "json") out << to_json(book);
  if (ends_with(request.out, ".json")) return write(request.out, to_json(book));
  if (request.out == "json" || (request.out.empty() && request.column.empty())) return {};
  const auto tables = gradebook::to_tables(book, roster, marking);
  if (!tables) return base::Error{"grade: " + tables.error().message};
  for (const std::string& note : tables->notes) err << base::printable(note) << '\n';
  if (request.out.empty()) return {};
  if (request.out == "csv") {
    out << to_csv(tables->to_import);
    for (std::size_t row = 0; tables->details && row < roster->students.size(); ++row) {
      const std::string remarks = remarks_of(book, *roster, row);
      if (!remarks.empty()) err << base::printable(roster->students[row].called() + ": " + remarks) << '\n';
    }
    return {};
  }
  if (tables->details) {
    if (auto done = write(details_file(request.out), to_csv(*tables->details)); !done) return done;
    err << details_file(request.out) << " has the remarks and each exercise. Do not import it.\n";
  }
  return write(request.out, to_csv(tables->to_import));
}

}  // namespace

int grade(const GradeRequest& request, std::ostream& out, std::ostream& err) {
  const auto fail = [&](const base::Error& error) {
    err << error.message << '\n';
    return 2;
  };
  if (!request.gradescope.empty()) {
    // The build puts it next to this program.
    std::error_code error;
    const fs::path made = fs::read_symlink("/proc/self/exe", error).parent_path() / "autograder.zip";
    if (!fs::exists(made, error))
      return fail({made.string() + ": not found; ./raftarium grade --gradescope builds it"});
    fs::create_directories(request.gradescope, error);
    fs::copy_file(made, fs::path(request.gradescope) / "autograder.zip",
                  fs::copy_options::overwrite_existing, error);
    if (error) return fail({request.gradescope + ": " + error.message()});
    out << (fs::path(request.gradescope) / "autograder.zip").string() << '\n';
    if (request.paths.empty()) return 0;
  }
  auto paths = files_in(request.paths);
  if (!paths) return fail(paths.error());
  if (const auto status = leave_out_own_files(request, *paths); !status) return fail(status.error());
  if (paths->empty()) return fail({"grade: expected hand-ins (files, folders or zip archives), got none"});
  auto more = exercises_in(request.exercises);
  if (!more) return fail(more.error());

  std::optional<gradebook::Assignment> set;
  if (!request.set.empty()) {
    auto given = assignment_in(request.set, *more);
    if (!given) return fail(given.error());
    set = std::move(*given);
    more->insert(more->end(), set->brought.begin(), set->brought.end());
  }

  const HandInFiles read = read_hand_in_files(*paths);
  const auto listed = roster_of(request, read);
  if (!listed) return fail(listed.error());
  const gradebook::Roster* roster = *listed ? &**listed : nullptr;
  const gradebook::GradeBook book = gradebook::grade(read, *more, roster, set ? &*set : nullptr);
  if (roster != nullptr && roster->table.was_windows_1252)
    err << request.roster << ": is not UTF-8, so it was read as Windows-1252\n";

  if (!request.results.empty()) {
    if (const auto done = write(request.results, gradebook::to_gradescope(book)); !done)
      return fail(done.error());
  }
  if (read.files.empty()) {  // keep an existing table, as for an empty folder
    for (const std::string& why : read.unread) err << why << '\n';
    return 2;
  }
  const gradebook::Marking marking{request.column, set ? set->title : "", request.points};
  if (const auto done = write_grades(request, book, roster, marking, out, err); !done)
    return fail(done.error());
  if (request.out != "json" && request.out != "csv") {
    if (request.explain) explain(read.files, out);
    out << students_told(book) << class_told(book, *more, roster);
  }
  for (const std::string& why : book.unread) err << why << '\n';
  const bool refused = std::any_of(book.grades.begin(), book.grades.end(),
                                   [](const gradebook::Grade& grade) { return !grade.refused.empty(); });
  return refused || !book.unread.empty() ? 1 : 0;
}

}  // namespace raftarium::cli
