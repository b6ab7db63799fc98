// Reads the messages of hashicorp/raft, both of hclog ("entering candidate state: node=… term=19") and of earlier
// versions ("Node at 10.0.0.1:8300 [Candidate] entering Candidate state in term 19").

#include <algorithm>
#include <array>
#include <string>

#include "logs/lines/words.h"

namespace raftarium::logs {

namespace {

// "Node at 10.0.0.1:8300 [Candidate]"
std::string_view node_at(std::string_view text) {
  Scan scan(text);
  return scan.take_until("node at ") ? scan.take_word() : std::string_view();
}

// "{Voter vault-2 vault-2.vault-internal:8201}", "{Voter 10.0.0.12:8300 10.0.0.12:8300}", or just an id or address.
std::string_view peer_in(std::string_view text, Reading& reading) {
  text = trimmed(text);
  if (text.empty() || text[0] != '{') return Scan(text).take_word();
  Scan scan(text.substr(1, text.find('}') - 1));
  scan.take_word();  // its suffrage
  const std::string_view id = scan.take_word();
  reading.introductions.push_back({false, id, {}, scan.take_word()});
  return id;
}

// A field with the other member. It is a text as above, or an object in JSON:
// {"Suffrage":0,"ID":"vault-2","Address":"…:8201"}.
std::string_view peer_in_field(const Fields& fields, std::string_view key, Reading& reading) {
  if (const std::string_view text = fields.get(key); !text.empty()) return peer_in(text, reading);
  const std::string prefix = std::string(key) + '.';
  const std::string_view id = fields.get(prefix + "ID");
  if (!id.empty()) reading.introductions.push_back({false, id, {}, fields.get(prefix + "Address")});
  return id;
}

// hclog writes durations as text, but as nanoseconds in JSON.
TimeUs passed_in(std::string_view text) {
  if (const auto ns = number_in(text)) return static_cast<TimeUs>(*ns / 1000);
  return duration_in(text).value_or(0);
}

// "[{Suffrage:Voter ID:a Address:10.0.0.1:8300} {Suffrage:Nonvoter …}]"
void read_servers(std::string_view text, Reading& reading) {
  Scan scan(text);
  while (scan.take_until("{suffrage:")) {
    const bool voter = scan.take("voter");
    if (!scan.take_until("id:")) return;
    const std::string_view id = scan.take_word();
    if (!scan.take_until("address:")) return;
    const std::string_view rest = scan.rest();
    const std::string_view address = rest.substr(0, rest.find_first_of("} "));
    (voter ? reading.voters : reading.learners).push_back(id);
    reading.introductions.push_back({false, id, {}, address});
  }
}

std::string_view behind(std::string_view text, std::string_view words) {
  Scan scan(text);
  return scan.take_until(words) ? scan.rest() : std::string_view();
}

bool read_state(const Record& record, Reading& reading) {
  const std::string_view message = record.message;
  const Fields& fields = record.fields;
  if (!has_word(message, "entering ") || !has_word(message, " state")) return false;
  const std::string_view state = behind(message, "entering ");
  const std::string_view node = fields.get("node", "leader", "follower");
  if (begins_with(state, "follower")) {
    Saying& saying = reading.say(Kind::Follower);
    const std::string_view address = fields.get("leader-address", "leader");
    saying.peer = fields.get("leader-id");
    const bool named = !saying.peer.empty();
    if (!named) saying.peer = address;
    if (saying.peer.empty()) {
      Scan old(behind(message, "(leader: \""));  // (Leader: "10.0.0.3:8300")
      saying.peer = old.rest().substr(0, old.rest().find('"'));
    } else if (named && !address.empty()) {
      reading.introductions.push_back({false, saying.peer, {}, address});
    }
  } else if (begins_with(state, "candidate")) {
    Saying& saying = reading.say(Kind::Candidate);
    saying.term_is_next = true;
    saying.term = number_in(fields.get("term")).value_or(0);
    if (saying.term == 0) saying.term = Scan(behind(message, "in term ")).take_number().value_or(0);
  } else if (begins_with(state, "leader")) {
    reading.say(Kind::Leader);
  } else {
    return false;
  }
  const std::string_view self =
      node_at(begins_with(state, "follower") && !fields.empty() ? fields.get("follower")
              : node.empty()                                    ? message
                                                                : node);
  if (!self.empty()) reading.introductions.push_back({true, {}, {}, self});
  return true;
}

bool read_votes(const Record& record, Reading& reading) {
  const std::string_view message = record.message;
  const Fields& fields = record.fields;
  const std::uint64_t term = number_in(fields.get("term")).value_or(0);
  if (begins_with(message, "heartbeat timeout ") || begins_with(message, "election timeout reached")) {
    Saying& saying = reading.say(Kind::TimedOut);
    saying.peer = fields.get("last-leader-id", "last-leader-addr", "last-leader");
    if (saying.peer.empty()) {  // Heartbeat timeout from "10.0.0.3:8300" reached
      const std::string_view old = behind(message, "timeout from \"");
      saying.peer = old.substr(0, old.find('"'));
    }
    if (has_word(message, "not triggering")) reading.is_event = false;
    return true;
  }
  if (begins_with(message, "rejecting vote request") || begins_with(message, "rejecting vote from") ||
      begins_with(message, "rejecting pre-vote request")) {
    Saying& saying = reading.say(Kind::RefusedVote);
    saying.pre_vote = has_word(message, "pre-vote");
    const std::string_view field = fields.get("from", "candidate");
    saying.peer = field.empty() ? Scan(behind(message, " from ")).take_word() : field;
    saying.reason = has_word(message, "have a leader")     ? Reason::HasLeader
                    : has_word(message, "is greater")      ? Reason::OlderLog
                    : has_word(message, "not a voter")     ? Reason::NotAVoter
                    : has_word(message, "not in configur") ? Reason::NotAVoter
                                                           : Reason::None;
    return true;
  }
  // "vote denied" is ignored, because it also appears for members that did not answer.
  if (begins_with(message, "vote granted") || begins_with(message, "pre-vote granted")) {
    Saying& saying = reading.say(Kind::GotVote);
    saying.pre_vote = lower(message[0]) == 'p';
    const std::string_view field = fields.get("from");
    saying.peer = field.empty() ? Scan(behind(message, " from ")).take_word() : field;
    saying.term = term;
    return true;
  }
  if (begins_with(message, "asking for vote") || begins_with(message, "asking for pre-vote")) {
    Saying& saying = reading.say(Kind::AskedVote);
    saying.pre_vote = has_word(message, "pre-vote");
    saying.peer = fields.get("from");
    saying.term = term;
    reading.introductions.push_back({false, saying.peer, {}, fields.get("address")});
    return true;
  }
  if (has_word(message, "duplicate requestvote")) {
    Saying& saying = reading.say(Kind::RefusedVote);
    saying.reason = Reason::AlreadyVoted;
    saying.peer = fields.get("candidate");
    saying.other_term = term;
    return true;
  }
  if (begins_with(message, "pre-vote successful")) {
    reading.say(Kind::Candidate).term = term;
    reading.settings.pre_vote = true;
    return true;
  }
  if (begins_with(message, "voting for self") || begins_with(message, "pre-voting for self")) {
    reading.introductions.push_back({true, fields.get("id"), {}, {}});
    return reading.known = true;
  }
  return reading.known =
             begins_with(message, "election won") || begins_with(message, "vote denied") ||
             begins_with(message, "pre-vote denied") || begins_with(message, "votes needed") ||
             begins_with(message, "calculated votes needed") || begins_with(message, "vote received") ||
             begins_with(message, "pre-vote received") || begins_with(message, "pre-vote campaign failed");
}

// A sealed Vault still accepts connections and answers with the first error. A Vault that is being sealed can no longer
// send requests, and reports the second.
Reason reason_of_failure(std::string_view error) {
  const bool sealed = has_word(error, "tls: internal error") || has_word(error, "no client configured");
  return sealed ? Reason::Closed : reason_of(error);
}

bool read_contact(const Record& record, Reading& reading) {
  const std::string_view message = record.message;
  const Fields& fields = record.fields;
  if (begins_with(message, "failed to contact quorum")) {
    reading.say(Kind::NoQuorum);
    return true;
  }
  if (begins_with(message, "failed to contact")) {
    Saying& saying = reading.say(Kind::PeerDown);
    saying.reason = Reason::Timeout;
    saying.peer = fields.get("server-id");
    std::string_view time = fields.get("time");
    if (saying.peer.empty()) saying.peer = Scan(behind(message, "failed to contact ")).take_word();
    if (time.empty()) time = trimmed(behind(message, " in "));
    saying.duration_us = passed_in(time);
    return true;
  }
  for (const std::string_view words :
       {"failed to heartbeat to", "failed to appendentries to", "failed to make requestvote rpc",
        "failed to pipeline appendentries", "failed to start pipeline replication to"}) {
    if (!begins_with(message, words)) continue;
    Saying& saying = reading.say(Kind::PeerDown);
    saying.peer = peer_in_field(fields, "peer", reading);
    if (saying.peer.empty()) saying.peer = peer_in_field(fields, "target", reading);
    if (!saying.peer.empty()) {
      saying.reason = reason_of_failure(fields.get("error"));
      return true;
    }
    std::string_view told = message.substr(words.size());
    if (begins_with(told, " to ")) told = told.substr(4);
    // If only the error is left, it contains the address: "dial tcp 10.0.0.2:8300: connect: connection refused".
    if (const std::string_view dialled = behind(told, "dial tcp "); begins_with(trimmed(told), "dial "))
      told = dialled;
    saying.peer = peer_in(told, reading);
    saying.reason = reason_of_failure(message);
    return true;
  }
  if (begins_with(message, "pipelining replication")) {
    const std::string_view peer = peer_in_field(fields, "peer", reading);
    reading.say(Kind::PeerUp);
    reading.saying.peer = peer.empty() ? peer_in(behind(message, "to peer "), reading) : peer;
    return true;
  }
  if (begins_with(message, "peer has newer term") ||
      has_word(message, "has newer term, stopping replication")) {
    reading.say(Kind::HigherTerm);
    reading.saying.peer = fields.empty() ? peer_in(behind(message, "peer "), reading)
                                         : peer_in_field(fields, "peer", reading);
    return true;
  }
  if (has_word(message, "with a newer term") || begins_with(message, "newer term discovered")) {
    reading.say(Kind::HigherTerm);
    return true;
  }
  return false;
}

bool read_members(const Record& record, Reading& reading) {
  const std::string_view message = record.message;
  const Fields& fields = record.fields;
  if (begins_with(message, "initial configuration")) {
    reading.say(Kind::Restored);
    read_servers(fields.empty() ? message : fields.get("servers"), reading);
    return true;
  }
  if (begins_with(message, "updating configuration")) {
    reading.say(Kind::Configuration);
    read_servers(fields.empty() ? message : fields.get("servers"), reading);
    return true;
  }
  // A leader starts replicating to a peer when it is elected, and stops when it steps down.
  static constexpr std::array<std::string_view, 23> kQuiet = {"added peer",
                                                              "aborting pipeline replication",
                                                              "accepted connection",
                                                              "appendentries rejected",
                                                              "starting autopilot",
                                                              "stopping autopilot",
                                                              "promoting server",
                                                              "removed server",
                                                              "failed to get previous log",
                                                              "failed to decode incoming command",
                                                              "failed to flush response",
                                                              "failed to accept connection",
                                                              "clearing log suffix",
                                                              "unable to get address",
                                                              "updating autopilot persisted state",
                                                              "lost leadership during",
                                                              "using ",
                                                              "starting snapshot",
                                                              "compacting logs",
                                                              "skipping application",
                                                              "error checking if this node",
                                                              "votes",
                                                              "snapshot complete"};
  if (std::any_of(kQuiet.begin(), kQuiet.end(),
                  [&](std::string_view one) { return begins_with(message, one); }))
    return reading.known = true;
  if (begins_with(message, "removed peer")) {
    const std::string_view field = fields.get("peer");
    reading.say(Kind::Removed).peer =
        field.empty() ? Scan(behind(message, "removed peer ")).take_word() : field;
    return true;
  }
  if (begins_with(message, "removed ourself") ||
      has_word(fields.get("error"), "has been removed from the ha cluster")) {
    reading.say(Kind::RemovedSelf);
    return true;
  }
  // Members without a vote write this when they miss the leader: learners, removed members, and those whose
  // configuration was in a part of the log that was truncated.
  if (begins_with(message, "not part of stable configuration")) return reading.known = true;
  // From serf: "EventMemberJoin: n67.dc1 10.38.33.31"
  if (Scan scan(message); scan.take_until("eventmemberjoin: ")) {
    const std::string_view name = scan.take_word();
    reading.introductions.push_back({false, {}, name.substr(0, name.find('.')), scan.take_word()});
    return reading.known = true;
  }
  // From Consul and Nomad, for servers only: "Adding LAN server: server="n67 (Addr: tcp/10.38.33.31:8300) (DC: dc1)""
  if (begins_with(message, "adding lan server") || begins_with(message, "removing lan server")) {
    const std::string_view field = fields.get("server");
    Scan server(field.empty() ? behind(message, "lan server ") : field);
    const std::string_view name = server.take_word();
    if (server.take_until("(addr: tcp/"))
      reading.introductions.push_back(
          {false, {}, name, server.rest().substr(0, server.rest().find(')')), lower(message[0]) == 'a'});
    return reading.known = true;
  }
  return false;
}

// The settings that a program prints before its log, one per line, or all in one line if they were joined.
bool read_banner(std::string_view message, Reading& reading) {
  const auto value = [&](std::string_view name) {
    const std::string_view rest = behind(message, name);
    return rest.substr(0, rest.find('\''));
  };
  const std::string_view id = value("node id: '");  // Consul's
  const std::string_view name = value("node name: '");
  if (!id.empty() || !name.empty()) reading.introductions.push_back({true, id, name, {}});
  return !id.empty() || !name.empty() || has_word(message, "api address: ") ||
         begins_with(message, "administrative namespace:");
}

// "&raft.Config{ProtocolVersion:3, HeartbeatTimeout:5000000000, …, LocalID:"vault-2", …, PreVoteDisabled:false, …}"
void read_settings(std::string_view config, Reading& reading) {
  const std::string_view id = behind(config, "localid:\"");
  if (!id.empty()) reading.introductions.push_back({true, id.substr(0, id.find('"')), {}, {}});
  // The election timeout is longer until the member has joined. The lease is always half of the final one.
  Scan scan(behind(config, "leaderleasetimeout:"));
  reading.settings.election_us = static_cast<TimeUs>(scan.take_number().value_or(0) / 1000) * 2;
  if (const std::string_view off = behind(config, "prevotedisabled:"); !off.empty())
    reading.settings.pre_vote = begins_with(off, "false");
}

bool read_around(const Record& record, Reading& reading) {
  const std::string_view message = record.message;
  if (has_word(message, "new leader elected")) {
    const std::string_view field = record.fields.get("payload");
    reading.saying.may_name_self = true;
    reading.say(Kind::Follows).peer =
        field.empty() ? Scan(behind(message, "elected: ")).take_word() : field;
    return true;
  }
  if (has_word(message, "leadership lost")) {
    reading.say(Kind::LostLeader);
    return true;
  }
  const bool banner = read_banner(message, reading);
  if (begins_with(message, "==>")) {
    // "==> Starting Consul agent...", "==> Vault server started! Log data will stream in below:"
    const bool starts = has_word(message, "==> starting ") && has_word(message, " agent...");
    if (starts || has_word(message, "server started")) {
      reading.say(Kind::Started);
    } else if (has_word(message, "shutdown triggered")) {
      reading.say(Kind::Stopping);
    }
    return reading.known = true;
  }
  // Consul's first line. In JSON, it is the only one that shows a start.
  if (begins_with(message, "bootstrap_expect > 0")) {
    reading.say(Kind::Started);
    return true;
  }
  if (banner) return reading.known = true;
  if (begins_with(message, "caught signal") || begins_with(message, "gracefully shutting down") ||
      begins_with(message, "requesting shutdown")) {
    reading.say(Kind::Stopping);
    return true;
  }
  // A new Vault seals itself after its keys were created.
  if (begins_with(message, "marked as sealed") || begins_with(message, "root token generated")) {
    reading.say(Kind::Stopping).reason = Reason::Sealed;
    return true;
  }
  if (begins_with(message, "creating raft")) {
    read_settings(record.fields.get("config"), reading);
    return reading.known = true;
  }
  if (begins_with(message, "starting leadership transfer")) {
    const std::string_view heir = record.fields.get("id");
    reading.say(Kind::TransferBegun).peer = heir == "<nil>" ? std::string_view() : heir;
    return true;
  }
  // Vault was asked to step down, and transfers its leadership.
  if (begins_with(message, "stepping down from active operation")) {
    reading.say(Kind::TransferBegun);
    return true;
  }
  if (begins_with(message, "installed remote snapshot")) {
    reading.say(Kind::SnapshotRestored);
    return true;
  }
  return false;
}

}  // namespace

bool read_hashicorp(Record& record, Reading& reading) {
  return read_state(record, reading) || read_votes(record, reading) || read_contact(record, reading) ||
         read_members(record, reading) || read_around(record, reading);
}

}  // namespace raftarium::logs
