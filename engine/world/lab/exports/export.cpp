#include "lab/exports/export.h"

#include <array>
#include <functional>
#include <map>

#include <nlohmann/json.hpp>

#include "base/encoding.h"
#include "base/strings.h"
#include "lab/exports/export_svg.h"
#include "lab/exports/export_tla.h"
#include "lab/telling/narration_fold.h"
#include "lab/timeline/play.h"
#include "lab/timeline/run.h"
#include "lab/timeline/timeline.h"

namespace raftarium::lab {

namespace {

using OrderedJson = nlohmann::ordered_json;

std::string dump(const OrderedJson& json) {
  return base::printable_json(json.dump(-1, ' ', false, OrderedJson::error_handler_t::replace));
}

// Plays to the end of the span and calls `show` at every moment in it. Returns the run at the end.
Run each_moment(const Scenario& scenario, const ExportOptions& options,
                const std::function<void(const Run&)>& show) {
  Run run(std::make_shared<const Scenario>(scenario));
  const Journal journal = journal_of(scenario);
  const sim::TimeUs end = std::min(options.until_us, scenario.end_us());
  while (run.has_due(end, journal)) {
    run.step(journal);
    if (!run.world().events().empty() && run.world().now_us() >= options.from_us) show(run);
  }
  if (run.world().now_us() < end) run.advance_to(end);
  return run;
}

// Passes on the story of the span, with repeated lines folded.
void each_line(const Scenario& scenario, const ExportOptions& options, const StoryFold::Tell& tell) {
  StoryFold fold;
  MomentTeller moments;
  const auto add = [&](const StoryLine& line) {
    if (line.time_us >= options.from_us) fold.add(line);
  };
  const Run end = each_moment(scenario, options, [&](const Run& run) {
    run.tell_step(moments, add);
    fold.tell_settled(tell);
  });
  end.tell_end(moments, add);
  fold.tell_rest(tell);
}

void write_story(const Scenario& scenario, const ExportOptions& options, ExportText& out) {
  out << base::printable(scenario.title) << " (seed " << scenario.cluster.seed << ")\n";
  each_line(scenario, options, [&](const StoryLine& line) { out << "  " << printed(line) << '\n'; });
}

// Escapes the characters that have a meaning in Markdown.
std::string for_markdown(std::string text) {
  std::replace(text.begin(), text.end(), '\n', ' ');
  text = base::printable(text);
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char next = i + 1 < text.size() ? text[i + 1] : ' ';
    const bool letter = (next >= 'a' && next <= 'z') || (next >= 'A' && next <= 'Z') || next == '#';
    const bool entity = text[i] == '&' && letter;
    if (entity || std::string_view("\\`*_{}[]<>|#~$").find(text[i]) != std::string_view::npos) out += '\\';
    out += text[i];
  }
  return out;
}

// At the start of a paragraph, "- x" and "1. x" would be lists, "---" and "===" rules, and four spaces code.
std::string markdown_paragraph(const std::string& text) {
  std::string out = for_markdown(text.substr(std::min(text.find_first_not_of(" \n\t"), text.size())));
  const std::size_t digits = std::min(out.find_first_not_of("0123456789"), out.size());
  const char sign = digits < out.size() ? out[digits] : ' ';
  const bool list = digits == 0 ? std::string_view("-+=").find(sign) != std::string_view::npos
                                : sign == '.' || sign == ')';
  return list ? out.insert(digits, "\\") : out;
}

// The story puts the name of a moment between asterisks and spaces, which Markdown would show as they are.
std::string markdown_event(const Scenario& scenario, const std::string& what) {
  for (const NamedMoment& moment : scenario.moments) {
    if (what == "** " + heading_of(moment) + " **")
      return "**" + for_markdown(std::string(base::trimmed(heading_of(moment)))) + "**";
  }
  return for_markdown(what);
}

// Code between more backticks than it contains.
std::string code(const std::string& text) {
  const std::string inside = base::printable(text);
  std::string fence = "`";
  while (inside.find(fence) != std::string::npos) fence += '`';
  const bool touches = inside.front() == '`' || inside.back() == '`';
  return fence + (touches ? " " : "") + inside + (touches ? " " : "") + fence;
}

const char* word_of_event(sim::Event::Kind kind) {
  static constexpr std::array kWords{"acted",
                                     "act_refused",
                                     "raft",
                                     "sent",
                                     "delivered",
                                     "lost",
                                     "request_sent",
                                     "request_refused",
                                     "request_timed_out",
                                     "request_done",
                                     "violated",
                                     "snapshot_part",
                                     "snapshot_made",
                                     "recovered",
                                     "storage_failed",
                                     "snapshot_refused"};
  static_assert(kWords.size() == static_cast<std::size_t>(sim::Event::Kind::SnapshotRefused) + 1);
  return kWords.at(static_cast<std::size_t>(kind));
}

void put_configuration(OrderedJson& json, const raft::ConfState& configuration) {
  const auto put = [&](const char* field, const std::vector<raft::NodeId>& nodes) {
    for (const raft::NodeId node : nodes) json[field].push_back(node.value());
  };
  put("voters", configuration.voters);
  put("outgoing", configuration.voters_outgoing);
  put("learners", configuration.learners);
}

bool is_vote(raft::Event::Kind kind) {
  using Kind = raft::Event::Kind;
  return kind == Kind::VoteCast || kind == Kind::VoteRefused || kind == Kind::VoteReceived;
}

bool is_pre_vote(raft::MessageType type) {
  return type == raft::MessageType::MsgPreVote || type == raft::MessageType::MsgPreVoteResp;
}

OrderedJson event_json(const sim::World& world, const sim::Event& event) {
  using Kind = sim::Event::Kind;
  OrderedJson json = {
      {"event", world.moments()}, {"time_us", event.time_us}, {"kind", word_of_event(event.kind)}};
  if (event.node != raft::kNone) json["node"] = event.node.value();
  if (event.peer != raft::kNone) json["peer"] = event.peer.value();
  const sim::Names& names = world.config().names;
  if (!names.empty() && event.node != raft::kNone) json["node_name"] = names.of(event.node);
  if (!names.empty() && event.peer != raft::kNone) json["peer_name"] = names.of(event.peer);
  if (!event.term.is_zero()) json["term"] = event.term.value();
  switch (event.kind) {
    case Kind::Raft:
      json["raft"] = raft::describe(event.raft.kind);
      if (!event.raft.entry.index.is_zero()) json["index"] = event.raft.entry.index.value();
      if (event.raft.kind == raft::Event::Kind::CommitAdvanced && !event.raft.entry.term.is_zero())
        json["log_term"] = event.raft.entry.term.value();
      if (event.raft.kind == raft::Event::Kind::BecameLeader) {
        json["log_term"] = event.raft.last.term.value();
        json["index"] = event.raft.last.index.value();
      }
      if (is_vote(event.raft.kind)) json["pre_vote"] = is_pre_vote(event.raft.message_type);
      if (event.raft.kind == raft::Event::Kind::VoteReceived) json["granted"] = event.raft.granted;
      if (event.raft.refusal != raft::Refusal::None) json["refusal"] = raft::describe(event.raft.refusal);
      if (event.raft.kind == raft::Event::Kind::ConfigurationChanged)
        put_configuration(json, world.member(event.node).status().conf_state);
      break;
    case Kind::Sent:
    case Kind::Delivered:
    case Kind::Lost:
      json["message"] = event.message_id;
      json["type"] = raft::describe(event.message_type);
      json["index"] = event.message_index.value();
      json["entries"] = event.message_entries;
      if (event.message_reject) json["reject"] = true;
      if (event.kind == Kind::Lost) json["loss"] = sim::describe(event.loss);
      break;
    case Kind::RequestSent:
    case Kind::RequestRefused:
    case Kind::RequestTimedOut:
    case Kind::RequestDone:
      json["request"] = event.request;
      if (event.kind == Kind::RequestDone) json["state"] = sim::describe(event.request_state);
      break;
    default:
      break;
  }
  json["text"] = sim::describe(event, names);
  return json;
}

void write_events(const Scenario& scenario, const ExportOptions& options, ExportText& out) {
  each_moment(scenario, options, [&](const Run& run) {
    const sim::World& world = run.world();
    for (const sim::Event& event : world.events()) out << dump(event_json(world, event)) << '\n';
  });
}

// There is one host per member, one for the clients, and one for events without a member, such as the healing of all
// links. A delivery merges the sender's clock from when it sent the message.
class VectorClocks {
 public:
  std::string tick(const std::string& host) {
    ++clocks_[host][host];
    return text(host);
  }
  std::string send(const std::string& host, std::uint64_t message) {
    ++clocks_[host][host];
    sent_[message] = clocks_[host];
    return text(host);
  }
  std::string receive(const std::string& host, std::uint64_t message) {
    Clock& clock = clocks_[host];
    for (const auto& [other, count] : sent_[message]) clock[other] = std::max(clock[other], count);
    sent_.erase(message);
    ++clock[host];
    return text(host);
  }
  void forget(std::uint64_t message) { sent_.erase(message); }

 private:
  using Clock = std::map<std::string, std::uint64_t>;
  std::string text(const std::string& host) { return host + " " + dump(OrderedJson(clocks_[host])); }
  std::map<std::string, Clock> clocks_;
  std::map<std::uint64_t, Clock> sent_;
};

void write_shiviz(const Scenario& scenario, const ExportOptions& options, ExportText& out) {
  using Kind = sim::Event::Kind;
  // Only events in the span advance the clocks. ShiViz expects each clock to begin at 1 and to refer to listed events.
  VectorClocks clocks;
  each_moment(scenario, options, [&](const Run& run) {
    for (const sim::Event& event : run.world().events()) {
      const bool request = event.kind == Kind::RequestSent || event.kind == Kind::RequestRefused ||
                           event.kind == Kind::RequestTimedOut || event.kind == Kind::RequestDone;
      const std::string host = request                     ? "clients"
                               : event.node == raft::kNone ? "outside"
                                                           : run.world().name(event.node);
      std::string stamp;
      if (event.kind == Kind::Lost) {
        clocks.forget(event.message_id);
        continue;
      }
      if (event.kind == Kind::Sent) {
        stamp = clocks.send(host, event.message_id);
      } else if (event.kind == Kind::Delivered) {
        stamp = clocks.receive(host, event.message_id);
      } else {
        stamp = clocks.tick(host);
      }
      out << base::seconds(event.time_us) << ' ' << base::printable(describe(event, scenario.cluster.names))
          << '\n'
          << base::printable(stamp) << '\n';
    }
  });
}

// Always from the beginning: a trace without it cannot be judged.
void write_trace(const Scenario& scenario, const ExportOptions& options, ExportText& out) {
  Run run(std::make_shared<const Scenario>(scenario));
  TlaTrace trace(run.world(), out);
  run.set_tracer(&trace);
  run.run_until(std::min(options.until_us, scenario.end_us()), journal_of(scenario));
}

constexpr std::array<std::pair<const char*, ExportFormat>, 6> kFormats{
    {{"story", ExportFormat::Story},
     {"markdown", ExportFormat::Markdown},
     {"events", ExportFormat::Events},
     {"shiviz", ExportFormat::ShiViz},
     {"svg", ExportFormat::Svg},
     {"etcd-tla", ExportFormat::EtcdTla}}};

}  // namespace

const char* describe(ExportFormat format) { return kFormats.at(static_cast<std::size_t>(format)).first; }

std::optional<ExportFormat> parse_export_format(std::string_view word) {
  for (const auto& [name, format] : kFormats) {
    if (word == name) return format;
  }
  return std::nullopt;
}

std::vector<std::string> export_format_words() {
  std::vector<std::string> words;
  words.reserve(kFormats.size());
  for (const auto& [name, format] : kFormats) words.emplace_back(name);
  return words;
}

base::Status check_export(const Scenario& scenario, ExportFormat format) {
  return format == ExportFormat::EtcdTla ? check_tla(scenario) : base::Status();
}

void write_markdown(const Scenario& scenario, const ExportOptions& options, ExportText& out) {
  out << "# " << for_markdown(scenario.title) << "\n\n";
  if (!scenario.description.empty()) out << markdown_paragraph(scenario.description) << "\n\n";
  out << scenario.cluster.members << " servers, seed " << scenario.cluster.seed << ".\n\n";
  for (const std::string& source : scenario.sources) out << "- Source: " << for_markdown(source) << '\n';
  out << "\n| time | what | why |\n|---|---|---|\n";
  each_line(scenario, options, [&](const StoryLine& line) {
    out << "| " << base::seconds(line.time_us) << " | " << markdown_event(scenario, line.what) << " | "
        << for_markdown(line.why);
    if (line.times > 1) out << (line.why.empty() ? "(" : " (") << how_often(line) << ')';
    out << " |\n";
  });
  if (scenario.expectations.empty()) return;
  out << "\n## Expectations\n\n";
  for (const Verdict& verdict : play(scenario, {}).verdicts) {
    out << "- " << (verdict.met ? "met" : "**not met**") << ": " << code(verdict.expectation) << " ("
        << for_markdown(verdict.why) << ")\n";
  }
}

void write_diagram(const Scenario& scenario, const ExportOptions& options, ExportText& out) {
  SpaceTimeDiagram diagram(scenario, options);
  if (std::ranges::any_of(scenario.actions,
                          [](const Action& one) { return one.step || sim::is_move(one.command); })) {
    Timeline played(scenario);
    played.run_until(std::min(options.until_us, scenario.end_us()));
    diagram.make_room_for(played.moves());
  }
  each_moment(scenario, options, [&](const Run& run) { diagram.add(run.world()); });
  diagram.write(out);
}

void export_run(const Scenario& scenario, const ExportOptions& options, const ExportText::Take& take) {
  ExportText out(take);
  switch (options.format) {
    case ExportFormat::Story:
      return write_story(scenario, options, out);
    case ExportFormat::Markdown:
      return write_markdown(scenario, options, out);
    case ExportFormat::Events:
      return write_events(scenario, options, out);
    case ExportFormat::ShiViz:
      return write_shiviz(scenario, options, out);
    case ExportFormat::Svg:
      return write_diagram(scenario, options, out);
    case ExportFormat::EtcdTla:
      return write_trace(scenario, options, out);
  }
}

}  // namespace raftarium::lab
