// The format of exercises.

#include <algorithm>
#include <utility>

#include "base/hash.h"
#include "classroom/catalog/former.h"
#include "classroom/catalog/library.h"
#include "classroom/exercises/exercise.h"
#include "classroom/exercises/generated_case.h"
#include "classroom/game/level.h"
#include "classroom/lessons/lesson_fields.h"
#include "embedded/exercises.h"
#include "embedded/former_exercises.h"
#include "json/field_reader.h"
#include "lab/scenario/changeable_rules.h"
#include "lab/scenario/nested.h"
#include "lab/scenario/rollout.h"

namespace raftarium::classroom {

namespace {

using json::FieldReader;
using json::Json;

constexpr std::size_t kMaxText = 2000;
constexpr std::size_t kMaxShort = 300;
constexpr std::size_t kMaxAnswers = 32;  // the bits of an AnswerSet
constexpr std::size_t kMaxCases = 10;
constexpr std::size_t kMaxGoals = 10;
constexpr std::size_t kMaxSamples = 10;
constexpr std::int64_t kMaxRows = 100;

class Reader {
 public:
  Reader(std::string file, const json::JsonText& text, Exercise& exercise)
      : file_(std::move(file)), fields_(text), root_(text.root()), exercise_(exercise) {}

  void read() {
    auto scenario = lab::read_nested_scenario(fields_, root_["scenario"], "scenario", file_);
    if (!scenario) return;  // the other fields refer to its members
    exercise_.name = scenario->name;
    exercise_.scenario = std::move(*scenario);
    if (!fields_.is_object(root_, "", {"exercise", "title",      "misconception",   "task",
                                       "hints",    "own_words",  "scenario",        "question",
                                       "answers",  "unsaid",     "goals",           "allowed",
                                       "par",      "advice",     "solution",        "wrong",
                                       "formerly", "refuted_by", "second_question", "reasons",
                                       "because",  "cases",      "experiment",      "lowest",
                                       "winner",   "several",    "table",           "generator",
                                       "repair",   "level",      "impossible",      "indexes",
                                       "point"}))
      return;
    heading();
    exercise_.question = fields_.text(root_, "", "question", kMaxText, false);
    exercise_.second_question = fields_.text(root_, "", "second_question", kMaxText, false);
    exercise_.because = fields_.text(root_, "", "because", kMaxText, false);
    exercise_.formerly = fields_.text(root_, "", "formerly", kMaxShort, false);
    each("cases", kMaxCases, [&](const Json& value, const std::string& path) {
      if (!value.is_object() || value.contains("cases"))
        fields_.complain(path, "expected the fields that differ in this case, without \"cases\"");
      ++exercise_.cases;
    });
    each("hints", kMaxExerciseHints, [&](const Json& value, const std::string& path) {
      if (!value.is_string())
        return fields_.complain(path, "expected a string, got " + json::kind_of(value));
      exercise_.hints.push_back(value.get<std::string>());
    });
    each("own_words", kMaxExerciseHints, [&](const Json& value, const std::string& path) {
      if (!value.is_string() || value.get_ref<const std::string&>().empty())
        fields_.complain(path, "expected a word, got " + json::kind_of(value));
    });
    experiment();
    each("answers", kMaxAnswers,
         [&](const Json& value, const std::string& path) { answer(value, path, exercise_.answers); });
    stated_answers();
    each("table", sim::kMaxMembers,
         [&](const Json& value, const std::string& path) { shown_log(value, path); });
    if (root_.contains("table") && exercise_.table.size() != exercise_.scenario.cluster.members)
      fields_.complain("table", "expected a row for each server of the scenario");
    each("point", kMaxAnswers, [&](const Json& value, const std::string& path) { point(value, path); });
    each("reasons", kMaxAnswers,
         [&](const Json& value, const std::string& path) { answer(value, path, exercise_.reasons); });
    each("unsaid", sim::kPropertyCount, [&](const Json& value, const std::string& path) {
      json::Words known;
      for (std::size_t i = 0; i < sim::kPropertyCount; ++i)
        known.emplace_back(sim::describe(static_cast<sim::Property>(i)));
      if (const auto property = fields_.choice(value, path, known))
        exercise_.unsaid.push_back(static_cast<sim::Property>(*property));
    });
    each("goals", kMaxGoals, [&](const Json& value, const std::string& path) {
      if (auto goal = lab::read_goal(fields_, value, path, servers()))
        exercise_.goals.push_back(std::move(*goal));
    });
    each("advice", kMaxGoals, [&](const Json& value, const std::string& path) {
      if (auto advice = lab::read_advice(fields_, value, path, servers()))
        exercise_.advice.push_back(std::move(*advice));
    });
    allowances();
    repair();
    if (const auto par = fields_.integer(root_, "", "par", 1, 1000))
      exercise_.par = static_cast<std::uint32_t>(*par);
    exercise_.impossible = fields_.text(root_, "", "impossible", kMaxText, false);
    if (!exercise_.impossible.empty()) {
      if (!exercise_.is_by_hand() || root_.contains("solution") || root_.contains("par"))
        fields_.complain(
            "impossible",
            R"(expected "goals" and a scenario with a "start", and no "solution", "par" or "answers")");
      exercise_.samples.push_back({{}, kCannotBeDone, ""});
    } else if (!root_.contains("solution")) {
      fields_.miss("", {"solution"},
                   "the field \"solution\" is missing: the actions or the answer that solve the exercise");
    } else {
      sample(root_["solution"], "solution");
    }
    each("wrong", kMaxSamples, [&](const Json& value, const std::string& path) { sample(value, path); });
    if (exercise_.answers.empty() && exercise_.goals.empty() && !root_.contains("repair"))
      fields_.miss("", {"answers", "goals", "repair"},
                   R"(expected "answers" to choose from, or "goals" to reach, or a rule to "repair")");
    if (exercise_.answers.empty() != exercise_.question.empty())
      fields_.miss("", {"question", "answers"}, "\"question\" and \"answers\" must be given together");
    if (exercise_.reasons.empty() != exercise_.second_question.empty() ||
        (exercise_.answers.empty() && !exercise_.reasons.empty()))
      fields_.miss("", {"second_question", "reasons"},
                   "\"second_question\" and \"reasons\" must be given together, and with a \"question\"");
    if (exercise_.answers.size() == 1)
      fields_.complain("answers", "expected at least two answers, got one");
    if (exercise_.goals.empty() != (exercise_.par == 0) && exercise_.impossible.empty())
      fields_.miss("", {"goals", "par"},
                   "\"goals\" and \"par\", the number of actions needed, must be given together");
  }

  // A level brings its own cluster and questions.
  void read_level() {
    if (!fields_.is_object(root_, "",
                           {"exercise", "title", "misconception", "task", "refuted_by", "level"}))
      return;
    exercise_.name = stem(file_);
    heading();
    json::Words known;
    for (const Level& level : levels()) known.emplace_back(level.name);
    const auto chosen = fields_.choice(root_["level"], "level", known);
    if (!chosen) return;
    exercise_.level = known[*chosen];
    exercise_.scenario = {
        .name = exercise_.name, .title = exercise_.title, .cluster = cluster_of(levels()[*chosen])};
    exercise_.samples.emplace_back();
  }

  bool sound() const { return fields_.complaints() == 0; }
  base::Error error() const { return fields_.error(); }

 private:
  void heading() {
    if (!fields_.integer(root_, "", "exercise", 1, kExerciseVersion))
      fields_.miss("", {"exercise"},
                   "expected \"exercise\": 1, the version of the format; is this an exercise?");
    exercise_.title = fields_.text(root_, "", "title", 100, true);
    exercise_.misconception =
        fields_.text(root_, "", "misconception", kMaxShort, !exercise_.scenario.start);
    exercise_.task = fields_.text(root_, "", "task", kMaxText, true);
    exercise_.refuted_by = fields_.text(root_, "", "refuted_by", kMaxShort, false);
  }

  template <class Read>
  void each(const char* field, std::size_t most, const Read& read) {
    const Json* values = fields_.array(root_, "", field, most);
    if (values == nullptr) return;
    for (std::size_t i = 0; i < values->size(); ++i) read((*values)[i], FieldReader::item(field, i));
  }

  lab::Servers servers() const {
    return {lab::most_servers(exercise_.scenario), exercise_.scenario.cluster.names};
  }

  void experiment() {
    const auto found = root_.find("experiment");
    if (found == root_.end()) return;
    if (!found->is_object())
      fields_.complain("experiment", "expected an object, got " + json::kind_of(*found));
    if (!root_.contains("winner"))
      fields_.miss("", {"winner"}, R"("experiment" needs "winner", the row with the lowest value)");
    exercise_.experiment = {
        json::dumped(*found), fields_.text(root_, "", "lowest", kMaxShort, true),
        static_cast<std::size_t>(fields_.integer(root_, "", "winner", 1, kMaxRows).value_or(0))};
  }

  void repair() {
    if (!root_.contains("repair")) return;
    json::Words known;
    for (const lab::ChangeableRule& rule : lab::changeable_rules()) known.emplace_back(rule.name);
    const auto chosen = fields_.choice(root_["repair"], "repair", known);
    if (!chosen) return;
    const lab::ChangeableRule& rule = lab::changeable_rules()[*chosen];
    exercise_.repair = rule.name;
    if (!lab::is_changed(rule, exercise_.scenario.cluster))
      fields_.complain("repair", R"(expected a rule that the cluster changes in its "rules")");
    if (root_.contains("answers") || root_.contains("goals") || root_.contains("experiment"))
      fields_.complain("repair", R"(expected no "answers", "goals" or "experiment" beside it)");
  }

  void stated_answers() {
    exercise_.several = fields_.truth(root_, "", "several").value_or(false);
    for (const lab::TaskChoice& answer : exercise_.answers) {
      const std::string path = FieldReader::item("answers", answer.place);
      if (answer.right.has_value() != (exercise_.several || exercise_.states_answers()))
        fields_.complain(path, R"(expected "right" in all answers or in none; "several" needs it)");
      if (exercise_.several && answer.says.contains(", "))
        fields_.complain(path, R"(with "several", expected an answer without a comma)");
    }
    if (exercise_.several && (root_.contains("reasons") || root_.contains("goals")))
      fields_.complain("several", R"(expected no "reasons" and no "goals" beside it)");
    exercise_.indexes = fields_.truth(root_, "", "indexes").value_or(false);
    if (exercise_.indexes && exercise_.several)
      fields_.complain("indexes", R"(expected no "several" beside it)");
  }

  void point(const Json& value, const std::string& path) {
    const auto found =
        value.is_string() ? lab::parse_step_point(value.get<std::string>(), servers()) : std::nullopt;
    if (!found || found->is_value || found->to != raft::kNone)
      return fields_.complain(path, "expected S2, S2[3] or S2[3-5], got " + json::dumped(value));
    if (!exercise_.states_answers() || exercise_.scenario.start)
      return fields_.complain(path, R"(expected answers with "right", and a scenario without a "start")");
    exercise_.points.push_back(*found);
  }

  void shown_log(const Json& value, const std::string& path) {
    constexpr std::int64_t kMaxTerm = 1'000'000'000;
    ShownLog& row = exercise_.table.emplace_back();
    if (!fields_.is_object(value, path, {"log", "term", "crashed"})) return;
    row.crashed = fields_.truth(value, path, "crashed").value_or(false);
    if (const auto term = fields_.integer(value, path, "term", 0, kMaxTerm))
      row.current_term = raft::Term(static_cast<std::uint64_t>(*term));
    const Json* log = fields_.array(value, path, "log", sim::kMaxLogEntries);
    if (log == nullptr) return;
    std::vector<raft::Term>& terms = row.terms.emplace();
    for (const Json& term : *log) {
      if (!term.is_number_integer() || term < 0 || term > kMaxTerm)
        return fields_.complain(FieldReader::item(path + ".log", terms.size()),
                                "expected a term, or 0 for a hole, got " + json::kind_of(term));
      terms.emplace_back(term.get<std::uint64_t>());
    }
  }

  void answer(const Json& value, const std::string& path, std::vector<lab::TaskChoice>& all) {
    if (!fields_.is_object(value, path, {"says", "if", "bug", "row", "right", "why"})) return;
    lab::TaskChoice answer;
    answer.says = fields_.text(value, path, "says", kMaxShort, true);
    answer.why = fields_.text(value, path, "why", kMaxText, true);
    answer.place = all.size();
    for (const lab::TaskChoice& other : all) {
      if (other.says == answer.says) fields_.complain(path, "two answers have the same text");
    }
    if (value.count("if") + value.count("bug") + value.count("row") + value.count("right") != 1)
      return fields_.miss(
          path, {"if", "bug", "row", "right"},
          "expected \"if\", the condition under which the answer is right, or a \"bug\", or an experiment's "
          "\"row\", or \"right\"");
    if (value.contains("right")) {
      answer.right = fields_.truth(value, path, "right").value_or(false);
    } else if (value.contains("row")) {
      answer.row = static_cast<std::size_t>(fields_.integer(value, path, "row", 1, kMaxRows).value_or(0));
      if (exercise_.experiment.json.empty()) fields_.complain(path, R"("row" needs an "experiment")");
    } else if (value.contains("if")) {
      answer.holds = lab::read_predicate(fields_, value, path, "if", true, servers());
    } else {
      json::Words known;
      for (std::size_t i = 0; i < raft::kBugCount; ++i)
        known.emplace_back(raft::describe(static_cast<raft::Bug>(i)));
      if (const auto bug = fields_.choice(value["bug"], FieldReader::join(path, "bug"), known))
        answer.bug = static_cast<raft::Bug>(*bug);
    }
    all.push_back(std::move(answer));
  }

  void allowances() {
    if (!root_.contains("allowed")) return;
    lab::ActionWords actions;
    for (std::size_t i = 0; i < sim::kCommandKinds; ++i) {
      const auto kind = static_cast<sim::Command::Kind>(i);
      actions.emplace_back(sim::describe(kind), kind);
    }
    exercise_.allowed = lab::read_allowances(fields_, root_["allowed"], actions,
                                             static_cast<std::int64_t>(lab::kMaxActions));
  }

  // The actions have the format of scenarios and are read by the same code.
  void sample(const Json& value, const std::string& path) {
    const bool wrong = path != "solution";
    json::Words known{"do", "answer", "reason"};
    if (wrong) known.emplace_back("hears");
    if (!fields_.is_object(value, path, known)) return;
    Sample sample;
    const auto chosen = [&](const char* field, const std::vector<lab::TaskChoice>& all,
                            const char* wanted) {
      std::string says = fields_.text(value, path, field, kMaxShort, false);
      const bool offered = (exercise_.several && chosen_in(exercise_, says) != 0) ||
                           std::ranges::contains(all, says, &lab::TaskChoice::says);
      if (!offered && (!says.empty() || !all.empty())) fields_.complain(path, wanted);
      return says;
    };
    sample.answer = root_.contains("repair") ? fields_.text(value, path, "answer", kMaxShort, true)
                                             : chosen("answer", exercise_.answers,
                                                      "expected an \"answer\" that is one of \"answers\"");
    sample.reason = chosen("reason", exercise_.reasons, "expected a \"reason\" that is one of \"reasons\"");
    if (wrong) sample.hears = fields_.text(value, path, "hears", kMaxShort, true);
    // All cases share one list of mistakes, and the mistake of one case may be the solution of another.
    const bool chooses_right = wrong && root_.contains("cases") && !value.contains("do") &&
                               !exercise_.samples.empty() && exercise_.goals.empty() &&
                               sample.answer == exercise_.samples.front().answer &&
                               (sample.reason == exercise_.samples.front().reason);
    if (chooses_right) return;
    sample.acts = lab::read_nested_actions(fields_, value, path, "do", exercise_.scenario);
    exercise_.samples.push_back(std::move(sample));
  }

  std::string file_;
  FieldReader fields_;
  const Json& root_;
  Exercise& exercise_;
};

// Reads everything except the contents of "cases".
base::Result<Exercise> read_one_case(const std::string& file, const json::JsonText& text) {
  if (!text.root().is_object())
    return text.error("", "expected an object, got " + json::kind_of(text.root()));
  const auto scenario = text.root().find("scenario");
  const bool is_level = text.root().contains("level");
  if (!is_level && (scenario == text.root().end() || !scenario->is_object()))
    return text.error("", "the field \"scenario\" is missing: the cluster and its events");
  Exercise exercise;
  std::optional<json::JsonText> generated;
  if (const auto name = text.root().find("generator"); name != text.root().end() && !is_level) {
    FieldReader fields(text);
    const auto known = fields.choice(*name, "generator", {kGenerators.begin(), kGenerators.end()});
    if (!known) return fields.error();
    exercise.generator = kGenerators.at(*known);
    generated = text.patched(with_generated_case(text.root(), 0), "generator");
  }
  Reader reader(file, generated ? *generated : text, exercise);
  is_level ? reader.read_level() : reader.read();
  if (!reader.sound()) return reader.error();
  exercise.text = json::dumped(text.root());
  base::Hasher hasher;
  hasher.add(exercise.text);
  exercise.revision = hasher.digest();
  exercise.scenario.cluster.hides_mistakes = true;
  return exercise;
}

base::Result<Exercise> parse_one_case(const std::string& file, std::string_view json) {
  const auto text = json::JsonText::read(file, json);
  return text ? read_one_case(file, *text) : text.error();
}

// Case 0 is the exercise itself. REQUIRES: `root` has "cases", and `number` is at most their number.
Json with_case(Json root, std::size_t number) {
  const Json all = std::exchange(root["cases"], Json::array());
  if (number > 0) root.merge_patch(all[number - 1]);
  return root;
}

std::vector<Exercise> read_all(std::span<const embedded::File> files) {
  std::vector<Exercise> read;
  for (const embedded::File& file : files) {
    auto exercise = parse_one_case(std::string(file.name), file.text());  // the tests read their cases
    CHECK(exercise.ok(), exercise.error().message);
    exercise->name.resize(
        std::min(exercise->name.size(), exercise->name.find('.')));  // removes the version's number, too
    read.push_back(std::move(*exercise));
  }
  return read;
}

std::vector<Exercise> all_former_exercises() {
  const std::vector<Exercise> copies = read_all(embedded::former_exercises::files());
  std::vector<Exercise> all = copies;
  for (const auto* files : {&copies, &exercises()}) {
    for (const Exercise& file : *files) {
      for (Exercise& earlier : at_earlier_versions(file)) all.push_back(std::move(earlier));
    }
  }
  return all;
}

}  // namespace

const char* describe(ExerciseKind kind) {
  switch (kind) {
    case ExerciseKind::Predict:
      return "predict";
    case ExerciseKind::Construct:
      return "construct";
    case ExerciseKind::FindBug:
      return "find the bug";
    case ExerciseKind::Repair:
      return "repair a rule";
    case ExerciseKind::Level:
      return "be the server";
  }
  return "?";
}

std::size_t Exercise::in_a_row() const {
  constexpr int kSinceVersion = 8;
  return !generator.empty() && scenario.cluster.version >= kSinceVersion ? 4 : 1;
}

ExerciseKind Exercise::kind() const {
  if (!level.empty()) return ExerciseKind::Level;
  if (!repair.empty()) return ExerciseKind::Repair;
  const bool rules =
      std::ranges::any_of(answers, [](const lab::TaskChoice& answer) { return answer.bug.has_value(); });
  if (rules) return ExerciseKind::FindBug;
  return goals.empty() ? ExerciseKind::Predict : ExerciseKind::Construct;
}

bool Exercise::leaves_unsaid(sim::Property property) const {
  return std::ranges::contains(unsaid, property);
}

base::Result<Exercise> read_exercise(const std::string& file, std::string_view json) {
  const auto text = json::JsonText::read(file, json);
  if (!text) return text.error();
  auto exercise = read_one_case(file, *text);
  for (std::size_t i = 1; exercise && i < exercise->cases; ++i) {
    const json::JsonText patched =
        text->patched(with_case(text->root(), i), FieldReader::item("cases", i - 1));
    if (const auto one = read_one_case(file, patched); !one) return one.error();
  }
  return exercise;
}

base::Result<Exercise> case_of(const Exercise& exercise, std::size_t number) {
  Json root = json::JsonText::read(exercise.name, exercise.text)->root();
  if (exercise.cases > 1) root = with_case(std::move(root), number);
  auto read = parse_one_case(exercise.name + ".json", json::dumped(root));
  if (read) read->revision = exercise.revision;
  return read;
}

const std::vector<Exercise>& exercises() {
  static const std::vector<Exercise> kAll = read_all(embedded::exercises::files());
  return kAll;
}

const Exercise* find_exercise(std::string_view name) {
  const auto found = std::ranges::find_if(exercises(), [&](const Exercise& exercise) {
    return exercise.name == name || (exercise.formerly == name && !name.empty());
  });
  return found == exercises().end() ? nullptr : &*found;
}

std::string present_name(const std::string& name) {
  const Exercise* known = find_exercise(name);
  return known == nullptr ? name : known->name;
}

const Exercise* find_exercise(std::string_view name, std::uint64_t revision) {
  const Exercise* present = find_exercise(name);
  if (present != nullptr && present->revision == revision) return present;
  static const std::vector<Exercise> kFormer = all_former_exercises();
  for (const Exercise& former : kFormer) {
    if (former.name == name && former.revision == revision) return &former;
  }
  return nullptr;
}

}  // namespace raftarium::classroom
