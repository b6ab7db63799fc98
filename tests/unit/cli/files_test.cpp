// Input and output files: what is read and written, and what is refused before data is lost.

#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>

#include "classroom/catalog/content_runs.h"
#include "classroom/exercises/exercise.h"
#include "cli/commands.h"
#include "cli/printable_stream.h"
#include "support/folder.h"
#include "support/test.h"

namespace raftarium::cli {

namespace {

namespace fs = std::filesystem;

const std::string kScenario =
    R"({"raftarium": 1, "title": "T", "duration_ms": 600, "cluster": {"members": 3}})";

struct Said {
  int status;
  std::string out;
  std::string err;
};
template <class Command>
Said said(const Command& command) {
  std::ostringstream out;
  std::ostringstream err;
  const int status = command(out, err);
  return {status, out.str(), err.str()};
}
Said exported(const std::string& file, const std::string& target) {
  ExportRequest request;
  request.file = file;
  request.format = "story";
  request.target = target;
  return said([&](auto& out, auto& err) { return export_scenario(request, out, err); });
}

Said told(const LogsRequest& request) {
  return said([&](auto& out, auto& err) { return read_logs(request, out, err); });
}

}  // namespace

TEST_CASE("output never controls the terminal, even if a character arrives in parts") {
  std::ostringstream terminal;
  {
    PrintableStream out(terminal);
    out << "a \x1b[31mred\n" << 5 << " \xc3" << '\xa9' << "\n\xf0\x9f";
    out << "\x98\x80";
    EXPECT(terminal.str() == "a ␛[31mred\n5 é\n");
  }
  EXPECT(terminal.str() == "a ␛[31mred\n5 é\n😀");
}

TEST_CASE("a scenario with an unsafe lease is played, with a warning that names the file") {
  const test::Folder folder;
  RunOptions options;
  options.quiet = true;
  options.files = {folder.write("s.json", R"({"raftarium": 1, "title": "T", "duration_ms": 600,
    "cluster": {"members": 3, "lease_reads": true, "own": {"S1": {"election_ticks": 100}}}})")};
  const Said played = said([&](auto& out, auto& err) { return run(options, out, err); });
  EXPECT(played.status == 0);
  EXPECT(played.err.find("warning: " + options.files.front() +
                         ": Lease reads are not safe here: the lease of S1 ") == 0);
  EXPECT(exported(options.files.front(), folder.at("story.txt")).err == played.err);
  options.files = {folder.write("safe.json", kScenario)};
  EXPECT(said([&](auto& out, auto& err) { return run(options, out, err); }).err.empty());
}

TEST_CASE("errors say why a file cannot be read") {
  const test::Folder folder;
  EXPECT(classroom::open_scenario(folder.at("none.json")).error().message ==
         folder.at("none.json") + ": cannot be opened: No such file or directory");
  EXPECT(
      classroom::open_scenario(folder.at("")).error().message.contains(": cannot be read: Is a directory"));
  folder.write("large.json", std::string(5'000'000, ' '));
  EXPECT(classroom::open_scenario(folder.at("large.json")).error().message ==
         folder.at("large.json") + ": expected at most 1048576 bytes, got 5000000");
}

TEST_CASE("a file may contain a link, and shared links can be opened") {
  const test::Folder folder;
  const std::string file = folder.write("s.json", kScenario);
  const Said shared = said([&](auto& out, auto& err) { return share({file}, "", out, err); });
  REQUIRE(shared.status == 0);
  const auto behind = classroom::open_scenario(folder.write("link.txt", "\xef\xbb\xbf" + shared.out));
  REQUIRE_MESSAGE(behind.ok(), behind.error().message);
  const Said opened = said([&](auto& out, auto& err) { return open(shared.out, out, err); });
  EXPECT(opened.status == 0);
  EXPECT(opened.out == lab::to_json(*behind, true));
}

TEST_CASE("the user's own lessons and exercises can be shared as a link, several as a set") {
  const test::Folder folder;
  const std::string& text = classroom::find_exercise("longest_log")->text;
  const std::string one = folder.write("quiz 1.json", text);
  const std::string two = folder.write("quiz_2.json", text);
  const auto shared = [](const std::vector<std::string>& files, const std::string& title) {
    return said([&](auto& out, auto& err) { return share(files, title, out, err); });
  };
  const auto opened = [](const std::string& link) {
    return said([&](auto& out, auto& err) { return open(link, out, err); });
  };
  const std::string link = shared({one}, "").out;
  EXPECT(link.rfind("?exercise=quiz_1&set=quiz_1&count=first#t=", 0) == 0);
  const std::string printed = opened(link).out;
  EXPECT(classroom::read_exercise("again.json", printed)->text == text);
  const std::string set = shared({one, two}, "Week 3").out;
  EXPECT(set.rfind("?set=quiz_1+quiz_2&title=Week+3&count=first#t=", 0) == 0);
  EXPECT(opened(set).out == "==> quiz_1.json <==\n" + printed + "==> quiz_2.json <==\n" + printed);
  EXPECT(shared({one, one}, "").err == one + ": two tasks are called \"quiz_1\"\n");
  EXPECT(shared({one, folder.write("s.json", kScenario)}, "")
             .out.starts_with("?set=quiz_1+s_scenario&count=first#t="));
  EXPECT(shared({one, folder.write("other.json", "{}")}, "").status == 2);
  EXPECT(opened("#t=AAAA").status == 2);
}

TEST_CASE("an export never overwrites its scenario, whatever path leads to it") {
  const test::Folder folder;
  const std::string file = folder.write("s.json", kScenario);
  fs::create_symlink(file, folder.at("link.json"));
  fs::create_hard_link(file, folder.at("hard.json"));
  for (const std::string& target :
       {file, folder.at("../" + fs::path(folder.at("")).parent_path().filename().string() + "/s.json"),
        folder.at("link.json"), folder.at("hard.json")}) {
    CAPTURE(target);
    const Said refused = exported(file, target);
    EXPECT(refused.status == 2);
    EXPECT(refused.err.contains("is the scenario itself and would be overwritten"));
    EXPECT(folder.read("s.json") == kScenario);
  }
  EXPECT(exported(file, folder.at("story.txt")).status == 0);
  EXPECT(folder.read("story.txt") == exported(file, "-").out);
  EXPECT(exported(file, folder.at("no/story.txt")).err ==
         "export: " + folder.at("no/story.txt") + " cannot be written: No such file or directory\n");
}

TEST_CASE("verify checks all members of a cluster; other commands ask for a single member") {
  const test::Folder folder;
  RunOptions options;
  options.files = {folder.write("s.json", kScenario)};
  options.quiet = true;
  options.data = folder.at("data");
  REQUIRE(said([&](auto& out, auto& err) { return run(options, out, err); }).status == 0);
  const auto look = [&](WalRequest::Act act, bool json) {
    return said([&](auto& out, auto& err) { return wal({act, options.data, json}, out, err); });
  };
  const Said sound = look(WalRequest::Act::Verify, false);
  EXPECT(sound.status == 0);
  EXPECT(sound.out.contains("its members are in S1, S2, S3\nS1  ok  1 segment, "));
  EXPECT(sound.out.contains("\nS3  ok  "));
  EXPECT(look(WalRequest::Act::Verify, true).out.contains("\"directory\":\"" + options.data + "/S2\""));
  for (const auto act : {WalRequest::Act::Dump, WalRequest::Act::Repair}) {
    const Said asked = look(act, false);
    EXPECT(asked.status == 2);
    EXPECT(
        asked.err.contains("its members are in S1, S2, S3; choose one, such as " + options.data + "/S1"));
  }
  // `verify` reports missing parts, just as --resume would.
  for (const char* name : {"S2", "acknowledged.ndjson"}) {
    CAPTURE(std::string(name));
    fs::rename(options.data + '/' + name, folder.at("away"));
    const Said missed = look(WalRequest::Act::Verify, false);
    EXPECT(missed.status == 1);
    EXPECT_MESSAGE(missed.err.contains(name), missed.err);
    fs::rename(folder.at("away"), options.data + '/' + name);
  }
  EXPECT(look(WalRequest::Act::Verify, false).status == 0);
  // Damage durable data in the middle of one log.
  std::fstream log(options.data + "/S2/00000001.wal", std::ios::in | std::ios::out | std::ios::binary);
  log.seekp(100);
  log.put('\x55');
  log.close();
  const Said damaged = look(WalRequest::Act::Verify, false);
  EXPECT(damaged.status == 1);
  EXPECT(damaged.out.contains("\nS2  DAMAGED"));
  EXPECT_MESSAGE(damaged.err.contains("replace the member, because an older copy of its files is not safe"),
                 damaged.err);
}

TEST_CASE("a report never overwrites a log, and can be combined with other output") {
  const test::Folder folder;
  const std::string text = "2026-03-01 10:00:00.000001 I | raft: aa11 became leader at term 2\n";
  LogsRequest request;
  request.paths = {folder.write("n1.log", text)};
  for (std::string* file : {&request.report, &request.reproduce}) {
    *file = folder.path() + "/./n1.log";
    const Said refused = told(request);
    EXPECT(refused.status == 2);
    EXPECT(refused.err.contains("is one of the logs and would be overwritten"));
    file->clear();
  }
  EXPECT(folder.read("n1.log") == text);
  request.report = folder.at("report.md");
  request.events = true;
  EXPECT(told(request).out.contains("\"term\":2"));
  EXPECT(folder.read("report.md").contains("n1"));
  request.group = "nobody";
  const Said unknown = told(request);
  EXPECT(unknown.status == 2);
  EXPECT(unknown.err.contains("called \"nobody\"; these logs contain only one"));
}

TEST_CASE("logs --exit-code ends with 1 only if there is trouble") {
  const test::Folder folder;
  const std::string leads = "2026-03-01 10:00:00.100000 I | raft: aa11 became leader at term 2\n";
  const std::string full = "2026-03-01 10:00:09.100000 C | wal: write 1.wal: no space left on device\n";
  LogsRequest request;
  request.paths = {folder.write("bad.log", leads + full)};
  EXPECT(told(request).status == 0);
  request.exit_code = true;
  EXPECT(told(request).status == 1);
  request.events = true;
  EXPECT(told(request).status == 1);
  request.paths = {folder.write("good.log", leads)};
  EXPECT(told(request).status == 0);
  // Another cluster has trouble, although it is not the busiest.
  request.paths.push_back(
      folder.write("vault.log",
                   "2026-03-01T10:00:00.000Z [ERROR] storage.raft: failed to append to logs: "
                   "error=\"write raft.db: no space left on device\"\n"));
  EXPECT(told(request).status == 1);
}

TEST_CASE("logs --anonymise names no host and no file in its errors") {
  const test::Folder folder;
  LogsRequest request;
  request.anonymise = true;
  const std::string unknown = "root@bank.example:/srv# cat etcd.log\nbank.example ~~ ###\n";
  for (const char* rest : {"", "2026-03-01 10:00:00.100000 I | raft: aa11 became leader at term 2\n"}) {
    request.paths = {folder.write("bank.log", unknown + rest), folder.write("bank.pdf", "%PDF-1.4"),
                     folder.at("bank.gz")};
    const Said errors = told(request);
    EXPECT(errors.err.contains(".log:2"));
    EXPECT(errors.err.contains("2 files cannot be read"));
    EXPECT(!(errors.err + errors.out).contains("bank"));
  }
}

}  // namespace raftarium::cli
