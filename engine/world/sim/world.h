#pragma once
// World: a cluster and everything around it (network, disks, clocks, clients) as one value. It can be copied, stepped
// and thrown away. Equal worlds that get the same commands stay equal for ever.
//
// Time is virtual. step() takes the next item from a queue of what is due. Everything that happens is an Event, and
// all events together make the digest.

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/hash.h"
#include "base/result.h"
#include "raft/decision.h"
#include "sim/agenda.h"
#include "sim/checkers.h"
#include "sim/clients.h"
#include "sim/command.h"
#include "sim/event.h"
#include "sim/faults.h"
#include "sim/nemesis.h"
#include "sim/operations.h"
#include "sim/place.h"
#include "sim/replica.h"
#include "sim/scene.h"
#include "sim/spare.h"
#include "sim/traffic.h"
#include "sim/world_config.h"

namespace raftarium::sim {

// Real disks, from which members continue.
struct RealDisks {
  // Opens a member's disk each time it starts. Empty: disks are simulated.
  std::function<base::Result<std::unique_ptr<storage::Disk>>(raft::NodeId)> open{};
  // Number of this run on these disks, up to kMaxRuns. It keeps members from taking requests or reads of an earlier
  // run for new ones.
  std::uint32_t run = 0;
};
inline constexpr std::uint32_t kMaxRuns = 60'000;

// A message that was delivered by hand, and what its receiver decided.
struct Delivery {
  std::uint64_t step = 0;  // World::steps() after it
  raft::Message message;
  raft::Status before;  // of the receiver
  std::vector<raft::Decision> decisions{};
};

class World : private Scene {
 public:
  // Refuses a configuration that cannot work; the error names the field and the reason. A world on real disks cannot
  // be copied, and it refuses commands about disks.
  static base::Result<World> create(const WorldConfig& config, const RealDisks& disks = {});

  World(const World& other);
  World(World&& other) noexcept;
  World& operator=(const World& other);
  World& operator=(World&& other) noexcept;
  ~World();

  // Processes the next item that is due. events() is empty if nobody could notice it, as with most ticks. If nothing
  // is due, because no member runs, only time moves on.
  void step();
  // Processes everything due up to and including `time_us`, and moves the clock there.
  void run_until(TimeUs time_us);
  // Carries out a command now. Refuses a command that makes no sense, and then changes nothing. `action` identifies
  // the command in its event; 0: not needed.
  base::Status apply(const Command& command, std::uint32_t action = 0);
  // Carries out a command later. If it makes no sense then, an event says so. A command for a stand-in waits until
  // there is a leader.
  void schedule(TimeUs time_us, const Command& command, std::uint32_t action = 0);
  // The same at a place within that instant, or at its end if the place does not come. Commands of one instant keep
  // the order of `action`. REQUIRES: places are tracked; place.actions is 0.
  void schedule(TimeUs time_us, const Place& place, const Command& command, std::uint32_t action);
  // Returns whether `command` would be accepted now, and why not. The error's place is the key of the action.
  base::Status check(const Command& command) const;
  // Why a command that check() accepts would have no effect: its result exists already or is impossible. Empty if it
  // may have an effect. apply() reports such a command as ActRefused, except for a request through a member that is
  // down: it is sent, because the member may return before the client gives up. If a person waits for the answer,
  // call this first.
  std::string in_vain(const Command& command) const;
  // Moves the clock without processing anything. REQUIRES: nothing is due before `time_us`.
  void advance_to(TimeUs time_us);

  using Scene::config;
  using Scene::now_us;
  // "fra", or "S1" by default.
  std::string name(raft::NodeId node) const { return config_.names.of(node); }
  TimeUs next_due_us() const;
  std::uint64_t steps() const { return steps_; }      // items processed, and commands
  std::uint64_t moments() const { return moments_; }  // steps that had events
  std::uint64_t digest() const { return digest_.digest(); }
  // Events of the last step or command.
  const std::vector<Event>& events() const { return events_; }
  // What bug switches and changed rules have changed in the last step, and in the steps without events just before it.
  const std::vector<Mistake>& mistakes() const { return mistakes_; }

  const member::Member& member(raft::NodeId node) const { return replica(node).machine.member(); }
  const member::Machine& machine(raft::NodeId node) const { return replica(node).machine; }
  // Returns null for a real disk.
  const storage::MemoryDisk* disk(raft::NodeId node) const { return replica(node).machine.simulated(); }
  const DiskSettings& disk_settings(raft::NodeId node) const { return replica(node).disk; }
  // If it is set, it replaces the sync times of disk_settings().
  const Tail& sync_tail(raft::NodeId node) const { return replica(node).sync_tail; }
  // End of the current sync. Returns nullopt if no sync is under way.
  std::optional<TimeUs> sync_ends_us(raft::NodeId node) const;
  ProcessState process(raft::NodeId node) const { return replica(node).process; }
  bool tears_next_write(raft::NodeId node) const { return replica(node).tears_next_write; }
  // The disk error that made the member stop or fail to start. Empty if it is down for another reason, or runs.
  const std::string& stopped_by(raft::NodeId node) const { return replica(node).stopped_by; }
  // Time of the member's next tick, if it runs.
  TimeUs next_tick_us(raft::NodeId node) const { return replica(node).next_tick_us; }
  // With exact timers: how much later than its last tick the election timeout ends. Otherwise 0.
  TimeUs timer_lag_us(raft::NodeId node) const { return replica(node).timer_lag_us; }
  // Time between two ticks if the process has nothing else to do.
  TimeUs tick_period_us(raft::NodeId node) const;
  const ProcessSettings& process_settings(raft::NodeId node) const { return replica(node).pace; }
  // Items that have arrived and are not finished, because the process is slow or paused. Includes the current one.
  std::size_t backlog(raft::NodeId node) const {
    return replica(node).waiting.size() + replica(node).held.size();
  }
  // How much faster its clock runs than the world's.
  std::int64_t drift_ppm(raft::NodeId node) const { return replica(node).drift_ppm; }
  FaultCounts faults() const;
  const Network& network() const { return traffic_.network(); }
  const Flights& flights() const { return traffic_.flights(); }
  const MessageCounts& message_counts() const { return traffic_.counts(); }
  // Approximate memory of the messages in flight, without payloads, which are shared. A copy of this world keeps this
  // memory to itself once the messages have arrived here.
  std::size_t bytes_in_flight() const { return traffic_.bytes(); }
  const RequestList& requests() const { return clients_.requests(); }
  // The requests and replies in flight, sorted by request.
  std::vector<ClientMessage> client_messages() const;
  // True if the message has reached the end of its link, and waits there or in its receiver's queue.
  bool is_held(const Flight& flight) const {
    return has_arrived(flight) || traffic_.waits_at_clog(*this, flight);
  }
  std::size_t requests_in(RequestState state) const { return clients_.requests_in(state); }
  // See Clients::apply_queue().
  const ApplyQueue* apply_queue(raft::NodeId node) const { return clients_.apply_queue(node); }
  // In the order in which they were first seen. Use gravest_first() to show them to people.
  const std::vector<Violation>& violations() const { return checkers_.violations(); }
  // True if a rule is changed, or a person has decided in a server's place. Then only harm is a violation.
  bool bends_rules() const { return config_.changed_rules != nullptr || passive_hook_ != nullptr; }
  const Checkers& checkers() const { return checkers_; }
  // The bugs of earlier releases that this run has hit. Empty at the newest version.
  const std::vector<KnownBugHit>& known_bugs() const { return checkers_.known_bugs(); }
  // The running leader of the highest term. Returns kNone if there is none.
  raft::NodeId leader() const;
  // The server that "follower" means: see first_follower(). Before version 8, it may be outside the configuration.
  raft::NodeId follower() const;
  std::vector<raft::NodeId> members() const;
  // The configuration once all operations under way have ended.
  raft::ConfState planned_configuration() const;
  // True if a running voter of `configuration` can exchange messages with a running majority of it.
  bool has_working_majority(const raft::ConfState& configuration) const;
  bool is_operator_busy() const {
    return !operations_[kMembershipQueue].empty() || !operations_[kSettingsQueue].empty();
  }
  // "S6 to catch up". Empty if the first operation is done, or there is none.
  std::string awaited_by_operator() const;
  // The operations of numbered actions that still wait or have failed, one for each action.
  std::vector<UnfinishedOperation> unfinished_operations() const;
  // The voters whose grants for the previous term `node` has counted in its last pre-vote. Empty since version 8.
  const std::vector<raft::NodeId>& stale_pre_votes(raft::NodeId node) const {
    return replica(node).stale_pre_votes;
  }
  // True if messages pass both ways between `node` and enough running members to make a majority of each part of its
  // configuration.
  bool reaches_quorum(raft::NodeId node) const;
  // Reports every trace point of every member to `tracer`, which must outlive the world. Copies have no tracer, nor
  // do servers that are added or get new settings later.
  void set_tracer(raft::Observer* tracer);
  // Null unless the last step has delivered a message by hand to a running server, and deliveries are tracked.
  const Delivery* delivery() const {
    return delivery_ && delivery_->step == steps_ ? delivery_.get() : nullptr;
  }
  void track_deliveries(bool tracks) { tracks_deliveries_ = tracks; }
  // Turns all checks off, to measure what they cost. They cannot be turned on again.
  void stop_checking() { checking_ = false; }
  // Saves time if nobody will ask for digest(), which keeps its present value.
  void stop_digesting() { digesting_ = false; }

  // Tracking costs time in each step, so it is off at first. The functions below need it from the first step on.
  void track_places(bool tracks) { tracks_places_ = tracks; }
  const PlaceLog& places() const { return places_; }
  // Whether the next step is sure to be an event that places can follow, rather than an action or a stale item.
  bool is_event_next() const;
  // The first action with a time or a place that a command given now, at `time_us`, must precede in a file. 0: none.
  std::uint32_t first_action_due(TimeUs time_us) const;
  // The first action of each place that did not come.
  const std::vector<std::uint32_t>& displaced_actions() const { return displaced_; }

 private:
  World(const WorldConfig& config, std::vector<Replica> replicas, raft::EntryId first, std::uint32_t run);
  using Scene::replica;
  Replica& replica(raft::NodeId node) { return replicas_[node.value() - 1]; }

  // world.cpp: the queue, and members
  void begin_step() {
    if (!events_.empty()) {
      events_.clear();
      mistakes_.clear();
    }
    ++steps_;
  }
  void end_step() {
    if (checkers_.may_have_lease()) check_leases();
    if (violations_told_ < checkers_.violations().size()) tell_violations();
    if (events_.empty()) return;
    ++moments_;
    if (digesting_) digest_events();
  }
  void switch_on(Replica& replica);
  // A running machine with the settings of `node` and an empty simulated disk.
  member::Machine blank_machine(raft::NodeId node, std::uint32_t life) const;
  // Adds a server that is in no configuration.
  void grow();
  // Starts a crashed member with the settings that config() now has for it.
  base::Status take_new_settings(Replica& replica);
  void tell_violations();
  void check_leases();
  // Tells the checkers if `node` has other settings for leases than another server.
  void compare_lease_settings(raft::NodeId node);
  const storage::DurableStorage* durable_log(raft::NodeId node) const {
    return is_member(node) ? &member(node).storage() : nullptr;
  }
  void digest_events();
  // Returns false if nothing can have changed.
  bool on_tick(const Due& due);
  bool tick(Replica& replica);
  // Does everything that the member has to do now, and publishes it. `output`: what it has done already.
  void pump(Replica& replica) { pump(replica, *output_); }
  void pump(Replica& replica, member::Output& output);
  // Makes the member's output visible to the others. Leaves `output` empty.
  void publish(raft::NodeId node, member::Output& output);
  void note_mistakes(const Replica& replica, const std::vector<raft::Mistake>& mistakes);
  void step_aside(Replica& replica);
  // turns.cpp: processes that wait for their disk or their turn

  // Runs the member until it has nothing left to do or waits for its disk.
  void run(Replica& replica, member::Output& output);
  void on_sync(const Due& due);
  void sync_ended(Replica& replica);
  void finish_sync(Replica& replica);
  static void hold_until_synced(Replica& replica, std::vector<raft::Message>& messages);
  void send_unsent(Replica& replica);
  // Begins the one sync for a group of work.
  void end_group(Replica& replica);
  void use_process(Replica& replica, const ProcessSettings& settings);
  // Queues `due` until the member's process gets to it.
  void wait_turn(Replica& replica, const Due& due);
  void begin_turn(Replica& replica);
  void on_turn(const Due& due);
  void go_on(Replica& replica);
  void take_turn(Replica& replica, const Due& due);
  // Continues after a pause.
  void go_on_with_turns(Replica& replica);
  void drop_turns(Replica& replica);
  void use_disk(Replica& replica, const DiskSettings& settings);
  void choose_sync_tail(Replica& replica) const;
  void schedule_tick(Replica& replica, TimeUs wait_us);
  // Schedules the next tick after a whole period, or none if the clock stands still.
  void start_clock(Replica& replica);
  void set_drift(Replica& replica, std::int64_t drift_ppm) const;

  // place.cpp
  struct Scheduled;
  // Null unless the agenda's next item is an action at its fixed time.
  const Scheduled* next_timed_action() const;
  bool is_placed_next() const;
  void note_place(const Due& due);
  // Notes the place of the next step. If that is a placed command, carries it out and returns true.
  bool step_placed();
  bool is_idle() const { return agenda_.empty() && placed_.empty(); }

  // exact_timers.cpp
  void note_timer_start(Replica& replica);
  // Returns true if the tick that is due would end the election timeout too early, and comes again later.
  bool postpones_timeout(Replica& replica);

  // arrivals.cpp: messages and requests that reach a member
  void on_delivery(const Due& due);
  // Gives the message to the member that it has reached, or loses it if the member is down.
  void hand_over(Flights::const_iterator arrived);
  void hand_over(std::uint64_t id) { hand_over(flights().find(id)); }
  void on_ask(const Due& due);
  void take_request(Replica& replica, const Due& due);
  void on_report(const Due& due);
  void report(Replica& replica, const Due& due);
  // Replaces the sender, receiver and type of a command's message by its number, if that message is in flight.
  void number_message(Command& command) const;
  // "In flight: 2 (MsgVote from S1 to S3), …"
  std::string list_flights() const;
  base::Status check_message(const Command& command) const;
  bool waits_for_turn(const Flight& flight) const;
  bool has_arrived(const Flight& flight) const;

  // moves.cpp: commands that do the work of the network, a timer or a disk
  base::Status check_move(const Command& command) const;
  base::Status check_client_message(const Command& command) const;
  raft::NodeId receiver_of(const Command& deliver) const;
  void make_move(const Command& command);
  void deliver_at_once(const Command& command);
  void deliver_client_message(const Command& command);
  void lapse_leader_contact(Replica& replica);
  void drop_client_message(const ClientMessage& message);
  void drop_all();
  void finish_sync_early(Replica& replica);
  // Does the member's work that is due at this instant and has no cause of its own.
  void catch_up(Replica& replica);

  // choices.cpp
  base::Status check_choice(const Command& command) const;
  void note_choice(const Command& command);
  void step_as_chosen(Replica& replica, std::uint64_t id, const raft::Message& message);

  // nemesis.cpp
  base::Status check_nemesis(const Nemesis& nemesis) const;
  void begin_nemesis(const Nemesis& nemesis);
  void on_strike(std::uint64_t number);

  // operations_plan.cpp: chooses the servers of operations, and checks whether they make sense
  raft::ConfState newest_configuration() const;
  // A free server, or the one that grow() would make. Returns kNone if there is neither.
  raft::NodeId server_to_add() const;
  raft::NodeId server_to_remove(bool failed_first) const;
  // In the order in which server_to_remove() spares servers.
  enum class Health : std::uint8_t { Working, CutOffFromLeader, Paused, Down };
  Health health(raft::NodeId node) const;
  base::Status check_operation(const Command& command) const;
  base::Status check_new_settings(const Command& command) const;

  // operation_steps.cpp. The functions that return a bool take at most one step, and return true if the operation has
  // ended.
  void begin_operation(const Command& command, std::uint32_t action);
  void give_up(const OperatorTask& operation, std::string why);
  void on_operate(std::size_t queue);
  // The leader, if it would accept a change of the newest configuration now. Otherwise kNone.
  raft::NodeId ready_leader() const;
  void attempt(OperatorTask& operation, const Command& step, TransferReason reason = TransferReason::None);
  // The other voters that run and are connected to `leader`.
  std::vector<raft::NodeId> possible_heirs(raft::NodeId leader) const;
  // Returns false if no other voter could take over.
  bool hand_leadership_on(OperatorTask& operation, raft::NodeId from);
  bool go_on_adding(OperatorTask& operation);
  bool go_on_removing(OperatorTask& operation);
  bool go_on_configuring(OperatorTask& operation);
  bool is_back(OperatorTask& operation) const;
  bool stop_for_settings(OperatorTask& operation, raft::NodeId node);

  // operation_waits.cpp: says what the first operation of a queue waits for. The text is empty if it is done.
  std::string awaited_by(const OperatorTask& operation) const;
  std::string awaited_by_change(const OperatorTask& operation) const;
  std::string awaited_by_settings(OperatorTask operation) const;
  std::string awaited_leader() const;
  // ", but S2 is down and S3 is paused". Empty if all of `nodes` work.
  std::string obstacles(const std::vector<raft::NodeId>& nodes) const;
  // The same for the voters, if too few of them work for the leader to commit.
  std::string commit_obstacles(const raft::ConfState& configuration) const;

  // known_bug_hits.cpp: notices the known bugs that no safety check sees
  void note_choices(const Command& asked, const Command& resolved);
  void note_pre_vote(Replica& replica, const raft::Message& reply) const;
  void note_campaigns(Replica& replica, const std::vector<raft::Event>& events);

  // preference.cpp
  void watch_priorities(raft::NodeId node);  // from now on, if `node` has one
  void on_prefer();
  // The voter of the highest priority that could take over and has the log through `needed`, or else `leader`.
  raft::NodeId preferred_heir(raft::NodeId leader, raft::Index needed) const;

  // acts.cpp: carries out commands; act_checks.cpp: checks whether they make sense
  void on_scheduled(std::uint64_t number);
  base::Result<Command> resolve(const Command& command) const;
  base::Status check_resolved(const Command& command) const;
  void execute(const Command& asked, std::uint32_t action, TransferReason reason = TransferReason::None);
  void refuse(const Command& command, const base::Error& why, std::uint32_t action = 0,
              raft::NodeId by = raft::kNone);
  void stop(Replica& replica, member::Unsynced unsynced);
  void restart(Replica& replica, bool alone = false);
  void resume(Replica& replica);
  void wipe(Replica& replica, bool joins);
  void follow_identities(raft::NodeId applied_by, const member::Configured& configured);
  void tell_recovery(const Replica& replica);
  void make_snapshot(Replica& replica);
  static void fail_disk(Replica& replica, const Command& command);
  Command with_random_group(const Command& command);
  Command with_kept_values(const Command& command) const;
  void damage(const Command& command);
  void jump(Replica& replica, TimeUs by_us);
  base::Status check_disk(const Command& command) const;
  bool is_only_voter_at_first(raft::NodeId node) const;
  void reconfigure(Replica& replica, const Command& command);
  base::Status check_changes(const Command& command) const;
  // acts_in_vain.cpp
  std::string why_in_vain(const Command& resolved) const;
  std::string why_no_change(const Command& resolved) const;
  std::string why_same_network(const Command& resolved) const;

  Traffic traffic_;
  Clients clients_;
  struct Scheduled {
    Command command;
    std::uint32_t action = 0;
    TimeUs timed_us = -1;  // its time, if that was fixed before the first step and is still to come
  };
  std::map<std::uint64_t, Scheduled> scheduled_;
  struct Placed {
    TimeUs time_us = 0;
    Place place;
    std::uint32_t action = 0;
    std::uint64_t number = 0;  // key in scheduled_
  };
  std::vector<Placed> placed_;  // the next one is last
  std::vector<std::uint32_t> displaced_;
  PlaceLog places_;
  bool tracks_places_ = false;
  bool tracks_deliveries_ = false;
  std::shared_ptr<const Delivery> delivery_;
  // How far advance_to() has moved an idle world since its last step. Recordings count steps, so their number must
  // not depend on how often a player has stopped the clock.
  TimeUs idle_us_ = 0;
  Nemeses nemeses_;
  OperatorQueues operations_;
  std::vector<UnfinishedOperation> failed_operations_;
  raft::Index configured_at_;  // the newest membership change that any server has applied
  bool watches_priorities_ = false;
  std::optional<raft::Index> commit_at_last_prefer_;  // nullopt if no leader was ready
  std::uint64_t next_scheduled_ = 0;
  std::size_t violations_told_ = 0;
  std::vector<Mistake> mistakes_;
  std::map<std::uint64_t, Choice> choices_;             // by message in flight
  std::shared_ptr<const raft::RuleHook> passive_hook_;  // of all members, once a choice has taken effect
  base::Hasher digest_;
  bool digesting_ = true;
  Spare<member::Output> output_;  // empty between steps
};

}  // namespace raftarium::sim
