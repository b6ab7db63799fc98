#include "cli/grade_options.h"

#include "cli/usage.h"

namespace raftarium::cli {

namespace {

void add_program_grading(CLI::App& grade, ProgramGrading& grading) {
  CLI::Option* programs =
      grade.add_flag("--programs", grading.is_wanted,
                     "The submissions are programs for the course kit: build and run them");
  for (const char* other : {"--roster", "--set", "--column", "--points", "--exercises", "--metadata"})
    programs->excludes(other);
  grade.add_option("--stage", grading.stages, "With --programs: grade only this stage; may be repeated")
      ->allow_extra_args(false)
      ->needs(programs);
  grade
      .add_option("--jobs", grading.jobs,
                  "With --programs: runs at once (default: one for each available core)")
      ->check(number("jobs", 1, 1024))
      ->needs(programs);
  grade
      .add_option(
          "--toolchain", grading.toolchains,
          "With --programs: a folder outside /usr that programs may read, such as a compiler's; may be repeated")
      ->allow_extra_args(false)
      ->check(CLI::ExistingDirectory)
      ->needs(programs);
  grade
      .add_flag("--allow-unconfined", grading.allows_unconfined,
                "With --programs: run them even if this system cannot keep them from your files")
      ->needs(programs);
}

}  // namespace

CLI::App* add_grade(CLI::App& program, GradeRequest& request, ProgramGrading& grading) {
  CLI::App* grade =
      program.add_subcommand("grade", "Grade submissions by replaying the recordings in them");
  grade->add_option("paths", request.paths,
                    "Submissions: files, files that contain a link, folders, zip archives");
  grade->add_option("--roster", request.roster, "Roster (CSV), as exported by your LMS");
  grade->add_option("--set", request.set,
                    "Link of the assignment whose exercises count, or a file with that link");
  grade->add_option("--column", request.column, "Column of the roster that gets the grades")
      ->needs("--roster");
  grade
      ->add_option(
          "--points", request.hundredths,
          "Points for solving all exercises (default: the column's maximum; in a new column, one for each)")
      ->transform(hundredths("points", 10'000));
  grade
      ->add_flag("--lower-grades", request.lower_grades,
                 "Replace a grade in the roster even if the new one is lower")
      ->needs("--roster");
  grade->add_flag("--zero-missing", request.zero_missing, "Give 0 to students without a submission")
      ->needs("--roster");
  grade->add_option(
      "--out", request.out,
      "Write the grades to this file (.csv, .tsv or .json), or to standard output as \"csv\" or \"json\"");
  grade->add_flag("--explain", request.explain, "Also print what happens in each recording");
  grade->add_option("--exercises", request.exercises, "Folder with your own exercises");
  grade->add_option(
      "--gradescope", request.gradescope,
      "Write autograder.zip for Gradescope to this folder, with --set, --roster and --exercises in it");
  grade->add_option("--results", request.results, "Write the results to this file, in Gradescope's format");
  grade->add_option("--metadata", request.metadata,
                    "Gradescope's submission_metadata.json, which names the students");
  add_program_grading(*grade, grading);
  return grade;
}

}  // namespace raftarium::cli
