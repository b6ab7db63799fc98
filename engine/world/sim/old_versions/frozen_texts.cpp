#include "sim/old_versions/frozen_texts.h"

#include <array>
#include <utility>

#include "base/text.h"

namespace raftarium::sim::frozen {

namespace {

using base::text;
using Kind = Command::Kind;

// The library's messages reach old digests too: errors of storage, of the store, and refusals of the core. Its sources
// know nothing of scenarios, so whoever rewords such a message adds a row here. tests/released notices a missing one.
struct Reworded {
  std::string_view today;
  std::string_view then;
};
constexpr std::array kLibrary{
    Reworded{"the snapshot does not match its file name", "the snapshot is not what its name says"},
    Reworded{
        "so keep its files, start the other members if they are stopped, and replace it if they have a majority",
        "so replace it"},
    Reworded{"check the folder, and that its volume is mounted. If the log is lost, it must", "it must"},
    Reworded{
        "keep these files; start the other members if they are stopped; if they have a majority, replace the member",
        "replace the member"},  // the next row continues from here
    Reworded{"replace the member, because an older copy of its files is not safe",
             "put back a copy of this member's files, or replace the member"},
};

template <class Words, class Enum>
const char* word_at(const Words& words, Enum value) {
  return words.at(static_cast<std::size_t>(value));
}

std::string server(raft::NodeId node) { return node == raft::kNone ? "all" : text('S', node); }

std::string if_set(bool is_set, const std::string& words) { return is_set ? words : ""; }

std::string rate(const char* what, std::uint32_t per_million) {
  return if_set(per_million != 0, text(", ", what, ' ', per_million, " per million"));
}

const char* mode_word(member::ReadMode mode) {
  if (mode == member::ReadMode::Lease) return "lease";
  return mode == member::ReadMode::Serializable ? "serializable" : "linearizable";
}

std::string request_words(const Command& c) {
  const std::string at = if_set(c.node != raft::kNone, " at " + server(c.node));
  switch (c.kind) {
    case Kind::Put:
      return text("put ", c.key, '=', c.value,
                  if_set(!c.fence.empty(), text(" while ", c.fence, " is of revision ", c.token)), at);
    case Kind::Delete:
      return text("delete ", c.key, at);
    case Kind::Read:
      return text("read ", c.key, " (", mode_word(c.mode), ')', at);
    case Kind::Swap:
      return text("swap ", c.key, " from ", c.expected, " to ", c.value, at);
    default:
      return text("load ", c.load.count, " requests on ", c.key,
                  c.load.open ? ", one every " : text(" by ", c.load.clients, " clients, each after "),
                  c.load.every_us, " us");
  }
}

std::string partition_words(const Command& c) {
  std::string words = "partition";
  for (const auto& group : c.groups) {
    words += &group == &c.groups.front() ? " {" : " | {";
    for (std::size_t i = 0; i < group.size(); ++i) words += (i == 0 ? "" : ",") + server(group[i]);
    words += '}';
  }
  return words;
}

std::string nemesis_words(const Nemesis& nemesis) {
  static constexpr std::array kFaults{"crash", "pause", "partition", "cut",
                                      "clog",  "delay", "drift",     "jump"};
  std::string faults;
  for (const NemesisFault fault : nemesis.faults)
    faults += text(faults.empty() ? "" : ", ", word_at(kFaults, fault));
  return text("nemesis ", faults, ": ", nemesis.strikes, " strikes, ", nemesis.between_us,
              " us apart on average, undone after ", nemesis.lasts_us, " us");
}

std::string link_words(const Command& c) {
  const LinkSettings& link = c.link;
  return text("set_link ", server(c.node), if_set(c.node != raft::kNone, "->" + server(c.peer)),
              " latency ", link.latency_min_us, '+', link.latency_mean_us, " us, loss ",
              link.loss_per_million, " per million", rate("duplicates", link.duplicate_per_million),
              rate("replays", link.replay_per_million), if_set(link.clogged, ", clogged"),
              if_set(link.bytes_per_second != 0, text(", ", link.bytes_per_second, " bytes a second")));
}

std::string disk_words(const Command& c) {
  const DiskSettings& disk = c.disk;
  return text(
      "set_disk ", server(c.node), " sync ", disk.sync_min_us, '+', disk.sync_mean_us, " us",
      rate("write errors", disk.write_error_per_million), rate("sync errors", disk.sync_error_per_million),
      rate("read errors", disk.read_error_per_million), rate("no space", disk.no_space_per_million),
      rate("short writes", disk.short_write_per_million), rate("lying syncs", disk.lying_sync_per_million),
      rate("misdirected", disk.misdirected_per_million), rate("bits flipped", disk.bit_flip_per_million),
      rate("sectors zeroed", disk.zeroed_sector_per_million), if_set(disk.full, ", full"),
      if_set(disk.syncs_lie, ", syncs lie"));
}

std::string reconfigure_words(const Command& c) {
  static constexpr std::array kChanges{"add", "add learner", "promote", "remove"};
  static constexpr std::array kTransitions{"", ", joint", ", joint until told"};
  std::string changes;
  for (const Change& change : c.changes)
    changes += text(changes.empty() ? "" : ", ", word_at(kChanges, change.kind), ' ', server(change.node));
  return text("reconfigure ", changes, word_at(kTransitions, c.transition), " through ", server(c.node));
}

std::string action_words(const Command& c) {
  static constexpr std::array kUnsynced{"", ", tearing what was not synced", ", keeping the page cache"};
  // The name of an action is a key of the file format, so it never changes.
  const std::string action = sim::describe(c.kind);
  const std::string on_server = text(action, ' ', server(c.node));
  const std::string on_message = text(action, " message ", c.message);
  switch (c.kind) {
    case Kind::Crash:
      return on_server + word_at(kUnsynced, c.unsynced);
    case Kind::Restart:
      return on_server + if_set(c.force_new_cluster, " as a new cluster");
    case Kind::Wipe:
      return on_server + if_set(c.joins, ", to join");
    case Kind::Cut:
    case Kind::Heal:
      return text(on_server, "->", server(c.peer));
    case Kind::Transfer:
      return text(on_server, " to ", server(c.peer));
    case Kind::Partition:
      return partition_words(c);
    case Kind::HealAll:
      return text(action);
    case Kind::Nemesis:
      return nemesis_words(c.nemesis);
    case Kind::SetLink:
      return link_words(c);
    case Kind::Drop:
    case Kind::Duplicate:
    case Kind::Deliver:
      return text(on_message);
    case Kind::Delay:
      return text(on_message, " by ", c.delay_us, " us");
    case Kind::Drift:
      return text(on_server, ' ', c.drift_ppm, " ppm");
    case Kind::Jump:
      return text(on_server, " by ", c.delay_us, " us");
    case Kind::SetDisk:
      return disk_words(c);
    case Kind::FailDisk:
      return library_text(
          text(on_server, ": next ", storage::describe(c.disk_op), ' ', storage::describe(c.disk_fault)));
    case Kind::Damage:
      return text(on_server, ' ', c.file, " byte ", c.offset,
                  c.zeroed ? ", its sector" : text(" bit ", c.bit));
    case Kind::Reconfigure:
      return reconfigure_words(c);
    case Kind::SetProcess:
      return text(
          on_server, " step ", c.process.step_us, " us",
          if_set(c.process.stall_per_million != 0, text(", stalls of ", c.process.stall_us, " us ",
                                                        c.process.stall_per_million, " per million")));
    default:
      return is_of_clients(c.kind) ? request_words(c) : on_server;
  }
}

}  // namespace

std::string describe(const Command& command) {
  return base::one_line(action_words(command) + if_set(command.no_session, ", no session"));
}

std::string describe(const Request& request) {
  const std::string& key = request.key();
  switch (request.kind) {
    case Request::Kind::Put: {
      const auto& compares = request.command.compares;
      const std::string fence =
          compares.empty() ? ""
                           : text(" (token ", compares.front().number, " of ", compares.front().key, ')');
      return base::one_line(text("put ", key, '=', request.written(), fence));
    }
    case Request::Kind::Delete:
      return base::one_line("delete " + key);
    case Request::Kind::Swap:
      return base::one_line(
          text("swap ", key, " from ", request.command.compares.front().value, " to ", request.written()));
    case Request::Kind::Read:
      break;
  }
  return base::one_line(text("read ", key, " (", mode_word(request.mode), ')'));
}

const char* describe(Property property) {
  static constexpr std::array kNames{"election safety",     "leader append-only",   "log matching",
                                     "leader completeness", "state machine safety", "monotonic term",
                                     "monotonic commit",    "one vote a term",      "durability",
                                     "linearizability",     "monotonic match",      "overlapping quorums",
                                     "applied once",        "acknowledged write"};
  return word_at(kNames, property);
}

std::string library_text(std::string message) {
  for (const auto& [today, then] : kLibrary) {
    for (auto at = message.find(today); at != std::string::npos; at = message.find(today, at + then.size()))
      message.replace(at, today.size(), then);
  }
  return message;
}

}  // namespace raftarium::sim::frozen
