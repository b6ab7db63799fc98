#pragma once
// MemberProcess: a program around a BasicMember, as member/basic_member.h and the library's guide describe it.
// MemberLoop is its main loop, for any program that has a member.

#include <memory>
#include <optional>
#include <type_traits>
#include <utility>

#include "bench/heap.h"
#include "member/basic_member_inl.h"
#include "raft/inspection.h"
#include "simulation/process.h"
#include "simulation/run.h"

namespace raftarium::simulation {

// Moves everything that the checks read.
template <class M>
member::Output take_output(member::BasicOutput<M>& from) {
  if constexpr (std::is_same_v<M, member::StoreMachine>) {
    return std::exchange(from, {});
  } else {
    member::Output to;
    to.messages = std::move(from.messages);
    to.appended = std::move(from.appended);
    to.committed = std::move(from.committed);
    to.events = std::move(from.events);
    to.finished = std::move(from.finished);
    to.answers = std::move(from.answers);
    to.configurations = std::move(from.configurations);
    to.not_understood = std::move(from.not_understood);
    from.clear();
    return to;
  }
}

template <class M>
class MemberLoop : public Process {
 public:
  using Member = member::BasicMember<M>;
  using Process::Process;

  bool adds_learners_first() const override { return true; }
  raft::Refusal propose_conf_change(const raft::ConfChange& change) override {
    wake();
    return member().propose_conf_change(change);
  }
  void report_snapshot(raft::NodeId peer, bool ok) override {
    member().report_snapshot(peer, ok);
    wake();
  }

  sim::MemberState state() const override { return member(); }
  raft::Index applied() const override { return member().applied(); }
  bool waits_for_room() const override { return member().no_room().has_value(); }
  std::uint64_t memory_bytes() const override {
    std::optional<Member> copy;
    return bench::heap::bytes_requested_by([&] { copy = member(); });
  }
  void check_machine() const override {
    run_.referee.check_machine(host().id, member().machine(), applied());
  }

 protected:
  virtual Member& member() const = 0;
  virtual bool removes_files() const { return true; }
  virtual void pump() { member().pump(output_); }
  // Checks and sends what the member has done.
  virtual void publish(member::Output& output) { run_.publish(*this, output); }

  // Inputs that arrive in the meantime share one pump().
  void wake() {
    if (!std::exchange(is_awake_, true)) after(run_.thread_time(), [this] { work(); });
  }

  typename Member::Output output_;

 private:
  void work() {
    is_awake_ = false;
    pump();
    member::Output output = take_output(output_);
    publish(output);
    if (member().failure()) return give_up(*member().failure());
    if (member().wants_sync()) sync();
    if (member().wants_snapshot()) write_snapshot();
    remove_unneeded();
  }

  void sync() {
    if (run_.dice.one_in(20)) {
      member().sync_now();
      return wake();
    }
    const auto ticket = member().begin_sync();
    const auto result = std::make_shared<base::Status>();
    in_background(
        Thread::Syncs, [ticket, result](storage::Disk& disk) { *result = ticket.run(disk); },
        [this, ticket, result] {
          member().finish_sync(ticket, *result);
          wake();
        });
  }

  void write_snapshot() {
    const auto work = std::make_shared<const typename Member::SnapshotWork>(member().begin_snapshot());
    const auto written = std::make_shared<base::Result<std::uint64_t>>(0);
    in_background(
        Thread::Snapshots, [work, written](storage::Disk& disk) { *written = work->write(disk); },
        [this, work, written] {
          member().finish_snapshot(*work, *written, output_);
          wake();
        });
  }

  void remove_unneeded() {
    const storage::Needed needed = member().storage().needed();
    if (!removes_files() || needed == std::exchange(needed_, needed)) return;
    in_background(
        Thread::Snapshots,
        [needed](storage::Disk& disk) { static_cast<void>(storage::remove_unneeded(disk, needed)); }, {});
  }

  storage::Needed needed_;
  bool is_awake_ = false;
};

template <class M>
class MemberProcess : public MemberLoop<M> {
 public:
  using Member = member::BasicMember<M>;
  // `before`: if not null, a copy of its member restarts, instead of a new one starting.
  MemberProcess(Run& run, Host& host, raft::Config config, member::Options options,
                const MemberProcess* before)
      : MemberLoop<M>(run, host), config_(std::move(config)), options_(std::move(options)) {
    if (before != nullptr) member_ = std::make_unique<Member>(before->member());
  }

  base::Status start() override {
    this->wake();
    if (member_ != nullptr) {
      member_->crash();
      member_->rebind(this->disk_);
      return member_->restart();
    }
    auto started = Member::start(config_, this->disk_, options_);
    if (!started) return started.error();
    member_ = std::make_unique<Member>(std::move(*started));
    return {};
  }
  void tick() override {
    // It would otherwise owe that snapshot.
    if (!options_.snapshot.beside && !this->has_met_disk_fault() && member_->is_quiet() &&
        !raft::is_installing_snapshot(member_->node()) && this->run_.snapshot_lacks_member(this->host()))
      this->run_.referee.fail(config_.id, "is idle although its snapshot lacks a member");
    if (member_->tick()) this->wake();
  }
  void receive(const raft::Message& message) override {
    member_->step(message);
    this->wake();
  }
  member::Ticket write(const kv::Command& command) override {
    this->wake();
    return member_->submit(command);
  }
  member::Ticket read(member::ReadMode mode, const kv::Range& range) override {
    this->wake();
    return member_->read(mode, range);
  }
  void call_anything() override {
    const raft::NodeId peer = this->run_.any_host();
    switch (this->run_.dice.below(5)) {
      case 0:
        member_->transfer_leadership(peer);
        break;
      case 1:
        member_->report_unreachable(peer);
        break;
      case 2:
        member_->report_reconnected(peer);
        break;
      case 3:
        member_->make_snapshot(this->output_);
        break;
      default:
        if (may_campaign(config_, member_->node())) member_->campaign();
    }
    this->wake();
  }

  bool survives_full_disk() const override {
    return options_.wal.waits_for_room && (this->host().process != nullptr || member_ != nullptr);
  }
  bool is_admitted() const override { return member_->is_admitted(); }
  bool removes_files() const override { return options_.snapshot.beside; }
  Member& member() const override { return *member_; }

 private:
  raft::Config config_;
  member::Options options_;
  std::unique_ptr<Member> member_;
};

}  // namespace raftarium::simulation
