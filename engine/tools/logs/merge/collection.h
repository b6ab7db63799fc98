#pragma once
// Collection: the events read from logs, each with its process and its line. The order, the clocks and the members'
// different names are not resolved yet. history.h does that.

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "logs/lines/event.h"
#include "logs/lines/record.h"

namespace raftarium::logs {

// Stores repeated texts as numbers. 0 is the empty text.
class Names {
 public:
  using Id = std::uint32_t;
  static constexpr std::size_t kMost = 600'000;  // further texts become empty

  Names() { texts_.emplace_back(); }
  Id id(std::string_view text);
  std::optional<Id> find(std::string_view text) const;
  const std::string& text(Id id) const { return texts_[id]; }
  // Replaces all texts except the empty one. If two become equal, find() returns the first.
  void rename(std::vector<std::string> texts);
  std::size_t size() const { return texts_.size(); }

 private:
  std::map<std::string, Id, std::less<>> ids_;
  std::vector<std::string> texts_;
};

// A line of a file. Both numbers count from 1; file 0 means none.
struct Place {
  std::uint32_t file = 0;
  std::uint32_t line = 0;
  explicit operator bool() const { return file != 0; }
  friend bool operator==(const Place&, const Place&) = default;
};

using MemberId = std::uint32_t;  // an index of History::members()
using MemberList = std::vector<MemberId>;
inline constexpr std::uint32_t kNobody = 0xffff'ffffU;  // no member, or no process
inline constexpr std::int32_t kCoarseUs = 100'000;      // less precise times are refined by other events

// Whether any program may write this format. Its lines name their member, and may come in any order.
inline bool is_generic(Dialect dialect) { return dialect == Dialect::Own || dialect == Dialect::Trace; }
// Whether `product` is `library`, or also writes its messages. Every product is built on the unknown one.
bool is_built_on(ProductId product, ProductId library);

struct Event : Happening {
  TimeUs time_us = 0;               // by the clock of the member that reported it
  TimeUs until_us = 0;              // time of the last event counted here
  std::uint64_t content = 0;        // of a committed entry: a number unique to its text; 0 if unknown
  std::uint32_t process = kNobody;  // that reported it: an index of Collection::processes
  MemberId self = kNobody;          // that reported it. History sets this, `peer` and `dialect`
  MemberId peer = kNobody;          // the other one involved; kNobody if its name is no member's
  Names::Id peer_name = 0;
  Names::Id leader_name = 0;  // a third member that the line names as leader
  Names::Id detail = 0;       // see Saying::detail
  Names::Id sign = 0;         // see Collection::sign()
  Place place;
  std::uint32_t times = 1;
  std::uint32_t text = 0;           // see Collection::text()
  std::uint32_t configuration = 0;  // an index of Collection::configurations
  std::int32_t precision_us = 1;
  Dialect dialect = Dialect::Unknown;  // of its process
  bool has_time = true;                // if not, the time is that of a neighbouring line
  bool guessed = false;  // the line names no member, so it is attributed to the last one named in the file
  bool in_seconds = false;  // the line has whole seconds, so the fraction of `time_us` is an estimate
  bool is_loose = false;    // the line may be a title or a sentence

  void move(TimeUs by_us) {
    time_us += by_us;
    until_us += by_us;
  }
};

// Consul, Nomad and Vault name no leader when they lose the lead themselves. In other programs, a follower may do that.
inline bool loses_own_lead(const Event& event) {
  return event.is(Kind::LostLeader) && event.peer_name == 0 && !is_generic(event.dialect);
}

struct Configuration {
  std::vector<Names::Id> voters;
  std::vector<Names::Id> outgoing;  // the previous voters, in a joint configuration
  std::vector<Names::Id> learners;
  std::vector<Names::Id> silent{};  // voters that have not answered a candidate
  friend bool operator<(const Configuration& a, const Configuration& b) {
    return std::tie(a.voters, a.outgoing, a.learners, a.silent) <
           std::tie(b.voters, b.outgoing, b.learners, b.silent);
  }
};

// One run of a program from start to end, as far as its log is available.
struct Process {
  Names::Id label = 0;  // from the prefix of its lines
  Names::Id id = 0;     // its id in Raft
  Names::Id name = 0;   // its name for people
  Names::Id address = 0;
  Names::Id group = 0;           // one of many in a program: TiKV's region
  Names::Id cluster = 0;         // the cluster's id, as etcd reports it
  Names::Id store = 0;           // the id of a program with many groups
  std::uint32_t host = kNobody;  // for a member of a group, the process of the whole program
  std::uint32_t part = 0;        // of its file, if that was pasted together or read in parts
  Place first;
  TimeUs first_us = 0;
  TimeUs last_us = 0;
  std::uint64_t lines = 0;
  std::uint64_t events = 0;  // excluding its start
  bool begins = false;       // its log contains its start
  bool restored = false;
  bool has_times = false;
  bool has_zone = false;
  bool searched = false;  // all its lines share a word, so the log may have been filtered
  // The first three different texts of its lines, as numbers. 0 if there are fewer.
  std::array<std::uint64_t, 3> sentences{};
  bool says_begin = false;  // the line about its start names it
  bool mixed = false;       // lines of several members alternate, so those without a name can be anyone's
  bool has_several_stores = false;  // so `store` is only the first of them
  TimeUs heartbeat_us = 0;          // 0 if unknown
  TimeUs election_us = 0;
  std::optional<bool> pre_vote;
  Names::Id version = 0;
  Dialect dialect = Dialect::Unknown;
  ProductId product = 0;  // a library only if no line shows more

  void move(TimeUs by_us) {
    first_us += by_us;
    last_us += by_us;
  }
  // Takes what this process does not know from another record of the same run.
  void learn_from(const Process& other);
};

// Names of one member that occurred together in a line. 0 if unknown.
struct AliasRecord {
  Names::Id id = 0;
  Names::Id name = 0;
  Names::Id address = 0;
  friend bool operator<(const AliasRecord& a, const AliasRecord& b) {
    return std::tie(a.id, a.name, a.address) < std::tie(b.id, b.name, b.address);
  }
};

// A part of a log with wrong times, because the clock jumped before it, after it, or both.
struct ClockJump {
  std::uint32_t process = kNobody;
  Place from;        // empty if from the start
  Place until;       // the first line with right times again; empty if there is none
  TimeUs by_us = 0;  // what was added to its times
};

// Lines that were not understood.
struct Unread {
  std::uint64_t lines = 0;
  Place example;
  std::string text;  // the start of the example
};

// Warnings or errors that differ only in numbers, ids and addresses.
struct Template {
  static constexpr std::size_t kMaxPlaces = 8;

  Level level = Level::Unknown;
  bool is_known = false;    // the tables know the message
  Names::Id sign = 0;       // set if the lines are only a sign, which may be good news
  bool is_variant = false;  // several earlier templates begin with the same words
  std::uint64_t count = 0;
  std::vector<Place> places;   // of the first kMaxPlaces lines that were read
  Place place;                 // of the earliest line
  std::string text;            // its message
  std::optional<Stamp> first;  // its time, as written
  TimeUs last_us = 0;          // the time of the latest line, as written
  std::string_view guess;  // what an error of the system in the message may mean; empty if there is none
};

struct Collection {
  std::vector<std::string> files;  // the file with number 1 comes first
  std::vector<bool> newest_first;  // whether the file has its newest line first
  Names names;
  Names signs;  // apart from the names, because they are not anonymised
  std::vector<Process> processes;
  std::vector<Event> events;  // in the order in which they were read
  std::vector<Configuration> configurations = std::vector<Configuration>(1);  // the first one is empty
  std::vector<AliasRecord> aliases;
  std::vector<ClockJump> jumps;  // corrections that were applied to the events' times
  std::vector<Template> templates;
  bool clocks_contradict = false;  // messages still contradict each other, so times may be wrong

  std::uint64_t lines = 0;
  std::uint64_t bytes = 0;
  std::uint64_t events_read = 0;    // before similar events were combined
  std::uint64_t dropped = 0;        // events beyond the limit
  std::uint64_t untold = 0;         // events whose member is unknown
  std::uint64_t cut = 0;            // lines whose end is missing
  std::uint64_t unknown_lines = 0;  // counted by template, and not known to the tables
  // Lines beyond the limit of templates.
  std::uint64_t ungrouped_warnings = 0;
  std::uint64_t ungrouped_errors = 0;
  Unread unread;               // in no known format
  Unread unread_raft;          // from the program's Raft part, but not understood
  TimeUs until_us = 0;         // the last time covered by the logs; 0 if unknown
  bool has_year = true;        // if not, all dates are in or near kYearUnknown
  bool has_times = false;      // if not, the events' times only give their order
  bool has_date = true;        // if not, the dates are made up
  bool has_fractions = false;  // whether any line has more than whole seconds
  // The time zone of the logs: add it to a time to get the time as they have it. 0 if they have several zones, and
  // nullopt if they name none.
  std::optional<TimeUs> zone_us;
  bool has_several_zones = false;
  ProductId foreign = 0;  // a product whose log was recognised but cannot be read
  // If nothing was read in the given dialect, the dialect that would have worked.
  Dialect otherwise = Dialect::Unknown;

  // Whether there is anything to report: an event, or a warning or error.
  bool has_content() const { return !events.empty() || !templates.empty(); }
  // Grows whenever a report could change.
  std::uint64_t progress() const { return events_read + unknown_lines; }
  // The start of the event's line. Empty if there were too many to keep.
  std::string_view text(const Event& event) const { return {texts.c_str() + event.text}; }
  std::uint32_t keep_text(std::string_view text);  // returns its Event::text
  const std::string& sign(const Event& event) const { return signs.text(event.sign); }
  std::string place(Place place) const;  // "n1.log:12"
  // In the same file, the line with the higher number was written later.
  std::uint32_t written(Place place) const {
    return place && newest_first[place.file - 1] ? ~place.line : place.line;
  }
  // Has no members if the event names none.
  const Configuration& configuration(const Event& event) const {
    return configurations[event.configuration];
  }

  std::string texts = std::string(1, '\0');
};

// Removes guessed events if lines of several members alternate, and loose ones from files that have a real log.
void drop_wild_guesses(Collection& found);

}  // namespace raftarium::logs
