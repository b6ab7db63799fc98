#include "simulation/cluster_run.h"

#include <algorithm>
#include <deque>
#include <memory>
#include <set>
#include <vector>

#include "base/text.h"
#include "raft/inspection.h"
#include "sim/quorum.h"
#include "simulation/cluster_process.h"
#include "simulation/machine_files.h"

namespace raftarium::simulation {

namespace {

constexpr std::size_t kSpareHosts = 2;  // for new members after forcing

Setup draw_setup(std::uint64_t seed) {
  Dice dice(seed, 1);
  raft::Snapshot first{.index = raft::Index(1), .term = raft::Term(1)};
  for (std::uint64_t id = 1, initial = dice.one_of({1U, 2U, 3U, 3U, 3U, 5U}); id <= initial; ++id)
    first.conf_state.voters.emplace_back(id);
  return {.hosts = first.conf_state.voters.size() + dice.below(3) + kSpareHosts,
          .first = std::make_shared<const raft::Snapshot>(first),
          .election_timeout = cluster::kElectionTicks * Time{kTick},
          .has_connections = true};
}

cluster::Place place_of(raft::NodeId id) { return {id.value(), base::text("host", id), {}}; }

class ClusterRun : public Run {
 public:
  ClusterRun(std::uint64_t seed, std::map<std::string, int>& seen)
      : Run(seed, draw_setup(seed)), seen_(seen), snapshot_entries_(dice.one_of({4U, 30U, 100'000U})) {
    referee.checkers.clocks_disagree();  // the core's lease may be too long, so check_lease() takes over
    plan_.cluster = 7;
    force_one_in_ = dice.one_of({0U, 0U, 0U, 4U});
    plan_.first = setup_.first->conf_state.voters.size();
    for (Host& host : hosts_) {
      const bool is_planned = host.id.value() + kSpareHosts <= hosts_.size();
      if (is_planned) plan_.members.push_back(place_of(host.id));
      host.is_switched_off = !is_planned || (!is_initial(host.id) && dice.coin());
      const Time lateness = dice.one_of({0U, 0U, dice.below(kTick / 4), dice.magnitude(2 * kTick)});
      machines_[host.id] = {.number = ++last_machine_, .lateness = lateness};
    }
  }

 private:
  // The truth about a host's folder.
  struct Machine {
    int number = 0;
    Time lateness = 0;
    cluster::Starts starts{};
    bool has_predecessor = false;
    bool has_old_plan = false;  // with the initial members and itself
    bool plan_says_begun = false;
    bool is_restored = false;
    bool has_failed_to_store = false;  // its roster, so a stated limit applies
    bool is_admitted() const { return starts.has_run(); }
  };
  struct Backup {
    raft::NodeId id;
    storage::MemoryDisk disk;
    Machine machine;
    std::uint64_t batches = 0;  // at most so many are in its log
    std::uint64_t run = 0;      // of the process that ran last
    std::uint64_t forced = 0;   // of the plan
  };

  bool is_initial(raft::NodeId id) const {
    const cluster::Place* place = plan_.find(id.value());
    return place != nullptr && place < plan_.members.data() + plan_.first;
  }
  bool is_member(raft::NodeId id) const { return referee.configuration().configuration.has(id); }
  // Whether only its removal can make this host useful again.
  bool is_lost(raft::NodeId id) {
    return machines_[id].has_predecessor && (!machines_[id].is_admitted() || host(id).disk.names().empty());
  }
  static ClusterProcess& process_of(const Host& host) {
    return static_cast<ClusterProcess&>(*host.process);
  }
  raft::NodeId any_planned() { return raft::NodeId(dice.one_of(plan_.members).id); }

  cluster::Node::Start arguments_of(raft::NodeId id, const Machine& machine) {
    cluster::Node::Start start{plan_, id.value(), machine.starts};
    start.plan.begun = machine.plan_says_begun;
    if (machine.has_old_plan)
      std::erase_if(start.plan.members, [&](const auto& place) {
        return !is_initial(raft::NodeId(place.id)) && place.id != start.id;
      });
    for (std::uint64_t* number : {&start.token, &start.run}) {
      *number = dice.next();
      *number = *number << 32U | dice.next();
    }
    start.now_us = [this] { return scheduler.now() * (cluster::kTickUs / kTick); };
    start.adjust = [this](member::Options& options) {
      options.tell_entries = true;
      options.wal.segment_bytes = 4096;
      options.snapshot.entries = snapshot_entries_;
      options.snapshot.keep_entries = 2;
    };
    machine_of_run_[start.run] = machine.number;
    return start;
  }

  std::shared_ptr<Process> make_process(Host& host) override {
    Machine& machine = machines_[host.id];
    return std::make_shared<ClusterProcess>(
        *this, host, arguments_of(host.id, machine), machine.starts, machine.lateness,
        ClusterProcess::Overseer{
            [this](ClusterProcess& process, const member::Output& output) { check(process, output); },
            [this, id = host.id] { return is_lost(id) || machines_[id].is_restored; }});
  }

  // Checks.

  void check(ClusterProcess& process, const member::Output& output) {
    const raft::NodeId id = process.host().id;
    for (const member::Configured& configured : output.configurations) {
      const auto known = configurations_.emplace(configured.index, configured.configuration).first;
      if (known->second != configured.configuration)
        referee.fail(id, base::text("disagrees about the configuration at entry ", configured.index));
    }
    // The first duty of admission.h.
    std::erase_if(holders_, [this](const auto& holder) { return !is_member(holder.first); });
    Machine& machine = machines_[id];
    const cluster::Admission& admission = process.node().admission();
    if (admission.is_admitted() && !admission.problem().empty()) machine.has_failed_to_store = true;
    if (!output.messages.empty() && machine.is_restored)
      referee.fail(id, "sends a message from a restored backup");
    if (!output.messages.empty() && is_member(id) &&
        holders_.emplace(id, machine.number).first->second != machine.number)
      referee.fail(id, base::text("sends a message without its log, as ",
                                  is_initial(id) ? "an initial" : "a later", " member"));
    const auto news = std::ranges::find_if_not(output.messages, is_keep_alive);
    if (news != output.messages.end()) check_recorded(process.host(), host(news->to));
    for (const Host& host : hosts_) check_lease(host);
  }

  static bool is_keep_alive(const raft::Message& message) {
    using Type = raft::MessageType;
    return (message.type == Type::MsgHeartbeat || message.type == Type::MsgHeartbeatResp) &&
           message.commit.is_zero() && message.context == 0;
  }

  // Knowledge travels ahead of messages. The invariant itself would break only after a long chain of faults.
  void check_recorded(const Host& sender, const Host& receiver) {
    if (machines_[receiver.id].has_failed_to_store) return;
    const cluster::Roster known = machine_file_on(receiver.disk).roster;
    const cluster::Roster told = machine_file_on(sender.disk).roster;
    // An upgraded member concludes at each start that the members of its configuration have run.
    const auto is_known = [&](raft::NodeId id) {
      return id == receiver.id || known.machines().contains(id) ||
             (!receiver.disk.exists(cluster::kMachineFileName) && has_upgraded_);
    };
    if (!is_known(sender.id) ||
        !std::ranges::all_of(told.machines(), [&](const auto& machine) { return is_known(machine.first); }))
      referee.fail(sender.id, "sends a message ahead of its roster");
  }

  // While a leader would serve a lease read, no other member can be elected.
  void check_lease(const Host& holder) {
    if (!holder.runs() || !process_of(holder).node().member().lease_holds()) return;
    const raft::RawNode& leader = holder.process->state().node();
    const auto could_vote = [&](raft::NodeId voter) {
      const Host& other = host(voter);
      return voter != holder.id && other.runs() && process_of(other).node().admission().is_active() &&
             !raft::upholds_lease(other.process->state().node(), leader);
    };
    if (sim::is_quorum(leader.conf_state(), could_vote))
      referee.fail(holder.id, "trusts its lease while a majority could vote for another member");
  }

  // The operator.

  void operate() override {
    Host& drawn = host(any_planned());
    switch (dice.below(12)) {
      case 0:
        return lose_folder(drawn);
      case 1:
        if (!is_member(drawn.id)) lose_folder(drawn);  // its id is used again
        return;
      case 2:
        return back_up(drawn);
      case 4:
      case 5:
        return start_backup();
      case 6:
        return dice.coin() ? upgrade_from_5() : upgrade_from_6(drawn);
      case 7:
        if (dice.one_in(force_one_in_)) force();
        return;
      case 3:
        drawn.is_switched_off = false;
        return start(drawn);
      default:
        using Type = raft::ConfChangeType;
        return propose(dice.one_in(4) ? any_running() : leader(),
                       dice.one_of({Type::AddNode, Type::AddNode, Type::AddLearnerNode, Type::RemoveNode,
                                    Type::RemoveNode}),
                       drawn.id);
    }
  }

  void back_up(const Host& host) {
    if (host.process == nullptr) return;
    backups_.push_back({host.id, host.disk.without_faults(), machines_[host.id],
                        host.process->state().storage().wal().last_save() + 2,  // one may be torn
                        process_of(host).arguments().run, forced_});
    backups_.back().disk.kill();
  }

  // Whether this host's disk has a report that the backup's id made later.
  bool is_witness(const Host& host, const Backup& backup) {
    const cluster::Roster roster = machine_file_on(after_power_failure(host.disk)).roster;
    const auto report = roster.machines().find(backup.id);
    if (report == roster.machines().end() || !report->second.is_admitted) return false;
    const int reporter = machine_of_run_[report->second.run];
    return reporter > backup.machine.number ||
           (reporter == backup.machine.number && report->second.batches > backup.batches);
  }

  // A backup, a replaced machine or a snapshot with memory starts beside the cluster, or in its member's place. It must
  // stay silent, and harm nobody. As a stated limit, it reaches only the members that can know better.
  void start_backup() {
    if (backups_.empty()) return;
    const Backup& backup = dice.one_of(backups_);
    if (!backup.machine.is_admitted() || plan_.find(backup.id.value()) == nullptr) return;
    const bool is_before_forcing = backup.forced != forced_;
    std::set<int> witnesses;
    for (const Host& other : hosts_) {
      if (other.id != backup.id && (is_before_forcing || is_witness(other, backup)))
        witnesses.insert(machines_[other.id].number);
    }
    if (witnesses.empty()) return;
    if (!is_calm() && host(backup.id).runs() && dice.coin()) host(backup.id).process->end(Ending::Killed);

    cluster::Node::Start start = arguments_of(backup.id, backup.machine);
    const bool has_memory = backup.run != 0 && dice.one_in(3);
    if (has_memory) start.run = backup.run;
    const std::string what = is_before_forcing ? "backup from before forcing"
                             : backup.machine.number != machines_[backup.id].number ? "replaced machine"
                             : has_memory                                           ? "reverted memory"
                                                                                    : "older backup";
    ++seen_[what];
    referee.trace(backup.id, "also starts as: " + what);
    Host& stray = add_stray(backup.id, backup.disk);
    const auto process = std::make_shared<ClusterProcess>(
        *this, stray, start, stray_starts_.emplace_back(backup.machine.starts), 0,
        ClusterProcess::Overseer{
            [this, what](ClusterProcess& sender, const member::Output& output) {
              if (!output.messages.empty()) referee.fail(sender.host().id, "sends a message as: " + what);
            },
            [] { return true; },
            [this, witnesses](raft::NodeId peer) { return witnesses.contains(machines_[peer].number); }});
    base::Status status;
    process->call([&] { status = process->start(); });
    if (!status) return process->end(Ending::Killed);
    stray.process = process;
    process->keep_time(1);
    process->after(5 * setup_.election_timeout, [&stray] { stray.process->end(Ending::Killed); });
  }

  // As if the cluster had run release 5 until now. That release protects nothing, and its members assume after the
  // upgrade that all members have started. So no folder may be lost or blank, and no change under way.
  void upgrade_from_5() {
    const auto is_settled = [this](const cluster::Place& place) {
      const Host& planned = host(raft::NodeId(place.id));
      return machines_[planned.id].is_admitted() && !is_lost(planned.id) && planned.runs() &&
             (!is_member(planned.id) || planned.process->applied() >= referee.configuration().index);
    };
    if (forced_ != 0 || !std::ranges::all_of(plan_.members, is_settled)) return;
    stop_all();
    for (Host& host : hosts_) make_release_5(host.disk);
    // That release has no way to tell a machine from its successor unless the id was added in between.
    std::erase_if(backups_, [this](const Backup& backup) {
      const Machine& now = machines_[backup.id];
      return backup.machine.number != now.number &&
             backup.machine.starts.incarnation >= now.starts.incarnation;
    });
    for (Backup& backup : backups_) {
      make_release_5(backup.disk);
      backup.run = 0;
    }
    has_upgraded_ = true;
    referee.trace(raft::kNone, "upgrades from release 5");
    ++seen_["upgrade from 5"];
  }

  void upgrade_from_6(Host& host) {
    if (forced_ != 0 || !host.runs()) return;
    host.process->end(Ending::Killed);
    make_release_6(host.disk);
    // A stated limit: that release cannot tell a folder of release 5 from its successor.
    std::erase_if(backups_, [this](const Backup& backup) {
      return has_upgraded_ && backup.machine.number != machines_[backup.id].number;
    });
    stop_strays();
    ++seen_["upgrade from 6"];
  }

  void propose(Host* at, raft::ConfChangeType type, raft::NodeId id) {
    if (at == nullptr || at->paused_until > scheduler.now()) return;
    raft::ConfChange change{.changes = {{type, id}}};
    if (type != raft::ConfChangeType::RemoveNode)
      change.context = raft::address_context({{id, place_of(id).raft}});
    Run::propose(*at->process, change);
    if (type == raft::ConfChangeType::AddNode && host(id).is_switched_off) ++seen_["add before start"];
  }

  void lose_folder(Host& lost) {
    if (lost.process == nullptr) return;
    Machine& machine = machines_[lost.id];
    Machine next{.number = ++last_machine_, .lateness = machine.lateness, .has_predecessor = true};
    next.has_old_plan = dice.coin();
    // A stated limit: if all initial members are blank, only the files beside their folders can stop them.
    const bool has_witness = std::ranges::any_of(hosts_, [&](const Host& other) {
      return other.id != lost.id && is_initial(other.id) && machines_[other.id].is_admitted() &&
             !is_lost(other.id);
    });
    if ((is_initial(lost.id) && !has_witness) || dice.one_in(8)) {
      if (!machine.is_admitted()) return;
      if (dice.coin()) next.starts = machine.starts;
      next.plan_says_begun = true;
    }
    if (!is_member(lost.id)) back_up(lost);
    ++seen_[is_member(lost.id) ? "lost folder" : "reused id"];
    replace_folder(lost, next);
  }

  void replace_folder(Host& host, const Machine& next) {
    if (host.runs()) host.process->end(Ending::Killed);
    referee.trace(host.id, "gets another folder");
    empty_disk(host);
    if (referee.is_checking()) referee.checkers.wiped(host.id, scheduler.now(), 0, {}, true, true);
    machines_[host.id] = next;
  }

  // The end.

  void finish() override {
    for (auto& [id, machine] : machines_) machine.has_old_plan = false;
    for (const cluster::Place& place : plan_.members) {
      Host& planned = host(raft::NodeId(place.id));
      planned.is_switched_off = false;
      if (planned.runs() && !machines_[planned.id].is_admitted()) planned.process->end(Ending::Killed);
    }
    end_faults();
    scheduler.run_for(20 *
                      setup_.election_timeout);  // changes that are under way may still cost the majority
    if (!is_majority_intact() || dice.one_in(5)) {
      if (!force() || !regrow()) return;
    } else if (!replace_lost_members()) {
      return;
    }
    if (dice.coin()) check_undisturbed();
    check_progress();
    if (!backups_.empty()) restore_backup(dice.one_of(backups_));
  }

  // The second duty of admission.h. Disks fill up or slow down, and machines start beside the members, in any order.
  // Nothing is written, so the members need no disk, and must keep their leader and answer reads.
  void check_undisturbed() {
    check_progress();
    scheduler.run_for(8 * setup_.election_timeout);
    if (referee.has_failed() || leader() == nullptr) return;
    const std::shared_ptr<Process> leading = leader()->process;
    const raft::Term term = leading->state().node().term();
    std::set<raft::NodeId> newcomers;
    for (int action = 0; action < 12; ++action) {
      Host& drawn = host(any_host());
      if (dice.one_in(8)) {
        min_disk_time_ = dice.below(20 * kTick);
      } else if (dice.one_in(8)) {
        start_backup();
      } else if (is_member(drawn.id)) {
        drawn.capacity = drawn.used_bytes();
      } else if (drawn.process == nullptr && !machines_[drawn.id].has_predecessor) {
        if (plan_.find(drawn.id.value()) == nullptr) plan_.members.push_back(place_of(drawn.id));
        drawn.is_switched_off = false;
        start(drawn);
        newcomers.insert(drawn.id);
      }
      scheduler.run_for(dice.magnitude(5 * kTick));
    }
    const auto keeps_leader = [&] {
      const raft::RawNode& node = leading->state().node();
      if (leading->is_alive() && node.role() == raft::Role::Leader && node.term() == term) return true;
      referee.fail(node.id(),
                   min_disk_time_ > 0 ? "stops leading on slow disks" : "stops leading on full disks");
      return false;
    };
    for (const raft::NodeId id : newcomers) {
      settle(id, "is not admitted beside slow or full disks",
             [&] { return keeps_leader() && machines_[id].is_admitted(); });
      ++seen_["newcomer beside bad disks"];
    }
    if (ask_leader(sim::Request::Kind::Read)) keeps_leader();
    min_disk_time_ = 0;
    end_faults();
  }

  // Also of the outdated configurations in which some members still are.
  bool is_majority_intact() {
    const auto is_intact = [this](const raft::ConfState& configuration, raft::Index index) {
      return sim::is_quorum(configuration, [&](raft::NodeId voter) {
        const Machine& machine = machines_[voter];
        return machine.is_admitted() && !is_lost(voter) &&
               machine.starts.incarnation <= raft::epoch_at(index);
      });
    };
    const bool has_losses =
        std::ranges::any_of(machines_, [](const auto& machine) { return machine.second.has_predecessor; });
    const member::Configured& newest = referee.configuration();
    return !has_losses || (is_intact(newest.configuration, newest.index) && leader() != nullptr) ||
           std::ranges::all_of(hosts_, [&](const Host& host) {
             if (!is_member(host.id)) return true;
             if (!host.runs() || is_lost(host.id)) return is_intact(newest.configuration, newest.index);
             return is_intact(host.process->state().node().conf_state(), host.process->applied());
           });
  }

  // Unlike wait_until(), leaves hosts outside the configuration running.
  bool settle(raft::NodeId id, const char* what, const std::function<bool()>& is_done) {
    for (int round = 0; !referee.has_failed() && !is_done(); ++round) {
      if (round == 300) referee.fail(id, what);
      scheduler.run_for(setup_.election_timeout / 2);
    }
    return !referee.has_failed();
  }

  bool change(raft::ConfChangeType type, raft::NodeId id) {
    return settle(id, "cannot be added or removed", [&] {
      if (is_member(id) == (type == raft::ConfChangeType::AddNode)) return true;
      propose(leader(), type, id);
      return false;
    });
  }

  bool admit(raft::NodeId id) {
    host(id).is_switched_off = false;
    start(host(id));
    return settle(id, "is not admitted", [&] { return machines_[id].is_admitted(); });
  }

  // As the README says: remove the member, start it in an empty folder, and add it.
  bool replace_lost_members() {
    std::vector<raft::NodeId> lost;
    for (const cluster::Place& place : plan_.members) {
      const raft::NodeId id(place.id);
      if (is_lost(id)) lost.push_back(id);
      if (!(is_lost(id) ? change(raft::ConfChangeType::RemoveNode, id) : admit(id))) return false;
    }
    if (plan_.first == 1)
      std::erase(lost, raft::NodeId(plan_.members.front().id));  // the stated limit again
    for (const raft::NodeId id : lost) {
      if (machines_[id].plan_says_begun)
        replace_folder(host(id), {.number = ++last_machine_, .has_predecessor = true});
      if (!admit(id) || !change(raft::ConfChangeType::AddNode, id)) return false;
      ++seen_["replacement"];
    }
    return true;
  }

  // Detection is promised once all others have seen the log grow, and have had two seconds to store that.
  void restore_backup(const Backup& backup) {
    const raft::NodeId id = backup.id;
    const raft::ConfState& configuration = referee.configuration().configuration;
    if (!is_member(id) || configuration.voters.size() < 2 || (is_initial(id) && plan_.first == 1)) return;
    check_progress();
    scheduler.run_for(14 * setup_.election_timeout);  // the latest timers take three times as long
    if (referee.has_failed()) return;
    referee.stop_checking();
    for (Host& other : hosts_) {
      other.is_switched_off = !is_member(other.id);
      if (other.runs() && (other.is_switched_off || dice.coin())) other.process->end(Ending::PowerFailure);
    }
    replace_folder(host(id), backup.machine);
    host(id).disk = backup.disk;
    machines_[id].is_restored = true;
    scheduler.run_for(10 * setup_.election_timeout);
    const bool takes_part = host(id).runs() && process_of(host(id)).node().admission().is_active();
    if (takes_part) referee.fail(id, "keeps running from a restored backup");
    ++seen_["restored backup"];
  }

  // All machines but one are given up. Returns whether there was one to keep.
  bool force() {
    Host* survivor = any_running();
    if (survivor == nullptr || !machines_[survivor->id].is_admitted()) return false;
    referee.stop_checking();
    for (Host& host : hosts_) host.is_switched_off = true;
    stop_all();
    survivor->capacity = raft::kNoLimit;
    survivor->disk = survivor->disk.without_faults();
    const bool as_release_5 = forced_ == 0 && dice.one_in(3);
    // A stated limit: only this release tells the folders from before forcing.
    if (as_release_5) backups_.clear();
    has_upgraded_ = has_upgraded_ || as_release_5;
    for (bool is_done = false; !is_done && !referee.has_failed();) {
      survivor->calls_to_power_failure = as_release_5 || dice.coin() ? 0 : 1 + dice.magnitude(200);
      const auto process = std::static_pointer_cast<ClusterProcess>(make_process(*survivor));
      base::Status status;
      process->call([&] { status = process->force_alone(as_release_5, as_release_5 ? 0 : ++forced_); });
      if (!status && process->is_alive())
        referee.fail(survivor->id, "cannot be forced: " + status.error().message);
      is_done = status && (as_release_5 || !dice.one_in(4));  // or it dies before it writes the plan
      process->end(Ending::PowerFailure);
    }
    survivor->calls_to_power_failure = 0;
    plan_.keep_only(survivor->id.value(), base::text("secret", ++last_machine_));
    plan_.forced = forced_;
    machines_[survivor->id].plan_says_begun = false;
    referee.trace(survivor->id, as_release_5 ? "is forced by release 5" : "is forced");
    configurations_.clear();
    holders_.clear();
    survivor->is_switched_off = false;
    start(*survivor);
    if (as_release_5 && survivor->runs()) {  // that start has left the files of the former log open
      survivor->process->end(Ending::PowerFailure);
      start(*survivor);
    }
    if (referee.has_failed()) return false;
    referee.forced_alone(survivor->id, survivor->process->state().node().commit());
    for (Host& other : hosts_) {
      if (other.id != survivor->id) replace_folder(other, {.number = ++last_machine_});
    }
    // New members get new ids or used ones.
    for (std::size_t count = 0; count < kSpareHosts; ++count) {
      const raft::NodeId id = dice.coin() ? any_host() : hosts_[hosts_.size() - 1 - count].id;
      if (plan_.find(id.value()) == nullptr) plan_.members.push_back(place_of(id));
    }
    ++seen_[is_calm() ? "forcing" : "forcing during faults"];
    return true;
  }

  bool regrow() {
    for (const cluster::Place& place : plan_.members) {
      const raft::NodeId id(place.id);
      if (dice.coin() && !admit(id)) return false;
      if (!change(raft::ConfChangeType::AddNode, id) || !admit(id)) return false;
    }
    check_progress();
    const auto voters_at = [this](const cluster::Place& place) {
      return host(raft::NodeId(place.id)).process->state().node().conf_state();
    };
    for (const cluster::Place& place : plan_.members) {
      if (!referee.has_failed() && voters_at(place) != voters_at(plan_.members.front()))
        referee.fail(raft::NodeId(place.id), "disagrees about the voters after forcing");
    }
    return !referee.has_failed();
  }

  std::map<std::string, int>& seen_;
  std::uint32_t snapshot_entries_;
  cluster::Plan plan_;
  std::map<raft::NodeId, Machine> machines_;
  int last_machine_ = 0;
  std::map<std::uint64_t, int> machine_of_run_;
  std::vector<Backup> backups_;
  std::deque<cluster::Starts> stray_starts_;
  std::uint32_t force_one_in_ = 0;
  std::uint64_t forced_ = 0;
  bool has_upgraded_ = false;            // from release 5
  std::map<raft::NodeId, int> holders_;  // the machine that has sent messages since its id was last added
  std::map<raft::Index, raft::ConfState> configurations_;
};

}  // namespace

std::string play_cluster_run(std::uint64_t seed, std::map<std::string, int>& seen) {
  return ClusterRun(seed, seen).play();
}

}  // namespace raftarium::simulation
