#pragma once
// Source: one log, which consists of the lines with the same file, part and label. It finds out when each line was
// written, and by which process.

#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "logs/lines/habits.h"
#include "logs/merge/collection.h"

namespace raftarium::logs {

class Source {
 public:
  // Each member of each group counts. With the events and names, they stay below 500 MB.
  static constexpr std::size_t kMaxProcesses = 300'000;

  Source(Collection& found, Names::Id label, std::uint32_t part)
      : found_(found), label_(label), part_(part), first_event_(found.events.size()) {}

  // Whether the line belongs to a temporary Raft on a copy of the data, as K3s runs one at each start. Its terms and
  // leaders are not the cluster's. Its failures count, because they end the real start too.
  bool is_of_copy(Record& record, const Reading& reading);
  // Notes a line, and returns an event with only its time, place and process. The process is kNobody if there are too
  // many.
  Event add(Record& record, const Reading& reading, Place place);
  // Call this if the line has become the last of Collection::events. Later lines may refine its time.
  void note_event();

  ProductId product() const { return product_; }
  bool is_in_copy() const { return copy_.has_value(); }
  bool has_begun() const { return last_us_ != 0; }

 private:
  struct Copy {
    std::optional<Stamp> since;
    bool has_started = false;  // the next start is the real one
  };

  Process& current() { return found_.processes[current_]; }
  TimeUs time_of(Stamp& stamp);
  void set_zone(TimeUs zone_us);
  Names::Id own_id(const Reading& reading);
  std::uint32_t writer(const Reading& reading, Names::Id id);
  std::uint32_t writer_in(Names::Id group, const Reading& reading, Names::Id id, bool is_named);
  std::uint32_t add_process();
  bool end_at_pause();
  void begin_anew();
  void identify(Names::Id id);
  void come_back_to(std::uint32_t process);
  bool follow_address(const Reading& reading);
  void note_line(Process& process, const Record& record, const Reading& reading, const Event& line);

  Collection& found_;
  Names::Id label_;
  std::uint32_t part_;
  std::size_t first_event_;
  Place place_;  // of the current line
  ProductId product_ = 0;
  std::uint32_t current_ = kNobody;
  std::vector<std::uint32_t> all_;
  std::map<std::pair<Names::Id, Names::Id>, std::uint32_t> by_id_;  // by group and id
  std::map<Names::Id, Names::Id> id_of_name_;
  std::map<Names::Id, std::uint32_t> by_address_;
  std::uint32_t with_role_ = kNobody;  // the last process that has told a role with its address
  std::optional<Copy> copy_;
  SearchWord word_;
  int returns_ = 0;  // how often an earlier process wrote again after another one
  std::optional<TimeUs> zone_us_;
  TimeUs last_us_ = 0;
  TimeUs before_pause_us_ = 0;       // the last line before a pause in the log
  TimeUs after_pause_us_ = 0;        // the first line after it
  std::vector<std::size_t> coarse_;  // events since the last exact time that have only seconds
  std::vector<std::size_t> early_;   // events without a time, which get that of the next line
};

}  // namespace raftarium::logs
