#include "viz/frame/marks/disk_words.h"

#include <algorithm>

#include "viz/frame/conflicts.h"
#include "viz/frame/find.h"
#include "viz/frame/message_words.h"
#include "viz/frame/stored_log.h"

namespace raftarium::viz {
namespace {

Words why_of_crash(const MemberView& member, const Words& name) {
  const CrashOutcome& crash = *member.storage.crash;
  if (crash.entries.empty()) return "A part of a record has reached its disk.";
  const StoredEntry& first = crash.entries.front();
  const Words entry = name_of_entry(first.entry);
  const StoredEntry* stored =
      member.storage.log != nullptr ? member.storage.log->find(first.entry.index) : nullptr;
  const bool is_cached = stored != nullptr && stored->state == StoredEntry::State::Unsynced;
  if (crash.entries.size() > 1) return "Of its unsynced entries, " + outcome_in_words(member) + ".";
  if (first.state == StoredEntry::State::Kept)
    return "It had not synced " + entry +
           (is_cached ? ", but that is kept in the page cache."
                      : ", but that has reached the disk, and is kept.");
  return (first.state == StoredEntry::State::Torn
              ? "Only a part of " + entry + " has reached its disk, so it is torn."
              : "It had not synced " + entry + ", so that is lost.") +
         (crash.was_unacknowledged ? " " + name + " had not acknowledged it." : Words());
}

}  // namespace

Words outcome_in_words(const MemberView& member) {
  using State = StoredEntry::State;
  if (member.storage.crash == nullptr) return {};
  const std::vector<StoredEntry>& entries = member.storage.crash->entries;
  Words words;
  for (const State state : {State::Kept, State::Torn, State::Lost}) {
    const auto has_it = [&](const StoredEntry& one) { return one.state == state; };
    const auto count = std::count_if(entries.begin(), entries.end(), has_it);
    if (count == 0) continue;
    words +=
        (words.empty() ? "" : ", ") +
        (count == 1 ? name_of_entry(std::find_if(entries.begin(), entries.end(), has_it)->entry) + " is "
                    : digits(count) + " are ") +
        name_of(state);
  }
  return words;
}

void tell_of_disk(const Frame& frame, raft::NodeId server, std::uint64_t event, Caption& caption) {
  const MemberView* member = find_member(frame, server);
  if (member == nullptr || member->storage.crash == nullptr || !member->stopped_by.empty() ||
      caption.tone == Caption::Tone::Harm)
    return;
  const CrashOutcome& crash = *member->storage.crash;
  const Words name = server_name(frame, server);
  if (event == crash.event) {
    if (crash.has_torn_tail) caption.what = name + " loses power in the middle of a write.";
    caption.why = why_of_crash(*member, name);
  } else if (event == member->storage.restart_event && crash.has_torn_tail) {
    caption.what = name + " restarts, and cuts the torn tail off its log.";
    caption.why =
        "Checksums tell it where the last whole write ends. It refills its memory from the disk, up to there.";
  }
}

void tell_of_sync(const Frame& frame, Caption& caption) {
  const auto waits = [](const MemberView& one) {
    return (has_slow_disk(one) || one.storage.tears_next_write) && one.sync_ends_us != 0 &&
           one.durable < one.status.last_index && !one.held_replies.empty();
  };
  const auto member = std::find_if(frame.members.begin(), frame.members.end(), waits);
  const EntryView* entry = member != frame.members.end() ? entry_at(*member, member->durable + 1) : nullptr;
  if (entry != nullptr)
    caption.why = server_name(frame, member->id) + " is syncing " + name_of_entry(*entry) +
                  " to its disk, and replies only after that.";
}

}  // namespace raftarium::viz
