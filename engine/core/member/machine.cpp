#include "member/machine.h"

#include <array>
#include <utility>

#include "base/check.h"

namespace raftarium::member {

const char* describe(Unsynced unsynced) {
  static constexpr std::array kWords{"lost", "torn", "kept"};
  return kWords.at(static_cast<std::size_t>(unsynced));
}

namespace {

std::shared_ptr<const raft::Snapshot> without(const raft::Snapshot& first, raft::NodeId node) {
  raft::Snapshot snapshot = first;
  std::erase(snapshot.conf_state.voters, node);
  std::erase(snapshot.conf_state.learners, node);
  return std::make_shared<const raft::Snapshot>(std::move(snapshot));
}

// The change that undoes without().
std::optional<raft::ConfChangeSingle> place_in(const raft::ConfState& first, raft::NodeId node) {
  if (!first.has(node)) return std::nullopt;
  const bool votes = std::find(first.voters.begin(), first.voters.end(), node) != first.voters.end();
  return raft::ConfChangeSingle{
      votes ? raft::ConfChangeType::AddNode : raft::ConfChangeType::AddLearnerNode, node};
}

}  // namespace

struct SimulatorAccess {
  static base::Result<Member> start(const raft::Config& config, storage::Disk& disk, const Options& options,
                                    const MachineOptions& own,
                                    std::optional<raft::ConfChangeSingle> former_self) {
    using storage::DurableStorage;
    const auto exists = DurableStorage::exists(disk);
    if (!exists) return exists.error();
    const storage::Identity identity{options.cluster, config.id};
    const auto votes = own.has_vote_file ? DurableStorage::VoteCopy::Keep : DurableStorage::VoteCopy::None;
    auto log = *exists ? DurableStorage::open(disk, identity, options.wal,
                                              DurableStorage::LostSaves::Report, votes)
                       : DurableStorage::create(disk, identity, options.wal, options.first, votes);
    if (!log) return log.error();
    if (!*exists && !own.first_term.is_zero()) {
      const storage::Save save{{own.first_term, raft::kNone, options.first->index}, own.first_entries};
      if (auto status = log->save(save); !status) return status.error();
    }
    Member member(config, disk, std::move(*log), options);
    member.simulated_ = Member::Simulated{own.cache_from_bytes, former_self};
    member.requests_.begin_life(own.life);
    if (auto status = member.start_core(); !status) return status.error();
    return member;
  }
  static raft::Refusal time_out(Member& member) { return member.node_->time_out(); }
  static raft::Core& core(Member& member) { return member.node_->core(); }
};

base::Result<Machine> Machine::start(const raft::Config& config, const Options& options,
                                     const MachineOptions& own, const OpenDisk& open) {
  Machine machine(options, own, open);
  if (!open) machine.simulated_ = std::make_unique<storage::MemoryDisk>();
  if (auto status = machine.open_disk(); !status) return status.error();
  auto member = SimulatorAccess::start(config, machine.disk(), options, own, std::nullopt);
  if (!member) return member.error();
  machine.member_ = std::make_unique<Member>(std::move(*member));
  // Only for the first start: a wiped machine has lost these entries.
  machine.own_.first_entries.clear();
  machine.own_.first_term = raft::Term();
  return machine;
}

Machine::Machine(const Machine& other) : options_(other.options_), own_(other.own_) {
  CHECK(other.simulated_ != nullptr, "a member on a real disk cannot be copied");
  simulated_ = std::make_unique<storage::MemoryDisk>(*other.simulated_);
  member_ = std::make_unique<Member>(*other.member_);
  member_->rebind(*simulated_);
}

Machine& Machine::operator=(Machine other) noexcept {
  options_ = std::move(other.options_);
  own_ = std::move(other.own_);
  open_ = std::move(other.open_);
  simulated_ = std::move(other.simulated_);
  real_ = std::move(other.real_);
  member_ = std::move(other.member_);
  return *this;
}

base::Status Machine::open_disk() {
  if (!open_) return {};
  auto disk = open_();
  if (!disk) return disk.error();
  real_ = std::move(*disk);
  return {};
}

raft::Refusal Machine::time_out() { return SimulatorAccess::time_out(*member_); }

raft::Core& Machine::core() { return SimulatorAccess::core(*member_); }

void Machine::crash(Unsynced unsynced, base::Prng& prng) {
  member_->crash();
  if (simulated_ == nullptr) {
    real_.reset();
    return;
  }
  switch (unsynced) {
    case Unsynced::Lost:
      simulated_->crash([] { return false; });
      break;
    case Unsynced::Torn:
      simulated_->crash(prng);
      break;
    case Unsynced::Kept:
      simulated_->kill();
      break;
  }
}

base::Status Machine::restart() {
  auto status = open_disk();
  if (status) {
    member_->rebind(disk());
    status = member_->restart();
  }
  if (!status) {
    // Close all files that it had opened.
    real_.reset();
    if (simulated_ != nullptr) simulated_->kill();
  }
  return status;
}

base::Status Machine::restart_alone() {
  if (auto status = restart(); !status) return status;
  const base::Status forced = member_->force_alone();
  real_.reset();
  if (simulated_ != nullptr) simulated_->kill();
  return forced ? restart() : forced;
}

base::Status Machine::wipe(bool joins, raft::Epoch incarnation) {
  CHECK(!member_->running(), "member ", member_->id(), " runs");
  if (auto status = open_disk(); !status) return status;
  if (simulated_ != nullptr) {
    simulated_->wipe();
  } else {
    const auto names = real_->list();
    if (!names) return names.error();
    for (const std::string& name : *names) {
      if (auto status = real_->remove(name); !status) return status;
    }
    if (auto status = real_->sync_directory(); !status) return status;
  }
  Options options = options_;
  const auto former_self =
      joins && own_.recalls_former_self ? place_in(options.first->conf_state, member_->id()) : std::nullopt;
  if (joins) options.first = without(*options.first, member_->id());
  raft::Config config = member_->config();
  config.incarnation = incarnation;
  auto blank = SimulatorAccess::start(config, disk(), options, own_, former_self);
  if (!blank) return blank.error();
  *member_ = std::move(*blank);
  member_->crash();
  real_.reset();
  if (simulated_ != nullptr) simulated_->kill();
  return {};
}

}  // namespace raftarium::member
