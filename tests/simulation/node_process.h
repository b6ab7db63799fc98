#pragma once
// NodeProcess: a program around the core alone, with either loop of the library's guide. Its writes and its state
// machine lag behind, while messages and ticks keep arriving.

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "member/requests.h"
#include "simulation/process.h"
#include "simulation/register.h"
#include "storage/durable_storage.h"

namespace raftarium::simulation {

// The state machine, and how far it has come.
struct AppliedState {
  Register machine;
  raft::Index index;
  std::vector<member::Configured> configurations;  // of the last snapshot that was loaded, and all since
};

class NodeProcess : public Process, private raft::Observer {
 public:
  // `database`: if not null, the state machine stores itself there after each entry, as in a database of its own.
  NodeProcess(Run& run, Host& host, raft::Config config, member::Options options, std::uint32_t life,
              std::shared_ptr<AppliedState> database);

  base::Status start() override;
  void tick() override;
  void receive(const raft::Message& message) override;
  member::Ticket write(const kv::Command& command) override;
  member::Ticket read(member::ReadMode mode, const kv::Range& range) override;
  raft::Refusal propose_conf_change(const raft::ConfChange& change) override;
  void report_snapshot(raft::NodeId peer, bool ok) override;
  void call_anything() override;

  sim::MemberState state() const override { return {config_, &*node_, *storage_, nullptr}; }
  raft::Index applied() const override { return applied_->index; }
  void check_machine() const override;

 private:
  // The log, with the configuration as of the applied index.
  class Log : public raft::Storage {
   public:
    explicit Log(const NodeProcess& process) : process_(process) {}
    InitialState initial_state() const override;
    raft::Index first_index() const override { return durable().first_index(); }
    raft::Index last_index() const override { return durable().last_index(); }
    TermResult term(raft::Index index) const override { return durable().term(index); }
    EntriesResult entries(raft::Index low, raft::Index high, std::uint64_t max_size) const override {
      return durable().entries(low, high, max_size);
    }
    SnapshotResult snapshot() const override { return durable().snapshot(); }

   private:
    const raft::Storage& durable() const { return *process_.storage_; }
    const NodeProcess& process_;
  };
  using Queue = std::deque<std::function<void()>>;

  void observe(const raft::Event& event) override;
  void tell_what_was_applied();
  void publish();
  void handle_ready();
  void enqueue(Queue& queue, std::function<void()> work);
  void work_on(Queue& queue);
  void save(const storage::Save& save);
  void load(const raft::Snapshot& snapshot);
  void apply(const raft::Entries& entries);
  void deliver(const raft::Responses& responses);
  void make_snapshot();

  raft::Config config_;
  member::Options options_;
  std::shared_ptr<AppliedState> applied_;
  std::optional<storage::DurableStorage> storage_;
  Log log_{*this};
  std::optional<raft::RawNode> node_;
  member::BasicRequests<Register> waiting_;
  member::Output output_;
  Queue writes_;
  Queue applies_;
  raft::Index saved_commit_;  // storage shows it only after a sync
  raft::Index restored_;      // the last snapshot that the core has accepted
  std::uint32_t max_apply_lag_;
  bool is_handling_ready_ = false;
  bool has_told_applied_ = false;
};

}  // namespace raftarium::simulation
