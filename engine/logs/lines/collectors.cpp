#include "logs/lines/collectors.h"

#include <algorithm>
#include <cstdint>
#include <map>

#include "logs/lines/as_written.h"
#include "logs/lines/scan.h"

namespace raftarium::logs {

namespace {

enum class Holds : std::uint8_t { Line, Wrapper, Time, Stream, Host, Container };
struct FieldNames {
  Holds holds;
  std::string_view names;  // the most certain one first
};
// Docker, journald, Fluent Bit, Vector, Loki and Grafana, Elastic, Splunk, Datadog, Graylog, OpenTelemetry, and the
// services of Amazon, Google and Microsoft.
constexpr FieldNames kFieldNames[] = {
    {Holds::Line,
     "log message logmessage logentry logline syslogmessage shortmessage textpayload line raw content "
     "bodystringvalue eventoriginal event text body msg"},
    {Holds::Wrapper, "jsonpayload source result attributes logprocessed json properties"},
    {Holds::Time,
     "ts time timestamp timegenerated timegeneratedutc timeunixnano date datetime realtimetimestamp "
     "eventcreated"},
    {Holds::Stream, "podname pod logstreamname logstream"},
    {Holds::Host, "hostname host computer instance resourcename nodename node instanceid"},
    {Holds::Container, "containername composeservice attrsname container"}};

// Lists of tags name the source after these words: Datadog's, and OpenTelemetry's.
constexpr std::string_view kTagged[] = {"pod_name:", R"(pod.name","value":{"stringvalue":")",
                                        R"(host.name","value":{"stringvalue":")"};

// Returns the position of a name among those of its kind, or npos.
std::size_t rank_of(std::string_view name, Holds holds) {
  static const auto kRanks = [] {
    std::map<std::string_view, std::pair<Holds, std::size_t>> ranks;
    for (const FieldNames& row : kFieldNames) {
      for (Scan scan(row.names); !scan.done();) ranks[scan.take_word()] = {row.holds, scan.at()};
    }
    return ranks;
  }();
  std::string letters;
  for (const char c : name) {
    if (lower(c) >= 'a' && lower(c) <= 'z') letters += lower(c);
  }
  const auto found = kRanks.find(letters);
  return found != kRanks.end() && found->second.first == holds ? found->second.second : kNone;
}

// The same for a name inside any object: "kubernetes.pod_name", "k8s.pod.name".
std::size_t inner_rank_of(std::string_view name, Holds holds) {
  const std::size_t last = name.find_last_of("./");
  if (last == kNone || last == 0) return rank_of(name, holds);
  return std::min(rank_of(name.substr(last + 1), holds),
                  rank_of(name.substr(name.find_last_of("./", last - 1) + 1), holds));
}

std::string_view best_field(const Fields& fields, Holds holds) {
  std::pair<std::size_t, std::string_view> best{kNone, {}};
  for (const Fields::Field& field : fields.all()) {
    const std::size_t rank = (holds > Holds::Time ? inner_rank_of : rank_of)(field.key, holds);
    if (rank < best.first && !field.value.empty()) best = {rank, field.value};
  }
  return best.second;
}

std::size_t best_column(const std::vector<std::string>& names, Holds holds) {
  std::pair<std::size_t, std::size_t> best{kNone, kNone};
  for (std::size_t i = 0; i < names.size(); ++i) {
    if (const std::size_t rank = inner_rank_of(names[i], holds); rank < best.first) best = {rank, i};
  }
  return best.second;
}

}  // namespace

std::string_view line_in(Fields& fields) {
  const std::string_view text = best_field(fields, Holds::Line);
  if (text.size() < 2 || text[0] != '[' || !is_digit(text[1]) ||
      text.find_first_not_of("[]0123456789, ") != kNone)
    return text;
  // journald writes a text with colours as a list of bytes.
  std::string bytes;
  for (Scan scan(text.substr(1)); const auto byte = scan.take_number(); scan.skip_blanks()) {
    bytes += static_cast<char>(*byte);
    scan.take(',');
  }
  std::string held;
  return fields.hold(std::string(as_written(bytes, held)));
}

std::string_view time_in(const Fields& fields) {
  std::string_view time = fields.get("ts", "time");
  if (time.empty()) time = best_field(fields, Holds::Time);
  // "3/1/2026, 10:00 AM" is ambiguous, and must not be taken for 3 seconds since 1970.
  return time.find_first_of("/.") < 3 && time.find(' ') != kNone ? std::string_view() : time;
}

// This runs for every line of a program, so it tries only the usual names.
std::string_view pod_in(const Fields& fields) {
  return fields.get_inner("pod_name", "pod.name", "podName", "pod", "_HOSTNAME");
}

std::string_view source_in(Fields& fields) {
  if (const std::string_view stream = best_field(fields, Holds::Stream); !stream.empty()) return stream;
  const std::string_view tags = fields.get_inner("tags", "ddtags", "resource.attributes");
  for (const std::string_view before : kTagged) {
    Scan scan(tags);
    if (scan.take_until(before)) return scan.rest().substr(0, scan.rest().find_first_of("\","));
  }
  // Members may share a host or a container's name, but not both.
  const std::string_view host = best_field(fields, Holds::Host);
  const std::string_view container = best_field(fields, Holds::Container);
  if (host.empty() || container.empty()) return host.empty() ? container : host;
  return fields.hold(std::string(host) + '/' + std::string(container));
}

bool enter_record(Fields& fields) {
  const std::string_view line = best_field(fields, Holds::Line);
  if (line.empty()) {
    for (const Fields::Field& field : fields.all()) {
      const std::string_view outer = field.key.substr(0, field.key.find('.'));
      const bool wraps = rank_of(outer, Holds::Wrapper) != kNone || rank_of(outer, Holds::Line) != kNone;
      if (wraps && outer.size() < field.key.size()) return fields.enter(outer);
    }
    return false;
  }
  // Datadog and Google move the program's message into their own field, and leave its other fields.
  const bool has_caller = fields.has("caller") || fields.has("attributes.caller");
  if (line[0] == '{' || !has_caller || fields.all().size() >= Fields::kMost) return false;
  fields.enter("attributes");
  fields.add("msg", line);
  return true;
}

std::size_t column_of_lines(const std::vector<std::string>& names) {
  return best_column(names, Holds::Line);
}
std::size_t column_of_times(const std::vector<std::string>& names) {
  return best_column(names, Holds::Time);
}

}  // namespace raftarium::logs
