// Plays a class of 180 invented students, with honest mistakes and with copying, in five LMSs.

#include <algorithm>
#include <array>
#include <functional>
#include <map>

#include "base/text.h"
#include "gradebook/grade_table.h"
#include "support/seeds.h"
#include "support/test.h"
#include "unit/archives.h"

namespace raftarium::gradebook {

namespace {

using namespace classroom;  // NOLINT(google-build-using-namespace): the tests make submissions throughout

constexpr std::size_t kClassSize = test::kSanitized ? 72 : 180;  // 72 have each habit twice
constexpr std::array kWeek{"longest_log", "four_servers", "stale_read"};
constexpr const char* kWeekLink =
    "https://raft.example/?set=elections+longest_log+four_servers+stale_read&title=Week+3";

struct Person {
  explicit Person(std::size_t n) : at(n) {
    static constexpr std::array kFirst{"Ada",   "Ben",  "Chen", "Dana", "Emil", "Fatima",
                                       "Goran", "Hana", "José", "Kim",  "Lena", "Małgorzata"};
    static constexpr std::array kLast{"Abe",  "Brandt", "Costa",  "Dubois",  "Eze",
                                      "Fox",  "García", "Haddad", "Ito",     "Jung",
                                      "Kaya", "Lund",   "Müller", "O'Neill", "van Pelt"};
    first = kFirst[n % kFirst.size()];
    last = kLast[n / kFirst.size()];
    // Logins differ in more than one character, so that a typing error has one likely owner.
    const std::string letters{static_cast<char>('a' + n % 12), static_cast<char>('a' + n / 12)};
    login = "e" + letters + "_" + letters;
    number = "00" + std::to_string(12'000 + 7 * n);
  }
  std::string email() const { return login + "@example.org"; }
  std::string name() const { return first + " " + last; }

  std::size_t at;
  std::string first;
  std::string last;
  std::string login;
  std::string number;
};

struct School {
  const char* name;
  const char* header;
  std::string (*row)(const Person&);
  std::string (*folder)(const Person&);  // what precedes the name of a student's file
  std::size_t mark;                      // its column
  std::uint32_t points = 0;              // for tables without a maximum
};

const std::array<School, 5> kSchools{{
    {"Canvas",
     "Student,ID,SIS User ID,SIS Login ID,Section,Week 3 (90344)\n,,,,,Manual Posting\n    Points Possible,,,,,6.00\n",
     [](const Person& p) {
       return base::text('"', p.last, ", ", p.first, "\",", 8000 + p.at, ',', p.number, ',', p.login,
                         ",A,");
     },
     [](const Person& p) {
       std::string name = normal_id(p.last + p.first);
       std::erase_if(name, [](char c) { return c == ' ' || c == '\''; });
       return base::text(name, p.at % 9 == 0 ? "_LATE_" : "_", 8000 + p.at, "_55", p.at, "_");
     },
     5},
    {"Moodle", "First name;Last name;ID number;Email address;Assignment: Week 3 (Real)\n",
     [](const Person& p) { return base::text(p.first, ';', p.last, ';', p.number, ';', p.email(), ";-"); },
     [](const Person& p) { return base::text(p.name(), '_', 4'471'000 + p.at, "_assignsubmission_file/"); },
     4, 6},
    {"Blackboard", "Last Name\tFirst Name\tUsername\tStudent ID\tWeek 3 [Total Pts: 6 Score] |77\n",
     [](const Person& p) {
       return base::text(p.last, '\t', p.first, '\t', p.login, '\t', p.number, "\tNeeds Grading");
     },
     [](const Person& p) { return "Week_3_" + p.login + "_attempt_2026-12-20-14-05-10_"; }, 4},
    {"Brightspace",
     "OrgDefinedId,Username,Last Name,First Name,Week 3 Points Grade <Numeric MaxPoints:6>,End-of-Line Indicator\n",
     [](const Person& p) {
       return base::text('#', p.number, ",#", p.login, ',', p.last, ',', p.first, ",,#");
     },
     [](const Person& p) {
       return base::text(70'000 + p.at, "-123 - ", p.name(), " - Dec 20, 2026 203 PM/");
     },
     2},
    {"Gradescope", "First Name,Last Name,SID,Email,Week 3\n",
     [](const Person& p) { return base::text(p.first, ',', p.last, ',', p.number, ',', p.email(), ','); },
     [](const Person& p) { return base::text("export/submission_", 1000 + p.at, '/'); }, 4, 6},
}};

SubmittedWork done_by(const std::string& name, const std::string& id, std::size_t sample = 0) {
  const Exercise& exercise = *find_exercise(name);
  const Exercise own = exercise_for(exercise, id);
  return {name, exercise.revision, perform(own, own.samples.at(sample)).value(), 1, 60};
}

Submission week_of(const std::string& id) {
  Submission all{id, {}};
  for (const char* name : kWeek) all.exercises.push_back(done_by(name, id));
  return all;
}

// A student's files, and the row that the table must have for them.
struct Conduct {
  std::vector<std::pair<std::string, std::string>> files;
  int solved = 3;
  std::string remark{};  // a part of it; empty: there is none
};
using Habit = Conduct (*)(const Person& me, const Person& other);

Conduct as(const std::string& id, const std::string& remark) {
  return {{{"exercises.json", to_json(week_of(id))}}, 3, remark};
}

const std::array<Habit, 18> kHabits{
    // Honest mistakes.
    [](const Person& me, const Person&) {
      return as(me.login + "@students.example.org", "submitted as " + me.login + "@");
    },
    [](const Person& me, const Person&) {
      return as(me.number.substr(2), "submitted as " + me.number.substr(2));
    },
    [](const Person& me, const Person&) { return as("# " + me.number, "submitted as # "); },
    [](const Person& me, const Person&) { return as("É" + me.login.substr(1), "submitted as É"); },
    [](const Person& me, const Person&) { return as(me.last + " " + me.first, "submitted as"); },
    [](const Person& me, const Person&) { return as(me.login + "x", "the LMS names this student"); },
    [](const Person& me, const Person&) {
      const std::string text =
          "<w:p><w:t>My work: https://raft.example/" + to_link(week_of(me.number)).value() + "</w:t></w:p>";
      return Conduct{
          {{"week 3.docx", test::zip({{"[Content_Types].xml", ""}, {"word/document.xml", text}})}}, 3};
    },
    [](const Person&, const Person&) {
      return Conduct{
          {{"link.txt", "https://raft.example/?exercise=stale_read"}}, 0, "this link is not a submission"};
    },
    [](const Person& me, const Person&) {  // two devices, two ids
      const std::string address = me.login + "@students.example.org";
      return Conduct{
          {{"a.json", to_json(Submission{me.number, {done_by(kWeek[0], me.number)}})},
           {"b.zip", test::zip({{"b.json", to_json(Submission{address, {done_by(kWeek[2], address)}})}})}},
          2,
          "submitted as " + address};
    },
    [](const Person& me, const Person&) {
      return Conduct{
          {{"last week.json", to_json(Submission{me.number, {done_by("fresh_read", me.number)}})}},
          0,
          "without exercises of this assignment"};
    },
    [](const Person& me, const Person&) {
      return Conduct{{{"cut.json", to_json(week_of(me.number)).substr(0, 300)}}, 0, "cut.json:"};
    },
    // Not mistakes: a wrong answer, and no work.
    [](const Person& me, const Person&) {
      Submission work = week_of(me.number);
      work.exercises[0] = done_by(kWeek[0], me.number, 1);
      return Conduct{{{"exercises.json", to_json(work)}}, 2};
    },
    [](const Person&, const Person&) { return Conduct{{}, 0, "No submission"}; },
    // Copying: a whole file, a file with another id, the same with a new seal, one recording, and a file that is made
    // for a student who is not in the class.
    [](const Person&, const Person& other) {
      return Conduct{{{"mine.json", to_json(week_of(other.number))}}, 0, "is the work of "};
    },
    [](const Person& me, const Person& other) {
      std::string file = to_json(week_of(other.number));
      return Conduct{{{"mine.json", file.replace(file.find(other.number), me.number.size(), me.number)}},
                     0,
                     "was changed"};
    },
    [](const Person& me, const Person& other) {
      return Conduct{{{"mine.json", to_json(Submission{me.number, {done_by(kWeek[2], other.number)}})}},
                     0,
                     "this is the work of " + other.number};
    },
    [](const Person& me, const Person&) {  // a recording that claims more than it does
      Submission work = week_of(me.number);
      work.exercises[2].work.recording->actions.pop_back();
      return Conduct{{{"mine.json", to_json(work)}}, 2, "does not match the recording"};
    },
    [](const Person&, const Person&) {
      return Conduct{{{"mine.json", to_json(week_of("last.year@example.org"))}},
                     0,
                     "several students submitted work for"};
    },
};

// Half of the students have a habit. Their neighbours, from whom some of them copy, have none.
std::vector<Conduct> conduct_of_class() {
  std::vector<Conduct> all;
  for (std::size_t n = 0; n < kClassSize; n += 2) {
    const Person other(n + 1);
    all.push_back(kHabits[n / 2 % kHabits.size()](Person(n), other));
    const bool is_copied = all.back().remark == "is the work of ";
    Submission work = week_of(other.number);
    if (n % 20 == 0) work.exercises.push_back(done_by("fresh_read", other.number));  // eager
    all.push_back({{{"exercises.json", to_json(work)}}, 3, is_copied ? "is the work of " : ""});
  }
  return all;
}

}  // namespace

TEST_CASE("A class of 180 gets the right marks in five school systems, with every doubt in its row") {
  const std::vector<Conduct> conduct = conduct_of_class();
  const Assignment week = read_assignment("link", kWeekLink, {}).value();
  for (const School& school : test::some_of(kSchools)) {
    INFO(std::string(school.name));
    std::string listed = school.header;
    std::string submitters;
    std::vector<std::pair<std::string, std::string>> files;
    for (std::size_t n = 0; n < kClassSize; ++n) {
      const Person person(n);
      listed += school.row(person) + "\r\n";
      submitters += base::text("submission_", 1000 + n, ":\n  :submitters:\n  - :name: ", person.name(),
                               "\n    :email: ", person.email(), "\n  :created_at: 2026-12-20\n");
      for (const auto& [name, bytes] : conduct[n].files)
        files.emplace_back(school.folder(person) + name, bytes);
    }
    if (school.name == std::string("Gradescope"))
      files.emplace_back("export/submission_metadata.yml", submitters);
    Collector collector;
    collector.add("class.zip", test::zip(files));
    const Roster roster = read_roster("roster.csv", listed).value();
    const GradeBook book = grade(collector.take(), {}, &roster, &week);
    const auto tables = to_tables(book, &roster, {"Week 3", "", 100 * school.points, false, true});
    REQUIRE_MESSAGE(tables.ok(), tables.error().message);
    const Table& remarked = tables->details ? *tables->details : tables->to_import;
    const std::size_t above = roster.table.rows.size() - kClassSize;
    for (std::size_t n = 0; n < kClassSize; ++n) {
      const std::string& remarks = remarked.rows[above + n].back();
      INFO("student ", n, ": ", remarks);
      EXPECT(tables->to_import.rows[above + n][school.mark] == std::to_string(2 * conduct[n].solved));
      const std::string& wanted = conduct[n].remark;
      EXPECT((wanted.empty() ? remarks.empty() : remarks.contains(wanted)));
    }
  }
}

}  // namespace raftarium::gradebook
