// A skeleton for `g++ -std=c++20 -o raft raft.cpp && raftarium check -- ./raft`. Write Raft in start() and
// receive(). One loop handles one thing at a time. Print only to std::cerr. Needs nlohmann-json3-dev.
#include <functional>
#include <iostream>
#include <map>
#include <nlohmann/json.hpp>
#include <random>

using Json = nlohmann::json;
using Then = std::function<void()>;
std::string id;
std::vector<std::string> peers;
long now = 0, last_id = 0;
std::mt19937 chance;
std::map<std::string, std::pair<long, Then>> timers;
std::map<long, Then> saves;

void send(const std::string& dest, const Json& body) {
  std::cout << Json{{"src", id}, {"dest", dest}, {"body", body}} << '\n';
}
void reply(const Json& request, Json body) {
  body["in_reply_to"] = request["body"].value("msg_id", 0L);
  send(request["src"], body);
}
void tell(const std::string& event, Json fields) {
  fields["type"] = event;
  send("lab", fields);
}
// `event` is snapshot_taken or snapshot_restored. Equal states give equal texts, because keys are sorted.
void tell_snapshot(const std::string& event, long index, long log_term, const Json& state) {
  tell(event, {{"index", index}, {"log_term", log_term}, {"state", state.dump()}});
}
// Calls `then` when the value is durable. After a restart it is in init["saved"][key].
void save(const std::string& key, const Json& value, const Then& then) {
  saves[++last_id] = then;
  send("disk", {{"type", "save"}, {"msg_id", last_id}, {"key", key}, {"value", value}});
}
// Replaces the timer of this name.
void set_timer(const std::string& name, long ms, const Then& then) { timers[name] = {now + ms, then}; }

// `init` has election_timeout_ms, heartbeat_ms and saved. If it has snapshot_entries, take snapshots.
void start(const Json& init) { std::cerr << "started with " << init["saved"] << '\n'; }

// Gets read, write and cas from clients, and your own messages from peers.
void receive(const Json& message, const std::string& type) {
  if (type == "read" || type == "write" || type == "cas")
    reply(message, {{"type", "error"}, {"code", 11}, {"text", "not the leader"}});
}

void tick(const Json& request) {
  for (const auto& [name, before] : std::map(timers)) {
    if (timers.count(name) && timers[name].first <= now) timers.extract(name).mapped().second();
  }
  long next = now + 1000;
  for (const auto& [name, timer] : timers) next = std::min(next, timer.first);
  reply(request, {{"type", "tick_ok"}, {"next_ms", next}});
}

int main() {
  std::ios::sync_with_stdio(false);
  for (std::string line; std::getline(std::cin, line);) {  // reading flushes std::cout
    const Json message = Json::parse(line), &body = message["body"];
    const std::string type = body["type"];
    now = message.value("now_ms", body.value("now_ms", now));
    if (type == "init") {
      id = body["node_id"];
      chance.seed(body["seed"].get<unsigned>());
      peers = body["node_ids"];
      std::erase(peers, id);
      reply(message, {{"type", "init_ok"}, {"tick", true}});
      start(body);
    } else if (type == "tick") {
      tick(message);
    } else if (type == "save_ok") {
      saves.extract(body["in_reply_to"].get<long>()).mapped()();
    } else {
      receive(message, type);
    }
  }
}
