// Logs in saved mails.

#include <algorithm>

#include "lines.h"
#include "support/test.h"
#include "unpacked.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)
using logs::Unpacked;
using logs::unpacked;

namespace {

const std::string kHead =
    "Return-Path: <ops@example.com>\r\nReceived: from a by b;\r\n\tThu, 17 Dec 2026 20:01:02 +0000\r\n"
    "From: Ops <ops@example.com>\r\nSubject: logs\r\nMIME-Version: 1.0\r\n";

const std::string kBase64 = "Content-Transfer-Encoding: base64\r\n\r\n";

// Returns a multipart mail. Each part has its own headers.
std::string of_parts(const std::string& kind, const std::vector<std::string>& parts) {
  std::string text =
      "Content-Type: multipart/" + kind + ";\r\n boundary=\"" + kind + "=_1\"\r\n\r\nIn parts.\r\n";
  for (const std::string& part : parts)
    text.append("--").append(kind).append("=_1\r\n").append(part).append("\r\n");
  return text + "--" + kind + "=_1--\r\n";
}

}  // namespace

TEST_CASE("the text of a mail is read, with its line numbers") {
  for (const std::size_t part : {1U, 7U, 100'000U}) {
    CAPTURE(part);
    EXPECT(unpacked(kHead + "\r\none\r\ntwo\r\n", part).text == "[f]8:one 9:two .");
    EXPECT(
        unpacked(
            kHead +
                "Content-Transfer-Encoding: quoted-printable\r\n\r\na=3D1 and =\r\nmore\r\nb=\r\n=20c\r\n",
            part)
            .text == "[f]9:a=1 and more 11:b c .");
    EXPECT(unpacked(kHead + "Content-Transfer-Encoding: BASE64\r\n\r\nb25lCnR3\r\nbwp0aHJlZQo=\r\n", part)
               .text == "[f]9:one 9:two 10:three .");
  }
}

TEST_CASE("each attachment of a mail is a file with its own name") {
  const std::string mail =
      kHead +
      of_parts(
          "mixed",
          {"Content-Type: text/plain\r\n\r\nHi",
           "Content-Type: text/plain; name=\"n1.log\"\r\n" + kBase64 + "b25lCnR3bwo=",
           "Content-Disposition: attachment;\r\n filename=\"n1.log\"\r\n\r\n--other\r\nthree",
           "Content-Disposition: attachment; filename*0*=UTF-8''m%C3%BC; filename*1=\"n.log\"\r\n\r\nfour",
           "Content-Disposition: attachment; filename=\"=?UTF-8?B?bjIubG9n?=\"\r\n\r\nfive",
           "Content-Type: image/png; name=a.png\r\n\r\nx",
           "Content-Disposition: attachment; filename=a.pdf\r\n\r\n%PDF-1.4",
           "Content-Type: message/rfc822\r\n\r\n" + kHead + "\r\nsix"});
  for (const std::size_t part : {1U, 7U, 100'000U}) {
    CAPTURE(part);
    const Unpacked all = unpacked(mail, part, "a.eml");
    EXPECT(all.text ==
           "[a.eml]14:Hi .[a.eml/n1.log]1:one 2:two .[a.eml/n1 (2).log]1:--other 2:three ."
           "[a.eml/m\xc3\xbcn.log]1:four .[a.eml/n2.log]1:five .[a.eml]52:six .");
    EXPECT(all.error == "a.eml/a.pdf: is a document (PDF); save it as plain text");
  }
}

TEST_CASE("alternative parts of a mail are read once, and HTML only if the log is there alone") {
  const std::string log = "2026-03-01 10:00:00 I | raft: a";
  const std::string page = "Content-Type: text/html\r\n\r\n<p>" + log + "</p>";
  const std::string attached = "Content-Disposition: attachment; filename=n1.log\r\n\r\none";
  const auto texts = [&](const std::string& plain) {
    const std::string text =
        unpacked(kHead + of_parts("alternative", {"\r\n" + plain, page, attached})).text;
    EXPECT(text.contains("[f/n1.log]1:one ."));
    return std::ranges::count(text, '|');
  };
  EXPECT(texts(log) == 1);
  EXPECT(texts("See the page.") == 1);
}

TEST_CASE("lines wrapped by a mail program are joined") {
  const std::string head = kHead + "Content-Type: text/plain; format=flowed";
  EXPECT(unpacked(head + "\r\n\r\n> one \r\n> two\r\nthree\r\n-- \r\nOps\r\n").text ==
         "[f]9:> one two 11:three 12:--  13:Ops .");
  EXPECT(unpacked(head + "; delsp=yes\r\n\r\non \r\ne\r\n").text == "[f]9:one .");
  // Only the text of the mail, with its encoding.
  const std::string sent = std::string(75, 'x') + "=\n" + std::string(75, 'y') + "=\nz=3D1\nend\n";
  EXPECT(unpacked(sent).text == "[f]1:" + std::string(75, 'x') + std::string(75, 'y') + "z=1 4:end .");
}

TEST_CASE("many mails in one file, and headers without an end") {
  const std::string mail = "From ops Thu Dec 17 20:01:00 2026\n" + kHead + "\none\nFrom here on\n\n";
  EXPECT(unpacked(mail + mail).text == "[f]9:one 10:From here on .[f]20:one 21:From here on .");
  EXPECT(unpacked("X-Long: " + std::string(600, 'x') + "\n{\"a\":1}\ntwo\n").text ==
         "[f]2:{\"a\":1} 3:two .");
}

TEST_CASE("a text that only begins like a mail is read unchanged") {
  for (const std::string text :
       {"Date: 2026-03-01\nraft: a\n", "msg: one\nterm: 2\n\nthree\n", "From: a\nhi there\n"}) {
    CAPTURE(text);
    EXPECT(unpacked(text).text.substr(0, 5) == "[f]1:");
  }
}

TEST_CASE("a line that was quoted in parts is joined") {
  const auto found = logs::read_lines(
      {"> > 2026-03-01 10:00:01.000 I | raft: aa11 [logterm: 2, index: 18] sent",
       "> > MsgVote request to bb22 at", ">> term 5", "> > 2026-03-01 10:00:02.000 I | x: y"});
  REQUIRE(found.events.size() == 1);
  EXPECT(words(found, found.events[0]) == "asked_vote self=aa11 peer=bb22 term=5");
}
