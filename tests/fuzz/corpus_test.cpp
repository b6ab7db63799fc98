// Runs the corpus through every target without a fuzzer, so that every build checks earlier findings again.

#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>

#include "fuzz/targets.h"
#include "storage/durable_storage.h"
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

fuzz::Input as_input(const std::string& bytes) {
  return {reinterpret_cast<const std::uint8_t*>(bytes.data()), bytes.size()};
}

// Returns why the log in this input of the target `wal` is refused, or an empty text if it opens.
std::string refusal_of(const std::string& bytes) {
  storage::MemoryDisk disk = fuzz::wal_disk(as_input(bytes));
  const auto opened = storage::DurableStorage::open(disk, fuzz::kIdentity, {4096});
  return opened ? "" : opened.error().message;
}

bool is_about_checksum(const std::string& refusal) {
  return refusal.find("checksum mismatch") != std::string::npos;
}

}  // namespace

TEST_CASE("every file of the corpus goes through its target") {
  std::size_t files = 0;
  for (const auto& target : fuzz::targets()) {
    CAPTURE(target.name);
    REQUIRE(std::filesystem::is_directory(kCorpus / target.name));
    for (const auto& file : std::filesystem::directory_iterator(kCorpus / target.name)) {
      const std::string bytes = read(file.path());
      target.run(as_input(bytes));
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
      fuzz::log_files(as_input(bytes));
    }
  }
}

TEST_CASE("the target for write-ahead logs reaches the code behind the checksums") {
  std::size_t stopped = 0;  // changes that a checksum refuses unless the target corrects it
  std::size_t opened = 0;
  std::size_t refused_by_a_later_check = 0;
  for (const auto& seed : fuzz::make_seeds()) {
    if (seed.target != "wal" || seed.bytes[0] != 0) continue;
    CAPTURE(seed.name);
    REQUIRE(refusal_of(seed.bytes) == "");
    for (std::size_t i = 0; i < seed.bytes.size(); i += 3) {
      std::string plain = seed.bytes;
      plain[i] = static_cast<char>(plain[i] + 1);
      std::string corrected = plain;
      corrected[0] ^= 1;
      fuzz::wal(as_input(plain));
      fuzz::wal(as_input(corrected));
      if (!is_about_checksum(refusal_of(plain))) continue;
      ++stopped;
      const std::string refusal = refusal_of(corrected);
      EXPECT_MESSAGE(!is_about_checksum(refusal), "byte ", i, ": ", refusal);
      ++(refusal.empty() ? opened : refused_by_a_later_check);
    }
  }
  MESSAGE(stopped, " changes: ", opened, " opened, ", refused_by_a_later_check, " refused later");
  EXPECT(opened > 0);
  EXPECT(refused_by_a_later_check > 0);
}
