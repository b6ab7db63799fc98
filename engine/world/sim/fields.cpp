#include "sim/fields.h"

#include <algorithm>
#include <array>
#include <type_traits>

#include "base/check.h"
#include "kv/command.h"
#include "sim/network.h"
#include "sim/new_settings.h"
#include "sim/old_versions/frozen_texts.h"
#include "sim/placeholders.h"

namespace raftarium::sim {

namespace {

using Kind = Command::Kind;
using Type = FieldType;

constexpr std::int64_t kMillion = 1'000'000;
// The largest integer range that every JSON reader keeps exactly.
constexpr std::int64_t kExact = std::int64_t{1} << 53;

// Follows a path of members: reach<&Command::disk, &DiskSettings::full>(command).
template <auto First, auto... Rest>
constexpr auto& reach(auto& from) {
  if constexpr (sizeof...(Rest) == 0) {
    return from.*First;
  } else {
    return reach<Rest...>(from.*First);
  }
}

template <class Of, auto... Path>
std::int64_t get_at(const Of& from) {
  return static_cast<std::int64_t>(reach<Path...>(from));
}
template <class Of, auto... Path>
void set_at(Of& into, std::int64_t value) {
  auto& place = reach<Path...>(into);
  place = static_cast<std::remove_reference_t<decltype(place)>>(value);
}

template <auto... Path>
constexpr Field number_field(const char* name, const char* id, Type type, std::int64_t least,
                             std::int64_t most) {
  return {name, id, type, least, most, get_at<Command, Path...>, set_at<Command, Path...>};
}
template <auto... Path>
constexpr Field time_field(const char* name, const char* id, std::int64_t most) {
  return number_field<Path...>(name, id, Type::Time, 0, most);
}
template <auto... Path>
constexpr Field chance_field(const char* name, const char* id) {
  return number_field<Path...>(name, id, Type::Chance, 0, kMillion);
}
template <auto... Path>
constexpr Field truth_field(const char* name, const char* id) {
  return number_field<Path...>(name, id, Type::Truth, 0, 1);
}
template <auto... Path>
constexpr Field word_field(const char* name, std::span<const FieldWord> words) {
  Field field = number_field<Path...>(name, name, Type::Word, 0, 0);
  field.words = words;
  return field;
}
constexpr Field text_field(const char* name, std::int64_t least, std::int64_t most,
                           std::string Command::* place) {
  return {.name = name, .id = name, .type = Type::Text, .least = least, .most = most, .text = place};
}
constexpr Field member_field(const char* name, std::span<const FieldWord> stand_ins,
                             raft::NodeId Command::* place) {
  return {.name = name, .id = name, .type = Type::Member, .words = stand_ins, .member = place};
}

template <class Meaning>
constexpr FieldWord means(const char* name, Meaning meaning, const char* label = "") {
  return {name, static_cast<std::int64_t>(meaning), label};
}
FieldWord stands_for(const char* name, raft::NodeId node) {
  return {name, static_cast<std::int64_t>(node.value()), ""};
}

// Stand-ins.
const std::array kSomebody{stands_for("leader", kTheLeader), stands_for("follower", kAFollower)};
const std::array kCrashedOne{stands_for("crashed", kTheCrashed)};

// Words.
using storage::DiskFault;
using storage::DiskOp;
constexpr std::array kCalls{means("write", DiskOp::Write), means("sync", DiskOp::Sync),
                            means("read", DiskOp::Read)};
constexpr std::array kFaults{means("error", DiskFault::Error), means("no_space", DiskFault::NoSpace),
                             means("short_write", DiskFault::ShortWrite),
                             means("lie", DiskFault::LyingSync),
                             means("misdirected", DiskFault::Misdirected)};
constexpr std::array kUnsynced{means("lost", member::Unsynced::Lost), means("torn", member::Unsynced::Torn),
                               means("kept", member::Unsynced::Kept)};
constexpr std::array kModes{means("linearizable", member::ReadMode::Linearizable, "ReadIndex"),
                            means("lease", member::ReadMode::Lease, "lease"),
                            means("serializable", member::ReadMode::Serializable, "local (may be stale)")};
constexpr std::array kTransitions{
    means("auto", raft::ConfChangeTransition::Auto, "only if needed"),
    means("implicit", raft::ConfChangeTransition::JointImplicit, "leave automatically"),
    means("explicit", raft::ConfChangeTransition::JointExplicit, "leave on request")};

// Members and clients' requests.
const Field kNode = member_field("node", kSomebody, &Command::node);
const Field kCrashedNode = member_field("node", kCrashedOne, &Command::node);
const Field kThrough = member_field("through", kSomebody, &Command::node);
const Field kFrom = member_field("from", kSomebody, &Command::node);
const Field kTo = member_field("to", kSomebody, &Command::peer);
constexpr Field kKey = text_field("key", 1, kv::kMaxKeyBytes, &Command::key);
constexpr Field kValue = text_field("value", 0, kv::kMaxValueBytes, &Command::value);
constexpr Field kExpected = text_field("expected", 0, kv::kMaxValueBytes, &Command::expected);
constexpr Field kFence = text_field("fence", 1, kv::kMaxKeyBytes, &Command::fence);
constexpr Field kToken = [] {
  Field field = number_field<&Command::token>("token", "token", Type::Number, 0, kExact);
  field.says = [](const Command& command) { return !command.fence.empty(); };
  return field;
}();
constexpr Field kSession{"session",
                         "session",
                         Type::Truth,
                         0,
                         1,
                         [](const Command& command) -> std::int64_t { return command.no_session ? 0 : 1; },
                         [](Command& command, std::int64_t value) { command.no_session = value == 0; }};
constexpr Field kMode = word_field<&Command::mode>("mode", kModes);
constexpr Field kCount =
    number_field<&Command::load, &Load::count>("count", "count", Type::Number, 1, kMaxLoadRequests);
constexpr Field kClients =
    number_field<&Command::load, &Load::clients>("clients", "clients", Type::Number, 1, kMaxLoadClients);
constexpr Field kKeys =
    number_field<&Command::load, &Load::keys>("keys", "keys", Type::Number, 1, kMaxLoadClients);
constexpr Field kEvery = time_field<&Command::load, &Load::every_us>("every_us", "every", kMaxJumpUs);
constexpr Field kReads =
    chance_field<&Command::load, &Load::reads_per_million>("reads_per_million", "reads");
constexpr Field kValueBytes = number_field<&Command::load, &Load::value_bytes>(
    "value_bytes", "value_bytes", Type::Number, 0, kv::kMaxValueBytes);
constexpr Field kOpen = truth_field<&Command::load, &Load::open>("open", "open");

// Members and their processes.
constexpr Field kForce = truth_field<&Command::force_new_cluster>("force_new_cluster", "force_new_cluster");
constexpr Field kJoins = truth_field<&Command::joins>("joins", "joins");
constexpr Field kUnsyncedField = word_field<&Command::unsynced>("unsynced", kUnsynced);
constexpr Field kStep =
    time_field<&Command::process, &ProcessSettings::step_us>("step_us", "step", kMaxStepUs);
constexpr Field kStall =
    chance_field<&Command::process, &ProcessSettings::stall_per_million>("stall_per_million", "stall");
constexpr Field kStallTime =
    time_field<&Command::process, &ProcessSettings::stall_us>("stall_us", "stall_time", kMaxStepUs);
constexpr Field kDrift =
    number_field<&Command::drift_ppm>("drift_ppm", "drift", Type::Chance, -kMillion, kMaxDriftPpm);
constexpr Field kDelay = time_field<&Command::delay_us>("delay_us", "delay", kMaxJumpUs);

// The network.
constexpr Field kMessage = number_field<&Command::message>("message", "message", Type::Number, 0, kExact);
using raft::MessageType;
constexpr std::array kMessageTypes{means("MsgProp", MessageType::MsgProp),
                                   means("MsgApp", MessageType::MsgApp),
                                   means("MsgAppResp", MessageType::MsgAppResp),
                                   means("MsgVote", MessageType::MsgVote),
                                   means("MsgVoteResp", MessageType::MsgVoteResp),
                                   means("MsgSnap", MessageType::MsgSnap),
                                   means("MsgHeartbeat", MessageType::MsgHeartbeat),
                                   means("MsgHeartbeatResp", MessageType::MsgHeartbeatResp),
                                   means("MsgTransferLeader", MessageType::MsgTransferLeader),
                                   means("MsgTimeoutNow", MessageType::MsgTimeoutNow),
                                   means("MsgReadIndex", MessageType::MsgReadIndex),
                                   means("MsgReadIndexResp", MessageType::MsgReadIndexResp),
                                   means("MsgPreVote", MessageType::MsgPreVote),
                                   means("MsgPreVoteResp", MessageType::MsgPreVoteResp)};
constexpr Field kMessageType = word_field<&Command::message_type>("type", kMessageTypes);
constexpr Field kNth = number_field<&Command::nth>("nth", "nth", Type::Number, 1, kMaxMessagesInFlight);
constexpr Field kAtOnce = truth_field<&Command::at_once>("at_once", "at_once");
constexpr Field kRequest = number_field<&Command::request>("request", "request", Type::Number, 1, kExact);
constexpr Field kReply = number_field<&Command::reply>("reply", "reply", Type::Number, 1, kExact);
constexpr std::array kRoles{means("follower", raft::Role::Follower),
                            means("candidate", raft::Role::Candidate), means("leader", raft::Role::Leader)};
constexpr std::array kReplies{means("reject", 0), means("accept", 1)};
constexpr std::array kJudgements{means("right", Judged::Right), means("wrong", Judged::Wrong)};
template <auto Part>
constexpr Field chosen_number(const char* name, std::int64_t least) {
  return number_field<&Command::choice, Part>(name, name, Type::Number, least, kExact);
}
constexpr Field kChosenTerm = chosen_number<&Choice::term>("term", 0);
constexpr Field kChosenRole = word_field<&Command::choice, &Choice::role>("role", kRoles);
constexpr Field kChosenReply = word_field<&Command::choice, &Choice::accepts>("reply", kReplies);
constexpr Field kChosenDeletes = chosen_number<&Choice::deletes>("deletes", 0);
constexpr Field kChosenCommit = chosen_number<&Choice::commit>("commit_index", 0);
constexpr Field kChosenNext = chosen_number<&Choice::next>("next_index", 1);
constexpr Field kJudged = word_field<&Command::judged>("judged", kJudgements);
constexpr Field kGroups{
    .name = "groups", .id = "sides", .type = Type::Groups, .says = [](const Command& command) {
      return command.size == 0;
    }};
constexpr Field kSize = number_field<&Command::size>("size", "size", Type::Number, 1, kMaxMembers - 1);
constexpr Field kLatency =
    time_field<&Command::link, &LinkSettings::latency_min_us>("latency_min_us", "latency", kMaxLatencyUs);
constexpr Field kSpread =
    time_field<&Command::link, &LinkSettings::latency_mean_us>("latency_mean_us", "spread", kMaxLatencyUs);
constexpr Field kLoss =
    chance_field<&Command::link, &LinkSettings::loss_per_million>("loss_per_million", "loss");
constexpr Field kDuplicate = chance_field<&Command::link, &LinkSettings::duplicate_per_million>(
    "duplicate_per_million", "duplicate");
constexpr Field kReplay =
    chance_field<&Command::link, &LinkSettings::replay_per_million>("replay_per_million", "replay");
constexpr Field kBandwidth = number_field<&Command::link, &LinkSettings::bytes_per_second>(
    "bytes_per_second", "bandwidth", Type::Number, 0, kExact);
constexpr Field kClogged = truth_field<&Command::link, &LinkSettings::clogged>("clogged", "clogged");

// Disks.
constexpr Field kSync =
    time_field<&Command::disk, &DiskSettings::sync_min_us>("sync_min_us", "sync", kMaxSyncUs);
constexpr Field kSyncSpread =
    time_field<&Command::disk, &DiskSettings::sync_mean_us>("sync_mean_us", "spread", kMaxSyncUs);
constexpr Field kFull = truth_field<&Command::disk, &DiskSettings::full>("full", "full");
constexpr Field kLie = truth_field<&Command::disk, &DiskSettings::syncs_lie>("syncs_lie", "lie");
template <std::size_t... At>
constexpr std::array<Field, sizeof...(At)> chances_of_disks(std::index_sequence<At...> /*all*/) {
  return {chance_field<&Command::disk, kDiskChances[At].per_million>(kDiskChances[At].field,
                                                                     kDiskChances[At].id)...};
}
constexpr auto kOfDisks = chances_of_disks(std::make_index_sequence<kDiskChances.size()>());
constexpr Field kCall = word_field<&Command::disk_op>("call", kCalls);
constexpr Field kFault = word_field<&Command::disk_fault>("fault", kFaults);
constexpr Field kFile = text_field("file", 1, 64, &Command::file);
constexpr Field kOffset =
    number_field<&Command::offset>("offset", "byte", Type::Number, 0, std::int64_t{1} << 40);
constexpr Field kBit = [] {
  Field field = number_field<&Command::bit>("bit", "bit", Type::Number, 0, 7);
  field.says = [](const Command& command) { return !command.zeroed; };
  return field;
}();
constexpr Field kZeroed = truth_field<&Command::zeroed>("zeroed", "zeroed");

// Nemeses.
constexpr Field kNemesisFaults{.name = "faults", .id = "faults", .type = Type::Faults};
constexpr Field kStrikes =
    number_field<&Command::nemesis, &Nemesis::strikes>("strikes", "strikes", Type::Number, 1, kMaxStrikes);
constexpr Field kBetween = number_field<&Command::nemesis, &Nemesis::between_us>(
    "between_us", "between", Type::Time, 1'000, kMaxJumpUs);
constexpr Field kLasts = time_field<&Command::nemesis, &Nemesis::lasts_us>("lasts_us", "lasts", kMaxJumpUs);

// The configuration.
constexpr Field change(const char* name, Change::Kind kind) {
  return {.name = name, .id = name, .type = Type::Changes, .least = static_cast<std::int64_t>(kind)};
}
constexpr Field kAdd = change("add", Change::Kind::Add);
constexpr Field kAddLearners = change("add_learners", Change::Kind::AddLearner);
constexpr Field kPromote = change("promote", Change::Kind::Promote);
constexpr Field kRemove = change("remove", Change::Kind::Remove);
constexpr Field kTransition = word_field<&Command::transition>("transition", kTransitions);

std::vector<ActionField> of_disks() {
  struct Words {
    std::string label;
    std::string brief;
    std::string story;
  };
  static const auto kWords = [] {
    std::array<Words, kDiskChances.size()> words;
    for (std::size_t i = 0; i < words.size(); ++i) {
      const DiskChance& chance = kDiskChances[i];
      const std::string value = std::string("{") + chance.field + "}";
      words[i] = {static_cast<char>(chance.counted[0] - 'a' + 'A') + std::string(chance.counted + 1),
                  std::string(", ") + chance.counted + " " + value + " per million",
                  "; " + value + " of " + chance.many};
    }
    return words;
  }();
  std::vector<ActionField> fields{
      {&kNode, false}, {&kSync, false, "Minimum fsync time"}, {&kSyncSpread, false, "Mean jitter"}};
  for (std::size_t i = 0; i < kOfDisks.size(); ++i)
    fields.push_back(
        {&kOfDisks[i], false, kWords[i].label.c_str(), kWords[i].brief.c_str(), kWords[i].story.c_str()});
  fields.push_back({&kFull, false, "Disk full", ", full", "; it is full"});
  fields.push_back({&kLie, false, "fsync lies", ", syncs lie",
                    "; fsync lies: it reports success without persisting anything"});
  return fields;
}

ActionRow make_row(Kind kind) {
  constexpr bool kNeeded = true;
  constexpr bool kFree = false;
  const ActionField node{&kNode, kNeeded};
  const ActionField from{&kFrom, kNeeded};
  const ActionField to{&kTo, kNeeded};
  const ActionField through{&kThrough, kFree, "Send to", " at {through}"};
  const ActionField session{&kSession, kFree, "Client session"};
  const ActionField key{&kKey, kNeeded, "Key"};
  const ActionField value{&kValue, kNeeded, "Value"};
  const ActionField mode{&kMode, kFree, "Read mode"};
  const ActionField message{&kMessage, kFree};
  switch (kind) {
    case Kind::Put:
      return {"put",
              {key,
               value,
               {&kFence, kFree, "Fencing key", " while {fence} is of revision {token}"},
               {&kToken, kFree, "Fencing token (revision)"},
               session,
               through},
              " {key}={value}"};
    case Kind::Delete:
      return {"delete", {key, session, through}, " {key}"};
    case Kind::Read:
      return {"read", {key, mode, through}};
    case Kind::Swap:
      return {"swap",
              {key, {&kExpected, kNeeded, "Expected value"}, value, session, through},
              " {key} from {expected} to {value}"};
    case Kind::Load:
      return {"load",
              {{&kKey, kNeeded, "Key prefix"},
               {&kCount, kNeeded, "Requests"},
               {&kClients, kFree, "Clients"},
               {&kOpen, kFree, "Open loop (no waiting)"},
               {&kEvery, kFree, "Request interval"},
               {&kKeys, kFree, "Distinct keys"},
               {&kReads, kFree, "Share of reads"},
               {&kValueBytes, kFree, "Bytes per value", ", values of {value_bytes} bytes"},
               mode,
               session,
               {&kThrough, kFree, "Send to"}}};
    case Kind::Nemesis:
      return {"nemesis",
              {{&kNemesisFaults, kNeeded, ""},
               {&kStrikes, kNeeded, "Number of faults"},
               {&kBetween, kNeeded, "Mean interval"},
               {&kLasts, kFree, "Fault duration"}},
              " {faults}: {strikes} strikes, {between_us} us apart on average, undone after {lasts_us} us"};
    case Kind::Crash:
      return {"crash", {node, {&kUnsyncedField, kFree}}};
    case Kind::Restart:
      return {
          "restart", {{&kCrashedNode, kNeeded}, {&kForce, kFree, nullptr, " as a new cluster"}}, " {node}"};
    case Kind::Wipe:
      return {"wipe",
              {{&kCrashedNode, kNeeded},
               {&kJoins, kFree, "Join as a new server", ", to join",
                ". It waits to be added, and starts no election until then"}},
              " {node}",
              "{node} loses its disk.",
              "It loses its term, its vote and its log: it is a new machine under an old name."};
    case Kind::Pause:
      return {"pause",
              {node},
              " {node}",
              "{node} is paused.",
              "Its clock stops, and messages from other servers queue up."};
    case Kind::Resume:
      return {"resume", {node}, " {node}", "{node} resumes.", "It does not know how long it was paused."};
    case Kind::Isolate:
      return {"isolate",
              {node},
              " {node}",
              "{node} is isolated from all other servers.",
              "Messages are lost in both directions."};
    case Kind::Timeout:
      return {"timeout", {node}, " {node}", "{node} is forced to time out."};
    case Kind::Snapshot:
      return {"snapshot", {node}, " {node}", "{node} is told to take a snapshot."};
    case Kind::Cut:
      return {"cut", {from, to}, " {from}->{to}"};
    case Kind::Heal:
      return {"heal", {from, to}, " {from}->{to}", "The link {from}→{to} is up again."};
    case Kind::Transfer:
      return {"transfer",
              {from, {&kTo, kNeeded, "New leader"}},
              " {from} to {to}",
              "{from} is told to transfer leadership to {to}."};
    case Kind::Partition:
      return {"partition", {{&kGroups, kFree, "Groups"}, {&kSize, kFree, "Servers to cut off"}}};
    case Kind::HealAll:
      return {"heal_all", {}, "", "The network is healthy again.", "No link is cut any more."};
    case Kind::SetLink:
      return {"set_link",
              {{&kLatency, kFree, "Minimum latency"},
               {&kSpread, kFree, "Mean jitter"},
               {&kLoss, kFree, "Loss"},
               {&kFrom, kFree},
               {&kTo, kFree},
               {&kDuplicate, kFree, "Duplication", ", duplicates {duplicate_per_million} per million",
                ". {duplicate_per_million} of the messages arrive twice"},
               {&kReplay, kFree, "Replay", ", replays {replay_per_million} per million",
                ". With {replay_per_million} of the messages, an older one is delivered again"},
               {&kClogged, kFree, "Hold messages", ", clogged", ". It holds messages until it is healed"},
               {&kBandwidth, kFree, "Bytes/s (0: unlimited)", ", {bytes_per_second} bytes a second",
                ". It carries {bytes_per_second} bytes a second, so messages queue up"}}};
    case Kind::Drop:
      return {"drop",
              {message,
               {&kRequest, kFree},
               {&kReply, kFree},
               {&kFrom, kFree},
               {&kTo, kFree},
               {&kMessageType, kFree},
               {&kNth, kFree}}};
    case Kind::DropAll:
      return {"drop_all", {}, "", "All messages in flight are lost.", "They were dropped on purpose."};
    case Kind::Heartbeat:
      return {"heartbeat", {node}, " {node}", "{node} is told to send its heartbeats now."};
    case Kind::CheckQuorum:
      return {"check_quorum", {node}, " {node}", "{node} is told to check its quorum now."};
    case Kind::FinishSync:
      return {"finish_sync", {node}, " {node}", "{node}'s disk finishes its sync."};
    case Kind::Retry:
      return {"retry", {{&kRequest, kNeeded}}, " request {request}"};
    case Kind::AbortTransfer:
      return {"abort_transfer", {node}, " {node}", "{node} is told to give up its transfer now."};
    case Kind::Operate:
      return {"operate", {}};
    case Kind::Duplicate:
      return {"duplicate", {message}, " message {message}"};
    case Kind::Deliver:
      return {"deliver",
              {message,
               {&kAtOnce, kFree},
               {&kRequest, kFree},
               {&kReply, kFree},
               {&kFrom, kFree},
               {&kTo, kFree},
               {&kMessageType, kFree},
               {&kNth, kFree}}};
    case Kind::Delay:
      return {"delay", {{&kDelay, kNeeded, "Delay"}, message}, " message {message} by {delay_us} us"};
    case Kind::Drift:
      return {"drift", {node, {&kDrift, kNeeded, "Clock drift"}}, " {node} {drift_ppm} ppm"};
    case Kind::Jump:
      return {"jump",
              {node, {&kDelay, kNeeded, "Jump forward by"}},
              " {node} by {delay_us} us",
              "{node}'s clock jumps ahead by {delay_us}."};
    case Kind::SetDisk:
      return {"set_disk", of_disks(), " {node} sync {sync_min_us}+{sync_mean_us} us"};
    case Kind::FailDisk:
      return {"fail_disk", {node, {&kCall, kNeeded}, {&kFault, kNeeded}}};
    case Kind::TearWrite:
      return {"tear_write",
              {node},
              " {node}",
              "{node} will lose power during its next sync of entries.",
              "Only a part of the last record in that sync will reach its disk."};
    case Kind::Damage:
      return {"damage",
              {node,
               {&kFile, kNeeded, "File"},
               {&kOffset, kNeeded, "Byte offset"},
               {&kBit, kFree, "Bit to flip", " bit {bit}"},
               {&kZeroed, kFree, "Zero the whole sector", ", its sector"}},
              " {node} {file} byte {offset}"};
    case Kind::Reconfigure:
      return {"reconfigure",
              {{&kAdd, kFree, ""},  // the form asks for each member separately
               {&kAddLearners, kFree},
               {&kPromote, kFree},
               {&kRemove, kFree},
               {&kTransition, kFree, "Joint consensus"},
               {&kThrough, kFree, "Send to", " through {through}"}}};
    case Kind::LeaveJoint:
      return {"leave_joint",
              {{&kThrough, kFree, "Send to", " {through}"}},
              "",
              "{through} is told to leave the joint configuration."};
    case Kind::SetProcess:
      return {
          "set_process",
          {{&kNode, kFree},
           {&kStep, kFree, "Time per step", nullptr,
            ". It needs {step_us} for each message, tick, request and completed sync, and handles one at a time"},
           {&kStall, kFree, "Stall probability",
            ", stalls of {stall_us} us {stall_per_million} per million",
            ". In {stall_per_million} of its steps it stalls for {stall_us}"},
           {&kStallTime, kFree, "Stall duration"}},
          " {node} step {step_us} us"};
    case Kind::AddServer:
      return {"add_server", {}};
    case Kind::RemoveServer:
      return {"remove_server", {{&kNode, kFree}}};
    case Kind::Configure: {
      ActionRow row{"configure", {{&kNode, kFree}}};
      for (const Field& field : new_setting_fields()) row.fields.push_back({&field, kFree});
      return row;
    }
    case Kind::Decide:
      return {"decide",
              {message,
               {&kChosenTerm, kFree, nullptr, ", term {term}", "; term {term}"},
               {&kChosenRole, kFree, nullptr, ", {role}", "; {role}"},
               {&kChosenReply, kFree, nullptr, ", {reply}", "; {reply}"},
               {&kChosenDeletes, kFree, nullptr, ", deletes {deletes}",
                "; number of entries to delete: {deletes}"},
               {&kChosenCommit, kFree, nullptr, ", commit {commit_index}", "; commitIndex {commit_index}"},
               {&kChosenNext, kFree, nullptr, ", next {next_index}", "; nextIndex {next_index}"},
               {&kJudged, kFree, nullptr, ", {judged}"}},
              " message {message}"};
  }
  return {};
}

const Field& field_named(Kind kind, std::string_view name) {
  const auto& fields = fields_of(kind);
  const auto has =
      std::ranges::find_if(fields, [&](const ActionField& field) { return field.field->name == name; });
  CHECK(has != fields.end(), "the words of ", describe(kind), " speak of a field ", name,
        ", which it lacks");
  return *has->field;
}

}  // namespace

bool Field::is_said(const Command& command) const {
  static const Command kNothing;
  if (says != nullptr) return says(command);
  if (get != nullptr) return get(command) != get(kNothing);
  if (text != nullptr) return !(command.*text).empty();
  if (member != nullptr) return command.*member != raft::kNone;
  return true;
}

const ActionRow& row_of(Kind kind) {
  static const auto kAll = [] {
    std::array<ActionRow, kCommandKinds> all;
    for (std::size_t i = 0; i < all.size(); ++i) all[i] = make_row(static_cast<Kind>(i));
    return all;
  }();
  return kAll.at(static_cast<std::size_t>(kind));
}

std::string value_of(const Field& field, const Command& command) {
  if (field.text != nullptr) return command.*field.text;
  if (field.member != nullptr) {
    const raft::NodeId node = command.*field.member;
    return node == raft::kNone ? "all" : name(node);
  }
  if (field.type == Type::Faults) {
    std::string faults;
    for (const NemesisFault fault : command.nemesis.faults)
      faults += (faults.empty() ? "" : ", ") + std::string(describe(fault));
    return faults;
  }
  const std::int64_t value = field.get(command);
  for (const FieldWord& word : field.words) {
    if (word.meaning == value) return word.name;
  }
  return std::to_string(value);
}

std::string in_words(std::string_view words, const Command& command, ValueText value, const Names& names) {
  return fill_placeholders(words, [&](std::string_view name) {
    const Field& field = field_named(command.kind, name);
    const bool is_member = field.member != nullptr && command.*field.member != raft::kNone;
    return is_member ? names.of(command.*field.member) : value(field, command);
  });
}

std::string with_fields(std::string sentence, const Command& command, ValueText value, const Names& names) {
  std::string more;
  for (const bool by_chance : {false, true}) {
    for (const ActionField& has : fields_of(command.kind)) {
      if (has.story == nullptr || (has.field->type == Type::Chance) != by_chance) continue;
      if (has.field->is_said(command)) more += in_words(has.story, command, value, names);
    }
  }
  if (more.empty()) return sentence;
  if (sentence.empty()) return more.substr(2) + ".";  // there is no sentence to append to
  sentence.pop_back();
  return sentence + more + ".";
}

base::Status check_fields(const Command& command, const Wording& wording) {
  for (const ActionField& has : fields_of(command.kind)) {
    const Field& field = *has.field;
    if (field.get == nullptr || field.type == Type::Word || !(has.required || field.is_said(command)))
      continue;
    const std::int64_t value = field.get(command);
    if (value >= field.least && value <= field.most) continue;
    return base::Error{wording.say(frozen::kOutOfRange, "{0}: expected {1} to {2}, got {3}", field.name,
                                   field.least, field.most, value)};
  }
  return {};
}

namespace {

using Config = WorldConfig;

template <auto Place>
constexpr Setting setting(const char* name, std::int64_t least, std::int64_t most, bool of_member = false) {
  constexpr bool kIsTruth =
      std::is_same_v<std::remove_cvref_t<decltype(std::declval<Config>().*Place)>, bool>;
  return {name,
          kIsTruth ? Type::Truth : Type::Number,
          least,
          most,
          get_at<Config, Place>,
          set_at<Config, Place>,
          of_member};
}

constexpr std::int64_t kGiga = 1 << 30;
constexpr std::int64_t kDayUs = 86'400 * kMillion;
constexpr bool kOwn = true;  // can be set for a single member

constexpr std::array kStorages{means("async", false), means("blocking", true)};
constexpr Setting word_setting(Setting setting, std::span<const FieldWord> words) {
  setting.type = Type::Word;
  setting.words = words;
  return setting;
}

constexpr std::array kDialects{means("paper", BaseDialect::Paper), means("etcd", BaseDialect::Etcd)};
constexpr Setting dialect_setting() {
  Setting row = word_setting(setting<&Config::base_dialect>(kDialectField, 0, 1), kDialects);
  row.set = [](Config& config, std::int64_t value) {
    use_dialect(static_cast<BaseDialect>(value), config);
  };
  return row;
}

template <std::size_t At>
constexpr Setting option_setting() {
  constexpr auto kOption = static_cast<raft::DialectOption>(At);
  return {raft::row_of(kOption).name,
          Type::Truth,
          0,
          1,
          [](const Config& config) -> std::int64_t { return config.uses(kOption) ? 1 : 0; },
          [](Config& config, std::int64_t on) { config.dialect = config.dialect.with(kOption, on != 0); }};
}

// The dialect comes before all that it sets, so that a file's other settings win.
constexpr std::array kPlainSettings{
    setting<&Config::members>("members", 1, kMaxMembers),
    dialect_setting(),
    setting<&Config::pre_vote>("pre_vote", 0, 1, kOwn),
    setting<&Config::check_quorum>("check_quorum", 0, 1, kOwn),
    setting<&Config::lease_reads>("lease_reads", 0, 1, kOwn),
    setting<&Config::tick_us>("tick_us", kMinTickUs, kMaxTickUs, kOwn),
    setting<&Config::election_ticks>("election_ticks", 2, 10'000, kOwn),
    setting<&Config::election_max_ticks>("election_max_ticks", 0, 20'000, kOwn),
    setting<&Config::heartbeat_ticks>("heartbeat_ticks", 1, 9'999, kOwn),
    setting<&Config::latency_min_us>("latency_min_us", 0, kMaxLatencyUs),
    setting<&Config::latency_mean_us>("latency_mean_us", 0, kMaxLatencyUs),
    setting<&Config::loss_per_million>("loss_per_million", 0, kMillion),
    setting<&Config::duplicate_per_million>("duplicate_per_million", 0, kMillion),
    setting<&Config::replay_per_million>("replay_per_million", 0, kMillion),
    setting<&Config::ordered_links>("ordered_links", 0, 1),
    setting<&Config::max_messages_in_flight>("max_messages_in_flight", 1, kMaxMessagesInFlight),
    setting<&Config::request_timeout_us>("request_timeout_us", 1, kDayUs),
    setting<&Config::request_deadline_us>("request_deadline_us", 1, kDayUs),
    setting<&Config::max_size_per_msg>("max_size_per_msg", 0, kGiga, kOwn),
    setting<&Config::max_inflight_msgs>("max_inflight_msgs", 1, 4096, kOwn),
    setting<&Config::max_inflight_bytes>("max_inflight_bytes", 0, kGiga, kOwn),
    setting<&Config::max_uncommitted_size>("max_uncommitted_size", 0, kGiga, kOwn),
    setting<&Config::sync_min_us>("sync_min_us", 0, kMaxSyncUs, kOwn),
    setting<&Config::sync_mean_us>("sync_mean_us", 0, kMaxSyncUs, kOwn),
    word_setting(setting<&Config::blocking_storage>("storage", 0, 1, kOwn), kStorages),
    setting<&Config::step_us>("step_us", 0, kMaxStepUs, kOwn),
    setting<&Config::stall_per_million>("stall_per_million", 0, kMillion, kOwn),
    setting<&Config::stall_us>("stall_us", 0, kMaxStepUs, kOwn),
    setting<&Config::wal_segment_bytes>("wal_segment_bytes", 4096, 64 << 20, kOwn),
    setting<&Config::snapshot_entries>("snapshot_entries", 0, kGiga, kOwn),
    setting<&Config::snapshot_bytes>("snapshot_bytes", 0, kGiga, kOwn),
    setting<&Config::snapshot_keep_entries>("snapshot_keep_entries", 0, kGiga, kOwn),
    setting<&Config::snapshot_part_bytes>("snapshot_part_bytes", 1, kGiga),
    setting<&Config::latency_median_us>("latency_median_us", 0, kMaxTailUs),
    setting<&Config::latency_p99_us>("latency_p99_us", 0, kMaxTailUs),
    setting<&Config::sync_median_us>("sync_median_us", 0, kMaxTailUs, kOwn),
    setting<&Config::sync_p99_us>("sync_p99_us", 0, kMaxTailUs, kOwn),
    setting<&Config::apply_median_us>("apply_median_us", 0, kMaxTailUs, kOwn),
    setting<&Config::apply_p99_us>("apply_p99_us", 0, kMaxTailUs, kOwn),
    setting<&Config::priority>("priority", 0, 100, kOwn),
    setting<&Config::no_op_entry>("no_op_entry", 0, 1),
    setting<&Config::client_failover>("client_failover", 0, 1),
};

template <std::size_t... Plain, std::size_t... Option>
constexpr auto all_settings(std::index_sequence<Plain...> /*plain*/,
                            std::index_sequence<Option...> /*options*/) {
  return std::array{kPlainSettings[Plain]..., option_setting<Option>()...};
}
constexpr auto kSettings = all_settings(std::make_index_sequence<kPlainSettings.size()>(),
                                        std::make_index_sequence<raft::kDialectOptionCount>());

}  // namespace

std::span<const Setting> settings() { return kSettings; }

}  // namespace raftarium::sim
