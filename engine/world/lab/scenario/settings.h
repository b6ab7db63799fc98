#pragma once
// Settings: a scenario's cluster as people change it, on the screen, with --set and from JavaScript. The names are
// those of a file's "cluster", and values are texts.

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "lab/scenario/scenario.h"
#include "sim/fields.h"

namespace raftarium::lab {

inline constexpr std::string_view kNetworkGroup = "Network";

struct SettingInfo {
  enum class Kind : std::uint8_t {
    Switch,     // "true" or "false"; "on" and "off" are accepted
    Count,      // "5"
    Bytes,      // "65536"; "64KiB" is accepted
    Time,       // "50ms"
    TimeRange,  // "150ms", which means once to twice that, or "150ms..155ms"
    Chance,     // per million; "1.5%" is accepted
    Word,       // one of `choices`
    Words,      // any of `choices`, separated by commas
    Servers,    // "S4,S5"
    Logs,       // "1 1 2; 1 1; 1 3"
    Sites,  // sites: "frankfurt, virginia"; client_site: "tokyo"; round_trips: "frankfurt/virginia 95ms"
    Rule,   // "votes >= 2": the expression of a changeable rule (changeable_rules.h)
  };
  std::string name{};        // "pre_vote", "election_timeout", "latency", "seed", "bugs"
  std::string_view label{};  // "PreVote"
  std::string_view group{};  // "Elections"
  std::string_view help{};   // one line
  std::string_view words{};  // other words that people search for
  Kind kind = Kind::Count;
  std::int64_t least = 0;  // of a count, size, time or chance
  std::int64_t most = 0;
  bool per_server = false;  // a single server may have its own value
  std::vector<std::string> choices{};
  const sim::Setting* field = nullptr;  // null if it is not exactly one row of sim::settings()
};
// Every setting, in the order of their groups.
const std::vector<SettingInfo>& setting_infos();
// Also finds the spellings of old files, such as "election_ticks" and "sync_min_us". Returns null if there is none.
const SettingInfo* setting_named(std::string_view name);

// A figure or a lesson may offer its reader this many settings.
inline constexpr std::size_t kMaxNamedSettings = 4;

struct SettingChange {
  std::string name;
  std::string value;
  raft::NodeId server{};  // kNone: the whole cluster, which also replaces the servers' own values
  bool of_preset = false;
  friend bool operator==(const SettingChange&, const SettingChange&) = default;
};
// Reads "pre_vote=false", or "S2.pre_vote=false" for one server of `cluster`. The name may be spelled
// "PreVote" too. The value is not checked yet.
base::Result<SettingChange> parse_setting_change(std::string_view text, const sim::WorldConfig& cluster);
// The same for one change per line. "preset=etcd" stands for the changes of that preset.
base::Result<std::vector<SettingChange>> parse_setting_changes(std::string_view lines,
                                                               const sim::WorldConfig& cluster);

// The value as a SettingChange takes it. REQUIRES for both: setting_named(name).
std::string setting_value(const sim::WorldConfig& cluster, std::string_view name, raft::NodeId server = {});
// The value for people: "on", "150–300 ms", "1.5 %", "64 KiB", "none".
std::string setting_text(const sim::WorldConfig& cluster, std::string_view name, raft::NodeId server = {});
// The cluster of a file that names no settings.
const sim::WorldConfig& default_cluster();
// The same with the paper's dialect.
const sim::WorldConfig& paper_cluster();

enum class SettingRules : std::uint8_t {
  Current,
  Former,  // as links and experiments were read up to version 7: in the given order, and a median always wins
};
struct ResolvedCluster {
  sim::WorldConfig cluster;
  std::vector<std::string> warnings{};  // side effects, such as a tail that was removed
};
// Every change of a cluster's settings goes through this function. Whatever their order, it applies three layers: the
// changes of a preset, those of the cluster, and those of single servers. A later layer replaces an earlier value of
// the same quantity (sim/quantities.h). A change that another one of its layer overrides is refused.
// The changes are checked together, so they may pass through combinations that are invalid. The error names the
// setting, and what was expected and found.
base::Result<ResolvedCluster> resolve_settings(const sim::WorldConfig& cluster,
                                               std::span<const SettingChange> changes,
                                               SettingRules rules = SettingRules::Current);
// For the changes in a link or an experiment, given their result by each of the rules. Chooses `former`, with a warning
// if that matters, for a cluster of an earlier version, and for changes that only those versions accept.
base::Result<ResolvedCluster> as_stored(base::Result<ResolvedCluster> current,
                                        base::Result<ResolvedCluster> former);
// Whether nothing is left of `earlier` after `later`, on a server that both reach. REQUIRES: both name a setting.
bool overrides(const SettingChange& later, const SettingChange& earlier);
// The changes that give the servers their own values.
std::vector<SettingChange> own_changes(const sim::WorldConfig& cluster);
// "S2.pre_vote=false", for messages.
std::string describe(const SettingChange& change, const sim::WorldConfig& cluster);

// resolve_settings() without the warnings.
base::Result<sim::WorldConfig> with_settings(const sim::WorldConfig& cluster,
                                             std::span<const SettingChange> changes);
// The same for a scenario. Actions that name a server which no longer exists get Action::skip, and lose it again when
// the server returns. Expectations and moments that name such a server are removed. The recording is removed, and its
// actions keep only their times: to keep their places too, pass script_of() it (lab/timeline/replay_settings.h).
base::Result<Scenario> with_settings(const Scenario& scenario, std::span<const SettingChange> changes);
// The same, given the resolved cluster.
Scenario with_cluster(const Scenario& scenario, sim::WorldConfig cluster);

// The timing of a real system.
struct Preset {
  const char* name;    // "etcd"
  const char* label;   // "etcd", "The paper"
  const char* note;    // its figures, and where they come from
  const char* caveat;  // for every answer that uses it; empty if there is none
  std::vector<SettingChange> changes;
};
const std::vector<Preset>& presets();
// The error lists the known ones.
base::Result<const Preset*> preset_named(std::string_view name);
// Whether applying the preset would change nothing.
bool follows(const sim::WorldConfig& cluster, const Preset& preset);
// The caveat of the preset whose timers the cluster has. Empty if there is none.
std::string preset_caveat(const sim::WorldConfig& cluster);

// A setting that is legal but unwise.
struct SettingWarning {
  std::string name;  // of the setting to show it at
  std::string text;
};
std::vector<SettingWarning> setting_warnings(const sim::WorldConfig& cluster);

struct SettingDifference {
  const SettingInfo* setting = nullptr;
  raft::NodeId server;  // kNone: of the whole cluster
  std::string a;        // as setting_text() gives it
  std::string b;
};
// Leaves out what only follows from another difference, such as the two parts of a changed latency.
std::vector<SettingDifference> setting_differences(const sim::WorldConfig& a, const sim::WorldConfig& b);
// Whether the setting is a minimum or a jitter that a median replaces, so that it should not be shown.
bool is_replaced(const SettingInfo& info, const sim::WorldConfig& cluster, raft::NodeId server = {});
// The cluster of a file that names only this one's dialect.
const sim::WorldConfig& default_of_dialect(const sim::WorldConfig& cluster);
// Whether choosing a dialect sets this setting too.
bool goes_with_dialect(const SettingInfo& info);
// "PreVote off, 7 servers": how `cluster` differs from `other`. Empty if it does not.
std::string describe_differences(const sim::WorldConfig& cluster, const sim::WorldConfig& other);
// "election timeout", but "PreVote"
std::string label_in_sentence(const SettingInfo& info);
// "PreVote off", "7 servers". REQUIRES: there is a setting of this name.
std::string setting_phrase(const sim::WorldConfig& cluster, std::string_view name,
                           raft::NodeId server = {});

}  // namespace raftarium::lab
