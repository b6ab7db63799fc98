#include <algorithm>
#include <initializer_list>
#include <utility>

#include "base/encoding.h"
#include "json/field_reader.h"
#include "lab/scenario/nested.h"
#include "lab/scenario/release.h"
#include "lab/scenario/rollout.h"
#include "lab/scenario/scenario.h"
#include "lab/scenario/scenario_parts.h"
#include "lab/scenario/scenario_words.h"
#include "lab/scenario/validation.h"
#include "sim/fields.h"

namespace raftarium::lab {

namespace {

using Kind = sim::Command::Kind;

// Actions.

constexpr std::uint8_t kMessageTypes = static_cast<std::uint8_t>(raft::MessageType::MsgForgetLeader) + 1;

void read_message_type(json::FieldReader& reader, const json::Json& fields, const std::string& path,
                       Trigger& trigger) {
  const std::string wanted = reader.text(fields, path, "type", 40, false);
  if (wanted.empty()) return;
  json::Words known;
  for (std::uint8_t i = 0; i < kMessageTypes; ++i) {
    const auto type = static_cast<raft::MessageType>(i);
    known.emplace_back(raft::describe(type));
    if (wanted == known.back()) trigger.message_type = type;
  }
  if (trigger.message_type) return;
  reader.complain(json::FieldReader::join(path, "type"),
                  "unknown message type \"" + wanted + "\"" + json::did_you_mean(wanted, known));
}

std::optional<Predicate> read_predicate(json::FieldReader& reader, const std::string& text,
                                        const std::string& path, const Servers& servers) {
  std::vector<PredicateMistake> mistakes;
  auto predicate = Predicate::read(text, servers.count, mistakes, servers.names);
  for (const PredicateMistake& mistake : mistakes)
    reader.complain_inside(path, mistake.offset, mistake.what);
  return predicate;
}

std::optional<Trigger> read_trigger(json::FieldReader& reader, const json::Json& value,
                                    const std::string& path, const Servers& servers) {
  Trigger trigger;
  if (value.is_string()) {
    auto predicate = read_predicate(reader, value.get_ref<const std::string&>(), path, servers);
    if (!predicate) return std::nullopt;
    trigger.kind = Trigger::Kind::Holds;
    trigger.predicate = std::move(*predicate);
    return trigger;
  }
  const json::Words names = trigger_names();
  if (!value.is_object() || value.size() != 1) {
    reader.complain(path, "expected a predicate or an object with one of: " + json::list(names) + "; got " +
                              json::kind_of(value));
    return std::nullopt;
  }
  if (!reader.is_object(value, path, names)) return std::nullopt;
  const auto found = std::find_if(trigger_words().begin(), trigger_words().end(),
                                  [&](const TriggerWord& word) { return value.contains(word.name); });
  if (found == trigger_words().end()) return std::nullopt;
  const json::Json& fields = value[found->name];
  const std::string fields_path = json::FieldReader::join(path, found->name);
  if (!reader.is_object(fields, fields_path, json::Words(found->fields.begin(), found->fields.end())))
    return std::nullopt;
  trigger.kind = found->kind;
  const auto member = [&](const char* field, raft::NodeId& target) {
    if (fields.contains(field)) {
      target = read_member(reader, fields[field], json::FieldReader::join(fields_path, field), servers, {});
    }
  };
  constexpr std::int64_t kMost = 1'000'000'000;
  member("node", trigger.node);
  member("from", trigger.node);
  member("to", trigger.peer);
  read_message_type(reader, fields, fields_path, trigger);
  if (const auto term = reader.integer(fields, fields_path, "term", 1, kMost)) {
    trigger.term = raft::Term(static_cast<std::uint64_t>(*term));
  }
  for (const char* field : {"index", "request"}) {
    if (const auto index = reader.integer(fields, fields_path, field, 1, kMost)) {
      trigger.index = raft::Index(static_cast<std::uint64_t>(*index));
    }
  }
  if (const auto nth = reader.integer(fields, fields_path, "nth", 1, kMost)) {
    trigger.nth = static_cast<std::uint32_t>(*nth);
  }
  return trigger;
}

// `fields` and all spellings of the fields for `times`.
json::Words with_times(json::Words fields, std::initializer_list<const char*> times) {
  for (const char* time : times) {
    for (std::string& field : json::FieldReader::time_fields(time)) fields.push_back(std::move(field));
  }
  return fields;
}

bool has_time(const json::Json& object, const char* name) {
  return !json::FieldReader::time_field_in(object, name).empty();
}

// `fields` and those that read_when() reads in `object`.
json::Words with_when(json::Words fields, const json::Json& object) {
  fields.emplace_back("when");
  return object.contains("when") ? with_times(std::move(fields), {"at", "after"})
                                 : with_times(std::move(fields), {"at"});
}

// Reads "at", or "when" with an optional "after", for an action or a named moment.
template <class T>
void read_when(json::FieldReader& reader, const json::Json& object, const std::string& path,
               const Scenario& scenario, T& into) {
  if (object.contains("when")) {
    for (const std::string& field : with_times({"step"}, {"at"})) {
      if (object.contains(field))
        reader.complain(path, "\"when\" and \"" + field + "\" exclude each other");
    }
    into.when = read_trigger(reader, object["when"], json::FieldReader::join(path, "when"),
                             servers_of(scenario.cluster));
    into.at_us = reader.time(object, path, "after", kMaxDurationUs).value_or(0);
    return;
  }
  const auto at = reader.time(object, path, "at", kMaxDurationUs);
  if (!at && has_time(object, "at")) return;
  if (!at) {
    return reader.miss(path, with_times({"when"}, {"at"}), "the field \"at\" is missing (or \"when\")");
  }
  if (*at > scenario.duration_us) {
    return reader.complain(
        json::FieldReader::join(path, json::FieldReader::time_field_in(object, "at")),
        "expected a moment within the scenario's " + base::seconds(scenario.duration_us));
  }
  into.at_us = *at;
}

// Reads "follows" of an action or a named moment. It may name a server that a change of settings has removed.
std::optional<sim::Place> read_place(json::FieldReader& reader, const json::Json& object,
                                     const std::string& outer, const sim::Names& names, bool of_moment) {
  if (!object.contains("follows")) return std::nullopt;
  if (const std::string rival = of_moment ? "when" : "step"; object.contains(rival))
    reader.complain(outer, R"("follows" and ")" + rival + "\" exclude each other");
  const json::Json& value = object["follows"];
  const std::string path = json::FieldReader::join(outer, "follows");
  if (!value.is_object()) {
    reader.complain(path, "expected an object, got " + json::kind_of(value));
    return std::nullopt;
  }
  const std::size_t before = reader.complaints();
  const std::string wanted = reader.text(value, path, "event", 40, true);
  json::Words events;
  for (const sim::PlaceEvent& event : sim::kPlaceEvents) events.emplace_back(event.name);
  const auto found = std::find(events.begin(), events.end(), wanted);
  if (found == events.end()) {
    if (reader.complaints() == before)
      reader.complain(path + ".event", "expected one of " + json::list(events) + ", got \"" + wanted + '"');
    return std::nullopt;
  }
  sim::Place place{static_cast<std::uint8_t>(found - events.begin())};
  json::Words known{"event"};
  const auto server = [&](const std::string& field) {
    known.push_back(field);
    if (value.contains(field))
      return read_member(reader, value[field], path + '.' + field, {sim::kMaxMembers, names}, {});
    reader.complain(path, "the field \"" + field + "\" is missing");
    return raft::kNone;
  };
  const auto count = [&](const char* field, std::int64_t least) {
    known.emplace_back(field);
    return static_cast<std::uint32_t>(
        reader.integer(value, path, field, least, 1'000'000'000).value_or(least));
  };
  const int servers = sim::kPlaceEvents.at(place.event).servers;
  if (servers == 2) place.from = server("from");
  if (servers > 0) place.node = server(servers == 2 ? "to" : "node");
  if (!place.is_start()) place.nth = count("nth", 1);
  if (of_moment) place.actions = count("actions", 0);
  reader.is_object(value, path, known);
  return place;
}

// In a recording, also reads the step.
void read_moment(json::FieldReader& reader, const json::Json& action, const std::string& path,
                 const Scenario& scenario, Action& into) {
  read_when(reader, action, path, scenario, into);
  into.follows = read_place(reader, action, path, scenario.cluster.names, false);
  if (into.when) return;
  if (const auto step = action.find("step"); step != action.end() && step->is_string()) {
    return reader.complain(path + ".step", "expected a step of the recording, got " + json::kind_of(*step) +
                                               R"(; the time of a process's step is "step_time")");
  }
  constexpr std::int64_t kMostSteps = 1'000'000'000'000;
  if (const auto step = reader.integer(action, path, "step", 0, kMostSteps)) {
    into.step = static_cast<std::uint64_t>(*step);
  }
}

// The action must name a message, or be triggered by one.
void check_message(json::FieldReader& reader, const std::string& path, const Action& action) {
  const sim::Command& command = action.command;
  if (!sim::is_about_message(command.kind)) return;
  const bool has_type = command.message_type != raft::MessageType::MsgHup;
  if (has_type != (command.node != raft::kNone) || has_type != (command.peer != raft::kNone) ||
      (!has_type && command.nth != 1))
    return reader.complain(path, R"(expected all of "from", "to" and "type" to name a message)");
  if (sim::names_message(command)) return;
  if (action.when && action.when->kind == Trigger::Kind::MessageSent) return;
  reader.complain(
      path,
      std::string("\"") + sim::describe(action.command.kind) +
          "\" needs the field \"message\", or \"when\": {\"message_sent\": ...} for the message itself");
}

// All fields of all actions, to check one whose "do" is missing or wrong.
json::Words fields_of_actions() {
  json::Words fields = with_times({"do", "when", "step", "skip", "follows", "press"}, {"at", "after"});
  for (std::size_t i = 0; i < sim::kCommandKinds; ++i) add_fields_of(static_cast<Kind>(i), fields);
  return fields;
}

Press read_press(json::FieldReader& reader, const json::Json& action, const std::string& path) {
  const std::string word = reader.text(action, path, "press", 40, false);
  const auto found = std::ranges::find(kPressWords, word);
  if (found != kPressWords.end()) return static_cast<Press>(found - kPressWords.begin());
  if (!word.empty())
    reader.complain(path + ".press", "expected own, round, all or same, got \"" + word + '"');
  return Press::Own;
}

void read_action(json::FieldReader& reader, const json::Json& action, const std::string& path,
                 Scenario& scenario) {
  if (!action.is_object()) return reader.complain(path, "expected an object, got " + json::kind_of(action));
  const std::size_t before = reader.complaints();
  if (!action.contains("do")) reader.is_object(action, path, fields_of_actions());
  const std::string wanted = reader.text(action, path, "do", 40, true);
  json::Words all;
  for (std::size_t i = 0; i < sim::kCommandKinds; ++i) {
    const auto kind = static_cast<Kind>(i);
    all.emplace_back(sim::describe(kind));
    if (wanted != all.back()) continue;
    json::Words known = with_when({"do", "step", "skip", "follows", "press"}, action);
    add_fields_of(kind, known);
    if (!reader.is_object(action, path, known)) return;
    Action read;
    read.skip = reader.text(action, path, "skip", 2000, false);
    read.press = read_press(reader, action, path);
    // An action may be skipped because its server is missing.
    Scenario largest;
    if (!read.skip.empty()) {
      largest = {.cluster = scenario.cluster, .duration_us = scenario.duration_us};
      largest.cluster.members = sim::kMaxMembers;
    }
    const Scenario& frame = read.skip.empty() ? scenario : largest;
    read_moment(reader, action, path, frame, read);
    read.command =
        read_command(reader, action, path, kind, servers_of(frame.cluster), frame.cluster.version);
    if (reader.complaints() == before) check_message(reader, path, read);
    // Older files with such an action must still open. It is refused when its time comes.
    if (reader.complaints() == before && scenario.cluster.has("partial_settings"))
      check_possible(reader, path, read.command);
    scenario.actions.push_back(std::move(read));
    return;
  }
  Action unknown;
  read_moment(reader, action, path, scenario, unknown);
  if (wanted.empty()) return;  // the mistake is reported already
  const std::string hint = json::did_you_mean(wanted, all);
  reader.complain(path + ".do", "unknown action \"" + wanted + "\"" +
                                    (hint.empty() ? "; known: " + json::list(all) : hint));
}

void read_actions(json::FieldReader& reader, const json::Json& object, const std::string& path,
                  const char* field, Scenario& scenario) {
  const json::Json* actions = reader.array(object, path, field, kMaxActions);
  if (actions == nullptr) return;
  const std::string inside = json::FieldReader::join(path, field);
  // Actions need not be in the order of time, so each may name any server that the list adds.
  const auto added = std::count_if(actions->begin(), actions->end(), [](const json::Json& action) {
    return action.is_object() && action.contains("do") && action["do"] == sim::describe(Kind::AddServer);
  });
  Scenario grown{.cluster = scenario.cluster, .duration_us = scenario.duration_us};
  grown.cluster.members =
      std::min(sim::kMaxMembers, grown.cluster.members + static_cast<std::size_t>(added));
  for (std::size_t i = 0; i < actions->size(); ++i)
    read_action(reader, (*actions)[i], json::FieldReader::item(inside, i), grown);
  scenario.actions = std::move(grown.actions);
}

// Expectations.

void read_expectation(json::FieldReader& reader, const json::Json& value, const std::string& path,
                      Scenario& scenario) {
  if (!value.is_object()) return reader.complain(path, "expected an object, got " + json::kind_of(value));
  const Word<Expectation::Kind>* found = nullptr;
  json::Words words;
  json::Words both;
  for (const auto& word : kExpectationWords) {
    words.emplace_back(word.name);
    if (!value.contains(word.name)) continue;
    found = &word;
    both.push_back(words.back());
  }
  if (both.size() != 1) {
    std::string what = "expected one of the fields " + json::list(words);
    if (both.size() > 1) what += ", got " + json::list(both);
    if (value.contains("at")) what += R"(; at a moment it is {"that": ..., "at": ...})";
    for (const auto& [field, unused] : value.items()) {
      if (both.empty()) what += json::did_you_mean(field, words);
    }
    return reader.complain(path, what);
  }
  const bool at = found->meaning == Expectation::Kind::At;
  const json::Words known = at ? with_times({"that"}, {"at"}) : with_times({found->name}, {"from", "by"});
  if (!reader.is_object(value, path, known)) return;
  const std::size_t before = reader.complaints();
  const std::string text = reader.text(value, path, found->name, kMaxPredicateBytes, true);
  std::optional<Predicate> predicate;
  if (reader.complaints() == before) {
    predicate = read_predicate(reader, text, json::FieldReader::join(path, found->name),
                               servers_of(scenario.cluster));
  }

  Expectation expectation{found->meaning, predicate.value_or(Predicate()), 0, scenario.duration_us};
  if (at) {
    const auto moment = reader.time(value, path, "at", kMaxDurationUs);
    if (!moment && has_time(value, "at")) return;
    if (!moment) return reader.miss(path, with_times({}, {"at"}), "the field \"at\" is missing");
    expectation.from_us = *moment;
    expectation.until_us = *moment;
  } else {
    expectation.from_us = reader.time(value, path, "from", kMaxDurationUs).value_or(0);
    expectation.until_us = reader.time(value, path, "by", kMaxDurationUs).value_or(scenario.duration_us);
  }
  if (expectation.from_us > expectation.until_us || expectation.until_us > scenario.duration_us) {
    return reader.complain(
        path, "expected a span within the scenario's " + base::seconds(scenario.duration_us) + ", got " +
                  base::seconds(expectation.from_us) + " to " + base::seconds(expectation.until_us));
  }
  scenario.expectations.push_back(std::move(expectation));
}

// The file as a whole.

void read_named_moment(json::FieldReader& reader, const json::Json& value, const std::string& path,
                       Scenario& scenario) {
  if (!value.is_object()) return reader.complain(path, "expected an object, got " + json::kind_of(value));
  if (!reader.is_object(value, path, with_when({"name", "say", "follows"}, value))) return;
  NamedMoment moment;
  moment.follows = read_place(reader, value, path, scenario.cluster.names, true);
  read_when(reader, value, path, scenario, moment);
  moment.name = reader.text(value, path, "name", 60, value.contains("name"));
  moment.say = reader.text(value, path, "say", kMaxMomentText, true);
  scenario.moments.push_back(std::move(moment));
}

void read_start(json::FieldReader& reader, const json::Json& root, Scenario& scenario) {
  const auto found = root.find("start");
  if (found == root.end() || !reader.is_object(*found, "start", with_times({"follows"}, {"at"}))) return;
  NamedMoment& start = scenario.start.emplace();
  start.follows = read_place(reader, *found, "start", scenario.cluster.names, true);
  read_when(reader, *found, "start", scenario, start);
}

void read_recording(json::FieldReader& reader, const json::Json& root, Scenario& scenario) {
  const auto found = root.find("recording");
  if (found == root.end()) return;
  const std::string path = "recording";
  if (!reader.is_object(*found, path,
                        with_times({"digest", "events", "at_event", "release", "trail"}, {"at"})))
    return;
  Recording recording;
  recording.at_us = reader.time(*found, path, "at", kMaxDurationUs).value_or(scenario.duration_us);
  if (recording.at_us > scenario.duration_us) {
    return reader.complain(
        json::FieldReader::join(path, json::FieldReader::time_field_in(*found, "at")),
        "expected a moment within the scenario's " + base::seconds(scenario.duration_us));
  }
  const std::string digest = reader.text(*found, path, "digest", 16, true);
  const auto parsed = base::parse_hex(digest);
  if (!parsed)
    return reader.complain("recording.digest", "expected 16 hexadecimal digits, got \"" + digest + "\"");
  recording.digest = *parsed;
  if (const auto events = reader.integer(*found, path, "events", 0, 1'000'000'000'000)) {
    recording.events = static_cast<std::uint64_t>(*events);
  }
  recording.is_at_event = reader.truth(*found, path, "at_event").value_or(false);
  recording.release = reader.text(*found, path, "release", kMaxRelease, false);
  if (const json::Json* trail = reader.array(*found, path, "trail", kMaxTrail)) {
    for (std::size_t i = 0; i < trail->size(); ++i) {
      const json::Json& line = (*trail)[i];
      if (!line.is_string()) {
        return reader.complain(json::FieldReader::item("recording.trail", i),
                               "expected a string, got " + json::kind_of(line));
      }
      recording.trail.push_back(line.get<std::string>());
    }
  }
  scenario.recording = std::move(recording);
}

// Reads the version. Returns false if the rest is of another format, or of none.
bool read_version(json::FieldReader& reader, const json::Json& root, sim::WorldConfig& cluster) {
  const std::string version = std::to_string(kScenarioVersion);
  const auto found = root.find("raftarium");
  if (found == root.end()) {
    reader.complain(
        "", "expected \"raftarium\": " + version + ", the version of the format; is this a scenario?");
    return root.contains("actions") || has_time(root, "duration") || root.contains("expect");
  }
  if (found->is_number_integer() && *found >= 1 && *found <= kScenarioVersion) {
    cluster.version = found->get<int>();
    cluster.ordered_links = cluster.has("ordered_links");
    return true;
  }
  const bool newer = found->is_number() && *found > kScenarioVersion;
  reader.complain("raftarium", "expected version " + version + ", got " + json::kind_of(*found) +
                                   (newer ? "; a newer one needs a newer Raftarium" : ""));
  return !newer;
}

void read_root(json::FieldReader& reader, const json::Json& root, Scenario& scenario) {
  if (!root.is_object()) return reader.complain("", "expected an object, got " + json::kind_of(root));
  if (!read_version(reader, root, scenario.cluster)) return;
  if (!reader.is_object(root, "",
                        with_times({"raftarium", "title", "description", "sources", "seed", "cluster",
                                    "actions", "expect", "moments", "start", "recording", "$schema"},
                                   {"duration"}))) {
    return;
  }
  reader.text(root, "", "$schema", 2000, false);  // editors use it to find the format's description
  scenario.title = reader.text(root, "", "title", 100, true);
  scenario.description = reader.text(root, "", "description", kMaxDescription, false);
  if (const json::Json* sources = reader.array(root, "", "sources", 20)) {
    for (std::size_t i = 0; i < sources->size(); ++i) {
      const json::Json& source = (*sources)[i];
      if (source.is_string()) {
        scenario.sources.push_back(source.get<std::string>());
      } else {
        reader.complain(json::FieldReader::item("sources", i),
                        "expected a string, got " + json::kind_of(source));
      }
    }
  }
  constexpr std::int64_t kMaxSeed = (std::int64_t{1} << 53) - 1;  // every JSON reader can represent it
  if (const auto seed = reader.integer(root, "", "seed", 0, kMaxSeed)) {
    scenario.cluster.seed = static_cast<std::uint64_t>(*seed);
  }
  const auto duration = reader.time(root, "", "duration", kMaxDurationUs);
  if (!duration && !has_time(root, "duration")) {
    reader.miss("", with_times({}, {"duration"}), "the field \"duration\" is missing");
  }
  scenario.duration_us =
      duration.value_or(kMaxDurationUs);  // if it is invalid, no moment is reported as too late
  read_cluster(reader, root, scenario);
  read_actions(reader, root, "", "actions", scenario);
  // Expectations and moments may name added servers too.
  const std::size_t members = std::exchange(scenario.cluster.members, most_servers(scenario));
  if (const json::Json* expectations = reader.array(root, "", "expect", kMaxExpectations)) {
    for (std::size_t i = 0; i < expectations->size(); ++i) {
      read_expectation(reader, (*expectations)[i], json::FieldReader::item("expect", i), scenario);
    }
  }
  if (const json::Json* moments = reader.array(root, "", "moments", kMaxMoments)) {
    for (std::size_t i = 0; i < moments->size(); ++i) {
      read_named_moment(reader, (*moments)[i], json::FieldReader::item("moments", i), scenario);
    }
  }
  scenario.cluster.members = members;
  read_start(reader, root, scenario);
  read_recording(reader, root, scenario);
}

std::string stem(std::string_view file) {
  const std::size_t slash = file.find_last_of("/\\");
  if (slash != std::string_view::npos) file.remove_prefix(slash + 1);
  for (const std::string_view ending : {".json", ".JSON"}) {
    if (file.size() > ending.size() && file.substr(file.size() - ending.size()) == ending) {
      file.remove_suffix(ending.size());
    }
  }
  return std::string(file);
}

}  // namespace

std::string describe(const Expectation& expectation) {
  std::string when;
  switch (expectation.kind) {
    case Expectation::Kind::Eventually:
      when = "eventually";
      break;
    case Expectation::Kind::Always:
      when = "always";
      break;
    case Expectation::Kind::Never:
      when = "never";
      break;
    case Expectation::Kind::At:
      return "at " + base::seconds(expectation.from_us) + ": " + expectation.predicate.text();
  }
  if (expectation.from_us > 0) when += " from " + base::seconds(expectation.from_us);
  when += expectation.kind == Expectation::Kind::Eventually ? " by " : " until ";
  return when + base::seconds(expectation.until_us) + ": " + expectation.predicate.text();
}

std::optional<Scenario> read_nested_scenario(json::FieldReader& reader, const json::Json& value,
                                             const std::string& path, const std::string& file) {
  const std::size_t before = reader.complaints();
  Scenario scenario;
  scenario.name = stem(file);
  reader.within(path, [&] {
    read_root(reader, value, scenario);
    if (reader.complaints() > before) return;
    // Fields that are valid by themselves may contradict each other.
    if (auto status = sim::check(scenario.cluster); !status) {
      reader.complain("cluster", status.error().reason());
    } else {
      check_configure_actions(reader, scenario);
    }
  });
  if (reader.complaints() > before) return std::nullopt;
  return scenario;
}

std::optional<Trigger> read_nested_trigger(json::FieldReader& reader, const json::Json& value,
                                           const std::string& path, const Scenario& scenario) {
  return read_trigger(reader, value, path, {most_servers(scenario), scenario.cluster.names});
}

json::Words trigger_names() {
  json::Words names;
  for (const TriggerWord& word : trigger_words()) names.emplace_back(word.name);
  return names;
}

std::vector<Action> read_nested_actions(json::FieldReader& reader, const json::Json& object,
                                        const std::string& path, const char* field,
                                        const Scenario& scenario) {
  Scenario frame;
  frame.cluster = scenario.cluster;
  frame.cluster.members = most_servers(scenario);
  frame.duration_us = scenario.duration_us;
  read_actions(reader, object, path, field, frame);
  return std::move(frame.actions);
}

base::Result<Scenario> parse_scenario(const std::string& file, std::string_view json) {
  auto text = json::JsonText::read(file, json);
  if (!text) return text.error();
  json::FieldReader reader(*text);
  auto scenario = read_nested_scenario(reader, text->root(), "", file);
  if (reader.complaints() > 0) return reader.error();
  return std::move(*scenario);
}

base::Status validate(const Scenario& scenario) {
  const std::string written = to_json(scenario, false);
  const auto text = json::JsonText::read("scenario", written);
  if (!text) return text.error();
  json::FieldReader reader(*text);
  read_nested_scenario(reader, text->root(), "", scenario.name);
  if (reader.complaints() > 0) return base::Error{reader.mistakes().first()};
  return {};
}

}  // namespace raftarium::lab
