// Tar archives and gzip files, read as their bytes arrive.

#include <cstddef>
#include <string>
#include <string_view>

#include "archive/gzip_stream.h"
#include "archive/tar_stream.h"
#include "support/test.h"
#include "unit/archives.h"

namespace raftarium::archive {

namespace {

// Writes "[path]content." for each file.
struct Listing : FileSink {
  base::Status begin_file(const std::string& path) override {
    text += '[' + path + ']';
    return {};
  }
  void add_to_file(std::string_view bytes) override { text += bytes; }
  void end_file() override { text += '.'; }
  std::string text;
};

// The listing, followed by the first error.
std::string untarred(std::string_view bytes) {
  Listing listing;
  TarStream stream(listing);
  base::Status status;
  for (std::size_t at = 0; status && at < bytes.size(); ++at) status = stream.add(bytes.substr(at, 1));
  if (status) status = stream.finish();
  return status ? listing.text : listing.text + status.error().message;
}

// The content, followed by the first error.
std::string gunzipped(std::string_view bytes) {
  std::string text;
  const auto append = [&](std::string_view part) {
    text += part;
    return base::Status();
  };
  GzipStream stream;
  base::Status status;
  for (std::size_t at = 0; status && at < bytes.size(); ++at)
    status = stream.add(bytes.substr(at, 1), append);
  if (status) status = stream.finish();
  return status ? text : text + ": " + status.error().message;
}

}  // namespace

TEST_CASE("A tar archive passes on its files, but not the entries that describe them") {
  const std::string bytes = test::tar({{"a", "one"},
                                       {"empty", ""},
                                       {"PaxHeaders/b", "17 path=long/b.x\n"},
                                       {"b", "two"},
                                       {"././@LongLink", std::string("longer/c\0", 9)},
                                       {"c", "three"}});
  EXPECT(is_tar(bytes));
  EXPECT(untarred(bytes) == "[a]one.[long/b.x]two.[longer/c]three.");
}

TEST_CASE("A cut or damaged tar archive is an error, after the files before it") {
  const std::string bytes = test::tar({{"a", "one"}, {"b", "two"}});
  EXPECT(untarred(bytes.substr(0, 3 * kTarBlock + 2)) == std::string("[a]one.[b]tw.") + kEndsEarly);
  EXPECT(untarred(bytes.substr(0, 2 * kTarBlock) + std::string(kTarBlock, 'x')) ==
         "[a]one.an entry has no header");
}

TEST_CASE("A gzip file may have several members and padding, but nothing else after its end") {
  const std::string one = test::gzip("one");
  EXPECT(is_gzip(one));
  EXPECT(gunzipped(one + std::string(5, '\0') + test::gzip("two")) == "onetwo");
  EXPECT(gunzipped(one + "text") == "one: other data follows its end");
  EXPECT(gunzipped(one.substr(0, one.size() - 1)) == std::string("one: ") + kEndsEarly);
}

}  // namespace raftarium::archive
