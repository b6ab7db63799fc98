// Variants of exercises: each student gets the same task with other servers, values and events.

#include <algorithm>
#include <array>
#include <cctype>

#include "base/hash.h"
#include "base/prng.h"
#include "base/shuffle.h"
#include "base/strings.h"
#include "base/text.h"
#include "classroom/exercises/exercise.h"
#include "classroom/exercises/generated_case.h"
#include "classroom/game/level.h"
#include "json/field_reader.h"

namespace raftarium::classroom {

namespace {

using json::Json;

constexpr std::array<const char*, 64> kWords{
    "amber",  "apple",  "arrow",  "basil",  "beach",  "berry",  "birch",  "bread",   "brook",  "cedar",
    "chalk",  "cherry", "cliff",  "clover", "cobalt", "copper", "coral",  "daisy",   "desert", "drum",
    "ember",  "falcon", "fern",   "flint",  "forest", "garlic", "ginger", "glass",   "grape",  "harbor",
    "hazel",  "honey",  "indigo", "island", "ivory",  "jade",   "kettle", "lemon",   "lilac",  "maple",
    "marble", "meadow", "melon",  "mint",   "olive",  "onyx",   "opal",   "orchid",  "otter",  "pearl",
    "pepper", "pine",   "plum",   "quartz", "raven",  "river",  "ruby",   "saffron", "silver", "thyme",
    "tulip",  "velvet", "walnut", "willow"};

constexpr std::array kServerNames{"Ant", "Bat", "Bee", "Cat", "Cod", "Cow", "Ape",
                                  "Dog", "Eel", "Elk", "Emu", "Fox", "Gnu", "Hen",
                                  "Jay", "Koi", "Owl", "Pig", "Kit", "Ram", "Yak"};
static_assert(kServerNames.size() >= sim::kMaxMembers);

std::uint64_t hash(std::string_view exercise, std::string_view student) {
  base::Hasher hasher;
  hasher.add(exercise);
  hasher.add(student);
  return hasher.digest();
}

struct Own {
  std::vector<std::size_t> servers;  // S1 becomes S(servers[0] + 1)
  std::vector<std::pair<std::string, std::string>> words;
  std::vector<std::string> keys{};  // whose values get other digits
  std::string digits = "0123456789";

  // It keeps its length, and so do all messages.
  std::string value_for(std::string value) const {
    if (value.find_first_not_of("0123456789") != std::string::npos) return value;
    for (char& digit : value) digit = digits[static_cast<std::size_t>(digit - '0')];
    return value;
  }
};

bool is_word(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_'; }

// Whether the text ends like "x=" or "x = ".
bool ends_with_key(std::string_view text, const Own& own) {
  const std::string_view trimmed = base::trimmed(text);
  if (own.keys.empty() || !trimmed.ends_with('=')) return false;
  const std::string_view before = base::trimmed(trimmed.substr(0, trimmed.size() - 1));
  return std::ranges::any_of(own.keys, [&](const std::string& key) {
    return before.ends_with(key) &&
           (before.size() == key.size() || !is_word(before[before.size() - key.size() - 1]));
  });
}

// Replaces whole words only: "S1" in "S1.role" and "S1,S2", but not in "AS1" or "S12".
std::string renamed(std::string_view text, const Own& own) {
  std::string out;
  for (std::size_t at = 0; at < text.size();) {
    std::size_t end = at;
    while (end < text.size() && is_word(text[end])) ++end;
    if (end == at) {
      out += text[at++];
      continue;
    }
    const std::string_view word = text.substr(at, end - at);
    at = end;
    const bool server = word.size() == 2 && word[0] == 'S' && word[1] >= '1' && word[1] <= '9' &&
                        static_cast<std::size_t>(word[1] - '1') < own.servers.size();
    const auto found =
        std::ranges::find_if(own.words, [&](const auto& pair) { return pair.first == word; });
    if (server) {
      out += 'S' + std::to_string(own.servers[static_cast<std::size_t>(word[1] - '1')] + 1);
    } else if (ends_with_key(out, own)) {
      out += own.value_for(std::string(word));
    } else {
      out += found == own.words.end() ? std::string(word) : found->second;
    }
  }
  return out;
}

Json all_renamed(const Json& value, const Own& own) {
  if (value.is_string()) return renamed(value.get_ref<const std::string&>(), own);
  if (value.is_array()) {
    Json all = Json::array();
    for (const Json& item : value) all.push_back(all_renamed(item, own));
    return all;
  }
  if (value.is_object()) {
    Json all = Json::object();
    for (const auto& field : value.items())
      all[renamed(field.key(), own)] = all_renamed(field.value(), own);
    return all;
  }
  return value;
}

// Empty if the teacher has named the servers.
std::vector<std::string> names_for(const Exercise& exercise, const std::string& id) {
  if (!exercise.scenario.cluster.names.given().empty()) return {};
  base::Prng prng(hash(exercise.name, id), 2);
  std::vector<std::string> names(kServerNames.begin(), kServerNames.end());
  base::shuffle(names, prng);
  names.resize(exercise.scenario.cluster.members);
  return names;
}

// Only if nothing compares the values, neither the run nor a question or a goal.
bool has_free_values(const Exercise& one) {
  const auto compares = [](const lab::Action& action) {
    return action.command.kind == sim::Command::Kind::Swap ||
           action.command.kind == sim::Command::Kind::Load || (action.when && action.when->predicate);
  };
  const auto quotes = [](const lab::Predicate& predicate) {
    return predicate.text().find_first_of("\"'") != std::string::npos;
  };
  return one.is_by_hand() && std::ranges::none_of(one.scenario.actions, compares) &&
         std::ranges::none_of(one.samples.front().acts, compares) &&
         std::ranges::none_of(one.goals, quotes, &lab::Goal::reached) &&
         std::ranges::none_of(one.advice, quotes, &lab::Advice::holds);
}

// Actions and predicates may go on calling a server S1, so only the texts get its new name.
void rename_texts(Json& value, const Own& own) {
  if (value.is_string()) value = renamed(value.get_ref<const std::string&>(), own);
  if (!value.is_structured()) return;
  for (const auto& field : value.items()) {
    const std::string& key = field.key();
    if (key != "scenario" && key != "do") {
      if (key != "when" && key != "if") rename_texts(field.value(), own);
      continue;
    }
    if (key == "scenario" && !field.value().contains("actions")) continue;
    for (Json& action : key == "do" ? field.value() : field.value()["actions"]) {
      if (action.contains("value") && action["value"].is_string())
        action["value"] = own.value_for(action["value"].get<std::string>());
    }
  }
}

// The run stays the same, event by event.
Json with_other_names(const Exercise& exercise, const Exercise& one, Json root, const std::string& id,
                      base::Prng& prng) {
  Own own;
  const std::vector<std::string> names = names_for(exercise, id);
  for (std::size_t i = 0; i < names.size(); ++i) own.words.emplace_back(base::text('S', i + 1), names[i]);
  if (has_free_values(one)) {
    for (const lab::Action& action : one.scenario.actions) {
      if (action.command.kind == sim::Command::Kind::Put) own.keys.push_back(action.command.key);
    }
    std::vector<char> digits(own.digits.begin() + 1, own.digits.end());
    base::shuffle(digits, prng);
    std::ranges::copy(digits, own.digits.begin() + 1);
  }
  rename_texts(root, own);
  if (!names.empty()) root["scenario"]["cluster"]["members"] = names;
  if (root["scenario"].contains("title")) root["scenario"]["title"] = root["title"];
  return root;
}

// A table stays as it was typed or generated, because its texts and its scenario depend on its order.
bool keeps_order(const Exercise& one) { return !one.table.empty() || !one.generator.empty(); }

// The servers change places, and the run gets another seed.
Json with_other_run(const Exercise& exercise, const Exercise& one, Json root, const std::string& id,
                    base::Prng& prng) {
  const std::size_t members = one.scenario.cluster.members;
  Own own;
  for (std::size_t i = 0; i < members; ++i) own.servers.push_back(i);
  // An experiment must give every student the same numbers.
  if (!root.contains("experiment") && !keeps_order(one)) base::shuffle(own.servers, prng);
  std::vector<std::string> words(kWords.begin(), kWords.end());
  base::shuffle(words, prng);
  if (root.contains("own_words")) {
    for (const Json& word : root["own_words"]) {
      own.words.emplace_back(word.get<std::string>(), words.back());
      words.pop_back();
    }
  }
  root = all_renamed(root, own);
  // A name moves with its server, so that "fra" and S1 still mean the same one.
  if (const auto cluster = root["scenario"].find("cluster");
      cluster != root["scenario"].end() && cluster->value("members", Json()).is_array()) {
    const Json names = (*cluster)["members"];
    for (std::size_t i = 0; i < members; ++i) (*cluster)["members"][own.servers[i]] = names[i];
  }
  if (one.table.empty()) root["scenario"]["seed"] = seed_for(exercise, id);
  return root;
}

// Makes a student's variant from `root`, the text of the case `one`.
base::Result<Exercise> variant(const Exercise& exercise, const Exercise& one, Json root,
                               const std::string& id) {
  base::Prng prng(hash(exercise.name, id));
  root = (one.scenario.start ? with_other_names : with_other_run)(exercise, one, std::move(root), id, prng);
  auto read = read_exercise(exercise.name + ".json", json::dumped(root));
  if (!read) return read;
  if (!keeps_order(one)) base::shuffle(read->answers, prng);
  read->generator = one.generator;
  base::shuffle(read->reasons, prng);
  read->revision = exercise.revision;
  read->text = exercise.text;
  read->cases = exercise.cases;
  return read;
}

Json root_of(const Exercise& one, std::string_view student, std::uint32_t round = 0) {
  const Json root = json::JsonText::read(one.name, one.text)->root();
  return one.generator.empty() ? root : with_generated_case(root, seed_for(one, student, round));
}

Exercise with_game(Exercise level, std::uint64_t seed) {
  Game game = game_of(level_named(level.level), seed);
  game.scenario.name = level.name;
  game.scenario.title = level.title;
  level.scenario = std::move(game.scenario);
  level.player = game.player;
  level.decisions = std::move(game.decisions);
  return level;
}

Exercise own_case(const Exercise& exercise, std::string_view student) {
  return case_of(exercise, case_for(exercise, student)).value();
}

}  // namespace

std::string normal_id(std::string_view student) {
  const auto is_space = [](char c) { return std::isspace(static_cast<unsigned char>(c)) != 0; };
  while (!student.empty() && is_space(student.front())) student.remove_prefix(1);
  while (!student.empty() && is_space(student.back())) student.remove_suffix(1);
  std::string id(student);
  for (char& c : id) {
    if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
  }
  return id;
}

std::uint64_t seed_for(const Exercise& exercise, std::string_view student, std::uint32_t round) {
  constexpr std::uint64_t kSeeds = std::uint64_t{1} << 53U;  // number of seeds that a scenario can have
  const std::string id = normal_id(student);
  return hash(exercise.name, round == 0 ? id : base::text(id, '\n', round)) % kSeeds;
}

bool is_work_of(const Exercise& exercise, std::string_view student, std::uint32_t round,
                const lab::Scenario& recording) {
  if (!exercise.scenario.start) return seed_for(exercise, student, round) == recording.cluster.seed;
  const std::vector<std::string> names = names_for(exercise, normal_id(student));
  return !names.empty() && std::ranges::equal(names, recording.cluster.names.given());
}

std::size_t case_for(const Exercise& exercise, std::string_view student) {
  const std::string id = normal_id(student);
  base::Prng prng(hash(exercise.name, id), 1);
  return id.empty() ? 0 : prng.below(static_cast<std::uint32_t>(exercise.cases));
}

Exercise exercise_for(const Exercise& exercise, std::string_view student, std::uint32_t round) {
  const std::string id = normal_id(student);
  const bool is_as_in_file = id.empty() && round == 0 && exercise.level.empty();
  if (is_as_in_file && exercise.round == 0) return exercise;
  const Exercise one = own_case(exercise, id);
  auto own = is_as_in_file       ? one
             : one.level.empty() ? variant(exercise, one, root_of(one, id, round), id)
                                 : with_game(one, seed_for(exercise, id, round));
  CHECK(own.ok(), exercise.name, " of ", id, ": ", own.error().message);
  own->student = id;
  own->round = round;
  return std::move(*own);
}

bool is_same_for_all(const Exercise& exercise) {
  if (exercise.cases > 1 || !exercise.goals.empty() || exercise.has_rounds() || !exercise.generator.empty())
    return false;
  // Every name changes, so a text that stays the same has none.
  Own changed;
  if (exercise.table.empty() && exercise.experiment.json.empty())
    changed.servers.assign(exercise.scenario.cluster.members, sim::kMaxMembers);
  for (const Json& word : root_of(exercise, "").value("own_words", Json::array()))
    changed.words.emplace_back(word.get<std::string>(), "");
  const auto is_fixed = [&](const lab::TaskChoice& answer) {
    return (!answer.holds || !exercise.table.empty()) && renamed(answer.says, changed) == answer.says;
  };
  return std::ranges::all_of(exercise.answers, is_fixed) && std::ranges::all_of(exercise.reasons, is_fixed);
}

base::Result<Exercise> with_solution_of(const Exercise& exercise, std::string_view student,
                                        std::string_view neighbour) {
  const Exercise one = own_case(exercise, student);
  Json root = root_of(one, student);
  const Json other = root_of(own_case(exercise, neighbour), neighbour);
  if (other.contains("impossible") != root.contains("impossible"))
    return base::Error{"only one of them can be done"};
  if (other.contains("solution")) root["solution"] = other["solution"];
  root.erase("wrong");
  return variant(exercise, one, std::move(root), normal_id(student));
}

}  // namespace raftarium::classroom
