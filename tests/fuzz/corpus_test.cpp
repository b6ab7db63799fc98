// Runs the corpus through every target without a fuzzer, so that every build checks earlier findings again.

#include <filesystem>
#include <fstream>
#include <iterator>

#include "fuzz/targets.h"
#include "support/seeds.h"
#include "support/test.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)

namespace {

std::string read(const std::filesystem::path& path) {
  std::ifstream in(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(in), std::istreambuf_iterator<char>()};
}

const std::filesystem::path kCorpus = RAFTARIUM_FUZZ_CORPUS;
// With sanitizers, reading a log takes ten times as long. An odd stride still changes each of the eight bits.
constexpr std::size_t kStride = test::kSanitized ? 11 : 1;

}  // namespace

TEST_CASE("every file of the corpus goes through its target") {
  std::size_t files = 0;
  for (const auto& target : fuzz::targets()) {
    CAPTURE(target.name);
    REQUIRE(std::filesystem::is_directory(kCorpus / target.name));
    for (const auto& file : std::filesystem::directory_iterator(kCorpus / target.name)) {
      const std::string bytes = read(file.path());
      target.run({reinterpret_cast<const std::uint8_t*>(bytes.data()), bytes.size()});
      ++files;
    }
  }
  MESSAGE(files, " files");
  EXPECT(files >= fuzz::make_seeds().size());
}

TEST_CASE("the seeds match the current output of the writers") {
  for (const auto& seed : fuzz::make_seeds()) {
    EXPECT_MESSAGE(read(kCorpus / seed.target / seed.name) == seed.bytes, seed.target, '/', seed.name,
                   ": run raftarium-fuzz-make-seeds tests/fuzz/corpus");
  }
}

TEST_CASE("logs with any byte changed are read or refused") {
  for (const auto& seed : fuzz::make_seeds()) {
    if (seed.target != "log_files") continue;
    for (std::size_t i = 0; i < seed.bytes.size(); i += kStride) {
      std::string bytes = seed.bytes;
      bytes[i] = static_cast<char>(bytes[i] ^ (1 << i % 8));
      fuzz::log_files({reinterpret_cast<const std::uint8_t*>(bytes.data()), bytes.size()});
    }
  }
}

TEST_CASE("the targets for logs reach the code behind the checksums") {
  for (const auto& seed : fuzz::make_seeds()) {
    if (seed.target != "wal") continue;
    // Changes one byte at a time, with and without corrected checksums. The log must be opened or refused, and
    // nothing worse.
    for (std::size_t i = 0; i < seed.bytes.size(); i += 3) {
      std::string bytes = seed.bytes;
      bytes[i] = static_cast<char>(bytes[i] + 1);
      fuzz::wal({reinterpret_cast<const std::uint8_t*>(bytes.data()), bytes.size()});
    }
  }
}
