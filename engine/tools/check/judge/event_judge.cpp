#include "check/judge/event_judge.h"

#include <algorithm>
#include <utility>

#include "base/hash.h"
#include "base/text.h"
#include "json/json_writer.h"
#include "logs/merge/reader.h"
#include "logs/why/facts.h"

namespace raftarium::check {

namespace {

constexpr std::string_view kJudgedEvents[] = {"leader",     "follower",  "candidate",
                                              "asked_vote", "cast_vote", "got_vote"};

std::uint64_t content_of(const std::string& text) {
  base::Hasher hasher;
  hasher.add(text);
  return text.empty() ? 0 : hasher.digest();
}

}  // namespace

bool is_known_event(const std::string& event) {
  return event == "snapshot_taken" || logs::kind_named(event).has_value();
}

void EventJudge::take(std::size_t line, NodeId node, const ReportedEvent& reported,
                      const ObservedState& before) {
  if (reported.pre_vote || reported.refused) return;
  Known& known = servers_[node.value() - 1];
  known.highest_term = std::max(known.highest_term, reported.term);
  if (reported.is_start() && reported.has_term && known.start) {
    Saying& start = sayings_[*std::exchange(known.start, std::nullopt)];
    start.line = line;
    start.term = std::max<std::uint64_t>(reported.term, 1);
    start.found_nothing = reported.term == 0;
  }
  Saying saying{line,          node,           reported.event,     reported.term,
                reported.peer, reported.index, reported.entry.term};
  if (reported.event == "committed") return take_commit(std::move(saying), reported, before);
  if (!std::ranges::contains(kJudgedEvents, reported.event)) return;
  if (reported.event == "leader" && reported.entry.term == 0 && !before.log.empty()) {
    saying.index = before.log.rbegin()->first;
    saying.log_term = before.log.rbegin()->second.term;
  }
  if (reported.event == "cast_vote") count_own_vote(saying);
  if (reported.event == "candidate") known.candidacy = sayings_.size();
  sayings_.push_back(std::move(saying));
}

// A candidate has voted for itself, whether it reports that or not. After a restart, that vote may never have left it.
void EventJudge::count_own_vote(const Saying& cast) {
  const std::optional<std::size_t> candidacy = servers_[cast.node.value() - 1].candidacy;
  if (!candidacy || sayings_[*candidacy].term != cast.term) return;
  sayings_.push_back({sayings_[*candidacy].line, cast.node, "got_vote", cast.term, cast.node});
}

// A commit index commits all entries before it too.
void EventJudge::take_commit(Saying saying, const ReportedEvent& reported, const ObservedState& before) {
  saying.term = std::max(reported.term, before.term);
  saying.content = content_of(reported.entry.text);
  for (auto at = before.log.upper_bound(before.commit);
       at != before.log.end() && at->first <= reported.index && size() < kMaxLines; ++at) {
    Saying& one = at->first == reported.index ? saying : sayings_.emplace_back(saying);
    if (at->first != reported.index || one.log_term == 0) one.log_term = at->second.term;
    one.index = at->first;
    one.content = content_of(at->second.text);
  }
  sayings_.push_back(std::move(saying));
}

// Until the process tells what it has found, it is taken to remember its term.
void EventJudge::restarted(std::size_t line, NodeId node) {
  Known& known = servers_[node.value() - 1];
  const bool is_new = std::exchange(known.wiped, false);
  known.candidacy.reset();
  known.start = is_new ? std::nullopt : std::optional(sayings_.size());
  sayings_.push_back({line, node, "started", is_new ? 0 : std::max<std::uint64_t>(known.highest_term, 1)});
}

void EventJudge::wiped(NodeId node) { servers_[node.value() - 1] = {0, true, std::nullopt}; }

// The judge orders events by time, and many have the same. So their numbers stand for the time.
std::string EventJudge::log_line(const Saying& saying, std::size_t number) {
  json::JsonWriter json;
  json.open('{')
      .field("time_us", number)
      .field("member", server_name(saying.node))
      .field("event", saying.event);
  json.field("term", saying.term).field("index", saying.index).field("log_term", saying.log_term);
  if (saying.peer != raft::kNone) json.field("peer", server_name(saying.peer));
  if (saying.content != 0) json.field("entry", base::text(saying.content));
  return json.close('}').take();
}

std::optional<Finding> EventJudge::judge() const {
  if (sayings_.empty()) return std::nullopt;
  logs::Reader reader;
  reader.begin_text("told.ndjson");
  for (std::size_t i = 0; i < sayings_.size(); ++i) reader.line(log_line(sayings_[i], i + 1), i + 1);
  reader.end_text();
  const logs::History history(reader.take());
  std::optional<Finding> first;
  for (const logs::Fact& fact : logs::find_broken_rules(history)) {
    const auto rule = rule_named(fact.detail);
    if (!rule) continue;
    Finding finding{*rule, fact.other_detail};
    for (const logs::Event* event : fact.lines) {
      const Saying& saying = sayings_[event->place.line - 1];
      finding.facts.push_back(saying.line);
      finding.line = std::max(finding.line, saying.line + 1);
      if (saying.event == "committed") finding.about = saying.index;
      if (saying.found_nothing && *rule == Rule::MonotonicTerm && event == fact.lines.back()) {
        finding.why = base::text(server_name(saying.node), " replied in term ", fact.lines.front()->term,
                                 " but restarts in term 0");
      }
    }
    if (!first || finding.line < first->line) first = std::move(finding);
  }
  return first;
}

}  // namespace raftarium::check
