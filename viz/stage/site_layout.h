#pragma once
// SiteLayout: a box for each site, with its servers and perhaps the clients. The boxes stand in a ring, or in rows if
// that leaves the servers much larger. Pure.

#include <vector>

#include "viz/stage/ring_layout.h"

namespace raftarium::viz {

struct SitePlan {
  std::vector<int> of_servers;  // sites are numbered from 0; only that of the clients may have no server
  int of_clients = -1;          // -1: the clients are not shown
  Vec2 client_size;
  Vec2 plate{};  // under each server
  friend bool operator==(const SitePlan&, const SitePlan&) = default;
};

struct SiteLayout {
  RingLayout ring;          // with a seat for each server
  std::vector<Rect> boxes;  // of each site
  Rect client;
};

// Height of the strip at the top of a box that is left to its name.
constexpr float site_heading(float radius) { return radius >= 60 ? 40.0F : radius >= 24 ? 28.0F : 21.0F; }

// REQUIRES: there is a server.
SiteLayout lay_out_sites(const SitePlan& plan, const Rect& area);

}  // namespace raftarium::viz
