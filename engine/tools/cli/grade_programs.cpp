// `raftarium grade --programs`: runs the stages of the course kit with each student's program.

#include <algorithm>
#include <optional>
#include <ostream>
#include <span>
#include <utility>

#include "base/encoding.h"
#include "base/function_ref.h"
#include "base/text.h"
#include "check/record/verdict.h"
#include "check/search/search.h"
#include "check/search/stages.h"
#include "cli/grade_output.h"
#include "cli/hunting.h"
#include "cli/program_access.h"
#include "cli/program_files.h"
#include "cli/programs.h"
#include "gradebook/csv.h"
#include "json/json_writer.h"
#include "output/backups.h"
#include "output/files.h"

namespace raftarium::cli {

namespace {

constexpr std::size_t kRandomRunPoints = 4;  // each directed scenario has 1
constexpr const char* kNotGraded = "not graded yet";

struct StageGrade {
  std::string stage;
  std::size_t points = 0;
  std::size_t most = 0;
  std::string feedback{};
};

struct ProgramGrade {
  std::string name;
  std::string problem{};  // why the program could not run
  std::vector<StageGrade> stages{};
  bool is_done = false;

  std::size_t sum(std::size_t StageGrade::* part) const {
    std::size_t all = 0;
    for (const StageGrade& stage : stages) all += stage.*part;
    return all;
  }
};

void grade_stage(const check::Program& program, const check::Stage& stage, StageGrade& grade) {
  const check::Setup setup = check::setup_for({program}, stage);
  const std::size_t jobs = program.jobs;
  std::string verdict;
  const auto count = [&](const std::string& title, const check::Played& played, std::size_t points) {
    const auto& finding = played.recording.finding;
    if (!finding && played.error.empty()) {
      grade.points += points;
      return;
    }
    grade.feedback +=
        base::text("FAIL ", title, ": ", finding ? check::row_of(finding->rule).name : played.error, "\n");
    if (finding && verdict.empty()) verdict = "\n" + title + "\n" + check::verdict_of(played.recording);
  };
  for (const check::Played& played : check::play_scenarios(setup, stage, 0, jobs))
    count(played.recording.scenario.title, played, 1);
  const check::Searched searched = check::search(check::kStageRandomRuns, jobs, [&](std::uint64_t number) {
    return check::play_random_run(setup, {stage.profile}, number + 1);
  });
  count(base::text("--stage ", grade.stage, " --seed ", searched.passed + 1), *searched.shown,
        kRandomRunPoints);
  grade.feedback += verdict;
}

// Returns why the stages cannot be played, or an empty text.
std::string problem_of(const check::Program& program) {
  const check::Setup setup{program};
  const check::Played greeted = check::greet(setup);
  if (greeted.recording.finding) return check::verdict_of(greeted.recording);
  if (!greeted.error.empty() || !greeted.recording.real_time) return greeted.error;
  return "the stages need virtual time: say \"tick\": true in init_ok";
}

ProgramGrade pending_grade(const std::string& name, const std::vector<check::Stage>& stages) {
  ProgramGrade grade{name};
  grade.stages.reserve(stages.size());
  for (const check::Stage& stage : stages)
    grade.stages.push_back(
        {stage.profile.name, 0, check::scenarios_of(stage).size() + kRandomRunPoints, kNotGraded});
  return grade;
}

// Fills in `grade`, which is pending. Calls `save` after each stage, and stops if it fails.
base::Status grade_program(const ProgramFiles& files, const std::optional<check::FileAccess>& access,
                           const std::vector<check::Stage>& stages, std::size_t jobs, ProgramGrade& grade,
                           base::FunctionRef<base::Status()> save) {
  auto built = build_program(files, access);
  if (built) built->program.jobs = jobs;
  grade.problem = built ? problem_of(built->program) : built.error().message;
  for (std::size_t i = 0; i < stages.size(); ++i) {
    grade.stages[i].feedback = grade.problem;
    if (!grade.problem.empty()) continue;
    if (!built->warning.empty()) grade.stages[i].feedback = "warning: " + built->warning + ".\n";
    grade_stage(built->program, stages[i], grade.stages[i]);
    if (i + 1 == stages.size()) break;
    if (base::Status saved = save(); !saved) return saved;
  }
  grade.is_done = true;
  return save();
}

std::string first_line_of(const std::string& text) { return text.substr(0, text.find('\n')); }

std::string program_grades_as_csv(std::span<const ProgramGrade> grades, char separator) {
  gradebook::Table table;
  table.separator = separator;
  table.header = {"hand-in"};
  for (const StageGrade& stage : grades.front().stages) table.header.push_back(stage.stage);
  table.header.insert(table.header.end(), {"points", "of", "problem"});
  for (const ProgramGrade& grade : grades) {
    gradebook::Row& row = table.rows.emplace_back(gradebook::Row{grade.name});
    // An empty cell cannot be mistaken for a grade of 0.
    const auto cell = [&](std::size_t points) { return grade.is_done ? base::text(points) : ""; };
    for (const StageGrade& stage : grade.stages) row.push_back(cell(stage.points));
    row.insert(row.end(), {cell(grade.sum(&StageGrade::points)), base::text(grade.sum(&StageGrade::most)),
                           grade.is_done ? first_line_of(grade.problem) : kNotGraded});
  }
  return gradebook::to_csv(table);
}

// Gradescope's results.json, with the name of the submission.
std::string program_grade_as_json(const ProgramGrade& grade) {
  json::JsonWriter json;
  json.open('{').field("name", grade.name).field("score", grade.sum(&StageGrade::points));
  if (!grade.is_done) json.field("output", "Grading was stopped before it had finished.");
  json.key("tests").open('[');
  for (const StageGrade& stage : grade.stages) {
    json.open('{').field("name", stage.stage).field("score", stage.points).field("max_score", stage.most);
    json.field("output_format", "text").field("output", stage.feedback).close('}');
  }
  return json.close(']').close('}').take();
}

// The text for more grades begins with the text for fewer, so that it can be printed in parts. JSON lacks its end.
std::string open_table_of(std::span<const ProgramGrade> grades, const GradeOutput& target) {
  if (!target.is_json) return program_grades_as_csv(grades, target.has_tabs ? '\t' : ',');
  std::string json;
  for (const ProgramGrade& grade : grades)
    json += (json.empty() ? "[" : ",\n") + program_grade_as_json(grade);
  return json;
}

// Replaces the files with the grades so far, so that an interruption or Gradescope's timeout loses only the rest. A
// pipe cannot be replaced, and gets only the final grades.
base::Status save_program_grades(const std::vector<ProgramGrade>& grades, const GradeOutput& target,
                                 const std::string& results) {
  const auto is_due = [&](const std::string& file) {
    return !file.empty() && (grades.back().is_done || !output::is_stream(file));
  };
  output::Files files({.make_folders = true});
  if (is_due(target.file))
    files.add(target.file) << open_table_of(grades, target) << (target.is_json ? "]\n" : "");
  if (is_due(results)) files.add(results) << program_grade_as_json(grades.front()) << '\n';
  return files.commit();
}

void tell_program_grade(const ProgramGrade& grade, bool explain, std::ostream& out) {
  out << base::printable(grade.name) << ": " << grade.sum(&StageGrade::points) << " of "
      << grade.sum(&StageGrade::most);
  if (!grade.problem.empty()) {
    out << "; " << (explain ? grade.problem : first_line_of(grade.problem)) << std::endl;
    return;
  }
  for (const StageGrade& stage : grade.stages) out << "; " << stage.stage << ' ' << stage.points;
  out << std::endl;
  for (const StageGrade& stage : grade.stages) out << (explain ? stage.feedback : "");
}

base::Result<std::vector<ProgramFiles>> programs_to_grade(const GradeRequest& request,
                                                          const check::Scratch& scratch) {
  if (request.paths.empty())
    return base::Error{"grade: expected submissions (folders or zip archives), got none"};
  if (!request.results.empty() && request.paths.size() > 1)
    return base::Error{base::text("--results: expected one submission, got ", request.paths.size())};
  if (!request.results.empty())
    return std::vector<ProgramFiles>{{request.paths.front(), {{request.paths.front()}}}};
  std::vector<ProgramFiles> all;
  for (const std::string& path : request.paths) {
    const auto found = programs_in(path, scratch);
    if (!found) return found.error();
    all.append_range(*found);
  }
  return all;
}

}  // namespace

int grade_programs(const GradeRequest& request, const ProgramGrading& grading, std::ostream& out,
                   std::ostream& err) {
  const auto fail = [&](const base::Error& error) {
    err << error.message << '\n';
    return 2;
  };
  std::vector<check::Stage> stages;
  for (const std::string& name : grading.stages) {
    const auto stage = check::stage_named(name);
    if (!stage) return fail(stage.error());
    if (std::ranges::count(grading.stages, name) > 1)
      return fail({"--stage: " + name + " is given twice, and would count twice"});
    stages.push_back(*stage);
  }
  if (!request.gradescope.empty()) {
    if (!stages.empty())
      return fail({"--stage: an autograder reads its stages from the file \"stages\" in its zip"});
    if (const auto copied = copy_autograder("autograder_programs.zip", {}, request.gradescope, out, err);
        !copied)
      return fail(copied.error());
    if (request.paths.empty()) return 0;
  }
  if (stages.empty()) stages.assign_range(check::default_stages());
  const auto scratch = check::Scratch::make();
  if (!scratch) return fail(scratch.error());
  const auto programs = programs_to_grade(request, **scratch);
  if (!programs) return fail(programs.error());
  const GradeOutput target = grade_output_of(request.out);
  std::optional<check::FileAccess> access;
  if (check::can_confine()) {
    std::vector<std::string> private_paths = request.paths;
    private_paths.insert(private_paths.end(), {target.file, request.results});
    access = program_access(grading.toolchains, std::move(private_paths));
  } else if (!grading.allows_unconfined) {
    return fail(
        {"grade: this system does not allow the namespaces that keep students' programs from your files. Run "
         "this command with sudo, or add --allow-unconfined in a container or virtual machine that holds "
         "nothing else"});
  }
  // The table is replaced after each stage, long before it has all grades again.
  output::Files backup;
  const std::string note = output::back_up(target.file, "", backup);
  if (const base::Status kept = backup.commit(); !kept) return fail(kept.error());
  if (!note.empty()) err << base::printable(note) << '\n';

  const std::size_t jobs = jobs_of({.jobs = grading.jobs});
  err << "submissions: " << programs->size() << ", jobs: " << jobs << '\n';
  std::vector<ProgramGrade> grades(programs->size(), pending_grade("", stages));
  for (std::size_t i = 0; i < grades.size(); ++i) grades[i].name = (*programs)[i].name;
  const auto save = [&] { return save_program_grades(grades, target, request.results); };
  std::size_t printed_bytes = 0;
  bool all_run = true;
  for (std::size_t i = 0; i < grades.size(); ++i) {
    const base::Status saved = grade_program((*programs)[i], access, stages, jobs, grades[i], save);
    if (grades[i].is_done) tell_program_grade(grades[i], request.explain, target.is_printed ? err : out);
    if (!saved) return fail(saved.error());
    all_run = all_run && grades[i].problem.empty();
    if (!target.is_printed) continue;
    const std::string table = open_table_of(std::span(grades).first(i + 1), target);
    out << table.substr(std::exchange(printed_bytes, table.size())) << std::flush;
  }
  if (target.is_printed && target.is_json) out << "]\n";
  if (!all_run && access && !unseen_path_folders(*access).empty())
    err << "Programs do not see " << base::printable(base::listed(unseen_path_folders(*access), "and"))
        << ". If they need a compiler from there, name its installation with --toolchain.\n";
  return all_run ? 0 : 1;
}

}  // namespace raftarium::cli
