#pragma once
// History: the events of all members in order, by one clock and without duplicates.

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "logs/merge/groups.h"
#include "logs/merge/members.h"

namespace raftarium::logs {

class History {
 public:
  // `group` selects one of several Raft groups in the logs, such as TiKV's regions. Empty selects the one with the most
  // trouble, or else the busiest.
  explicit History(Collection found, std::string_view group = {});
  // Everything that is found in a history points to its events, so it can be moved but not copied.
  History(History&&) = default;
  History& operator=(History&&) = default;

  // Calls the members n1, n2, …, and replaces all other names, addresses, paths and keys, also in quoted lines and in
  // the names of files. The result can be shown to anyone, and leads to the same diagnosis.
  void anonymise();

  const std::vector<Member>& members() const { return members_.all; }
  const Member& member(MemberId index) const { return members_.all[index]; }
  // In order of time.
  const std::vector<Event>& events() const { return found_.events; }
  const Collection& collection() const { return found_; }
  Names::Id group() const { return group_; }  // kNobody if there is no group with the given name
  std::size_t groups() const { return groups_; }
  // All groups and stores. Empty if a group was selected by name.
  const Survey& survey() const { return survey_; }
  std::uint64_t duplicates() const { return duplicates_; }
  // How long a member waits for a leader before it becomes a candidate: its own setting, or else the program's default.
  TimeUs timeout_us() const { return timeout_us_; }
  // The program of most members.
  Dialect program() const { return program_; }
  // The product that wrote most events. A library only if no log shows more.
  ProductId product() const { return product_; }

  MemberId member_of(std::uint32_t process) const { return members_.of_process[process]; }
  MemberId member_named(Names::Id name) const { return members_.of_name[name]; }  // or kNobody
  MemberList members_of(const std::vector<Names::Id>& names) const;               // sorted
  MemberList everyone() const;
  const Process& process(const Event& event) const { return found_.processes[event.process]; }
  const Process& process(std::uint32_t index) const { return found_.processes[index]; }
  const std::vector<Process>& processes() const { return found_.processes; }
  const std::string& text(Names::Id name) const { return found_.names.text(name); }
  // Those of the configuration that the event names. Empty if it names none.
  MemberList voters(const Event& event) const { return members_of(found_.configuration(event).voters); }
  MemberList learners(const Event& event) const { return members_of(found_.configuration(event).learners); }
  // REQUIRES: the member has a log.
  const Process& first_run(MemberId member) const {
    return process(members_.all[member].processes.front());
  }

  // Whether the member's own log covers this time.
  bool tells_of(MemberId member, TimeUs from_us, TimeUs until_us) const;
  // The last time in the logs of the member's runs that had begun by this time. 0 if none had.
  TimeUs logged_until_us(MemberId member, TimeUs time_us) const;
  // Whether any line names the member, and whether any shows the start of its Raft core.
  bool is_named(MemberId member) const { return runs_[member].is_named; }
  bool was_restored(MemberId member) const { return runs_[member].was_restored; }
  bool tells_of(MemberId member, TimeUs time_us) const { return tells_of(member, time_us, time_us); }
  // The members whose logs cover this time.
  MemberList witnesses(TimeUs from_us, TimeUs until_us) const {
    return filtered(everyone(), [&](MemberId member) { return tells_of(member, from_us, until_us); });
  }

  // The events from one time to another, both included.
  std::span<const Event> between(TimeUs from_us, TimeUs until_us) const;
  std::span<const Event> since(TimeUs from_us) const { return between(from_us, end_us()); }
  std::span<const Event> until(TimeUs until_us) const { return between(begin_us(), until_us); }

  // The last event up to this time that lists members, or null.
  const Event* last_configuration(TimeUs time_us) const;
  // The slow syncs from one time to another, both included.
  std::span<const Event* const> slow_syncs(TimeUs from_us, TimeUs until_us) const;

  TimeUs begin_us() const { return events().empty() ? 0 : events().front().time_us; }
  TimeUs end_us() const { return end_us_; }

 private:
  // A summary of a member's runs, of which a crash loop has thousands.
  struct Runs {
    std::vector<std::pair<TimeUs, TimeUs>> spans;  // each start, with the latest end of the runs so far
    bool is_named = false;
    bool was_restored = false;
  };

  void complete_terms();
  void build_indexes();
  void join_runs(Member& member, std::vector<std::uint32_t>& run_of);
  void drop_duplicates(bool of_files);
  void sum_up_runs();

  Collection found_;
  Names::Id group_ = 0;
  std::size_t groups_ = 1;
  Survey survey_;
  Members members_;
  std::vector<Runs> runs_;  // by member
  std::vector<const Event*> configurations_;
  std::vector<const Event*> slow_syncs_;
  std::uint64_t duplicates_ = 0;
  TimeUs end_us_ = 0;
  TimeUs timeout_us_ = 0;
  Dialect program_ = Dialect::Unknown;
  ProductId product_ = 0;
};

}  // namespace raftarium::logs
