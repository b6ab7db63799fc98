// Trace points for etcd's TLA+ specification. Nothing here changes the core.

#include "raft/core.h"

namespace raftarium::raft {

TracePoint Core::trace_point(TracePoint::Kind kind) const {
  return {.kind = kind,
          .node = id(),
          .role = role_,
          .state = hard_state(),
          .last_index = log_.last_index(),
          .configuration = tracker_.config.conf_state()};
}

void Core::put(TracePoint::Kind kind, const Message* message) const {
  TracePoint point = trace_point(kind);
  point.message = message;
  observer_->trace(point);
}

void Core::trace_change(const ConfChange& change) const {
  if (!traces()) return;
  TracePoint point = trace_point(TracePoint::Kind::ChangeComing);
  point.change = &change;
  observer_->trace(point);
}

void Core::trace_configuration(const ConfState& next) const {
  TracePoint point = trace_point(TracePoint::Kind::ConfigurationComing);
  point.next = &next;
  observer_->trace(point);
}

// A vote request that is ignored because of a lease has no effect, nor has an answer of an earlier stay. They are not
// traced: they count as lost.
void Core::trace_received(const Message& message) const {
  const Progress* peer = message.type == MessageType::MsgAppResp ? tracker_.find(message.from) : nullptr;
  if (is_held_off(message) || (peer != nullptr && is_of_earlier_stay(message, *peer))) return;
  put(TracePoint::Kind::MessageReceived, &message);
}

// Traces a step's messages after its changes of state. A leader's answer to itself comes first, because it is created
// first.
void Core::put_sent() {
  for (; traced_after_append_ < messages_after_append_.size(); ++traced_after_append_) {
    put(TracePoint::Kind::MessageSent, &messages_after_append_[traced_after_append_]);
  }
  for (; traced_messages_ < messages_.size(); ++traced_messages_) {
    put(TracePoint::Kind::MessageSent, &messages_[traced_messages_]);
  }
}

void Core::put_ready() {
  put_sent();
  traced_messages_ = 0;
  traced_after_append_ = 0;
  put(TracePoint::Kind::ReadyAccepted, nullptr);
}

}  // namespace raftarium::raft
