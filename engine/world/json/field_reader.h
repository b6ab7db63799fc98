#pragma once
// FieldReader: reads the fields of JSON objects, and collects all mistakes. An invalid field reads as missing, so
// callers check for mistakes once at the end instead of after every field.

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "json/json_text.h"

namespace raftarium::json {

using Json = nlohmann::json;
using Words = std::vector<std::string>;

// As text, even if strings in it are not valid UTF-8. Negative `indent`: all on one line.
std::string dumped(const Json& json, int indent = -1);
// "a, b, c"
std::string list(const Words& words);
// Describes a value for a message: "\"text\"", "5", "an object".
std::string kind_of(const Json& value);

class FieldReader {
 public:
  explicit FieldReader(const JsonText& text) : text_(text) {}

  // The number of mistakes so far. If it did not grow while a part was read, that part is valid.
  std::size_t complaints() const { return mistakes_.count(); }
  base::Error error() const { return text_.error(mistakes_); }  // REQUIRES: complaints() > 0
  const Mistakes& mistakes() const { return mistakes_; }
  void complain(const std::string& path, const std::string& what);
  // Reports a mistake at a byte of the string at `path`.
  void complain_inside(const std::string& path, std::size_t byte, const std::string& what);
  // Reports these fields as missing, unless an unknown field was already reported as a misspelling of one.
  void miss(const std::string& path, const Words& fields, const std::string& what);
  // Whether an unknown field was reported as a misspelling of this one.
  bool was_meant(const std::string& path, const std::string& field) const;

  // Calls `read`, whose paths then start at the object at `path` instead of the root.
  template <class Read>
  void within(const std::string& path, const Read& read) {
    std::string outer = std::exchange(origin_, from_root(path));
    read();
    origin_ = std::move(outer);
  }

  static std::string join(const std::string& path, const std::string& field);
  static std::string item(const std::string& path, std::size_t number);

  // Reports fields that are not `known`.
  bool is_object(const Json& value, const std::string& path, const Words& known);
  // Refuses fractions such as 1.5 instead of rounding them. Returns nullopt if the field is missing or invalid.
  std::optional<std::int64_t> integer(const Json& object, const std::string& path, const char* field,
                                      std::int64_t low, std::int64_t high);
  // Returns the position of `value` in `known`, or reports a mistake at `path`.
  std::optional<std::size_t> choice(const Json& value, const std::string& path, const Words& known);
  std::optional<bool> truth(const Json& object, const std::string& path, const char* field);
  enum class Unit : std::uint8_t { Characters, Bytes };
  // Empty if the field is missing. `required`: it must exist and must not be empty.
  std::string text(const Json& object, const std::string& path, const char* field, std::size_t most,
                   bool required, Unit unit = Unit::Characters);
  // Null if the field is missing or invalid.
  const Json* array(const Json& object, const std::string& path, const char* field, std::size_t most);
  // The spellings of a time field: NAME, which takes a text with a unit, and the integers NAME_ms and NAME_us.
  static Words time_fields(const std::string& name);
  // The first of these spellings that `object` has. Empty if it has none.
  static std::string time_field_in(const Json& object, const std::string& name);
  // Reads a time in any one of its spellings. Returns microseconds, or nullopt if it is missing or invalid.
  std::optional<std::int64_t> time(const Json& object, const std::string& path, const std::string& name,
                                   std::int64_t most_us, std::int64_t least_us = 0);
  // The same for other spellings. The first one takes a unit, and the others end in _ms or _us.
  std::optional<std::int64_t> time_among(const Json& object, const std::string& path,
                                         const Words& spellings, std::int64_t most_us,
                                         std::int64_t least_us);
  // Reads `value`, a text with a unit such as "1.5s". Returns microseconds, or nullopt after a mistake.
  std::optional<std::int64_t> duration(const Json& value, const std::string& path, std::int64_t least_us,
                                       std::int64_t most_us);

 private:
  std::string from_root(const std::string& path) const {
    return path.empty() ? origin_ : join(origin_, path);
  }

  const JsonText& text_;
  Mistakes mistakes_;
  std::string origin_;           // see within()
  std::set<std::string> meant_;  // fields that occur under a misspelled name
};

}  // namespace raftarium::json
