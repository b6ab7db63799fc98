#include "lab/scenario/sites.h"

#include <algorithm>
#include <functional>
#include <map>
#include <tuple>
#include <utility>

#include "base/duration.h"
#include "base/encoding.h"
#include "base/sort.h"
#include "base/strings.h"
#include "base/text.h"
#include "json/did_you_mean.h"

namespace raftarium::lab {

namespace {

constexpr std::size_t kMaxSiteBytes = 32;

// A region may be written as its label, in any case: "Frankfurt", "Sao Paulo".
std::string site_name_of(std::string_view given) {
  std::string plain(given);
  for (char& c : plain)
    c = c == ' ' || c == '-' ? '_' : c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  for (const Region& region : regions()) {
    if (plain == region.name || given == region.label) return region.name;
  }
  return std::string(given);
}

std::string quoted_site(std::string_view name) {
  return base::text('"', base::printable(base::beginning(name, 2 * kMaxSiteBytes)), '"');
}

base::Result<std::size_t> add_site(const char* field, std::string_view given,
                                   std::vector<std::string>& names) {
  const std::string name = site_name_of(base::trimmed(given));
  const auto is_allowed = [](char c) { return c == ' ' || (sim::is_name_byte(c) && c != '/' && c != ':'); };
  if (name.empty() || name.size() > kMaxSiteBytes || !std::ranges::all_of(name, is_allowed) ||
      base::printable(name) != name) {
    return base::Error::at(field,
                           base::text("expected a name of up to ", kMaxSiteBytes,
                                      " letters, digits, spaces and - _ . , got ", quoted_site(given)));
  }
  const std::vector<std::string> words = base::words_in(name);
  const auto is_place = [](const std::string& word) {
    return region_for(site_name_of(word)).region != nullptr;
  };
  if (std::ranges::count_if(words, is_place) > 1)
    return base::Error::at(field,
                           base::text("expected commas between the sites, got ", quoted_site(given)));
  const auto at = static_cast<std::size_t>(std::ranges::find(names, name) - names.begin());
  if (at == names.size()) names.push_back(name);
  return at;
}

const std::vector<std::string>& region_names() {
  static const std::vector<std::string> kNames = [] {
    std::vector<std::string> names;
    for (const Region& region : regions()) names.emplace_back(region.name);
    return names;
  }();
  return kNames;
}

base::Error no_round_trip(const std::string& a, const std::string& b) {
  const std::string& unknown = region_for(a).region == nullptr ? a : b;
  if (const Region* shared = region_for(unknown).region) {
    return base::Error::at(
        kSitesField, base::text("expected a time for ", a, '/', b, " in ", kRoundTripsField,
                                ", because our nearest region to both is ", shared->label, ", got none"));
  }
  const std::string hint = json::did_you_mean(unknown, region_names());
  return base::Error::at(
      kSitesField, base::text("expected a cloud region, or a time for ", a, '/', b, " in ",
                              kRoundTripsField, ", got ", quoted_site(unknown),
                              hint.empty() ? "; the regions are " + base::listed(region_names()) : hint));
}

// The two names, in alphabetical order.
std::pair<std::string, std::string> ends_of(std::string_view between) {
  const std::size_t slash = std::min(between.find('/'), between.size());
  const std::string a = site_name_of(base::trimmed(between.substr(0, slash)));
  const std::string b = site_name_of(base::trimmed(between.substr(std::min(slash + 1, between.size()))));
  return {std::min(a, b), std::max(a, b)};
}

struct SitePair {
  std::size_t a = 0;
  std::size_t b = 0;
  std::optional<sim::TimeUs> time_us{};
  bool is_built_in = false;
  bool is_named = false;  // by a round trip that is not inherited
};

// Every pair of sites, with its listed or built-in time.
base::Result<std::vector<SitePair>> pairs_of(const SiteChoice& choice,
                                             const std::vector<std::string>& names) {
  const auto is_known = [&](const std::string& name) {
    return choice.knows_other_names || site_label(name) != name;
  };
  std::vector<SitePair> pairs;
  for (std::size_t b = 0; b < names.size(); ++b) {
    for (std::size_t a = 0; a < b; ++a) {
      const auto time_us = is_known(names[a]) && is_known(names[b])
                               ? built_in_round_trip_us(names[a], names[b])
                               : std::nullopt;
      pairs.push_back({a, b, time_us, time_us.has_value()});
    }
  }
  for (std::size_t i = 0; i < choice.round_trips.size(); ++i) {
    const RoundTrip& trip = choice.round_trips[i];
    const auto ends = ends_of(trip.between);
    const auto pair = std::ranges::find_if(pairs, [&](const SitePair& one) {
      return std::min(names[one.a], names[one.b]) == ends.first &&
             std::max(names[one.a], names[one.b]) == ends.second;
    });
    if (pair != pairs.end()) {
      pair->time_us = trip.time_us;
      pair->is_named = i >= choice.inherited;
    } else if (i >= choice.inherited) {
      return base::Error::at(kRoundTripsField,
                             base::text("expected two of the sites ", base::listed(names),
                                        ", with / between them, got ", quoted_site(trip.between)));
    }
  }
  return pairs;
}

base::Status set_common_round_trip(sim::TimeUs time_us, std::vector<SitePair>& pairs) {
  for (const bool is_built_in : {false, true}) {
    bool is_used = false;
    for (SitePair& pair : pairs) {
      if (pair.is_named || pair.is_built_in != is_built_in) continue;
      pair.time_us = time_us;
      is_used = true;
    }
    if (is_used) return {};
  }
  return base::Error::at(
      kRoundTripsField,
      base::text(base::format_duration(time_us), " has no effect, because ",
                 pairs.empty() ? "there is only one site" : "every pair has a time of its own"));
}

base::Status fill_round_trips(const SiteChoice& choice, sim::Sites::Table& table) {
  auto pairs = pairs_of(choice, table.names);
  if (!pairs) return pairs.error();
  if (choice.common_round_trip_us) {
    if (auto status = set_common_round_trip(*choice.common_round_trip_us, *pairs); !status) return status;
  }
  const std::size_t count = table.names.size();
  table.round_trips_us.assign(count * count, 0);
  for (const SitePair& pair : *pairs) {
    const auto time_us = pair.time_us ? pair.time_us : choice.other_round_trips_us;
    if (!time_us) return no_round_trip(table.names[pair.a], table.names[pair.b]);
    table.round_trips_us[pair.a * count + pair.b] = table.round_trips_us[pair.b * count + pair.a] =
        *time_us;
  }
  return {};
}

// Returns an empty text if the name needs no warning.
std::string warning_about_site(const sim::Sites& sites, std::size_t site) {
  const std::vector<std::string>& names = sites.table().names;
  const std::string& name = names[site];
  const RegionMatch match = region_for(name);
  if (match.region == nullptr) {
    const std::string meant = json::meant_word(name, region_names());
    const bool is_numbered = name.find_first_of("0123456789") != std::string::npos;  // "london2"
    if (!meant.empty() && !is_numbered)
      return base::text(quoted_site(name), " is not a cloud region, so it is a new site. Did you mean \"",
                        meant, "\"?");
    if (names.size() > 1 || !name.contains(' ')) return {};
    return quoted_site(name) + " is a single site. Separate sites with commas.";
  }
  for (std::size_t other = 0; other < names.size() && !match.is_exact; ++other) {
    if (built_in_round_trip_us(name, names[other]) == sites.round_trip_us(site, other))
      return base::text(quoted_site(name), " has the round trips of our nearest region, ",
                        match.region->label, '.');
  }
  return {};
}

}  // namespace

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
        !choice.other_round_trips_us && !choice.common_round_trip_us)
      return sim::Sites();
    return base::Error::at(choice.of_clients.empty() ? kRoundTripsField : kClientSiteField,
                           "expected sites for the servers too, got none");
  }
  if (choice.of_servers.size() > sim::kMaxMembers)
    return base::Error::at(
        kSitesField, base::text("expected at most ", sim::kMaxMembers, ", got ", choice.of_servers.size()));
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

base::Status check_pairs_differ(const SiteChoice& choice) {
  std::map<std::pair<std::string, std::string>, const RoundTrip*> seen;
  for (std::size_t i = choice.inherited; i < choice.round_trips.size(); ++i) {
    const RoundTrip& trip = choice.round_trips[i];
    const RoundTrip& first = *seen.emplace(ends_of(trip.between), &trip).first->second;
    if (first.time_us == trip.time_us) continue;
    return base::Error{base::text(quoted_site(first.between), ' ', base::format_duration(first.time_us),
                                  " has no effect, because ", quoted_site(trip.between), ' ',
                                  base::format_duration(trip.time_us), " overrides it")};
  }
  return {};
}

std::vector<std::string> site_warnings(const sim::WorldConfig& cluster) {
  std::vector<std::string> warnings;
  if (cluster.sites.empty()) return warnings;
  const std::vector<std::string>& names = cluster.sites.table().names;
  const std::vector<std::size_t> occupied = occupied_sites(cluster);
  for (std::size_t site = 0; site < names.size(); ++site) {
    if (std::string text = warning_about_site(cluster.sites, site); !text.empty())
      warnings.push_back(std::move(text));
    if (site != cluster.sites.of_clients() && !std::ranges::contains(occupied, site))
      warnings.push_back(base::text(site_label(names[site]),
                                    " has no server, because the cluster has only ", cluster.members, '.'));
  }
  // Round trips are known to a millisecond, so the latency of a data centre is not worth a word.
  if (const sim::TimeUs added_us = 2 * cluster.usual_latency_us(); added_us >= 1000 && names.size() > 1) {
    warnings.push_back(base::text(
        "The latency adds ", base::duration_for_people(added_us, false), " to every round trip, so ",
        site_label(names[0]), " to ", site_label(names[1]), " and back takes ",
        base::duration_for_people(added_us + cluster.sites.round_trip_us(0, 1), false), '.'));
  }
  return warnings;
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
    if (!std::ranges::contains(all, cluster.sites.of(node))) all.push_back(cluster.sites.of(node));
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
