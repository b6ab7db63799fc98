#pragma once
// Record: a log line, split into its time, its source as far as a prefix tells, and its message. Prefixes added by
// journald, Docker, Kubernetes, collectors, mail and grep are removed, so that the rest looks the same however a log
// was transported.

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "logs/lines/fields.h"
#include "logs/lines/level.h"
#include "logs/lines/stamp.h"

namespace raftarium::logs {

// The program or format that writes such lines.
enum class Dialect : std::uint8_t {
  Unknown,
  Etcd,       // zap's JSON, capnslog's text, and Go's own log
  Hashicorp,  // Consul, Nomad, Vault: hclog's text and JSON, and earlier formats
  Tikv,       // TiKV, PD: [time] [LEVEL] [place] ["message"] [key=value]
  Own,        // any program: {"time":…,"member":…,"event":…}; assets/docs/operators/log_format.md
  Trace,      // of etcd's TLA+ specification
};
inline constexpr std::size_t kDialects = 6;
const char* name_of(Dialect dialect);  // "etcd"

struct Record {
  std::optional<Stamp> stamp;
  std::optional<Stamp> outer_stamp;  // of a prefix, if `stamp` is the program's own
  std::string_view label;            // the line's source by its prefix: a host, container, pod or file
  std::string_view logger;           // "raft", "storage.raft", "rafthttp"
  std::string_view program;          // from syslog: "etcd"
  std::string_view source;           // "raft.rs", in the forms of TiKV and PD only
  std::string_view message;
  Dialect dialect = Dialect::Unknown;
  Fields fields;
  bool is_cut = false;           // the end is missing, so the last word may be incomplete
  std::string_view body;         // the whole line, or what a collector's object wraps
  Level level = Level::Unknown;  // from a prefix; a structured line has it in its fields
  // Of the object or the syslog header around the line. An object that only looks like a collector's has no others.
  Level outer_level = Level::Unknown;
  std::string_view outer_error;
};

// Whether the line has a time in whole seconds. An exported event says so, because its fraction is an estimate.
inline bool has_whole_seconds(const Record& record) {
  return record.stamp && (record.stamp->precision_us >= kSecondUs ||
                          (record.dialect == Dialect::Own && record.fields.get("whole_seconds") == "true"));
}

// Syslog may use another zone than the program. Its time is the only one in some lines, such as those of a stack trace.
class PrefixClocks {
 public:
  // Learns the difference on the line's host, if the line has both times. `replaces`: an earlier one is forgotten.
  void learn(const Record& record, bool replaces);
  // Moves a time of syslog into the zone of the program.
  void adjust(Record& record) const;

 private:
  std::map<std::string, TimeUs, std::less<>> differences_us_;  // by label
};

// Splits a line, which must outlive the record. Parts that are not recognised stay in the message.
void take_apart(std::string_view line, Record& record);

// Whether a record begins here, rather than the continuation of a wrapped one.
bool begins_record(std::string_view line);

}  // namespace raftarium::logs
