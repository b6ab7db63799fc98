#pragma once
// RecordStore: keeps each student's record under one name in the host's store, which other windows or tabs may change
// at any time. So no record is cached, and each change is applied to what is stored at that moment. Changes that the
// host fails to store are applied again at each load, until it succeeds or the program ends.

#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "viz/app/host.h"
#include "viz/app/student/student_record.h"

namespace raftarium::viz {

class RecordStore {
 public:
  using Change = std::function<void(StudentRecord&)>;

  // REQUIRES: both outlive this.
  RecordStore(const Host& host, const ImportedTasks& imported) : host_(host), imported_(imported) {}

  // Takes over what earlier releases have stored. A record that cannot be read whole is copied to another name before
  // it is written again. `student` may be empty.
  StudentRecord load(const std::string& student);
  // Returns the new record. The change may be kept, so it must own what it uses.
  StudentRecord change(const std::string& student, Change change);
  // Tries again to store what the host has refused.
  void store_pending();
  // A text that changes whenever the student's stored work does.
  std::string fingerprint(const std::string& student) const;
  // Says, once, what a load could not read. Empty if there is nothing new.
  std::string take_notice() { return std::exchange(notice_, {}); }

 private:
  std::string stored(const std::string& name) const { return host_.kept ? host_.kept(name) : ""; }
  bool store(const std::string& name,
             const std::string& text) const;  // returns whether the host has kept it
  bool set_aside(const std::string& name, const std::string& text, const std::vector<std::string>& lost);
  std::vector<std::string> migrate(const std::string& student, StudentRecord& record);

  const Host& host_;
  const ImportedTasks& imported_;
  std::map<std::string, std::vector<Change>> unstored_;  // by student
  std::string notice_;
  std::vector<std::string> reported_;  // the damaged texts that have had their notice
};

}  // namespace raftarium::viz
