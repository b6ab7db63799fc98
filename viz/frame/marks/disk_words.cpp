#include "viz/frame/marks/disk_words.h"

#include <algorithm>

#include "viz/frame/conflicts.h"
#include "viz/frame/message_words.h"
#include "viz/frame/stored_log.h"

namespace raftarium::viz {

Words outcome_in_words(const MemberView& member) {
  using State = StoredEntry::State;
  if (member.storage.crash == nullptr) return {};
  const std::vector<StoredEntry>& entries = member.storage.crash->entries;
  Words words;
  if (!member.storage.crash->lost_snapshot.is_zero()) words += "the snapshot is lost";
  for (const State state : {State::Kept, State::Torn, State::Lost}) {
    const auto has_it = [&](const StoredEntry& one) { return one.state == state; };
    const auto count = std::ranges::count_if(entries, has_it);
    if (count == 0) continue;
    words += (words.empty() ? "" : ", ") +
             (count == 1 ? name_of_entry(std::ranges::find_if(entries, has_it)->entry) + " is "
                         : digits(count) + " are ") +
             name_of(state);
  }
  return words;
}

}  // namespace raftarium::viz
