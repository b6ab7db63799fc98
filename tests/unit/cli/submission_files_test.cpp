// Reads the submissions of a class as LMSs deliver them.

#include "cli/submission_files.h"

#include <unistd.h>

#include <sstream>
#include <string>
#include <utility>

#include "archive/zip_entry.h"
#include "cli/commands.h"
#include "cli/printable_stream.h"
#include "support/folder.h"
#include "support/test.h"
#include "unit/archives.h"

namespace raftarium::cli {

namespace {

using test::little_endian;
using test::zip;
using Files = std::vector<std::pair<std::string, std::string>>;

struct Read {
  std::string texts;  // "[name]text"
  std::string unread;
};
Read read(const std::string& name, const std::string& bytes) {
  const test::Folder folder;
  folder.write(name, bytes);
  const auto paths = files_in({folder.at("")});
  REQUIRE(paths.ok());
  const SubmissionFiles found = read_submission_files(*paths);
  const std::size_t from = folder.at("").size();
  Read all;
  for (const gradebook::HandedIn& file : found.files)
    all.texts += "[" + file.file.substr(from) + "]" + file.bytes;
  for (const std::string& why : found.unread) all.unread += why.substr(from) + "\n";
  return all;
}

}  // namespace

TEST_CASE("The hand-ins in a class's archive are read in order of their names") {
  const std::string long_text(100'000, 'x');
  const Files files{{"Ben_2/", ""},
                    {"Ben_2/work.json", "ben"},
                    {"Ada_1/work.json", long_text},
                    {"Ada_1/.DS_Store", "x"},
                    {"__MACOSX/Ada_1/._work.json", "x"},
                    {"Eve_3/mine.zip", zip({{"./work.json", "eve"}})}};
  for (const bool large : {false, true}) {
    CAPTURE(large);
    const Read all = read("class.zip", zip(files, large));
    EXPECT(all.unread.empty());
    EXPECT(all.texts == "[class.zip/Ada_1/work.json]" + long_text +
                            "[class.zip/Ben_2/work.json]ben[class.zip/Eve_3/mine.zip/./work.json]eve");
  }
}

TEST_CASE("Unreadable files in an archive are reported, and the rest is read") {
  const std::string whole = zip({{"a.json", "ada"}, {"b.json", "ben"}, {"c.json", "eve"}});
  std::string changed = whole;
  changed[changed.find("ada")] = 'o';
  const Read damaged = read("class.zip", changed);
  EXPECT(damaged.texts == "[class.zip/b.json]ben[class.zip/c.json]eve");
  EXPECT(damaged.unread == "class.zip/a.json: it is damaged\n");
  EXPECT(read("class.zip", whole.substr(0, whole.size() / 2)).unread ==
         "class.zip: zip archive: it ends too early; was it copied completely?\n");
  std::string locked = whole;
  locked[locked.find("PK\1\2") + 8] = 9;
  EXPECT(read("class.zip", locked).unread == "class.zip/a.json: it needs a password; unpack it first\n");
  EXPECT(read("class.zip", zip({{"a.json", ""}, {"b.txt", std::string(5'000'000, ' ')}})).unread ==
         "class.zip/b.txt: expected at most 4194304 bytes, got 5000000\n");

  // A file that is larger than declared, and archives nested in each other.
  std::string bomb = zip({{"a.json", ""}, {"b.txt", std::string(5'000'000, ' ')}});
  const std::size_t second = bomb.rfind("PK\1\2");
  bomb.replace(second + 24, 4, little_endian(100, 4));
  EXPECT(read("class.zip", bomb).unread == "class.zip/b.txt: expected at most 4194304 bytes, got more\n");
  std::string layers = "ada";
  for (int i = 0; i < 6; ++i) layers = zip({{"a", layers}});
  EXPECT(read("class.zip", layers).unread == "class.zip/a/a/a/a: expected at most 4 nested archives\n");
}

TEST_CASE("Other kinds of files are named in the message") {
  EXPECT(read("essay.docx", zip({{"[Content_Types].xml", "x"}, {"word/document.xml", "x"}})).unread ==
         "essay.docx: is a document, not a submission\n");
  EXPECT(read("class.zip", zip({})).unread == "class.zip: this archive contains no submission\n");
  EXPECT(read("class.tgz", "\x1f\x8b\x08").unread == "class.tgz: is packed as gzip: unpack it first\n");
  EXPECT(read("screen.png", "\x89PNG\r\n").unread == "screen.png: is an image, not a submission\n");
  EXPECT(read("ada.json", "{}").texts == "[ada.json]{}");
  EXPECT(read("empty.json", "").texts == "[empty.json]");
}

TEST_CASE("A hand-in from a pipe is read completely") {
  for (const std::string& bytes : {std::string("{}"), std::string("ada: {}"), zip({{"ada.json", "{}"}})}) {
    int ends[2];
    REQUIRE(::pipe(ends) == 0);
    REQUIRE(::write(ends[1], bytes.data(), bytes.size()) == static_cast<ssize_t>(bytes.size()));
    ::close(ends[1]);
    const SubmissionFiles found = read_submission_files({"/dev/fd/" + std::to_string(ends[0])});
    ::close(ends[0]);
    EXPECT(found.unread.empty());
    REQUIRE(found.files.size() == 1);
    EXPECT(found.files[0].bytes == (archive::is_zip(bytes) ? "{}" : bytes));
  }
}

TEST_CASE("An archive without hand-ins is reported, and nothing is graded") {
  const test::Folder folder;
  const std::string folders =
      folder.write("folders.zip", zip({{"Ada_1/", ""}, {"Ben_2/", ""}, {"Ben_2/.DS_Store", "x"}}));
  const std::string told = folders + ": this archive contains no submission\n";
  const auto graded = [&](std::vector<std::string> paths) {
    GradeRequest request;
    request.paths = std::move(paths);
    request.results = folder.at("results.json");
    std::ostringstream out;
    std::ostringstream err;
    const int status = grade(request, out, err);
    return std::pair(status, err.str());
  };
  EXPECT(graded({folders}) == std::pair(2, told));
  EXPECT(folder.read("results.json").contains("this archive contains no submission"));
  const auto [status, err] = graded({folders, folder.write("essay.txt", "I did it.")});
  EXPECT(status == 1);
  EXPECT(err.contains(told));
}

TEST_CASE("Damaged files in an archive count towards the limits") {
  const auto damage = [](std::string bytes) {
    for (std::size_t at = bytes.find("PK\1\2"); at != std::string::npos; at = bytes.find("PK\1\2", at + 4))
      bytes[at + 16] = static_cast<char>(bytes[at + 16] ^ 1);  // the checksum
    return bytes;
  };
  const auto last_line = [](const std::string& text) {
    return text.substr(text.rfind('\n', text.size() - 2) + 1);
  };
  Files many;
  for (int i = 0; i < 20'002; ++i) many.emplace_back(std::to_string(100'000 + i), "x");
  EXPECT(last_line(read("class.zip", damage(zip(many))).unread) ==
         "class.zip: too many or too large files: skipped 120000 and all after it\n");

  const Files large(130, {"a", std::string(4U << 20U, ' ')});
  EXPECT(last_line(read("class.zip", damage(zip(large))).unread) ==
         "class.zip: too many or too large files: skipped a and all after it\n");
}

TEST_CASE("An archive is graded like its files, and standard output gets the same table as a file") {
  const std::string ada = "ada@example.org";
  const classroom::Exercise* known = classroom::find_exercise("longest_log");
  REQUIRE(known != nullptr);
  const classroom::Exercise own = classroom::exercise_for(*known, ada);
  const std::string work = to_json(classroom::Submission{
      ada, {{known->name, known->revision, {own.samples.front().answer, std::nullopt}, 2, 60}}});
  const test::Folder folder;
  GradeRequest request;
  request.paths = {
      folder.write("class.zip", zip({{"Ada_1/work.json", work}, {"Ada_1/work (1).json", work}}))};
  request.roster =
      folder.write("class.csv", "\xef\xbb\xbfName;Email\r\nAda L\xc3\xb6we;ada@example.org\r\n");
  const auto graded = [&](const std::string& to) {
    request.out = to;
    std::ostringstream out;
    std::ostringstream err;
    {
      PrintableStream printable(out);
      EXPECT(grade(request, printable, err) == 0);
    }
    EXPECT(err.str() ==
           "Some points were earned after a wrong first answer. If only first answers count, give the "
           "assignment's link.\n");
    return out.str();
  };
  const std::string table =
      "\xef\xbb\xbfName;Email;longest_log;solved;attempts;actions;minutes;remarks\r\n"
      "Ada L\xc3\xb6we;ada@example.org;1;1;2;0;1;\r\n";
  EXPECT(graded("csv") == table);
  graded(folder.at("grades.csv"));
  EXPECT(folder.read("grades.csv") == table);
  // If everything is in one folder, the roster and the table are not taken for submissions.
  request.paths = {folder.path()};
  graded(folder.at("grades.csv"));
  EXPECT(folder.read("grades.csv") == table);
}

TEST_CASE("Grades never overwrite a hand-in, nor earlier grades if nothing could be read") {
  const test::Folder folder;
  const std::string work = to_json(classroom::Submission{"ada@example.org", {}});
  const auto graded = [&](const std::string& path, const std::string& to) {
    GradeRequest request;
    request.paths = {path};
    request.out = to;
    std::ostringstream out;
    std::ostringstream err;
    EXPECT(grade(request, out, err) == 2);
    return err.str();
  };
  const std::string ada = folder.write("ada.json", work);
  EXPECT(graded(folder.path(), ada) ==
         "grade: " + ada + " is a submission and would be overwritten; choose another file\n");
  EXPECT(folder.read("ada.json") == work);
  EXPECT(graded(folder.at("Wohce3"), folder.write("grades.csv", "earlier")).contains("Wohce3"));
  EXPECT(folder.read("grades.csv") == "earlier");
}

}  // namespace raftarium::cli
