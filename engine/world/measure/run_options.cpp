#include "measure/run_options.h"

#include <algorithm>
#include <charconv>
#include <vector>

#include "base/encoding.h"
#include "base/strings.h"
#include "base/text.h"
#include "json/did_you_mean.h"

namespace raftarium::measure {

bool is_run_option(std::string_view name) {
  return name == "fault" || name == "via" || name == "writes_per_second";
}

std::string option_name_in(std::string_view change) {
  std::string name(base::trimmed(change.substr(0, change.find('='))));
  std::ranges::replace(name, '-', '_');
  return name;
}

base::Status set_run_option(std::string_view name, std::string_view value, RunOptions& options) {
  value = base::trimmed(value);
  const auto refusal = [&](const std::string& expected, const std::string& hint) {
    return base::Error{base::text(name, ": expected ", expected, ", got \"",
                                  base::printable(base::beginning(value, 40)), '"', hint)};
  };
  if (name == "via") {
    options.via = value;  // plan_of() knows the servers
    return {};
  }
  if (name == "writes_per_second") {
    std::uint32_t rate = 0;
    const auto [end, error] = std::from_chars(value.data(), value.data() + value.size(), rate);
    if (error != std::errc() || end != value.data() + value.size() || rate > kMaxWritesPerSecond)
      return refusal(base::text("a whole number from 0 to ", kMaxWritesPerSecond), "");
    options.writes_per_second = rate;
    return {};
  }
  std::vector<std::string> names;
  for (const FaultInfo& fault : kFaults) {
    if (value == fault.name) {
      options.fault = static_cast<LeaderFault>(names.size());
      return {};
    }
    names.emplace_back(fault.name);
  }
  return refusal(base::listed(names, "or"), json::did_you_mean(value, names));
}

std::string via_in_words(const std::string& via) {
  if (via.empty() || via == "leader") return "the leader";
  return via == "follower" ? "a follower" : via == "nearest" ? "the nearest server" : via;
}

}  // namespace raftarium::measure
