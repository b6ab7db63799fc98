// raftarium-engine-node [BUG]: our own core behind the protocol of `raftarium check`. It shows that a correct Raft gets
// no finding, and that each bug gets the right one.

#include <algorithm>
#include <iostream>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "base/check.h"
#include "base/encoding.h"
#include "base/text.h"
#include "check/record/recording.h"
#include "json/json_view.h"
#include "json/json_writer.h"
#include "raft/message.h"
#include "raft/raft.h"

namespace {

namespace base = raftarium::base;
namespace check = raftarium::check;
namespace json = raftarium::json;
namespace raft = raftarium::raft;
using base::text;
using json::JsonView;

constexpr std::int64_t kTickMs = 10;

class EngineNode : public raft::Observer {
 public:
  explicit EngineNode(raft::Bugs bugs) : bugs_(bugs) {}

  void take(const JsonView& message) {
    const JsonView body = message["body"];
    const std::string type = body["type"].text();
    if (type == "init") return start(body);
    if (type == "tick") return tick(body);
    if (type == "save_ok") return finish_ready();
    if (type == "read" || type == "write" || type == "cas") return take_request(message, type);
    step(*raft::decode_message(base::Bytes(*base::parse_base64url(body["bytes"].text()))));
  }

  void observe(const raft::Event& event) override {
    using Kind = raft::Event::Kind;
    const std::string term = text(",\"term\":", event.term);
    const std::string peer = text(term, ",\"peer\":\"n", event.peer, "\"");
    if (event.kind == Kind::BecameFollower) tell("follower", peer);
    if (event.kind == Kind::BecameCandidate) tell("candidate", term);
    if (event.kind == Kind::BecameLeader)
      tell("leader", text(term, ",\"index\":", event.last.index, ",\"log_term\":", event.last.term));
    if (event.kind == Kind::VoteCast) tell("cast_vote", peer);
    if (event.kind == Kind::VoteReceived && event.granted) tell("got_vote", peer);
  }

 private:
  void send(const std::string& dest, const std::string& type, const std::string& fields) {
    out_ += text("{\"src\":\"", name_, "\",\"dest\":\"", dest, "\",\"body\":{\"type\":\"", type, "\"",
                 fields, "}}\n");
  }
  void tell(const std::string& event, const std::string& fields) { send("lab", event, fields); }
  void flush() { std::cout << std::exchange(out_, {}) << std::flush; }

  static std::string json_of(const raft::Entries& entries) {
    std::string list;
    for (const raft::Entry& entry : entries) {
      list += text(list.empty() ? "" : ",", "{\"term\":", entry.term, ",\"index\":", entry.index,
                   ",\"entry\":", json::quoted(entry.data.view()), "}");
    }
    return ",\"entries\":[" + list + "]";
  }

  void read_record(const JsonView& record) {
    if (record["term"].count() > 0) {
      storage_.set_hard_state(
          {raft::Term(record["term"].count()), raft::NodeId(record["vote"].count()), raft::Index(1)});
    }
    for (const auto& [name, entry] : record["entries"].fields()) {
      storage_.append(
          std::vector{raft::Entry{raft::Term(entry["term"].count()), raft::Index(entry["index"].count()),
                                  raft::EntryType::Normal, base::Bytes(entry["entry"].text())}});
    }
  }

  void start(const JsonView& init) {
    name_ = init["node_id"].text();
    auto first = std::make_shared<raft::Snapshot>();
    first->index = raft::Index(1);
    for (const auto& [name, id] : init["node_ids"].fields())
      first->conf_state.voters.push_back(check::server_named(id.text()));
    storage_.apply_snapshot(first);
    std::map<std::uint64_t, JsonView> records;
    for (const auto& [key, record] : init["saved"].fields()) records[json::view_of(key).count()] = record;
    for (const auto& [number, record] : records) read_record(record);
    records_ = records.size();
    raft::Config config;
    config.id = check::server_named(name_);
    config.election_ticks = static_cast<int>(*init["election_timeout_ms"].number() / kTickMs);
    config.heartbeat_ticks = static_cast<int>(*init["heartbeat_ms"].number() / kTickMs);
    config.applied = applied_;
    config.seed = reads_made_ = init["seed"].count();
    config.max_size_per_msg = config.seed % 3 == 0 ? 1000 : 0;
    config.max_committed_size_per_ready = raft::kNoLimit;
    config.max_inflight_msgs = config.seed % 2 == 0 ? 1 : 16;
    config.disable_proposal_forwarding = true;
    config.bugs = bugs_;
    next_tick_ms_ = *init["now_ms"].number() + kTickMs;
    send("c0", "init_ok", ",\"in_reply_to\":1,\"tick\":true");
    flush();
    const raft::Index last = storage_.last_index();
    tell("started",
         text(",\"term\":", storage_.hard_state().term, ",\"index\":", last,
              last.value() > 1 ? json_of(storage_.entries(raft::Index(2), last + 1, raft::kNoLimit).entries)
                               : ""));
    node_.emplace(raft::RawNode::create(config, storage_, this).value());
  }

  // Like etcd, the core restarts its election timer in every new term, and relies on PreVote against hasty candidates.
  // Without PreVote, a refused candidate must leave the timer running (Raft paper, Figure 2).
  void step(const raft::Message& message) {
    if (message.type != raft::MessageType::MsgVote || message.term <= node_->term())
      return void(node_->step(message));
    const raft::Status before = node_->status();
    node_->step(message);
    if (before.soft_state.role == raft::Role::Leader || node_->hard_state().vote == message.from) return;
    node_->set_randomized_election_timeout(
        std::max(1, before.randomized_election_timeout_ticks - before.election_elapsed_ticks));
  }

  // After a jump of the clock, one election is enough.
  void tick(const JsonView& body) {
    const std::int64_t now_ms = *body["now_ms"].number();
    const raft::Term term = node_->term();
    for (; next_tick_ms_ <= now_ms; next_tick_ms_ += kTickMs) {
      if (node_->term() == term) node_->tick();
    }
    while (!ready_ && node_->has_ready()) begin_ready();
    // A leader need not wait for its own disk to apply what a majority has.
    if (node_->role() == raft::Role::Leader && node_->commit() > applied_)
      apply_entries(node_->entries(applied_ + 1, node_->commit() + 1, raft::kNoLimit).entries);
    send("lab", "tick_ok", text(",\"next_ms\":", next_tick_ms_));
    flush();
  }

  void take_request(const JsonView& message, const std::string& type) {
    const std::string request =
        text("{\"src\":", message["src"].raw(), ",\"body\":", message["body"].raw(), "}");
    if (node_->role() != raft::Role::Leader) return answer(json::view_of(request), "error", ",\"code\":11");
    if (type == "read") {
      reads_[++reads_made_] = request;
      node_->read_index(reads_made_);
    } else if (node_->propose(base::Bytes(request)) == raft::Refusal::None) {
      proposed_.insert(message["src"].text());
    }
  }

  void answer(const JsonView& request, const std::string& type, const std::string& fields) {
    send(request["src"].text(), type, text(fields, ",\"in_reply_to\":", request["body"]["msg_id"].raw()));
  }

  void begin_ready() {
    ready_ = node_->ready();
    if (!ready_->entries.empty())
      tell("appended", text(",\"index\":", ready_->entries.back().index, json_of(ready_->entries)));
    if (!ready_->must_sync) return finish_ready();
    const raft::HardState state = node_->hard_state();
    const raft::NodeId vote = bugs_.contains(raft::Bug::VoteNotPersisted) ? raft::kNone : state.vote;
    send("disk", "save",
         text(",\"key\":", ++records_, ",\"value\":{\"term\":", state.term, ",\"vote\":", vote,
              json_of(ready_->entries), "}"));
    send_messages(bugs_.contains(raft::Bug::AckBeforeSync));
  }

  // A leader's appends need not wait for its own disk (dissertation §10.2.1).
  void send_messages(bool all) {
    std::erase_if(ready_->messages, [&](const raft::Message& message) {
      if (!all && message.type != raft::MessageType::MsgApp) return false;
      send(check::server_name(message.to), raft::describe(message.type),
           text(",\"term\":", message.term, ",\"index\":", message.index,
                ",\"entries\":", message.entries.size(), message.reject ? ",\"reject\":true" : "",
                ",\"bytes\":\"", base::base64url(raft::encode(message).view()), "\""));
      return true;
    });
  }

  void finish_ready() {
    if (!ready_->entries.empty()) storage_.append(ready_->entries);
    send_messages(true);
    apply_entries(ready_->committed_entries);
    for (const raft::ReadState& read : ready_->read_states) confirmed_.push_back(read);
    std::erase_if(confirmed_, [&](const raft::ReadState& read) {
      if (read.index > applied_) return false;
      if (const auto request = reads_.extract(read.context)) apply(json::view_of(request.mapped()));
      return true;
    });
    ready_.reset();
    node_->advance();
  }

  void apply_entries(const raft::Entries& entries) {
    for (const raft::Entry& entry : entries) {
      if (entry.index <= applied_) continue;
      applied_ = entry.index;
      tell("committed",
           text(",\"term\":", node_->term(), ",\"index\":", entry.index, ",\"log_term\":", entry.term));
      if (!entry.data.empty()) apply(json::view_of(entry.data.view()));
    }
  }

  void apply(const JsonView& request) {
    const JsonView body = request["body"];
    const std::string type = body["type"].text();
    const std::string key(body["key"].raw());
    const auto stored = store_.find(key);
    int code = type != "write" && stored == store_.end() ? 20 : 0;
    if (code == 0 && type == "cas" && stored->second != body["from"].raw()) code = 22;
    if (code == 0 && type != "read") store_[key] = body[type == "cas" ? "to" : "value"].raw();
    if (type != "read" && proposed_.erase(request["src"].text()) == 0) return;
    if (code != 0) return answer(request, "error", text(",\"code\":", code));
    answer(request, type + "_ok", type == "read" ? ",\"value\":" + stored->second : "");
  }

  raft::Bugs bugs_;
  std::string name_;
  std::string out_;
  raft::MemoryStorage storage_;
  std::optional<raft::RawNode> node_;
  std::optional<raft::Ready> ready_;  // waits for the disk
  std::uint64_t records_ = 0;
  std::int64_t next_tick_ms_ = 0;
  raft::Index applied_{1};
  std::map<std::string, std::string> store_;
  std::set<std::string> proposed_;  // the clients
  std::map<std::uint64_t, std::string> reads_;
  std::uint64_t reads_made_ = 0;
  std::vector<raft::ReadState> confirmed_;
};

}  // namespace

int main(int argc, char** argv) {
  std::ios::sync_with_stdio(false);
  raft::Bugs bugs;
  for (std::size_t i = 0; i < raft::kBugCount && argc > 1; ++i) {
    if (std::string_view(argv[1]) == raft::describe(static_cast<raft::Bug>(i)))
      bugs.insert(static_cast<raft::Bug>(i));
  }
  CHECK(argc == 1 || bugs.any(), "unknown bug ", argv[1]);
  EngineNode node(bugs);
  for (std::string line; std::getline(std::cin, line);) node.take(json::view_of(line));
}
