#include "formats/csv.h"

#include <string>
#include <string_view>

#include "support/test.h"

namespace raftarium::formats {

namespace {

// Each cell in brackets, and a slash after each row.
std::string cells_in(std::string_view text, CsvReader::Rows rows = CsvReader::Rows::Many) {
  std::string all;
  CsvReader reader(text, ',', rows);
  while (const auto cell = reader.next()) all += '[' + cell->text + (cell->ends_row ? "]/" : "]");
  return all;
}

}  // namespace

TEST_CASE("CSV rows end at any line break outside quotes") {
  EXPECT(cells_in("a,b\r\n1,\r2,\"x\r\ny\"\n") == "[a][b]/[1][]/[2][x\r\ny]/[]/");
  EXPECT(cells_in("") == "[]/");
  EXPECT(cells_in("a,b\r\nc", CsvReader::Rows::One) == "[a][b\r\nc]/");
}

TEST_CASE("CSV quotes count only at the start of a cell") {
  EXPECT(cells_in(R"("a,""b""","",  "c,d" e, f,5" disk)") == R"([a,"b"][][c,d e][ f][5" disk]/)");
}

TEST_CASE("a CSV cell knows its position, and that of a quote that is never closed") {
  CsvReader reader("a; \"b\"\";c", ';', CsvReader::Rows::Many);
  EXPECT(!reader.next()->unclosed_quote);
  const auto cell = reader.next();
  REQUIRE(cell.has_value());
  EXPECT(cell->at == 2);
  EXPECT(cell->unclosed_quote == 3U);
  EXPECT(cell->text == "b\";c");
  EXPECT(!reader.next());
}

TEST_CASE("the CSV separator is the one that divides the lines evenly") {
  EXPECT(guess_csv_separator("Week 3, Raft\nname;id\nOkri, Ben;12\nAda;13\n") == ';');
  EXPECT(guess_csv_separator("\"a,b,c\"\tid\n") == '\t');
  EXPECT(guess_csv_separator("name\n") == ',');
}

}  // namespace raftarium::formats
