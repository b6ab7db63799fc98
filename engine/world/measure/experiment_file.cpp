// Experiments as files and links.

#include <algorithm>
#include <utility>

#include <nlohmann/json.hpp>

#include "base/duration.h"
#include "base/encoding.h"
#include "base/text.h"
#include "embedded/experiments.h"
#include "json/field_reader.h"
#include "lab/scenario/link.h"
#include "lab/scenario/nested.h"
#include "lab/scenario/release.h"
#include "measure/experiment.h"

namespace raftarium::measure {

namespace {

using json::FieldReader;
using json::Json;

constexpr std::string_view kLinkMarker = "#e=";
constexpr std::size_t kMaxLabelLength = 100;
constexpr std::size_t kMaxChanges = 20;

// The fields that only this question has.
json::Words fields_of(Question question) {
  switch (question) {
    case Question::Failover:
      return {"fault", "behind", "limit"};
    case Question::Latency:
    case Question::Stability:
      return {"limit", "writes_per_second", "via"};
    case Question::Tolerance:
      return {};
    case Question::Time:
      return {"from", "until"};
    case Question::Count:
    case Question::Share:
      break;
  }
  return {"of"};
}

void read_variant(FieldReader& reader, const Json& value, const std::string& path, Variant& variant) {
  if (!reader.is_object(value, path, {"set", "label", "note"})) return;
  variant.label = reader.text(value, path, "label", kMaxLabelLength, false);
  variant.note = reader.text(value, path, "note", kMaxLabelLength, false);
  const Json* changes = reader.array(value, path, "set", kMaxChanges);
  for (std::size_t i = 0; changes != nullptr && i < changes->size(); ++i) {
    if ((*changes)[i].is_string()) {
      variant.changes.push_back((*changes)[i].get<std::string>());
    } else {
      reader.complain(FieldReader::item(path + ".set", i),
                      R"(expected a change such as "pre_vote=false", got )" + json::kind_of((*changes)[i]));
    }
  }
}

void read_options(FieldReader& reader, const Json& root, Experiment& experiment) {
  const auto number = [&]<class T>(const char* field, std::int64_t least, std::int64_t most, T& into) {
    if (const auto value = reader.integer(root, "", field, least, most)) into = static_cast<T>(*value);
  };
  const auto condition = [&](const char* field) {
    const bool is_object = root.contains(field) && root[field].is_object();
    return is_object ? json::dumped(root[field])
                     : reader.text(root, "", field, lab::kMaxPredicateBytes, false);
  };
  number("runs", 1, kMaxRuns, experiment.runs);
  number("seed", 0, kMaxSeed, experiment.first_seed);
  number("behind", 0, sim::kMaxMembers - 1, experiment.behind);
  if (const auto rate = reader.integer(root, "", "writes_per_second", 0, kMaxWritesPerSecond))
    experiment.options.writes_per_second = static_cast<std::uint32_t>(*rate);
  experiment.options.via = reader.text(root, "", "via", kMaxLabelLength, false);
  json::Words faults;
  for (const FaultInfo& fault : kFaults) faults.emplace_back(fault.name);
  if (root.contains("fault"))
    experiment.options.fault =
        static_cast<LeaderFault>(reader.choice(root["fault"], "fault", faults).value_or(0));
  if (root.contains("limit"))
    experiment.limit_us = reader.duration(root["limit"], "limit", kMinLimitUs, kMaxLimitUs).value_or(0);
  experiment.from = condition("from");
  experiment.until = condition("until");
  experiment.of = condition("of");
}

void read_root(FieldReader& reader, const Json& root, const std::string& file, Experiment& experiment) {
  if (!root.is_object()) return reader.complain("", "expected an object, got " + json::kind_of(root));
  (void)reader.integer(root, "", "experiment", 1, kExperimentVersion);
  json::Words names;
  for (const QuestionInfo& info : questions()) names.emplace_back(info.name);
  if (!root.contains("question"))
    return reader.complain(
        "", "expected a \"question\": " + base::listed(names, "or") + "; is this an experiment?");
  const auto question = reader.choice(root["question"], "question", names);
  if (!question) return;
  experiment.question = static_cast<Question>(*question);
  json::Words known = fields_of(experiment.question);
  known.insert(known.end(), {"experiment", "title", "description", "question", "scenario", "runs", "seed",
                             "variants", "slider"});
  if (!reader.is_object(root, "", known)) return;
  experiment.title = reader.text(root, "", "title", kMaxLabelLength, false);
  experiment.description = reader.text(root, "", "description", 4000, false);
  experiment.slider = reader.text(root, "", "slider", kMaxLabelLength, false);
  read_options(reader, root, experiment);
  const Json* variants = reader.array(root, "", "variants", kMaxRows);
  for (std::size_t i = 0; variants != nullptr && i < variants->size(); ++i)
    read_variant(reader, (*variants)[i], FieldReader::item("variants", i),
                 experiment.variants.emplace_back());
  if (!root.contains("scenario")) return;
  if (auto scenario = lab::read_nested_scenario(reader, root["scenario"], "scenario", file)) {
    experiment.name = scenario->name;
    experiment.scenario = std::move(*scenario);
  }
}

base::Result<Experiment> read_experiment(const std::string& file, std::string_view bytes,
                                         Experiment experiment) {
  const auto text = json::JsonText::read(file, bytes);
  if (!text) return text.error();
  FieldReader reader(*text);
  const Json& root = text->root();
  // Saved results contain their experiment.
  if (root.is_object() && root.contains("raftarium_measure") && root.contains("experiment")) {
    reader.within("experiment", [&] { read_root(reader, root["experiment"], file, experiment); });
  } else {
    read_root(reader, root, file, experiment);
  }
  if (reader.complaints() > 0) return reader.error();
  return experiment;
}

base::Result<Experiment> read_built_in(const std::string& name, Experiment experiment) {
  for (const embedded::File& file : embedded::experiments::files()) {
    if (file.name == name + ".json")
      return read_experiment(std::string(file.name), file.text(), std::move(experiment));
  }
  return base::Error{base::text("experiment: expected ", base::listed(built_in_experiments(), "or"),
                                ", got \"", base::printable(base::beginning(name, 60)), '"',
                                json::did_you_mean(name, built_in_experiments()))};
}

}  // namespace

base::Result<Experiment> open_experiment(const GivenExperiment& given) {
  Experiment experiment;
  if (given.scenario) experiment.scenario = *given.scenario;
  experiment.name = experiment.scenario.name;
  if (given.text.empty()) return experiment;
  const auto decoded = json::GivenText::decode(given.file, given.text, json::kMaxJsonBytes);
  if (!decoded) return decoded.error();
  const std::string& text = decoded->text();
  const std::size_t json_at = text.find_first_of("{[\"");
  if (const std::size_t marker = text.find(kLinkMarker); marker < json_at) {
    const auto json = lab::unfold_first(std::string_view(text).substr(marker + kLinkMarker.size()));
    return json ? read_experiment("experiment", *json, std::move(experiment)) : json.error();
  }
  // A name is one word. The reader of JSON says what any other text is, such as YAML.
  const bool is_name =
      base::query_value(text, "experiment") || text.find_first_of(" \t\n:=<") == std::string::npos;
  if (json_at != std::string::npos || !is_name)
    return read_experiment(given.file, given.text, std::move(experiment));
  return read_built_in(base::query_value(text, "experiment").value_or(text), std::move(experiment));
}

std::vector<std::string> built_in_experiments() {
  std::vector<std::string> names;
  for (const embedded::File& file : embedded::experiments::files())
    names.emplace_back(file.name.substr(0, file.name.find('.')));
  return names;
}

bool takes_field(Question question, std::string_view field) {
  const json::Words fields = fields_of(question);
  return std::ranges::contains(fields, field);
}

std::string to_json(const Experiment& experiment, bool pretty) {
  using Ordered = nlohmann::ordered_json;
  const Experiment usual;
  Ordered all{{"experiment", kExperimentVersion}};
  const auto put = [](Ordered& into, const char* field, const auto& value, const auto& unless) {
    if (value != unless) into[field] = value;
  };
  put(all, "title", experiment.title, "");
  put(all, "description", experiment.description, "");
  all["question"] = info_of(experiment.question).name;
  Ordered options = Ordered::object();
  options["fault"] = info_of(experiment.options.fault).name;
  put(options, "behind", experiment.behind, usual.behind);
  put(options, "limit", base::format_duration(experiment.limit_us), base::format_duration(0));
  const std::uint32_t usual_rate = info_of(experiment.question).usual_writes_per_second;
  put(options, "writes_per_second", experiment.options.writes_per_second.value_or(usual_rate), usual_rate);
  put(options, "via", experiment.options.via, "");
  put(options, "from", experiment.from, "");
  put(options, "until", experiment.until, "");
  put(options, "of", experiment.of, "");
  for (const std::string& field : fields_of(experiment.question)) {
    if (options.contains(field)) all[field] = options[field];
  }
  put(all, "runs", experiment.runs, usual.runs);
  put(all, "seed", experiment.first_seed, usual.first_seed);
  put(all, "slider", experiment.slider, "");
  for (const Variant& variant : experiment.variants) {
    Ordered one{{"set", variant.changes}};
    put(one, "label", variant.label, "");
    put(one, "note", variant.note, "");
    all["variants"].push_back(std::move(one));
  }
  all["scenario"] = Ordered::parse(lab::to_json(experiment.scenario, false), nullptr, false);
  return base::printable_json(all.dump(pretty ? 2 : -1, ' ', false, Ordered::error_handler_t::replace)) +
         (pretty ? "\n" : "");
}

base::Result<std::string> to_link(const Experiment& experiment) {
  Experiment linked = experiment;
  linked.scenario = lab::without_release(std::move(linked.scenario));
  const auto folded = lab::fold(to_json(linked, false));
  if (!folded) return folded.error();
  return std::string(kLinkMarker) + *folded;
}

}  // namespace raftarium::measure
