#include "check/record/recording.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <optional>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"
#include "check/record/saved_objects.h"
#include "json/given_text.h"
#include "json/json_view.h"
#include "json/json_writer.h"

namespace raftarium::check {

namespace {

constexpr std::array<std::string_view, 8> kLineKinds{"act",  "note", "sent", "arrived",
                                                     "lost", "tick", "told", "said"};

std::uint64_t number_after(char letter, std::string_view name) {
  if (name.size() < 2 || name[0] != letter || name[1] == '0') return 0;
  std::uint64_t number = 0;
  const char* const end = name.data() + name.size();
  return std::from_chars(name.data() + 1, end, number).ptr == end ? number : 0;
}

bool has_body(Line::Kind kind) { return kind == Line::Kind::Sent || kind == Line::Kind::Reported; }

std::string json_of(const Line& line) {
  json::JsonWriter json;
  json.open('{')
      .field("time_us", line.time_us)
      .field("is", kLineKinds[static_cast<std::size_t>(line.kind)]);
  if (line.number != 0) json.field("number", line.number);
  if (!line.from.empty()) json.field("from", line.from);
  if (!line.to.empty()) json.field("to", line.to);
  if (!line.src.empty()) json.field("src", line.src);
  if (line.due_us != 0) json.field("due_us", line.due_us);
  if (has_body(line.kind)) {
    json.key("body").raw(line.text);
  } else if (!line.text.empty()) {
    json.field("text", line.text);
  }
  return json.close('}').take();
}

// The scenario is a string, so that programs that look for scenarios do not take the file for one.
std::string head_of(const Recording& recording) {
  json::JsonWriter json;
  json.open('{').field("raftarium_check", 1).field("program", recording.program);
  json.field("real_time", recording.real_time).field("lines", recording.lines.size());
  if (recording.ending_us) json.field("ending_us", *recording.ending_us);
  if (const auto& finding = recording.finding) {
    json.key("finding").open('{').field("rule", row_of(finding->rule).name).field("why", finding->why);
    json.field("line", finding->line).field("about", finding->about).key("facts").open('[');
    for (const std::size_t fact : finding->facts) json.value(fact);
    json.close(']').close('}');
  }
  return json.field("scenario", lab::to_json(recording.scenario, false)).close('}').take();
}

base::Status read_head(const json::JsonView& head, Recording& recording) {
  if (head["raftarium_check"].number() != 1)
    return base::Error{"expected a recording of version 1, got version " +
                       base::printable(base::beginning(head["raftarium_check"].raw(), 20))};
  auto scenario = lab::parse_scenario("its scenario", head["scenario"].text());
  if (!scenario) return scenario.error();
  recording.scenario = std::move(*scenario);
  recording.program = head["program"].text();
  recording.real_time = head["real_time"].is_true();
  recording.ending_us = head["ending_us"].number();
  const std::uint64_t lines = head["lines"].count();
  if (lines > 2 * kMaxLines)
    return base::Error{base::text("expected at most ", 2 * kMaxLines, " lines, got ", lines)};
  const json::JsonView found = head["finding"];
  if (found.is_missing()) return {};
  const auto rule = rule_named(found["rule"].text());
  if (!rule || found["line"].count() > lines)
    return base::Error{"finding: expected a known rule and a line"};
  Finding finding{*rule, found["why"].text(), static_cast<std::size_t>(found["line"].count())};
  finding.about = found["about"].count();
  for (const json::JsonView::Field& fact : found["facts"].fields()) {
    if (fact.value.count() >= lines) return base::Error{"finding: expected facts among the lines"};
    finding.facts.push_back(static_cast<std::size_t>(fact.value.count()));
  }
  recording.finding = std::move(finding);
  return {};
}

bool names_only_servers(const sim::Command& command, std::size_t servers) {
  const auto is_server = [&](NodeId node) { return node.value() <= servers; };
  const auto are_servers = [&](const std::vector<NodeId>& group) {
    return std::ranges::all_of(group, is_server);
  };
  return is_server(command.node) && is_server(command.peer) &&
         std::ranges::all_of(command.groups, are_servers);
}

// Returns what was expected instead, or null.
const char* mistake_in(const Line& line, const Recording& recording) {
  const auto is_server = [&](const std::string& name) {
    return server_named(name, recording.servers()) != raft::kNone;
  };
  if (line.time_us < recording.time_after(recording.lines.size()) || line.time_us > lab::kMaxDurationUs)
    return "a time_us from that of the line before up to an hour";
  for (const std::string* name : {&line.from, &line.to}) {
    if (server_named(*name) != raft::kNone && !is_server(*name)) return "a server of the cluster";
  }
  if (has_body(line.kind) && !line.text.starts_with('{')) return "a body";
  switch (line.kind) {
    case Line::Kind::Act: {
      const bool known = line.number < recording.scenario.actions.size() &&
                         names_only_servers(recording.command(line), recording.servers());
      return known ? nullptr : "the number of an action that names its servers";
    }
    case Line::Kind::Sent:
      return line.number == recording.sent.size() + 1 ? nullptr : "the next number of a message";
    case Line::Kind::Arrived:
    case Line::Kind::Lost:
      return line.number >= 1 && line.number <= recording.sent.size() ? nullptr : "a message that was sent";
    case Line::Kind::Tick:
      return is_server(line.to) ? nullptr : "a server in \"to\"";
    case Line::Kind::Reported:
    case Line::Kind::Said:
      return is_server(line.from) ? nullptr : "a server in \"from\"";
    case Line::Kind::Note:
      break;
  }
  return nullptr;
}

base::Status read_line(const json::JsonView& json, Recording& recording) {
  const auto kind = std::ranges::find(kLineKinds, json["is"].text());
  if (kind == kLineKinds.end()) return base::Error{"expected a known kind of line in \"is\""};
  Line line{static_cast<Line::Kind>(kind - kLineKinds.begin()), json["time_us"].number().value_or(-1),
            json["number"].count(), json["from"].text(), json["to"].text()};
  line.text = has_body(line.kind) ? std::string(json["body"].raw()) : json["text"].text();
  line.due_us = static_cast<TimeUs>(json["due_us"].count());
  line.src = json["src"].text();
  if (const char* expected = mistake_in(line, recording))
    return base::Error{base::text("expected ", expected)};
  recording.add(std::move(line));
  return {};
}

}  // namespace

std::string server_name(NodeId node) { return "n" + std::to_string(node.value()); }

NodeId server_named(std::string_view name, std::size_t servers) {
  const std::uint64_t number = number_after('n', name);
  return NodeId(number <= servers ? number : 0);
}

std::uint64_t client_named(std::string_view name) { return number_after('c', name); }

void Recording::add(Line line) {
  if (line.kind == Line::Kind::Sent) sent.push_back(lines.size());
  lines.push_back(std::move(line));
}

lab::Scenario Recording::replayable() const {
  lab::Scenario again = scenario;
  if (!ending_us) return again;
  std::erase_if(again.actions, [&](const lab::Action& action) { return action.at_us > *ending_us; });
  again.duration_us = std::max<TimeUs>(*ending_us, 1);
  return again;
}

bool is_recording(std::string_view beginning) {
  // Without its zeros, ASCII in UTF-16 or UTF-32 reads like UTF-8.
  std::string text(beginning);
  std::erase(text, '\0');
  const std::size_t first = text.find_first_not_of("\xef\xbb\xbf\xff\xfe");  // byte order marks
  SavedObjects objects(std::string_view(text).substr(std::min(first, text.size())));
  const auto head = objects.next();
  return head && head->starts_with('{') && json::has_field(*head, "raftarium_check");
}

std::string to_ndjson(const Recording& recording) {
  std::string text = head_of(recording) + '\n';
  for (const Line& line : recording.lines) text.append(json_of(line)).push_back('\n');
  return text;
}

base::Result<Recording> parse_recording(const std::string& file, std::string_view text) {
  // UTF-8 is not validated, because a recording keeps the bytes that its program printed.
  std::optional<json::GivenText> decoded;
  if (text.substr(0, 4).contains('\0')) {
    auto given = json::GivenText::whole(file, text, kMaxFileBytes);
    if (!given) return given.error();
    text = decoded.emplace(std::move(*given)).text();
  }
  SavedObjects objects(text);
  const auto at_line = [&](const base::Error& error) {
    return base::Error{base::text(file, ":", objects.line(), ": ", error.message)};
  };
  const auto first = objects.next();
  if (!first || !is_recording(*first))
    return base::Error{file + ": expected a recording of `raftarium check`"};
  Recording recording;
  const auto head = json::JsonView::parse(*first);
  if (!head) return at_line(head.error());
  if (const base::Status read = read_head(*head, recording); !read) return at_line(read.error());
  const std::uint64_t announced = (*head)["lines"].count();
  while (recording.lines.size() <= announced) {
    const auto object = objects.next();
    if (!object) break;
    const auto json = json::JsonView::parse(*object);
    const base::Status read = json ? read_line(*json, recording) : base::Status(json.error());
    if (!read) return at_line(read.error());
  }
  if (recording.lines.size() == announced) return recording;
  return base::Error{
      base::text(file, ": expected ", announced, " lines after the first, got ",
                 recording.lines.size() > announced ? "more" : base::text(recording.lines.size()))};
}

}  // namespace raftarium::check
