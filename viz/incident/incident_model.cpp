#include "viz/incident/incident_model.h"

#include <algorithm>
#include <utility>

namespace raftarium::viz {
namespace {

// If a log is known to be complete, silence at its end means that nothing happened.
bool is_silent_and_runs(const logs::Account& account, std::uint32_t member) {
  const auto ended = [&](const logs::Outage& outage) {
    const auto& who = outage.members;
    return outage.kind == logs::Outage::Kind::Down && !outage.came_back &&
           std::ranges::contains(who, member);
  };
  const auto& outages = account.chronicle.outages;
  return account.history.collection().until_us > 0 && std::ranges::none_of(outages, ended);
}

}  // namespace

IncidentModel::IncidentModel(logs::Account its_account)
    : account(std::move(its_account)),
      template_lists(logs::template_lists(account)),
      axis(account),
      votes(logs::find_votes(account.history)),
      moments(account),
      lanes(account.history.members().size()) {
  const logs::History& history = account.history;
  const auto& processes = history.collection().processes;
  std::vector<Stretch> now(processes.size());
  for (std::size_t i = 0; i < processes.size(); ++i) now[i].from_us = processes[i].first_us;
  const auto finish = [&](std::uint32_t member, std::uint32_t process, logs::TimeUs until_us) {
    now[process].until_us = until_us;
    lanes[member].push_back(now[process]);
    now[process].from_us = until_us;
  };
  for (const logs::Event& event : history.events()) {
    Stretch& stretch = now[event.process];
    if (event.term <= stretch.term || event.kind == logs::Kind::TimedOut) continue;
    finish(event.self, event.process, event.time_us);
    stretch.term = event.term;
  }
  for (std::uint32_t member = 0; member < lanes.size(); ++member) {
    for (const std::uint32_t process : history.member(member).processes) {
      const bool runs =
          process == history.member(member).processes.back() && is_silent_and_runs(account, member);
      finish(member, process, runs ? history.end_us() : processes[process].last_us);
    }
  }
}

}  // namespace raftarium::viz
