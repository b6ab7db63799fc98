// Reads log lines saved by a spreadsheet or a console. The first row has the columns' names. Each further row has a
// line of the log in quotes, with its time and source beside it.

#include <nlohmann/json.hpp>

#include "formats/csv.h"
#include "logs/files/formats.h"
#include "logs/lines/collectors.h"

namespace raftarium::logs {

namespace {

constexpr std::size_t kMaxNameBytes = 60;

using formats::CsvCell;

std::vector<CsvCell> cells_of(std::string_view row, char separator) {
  std::vector<CsvCell> cells;
  formats::CsvReader reader(row, separator, formats::CsvReader::Rows::One);
  while (std::optional<CsvCell> cell = reader.next()) cells.push_back(std::move(*cell));
  return cells;
}

// "@timestamp" and "TimeGenerated [UTC]" to "timestamp" and "timegenerated".
std::string plain_name(const CsvCell& cell) {
  std::string_view name = cell.text;
  name = trimmed(name.substr(0, name.ends_with(']') ? name.find(" [") : kNone));
  return lowered(name.substr(std::min(name.find_first_not_of("@_"), name.size())));
}

bool is_name(std::string_view cell) {
  return cell.size() <= kMaxNameBytes && cell.find_first_of("{}[=|;") == kNone;
}

class Table : public LineSink {
 public:
  Table(LineSink& sink, char between, std::vector<std::string> names, std::size_t line_at)
      : sink_(sink), between_(between), names_(std::move(names)), line_at_(line_at) {}

  void begin_text(const std::string& /*name*/) override {}
  // Quoted text may continue in the next line.
  void line(std::string_view text, std::uint64_t number) override {
    if (waiting_.empty()) number_ = number;
    waiting_.append(waiting_.empty() ? "" : "\n").append(text);
    const bool open = std::ranges::count(waiting_, '"') % 2 != 0;
    if (!open || waiting_.size() >= Unpacker::kMaxLineBytes)
      sink_.line(row(std::exchange(waiting_, {})), number_);
  }
  void end_text() override {
    if (!waiting_.empty()) sink_.line(row(waiting_), number_);
  }

 private:
  // A row with too few cells is returned unchanged.
  std::string row(const std::string& text) const {
    std::vector<CsvCell> cells = cells_of(text, between_);
    if (cells.size() <= line_at_) return text;
    // The log line was not quoted and contains the separator itself.
    if (cells.size() > names_.size() && line_at_ + 1 == names_.size())
      cells[line_at_].text = text.substr(cells[line_at_].at);
    using Json = nlohmann::ordered_json;
    Json json = Json::object();
    for (std::size_t i = 0; i < names_.size() && i < cells.size(); ++i) {
      std::string& cell = cells[i].text;
      if (cell.empty()) continue;
      // Labels may be an object: {"pod":"etcd-0"}
      Json labels = i != line_at_ && cell[0] == '{' ? Json::parse(cell, nullptr, false) : Json();
      json[names_[i]] = labels.is_object() ? std::move(labels) : Json(std::move(cell));
    }
    return json.dump(-1, ' ', false, Json::error_handler_t::replace);
  }

  LineSink& sink_;
  char between_;
  std::vector<std::string> names_;  // of the columns, as log collectors use them
  std::size_t line_at_;             // the column with the lines of the log
  std::string waiting_;             // an incomplete row
  std::uint64_t number_ = 0;        // the line in which it begins
};

}  // namespace

std::unique_ptr<LineSink> make_table(LineSink& sink, std::string_view line) {
  for (const char between : formats::kCsvSeparators) {
    std::vector<std::string> names = mapped(cells_of(line, between), plain_name);
    // A single word is a column's name only in quotes. Otherwise it may be any text.
    if (names.size() < 2 && !line.starts_with('"')) continue;
    const std::size_t line_at = column_of(Holds::Line, names);
    const std::size_t time_at = column_of(Holds::Time, names);
    // A sentence may list such words too: "Attached: config, log, picture".
    const bool is_prose = time_at == kNone && line.contains(", ");
    if (line_at == kNone || is_prose || !all_of(names, is_name)) continue;
    // The names of a parsed line stay: "msg", "jsonpayload.msg".
    if (names[line_at] != "msg" && !names[line_at].contains(".")) names[line_at] = "message";
    if (time_at != kNone && !names[time_at].contains(".")) names[time_at] = "time";
    return std::make_unique<Table>(sink, between, std::move(names), line_at);
  }
  return nullptr;
}

}  // namespace raftarium::logs
