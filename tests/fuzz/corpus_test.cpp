// Runs the corpus and seeded mutations of it through every target. This needs no fuzzer, so every build does it.

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>
#include <vector>

#include "base/prng.h"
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

std::vector<std::string> corpus_of(const char* target) {
  std::vector<std::string> all;
  for (const auto& file : std::filesystem::directory_iterator(kCorpus / target))
    all.push_back(read(file.path()));
  std::sort(all.begin(), all.end());  // the order of a folder differs between machines
  return all;
}

void mutate(std::string& bytes, const std::vector<std::string>& corpus, base::Prng& random) {
  static const std::vector<std::string> kNumbers{"0",     "-1",         "16",
                                                 "1e999", "4294967296", "18446744073709551615"};
  const auto below = [&](std::size_t limit) {
    return std::size_t{random.below(static_cast<std::uint32_t>(limit))};
  };
  const std::size_t at = below(bytes.size() + 1);
  const std::size_t length = 1 + below(std::size_t{1} << below(7));
  const std::string& other = corpus[below(corpus.size())];
  const std::size_t digit = bytes.find_first_of("0123456789", at);
  switch (below(6)) {
    case 0:
      bytes.replace(at, 1, 1, static_cast<char>(below(256)));
      break;
    case 1:
      bytes.erase(at, length);
      break;
    case 2:
      bytes.insert(at, bytes.substr(at, length));
      break;
    case 3:
      bytes.insert(at, other.substr(below(other.size() + 1), length));
      break;
    case 4:
      if (digit != std::string::npos) bytes.replace(digit, 1, kNumbers[below(kNumbers.size())]);
      break;
    default:
      bytes.resize(at);
  }
}

}  // namespace

TEST_CASE("every file of the corpus goes through its target") {
  std::size_t files = 0;
  for (const auto& target : fuzz::targets()) {
    CAPTURE(target.name);
    REQUIRE(std::filesystem::is_directory(kCorpus / target.name));
    for (const std::string& bytes : corpus_of(target.name)) {
      target.run(as_input(bytes));
      ++files;
    }
  }
  MESSAGE(files, " files");
  EXPECT(files >= fuzz::make_seeds().size());
}

// A target ends the program if it finds an error, and doctest then prints the target and the seed.
TEST_CASE("every target survives mutations of its corpus") {
  const test::Seeds seeds = test::seeds_of("RAFTARIUM_MUTATIONS", {1, test::sized(200, 1'000, 20'000)});
  for (const auto& target : fuzz::targets()) {
    CAPTURE(std::string(target.name));
    const std::vector<std::string> corpus = corpus_of(target.name);
    REQUIRE_FALSE(corpus.empty());
    std::uint64_t changed = 0;
    for (std::uint64_t seed = seeds.first; seed <= seeds.last; ++seed) {
      CAPTURE(seed);
      base::Prng random(seed);
      const std::string& original = corpus[static_cast<std::size_t>(seed % corpus.size())];
      std::string bytes = original;
      for (std::uint32_t edits = 1 + random.below(3); edits > 0; --edits) mutate(bytes, corpus, random);
      target.run(as_input(bytes));
      if (bytes != original) ++changed;
    }
    EXPECT(2 * changed >= seeds.last - seeds.first);
  }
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
