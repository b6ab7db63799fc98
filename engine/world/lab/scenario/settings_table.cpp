// The settings in words, and the presets. A row of sim::settings() without words here still appears, under its name.

#include <algorithm>
#include <array>

#include "base/encoding.h"
#include "json/did_you_mean.h"
#include "json/field_reader.h"
#include "lab/scenario/changeable_rules.h"
#include "lab/scenario/scenario_words.h"
#include "lab/scenario/settings.h"
#include "lab/scenario/sites.h"
#include "lab/scenario/timers.h"

namespace raftarium::lab {

namespace {

using SettingKind = SettingInfo::Kind;

constexpr std::string_view kDialectGroup = "Where etcd departs from the paper";

struct SettingLabels {
  std::string_view name;
  std::string_view label;
  std::string_view help;
  std::string_view words{};
};

// A row without a name begins a group.
constexpr SettingLabels kSettingLabels[] = {
    // NOLINT(modernize-avoid-c-arrays): a new row must need no new size
    {"", "Cluster", ""},
    {sim::kDialectField, "Dialect",
     "The paper's Figure 2, or etcd's optimisations with PreVote, CheckQuorum and no-op entries. Membership changes "
     "follow etcd's rules in both.",
     "figure 2 textbook rules variant"},
    {"members", "Servers", "A cluster needs a majority of its voters to work.",
     "size members nodes replicas peers"},
    {"learners", "Learners", "Servers that begin with a copy of the log, but without a vote.",
     "nonvoters observers"},
    {"spares", "Spares", "Servers that begin outside the cluster and wait to be added.", "standby"},
    {"logs", "Initial logs", "The terms of each server's entries, with a semicolon between servers.",
     "entries"},
    {"seed", "Seed", "A different seed gives different timeouts and latencies.", "random luck"},
    {"", "Sites", ""},
    {"sites", "Sites", "The servers take these in turn: cloud regions, or names of your own.",
     "regions zones data centres wan"},
    {"round_trips", "Round trips", "Between the sites, as in a/b 20ms. Half of it is added to the latency.",
     "rtt distance"},
    {"client_site", "Client site", "The site of all clients. None: the first site.", "region"},
    {"", "Elections", ""},
    {"pre_vote", "PreVote", "A server asks whether it could win before it raises its term.",
     "pre-vote pre vote"},
    {"check_quorum", "CheckQuorum", "A leader steps down if it does not hear from a majority.",
     "check quorum sticky leader"},
    {"election_timeout", "Election timeout",
     "A follower waits this long for a leader. A single value T means a random time between T and 2T.",
     "timer failover"},
    {"heartbeat", "Heartbeat", "The time between a leader's heartbeats.", "interval keepalive"},
    {"priority", "Priority", "Leadership moves to a voter of higher priority. Set it for single servers.",
     "preferred leader"},
    {"tick", "Tick", "Timers count in steps of this length.", "clock"},
    {"", kNetworkGroup.data(), ""},
    {"latency", "Latency", "The mean time that a message takes one way.", "delay rtt round trip ping lag"},
    {"latency_min", "Minimum latency", "Every message takes at least this long.", "minimum delay"},
    {"latency_mean", "Jitter", "The mean of the random time that is added to it.", "random latency delay"},
    {"latency_median", "Median latency", "Replaces the minimum and the jitter. 0: off.", "p50"},
    {"latency_p99", "Latency p99", "One message in 100 takes longer. 0: off.", "tail percentile"},
    {"loss_per_million", "Packet loss", "The share of messages that are lost.", "drop lossy"},
    {"duplicate_per_million", "Duplicates", "The share of messages that arrive twice.", "duplication"},
    {"replay_per_million", "Replays",
     "The share of messages that cause an older one to be delivered again.", "stale"},
    {"ordered_links", "Ordered links", "Messages arrive in order, as over TCP.", "fifo reordering tcp udp"},
    {"max_messages_in_flight", "Network capacity", "Messages beyond this many in flight are lost.",
     "queue"},
    {"", "Replication", ""},
    {"max_size_per_msg", "Append size", "Maximum bytes of entries in one AppendEntries. 0: one entry.",
     "batch batching"},
    {"max_inflight_msgs", "Appends in flight", "Maximum unacknowledged AppendEntries per follower.",
     "pipeline pipelining window flow control inflight"},
    {"max_inflight_bytes", "Bytes in flight", "Maximum bytes in those messages. 0: no limit.",
     "window inflight"},
    {"max_uncommitted_size", "Uncommitted bytes", "A leader rejects writes beyond this. 0: no limit.",
     "backpressure"},
    {"no_op_entry", "No-op entry",
     "A new leader appends a no-op entry (§8). Off: only when a read needs one.", "noop blank"},
    {"", "Clients", ""},
    {"lease_reads", "Lease reads",
     "The leader serves reads from its lease, instead of using ReadIndex. Needs CheckQuorum.",
     "readindex linearizable"},
    {"request_timeout", "Retry after", "A client waits this long for a reply, then retries.",
     "request timeout"},
    {"request_deadline", "Give up after", "A client stops trying after this long.", "request deadline"},
    {"client_failover", "Avoid silent servers",
     "After two timeouts at one server, a request no longer follows redirects to it.",
     "client failover retry"},
    {"", "Disks", ""},
    {"sync_min", "Sync time", "Every sync takes at least this long.", "fsync slow disk latency"},
    {"sync_mean", "Sync jitter", "The mean of the random time that is added to it.", "fsync disk"},
    {"sync_median", "Median sync", "Replaces the sync time and the jitter. 0: off.", "fsync disk p50"},
    {"sync_p99", "Sync p99", "One sync in 100 takes longer. 0: off.", "fsync disk tail percentile"},
    {"storage", "Storage", "Blocking: a server does nothing else during a sync, as in etcd.",
     "async writes"},
    {"wal_segment_bytes", "WAL segment", "The log begins a new file at this size.", "file size"},
    {"", "Snapshots", ""},
    {"snapshot_entries", "Snapshot after entries",
     "A server takes a snapshot after this many entries. 0: never.", "compaction count threshold"},
    {"snapshot_bytes", "Snapshot after bytes", "Or after this many bytes of entries. 0: never.",
     "compaction"},
    {"snapshot_keep_entries", "Entries kept", "This many entries stay in the log behind a snapshot.",
     "trailing logs catchup"},
    {"snapshot_part_bytes", "Snapshot chunk", "A snapshot is sent in chunks of this size.",
     "part transfer"},
    {"", "Processes", ""},
    {"step_time", "Step time", "The time that a server needs for each message or tick.", "cpu slow"},
    {"stall_per_million", "Stalls", "The share of steps at which a server stalls.",
     "gc pause garbage collection"},
    {"stall", "Stall time", "The length of one stall.", "gc pause"},
    {"apply_median", "Median apply", "The time to apply one write. Replies wait for it.",
     "state machine p50"},
    {"apply_p99", "Apply p99", "One write in 100 takes longer to apply. 0: off.", "tail percentile"},
    {"", kDialectGroup, ""},  // its rows are those of raft::kDialectOptions
    {"", "Bugs", ""},
    {"bugs", "Bug switches", "Mistakes that real implementations have made. Each breaks one rule.",
     "break rule"},
};

constexpr std::int64_t kMaxSeedSetting = (std::int64_t{1} << 53) - 1;
constexpr std::int64_t kMaxTimerSettingUs = kMaxDurationUs;

// `name` is the field's own, or its spelling with a unit.
SettingInfo info_of(const sim::Setting& field, const std::string& name) {
  SettingInfo info{.name = name,
                   .least = field.least,
                   .most = field.most,
                   .per_server = field.of_member,
                   .field = &field};
  if (field.type == sim::FieldType::Truth) {
    info.kind = SettingKind::Switch;
  } else if (field.type == sim::FieldType::Word) {
    info.kind = SettingKind::Word;
    for (const sim::FieldWord& word : field.words) info.choices.emplace_back(word.name);
  } else if (name != field.name) {
    info.kind = SettingKind::Time;
  } else if (name.ends_with("_per_million")) {
    info.kind = SettingKind::Chance;
  } else if (name.ends_with("_bytes") || name.contains("_size")) {
    info.kind = SettingKind::Bytes;
  }
  return info;
}

std::vector<SettingInfo> unworded_settings() {
  std::vector<std::string> bugs;
  bugs.reserve(raft::kBugCount);
  for (std::size_t i = 0; i < raft::kBugCount; ++i)
    bugs.emplace_back(raft::describe(static_cast<raft::Bug>(i)));
  const auto timer = [](const char* name, SettingKind kind) {
    return SettingInfo{.name = name,
                       .kind = kind,
                       .least = sim::kMinTickUs,
                       .most = kMaxTimerSettingUs,
                       .per_server = true};
  };
  std::vector<SettingInfo> all{
      {.name = "learners", .kind = SettingKind::Servers},
      {.name = "spares", .kind = SettingKind::Servers},
      {.name = "logs", .kind = SettingKind::Logs},
      {.name = kSitesField, .kind = SettingKind::Sites},
      {.name = kRoundTripsField, .kind = SettingKind::Sites, .most = sim::kMaxLatencyUs},
      {.name = kClientSiteField, .kind = SettingKind::Sites},
      {.name = "seed", .most = kMaxSeedSetting},
      {.name = "latency", .kind = SettingKind::Time, .most = sim::kMaxLatencyUs},
      {.name = "bugs", .kind = SettingKind::Words, .choices = std::move(bugs)},
      timer(kElectionTimeoutField, SettingKind::TimeRange),
      timer(kHeartbeatField, SettingKind::Time)};
  for (const ChangeableRule& rule : changeable_rules())
    all.push_back({.name = rule.name, .kind = SettingKind::Rule});
  for (const sim::Setting& field : sim::settings()) {
    const std::string with_unit = name_with_unit(field.name);
    if (with_unit.empty() && is_timer_setting(field.name)) continue;
    all.push_back(info_of(field, with_unit.empty() ? field.name : with_unit));
  }
  return all;
}

std::vector<SettingInfo> worded_settings() {
  std::vector<SettingInfo> left = unworded_settings();
  std::vector<SettingInfo> all;
  std::string_view group;
  std::vector<SettingLabels> rows;
  for (const SettingLabels& row : kSettingLabels) {
    rows.push_back(row);
    if (row.label != kDialectGroup) continue;
    for (const raft::DialectRow& option : raft::kDialectOptions)
      rows.push_back({option.name, option.label, option.etcd, "dialect etcd paper optimisation"});
  }
  rows.push_back({"", "Changed rules", ""});
  static std::array<std::string, raft::kConditionCount> help_of_rules;
  for (const ChangeableRule& rule : changeable_rules()) {
    std::string& help = help_of_rules.at(static_cast<std::size_t>(rule.condition));
    help = std::string(rule.lead_in) + (rule.is_number ? " this value." : " this is true.");
    rows.push_back({rule.name, rule.label, help, "change rule what if"});
  }
  for (const SettingLabels& row : rows) {
    if (row.name.empty()) group = row.label;
    const auto found = std::ranges::find(left, row.name, &SettingInfo::name);
    if (found == left.end()) continue;
    SettingInfo& info = all.emplace_back(std::move(*found));
    left.erase(found);
    info.label = row.label;
    info.group = group;
    info.help = row.help;
    info.words = row.words;
  }
  for (SettingInfo& info : left) {
    info.label = info.field != nullptr ? info.field->name : "";
    info.group = "Other";
    all.push_back(std::move(info));
  }
  return all;
}

// The rows of sim::settings() that people otherwise write with a unit.
std::vector<SettingInfo> counted_settings() {
  std::vector<SettingInfo> all;
  for (const sim::Setting& field : sim::settings()) {
    if (name_with_unit(field.name).empty() && !is_timer_setting(field.name)) continue;
    all.push_back(info_of(field, field.name));
    all.back().label = field.name;
  }
  return all;
}

}  // namespace

const std::vector<SettingInfo>& setting_infos() {
  static const std::vector<SettingInfo> kAll = worded_settings();
  return kAll;
}

const SettingInfo* setting_named(std::string_view name) {
  static const std::vector<SettingInfo> kCounted = counted_settings();
  for (const std::vector<SettingInfo>* infos : {&setting_infos(), &kCounted}) {
    for (const SettingInfo& info : *infos) {
      if (info.name == name) return &info;
    }
  }
  return nullptr;
}

const sim::WorldConfig& default_cluster() {
  static const sim::WorldConfig kDefault{.ordered_links = true};
  return kDefault;
}

const sim::WorldConfig& paper_cluster() {
  static const sim::WorldConfig kPaper = [] {
    sim::WorldConfig cluster = default_cluster();
    use_dialect(sim::BaseDialect::Paper, cluster);
    return cluster;
  }();
  return kPaper;
}

const std::vector<Preset>& presets() {
  const auto timing = [](const char* tick, const char* heartbeat, const char* election, const char* dialect,
                         const char* storage = "async") {
    const char* extensions = std::string_view(dialect) == "etcd" ? "true" : "false";
    std::vector<SettingChange> changes{{sim::kDialectField, dialect}, {"tick", tick},
                                       {kHeartbeatField, heartbeat},  {kElectionTimeoutField, election},
                                       {"pre_vote", extensions},      {"check_quorum", extensions},
                                       {"storage", storage}};
    for (SettingChange& change : changes) change.of_preset = true;
    return changes;
  };
  static const std::vector<Preset> kAll{
      {"paper", "The paper",
       "The rules of Figure 2, with timeouts of 150–300 ms and a heartbeat of 75 ms (§9.3).", "",
       timing("5ms", "75ms", "150ms", "paper")},
      {"etcd", "etcd",
       "The defaults of etcd 3.5: a heartbeat of 100 ms, an election timeout of 1 s, and blocking storage.",
       "", timing("100ms", "100ms", "1s", "etcd", "blocking")},
      // Links and experiments store the name "tikv", so new changes here would alter their runs.
      {"tikv", "TiKV",
       "TiKV's timers (heartbeat 2 s, election timeout 10 s) with etcd's rules. To match TiKV, turn off "
       "announce_commits and forward_requests. Hibernation is not simulated.",
       "", timing("1s", "2s", "10s", "etcd")},
      {"consul", "Consul's timers",
       "Approximate, because Consul's library has other timers. With its default raft_multiplier of 5, followers wait "
       "5–10 s.",
       "These are Consul's timers with etcd's election rules. Consul's library, hashicorp/raft, has other rules, "
       "and its failovers can take much longer.",
       timing("100ms", "500ms", "5s", "etcd")},
  };
  return kAll;
}

base::Result<const Preset*> preset_named(std::string_view name) {
  json::Words known;
  for (const Preset& preset : presets()) {
    if (json::without_case(name) == preset.name || name == preset.label) return &preset;
    known.emplace_back(preset.name);
  }
  return base::Error{"preset: expected one of " + json::list(known) + ", got \"" +
                     base::printable(std::string(base::beginning(name, 40))) + '"' +
                     json::did_you_mean(name, known)};
}

}  // namespace raftarium::lab
