#include "simulation/library_run.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <vector>

#include "base/text.h"
#include "simulation/member_process.h"
#include "simulation/node_process.h"
#include "simulation/register.h"
#include "simulation/run.h"

namespace raftarium::simulation {

namespace {

enum class Program : std::uint8_t { Store, OwnMachine, Core, CoreWithDatabase };

struct Design {
  Program program = Program::Store;
  Settings settings;
  Setup setup;
  bool upgrades = false;  // some machines begin with OldRegister, while others already take the new command
  bool has_members() const { return program == Program::Store || program == Program::OwnMachine; }
};

Design draw_design(std::uint64_t seed) {
  Dice dice(seed, 1);
  Design design;
  design.program =
      dice.one_of({Program::Store, Program::Store, Program::Store, Program::OwnMachine, Program::OwnMachine,
                   Program::Core, Program::Core, Program::CoreWithDatabase});
  draw_options(Drawn::PerCluster, design.settings, dice);
  const auto& [config, options] = design.settings;
  const raft::ConfState& first = options.first->conf_state;
  design.setup = {.hosts = first.voters.size() + first.learners.size() + dice.one_of({0U, 1U, 1U, 2U, 3U}),
                  .first = options.first,
                  .fixes = options.fixes,
                  .election_timeout = Time{config.election_ticks} * kTick,
                  .crashes = !is_legacy(design.settings),
                  .pauses = !has_leases(config),
                  .has_one_key = design.program != Program::Store,
                  .loses_leader = dice.coin()};
  design.upgrades = design.program == Program::OwnMachine && design.setup.crashes && dice.coin();
  return design;
}

// It stops at a command that it does not know, but calls the member a few more times before it ends.
class OldProcess : public MemberProcess<OldRegister> {
 public:
  using MemberProcess::MemberProcess;
  void check_machine() const override {
    run_.referee.check_machine<Register>(host().id, member().machine(), applied());
  }

 private:
  void pump() override {
    member().pump(output_);
    if (output_.not_understood.empty()) return;
    for (std::uint32_t calls = run_.dice.below(4); calls > 0; --calls) work_before_reading_output();
    run_.referee.trace(host().id, base::text("does not know entry ", output_.not_understood[0].id.index));
    output_.not_understood.clear();
    end(run_.dice.one_of({Ending::Killed, Ending::PowerFailure}));
  }

  void work_before_reading_output() {
    if (member().wants_snapshot()) {
      const Member::SnapshotWork work = member().begin_snapshot();
      member().finish_snapshot(work, work.write(disk_), output_);
    } else if (run_.dice.coin()) {
      member().make_snapshot(output_);
    } else {
      member().pump(output_);
    }
  }
};

class LibraryRun : public Run {
 public:
  LibraryRun(std::uint64_t seed, Design design, const LibraryRunOptions& options)
      : Run(seed, design.setup), design_(std::move(design)), options_(options), machines_(hosts_.size()) {
    for (Machine& machine : machines_) machine = new_machine();
    if (!design_.settings.options.tell_entries) referee.stop_checking();
  }

 private:
  // What an operator keeps for a machine.
  struct Machine {
    Settings settings;
    std::shared_ptr<AppliedState> database{};
    std::shared_ptr<Process> outdated{};  // the last process with earlier settings
    std::optional<storage::MemoryDisk> backup{};
    bool has_old_release = false;
  };

  Machine new_machine() {
    Machine machine{design_.settings};
    draw_options(Drawn::PerStart, machine.settings, dice);
    if (design_.program == Program::CoreWithDatabase) machine.database = std::make_shared<AppliedState>();
    machine.has_old_release = design_.upgrades && dice.coin();
    return machine;
  }

  std::shared_ptr<Process> make_process(Host& host) override {
    Machine& machine = machines_.at(host.id.value() - 1);
    auto& [config, options] = machine.settings;
    if (dice.one_in(4)) {
      draw_options(Drawn::PerStart, machine.settings, dice);
      machine.outdated = host.process;
    }
    if (machine.has_old_release && host.process != nullptr && (is_calm() || dice.one_in(3))) {
      referee.trace(host.id, "is upgraded");
      machine.has_old_release = false;
      machine.outdated = host.process;
    }
    const bool restarts = host.process != machine.outdated && dice.coin();
    const Process* before = restarts ? host.process.get() : nullptr;
    config.id = host.id;
    config.bugs = options_.bugs;
    // A first start that failed may have left a log.
    storage::MemoryDisk disk = host.disk.without_faults();
    options.must_exist = host.process != nullptr || storage::DurableStorage::exists(disk).value();
    options.first_start = member::FirstStart::Found;  // a replacement joins, because it has an incarnation
    options.clock.now_us = nullptr;
    if (options.clock.tick_us > 0) options.clock.now_us = [this] { return scheduler.now(); };
    if (Referee::is_traced()) {
      std::string changed =
          base::text("starts program ", static_cast<int>(design_.program), " with other values of");
      for (const Option& option : all_options())
        changed += option.differs(machine.settings, {}) ? base::text(' ', option.name) : "";
      referee.trace(host.id, changed);
    }
    if (options_.on_start)
      options_.on_start({host.process ? host.process->state().config() : config, options});
    if (design_.program == Program::Store)
      return make_member<member::StoreMachine>(host, machine.settings, before);
    if (machine.has_old_release)
      return std::make_shared<OldProcess>(*this, host, config, options,
                                          static_cast<const OldProcess*>(before));
    if (design_.program == Program::OwnMachine)
      return make_member<Register>(host, machine.settings, before);
    return std::make_shared<NodeProcess>(*this, host, config, options, ++lives_, machine.database);
  }

  template <class M>
  std::shared_ptr<Process> make_member(Host& host, const Settings& settings, const Process* before) {
    return std::make_shared<MemberProcess<M>>(*this, host, settings.config, settings.options,
                                              static_cast<const MemberProcess<M>*>(before));
  }

  void operate() override {
    if (design_.has_members() && dice.one_in(8)) return back_up_or_restore(host(any_host()));
    if (design_.upgrades && dice.one_in(8)) return stop_for_upgrade(host(any_host()));
    const raft::Config& config = design_.settings.config;
    if (is_legacy(design_.settings) || config.disable_conf_change_validation) return;
    if (may_reuse_ids() && replace_machine(host(any_host()))) return;
    change_membership();
  }

  bool has(raft::Fix fix) const { return design_.settings.options.fixes.has(fix); }
  bool may_reuse_ids() const { return has("number_stays") && has("join_caught_up"); }

  void stop_for_upgrade(const Host& host) {
    if (host.runs() && machines_.at(host.id.value() - 1).has_old_release) host.process->end(Ending::Killed);
  }

  // A restore brings back all files but the vote file, on another host, so that this cluster stays correct.
  void back_up_or_restore(const Host& original) {
    auto& backup = machines_.at(original.id.value() - 1).backup;
    if (original.process == nullptr || !original.disk.exists(storage::kVoteFileName)) return;
    if (!backup || dice.one_in(4)) {
      backup = original.disk.without_faults();
      return;
    }
    Host& stray = add_stray(original.id, *backup);
    stray.disk.set_contents(storage::kVoteFileName, original.disk.contents(storage::kVoteFileName));
    stray.process = original.process;  // its member may restart
    const std::shared_ptr<Process> process = make_process(stray);
    stray.process = nullptr;
    base::Status status;
    process->call([&] { status = process->start(); });
    if (status && process->state().storage().report().lost_saves > 0)
      referee.fail(stray.id, "accepts a log that has lost its end");
    process->end(Ending::Killed);
  }

  // As in the guide, "Replacing a machine".
  bool replace_machine(Host& old) {
    if (old.process == nullptr || old.process->applied() == setup_.first->index || !may_switch_off(old.id))
      return false;
    const member::Configured& newest = referee.configuration();
    const Host& asked = host(dice.one_of(newest.configuration.voters));
    if (!asked.runs() || asked.process->applied() < newest.index) return false;
    old.process->end(Ending::Killed);
    empty_disk(old);
    referee.replaced(old.id);
    Machine& machine = machines_.at(old.id.value() - 1) = new_machine();
    machine.settings.config.incarnation = asked.process->state().node().incarnation_for(old.id);
    return true;
  }

  void finish() override {
    if (design_.has_members() && setup_.crashes && !setup_.loses_leader && dice.one_in(3)) {
      if (design_.program == Program::Store) return force_alone<member::StoreMachine>();
      return force_alone<Register>();
    }
    // The comments of these fixes name the deadlocks that they prevent.
    const auto may_apply_change = [](const Host& host) {
      return host.runs() && host.process->applied() < host.process->state().node().commit();
    };
    const bool has_changed = referee.configuration().index > setup_.first->index ||
                             std::ranges::any_of(hosts_, may_apply_change);
    if (has_changed && !has("see_successors_through")) return;
    const bool has_learners = has_changed || !setup_.first->conf_state.learners.empty();
    if (has_learners && !has("answer_older_leaders")) return;
    Run::finish();
  }

  // All machines but one are lost. The survivor must lead, keep what it promises to keep, and take a new member.
  template <class M>
  void force_alone() {
    Host* survivor = any_running();
    if (survivor == nullptr || survivor->process->waits_for_room() || !survivor->process->is_admitted())
      return;
    const sim::MemberState before = survivor->process->state();
    const raft::Config& config = before.config();
    const bool is_joining = has("join_caught_up") && !before.node().conf_state().has(config.id);
    raft::Index kept = survivor->process->applied();
    // Otherwise it keeps what its disk knows to be committed.
    if (config.dialect.has(raft::DialectOption::DurableCommit))
      kept = std::min(kept, before.storage().hard_state().commit);
    // The commit index on a joiner's disk may be about to catch up.
    if (is_joining && before.node().commit() == survivor->process->applied() &&
        before.node().commit() == setup_.first->index)
      kept = referee.last_committed_in(before.storage());
    const raft::EntryId last{before.storage().term(kept).term, kept};
    for (Host& host : hosts_) {
      host.is_switched_off = true;
      if (host.runs()) host.process->end(Ending::Killed);
    }
    referee.stop_checking();
    end_faults();
    scheduler.clear();
    const auto process = std::static_pointer_cast<MemberProcess<M>>(make_process(*survivor));
    base::Status status;
    process->call([&] {
      status = process->start();
      if (status) status = process->member().force_alone();
    });
    process->end(Ending::PowerFailure);
    if (!status) return referee.fail(survivor->id, "cannot be forced alone: " + status.error().message);
    survivor->is_switched_off = false;
    start(*survivor);
    if (referee.has_failed()) return;
    const sim::MemberState after = survivor->process->state();
    if (!sim::is_on_disk(after.storage(), last))
      return referee.fail(survivor->id, base::text("drops entry ", kept, " when it is forced alone"));
    referee.forced_alone(survivor->id, after.node().last_index());
    check_progress();
    if (!referee.has_failed() && may_reuse_ids()) add_new_machine(*survivor, host(any_host()));
  }

  void add_new_machine(Host& leader, Host& added) {
    if (added.id == leader.id || !leader.runs() || !has("see_successors_through")) return;
    if (design_.settings.config.disable_conf_change_validation) return;
    empty_disk(added);
    Machine& machine = machines_.at(added.id.value() - 1) = new_machine();
    machine.settings.config.incarnation = leader.process->state().node().incarnation_for(added.id);
    const raft::ConfChange change{.changes = {{raft::ConfChangeType::AddLearnerNode, added.id}}};
    leader.process->call([&] { leader.process->propose_conf_change(change); });
    if (wait_until(leader.id, "add a member",
                   [&] { return referee.configuration().configuration.has(added.id); }))
      check_progress();
  }

  Design design_;
  const LibraryRunOptions& options_;
  std::vector<Machine> machines_;
  std::uint32_t lives_ = 0;
};

}  // namespace

std::string play_library_run(std::uint64_t seed, const LibraryRunOptions& options) {
  Design design = draw_design(seed);
  LibraryRun run(seed, design, options);
  std::string failure = run.play();
  if (!failure.empty() || !design.has_members() || seed % 16 != 0) return failure;
  // The checks need the entries. So a run without them must equal the run that has passed.
  design.settings.options.tell_entries = false;
  LibraryRun twin(seed, design, options);
  failure = twin.play();
  return failure.empty() && twin.referee.digest() != run.referee.digest() ? "tell_entries changes the run"
                                                                          : failure;
}

}  // namespace raftarium::simulation
