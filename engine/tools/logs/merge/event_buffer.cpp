#include "logs/merge/event_buffer.h"

#include <algorithm>

#include "base/encoding.h"
#include "base/hash.h"
#include "logs/lines/scan.h"
#include "logs/lines/tables.h"

namespace raftarium::logs {

namespace {

constexpr std::size_t kMaxContent = 60;
constexpr TimeUs kMaxApartUs = 2'000'000;   // between similar events that are counted as one
constexpr TimeUs kMostSpanUs = 10'000'000;  // from the first to the last of them

// These events come in large numbers, so counting them loses nothing.
constexpr Kind kFloods[] = {Kind::PeerDown,      Kind::LowerTerm,  Kind::SlowApply,  Kind::SlowSync,
                            Kind::LateHeartbeat, Kind::Overloaded, Kind::ClockApart, Kind::RefusedRemoved,
                            Kind::Appended,      Kind::Committed,  Kind::Failed,     Kind::NoLeader,
                            Kind::CannotStand,   Kind::Sign,       Kind::Alarm,      Kind::Advertises};
// Without these events there is no history.
constexpr Kind kVital[] = {Kind::Started, Kind::Restored,  Kind::RefusedStart, Kind::Stopping,
                           Kind::Leader,  Kind::Candidate, Kind::NoQuorum,     Kind::Configuration,
                           Kind::Added,   Kind::Promoted,  Kind::Removed,      Kind::RemovedSelf};

// Returns the same number for the same text. Texts written by to_ndjson() are such numbers already.
std::uint64_t number_of_content(std::string_view text) {
  if (text.empty()) return 0;
  if (const auto number = hex_in(text.substr(1)); number && text.size() == 17 && text[0] == '#')
    return *number;
  base::Hasher hasher;
  hasher.add(text);
  return std::max<std::uint64_t>(hasher.digest(), 1);
}

// Returns the message with the fields that add information: "n1 committed term=2 log_term=2 index=7".
std::string text_of(const Record& record, const Saying& saying) {
  if (record.dialect == Dialect::Own && record.fields.has("text"))
    return std::string(record.fields.get("text"));
  std::string text(record.message);
  const auto add = [&](std::string_view name, std::string_view value) {
    if (!value.empty()) text.append(1, ' ').append(name).append(1, '=').append(value);
  };
  if (!is_generic(record.dialect)) {
    for (const std::string& key : word_list("quoted_fields").words) {
      if (!text.contains(record.fields.get(key))) add(key, record.fields.get(key));
    }
    return text;
  }
  if (!saying.self.empty()) text = std::string(saying.self) + ' ' + text;
  add("peer", saying.peer);
  for (const auto& [name, value] :
       {std::pair("term", saying.term), std::pair("other_term", saying.other_term),
        std::pair("log_term", saying.log.term), std::pair("index", saying.log.index)}) {
    if (value != 0) add(name, std::to_string(value));
  }
  add("entry", base::beginning(saying.content, kMaxContent));
  return text;
}

}  // namespace

bool EventBuffer::keep(Event event, const Record& record, const Reading& reading) {
  ++found_.events_read;
  const Saying& saying = reading.saying;
  static_cast<Happening&>(event) = static_cast<const Happening&>(saying);
  event.content = number_of_content(saying.content);

  event.peer_name = found_.names.id(saying.peer);
  event.leader_name = found_.names.id(saying.leader);
  event.detail = found_.names.id(saying.detail);
  event.sign = found_.signs.id(saying.sign);

  const bool is_entry = event.is(Kind::Committed) && event.log.index > 0;
  const bool is_flood = contains(kFloods, event.kind) && !is_entry && !event.is_loose;
  const Like like(event.process, event.kind, event.reason, event.peer_name, event.sign, event.detail,
                  event.out_of_date);
  const auto before = is_flood ? last_like_.find(like) : last_like_.end();
  if (before != last_like_.end() && count_in(found_.events[before->second], event)) return false;
  if (found_.events.size() >= (contains(kVital, event.kind) ? kMaxEvents : kMaxEvents * 3 / 4)) {
    ++found_.dropped;
    return false;
  }
  if (is_flood) last_like_[like] = found_.events.size();
  event.configuration = keep_configuration(reading);
  // Entries may use only half of the space, so that rare events can keep their texts.
  if (found_.texts.size() + kMaxQuoted < kMaxTextBytes / (is_entry ? 2 : 1))
    event.text = found_.keep_text(base::beginning(text_of(record, saying), kMaxQuoted));
  found_.events.push_back(event);
  if (!event.is(Kind::Started)) ++found_.processes[event.process].events;
  return true;
}

bool EventBuffer::count_in(Event& before, const Event& event) const {
  const TimeUs most_us = found_.events.size() > kMaxEvents / 2 ? 60 * kMostSpanUs : kMostSpanUs;
  if (event.time_us < before.until_us || event.time_us - before.until_us > kMaxApartUs ||
      event.time_us - before.time_us > most_us)
    return false;
  before.until_us = event.time_us;
  before.duration_us = std::max(before.duration_us, event.duration_us);
  before.log = event.log;
  ++before.times;
  return true;
}

std::uint32_t EventBuffer::keep_configuration(const Reading& reading) {
  if (reading.voters.empty() && reading.learners.empty()) return 0;
  const auto ids = [&](const std::vector<std::string_view>& names) {
    std::vector<Names::Id> all =
        mapped(names, [&](std::string_view name) { return found_.names.id(name); });
    std::ranges::sort(all);
    return all;
  };
  const Configuration configuration{ids(reading.voters), ids(reading.outgoing), ids(reading.learners),
                                    ids(reading.silent)};
  if (const auto known = configurations_.find(configuration); known != configurations_.end())
    return known->second;
  if (configurations_.size() >= Names::kMost / 4) return 0;
  found_.configurations.push_back(configuration);
  return configurations_[configuration] = static_cast<std::uint32_t>(found_.configurations.size() - 1);
}

}  // namespace raftarium::logs
