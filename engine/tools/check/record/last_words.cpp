#include "check/record/last_words.h"

#include <algorithm>
#include <optional>
#include <ranges>
#include <string_view>
#include <vector>

#include "check/record/words.h"

namespace raftarium::check {

namespace {

// Python names an exception after its stack trace, and Go and Java before it. So both ends of a long trace are shown.
constexpr std::size_t kFirstWords = 8;
constexpr std::size_t kFinalWords = 8;
constexpr std::size_t kMaxSpeakers = 2;
constexpr std::size_t kManyIgnoredRequests = 5;
constexpr TimeUs kTraceUs = 100'000;  // in real time, the lines of one trace may be read in several goes

// The runtimes of common languages begin to report a failure with these words.
constexpr std::string_view kFailureMarks[] = {"Traceback (most recent call last)",
                                              "Exception in thread",
                                              "Unhandled exception",
                                              "terminated with exception",
                                              "terminate called",
                                              "panic: ",
                                              "panicked at",
                                              "fatal error: ",
                                              "Assertion `",
                                              "ERROR: AddressSanitizer"};

bool begins_failure(const Line& said) {
  return std::ranges::any_of(kFailureMarks,
                             [&](std::string_view mark) { return said.text.contains(mark); });
}

struct Deafness {
  std::size_t since = 0;  // the first request without a reply
  // Otherwise only clients wait for a server that still sends, as they do for a leader without a majority.
  bool is_certain = false;
};

// Whether the server has got many requests since its last reply. Its timers may still send requests of their own.
std::optional<Deafness> deafness_of(const Recording& recording, const Steps& steps, NodeId server) {
  Deafness deafness;
  std::size_t requests = 0;
  std::size_t of_peers = 0;
  std::size_t last_sent = 0;
  for (std::size_t at = recording.finding->line; at-- > 0;) {
    if (steps.server_of(at) != server) continue;
    const Line& line = recording.lines[at];
    if (line.kind == Line::Kind::Sent && line.to != "disk" && !likeness_of(line).is_request()) break;
    if (line.kind == Line::Kind::Sent) last_sent = std::max(last_sent, at);
    const Line* const message = steps.message_at(at);
    if (message == nullptr) continue;
    const bool is_of_peer = likeness_of(*message).is_request();
    if (!is_of_peer && client_named(message->from) == 0) continue;
    deafness.since = at;
    ++requests;
    if (is_of_peer) ++of_peers;
  }
  deafness.is_certain = of_peers >= kManyIgnoredRequests || last_sent < deafness.since;
  // In virtual time a program still answers ticks, so its main loop runs.
  if (requests < kManyIgnoredRequests || !(deafness.is_certain || recording.real_time)) return std::nullopt;
  return deafness;
}

// The lines of `said` from the start of the last failure that it reports. Empty if it reports none.
std::vector<std::size_t> last_failure_in(const Recording& recording, const std::vector<std::size_t>& said) {
  const auto is_mark = [&](std::size_t at) { return begins_failure(recording.lines[at]); };
  const auto last = std::ranges::find_if(said | std::views::reverse, is_mark);
  if (last == said.rend()) return {};
  const TimeUs time_us = recording.lines[*last].time_us;
  const TimeUs slack_us = recording.real_time ? kTraceUs : 0;
  std::vector<std::size_t> trace;
  for (const std::size_t at : said) {
    const TimeUs after_us = recording.lines[at].time_us - time_us;
    if (after_us >= -slack_us && after_us <= slack_us && (!trace.empty() || is_mark(at)))
      trace.push_back(at);
  }
  return trace;
}

// Adds the words of one server. Returns whether it has any.
bool add_last_words(const Recording& recording, const Steps& steps, NodeId server, bool has_failed,
                    Evidence& evidence) {
  std::map<std::size_t, std::string>& words = evidence.lines;
  std::vector<std::size_t> said;
  for (std::size_t at = 0; at < recording.lines.size(); ++at) {
    if (recording.lines[at].kind == Line::Kind::Said && steps.server_of(at) == server) said.push_back(at);
  }
  const bool is_stuck = row_of(recording.finding->rule).kind == RuleRow::Kind::Ending;
  const auto deaf = is_stuck ? deafness_of(recording, steps, server) : std::nullopt;
  if (deaf && deaf->is_certain) {
    words[deaf->since] = server_name(server) + " replies to nothing from here on";
    evidence.causes = {"the loop that handles messages has ended, is blocked, or drops requests"};
  }
  const std::vector<std::size_t> trace = last_failure_in(recording, said);
  for (std::size_t i = 0; i < trace.size(); ++i) {
    if (i < kFirstWords || trace.size() - i <= kFinalWords) words[trace[i]];
  }
  if (trace.size() > kFirstWords + kFinalWords + 1) {
    words[trace[kFirstWords - 1]] = "--story has the rest of this trace";
  } else if (trace.size() > kFirstWords) {
    words[trace[kFirstWords]];
  }
  if (!has_failed && (!deaf || !trace.empty())) return !trace.empty();
  // Other threads may go on printing, so the words of a main loop are those around the request that has ended it.
  const auto before = static_cast<std::size_t>(
      std::ranges::lower_bound(said, has_failed ? recording.lines.size() : deaf->since) - said.begin());
  const std::size_t most_before = has_failed && trace.empty() ? kFirstWords + kFinalWords : kFinalWords;
  for (std::size_t i = before - std::min(before, most_before);
       i < std::min(before + kFirstWords, said.size()); ++i)
    words[said[i]];
  return true;
}

}  // namespace

Evidence last_words_of(const Recording& recording, const Steps& steps) {
  const Finding& finding = *recording.finding;
  const bool blames_program = row_of(finding.rule).kind == RuleRow::Kind::Program && !finding.facts.empty();
  const NodeId failed = blames_program ? steps.server_of(finding.facts.back()) : raft::kNone;
  Evidence words;
  std::size_t speakers = 0;
  if (failed != raft::kNone && add_last_words(recording, steps, failed, true, words)) ++speakers;
  for (NodeId server(1); server.value() <= recording.servers() && speakers < kMaxSpeakers; ++server) {
    if (server != failed && add_last_words(recording, steps, server, false, words)) ++speakers;
  }
  return words;
}

}  // namespace raftarium::check
