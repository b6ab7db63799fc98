#pragma once
// TableRow: a value in a file of assets/logs, with its path for reports of mistakes. Private to logs/.

#include <string>
#include <vector>

#include "json/field_reader.h"
#include "logs/lines/lists.h"

namespace raftarium::logs {

// An invalid field reads as a missing one, and is reported to `in`.
struct TableRow {
  static constexpr std::size_t kMostBytes = 2000;  // of one text
  static constexpr std::size_t kMaxItems = 5000;   // of one list

  json::FieldReader& in;
  const json::Json& value;
  std::string path{};

  bool has(const std::string& field) const { return value.contains(field); }
  // REQUIRES: has(field).
  TableRow at(const std::string& field) const {
    return {in, value[field], json::FieldReader::join(path, field)};
  }
  bool is_object(const json::Words& fields) const { return in.is_object(value, path, fields); }
  // Does nothing if `what` is empty.
  void complain(const std::string& field, const std::string& what) const {
    if (!what.empty()) in.complain(json::FieldReader::join(path, field), what);
  }
  std::string text(const std::string& field, bool required = false) const {
    return in.text(value, path, field.c_str(), kMostBytes, required);
  }
  bool truth(const char* field) const { return in.truth(value, path, field).value_or(false); }
  // Returns the position of the field's value among the words.
  template <class Enum>
  Enum choice(const char* field, const json::Words& words, Enum otherwise) const {
    return has(field) ? static_cast<Enum>(in.choice(value[field], at(field).path, words).value_or(0))
                      : otherwise;
  }
  std::vector<TableRow> list(const char* field) const {
    std::vector<TableRow> items;
    const json::Json* all = in.array(value, path, field, kMaxItems);
    for (std::size_t i = 0; all != nullptr && i < all->size(); ++i)
      items.push_back({in, (*all)[i], json::FieldReader::item(at(field).path, i)});
    return items;
  }
  json::Words texts(const char* field) const {
    return mapped(list(field), [&](const TableRow& item) {
      if (!item.value.is_string()) complain(field, "expected texts, got " + json::kind_of(item.value));
      return item.value.is_string() ? item.value.get<std::string>() : std::string();
    });
  }
  // Returns the names in an object.
  json::Words keys(const char* field) const {
    json::Words names;
    if (!has(field)) return names;
    const json::Json& all = value[field];
    if (!all.is_object()) complain(field, "expected an object, got " + json::kind_of(all));
    for (auto one = all.begin(); all.is_object() && one != all.end(); ++one) names.push_back(one.key());
    return names;
  }
};

}  // namespace raftarium::logs
