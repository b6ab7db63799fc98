#pragma once
// Adds events to a world's digest.

#include <cstdint>
#include <vector>

#include "base/hash.h"
#include "sim/event.h"
#include "sim/requests.h"
#include "sim/violations.h"
#include "storage/durable_storage.h"

namespace raftarium::sim {

// Adds every field that an event of this kind has, except its text. So any sentence can be reworded or translated.
void add_event(base::Hasher& out, const Event& event);
// The digest before the fix "digest_without_text": covers the text (frozen_texts.h) instead of `command` and `detail`.
void add_event_with_text(base::Hasher& out, const Event& event);
// The same for the event of one of `violations`, whose sentence may have been corrected since (Violation::frozen_why).
void add_violation_with_text(base::Hasher& out, Event event, const std::vector<Violation>& violations);

// Values of Event::detail.
std::uint64_t digest_of_reply(const Request& request);
std::uint64_t digest_of_violation(const Violation& violation);
std::uint64_t digest_of_recovery(const storage::OpenReport& report);

}  // namespace raftarium::sim
