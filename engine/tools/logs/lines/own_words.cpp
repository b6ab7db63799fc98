// Reads the formats that name their events themselves.

#include "json/json_cursor.h"
#include "logs/lines/tables.h"
#include "logs/lines/understand.h"

namespace raftarium::logs {

namespace {

// ["n1","n2"] or [1,2] or "n1,n2"
void read_list(std::string_view text, Fields& fields, std::vector<std::string_view>& list) {
  for (std::size_t at = 0; (at = text.find_first_not_of("[], \t", at)) != kNone;) {
    const std::size_t end =
        text[at] == '"' ? json::end_of_quoted(text, at) : text.find_first_of("[]\", \t", at);
    if (end != kNone || text[at] != '"') list.push_back(fields.unquoted(text.substr(at, end - at)));
    at = end;
  }
}

// Commands to a server in Raftarium's own events: "restart S2".
std::optional<Kind> kind_of_act(std::string_view text) {
  if (begins_with(text, "restart ")) return Kind::Started;
  if (begins_with(text, "crash ")) return Kind::Failed;
  return std::nullopt;
}

std::optional<Kind> kind_of(std::string_view word) {
  std::string plain(word);
  for (char& c : plain) c = c == ' ' || c == '-' ? '_' : lower(c);
  const auto kind = kind_named(plain);
  return kind ? kind : kind_named(word_list("events").meaning(plain));
}

}  // namespace

bool read_own(Record& record, Reading& reading) {
  const Fields& fields = record.fields;
  const auto number = [&](std::string_view text) { return number_in(text).value_or(0); };
  const auto kind = record.message == "acted" ? kind_of_act(fields.get("text")) : kind_of(record.message);
  if (!kind) return false;
  Saying& saying = reading.say(*kind);
  saying.self = fields.get("member", "node");
  saying.peer = fields.get("peer", "to", "from", "for", "leader", "candidate");
  saying.group = fields.get("group");
  saying.term = number(fields.get("term"));
  saying.other_term = number(fields.get("other_term", "peer_term"));
  saying.log = {number(fields.get("log_term", "last_term")), number(fields.get("index", "last_index"))};
  if (*kind == Kind::Committed) saying.content = fields.get("entry");
  saying.duration_us = duration_in(fields.get("duration", "took")).value_or(0);
  if (saying.duration_us == 0)
    saying.duration_us =
        static_cast<TimeUs>(std::min<std::uint64_t>(number(fields.get("duration_us")), kLongestDurationUs));
  // Raftarium's newer events say for every vote whether it is a pre-vote. Votes in older ones are read as pre-votes.
  const bool untold = fields.has("raft") && !fields.has("pre_vote") &&
                      is_one_of(*kind, Kind::CastVote, Kind::GotVote, Kind::RefusedVote);
  saying.pre_vote = untold || fields.get("pre_vote") == "true";
  saying.out_of_date = fields.get("out_of_date") == "true";
  if (fields.get("granted") == "false" && *kind == Kind::GotVote) saying.kind = Kind::GotRefusal;
  saying.of_client = fields.get("of_client") == "true";
  saying.leader = fields.get("known_leader");
  saying.detail = fields.get("detail");
  saying.sign = fields.get("sign");
  saying.reason = reason_named(fields.get("reason")).value_or(Reason::None);
  read_list(fields.get("voters"), record.fields, reading.voters);
  read_list(fields.get("outgoing"), record.fields, reading.outgoing);
  read_list(fields.get("learners"), record.fields, reading.learners);
  reading.settings.heartbeat_us = duration_in(fields.get("heartbeat")).value_or(0);
  reading.settings.election_us = duration_in(fields.get("election_timeout")).value_or(0);
  if (*kind == Kind::Started && fields.has("pre_vote")) reading.settings.pre_vote = saying.pre_vote;
  return true;
}

bool read_trace(Record& record, Reading& reading) {
  const Fields& fields = record.fields;
  const std::string_view name = record.message;
  const std::string_view type = fields.get("event.msg.type");
  std::optional<Kind> kind = kind_named(word_list("trace_events").meaning(name));
  if (name.starts_with("Send") && type == "RequestVoteRequest") kind = Kind::AskedVote;
  if (name.starts_with("Receive") && type == "RequestVoteResponse")
    kind = fields.get("event.msg.reject") == "true" ? Kind::GotRefusal : Kind::GotVote;
  reading.known = true;
  if (!kind) return true;
  Saying& saying = reading.say(*kind);
  saying.self = fields.get("event.nid");
  saying.peer = fields.get(name.starts_with("Send") ? "event.msg.to" : "event.msg.from");
  saying.term = number_in(fields.get("event.state.term")).value_or(0);
  saying.log.index =
      number_in(fields.get(name == "Commit" ? "event.state.commit" : "event.log")).value_or(0);
  // The configuration is [["1","2"],[]].
  if (*kind == Kind::Configuration)
    read_list(up_to(fields.get("event.conf"), "]"), record.fields, reading.voters);
  return true;
}

}  // namespace raftarium::logs
