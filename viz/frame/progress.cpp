#include "viz/frame/progress.h"

#include "viz/frame/conflicts.h"

namespace raftarium::viz {

Words next_for(const MemberView& leader, const raft::ProgressView& progress) {
  Words entry = "entry " + digits(progress.next.value());
  if (progress.state == raft::ProgressState::Snapshot)
    return entry + ", when the snapshot up to " + digits(progress.pending_snapshot.value()) +
           " has arrived";
  if (progress.next > leader.status.last_index) return entry + ", once it exists";
  if (progress.next < leader.status.first_index)
    return "a snapshot, because " + entry + " has been compacted";
  const EntryView* found = entry_at(leader, progress.next);
  if (found == nullptr) return entry;
  return entry + ", " + (found->kind == EntryView::Kind::NoOp ? std::string_view("a no-op") : found->text);
}

}  // namespace raftarium::viz
