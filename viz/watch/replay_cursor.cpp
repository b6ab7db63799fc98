#include "viz/watch/replay_cursor.h"

#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "base/sort.h"
#include "base/text.h"
#include "check/judge/history.h"
#include "check/record/words.h"
#include "json/json_view.h"
#include "lab/telling/action_words.h"
#include "sim/kept_settings.h"
#include "sim/linearizability.h"
#include "viz/frame/find.h"
#include "viz/frame/quorum.h"

namespace raftarium::viz {
namespace {

using check::Line;
using CommandKind = sim::Command::Kind;

constexpr std::size_t kReplayRequests = 60;
constexpr std::size_t kReplayTraced = 3000;

lab::Mark::Kind mark_kind_of(CommandKind kind) {
  if (kind == CommandKind::Crash || kind == CommandKind::Pause) return lab::Mark::Kind::Crash;
  if (kind == CommandKind::Restart || kind == CommandKind::Resume) return lab::Mark::Kind::Restart;
  return sim::is_of_clients(kind) ? lab::Mark::Kind::Client : lab::Mark::Kind::Network;
}

void read_request(const json::JsonView& body, RequestView& request) {
  const auto field = [&](const char* name) { return base::printable(body[name].text()); };
  request.key = field("key");
  request.read = field("type") == "read";
  request.written = field("type") == "write" ? std::optional(field("value")) : std::nullopt;
  request.text = request.read      ? "read " + request.key
                 : request.written ? "write " + request.key + "=" + *request.written
                                   : sim::describe_swap(request.key, field("from"), field("to"));
}

template <class T>
std::vector<T> last_of(const std::vector<T>& all, std::size_t most) {
  return {all.end() - static_cast<std::ptrdiff_t>(std::min(all.size(), most)), all.end()};
}

template <class Trace>
auto traced(Trace& trace, std::uint64_t id) {
  const auto at = std::ranges::lower_bound(trace, id, {}, &lab::TracedMessage::id);
  return at == trace.end() || at->id != id ? nullptr : &*at;
}

}  // namespace

std::string with_screen_names(const check::Recording& recording, std::string_view words) {
  std::string shown;
  for (std::size_t at = 0; at < words.size();) {
    const bool begins_name = words[at] == 'n' && (at == 0 || words[at - 1] == ' ');
    const std::size_t end =
        begins_name ? std::min(words.find_first_not_of("0123456789", at + 1), words.size()) : at + 1;
    const std::string_view word = words.substr(at, end - at);
    const raft::NodeId node = begins_name ? check::server_named(word) : raft::kNone;
    shown += node != raft::kNone ? recording.scenario.cluster.names.of(node) : std::string(word);
    at = end;
  }
  return shown;
}

std::string words_on_screen(const check::Recording& recording, const Line& line) {
  if (line.kind == Line::Kind::Act)
    return base::printable(lab::action_in_words(recording.command(line), recording.scenario.cluster.names));
  if (line.kind == Line::Kind::Said)
    return with_screen_names(recording, line.from) + " | " + base::printable(line.text);
  return with_screen_names(recording, check::in_words(recording, line));
}

ReplayCursor::ReplayCursor(const check::Recording& recording)
    : recording_(recording), state_(first_state()) {
  frame_.scenario_title = base::printable(recording.scenario.title);
  frame_.scenario_description = base::printable(recording.program);
  frame_.names = recording.scenario.cluster.names;
  frame_.seed = recording.scenario.cluster.seed;
  for (raft::NodeId node(1); node.value() <= recording.servers(); ++node)
    frame_.configuration.voters.push_back(node);
}

ReplayCursor::State ReplayCursor::first_state() const {
  const sim::WorldConfig& cluster = recording_.scenario.cluster;
  const sim::Link link{{cluster.latency_min_us, cluster.latency_mean_us, cluster.loss_per_million,
                        cluster.duplicate_per_million, cluster.replay_per_million}};
  return {{cluster.members, link},
          0,
          std::vector<Server>(cluster.members, {.disk = {cluster.sync_min_us, cluster.sync_mean_us}})};
}

void ReplayCursor::seek_line(std::size_t line) {
  line = std::min(line, recording_.lines.size());
  if (line < state_.lines) state_ = first_state();
  while (state_.lines < line) take(recording_.lines[state_.lines++]);
  now_us_ = recording_.time_after(line);
  framed_entry_.reset();
}

void ReplayCursor::seek_time(std::int64_t time_us) {
  time_us = std::clamp<std::int64_t>(time_us, 0,
                                     std::max(end_us(), recording_.time_after(recording_.lines.size())));
  const auto after = std::ranges::partition_point(
      recording_.lines, [&](const Line& line) { return line.time_us <= time_us; });
  seek_line(static_cast<std::size_t>(after - recording_.lines.begin()));
  now_us_ = time_us;
}

bool ReplayCursor::begins_step(std::size_t at) const {
  const std::vector<Line>& lines = recording_.lines;
  const Line::Kind kind = lines[at].kind;
  const bool is_output =
      kind == Line::Kind::Sent || kind == Line::Kind::Reported || kind == Line::Kind::Said;
  return at == 0 || !is_output || lines[at].time_us != lines[at - 1].time_us;
}

std::optional<std::size_t> ReplayCursor::next_step() const {
  std::size_t at = line();
  while (at < recording_.lines.size() && recording_.lines[at].kind == Line::Kind::Tick) ++at;
  if (at == recording_.lines.size()) return std::nullopt;
  for (++at; at < recording_.lines.size() && !begins_step(at);) ++at;
  return at;
}

std::size_t ReplayCursor::previous_step() const {
  std::size_t at = line();
  const auto skip_ticks = [&] {
    while (at > 0 && recording_.lines[at - 1].kind == Line::Kind::Tick) --at;
  };
  skip_ticks();
  while (at > 0 && !begins_step(--at)) {
  }
  skip_ticks();
  return at;
}

void ReplayCursor::take(const Line& line) {
  if (line.kind == Line::Kind::Act) take_act(recording_.command(line));
  if (line.kind == Line::Kind::Sent) take_sent(line);
  if (line.kind == Line::Kind::Arrived || line.kind == Line::Kind::Lost) take_end(line);
  if (line.kind != Line::Kind::Reported) return;
  const raft::NodeId node = check::server_named(line.from);
  state_.servers[node.value() - 1].observed.take(node,
                                                 check::read_reported_event(line, recording_.servers()));
}

void ReplayCursor::take_act(const sim::Command& command) {
  const CommandKind kind = command.kind;
  if ((kind >= CommandKind::Isolate && kind <= CommandKind::HealAll) || kind == CommandKind::SetLink)
    return state_.network.change(command);
  for (std::size_t i = 0; i < state_.servers.size(); ++i) {
    Server& one = state_.servers[i];
    if (command.node != raft::kNone && command.node.value() != i + 1) continue;
    if (kind == CommandKind::Crash) one.process = Process::Crashed;
    if (kind == CommandKind::Pause) one.process = Process::Paused;
    if (kind == CommandKind::Restart || kind == CommandKind::Resume) one.process = Process::Running;
    if (kind == CommandKind::Restart || kind == CommandKind::Wipe) one.observed = {};
    if (kind == CommandKind::Drift) one.drift_ppm = command.drift_ppm;
    if (kind == CommandKind::SetDisk) one.disk = sim::settings_after(command, one.disk);
  }
}

void ReplayCursor::take_sent(const Line& line) {
  const raft::NodeId from = check::server_named(line.from);
  const raft::NodeId to = check::server_named(line.to);
  if (const std::uint64_t client = check::client_named(line.from); client != 0) {
    RequestView& request = state_.requests[client];
    if (request.attempts++ == 0) request.sent_us = line.time_us;
    request.id = client;
    read_request(json::view_of(line.text), request);
    request.node = to;
    request.open = true;
    request.state = "waiting";
    request.status = sim::RequestState::Waiting;
    request.done_us =
        line.time_us + recording_.scenario.cluster.request_timeout_us;  // unless it is answered
  }
  if (from != raft::kNone && line.to == "disk") ++state_.servers[from.value() - 1].unsaved;
  if (from == raft::kNone || to == raft::kNone || from == to) return;
  const check::Likeness likeness = check::likeness_of(line);
  lab::TracedMessage& message = state_.trace.emplace_back();
  message.id = line.number;
  // The laboratory has no words for MsgHup, which suits a message that looks like nothing known.
  message.type = likeness.type == raft::MessageType::MsgProp && line.src.empty() ? raft::MessageType::MsgHup
                                                                                 : likeness.type;
  message.from = from;
  message.to = to;
  message.term = raft::Term(likeness.term);
  message.entries = std::min<std::uint64_t>(likeness.entries, 999);
  message.bytes = line.text.size();
  message.reject = likeness.refuses;
  message.sent_us = line.time_us;
  message.sent_event = state_.lines;
  state_.flights.push_back(line.number);
}

void ReplayCursor::take_end(const Line& line) {
  const Line& sent = recording_.message(line.number);
  const bool arrives = line.kind == Line::Kind::Arrived;
  if (lab::TracedMessage* message = traced(state_.trace, line.number)) {
    message->ended_us = line.time_us;
    message->ended_event = state_.lines;
    message->lost = !arrives;
    std::erase(state_.flights, line.number);
  }
  if (const raft::NodeId owner = check::server_named(sent.from);
      owner != raft::kNone && sent.to == "disk") {
    Server& one = state_.servers[owner.value() - 1];
    one.unsaved -= std::min<std::uint64_t>(one.unsaved, 1);
    if (!arrives) return;
    one.last_save = line.number;
    const lab::DiskWork before = state_.disk_work.empty() ? lab::DiskWork() : state_.disk_work.back();
    state_.disk_work.push_back(
        {line.time_us, state_.lines, before.writes + 1, before.syncs + 1, before.bytes + sent.text.size()});
  }
  const auto asked = state_.requests.find(check::client_named(sent.to));
  if (asked == state_.requests.end() || !asked->second.open || !arrives) return;
  RequestView& request = asked->second;
  const auto outcome = check::outcome_of(request.read      ? "read"
                                         : request.written ? "write"
                                                           : "cas",
                                         json::view_of(sent.text));
  request.status = !outcome || *outcome == check::Outcome::Open ? sim::RequestState::Unknown
                   : *outcome == check::Outcome::Done           ? sim::RequestState::Committed
                                                                : sim::RequestState::Refused;
  request.state = check::body_in_words(sent.text);
  request.open = false;
  request.done_us = line.time_us;
}

// A program leads from when it reports so, until it reports another role or term, or its process stops.
void ReplayCursor::note_leaders(const check::ReportedEvent& told, const lab::Mark& at) {
  if (at.node == raft::kNone) return;
  check::ObservedState& state = indexed_states_[at.node.value()];
  state.take(at.node, told);
  lab::note_leading(frame_.leaders, at.node, raft::Term(state.leads() ? state.term : 0), at.time_us,
                    at.event);
}

void ReplayCursor::note_leaders(const sim::Command& command, const lab::Mark& at) {
  if (at.kind != lab::Mark::Kind::Crash && at.kind != lab::Mark::Kind::Restart) return;
  check::ObservedState& state = indexed_states_[at.node.value()];
  if (command.kind == CommandKind::Crash) state = {};
  const bool leads = command.kind == CommandKind::Resume && state.leads();
  lab::note_leading(frame_.leaders, at.node, raft::Term(leads ? state.term : 0), at.time_us, at.event);
}

void ReplayCursor::index_new_lines() {
  if (indexed_ == recording_.lines.size() && has_finding_ == recording_.finding.has_value()) return;
  framed_entry_.reset();
  for (; indexed_ < recording_.lines.size(); ++indexed_) {
    const Line& line = recording_.lines[indexed_];
    lab::Mark mark{lab::Mark::Kind::Leader,        line.time_us, indexed_ + 1,
                   check::server_named(line.from), {},           {}};
    bool is_marked = line.kind == Line::Kind::Act;
    bool is_told = is_marked || line.kind == Line::Kind::Said || line.kind == Line::Kind::Note;
    if (line.kind == Line::Kind::Act) {
      mark.kind = mark_kind_of(recording_.command(line).kind);
      mark.node = recording_.command(line).node;
      mark.command = std::make_shared<const sim::Command>(recording_.command(line));
      note_leaders(*mark.command, mark);
    } else if (line.kind == Line::Kind::Reported) {
      const check::ReportedEvent told = check::read_reported_event(line, recording_.servers());
      mark.term = raft::Term(told.term);
      if (told.event == "committed") mark.kind = lab::Mark::Kind::Commit;
      is_marked = told.event == "leader" || told.event == "committed";
      is_told = true;
      note_leaders(told, mark);
      tells_roles_ =
          tells_roles_ || told.event == "leader" || told.event == "candidate" || told.event == "started";
      tells_logs_ = tells_logs_ || told.event == "appended";
    }
    if (!is_told) continue;
    mark.text = words_on_screen(recording_, line);
    story_.push_back({line.time_us, mark.event, mark.node, mark.term, mark.text, {}});
    if (is_marked) frame_.marks.push_back(std::move(mark));
  }
  if (!recording_.finding || std::exchange(has_finding_, true)) return;
  const check::Finding& finding = *recording_.finding;
  frame_.marks.push_back({lab::Mark::Kind::Violation,
                          recording_.time_after(finding.line),
                          finding.line,
                          {},
                          {},
                          base::text("Violation: ", check::row_of(finding.rule).name)});
  base::sort_stably(frame_.marks, [](const lab::Mark& a, const lab::Mark& b) { return a.event < b.event; });
}

MemberView ReplayCursor::member_view(raft::NodeId node, std::uint64_t first_entry) const {
  const Server& one = server(node);
  const check::ObservedState& observed = one.observed;
  MemberView view;
  view.id = view.status.id = node;
  view.process = one.process;
  view.disk = one.disk;
  view.drift_ppm = one.drift_ppm;
  view.checks_quorum = view.known.timer = false;
  view.known.role = view.known.term = observed.role.has_value();
  view.known.commit = tells_logs_ || observed.commit > 0;
  view.known.last_index = tells_logs_;
  view.status.conf_state = frame_.configuration;
  if (one.process != Process::Crashed)
    view.status.soft_state = {observed.leader, observed.role.value_or(raft::Role::Follower)};
  view.status.hard_state = {raft::Term(observed.term), observed.vote, raft::Index(observed.commit)};
  view.status.votes_granted = observed.voters;
  view.status.first_index = raft::Index(1);
  if (observed.log.empty()) return view;
  const std::uint64_t last = observed.log.rbegin()->first;
  view.durable = view.status.last_index = raft::Index(last);
  view.status.last_term = raft::Term(observed.log.rbegin()->second.term);
  // Entries before the first one that was told are left out. Later gaps get a question mark.
  for (std::uint64_t index = std::max(first_entry, observed.log.begin()->first);
       index <= last && index < first_entry + kEntriesShown; ++index) {
    const auto told = observed.log.find(index);
    const check::ReportedEntry entry =
        told == observed.log.end() ? check::ReportedEntry{0, "?"} : told->second;
    view.entries.push_back({raft::Term(entry.term), raft::Index(index),
                            entry.text.empty() ? "–" : base::printable(base::beginning(entry.text, 100)),
                            index <= observed.commit, raft::EntryType::Normal, base::Bytes(entry.text)});
    if (entry.text.empty()) view.entries.back().kind = EntryView::Kind::NoOp;
  }
  return view;
}

void ReplayCursor::add_members(raft::Index entry) {
  constexpr std::uint64_t kBefore = 40;
  std::uint64_t last = 0;
  for (const Server& one : state_.servers) {
    if (!one.observed.log.empty()) last = std::max(last, one.observed.log.rbegin()->first);
  }
  const std::uint64_t first = entry.is_zero() ? last + 1 - std::min(last, kEntriesShown)
                                              : entry.value() - std::min(entry.value() - 1, kBefore);
  frame_.members.clear();
  for (const raft::NodeId node : frame_.configuration.voters)
    frame_.members.push_back(member_view(node, first));
}

void ReplayCursor::add_links() {
  const std::vector<raft::NodeId>& all = frame_.configuration.voters;
  frame_.links.clear();
  frame_.islands.clear();
  std::vector<raft::NodeId> placed;
  for (const raft::NodeId from : all) {
    for (const raft::NodeId to : all) {
      if (from != to) frame_.links.push_back({state_.network.link(from, to), from, to});
    }
    if (contains(placed, from)) continue;
    const std::size_t first = placed.size();
    placed.push_back(from);
    for (std::size_t i = first; i < placed.size(); ++i) {
      for (const raft::NodeId to : all) {
        if (!contains(placed, to) && state_.network.connected(placed[i], to) &&
            state_.network.connected(to, placed[i]))
          placed.push_back(to);
      }
    }
    auto& island =
        frame_.islands.emplace_back(placed.begin() + static_cast<std::ptrdiff_t>(first), placed.end());
    std::ranges::sort(island);
  }
  for (MemberView& member : frame_.members)
    member.leads_minority = is_leader(member) && !reached_by(frame_, member).decides();
}

void ReplayCursor::add_messages() {
  frame_.messages.clear();
  for (const std::uint64_t id : state_.flights) {
    const lab::TracedMessage& sent = *traced(state_.trace, id);
    MessageView& view = frame_.messages.emplace_back();
    view.id = id;
    view.message.type = sent.type;
    view.message.from = sent.from;
    view.message.to = sent.to;
    view.message.term = sent.term;
    view.message.reject = sent.reject;
    view.message.entries = std::vector<raft::Entry>(static_cast<std::size_t>(sent.entries));
    view.sent_us = sent.sent_us;
    view.deliver_us = std::max(recording_.message(id).due_us, sent.sent_us + 1);
    view.travelled = std::min(1.0, static_cast<double>(now_us_ - view.sent_us) /
                                       static_cast<double>(view.deliver_us - view.sent_us));
    view.doomed = !state_.network.connected(sent.from, sent.to);
  }
  frame_.trace = last_of(state_.trace, kReplayTraced);
  frame_.trace_from_us = state_.trace.size() > kReplayTraced ? frame_.trace.front().sent_us : 0;
  frame_.disk_work = last_of(state_.disk_work, kReplayTraced);
  frame_.disk_work_from_us = state_.disk_work.size() > kReplayTraced ? frame_.disk_work.front().time_us : 0;
  frame_.requests.clear();
  const auto shown = static_cast<std::ptrdiff_t>(std::min(state_.requests.size(), kReplayRequests));
  for (auto at = std::prev(state_.requests.end(), shown); at != state_.requests.end(); ++at) {
    RequestView& request = frame_.requests.emplace_back(at->second);
    if (request.open && now_us_ >= request.done_us) {
      request.open = false;
      request.status = sim::RequestState::Unknown;
      request.state = "no reply";
    }
    if (request.open) request.done_us = 0;
  }
  frame_.requests_from_us = state_.requests.size() > kReplayRequests ? frame_.requests.front().sent_us : 0;
}

// Lists only the rules that the program's lines allow to judge.
void ReplayCursor::add_rules() {
  using Kind = check::RuleRow::Kind;
  const auto& finding = recording_.finding;
  frame_.properties.clear();
  frame_.broken.clear();
  for (const check::RuleRow& row : check::rules()) {
    const bool is_broken = finding && finding->rule == row.rule && line() >= finding->line;
    const bool of_logs =
        row.rule >= check::Rule::MonotonicCommit && row.rule <= check::Rule::StateMachineSafety;
    const bool is_judged = row.kind == Kind::Clients || row.rule == check::Rule::Protocol ||
                           (row.kind == Kind::Reported && (of_logs ? tells_logs_ : tells_roles_));
    if (!is_judged && !is_broken) continue;
    const std::string why = is_broken ? with_screen_names(recording_, base::printable(finding->why)) : "";
    frame_.properties.push_back({row.name, !is_broken, why, is_broken ? finding->line : 0, row.says});
    if (!is_broken) continue;
    const std::int64_t time_us = recording_.time_after(finding->line);
    frame_.broken.push_back({row.name, why, finding->line, time_us, time_us});
  }
  frame_.violations = frame_.broken.size();
}

const std::vector<lab::Mark>& ReplayCursor::marks() {
  index_new_lines();
  return frame_.marks;
}

const Frame& ReplayCursor::frame(raft::Index entry) {
  index_new_lines();
  if (framed_entry_ == entry) return frame_;
  framed_entry_ = entry;
  frame_.version = next_frame_version();
  frame_.time_us = now_us_;
  frame_.event = line();
  frame_.branches = {{0, 0, 0, 0, end_us(), recording_.lines.size(), "main"}};
  add_members(entry);
  add_links();
  add_messages();
  add_rules();
  while (!frame_.story.empty() && frame_.story.back().event > line()) frame_.story.pop_back();
  for (std::size_t i = frame_.story.size(); i < story_.size() && story_[i].event <= line(); ++i)
    frame_.story.push_back(story_[i]);
  return frame_;
}

}  // namespace raftarium::viz
