#include "lab/scenario/sites.h"

#include <algorithm>
#include <functional>
#include <tuple>
#include <utility>

#include "base/encoding.h"
#include "base/sort.h"
#include "base/text.h"
#include "json/did_you_mean.h"

namespace raftarium::lab {

namespace {

// Medians of the 30 days before 2 July 2026, the lower of the two directions, from "Azure network round-trip latency
// statistics" by Microsoft (CC BY 4.0). Files may rely on these values, so changing one would change their runs.
constexpr std::array<Region, 12> kRegions{{
    {"frankfurt", "Frankfurt", {}},                                                // Germany West Central
    {"amsterdam", "Amsterdam", {11}},                                              // West Europe
    {"london", "London", {17, 12}},                                                // UK South
    {"dublin", "Dublin", {26, 17, 13}},                                            // North Europe
    {"virginia", "Virginia", {95, 85, 79, 74}},                                    // East US
    {"iowa", "Iowa", {122, 112, 108, 103, 29}},                                    // Central US
    {"california", "California", {149, 152, 140, 135, 73, 42}},                    // West US
    {"sao_paulo", "São Paulo", {197, 187, 181, 174, 120, 149, 172}},               // Brazil South
    {"pune", "Pune", {141, 138, 134, 148, 202, 226, 223, 306}},                    // Central India
    {"singapore", "Singapore", {167, 171, 167, 176, 235, 198, 172, 338, 59}},      // Southeast Asia
    {"tokyo", "Tokyo", {235, 232, 228, 228, 171, 136, 108, 264, 124, 72}},         // Japan East
    {"sydney", "Sydney", {265, 265, 260, 263, 199, 178, 145, 297, 151, 96, 103}},  // Australia East
}};

constexpr std::size_t kMaxSiteBytes = 32;

// Returns kRegions.size() if there is none.
std::size_t region_named(std::string_view name) {
  std::size_t at = 0;
  while (at < kRegions.size() && name != kRegions[at].name) ++at;
  return at;
}

// A region may be written as its label, in any case: "Frankfurt", "Sao Paulo".
std::string site_name_of(std::string_view given) {
  std::string plain(given);
  for (char& c : plain)
    c = c == ' ' || c == '-' ? '_' : c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  for (const Region& region : kRegions) {
    if (plain == region.name || given == region.label) return region.name;
  }
  return std::string(given);
}

std::string quoted_site(std::string_view name) {
  return base::text('"', base::printable(base::beginning(name, 2 * kMaxSiteBytes)), '"');
}

base::Result<std::size_t> add_site(const char* field, std::string_view given,
                                   std::vector<std::string>& names) {
  const std::string name = site_name_of(given);
  const auto is_allowed = [](char c) { return sim::is_name_byte(c) && c != '/' && c != ':'; };
  if (name.empty() || name.size() > kMaxSiteBytes || !std::all_of(name.begin(), name.end(), is_allowed) ||
      base::printable(name) != name) {
    return base::Error{base::text(field, ": expected a name of up to ", kMaxSiteBytes,
                                  " letters, digits and - _ . , got ", quoted_site(given))};
  }
  const auto at = static_cast<std::size_t>(std::find(names.begin(), names.end(), name) - names.begin());
  if (at == names.size()) names.push_back(name);
  return at;
}

base::Error no_round_trip(const std::string& a, const std::string& b) {
  std::vector<std::string> known;
  known.reserve(kRegions.size());
  for (const Region& region : kRegions) known.emplace_back(region.name);
  const std::string& unknown = region_named(a) == kRegions.size() ? a : b;
  const std::string hint = json::did_you_mean(unknown, known);
  return {base::text(kSitesField, ": expected a cloud region, or a time for ", a, '/', b, " in ",
                     kRoundTripsField, ", got ", quoted_site(unknown),
                     hint.empty() ? "; the regions are " + base::listed(known) : hint)};
}

base::Status fill_round_trips(const SiteChoice& choice, sim::Sites::Table& table) {
  const std::vector<std::string>& names = table.names;
  const std::size_t count = names.size();
  table.round_trips_us.assign(count * count, -1);
  const auto set = [&](std::size_t a, std::size_t b, sim::TimeUs time_us) {
    table.round_trips_us[a * count + b] = table.round_trips_us[b * count + a] = time_us;
  };
  const auto find = [&](std::string_view name) {
    return static_cast<std::size_t>(std::find(names.begin(), names.end(), site_name_of(name)) -
                                    names.begin());
  };
  for (std::size_t i = 0; i < choice.round_trips.size(); ++i) {
    const std::string_view between = choice.round_trips[i].between;
    const std::size_t slash = std::min(between.find('/'), between.size());
    const std::size_t a = find(between.substr(0, slash));
    const std::size_t b = find(between.substr(std::min(slash + 1, between.size())));
    if (a != b && std::max(a, b) < count) {
      set(a, b, choice.round_trips[i].time_us);
    } else if (i >= choice.inherited) {
      return base::Error{base::text(kRoundTripsField, ": expected two of the sites ", base::listed(names),
                                    ", with / between them, got ", quoted_site(between))};
    }
  }
  for (std::size_t b = 0; b < count; ++b) {
    set(b, b, 0);
    for (std::size_t a = 0; a < b; ++a) {
      if (table.round_trips_us[a * count + b] >= 0) continue;
      const std::size_t later = std::max(region_named(names[a]), region_named(names[b]));
      const std::size_t earlier = std::min(region_named(names[a]), region_named(names[b]));
      if (later == kRegions.size() && !choice.other_round_trips_us)
        return no_round_trip(names[a], names[b]);
      set(a, b,
          later < kRegions.size() ? sim::TimeUs{1000} * kRegions[later].round_trips_ms[earlier]
                                  : *choice.other_round_trips_us);
    }
  }
  return {};
}

}  // namespace

std::span<const Region> regions() { return kRegions; }

std::string_view site_label(std::string_view name) {
  const std::size_t at = region_named(name);
  return at < kRegions.size() ? kRegions[at].label : name;
}

SiteChoice choice_of(const sim::Sites& sites) {
  SiteChoice choice;
  if (sites.empty()) return choice;
  const sim::Sites::Table& table = sites.table();
  for (const std::size_t site : table.of_servers) choice.of_servers.push_back(table.names[site]);
  if (table.of_clients) choice.of_clients = table.names[*table.of_clients];
  for (std::size_t a = 0; a < table.names.size(); ++a) {
    for (std::size_t b = a + 1; b < table.names.size(); ++b)
      choice.round_trips.push_back({table.names[a] + '/' + table.names[b], sites.round_trip_us(a, b)});
  }
  choice.inherited = choice.round_trips.size();
  return choice;
}

base::Result<sim::Sites> sites_of(const SiteChoice& choice) {
  if (choice.of_servers.empty()) {
    if (choice.of_clients.empty() && choice.round_trips.size() == choice.inherited &&
        !choice.other_round_trips_us)
      return sim::Sites();
    return base::Error{base::text(choice.of_clients.empty() ? kRoundTripsField : kClientSiteField,
                                  ": expected sites for the servers too, got none")};
  }
  if (choice.of_servers.size() > sim::kMaxMembers)
    return base::Error{base::text(kSitesField, ": expected at most ", sim::kMaxMembers, ", got ",
                                  choice.of_servers.size())};
  sim::Sites::Table table;
  for (const std::string& name : choice.of_servers) {
    const auto site = add_site(kSitesField, name, table.names);
    if (!site) return site.error();
    table.of_servers.push_back(*site);
  }
  if (!choice.of_clients.empty()) {
    const auto site = add_site(kClientSiteField, choice.of_clients, table.names);
    if (!site) return site.error();
    table.of_clients = *site;
  }
  if (auto status = fill_round_trips(choice, table); !status) return status.error();
  return sim::Sites(std::move(table));
}

void set_sites(sim::Sites sites, sim::WorldConfig& cluster) {
  static const sim::WorldConfig kUsual;
  const auto usual_latency = [](const sim::Sites& of) {
    return of.empty() ? std::pair(kUsual.latency_min_us, kUsual.latency_mean_us)
                      : std::pair<sim::TimeUs, sim::TimeUs>(200, 50);
  };
  if (std::pair(cluster.latency_min_us, cluster.latency_mean_us) == usual_latency(cluster.sites))
    std::tie(cluster.latency_min_us, cluster.latency_mean_us) = usual_latency(sites);
  cluster.sites = std::move(sites);
}

std::vector<std::size_t> occupied_sites(const sim::WorldConfig& cluster) {
  std::vector<std::size_t> all;
  for (raft::NodeId node(1); node.value() <= cluster.members && !cluster.sites.empty(); ++node) {
    if (std::find(all.begin(), all.end(), cluster.sites.of(node)) == all.end())
      all.push_back(cluster.sites.of(node));
  }
  return all;
}

sim::TimeUs round_trip_to_majority_us(const sim::WorldConfig& cluster, raft::NodeId node) {
  std::vector<sim::TimeUs> distances_us;
  for (raft::NodeId other(1); other.value() <= cluster.members; ++other)
    distances_us.push_back(cluster.sites.distance_us(node, other));
  base::sort_stably(distances_us, std::less<>());
  return 2 * (cluster.usual_latency_us() + distances_us[cluster.members / 2]);
}

}  // namespace raftarium::lab
