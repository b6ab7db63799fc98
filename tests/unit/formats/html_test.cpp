#include "formats/html.h"

#include <cstddef>
#include <string>
#include <string_view>

#include "support/test.h"

namespace raftarium::formats {

namespace {

// Writes visible text as it is, and tags as "[name]" or "[/name]".
struct Transcript : HtmlSink {
  void text(std::string_view text) override { all += text; }
  void tag(const HtmlTag& tag) override {
    all += (tag.closes ? "[/" : "[") + tag.name + ']';
    last_written = tag.written;
  }
  void hidden_text(std::string_view text) override { hidden += text; }
  void line_break_in_tag() override { all += '|'; }

  std::string all;
  std::string hidden;
  std::string last_written;
};

// Gives the reader one byte at a time, so that every state has to survive between calls.
Transcript transcript_of(std::string_view html, std::size_t most_tag_bytes = HtmlReader::kNamesOnly) {
  Transcript transcript;
  HtmlReader reader(transcript, most_tag_bytes);
  for (std::size_t at = 0; at < html.size(); ++at) reader.add(html.substr(at, 1));
  reader.finish();
  return transcript;
}

}  // namespace

TEST_CASE("HTML is split into text and tags") {
  EXPECT(transcript_of("<P\nclass='a>b'>1 < 2<br/></p><w:br />").all == "|[p]1 < 2[br][/p][w:br]");
  EXPECT(transcript_of("a<!-- it's > -->b").all == "a[!--]b");
}

TEST_CASE("only its own end tag ends a script") {
  const Transcript script = transcript_of("<script>i<n; '</p>'</SCRIPT >a<title/>b");
  EXPECT(script.all == "[script][/script]a[title]b");
  EXPECT(script.hidden == "i<n; '</p>'</SCRIPT >");
}

TEST_CASE("a tag is kept up to the limit, even if the text ends in it") {
  EXPECT(transcript_of("<a href=\"https://raft.example/\">").last_written == "a href=\"https://");
  EXPECT(transcript_of("<a href=\"https://raft.example/", 100).last_written ==
         "a href=\"https://raft.example/");
}

TEST_CASE("character references are replaced once, and unknown ones stay") {
  const std::string_view written = "&lt;&#34;&#x1F600;&amp;gt;&nbsp;&#10;&copy; &#xd800;&#; a&b &quot";
  const std::string_view meant = "<\"😀&gt;  &copy; &#xd800;&#; a&b &quot";
  EXPECT(unescape_html(written) == meant);
  EXPECT(transcript_of(written).all == meant);
}

}  // namespace raftarium::formats
