// Log files that grow while they are read.

#include "logs/merge/files.h"

#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "cluster.h"
#include "logs/tell/news.h"
#include "support/folder.h"
#include "support/test.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)
using logs::at;

namespace {

namespace fs = std::filesystem;

std::string joined(const std::vector<std::string>& lines) {
  std::string all;
  for (const std::string& line : lines) all += line + '\n';
  return all;
}

}  // namespace

TEST_CASE("growing files are read from the last position, rotated and new ones from the beginning") {
  const raftarium::test::Folder files;
  files.append("a.log", at(1, "a", R"("event":"candidate","term":1)") + '\n');
  logs::Reader reader;
  logs::GrowingFiles growing({files.path()}, reader);
  logs::News news;
  const auto told = [&] {
    while (growing.read_more()) {
    }
    return joined(news.tell(logs::Account(reader.collection())));
  };
  EXPECT(told().contains("a starts an election."));
  EXPECT(!growing.read_more());
  // A line arrives in two parts, with a line of another member in between.
  const std::string line = at(2, "a", R"("event":"leader","term":1)");
  files.append("a.log", line.substr(0, 50));
  growing.read_more();
  files.append("a.log", line.substr(50) + '\n');
  files.append("b.log", at(2.1, "b", R"("event":"follows","term":1,"leader":"a")") + '\n');
  EXPECT(told().contains("10:00:02.000  a leads in term 1."));
  EXPECT(told().empty());
  fs::rename(files.at("a.log"), files.at("a.log.1"));
  files.append("a.log", at(9, "b", R"("event":"leader","term":2)") + '\n');
  EXPECT(told().contains("b leads in term 2."));
  EXPECT(growing.take_complaints().empty());
}

TEST_CASE("the last lines of a file are read even if it replaces an earlier rotated file") {
  const raftarium::test::Folder files;
  files.append("a.log.1", at(1, "a", R"("event":"candidate","term":1)") + '\n');
  for (const int second : {2, 3})
    files.append("a.log", at(second, "a", R"("event":"timed_out","term":1)") + '\n');
  logs::Reader reader;
  logs::GrowingFiles growing({files.path()}, reader);
  while (growing.read_more()) {
  }
  files.append("a.log", at(4, "a", R"("event":"leader","term":2)") + '\n');
  fs::rename(files.at("a.log"), files.at("a.log.1"));
  files.append("a.log", at(5, "a", R"("event":"stopping")") + '\n');
  while (growing.read_more()) {
  }
  EXPECT(reader.collection().events.size() == 5);
}

TEST_CASE("news wait for the end of an election, and take back what later lines disprove") {
  std::vector<std::string> lines = logs::first_election("a");
  logs::News news;
  const auto told = [&](const std::vector<std::string>& more, bool is_final) {
    lines.append_range(more);
    return joined(news.tell(logs::account_of(lines), is_final));
  };
  told({}, false);
  EXPECT(told({at(20, "b", R"("event":"candidate","term":2)")}, false) ==
         "  10:00:20.000  b starts an election.\n");
  const std::string early = told({}, true);
  EXPECT(early.contains("not win"));
  const std::string later = told({at(20.5, "b", R"("event":"leader","term":2)")}, false);
  EXPECT(later.contains("retracted: b st"));
  EXPECT(later.contains("b leads in term 2"));
  EXPECT(told({}, true).empty());
}

TEST_CASE("the last line of a growing file stays with that file") {
  const raftarium::test::Folder files;
  for (int term = 1; term <= 20; ++term) {  // long enough to be recognised as text, not as an archive
    for (const char* member : {"a", "b"}) {
      files.append(std::string(member) + ".log",
                   at(term, member, R"("event":"candidate","term":)" + std::to_string(term)) + '\n');
    }
  }
  logs::Reader reader;
  logs::GrowingFiles growing({files.path()}, reader);
  while (growing.read_more()) {
  }
  const logs::Collection& found = reader.collection();
  EXPECT(found.processes.size() == 2);
  EXPECT(found.events.size() == 40);
  for (const logs::Event& event : found.events) {
    EXPECT(fs::path(found.files[event.place.file - 1]).stem() ==
           found.names.text(found.processes[event.process].id));
  }
}

TEST_CASE("a missing file is reported once") {
  logs::Reader reader;
  logs::GrowingFiles growing({"/nowhere/n1.log"}, reader);
  EXPECT(!growing.read_more());
  EXPECT(joined(growing.take_complaints()) ==
         "/nowhere/n1.log: cannot be opened: No such file or directory\n");
  EXPECT(!growing.read_more());
  EXPECT(growing.take_complaints().empty());
}
