#pragma once
// RecordStore: keeps each student's record under one name in the host's store, which other windows or tabs may change
// at any time. What the host fails to store is kept until the program ends.

#include <map>
#include <string>

#include "viz/app/host.h"
#include "viz/app/student/student_record.h"

namespace raftarium::viz {

class RecordStore {
 public:
  // REQUIRES: both outlive this.
  RecordStore(const Host& host, const ImportedTasks& imported) : host_(host), imported_(imported) {}

  // Takes over what earlier releases have stored. A record that cannot be read is renamed. `student` may be empty.
  StudentRecord load(const std::string& student);
  void save(const std::string& student, const StudentRecord& record);

 private:
  std::string stored(const std::string& name) const { return host_.kept ? host_.kept(name) : ""; }
  void migrate(const std::string& student, StudentRecord& record);

  const Host& host_;
  const ImportedTasks& imported_;
  std::map<std::string, StudentRecord> unstored_;  // by student
};

}  // namespace raftarium::viz
