#include "check/run/run.h"

#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"
#include "check/run/fit.h"

namespace raftarium::check {

namespace {

constexpr std::size_t kMaxRemarks = 20;

lab::Scenario without_events(const lab::Scenario& scenario) {
  lab::Scenario bare;
  bare.name = scenario.name;
  bare.title = scenario.title;
  bare.description = scenario.description;
  bare.cluster = scenario.cluster;
  bare.duration_us = 1;
  return bare;
}

}  // namespace

Run::Run(const Setup& setup, const lab::Scenario& scenario)
    : setup_(setup),
      began_us_(real_now_us()),
      time_limit_(setup.program.run_seconds),
      randomness_(scenario.cluster),
      nemeses_(scenario.cluster.has("one_network") ? sim::Nemeses::Policy::Current
                                                   : sim::Nemeses::Policy::AsFirstCheck),
      network_(scenario.cluster, network_policy(scenario.cluster)),
      rates_(links().size()),
      judge_(scenario.cluster.members),
      log_judge_(scenario.cluster.members, setup.program.hides_log),
      audit_(scenario.cluster.members, setup.demands, setup.program.hides_log) {
  recording_.scenario = without_events(scenario);
  recording_.program = setup.program.command_line();
  for (NodeId node(1); node.value() <= cluster().members; ++node) {
    servers_.push_back({node,
                        server_name(node),
                        {sim::StreamKind::Sync, node.value()},
                        {sim::StreamKind::Crash, node.value()}});
    servers_.back().disk = {cluster().of(node).sync_min_us, cluster().of(node).sync_mean_us};
  }
  std::uint32_t number = 0;
  for (const lab::Action& action : scenario.actions) {
    ++number;
    if (action.when) waiting_.push_back({action, number, action.when->nth});
    if (!action.when) plan_.insert({action.at_us, {action.command, number}});
  }

  auto scratch = Scratch::make();
  if (const auto fit = check_fit(scenario, false); !fit || !scratch) {
    played_.error = fit ? scratch.error().message : fit.error().message;
    return;
  }
  scratch_ = std::move(*scratch);
  if (setup.program.confined) scratch_->hand_over();
  for (Server& one : servers_) start(one);
  for (Server& one : servers_) await_start(one);
  if (!recording_.real_time) return;
  began_us_ = real_now_us();
  if (const auto fit = check_fit(scenario, true); !fit) played_.error = fit.error().message;
}

NodeId Run::leader() const {
  if (!tells_roles_) {
    const NodeId guess = last_appender_ != raft::kNone ? last_appender_ : last_answered_;
    return guess != raft::kNone && server(guess).runs() ? guess : raft::kNone;
  }
  const Server* best = nullptr;
  for (const Server& one : servers_) {
    if (one.runs() && one.observed.leads() && (best == nullptr || one.observed.term > best->observed.term))
      best = &one;
  }
  return best == nullptr ? raft::kNone : best->id;
}

std::size_t Run::add(Line line) {
  line.time_us = now_us_;
  if (line.kind != Line::Kind::Said) text_bytes_ += line.text.size() + line.src.size();
  recording_.add(std::move(line));
  if (!waiting_.empty()) pull_triggers(recording_.lines.back());
  if (recording_.lines.size() - said_lines_ > kMaxLines || text_bytes_ > kMaxTextBytes) {
    fail(Rule::Flood,
         base::text("after ", base::seconds(now_us_), ", the run has more than ", kMaxLines, " lines or ",
                    kMaxTextBytes >> 20U, " MiB"),
         last_arrivals(""));
  }
  return recording_.lines.size() - 1;
}

// Remarks are no lines of the recording, because some depend on the standard error.
void Run::remark(const std::string& text) {
  std::vector<std::string>& all = played_.remarks;
  if (all.size() < kMaxRemarks && !std::ranges::contains(all, text)) all.push_back(text);
}

void Run::fail(Rule rule, std::string why, std::vector<std::size_t> facts) {
  if (!is_over()) recording_.finding = {rule, std::move(why), recording_.lines.size(), std::move(facts)};
}

bool Run::goes_on() {
  if (is_over()) return false;
  if (setup_.is_cancelled && setup_.is_cancelled()) played_.error = "interrupted";
  const std::int64_t most_seconds = setup_.program.run_seconds;
  if (!recording_.real_time && time_limit_.is_over()) {
    fail(Rule::Silence, base::text("the run has reached only ", base::seconds(now_us_), " after ",
                                   most_seconds, " real seconds (--run-timeout)"));
  }
  return !is_over();
}

void Run::run_before(TimeUs time_us, Stop stop) {
  std::size_t seen = recording_.lines.size();
  while (goes_on()) {
    for (; stop && seen < recording_.lines.size(); ++seen) {
      if (stop(recording_.lines[seen])) time_us = std::min(time_us, (now_us_ / 1000 + 1) * 1000);
    }
    const TimeUs act_us = plan_.empty() ? time_us : plan_.begin()->first;
    const TimeUs next_us = std::min({time_us, act_us, agenda_.empty() ? time_us : agenda_.next_us()});
    if (recording_.real_time && listen_until(next_us)) continue;
    now_us_ = std::max(now_us_, next_us);
    if (next_us == time_us) break;
    if (next_us == act_us) {
      carry_out(plan_.extract(plan_.begin()).mapped());
    } else {
      take(agenda_.take());
    }
    if (now_us_ >= judged_us_ + 5 * timeout_us() && judge_.size() > judged_ + judged_ / 2) judge_events();
  }
  recording_.scenario.duration_us = std::max<TimeUs>(now_us_, 1);
}

void Run::take(const sim::Due& due) {
  using Kind = sim::Due::Kind;
  const auto subject = static_cast<std::size_t>(due.subject);
  switch (due.kind) {
    case Kind::Tick: {
      Server& woken = at(NodeId(due.subject));
      if (woken.wake_us != due.time_us) return;
      woken.wake_us.reset();
      if (woken.runs()) tick(woken, {});
      return;
    }
    case Kind::Turn: {  // the time for init_ok is over
      Server& starting = at(NodeId(due.subject));
      if (starting.life != due.number || starting.state != Server::State::Starting) return;
      return fail(Rule::Silence, starting.name + " has not answered init after its restart",
                  {starting.last_input});
    }
    case Kind::Delivery:
      return arrive_from_peer(due);
    case Kind::Answer:
      return arrive_locally(due.subject);
    case Kind::Ask:
      return ask(subject);
    case Kind::Timeout:
      if (requests_[subject - 1].attempts == due.number) end_request(requests_[subject - 1]);
      return;
    case Kind::Load:
      return next_of_load(subject, static_cast<std::uint32_t>(due.number));
    default:
      return strike(subject);
  }
}

// A broken rule of Raft comes before what follows from it, such as a failed assertion.
void Run::judge_events() {
  judged_us_ = now_us_;
  if (std::exchange(judged_, judge_.size()) == judge_.size()) return;
  auto found = judge_.judge();
  if (found && (!recording_.finding || found->line <= recording_.finding->line))
    recording_.finding = std::move(found);
}

void Run::judge() {
  if (!played_.error.empty()) return;
  judge_events();
  std::string undecided;
  auto found = history_.judge(undecided);
  if (!undecided.empty()) remark(undecided);
  if (found && (!recording_.finding || found->line < recording_.finding->line))
    recording_.finding = std::move(found);
}

Played Run::finish() {
  if (!is_over()) {
    for (const auto& [time_us, planned] : plan_) {
      if (planned.action != 0) remark(base::text("actions[", planned.action - 1, "] did not take place"));
    }
    for (const Waiting& one : waiting_) {
      if (one.left > 0)
        remark(base::text("actions[", one.number - 1, "]: ", one.action.when->why_not(one.left)));
    }
    plan_.clear();
    waiting_.clear();
    judge();
  }
  if (!is_over()) play_ending();
  judge();
  servers_.clear();
  recording_.scenario.duration_us = std::max<TimeUs>(now_us_, 1);
  played_.recording = std::move(recording_);
  return std::move(played_);
}

Played play(const Setup& setup, const lab::Scenario& scenario) {
  Run run(setup, scenario);
  run.run_before(scenario.end_us() + 1);
  return run.finish();
}

}  // namespace raftarium::check
