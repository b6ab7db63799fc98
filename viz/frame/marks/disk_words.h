#pragma once
// What the caption, the stage and the panels say about a disk, so that they agree.

#include "viz/frame/marks/caption.h"

namespace raftarium::viz {

// "x=7 is kept, x=8 is torn". Empty if no crash of the server is news, or if it caught no entry.
Words outcome_in_words(const MemberView& member);

// Rewords the caption of `event` if that is a crash or a restart of `server` which its disk tells more about.
void tell_of_disk(const Frame& frame, raft::NodeId server, std::uint64_t event, Caption& caption);
// Gives a caption another reason while a reply waits for a notable disk.
void tell_of_sync(const Frame& frame, Caption& caption);

}  // namespace raftarium::viz
