#include "json/field_reader.h"

#include <algorithm>

#include "base/duration.h"
#include "base/encoding.h"
#include "base/writing_systems.h"
#include "json/json_path.h"

namespace raftarium::json {

std::string dumped(const Json& json, int indent) {
  return json.dump(indent, ' ', false, Json::error_handler_t::replace);
}

std::string list(const Words& words) {
  std::string all;
  for (const std::string& word : words) all += (all.empty() ? "" : ", ") + word;
  return all;
}

std::string kind_of(const Json& value) {
  if (value.is_string())
    return "\"" + std::string(base::beginning(value.get_ref<const std::string&>(), 40)) + "\"";
  if (value.is_object()) return "an object";
  if (value.is_array()) return "an array";
  // Integers are read as such however they are written, so this one has lost its fraction to rounding.
  if (value.is_number_float() && value.dump().ends_with(".0")) return "a number with a tiny fraction";
  return value.dump();
}

void FieldReader::complain(const std::string& path, const std::string& what) {
  mistakes_.add(text_.value_at(from_root(path)), path.empty() ? what : path + ": " + what);
}

void FieldReader::complain_inside(const std::string& path, std::size_t byte, const std::string& what) {
  mistakes_.add(text_.inside(from_root(path), byte), path + ": " + what);
}

bool FieldReader::was_meant(const std::string& path, const std::string& field) const {
  return meant_.count(from_root(join(path, field))) > 0;
}

void FieldReader::miss(const std::string& path, const Words& fields, const std::string& what) {
  const bool another = std::any_of(fields.begin(), fields.end(),
                                   [&](const std::string& field) { return was_meant(path, field); });
  if (!another) complain(path, what);
}

std::string FieldReader::join(const std::string& path, const std::string& field) {
  return path.empty() ? field : path + "." + field;
}

std::string FieldReader::item(const std::string& path, std::size_t number) {
  return path + "[" + std::to_string(number) + "]";
}

bool FieldReader::is_object(const Json& value, const std::string& path, const Words& known) {
  if (!value.is_object()) {
    complain(path, "expected an object, got " + kind_of(value));
    return false;
  }
  for (const auto& [field, unused] : value.items()) {
    if (std::find(known.begin(), known.end(), field) != known.end()) continue;
    // A hint takes far longer than the rest, and nobody sees those of so late a mistake.
    constexpr std::size_t kMaxHints = 1000;
    const bool gets_hint = mistakes_.count() < kMaxHints;
    const std::string meant = gets_hint ? meant_word(field, known) : "";
    const std::string hint = gets_hint ? did_you_mean(field, known) : "";
    mistakes_.add(text_.name_at(from_root(join(path, field))),
                  join(path, abbreviated_name(field)) + ": unknown field" +
                      (hint.empty() ? "; known here: " + list(known) : hint));
    if (!meant.empty()) meant_.insert(from_root(join(path, meant)));
  }
  return true;
}

std::optional<std::int64_t> FieldReader::integer(const Json& object, const std::string& path,
                                                 const char* field, std::int64_t low, std::int64_t high) {
  const auto found = object.find(field);
  if (found == object.end()) return std::nullopt;
  const bool too_big =
      found->is_number_unsigned() && found->get<std::uint64_t>() > static_cast<std::uint64_t>(high);
  const bool fits = found->is_number_integer() && !too_big && found->get<std::int64_t>() >= low &&
                    found->get<std::int64_t>() <= high;
  if (!fits) {
    complain(join(path, field), "expected an integer from " + std::to_string(low) + " to " +
                                    std::to_string(high) + ", got " + kind_of(*found));
    return std::nullopt;
  }
  return found->get<std::int64_t>();
}

std::optional<std::size_t> FieldReader::choice(const Json& value, const std::string& path,
                                               const Words& known) {
  const std::string word = value.is_string() ? value.get<std::string>() : std::string();
  const auto found = std::find(known.begin(), known.end(), word);
  if (found != known.end()) return static_cast<std::size_t>(found - known.begin());
  complain(path, "expected one of: " + list(known) + "; got " + kind_of(value) + did_you_mean(word, known));
  return std::nullopt;
}

std::optional<bool> FieldReader::truth(const Json& object, const std::string& path, const char* field) {
  const auto found = object.find(field);
  if (found == object.end()) return std::nullopt;
  if (!found->is_boolean()) {
    complain(join(path, field), "expected true or false, got " + kind_of(*found));
    return std::nullopt;
  }
  return found->get<bool>();
}

std::string FieldReader::text(const Json& object, const std::string& path, const char* field,
                              std::size_t most, bool required, Unit unit) {
  const auto found = object.find(field);
  if (found == object.end()) {
    if (required) miss(path, {field}, std::string("the field \"") + field + "\" is missing");
    return {};
  }
  if (!found->is_string()) {
    complain(join(path, field), "expected a string, got " + kind_of(*found));
    return {};
  }
  const auto& value = found->get_ref<const std::string&>();
  const std::size_t size = unit == Unit::Bytes ? value.size() : base::character_count(value);
  if (size > most || (required && value.empty())) {
    complain(join(path, field),
             "expected " + std::to_string(required ? 1 : 0) + " to " + std::to_string(most) +
                 (unit == Unit::Bytes ? " bytes" : " characters") + ", got " + std::to_string(size));
  }
  return value;
}

const Json* FieldReader::array(const Json& object, const std::string& path, const char* field,
                               std::size_t most) {
  const auto found = object.find(field);
  if (found == object.end()) return nullptr;
  if (!found->is_array()) {
    complain(join(path, field), "expected an array, got " + kind_of(*found));
    return nullptr;
  }
  if (found->size() > most) {
    complain(join(path, field), "expected at most " + std::to_string(most) + " elements, got " +
                                    std::to_string(found->size()));
    return nullptr;
  }
  return &*found;
}

Words FieldReader::time_fields(const std::string& name) { return {name, name + "_ms", name + "_us"}; }

std::string FieldReader::time_field_in(const Json& object, const std::string& name) {
  for (const std::string& field : time_fields(name)) {
    if (object.contains(field)) return field;
  }
  return {};
}

std::optional<std::int64_t> FieldReader::time(const Json& object, const std::string& path,
                                              const std::string& name, std::int64_t most_us,
                                              std::int64_t least_us) {
  return time_among(object, path, time_fields(name), most_us, least_us);
}

std::optional<std::int64_t> FieldReader::time_among(const Json& object, const std::string& path,
                                                    const Words& spellings, std::int64_t most_us,
                                                    std::int64_t least_us) {
  const std::string& name = spellings.front();
  Words given = spellings;
  std::erase_if(given, [&](const std::string& field) { return !object.contains(field); });
  if (given.empty()) return std::nullopt;
  if (given.size() > 1) {
    complain(path, "expected one of \"" + given[0] + "\" and \"" + given[1] + "\", got both");
    return std::nullopt;
  }
  const std::string& field = given.front();
  const Json& value = object[field];
  if (field == name) return duration(value, join(path, name), least_us, most_us);
  if (value.is_string() && base::parse_duration(value.get_ref<const std::string&>()).ok()) {
    complain(join(path, field), "expected an integer, got " + kind_of(value) +
                                    "; a time with a unit goes in \"" + name + "\"");
    return std::nullopt;
  }
  const std::int64_t unit_us = field.ends_with("_ms") ? 1000 : 1;
  const auto count =
      integer(object, path, field.c_str(), (least_us + unit_us - 1) / unit_us, most_us / unit_us);
  if (!count) return std::nullopt;
  return *count * unit_us;
}

std::optional<std::int64_t> FieldReader::duration(const Json& value, const std::string& path,
                                                  std::int64_t least_us, std::int64_t most_us) {
  if (!value.is_string()) {
    complain(path, R"(expected a time with a unit, such as "1.5s" or "150ms", got )" + kind_of(value));
    return std::nullopt;
  }
  const auto time_us = base::parse_duration(value.get_ref<const std::string&>());
  if (!time_us) {
    complain(path, time_us.error().message);
    return std::nullopt;
  }
  if (*time_us < least_us || *time_us > most_us) {
    complain(path, "expected a time from " + base::format_duration(least_us) + " to " +
                       base::format_duration(most_us) + ", got " + kind_of(value));
    return std::nullopt;
  }
  return *time_us;
}

}  // namespace raftarium::json
