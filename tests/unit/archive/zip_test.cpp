// Zip archives, read by their directory and as their bytes arrive.

#include "archive/zip_archive.h"
#include "archive/zip_stream.h"

#include <algorithm>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include "support/test.h"
#include "unit/archives.h"

namespace raftarium::archive {

namespace {

using Files = std::vector<std::pair<std::string, std::string>>;

Files by_directory(const std::string& bytes) {
  std::istringstream in(bytes);
  auto archive = ZipArchive::open(in, "z");
  REQUIRE(archive.ok());
  Files files;
  for (const ZipEntry& entry : archive->entries()) {
    const auto text = archive->read(entry, 1'000'000);
    REQUIRE(text.ok());
    files.emplace_back(entry.path, *text);
  }
  return files;
}

class Collected : public FileSink {
 public:
  base::Status begin_file(const std::string& path) override {
    files.emplace_back(path, "");
    return {};
  }
  void add_to_file(std::string_view bytes) override { files.back().second += bytes; }
  void end_file() override { ++ended; }

  Files files;
  std::size_t ended = 0;
};

Files as_it_arrives(const std::string& bytes, std::size_t part) {
  Collected collected;
  ZipStream stream(collected);
  for (std::size_t at = 0; at < bytes.size(); at += part)
    REQUIRE(stream.add(std::string_view(bytes).substr(at, part)).ok());
  REQUIRE(stream.finish().ok());
  EXPECT(collected.ended == collected.files.size());
  return collected.files;
}

}  // namespace

TEST_CASE("Both ways of reading find the same files") {
  const std::string text(100'000, 'x');
  const Files files{
      {"a/", ""}, {"a/one.txt", "one"}, {"two.txt", text}, {"empty", ""}, {"3.zip", "PK\3\4"}};
  for (const bool is_large : {false, true}) {
    const std::string bytes = test::zip(files, is_large);
    EXPECT(by_directory(bytes) == files);
    for (const std::size_t part : {1U, 13U, 1'000'000U}) EXPECT(as_it_arrives(bytes, part) == files);
  }
  EXPECT(by_directory(test::zip({})).empty());
  EXPECT(as_it_arrives(test::zip({}), 1).empty());
}

TEST_CASE("Paths written on Windows get slashes") {
  const Files files{{"a\\b.txt", "one"}};
  const Files wanted{{"a/b.txt", "one"}};
  EXPECT(by_directory(test::zip(files)) == wanted);
  EXPECT(as_it_arrives(test::zip(files), 100) == wanted);
}

TEST_CASE("Names are in UTF-8, or in the code page of old programs") {
  const Files files{{"L\x94we.txt", "one"}, {"L\xc3\xb6we.txt", "two"}, {"\xe1\xff", "three"}};
  const Files wanted{{"L\xc3\xb6we.txt", "one"}, {"L\xc3\xb6we.txt", "two"}, {"\xc3\x9f\xc2\xa0", "three"}};
  EXPECT(by_directory(test::zip(files)) == wanted);
  EXPECT(as_it_arrives(test::zip(files), 100) == wanted);
}

TEST_CASE("A file that needs a password or an unknown method is refused with its name") {
  const auto refused = [](std::size_t at, char value) {
    std::string bytes = test::zip({{"a", "one"}});
    bytes[at] = value;
    Collected collected;
    ZipStream stream(collected);
    const base::Status status = stream.add(bytes);
    EXPECT(collected.files.empty());
    return status ? std::string() : status.error().message;
  };
  EXPECT(refused(6, 1) == "\"a\" needs a password; unpack it first");
  EXPECT(refused(8, 12) == "\"a\" uses an unknown compression method; unpack it first");
}

TEST_CASE("A damaged archive is an error, wherever the damage is") {
  const std::string whole = test::zip({{"a.json", "ada"}, {"b.json", std::string(300, 'b')}}, true);
  for (std::size_t at = 0; at < whole.size(); ++at) {
    for (const char change : {'\x01', '\x80', '\xff'}) {
      std::string bytes = whole;
      bytes[at] = static_cast<char>(bytes[at] ^ change);
      std::istringstream in(bytes);
      auto archive = ZipArchive::open(in, "z");
      if (!archive) continue;
      for (const ZipEntry& entry : archive->entries()) {
        const auto text = archive->read(entry, 1000);
        EXPECT((!text || *text == "ada" || *text == std::string(300, 'b')));
      }
    }
  }
}

}  // namespace raftarium::archive
