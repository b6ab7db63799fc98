#include "gradebook/grade.h"
#include "classroom/catalog/library.h"
#include "classroom/making/drafts.h"

#include <algorithm>
#include <functional>

#include <nlohmann/json.hpp>

#include "base/encoding.h"
#include "base/hash.h"
#include "gradebook/grade_table.h"
#include "lab/scenario/link.h"
#include "support/test.h"

namespace raftarium::gradebook {

namespace {

using namespace classroom;  // NOLINT(google-build-using-namespace): the tests make submissions throughout

using Json = nlohmann::json;

const std::string kAda = "ada@example.org";
const std::string kBen = "ben@example.org";

SubmittedWork solved(const std::string& exercise, const std::string& student, std::size_t sample = 0) {
  const Exercise* known = find_exercise(exercise);
  REQUIRE(known != nullptr);
  const Exercise own = exercise_for(*known, student);
  auto work = perform(own, own.samples.at(sample));
  REQUIRE_MESSAGE(work.ok(), work.error().message);
  return {exercise, known->revision, std::move(*work), 3, 90};
}

Submission submission_of(const std::string& student) {
  return {student, {solved("stale_read", student), solved("longest_log", student)}};
}

GradeBook graded(const std::vector<Submission>& submissions, const Roster* roster = nullptr) {
  std::vector<HandedIn> files;
  files.reserve(submissions.size());
  for (const Submission& submission : submissions)
    files.push_back({submission.student + std::to_string(files.size()), to_json(submission)});
  return grade(files, {}, roster);
}

// The grade for Ada's submission after `change`, with a new seal that fits.
Grade after(const std::function<void(Json& root, Json& first)>& change) {
  Json root = Json::parse(to_json(submission_of(kAda)));
  change(root, root["exercises"][0]);
  root.erase("seal");
  base::Hasher hasher;  // the seal has no secret
  hasher.add(root.dump());
  root["seal"] = base::hex(hasher.digest());
  // Ben's submission makes his id known as a possible author.
  const GradeBook book =
      grade({{"changed", root.dump()}, {"ben", to_json(Submission{kBen, {}})}}, {}, nullptr);
  REQUIRE(book.unread.empty());
  for (const Grade& grade : book.grades) {
    if (grade.exercise != "longest_log") return grade;
  }
  return {};
}

}  // namespace

TEST_CASE("the report has a student's own reason as text, and a link to their moves") {
  lab::Timeline run(new_cluster());
  run.run_until(2'000'000);
  Drafts drafts(run, "");
  for (std::int64_t left = 5000; !drafts.advance(left); left = 5000) continue;
  std::vector<Exercise> made;
  for (const Draft::Verdict verdict : {Draft::Verdict::Possible, Draft::Verdict::Impossible}) {
    const auto draft = std::ranges::find(drafts.goals(), verdict, &Draft::verdict);
    REQUIRE(draft != drafts.goals().end());
    const ExerciseFile file = drafts.file_of(*draft, "", {}).value();
    made.push_back(read_exercise(file.name, file.json).value());
  }
  Submission ada{kAda, {}};
  for (const Exercise& exercise : made) {
    const Exercise own = exercise_for(exercise, kAda);
    ada.exercises.push_back(
        {exercise.name, exercise.revision, perform(own, own.samples.front()).value(), 1, 60});
  }
  ada.exercises.back().work.reason = "One vote\n\x1b[2Jeach.";
  Submission ben = ada;
  ben.student = kBen;
  const GradeBook book = grade({{"ada", to_json(ada)}, {"ben", to_json(ben)}}, made, nullptr);
  REQUIRE(book.grades.size() == 4);
  for (const Grade& one : book.grades) {
    EXPECT(one.solved == (one.student == kAda));
    EXPECT(one.refused == (one.student == kAda ? "" : "this is the work of " + kAda));
    if (!one.solved || one.exercise != made.front().name) continue;
    const auto replay = lab::from_link(one.replay.substr(one.replay.find('#')));
    EXPECT(
        (replay && replay->recording->digest == ada.exercises.front().work.recording->recording->digest));
  }
  const std::string report = students_told(book);
  EXPECT(
      (report.contains("It cannot be done, because (not graded): One vote") && !report.contains('\x1b')));
  EXPECT(report.contains("    Replay: ?replay="));
}

TEST_CASE("Solved exercises are graded as solved, from a file and from a link") {
  const Submission submission = submission_of(kAda);
  const auto link = to_link(submission);
  REQUIRE_MESSAGE(link.ok(), link.error().message);
  for (const std::string& text : {to_json(submission), *link, "See http://localhost/" + *link + "\n"}) {
    const GradeBook book = grade({{"ada.json", text}}, {}, nullptr);
    for (const std::string& why : book.unread) FAIL(why);
    REQUIRE(book.grades.size() == 2);
    for (const Grade& grade : book.grades) {
      CAPTURE(grade.refused);
      EXPECT(grade.solved);
      EXPECT(grade.student == kAda);
      EXPECT(grade.attempts == 3);
    }
    EXPECT(book.grades[1].acts == 2);
    EXPECT(book.grades[1].par == 2);
  }
}

TEST_CASE("Each exercise's solution is graded as solved, and each mistake gets its feedback") {
  for (const Exercise& exercise : exercises()) {
    const std::vector<Sample> samples = exercise_for(exercise, kAda).samples;
    for (std::size_t i = 0; i < samples.size(); ++i) {
      CAPTURE(exercise.name);
      CAPTURE(i);
      const GradeBook book = graded({{kAda, {solved(exercise.name, kAda, i)}}});
      REQUIRE(book.grades.size() == 1);
      const Grade& grade = book.grades.front();
      EXPECT_MESSAGE(grade.refused.empty(), grade.refused);
      EXPECT(grade.solved == samples[i].hears.empty());
      EXPECT_MESSAGE(grade.says.contains(samples[i].hears), grade.says);
    }
  }
}

TEST_CASE("A mistake in a submission's recording has one position, which is in the file") {
  Json root = Json::parse(to_json(submission_of(kAda)));
  root["exercises"][0]["recording"]["sede"] = 5;
  const std::string text = root.dump();
  EXPECT(read_submission("ada.json", text).error().message ==
         "ada.json:1:" + std::to_string(text.find("\"sede\"") + 1) +
             ": sede: unknown field (did you mean \"seed\"?)");
}

TEST_CASE("Altered hand-ins are refused, even if the seal fits") {
  const auto refusal = [](const std::function<void(Json & root, Json & first)>& change) {
    const Grade grade = after(change);
    EXPECT_FALSE(grade.solved);
    return grade.refused;
  };
  const auto says = [](const std::string& text, const std::string& part) { return text.contains(part); };
  const auto acts = [](Json& first) -> Json& { return first["recording"]["actions"]; };
  // Manual actions have the field "step".
  const auto by_hand = [&](Json& first) -> Json& {
    for (Json& act : acts(first)) {
      if (act.contains("step")) return act;
    }
    FAIL("nothing was done by hand");
    return first;
  };
  const Json bens = Json::parse(to_json(submission_of(kBen)))["exercises"][0];

  EXPECT(says(refusal([&](Json&, Json& first) { first = bens; }), "this is the work of " + kBen));
  EXPECT(says(refusal([&](Json& root, Json&) { root["student"] = "eve@example.org"; }),
              "another student's work"));
  EXPECT(
      says(refusal([&](Json&, Json& first) { first["recording"]["seed"] = 5; }), "another student's work"));
  EXPECT(says(refusal([&](Json&, Json& first) { first["recording"]["cluster"]["members"] = 7; }),
              "differs from the exercise"));
  EXPECT(says(
      refusal([&](Json&, Json& first) { first["recording"]["cluster"]["bugs"] = {"read_without_quorum"}; }),
      "differs from the exercise"));
  EXPECT(says(refusal([&](Json&, Json& first) { acts(first).erase(1); }), "differs from the exercise"));
  EXPECT(says(refusal([&](Json&, Json& first) {
                by_hand(first)["at_us"] = 7;
                by_hand(first).erase("at");
              }),
              "does not match the recording"));
  EXPECT(says(refusal([&](Json&, Json& first) {
                by_hand(first)["node"] = "S9";
                by_hand(first)["do"] = "heal_all";
                by_hand(first).erase("node");
                by_hand(first).erase("groups");
              }),
              "does not match the recording"));
  EXPECT(says(refusal([&](Json&, Json& first) { acts(first).erase(acts(first).size() - 1); }),
              "does not match the recording"));
  EXPECT(says(
      refusal([&](Json&, Json& first) { first["recording"]["recording"]["digest"] = "0123456789abcdef"; }),
      "does not match the recording"));
  EXPECT(says(refusal([&](Json&, Json& first) { first["revision"] = "0123456789abcdef"; }),
              "another version"));
  EXPECT(says(refusal([&](Json&, Json& first) { first["exercise"] = "lying_disks"; }), "another version"));
  EXPECT(says(refusal([&](Json&, Json& first) { first["exercise"] = "no_such_thing"; }),
              "no exercise of this name"));
}

TEST_CASE("Work done with an earlier release counts, even if the exercise has changed since") {
  struct Released {
    const char* exercise;
    std::uint64_t revision;
  };
  static constexpr Released kReleased[] = {
      {"careless_voter", 0x6cbcd7e7fac9221d},       {"careless_voter", 0x282b328255972918},
      {"confident_leader", 0x069d6c7021d0cd33},     {"confident_leader", 0xa98f86110f9dc088},
      {"cut_too_much", 0x9b7eb93747b7301c},         {"eager_follower", 0xc65bd27c5d690a4a},
      {"eager_follower", 0xed1fc4c141c39e11},       {"early_answer", 0xf27cbc56f54e0d3c},
      {"early_answer", 0xbc1ba9d92e0881e4},         {"finished_by_the_next", 0x76c68cb11db2fe7d},
      {"finished_by_the_next", 0x55e98f7232a84600}, {"forgotten_vote", 0x3560cfe58e24b86f},
      {"forgotten_vote", 0xdd88b75760c4fd76},       {"four_servers", 0x0ea18e29b886b74c},
      {"fresh_read", 0x64edf403484e56bc},           {"generous_voter", 0x5d822f31e2356d56},
      {"generous_voter", 0x925d0f5f3cf066ff},       {"half_a_cluster", 0xb8efce0476f060c2},
      {"half_a_cluster", 0xe6c93867057d33ad},       {"heartbeat_and_log", 0x0b9ac3d16245f51b},
      {"late_answer", 0x5095d19346d3148e},          {"longest_log", 0x948df4604290e08b},
      {"lying_disks", 0x84ad1e2a5ef87639},          {"lying_disks", 0xb202aa8fe58549f2},
      {"majority_overwritten", 0x0c2b78caa78eb34a}, {"minority_write", 0x2fdec8163b74211d},
      {"minority_write", 0x43aae87f93655d8f},       {"new_voter", 0x87efdb264c6abe9e},
      {"refused_requests", 0xf383cdd7dc6a48a9},     {"retried_write", 0x00bf25d45bc2384a},
      {"retried_write", 0xea6f211ac7d10b20},        {"returning_server", 0x488f05c814b6d127},
      {"returning_server", 0x8fee85b6da37035d},     {"returning_with_prevote", 0x7a0d189d7c52aefa},
      {"split_vote", 0xd6d8f807c3000a41},           {"stale_read", 0xf240d8a5f044095e},
      {"stale_read", 0x6a8655eef471db79},           {"stuck_follower", 0x69bad4e7bfcb1de2},
      {"stuck_follower", 0x13a70d650d921e52},       {"two_changes", 0x38bdd35d9b1c3918},
      {"votes_in_figure_7", 0x00f9c52b71be8c21},
  };
  for (const Released& released : kReleased) {
    const Exercise* then = find_exercise(released.exercise, released.revision);
    REQUIRE_MESSAGE(then != nullptr, released.exercise,
                    ": keep the file as it was in assets/former/exercises, as NAME.NUMBER.json");
    EXPECT(then->name == released.exercise);
    const Exercise own = exercise_for(*then, kAda);
    auto work = perform(own, own.samples.at(0));
    REQUIRE_MESSAGE(work.ok(), work.error().message);
    const GradeBook book =
        graded({{kAda, {{released.exercise, released.revision, std::move(*work), 1, 9}}}});
    REQUIRE(book.grades.size() == 1);
    EXPECT_MESSAGE(book.grades[0].solved, released.exercise, ": ", book.grades[0].refused);
  }
}

TEST_CASE("Files that are not hand-ins are reported, and the others are graded") {
  const std::string whole = to_json(submission_of(kAda));
  std::string edited = whole;
  edited.replace(edited.find("\"attempts\": 3"), 13, "\"attempts\": 1");
  const GradeBook book = grade({{"cut.json", whole.substr(0, whole.size() / 2)},
                                {"edited.json", edited},
                                {"essay.txt", "I did it."},
                                {"link.txt", "#h=AbC"},
                                {"ada.json", whole}},
                               {}, nullptr);
  REQUIRE(book.unread.size() == 4);
  EXPECT(book.unread[0].rfind("cut.json:", 0) == 0);
  EXPECT(book.unread[1].contains("it was changed after it was made"));
  EXPECT(book.unread[3].rfind("link.txt: link: ", 0) == 0);
  EXPECT(book.grades.size() == 2);
}

TEST_CASE("Links are found in the text of a mail") {
  Submission one{kAda, {solved("stale_read", kAda)}};
  one.exercises[0].work.recording.value().recording.value().release.clear();  // links leave it out
  const Submission other{kAda, {solved("longest_log", kAda)}};
  const auto address = [](const Submission& submission) {
    return "https://example.org/" + to_link(submission).value();
  };
  std::string broken = address(one);
  for (std::size_t i = 76; i < broken.size(); i += 78) broken.insert(i, "\r\n");
  for (const std::string& text :
       {"Hello, this is mine: " + address(one), address(one) + "\nCarl", address(one) + "\n\nThanks!\nCarl",
        broken + "\r\nThanks\r\nCarl Friedrich", "<" + address(one) + ">", address(one) + "."}) {
    const auto read = read_submission("mail.txt", text);
    REQUIRE_MESSAGE(read.ok(), text.substr(0, 40), ": ", read.error().message);
    EXPECT(to_json(*read) == to_json(one));
  }
  const auto both = read_submission("mail.txt", address(one) + "\n" + address(other) + "\nCarl");
  REQUIRE_MESSAGE(both.ok(), both.error().message);
  EXPECT(both->exercises.size() == 2);
  const std::string two = address(one) + "\n" + address({kBen, {solved("stale_read", kBen)}});
  EXPECT(read_submission("mail.txt", two).error().message.contains("links of one student"));
}

TEST_CASE("Students without a readable hand-in are told which files could not be read") {
  const auto roster = read_roster("class.csv", "Name,Email\nAda,ada@example.org\nEve,eve@x.org\n");
  const GradeBook book =
      grade({{"ada.json", to_json(submission_of(kAda))}, {"eve.json", ""}}, {}, &*roster);
  const Table table = to_table(book, &*roster);
  REQUIRE(table.rows.size() == 2);
  EXPECT(table.rows[0].back().empty());
  EXPECT(table.rows[1].back().contains("unreadable files: eve.json"));
}

TEST_CASE("Class results show the hardest exercises and the students without hand-ins") {
  const auto roster =
      read_roster("class.csv", "Name,Email\nAda,ada@example.org\nBen,ben@example.org\nEve,eve@x.org\n");
  REQUIRE_MESSAGE(roster.ok(), roster.error().message);
  Submission ben = submission_of(kBen);
  ben.exercises[1] = solved("longest_log", kBen, 1);  // a wrong answer
  ben.exercises[0].attempts = 7;
  const GradeBook book = graded({submission_of(kAda), ben}, &*roster);
  const std::vector<ClassResult> results = class_results(book, {});
  REQUIRE(results.size() == 2);
  EXPECT(results[0].title == find_exercise("longest_log")->title);
  EXPECT(results[0].misconception == find_exercise("longest_log")->misconception);
  EXPECT(results[0].solved == 1);
  EXPECT(results[0].students == 2);
  EXPECT(results[1].solved == 2);
  EXPECT(results[1].attempts == 10);
  EXPECT(without_work(book, *roster) == std::vector<std::string>{"Eve"});
}

TEST_CASE("The best of several attempts counts, and all attempts are counted") {
  Submission first = submission_of(kAda);
  first.exercises = {solved("stale_read", kAda, 1)};
  const GradeBook book = graded({first, submission_of(kAda)});
  REQUIRE(book.grades.size() == 2);
  EXPECT(book.grades[1].exercise == "stale_read");
  EXPECT(book.grades[1].solved);
  EXPECT(book.grades[1].attempts == 6);
  EXPECT(book.grades[1].seconds == 180);
}

TEST_CASE("A repeated hand-in counts once, and an extended one replaces the earlier one") {
  const Submission early{kAda, {solved("longest_log", kAda, 1)}};  // a wrong answer
  Submission late{kAda, {solved("longest_log", kAda)}};
  late.exercises[0].attempts = 5;
  late.exercises[0].seconds = 100;
  for (const std::vector<Submission>& files :
       {std::vector{late, late}, {early, late}, {late, early}, {early, early, late, early}}) {
    const GradeBook book = graded(files);
    REQUIRE(book.grades.size() == 1);
    EXPECT(book.grades[0].solved);
    EXPECT(book.grades[0].attempts == 5);
    EXPECT(book.grades[0].seconds == 100);
  }
  EXPECT(graded({early, early}).grades[0].attempts == 3);
}

TEST_CASE("The same work counts once as a file and as a link, though only the file names its release") {
  const Submission work{kAda, {solved("stale_read", kAda)}};
  const GradeBook book =
      grade({{"ada.json", to_json(work)}, {"ada.txt", to_link(work).value()}}, {}, nullptr);
  EXPECT(book.grades.at(0).attempts == work.exercises[0].attempts);
}

TEST_CASE("Rosters of common school systems can be read, and are returned with the grades") {
  const std::vector<std::string> rosters{
      // Canvas, Moodle, Blackboard, Gradescope, GitHub Classroom
      R"(Student,ID,SIS User ID,SIS Login ID,Section
    Points Possible,,,,
"Love, Ada",17,A1,ADA@example.org,1
)",
      "First name,Surname,ID number,Institution,Department,Email address\nAda,Love,A1,,,ada@example.org\n",
      "\xef\xbb\xbfLast Name\tFirst Name\tUsername\tStudent ID\r\nLove\tAda\t\"ada@example.org\"\tA1\r\n",
      "Name;SID;Email\nAda Love;A1;ada@example.org\n",
      "\"identifier\",\"github_username\",\"github_id\",\"name\"\n\"ada@example.org\",\"ada\",\"\",\"\"\n"};
  for (const std::string& text : rosters) {
    CAPTURE(text);
    const auto roster = read_roster("roster.csv", text);
    REQUIRE_MESSAGE(roster.ok(), roster.error().message);
    const GradeBook book = graded({submission_of(kAda), submission_of(kBen)}, &*roster);
    for (const Grade& grade : book.grades) {
      EXPECT(grade.solved == (grade.student == kAda));
      EXPECT(grade.refused == (grade.student == kAda ? "" : "no student on the roster has this id"));
    }
    const Table table = to_table(book, &*roster);
    const std::size_t own = roster->table.header.size();
    REQUIRE(table.header.size() == own + 7);
    EXPECT(Row(table.header.begin(), table.header.begin() + static_cast<std::ptrdiff_t>(own)) ==
           roster->table.header);
    EXPECT(table.header[own] == "longest_log");
    EXPECT(table.rows.size() == roster->table.rows.size());
    EXPECT(table.rows.back()[own] == "1");
    EXPECT(table.rows.back()[own + 2] == "2");
    // The table keeps the format of the roster, so that the same system and spreadsheet can read it.
    const std::string csv = to_csv(table);
    const char separator = text[text.find_first_of(",;\t")];
    EXPECT(csv.contains(separator + std::string("longest_log") + separator));
    EXPECT((csv.rfind("\xef\xbb\xbf", 0) == 0) == (text.rfind("\xef\xbb\xbf", 0) == 0));
  }
  const auto none = read_roster("roster.csv", "Color,Size\nred,3\n");
  REQUIRE_FALSE(none.ok());
  EXPECT(none.error().message.contains("expected a column with the students' ids"));
}

TEST_CASE("Several ids can belong to one student, and ids that are not on the roster get no marks") {
  const auto roster =
      read_roster("roster.csv", "Name;Email;SID\nAda Love;ada@example.org;a1\nNeu Ling;;\n");
  REQUIRE(roster.ok());
  const Submission wrong{kAda, {solved("longest_log", kAda, 1)}};
  const Submission right{"a1", {solved("longest_log", "a1")}};
  for (const std::vector<Submission>& files : {std::vector{wrong, right}, {right, wrong}}) {
    const GradeBook book = graded(files, &*roster);
    REQUIRE(book.grades.size() == 1);
    EXPECT(class_results(book, {}).front().students == 1);
    const Table table = to_table(book, &*roster);
    EXPECT(Row(table.rows[0].begin() + 3, table.rows[0].begin() + 6) == Row{"1", "1", "6"});
    EXPECT(Row(table.rows[1].begin() + 3, table.rows[1].begin() + 6) == Row{"", "0", "0"});
    EXPECT(table.rows[1].back() == "the roster has no id for this student, so work cannot be matched");
    EXPECT(without_work(book, *roster) == std::vector<std::string>{"Neu Ling"});
  }
  const auto nameless = read_roster("roster.csv", "Email\nada@example.org\nBen@example.org\n");
  REQUIRE(nameless.ok());
  EXPECT(without_work(graded({submission_of(kAda)}, &*nameless), *nameless) ==
         std::vector<std::string>{kBen});
}

TEST_CASE("Tables keep text as text") {
  const Table table{{"name", "note"},
                    {{"=HYPERLINK(\"http://x\")", "a, \"b\"\nc"}, {"-3.5", "@SUM(A1)"}, {"+x", "-"}}};
  const std::string csv = to_csv(table);
  EXPECT(
      csv ==
      "name,note\r\n\"'=HYPERLINK(\"\"http://x\"\")\",\"a, \"\"b\"\"\nc\"\r\n-3.5,'@SUM(A1)\r\n'+x,-\r\n");
  const auto again = read_table("t.csv", csv);
  REQUIRE(again.ok());
  EXPECT(again->rows[0][1] == "a, \"b\"\nc");
  // German Excel writes semicolons and a byte order mark.
  const std::string german = "\xef\xbb\xbfName;Note\r\nM\xc3\xbcller;\"1,5;2\"\r\n";
  EXPECT(to_csv(*read_table("t.csv", german)) == german);
  const std::string wide(
      "\xff\xfe"
      "a\0\t\0b\0\n\0"
      "1\0\t\0"
      "2\0",
      16);
  EXPECT(to_csv(*read_table("t.csv", wide)) ==
         "\xef\xbb\xbf"
         "a\tb\r\n1\t2\r\n");
  EXPECT(read_table("t.csv", "a,b\n\"x,1\n")
             .error()
             .message.rfind("t.csv:2:1: expected a quotation mark", 0) == 0);
  EXPECT(read_table("t.csv", "\n \n").error().message ==
         "t.csv: expected a table with a header, got nothing");
  EXPECT(read_table("t.csv", "a;b;c\r1;2\r")->rows.front() == Row{"1", "2", ""});
}

TEST_CASE("Gradescope gets a test for each exercise, or a message if there is nothing to grade") {
  const Json results = Json::parse(to_gradescope(graded({submission_of(kAda)})));
  REQUIRE(results["tests"].size() == 2);
  EXPECT(results["tests"][1]["name"] == "stale_read");
  EXPECT(results["tests"][1]["score"] == 1);
  EXPECT(results["tests"][1]["max_score"] == 1);
  EXPECT(results["tests"][1]["output"].get<std::string>().find("(2 are enough)") != std::string::npos);
  const Json nothing = Json::parse(to_gradescope(grade({{"essay.txt", "I did it."}}, {}, nullptr)));
  EXPECT(nothing["score"] == 0);
  EXPECT(nothing["output"].get<std::string>().find("essay.txt") != std::string::npos);
}

}  // namespace raftarium::gradebook
