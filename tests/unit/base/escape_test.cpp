#include "base/escape.h"

#include "support/test.h"

namespace raftarium::base {

TEST_CASE("any bytes become well-formed XML text") {
  EXPECT(xml_text("<a b=\"c\">&é") == "&lt;a b=&quot;c&quot;&gt;&amp;é");
  EXPECT(xml_text("\x1b[1m\n") == "␛[1m␊");
  EXPECT(xml_text("\xff|\xef\xbf\xbf") == "\xef\xbf\xbd|\xef\xbf\xbd");
}

TEST_CASE("a cell of CSV is one cell, no formula, and has no escape sequence") {
  EXPECT(csv_cell("a|b", ',', false) == "a|b");
  EXPECT(csv_cell("a|b", '|', false) == "\"a|b\"");
  EXPECT(csv_cell("say \"hi\"\r\nagain", ',', false) == "\"say \"\"hi\"\"\r\nagain\"");
  EXPECT(csv_cell("", ',', true) == "\"\"");
  EXPECT(csv_cell("\x1b[31m\xc2\x9b", ',', false) == "␛[31m\xef\xbf\xbd");
  EXPECT(csv_cell("דן\xe2\x80\x8f", ',', false) == "דן\xe2\x80\x8f");
  for (const std::string formula : {"=1", "+", "-1+1", "@A1"})
    EXPECT(csv_cell(formula, ',', false) == "'" + formula);
  for (const char* number : {"-", "-1.5", "+3"}) EXPECT(csv_cell(number, ',', false) == number);
}

TEST_CASE("a word for a shell is one word on one line") {
  EXPECT(shell_word("out/a_1.json") == "out/a_1.json");
  EXPECT(shell_word("") == "''");
  EXPECT(shell_word("it's $HOME") == "'it'\\''s $HOME'");
  EXPECT(shell_word("a\n'b'") == "$'a\\x0a\\x27b\\x27'");
  EXPECT(shell_path("-q.json") == "./-q.json");
}

}  // namespace raftarium::base
