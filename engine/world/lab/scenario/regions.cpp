#include "lab/scenario/regions.h"

#include <algorithm>
#include <string>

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

// As json::without_case() spells them. That makes Google's us-east1 equal to Amazon's us-east-1, so a name is listed
// only if both are nearest to the same region.
struct OtherNames {
  std::string_view region;
  std::string_view azure;
  std::string_view nearby;
};
constexpr std::array<OtherNames, 12> kOtherNames{{
    {"frankfurt", "germanywestcentral",
     "eucentral1 eucentral2 eusouth1 europewest3 europewest6 berlin munich zurich milan"},
    {"amsterdam", "westeurope", "europewest1 europewest4 brussels"},
    {"london", "uksouth", "euwest2 euwest3 europewest2 europewest9 ukwest francecentral paris"},
    {"dublin", "northeurope", "euwest1 ireland"},
    {"virginia", "eastus",
     "useast1 useast2 useast4 useast5 cacentral1 eastus2 canadacentral "
     "newyork nyc boston ashburn ohio toronto montreal"},
    {"iowa", "centralus", "uscentral1 northcentralus chicago"},
    {"california", "westus",
     "uswest1 uswest2 westus2 westus3 sanfrancisco sanjose losangeles oregon seattle"},
    {"sao_paulo", "brazilsouth", "saeast1 southamericaeast1"},
    {"pune", "centralindia", "apsouth1 apsouth2 asiasouth1 mumbai bangalore"},
    {"singapore", "southeastasia", "apsoutheast1 apsoutheast3 asiasoutheast1 jakarta"},
    {"tokyo", "japaneast", "apnortheast1 apnortheast2 apnortheast3 asianortheast1 japanwest osaka seoul"},
    {"sydney", "australiaeast", "apsoutheast2 australiasoutheast1 melbourne"},
}};

// Returns kRegions.size() if there is none.
std::size_t region_named(std::string_view name) {
  std::size_t at = 0;
  while (at < kRegions.size() && name != kRegions[at].name) ++at;
  return at;
}

}  // namespace

std::span<const Region> regions() { return kRegions; }

std::string_view site_label(std::string_view name) {
  const std::size_t at = region_named(name);
  return at < kRegions.size() ? kRegions[at].label : name;
}

RegionMatch region_for(std::string_view site) {
  if (const std::size_t at = region_named(site); at < kRegions.size()) return {&kRegions[at], true};
  std::string plain = json::without_case(site);
  const bool is_zone = plain.size() > 2 && plain.find_last_of("0123456789") == plain.size() - 2;
  if (is_zone) plain.pop_back();
  const std::string word = ' ' + plain + ' ';
  for (const OtherNames& row : kOtherNames) {
    if (plain == row.azure || base::text(' ', row.nearby, ' ').contains(word))
      return {&kRegions.at(region_named(row.region)), plain == row.azure};
  }
  return {};
}

std::optional<sim::TimeUs> built_in_round_trip_us(std::string_view a, std::string_view b) {
  const Region* first = region_for(a).region;
  const Region* second = region_for(b).region;
  if (first == nullptr || second == nullptr || first == second) return std::nullopt;
  const auto earlier = static_cast<std::size_t>(std::min(first, second) - kRegions.data());
  return sim::TimeUs{1000} * std::max(first, second)->round_trips_ms.at(earlier);
}

}  // namespace raftarium::lab
