#include "viz/app/student/record_store.h"

#include <array>
#include <utility>

#include "base/text.h"

namespace raftarium::viz {
namespace {

std::string name_of_record(const std::string& student) { return "record of " + student; }

}  // namespace

StudentRecord RecordStore::load(const std::string& student) {
  if (const auto kept = unstored_.find(student); kept != unstored_.end()) return kept->second;
  const std::string text = stored(name_of_record(student));
  base::Result<StudentRecord> read = text.empty() ? StudentRecord() : read_record(text);
  if (!read && host_.keep) host_.keep("unreadable " + name_of_record(student), text);
  StudentRecord record = read ? std::move(*read) : StudentRecord();
  migrate(student, record);
  return record;
}

void RecordStore::save(const std::string& student, const StudentRecord& record) {
  const std::string text = to_text(record);
  if (host_.keep) host_.keep(name_of_record(student), text);
  unstored_.erase(student);
  if (stored(name_of_record(student)) != text) unstored_[student] = record;
}

// Up to release 10, the record had four parts. "lessons" has what was read without an ID, and in the
// chapters' own pages.
void RecordStore::migrate(const std::string& student, StudentRecord& record) {
  const std::array<std::string, 4> names{student.empty() ? "lessons" : "read by " + student,
                                         "done by " + student, "work of " + student, "turns of " + student};
  StudentRecord earlier{{}, base::words_in(stored(names[1])), base::words_in(stored(names[0])), {}};
  auto work = classroom::read_submission("stored", stored(names[2]));
  if (work) earlier.exercises = std::move(work->exercises);
  auto turns = classroom::read_submission("stored", stored(names[3]));
  if (turns) earlier.turns = std::move(turns->turns);
  if (earlier.is_empty()) return;
  apply(event::TookOver{std::move(earlier)}, imported_, record);
  save(student, record);
  if (unstored_.contains(student)) return;
  const std::array was_read{true, work.ok(), work.ok(), turns.ok()};
  for (std::size_t i = 0; i < names.size(); ++i) {
    if (was_read.at(i)) host_.keep(names.at(i), "");
  }
}

}  // namespace raftarium::viz
