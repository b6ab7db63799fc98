#include "check/record/exports.h"

#include <algorithm>
#include <map>

#include "base/encoding.h"
#include "base/text.h"
#include "check/record/reported_event.h"
#include "check/record/verdict.h"
#include "check/record/words.h"
#include "json/json_view.h"
#include "json/json_writer.h"
#include "lab/exports/export_svg.h"

namespace raftarium::check {

namespace {

bool is_in(const lab::ExportOptions& options, const Line& line) {
  return line.time_us >= options.from_us && line.time_us <= options.until_us;
}

std::string story_lines(const Recording& recording, const lab::ExportOptions& options) {
  std::string story;
  for (const Line& line : recording.lines) {
    if (is_in(options, line) && is_in_story(recording, line, options.heartbeats))
      story += timed_words(recording, line) + "\n";
  }
  return story;
}

std::string story_text(const Recording& recording, const lab::ExportOptions& options) {
  return base::printable(recording.scenario.title + "  (" + recording.program + ")") + "\n" +
         story_lines(recording, options) + (recording.finding ? "\n" + verdict_of(recording) : "");
}

// An indented block keeps foreign text from being read as Markdown.
std::string markdown_text(const Recording& recording, const lab::ExportOptions& options) {
  std::string page = "# A run of a program\n\n    ";
  for (const char c : story_text(recording, options))
    page += c == '\n' ? std::string("\n    ") : std::string(1, c);
  page.resize(page.size() - 4);
  return page;
}

// The format of assets/docs/operators/log_format.md, which `logs` reads.
std::string event_lines(const Recording& recording, const lab::ExportOptions& options) {
  base::TextBuilder out;
  for (const Line& line : recording.lines) {
    const auto event = line.kind == Line::Kind::Reported ? std::nullopt : event_of(recording, line);
    const auto begin = [&](NodeId node, const std::string& name) {
      out << "{\"time_us\":" << line.time_us << ",\"member\":\"" << server_name(node)
          << "\",\"event\":" << json::quoted(name);
    };
    if (!is_in(options, line)) continue;
    if (line.kind == Line::Kind::Reported) {
      begin(server_named(line.from), read_reported_event(line, recording.servers()).event);
      for (const auto& [name, value] : json::view_of(line.text).fields()) {
        if (name != "type" && name != "event") out << ",\"" << name << "\":" << value.raw();
      }
    } else if (event &&
               (event->kind == sim::Event::Kind::Sent || event->kind == sim::Event::Kind::Delivered)) {
      begin(event->node, line.kind == Line::Kind::Sent ? "sent" : "received");
      out << ",\"peer\":\"" << server_name(event->peer) << "\",\"text\":" << json::quoted(event->text);
    } else if (line.kind == Line::Kind::Act && recording.command(line).kind == sim::Command::Kind::Crash) {
      begin(recording.command(line).node, "failed");
    } else {
      continue;
    }
    out << "}\n";
  }
  return out.take();
}

std::string shiviz_log(const Recording& recording, const lab::ExportOptions& options) {
  using VectorClock = std::map<std::string, std::uint64_t>;
  const auto host_of = [](const std::string& name) {
    return server_named(name) != raft::kNone ? name : "outside";
  };
  std::map<std::string, VectorClock> clocks;
  std::map<std::uint64_t, VectorClock> in_flight;
  base::TextBuilder out;
  for (const Line& line : recording.lines) {
    if (line.kind == Line::Kind::Lost) in_flight.erase(line.number);
    if (!is_in(options, line) || line.kind == Line::Kind::Tick || line.kind == Line::Kind::Lost) continue;
    const bool arrives = line.kind == Line::Kind::Arrived;
    const std::string host = host_of(arrives ? recording.message(line.number).to : line.from);
    VectorClock& clock = clocks[host];
    if (const auto sent = in_flight.extract(arrives ? line.number : 0)) {
      for (const auto& [name, count] : sent.mapped()) clock[name] = std::max(clock[name], count);
    }
    ++clock[host];
    if (line.kind == Line::Kind::Sent) in_flight[line.number] = clock;
    out << base::seconds(line.time_us) << ' ' << in_words(recording, line) << '\n' << host << " {";
    for (auto at = clock.begin(); at != clock.end(); ++at)
      out << (at == clock.begin() ? "\"" : ",\"") << at->first << "\":" << at->second;
    out << "}\n";
  }
  return out.take();
}

std::string svg_diagram(const Recording& recording, const lab::ExportOptions& options) {
  using Kind = sim::Command::Kind;
  lab::SpaceTimeDiagram diagram(recording.scenario, options);
  std::vector<std::uint64_t> terms(recording.servers() + 1);
  for (std::size_t i = 0; i < recording.lines.size() && recording.lines[i].time_us <= options.until_us;
       ++i) {
    const Line& line = recording.lines[i];
    if (const auto event = event_of(recording, line); event && is_in(options, line)) diagram.note(*event);
    if (line.kind == Line::Kind::Reported) {
      const NodeId node = server_named(line.from);
      const ReportedEvent reported = read_reported_event(line, recording.servers());
      if (reported.has_term && !reported.pre_vote) terms[node.value()] = reported.term;
      diagram.note_span(node, line.time_us, raft::Term(terms[node.value()]), "running");
    } else if (line.kind == Line::Kind::Act) {
      const sim::Command& command = recording.command(line);
      const char* look = command.kind == Kind::Crash   ? "crashed"
                         : command.kind == Kind::Pause ? "paused"
                                                       : "running";
      if (command.kind >= Kind::Crash && command.kind <= Kind::Resume && command.node != raft::kNone)
        diagram.note_span(command.node, line.time_us, raft::Term(terms[command.node.value()]), look);
    }
    if (!recording.finding || recording.finding->line != i + 1 || !is_in(options, line)) continue;
    sim::Event broken(sim::Event::Kind::Violated, server_named(line.from));
    broken.time_us = line.time_us;
    broken.text = headline_of(recording);
    diagram.note(broken);
  }
  std::string svg;
  const auto append = [&](std::string_view piece) { svg += piece; };
  {
    lab::ExportText out(append);
    diagram.write(out);
  }
  return svg;
}

}  // namespace

bool is_in_story(const Recording& recording, const Line& line, bool heartbeats) {
  if (line.kind == Line::Kind::Tick || line.kind == Line::Kind::Sent) return false;
  if (heartbeats || (line.kind != Line::Kind::Arrived && line.kind != Line::Kind::Lost)) return true;
  const raft::MessageType type = likeness_of(recording.message(line.number)).type;
  return type != raft::MessageType::MsgHeartbeat && type != raft::MessageType::MsgHeartbeatResp;
}

base::Result<std::string> exported(const Recording& recording, const lab::ExportOptions& options) {
  switch (options.format) {
    case lab::ExportFormat::Story:
      return story_text(recording, options);
    case lab::ExportFormat::Markdown:
      return markdown_text(recording, options);
    case lab::ExportFormat::Events:
      return event_lines(recording, options);
    case lab::ExportFormat::ShiViz:
      return shiviz_log(recording, options);
    case lab::ExportFormat::Svg:
      return svg_diagram(recording, options);
    case lab::ExportFormat::EtcdTla:
      break;
  }
  return base::Error{
      "etcd-tla needs the inner state of etcd's Raft, which a recording of a program does not have"};
}

}  // namespace raftarium::check
