#include "gradebook/roster.h"

#include "gradebook/grade_table.h"
#include "gradebook/ids.h"
#include "gradebook/roster_search.h"
#include "support/test.h"

namespace raftarium::gradebook {

namespace {

using namespace classroom;  // NOLINT(google-build-using-namespace): the tests make submissions throughout

using RowNumbers = RosterSearch::Rows;

const char* const kCourse =
    "Name,Email,SID\n"
    "Ada Lovelace,ada@example.org,0012001\n"
    "José Núñez,jnunez@example.org,0012002\n"
    "Kim Lee,kim@cs.example.org,77345\n"
    "Kim Lee,kim@math.example.org,88345\n";

HandedIn longest_log_of(const std::string& file, const std::string& id, const std::string& first = "") {
  const Exercise& exercise = *find_exercise("longest_log");
  const Work work{exercise_for(exercise, id).samples.front().answer, std::nullopt};
  return {file, to_json(Submission{id, {{exercise.name, exercise.revision, work, 2, 9, first}}})};
}

}  // namespace

TEST_CASE("Ids are the same however people and spreadsheets write them") {
  for (const char* id :
       {"12345", "0012345", "#0012345", "'0012345", "=\"0012345\"", "12345.0", "12 345", "１２３４５"})
    EXPECT(plain_id(id) == "12345");
  for (const char* id : {"JOSÉ@example.org", "jose\xcc\x81@example.org", "<mailto:jose@example.org>",
                         "José N <jose@example.org>", "\xe2\x80\x8bjose@example.org\xc2\xa0"})
    EXPECT(plain_id(id) == "jose@example.org");
  EXPECT(plain_id("000") == "0");
  EXPECT(plain_id("#").empty());
  EXPECT(login_in(plain_id("CAMPUS\\Ada")) == "ada");
  EXPECT(differs_by_typo("soneill", "sonelil"));
  EXPECT(differs_by_typo("soneil", "soneill"));
  EXPECT_FALSE(differs_by_typo("soneill", "sonexyl"));
}

TEST_CASE("Latin, Greek and Cyrillic names are the same in capitals, and without accents") {
  for (const auto& [name, other] : {std::pair("Іван Євтушенко", "іван євтушенко"),
                                    {"Ёлкин Пётр", "ЕЛКИН ПЕТР"},
                                    {"Јован Љубић", "ЈОВАН ЉУБИЋ"},
                                    {"Әлия Қасымова", "ӘЛИЯ ҚАСЫМОВА"},
                                    {"Андрій Ґудзь", "андріи\u0306 ґудзь"},
                                    {"Άννα Παππά", "ΑΝΝΑ ΠΑΠΠΑ"},
                                    {"Νίκος Ζαΐμης", "ΝΙΚΟΣ ΖΑΪΜΗΣ"},
                                    {"Əli Məmmədov", "ƏLİ MƏMMƏDOV"},
                                    {"Ŋɔli Weiß", "ŊƆLI WEIẞ"},
                                    {"Łukasz Sæther", "LUKASZ SAETHER"}}) {
    const std::string shown = name;
    CAPTURE(shown);
    EXPECT(name_key(name) == name_key(other));
  }
  EXPECT(name_key("Иван Петров") != name_key("Иван Петрова"));
}

TEST_CASE("A roster without a header offers no columns") {
  const Assignment week{"", {"longest_log"}, {}};
  const Roster roster = read_roster("course.csv", "Ada,ada@example.org\nKim,kim@example.org\n").value();
  const GradeBook book = grade({{longest_log_of("a.json", "ada@example.org")}}, {}, &roster, &week);
  EXPECT(mark_columns(roster).empty());
  const GradeTables tables = to_tables(book, &roster, {"", "Week 3", 1000}).value();
  EXPECT(tables.to_import.rows.at(0).at(3) == "10");
  for (const std::string& note : tables.notes) EXPECT(!note.contains("choose"));
  EXPECT(
      to_tables(book, &roster, {"Week 3", "", 0}).error().message.starts_with("the roster has no header"));
}

TEST_CASE("Grading again with the saved table replaces the added columns") {
  const auto graded = [](const std::string& csv, const std::vector<HandedIn>& files,
                         const Marking& marking) {
    const Roster roster = read_roster("course.csv", csv, ids_in(files)).value();
    const Assignment week{"", {"longest_log"}, {}};
    return to_tables(grade({files}, {}, &roster, &week), &roster, marking).value().to_import;
  };
  const auto by_heading = [](const Table& table) {
    std::multimap<std::string, Row> columns;
    for (std::size_t i = 0; i < table.header.size(); ++i) {
      Row& cells = columns.emplace(table.header[i], Row())->second;
      for (const Row& row : table.rows) cells.push_back(row[i]);
    }
    return columns;
  };
  const std::vector early{longest_log_of("a.json", "ada")};
  const std::vector all{early[0], longest_log_of("b.json", "ben")};
  for (const char* course :
       {"Name,Email\nAda,ada@example.org\nBen,ben@example.org\n",
        "Name,Email,longest_log\nAda,ada@example.org,oral\nBen,ben@example.org,\n",
        "Student,ID,SIS Login ID,Week 3 (1)\nPoints Possible,,,10\nAda,11,ada,\nBen,12,ben,\n",
        "Username,Week 3 [Total Pts: 6 Score] |77\nada,\nben,\n"}) {
    for (Marking marking : {Marking{"", "Week 3", 600}, Marking{"", "", 1000}, Marking{}}) {
      // Without Blackboard's own column, nothing in the saved table tells that it is for Blackboard.
      if (marking.title.empty() && std::string_view(course).starts_with("Username")) continue;
      marking.zeroes_missing = true;
      INFO(course, marking.title, marking.hundredths);
      const Table saved = graded(course, early, marking);
      EXPECT(saved.rows.back().back() == (saved.header.back() == "remarks" ? "No submission" : "0"));
      EXPECT(by_heading(graded(to_csv(saved), all, marking)) == by_heading(graded(course, all, marking)));
    }
  }
}

TEST_CASE("A row of sums is not a student") {
  const auto is_person = [](const std::string& row, const std::vector<std::string>& handed_in = {}) {
    return read_roster("course.csv", "Name,Login,Quiz\n" + row, handed_in)
        .value()
        .students.at(0)
        .is_person();
  };
  EXPECT_FALSE(is_person("Total,,17"));
  EXPECT_FALSE(is_person(",Average,8"));
  EXPECT(is_person("Sum,ksum,8"));
  EXPECT(is_person(",sum,8", {"sum"}));
  EXPECT_FALSE(is_person("Total,3006,17"));
  EXPECT_FALSE(is_person("Total,3.006E+03,17"));
  EXPECT(is_person("Sum,1004,8", {"1004"}));
  EXPECT(is_person(",1004,average"));
  const Roster roster =
      read_roster("course.csv", "Group,SID\nA,1001\nA,1002\nB,1003\nAverage,1002\n", {"1002"}).value();
  EXPECT(roster.students.at(1).is_person());
  EXPECT_FALSE(roster.students.at(3).is_person());
}

TEST_CASE("An id finds its row only if no other row fits") {
  const Roster roster = read_roster("course.csv", kCourse).value();
  const RosterSearch search(roster);
  EXPECT(search.by_id("ADA").rows == RowNumbers{0});
  EXPECT(search.by_id("Nunez, Jose").rows == RowNumbers{1});
  EXPECT(search.by_id("kim").rows == RowNumbers{2, 3});
  EXPECT(search.by_id("kim@cs.example.org").rows == RowNumbers{2});
  for (const char* similar : {"ada@elsewhere.example", "ada.lovelace@elsewhere.example", "adaa"}) {
    EXPECT(search.by_id(similar).rows.empty());
    EXPECT(search.by_id(similar).likely == RowNumbers{0});
  }
  EXPECT(search.senders("week_12001_exercises.json", "").empty());
}

// The forms are from lib/content_zipper.rb of Canvas, mod/assign/classes/downloader.php of Moodle, and Classroom 50's
// page "gh teacher". Those of Blackboard and Brightspace are from teachers' public scripts.
TEST_CASE("The names of files and folders tell the sender") {
  const Roster roster = read_roster("course.csv",
                                    "Name,ID,Username,SID\n"
                                    "\"Lovelace, Ada\",8813,ada,0012001\n"
                                    "\"Núñez, José\",8814,j-nunez,0012002\n")
                            .value();
  const RosterSearch search(roster);
  for (const char* path :
       {"núñezjosé_8814_551_a.json", "núñezjosé_LATE_8814_text.html",
        "José Núñez_7_assignsubmission_file/a.json", "José Núñez_7_assignsubmission_file_a.json",
        "José Núñez_assignsubmission_file_a.json",
        "j-nunez José Núñez_7_assignsubmission_onlinetext/onlinetext.html",
        "0012002_José Núñez_assignsubmission_file_/a.json",
        "Week_3_j-nunez_attempt_2026-12-20-14-05-10_a.json",
        "27236-46025 - José Núñez - Dec 20, 2026 203 PM - a.json",
        "27236-46025 - 0012002 Núñez - 20 December 2026 203 PM/a.json",
        "cs-week3_submissions_2026_12_20_T_14_05_10/cs-week3-j-nunez/a.json"})
    EXPECT_MESSAGE(search.senders(path, "") == RowNumbers{1}, std::string(path));
  for (const char* path : {"Ada Smith_7_assignsubmission_file/a.json", "_assignsubmission_file/a.json",
                           "27236-46025 - Ada Smith - Dec 20, 2026 203 PM/a.json", "cs-week3-ada/a.json"})
    EXPECT_MESSAGE(search.senders(path, "").empty(), std::string(path));
}

// The words are "recordid" and "hiddenuser" of Moodle's language packs.
TEST_CASE("An anonymous worksheet of Moodle tells the sender in any language") {
  for (const char* sheet : {"Identifier,Grade\nParticipant 6,\nParticipant 7,\n",
                            "ID,Bewertung\nTeilnehmer/in6,\nTeilnehmer/in7,\n",
                            "Identifiant,Note\nParticipant 6,\nParticipant 7,\n"}) {
    const Roster roster = read_roster("sheet.csv", sheet).value();
    EXPECT(RosterSearch(roster).senders("Teilnehmerin_7_assignsubmission_file/a.json", "") ==
           RowNumbers{1});
  }
}

TEST_CASE("Without a sender, a doubtful id gets no mark, and its likely owners get a remark") {
  const Roster roster = read_roster("course.csv", kCourse).value();
  const Table table = to_table(
      grade({longest_log_of("a.json", "jnunze"), longest_log_of("b.json", "kim")}, {}, &roster), &roster);
  for (const Row& row : table.rows) EXPECT(row[4] == "0");
  EXPECT(table.rows[0].back() == "No submission");
  EXPECT(table.rows[1].back() == "not counted: a.json was made for jnunze, which may be this student");
  EXPECT(table.rows[2].back() == "the id kim may be Kim Lee or Kim Lee, so its work is not counted");
  EXPECT(table.rows[3].back() == table.rows[2].back());
}

TEST_CASE("Namesakes are told apart by their ids, and a student in two sections has the mark in both") {
  const Roster roster =
      read_roster("course.csv", std::string(kCourse) + "Kim Lee,kim@math.example.org,88345\n").value();
  const Table table = to_table(
      grade({longest_log_of("Kim Lee_5_assignsubmission_file/a.json", "88345")}, {}, &roster), &roster);
  EXPECT(Row{table.rows[2][4], table.rows[3][4], table.rows[4][4]} == Row{"0", "1", "1"});
}

TEST_CASE("The summary counts a wrong first answer under one name, whatever the servers are called") {
  const Exercise& exercise = *find_exercise("longest_log");
  const std::string wrong = exercise.answers[1].says;  // it names a server
  std::vector<HandedIn> files;
  for (int i = 0; files.size() < 4; ++i) {
    const std::string id = "student" + std::to_string(i);
    const Exercise own = exercise_for(exercise, id);
    for (const lab::TaskChoice& answer : own.answers) {
      if (answer.place == 1 && !is_right(own, answer)) files.push_back(longest_log_of(id, id, answer.says));
    }
  }
  files.push_back(longest_log_of("right", "ada", exercise_for(exercise, "ada").samples.front().answer));
  const GradeBook book = grade(files, {}, nullptr);
  const std::vector<CommonMistake> mistakes = common_mistakes(book, {});
  REQUIRE(mistakes.size() == 1);
  EXPECT(mistakes[0].answer == wrong);
  EXPECT(class_told(book, {}, nullptr)
             .contains("4 students  The longest log: \"" + wrong + "\"  ?scenario=figure_7"));
}

TEST_CASE("the link that refutes a mistake opens by itself") {
  Exercise own = *find_exercise("longest_log");
  own.name = "my_own";
  own.refuted_by.clear();
  GradeBook book;
  book.grades.resize(2);
  book.grades[0].exercise = "my_own";
  book.grades[0].mistakes = {"S2"};
  book.grades[1].exercise = "play_leader";
  book.grades[1].mistakes = {"Missed: A majority of one term's votes wins"};
  const std::vector<CommonMistake> mistakes = common_mistakes(book, {own});
  REQUIRE(mistakes.size() == 2);
  EXPECT(mistakes[0].refuted_by.starts_with("?exercise=my_own#t="));
  EXPECT(mistakes[1].refuted_by == "?lesson=elections");
}

}  // namespace raftarium::gradebook
