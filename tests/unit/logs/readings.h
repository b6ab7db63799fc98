#pragma once
// Writes what a line tells in the notation of "yields" in assets/logs.

#include <string>
#include <string_view>
#include <vector>

#include "logs/lines/tables.h"

namespace raftarium::logs {

// "etcd: candidate self=8e9e term=3"
inline std::string yields_of(const Reading& reading) {
  const Saying& saying = reading.saying;
  std::string text = reading.product != 0 ? products()[reading.product].name + ": " : "";
  text += reading.is_event ? name_of(saying.kind) : reading.known ? "no event" : "not read";
  const auto add = [&](const std::string& name, std::string_view value) {
    if (!value.empty()) text += ' ' + name + '=' + std::string(value);
  };
  const auto number = [&](const char* name, auto value) {
    add(name, value == 0 ? "" : std::to_string(value));
  };
  const auto joined = [](const std::vector<std::string_view>& words) {
    std::string all;
    for (const std::string_view word : words) {
      if (!word.empty()) all += (all.empty() ? "" : ",") + std::string(word);
    }
    return all;
  };
  add("reason", name_of(saying.reason));
  add("sign", saying.sign);
  add("self", saying.self);
  add("peer", saying.peer);
  add("peers", joined(reading.peers));
  add("leader", saying.leader);
  add("group", saying.group);
  number("term", saying.term);
  number("other_term", saying.other_term);
  number("log_term", saying.log.term);
  number("index", saying.log.index);
  number("other_log_term", saying.other_log_term);
  number("other_index", saying.other_index);
  number("duration_us", saying.duration_us);
  add("detail", saying.detail);
  add("voters", joined(reading.voters));
  add("outgoing", joined(reading.outgoing));
  add("learners", joined(reading.learners));
  add("silent", joined(reading.silent));
  for (const Introduction& one : reading.introductions)
    add(one.of_self ? "own_names" : "names", joined({one.id, one.name, one.address}));
  const Settings& settings = reading.settings;
  add("cluster", settings.cluster);
  add("store", settings.store);
  add("version", settings.version);
  number("heartbeat_us", settings.heartbeat_us);
  number("election_us", settings.election_us);
  if (settings.pre_vote) add("uses_pre_vote", *settings.pre_vote ? "true" : "false");
  if (saying.pre_vote) text += " pre_vote";
  if (saying.out_of_date) text += " out_of_date";
  if (saying.of_client) text += " of_client";
  if (reading.begins_copy) text += " begins_copy";
  if (reading.ends_copy) text += " ends_copy";
  return text;
}

}  // namespace raftarium::logs
