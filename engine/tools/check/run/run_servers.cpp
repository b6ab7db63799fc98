// The protocol between a run and its processes: what they get, and what becomes of the lines that they print.

#include <algorithm>
#include <array>
#include <utility>

#include "base/encoding.h"
#include "base/hash.h"
#include "base/strings.h"
#include "base/text.h"
#include "check/record/words.h"
#include "check/run/run.h"
#include "json/json_view.h"
#include "json/json_writer.h"
#include "logs/why/wording.h"

namespace raftarium::check {

namespace {

constexpr std::size_t kMaxLinesInAStep = 10'000;
constexpr std::size_t kMaxSaidLines = 200'000;
constexpr std::size_t kMaxSaidBytes = 32U << 20U;
constexpr std::size_t kMaxBytesOfASaidLine = 2000;
constexpr std::int64_t kLookUpUs = 100'000;  // waits are this short, so that an interruption is seen
constexpr TimeUs kClientLatencyUs = 1000;

std::string excerpt(std::string_view line) {
  constexpr std::size_t kMost = 100;
  return base::text(base::beginning(line, kMost), line.size() > kMost ? "…" : "");
}

}  // namespace

std::string Run::folder_of(const Server& server) const { return scratch_->path() + "/" + server.name; }

void Run::start(Server& server) {
  if (is_over()) return;
  auto process = Process::start(setup_.program, folder_of(server));
  if (!process) {
    played_.error = process.error().message;
    return;
  }
  server.process = std::move(*process);
  server.state = Server::State::Starting;
  server.printed = 0;
  base::Hasher seed;
  seed.add(cluster().seed);
  seed.add(server.id.value());
  seed.add(++server.life);
  const sim::WorldConfig& own = cluster().of(server.id);
  base::TextBuilder body;
  body << R"({"type":"init","msg_id":1,"node_id":")" << server.name << R"(","node_ids":[)";
  for (const Server& one : servers_) body << (one.id.value() > 1 ? ",\"" : "\"") << one.name << '"';
  body << "],\"seed\":" << (seed.digest() >> 33U) << ",\"now_ms\":" << server.clock.at(now_us_) / 1000
       << ",\"election_timeout_ms\":" << own.shortest_election_us() / 1000;
  if (own.election_max_ticks > 0)
    body << ",\"election_timeout_max_ms\":" << own.election_max_ticks * own.tick_us / 1000;
  if (own.snapshot_entries > 0) body << ",\"snapshot_entries\":" << own.snapshot_entries;
  body << ",\"heartbeat_ms\":" << own.heartbeat_ticks * own.tick_us / 1000 << ",\"saved\":{";
  const char* comma = "";
  for (const auto& [key, value] : server.saved)
    body << std::exchange(comma, ",") << json::quoted(key) << ':' << value;
  body << "}}";
  const std::uint64_t number = recording_.sent.size() + 1;
  add({Line::Kind::Sent, 0, number, "c0", server.name, body.take(), now_us_});
  give(server, number);
}

void Run::await_start(Server& server) {
  if (is_over()) return;
  if (const auto init_ok = await(server, "init_ok")) started(server, *init_ok);
}

void Run::started(Server& server, const Printed& init_ok) {
  const bool real_time = !json::view_of(init_ok.body)["tick"].is_true();
  if (!std::exchange(is_mode_known_, true)) recording_.real_time = real_time;
  const std::uint64_t number = recording_.sent.size() + 1;
  add({Line::Kind::Sent, 0, number, server.name, "c0", init_ok.body, now_us_});
  const std::size_t line = add({Line::Kind::Arrived, 0, number});
  if (real_time != recording_.real_time)
    return fail(Rule::Protocol, server.name + " and n1 do not agree on \"tick\" in their init_ok", {line});
  server.state = Server::State::Running;
  if (!real_time) tick(server, {});
}

// Reads up to a line of this type. The standard error is recorded first, because its order with the standard output
// cannot be known.
std::optional<Run::Printed> Run::await(Server& server, const std::string& type) {
  TimeLimit limit(setup_.program.answer_seconds);
  const std::array<Process*, 1> process{server.process.get()};
  std::vector<Printed> before;
  std::size_t bytes = 0;
  std::optional<Printed> last;
  while (!last && !is_over()) {
    if (const auto line = server.process->next_line()) {
      bytes += line->size();
      auto printed = read_printed(server, *line);
      if (printed && printed->type == type) {
        last = std::move(printed);
      } else if (printed) {
        before.push_back(std::move(*printed));
      }
      if (before.size() <= kMaxLinesInAStep && bytes <= kMaxUnreadBytes) continue;
      take_errors(server, true);
      fail(Rule::Flood,
           base::text(server.name, " prints more than ", kMaxLinesInAStep, " lines or ",
                      kMaxUnreadBytes >> 20U, " MiB before its ", type, ", such as ", excerpt(*line)),
           {server.last_input});
    }
    check_health(server);
    if (!goes_on()) break;
    Process::wait(process, kLookUpUs);
    if (!limit.is_over()) continue;
    take_errors(server, true);
    const std::string_view rest = server.process->unfinished_line();
    fail(Rule::Silence,
         base::text(server.name, " has not printed ", type, " within ", setup_.program.answer_seconds,
                    " s (--answer-timeout)",
                    rest.empty() ? "" : "; its last line has no end: ", excerpt(rest)),
         {server.last_input});
  }
  if (!last) return std::nullopt;
  if (type == "tick_ok") take_errors(server, false);  // after init_ok, the process may still be writing
  for (Printed& printed : before) route(server, std::move(printed));
  return is_over() ? std::nullopt : std::move(last);
}

// Returns nullopt for a blank line, and after a mistake.
std::optional<Run::Printed> Run::read_printed(Server& server, std::string_view line) {
  ++server.printed;
  if (line.find_first_not_of(" \t\r") == std::string_view::npos) return std::nullopt;
  const auto refuse = [&](const std::string& what) {
    take_errors(server, true);
    fail(Rule::Protocol,
         base::text("line ", server.printed, " of the standard output of ", server.name, " ", what, ": ",
                    excerpt(line)),
         {server.last_input});
    return std::nullopt;
  };
  const auto json = json::JsonView::parse(line);
  if (!json) return refuse("is not JSON (" + json.error().message + ")");
  Printed printed;
  for (const auto& [name, value] : json->fields()) {
    if (name == "src") printed.src = value.text();
    if (name == "dest" && value.is_string()) printed.dest = value.text();
    if (name != "body" || !value.is_object()) continue;
    printed.body = value.raw();
    printed.type = value["type"].text();
  }
  if (printed.dest.empty()) return refuse("needs a string in \"dest\"");
  if (printed.body.empty()) return refuse("needs an object in \"body\"");
  const std::uint64_t client = client_named(printed.dest);
  const bool is_known = server_named(printed.dest, servers_.size()) != raft::kNone ||
                        (client != 0 && client <= requests_.size()) || printed.dest == "lab" ||
                        printed.dest == "disk" || printed.type == "init_ok" || printed.type == "tick_ok" ||
                        Services::has(printed.dest);
  if (printed.dest == "c0" && !is_known) return refuse("answers init with something other than init_ok");
  if (!is_known)
    return refuse("has an unknown destination; expected a server, a client, lab or disk in \"dest\"");
  return printed;
}

// Call this when no whole line is left to read.
void Run::check_health(Server& server) {
  Process& process = *server.process;
  if (process.has_closed_output()) {
    const std::string how = end_in_words(process.end_status());
    const std::string_view rest = process.unfinished_line();
    take_errors(server, true);
    fail(Rule::Death,
         base::text(server.name, " ", how, rest.empty() ? "" : " after printing ", excerpt(rest)),
         {server.last_input});
  } else if (process.unfinished_line().size() > kMaxLineBytes) {
    fail(Rule::Flood,
         base::text(server.name, " prints a line of more than ", kMaxLineBytes >> 20U,
                    " MiB: ", excerpt(process.unfinished_line())),
         {server.last_input});
  } else if (process.unread_bytes() > 2 * kMaxUnreadBytes) {
    fail(Rule::Silence, server.name + " does not read its standard input", {server.last_input});
  } else if (const std::string excess = process.excess(); !excess.empty()) {
    fail(Rule::Death, base::text(server.name, " is stopped, because it ", excess), {server.last_input});
  }
}

void Run::take_errors(Server& server, bool all) {
  const std::string errors = server.process->take_errors(all);
  for (std::string_view rest = errors; !rest.empty();) {
    if (said_lines_ >= kMaxSaidLines || said_bytes_ >= kMaxSaidBytes) {
      return remark(base::text("standard error beyond ", kMaxSaidLines, " lines or ", kMaxSaidBytes >> 20U,
                               " MiB is left out"));
    }
    const std::size_t end = std::min(rest.find('\n'), rest.size());
    const std::string_view line = base::beginning(rest.substr(0, end), kMaxBytesOfASaidLine);
    rest.remove_prefix(std::min(end + 1, rest.size()));
    ++said_lines_;
    said_bytes_ += line.size();
    add({Line::Kind::Said, 0, 0, server.name, {}, std::string(line)});
  }
}

void Run::give(Server& server, std::uint64_t message) {
  server.last_input = add({Line::Kind::Arrived, 0, message});
  const Line& sent = recording_.message(message);
  const bool ticks = server.runs() && !recording_.real_time;
  std::string line = base::text(
      "{\"id\":", message, ",\"src\":", sent.src.empty() ? '"' + sent.from + '"' : json::quoted(sent.src),
      ",\"dest\":\"", server.name, "\",\"body\":", sent.text);
  if (ticks) line += base::text(",\"now_ms\":", server.clock.at(now_us_) / 1000);
  line += "}\n";
  if (const NodeId from = server_named(sent.from); from != raft::kNone && from != server.id)
    server.heard.insert(from);
  if (ticks) return tick(server, std::move(line));
  server.process->send(line);
}

// Sends `lines` and a tick, takes everything that follows from them, and plans the next tick.
void Run::tick(Server& server, std::string lines) {
  const TimeUs own_us = server.clock.at(now_us_);
  const auto now_ms = static_cast<std::uint64_t>(own_us / 1000);
  if (lines.empty()) server.last_input = add({Line::Kind::Tick, 0, now_ms, {}, server.name});
  lines += base::text(R"({"src":"lab","dest":")", server.name, R"(","body":{"type":"tick","msg_id":)",
                      ++server.ticks, ",\"now_ms\":", now_ms, "},\"now_ms\":", now_ms, "}\n");
  server.process->send(lines);
  const auto tick_ok = await(server, "tick_ok");
  if (!tick_ok) return;
  const json::JsonView body = json::view_of(tick_ok->body);
  if (const auto answered = body["in_reply_to"].count(); answered != 0 && answered != server.ticks) {
    return fail(Rule::Protocol,
                base::text(server.name, " answers tick ", server.ticks, " with the tick_ok for ", answered,
                           "; expected one tick_ok for each tick"),
                {server.last_input});
  }
  const auto next_ms = body["next_ms"].number();
  if (!next_ms && server.wake_us) return;
  const std::int64_t soonest_ms = own_us / 1000 + 1;
  const auto wake_us = server.clock.when(
      next_ms ? 1000 * std::clamp(*next_ms, soonest_ms, soonest_ms + lab::kMaxDurationUs / 1000)
              : own_us + cluster().of(server.id).tick_us);
  if (std::exchange(server.wake_us, wake_us) != wake_us && wake_us)
    agenda_.add(*wake_us, sim::Due::Kind::Tick, server.id.value(), 0);
}

// For runs in real time: waits for the processes' output, and reads it. Returns false once `time_us` has come.
bool Run::listen_until(TimeUs time_us) {
  std::vector<Process*> processes;
  for (const Server& one : servers_) {
    if (one.process && one.state != Server::State::Paused) processes.push_back(one.process.get());
  }
  Process::wait(processes, std::min(time_us - (real_now_us() - began_us_), kLookUpUs));
  const TimeUs real_us = real_now_us() - began_us_;
  now_us_ = std::max(now_us_, std::min(real_us, time_us));
  for (Server& one : servers_) {
    if (!one.process || one.state == Server::State::Paused) continue;
    take_errors(one, false);
    for (auto line = one.process->next_line(); line && !is_over(); line = one.process->next_line()) {
      if (auto printed = read_printed(one, *line)) route(one, std::move(*printed));
    }
    if (!is_over()) check_health(one);
  }
  return real_us < time_us || is_over();
}

void Run::route(Server& server, Printed printed) {
  if (is_over()) return;
  if (printed.type == "init_ok" && server.state == Server::State::Starting) return started(server, printed);
  if (printed.type == "init_ok" || printed.type == "tick_ok")
    return fail(Rule::Protocol, server.name + " prints " + printed.type + " unasked", {server.last_input});
  if (printed.dest == "lab") return take_reported(server, std::move(printed.body));
  Line line{Line::Kind::Sent, 0, 0, server.name, std::move(printed.dest), std::move(printed.body)};
  if (printed.src != server.name) line.src = std::move(printed.src);
  if (line.to == "disk") return begin_save(server, std::move(line));
  if (server_named(line.to) != raft::kNone && line.to != line.from) return send_to_peer(std::move(line));
  post_locally(std::move(line), now_us_ + kClientLatencyUs);
}

void Run::take_reported(Server& server, std::string body) {
  const std::size_t line = add({Line::Kind::Reported, 0, 0, server.name, {}, std::move(body)});
  const ReportedEvent reported = read_reported_event(recording_.lines[line], servers_.size());
  ++played_.outcomes.reported;
  if (!is_known_event(reported.event))
    return remark("\"" + excerpt(reported.event) +
                  "\" is reported to lab, but is not an event of log_format.md");
  auto broken = log_judge_.take(line, server.id, reported, server.observed);
  // In real time, the lines of different processes are not read in the order in which they were printed.
  if (broken && !is_over() && !(recording_.real_time && broken->rule == Rule::MajorityCommits))
    recording_.finding = std::move(broken);
  audit_.take(line, server.id, reported, server.observed);
  judge_.take(line, server.id, reported, server.observed);
  const bool led = server.observed.leads() && server.observed.term >= reported.term;
  server.observed.take(server.id, reported);
  tells_roles_ = tells_roles_ || reported.event == "leader" || reported.event == "candidate";
  if (reported.event == "committed" && server.observed.role == raft::Role::Follower)
    followers_tell_commits_ = true;
  if (reported.event == "candidate" && !reported.pre_vote && !recording_.real_time) server.heard.clear();
  if (reported.event != "leader" || led || 2 * (server.heard.size() + 1) > servers_.size()) return;
  fail(Rule::MajorityElects,
       base::text(server.name, " leads term ", reported.term, " after hearing from ", server.heard.size(),
                  " of ", base::counted(servers_.size() - 1, "other server")),
       {line});
}

void Run::stop(Server& server, member::Unsynced unsynced) {
  take_errors(server, true);
  server.process.reset();
  server.state = Server::State::Crashed;
  server.wake_us.reset();
  server.observed = {};
  server.heard.clear();
  server.disk_free_us = 0;
  for (const std::uint64_t message : std::exchange(server.held, {}))
    lose(message, sim::describe(sim::LossReason::ReceiverDown));
  std::vector<std::uint64_t> saves;
  for (const std::uint64_t number : local_messages_) {
    const Line& sent = recording_.message(number);
    if (sent.from == server.name && sent.to == "disk") saves.push_back(number);
  }
  std::size_t kept = unsynced == member::Unsynced::Kept ? saves.size() : 0;
  sim::Dice dice = randomness_.of_disk(server.crash_stream, server.id);
  if (unsynced == member::Unsynced::Torn) kept = dice.below(static_cast<std::uint32_t>(saves.size()) + 1);
  for (std::size_t i = 0; i < saves.size(); ++i) {
    if (i < kept) end_save(saves[i]);
    if (i >= kept) lose(saves[i], "the power has failed");
  }
}

}  // namespace raftarium::check
