#pragma once
// The labels of a message on the stage. They refine those of lab/telling/message_words.h by what the frame knows. Pure.

#include "raft/types.h"
#include "viz/drawing/words.h"
#include "viz/frame/frame.h"

namespace raftarium::viz {

// "vote?", "append x=8", "ok, 5"
Words label_of(const Frame& frame, const MessageView& view);
// The same for a message that waits on a paused stage. It names entries by what they hold: "x=8", "has x=8".
Words waiting_label_of(const Frame& frame, const MessageView& view);
// "will be lost". Empty unless the message is doomed.
const char* fate_in_words(const MessageView& view);
// "Request to S1: write x=1"
Words name_of_client_message(const Frame& frame, const ClientMessageView& message);
// One word for a small stage; may be empty.
const char* brief_label_of(const raft::Message& message);
// "x=8", "no-op", or "entry 5" if its text is too long for a label.
Words name_of_entry(const EntryView& entry);
// Whether it is a plain heartbeat or its reply. These are the first to lose their labels in a crowd.
bool is_routine(const MessageView& view);

}  // namespace raftarium::viz
