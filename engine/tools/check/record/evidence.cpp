#include "check/record/evidence.h"

#include <algorithm>
#include <initializer_list>
#include <set>
#include <string_view>

#include "check/record/causes.h"
#include "check/record/clues.h"
#include "check/record/faults.h"
#include "check/record/last_words.h"

namespace raftarium::check {

namespace {

constexpr std::size_t kMaxSaid = 4;     // lines of standard error in one step
constexpr std::size_t kMaxOfAKind = 3;  // lines that are shown for one reason
constexpr std::size_t kMaxPeers = 5;    // whose replies or roles are shown
constexpr std::size_t kMaxFacts = 20;   // that are followed back; a file may name any number

bool is_one_of(const Change& change, std::initializer_list<std::string_view> events) {
  return std::ranges::contains(events, change.event);
}

// The last items before line `before` that are wanted, the latest first.
template <class Item, class Wanted>
std::vector<const Item*> last_before(const std::vector<Item>& items, std::size_t before, std::size_t most,
                                     const Wanted& wanted) {
  std::vector<const Item*> found;
  for (auto item = items.rbegin(); item != items.rend() && found.size() < most; ++item) {
    if (item->line < before && wanted(*item)) found.push_back(&*item);
  }
  return found;
}

class EvidenceGatherer {
 public:
  explicit EvidenceGatherer(const Recording& recording)
      : recording_(recording),
        finding_(*recording.finding),
        steps_(recording),
        clues_(clues_of(recording, steps_)) {}

  Evidence gather() {
    const RuleRow::Kind kind = row_of(finding_.rule).kind;
    chosen_.insert_range(finding_.facts);
    if (kind == RuleRow::Kind::Reported || kind == RuleRow::Kind::Clients) {
      for (std::size_t i = 0; i < std::min(finding_.facts.size(), kMaxFacts); ++i)
        explain(finding_.facts[i]);
      explain_entry(finding_.about, finding_.line);
    }
    if (kind == RuleRow::Kind::Ending) explain_standstill();
    add_mistakes();
    Evidence evidence = last_words_of(recording_, steps_);
    for (const std::size_t at : faults_behind(recording_, chosen_)) evidence.lines[at];
    for (const std::size_t at : chosen_) {
      add_with_clue(at, evidence);
      if (kind != RuleRow::Kind::Program) add_said(at, evidence);
    }
    return evidence;
  }

 private:
  template <class Wanted>
  std::vector<const Change*> changes(std::size_t before, std::size_t most, const Wanted& wanted) const {
    return last_before(clues_.changes, before, most, wanted);
  }

  // The server's last event of these kinds before a line, or null.
  const Change* latest(NodeId server, std::size_t before,
                       std::initializer_list<std::string_view> events) const {
    const auto found = changes(
        before, 1, [&](const Change& one) { return one.server == server && is_one_of(one, events); });
    return found.empty() ? nullptr : found.front();
  }

  const Change* change_at(std::size_t line) const {
    const auto found =
        std::ranges::partition_point(clues_.changes, [&](const Change& one) { return one.line < line; });
    return found != clues_.changes.end() && found->line == line ? &*found : nullptr;
  }

  // Shows a message that a server gets, and how it changes the server's vote and log.
  void show_step(std::size_t input) {
    const Line* const message = steps_.message_at(input);
    if (message == nullptr || message->from == "c0" || message->from == "disk") return;
    chosen_.insert(input);
    std::size_t shown = 0;
    for (const std::size_t at : steps_.printed_in(input, Line::Kind::Reported)) {
      const Change* const change = change_at(at);
      if (change != nullptr && is_one_of(*change, {"cast_vote", "appended", "snapshot_restored"}) &&
          ++shown <= kMaxOfAKind)
        chosen_.insert(at);
    }
  }

  // Shows a line and the message that has caused it. If that is a reply, also shows its request.
  void follow(std::size_t at) {
    chosen_.insert(at);
    const Line* message = steps_.message_at(at);
    if (message != nullptr && steps_.server_of(at) != raft::kNone) show_step(at);
    for (std::size_t hop = 0; hop < kMaxOfAKind; ++hop) {
      if (message != nullptr && (client_named(message->from) != 0 || likeness_of(*message).is_request()))
        return;
      const auto input = steps_.cause_of(at);
      message = input ? steps_.message_at(*input) : nullptr;
      if (message == nullptr) return;
      at = *input;
      show_step(at);
    }
  }

  void follow(const Change* change) {
    if (change != nullptr) follow(change->line);
  }
  void show(const Change* change) {
    if (change != nullptr) chosen_.insert(change->line);
  }

  void explain(std::size_t at) {
    if (!explained_.insert(at).second) return;
    follow(at);
    const std::size_t origin = origin_of(at);
    if (const Line& sent = recording_.lines[origin]; sent.kind == Line::Kind::Sent)
      return client_named(sent.to) != 0 ? explain_reply(origin) : explain_request(origin);
    const Change* const change = change_at(at);
    if (change == nullptr) return;
    if (change->event == "leader") explain_election(*change);
    if (change->event == "got_vote") explain_vote(change->peer, *change);
    if (is_one_of(*change, {"cast_vote", "asked_vote"})) explain_vote(change->server, *change);
    if (change->event == "committed") explain_commit(*change);
    if (is_one_of(*change, {"snapshot_taken", "snapshot_restored"})) explain_snapshot(*change);
    if (is_one_of(*change, {"started", "restored"})) explain_start(*change);
  }

  // An AppendEntries rests on the last reply of its receiver, and on what the leader has compacted.
  void explain_request(std::size_t sent) {
    const NodeId from = steps_.server_of(sent);
    const NodeId to = server_named(recording_.lines[sent].to);
    if (!likeness_of(recording_.lines[sent]).is_append()) return;
    show(latest(from, sent, {"snapshot_taken"}));
    for (const Delivery* reply : last_before(clues_.deliveries, sent, 1, [&](const Delivery& one) {
           return one.from == to && one.to == from && one.likeness.is_append_reply();
         }))
      follow(reply->line);
  }

  // A reply to a client rests on the request's entry. Without one, it rests on what the server has applied.
  void explain_reply(std::size_t sent) {
    const NodeId server = steps_.server_of(sent);
    show(latest(server, sent, {"leader"}));
    show(latest(server, sent, {"committed"}));
    explain_state(server, sent);
    if (const auto entry = clues_.entry_of_reply.find(sent); entry != clues_.entry_of_reply.end())
      explain_entry(entry->second, finding_.line);
  }

  // Shows where a server's state has come from, if not only from its own log.
  void explain_state(NodeId server, std::size_t before) {
    const Change* const source = latest(server, before, {"started", "restored", "snapshot_restored"});
    if (source == nullptr || (source->term == 0 && source->removed.first == 0)) return;  // a new server
    follow(source);
    if (source->event == "snapshot_restored") show_origin(*source);
  }

  // Shows who has taken a snapshot that is restored, and how far its state machine had come when it passed it on.
  void show_origin(const Change& restored) {
    const auto input = steps_.input_of(restored.line);
    const bool is_installed =
        input && steps_.message_at(*input) != nullptr && steps_.server_of(origin_of(*input)) != raft::kNone;
    const std::size_t sent = is_installed ? origin_of(*input) : restored.line;
    const NodeId source = steps_.server_of(sent);
    for (const Change* origin : changes(sent, 1, [&](const Change& one) {
           return one.server == source && one.index == restored.index &&
                  is_one_of(one, {"snapshot_taken", "snapshot_restored"});
         }))
      show(origin);
    show(latest(source, sent, {"committed"}));
  }

  void explain_snapshot(const Change& snapshot) {
    show(latest(snapshot.server, snapshot.line, {"committed"}));
    explain_state(snapshot.server, snapshot.line);
    if (snapshot.event == "snapshot_restored") show_origin(snapshot);
  }

  // The saves that the crash before a start has cut short.
  void explain_start(const Change& start) {
    std::size_t shown = 0;
    for (std::size_t at = start.line; at-- > 0 && shown < kMaxOfAKind;) {
      const Line& line = recording_.lines[at];
      if (line.kind == Line::Kind::Reported && steps_.server_of(at) == start.server) return;
      if (line.kind != Line::Kind::Lost) continue;
      const Line& save = recording_.message(line.number);
      if (save.to != "disk" || save.from != server_name(start.server)) continue;
      chosen_.insert(at);
      ++shown;
    }
  }

  // Shows what the voter has done in the term of a vote.
  void explain_vote(NodeId voter, const Change& vote) {
    for (const Change* change : changes(vote.line, 2 * kMaxOfAKind, [&](const Change& one) {
           return one.server == voter && one.term == vote.term &&
                  is_one_of(one, {"candidate", "cast_vote", "follower", "started"});
         })) {
      follow(change);
      if (change->event == "started") explain_start(*change);
    }
    show(latest(voter, vote.line, {"snapshot_taken", "snapshot_restored"}));
    if (vote.event == "got_vote") show(latest(vote.server, vote.line, {"candidate"}));
    // A leader's message may clear a vote without any event.
    for (const Delivery* append : last_before(clues_.deliveries, vote.line, 1, [&](const Delivery& one) {
           return one.to == voter && one.likeness.is_append() && one.likeness.term == vote.term;
         }))
      follow(append->line);
  }

  void explain_election(const Change& leader) {
    chosen_.insert(leader.line);
    const Change* const candidacy = latest(leader.server, leader.line, {"candidate"});
    if (candidacy == nullptr) return;
    show(candidacy);
    for (const Delivery* vote :
         last_before(clues_.deliveries, leader.line, kMaxPeers, [&](const Delivery& one) {
           return one.line > candidacy->line && one.to == leader.server &&
                  one.likeness.type == raft::MessageType::MsgVoteResp && !one.likeness.refuses;
         }))
      follow(vote->line);
  }

  void explain_commit(const Change& commit) {
    const std::uint64_t index = commit.committed.has(finding_.about) ? finding_.about : commit.index;
    for (const Change* written : changes(commit.line, 1, [&](const Change& one) {
           return one.server == commit.server && one.written.has(index);
         }))
      follow(written);
    explain_state(commit.server, commit.line);
    if (commit.leads) return explain_count(commit);
    for (const Change* decided :
         changes(commit.line, 1, [&](const Change& one) { return one.leads && one.committed.has(index); }))
      explain(decided->line);
  }

  // The replies from which a leader has concluded that a majority holds an entry.
  void explain_count(const Change& commit) {
    const Change* const elected = latest(commit.server, commit.line, {"leader"});
    if (elected == nullptr) return;
    show(elected);
    // Without logs, nothing tells which vote or reply was wrong.
    if (!clues_.knows_logs) explain_election(*elected);
    std::set<NodeId> heard;
    for (const Delivery* reply :
         last_before(clues_.deliveries, commit.line, kMaxPeers, [&](const Delivery& one) {
           return one.line > elected->line && one.to == commit.server && one.likeness.is_append_reply() &&
                  !one.likeness.refuses && (!clues_.knows_logs || contains(commit.lacking, one.from)) &&
                  heard.insert(one.from).second;
         }))
      follow(reply->line);
    if (!commit.lacking.empty()) explain_entry(commit.index, commit.line);
  }

  // Shows which leaders have created an entry at this index, and who has removed or lost one.
  void explain_entry(std::uint64_t index, std::size_t before) {
    for (const Change* created : changes(
             before, kMaxOfAKind, [&](const Change& one) { return one.leads && one.written.has(index); })) {
      show(created);
      show(latest(created->server, created->line, {"leader"}));
    }
    for (const Change* removal :
         changes(before, kMaxOfAKind, [&](const Change& one) { return one.removed.has(index); }))
      explain(removal->line);
  }

  // Each server's last event of these kinds.
  void show_latest(std::initializer_list<std::string_view> events) {
    std::set<NodeId> seen;
    for (const Change* change : changes(finding_.line, kMaxPeers, [&](const Change& one) {
           return is_one_of(one, events) && seen.insert(one.server).second;
         }))
      show(change);
  }

  // Shows where each server has stopped, and the parts of the recovery phase.
  void explain_standstill() {
    show_latest({"leader", "candidate", "follower"});
    if (finding_.rule == Rule::StaysBehind || finding_.rule == Rule::LogIsCompacted) {
      show_latest({"committed"});
      show_latest({"snapshot_taken", "snapshot_restored"});
    }
    for (std::size_t at = 0; at < finding_.line; ++at) {
      if (recording_.lines[at].kind == Line::Kind::Note && recording_.lines[at].number != 0)
        chosen_.insert(at);
    }
  }

  // The chosen line that shows this one. A message is shown by either of its ends.
  std::optional<std::size_t> shown_as(std::size_t line) const {
    const auto found =
        std::ranges::find_if(chosen_, [&](std::size_t at) { return at == line || origin_of(at) == line; });
    return found == chosen_.end() ? std::nullopt : std::optional(*found);
  }
  std::size_t origin_of(std::size_t at) const {
    return steps_.message_at(at) == nullptr ? at : recording_.sent[recording_.lines[at].number - 1];
  }

  // Each kind of mistake that may have led to the finding is shown once: where it is shown anyway, or else where it was
  // last made. A mistake in a reply to a client concerns only that client.
  void add_mistakes() {
    const std::vector<bool> past = steps_.past_of(finding_.facts);
    std::set<std::string_view> clients;
    for (const std::size_t fact : finding_.facts) {
      const Line& line = recording_.lines[origin_of(fact)];
      if (row_of(finding_.rule).kind == RuleRow::Kind::Clients) clients.insert({line.from, line.to});
    }
    // A missing snapshot is the only mistake that is known to end a program.
    const bool blames_program = row_of(finding_.rule).kind == RuleRow::Kind::Program;
    std::map<std::string_view, std::size_t> instances;  // by cause
    std::set<std::string_view> settled;
    for (const auto& [line, clue] : clues_.by_line) {
      if (clue.cause == nullptr || settled.contains(clue.cause)) continue;
      if (blames_program && std::string_view(clue.cause) != cause::kSnapshotErased) continue;
      const std::string& to = recording_.lines[line].to;
      if (client_named(to) != 0 && !clients.contains(to)) continue;
      const auto shown = shown_as(line);
      if (shown) settled.insert(clue.cause);
      if (shown || past[line]) instances[clue.cause] = shown.value_or(line);
    }
    for (const auto& [mistake, line] : instances) {
      explain(line);
      const auto clue = clues_.by_line.find(clues_.by_line.contains(line) ? line : origin_of(line));
      for (const std::size_t ground : clue->second.grounds) follow(ground);
    }
  }

  void add_with_clue(std::size_t at, Evidence& evidence) const {
    std::string& note = evidence.lines[at];
    auto clue = clues_.by_line.find(at);
    if (clue == clues_.by_line.end() && !chosen_.contains(origin_of(at)))
      clue = clues_.by_line.find(origin_of(at));
    if (clue == clues_.by_line.end()) return;
    if (note.empty()) note = clue->second.note;
    const char* const mistake = clue->second.cause;
    if (mistake != nullptr && !std::ranges::contains(evidence.causes, mistake))
      evidence.causes.emplace_back(mistake);
  }

  // Adds what the server wrote to standard error in the step of this line.
  void add_said(std::size_t at, Evidence& evidence) const {
    const auto input = steps_.input_of(at);
    if (!input) return;
    const std::vector<std::size_t> said = steps_.printed_in(*input, Line::Kind::Said);
    for (std::size_t i = 0; i < std::min(said.size(), kMaxSaid); ++i) evidence.lines[said[i]];
  }

  const Recording& recording_;
  const Finding& finding_;
  Steps steps_;
  Clues clues_;
  std::set<std::size_t> chosen_;
  std::set<std::size_t> explained_;
};

}  // namespace

Evidence gather_evidence(const Recording& recording) { return EvidenceGatherer(recording).gather(); }

}  // namespace raftarium::check
