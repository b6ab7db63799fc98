#include "viz/app/student/record_store.h"

#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"

namespace raftarium::viz {
namespace {

// What was read without an ID up to release 10, and what is read in the chapters' own pages.
constexpr const char* kReadByNobody = "lessons";

std::string name_of_record(const std::string& student) { return "record of " + student; }

std::string name_of_copy(const std::string& name, int number) {
  return number == 1 ? "unreadable " + name : base::text("unreadable ", number, ' ', name);
}

}  // namespace

StudentRecord RecordStore::load(const std::string& student) {
  const std::string name = name_of_record(student);
  const std::string text = stored(name);
  std::vector<std::string> lost;
  base::Result<StudentRecord> read = text.empty() ? StudentRecord() : read_record(text, &lost);
  const bool may_overwrite = (read && lost.empty()) || set_aside(name, text, lost);
  StudentRecord record = read ? std::move(*read) : StudentRecord();
  const std::vector<std::string> migrated = migrate(student, record);
  const auto changes = unstored_.find(student);
  if (changes != unstored_.end()) {
    for (const Change& change : changes->second) change(record);
  }
  const bool has_changed = changes != unstored_.end() || !migrated.empty();
  if (has_changed && may_overwrite && store(name, to_text(record))) {
    unstored_.erase(student);
    for (const std::string& obsolete : migrated) store(obsolete, "");
  }
  return record;
}

StudentRecord RecordStore::change(const std::string& student, Change change) {
  unstored_[student].push_back(std::move(change));
  return load(student);
}

void RecordStore::store_pending() {
  std::vector<std::string> students;
  students.reserve(unstored_.size());
  for (const auto& [student, changes] : unstored_) students.push_back(student);
  for (const std::string& student : students) load(student);
}

std::string RecordStore::fingerprint(const std::string& student) const {
  return stored(name_of_record(student)) + stored(kReadByNobody);
}

bool RecordStore::store(const std::string& name, const std::string& text) const {
  if (host_.keep) host_.keep(name, text);
  return stored(name) == text;
}

// Returns whether there is a copy now. `lost` is empty if nothing could be read.
bool RecordStore::set_aside(const std::string& name, const std::string& text,
                            const std::vector<std::string>& lost) {
  constexpr std::size_t kMaxShownBytes = 60;
  if (!std::ranges::contains(reported_, text)) {
    reported_.push_back(text);
    notice_ = lost.empty()
                  ? "Your stored work cannot be read: it is damaged, or from a newer Raftarium."
                  : base::text("Some of your stored work cannot be read, so please do it again: ",
                               base::printable(base::beginning(lost.front(), kMaxShownBytes)),
                               lost.size() > 1 ? base::text(" and ", lost.size() - 1, " more") : "",
                               ". The rest is intact.");
  }
  for (int number = 1;; ++number) {
    const std::string copy = stored(name_of_copy(name, number));
    if (copy.empty() || copy == text) return copy == text || store(name_of_copy(name, number), text);
  }
}

// Adds what earlier releases have stored under other names, and returns those names. Up to release 10, the record had
// four parts. Release 11 set a record with more than 100 exercises aside, and began an empty one.
std::vector<std::string> RecordStore::migrate(const std::string& student, StudentRecord& record) {
  std::vector<std::string> names;
  const auto words_in = [&](const std::string& name) {
    std::vector<std::string> words = base::words_in(stored(name));
    if (!words.empty()) names.push_back(name);
    return words;
  };
  const auto work_in = [&](const std::string& name) {
    const std::string text = stored(name);
    if (text.empty()) return classroom::Submission();
    classroom::RecoveredWork recovered = classroom::recover_work(text);
    if (recovered.lost.empty() || set_aside(name, text, recovered.lost)) {
      names.push_back(name);
      return std::move(recovered.work);
    }
    return classroom::Submission();
  };
  const std::string aside = name_of_copy(name_of_record(student), 1);
  std::vector<std::string> lost;
  if (auto older = read_record(stored(aside), &lost); older && lost.empty()) {
    names.push_back(aside);
    // The older record comes first, because it has the first answers.
    if (stored(aside) != stored(name_of_record(student)))
      apply(event::TookOver{std::exchange(record, std::move(*older))}, imported_, record);
  }
  StudentRecord parts{work_in("work of " + student).exercises, words_in("done by " + student),
                      words_in(student.empty() ? kReadByNobody : "read by " + student),
                      work_in("turns of " + student).turns};
  apply(event::TookOver{std::move(parts)}, imported_, record);
  return names;
}

}  // namespace raftarium::viz
