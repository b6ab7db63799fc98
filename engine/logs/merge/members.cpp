#include "logs/merge/members.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <set>

#include "logs/lines/file_names.h"
#include "logs/lines/scan.h"
#include "logs/merge/nameless.h"
#include "logs/merge/sets.h"

namespace raftarium::logs {

namespace {

// Sets of names that belong to the same member. Each set has at most one id.
class SameMember {
 public:
  explicit SameMember(std::size_t names) : sets_(names), id_(names, 0) {}
  void is_id(Names::Id name) { id_[name] = name; }
  Names::Id set_of(Names::Id name) { return sets_.of(name); }
  Names::Id id_of(Names::Id name) { return id_[set_of(name)]; }
  void join(Names::Id a, Names::Id b) {
    if (a == 0 || b == 0) return;
    a = set_of(a);
    b = set_of(b);
    if (id_[a] != 0 && id_[b] != 0) return;
    if (id_[a] == 0) id_[a] = id_[b];
    sets_.join(a, b);
  }

 private:
  Sets sets_;
  std::vector<Names::Id> id_;  // of a set; 0 if none is known yet
};

bool is_uuid(const std::string& id) { return id.size() == 36 && id[8] == '-' && id[13] == '-'; }

// Whether the id was generated: "8e9e05c52164694d".
bool is_number(const std::string& id) {
  constexpr std::size_t kFewestDigits = 12;
  return is_uuid(id) || (id.size() >= kFewestDigits &&
                         std::all_of(id.begin(), id.end(), [](char c) { return is_hex_digit(c); }));
}

// Returns the id of each process. For hashicorp/raft, a process without one gets the only id in its log, because a
// sealed Vault does not report any.
std::vector<Names::Id> told_ids(const Collection& found) {
  std::map<std::pair<std::uint32_t, Names::Id>, std::set<Names::Id>> ids;  // by file and label
  for (const Process& process : found.processes) {
    if (process.id != 0) ids[{process.first.file, process.label}].insert(process.id);
  }
  std::vector<Names::Id> told;
  for (const Process& process : found.processes) {
    told.push_back(process.id);
    if (process.id != 0 || process.dialect != Dialect::Hashicorp || !process.begins) continue;
    const std::set<Names::Id>& known = ids[{process.first.file, process.label}];
    if (known.size() == 1) told.back() = *known.begin();
  }
  return told;
}

std::vector<bool> speaking(const Collection& found, Names::Id group) {
  std::vector<bool> speaks(found.processes.size(), false);
  for (const Event& event : found.events) {
    if (event.process != kNobody && found.processes[event.process].group == group)
      speaks[event.process] = true;
  }
  return speaks;
}

// "pod/etcd-0/etcd" to "etcd-0". kubectl writes the first form.
std::string plain_label(const std::string& label) {
  if (label.rfind("pod/", 0) != 0) return label;
  return label.substr(4, label.find('/', 4) - 4);
}

// If a log contains no name for its member, uses its host, pod or file, if these differ for all members.
void name_by_places(const Collection& found, const std::vector<std::string>& file_names,
                    std::vector<Member>& members) {
  const auto by = [&](const auto& place_of) {
    std::vector<std::string> places(members.size());
    std::map<std::string, int> times;
    for (std::size_t i = 0; i < members.size(); ++i) {
      std::set<std::string> own;
      for (const std::uint32_t process : members[i].processes)
        own.insert(place_of(found.processes[process]));
      for (const std::string& place : own) ++times[place];
      if (own.size() == 1) places[i] = *own.begin();
    }
    for (std::size_t i = 0; i < members.size() && times.size() > 1; ++i) {
      const bool nameless = members[i].name.empty() && is_number(members[i].id);
      if (nameless && !places[i].empty() && times[places[i]] == 1) members[i].name = places[i];
    }
  };
  by([&](const Process& process) { return plain_label(found.names.text(process.label)); });
  by([&](const Process& process) { return file_names[process.first.file - 1]; });
}

// Joins each log without a name to the id or address that only its member can have. Returns the ids that fit several
// logs.
std::set<Names::Id> name_logs(const Collection& found, Names::Id group, const std::vector<bool>& speaks,
                              const std::vector<Names::Id>& own, SameMember& same) {
  Mentions mentions;
  std::set<Names::Id> nameless;
  std::set<Names::Id> named;
  for (std::size_t i = 0; i < found.processes.size(); ++i) {
    if (!speaks[i]) continue;
    const Process& process = found.processes[i];
    const Names::Id log = same.set_of(own[i]);
    mentions.try_emplace(log);
    const bool is_named = same.id_of(log) != 0 || process.name != 0 || process.address != 0;
    (is_named ? named : nameless).insert(log);
  }
  for (const Names::Id log : named) nameless.erase(log);
  if (nameless.empty()) return {};
  for (const Event& event : found.events) {
    const bool tells = event.process != kNobody && found.processes[event.process].group == group;
    if (tells && event.peer != 0) mentions[same.set_of(own[event.process])].insert(same.set_of(event.peer));
  }
  const Nameless logs = find_nameless(mentions, nameless);
  for (const auto& [log, peer] : logs.known) same.join(log, peer);
  return logs.anybody;
}

void name_them(std::vector<Member>& members) {
  std::map<std::string, int> times;
  for (const Member& member : members) ++times[member.name];
  for (Member& member : members) {
    if (times[member.name] > 1 && !member.id.empty() && member.id != member.name)
      member.name += " (" + member.id + ")";
  }
}

Names::Id busiest_group(const Collection& found) {
  std::map<Names::Id, std::uint64_t> elections;
  for (const Event& event : found.events) {
    if (event.process == kNobody) continue;
    const bool tells =
        event.kind == Kind::Leader || event.kind == Kind::Candidate || event.kind == Kind::TimedOut;
    elections[found.processes[event.process].group] += tells ? 100 : 1;
  }
  const auto most = std::max_element(elections.begin(), elections.end(),
                                     [](const auto& a, const auto& b) { return a.second < b.second; });
  return most == elections.end() ? 0 : most->first;
}

}  // namespace

bool is_anywhere(const std::string& address) {
  return begins_with(address, "0.0.0.0") || begins_with(address, "[::]") || begins_with(address, ":");
}

std::optional<Names::Id> group_called(const Collection& found, std::string_view name) {
  if (name.empty()) return busiest_group(found);
  const auto is_called = [&](Names::Id id) { return found.names.text(id) == name; };
  const auto find = [&](const auto& is_it) {
    const auto process = std::find_if(found.processes.begin(), found.processes.end(), is_it);
    return process == found.processes.end() ? std::nullopt : std::optional(process->group);
  };
  if (const auto own = find([&](const Process& process) { return is_called(process.group); })) return own;
  return find([&](const Process& process) {
    return is_called(process.name) || is_called(process.id) || is_called(process.label) ||
           is_called(process.address) || is_called(process.cluster);
  });
}

Members find_members(const Collection& found, Names::Id group) {
  const std::vector<bool> speaks = speaking(found, group);
  // Names that come from files are numbered after all others.
  std::vector<Names::Id> own(found.processes.size(), 0);
  std::map<std::string, Names::Id> files;
  const std::vector<std::string> file_names = names_of_files(found.files);
  auto names = static_cast<Names::Id>(found.names.size());
  const std::vector<Names::Id> ids = told_ids(found);
  for (std::size_t i = 0; i < found.processes.size(); ++i) {
    const Process& process = found.processes[i];
    const bool somewhere = process.address != 0 && !is_anywhere(found.names.text(process.address));
    own[i] = ids[i] != 0         ? ids[i]
             : process.name != 0 ? process.name
             : somewhere         ? process.address
                                 : process.label;
    if (own[i] != 0 || !speaks[i]) continue;
    const std::string& stem = file_names[process.first.file - 1];
    const auto known = found.names.find(stem);
    const auto [file, first] = files.try_emplace(stem, known ? *known : names);
    if (first && !known) ++names;
    own[i] = file->second;
  }

  SameMember same(names);
  for (const Process& process : found.processes) same.is_id(process.id);
  for (const Acquaintance& one : found.acquaintances) same.is_id(one.id);
  for (std::size_t i = 0; i < found.processes.size(); ++i) {
    if (!speaks[i]) continue;
    const Process& process = found.processes[i];
    same.join(own[i], process.name);
    if (process.address != 0 && !is_anywhere(found.names.text(process.address)))
      same.join(own[i], process.address);
  }
  for (const Acquaintance& one : found.acquaintances) {
    if (one.address != 0 && is_anywhere(found.names.text(one.address))) continue;
    same.join(one.id != 0 ? one.id : one.name, one.address);
    same.join(one.id, one.name);
  }

  const std::set<Names::Id> anybody = name_logs(found, group, speaks, own, same);

  Members members;
  members.of_process.assign(found.processes.size(), kNobody);
  members.of_name.assign(names, kNobody);
  std::map<Names::Id, std::uint32_t> by_set;
  const auto text = [&](Names::Id name) {
    return name < found.names.size() ? found.names.text(name) : std::string();
  };
  const auto member_of = [&](Names::Id name) {
    const auto [at, first] =
        by_set.try_emplace(same.set_of(name), static_cast<std::uint32_t>(members.all.size()));
    if (first) {
      members.all.emplace_back();
      members.all.back().id = text(same.id_of(name));
    }
    return at->second;
  };
  for (std::size_t i = 0; i < found.processes.size(); ++i) {
    if (!speaks[i]) continue;
    members.of_process[i] = member_of(own[i]);
    members.all[members.of_process[i]].processes.push_back(static_cast<std::uint32_t>(i));
  }
  for (const Event& event : found.events) {
    if (event.process == kNobody || found.processes[event.process].group != group) continue;
    const auto is_somebody = [&](Names::Id name) { return anybody.count(same.set_of(name)) == 0; };
    if (event.peer != 0 && is_somebody(event.peer)) member_of(event.peer);
    if (event.leader != 0 && is_somebody(event.leader)) member_of(event.leader);
    if (event.configuration == 0) continue;
    const Configuration& configuration = found.configurations[event.configuration - 1];
    for (const auto* const list : {&configuration.voters, &configuration.learners}) {
      for (const Names::Id id : *list) {
        if (is_somebody(id)) member_of(id);
      }
    }
  }

  // Set the names for people.
  for (const Acquaintance& one : found.acquaintances) {
    for (const Names::Id name : {one.id, one.name, one.address}) {
      const auto set = name == 0 ? by_set.end() : by_set.find(same.set_of(name));
      if (set == by_set.end()) continue;
      Member& member = members.all[set->second];
      if (member.name.empty() && one.name != 0) member.name = text(one.name);
      if (member.address.empty() && one.address != 0) member.address = text(one.address);
      break;
    }
  }
  for (std::size_t i = 0; i < found.processes.size(); ++i) {
    if (members.of_process[i] == kNobody) continue;
    const Process& process = found.processes[i];
    Member& member = members.all[members.of_process[i]];
    if (process.name != 0) member.name = text(process.name);
    if (process.address != 0) member.address = text(process.address);
    if (member.name.empty() && process.id == 0 && process.address == 0) {
      member.name = process.label != 0 ? text(process.label) : file_names[process.first.file - 1];
    }
  }
  name_by_places(found, file_names, members.all);
  for (const auto& [set, at] : by_set) {
    Member& member = members.all[at];
    if (!member.name.empty()) continue;
    const bool plain = !member.id.empty() && !is_uuid(member.id);
    member.name = plain ? member.id : !member.address.empty() ? member.address : member.id;
    if (member.name.empty()) member.name = text(set);
  }
  name_them(members.all);

  // Sort by name, so that the order of the files does not matter.
  std::vector<std::uint32_t> order(members.all.size());
  std::iota(order.begin(), order.end(), 0U);
  std::sort(order.begin(), order.end(), [&](std::uint32_t a, std::uint32_t b) {
    const Member& one = members.all[a];
    const Member& other = members.all[b];
    return std::tie(one.name, one.id, a) < std::tie(other.name, other.id, b);
  });
  std::vector<std::uint32_t> place(order.size());
  std::vector<Member> sorted;
  for (std::uint32_t i = 0; i < order.size(); ++i) {
    place[order[i]] = i;
    sorted.push_back(std::move(members.all[order[i]]));
  }
  members.all = std::move(sorted);
  for (std::uint32_t& member : members.of_process) member = member == kNobody ? kNobody : place[member];
  for (Names::Id name = 1; name < names; ++name) {
    const auto set = by_set.find(same.set_of(name));
    if (set != by_set.end()) members.of_name[name] = place[set->second];
  }
  for (Member& member : members.all) {
    std::sort(member.processes.begin(), member.processes.end(), [&](std::uint32_t a, std::uint32_t b) {
      return std::pair(found.processes[a].first_us, a) < std::pair(found.processes[b].first_us, b);
    });
  }
  return members;
}

}  // namespace raftarium::logs
