#pragma once
// One moment of a real cluster as a Frame. Everything that no log tells is marked as unknown.

#include <cstdint>
#include <string>
#include <vector>

#include "logs/tell/at_moment.h"
#include "viz/frame/frame.h"

namespace raftarium::viz {

struct IncidentFrame {
  Frame frame;
  // For each of the frame's annotations, the log line that it rests on; null if it is inferred.
  std::vector<const logs::Event*> evidence;
};

// The member with index 0 in the history gets the id 1.
IncidentFrame build_incident_frame(const logs::History& history, const logs::Moment& moment);

// Shortens long names to the part that differs: "etcd-0" of "etcd-0.example.com:2380", "…30.11" of "10.20.30.11".
std::string short_name(const logs::History& history, std::uint32_t member);

}  // namespace raftarium::viz
