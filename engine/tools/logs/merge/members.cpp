#include "logs/merge/members.h"

#include <map>
#include <set>

#include "logs/lines/scan.h"
#include "logs/lines/tables.h"
#include "logs/merge/sets.h"

namespace raftarium::logs {

namespace {

using NameSet = std::set<Names::Id>;

constexpr std::string_view kLogSuffix = ".log";  // a label with it is the name of a file, from grep

bool is_uuid(const std::string& id) { return id.size() == 36 && id[8] == '-' && id[13] == '-'; }

// Whether the id was generated: "8e9e05c52164694d".
bool is_generated(const std::string& id) {
  constexpr std::size_t kFewestDigits = 12;
  return is_uuid(id) || (id.size() >= kFewestDigits && all_of(id, is_hex_digit));
}

using Folders = std::vector<std::string_view>;  // the innermost first

// Returns a file's name without the number or date that log rotation adds, and its folders.
std::pair<std::string_view, Folders> split_path(std::string_view path) {
  const std::vector<std::string_view> names = split(path, "/");
  std::string_view stem = names.back().substr(0, names.back().find('.', 1));
  const std::size_t day = stem.find("-20");
  if (day != kNone && day > 0 && day + 3 < stem.size() && is_digit(stem[day + 3]))
    stem = stem.substr(0, day);
  return {stem, {names.rbegin() + 1, names.rend()}};
}

// Whether one of these folders is inside another one, as for archived logs.
bool is_within(const std::set<Folders>& folders) {
  return any_of(folders, [&](const Folders& outer) {
    return any_of(folders, [&](const Folders& inner) {
      return inner.size() > outer.size() && std::equal(outer.rbegin(), outer.rend(), inner.rbegin());
    });
  });
}

// Returns a name for each file: "n1" for "logs/n1.log", "n1.log.2.gz" and "n1-20261217.log". If files in several
// folders have the same name, the folder's name is used: "host1" for "host1/var/log/etcd.log".
std::vector<std::string> names_of_files(const std::vector<std::string>& files) {
  const auto paths = mapped(files, split_path);
  std::map<std::string_view, std::set<Folders>> folders;  // by stem
  for (const auto& path : paths) folders[path.first].insert(path.second);
  return mapped(paths, [&](const auto& path) {
    const std::set<Folders>& same = folders[path.first];
    // Use the innermost folder whose name differs in all of the paths.
    const bool apart = same.size() > 1 && !is_within(same);
    for (std::size_t level = 0; apart && level < path.second.size(); ++level) {
      std::set<std::string_view> here;
      for (const Folders& other : same) here.insert(level < other.size() ? other[level] : "");
      if (here.size() == same.size()) return std::string(path.second[level]);
    }
    return std::string(path.first);
  });
}

// Builds sets of names that belong to the same member. Each set has at most one id, which represents it.
class Census {
 public:
  Census(const Collection& found, Names::Id group)
      : found_(found),
        logs_(found),
        own_(found.processes.size(), 0),
        sets_(found.names.size() + own_.size()),
        is_id_(found.names.size() + own_.size(), false) {
    for (const Event& event : found.events) {
      if (found.processes[event.process].group != group) continue;
      NameSet& peers = peers_[event.process];
      if (event.peer_name != 0 && !event.is(Kind::Follows) && !event.is(Kind::Alarm))
        peers.insert(event.peer_name);
      if (!event.of_client) servers_.insert(event.process);
      for (const Names::Id name : {event.peer_name, event.leader_name}) mentioned_.insert(name);
      leaders_.insert(event.leader_name);
      const Configuration& configuration = found.configuration(event);
      mentioned_.insert_range(configuration.voters);
      voters_.insert_range(configuration.voters);
      mentioned_.insert_range(configuration.learners);
    }
    mentioned_.erase(0);
    join_names();
    name_by_other_runs(group);
    name_by_logs();
    join_announced_leaders();
    match_nameless_logs();
  }

  Members members() {
    std::map<Names::Id, Member> by_set;
    for (const auto& [process, peers] : peers_) by_set[set_of(process)].processes.push_back(process);
    for (const Names::Id name : mentioned_) {
      if (!anybody_.contains(sets_.of(name))) by_set[sets_.of(name)];
    }
    describe(by_set);
    mark_aliases(by_set);
    // Sort by name, so that the order of the files does not matter.
    std::multimap<std::pair<std::string, std::string>, Names::Id> sorted;
    for (const auto& [set, member] : by_set) sorted.emplace(std::pair(member.name, member.id), set);
    Members members{{}, std::vector(own_.size(), kNobody), std::vector(is_id_.size(), kNobody)};
    for (const auto& [name, set] : sorted) {
      members.of_name[set] = static_cast<std::uint32_t>(members.all.size());
      Member& member = members.all.emplace_back(std::move(by_set[set]));
      for (const std::uint32_t process : member.processes)
        members.of_process[process] = members.of_name[set];
      std::ranges::stable_sort(member.processes, {},
                               [&](std::uint32_t one) { return found_.processes[one].first_us; });
    }
    for (Names::Id name = 1; name < found_.names.size(); ++name)
      members.of_name[name] = members.of_name[sets_.of(name)];
    return members;
  }

 private:
  const std::string& text(Names::Id name) const {
    return found_.names.text(name < found_.names.size() ? name : 0);
  }
  Names::Id set_of(std::uint32_t process) { return sets_.of(own_[process]); }
  Names::Id real(Names::Id address) const { return is_anywhere(text(address)) ? 0 : address; }
  Names::Id told_by(const Process& process) const {
    return process.id != 0 ? process.id : process.name != 0 ? process.name : real(process.address);
  }
  void join(Names::Id a, Names::Id b) {
    if (!is_id_[sets_.of(b)]) return sets_.join(a, b);
    if (!is_id_[sets_.of(a)]) sets_.join(b, a);
  }

  void join_names() {
    for (const Process& process : found_.processes) is_id_[process.id] = process.id != 0;
    for (const AliasRecord& one : found_.aliases) is_id_[one.id] = one.id != 0;
    for (const auto& [index, peers] : peers_) {
      const Process& process = found_.processes[index];
      own_[index] = told_by(process);
      join(own_[index], process.name);
      join(own_[index], real(process.address));
    }
    for (const AliasRecord& one : found_.aliases) {
      if (real(one.address) != one.address) continue;
      join(one.id != 0 ? one.id : one.name, one.address);
      join(one.id, one.name);
    }
  }

  // A process without an id is the member of the other processes in its log, unless something contradicts that. This
  // happens in rotated files, in pasted parts, and if a start fails early.
  void name_by_other_runs(Names::Id group) {
    struct Runs {
      NameSet ids, others, names, addresses;
      std::map<TimeUs, TimeUs> spans;
    };
    std::map<LogNames::Key, Runs> logs;
    for (const Process& process : found_.processes) {
      if (process.group != group || told_by(process) == 0) continue;
      Runs& runs = logs[logs_.key(process)];
      (process.id != 0 ? runs.ids : runs.others).insert(sets_.of(told_by(process)));
      if (process.name != 0) runs.names.insert(process.name);
      if (real(process.address) != 0) runs.addresses.insert(process.address);
      if (process.id != 0 || runs.ids.empty()) runs.spans[process.first_us] = process.last_us;
    }
    for (const auto& [index, peers] : peers_) {
      const Process& process = found_.processes[index];
      const Runs& runs = logs[logs_.key(process)];
      const NameSet& known = runs.ids.empty() ? runs.others : runs.ids;
      if (process.id != 0 || process.mixed || known.size() != 1) continue;
      const Names::Id member = *known.begin();
      const auto after = runs.spans.lower_bound(process.last_us - kSecondUs);
      const bool overlaps = own_[index] == 0 && after != runs.spans.begin() &&
                            std::prev(after)->second > process.first_us + kSecondUs;
      const bool differs =
          own_[index] != 0 && (!process.begins || runs.names.size() > 1 || runs.addresses.size() > 1);
      const bool is_peer =
          any_of(peers, [&](Names::Id peer) { return sets_.of(peer) == sets_.of(member); });
      if (overlaps || differs || is_peer) continue;
      join(member, own_[index]);
      own_[index] = member;
    }
  }

  // The id of a node or store in the lines is a better name than that of a file, but not than that of a host or pod.
  std::string name_of_log(const Process& process) const {
    const std::string& word = products()[process.product].store_word;
    const bool is_file = process.label == 0 || text(process.label).ends_with(kLogSuffix);
    const auto known = stores_.find(logs_.key(process));
    if (!is_file || word.empty() || process.has_several_stores || known == stores_.end())
      return logs_.name(process);
    if (process.store == 0 && known->second.size() > 1) return logs_.name(process);
    return word + ' ' + text(process.store != 0 ? process.store : *known->second.begin());
  }

  // The remaining processes are named after their logs. Pasted parts that overlap in time come from different members.
  void name_by_logs() {
    for (const Process& process : found_.processes) {
      if (process.store != 0) stores_[logs_.key(process)].insert(process.store);
    }
    std::map<std::string, std::uint32_t> first_of;
    for (const auto& [index, peers] : peers_) {
      if (own_[index] != 0) continue;
      const Process& process = found_.processes[index];
      std::string name = name_of_log(process);
      const Process& first = found_.processes[first_of.try_emplace(name, index).first->second];
      if (process.has_times && first.first.file == process.first.file && first.part != process.part &&
          first.first_us < process.last_us && process.first_us < first.last_us &&
          first.first_us != process.first_us)
        name += " (line " + std::to_string(process.first.line) + ')';
      const std::size_t number = found_.names.size() + first_of.try_emplace(name, index).first->second;
      own_[index] = found_.names.find(name).value_or(static_cast<Names::Id>(number));
      log_names_[own_[index]] = name;
    }
  }

  // Consul announces a leader by its name, and a follower that misses it gives its address or id. Both are one member,
  // unless other lines pair either of them differently.
  void join_announced_leaders() {
    std::map<std::uint32_t, Names::Id> announced;  // by process
    std::map<Names::Id, NameSet> missed_as;
    std::map<Names::Id, NameSet> announced_as;
    for (const Event& event : found_.events) {
      if (found_.processes[event.process].dialect != Dialect::Hashicorp || !peers_.contains(event.process))
        continue;
      if (event.is(Kind::Follows)) announced[event.process] = event.peer_name;
      if (!event.is(Kind::TimedOut, Kind::Follower, Kind::Candidate, Kind::Leader)) continue;
      const Names::Id name = std::exchange(announced[event.process], 0);
      if (!event.is(Kind::TimedOut) || name == 0 || real(event.peer_name) == 0) continue;
      missed_as[sets_.of(name)].insert(sets_.of(event.peer_name));
      announced_as[sets_.of(event.peer_name)].insert(sets_.of(name));
    }
    NameSet paired;
    for (const AliasRecord& one : found_.aliases) paired.insert(sets_.of(one.name));
    for (const Process& process : found_.processes) {
      if (process.id != 0 || real(process.address) != 0) paired.insert(sets_.of(process.name));
    }
    for (const auto& [name, missed] : missed_as) {
      const Names::Id address = *missed.begin();
      const bool is_unique = missed.size() == 1 && announced_as[address].size() == 1;
      if (is_unique && !paired.contains(name) && !paired.contains(address)) join(name, address);
    }
  }

  // Returns pairs of a log and a peer that cannot be its writer: the log goes on and misses nobody, while others miss
  // that peer.
  std::set<std::pair<Names::Id, Names::Id>> bystanders() {
    constexpr TimeUs kRepeatUs = 10 * kSecondUs;  // between complaints about one outage, at most
    std::map<Names::Id, std::set<TimeUs>> missed;
    std::map<Names::Id, std::vector<TimeUs>> calm;
    NameSet troubled;
    for (const Event& event : found_.events) {
      if (!peers_.contains(event.process)) continue;
      const Names::Id log = set_of(event.process);
      if (event.is(Kind::PeerDown))
        missed[sets_.of(event.peer_name)].insert({event.time_us, event.until_us});
      if (event.is(Kind::PeerDown, Kind::TimedOut) || event.kind <= Kind::RefusedStart)
        troubled.insert(log);
      calm[log].push_back(event.time_us);
    }
    std::set<std::pair<Names::Id, Names::Id>> pairs;
    for (const auto& [log, times] : calm) {
      for (const auto& peer : missed) {
        const auto is_meanwhile = [&](TimeUs time_us) {
          const auto next = peer.second.upper_bound(time_us);
          return next != peer.second.begin() && next != peer.second.end() &&
                 *next - *std::prev(next) <= kRepeatUs;
        };
        if (!troubled.contains(log) && any_of(times, is_meanwhile)) pairs.emplace(log, peer.first);
      }
    }
    return pairs;
  }

  // Other logs mention the member of a nameless log by its id or address, so it could be listed twice. A log never
  // mentions its own member as a peer.
  void match_nameless_logs() {
    std::map<Names::Id, NameSet> peers_of;
    NameSet nameless;
    NameSet all;
    for (const auto& [index, peers] : peers_) {
      if (!servers_.contains(index)) continue;
      const Names::Id log = set_of(index);
      NameSet& known = peers_of[log];
      for (const Names::Id peer : peers) known.insert(*all.insert(sets_.of(peer)).first);
      if (log_names_.contains(log) && !is_id_[log]) nameless.insert(log);
    }
    for (const auto& [index, peers] : peers_) {
      if (told_by(found_.processes[index]) != 0) nameless.erase(set_of(index));
    }
    constexpr std::size_t kMaxCompared = 100;
    if (nameless.empty() || all.size() > kMaxCompared || nameless.size() > kMaxCompared) return;
    NameSet without_log = filtered(all, [&](Names::Id peer) { return !peers_of.contains(peer); });
    const std::set<std::pair<Names::Id, Names::Id>> apart = bystanders();
    const auto strangers = [&](Names::Id peer) {
      return filtered(nameless, [&](Names::Id log) {
        return !peers_of[log].contains(peer) && !apart.contains({log, peer});
      });
    };
    // Three logs are usually those of a whole cluster, unless a peer fits none of them, or one has too many peers.
    const bool shows_more =
        any_of(without_log, [&](Names::Id peer) { return strangers(peer).empty(); }) ||
        any_of(peers_of, [&](const auto& log) { return log.second.size() >= peers_of.size(); });
    const bool is_whole = !shows_more && without_log.size() <= nameless.size() &&
                          (peers_of.size() > 2 || without_log.size() == nameless.size());
    for (std::size_t before = 0; std::exchange(before, without_log.size()) != without_log.size();) {
      for (const Names::Id peer : NameSet(without_log)) {
        NameSet logs = strangers(peer);
        // A log that mentions all others is certain. Otherwise there must be no choice.
        const auto knows_all = [&](Names::Id log) {
          return all.size() >= 3 && peers_of[log].size() + 1 == all.size();
        };
        if (logs.size() > 1 || !is_whole || peers_of.size() < 3) logs = filtered(logs, knows_all);
        if (logs.size() != 1) continue;
        join(*logs.begin(), peer);
        nameless.erase(*logs.begin());
        without_log.erase(peer);
      }
    }
    for (const Names::Id peer : without_log) {
      if (is_whole && !strangers(peer).empty()) anybody_.insert(peer);
    }
    // A leader matters too much to be left out.
    for (const Names::Id leader : leaders_) anybody_.erase(sets_.of(leader));
  }

  void describe(std::map<Names::Id, Member>& members) {
    for (const AliasRecord& one : found_.aliases) {
      for (const Names::Id name : {one.id, one.name, one.address}) {
        const auto member = members.find(sets_.of(name));
        if (member == members.end()) continue;
        if (member->second.name.empty()) member->second.name = text(one.name);
        if (member->second.address.empty()) member->second.address = text(one.address);
        break;
      }
    }
    for (auto& [set, member] : members) {
      if (is_id_[set]) member.id = text(set);
      member.is_client = member.has_log();
      for (const std::uint32_t index : member.processes) {
        const Process& process = found_.processes[index];
        // Kafka's brokers follow the Raft log too, and write the same lines, but have no vote.
        const bool is_broker = process.product == product_named("kafka") && process.id != 0 &&
                               !voters_.empty() && !voters_.contains(process.id);
        member.is_client = member.is_client && (is_broker || !servers_.contains(index));
        if (process.name != 0) member.name = text(process.name);
        if (process.address != 0) member.address = text(process.address);
        if (member.name.empty() && told_by(process) == 0 && process.address == 0 &&
            log_names_.contains(own_[index]))
          member.name = log_names_[own_[index]];
      }
    }
    name_by_places(members, true);
    name_by_places(members, false);
    std::map<std::string, int> times;
    for (auto& [set, member] : members) {
      const std::string plain_id = is_uuid(member.id) ? std::string() : member.id;
      for (const std::string& name : {plain_id, member.address, text(set), log_names_[set]}) {
        if (member.name.empty()) member.name = name;
      }
      ++times[member.name];
    }
    for (auto& [set, member] : members) {
      if (times[member.name] > 1 && !member.id.empty() && member.id != member.name)
        member.name += " (" + member.id + ")";
    }
  }

  // The kinds of names that the lines give a member, as bits. Two members with names of the same kind are different.
  unsigned kinds_of_names(const Member& member) const {
    enum : unsigned { kId = 1, kAddress = 2, kName = 4 };
    const unsigned id = member.id.empty() ? 0U : kId;
    // A member that has moved logs its new address, while the others still call the old one.
    if (member.has_log()) return id;
    const unsigned known = id | (member.address.empty() || is_anywhere(member.address) ? 0U : kAddress);
    // Only hashicorp/raft and its products call a peer by anything but its id.
    if (!has_hashicorp_ || is_uuid(member.name)) return known | kId;
    if (member.name.contains(":")) return known | kAddress;
    return member.name == member.id ? known : known | kName;
  }

  // A run without an id may be the same member as another run in its log, at a new address.
  void mark_runs_without_id(std::map<Names::Id, Member>& members) const {
    std::set<std::pair<LogNames::Key, std::uint32_t>> taken;  // logs and their parts
    for (const bool with_id : {true, false}) {
      for (auto& [set, member] : members) {
        if (!member.has_log() || member.is_client || member.id.empty() == with_id) continue;
        const Process& run = found_.processes[member.processes.front()];
        const bool is_taken = !taken.emplace(logs_.key(run), run.part).second;
        member.may_be_alias = is_taken && !with_id && !run.mixed;
      }
    }
  }

  // A member without a log counts only if it differs from all that count so far: by a name of the same kind, or because
  // their logs name it as a peer.
  void mark_aliases(std::map<Names::Id, Member>& members) {
    std::map<Names::Id, NameSet> peers_of;
    for (const auto& [index, peers] : peers_) {
      has_hashicorp_ = has_hashicorp_ || found_.processes[index].dialect == Dialect::Hashicorp;
      for (const Names::Id peer : peers) peers_of[set_of(index)].insert(sets_.of(peer));
    }
    std::map<unsigned, NameSet> counted;  // by the kinds of their names
    mark_runs_without_id(members);
    for (const auto& [set, member] : members) {
      if (member.has_log() && !member.is_client && !member.may_be_alias)
        counted[kinds_of_names(member)].insert(set);
    }
    for (auto& entry : members) {
      if (entry.second.has_log()) continue;
      const unsigned kinds = kinds_of_names(entry.second);
      const auto names_it = [&](Names::Id other) { return peers_of[other].contains(entry.first); };
      entry.second.may_be_alias = any_of(counted, [&](const auto& others) {
        return (others.first & kinds) == 0 && !all_of(others.second, names_it);
      });
      if (!entry.second.may_be_alias) counted[kinds].insert(entry.first);
    }
  }

  // Names members with a generated id after their host or pod, or after their file, if these differ.
  void name_by_places(std::map<Names::Id, Member>& members, bool by_label) {
    std::map<std::string, NameSet> sets_at;
    std::map<Names::Id, std::set<std::string>> places_of;
    for (const auto& [index, peers] : peers_) {
      const Process& process = found_.processes[index];
      std::string place(logs_.key(process).first);
      if (by_label) place = process.label == 0 ? "" : logs_.name(process);
      sets_at[place].insert(set_of(index));
      places_of[set_of(index)].insert(place);
    }
    for (const auto& [set, places] : places_of) {
      Member& member = members[set];
      const bool is_own = sets_at.size() > 1 && places.size() == 1 && sets_at[*places.begin()].size() == 1;
      if (is_own && member.name.empty() && is_generated(member.id)) member.name = *places.begin();
    }
  }

  const Collection& found_;
  LogNames logs_;
  std::vector<Names::Id> own_;  // by process; names that come from logs are numbered after all others
  Sets sets_;
  std::vector<bool> is_id_;
  std::map<std::uint32_t, NameSet> peers_;  // of each process that has events
  std::set<std::uint32_t> servers_;         // the processes among them that are no clients
  NameSet mentioned_;
  NameSet voters_;  // of any configuration
  NameSet leaders_;
  bool has_hashicorp_ = false;
  NameSet anybody_;  // mentioned members that fit several logs
  std::map<Names::Id, std::string> log_names_;
  std::map<LogNames::Key, NameSet> stores_;  // that each log names as its own
};

}  // namespace

LogNames::LogNames(const Collection& found) : found_(found), stems_(names_of_files(found.files)) {}

std::string LogNames::name(const Process& process) const {
  const std::string& label = found_.names.text(process.label);
  if (label.empty()) return stems_[process.first.file - 1];
  if (label.ends_with(kLogSuffix)) return label.substr(0, label.size() - kLogSuffix.size());
  return label.starts_with("pod/") ? label.substr(4, label.find('/', 4) - 4) : label;  // from kubectl
}

Members find_members(const Collection& found, Names::Id group) { return Census(found, group).members(); }

}  // namespace raftarium::logs
