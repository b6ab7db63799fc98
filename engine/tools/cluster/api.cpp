#include "cluster/api.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <limits>
#include <optional>
#include <sstream>
#include <string_view>
#include <utility>

namespace cluster {

namespace {

constexpr std::string_view kKeys = "/kv/";

// A resource, with the methods that it accepts.
struct Resource {
  std::string_view path;  // if it ends with "/", a name follows
  std::string_view methods;
};
constexpr std::array<Resource, 4> kResources{{{kKeys, "GET, HEAD, PUT, DELETE"},
                                              {"/members", "GET, HEAD, POST, DELETE"},
                                              {"/transfer", "POST"},
                                              {"/status", "GET, HEAD"}}};

// Returns null if there is no such resource.
const Resource* resource_at(std::string_view path) {
  const auto at = std::ranges::find_if(kResources, [path](const Resource& known) {
    const bool is_named = known.path.ends_with('/');
    return is_named ? path.starts_with(known.path) && path.size() > known.path.size() : path == known.path;
  });
  return at == kResources.end() ? nullptr : &*at;
}

// Whether `methods`, such as "GET, HEAD", has this one.
bool accepts(std::string_view methods, std::string_view method) {
  const std::size_t at = methods.find(method);
  const std::size_t end = at + method.size();
  return at != std::string_view::npos && (at == 0 || methods[at - 1] == ' ') &&
         (end == methods.size() || methods[end] == ',');
}

// A query parameter, with the methods and paths that accept it.
struct Parameter {
  std::string_view name;
  std::string_view methods;
  std::string_view path;  // prefix of the path
  bool is_number;
};
constexpr std::array<Parameter, 10> kParameters{{{"read", "GET, HEAD", kKeys, false},
                                                 {"revision", "GET, HEAD", kKeys, true},
                                                 {"expected", "PUT, DELETE", kKeys, false},
                                                 {"version", "PUT, DELETE", kKeys, true},
                                                 {"client", "PUT, DELETE", kKeys, true},
                                                 {"sequence", "PUT, DELETE", kKeys, true},
                                                 {"since", "PUT, DELETE", kKeys, true},
                                                 {"id", "GET, HEAD, POST, DELETE", "/members", true},
                                                 {"learner", "POST", "/members", true},
                                                 {"to", "POST", "/transfer", true}}};

std::optional<std::uint64_t> number_in(const std::string& text) {
  std::uint64_t value = 0;
  const char* end = text.data() + text.size();
  const auto [stopped, error] = std::from_chars(text.data(), end, value);
  return error == std::errc() && stopped == end && !text.empty() ? std::optional(value) : std::nullopt;
}

// Returns 0 if the parameter is missing.
std::uint64_t number(const Request& request, std::string_view name) {
  const std::string* value = request.query.find(name);
  return value == nullptr ? 0 : number_in(*value).value_or(0);
}

// Returns an error if a parameter is unknown or invalid, because ignoring a typo could change the request's meaning.
// Returns an empty text if all are valid.
std::string wrong_query(const Request& request) {
  for (const auto& [name, value] : request.query) {
    const auto known = std::ranges::find_if(kParameters, [&, &its = name](const Parameter& parameter) {
      return parameter.name == its && request.path.starts_with(parameter.path) &&
             accepts(parameter.methods, request.method);
    });
    if (known == kParameters.end())
      return excerpt(name) + ": unknown parameter for " + request.method + " here";
    if (value != *request.query.find(name)) return name + ": expected one value, got several";
    if (known->is_number && !number_in(value))
      return name + ": expected a number, got " + quoted(excerpt(value));
  }
  const std::uint64_t client = number(request, "client");
  if ((client == 0) != (number(request, "sequence") == 0))
    return "client and sequence: expected both, from 1 on";
  if (client == 0 && request.query.find("since") != nullptr)
    return "since: expected client and sequence too";
  if (client >= kOwnSessions) return "client: expected a number below 2^60";
  // The store's numbers are signed, and it takes a negative revision for the current one.
  for (const char* name : {"revision", "version"}) {
    if (const std::uint64_t got = number(request, name); got > std::numeric_limits<std::int64_t>::max())
      return std::string(name) + ": expected a number below 2^63, got " + std::to_string(got);
  }
  return {};
}

Response not_done(member::RequestEnd end, raft::Refusal why) {
  switch (end) {
    case member::RequestEnd::Refused:
      return refusal(why == raft::Refusal::NotUnderstood ? 400 : 503, raft::describe(why));
    case member::RequestEnd::Dropped:
      return refusal(503, "this attempt had no effect and never will: the leader changed");
    default:
      return refusal(504, "the result is not known yet: it may have taken effect, or may still do so");
  }
}

Response not_read(member::RequestEnd end, raft::Refusal why) {
  if (end == member::RequestEnd::Refused) return not_done(end, why);
  return refusal(504, "timed out: a majority has to confirm the leader. Retry, or use ?read=serializable");
}

std::string ids(const std::vector<raft::NodeId>& members) {
  std::ostringstream out;
  for (const raft::NodeId member : members) out << (out.tellp() > 0 ? "," : "") << member;
  return "[" + out.str() + "]";
}

// Moves the body out of the request.
kv::Command command_of(Request& request, std::string key) {
  kv::Command command;
  command.client = number(request, "client");
  command.sequence = number(request, "sequence");
  command.since = number(request, "since");
  const std::string* expected = request.query.find("expected");
  const std::string* version = request.query.find("version");
  const bool erases = request.method == "DELETE";
  if (expected == nullptr && version == nullptr) {
    command.kind = erases ? kv::Command::Kind::Delete : kv::Command::Kind::Put;
    command.key = std::move(key);
    command.value = std::move(request.body);
  } else {
    using Kind = kv::Operation::Kind;
    command.kind = kv::Command::Kind::Transaction;
    if (expected != nullptr) command.compares.push_back({.key = key, .value = *expected});
    if (version != nullptr) {
      const auto wanted = static_cast<std::int64_t>(number(request, "version"));
      command.compares.push_back({.key = key, .target = kv::Compare::Target::Version, .number = wanted});
    }
    command.then = {
        {.kind = erases ? Kind::Delete : Kind::Put, .key = key, .value = std::move(request.body)}};
  }
  return command;
}

Response said_of(const member::Finished& end) {
  if (end.refusal == raft::Refusal::SequencePassed) {
    return refusal(
        412,
        "sequence: outdated, because this client has written with a higher one. This attempt had no "
        "effect, and the result of an earlier attempt is no longer known");
  }
  if (end.refusal == raft::Refusal::SequenceInUse) return refusal(412, "sequence: " + end.why);
  if (end.refusal == raft::Refusal::SessionExpired) {
    return refusal(504,
                   "the result is not known, because the session may have expired. Give each new write "
                   "?since=N, where N is `applied` from /status before its first attempt");
  }
  if (end.refusal == raft::Refusal::SessionUnverified)
    return refusal(504, "the result is not known: " + end.why);
  if (end.end != member::RequestEnd::Committed) return not_done(end.end, end.refusal);
  if (end.outcome.refusal != kv::Refusal::None) return refusal(412, kv::describe(end.outcome.refusal));
  if (!end.outcome.succeeded) return refusal(412, "the key does not have the expected value or version");
  return {200, "{\"revision\":" + std::to_string(end.outcome.revision) + "}\n"};
}

std::optional<member::ReadMode> mode_of(const Request& request) {
  const std::string* wanted = request.query.find("read");
  if (wanted == nullptr) return member::ReadMode::Linearizable;
  for (const auto mode :
       {member::ReadMode::Linearizable, member::ReadMode::Lease, member::ReadMode::Serializable}) {
    if (*wanted == member::describe(mode)) return mode;
  }
  return std::nullopt;
}

// The size of the value that a read would return now.
std::size_t value_size(const kv::Store& store, const kv::Range& range) {
  if (range.revision == 0) {
    const kv::KeyValue* current = store.find(range.from);
    return current == nullptr ? 0 : current->value.size();
  }
  const kv::RangeResult former = store.range(range);
  return former.found.empty() ? 0 : former.found.front().value.size();
}

Response said_of(const member::Answer& answer) {
  if (answer.end != member::RequestEnd::Committed) return not_read(answer.end, answer.refusal);
  if (answer.result.refusal != kv::Refusal::None)
    return refusal(answer.result.refusal == kv::Refusal::Compacted ? 410 : 400,
                   kv::describe(answer.result.refusal));
  if (answer.result.found.empty()) return refusal(404, "there is no such key");
  const kv::KeyValue& found = answer.result.found.front();
  return {200,
          found.value,
          "application/octet-stream",
          {{"Raftarium-Revision", std::to_string(found.mod_revision)},
           {"Raftarium-Version", std::to_string(found.version)}}};
}

// Ignoring one of these headers would overwrite or delete what the client means to protect (RFC 9110, sections 13.2.1
// and 14.5). Returns an empty text if the request has none.
std::string unsupported_header(const Request& request) {
  for (const std::string name : {"If-Match", "If-None-Match", "If-Unmodified-Since"}) {
    if (request.headers.find(lower(name)) != nullptr)
      return name +
             " is not supported. To write or delete a key conditionally, use ?version=N or ?expected=VALUE";
  }
  if (request.headers.find("content-range") == nullptr) return {};
  return "Content-Range is not supported. Write the whole value, with ?version=N if it must not have changed";
}

}  // namespace

asio::awaitable<Response> Api::handle(Request& request) {
  const std::string& method = request.method;
  const std::string& path = request.path;
  const Resource* resource = resource_at(path);
  if (resource == nullptr)
    return at_once(refusal(404, "expected /kv/KEY, /members, /status, or a POST to /transfer"));
  if (!accepts(resource->methods, method)) {
    const std::string methods(resource->methods);
    Response response = method == "OPTIONS" ? Response() : refusal(405, "expected " + methods);
    response.headers = {{"Allow", methods}};
    return at_once(std::move(response));
  }
  if (const std::string wrong = wrong_query(request); !wrong.empty()) return at_once(refusal(400, wrong));
  const bool reads = method == "GET" || method == "HEAD";
  // A read may ignore the conditions of a cache, which only save a transfer.
  const bool may_ignore = reads && request.headers.find("if-match") == nullptr;
  if (const std::string wrong = may_ignore ? "" : unsupported_header(request); !wrong.empty())
    return at_once(refusal(400, wrong));
  if (resource->path == kKeys) {
    std::string key = path.substr(kKeys.size());
    return reads ? read(request, std::move(key)) : write(request, std::move(key));
  }
  if (path == "/transfer") return at_once(transfer(request));
  if (path == "/status") return at_once(status());
  return at_once(reads ? members(request) : change_members(request));
}

asio::awaitable<Response> Api::write(Request& request, std::string key) {
  kv::Command command = command_of(request, std::move(key));
  if (auto status = kv::check(command); !status) co_return refusal(400, status.error().message);
  // This member could not tell what becomes of the write.
  if (server_.member().no_room()) co_return refusal(507, "this member " + server_.problem());
  member::Finished end = co_await server_.write(std::move(command));
  end.refusal = reason(end.refusal);
  co_return said_of(end);
}

asio::awaitable<Response> Api::read(const Request& request, std::string key) {
  const auto mode = mode_of(request);
  if (!mode) co_return refusal(400, "read: expected linearizable, lease or serializable");
  kv::Range range;
  range.from = key;
  range.to = kv::key_end(key);
  range.revision = static_cast<kv::Revision>(number(request, "revision"));
  // Reserved before the read, because all waiting reads can get their copies of a value at the same moment.
  if (!request.reserve_reply(value_size(server_.member().store(), range))) {
    const BadRequest full = no_memory();
    co_return refusal(full.status, full.why);
  }
  member::Answer answer = co_await server_.read(*mode, range);
  if (answer.end != member::RequestEnd::Committed && server_.member().no_room()) {
    co_return refusal(
        507, "this member " + server_.problem() +
                 ". It may lack the latest writes, so ask another member, or use ?read=serializable");
  }
  answer.refusal = reason(answer.refusal);
  co_return said_of(answer);
}

// A member that was removed or not added yet hears no leader. Report that as the reason.
raft::Refusal Api::reason(raft::Refusal why) const {
  const raft::RawNode& node = server_.member().node();
  const bool outside = why == raft::Refusal::NoLeader && !node.conf_state().has(node.id());
  return outside ? raft::Refusal::NotMember : why;
}

Response Api::members(const Request& request) const {
  const raft::ConfState now = server_.member().node().conf_state();
  std::string out =
      "{\"voters\":" + ids(now.voters) + ",\"learners\":" + ids(now.learners) + ",\"addresses\":{";
  for (const raft::Address& address : server_.addresses()) {
    if (out.back() != '{') out += ',';
    out += "\"" + std::to_string(address.node.value()) + "\":" + quoted(address.text);
  }
  out += '}';
  if (const raft::NodeId id(number(request, "id")); id != raft::kNone)
    out += ",\"incarnation\":" + std::to_string(server_.member().node().incarnation_for(id).value());
  return {200, out + "}\n"};
}

Response Api::change_members(const Request& request) {
  const raft::NodeId id(number(request, "id"));
  const bool adds = request.method == "POST";
  const auto plan = read_plan(plan_.directory);  // members may have been added since this process started
  if (adds && !plan) return refusal(503, plan.error().message);
  const Place* place = plan ? plan->find(id.value()) : nullptr;
  if (adds && place == nullptr)
    return refusal(400, "id: expected the number of a member that has been started");
  if (!adds && !server_.member().node().conf_state().has(id)) {
    return refusal(400, "id: expected the number of a member from GET /members");
  }
  if (!adds && server_.member().node().conf_state().voters == std::vector{id})
    return refusal(400, raft::describe(raft::Refusal::NoVoterLeft));
  raft::ConfChange change;
  using Type = raft::ConfChangeType;
  const bool learner = number(request, "learner") != 0;
  change.changes = {{adds ? learner ? Type::AddLearnerNode : Type::AddNode : Type::RemoveNode, id}};
  if (adds) change.context = raft::address_context({{id, place->raft}});
  const raft::Refusal why = server_.member().propose_conf_change(change);
  server_.wake();
  if (why != raft::Refusal::None) return refusal(503, raft::describe(why));
  return {202, "{\"asked\":true}\n"};
}

Response Api::transfer(const Request& request) {
  const raft::NodeId to(number(request, "to"));
  if (!server_.member().node().conf_state().has_voter(to))
    return refusal(400, "to: expected the number of a voter");
  if (server_.member().node().leader() == raft::kNone)
    return refusal(503, raft::describe(raft::Refusal::NoLeader));
  server_.member().transfer_leadership(to);
  server_.wake();
  return {202, "{\"asked\":true}\n"};
}

Response Api::status() const {
  const member::Member& member = server_.member();
  const raft::RawNode& node = member.node();
  std::ostringstream out;
  out << "{\"id\":" << node.id() << ",\"role\":" << quoted(raft::describe(node.role()))
      << ",\"term\":" << node.term() << ",\"leader\":" << node.leader() << ",\"commit\":" << node.commit()
      << ",\"applied\":" << member.applied() << ",\"first\":" << node.first_index()
      << ",\"last\":" << node.last_index()
      << ",\"snapshot\":" << member.storage().snapshot().snapshot->index
      << ",\"keys\":" << member.store().size() << ",\"revision\":" << member.store().revision();
  if (const std::string problem = server_.problem(); !problem.empty())
    out << ",\"problem\":" << quoted(problem);
  out << "}\n";
  return {200, out.str()};
}

}  // namespace cluster
