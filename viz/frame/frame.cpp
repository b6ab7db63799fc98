// Builds the frame. Panels never read a world.

#include "viz/frame/frame.h"

#include <algorithm>
#include <atomic>
#include <span>

#include "lab/telling/action_words.h"
#include "lab/telling/narration_fold.h"
#include "lab/telling/rules.h"
#include "lab/timeline/present_cluster.h"
#include "sim/client_histories.h"
#include "viz/frame/conflicts.h"
#include "viz/frame/entry_words.h"
#include "viz/frame/find.h"
#include "viz/frame/linearization.h"
#include "viz/frame/log_past.h"
#include "viz/frame/marks/decision.h"
#include "viz/frame/marks/harm.h"
#include "viz/frame/next.h"
#include "viz/frame/quorum.h"
#include "viz/frame/stored_log.h"
#include "viz/frame/waiting.h"

namespace raftarium::viz {
namespace {

constexpr std::size_t kTraced = 3000;
constexpr std::size_t kDiskWork = 3000;

bool both_ways(const sim::World& world, raft::NodeId a, raft::NodeId b) {
  return world.network().connected(a, b) && world.network().connected(b, a);
}

// The entries in [from, from + kEntriesShown).
raft::Entries entries_of(const member::Member& member, const raft::Status& status, raft::Index from) {
  const raft::Index low = std::max(status.first_index, from);
  const raft::Index high = std::min(status.last_index + 1, from + kEntriesShown);
  if (low >= high) return {};
  auto found = member.running() ? member.node().entries(low, high, raft::kNoLimit)
                                : member.storage().entries(low, high, raft::kNoLimit);
  return found.error == raft::StorageError::None ? std::move(found.entries) : raft::Entries();
}

// Reuses the text of unchanged entries. Equal addresses mean equal entries, so their bytes need not be compared.
// Lowers `first_new` to the first index that `before` did not have.
std::vector<EntryView> views_of(const raft::Entries& entries, raft::Index commit,
                                const sim::WorldConfig& cluster, std::vector<EntryView> before,
                                raft::Index& first_new) {
  std::vector<EntryView> views;
  views.reserve(entries.size());
  auto old = before.begin();
  for (const raft::Entry& entry : entries) {
    while (old != before.end() && old->index < entry.index) ++old;
    const bool same = old != before.end() && old->index == entry.index && old->term == entry.term &&
                      old->type == entry.type && old->data.data() == entry.data.data() &&
                      old->data.size() == entry.data.size();
    if (same) {
      views.push_back(std::move(*old));
    } else {
      views.push_back(view_of_entry(entry, cluster));
      first_new = std::min(first_new, entry.index);
    }
    views.back().committed = entry.index <= commit;
    views.back().stays = false;
  }
  return views;
}

// Whether the cluster has committed this entry, even if its holder does not know that. Other members may have another
// entry at its index.
bool has_committed(const sim::World& world, const std::vector<MemberView>& members,
                   const EntryView& entry) {
  bool known = false;
  for (const MemberView& member : members) {
    const auto is_it = [&](const EntryView& lost) {
      return lost.index == entry.index && same_entry(lost, entry);
    };
    if (std::any_of(member.harm.lost.begin(), member.harm.lost.end(), is_it)) return true;
    const EntryView* there = entry_at(member, entry.index);
    if (there == nullptr || !there->committed) continue;
    if (same_entry(*there, entry)) return true;
    known = true;
  }
  return !known && world.checkers().committed_term(entry.index) == entry.term;
}

void mark_entries(const sim::World& world, std::vector<MemberView>& members) {
  for (MemberView& member : members) {
    for (std::vector<EntryView>* entries : {&member.entries, &member.past.ghosts, &member.harm.lost}) {
      for (EntryView& entry : *entries) {
        if (!entry.committed) entry.stays = has_committed(world, members, entry);
      }
    }
  }
}

void set_timer(const sim::World& world, MemberView& view) {
  if (view.process == Process::Crashed) return;
  const sim::WorldConfig& own = world.config().of(view.id);
  const bool leads = view.status.soft_state.role == raft::Role::Leader;
  const int limit = leads ? own.election_ticks : view.status.randomized_election_timeout_ticks;
  if (limit <= 0) return;
  const std::int64_t to_tick = std::max<std::int64_t>(0, world.next_tick_us(view.id) - world.now_us());
  const std::int64_t whole = std::max(0, limit - view.status.election_elapsed_ticks - 1);
  const std::int64_t period_us = world.tick_period_us(view.id);
  world.member(view.id).visit_held_replies([&](const raft::Message& held) {
    if (held.type == raft::MessageType::MsgVote && view.status.soft_state.role == raft::Role::Candidate)
      view.timer_waits = true;
  });
  view.timer_left_us =
      whole * period_us + (view.timer_waits ? period_us : to_tick + world.timer_lag_us(view.id));
  const double total = static_cast<double>(limit) * static_cast<double>(period_us);
  view.election_elapsed = std::clamp(1.0 - static_cast<double>(view.timer_left_us) / total, 0.0, 1.0);
}

// The first entry in the frame. It begins a few entries early, so that scrolling a little does not show gaps.
raft::Index first_shown(const sim::World& world, raft::Index looked_at) {
  constexpr std::uint64_t kBefore = 40;
  if (looked_at.is_zero()) {
    raft::Index last;
    for (const raft::NodeId id : world.members()) {
      const member::Member& member = world.member(id);
      last = std::max(last, member.running() ? member.node().last_index() : member.storage().last_index());
    }
    return last.value() < kEntriesShown ? raft::Index(1) : last + 1 - kEntriesShown;
  }
  return looked_at.value() <= kBefore ? raft::Index(1) : looked_at - kBefore;
}

std::vector<kv::KeyValue> store_in(const raft::Snapshot& snapshot) {
  constexpr std::size_t kMaxBytes = 256 << 10;
  if (snapshot.data.size() > kMaxBytes) return {};
  const auto store = kv::Store::restore(snapshot.data);
  return store ? store->range("", "", kKeysShown) : std::vector<kv::KeyValue>();
}

MemberView view_member(const sim::World& world, raft::NodeId id, raft::Index from, MemberView before,
                       raft::Index& first_new) {
  const member::Member& member = world.member(id);
  MemberView view;
  view.id = id;
  view.process = world.process(id);
  view.status = member.status();
  view.snapshot_index = view.status.first_index.is_zero() ? raft::Index{} : view.status.first_index - 1;
  view.entries = views_of(entries_of(member, view.status, from), view.status.hard_state.commit,
                          world.config(), std::move(before.entries), first_new);
  view.durable = member.storage().last_index();
  // The disk may still hold the entries that these have overwritten.
  for (auto entry = view.entries.rbegin(); entry != view.entries.rend(); ++entry) {
    if (entry->index > view.durable) continue;
    if (member.storage().term(entry->index).term == entry->term) break;
    view.durable = entry->index - 1;
  }
  if (const auto saved = member.storage().snapshot().snapshot) {
    view.saved_index = saved->index;
    view.saved_store =
        saved->index == before.saved_index ? std::move(before.saved_store) : store_in(*saved);
  }
  view.storage = std::move(before.storage);
  view.disk = world.disk_settings(id);
  view.stopped_by = world.stopped_by(id);
  if (const storage::MemoryDisk* disk = world.disk(id)) {
    for (const auto& [op, planned] : disk->next_faults()) view.next_faults.emplace_back(op, planned.fault);
  }
  view.sync_ends_us = world.sync_ends_us(id).value_or(0);
  view.drift_ppm = world.drift_ppm(id);
  view.pace = world.process_settings(id);
  view.backlog = world.backlog(id);
  if (!world.config().own.empty()) view.own = lab::own_in_words(world.config(), id);
  set_timer(world, view);
  if (view.process != Process::Crashed) {
    view.checks_quorum = world.config().of(id).check_quorum;
    view.store = member.store().range("", "", kKeysShown);
  }
  return view;
}

void add_links(const sim::World& world, Frame& frame) {
  for (const MemberView& from : frame.members) {
    for (const MemberView& to : frame.members) {
      if (from.id == to.id) continue;
      frame.links.push_back({world.network().link(from.id, to.id), from.id, to.id});
    }
  }
}

void add_islands(const sim::World& world, Frame& frame) {
  std::vector<raft::NodeId> left = world.members();
  while (!left.empty()) {
    std::vector<raft::NodeId> island{left.front()};
    left.erase(left.begin());
    for (std::size_t i = 0; i < island.size(); ++i) {
      for (auto it = left.begin(); it != left.end();) {
        if (both_ways(world, island[i], *it)) {
          island.push_back(*it);
          it = left.erase(it);
        } else {
          ++it;
        }
      }
    }
    std::sort(island.begin(), island.end());
    frame.islands.push_back(std::move(island));
  }
}

void add_messages(const sim::World& world, Frame& frame) {
  for (const auto& [id, flight] : world.flights()) {
    MessageView view;
    view.id = id;
    view.message = flight.message;
    view.sent_us = flight.sent_us;
    view.deliver_us = flight.deliver_us;
    const double total = std::max(1.0, static_cast<double>(flight.deliver_us - flight.sent_us));
    view.travelled = std::clamp(static_cast<double>(world.now_us() - flight.sent_us) / total, 0.0, 1.0);
    // A cut also loses messages that are already in flight.
    view.doomed = flight.fate != sim::LossReason::None ||
                  !world.network().connected(flight.message.from, flight.message.to);
    view.can_be_saved = view.doomed && flight.fate == sim::LossReason::None;
    view.link_cut = flight.fate == sim::LossReason::LinkCut;
    view.is_held = world.is_held(flight);
    view.is_delayed = flight.own_us > flight.planned_us;
    view.part = flight.part;
    view.parts = flight.parts;
    frame.messages.push_back(std::move(view));
  }
}

RequestView view_of(const sim::World& world, const sim::Request& request) {
  RequestView view;
  view.id = request.id;
  view.text = kept_without_padding(sim::describe(request));
  view.state = sim::describe(request.state);
  view.status = request.state;
  view.open = request.state == sim::RequestState::Waiting;
  if (view.open && request.attempts > 1) view.state += ", attempt " + std::to_string(request.attempts);
  if (request.state == sim::RequestState::Committed) {
    const std::string index = std::to_string(request.effect_index().value());
    if (request.is_read()) {
      view.before_first_entry = request.index.is_zero();
      view.value = request.found ? request.key() + "=" + request.value : "no " + request.key();
      view.state = sim::told(request) + ", as of " + (view.before_first_entry ? "the start" : index);
    } else if (!request.index.is_zero()) {
      view.state += " at " + index;
    }
  }
  view.node = request.at;
  view.client = request.command.client;
  view.sent_us = request.sent_us;
  view.done_us = request.done_us;
  view.attempts = request.attempts;
  view.session = !request.no_session;
  view.index = request.effect_index();
  view.read = request.is_read();
  view.has_failed = request.state == sim::RequestState::Committed && !view.read && !request.succeeded;
  view.key = base::one_line(request.key());
  if (request.kind == sim::Request::Kind::Put)
    view.written = kept_without_padding(base::one_line(request.written()));
  view.missed = missed_write(world, request);
  view.stale = !view.missed.empty();
  return view;
}

// `before`: requests in another frame of the same branch.
void add_requests(const sim::World& world, std::vector<RequestView> before, Frame& frame) {
  const sim::RequestList& all = world.requests();
  const std::size_t first = all.size() > kRequestsShown ? all.size() - kRequestsShown : 0;
  auto old = before.begin();
  for (std::size_t i = first; i < all.size(); ++i) {
    const sim::Request& request = all[i];
    while (old != before.end() && old->id < request.id) ++old;
    const bool same = old != before.end() && old->id == request.id && old->status == request.state &&
                      old->attempts == request.attempts && old->node == request.at &&
                      old->done_us == request.done_us && old->index == request.effect_index();
    frame.requests.push_back(same ? std::move(*old) : view_of(world, request));
  }
  set_points(frame.requests);
  if (first > 0) frame.requests_from_us = frame.requests.front().sent_us;
}

std::vector<std::string> written_by(const lab::Scenario& scenario) {
  std::vector<std::string> written;
  for (const lab::Action& action : scenario.actions) {
    const sim::Command& command = action.command;
    // Actions of a recorded session are in its past.
    if (!action.step &&
        (command.kind == sim::Command::Kind::Put || command.kind == sim::Command::Kind::Swap))
      written.push_back(command.key + "=" + command.value);
  }
  return written;
}

// Violations only grow on a branch, so an equal number of them means equal violations.
void add_properties(const sim::World& world, const std::vector<sim::Violation>& violations,
                    std::vector<PropertyView> before, Frame& frame) {
  frame.violations = violations.size();
  for (const sim::Violation& violation : sim::gravest_first(violations)) {
    frame.broken.push_back({sim::describe(violation.property), violation.why, violation.event,
                            violation.time_us, violation.last_us, violation.times});
  }
  if (!before.empty()) {
    frame.properties = std::move(before);
    return;
  }
  for (std::size_t i = 0; i < sim::kPropertyCount; ++i) {
    const auto property = static_cast<sim::Property>(i);
    if (world.bends_rules() && !sim::does_harm(property)) continue;  // not checked
    PropertyView view;
    view.name = sim::describe(property);
    view.says = lab::rule_of(property);
    for (const sim::Violation& violation : violations) {
      if (violation.property != property || !view.holds) continue;
      view.holds = false;
      view.why = violation.why;
      view.event = violation.event;
    }
    frame.properties.push_back(std::move(view));
  }
}

// The configuration of the leader of the highest term. Without a leader, the one of the member that has
// applied most.
raft::ConfState configuration_of(const std::vector<MemberView>& members) {
  const MemberView* best = nullptr;
  const auto leads = [](const MemberView& member) {
    return member.process != Process::Crashed && member.status.soft_state.role == raft::Role::Leader;
  };
  for (const MemberView& member : members) {
    const raft::Status& status = member.status;
    const bool better = best == nullptr || (leads(member) && !leads(*best)) ||
                        (leads(member) == leads(*best) &&
                         (leads(member) ? status.hard_state.term > best->status.hard_state.term
                                        : status.applied > best->status.applied));
    if (better) best = &member;
  }
  return best == nullptr ? raft::ConfState{} : best->status.conf_state;
}

// Usually only a few marks are new.
void take_marks(const lab::Records<lab::Mark>& all, std::vector<lab::Mark>& marks) {
  const std::size_t had = marks.size();
  const bool grown = had > 0 && had <= all.size() && marks.front().event == all.front().event &&
                     marks.back().event == all[had - 1].event && marks.back().text == all[had - 1].text;
  if (!grown) marks.clear();
  marks.insert(marks.end(), all.begin() + static_cast<std::ptrdiff_t>(marks.size()), all.end());
}

// Appends new lines to the story. Older lines never change on a branch, but the newest ones may still be merged with
// others, so those are copied again. `times` in a line says how often it happened.
void take_story(const std::vector<lab::StoryLine>& now, std::vector<lab::StoryLine>& story) {
  const std::size_t both = std::min(story.size(), now.size());
  const std::size_t settled = both - std::min(both, lab::StoryFold::kReach);
  const bool same = settled > 0 && story[settled - 1].event == now[settled - 1].event &&
                    story[settled - 1].what == kept_without_padding(now[settled - 1].what) &&
                    story.front().what == kept_without_padding(now.front().what);
  story.resize(same ? settled : 0);
  for (std::size_t i = story.size(); i < now.size(); ++i) {
    lab::StoryLine& line = story.emplace_back(now[i]);
    line.what = kept_without_padding(line.what);
    if (line.times > 1) line.why += (line.why.empty() ? "(" : " (") + lab::how_often(line) + ")";
  }
}

// Returns the empty vector, to reuse its memory.
template <class T>
std::vector<T> emptied(std::vector<T> items) {
  items.clear();
  return items;
}

}  // namespace

Standing standing_of(const raft::ConfState& configuration, raft::NodeId id) {
  const auto in = [&](const std::vector<raft::NodeId>& list) { return contains(list, id); };
  const bool joint = !configuration.voters_outgoing.empty();
  if (in(configuration.voters)) {
    return joint && !in(configuration.voters_outgoing) ? Standing::Incoming : Standing::Voter;
  }
  if (in(configuration.voters_outgoing)) return Standing::Outgoing;
  return in(configuration.learners) || in(configuration.learners_next) ? Standing::Learner
                                                                       : Standing::Outside;
}

Standing own_standing(const raft::ConfState& configuration, const MemberView& member) {
  const Standing standing = standing_of(configuration, member.id);
  return standing == Standing::Outside ? standing_of(member.status.conf_state, member.id) : standing;
}

std::uint64_t next_frame_version() {
  static std::atomic<std::uint64_t> last = 0;
  return ++last;
}

Frame build_frame(const lab::Timeline& timeline, const Looking& looking, Frame before) {
  const sim::World& world = timeline.world();
  if (before.branch != timeline.branch()) before = Frame();
  Frame frame;
  frame.version = next_frame_version();
  frame.scenario_title = timeline.scenario().title;
  frame.scenario_description = timeline.scenario().description;
  frame.cluster = before.cluster ? std::move(before.cluster)
                                 : std::make_shared<const sim::WorldConfig>(timeline.scenario().cluster);
  if (looking.settings)
    frame.running_cluster = std::make_shared<const sim::WorldConfig>(lab::settings_now(world));
  // The same pointer tells panels that nothing has changed.
  frame.cluster_now = before.cluster_now ? std::move(before.cluster_now) : frame.cluster;
  if (sim::WorldConfig now = lab::cluster_now(timeline); !lab::is_same_cluster(now, *frame.cluster_now))
    frame.cluster_now = std::make_shared<const sim::WorldConfig>(std::move(now));
  frame.actions = timeline.action_marks();
  frame.moves = timeline.moves();
  if (looking.whole_story) frame.whole_story = timeline.whole_story();
  frame.names = world.config().names;
  frame.seed = world.config().seed;
  frame.first_index = world.config().first_index();
  frame.time_us = timeline.now_us();
  frame.event = timeline.event_count();
  frame.digest = timeline.digest();
  if (looking.decision) frame.decision = last_decision(timeline, looking.sums_up_moves);
  raft::Index from = first_shown(world, looking.entry);
  if (looking.entry.is_zero() && frame.decision && !frame.decision->cells.empty())
    from = std::min(from, first_shown(world, frame.decision->cells.front().last));
  before.members.resize(world.members().size());
  raft::Index first_new = from + kEntriesShown;
  for (std::size_t i = 0; i < before.members.size(); ++i)
    frame.members.push_back(
        view_member(world, world.members()[i], from, std::move(before.members[i]), first_new));
  add_stored_logs(timeline, looking.disks, frame);
  mark_retries(timeline, first_new, frame);
  add_log_past(timeline.history(), frame);
  frame.configuration = configuration_of(frame.members);
  frame.links = emptied(std::move(before.links));
  add_links(world, frame);
  for (MemberView& member : frame.members)
    member.leads_minority = is_leader(member) && !reached_by(frame, member).decides();
  add_islands(world, frame);
  frame.messages = emptied(std::move(before.messages));
  add_messages(world, frame);
  add_requests(world, std::move(before.requests), frame);
  add_mechanisms(timeline, frame);
  if (looking.waiting) add_waiting(timeline, looking.shows_waiting, frame);
  frame.scripted = before.scripted.empty() ? written_by(timeline.scenario()) : std::move(before.scripted);
  frame.bends_rules = world.bends_rules();
  const bool has_other_checks = (before.properties.size() == sim::kPropertyCount) == frame.bends_rules;
  const std::vector<sim::Violation> violations = sim::all_violations(world);
  if (before.violations != violations.size() || has_other_checks) before.properties.clear();
  add_properties(world, violations, std::move(before.properties), frame);
  add_harm(timeline, violations, frame);
  mark_entries(world, frame.members);
  if (looking.trace) {
    frame.trace = timeline.messages(kTraced, std::move(before.trace));
    const auto work = timeline.disk_work(kDiskWork);
    frame.disk_work = std::move(before.disk_work);
    frame.disk_work.assign(work.begin(), work.end());
    if (frame.trace.size() == kTraced) frame.trace_from_us = frame.trace.front().sent_us;
    if (frame.disk_work.size() == kDiskWork) frame.disk_work_from_us = frame.disk_work.front().time_us;
  }
  frame.story = std::move(before.story);
  take_story(timeline.folded_story(), frame.story);
  frame.undone = timeline.undone();
  for (lab::ActionOutcome& outcome : frame.undone) {
    const sim::Command& command = timeline.scenario().actions[outcome.action - 1].command;
    outcome.what = lab::action_in_words(command, frame.names);
    outcome.why = outcome.plain_why;
  }
  frame.next = next_in_words(world, frame);
  if (looking.ahead) frame.ahead = timeline.next();
  frame.marks = std::move(before.marks);
  take_marks(timeline.marks(), frame.marks);
  frame.leaders = std::move(before.leaders);  // for its memory
  frame.leaders = timeline.history().leaders;
  frame.branches = timeline.branches();
  frame.branch = timeline.branch();
  // The server may be added only later.
  if (looking.disk_of != raft::kNone && looking.disk_of.value() <= frame.members.size()) {
    frame.disk = look_at_disk(world, looking.disk_of, before.disk ? std::move(*before.disk) : DiskView{});
  }
  return frame;
}

}  // namespace raftarium::viz
