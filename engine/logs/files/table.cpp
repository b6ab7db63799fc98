#include "logs/files/table.h"

#include <algorithm>
#include <utility>

#include <nlohmann/json.hpp>

#include "logs/files/unpack.h"
#include "logs/lines/collectors.h"
#include "logs/lines/scan.h"

namespace raftarium::logs {

namespace {

constexpr std::size_t kMostNameBytes = 60;

struct Cells {
  std::vector<std::string> texts;
  std::vector<std::size_t> at;  // where each cell begins
};

// Splits a row and removes the quotes around cells. Inside a cell, quotes are doubled.
Cells cells_of(std::string_view text, char between) {
  Cells all{{""}, {0}};
  std::vector<std::string>& cells = all.texts;
  bool quoted = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (quoted) {
      const bool twice = c == '"' && i + 1 < text.size() && text[i + 1] == '"';
      if (c == '"' && !twice) {
        quoted = false;
        continue;
      }
      if (twice) ++i;
      cells.back() += c;
    } else if (c == '"' && cells.back().empty()) {
      quoted = true;
    } else if (c == between) {
      cells.emplace_back();
      all.at.push_back(i + 1);
    } else {
      cells.back() += c;
    }
  }
  return all;
}

// "@timestamp" and "TimeGenerated [UTC]" to "timestamp" and "timegenerated".
std::string plain_name(std::string_view name) {
  name = trimmed(name.substr(0, name.ends_with(']') ? name.find(" [") : kNone));
  return lowered(name.substr(std::min(name.find_first_not_of("@_"), name.size())));
}

bool is_name(std::string_view cell) {
  return cell.size() <= kMostNameBytes && cell.find_first_of("{}[=|;") == kNone;
}

}  // namespace

std::optional<Table> Table::begin(std::string_view line) {
  for (const char between : {',', ';', '\t'}) {
    const std::vector<std::string> cells = cells_of(line, between).texts;
    // A single word is a column's name only in quotes. Otherwise it may be any text.
    if (cells.size() < 2 && (line.empty() || line[0] != '"')) continue;
    Table table;
    table.between_ = between;
    std::vector<std::string>& names = table.names_;
    for (const std::string& cell : cells) names.push_back(plain_name(cell));
    table.line_at_ = column_of_lines(names);
    const std::size_t time_at = column_of_times(names);
    // A sentence may list such words too: "Attached: config, log, picture".
    const bool is_prose = time_at == kNone && line.find(", ") != kNone;
    if (table.line_at_ == kNone || is_prose || !all_of(names, is_name)) continue;
    // The names of a parsed line stay: "msg", "jsonpayload.msg".
    if (std::string& name = names[table.line_at_]; name != "msg" && name.find('.') == kNone)
      name = "message";
    if (time_at != kNone && names[time_at].find('.') == kNone) names[time_at] = "time";
    return table;
  }
  return std::nullopt;
}

std::string Table::row(std::string_view text) const {
  auto [cells, at] = cells_of(text, between_);
  if (cells.size() <= line_at_) return std::string(text);
  // The log line was not quoted and contains the separator itself.
  if (cells.size() > names_.size() && line_at_ + 1 == names_.size())
    cells[line_at_] = text.substr(at[line_at_]);
  using Json = nlohmann::ordered_json;
  Json json = Json::object();
  for (std::size_t i = 0; i < names_.size() && i < cells.size(); ++i) {
    if (cells[i].empty()) continue;
    // Labels may be an object: {"pod":"etcd-0"}
    Json labels = i != line_at_ && cells[i][0] == '{' ? Json::parse(cells[i], nullptr, false) : Json();
    json[names_[i]] = labels.is_object() ? std::move(labels) : Json(std::move(cells[i]));
  }
  return json.dump(-1, ' ', false, Json::error_handler_t::replace);
}

std::optional<std::string> Table::add(std::string_view line) {
  if (!waiting_.empty()) waiting_ += '\n';
  waiting_ += line;
  const bool open = std::count(waiting_.begin(), waiting_.end(), '"') % 2 != 0;
  if (open && waiting_.size() < Unpacker::kMostLineBytes) return std::nullopt;
  return row(std::exchange(waiting_, {}));
}

std::optional<std::string> Table::finish() {
  if (waiting_.empty()) return std::nullopt;
  return row(std::exchange(waiting_, {}));
}

}  // namespace raftarium::logs
