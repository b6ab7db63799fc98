#pragma once
// History: the events of all members in order, by one clock and without duplicates.

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "logs/merge/groups.h"
#include "logs/merge/members.h"

namespace raftarium::logs {

class History {
 public:
  // `group` selects one of several Raft groups in the logs, such as TiKV's regions. Empty selects the one with the most
  // trouble, or else the busiest.
  explicit History(Collection found, std::string_view group = {});

  // Calls the members n1, n2, …, and replaces all other names, addresses, paths and keys, also in quoted lines and in
  // the names of files. The result can be shown to anyone, and leads to the same diagnosis.
  void anonymise();

  const std::vector<Member>& members() const { return members_.all; }
  const Member& member(std::uint32_t index) const { return members_.all[index]; }
  // In order of time.
  const std::vector<Event>& events() const { return found_.events; }
  const Collection& collection() const { return found_; }
  Names::Id group() const { return group_; }  // kNobody if there is no group with the given name
  std::size_t groups() const { return groups_; }
  // All groups and stores. Empty if a group was selected by name.
  const Survey& survey() const { return survey_; }
  std::uint64_t duplicates() const { return duplicates_; }
  // The program of most members.
  Dialect program() const;
  // The product that wrote most events. A library only if no log shows more.
  ProductId product() const;

  // The member that reported the event, and the other one involved. kNobody if unknown.
  std::uint32_t self(const Event& event) const { return members_.self(event); }
  std::uint32_t member_of(std::uint32_t process) const { return members_.of_process[process]; }
  std::uint32_t peer(const Event& event) const { return members_.peer(event); }
  std::uint32_t leader(const Event& event) const { return members_.leader(event); }
  std::vector<std::uint32_t> members_of(const std::vector<Names::Id>& names) const;
  const Process& process(const Event& event) const { return found_.processes[event.process]; }
  const Process& process(std::uint32_t index) const { return found_.processes[index]; }
  const std::vector<Process>& processes() const { return found_.processes; }
  // The processes of all members, without those of other groups.
  std::vector<const Process*> runs() const;
  const std::string& text(Names::Id name) const { return found_.names.text(name); }
  // REQUIRES: the event has one.
  const Configuration& configuration(const Event& event) const {
    return found_.configurations[event.configuration - 1];
  }

  // Whether the member's own log covers this time.
  bool tells_of(std::uint32_t member, TimeUs from_us, TimeUs until_us) const;
  bool tells_of(std::uint32_t member, TimeUs time_us) const { return tells_of(member, time_us, time_us); }

  // Returns the first event at or after this time.
  std::size_t first_at(TimeUs time_us) const;

  TimeUs begin_us() const { return events().empty() ? 0 : events().front().time_us; }
  TimeUs end_us() const { return end_us_; }

 private:
  void set_clocks();
  void join_runs(Member& member, std::vector<std::uint32_t>& run_of);
  void drop_duplicates(bool of_files);

  Collection found_;
  Names::Id group_ = 0;
  std::size_t groups_ = 1;
  Survey survey_;
  Members members_;
  std::uint64_t duplicates_ = 0;
  TimeUs end_us_ = 0;
};

// How long a member waits for a leader before it becomes a candidate: its own setting, or else the program's default.
TimeUs election_timeout_us(const History& history);

}  // namespace raftarium::logs
