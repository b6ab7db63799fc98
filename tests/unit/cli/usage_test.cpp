// Errors in a command line are reported with what was expected.

#include "cli/usage.h"

#include <string>
#include <vector>

#include "support/test.h"

namespace raftarium::cli {

namespace {

// The error message for this command line, or an empty text if it is valid.
std::string said(const std::vector<std::string>& words) {
  CLI::App program;
  program.name("raftarium");
  program.require_subcommand(1);
  std::vector<std::string> files;
  std::string format;
  std::int64_t width = 0;
  bool flag = false;
  CLI::App* run = program.add_subcommand("run");
  run->add_option("files", files)->required();
  run->add_flag("-q,--quiet", flag);
  run->add_flag("--json", flag);
  CLI::App* send = program.add_subcommand("export");
  send->add_option("file", format);
  send->add_option("-f,--format", format)->required();
  send->add_option("--width", width)->check(number("pixels", 0, 1000));
  CLI::App* wal = program.add_subcommand("wal");
  wal->require_subcommand(1);
  for (const char* name : {"dump", "verify", "repair"}) {
    wal->add_subcommand(name)->add_option("directory", format)->required();
  }
  try {
    program.parse(std::vector<std::string>(words.rbegin(), words.rend()));
  } catch (const CLI::ParseError& error) {
    return complaint(program, words, error.what());
  }
  return {};
}

}  // namespace

TEST_CASE("an unknown command is reported with the closest known one") {
  EXPECT(said({"rnu", "x"}) ==
         "raftarium: unknown command \"rnu\" (did you mean \"run\"?); known: run, export, wal");
  EXPECT(said({"wal", "FROB"}) == "wal: unknown command \"FROB\"; known: dump, verify, repair");
  EXPECT(said({"wal", "dmup", "d"}) ==
         "wal: unknown command \"dmup\" (did you mean \"dump\"?); known: dump, verify, repair");
  EXPECT(said({"wal"}) == "wal: expected a command: dump, verify, repair");
  EXPECT(said({}) == "raftarium: expected a command: run, export, wal");
}

TEST_CASE("an unknown option is reported with the closest known one") {
  EXPECT(said({"run", "f", "--jsno"}) ==
         "run: unknown option \"--jsno\" (did you mean \"--json\"?); known: --help, --quiet, --json");
  EXPECT(said({"run", "-x", "f"}) == "run: unknown option \"-x\"; known: --help, --quiet, --json");
  EXPECT(said({"export", "-f", "--frob", "f"}).empty());  // "--frob" is the value of -f
}

TEST_CASE("a time option needs a unit") {
  const auto read = [](const std::vector<std::string>& words) -> std::string {
    CLI::App program;
    std::int64_t seconds = -1;
    add_time_option(program, {"--limit", TimeUnit::Seconds, 1, 600, ""}, seconds);
    try {
      program.parse(std::vector<std::string>(words.rbegin(), words.rend()));
    } catch (const CLI::ParseError& error) {
      return error.what();
    }
    return std::to_string(seconds);
  };
  EXPECT(read({}) == "-1");
  EXPECT(read({"--limit", "1.5m"}) == "90");
  EXPECT(read({"--limit", "2"}) ==
         R"(--limit: expected a time with a unit, such as "1.5s" or "150ms", got "2")");
  EXPECT(read({"--limit", "1.5s"}) == R"(--limit: expected a whole number of seconds, got "1.5s")");
  EXPECT(read({"--limit", "1h"}) == R"(--limit: expected a time from 1s to 600s, got "1h")");
  EXPECT(read({"--limit=-1s"}) == R"(--limit: expected a time that is not negative, got "-1s")");
}

TEST_CASE("missing, superfluous and invalid arguments are reported with their command") {
  EXPECT(said({"run"}) == "run: files is required");
  EXPECT(said({"wal", "dump", "d", "x"}) == "dump: The following argument was not expected: x");
  const std::string range = "export: --width: expected pixels from 0 to 1000, got ";
  EXPECT(said({"export", "f", "-f", "svg", "--width", "abc"}) == range + "\"abc\"");
  EXPECT(said({"export", "f", "-f", "svg", "--width=1001"}) == range + "\"1001\"");
  EXPECT(said({"export", "f", "-f", "svg", "--width", "5x"}) == range + "\"5x\"");
  EXPECT(said({"export", "f", "-fsvg", "--width=7"}).empty());
  EXPECT(said({"run", "a", "b", "-q"}).empty());
}

}  // namespace raftarium::cli
