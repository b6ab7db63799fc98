#include "check/record/steps.h"

#include <set>
#include <string_view>

#include "check/record/words.h"
#include "json/json_view.h"

namespace raftarium::check {

namespace {

bool is_input(const Line& line) {
  return line.kind == Line::Kind::Arrived || line.kind == Line::Kind::Tick;
}

// The server, client or service that gets or prints the line.
std::string_view party_of(const Recording& recording, const Line& line) {
  if (line.kind == Line::Kind::Arrived) return recording.message(line.number).to;
  return line.kind == Line::Kind::Tick ? line.to : line.from;
}

}  // namespace

Steps::Steps(const Recording& recording) : recording_(recording), inputs_(recording.lines.size()) {
  std::vector<std::optional<std::size_t>> latest(recording.servers());
  for (std::size_t at = 0; at < inputs_.size(); ++at) {
    const NodeId server = server_of(at);
    if (server == raft::kNone) continue;
    if (is_input(recording.lines[at])) latest[server.value() - 1] = at;
    inputs_[at] = latest[server.value() - 1];
  }
}

NodeId Steps::server_of(std::size_t at) const {
  return server_named(party_of(recording_, recording_.lines[at]), recording_.servers());
}

const Line* Steps::message_at(std::size_t at) const {
  const Line& line = recording_.lines[at];
  return line.kind == Line::Kind::Arrived ? &recording_.message(line.number) : nullptr;
}

std::optional<std::size_t> Steps::input_of(std::size_t at) const { return inputs_[at]; }

std::vector<std::size_t> Steps::printed_in(std::size_t input, Line::Kind kind) const {
  std::vector<std::size_t> printed;
  const NodeId server = server_of(input);
  for (std::size_t at = input + 1; at < inputs_.size(); ++at) {
    if (inputs_[at] == at && server_of(at) == server) break;
    if (inputs_[at] == input && recording_.lines[at].kind == kind) printed.push_back(at);
  }
  return printed;
}

// The last message from the receiver of a reply, or the one that the reply names.
std::optional<std::size_t> Steps::request_of(std::size_t reply) const {
  const Line& sent = recording_.lines[reply];
  const std::uint64_t id = json::view_of(sent.text)["in_reply_to"].count();
  for (std::size_t at = reply; at-- > 0;) {
    const Line* const request = message_at(at);
    if (request == nullptr || request->to != sent.from ||
        (request->from != sent.to && request->src != sent.to))
      continue;
    if (id == 0 || json::view_of(request->text)["msg_id"].count() == id) return at;
  }
  return std::nullopt;
}

std::optional<std::size_t> Steps::cause_of(std::size_t at) const {
  const std::vector<Line>& lines = recording_.lines;
  if (lines[at].kind == Line::Kind::Arrived) at = recording_.sent[lines[at].number - 1];
  const auto sender_of = [&](std::optional<std::size_t> input) {
    const Line* const message = input ? message_at(*input) : nullptr;
    return message == nullptr ? std::string_view() : std::string_view(message->from);
  };
  std::optional<std::size_t> input = inputs_[at];
  while (input && sender_of(input) == "disk") {
    // A disk replies directly after a save has arrived.
    const std::size_t reply = recording_.sent[lines[*input].number - 1];
    if (reply == 0 || message_at(reply - 1) == nullptr) break;
    input = inputs_[recording_.sent[lines[reply - 1].number - 1]];
  }
  // Several replies may wait for one save, and a thread may reply after further inputs.
  const bool is_reply = lines[at].kind == Line::Kind::Sent && likeness_of(lines[at]).is_reply;
  if (is_reply &&
      (sender_of(input) != lines[at].to || json::view_of(lines[at].text)["in_reply_to"].count() > 0)) {
    if (const auto request = request_of(at)) return request;
  }
  return input == at ? std::nullopt : input;
}

std::vector<bool> Steps::past_of(const std::vector<std::size_t>& lines) const {
  std::vector<bool> past(inputs_.size());
  for (const std::size_t at : lines) past[at] = true;
  std::set<std::string_view> reached;
  for (std::size_t at = past.size(); at-- > 0;) {
    const Line& line = recording_.lines[at];
    const std::string_view party = party_of(recording_, line);
    if (party.empty() || (!past[at] && !reached.contains(party))) continue;
    past[at] = true;
    // All servers share the names of the disk and of the sender of init, but learn nothing of each other from them.
    if (party != "disk" && party != "c0") reached.insert(party);
    if (line.kind == Line::Kind::Arrived) past[recording_.sent[line.number - 1]] = true;
  }
  return past;
}

}  // namespace raftarium::check
