// Unpacking files: archives, parts of any size, other encodings, damaged files.

#include "logs/files/unpack.h"

#include "support/test.h"
#include "unit/archives.h"
#include "unpacked.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)
using logs::Heard;
using logs::Unpacked;
using logs::unpacked;
using test::gzip;
using test::little_endian;
using test::tar;
using test::zip;

namespace {

// The sizes after an uncompressed entry, as written by streaming programs.
struct Sums {
  std::string sign;       // signature before the sizes
  std::size_t width = 4;  // of a size
};
std::string streamed(const std::string& name, const std::string& text, const Sums& sums) {
  const std::string size = little_endian(text.size(), sums.width);
  return "PK\3\4" + little_endian(20, 2) + little_endian(8, 2) + little_endian(0, 18) +
         little_endian(name.size(), 2) + little_endian(0, 2) + name + text + sums.sign + "sum." + size +
         size;
}

}  // namespace

TEST_CASE("a text is read in parts of any size") {
  for (const std::size_t part : {1U, 2U, 7U, 1000U}) {
    EXPECT(unpacked("one\r\ntwo\n\nfour", part).text == "[f]1:one 2:two 3: 4:four .");
  }
  EXPECT(unpacked("").text == "[f].");
}

TEST_CASE("line ends of old Macs, and lines that a terminal has overwritten") {
  for (const std::size_t part : {1U, 2U, 7U, 1000U}) {
    CAPTURE(part);
    EXPECT(unpacked("one\rtwo\r\nthree\r", part).text == "[f]1:one 2:two 3:three .");
  }
}

TEST_CASE("JSON over many lines: a list, and formatted objects") {
  for (const std::size_t part : {1U, 7U, 1000U}) {
    CAPTURE(part);
    EXPECT(unpacked("[{\"a\":\"}{\"},{\"b\":{\"c\":1}}]", part).text ==
           "[f]1:{\"a\":\"}{\"} 1:{\"b\":{\"c\":1}} .");
    EXPECT(unpacked("{\n  \"a\": \"\\\"{\"\n}\n{\n  \"b\": 2\n}\nplain\n", part).text ==
           "[f]1:{\"a\":\"\\\"{\"} 4:{\"b\":2} 7:plain .");
  }
}

TEST_CASE("gzip, concatenated gzip files, tar, and nested archives") {
  const std::string archive = gzip(tar({{"n1.log", "one\n"}, {"old/n2.log.gz", gzip("two\n")}}));
  for (const std::size_t part : {1U, 13U, 100'000U}) {
    CAPTURE(part);
    EXPECT(unpacked(gzip("one\n") + gzip("two\n"), part, "n1.log.gz").text == "[n1.log]1:one 2:two .");
    const Unpacked all = unpacked(archive, part, "logs.tar.gz");
    EXPECT(all.error.empty());
    EXPECT(all.text == "[logs.tar/n1.log]1:one .[logs.tar/old/n2.log]1:two .");
  }
}

TEST_CASE("tar with long names in pax headers, and with the extra files of macOS") {
  const std::string name = std::string(120, 'a') + "/n1.log";
  const std::string archive = tar({{"PaxHeaders/n1.log", "20 mtime=1.23456789\n137 path=" + name + '\n'},
                                   {name.substr(0, 100), "one\n"},
                                   {"logs/._n2.log", "attributes"},
                                   {"logs/n2.log", "two\n"}});
  for (const std::size_t part : {1U, 13U, 100'000U})
    EXPECT(unpacked(archive, part).text == "[f/" + name + "]1:one .[f/logs/n2.log]1:two .");
}

TEST_CASE("zip, with folders, extra files of macOS, and a nested archive") {
  const std::string archive = zip(
      {{"logs/", ""}, {"logs/n1.log", "one\n"}, {"__MACOSX/._n1.log", "x"}, {"n2.log.gz", gzip("two\n")}});
  for (const std::size_t part : {1U, 13U, 100'000U}) {
    CAPTURE(part);
    const Unpacked all = unpacked(archive, part, "logs.zip");
    EXPECT(all.error.empty());
    EXPECT(all.text == "[logs.zip/logs/n1.log]1:one .[logs.zip/n2.log]1:two .");
  }
  EXPECT(unpacked(archive.substr(0, 60)).error == "f: as zip, it is truncated; the existing part was read");
  EXPECT(unpacked(zip({{"xl/workbook.xml", "x"}})).error ==
         "f: as zip, it is a workbook; save the sheet with the lines as CSV");
}

TEST_CASE("an unreadable file in an archive does not affect the others") {
  const std::vector<std::pair<std::string, std::string>> files = {
      {"a.pdf", "%PDF-1.4"}, {"n1.log", "one\n"}, {"b.png", "\x89PNG"}, {"n2.log", "two\n"}};
  for (const std::string& archive : {tar(files), zip(files)}) {
    const Unpacked all = unpacked(archive);
    EXPECT(all.text == "[f/n1.log]1:one .[f/n2.log]1:two .");
    EXPECT(
        all.error ==
        "f/a.pdf: is a document (PDF); save it as plain text; 1 other file beside it cannot be read either");
  }
}

TEST_CASE("zip with uncompressed entries whose sizes follow the data") {
  // The inner archive contains bytes that look like the end of an entry.
  const std::string inner = streamed("n3.log", "three\n", {"PK\7\x8"}) + "PK\1\2 and the list";
  for (const Sums& sums : {Sums{"PK\7\x8"}, Sums{"PK\7\x8", 8}, Sums{}, Sums{"", 8}}) {
    const std::string archive = streamed("n1.log", "one\n", sums) + streamed("empty", "", sums) +
                                streamed("n2.zip", inner, sums) + streamed("n4.log", "four\nPK", sums);
    for (const std::size_t part : {1U, 13U, 100'000U}) {
      CAPTURE(part);
      CAPTURE(sums.width);
      const Unpacked all = unpacked(archive + "PK\1\2 and the list", part, "logs.zip");
      EXPECT(all.error.empty());
      EXPECT(all.text ==
             "[logs.zip/n1.log]1:one .[logs.zip/empty].[logs.zip/n2.zip/n3.log]1:three "
             ".[logs.zip/n4.log]1:four 2:PK .");
    }
    const Unpacked cut = unpacked(archive.substr(0, 38));
    EXPECT(cut.text == "[f/n1.log]1:on .");
    EXPECT(cut.error == "f: as zip, it is truncated; the existing part was read");
  }
}

TEST_CASE("zip with sizes of eight bytes in an extra field") {
  const std::string other = little_endian(9, 2) + little_endian(3, 2) + "abc";
  const std::string fields =
      other + little_endian(1, 2) + little_endian(16, 2) + little_endian(4, 8) + little_endian(4, 8);
  const std::string archive = "PK\3\4" + little_endian(45, 2) + little_endian(0, 12) +
                              little_endian(0xffff'ffff, 4) + little_endian(0xffff'ffff, 4) +
                              little_endian(1, 2) + little_endian(fields.size(), 2) + "a" + fields +
                              "one\nPK\1\2 and the list";
  EXPECT(unpacked(archive).text == "[f/a]1:one .");
  EXPECT(unpacked(archive).error.empty());
}

TEST_CASE("each row of a table is a log line") {
  const std::string rows =
      "Logs of Monday\n\n\"@timestamp\",Host,Message\n"
      "10:00,h1,\"{\"\"a\"\":\"\"b, c\"\"}\"\r\n10:01,h2,\"two\nlines\"\n10:02,h3,plain, \"as\" it is\n";
  for (const std::size_t part : {1U, 7U, 1000U}) {
    CAPTURE(part);
    EXPECT(unpacked(rows, part).text ==
           R"([f]1:Logs of Monday 2: 4:{"time":"10:00","host":"h1","message":"{\"a\":\"b, c\"}"} )"
           R"(5:{"time":"10:01","host":"h2","message":"two\nlines"} )"
           R"(7:{"time":"10:02","host":"h3","message":"plain, \"as\" it is"} .)");
  }
  EXPECT(unpacked("line;pod\na;{\"x\":1}\n").text == R"([f]2:{"message":"a","pod":{"x":1}} .)");
  EXPECT(unpacked("one, two\nthree\n").text == "[f]1:one, two 2:three .");
}

TEST_CASE("the JSON answer of a log service contains a list of lines") {
  const std::string loki =
      R"({"status":"success","data":{"resultType":"streams","result":[{"stream":{"pod":"a"},)"
      R"("values":[["17","one"],["18","t, wo",{"x":"y"}]]},{"stream":{},"values":[]}]}})";
  const std::string search = R"({"took":3,"hits":{"total":1,"hits":[{"_source":{"message":"one"}}]}})";
  for (const std::size_t part : {1U, 7U, 1000U}) {
    CAPTURE(part);
    EXPECT(
        unpacked(loki, part).text ==
        R"([f]1:{"stream":{"pod":"a"},"time":"17","line":"one"} 1:{"stream":{"pod":"a"},"time":"18","line":"t, wo"} )"
        R"(1:{"stream":{},"values":[]} .)");
    EXPECT(unpacked(search, part).text == R"([f]1:{"_source":{"message":"one"}} .)");
    EXPECT(unpacked("{\n \"events\": [\n  {\"message\": \"one\"}\n ],\n \"next\": 1\n}\n", part).text ==
           R"([f]3:{"message":"one"} .)");
  }
  EXPECT(unpacked("{\n \"a\": {\"values\": [1, \"b\"]}\n}\n").text == R"([f]1:{"a":{"values":[1,"b"]}} .)");
}

TEST_CASE("UTF-16 and a byte order mark") {
  using namespace std::string_literals;  // NOLINT(google-build-using-namespace): zeros in texts
  EXPECT(unpacked("\xff\xfeo\0n\0\xe9\0\n\0"s).text == "[f]1:on\xc3\xa9 .");
  EXPECT(unpacked("\xfe\xff\0o\0n"s).text == "[f]1:on .");
  EXPECT(unpacked("\xef\xbb\xbfone"s).text == "[f]1:one .");
  EXPECT(unpacked("o\0n\0e\0"s).text == "[f]1:one .");
  EXPECT(unpacked("\0o\0n\0e"s).text == "[f]1:one .");
}

TEST_CASE("damaged and unsupported archives are reported, and earlier lines are kept") {
  std::string text;
  for (int i = 0; i < 5000; ++i) text += std::to_string(i * 7919) + '\n';
  const std::string whole = gzip(text);
  const Unpacked cut = unpacked(whole.substr(0, whole.size() / 2));
  EXPECT(cut.error == "f: as gzip, it is truncated; the existing part was read");
  EXPECT(cut.text.contains("1:0 2:7919 3:15838 "));
  EXPECT(unpacked("BZh91AY and so on").error ==
         "f: is packed as bzip2; expected a text, gzip, tar or zip: unpack it first");
  EXPECT(unpacked("{\\rtf1 and so on").error == "f: is a document (RTF); save it as plain text");
  EXPECT(unpacked(zip({{"word/document.xml", "x"}})).error ==
         "f: as zip, it is a document; save it as plain text");
  std::string layers = "deep";
  for (int i = 0; i < 6; ++i) layers = gzip(layers);
  EXPECT(unpacked(layers).error == "f: expected at most 4 nested archives");
}

TEST_CASE("only the beginning of an endless line is kept") {
  Heard heard;
  logs::Unpacker unpacker("f", heard);
  for (int i = 0; i < 100; ++i) REQUIRE(unpacker.add(std::string(10'000, 'x')).ok());
  REQUIRE(unpacker.add("\nnext\n").ok());
  REQUIRE(unpacker.finish().ok());
  EXPECT(heard.text.size() < logs::Unpacker::kMaxLineBytes + 100);
  EXPECT(heard.text.contains("2:next"));
}
