#pragma once
// History: the events of all members in order, by one clock and without duplicates.

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "logs/merge/collection.h"
#include "logs/merge/members.h"

namespace raftarium::logs {

class History {
 public:
  // `group` selects one of several Raft groups in the logs, such as TiKV's regions. Empty selects the busiest one.
  explicit History(Collection found, std::string_view group = {});

  const std::vector<Member>& members() const { return members_.all; }
  const Member& member(std::uint32_t index) const { return members_.all[index]; }
  // In order of time.
  const std::vector<Event>& events() const { return found_.events; }
  const Collection& collection() const { return found_; }
  Names::Id group() const { return group_; }  // kNobody if there is no group with the given name
  std::size_t groups() const { return groups_; }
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

  // Whether the member's own log covers this time.
  bool tells_of(std::uint32_t member, TimeUs from_us, TimeUs until_us) const;
  bool tells_of(std::uint32_t member, TimeUs time_us) const { return tells_of(member, time_us, time_us); }

  // Returns the first event at or after this time.
  std::size_t first_at(TimeUs time_us) const;

  TimeUs begin_us() const { return events().empty() ? 0 : events().front().time_us; }
  TimeUs end_us() const { return end_us_; }

 private:
  void set_years();
  void set_clocks();
  void drop_strangers();
  void drop_duplicates(bool of_files);
  void refine_seconds();
  std::vector<std::pair<std::size_t, std::size_t>> causes_and_effects() const;

  Collection found_;
  Names::Id group_ = 0;
  std::size_t groups_ = 1;
  Members members_;
  std::uint64_t duplicates_ = 0;
  TimeUs end_us_ = 0;
};

// How long a member waits for a leader before it becomes a candidate: its own setting, or else the program's default.
TimeUs election_timeout_us(const History& history);

}  // namespace raftarium::logs
