#include "gradebook/lms_names.h"

#include <string_view>

#include "classroom/exercises/exercise.h"

namespace raftarium::gradebook {

namespace {

bool is_lms_number(std::string_view text) {
  return !text.empty() && text.find_first_not_of("0123456789") == std::string_view::npos;
}

// Removes the text up to the first underscore from `rest`, and returns it.
std::string take_lms_field(std::string& rest) {
  const std::size_t end = rest.find('_');
  std::string field = rest.substr(0, end);
  rest.erase(0, end == std::string::npos ? end : end + 1);
  return field;
}

}  // namespace

std::optional<LmsName> moodle_name(const std::string& name) {
  constexpr std::string_view kMark = "_assignsubmission_";
  const std::size_t end = name.find(kMark);
  if (end == std::string::npos) return std::nullopt;
  LmsName parts{name.substr(0, end), {}, name.substr(end + kMark.size())};
  take_lms_field(parts.file);  // "file" or "onlinetext"
  const std::size_t last = parts.student.rfind('_') + 1;
  if (is_lms_number(parts.student.substr(last))) {
    parts.number = parts.student.substr(last);
    parts.student.resize(last == 0 ? 0 : last - 1);
  }
  return parts;
}

std::optional<LmsName> canvas_name(const std::string& name) {
  LmsName parts{{}, {}, name};
  parts.student = take_lms_field(parts.file);
  parts.number = take_lms_field(parts.file);
  if (classroom::normal_id(parts.number) == "late") parts.number = take_lms_field(parts.file);
  if (!is_lms_number(parts.number) || parts.file.empty()) return std::nullopt;
  std::string rest = parts.file;
  parts.is_certain = is_lms_number(take_lms_field(rest)) && !rest.empty();
  if (parts.is_certain) parts.file = rest;
  return parts;
}

std::optional<LmsName> blackboard_name(const std::string& name) {
  constexpr std::string_view kMark = "_attempt_";
  const std::size_t end = name.find(kMark);
  if (end == std::string::npos) return std::nullopt;
  LmsName parts{name.substr(0, end), {}, name.substr(end + kMark.size())};
  parts.number = take_lms_field(parts.file);
  if (parts.number.ends_with(".txt")) parts.number.resize(parts.number.rfind('.'));
  return parts;
}

}  // namespace raftarium::gradebook
