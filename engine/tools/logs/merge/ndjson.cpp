#include "logs/merge/ndjson.h"

#include <nlohmann/json.hpp>

#include "base/encoding.h"

namespace raftarium::logs {

std::string iso_time(TimeUs time_us) {
  const std::string micros = std::to_string(1000 + (time_us % 1000 + 1000) % 1000).substr(1);
  return date(time_us) + 'T' + time_of_day(time_us) + (micros == "000" ? "" : micros) + 'Z';
}

std::string to_ndjson(const History& history, const Event& event) {
  using Json = nlohmann::ordered_json;
  const Collection& found = history.collection();
  const auto member = [&](Names::Id id) {
    return history.member_named(id) == kNobody ? history.text(id)
                                               : history.member(history.member_named(id)).name;
  };
  Json json = {{"time", iso_time(event.time_us)}, {"member", history.member(event.self).name}};
  json["event"] = name_of(event.kind);
  const auto number = [&](const char* key, std::uint64_t value) {
    if (value != 0) json[key] = value;
  };
  number("term", event.term);
  if (event.peer_name != 0) json["peer"] = member(event.peer_name);
  if (loses_own_lead(event)) json["peer"] = history.member(event.self).name;
  number("other_term", event.other_term);
  if (event.reason != Reason::None) json["reason"] = name_of(event.reason);
  if (event.leader_name != 0) json["known_leader"] = member(event.leader_name);
  if (event.sign != 0) json["sign"] = found.sign(event);
  if (event.detail != 0) json["detail"] = found.names.text(event.detail);
  if (event.of_client) json["of_client"] = true;
  if (event.pre_vote) json["pre_vote"] = true;
  if (event.out_of_date) json["out_of_date"] = true;
  number("log_term", event.log.term);
  number("index", event.log.index);
  // A number identifies the entry without revealing its content.
  if (event.content != 0) json["entry"] = '#' + base::hex(event.content);
  number("duration_us", static_cast<std::uint64_t>(event.duration_us));
  const Configuration& configuration = found.configuration(event);
  if (!configuration.voters.empty()) json["voters"] = mapped(configuration.voters, member);
  if (!configuration.outgoing.empty()) json["outgoing"] = mapped(configuration.outgoing, member);
  if (!configuration.learners.empty()) json["learners"] = mapped(configuration.learners, member);
  if (event.is(Kind::Started, Kind::Restored)) {
    const Process& who = history.process(event);
    if (who.heartbeat_us > 0) json["heartbeat"] = std::to_string(who.heartbeat_us / 1000) + "ms";
    if (who.election_us > 0) json["election_timeout"] = std::to_string(who.election_us / 1000) + "ms";
    if (who.pre_vote) json["pre_vote"] = *who.pre_vote;
  }
  if (!found.has_times) json["time_unknown"] = true;
  if (event.in_seconds) json["whole_seconds"] = true;
  if (event.times > 1) json["times"] = event.times;
  json["place"] = found.place(event.place);
  if (const std::string_view text = found.text(event); !text.empty()) json["text"] = std::string(text);
  return json.dump(-1, ' ', false, Json::error_handler_t::replace);
}

}  // namespace raftarium::logs
